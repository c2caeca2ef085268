#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter beside its peers on a real cluster of three nodes, which it starts (tests/lab): a snapshot, events to the screen,
an idle minute, a busy transition. Root is needed; who is not, or has no lab, is told so and nothing fails.

HOLTER_BUILDDIR names the build folder. usage: bench_lab.py [MEASURE]..."""

import os
import random
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import bench_release  # noqa: E402
import measure  # noqa: E402
from measure import HOLTER, Screen, Terminal, limit, row, skip  # noqa: E402

LAB = os.path.join(measure.SOURCE, "tests", "lab", "lab")
ROUNDS = int(os.environ.get("HOLTER_BENCH_ROUNDS", "21"))
IDLE_S = int(os.environ.get("HOLTER_BENCH_IDLE_S", "60"))
HAPROXY_SOCKET = "/run/haproxy/admin.sock"

# A change that all show, of whose letters none stays where it was.
WORDS = ("abcdefgh", "stuvwxyz")

# In its first minute, the reader searches for brief connections, which is no cost of a burst.
WARM_UP_S = 60

# Commands that may run at one time where one takes longer than what is between two.
AT_ONCE = 4


def tell(word):
    """A small change of the cluster's configuration: an attribute of this node. Answers when its command was started, and
    the command."""
    xml = (f'<node id="1"><instance_attributes id="bench"><nvpair id="bench-word" name="bench" value="{word}"/>'
           "</instance_attributes></node>")
    began = time.perf_counter()
    return began, subprocess.Popen(["cibadmin", "--modify", "--allow-create", "--scope=nodes", "--xml-text", xml],
                                   stdout=subprocess.DEVNULL)


def told(word):
    if tell(word)[1].wait() != 0:
        raise AssertionError("cibadmin fails")


def haproxy(command):
    with socket.socket(socket.AF_UNIX) as link:
        link.connect(HAPROXY_SOCKET)
        link.sendall(command.encode() + b"\n")
        while link.recv(4096):
            pass


def snapshot(folder):
    """What a person, or a monitoring system, waits for. Counters that `check` has kept of other clusters cost time."""
    took = {"crm_mon": [], "snapshot": [], "check": []}
    for _ in range(ROUNDS):
        for name, times in took.items():
            argv = ["crm_mon", "-1"] if name == "crm_mon" else [HOLTER, name, "--corosync=off", "--haproxy=off"]
            start = time.perf_counter()
            measure.run_quietly(argv, measure.environment(folder))
            times.append((time.perf_counter() - start) * 1000)
    theirs = statistics.median(took.pop("crm_mon"))
    for name, times in took.items():
        mine = statistics.median(times)
        row(f"{name} of a live cluster", f"`crm_mon -1` {theirs:.1f} ms", f"{mine:.1f} ms", f"{mine - theirs:+.1f} ms (at most +1)",
            mine - theirs <= 1)


def preview(folder):
    measure.previews(folder, ROUNDS // 3, "live cluster")


def console(folder, view, *options, holter=HOLTER):
    screen = Screen([holter, *options], folder, lines=60)
    screen.see("(Pacemaker|holter .*) live", 30)
    screen.keys(view)
    return screen


def one_by_one(screens, pauses):
    """Changes, each after its pause; how long each screen took from the start of the command, in milliseconds."""
    took = [[] for _ in screens]
    for i, pause in enumerate(pauses):
        measure.drain(pause, screens)
        began, command = tell(WORDS[i % 2])
        for times, at in zip(took, measure.when(20, *((screen, WORDS[i % 2]) for screen in screens))):
            times.append((at - began) * 1000)
        command.wait()
    return took


def event_row(what, theirs, ours, most):
    peer, mine = statistics.median(theirs), statistics.median(ours)
    row(what, f"crm_mon {peer:.0f} ms", f"{mine:.0f} ms, the longest {max(ours):.0f}", f"{mine / peer:.2f} (at most {most} ms)", mine <= most)


def pacemaker_event(folder):
    told("nothing-yet")
    ours = console(folder, "2")
    theirs = Screen(["crm_mon", "-A"], folder, lines=60)
    measure.when(30, (ours, "nothing-yet"), (theirs, "nothing-yet"))
    quiet = one_by_one([theirs, ours], [6.5] * 3)
    steady = one_by_one([theirs, ours], [3] * 7)
    event_row("event to screen, Pacemaker, quiet before", *quiet, 100)
    event_row("event to screen, Pacemaker, a small change every 3 s", steady[0][1:], steady[1][1:], 100)
    ours.close()
    theirs.close("\x03")


def corosync_event(folder):
    ours = console(folder, "5")
    took = []
    for votes in (5, 3, 5, 3, 5, 3):
        measure.drain(1.3, [ours])
        began = time.perf_counter()
        subprocess.run(["corosync-quorumtool", "-e", str(votes)], check=False, stdout=subprocess.DEVNULL)
        at, = measure.when(10, (ours, rf"expected votes changed to {votes}\b"))
        took.append((at - began) * 1000)
    limit("event to screen, corosync with its helper", statistics.median(took), 300, "ms", f", the longest {max(took):.0f}")
    ours.close()


def haproxy_event(folder):
    """What is left of hatop's interval of 3 s is chance, so it is looked at often enough."""
    overview, ours = console(folder, "1"), console(folder, "4")
    screens = [(overview, r"\bweb \(backend\) +\S MAINT\b"), (ours, r"\bMAINT\b")]
    if shutil.which("hatop"):
        screens.append((Screen(["hatop", "-s", HAPROXY_SOCKET], folder, lines=60), r"\bMAINT\b"))
    took = [[] for _ in screens]
    chance = random.Random(7)
    measure.drain(4, [screen for screen, _ in screens])
    for _ in range(4):
        measure.drain(chance.uniform(3, 6), [screen for screen, _ in screens])
        began = time.perf_counter()
        haproxy("set server web/node1 state maint")
        for times, at in zip(took, measure.when(20, *screens)):
            times.append((at - began) * 1000)
        haproxy("set server web/node1 state ready")
        measure.when(20, *((screen, rf"(?s)\A(?!.*{pattern})") for screen, pattern in screens))
    peer = f"hatop {max(took[2]):.0f} ms, " if len(screens) > 2 else ""
    row("HAProxy's change to the overview, the longest of 4", f"{peer}limit 2,000 ms", f"{max(took[0]):.0f} ms", f"{max(took[0]) / 2000:.2f}",
        max(took[0]) <= 2000)
    row("HAProxy's change to its view, the longest of 4", f"{peer}limit 1,000 ms", f"{max(took[1]):.0f} ms", f"{max(took[1]) / 1000:.2f}",
        max(took[1]) <= 1000)
    for screen, _ in screens:
        screen.close()


def settle(shown):
    """Until what comes with a start is over: the scheduler is asked what the loss of each node would stop, and rests between two."""
    spent, quiet_s, end = -1, 0, time.perf_counter() + 180
    while quiet_s < 20 and time.perf_counter() < end:
        measure.drain(5, shown.values())
        now = measure.own_cpu_ms(shown["holter"].child.pid)[1]
        quiet_s = quiet_s + 5 if now == spent else 0
        spent = now


def idle(folder):
    """All of them at once, for the same minute."""
    kinds = {"holter": [HOLTER], "crm_mon": ["crm_mon"], "hatop": ["hatop", "-s", HAPROXY_SOCKET], "htop": ["htop"]}
    shown = {name: Terminal(argv, measure.environment(folder)) for name, argv in kinds.items() if name == "holter" or shutil.which(argv[0])}
    settle(shown)
    before = {name: (measure.cpu_ms(one.child.pid), one.bytes) for name, one in shown.items()}
    measure.drain(IDLE_S, shown.values())
    cost, sent = {}, {}
    for name, one in shown.items():
        cost[name] = (measure.cpu_ms(one.child.pid) - before[name][0]) / IDLE_S / 10
        sent[name] = (one.bytes - before[name][1]) / IDLE_S
    peers = [name for name in shown if name != "holter"]
    row(f"idle for {IDLE_S} s, processor, with the programs that it starts", ", ".join(f"{name} {cost[name]:.2f} %" for name in peers),
        f"{cost['holter']:.2f} %", f"{cost['holter'] / 0.3:.2f} (at most 0.3 %)", cost["holter"] <= 0.3)
    row(f"idle for {IDLE_S} s, to the terminal", ", ".join(f"{name} {sent[name]:.0f} B/s" for name in peers), f"{sent['holter']:.0f} B/s",
        f"{sent['holter'] / 40:.2f} (at most 40 B/s)", sent["holter"] <= 40)
    for field, what, most in (("RssAnon", "private", 5), ("VmRSS", "resident", 18)):
        mine = measure.memory_mib(shown["holter"].child.pid, field)
        row(f"memory, {what}", ", ".join(f"{name} {measure.memory_mib(shown[name].child.pid, field):.1f} MiB" for name in peers),
            f"{mine:.1f} MiB", f"{mine / most:.2f} (at most {most} MiB)", mine <= most)
    for name, one in shown.items():
        one.close("\x03" if name == "crm_mon" else "q")


def burst(screens, changes, seconds, word):
    """So many changes, each by a command, and one more. When that was started, and when holter showed it."""
    begun = time.perf_counter()
    running = []
    for i in range(changes - 1):
        running.append(tell(f"{i:08}")[1])
        while len(running) > AT_ONCE:
            running.pop(0).wait()
        measure.drain(max(0.001, begun + (i + 1) * seconds / changes - time.perf_counter()), screens)
    for command in running:
        command.wait()
    began, last = tell(word)
    last.wait()
    at, = measure.when(20, (screens[0], word))
    return began, at


def busy(folder):
    """500 changes in 10 s, and some shorter bursts of the same density, each of which has a last state. crm_mon looks on beside holter."""
    changes, seconds = 500, 10
    told("nothing-yet")
    ours = console(folder, "2")
    theirs = Screen(["crm_mon", "-A"], folder, lines=60)
    screens = [ours, theirs]
    measure.when(30, (ours, "nothing-yet"), (theirs, "nothing-yet"))
    measure.drain(WARM_UP_S, screens)
    before = [measure.cpu_ms(one.child.pid) for one in (theirs, ours)]
    begun = time.perf_counter()
    began, at = burst(screens, changes, seconds, WORDS[1])
    took = [(at - began) * 1000]
    measure.drain(2, screens)
    spent = time.perf_counter() - begun
    costs = [(measure.cpu_ms(one.child.pid) - was) / spent / 10 for one, was in zip((theirs, ours), before)]
    row(f"busy: {changes} changes in {began - begun:.1f} s, processor", f"crm_mon {costs[0]:.1f} %", f"{costs[1]:.1f} % with the programs that it starts",
        f"{costs[1] - costs[0]:+.1f} % (at most +15 %)", costs[1] - costs[0] <= 15)
    row("busy: the same as a ratio", f"crm_mon {costs[0]:.1f} %", f"{costs[1]:.1f} %", f"{costs[1] / costs[0]:.2f} (at most 2)", costs[1] <= 2 * costs[0])
    for i in range(6):
        began, at = burst(screens, changes // 5, seconds / 5, WORDS[i % 2])
        took.append((at - began) * 1000)
    limit(f"busy: the last state on the screen, from its command, {len(took)} times", statistics.median(took), 300, "ms",
          f" (the longest {max(took):.0f})")
    ours.close()
    theirs.close("\x03")


def against_release(folder):
    """A live check and a burst of changes, with the release and with this build."""
    release = bench_release.build()
    if release is None:
        return
    sides = [(f"{release}/holter", f"{folder}/release"), (HOLTER, f"{folder}/this")]

    def check_ms(holter, directory):
        start = time.perf_counter()
        measure.run_quietly([holter, "check", "--corosync=off", "--haproxy=off"], measure.environment(directory))
        return (time.perf_counter() - start) * 1000

    bench_release.compare("check of a live cluster", "ms", [[check_ms(*side) for side in sides] for _ in range(3 * ROUNDS)])
    told("nothing-yet")
    screens = [console(directory, "2", holter=holter) for holter, directory in sides]
    measure.when(30, *((screen, "nothing-yet") for screen in screens))
    measure.drain(WARM_UP_S, screens)
    pairs = []
    for i in range(3):
        before = [measure.cpu_ms(screen.child.pid) for screen in screens]
        burst(screens, 500, 10, WORDS[i % 2])
        measure.drain(2, screens)
        pairs.append([measure.cpu_ms(screen.child.pid) - was for screen, was in zip(screens, before)])
    bench_release.compare("a console during 500 changes, CPU", "ms", pairs)


# The idle minute is first: what has just happened is shown with an age that counts seconds.
MEASURES = [idle, snapshot, preview, pacemaker_event, corosync_event, haproxy_event, busy, against_release]


def inside(names):
    with tempfile.TemporaryDirectory() as folder:
        measure.run_each(MEASURES, names, folder)
    return 1 if measure.failed else 0


def main():
    if sys.argv[1:2] == ["--inside"]:
        return inside(sys.argv[2:])
    if not sys.argv[1:] or "against_release" in sys.argv:
        bench_release.build()  # here, so that the compiler does not run on a node
    lab = [LAB, "--id", f"bench-{os.getpid()}"]
    up = subprocess.run([*lab, "up", "--owner", str(os.getpid())], capture_output=True, text=True, check=False)
    if up.returncode != 0:
        skip("all that needs the lab", up.stderr.strip().replace("\n", " ") or "it failed to start")
        return 0 if up.returncode == 77 else 1
    try:
        # Beside the cluster's start nothing of it is measured.
        subprocess.run([*lab, "wait", "settled"], check=False)
        return subprocess.run([*lab, "exec", "node1", "env", f"HOLTER_BUILDDIR={measure.BUILD}", f"HOLTER_SRCDIR={measure.SOURCE}",
                               sys.executable, os.path.realpath(__file__), "--inside", *sys.argv[1:]], check=False).returncode
    finally:
        subprocess.run([*lab, "down"], check=False, stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    sys.exit(main())
