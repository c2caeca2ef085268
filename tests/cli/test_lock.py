#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""One action at a time. A state directory of its own stands for another user or host; the lease is kept by the real cibadmin, in a file."""

import os
import re
import shutil
import signal
import subprocess
import unittest

from cli_case import have_scheduler, main, wait_until
from do_case import CIBADMIN, CRM_ATTRIBUTE, Do

# The CIB manager applies one update at a time.
LEASE = """#!/bin/sh
case $2 in --xpath=/cib/status*)
    [ ! -e "$LAB/denied" ] || { echo 'Call cib_modify failed: Permission denied' >&2; exit 4; }
    CIB_file=$LAB/lease.xml exec flock "$LAB/lease.lock" REAL "$@"
esac
"""
# The step does not end while this file exists.
HOLD = """#!/bin/sh
[ -n "$CIB_file" ] || { : >"$LAB/holding"; while [ -e "$LAB/hold" ]; do sleep 0.05; done; }
"""


class Actions(Do):
    def start(self, user, *words):
        process = subprocess.Popen(self.command(*words), env=self.environment | {"XDG_STATE_HOME": f"{self.lab}/{user}"}, text=True,
                                   stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.addCleanup(process.stdout.close)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def read_until(self, process, wanted):
        shown = ""
        while wanted not in shown:
            line = process.stdout.readline()
            self.assertTrue(line, shown)
            shown += line
        return shown

    def finish(self, process, status):
        shown = process.stdout.read()
        self.assertEqual(process.wait(), status, shown)
        return shown


@unittest.skipUnless(have_scheduler(), "cibadmin is not installed (package pacemaker-cli-utils)")
class Cluster(Actions):
    def setUp(self):
        super().setUp()
        real = shutil.which("cibadmin", path=f"{os.environ['PATH']}:/usr/sbin")
        self.put("lease.xml", subprocess.run([real, "--empty"], capture_output=True, text=True, check=True).stdout)
        self.put("bin/cibadmin", LEASE.replace("REAL", real) + CIBADMIN, 0o755)
        self.put("bin/crm_attribute", HOLD + CRM_ATTRIBUTE, 0o755)

    def lease(self):
        return "".join(re.findall('holter-lock="([^"]*)"', self.get("lease.xml")))

    def hold(self, user):
        """Starts a standby, which stays in its step until release()."""
        self.put("hold")
        process = self.start(user, "standby", "n1", "--yes")
        wait_until(lambda: os.path.exists(f"{self.lab}/holding"), process=process)
        self.addCleanup(self.release)
        return process

    def release(self):
        if os.path.exists(f"{self.lab}/hold"):
            os.remove(f"{self.lab}/hold")

    def test_the_lease_is_held_during_the_steps_and_free_afterwards(self):
        first = self.hold("ann")
        self.assertRegex(self.lease(), rf"^[0-9a-f]+\.{first.pid}/\d+/.+@.+/standby$")
        self.release()
        self.finish(first, 0)
        self.assertEqual(self.lease(), "")

    def test_the_second_action_waits_and_is_refused_if_its_effects_have_changed(self):
        first = self.hold("ann")
        second = self.start("bob", "standby", "n2", "--yes")
        self.assertRegex(self.read_until(second, "waiting for"), r"waiting for another action \(standby by .+@.+\) to finish")
        self.put("actions", '<rsc_action action="stop" resource="vip" node="n2" reason="standby"/>')
        self.release()
        self.finish(first, 0)
        self.assertIn("--yes applied only to the first preview; nothing was done", self.finish(second, 1))
        self.assertEqual([act.split("\t")[1] for act in self.acts()], ["--node=n1"])
        self.assertEqual(self.lease(), "")

    def test_the_second_action_runs_if_its_effects_are_the_same(self):
        first = self.hold("ann")
        second = self.start("bob", "server-drain", "app/n1", "--yes=app/n1")
        self.read_until(second, "waiting for another action")
        self.assertEqual(self.balancer.lines, [])
        self.release()
        self.finish(first, 0)
        self.finish(second, 0)
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain"])

    def test_a_holder_that_is_alive_is_waited_for_as_long_as_wait_says(self):
        self.hold("ann")
        for user in ("ann", "bob"):
            second = self.start(user, "server-drain", "app/n1", "--yes=app/n1", "--wait=1s")
            self.assertRegex(self.finish(second, 1), "holter: another action.* is in progress")
        self.assertEqual(self.balancer.lines, [])

    def test_a_killed_holder_does_not_delay_the_same_user(self):
        holder = self.hold("ann")
        holder.kill()
        holder.wait()
        self.assertNotIn("waiting for another", self.finish(self.start("ann", "server-drain", "app/n1", "--yes=app/n1"), 0))
        self.assertEqual(self.lease(), "")

    def test_the_lease_of_a_silent_holder_expires(self):
        first = self.hold("ann")
        first.send_signal(signal.SIGSTOP)
        self.assertIn("waiting for another", self.finish(self.start("bob", "server-drain", "app/n1", "--yes=app/n1", "--wait=5s"), 0))
        first.send_signal(signal.SIGCONT)
        self.read_until(first, "another action may have taken over the lock")

    def test_a_suspended_holder_does_not_keep_its_own_user_out(self):
        first = self.hold("ann")
        first.send_signal(signal.SIGSTOP)
        self.finish(self.start("ann", "server-drain", "app/n1", "--yes=app/n1", "--wait=5s"), 0)
        first.send_signal(signal.SIGCONT)
        self.read_until(first, "another action may have taken over the lock")

    def test_without_a_lease_the_users_own_holder_is_named(self):
        self.put("denied")
        first = self.hold("ann")
        second = self.start("ann", "server-drain", "app/n1", "--yes=app/n1", "--wait=1s")
        self.assertIn(f"holter: another action (your process {first.pid}) is in progress", self.finish(second, 1))
        first.send_signal(signal.SIGSTOP)
        third = self.start("ann", "server-drain", "app/n1", "--yes=app/n1")
        self.assertIn(f"holter: another action (your process {first.pid}) is suspended; resume or kill it", self.finish(third, 1))
        self.assertEqual(self.balancer.lines, [])

    def test_a_lapsed_lease_that_cannot_be_renewed_is_lost(self):
        first = self.hold("ann")
        first.send_signal(signal.SIGSTOP)
        self.finish(self.start("bob", "server-drain", "app/n1", "--yes=app/n1", "--wait=5s"), 0)
        self.put("denied")
        first.send_signal(signal.SIGCONT)
        self.read_until(first, "another action may have taken over the lock")

    def test_a_user_who_may_not_take_the_lease_is_told_and_can_act(self):
        self.put("denied")
        shown = self.finish(self.start("ann", "standby", "n1", "--yes"), 0)
        self.assertRegex(shown, "cannot lock out actions from other hosts: .*Permission denied")

    def test_a_preview_takes_no_lock(self):
        self.hold("ann")
        self.assertNotIn("waiting for", self.finish(self.start("bob", "standby", "n2", "--preview"), 0))


class HaproxyAlone(Actions):
    def command(self, *words):
        return [*super().command(*words), "--pacemaker=off"]

    def test_users_exclude_each_other_beside_the_socket(self):
        holder = subprocess.Popen(["flock", self.lab, "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        with holder:
            holder.stdout.readline()
            action = self.start("bob", "server-drain", "app/n1", "--yes=app/n1")
            self.read_until(action, "waiting for another action")
            self.assertEqual(self.balancer.lines, [])
        self.finish(action, 0)
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain"])

    def test_two_names_of_one_host_do_not_wait_for_each_other(self):
        self.use_ssh()
        action = self.start("ann", "server-drain", "app/n1", "--yes=app/n1", f"--haproxy=far=ssh:one,two:{self.lab}/haproxy.sock")
        self.assertNotIn("waiting for another", self.finish(action, 0))
        self.assertIn("set server app/n1 state drain", self.balancer.lines)


if __name__ == "__main__":
    main()
