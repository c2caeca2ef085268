# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter on the jump host, while node3 is listed in --host and is dead or only seems so."""

import concurrent.futures
import contextlib
import re
import subprocess
import time

import acts
from cases import LONG_TIMEOUT, Tests
from console import PATIENCE, Console, live, until

TESTS = test = Tests()
FIRST, MIDDLE, LAST = "node3,node1,node2", "node1,node3,node2", "node1,node2,node3"
JUMP = "10.77.0.254"
UNREAD = "could not read HAProxy on node3"
VERIFIED = "(?i)done and verified"


def without(text):
    return rf"(?s)\A(?!.*{text})"


class Operator:
    def __init__(self, lab, hosts, *options):
        self.lab = lab
        self.hosts = hosts
        self.options = options
        self.state = lab.empty_folder()

    def command(self, line):
        words = [word.format(state=self.state) for word in line.split()]
        return ["env", f"XDG_STATE_HOME={self.state}", self.lab.holter, *words, f"--host={self.hosts}", *self.options]

    def run(self, line, status, *patterns):
        done = self.lab.run("jump", *self.command(line), timeout=180 * PATIENCE)
        shown = done.stdout + done.stderr
        missing = [pattern for pattern in patterns if not re.search(pattern, shown)]
        assert done.returncode == status and not missing, f"{line} --host={self.hosts}: exit {done.returncode}, missing {missing}\n{shown}"
        return shown

    @contextlib.contextmanager
    def terminal(self, line, lines=40):
        with contextlib.closing(Console(self.lab.empty_folder(), self.lab.inside("jump") + self.command(line), lines=lines)) as console:
            yield console

    def watch(self, line, pattern):
        with self.terminal(line) as console:
            console.see(pattern)

    def serve(self, line, pattern):
        fetch = "import urllib.request; print(urllib.request.urlopen('http://127.0.0.1:9665/metrics').read().decode())"
        with self.terminal(line):
            until(f"{pattern} in the metrics", 90, lambda: re.search(pattern, self.lab.run("hub", "python3", "-c", fetch).stdout), 1)

    def record(self, line, pattern):
        report = [self.lab.holter, "report", f"--recordings={self.state}/recordings", "--format=json"]
        with self.terminal(line):
            until(f"{pattern} in the recording", 90, lambda: re.search(pattern, self.lab.run("hub", *report).stdout), 1)


JOB = 'job "pause" { stages = { "wait runs mail; limit 5s" } }\n'

# Each row has a method of Operator, a command line, and what to expect.
READING = (
    (Operator.watch, "console", r"2/3 online"),
    (Operator.watch, "wall", "node3 is offline"),
    (Operator.watch, "rehearse", r"2/3 online"),
    (Operator.serve, "serve --listen=127.0.0.1:9665", r'holter_node_\w+\{.*node="node2"'),
    (Operator.record, "record --recordings={state}/recordings", "web-ip"),
    (Operator.run, "snapshot", 2, "2/3 online"),
    (Operator.run, "status", 2, "2/3 online"),
    (Operator.run, "check", 1, "'nodes_online'=2"),
    (Operator.run, "events", 0, "node3 left", without("CIB of node3")),
    (Operator.run, "replay", 0, "node3"),
    (Operator.run, "handover --recordings={state}", 0, "node3"),
    (Operator.run, "incident --recordings={state}", 0, "node3"),
    (Operator.run, "doctor", 2, r"node3\n +CANNOT +log in", "node1", "node2"),
    (Operator.run, "config", 0, "web-ip"),
    (Operator.run, "review", 0, "static"),
    (Operator.run, "fix --preview", 0, "power on node3"),
)
# These depend on each other.
ACTING = (
    (Operator.run, "record --earlier --recordings={state}/recordings", 0),
    (Operator.run, "report --recordings={state}/recordings", 0, "node3"),
    (Operator.run, "ack node-offline:node3 --for=1min", 0, "node3"),
    (Operator.run, "do stop mail --yes=mail", 0, UNREAD, VERIFIED),
    (Operator.run, "job pause --yes --config={state}/holter.conf", 1, UNREAD, "holter job resume"),
    (Operator.run, "undo --yes", 0, UNREAD, VERIFIED),
    (Operator.run, "job resume --yes --config={state}/holter.conf", 0, UNREAD, "pause"),
    (Operator.run, "do evacuate node2 --yes=node2", 0, VERIFIED, without("stopped waiting")),
    (Operator.run, "do restore node2 --yes=node2", 0, VERIFIED),
)


def subcommands_with_host(holter):
    def described(*words):
        return subprocess.run([holter, "help", *words], capture_output=True, text=True).stdout

    names = re.findall(r"^  (\w+)  ", described(), re.M)
    return {name for name in names if name != "help" and re.search(r"^  --host=", described(name), re.M)}


def run_together(lab, hosts, rows, *options):
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        futures = [pool.submit(method, Operator(lab, hosts, *options), *arguments) for method, *arguments in rows]
    for future in futures:
        future.result()


@contextlib.contextmanager
def powered_off(lab):
    lab.do("stop", "node3")
    try:
        lab.wait("node node3 offline", "stable", *(f"server {backend}/node3 DOWN" for backend in ("web", "api", "database")))
        # While its address is cached, a connection hangs instead of failing with "no route to host".
        lab.out("hub", "ip", "neighbor", "flush", "to", "10.77.0.3")
        yield
    finally:
        lab.do("boot", "node3")
        lab.wait("node node3 online", "settled")


def crash_and_rejoin(lab):
    """Gives node3 a recent fencing, which its next stop must not be blamed on. It also takes the DC
    role off node3, so the scheduler inputs of that stop stay readable."""
    since = int(time.time())
    lab.do("kill", "node3")
    lab.wait(f"fenced node3 {since}", "node node3 online", "settled")
    assert lab.dc() in ("node1", "node2")


@test
def every_subcommand_works_with_a_dead_host(lab):
    covered = {line.split()[0] for _, line, *_ in READING + ACTING}
    differing = covered ^ subcommands_with_host(lab.holter)
    assert not differing, f"the table and the subcommands that take --host differ in {differing}"
    operator = Operator(lab, FIRST, LONG_TIMEOUT)
    with open(f"{operator.state}/holter.conf", "w", encoding="utf-8") as file:
        file.write(JOB)
    lab.forget_failures()
    crash_and_rejoin(lab)
    with powered_off(lab):
        run_together(lab, FIRST, READING, LONG_TIMEOUT)
        for method, *arguments in ACTING:
            lab.wait("stable")
            method(operator, *arguments)


@test
def a_host_that_only_ssh_has_lost_blocks_nothing_and_is_not_powered_on(lab):
    """With the default timeouts, since they are what ends the wait for a silent host."""
    lab.wait("settled", "linked")
    faults = (
        (LAST, "service node3 sshd stop", "service node3 sshd start"),
        (MIDDLE, "service node3 sshd pause", "service node3 sshd continue"),
        (FIRST, f"exec node3 ip route add blackhole {JUMP}", f"exec node3 ip route del blackhole {JUMP}"),
    )
    route = ("from here to node3", without("power on"))
    rows = (
        (Operator.run, "do standby node2 --preview", 0, UNREAD, "haproxy.* stops on node2"),
        (Operator.run, "fix --preview", 0, *route, "corosync reports"),
        (Operator.run, "fix --preview --pacemaker=off --corosync=off", 0, *route),
    )
    for hosts, fault, repair in faults:
        lab.do(*fault.split())
        try:
            run_together(lab, hosts, rows)
        finally:
            lab.do(*repair.split())


def move_clean_up_and_stand_by(lab, do):
    target = "node2" if "node1" in acts.placement(lab)["mail"] else "node1"
    with acts.restored(lab, "crm_resource --clear --resource=mail", "crm_attribute --node=node2 --name=standby --delete"):
        do(f"move mail {target}", "mail")
        assert list(acts.placement(lab)["mail"]) == [target]
        lab.wait("stable")
        node, = acts.placement(lab)["batch"]
        lab.out(node, "crm_resource", "--fail", "--resource=batch", f"--node={node}")
        until("batch to have failed", 90, lambda: lab.fail_count("batch", node) > 0)
        lab.wait("stable")
        do("cleanup batch", "batch")
        assert lab.fail_count("batch", node) == 0
        lab.wait("stable")
        do("standby node2", "node2")
        assert {node for nodes in acts.placement(lab).values() for node in nodes} == {"node1"}


@test
def the_console_and_do_act_while_a_node_is_powered_off(lab):
    def in_console(line, name):
        # Once the console shows this attribute, it has seen everything that came before.
        lab.out("node1", "crm_attribute", "--node=node1", "--name=next", f"--update=for-{name}")
        lab.wait("stable")
        console.keys("2", "Home")
        console.see(f"next.*for-{name}")
        console.keys(f":{line}", "Enter")
        console.see("computed by Pacemaker's scheduler")
        console.see(UNREAD)
        acts.see_preview(console)
        console.keys(*((name, "Tab", "Tab", "Enter") if "Type the name" in console.screen() else ("y",)))
        console.see(r"\[ Close \]", 60)
        console.see(VERIFIED)
        console.keys("Enter")
        console.lose(r"\[ Close \]")

    operator = Operator(lab, FIRST, LONG_TIMEOUT)
    lab.forget_failures()
    with operator.terminal("console", lines=100) as console:
        console.see(live(r"Pacemaker.*node3.* (live|polling)", via="node3"))
        with powered_off(lab):
            move_clean_up_and_stand_by(lab, lambda line, name: operator.run(f"do {line} --yes={name}", 0, UNREAD, VERIFIED))
            console.see("2/3 online")
            with acts.restored(lab, "crm_attribute --node=node1 --name=next --delete"):
                move_clean_up_and_stand_by(lab, in_console)
