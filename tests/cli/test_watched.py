#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A console or wall keeps what it has watched, for the next one and for the commands about the past."""

import contextlib
import json
import os
import pathlib
import re
import subprocess
import time

import cli_case
import test_gaps
from cli_case import STATUS, wait_until
from test_console import Terminal
from test_replay import BEGIN, segment
from test_service_outages import DOCUMENT, MARK, SOURCE, START

UP = cli_case.CSV.replace("DOWN", "UP")
DOWN = UP.replace("UP", "DOWN")
DAY = 86400


class Watched(cli_case.Case):
    def setUp(self):
        super().setUp()
        self.use_state(f"{self.folder.name}/state")
        self.recordings = f"--recordings={self.folder.name}/recordings"
        self.sources = ["--pacemaker=off", "--corosync=off", f"--haproxy=file:{self.put(UP)}"]

    def use_state(self, path):
        self.environment = {"XDG_STATE_HOME": path, "XDG_RUNTIME_DIR": self.folder.name, "TZ": "UTC"}
        self.root = pathlib.Path(path, "holter/watched")

    def put(self, text, name="stats.csv"):
        path = os.path.join(self.folder.name, name)
        os.replace(self.write("new", text), path)
        return path

    def segments(self):
        return sorted(self.root.glob("*/*.rec"))

    def open(self, *words, see=b"OK"):
        terminal = Terminal(*words, *self.sources, self.recordings, "--ascii", "--color=never", env=self.environment, columns=160)
        self.addCleanup(terminal.close)
        terminal.see(see)
        return terminal

    def wait(self, terminals, condition):
        """A console stops while nobody reads its output."""
        def holds():
            for terminal in terminals:
                terminal.read(0.05)
            return condition()
        return wait_until(holds, lambda: terminals[0].screen())

    def wait_for_writer(self, terminal, count):
        self.wait([terminal], lambda: sum(b"diagnosis " in path.read_bytes() for path in self.segments()) >= count)

    def watch(self, *words, **more):
        count = len(self.segments())
        terminal = self.open(*words, **more)
        self.wait_for_writer(terminal, count + 1)
        return terminal

    def holter(self, command, *words):
        return cli_case.run(command, *self.sources, *([] if command == "events" else [self.recordings]), *words, env=self.environment)

    def json(self, command, *words):
        done = self.holter(command, "--format=json", *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def outages(self):
        return [outage for thing in self.json("report")["things"] for outage in thing["interruptions"]]

    def fail_for_a_while(self, *terminals):
        """Returns a time within the outage."""
        self.put(DOWN)
        self.wait(terminals, self.outages)
        second = int(time.time()) + 1
        self.wait(terminals, lambda: time.time() > second + 3)
        self.put(UP)
        self.wait(terminals, lambda: self.outages()[-1]["over"])
        return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(second))

    def test_the_next_console_and_the_commands_have_what_a_wall_has_seen(self):
        wall = self.watch("wall")
        moment = self.fail_for_a_while(wall)
        self.assertEqual(wall.quit(), 0)
        modes = {path.stat().st_mode & 0o777 for path in [self.root, *self.root.rglob("*")]}
        self.assertEqual(modes, {0o700, 0o600})
        self.assertFalse(self.json("report")["estimated"])
        for command in ("events", "handover", "incident"):
            self.assertRegex(self.holter(command).stdout, "backend app (was|is) down")
        self.assertIn("CRITICAL", self.holter("replay", f"--at={moment}").stdout)
        console = self.open()
        console.type(b"7")
        console.see(b"history since", b"backend app was down")
        console.type(f"@{moment}\r".encode())
        console.see(b"WAS CRITICAL")
        console.type(b"@\r")
        console.see(b"WAS OK")

    def add_calm_hour(self):
        """An availability needs more time than a test has."""
        self.assertEqual(self.watch().quit(), 0)
        path, = self.segments()
        end = int(time.time()) - BEGIN - 10
        path.write_bytes(segment((START, end - 3600, 0, b"host a\n"), (SOURCE, end - 3600, 1, b"haproxy haproxy:local"),
                                 (DOCUMENT, end - 3600, 1, UP.encode()), *((MARK, end - ago, 0, b"") for ago in range(3540, -1, -60))))

    def serve(self, terminal):
        """The rate rises once it is shown, since a recording leaves out the first increase."""
        head, *rows = UP.splitlines()
        total = 0

        def shows(rate, more):
            nonlocal total
            total += more
            self.put("\n".join([f"{head}stot,", *(f"{row}{total}," for row in rows), ""]))
            return re.search(rate, terminal.screen())
        self.wait([terminal], lambda: shows(r" [1-9]\d*/s", 10))
        self.wait([terminal], lambda: shows(r" \d+k/s", 100000))

    def test_the_next_console_starts_with_the_trends_the_last_outage_and_the_availability(self):
        # It is about noon there.
        self.environment["TZ"] = f"NOON{time.gmtime().tm_hour - 12:+}"
        self.add_calm_hour()
        first = self.open()
        self.wait_for_writer(first, 1)
        self.serve(first)
        self.fail_for_a_while(first)
        # An outage is rounded to whole seconds, and a report counts no part of it that is still ahead.
        self.wait([first], lambda: self.outages()[-1]["ms"] % 1000 == 0)
        self.assertEqual(first.quit(), 0)

        def available():
            return self.json("report", "--since=today")["things"][0]["available_ppm"] / 10000
        least = available()
        # With a single poll, it counts no requests of its own.
        second = self.open("--interval=1h", see=b"recorded today")
        screen = second.screen()
        self.assertRegex(screen, r"app +\+ +\+ .*x", "the outage is marked")
        percent, = re.findall(r"no problems - last outage \d+[sm] ago - ([\d.]+)% available in 1h.* recorded today \(app\)", screen)
        self.assertTrue(least - 0.001 <= float(percent) <= available() < 100, (least, percent))
        second.type(b"9\r")
        self.wait([second], lambda: re.search(r"(?s)last 30 minutes.*peak [1-9]\d*k?/s.*last 24 hours", second.screen()))

    def test_a_moment_at_which_haproxy_was_not_watched_is_not_ok(self):
        self.sources = [f"--pacemaker=file:{self.put(STATUS, 'status.xml')}", "--corosync=off", "--haproxy=off"]
        for status, verdict in ((STATUS, b"WAS OK"), (STATUS.replace("ocf:heartbeat:IPaddr2", "systemd:haproxy"), b"WAS UNKNOWN")):
            self.put(status, "status.xml")
            console = self.watch()
            console.type(b"@\r")
            console.see(verdict)
            self.assertEqual(console.quit(), 0)

    def test_a_second_console_takes_over_and_an_incident_stays_one(self):
        first = self.watch()
        second = self.open("wall")
        self.fail_for_a_while(first, second)
        self.assertEqual(len(self.segments()), 1)
        self.assertEqual(first.quit(), 0)
        self.wait_for_writer(second, 2)
        self.assertEqual(second.quit(), 0)
        report = self.json("report")
        self.assertEqual((len(report["incidents"]), len(self.outages())), (1, 1), report["incidents"])
        self.assertGreater(report["not_recorded"][0]["from"], self.outages()[0]["from"])

    def test_a_console_that_takes_over_has_the_documents_that_came_before(self):
        first = self.watch()
        second = self.open("--interval=1h")
        first.child.kill()
        first.child.wait()
        self.wait_for_writer(second, 2)
        self.assertEqual(second.quit(), 0)
        self.assertIn("app", cli_case.run("replay", str(self.segments()[1])).stdout)
        self.assertIn("nothing was recorded from", self.json("report")["notes"][0])

    def test_a_full_disk_leaves_a_gap_and_no_problem(self):
        disk = test_gaps.Gaps.mount_small_disk(self)
        self.use_state(disk)
        self.assertEqual(self.watch().quit(), 0)
        with contextlib.suppress(OSError), open(f"{disk}/fill", "wb") as file:
            file.write(bytes(1 << 20))
        console = self.open()
        self.wait([console], lambda: len(self.segments()) > 1)
        self.assertIn("no problems", console.screen())
        os.unlink(f"{disk}/fill")
        self.wait_for_writer(console, 2)
        self.assertIn("nothing was recorded from", self.json("report")["notes"][0])

    def test_a_recorder_is_not_disturbed_and_wins_while_it_covers_the_time(self):
        console = self.watch()
        recorder = subprocess.Popen(cli_case.holter_argv("record", *self.sources, self.recordings), stderr=subprocess.DEVNULL,
                                    env={**self.environment, "PATH": os.environ["PATH"]})
        self.addCleanup(recorder.wait)
        self.addCleanup(recorder.kill)
        cli_case.wait_for_diagnosis(f"{self.folder.name}/recordings")
        self.assertEqual(console.quit(), 0)
        self.put(DOWN)
        wait_until(lambda: "backend app" in self.holter("handover").stdout.partition("Events")[2])
        recorder.terminate()
        self.assertEqual(recorder.wait(), 0)
        self.put(UP)
        console = self.watch()
        stopped = int(time.time()) + 1
        self.wait([console], lambda: time.time() > stopped + 2)
        self.assertEqual(console.quit(), 0)
        since = f"--since={time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime(stopped))}"
        self.assertEqual([thing["available_ppm"] for thing in self.json("report", since)["things"]], [1000000])

    def test_clusters_do_not_mix(self):
        self.sources = [f"--pacemaker=file:{self.put(STATUS, 'status.xml')}", "--corosync=off", "--haproxy=off"]
        self.assertEqual(self.watch(see=b"n1").quit(), 0)
        self.put(STATUS.replace('"n1"', '"other1"'), "status.xml")
        self.assertEqual(self.watch(see=b"other1").quit(), 0)
        self.assertEqual([thing["name"] for thing in self.json("report")["things"] if thing["kind"] == "node"], ["other1"])
        # A saved copy of a cluster's status is not that cluster's present.
        self.sources[0] = f"--pacemaker=file:{self.put(STATUS, 'copy.xml')}"
        self.assertIn("no recording", self.holter("report").stderr)
        self.assertEqual(self.watch(see=b"n1").quit(), 0)
        self.assertEqual(len({path.parent for path in self.segments()}), 3)

    def test_nothing_is_kept_if_that_is_off_or_of_a_replay_or_the_demo(self):
        self.assertEqual(self.watch().quit(), 0)
        kept = self.segments()
        off = self.write("holter.conf", "keep-history = no\n")
        for words in ((f"--config={off}", *self.sources), ("wall", f"--config={off}", *self.sources), ("replay", str(kept[0].parent)), ("demo",)):
            terminal = Terminal(*words, env=self.environment)
            self.addCleanup(terminal.close)
            terminal.see(b"OK")
            # A console that keeps history has begun by its second tick.
            terminal.read_for(2.5)
            self.assertEqual(terminal.quit(), 0)
            self.assertEqual(self.segments(), kept, words)

    def write_days(self, folder, count):
        """A segment for each of the last days, the oldest first."""
        folder.mkdir(parents=True)
        paths = [folder / f"{day + 1:08}-20260528T202640Z.rec" for day in range(count)]
        first = int(time.time()) - BEGIN - count * DAY
        for day, path in enumerate(paths):
            path.write_bytes(segment(*((1, first + end * DAY, 0, b"host a\n") for end in (day, day + 1))))
        return paths

    def test_what_is_old_is_removed_but_never_from_a_recorder(self):
        unwatched = self.write_days(self.root / "unwatched", 9)
        recorded = self.write_days(self.root.parent / "recordings/local", 9)
        (self.root / "link").symlink_to(recorded[0].parent)
        self.open()
        self.assertFalse(unwatched[0].exists())
        self.assertEqual([path for path in unwatched[2:] + recorded if not path.exists()], [])

    def test_a_clock_that_jumps_ahead_removes_nothing(self):
        path = self.root / "other/00000001-20260528T202640Z.rec"
        path.parent.mkdir(parents=True)
        # By the monotonic clock it was written just now, and by the wall clock long ago.
        path.write_bytes(segment((5, 0, 0, b"%d" % ((BEGIN - time.monotonic()) * 1000 + 1000))))
        os.utime(path, (BEGIN, BEGIN))
        self.open()
        self.assertTrue(path.exists())


if __name__ == "__main__":
    cli_case.main()
