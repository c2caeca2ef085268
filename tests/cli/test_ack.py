#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Acknowledgements: from the console, and seen by what runs already."""

import json
import os
import tempfile
import unittest

import test_console
import cli_case
from cli_case import SOURCE, remove, run, wait_until
from test_serve import Service

FOLDER = os.path.join(SOURCE, "tests", "fixtures", "lab", "failed-start")
SOURCES = (f"--pacemaker=file:{FOLDER}/crm_mon.xml", "--corosync=off", "--haproxy=off")


class Acknowledged(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(remove, self.folder)
        self.environment = {"XDG_STATE_HOME": self.folder}

    def open(self, *words):
        terminal = test_console.Terminal(*words, *SOURCES, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"batch cannot start")
        return terminal

    def test_a_running_console_and_wall_show_it(self):
        terminals = [self.open("console"), self.open("wall")]
        done = run("ack", "resource-stopped:batch", "--for=2h", "--by=ann", "--reason=the disk comes at noon", *SOURCES,
                   env=self.environment)
        self.assertEqual(done.returncode, 0, done.stderr)
        for terminal in terminals:
            terminal.wait_for(b"ack by ann (the disk comes at noon)")

    def test_the_key_asks_for_how_long_and_why(self):
        terminal = self.open("console")
        terminal.press(b"A", b"ack resource-stopped:batch", b"4h", b"until")
        terminal.press(b"\r", b"missing duration")
        terminal.press(b"4h we know\r", b"acknowledged until", b"(we know)")
        report = run("snapshot", "--format=json", *SOURCES, env=self.environment)
        self.assertIn("(we know)", report.stdout)


class Served(Service):
    def test_a_running_service_shows_it(self):
        """Of the same user, so with the same folder of state."""
        self.serve(sources=SOURCES)
        problem = json.loads(self.ask("/snapshot.json")[2])["clusters"][0]["problems"][0]
        self.assertEqual((problem["code"], problem["acknowledged"]), ("resource-stopped", None))
        done = run("ack", "resource-stopped:batch", "--for=2h", "--by=ann", *SOURCES, env={"HOME": self.folder.name})
        self.assertEqual(done.returncode, 0, done.stderr)
        wait_until(lambda: (json.loads(self.ask("/snapshot.json")[2])["clusters"][0]["problems"][0]["acknowledged"] or {}).get("by") == "ann")


if __name__ == "__main__":
    cli_case.main()
