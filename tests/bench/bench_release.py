#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Fails if this build needs over 10% more CPU time or memory than a fixed release, so that small losses cannot add up.

usage: bench_release.py [NAME]...   A NAME is a key of PROGRAMS or COMMANDS.

HOLTER_BUILDDIR names the build directory. The first run builds the release there, from git and with the same options.
HOLTER_BENCH_RELEASE names another commit."""

import os
import re
import resource
import statistics
import subprocess
import sys
import tempfile
import zlib

sys.dont_write_bytecode = True
import measure  # noqa: E402
from bench_program import write_log  # noqa: E402

ROUNDS = int(os.environ.get("HOLTER_BENCH_ROUNDS", "7"))
MOST = 1.1
RELEASE = os.environ.get("HOLTER_BENCH_RELEASE", "7cf820c04")

# Each build has its own version of these benchmarks. The rows that match count; a longest turn or a percentile varies by more than 10%.
PROGRAMS = {
    "bench_join": "join|service path",
    "bench_parse": "",
    "bench_haproxy": "",
    "bench_screen": "128x20000.*median",
    "bench_wall": "median",
}

# Both builds run these on the same files, which write_inputs() makes.
LARGE = "--pacemaker=file:status.xml --corosync=off --haproxy=lb=file:statistics.csv"
COMMANDS = {
    "check-small": "check --pacemaker=file:small.xml --corosync=off --haproxy=off",
    "check": f"check {LARGE}",
    "status": f"status {LARGE}",
    "metrics": f"status --format=prometheus {LARGE}",
    "config": "config cib.xml",
    "explain": "explain logs/syslog",
    "events": "events logs",
}


def write_inputs():
    measure.write_document("small.xml", "status", "3x20")
    measure.write_document("status.xml", "status", "128x20000")
    measure.write_document("statistics.csv", "statistics", "20000")
    measure.write_document("cib.xml", "cib", "32x2000")
    os.mkdir("logs")
    write_log("logs/syslog", 20_000_000)


def build():
    """Returns the release's build directory, which is made once for each set of options. Without the commit, prints a skipped row and returns None."""
    found = subprocess.run(["sh", "-c", 'git -C "$1" rev-parse --verify "$2^{commit}"', "sh", measure.SOURCE, RELEASE],
                           capture_output=True, text=True, check=False)
    if found.returncode != 0:
        measure.skip(f"the comparison with {RELEASE}", "the source is not a git clone with that commit")
        return None
    commit = found.stdout.strip()
    options = subprocess.run([f"{measure.BUILD}/config.status", "--config"], capture_output=True, text=True, check=True).stdout.strip()
    directory = os.path.abspath(f"{measure.BUILD}/bench-release/{commit[:9]}-{zlib.crc32(options.encode()):08x}")
    goals = ["holter", *(f"tests/bench/{name}" for name in PROGRAMS)]
    if not all(os.path.exists(f"{directory}/build/{goal}") for goal in goals):
        os.makedirs(f"{directory}/build", exist_ok=True)
        # The options are quoted for a shell. The flags of a calling make are not meant for this one.
        # A compiler that is newer than the release can have new warnings.
        script = (f'git -C "$1" archive "$2" | tar -x && ./autogen.sh && cd build && ../configure {options} --disable-werror && '
                  f'export MAKEFLAGS=-j"$(nproc)" && make && make {" ".join(goals)}')
        with open(f"{directory}/build.log", "w", encoding="utf-8") as log:
            done = subprocess.run(["bash", "-o", "pipefail", "-c", script, "bash", os.path.abspath(measure.SOURCE), commit], cwd=directory,
                                  stdout=log, stderr=log, check=False)
        if done.returncode != 0:
            sys.exit(f"{RELEASE} does not build: see {log.name}")
    return f"{directory}/build"


def compare(what, unit, pairs):
    """Each pair has one round's cost for the release and for this build."""
    theirs, ours = (f"{statistics.median(values):.2f} {unit}" for values in zip(*pairs))
    ratio = statistics.median(new / old for old, new in pairs)
    if ratio <= MOST:
        measure.row(what, f"{RELEASE} {theirs}", ours, f"{ratio:.2f} (at most {MOST})", True)
    else:
        measure.fail(what, ours, f"{RELEASE} {theirs}", f"{ratio:.2f} (at most {MOST})")


def run_together(builds, program, *args):
    """Returns the output and resource usage of each build's program. They share one CPU, so that a change in its speed affects both."""
    cpu = [min(os.sched_getaffinity(0))]
    children, results = [], []
    for i, directory in enumerate(builds):
        with open(f"output-{i}", "wb") as output:
            children.append(subprocess.Popen([f"{directory}/{program}", *args], stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.PIPE,
                                             env=measure.environment(os.path.abspath(str(i))), preexec_fn=lambda: os.sched_setaffinity(0, cpu)))
    for i, child in enumerate(children):
        with child.stderr:
            errors = child.stderr.read()
        status, usage = os.wait4(child.pid, 0)[1:]
        # A program that fails early must not count as fast. Up to 2 is the cluster's status, or a missed limit of the release.
        if errors or not 0 <= os.waitstatus_to_exitcode(status) <= 2 or os.path.getsize(f"output-{i}") == 0:
            sys.exit(f"{' '.join(child.args)} failed: {errors.decode(errors='replace')}")
        results.append((f"output-{i}", usage))
    return results


def read_rows(path, pattern):
    """Returns the title and milliseconds of each matching row."""
    with open(path, encoding="utf-8") as file:
        rows = re.findall(r"(?m)^\| ([^|]*) \|[^|]*\| ([\d.]+) ms \|", file.read())
    return [(what, float(ms)) for what, ms in rows if re.search(pattern, what)]


def compare_program(builds, name):
    rounds = [[read_rows(path, PROGRAMS[name]) for path, _ in run_together(builds, f"tests/bench/{name}")] for _ in range(ROUNDS)]
    old, new = rounds[0]
    if not new or len(old) != len(new):
        sys.exit(f"{name} has other rows than in {RELEASE}: update PROGRAMS")
    for i, (what, _) in enumerate(new):
        compare(what, "ms", [[rows[i][1] for rows in pair] for pair in rounds])


def compare_command(builds, name):
    rounds, spent_s = [], 0
    # A short command needs more rounds.
    while len(rounds) < ROUNDS or spent_s < 1:
        rounds.append([usage for _, usage in run_together(builds, "holter", *COMMANDS[name].split())])
        spent_s += sum(usage.ru_utime + usage.ru_stime for usage in rounds[-1])
    what = f"`holter {COMMANDS[name].replace(LARGE, '').strip()}`{' of 128x20000' * (LARGE in COMMANDS[name])}"
    compare(f"{what}, CPU", "ms", [[(usage.ru_utime + usage.ru_stime) * 1000 for usage in pair] for pair in rounds])
    # A child's peak is at least that of the process that forked it.
    if rounds[0][1].ru_maxrss > resource.getrusage(resource.RUSAGE_SELF).ru_maxrss:
        compare(f"{what}, peak memory", "MiB", [[usage.ru_maxrss / 1024 for usage in pair] for pair in rounds])


def main():
    names = sys.argv[1:] or [*PROGRAMS, *COMMANDS]
    if not set(names) <= {*PROGRAMS, *COMMANDS}:
        return __doc__
    release = build()
    if release is None:
        return 0
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        write_inputs()
        for name in names:
            (compare_program if name in PROGRAMS else compare_command)([release, measure.BUILD], name)
    return 1 if measure.failed else 0


if __name__ == "__main__":
    sys.exit(main())
