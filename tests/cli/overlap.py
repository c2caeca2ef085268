# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Runs a file's tests in several processes, so that their waits for real daemons overlap, and no file takes a minute.

It saves no CPU. A test that only waits for holter's own timers belongs on the fake clock instead."""

import concurrent.futures
import os
import re
import subprocess
import sys
import unittest

import cli_case

ISOLATED = os.path.join(cli_case.SOURCE, "tests", "harness", "isolated")
# A process's number. Its tests are not arguments, because some of them search the process list for words in their own names.
SHARE = "HOLTER_TEST_SHARE"
COUNTS = re.compile(r"^(\d+) passed, (\d+) failed, (\d+) skipped\n", re.M)


def run_share(number):
    """Returns the output, and the numbers of passed, failed and skipped tests."""
    done = subprocess.run([ISOLATED, sys.executable, sys.argv[0]], env={**os.environ, SHARE: str(number)}, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    counts = COUNTS.findall(done.stdout)
    passed, failed, skipped = map(int, counts[-1]) if counts else (0, 1, 0)
    return COUNTS.sub("", done.stdout), (passed, max(failed, done.returncode != 0), skipped)


def main(processes, run_here=cli_case.main):
    """`run_here` runs each process's share, or the tests that the command line names."""
    def load_share(_loader, suites, _pattern):
        return unittest.TestSuite([test for suite in suites for test in suite][int(os.environ[SHARE])::processes])

    if SHARE in os.environ:
        sys.modules["__main__"].load_tests = load_share
    if SHARE in os.environ or len(sys.argv) > 1:
        run_here()
    with concurrent.futures.ThreadPoolExecutor(processes) as pool:
        failures_last = sorted(pool.map(run_share, range(processes)), key=lambda share: share[1][1])
    outputs, counts = zip(*failures_last)
    passed, failed, skipped = map(sum, zip(*counts))
    print(*outputs, f"{passed} passed, {failed} failed, {skipped} skipped", sep="")
    sys.exit(failed > 0)
