#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""SIGTERM and Ctrl-C end a command wherever it is blocked, and it leaves nothing behind."""

import contextlib
import fcntl
import glob
import itertools
import os
import signal
import subprocess

import cli_case
from cli_case import DEADLINE, HOLTER, wait_until
from do_case import Do


def proc_file(pid, name):
    with contextlib.suppress(FileNotFoundError, ProcessLookupError), open(f"/proc/{pid}/{name}", encoding="utf-8") as file:
        return file.read()
    return ""


class Signals(Do):
    def setUp(self):
        super().setUp()
        self.environment["XDG_RUNTIME_DIR"] = self.lab
        self.signals = itertools.cycle((signal.SIGTERM, signal.SIGINT))

    def start(self, command, output=subprocess.DEVNULL):
        sources = ["--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock", "--timeout=300s"]
        process = subprocess.Popen([HOLTER, *command.split(), *sources], stdin=subprocess.DEVNULL, stdout=output, stderr=output, env=self.environment)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def full_pipe(self):
        reader, writer = os.pipe()
        self.addCleanup(os.close, reader)
        self.addCleanup(os.close, writer)
        os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_GETPIPE_SZ)))
        return writer

    def assert_signal_ends(self, process):
        number = next(self.signals)
        process.send_signal(number)
        self.assertEqual(process.wait(DEADLINE), 0 if process.args[1] in ("serve", "record") else 128 + number)
        self.assertEqual(glob.glob(f"{self.lab}/holter-sandbox-*"), [])

    def test_blocked_on_a_full_pipe(self):
        if not os.path.exists("/proc/self/wchan"):
            self.skipTest("this kernel does not show where a process waits")
        for command in ("snapshot --format=json", "status", "check", "doctor", "review", "fix --preview", "job", "do standby n1 --preview",
                        "serve --listen=127.0.0.1:0"):
            with self.subTest(command):
                process = self.start(command, self.full_pipe())
                wait_until(lambda: "pipe_w" in proc_file(process.pid, "wchan"), process=process)
                self.assert_signal_ends(process)

    def assert_signal_ends_tools(self, command, prelude=""):
        self.put("pids")
        for tool in "crm_mon", "cibadmin":
            self.put(f"bin/{tool}", f'#!/bin/sh\n{prelude}\nsleep 300 &\necho $$ $! >>"$LAB/pids"\nwait\n', 0o755)
        process = self.start(command)
        wait_until(lambda: self.get("pids"), process=process)
        self.assert_signal_ends(process)
        wait_until(lambda: not any(proc_file(pid, "cmdline") for pid in self.get("pids").split()))

    def test_waiting_for_a_tool(self):
        for command in ("status", "check", "doctor", "review", "handover", "ack node-offline --for=1h", "fix --yes", "job", "undo", "do standby n1 --yes",
                        f"record --recordings={self.lab}/recordings", "serve --listen=127.0.0.1:0"):
            with self.subTest(command):
                self.assert_signal_ends_tools(command)

    def test_a_tool_that_ignores_sigterm_is_killed(self):
        self.assert_signal_ends_tools("status", "trap '' TERM")

    def test_at_a_prompt(self):
        status, shown = self.talk(["standby", "n1"], ("type the name", "\x03", None))
        self.assertEqual((status, self.acts()), (128 + signal.SIGINT, []), shown)
        self.assertEqual(glob.glob(f"{self.lab}/holter-sandbox-*"), [])


if __name__ == "__main__":
    cli_case.main()
