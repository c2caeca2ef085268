#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Role checks, unused backends and maps of a real HAProxy, which also plays the servers."""

import concurrent.futures
import http.client
import json
import os
import pathlib
import shutil
import re
import signal
import socket
import subprocess
import time
import unittest

import cli_case
import overlap
from cli_case import HOLTER, LONG_TIMEOUT, run, wait_for_diagnosis, wait_until
from test_haproxy import HAPROXY, a_free_port

POLL_S = 6
CONFIGURATION = """
global
    stats socket {directory}/socket level admin
    nbthread 1
defaults
    mode http
    timeout connect 5s
    timeout client 1m
    timeout server 1m
    timeout check 1m
    default-server inter 100ms rise 1
frontend servers
    bind 127.0.0.1:{0},127.0.0.1:{1}
    acl passes base -f {directory}/passing
    http-request set-header host %[dst_port]
    http-request return status 200 if passes
    http-request return status 503
frontend web
    bind 127.0.0.1:{2}
    use_backend %[path,map_beg({directory}/paths.map)]
    default_backend unknown
backend unknown
backend orders
    option httpchk GET /primary
    server a 127.0.0.1:{0} check
    server b 127.0.0.1:{1} check
backend extra
    option httpchk GET /extra
    server a 127.0.0.1:{0} check
"""


@unittest.skipUnless(HAPROXY, "haproxy is not installed")
class Live(cli_case.Case):
    def setUp(self):
        super().setUp()
        self.directory = self.folder.name
        self.ports = [a_free_port() for _ in range(3)]
        self.sources = ["--pacemaker=off", "--corosync=off", f"--haproxy=lb=unix:{self.directory}/socket"]
        self.env = {"PATH": os.environ["PATH"], "HOME": self.directory}
        self.write("passing", f"{self.ports[0]}/primary\n")
        os.chmod(self.write("paths.map", "/orders orders\n"), 0o644)
        self.start_haproxy()

    def spawn(self, *command):
        process = subprocess.Popen(command, env=self.env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.terminate)
        return process

    def restart_haproxy(self, configuration=CONFIGURATION):
        self.haproxy.terminate()
        self.haproxy.wait()
        self.start_haproxy(configuration)

    def start_haproxy(self, configuration=CONFIGURATION):
        self.haproxy = self.spawn(HAPROXY, "-db", "-f", self.write("haproxy.cfg", configuration.format(*self.ports, directory=self.directory)))
        self.await_status("orders,a", "L7OK")
        self.await_status("orders,b", "DOWN")
        self.await_status("extra,a", "DOWN")

    def tell(self, command):
        with socket.socket(socket.AF_UNIX) as connection, connection.makefile() as response:
            if connection.connect_ex(f"{self.directory}/socket") != 0:
                return ""
            connection.sendall(f"{command}\n".encode())
            return response.read()

    def await_status(self, server, status):
        wait_until(lambda: any(row.startswith(server) and f",{status}," in row for row in self.tell("show stat").split("\n")), f"{server} to be {status}")

    def snapshot(self):
        cluster = json.loads(run("snapshot", "--format=json", *self.sources, env=self.env).stdout)["clusters"][0]
        self.purposes = {service["name"]: service["purpose"] for service in cluster["services"]}
        return [(problem["severity"], problem["text"]) for problem in cluster["problems"] if problem["severity"] != "info"]

    def serve_extra(self, requests):
        """Starts the server of `extra`, sends it requests, and lets holter see that."""
        self.write("paths.map", "/orders orders\n/extra extra\n")
        self.tell(f"add map {self.directory}/paths.map /extra extra")
        self.tell(f"add acl {self.directory}/passing {self.ports[0]}/extra")
        self.await_status("extra,a", "UP")
        self.request("/extra", requests)
        self.assertEqual(self.snapshot(), [])

    def assert_extra_is_an_outage(self):
        severity, text = self.snapshot()[0]
        self.assertEqual(severity, "critical")
        self.assertIn("extra is down", text)

    def test_a_backend_is_unused_only_until_it_has_had_a_server(self):
        def check(*options):
            return run("check", *options, *self.sources, env=self.env).returncode
        self.assertEqual(self.snapshot(), [])
        self.assertEqual(self.purposes, {"unknown": "pool", "orders": "primary", "extra": "unused"})
        self.assertEqual(check("--critical=backend-down:extra"), 2)
        self.tell(f"add acl {self.directory}/passing {self.ports[0]}/extra")
        self.await_status("extra,a", "UP")
        self.assertEqual(self.snapshot(), [])
        self.restart_haproxy()
        severity, text = self.snapshot()[0]
        self.assertEqual(severity, "warning")
        self.assertIn("extra is down", text)
        self.assertEqual((check("--only=backend-down"), check("--critical=backend-down:extra")), (1, 2))

    def test_a_quiet_backend_is_a_warning_until_a_request_fails(self):
        self.serve_extra(3)
        self.restart_haproxy()
        self.assertEqual(self.snapshot()[0][0], "warning")
        self.request("/extra", 1)
        self.assert_extra_is_an_outage()

    def test_an_acme_backend_may_be_down_even_with_stray_requests(self):
        challenge = "/.well-known/acme-challenge/"
        configuration = CONFIGURATION.replace("%[path,map_beg({directory}/paths.map)]", "extra if {{ path_beg " + challenge + " }}")
        self.restart_haproxy(configuration)
        self.serve_extra(0)
        self.restart_haproxy(configuration)
        for _ in range(2):
            self.request(challenge, 30)
            self.assertRegex(run("check", "--critical=backend-down", *self.sources, env=self.env).stdout, "^CLUSTER OK")

    def test_an_unchecked_acme_server_may_refuse_scanners(self):
        challenge = "/.well-known/acme-challenge/"
        for rule, wanted in ((challenge, "^CLUSTER OK"), ("/.well-known/", "^CLUSTER CRITICAL")):
            configuration = CONFIGURATION.replace("%[path,map_beg({directory}/paths.map)]", "le if {{ path_beg " + rule + " }}")
            self.restart_haproxy(configuration + "backend le\n    retries 0\n    server lego 127.0.0.1:1\n")
            self.request(challenge, 30)
            self.assertRegex(run("check", *self.sources, env=self.env).stdout, wanted)

    def test_steady_traffic_is_demand_until_the_routing_changes(self):
        self.serve_extra(50)
        self.restart_haproxy()
        self.assert_extra_is_an_outage()
        self.write("paths.map", "/orders orders\n/extra orders\n")
        self.restart_haproxy()
        self.assertEqual(self.snapshot(), [])

    def test_a_map_entry_that_names_no_backend(self):
        self.write("paths.map", "# shop\r\n/orders\torders\r\n\r\n/shop shpo\r\n")
        (severity, text), = self.snapshot()
        self.assertEqual(severity, "warning")
        self.assertRegex(text, "/shop to shpo.*paths.map:4")

    def request(self, path, count, port=None):
        for _ in range(count):
            connection = http.client.HTTPConnection("127.0.0.1", port or self.ports[2])
            connection.request("GET", path)
            connection.getresponse().read()
            connection.close()

    def test_an_error_page_is_an_outage_only_if_most_clients_get_it(self):
        def check():
            return run("check", *self.sources, env=self.env).stdout
        self.tell(f"add acl {self.directory}/passing {self.ports[0]}/orders")
        check()
        self.request("/orders", 150)
        self.request("/wp-login.php", 20)
        self.assertRegex(check(), "^CLUSTER OK")
        self.request("/typo", 300)
        self.assertRegex(check(), "^CLUSTER CRITICAL.*unknown")
        self.snapshot()
        self.assertEqual(self.purposes["unknown"], "error-page")

    def test_a_declaration_says_what_is_an_error_page(self):
        self.write("paths.map", "/orders orders\n/old closed\n")
        self.write("passing", f"{self.ports[0]}/primary\n{self.ports[0]}/orders\n")
        self.restart_haproxy(CONFIGURATION + "backend closed\n")
        config = self.write("holter.conf", f'cluster "site" {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"lb=unix:{self.directory}/socket"}}\n'
                                           'backend = {"closed=error-page", "unknown=pool"}\n}\n')
        run("check", f"--config={config}", env=self.env)
        self.request("/orders", 150)
        for path, status in ("/old", "OK"), ("/typo", "CRITICAL.*unknown"):
            self.request(path, 20)
            self.assertRegex(run("check", f"--config={config}", env=self.env).stdout, f"^CLUSTER {status}")

    def test_a_declared_error_page_that_a_map_reaches_can_be_an_outage(self):
        self.write("paths.map", "/orders orders\n/old closed\n")
        self.write("passing", f"{self.ports[0]}/primary\n{self.ports[0]}/orders\n")
        self.restart_haproxy(CONFIGURATION + "backend closed\n")
        config = self.write("holter.conf", f'cluster "site" {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"lb=unix:{self.directory}/socket"}}\n'
                                           'backend = {"closed=error-page"}\n}\n')
        run("check", f"--config={config}", env=self.env)
        for backend, status in ("orders", "OK"), ("closed", "CRITICAL.*closed"):
            self.tell(f"set map {self.directory}/paths.map /orders {backend}")
            self.request("/orders", 150)
            self.request("/old", 20)
            self.request("/wp-login.php", 3)  # the default backend fails all of its requests, too
            self.assertRegex(run("check", f"--config={config}", env=self.env).stdout, f"^CLUSTER {status}")

    def test_another_backends_errors_are_not_charged_to_a_declared_error_page(self):
        other = a_free_port()
        self.write("paths.map", "/orders orders\n/old closed\n")
        self.write("passing", f"{self.ports[0]}/primary\n{self.ports[0]}/orders\n")
        self.restart_haproxy(CONFIGURATION + f"backend closed\nfrontend other\n bind 127.0.0.1:{other}\n default_backend broken\n"
                                             "backend broken\n server a 127.0.0.1:{1}\n")
        config = self.write("holter.conf", f'cluster "site" {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"lb=unix:{self.directory}/socket"}}\n'
                                           'backend = {"closed=error-page"}\n}\n')
        run("check", f"--config={config}", env=self.env)
        self.request("/orders", 300)
        self.request("/old", 30)
        self.request("/fails", 30, other)
        cluster = json.loads(run("snapshot", "--format=json", f"--config={config}", env=self.env).stdout)["clusters"][0]
        alarms = " ".join(problem["text"] for problem in cluster["problems"] if problem["severity"] != "info")
        self.assertIn("broken", alarms)
        self.assertNotIn("closed", alarms)

    def test_a_report_counts_an_error_page_among_all_requests(self):
        def report():
            return run("report", f"{self.directory}/recordings/local", env=self.env).stdout
        other = a_free_port()
        self.restart_haproxy(CONFIGURATION + f"frontend other\n bind 127.0.0.1:{other}\n use_backend canary if {{{{ path /orders }}}}\n"
                                             " default_backend broken\nbackend canary\n server a 127.0.0.1:{0}\nbackend broken\n server a 127.0.0.1:{1}\n")
        self.tell(f"add acl {self.directory}/passing {self.ports[0]}/orders")
        recorder = self.spawn(HOLTER, "record", LONG_TIMEOUT, f"--recordings={self.directory}/recordings", *self.sources)

        def has_read_configuration():
            return any(b"idle-backend" in path.read_bytes() for path in pathlib.Path(self.directory, "recordings").rglob("*.rec"))

        def has_polled_again():
            self.request("/orders", 1, other)
            return re.search(r"canary +100% +100%", report())

        # A failed request makes holter read haproxy.cfg. The next poll judges all requests so far as one interval.
        wait_until(lambda: "orders" in report(), report, recorder, pause=0.1)
        self.request("/orders", 100)
        self.request("/typo", 1)
        wait_until(has_read_configuration, "haproxy.cfg in the recording", recorder, pause=0.1)
        wait_until(has_polled_again, report, recorder, pause=0.5)
        recorder.send_signal(signal.SIGSTOP)  # so that one poll has all of them
        self.tell("show stat")  # HAProxy's only thread first answers a poll that is under way
        for _ in range(30):
            self.request("/orders", 1)
            self.request("/typo", 2)
            self.request("/fails", 1, other)
        recorder.send_signal(signal.SIGCONT)
        wait_until(lambda: "clients of broken: 30 of" in report(), report, recorder, pause=0.5)
        recorder.terminate()  # a warning is otherwise written after a minute
        recorder.wait()
        self.assertIn("clients of web: 60 of", report())
        self.assertNotRegex(report(), "clients of (unknown|other)")

    def test_a_declared_error_page_counts_without_haproxys_configuration(self):
        def report():
            return run("report", f"--config={config}", f"{self.directory}/recordings/site", env=self.env).stdout

        def check():
            return run("check", f"--config={config}", env=self.env).stdout
        self.write("passing", f"{self.ports[0]}/primary\n{self.ports[0]}/orders\n")
        self.restart_haproxy(CONFIGURATION.replace("\nbackend unknown", "\nbackend closed\nbackend unknown"))
        os.unlink(f"{self.directory}/haproxy.cfg")
        config = self.write("holter.conf", f'cluster "site" {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"lb=unix:{self.directory}/socket"}}\n'
                                           'backend = {"closed=error-page", "unknown=error-page", "extra=unused"}\n}\n')
        check()
        self.request("/orders", 150)
        self.request("/wp-login.php", 20)
        self.assertNotRegex(check().split("|")[0], "CRITICAL|unknown")
        recorder = self.spawn(HOLTER, "record", LONG_TIMEOUT, f"--recordings={self.directory}/recordings", f"--config={config}")
        wait_until(lambda: "orders" in report(), "the recording", recorder, pause=0.1)
        self.request("/typo", 300)
        self.assertRegex(check(), "^CLUSTER CRITICAL.*unknown")
        # A poll that began before the recording counts only in part.
        wait_until(lambda: re.search(r"clients of web: (2\d\d|300) of \1 ", report()), report, recorder, pause=0.5)
        self.assertNotRegex(report(), "clients of (unknown|closed|servers)")

    def test_a_review_does_not_miss_pacemaker(self):
        without_tools = ["unshare", "-rm", "sh", "-ec", 'mount -t tmpfs none /usr/sbin; exec "$@"', "sh"]
        if subprocess.run([*without_tools, "true"], capture_output=True, check=False).returncode != 0:
            self.skipTest("namespaces are unavailable")
        text = subprocess.run([*without_tools, HOLTER, "review", LONG_TIMEOUT, *self.sources[1:]], env={**self.env, "PATH": "/usr/bin:/bin"},
                              capture_output=True, text=True, check=False).stdout
        self.assertIn("partly checked", text)
        self.assertNotRegex(text, "CIB|corosync|Pacemaker")

    def test_long_polls_are_a_notice(self):
        with socket.create_server(("127.0.0.1", 0), backlog=20) as server:
            self.tell("disable health orders/a")
            self.tell(f"set server orders/a addr 127.0.0.1 port {server.getsockname()[1]}")
            with concurrent.futures.ThreadPoolExecutor(12) as clients:
                for _ in range(12):
                    clients.submit(self.request, "/orders", 1)
                polls = [server.accept()[0] for _ in range(12)]
                time.sleep(POLL_S)
                for poll in polls:
                    with poll:
                        poll.recv(4096)
                        poll.sendall(b"HTTP/1.0 204 No Content\r\n\r\n")
        problems = json.loads(run("check", "--format=json", *self.sources, env=self.env).stdout)["clusters"][0]["problems"]
        self.assertEqual([problem["status"] for problem in problems if problem["code"] == "answers-slow"], ["ok"])

    def test_a_default_backend_that_lost_its_server_lines_is_no_error_page(self):
        self.restart_haproxy(CONFIGURATION.replace("\nbackend unknown\n", "\nbackend unknown\n    server a 127.0.0.1:{0} check\n"))
        self.await_status("unknown,a", "L4OK")
        self.assertEqual(self.snapshot(), [])
        self.restart_haproxy()
        self.tell(f"add acl {self.directory}/passing {self.ports[0]}/orders")
        run("check", *self.sources, env=self.env)
        self.request("/orders", 150)
        self.request("/shop", 20)
        self.assertRegex(run("check", *self.sources, env=self.env).stdout, "^CLUSTER CRITICAL.*unknown")

    def test_a_running_holter_raises_no_alarm_before_the_host_has_reported(self):
        holter = shutil.copy(HOLTER, self.directory)
        os.chmod(self.write("holter-service-ask", "#!/bin/sh\nexec sleep 600\n"), 0o755)  # a host that has yet to report
        self.tell("disable server orders/a")
        self.request("/orders", 1)
        recorder = self.spawn(holter, "record", LONG_TIMEOUT, f"--recordings={self.directory}/recordings", *self.sources)

        def replay():
            return run("replay", f"{self.directory}/recordings/local", env=self.env).stdout
        # A replay of readings whose diagnosis is not on disk yet makes its own.
        wait_for_diagnosis(f"{self.directory}/recordings")
        wait_until(lambda: "[backend-down]" in replay(), "the first diagnosis", recorder, pause=0.1)
        recorder.terminate()
        recorder.wait()
        self.assertRegex(replay(), r"backend orders is down(.|\n)*backend extra is down but probably unused")

    def test_a_report_omits_an_unused_backend(self):
        recordings = f"--recordings={self.directory}/recordings"
        recorder = self.spawn(HOLTER, "record", LONG_TIMEOUT, recordings, *self.sources)

        def has_only_orders():
            text = run("report", f"{self.directory}/recordings/local", env=self.env).stdout
            return "orders" in text and "extra" not in text
        wait_until(has_only_orders, "a report without the unused backend", recorder, pause=0.1)


class Remembered(cli_case.Case):
    def test_the_backends_that_were_seen_longest_ago_are_dropped(self):
        for names in ["web", *(f"preview{n}" for n in range(2047))], ["web", "shop"]:
            rows = "".join(f"{name},a,UP,1,2,\n{name},BACKEND,UP,1,1,\n" for name in names)
            statistics = self.write("stats.csv", f"# pxname,svname,status,weight,type,\n{rows}\n")
            run("check", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=exec:cat {statistics}",
                env={"PATH": os.environ["PATH"], "XDG_STATE_HOME": self.folder.name})
        with open(f"{self.folder.name}/holter/inventory-local", encoding="utf-8") as inventory:
            saved = {line.split("\t")[3] for line in inventory if line.startswith("item\tbackend")}
        self.assertEqual(len(saved), 2048)
        self.assertLessEqual({"lb web", "lb shop"}, saved)


class Declared(cli_case.Case):
    def check(self, items, command="check"):
        statistics = self.write("stats.csv", cli_case.CSV)
        path = self.write("holter.conf", f'cluster "c" {{\n  haproxy = {{"file:{statistics}"}}\n  backend = {{{items}}}\n}}\n')
        return run(command, f"--config={path}")

    def test_the_operator_has_the_last_word(self):
        for value, status in (("pool", 1), ("2", 1), ("1", 0), ("unused", 0)):
            with self.subTest(value):
                self.assertEqual(self.check(f'"app = {value}"').returncode, status)

    def test_a_misspelled_backend_is_reported(self):
        self.assertIn("backend ap is declared in holter.conf", self.check('"ap=1"', "snapshot").stdout)
        self.assertNotIn("is declared", self.check('"app=1"', "snapshot").stdout)

    def test_a_wrong_line_is_an_error_with_its_place(self):
        for items, message in (('"app=primry"', "not 'primry'"), ('"app=0"', "positive number"), ('"app"', "BACKEND=PURPOSE"), ('"app=1", "app=2"', "twice")):
            with self.subTest(items):
                done = self.check(items)
                self.assertRegex(done.stdout + done.stderr, f"holter.conf:3.*{message}")


if __name__ == "__main__":
    overlap.main(3)
