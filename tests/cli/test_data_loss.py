#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""An action that promotes a stale replica says so first, and needs the confirmation for a loss of data. Pacemaker's own scheduler decides
what is promoted."""

import json
import subprocess

from cli_case import DEADLINE, HOLTER, main
from recover_case import SOURCES, Recovery, node

BAN = '<rsc_location id="cli-ban-db-clone-on-n2" rsc="db-clone" role="Promoted" node="n2" score="-INFINITY"/>'


def events(role, connection):
    """What drbdsetup of DRBD 8.4 prints."""
    name = "" if connection == "StandAlone" else " conn-name:peer"
    peer = "replication:Established peer-disk:UpToDate" if connection == "Connected" else "replication:Off peer-disk:DUnknown"
    return (f"exists resource name:r0 role:{role} suspended:no\n"
            f"exists connection name:r0 peer-node-id:0{name} connection:{connection} role:Unknown\n"
            "exists device name:r0 volume:0 minor:3 disk:UpToDate\n"
            f"exists peer-device name:r0 peer-node-id:0{name} volume:0 {peer} resync-suspended:no\nexists -\n")


class DataLoss(Recovery):
    def drbd(self, connection, first="promote", scores=(10000, 10000), constraints=""):
        """By default, the scores show no fault."""
        self.cluster("linbit:drbd", node("n1", first, master__db=scores[0]), node("n2", "start", master__db=scores[1]), drbd_resource="r0",
                     constraints=constraints)
        self.put("drbd", "version: 8.4.11 (api:1/proto:86-101)\n")
        self.put("drbd-n1", events("Primary" if first == "promote" else "Secondary", connection))
        self.put("drbd-n2", events("Secondary", connection))

    def call(self, *words):
        return subprocess.run([HOLTER, *words, *SOURCES], capture_output=True, text=True, env=self.environment, timeout=DEADLINE,
                              stdin=subprocess.DEVNULL, check=False)

    def preview(self, *words):
        done = self.call("do", *words, "--preview", "--format=json")
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def assert_loss(self, *words):
        preview = self.preview(*words)
        self.assertRegex(preview["verdict"], "^DATA LOSS: DRBD r0 is promoted on n2", words)
        self.assertEqual((preview["risk"], preview["better"]), ("data", None))

    def assert_safe(self, *words):
        preview = self.preview(*words)
        self.assertNotIn("DATA LOSS", preview["verdict"])
        self.assertNotEqual(preview["risk"], "data")

    def test_each_way_to_promote_a_disconnected_replica(self):
        self.drbd("Connecting")
        for words in (("standby", "n1"), ("move", "db-clone", "n2"), ("ban", "db-clone", "n1")):
            self.assert_loss(*words)

    def test_a_connected_replica_is_safe(self):
        self.drbd("Connected")
        self.assert_safe("standby", "n1")

    def test_a_plain_yes_is_not_enough(self):
        self.drbd("Connecting")
        done = self.call("do", "standby", "n1", "--yes")
        self.assertIn("can destroy data", done.stderr)
        self.assertEqual((done.returncode, self.get("acts")), (1, ""))

    def test_clearing_a_ban_is_safe_only_for_a_replica_in_sync(self):
        self.drbd("Connected", scores=(1000, 10000), constraints=BAN)
        self.assert_safe("clear", "db-clone")
        self.drbd("Connecting", scores=(1000, 10000), constraints=BAN)
        self.assert_loss("clear", "db-clone")
        problems = json.loads(self.call("snapshot", "--format=json").stdout)["clusters"][0]["problems"]
        self.assertIn("leftover-constraint", [problem["code"] for problem in problems])
        self.assertEqual([problem for problem in problems if "--clear" in (problem["command"] or "")], [])

    def test_a_split_brain_without_a_primary(self):
        self.drbd("StandAlone", first="start", scores=(-1, 10000), constraints=BAN)
        self.assert_loss("clear", "db-clone")

    def test_recover_finds_a_split_brain_from_the_side_that_is_still_connecting(self):
        self.drbd("Connecting")

        def recover():
            return subprocess.run([HOLTER, "job", "recover", "db", "--pacemaker=ssh:n1", *SOURCES[1:]], capture_output=True, text=True,
                                  env=self.environment, timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False).stderr
        self.assertIn("nothing to recover", recover())
        self.put("drbd-n2", events("Secondary", "StandAlone"))
        self.assertIn("DRBD on n2 has stopped connecting to n1", recover())

    def test_a_job_needs_the_sentence(self):
        self.drbd("Connecting")
        self.put("conf", 'job "leave" { stages = {"do standby n1"} }\n')
        status, shown = self.talk(["leave", "--yes", f"--config={self.lab}/conf"], ("To confirm, type: data may be lost", "y", None))
        self.assertIn("DATA LOSS: DRBD r0 is promoted on n2", shown)
        self.assertEqual((status, self.get("acts")), (1, ""), shown)


if __name__ == "__main__":
    main()
