#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The recorder's own diagnosis is what replay, report and incident show."""

import json
import os
import subprocess
import time

import cli_case
from cli_case import holter_argv, wait_until
from test_console import Terminal
from test_replay import BEGIN, segment
from test_serve import Service

START, SOURCE, DOCUMENT, MARK, LOST, BACK, NUMBERS, GAP = 1, 2, 3, 4, 6, 7, 8, 12
OK = "holter-diagnosis 1\ncluster\tok\n"


def haproxy(second, state="UP"):
    return (DOCUMENT, second, 1, f"# pxname,svname,since,status,weight,act,type\nweb,a,{BEGIN},{state},1,1,2\nweb,BACKEND,{BEGIN},{state},1,1,1\n")


def down(second, code="unit-down", says="stopped", fault="stopped", hop="unit"):
    return (DOCUMENT, second, 2, f"holter-diagnosis 1\ncluster\tcritical\nproblem\t{code}\nsubject\tshop\nseverity\tcritical\nabout\tbackend\tweb\t\tweb\n"
            f"name\tshop\nverb\tis\nsays\t{says}\nservice\tweb\nstate\tdown\nseverity\tcritical\nhop\t{hop}\nfault\t{fault}\ncause\t0\n")


def up(second):
    return (DOCUMENT, second, 2, OK)


def closed(second):
    """As the recorder has a backend in maintenance."""
    return (DOCUMENT, second, 2, OK + "service\tweb\nstate\tdown\n")


class Diagnosed(Service):
    def setUp(self):
        super().setUp()
        self.recording = os.path.join(self.folder.name, "local")

    def record(self, *records, start=0, end=300):
        marks = [(MARK, second, 0, "") for second in range(start + 60, end + 1, 60)]
        records = [(START, start, 0, f"begun {start}\n"), (SOURCE, start, 1, "haproxy haproxy:lb"), (SOURCE, start, 2, "diagnosis diagnosis"),
                   haproxy(start), *sorted([*records, *marks], key=lambda record: record[1])]
        os.makedirs(self.recording, exist_ok=True)
        path = os.path.join(self.recording, f"{len(os.listdir(self.recording)) + 1:08}-20260528T202640Z.rec")
        with open(path, "wb") as file:
            file.write(segment(*((*record[:3], record[3].encode()) for record in records)))
        return path

    def at(self, second):
        return time.strftime("--at=%FT%TZ", time.gmtime(BEGIN + second))

    def replay(self, *words):
        return " ".join(cli_case.run("replay", self.recording, *words).stdout.split())

    def outages(self):
        """The seconds and the cause of each, on which report and incident must agree."""
        report, listed = (json.loads(cli_case.run(command, self.recording, "--format=json", "--since=3d").stdout) for command in ("report", "incident"))
        found = [(each["ms"] // 1000, each["cause"]) for thing in report["things"] for each in thing["interruptions"]]
        self.assertEqual([(each["ms"] // 1000, each["cause"]) for incident in listed["incidents"] for each in incident["missed"]], found)
        return found


class RecordedDiagnosis(Diagnosed):
    def test_a_killed_recorder_leaves_a_problem_that_only_counters_show(self):
        stats = self.write("stats.csv", "# pxname,svname,scur,slim,status,type,\nweb,FRONTEND,97,100,OPEN,0,\n")
        self.assertIn("[sessions-near-limit]", cli_case.run("snapshot", f"--haproxy=file:{stats}").stdout)
        with subprocess.Popen(holter_argv("record", f"--recordings={self.folder.name}", f"--haproxy=file:{stats}"),
                              env={"PATH": os.environ["PATH"], "HOME": self.folder.name}, stderr=subprocess.DEVNULL) as recorder:
            try:
                wait_until(lambda: "[sessions-near-limit]" in self.replay(), process=recorder)
            finally:
                recorder.kill()
        self.assertRegex(self.replay(), r"WARNING: .*97.*\[sessions-near-limit\]")

    def test_an_outage_that_no_document_shows(self):
        self.record(up(0), down(100), up(130))
        self.assertEqual([self.replay(self.at(second)).split()[1] for second in (99, 100, 129, 130)], ["OK:", "CRITICAL:", "CRITICAL:", "OK:"])
        self.assertEqual(self.outages(), [(30, "shop is stopped")])
        terminal = Terminal("replay", self.recording, self.at(110), env={"XDG_RUNTIME_DIR": self.folder.name, "XDG_STATE_HOME": self.folder.name})
        self.addCleanup(terminal.close)
        terminal.wait_for(b"shop is stopped")

    def test_such_an_outage_continues_under_another_cause(self):
        self.record(down(100), down(110, "vip-unreachable", "unreachable"), up(200))
        self.assertEqual(self.outages(), [(100, "shop is unreachable")])

    def test_such_an_outage_counts_before_and_after_a_restart_that_does_not_help(self):
        self.record(down(100), haproxy(120, "DOWN"), haproxy(125), up(160))
        self.assertEqual(self.outages(), [(60, "shop is stopped")])

    def summary(self):
        """The seconds of each outage and whether it is planned and over; and the seconds of each incident."""
        report, listed = (json.loads(cli_case.run(command, self.recording, "--format=json").stdout) for command in ("report", "incident"))
        return ([(each["ms"] // 1000, each["planned"], each["over"]) for thing in report["things"] for each in thing["interruptions"]],
                [sum(each["ms"] for each in incident["missed"]) // 1000 for incident in listed["incidents"]])

    def test_such_an_outage_and_a_late_restart_are_one_incident_that_is_not_over(self):
        self.record(down(10), haproxy(120, "DOWN"), haproxy(125))
        self.assertEqual(self.summary(), ([(290, False, False)], [290]))

    def test_such_an_outage_leaves_planned_work_planned(self):
        self.record(down(90), haproxy(100, "MAINT"), haproxy(130), up(134))
        self.assertEqual(self.summary(), ([(10, False, True), (30, True, True), (4, False, True)], [14, 30]))

    def test_a_long_one_before_planned_work_is_an_unplanned_incident(self):
        self.record(down(10), haproxy(100, "MAINT"), closed(101), haproxy(130), up(130))
        self.assertEqual(self.summary(), ([(90, False, True), (30, True, True)], [90, 30]))
        incidents = json.loads(cli_case.run("incident", self.recording, "--format=json").stdout)["incidents"]
        self.assertEqual([incident["planned"] for incident in incidents], [False, True])

    def test_a_diagnosis_that_lags_behind_the_end_of_planned_work_is_no_fault(self):
        self.record(up(0), haproxy(100, "MAINT"), down(100), haproxy(130), up(131))
        self.assertEqual(self.summary(), ([(31, True, True)], [31]))

    def test_a_service_that_the_recorder_had_as_ok_has_no_downtime(self):
        self.record(up(0), haproxy(100, "DOWN"), haproxy(130))
        self.assertEqual((self.replay(self.at(110)).split()[1], self.outages()), ("OK:", []))

    def test_a_lost_record_ends_the_last_diagnosis(self):
        with open(self.record(up(0), haproxy(100, "DOWN"), down(100), haproxy(200), up(200)), "r+b") as file:
            file.seek(file.read().index(down(100)[3].encode()) - 5)
            file.write(b"X")
        self.assertEqual((self.replay(self.at(150)).count("[backend-down]"), self.outages()), (1, [(100, "no server was left; a: DOWN")]))

    def test_an_unknown_state_ends_no_outage(self):
        self.record(haproxy(100, "DOWN"), down(100), (DOCUMENT, 130, 2, OK + "service\tweb\nstate\tunknown\n"), down(160), haproxy(200), up(200))
        service = json.loads(cli_case.run("report", self.recording, "--format=json").stdout)["things"][0]
        self.assertEqual((self.outages(), service["unknown_ms"]), ([(100, "shop is stopped")], 0))

    def test_maintenance_during_a_confirmed_failure_is_unplanned(self):
        self.record(down(97), haproxy(100, "DOWN"), haproxy(200, "MAINT"), closed(200), haproxy(230), up(230))
        self.assertEqual(self.summary(), ([(133, False, True)], [133]))

    def test_a_diagnosis_from_before_a_gap_begins_no_outage_after_it(self):
        self.record(down(100), (GAP, 170, 0, "30000"), up(171))
        self.assertEqual(self.outages(), [(40, "shop is stopped")])

    def test_a_flapping_fault_counts_each_time(self):
        self.record(*(record for second in range(100, 130, 3) for record in (down(second), up(second + 2))))
        self.assertEqual(self.summary(), ([(2, False, True)] * 10, [20]))

    def test_a_service_that_was_recorded_under_another_name_keeps_its_outage(self):
        renamed = (DOCUMENT, 100, 2, down(100)[3].replace("service\tweb", "service\tother"))
        self.record(up(0), haproxy(100, "DOWN"), renamed, haproxy(200), up(200))
        self.assertEqual(self.outages(), [(100, "no server was left; a: DOWN")])

    def test_without_a_diagnosis_the_documents_decide(self):
        self.record(haproxy(100, "DOWN"), haproxy(130))
        self.assertEqual((self.replay(self.at(110)).split()[1], self.outages()), ("CRITICAL:", [(30, "no server was left; a: DOWN")]))

    def test_such_an_outage_remains_one_across_two_restarts(self):
        self.record(down(10), haproxy(50, "DOWN"), haproxy(55), haproxy(220, "DOWN"), haproxy(225), up(280))
        self.assertEqual(self.outages(), [(270, "shop is stopped")])
        self.assertEqual(self.summary()[1], [270])

    def test_such_an_outage_counts_until_its_haproxy_is_unreadable(self):
        self.record(down(100), (LOST, 158, 1, "No route to host"), up(160), (BACK, 162, 1, ""))
        self.assertEqual(self.outages(), [(58, "shop is stopped")])

    def test_a_dead_resource_counts_before_its_monitor_fails(self):
        self.record(down(100, "resource-dead", "dead", "failed", "resource"), up(140))
        self.assertEqual(self.outages(), [(40, "shop is dead")])

    def test_such_an_outage_counts_until_its_recorder_ends(self):
        self.record(down(100))
        self.record(start=310, end=500)
        self.assertEqual(self.outages(), [(200, "shop is stopped")])

    def test_a_failed_resource_adds_no_downtime_if_its_service_was_up(self):
        self.record(down(100, "resource-failed", "failed", "failed", "resource"), up(200))
        self.assertEqual(self.outages(), [])

    def test_an_outage_keeps_its_times_and_gets_the_cause_that_held_longest(self):
        self.record(haproxy(100, "DOWN"), down(101, "backend-down", "down"), down(103), down(117, says="starting"), haproxy(120), up(121))
        self.assertEqual(self.outages(), [(20, "shop is stopped")])

    def test_neither_a_move_nor_a_brief_problem_is_a_cause(self):
        self.record(haproxy(100, "DOWN"), down(100, "resource-stopped", "starting\nunder-way\t1"), down(118), haproxy(120), up(120))
        self.assertEqual(self.outages(), [(20, "no server was left; a: DOWN")])

    def test_a_problem_that_outlasts_its_failed_requests_adds_no_downtime(self):
        self.record(down(103, "application-errors", "failing", "errors"), (NUMBERS, 115, 1, "failures\nweb 15000 5000 50 50\n"), up(200))
        self.assertEqual(self.outages(), [(10, "clients of web: 50 of 50 requests failed in 10s; shop is failing")])

    def test_it_holds_across_the_periods_of_the_index(self):
        self.record(down(100), up(60100), end=61000)
        self.assertEqual([self.outages(), self.outages()], [[(60000, "shop is stopped")]] * 2)

    def test_it_holds_neither_in_a_gap_nor_for_the_next_recorder(self):
        self.record(down(100), (GAP, 170, 0, "30000"))
        self.record(start=310, end=500)
        self.assertEqual(["shop is stopped" in self.replay(self.at(second)) for second in (130, 150, 200, 400)], [True, False, True, False])

    def test_a_problem_with_an_unknown_code_is_kept(self):
        self.record(down(100, "of-a-later-release"))
        self.assertRegex(self.replay(self.at(150)), r"CRITICAL.*shop is stopped.*\[of-a-later-release\]")

    def test_the_rules_stand_in_for_a_damaged_diagnosis(self):
        self.record(haproxy(100, "DOWN"), down(100, "?"))
        self.assertIn("[backend-down]", self.replay(self.at(150)))

    def test_the_index_follows_records_that_are_restored(self):
        path = self.record(down(100), up(30100), (NUMBERS, 60115, 1, "failures\nweb 15000 5000 50 50\n"), end=61000)
        with open(path, "rb") as file:
            whole = file.read()
        for data, seconds in (whole.replace(b"shop", b"shXp").replace(b"failures", b"failXres"), []), (whole, [30000, 10]):
            with open(path, "wb") as file:
                file.write(data)
            self.assertEqual([each for each, _ in self.outages()], seconds)


if __name__ == "__main__":
    cli_case.main()
