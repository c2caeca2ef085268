#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The commands in the guide, and in the other pages of doc, print what those show.

A block begins with "```console SCENE". SCENE is a situation of the lab, as captured in tests/fixtures/lab, or `archive` for the logs in
tests/fixtures/past. If the capture has a CIB, Pacemaker's real tools work on a copy of it.
A line "..." stands for omitted lines, and "..." at the end of a line for the rest of it.
In "```screen SCENE", the console is compared, without the notes in the margin.
In "```demo", each line "> KEYS" is typed into a new demo, and the lines after it are the dialog that this leads to.
In "```demo page", they are the whole screen."""

import os
import pathlib
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest

import cli_case
from cli_case import DEADLINE, SOURCE, Case, holter_argv, wait_until
from test_console import LAB, is_running

# What depends on when the test runs.
CHANGING = (r"\d{4}-\d\d-\d\d", r"\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun)( \d+ [A-Z][a-z]{2})?\b", r"\d\d:\d\d(:\d\d)?")
# The age of a captured problem grows, and its length decides whether it wraps to a line of its own.
AGE = r"\s+\(for\s\d[\d\sdhms]*\)"


def blocks(kind):
    pages = "".join(path.read_text(encoding="utf-8") for path in sorted(pathlib.Path(SOURCE, "doc").glob("*.md")))
    return re.findall(rf"(?ms)^```{kind} ?(\S*)\n(.*?)^```$", pages)


def steady(line):
    line = line.replace("Error occurred", "error")  # Pacemaker 3's name for exit status 1
    for pattern in CHANGING:
        line = re.sub(pattern, "TIME", line)
    return " ".join(re.sub("─+", "─", line).split())


def matches(shown, printed):
    pattern = ""
    shown, printed = re.sub(AGE, "", shown), re.sub(AGE, "", printed)
    for line in map(steady, shown.splitlines()):
        if line == "...":
            pattern += r"(?:.*\n)*?"
        else:
            pattern += re.escape(line.removesuffix("...")) + (".*\n" if line.endswith("...") else "\n")
    return re.fullmatch(pattern, "".join(steady(line) + "\n" for line in printed.splitlines())) is not None


def dialog(screen):
    """The lines with text in the open dialog, whose frame is indented by one column."""
    return "".join(line + "\n" for line in re.findall(r"(?m)^ │(.*)│$", screen) if line.strip())


@unittest.skipUnless(cli_case.have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Guide(Case):
    def environment(self):
        home = self.folder.name
        return {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "TZ": "UTC", "HOME": home, "XDG_RUNTIME_DIR": home}

    def enter(self, scene):
        """Returns the environment of a user whose cluster is in this situation."""
        home, environment = self.folder.name, self.environment()
        sources = "pacemaker = off\ncorosync = off\nhaproxy = {off}"
        if scene == "archive":
            shutil.copyfile(f"{LAB}/../past/cluster.tar.xz", f"{home}/cluster.tar.xz")
        else:
            os.makedirs(f"{home}/{scene}", exist_ok=True)
            for name in os.listdir(f"{LAB}/{scene}"):
                shutil.copyfile(f"{LAB}/{scene}/{name}", f"{home}/{scene}/{name}")
            pacemaker = f"exec:cat {scene}/crm_mon.xml"
            if os.path.exists(f"{home}/{scene}/cib.xml"):
                pacemaker, environment["CIB_file"] = "local", f"{home}/{scene}/cib.xml"
            sources = f'pacemaker = "{pacemaker}"\ncorosync = "exec:cat {scene}/corosync.txt"\nhaproxy = {{"node1=exec:cat {scene}/haproxy.txt"}}'
        os.makedirs(f"{home}/.config/holter", exist_ok=True)
        self.write(".config/holter/holter.conf", f'dialect = pacemaker\ncluster "lab" {{\n{sources}\n}}\n')
        return environment

    def test_commands(self):
        found = blocks("console")
        self.assertGreater(len(found), 5)
        for scene, block in found:
            environment = self.enter(scene)
            for command, shown in re.findall(r"(?m)^\$ holter (.*)\n((?:(?!\$ ).*\n)*)", block):
                with self.subTest(command):
                    result = subprocess.run(holter_argv(*shlex.split(command)), env=environment, cwd=self.folder.name, text=True,
                                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=DEADLINE, check=False)
                    self.assertTrue(matches(shown, result.stdout), f"\nThe guide shows:\n{shown}\nholter prints:\n{result.stdout}")

    def open_console(self, environment, *arguments):
        """Returns a function that runs a tmux command on this console."""
        socket = tempfile.mkdtemp(dir=self.folder.name) + "/s"

        def tmux(*words):
            return subprocess.run(["tmux", "-u", "-f", "/dev/null", "-S", socket, *words], env=environment, cwd=self.folder.name,
                                  capture_output=True, text=True, check=words != ("kill-server",)).stdout

        pid = int(tmux("new-session", "-d", "-x", "80", "-y", "24", "-P", "-F", "#{pane_pid}", *holter_argv(*arguments)))
        # It saves its state after the hangup, so the directory must outlast it.
        self.addCleanup(wait_until, lambda: not is_running(pid), "the console has not exited")
        self.addCleanup(tmux, "kill-server")
        return tmux

    def see(self, tmux, shown, part=str):
        def screen():
            return tmux("capture-pane", "-p")
        wait_until(lambda: matches(shown, part(screen())), lambda: f"\nThe guide shows:\n{shown}\nThe console shows:\n{screen()}", pause=0.1)

    @unittest.skipUnless(shutil.which("tmux"), "tmux is not installed")
    def test_screen(self):
        (scene, block), = blocks("screen")
        self.see(self.open_console(self.enter(scene), "console"), re.sub(r"(?m) *◂.*$", "", block))

    @unittest.skipUnless(shutil.which("tmux"), "tmux is not installed")
    def test_actions_in_the_demo(self):
        found = blocks("demo")
        self.assertGreater(len(found), 2)
        for part, block in found:
            tmux = self.open_console(self.environment(), "demo", "--event-every=0")
            # A move is planned differently before the CIB has been read, and a drain before each HAProxy has.
            tmux("resize-window", "-x", "120", "-y", "50")
            self.see(tmux, "True", lambda screen: str(all(word in screen for word in ("● OK", "loss of any one", " live  "))))
            tmux("resize-window", "-x", "80", "-y", "24")
            for keys, shown in re.findall(r"(?m)^> (.*)\n((?:(?!> ).*\n)*)", block):
                if keys == "Enter" or len(keys) == 1:
                    tmux("send-keys", keys)
                else:
                    tmux("send-keys", keys, "Enter")
                self.see(tmux, shown, str if part == "page" else dialog)
            tmux("kill-server")

    def test_a_difference_is_noticed(self):
        self.assertTrue(matches("a  03:12\n...\nd ...\n", "a 14:00\nb\nc\nd e\n"))
        for printed in ("a 14:00\n", "x\na 14:00\nd e\n", "a 14:00\nd e\nf\n", "b 14:00\nd e\n"):
            self.assertFalse(matches("a  03:12\n...\nd ...\n", printed), printed)

    def test_the_age_of_a_problem_makes_no_difference(self):
        for printed in ("a\nb\n", "a (for 27d)\nb\n", "a\n    (for 27d 3h)\nb\n"):
            self.assertTrue(matches("a\nb\n", printed), printed)
        self.assertFalse(matches("a\nb\n", "a (for now)\nb\n"))


if __name__ == "__main__":
    cli_case.main()
