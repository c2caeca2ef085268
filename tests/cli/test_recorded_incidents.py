#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The recorder's incidents are those of replay, incident and handover."""

import contextlib
import json
import os
import re
import subprocess

import cli_case
from cli_case import holter_argv, wait_until
from test_recorded_diagnosis import DOCUMENT, OK, Diagnosed, down, haproxy
from test_replay import BEGIN


def incident(name, began, ended=None, *lines, depth="daemon"):
    state = ["phase contained", "severity warning"] if ended is None else [f"ended {(BEGIN + ended) * 1000}"]
    return [f"incident unit-down:{name}", *state, "peak warning", f"depth {depth}", f"at backend {name} ", f"member unit-down:{name}",
            f"seen {(BEGIN + began) * 1000}", *lines,
            "cause unit-down", f"subject {name}", f"about backend {name}  {name}", f"name {name}", "verb is", "says frozen"]


def tracked(second, *incidents, diagnosis=OK, sees=1):
    lines = [f"sees-outages {sees}", *sum(incidents, []), "end"]
    return (DOCUMENT, second, 2, diagnosis + "".join(f"live {line}\n".replace(" ", "\t") for line in lines))


class Incidents(Diagnosed):
    def listed(self, *words):
        return json.loads(cli_case.run("incident", self.recording, "--format=json", *words).stdout or "{}").get("incidents", [])

    def time(self, second):
        return None if second is None else self.at(second).split("=")[1]

    def assert_listed(self, *wanted, words=()):
        self.assertEqual([(each["subject"], each["from"], each["to"]) for each in self.listed(*words)],
                         [(name, self.time(began), self.time(ended)) for name, began, ended in wanted])


class Stored(Incidents):
    def test_one_that_no_event_shows_is_listed_with_its_summary(self):
        self.record(tracked(0), tracked(100, incident("web", 100)), tracked(134, incident("web", 100, 130, "toll web 0 0 30000 12")))
        self.assert_listed(("web", 100, 130))
        summary = self.listed()[0]["summary"]
        self.assertEqual(summary, "web was frozen; it was failing for 30s; 12 requests failed")
        for command in "incident", "handover":
            self.assertEqual(" ".join(cli_case.run(command, self.recording).stdout.split()).count(summary), 1, command)
        self.assertIn("web was frozen", cli_case.run("incident", self.recording, self.time(110), "--format=html").stdout)

    def test_the_list_has_a_time_for_each_of_two_that_begin_in_one_second(self):
        self.record(tracked(0), tracked(100, incident("db", 100), incident("web", 100)), tracked(134, incident("db", 100, 130), incident("web", 100, 130)))
        own, = re.findall(r"TIME: (\S+)\)", cli_case.run("incident", self.recording).stdout)
        self.assertEqual([each["subject"] for time in (self.time(100), own) for each in self.listed(time)], ["db", "web"])
        self.assertEqual(re.findall(r"TIME:\s+(\S+)\)", cli_case.run("report", self.recording).stdout), [own])

    def test_a_gap_is_in_the_time_zone_of_the_page(self):
        self.record(tracked(10, incident("db", 10)), tracked(24, incident("db", 10, 20)))
        self.record(tracked(9000), start=9000, end=9100)
        page = cli_case.run("incident", self.recording, self.time(10), "--format=markdown", env={"TZ": "JST-9"}).stdout
        self.assertRegex(page, r"nothing was recorded from [\w :]+ JST to [\w :]+ JST")

    def test_a_replay_shows_it_and_remembers_nothing(self):
        self.record(tracked(0), tracked(100, incident("shop", 90), diagnosis=down(0)[3]), tracked(130, incident("shop", 90)),
                    tracked(134, incident("shop", 90, 130)))
        shown = [self.replay(self.at(second)) for second in (134, 110, 99, 131)]
        self.assertEqual([(text.split()[1], "shop is frozen" in text) for text in shown],
                         [("OK:", False), ("CRITICAL:", True), ("OK:", False), ("WARNING:", True)])

    def test_a_replay_shows_an_outage_from_its_start_and_not_from_its_alarm(self):
        def costs(until):
            return "toll web 1 1 8000 0", f"downtime web {(BEGIN + 92) * 1000} {(BEGIN + until) * 1000} 0", f"began {(BEGIN + 92) * 1000}"

        self.record(tracked(0), tracked(100, incident("shop", 100, None, *costs(130)), diagnosis=down(0)[3]),
                    tracked(130, incident("shop", 100, 130, *costs(130))))
        shown = [self.replay(self.at(second)) for second in (91, 92, 99, 100, 131)]
        self.assertEqual([text.split()[1] for text in shown], ["OK:", "CRITICAL:", "CRITICAL:", "CRITICAL:", "OK:"])
        self.assertNotRegex(shown[1], r" -\d+m?s")

    def test_an_outage_goes_to_the_one_that_was_blamed_with_the_figure_of_the_report(self):
        toll = "toll web 1 0 28000 0"
        self.record(tracked(0), tracked(99, incident("mail", 99)), haproxy(100, "DOWN"),
                    tracked(100, incident("shop", 100, None, toll), incident("mail", 99), diagnosis=down(0)[3]),
                    haproxy(130), tracked(130, incident("mail", 99), incident("shop", 100, 130, toll)))
        self.assert_listed(("mail", 99, None), ("shop", 100, 130))
        self.assertEqual([len(each["missed"]) for each in self.listed()], [0, 1])
        self.assertEqual(self.outages(), [(30, "shop is stopped")])

    def test_a_merged_symptom_is_not_listed_but_an_older_fault_is(self):
        merged = "merged-into unit-down:db"
        self.record(tracked(10, incident("old", 10)), tracked(101, incident("db", 100), incident("app", 101), incident("old", 10)),
                    tracked(105, incident("db", 100), incident("app", 101, 105, merged), incident("old", 10, 105, merged)))
        self.assert_listed(("old", 10, 105), ("db", 100, None))

    def test_a_standing_risk_is_none_and_ends_a_fault(self):
        risk = incident("risk", 0, None, "is-standing 1")
        self.record(tracked(0, risk), tracked(50, incident("db", 50), risk), tracked(80, incident("db", 50, None, "is-standing 1"), risk))
        self.assert_listed(("db", 50, 80))

    def test_the_first_symptom_of_planned_work_is_none_but_an_earlier_fault_is(self):
        def standby(name, began):
            return incident(name, began, None, "is-standing 1", depth="node")

        old = incident("old", 10, depth="clients")
        self.record(tracked(10, old), tracked(50, incident("web", 50, depth="clients"), old), tracked(52, standby("web", 50), standby("old", 10)))
        self.assert_listed(("old", 10, 52))

    def test_a_first_impression_that_does_not_last_is_none(self):
        self.record(tracked(1, incident("db", 1, None, "is-from-start 1"), incident("web", 1, None, "is-from-start 1")),
                    tracked(64, incident("db", 1, 60, "is-from-start 1"), incident("web", 1, 3, "is-from-start 1")))
        self.assert_listed(("db", 1, 60))

    def test_a_relapse_is_the_same_one_and_a_reused_id_is_not(self):
        self.record(tracked(10, incident("db", 10)), tracked(24, incident("db", 10, 20)), tracked(40, incident("db", 10)), tracked(70, incident("db", 10, 50)))
        self.record(tracked(9000, incident("db", 9000)), start=9000, end=9100)
        self.assert_listed(("db", 10, 50), ("db", 9000, None))

    def test_it_holds_across_periods_and_spans(self):
        self.record(tracked(100, incident("db", 100)), tracked(60104, incident("db", 100, 60100)), end=61000)
        self.assert_listed(("db", 100, 60100))
        self.assert_listed(("db", 100, 60100), words=["--since=" + self.time(50000)])
        self.assert_listed(words=["--since=" + self.time(60500)])

    def test_events_decide_for_an_earlier_release_and_for_planned_work(self):
        self.record(haproxy(100, "DOWN"), haproxy(130))
        self.record(tracked(310), haproxy(400, "MAINT"), tracked(400, diagnosis=OK + "service\tweb\nstate\tdown\n"), haproxy(430), tracked(430),
                    start=310, end=500)
        self.assertEqual([(each["id"], each["planned"]) for each in self.listed()], [(None, False), (None, True)])


def charged(began, ended=None, down=1):
    """The latest outage of web, in seconds."""
    return [f"toll web {down} {int(ended is None)} 0 0",
            f"downtime web {int((BEGIN + began) * 1000)} {-1 if ended is None else int((BEGIN + ended) * 1000)} 0"]


class Watched(Incidents):
    def record_outage(self, began, ended, *records, down=1):
        self.record(tracked(0), tracked(100, incident("shop", 100, None, *charged(began, None, down))),
                    tracked(135, incident("shop", 100, 131, *charged(began, ended, down))), *records)

    def web(self):
        web, = json.loads(cli_case.run("report", self.recording, "--format=json").stdout)["things"]
        return [web[key] for key in ("recorded_ms", "up_ms", "unplanned_ms")]

    def test_the_recorded_outage_replaces_the_estimate_and_is_rounded_like_the_card(self):
        self.record_outage(96, 127.6, haproxy(100, "DOWN"), tracked(101, incident("shop", 100, None, *charged(96)), diagnosis=down(0)[3]), haproxy(130))
        self.assertEqual((self.outages(), self.web()), ([(32, "shop was frozen")], [300000, 268000, 32000]))

    def test_a_longer_estimate_stays_only_where_the_recorder_could_not_see(self):
        for start, sees in (0, 1), (1000, 0):
            last = incident(f"shop{sees}", start + 100, start + 105, *charged(start + 100, start + 105))
            self.record(tracked(start), haproxy(start + 100, "DOWN"), tracked(start + 100, diagnosis=down(0)[3]),
                        tracked(start + 105, last, diagnosis=down(0)[3], sees=sees), haproxy(start + 140), tracked(start + 140, last),
                        start=start, end=start + 300)
        self.assertEqual([[each["ms"] for each in found["missed"]] for found in self.listed("--since=3d")], [[5000], [40000]])

    def test_one_that_no_incident_has_counts_if_it_was_planned(self):
        def unclaimed(began, ended):
            return [f"unclaimed web {(BEGIN + began) * 1000} {(BEGIN + ended) * 1000}"]

        self.record(tracked(0), haproxy(100, "MAINT"), tracked(100, diagnosis=OK + "service\tweb\nstate\tdown\n"), haproxy(110),
                    tracked(110, unclaimed(98, 110)), tracked(210, unclaimed(200, 210)))
        self.assertEqual([seconds for seconds, _ in self.outages()], [12])

    def test_some_failed_requests_have_the_same_downtime_in_the_summary_and_the_report(self):
        lines = "toll web 0 0 30000 90", "spared web 20000", charged(100, 110)[1]
        self.record(tracked(0), tracked(135, incident("shop", 100, 130, *lines)))
        self.assertEqual(self.listed()[0]["summary"], "shop was frozen; web was failing for 30s (10s of downtime); 90 requests failed")
        self.assertEqual(self.outages(), [(10, "shop was frozen")])

    def test_it_needs_no_other_document(self):
        self.record_outage(96, 127)
        self.assertEqual(self.outages(), [(31, "shop was frozen")])

    def test_the_group_behind_a_backend_is_no_second_service(self):
        backend = charged(96, 127)[1]
        group = backend.replace("web", "web-group")[:-1] + "1"
        self.record(tracked(0), tracked(135, incident("shop", 100, 131, "toll web 1 0 31000 0", "toll web-group 1 0 30000 0", backend, group)))
        self.assertEqual(self.listed()[0]["summary"], "shop was frozen; web was down for 31s")
        self.assertEqual(" ".join(cli_case.run("incident", self.recording).stdout.split()).count("down for"), 1)

    def test_an_inferred_one_is_no_downtime(self):
        self.record_outage(96, 127, down=0)
        self.assertEqual(self.outages(), [])

    def test_an_inferred_one_counts_if_a_state_confirms_it(self):
        self.record_outage(96, 127, haproxy(100, "DOWN"), tracked(101, incident("shop", 100, None, *charged(96, down=0)), diagnosis=down(0)[3]),
                           haproxy(130), down=0)
        self.assertEqual(self.outages(), [(31, "shop was frozen")])

    def test_the_incident_begins_when_its_card_said(self):
        self.record_outage(100, 127, haproxy(97, "DOWN"), haproxy(130))
        self.assert_listed(("shop", 100, 131))

    def test_it_hides_no_other_outage(self):
        self.record_outage(96, 127, haproxy(140, "MAINT"), tracked(140, diagnosis=OK + "service\tweb\nstate\tdown\n"), haproxy(150), tracked(150))
        self.assertEqual([seconds for seconds, _ in self.outages()], [31, 10])

    def test_each_outage_of_an_incident_counts_once(self):
        self.record(tracked(0), *(tracked(second, incident("shop", 100, None, *charged(*times))) for second, times in
                                  ((100, [100]), (110, [100, 110.4]), (115, [100, 110.4]), (120, [120]), (130, [120, 130.4]))))
        self.assertEqual(self.web(), [300000, 279000, 21000])
        self.assertEqual([[each["ms"] for each in found["missed"]] for found in self.listed()], [[21000]])

    def test_an_incident_that_takes_over_continues_the_outage(self):
        part = incident("app", 100, 110, "merged-into unit-down:shop", *charged(99.7, 109))
        self.record(tracked(0), tracked(100, incident("app", 100, None, *charged(99.7))), tracked(110, incident("shop", 100, None, *charged(109)), part),
                    tracked(130, incident("shop", 100, 130, *charged(109, 127.3)), part))
        self.assertEqual((self.web()[2], len(self.outages())), (28000, 1))

    def test_one_without_an_end_stops_with_its_recorder(self):
        self.record(tracked(0), tracked(100, incident("shop", 100, None, *charged(100))), end=120)
        self.record(tracked(9005), start=9000, end=9060)
        self.assertEqual(self.web(), [180000, 160000, 20000])

    def test_two_faults_in_a_row_each_have_their_part(self):
        first = incident("app", 50, 110, *charged(50, 110))
        self.record(tracked(0), tracked(50, incident("app", 50, None, *charged(50))), tracked(110, incident("shop", 110, None, *charged(110)), first),
                    tracked(130, incident("shop", 110, 130, *charged(110, 127)), first))
        self.assertEqual(self.outages(), [(60, "app was frozen"), (17, "shop was frozen")])
        self.assertEqual([[each["ms"] for each in found["missed"]] for found in self.listed()], [[60000], [17000]])
        self.assertIn("lasted 1m 17s", " ".join(cli_case.run("report", self.recording).stdout.split()))

    def test_an_outage_goes_to_the_incident_that_was_charged_even_if_another_has_begun_since(self):
        older, newer = incident("app", 50, None, *charged(100, 104)), incident("shop", 100, 130, *charged(104, 120))
        self.record(tracked(0), tracked(100, incident("app", 50, None, *charged(100))), tracked(104, incident("shop", 100, None, *charged(104)), older),
                    tracked(130, older, newer))
        self.assertEqual([[each["ms"] for each in found["missed"]] for found in self.listed()], [[4000], [16000]])

    def test_a_gap_in_it_is_no_downtime_and_no_uptime(self):
        self.record(tracked(0), tracked(100, incident("shop", 100, None, *charged(100))), end=120)
        self.record(tracked(130, incident("shop", 100, None, *charged(100))), tracked(150, incident("shop", 100, 146, *charged(100, 146))), start=130, end=310)
        self.assertEqual(self.web(), [300000, 264000, 36000])


class Live(Incidents):
    def set_down(self, *servers):
        rows = "# pxname,svname,status,weight,act,type,\n"
        for backend, names in ("web", "ab"), ("mail", "c"):
            rows += "".join(f"{backend},{name},{'DOWN' if name in servers else 'UP'},1,1,2,\n" for name in names)
            rows += f"{backend},BACKEND,{'DOWN' if set(names) <= set(servers) else 'UP'},1,1,1,\n"
        path = os.path.join(self.folder.name, "stats.csv")
        os.replace(self.write("new.csv", rows), path)
        self.source = f"--haproxy=file:{path}"

    @contextlib.contextmanager
    def recorder(self):
        with subprocess.Popen(holter_argv("record", f"--recordings={self.folder.name}", self.source, "--interval=500ms"),
                              env={"PATH": os.environ["PATH"], "HOME": self.folder.name}, stderr=subprocess.DEVNULL) as process:
            try:
                yield
            finally:
                process.terminate()

    def wait_for(self, *over):
        wait_until(lambda: tuple(each["over"] for each in self.listed() if each["id"]) == over)

    def test_two_faults_are_two_incidents_across_a_restart(self):
        self.set_down()
        with self.recorder():
            cli_case.wait_for_diagnosis(self.folder.name)
            self.set_down("a")
            self.wait_for(False)
            self.set_down("a", "c")
            self.wait_for(False, False)
        ids = [each["id"] for each in self.listed()]
        self.set_down("c")
        with self.recorder():
            self.wait_for(True, False)
            self.set_down()
            self.wait_for(True, True)
        self.assertEqual([(each["id"], each["subject"]) for each in self.listed()], list(zip(ids, ["web", "mail"])))

    def test_a_report_has_the_downtime_of_the_card(self):
        self.set_down()
        with self.recorder():
            cli_case.wait_for_diagnosis(self.folder.name)
            self.set_down("c")
            wait_until(lambda: any(missed["ms"] >= 1000 for each in self.listed() for missed in each["missed"]))
            self.set_down()
            self.wait_for(True)
        found, = self.listed()
        (seconds, cause), = self.outages()
        self.assertEqual((found["summary"], cause), (f"backend mail was down for {seconds}s", "backend mail was down"))

    def test_periodic_checks_keep_the_identity(self):
        state = os.path.join(self.folder.name, "state")

        def check(*servers):
            self.set_down(*servers)
            status = cli_case.run("check", self.source, f"--state={state}").returncode
            with open(state) as file:
                return status, [line.split()[2] for line in file if line.startswith("live\tincident\t")]
        self.assertEqual(check(), (0, []))
        status, ids = check("a")
        self.assertEqual((status, len(ids)), (1, 1))
        self.assertEqual([check("a", "b"), check()], [(2, ids), (0, ids)])


if __name__ == "__main__":
    cli_case.main()
