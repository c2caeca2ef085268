#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A single reading simulates the loss of each node, as a running holter does, and names what it leaves out."""

import os
import re

from cli_case import HOLTER, LONG_TIMEOUT, main, wait_until
from do_case import TOOL, Do

# vip runs on n1, and has no other place while the file `pinned` exists.
SCHEDULER = TOOL + r"""
[ ! -e "$LAB/broken" ] || { echo 'crm_simulate: Unknown option --output-as=xml' >&2; exit 64; }
while [ -e "$LAB/hangs" ]; do sleep 0.05; done
echo '<pacemaker-result><cluster_status><nodes/><resources><resource id="vip" role="Started" active="true" managed="true"'
echo ' nodes_running_on="1"><node name="n1" id="1"/></resource></resources></cluster_status><actions>'
case $* in *--node-fail=n1*) [ ! -e "$LAB/pinned" ] || echo '<rsc_action action="stop" resource="vip" node="n1"/>' ;; esac
echo '</actions></pacemaker-result>'
"""
WARNING = "losing n1 would stop vip"
UNCHECKED = "node redundancy not checked"


class NodeLoss(Do):
    def setUp(self):
        super().setUp()
        self.put("bin/crm_simulate", SCHEDULER, 0o755)
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("<resources>", "<resources>" + (
            '<resource id="ipmi" resource_agent="stonith:fence_ipmilan" role="Started" active="true" managed="true" failed="false" '
            'nodes_running_on="1"><node name="n2" id="2" cached="true"/></resource>')), 0o755)
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace(
            "<resources>", '<resources><primitive id="ipmi" class="stonith" type="fence_ipmilan"/>'), 0o755)
        self.pacemaker = "local"

    def command(self, *words):
        return [HOLTER, *words, f"--pacemaker={self.pacemaker}", "--corosync=off", "--haproxy=off"]

    def ask(self, status, *words, timeout=(LONG_TIMEOUT,)):
        done = self.do(*words, *timeout)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return " ".join(done.stdout.split())

    def simulated(self):
        return sorted(re.findall(r"--node-fail=(\w+)", self.get("calls")))

    def test_each_cold_command_warns(self):
        self.put("pinned")
        for status, *words in (1, "check"), (0, "status"), (0, "fix", "--preview"):
            self.environment["XDG_STATE_HOME"] = f"{self.lab}/state-{words[0]}"
            self.assertRegex(self.ask(status, *words), f"(?i)warning.*{WARNING}")
        self.assertEqual(self.simulated(), ["n1"] * 3 + ["n2"] * 3)
        self.ask(0, "check", "--ignore=node-loss-not-survived")
        self.ask(1, "check", "--only=node-loss-not-survived")

    def test_a_dead_host_is_not_asked_again(self):
        self.put("pinned")
        self.use_ssh()
        self.pacemaker = "ssh:down1,far1"
        self.assertIn(WARNING, self.ask(1, "check"))

    def test_review_uses_the_scheduler_of_a_node(self):
        self.use_ssh()
        self.put("bin/crm_simulate", '#!/bin/sh\necho "${STAND_IN_HOST:-here}" >>"$LAB/places"\nexit 1\n', 0o755)
        for self.pacemaker, place in ("ssh:down1,far1", "far1"), ("local", "here"):
            self.put("places")
            self.ask(0, "review")
            self.assertEqual(set(self.get("places").split()), {place})

    def test_the_result_is_reused_until_the_cib_changes(self):
        self.put("pinned")
        self.assertEqual(self.ask(1, "check"), self.ask(1, "check"))
        self.assertEqual(self.simulated(), ["n1", "n2"])
        self.put("bin/crm_simulate", SCHEDULER.replace("pinned", "nothing"), 0o755)
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace('num_updates="0"', 'num_updates="1"'), 0o755)
        self.assertNotIn("redundancy", self.ask(0, "check"))

    def test_an_old_or_damaged_result_is_not_used(self):
        self.put("pinned")
        self.ask(1, "check")
        stored = self.get("state/holter/losses")
        for rounds, text in enumerate((re.sub(r"\t\d{13}\t", "\t1000\t", stored), stored.partition("\tn2")[0],
                                       stored.replace("\tvip\t1", "\tvip\tmany")), 2):
            self.put("state/holter/losses", text)
            self.assertIn(WARNING, self.ask(1, "check"))
            self.assertEqual(len(self.simulated()), 2 * rounds)

    def test_a_failed_simulation_is_named(self):
        self.put("broken")
        for command in "check", "status":
            self.assertIn(UNCHECKED, self.ask(0, command))
        self.assertIn("node-loss-not-survived was not checked", self.ask(3, "check", "--only=node-loss-not-survived"))

    def test_a_slow_simulation_is_given_up(self):
        self.put("hangs")
        self.assertIn(UNCHECKED, self.ask(0, "check", timeout=()))

    def test_a_round_that_is_cut_short_warns_and_is_continued(self):
        self.put("pinned")
        self.put("bin/crm_simulate", SCHEDULER.replace('while [ -e "$LAB/hangs" ]', 'while [ -e "$LAB/hangs" ] && echo "$*" | grep -q fail=n2'), 0o755)
        self.put("hangs")
        wait_until(lambda: WARNING in self.do("check").stdout)
        os.unlink(f"{self.lab}/hangs")
        self.put("calls")
        line = self.ask(1, "check")
        self.assertIn(WARNING, line)
        self.assertNotIn(UNCHECKED, line)
        self.assertEqual(self.simulated(), ["n2"])

    def test_a_large_cluster_is_not_simulated(self):
        nodes = "".join(f'<node name="m{i}" id="{10 + i}" online="true" type="member"/>' for i in range(15))
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("</nodes>", nodes + "</nodes>"), 0o755)
        self.assertIn(UNCHECKED, self.ask(0, "check"))
        self.assertEqual(self.simulated(), [])

    def test_nodes_times_resources_have_a_limit(self):
        small = self.get("bin/crm_mon")
        ipmi = re.search(r'<resource id="ipmi".*?</resource>', small)[0]
        for count, nodes in (1001, []), (1000, ["n1", "n2"]):
            more = "".join(ipmi.replace('"ipmi"', f'"ipmi{i}"') for i in range(count - small.count("<resource ")))
            self.put("bin/crm_mon", small.replace(ipmi, ipmi + more), 0o755)
            self.assertEqual(UNCHECKED in self.ask(0, "check"), not nodes)
            self.assertEqual(self.simulated(), nodes)

    def test_a_named_problem_is_fixed_although_its_node_has_no_successor(self):
        self.put("pinned")
        healthy = self.get("bin/crm_mon")
        self.put("bin/crm_mon", healthy.replace('id="1" online="true"', 'id="1" online="false"'), 0o755)
        status, shown = self.talk(["fix", "node-offline:n1", "--wait=1s"], ("Done? ", "y", lambda: self.put("bin/crm_mon", healthy, 0o755)))
        self.assertEqual(status, 0, shown)
        self.ask(1, "check")

    def test_an_ok_names_what_needs_history(self):
        self.assertRegex(self.ask(0, "check"), r"^CLUSTER OK: .*; flapping, restart loops and other trends need --state \| 'nodes_online'=2")
        self.assertNotIn("trends", self.ask(0, "check", f"--state={self.lab}/samples"))
        self.assertNotIn("trends", self.ask(0, "check", "--only=node-offline"))
        self.put("pinned")
        self.put("epoch", "3\n")
        self.assertNotIn("trends", self.ask(1, "check"))


if __name__ == "__main__":
    main()
