#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter job patch and drill take the primary of a database away as planned, and let it follow the new one before its agent starts it."""

import os
import re

from cli_case import main
from recover_case import Recovery, node
from test_recover import hana
from test_sudo import SUDO, allows

LEADS = {"master__db": 1000, "db__status": "PRI", "db__data__status": "LATEST"}
FOLLOWS = {"master__db": 100, "db__status": "HS:sync", "db__data__status": "STREAMING|SYNC"}
LEFT = {"db__status": "STOP", "db__data__status": "DISCONNECT"}
STANDBY = "crm_attribute --node=n2 --name=standby"


class Leading(Recovery):
    def lead(self, *words, typed=(), status=0):
        """Returns what was shown, and what was done: the first words of each. Pacemaker's tools do the same on any node, and the next one is
        asked where one is slow to answer."""
        # Each of them has a limit of its own.
        code, shown = self.talk(list(words), ("evacuate n2: ", "", None), *typed, ("restore n2: ", "", None))
        self.assertEqual(code, status, shown + self.get("acts"))
        return shown, [re.sub("^n[123]: (?=crm_)", "", " ".join(act.split()[:4])) for act in self.get("acts").splitlines()]


class Patch(Leading):
    """n2 leads, n1 takes over."""

    def setUp(self):
        super().setUp()
        self.put("PGSQL.lock")
        self.cluster("heartbeat:pgsql", node("n1", "start", **FOLLOWS), node("n2", "promote", **LEADS), node("n3", "start", **FOLLOWS),
                     master_ip="10.0.0.9", rep_mode="sync", node_list="n1 n2 n3", tmpdir=self.lab)
        self.taken = (node("n1", "promote", **LEADS), node("n2", "stop", **LEFT), node("n3", "start", **FOLLOWS))
        self.then(f"{STANDBY} --update", *self.taken)

    def told(self, says):
        """What the comparison of the data says."""
        self.then("sh -c cd /; PATH", *self.taken, says=says)

    def comes_back(self):
        self.then(f"{STANDBY} --delete --lifetime=reboot", node("n1", "promote", **LEADS), node("n2", "start", **FOLLOWS), node("n3", "start", **FOLLOWS))

    def use_sudo(self):
        """Pacemaker's tools run by it."""
        self.put("bin/sudo", SUDO, 0o755)
        self.put("sudo")
        self.put("conf", 'cluster "east" { pacemaker = "ssh:n1,n2" corosync = "off" haproxy = {"off"} sudo = yes }\n')
        self.sources = (f"--config={self.lab}/conf", "--timeout=50s")

    def check_sudo(self):
        """contrib/sudoers has all that a job needs."""
        calls = self.get("sudo").splitlines()
        for alias in ("HOLTER_READ", "HOLTER_ACT", "HOLTER_JOB"):
            allowed = [call for call in calls if allows(alias, call)]
            self.assertNotEqual(allowed, [], alias)
            calls = [call for call in calls if call not in allowed]
        self.assertEqual(calls, [])

    def test_a_primary_that_can_follow_is_patched_without_a_question(self):
        self.use_sudo()
        self.told("follows=yes\nat=0/4000028 fork=0/40000A0\n")
        self.comes_back()
        shown, acts = self.lead("patch", "n2", "--no-reboot", "--run=true", "--yes")
        self.assertIn("n2 is done", shown)
        # What was read before is not asked about.
        self.assertIn("because PGSQL.lock is left behind; this job removes it", " ".join(shown.partition("n2: DC")[0].split()))
        self.assertEqual(acts, [STANDBY, "n2: runuser -u postgres", STANDBY, STANDBY], shown)
        self.assertFalse(os.path.exists(f"{self.lab}/PGSQL.lock"))
        self.check_sudo()

    def test_one_that_has_only_ended_its_log_gets_a_copy_and_keeps_its_data(self):
        self.told("rewinds=yes\nat=0/40000A0 fork=0/40000A0\n")
        self.then("pg_basebackup", *self.taken)
        self.comes_back()
        shown, acts = self.lead("drill", "n2", "--yes")
        self.assertIn("n2 failed over and back:", shown)
        self.assertEqual(acts.count("n2: runuser -u postgres"), 2, shown)
        self.assertNotIn("pg_rewind -", self.get("acts"))
        self.assertFalse(os.path.exists(f"{self.lab}/PGSQL.lock"))

    def test_data_goes_only_where_a_person_says_so(self):
        self.told("diverged=yes\nat=0/5000028 fork=0/4000000\n")
        code, shown = self.talk(["drill", "n2", "--yes"], ("To confirm, type: replace the data of n2", "y", None))
        self.assertEqual(code, 1, shown)
        self.assertIn("n2 wrote up to 0/5000028, but the new primary diverged at 0/4000000", " ".join(shown.split()))
        self.assertEqual(self.get("acts").count("runuser"), 1, shown)
        # What relies on the answer is not begun without it.
        code, shown = self.talk(["resume", "--skip", "--yes"], ("To confirm, type: replace the data of n2", "y", None))
        self.assertEqual(code, 1, shown)
        self.assertEqual(self.get("acts").count("runuser"), 1, shown)
        self.assertTrue(os.path.exists(f"{self.lab}/PGSQL.lock"))


class TwoDatabases(Leading):
    @staticmethod
    def nodes(*roles):
        """What n1, n2 … are for both."""
        both = [(role, values | {name.replace("db", "db2", 1): value for name, value in values.items()}) for role, values in roles]
        return [node(f"n{number + 1}", role, resources=("db", "db2"), **values) for number, (role, values) in enumerate(both)]

    def test_both_are_handed_over_and_follow(self):
        self.put("PGSQL.lock")
        leads, follows = ("promote", LEADS), ("start", FOLLOWS)
        self.cluster("heartbeat:pgsql", *self.nodes(follows, leads, follows), names=("db", "db2"), master_ip="10.0.0.9", rep_mode="sync",
                     node_list="n1 n2 n3", tmpdir=self.lab)
        taken = self.nodes(leads, ("stop", LEFT), follows)
        self.then(f"{STANDBY} --update", *taken)
        for _ in range(2):
            self.then("sh -c cd /; PATH", *taken, says="follows=yes\nat=0/4000028 fork=0/40000A0\n")
        self.then(f"{STANDBY} --delete --lifetime=reboot", *self.nodes(leads, follows, follows))
        shown, acts = self.lead("patch", "n2", "--no-reboot", "--run=true", "--yes")
        self.assertEqual(acts.count("n2: runuser -u postgres"), 2, shown)
        for name in ("db", "db2"):
            self.assertIn(f"on n2: remove the lock file on n2, if it was primary for {name}\r", shown)


class Hana(Leading):
    """Its agent only notes a demotion: the other site takes over as planned when the primary is stopped."""

    def start(self, mode):
        leads = hana("n2", "4:P:master1:master:worker:master", "PROMOTED", "PRIM", "n1", master__db=150)
        follows = hana("n1", "4:S:master1:master:worker:master", "DEMOTED", "SOK", "n2", master__db=100)
        self.cluster("suse:SAPHana", node("n1", "start", **follows), node("n2", "promote", **leads | {"hana_qas_srmode": mode}), node("n3"), SID="QAS",
                     InstanceNumber="00", constraints='<rsc_location id="not-on-3" rsc="db-clone" node="n3" score="-INFINITY"/>')
        taken = node("n1", "promote", **hana("n1", "4:P:master1:master:worker:master", "PROMOTED", "PRIM", "n2", master__db=150))
        down = node("n2", "stop", **hana("n2", "1:P:master1::worker:", "UNDEFINED", "SFAIL", "n1", master__db=150))
        back = node("n2", "start", **hana("n2", "4:S:master1:master:worker:master", "DEMOTED", "SOK", "n1", master__db=100))
        self.then("--ban", taken, down, node("n3"))
        self.then(f"{STANDBY} --delete --lifetime=reboot", taken, back, node("n3"))

    def test_the_other_site_takes_over_before_the_node_is_patched(self):
        self.start("sync")
        shown, acts = self.lead("patch", "n2", "--no-reboot", "--run=true", "--yes", typed=[("type: n2 is registered", "n2 is registered", None)])
        self.assertNotIn("not a planned takeover", shown)
        self.assertEqual(acts, ["crm_resource --ban --resource=db-clone", STANDBY, "crm_resource --clear --resource=db-clone", STANDBY, STANDBY], shown)
        self.assertIn("--name=SITE2 --remoteHost=n1 --remoteInstance=00 --replicationMode=sync", shown)
        self.assertNotIn("cli-ban", self.get("cib.xml"))

    def test_what_was_not_replicated_yet_goes_only_where_a_person_says_so(self):
        self.start("async")
        code, shown = self.talk(["patch", "n2", "--no-reboot", "--run=true", "--yes"], ("To confirm, type: replace the data of n2", "y", None))
        self.assertEqual(code, 1, shown)
        self.assertIn("n1 has taken over db-clone, but replication was asynchronous", " ".join(shown.split()))
        self.assertNotIn("sr_register", self.get("acts"))


if __name__ == "__main__":
    main()
