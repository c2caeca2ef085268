#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Events, incidents and notifications when the servers behind two real HAProxys change roles."""

import contextlib
import csv
import http.client
import http.server
import json
import os
import pathlib
import re
import socket
import subprocess
import threading
import unittest

import cli_case
import overlap
from cli_case import HOLTER, LONG_TIMEOUT, run, wait_until
from test_haproxy import HAPROXY

# In each backend, a begins as the primary and b as its standby.
BACKENDS = ("gap", "overlap", "split", "crash", "standby")
BALANCERS = {"lb1": "100ms", "lb2": "400ms"}
SETTLED_S = 8  # a role that is younger may only be the result of a first check


class RoleCheck(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(200 if self.server.is_primary else 503)
        self.end_headers()


class Member(http.server.HTTPServer):
    def __init__(self, is_primary):
        super().__init__(("127.0.0.1", 0), RoleCheck)
        self.is_primary = is_primary
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self):
        self.shutdown()
        self.server_close()


@unittest.skipUnless(HAPROXY, "haproxy is not installed")
class Roles(cli_case.Case):
    def start(self, *command, stdout=subprocess.DEVNULL):
        environment = {"PATH": os.environ["PATH"], "HOME": self.folder.name}
        process = subprocess.Popen(command, env=environment, stdout=stdout, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.terminate)
        return process

    def start_haproxy(self, name, interval):
        lines = ["global", "maxconn 100", f"node {name}", f"stats socket {self.folder.name}/{name} level admin", "defaults", "option httpchk GET /primary",
                 *(f"timeout {each} 30s" for each in ("connect", "client", "server", "check"))]
        for backend in BACKENDS:
            lines += [f"listen {backend}", f"bind {self.folder.name}/{name}-{backend}",
                      *(f"server {each} 127.0.0.1:{self.members[backend, each].server_port} check inter {interval}" for each in "ab")]
        self.start(HAPROXY, "-db", "-f", self.write(f"{name}.cfg", "\n".join([*lines, ""])))

    def is_settled(self, balancer):
        """A standby counts as UP until its first check ends, however long that takes."""
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as connection:
            connection.connect(f"{self.folder.name}/{balancer}")
            connection.sendall(b"show stat -1 4 -1\n")
            with connection.makefile() as rows:
                return all(row["status"] == ("UP" if row["svname"] == "a" else "DOWN") and int(row["lastchg"]) >= SETTLED_S for row in csv.DictReader(rows))

    def setUp(self):
        super().setUp()
        self.members = {(backend, each): Member(each == "a") for backend in BACKENDS for each in "ab"}
        for member in self.members.values():
            self.addCleanup(member.stop)
        for name, interval in BALANCERS.items():
            self.start_haproxy(name, interval)
        sockets = ", ".join(f'"{name}=unix:{self.folder.name}/{name}"' for name in BALANCERS)
        purposes = ", ".join(f'"{backend}=primary"' for backend in BACKENDS)
        self.recordings, self.notified = f"{self.folder.name}/recordings", self.write("notified", "")
        self.config = "--config=" + self.write("holter.conf", f'recordings = "{self.recordings}"\ncluster "site" {{\npacemaker = "off"\ncorosync = "off"\n'
                                                              f"haproxy = {{{sockets}}}\nbackend = {{{purposes}}}\n}}\n")
        wait_until(lambda: all(map(self.is_settled, BALANCERS)), "the roles to settle", pause=0.5)
        recorder = self.start(HOLTER, "record", LONG_TIMEOUT, self.config)
        said = pathlib.Path(self.folder.name, "said")
        with said.open("w") as stdout:
            service = self.start(HOLTER, "serve", LONG_TIMEOUT, self.config, "--listen=127.0.0.1:0", f"--on-problem=tee --append {self.notified}",
                                 "--on-problem-after=1s", stdout=stdout)
        self.port = int(wait_until(lambda: re.search(r":(\d+)/", said.read_text()), "holter to listen", service)[1])
        wait_until(lambda: self.served() and self.recorded("report").get("things"), "holter to poll", recorder, pause=0.5)

    def served(self):
        with contextlib.suppress(OSError, ValueError), contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port)) as connection:
            connection.request("GET", "/events.json")
            return json.load(connection.getresponse())

    def recorded(self, command):
        return json.loads(run(command, self.config, self.recordings, "--format=json").stdout or "{}")

    def live(self, backend):
        return [event["text"] for event in self.served()["events"] if event["subject"].split("/")[0] == backend]

    def see(self, backend, words):
        """Until both HAProxys have shown it to the running holter, and the recording has it. They share an
        event only if their checks agree, and a dying server resets one check and refuses the next."""
        wait_until(lambda: all(any(words in text and name in text for text in self.live(backend)) for name in BALANCERS)
                   and any(backend in event["text"] and words in event["text"] for event in self.recorded("events")["events"]),
                   f"{backend}: {words}", pause=0.3)

    def is_notified(self, subject):
        with open(self.notified) as file:
            return any((message["subject"], message["severity"]) == (subject, "warning") for message in map(json.loads, file))

    def assert_one(self, texts, pattern):
        self.assertEqual(len(texts), 1, texts)
        self.assertRegex(texts[0], pattern)

    def stories(self, backend):
        return [event["text"] for event in self.recorded("events")["events"] if event["subject"].split("/")[0] == backend and event["cause"] is None]

    def test_a_switchover_is_one_event_and_a_dead_standby_notifies(self):
        self.members["gap", "a"].is_primary = False
        self.members["overlap", "b"].is_primary = True
        self.see("gap", "is down")
        self.see("overlap", "two primaries")
        self.assert_one([text for text in self.live("overlap") if "two primaries" in text], "lb1, lb2|lb2, lb1")
        wait_until(lambda: any("two primaries" in event["text"] and "lb2" in event["text"] for event in self.recorded("events")["events"]),
                   "the slower HAProxy in the recording", pause=0.3)
        wait_until(lambda: any(each["code"] == "two-writers" for each in self.recorded("incident")["incidents"]), "the recorder's incident", pause=0.3)
        self.members["gap", "b"].is_primary = True
        self.members["overlap", "a"].is_primary = False
        for backend, meanwhile in ("gap", "no primary"), ("overlap", "two primaries"):
            self.see(backend, "switchover")
            for texts in self.live(backend), self.stories(backend):
                self.assert_one(texts, rf"{backend}/b is now the primary.*switchover from a, {meanwhile} for .*\ds")
        self.assertEqual(sorted((each["code"], each["subject"]) for each in self.recorded("incident")["incidents"]),
                         [("backend-down", "gap"), ("two-writers", "overlap")])

        self.members["crash", "a"].stop()
        self.see("crash", "backend crash is down")
        self.members["crash", "b"].is_primary = True
        self.see("crash", "switchover")
        self.assertRegex(run("events", self.config, self.recordings).stdout, r"(?s)crash/a down.*b\s+took\s+over")

        self.members["standby", "b"].stop()
        self.see("standby", "standby/b is down")
        wait_until(lambda: self.is_notified("standby"), "the notification", pause=0.3)

    def test_two_primaries_are_an_incident_until_one_steps_down(self):
        def incidents():
            return [(each["severity"], "sending writes to a and b" in each["what"], bool(each["to"])) for each in self.recorded("incident")["incidents"]]

        self.members["split", "b"].is_primary = True
        self.see("split", "two primaries")
        wait_until(lambda: any(is_recorded for _, is_recorded, _ in incidents()), "the recorder's incident", pause=0.3)
        self.assertEqual(incidents(), [("critical", True, False)])
        self.members["split", "b"].is_primary = False
        self.see("split", "a is the only primary again")
        wait_until(lambda: incidents() == [("critical", True, True)], "HAProxy to stop sending writes to b", pause=0.3)


if __name__ == "__main__":
    overlap.main(2)
