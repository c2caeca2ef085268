#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the console (whose comparison `holter diff` prints) and `holter events` report for the same change. Both take it from
src/diagnosis/wording/compare.h. Their text and severity are identical except in the cases that DIFFERENCES lists, each with its reason."""

import json
import os
import re

import cli_case
from test_console import LAB
from test_replay import BEGIN, segment

# What is said of a node, but for what a case has of n2.
NODE = {"online": "true", "standby": "false", "standby_onfail": "false", "maintenance": "false", "pending": "false", "unclean": "false",
        "health": "green", "shutdown": "false", "expected_up": "true"}
OFFLINE = {"online": "false", "expected_up": "false"}
LOST = {"online": "false", "unclean": "true"}
KILLED = {"unclean": "true"}  # pacemakerd was, and corosync goes on
STOPPED = {"pending": "true", "standby": "true", "expected_up": "false"}  # and so it does here
FENCED = '<fence_event action="reboot" target="n2" client="pacemaker-controld.9" origin="n1" status="success" delegate="n1" completed="2026-05-28 20:27:03Z"/>'
UNSTOPPED = ('<failure op_key="vip_stop_0" node="n2" exitstatus="error" exitcode="1" call="35" status="complete" last-rc-change="2026-05-28 20:20:42Z" '
             'queued="0" exec="20" interval="0" task="stop"/>')
ROOT, CLUSTER = ('time="Thu May 28 20:27:05 2026" user="{}" client="{}" origin="n1"'.format(*by) for by in (("root", "crmsh"), ("hacluster", "crmd")))


def resource(name, role, nodes, flags=""):
    places = "".join(f'<node name="{node}" id="{node[1]}" cached="true"/>' for node in nodes)
    return (f'<resource id="{name}" resource_agent="ocf:pacemaker:Stateful" role="{role}" active="true" orphaned="{str("orphaned" in flags).lower()}" '
            f'blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="{len(nodes)}">{places}</resource>')


def status(node=None, dc="n1", quorum="true", vip="n1", flags="", promoted="n1", places="n1 n2", changed="", fencing="", failures="", maintenance="false"):
    """Of crm_mon, which was not asked for operations: a resource, and a clone that can be promoted."""
    nodes = "".join(f'<node name="{name}" id="{name[1]}" type="member" {" ".join(f"{key}={json.dumps(value)}" for key, value in said.items())}/>'
                    for name, said in (("n1", NODE), ("n2", {**NODE, **(node or {})}), ("n3", NODE)))
    instances = "".join(resource("db", "Promoted" if place == promoted else "Unpromoted", [place]) for place in places.split())
    leader = f'present="true" name="{dc}" id="{dc[1]}" with_quorum="{quorum}"' if dc else 'present="false"'
    return (f'<pacemaker-result api-version="2.25" request="crm_mon"><summary><stack type="corosync"/><current_dc {leader}/><last_change {changed}/>'
            f'<cluster_options stonith-enabled="true" maintenance-mode="{maintenance}"/></summary><nodes>{nodes}</nodes>'
            f'<resources>{resource("vip", "Started" if vip else "Stopped", vip.split(), flags)}'
            f'<clone id="db-clone" multi_state="true" unique="false" managed="true" failed="false" failure_ignored="false">{instances}</clone></resources>'
            f'<failures>{failures}</failures><fence_history status="0">{fencing}</fence_history><status code="0" message="OK"/></pacemaker-result>')


def node(before, after, *told, **more):
    return {"node": before, "places": "n1"}, {"node": after, "places": "n1", **more}, *told


# Before and after, what both tell, and what only the console tells, or only the time line.
STATES = {
    "a node is lost": node({}, LOST, ["critical n2 was lost"]),
    "a node left": node({}, OFFLINE, ["info n2 left the cluster"]),
    "a node is about to leave": node({}, {"shutdown": "true", "expected_up": "false"}, ["info Pacemaker is stopping on n2"]),
    "a node that was about to leave": node({"shutdown": "true", "expected_up": "false"}, OFFLINE, ["info n2 left the cluster"]),
    "a node joined": node(OFFLINE, {}, ["ok n2 joined the cluster"]),
    "a node that is joining has not joined": node(OFFLINE, STOPPED, [], ["info node n2 is joining"]),
    "a node was joining": node(STOPPED, {}, ["ok n2 joined the cluster"]),
    "a lost node is back": node(LOST, {}, ["ok n2 joined the cluster"]),
    "a lost node is offline": node(LOST, OFFLINE, [], ["info node n2 is offline and no longer UNCLEAN"]),
    "a node was fenced at once": node({}, OFFLINE, ["critical n2 was lost", "warning n2 was fenced (reboot by n1)"], fencing=FENCED),
    "Pacemaker was stopped": node({}, STOPPED, [], ["warning node n2 is not running Pacemaker"], ["info n2 left the cluster"]),
    "then corosync was, too": node(STOPPED, OFFLINE, [], ["info n2 left the cluster"]),
    "pacemakerd was killed": node({}, KILLED, [], ["critical node n2 UNCLEAN"], ["critical n2 was lost"]),
    "pacemakerd was killed, and the node fenced at once": node({}, STOPPED, ["critical n2 was lost", "warning n2 was fenced (reboot by n1)"], fencing=FENCED),
    "pacemakerd was killed, and node fenced later": node(
        KILLED, STOPPED, ["warning n2 was fenced (reboot by n1)"], ["warning node n2 is not running Pacemaker"], fencing=FENCED),
    "pacemakerd works again": node(KILLED, {}, [], ["ok node n2 is no longer UNCLEAN"], ["ok n2 joined the cluster"]),
    "a node works until it is fenced for what failed to stop": node(
        {}, KILLED, [], ["critical node n2 UNCLEAN: vip failed to stop", "critical vip failed on n2 (stop: error)"], failures=UNSTOPPED),
    "a node joins anew where there is another DC": node({}, {"pending": "true"}, [], ["info node n2 is joining"]),
    "standby": node({}, {"standby": "true"}, [], ["warning n2 in standby"], ['warning standby of n2 set to "on"']),
    "maintenance": node({}, {"maintenance": "true"}, [], ["warning n2 in maintenance"], ['warning maintenance of n2 set to "true"']),
    "quorum lost": ({}, {"quorum": "false"}, ["critical quorum lost"]),
    "quorum gained": ({"quorum": "false"}, {}, ["ok quorum gained"]),
    "another DC": ({}, {"dc": "n2"}, [], ["info n2 is now the DC (previously n1)"], ["info n2 is now the DC"]),
    "a DC again": ({"dc": ""}, {"dc": "n2"}, [], ["ok n2 is now the DC"], ["info n2 is now the DC"]),
    "started": ({"vip": ""}, {}, ["ok vip started on n1"]),
    "stopped": ({}, {"vip": ""}, [], ["warning vip stopped on n1"], ["info vip stopped on n1"]),
    "moved": ({}, {"vip": "n2"}, [], ["info vip moved from n1 to n2"], ["info vip stopped on n1", "ok vip started on n2"]),
    "runs twice": ({}, {"vip": "n1 n2"}, [], ["critical vip runs on n1 and n2"], ["ok vip started on n2"]),
    "runs once again": ({"vip": "n1 n2"}, {}, ["info vip stopped on n2"]),
    "still runs, and is no longer configured": ({}, {"flags": "orphaned"}, [], ["warning vip is orphaned: still present, but no longer configured"]),
    "promoted elsewhere": ({}, {"promoted": "n2"}, ["info db demoted on n1", "ok db promoted on n2"]),
    "instances swap their positions": ({}, {"places": "n2 n1"}, []),
    "an instance starts": ({"places": "n1"}, {}, ["ok db started on n2"]),
    "the promoted instance stops": ({}, {"places": "n2"}, [], ["warning db stopped on n1"], ["info db demoted on n1", "info db stopped on n1"]),
    "somebody changed an option": ({"changed": CLUSTER.replace("27:05", "20:05")}, {"changed": ROOT, "maintenance": "true"}, [],
                                   ["warning maintenance mode enabled", "info root changed the configuration on n1 (crmsh)"],
                                   ['warning maintenance-mode set to "true" (root, crmsh on n1)']),
    "somebody changed something else": ({"changed": CLUSTER.replace("27:05", "20:05")}, {"changed": ROOT}, [],
                                        ["info root changed the configuration on n1 (crmsh)"], ["info configuration changed (root, crmsh on n1)"]),
    "the cluster wrote something down": ({"changed": CLUSTER.replace("27:05", "20:05")}, {"changed": CLUSTER}, []),
}

# Before and after of a server or the backend, and the same.
ROWS = {
    ("n1", "UP", "DOWN"): (["warning server app/n1 is down: L4CON Connection refused"],),
    ("n1", "DOWN", "UP"): (["ok server app/n1 is up"],),
    ("n1", "UP", "UP 1/3"): ([],),
    ("n1", "UP", "MAINT"): (["info server app/n1 is in maintenance"],),
    ("n1", "MAINT", "DOWN"): (["warning server app/n1 is down: L4CON Connection refused"],),
    ("n1", "UP", "DRAIN"): ([], ["info server app/n1 is draining: no new connections"], ["info server app/n1 is draining"]),
    ("n1", "UP", "NOLB"): ([], ["info server app/n1 is not accepting new connections (NOLB)"], ["info server app/n1 is draining"]),
    ("n1", "UP", "no check"): ([], ["ok server app/n1 is in use with no health check"]),
    ("n1", "DOWN", "no check"): ([], ["ok server app/n1 is in use with no health check"], ["ok server app/n1 is up"]),
    ("BACKEND", "UP", "DOWN"): (["critical backend app is down"],),
    ("BACKEND", "DOWN", "UP"): (["ok backend app is up"],),
}

DIFFERENCES = {
    "the same change, for which the console has more detail or another severity": (
        "Pacemaker was stopped", "pacemakerd was killed", "pacemakerd works again", "another DC", "a DC again", "stopped",
        ("n1", "UP", "DRAIN"), ("n1", "UP", "NOLB"), ("n1", "DOWN", "no check")),
    "the timeline omits states that change neither membership nor service": (
        "a node that is joining has not joined", "a lost node is offline", "then corosync was, too", "pacemakerd was killed, and node fenced later",
        "a node works until it is fenced for what failed to stop", "a node joins anew where there is another DC",
        "still runs, and is no longer configured", ("n1", "UP", "no check")),
    "the console reports the result, and the timeline each operation": ("moved", "runs twice", "the promoted instance stops"),
    "the console reports the state, and the timeline the setting with its author": (
        "standby", "maintenance", "somebody changed an option", "somebody changed something else"),
}

BAN = ('<rsc_location id="off" rsc="mail"><rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="eq" value="node3"/></rule>'
       '</rsc_location>')

# What is put in place of what in a CIB, and what both tell.
SETTINGS = {
    ('name="stonith-enabled" value="true"', 'name="stonith-enabled" value="false"'): 'warning stonith-enabled set to "false" (was "true")',
    ('name="ip" value="10.77.0.100"', 'name="ip" value="10.77.0.101"'): 'info ip of web-ip set to "10.77.0.101" (was "10.77.0.100")',
    ('name="room" value="1"/>', 'name="room" value="1"/><nvpair id="wait" name="standby" value="on"/>'): 'warning standby of node1 set to "on"',
    ("</constraints>", '<rsc_location id="off" rsc="mail" node="node3" score="-INFINITY"/></constraints>'):
        "warning constraint off added (resource mail, node node3, score -INFINITY)",
    ("</constraints>", BAN + "</constraints>"): "warning constraint off added (resource mail, rule -INFINITY #uname eq node3)",
    ("</constraints>", '<rsc_location id="likes" rsc="mail" node="node3" score="50"/></constraints>'):
        "info constraint likes added (resource mail, node node3, score 50)",
    ('<op id="mail-monitor" name="monitor" interval="10s"', '<op id="mail-monitor" name="monitor" interval="30s"'):
        'info interval of monitor of mail set to "30s" (was "10s")',
    ("</resources>", '<primitive id="more" class="ocf" provider="pacemaker" type="Dummy"/></resources>'):
        "info primitive more added (agent ocf:pacemaker:Dummy)",
    ("</configuration>", '<fencing-topology><fencing-level id="first" index="1" target="node1" devices="fencing"/></fencing-topology></configuration>'):
        "info fencing-level first added (index 1, target node1, devices fencing)",
    ("</configuration>", '<tags><tag id="both"><obj_ref id="mail"/><obj_ref id="batch"/></tag></tags></configuration>'):
        "info tag both added (members mail, batch)",
    ("</configuration>", '<alerts><alert id="sms" path="/bin/sms"/></alerts></configuration>'): "info alert sms added (path /bin/sms)",
    ("</configuration>", '<acls><acl_role id="eve"><acl_permission id="all" kind="read" xpath="/cib"/></acl_role></acls></configuration>'):
        "info acl_role eve added",
}


class BothWays(cli_case.Case):
    def told(self, command, *args):
        done = cli_case.run(command, *args, "--format=json", env={"TZ": "UTC", "XDG_RUNTIME_DIR": self.folder.name})
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return [f"{each['severity']} {re.sub(r' .reported by HAProxy on a.', '', each['text'])}"
                for each in json.loads(done.stdout)["differences" if command == "diff" else "events"]
                if "time" not in each or each["time"] > "2026-05-28T20:26:51"]

    def compare(self, source, before, after, both, console=(), events=(), case=None):
        path = os.path.join(self.folder.name, "00000001-20260528T202640Z.rec")
        with open(path, "wb") as file:
            file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, source), (3, 10, 1, before.encode()), (3, 30, 1, after.encode()), (4, 40, 0, b"")))
        told = self.told("diff", f"{path}@20:26:55", f"{path}@20:27:15")
        timeline = self.told("events", path)
        self.assertEqual(sorted(told), sorted([*both, *console]), "holter diff")
        self.assertEqual(sorted(timeline), sorted([*both, *events]), "holter events")
        self.assertEqual(sorted(told) != sorted(timeline), any(case in cases for cases in DIFFERENCES.values()), "DIFFERENCES is out of date")

    def test_states_of_pacemaker(self):
        for what, (before, after, *told) in STATES.items():
            with self.subTest(what):
                self.compare(b"status pacemaker", status(**before), status(**after), *told, case=what)

    def test_a_node_is_lost_before_it_is_fenced(self):
        """Also where a status called it online for a moment more."""
        before, after, told = STATES["a node was fenced at once"]
        self.compare(b"status pacemaker", status(**before), status(**after), told)
        self.assertEqual(self.told("events", self.folder.name), told)

    def test_rows_of_haproxy(self):
        def table(name, state, since):
            rows = [f"app,{row},{2 if row == 'n1' else 1},{since if row == name else BEGIN - 9999},{state if row == name else 'UP'},"
                    f"{'L4CON,Connection refused' if row == 'n1' and state == 'DOWN' else ','},\n" for row in ("n1", "BACKEND")]
            return "Name: HAProxy\nnode: a\n\n# pxname,svname,type,since,status,check_status,last_chk,\n" + "".join(rows)

        for (name, before, after), told in ROWS.items():
            with self.subTest(f"{name}: {before}, {after}"):
                self.compare(b"haproxy haproxy:lb", table(name, before, BEGIN - 9999), table(name, after, BEGIN + 27), *told,
                             case=(name, before, after))

    def test_settings(self):
        with open(os.path.join(LAB, "healthy", "cib.xml"), encoding="utf-8") as file:
            well = file.read()
        for (old, new), words in SETTINGS.items():
            with self.subTest(words):
                self.assertIn(old, well)
                changed = re.sub(' epoch="([0-9]*)"', lambda epoch: f' epoch="{int(epoch[1]) + 1}"', well.replace(old, new, 1), count=1)
                paths = [self.write(f"pe-input-{number}", text.replace("<cib ", f'<cib execution-date="{BEGIN + 60 * number}" ', 1))
                         for number, text in enumerate((well, changed))]
                for told in self.told("diff", *paths), self.told("events", self.folder.name):
                    self.assertTrue([each for each in told if re.sub(r" .hacluster, crmd on node3.$", "", each) == words], told)

    def test_corosync(self):
        texts = []
        for name in ("healthy", "link-down", "no-quorum"):
            with open(os.path.join(LAB, name, "corosync.txt"), encoding="utf-8") as file:
                texts.append(file.read())
        self.compare(b"corosync corosync", texts[0], texts[1], ["warning link 1 to node2 is down (reported by node1)"])
        self.compare(b"corosync corosync", texts[1], texts[0], ["ok link 1 to node2 is up (reported by node1)"])


if __name__ == "__main__":
    cli_case.main()
