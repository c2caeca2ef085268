#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a preview says if an agent will set a node attribute that the scheduler reads. tests/lab/feedback.py has a real switchover."""

import json
import subprocess
import unittest

from cli_case import Case, have_scheduler, main, run
from test_verdicts import CUT, cib, dummy, meta, state

MYSQL = "heartbeat:mysql"
SWITCHOVER = "the agent of db will set its promotion score on n2, which may cause a switchover from n1 to n2"
CONNECTED = """<rsc_location id="connected" rsc="app"><rule id="r" score="-INFINITY">
<expression id="e" attribute="{}" operation="not_defined"/></rule></rsc_location>"""


def pairs(owner, **values):
    inside = "".join(f'<nvpair id="{owner}-p-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<instance_attributes id="{owner}-p">{inside}</instance_attributes>'


def clone(name, agent, inside="", **options):
    provider, kind = agent.split(":")
    return (f'<clone id="{name}-clone">{meta(name, **options)}<primitive id="{name}" class="ocf" provider="{provider}" type="{kind}">'
            f'{inside}</primitive></clone>')


def prefer(resource, node, score, role="Started"):
    return f'<rsc_location id="{resource}-{node}" rsc="{resource}" node="{node}" score="{score}" role="{role}"/>'


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Feedback(Case):
    def settle(self, resources, constraints, attributes, standby=True):
        """Everything runs on n1, which has these transient attributes."""
        transient = f'<transient_attributes id="1">{pairs("t", **attributes)}</transient_attributes></node_state>'
        text = cib(state(1, CUT).replace("</node_state>", transient) + state(2), resources, constraints + prefer("cut", "n1", 1))
        if standby:
            text = text.replace('uname="n2"/>', f'uname="n2">{pairs("n2", standby="on")}</node>')
        self.path = self.write("cib.xml", text)
        for _ in "start", "promote":
            subprocess.run(["crm_simulate", f"--xml-file={self.path}", "--simulate", "--in-place"], capture_output=True, check=True)

    def database(self, agent, score, inside="", app="", constraints="", standby=True, **options):
        constraints += '<rsc_colocation id="with" rsc="app" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>'
        self.settle(clone("db", agent, inside, promotable="true", **options) + dummy("app", app), constraints, {"master-db": score}, standby)

    def holter(self, *words):
        return run(*words, f"--pacemaker=cib:{self.path}", "--corosync=off", "--haproxy=off")

    def check(self, command, subject, reason=""):
        """`subject` None: nothing is in doubt."""
        done = self.holter("do", *command.split(), "--preview", "--format=json")
        self.assertEqual(done.returncode, 0, done.stderr)
        preview = json.loads(done.stdout)
        self.assertEqual(preview["impact_unknown"], [subject] if subject else [], preview)
        if subject:
            self.assertRegex(preview["verdict"], f"^Impact unknown: .*; {subject} may be affected$")
            self.assertIn(f"impact unknown: {reason}", "\n".join(preview["warnings"]))
            self.assertEqual(preview["risk"], "stops")
        else:
            self.assertRegex(preview["verdict"], "^(No outage|As requested)")

    def test_a_replica_that_starts_may_take_over(self):
        deep = f'<operations><op id="m" name="monitor" interval="9s">{pairs("m", OCF_CHECK_LEVEL=10)}</op></operations>'
        for name, setup in (("a password", dict(agent=MYSQL, score=2, inside=pairs("db", test_passwd="x"))),
                            ("a deep monitor", dict(agent=MYSQL, score=2, inside=deep)),
                            ("an unknown agent", dict(agent="site:db", score=1000)),
                            ("a primary with a bad disk", dict(agent="linbit:drbd", score=1000)),
                            ("a dependent's preference", dict(agent="pacemaker:Stateful", score=10, constraints=prefer("app", "n2", 50)))):
            with self.subTest(name):
                self.database(**setup)
                self.check("unstandby n2", "db-clone", SWITCHOVER)

    def test_a_primary_that_no_replica_can_outrank_stays(self):
        sticky = meta("app", resource_stickiness=100)
        for name, setup in (("no extended check", dict(agent=MYSQL, score=2)),
                            ("no score by lag", dict(agent=MYSQL, score=2, inside=pairs("db", test_passwd="x", evict_outdated_slaves="true"))),
                            ("a tie", dict(agent="linbit:drbd", score=10000)),
                            ("an infinite score", dict(agent="site:db", score="INFINITY")),
                            ("a pinned role", dict(agent="site:db", score=1, constraints=prefer("db-clone", "n1", "INFINITY", "Promoted"))),
                            ("a banned role", dict(agent="site:db", score=1, constraints=prefer("db-clone", "n2", "-INFINITY", "Promoted"))),
                            ("a vacant role", dict(agent="site:db", score=1, promoted_max=2)),
                            ("a sticky dependent", dict(agent="pacemaker:Stateful", score=10, app=sticky, constraints=prefer("app", "n2", 50)))):
            with self.subTest(name):
                self.database(**setup)
                self.check("unstandby n2", None)

    def test_only_an_agent_that_runs_sets_a_score(self):
        self.database("site:db", 1000, standby=False)
        self.check("refresh db n2", "db-clone", SWITCHOVER)
        for command in "refresh app", "cleanup db", "standby n2":
            self.check(command, None)

    def test_a_job_foresees_the_return_of_a_replica(self):
        for inside, is_doubted in (pairs("db", test_passwd="x"), True), ("", False):
            self.database(MYSQL, 2, inside, standby=False)
            shown = self.holter("job", "patch", "n2", "--preview", "--run=true").stdout
            self.assertIn("n2: No outage", shown)
            self.assertEqual(f"Impact unknown: {SWITCHOVER}" in shown, is_doubted, shown)

    def test_a_cleanup_starts_a_replica(self):
        self.database(MYSQL, 2, pairs("db", test_passwd="x"), standby=False)
        for options in ("--op-inject=db_start_0@n2=1",), ():
            subprocess.run(["crm_simulate", f"--xml-file={self.path}", "--simulate", "--in-place", *options], capture_output=True, check=True)
        self.check("cleanup db", "db-clone", SWITCHOVER)

    def test_an_agent_that_stops_takes_its_attribute_along(self):
        for agent, inside, attribute in ("pacemaker:ping", "", "pingd"), ("pacemaker:ping", pairs("net", name="up"), "up"), ("site:net", "", "up"):
            with self.subTest(agent=agent, attribute=attribute):
                self.settle(clone("net", agent, inside) + dummy("app"), CONNECTED.format(attribute), {attribute: 1}, standby=False)
                self.check("stop net-clone", "app",
                           f"the agent of net can change node attribute {attribute} on n1, and constraint connected may then take app off n1")
                self.check("ban net-clone n2", None)

    def test_an_attribute_of_another_agent_is_no_doubt(self):
        self.settle(clone("net", "pacemaker:ping") + clone("log", "site:log") + dummy("app"), CONNECTED.format("pingd"), {"pingd": 1})
        self.check("stop log-clone", None)

    def test_an_agent_that_starts_opens_its_node_unless_stickiness_decides(self):
        for stickiness, preference, subject in (0, 0, "app"), (100, 200, "app"), (100, 50, None):
            with self.subTest(stickiness=stickiness, preference=preference):
                self.settle(clone("net", "pacemaker:ping") + dummy("app", meta("app", resource_stickiness=stickiness)),
                            CONNECTED.format("pingd") + prefer("app", "n2", preference), {"pingd": 1})
                self.check("unstandby n2", subject, "the agent of net can change node attribute pingd on n2")

    def test_review_finds_the_extended_check(self):
        for inside, score, is_found in (pairs("db", test_passwd="x"), 2, True), (pairs("db", test_passwd="x"), 3601, False), ("", 2, False):
            with self.subTest(inside=inside, score=score):
                self.database(MYSQL, score, inside)
                self.assertEqual("replica-outranks-primary" in self.holter("review", "--format=json").stdout, is_found)


if __name__ == "__main__":
    main()
