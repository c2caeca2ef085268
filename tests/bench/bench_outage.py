#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a large outage costs: 20,000 servers of many or of few backends go down, or 20,000 resources fail or stop. CPU time is compared
with that for a tenth of them, and a key with one on the same site while it is healthy.

HOLTER_BUILDDIR names the build folder. usage: bench_outage.py [MEASURE]..."""

import os
import sys
import tempfile

sys.dont_write_bytecode = True
import measure  # noqa: E402
from bench_growth import MOST, TIMES, USUAL, compare, inputs  # noqa: E402
from measure import HOLTER, bound, row  # noqa: E402

KEYS = "jjjjjkkkkk" * 2
# A key may take twice as long as on the healthy site, or be too quick to notice.
KEY_TIMES, KEY_UNNOTICED_MS = 2, 5


def show(folder, text):
    """Replaces the document at once, and returns the options that read it."""
    with open(f"{folder}/new", "w", encoding="ascii") as file:
        file.write(text)
    os.replace(f"{folder}/new", f"{folder}/document")
    read, other = ("pacemaker", "haproxy") if text.startswith("<") else ("haproxy", "pacemaker")
    return [f"--{read}=file:{folder}/document", f"--{other}=off", "--corosync=off", "--timeout=300s"]


def settle(console):
    """Waits until the console has been asleep for a while, and returns its CPU time in milliseconds."""
    asleep = 0
    while asleep < 4:
        console.drain(0.02)
        assert console.child.poll() is None, "the console exited"
        with open(f"/proc/{console.child.pid}/stat", encoding="ascii") as file:
            asleep = asleep + 1 if file.read().rpartition(")")[2].split()[0] == "S" else 0
    # The times in `stat` have too few digits for one key.
    with open(f"/proc/{console.child.pid}/schedstat", encoding="ascii") as file:
        return int(file.read().split()[0]) / 1e6


def key_ms(console):
    """The median, which leaves out the keys that meet a poll or a tick of the clock."""
    times = [settle(console)]
    for key in KEYS:
        console.keys(key)
        times.append(settle(console))
    return measure.share([after - before for before, after in zip(times, times[1:])], 50)


def watch(folder, document, count, headline):
    """The CPU time of a healthy key, of the poll that finds the outage, and of a key during it."""
    console = measure.Screen([HOLTER, *show(folder, document(count, False)), "--interval=10min"], folder, 160, 45)
    console.see(r"\bOK\b", 120)
    healthy = key_ms(console)
    before = settle(console)
    show(folder, document(count, True))
    console.keys("r")
    console.see(headline(count), 120)
    poll = settle(console) - before
    broken = key_ms(console)
    console.close()
    return healthy, poll, broken


def outage(folder, what, document, headline):
    _, usual, _ = watch(folder, document, USUAL, headline)
    healthy, large, broken = watch(folder, document, USUAL * TIMES, headline)
    bound(f"{what}: the console's poll", large / usual, MOST, "times", f" ({large:.0f} ms; a tenth of it {usual:.0f} ms)")
    row(f"{what}: CPU for a key in the overview", f"healthy {healthy:.1f} ms", f"{broken:.1f} ms", f"{broken / healthy:.2f}",
        broken <= max(KEY_TIMES * healthy, KEY_UNNOTICED_MS))
    for name, argv in ("check", ["check"]), ("the table of problems", ["status", "--format=csv", "--table=problems"]):
        compare(f"{what}: {name}", folder, lambda count: [*argv, *show(folder, document(count, True))])


def many_backends(folder):
    outage(folder, "20,000 servers of 10,000 backends down", lambda count, is_down: inputs.outage_statistics(count // 2, 2, 2 * is_down),
           lambda count: f"{count // 2} of {count // 2} services down")


def few_backends(folder):
    outage(folder, "20,000 servers of 4 backends down", lambda count, is_down: inputs.outage_statistics(4, count // 4, count // 4 * is_down),
           lambda count: "app00002 and app00003 are down; 4 of 4 services down")


def failed_resources(folder):
    outage(folder, "20,000 resources failed on 16 nodes", lambda count, is_down: inputs.outage_status(count, "failed" if is_down else "started", 16),
           lambda count: f"and {count // 16 - 4} more")


def stopped_resources(folder):
    outage(folder, "20,000 resources stopped", lambda count, is_down: inputs.outage_status(count, "stopped" if is_down else "started", 16),
           lambda count: f"and {count - 4} more are down")


def main():
    with tempfile.TemporaryDirectory() as folder:
        measure.run_each([many_backends, few_backends, failed_resources, stopped_resources], sys.argv[1:], folder)
    sys.exit(1 if measure.failed else 0)


if __name__ == "__main__":
    main()
