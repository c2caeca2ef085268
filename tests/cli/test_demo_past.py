#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The last days of the demo: a recording like each other, which the page and the console tell of."""

import datetime
import glob
import json
import re
import unittest

import cli_case
from cli_case import run, wait_until
from test_console import Terminal
from test_serve import Service


@unittest.skipUnless(cli_case.have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class DemoPast(Service):
    def test_it_is_a_recording_of_three_days(self):
        past = f"{self.folder.name}/past"
        made = run("demo", "--seed=3", f"--past={past}", timeout=300)
        self.assertEqual((made.returncode, made.stdout, made.stderr), (0, "", ""))
        again = run("demo", f"--past={past}")
        self.assertEqual((again.returncode, again.stderr), (1, f"holter: {past} already contains a recording\n"))
        events = json.loads(run("events", past, "--format=json").stdout)["events"]
        kinds = {event["kind"] for event in events}
        # Days of quiet make no time rough, and a lost node has its name wherever the time line begins.
        lately = json.loads(run("events", past, "--since=24h", "--format=json").stdout)["events"]
        self.assertEqual([event["text"] for event in lately], [event["text"] for event in events][-len(lately):])
        # Requests are counted by the minute.
        self.assertLessEqual(max(event["within_ms"] for event in events if event["kind"] != "clients-failed"), 5000)
        self.assertLessEqual({"node-lost", "fenced", "node-joined", "failure", "server-down", "server-up"}, kinds)
        report = json.loads(run("report", past, "--since=24h", "--format=json", "--pacemaker=off", "--corosync=off", "--haproxy=off").stdout)
        self.assertEqual(report["not_recorded"], [])
        sessions = {service["service"]: service["counts"] for service in report["sessions"]}
        self.assertNotIn(None, sessions["nova_api"])
        self.assertGreater(max(sessions["nova_api"]), 2 * min(sessions["nova_api"]), "a night is no day")

    def test_the_hana_demo_has_none(self):
        result = run("demo", "hana", f"--past={self.folder.name}/past")
        self.assertEqual((result.returncode, result.stdout), (1, ""))
        self.assertIn("the hana demo has no history", result.stderr)

    def test_the_reports_agree(self):
        past = f"{self.folder.name}/local"
        run("demo", f"--past={past}", timeout=300)
        things = json.loads(run("report", past, "--format=json").stdout)["things"]
        outages = {(thing["kind"], thing["name"]): thing["interruptions"] for thing in things}
        self.assertEqual(len(outages["resource", "redis"]), 2)
        self.assertEqual(outages["application", "Redis"], outages["resource", "redis"])
        failure, = (incident for incident in json.loads(run("incident", past, "--format=json").stdout)["incidents"]
                    if "galera failed" in incident["what"])
        self.assertRegex(run("incident", failure["from"], past).stdout,
                         r"Unknown state\. No service is known to have been down, but \d+ requests failed, not counting errors in sessions of \w+")
        handover = run("handover", f"--recordings={self.folder.name}", "--since=24h", "--pacemaker=off", "--corosync=off", "--haproxy=off")
        self.assertRegex(handover.stdout, "✗ .*monitor of galera failed")
        self.assertRegex(run("report", past, "--format=html").stdout, "(?s)<h2>Incidents.*monitor of galera failed")
        self.assertRegex(run("incident", past).stdout, r"was lost and fenced; .*\d+ services down for (about )?\d+s")
        incidents = json.loads(run("incident", past, "--format=json").stdout)["incidents"]
        for thing in things:
            listed = [each["ms"] for incident in incidents for each in incident["missed"] if (each["kind"], each["name"]) == ("backend", thing["name"])]
            if thing["kind"] == "service":
                self.assertAlmostEqual(sum(listed), thing["unplanned_ms"] + thing["planned_ms"], delta=3000, msg=thing["name"])
        self.assertAlmostEqual(outages["service", "redis"][-1]["ms"], outages["resource", "redis"][-1]["ms"], delta=6000)
        # Neither the standby nor an HAProxy that starts opens one for a server.
        self.assertEqual([incident["what"] for incident in incidents if re.match("server (mysql|redis)", incident["what"])], [])

    def test_the_page_tells_of_it(self):
        # The history is made at the lowest priority. Linux shares the CPUs by session, so the other
        # tests cannot starve it there; nor can the server, if it polls rarely.
        self.serve("--interval=2s", sources=["--demo"], own_session=True)
        wait_until(lambda: re.search("(?s)Traffic in the last 30 minutes.*Recent events.*was lost.*<span>Last 24 hours", self.ask("/")[2]))

    def test_it_goes_on_while_the_demo_runs(self):
        begun = datetime.datetime.now(datetime.timezone.utc).isoformat()
        terminal = Terminal("demo", "--event-every=2s", env={"XDG_RUNTIME_DIR": self.folder.name})
        self.addCleanup(terminal.close)

        def is_told(_):
            recordings = glob.glob(f"{self.folder.name}/*/*.rec")
            told = run("events", recordings[0].rpartition("/")[0], f"--since={begun}", "--format=json").stdout if recordings else ""
            return told != "" and any(event["time"] > begun for event in json.loads(told)["events"])
        terminal.read_until(is_told)

    def test_nobody_changes_the_configuration_where_it_meets_the_present(self):
        begun = datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
        terminal = Terminal("demo", "--event-every=0", env={"XDG_RUNTIME_DIR": self.folder.name})
        self.addCleanup(terminal.close)
        terminal.wait_for(b"3/3 online")
        terminal.press(b"7", b"was lost")
        past = glob.glob(f"{self.folder.name}/*/*.rec")[0].rpartition("/")[0]

        def lately():
            return json.loads(run("events", past, "--since=30m", "--format=json").stdout)
        # The last status of the past is older than an hour.
        terminal.read_until(lambda _: any(cover["to"] >= begun for cover in lately()["covered"]))
        self.assertEqual([event["text"] for event in lately()["events"] if event["kind"] == "configuration"], [])

    def test_the_key_for_the_past_opens_it(self):
        terminal = Terminal("demo", "--event-every=0", env={"XDG_RUNTIME_DIR": self.folder.name})
        self.addCleanup(terminal.close)
        terminal.wait_for(b"3/3 online")
        # The events have the past once the recording is whole.
        terminal.press(b"7", b"was lost")
        terminal.press(b"@1h\r", b"HISTORY", b"Earlier incidents", b"ended after")
        # Whether an incident with failed requests counts, too, depends on the time of day and the seed.
        terminal.read_until(lambda seen: re.search(rb"users were affected (\d times, last )?at \d\d:\d\d", seen))
        terminal.press(b"\x1b", b"DEMO")
        self.assertEqual(terminal.quit(), 0)


if __name__ == "__main__":
    cli_case.main()
