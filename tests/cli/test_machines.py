#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Replays what the sources reported on the virtual machines (tests/machines). holter must report what the scenarios expect there."""

import calendar
import json
import os
import re
import shlex
import shutil
import sys
import time
from pathlib import Path

from cli_case import SOURCE, Case, main, run

sys.path.insert(0, os.path.join(SOURCE, "tests/machines"))
import declare  # noqa: E402

CAPTURES = Path(SOURCE, "tests/fixtures/machines")
LOGS = CAPTURES.with_name("machine-logs")
STAND_IN = """#!/bin/sh
here=$CAPTURE/${STAND_IN_HOST:-$NODE}
case "${0##*/} $*" in
"sh -c "*"@holter node"*) exec cat "$here/tools.txt" ;;
"sh -c "*/proc/1/mountinfo*) exec cat "$here/mounts.txt" ;;
"sh "*) exec /bin/sh "$@" ;;
crm_mon*)
    cat "$here/crm_mon.xml"
    exit "$(sed -n 's/.*<status code="\\([0-9]*\\)".*/\\1/p' "$here/crm_mon.xml")"
    ;;
"cibadmin "*--query*) exec cat "$here/cib.xml" ;;
"uname -n" | "crm_node --name") exec echo "${here##*/}" ;;
esac
exit 1
"""
TOOLS = ("sh", "uname", "crm_mon", "cibadmin", "crm_node", "crm_resource", "crm_simulate", "stonith_admin", "corosync-cmapctl", "journalctl",
         "tail")
CTIME = r"\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}"
DAY_S = 86400


def read_ctime(text):
    return calendar.timegm(time.strptime(text))


def move_times(text, taken_s, by_s):
    """The guests use UTC. Numbers close to the time of the capture are times."""
    iso = "%Y-%m-%d %H:%M:%S"
    text = re.sub(CTIME, lambda found: time.asctime(time.gmtime(read_ctime(found[0]) + by_s)), text)
    text = re.sub(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d",
                  lambda found: time.strftime(iso, time.gmtime(calendar.timegm(time.strptime(found[0], iso)) + by_s)), text)
    return re.sub(r'(?<=")\d{10}(?=")', lambda found: str(int(found[0]) + by_s * (abs(int(found[0]) - taken_s) < DAY_S)), text)


class Machines(Case):
    may_run_dmesg = True

    def setUp(self):
        super().setUp()
        os.chmod(self.write("stand-in", STAND_IN), 0o755)
        for tool in TOOLS:
            os.symlink("stand-in", f"{self.folder.name}/{tool}")
        os.symlink(os.path.abspath(f"{SOURCE}/tests/support/bin/ssh"), f"{self.folder.name}/ssh")

    def make_current(self, capture):
        """Returns a copy that was taken just now: what holter reports depends on the age of a failure or a fencing."""
        copy = Path(self.folder.name, capture)
        files = {path.relative_to(CAPTURES / capture): path.read_text(encoding="utf-8") for path in (CAPTURES / capture).glob("*/*")}
        taken_s = max(read_ctime(found) for text in files.values() for found in re.findall(CTIME, text))
        for name, text in files.items():
            if not self.may_run_dmesg:
                text = re.sub(r"(?s)(?<=@holter drbd-log\n).*?(?=\n@holter end)", "", text)
            (copy / name).parent.mkdir(parents=True, exist_ok=True)
            (copy / name).write_text(move_times(text, taken_s, int(time.time()) - taken_s), encoding="utf-8")
        return copy

    def check(self, capture, node, source, expected):
        copy = self.make_current(capture)
        done = run("snapshot", "--format=json", f"--pacemaker={source}", "--haproxy=off",
                   f"--corosync=exec:cat {shlex.quote(str(copy / node))}/corosync.txt",
                   env={"PATH": f"{self.folder.name}:{os.environ['PATH']}", "CAPTURE": str(copy), "NODE": node, "TZ": "UTC",
                        "XDG_RUNTIME_DIR": self.folder.name})
        problems = declare.read_problems(done.stdout)
        self.assertEqual(expected.find_mistakes(node, problems), [], "\n".join(["", *map(declare.describe, problems)]))

    def test_each_capture_from_each_node(self):
        views = sorted(CAPTURES.glob("*/node*"))
        self.assertTrue(views)
        for view in views:
            with self.subTest(capture=view.parent.name, node=view.name):
                self.check(view.parent.name, view.name, "local", declare.EXPECTED[view.parent.name])

    def check_over_ssh(self, capture, hosts, pattern):
        self.check(capture, hosts[0], "ssh:" + ",".join(hosts), declare.Expect(pattern))

    def test_a_split_brain_in_which_only_the_second_host_is_standalone(self):
        self.may_run_dmesg = False
        self.check_over_ssh("drbd-split-brain-connecting", ["node1", "node2"], "StandAlone.*split brain -> holter job recover data")

    def test_without_the_kernel_log_a_connecting_node_points_to_its_peer(self):
        self.may_run_dmesg = False
        self.check("drbd-split-brain-connecting", "node1", "local", declare.Expect("-> ssh node2 drbdadm status", lacks="after a split brain"))

    def test_an_sbd_disk_that_only_the_second_host_has_lost(self):
        self.check_over_ssh("sbd-disk-lost", ["node2", "node1"], "sbd cannot be read on node1")

    def test_a_slot_on_the_only_host_where_sbd_refuses_to_start(self):
        self.check_over_ssh("sbd-slot", ["node2"], "slot is not clear.* -> ssh node2 sbd -d /dev/disk/lab/sbd message node2 clear")

    def test_a_node_that_is_known_only_by_its_id_is_no_host(self):
        self.check("fence-race", "node2", "off", declare.Expect("if node 1 is definitely off.* -> corosync-cfgtool -s", lacks="ssh 1"))

    def events(self, scenario, *views):
        """Of the journals of a scenario, and of the CIBs in these views of captures."""
        past = Path(self.folder.name, "past")
        for log in (LOGS / scenario).glob("*/*"):
            (past / log.parent.name).mkdir(parents=True, exist_ok=True)
            shutil.copyfile(log, past / log.parent.name / log.name)
        for view in views:
            shutil.copyfile(CAPTURES / view / "cib.xml", past / Path(view).name / "cib.xml")
        done = run("events", past, "--format=json")
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)["events"]

    def test_a_unit_starts_and_stops_once_and_its_probe_is_no_failure(self):
        events = [event for event in self.events("failover", "drbd-standby/node1") if event["resource"] == "app"]
        self.assertEqual([(event["kind"], event["node"]) for event in events], [("start", "node1"), ("stop", "node1"), ("start", "node2")])

    def test_a_clean_stop_of_drbd_is_no_disk_failure(self):
        """Both logs have "disk( UpToDate -> Failed )"."""
        def report(scenario):
            log = (LOGS / scenario / "node1/messages").read_text(encoding="utf-8")
            self.assertIn("disk( UpToDate -> Failed )", log)
            return " ".join((run("events", LOGS / scenario).stdout + run("explain", stdin=log).stdout).split())
        self.assertNotRegex(report("failover"), "(?i)failed|unknown warnings")
        self.assertIn("DRBD's backing disk failed", report("drbd-disk"))

    def test_a_node_that_is_back_before_sbd_confirms_its_fencing_is_one_incident(self):
        events = self.events("fence-race")
        lost, fenced = ([event for event in events if event["kind"] == kind] for kind in ("node-lost", "fenced"))
        self.assertEqual([(event["node"], event["incident"]) for event in lost + fenced], [("node2", lost[0]["id"])] * 2)

    def test_drbd_adds_its_constraint_as_a_part_of_the_failover(self):
        events = self.events("hung-node")
        lost = next(event for event in events if event["kind"] == "node-lost")
        later = [event for event in events if event["time"] > lost["time"]]
        self.assertEqual({event["story"] for event in later}, {lost["id"]})
        page = run("incident", LOGS / "hung-node", lost["time"]).stdout
        cluster, operator = page.split("Cluster actions")[1].split("Operator actions")
        self.assertIn("drbd-fence-by-handler", cluster)
        self.assertNotIn("drbd-fence-by-handler", operator)

    def test_what_pacemaker_configures_itself_is_no_part_of_the_next_change(self):
        first = next(event for event in self.events("hung-node") if event["kind"] == "configuration")
        self.assertEqual(first["changed"].split()[:2], ["data-clone", "web"])


if __name__ == "__main__":
    declare.load_scenarios()
    main()
