#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A sample of the messy stories (tests/stories/README.md)."""

from cli_case import Case, main
from test_stories import play

# The plot, and a seed with which every invariant holds.
WHOLE = {"crash": 1, "broken": 1, "failed-stop": 1, "move": 1, "bad-move": 1, "stuck-move": 1, "standby": 1, "stuck-standby": 1, "away": 1}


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

    def test_the_loss_of_a_node_does_not_hide_an_earlier_outage(self):
        shown = play("--messy=overlap", "--show", "1")
        self.assertRegex(shown, r"\ds Events: \w+ had failed .* it was down for ")
        self.assertNotRegex(shown, r"(?m)^(shortened|fencing|crash):")


if __name__ == "__main__":
    main()
