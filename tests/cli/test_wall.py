#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The wall as a terminal meets it: all that holds for the console, and what is the wall's own."""

import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import termios
import unittest

import overlap
from cli_case import holter_argv, temporary_folder, wait_until

sys.dont_write_bytecode = True
import test_console  # noqa: E402  (its tests run in the class below, and not by themselves)
from test_console import HOLTER, LAB, SOURCE  # noqa: E402
import tmux_console  # noqa: E402

BELL = b"\x07"


class Wall(test_console.Console):
    command = ("wall",)
    least = (60, 16)

    def setUp(self):
        self.folder = temporary_folder(self)
        self.now = os.path.join(self.folder, "now.xml")
        self.readings = os.path.join(self.folder, "readings")

    def say(self, situation):
        """What the cluster says from now on: a recorded situation, or None for nothing at all."""
        if situation is None:
            os.unlink(self.now)
            return
        with open(f"{LAB}/{situation}/crm_mon.xml", "rb") as text, open(self.now + ".new", "wb") as out:
            out.write(text.read())
        os.rename(self.now + ".new", self.now)

    def watch(self, *args, **more):
        """A wall of a cluster that says what it is told to."""
        source = f"--pacemaker=exec:sh -c 'echo >>{self.readings}; exec cat {self.now}'"
        terminal = self.open(source, "--corosync=off", "--haproxy=off", "--interval=20ms", *args, **more)
        terminal.wait_for(b"node1")
        return terminal

    def wait_for_readings(self, terminal, count):
        before = os.path.getsize(self.readings)
        terminal.read_until(lambda seen: os.path.getsize(self.readings) >= before + count)

    def test_views_change_by_key(self):
        """It has pages instead."""
        self.say("healthy")
        terminal = self.watch(columns=80, rows=24)
        terminal.press(b"?", b"Quits holter")
        terminal.press(b"\x1b", b"node1")

    def test_keys_that_would_act_do_not_exist(self):
        self.say("node-unclean")
        terminal = self.watch()
        for key in (b"a", b":"):
            terminal.press(key, b" does nothing here")
            # curses sends only what differs: another frame comes between.
            terminal.press(b"?", b"Quits holter")
            terminal.press(b"?", b"node1")
        self.assertEqual(terminal.quit(), 0)

    def test_options_of_commands_are_refused(self):
        done = subprocess.run(holter_argv("wall", "--yes"), capture_output=True, text=True)
        self.assertEqual(done.returncode, 1)
        self.assertIn("--yes", done.stderr)

    def test_the_bell_rings_once_for_something_critical(self):
        self.say("healthy")
        terminal = self.watch("--bell")
        self.assertNotIn(BELL, terminal.seen)
        terminal.seen = b""
        self.say("node-unclean")
        terminal.wait_for(BELL, b"1 critical")
        self.wait_for_readings(terminal, 20)
        self.assertEqual(terminal.seen.count(BELL), 1)

    def test_without_the_option_nothing_rings(self):
        self.say("healthy")
        terminal = self.watch()
        self.say("node-unclean")
        terminal.wait_for(b"1 critical")
        self.wait_for_readings(terminal, 20)
        self.assertNotIn(BELL, terminal.seen)

    def test_nothing_rings_for_what_somebody_knows(self):
        environment = {"XDG_STATE_HOME": self.folder, "LC_ALL": "C.UTF-8", "PATH": os.environ["PATH"]}
        subprocess.run(holter_argv("ack", "node-unclean", "--for=1h", "--by=anna", "--haproxy=off"), check=True, env=environment,
                       stdout=subprocess.DEVNULL)
        self.say("healthy")
        terminal = self.watch("--bell", env={"XDG_STATE_HOME": self.folder})
        self.say("node-unclean")
        terminal.wait_for(b"ack by anna")
        self.wait_for_readings(terminal, 20)
        self.assertNotIn(BELL, terminal.seen)

    def test_a_colleague_s_work_is_no_next_step(self):
        self.say("node-standby")
        self.watch().wait_for(b"undo", b"crm_standby --delete -N node2")

    def test_a_source_is_lost_and_comes_back(self):
        self.say("healthy")
        terminal = self.watch()
        for _ in range(2):
            terminal.seen = b""
            self.say(None)
            terminal.wait_for(b"HOLTER CANNOT READ ANY SOURCE", b"unreadable")
            terminal.seen = b""
            self.say("healthy")
            terminal.wait_for(b"no problems")

    def test_clusters_have_a_tile_each_and_then_their_own_pages(self):
        path = os.path.join(self.folder, "holter.conf")
        with open(path, "w", encoding="utf-8") as out:
            for name, situation in (("north", "healthy"), ("south", "node-unclean"), ("west", "healthy")):
                out.write(f'cluster "{name}" {{ pacemaker = "exec:cat {LAB}/{situation}/crm_mon.xml"\n'
                          'corosync = off\nhaproxy = {"off"} }\n')
        terminal = self.open(f"--config={path}", "--page-time=0", columns=80, rows=24)
        terminal.wait_for(b"3 clusters", b"1 critical", b"node3 ")
        for name, words in ((b"north", b"no problems"), (b"south", b"1 critical"), (b"west", b"no problems")):
            terminal.press(b"j", name, words)

    @unittest.skipUnless(shutil.which("tmux"), "tmux is not installed")
    def test_a_hundred_clusters_of_which_one_is_dead(self):
        path = os.path.join(self.folder, "holter.conf")
        with open(path, "w", encoding="utf-8") as out:
            for number in range(100):
                source = "sleep 1000" if number == 37 else f"cat {LAB}/healthy/crm_mon.xml"
                out.write(f'cluster "site{number:02}" {{ pacemaker = "exec:{source}"\n'
                          'corosync = off\nhaproxy = {"off"} }\n')
        # A word of each tile: 99 are read while nothing is heard of one.
        for columns, rows, words, count in ((80, 24, r"100 clusters: .*99 OK", 1), (320, 90, r"site\d\d +OK\b", 99)):
            with self.subTest(columns=columns):
                folder = temporary_folder(self)
                console = tmux_console.Console(folder, holter_argv("wall", f"--config={path}", "--page-time=0"),
                                               columns=columns, lines=rows)
                self.addCleanup(console.close)
                wait_until(lambda: len(re.findall(words, console.screen())) == count, console.written, console)
                console.keys("q")
                self.assertEqual(console.ended(), 0)

    @unittest.skipUnless(shutil.which("setpriv"), "setpriv is not installed")
    def test_the_unit_shows_it_and_cannot_act(self):
        """The command of holter-wall@.service with its environment, on a terminal, as a user without any right."""
        with open(os.path.join(SOURCE, "contrib", "holter-wall@.service"), encoding="utf-8") as text:
            unit = re.findall(r"^(\w+)=(.*)$", text.read(), re.M)
        environment = dict(word.split("=", 1) for key, value in unit if key == "Environment" for word in value.split())
        environment = {key: value.replace("/var/lib/holter-wall", self.folder).replace("/run/holter-wall/%i", self.folder)
                       for key, value in environment.items()}
        self.assertEqual(environment["TERM"], "linux")
        environment["HOLTER_WALL_OPTIONS"] = f"--pacemaker=exec:cat\\ {LAB}/node-unclean/crm_mon.xml --corosync=off --haproxy=off"
        command = dict(unit)["ExecStart"].replace("/usr/bin/holter", HOLTER)
        command = command.replace("$HOLTER_WALL_OPTIONS", environment["HOLTER_WALL_OPTIONS"])
        rights = ["--no-new-privs", "--bounding-set=-all", "--inh-caps=-all"]
        if os.getuid() == 0:
            os.chmod(self.folder, 0o700)
            os.chown(self.folder, 65534, 65534)
            rights += ["--reuid=65534", "--regid=65534", "--clear-groups"]
        if subprocess.run(["setpriv", *rights, "test", "-x", HOLTER, "-a", "-r", LAB], check=False).returncode != 0:
            self.skipTest("the tree is closed to other users")
        terminal = test_console.Terminal(*shlex.split(command), program=["setpriv", *rights], env=environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"3 online", b"UNCLEAN")
        with open(f"/proc/{terminal.child.pid}/status", encoding="ascii") as text:
            status = dict(line.rstrip("\n").split(":\t", 1) for line in text if ":\t" in line)
        self.assertEqual(status["NoNewPrivs"], "1")
        self.assertEqual(int(status["CapEff"], 16), 0)
        self.assertNotIn("0", status["Uid"].split())
        for key in (b"a", b":", b"u"):
            terminal.press(key, b" does nothing here")
            terminal.press(b"?", b"Quits holter")
            terminal.press(b"?", b"3 online")
        terminal.child.send_signal(signal.SIGTERM)
        self.assertEqual(terminal.end(), 128 + signal.SIGTERM)
        self.assertEqual(termios.tcgetattr(terminal.slave), terminal.before)

    def test_a_page_that_a_key_has_chosen_gives_way_to_the_incident(self):
        self.say("node-unclean")
        terminal = self.watch("--page-time=1s", columns=80, rows=24)
        terminal.press(b"l", b"Grid")
        terminal.wait_for(b"is UNCLEAN")

    def test_thousands_of_readings_open_nothing(self):
        self.say("healthy")
        terminal = self.watch("--interval=5ms")
        folder = f"/proc/{terminal.child.pid}/fd"

        def quiet():
            """The fewest of a few looks: a reading that is in progress has descriptors of its own."""
            least = None
            for _ in range(40):
                self.wait_for_readings(terminal, 2)
                count = len(os.listdir(folder))
                least = count if least is None else min(least, count)
            return least

        before = quiet()
        for situation in ("node-unclean", "no-quorum", "failed-blocked", "healthy"):
            self.say(situation)
            self.wait_for_readings(terminal, 60)
            terminal.resize(200, 60)
            os.kill(terminal.child.pid, signal.SIGWINCH)
            self.say(None)
            self.wait_for_readings(terminal, 5)
            self.say(situation)
        self.assertEqual(quiet(), before)


if __name__ == "__main__":
    overlap.main(2)
