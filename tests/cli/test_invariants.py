#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What must hold for every cluster, tried on random ones that Pacemaker's scheduler has settled.

By hand for as long as one wants: HOLTER_SEED=1 HOLTER_SECONDS=3600 tests/cli/test_invariants.py"""

import json
import os
import re
import sys
import time
import unittest

sys.dont_write_bytecode = True
import cli_case  # noqa: E402
import clusters  # noqa: E402

SEED = int(os.environ.get("HOLTER_SEED", "1"))
SECONDS = float(os.environ.get("HOLTER_SECONDS", "0"))
CLUSTERS = 25  # where no time is given
CHANGES = 3
# What a random configuration can lack from the beginning.
LACKING = ("no node is left for another replica", "has insufficient")
ENDING = ("crm_standby --delete", "crm_resource --clear", "crm_resource --meta", "crm_attribute --delete")


def count_surplus(report):
    """With bundles, the text omits the clone instances that Pacemaker creates for their guests and for permanently banned hosts."""
    guests = {node["name"] for node in report["nodes"] if node["type"] == "bundle"}
    surplus = 0
    for clone in (r["id"] for r in report["resources"] if r["kind"] == "clone"):
        instances = [r for r in report["resources"] if r["parent"] == clone]
        banned = {ban["node"] for ban in report["bans"] if ban["resource"] == clone and ban["id"].startswith("rule-")}
        if guests and len(instances) == len(report["nodes"]):
            surplus += min(len(guests | banned), sum(r["role"] == "Stopped" and not r["failed"] for r in instances))
    return surplus


@unittest.skipUnless(cli_case.have_scheduler(), "there is no crm_simulate")
class Invariants(cli_case.Case):
    def ask(self, cluster, *words):
        home = os.path.join(self.folder.name, "home")
        os.makedirs(home, exist_ok=True)
        return cli_case.run(*words, f"--pacemaker=cib:{cluster.cib}", "--haproxy=off", "--corosync=off", env={"HOME": home})

    def snapshot(self, cluster):
        return json.loads(self.ask(cluster, "snapshot", "--format=json").stdout)["clusters"][0]

    def test_random_clusters(self):
        end = time.monotonic() + SECONDS
        tried = refused = 0
        seed = SEED
        while (tried < CLUSTERS if SECONDS == 0 else time.monotonic() < end) and refused <= tried + 3:
            try:
                cluster = clusters.Cluster(seed, self.folder.name)
                with self.subTest(seed=seed):
                    # Constraints and capacities may leave something without a node from the beginning.
                    (self.check if cluster.stopped() else self.check_sound)(cluster)
                for _ in range(CHANGES):
                    cluster.change()
                    with self.subTest(seed=seed, happened=", ".join(cluster.happened)):
                        self.check(cluster)
                tried += 1
            except clusters.Unsettled:
                refused += 1
            seed += 1
        self.assertLessEqual(refused, tried, "the scheduler refused most clusters")

    def check_sound(self, cluster):
        """A cluster that has settled and to which nothing has happened is OK, but for what its configuration lacks."""
        known = {"stonith-disabled", "node-not-fenceable"}
        wrong = [p["text"] for p in self.snapshot(cluster)["problems"] if p["code"] not in known and p["severity"] != "info"
                 and not any(words in p["text"] for words in LACKING)]
        self.assertEqual(wrong, [])

    def check(self, cluster):
        report, line = self.snapshot(cluster), self.ask(cluster, "check").stdout
        self.nothing_down_is_hidden(cluster, report, line)
        self.all_say_the_same(cluster, report, line)
        self.an_acknowledgement_covers_what_it_names(cluster, report)
        self.assertEqual([p["text"] for p in report["problems"] if p["severity"] != "info" and not p["steps"]], [], "without a step")
        self.a_next_step_names_what_exists(cluster, report)
        self.a_next_step_ends_its_problem(cluster, report)

    def nothing_down_is_hidden(self, cluster, report, line):
        critical = [p for p in report["problems"] if p["severity"] == "critical"]
        for name in cluster.stopped():
            names = {name, name[:2]}  # a group is named for its members
            told = [p for p in critical if names & set(re.findall(r"[\w-]+", p["subject"] + " " + p["text"]))]
            self.assertTrue(told, f"{name} runs nowhere, and no critical problem names it: {line}")
            first = line.split(" |")[0]
            self.assertTrue(names & set(re.findall(r"[\w-]+", first)) or re.search(r"\d+ more", first), f"{name} runs nowhere: {line}")
        if line.startswith("CLUSTER OK"):
            self.assertEqual(cluster.stopped(), set(), line)

    def all_say_the_same(self, cluster, report, line):
        counts = report["counts"]["resources"]
        self.assertIn(f"'instances_running'={counts['running']};", line)
        text = " ".join(self.ask(cluster, "snapshot").stdout.split())
        # The text counts a bundle's replica once: without its container and its connection.
        instances = [r for r in report["resources"] if r["kind"] == "primitive"]
        carriers = [r for r in instances if re.fullmatch(r".*-box-(podman-\d+|\d+|ip-.*)", r["id"])]
        # A failed instance is still on a node for Pacemaker; the text counts it only as failed.
        failed = len([r for r in instances if r not in carriers and r["failed"] and r["nodes"] and not r["last_known"]])
        running = counts["running"] - failed - len([r for r in carriers if r["nodes"] and not r["last_known"]])
        total = counts["instances"] - len(carriers) - count_surplus(report)
        # Of what nobody watches it is known that it ran.
        self.assertRegex(text, rf"\b{running} of {total} instances (running|running when last monitored)")
        if report["problems"]:
            first = report["problems"][0]
            self.assertEqual(report["state"], first["severity"] if first["severity"] != "info" else "ok")

    def an_acknowledgement_covers_what_it_names(self, cluster, report):
        """Whoever knows of all that people have done and of all nodes still hears of what is down."""
        down = cluster.stopped()
        known = [p for p in report["problems"] if p["subject"] not in down and p["code"].startswith(("node-", "leftover-", "target-"))]
        if not down or not known:
            return
        words = ",".join(f"{p['code']}:{p['subject']}" for p in known)
        line = self.ask(cluster, "check", f"--ignore={words}").stdout
        self.assertTrue(line.startswith("CLUSTER CRITICAL"), f"{down} is down: {line}")

    def a_next_step_names_what_exists(self, cluster, report):
        names = cluster.names()
        for problem in report["problems"]:
            for command in filter(None, (problem["command"], problem["otherwise_command"])):
                self.assertEqual(clusters.unknown_names(command, names), [], command)

    def a_next_step_ends_its_problem(self, cluster, report):
        """Other next steps only look, and crm_resource cleans up no CIB in a file."""
        ending = [p for p in report["problems"] if (p["command"] or "").startswith(ENDING) and "--cleanup" not in p["command"]]
        if not ending:
            return
        problem = cluster.random.choice(ending)
        try:
            # Some need two steps.
            second = [problem["otherwise_command"]] if problem["otherwise"] == "then" else []
            after = cluster.after(" && ".join([problem["command"], *second]))
        except clusters.Unsettled:
            return  # the simulation gave up, which says nothing of the command
        left = [(p["code"], p["subject"]) for p in self.snapshot(after)["problems"]]
        self.assertNotIn((problem["code"], problem["subject"]), left, problem["command"])


if __name__ == "__main__":
    cli_case.main()
