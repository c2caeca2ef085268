#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A paste gives what it holds, and its steps fit the system that it is from."""

import json
import os
import sys

sys.dont_write_bytecode = True
from cli_case import Case, main, run  # noqa: E402

HEAD = """Cluster Summary:
  * Current DC: oak (version 2.1.5) - partition with quorum
  * 2 nodes configured

Node List:
  * Online: [ oak pine ]

Full List of Resources:
"""
END = "\nDaemon Status:\n  corosync: active/enabled\n"


def clone(name):
    return f"  * Clone Set: {name}-clone [{name}] (promotable):\n    * Promoted: [ oak ]\n    * Unpromoted: [ pine ]\n"


def attributes(oak, pine):
    return "\nNode Attributes:\n" + "".join(
        f"  * Node: {node}:\n" + "".join("    * {}\t: {}\n".format(*pair.split("=")) for pair in pairs.split())
        for node, pairs in (("oak", oak), ("pine", pine)))


def hana(sid, role, sync, site):
    state = "PROMOTED" if site == "EAST" else "DEMOTED"
    return (f"hana_{sid}_clone_state={state} hana_{sid}_roles=4:{role}:master1:master:worker:master "
            f"hana_{sid}_site={site} hana_{sid}_sync_state={sync}")


def table(*rows):
    """As SAPHanaSR-showAttr prints it."""
    widths = [max(map(len, column)) for column in zip(*rows)]
    lines = [" ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows]
    return "\n".join([lines[0], "-" * sum(widths), *lines[1:]]) + "\n\n"


def classic_tables(sync, role="S", state="online"):
    return table(("Global", "cib-time"), ("global", "Mon Mar  2 10:00:00 2026")) + table(
        ("Hosts", "clone_state", "lpa_p01_lpt", "node_state", "roles", "score", "site", "sra", "sync_state"),
        ("oak", "PROMOTED", "1772445600", "online", "4:P:master1:master:worker:master", "150", "EAST", "", "PRIM"),
        ("pine", "DEMOTED", "30", state, f"4:{role}:master1:master:worker:master", "100", "WEST", "", sync))


def angi_tables(hook):
    return (table(("Global", "cib-update", "prim", "sid"), ("global", "0.7.0", "EAST", "P01"))
            + table(("Site", "lpt", "lss", "mns", "srHook", "srPoll", "srr"),
                    ("EAST", "1772445600", "4", "oak", "PRIM", "PRIM", "P"), ("WEST", "30", "4", "pine", hook, "SOK", "S"))
            + table(("Host", "clone_state", "roles", "score", "site"),
                    ("oak", "PROMOTED", "master1:master:worker:master", "150", "EAST"),
                    ("pine", "DEMOTED", "master1:master:worker:master", "100", "WEST")))


class Paste(Case):
    def status(self, text):
        return json.loads(run("status", "--format=json", self.write("paste.txt", text)).stdout)["clusters"][0]

    def problems(self, text):
        return {problem["code"]: problem["text"] for problem in self.status(text)["problems"]}

    def steps(self, text):
        return "\n".join(f"{step['text']}: {step['command']}" for problem in self.status(text)["problems"] for step in problem["steps"])


class Applications(Paste):
    def test_attributes_show_the_application(self):
        for name, kind, oak, good, bad in (
                ("erp", "hana", hana("p01", "P", "PRIM", "EAST"), hana("p01", "S", "SOK", "WEST"), hana("p01", "S", "SFAIL", "WEST")),
                ("store", "pgsql", "store-status=PRI store-data-status=LATEST", "store-status=HS:sync store-data-status=STREAMING|SYNC",
                 "store-status=HS:alone store-data-status=DISCONNECT"),
                ("pgsqld", "paf", "master-pgsqld=1001", "master-pgsqld=1000", "master-pgsqld=-1000"),
                ("drbd0", "drbd", "master-drbd0=10000", "master-drbd0=10000", "master-drbd0=5"),
                ("db2inst", "db2", "master-db2inst=10000", "master-db2inst=8000", "master-db2inst=0")):
            with self.subTest(kind):
                healthy = self.status(HEAD + clone(name) + attributes(oak, good))
                self.assertEqual((healthy["state"], [a["kind"] for a in healthy["applications"]]), ("ok", [kind]))
                self.assertIn("data-unprotected", self.problems(HEAD + clone(name) + attributes(oak, bad)))

    def test_a_score_alone_shows_no_application(self):
        cluster = self.status(HEAD + clone("queue") + attributes("master-queue=10000", "master-queue=5"))
        self.assertEqual((cluster["applications"], cluster["not_checked"]), ([], ["corosync", "replication"]))

    def test_a_similar_name_shows_no_application(self):
        def kinds(names, oak, pine):
            return [a["kind"] for a in self.status(HEAD + "".join(map(clone, names)) + attributes(oak, pine))["applications"]]

        self.assertEqual(kinds(["db2"], "master-db2=3601", "master-db2=0"), [])
        self.assertEqual(kinds(["SAPHana_P01", "couchdb"], hana("p01", "P", "PRIM", "EAST"), hana("p01", "S", "SOK", "WEST")), ["hana"])
        self.assertEqual(kinds(["mysql", "drbd_mysql"], *["readable=1 master-drbd_mysql=10000"] * 2), ["mysql", "drbd"])

    def test_an_instance_number_names_no_hana_system(self):
        for order in 1, -1:
            oak = [hana("hdb", "P", "PRIM", "EAST"), hana("qas", "P", "PRIM", "EAST")][::order]
            pine = [hana("hdb", "S", "SOK", "WEST"), hana("qas", "S", "SFAIL", "WEST")][::order]
            status = HEAD + clone("SAPHana_HDB_HDB00") + clone("SAPHana_QAS_HDB10") + attributes(" ".join(oak), " ".join(pine))
            self.assertEqual([(p["code"], p["subject"]) for p in self.status(status)["problems"]], [("data-unprotected", "SAPHana_QAS_HDB10")])

    def test_the_scores_of_the_tables_go_to_no_other_clone(self):
        status = HEAD + clone("drbd0") + clone("SAPHana_P01") + attributes("master-drbd0=10000", "master-drbd0=10000") + END
        self.assertEqual(self.problems(status + angi_tables("SOK")), {})

    def test_a_replica_without_readers_may_only_be_unmonitored(self):
        cluster = self.status(HEAD + clone("mysql") + attributes("readable=1", "readable=0"))
        self.assertEqual((cluster["state"], cluster["not_checked"]), ("ok", ["corosync", "replication"]))
        self.assertIn("broken, or no monitor checks it", json.dumps(cluster["applications"]))

    def test_lost_connectivity(self):
        status = HEAD + "  * Clone Set: ping-clone [ping]:\n    * Started: [ oak pine ]\n"
        self.assertEqual(self.problems(status + attributes("pingd=1000", "pingd=1000")), {})
        self.assertIn("pine gets no reply", self.problems(status + attributes("pingd=1000", "pingd=0"))["connectivity-lost"])
        named = attributes("gateway=100", "gateway=0").replace(": 0", ": 0\t: Connectivity is lost")
        self.assertIn("connectivity-lost", self.problems(status + named))
        self.assertEqual(self.status(status.replace("ping", "shipping") + named)["applications"], [])

    def test_each_of_two_hana_systems_has_its_own_attributes(self):
        status = HEAD + clone("SAPHana_P01") + clone("SAPHana_Q02_HDB20") + clone("queue") + attributes(
            f"{hana('p01', 'P', 'PRIM', 'EAST')} {hana('q02', 'P', 'PRIM', 'EAST')}",
            f"{hana('p01', 'S', 'SOK', 'WEST')} {hana('q02', 'S', 'SFAIL', 'WEST')} master-SAPHana_Q02_HDB20=-INFINITY")
        self.assertEqual([a["kind"] for a in self.status(status)["applications"]], ["hana", "hana"])
        self.assertEqual([(p["code"], p["subject"]) for p in self.status(status)["problems"]], [("data-unprotected", "SAPHana_Q02_HDB20")])

    def test_two_hana_primaries(self):
        status = HEAD + clone("erp") + attributes(hana("p01", "P", "PRIM", "EAST"), hana("p01", "P", "SFAIL", "WEST") + " master-erp=-INFINITY")
        self.assertIn("two-primaries", self.problems(status))

    def test_the_tables_of_hana(self):
        for name, good, bad in ("classic", classic_tables("SOK"), classic_tables("SFAIL")), ("angi", angi_tables(""), angi_tables("SFAIL")):
            with self.subTest(name):
                self.assertEqual(list(self.problems(good)), ["status-partial"])
                self.assertIn("pine is out of sync (SFAIL)", self.problems(bad)["data-unprotected"])
                self.assertIn("su - p01adm", self.steps(bad))
                self.assertIn("pine is out of sync", run("explain", self.write("paste.txt", bad)).stdout)
        self.assertIn("two-primaries", self.problems(classic_tables("SFAIL", role="P")))
        self.assertIn("pine is offline", self.problems(classic_tables("SOK", state="offline"))["data-unprotected"])

    def test_the_tables_add_to_a_status(self):
        status = HEAD + clone("erp") + END
        for text in status + angi_tables("SFAIL"), angi_tables("SFAIL") + status:
            self.assertEqual(list(self.problems(text)), ["data-unprotected"])
        self.assertEqual(self.status(status + angi_tables("SOK"))["not_checked"], ["corosync"])

    def test_a_row_that_has_lost_its_positions_is_not_guessed(self):
        squeezed = "\n".join(" ".join(line.split()) for line in classic_tables("SFAIL").splitlines()).replace(" sra ", " sra  ")
        self.assertNotIn("SFAIL", run("status", self.write("paste.txt", HEAD + clone("erp") + END + squeezed)).stdout)

    def test_an_unreadable_row_is_no_lost_primary(self):
        damaged = classic_tables("SOK").replace("oak   PROMOTED", "oak (old) PROMOTED ")
        self.assertEqual(self.problems(HEAD + clone("erp") + END + damaged), {})

    def test_the_fencing_history(self):
        line = "reboot of pine by oak for pacemaker-controld.71@oak last {} at 2026-03-02 10:00:00Z\n"
        self.assertIn("fencing-failed", self.problems(line.format("failed")))
        self.assertNotIn("fencing-failed", self.problems(line.format("successful")))

    def test_a_clone_under_its_nodes_and_among_the_inactive_counts_once(self):
        status = HEAD[:HEAD.index("  * Online")] + (
            "  * Node oak: online:\n    * Resources:\n      * web\t(systemd:nginx):\t Started\n      * vip\t(ocf:heartbeat:IPaddr2):\t Started\n"
            "  * Node pine: online:\n    * Resources:\n\nInactive Resources:\n"
            "  * Clone Set: web-clone [web]:\n    * Started: [ oak ]\n    * Stopped: [ pine ]\n")
        self.assertIn("2 of 3 instances", run("status", self.write("paste.txt", status)).stdout)

    def test_the_same_in_xml(self):
        def instance(name, node=None):
            return (f'<resource id="{name}" resource_agent="systemd:{name}" role="{"Started" if node else "Stopped"}" active="{str(bool(node)).lower()}" '
                    f'failed="false" nodes_running_on="{int(bool(node))}">' + (f'<node name="{node}" id="1"/>' if node else "") + "</resource>")

        status = ('<pacemaker-result api-version="2.30" request="crm_mon -rn --output-as=xml"><summary><current_dc present="true" name="oak" '
                  f'with_quorum="true"/></summary><nodes><node name="oak" id="1" online="true" type="member">{instance("web", "oak")}'
                  f'{instance("cron", "oak")}</node><node name="pine" id="2" online="true" type="member"/></nodes><resources><clone id="web-clone">'
                  f'{instance("web", "oak")}{instance("web")}</clone></resources><status code="0" message="OK"/></pacemaker-result>')
        self.assertIn("2 of 3 instances", run("status", self.write("status.xml", status)).stdout)


FAILED = HEAD + "  * web\t(systemd:nginx):\t Started {}\n\nFailed Resource Actions:\n  * web_{}_0 on oak 'error' (1): call=9, status='complete'\n"
QUORUM = """Quorum information
------------------
Quorum provider:  corosync_votequorum
Nodes:            2
Node ID:          1
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   {0}
Highest expected: {0}
Total votes:      2
Quorum:           2
Flags:            Quorate

Membership information
----------------------
    Nodeid      Votes Name
         1          1 oak (local)
         2          1 pine
"""


class Steps(Paste):
    def test_a_failed_start_keeps_the_resource_off_its_node(self):
        for node, task, is_banned in ("pine", "start", True), ("oak", "start", False), ("pine", "monitor", False):
            self.assertEqual("cannot run on oak until a cleanup" in json.dumps(self.problems(FAILED.format(node, task))), is_banned, (node, task))

    def test_the_log_is_that_of_the_version(self):
        status = FAILED.format("pine", "start")
        self.assertIn(" /var/log/pacemaker/pacemaker.log", self.steps(status))
        self.assertIn(" /var/log/cluster/corosync.log /var/log/pacemaker.log", self.steps(status.replace("2.1.5", "1.1.19-8.el7")))

    def test_a_cleanup_reaches_the_resource_in_a_bundle(self):
        status = HEAD + "  * Container bundle set: mq-bundle [mq:1]:\n    * mq-bundle-0\t(ocf:heartbeat:rabbitmq-cluster):\t FAILED oak (blocked)\n"
        failure = "\nFailed Resource Actions:\n  * {}_stop_0 on {} 'error' (1): call=9, status='complete'\n"
        for end, target in (END, "mq-bundle$"), (failure.format("mq", "mq-bundle-0"), "mq -N mq-bundle-0$"):
            steps = self.steps(status + end)
            self.assertRegex(steps, f"(?m)--cleanup -r {target}")
            self.assertNotIn("-r mq-bundle-0", steps)
        self.assertIn("--cleanup -r mq-bundle-0", self.steps(status + failure.format("mq-bundle-0", "oak").replace("stop", "start")))

    def test_no_http_request_goes_to_the_port_of_a_tcp_service(self):
        stats = ("# pxname,svname,status,type,check_status,check_code,addr,mode,\n"
                 "app,oak,DOWN,2,L7STS,503,192.0.2.1:7001,{0},\napp,pine,UP,2,L7OK,200,192.0.2.2:7001,{0},\napp,BACKEND,UP,1,,,,{0},\n")
        self.assertIn("curl -i http://192.0.2.1:7001/", self.steps(stats.format("http")))
        self.assertNotIn("curl", self.steps(stats.format("tcp")))
        self.assertIn("haproxy.cfg", self.steps(stats.format("tcp")))

    def test_no_step_prints_the_paste_again(self):
        links = "Local node ID 1, transport knet\nLINK ID 0 udp\n\taddr\t= 192.0.2.1\n\tstatus:\n\t\tnodeid: 1:\tlocalhost\n\t\tnodeid: 2:\tdisconnected\n"
        stopped = HEAD + clone("store").replace("Unpromoted", "Stopped") + attributes("store-status=PRI store-data-status=LATEST", "store-status=STOP")
        for text, command in ((QUORUM.format(2), "corosync-quorumtool"), (QUORUM.format(3), "corosync-quorumtool"), (links, "corosync-cfgtool"),
                              (stopped, "crm_mon -1 -A"), (classic_tables("SOK", state="offline"), "SAPHanaSR-showAttr")):
            with self.subTest(command):
                self.assertNotEqual(self.steps(text), "")
                self.assertNotIn(command, self.steps(text))
        self.assertIn("add a quorum device", self.steps(QUORUM.format(2)))
        self.assertNotIn("add a quorum device", self.steps(QUORUM.format(3)))

    def test_fix_previews_a_file_and_never_acts_on_it(self):
        path = self.write("paste.txt", FAILED.format("pine", "monitor"))
        done = run("fix", "--preview", path)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("crm_resource --cleanup -r web -N oak", done.stdout)
        self.write("at-10:00", FAILED.format("pine", "monitor"))
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.folder.name)
        self.assertIn("--cleanup -r web", run("fix", "--preview", "at-10:00").stdout)
        for words, error in (((path, "--yes"), "cannot act on a file"), (("--preview", "no-such-code:a/b"), "unknown problem code"),
                             (("--preview", self.write("a.log", "Mar  2 10:00:00 oak sshd[1]: started\n")), "run: holter explain")):
            done = run("fix", *words)
            self.assertEqual(done.returncode, 1)
            self.assertIn(error, done.stderr)


class Logs(Case):
    def explain(self, *events):
        lines = [f"Mar  2 10:00:{second:02} {host} corosync[7]:   [KNET  ] link: host: {peer} link: 0 is {state}\n"
                 for second, (host, peer, state) in enumerate(event.split() for event in events)]
        return " ".join(run("explain", self.write("corosync.log", "".join(lines))).stdout.split())

    def test_the_log_is_that_of_the_version(self):
        for daemon, path in ("crmd", "/var/log/cluster/corosync.log"), ("pacemaker-controld", "/var/log/pacemaker/pacemaker.log"):
            line = f"Mar  2 10:00:00 oak {daemon}[7]:  notice: Result of start operation for web on oak: 1 (unknown error)\n"
            self.assertIn(f"web {path}", run("explain", self.write("messages", line)).stdout)

    def test_a_link_that_came_back(self):
        self.assertIn("Then: it came back Next", self.explain("oak 2 down", "oak 2 up"))
        self.assertIn("flapping: it came back 2 times Next", self.explain(*["oak 2 down", "oak 2 up"] * 2))
        self.assertIn("it came back, but not after every failure", self.explain("oak 2 down", "oak 2 up", "oak 2 down"))
        self.assertNotIn("flapping", self.explain("oak 2 down", "oak 2 up", "fir 2 down", "fir 2 up"))

    def test_a_link_that_did_not(self):
        for events in ("oak 2 down", "oak 3 up"), ("oak 2 up", "oak 2 down"):
            self.assertRegex(self.explain(*events), "link 0 to node 2 went down Next.*explained.$")
        self.assertIn("No known problem", self.explain("oak 2 up", "oak 3 up"))


CIB = """<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config><cluster_property_set id="o">
<nvpair id="s" name="stonith-enabled" value="false"/><nvpair id="q" name="no-quorum-policy" value="ignore"/></cluster_property_set></crm_config>
<nodes>{}</nodes><resources>{}</resources><constraints/></configuration></cib>
"""
MYSQL = """<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="heartbeat" type="mysql"><operations><op id="op" name="monitor" interval="10s" role="{}">
<instance_attributes id="i"><nvpair id="l" name="OCF_CHECK_LEVEL" value="{}"/></instance_attributes></op></operations></primitive></clone>"""


class Review(Case):
    def review(self, nodes, resources=""):
        cib = CIB.format("".join(f'<node id="{n}" uname="n{n}"/>' for n in range(1, nodes + 1)), resources)
        answer = json.loads(run("review", "--format=json", self.write("cib.xml", cib)).stdout)
        return {finding["code"] for finding in answer["findings"]}, " ".join(answer["not_checked"])

    def test_only_a_single_node_needs_neither_fencing_nor_quorum(self):
        for nodes in 0, 1, 2:
            codes, unchecked = self.review(nodes)
            self.assertEqual(codes, set() if nodes == 1 else {"fencing-off", "quorum-ignored"})
            self.assertEqual("need the list of nodes" in unchecked, nodes == 0)

    def test_replication_needs_a_deep_monitor_of_the_replicas(self):
        for role, level, is_found in ("Slave", 10, False), ("Slave", 0, True), ("Master", 10, True):
            self.assertEqual("replication-not-monitored" in self.review(1, MYSQL.format(role, level))[0], is_found, (role, level))


if __name__ == "__main__":
    main()
