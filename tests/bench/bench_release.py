#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Joining and judging 128x20000 may take a tenth more time and memory than in one fixed release, so that small losses cannot add up.
Exits 1 if a limit is missed.

HOLTER_BUILDDIR names the build directory. The first run builds the release there, from git and with the same options.
HOLTER_BENCH_RELEASE names another commit."""

import os
import re
import statistics
import subprocess
import sys
import zlib

sys.dont_write_bytecode = True
import measure  # noqa: E402

ROUNDS = int(os.environ.get("HOLTER_BENCH_ROUNDS", "7"))
MOST = 1.1
RELEASE = os.environ.get("HOLTER_BENCH_RELEASE", "ce83af368")
PROGRAM = "tests/bench/bench_join"
WHAT = f"join and judge 128x20000 against {RELEASE}"
# As in mem_keep(), which older versions of the benchmark do not call.
KEPT_BYTES = str(16 * 1024 * 1024)


def run(program):
    """Returns the milliseconds of CPU time for one round, and the peak memory in MiB."""
    env = dict(os.environ, MALLOC_TRIM_THRESHOLD_=KEPT_BYTES, MALLOC_MMAP_THRESHOLD_=KEPT_BYTES)
    with subprocess.Popen([program], stdout=subprocess.PIPE, text=True, env=env) as child:
        table = child.stdout.read()
        usage = os.wait4(child.pid, 0)[2]
    return float(re.search(r"join and judge[^|]*\|[^|]*\| ([\d.]+) ms", table)[1]), usage.ru_maxrss / 1024


def build(commit):
    """Returns the commit's benchmark, which is built once for each set of options."""
    options = subprocess.run([f"{measure.BUILD}/config.status", "--config"], capture_output=True, text=True, check=True).stdout.strip()
    directory = f"{measure.BUILD}/bench-release/{commit[:9]}-{zlib.crc32(options.encode()):08x}"
    if not os.path.exists(f"{directory}/build/{PROGRAM}"):
        os.makedirs(f"{directory}/build", exist_ok=True)
        # The options are quoted for a shell. The flags of a calling make are not meant for this one.
        script = f'git -C "$1" archive "$2" | tar -x && ./autogen.sh && cd build && ../configure {options} && MAKEFLAGS= make -j"$(nproc)" {PROGRAM}'
        with open(f"{directory}/build.log", "w", encoding="utf-8") as log:
            done = subprocess.run(["bash", "-o", "pipefail", "-c", script, "bash", os.path.abspath(measure.SOURCE), commit], cwd=directory,
                                  stdout=log, stderr=log, check=False)
        if done.returncode != 0:
            sys.exit(f"{RELEASE} does not build: see {log.name}")
    return f"{directory}/build/{PROGRAM}"


def main():
    found = subprocess.run(["sh", "-c", 'git -C "$1" rev-parse --verify "$2^{commit}"', "sh", measure.SOURCE, RELEASE],
                           capture_output=True, text=True, check=False)
    if found.returncode != 0:
        measure.skip(WHAT, "the source is not a git clone with that commit")
        return 0
    release = build(found.stdout.strip())
    rounds = [(run(release), run(f"{measure.BUILD}/{PROGRAM}")) for _ in range(ROUNDS)]
    for i, (name, unit) in enumerate((("CPU", "ms"), ("peak memory", "MiB"))):
        pairs = [(old[i], new[i]) for old, new in rounds]
        theirs, ours = (statistics.median(values) for values in zip(*pairs))
        ratio = statistics.median(new / old for old, new in pairs)
        measure.row(f"{WHAT}, {name}", f"{theirs:.1f} {unit}", f"{ours:.1f} {unit}", f"{ratio:.2f} (at most {MOST})", ratio <= MOST)
    return 1 if measure.missed else 0


if __name__ == "__main__":
    sys.exit(main())
