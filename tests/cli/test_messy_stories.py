#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A sample of the messy stories (tests/stories/README.md)."""

import re

from cli_case import Case, main
from test_stories import play

# The plot, and a seed with which every invariant holds.
WHOLE = {"crash": 1, "broken": 1, "failed-stop": 1, "move": 1, "bad-move": 1, "stuck-move": 1, "standby": 1, "stuck-standby": 1, "away": 1}

# The checks against what the site and its clients saw.
TRUTH = "shortened|lengthened|miscounted|split|hidden|fencing|stop|action|invented|green|unknown|crash"

ONE_FAULT = {"a node rejoins after an unseen fencing": 1075, "counters cover the time out of sight": 1015,
             "checks lag behind a repair, beside a lost node": 1010, "a node is lost again": 3036,
             "a resource restarts on a node that has recovered": 1078,
             "a later outage does not reach back to an unseen fencing": 500141,
             "retries from a time without access show a moment after the failures": 900080,
             "a server stands out only some polls after access has returned": 830071,
             "a VIP is moved back to the node of its old failure": 830351,
             "a node is lost minutes after an unseen fencing": 820426,
             "a share of failures follows an outage of the VIP": 810171,
             "a share of failures follows an outage between two polls": 810118,
             "a backend's servers return one by one beside a lost node": 86441129, "they return while that node is still offline": 830390,
             "an unseen fencing follows the record of an older one": 86440129}

# The checks of the outputs against each other.
FIGURES = "duration|start|requests|identity|shown|crash"

ONE_FIGURE = {"only some requests fail": 108, "a standby costs a few requests": 63, "an alert passes to another incident": 71,
              "an incident without costs precedes an outage": 8, "an outage begins with a symptom that is merged": 142,
              "a lost node takes over the last problem of an alert": 700126,
              "a service fails everywhere while a node is recovering": 810039,
              "requests fail just after another incident has ended": 810191,
              "a node is lost again soon after its incident has ended": 830285,
              "access returns before a poll has timed out": 820396,
              "without access, HAProxy's poll times out before Pacemaker's": 86441418,
              "requests fail just after access is lost": 86441172,
              "the end of a third outage reaches the hook late": 86441976,
              "a stop is the cause until the service is back": 91000061,
              "one held alert spans two incidents": 92001175}


class MessyStories(Case):
    def test_every_output_tells_the_same_true_story(self):
        for plot, seed in WHOLE.items():
            with self.subTest(plot):
                self.assertEqual(play(f"--messy={plot}", str(seed)), "0 of 1 stories failed\n")

    def test_a_stop_that_fails_in_a_move_is_one_incident_with_its_fencing(self):
        shown = play("--messy=stuck-move", "--show", "1")
        for output in ("Events", "new Events", "incident"):
            with self.subTest(output):
                self.assertRegex(shown, rf"\ds {output}: node1 was fenced.* \[1 fencing\] \[1 failed stop\]")
        self.assertNotRegex(shown, r"(?m)^(split|hidden|fencing|stop|shortened|lengthened|crash):")

    def test_a_lost_node_is_fenced_in_one_incident_and_not_in_the_next(self):
        shown = play("--messy=aftershock", "--show", "1")
        self.assertRegex(shown, r"\ds card: node\d was lost and fenced")
        self.assertNotRegex(shown, r"(?m)^(split|hidden|fencing|invented|crash):")

    def test_a_card_does_not_await_a_node_that_is_online(self):
        frames = play("--messy=lost", "--show-frames", "1").split(" holter  local ")
        cards = {(card[1], "3/3 online" in frame) for frame in frames if (card := re.search(r"│>✗ node1 (was fenced[a-z ]*?) +[(│]", frame))}
        self.assertEqual(cards, {("was fenced and has not rejoined yet", False), ("was fenced", True)})

    def test_the_loss_of_a_node_does_not_hide_an_earlier_outage(self):
        shown = play("--messy=overlap", "--show", "1")
        self.assertRegex(shown, r"\ds Events: \w+ had failed .* it was down for ")
        self.assertNotRegex(shown, r"(?m)^(shortened|fencing|crash):")

    def check(self, *words):
        shown = play(*words[:-1], "--show", words[-1])
        self.assertNotRegex(shown, rf"(?m)^({TRUTH}):")
        return shown

    def test_a_vip_that_restarts_between_two_polls_was_down(self):
        shown = self.check("--messy=crash", "2002")
        for output in ("card", "new Events", "report"):
            with self.subTest(output):
                self.assertRegex(shown, rf"\ds {output}: ip-192.0.2.2 failed on \S+; api was down for \ds")
        self.assertNotIn("[web ", shown)

    def test_a_fenced_node_takes_its_other_vip_along(self):
        self.assertRegex(self.check("--messy", "3085"), r"\ds card: node1 was fenced; 2 services were down")

    def test_a_standby_that_hits_a_service_is_an_incident(self):
        self.assertRegex(self.check("--messy=standby", "2007"), r"\ds incident: node1 was in standby.* \[web ")

    def test_lost_access_is_no_outage_and_no_uptime(self):
        for seed in ("1016", "1056"):
            with self.subTest(seed):
                self.assertNotIn("HAProxy was not responding", self.check("--messy", seed))

    def test_downtime_is_a_lower_bound_only_if_a_part_was_out_of_sight(self):
        shown = self.check("--messy", "810112")
        for output in ("card", "hook", "new Events", "report"):
            with self.subTest(output):
                self.assertRegex(shown, rf"\ds {output}: .* api was down for at least 23s")
                self.assertRegex(shown, rf"\ds {output}: .* web was down for 47s")

    def test_a_running_console_lists_each_fencing_under_its_own_incident(self):
        for seed in ("700031", "900080"):
            with self.subTest(seed):
                rows = re.findall(r"\ds Events: (.*)", self.check("--messy", seed))
                self.assertEqual([(" fenced" in row, "[1 fencing]" in row) for row in rows if "fenc" in row], [(True, True)] * 2)

    def test_lost_access_neither_explains_nor_dates_a_later_outage(self):
        shown = self.check("--messy", "160191459")
        self.assertRegex(shown, r"196s card: node2 was fenced")
        self.assertRegex(shown, r"NOTIFY +end critical cluster-unreachable:: holter could not reach the cluster")

    def test_a_vip_that_one_poll_sees_starting_was_down(self):
        for seed, service in (("160191599", "web"), ("91000411", "api")):
            with self.subTest(seed):
                self.assertRegex(self.check("--messy", seed), rf"report's outages, no incident: \S+ was starting \[{service} 2000ms\]")

    def test_two_faults_stay_two_if_one_cleanup_ends_both(self):
        self.assertRegex(self.check("--messy", "700061"), r"\ds card: api-clone")
        for seed in ("86440785", "86440887", "86440888", "86441854"):
            with self.subTest(seed):
                self.assertRegex(self.check("--messy", seed), r"\ds card: api")

    def test_one_fault_stays_one_incident(self):
        for kind, seed in ONE_FAULT.items():
            with self.subTest(kind):
                self.check("--messy", str(seed))

    def test_every_output_has_the_figures_of_the_card(self):
        for kind, seed in ONE_FIGURE.items():
            with self.subTest(kind):
                self.assertNotRegex(play("--messy", "--show", str(seed)), rf"(?m)^({FIGURES}):")


if __name__ == "__main__":
    main()
