#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Who uses a backend, and what is failing: the console in tmux, with a real HAProxy, sshd and sudo in private namespaces. Needs root."""

import http.client
import os
import pathlib
import re
import shutil
import socket
import subprocess
import tempfile
import unittest.mock

import cli_case
import sshd_case
from cli_case import HOLTER, LONG_TIMEOUT, is_listening, wait_until
from sshd_case import SOCKET, read
from tmux_console import Console

LOG = "/var/log/haproxy.log"
USER_SOCKET = "/run/haproxy/user.sock"
TOKEN = "9c1185a5c5e9fc54612808977ee8f548"
# With several threads, HAProxy drops a log line if another thread holds the file for long.
CONF = f"""global
 stats socket {SOCKET} mode 600 level admin
 stats socket {USER_SOCKET} mode 600 level user
 log stdout format raw local0
 maxconn 50
 nbthread 1
defaults
 mode http
 timeout client 1h
 timeout server 1h
 timeout connect 1s
frontend www
 bind 127.0.0.1:80
 log global
 option httplog
 stick-table type string len 64 size 1m store http_req_cnt
 http-request track-sc0 req.hdr(x-api-key)
 default_backend web
backend web
 stick-table type ip size 1m store http_req_cnt
 http-request track-sc1 src
 use-server slow if {{ path /slow }}
 server app 127.0.0.1:81
 server slow 127.0.0.1:82 weight 0
frontend application
 bind 127.0.0.1:81
 stats enable
 stats uri /stats
 http-request deny deny_status 500 unless {{ path /stats }} || {{ path_beg /stats; }}
"""
ALONE = "--pacemaker=off", "--corosync=off", LONG_TIMEOUT
FAILURE = r"2 +\d\d:\d\d:\d\d +app +500 +GET /orders/\*/receipt$"
SESSION = r"1 +127\.0\.0\.1 +(\d+[a-z]+ *){2,4} slow$"


class Details:
    def show(self, name, *args, lines=90):
        if not shutil.which("tmux"):
            self.skipTest("needs tmux")
        console = Console(tempfile.mkdtemp(dir=self.folder.name), [HOLTER, *args], columns=100, lines=lines)
        self.addCleanup(console.close)
        console.keys("4")
        console.see(name.split("/")[0])
        self.open(console, name)
        return console

    def open(self, console, name):
        console.keys("-l", f":details {name}")
        console.keys("Enter")


class Demo(Details, cli_case.Case):
    def test_the_demo_has_all_three_sections(self):
        console = self.show("mysql/BACKEND", "demo", "--event-every=1h")
        console.see(r"Failed requests +0 logged")
        console.see(r"\d+ +198\.51\.100\.\d+ .* controller-\d$")
        console.see(r"198\.51\.100\.10 +controller-\d$")


class Live(Details, sshd_case.SshdCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/var/log"], check=True)
        pathlib.Path("/etc/haproxy/haproxy.cfg").write_text(CONF)

    def start_haproxy(self):
        pathlib.Path(SOCKET).unlink(missing_ok=True)
        with open(LOG, "w") as log:
            os.chmod(LOG, 0o600)
            self.start("/usr/sbin/haproxy", "-db", "-f", "/etc/haproxy/haproxy.cfg", stdout=log)
        wait_until(lambda: is_listening(SOCKET))

    def setUp(self):
        super().setUp()
        self.boot()
        silent = socket.create_server(("127.0.0.1", 82))
        self.addCleanup(silent.close)
        self.ask("show info")
        self.request("/slow")
        self.addCleanup(silent.accept()[0].close)
        for _ in range(2):
            self.assertEqual(self.request(f"/orders/{TOKEN}/receipt?coupon={TOKEN}").getresponse().status, 500)
        wait_until(lambda: read(LOG).count("receipt") == 2)

    def request(self, path):
        client = http.client.HTTPConnection("127.0.0.1", 80)
        self.addCleanup(client.close)
        client.request("GET", path, headers={"X-Api-Key": TOKEN})
        return client

    def ask(self, line):
        with socket.socket(socket.AF_UNIX) as stats:
            wait_until(lambda: stats.connect_ex(SOCKET) == 0)
            stats.sendall(f"{line}\n".encode())
            with stats.makefile() as response:
                return response.read()

    def show_remote(self, user, *options):
        return self.show("web/BACKEND", *self.options(user), f"--log-file={self.folder.name}/holter.log", *options)

    def assert_shows_all(self, console):
        console.see(FAILURE)
        console.see(SESSION)
        console.see(r"127\.0\.0\.1 +http_req_cnt=3$")

    def fill_table(self):
        """With more than holter reads."""
        for high in range(100):
            self.ask(";".join(f"set table web key 10.0.{high}.{low} data.http_req_cnt 1" for low in range(250)))

    def assert_samples(self, console):
        count = int(re.search(r"\d+", console.see(r"Sample: only the first \d+ entries"))[0])
        self.assertTrue(10000 < count < 25000, count)

    def test_a_backend_and_its_servers_on_this_host(self):
        console = self.show("web/BACKEND", *ALONE, f"--haproxy=unix:{SOCKET}")
        self.assert_shows_all(console)
        console.see(r"\*{6}[0-9a-f]{4} +http_req_cnt=3$")
        self.assertNotIn(TOKEN[:6], console.screen())
        self.open(console, "web/slow")
        console.see(r"Failed requests +0 logged")
        console.see(SESSION)
        self.open(console, "web/app")
        console.see(r"Sessions +0 open")
        console.see(FAILURE)

    def test_none_of_it_is_stored_or_read_unless_displayed(self):
        self.set_sudoers("member ALL = NOPASSWD: ALL\n")
        self.record()
        self.await_polls("channel", 3)
        snapshot = cli_case.run("snapshot", "--format=json", *self.options("member"), env={"HOME": self.folder.name}).stdout
        self.assertIn("slow", snapshot)
        self.assertNotRegex(self.log("sudo"), r"show\s+sess|awk")
        console = self.show("web/BACKEND", *self.options("member"), f"--log-file={self.folder.name}/console.log")
        self.assert_shows_all(console)
        self.assertRegex(self.log("sudo"), r"show\s+sess")
        console.keys("q")
        self.assertEqual(console.ended(), 0)
        self.holter.terminate()
        self.holter.wait()
        files = [path for path in pathlib.Path(self.folder.name).rglob("*") if path.is_file()]
        self.assertLessEqual({".log", ".rec"}, {path.suffix for path in files})
        for text in snapshot.encode(), *(path.read_bytes() for path in files):
            self.assertNotRegex(text, f"{TOKEN}|receipt|http_req_cnt".encode())

    def test_a_large_table_is_sampled_over_a_forwarded_socket(self):
        self.fill_table()
        self.assert_samples(self.show("web/BACKEND", *ALONE, f"--haproxy=ssh:root@localhost:{SOCKET}"))

    def test_a_host_without_the_package(self):
        os.rename("/usr/libexec/holter", "/usr/libexec/removed")
        self.addCleanup(os.rename, "/usr/libexec/removed", "/usr/libexec/holter")
        self.set_sudoers("member ALL = NOPASSWD: ALL\n")
        self.assert_shows_all(self.show_remote("member", "--send-reader=no"))
        self.fill_table()
        console = self.show_remote("member")
        console.see(FAILURE)
        console.see(SESSION)
        self.assert_samples(console)

    def test_two_instances_are_summed_and_their_log_counts_once(self):
        second = CONF.replace(SOCKET, "/run/haproxy/second.sock").replace("user.sock", "other.sock")
        second = second.replace(":80\n", ":90\n").replace("bind 127.0.0.1:81", "bind 127.0.0.1:91")
        self.start("/usr/sbin/haproxy", "-db", "-f", self.write("second.cfg", second), stdout=subprocess.DEVNULL)
        with socket.socket() as client:
            wait_until(lambda: client.connect_ex(("127.0.0.1", 90)) == 0)
            client.sendall(b"GET /slow HTTP/1.0\r\n\r\n")
            console = self.show("web/slow", *ALONE, f"--haproxy=one=unix:{SOCKET}", "--haproxy=two=unix:/run/haproxy/second.sock")
            console.see(r"2 +127\.0\.0\.1 .* slow$")
        self.open(console, "web/app")
        console.see(FAILURE)

    def test_a_login_shell_of_the_csh_family(self):
        subprocess.run(["usermod", "--shell", self.need("tcsh"), "member"], check=True)
        self.addCleanup(subprocess.run, ["usermod", "--shell", "/bin/sh", "member"], check=True)
        self.set_sudoers("member ALL = NOPASSWD: ALL\n")
        self.assert_shows_all(self.show_remote("member"))

    def test_a_sudo_role_gets_an_explanation(self):
        console = self.show_remote("member")
        console.see("needs access to the socket; no sudo role grants that")
        console.see("Sessions")
        self.assertNotRegex(console.screen(), "No recent requests")
        self.assertNotRegex(self.log("sudo"), "NOT allowed|not allowed|NOT in sudoers")

    def test_other_limits_get_an_explanation(self):
        for options, line in ((f"--haproxy=unix:{USER_SOCKET}",), "needs a socket at level operator"), \
                             (("--haproxy=http://127.0.0.1:81/stats",), "needs a stats socket"):
            with self.subTest(line):
                self.show("web/BACKEND", *ALONE, *options).see(line, lost=SESSION)

    def test_a_read_only_console_shows_them_too(self):
        self.assert_shows_all(self.show("web/BACKEND", *ALONE, f"--haproxy=unix:{SOCKET}", "--read-only"))

    def test_saved_statistics_have_no_such_sections(self):
        console = self.show("web/BACKEND", *ALONE, "--haproxy=file:" + self.write("stats", self.ask("show info;show stat")))
        console.see("Health checks")
        self.assertNotRegex(console.screen(), "Failed requests|Clients|Stick table")

    def test_the_journal_is_read_if_no_file_has_requests(self):
        lines = self.write("journal", "".join(f"9999999999.000000 localhost haproxy[7]: {line}\n" for line in read(LOG).splitlines()))
        os.unlink(LOG)
        journalctl = self.write("journalctl", f'#!/bin/sh\ncase "$*" in *SYSLOG_IDENTIFIER=haproxy) cat {lines};; esac\n')
        os.chmod(journalctl, 0o755)
        with unittest.mock.patch.dict(os.environ, PATH=f"{self.folder.name}:{os.environ['PATH']}"):
            console = self.show("web/BACKEND", *ALONE, f"--haproxy=unix:{SOCKET}")
        console.see(FAILURE)
        console.see(r"^ +journal, \d\d:")

    def test_a_flood_of_failures_is_sampled(self):
        for _ in range(1100):
            client = self.request("/flood")
            client.getresponse()
            client.close()
        wait_until(lambda: read(LOG).count("flood") == 1100)
        console = self.show("web/BACKEND", *ALONE, f"--haproxy=unix:{SOCKET}")
        console.see(r"1000 .* GET /flood")
        console.see("Sample: failures before")


if __name__ == "__main__":
    sshd_case.main()
