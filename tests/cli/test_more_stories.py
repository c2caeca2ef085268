#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The seeds after those of test_stories.py."""

import re

from cli_case import main
from test_stories import SeedRanges, play

RARE = {
    "a quiet service's failed handshakes are fewer than half of its missing successes": 160009467,
    "a quiet outage has ended out of sight": 160004451,
    "a quiet service's resource has been restarted out of sight": 160004806,
    "two frozen servers leave a quiet service within seconds": 170001959,
    "access is lost while only the second of two services is recovering": 160003310,
    "the quieter of two backends has yet to show its recovery": 170002071,
    "a VIP returns in front of hanging TCP servers, and HAProxy is reloaded": 171000594,
    "TCP servers freeze while a quiet service is recovering": 172000873,
    "TCP servers hang during a recovery, and HAProxy is reloaded": 172001490,
    "port checks are frequent by chance between holter's start and a TLS outage": 172002077,
    "a bad server is cleared long after its last error": 160004301,
    "a quiet service's bad server is cleared long after its last error": 160004892,
    "a VIP's restart between two polls is charged to a healthy service": 160001025,
    "an outage is dated well before its first frame": 160001402,
    "a VIP is down for seconds, soon after another outage and a restart of holter": 170000023,
    "port checks are rare by chance throughout a quiet TLS outage": 160207693,
    "port checks are rare by chance as a quiet TLS outage begins": 160191671,
    "the last host dies as a reload hides the servers of the first": 160190290,
    "servers die long after a node was fenced": 160201599,
    "a backend goes down again while its incident is open for another": 160201896,
    "access is lost long after a node was fenced": 160209398,
}


class MoreStories(SeedRanges):
    def test_no_story_violates_an_invariant(self):
        self.check_seeds(31, 150)

    def test_no_fault_of_a_frontend_violates_an_invariant(self):
        self.check_seeds(11, 30, "--frontends")

    def test_no_mixed_story_violates_an_invariant(self):
        self.check_seeds(11, 30, "--mixed")

    def test_rare_kinds_of_stories(self):
        for kind, seed in RARE.items():
            with self.subTest(kind):
                self.assertEqual(play("--mixed", str(seed)), "0 of 1 stories failed\n")

    def test_a_failover_does_not_end_a_tls_outage_among_port_checks(self):
        for seed in "310001403", "310002129":
            self.assertEqual(play("--mixed", "--variant=quiet-tls", seed), "0 of 1 stories failed\n")

    def test_only_a_brief_outage_ends_before_40_successes(self):
        def recovery_s(*events):
            timeline = play("--show", "--services=1", "--rate=3", "--interval=1", "--seconds=200", *events, "--event=76-82:dead:1/123:1", "3")
            self.assertRegex(timeline, r"\ds critical ")
            return int(re.findall(r"(\d+)s ok ", timeline)[-1]) - 82

        self.assertLess(recovery_s(), 40 / 3)
        self.assertGreater(recovery_s("--event=30-70:errors:1/123:1"), 40 / 3)

    def test_the_timeouts_of_a_tcp_hang_do_not_excuse_the_failures_of_a_lost_node(self):
        timeline = play("--show", "--mixed", "160007362")
        self.assertRegex(timeline, r"\n  4\ds critical .* was lost; 3 of 3 services failing")
        self.assertNotIn("\ncount: ", timeline)


if __name__ == "__main__":
    main()
