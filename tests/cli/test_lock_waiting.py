#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Between the confirmation of an action and its first step: the wait for the lock, and the second preview."""

import os
import shutil
import subprocess
import unittest

from cli_case import have_scheduler, holter_argv, main
from do_case import CIBADMIN, CRM_SIMULATE, Screen
from test_lock import LEASE, Actions

OTHER = '<status holter-lock="beef.1/0/ann@jump/move"/>'
needs_pacemaker = unittest.skipUnless(have_scheduler(), "Pacemaker's tools are not installed (package pacemaker-cli-utils)")


def tool(name):
    return shutil.which(name, path=f"{os.environ['PATH']}:/usr/sbin")


class HeldElsewhere(Actions):
    def setUp(self):
        super().setUp()
        empty = subprocess.run([tool("cibadmin"), "--empty"], capture_output=True, text=True, check=True).stdout
        self.put("lease.xml", empty.replace("<status/>", OTHER))
        self.put("bin/cibadmin", LEASE.replace("REAL", tool("cibadmin")) + CIBADMIN, 0o755)


@needs_pacemaker
class Command(HeldElsewhere):
    def test_a_failed_query_does_not_end_the_wait_for_a_holder(self):
        action = self.start("bob", "standby", "n1", "--yes", "--wait=1s")
        self.read_until(action, "waiting for another action")
        self.put("denied")
        self.assertIn("another action is in progress", self.finish(action, 1))
        self.assertEqual(self.acts(), [])


@needs_pacemaker
class Job(HeldElsewhere):
    def command(self, *words):
        return holter_argv("job", *words, f"--config={self.lab}/conf", "--pacemaker=local", "--corosync=off", "--haproxy=off")

    def test_a_job_says_what_it_is_waiting_for_and_can_be_interrupted(self):
        self.store_jobs()
        self.put("conf", 'job "release" { stages = {"do standby n1"} }\n')
        job = self.start("bob", "release", "--yes")
        self.read_until(job, "waiting for another action (move by ann@jump)")
        job.terminate()
        self.finish(job, 143)
        self.assertEqual([call for call in self.acts() if call.startswith("crm_attribute")], [])


class Console(Screen):
    def test_the_title_outlives_the_plan_that_was_confirmed(self):
        held = 'while [ -e "$LAB/held" ]; do : >"$LAB/waits"; sleep 0.05; done'
        self.put("bin/crm_simulate", CRM_SIMULATE.replace("before=", f'case $* in *--live-check*) ;; *) {held} ;; esac\nbefore=', 1), 0o755)
        terminal = self.open()
        self.press(terminal, b":standby n1\r", b"Type the name")
        self.put("held")
        terminal.type(b"n1\r")
        terminal.read_until(lambda _: os.path.exists(f"{self.lab}/waits"))
        self.press(terminal, b"\x0c", b"n1 in standby?")
        os.remove(f"{self.lab}/held")
        terminal.wait_for(b"done and verified")


@needs_pacemaker
class PendingStart(Actions):
    """The real scheduler on a file, in which an earlier standby has stopped a resource that has yet to start elsewhere."""

    CIB = """<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="2">
<configuration><crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1">{standby}</node><node id="2" uname="n2"/></nodes>
<resources><primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/></resources>
<constraints><rsc_location id="l" rsc="db" node="n1" score="10"/></constraints></configuration><status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"""
    STANDBY = '<instance_attributes id="a"><nvpair id="a1" name="standby" value="on"/></instance_attributes>'

    def setUp(self):
        super().setUp()
        self.environment |= {"PATH": f"{os.environ['PATH']}:/usr/sbin", "CIB_file": f"{self.lab}/cib.xml"}

    def command(self, *words):
        return holter_argv("do", "--pacemaker=local", "--corosync=off", "--haproxy=off", *words)

    def test_taking_its_new_place_away_is_an_outage(self):
        self.put("cib.xml", self.CIB.format(standby=self.STANDBY))
        shown = self.do("standby", "n2", "--preview").stdout
        self.assertIn("OUTAGE", shown)
        self.assertIn("db is about to start, but would remain stopped", shown)
        self.assertNotIn("about to start", self.do("disable", "db", "--preview").stdout)

    def test_a_confirmation_from_before_the_earlier_action_does_not_cover_it(self):
        self.put("cib.xml", self.CIB.format(standby=""))
        self.put("ann/holter/action-local.lock")
        lock = f"{self.lab}/ann/holter/action-local.lock"
        with subprocess.Popen(["flock", lock, "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
            holder.stdout.readline()
            action = self.start("ann", "standby", "n2", "--yes=n2", "--wait=90s")
            self.assertIn("No outage", self.read_until(action, "waiting for another action"))
            self.put("next.xml", self.CIB.format(standby=self.STANDBY))
            os.replace(f"{self.lab}/next.xml", f"{self.lab}/cib.xml")
        self.assertIn("db is about to start", self.finish(action, 1))
        self.assertEqual(self.get("cib.xml").count('name="standby"'), 1)


if __name__ == "__main__":
    main()
