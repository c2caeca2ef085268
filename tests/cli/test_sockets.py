#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What is asked of a HAProxy's socket, and what is made of its answers."""

import json
import os
import shutil
import socket
import subprocess
import threading
import unittest

from cli_case import CSV, Case, main, run, wait_until


class Sockets(Case):
    """A stand-in for HAProxy's stats socket, which gives each question its answer."""

    def serve(self, answer, states="", tables=""):
        path = os.path.join(self.folder.name, f"stats{len(os.listdir(self.folder.name))}.sock")
        server = socket.socket(socket.AF_UNIX)
        server.bind(path)
        server.listen()
        asked = []

        def loop():
            while True:
                try:
                    client, _ = server.accept()
                except OSError:
                    return
                with client:
                    asked.append(client.recv(4096).decode())
                    client.sendall((states if "servers state" in asked[-1] else tables if "table" in asked[-1] else answer).encode())

        thread = threading.Thread(target=loop, daemon=True)
        thread.start()
        self.addCleanup(server.close)
        return path, asked

    def test_it_is_asked_only_what_reads(self):
        path, asked = self.serve("Name: HAProxy\nVersion: 2.6.12\nPid: 7\n\n" + CSV + "\n")
        result = run("snapshot", "--format=json", f"--haproxy=lb=unix:{path}", "--pacemaker=off", "--corosync=off")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(asked, ["show info; show stat\n", "show servers state\n"])  # one server is down

    def test_metrics_have_stick_tables_and_name_servers(self):
        tables = ("# table: logins, type: ip, size:1048576, used:12\n\nResolvers section dns\n nameserver ns1:\n"
                  "  sent:        7\n  snd_error:   1\n  truncated:   2\n\n")
        path, asked = self.serve("Name: HAProxy\nVersion: 2.6.12\nPid: 7\nnode: n1\n\n" + CSV + "\n", tables=tables)
        result = run("snapshot", "--format=openmetrics", f"--haproxy=lb=unix:{path}", "--pacemaker=off", "--corosync=off")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("show table; show resolvers\n", asked)
        for line in ('haproxy_sticktable_size{name="logins",type="ip",haproxy="lb",node="n1"} 1048576',
                     'haproxy_sticktable_used{name="logins",type="ip",haproxy="lb",node="n1"} 12',
                     'haproxy_resolver_sent{resolver="dns",nameserver="ns1",haproxy="lb",node="n1"} 7',
                     'haproxy_resolver_send_error{resolver="dns",nameserver="ns1",haproxy="lb",node="n1"} 1',
                     'haproxy_resolver_truncated{resolver="dns",nameserver="ns1",haproxy="lb",node="n1"} 2'):
            self.assertIn(line, result.stdout.splitlines())
        self.assertNotIn("haproxy_resolver_valid", result.stdout)

    def snapshot_of(self, *answers):
        """What was asked, and the servers of the snapshot by their names."""
        path, asked = self.serve(*answers)
        result = run("snapshot", "--format=json", f"--haproxy=lb=unix:{path}", "--pacemaker=off", "--corosync=off")
        self.assertEqual(result.returncode, 0, result.stderr)
        cluster = json.loads(result.stdout)["clusters"][0]
        self.assertEqual(cluster["sources"][2]["state"], "ok")
        return asked, {row["name"]: row for row in cluster["proxies"] if row["type"] == "server"}

    def test_why_a_server_is_out_of_use_is_asked_where_one_is(self):
        out = "Name: HAProxy\n\n# pxname,svname,status,type,\nweb,s1,MAINT,2,\nweb,s2,UP,2,\nweb,BACKEND,UP,1,\n\n"
        why = "1\n# be_name srv_name srv_admin_state srv_iweight\nweb s1 1 100\nweb s2 0 7\n\n"
        asked, servers = self.snapshot_of(out, why)
        self.assertEqual(asked, ["show info; show stat\n", "show servers state\n"])
        self.assertEqual((servers["s1"]["admin_state"], servers["s1"]["initial_weight"]), (["forced_maint"], 100))
        self.assertEqual((servers["s2"]["admin_state"], servers["s2"]["initial_weight"]), ([], 7))

    def test_that_it_is_not_told_why_is_no_failure(self):
        out = "Name: HAProxy\n\n# pxname,svname,status,type,\nweb,s1,MAINT,2,\nweb,BACKEND,UP,1,\n\n"
        for why in ("Permission denied\n\n", "Unknown command.\n\n", ""):
            with self.subTest(why):
                _, servers = self.snapshot_of(out, why)
                self.assertIsNone(servers["s1"]["admin_state"])

    @unittest.skipUnless(shutil.which("haproxy", path=os.environ["PATH"] + ":/usr/sbin"), "haproxy is not installed")
    def test_a_real_haproxy_says_why(self):
        path, folder = os.path.join(self.folder.name, "lb.sock"), self.folder.name
        config = self.write("haproxy.cfg", f"""
            global
              stats socket {path} level admin
            defaults
              mode tcp
              timeout connect 1s
              timeout client 1s
              timeout server 1s
            backend base
              server one 127.0.0.1:1 check inter 60s
              server two 127.0.0.1:1 disabled
              server three 127.0.0.1:1
            backend follow
              server one 127.0.0.1:1 track base/one\n""")
        haproxy = subprocess.Popen(["haproxy", "-q", "-db", "-f", config], cwd=folder,
                                   env={**os.environ, "PATH": os.environ["PATH"] + ":/usr/sbin"})
        self.addCleanup(haproxy.wait)
        self.addCleanup(haproxy.terminate)
        # The configuration's word stays when an operator takes it back, and when one says the same again.
        for line in ("base/one state maint", "base/two state ready", "base/two state maint", "base/three state drain"):
            self.tell(haproxy, path, f"set server {line}\n")
        result = run("snapshot", "--format=json", f"--haproxy=lb=unix:{path}", "--pacemaker=off", "--corosync=off")
        cluster = json.loads(result.stdout)["clusters"][0]
        self.assertEqual({f"{row['proxy']}/{row['name']}": row["admin_state"] for row in cluster["proxies"]
                          if row["type"] == "server"},
                         {"base/one": ["forced_maint"], "base/two": ["forced_maint", "configured_maint"],
                          "base/three": ["forced_drain"], "follow/one": ["inherited_maint"]})
        texts = [problem["text"] for problem in cluster["problems"]]
        self.assertIn("server base/two is in maintenance (disabled in the configuration or set by an operator)", texts)
        self.assertIn("server follow/one is in maintenance (tracks base/one)", texts)

    def tell(self, haproxy, path, line):
        """Sends a line as soon as the socket is there."""
        with socket.socket(socket.AF_UNIX) as client:
            wait_until(lambda: client.connect_ex(path) == 0, process=haproxy)
            client.sendall(line.encode())
            while client.recv(4096):
                pass

    def test_a_dump_that_was_cut_short_is_not_believed(self):
        path, _ = self.serve("Name: HAProxy\n\n" + CSV[:-20])
        result = run("snapshot", "--format=json", f"--haproxy=lb=unix:{path}", "--pacemaker=off", "--corosync=off")
        self.assertEqual(result.returncode, 3)
        self.assertIn("truncated", json.loads(result.stdout)["clusters"][0]["sources"][2]["error"])


if __name__ == "__main__":
    main()
