#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter diff: what is different between two states of a cluster, in words."""

import csv
import io
import json
import os
import subprocess

from cli_case import DEADLINE, main
import test_replay
from test_console import HOLTER, LAB

WELL, LOST = "20:26:40", "20:27:40"


class Diff(test_replay.Past):
    def diff(self, *args):
        return subprocess.run([HOLTER, "diff", *args], capture_output=True, text=True, timeout=DEADLINE, check=False,
                              env={**os.environ, **self.environment})

    def test_moments_of_a_past(self):
        result = self.diff(f"{self.past}@{WELL}", f"{self.past}@{LOST}")
        self.assertEqual(result.returncode, 1, result.stderr)
        self.assertIn("node2 was lost", result.stdout)
        result = self.diff(f"{self.past}@{WELL}", self.past)
        self.assertEqual((result.returncode, result.stderr), (0, ""), result.stdout)
        self.assertIn("No differences.", result.stdout)

    def test_forms(self):
        sides = (f"{self.past}@{WELL}", f"{self.past}@{LOST}")
        told = json.loads(self.diff(*sides, "--format=json").stdout)
        self.assertEqual(told["schema"], "holter-diff/1")
        self.assertEqual(told["after"]["time"], "2026-05-28T20:27:40Z")
        self.assertIn("node2", [each["subject"] for each in told["differences"]])
        rows = list(csv.DictReader(io.StringIO(self.diff(*sides, "--format=csv").stdout)))
        self.assertEqual([row["text"] for row in rows], [each["text"] for each in told["differences"]])
        self.assertIn("<!DOCTYPE html>", self.diff(*sides, "--format=html").stdout)

    def cibs(self, *changes):
        """What is different between a CIB and the same with these texts replaced."""
        with open(os.path.join(LAB, "healthy", "cib.xml"), encoding="utf-8") as file:
            before = after = file.read()
        for old, new in changes:
            self.assertIn(old, after)
            after = after.replace(old, new, 1)
        paths = []
        for name, text in (("old", before), ("new", after)):
            paths.append(os.path.join(self.folder.name, name, "cib.xml"))
            os.makedirs(os.path.dirname(paths[-1]), exist_ok=True)
            with open(paths[-1], "w", encoding="utf-8") as file:
                file.write(text)
        return self.diff(*paths)

    def test_a_secret_has_changed(self):
        """What it is and was nobody is told."""
        group = '<nvpair id="web-ip-params-mask" name="cidr_netmask" value="24"/>'
        secret = group.replace("web-ip-params-mask", "pw").replace("cidr_netmask", "password")
        with open(os.path.join(LAB, "healthy", "cib.xml"), encoding="utf-8") as file:
            text = file.read().replace(group, group + secret)
        paths = [os.path.join(self.folder.name, name) for name in ("old.xml", "new.xml")]
        for path, value in zip(paths, ("tulip", "orchid")):
            with open(path, "w", encoding="utf-8") as file:
                file.write(text.replace(secret, secret.replace("24", value)))
        result = self.diff(*paths)
        self.assertEqual((result.returncode, result.stdout.split("\n\n")[1]), (1, "◆ password of web-ip changed\n"), result.stderr)
        with open(paths[1], "w", encoding="utf-8") as file:
            file.write(text.replace(secret, secret.replace("24", "******")))
        self.assertEqual(self.diff(*paths).returncode, 0, "nobody knows what a recording has hidden")

    def test_a_secret_that_only_one_of_them_knows(self):
        """Before a resource has run, nobody knows what its agent calls private."""
        start = 'operation_key="web-ip_start_0"'
        private = (start, f'op-secure-params=" cidr_netmask " {start}')
        value = 'name="cidr_netmask" value="24"'
        old, new = (os.path.join(self.folder.name, side, "cib.xml") for side in ("old", "new"))
        for result in (self.cibs(private), self.diff(new, old)):
            self.assertEqual((result.returncode, result.stderr), (0, ""), result.stdout)
        for result in (self.cibs(private, (value, value.replace("24", "25"))), self.diff(new, old)):
            self.assertEqual(result.stdout.split("\n\n")[1], "◆ cidr_netmask of web-ip changed\n", result.stderr)

    def test_a_setting_is_told_once(self):
        """Pacemaker's status has it, too."""
        result = self.cibs(('name="stonith-enabled" value="true"', 'name="stonith-enabled" value="false"'))
        self.assertEqual(result.returncode, 1, result.stderr)
        self.assertEqual(result.stdout.splitlines()[3:], ['▲ stonith-enabled set to "false" (was "true")'])

    def test_settings_are_told_as_in_events(self):
        """With what was there before. What came with a resource is not told besides."""
        added = ('<rsc_location id="off-node3" rsc="mail" node="node3" score="-INFINITY"/>',
                 '<primitive id="extra" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="em">'
                 '<nvpair id="et" name="priority" value="5"/></meta_attributes></primitive>')
        result = self.cibs(('name="ip" value="10.77.0.100"', 'name="ip" value="10.77.0.101"'),
                           ('<op id="mail-monitor" name="monitor" interval="10s"', '<op id="mail-monitor" name="monitor" interval="30s"'),
                           ('<nvpair id="node3-attributes-room" name="room" value="1"/>',
                            '<nvpair id="n3s" name="standby" value="on"/>'),
                           ('with-rsc="haproxy-clone" score="INFINITY"', 'with-rsc="haproxy-clone" score="100"'),
                           ("</resources>", added[1] + "</resources>"), ("</constraints>", added[0] + "</constraints>"))
        self.assertEqual(result.stdout.splitlines()[3:], [
            '▲ standby of node3 set to "on"',
            '◆ ip of web-ip set to "10.77.0.101" (was "10.77.0.100")',
            '◆ interval of monitor of mail set to "30s" (was "10s")',
            "◆ primitive extra added (agent ocf:pacemaker:Dummy)",
            '◆ score of constraint web-with-haproxy set to "100" (was "INFINITY")',
            "▲ constraint off-node3 added (resource mail, node node3, score -INFINITY)",
            '◆ room of node3 deleted (was "1")'], result.stderr)

    def test_the_heartbeat_of_an_agent_is_no_difference(self):
        """HANA's writes the time of each monitor down: by node, or in a scale-out cluster by site."""
        beat = '<nvpair id="beat" name="{}" value="1797750060"/>'
        by_node = f'<node id="1" uname="node1"><instance_attributes id="i">{beat.format("lpa_prd_lpt")}</instance_attributes>'
        by_site = '<cluster_property_set id="cib-bootstrap-options">' + beat.format("hana_prd_site_lpt_EAST")
        written = ('cib-last-written="', 'cib-last-written="Fri '), ('update-client="', 'update-client="crm_attribute" was="')
        for old, new in ('<node id="1" uname="node1">', by_node), ('<cluster_property_set id="cib-bootstrap-options">', by_site):
            result = self.cibs((old, new), *written)
            self.assertIn("No differences.", result.stdout, result.stderr)

    def test_snapshots(self):
        paths = []
        for name in ("healthy", "node-unclean"):
            paths.append(os.path.join(self.folder.name, f"{name}.json"))
            sources = [f"--{key}=file:{LAB}/{name}/{file}"
                       for key, file in (("pacemaker", "crm_mon.xml"), ("corosync", "corosync.txt"), ("haproxy", "haproxy.txt"))]
            subprocess.run([HOLTER, "snapshot", *sources, "--format=json", f"--output={paths[-1]}"], check=False, timeout=DEADLINE,
                           env={**os.environ, **self.environment})
        result = self.diff(paths[0], paths[0])
        self.assertEqual((result.returncode, result.stderr), (0, ""), result.stdout)
        result = self.diff(*paths)
        self.assertEqual(result.returncode, 1, result.stderr)
        self.assertRegex(result.stdout, r"node\d was lost")

    def test_a_snapshot_and_what_it_was_made_of(self):
        """Failures and fencings are the same ones in both."""
        path = os.path.join(self.folder.name, "snapshot.json")
        for name in ("failed-start", "fencing-failed", "fence-history"):
            status = f"{LAB}/{name}/crm_mon.xml"
            subprocess.run([HOLTER, "snapshot", f"--pacemaker=file:{status}", "--corosync=off", "--haproxy=off", "--format=json",
                            f"--output={path}"], check=False, timeout=DEADLINE, env={**os.environ, **self.environment})
            for sides in ((path, status), (status, path)):
                result = self.diff(*sides)
                self.assertIn("No differences.", result.stdout, name + result.stderr)

    def test_trouble(self):
        for args, words in (((self.past,), "diff compares two states"), ((self.past, "/no/such/file"), "/no/such/file"),
                            ((self.past, f"{self.past}@10h"), "begins at"), ((self.past, f"{self.past}@noon"), "noon")):
            result = self.diff(*args)
            self.assertEqual((result.returncode, result.stdout), (2, ""))
            self.assertIn(words, result.stderr)


if __name__ == "__main__":
    main()
