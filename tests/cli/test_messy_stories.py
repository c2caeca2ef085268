#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A sample of the messy stories (tests/stories/README.md)."""

from cli_case import Case, main
from test_stories import play

# The plot, and a seed with which every invariant holds.
WHOLE = {"away": 1}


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


if __name__ == "__main__":
    main()
