#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A command for a node runs on the host that proves to be this node. tests/lab/twins.py has real clones."""

import json
import subprocess

from cli_case import DEADLINE, holter_argv, main
from do_case import CIBADMIN, TOOL, Do

# The hosts prod1 and prod2 are the cluster's nodes. The hosts n1 and n2 are nodes of these names in another cluster.
CRM_NODE = '#!/bin/sh\necho "n${STAND_IN_HOST#"${STAND_IN_HOST%?}"}"\n'
NAMED = CIBADMIN.replace("case $1 in\n--empty", "case $STAND_IN_HOST in prod*) name=shop ;; *) name=staging ;; esac\ncase $1 in\n--empty").replace(
    "<crm_config/>", '<crm_config><cluster_property_set id="o"><nvpair id="n" name="cluster-name" value="$name"/></cluster_property_set></crm_config>')
SYSTEMCTL = '#!/bin/sh\necho "$STAND_IN_HOST $*" >>"$LAB/ran"\n'


class Identity(Do):
    def setUp(self):
        super().setUp()
        self.use_ssh()
        self.put("ran")
        for name, text in (("crm_node", CRM_NODE), ("cibadmin", NAMED), ("systemctl", SYSTEMCTL), ("journalctl", TOOL)):
            self.put(f"bin/{name}", text, 0o755)

    def holter(self, hosts, *words):
        return subprocess.run(holter_argv(*words, f"--pacemaker=ssh:{hosts}"), capture_output=True, text=True, env=self.environment, timeout=DEADLINE,
                              stdin=subprocess.DEVNULL, check=False)

    def stop(self, hosts):
        return self.holter(hosts, "do", "pacemaker-stop", "n2", "--yes=n2", "--wait=1s")

    def test_a_node_is_found_among_the_configured_hosts(self):
        self.stop("prod1,prod2")
        self.assertEqual(self.get("ran"), "prod2 stop pacemaker\n")
        self.assertNotIn("n2", self.get("hosts").split())

    def test_the_right_host_wins_in_a_mixed_list(self):
        self.stop("prod1,n2,prod2")
        self.assertEqual(self.get("ran"), "prod2 stop pacemaker\n")

    def test_a_namesake_is_refused_before_the_first_step(self):
        for hosts in ("prod1", "prod1,n2"):
            with self.subTest(hosts):
                result = self.stop(hosts)
                self.assertEqual(result.returncode, 1)
                said = " ".join(result.stderr.split())
                self.assertIn("no verified host for n2: n2 is in cluster staging, not shop; add its host to --pacemaker=ssh:HOST", said)
                self.assertNotIn("step 1", result.stdout)
                self.assertEqual(self.get("ran"), "")

    def test_a_host_that_is_another_node_is_refused(self):
        self.put("bin/crm_node", "#!/bin/sh\necho n1\n", 0o755)
        self.assertIn("n2 is node n1", self.stop("prod1").stderr)
        self.assertEqual(self.get("ran"), "")

    def test_the_logs_of_another_cluster_are_left_out(self):
        self.put("bin/journalctl", SYSTEMCTL, 0o755)
        result = self.holter("prod1,n2,prod2", "events")
        self.assertIn("all data of n2: host n2 is in cluster staging, not shop", result.stdout + result.stderr)
        self.assertEqual({line.split()[0] for line in self.get("ran").splitlines()}, {"prod1", "prod2"})

    def test_a_check_fails_over_only_within_the_cluster(self):
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("\n", '\n[ "$STAND_IN_HOST" != prod1 ] || exit 102\n', 1), 0o755)
        result = self.holter("prod1,n2", "snapshot", "--format=json")
        self.assertIn("host n2 is in cluster staging, not shop", result.stdout)
        sources = json.loads(self.holter("prod1,n2,prod2", "snapshot", "--format=json").stdout)["clusters"][0]["sources"]
        self.assertEqual([(s["host"], s["state"]) for s in sources if s["name"] == "pacemaker"], [("prod2", "ok")])

    def test_a_check_queries_no_identity(self):
        self.put("bin/crm_node", SYSTEMCTL, 0o755)
        self.holter("prod1,prod2", "check")
        self.assertIn("crm_mon", self.get("calls"))
        self.assertEqual(self.get("ran"), "")


if __name__ == "__main__":
    main()
