#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter job recover: each recovery on a cluster that changes as its agents would change it. What is done on which node is asserted as a
whole, so nothing is done twice, and nothing before it was asked."""

import json
import os
import re
import subprocess
import time

from cli_case import DEADLINE, main, run
from recover_case import Recovery, node, pairs

BEGIN = ("Start?", "y")
CLEANUP = "crm_resource --cleanup --resource=db --node="
HANA = {"hana_qas_srmode": "sync", "hana_qas_op_mode": "logreplay", "hana_qas_version": "2.00.059"}
FENCED = """<fence_history status="0"><fence_event action="reboot" target="{}" client="c" origin="n1" status="{}" delegate="n1"
 completed="2026-11-25 00:23:17Z"/></fence_history>"""


def typed(sentence):
    return "To confirm, type", sentence


def hana(name, role, state, sync, other, **more):
    return {"hana_qas_site": f"SITE{name[1:]}", "hana_qas_vhost": name, "hana_qas_remoteHost": other, "hana_qas_roles": role,
            "hana_qas_clone_state": state, "hana_qas_sync_state": sync, **HANA, **more}


class Databases(Recovery):
    def test_a_primary_of_hana_is_registered_by_the_operator_and_then_cleaned_up(self):
        leads = node("n1", "promote", **hana("n1", "4:P:master1:master:worker:master", "PROMOTED", "PRIM", "n2", master__db=150))
        waits = hana("n2", "1:P:master1::worker:", "WAITING4REG", "SFAIL", "n1", master__db=-9000)
        self.cluster("suse:SAPHana", leads, node("n2", ("start", "waits for registration"), "stop", **waits), SID="QAS", InstanceNumber="00",
                     AUTOMATED_REGISTER="false")
        self.then(CLEANUP, leads, node("n2", "start", **hana("n2", "4:S:master1:master:worker:master", "DEMOTED", "SOK", "n1", master__db=100)))
        shown, acts = self.recover(BEGIN, typed("replace the data of n2"), ("type: n2 is registered", "n2 is registered"))
        self.assertIn("ssh n2 \"su - qasadm -c 'hdbnsutil -sr_register --name=SITE2 --remoteHost=n1 --remoteInstance=00 "
                      "--replicationMode=sync --operationMode=logreplay'\"", shown)
        self.assertEqual(acts, ["n1: " + CLEANUP + "n2"], shown)

    def test_an_old_primary_of_paf(self):
        leads = node("n1", "promote", master__db=1001)
        self.cluster("heartbeat:pgsqlms", leads, node("n2", ("start", "cannot follow"), "stop", master__db=-1000))
        self.then(CLEANUP, leads, node("n2", "start", master__db=1000))
        shown, acts = self.recover(BEGIN, typed("the data of n2 is copied"))
        self.assertEqual(acts, ["n1: " + CLEANUP + "n2"], shown)

    def fence_the_primary_of_paf(self, hours_ago):
        """n1 was promoted an hour ago. The score of n2 is a permanent attribute, so it outlasts the node."""
        self.cluster("heartbeat:pgsqlms", node("n1", "promote", master__db=1001), node("n2", state="off"), stonith="true")
        score = '<instance_attributes id="s"><nvpair id="s1" name="master-db" value="1001"/></instance_attributes>'
        self.put("cib.xml", self.get("cib.xml").replace('<node id="2" uname="n2"/>', f'<node id="2" uname="n2">{score}</node>'))
        when = time.strftime("%F %TZ", time.gmtime(time.time() - hours_ago * 3600))
        self.put("fencing", FENCED.format("n2", "success").replace("2026-11-25 00:23:17Z", when))

    def test_a_crashed_primary_of_paf_is_rebuilt_before_its_node_rejoins(self):
        self.fence_the_primary_of_paf(hours_ago=1)
        shown, acts = self.recover(BEGIN, typed("no"), words=["n2"], status=1)
        self.assertIn("Power it on without starting Pacemaker", shown)
        self.assertEqual(acts, [], shown)

    def test_a_fencing_long_before_the_promotion_is_no_crash_of_the_primary(self):
        self.fence_the_primary_of_paf(hours_ago=5)
        _, shown = self.talk(["recover", "n2"], ("Start?", "n", None))
        self.assertIn("start its cluster services", " ".join(shown.split()))

    def test_a_replica_of_mysql(self):
        for agent in ("heartbeat:mysql", "heartbeat:mariadb"):
            with self.subTest(agent):
                self.put("acts")
                leads = node("n1", "promote", master__db=100)
                self.cluster(agent, leads, node("n2", ("start", "Duplicate entry"), "stop"))
                self.then(CLEANUP, leads, node("n2", "start", master__db=50, readable=1))
                shown, acts = self.recover(BEGIN, typed("the data of n2 is good"))
                self.assertEqual(acts, ["n2: mysql -e SHOW SLAVE STATUS\\G", "n1: " + CLEANUP + "n2"], shown)

    def test_a_mysql_that_cannot_start_gets_no_recovery_as_its_step(self):
        for why, wants_job in ("Failed to start slave", True), ("MySQL server failed to start (pid=8) (rc=1), please check your installation", False):
            self.cluster("heartbeat:mysql", node("n1", "promote", master__db=100), node("n2", ("start", why), "stop"))
            shown = run("snapshot", "--format=json", f"{self.lab}/cib.xml").stdout
            steps = json.dumps([problem["steps"] for problem in json.loads(shown)["clusters"][0]["problems"]])
            self.assertEqual("job recover" in steps, wants_job, steps)
            self.assertTrue(wants_job or "cleanup" in steps, steps)

    def test_a_copy_that_does_not_start_again_stops_the_job(self):
        leads = node("n1", "promote", master__db=1001)
        refused = node("n2", ("start", "cannot follow"), "stop", master__db=-1000)
        self.cluster("heartbeat:pgsqlms", leads, refused)
        self.then(CLEANUP, leads, refused)
        shown, acts = self.recover(BEGIN, typed("the data of n2 is copied"), status=1)
        self.assertIn("stopped: clean up db on n2", shown)
        self.assertEqual(acts, ["n1: " + CLEANUP + "n2"], shown)

    def test_without_the_sentence_nothing_is_done(self):
        self.cluster("heartbeat:pgsqlms", node("n1", "promote", master__db=1001), node("n2", ("start", "cannot follow"), "stop"))
        for answer in ("y", "yes", "the data of n1 is copied", ""):
            shown, acts = self.recover(BEGIN, typed(answer), status=1)
            self.assertIn("stopped: not confirmed", shown)
            self.assertEqual(acts, [], shown)
            self.assertEqual(self.talk(["stop"])[0], 0)

    def test_an_old_primary_of_postgresql_whose_data_differs(self):
        lock = f"You have to remove {self.lab}/PGSQL.lock file to force start."
        self.put("PGSQL.lock")
        leads = node("n1", "promote", master__db=1000, db__status="PRI", db__data__status="LATEST")
        refused = node("n2", ("start", lock), "stop", db__status="STOP", db__data__status="DISCONNECT")
        self.cluster("heartbeat:pgsql", leads, refused, master_ip="10.0.0.9", rep_mode="async", node_list="n1 n2", tmpdir=self.lab)
        self.then("sh -c cd /; PATH", leads, refused, says="diverged=yes\nat=0/5000028 fork=0/4000000\n")
        self.then(CLEANUP, leads, node("n2", "start", master__db=100, db__status="HS:async", db__data__status="STREAMING|ASYNC"))
        shown, acts = self.recover(BEGIN, typed("replace the data of n2"))
        self.assertIn("n2 wrote up to 0/5000028, but n1 diverged at 0/4000000", shown)
        self.assertEqual([" ".join(act.split()[:2]) for act in acts], ["n2: runuser", "n2: runuser", "n1: crm_resource"], shown)
        self.assertIn("pg_basebackup -h \"$2\"", acts[1])
        self.assertFalse(os.path.exists(f"{self.lab}/PGSQL.lock"))


class Galera(Recovery):
    """All have stopped, and the agent waits for n3 to tell what it has."""

    def stopped(self, state="online", **attributes):
        others = [node(name, "start", db__last__committed=number) for name, number in (("n1", 7), ("n2", 9))]
        self.cluster("heartbeat:galera", *others, node("n3", state=state, **attributes), wsrep_cluster_address="gcomm://n1,n2,n3")
        return others

    def test_a_member_that_is_gone_for_good_is_left_out(self):
        self.stopped("off")
        self.put("off", "n3")
        gone = "--node=n3 --lifetime=reboot --name=db-last-committed"
        self.then("--update=0", node("n1", "start", master__db=100), node("n2", "promote", master__db=100), node("n3", state="off"))
        self.then("--delete", node("n1", "promote", master__db=100), node("n2", "promote", master__db=100), node("n3", state="off"))
        shown, acts = self.recover(BEGIN, typed("n3 has nothing newer"), words=["db", "gone"])
        self.assertEqual(acts, [f"n2: crm_attribute {gone} --update=0", f"n2: crm_attribute {gone} --delete"], shown)

    def test_a_member_that_responds_outside_the_cluster_is_not_gone(self):
        self.stopped("off")
        self.sources = ("--pacemaker=ssh:n3,n1", *self.sources[1:])
        shown, acts = self.recover(words=["db", "gone"], status=1)
        self.assertIn("n3 may still be running Galera", shown)
        self.assertEqual(acts, [], shown)


class Drbd(Recovery):
    """Its tools say that n2 has cut the connection."""

    @staticmethod
    def tools(role, connection, peer, disk="UpToDate", peer_disk="UpToDate"):
        return json.dumps([{"name": "r0", "role": role, "devices": [{"volume": 0, "minor": 0, "disk-state": disk, "quorum": True}], "connections": [
            {"name": peer, "connection-state": connection, "peer-role": "Unknown", "peer_devices": [
                {"volume": 0, "replication-state": "Established", "peer-disk-state": peer_disk}]}]}])

    def split(self):
        leads, other = node("n1", "promote", master__db=10000), node("n2", "start", master__db=1000)
        self.cluster("linbit:drbd", leads, other, drbd_resource="r0")
        self.put("drbd")
        self.put("drbd-n1", self.tools("Primary", "StandAlone", "n2", peer_disk="DUnknown"))
        self.put("drbd-n2", self.tools("Secondary", "StandAlone", "n1", peer_disk="DUnknown"))
        return leads

    def test_the_node_is_named_whose_data_goes(self):
        self.split()
        shown, acts = self.recover(status=1)
        self.assertIn("which node's changes should be discarded?", shown)
        self.assertEqual(acts, [])

    def test_a_node_that_does_not_answer_is_awaited_only_for_a_while(self):
        """Its tools could tell more. The limit for reading, whichever comes first, ends that, and not the job."""
        self.split()
        self.put("mute", "n2")
        running = [subprocess.Popen([*self.command()[:-1], f"--timeout={limit}"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                    stdin=subprocess.DEVNULL, env=self.environment, text=True) for limit in ("8s", "50s")]
        for shown, process in [(process.communicate(timeout=DEADLINE)[0], process) for process in running]:
            self.assertEqual(process.returncode, 0, shown)
            self.assertIn("No job is running.", shown)

    def test_two_sides_are_united(self):
        """Only drbdsetup reports the end of the resync, and the job must not wait a minute for its next regular run."""
        leads = self.split()
        self.then("cstate", leads, node("n2", "start", master__db=1000), says="StandAlone")
        self.then("connect r0", leads, node("n2", "start", master__db=10000), **{
            "drbd-n1": self.tools("Primary", "Connected", "n2", peer_disk="Inconsistent"),
            "drbd-n2": self.tools("Secondary", "Connected", "n1", disk="Inconsistent")})
        ended = []

        def end_resync():
            self.put("drbd-n1", self.tools("Primary", "Connected", "n2"))
            self.put("drbd-n2", self.tools("Secondary", "Connected", "n1"))
            ended.append(time.monotonic())
        code, shown = self.talk(["recover", "db", "n2"], (*BEGIN, None), (*typed("discard the data of n2"), None),
                                ("type: n2 is reconnected", "n2 is reconnected", None),
                                ("is not in sync", "", end_resync))
        self.assertEqual(code, 0, shown)
        self.assertLess(time.monotonic() - ended[0], 50, shown)
        self.assertEqual(self.get("acts").splitlines(), ["n1: drbdadm cstate r0", "n1: drbdadm connect r0"], shown)
        # Pasted into a shell, all of the manual step runs on its node.
        self.put("acts")
        self.then("--discard-my-data", leads, node("n2", "start", master__db=10000))
        pasted = re.search("ssh n2 .*discard-my-data[^\r]*", shown)[0]
        subprocess.run('ssh() { STAND_IN_HOST=$1 sh -c "$2"; }; ' + pasted, shell=True, check=True, env=self.environment, timeout=DEADLINE)
        self.assertEqual(self.get("acts").splitlines(), ["n2: drbdadm disconnect r0", "n2: drbdadm secondary r0", "n2: drbdadm connect --discard-my-data r0"])

    def test_a_job_of_an_earlier_release_discards_nothing_when_it_is_resumed(self):
        self.split()
        stored = {"format": 1, "name": "recover-drbd", "digest": "fc180fbd4d165d28", "owner": "1.2", "stage": 2, "stopped": "interrupted",
                  "value-node": "n2", "value-other": "n1", "value-resource": "db", "value-drbd_resource": "r0", "value-why": "split brain"}
        job = pairs("job", {f"holter-job-{name}": value for name, value in stored.items()})
        self.put("cib.xml", self.get("cib.xml").replace("</crm_config>", f'<cluster_property_set id="holter-job">{job}</cluster_property_set></crm_config>'))
        code, shown = self.talk(["resume"], ("[y/N]", "y", None), ("type: n2 is reconnected", "y", None))
        self.assertIn("--discard-my-data", shown)
        self.assertEqual((code, self.get("acts")), (1, ""), shown)


class Nodes(Recovery):
    def test_fencing_that_fails(self):
        here = node("n1", "start")
        self.cluster("heartbeat:Dummy", here, node("n2", state="lost"), node("n3"), clone=False, stonith="true")
        self.put("fencing", FENCED.format("n2", "failed"))
        self.put("controller", "S_TRANSITION_ENGINE")
        self.put("bin/crmadmin", self.get("bin/crmadmin").replace("\nstate=", '\n[ ! -s "$LAB/acts" ] || echo S_IDLE >"$LAB/controller"\nstate='), 0o755)
        self.put("off", "n2")
        self.then("stonith_admin --confirm=n2", here, node("n2", state="off"), node("n3"))
        shown, acts = self.recover(BEGIN, typed("n2 is off"))
        self.assertEqual(acts, ["n1: stonith_admin --confirm=n2"], shown)

    def test_a_node_that_was_fenced_and_stays_down(self):
        """Nothing is done to it: its recovery ends when a person has switched it on."""
        self.cluster("heartbeat:Dummy", node("n1", "start"), node("n2", state="off"), clone=False, stonith="true")
        self.put("fencing", FENCED.format("n2", "success"))

        code, shown = self.talk(["recover", "--yes"], ("waiting: n2 is not online", "", lambda: self.change(node("n1", "start"), node("n2"))))
        self.assertEqual((code, self.get("acts")), (0, ""), shown)

    def test_a_stop_that_failed(self):
        self.cluster("heartbeat:Filesystem", node("n1", "start", ("stop", "target is busy")), node("n2"), clone=False)
        self.then(CLEANUP, node("n1"), node("n2", "start"))
        shown, acts = self.recover(BEGIN, typed("db is down on n1"))
        self.assertEqual(acts, ["n1: " + CLEANUP + "n1"], shown)


if __name__ == "__main__":
    main()
