# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The console shows what happens.

import re
import time

import keys
from cases import Tests
from console import WELL, live

TESTS = test = Tests()


@test
def console_shows_a_standby(lab):
    with lab.console("node1") as console:
        console.keys("2")
        console.see(r"node2\b.*online")
        lab.out("node1", "crm_standby", "--node", "node2", "--update", "on")
        try:
            console.see(r"node2\b.*standby")
        finally:
            lab.out("node1", "crm_standby", "--node", "node2", "--delete")
        console.see(r"node2\b.*online")
        lab.wait("settled")


@test
def console_is_told_of_a_change_and_does_not_wait_for_a_reading(lab):
    # Whoever only asks each minute does not know of it in time.
    with lab.console("node1", "--interval=60s") as console:
        shown_when_told(console, lab)


def shown_when_told(console, lab, node="node1"):
    """`node` is where its helpers are."""
    console.see(live(rf"Pacemaker ({node} )?live"))
    console.keys("2")
    for word in ("told-once", "told-twice"):
        lab.out("node1", "crm_attribute", "--node=node1", "--name=news", f"--update={word}")
        console.see(f"news.*{word}", 10)
    lab.out("node1", "crm_attribute", "--node=node1", "--name=news", "--delete")


@test
def console_shows_a_killed_node_fenced_and_back(lab):
    with lab.console("node1") as console:
        console.keys("2")
        console.see(r"node3\b.*online")
        lab.do("fencing", "hold")
        lab.do("kill", "node3")
        try:
            console.see(r"(?i)node3\b.*unclean")
        finally:
            lab.do("fencing", "ok")
        console.see(r"node3\b.*online", 60)
        lab.wait("settled")


def details(console, view, row):
    """Opens the page of a row of a view, and shows its beginning."""
    console.see(live("Pacemaker live"))
    console.keys(view, "/", *row)
    console.see(f"^ ?/{row}")
    console.keys("Enter", "Enter")
    console.see("^ ?Problems")


def scores(lab, resource):
    """What the scheduler itself says last of each node: {node: score}."""
    said = lab.out("node1", "crm_simulate", "-sL")
    return dict(re.findall(rf"assign: {resource} allocation score on (\S+): (\S+)", said))


def page_has_scores(console, lab, resource):
    """A line of titles, and below it the scores that crm_simulate says, in the same order."""
    expected = scores(lab, resource)
    assert len(expected) == 3, expected
    nodes = sorted(expected)
    console.see(r"^\s+" + r"\s+".join(nodes))
    console.see(rf"^\s+{resource}\s+" + r"\s+".join(re.escape(expected[node]) for node in nodes) + r"\s*$")


@test
def console_tells_why_a_resource_is_stopped(lab):
    with lab.console("node1", lines=120, columns=149) as console:
        lab.out("node1", "crm_resource", "--resource", "mail", "--meta", "--set-parameter", "target-role", "--parameter-value", "Stopped")
        try:
            lab.wait("resource-stopped mail")
            details(console, "3", "mail")
            said = lab.out("node1", "crm_resource", "--why", "--resource", "mail")
            assert "is not running" in said and "should remain stopped" in said, said
            console.see("why stopped +It is disabled")
            console.see(r"mail is disabled \(target-role=Stopped\)")
            console.see("target role +Stopped, set on primitive mail")
            page_has_scores(console, lab, "mail")
            console.see("notice: Result of .* operation for mail on node1")
        finally:
            lab.out("node1", "crm_resource", "--resource", "mail", "--meta", "--delete-parameter", "target-role")
        # The page lives on.
        console.see("mail +Started +node", 60)
        console.see("running here")
        lab.wait("settled")


@test
def console_tells_why_a_resource_keeps_off_a_node(lab):
    with lab.console("node1", lines=120, columns=149) as console:
        lab.run("node1", "crm_resource", "--ban", "--resource", "batch", "--node", "node2")
        try:
            lab.wait("stable")
            details(console, "3", "batch")
            said = lab.out("node1", "crm_resource", "--constraints", "--resource", "batch")
            ban = re.search(r"Node (\S+) +\(score=(\S+), id=(\S+), rsc=batch\)", said)
            assert ban and ban[1] == "node2", said
            console.see(rf"location +batch on {ban[1]}, score {ban[2]}  \({ban[3]}\)")
            console.see(rf"node2 +. is banned by constraint {ban[3]}")
            page_has_scores(console, lab, "batch")
        finally:
            lab.out("node1", "crm_resource", "--clear", "--resource", "batch")
        lab.wait("settled")


@test
def console_tells_why_a_resource_has_failed_and_no_secret(lab):
    secret = "hunter2-never-to-be-seen"
    with lab.console("node1", lines=200, columns=149) as console:
        lab.out("node1", "crm_resource", "--resource", "batch", "--set-parameter", "passwd", "--parameter-value", secret)
        lab.out("node1", "crm_resource", "--resource", "batch", "--set-parameter", "state", "--parameter-value", "/no/such/folder/state")
        try:
            lab.wait("failed batch_start", "resource-stopped batch", "stable")
            details(console, "3", "batch")
            console.see("why stopped +No node can run it: node1, node2 and node3 have reached the migration-threshold")
            for node in ("node1", "node2", "node3"):
                console.see(rf"{node} +. has reached the migration-threshold for batch")
            page_has_scores(console, lab, "batch")
            console.see(r"passwd = \*+$")
            console.see("state = /no/such/folder/state")
            console.see("start: ((unknown )?error|Error occurred)")
            console.see(r"node1 pacemaker-\w+ .*(error|status 1|cannot run|INFINITY)")
            # It is where the page looks, and nowhere on it.
            assert secret in lab.out("node1", "cat", "/var/log/pacemaker/pacemaker.log")
            assert secret not in console.screen(), "the secret is on the screen"
            console.keys("G")
            assert secret not in console.screen(), "the secret is on the screen"
        finally:
            lab.out("node1", "crm_resource", "--resource", "batch", "--delete-parameter", "passwd")
            lab.out("node1", "crm_resource", "--resource", "batch", "--delete-parameter", "state")
            lab.wait("stable")
            lab.out("node1", "crm_resource", "--cleanup")
        lab.wait("settled")


@test
def console_tells_what_became_of_a_killed_node(lab):
    with lab.console("node1", lines=120, columns=149) as console:
        lab.do("fencing", "hold")
        lab.do("kill", "node3")
        try:
            details(console, "2", "node3")
            console.see(r"node3 +UNCLEAN")
            console.see("the node +is UNCLEAN")
            console.see("reboot pending")
            console.see(r"^ +device +fencing")
        finally:
            lab.do("fencing", "ok")
        console.see("reboot success", 60)
        console.see(r"node3 +online", 60)
        lab.wait("settled")


@test
def wall_shows_a_killed_node_and_recovers(lab):
    critical = r"✗ CRITICAL  "
    with lab.console("node1", "wall", "--flash") as console:
        console.see("3/3 online")
        console.lose(critical)
        lab.do("fencing", "hold")
        lab.do("kill", "node3")
        try:
            console.see(critical)
            console.see("✗ UNCLEAN")
        finally:
            lab.do("fencing", "ok")
        console.lose(critical, 90)
        console.lose(r"UNCLEAN")
        lab.wait("settled")
        console.see("3/3 online")
        console.keys("a")
        console.see(r"a does nothing here")
        console.keys("q")
        assert console.ended() == 0


@test
def console_answers_every_key(lab):
    with lab.console("node1", environment=[f"XDG_STATE_HOME={lab.empty_folder()}"]) as console:
        console.see(WELL)
        console.see(live("Pacemaker live"))
        keys.take(console, keys.walk(("node1", "node2", "node3"), "database", "mail", applications=False))
    lab.wait("settled")


@test
def console_shows_a_server_down_and_up(lab):
    with lab.console("node1") as console:
        console.keys("4")
        console.see(r"node2\b.*UP")
        lab.do("http", "node2", "down")
        try:
            console.see(r"node2\b.*DOWN")
        finally:
            lab.do("http", "node2", "up")
        console.lose(r"node2\b.*DOWN")


@test
def console_keeps_and_marks_what_a_stopped_corosync_said(lab):
    # The others miss the node and would kill it, and the console with it.
    lab.do("fencing", "hold")
    try:
        with lab.console("node1") as console:
            console.keys("5")
            console.see(r"node2\b.*member")
            lab.do("service", "node1", "corosync", "pause")
            try:
                console.see(r"corosync (stale|unreadable)", 40)
                console.see(r"node2\b.*member")
            finally:
                lab.do("service", "node1", "corosync", "continue")
            console.see(live(r"corosync (live|polling)"), 30)
            # If the pause was too short for the tools to fail, the watcher returns after a minute.
            console.see(live(r"corosync live"), 90)
            console.keys("q")
            console.ended()
    finally:
        # What was held may still kill the node when it is let go, at any moment; it is over once the node was.
        since = str(int(time.time()))
        lab.do("fencing", "ok")
        lab.do("kill", "node1")
        lab.wait(f"fenced node1 {since}")
        # Killed once more before it was back it is off and known to be, and nobody boots it.
        lab.do("boot", "node1")
        lab.wait("settled")


@test
def console_follows_pacemaker_and_corosync_through_a_restart(lab):
    with lab.console("node1") as console:
        console.see(live())
        lab.do("service", "node1", "pacemaker", "stop")
        try:
            console.see(r"Pacemaker unreadable, data .* old")
            lab.do("service", "node1", "corosync", "stop")
            console.see(r"corosync unreadable")
        finally:
            lab.do("service", "node1", "corosync", "start")
            lab.do("service", "node1", "pacemaker", "start")
        console.see(live(), 60)
        console.keys("2")
        console.see(r"node1\b.*online.*member", 60)
    lab.wait("settled")


@test
def console_follows_a_haproxy_that_dies_and_is_recovered(lab):
    with lab.console("node1", "--interval=1s") as console:
        console.see(live(r"HAProxy on .* live"))
        (old,) = lab.haproxies("node1")
        lab.out("node1", "kill", "-KILL", old)
        console.see(r"HAProxy on .* (stale|unreadable)")
        console.see(live(r"HAProxy on .* live"))
        console.see(r"haproxy.*monitor|monitor.*haproxy")
        lab.out("node1", "crm_resource", "--cleanup")
        console.see(WELL)
    lab.wait("settled")
