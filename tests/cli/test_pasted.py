#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A command in a text report stays on one line, however long the names in it are."""

import os
import subprocess
import tempfile
import unittest

from cli_case import DEADLINE, SOURCE, holter_argv, main


class Pasted(unittest.TestCase):
    def test_the_command_that_shows_who_was_logged_in(self):
        node = "controller-2.internalapi.example.com"
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", "node-offline", "crm_mon.xml"), encoding="utf-8") as file:
            status = file.read().replace("node3", node)
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
            file.write(status)
            file.flush()
            shown = subprocess.run(holter_argv("snapshot", f"--pacemaker=file:{file.name}", "--corosync=off", "--haproxy=off"), capture_output=True,
                                   text=True, env={"HOME": "/nonexistent", "LC_ALL": "C.UTF-8"}, timeout=DEADLINE, check=False).stdout
        self.assertIn(f"ssh {node} last", [line.strip() for line in shown.splitlines()])


if __name__ == "__main__":
    main()
