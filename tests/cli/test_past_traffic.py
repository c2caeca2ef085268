#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Requests, errors and latency of the past: in a replay, around an incident, and in the report that consoles plot."""

import datetime
import re
import shutil

import cli_case
from test_console import Terminal
from test_replay import BEGIN
from test_report_requests import SERIES, numbers, old_counters
from test_service_outages import OTHER_HAPROXY, Recorded, haproxy


def at(second):
    return datetime.datetime.fromtimestamp(BEGIN + second, datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


class PastTraffic(Recorded):
    def record_an_outage(self):
        """20 requests a second take 8ms. In the 11th minute all fail for 24s, and then twice as many take 900ms."""
        counts = ["1200 0 8"] * 10 + ["1200 480 8"] + ["2400 0 900"] * 4
        self.record(haproxy(0), haproxy(620, "DOWN"), haproxy(644), numbers(650, "failures\nweb 30000 6000 480 480 application-errors critical"),
                    *(numbers(60 * n, f"requests 60000\nweb {count}") for n, count in enumerate(counts, 1)), about=SERIES, seconds=1200)

    def replay(self, second):
        terminal = Terminal("replay", self.recording, f"--at={at(second)}", "--ascii", "--color=never", env={"HOME": self.folder.name})
        self.addCleanup(terminal.close)
        terminal.wait_for(b"HISTORY")
        return terminal

    def see(self, terminal, pattern):
        def shown():
            return re.sub(r"\x1b(\[[0-9;]*[A-Za-z]|\(B)", " ", terminal.redraw().decode())
        cli_case.wait_until(lambda: re.search(pattern, shown()), shown)

    def test_a_moment_has_its_own_rates(self):
        self.record_an_outage()
        terminal = self.replay(610)
        terminal.type(b"4")
        for second, rates in (630, r"20/s +100% +8ms"), (610, r"20/s +0% +8ms"), (800, r"40/s +0% +900ms"), (650, r"20/s +0% +8ms"):
            terminal.type(f"@{at(second)}\r".encode())
            self.see(terminal, rates)

    def test_a_service_s_page_plots_only_what_came_before(self):
        self.record_an_outage()
        terminal = self.replay(630)
        terminal.type(b"9\r")
        self.see(terminal, r"(?s)last 30 minutes.*20/s, peak 20/s.*100%, peak 100%.*8ms, peak 8ms.*20:07 +20:22 +20:37.*last 24 hours")

    def test_the_day_of_a_large_site_is_read(self):
        names = [f"app{n}" for n in range(7000)]
        kind, second, source, stats = haproxy(0)
        stats += "".join(f"{name},BACKEND,{BEGIN},UP,1,1,1\n" for name in names)
        counts = "requests 1200000\n" + "\n".join(f"{name} 240000 0 8" for name in ["web", *names])
        self.record((kind, second, source, stats), numbers(1200, counts), about=SERIES, seconds=1300)
        self.assertGreater(len(cli_case.run("report", self.recording, "--format=json").stdout), 16 << 20)
        terminal = self.replay(1250)
        terminal.type(b"9/web\r\r")
        self.see(terminal, r"(?s)last 24 hours.*availability +100%")

    def test_an_incident_in_the_events_plots_its_service(self):
        self.record_an_outage()
        terminal = self.replay(800)
        terminal.type(b"7")
        self.see(terminal, "web down for 24s")
        terminal.type(b"G\r")
        self.see(terminal, r"(?s)Traffic of web.*last 30 minutes.*40/s, peak 40/s.*-X+-.*X down")

    def test_the_grid_of_a_moment_has_its_trends(self):
        self.record_an_outage()
        self.replay(800).wait_for(b"REQUESTS", b"ERRORS", b"40/s")

    def test_an_incident_is_plotted_in_each_format(self):
        self.record_an_outage()
        plot = (r"requests +·+▅+▆?▇?█+·+  peak 40/s\n +errors +·+▁+[▂-█]{1,2}▁+·+  peak \d\d%\n +latency +·+▂+[▂-▇]?█+·+  peak 900ms\n"
                r" +─+✗{1,2}─+  ✗ down\n +20:17 +20:32 +20:47  40s steps\n")
        for name in "text", "markdown":
            self.assertRegex(cli_case.run("incident", self.recording, at(625), f"--format={name}").stdout, plot)
        self.assertRegex(cli_case.run("incident", self.recording, at(625), "--format=html").stdout,
                         r'(?s)<h2>Traffic</h2>.*<time>20:17</time>.*<path class="down".*<polyline.*peak 40/s')

    def test_an_incident_without_counts_has_no_plot(self):
        self.record(haproxy(0), haproxy(120, "DOWN"), haproxy(144))
        page = cli_case.run("incident", self.recording, at(125)).stdout
        self.assertIn("web down for", page)
        self.assertNotIn("Traffic", page)

    def test_the_report_has_each_request_once(self):
        self.record_an_outage()
        web, = self.json("report", self.recording)["traffic"]
        self.assertEqual([sum(step[k] for step in web["steps"]) for k in range(3)], [900000, 22800, 480])
        self.assertEqual(web["steps"][0], [0, 0, 0, None], "the time before the recording is unknown")

    def test_the_haproxys_of_an_earlier_release_add_up(self):
        own = old_counters([], [3000])
        self.record(haproxy(0), haproxy(0, source=OTHER_HAPROXY), *own, *((*record[:2], OTHER_HAPROXY, record[3]) for record in own))
        web, = self.json("report", self.recording)["traffic"]
        self.assertEqual([sum(step[k] for step in web["steps"]) for k in range(2)], [300000, 6000])

    def test_requests_that_were_lost_with_an_haproxy_are_unknown_and_not_zero(self):
        standby = [(*record[:2], OTHER_HAPROXY, record[3]) for record in old_counters([], [0, 0, 3000, 3000])]
        for active, rates in ([3000], [10, None, 10, 10]), ([3000, 0, 0, 0], [10, 0, 10, 10]):
            self.record(haproxy(0), haproxy(0, source=OTHER_HAPROXY), *old_counters([], active), *standby, seconds=1200)
            web, = self.json("report", self.recording)["recent_traffic"]
            middles = web["steps"][-35::10]
            self.assertEqual([1000 * requests / ms if ms else None for ms, requests, *_ in middles], rates)
            shutil.rmtree(self.recording)


if __name__ == "__main__":
    cli_case.main()
