#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the console does where it shows several clusters, of which each is acted on for itself."""


from cli_case import main
import test_console
from do_case import CIBADMIN, TOOL, Keys, Do


class Several(Keys, Do):
    """Two clusters that look the same; what is done to one notes which it was."""

    def setUp(self):
        super().setUp()
        self.use_ssh()
        self.put("bin/crm_attribute", TOOL + '[ -n "$CIB_file" ] || echo "$STAND_IN_HOST" >>"$LAB/acted"\n', 0o755)
        self.put("acted")

    def open(self, **more):
        text = ""
        for name in ("prod", "test"):
            text += f'cluster "{name}" {{\n\tpacemaker = "ssh:{name}1"\n\tcorosync = off\n\thaproxy = {{"off"}}\n{more.get(name, "")}}}\n'
        self.put("holter.conf", text)
        terminal = test_console.Terminal("console", f"--config={self.lab}/holter.conf", env=self.environment)
        self.addCleanup(terminal.close)
        return terminal

    def test_a_read_only_cluster_beside_another_is_not_acted_on(self):
        entry = "entry\t7\tbegun\t0\t1\tput n1 into standby\tstandby n1\t\ntool\tt\tcrm_attribute\t--node=n1\t--name=standby\t--delete\n"
        self.put("state/holter/journal-prod", "holter-journal 1\n" + entry)
        for keys in (b"\t\r", b"\t\t\r"):  # Continue, Undo
            terminal = self.open(prod="\tread-only = yes\n")
            terminal.wait_for(b"An action was interrupted", b"here: holter is in read-only mode", b"READ-ONLY")
            self.press(terminal, keys, b"Enter does nothing here")
            self.assertNotIn("command", terminal.screen())
            self.press(terminal, b"\x1b", b"command")  # the footer is back, whatever is selected
            self.press(terminal, b"u", b"holter is in read-only mode")
            self.assertEqual(terminal.quit(), 0)
        self.assertEqual((self.acts(), self.get("acted")), ([], ""))

    def test_a_cluster_whose_cib_comes_sooner_is_not_worse(self):
        late = '[ "$STAND_IN_HOST" != prod1 ] || until [ "$(grep -c ^crm_mon "$LAB/calls")" -ge 5 ]; do sleep 0.05; done\n'
        self.put("bin/cibadmin", CIBADMIN.replace(TOOL, TOOL + late), 0o755)
        terminal = self.open()
        terminal.wait_for(b"no fence device is configured")
        self.assertNotIn(b"QUORUM", terminal.drawn(), "the list of clusters was shown")

    def test_the_menu_is_for_the_cluster_that_is_selected_and_names_it(self):
        terminal = self.open(prod="\tread-only = yes\n")
        terminal.wait_for(b"READ-ONLY", b"n1")
        self.press(terminal, b"0", b"CLUSTER", b"test")
        self.press(terminal, b"/test\r", b"1 of 2")
        # It has been read when its nodes are there; then the other one is shown again.
        self.press(terminal, b"\r", b"n1")
        self.press(terminal, b":cluster prod\r", b"prod")
        self.press(terminal, b"0", b"1 of 2")
        self.press(terminal, b"a", b"test: the cluster", b"maintenance-mode on")
        self.press(terminal, b"m", b"test: ", b"computed by Pacemaker's scheduler")
        terminal.type(b"\t\r")
        terminal.read_until(lambda _: self.get("acted"))
        self.assertEqual(self.get("acted"), "test1\n")


if __name__ == "__main__":
    main()
