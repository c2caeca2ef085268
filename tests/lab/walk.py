# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A walk through what can happen to a cluster: each situation gives its problems and, in a console that runs all the while,
# its events in words; the problems end when the cause does. `run` runs the situations as tests, in this order.

import collections
import contextlib
import os
import re
import signal
import time

import readings
from cases import LONG_TIMEOUT
from console import WELL, Timeout, live, until

SITUATIONS = []

Event = collections.namedtuple("Event", "severity subject text")
HEADING = re.compile(r"^\s+AGO\s+TIME\s+SEVERITY\s+SUBJECT\s+EVENT\b")
ROW = re.compile(r"^[ >]\W*[\w ]+ (\d\d):(\d\d):(\d\d) ")
DAY_SECONDS = 86400
FOLDED = "▸"
SECONDS = 60
MOVING = {"resource-stopped", "resource-not-promoted"}
# A cause is as severe as its effects.
CAUSES_OF_MOVES = {"node-standby", "node-offline", "node-recovering", "transition-running"}
LATE_SECONDS = 17  # three heartbeats of a helper, and the tick that looks


def situation(critical=(), accident=False):
    """A test of the walk, called with the walk, its lab and a stack of what ends the cause: the test closes it, or failing
    that its end does. `critical`: codes of the problems that may be critical in it. Events may be only in an accident."""

    def wrap(function):
        def in_walk(lab):
            walk = lab.walk()
            walk.begin(critical, accident)
            with contextlib.ExitStack() as cause:
                function(walk, lab, cause)
            walk.calm()

        in_walk.__name__ = function.__name__
        SITUATIONS.append(in_walk)
        return function

    return wrap


def time_of_day():
    """In UTC, as on the nodes."""
    now = time.gmtime()
    return now.tm_hour * 3600 + now.tm_min * 60 + now.tm_sec


def is_since(row, begun):
    """Whether an event is of this time of the day or later, also behind midnight."""
    hours, minutes, seconds = map(int, ROW.match(row).groups())
    return (hours * 3600 + minutes * 60 + seconds - begun) % DAY_SECONDS < DAY_SECONDS / 2


def listed(problems):
    return "\n".join(f"{p['severity']} {code}:{subject} {p['text']}" for (code, subject), p in problems.items())


class Walk:
    """A console that shows the events of node1's view of the lab, and snapshots of its problems."""

    def __init__(self, lab, console, folder):
        self.lab = lab
        self.console = console
        self.state = f"{folder}/state"
        self.log = f"{folder}/log"
        self.known = collections.Counter()
        self.opened = self.begun = time_of_day()
        self.may_be_critical = set()
        self.accident = False
        console.see("node1")
        console.keys("7")
        # What was before comes later than the first reading, and is no news of the walk's: earlier tests may have killed nodes.
        console.see(r"history since \S+", SECONDS)

    # --- events --------------------------------------------------------------------------------------------------------

    def table(self):
        """The heading of the events, and their lines: above them the time of the day looks like one. No heading: another page."""
        lines = self.console.screen().splitlines()
        heading = next((i for i, line in enumerate(lines) if HEADING.match(line)), None)
        return ("", []) if heading is None else (lines[heading], list(filter(ROW.match, lines[heading:])))

    def unfold(self):
        """Opens the first folded line since the console started, so that the walk sees each event. The next call opens
        the next. The line may belong to an earlier situation, since a fault that recurs within a minute reopens its incident."""
        _, rows = self.table()
        folded = next((i for i, line in enumerate(rows) if FOLDED in line and is_since(line, self.opened)), None)
        if folded is not None:
            # Home resumes following. Otherwise new events scroll off the top once the selection reaches the bottom.
            self.console.keys("Home", *["Down"] * folded, "+", "Home")

    def shown(self, begun=None):
        """The events on the screen, newest first; those since a time of the day."""
        self.unfold()
        heading, rows = self.table()
        if not rows:
            return []
        columns = [heading.index(word) for word in ("SEVERITY", "SUBJECT", "EVENT")] + [None]
        events = []
        for line in rows:
            if begun is not None and not is_since(line, begun):
                continue
            severity, subject, text = (line[a:b] for a, b in zip(columns, columns[1:]))
            # The page of the newest one may stand beside them.
            events.append(Event(severity.strip(), subject.strip(), text.partition("│")[0].strip()))
        return events

    def news(self):
        """The events since the situation began. A line that unfolds, or is told late, has older ones."""
        old = self.known.copy()
        new = []
        for event in reversed(self.shown(self.begun)):
            if old[event] > 0:
                old[event] -= 1
            else:
                new.append(event)
        return new

    def event(self, severity, text, subject=None, seconds=SECONDS, count=1):
        """Waits for an event of this severity, or one of those with "|" between, and these words: a regular expression for
        the whole text; or for `count` of them."""
        wanted = re.compile(text)

        def look():
            # What the walk has changed too often is flapping, and its changes informations.
            flapping = {event.subject for event in self.shown() if " is flapping: " in event.text}
            found = [e for e in self.news() if wanted.fullmatch(e.text) and subject in (None, e.subject)]
            return len([e for e in found if e.severity in severity.split("|") or (e.severity == "info" and e.subject in flapping)]) >= count

        try:
            return until(f"the event '{severity} {text}'", seconds, look)
        except Timeout as timeout:
            seen = "\n".join(" ".join(event) for event in self.news()) or "none"
            raise Timeout(f"{timeout}; the events are:\n{seen}\non this screen:\n{self.console.screen()}") from None

    # --- problems ------------------------------------------------------------------------------------------------------

    def problems(self):
        """(code, subject) to the problem, of a snapshot taken now. None that must not be is critical."""
        _, cluster = self.lab.snapshot("node1")
        critical = {problem["code"] for problem in cluster["problems"] if problem["severity"] == "critical"}
        allowed = self.may_be_critical | (CAUSES_OF_MOVES if critical & MOVING else set())
        for problem in cluster["problems"]:
            if problem["severity"] == "critical" and problem["code"] not in allowed:
                raise AssertionError(f"critical, and should not be: {problem}")
        return {(problem["code"], problem["subject"]): problem for problem in cluster["problems"]}

    def problem(self, severity, code, subject, after=("stable",)):
        """Returns a problem that one snapshot must have, once the lab meets the conditions `after`."""
        self.lab.wait(*after)
        seen = self.problems()
        found = seen.get((code, subject))
        assert found and found["severity"] == severity, f"no problem {severity} {code}:{subject} among:\n{listed(seen)}"
        return found

    def ended(self, code, subject):
        """Once the cluster has recovered, one snapshot must not have the problem."""
        self.lab.wait("settled")
        seen = self.problems()
        assert (code, subject) not in seen, f"{code}:{subject} has not ended:\n{listed(seen)}"

    def check(self, *options):
        """Exit status and line of a check that remembers."""
        done = self.lab.run("node1", self.lab.holter, "check", LONG_TIMEOUT, f"--state={self.state}", *options)
        return done.returncode, done.stdout

    # --- situations ----------------------------------------------------------------------------------------------------

    def begin(self, critical, accident):
        self.begun = time_of_day()
        self.known = collections.Counter(self.shown(self.begun))
        # A snapshot is of an instant, in which what moves may be stopped; a console waits for what comes of it.
        self.may_be_critical = {*MOVING, *critical}
        self.accident = accident

    def calm(self):
        """Waits until all is well, as the lab and the program see it."""
        self.lab.wait("settled", "linked")
        # A node that corosync has lost for a moment may never tell its feature set again: an information.
        left = {key: problem for key, problem in self.problems().items() if problem["severity"] != "info"}
        assert not left, f"problems are left:\n{listed(left)}"
        # What was changed too often is a warning for ten minutes.
        self.console.see(rf"{WELL}|▲ WARNING  (?!.*recovering).*\b(web|api|database|static|node\d)\b")
        grave = [event for event in self.news() if event.severity == "critical"]
        assert self.accident or not grave, f"events are critical, and should not be: {grave}"
        # crm_mon was asked behind each status that the CIB's helper told, and said the same.
        disputed = self.logged("its helper and crm_mon disagree")
        assert not disputed, "".join(disputed)

    def logged(self, words):
        """What the console's log says with these words."""
        with open(self.log, encoding="utf-8") as log:
            return [line for line in log if words in line]


# --- HAProxy -----------------------------------------------------------------------------------------------------------


@situation()
def walk_a_reload_undoes_a_drain(walk, lab, cause):
    regraded = ("--only=drain-lost,haproxy-reloaded", "--warning=haproxy-reloaded")
    lab.haproxy("node1", "set server api/node3 state drain")
    cause.callback(lab.haproxy, "node1", "set server api/node3 state ready")
    walk.event("info", r"server api/node3 is draining: no new connections", "api/node3")
    walk.problem("info", "server-drain", "api/node3")
    status, line = walk.check(*regraded)
    assert status == 0, line
    lab.out(
        "node1", "env", "OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=haproxy",
        "/usr/lib/ocf/resource.d/holter/haproxy", "reload",
    )  # fmt: skip
    walk.event("info", r"HAProxy reloaded on .*")
    walk.event("warning", r"server api/node3 is up: the reload cleared its drain or maintenance state", "api/node3")
    walk.ended("server-drain", "api/node3")
    # Whoever has reloaded it gets 10s to set the state again.
    until("an uptime of 10s", SECONDS, lambda: re.search(r"Uptime_sec: \d\d", readings.stats_ask(lab.socket("node1"), "show info")), pause=0.5)
    status, line = walk.check(*regraded)
    assert status == 1 and "(drain-lost)" in line and "(haproxy-reloaded)" in line, line
    # It is set again: nothing is lost any more.
    lab.haproxy("node1", "set server api/node3 state drain")
    walk.event("info", r"server api/node3 is draining: no new connections", "api/node3", count=2)
    status, line = walk.check("--only=drain-lost")
    assert status == 0, line
    cause.close()
    walk.ended("server-drain", "api/node3")


@situation()
def walk_a_server_stops(walk, lab, cause):
    cause.callback(lab.do, "http", "node2", "up")
    lab.do("http", "node2", "down")
    # One event where one reading has several of this node's servers.
    walk.event("warning", r".*web/node2.* (is|are) down.*")
    walk.problem("warning", "server-down", "web/node2")
    # Alone it tells what is lost, below its node what is left.
    text = walk.problem("warning", "backend-degraded", "web")["text"]
    assert text in ("backend web has lost 1 of 3 servers", "backend web is still up, with 2 of 3 servers"), text
    cause.close()
    walk.event("ok", r".*web/node2.* (is|are) up.*")
    walk.ended("server-down", "web/node2")
    walk.ended("backend-degraded", "web")


@situation(critical=["backend-down"], accident=True)
def walk_no_server_is_left(walk, lab, cause):
    for node in ("node1", "node2", "node3"):
        cause.callback(lab.haproxy, "node1", f"set server web/{node} state ready")
        lab.haproxy("node1", f"set server web/{node} state maint")
    walk.event("info", r"(server web/node2 is|servers web/node\d, web/node\d and web/node\d are) in maintenance.*")  # one event where one reading has all three
    walk.event("critical", r"backend web is down", "web")
    walk.problem("critical", "backend-down", "web")
    walk.problem("info", "server-maint", "web/node2")
    cause.close()
    walk.event("ok", r"backend web is up", "web")
    walk.ended("backend-down", "web")
    walk.ended("server-maint", "web/node2")


# --- what an operator does -----------------------------------------------------------------------------------------------


@situation()
def walk_a_node_in_standby(walk, lab, cause):
    cause.callback(lab.out, "node1", "crm_standby", "--node", "node3", "--delete")
    lab.out("node1", "crm_standby", "--node", "node3", "--update", "on")
    walk.event("warning", r"node3 in standby", "node3")
    assert walk.logged("its helper reported the status")
    walk.problem("warning", "node-standby", "node3")
    walk.problem("warning", "server-up-on-standby-node", "web/node3")
    cause.close()
    walk.event("ok", r"node3 out of standby", "node3")
    walk.ended("node-standby", "node3")
    walk.ended("server-up-on-standby-node", "web/node3")


@situation()
def walk_a_node_in_maintenance(walk, lab, cause):
    maintenance = ("crm_attribute", "--node", "node2", "--name", "maintenance")
    cause.callback(lab.out, "node1", *maintenance, "--delete")
    lab.out("node1", *maintenance, "--update", "true")
    walk.event("warning", r"node2 in maintenance", "node2")
    walk.problem("warning", "node-maintenance", "node2")
    cause.close()
    walk.event("ok", r"node2 out of maintenance", "node2")
    walk.ended("node-maintenance", "node2")


@situation()
def walk_the_cluster_in_maintenance(walk, lab, cause):
    cause.callback(lab.out, "node1", "crm_attribute", "--name", "maintenance-mode", "--delete")
    lab.out("node1", "crm_attribute", "--name", "maintenance-mode", "--update", "true")
    walk.event("warning", r"maintenance mode enabled")
    walk.problem("warning", "maintenance-mode", "")
    cause.close()
    walk.event("ok", r"maintenance mode disabled")
    walk.ended("maintenance-mode", "")


@situation()
def walk_a_ban_moves_the_promotion(walk, lab, cause):
    (promoted,) = [node for node, role in lab.running("database") if role == "Promoted"]
    ban = ("crm_resource", "--resource", "database-clone")
    cause.callback(lab.out, "node1", *ban, "--clear")
    lab.out("node1", *ban, "--ban", "--node", promoted, "--promoted")
    walk.event("warning", rf"database-clone is banned from the Promoted role on {promoted}", "database-clone")
    # It stops for a moment on its way down, which a reading may see.
    walk.event("info|ok", rf"database (demoted|restarted) on {promoted}")
    walk.event("ok", r"database promoted on node\d")
    walk.problem("warning", "leftover-constraint", f"cli-ban-database-clone-on-{promoted}")
    cause.close()
    walk.event("info", rf"database-clone is no longer banned from the Promoted role on {promoted}")
    walk.ended("leftover-constraint", f"cli-ban-database-clone-on-{promoted}")


@situation()
def walk_a_ticket_is_revoked(walk, lab, cause):
    cause.callback(lab.out, "node1", "cibadmin", "--delete", "--xpath", "//tickets")
    lab.out("node1", "crm_ticket", "--ticket", "far", "--grant", "--force")
    walk.event("ok", r"ticket far granted", "far")
    lab.out("node1", "crm_ticket", "--ticket", "far", "--revoke", "--force")
    walk.event("warning", r"ticket far revoked", "far")
    walk.problem("warning", "ticket-not-granted", "far")
    lab.out("node1", "crm_ticket", "--ticket", "far", "--grant", "--force")
    walk.event("ok", r"ticket far granted", "far", count=2)
    walk.ended("ticket-not-granted", "far")


@situation()
def walk_the_only_fencing_device_stops(walk, lab, cause):
    meta = ("crm_resource", "--resource", "fencing", "--meta")
    cause.callback(lab.out, "node1", *meta, "--delete-parameter", "target-role")
    lab.out("node1", *meta, "--set-parameter", "target-role", "--parameter-value", "Stopped")
    walk.event("info", r"fencing disabled", "fencing")
    walk.event("info", r"fencing stopped on node\d")
    walk.problem("warning", "node-not-fenceable", "")
    walk.problem("warning", "target-role-stopped", "fencing")
    cause.close()
    walk.event("info", r"fencing enabled", "fencing")
    walk.ended("node-not-fenceable", "")
    walk.ended("target-role-stopped", "fencing")


@situation()
def walk_the_loss_of_a_node_would_stop_something(walk, lab, cause):
    """As the scheduler says, which is asked in the background."""
    ((node, _),) = lab.running("mail")
    ban = ("crm_resource", "--resource", "mail")
    cause.callback(lab.out, "node1", *ban, "--clear")
    for other in {"node1", "node2", "node3"} - {node}:
        lab.out("node1", *ban, "--ban", "--node", other)
    walk.console.keys("1")
    walk.console.see(rf"redundancy +losing {node} would stop resources \(checked", SECONDS)
    walk.console.see(rf"losing {node} would stop mail")
    cause.close()
    walk.console.see(r"redundancy +survives the loss of any one node \(checked", SECONDS)
    walk.console.lose("would stop mail")
    walk.console.keys("7")
    walk.console.see("newest first")


# --- failures ------------------------------------------------------------------------------------------------------------


@situation(critical=["resource-failed"], accident=True)
def walk_a_monitor_fails_and_fails_again(walk, lab, cause):
    """Of three failures, the third of which would ban it."""
    ((node, _),) = lab.running("batch")
    subject = f"batch@{node}"
    cause.callback(lab.out, "node1", "crm_resource", "--cleanup", "--resource", "batch")
    lab.out(node, "rm", "/run/Dummy-batch.state")
    walk.event("warning|critical", rf"batch failed on {node} \(monitor: [Nn]ot running.*\)", "batch")
    walk.problem("warning", "failed-action-old", subject)
    assert ("fail-count-near", subject) not in walk.problems()
    lab.out(node, "rm", "/run/Dummy-batch.state")
    until("the second failure", SECONDS, lambda: lab.fail_count("batch", node) == 2, 0.25)
    walk.event("warning|critical", rf"batch failed on {node} \(monitor: [Nn]ot running.*\)", "batch", count=2)
    walk.problem("warning", "fail-count-near", subject)
    walk.problem("warning", "failed-action-old", subject)
    cause.close()
    walk.event("info", rf"batch has no remaining failures on {node}")
    # Their incident's line has no reason in parentheses.
    assert sum(event.text.startswith(f"batch failed on {node} (") for event in walk.news()) == 2, walk.news()
    walk.ended("fail-count-near", subject)
    walk.ended("failed-action-old", subject)


# --- corosync ------------------------------------------------------------------------------------------------------------


@situation()
def walk_one_of_two_links_is_lost(walk, lab, cause):
    cause.callback(lab.do, "link", "node2", "1", "up")
    lab.do("link", "node2", "1", "down")
    walk.event("warning", r"link 1 to node2 is down \(reported by node1\)", "node2/link1")
    walk.problem("warning", "link-down", "node2/link1")
    cause.close()
    walk.event("ok", r"link 1 to node2 is up \(reported by node1\)", "node2/link1")
    walk.ended("link-down", "node2/link1")


@situation()
def walk_a_helper_hangs(walk, lab, cause):
    """corosync's tools take over without a warning, until a new helper starts."""
    (helper,) = [pid for pid, name in lab.ours("node1") if name == "holter-corosync-watch"]
    os.kill(helper, signal.SIGSTOP)
    walk.console.see("corosync polling", LATE_SECONDS)
    walk.console.see(live("corosync live"), 90)


def fencing_off(lab, cause):
    """The others miss a node whose corosync is away, and would kill it if they might."""
    cause.callback(lab.out, "node2", "crm_attribute", "--name", "stonith-enabled", "--update", "true")
    lab.out("node2", "crm_attribute", "--name", "stonith-enabled", "--update", "false")


ALONE = ["node-unclean", "node-offline", "link-all-down", "no-quorum", "no-dc", "resource-multiple-active", "resource-failed"]


@situation(critical=ALONE, accident=True)
def walk_corosync_hangs(walk, lab, cause):
    fencing_off(lab, cause)
    walk.event("warning", r"fencing disabled")
    walk.problem("warning", "stonith-disabled", "")
    with contextlib.ExitStack() as pause:
        pause.callback(lab.do, "service", "node1", "corosync", "continue")
        lab.do("service", "node1", "corosync", "pause")
        walk.event("warning", r"holter has no recent data from corosync", "corosync", seconds=LATE_SECONDS)
        walk.console.see(r"corosync stale \d+s")
    walk.event("ok", r"holter can read corosync again", "corosync")
    lab.wait("settled")
    cause.close()
    walk.event("ok", r"fencing enabled")
    walk.ended("stonith-disabled", "")


@situation(critical=["corosync-down", *ALONE], accident=True)
def walk_corosync_is_killed(walk, lab, cause):
    """And takes Pacemaker with it."""
    fencing_off(lab, cause)
    with contextlib.ExitStack() as start:
        start.callback(lab.do, "service", "node1", "pacemaker", "start")
        start.callback(lab.do, "service", "node1", "corosync", "start")
        lab.do("service", "node1", "corosync", "kill")
        walk.event("warning", r"holter cannot read corosync: .*", "corosync")
        until("Pacemaker to lose its CIB", SECONDS, lambda: lab.run("node1", "cibadmin", "--query").returncode != 0)
        walk.problem("critical", "corosync-down", "", after=())
        walk.problem("warning", "pacemaker-not-running-here", "", after=())
        walk.console.see("CRITICAL.*corosync is not running on this host")
    walk.event("ok", r"holter can read corosync again", "corosync")
    walk.event("ok", r"holter can read Pacemaker again", "pacemaker")
    walk.ended("corosync-down", "")
    walk.ended("pacemaker-not-running-here", "")
    lab.wait("settled")
    # What ran when the fencer died under it is a failed action, which is left until somebody has seen it.
    lab.out("node1", "crm_resource", "--cleanup")


# --- nodes ---------------------------------------------------------------------------------------------------------------


@situation()
def walk_a_node_is_stopped_cleanly(walk, lab, cause):
    cause.callback(lab.do, "boot", "node2")
    lab.do("stop", "node2")
    walk.event("info", r"node2 left the cluster", "node2")
    assert walk.problem("warning", "node-offline", "node2")["text"].startswith("node2 is offline: the host or Pacemaker was stopped")
    cause.close()
    walk.event("ok", r"node2 joined the cluster", "node2")
    walk.ended("node-offline", "node2")


@situation(critical=["node-unclean", "link-all-down"], accident=True)
def walk_a_node_is_killed(walk, lab, cause):
    cause.callback(lab.do, "fencing", "ok")
    lab.do("fencing", "hold")
    lab.do("kill", "node3")
    walk.event("critical", r"node3 was lost|node node3 UNCLEAN", "node3")
    walk.event("warning", r"fencing of node3 \(reboot\) started, requested by .*", "node3")
    during = [("node-unclean", "critical", "node3"), ("fencing-pending", "warning", "node3")]
    during += [("votes-missing", "warning", ""), ("quorum-margin", "warning", "")]
    for code, severity, subject in during:
        walk.problem(severity, code, subject, after=["node node3 unclean"])
    cause.close()
    walk.event("warning", r"node3 was fenced \(reboot by node\d\)", "node3")
    walk.event("ok", r"node3 joined the cluster", "node3")
    for code, _, subject in during:
        walk.ended(code, subject)


def last_fencing_client(lab, node):
    events = readings.CrmMon(lab.out("node1", "crm_mon", "-1", "--output-as=xml", "--fence-history=3")).root.findall("fence_history/fence_event")
    done = [event for event in events if event.get("target") == node and event.get("status") == "success"]
    return max(done, key=lambda event: event.get("completed")).get("client")


@situation(critical=["node-unclean", "node-offline", "link-all-down"], accident=True)
def walk_a_node_is_fenced_and_stays_away(walk, lab, cause):
    """Which is no clean stop; only who has seen it go can tell the two apart."""
    # Only a DC calls a node unclean, so it must be another node.
    if lab.dc() == "node3":
        lab.move_dc_off("node3")
        walk.calm()
        walk.begin(walk.may_be_critical, walk.accident)
    # A DC that misses the node before it hears of the fencing fences it once more, and a reboot would bring it back.
    cause.callback(lab.out, "node1", "crm_attribute", "--name=stonith-action", "--delete")
    lab.out("node1", "crm_attribute", "--name=stonith-action", "--update=off")
    cause.callback(lab.do, "boot", "node3")
    status, line = walk.check("--only=node-offline")
    assert status == 0, line
    lab.out("node1", "stonith_admin", "--fence", "node3")
    walk.event("warning", r"node3 was fenced \(off by node\d\)", "node3")
    walk.event("critical", r"node3 was lost|node node3 UNCLEAN", "node3")
    lab.wait("node node3 offline")
    lab.wait("stable")
    # If the DC has fenced it once more, the fencing history proves a loss even to a snapshot.
    if last_fencing_client(lab, "node3").startswith("pacemaker-controld"):
        text = walk.problem("critical", "node-offline", "node3")["text"]
        assert text.startswith("node3 was fenced and has not rejoined yet"), text
    else:
        text = walk.problem("warning", "node-offline", "node3")["text"]
        assert text.startswith("node3 is offline: it was fenced or stopped"), text
    status, line = walk.check("--only=node-offline")
    assert status == 2 and "node3 was fenced and has not rejoined yet" in line, line
    walk.console.see("CRITICAL +node3 was (lost|fenced)")
    walk.console.keys("1")
    walk.console.see("✗ node3 was fenced and has not rejoined yet")
    walk.console.keys("7")
    walk.console.see("newest first")
    cause.close()
    walk.event("ok", r"node3 joined the cluster", "node3")
    walk.ended("node-offline", "node3")
