#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""No record, no action; and what several processes record at once is all there."""

import fcntl
import os
import re
import shutil
import struct
import subprocess
import threading
import unittest

from cli_case import DEADLINE, main, wait_until
import do_case
import test_console

RECORD = re.compile(r'\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ user="[^"]*" from="10.0.0.9 5022 22" cluster="local" command="[^"]*"'
                    r'( step="([^"\\]|\\.)*")? outcome="[^"]*"')


class Record(do_case.Do):
    def audit(self):
        return self.get("state/holter/audit.log").splitlines()

    def entries(self):
        return [line.split("\t") for line in self.get("state/holter/journal-local").splitlines()[1:] if line.startswith("entry")]

    def hold(self, place):
        """Takes a lock on the journal, as another holter would. Returns the file that has it."""
        os.makedirs(f"{self.lab}/state/holter", 0o700, exist_ok=True)
        file = open(f"{self.lab}/state/holter/journal-local.lock", "w", encoding="ascii")
        self.addCleanup(file.close)
        fcntl.fcntl(file, fcntl.F_OFD_SETLK, struct.pack("hhqqi4x", fcntl.F_WRLCK, os.SEEK_SET, place, 1, 0))
        return file

    @unittest.skipIf(os.path.exists("/dev/log"), "there is a syslog, which is a record")
    def test_a_record_that_cannot_be_opened_refuses_the_action(self):
        os.makedirs(f"{self.lab}/state/holter/audit.log")
        self.refused("cannot write the audit record: cannot write", "standby", "n1", "--yes")

    @unittest.skipIf(os.path.exists("/dev/log"), "there is a syslog, which is a record")
    def test_a_record_is_never_written_through_a_link(self):
        self.put("elsewhere")
        self.put("state/holter/x")
        os.symlink(f"{self.lab}/elsewhere", f"{self.lab}/state/holter/audit.log")
        self.refused("cannot write the audit record: cannot write", "standby", "n1", "--yes")
        self.assertEqual(self.get("elsewhere"), "")

    def full_disk(self, *words):
        """Runs it where its state is on a disk with no room left, in a mount namespace of its own."""
        os.makedirs(f"{self.lab}/state", exist_ok=True)
        script = ('mount -t tmpfs -o size=16k none "$LAB/state" && mkdir "$LAB/state/holter" || exit 99\n'
                  'head -c 16384 /dev/zero >"$LAB/state/fill" 2>/dev/null\nexec "$@"')
        result = subprocess.run(["unshare", "--mount", "sh", "-c", script, "sh", *self.command(*words)], capture_output=True,
                                text=True, env=self.environment, timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False)
        if result.returncode == 99 or "unshare failed" in result.stderr:
            self.skipTest(f"no mount namespace: {result.stderr}")
        return result

    @unittest.skipUnless(shutil.which("unshare"), "no unshare")
    @unittest.skipIf(os.path.exists("/dev/log"), "there is a syslog, which is a record")
    def test_a_full_disk_refuses_the_action(self):
        result = self.full_disk("standby", "n1", "--yes")
        self.assertEqual(result.returncode, 1, result.stdout + result.stderr)
        self.assertIn("cannot write the audit record: cannot write", result.stderr)
        self.assertIn("No space left on device", result.stderr)
        self.assertEqual((self.acts(), self.balancer.lines), ([], []))

    @unittest.skipIf(os.path.exists("/dev/log"), "there is a syslog, which is a record")
    def test_a_record_that_ends_being_possible_stops_before_the_next_step(self):
        self.put("standby")
        self.balancer.state = "DRAIN"
        self.put("bin/crm_attribute", do_case.TOOL + '[ -n "$CIB_file" ] || { rm -f "$LAB/standby"; rm "$LAB/state/holter/audit.log"; '
                 'mkdir "$LAB/state/holter/audit.log"; }\n', 0o755)
        result = self.do("restore", "n1", "--yes=n1")
        self.assertEqual(result.returncode, 2, result.stdout + result.stderr)
        self.assertIn("step 3 of 3 failed", result.stderr)
        self.assertIn("cannot write the audit record", result.stderr)
        self.assertEqual((len(self.acts()), self.balancer.lines), (1, []))
        self.assertEqual([(entry[2], entry[3], entry[4]) for entry in self.entries()], [("stopped", "2", "3")])

    def test_a_journal_that_cannot_be_written_refuses_the_action(self):
        os.makedirs(f"{self.lab}/state/holter/journal-local")
        self.refused("cannot read", "standby", "n1", "--yes")
        self.assertIn("refused", self.audit()[-1])

    def test_a_damaged_journal_is_kept_and_stops_nothing(self):
        damaged = "holter-journal 1\nentry\t7\tdone\t1\t1\tput n2 into standby\tstandby n2\t\nent"
        self.put("state/holter/journal-local", damaged)
        result = self.do("standby", "n1", "--yes")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        kept = f"{self.lab}/state/holter/journal-local.damaged"
        self.assertIn(f"line 3 of the journal was corrupt; using the intact part and keeping the original as {kept}", result.stdout)
        self.assertEqual(self.get("state/holter/journal-local.damaged"), damaged)
        self.assertEqual([entry[5] for entry in self.entries()], ["put n2 into standby", "put n1 in standby"])

    def test_a_damaged_journal_that_cannot_be_kept_is_not_written_over(self):
        damaged = "holter-journal 1\nent"
        # The journal's name is as long as one can be.
        name = "x" * 241
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace("<crm_config/>", '<crm_config><cluster_property_set id="o">'
                 f'<nvpair id="o-1" name="cluster-name" value="{name}"/></cluster_property_set></crm_config>'), 0o755)
        self.put(f"state/holter/journal-{name}", damaged)
        self.refused("cannot keep it as", "standby", "n1", "--yes")
        self.assertEqual(self.get(f"state/holter/journal-{name}"), damaged)

    def test_a_damaged_journal_is_told_in_the_console(self):
        self.put("state/holter/journal-local", "holter-journal 1\nent")
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"line 2 of the journal was corrupt", b"journal-local.damaged", b"Close")
        terminal.press(b"\r", b"ctions")
        self.assertEqual(terminal.quit(), 0)

    def test_a_journal_that_another_keeps_locked_refuses_the_action(self):
        self.hold(0)
        self.refused("another holter process is writing the journal of local", "standby", "n1", "--yes")

    def test_a_journal_that_another_is_writing_is_waited_for(self):
        with self.hold(0) as lock:
            process = subprocess.Popen(self.command("standby", "n1", "--yes"), env=self.environment, stdin=subprocess.DEVNULL,
                                       stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
            # It is on record that it begins before the journal is written.
            wait_until(lambda: os.path.exists(f"{self.lab}/state/holter/audit.log"), process=process)
            self.assertEqual(self.acts(), [])
            lock.close()
            shown = process.communicate(timeout=DEADLINE)[0]
        self.assertEqual(process.returncode, 0, shown)
        self.assertEqual([entry[2] for entry in self.entries()], ["done"])

    def test_several_at_once_lose_nothing(self):
        """Two operators, and a console beside them."""
        self.balancer.peers = "app,n2,1,UP,40,2,\n"
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off",
                                         f"--haproxy=lb=unix:{self.lab}/haproxy.sock", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.see(b"n1", b"all 2 servers up")  # a source has its name before its data
        results = []

        def shell(weight):
            for i in range(3):
                results.append(self.do("server-health", "app/n1", "up" if (weight + i) % 2 else "down", "--yes"))

        threads = [threading.Thread(target=shell, args=(n,)) for n in range(2)]
        for thread in threads:
            thread.start()
        terminal.press(b":server-health app/n1 stopping\r", b"Do it")
        terminal.read_until(lambda _: "is computing" not in terminal.screen())
        terminal.press(b"\t\r", b"done and verified")
        for thread in threads:
            thread.join()
        for result in results:
            self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertEqual([entry[2] for entry in self.entries()], ["done"] * 7)
        self.assertEqual(len({entry[1] for entry in self.entries()}), 7)
        for line in self.audit():
            self.assertTrue(RECORD.fullmatch(line), line)
        self.assertEqual(len(self.audit()), 3 * 7)
        terminal.type(b"\rq")
        self.assertEqual(terminal.end(), 0)

    def test_what_another_is_doing_is_not_offered_as_interrupted(self):
        self.put("state/holter/journal-local", "holter-journal 1\nentry\t7\tbegun\t1\t3\tevacuate n1\tevacuate n1\t\n"
                 "tool\tt\tcrm_attribute\t--node=n1\t--name=standby\t--delete\n")
        self.hold(7)
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"n1")
        terminal.press(b"u", b"nothing to undo")
        self.assertNotIn(b"An action was interrupted", terminal.drawn())
        self.assertEqual(terminal.quit(), 0)

    def test_secrets_are_on_no_record(self):
        """Names that hold one: they reach the tool, and nothing else."""
        name = "n1 --password=geheim"
        for tool in ("crm_mon", "cibadmin"):
            script = self.get(f"bin/{tool}")
            for mark in ('name="n1" id="1"', 'uname="n1"'):
                script = script.replace(mark, mark.replace("n1", name), 1)
            self.put(f"bin/{tool}", script, 0o755)
        self.do("standby", name, "--yes", "--wait=1s")
        self.assertIn(f"--node={name}", self.acts()[0])
        self.assertNotIn("geheim", self.get("state/holter/audit.log"))


if __name__ == "__main__":
    main()
