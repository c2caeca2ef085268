#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the console has the terminal do beside showing it: the clipboard, and the mouse."""

import base64
import re
import unittest

from cli_case import main
from test_console import LAB, Terminal

SOURCES = (f"--pacemaker=file:{LAB}/failed-start/crm_mon.xml", "--corosync=off", "--haproxy=off")
MOUSE_ON, MOUSE_OFF = b"\x1b[?1006;1000h", b"\x1b[?1006;1000l"


class Clipboard(unittest.TestCase):
    def open(self, *args, **more):
        terminal = Terminal(*SOURCES, *args, **more)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"node1")
        return terminal

    def copied(self, terminal, key):
        terminal.type(key)
        terminal.read_until(lambda seen: re.search(rb"\x1b\]52;c;[^\a]*\a", seen))
        return base64.b64decode(re.search(rb"\x1b\]52;c;([^\a]*)\a", terminal.seen)[1], validate=True).decode()

    def test_the_next_command_and_the_whole_finding(self):
        terminal = self.open()
        terminal.wait_for(b"next")
        command = self.copied(terminal, b"y")
        # A letter that stood there before is not written again.
        terminal.wait_for(f"opied: {command}".encode())
        finding = self.copied(terminal, b"Y")
        self.assertRegex(finding, r"^critical: .* \(resource-stopped\)\n")
        self.assertIn(f"\n  next      {command}\n", finding)

    def test_tmux_passes_it_on(self):
        terminal = self.open(env={"TMUX": "/tmp/nowhere,1,0"}, term="screen-256color")
        terminal.wait_for(b"next")
        command = self.copied(terminal, b"y").encode()
        terminal.wait_for(b"\x1bPtmux;\x1b\x1b]52;c;" + base64.b64encode(command) + b"\a\x1b\\")

    def test_a_key_gives_the_mouse_back_and_takes_it(self):
        terminal = self.open()
        terminal.wait_for(MOUSE_ON)
        terminal.press(b"m", MOUSE_OFF, b"selects text")
        terminal.press(b"m", MOUSE_ON, b"rows")

    def test_the_mouse_stays_the_terminals(self):
        terminal = self.open("--mouse=no")
        self.assertGreaterEqual(terminal.seen.rfind(MOUSE_OFF), terminal.seen.rfind(MOUSE_ON))
        terminal.press(b"m", MOUSE_ON, b"rows")


if __name__ == "__main__":
    main()
