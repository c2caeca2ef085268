#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter explain with a site's own rows: what doc/formats/messages.md allows works, and each mistake is reported with its line."""

import json
import os
import shutil
import subprocess

import test_next_step
from cli_case import DEADLINE, HOLTER, Case, main, run

TEXT = "text: cannot reach the vault {vault}"
LINE = "Dec 20 10:00:01 oak backup[1]: cannot reach the vault v1"
GOOD = ["program: backup", TEXT, "means: {vault} is down"]

# The last line of each row has the mistake.
WARNINGS = [
    ([*GOOD[:2], "means: {valut} is down"], "did you mean {vault}?"),
    ([TEXT, "means: {server} is down"], "no text has the gap {server}"),
    (["agent: backup", TEXT, "advice: restart {resorce}"], "did you mean {resource}?"),
    ([*GOOD, "look: ping {node}"], "no text has the gap {node}"),
    ([*GOOD[:2], "text: the vault is gone", GOOD[2]], "missing from some texts"),
    ([*GOOD, "advice: start {vault"], "a { is not closed"),
    (["means: down", "text: cannot reach the vault {Vault}"], "lowercase"),
    (["means: down", "text: cannot reach the vault {vault"], "a gap is {} or {name}"),
    (["means: down", "text: cannot reach the vault # since 2.1"], "a comment needs its own line"),
    (["means: down", "text: cannot\u00a0reach the vault"], "no-break space"),
    (["means: down", "text: cannot reach .* vault"], "not a regular expression"),
    (["means: down", 'text: "cannot reach the vault"'], "the quotes are part of the text"),
    (["means: down", f"text: {LINE}"], "without the time, host and program"),
    (["means: down", "program: backup", "text: backup[1]: cannot reach"], "without the time, host and program"),
    (["means: down", "text: cannot reach {a}{b}"], "two gaps need text"),
    (["means: down", "text: cannot reach" + " {}" * 8 + " {last}"], "only the first 8 gaps"),
    ([*GOOD, "example: can not reach the vault v1"], "no text of this row matches"),
    ([*GOOD[1:], "program: backup # ours"], "a comment needs its own line"),
    ([*GOOD[1:], "program: backup, restore"], "with spaces only"),
    ([*GOOD[1:], "program: *-backup"], "only works at the end"),
    ([*GOOD[1:], "program: backup[1]:"], "without a PID"),
    ([*GOOD[1:], "agent: ocf::heartbeat:backup"], "single colons"),
    ([*GOOD[1:], "agent: backup", "operation: moniter"], 'unknown operation "moniter"'),
    ([*GOOD[1:], "agent: backup", "code: OCF_ERR_GENERIC"], "not an exit code"),
    ([*GOOD, "code: 5"], "only apply to a row with an agent"),
    ([*GOOD, "explains: failure node-gone"], 'unknown event "node-gone"'),
    ([TEXT, "advice: wait", "explains: failure"], "needs the field means"),
    ([*GOOD, "reason: {sender} is down", "clue: disc"], 'unknown kind of evidence "disc"'),
    ([*GOOD, "clue: disk"], "needs the field reason"),
    ([*GOOD, "lasts: 1min"], "needs the field explains"),
    (["kind: own", "program: backup"], "this row has no text"),
    ([*GOOD, "look: ps ax | grep backup"], "so | is passed on literally"),
    ([*GOOD, "advice: unlock it", "run: unlock {vault} && sync"], "so & is passed on literally"),
    ([*GOOD, "look: ls $HOME"], "so $ is passed on literally"),
    ([*GOOD, "look: grep 'a b' /etc/backup"], "only double quotes group words"),
    ([*GOOD, 'look: grep "a b /etc/backup'], "a double quote is not closed"),
    ([*GOOD, "change: claenup {vault}"], "cleanup"),
    ([*GOOD, "change: holter do cleanup {vault}"], 'without "holter do"'),
    ([*GOOD, "change: standby"], "missing NODE"),
    ([*GOOD, "change: standby a b c d e"], "unexpected argument"),
    ([*GOOD, *["advice: wait"] * 33], "only the first 32 steps"),
]


class Messages(Case):
    def explain(self, rows, *lines):
        """A program that is not installed reads the directory next to it."""
        program = os.path.join(self.folder.name, "holter")
        if not os.path.exists(program):
            shutil.copy(HOLTER, program)
            os.mkdir(os.path.join(self.folder.name, "messages"))
        self.write("messages/site.messages", "".join("\n".join(row) + "\n\n" for row in rows))
        done = subprocess.run([program, "explain"], input="\n".join(lines), capture_output=True, text=True, timeout=DEADLINE, check=True)
        return done.stdout, done.stderr.splitlines()

    def test_the_shipped_rows_have_no_mistakes(self):
        done = run("explain", stdin="pacemaker-controld[8]: notice: Node n2 state is now lost\n")
        self.assertIn("Means:", done.stdout)
        self.assertEqual(done.stderr, "")

    def test_each_warning_names_its_line(self):
        _, warnings = self.explain([row for row, _ in WARNINGS])
        self.assertEqual(len(warnings), len(WARNINGS), "\n".join(warnings))
        end = 0
        for (row, expected), warning in zip(WARNINGS, warnings):
            end += len(row) + 1
            with self.subTest(row[-1]):
                self.assertIn(f"/site.messages:{end - 1}: warning: ", warning)
                self.assertIn(expected, warning)

    def test_a_row_with_a_warning_stays_in_effect(self):
        output, warnings = self.explain([[*GOOD, "explains: node-gone"]], LINE)
        self.assertIn("v1 is down", output)
        self.assertEqual(len(warnings), 1)

    def test_a_step_is_enough(self):
        for step, shown in (("advice: unlock {vault}", "unlock v1"), ("look: ping {vault}", "ping v1"), ("change: start {vault}", "holter do start v1")):
            with self.subTest(step):
                output, warnings = self.explain([[*GOOD[:2], step]], LINE)
                self.assertIn(shown, output)
                self.assertNotIn("Means:", output)
                self.assertEqual(warnings, [])

    def test_a_command_to_run_is_never_shown_without_its_advice(self):
        output, errors = self.explain([[*GOOD, "run: unlock {vault}"]], LINE)
        self.assertNotIn("unlock v1", output)
        self.assertIn("/site.messages:4: run must directly follow the advice", errors[0])
        output, _ = self.explain([[*GOOD, "advice: ask first", "advice: if {owner} agrees, unlock it", "run: unlock {vault}"]], LINE)
        self.assertIn("ask first\n", output)
        self.assertNotIn("unlock", output)

    def test_a_command_to_run_is_a_manual_step_of_a_problem(self):
        self.explain([["agent: IPaddr2", "text: No nic found or specified", "look: ip link", "advice: bring the link up", "run: ip link set {nic|eth7} up"]])
        done = subprocess.run([f"{self.folder.name}/holter", "snapshot", "--format=json", f"--pacemaker=cib:{self.write('cib.xml', test_next_step.CIB)}",
                               "--haproxy=off", "--corosync=off"], capture_output=True, text=True, timeout=DEADLINE, check=True)
        problem = json.loads(done.stdout)["clusters"][0]["problems"][0]
        self.assertEqual([(step["kind"], step["command"]) for step in problem["steps"]],
                         [("inspect", "ssh n1 ip link"), ("manual", None), ("manual", "ssh n1 ip link set eth7 up"),
                          ("act", "crm_resource --cleanup -r vip")])
        self.assertRegex(problem["otherwise"], "^bring the link up")
        self.assertEqual(problem["otherwise_command"], "ssh n1 ip link set eth7 up")

    def test_odd_but_valid_rows_get_no_warning(self):
        rows = [["text: pattern .* in {Braces} # 3", "example: a pattern .* in {Braces} # 3", "means: odd"],
                [*GOOD, 'look: grep -E "a|b$" {file|/etc/backup}', "change: move {vault} --lifetime=1h", "change: set-parameter {vault} port"],
                ["agent: backup", TEXT, "means: {resource} cannot use {device}", "look: ls {config}"]]
        shown, warnings = self.explain(rows)
        self.assertIn("No lines to explain", shown)
        self.assertEqual(warnings, [])

    def test_a_file_of_another_kind_does_not_flood_the_terminal(self):
        errors = self.explain([["no catalog"] * 1000])[1]
        self.assertEqual((len(errors), errors[-1]), (101, "holter: only the first 100 errors are shown"))

    def test_long_explanations_are_limited_by_size(self):
        lines = [f"{LINE}{n}{'x' * 60000}" for n in range(30)]
        output, _ = self.explain([[*GOOD[:2], "means: " + "{vault} " * 20]], *lines)
        self.assertIn("30 of 30 lines", output)
        self.assertRegex(output, r"\d+ of them are omitted")


if __name__ == "__main__":
    main()
