#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A sample of the seeded stories (tests/stories/README.md)."""

import os
import subprocess

from cli_case import BUILD, DEADLINE, Case, main


def play(*words):
    return subprocess.run([os.path.join(BUILD, "holter-stories"), *words], stdout=subprocess.PIPE, text=True, timeout=DEADLINE, check=False).stdout


class Stories(Case):
    def test_no_story_violates_an_invariant(self):
        for first in range(1, 151, 10):
            self.assertEqual(play(str(first), "10"), "0 of 10 stories failed\n")

    def test_a_seed_replays_its_timeline(self):
        words = "--show", "--rate=10", "--event=20-60:dead:1/123", "1"
        timeline = play(*words)
        self.assertRegex(timeline, "(?s)EVENT +dead.*visibly down.*critical backend web is down.*begin critical backend-down:web.*end critical")
        self.assertEqual(play(*words), timeline)


if __name__ == "__main__":
    main()
