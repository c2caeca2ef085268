#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A node that has just booted says that the whole cluster is starting. A single reading gets a second opinion."""

import json
import subprocess

from cli_case import DEADLINE, holter_argv, main
from do_case import Do

STARTING = """<crm_mon version="2.1.5"><summary><current_dc present="false"/></summary><nodes>
<node name="n1" id="1" online="false" unclean="true" expected_up="false" type="member"/></nodes><resources/></crm_mon>"""
BOOTED = f"echo '{STARTING}'; exit"
DOWN = "echo 'crm_mon: Error: cluster is not available on this node' >&2; exit 102"


class BootedHost(Do):
    def codes(self, n1, n2):
        """The problems of a snapshot, if crm_mon runs these commands first."""
        self.use_ssh()
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("\n", f"\ncase $STAND_IN_HOST in n1) {n1} ;; n2) {n2} ;; esac\n", 1), 0o755)
        done = subprocess.run(holter_argv("snapshot", "--format=json", "--pacemaker=ssh:n1,n2", "--corosync=off", "--haproxy=off"),
                              capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False)
        return {problem["code"] for problem in json.loads(done.stdout)["clusters"][0]["problems"]}

    def test_a_host_with_a_dc_knows_better(self):
        self.put("standby")
        self.assertEqual(self.codes(BOOTED, ":") & {"cluster-starting", "node-standby"}, {"node-standby"})

    def test_all_hosts_have_just_booted(self):
        self.assertIn("cluster-starting", self.codes(BOOTED, BOOTED))

    def test_no_other_host_responds(self):
        self.assertIn("cluster-starting", self.codes(BOOTED, DOWN))


if __name__ == "__main__":
    main()
