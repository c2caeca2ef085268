#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Nothing acts where it is read-only: every command line, every byte to a HAProxy's socket and every HTTP method of a walk
through the whole console, of the wall, and of what runs without a terminal."""

import glob
import http.server
import os
import re
import subprocess
import threading
import unittest

import do_case
import test_console
from cli_case import DEADLINE, HOLTER, holter_argv, main, wait_until

ASKS = re.compile(r"show [a-z ]+(; ?show [a-z ]+)*")
STATISTICS = "# pxname,svname,scur,status,weight,type,\nhttp,n1,1,UP,1,2,\nhttp,BACKEND,1,UP,1,1,\n"
# A shell that notes each command it runs, as it has read it.
SHELL = """#!/bin/sh
[ "$3" != holter-wrapper ] || shift 4
exec /bin/sh -x "$@" 2>>"$LAB/shell.$$"
"""
# What one may run besides Pacemaker's tools: what makes a private folder and takes it away again, and nothing of another name.
FOLDER = (r"umask 077|id -u|\[ -w {0} \]|trap .+|exit 1|(mkdir|rm -rf) {0}/holter-tool-\d+|"
          r"find {0} -maxdepth 1 -name holter-tool-\* -user \d+ -mmin \+10 -exec rm -rf {{}} \+|"
          # … and, of the scheduler's answer in it, whether it tells any actions.
          r"export CIB_shadow_dir={0}/holter-tool-\d+|cat {0}/holter-tool-\d+/said|\[ \d+ = 0 \]|exit \d+|"
          r"grep -q <actions {0}/holter-tool-\d+/said")

# A user other than root lists the rules of sudo.
RULES = re.compile(r"exec sudo -n -l|id -un|u=\S+|sed -n .+ /etc/security/faillock.conf|\[ -s \S+ \]|continue|for d in .+")
# What joins the words of a split script, whose commands are then traced one by one.
JOINS = re.compile(r"set -- .+|eval shift; .+|shift")
# What finds Pacemaker's log and reads its end. The parts of a pipe are traced at once, so that their words mix.
LOG = re.compile(r"\[ -n (\S+ )?\]|\[ ! -f (\S+ )?\]|exec tail -c \d+ -- \S+|"
                 r"(\+|sed|-n|s/\^PCMK_logfile=//p|/etc/(sysconfig|default)/pacemaker|\$p|tr|-d|\"'| )+")
# What reads a backend's failed requests, without its awk programs.
REQUESTS = re.compile(r"(\+| |shift 4|export|exec|exit|\[|\]|-[fn]|find|-L|/proc/self/fd/0|-mmin|-60|tail|-c|--|pick|awk|-v|date|%s|journalctl|--quiet|"
                      r"--no-pager|--output=short-unix|--lines=|SYSLOG_IDENTIFIER=haproxy|journal|/var/log/[\w/*.]+|LC_ALL=C|[tw]=|\$1 \+ 0 >= t|\d|b|f|app/)+")
# What finds the start of the journal, and reads the log files with their rotations.
LOG_FILES = re.compile(r"export pattern=.+ LC_ALL=C|"
                       r"(\+| |ls|-dtr|-d|grep|denied|\[|\]|-[fnrsz]|-ge|\d|exit|break|date|%[sz]|unpack|with|shift|exec|return|gzip|xz|-dc|cat|"
                       r"head|tail|-c|tr|\\000|awk|"
                       r"NR == 1 \|\| \$0 ~ ENVIRON\[\"pattern\"\]|/var/log/[\w/.*\[\]-]+|journalctl|--system|--no-pager|--quiet|--output=short-unix|"
                       r"sed|s/\[\. \]\.\*//;q)+")


class Web:
    """A HAProxy's statistics page."""

    def __init__(self):
        self.requests = requests = []

        class Page(http.server.BaseHTTPRequestHandler):
            def answer(self):
                requests.append((self.command, self.path))
                self.send_response(200)
                self.send_header("Content-Type", "text/plain")
                self.send_header("Content-Length", str(len(STATISTICS)))
                self.end_headers()
                self.wfile.write(STATISTICS.encode())

            do_GET = do_POST = do_PUT = do_DELETE = do_HEAD = do_PATCH = answer

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Page)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def address(self):
        return f"http://127.0.0.1:{self.server.server_address[1]}/stats"

    def close(self):
        self.server.shutdown()
        self.server.server_close()


def reads(line):
    """Whether a call of Pacemaker's tools changes nothing of the cluster."""
    words = line.split("\t")
    if words[:3] == ["sudo", "-n", "-l"]:  # asks whether a rule matches, and runs nothing
        return True
    if words[:2] == ["sudo", "-n"]:
        words = words[2:]
    if words[-1] == "COPY" or words[0] in ("crm_mon", "tail", "journalctl"):
        return True
    if words[0] == "cibadmin":
        return words[1] in ("--query", "--empty")
    if words[0] == "attrd_updater":
        return words[1:3] == ["--query", "--all"] and len(words) == 4
    if words[0] == "crm_simulate":
        return any(word.startswith(("--live-check", "--xml-file")) for word in words)
    return words[0] == "crm_resource" and words[1] in ("--why", "--constraints", "--locate")


class ReadOnly(do_case.Do):
    def setUp(self):
        super().setUp()
        self.web = Web()
        self.addCleanup(self.web.close)
        for tool in ("crm_ticket", "crm_node", "crm_diff", "stonith_admin", "crm_resource", "attrd_updater"):
            self.put(f"bin/{tool}", do_case.TOOL, 0o755)
        self.put("bin/sudo", do_case.TOOL + "exit 1\n", 0o755)  # who is not root tries it where something is refused
        self.put("bin/sh", SHELL, 0o755)
        self.environment["XDG_RUNTIME_DIR"] = self.lab

    def sources(self):
        return ["--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock",
                f"--haproxy=web={self.web.address()}", f"--log-file={self.lab}/log"]

    def run_by_shells(self):
        """The words of each command that a shell ran, without the variables set for it."""
        for path in glob.glob(f"{self.lab}/shell.*"):
            with open(path, encoding="utf-8") as file:
                trace = file.read()
                if program := re.search(r"^\+ p=(index\(.+)", trace, re.M):
                    trace = trace.replace(program[1], "")
                # dash traces word by word. If it is killed within a line, that command never runs.
                for line in re.findall(r"^\++ (.+)\n", trace, re.M):
                    words = line.split()  # the shell's trace has no quotes of its own
                    while words and re.match(r"\w+=", words[0]):
                        del words[0]
                    if words:
                        yield words

    def assert_only_read(self):
        calls = self.get("calls").splitlines()
        self.assertTrue(calls and self.balancer.received and self.web.requests, "nothing was read at all")
        self.assertEqual([line for line in calls if not reads(line)], [])
        self.assertEqual([line for line in self.balancer.received if not ASKS.fullmatch(line)], [])
        self.assertEqual({method for method, _ in self.web.requests}, {"GET"})
        # What no stand-in notes stands in the log, which has every command.
        programs = set(re.findall(r" command (\S+)", self.get("log")))
        self.assertIn("crm_mon", programs)
        # It starts itself to read the day before, and is read-only there too.
        # The node reader describes this host's daemons, and has no way to act.
        reader = f"{os.path.dirname(HOLTER)}/holter-service-ask"
        tools = {"crm_mon", "cibadmin", "crm_simulate", "crm_resource", "attrd_updater"}
        self.assertLessEqual(programs, {HOLTER, reader, "sudo", *tools, "tail", "journalctl", "sh"})
        run = list(self.run_by_shells())
        self.assertTrue(run or "sh" not in programs, "a shell ran unseen")
        folder = re.compile(FOLDER.format(re.escape(self.lab)))
        lines = [" ".join(words) for words in run if not reads("\t".join(words))]
        self.assertEqual([line for line in lines if not any(known.fullmatch(line) for known in (folder, RULES, JOINS, LOG, REQUESTS, LOG_FILES))], [])

    def keys(self):
        printed = subprocess.run([HOLTER, "--config=/dev/null", "--print-config"], capture_output=True, text=True, check=True).stdout
        table = printed.split("\nkeys {\n", 1)[1].split("\n}", 1)[0]
        keys = dict(re.findall(r'^\t([a-z-]+) = "([^"]+)"', table, re.M))
        self.assertGreater(len(keys), 20)
        del keys["quit"]
        return [{"Space": " "}.get(key, key).encode() for key in keys.values()]

    def open(self):
        terminal = test_console.Terminal("console", "--read-only", *self.sources(), env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"n1", b"lb", b"web")
        return terminal

    def press(self, terminal, key):
        """A key, and a pause as a person makes it: an Esc that is followed at once would be another key."""
        terminal.type(key)
        wait_until(lambda: terminal.child.poll() is not None or not terminal.has_unread_keys(), pause=0.002)
        terminal.read_for(0.15 if key == b"\x1b" else 0.01)

    @unittest.skipUnless(os.path.exists("/etc/debian_version"), "rpm has its database here")
    def test_a_review_leaves_nothing_in_the_home(self):
        """Where rpm is installed beside dpkg, each question makes it an empty database."""
        self.put("bin/rpm", '#!/bin/sh\nmkdir -p "$HOME/.rpmdb"\n', 0o755)
        home = f"{self.lab}/home"
        done = subprocess.run(holter_argv("review", "--pacemaker=local", "--corosync=off", "--haproxy=off"), capture_output=True, text=True,
                              env={**self.environment, "HOME": home}, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertFalse(os.path.exists(home))
        self.assertIn("risk", done.stdout)

    def test_every_key_of_every_view(self):
        terminal = self.open()
        for view in b"12345679":
            for key in [b"\r", *self.keys()]:
                self.press(terminal, bytes([view]))
                self.press(terminal, key)
                if key in (b"\r", b":", b"/", b"?", b"a", b"u", b"w", b"@"):
                    # In what has opened now, too.
                    for inside in (b"\t", b"\r", b"w", b"\x1b", b"\x1b"):
                        self.press(terminal, inside)
                elif key == b"e":
                    # Otherwise the next keys would be the name of the exported file.
                    self.press(terminal, b"\x1b")
        # Only what changes is drawn again, and Services has the same footer as Nodes.
        terminal.press(b"2", b"member")
        terminal.press(b"\x0c", b"member", b"hat if", b"uit")
        self.assertNotIn(b"ndo", terminal.seen)
        for key in (b"a", b"u"):
            terminal.press(key, b"holter is in read-only mode")
            self.press(terminal, b"1")
            self.press(terminal, b"2")
        self.assertEqual(terminal.quit(), 0)
        self.assert_only_read()

    def test_every_command_of_the_palette(self):
        listed = self.do("--help").stdout.split("\nCommands:\n", 1)[1].split("\n\n", 1)[0]
        names = re.findall(r"^  ([a-z][a-z-]*)(?: |$)", listed, re.M)
        self.assertGreater(len(names), 25)
        terminal = self.open()
        for name in names:
            terminal.press(f":{name} n1\r".encode(), b"holter is in read-only mode")
            terminal.press(b"\x1b", b"uit")
        self.assertEqual(terminal.quit(), 0)
        self.assert_only_read()

    def test_the_wall_has_no_command_line_for_a_change(self):
        wall = test_console.Terminal("wall", *self.sources(), env=self.environment)
        self.addCleanup(wall.close)
        wall.wait_for(b"2/2 online")
        for line in (b"set-meta vip target-role Stopped", b"set-operation vip stop timeout=90s", b"set-property batch-limit 1",
                     b"set-attribute n1 site west", b"delete-property stonith-enabled", b"disable vip"):
            wall.type(b":" + line + b"\r\r")
        wall.type(b"q")  # none of the lines has this key, so all have been read when it ends
        self.assertEqual(wall.end(), 0)
        self.assertEqual([line for line in self.get("calls").splitlines() if not reads(line)], [])

    def test_the_wall_a_snapshot_and_a_check(self):
        for command in ("snapshot", "check"):
            subprocess.run(holter_argv(command, *self.sources()), env=self.environment, capture_output=True, timeout=DEADLINE, check=False)
        wall = test_console.Terminal("wall", *self.sources(), env=self.environment)
        self.addCleanup(wall.close)
        wall.wait_for(b"2/2 online")
        for key in [b"\r", b"\x1b", *self.keys()]:
            if wall.child.poll() is None:
                self.press(wall, key)
        if wall.child.poll() is None:
            wall.type(b"q")
        wall.end()
        self.assert_only_read()


if __name__ == "__main__":
    main()
