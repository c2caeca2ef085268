#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""While a recorder cannot write or does not run, the cluster's state is unknown: in reports, in a replay, and for followers."""

import contextlib
import datetime
import json
import os
import pathlib
import subprocess
import time

import cli_case
from cli_case import STATUS, wait_until
from test_follow import Followed
from test_replay import BEGIN, segment

STANDBY = STATUS.replace('standby="false"', 'standby="true"')


class Gaps(Followed):
    def mount_small_disk(self):
        """Returns a path to a file system of 128 kB, which lives in the mount namespace of a child."""
        disk = os.path.join(self.folder.name, "disk")
        os.mkdir(disk)
        user = [] if os.geteuid() == 0 else ["--map-root-user"]
        holder = subprocess.Popen(["sh", "-c", '"$@"', "sh", "unshare", "--mount", *user, "sh", "-c",
                                   'mount -t tmpfs -o size=128k,mode=700 none "$0" && echo $$ && read -r line', disk],
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.addCleanup(holder.communicate)
        pid = holder.stdout.readline().strip()
        if not pid or not os.access(f"/proc/{pid}/root{disk}", os.W_OK):
            self.skipTest("no mount namespace")
        return f"/proc/{pid}/root{disk}"

    def put(self, status):
        os.replace(self.write("new.xml", status), os.path.join(self.folder.name, "status.xml"))

    def json_of(self, command, *args):
        return json.loads(self.run_holter(command, self.folder_of_recordings, "--format=json", *args).stdout)

    def follow(self):
        """Returns a function for what a follower shows: the state of Pacemaker's source, and whether the node is in standby."""
        read = self.gather(f"http://{self.hand_out()}/local")

        def shown():
            cluster = read()
            return next(s["state"] for s in cluster["sources"] if s["name"] == "pacemaker"), cluster["nodes"][0]["standby"]
        wait_until(lambda: shown() == ("ok", False))
        return shown

    def assert_one_gap(self):
        report = self.json_of("report")
        self.assertRegex("\n".join(report["notes"]), r"\Anothing was recorded from [\w :]+ UTC to [\w :]+ UTC\Z")
        self.assertGreater(next(thing for thing in report["things"] if thing["kind"] == "node")["unknown_ms"], 0)
        self.assertIn(report["notes"][0], self.json_of("incident")["missing"])
        gap, = report["not_recorded"]
        return gap["from"], gap["to"]

    def test_a_full_disk(self):
        disk = self.mount_small_disk()
        self.folder_of_recordings = f"{disk}/recordings"
        recorder = self.record()
        shown = self.follow()
        with contextlib.suppress(OSError), open(f"{disk}/fill", "wb") as file:
            file.write(bytes(1 << 20))
        # It is larger than the room in the last page of the segment.
        self.put(STATUS.replace("<node ", f'<node note="{os.urandom(8192).hex()}" ', 1))
        wait_until(lambda: shown()[0] == "failed")
        self.put(STANDBY)
        # Each attempt to resume, one a second, has a new number.
        wait_until(lambda: any(int(name[:8]) > 4 for name in os.listdir(f"{self.folder_of_recordings}/local") if name != "lock"))
        os.unlink(f"{disk}/fill")
        wait_until(lambda: shown() == ("ok", True))
        self.end(recorder)
        begin, _ = self.assert_one_gap()
        inside = datetime.datetime.strptime(begin, "%Y-%m-%dT%H:%M:%SZ") + datetime.timedelta(seconds=1)

        def replayed(*args):
            return self.run_holter("replay", self.folder_of_recordings, *args).stdout
        self.assertIn("nothing was recorded at this time", replayed(f"--at={inside.isoformat()}Z"))
        self.assertNotIn("nothing was recorded at this time", replayed())

    def test_a_full_disk_deletes_no_earlier_day(self):
        disk = self.mount_small_disk()
        self.folder_of_recordings = f"{disk}/recordings"
        folder = pathlib.Path(self.folder_of_recordings, "local")
        folder.mkdir(parents=True)
        for number, days in enumerate((200, 6, 4, 2), 1):
            at = int(time.time()) - days * 86400
            name = f"{number:08}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime(at))}.rec"
            (folder / name).write_bytes(segment((1, at - BEGIN, 0, b"host a\n"), (9, at - BEGIN + 60, 0, b"terminated")))
        expired, *kept = sorted(folder.iterdir())
        self.record()
        with contextlib.suppress(OSError), open(f"{disk}/fill", "wb") as file:
            file.write(bytes(1 << 20))
        self.put(STATUS.replace("<node ", f'<node note="{os.urandom(16384).hex()}" ', 1))
        wait_until(lambda: any(int(path.name[:8]) > 6 for path in folder.glob("*.rec")), "a second attempt to resume")
        self.assertEqual([path.exists() for path in (expired, *kept)], [False, True, True, True])

    def test_a_killed_recorder(self):
        recorder = self.record()
        shown = self.follow()
        recorder.kill()
        recorder.wait()
        wait_until(lambda: shown()[0] == "failed")
        recorder = self.record(STANDBY)
        wait_until(lambda: shown() == ("ok", True))
        self.end(recorder)
        self.assert_one_gap()


if __name__ == "__main__":
    cli_case.main()
