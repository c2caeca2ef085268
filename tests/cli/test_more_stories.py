#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The seeds after those of test_stories.py."""

from cli_case import main
from test_stories import SeedRanges


class MoreStories(SeedRanges):
    def test_no_story_violates_an_invariant(self):
        self.check_seeds(31, 150)

    def test_no_fault_of_a_frontend_violates_an_invariant(self):
        self.check_seeds(11, 30, "--frontends")

    def test_no_mixed_story_violates_an_invariant(self):
        self.check_seeds(11, 30, "--mixed")


if __name__ == "__main__":
    main()
