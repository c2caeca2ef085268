#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Faults that a first check, status or fix must find over ssh, without a running holter. Needs root."""

import concurrent.futures
import http.server
import os
import socket
import subprocess
import tempfile
import threading

import cli_case
import sshd_case

HEAD = f"global\n stats socket {sshd_case.SOCKET} mode 600 level admin\n maxconn 200\n"
WEB = "listen web\n mode http\n timeout server 1m\n timeout connect 1s\n"


class Application(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path != "/hang":
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n")
        if self.path != "/":
            self.rfile.read()


class SingleReading(sshd_case.SshdCase):
    def ask(self, *command):
        return cli_case.run(*command, *self.options("root"), env={"HOME": tempfile.mkdtemp(dir=self.folder.name)}).stdout

    def ask_all(self):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            return list(pool.map(lambda command: " ".join(self.ask(*command.split()).split()), ("check", "status", "fix --preview")))

    def issue(self, name, days):
        script = ('openssl genpkey -algorithm ed25519 -out key; openssl req -new -key key -subj /CN=shop.test |'
                  'openssl x509 -req -signkey key -days "$2" | cat - key >"$1"')
        subprocess.run(["sh", "-ec", script, "sh", name, str(days)], cwd=self.folder.name, check=True, capture_output=True)

    def test_each_expired_certificate_counts_and_a_renewed_one_needs_a_reload(self):
        self.need("openssl")
        base = self.folder.name
        names = "plain.pem", "all/inside.pem", "listed.pem"
        os.mkdir(f"{base}/all")
        for name in names:
            self.issue(name, 0)
        listing = self.write("list", "# sites\nlisted.pem [alpn h2] shop.test\n")
        self.put("/etc/haproxy/haproxy.cfg", f"{HEAD} crt-base {base}\n{WEB} bind 127.0.0.1:443 ssl crt plain.pem crt {base}/all/ crt-list {listing}\n")
        self.boot()
        for said in self.ask_all():
            self.assertRegex(said, "(?i)critical.*expired")
        self.issue(names[0], 0)
        self.assertEqual(self.ask("fix", "--preview").count("renew it on all load balancers"), 3)
        for name in names:
            self.issue(name, 30)
        said = self.ask("fix", "--preview")
        self.assertEqual(said.count("Step 1 of 1: reload HAProxy on localhost, where the file is already renewed"), 3, said)

    def test_certificates_that_the_socket_hides_are_not_checked(self):
        self.need("openssl")
        self.issue("site.pem", 0)
        self.put("/etc/haproxy/haproxy.cfg", f"{HEAD.replace('level admin', 'level user')}{WEB} bind 127.0.0.1:443 ssl crt {self.folder.name}/site.pem\n")
        self.boot()
        subprocess.run(["openssl", "s_client", "-connect", "127.0.0.1:443"], stdin=subprocess.DEVNULL, capture_output=True, check=True)
        self.assertIn("certificates not checked", self.ask("check"))

    def request(self, path):
        client = socket.create_connection(("127.0.0.1", 80))
        self.addCleanup(client.close)
        client.sendall(f"GET {path} HTTP/1.0\r\n\r\n".encode())
        return client

    def boot_application(self):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Application)
        server.socket.listen(128)
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.put("/etc/haproxy/haproxy.cfg", f"{HEAD}{WEB} bind 127.0.0.1:80\n server one 127.0.0.1:{server.server_port} check\n")
        self.boot()
        for _ in range(20):
            self.assertIn(b"200", self.request("/").recv(99))

    def test_servers_that_hang_are_found_between_bursts_of_requests(self):
        self.boot_application()
        done = threading.Event()

        def send():
            while not done.is_set():
                for _ in range(8):
                    self.request("/hang")
                done.wait(3)

        sender = threading.Thread(target=send)
        sender.start()
        self.addCleanup(sender.join)
        self.addCleanup(done.set)
        for said in self.ask_all():
            self.assertRegex(said, "(?i)critical.*web")

    def test_open_streams_are_not_suspicious(self):
        self.boot_application()
        for _ in range(8):
            self.assertIn(b"200", self.request("/stream").recv(99))
        self.assertRegex(self.ask("check"), "^CLUSTER OK(?!.*open requests)")

    def test_a_full_accept_queue_is_watched_until_the_health_check_fails(self):
        with socket.create_server(("127.0.0.1", 82), backlog=1) as server:
            self.put("/etc/haproxy/haproxy.cfg", f"{HEAD}{WEB} bind 127.0.0.1:80\n server one 127.0.0.1:82 check inter 500 fall 3\n")
            self.boot()
            with socket.socket(socket.AF_UNIX) as admin:
                admin.connect(sshd_case.SOCKET)
                admin.sendall(b"set server web/one health up\n")
                admin.recv(99)
            for _ in range(2):
                client = socket.socket()
                self.addCleanup(client.close)
                client.setblocking(False)
                client.connect_ex(server.getsockname())
            self.assertRegex(self.ask("check"), "^CLUSTER CRITICAL")


if __name__ == "__main__":
    sshd_case.main()
