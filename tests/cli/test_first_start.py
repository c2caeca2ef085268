#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Data that begins while a cluster starts has unknown time there, unless it shows that the cluster ran before."""

import cli_case
import test_service_outages
from test_service_outages import GROUP, cib, group, resource, status, vip

COLD, HALF, WARM = (group(vip(first), resource("app", second)) for first, second in ((None, None), ("n1", None), ("n1", "n1")))


class FirstStart(test_service_outages.Recorded):
    def test_it_is_unknown_but_a_later_outage_counts(self):
        self.record(status(0, COLD), cib(GROUP), status(10, HALF), status(20, WARM), status(100, HALF), status(130, WARM))
        self.assertEqual(self.downtime(), [(30, False)])
        (shop,) = [thing for thing in self.json("report", self.recording)["things"] if thing["kind"] == "service"]
        self.assertEqual((shop["recorded_ms"], shop["up_ms"], shop["unknown_ms"]), (280000, 250000, 20000))

    def test_a_restart_is_an_outage(self):
        self.record(status(0, COLD, ("n1", "app", "stop", -20, 0)), cib(GROUP), status(20, WARM))
        self.assertEqual([seconds for seconds, _ in self.downtime()], [20])

    def test_a_resource_that_is_down_in_a_running_cluster_counts(self):
        self.record(status(0, HALF), cib(GROUP), status(20, WARM))
        self.assertEqual(self.downtime(), [(20, False)])

    def test_a_cluster_that_does_not_start_is_down(self):
        self.record(status(0, COLD), cib(GROUP), status(900, WARM), seconds=1200)
        self.assertEqual(self.downtime(), [(900, False)])

    def test_a_period_that_begins_in_a_later_outage_has_it(self):
        self.record(status(0, WARM), cib(GROUP), status(100, COLD), status(130, WARM))
        (shop,) = [thing for thing in self.json("report", self.recording, "--since=190s")["things"] if thing["kind"] == "service"]
        self.assertEqual(shop["unplanned_ms"], 20000)


if __name__ == "__main__":
    cli_case.main()
