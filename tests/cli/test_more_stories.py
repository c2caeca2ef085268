#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The seeds after those of test_stories.py."""

from cli_case import Case, main
from test_stories import play


class MoreStories(Case):
    def check(self, firsts, *options):
        for first in firsts:
            self.assertEqual(play(*options, str(first), "10"), "0 of 10 stories failed\n")

    def test_no_story_violates_an_invariant(self):
        self.check(range(31, 151, 10))

    def test_no_fault_of_a_frontend_violates_an_invariant(self):
        self.check(range(11, 31, 10), "--frontends")

    def test_no_mixed_story_violates_an_invariant(self):
        self.check(range(11, 31, 10), "--mixed")


if __name__ == "__main__":
    main()
