#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter serve as its clients meet it: the pages, who may read them, and that nobody holds up another."""

import base64
import gzip
import http.client
import json
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import time
import unittest
import unittest.mock
import urllib.parse

import cli_case
from cli_case import DEADLINE, STATUS, holter_argv, wait_until


def make_certificate(folder, name):
    """Paths of a certificate for 127.0.0.1 and its key."""
    cert, key = (os.path.join(folder, f"{name}.{kind}") for kind in ("cert", "key"))
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=localhost",
                    "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", cert], capture_output=True, check=True)
    os.chmod(key, 0o600)
    return cert, key


class Service(cli_case.Case):
    """One that runs, and a client."""

    def write(self, name, text):
        """Whole at once: what is read is the old or the new."""
        os.replace(super().write(name + ".new", text), path := os.path.join(self.folder.name, name))
        return path

    def serve(self, *args, sources=None, status=STATUS, own_session=False, env=None):
        """Starts it on a free port of this host, and waits until it has read the cluster."""
        status = self.write("status.xml", status)
        environment = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "HOME": self.folder.name, **(env or {})}
        sources = sources or [f"--pacemaker=file:{status}"]
        process = subprocess.Popen(holter_argv("serve", "--listen=127.0.0.1:0", "--interval=50ms", *sources, *args),
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=environment, start_new_session=own_session)
        self.addCleanup(self.end, process)
        said = process.stdout.readline()
        self.assertRegex(said, r"^holter serves https?://127\.0\.0\.1:\d+/$")
        self.port = int(re.search(r":(\d+)/", said).group(1))
        if "https" not in said:
            wait_until(lambda: self.ask("/healthz")[0] != 503)
        return process

    def end(self, process):
        if process.poll() is None:
            process.send_signal(signal.SIGTERM)
        process.wait(timeout=DEADLINE)
        process.stdout.close()
        process.stderr.close()

    def ask(self, path, method="GET", headers=None):
        """Status, headers and text of one answer."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE)
        try:
            connection.request(method, path, headers=headers or {})
            answer = connection.getresponse()
            return answer.status, answer.headers, answer.read().decode()
        finally:
            connection.close()

    def connect(self, sent=b""):
        client = socket.create_connection(("127.0.0.1", self.port), timeout=DEADLINE)
        self.addCleanup(client.close)
        client.sendall(sent)
        return client


class Serve(Service):
    def test_a_tile_is_unknown_once_no_source_shows_it(self):
        def tiles():
            return dict(re.findall(r'>(n1|web)</a> <span class="is">([^<]*)<', self.ask("/")[2]))

        stats = "# pxname,svname,status\nweb,n1,UP\nweb,BACKEND,UP\n"
        files = [self.write(name, stats) for name in ("a.csv", "b.csv")]
        self.serve(*(f"--haproxy=file:{path}" for path in files))
        self.assertEqual(tiles(), {"n1": "online", "web": "UP 1/1"})
        os.remove(files[0])
        os.remove(os.path.join(self.folder.name, "status.xml"))
        # The other HAProxy still shows the service.
        wait_until(lambda: tiles() == {"n1": "unknown", "web": "UP 1/1"})
        os.remove(files[1])
        wait_until(lambda: tiles() == {"n1": "unknown", "web": "unknown"})

    def test_a_stale_warning_is_no_sign_of_life(self):
        def tile():
            return re.search(r'class="tile (\w+).*>app</a> <span class="is">([^<]*)<', self.ask("/")[2]).groups()

        path = self.write("a.csv", "# pxname,svname,status\napp,n1,UP\napp,n2,DOWN\napp,BACKEND,UP\n")
        self.serve(f"--haproxy=file:{path}")
        self.assertEqual(tile(), ("warning", "UP 1/2"))
        os.remove(path)
        wait_until(lambda: tile()[1] == "unknown")

    def test_each_page_is_what_it_says(self):
        process = self.serve()
        status, headers, text = self.ask("/snapshot.json")
        self.assertEqual((status, headers["Content-Type"]), (200, "application/json"))
        snapshot = json.loads(text)
        self.assertEqual(snapshot["schema"], "holter-snapshot/1")
        self.assertEqual(snapshot["clusters"][0]["nodes"][0]["name"], "n1")
        self.assertEqual(json.loads(self.ask("/events.json")[2])["schema"], "holter-events/1")
        status, headers, text = self.ask("/")
        self.assertIn("n1", text)
        nonce = re.search(r"style-src 'nonce-([0-9a-f]{32})'", headers["Content-Security-Policy"])[1]
        self.assertEqual(re.findall(r"<(?:script|style|link|meta http-equiv)[^>]*>", text),
                         [f'<style nonce="{nonce}">', '<script src="/live.js" defer>', '<meta http-equiv="refresh" content="10">'])
        self.assertEqual(self.ask("/healthz")[2], "ok\n")
        self.assertEqual(self.ask("/elsewhere")[0], 404)
        process.send_signal(signal.SIGTERM)
        self.assertEqual(process.wait(timeout=DEADLINE), 0)
        self.assertEqual(process.stderr.read(), "")

    def test_sigterm_during_startup_is_a_clean_stop(self):
        """The port opens before the clusters are set up, and 1,000 of them take a while."""
        with socket.create_server(("127.0.0.1", 0)) as spare:
            port = spare.getsockname()[1]
        options = self.clusters([f"c{number}" for number in range(1000)], STATUS)
        process = subprocess.Popen(holter_argv("serve", f"--listen=127.0.0.1:{port}", *options),
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, env={"HOME": self.folder.name})
        self.addCleanup(self.end, process)

        def is_listening():
            with socket.socket() as client:
                return client.connect_ex(("127.0.0.1", port)) == 0

        wait_until(is_listening, process=process)
        process.send_signal(signal.SIGTERM)
        self.assertEqual(process.wait(timeout=DEADLINE), 0)

    def clusters(self, names, status):
        """Options for a configuration of clusters that all say this."""
        path = self.write("now.xml", status)
        sources = f'{{ pacemaker = "file:{path}" corosync = off haproxy = off }}'
        return [f"--config={self.write('all.conf', ''.join(f'cluster {json.dumps(name)} {sources}' + chr(10) for name in names))}"]

    def test_each_of_several_clusters_has_a_page(self):
        hostile = 'a/b?#"><script>%41'
        self.serve(sources=self.clusters(["east", hostile], STATUS))
        _, headers, text = self.ask("/")
        self.assertEqual(re.findall("<script[^>]*>", text), ['<script src="/live.js" defer>'])
        places = re.findall(r'<li class="tile [^"]*"><a href="([^"]*)">', text)
        self.assertEqual(places[0], "cluster/east")
        self.assertEqual(urllib.parse.unquote(places[1]), "cluster/" + hostile)
        self.assertNotIn("Resources", text)
        for place in places:
            status, headers, text = self.ask("/" + place)
            self.assertEqual(status, 200)
            self.assertIn("style-src 'nonce-", headers["Content-Security-Policy"])
            self.assertRegex(text, '(?s)<nav><a href="../">All 2 clusters</a>.*>n1</a>.*>vip</a>')
        self.assertEqual(self.ask("/cluster/west")[0], 404)

    def test_the_page_of_a_hundred_clusters_is_short_and_has_the_worst_first(self):
        """Each has something to say."""
        self.serve(sources=self.clusters([f"site-{i}" for i in range(100)], STATUS.replace('standby="false"', 'standby="true"')))
        text = self.ask("/")[2]
        self.assertEqual(len(re.findall('<li class="tile', text)), 100)
        self.assertLess(len(text.encode()), 300000)

    @unittest.skipUnless(cli_case.have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
    def test_the_demo_needs_no_cluster(self):
        self.serve(sources=["--demo"])
        wait_until(lambda: "<h2>Services</h2>" in self.ask("/")[2])
        text = self.ask("/")[2]
        self.assertIn("DEMO seed 1: a sandbox, not a real cluster", text)
        self.assertIn("instances running, 37 of 39 servers up, 2 in another role", text)
        self.assertIn("<h2>Nodes</h2>", text)

    def test_metrics_have_the_form_that_is_asked_for(self):
        self.serve()
        _, headers, text = self.ask("/metrics")
        self.assertEqual(headers["Content-Type"], "text/plain; version=0.0.4; charset=utf-8")
        self.assertRegex(text, r'(?m)^ha_cluster_pacemaker_nodes{.*node="n1".*} 1$')
        _, headers, text = self.ask("/metrics", headers={"Accept": "application/openmetrics-text;version=1.0.0,text/plain;q=0.5"})
        self.assertEqual(headers["Content-Type"], "application/openmetrics-text; version=1.0.0; charset=utf-8")
        self.assertTrue(text.endswith("# EOF\n"))

    def test_who_takes_gzip_gets_the_same_shorter(self):
        self.serve("--interval=1h")

        def ask(known=""):
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE)
            connection.request("GET", "/", headers={"Accept-Encoding": "gzip", "If-None-Match": known})
            with connection.getresponse() as answer:
                return answer.status, answer.headers, answer.read()

        def ask_one_page():
            """Each writing of the page has its own nonce, and one can come between two requests."""
            _, headers, packed = ask()
            status = ask(headers["ETag"])[0]
            _, plain_headers, plain = self.ask("/")
            is_same = headers["Content-Security-Policy"] == plain_headers["Content-Security-Policy"]
            return is_same and (headers, packed, status, plain_headers, plain)

        headers, packed, status, plain_headers, plain = wait_until(ask_one_page, "one page for three requests")
        self.assertEqual(headers["Content-Encoding"], "gzip")
        self.assertEqual(gzip.decompress(packed).decode(), plain)
        self.assertNotEqual(headers["ETag"], plain_headers["ETag"])
        self.assertLess(len(packed), len(plain) / 2)
        self.assertEqual(status, 304)

    def test_it_only_reads(self):
        self.serve()
        status, headers, text = self.ask("/snapshot.json", "HEAD")
        self.assertEqual((status, text), (200, ""))
        self.assertGreater(int(headers["Content-Length"]), 100)
        for method in ("POST", "PUT", "DELETE", "OPTIONS"):
            status, headers, _ = self.ask("/", method)
            self.assertEqual((status, headers["Allow"]), (405, "GET, HEAD"))

    def test_a_name_that_somebody_points_at_this_host_is_refused(self):
        self.serve()
        self.assertEqual(self.ask("/snapshot.json", headers={"Host": "db.example"})[0], 403)
        self.assertEqual(self.ask("/snapshot.json", headers={"Host": "localhost:8080"})[0], 200)

    def test_a_change_is_told_and_what_is_known_is_not_sent_again(self):
        self.serve()
        tag = self.ask("/events.json")[1]["ETag"]
        status, _, text = self.ask("/events.json", headers={"If-None-Match": tag})
        self.assertEqual((status, text), (304, ""))
        self.write("status.xml", STATUS.replace('standby="false"', 'standby="true"'))
        wait_until(lambda: json.loads(self.ask("/snapshot.json")[2])["clusters"][0]["nodes"][0]["standby"])
        wait_until(lambda: self.ask("/events.json", headers={"If-None-Match": tag})[0] == 200)
        event = json.loads(self.ask("/events.json")[2])["events"][0]
        self.assertEqual((event["node"], event["kind"], event["cause"]), ("n1", "node", None))
        self.assertEqual((event["story"], event["told"]), (event["id"], event["text"]))
        self.assertRegex(event["time"], r"\.[0-9]{3}Z$")

    def test_what_was_before_it_began_keeps_its_kind(self):
        stamp = time.strftime("%Y-%m-%dT%H:%M:%S+0000", time.gmtime(time.time() - 60))
        said = ["pacemaker-controld[8]:  notice: Node n2 state is now lost",
                "pacemaker-controld[8]:  notice: Result of promote operation for db on n1: ok",
                "haproxy[9]: Server app/n2 is DOWN, reason: Layer4 timeout, check duration: 2001ms. 1 active"]
        journal = self.write("journal", "".join(f"{stamp} n1 {line}\n" for line in said))
        status = self.write("now.xml", STATUS)
        tools = {"crm_mon": f"cat {status}", "journalctl": f"cat {journal}",
                 **dict.fromkeys(["cibadmin", "stonith_admin", "tail", "tar"], "exit 1")}
        for name, script in tools.items():
            os.chmod(self.write(name, f"#!/bin/sh\n{script}\n"), 0o755)
        with unittest.mock.patch.dict(os.environ, PATH=f"{self.folder.name}:/usr/bin:/bin"):
            self.serve(sources=["--pacemaker=local", "--corosync=off", "--haproxy=off"])

        def told():
            """Without a source that a busy machine has kept waiting."""
            events = json.loads(self.ask("/events.json")[2])["events"]
            return [(event["kind"], event["node"], event["resource"]) for event in events if event["kind"] != "source"]

        wait_until(lambda: len(told()) >= len(said), told)
        self.assertCountEqual(told(), [("node-lost", "n2", None), ("promote", "n1", "db"), ("server-down", os.uname().nodename.split(".")[0], "app/n2")])

    def test_the_cluster_is_asked_no_more_often_however_many_ask(self):
        readings = self.write("readings", "")
        status = self.write("now.xml", STATUS)
        self.serve("--interval=1h", sources=[f"--pacemaker=exec:sh -c 'echo >>{readings}; cat {status}'"])
        for _ in range(200):
            self.assertEqual(self.ask("/snapshot.json")[0], 200)
        self.assertEqual(os.path.getsize(readings), 1)

    def test_no_client_holds_up_another(self):
        self.serve()
        silent = [self.connect() for _ in range(150)]
        half = [self.connect(b"GET /snapshot.json HTTP/1.1\r\nHost: local") for _ in range(150)]
        deaf = [self.connect(b"GET /snapshot.json HTTP/1.1\r\nHost: localhost\r\n\r\n" * 100) for _ in range(50)]
        self.assertEqual(self.ask("/snapshot.json")[0], 200)
        # There is room for 200: the first ones that waited have gone.
        self.assertEqual(silent[0].recv(1), b"")
        self.assertEqual(len(half) + len(deaf), 200)

    def test_a_header_has_its_limit(self):
        self.serve()
        client = self.connect(b"GET / HTTP/1.1\r\nHost: localhost\r\nX: " + b"x" * 20000 + b"\r\n\r\n")
        self.assertRegex(client.recv(100), rb"^HTTP/1.1 4(13|31) ")
        self.assertEqual(self.ask("/healthz")[0], 200)

    def test_who_has_no_password_reads_nothing(self):
        login = self.write("login", "ann:s3cret\n")
        os.chmod(login, 0o600)
        self.serve(f"--login-file={login}")
        self.assertEqual(self.ask("/snapshot.json")[0], 401)

        def ask_as(words):
            return self.ask("/snapshot.json", headers={"Authorization": "Basic " + base64.b64encode(words.encode()).decode()})[0]
        wait_until(lambda: ask_as("ann:s3cret") == 200)
        self.assertEqual([ask_as("ann:secret"), ask_as("ann:")], [401, 401])

    @unittest.skipUnless(shutil.which("openssl"), "there is no openssl here")
    def test_with_a_certificate_it_speaks_https_alone(self):
        cert, key = make_certificate(self.folder.name, "own")
        self.serve(f"--tls-cert={cert}", f"--tls-key={key}")
        trust = ssl.create_default_context(cafile=cert)

        def ask():
            connection = http.client.HTTPSConnection("127.0.0.1", self.port, timeout=DEADLINE, context=trust)
            connection.request("GET", "/snapshot.json")
            answer = connection.getresponse()
            text = answer.read()
            connection.close()
            return answer.status, text
        wait_until(lambda: ask()[0] == 200)
        self.assertEqual(json.loads(ask()[1])["schema"], "holter-snapshot/1")
        # A client that says nothing of TLS holds up nobody.
        self.connect(b"GET / HTTP/1.1\r\n\r\n")
        self.assertEqual(ask()[0], 200)


class Refused(cli_case.Case):
    """192.0.2.1 is nobody's: where the refusal failed, nothing could listen there."""

    def refused(self, *args):
        status = self.write("status.xml", STATUS)
        result = cli_case.run("serve", f"--pacemaker=file:{status}", *args)
        self.assertEqual((result.returncode, result.stdout), (1, ""))
        return result.stderr

    def test_what_others_can_reach_needs_a_login_and_a_certificate(self):
        login = self.write("login", "ann:s3cret\n")
        self.assertIn("--login-file", self.refused("--listen=192.0.2.1:9664", "--plain-http"))
        self.assertIn("readable by other users", self.refused("--listen=192.0.2.1:9664", f"--login-file={login}"))
        os.chmod(login, 0o600)
        self.assertIn("--tls-cert", self.refused("--listen=192.0.2.1:9664", f"--login-file={login}"))

    def test_a_port_that_is_taken_is_named(self):
        with socket.create_server(("127.0.0.1", 0)) as other:
            address = f"127.0.0.1:{other.getsockname()[1]}"
            self.assertIn(f"cannot listen on {address}: Address already in use; choose another port with --listen", self.refused(f"--listen={address}"))

    @unittest.skipUnless(shutil.which("openssl"), "there is no openssl here")
    def test_what_is_wrong_with_a_certificate_is_told(self):
        pairs = [make_certificate(self.folder.name, name) for name in ("a", "b")]
        words = self.write("words", "no certificate\n")
        os.chmod(words, 0o600)
        locked = os.path.join(self.folder.name, "locked")
        subprocess.run(["openssl", "pkey", "-in", pairs[0][1], "-aes128", "-passout", "pass:x", "-out", locked], check=True)
        os.chmod(locked, 0o600)
        for cert, key, answer in ((pairs[0][0], pairs[1][1], "the key in tls-key does not match the certificate in tls-cert"),
                                  (words, pairs[0][1], "tls-cert contains no PEM certificate"),
                                  (pairs[0][0], words, "tls-key contains no PEM key"),
                                  (pairs[0][0], locked, "is encrypted")):
            with self.subTest(answer):
                self.assertIn(answer, self.refused("--listen=127.0.0.1:0", f"--tls-cert={cert}", f"--tls-key={key}"))

    def test_wrong_options_are_named(self):
        self.assertIn("listen: expected ADDRESS:PORT", self.refused("--listen=9664"))
        self.assertIn("set both tls-cert and tls-key", self.refused("--tls-cert=/nonexistent"))
        words = self.write("login", "no colon\n")
        os.chmod(words, 0o600)
        self.assertIn("login-file: expected USER:PASSWORD", self.refused(f"--login-file={words}"))


if __name__ == "__main__":
    cli_case.main()
