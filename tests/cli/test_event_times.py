#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter events: one thing is one event, in its true order, whatever the clocks said."""

import json
import re

import cli_case
from test_event_causes import log
from test_events import Told, cib, operation


class Once(Told):
    def test_a_monitor_that_ran_for_a_while_before_it_failed(self):
        """Its CIB has the time of its end, and besides how long it ran."""
        failed = operation("shop", "monitor", 43, 8, result=1, interval=10000, took=3284)
        self.put("mars/pengine/pe-input-1.bz2", cib(43, nodes=[("mars", "true", failed)]))
        self.put("mars/journal.txt", log("mars", (43.007, "Result of monitor operation for shop on mars: error (no answer)")))
        self.assertEqual([(at, kind) for at, kind, _, _ in self.told()], [("00:43", "failure")])

    def test_what_ends_in_maintenance_is_seen_only_afterwards(self):
        """No monitor runs then: it can have ended at any time since the last one before."""
        started = operation("shop", "start", 2, 8)
        failed = started + operation("shop", "monitor", 92, 9, result=7, interval=10000)
        option = '<nvpair id="o-m" name="maintenance-mode" value="{}"/>'
        for value, at in ("true", "00:56"), ("false", "01:27"):
            self.put("pe-input-1.bz2", cib(20, epoch=4, nodes=[("mars", "true", started)]))
            self.put("pe-input-2.bz2", cib(30, epoch=5, updates=0, nodes=[("mars", "true", started)], properties=option.format(value)))
            self.put("pe-input-3.bz2", cib(90, epoch=6, updates=0, nodes=[("mars", "true", started)]))
            self.put("pe-input-4.bz2", cib(93, epoch=6, updates=2, nodes=[("mars", "true", failed)]))
            self.assertEqual([when for when, kind, _, _ in self.told() if kind == "stop"], [at])

    def test_one_call_is_one_operation(self):
        """Also where a busy node has written it down late."""
        self.put("mars/pengine/pe-input-1.bz2", cib(60, nodes=[("mars", "true", operation("shop", "start", 43, 8))]))
        line = "Mar 02 10:00:{} mars pacemaker-controld [8] (f) \tnotice: Result of start operation for shop on mars: ok | call={} key=shop_start_0\n"
        self.put("mars/pacemaker.log", line.format(49, 8))
        self.assertEqual(len(self.told()), 1)
        self.put("mars/pacemaker.log", line.format(49, 9))
        self.assertEqual([kind for _, kind, _, _ in self.told()], ["start", "start"])

    def test_a_resource_stops_before_it_starts_elsewhere(self):
        """Both are known by their second. Two decisions in one second are in the order of these."""
        for decision, kinds in ("1:0:c0ffee", ["stop", "start"]), ("2:0:c0ffee", ["start", "stop"]):
            self.put("pe-input-1.bz2", cib(10))
            self.put("pe-input-2.bz2", cib(90, nodes=[("mars", "true", operation("shop", "stop", 80, 9, took=300, decision=decision)),
                                                      ("venus", "true", operation("shop", "start", 80, 4, took=100))]))
            self.assertEqual([kind for _, kind, _, _ in self.told()], kinds)

    def test_the_heartbeat_of_an_agent(self):
        def beat(value):
            return f'<instance_attributes id="nodes-1"><nvpair id="nodes-1-lpa" name="lpa_prd_lpt" value="{value}"/></instance_attributes>'
        for number in range(3):
            text = cib(60 * number, epoch=number + 1, updates=0, client="crm_attribute")
            self.put(f"pe-input-{number}.bz2", text.replace('<node id="1" uname="mars"/>', f'<node id="1" uname="mars">{beat(number)}</node>'))
        self.assertEqual(self.told(), [])


class Clocks(Told):
    """A node whose clock is wrong is put right, and that is said."""

    def correct(self):
        return json.loads(cli_case.run("events", self.folder.name, "--format=json").stdout)["corrected"]

    def wrong(self, off):
        """An hour before or behind the others a node starts something, as its own log and two inputs of the DC tell."""
        self.put("mars/pengine/pe-input-1.bz2", cib(600, nodes=[("mars", "true", ""), ("venus", "true", "")]))
        self.put("mars/pengine/pe-input-2.bz2", cib(603, nodes=[("mars", "true", operation("shop", "stop", 601, 7)), (
            "venus", "true", operation("shop", "start", 601 + off, 8) + operation("till", "start", 602 + off, 9))]))
        at = 602.2 + off
        self.put("venus/journal.txt", log("venus", (at, "Result of start operation for till on venus: ok"),
                                          (at + 60, "Result of stop operation for till on venus: ok")))
        return [(at, kind, resource) for at, kind, _, resource in self.told()]

    def test_a_clock_that_is_ahead_or_behind(self):
        for off, words in (1200, "20m ahead"), (-540, "9m behind"):
            told = self.wrong(off)
            self.assertEqual([one[1:] for one in told], [("stop", "shop"), ("start", "shop"), ("start", "till"), ("stop", "till")], off)
            self.assertTrue(all(at[:2] in ("10", "11") for at, *_ in told), told)
            self.assertEqual(self.correct(), [f"venus's clock was {words}; its timestamps were corrected"])

    def test_a_clock_that_is_set(self):
        """A program says by how much, ntpd by the wrong clock. What was before the machine's start had a clock that was right."""
        done = "{} mars pacemaker-controld[8]:  notice: Result of {} operation for shop on mars: ok\n"
        for at, said in (("01:02", "chronyd[7]: System clock was stepped by -300.000000 seconds"), ("01:02", "ntpd[7]: time reset -300.000000 s"),
                         ("06:02", "ntpd[7]: 0.0.0.0 c61c 0c clock_step -300.000000 s")):
            self.put("mars/journal.txt", done.format("2026-03-02T09:59:00+0000", "promote") + "2026-03-02T10:05:30+0000 mars kernel: Linux version 6.1\n"
                     + done.format("2026-03-02T10:06:00+0000", "stop") + f"2026-03-02T10:{at}+0000 mars {said}\n"
                     + done.format("2026-03-02T10:01:10+0000", "start"))
            self.assertEqual([(e["time"][11:19], e["kind"]) for e in self.events()], [("09:59:00", "promote"), ("10:01:00", "stop"), ("10:01:10", "start")])

    def test_the_clock_of_a_machine_that_was_paused(self):
        """It was right until then, though it is set when the machine goes on."""
        done = "2026-03-02T{}+0000 mars pacemaker-controld[8]:  notice: Result of {} operation for shop on mars: ok\n"
        for start in "", "2026-03-02T07:00:00+0000 mars kernel: Linux version 6.1\n":
            self.put("mars/journal.txt", start + done.format("09:59:00", "stop")
                     + "2026-03-02T10:02:05+0000 mars chronyd[7]: System clock was stepped by 120.000000 seconds\n" + done.format("10:03:00", "start"))
            self.assertEqual([e["time"][11:19] for e in self.events()], ["09:59:00", "10:03:00"])

    def test_a_clock_that_is_right(self):
        self.wrong(0)
        self.assertEqual(self.correct(), [])

    def test_clocks_by_the_memberships_of_corosync(self):
        """Where only logs are there. All nodes form one at once."""
        formed = "corosync: [TOTEM ] A new membership (1.{}) was formed. Members joined: 2"
        self.put("mars/journal.txt", log("mars", (60, formed.format("2f")), (90, formed.format("33"))))
        self.put("venus/journal.txt", log("venus", (360, formed.format("2f")), (390, formed.format("33")),
                                          (400, "Result of start operation for shop on venus: ok")))
        self.assertEqual(self.told(), [("01:40", "start", "venus", "shop")])
        self.assertEqual(self.correct(), ["venus's clock was 5m ahead; its timestamps were corrected"])

    def test_logs_of_two_zones(self):
        """Neither names its own."""
        formed = "corosync: [TOTEM ] A new membership (1.2f) was formed. Members joined: 2"
        for node, after in ("mars", 60), ("venus", 60 + 3600):
            text = log(node, (after, formed), (after + 20, f"Result of start operation for shop on {node}: ok"))
            self.put(f"{node}/messages", re.sub(r"2026-03-02T(\d\d:\d\d:\d\d)\S+", r"Mar  2 \1", text.replace("T10:61:", "T11:01:")))
        self.assertEqual({time for time, *_ in self.told()}, {"01:20"})
        self.assertEqual(self.correct(), ["venus's clock was 1h ahead or in another time zone; its timestamps were corrected"])


if __name__ == "__main__":
    cli_case.main()
