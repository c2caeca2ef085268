#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Joining and judging 128x20000 may take a tenth more time and memory than in the last release. Exits 1 if a limit is missed.

HOLTER_BUILDDIR names the build directory, and HOLTER_BENCH_RELEASE that release's tests/bench/bench_join."""

import os
import re
import statistics
import subprocess
import sys

sys.dont_write_bytecode = True
import measure  # noqa: E402

ROUNDS = int(os.environ.get("HOLTER_BENCH_ROUNDS", "7"))
MOST = 1.1
WHAT = "join and judge 128x20000 against the last release"
# As in mem_keep(), which older versions of the benchmark do not call.
KEPT_BYTES = str(16 * 1024 * 1024)


def run(program):
    """Returns the milliseconds of CPU time for one round, and the peak memory in MiB."""
    env = dict(os.environ, MALLOC_TRIM_THRESHOLD_=KEPT_BYTES, MALLOC_MMAP_THRESHOLD_=KEPT_BYTES)
    with subprocess.Popen([program], stdout=subprocess.PIPE, text=True, env=env) as child:
        table = child.stdout.read()
        usage = os.wait4(child.pid, 0)[2]
    return float(re.search(r"join and judge[^|]*\|[^|]*\| ([\d.]+) ms", table)[1]), usage.ru_maxrss / 1024


def main():
    release = os.environ.get("HOLTER_BENCH_RELEASE")
    if not release:
        measure.skip(WHAT, "HOLTER_BENCH_RELEASE is not set")
        return 0
    rounds = [(run(release), run(os.path.join(measure.BUILD, "tests", "bench", "bench_join"))) for _ in range(ROUNDS)]
    for i, (name, unit) in enumerate((("CPU", "ms"), ("peak memory", "MiB"))):
        pairs = [(old[i], new[i]) for old, new in rounds]
        theirs, ours = (statistics.median(values) for values in zip(*pairs))
        ratio = statistics.median(new / old for old, new in pairs)
        measure.row(f"{WHAT}, {name}", f"{theirs:.1f} {unit}", f"{ours:.1f} {unit}", f"{ratio:.2f} (at most {MOST})", ratio <= MOST)
    return 1 if measure.missed else 0


if __name__ == "__main__":
    sys.exit(main())
