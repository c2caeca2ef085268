#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""One card for each problem code and phase, in tests/golden/gallery.txt.

The cards are those that the real rules give for the tapes and in the rules' own tests
(tests/gallery/cards.c). Of several, the gallery keeps the fullest one of the most realistic source.
`text` is the line of `check` and of a notification.

A tape is costly to play, so its steps are checked here, too."""

import functools
import json
import lzma
import os
import pathlib
import re
import subprocess
import tempfile

from cli_case import BUILD, DEADLINE, SOURCE, Case, main
from test_printed import OF_THE_CLUSTER, commands_of, objection

TESTS = pathlib.Path(SOURCE, "tests")
GOLDEN = TESTS / "golden/gallery.txt"
TOGETHER = pathlib.Path(BUILD, "tests/support/together")
JUDGE = pathlib.Path(BUILD, "holter-judge")
TAPES = sorted(TESTS.glob("tapes/cases/*.xz"))
ENVIRONMENT = {**os.environ, "TZ": "UTC", "LC_ALL": "C.UTF-8", "HOLTER_SRCDIR": SOURCE, "HOLTER_BUILDDIR": BUILD}
OTHER_TESTS = """active_passive applications booth causes comparisons daemon_faults dlm history jobs listeners loss mounts network node_reasons opinion
    path profile remedy_find sbd silence stability vips""".split()
CARD_LINES = 9
LABELED = re.compile(r"(headline|text|recovering|over): ")
GOOD_NEWS = re.compile(r"\b((is|are) (back|up|recovering)|working again|still available|no (known )?outage|not affected|running on other nodes)\b")


def sources():
    """Lists of commands, the most realistic first."""
    tests = [path.name for path in sorted(TESTS.glob("unit/test_rules_*.c"))] + [f"test_{name}.c" for name in OTHER_TESTS]
    return ([[JUDGE, tape] for tape in TAPES],
            [[TOGETHER, "test_situations.c"]],
            [[TOGETHER, test] for test in tests])


@functools.cache
def play(*command):
    """Returns its output, and the text of its cards."""
    with tempfile.NamedTemporaryFile("r", encoding="utf-8", errors="replace") as file:
        done = subprocess.run(command, env={**ENVIRONMENT, "HOLTER_CARDS": file.name}, cwd=BUILD, capture_output=True, timeout=DEADLINE, check=True)
        return done.stdout, file.read()


def cards_of(command):
    """Pairs of "CODE, PHASE" and its lines."""
    return [(entry.splitlines()[0], entry.splitlines()[1:]) for entry in re.split(r"(?m)^== ", play(*command)[1])[1:]]


def clusters_of(tape):
    """The cluster's JSON after each change."""
    return [each["snapshot"]["clusters"][0] for each in map(json.loads, play(JUDGE, tape)[0].splitlines()) if "snapshot" in each]


def problems_of_incidents(cluster):
    return [cluster["problems"][index] for incident in cluster["incidents"] for index in incident["problems"]]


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
        self.assertEqual({key.split(",")[0] for key in self.gallery}, set(codes) - {"haproxy-reloaded"})  # only scripts get that one

    def test_each_card_fits_in_nine_lines(self):
        self.assertEqual([key for key, lines in self.gallery.items() if sum(not LABELED.match(line) for line in lines) > CARD_LINES], [])


class News(Case):
    """The frames of the tapes are checked by `mixed` in tests/tapes/frames.c."""

    @staticmethod
    def lines_of(sign, label):
        """Of every card with this sign, and not only of those that the gallery keeps."""
        cards = [lines for commands in sources() for command in commands for _, lines in cards_of(command)]
        return {line for lines in cards if any(each.startswith(sign) for each in lines) for line in lines if line.startswith(label)}

    def setUp(self):
        super().setUp()
        if not TOGETHER.exists():
            self.skipTest("the C tests are not built")

    def test_no_critical_line_has_good_news(self):
        self.assertEqual(sorted(filter(GOOD_NEWS.search, self.lines_of("✗", ("headline: ", "✗", "text: ")))), [])

    def test_a_critical_headline_says_what_is_gone(self):
        self.assertIn("headline: controller-2 was lost; redundancy is reduced", self.lines_of("✗", "headline: "))

    def test_the_impact_of_a_critical_card_still_has_it(self):
        self.assertIn("  impact   all services are up", self.lines_of("✗", "  impact "))

    def test_the_headline_of_a_warning_still_has_it(self):
        self.assertLessEqual({"headline: node1 has no quorum; all services are up", "headline: controller-2 is back and recovering"},
                             self.lines_of("▲", "headline: "))


class Steps(Case):
    def test_each_problem_of_an_incident_has_one(self):
        for tape in TAPES:
            with self.subTest(tape.name):
                problems = [problem for cluster in clusters_of(tape) for problem in problems_of_incidents(cluster) if problem["severity"] != "info"]
                self.assertTrue(problems)
                self.assertEqual([problem for problem in problems if not problem["steps"]], [])

    def test_ssh_goes_where_holter_has_logged_in(self):
        seen = set()
        for tape in TAPES:
            hosts = set(re.findall(r'"host": ?"([^"]+)"', lzma.decompress(tape.read_bytes()).decode(errors="replace")))
            for line in set().union(*map(commands_of, clusters_of(tape))):
                seen.add(line)
                with self.subTest(tape=tape.name, line=line):
                    self.assertIsNone(objection(line, hosts))
                    self.assertIsNone(OF_THE_CLUSTER.match(line), "a jump host has no such tool")
        self.assertGreater(len(seen), 20)


if __name__ == "__main__":
    main()
