#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Each --help begins with examples that holter accepts and with the command's own options."""

import os
import re
import shlex

import cli_case
from cli_case import SOURCE, Case, run
from promises import listed_commands


def sections(*words):
    """The text below each heading of a help, in order."""
    return dict(re.findall(r"(?m)^([A-Z].*):\n((?:  .*\n)+)", run(*words, "--help").stdout))


def examples(help_sections):
    """The arguments of each example."""
    lines = [line for line in help_sections["Examples"].splitlines() if not line.startswith("  #")]
    return [shlex.split(line.split("holter", 1)[1]) for line in lines]


def options(text):
    return re.findall(r"(?m)^  (--[a-z-]+)", text)


class Help(Case):
    def test_each_command_has_examples_and_a_manual(self):
        commands = listed_commands(run("--help").stdout)
        self.assertIn("ack", commands)
        for command in commands:
            with self.subTest(command):
                found = sections(command)
                self.assertEqual(next(iter(found)), "Examples")
                self.assertIn(len(examples(found)), (2, 3))
                for words in examples(found):
                    # This parses the options and arguments, and runs nothing.
                    result = run(*words, "--version") if command != "help" else run(*words)
                    self.assertEqual((result.returncode, result.stderr), (0, ""), words)
                if command != "help":
                    manual = re.search(r"see man (\S+)\.$", run(command, "--help").stdout)[1]
                    self.assertTrue(os.path.exists(f"{SOURCE}/doc/{manual}.1"), manual)

    def test_own_options_come_first(self):
        found = sections("ack")
        self.assertEqual(list(found), ["Examples", "Options", "Cluster options", "General options", "Files"])
        self.assertEqual(options(found["Options"]), ["--for", "--by", "--reason", "--list"])
        self.assertIn("--host", options(found["Cluster options"]))
        self.assertEqual(list(sections("do"))[:3], ["Examples", "Options", "Commands"])

    def test_an_operator_command_has_its_own_help(self):
        shown = run("do", "move", "--help").stdout
        self.assertRegex(shown, r"^Usage: holter do move RESOURCE\.\.\. \[NODE\]")
        self.assertIn("  holter do move web node2 --lifetime=2h\n", shown)
        self.assertEqual(options(shown)[:2], ["--lifetime", "--keep"])
        self.assertIn("--preview", options(shown))
        self.assertNotRegex(shown, "standby|--off|--force")
        self.assertEqual({run("help", "move").stdout, run("help", "do", "move").stdout}, {shown})
        self.assertIn("Usage: holter do promote RESOURCE NODE", run("do", "promote", "--help").stdout)
        self.assertEqual(run("do", "nonsense", "--help").stdout, run("do", "--help").stdout)

    def test_the_examples_of_each_operator_command_have_its_arguments(self):
        commands = listed_commands(run("do", "--help").stdout)
        self.assertIn("set-operation", commands)
        for command in commands:
            with self.subTest(command):
                words = examples(sections("do", command))[0]
                self.assertEqual(words[:2], ["do", command])
                # Arguments are checked before the cluster is looked for.
                result = run(*words, "--pacemaker=off", "--corosync=off", "--haproxy=off")
                self.assertRegex(result.stderr, "is unavailable|is not a load balancer")


if __name__ == "__main__":
    cli_case.main()
