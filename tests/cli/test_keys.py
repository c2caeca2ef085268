#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Every key of the console, on the demo, in a terminal (tmux) whose screen is looked at after each: see ../lab/keys.py."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

import cli_case
from cli_case import DEADLINE, temporary_folder

SOURCE = os.environ.get("HOLTER_SRCDIR", os.path.join(os.path.dirname(__file__), "..", ".."))
BUILD = os.environ.get("HOLTER_BUILDDIR", os.path.join(SOURCE, "build"))
HOLTER = os.path.join(BUILD, "holter")
LAB = os.path.join(SOURCE, "tests", "fixtures", "lab")
sys.path.insert(0, os.path.join(SOURCE, "tests", "lab"))

import keys  # noqa: E402
from tmux_console import Console, live  # noqa: E402

NODES = [f"{name}-{i}" for name in ("controller", "galera-bundle", "rabbitmq-bundle", "redis-bundle") for i in range(3)]


@unittest.skipUnless(shutil.which("tmux"), "tmux is not installed")
class Keys(unittest.TestCase):
    def open(self, *command, term="screen-256color", columns=120, lines=40):
        folder = temporary_folder(self)
        self.state = os.path.join(folder, "state")
        console = Console(folder, ["env", f"TERM={term}", f"XDG_STATE_HOME={self.state}", HOLTER, *command],
                          columns=columns, lines=lines)
        self.addCleanup(console.close)
        return console

    def quit(self, console):
        console.keys("q")
        self.assertEqual(console.ended(), 0)

    def walk(self, steps, ascii_only=False, **more):
        if shutil.which("crm_simulate") is None:
            self.skipTest("Pacemaker's tools are not installed")
        console = self.open("demo", "--event-every=0", **more)
        console.see(r"OK  no problems")
        console.see(live())
        keys.take(console, steps, ascii_only, DEADLINE)

    def test_each_key_does_what_the_help_says(self):
        self.walk(keys.walk(NODES, "galera", "rabbitmq"))

    def test_a_merged_server_is_drained_in_every_haproxy(self):
        self.walk([
            keys.step("1", live()),
            keys.step("4", r"BACKEND +STATUS"),
            keys.step("+", r"├ controller-0"),
            keys.step("j", r"keystone_public/controller-0, sum of 3 instances"),
            keys.step("a", r"server keystone_public/controller-0 in all instances"),
            keys.step("d", r"3\. drain keystone_public/controller-0 \(HAProxy controller-2\)"),
            keys.step("Esc", r"BACKEND +STATUS", r"3\. drain"),
        ], columns=160, lines=50)

    def test_other_terminals_do_the_same(self):
        for term, has_mouse, function in (("xterm-256color", True, "F2"), ("screen-256color", True, "F2"),
                                          ("linux", False, "F9"), ("vt100", False, "F2")):
            with self.subTest(term=term):
                self.walk(keys.walk(NODES, "galera", "rabbitmq", has_mouse, function, page=10), term == "linux",
                          term=term, columns=80, lines=24)

    def test_no_key_is_left_out(self):
        """Of those that the help, the configuration and the table of names tell."""
        steps = keys.walk(NODES, "galera", "rabbitmq")
        pressed = keys.pressed(steps)
        groups = self.help()
        views = {title.split(":")[0]: digit for digit, title in groups.pop("Views").items()}
        for title, told in groups.items():
            with self.subTest(group=title):
                self.assertLessEqual(told.keys(), pressed)
        for title, digit in views.items():
            with self.subTest(view=title):
                self.assertIn(digit, pressed)
                self.assertLessEqual(groups.get(f"{title} view", {}).keys(), keys.pressed_in(steps, digit))
        done = subprocess.run([HOLTER, "--print-config"], capture_output=True, text=True, check=True)
        section = done.stdout[done.stdout.index("\nkeys {"):].split("\n}\n")[0]
        self.assertLessEqual(set(re.findall(r'^\s[a-z-]+ = "(.+)" # from', section, re.M)), pressed)
        with open(os.path.join(SOURCE, "src", "ui", "key.c"), encoding="utf-8") as text:
            names = re.findall(r'\[(KEY_\w+)\] = "(.+)"', text.read())
        self.assertLessEqual({name for code, name in names if code not in ("KEY_NOTHING", "KEY_OTHER")}, pressed)

    def help(self):
        """What the help says of keys: {group: {key: text}}."""
        console = self.file_console(lines=340)
        console.see("node1")
        console.keys("?")
        console.see("^ Symbols")
        groups = {}
        for line in re.search(r"(?ms)^ Global keys$.*^ Symbols$", console.screen())[0].splitlines()[:-1]:
            if title := re.match(r" (\S.*)", line):
                told = groups.setdefault(title[1], {})
            elif pair := re.match(r"  (\S+) +(\S.*)", line):
                told[pair[1]] = pair[2]
        self.quit(console)
        return groups

    def file_console(self, **more):
        return self.open(f"--pacemaker=file:{LAB}/healthy/crm_mon.xml", "--corosync=off", "--haproxy=off", **more)

    def test_what_was_sorted_is_so_the_next_time(self):
        console = self.file_console()
        console.see("node1")
        console.keys("2")
        console.see("PACEMAKER")
        console.keys("s")
        console.see("NODE↑")
        console.keys(":")
        console.keys(*"columns name state", "Enter")
        console.lose("FLAGS|TYPE|RES ")
        self.quit(console)
        path = os.path.join(self.state, "holter", "console")
        with open(path, encoding="utf-8") as text:
            lines = text.read().splitlines()
        self.assertIn("view nodes", lines)
        self.assertIn("sort nodes nodes name up", lines)
        self.assertIn("columns nodes nodes name state", lines)
        self.assertEqual(os.listdir(os.path.dirname(path)), ["console"])
        again = self.again(path)
        again.see("NODE↑")
        again.lose("FLAGS|TYPE|RES ")
        self.quit(again)

    def again(self, path):
        """A console that finds this state file."""
        with tempfile.TemporaryDirectory() as keep:
            kept = shutil.copy(path, keep)
            folder = temporary_folder(self)
            state = os.path.join(folder, "state", "holter")
            os.makedirs(state)
            shutil.copy(kept, state)
        console = Console(folder, ["env", "TERM=screen-256color", f"XDG_STATE_HOME={os.path.dirname(state)}", HOLTER,
                                   f"--pacemaker=exec:cat {LAB}/healthy/crm_mon.xml", "--corosync=off", "--haproxy=off"])
        self.addCleanup(console.close)
        return console

    def test_a_damaged_state_is_told_and_ignored(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "console")
            for text in ("sort nodes nodes name up\n", "holter-console 1\nview nodes\n\0", "\0\1\2"):
                with self.subTest(text=text):
                    with open(path, "w", encoding="utf-8") as out:
                        out.write(text)
                    console = self.again(path)
                    # The message expires, also while the cluster is being read.
                    console.see(r"/console: not a holter state file; ignoring the file")
                    console.see(keys.GRID)
                    self.quit(console)

    def test_of_a_state_of_another_version_what_is_known_is_taken_up(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "console")
            with open(path, "w", encoding="utf-8") as out:
                out.write("holter-console 9\nview nodes\nsort nodes nodes name up\nsort nodes nodes trunk down\nfold trunks\n")
            console = self.again(path)
            console.see("NODE↑", lost="ignoring")
            self.quit(console)

    def clusters(self, *args):
        """A console of two clusters, each with its zone."""
        folder = temporary_folder(self)
        path = os.path.join(folder, "holter.conf")
        with open(path, "w", encoding="utf-8") as out:
            for name, situation, zone in (("north", "healthy", "Asia/Tokyo"), ("south", "node-unclean", "America/New_York")):
                out.write(f'cluster "{name}" {{ pacemaker = "file:{LAB}/{situation}/crm_mon.xml"\n'
                          f'corosync = off\nhaproxy = {{"off"}}\ntz = "{zone}" }}\n')
        return self.open(f"--config={path}", *args)

    def test_clusters_are_switched_and_each_has_its_zone(self):
        console = self.clusters()
        console.see(r"✗ south +CRITICAL")  # the worst is on the first screen, and in the first row
        console.keys("1")
        console.see(r"holter +north.* \d\d:\d\d:\d\d JST")
        console.keys("0")
        console.see(r"✗ south +CRITICAL")
        console.keys("g", "Enter")
        console.see(r"holter +south.* \d\d:\d\d:\d\d E[SD]T")
        console.see(r"^ ✗ south: CRITICAL +node3 was lost")
        console.keys("0")
        console.see(r"▲ north +WARNING")
        console.keys("G", "Enter")
        console.see(r"holter +north.* JST")
        console.lose(r"^ ✗ south: CRITICAL")
        self.quit(console)

    def test_one_cluster_of_several_is_chosen(self):
        console = self.clusters("--cluster=south")
        console.see(r"holter +south.* E[SD]T")
        console.keys("0")
        console.see(r"0 does nothing here")
        self.quit(console)

    def test_a_person_has_own_keys(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "holter.conf")
            with open(path, "w", encoding="utf-8") as out:
                out.write('keys {\n\tquit = "x"\n\tpalette = "F2"\n}\n')
            console = self.open(f"--config={path}", f"--pacemaker=file:{LAB}/healthy/crm_mon.xml", "--corosync=off",
                                "--haproxy=off")
            console.see("x quit")
            console.keys("q")
            console.see("q does nothing here")
            console.keys("F2")
            console.see("Tab completes")
            console.keys("Escape")
            console.lose("Tab completes")
            console.keys("?")
            console.see(r"^ +x F10 +Quits holter")
            console.keys("x")
            self.assertEqual(console.ended(), 0)

    def test_wrong_keys_are_refused_with_their_line(self):
        cases = (
            ('keys {\n\tquitt = "x"\n}\n', ":2:", "quitt"),
            ('keys {\n\tquit = "Hyper-x"\n}\n', ":2:", "Hyper-x"),
            ('keys {\n\tquit = "5"\n}\n', ":2:", "5"),
            ('keys {\n\tsort = "x"\n\tquit = "x"\n}\n', ":3:", "key x is bound to both"),
        )
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "holter.conf")
            for text, line, word in cases:
                with self.subTest(text=text):
                    with open(path, "w", encoding="utf-8") as out:
                        out.write(text)
                    done = subprocess.run([HOLTER, f"--config={path}", "--print-config"], capture_output=True, text=True)
                    self.assertEqual(done.returncode, 1, done.stdout)
                    self.assertIn(path + line, done.stderr)
                    self.assertIn(word, done.stderr)
            with open(path, "w", encoding="utf-8") as out:
                out.write('keys {\n\tsort = "r"\n\trefresh = "s"\n}\n')  # two that change places
            done = subprocess.run([HOLTER, f"--config={path}", "--print-config"], capture_output=True, text=True)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn(f'sort = "r" # from: {path}:2', done.stdout)
            self.assertIn('quit = "q" # from: default', done.stdout)

    def test_an_own_key_takes_it_from_the_default(self):
        """A later version may bind what a person has bound before. Ctrl-L is the key of an action that can have no other."""
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "holter.conf")
            with open(path, "w", encoding="utf-8") as out:
                out.write('keys {\n\tsort = "q"\n\tpalette = "Ctrl-L"\n}\n')
            done = subprocess.run([HOLTER, f"--config={path}", "--print-config"], capture_output=True, text=True)
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertIn(f'sort = "q" # from: {path}:2', done.stdout)
            self.assertIn(f"# quit is unbound: {path}:2 binds its key to another action", done.stdout)
            with open(path, "w", encoding="utf-8") as out:
                out.write('keys {\n\tsort = "x"\n\tquit = "x"\n}\n')
            done = subprocess.run([HOLTER, "check", f"--config={path}", "--print-config"], capture_output=True, text=True)
            self.assertEqual((done.returncode, done.stderr), (0, ""))


if __name__ == "__main__":
    cli_case.main()
