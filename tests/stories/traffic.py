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
POLL_S = 2
HOLD_S = 4
LULL_S = 20
TRIALS = 60

# Of TRIALS, at most `late` may miss the limit and `ended` end in a lull. Both are as measured on the
# default seeds, so that the clients' log cannot excuse a slower judge.
Fault = collections.namedtuple("Fault", "share rate reloads level within_s late ended", defaults=(0, 0))
FAULTS = (
    Fault(1, 10, False, "critical", 5),
    Fault(0.3, 10, False, "critical", 10, late=7),
    Fault(0.3, 100, False, "critical", 10),
    Fault(0.05, 10, False, "warning", 60, late=1),
    Fault(0.05, 10, True, "warning", 60, ended=1),
    Fault(0.05, 100, True, "warning", 60),
)
USUAL = 0.005
SHOWN = 0.9  # the part of its expected failures that shows a fault


def play(program, seed, *options):
    """Returns a story's figures. Its invariants are left to the stage "stories"."""
    out = subprocess.run([program, "--figures", "--healthy", f"--interval={POLL_S}", *options, str(seed)],
                         stdout=subprocess.PIPE, text=True, check=False).stdout
    if not out.startswith("seed=") or "\ncrash:" in out:
        sys.exit(f"seed {seed} with {' '.join(options)} failed: {out}")
    figures, clients = out.splitlines()[:2]
    run = {name: int(value) for name, value in (word.split("=") for word in figures.split())}
    run["clients"] = [tuple(map(int, second.split("/"))) for second in clients.split()[1:]]
    return run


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


def count_clients(run, until_s):
    """Returns the failures and the requests of a fault that any poll at this time has seen."""
    seconds = run["clients"][:until_s - POLL_S]
    return sum(failed for failed, _ in seconds), sum(map(sum, seconds))


def has_lull(fault, run, at_s, part):
    """Whether the last seconds had at most this part of their expected failures, as after a burst."""
    if at_s < LULL_S + POLL_S:
        return False
    failed = count_clients(run, at_s)[0] - count_clients(run, at_s - LULL_S)[0]
    return failed <= part * fault.share * fault.rate * LULL_S


def find_deadline(fault, run):
    """Chance can spare the first clients. The limit then waits for their log to show the fault, but at most doubles."""
    for due_s in range(fault.within_s, 2 * fault.within_s):
        if has_lull(fault, run, due_s, 0.5):
            continue
        failed, requests = count_clients(run, due_s)
        if fault.share == 1 or failed >= SHOWN * fault.share * max(requests, fault.rate * (fault.within_s - POLL_S)):
            return due_s
    return 2 * fault.within_s


def report_fault(fault, runs):
    times = delays(runs, fault.level)
    late = ["{} of {}".format(*count_clients(run, fault.within_s)) for time, run in zip(times, runs) if time > fault.within_s]
    ends = [(run, time + run[f"{fault.level}_stayed"]) for time, run in zip(times, runs)]
    falls = [has_lull(fault, run, end_s - HOLD_S, 0) for run, end_s in ends if end_s < FAULT_S]
    fell = falls.count(False)
    title = f"{fault.share:.0%} fail at {fault.rate}/s{', reloads' * fault.reloads}: {fault.level} within {fault.within_s}s"
    own = describe(times) + f"; {len(late)} late ({', '.join(late)} had failed)" * bool(late) + f"; {fell} fell early" * (fell > 0)
    own += f"; {sum(falls)} ended after {LULL_S}s without a failure" * any(falls)
    overdue = [run["seed"] for time, run in zip(times, runs) if time > find_deadline(fault, run)]
    own += f"; overdue seeds: {overdue}" * bool(overdue)
    most_late, most_ended = (math.ceil(count * len(runs) / TRIALS) for count in (fault.late, fault.ended))
    holds = not overdue and fell == 0 and len(late) <= most_late and sum(falls) <= most_ended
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
    parser.add_argument("--seed", type=int, default=2300001, help="the first seed")
    parser.add_argument("--sites", type=int, default=4, help="healthy sites")
    parser.add_argument("--hours", type=int, default=6, help="at each of them")
    parser.add_argument("--trials", type=int, default=TRIALS, help="stories for each fault")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="stories at a time")
    args = parser.parse_args()
    seeds = iter(range(args.seed, sys.maxsize))
    print("| traffic | holter | 5xx > 5% for 1m | burn rate 14.4 at 99.9% |\n|---|---|---|---|")
    with concurrent.futures.ThreadPoolExecutor(args.jobs) as pool:
        sites = [pool.submit(play, args.program, next(seeds), "--noise", "--services=30", f"--seconds={args.hours * 3600}") for _ in range(args.sites)]
        trials = [[pool.submit(play_fault, args.program, next(seeds), fault) for _ in range(args.trials)] for fault in FAULTS]
        results = [report_fault(fault, [run.result() for run in runs]) for fault, runs in zip(FAULTS, trials) if runs]
        if sites:
            results.append(report_healthy([site.result() for site in sites], args.hours))
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
