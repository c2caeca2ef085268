#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Operators with separate state directories see each other's acknowledgments and overrides. tests/lab/team.py has the real pacemaker-attrd."""

import glob
import json
import os
import subprocess
import time

import test_console
from cli_case import DEADLINE, holter_argv, main, wait_for_diagnosis, wait_until
from do_case import Screen
from test_action_notes import ATTRD_UPDATER
from test_sudo import SUDO, allows

ACK = "ack", "node-standby:n1", "--for=2h", "--by=ann", "--reason=new disk"
CHECK = "check", "--honor-acks", "--ignore=node-not-fenceable"
SHOWN = "ack by ann (new disk) until"


class Shared(Screen):
    def setUp(self):
        super().setUp()
        os.mkdir(f"{self.lab}/attrd")
        self.put("bin/attrd_updater", ATTRD_UPDATER, 0o755)
        self.sources = ["--pacemaker=local", "--corosync=off", "--haproxy=off"]
        self.bob = {**self.environment, "XDG_STATE_HOME": f"{self.lab}/bob"}

    def holter(self, *words, env=None):
        done = subprocess.run(holter_argv(*words, *self.sources), capture_output=True, text=True, env=env or self.environment, timeout=DEADLINE, check=False)
        return " ".join(done.stdout.split())

    def watch(self, command, *words):
        terminal = test_console.Terminal(command, *self.sources, *words, env=self.bob)
        self.addCleanup(terminal.close)
        return terminal

    def copies(self):
        return sorted(path.partition("@")[2] for path in glob.glob(f"{self.lab}/attrd/holter-shared@*"))

    def test_others_see_an_ack_until_it_is_removed(self):
        self.put("standby")
        self.assertRegex(self.holter(*ACK), r"by ann shared with other operators$")
        self.assertEqual(self.copies(), ["n1", "n2"])
        os.remove(f"{self.lab}/attrd/holter-shared@n1")
        self.assertIn(SHOWN, self.holter("status", env=self.bob))
        self.assertRegex(self.holter("ack", "--list", env=self.bob), r"^shared: node-standby:n1 until \S+ by ann \(new disk\)$")
        for command in "console", "wall":
            self.watch(command).wait_for(SHOWN.encode())
        self.assertIn("ann has acknowledged node-standby:n1", self.holter("ack", "node-standby", "--for=0", env=self.bob))
        self.assertIn(SHOWN, self.holter("status", env=self.bob))
        self.holter("ack", "node-standby:n1", "--for=0", env=self.bob)
        self.assertNotIn("ack by", self.holter("status", env=self.bob))

    def test_a_shared_ack_changes_nothing_for_scripts(self):
        self.put("standby")
        self.holter(*ACK)
        self.assertRegex(self.holter(*CHECK), "^CLUSTER OK")
        self.assertRegex(self.holter(*CHECK, env=self.bob), "^CLUSTER WARNING")
        cluster = json.loads(self.holter("status", "--format=json", env=self.bob))["clusters"][0]
        self.assertEqual({problem["acknowledged"] for problem in cluster["problems"]}, {None})
        self.assertEqual({incident["acknowledged"] for incident in cluster["incidents"]}, {False})

    def test_a_running_console_learns_of_an_ack_from_another_console(self):
        other = self.watch("console")
        other.wait_for(b"n1", b"n2", b"WARNING")
        self.put("standby")
        other.read_until(lambda _: "WARNING  n1 is in standby" in other.screen())
        own = self.open()
        own.press(b":ack node-standby:n1 2h new disk\r", b"for all operators")
        other.read_until(lambda _: "n1 is in standby · acknowledged" in other.screen() and "(new disk) until" in other.screen())

    def test_a_console_takes_an_ack_while_it_shares_the_last_one(self):
        self.put("standby")
        own = self.open()
        own.type(b":ack node-standby:n1 2h first\r:ack node-standby:n1 2h second\r")
        own.read_until(lambda _: "n2" in self.copies() and "/second/" in self.get("attrd/holter-shared@n2"))
        self.assertNotIn("/first/", self.get("attrd/holter-shared@n2"))

    def test_a_read_only_console_keeps_its_ack_to_itself(self):
        self.put("standby")
        own = self.open("--read-only")
        own.press(b":ack node-standby:n1 2h\r", b"only for you: holter is read-only")
        self.assertEqual(self.copies(), [])

    def test_what_cannot_be_shared_stays_local_and_says_why(self):
        self.assertIn("not shared with other operators: only an active problem", self.holter(*ACK))
        self.put("standby")
        status = self.get("bin/crm_mon")
        public = '<node_attributes><node name="n2"><attribute name="holter-shared" value="1/1/"/></node></node_attributes>'
        self.put("bin/crm_mon", status.replace("</resources>", f"</resources>{public}"), 0o755)
        self.assertIn("holter-shared is not private", self.holter(*ACK))
        self.put("bin/crm_mon", status, 0o755)
        self.assertIn("holter is read-only", self.holter(*ACK, "--read-only"))
        sources, self.sources = self.sources, [f"--config={self.lab}/conf"]
        for conf in 'read-only = yes\ncluster "east" { %s }\n', 'cluster "east" { read-only = yes %s }\n':
            self.put("conf", conf % 'pacemaker = "local" corosync = "off" haproxy = {"off"}')
            self.assertIn("holter is read-only", self.holter(*ACK))
        self.sources = sources
        self.assertEqual(self.copies(), [])
        self.put("bin/attrd_updater", "#!/bin/sh\n", 0o755)
        self.assertIn("pacemaker-attrd did not keep it", self.holter(*ACK))
        self.assertRegex(self.holter(*CHECK), "^CLUSTER OK")

    def test_a_write_that_another_one_has_undone_is_repeated(self):
        self.put("standby")
        other = f"1/1/override/{int(time.time() * 1000)}/0/0/0/0/0/0/eve//cli-ban-vip-on-n2/ban,vip,n2/"
        self.put("other", f'name="holter-shared" host="n1" value="{other}"\n')
        race = '[ "$4" != --node=n2 ] || [ ! -e "$LAB/other" ] || exec mv "$LAB/other" "$LAB/attrd/holter-shared@n1"\n'
        self.put("bin/attrd_updater", ATTRD_UPDATER.replace("case $1", race + "case $1"), 0o755)
        self.holter(*ACK)
        self.assertRegex(self.get("attrd/holter-shared@n2"), r'value="1/2/ack/.*/ann/.*/eve/')

    def fill(self, entry):
        """The state has room for no further entry."""
        entries = [entry % f"{n:03}" for n in range(8180 // len(entry % "000"))]
        value = "1/1/" + "".join(entries)
        self.put("attrd/holter-shared@n1", f'name="holter-shared" host="n1" value="{value}"\n')
        return value

    def test_a_full_state_keeps_what_others_have_written(self):
        self.put("standby")
        value = self.fill("ack/1000/99999999999999/0/3/0/0/1/eve///server-down%%3Aweb%s/")
        self.assertIn("not shared with other operators: the shared state is full", self.holter(*ACK))
        self.assertIn(f'"{value}"', self.get("attrd/holter-shared@n1"))

    def test_only_a_lifted_override_makes_room(self):
        self.put("standby")
        value = self.fill("override/2000/3000/0/0/0/0/0/eve//cli-ban-%s/ban/")
        oldest = "override/1000/3000/0/0/0/0/0/eve//standby@n1/put/"
        self.put("attrd/holter-shared@n1", self.get("attrd/holter-shared@n1").replace(value, value[:value.rindex("override")] + oldest))
        self.assertRegex(self.holter(*ACK), "by ann shared with other operators$")
        self.assertIn(oldest, self.get("attrd/holter-shared@n2"))
        self.assertGreater(self.get("attrd/holter-shared@n2").count("cli-ban"), value.count("cli-ban") - 5)

    def test_a_broad_ack_is_refused_before_it_takes_the_others_room(self):
        self.sources[-1] = f"--haproxy=file:{self.lab}/stats.csv"
        for count, said in (100, "too many problems at once"), (3, "by ann shared with other operators"):
            rows = "".join(f"app{n},s,DOWN,2,\napp{n},BACKEND,DOWN,1,\n" for n in range(count))
            self.put("stats.csv", "# pxname,svname,status,type,\n" + rows)
            self.assertEqual(self.copies(), [])
            self.assertIn(said, self.holter("ack", "backend-down", "--for=1h", "--by=ann"))

    def test_the_roles_for_sudo_allow_each_call(self):
        self.put("standby")
        self.put("bin/sudo", SUDO.replace('!= -l ] || exit 0', '!= -l ] || exec echo "    (root) NOPASSWD: ALL"'), 0o755)
        self.put("conf", 'cluster "east" { pacemaker = "local" corosync = "off" haproxy = {"off"} sudo = yes }\n')
        self.sources = [f"--config={self.lab}/conf"]
        self.holter(*ACK)
        calls = [call for call in self.get("sudo").splitlines() if call.startswith("attrd_updater")]
        self.assertEqual([(allows("HOLTER_READ", call), allows("HOLTER_ACT", call)) for call in calls],
                         [(True, False), (False, True), (False, True), (True, False)])

    def test_an_override_keeps_its_owner_when_its_note_is_gone(self):
        self.assertEqual(self.do("standby", "n1", "--yes", "--reason=new disk").returncode, 0)
        for path in glob.glob(f"{self.lab}/attrd/holter-[ar]*"):
            os.remove(path)
        owner = ', to put n1 in standby ("new disk")'
        self.assertRegex(self.holter("status", env=self.bob), r"by \S+, to put n1 in standby")
        self.watch("wall").wait_for(owner.encode())
        self.put("epoch", "9\n")
        self.assertRegex(self.holter("status", env=self.bob), r"by possibly \S+, to put n1 in standby")

    def test_an_action_with_more_settings_than_its_note_holds_is_shared_once(self):
        balancer = self.balancer

        class Backends:
            def __str__(self):
                names = (f"{'app' * 30}{n}" for n in range(30))
                return "".join(f"{name},n1,0,{balancer.state},1,2,\n{name},n2,0,UP,1,2,\n{name},BACKEND,0,UP,1,1,\n" for name in names)

        balancer.more, balancer.sessions = Backends(), 0
        done = self.do("evacuate", "n1", "--yes=n1")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertEqual(self.get("attrd/holter-shared@n2").count("/override/"), 1)
        self.assertIn("standby@n1", self.get("attrd/holter-shared@n2"))

    def test_a_recording_has_it(self):
        self.put("standby")
        self.holter(*ACK)
        with subprocess.Popen(holter_argv("record", *self.sources, f"--recordings={self.lab}/recording"), env=self.bob,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as recorder:
            try:
                wait_for_diagnosis(f"{self.lab}/recording")
                self.sources = [f"{self.lab}/recording/local"]
                wait_until(lambda: SHOWN in self.holter("status", env=self.bob), lambda: self.holter("status", env=self.bob), process=recorder)
            finally:
                recorder.terminate()


if __name__ == "__main__":
    main()
