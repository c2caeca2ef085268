#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Commands of the configuration: run for the selected row, when they were confirmed."""

import subprocess

import test_console
from cli_case import DEADLINE, HOLTER, main
from do_case import TOOL, Screen

COMMAND = """command "look" {
    key = "K"
    run = "own-tool --on={node} 'a b; $(id)'"
}
"""


class Own(Screen):
    def configure(self, text):
        self.put("own.conf", text)
        self.put("bin/own-tool", TOOL + "echo all is well; echo a second line\n", 0o755)
        return f"--config={self.lab}/own.conf"

    def ran(self):
        return [line for line in self.get("calls").splitlines() if line.startswith("own-tool")]

    def test_it_is_run_for_the_selected_row_without_a_shell(self):
        terminal = self.open(self.configure(COMMAND))
        self.press(terminal, b"K", b"look for node n1", b"own-tool --on=n1", b"is expected to start, stop or move")
        self.assertEqual(self.ran(), [])
        self.press(terminal, b"\t\r", b"done", b"all is well", b"a second line")
        self.assertEqual(self.ran(), ["own-tool\t--on=n1\ta b; $(id)"])

    def test_pacemaker_is_not_needed_for_it(self):
        terminal = test_console.Terminal("console", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock",
                                         self.configure(COMMAND.replace("{node}", "{proxy}")), env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"live")
        self.press(terminal, b"4", b"SERVERS")
        self.press(terminal, b"K", b"own-tool --on=", b"Type the name to confirm")
        self.press(terminal, b"look for service lb app\r", b"done", b"all is well")
        self.assertEqual(len(self.ran()), 1)

    def test_cancel_is_in_focus(self):
        terminal = self.open(self.configure(COMMAND))
        self.press(terminal, b"K", b"own-tool --on=n1", b"Do it")
        self.press(terminal, b"\r", b"canceled")
        self.assertEqual(self.ran(), [])

    def test_the_menu_and_the_help_have_it(self):
        terminal = self.open(self.configure(COMMAND))
        self.press(terminal, b"a", b"standby", b"look", b"own-tool --on={node}")
        self.preview(terminal, b"K", b"look for node n1", b"own-tool --on=n1")
        self.press(terminal, b"\r", b"canceled")
        self.press(terminal, b"?", b"Global keys")
        self.press(terminal, b"/custom commands\r", b"look: own-tool --on={node}")

    def test_what_forbids_it_is_told(self):
        for words, text, why in (
                (["--read-only"], COMMAND, b"holter is in read-only mode"),
                ([], "allow-exec = no\n" + COMMAND, b"allow-exec is off in"),
                ([], COMMAND.replace("{node}", "{resource}"), b"has no resource")):
            with self.subTest(why):
                terminal = self.open(self.configure(text), *words)
                self.press(terminal, b"K", b"cannot run look", why)
                self.assertEqual(self.ran(), [])
                terminal.close()

    def test_a_wrong_line_is_named(self):
        for text, line, why in (
                (COMMAND.replace('"K"', '"5"'), 4, "the key 5 is reserved and cannot be rebound"),
                (COMMAND.replace("{node}", "{nod}"), 4, "unknown placeholder {nod}"),
                (COMMAND.replace("    key", "    kee"), 2, "kee"),
                ('keys {\n    theme = "K"\n}\n' + COMMAND, 7, "key K is already bound to theme"),
                (COMMAND + COMMAND.replace('"look"', '"more"'), 8, 'key K is already bound to "look"')):
            with self.subTest(why):
                done = subprocess.run([HOLTER, self.configure(text), "--print-config"], capture_output=True, text=True,
                                      env=self.environment, timeout=DEADLINE, check=False)
                self.assertEqual(done.returncode, 1)
                self.assertIn(f"own.conf:{line}: ", done.stderr)
                self.assertIn(why, done.stderr)


if __name__ == "__main__":
    main()
