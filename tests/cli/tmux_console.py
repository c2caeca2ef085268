# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The lab's console in tmux, with the waits of these tests. The lab's deadlines (`seconds`) measure
how fast holter reacts, and do not apply here."""

import os
import re
import sys

from cli_case import DEADLINE, SOURCE, wait_until

sys.path.insert(0, os.path.join(SOURCE, "tests", "lab"))
import console  # noqa: E402

live = console.live


class Console(console.Console):
    def poll(self):
        """The program's status, once tmux has shown all of its output."""
        return self.ended() if self._tmux("display-message", "-p", "#{pane_dead}") == "1" else None

    def cursor_line(self):
        lines = self.screen().split("\n")
        row = int(self._tmux("display-message", "-p", "#{cursor_y}"))
        return lines[row] if row < len(lines) else ""

    def see(self, pattern, seconds=None, lost=None):
        def find_line():
            lines = self.screen().splitlines()
            if lost is not None and any(re.search(lost, line) for line in lines):
                return None
            return next((line for line in lines if re.search(pattern, line)), None)
        return wait_until(find_line, lambda: f"expected /{pattern}/ without /{lost}/ in:\n{self.written()}", self)

    def lose(self, pattern, seconds=None):
        wait_until(lambda: not re.search(pattern, self.screen()), lambda: f"/{pattern}/ is still in:\n{self.written()}", self)

    def ended(self, seconds=None):
        return super().ended(DEADLINE)
