#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What users of pcs and crmsh type first: status, help, undo, enable, several resources, filters for the history; and a cluster's one name."""

import datetime
import json
import os
import re
import subprocess
import tempfile
import unittest

import cli_case
from cli_case import SOURCE, Case, have_scheduler, holter_argv, remove, run, wait_until
from do_case import CRM_ATTRIBUTE, Do, Rehearsing
from test_serve import Service

LAB = os.path.join(SOURCE, "tests", "fixtures", "lab")
needs_scheduler = unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")


class Names(Case):
    def test_status_is_snapshot(self):
        words = ["--format=csv", "--table=nodes", f"--pacemaker=file:{LAB}/healthy/crm_mon.xml"]
        self.assertIn("node1", run("status", *words).stdout)
        self.assertEqual(run("status", *words).stdout, run("snapshot", *words).stdout)

    def test_help(self):
        for words, same in (([], ["help", "--help"]), (["undo"], ["undo", "--help"]), (["standby"], ["do", "standby", "--help"])):
            result = run("help", *words)
            self.assertEqual((result.returncode, result.stdout), (0, run(*same).stdout))
        for words, says in ((["help", "snapshop"], "did you mean snapshot?"), (["disable", "web"], "did you mean holter do stop web, ")):
            result = run(*words)
            self.assertEqual(result.returncode, 1)
            self.assertIn(says, result.stderr)

    def ack(self, *words):
        return run("ack", *words, f"--pacemaker=file:{LAB}/node-unclean/crm_mon.xml", env={"XDG_STATE_HOME": self.folder.name})

    def test_ack_lists_what_holds(self):
        self.assertEqual(self.ack("--list").stdout, "nothing is acknowledged in local\n")
        for words in (["node-unclean:node3", "--for=1h", "--reason=no power"], ["node-unclean:node2", "--for=1h"],
                      ["no-monitor:mail", "--reason=on purpose"], ["node-unclean:node2", "--for=0"]):
            self.assertEqual(self.ack(*words, "--by=ann").returncode, 0, words)
        self.assertRegex(self.ack("--list").stdout, r"^node-unclean:node3 is acknowledged until \S+ by ann \(no power\)\n"
                                                    r"no-monitor:mail is accepted permanently by ann \(on purpose\)\n$")
        self.assertEqual(self.ack("--list", "node-unclean").returncode, 1)

    def test_ack_stores_any_subject_and_suggests_the_active_one(self):
        for subject in "node4", "backup-site":
            future = self.ack(f"node-unclean:{subject}", "--for=1h")
            self.assertEqual(future.returncode, 0)
            self.assertIn("did you mean node-unclean:node3?", future.stderr)
            self.assertIn(f"node-unclean:{subject} is acknowledged", self.ack("--list").stdout)


@needs_scheduler
class Commands(Case):
    def do(self, *words):
        return run("do", *words, "--preview", "--format=json", f"--pacemaker=cib:{LAB}/healthy/cib.xml")

    def steps(self, *words):
        result = self.do(*words)
        self.assertEqual(result.returncode, 0, result.stderr)
        return [step["command"] for step in json.loads(result.stdout)["steps"]]

    def refused(self, says, *words):
        result = self.do(*words)
        self.assertEqual(result.returncode, 1)
        self.assertIn(says, result.stderr)

    def test_enable_disable_and_promote(self):
        self.assertEqual(self.steps("disable", "mail"), self.steps("stop", "mail"))
        self.refused("mail is not disabled", "enable", "mail")
        self.assertIn("--move --resource=database-clone --node=node1 --master", self.steps("promote", "database", "node1")[0])
        self.refused("mail is not promotable", "promote", "mail", "node3")
        self.refused("usage: promote RESOURCE NODE", "promote", "database")

    def test_several_resources_are_one_action(self):
        self.assertEqual(self.steps("stop", "mail", "batch", "mail"), self.steps("stop", "mail") + self.steps("stop", "batch"))
        self.assertEqual(self.steps("cleanup", "mail", "batch"), [f"crm_resource --cleanup --resource={name}" for name in ("mail", "batch")])
        self.assertEqual(self.steps("cleanup", "mail", "batch", "node2"),
                         [f"crm_resource --cleanup --resource={name} --node=node2" for name in ("mail", "batch")])
        self.refused("did you mean batch", "stop", "mail", "bacth")
        self.refused("did you mean node2", "cleanup", "mail", "batch", "nod2")


@needs_scheduler
class Console(Rehearsing):
    def test_the_command_line_takes_enable_disable_and_promote(self):
        for line, shown in ((b":disable mail\r", b"Type the name"), (b":enable mail\r", b"mail is not disabled"),
                            (b":promote mail node3\r", b"mail is not promotable"), (b":promote database node1\r", b"Type the name")):
            with self.subTest(line):
                self.press(self.open(self.CIB), line, shown)


class Undo(Do):
    def undo(self, *words):
        return run("undo", *self.command(*words)[2:], env=self.environment)

    def test_the_last_action_is_undone_once_and_only_where_it_was_done(self):
        self.assertIn("nothing to undo", self.undo("--yes").stderr)
        self.assertEqual(self.do("standby", "n1", "--yes").returncode, 0)
        self.assertIn('undo "put n1 in standby"', self.undo("--preview").stdout)
        self.use_ssh()
        for words, says in ((["--yes", "--read-only"], "read-only"), ([], "not confirmed"), (["--yes", "--pacemaker=ssh:far"], "not on far")):
            result = self.undo(*words)
            self.assertEqual((result.returncode, len(self.acts())), (1, 1))
            self.assertIn(says, result.stderr)
        self.put("actions", "")
        self.put("bin/crm_attribute", CRM_ATTRIBUTE + 'rm "$LAB/standby"\n', 0o755)
        result = self.undo("--yes=n1")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("--delete", self.acts()[1])
        self.assertIn("nothing to undo", self.undo("--yes").stderr)


@needs_scheduler
class History(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.mkdtemp()
        cls.addClassCleanup(remove, folder)
        cls.past = os.path.join(folder, "past")
        run("demo", f"--past={cls.past}", timeout=300).check_returncode()

    def read(self, command, *words):
        result = run(command, self.past, "--format=json", *words, env={"TZ": "UTC"})
        self.assertEqual(result.returncode, 0, result.stderr)
        return json.loads(result.stdout)

    def test_events_of_a_resource_or_node_come_with_their_causes(self):
        everything = self.read("events")["events"]
        for key, name in (("resource", "galera"), ("node", "controller-1")):
            events = self.read("events", f"--{key}={name}")["events"]
            own = [event for event in everything if event[key] == name]
            self.assertTrue(0 < len(own) <= len(events) < len(everything))
            self.assertEqual([event for event in events if event[key] == name], own)
            self.assertLessEqual({event["cause"] for event in events} - {None}, {event["id"] for event in events})
        result = run("events", self.past, "--node=controler-1")
        self.assertIn("No events found.", result.stdout)
        self.assertIn("did you mean controller-1?", result.stderr)

    def test_incidents_of_a_resource(self):
        everything = self.read("incident")["incidents"]
        some = self.read("incident", "--resource=galera")["incidents"]
        self.assertTrue(0 < len(some) < len(everything))
        self.assertEqual([incident for incident in everything if incident in some], some)
        self.assertIn("No incidents found.", run("incident", self.past, "--resource=none").stdout)

    def test_a_handover_of_saved_data_ends_with_it_and_yesterday_begins_at_midnight(self):
        handover = self.read("handover", "--since=yesterday")
        day = datetime.date.fromisoformat(handover["to"][:10]) - datetime.timedelta(days=1)
        self.assertEqual(handover["from"], f"{day}T00:00:00Z")
        self.assertIn("galera", run("handover", self.past, "--since=3d").stdout)
        self.assertEqual(run("handover", self.past + "/none").returncode, 2)


class OneName(Service):
    def test_an_unconfigured_cluster_has_its_own_name_and_is_still_found_as_local(self):
        recordings = os.path.join(self.folder.name, "recordings")
        sources = [f"--pacemaker=file:{LAB}/healthy/crm_mon.xml", f"--corosync=file:{LAB}/../corosync/healthy.record",
                   f"--recordings={recordings}"]
        recorder = subprocess.Popen(holter_argv("record", *sources), stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                                    env={"HOME": self.folder.name})
        self.addCleanup(self.end, recorder)
        for name in ("lab", "local"):
            for command in ("incident", "handover"):
                wait_until(lambda: re.search(r"(^| )lab\b", run(command, f"{recordings}/{name}").stdout.partition("\n")[0]), process=recorder)
        self.assertRegex(run("report", f"{recordings}/local").stdout, "^lab ")
        self.serve(sources=sources)
        for name in ("lab", "local"):
            wait_until(lambda: self.ask(f"/cluster/{name}")[0] == 200)
            followed = run("snapshot", "--format=json", f"--follow=http://127.0.0.1:{self.port}/{name}",
                           env={"HOME": self.folder.name, "XDG_RUNTIME_DIR": self.folder.name})
            self.assertEqual(json.loads(followed.stdout)["clusters"][0]["name"], "lab")


if __name__ == "__main__":
    cli_case.main()
