# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the benchmarks of whole programs have in common: rows of the table, terminals, what a process costs."""

import codecs
import fcntl
import os
import pty
import re
import select
import struct
import subprocess
import termios
import time
import traceback

HERE = os.path.dirname(os.path.realpath(__file__))
SOURCE = os.environ.get("HOLTER_SRCDIR", os.path.join(HERE, "..", ".."))
BUILD = os.path.abspath(os.environ.get("HOLTER_BUILDDIR", os.path.join(SOURCE, "build")))
HOLTER = os.path.join(BUILD, "holter")
TICK_MS = 1000 / os.sysconf("SC_CLK_TCK")

failed = []


def row(what, peer, ours, ratio="", ok=None):
    """`ok` is whether the row's goal is met, or None without a goal. A missed goal fails nothing."""
    print(f"| {what} | {peer} | {ours} | {ratio} | {'' if ok is None else 'met' if ok else '**missed**'} |", flush=True)


def fail(what, ours, peer="", ratio=""):
    """A row that fails the run: a measurement that broke, a loss against the release, or growth without a bound."""
    print(f"| {what} | {peer} | {ours} | {ratio} | **FAILED** |", flush=True)
    failed.append(what)


def limit(what, ours, most, unit, note=""):
    if unit.startswith("ms"):
        # It holds for the reference machine.
        pace = subprocess.run([os.path.join(BUILD, "tests", "bench", "bench_pace")], capture_output=True, text=True, check=True)
        most *= float(pace.stdout)
    row(what, f"limit {most:.4g} {unit}", f"{ours:.1f} {unit}{note}", f"{ours / most:.2f}", 0 <= ours <= most)


def bound(what, ours, most, unit, note=""):
    """A limit on growth. It does not depend on the host's speed, so missing it fails the run."""
    if 0 <= ours <= most:
        limit(what, ours, most, unit, note)
    else:
        fail(what, f"{ours:.1f} {unit}{note}", f"limit {most:.4g} {unit}", f"{ours / most:.2f}")


def skip(what, why):
    print(f"| {what} | {why} | not measured | | skipped |", flush=True)


def run_each(measures, names, folder):
    """Runs the named measures, or all. If one fails, the others still run."""
    unknown = set(names) - {one.__name__ for one in measures}
    if unknown:
        raise SystemExit(f"no such measure: {', '.join(sorted(unknown))}")
    for one in measures:
        if names and one.__name__ not in names:
            continue
        try:
            one(folder)
        except Exception:  # pylint: disable=broad-except
            traceback.print_exc()
            fail(one.__name__, "not measured")
        finally:
            # They would disturb the next measure.
            for terminal in list(Terminal.running):
                terminal.close()


def run_quietly(argv, env):
    """A program that fails early must not count as fast. `check` and `snapshot` can exit with the cluster's status."""
    done = subprocess.run(argv, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, env=env, check=False)
    if done.returncode != 0 and not (os.path.basename(argv[0]) == "holter" and done.returncode in (1, 2) and not done.stderr):
        raise AssertionError(f"{argv} exited with {done.returncode}: {done.stderr!r}")


def share(values, percent):
    ordered = sorted(values)
    return ordered[(len(ordered) - 1) * percent // 100]


def environment(folder, term="xterm-256color"):
    """How a console is left is nothing to the next."""
    return dict(os.environ, TERM=term, LC_ALL="C.UTF-8", TZ="UTC", XDG_STATE_HOME=f"{folder}/state")


class Terminal:
    """A program on a pty."""

    running = []

    def __init__(self, argv, env, columns=120, lines=40):
        self.master, slave = pty.openpty()
        fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("HHHH", lines, columns, 0, 0))
        self.began = time.perf_counter()
        self.child = subprocess.Popen(
            argv, stdin=slave, stdout=slave, stderr=subprocess.DEVNULL, env=env, start_new_session=True
        )
        os.close(slave)
        self.bytes = 0
        Terminal.running.append(self)

    def read(self, seconds):
        """What comes within this time, or nothing."""
        if not select.select([self.master], [], [], max(0, seconds))[0]:
            return b""
        try:
            data = os.read(self.master, 65536)
        except OSError:
            data = b""
        self.bytes += len(data)
        return data

    def drain(self, seconds):
        """Reads for so long."""
        end = time.perf_counter() + seconds
        while time.perf_counter() < end:
            self.read(end - time.perf_counter())

    def burst(self, seconds, gap):
        """When the last byte came of what is written until nothing follows for `gap`; None where nothing comes at all."""
        data = self.read(seconds)
        last = None
        while data:
            last = time.perf_counter()
            data = self.read(gap)
        return last

    def keys(self, text):
        os.write(self.master, text.encode())

    def close(self, key="q"):
        """Asks it to end, and ends it where it does not."""
        try:
            self.keys(key)
            end = time.perf_counter() + 5
            while self.child.poll() is None and time.perf_counter() < end:
                self.read(0.02)
        except OSError:
            pass
        if self.child.poll() is None:
            self.child.kill()
        self.child.wait()
        os.close(self.master)
        Terminal.running.remove(self)


class Screen(Terminal):
    """A program on a vt100, of which the text is known. Answers what a program writes that has TERM=vt100."""

    def __init__(self, argv, folder, columns=120, lines=40):
        super().__init__(argv, environment(folder, "vt100"), columns, lines)
        self.columns, self.lines = columns, lines
        self.cells = [[" "] * columns for _ in range(lines)]
        self.y = self.x = 0
        self.top, self.bottom = 0, lines - 1
        self.rest = ""
        self.decoder = codecs.getincrementaldecoder("utf-8")("replace")

    TOKEN = re.compile(r"\x1b\[([?>]?[0-9;]*)([@-~])|\x1b([()].|[^\[()])|([\x00-\x1f])|([^\x00-\x1f]+)", re.S)

    def read(self, seconds):
        data = super().read(seconds)
        text = self.rest + self.decoder.decode(data)
        at = 0
        for match in self.TOKEN.finditer(text):
            # An escape sequence may be cut anywhere.
            if match.start() != at:
                break
            at = match.end()
            self.take(match)
        self.rest = text[at:]
        return data

    def take(self, match):
        if match[5] is not None:
            for letter in match[5]:
                if self.x < self.columns:
                    self.cells[self.y][self.x] = letter
                self.x += 1
        elif match[2] is not None:
            numbers = [int(word) if word else 0 for word in match[1].lstrip("?>").split(";")]
            self.control(match[2], numbers)
        elif match[3] == "M":
            self.scroll(self.y == self.top, -1)
        elif match[4] == "\r":
            self.x = 0
        elif match[4] == "\n":
            self.scroll(self.y == self.bottom, 1)
        elif match[4] == "\b":
            self.x = max(0, self.x - 1)

    def scroll(self, at_edge, by):
        if not at_edge:
            self.y += by
            return
        gone, new = (self.top, self.bottom) if by > 0 else (self.bottom, self.top)
        del self.cells[gone]
        self.cells.insert(new, [" "] * self.columns)

    def control(self, letter, numbers):
        one = max(1, numbers[0])
        if letter in "Hf":
            self.y = min(one, self.lines) - 1
            self.x = max(1, numbers[1] if len(numbers) > 1 else 1) - 1
        elif letter in "AB":
            self.y = min(max(0, self.y + (one if letter == "B" else -one)), self.lines - 1)
        elif letter in "CD":
            self.x = max(0, self.x + (one if letter == "C" else -one))
        elif letter == "K":
            begin, end = (0, self.x + 1) if numbers[0] == 1 else (0 if numbers[0] == 2 else self.x, self.columns)
            self.cells[self.y][begin:end] = [" "] * (min(end, self.columns) - begin)
        elif letter == "J":
            first = 0 if numbers[0] == 2 else self.y + 1
            for y in range(first, self.lines):
                self.cells[y] = [" "] * self.columns
            if numbers[0] != 2:
                self.control("K", [0])
        elif letter == "r":
            self.top = one - 1
            self.bottom = (numbers[1] if len(numbers) > 1 and numbers[1] else self.lines) - 1
            self.y = self.x = 0

    def text(self):
        return "\n".join("".join(line).rstrip() for line in self.cells)

    def shows(self, pattern):
        return re.search(pattern, self.text(), re.M) is not None

    def see(self, pattern, seconds=20):
        """Waits for it."""
        when(seconds, (self, pattern))


def when(seconds, *wanted):
    """The times at which each of the (screen, pattern) was true first; all are read meanwhile."""
    found = [None] * len(wanted)
    end = time.perf_counter() + seconds
    screens = {screen.master: screen for screen, _ in wanted}
    while True:
        for i, (screen, pattern) in enumerate(wanted):
            if found[i] is None and screen.shows(pattern):
                found[i] = time.perf_counter()
        if None not in found:
            return found
        left = end - time.perf_counter()
        if left <= 0:
            late = [pair for pair, at in zip(wanted, found) if at is None][0]
            raise AssertionError(f"waited {seconds} s for /{late[1]}/; there is\n{late[0].text()}")
        for master in select.select(list(screens), [], [], left)[0]:
            screens[master].read(0)


def drain(seconds, terminals):
    """Reads all of them for so long."""
    by_master = {terminal.master: terminal for terminal in terminals}
    end = time.perf_counter() + seconds
    while (left := end - time.perf_counter()) > 0:
        for master in select.select(list(by_master), [], [], left)[0]:
            by_master[master].read(0)


def family(pid):
    """A process and those below it."""
    all_of_them = [pid]
    for one in all_of_them:
        try:
            for task in os.listdir(f"/proc/{one}/task"):
                with open(f"/proc/{one}/task/{task}/children", encoding="ascii") as file:
                    all_of_them.extend(int(word) for word in file.read().split())
        except OSError:
            pass
    return all_of_them


def own_cpu_ms(pid):
    """Of a process, and of its children that have ended."""
    try:
        with open(f"/proc/{pid}/stat", encoding="utf-8") as file:
            words = file.read().rpartition(")")[2].split()
    except OSError:
        return 0, 0
    return (int(words[11]) + int(words[12])) * TICK_MS, (int(words[13]) + int(words[14])) * TICK_MS


def cpu_ms(pid):
    """Of a process, of its children that have ended, and of those that run."""
    return sum(sum(own_cpu_ms(one)) for one in family(pid))


def memory_mib(pid, name):
    """VmRSS, RssAnon, VmHWM."""
    with open(f"/proc/{pid}/status", encoding="utf-8") as file:
        return int(re.search(rf"^{name}:\s+(\d+)", file.read(), re.M)[1]) / 1024


def write_document(path, *words):
    with open(path, "wb") as file:
        subprocess.run([os.path.join(BUILD, "tests", "bench", "bench_documents"), *words], stdout=file, check=True)


def previews(folder, rounds, where, *options):
    """How long a person waits for the preview of a command."""
    for command in ["standby", "node2"], ["stop", "mail"], ["move", "mail", "node2"]:
        took = []
        for _ in range(rounds):
            began = time.perf_counter()
            subprocess.run([HOLTER, "do", *command, "--preview", *options], stdout=subprocess.DEVNULL, env=environment(folder), check=True)
            took.append((time.perf_counter() - began) * 1000)
        limit(f"preview of {' '.join(command)}, {where}", sorted(took)[rounds // 2], 300, "ms")
