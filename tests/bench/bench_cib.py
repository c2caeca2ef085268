#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""From a notification of Pacemaker's CIB manager to the bytes on the terminal, on large clusters that are invented: the console
and its helper are the real ones, and in place of the CIB manager is tests/support/cib_manager.c. Beside it crm_mon reads the
same CIB.

HOLTER_BUILDDIR names the build folder. usage: bench_cib.py [SIZE]..."""

import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import measure  # noqa: E402
from measure import HOLTER, Screen, row, skip  # noqa: E402

HELPER = os.path.join(measure.BUILD, "tests", "support", "holter-cib-watch")
ROUNDS = int(os.environ.get("HOLTER_BENCH_ROUNDS", "7"))
PEER_ROUNDS = 3  # crm_mon takes seconds, so it runs only once unless a limit depends on it

# How long it may take, and how many times quicker than crm_mon it is at least.
LIMITS = {"16x500": (60, 20), "32x2000": (100, 0)}

# The first node becomes standby, and is online again.
NODE = '<node id="1" uname="node000"><instance_attributes id="bench">{}</instance_attributes></node>'
PAIR = '<nvpair id="bench-standby" name="standby" value="{}"/>'
SHOWN = {"on": r"\bnode000 +standby\b", "off": r"\bnode000 +online\b"}

# The last monitor of what runs there, which was run again.
ENTRY = "/cib/status/node_state[@id='1']/lrm[@id='1']/lrm_resources/lrm_resource[@id='rsc00000']"
MONITOR = re.compile(r'<lrm_rsc_op id="rsc00000_monitor_10000".*?/>')


class Cib:
    """A CIB of which two things change at once: whether a node is standby, and when an operation's result last changed."""

    def __init__(self, folder, size):
        self.path, self.message, self.changes = (os.path.join(folder, name) for name in ("cib", "message", "changes"))
        measure.write_document(self.path, "probed-cib", size)
        with open(self.path, encoding="ascii") as file:
            text = file.read()
        head, tail = text.split('<node id="1" uname="node000"/>')
        monitor = MONITOR.search(tail)
        self.parts = (head, tail[:monitor.start()], tail[monitor.end():])
        self.monitor = monitor[0]
        self.version = 0
        self.write("off")
        os.mkfifo(self.changes)

    def write(self, standby):
        """The whole CIB, for who reads it."""
        self.version += 1
        self.monitor = re.sub(r'last-rc-change="\d+"', f'last-rc-change="{1795566126 + self.version}"', self.monitor)
        head = self.parts[0].replace('num_updates="0"', f'num_updates="{self.version}"', 1)
        with open(self.path + ".new", "w", encoding="ascii") as file:
            file.write(head + NODE.format(PAIR.format(standby)) + self.parts[1] + self.monitor + self.parts[2])
        os.rename(self.path + ".new", self.path)

    def change(self, standby):
        """The same as a notification. When it was told."""
        self.write(standby)
        versions = "".join(f'<{name} admin_epoch="0" epoch="1" num_updates="{number}"/>'
                           for name, number in (("source", self.version - 1), ("target", self.version)))
        root = re.search(r"<cib [^>]*", self.parts[0])[0].replace('num_updates="0"', f'num_updates="{self.version}"')
        paths = {"/cib": root + "/>", f"{ENTRY}/lrm_rsc_op[@id='rsc00000_monitor_10000']": self.monitor,
                 "/cib/configuration/nodes/node[@id='1']/instance_attributes[@id='bench']/nvpair[@id='bench-standby']": PAIR.format(standby)}
        changes = "".join(f'<change operation="modify" path="{path}"><change-result>{result}</change-result></change>'
                          for path, result in paths.items())
        with open(self.message, "w", encoding="ascii") as file:
            file.write(f'<notify><cib_update_result><diff format="2"><version>{versions}</version>{changes}</diff></cib_update_result></notify>')
        with open(self.changes, "w", encoding="ascii") as fifo:
            began = time.perf_counter()
            fifo.write(self.message + "\n")
        return began


def crm_mon(cib):
    began = time.perf_counter()
    subprocess.run(["crm_mon", "-1", "--output-as=xml"], env=dict(os.environ, CIB_file=cib.path), stdout=subprocess.DEVNULL,
                   stderr=subprocess.DEVNULL, check=True)
    return (time.perf_counter() - began) * 1000


def rest(screen):
    """Until crm_mon, which runs behind each change, has ended, and what it said is shown."""
    end = time.perf_counter() + 60
    quiet = 0
    while quiet < 3 and time.perf_counter() < end:
        measure.drain(0.5, [screen])
        quiet = 0 if any(name_of(pid) == "crm_mon" for pid in measure.family(screen.child.pid)) else quiet + 1


def name_of(pid):
    try:
        with open(f"/proc/{pid}/comm", encoding="utf-8") as file:
            return file.read().strip()
    except OSError:
        return ""


def bench(size, folder):
    cib = Cib(folder, size)
    os.environ.update(CIB_file=cib.path, HOLTER_TEST_CHANGES=cib.changes)
    config = os.path.join(folder, "conf")
    with open(config, "w", encoding="utf-8") as file:
        file.write(f'cluster big {{\n pacemaker = "local"\n corosync = "off"\n haproxy = "off"\n helper-path = "{HELPER}"\n}}\n')
    screen = Screen([HOLTER, f"--config={config}", "--cluster=big", "--timeout=300s"], folder, lines=60)
    screen.see("(Pacemaker|holter .*) live", 300)
    screen.keys("2")
    screen.see(SHOWN["off"], 120)
    most, times = LIMITS.get(size, (100, 0))
    ours, theirs = [], []
    for i in range(ROUNDS):
        rest(screen)
        if i < (PEER_ROUNDS if times else 1):
            theirs.append(crm_mon(cib))
        standby = ("on", "off")[i % 2]
        began = cib.change(standby)
        at, = measure.when(60, (screen, SHOWN[standby]))
        ours.append((at - began) * 1000)
    screen.close()
    peer, mine = statistics.median(theirs), statistics.median(ours)
    wanted = f"at most {most} ms" + (f", {times} times quicker" if times else "")
    row(f"from the CIB's notification to the screen, {size}", f"crm_mon {peer:.0f} ms", f"{mine:.1f} ms, the longest {max(ours):.0f}",
        f"{peer / mine:.0f} times quicker ({wanted})", mine <= most and peer >= times * mine)


def main():
    if not os.path.exists(HELPER) or not shutil.which("crm_mon"):
        skip("from the CIB's notification to the screen", "Pacemaker is not installed")
        return 0
    for size in sys.argv[1:] or LIMITS:
        with tempfile.TemporaryDirectory() as folder:
            try:
                bench(size, folder)
            except (AssertionError, subprocess.CalledProcessError) as error:
                print(error, file=sys.stderr)
                measure.fail(f"from the CIB's notification to the screen, {size}", "not measured")
    return 1 if measure.failed else 0


if __name__ == "__main__":
    sys.exit(main())
