#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What holter check says of a deploy behind a real HAProxy."""

import contextlib
import csv
import socket
import socketserver
import subprocess
import threading
import unittest

import cli_case
from cli_case import Case, wait_until
from test_haproxy import HAPROXY, a_free_port

CONFIGURATION = """
global
    stats socket {folder}/socket level admin
defaults
    mode http
    timeout connect 1m
    timeout client 1h
    timeout server 1h
    timeout check 1m
listen web
    bind {folder}/web
    default-server check inter 300 fall 2 rise 1
    server a 127.0.0.1:{works}
    server b 127.0.0.1:{works}
listen agents
    bind {folder}/agents
    default-server check inter 300 fall 2 rise 1
    server c 127.0.0.1:{works}
    server d 127.0.0.1:{works} agent-check agent-port {works} agent-inter 300
"""


@unittest.skipUnless(HAPROXY, "haproxy is not installed")
class Deploys(Case):
    def setUp(self):
        super().setUp()
        server = socketserver.TCPServer(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.works, self.closed = server.server_address[1], a_free_port()
        self.pid = None
        self.load()

    def load(self):
        """Starts or reloads HAProxy."""
        path = self.write("haproxy.cfg", CONFIGURATION.format(folder=self.folder.name, works=self.works))
        process = subprocess.Popen([HAPROXY, "-db", "-f", path, *(["-sf", str(self.pid)] if self.pid else [])],
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        self.pid = process.pid
        wait_until(lambda: f"\nPid: {self.pid}\n" in self.ask("show info"), "HAProxy to start")
        self.await_status("a", "UP")
        self.await_status("b", "UP")

    def ask(self, line):
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as talk:
            talk.connect(f"{self.folder.name}/socket")
            talk.sendall(f"{line}\n".encode())
            return b"".join(iter(lambda: talk.recv(65536), b"")).decode()
        return ""

    def await_status(self, name, status):
        wait_until(lambda: (name, status) in [(row["svname"], row["status"]) for row in csv.DictReader(self.ask("show stat").splitlines())], status)

    def set_running(self, name, is_running, status):
        self.ask(f"set server web/{name} check-port {self.works if is_running else self.closed}")
        self.await_status(name, status)

    def holter(self, command, *words):
        return cli_case.run(command, "--pacemaker=off", "--corosync=off", f"--haproxy=lb=unix:{self.folder.name}/socket", *words,
                            env={"XDG_STATE_HOME": f"{self.folder.name}/state"})

    def do(self, *words):
        done = self.holter("do", *words, "--yes")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def check(self):
        return self.holter("check", f"--state={self.folder.name}/check.state").stdout

    def test_a_drain_that_was_ended_before_a_reload_is_not_lost(self):
        self.do("server-drain", "web/a")
        self.assertIn(" OK: ", self.check())
        self.do("server-ready", "web/a")
        self.load()
        self.assertIn(" OK: ", self.check())
        self.assertIn(" OK: ", self.check())

    def test_a_drain_that_was_set_again_is_lost(self):
        self.do("server-drain", "web/a")
        self.assertIn(" OK: ", self.check())
        self.do("server-ready", "web/a")
        self.do("server-drain", "web/a")
        self.load()
        self.assertRegex(self.check(), r"WARNING: server web/a .*it was drained at the last check before an HAProxy reload.*\(drain-lost\)")

    def test_a_drained_server_may_be_stopped_again_and_again(self):
        self.assertIn(" OK: ", self.check())
        for _ in range(3):
            self.do("server-drain", "web/a")
            self.assertIn(" OK: ", self.check())
            self.set_running("a", False, "DOWN")
            self.assertIn(" OK: ", self.check())
            self.set_running("a", True, "DRAIN")
            self.do("server-ready", "web/a")
            self.assertIn(" OK: ", self.check())

    def test_a_drain_excuses_no_other_failure(self):
        self.do("server-drain", "web/a")
        self.set_running("a", False, "DOWN")
        self.set_running("b", False, "DOWN")
        self.assertRegex(self.check(), r"CRITICAL: .*\(backend-down\)")
        self.set_running("b", True, "UP")
        self.ask("set server web/a state ready")
        self.assertRegex(self.holter("check").stdout, r"WARNING: .*\(backend-degraded\)")

    def test_a_drain_may_be_an_agents(self):
        self.ask("set server agents/d state drain")
        self.ask(f"set server agents/d check-port {self.closed}")
        self.await_status("d", "DOWN")
        self.assertRegex(self.check(), r"WARNING: backend agents .*\(backend-degraded\)")

    def test_a_server_that_was_drained_for_a_failure_stays_a_warning(self):
        self.set_running("a", False, "DOWN")
        self.do("server-drain", "web/a")
        self.assertRegex(self.check(), r"WARNING: .*\(backend-degraded\)")


if __name__ == "__main__":
    cli_case.main()
