#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter explain says what the lines of a log mean, and what helps."""

import gzip
import os
import subprocess

from cli_case import HOLTER, Case, main, run

NO_DEVICE = "Dec 23 02:14:07 mars pacemaker-controld[812]: notice: No devices found in cluster to fence venus, giving up"
ORDINARY = "Dec 23 02:14:08 mars pacemaker-controld[812]: notice: State transition S_IDLE -> S_POLICY_ENGINE"
SERVER_DOWN = "Dec 23 02:15:00 mars haproxy[99]: Server shop/web1 is DOWN, reason: Layer4 connection problem, info: refused"
LOG = "\n".join([NO_DEVICE, ORDINARY, SERVER_DOWN, NO_DEVICE.replace("02:14", "02:16"), ""])


def words(result):
    return " ".join(result.stdout.split())


class Explain(Case):
    def write_bytes(self, name, data):
        path = os.path.join(self.folder.name, name)
        with open(path, "wb") as file:
            file.write(data)
        return path

    def test_a_file_that_is_not_there_is_named_and_nothing_else_is_said(self):
        result = run("explain", "/nowhere/syslog")
        self.assertEqual((result.returncode, result.stdout), (2, ""))
        self.assertIn("/nowhere/syslog: No such file or directory", result.stderr)

    def test_a_log_is_told_once_for_each_meaning(self):
        result = run("explain", self.write_bytes("log", LOG.encode()))
        self.assertEqual(result.returncode, 0)
        self.assertIn("no fence device can fence venus (2 similar lines)", words(result))
        self.assertIn("stonith_admin --list=venus", result.stdout)
        self.assertIn("shop/web1", result.stdout)
        self.assertNotIn("S_POLICY_ENGINE", result.stdout)
        self.assertIn("3 of 4 lines explained.", result.stdout)

    def test_a_compressed_log_is_the_same(self):
        plain = run("explain", self.write_bytes("log", LOG.encode())).stdout
        self.assertEqual(run("explain", self.write_bytes("log.1", gzip.compress(LOG.encode()))).stdout, plain)

    def test_an_archive_is_no_log(self):
        result = run("explain", self.write_bytes("logs.zip", b"PK\x03\x04\x14\0\0\0\x08\0\x01\x02\x03\x04\x05\x06\x07" * 9))
        self.assertEqual((result.returncode, result.stdout), (2, ""))
        self.assertIn("logs.zip: not a log file; use holter events for archives", result.stderr)

    def test_standard_input_is_read(self):
        result = run("explain", stdin=LOG)
        self.assertIn("3 of 4 lines explained.", result.stdout)

    def test_a_line_can_be_pasted_without_its_program(self):
        result = run("explain", "Node venus is unclean but cannot be fenced")
        self.assertIn("venus is UNCLEAN and no device can fence it", words(result))

    def test_a_line_with_the_unit_of_its_daemon(self):
        said = run("explain", "Mon 2026-03-02 10:00:01 UTC mars pacemaker.service[812]:  notice: Node venus state is now lost").stdout
        self.assertIn("venus left the cluster", said)

    def test_the_reason_of_an_agent_is_found_within_a_message(self):
        result = run("explain", "Dec 23 02:14:08 mars pacemaker-controld[812]: notice: Result of start operation for ip on mars: "
                                "not configured (No nic found or specified)")
        self.assertIn("Meaning:", result.stdout)

    def test_an_ordinary_line_has_no_trouble(self):
        result = run("explain", ORDINARY)
        self.assertEqual((result.returncode, result.stdout), (0, "No known problem matches this line.\n"))

    def test_harmless_lines_without_their_program_need_nothing(self):
        for line in ("Using quorum provider corosync_votequorum", "server name: votequorum", "no resources configured.",
                     "link: Resetting MTU for link 0 because host 2 joined", "Not making join-1 offer to inactive node venus",
                     "Could not connect to cib_ro IPC: Connection refused",
                     "Connection to CIB manager for attrd failed: Transport endpoint is not connected"):
            with self.subTest(line):
                self.assertIn("Next: no action is needed", words(run("explain", line)))

    def test_what_only_looks_like_trouble_is_told_of_one_line_alone(self):
        line = "Dec 23 02:14:08 mars corosync[99]:   [WD    ] Watchdog not enabled by configuration"
        self.assertIn("no action is needed", run("explain", line).stdout)
        result = run("explain", stdin="\n".join([line, NO_DEVICE, ""]))
        self.assertNotIn("Watchdog", result.stdout)
        self.assertIn("1 of 2 lines explained.\n1 others look like errors but are harmless.", result.stdout)

    def test_everyday_lines_of_each_daemon(self):
        """The reason that a daemon quotes is explained before the message around it."""
        for program, said, meaning in (
                ("pacemaker-schedulerd", "Unexpected result (not installed: /opt/x: No such file or directory) was recorded for start of web on venus",
                 "is missing"),
                ("pacemaker-schedulerd", "Unexpected result (error) was recorded for start of web on venus at Dec 23 02:14:07 2026",
                 "the start operation for web failed on venus"),
                ("pacemaker-fenced", "Operation 'reboot' targeting venus by mars for crmd.8@mars: OK (complete)", "venus was fenced"),
                ("pacemaker-fenced", "Operation 'reboot' targeting venus by mars for crmd.8@mars: No such device", "venus could not be fenced"),
                ("corosync", "[TOTEM ] Failed to receive the leave message. failed: 2", "node 2 left unexpectedly"),
                ("haproxy", "[ALERT] (9) : config : parsing [/etc/haproxy/haproxy.cfg:69] : own words", "an error on line 69: own words")):
            self.assertIn(meaning, words(run("explain", f"Dec 23 02:14:08 mars {program}[9]: error: {said}")))

    def test_tools_print_what_the_scheduler_says(self):
        self.assertIn("the cluster has no fence device",
                      words(run("explain", "crm_verify[9]: error: Resource start-up disabled since no STONITH resources have been defined")))

    def test_a_monitor_that_took_too_long_did_not_crash(self):
        self.assertIn("timed out and was killed", words(run("explain", "pacemaker-execd[9]: warning: shop_db_monitor_10000[41] timed out after 20000ms")))

    def test_an_unreadable_disk_of_sbd_is_not_written_anew(self):
        said = words(run("explain", "sbd[9]: error: header_get: Unable to read header from device 5"))
        self.assertIn("cannot be read", said)
        self.assertNotIn("create", said)

    def test_a_slot_of_sbd_is_cleared_on_its_disk(self):
        found = "warning: servant_md: Found fencing message - aborting start-up. Manual intervention required!"
        for line, disk in (f"sbd[9]: /dev/mapper/quorum:  {found}", "/dev/mapper/quorum"), (f"sbd[9]: {found}", "/dev/DISK"):
            self.assertIn(f"sbd -d {disk} message LOCAL clear", words(run("explain", line)))

    def test_text_from_a_log_stays_text(self):
        result = run("explain", stdin=NO_DEVICE.replace("venus", "ve\x1b]0;x\x07nus") + "\n")
        self.assertNotIn("\x1b", result.stdout)
        self.assertNotIn("\x07", result.stdout)

    def test_a_missing_file_is_named(self):
        result = run("explain", "/nonexistent/log")
        self.assertEqual(result.returncode, 2)
        self.assertIn("/nonexistent/log: No such file", result.stderr)

    def test_a_log_that_is_still_written_is_explained_at_once(self):
        with subprocess.Popen([HOLTER, "explain"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
            process.stdin.write(SERVER_DOWN + "\n")
            process.stdin.flush()
            self.assertIn("shop/web1", process.stdout.readline())
            process.stdin.close()
            process.stdout.read()


if __name__ == "__main__":
    main()
