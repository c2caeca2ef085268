# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Two real clusters with the same cluster name, node names, addresses and machine IDs. On the jump host, prod1 and prod2 lead to the lab,
# while the names node1 and node2 lead to its twin.

import contextlib
import os
import shlex

from cases import LONG_TIMEOUT, Tests
from cluster import Lab
from console import Console
from operators import fail_batch

TESTS = test = Tests()
OWN = "--pacemaker=ssh:prod1,prod2"
PARTIAL = "--pacemaker=ssh:prod1"
MIXED = "--pacemaker=ssh:prod1,node2"
JOB = 'job mark {\n stages = {"each node", "run on {node}: touch /srv/marked"}\n}\n'


@contextlib.contextmanager
def twin_of(lab):
    twin = Lab(lab.holter, lab.debian, f"{lab.name}-twin")
    try:
        assert twin.up(owner=True, nodes=2), "the second lab failed to start"
        yield twin
    finally:
        twin.down()


class Jump:
    """holter on the lab's jump host, with an ssh configuration that reaches both clusters."""

    def __init__(self, lab, twin):
        self.lab = lab
        self.folder = lab.empty_folder()
        with open(f"{twin.folder}/hub.pid") as file:
            relay = f"nsenter --target={int(file.read())} --net bash -c 'exec 3<>/dev/tcp/%h/%p; cat <&3 & cat >&3; kill $!'"
        hosts = [f"Host prod{n}\n HostName 10.77.0.{n}\nHost node{n}\n HostName 10.77.0.{n}\n ProxyCommand {relay}\n"
                 f" IdentityFile {twin.folder}/ssh/id_ed25519\n UserKnownHostsFile {twin.folder}/ssh/known_hosts\n" for n in (1, 2)]
        for name, text in (("ssh_config", "".join(hosts)), ("holter.conf", JOB)):
            with open(f"{self.folder}/{name}", "w") as file:
                file.write(text)

    def words(self, *words):
        start = f'cp {shlex.quote(self.folder)}/ssh_config /root/.ssh/config && exec "$@"'
        return ["sh", "-c", start, "sh", "env", f"XDG_STATE_HOME={self.folder}", self.lab.holter, *words, LONG_TIMEOUT, f"--config={self.folder}/holter.conf"]

    def run(self, *words, status=0):
        done = self.lab.run("jump", *self.words(*words), timeout=180)
        assert done.returncode == status, f"{' '.join(words)}: exit {done.returncode}\n{done.stdout}{done.stderr}"
        return " ".join((done.stdout + done.stderr).split())

    def refused(self, *words):
        shown = self.run(*words, status=1)
        assert "no verified host for node2" in shown and "--pacemaker=ssh:HOST" in shown, shown
        assert "step 1" not in shown, shown

    def console(self, *words):
        # A failed source has one line for the errors of all its hosts, and crm_mon's alone can take 200 columns.
        return contextlib.closing(Console(self.lab.empty_folder(), self.lab.tool + ["exec", "jump", *self.words(*words)], columns=480))


def runs_pacemaker(lab):
    return lab.run("node2", "pidof", "pacemakerd").returncode == 0


def is_marked(lab):
    return os.path.exists(lab.seen("node2", "/srv/marked"))


def check_job(lab, twin, jump):
    jump.refused("job", "mark", "node2", "--yes", MIXED)
    jump.run("job", "stop", "--yes", MIXED)
    assert not is_marked(lab) and not is_marked(twin)
    jump.run("job", "mark", "node2", "--yes", OWN)
    assert is_marked(lab) and not is_marked(twin)
    os.remove(lab.seen("node2", "/srv/marked"))


def check_logs(jump):
    shown = jump.run("events", MIXED)
    assert "host node2 is" in shown, shown
    assert "host prod2" not in jump.run("events", OWN)


def check_log_step(jump):
    """holter reads the log of the real node2, in which batch has failed, and never that of its twin."""
    with jump.console(PARTIAL) as console:
        console.keys("1")
        console.see(r"next +ssh node2 ", 60)
        console.keys("x")
        console.see("no verified host for node2: node2 is running Pacemaker in another cluster", 60)
    with jump.console(OWN) as console:
        console.keys("1")
        console.see(r"log +[\d:]+ node2: .*batch", 60)


@test
def nothing_runs_in_a_twin_cluster(lab):
    lab.forget_failures()
    with twin_of(lab) as twin:
        jump = Jump(lab, twin)
        try:
            for sources in (PARTIAL, MIXED):
                jump.refused("do", "pacemaker-stop", "node2", "--yes=node2", sources)
            check_job(lab, twin, jump)
            check_logs(jump)
            shown = jump.run("status", "--host=prod1,node2", "--format=csv", "--table=sources", status=2)
            assert "host node2 is running Pacemaker in another cluster" in shown, shown

            # A move's constraint would be a problem of its own, and could come first.
            pin = '--xml-text=<rsc_location id="batch-on-node2" rsc="batch" node="node2" score="INFINITY"/>'
            lab.out("node1", "cibadmin", "--create", "--scope=constraints", pin)
            lab.wait("resource batch node2", "stable")
            fail_batch(lab)
            lab.wait("stable")
            check_log_step(jump)
            lab.out("node1", "cibadmin", "--delete", "--scope=constraints", pin)
            lab.wait("stable")
            lab.out("node1", "crm_resource", "--cleanup", "--resource=batch")
            lab.wait("settled")

            with jump.console("--pacemaker=ssh:prod2,node1", "--corosync=ssh:prod2,node1") as console:
                console.keys("5")
                console.see(r"host node1 is running Pacemaker in another")
                jump.run("do", "pacemaker-stop", "node2", "--yes=node2", OWN)
                console.keys("1")
                console.see(r"Pacemaker prod2 unreadable", 60)
                console.see(r"cannot read Pacemaker .*prod2.*host node1")
            assert not runs_pacemaker(lab) and runs_pacemaker(twin)
            lab.wait("stable")

            # The first host is stopped from the start, and the next one is the twin's.
            jump.run("do", "standby", "node1", "--yes=node1", "--pacemaker=ssh:prod2,node1", status=1)
            assert "standby" not in twin.out("node1", "cibadmin", "--query", "--scope=nodes")

            # The twin's node2 is running, and then it is as stopped as the real one.
            jump.refused("do", "pacemaker-start", "node2", "--yes", MIXED)
            for each in (lab, twin):
                each.do("service", "node2", "pacemaker", "stop")
                each.do("service", "node2", "corosync", "stop")
            for sources in (PARTIAL, MIXED):
                jump.refused("do", "pacemaker-start", "node2", "--yes", sources)
            check_job(lab, twin, jump)
            check_logs(jump)

            # Without that configuration, the name leads to the real node2, which proves it although nothing of the cluster runs there.
            lab.do("service", "node2", "corosync", "start")
            lab.out("jump", "env", f"XDG_STATE_HOME={jump.folder}", lab.holter, "do", "pacemaker-start", "node2", "--yes", "--pacemaker=ssh:node1",
                    LONG_TIMEOUT)
            assert runs_pacemaker(lab) and not runs_pacemaker(twin)
        finally:
            lab.do("service", "node2", "corosync", "start")
            lab.do("service", "node2", "pacemaker", "start")
    lab.wait("node node2 online", "settled")
