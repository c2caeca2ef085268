# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What holter tells an operator during a command must be true and complete."""

import contextlib
import json
import re
import subprocess

from acts import Actor, held, restored, slow_resource
from cases import LONG_TIMEOUT, Tests
from console import Console, live, until
from jobs import NODES, PATCH, Leader

TESTS = test = Tests()


class Operator(Leader):
    """Runs `holter do` on the jump host, with the HAProxys of these nodes."""

    def __init__(self, lab, balancers=NODES):
        super().__init__(lab)
        self.options[-1] = f"--haproxy=ssh:{','.join(balancers)}:/run/haproxy/admin.sock"

    def words(self, *words):
        line = super().words(*words)
        line[line.index("job")] = "do"
        return line


def status_of(lab, balancer, backend, server):
    return next(row["status"] for row in lab.stats(balancer).rows if (row["pxname"], row["svname"]) == (backend, server))


@test
def a_job_says_before_it_reboots_its_own_node(lab):
    lab.wait("settled")
    own = "the reboot will interrupt it: afterward, run holter job resume"
    output = Leader(lab, "node2").do("patch", "--preview", f"--run={PATCH}")
    assert [line.split()[1].rstrip(",") for line in output.splitlines() if own in line] == ["node2"], output
    assert own not in Leader(lab).do("patch", "--preview", f"--run={PATCH}")


@test
def a_server_is_used_again_where_it_was_not(lab):
    """Only one of three HAProxys has disabled the server."""
    lab.wait("settled")
    lab.haproxy("node2", "set server api/node3 state maint")
    try:
        shown = Operator(lab).do("server-ready", "api/node3", "--yes")
        assert "put api/node3 back in service (HAProxy node2)" in shown and "will not receive" not in shown and "times" not in shown, shown
        until("the server to be in use", 30, lambda: status_of(lab, "node2", "api", "node3").startswith("UP"))
        # The users' HAProxy is not read: a warning names it, and no other one.
        unread = lab.running("web-ip")[0][0]
        read = [node for node in NODES if node != unread]
        lab.haproxy(read[0], "set server api/node3 state maint")
        shown = Operator(lab, read).do("server-ready", "api/node3", "--preview")
        assert re.findall(r"HAProxy on (\w+) will not receive", shown) == [unread], shown
    finally:
        for node in NODES:
            lab.haproxy(node, "set server api/node3 state ready")


@contextlib.contextmanager
def download(lab, balancer, server):
    """Keeps a session open through the HAProxy of one node to the web server of another."""
    script = ("import sys, urllib.request as u\n"
              f"r = u.urlopen(u.Request('http://127.0.0.1/endless', headers={{'Cookie': 'SERVERID={server}'}}))\n"
              "print(r.readline().decode(), end='', flush=True); sys.stdin.read()")
    with subprocess.Popen([*lab.tool, "exec", balancer, "python3", "-c", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
        assert client.stdout.readline() == f"{server}\n"
        yield


@test
def an_evacuation_waits_for_the_sessions_of_an_old_haproxy_process(lab):
    """No stats socket shows the session after the reload. It outlasts the wait, so this takes a minute."""
    lab.wait("settled")
    operator = Operator(lab)
    try:
        with download(lab, "node1", "node3"):
            lab.out("node1", "env", "OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=haproxy", "/usr/lib/ocf/resource.d/holter/haproxy", "reload")
            until("the new process to have the socket", 20,
                  lambda: all(row["scur"] == "0" for row in lab.stats("node1").rows if row["svname"] == "node3"))
            shown = operator.do("evacuate", "node3", "--yes")
            assert len(lab.haproxies("node1")) == 2, shown
        words = " ".join(shown.split())
        assert "web/node3 has 1 session in an old process of HAProxy node1" in words, shown
        assert re.search(r"stopped waiting: .*/node3 still has 1 in an old process of HAProxy node1.* put node3 in standby", words), shown
        until("the old process to end", 20, lambda: len(lab.haproxies("node1")) == 1)
        shown = operator.do("evacuate", "node2", "--preview")
        assert "old process" not in " ".join(shown.split()), shown
    finally:
        lab.run("node1", "crm_attribute", "--node=node3", "--name=standby", "--delete")
        for node in "node1", "node2":
            for backend in "web", "api", "static", "database":
                lab.haproxy(node, f"set server {backend}/node3 state ready")
        lab.wait("settled")


@test
def a_move_tells_of_its_constraint_what_is_so(lab):
    """Another constraint prefers the old node, so the resource would go back without the constraint of the move."""
    lab.wait("settled")
    here = lab.running("batch")[0][0]
    there = next(node for node in NODES if node != here)
    lab.out("node1", "cibadmin", "--create", "--scope=constraints",
            f'--xml-text=<rsc_location id="home" rsc="batch" node="{here}" score="5000"/>')
    try:
        shown = Operator(lab).do("move", "batch", there, "--yes")
        stays = "cli-prefer-batch" in lab.out("node1", "cibadmin", "--query", "--scope=constraints")
        assert lab.running("batch")[0][0] == there, shown
        assert stays and "constraint cli-prefer-batch is kept" in shown and not re.search(r"step \d of \d: remove constraint cli-prefer-batch", shown), shown
    finally:
        lab.run("node1", "crm_resource", "--clear", "-r", "batch")
        lab.out("node1", "cibadmin", "--delete", "--scope=constraints", '--xml-text=<rsc_location id="home"/>')
        lab.wait("settled")


@test
def an_agent_that_cannot_be_tested_has_not_failed(lab):
    lab.wait("settled")
    lab.out("node1", "cibadmin", "--create", "--scope=resources", """--xml-text=<primitive id="old" class="ocf" provider="heartbeat" type="Evmsd">
        <meta_attributes id="old-m"><nvpair id="old-managed" name="is-managed" value="false"/></meta_attributes></primitive>""")
    try:
        output = Leader(lab).do("check", "old", status=2)
        assert " 0 failed, 3 could not be run" in output, output
    finally:
        lab.out("node1", "cibadmin", "--delete", "--scope=resources", '--xml-text=<primitive id="old"/>')
        lab.run("node1", "crm_resource", "--cleanup")


def fail_batch(lab):
    """Removes its state file: Pacemaker notices, and starts it again. Returns its node."""
    node = lab.running("batch")[0][0]
    until("the state file of batch to be gone", 10, lambda: lab.run(node, "sh", "-c", "rm /run/Dummy-batch.state").returncode == 0)
    lab.wait("failed batch")
    return node


@contextlib.contextmanager
def console_beside(lab, **size):
    console = Console(lab.empty_folder(), [*lab.tool, "exec", "jump", lab.holter, *Leader(lab).options], **size)
    try:
        yield console
    finally:
        console.close()


@test
def the_logs_open_at_the_failure(lab):
    lab.wait("settled")
    node = fail_batch(lab)
    try:
        with console_beside(lab) as console:
            console.see("batch")
            console.keys("6")
            console.see("batch")
            console.keys("L")
            console.see(rf"{node} .*batch.*not running")
            console.keys("Home")
            console.see(r"(node[123], ){3}by time")
    finally:
        lab.run("node1", "crm_resource", "--cleanup", "-r", "batch")


@test
def a_next_step_is_done_by_its_key(lab):
    """holter has read the log lines about a failure, so the next step is the cleanup."""
    lab.wait("settled")
    fail_batch(lab)
    with console_beside(lab) as console:
        console.keys("1")
        console.see(r"next +.*cleanup .*batch", lost=r"reading|HAProxy on node\d (unreadable|is lost)")
        console.keys("x")
        console.see(r"\[ Do it", lost="is computing")
        console.keys("Escape")
        console.lose(r"\[ Do it")
        console.see(r"next +.*cleanup .*batch")
        lab.wait("stable")
        lab.out("node1", "crm_resource", "--cleanup", "-r", "batch")
    lab.wait("settled")


@test
def a_change_is_taken_back_by_the_key_for_the_next_step(lab):
    """The change was made before the console was opened, so it is known only from the files of the nodes."""
    lab.wait("settled")
    lab.out("node1", "crm_resource", "--resource=batch", "--set-parameter=state", "--parameter-value=/no/such/folder/state")
    try:
        until("batch to be down", 60, lambda: not lab.running("batch"))
        with console_beside(lab) as console:
            console.keys("1")
            console.see(r"next +holter do delete-parameter batch state", 120)
            console.keys("x")
            console.see("delete state of batch")
            console.see("computed by Pacemaker's scheduler", 60)
            console.keys("Tab", "Enter")
            console.see("done and verified", 90)
        until("batch to run", 30, lambda: lab.running("batch"))
    finally:
        lab.run("node1", "crm_resource", "--resource=batch", "--delete-parameter=state")
        lab.wait("stable")
        lab.run("node1", "crm_resource", "--cleanup", "-r", "batch")
        lab.wait("settled")


class Login(Actor):
    """`holter do` through sudo."""

    def __init__(self, lab, node, name):
        super().__init__(lab, node)
        self.name = name

    def words(self, *words):
        return ["env", f"SUDO_USER={self.name}", *super().words(*words)]


@test
def operators_see_each_others_actions(lab):
    """ada and bob share no state, and act from different hosts."""
    lab.wait("settled")
    ada = Login(lab, "node1", "ada")
    bob = ("SUDO_USER=bob", f"XDG_STATE_HOME={lab.empty_folder()}")
    standby = "crm_attribute --node=node3 --name=standby --delete"
    news = "crm_attribute --node=node1 --name=news --delete"
    with restored(lab, standby, news, "crm_resource --clear --resource=web"), slow_resource(lab) as gate:
        with lab.console("node2", environment=bob, columns=160) as console:
            console.see(live("Pacemaker live"))
            there = next(node for node in NODES if node != lab.running("slow")[0][0])
            with held(gate):
                move = ada.start("move", "slow", there, "--yes=slow")
                console.see(f"PLANNED: ada is moving slow to {there}")
                console.see(f"by +ada, to move slow to {there}")
                lab.out("node2", "crm_attribute", "--node=node1", "--name=news", "--update=by-hand")
            output = move.communicate(timeout=180)[0]
            assert move.returncode == 0, output
            console.lose("PLANNED")

            console.keys(":", *"standby node3", "Enter")
            console.see("Reason, for other operators")
            named = "Type the name" in console.screen()
            console.keys(*(["node3"] if named else []), "C-r", "new disk/2", "Enter", *([] if named else ["Enter"]))
            console.see("done and verified")
            console.keys("Escape")
            console.see(r'by +bob, to put node3 in standby \("new disk/2"\)', lost="if unintended|PLANNED")

        ada.do("ban", "slow", "node3", "--reason=\x1b[2Jtest", "--yes=slow")
        with lab.console("node1", environment=[f"XDG_STATE_HOME={ada.state}"], columns=160) as console:
            console.see(r'by +bob, to put node3 in standby \("new disk/2"\)', lost="if unintended")
        state = f"XDG_STATE_HOME={lab.empty_folder()}"
        events = json.loads(lab.out("node3", "env", state, lab.holter, "events", "--format=json"))["events"]
        shown = "\n".join(event["text"] for event in events)
        moved, paused, banned = [event for event in events if event["kind"] == "action"][-3:]
        assert re.fullmatch(rf"ada moved slow to {there}; took \d+s", moved["text"]), shown
        assert re.fullmatch(r'bob put node3 in standby \("new disk/2"\); took \d+s', paused["text"]), shown
        assert re.search(r'test"\); took \d+s$', banned["text"]) and "\x1b" not in banned["text"], shown
        assert paused["changed"] == "standby@node3", shown
        assert any(event["story"] == moved["id"] and (event["kind"], event["resource"]) == ("stop", "slow") for event in events), shown
        by_hand = [event for event in events if "by-hand" in event["text"]][-1]
        assert by_hand["cause"] is None and "holter" not in by_hand["text"], shown


@test
def an_action_owns_what_it_leaves_behind(lab):
    """bob watches ada's actions, and then the same changes by hand."""
    lab.wait("settled")
    ada = Login(lab, "node1", "ada")
    bob = ("SUDO_USER=bob", f"XDG_STATE_HOME={lab.empty_folder()}")
    idle = next(node for node in NODES if node != lab.running("batch")[0][0])
    meta = "crm_resource --resource=batch --meta"
    lifted = [f"{meta} --delete-parameter={name}" for name in ("maintenance", "is-managed")]
    with restored(lab, *lifted, "crm_resource --clear --resource=batch"), lab.console("node2", environment=bob, columns=160) as console:
        console.see(live("Pacemaker live"))
        ada.do("ban", "batch", idle, "--lifetime=2h", "--reason=new disk", "--yes=batch")
        ban = rf'by +ada, to ban batch from {idle}.*\("new disk"\)'
        console.see(ban, lost="leftover|in progress|if unintended")
        console.see(r"it expires at \d")
        console.see(r"changed .*, probably when ada banned batch")
        status = lab.run("node3", "env", *bob, lab.holter, "status", LONG_TIMEOUT).stdout
        assert re.search(f"by ada, to ban batch from {idle}", " ".join(status.split())) and status.count("batch is banned") == 1, status
        for pause, resume in (("unmanage",), ("manage",)), (("resource-maintenance", "on"), ("resource-maintenance", "off")):
            ada.do(*pause, "batch", "--reason=fix", "--yes=batch")
            owner = r'by +ada, to (set batch to unmanaged|put batch in maintenance) \("fix"\)'
            console.see(owner, lost="if unintended")
            with lab.console("node3", environment=[f"XDG_STATE_HOME={lab.empty_folder()}"], columns=160) as new:
                new.see(owner, lost="if unintended")
            ada.do(*resume, "batch", "--yes=batch")
            console.see(ban, lost="will not start|WARNING")
        lab.out("node1", *meta.split(), "--set-parameter=is-managed", "--parameter-value=false")
        console.see(r"│ +by +root via crm_resource", lost="ada, to set batch")
        lab.out("node1", *lifted[1].split())
        console.see(ban)
        lab.out("node1", "crm_resource", "--ban", "--resource=batch", f"--node={idle}", "--lifetime=PT3H")
        console.see(f"batch is banned on {idle}; it expires", lost="by +ada")
