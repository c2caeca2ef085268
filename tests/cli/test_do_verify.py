#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What holter do reports if Pacemaker is late, or does something else. tests/unit/test_verify.c has the timing."""

import os
import re

import overlap
from do_case import CRM_ATTRIBUTE, CRM_SIMULATE, TOOL, Do


class Pacemaker(Do):
    def test_another_outcome_is_3_and_says_why(self):
        self.put("stuck")
        self.put("failure", '<failures><failure op_key="vip_start_0" node="n2" exitstatus="error" exitreason="no carrier" '
                            'exitcode="1" call="9" status="Timed Out" last-rc-change="NOW" queued="0" exec="1" interval="0" '
                            'task="start"/></failures>')
        result = self.do("standby", "n1", "--yes")
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertIn("done, but verification failed: expected that vip is running on n2, but vip is running on n1", result.stderr)
        self.assertIn("vip start failed on n2: Timed Out, no carrier", result.stderr)

    def test_only_a_fencing_during_the_action_is_named(self):
        history = ('<fence_history><fence_event action="reboot" target="n1" client="pacemaker-controld.8" origin="n2" status="success" delegate="n2" '
                   'completed="2026-03-02 10:0{}:00Z"/></fence_history>')
        self.put("failure", history.format(1))
        self.assertNotIn("was fenced", self.do("standby", "n1", "--yes").stdout.splitlines()[-1])
        os.unlink(f"{self.lab}/standby")
        self.put("bin/crm_attribute", f"{CRM_ATTRIBUTE}echo '{history.format(2)}' | put failure\n", 0o755)
        self.assertIn("done and verified; n1 was fenced", self.do("standby", "n1", "--yes").stdout)

    def test_why_it_failed_is_told_after_further_steps(self):
        """Where a start fails, the resource can be seen there for a moment: the constraint of the move goes then, and tells nothing of it."""
        self.put("bin/crm_resource", CRM_ATTRIBUTE + """failed=$(date -u '+%Y-%m-%d %H:%M:%SZ')
put failure <<END
<failures><failure op_key="vip_start_0" node="n2" exitstatus="error" exitreason="no carrier" exitcode="1" call="9" status="complete"
 last-rc-change="$failed" queued="0" exec="1" interval="0" task="start"/></failures>
END
""", 0o755)
        self.put("bin/crm_simulate", CRM_SIMULATE.replace("before= cib=", '[ ! -e "$LAB/failure" ] || { : >"$LAB/stuck"; sleep 1; }\nbefore= cib=', 1), 0o755)
        result = self.do("move", "vip", "n2", "--yes=vip")
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertIn("vip start failed on n2: error, no carrier", result.stderr)

    def test_what_was_expected_is_told_once(self):
        """The plan says where it is to be, and so does the scheduler."""
        self.put("bin/crm_resource", CRM_ATTRIBUTE, 0o755)
        self.put("stuck")
        result = self.do("move", "vip", "n2", "--yes=vip")
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertEqual(result.stderr.count("expected that vip is running on n2, but vip is running on n1"), 1, result.stderr)

    def start_node(self, offline_for, pending_for, *words):
        """Starts Pacemaker on n1, which is offline and then pending until the idle scheduler has been queried that often."""
        self.use_ssh()
        self.put("bin/systemctl", TOOL, 0o755)
        self.put("actions")
        os.rename(f"{self.lab}/bin/crm_mon", f"{self.lab}/bin/crm_mon.joined")
        self.put("bin/crm_mon", f"""#!/bin/sh
queries=$(grep -c 'crm_simulate.*--live-check' "$LAB/calls") edit=
[ "$queries" -ge {offline_for + pending_for} ] || edit='s/pending="false"/pending="true"/'
[ "$queries" -ge {offline_for} ] || edit='s/online="true"/online="false"/'
"$LAB/bin/crm_mon.joined" "$@" | sed "/name=.n1. id=.1. online/{{$edit}}"
""", 0o755)
        return self.do("pacemaker-start", "n1", "--yes=n1", *words)

    def test_a_node_that_joins_is_verified(self):
        result = self.start_node(1, 0)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("done and verified", result.stdout)

    def test_another_node_keeps_the_audit_record_to_its_end(self):
        self.put("bin/attrd_updater", '#!/bin/sh\n[ "$1" = --query ] || echo "$2 $4" | cat -v >>"$LAB/holders"\n', 0o755)
        self.start_node(1, 0)
        self.assertEqual(set(self.get("holders").splitlines()), {"--name=holter-action --node=n2", "--name=holter-result --node=n2"})

    def test_a_node_that_never_joins_fails_at_the_limit(self):
        result = self.start_node(1, 1000, "--wait=5s")
        self.assertNotEqual(result.returncode, 0, result.stdout)
        self.assertIn("expected that n1 is online", result.stderr)

    def test_a_start_that_takes_long_is_waited_for(self):
        """The scheduler has nothing left to do once it has begun, which is no outcome."""
        address = '><instance_attributes id="a"><nvpair id="ip" name="ip" value="192.0.2.1"/></instance_attributes></primitive>'
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace('type="IPaddr2"/>', f'type="IPaddr2" provider="heartbeat"{address}'), 0o755)
        self.put("starts", "5\n")
        result = self.do("standby", "n1", "--yes")
        self.assertEqual(result.returncode, 0, result.stderr)
        # crm_mon is asked again and again here, and each change came between two readings. On a busy machine it takes longer than foretold.
        outcome = r"\ndone and verified; (vip was down for \d+s( \(expected 4s\)|, longer than expected.*))\n$"
        self.assertRegex(result.stdout, outcome)
        measured = re.search(outcome, result.stdout)[1]
        self.assertIn(f'outcome="done: {measured}"\n', self.get("state/holter/audit.log"))
        self.assertIn(f"\ncommand\tmeasured\t{measured}\t0\ncommand\tstandby\t", self.get("state/holter/journal-local"))
        os.unlink(f"{self.lab}/standby")
        self.assertIn(f"\n  last time, {measured}\n", self.do("standby", "n1", "--preview").stdout)

    def test_time_that_is_over_is_3(self):
        self.put("stuck")
        result = self.do("standby", "n1", "--yes", "--wait=1s")
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertRegex(result.stderr, "verification timed out: .*expected that vip is running on n2")


if __name__ == "__main__":
    overlap.main(2)
