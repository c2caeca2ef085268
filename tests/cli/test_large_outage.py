#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A large outage is one problem with a true count, wherever it is shown."""

import csv
import json
import os
import re
import shutil
import sys
import unittest

sys.dont_write_bytecode = True
import cli_case  # noqa: E402
import test_serve  # noqa: E402
import tmux_console  # noqa: E402
from cli_case import holter_argv, run, wait_until  # noqa: E402

sys.path.append(os.path.join(cli_case.SOURCE, "tests", "growth"))
from inputs import outage_statistics, outage_status  # noqa: E402

# Releases up to 1.1.0 kept 1,000 problems of each code.
SIZES = (999, 1200)


def headline(backends):
    return f"backends app00000, app00001, app00002, app00003 and {backends - 4} more are down"


class LargeOutage(test_serve.Service):
    def balancer(self, backends, servers, down):
        return ["--pacemaker=off", "--corosync=off", f"--haproxy=file:{self.write('stats.csv', outage_statistics(backends, servers, down))}"]

    def cluster(self, count, state, nodes=3):
        return [f"--pacemaker=file:{self.write('status.xml', outage_status(count, state, nodes))}", "--corosync=off", "--haproxy=off"]

    def subjects(self, sources, code):
        return [problem["subject"] for problem in json.loads(run("status", "--format=json", *sources).stdout)["clusters"][0]["problems"]
                if problem["code"] == code]

    def test_each_dead_backend_is_counted(self):
        for count in SIZES:
            with self.subTest(count):
                sources = self.balancer(count, 2, 2)
                self.assertRegex(run("check", *sources).stdout, rf"^CLUSTER CRITICAL: {headline(count)}; [^;]* \|.* 'problems_critical'=1;")
                ticket = run("status", "--format=markdown", *sources).stdout
                self.assertRegex(ticket, rf"^# CRITICAL: {headline(count)} \(for \d+s\); {count} of {count} services down")
                self.assertIn("**Next:** `nc -zvw3 10.1.0.1 80`", ticket)
                self.assertIn(f"{count} of {count} services down", run("status", "--format=html", *sources).stdout)
                self.assertEqual(self.subjects(sources, "backend-down"), [f"app{i:05}" for i in range(count)])
                metrics = run("status", "--format=prometheus", *sources).stdout
                self.assertRegex(metrics, r'(?m)^holter_problems\{.*severity="critical"\} 1$')
                self.assertEqual(len(re.findall(r'(?m)^holter_problem\{.*code="server-down".*consequence="true"', metrics)), 2 * count)

    def test_each_server_of_a_large_backend_has_its_own_step(self):
        for count in SIZES:
            with self.subTest(count):
                sources = self.balancer(1, count + 2, count)
                self.assertRegex(run("check", *sources).stdout, rf"^CLUSTER WARNING: backend app00000 has lost {count} of {count + 2} servers[^;]* \|")
                rows = list(csv.DictReader(run("status", "--format=csv", "--table=problems", *sources).stdout.splitlines()))
                self.assertEqual([row["command"] for row in rows if row["code"] == "server-down"],
                                 [f"nc -zvw3 10.1.{i // 250}.{i % 250 + 1} 80" for i in range(count)])

    def test_each_stopped_resource_is_counted(self):
        for count in SIZES:
            with self.subTest(count):
                ticket = run("status", "--format=markdown", *self.cluster(count, "stopped")).stdout
                self.assertEqual(ticket.split("\n")[0], f"# CRITICAL: vm00000, vm00001, vm00002, vm00003 and {count - 4} more are down")
                self.assertIn(f"**Impact:** vm00000, vm00001, vm00002 and {count - 3} more are affected", ticket)

    def test_failures_share_a_line_for_each_node(self):
        for nodes in 3, 16:
            with self.subTest(nodes):
                sources = self.cluster(1200, "failed", nodes)
                self.assertIn(f"'problems_critical'={nodes};", run("check", *sources).stdout)
                ticket = run("status", "--format=markdown", *sources).stdout
                self.assertRegex(ticket, rf"^# CRITICAL: vm00000, .* and {1200 // nodes - 4} more .*failed on node1")

    def test_a_large_healthy_site_has_no_problem(self):
        for sources in self.balancer(1200, 2, 0), self.cluster(1200, "started"):
            self.assertEqual(run("check", *sources).returncode, 0)

    def test_the_notification_lists_each_service(self):
        log = self.write("notifications", "")
        self.serve(f"--on-problem=tee -a {log}", "--on-problem-after=40ms", "--interval=1s", sources=self.balancer(1200, 1, 0))
        self.balancer(1200, 1, 1)

        def first_line():
            with open(log, encoding="utf-8") as file:
                return (line := file.readline()).endswith("\n") and line
        message = json.loads(wait_until(first_line, "a notification"))
        self.assertIn(headline(1200), message["text"])
        self.assertEqual((message["code"], len(message["services"]), len(message["problems"])), ("backend-down", 1200, 1200))

    @unittest.skipUnless(shutil.which("tmux"), "tmux is not installed")
    def test_an_open_screen_names_the_backends(self):
        for command in "console", "wall":
            with self.subTest(command):
                screen = tmux_console.Console(cli_case.temporary_folder(self), holter_argv(command, *self.balancer(340, 3, 0)), 160, 45)
                self.addCleanup(screen.close)
                screen.see(r"\bOK\b")
                self.balancer(340, 3, 3)
                screen.see(headline(340))
                screen.see(r"nc -zvw3 10\.1\.0\.1 80")


if __name__ == "__main__":
    cli_case.main()
