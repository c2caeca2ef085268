#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What `holter check` says when clients of a real HAProxy lose requests, and when all is ordinary.

Each situation is tried live where HAProxy is installed. What HAProxy counted before and after its requests is recorded in
tests/fixtures/served, and judged everywhere; HOLTER_RECORD=FOLDER records it anew."""

import concurrent.futures
import contextlib
import csv
import functools
import http.client
import itertools
import json
import os
import pathlib
import re
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from collections import namedtuple

import cli_case
import overlap
from cli_case import DEADLINE, SOURCE, run, temporary_folder, wait_until
from test_clock_steps import make_clock
from test_haproxy import HAPROXY, a_free_port

FIXTURES = os.path.join(SOURCE, "tests", "fixtures", "served")

DEFAULTS = """
global
    stats socket {folder}/socket mode 600 level admin
    {process}
defaults
    balance roundrobin
    mode http
    timeout connect 1s
    timeout client 1m
    timeout server 1m
"""

# proxies: {0} is the port that clients use, {1} and {2} those of two servers. servers: what these do. says: the problem that the
# check tells, with the words that matter; None: all is ordinary.
Situation = namedtuple("Situation", "proxies servers requests at_once says process", defaults=("",))

# The words depend on whether a session times out between two of the check's own polls.
HANGING = r"CRITICAL: web: \d+ of \d+ connections (unanswered|of the last \d+s are still open).*\(answers-stopped\)"
WEB = "listen web\n    bind 127.0.0.1:{0}\n    "
SITUATIONS = {
    "queue-timeout": Situation(
        WEB + "timeout queue 300ms\n    server a 127.0.0.1:{1} maxconn 1", ["slow"], 30, 30,
        r"CRITICAL: web: \d+ of 30 requests refused in the last (second|\d+s); they timed out in the queue \(queue-timeout\)"),
    "queue-full": Situation(
        WEB + "balance source\n    hash-type consistent\n    server a 127.0.0.1:{1} maxconn 1 maxqueue 1", ["slow"], 30, 30,
        r"[:;] web: \d+ of 30 requests refused .*; the queue was full"),
    "application-errors": Situation(
        WEB + "server a 127.0.0.1:{1} check\n    server b 127.0.0.1:{2} check", ["half", "half"], 60, 5,
        r"CRITICAL: web: 30 of 60 requests failed .*; the application returned 5xx"),
    "answers-missing": Situation(
        WEB + "timeout server 3s\n    server a 127.0.0.1:{1} check\n    server b 127.0.0.1:{2} check", ["hangs", "works"], 20, 20,
        r"[:;] web: 10 of 20 requests failed .*; a server timed out"),
    "answers-cut": Situation(
        WEB + "server a 127.0.0.1:{1} check", ["cuts"], 20, 5, r"[:;] web: 20 of 20 requests truncated"),
    "servers-refuse": Situation(
        WEB + "retries 0\n    server a 127.0.0.1:{1}\n    server b 127.0.0.1:1", ["works"], 30, 10,
        r"[:;] web: 15 of 30 requests failed .*; a server did not accept connections"),
    "connections-closed": Situation(
        WEB + "mode tcp\n    server a 127.0.0.1:{1} check\n    server b 127.0.0.1:{2} check", ["closes", "works"], 30, 5,
        r"[:;] web: 15 of 30 connections closed without a response"),
    "connections-unanswered": Situation(
        WEB + "mode tcp\n    timeout server 1s\n    server a 127.0.0.1:{1} check", ["hangs"], 20, 20,
        r"CRITICAL: web: 20 of 20 connections closed without a response in the last .*; a server accepted them but sent nothing"),
    "backend-without-servers": Situation(
        "frontend web\n    bind 127.0.0.1:{0}\n    default_backend app\nbackend app", [], 20, 5,
        r"[:;] app: 20 of 20 requests refused .*; the backend has no servers"),
    "no-backend": Situation(
        "frontend web\n    bind 127.0.0.1:{0}\n    use_backend app if {{ path /app }}\nbackend app\n    server a 127.0.0.1:{1}",
        ["works"], 20, 5, r"[:;] web: 20 of 20 requests refused .*; no rule routed them to a backend"),
    "frontend-errors": Situation(
        WEB + "".join(f"http-request set-header x-{n} {'y' * 1900}\n    " for n in range(9)) + "server a 127.0.0.1:{1}", ["works"], 20, 5,
        r"CRITICAL: web: 20 of 20 requests failed .*; internal HAProxy error"),
    "rate-limited": Situation(
        WEB + "rate-limit sessions 10\n    server a 127.0.0.1:{1} check", ["works"], None, 10,
        r"WARNING: web: only 1\d new sessions per second are accepted"),
    "frontend-full-briefly": Situation(
        WEB + "maxconn 2\n    server a 127.0.0.1:{1}", ["slow"], 20, 20,
        r"WARNING: web: new clients had to wait in the last .*; all 2 sessions were in use"),
    "haproxy-limited": Situation(
        WEB + "server a 127.0.0.1:{1} check", ["works"], None, 10,
        r"WARNING: HAProxy \w+: new clients are waiting; it has reached its limit of 10 new connections per second", "maxconnrate 10"),
    "ordinary-requests": Situation(WEB + "server a 127.0.0.1:{1} check", ["works"], 40, 10, None),
    "ordinary-deny": Situation(
        WEB + "http-request deny deny_status 503\n    server a 127.0.0.1:{1}", ["works"], 30, 5, None),
    "ordinary-closed-page": Situation(
        "frontend web\n    bind 127.0.0.1:{0}\n    default_backend closed\nbackend closed\n    http-request return status 503 "
        "content-type text/plain string closed", [], 30, 5, None),
    "ordinary-knocks": Situation(WEB + "server a 127.0.0.1:{1} check", ["works"], 0, 1, None),
    "ordinary-collector": Situation(WEB + "mode tcp\n    server a 127.0.0.1:{1} check", ["collects"], 30, 5, None),
    "ordinary-redispatch": Situation(
        WEB + "retries 2\n    option redispatch\n    server a 127.0.0.1:{1}\n    server b 127.0.0.1:1", ["works"], 30, 5, None),
}


def wait_for_end(connection):
    try:
        while connection.recv(65536):
            pass
    except ConnectionResetError:
        pass


class Server(socketserver.ThreadingTCPServer):
    """A web server that works, or fails in one way. A check that only knocks is content with each."""

    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128

    def __init__(self, kind):
        self.kind, self.numbers = kind, itertools.count()
        super().__init__(("127.0.0.1", 0), Answer)
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()


class Answer(socketserver.StreamRequestHandler):
    def handle(self):
        kind = self.server.kind
        if kind == "greets":
            self.wfile.write(b"220 ready\r\n")
            return
        if kind == "closes" or not self.rfile.readline():
            return
        while self.rfile.readline().strip():
            pass
        if kind == "collects":
            return
        if kind == "slow":
            time.sleep(0.25)  # the work of an answer
        if kind == "hangs":
            wait_for_end(self.request)
            return
        status = 500 if kind == "fails" or (kind == "half" and next(self.server.numbers) % 2) else 200
        length = 100000 if kind == "cuts" else 2
        self.wfile.write(b"HTTP/1.1 %d X\r\ncontent-length: %d\r\nconnection: close\r\n\r\nok" % (status, length))


def request(port):
    with socket.create_connection(("127.0.0.1", port), timeout=DEADLINE) as client:
        client.sendall(b"GET / HTTP/1.1\r\nhost: shop\r\nconnection: close\r\n\r\n")
        wait_for_end(client)


@contextlib.contextmanager
def traffic(port, clients, pause=0):
    """Clients that send one request after another."""
    over = threading.Event()

    def visit():
        while not over.wait(pause):
            request(port)

    with concurrent.futures.ThreadPoolExecutor(clients) as pool:
        for _ in range(clients):
            pool.submit(visit)
        try:
            yield
        finally:
            over.set()


@contextlib.contextmanager
def listeners(port):
    """Five new clients a second, which wait for the server to speak first."""
    over, clients = threading.Event(), []

    def arrive():
        while not over.wait(0.2):
            clients.append(socket.create_connection(("127.0.0.1", port)))
            clients[-1].setblocking(False)
            for client in clients[:-1]:
                with contextlib.suppress(BlockingIOError):
                    wait_for_end(client)
                    clients.remove(client)
                    client.close()

    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        arrivals = pool.submit(arrive)
        try:
            yield
        finally:
            over.set()
    for client in clients:
        client.close()
    arrivals.result()


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = temporary_folder(self)

    def check(self, *sources, clock=None):
        balancers = [f"--haproxy=lb{n}={source}" for n, source in enumerate(sources)]
        result = run("check", "--pacemaker=off", "--corosync=off", *balancers, env={"XDG_STATE_HOME": self.folder, **(clock or {})})
        return result.stdout

    @staticmethod
    def make_older(path):
        """A minute has passed since what is kept there."""
        with open(path, encoding="utf-8") as kept:
            text = kept.read()
        with open(path, "w", encoding="utf-8") as kept:
            kept.write(re.sub(r"\b1\d{12}\b", lambda time_ms: str(int(time_ms[0]) - 60000), text))

    def judge(self, name, said):
        wanted = SITUATIONS[name].says
        if wanted is None:
            self.assertRegex(said, "^CLUSTER OK", name)
        else:
            self.assertRegex(said, wanted, name)


@unittest.skipUnless(HAPROXY, "haproxy is not installed")
class Live(Case):
    def ask(self, line):
        with socket.socket(socket.AF_UNIX) as talk:
            talk.connect(f"{self.folder}/socket")
            talk.sendall(line.encode() + b"\n")
            return b"".join(iter(lambda: talk.recv(65536), b"")).decode()

    def is_ready(self):
        """Whether it answers, and knows each server that it checks."""
        try:
            return not re.search(r",(INI|\* )", self.ask("show stat"))
        except OSError:
            return False

    def start_haproxy(self):
        command = [HAPROXY, "-db", "-f", f"{self.folder}/haproxy.cfg"]
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        wait_until(self.is_ready, "haproxy to know its servers")
        return process

    def start(self, situation):
        servers = self.servers = [Server(kind) for kind in situation.servers]
        for server in servers:
            self.addCleanup(server.server_close)
            self.addCleanup(server.shutdown)
        port = a_free_port()
        path = f"{self.folder}/haproxy.cfg"
        ports = [port] + [server.server_address[1] for server in servers]
        with open(path, "w", encoding="utf-8") as out:
            out.write(DEFAULTS.format(folder=self.folder, process=situation.process) + situation.proxies.format(*ports) + "\n")
        self.start_haproxy()
        return port

    def sample_at_limit(self):
        """A sample from after the rate has built up. The clients may be starved at any later moment."""
        sample = self.ask("show info;show stat")
        frontend = next(csv.DictReader(sample.partition("\n# ")[2].splitlines()))
        return sample if int(frontend["rate"]) >= 10 and re.search(r"(?m)^ConnRate: 1\d$", sample) else None

    def try_situation(self, name):
        situation = SITUATIONS[name]
        port = self.start(situation)
        before = self.ask("show info;show stat")
        source = f"unix:{self.folder}/socket"
        self.assertRegex(self.check(source), "^CLUSTER OK")
        if "limited" in name:
            with traffic(port, situation.at_once):
                after = wait_until(self.sample_at_limit)
            pathlib.Path(self.folder, "sample").write_text(after, encoding="utf-8")
            source = f"exec:cat {self.folder}/sample"
        else:
            with concurrent.futures.ThreadPoolExecutor(situation.at_once) as pool:
                list(pool.map(request, [port] * situation.requests))
            for _ in range(30 if name == "ordinary-knocks" else 0):
                socket.create_connection(("127.0.0.1", port)).close()
            after = self.ask("show info;show stat")
        self.judge(name, self.check(source))
        if "HOLTER_RECORD" in os.environ:
            with open(os.path.join(os.environ["HOLTER_RECORD"], name + ".txt"), "w", encoding="utf-8") as out:
                out.write(before + after)

    def test_two_processes_on_one_port(self):
        self.start(SITUATIONS["ordinary-requests"])
        source = f"unix:{self.folder}/socket"
        self.assertRegex(self.check(source), "^CLUSTER OK")
        other = self.start_haproxy()
        wait_until(lambda: "Pid: %d" % other.pid in self.ask("show info"), "the other process to listen")
        self.assertRegex(self.check(source), r"some clients reach another HAProxy; process \d+ is also listening on port \d+")
        other.kill()
        other.wait()

    def send(self, port):
        client = socket.create_connection(("127.0.0.1", port))
        self.addCleanup(client.close)
        client.sendall(b"GET / HTTP/1.1\r\nhost: shop\r\nconnection: close\r\n\r\n")

    def keep_sending(self, port, task):
        """Sends ten requests a second until the task ends, and returns its result."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            running = pool.submit(task)
            while concurrent.futures.wait([running], 0.1).not_done:
                self.send(port)
        return running.result()

    def test_a_server_that_hangs_is_told_before_its_requests_fail(self):
        """The other server works, and the check of this one only knocks."""
        servers = "server a 127.0.0.1:{1} check\n    server b 127.0.0.1:{2} check"
        port = self.start(Situation(WEB + servers, ["works", "hangs"], 0, 0, None))
        source = f"unix:{self.folder}/socket"
        self.assertRegex(self.check(source), "^CLUSTER OK")

        def is_told():
            return re.search(r"CRITICAL: web: \d+ of \d+ requests unanswered in the last \d+s; server b accepts them but has stopped responding",
                             self.check(source))

        def has_step():
            """On a busy host, the requests can leave the rule's window between the two commands."""
            result = run("snapshot", "--pacemaker=off", "--corosync=off", f"--haproxy=lb0={source}", env={"XDG_STATE_HOME": self.folder})
            return re.search(r"next +holter do server-maint web/b\n", result.stdout)

        self.keep_sending(port, lambda: wait_until(lambda: is_told() and has_step(), "the check to tell, and a snapshot to have the step"))

    def test_a_first_check_finds_a_server_that_hangs(self):
        port = self.start(Situation(WEB + "server a 127.0.0.1:{1}\n    server b 127.0.0.1:{2}", ["works", "hangs"], 0, 0, None))
        for _ in range(20):
            self.send(port)
        self.assertIn("server b accepts them but has stopped responding", self.keep_sending(port, lambda: self.check(f"unix:{self.folder}/socket")))

    def count(self, column):
        return int(list(csv.DictReader(self.ask("show stat").splitlines()))[-1][column])

    def start_greeter(self):
        """A TCP service whose server speaks first, and has had some clients. Without that greeting, a session ends after 3s."""
        port = self.start(Situation(WEB + "mode tcp\n    timeout server 3s\n    server a 127.0.0.1:{1}", ["greets"], 0, 0, None))
        for _ in range(30):
            with socket.create_connection(("127.0.0.1", port), timeout=DEADLINE) as client:
                wait_for_end(client)
        return port

    def wait_for_timeouts(self):
        wait_until(lambda: self.count("srv_abrt") + self.count("cli_abrt") >= 5, "sessions to time out")

    def as_port(self, port):
        """A source in which the server has a port that a test cannot bind."""
        script = pathlib.Path(self.folder, "stats.py")
        script.write_text(f"""import socket
talk = socket.socket(socket.AF_UNIX)
talk.connect("{self.folder}/socket")
talk.sendall(b"show info;show stat\\n")
print(talk.makefile().read().replace(":{self.servers[0].server_address[1]},", ":{port},"), end="")
""", encoding="utf-8")
        return f"exec:{sys.executable} -IS {script}"

    def test_a_mail_server_hangs_before_holter_starts(self):
        port = self.start_greeter()
        self.servers[0].kind = "hangs"
        with listeners(port):
            self.wait_for_timeouts()
            look = self.watch(self.as_port(25))
            self.assertRegex(self.check(self.as_port(25)), HANGING)
            wait_until(lambda: look()["state"] == "critical", "the outage")
            self.servers[0].kind = "greets"
            wait_until(lambda: look()["state"] == "ok", "the recovery")

    def test_sessions_of_any_protocol_pile_up_between_two_checks(self):
        port = self.start_greeter()
        source = f"unix:{self.folder}/socket"
        self.assertRegex(self.check(source), "^CLUSTER OK")
        self.servers[0].kind = "hangs"
        with listeners(port):
            self.wait_for_timeouts()
            for _ in range(2):
                self.assertRegex(self.check(source), HANGING)

    def test_silent_sessions_of_an_unknown_protocol_may_be_spare_connections(self):
        port = self.start_greeter()
        self.servers[0].kind = "works"
        with listeners(port):
            self.wait_for_timeouts()
            look = self.watch()
            for _ in range(2):  # the second has the state of the first
                self.assertRegex(self.check(f"unix:{self.folder}/socket"), "^CLUSTER OK.*open requests not checked")
            wait_until(lambda: "open-requests" in look()["not_checked"], "a running holter to name them")
            self.assertEqual(look()["state"], "ok")
            self.servers[0].kind = "greets"
            wait_until(lambda: "open-requests" not in look()["not_checked"], "bytes to go out")

    def test_a_check_looks_whether_a_fault_since_its_last_run_continues(self):
        port = self.start(Situation(WEB + "server a 127.0.0.1:{1} check", ["works"], 0, 0, None))
        source = f"unix:{self.folder}/socket"
        self.assertRegex(self.check(source), "^CLUSTER OK")
        self.servers[0].kind = "half"
        with concurrent.futures.ThreadPoolExecutor(10) as pool:
            list(pool.map(request, [port] * 2000))
        self.servers[0].kind = "works"
        self.make_older(f"{self.folder}/holter/counted")
        with traffic(port, 1, pause=0.02):
            self.assertRegex(self.check(source), "^CLUSTER WARNING.*requests are succeeding again")

    def watch(self, source=None, pacemaker="off"):
        """Starts `holter serve`, and returns a function that gets its view of the cluster."""
        source = source or f"unix:{self.folder}/socket"
        argv = cli_case.holter_argv("serve", "--listen=127.0.0.1:0", "--interval=200ms", f"--pacemaker={pacemaker}", "--corosync=off",
                                    f"--haproxy=lb={source}")
        process = self.holter = subprocess.Popen(argv, stdout=subprocess.PIPE, text=True, env={"PATH": os.environ["PATH"], "HOME": self.folder})
        self.addCleanup(process.communicate)
        self.addCleanup(process.terminate)
        address = process.stdout.readline().split("/")[2]

        def look():
            with contextlib.closing(http.client.HTTPConnection(address, timeout=DEADLINE)) as connection:
                connection.request("GET", "/snapshot.json")
                response = connection.getresponse()
                return response.status == 200 and json.load(response)["clusters"][0]

        wait_until(look, "holter to serve")
        return look

    def test_failed_requests_end_with_their_incident(self):
        port = self.start(Situation(WEB + "server a 127.0.0.1:{1} check", ["works"], 0, 0, None))
        look = self.watch()
        with traffic(port, 1, pause=0.05):
            wait_until(lambda: look()["state"] == "ok", "the first poll")
            self.servers[0].kind = "fails"
            wait_until(lambda: look()["state"] == "critical", "the outage")
            self.servers[0].kind = "works"
            wait_until(lambda: look()["state"] == "ok", "the recovery")
        failed = list(csv.DictReader(self.ask("show stat").splitlines()))[-1]["hrsp_5xx"]
        [incident] = look()["incidents"]
        self.assertIn(f"; {failed} requests failed", incident["summary"])

    def test_an_alarm_survives_a_restart_of_holter(self):
        port = self.start(Situation(WEB + "server a 127.0.0.1:{1} check", ["half"], 0, 0, None))
        look = self.watch()
        with traffic(port, 1, pause=0.02):
            wait_until(lambda: look()["state"] == "critical", "the outage")
        self.holter.terminate()
        self.holter.wait()
        self.assertEqual(self.watch()()["state"], "critical")

    def test_another_route_finds_the_alarm_of_its_own_cluster(self):
        def watch(route, node):
            path = pathlib.Path(self.folder, route)
            path.write_text(cli_case.STATUS.replace('"n1"', f'"{node}"'), encoding="utf-8")
            look = self.watch(pacemaker=f"file:{path}")
            wait_until(lambda: all(source["state"] in ("ok", "off") for source in look()["sources"]), "the first poll")
            return lambda: [problem["severity"] for problem in look()["problems"] if problem["code"] == "application-errors"]

        def stop():
            self.holter.terminate()
            self.holter.wait()

        port = self.start(Situation(WEB + "server a 127.0.0.1:{1} check", ["works"], 0, 0, None))
        alarms = watch("first", "east1")
        self.servers[0].kind = "half"
        with traffic(port, 1, pause=0.02):
            wait_until(lambda: alarms() == ["critical"], "the outage")
        stop()
        # Now only the saved series has the failures.
        self.ask("clear counters all")
        self.assertEqual(watch("other", "west1")(), [])
        stop()
        self.assertEqual(watch("second", "east1")(), ["critical"])

    def test_the_report_counts_each_cache_hit_once(self):
        def count_requests():
            things = json.loads(run("report", config, "--format=json", env=env).stdout or "{}").get("things", [])
            return sum(thing.get("requests", 0) for thing in things if thing["name"] == "web")

        rules = "http-request cache-use pages", "http-response set-header Cache-Control max-age=3600", "http-response cache-store pages"
        port = self.start(Situation("cache pages\n    total-max-size 1\n    max-age 3600\n" + WEB + "\n    ".join(rules)
                                    + "\n    server a 127.0.0.1:{1} check", ["works"], 0, 0, None))
        path = pathlib.Path(self.folder, "holter.conf")
        path.write_text(f'recordings = "{self.folder}/recordings"\n'
                        f'cluster "shop" {{ pacemaker = off corosync = off haproxy = {{"lb=unix:{self.folder}/socket"}} }}\n', encoding="utf-8")
        config, env = f"--config={path}", {"PATH": os.environ["PATH"], "HOME": self.folder}
        recorder = subprocess.Popen(cli_case.holter_argv("record", config, "--interval=200ms"), env=env, stderr=subprocess.DEVNULL)
        self.addCleanup(recorder.wait)
        self.addCleanup(recorder.terminate)
        with traffic(port, 1, pause=0.05):
            wait_until(lambda: count_requests() > 10, "the recorded hits", process=recorder)
        frontend, server = list(csv.DictReader(self.ask("show stat").splitlines()))[:2]
        self.assertLess(int(server["stot"]), 5)
        self.assertLessEqual(count_requests(), int(frontend["req_tot"]))

    def put_back(self, kind, database):
        """Puts keystone's only server back while a client keeps asking. Its health check passes, whatever its requests get."""
        port = self.start(Situation("listen keystone\n    bind 127.0.0.1:{0}\n    server a 127.0.0.1:{1} check\n"
                                    f"backend mysql\n    mode tcp\n    server a 127.0.0.1:{database} check", [kind], 0, 0, None))
        self.ask("set server keystone/a state maint")
        with traffic(port, 1, pause=0.05):
            return run("do", "server-ready", "keystone/a", "--yes", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=unix:{self.folder}/socket",
                       env={"XDG_STATE_HOME": self.folder})

    def test_an_action_is_verified_if_clients_are_served(self):
        result = self.put_back("works", "{1}")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("done and verified", result.stdout)

    def test_an_action_is_not_verified_while_the_database_is_down(self):
        result = self.put_back("fails", "1")
        self.assertEqual(result.returncode, 3, result.stdout + result.stderr)
        self.assertRegex(result.stderr, "verification failed: keystone.* needs mysql, which is down")

    def test_a_bad_map_entry_is_critical_once_its_few_clients_are_refused(self):
        routes = pathlib.Path(self.folder, "paths.map")
        routes.write_text("/www app\n/shop shpo\n", encoding="utf-8")
        proxies = f"frontend web\n    bind 127.0.0.1:{{0}}\n    use_backend %[path,map_beg({routes})]\nbackend app\n    server a 127.0.0.1:{{1}}"
        port = self.start(Situation(proxies, ["works"], 0, 0, ""))
        source = f"unix:{self.folder}/socket"
        self.assertRegex(self.check(source), "WARNING: frontend web is mapping /shop to shpo")
        for path in ["/www"] * 400 + ["/shop"] * 30:
            with socket.create_connection(("127.0.0.1", port)) as client:
                client.sendall(f"GET {path} HTTP/1.0\r\n\r\n".encode())
                self.assertTrue(client.recv(4096))
        self.assertRegex(self.check(source), "CRITICAL: frontend web is mapping /shop to shpo")

    def check_returns(self, proxies, before, after):
        """Returns what a check says after the paths in `after`, if the last one followed those in `before`."""
        port = self.start(Situation("frontend www\n    bind 127.0.0.1:{0}\n    " + proxies, ["works"], 0, 0, None))
        for paths in before, after:
            for path in paths:
                with socket.create_connection(("127.0.0.1", port)) as client:
                    client.sendall(f"GET {path} HTTP/1.1\r\nhost: shop\r\nconnection: close\r\n\r\n".encode())
                    wait_for_end(client)
            said = self.check(f"unix:{self.folder}/socket")
        return said

    APP = "default_backend app\nbackend app\n    server a 127.0.0.1:{1}\n    "
    RETURN = "http-request return status 503 if {{ path /closed }}"
    PAGE = "use_backend page if {{ path /closed }}\n    " + APP + "\nbackend page\n    " + RETURN

    def test_a_backends_own_5xx_are_failures(self):
        self.assertRegex(self.check_returns(self.APP + self.RETURN, ["/"] * 100, ["/closed"] * 40),
                         'CRITICAL: app: 40 of 40 requests refused .*"http-request return" rule')

    def test_a_backends_own_successes_are_no_failures(self):
        self.assertRegex(self.check_returns(self.APP + self.RETURN.replace("503", "200"), ["/"] * 100, ["/closed"] * 40), "^CLUSTER OK")

    def test_strays_on_a_maintenance_page_are_no_failures(self):
        paths = ["/", "/", "/closed"] * 50
        self.assertRegex(self.check_returns(self.PAGE, paths, paths), "^CLUSTER OK")

    def test_a_health_endpoint_may_fail(self):
        proxies = f"default_backend health\nbackend health\n    {self.RETURN}\n    http-request return status 200"
        self.assertRegex(self.check_returns(proxies, ["/"] * 100, ["/closed"] * 200), "^CLUSTER OK")

    def test_a_cache_does_not_hide_requests_without_a_route(self):
        proxies = ("http-request cache-use pages\n    http-response set-header cache-control max-age=600\n    http-response cache-store pages\n"
                   "    use_backend app if {{ path / }}\nbackend app\n    server a 127.0.0.1:{1}\n"
                   "cache pages\n    total-max-size 1")
        said = self.check_returns(proxies, ["/"] * 100, ["/", "/other"] * 50)
        self.assertEqual(next(csv.DictReader(self.ask("show stat").splitlines()))["cache_hits"], "149")
        self.assertRegex(said, "CRITICAL: www: 50 of 100 requests refused .*no rule routed them")

    def test_the_5xx_of_a_frontend_with_a_monitor_are_not_checked(self):
        proxies = f"monitor-uri /up\n    {self.RETURN}\n    {self.APP}"
        self.assertRegex(self.check_returns(proxies, ["/up"] * 100, ["/up", "/closed"] * 20), "^CLUSTER OK.*denied requests not checked")

    def test_a_monitor_alone_leaves_nothing_unchecked(self):
        self.assertRegex(self.check_returns(f"monitor-uri /up\n    {self.APP}", ["/up"] * 100, ["/up"] * 20), "^CLUSTER OK(?!.*denied)")

    def test_without_an_earlier_reading_there_are_two(self):
        port = self.start(SITUATIONS["no-backend"])
        with traffic(port, 3):
            wait_until(lambda: "SessRate: 0" not in self.ask("show info"), "the visitors to be counted")
            said = self.check(f"unix:{self.folder}/socket")
        self.assertRegex(said, r"[:;] web: \d+ of \d+ requests refused .*no rule routed them to a backend")


class Recorded(Case):
    @functools.cached_property
    def fake_clock(self):
        """A check that is in doubt polls again each second, up to twelve times."""
        return {**make_clock(self.folder), "SKIPS_IDLE": "1"}

    def try_recorded(self, name):
        with open(os.path.join(FIXTURES, name + ".txt"), encoding="utf-8") as recording:
            before, after = re.findall(r"Name: HAProxy.*?(?=Name: HAProxy|\Z)", recording.read(), re.S)
        path = f"{self.folder}/answer"
        for text in (before, after):
            with open(path, "w", encoding="utf-8") as out:
                out.write(text)
            said = self.check(f"file:{path}")
        self.judge(name, said)

    def snapshot(self, name, begin):
        with open(os.path.join(FIXTURES, name + ".txt"), encoding="utf-8") as recording:
            text = recording.read()
        path = f"{self.folder}/answer"
        with open(path, "w", encoding="utf-8") as out:
            out.write(text[text.rindex(begin):])
        result = run("snapshot", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{path}", env={"XDG_STATE_HOME": self.folder})
        return " ".join(result.stdout.split())

    def test_a_saved_answer_tells_what_clients_got_since_the_start(self):
        for _ in range(2):
            self.assertIn("web: 30 of 60 requests failed", self.snapshot("application-errors", "Name: HAProxy"))

    def test_a_single_sample_has_the_share_since_the_start(self):
        path = pathlib.Path(self.folder, "sample.csv")
        for requests, errors, percent in (10000, 3100, 31), (10000, 99, None), (30, 9, None):
            counters = f"{requests},{requests - errors},{errors}"
            path.write_text(f"# pxname,svname,status,type,stot,hrsp_2xx,hrsp_5xx,\nweb,a,UP,2,{counters},\nweb,BACKEND,UP,1,{counters},\n", encoding="utf-8")
            cluster = json.loads(run("status", str(path), "--format=json").stdout)["clusters"][0]
            self.assertEqual(cluster["state"], "ok")
            self.assertEqual([problem["code"] for problem in cluster["problems"]], ["application-errors"] if percent else [])
            if percent:
                self.assertIn(f"requests ({percent}%) have failed since HAProxy started", str(cluster["problems"]))

    def play(self, name, polls, items="", has_state=True):
        """Each poll is a minute's PID, requests and errors. Returns what the last check says."""
        totals, path = {}, pathlib.Path(self.folder, name)
        config = pathlib.Path(self.folder, "holter.conf")
        config.write_text(f'cluster site {{\npacemaker = off\ncorosync = off\nhaproxy = {{"lb=exec:cat {path}"}}\nbackend = {{{items}}}\n}}\n',
                          encoding="utf-8")
        for pid, *more in polls:
            uptime, requests, errors = totals[pid] = [a + b for a, b in zip(totals.get(pid, (0, 0, 0)), (60, *more))]
            counters = f"{requests},{requests},{requests - errors},{errors}"
            path.write_text(f"Name: HAProxy\nPid: {pid}\nUptime_sec: {uptime}\n\n# pxname,svname,status,type,stot,req_tot,hrsp_2xx,hrsp_5xx,\n"
                            f"web,a,UP,2,{counters},\nweb,BACKEND,UP,1,{counters},\n\n", encoding="utf-8")
            state = pathlib.Path(f"{path}.state" if has_state else f"{path}.home/holter/counted")
            result = run("check", f"--config={config}", *[f"--state={state}"] * has_state, env={"XDG_STATE_HOME": f"{path}.home"})
            if result.returncode == 3:
                return result.stdout + result.stderr
            state.write_text(state.read_text(encoding="utf-8").replace("\nclocks", "\nno-clocks"), encoding="utf-8")
            self.make_older(state)
        return result.stdout

    def test_an_haproxy_that_began_since_the_last_check_shows_the_recovery(self):
        paths = [pathlib.Path(self.folder, name) for name in ("first", "second")]
        for at, uptime_s, requests, errors, wanted in ((0, 600, 2000, 0, "^CLUSTER WARNING"), (0, 660, 2600, 600, "CRITICAL.*web: 600 of 600"),
                                                       (1, 30, 300, 0, "^CLUSTER WARNING: holter cannot read HAProxy on lb0")):
            counters = f"{requests},{requests},{requests - errors},{errors}"
            paths[1 - at].unlink(missing_ok=True)
            paths[at].write_text(f"Name: HAProxy\nPid: {7 + at}\nUptime_sec: {uptime_s}\n\n# pxname,svname,status,type,stot,req_tot,hrsp_2xx,hrsp_5xx,\n"
                                 f"web,a,UP,2,{counters},\nweb,BACKEND,UP,1,{counters},\n\n", encoding="utf-8")
            said = self.check(*(f"exec:cat {path}" for path in paths))
            self.assertRegex(said, wanted)
            self.make_older(f"{self.folder}/holter/counted")

    def check_denials(self, good, denied, more_good, connections):
        """A first check, after an hour with these totals. Each look finds 40 more denials."""
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        (folder / "stats").write_text(f"""echo >> {folder}/looks
n=$(wc -l < {folder}/looks)
good=$(({good} + n * {more_good})) denied=$(({denied} + n * 40))
echo "Name: HAProxy
Pid: 7
Uptime_sec: $((3600 + n))

# pxname,svname,status,type,stot,req_tot,hrsp_2xx,hrsp_4xx,hrsp_5xx,dreq,req_rate,conn_rate,
www,FRONTEND,OPEN,0,9,$((good + denied)),$good,$denied,0,$denied,40,{connections},
web,a,UP,2,$good,$good,$good,0,0,,,,
web,BACKEND,UP,1,$good,$good,$good,0,0,0,,,
"
""", encoding="utf-8")
        return run("check", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=exec:sh {folder}/stats",
                   env={"XDG_STATE_HOME": str(folder), **self.fake_clock}).stdout

    def test_a_first_check_finds_denials_that_have_replaced_the_clients(self):
        for name, words, wanted in (("over open connections", (144000, 100, 0, 0), "CRITICAL: www: .* requests refused"),
                                    ("for most of the hour", (54000, 90000, 0, 40), "CRITICAL: www: .* requests refused"),
                                    ("a scraper beside clients", (54000, 90000, 15, 40), "OK(?!.*denied)"),
                                    ("a scraper on a quiet frontend", (100, 140000, 0, 40), "OK.*denied requests not checked")):
            with self.subTest(name):
                self.assertRegex(self.check_denials(*words), f"^CLUSTER {wanted}")

    def check_totals(self, *polls):
        """Each poll is a minute later, with a PID, an uptime, the process's own requests, and a backend's requests and errors."""
        path, state = pathlib.Path(self.folder, "stats"), pathlib.Path(self.folder, "holter/counted")
        state.unlink(missing_ok=True)
        for pid, uptime_s, own, requests, errors in polls:
            counters = f"{requests},{requests},{requests - errors},{errors},10"
            path.write_text(f"Name: HAProxy\nPid: {pid}\nUptime_sec: {uptime_s}\nCumReq: {own}\n\n"
                            "# pxname,svname,status,type,stot,req_tot,hrsp_2xx,hrsp_5xx,rate_max,\n"
                            f"web,a,UP,2,{counters},\nweb,BACKEND,UP,1,{counters},\n\n", encoding="utf-8")
            said = self.check(f"exec:cat {path}")
            self.make_older(state)
        return said

    def test_totals_from_a_stats_file_are_no_recovery(self):
        """HAProxy 3 can carry its counters over a reload."""
        polls = (7, 90000, 900000, 900000, 0), (7, 90060, 900600, 900600, 600), (8, 30, 300, 901200, 1200)
        for count, wanted in enumerate(("OK", "CRITICAL", "CRITICAL"), 1):
            self.assertRegex(self.check_totals(*polls[:count]), f"^CLUSTER {wanted}")

    def test_a_reload_counts_each_failure_once(self):
        before = (7, 600, 1500, 1500, 300), (7, 660, 2000, 2000, 300)
        for name, after, wanted in (("kept", (8, 30, 9000, 2500, 300), "OK"),
                                    ("kept, with a new outage", (8, 30, 200, 2200, 500), "CRITICAL: web: 200 of 200 "),
                                    ("dumped before the last check", (8, 30, 100, 1900, 300), "OK"),
                                    ("the same on a stats page", (8, 30, "", 1900, 300), "OK"),
                                    ("reset", (8, 30, 500, 500, 0), "OK"),
                                    ("reset, with a new outage", (8, 30, 300, 300, 300), "CRITICAL: .*web: 300 of 300 "),
                                    ("reset, with more requests than ever", (8, 30, 2500, 2500, 1500), "CRITICAL: web: 1500 of 2500 ")):
            with self.subTest(name):
                self.assertRegex(self.check_totals(*before, after), f"^CLUSTER {wanted}")

    def check_sessions(self, port, polls, longest_ms=5400000):
        """Returns what a check says of a TCP service. Each of its polls gets the next of these stot, scur, bout and ttime."""
        stats = pathlib.Path(self.folder, "stats")
        stats.mkdir(exist_ok=True)
        for n, (begun, open_now, bytes_out, mean_ms) in enumerate(polls):
            counters = f"{begun},{open_now},900,{bytes_out},{mean_ms},{longest_ms},{begun // 2},0,0,1,0,9000"
            (stats / f"{n:02}").write_text("Name: HAProxy\nPid: 7\nUptime_sec: 90000\n\n"
                                           "# pxname,svname,status,type,stot,scur,bin,bout,ttime,ttime_max,cli_abrt,srv_abrt,econ,rate,lastsess,lastchg,addr,\n"
                                           f"db,a,UP,2,{counters},192.0.2.1:{port},\ndb,BACKEND,UP,1,{counters},,\n\n", encoding="utf-8")
        script = pathlib.Path(self.folder, "next")
        script.write_text(f'set -- {stats}/*\ncat "$1"\n[ $# = 1 ] || rm "$1"\n', encoding="utf-8")
        return self.check(f"exec:sh {script}", clock=self.fake_clock)

    def test_port_checks_beside_an_idle_pool_are_no_timeouts(self):
        """HAProxy leaves some of them out of its mean."""
        self.assertRegex(self.check_sessions(3306, [(90000 + 2 * n, 50, 7000, 30000 - 59 * (n // 2)) for n in range(13)]), "^CLUSTER OK")

    def test_a_hang_so_long_that_the_mean_session_is_a_timeout(self):
        self.assertRegex(self.check_sessions(3306, [(90000 + 4 * n, 10, 7000, 3000) for n in range(13)], longest_ms=3001), "^CLUSTER CRITICAL")

    def test_one_spare_connection_that_ends_does_not_prolong_a_check(self):
        said = self.check_sessions(5672, [(5000, 10, 7000, 70000)] + [(5001, 10, 7000, 70020)] * 12)
        self.assertRegex(said, "^CLUSTER OK.*open requests not checked")
        self.assertGreater(len(os.listdir(f"{self.folder}/stats")), 7, "polls that it has not taken")

    def test_a_new_pool_of_spare_connections_is_no_hang(self):
        self.assertRegex(self.check_sessions(6379, [(0, 0, 0, 0)]), "^CLUSTER OK")
        os.remove(f"{self.folder}/stats/00")
        self.make_older(f"{self.folder}/holter/counted")
        self.assertRegex(self.check_sessions(6379, [(20 + 3 * n, 10, 40, 1500 + 300 * n) for n in range(13)]), "^CLUSTER OK")

    def test_a_periodic_check_notices_websockets_that_close_at_once(self):
        path = pathlib.Path(self.folder, "stats")
        for last_open in 1, 200:
            state = pathlib.Path(self.folder, f"state{last_open}")
            for minute, open_now in enumerate([200] * 8 + [last_open] * 2):
                begun = 1000 + 300 * minute
                rows = "".join(f"web,{name},UP,{kind},{open_now},{begun},{ended},{ended},0,0,\n"
                               for name, kind, ended in (("a", 2, begun), ("BACKEND", 1, begun - open_now)))
                path.write_text(f"Name: HAProxy\nPid: 7\nUptime_sec: {600 + 60 * minute}\n\n"
                                f"# pxname,svname,status,type,scur,stot,req_tot,hrsp_1xx,hrsp_2xx,hrsp_5xx,\n{rows}\n", encoding="utf-8")
                said = run("check", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=exec:cat {path}", f"--state={state}").stdout
                state.write_text(state.read_text(encoding="utf-8").replace("\nclocks", "\nno-clocks"), encoding="utf-8")
                self.make_older(state)
            self.assertRegex(said, "^CLUSTER OK")
            self.assertEqual("sessions are ending early" in said, last_open == 1, said)

    def test_the_usual_share_survives_a_reload(self):
        self.assertRegex(self.play("same", [(7, 2000, 120), (8, 1000, 60)]), "^CLUSTER OK.*web")
        self.assertRegex(self.play("worse", [(7, 2000, 40), (8, 1000, 310), (9, 100, 31)]), "^CLUSTER CRITICAL.*31% fail, usually 2%")

    def test_a_check_has_the_same_verdict_with_and_without_state(self):
        for n, (first, errors, items, wanted) in enumerate((
                ((2000, 120), 60, "", "OK.*6% of"), ((500, 30), 60, "", "OK.*6% of"), ((0, 0), 60, "", "OK.*6% of"), ((2000, 280), 140, "", "WARNING"),
                ((2000, 10), 50, "", "WARNING"), ((2000, 40), 310, "", "CRITICAL.*31% fail, usually 2%"), ((2000, 40), 150, '"w*=20%"', "OK"))):
            for has_state in (True, False):
                self.assertRegex(self.play(f"{n}{has_state}", [(7, *first), (7, 1000, errors)], items, has_state), "^CLUSTER " + wanted)

    def test_a_slow_backend_and_a_bad_server_outlast_a_reload_and_each_check(self):
        for name, mean_ms, rejects, wanted in (("answers-slow", 3000, False, "responses are taking"),
                                               ("server-outlier", 20, True, "web/a is returning far more 4xx")):
            path = pathlib.Path(self.folder, name)
            for pid, uptime, count, is_faulty in ((7, 600, 900, False), (8, 30, 100, True), (8, 90, 200, True), (9, 1, 2, True), (10, 30, 100, False)):
                bad, ms = count * (rejects and is_faulty), mean_ms if is_faulty else 20
                rows = "".join(f"web,{server},UP,{kind},{n},{n},{n - blamed},{blamed},0,{ms},0,\n"
                               for server, kind, n, blamed in (("a", 2, count, bad), ("b", 2, count, 0), ("BACKEND", 1, 2 * count, bad)))
                path.write_text(f"Name: HAProxy\nPid: {pid}\nUptime_sec: {uptime}\n\n"
                                f"# pxname,svname,status,type,stot,req_tot,hrsp_2xx,hrsp_4xx,hrsp_5xx,rtime,lastsess,\n{rows}\n", encoding="utf-8")
                state = pathlib.Path(f"{path}.state")
                said = run("check", f"--only={name}", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=exec:cat {path}", f"--state={state}").stdout
                self.assertEqual(wanted in said, is_faulty, (pid, said))
                state.write_text(state.read_text(encoding="utf-8").replace("\nclocks", "\nno-clocks"), encoding="utf-8")
                self.make_older(state)

    def test_a_declared_share_sets_the_limit(self):
        for n, (items, errors, wanted) in enumerate((
                ('"w*=20%", "web=pool"', 150, "^CLUSTER OK"), ('"w*=20%"', 600, "^CLUSTER CRITICAL"), ('"x*=20%"', 150, "^CLUSTER CRITICAL"),
                ('"*=20%", "web = 0.1%"', 12, "^CLUSTER WARNING.*1.2% fail, 0.1% tolerated"), ('"web=50%"', 0, "below 50%"),
                ('"web=%"', 0, "above 0%"), ('"web=1%", "web=2%"', 0, "declared twice"))):
            self.assertRegex(self.play(str(n), [(7, 2000, 24), (7, 1000, errors)], items), wanted)

    def test_a_rate_that_is_one_short_is_at_its_limit(self):
        for rate, expected in ((9, {"rate-limited", "haproxy-limited"}), (8, set())):
            sample = (f"Name: HAProxy\nConnRate: {rate}\nConnRateLimit: 10\n\n"
                      f"# pxname,svname,status,type,rate,rate_lim,\nweb,FRONTEND,OPEN,0,{rate},10,\n\n")
            result = run("snapshot", "--format=json", "--pacemaker=off", "--corosync=off", "--haproxy=lb=file:-", stdin=sample)
            self.assertEqual({problem["code"] for problem in json.loads(result.stdout)["clusters"][0]["problems"]}, expected)

    def test_a_table_without_its_time_leaves_that_open(self):
        self.assertRegex(self.snapshot("application-errors", "# pxname"),
                         r"no problems .* info web: 30 of 60 requests \(50%\) have failed since HAProxy started "
                         r".* checks skipped in this snapshot: HAProxy client errors \(needs two samples\)")

    def test_a_replica_answers_the_check_for_the_primary_with_503(self):
        path = f"{self.folder}/answer"
        for port, answer, wanted in (("5432", "L7STS,503", "^CLUSTER OK"), ("5432", "L4CON,", "^CLUSTER WARNING: backend db has lost 1 of 2"),
                                     ("3306", "L7STS,503", "^CLUSTER WARNING: backend db has lost 1 of 2")):
            with open(path, "w", encoding="utf-8") as out:
                out.write("# pxname,svname,status,weight,act,type,check_status,check_code,addr,mode,\n"
                          f"db,a,UP,1,1,2,L7OK,200,192.0.2.1:{port},tcp,\ndb,b,DOWN,1,1,2,{answer},192.0.2.2:{port},tcp,\n"
                          "db,BACKEND,UP,1,1,1,,,,tcp,\n")
            self.assertRegex(self.check(f"file:{path}", f"file:{path}"), wanted)

    def test_a_replica_serves_those_who_only_read(self):
        """Its check for reading proves that it works, and a port that is open does not."""
        path = f"{self.folder}/answer"
        for check, wanted in (("L7OK,200", "^CLUSTER OK"), ("L4OK,", "^CLUSTER WARNING: backend db has lost 1 of 2")):
            with open(path, "w", encoding="utf-8") as out:
                out.write("# pxname,svname,status,weight,act,type,check_status,check_code,addr,mode,\n"
                          "db,a,UP,1,1,2,L7OK,200,192.0.2.1:7432,tcp,\ndb,b,DOWN,1,1,2,L7STS,503,192.0.2.2:7432,tcp,\ndb,BACKEND,UP,1,1,1,,,,tcp,\n"
                          f"read,a,UP,1,1,2,{check},192.0.2.1:7432,tcp,\nread,b,UP,1,1,2,{check},192.0.2.2:7432,tcp,\nread,BACKEND,UP,2,2,1,,,,tcp,\n")
            self.assertRegex(self.check(f"file:{path}"), wanted)

    def test_tls_that_no_client_accepts(self):
        """A balancer that knocks each two seconds is ordinary; many more failures than in the hour before are not."""
        with open(os.path.join(FIXTURES, "ordinary-requests.txt"), encoding="utf-8") as recording:
            info, table = recording.read().split("# ", 2)[:2]
        rows = [row.split(",") for row in table.split("Name: ")[0].splitlines() if row]
        for failures, wanted in ((1830, "^CLUSTER OK"), (1990, "190 of 190 TLS handshakes failed in the last minute")):
            for count, uptime_s in ((1800, 3600), (failures, 3660)):
                rows[1][rows[0].index("ssl_failed_handshake")] = str(count)
                path = f"{self.folder}/answer"
                with open(path, "w", encoding="utf-8") as out:
                    out.write(re.sub(r"Uptime_sec: .*", f"Uptime_sec: {uptime_s}", info))
                    out.write("\n".join(",".join(row) for row in rows) + "\n\n")
                said = self.check(f"file:{path}")
                self.make_older(f"{self.folder}/holter/counted")
            self.assertRegex(said, wanted)
            os.remove(f"{self.folder}/holter/counted")

    def test_an_upgrade_keeps_a_warning_about_handshakes_until_they_succeed(self):
        """1.0.0 warns at once if a fifth of them fail. Without its warning, such a brief spell may be a scan."""
        with open(os.path.join(SOURCE, "tests", "fixtures", "history", "tls-warning"), encoding="utf-8") as file:
            warned = file.read()
        calm = re.sub(r"(?m)^(since|live)\t.*\n", "", warned)
        calm = re.sub(r"(?m)^end\t.*", f"end\t{len(calm.splitlines()) - 2}", calm)
        state, answer = pathlib.Path(self.folder, "state"), pathlib.Path(self.folder, "answer")

        def check(seconds, good, failed):
            """The totals are those of so many seconds after the file's last reading."""
            text = state.read_text(encoding="utf-8")
            shift_ms = int(time.time() * 1000) - 10000 - max(map(int, re.findall(r"(?m)^seen\t(\d+)", text)))
            text = re.sub(r"(?m)^clocks\t.*", "later\t0", text)
            state.write_text(re.sub(r"\b1\d{12}\b", lambda time_ms: str(int(time_ms[0]) + shift_ms), text), encoding="utf-8")
            good, failed = 36103 + good, 63 + failed
            answer.write_text(f"Name: HAProxy\nVersion: 2.6.12\nPid: 1708\nUptime_sec: {3616 + seconds}\n\n"
                              "# pxname,svname,status,type,stot,req_tot,hrsp_2xx,hrsp_5xx,ssl_sess,ssl_failed_handshake,\n"
                              f"https,FRONTEND,OPEN,0,{good},{good},{good},0,{good},{failed},\n\n", encoding="utf-8")
            return run("check", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=exec:cat {answer}", f"--state={state}").stdout

        state.write_text(calm, encoding="utf-8")
        self.assertRegex(check(10, 65, 35), "^CLUSTER OK")
        state.write_text(warned, encoding="utf-8")
        for n in range(1, 11):
            self.assertRegex(check(10 * n, 65 * n, 35 * n), rf"^CLUSTER WARNING: https: {63 + 35 * n} of {162 + 100 * n} TLS handshakes failed")
        self.assertIn("this has stopped", check(110, 750, 350))
        for n in range(2, 7):
            said = check(100 + 10 * n, 650 + 100 * n, 350)
        self.assertRegex(said, "^CLUSTER OK")

    def test_connections_that_never_become_sessions(self):
        path = f"{self.folder}/answer"
        for limit, sessions, wanted in ((3, 30, "70 new clients were dropped.*maxsslconn"), (3, 100, "^CLUSTER OK"), (1000, 85, "^CLUSTER OK"),
                                        (0, 30, "70 of 100 .*connections-dropped")):
            for uptime_s, accepted, begun in (3600, 5000, 5000), (3660, 5100, 5000 + sessions):
                with open(path, "w", encoding="utf-8") as out:
                    out.write(f"Name: HAProxy\nPid: 7\nUptime_sec: {uptime_s}\nMaxSslConns: {limit}\nCurrSslConns: 0\n\n"
                              f"# pxname,svname,status,type,smax,conn_tot,stot,ssl_sess,\nweb,FRONTEND,OPEN,0,3,{accepted},{begun},{begun},\n\n")
                said = self.check(f"file:{path}")
                self.make_older(f"{self.folder}/holter/counted")
            self.assertRegex(said, wanted)
            os.remove(f"{self.folder}/holter/counted")

    def test_requests_that_have_just_begun_to_wait_are_not_checked(self):
        path = f"{self.folder}/answer"
        for waiting in 4, 6:
            with open(path, "w", encoding="utf-8") as out:
                counters = f"{waiting},{100 + waiting},100,100,0,2,0"
                out.write(f"Name: HAProxy\nPid: 7\nUptime_sec: {3600 + waiting}\n\n# pxname,svname,status,type,scur,stot,req_tot,hrsp_2xx,hrsp_5xx,rate,"
                          f"lastsess,\nweb,a,UP,2,{counters},\nweb,BACKEND,UP,1,{counters},\n\n")
            said = self.check(f"file:{path}")
        self.assertIn("open requests not checked", said)

    def check_version(self, version, polls, is_minute_apart):
        """Returns what the last check says. Each poll is the open requests, the responses other than 5xx, and the 5xx."""
        path, state = pathlib.Path(self.folder, "answer"), pathlib.Path(self.folder, "holter/counted")
        state.unlink(missing_ok=True)
        for n, (waiting, good, bad) in enumerate(polls):
            few = good // 100
            rows, responses = "", f"{few},{good - 4 * few},{few},{few},{bad},{few}"
            for name, kind, since in ("a", 2, "2.2"), ("BACKEND", 1, "1.7"):
                total = good + bad if version >= since else ""
                rows += f"web,{name},UP,{kind},{waiting},{waiting + good + bad},{total},{responses},2,0,\n"
            path.write_text(f"Name: HAProxy\nPid: 7\nUptime_sec: {3600 + n * (60 if is_minute_apart else 1)}\n\n"
                            "# pxname,svname,status,type,scur,stot,req_tot,hrsp_1xx,hrsp_2xx,hrsp_3xx,hrsp_4xx,hrsp_5xx,hrsp_other,"
                            f"rate,lastsess,\n{rows}\n", encoding="utf-8")
            said = self.check(f"file:{path}")
            if is_minute_apart:
                self.make_older(state)
        return said

    def test_the_share_of_failures_is_the_same_without_req_tot(self):
        for version in "1.5", "1.8", "2.2":
            with self.subTest(version):
                self.assertRegex(self.check_version(version, ((0, 9000, 0), (0, 14970, 30)), True), "^CLUSTER OK")
                self.assertRegex(self.check_version(version, ((0, 9000, 0), (0, 9300, 300)), True), "CRITICAL.*web: 300 of 600 ")

    def test_a_busy_server_responds_without_req_tot(self):
        for version in "1.5", "1.8", "2.2":
            with self.subTest(version):
                self.assertRegex(self.check_version(version, ((6, 40, 0), (6, 99, 0)), False), r"^CLUSTER OK: 1 of 1 servers up \|")
                self.assertIn("open requests not checked", self.check_version(version, ((4, 99, 0), (6, 99, 0)), False))

    def test_certificates_that_do_not_come_are_not_ok(self):
        with open(os.path.join(FIXTURES, "ordinary-requests.txt"), "rb") as recording:
            answer = b"Name: " + recording.read().split(b"Name: ")[1]

        class Socket(socketserver.StreamRequestHandler):
            def handle(self):
                if b"ssl cert" in self.rfile.readline():
                    wait_for_end(self.request)
                else:
                    self.wfile.write(answer)

        with socketserver.ThreadingUnixStreamServer(f"{self.folder}/socket", Socket) as server:
            threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
            done = run("check", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=unix:{self.folder}/socket", default_timeouts=True)
            server.shutdown()
        self.assertIn("holter cannot check the certificates on lb", done.stdout)

    def test_what_a_process_lacks(self):
        """The second reading comes a minute after the first."""
        with open(os.path.join(FIXTURES, "ordinary-requests.txt"), encoding="utf-8") as recording:
            answer = recording.read().rpartition("Name: ")[2]
        for name, values, wanted in (
                ("PoolFailed", (7, 7), "^CLUSTER OK"), ("PoolFailed", (7, 9), "CRITICAL: HAProxy lb0: connections recently failed.*out of memory"),
                ("Idle_pct", (4, 60), "^CLUSTER OK"), ("Idle_pct", (4, 3), "WARNING: HAProxy lb0: all clients are delayed"),
                ("ActivePeers", (1, 1), "WARNING: HAProxy lb0 cannot reach one of its peers")):
            for value in values:
                path = f"{self.folder}/answer"
                with open(path, "w", encoding="utf-8") as out:
                    out.write("Name: " + re.sub(f"{name}: .*", f"{name}: {value}", answer))
                said = self.check(f"file:{path}")
                self.make_older(f"{self.folder}/holter/counted")
            self.assertRegex(said, wanted, name)
            os.remove(f"{self.folder}/holter/counted")


def tries(method, name):
    return lambda self: getattr(self, method)(name)


for each in SITUATIONS:
    setattr(Live, "test_live_" + each.replace("-", "_"), tries("try_situation", each))
    setattr(Recorded, "test_recorded_" + each.replace("-", "_"), tries("try_recorded", each))


if __name__ == "__main__":
    overlap.main(8)
