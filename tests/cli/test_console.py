#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The console as a terminal meets it: on a pty, what it sends, and what is left when it ends."""

import contextlib
import fcntl
import os
import pty
import re
import select
import shutil
import signal
import struct
import subprocess
import tempfile
import termios
import time
import unittest
import unittest.mock

import cli_case
from cli_case import DEADLINE, holter_argv, temporary_folder, wait_until

SOURCE = os.environ.get("HOLTER_SRCDIR", os.path.join(os.path.dirname(__file__), "..", ".."))
BUILD = os.environ.get("HOLTER_BUILDDIR", os.path.join(SOURCE, "build"))
HOLTER = os.path.join(BUILD, "holter")
LAB = os.path.join(SOURCE, "tests", "fixtures", "lab")

ENTER, LEAVE = b"\x1b[?1049h", b"\x1b[?1049l"
FRAME_BEGIN, FRAME_END = b"\x1b[?2026h", b"\x1b[?2026l"
# Only a frame that redraws everything begins by resetting the scroll region.
WHOLE_FRAME = re.compile(rb"\x1b\[\?2026h(\x1b\(B|\x1b\[[\d;]*m)*\x1b\[1;\d+r.*?\x1b\[\?2026l", re.S)
# What a sanitizer says of a console: there its standard error goes nowhere.
COMPLAINTS = tempfile.TemporaryDirectory(prefix="holter-complaints-")


def is_running(pid):
    """Whether this process is there, and no zombie of somebody else."""
    try:
        with open(f"/proc/{pid}/stat", encoding="ascii") as stat:
            return stat.read().rsplit(")", 1)[1].split()[0] != "Z"
    except (FileNotFoundError, ProcessLookupError):  # the second if it is reaped after the open
        return False


def written(seen):
    """What a terminal's bytes write, as text that can be read: a line for each row that the cursor goes to, without the clocks and
    ages that only go on."""
    lines, at = [""], None
    for escape, text in re.findall(r"(\x1b(?:\[[0-9;?]*[A-Za-z]|\(.|.))|([^\x1b]+)", seen.decode(errors="replace")):
        row = re.fullmatch(r"\x1b\[(\d*)(?:;\d*)?[Hd]", escape)
        if row and row[1] != at:
            at = row[1]
            lines.append("")
        elif escape and escape[-1] in "CGHX":
            lines[-1] += " "
        lines[-1] += re.sub(r"[^\n -\U0010ffff]", "", text)
    return "\n".join(line for line in "\n".join(lines).splitlines() if not re.fullmatch(r"[\W\d]*(s (old|ago))?[\W\d]*", line))


class Terminal:
    """A pty with the console on it. `read` gathers what arrives until a condition holds."""

    def __init__(self, *args, program=None, term="xterm-256color", columns=120, rows=40, env=None):
        self.master, self.slave = pty.openpty()
        self.resize(columns, rows)
        self.before = termios.tcgetattr(self.slave)
        self.seen = b""
        # LeakSanitizer stops its own process by ptrace to look at it, which can take for ever in a session leader
        # that has lost its terminal; leaks are looked for in the other tests.
        # Nobody can make this home, so that no console is opened as the one before was left.
        environment = {"PATH": os.environ["PATH"], "HOME": "/dev/null/home", "LC_ALL": "C.UTF-8", "TERM": term,
                       "ASAN_OPTIONS": f"detect_leaks=0:log_path={COMPLAINTS.name}/asan"}
        environment.update(env or {})
        argv = [*program, *args] if program else holter_argv(*args)
        self.child = subprocess.Popen(argv, stdin=self.slave, stdout=self.slave, stderr=self.slave,
                                      env=environment, start_new_session=True, preexec_fn=self.take)

    @staticmethod
    def take():
        fcntl.ioctl(0, termios.TIOCSCTTY, 0)
        signal.signal(signal.SIGQUIT, signal.SIG_DFL)  # a shell without job control ignores it in what runs in the background

    def resize(self, columns, rows):
        fcntl.ioctl(self.slave, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))

    def read(self, seconds):
        """Takes the next piece of output, if one arrives in this time."""
        if not select.select([self.master], [], [], seconds)[0]:
            return False
        self.seen += os.read(self.master, 65536)
        return True

    def poll(self):
        """The child's status, once all of its output has been read."""
        status = self.child.poll()
        return None if select.select([self.master], [], [], 0)[0] else status

    def read_until(self, condition):
        def holds():
            if condition(self.seen):
                return True
            self.read(0.1)
            return False
        wait_until(holds, self.describe, self, pause=0)

    def describe(self):
        """For a failure: a console that hangs draws nothing, so this does not wait for a frame."""
        text = f"{self.complaint()}\nWritten since the last keys:\n{written(self.seen)}"
        if self.child.poll() is not None:
            return text
        self.type(b"\x0c")
        self.read_for(1)
        return f"{text}\n\nThe screen now:\n{written(self.seen)}"

    def complaint(self):
        """What a sanitizer has said of it."""
        with contextlib.suppress(FileNotFoundError), open(f"{COMPLAINTS.name}/asan.{self.child.pid}", encoding="utf-8") as file:
            return file.read()
        return ""

    def read_for(self, seconds):
        """What arrives in this time, as a person pauses between two keys."""
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            self.read(left)

    def redraw(self):
        """Returns a frame with the whole screen; the others have only what has changed."""
        self.type(b"\x0c")
        self.read_until(WHOLE_FRAME.search)
        self.seen = self.seen[WHOLE_FRAME.search(self.seen).start():]
        return self.seen

    def see(self, *words):
        """Waits until all of these are on the screen, whenever they were drawn."""
        def has_all():
            frame = self.redraw()
            return all(word in frame for word in words)
        wait_until(has_all, lambda: f"{words} are not in:\n{written(self.seen)}")

    def screen(self):
        """All that is on the screen now: it is drawn anew."""
        return written(self.redraw())

    def wait_for(self, *words):
        """Also takes the rest of their frame, which would otherwise pass for the answer to the next key."""
        self.read_until(lambda seen: all(word in seen for word in words))
        self.drawn()

    def drawn(self):
        """All that was sent since the last keys, to the end of its frame. A pty hands a frame over in
        pieces, so `seen` can end right after the words that were waited for."""
        self.read_until(lambda seen: seen.rfind(FRAME_BEGIN) <= seen.rfind(FRAME_END))
        return self.seen

    def type(self, keys):
        self.seen = b""
        os.write(self.master, keys)

    def has_unread_keys(self):
        return bool(select.select([self.slave], [], [], 0)[0])

    def press(self, keys, *words):
        """Types keys, and waits for words that come then."""
        self.type(keys)
        self.wait_for(*words)

    def quit(self):
        """Presses q, and returns the child's status."""
        self.type(b"q")
        return self.end()

    def end(self):
        """Waits for the child while its output is taken, as a terminal does. Returns its status."""
        wait_until(lambda: not self.read(0.02) and self.poll() is not None, "the console does not end", pause=0)
        return self.child.returncode

    def close(self):
        if self.child.poll() is None:
            self.child.kill()
            self.child.wait()
        for fd in (self.master, self.slave):
            try:
                os.close(fd)
            except OSError:
                pass


SOURCES = (f"--pacemaker=file:{LAB}/healthy/crm_mon.xml", "--corosync=off", "--haproxy=off")


class Console(unittest.TestCase):
    # What a display has of its own: test_wall.py runs these tests for the wall, too.
    command = ()
    least = (40, 10)

    def open(self, *args, **more):
        terminal = Terminal(*self.command, *(args or SOURCES), **more)
        self.addCleanup(terminal.close)
        return terminal

    def assert_given_back(self, terminal):
        self.assertIn(LEAVE, terminal.seen)
        self.assertEqual(termios.tcgetattr(terminal.slave), terminal.before)
        self.assertFalse(fcntl.fcntl(terminal.slave, fcntl.F_GETFL) & os.O_NONBLOCK)

    def test_a_wait_in_vain_tells_what_was_on_the_screen(self):
        terminal = self.open()
        terminal.wait_for(b"node1")
        with unittest.mock.patch("cli_case.DEADLINE", 0), self.assertRaisesRegex(AssertionError, "(?s)keys:.*node1.*now:"):
            terminal.wait_for(b"what is never there")

    def test_q_leaves_and_gives_the_terminal_back(self):
        terminal = self.open()
        terminal.wait_for(ENTER, b"node1")
        self.assertEqual(terminal.quit(), 0)
        self.assert_given_back(terminal)

    def test_signals_end_it_with_128_plus_the_signal(self):
        for number in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP):
            with self.subTest(number):
                terminal = self.open()
                terminal.wait_for(b"node1")
                terminal.child.send_signal(number)
                self.assertEqual(terminal.end(), 128 + number)
                self.assert_given_back(terminal)

    def test_a_crash_gives_the_terminal_back_and_is_still_a_crash(self):
        for number in (signal.SIGSEGV, signal.SIGABRT, signal.SIGBUS, signal.SIGQUIT, signal.SIGALRM, signal.SIGUSR1, signal.SIGRTMIN + 1):
            with self.subTest(number):
                terminal = self.open(env={"ASAN_OPTIONS": "detect_leaks=0:handle_segv=0:handle_abort=0:handle_sigbus=0"})
                terminal.wait_for(b"node1")
                terminal.child.send_signal(number)
                self.assertEqual(terminal.end(), -number)
                self.assert_given_back(terminal)

    def test_a_terminal_that_goes_away_takes_the_console_with_it(self):
        terminal = self.open()
        terminal.wait_for(b"node1")
        os.close(terminal.slave)
        os.close(terminal.master)
        self.assertEqual(terminal.child.wait(DEADLINE), 128 + signal.SIGHUP)

    def test_nothing_is_left_when_the_terminal_goes_away(self):
        folder = temporary_folder(self)
        mark = os.path.join(folder, "child")
        terminal = self.open(f"--pacemaker=exec:sh -c 'echo $$ >{mark}; exec sleep 1000'", "--corosync=off", "--haproxy=off")
        terminal.wait_for(b"Waiting" if not self.command else b"holter")
        terminal.read_until(lambda seen: os.path.exists(mark) and os.path.getsize(mark) > 0)
        with open(mark, encoding="ascii") as text:
            child = int(text.read())
        os.kill(child, 0)  # it is there
        os.close(terminal.slave)
        os.close(terminal.master)
        self.assertEqual(terminal.child.wait(DEADLINE), 128 + signal.SIGHUP)
        wait_until(lambda: not is_running(child), "its child lives on")

    def test_a_terminal_that_nobody_reads_costs_nothing(self):
        folder = temporary_folder(self)
        mark = os.path.join(folder, "read")
        terminal = self.open(f"--pacemaker=exec:sh -c 'echo >>{mark}; exec cat {LAB}/healthy/crm_mon.xml'",
                             "--corosync=off", "--haproxy=off", "--interval=200ms")
        terminal.wait_for(b"node1")
        for key in b"123456" * 50:
            os.write(terminal.master, bytes([key]))

        def after(readings):
            """CPU seconds that it has used when there are so many more of them."""
            wanted = os.path.getsize(mark) + readings
            wait_until(lambda: os.path.getsize(mark) >= wanted, "the console has stopped", terminal.child)
            with open(f"/proc/{terminal.child.pid}/stat", encoding="ascii") as stat:
                fields = stat.read().rsplit(")", 1)[1].split()
            return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

        before = after(2)
        # Waiting in a circle for the terminal would take as long as a reading does, 200 ms.
        self.assertLess((after(5) - before) / 5, 0.1)

    @unittest.skipUnless(shutil.which("cc"), "there is no compiler")
    def test_a_clock_that_steps_is_told_and_stops_nothing(self):
        folder = temporary_folder(self)
        shim, step, mark = (os.path.join(folder, name) for name in ("step.so", "step", "read"))
        subprocess.run(["cc", "-shared", "-fPIC", "-o", shim, os.path.join(SOURCE, "tests", "support", "step.c")], check=True)

        def set_clock(seconds, where=step):
            with open(step + ".new", "w", encoding="ascii") as out:
                out.write(str(seconds))
            os.rename(step + ".new", where)

        set_clock(0)
        # The tool, too, can set the clock: while it is read.
        tool = f"echo >>{mark}; test -e {step}.read && mv {step}.read {step}; exec cat {LAB}/healthy/crm_mon.xml"
        # After three times the interval data is late, which a slow machine must not come to.
        terminal = self.open(f"--pacemaker=exec:sh -c '{tool}'", "--corosync=off", "--haproxy=off", "--interval=3s",
                             env={"LD_PRELOAD": shim, "STEP_FILE": step,
                                  "ASAN_OPTIONS": "detect_leaks=0:verify_asan_link_order=0"})
        terminal.wait_for(b"node1")
        # Each of another length than the one before, or a terminal is sent only the digit that differs.
        for where, seconds, words in ((step, -180, b"clock set back 3m"), (step, 7020, b"clock set forward 2h"),
                                      (step + ".read", 7740, b"12m"), (step + ".read", -6660, b"back 4h")):
            terminal.seen = b""
            before = os.path.getsize(mark)
            set_clock(seconds, where)
            terminal.wait_for(words)
            terminal.read_until(lambda seen, before=before: os.path.getsize(mark) > before + 1)
            self.assertNotIn(b"stale", terminal.seen)
        self.assertEqual(terminal.quit(), 0)

    def test_a_storm_of_sizes_ends_with_the_last(self):
        terminal = self.open()
        terminal.wait_for(b"node1")
        for i in range(300):
            terminal.resize(1 + i * 37 % 250, 1 + i * 23 % 80)
            os.kill(terminal.child.pid, signal.SIGWINCH)
            if i % 10 == 0:
                terminal.read_for(0.001)
        columns, rows = self.least
        terminal.resize(columns - 1, rows)
        os.kill(terminal.child.pid, signal.SIGWINCH)
        terminal.wait_for(f"has {columns - 1}x{rows}".encode())
        terminal.seen = b""
        terminal.resize(120, 40)
        os.kill(terminal.child.pid, signal.SIGWINCH)
        terminal.wait_for(b"node1")
        self.assertEqual(terminal.quit(), 0)
        self.assert_given_back(terminal)

    def test_a_terminal_that_nobody_reads_stops_nothing(self):
        folder = temporary_folder(self)
        mark = os.path.join(folder, "read")
        terminal = self.open(f"--pacemaker=exec:sh -c 'echo x >>{mark}; exec cat {LAB}/healthy/crm_mon.xml'",
                             "--corosync=off", "--haproxy=off", "--interval=10ms")
        terminal.wait_for(b"node1")

        def readings():
            return os.path.getsize(mark)

        # Nobody reads from now on: the pty's buffer fills, and readings go on all the same.
        for key in b"123456" * 50:
            os.write(terminal.master, bytes([key]))
        before = readings()
        wait_until(lambda: readings() >= before + 40, "the console has stopped", terminal.child)
        terminal.child.send_signal(signal.SIGTERM)
        self.assertEqual(terminal.child.wait(DEADLINE), 128 + signal.SIGTERM)

    def test_it_is_stopped_and_goes_on(self):
        terminal = self.open()
        terminal.wait_for(b"node1")
        terminal.seen = b""
        terminal.child.send_signal(signal.SIGTSTP)
        terminal.wait_for(LEAVE)
        wait_until(lambda: os.waitid(os.P_PID, terminal.child.pid, os.WSTOPPED | os.WNOHANG | os.WNOWAIT), "it is not stopped")
        self.assertEqual(termios.tcgetattr(terminal.slave), terminal.before)
        terminal.seen = b""
        terminal.child.send_signal(signal.SIGCONT)
        terminal.wait_for(ENTER, b"node1")
        self.assertEqual(terminal.quit(), 0)
        self.assert_given_back(terminal)

    def test_a_resize_is_followed(self):
        terminal = self.open()
        terminal.wait_for(b"node1")
        terminal.seen = b""
        columns, rows = self.least
        terminal.resize(columns - 1, rows - 1)
        os.kill(terminal.child.pid, signal.SIGWINCH)
        terminal.wait_for(f"{columns}x{rows}".encode())
        terminal.resize(80, 24)
        os.kill(terminal.child.pid, signal.SIGWINCH)
        terminal.wait_for(b"node1")

    def test_views_change_by_key(self):
        terminal = self.open()
        terminal.wait_for(b"node1")
        terminal.press(b"3", b"RESOURCE")
        terminal.press(b"?", b"Quits holter")

    def test_an_unknown_key_says_so(self):
        terminal = self.open()
        terminal.wait_for(b"node1")
        terminal.press(b"X", b"X")

    def test_hostile_names_send_no_escape_of_theirs(self):
        folder = temporary_folder(self)
        path = os.path.join(folder, "s.xml")
        with open(f"{LAB}/healthy/crm_mon.xml", encoding="utf-8") as text, open(path, "w", encoding="utf-8") as out:
            out.write(text.read().replace("node1", "no&#x9b;31mde&#xad;1"))
        terminal = self.open(f"--pacemaker=file:{path}", "--corosync=off", "--haproxy=off")
        terminal.wait_for(b"31mde")
        self.assertNotIn("\x9b".encode(), terminal.drawn())
        self.assertNotIn("\xad".encode(), terminal.drawn())

    def test_no_color_means_no_colour(self):
        terminal = self.open(env={"NO_COLOR": "1"})
        terminal.wait_for(b"node1")
        attributes = {int(n) for sgr in re.findall(rb"\x1b\[([0-9;]*)m", terminal.drawn()) for n in sgr.split(b";") if n}
        self.assertEqual(attributes - {0, 1, 2, 3, 4, 7, 39, 49}, set())

    def test_a_terminal_that_cannot_do_it_is_refused_in_words(self):
        for term in ("dumb", "no-such-terminal"):
            with self.subTest(term):
                terminal = self.open(term=term)
                self.assertEqual(terminal.end(), 1)
                self.assertIn(term.encode(), terminal.seen)
                self.assertNotIn(ENTER, terminal.seen)

    def test_simple_terminals_show_it(self):
        for term in ("linux", "screen", "vt100"):
            with self.subTest(term):
                terminal = self.open(term=term)
                terminal.wait_for(b"node1")
                self.assertEqual(terminal.quit(), 0)

    def test_a_theme_that_is_broken_is_named_with_its_line(self):
        folder = temporary_folder(self)
        path = os.path.join(folder, "bad.theme")
        with open(path, "w", encoding="utf-8") as out:
            out.write('# a comment\nok = "green"\nbroken = "red"\n')
        terminal = self.open("--pacemaker=off", f"--theme={path}")
        terminal.wait_for(b"bad.theme:3")
        terminal.wait_for(b"using the default theme")
        self.assertEqual(terminal.quit(), 0)

    def test_themes_keep_to_the_terminal(self):
        for theme in ("default", "dark", "light", "contrast", "colorblind", "colorblind-light"):
            path = os.path.join(SOURCE, "themes", f"{theme}.theme")
            for term, has, has_not in (("xterm-256color", rb"\[38;5;", rb"\[38;2;"), ("xterm", rb"\[3[0-7]m", rb"\[38;[25];"),
                                       ("vt100", rb"node1", rb"\[[34][0-7]m")):
                with self.subTest(theme=theme, term=term):
                    terminal = self.open(*SOURCES, f"--theme={path}", term=term)
                    terminal.wait_for(b"node1")
                    os.write(terminal.master, b"q")
                    self.assertEqual(terminal.end(), 0)
                    self.assertRegex(terminal.seen, has)
                    self.assertNotRegex(terminal.seen, has_not)
                    # OSC 4 and the like would change what the person's colours look like.
                    self.assertNotIn(b"\x1b]", terminal.seen)

    def test_themes_change_while_it_runs(self):
        """Each in its turn, with other colours; after the last the first."""
        folder = temporary_folder(self)
        os.mkdir(os.path.join(folder, "holter"))
        os.symlink(os.path.abspath(os.path.join(SOURCE, "themes")), os.path.join(folder, "holter", "themes"))
        terminal = self.open(env={"XDG_CONFIG_HOME": folder})
        terminal.wait_for(b"node1")
        shown = {}
        for theme in ("light", "mono", "colorblind", "colorblind-light", "contrast", "dark", "default"):
            terminal.press(b"t", f"theme {theme}".encode())
            frame = next(frame for frame in terminal.drawn().split(FRAME_BEGIN) if f"theme {theme}".encode() in frame)
            shown[theme] = frozenset(re.findall(rb"[34]8;5;\d+", frame))
        self.assertEqual(terminal.quit(), 0)
        self.assertEqual(shown["mono"], frozenset())
        self.assertEqual(len(set(shown.values())), len(shown))

    def test_a_theme_that_is_not_there_is_a_mistake(self):
        terminal = self.open("--pacemaker=off", "--theme=drak")
        self.assertEqual(terminal.end(), 1)
        self.assertIn(b'theme "drak" not found', terminal.seen)


class SlowLink(unittest.TestCase):
    """What --slow-link keeps from the terminal."""

    def open(self, pacemaker, *more, env=None):
        terminal = Terminal(f"--pacemaker={pacemaker}", "--corosync=off", "--haproxy=off", *more, env=env)
        self.addCleanup(terminal.close)
        return terminal

    @staticmethod
    def read_until_quiet(terminal):
        """Until nothing comes for longer than a clock would let pass. What never goes quiet fails."""
        wait_until(lambda: not terminal.read(1.2), lambda: f"the last bytes were {terminal.seen[-500:]!r}", pause=0)

    def test_nothing_is_sent_while_nothing_changes(self):
        terminal = self.open(f"file:{LAB}/healthy/crm_mon.xml", "--slow-link")
        terminal.wait_for(b"node1")
        self.assertIsNone(re.search(rb"\d\d:\d\d:\d\d UTC", terminal.drawn()))
        self.read_until_quiet(terminal)
        terminal.press(b"2", b"NODE")
        self.read_until_quiet(terminal)
        self.assertEqual(terminal.quit(), 0)

    def test_the_clock_goes_on_without_it(self):
        terminal = self.open(f"file:{LAB}/healthy/crm_mon.xml")
        terminal.read_until(lambda seen: re.search(rb"\d\d:\d\d:\d\d UTC", seen))
        for _ in range(3):
            terminal.seen = b""
            terminal.read_until(lambda seen: seen != b"")

    def test_the_clock_is_all_that_is_sent_while_nothing_changes(self):
        # Nothing else may change with time: no message about a missing home, no age of the data, and no date.
        home = temporary_folder(self)
        with open(f"{home}/status.xml", "w", encoding="utf-8") as out:
            out.write(cli_case.STATUS)
        terminal = self.open(f"file:{home}/status.xml", env={"HOME": home, "TZ": f"NOON{time.gmtime().tm_hour - 12:+}"})

        def next_frame():
            """One read can return several frames, or part of one. Each ends by resetting the attributes."""
            terminal.read_until(lambda seen: b"\x1b[m" in seen)
            frame, end, terminal.seen = terminal.seen.partition(b"\x1b[m")
            return frame + end

        def words(frame):
            return re.sub(rb"\x1b(\[[0-9;?]*[A-Za-z]|\(B)|[\x08\r]", b"", frame)

        terminal.wait_for(b"vip")
        terminal.seen = b""
        wait_until(lambda: re.fullmatch(rb"[0-9:]+", words(next_frame())), "a tick of the clock", pause=0)
        # The grid's last half hour moves on by a column, at most twice a minute.
        frames = [next_frame() for _ in range(5)]
        ticks = [frame for frame in frames if re.fullmatch(rb"[0-9:]+", words(frame))]
        self.assertGreaterEqual(len(ticks), 4, frames)
        self.assertLess(max(map(len, ticks)), 60)
        for frame in frames:
            self.assertRegex(words(frame).decode(), r"^[0-9:]+(├─)?$")

    def test_what_changes_all_the_time_is_sent_twice_a_second(self):
        # It goes when the console has gone, which runs the tool in it.
        folder = temporary_folder(self)
        path = os.path.join(folder, "tool")
        with open(path, "w") as tool:
            tool.write(f"#!/bin/sh\ndate +%N >{folder}/now\nsed \"s/node2/$(cat {folder}/now)/g\" "
                       f"{LAB}/healthy/crm_mon.xml\n")
        os.chmod(path, 0o755)
        begun = time.monotonic()
        terminal = self.open(f"exec:{path}", "--slow-link", "--interval=10ms")
        terminal.wait_for(b"node1")
        for count in range(1, 8):
            terminal.seen = b""
            terminal.read_until(lambda seen: seen != b"")
            terminal.drawn()
        # Each round took one frame at least; the first two may come close together.
        self.assertGreaterEqual(time.monotonic() - begun, (count - 2) * 0.5)


if __name__ == "__main__":
    cli_case.main()
