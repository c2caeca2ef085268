#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""`holter doctor`. tests/lab/rights.py applies its fixes to a real sudo."""

import json
import os
import subprocess

import cli_case
from cli_case import DEADLINE, holter_argv
from do_case import CRM_MON, Do

ID = """#!/bin/sh
case $1 in -u) echo 1234 ;; -un) cat "$LAB/user" ;; *) echo users ;; esac
"""
# Hides the daemons that other tests start and stop on this machine.
GREP = """#!/bin/sh
case $* in */proc/*/comm) exit 1 ;; esac
exec /bin/grep "$@"
"""
DENIED_ON_N2 = """[ "$STAND_IN_HOST" != n2 ] || { echo 'crm_mon: Permission denied' >&2; exit 4; }\n"""


class Doctor(Do):
    def setUp(self):
        super().setUp()
        self.use_ssh()
        self.put("bin/id", ID, 0o755)
        self.put("bin/grep", GREP, 0o755)
        self.put("user", "ann")
        self.refuse_sudo("a password is required")

    def refuse_sudo(self, message):
        self.put("bin/sudo", f'#!/bin/sh\n[ "$1" = -V ] && exit\necho "sudo: {message}" >&2\nexit 1\n', 0o755)

    def doctor(self, *words):
        return subprocess.run(holter_argv("doctor", "--corosync=off", *words), capture_output=True, text=True, env=self.environment, timeout=DEADLINE,
                              stdin=subprocess.DEVNULL, check=False)

    def checks(self, *words):
        document = json.loads(self.doctor("--format=json", *words).stdout)
        self.assertEqual(document["schema"], "holter-doctor/1")
        return {host["host"]: {check["check"]: check for check in host["checks"]} for host in document["hosts"]}

    def denied_on_n2(self):
        self.put("bin/crm_mon", CRM_MON.replace("\n", "\n" + DENIED_ON_N2, 1), 0o755)
        return self.checks("--pacemaker=ssh:n1,n2")

    def test_a_working_host_does_not_hide_one_that_refuses(self):
        hosts = self.denied_on_n2()
        self.assertIs(hosts["n1"]["read-pacemaker"]["works"], True)
        self.assertIs(hosts["n1"]["read-cib"]["works"], True)
        refused = hosts["n2"]["read-pacemaker"]
        self.assertIs(refused["works"], False)
        self.assertIn("failed resources", refused["misses"])
        self.assertIn("'ann ALL = (root) NOPASSWD: HOLTER_READ'", refused["fix"][-1])
        self.assertNotIn("act-pacemaker", hosts["n2"])
        self.assertEqual(self.acts(), [])

    def test_hosts_that_are_alike_are_printed_once(self):
        self.put("bin/crm_mon", CRM_MON.replace("\n", "\n" + DENIED_ON_N2, 1), 0o755)
        sources = "--pacemaker=ssh:n1,n2,n3", *(f"--haproxy={host}=ssh:{host}:{self.lab}/haproxy.sock" for host in ("n1", "n3"))
        self.assertEqual([line for line in self.doctor(*sources).stdout.splitlines() if line[:1].isalpha()], ["n1 and n3, as ann", "n2, as ann"])
        self.assertEqual(list(self.checks(*sources)), ["n1", "n2", "n3"])

    def test_requiretty_is_named_instead_of_a_role(self):
        self.refuse_sudo("sorry, you must have a tty to run sudo")
        self.assertEqual(self.denied_on_n2()["n2"]["read-pacemaker"]["reason"], "sudoers sets requiretty for ann")

    def test_a_user_name_cannot_break_out_of_the_fix(self):
        self.put("user", "o'hara")
        self.assertIn("echo '#1234 ALL", self.denied_on_n2()["n2"]["read-pacemaker"]["fix"][-1])

    def test_a_failed_login_is_one_check(self):
        hosts = self.checks("--host=denied,stranger,down")
        self.assertEqual({host: {name: check["fix"] for name, check in checks.items()} for host, checks in hosts.items()},
                         {"denied": {"login": ["ssh-copy-id denied"]}, "stranger": {"login": ["ssh stranger true"]}, "down": {"login": []}})
        self.assertIn("No route to host", hosts["down"]["login"]["reason"])

    def test_haproxy_is_asked_for_the_level_of_its_socket(self):
        for level, works in ("admin", True), ("operator", False), ("Unknown command", None):
            self.balancer.level = level
            check = self.checks(f"--haproxy=ssh:lb:{self.lab}/haproxy.sock")["lb"]["act-haproxy"]
            self.assertIs(check["works"], works)
            self.assertEqual(check["fix_place"], "haproxy.cfg" if works is False else None)
        self.assertEqual(self.balancer.lines, [])
        self.assertFalse(os.path.exists(f"{self.lab}/state"))

    def test_a_monitor_that_may_not_act_exits_with_0(self):
        self.put("stats.csv", "# pxname,svname,status,type\nweb,a,UP,2\nweb,BACKEND,UP,1\n")
        result = self.doctor(f"--haproxy=file:{self.lab}/stats.csv")
        self.assertEqual(result.returncode, 0, result.stdout)
        self.assertRegex(result.stdout, r"can +read HAProxy.*\n +CANNOT +drain")

    def test_without_a_cluster_it_points_to_host_and_demo(self):
        result = self.doctor("--pacemaker=off", "--haproxy=off")
        self.assertEqual(result.returncode, 2)
        self.assertRegex(result.stdout, "--host=.*holter demo")


if __name__ == "__main__":
    cli_case.main()
