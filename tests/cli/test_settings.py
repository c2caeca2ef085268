#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The commands that change the configuration, with Pacemaker's own tools on a CIB file."""

import os
import re
import subprocess
import unittest
import urllib.parse
import xml.etree.ElementTree as ET

from cli_case import Case, have_scheduler, main, run

# No node is online, so the scheduler has nothing to do, whatever is changed.
CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o1" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"><instance_attributes id="nodes-1"><nvpair id="nodes-1-site" name="site" value="east"/></instance_attributes></node></nodes>
<resources><primitive id="mail" class="ocf" provider="pacemaker" type="Dummy"><operations id="mail-operations">
<op id="mail-deep" name="monitor" interval="60s" start-delay="5s" description="a &quot;deep&quot; &amp; slow check">
<instance_attributes id="mail-deep-set"><nvpair id="mail-deep-level" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes></op>
<op id="mail-quick" name="monitor" interval="10s"/></operations></primitive>
<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
<constraints><rsc_location id="office-hours" rsc="mail" resource-discovery="always"><rule id="r1" score="50" boolean-op="or">
<date_expression id="d1" operation="date_spec"><date_spec id="d2" hours="9-16" weekdays="1-5"/></date_expression>
<rule id="r2" score="0"><expression id="e1" attribute="site" operation="ne" value="&lt;west&gt;"/></rule></rule></rsc_location>
<rsc_colocation id="together" score="10" influence="false"><resource_set id="s1" sequential="false"><resource_ref id="mail"/>
<resource_ref id="web"/></resource_set></rsc_colocation>
<rsc_location id="drbd-fence-by-handler-r0-web" rsc="web"><rule id="r3" role="Master" score="-INFINITY">
<expression id="e2" attribute="#uname" operation="ne" value="n1"/></rule></rsc_location></constraints></configuration><status/></cib>"""


def canonical(element):
    """Without the order of elements, and without the empty lists that a deletion leaves."""
    children = sorted(filter(None, map(canonical, element)))
    if not children and element.tag in ("operations", "meta_attributes"):
        return None
    return element.tag, sorted(element.attrib.items()), children


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed")
class Settings(Case):
    def setUp(self):
        super().setUp()
        self.path = self.write("cib.xml", CIB)
        self.env = {"CIB_file": self.path, "XDG_STATE_HOME": self.folder.name, "PATH": os.environ["PATH"] + ":/usr/sbin"}

    def do(self, *words):
        return run("do", *words, "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.env)

    def configuration(self):
        return ET.parse(self.path).getroot().find("configuration")

    def undo(self):
        """Runs the steps that the journal has for its last action."""
        folder = os.path.join(self.folder.name, "holter")
        name, = (name for name in os.listdir(folder) if re.fullmatch(r"journal-[^.]+", name))
        with open(os.path.join(folder, name), encoding="utf-8") as file:
            entry = file.read().split("\nentry\t")[-1]
        for line in re.findall(r"^tool\t[^\t]*\t(.*)", entry, re.M):
            subprocess.run([urllib.parse.unquote(word) for word in line.split("\t")], env=self.env, check=True, capture_output=True)

    def test_a_change_is_made_and_its_undo_restores_everything(self):
        before = canonical(self.configuration())
        for line, target, xpath, count in (
                ("set-meta web resource-stickiness -INFINITY", "web", ".//primitive[@id='web']/meta_attributes/nvpair[@value='-INFINITY']", 1),
                ("set-operation mail monitor:1min timeout=90s", "mail", ".//op[@timeout='90s'][@start-delay='5s']//nvpair", 1),
                ("set-operation mail stop timeout=2min", "mail", ".//operations[@id='mail-operations']/op[@name='stop']", 1),
                ("set-operation web monitor:5s enabled=yes", "web", ".//op[@interval='5s'][@enabled='true']", 1),
                ("delete-operation mail mail-deep", "mail", ".//op[@id='mail-deep']", 0),
                ("delete-attribute n1 site", "n1", ".//node//nvpair", 0),
                ("delete-constraint office-hours", "office-hours", ".//rsc_location[@id='office-hours']", 0),
                ("delete-constraint together", "together", ".//rsc_colocation", 0)):
            with self.subTest(line):
                done = self.do(*line.split(), f"--yes={target}")
                self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
                self.assertEqual(len(self.configuration().findall(xpath)), count)
                self.undo()
                self.assertEqual(canonical(self.configuration()), before)

    def test_the_fencing_constraint_of_drbd_is_a_risk_to_data(self):
        done = self.do("delete-constraint", "drbd-fence-by-handler-r0-web", "--yes")
        self.assertEqual(done.returncode, 1)
        self.assertIn("DATA LOSS", done.stdout)
        self.assertIn("can destroy data", done.stderr)

    @unittest.skipUnless(os.path.exists("/usr/lib/ocf/resource.d/pacemaker/Dummy"), "the resource agents are not installed")
    def test_the_agent_is_asked_for_its_actions_and_timeouts(self):
        self.assertIn("advises at least 20s for stop", self.do("set-operation", "web", "stop", "timeout=5s", "--yes").stderr)
        self.assertIn("has no action promote", self.do("set-operation", "web", "promote", "timeout=5s", "--yes").stderr)

    def test_an_operation_is_never_written_back_with_a_mask(self):
        self.write("cib.xml", CIB.replace('id="mail-quick"', 'id="mail-quick" description="logs in with password=hunter2"'))
        self.assertIn("has a secret", self.do("set-operation", "mail", "mail-quick", "timeout=90s", "--yes=mail").stderr)
        self.assertIn("not possible: the previous value is a secret", self.do("delete-operation", "mail", "mail-quick", "--preview").stdout)

    def test_turning_off_watchdog_fencing_is_warned_of(self):
        self.write("cib.xml", CIB.replace('<nvpair id="o1"', '<nvpair id="o2" name="stonith-watchdog-timeout" value="10s"/><nvpair id="o1"'))
        for words in (["set-property", "stonith-watchdog-timeout", "0"], ["delete-property", "stonith-watchdog-timeout"]):
            self.assertIn("not confirmed: this turns off watchdog fencing", self.do(*words, "--yes").stderr)

    def test_what_describes_the_cluster_is_not_deleted_in_passing(self):
        pairs = '<nvpair id="o2" name="cluster-name" value="shop"/><nvpair id="o3" name="have-watchdog" value="true"/>'
        self.write("cib.xml", CIB.replace('<nvpair id="o1"', pairs + '<nvpair id="o1"'))
        for line, says in (("delete-property have-watchdog", "Pacemaker maintains have-watchdog itself"),
                           ("delete-property have-watchdog --force", "not confirmed: unless have-watchdog is true"),
                           ("delete-property cluster-name", "will no longer find shop"),
                           ("set-property cluster-name mall", "will no longer find shop")):
            self.assertIn(says, self.do(*line.split(), "--yes").stderr)
        self.assertEqual(len(self.configuration().findall("crm_config//nvpair")), 3)

    def test_an_undo_that_passes_over_the_last_action_must_name_its_target(self):
        def undo(yes):
            return run("undo", yes, "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.env)

        self.write("cib.xml", CIB.replace('<nvpair id="nodes-1-site"', '<nvpair id="p" name="password" value="x"/><nvpair id="nodes-1-site"'))
        for line in ("set-meta web priority 1 --yes=web", "delete-attribute n1 password --yes=n1", "set-meta mail priority 1 --yes=mail"):
            self.assertEqual(self.do(*line.split()).returncode, 0, line)
        self.assertEqual(undo("--yes").returncode, 0)
        refused = undo("--yes")
        self.assertEqual(refused.returncode, 1)
        self.assertIn('your last action, "delete password of n1", cannot be undone', refused.stderr)
        self.assertEqual(undo("--yes=web").returncode, 0)
        self.assertEqual(self.configuration().findall(".//nvpair[@name='priority']"), [])

    def test_read_only_changes_nothing(self):
        for line, target in (("set-meta web priority 1", "web"), ("set-operation mail stop timeout=2min", "mail"),
                             ("set-property batch-limit 1", ""), ("set-attribute n1 site west", "n1"),
                             ("delete-constraint together", "together"), ("resource-maintenance on web", "web")):
            done = self.do(*line.split(), f"--yes={target}" if target else "--yes", "--read-only")
            self.assertEqual((done.returncode, "read-only" in done.stderr), (1, True), line + done.stderr)
        with open(self.path, encoding="utf-8") as file:
            self.assertEqual(file.read(), CIB)


if __name__ == "__main__":
    main()
