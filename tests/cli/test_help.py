#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter's help is short, and that of each command begins with its common options and with examples that holter accepts."""

import os
import pathlib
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
    def test_the_overview_fits_on_a_screen_and_leads_to_the_rest(self):
        result = run("--help")
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.assertLessEqual(len(result.stdout.splitlines()), 40)
        self.assertLessEqual(max(map(len, result.stdout.splitlines())), 80)
        self.assertEqual(listed_commands(result.stdout), ["console", "status", "fix", "do", "undo", "job", "ack", "incident"])
        self.assertRegex(result.stdout, "(?m)^  holter help  ")
        self.assertEqual({run("-h").stdout, run("--host=node1", "--help").stdout}, {result.stdout})
        self.assertIn("--theme", options(run("help", "console").stdout))

    def test_all_commands_are_grouped_by_task(self):
        commands = listed_commands(run("help").stdout)
        self.assertEqual(sorted(commands), sorted(re.findall(r'\.name = "(\w+)"', pathlib.Path(SOURCE, "src/main.c").read_text(encoding="utf-8"))))
        self.assertEqual(re.findall(r"(?m)^  (\w+)", sections("help")["Commands for monitoring and alerts"]), ["check", "serve", "record"])

    def test_each_command_begins_with_its_common_options_and_lists_none_twice(self):
        topics = pathlib.Path(SOURCE, "src/cli/help/examples.c").read_text(encoding="utf-8")
        common = dict(re.findall(r'\{ "(\w+)",\s+"holter[a-z-]*",\s+"([a-z|-]+)"', topics))
        for command in set(listed_commands(run("help").stdout)) - {"help"}:
            with self.subTest(command):
                found = sections(command)
                self.assertEqual(list(found)[:2], ["Common options", "Examples"])
                self.assertCountEqual(options(found["Common options"]), [f"--{name}" for name in common[command].split("|")])
                listed = options("".join(found.values()))
                self.assertCountEqual(listed, set(listed))

    def test_each_command_has_examples_and_a_manual(self):
        commands = listed_commands(run("help").stdout)
        self.assertIn("ack", commands)
        for command in commands:
            with self.subTest(command):
                found = sections(command)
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
        self.assertEqual(list(found), ["Common options", "Examples", "Other options", "Cluster options", "General options", "Files"])
        self.assertEqual(options(found["Common options"]), ["--for", "--reason", "--list"])
        self.assertEqual(options(found["Other options"]), ["--read-only", "--by"])
        self.assertIn("--host", options(found["Cluster options"]))
        self.assertEqual(list(sections("do"))[:3], ["Common options", "Examples", "Commands"])

    def test_the_longest_list_of_choices_is_whole(self):
        self.assertRegex(run("snapshot", "--help").stdout, r"(?m)^  --format=text\|.*\|openmetrics\n {30}output format")

    def test_an_ellipsis_takes_one_column(self):
        self.assertRegex(run("snapshot", "--help").stdout, r"(?m)^  --host=HOST,… {15}read")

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
