# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Taking back on a real cluster, whole or not at all forgotten."""

import contextlib
import os
import subprocess
import sys

from acts import DONE, Actor, configuration, drained, empty_sets_gone, held, killed, placement, see_preview, slow_resource
from cases import LONG_TIMEOUT, Tests
from cluster import HERE
from console import until

TESTS = test = Tests()
PENDING_STOP = "//lrm_rsc_op[@operation_key='slow_stop_0'][@op-status='-1']"


@contextlib.contextmanager
def both_haproxies(lab):
    """Options by which node1 acts on its own HAProxy and on that of node3, which ends when node3 is in standby."""
    link = f"{lab.empty_folder()}/node3.sock"
    relay = subprocess.Popen([sys.executable, f"{HERE}/relay.py", link, lab.socket("node3")], stdin=subprocess.DEVNULL,
                             stderr=subprocess.DEVNULL)
    try:
        until("the relay", 60, lambda: os.path.exists(link))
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
    lab.wait("settled")
    with both_haproxies(lab) as options:
        actor.options = options
        actor.do("evacuate", "node3", "--yes")
        assert drained(lab)
        lab.wait("stable")
        with lab.console("node1", LONG_TIMEOUT, *options, environment=[f"XDG_STATE_HOME={actor.state}"]) as console:
            console.see("^ holter  lab")
            console.see("HAProxy on lb3 unreadable")
            console.see("node3 is in standby")  # Pacemaker has answered: before that nothing is taken back
            take_back(console, "evacuate node3")
            console.see("HAProxy on lb3 is unavailable")  # as for restore
            console.keys("+")
            console.see("wait for HAProxy lb3 to respond")
            console.keys("node3", "Enter")
            console.see(DONE, 120)
        lab.wait("stable")
        assert not drained(lab)
        assert any("node3" in nodes for nodes in placement(lab).values())
        assert [entry["state"] for entry in actor.journal()] == ["undone", "done"]


@test
def a_killed_restart_leaves_nothing_stopped(lab):
    """Whether it is continued or taken back."""
    with slow_resource(lab) as gate:
        before = configuration(lab)
        for keys, asked in ((("Tab", "Enter"), "Type the name to confirm: slow"), (("Tab", "Tab", "Enter"), 'undo "restart slow"')):
            actor = Actor(lab)
            with contextlib.ExitStack() as stack:
                stopping = stack.enter_context(contextlib.ExitStack())
                stopping.enter_context(held(gate))
                killed(lab, actor, 2, "restart", "slow")
                until("slow to be stopping", 90, lambda: lab.run("node1", "cibadmin", "--query", f"--xpath={PENDING_STOP}").returncode == 0)
                audit = actor.audit()
                console = stack.enter_context(lab.console("node1", LONG_TIMEOUT, environment=[f"XDG_STATE_HOME={actor.state}"]))
                console.see("An action was interrupted")
                console.keys(*keys)
                console.see(asked)
                console.see("computed by Pacemaker|Type the name")
                see_preview(console)
                if "Type the name" in asked:
                    console.keys("slow", "Tab")
                console.keys("Tab", "Enter")
                until("the action to begin", 90, lambda: any("begun" in line for line in actor.audit()[len(audit):]))
                stopping.close()
                console.see("done and verified", 90)
            lab.wait("stable")
            assert placement(lab)["slow"]
            assert empty_sets_gone(configuration(lab)) == empty_sets_gone(before)
