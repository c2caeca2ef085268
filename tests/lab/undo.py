# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Taking back on a real cluster, whole or not at all forgotten."""

import contextlib
import os
import subprocess
import sys

from acts import Actor, configuration, drained, empty_sets_gone, killed, placement, restored
from cases import Tests
from cluster import HERE
from console import until

TESTS = test = Tests()


@contextlib.contextmanager
def both_haproxies(lab):
    """Options by which node1 acts on its own HAProxy and on that of node3, which ends when node3 is in standby."""
    link = f"{lab.empty_folder()}/node3.sock"
    relay = subprocess.Popen([sys.executable, f"{HERE}/relay.py", link, lab.socket("node3")], stdin=subprocess.DEVNULL,
                             stderr=subprocess.DEVNULL)
    try:
        until("the relay", 10, lambda: os.path.exists(link))
        yield ["--haproxy=lb1=unix:/run/haproxy/admin.sock", f"--haproxy=lb3=unix:{link}"]
    finally:
        relay.terminate()
        relay.wait()


def take_back(console, what):
    console.keys("u")
    console.see(f'undo "{what}"')
    # What it costs is told first, and of a long page nothing else is seen.
    console.see("computed by Pacemaker|No outage|Short outage")


@test
def an_evacuation_is_taken_back_in_every_haproxy(lab):
    """Also in that of the node itself, which starts when the node has left standby."""
    actor = Actor(lab)
    with both_haproxies(lab) as options:
        actor.options = options
        actor.do("evacuate", "node3", "--yes")
        assert drained(lab)
        with lab.console("node1", *options, environment=[f"XDG_STATE_HOME={actor.state}"]) as console:
            console.see("^ holter  lab")
            console.see("haproxy:lb3 failed")
            console.see("node3 is in standby")  # Pacemaker has answered: before that nothing is taken back
            take_back(console, "evacuate node3")
            console.see("haproxy:lb3 is unavailable")  # as for restore
            console.keys("+")
            console.see("wait for HAProxy lb3 to respond")
            console.keys("node3", "Enter")
            console.see("done and verified", 120)
        lab.wait("stable")
        assert not drained(lab)
        assert any("node3" in nodes for nodes in placement(lab).values())
        assert [entry["state"] for entry in actor.journal()] == ["undone", "done"]


SLOW = ('<primitive id="slow" class="ocf" provider="heartbeat" type="Delay"><instance_attributes id="slow-p">'
        '<nvpair id="slow-p1" name="startdelay" value="0"/><nvpair id="slow-p2" name="stopdelay" value="6"/>'
        '<nvpair id="slow-p3" name="mondelay" value="0"/></instance_attributes></primitive>')


@test
def a_killed_restart_leaves_nothing_stopped(lab):
    """Whether it is continued or taken back."""
    with restored(lab, "cibadmin --delete --xpath \"//primitive[@id='slow']\""):
        lab.out("node1", "cibadmin", "--create", "--scope=resources", "--xml-text", SLOW)
        lab.wait("stable")
        before = configuration(lab)
        for keys, asked in ((("Tab", "Enter"), "Type the name to confirm: slow"), (("Tab", "Tab", "Enter"), 'undo "restart slow"')):
            actor = Actor(lab)
            killed(lab, actor, 2, "restart", "slow")
            with lab.console("node1", environment=[f"XDG_STATE_HOME={actor.state}"]) as console:
                console.see("An action was interrupted")
                console.keys(*keys)
                console.see(asked)
                console.see("computed by Pacemaker|Type the name")
                if "Type the name" in asked:
                    console.keys("slow", "Tab")
                console.keys("Tab", "Enter")
                console.see("done and verified", 90)
            lab.wait("stable")
            assert placement(lab)["slow"]
            assert empty_sets_gone(configuration(lab)) == empty_sets_gone(before)
