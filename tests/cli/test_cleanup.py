#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What Pacemaker does after a cleanup. tests/lab/guests.py checks the same on a real cluster."""

import json
import re
import subprocess
import unittest

from cli_case import HOLTER, SOURCE, Case, have_scheduler, main, run
from do_case import MOVE, TOOL, Do
from recover_case import RUN, Recovery, node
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


class Starting(Recovery):
    """The start of db has failed on n1, and Pacemaker is trying it again there."""

    def setUp(self):
        super().setUp()
        self.started = node("n1", ("start", "no license"), "stop", "start")
        pending = self.started.replace('call-id="3"', 'call-id="-1"').replace('"0:0;1:3', '"-1:193;1:3').replace(
            f':3:0:{RUN}" rc-code="0" op-status="0"', f':3:0:{RUN}" rc-code="193" op-status="-1"')
        pending = re.sub('<lrm_rsc_op id="db_last_0" operation_key="db_stop_0".*?/>', "", pending)
        self.cluster("heartbeat:Dummy", pending, node("n2"), clone=False)

    def command(self, *words):
        return [HOLTER, "do", *words, *self.sources]

    def test_a_cleanup_waits_for_the_start(self):
        def end_start():
            self.assertEqual(self.get("acts"), "")
            self.change(self.started, node("n2"))
        self.then("--cleanup", node("n1", "start"), node("n2"))
        code, shown = self.talk(["cleanup", "db", "--yes"], ("step 1 of 2: wait for the pending operation of db on n1", "", end_start))
        self.assertEqual((code, self.get("acts")), (0, "n1: crm_resource --cleanup --resource=db\n"), shown)

    def test_only_if_it_covers_that_start(self):
        for words, waits in ("refresh db n1", True), ("node-cleanup n1", True), ("refresh db n2", False):
            shown = self.talk([*words.split(), "--preview"])[1]
            self.assertIn("re-probe", shown)
            self.assertEqual("wait for the pending operation" in shown, waits, shown)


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

    def test_a_probe_that_found_its_resource_running_is_no_failure(self):
        probed = ran("web", 1, task="monitor").replace("web_last_0", "web_last_failure_0").replace("1:1:0:a", "1:1:7:a")
        probed = probed.replace('op-digest="a"', 'op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"')  # that of no parameters
        path = self.write("cib.xml", cib(state(1, CUT + probed) + state(2), dummy("web"), '<rsc_location id="home" rsc="web" node="n1" score="1"/>'))
        shown = run("do", "refresh", "web", "--preview", f"--pacemaker=cib:{path}", "--corosync=off", "--haproxy=off").stdout
        self.assertIn("\nNo outage", shown)
        self.assertNotIn("web starts", shown)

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

    def test_a_refresh_unmanages_only_what_runs_a_guest_that_it_covers(self):
        for command, shield, guest in ("refresh rabbitmq-bundle node2", "rabbitmq-bundle", "rabbitmq-bundle-1"), ("refresh guest1", "vm1", "guest1"):
            with self.subTest(command):
                preview = self.preview(command)
                self.assertRegex(str(preview["steps"]), f"unmanage {shield}.*--refresh.*until {guest} has been probed.*delete-parameter=is-managed")
                self.assertEqual((preview["fencing"], preview["changes"]), ([], []))
        for command in "cleanup rabbitmq-bundle node2", "refresh vm1", "refresh remote1", "refresh":
            with self.subTest(command):
                preview = self.preview(command)
                self.assertNotIn("unmanage", str(preview["steps"]))
                self.assertEqual(preview["fencing"], [])

    def test_a_bundle_is_unmanaged_until_its_connection_is_probed(self):
        for command in "cleanup rabbitmq-bundle-0 node3", "cleanup rabbitmq", "node-cleanup node3", "cleanup", "fail-count reset rabbitmq-bundle":
            with self.subTest(command):
                preview = self.preview(command)
                self.assertRegex(str(preview["steps"]), "unmanage rabbitmq-bundle.*--cleanup.*until rabbitmq-bundle-0 is running.*delete-parameter=is-managed")
                self.assertEqual((preview["fencing"], preview["changes"]), ([], []))

    def test_the_refresh_of_a_replica_is_no_outage_and_leaves_no_member_behind(self):
        self.write("cib.xml", GALERA)
        for _ in "start", "promote":
            subprocess.run(["crm_simulate", f"--xml-file={self.cib}", "--simulate", "--in-place"], capture_output=True, check=True)
        shown = run("do", "refresh", "db", "n1", "--preview", f"--pacemaker=cib:{self.cib}", "--corosync=off", "--haproxy=off").stdout
        self.assertIn("No outage", shown)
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
