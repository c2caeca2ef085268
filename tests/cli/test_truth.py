#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a real cluster left behind, held against what truly happened there: events, report and replay."""

import bz2
import itertools
import json
import os
import re
import subprocess
import sys
import tarfile

sys.dont_write_bytecode = True
import cli_case  # noqa: E402
import truth  # noqa: E402

FIXTURES = os.path.join(os.path.dirname(os.path.realpath(__file__)), "..", "fixtures", "past")
ARCHIVE = os.path.join(FIXTURES, "cluster.tar.xz")
BEGIN = "2026-12-20T21:32:57Z"  # before it the cluster was built up
OF_RESOURCES = ("start", "stop", "promote", "demote")


class Truth(cli_case.Case):
    def setUp(self):
        super().setUp()
        self.truth = truth.read(os.path.join(FIXTURES, "truth.tsv"))

    def score(self, path, kinds=None):
        done = cli_case.run("events", path, "--format=json", f"--since={BEGIN}")
        self.assertEqual(done.returncode, 0, done.stderr)
        # Nobody outside of the cluster sees where a fence device is started.
        events = [event for event in json.loads(done.stdout)["events"]
                  if event["resource"] != "fencing" and (kinds is None or event["kind"] in kinds)]
        return truth.score([one for one in self.truth if kinds is None or one.kind in kinds], events)

    def unpack(self, name, *wanted):
        """A folder with what of the remains has one of these in its path."""
        folder = os.path.join(self.folder.name, name)
        with tarfile.open(ARCHIVE) as tar:
            tar.extractall(folder, [one for one in tar if one.isfile() and any(word in one.name for word in (*wanted, "corosync.conf"))])
        return folder

    def test_all_remains_tell_all_and_no_more(self):
        """A move, a resource disabled, a killed process, a clean stop, a power cut, a split, a full stop and a start, a standby."""
        score = self.score(ARCHIVE)
        self.assertEqual((score.missing, score.extra), ([], []), str(score))

    def test_the_page_of_a_report_has_each_incident_with_its_impact(self):
        page = cli_case.run("report", ARCHIVE, "--format=html").stdout
        self.assertRegex(page, r'(?s)class="summary">.*<h2>Services.*<h2>Incidents.*>node3 was lost[^\n]*>web-cache down for '
                         r'.*<h2>Planned maintenance.*<details><summary>Components')

    def test_a_report_and_its_incidents_tell_the_same_outages(self):
        """A node that was lost, and not the two that were stopped after it, took web-cache away, for as long as it truly was away."""
        report = json.loads(cli_case.run("report", ARCHIVE, "--since=2020-01-01", "--format=json").stdout)
        outages = [one for thing in report["things"] if thing["name"] == "web-cache" for one in thing["interruptions"] if one["cause"] == "node3 was lost"]
        incidents = json.loads(cli_case.run("incident", ARCHIVE, "--since=2020-01-01", "--format=json").stdout)["incidents"]
        missed = [one for incident in incidents if incident["what"].startswith("node3 was lost") for one in incident["missed"] if one["name"] == "web-cache"]
        self.assertEqual([(one["from"], one["ms"]) for one in outages], [(one["from"], one["ms"]) for one in missed])
        lost, = [one.at for one in self.truth if (one.kind, one.node) == ("node-lost", "node3")]
        back = min(one.at for one in self.truth if (one.kind, one.resource) == ("start", "web-cache") and one.at > lost)
        self.assertLess(abs(missed[0]["ms"] / 1000 - (back - lost)), 1)

    def test_links_follow_from_nodes(self):
        """No cable was pulled but those of the node that was cut off."""
        events = json.loads(cli_case.run("events", ARCHIVE, "--format=json", f"--since={BEGIN}").stdout)["events"]
        kinds = {event["id"]: event["kind"] for event in events}
        links = [event for event in events if event["kind"] in ("link-down", "link-up")]
        self.assertGreater(len(links), 10)
        self.assertEqual([event["text"] for event in links if kinds.get(event["cause"]) not in ("node-lost", "node-left", "node-joined", "link-down")], [])

    def test_logs_alone(self):
        score = self.score(self.unpack("logs", ".log"))
        self.assertEqual((score.missing, score.extra), ([], []), str(score))

    def test_inputs_alone(self):
        """They miss what a node did that was cut off, and tell a node when the next input was written."""
        score = self.score(self.unpack("inputs", "pengine"), OF_RESOURCES)
        self.assertEqual(score.extra, [], str(score))
        self.assertLessEqual({(one.node, one.resource) for one in score.missing}, {("node3", "web-cache"), ("node3", "web-ip")}, str(score))

    def test_some_nodes_tell_nothing_that_did_not_happen(self):
        for count, least in ((1, 0.5), (2, 0.8)):
            for nodes in itertools.combinations(("node1", "node2", "node3"), count):
                score = self.score(self.unpack("-".join(nodes), *(f"{node}/" for node in nodes)), OF_RESOURCES)
                self.assertEqual(score.extra, [], f"{nodes}: {score}")
                self.assertGreaterEqual(len(score.found), least * (len(score.found) + len(score.missing)), f"{nodes}: {score}")

    def test_a_report_has_the_nodes_that_were_lost(self):
        done = cli_case.run("report", ARCHIVE, "--format=json")
        self.assertEqual(done.returncode, 0, done.stderr)
        lost = [(thing["name"], truth.seconds(one["from"])) for thing in json.loads(done.stdout)["things"] if thing["kind"] == "node"
                for one in thing["interruptions"] if not one["planned"]]
        true = [(one.node, one.at) for one in self.truth if one.kind == "node-lost"]
        self.assertEqual([name for name, _ in sorted(lost)], [name for name, _ in sorted(true)])
        for (name, at), (_, truly) in zip(sorted(lost), sorted(true)):
            self.assertLess(abs(at - truly), 5, name)

    def test_replay_shows_where_all_ran(self):
        """At moments before which nothing had happened for a while."""
        times = [one.at for one in self.truth]
        moments = [after - 1 for before, after in zip(times, times[1:]) if after - before > 6]
        self.assertGreater(len(moments), 3)
        for at in moments:
            runs = {}
            for one in self.truth:
                if one.at < at and one.resource in ("mail", "batch", "web-ip") and one.kind in ("start", "stop"):
                    runs[one.resource] = one.node if one.kind == "start" else None
                elif one.at < at and one.kind == "node-lost":
                    runs = {resource: node for resource, node in runs.items() if node != one.node}
            shown = subprocess.run([cli_case.HOLTER, "replay", ARCHIVE, f"--at={truth.stamp(at)[:8]}"], stdin=subprocess.DEVNULL, capture_output=True,
                                   text=True, timeout=60, check=False, env={"TZ": "UTC", "LC_ALL": "C.UTF-8", "HOME": self.folder.name})
            for resource, node in runs.items():
                wanted = rf"(?m)^\s+\S\s+{resource}\s+" + (f"Started +{node}\\b" if node else r"Stopped\b")
                self.assertRegex(shown.stdout, wanted, f"{truth.stamp(at)} {shown.stderr}")


class Gap(cli_case.Case):
    def test_time_without_records_is_not_good_time(self):
        """Two inputs, 30 days apart, and one an hour later."""
        with tarfile.open(ARCHIVE) as tar:
            text = bz2.decompress(tar.extractfile("node1/pengine/pe-input-5.bz2").read()).decode()
        begin = int(re.search(r'execution-date="(\d+)"', text)[1])
        for number, after in enumerate((0, 30 * 86400, 30 * 86400 + 3600)):
            with open(os.path.join(self.folder.name, f"pe-input-{number}.bz2"), "wb") as out:
                out.write(bz2.compress(text.replace(f'execution-date="{begin}"', f'execution-date="{begin + after}"').encode()))
        report = json.loads(cli_case.run("report", self.folder.name, "--format=json", "--since=40d").stdout)
        self.assertEqual(len(report["not_recorded"]), 1, report["not_recorded"])
        for thing in report["things"]:
            self.assertLess(thing["recorded_ms"], 2 * 3600 * 1000, thing["name"])


if __name__ == "__main__":
    cli_case.main()
