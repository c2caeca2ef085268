#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Measures false alarms and the time to a real one in the same run, beside two Prometheus rules."""

import argparse
import collections
import concurrent.futures
import math
import os
import statistics
import subprocess
import sys

RULES = ("threshold", "burn")
FAULT_S = 300

# At ten requests a second, chance decides whether enough of them fail in time. `late` is the share
# of trials that may take up to twice as long.
Fault = collections.namedtuple("Fault", "share rate reloads level within_s late")
FAULTS = (
    Fault(1, 10, False, "critical", 5, 0),
    Fault(0.3, 10, False, "critical", 10, 0.05),
    Fault(0.3, 100, False, "critical", 10, 0),
    Fault(0.05, 10, False, "warning", 60, 0.05),
    Fault(0.05, 10, True, "warning", 60, 0.05),
    Fault(0.05, 100, True, "warning", 60, 0),
)
USUAL = 0.005


def play(program, seed, *options):
    """Returns a story's figures. Its invariants are left to the stage "stories"."""
    out = subprocess.run([program, "--figures", "--healthy", "--interval=2", *options, str(seed)],
                         stdout=subprocess.PIPE, text=True, check=False).stdout
    if not out.startswith("seed=") or "\ncrash:" in out:
        sys.exit(f"seed {seed} with {' '.join(options)} failed: {out}")
    return {name: int(value) for name, value in (word.split("=") for word in out.splitlines()[0].split())}


def play_fault(program, seed, fault):
    start = 20 + seed * 37 % 281
    added = 1 if fault.share == 1 else fault.share - USUAL
    options = ["--services=1", f"--rate={fault.rate}", f"--usual={USUAL}", f"--event={start}-{start + FAULT_S}:errors:1/123:{added}"]
    if fault.reloads:
        options += [f"--event={at}-{at + 1}:reload" for at in (start, start + FAULT_S // 2)]
    return play(program, seed, *options)


def delays(runs, name):
    return [run[f"{name}_after"] if run[f"{name}_after"] >= 0 else math.inf for run in runs]


def describe(times):
    found = [time for time in times if time < math.inf]
    if not found:
        return "missed"
    missed = f"; {len(times) - len(found)} missed" if len(found) < len(times) else ""
    return f"{statistics.median_high(found)}s, {max(found)}s{missed}"


def report(title, cells, holds):
    print("|", " | ".join([title, *cells]), "|" if holds else "| FAILED", flush=True)
    return holds


def report_fault(fault, runs):
    times = delays(runs, fault.level)
    late = sum(time > fault.within_s for time in times)
    fell = sum(time + run[f"{fault.level}_stayed"] < FAULT_S for time, run in zip(times, runs))
    title = f"{fault.share:.0%} fail at {fault.rate}/s{', reloads' * fault.reloads}: {fault.level} within {fault.within_s}s"
    own = describe(times) + f"; {late} late" * (late > 0) + f"; {fell} fell early" * (fell > 0)
    holds = late <= fault.late * len(runs) and max(times) <= 2 * fault.within_s and fell == 0
    return report(title, [own, *(describe(delays(runs, rule)) for rule in RULES)], holds)


def report_healthy(runs, hours):
    messages = [sum(run[key] for run in runs) for key in ("messages", *(f"{rule}_messages" for rule in RULES))]
    critical = sum(run["critical_for"] for run in runs)
    return report(f"30 healthy backends, {len(runs)} x {hours}h: notifications",
                  [f"{messages[0]}; critical for {critical}s", *map(str, messages[1:])],
                  critical == 0 and messages[0] <= math.ceil(len(runs) * hours / 24))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="holter-stories")
    parser.add_argument("--seed", type=int, default=870001, help="the first seed")
    parser.add_argument("--sites", type=int, default=4, help="healthy sites")
    parser.add_argument("--hours", type=int, default=6, help="at each of them")
    parser.add_argument("--trials", type=int, default=60, help="stories for each fault")
    args = parser.parse_args()
    seeds = iter(range(args.seed, sys.maxsize))
    print("| traffic | holter | 5xx > 5% for 1m | burn rate 14.4 at 99.9% |\n|---|---|---|---|")
    with concurrent.futures.ThreadPoolExecutor(max(os.cpu_count() or 1, args.sites)) as pool:
        sites = [pool.submit(play, args.program, next(seeds), "--noise", "--services=30", f"--seconds={args.hours * 3600}") for _ in range(args.sites)]
        trials = [[pool.submit(play_fault, args.program, next(seeds), fault) for _ in range(args.trials)] for fault in FAULTS]
        results = [report_fault(fault, [run.result() for run in runs]) for fault, runs in zip(FAULTS, trials) if runs]
        if sites:
            results.append(report_healthy([site.result() for site in sites], args.hours))
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
