#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The share of requests served in holter report, and which failed requests are downtime."""

import collections
import contextlib
import http.client
import http.server
import pathlib
import socket
import subprocess
import threading
import unittest

import cli_case
from cli_case import DEADLINE, wait_until
from test_haproxy import HAPROXY as HAPROXY_PROGRAM
from test_service_outages import HAPROXY, NUMBERS, Recorded, edited, haproxy, redis

SERIES = "host n1\nseries 1\n"


def numbers(second, text):
    return (NUMBERS, second, HAPROXY, text + "\n")


def process(second, pid):
    return edited(haproxy(second), ("# pxname", f"Name: HAProxy\nPid: {pid}\n\n# pxname"))


def old_counters(errors, requests):
    """As ce83af368 wrote them: the errors of each minute, and the requests of every five."""
    return ([numbers(60 * n, f"errors 60000 hrsp_5xx\n2 {count}\n3 {count}") for n, count in enumerate(errors, 1)]
            + [numbers(300 * n, f"proxies 300000 stot req_tot\n3 {count} {count}") for n, count in enumerate(requests, 1)])


class Case(Recorded):
    def web(self, *words):
        return next(thing for thing in self.json("report", self.recording, *words)["things"] if thing["name"] == "web")

    def events(self):
        return [(event["severity"], event["text"]) for event in self.json("events", self.recording)["events"] if event["kind"] == "clients-failed"]

    def tolerate(self, share):
        path = pathlib.Path(self.folder.name, "holter.conf")
        path.write_text(f'cluster site {{\n backend = {{"w*={share}"}}\n}}\n', encoding="utf-8")
        return f"--config={path}"


class Series(Case):
    def record_a_quarter(self, level):
        self.record(haproxy(0), numbers(300, "requests 300000\nweb 4000 1000"), *old_counters([200] * 5, [4000]),
                    numbers(300, f"failures\nweb 200000 0 2000 500 application-errors {level}"), about=SERIES)

    def test_a_steady_quarter_is_no_downtime_but_misses_the_target_in_every_format(self):
        self.record_a_quarter("warning")
        web = self.web("--target=99.9")
        self.assertEqual([web[key] for key in ("available_ppm", "served_ppm", "requests", "requests_failed", "target_met")],
                         [1000000, 750000, 4000, 1000, False])
        self.assertEqual(self.events(), [("warning", "clients of web: 500 of 2000 requests failed in 3m 20s")])
        row = r"web +100% +75\.000% .* missed +996 requests over"
        for name, wanted in (("text", row), ("html", r">75\.000%</td><td data-title=\"Target\" class=\"missed\">"),
                             ("csv", r"budget_used_s,served_percent,requests,requests_failed,requests_unreached\n.*,no,0\.300,0\.000,75\.000,4000,1000,0\n")):
            self.assertRegex(cli_case.run("report", self.recording, "--target=99.9", f"--format={name}").stdout, wanted)

    def test_a_tolerated_share_is_no_downtime_and_meets_the_target(self):
        self.record_a_quarter("critical")
        for share, wanted in ("20%", [50000, 750000, False]), ("30%", [0, 750000, True]):
            web = self.web("--target=99.9", self.tolerate(share))
            self.assertEqual([web["unplanned_ms"], web["served_ppm"], web["target_met"]], wanted)

    def test_an_incident_has_the_count_of_the_series(self):
        self.record(haproxy(0), numbers(125, "failures\nweb 25000 5000 100 100 application-errors critical"),
                    numbers(125, "requests 60000\nweb 300 100"), numbers(130, "errors 60000 hrsp_5xx\n2 7\n3 7"), about=SERIES)
        incident, = self.json("incident", self.recording)["incidents"]
        self.assertIn("web: 100 requests failed, according to HAProxy", cli_case.run("incident", incident["from"], self.recording).stdout)


class Unreached(Case):
    def figures(self, *words):
        web = self.web(*words)
        return [web.get(key) for key in ("available_ppm", "served_ppm", "requests_unreached", "target_met")]

    def test_requests_to_a_closed_frontend_are_estimated_and_count_for_the_target(self):
        self.record(haproxy(0), haproxy(100, frontend="STOP"), haproxy(130), numbers(300, "requests 300000\nweb 2700 270"), about=SERIES)
        self.assertEqual(self.figures("--target=85"), [900000, 810000, 300, False])
        text = " ".join(cli_case.run("report", self.recording, "--target=85").stdout.split())
        self.assertRegex(text, r"It served about 81% of its requests\. .* Requests that could not reach HAProxy are estimated from the average rate\. Services")
        self.assertIn("web 90.000% about 81% - - 30s missed about 120 requests over", text)
        self.assertRegex(cli_case.run("report", self.recording, "--format=csv").stdout, r",81\.000,2700,270,300\n")

    def bounds(self, *records):
        self.record(haproxy(0), *records, numbers(300, "requests 300000\nweb 2700 270"), about=SERIES)
        web = self.web()
        return [web["requests_unreached_min"], web["requests_unreached_max"]]

    def test_the_estimate_has_bounds(self):
        self.assertEqual(self.bounds(haproxy(100, frontend="STOP"), haproxy(130)), [218, 387])

    def test_an_outage_that_haproxy_has_counted_leaves_no_doubt(self):
        self.assertEqual(self.bounds(haproxy(100, "DOWN"), haproxy(130)), [0, 0])

    def test_the_share_names_the_tcp_services(self):
        self.record(redis(0, ("UP", "L7OK")), numbers(300, "requests 300000\ndb 3000 30"), about=SERIES)
        self.assertIn("that reached HAProxy, not counting errors in sessions of db.", " ".join(cli_case.run("report", self.recording).stdout.split()))

    def test_what_haproxy_has_refused_itself_is_not_counted_twice(self):
        self.record(haproxy(0), haproxy(100, "DOWN"), haproxy(130, "DOWN", frontend="STOP"), haproxy(160), numbers(300, "requests 300000\nweb 2700 300"),
                    about=SERIES)
        self.assertEqual(self.figures(), [800000, 800000, 300, None])


class OldRecordings(Case):
    def test_a_reload_is_no_outage(self):
        self.record(process(0, 7), process(590, 8), *old_counters([12] * 10, [6000, 200]), seconds=600)
        self.assertEqual((self.downtime(), self.events(), self.web()["served_ppm"]), ([], [], 990000))

    def test_frequent_reloads_leave_the_share_unknown(self):
        self.record(process(0, 7), process(295, 8), process(595, 9), *old_counters([12] * 10, [100, 100]), seconds=600)
        self.assertEqual((self.downtime(), self.events()), ([], []))
        self.assertNotIn("served_ppm", self.web())

    def test_a_reload_without_a_pid_is_no_outage(self):
        self.record(haproxy(0), *old_counters([12] * 10, [6000, 100]), seconds=600)
        self.assertEqual((self.downtime(), self.events()), ([], []))

    def test_an_outage_beside_a_reload_stays(self):
        self.record(process(0, 7), process(590, 8), *old_counters([12] * 7 + [1200, 12, 12], [6000, 200]), seconds=600)
        self.assertEqual(self.downtime(), [(60, False)])

    def test_small_bursts_add_up_to_a_quiet_services_outage(self):
        bursts = [numbers(300 + 30 * n, "failures\nweb 25000 5000 20 9 application-errors") for n in range(1, 9)]
        self.record(haproxy(0), *old_counters([0] * 5 + [18] * 4, [300, 300]), *bursts, seconds=600)
        self.assertEqual(self.events(), [("critical", "clients of web: 72 of 160 requests failed in 3m 50s")])
        self.assertEqual(self.web()["unplanned_ms"], 72000)

    def test_brief_bursts_between_successes_are_no_outage(self):
        bursts = [numbers(300 + 30 * n, "failures\nweb 7000 5000 20 6 application-errors") for n in range(1, 9)]
        self.record(haproxy(0), *old_counters([0] * 5 + [12] * 4, [3000, 3000]), *bursts, seconds=600)
        self.assertEqual((self.downtime(), self.events()), ([], []))

    def test_bursts_at_the_usual_share_are_no_outage(self):
        bursts = [numbers(60 * n, "failures\nweb 60000 0 600 84 application-errors") for n in range(1, 6)]
        self.record(haproxy(0), *old_counters([84] * 5, [3000]), *bursts)
        self.assertEqual((self.downtime(), self.web()["served_ppm"]), ([], 860000))


class Application(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(int(self.path[1:]))
        self.send_header("content-length", "0")
        self.end_headers()


@unittest.skipUnless(HAPROXY_PROGRAM, "haproxy is not installed")
class Live(Case):
    def start(self, argv, **more):
        started = subprocess.Popen(argv, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, **more)
        self.addCleanup(started.wait)
        self.addCleanup(started.kill)
        return started

    def info(self, name, key):
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as talk:
            talk.connect(f"{self.folder.name}/{name}.sock")
            talk.sendall(b"show info\n")
            return next((int(line.split()[1]) for line in talk.makefile().readlines() if line.startswith(key + ":")), None)
        return None

    def load(self, name, port):
        """Starts or reloads an HAProxy."""
        stem = f"{self.folder.name}/{name}"
        pathlib.Path(stem + ".cfg").write_text(
            f"global\n stats socket {stem}.sock\nlisten web\n mode http\n timeout connect 1m\n timeout client 1m\n timeout server 1m\n"
            f" bind {stem}.http\n server a 127.0.0.1:{port}\n", encoding="utf-8")
        old = self.info(name, "Pid")
        pid = self.start([HAPROXY_PROGRAM, "-db", "-f", stem + ".cfg", *(["-sf", str(old)] if old else [])]).pid
        wait_until(lambda: self.info(name, "Pid") == pid, "HAProxy to start")

    def await_polls(self, name):
        """HAProxy counts the recorder's queries, and those made here."""
        counts = []

        def has_polled():
            counts.append(self.info(name, "CumReq"))
            return counts[-1] - counts[0] - len(counts) >= 5

        wait_until(has_polled, "the recorder to poll")

    def request(self, name, status):
        with contextlib.closing(http.client.HTTPConnection("web")) as client:
            client.sock = socket.socket(socket.AF_UNIX)
            client.sock.settimeout(DEADLINE)
            client.sock.connect(f"{self.folder.name}/{name}.http")
            client.request("GET", f"/{status}")
            return client.getresponse().status

    def test_the_share_matches_the_clients_log_across_reloads_and_a_move(self):
        server = http.server.HTTPServer(("127.0.0.1", 0), Application)
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        for name in "ab":
            self.load(name, server.server_port)
        sources = [f"--haproxy={name}=unix:{self.folder.name}/{name}.sock" for name in "ab"]
        self.recording = f"{self.folder.name}/recordings"
        recorder = self.start(cli_case.holter_argv("record", f"--recordings={self.recording}", "--interval=100ms", "--pacemaker=off", "--corosync=off",
                                                   *sources), env={"HOME": self.folder.name})
        log = collections.Counter()
        for name, every in ("a", 25), ("a", 200), ("b", 20):
            self.load(name, server.server_port)
            self.await_polls(name)
            log.update(self.request(name, 200 if n % every else 500) for n in range(1, 201))
            self.await_polls(name)
        recorder.terminate()
        recorder.wait()
        web = self.web()
        self.assertEqual(log, {200: 581, 500: 19})
        self.assertEqual([web[key] for key in ("requests", "requests_failed", "served_ppm", "unplanned_ms")], [600, 19, 968333, 0])


if __name__ == "__main__":
    cli_case.main()
