#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""One card for each problem code and phase, in tests/golden/gallery.txt.

The cards are those that the real rules give for the tapes and in the rules' own tests
(tests/gallery/cards.c). Of several, the gallery keeps the fullest one of the most realistic source.
`text` is the line of `check` and of a notification."""

import os
import pathlib
import re
import subprocess
import tempfile

from cli_case import BUILD, DEADLINE, SOURCE, Case, main

TESTS = pathlib.Path(SOURCE, "tests")
GOLDEN = TESTS / "golden/gallery.txt"
TOGETHER = pathlib.Path(BUILD, "tests/support/together")
ENVIRONMENT = {**os.environ, "TZ": "UTC", "LC_ALL": "C.UTF-8", "HOLTER_SRCDIR": SOURCE, "HOLTER_BUILDDIR": BUILD}
OTHER_TESTS = """active_passive applications booth causes comparisons daemon_faults dlm history jobs listeners loss mounts network node_reasons opinion
    path profile remedy_find sbd silence stability vips""".split()
CARD_LINES = 9
LABELED = re.compile(r"(headline|text|recovering|over): ")


def sources():
    """Lists of commands, the most realistic first."""
    tests = [path.name for path in sorted(TESTS.glob("unit/test_rules_*.c"))] + [f"test_{name}.c" for name in OTHER_TESTS]
    return ([[pathlib.Path(BUILD, "holter-judge"), tape] for tape in sorted(TESTS.glob("tapes/cases/*.xz"))],
            [[TOGETHER, "test_situations.c"]],
            [[TOGETHER, test] for test in tests])


def cards_of(command):
    """Pairs of "CODE, PHASE" and its lines."""
    with tempfile.NamedTemporaryFile("r", encoding="utf-8", errors="replace") as file:
        subprocess.run(command, env={**ENVIRONMENT, "HOLTER_CARDS": file.name}, cwd=BUILD, capture_output=True, timeout=DEADLINE, check=True)
        return [(entry.splitlines()[0], entry.splitlines()[1:]) for entry in re.split(r"(?m)^== ", file.read())[1:]]


def collect():
    gallery = {}
    for commands in reversed(sources()):
        fullest = {}
        for key, lines in (card for command in commands for card in cards_of(command)):
            fullest[key] = max(fullest.get(key, []), lines, key=len)
        gallery.update(fullest)
    # An effect has a card only after it is unfolded, so it is listed only if it is never a cause.
    causes = {key.split(",")[0] for key in gallery if not key.endswith("unfolded")}
    return {key: gallery[key] for key in sorted(gallery) if not (key.endswith("unfolded") and key.split(",")[0] in causes)}


class Gallery(Case):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.gallery = collect() if TOGETHER.exists() else None

    def setUp(self):
        super().setUp()
        if self.gallery is None:
            self.skipTest("the C tests are not built")

    def test_it_is_as_reviewed(self):
        text = "\n".join(f"== {key}\n" + "".join(f"{line}\n" for line in lines) for key, lines in self.gallery.items())
        if os.environ.get("UPDATE_GOLDEN"):
            GOLDEN.write_text(text, encoding="utf-8")
        self.assertEqual(text.splitlines(), GOLDEN.read_text(encoding="utf-8").splitlines())

    def test_each_code_has_a_card(self):
        codes = re.findall(r'X\(PROBLEM_\w+, "(.*)"\)', pathlib.Path(SOURCE, "src/model/problem.h").read_text(encoding="utf-8"))
        self.assertEqual({key.split(",")[0] for key in self.gallery}, set(codes))

    def test_each_card_fits_in_nine_lines(self):
        self.assertEqual([key for key, lines in self.gallery.items() if sum(not LABELED.match(line) for line in lines) > CARD_LINES], [])


if __name__ == "__main__":
    main()
