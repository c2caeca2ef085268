#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter config: effective values and their origin, constraints in words, dependency trees."""

import glob
import json
import os
import re
import subprocess
import unittest
import xml.etree.ElementTree as ET

from cli_case import SOURCE, Case, have_scheduler, main, run

CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="7" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o1" name="symmetric-cluster" value="ture"/>
<nvpair id="o2" name="fencing-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"><instance_attributes id="n"><nvpair id="n-site" name="site" value="east"/></instance_attributes></node></nodes>
<resources><template id="address" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="t"><nvpair id="t1" name="cidr_netmask" value="24"/></instance_attributes>
<operations><op id="t-stop" name="stop" interval="0" timeout="40s"/></operations></template>
<group id="web"><meta_attributes id="w"><nvpair id="w1" name="migration-threshold" value="3"/></meta_attributes>
<primitive id="vip" template="address"><instance_attributes id="v"><nvpair id="v1" name="ip" value="192.0.2.1"/></instance_attributes>
<instance_attributes id="vw" score="9"><rule id="vr" score="0"><expression id="ve" attribute="site" operation="eq" value="west"/></rule>
<nvpair id="v2" name="ip" value="192.0.2.2"/></instance_attributes>
<operations><op id="v-monitor" name="monitor" interval="10s"/></operations></primitive>
<primitive id="nginx" class="ocf" provider="pacemaker" type="Dummy"/></group>
<clone id="db-clone"><meta_attributes id="d"><nvpair id="d1" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>
<primitive id="disk" class="ocf" provider="pacemaker" type="Dummy"/>
<primitive id="ipmi" class="stonith" type="fence_ipmilan"><instance_attributes id="f"><nvpair id="f1" name="password" value="hunter2"/>
</instance_attributes></primitive></resources>
<constraints><rsc_order id="db-first" first="db-clone" first-action="promote" then="web" then-action="start"/>
<rsc_colocation id="near-db" rsc="web" with-rsc="db-clone" with-rsc-role="Promoted" score="100"/>
<rsc_order id="in-turn"><resource_set id="s"><resource_ref id="disk"/><resource_ref id="db-clone"/></resource_set></rsc_order>
<rsc_colocation id="cycle" rsc="disk" with-rsc="web" score="-INFINITY"/>
<rsc_location id="office" rsc-pattern="^we"><rule id="r" score="50"><date_expression id="de" operation="date_spec">
<date_spec id="ds" hours="9-16"/></date_expression><expression id="e" attribute="#uname" operation="ne" value="n1"/></rule></rsc_location>
</constraints><fencing-topology><fencing-level id="l1" index="1" target="n1" devices="ipmi"/></fencing-topology>
<rsc_defaults><meta_attributes id="r1"><nvpair id="r2" name="resource-stickiness" value="100"/></meta_attributes>
<meta_attributes id="r3" score="9"><rule id="r4" score="0"><rsc_expression id="r5" class="ocf" provider="heartbeat" type="IPaddr2"/></rule>
<nvpair id="r6" name="resource-stickiness" value="5"/></meta_attributes></rsc_defaults>
<op_defaults><meta_attributes id="p1"><rule id="p2" score="0"><op_expression id="p3" name="monitor"/></rule>
<nvpair id="p4" name="timeout" value="33s"/></meta_attributes></op_defaults></configuration><status/></cib>"""
ENV = {"PATH": os.environ["PATH"] + ":/usr/sbin"}


class Configuration(Case):
    def setUp(self):
        super().setUp()
        self.path = self.write("cib.xml", CIB)

    def config(self, *words):
        done = run("config", *words, self.path)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def test_a_value_names_its_origin(self):
        text = self.config("vip")
        for line in ("ip=192.0.2.2  (if site eq west)", "ip=192.0.2.1\n", "cidr_netmask=24  (from address)", "migration-threshold=3  (from web)",
                     "resource-stickiness=5  (from rsc_defaults if agent is ocf:heartbeat:IPaddr2)", "target-role=Started  (by default)",
                     "monitor interval=10s timeout=33s  (timeout from op_defaults if operation is monitor)",
                     "stop timeout=40s  (timeout from address)", "start timeout=20s  (timeout by default)"):
            self.assertIn(line, text)
        self.assertNotIn("resource-stickiness=100", text)

    def test_a_property_that_pacemaker_ignores_is_marked(self):
        text = self.config("properties")
        for line in ("symmetric-cluster=ture  (not in effect)", "symmetric-cluster=true  (by default)",
                     "fencing-enabled=false  (not in effect)", "stonith-enabled=true  (by default)"):
            self.assertIn(line, text)

    def test_constraints_are_in_words(self):
        self.assertEqual(self.config("constraints").splitlines()[3:], [
            "  location     ^we where date matches hours=9-16 and #uname ne n1, score 50  (office)",
            "  colocation   web with Promoted db-clone, score 100  (near-db)",
            "  colocation   disk with web, score -INFINITY  (cycle)",
            "  order        promote db-clone then start web  (db-first)",
            "  order        {disk db-clone}  (in-turn)"])

    def test_the_tree_follows_groups_sets_and_ends_in_a_cycle(self):
        text = self.config("nginx")
        self.assertIn("(office)", text)
        self.assertIn("""
  ├─ vip  (group web)
  └─ db-clone  (order promote then start; colocation with Promoted, score 100)
     └─ disk  (order)
        └─ web  (anti-colocation)
""", text)
        tree = json.loads(self.config("disk", "--format=json"))["needed_by"]
        self.assertEqual([(item["resource"], item["depth"], item["constraints"]) for item in tree], [
            ("db-clone", 0, ["in-turn"]), ("web", 1, ["db-first", "near-db"]), ("disk", 2, ["cycle"])])

    def test_fencing_has_its_levels_and_no_secret(self):
        self.assertIn("level 1      n1 by ipmi", self.config("fencing"))
        for text in self.config(), self.config("ipmi"), self.config("--format=json"):
            self.assertIn("******", text)
            self.assertNotIn("hunter2", text)

    def test_each_json_key_is_documented(self):
        def keys(value):
            if isinstance(value, dict):
                return set(value) | keys(list(value.values()))
            return set().union(*map(keys, value)) if isinstance(value, list) else set()

        with open(os.path.join(SOURCE, "doc", "formats", "holter-config-1.md"), encoding="utf-8") as file:
            documented = set(re.findall(r"\w+", file.read()))
        found = keys([json.loads(self.config(*name, "--format=json")) for name in ([], ["web"])])
        self.assertLessEqual({"depth", "origin", "devices"}, found)
        self.assertEqual(found - documented, set())

    def test_mistakes(self):
        done = run("config", "ngnix", self.path)
        self.assertEqual((done.returncode, done.stderr), (1, "holter: ngnix is not in the configuration; did you mean nginx?\n"))
        self.assertEqual(run("config", "missing.xml").returncode, 2)

    def test_a_source_is_read_like_a_file(self):
        done = run("config", "vip", f"--pacemaker=cib:{self.path}")
        self.assertEqual(done.stdout.splitlines()[1:], self.config("vip").splitlines()[1:])
        self.assertIn("IPaddr2", done.stdout)

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed")
    def test_pacemaker_finds_the_same_meta_attributes(self):
        for resource in json.loads(self.config("--format=json"))["resources"]:
            for value in resource["meta"]:
                if resource["id"] in ("vip", "nginx", "disk") and value["origin"] != "builtin":
                    done = subprocess.run(["crm_resource", "--meta", "-r", resource["id"], "-g", value["name"]], env={**ENV, "CIB_file": self.path},
                                          capture_output=True, text=True, check=True)
                    self.assertEqual(done.stdout.strip(), value["value"], (resource["id"], value))

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed")
    def test_each_property_of_the_installed_pacemaker_is_known(self):
        def ask(*words):
            return subprocess.run(words, env=ENV, capture_output=True, text=True, check=False).stdout

        # Since Pacemaker 2.1.8 a tool lists them.
        texts = [ask("crm_attribute", "--list-options=cluster", "--all", "--output-as=xml")]
        if "<parameter " not in texts[0]:
            texts = [ask(path, "metadata") for name in ("schedulerd", "controld") for path in glob.glob(f"/usr/lib*/pacemaker/pacemaker-{name}")]
        if not texts:
            self.skipTest("only this Pacemaker's daemons list the properties, and they are not installed")
        parameters = [each for text in texts for each in ET.fromstring(text).iter("parameter")]
        self.assertGreater(len(parameters), 40)
        features = re.search(r'crm_feature_set="([^"]*)"', ask("cibadmin", "--empty"))[1]
        self.path = self.write("cib.xml", f'<cib crm_feature_set="{features}"><configuration><crm_config/></configuration></cib>')
        defaults = {each["name"]: each["value"] for each in json.loads(self.config("--format=json"))["properties"]}
        for parameter in parameters:
            name = parameter.get("name")
            if name in defaults:
                self.assertEqual(defaults[name].lower(), parameter.find("content").get("default").lower(), name)
            else:
                self.config(name)

    def test_every_shape_can_be_shown(self):
        self.path = os.path.join(SOURCE, "tests/fixtures/cib/all-shapes.xml")
        ids = {each.get("id") for each in ET.parse(self.path).find("configuration/constraints")}
        self.assertEqual({each["id"] for each in json.loads(self.config("--format=json"))["constraints"]}, ids)
        self.assertEqual(set(re.findall(r"\((\S+)\)$", self.config("constraints"), re.M)), ids)


if __name__ == "__main__":
    main()
