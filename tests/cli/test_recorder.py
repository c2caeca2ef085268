#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter record: what it keeps, how it ends, and what is left when it is killed at any moment.

HOLTER_KILLS says how often it is killed (100)."""

import bz2
import contextlib
import io
import json
import os
import random
import signal
import subprocess
import sys
import tarfile
import threading
import time
import unittest

sys.dont_write_bytecode = True
import test_console  # noqa: E402
from cli_case import CSV, DEADLINE, SOURCE, STATUS, Case, have_scheduler, holter_argv, main, run, wait_until  # noqa: E402
from test_console import LAB  # noqa: E402
from test_replay import count_documents  # noqa: E402

KILLS = int(os.environ.get("HOLTER_KILLS", "100"))
HEAD = b"hRec"


class Recorder(Case):
    def start(self, *args, haproxy="off", path=os.environ["PATH"], **variables):
        self.recordings = os.path.join(self.folder.name, "rec")
        env = {"PATH": path, "LC_ALL": "C.UTF-8", "HOME": self.folder.name, **variables}
        child = subprocess.Popen(holter_argv("record", f"--recordings={self.recordings}", "--corosync=off", f"--haproxy={haproxy}",
                                             "--interval=20ms", *args), stderr=subprocess.PIPE, text=True, env=env)
        self.addCleanup(child.stderr.close)
        self.addCleanup(child.wait)
        self.addCleanup(child.kill)
        self.child = child
        return child

    def records(self):
        """All that was written, the segments one after the other."""
        folder = os.path.join(self.recordings, "local")
        text = b""
        names = os.listdir(folder) if os.path.isdir(folder) else []
        for name in sorted(name for name in names if name.endswith(".rec")):  # one that is being made has another name
            # A recorder that starts may remove a segment meanwhile.
            with contextlib.suppress(FileNotFoundError), open(os.path.join(folder, name), "rb") as file:
                text += file.read()
        return text

    def documents(self):
        return count_documents(os.path.join(self.recordings, "local"))

    def change(self, number):
        """The status changes, whole: a new file takes the name of the old one."""
        new = self.write("new.xml", STATUS.replace('id="vip"', f'id="vip{number}"'))
        os.replace(new, os.path.join(self.folder.name, "status.xml"))

    def test_a_source_is_logged_when_it_fails_and_when_it_recovers(self):
        child = self.start(f"--pacemaker=file:{self.folder.name}/status.xml")
        deadline = threading.Timer(60, child.kill)
        deadline.start()
        self.addCleanup(deadline.cancel)
        self.assertIn("recording to ", child.stderr.readline())
        for _ in range(2):
            self.assertRegex(child.stderr.readline(), "^holter: local: Pacemaker cannot be read: .*status.xml")
            self.change(1)
            self.assertEqual(child.stderr.readline(), "holter: local: Pacemaker can be read again\n")
            os.unlink(f"{self.folder.name}/status.xml")

    def test_records_until_it_is_ended(self):
        self.change(1)
        child = self.start(f"--pacemaker=file:{self.folder.name}/status.xml")
        wait_until(lambda: self.documents() >= 1, "the first document", self.child)
        before = self.documents()
        self.change(2)
        wait_until(lambda: self.documents() > before, "the second document", self.child)
        child.send_signal(signal.SIGTERM)
        self.assertEqual(child.wait(DEADLINE), 0)
        self.assertIn("recording to ", child.stderr.read())
        self.assertIn(b"Terminated", self.records()[-20:])
        for folder, _, names in os.walk(self.recordings):
            self.assertEqual(os.stat(folder).st_mode & 0o77, 0)
            for name in names:
                self.assertEqual(os.stat(os.path.join(folder, name)).st_mode & 0o77, 0)

    @unittest.skipUnless(os.geteuid() == 0, "only root writes what is another's")
    def test_what_root_records_in_the_folder_of_a_service_is_the_service_s(self):
        """Else the service could not go on."""
        os.chown(self.folder.name, 65534, 65534)
        self.change(1)
        child = self.start(f"--pacemaker=file:{self.folder.name}/status.xml")
        wait_until(lambda: self.documents() >= 1, "the first document", self.child)
        child.send_signal(signal.SIGTERM)
        self.assertEqual(child.wait(DEADLINE), 0)
        found = {path: os.stat(path).st_uid for folder, _, names in os.walk(self.recordings)
                 for path in (folder, *(os.path.join(folder, name) for name in names))}
        self.assertEqual(len(found), 5, "two folders, the list of owners, the lock and a segment")
        self.assertEqual(set(found.values()), {65534}, found)

    def test_events_of_a_recording(self):
        """What was different from one reading to the next, and the operations that Pacemaker remembers."""
        def put(name, text):
            os.replace(self.write("new", text), os.path.join(self.folder.name, name))

        def wait_for_another(before):
            wait_until(lambda: self.documents() > before, "what has changed", self.child)
            return self.documents()

        well = ('<node_history><node name="n1"><resource_history id="vip" orphan="false" migration-threshold="3">'
                '<operation_history call="9" task="monitor" rc="0" rc_text="ok" interval="2000ms" exec-time="3ms" '
                f'last-rc-change="{time.strftime("%Y-%m-%d %H:%M:%SZ", time.gmtime())}"/></resource_history></node></node_history>')
        put("status.xml", STATUS.replace("<status ", well + "<status "))
        put("haproxy.csv", CSV)
        child = self.start(f"--pacemaker=file:{self.folder.name}/status.xml", haproxy=f"lb=file:{self.folder.name}/haproxy.csv")
        wait_until(lambda: self.documents() >= 2, "both sources", self.child)
        count = self.documents()
        put("haproxy.csv", CSV.replace("n1,1,UP", "n1,1,DRAIN"))
        count = wait_for_another(count)
        failed = time.strftime("%Y-%m-%d %H:%M:%SZ", time.gmtime())
        history = ('<node_history><node name="n1"><resource_history id="vip" orphan="false" migration-threshold="3">'
                   f'<operation_history call="9" task="monitor" rc="7" rc_text="not running" interval="2000ms" exec-time="3ms" '
                   f'last-rc-change="{failed}"/></resource_history></node></node_history>')
        put("status.xml", STATUS.replace('standby="false"', 'standby="true"').replace("<status ", history + "<status "))
        count = wait_for_another(count)
        put("status.xml", STATUS.replace("<status ", history + "<status "))
        wait_for_another(count)
        child.send_signal(signal.SIGTERM)
        self.assertEqual(child.wait(DEADLINE), 0)
        done = run("events", self.recordings, "--format=json")
        self.assertEqual(done.returncode, 0, done.stderr)
        told = [(event["kind"], event["node"], event["resource"], event["text"]) for event in json.loads(done.stdout)["events"]]
        self.assertCountEqual(told, [
            ("server-drain", "lb", "app/n1", "server app/n1 is draining (reported by HAProxy on lb)"),
            ("configuration", "n1", None, 'standby of n1 set to "on"'),
            ("configuration", "n1", None, 'standby of n1 set to "off"'),
            ("stop", "n1", "vip", "vip was found stopped on n1"),
            ("failure", "n1", "vip", "monitor of vip failed on n1: not running"),
        ])

    def test_begins_with_what_the_cluster_knows(self):
        """A new recording gets the scheduler's inputs in front of it, as what crm_mon would have said, and not their secrets."""
        bin_folder = os.path.join(self.folder.name, "bin")
        os.mkdir(bin_folder)
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml"), encoding="utf-8") as file:
            cib = file.read().replace("</crm_config>", '<cluster_property_set id="s"><nvpair id="p" name="password" value="tulip"/>'
                                                       "</cluster_property_set></crm_config>")
        begin = int(time.time()) - 7200
        with tarfile.open(os.path.join(bin_folder, "inputs.tar"), "w") as tar:
            for number, standby in enumerate(("off", "off", "on")):
                text = cib.replace("<cib ", f'<cib execution-date="{begin + 600 * number}" ', 1).replace(
                    'uname="node2">', f'uname="node2"><instance_attributes id="n2"><nvpair id="n2s" name="standby" value="{standby}"/>'
                                      "</instance_attributes>", 1)
                data = bz2.compress(text.encode())
                info = tarfile.TarInfo(f"var/lib/pacemaker/pengine/pe-input-{number}.bz2")
                info.size = len(data)
                tar.addfile(info, io.BytesIO(data))
        for name, script in ("tar", f"cat {bin_folder}/inputs.tar"), ("crm_mon", f"cat {self.folder.name}/status.xml"):
            with open(os.path.join(bin_folder, name), "w", encoding="utf-8") as file:
                file.write(f"#!/bin/sh\n{script}\n")
            os.chmod(file.name, 0o755)
        self.change(1)
        child = self.start("--pacemaker=local", path=f"{bin_folder}:/usr/bin:/bin")
        folder = os.path.join(self.recordings, "local")
        wait_until(lambda: os.path.isdir(folder) and any(name.startswith("00000000-") for name in os.listdir(folder)), "what was before", self.child)
        # A head, a source and its documents: two of before, and what is true now.
        wait_until(lambda: self.records().count(HEAD) >= 7, "the status", self.child)
        self.assertIn("recording to ", child.stderr.readline())
        self.assertIn("imported the history of", child.stderr.readline())
        child.send_signal(signal.SIGTERM)
        self.assertEqual(child.wait(DEADLINE), 0)
        self.assertNotIn(b"tulip", self.records())
        events = json.loads(run("events", self.recordings, "--format=json").stdout)
        self.assertIn('standby of node2 set to "on"', [event["text"] for event in events["events"]])
        self.assertIn("scheduler inputs of", " ".join(events["missing"]))
        report = run("report", f"--recordings={self.recordings}", "--pacemaker=local", "--format=json")
        self.assertEqual(json.loads(report.stdout)["from"][:19], time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(begin)), report.stdout[:500])

    def live(self, **answers):
        """Pacemaker's tools, each of which prints a file of this name. Returns the path with them."""
        bin_folder = os.path.join(self.folder.name, "bin")
        os.mkdir(bin_folder)
        for name, text in answers.items():
            self.write(name, text)
            with open(os.path.join(bin_folder, name), "w", encoding="utf-8") as file:
                file.write(f"#!/bin/sh\ncat {self.folder.name}/{name}\n")
            os.chmod(file.name, 0o755)
        return f"{bin_folder}:/usr/bin:/bin"

    def test_a_portable_copy_adds_the_earlier_states(self):
        """Its process is the dynamic loader, so it must be started again by the file that has started it."""
        called = os.path.join(self.folder.name, "called")
        starter = self.write("starter", f'#!/bin/sh\necho "$1 $2" >{called}.new && mv {called}.new {called}\n')
        os.chmod(starter, 0o755)
        self.start("--pacemaker=local", path=self.live(crm_mon=STATUS, cibadmin=""), HOLTER_STARTED_BY=starter)
        wait_until(lambda: os.path.exists(called), "the starter is called", self.child)
        with open(called, encoding="utf-8") as file:
            self.assertEqual(file.read(), "record --earlier\n")

    def test_what_a_tool_says_of_the_past_does_nothing_to_a_terminal(self):
        """tar names files, here or on another host."""
        path = self.live(cibadmin="")
        tar = os.path.join(self.folder.name, "bin", "tar")
        with open(tar, "w", encoding="utf-8") as file:
            file.write("#!/bin/sh\nprintf 'tar: a\\033[2Jb: Permission denied\\n' >&2\nexit 2\n")
        os.chmod(tar, 0o755)
        done = run("record", "--earlier", "--pacemaker=local", f"--recordings={self.folder.name}/rec", env={"PATH": path})
        self.assertIn("Permission denied", done.stderr)
        self.assertNotIn("\x1b", done.stderr)

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
    def test_what_if_is_asked_of_a_recording(self):
        """The CIB is kept beside the status, with each change, and without its secrets."""
        with open(os.path.join(LAB, "healthy", "cib.xml"), encoding="utf-8") as file:
            cib = file.read().replace("</crm_config>", '<cluster_property_set id="s"><nvpair id="p" name="password" value="tulip"/>'
                                                       "</cluster_property_set></crm_config>")
        with open(os.path.join(LAB, "healthy", "crm_mon.xml"), encoding="utf-8") as file:
            status = file.read()
        child = self.start("--pacemaker=local", path=self.live(crm_mon=status, cibadmin=cib))

        def is_recorded(text):
            """Whether the last state of the recording is that of this CIB."""
            return run("diff", self.write("wanted.xml", text), self.recordings).returncode == 0
        wait_until(lambda: is_recorded(cib), "status and CIB", self.child)
        for name, text in ("cibadmin", cib), ("crm_mon", status):
            os.replace(self.write("new", text.replace("mail", "letters")), os.path.join(self.folder.name, name))
        wait_until(lambda: is_recorded(cib.replace("mail", "letters")), "both are others", self.child)
        child.send_signal(signal.SIGTERM)
        self.assertEqual(child.wait(DEADLINE), 0)
        self.assertNotIn(b"tulip", self.records())
        environment = {"XDG_RUNTIME_DIR": self.folder.name, "XDG_STATE_HOME": self.folder.name}
        terminal = test_console.Terminal("replay", self.recordings, env=environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"3/3 online")
        terminal.press(b"2", b"member")
        terminal.press(b"w", b"what if node1 fails", b"show all steps")
        terminal.press(b"+", b"letters moves from node1")

    def test_second_writer_is_refused(self):
        self.change(1)
        self.start(f"--pacemaker=file:{self.folder.name}/status.xml")
        wait_until(lambda: HEAD in self.records(), "the first record", self.child)
        second = self.start(f"--pacemaker=file:{self.folder.name}/./status.xml")
        self.assertEqual(second.wait(DEADLINE), 2)
        self.assertIn("another holter is already recording to", second.stderr.read())

    def test_a_saved_cib_is_refused(self):
        done = run("record", "--pacemaker=cib:/nowhere.xml", f"--recordings={self.folder.name}")
        self.assertEqual(done.returncode, 1)
        self.assertIn("a saved CIB never changes", done.stderr)

    def test_killed_at_any_moment(self):
        """What had been written before it was killed is there after it, and the next one goes on."""
        random.seed(5)
        number = 0
        self.change(number)
        seen = written = 0
        for kill in range(KILLS):
            child = self.start(f"--pacemaker=file:{self.folder.name}/status.xml")
            # Each second one has begun to write; the others are killed at any moment from their start on.
            if kill % 2 == 0:
                wait_until(lambda: len(self.records()) > written, "the first record", self.child)
            until = time.monotonic() + random.uniform(0, 0.08)
            while time.monotonic() < until:
                number += 1
                self.change(number)
                time.sleep(random.uniform(0, 0.02))
            before = self.records()
            child.kill()
            child.wait()
            self.assertTrue(self.records().startswith(before))
            written = len(self.records())
            seen = max(seen, self.records().count(b"holter-recording 1\n"))
        child = self.start(f"--pacemaker=file:{self.folder.name}/status.xml")
        wait_until(lambda: self.records().count(b"holter-recording 1\n") > seen, "recording continues", self.child)
        done = run("events", self.recordings)
        self.assertEqual(done.returncode, 0, done.stderr)


if __name__ == "__main__":
    main()
