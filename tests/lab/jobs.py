# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""`holter job` on a real cluster: nodes are patched and rebooted while clients send requests, holter is killed and another one resumes the job,
and a node does not come back. The command of a job writes a line into a file that survives the reboot, so that each test can count its runs."""

import contextlib
import json
import os
import random
import re
import signal
import subprocess
import threading
import time

from cases import LONG_TIMEOUT, Tests
from console import Console, answered, until

TESTS = test = Tests()
# These run only by name: each reboots three nodes, one after the other.
BY_HAND = by_hand = Tests()
HERE = os.path.dirname(os.path.realpath(__file__))
BOOT_ID = "/proc/sys/kernel/random/boot_id"
NODES = ("node1", "node2", "node3")
ADDRESS = "http://10.77.0.100/"
PATCH = "echo patched >>/var/log/patched; lab_reboot"


class Leader:
    """Runs `holter job` on a host from which root can log in to the nodes: the jump host, or one of the nodes."""

    def __init__(self, lab, host="jump"):
        self.lab = lab
        self.host = host
        self.state = lab.empty_folder()
        names = ",".join(NODES)
        self.options = [f"--pacemaker=ssh:{names}", f"--corosync=ssh:{names}", f"--haproxy=ssh:{names}:/run/haproxy/admin.sock"]

    def words(self, *words):
        inside = [] if self.host == "jump" else ["unshare", "--mount", f"{HERE}/node", "jump", "/run/lab-ssh"]
        return [*self.lab.tool, "exec", self.host, *inside, "env", f"XDG_STATE_HOME={self.state}", self.lab.holter, "job", *words, LONG_TIMEOUT,
                *self.options]

    def start(self, *words):
        return subprocess.Popen(self.words(*words), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL, text=True,
                                start_new_session=True)

    def do(self, *words, status=0):
        process = self.start(*words)
        output = process.communicate(timeout=900)[0]
        assert process.returncode == status, f"job {' '.join(words)} on {self.host}: exit {process.returncode}\n{output}"
        return output


def boots(lab):
    return {node: lab.out(node, "cat", BOOT_ID) for node in NODES}


def patched(lab, node):
    """How often the command has run on a node since forget()."""
    return lab.run(node, "cat", "/var/log/patched").stdout.count("patched")


def forget(lab):
    for node in NODES:
        lab.run(node, "rm", "-f", "/var/log/patched")


def recorded(lab):
    """The state of the job in the CIB."""
    return lab.run("node1", "cibadmin", "--query", "--xpath=//cluster_property_set[@id='holter-job']").stdout


def check_done(lab, before):
    """Each node was patched and rebooted once, works again, and nothing of the job is left."""
    lab.wait("settled")
    after = boots(lab)
    for node in NODES:
        assert patched(lab, node) == 1, f"{node} was patched {patched(lab, node)} times"
        assert before[node] != after[node], f"{node} was not rebooted"
    assert recorded(lab) == "", recorded(lab)
    assert "standby" not in lab.out("node1", "crm_mon", "-1"), lab.out("node1", "crm_mon", "-1")
    for row in lab.stats("node1").rows:
        assert "DRAIN" not in row.get("status", ""), row


class Clients(threading.Thread):
    """Send requests to the cluster's address again and again, and measure the longest time without an answer."""

    def __init__(self, lab):
        super().__init__(daemon=True)
        self.lab = lab
        self.ended = threading.Event()
        self.answers = 0
        self.longest = 0.0

    def run(self):
        good = time.monotonic()
        with open(f"{self.lab.folder}/hub.pid", encoding="ascii") as file:
            hub = file.read().strip()
        ask = ["nsenter", f"--target={hub}", "--net", "--", "python3", "-c",
               f"import urllib.request; urllib.request.urlopen({ADDRESS!r}, timeout=2).read()"]
        while not self.ended.is_set():
            done = subprocess.run(ask, capture_output=True)
            now = time.monotonic()
            if done.returncode == 0:
                self.longest = max(self.longest, now - good)
                self.answers += 1
                good = now
        self.longest = max(self.longest, time.monotonic() - good)


@contextlib.contextmanager
def clients(lab):
    asking = Clients(lab)
    asking.start()
    try:
        yield asking
    finally:
        asking.ended.set()
        asking.join()


@by_hand
def patch_reboots_three_nodes_while_clients_ask(lab):
    lab.wait("settled")
    forget(lab)
    before = boots(lab)
    leader = Leader(lab)
    with clients(lab) as asking:
        output = leader.do("patch", "--yes", f"--run={PATCH}")
    for node in NODES:
        assert f"{node} is done" in output, output
    check_done(lab, before)
    # The address must move to another node: if it stayed, the clients would wait for a whole reboot.
    assert asking.answers > 20 and asking.longest < 30, (asking.answers, asking.longest, output)


@by_hand
def a_killed_holter_is_followed_by_another_and_nothing_is_done_twice(lab):
    """holter is killed at random moments. The message of a failure has the seed."""
    lab.wait("settled")
    forget(lab)
    before = boots(lab)
    seed = random.randrange(1 << 30)
    chance = random.Random(seed)
    told = [f"seed {seed}"]
    words = ["patch", f"--run={PATCH}"]
    for attempt in range(12):
        host = "jump" if attempt % 2 == 0 else chance.choice(NODES)
        if host != "jump" and lab.run(host, "true").returncode != 0:
            host = "jump"
        boot = lab.run(host, "cat", BOOT_ID).stdout
        process = Leader(lab, host).start(*words, "--yes")
        # The last attempts are not killed.
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(timeout=chance.uniform(4, 40) if attempt < 6 else 600)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        told.append(f"{host}: {' '.join(words)}: {process.communicate()[0]}")
        if process.returncode == 0:
            break
        # It is resumed only if this test or its node's reboot has ended it.
        if process.returncode != -signal.SIGKILL:
            assert host != "jump", "\n".join(told)
            until(f"the reboot that ended {told[-1]}", 90, lambda: lab.run(host, "cat", BOOT_ID).stdout != boot)
        until("the node that is away to be back", 90, lambda: all(lab.run(node, "crm_mon", "-1").returncode == 0 for node in NODES))
        if recorded(lab):
            words = ["resume", f"--run={PATCH}"]
    try:
        check_done(lab, before)
    except AssertionError as error:
        raise AssertionError(f"{error}\n" + "\n".join(told)) from None


@by_hand
def a_cluster_that_waits_for_a_node_starts_without_it_when_a_person_says_that_it_is_off(lab):
    for node in NODES:
        lab.out(node, "sed", "-i", "s/provider: corosync_votequorum/&\\n\\twait_for_all: 1/", "/etc/corosync/corosync.conf")
    for node in reversed(NODES):
        lab.do("stop", node)
    for node in NODES[:2]:
        lab.do("boot", node)
    lab.wait("dc", "quorum node1 no")
    leader = Leader(lab)
    assert "holter job recover: the cluster has no quorum without node3" in leader.do()
    words = leader.words("recover", "off")
    status, shown = answered(words, [("Start?", "y"), ("To confirm, type", "yes")], 120)
    assert status == 1 and "not confirmed" in shown, shown
    assert "WITHOUT quorum" in lab.out("node1", "crm_mon", "-1"), shown
    leader.do("stop")
    status, shown = answered(words, [("Start?", "y"), ("To confirm, type", "switched off: node3")], 300)
    assert status == 0, shown
    lab.wait("quorum node1 yes", "quorum node2 yes")
    until("the address to be there", 60, lambda: lab.running("web-ip"))
    assert "OFFLINE: [ node3 ]" in lab.out("node1", "crm_mon", "-1"), shown
    lab.do("boot", "node3")
    lab.wait("settled")


@test
def a_node_that_does_not_come_back_stops_the_job(lab):
    lab.wait("settled")
    forget(lab)
    leader = Leader(lab)
    folder = lab.empty_folder()
    with open(f"{folder}/holter.conf", "w", encoding="utf-8") as file:
        file.write("""job "service" { stages = {
            "each node", "require others-well {node}; idle", "do evacuate {node}", "run on {node}: sh -c 'echo patched >>/var/log/patched; lab_reboot off'",
            "wait rebooted {node}; limit 15s", "do restore {node}", "wait active {node}; idle; steady 3s; limit 5min" } }
            """)
    leader.options.append(f"--config={folder}/holter.conf")
    output = leader.do("service", "node2", "node3", "--yes", status=1)
    assert "after 15s" in output and "holter job resume" in output and "is offline" in output, output
    away = next(node for node in ("node2", "node3") if f"{node} is offline" in output)
    state = json.loads(leader.do("--format=json"))
    assert (state["state"], state["node"]) == ("stopped", away), state
    other = "node3" if away == "node2" else "node2"
    assert patched(lab, other) == 0, "the next node was touched"
    refused = leader.do("patch", "--yes", status=1)
    assert "another job already exists" in refused, refused
    answer = leader.do("ok-to-stop", other, status=1)
    assert f"{other}: no: {away} is not online" in answer, answer
    lab.do("boot", away)
    lab.wait(f"node {away} standby")
    # The other node is switched off in its turn, too.
    output = leader.do("resume", "--yes", status=1)
    assert f"{away} is done" in output and f"{other} is offline" in output, output
    lab.do("boot", other)
    lab.wait(f"node {other} standby")
    leader.do("resume", "--yes")
    assert (patched(lab, "node2"), patched(lab, "node3")) == (1, 1)
    assert recorded(lab) == "", recorded(lab)


@contextlib.contextmanager
def wrong_resource(lab):
    """A resource that its agent refuses on every node. Pacemaker does not manage it."""
    lab.out("node1", "cibadmin", "--create", "--scope=resources", """--xml-text=<primitive id="wrong" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="wrong-a">
            <nvpair id="wrong-ip" name="ip" value="10.77.0.9"/><nvpair id="wrong-nic" name="nic" value="nosuch0"/></instance_attributes>
        <meta_attributes id="wrong-m"><nvpair id="wrong-managed" name="is-managed" value="false"/></meta_attributes></primitive>""")
    try:
        yield
    finally:
        lab.out("node1", "cibadmin", "--delete", "--scope=resources", '--xml-text=<primitive id="wrong"/>')
        lab.out("node1", "crm_resource", "--cleanup")


def places(lab):
    return {resource: lab.running(resource) for resource in ("fencing", "haproxy", "web-ip", "database", "batch", "mail")}


@test
def what_does_no_harm_is_tested_on_each_node(lab):
    lab.wait("settled")
    leader = Leader(lab)
    before = places(lab)
    output = leader.do("check")
    assert " 0 failed, 0 could not be run" in output, output
    tested = {row.get("node"): row["check"] for row in json.loads(leader.do("--format=json"))["proved"] if "node" in row}
    assert set(tested) == set(NODES) and all(tested.values()), tested
    assert places(lab) == before
    lab.do("fencing", "fail")  # the device answers, but cannot fence now
    try:
        rows = [json.loads(line) for line in leader.do("check", "fencing", "--format=json").splitlines()]
    finally:
        lab.do("fencing", "ok")
    assert [(row["node"], row["passed"]) for row in sorted(rows, key=lambda row: row["node"])] == [(node, True) for node in NODES], rows
    with wrong_resource(lab):
        output = leader.do("check", "wrong", "node2", status=1)
    assert "node2: wrong (ocf:heartbeat:IPaddr2) failed: [findif] failed" in output and "node1" not in output, output


@test
def a_drill_fails_over_and_back(lab):
    lab.wait("settled")
    leader = Leader(lab)
    where = lab.running("batch")
    output = leader.do("drill", "batch", "--yes")
    # A move can be too fast for anybody to see an outage.
    away = re.search(r"batch failed over and back:\n  away: (.+)\n  back: ", output)
    assert away, output
    assert lab.running("batch") == where, output
    proved = json.loads(leader.do("--format=json"))["proved"]
    batch = next(row for row in proved if row.get("resource") == "batch")
    assert batch["failover"] and batch["interrupted"] == away[1], batch
    assert recorded(lab) == "", recorded(lab)


@by_hand
def a_drill_of_a_node_proves_what_ran_there(lab):
    lab.wait("settled")
    leader = Leader(lab)
    node = lab.running("web-ip")[0][0]
    output = leader.do("drill", node, "--yes")
    assert f"{node} failed over and back:" in output, output
    lab.wait("settled")
    proved = json.loads(leader.do("--format=json"))["proved"]
    assert [row["failover"] is not None for row in proved if node in row.values() or "web" in row.values()] == [True, True], proved


@by_hand
def a_drill_does_not_wait_for_what_no_other_node_can_take(lab):
    lab.wait("settled")
    node = lab.running("batch")[0][0]
    for other in NODES:
        if other != node:
            lab.out("node1", "crm_resource", "--ban", "--resource=batch", f"--node={other}")
    lab.wait("settled")
    try:
        status, shown = answered(Leader(lab).words("drill", node, "--yes"), [("batch stops and no other node takes it over. Continue?", "yes")], 600)
        assert status == 0 and f"{node} failed over and back:" in shown and "no longer waiting" not in shown, shown
    finally:
        lab.run("node1", "crm_resource", "--clear", "--resource=batch")
        lab.wait("settled")


def return_to_console(console, last_words):
    """What is typed before the prompt is discarded, and the prompts of earlier jobs are still on the screen."""
    until(f"the prompt after /{last_words}/", 30, lambda: re.search(rf"(?s){last_words}.*Press Enter to return", console.screen()))
    console.keys("Enter")


@test
def the_console_lends_its_terminal_to_a_job(lab):
    lab.wait("settled")
    leader = Leader(lab)
    console = Console(lab.empty_folder(), [*lab.tool, "exec", "jump", lab.holter, *leader.options])
    try:
        console.see("node1")
        console.keys(":jobs", "Enter")
        console.see("Available jobs")
        console.keys("a")
        console.see("Test agents and fence devices on each node; nothing")
        console.keys("c")
        console.see(r"\d+ tests passed, 0 failed", 120)
        console.see("Press Enter to return to the console")
        console.keys("Enter")
        console.see(r"node1: failover .*; check \d+m?s ago")
        # The error is shown until a key is pressed.
        console.keys(":job drill nosuch", "Enter")
        return_to_console(console, "holter: .*nosuch")
        console.see("Available jobs")
        # Nothing happens without a confirmation.
        console.keys(":job drill batch", "Enter")
        console.see(r"Start\? \[y/N\]", 60)
        console.keys("n", "Enter")
        return_to_console(console, "nothing was done")
        console.see("Available jobs")
        assert recorded(lab) == "", recorded(lab)
    finally:
        console.close()


@test
def a_console_that_may_not_act_begins_no_job(lab):
    leader = Leader(lab)
    console = Console(lab.empty_folder(), [*lab.tool, "exec", "jump", lab.holter, "--read-only", *leader.options])
    try:
        console.see("node1")
        console.keys(":job patch", "Enter")
        console.see("holter is in read-only mode")
    finally:
        console.close()
