#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What goes wrong beside an action changes neither its result nor its undo."""

import types

import test_gaps
from cli_case import main
from do_case import CRM_ATTRIBUTE, CRM_SIMULATE, Do


class Meanwhile(Do):
    def test_an_unrelated_recovery_is_not_waited_for(self):
        stopped = '<resource id="slow" resource_agent="ocf:heartbeat:Dummy" role="Stopped" active="false" managed="true" nodes_running_on="0"/>'
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("</resources>", f"{stopped}</resources>"), 0o755)
        self.put("bin/crm_simulate", CRM_SIMULATE.replace("<actions>", '<actions><rsc_action action="start" resource="slow" node="n2"/>'), 0o755)
        result = self.do("standby", "n1", "--yes=n1", "--wait=20s")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("slow starts on n2 (already pending)", result.stdout)

    def test_a_disk_that_fills_up_keeps_the_undo_of_a_move(self):
        self.folder = types.SimpleNamespace(name=self.lab)
        disk = test_gaps.Gaps.mount_small_disk(self)
        self.environment["XDG_STATE_HOME"] = disk
        self.put("bin/crm_resource", f'{CRM_ATTRIBUTE}cat /dev/zero >>{disk}/filler 2>/dev/null; exit 0', 0o755)
        self.put("bin/crm_simulate", CRM_SIMULATE.replace("before= cib=", '[ ! -e "$LAB/standby" ] || : >"$LAB/actions"\nbefore= cib=', 1), 0o755)
        result = self.do("move", "vip", "n2", "--yes=vip")
        self.assertIn("No space left on device", result.stdout + result.stderr)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        with open(f"{disk}/holter/journal-local", encoding="utf-8") as journal:
            self.assertRegex(journal.read(), r"\tdone\t3\t3\t.*\ntool\tmove vip back to n1\t")


if __name__ == "__main__":
    main()
