#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Probes of an HTTP service that fails some of its requests."""

import http.server
import itertools
import json
import socket
import threading

import cli_case


class Probe(cli_case.Case):
    def problems(self, statuses):
        """What a snapshot says of a service that responds with these statuses in turn."""
        turns = itertools.cycle(statuses)

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response(next(turns))
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *_):
                pass

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return self.problems_of(server.server_port)

    def problems_of(self, port, *options, scheme="http", settings="", haproxy=None):
        stat = self.write("stat", "# pxname,svname,status,type\nweb,a,UP,2\nweb,BACKEND,UP,1\n")
        haproxy = haproxy or f"file:{stat}"
        conf = self.write("holter.conf", f'cluster shop {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"{haproxy}"}}\n'
                                         f'probe = {{"web={scheme}://127.0.0.1:{port}/"}}\n{settings}}}\n')
        self.snapshot = json.loads(cli_case.run("snapshot", "--format=json", f"--config={conf}", *options).stdout)
        return [(p["code"], p["severity"]) for p in self.snapshot["clusters"][0]["problems"]]

    def test_a_probe_that_has_not_ended_is_not_ok(self):
        """On a busy host, any other source could miss this timeout, too."""
        with socket.create_server(("127.0.0.1", 0)) as mute:
            self.assertEqual(self.problems_of(mute.getsockname()[1], "--timeout=1s", haproxy="off"), [("probe-failed", "unknown")])

    def test_a_probe_that_gets_no_connection_blames_no_server(self):
        """A full backlog drops the probe's SYN."""
        for backlog in 0, 8:
            with socket.create_server(("127.0.0.1", 0), backlog=backlog) as mute, socket.create_connection(mute.getsockname()):
                self.assertEqual(self.problems_of(mute.getsockname()[1]), [("probe-failed", "critical")])
                self.assertEqual("check the bind lines" in json.dumps(self.snapshot), backlog == 0)

    def test_missing_ca_certificates_are_no_outage(self):
        with socket.create_server(("127.0.0.1", 0)) as server:
            problems = self.problems_of(server.getsockname()[1], scheme="https", settings=f'ca-file = "{self.folder.name}/absent"\n')
        self.assertEqual(problems, [("probe-failed", "unknown")])

    def test_one_failure_is_no_problem(self):
        self.assertEqual(self.problems([503, 200, 200, 200, 200, 200]), [])

    def test_separate_failures_are_a_warning(self):
        self.assertEqual(self.problems([503, 200]), [("probe-failed", "warning")])

    def test_failures_in_a_row_are_critical(self):
        self.assertEqual(self.problems([503]), [("probe-failed", "critical")])


if __name__ == "__main__":
    cli_case.main()
