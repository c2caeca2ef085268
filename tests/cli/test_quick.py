#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A cluster that is large: crm_mon takes long for all that it knows, and less without the history of operations and the
fail counts. The console asks for less where a change is awaited, and for all again when that may cost what it does."""

import os

from cli_case import main
from do_case import Screen

HISTORY = """<node_history><node name="n1"><resource_history id="vip" migration-threshold="3" fail-count="2"/></node></node_history>"""

# What crm_mon does with its words, before it prints: all takes longer than a second, which makes the cluster a large one.
LARGE = f"""case $* in
*--exclude=operations,failcounts*)
    history=
    while [ -e "$LAB/hold" ]; do : >"$LAB/holding"; sleep 0.05; done ;;
*) history='{HISTORY}'; sleep 1.1 ;;
esac
standby=false;"""


class Quick(Screen):
    def setUp(self):
        super().setUp()
        script = self.get("bin/crm_mon").replace("$failure<status", "$failure$history<status").replace("standby=false;", LARGE, 1)
        self.put("bin/crm_mon", script, 0o755)

    def open(self, *words):
        return super().open("--interval=200ms", *words)

    def readings(self):
        """Of each reading of the status whether it was quick, in their order."""
        return ["--exclude" in line for line in self.get("calls").splitlines()
                if line.startswith("crm_mon") and "COPY" not in line]

    def wait_for_readings(self, terminal, condition):
        terminal.read_until(lambda _: condition(self.readings()))

    def hold_quick_reading(self, terminal):
        """Its line in `calls` is no proof: by then it may be past the place where it is held."""
        self.put("hold")
        terminal.read_until(lambda _: os.path.exists(f"{self.lab}/holding"))
        self.assertTrue(self.readings()[-1])

    def leave(self, terminal):
        self.assertEqual(terminal.quit(), 0)

    def test_what_is_left_out_is_still_told_and_asked_for_again(self):
        terminal = self.open()
        self.press(terminal, b"3", b"vip: 2/3")
        self.assertFalse(self.readings()[0])
        # The node is in standby by a quick reading, and the fail count is that of before.
        self.hold_quick_reading(terminal)
        self.put("standby")
        os.remove(os.path.join(self.lab, "hold"))
        self.press(terminal, b"2", b"standby")
        self.press(terminal, b"3", b"vip: 2/3")
        self.press(terminal, b"\r", b"older than the status")
        quick = len(self.readings())
        self.wait_for_readings(terminal, lambda readings: False in readings[quick:])
        self.leave(terminal)

    def test_what_a_person_asks_for_is_all(self):
        terminal = self.open()
        self.hold_quick_reading(terminal)
        quick = len(self.readings())
        # Keys are taken in their order: where that of the view is, that of the reading was.
        self.press(terminal, b"r3", b"vip: 2/3")
        self.assertEqual(len(self.readings()), quick)
        os.remove(os.path.join(self.lab, "hold"))
        self.wait_for_readings(terminal, lambda readings: len(readings) > quick)
        self.assertFalse(self.readings()[quick])
        self.leave(terminal)


if __name__ == "__main__":
    main()
