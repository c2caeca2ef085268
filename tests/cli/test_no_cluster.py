#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The first start on a machine where there is nothing to read: each command says so, and what to do."""

import unittest

import test_console
from cli_case import Case, have_scheduler, main, run

NOTHING = ("--pacemaker=off", "--corosync=off", "--haproxy=off")


class Nothing(Case):
    def run_here(self, *words):
        return run(*words, *NOTHING, env={"XDG_STATE_HOME": self.folder.name})

    def test_a_check_is_unknown_and_says_how_to_name_a_source(self):
        result = self.run_here("check")
        self.assertEqual(result.returncode, 3)
        self.assertIn("--pacemaker=ssh:HOST", result.stdout)

    def test_a_snapshot_says_what_to_name(self):
        words = " ".join(self.run_here("snapshot").stdout.split())
        self.assertIn("No data source was found on this host. Name the nodes with --host=NODE,NODE, or a source with --pacemaker=ssh:HOST", words)
        self.assertIn('"holter demo" needs no cluster.', words)

    def test_a_handover_of_what_was_not_read_does_not_say_that_nothing_is_wrong(self):
        for form in "text", "html":
            result = self.run_here("handover", f"--format={form}")
            self.assertEqual(result.returncode, 2)
            self.assertNotIn("No problems", result.stdout)
            self.assertNotIn("No events found", result.stdout)
            self.assertEqual(result.stdout.count("Unknown; see below."), 3)

    def test_a_job_names_what_was_not_read(self):
        for words, missing in ((("recover",), "Pacemaker status"), (("patch", "--preview"), "Pacemaker status"), (("restart", "web"), "HAProxy"),
                               (("resume",), "the CIB")):
            result = run("job", *words, "--pacemaker=exec:false", "--corosync=off", "--haproxy=off", env={"XDG_STATE_HOME": self.folder.name})
            self.assertNotEqual(result.returncode, 0)
            self.assertIn(f"{missing} is unavailable", result.stderr)

    def test_without_a_line_nothing_is_called_harmless(self):
        self.assertEqual(run("explain").stdout, "No lines to explain.\n")

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
    def test_the_wall_shows_the_demo(self):
        terminal = test_console.Terminal("wall", "--demo")
        self.addCleanup(terminal.close)
        terminal.wait_for(b"DEMO", b"controller-0")
        self.assertEqual(terminal.quit(), 0)

    def test_the_console_waits_for_no_answer(self):
        terminal = test_console.Terminal("console", *NOTHING)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"No Pacemaker, corosync or HAProxy found on this host.")


if __name__ == "__main__":
    main()
