#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Clusters without a configured name keep their own state, by whichever route they are read."""

import contextlib
import json
import os
import pathlib
import signal
import subprocess

from cli_case import STATUS, Case, holter_argv, main, run, wait_until

BLOCKED = STATUS.replace('blocked="false"', 'blocked="true"').replace(' failed="false"', ' failed="true"')


class Owners(Case):
    def setUp(self):
        super().setUp()
        self.state = pathlib.Path(self.folder.name, "holter")
        self.env = {"XDG_STATE_HOME": self.folder.name, "PATH": os.environ["PATH"]}
        self.config = "--config=" + self.write("holter.conf", f'recordings = "{self.state}/recordings"')
        self.east, self.west = self.source("a", "east1"), self.source("b", "west1")

    def source(self, file, node):
        return "--pacemaker=file:" + self.write(file, BLOCKED.replace('"n1"', f'"{node}"'))

    def holter(self, *words):
        return run(*words, self.config, env=self.env).stdout

    def acknowledge(self, source, user):
        self.holter("ack", "resource-blocked", "--for=1h", f"--by={user}", source)

    def users(self, source):
        problems = json.loads(self.holter("snapshot", "--format=json", source))["clusters"][0]["problems"]
        return {p["acknowledged"]["by"] for p in problems if p["acknowledged"]}

    def record(self, source):
        with subprocess.Popen(holter_argv("record", self.config, source), env=self.env, stderr=subprocess.PIPE, text=True) as child:
            try:
                self.warnings = ""
                line = child.stderr.readline()
                while "same cluster" in line:
                    self.warnings += line
                    line = child.stderr.readline()
                path = pathlib.Path(line.split()[-1])
                wait_until(lambda: any(b"diagnosis " in segment.read_bytes() for segment in path.glob("*.rec")), process=child)
            finally:
                child.terminate()
        return path.name

    def test_acknowledgments_follow_the_cluster(self):
        self.acknowledge(self.east, "ann")
        self.assertEqual(self.users(self.west), set())
        self.acknowledge(self.west, "bob")
        self.assertEqual(self.users(self.source("c", "east1")), {"ann"})
        self.assertEqual(self.users(self.source("a", "west1")), {"bob"})
        self.assertNotIn("ann", self.holter("ack", "--list", self.west))

    def test_an_acknowledgment_without_a_source_is_for_the_only_known_cluster(self):
        bare = ["ack", "resource-blocked", "--for=1h", self.config, "--pacemaker=off", "--corosync=off", "--haproxy=off"]
        self.acknowledge(self.east, "ann")
        run(*bare, "--by=bob", env=self.env)
        self.assertEqual((self.users(self.east), self.users(self.west)), ({"bob"}, set()))
        self.acknowledge(self.west, "eve")
        done = run(*bare, "--by=joe", env=self.env)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("which cluster?", done.stderr)
        self.assertEqual((self.users(self.east), self.users(self.west)), ({"bob"}, {"eve"}))

    def test_a_file_without_an_owner_is_found(self):
        self.acknowledge(self.east, "ann")
        (self.state / ".owners").unlink()
        self.assertEqual(self.users(self.east), {"ann"})

    def test_each_cluster_has_its_recording(self):
        self.assertEqual(self.record(self.east), "local")
        self.assertIn("east1", self.holter("incident", self.east))
        self.assertNotIn("east1", self.holter("incident", self.west))
        self.assertRegex(self.record(self.west), "^local-")
        self.assertIn("west1", self.holter("incident", self.west))
        self.assertIn("vip", self.holter("report", "--format=json"))
        self.assertEqual(self.record(self.east), "local")

    def test_another_route_continues_the_recording(self):
        self.record(self.east)
        self.assertRegex(self.record(self.west), "^local-")
        self.assertEqual(self.record(self.source("c", "east1")), "local")
        self.assertEqual(self.record(self.source("d", "west1")), self.record(self.west))

    @contextlib.contextmanager
    def running(self, *words):
        with subprocess.Popen(holter_argv(*words, self.config), env=self.env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as child:
            try:
                yield child
            finally:
                child.terminate()

    def test_a_clone_is_recorded_beside_a_running_recorder(self):
        with self.running("record", self.east) as child:
            wait_until(lambda: any("\nnode" in path.read_text() for path in self.state.glob("recordings/.owners")), process=child)
            self.assertRegex(self.record(self.source("c", "east1")), "^local-")

    def test_a_failed_first_reading_is_repeated(self):
        self.record(self.east)
        with self.running("record", f"--pacemaker=file:{self.folder.name}/c") as child:
            wait_until(lambda: list(self.state.glob("recordings/local-*/*.rec")), process=child)
        self.assertEqual(self.record(self.source("c", "east1")), "local")
        self.assertIn("using local and leaving local-", self.warnings)

    def test_the_first_reading_is_brief_and_takes_signals_as_the_service(self):
        self.record(self.east)
        for ends in True, False:
            began = pathlib.Path(self.folder.name, f"began-{ends}")
            hung = "--pacemaker=exec:sh " + self.write("hung", f"touch {began}; exec sleep 600")
            with self.running("record", hung, "--timeout=500s") as child:
                wait_until(began.exists, process=child)
                child.send_signal(signal.SIGTERM if ends else signal.SIGHUP)
                if ends:
                    self.assertEqual(child.wait(), 0)
                else:
                    wait_until(lambda: list(self.state.glob("recordings/local-*/lock")), process=child)

    @contextlib.contextmanager
    def serving(self, source, name, until):
        """Runs until the hook, which fails without a `name`, has made `until` true."""
        hook = self.write(f"hook-{name}", f'echo "$HOLTER_WHAT $HOLTER_CODE" >>{self.folder.name}/{name}' if name else "false")
        with self.running("serve", source, "--listen=127.0.0.1:0", f"--on-problem=sh {hook}", "--on-problem-after=40ms") as child:
            wait_until(until, process=child)
            yield

    def told(self, name):
        return [line.split()[0] for path in self.state.parent.glob(name) for line in path.read_text().splitlines() if "resource-failed" in line]

    def test_another_route_sends_the_queue_and_the_ends_of_its_own_cluster(self):
        def queued():
            return any("\nwaits" in path.read_text() for path in self.state.glob("messages-local"))

        with self.serving(self.east, "", queued):
            pass
        with self.serving(self.west, "west", lambda: self.told("west")):
            self.assertTrue(queued())
        repaired = "--pacemaker=file:" + self.write("c", STATUS.replace('"n1"', '"east1"'))
        with self.serving(repaired, "east", lambda: "end" in self.told("east")):
            self.assertEqual((self.told("east"), self.told("west")), (["begin", "end"], ["begin"]))

    def test_a_clone_is_not_silenced_by_a_running_notifier(self):
        with self.serving(self.east, "east", lambda: self.told("east")):
            with self.serving(self.source("c", "east1"), "clone", lambda: self.told("clone")):
                self.assertEqual((self.told("east"), self.told("clone")), (["begin"], ["begin"]))

    def test_two_matching_recordings_lead_to_no_third(self):
        self.test_a_clone_is_recorded_beside_a_running_recorder()
        known = [path.name for path in self.state.glob("recordings/local*")]
        self.assertIn(self.record(self.source("d", "east1")), known)
        self.assertIn("leaving local", self.warnings)

    def test_a_clone_that_once_took_the_files_silences_nobody(self):
        clone = self.source("c", "east1")
        with self.serving(self.east, "east", lambda: self.told("east")):
            pass
        (self.state / "messages-local").unlink()
        with self.serving(clone, "clone", lambda: self.told("clone")):
            self.assertEqual([path.name for path in self.state.glob("messages-*.lock")], ["messages-local.lock"])
            with self.serving(self.east, "second", lambda: self.told("second")):
                self.assertEqual(self.told("second"), ["begin"])

    def test_a_notifier_that_has_not_read_its_cluster_yet_keeps_its_files(self):
        gate = pathlib.Path(self.folder.name, "gate")
        slow = "--pacemaker=exec:sh " + self.write("slow", f"touch {gate}.seen; [ -e {gate} ] && exec sleep 600; cat {self.folder.name}/a")
        with self.serving(slow, "east", lambda: self.told("east")):
            pass
        gate.touch()
        gate.with_suffix(".seen").unlink()
        with self.serving(slow, "east", gate.with_suffix(".seen").exists):
            with self.serving(self.source("c", "east1"), "clone", lambda: self.told("clone")):
                self.assertEqual(self.told("clone"), ["begin"])


if __name__ == "__main__":
    main()
