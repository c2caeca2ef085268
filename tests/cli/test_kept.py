#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What earlier releases have stored opens whole: tests/released has it, as tests/released/add lets each release write it."""

import glob
import json
import os
import re
import shutil
import subprocess
import time

import overlap
import promises
import stored
import test_console
from cli_case import DEADLINE, SOURCE, holter_argv
from do_case import CIBADMIN, Screen
from test_lock import LEASE


def releases_with(name):
    releases = [release for release in promises.releases() if os.path.exists(f"{promises.RELEASED}/{release}/stored/{name}")]
    assert releases, name
    return releases


class Kept(Screen):
    def setUp(self):
        super().setUp()
        self.sources = ["--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock"]
        # Without the CIB, which lacks a fence device: only a healthy cluster opens in its last view.
        self.put("calm.xml", subprocess.run([f"{self.lab}/bin/crm_mon"], env=self.environment, capture_output=True, text=True, check=True).stdout)
        self.calm = f"exec:cat {self.lab}/calm.xml"
        self.healthy = [f"--pacemaker={self.calm}", *self.sources[1:]]

    def versions(self, name=""):
        """Gives this user what each release has stored, one after the other; only those releases that have a file of this name."""
        for release in releases_with(name):
            shutil.rmtree(f"{self.lab}/state", ignore_errors=True)
            stored.restore(self, release)
            yield release

    def run_holter(self, *words):
        return subprocess.run(holter_argv(*words), capture_output=True, text=True, env=self.environment, timeout=DEADLINE,
                              stdin=subprocess.DEVNULL, check=False)

    def test_acknowledgements(self):
        for _ in self.versions():
            done = self.run_holter("ack", "link-down", "--for=1h", "--by=eve", *self.sources)
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            done = self.run_holter("ack", "node-standby:n1", "--for=0", *self.sources)
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            kept = self.get("state/holter/acknowledged-local")
            self.assertRegex(kept, r"(?m)^ack-all\tserver-down\t\t\d{13}\tbob, night%09shift$")
            self.assertNotIn("node-standby", kept)

    def test_what_a_check_remembers(self):
        for _ in self.versions():
            state = f"{self.lab}/state/holter/check"
            done = self.run_holter("check", f"--state={state}", *self.sources)
            self.assertNotIn("checked without", done.stdout)
            self.assertFalse(os.path.exists(f"{state}.damaged"))
            # It was down three times then: what went down is still told, in words.
            self.assertRegex(self.get("state/holter/check"), r"(?m)^row\tlb\tapp\tn1\tserver\tup\t")
            self.assertRegex(self.get("state/holter/check"), r"\ndowns\t\d{13}\n")

    def test_the_journal_and_the_console(self):
        for _ in self.versions():
            terminal = test_console.Terminal("console", *self.healthy, env=self.environment)
            self.addCleanup(terminal.close)
            terminal.wait_for(b"member")  # the view that was shown
            terminal.close()
            self.put("standby")
            self.put("epoch", "3\n")
            self.balancer.state = "DRAIN"
            terminal = test_console.Terminal("console", *self.sources, env=self.environment)
            self.addCleanup(terminal.close)
            terminal.wait_for(b"n1 is in standby")
            self.press(terminal, b"u", b'undo "put n1 in', b'standby"?')
            terminal.close()
            self.balancer.state = "UP"
            self.assertIn('command="standby n1" outcome="done"', self.get("state/holter/audit.log"))
            self.assertFalse([name for name in os.listdir(f"{self.lab}/state/holter") if "damaged" in name])

    def test_a_console_of_another_version(self):
        """What is known of it is taken up."""
        self.put("state/holter/console", "holter-console 2 more\nview nodes\nmood good\nsort nodes nodes charm up\n"
                 "columns nodes nodes state charm\nview charm\n")
        terminal = test_console.Terminal("console", *self.healthy, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"member")
        terminal.type(b"q")
        terminal.end()
        self.assertIn("\nview nodes\n", self.get("state/holter/console"))

    def test_one_cluster_does_not_open_with_the_list_of_all(self):
        self.put("state/holter/console", "holter-console 2 more\nview clusters\n")
        terminal = test_console.Terminal("console", *self.sources, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"Problems")

    def test_a_critical_cluster_comes_before_the_saved_view_which_is_not_lost(self):
        lab = f"{SOURCE}/tests/fixtures/lab"
        self.put("two.conf", "".join(f'cluster {name} {{ pacemaker = "exec:cat {lab}/{name}/crm_mon.xml" corosync = "off" haproxy = "off" }}\n'
                                     for name in ("healthy", "node-unclean")))
        self.put("state/holter/console", "holter-console 2 more\nview resources\n")
        terminal = test_console.Terminal("console", f"--config={self.lab}/two.conf", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"QUORUM", b"node3 was lost")
        terminal.type(b"q")
        terminal.end()
        self.assertIn("\ncluster healthy\nview resources\n", self.get("state/holter/console"))

    def test_a_problem_comes_before_the_saved_view_which_is_not_lost(self):
        self.put("state/holter/console", "holter-console 2 more\nview resources\n")
        terminal = test_console.Terminal("console", f"--pacemaker=exec:cat {SOURCE}/tests/fixtures/lab/node-standby/crm_mon.xml", "--corosync=off",
                                         "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"Problems: 1", b"impact")
        terminal.type(b"q")
        terminal.end()
        self.assertIn("\ncluster local\nview resources\n", self.get("state/holter/console"))

    def test_each_cluster_opens_as_it_was_left(self):
        sources = "".join(f'cluster {name} {{ pacemaker = "{self.calm}" corosync = "off" haproxy = "off" }}\n' for name in "ab")
        self.put("two.conf", sources)

        def open_cluster(name, seen):
            terminal = test_console.Terminal("console", f"--config={self.lab}/two.conf", f"--cluster={name}",
                                             env=self.environment)
            self.addCleanup(terminal.close)
            terminal.wait_for(b"n1", seen)
            return terminal

        def leave(terminal):
            terminal.type(b"q")
            terminal.end()

        terminal = open_cluster("a", b"online")
        terminal.press(b"2", b"member")
        terminal.press(b"/n[12]\r", b"/n[12]")
        leave(terminal)
        leave(open_cluster("b", b"online"))
        # Nobody has hidden a row today: the filter is only at hand.
        terminal = open_cluster("a", b"member")
        self.assertNotIn(b"/n[12]", terminal.drawn())
        self.press(terminal, b"/", b"Up recalls n[12]")
        self.press(terminal, b"\x1b[A\r", b"/n[12]")
        leave(terminal)
        self.assertRegex(self.get("state/holter/console"), r"(?s)cluster a\nview nodes\nfilter nodes nodes n\[12\]\n")

    def test_a_filter_is_saved_under_a_name(self):
        def open_console(word):
            terminal = test_console.Terminal("console", *self.healthy, env=self.environment)
            self.addCleanup(terminal.close)
            terminal.wait_for(word)
            return terminal

        terminal = open_console(b"n1")
        self.press(terminal, b"2", b"member")
        self.press(terminal, b"/n2$\r", b"/n2$")
        self.press(terminal, b":save-filter second\r", b"@second")
        self.press(terminal, b"\x1b", b"n1")
        terminal.type(b"q")
        terminal.end()
        self.assertIn("\nnamed second n2$\n", self.get("state/holter/console"))
        terminal = open_console(b"member")  # it opens the view that it had
        self.press(terminal, b"/@second\r", b"/n2$")

    def test_a_console_is_arranged_by_its_configuration(self):
        self.environment["XDG_CONFIG_HOME"] = f"{self.lab}/config"
        self.put("config/holter/console", "# ours\nview nodes\nsort nodes nodes type down\noffer n[2]$\n")
        terminal = test_console.Terminal("console", *self.healthy, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for("TYPE↓".encode(), b"member")
        terminal.press(b"/\x1b[A", b"n[2]$")
        terminal.type(b"\x1b")
        terminal.wait_for(b"ctions")  # a key right behind Esc would be one with Alt
        terminal.type(b"q")
        terminal.end()
        # What a person has not changed is not kept: it follows the configuration.
        self.assertNotIn("sort nodes", self.get("state/holter/console"))
        self.put("config/holter/console", "view nodes\nsort nodes nodes charm up\n")
        terminal = test_console.Terminal("console", *self.healthy, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"console:2: unrecognized line")

    def test_a_theme(self):
        for _ in self.versions():
            done = self.run_holter("--print-config", f"--theme={self.lab}/state/holter/own.theme")
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertIn(f'theme = "{self.lab}/state/holter/own.theme"', done.stdout)

    def test_accepted_findings(self):
        for _ in self.versions("accepted-local"):
            done = self.run_holter("ack", "agent-removed:db", "--reason=we know, too", *self.sources)
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertIn("accepted\taddress-stops-first\tnobody\t0\tann\twe know\n", self.get("state/holter/accepted-local"))
            self.assertIn("accepted\tagent-removed\tdb\t", self.get("state/holter/accepted-local"))

    def test_recordings(self):
        for _ in self.versions("recordings"):
            done = self.run_holter("events", f"{self.lab}/state/holter/recordings/local")
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertIn("standby of n1 ", done.stdout)

    def test_a_recorded_diagnosis(self):
        for _ in self.versions("diagnosed"):
            self.assertIn("[sessions-near-limit]", stored.replay_diagnosis(self))

    def test_the_index_of_another_build_does_not_mislead(self):
        for _ in self.versions("indexed"):
            self.assertTrue(glob.glob(f"{self.lab}/state/holter/indexed/index-*"))
            done = self.run_holter("report", f"{self.lab}/state/holter/indexed", "--format=json")
            self.assertEqual((json.loads(done.stdout)["things"][0]["unplanned_ms"], done.stderr), (60000, ""))

    def test_the_backends_that_have_served(self):
        self.balancer.stats = "# pxname,svname,status,weight,type,\nshop,n1,UP,1,2,\nshop,BACKEND,UP,1,1,\n"
        for _ in self.versions("backends-local"):
            self.run_holter("check", *self.sources)
            items = [line.split("\t") for line in self.get("state/holter/inventory-local").splitlines()]
            self.assertEqual({item[3].split()[-1] for item in items if item[:2] == ["item", "backend"]}, {"app", "web", "shop"})

    def move_to_now(self, name):
        """Makes all times of a stored file recent, since holter forgets what is old. Returns that time."""
        path, now = f"state/holter/{name}", str(int(time.time() - 5) * 1000)
        # In the boot that stored the file, holter would take the new times for a clock step.
        self.put(path, re.sub(r"(?m)^clocks\t\d+", "clocks\t1", re.sub(r"\b\d{13}\b", now, self.get(path))))
        return now

    def test_an_inventory_is_continued(self):
        self.balancer.stats = "# pxname,svname,status,weight,type,\nshop,n1,UP,1,2,\nshop,BACKEND,UP,1,1,\n"
        for release in self.versions("inventory-local"):
            # Since 1.0.0, the HAProxy of web is another unnamed cluster, with its own inventory.
            shared = [] if os.path.exists(f"{promises.RELEASED}/{release}/stored/.owners") else ["web"]
            self.move_to_now("inventory-local")
            self.run_holter("check", *self.sources)
            worked = re.findall(r"(?m)^item\tbackend\t\tlb (\w+)\t.*\nitem-worked\t", self.get("state/holter/inventory-local"))
            self.assertCountEqual(worked, ["app", *shared, "shop"])

    def test_an_incident_that_has_ended_is_remembered(self):
        for _ in self.versions("inventory-local"):  # the releases that have incidents
            self.move_to_now("check")
            incident = re.search(r"(?m)^live\tincident\t(backend-degraded:app@\d+)$", self.get("state/holter/check"))[1]
            before = self.get("state/holter/check")
            self.assertEqual(self.run_holter("check", f"--state={self.lab}/state/holter/check", *self.sources).stderr, "")
            self.assertNotEqual(self.get("state/holter/check"), before)
            self.assertIn(f"\nlive\tincident\t{incident}\n", self.get("state/holter/check"))

    def test_a_message_that_waits_is_sent(self):
        for _ in self.versions("messages-local"):
            self.put("tell", f'echo "$HOLTER_WHAT $HOLTER_CODE $HOLTER_SUBJECT" >>{self.lab}/told\n')
            self.put("told")
            waiting = re.findall(r"(?m)^waits(?:\t[^\t\n]*){7}\t([^\t\n]*)\t([^\t\n]*)", self.get("state/holter/messages-local"))
            self.assertIn(("frontend-closed", "side"), waiting)
            with stored.service(self, "serve", "--listen=127.0.0.1:0", f"--on-problem=sh {self.lab}/tell", "--on-problem-after=1d", *self.sources) as wait_for:
                wait_for(lambda: self.get("told").count("\n") >= len(waiting))
            # One that has failed before does not hold up those of other problems.
            self.assertCountEqual(self.get("told").splitlines(), [f"begin {code} {subject}" for code, subject in waiting])

    def test_a_stopgap_is_still_holters_own(self):
        self.balancer.state = "DRAIN"
        for _ in self.versions("stopgaps-local"):
            yesterday = str(int(time.time() - 86400) * 1000)
            self.put("state/holter/stopgaps-local", re.sub(r"\d{13}", yesterday, self.get("state/holter/stopgaps-local")))
            self.assertIn('"stopgap-left"', self.run_holter("status", "--format=json", *self.sources).stdout)

    def test_a_lock_is_respected(self):
        self.put("bin/cibadmin", LEASE.replace("REAL", shutil.which("cibadmin")) + CIBADMIN, 0o755)
        for _ in self.versions("lease"):
            self.put("lease.xml", stored.CIB.replace("<status>", f'<status holter-lock="{self.get("state/holter/lease")}">'))
            with subprocess.Popen(self.command("standby", "n1", "--yes"), env=self.environment, stdout=subprocess.PIPE, text=True) as action:
                self.assertTrue(any("waiting for another action (standby by " in line for line in action.stdout))
                action.terminate()

    def test_recorded_mounts_and_networks(self):
        for _ in self.versions("recordings/shop"):
            self.assertRegex(stored.recorded_problems(self), "(?s)(?=.*/ is full).*in FAULT")

    def test_learned_connections_go_back_to_the_helper(self):
        call = "call=*:5000,192.0.2.100:3306,"
        for _ in self.versions("calls-shop%40n1"):
            option, env = stored.in_shop(self)
            with stored.service(self, "record", f"--recordings={self.lab}/new", option, env=env) as wait_for:
                wait_for(lambda: call in self.get("asked"))
            self.assertIn(call, self.get("asked"))

    def test_the_counters_of_peers(self):
        stored.count_responses(self)
        # The first line identifies the cluster by its source, which was in another directory then.
        header = self.get("state/holter/check-http").partition("\n")[0]
        for _ in self.versions("check-http"):
            now = self.move_to_now("check-http")
            before = header + "\n" + self.get("state/holter/check-http").partition("\n")[2]
            self.put("state/holter/check-http", before)
            self.assertEqual(promises.explain(stored.count_responses(self, 110)), "")
            self.assertNotEqual(self.get("state/holter/check-http"), before)
            after = self.get("state/holter/check-http")
            self.assertEqual(after.count("holter-history"), 1)
            self.assertRegex(after, rf"(?m)^served\tlb\tweb\tBACKEND\tbackend\t{now}\t")
            self.assertRegex(after, r"(?m)^responses\tlb\tweb\ta\tserver\t110\t")

    def begin_round(self):
        """Until its next boot, the node, which is this host, knows which programs of a round have run."""
        stored_round = re.search(r"(?m)^round\t(\d+)$", self.get("state/holter/job-local"))[1]
        new = str(time.time_ns() // 1000000)
        for name in ("state/holter/job-local", "state/holter/cib.xml"):
            self.put(name, self.get(name).replace(stored_round, new))
        self.addCleanup(lambda: [shutil.rmtree(folder) for folder in glob.glob(f"/run/.holter-job-{new}-*")])

    def test_a_job_goes_on(self):
        self.put("power")
        for _ in self.versions("job-local"):
            self.begin_round()
            done = stored.run_job(self, "resume")
            self.assertEqual((done.returncode, done.stderr), (0, ""), done.stdout)
            # On a busy host, the command can outlast a poll.
            shown = done.stdout.replace("  waiting: the command is running\n", "", 1)
            self.assertRegex(shown, r"at stage 2 of 2: run on n1: update-firmware\non n1: update-firmware\nJob firmware is done")


if __name__ == "__main__":
    overlap.main(3)
