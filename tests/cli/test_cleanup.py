#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What Pacemaker does after a cleanup. tests/lab/guests.py checks the same on a real cluster."""

import json
import re
import subprocess
import unittest

from cli_case import SOURCE, Case, have_scheduler, main, run
from do_case import MOVE, TOOL, Do
from test_verdicts import CUT, cib, dummy, meta, ran, state

# After the cleanup, the scheduler has work for three queries, and then the probe has its result.
REPROBE = TOOL + f"""
case $* in *--live-check*) echo >>"$LAB/queries" ;; *) exec "$LAB/simulate" "$@" ;; esac
echo '<pacemaker-result><cluster_status><nodes/><resources/></cluster_status><actions>'
if [ "$(wc -l <"$LAB/queries")" -le 3 ]; then echo '{MOVE}'; else put failure <"$LAB/result"; fi
echo '</actions></pacemaker-result>'
"""
FAILURE = """<failures><failure op_key="vip_start_0" node="n1" exitstatus="error" exitreason="no such interface" exitcode="1" call="9" status="complete"
 last-rc-change="NOW" queued="0" exec="9" interval="0" task="start"/></failures>"""
GALERA = re.sub(r'<node id="(.)" uname="n."/>', r"""<node id="\1" uname="n\1"><instance_attributes id="a\1">
<nvpair id="score\1" name="master-galera" value="100"/></instance_attributes></node>""", cib(resources="""<bundle id="db">
<podman image="db" replicas="2" promoted-max="2"/><network control-port="3123"/><primitive id="galera" class="ocf" provider="heartbeat" type="galera">
<meta_attributes id="m"><nvpair id="target" name="container-attribute-target" value="host"/></meta_attributes></primitive></bundle>"""))


class Verification(Do):
    def clean_up(self, result):
        self.put("result", result)
        self.put("simulate", self.get("bin/crm_simulate"), 0o755)
        self.put("bin/crm_simulate", REPROBE, 0o755)
        return self.do("cleanup", "vip", "--yes")

    def test_it_waits_for_the_scheduler(self):
        done = self.clean_up("")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertGreater(self.get("calls").count("--live-check"), 3)

    def test_a_failure_that_returns_is_reported(self):
        done = self.clean_up(FAILURE)
        self.assertEqual(done.returncode, 3, done.stdout)
        self.assertIn("no such interface", done.stderr)


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Groups(Case):
    def preview(self, command, first="addresses", web=""):
        """The group's member v6 has failed and recovered, and web is ordered after `first`."""
        path = self.write("cib.xml", cib(state(1, CUT + ran("v4", 1) + ran("v6", 1) + ran("web", 1)) + state(2),
                                         f'<group id="addresses">{dummy("v4")}{dummy("v6")}</group>{dummy("web", web)}',
                                         f'<rsc_order id="order" first="{first}" then="web"/><rsc_location id="home" rsc="addresses" node="n1" score="1"/>'))
        for options in (), ("--op-inject=v6_monitor_10000@n1=7",):
            subprocess.run(["crm_simulate", f"--xml-file={path}", "--simulate", "--in-place", *options], capture_output=True, check=True)
        return run("do", *command.split(), "--preview", f"--pacemaker=cib:{path}", "--corosync=off", "--haproxy=off").stdout

    def test_what_is_ordered_after_a_reprobed_group_restarts(self):
        for command in "cleanup v6", "refresh v4":
            self.assertRegex(self.preview(command), r"\nShort outage: web is down(?s:.*)unmanage web first")

    def test_nothing_else_does(self):
        for shown in self.preview("cleanup v6 n2"), self.preview("cleanup v6", "v6"), self.preview("cleanup v6", web=meta("web", is_managed="false")):
            self.assertIn("\nNo outage", shown)
            self.assertNotIn("restarts web", shown)


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Guests(Case):
    def setUp(self):
        """The connection of a bundle's replica has failed, and has been recovered."""
        super().setUp()
        self.cib = self.write("cib.xml", "")
        subprocess.run(["crm_simulate", f"--xml-file={SOURCE}/tests/fixtures/cib/all-shapes.xml", "--simulate", f"--save-output={self.cib}",
                        "--op-inject=rabbitmq-bundle-0_monitor_30000@node3=1"], capture_output=True, check=True)

    def preview(self, command):
        done = run("do", *command.split(), "--preview", "--format=json", f"--pacemaker=cib:{self.cib}", "--corosync=off", "--haproxy=off")
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def test_the_preview_names_the_guests_that_are_fenced(self):
        for command, guests in (("refresh rabbitmq-bundle node2", ["rabbitmq-bundle-1"]), ("refresh guest1", ["guest1"]),
                                ("cleanup rabbitmq-bundle node2", []), ("refresh vm1", []), ("refresh remote1", []), ("refresh", [])):
            with self.subTest(command):
                preview = self.preview(command)
                self.assertEqual([fencing["node"].split()[0] for fencing in preview["fencing"]], guests)
                self.assertEqual("to avoid the restart, unmanage" in str(preview["warnings"]), bool(guests))

    def test_a_bundle_is_unmanaged_until_its_connection_is_probed(self):
        for command in "cleanup rabbitmq-bundle-0 node3", "cleanup rabbitmq", "node-cleanup node3", "cleanup", "fail-count reset rabbitmq-bundle":
            with self.subTest(command):
                preview = self.preview(command)
                self.assertRegex(str(preview["steps"]), "unmanage rabbitmq-bundle.*--cleanup.*until rabbitmq-bundle-0 is running.*delete-parameter=is-managed")
                self.assertEqual((preview["fencing"], preview["changes"]), ([], []))

    def test_the_restart_of_a_replica_is_an_outage_but_leaves_no_member_behind(self):
        self.write("cib.xml", GALERA)
        for _ in "start", "promote":
            subprocess.run(["crm_simulate", f"--xml-file={self.cib}", "--simulate", "--in-place"], capture_output=True, check=True)
        shown = run("do", "refresh", "db", "n1", "--preview", f"--pacemaker=cib:{self.cib}", "--corosync=off", "--haproxy=off").stdout
        self.assertIn("Short outage", shown)
        self.assertNotIn("cannot restart without", shown)
        self.assertEqual(re.findall(r"cannot restart without (\w+)", str(self.preview("standby n2")["warnings"])), ["n2"])

    def test_the_step_is_not_unattended(self):
        cluster = json.loads(run("status", "--format=json", f"--pacemaker=cib:{self.cib}", "--corosync=off", "--haproxy=off").stdout)["clusters"][0]
        steps = [step for problem in cluster["problems"] for step in problem["steps"] if "do cleanup rabbitmq-bundle-0" in str(step["command"])]
        self.assertEqual({(step["risk"], step["unattended"]) for step in steps}, {("stops", False)})
        self.assertNotIn("--cleanup -r rabbitmq-bundle", str(cluster["problems"]))

    def test_an_unmanaged_bundle_is_not_restarted(self):
        subprocess.run(["env", f"CIB_file={self.cib}", "crm_resource", "--resource=rabbitmq-bundle", "--meta", "--set-parameter=is-managed",
                        "--parameter-value=false"], capture_output=True, check=True)
        preview = self.preview("cleanup rabbitmq-bundle")
        self.assertEqual((preview["fencing"], preview["changes"], preview["warnings"]), ([], [], []))


if __name__ == "__main__":
    main()
