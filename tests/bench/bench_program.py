#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the whole program costs without a cluster, beside its peer or its limit in the same run: the first frame, a
snapshot beside crm_mon, memory for a large document, keys in a terminal, the refresh of a large HAProxy beside hatop's,
the metrics of a large site, 100 clusters on a wall, 100 MB of logs.

HOLTER_BUILDDIR names the build folder. usage: bench_program.py [MEASURE]..."""

import bz2
import contextlib
import glob
import importlib.machinery
import importlib.util
import itertools
import os
import random
import re
import resource
import shutil
import socketserver
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request

sys.dont_write_bytecode = True
import measure  # noqa: E402
from measure import HOLTER, Terminal, limit, row, share, skip  # noqa: E402

ROUNDS = int(os.environ.get("HOLTER_BENCH_ROUNDS", "21"))
HATOP = shutil.which("hatop")
# What a terminal has got when no more has come for so long.
GAP = 0.008


def run_ms(argv, env):
    start = time.perf_counter()
    measure.run_quietly(argv, env)
    return (time.perf_counter() - start) * 1000


def first_frame(folder):
    """From exec to the last byte of the first frame, with no source that answers."""
    took = []
    for _ in range(ROUNDS):
        console = Terminal([HOLTER, "--pacemaker=exec:sleep 60", "--corosync=off", "--haproxy=off"], measure.environment(folder))
        took.append((console.burst(10, GAP) - console.began) * 1000)
        console.close()
    limit("first frame on a pty, from exec", statistics.median(took), 30, "ms")


def snapshot(folder):
    cib = f"{folder}/cib.xml"
    if shutil.which("crm_mon") is None:
        skip("snapshot of a CIB file", "there is no crm_mon")
        return
    shutil.copy(os.path.join(measure.SOURCE, "src", "cli", "demo", "demo_cib.xml"), cib)
    env = dict(measure.environment(folder), CIB_file=cib)
    peer, ours = [], []
    for _ in range(ROUNDS):
        peer.append(run_ms(["crm_mon", "-1", "--output-as=xml"], env))
        ours.append(run_ms([HOLTER, "snapshot", f"--pacemaker=cib:{cib}", "--corosync=off", "--haproxy=off"], env))
    theirs, mine = statistics.median(peer), statistics.median(ours)
    row("snapshot of a CIB file", f"`crm_mon -1` {theirs:.1f} ms", f"{mine:.1f} ms", f"{mine - theirs:+.1f} ms")


def memory(folder):
    path = f"{folder}/128x20000.xml"
    size = os.path.getsize(path) / 1e6
    with open(os.devnull, "w", encoding="utf-8") as null:
        child = subprocess.Popen([HOLTER, "snapshot", f"--pacemaker=file:{path}"], stdout=null, stderr=null)
        _, _, usage = os.wait4(child.pid, 0)
    limit(f"peak memory, snapshot of {size:.1f} MB of XML", usage.ru_maxrss / 1024, 48, "MiB")


def key_ms(console, key):
    before = time.perf_counter()
    console.keys(key)
    last = console.burst(1, GAP)
    return None if last is None else (last - before) * 1000


WALK = "jjjjkkkkjjjj\x1b[6~\x1b[6~\x1b[5~Gkkkgjjjj"


def keys_of(text):
    keys = []
    while text:
        length = 4 if text.startswith("\x1b[") else 1
        keys.append(text[:length])
        text = text[length:]
    return keys


def press(console, keys, chance):
    """The time of each key that changed something; they come at any time of a second, as a person's do."""
    took = []
    for key in keys:
        console.drain(chance.uniform(0.017, 0.05))
        ms = key_ms(console, key)
        if ms is not None:
            took.append(ms)
    return took


def keys(folder):
    """In a terminal, from the key to the last byte of the frame. Reading: each round of keys begins with one that reads
    everything again, and ends before all that is joined."""
    sources = [f"--pacemaker=exec:cat {folder}/128x20000.xml", "--corosync=off", f"--haproxy=lb=exec:cat {folder}/20000.csv"]
    console = Terminal([HOLTER, *sources, "--interval=60s"], measure.environment(folder), 200, 60)
    chance = random.Random(1)
    console.drain(2)
    quiet, reading = [], []
    for view in "3432":
        console.keys(view)
        console.drain(0.3)
        quiet += press(console, keys_of(WALK), chance)
    for view in "34343434":
        console.keys(view)
        console.drain(0.3)
        for _ in range(4):
            console.keys("r")
            reading += press(console, "jjjk", chance)
        console.drain(0.4)
    limit(f"from key to screen on a pty, 128x20000, {len(quiet)} keys, 95 of 100", share(quiet, 95), 5, "ms",
          f" (median {statistics.median(quiet):.1f})")
    limit(f"the same keys while a new status is read, {len(reading)} keys", share(reading, 95), 5, "ms",
          f" (median {statistics.median(reading):.1f})")
    row("peak memory of this console, with 20,000 servers", "", f"{measure.memory_mib(console.child.pid, 'VmHWM'):.0f} MiB")
    console.close()


def console_memory(folder):
    """One that holds the old and builds the new."""
    console = Terminal([HOLTER, f"--pacemaker=exec:cat {folder}/128x20000.xml", "--corosync=off", "--haproxy=off", "--interval=1s"],
                       measure.environment(folder))
    console.drain(4)
    limit("peak memory, console on 14.6 MB of XML, with the old and the new status", measure.memory_mib(console.child.pid, "VmHWM"), 64, "MiB")
    console.close()


def databases(folder):
    """A key in the view of applications, where all 20,000 resources are databases, and what the console takes for them."""
    with open(f"{folder}/128x20000.xml", encoding="utf-8") as file:
        status = re.sub(r'resource_agent="[^"]*"', 'resource_agent="ocf:heartbeat:pgsql"', file.read())
    with open(f"{folder}/databases.xml", "w", encoding="utf-8") as file:
        file.write(status)
    console = Terminal([HOLTER, f"--pacemaker=exec:cat {folder}/databases.xml", "--corosync=off", "--haproxy=off", "--interval=60s"],
                       measure.environment(folder), 200, 60)
    console.drain(4)
    console.keys("8")
    console.drain(1)
    took = press(console, keys_of(WALK + "s"), random.Random(1))
    limit(f"from key to screen, 20,000 databases, {len(took)} keys, 95 of 100", share(took, 95), 5, "ms",
          f" (median {statistics.median(took):.1f})")
    limit("peak memory, console on 128 nodes with 20,000 databases", measure.memory_mib(console.child.pid, "VmHWM"), 64, "MiB")
    console.close()


def beyond_limits(folder):
    """A log and a status that are too large are refused at once, with the limit."""
    os.mkdir(f"{folder}/large-logs")
    for what, path, size, words in (
            ("a log of 1 GB", f"{folder}/large-logs/messages", 10 ** 9, ["events", f"{folder}/large-logs"]),
            ("a status of 100 MB", f"{folder}/large.xml", 10 ** 8, ["check", f"--pacemaker=file:{folder}/large.xml"])):
        with open(path, "wb") as file:
            file.truncate(size)
        began = time.perf_counter()
        done = subprocess.run([HOLTER, *words], capture_output=True, text=True, env=measure.environment(folder), check=False)
        took = (time.perf_counter() - began) * 1000
        told = re.search(r"\d+ MiB", done.stdout + done.stderr)
        assert told is not None and done.returncode != 0, f"{what} is not refused with its limit"
        row(f"{what} is refused", "limit 1000 ms", f"{took:.0f} ms", f"the limit is {told[0]}", took <= 1000)


def hatop_module():
    loader = importlib.machinery.SourceFileLoader("hatop", HATOP)
    module = importlib.util.module_from_spec(importlib.util.spec_from_loader("hatop", loader))
    loader.exec_module(module)
    return module


def hatop_parser(folder):
    """On what hatop can read, 1,000 lines and of each the columns of HAProxy 1.4; and on these lines as HAProxy 2.6 writes
    them, of which hatop passes over the rest."""
    if HATOP is None:
        skip("HAProxy, 960 servers, to the model", "hatop is not installed")
        return
    hatop = hatop_module()
    path = f"{folder}/960.csv"
    measure.write_document(path, "statistics", "960")
    with open(path, encoding="utf-8") as file:
        whole = file.read().split("\n")
    read = [",".join(line.split(",")[:hatop.HAPROXY_STAT_NUMFIELDS] + [""]) if line else line for line in whole]
    tool = os.path.join(measure.BUILD, "tests", "bench", "bench_haproxy")
    for lines, columns, least in ((read, "the 52 columns that hatop reads", 20), (whole, "all 128 columns", 0)):
        with open(path, "w", encoding="utf-8") as file:
            file.write("\n".join(lines))
        theirs, ours = [], []
        for _ in range(3):
            ours.append(float(subprocess.run([tool, path], capture_output=True, text=True, check=True).stdout))
            for _ in range(ROUNDS):
                start = time.process_time()
                hatop.parse_stat(lines)
                theirs.append((time.process_time() - start) * 1000)
        peer, mine = statistics.median(theirs), statistics.median(ours)
        row(f"HAProxy, 960 servers, {columns}", f"hatop's parser {peer:.1f} ms", f"{mine:.2f} ms",
            f"{peer / mine:.1f} times quicker" + (f" (at least {least})" if least else ""), peer >= least * mine)


INFO = """Name: HAProxy
Version: 2.6.12
Release_date: 2026/10/17
Node: bench
Nbproc: 1
Process_num: 1
Pid: 4711
Uptime: 0d 1h00m00s
Maxconn: 20000
CurrConns: 3
Maxpipes: 0
PipesUsed: 0
PipesFree: 0
Tasks: 30
Run_queue: 1
node: bench
description:

"""


class Balancer(socketserver.ThreadingUnixStreamServer):
    """The socket of a HAProxy that always says the same; counts how often it was asked by each kind of client."""

    daemon_threads = True

    def __init__(self, path, table, delay_s=0):
        super().__init__(path, Answer)
        self.table = table
        self.delay_s = delay_s
        self.asked_at = []
        self.asked = {"hatop": 0, "holter": 0}
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Answer(socketserver.StreamRequestHandler):
    def handle(self):
        prompting = False
        with contextlib.suppress(ConnectionError):
            while line := self.rfile.readline():
                for command in line.decode().strip().split(";"):
                    prompting = self.answer(command.strip(), prompting)
                if not prompting:
                    return

    def answer(self, command, prompting):
        if command == "prompt":
            prompting = True
        elif command.startswith("show stat"):
            self.server.asked["hatop" if prompting else "holter"] += 1
            self.server.asked_at.append(time.perf_counter())
            time.sleep(self.server.delay_s)
            self.wfile.write(self.server.table)
        elif command.startswith("show info"):
            self.wfile.write(INFO.encode())
        if prompting:
            self.wfile.write(b"\n> ")
        return prompting


def hatop_refresh(folder):
    """What a refresh of the screen costs, on the processor; hatop reads its first 1,000 lines."""
    what = "refresh of a HAProxy with 5,000 servers"
    if HATOP is None:
        skip(what, "hatop is not installed")
        return
    path = f"{folder}/5000.csv"
    measure.write_document(path, "statistics", "5000")
    with open(path, "rb") as file:
        balancer = Balancer(f"{folder}/haproxy.sock", file.read())
    theirs = Terminal([HATOP, "-s", f"{folder}/haproxy.sock", "-i", "1"], measure.environment(folder))
    ours = Terminal([HOLTER, "--pacemaker=off", "--corosync=off", f"--haproxy=lb=unix:{folder}/haproxy.sock", "--interval=1s"],
                    measure.environment(folder))
    measure.drain(2, [theirs, ours])
    ours.keys("4")
    measure.drain(1, [theirs, ours])
    before = [(balancer.asked[name], measure.cpu_ms(one.child.pid)) for name, one in (("hatop", theirs), ("holter", ours))]
    measure.drain(15, [theirs, ours])
    after = [(balancer.asked[name], measure.cpu_ms(one.child.pid)) for name, one in (("hatop", theirs), ("holter", ours))]
    costs = [(b[1] - a[1]) / max(1, b[0] - a[0]) for a, b in zip(before, after)]
    times = [b[0] - a[0] for a, b in zip(before, after)]
    theirs.close()
    ours.close()
    balancer.shutdown()
    assert times[1] > 0, "holter did not poll"
    row(what, f"hatop {costs[0]:.1f} ms of CPU, the first 1,000 lines ({times[0]} times)",
        f"{costs[1]:.1f} ms of CPU, all of them ({times[1]} times)", f"{costs[1] / costs[0]:.2f}", costs[1] <= costs[0])


def small_backends(folder, count):
    """The statistics of so many backends with three servers each."""
    measure.write_document(f"{folder}/3.csv", "statistics", "3")
    with open(f"{folder}/3.csv", encoding="ascii") as file:
        header, *rows = (line.split(",") for line in file.read().strip().split("\n"))
    iid = header.index("iid")
    rows = [[f"backend-{i}", *cells[1:iid], str(i + 2), *cells[iid + 1:]] for i in range(count) for cells in rows]
    return "".join(",".join(cells) + "\n" for cells in [header, *rows, []]).encode()


def scrape(url, encoding):
    """Returns the page's tag, which is the same for all encodings, and its size in MB."""
    request = urllib.request.Request(url, headers={"Accept-Encoding": encoding})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
        return response.headers["ETag"].split("-")[0], len(response.read()) / 1e6


def large_site(folder):
    """`holter serve` and a HAProxy with 6,000 servers, whose host is so busy that each answer takes a second."""
    balancer = Balancer(f"{folder}/large-site.sock", small_backends(folder, 2000), delay_s=1)
    service = Terminal([HOLTER, "serve", "--listen=127.0.0.1:0", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=unix:{folder}/large-site.sock"],
                       measure.environment(folder))
    url = re.search(rb"http://\S+/", service.read(10))[0].decode() + "metrics"
    costs, sizes, tags = {"identity": [], "gzip": []}, {}, set()
    deadline = time.perf_counter() + 600
    while len(tags) < 6:
        # A scrape begins with a poll, so that the join of the last one does not count.
        polls = max(len(balancer.asked_at), 1)
        while len(balancer.asked_at) <= polls:
            assert time.perf_counter() < deadline, "holter has no new metrics"
            service.drain(0.05)
        encoding = min(costs, key=lambda one: len(costs[one]))
        before = measure.cpu_ms(service.child.pid)
        tag, sizes[encoding] = scrape(url, encoding)
        if tag not in tags:  # or else it was cached
            costs[encoding].append(measure.cpu_ms(service.child.pid) - before)
        tags.add(tag)
    service.child.terminate()
    service.close()
    balancer.shutdown()
    for encoding, what in ("identity", ""), ("gzip", " with gzip"):
        limit(f"/metrics of 6,000 servers{what}, {sizes[encoding]:.1f} MB", statistics.median(costs[encoding]), 300, "ms of CPU")
    limit("time between its polls, the longest", max(b - a for a, b in zip(balancer.asked_at, balancer.asked_at[1:])), 5, "s")


def wall(folder):
    """100 clusters of 16x500 on one wall, each read every 10 s."""
    with open(f"{folder}/wall.conf", "w", encoding="utf-8") as out:
        for i in range(100):
            out.write(f'cluster "c{i:03}" {{\n  pacemaker = "exec:cat {folder}/16x500.xml"\n  corosync = "off"\n  haproxy = {{ "off" }}\n}}\n')
    shown = Terminal([HOLTER, "wall", f"--config={folder}/wall.conf", "--interval=10s"], measure.environment(folder), 200, 60)
    # All of them are read at about the same time: from between two rounds to between two others.
    shown.drain(15)
    before = measure.cpu_ms(shown.child.pid)
    began = time.perf_counter()
    shown.drain(30)
    cost = (measure.cpu_ms(shown.child.pid) - before) / (time.perf_counter() - began) / 10
    assert shown.child.poll() is None, "the wall exited"
    row("wall of 100 clusters of 16x500, all read every 10 s", "", f"{cost:.1f} % of a core, {measure.memory_mib(shown.child.pid, 'VmRSS'):.0f} MiB")
    shown.close()


def many(folder):
    """1,000 clusters of three nodes that are all well: what each takes of memory, and each key of the processor."""
    count, keys = 1000, 200
    with open(os.path.join(measure.SOURCE, "tests", "fixtures", "lab", "healthy", "crm_mon.xml"), encoding="utf-8") as file:
        status = re.sub(r'(<last_update time=)"[^"]*"', time.strftime(r'\1"%a %b %e %H:%M:%S %Y"', time.gmtime()), file.read())
    with open(f"{folder}/calm.xml", "w", encoding="utf-8") as out:
        out.write(re.sub(r'(last_updated=)"[^"]*"', time.strftime(r'\1"%Y-%m-%d %H:%M:%SZ"', time.gmtime()), status))
    with open(f"{folder}/many.conf", "w", encoding="utf-8") as out:
        for i in range(count):
            out.write(f'cluster "c{i:03}" {{\n  pacemaker = "file:{folder}/calm.xml"\n  labels = {{"site:s{i % 8}"}}\n}}\n')
    for name, argv, begin, key in (("wall", ["wall"], "", "?"), ("console, all in a list", [], "0", "j")):
        shown = measure.Screen([HOLTER, *argv, f"--config={folder}/many.conf", "--interval=600s", "--timeout=60s"], folder, 200, 60)
        shown.keys(begin)
        shown.see(r"1000 (OK|WELL)|OK +all 1000 clusters", 60)
        # The cluster that was read last is selected, and at the end of the list a key draws nothing.
        shown.keys("!g" if begin else "")
        shown.drain(3)
        limit(f"{count} clusters, {name}: memory for each", measure.memory_mib(shown.child.pid, "VmRSS") * 1024 / count, 200, "KiB")
        before = measure.cpu_ms(shown.child.pid)
        for _ in range(keys):
            shown.keys(key)
            shown.burst(5, GAP)
        limit(f"{count} clusters, {name}: a key", (measure.cpu_ms(shown.child.pid) - before) / keys, 5, "ms of the processor")
        shown.close()


def preview(folder):
    """What a command would do: on the CIB of the lab."""
    cib = os.path.join(measure.SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml")
    if shutil.which("crm_simulate") is None:
        skip("preview of a command", "there is no crm_simulate")
        return
    measure.previews(folder, ROUNDS // 3, "CIB of the lab", f"--pacemaker=cib:{cib}", "--corosync=off", "--haproxy=off")


def saved_inputs(folder):
    """What happened, from what the scheduler has kept: 500 CIBs of three nodes, in each of which something else is standing by."""
    what = "500 saved scheduler inputs of 3 nodes, as .bz2"
    if shutil.which("crm_mon") is None:
        skip(what, "there is no crm_mon")
        return
    with open(os.path.join(measure.SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml"), encoding="utf-8") as file:
        cib = file.read()
    inputs = f"{folder}/pengine"
    os.mkdir(inputs)
    for i in range(500):
        standby = f'<nvpair id="standby" name="standby" value="{"on" if i % 2 else "off"}"/>'
        node = f'<node id="1" uname="node1"><instance_attributes id="i">{standby}</instance_attributes>'
        text = re.sub(r'<node id="1" uname="node1"(/?)>', lambda found: node + ("</node>" if found[1] else ""), cib, count=1)
        text = re.sub(r"<cib ", f'<cib execution-date="{1797750000 + 60 * i}" ', text, count=1)
        text = re.sub(r' epoch="\d+"', f' epoch="{100 + i}"', text, count=1)
        with bz2.open(f"{inputs}/pe-input-{i}.bz2", "wt", encoding="utf-8") as file:
            file.write(text)
    rounds = [(500 * run_ms(["crm_mon", "-1"], dict(os.environ, CIB_file=f"{inputs}/pe-input-{i}.bz2")),
               run_ms([HOLTER, "events", inputs], measure.environment(folder))) for i in range(ROUNDS)]
    peer, ours = (statistics.median(times) for times in zip(*rounds))
    ratio = statistics.median(theirs / mine for theirs, mine in rounds)
    row(what, f"500 times one crm_mon {peer / 1000:.1f} s", f"{ours / 1000:.2f} s", f"{ratio:.0f} times quicker (at least 50)", ratio >= 50)


# What a machine of a cluster logs on an ordinary day.
LOG = (
    "sshd[812]: Accepted publickey for ada from 192.0.2.7 port 50022 ssh2: ED25519 SHA256:Ab7",
    "systemd[1]: Started session-{0}.scope - Session {0} of User ada.",
    'haproxy[99]: 192.0.2.{0}:41234 [23/Dec/2026:02:14:07.123] www~ shop/web1 0/0/1/12/13 200 5120 - - ---- 24/24/3/1/0 0/0 "GET /{0} HTTP/1.1"',
    "pacemaker-controld[8]: notice: State transition S_IDLE -> S_POLICY_ENGINE",
    "pacemaker-schedulerd[7]: notice: Calculated transition {0}, saving inputs in /var/lib/pacemaker/pengine/pe-input-{0}.bz2",
    "CRON[3141]: (root) CMD (command -v debian-sa1 > /dev/null && debian-sa1 1 1)",
    "postgres[4100]: [{0}-1] LOG:  checkpoint complete: wrote {0} buffers (0.1%); 0 WAL file(s) added, 0 removed",
    'kernel: [12345.{0:03}] audit: type=1400 audit(1797990847.123:77): apparmor="ALLOWED" operation="open" profile="shop"',
)


def write_log(path, size):
    with open(path, "w", encoding="ascii") as log:
        for i in itertools.count():
            second = i // 10
            if log.write(f"2026-12-{20 + second // 86400}T{second // 3600 % 24:02}:{second // 60 % 60:02}:{second % 60:02}.{i % 10}00000+00:00 mars "
                         + LOG[i % len(LOG)].format(i % 250) + "\n") and log.tell() >= size:
                return


def used_s(argv, env):
    """The processor's time, which depends less on what else runs."""
    took = []
    for _ in range(3):
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        measure.run_quietly(argv, env)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        took.append(after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)
    return statistics.median(took)


def logs(folder):
    """Beside a search for the same words."""
    os.mkdir(f"{folder}/logs")
    write_log(f"{folder}/logs/syslog", 100_000_000)
    with open(f"{folder}/words", "w", encoding="ascii") as words:
        for path in glob.glob(f"{measure.SOURCE}/messages/*.messages"):
            with open(path, encoding="utf-8") as rows:
                words.writelines(max(re.split(r"\{[^}]*\}", line[6:].rstrip()), key=len) + "\n" for line in rows if line.startswith("text: "))
    # Without a reader grep stops at the first line.
    peer = ["sh", "-c", f"grep --ignore-case --fixed-strings --file={folder}/words {folder}/logs/syslog | wc"]
    env = dict(measure.environment(folder), LC_ALL="C")
    theirs = used_s(peer, env)
    for command, most in ("explain", 1), ("events", 2.5):
        ours = used_s([HOLTER, command, f"{folder}/logs" + "/syslog" * (command == "explain")], env)
        row(f"`holter {command}` of 100 MB of logs, processor", f"`grep` for the words of the catalogue {theirs:.2f} s", f"{ours:.2f} s",
            f"{ours / theirs:.1f} times (at most {most})", ours <= most * theirs)


def quick_reading(folder):
    """What crm_mon takes for a large cluster, for all and for what is asked in between."""
    what = "crm_mon of 64x5000 without operations and fail counts"
    if shutil.which("crm_mon") is None:
        skip(what, "there is no crm_mon")
        return
    measure.write_document(f"{folder}/cib.xml", "cib", "64x5000")
    env = dict(os.environ, CIB_file=f"{folder}/cib.xml")
    argv = ["crm_mon", "--one-shot", "--inactive", "--output-as=xml"]
    # They share one CPU, so that a change in its speed affects both.
    children = [subprocess.Popen([*argv, *more], env=env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
                for more in ([], ["--exclude=operations,failcounts"])]
    for child in children:
        os.sched_setaffinity(child.pid, [min(os.sched_getaffinity(0))])
    ends = [os.wait4(child.pid, 0) for child in children]
    assert not any(status for _, status, _ in ends), "crm_mon failed"
    whole, quick = (usage.ru_utime + usage.ru_stime for _, _, usage in ends)
    row(f"{what}, CPU", f"all of it {whole:.2f} s", f"{quick:.2f} s", f"{quick / whole:.2f} (at most 0.75)", quick <= 0.75 * whole)


def main():
    measures = [first_frame, snapshot, memory, console_memory, databases, beyond_limits, keys, hatop_parser, hatop_refresh, large_site, wall, many, preview,
                quick_reading, saved_inputs, logs]
    with tempfile.TemporaryDirectory() as folder:
        for size in ("16x500", "128x20000"):
            measure.write_document(f"{folder}/{size}.xml", "status", size)
        measure.write_document(f"{folder}/20000.csv", "statistics", "20000")
        measure.run_each(measures, sys.argv[1:], folder)
    sys.exit(1 if measure.failed else 0)


if __name__ == "__main__":
    main()
