#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""History from a host whose journal begins too late, locally and over ssh."""

import gzip
import lzma
import os
import pathlib
import re
import subprocess
import time

import cli_case
import sshd_case
from cli_case import LONG_TIMEOUT, wait_until

JOURNALD = "/lib/systemd/systemd-journald"
HOUR = 3600
DOWN = "Server web/{} is DOWN, reason: Layer4 timeout, check duration: 2001ms. 0 active and 0 backup servers left."
FAILED = "error: Result of stop operation for {} on localhost: Timed Out after 60s"
PACKERS = {".gz": gzip.compress, ".xz": lzma.compress}


class LogFiles(sshd_case.SshdCase):
    def setUp(self):
        super().setUp()
        self.now = time.time()
        for directory in "/var/log", "/run/log", "/run/systemd", "/usr/local/sbin":
            os.makedirs(directory, exist_ok=True)
            subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", directory], check=True)
            self.addCleanup(subprocess.run, ["umount", "--lazy", directory], check=True)
        os.mkdir("/var/log/pacemaker")
        self.start(self.need(JOURNALD))
        wait_until(lambda: os.path.exists("/run/systemd/journal/stdout"))
        self.boot()

    def stamp(self, age):
        return time.strftime("%b %d %T", time.gmtime(self.now - age))

    def write_log(self, name, *entries):
        """Each entry is an age in seconds, and the line after its host."""
        path = pathlib.Path("/var/log", name)
        text = "".join(f"{self.stamp(age)} localhost {line}\n" for age, line in entries)
        path.write_bytes(PACKERS.get(path.suffix, bytes)(text.encode()))
        os.utime(path, (self.now - entries[-1][0],) * 2)

    def to_journal(self, program, line):
        """As a unit's output, at priority info unless the line begins with another, as in "<1>"."""
        subprocess.run(["systemd-cat", "-t", program], input=line, text=True, check=True)
        wait_until(lambda: re.sub(r"^<\d>", "", line) in subprocess.run(["journalctl"], capture_output=True, text=True, check=False).stdout)

    def journal_time(self, word):
        lines = subprocess.run(["journalctl", "--output=short-unix"], capture_output=True, text=True, check=True).stdout.splitlines()
        return next(float(line.split()[0]) for line in lines if word in line)

    def events(self, since="10h"):
        for route in (), ("--host=root@localhost",):
            yield cli_case.run("events", f"--since={since}", "--corosync=off", LONG_TIMEOUT, *route).stdout

    def test_rotations_fill_the_gap_once(self):
        def pacemaker(resource):
            return f"pacemaker-controld  [700] (log_executor_event) {FAILED.format(resource)}"

        self.to_journal("pacemaker-controld", FAILED.format("third"))
        self.now = self.journal_time("third")
        self.write_log("pacemaker/pacemaker.log-20200101.gz", (20 * HOUR, pacemaker("ancient")))
        self.write_log("pacemaker/pacemaker.log-20200102.xz", (8 * HOUR, pacemaker("first")))
        self.write_log("pacemaker/pacemaker.log", (4 * HOUR, pacemaker("second")), (0, pacemaker("third")))
        self.write_log("messages.2.gz", (30 * HOUR, "cron[1]: idle"), (6 * HOUR, f"haproxy[9]: {DOWN.format('two')}"))
        self.write_log("messages", (4 * HOUR, f"pacemaker-controld[700]: {FAILED.format('second')}"))
        for shown in self.events():
            for name in "first", "second", "third", "web/two":
                self.assertEqual(shown.count(name), 1, f"{name}\n{shown}")
            self.assertNotIn("ancient", shown)
            self.assertNotIn("no logs from", shown)

    def record_commands(self, *programs):
        """Returns an environment in which these programs log their arguments, as they do in root's logins."""
        for program in programs:
            path = pathlib.Path("/usr/local/sbin", program)
            path.write_text(f'#!/bin/sh\nprintf "%s\\n" "{program} $*" >>{self.folder.name}/commands.log\nexec {self.need(program)} "$@"\n')
            path.chmod(0o755)
        return {"PATH": f"/usr/local/sbin:{os.environ['PATH']}"}

    def commands_with(self, pattern):
        return re.findall(f"^.*(?:{pattern}).*$", self.log("commands"), re.MULTILINE)

    def test_a_log_is_read_without_its_name(self):
        self.write_log("haproxy.log.1.gz", (6 * HOUR, f"haproxy[9]: {DOWN.format('two')}"))
        self.write_log("haproxy.log", (HOUR, f"haproxy[9]: {DOWN.format('three')}"))
        env = self.record_commands("ssh", "cat", "gzip")
        shown = cli_case.run("events", "--since=10h", "--corosync=off", LONG_TIMEOUT, "--host=root@localhost", env=env).stdout
        self.assertRegex(shown, "(?s)web/two.*web/three")
        self.assertTrue(self.commands_with("gzip -dc"))
        self.assertEqual(self.commands_with("/var/log/haproxy"), [])

    def test_the_journal_is_searched_without_haproxys_name(self):
        self.to_journal("haproxy", f"<1>{DOWN.format('two')}")
        self.to_journal("haproxy", f"[WARNING]  (9) : {DOWN.format('three')}")
        self.to_journal("other", f"<1>haproxy[9]: {DOWN.format('four')}")
        env = self.record_commands("ssh", "journalctl")
        shown = cli_case.run("events", "--format=json", "--since=10h", "--corosync=off", LONG_TIMEOUT, "--host=root@localhost", env=env).stdout
        self.assertRegex(shown, "(?s)web/two.*web/three")
        self.assertNotIn("web/four", shown)
        self.assertTrue(self.commands_with("^journalctl.*--priority=notice"))
        self.assertEqual(self.commands_with("journalctl.*haproxy"), [])

    def test_a_review_names_no_daemon(self):
        self.put("/etc/keepalived/keepalived.conf", "vrrp_instance front {\n virtual_router_id 300\n}\n")
        env = self.record_commands("ssh", "cat", "ls", "grep", "awk", "sed")
        shown = cli_case.run("review", *self.options("root"), env=env).stdout
        self.assertRegex(shown, "haproxy.cfg")
        self.assertRegex(shown, "keepalived.conf")
        self.assertTrue(self.commands_with("^cat"))
        found = [line for line in self.commands_with("haproxy|keepalived|corosync") if " -O forward " not in line]
        self.assertFalse(found, "\n".join(found))

    def test_what_no_log_covers_is_named(self):
        self.write_log("messages", (2 * HOUR, "cron[1]: idle"), (HOUR, f"haproxy[9]: {DOWN.format('two')}"))
        for shown in self.events():
            self.assertRegex(shown, f"no logs from localhost before .*{self.stamp(2 * HOUR)[-8:]} .*HAProxy")

    def test_a_journal_that_covers_the_period_is_enough(self):
        self.to_journal("haproxy", f"[WARNING]  (9) : {DOWN.format('three')}")
        since = int(time.time()) + 1
        wait_until(lambda: time.time() > since)
        self.now = time.time()
        self.write_log("messages", (0, f"haproxy[9]: {DOWN.format('two')}"))
        self.to_journal("haproxy", f"[WARNING]  (9) : {DOWN.format('four')}")
        for shown in self.events(time.strftime("%FT%TZ", time.gmtime(since))):
            self.assertRegex(shown, "web/four.*Layer4 timeout")
            self.assertNotRegex(shown, "web/two|no logs from")


if __name__ == "__main__":
    sshd_case.main()
