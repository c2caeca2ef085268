#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The logs of all nodes around a failure: a stand-in for journalctl answers on each."""


from cli_case import main
from do_case import TOOL, Screen
from test_console import Terminal

JOURNAL = TOOL + r"""
at=$(date -u '+%Y-%m-%dT%H:%M:%S+0000') node=$STAND_IN_HOST
echo "$at $node pacemaker-controld[9]:  notice: Result of monitor operation for vip on $node: not running"
echo "$at $node pacemaker-schedulerd[9]:  notice: Actions: Recover vip"
echo "$at $node IPaddr2(vip)[77]: ERROR: the address is gone"
"""
REFUSED = TOOL + r"""
echo 'No journal files were opened due to insufficient permissions.' >&2
exit 1
"""
# It runs, and Pacemaker does not write there.
SILENT = TOOL + r"""
at=$(date -u '+%Y-%m-%dT%H:%M:%S+0000')
echo "$at n2 systemd[1]: Started pacemaker.service - Pacemaker High Availability Cluster Manager."
echo "$at n2 haproxy[5]: Server app/n1 is DOWN"
"""
FAILURE = ('<failures><failure op_key="vip_monitor_10000" node="n1" exitstatus="not running" exitcode="7" call="9" '
           'status="complete" last-rc-change="NOW" queued="0" exec="1" interval="10000" task="monitor"/></failures>')


class Logs(Screen):
    def test_all_nodes_by_time_and_the_agent_first(self):
        self.put("bin/journalctl", JOURNAL, 0o755)
        self.put("failure", FAILURE)
        self.use_ssh()
        self.put("hosts.conf", 'cluster "lab" { pacemaker = "ssh:h1,h2" haproxy = "off" corosync = "off" }\n')
        terminal = self.show(f"--config={self.lab}/hosts.conf")
        self.press(terminal, b"6", b"vip")
        terminal.type(b"L")
        terminal.see(b"around the failure", b"Resource agent messages", b"IPaddr2(vip): ERROR: the address is gone",
                     b"by time", b"h1", b"h2", b"controld: Result of monitor operation for vip")
        self.assertNotIn(b"Actions: Recover", terminal.seen)
        self.assertIn("--unit=ha[p]ro[x]y.service", self.get("calls"))
        self.assertNotRegex(self.get("calls"), "--unit=(haproxy|corosync|pacemaker)")
        self.press(terminal, b"\x1b", b"Failed actions")

    def test_where_the_journal_is_refused_pacemakers_log_is_read(self):
        self.put("bin/journalctl", REFUSED, 0o755)
        self.put("bin/tail", TOOL + "date '+%b %d %T node1 pacemaker-controld  [9] (f) \tnotice: Quorum lost'\n", 0o755)
        terminal = self.show("--pacemaker=local", "--corosync=off", "--haproxy=off")
        self.press(terminal, b"2", b"member")
        terminal.type(b"L")
        terminal.see(b"controld: Quorum lost")

    def test_what_the_journal_lacks_is_in_pacemakers_log(self):
        self.put("bin/journalctl", SILENT, 0o755)
        self.put("failure", FAILURE)
        self.put("bin/tail", TOOL + "date '+%b %d %T NODE pacemaker-controld  [9] (f) \tnotice: Result of monitor for vip: gone'\n", 0o755)
        terminal = self.show("--pacemaker=local", "--corosync=off", "--haproxy=off")
        self.press(terminal, b"6", b"vip")
        terminal.type(b"L")
        terminal.see(b"controld: Result of monitor for vip: gone", b"haproxy: Server app/n1 is DOWN", b"the journal and Pacemaker's log",
                     b"No lines from n1, where it failed", b"""ssh n1 "grep -e '(vip)' -e 'vip_monitor_10000[[@ ]' """)

    def show(self, *words):
        terminal = Terminal("console", *words, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"n1")
        return terminal


if __name__ == "__main__":
    main()
