#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter's steps for a node in standby, against what Pacemaker's scheduler does to ordered clones."""

import json
import os
import re
import subprocess
import unittest

from cli_case import DEADLINE, Case, have_scheduler, main, run

NODES = "n1", "n2", "n3"


def order(first, then, options=""):
    return f'<rsc_order id="{first}-{then}" first="{first}" then="{then}" {options}/>'


def ban(clone, node):
    return f'<rsc_location id="{clone}-{node}" rsc="{clone}" node="{node}" score="-INFINITY"/>'


def cib(constraints):
    clones = "".join(f'<clone id="{name}"><primitive id="{name}-daemon" class="ocf" provider="pacemaker" type="Dummy"/></clone>' for name in "abc")
    nodes = "".join(f'<node id="{name[1]}" uname="{name}"/>' for name in NODES)
    states = "".join(f'<node_state id="{name[1]}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>' for name in NODES)
    return ('<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1"><configuration><crm_config>'
            '<cluster_property_set id="options"><nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>'
            f'<nodes>{nodes}</nodes><resources>{clones}</resources><constraints>{constraints}</constraints>'
            f'<tags><tag id="tagged"><obj_ref id="c"/></tag></tags></configuration><status>{states}</status></cib>')


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class CloneRestarts(Case):
    def tool(self, *words):
        return subprocess.run(words, env={**os.environ, "CIB_file": self.cib, "CIB_shadow_dir": self.folder.name}, capture_output=True, text=True,
                              timeout=DEADLINE, check=True).stdout

    def set_meta(self, clone, name, value):
        self.tool("crm_resource", "--meta", f"--resource={clone}", f"--set-parameter={name}", f"--parameter-value={value}")

    def set_standby(self, value):
        self.tool("crm_attribute", "--type=nodes", "--node=n3", "--name=standby", f"--update={value}")

    def interrupted(self):
        return set(re.findall(r"\* (?:Restart|Stop|Move) +(\w)-daemon", self.tool("crm_simulate", "--run", f"--xml-file={self.cib}")))

    def check(self, constraints, *meta, interleaved="", restarted=""):
        self.cib = self.write("cib.xml", cib(constraints))
        self.set_standby("on")
        self.tool("crm_simulate", "--simulate", f"--xml-file={self.cib}", f"--save-output={self.cib}")
        if meta:
            self.set_meta(*meta)
        snapshot = json.loads(run("snapshot", "--format=json", f"--pacemaker=cib:{self.cib}", "--corosync=off", "--haproxy=off").stdout)
        [steps] = [problem["steps"] for problem in snapshot["clusters"][0]["problems"] if problem["code"] == "node-standby"]
        *changes, repair = [step for step in steps if step["kind"] == "act"]
        self.assertEqual([step["arguments"] for step in changes], [["do", "set-meta", clone, "interleave", "true"] for clone in interleaved])
        self.assertEqual(repair["risk"], "stops" if interleaved or restarted else "low")
        self.assertEqual(re.findall(r"restarts (\w) on all nodes", repair["text"]), list(restarted))

        self.set_standby("off")
        self.assertEqual(self.interrupted(), {*interleaved, *restarted})
        for clone in interleaved:
            self.set_meta(clone, "interleave", "true")
        self.assertEqual(self.interrupted(), set(restarted))

    def test_interleaving_prevents_the_restart(self):
        self.check(order("a", "b"), interleaved="b")
        self.check(order("a", "b") + order("b", "c"), interleaved="bc")
        self.check(order("a", "b") + order("b", "c"), "b", "interleave", "true", interleaved="c")

    def test_nothing_is_changed_without_a_restart(self):
        for options in 'kind="Optional"', 'symmetrical="false"', 'require-all="false"':
            self.check(order("a", "b", options))
        self.check(order("a", "b") + ban("a", "n3"))
        self.check(order("a", "b"), "a", "clone-min", "1")
        self.check(order("a", "b"), "b", "is-managed", "false")

    def test_a_restart_is_announced_if_interleaving_would_stop_an_instance(self):
        self.check(order("a", "b") + ban("a", "n2"), restarted="b")
        by_tag = '<rsc_order id="by-tag"><resource_set id="set"><resource_ref id="tagged"/><resource_ref id="b"/></resource_set></rsc_order>'
        self.check(order("a", "b") + by_tag + ban("c", "n2"), restarted="b")

    def test_the_return_of_an_unfenced_dc_is_previewed_with_a_warning(self):
        self.cib = self.write("cib.xml", cib(order("a", "b")))
        self.tool("crm_simulate", "--simulate", f"--xml-file={self.cib}", f"--save-output={self.cib}")
        self.tool("cibadmin", "--modify", "--scope=status", '--xml-text=<node_state id="3" in_ccm="false" crmd="offline"/>')
        result = run("do", "pacemaker-start", "n3", "--preview", f"--pacemaker=cib:{self.cib}", "--corosync=off", "--haproxy=off")
        self.assertIn("n3 was not fenced", result.stdout, result.stderr)
        self.assertRegex(result.stdout, r"a-daemon:\d starts on n3")


if __name__ == "__main__":
    main()
