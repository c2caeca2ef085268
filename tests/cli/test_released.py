#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What people, scripts and dashboards use of a release works with every later build: its commands, options and keys, exit statuses, names of problems and
findings, and the form and row names of its JSON, CSV and metrics. See tests/released."""

import os
import unittest

import promises
from cli_case import have_scheduler, main


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Released(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.promised = promises.read(promises.releases())

    def names(self, kind):
        return [name for promised, name in self.promised if promised == kind]

    def check(self, found, *kinds, holds=lambda now, promised: now == promised):
        """`found` has all promises of these kinds, with a value that holds."""
        broken = [f"{kind} {name}: {found.get((kind, name), 'gone')}, promised: {value or 'it is there'}" for (kind, name), value in self.promised.items()
                  if kind in kinds and not ((kind, name) in found and holds(found[kind, name], value))]
        self.assertEqual(broken, [])

    def status_of(self, line):
        """On a real host, the doctor reports that an ordinary user without sudo cannot read its units."""
        if os.geteuid() != 0 and line.startswith("CIB_file=") and " doctor " in line:
            return "2"
        return self.promised["exit", line]

    def test_answers(self):
        answers = promises.answers_of(self.names("exit"))
        wrong = [f"holter {line}: {status}, promised: {self.status_of(line)}: {' '.join((err or out).split())[:200]}"
                 for line, (status, out, err) in answers.items() if str(status) != self.status_of(line)]
        self.assertEqual(wrong, [])
        found = promises.forms([(line, out) for line, (_, out, _) in answers.items()])
        self.check(found, "column", "figure")
        self.check(found, "json", holds=lambda now, promised: set(now.split("|")) <= set(promised.split("|")))
        self.check(found, "metric", holds=lambda now, promised: set(now.split()) >= set(promised.split()))

    def test_rows_keep_their_names(self):
        self.check(promises.rows(), "row")

    def test_options_and_configuration(self):
        self.check(promises.use_options(self.names("option")) | promises.use_settings(self.names("setting")), "option", "setting")

    def test_commands_and_keys(self):
        self.check(promises.commands() | promises.default_keys(), "command", "key")

    def test_names_of_problems_and_findings(self):
        self.check(promises.names("problem", self.names("problem")) | promises.names("finding", self.names("finding")), "problem", "finding")
        for kind in "problem", "finding":
            self.assertIn("no-such-code", promises.names(kind, ["no-such-code"])[kind, "no-such-code"])


if __name__ == "__main__":
    main()
