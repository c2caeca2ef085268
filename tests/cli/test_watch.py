#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The helpers as the console starts them, on a machine without a cluster (or with one: both must hold)."""

import os
import subprocess
import tempfile
import threading
import unittest

import cli_case
from cli_case import DEADLINE

SOURCE = os.environ.get("HOLTER_SRCDIR", os.path.join(os.path.dirname(__file__), "..", ".."))
BUILD = os.environ.get("HOLTER_BUILDDIR", os.path.join(SOURCE, "build"))


class Helper:
    """What holds for each helper; `program` is its name."""

    program = ""

    def setUp(self):
        self.path = os.path.join(BUILD, self.program)
        if not os.path.exists(self.path):
            self.skipTest(f"{self.program} was not built")
        self.helper = subprocess.Popen([self.path], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.watchdog = threading.Timer(DEADLINE, self.helper.kill)
        self.watchdog.start()
        self.addCleanup(self.end)

    def end(self):
        self.watchdog.cancel()
        self.helper.kill()
        self.helper.wait()
        self.helper.stdin.close()
        self.helper.stdout.close()

    def frame(self):
        length = int(self.helper.stdout.readline())
        return self.helper.stdout.read(length).decode()

    def test_it_ends_with_its_input(self):
        self.frame()
        self.helper.stdin.close()
        self.assertEqual(self.helper.wait(DEADLINE), 0)

    def test_it_ends_with_its_output(self):
        self.frame()
        self.helper.stdout.close()
        self.assertEqual(self.helper.wait(DEADLINE), 0)

    def test_it_takes_no_argument(self):
        done = subprocess.run([self.path, "--what"], stdin=subprocess.DEVNULL, capture_output=True, timeout=DEADLINE)
        self.assertEqual(done.returncode, 1)
        self.assertEqual(done.stdout, b"")
        self.assertIn(b"usage:", done.stderr)


class Corosync(Helper, unittest.TestCase):
    program = "holter-corosync-watch"

    def test_a_record_comes_first_and_then_heartbeats(self):
        record = self.frame()
        lines = record.split("\n")
        self.assertEqual(lines[0], "holter-corosync 1")
        self.assertEqual(lines[-2:], ["end", ""])
        self.assertTrue(any(line.startswith(("error ", "local ")) for line in lines))
        while record:
            record = self.frame()
        self.assertIsNone(self.helper.poll())


class Cib(Helper, unittest.TestCase):
    program = "holter-cib-watch"

    def test_its_format_comes_first_and_then_whether_it_sees(self):
        self.assertEqual(self.frame(), "holter-cib 1")
        self.assertRegex(self.frame(), r"^(watching|lost .+)$")
        self.assertIsNone(self.helper.poll())

    def test_it_tells_a_status_to_who_asks_for_it(self):
        with subprocess.Popen([self.path], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              env={**os.environ, "HOLTER_CIB_STATUS": "1"}) as helper:
            self.assertEqual(helper.stdout.read(15), b"12\nholter-cib 2")
            helper.stdin.close()
            self.assertEqual(helper.wait(DEADLINE), 0)

    def test_it_stays_away_from_a_pacemaker_with_another_library(self):
        with tempfile.TemporaryDirectory() as directory:
            with open(os.open(f"{directory}/cibadmin", os.O_WRONLY | os.O_CREAT, 0o755), "wb") as tool:
                tool.write(b"\x7fELF\0libc.so.6\0libcib.so.9999\0")
            for words in [], ["--once"], ["--repeat"]:
                done = subprocess.run([self.path, *words], input=b"", capture_output=True, timeout=DEADLINE, env={"PATH": directory})
                self.assertEqual((done.returncode, done.stdout), (127, b""))
                self.assertIn(b"another version of Pacemaker", done.stderr)


if __name__ == "__main__":
    cli_case.main()
