#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the loss of each node would stop is asked in the background, at once and politely."""

import os

from cli_case import main
from do_case import TOOL, Screen

# A scheduler that takes its time, and writes down how politely it ran.
SLOW = TOOL + r"""
case $* in *--node-fail=*)
    PAUSE
    nice >>"$LAB/runs" ;;
esac
echo '<pacemaker-result><cluster_status><nodes/><resources/></cluster_status><actions/></pacemaker-result>'
"""
# Until another has begun, too.
TOGETHER = 'echo >>"$LAB/begun"; until [ "$(wc -l <"$LAB/begun")" -gt 1 ]; do sleep 0.01; done'
SAFE = b"survives the loss of any one node (checked"


class Losses(Screen):
    def start(self, pause):
        self.put("runs")
        self.put("bin/crm_simulate", SLOW.replace("PAUSE", pause), 0o755)
        terminal = self.open("--interval=200ms")
        self.press(terminal, b"1", b"redundancy")
        return terminal

    def runs(self):
        return [int(line) for line in self.get("runs").splitlines()]

    def readings(self):
        return sum(line.startswith("crm_mon") for line in self.get("calls").splitlines())

    def test_a_round_is_made_at_once_and_again_only_after_a_change(self):
        terminal = self.start(TOGETHER)
        terminal.wait_for(SAFE)
        self.assertGreater(min(self.runs()), os.nice(0))
        readings = self.readings()
        terminal.read_until(lambda _: self.readings() > readings + 10)
        self.assertEqual(len(self.runs()), 2)
        self.put("epoch", "3\n")
        terminal.wait_for(b"rechecking")
        terminal.read_until(lambda _: len(self.runs()) == 4)

    def test_a_round_that_takes_too_long_is_made_when_it_is_asked_for(self):
        node = '<node name="n{0}" id="{0}" online="true" standby="false" unclean="false" pending="false" type="member"/>'
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("</nodes>", "".join(map(node.format, range(3, 403))) + "</nodes>"), 0o755)
        terminal = self.start("sleep 1")
        terminal.wait_for(b", so it runs only on demand")
        terminal.read_until(lambda _: len(self.runs()) == 2)
        readings = self.readings()
        terminal.read_until(lambda _: self.readings() > readings + 5)
        self.assertEqual(len(self.runs()), 2)
        terminal.type(b"r")
        terminal.read_until(lambda _: len(self.runs()) > 2)


if __name__ == "__main__":
    main()
