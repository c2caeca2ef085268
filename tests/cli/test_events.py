#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter events: one time line from scheduler inputs, logs and a fencing history of an invented cluster."""

import bz2
import calendar
import csv
import gzip
import io
import json
import lzma
import os
import random
import re
import tarfile
import textwrap
import time
import zipfile

import cli_case
from test_console import LAB, Terminal
from test_replay import segment

# 2026-03-02 10:00:00 UTC, a quiet Monday. The nodes' clocks show New York.
NOON = 1772445600
LOCAL = "Mar  2 05:"


def operation(resource, task, after, call, result=0, interval=0, took=100, decision="1:0:c0ffee", digest="a", restart="r"):
    return (f'<lrm_resource id="{resource}" class="ocf" provider="heartbeat" type="Dummy">'
            f'<lrm_rsc_op id="{resource}_last_0" operation="{task}" interval="{interval}" call-id="{call}" rc-code="{result}" '
            f'op-status="0" last-rc-change="{NOON + after}" exec-time="{took}" transition-key="3:{decision}" '
            f'op-digest="{digest}" op-restart-digest="{restart}"/></lrm_resource>')


def cib(after, epoch=1, updates=5, nodes=(), properties="", user="ada", client="cibadmin"):
    written = f"Mon Mar  2 05:{after // 60:02}:{after % 60:02} 2026"
    states = "".join(
        f'<node_state id="{number}" uname="{name}" in_ccm="{member}" crmd="{"online" if member == "true" else "offline"}" '
        f'expected="member"><lrm id="{number}"><lrm_resources>{operations}</lrm_resources></lrm></node_state>'
        for number, (name, member, operations) in enumerate(nodes, 1))
    return (f'<cib admin_epoch="0" epoch="{epoch}" num_updates="{updates}" cib-last-written="{written}" update-user="{user}" '
            f'update-client="{client}" update-origin="mars" have-quorum="1" dc-uuid="1" execution-date="{NOON + after}">'
            f'<configuration><crm_config><cluster_property_set id="o">{properties}</cluster_property_set></crm_config>'
            f'<nodes><node id="1" uname="mars"/><node id="2" uname="venus"/></nodes><resources/><constraints/></configuration>'
            f'<status>{states}</status></cib>')


class Told(cli_case.Case):
    def put(self, name, text):
        path = os.path.join(self.folder.name, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "wb") as out:
            out.write(bz2.compress(text.encode()) if name.endswith(".bz2") else text.encode())
        os.utime(path, (NOON + 3600, NOON + 3600))

    def events(self, *options, path=None):
        done = cli_case.run("events", path or self.folder.name, "--format=json", *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        document = json.loads(done.stdout)
        self.assertEqual(document["schema"], "holter-events/1")
        return document["events"]

    def told(self, *options):
        return [(e["time"][14:19], e["kind"], e["node"], e["resource"]) for e in self.events(*options)]

    def text(self, *options):
        done = cli_case.run("events", self.folder.name, *options, env={"TZ": "UTC"})
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout


class Events(Told):
    def test_operations_of_all_inputs_are_one_time_line(self):
        self.put("pe-input-9.bz2", cib(10, nodes=[("mars", "true", operation("shop", "start", 5, 7))]))
        self.put("pe-input-0.bz2", cib(90, nodes=[("mars", "true", operation("shop", "stop", 80, 9)),
                                                  ("venus", "true", operation("shop", "start", 81, 4, took=2000))]))
        self.assertEqual(self.told(), [("00:05", "start", "mars", "shop"), ("01:20", "stop", "mars", "shop"),
                                       ("01:23", "start", "venus", "shop")])

    def test_what_was_done_with_holter(self):
        """The record of a node says who did what, and for how long services were interrupted."""
        line = '2026-03-02T{} user="ada" cluster="local" command="standby venus" outcome="{}"\n'
        self.put("mars/holter-audit.log", line.format("12:01:00Z", "begun") + line.format("12:01:09Z", "done: web was interrupted for 3.8 s, 4.0 s expected"))
        event, = self.events()
        self.assertEqual((event["kind"], event["time"][11:19], event["node"]), ("action", "12:01:00", "mars"))
        self.assertEqual(event["text"], 'ada put venus in standby: web was interrupted for 3.8 s, 4.0 s expected')

    def test_an_audit_log_tells_a_node_from_a_second_resource(self):
        self.put("pe-input-9.bz2", cib(10))
        line = '2026-03-02T12:0{}:00Z user="ada" cluster="local" command="cleanup shop {}" outcome="done"\n'
        self.put("mars/holter-audit.log", line.format(1, "venus") + line.format(2, "mail"))
        self.assertEqual([event["text"] for event in self.events()], ["ada cleaned up shop on venus", 'ada ran "cleanup shop mail"'])

    def test_a_start_that_took_the_place_of_a_stop(self):
        """A restart leaves its start alone; a reload is written down as a start, too, and only digests tell it."""
        self.put("pe-input-1.bz2", cib(10, nodes=[("mars", "true", operation("shop", "start", 5, 7))]))
        self.put("pe-input-2.bz2", cib(60, nodes=[("mars", "true", operation("shop", "start", 50, 9, digest="b"))]))
        self.put("pe-input-3.bz2", cib(90, nodes=[("mars", "true", operation("shop", "start", 80, 12, digest="c", restart="s"))]))
        self.assertEqual([kind for _, kind, _, _ in self.told()], ["start", "reload", "stop", "start"])

    def test_a_change_within_the_second_of_another_input(self):
        """The order of the files tells nothing: it was there and back, and not there, back and there again."""
        def standby(value):
            return f'<nvpair id="s" name="standby-all" value="{value}"/>'
        inputs = [cib(10, epoch=1, properties=standby("off")), cib(40, epoch=2, updates=0, properties=standby("on")),
                  cib(60, epoch=3, updates=0, properties=standby("off")), cib(60, epoch=2, updates=30, properties=standby("on"))]
        path = os.path.join(self.folder.name, "inputs.tar")
        with tarfile.open(path, "w") as tar:
            for number, text in enumerate(inputs):
                info = tarfile.TarInfo(f"pengine/pe-input-{number}")
                info.size = len(text)
                tar.addfile(info, io.BytesIO(text.encode()))
        told = [(event["time"][14:19], event["text"].split('"')[1]) for event in self.events(path=path)]
        self.assertEqual(told, [("00:40", "on"), ("01:00", "off")])

    def test_a_monitor_that_fails_soon_after_a_good_one(self):
        """Its good result is that of another input, and the failure is told though the two are seconds apart."""
        for good in 0, 8:
            well = operation("shop", "monitor", 50, 8, result=good, interval=10000, decision=f"1:{good}:c0ffee")
            self.put("pe-input-1.bz2", cib(51, nodes=[("mars", "true", well)]))
            self.put("pe-input-2.bz2", cib(60, nodes=[("mars", "true", operation("shop", "monitor", 52, 8, result=7, interval=10000))]))
            self.assertEqual([kind for _, kind, _, _ in self.told()], ["stop", "failure"])

    def test_a_failure_is_a_warning_for_scripts_and_critical_on_a_screen(self):
        self.put("pe-input-1.bz2", cib(51, nodes=[("mars", "true", operation("shop", "monitor", 50, 8, interval=10000))]))
        self.put("pe-input-2.bz2", cib(60, nodes=[("mars", "true", operation("shop", "monitor", 52, 8, result=7, interval=10000))]))
        for env in {}, {"HOLTER_EVENTS_WIRE": "1"}:
            table = cli_case.run("events", self.folder.name, "--format=csv", env=env).stdout
            self.assertIn(",failure,warning,", table)
            self.assertEqual("\n,grave," in table, bool(env))

    def test_another_holter_is_told_of_a_failed_stop(self):
        self.put("pe-input-1.bz2", cib(51, nodes=[("mars", "true", operation("shop", "start", 50, 8))]))
        for task in "stop", "start":
            self.put("pe-input-2.bz2", cib(60, nodes=[("mars", "true", operation("shop", task, 52, 9, result=1))]))
            table = cli_case.run("events", self.folder.name, env={"HOLTER_EVENTS_WIRE": "1"}).stdout
            self.assertEqual("\n,fatal," in table, task == "stop", table)

    def test_who_changed_what(self):
        self.put("pe-input-1.bz2", cib(10))
        self.put("pe-input-2.bz2", cib(40, epoch=2, updates=0,
                                       properties='<nvpair id="m" name="maintenance-mode" value="true"/>'
                                                  '<nvpair id="p" name="password" value="hush"/>'))
        event, = self.events()
        self.assertEqual((event["kind"], event["time"]), ("configuration", "2026-03-02T10:00:40.000Z"))
        self.assertIn('maintenance-mode set to "true"', event["text"])
        self.assertIn("(ada, cibadmin on mars)", event["text"])
        self.assertNotIn("hush", event["text"])

    def test_a_cleanup_is_told_in_words(self):
        """It leaves the time, in seconds since 1970."""
        self.put("pe-input-1.bz2", cib(10))
        self.put("pe-input-2.bz2", cib(40, epoch=2, updates=0, properties='<nvpair id="l" name="last-lrm-refresh" value="1772445640"/>'))
        event, = self.events()
        self.assertTrue(event["text"].startswith("resources cleaned up or refreshed ("), event["text"])

    def test_a_name_that_one_would_copy_is_told_whole(self):
        names = [f"{letter * 40}-dc-north.prod.example.internal" for letter in "abc"]
        self.put("pe-input-1.bz2", cib(10))
        self.put("pe-input-2.bz2", cib(40, epoch=2, properties="".join(f'<nvpair id="{name}" name="{name}" value="{name}"/>' for name in names)))
        event, = self.events()
        self.assertIn(", ".join(f'{name} set to "{name}"' for name in names), event["text"])
        self.assertEqual(event["changed"], " ".join(names))

    def lose_venus(self):
        """Two logs of one node, in local time without a year, and the balancer's lines, each twice as Debian has them."""
        down = 'haproxy[9]: Server web/venus is DOWN, reason: Layer4 timeout, check duration: 2001ms. 1 active'
        self.put("mars/corosync.conf", "nodelist {\n node {\n  name: venus\n  nodeid: 2\n }\n}\n")
        self.put("mars/corosync.log",
                 f"{LOCAL}10:04 [6] mars corosync notice  [TOTEM ] Token has not been received in 3000 ms\n"
                 f"{LOCAL}10:06 [6] mars corosync notice  [TOTEM ] Failed to receive the leave message. failed: 2\n")
        self.put("mars/pacemaker.log",
                 f"{LOCAL}09:00.100 mars pacemaker-attrd     [9] (f) \tnotice: Setting last-failure-x#monitor_10000[mars]: "
                 f"(unset) -> {NOON + 540} | from mars\n"
                 f"{LOCAL}10:06.200 mars pacemaker-controld  [8] (f) \tnotice: Node venus state is now lost | nodeid=2\n"
                 f"{LOCAL}10:08.000 mars pacemaker-controld  [8] (f) \tnotice: Peer venus was terminated (reboot) by mars "
                 f"on behalf of pacemaker-controld.8: OK | event=1\n"
                 f"{LOCAL}10:09.000 mars pacemaker-controld  [8] (f) \tnotice: Result of start operation for shop on mars: ok | rc=0\n")
        self.put("mars/journal.txt",
                 "2026-03-02T05:10:03.500000-0500 mars " + down + "\n" + "2026-03-02T05:10:03.500100-0500 mars " + down + "\n"
                 "2026-03-02T05:10:08.001000-0500 mars pacemaker-controld[8]:  notice: Peer venus was terminated (reboot) by mars "
                 "on behalf of pacemaker-controld.8: OK\n"
                 "2026-03-02T05:10:09.001000-0500 mars pacemaker-controld[8]:  notice: Result of start operation for shop on mars: ok\n")

    def test_logs_say_it_once_and_in_their_own_zone(self):
        self.lose_venus()
        self.assertEqual(self.told(), [("10:01", "node-lost", "venus", None), ("10:03", "server-down", "mars", "web/venus"),
                                       ("10:08", "fenced", "venus", None), ("10:09", "start", "mars", "shop")])

    def test_the_journal_with_its_fields(self):
        """As journalctl's json, json-pretty, json-seq, json-sse, export and verbose write it."""
        def entry(message, as_json, **more):
            fields = {"__REALTIME_TIMESTAMP": f"{NOON}250000", "_HOSTNAME": "mars", "SYSLOG_IDENTIFIER": "pacemaker-controld", "_PID": "8"}
            return as_json({"__CURSOR": "s=1", **fields, "MESSAGE": message, **more})

        said = " notice: Node venus state is now lost"
        binary = f"__CURSOR=s=1\n__REALTIME_TIMESTAMP={NOON}250000\n_HOSTNAME=mars\nSYSLOG_IDENTIFIER=pacemaker-controld\nMESSAGE\n" \
                 + chr(len(said)) + "\0" * 7 + said + "\n\n"
        verbose = "Mon 2026-03-02 05:00:00.250000 EST [s=1;i=2]\n    _HOSTNAME=mars\n    SYSLOG_IDENTIFIER=pacemaker-controld\n    MESSAGE=" + said + "\n"
        for text in (entry(said, json.dumps) + "\n", entry(said, lambda e: json.dumps(e, indent=4)), "\x1e" + entry(said, json.dumps),
                     "data: " + entry(said, json.dumps) + "\n\n", entry(list(said.encode()), json.dumps), entry(["first", said], json.dumps)[:-60] + "\n"
                     + entry(said, json.dumps), entry(said, lambda e: "".join(f"{name}={value}\n" for name, value in e.items())), binary, verbose):
            self.put("mars/journal.json", text)
            self.put("alone", text)
            for path in self.folder.name, os.path.join(self.folder.name, "alone"):
                told = [(e["time"], e["kind"], e["node"]) for e in self.events(path=path)]
                self.assertEqual(told, [("2026-03-02T10:00:00.250Z", "node-lost", "venus")], text)

    def test_logs_by_any_name(self):
        """Beside a log that is called as logs are, only others of the cluster's are read."""
        said = "Mar  2 05:10:0{} {} pacemaker-controld[8]:  notice: Result of {} operation for shop on {}: ok\n"
        self.put("case 12.txt", "The shop was slow.\n")
        self.put("mars.log", said.format(1, "mars", "stop", "mars"))
        self.put("second/out", said.format(3, "venus", "start", "venus"))
        # The image of a disk can have a log in it.
        self.put("disk", "\0" * 1024 + "\x01\x02\x03\x04" * 100 + "\n" + said.format(4, "venus", "stop", "venus") * 9)
        self.assertEqual([(e["kind"], e["node"]) for e in self.events()], [("stop", "mars"), ("start", "venus")])
        self.put("messages", said.format(5, "mars", "promote", "mars"))
        self.put("shop.log", "2026-03-02 05:10:06 mars shopd: ready\n")
        self.assertEqual([(e["kind"], e["node"]) for e in self.events()], [("stop", "mars"), ("promote", "mars")])

    def test_more_files_of_any_name_than_are_read(self):
        for number in range(65):
            self.put(f"note{number}", "The shop was slow.\n")
        note = "too many files have unrecognized names: 1 of them was not read"
        self.assertIn(note, cli_case.run("events", self.folder.name).stderr)
        self.put("messages", "Mar  2 05:10:01 mars crmd[8]:  notice: Quorum lost\n")
        self.assertIn(note, self.text())

    def test_secrets_in_attributes_are_not_told(self):
        line = "2026-03-02T05:10:01.001000-0500 mars pacemaker-attrd[9]:  notice: Setting {}[mars] in instance_attributes: {} -> {}\n"
        self.put("mars/pacemaker.log", line.format("db-password", "tulip", "rose") + line.format("zone", "east", "west"))
        told = " ".join(e["text"] for e in self.events())
        self.assertIn("attribute db-password on mars: changed", told)
        self.assertIn("east -> west", told)
        self.assertNotIn("tulip", told)

    def test_an_action_with_holter_is_the_cause_of_its_own_changes_only(self):
        def line(second, daemon, text):
            return f"2026-03-02T05:10:{second:02}.100000-0500 mars pacemaker-{daemon}[9]:  notice: {text}\n"

        def change(second, node, tool):
            pair = f"/cib/configuration/nodes/node[@id='{node}']/instance_attributes[@id='n']/nvpair[@id='n-standby']"
            return (line(second, "based", f"+  {pair}:  @value=on")
                    + line(second, "based", f"Completed cib_modify operation for section nodes: OK (rc=0, origin=mars/{tool}/4, version=0.{second}.0)"))

        begun = "Setting holter-action-ada[mars]: (unset) -> 1/7/ada/standby,mars/standby@mars/mars/new,disk/crm_attribute/put/mars,in,standby/"
        self.put("mars/pacemaker.log",
                 line(1, "attrd", begun) + change(2, "mars", "crm_attribute") + line(3, "controld", "Result of stop operation for shop on mars: ok")
                 + change(4, "venus", "crm_attribute") + change(5, "mars", "cibadmin")
                 + line(6, "attrd", "Setting holter-result-ada[mars]: (unset) -> 1/7/done/5000/") + change(30, "mars", "crm_attribute"))
        self.put("mars/journal.txt", line(1, "attrd", begun[:begun.index("disk")]))
        action, own, stop, *others = self.events()
        self.assertEqual((action["kind"], action["node"], action["changed"]), ("action", "mars", "standby@mars"))
        self.assertEqual(action["text"], 'ada put mars in standby ("new disk"); took 5s')
        self.assertEqual((own["cause"], stop["story"]), (action["id"], action["id"]))
        self.assertIn("(ada)", own["text"])
        self.assertEqual([(e["kind"], e["cause"], "ada" in e["text"]) for e in others], [("configuration", None, False)] * 3)

    @staticmethod
    def logged(second, node, program, text):
        return f"2026-03-02T05:10:{second:02}.100000-0500 {node} {program}[9]:  notice: {text}\n"

    def summaries(self):
        return [e["told"] for e in self.events() if e["told"]]

    def operated(self, second, task, node):
        return self.logged(second, node, "pacemaker-controld", f"Result of {task} operation for shop on {node}: ok")

    def test_a_reboot_is_one_line_and_needs_a_sign_of_the_boot(self):
        # The stop of shop is logged before anything shows that its node is leaving.
        self.put("mars/pacemaker.log",
                 self.logged(2, "mars", "pacemaker-attrd", "Setting shutdown[venus]: (unset) -> 1772446202") + self.operated(3, "start", "mars")
                 + self.logged(4, "mars", "pacemaker-controld", "Node venus state is now lost")
                 + self.logged(24, "mars", "pacemaker-controld", "Node venus state is now member"))
        self.put("venus/pacemaker.log", self.operated(0, "stop", "venus"))
        rest = "; back after 20s; shop moved to mars; shop down for 3s"
        self.assertEqual(self.summaries(), ["venus left the cluster" + rest])
        self.put("venus/journal.txt", self.logged(15, "venus", "systemd-logind", "New seat seat0.").replace(" notice: ", ""))
        self.assertEqual(self.summaries(), ["venus rebooted" + rest])

    def test_an_action_ends_with_its_impact(self):
        def move(impact):
            begun = "Setting holter-action-ada[mars]: (unset) -> 1/7/ada/move,shop,venus/////move/shop,to,venus/5000/9000/60000/shop/shop/"
            self.put("mars/pacemaker.log", self.logged(1, "mars", "pacemaker-attrd", begun) + self.operated(2, "stop", "mars")
                     + self.logged(9, "mars", "pacemaker-attrd", f"Setting holter-result-ada[mars]: (unset) -> 1/7/done/8000/{impact}"))
            self.put("venus/pacemaker.log", self.operated(8, "start", "venus"))
            return self.summaries()

        line = "ada moved shop to venus; {}; shop moved to venus".format
        self.assertEqual(move(""), [line("shop down for 6s")])
        # A note hides no outage, whether it reports a longer or a shorter one.
        self.assertEqual(move("7000/2/till,wiki/"), [line("shop down for 6s; the action reported till and wiki down for 7s")])
        self.assertEqual(move("500/1/till/"), [line("shop down for 6s; the action reported till down for 1s")])

    def test_what_followed_has_its_cause_and_stands_below_it(self):
        self.lose_venus()
        lost, server, fenced, start = self.events()
        self.assertIsNone(lost["cause"])
        self.assertEqual({server["cause"], fenced["cause"], start["cause"]}, {lost["id"]})
        self.assertIn("venus was lost; fenced after 6s; shop moved to mars; server web/venus down\n", self.text())

    def test_since_and_until_cut_the_line(self):
        self.lose_venus()
        self.assertEqual(len(self.told("--since=2026-03-02T10:10:05Z")), 2)
        self.assertEqual(len(self.told("--until=2026-03-02T10:10:05Z")), 2)
        done = cli_case.run("events", self.folder.name, "--since=lately")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("lately", done.stderr)
        done = cli_case.run("events", self.folder.name, "--since=2026-03-02T10:10:05Z", "--until=2026-03-02T10:10:00Z")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("--since must be earlier than --until", done.stderr)

    def test_tables_have_what_json_has(self):
        self.lose_venus()
        rows = list(csv.DictReader(io.StringIO(self.text("--format=csv"))))
        for row, event in zip(rows, self.events(), strict=True):
            self.assertEqual(row, {key: "" if event[key] is None else str(event[key]) for key in row})

    def test_a_page_has_each_story_once_with_what_followed_below_it(self):
        self.lose_venus()
        page = self.text("--format=html")
        self.assertEqual(page.count("<li>"), len(self.events()) + len(re.findall(r"(?m)^  \S", self.text().partition("Coverage:")[2])))
        self.assertRegex(page, r"(?s)<h2>Mon 02 Mar, UTC</h2>.*<li>.*venus was lost; fenced after 6s; shop moved to mars.*<ul>\s*<li>.*fenced")
        self.assertEqual(page.count("<ul>"), page.count("</ul>"))

    def test_what_the_dc_asked_of_other_nodes(self):
        """Its log has no results of theirs. Of two requests the answer is that of the last."""
        ask = "2026-03-02T10:{}.000000+0000 mars pacemaker-controld[8]:  notice: Initiating {} operation shop_{}_0 on venus\n"
        self.put("pe-input-1.bz2", cib(90, nodes=[("venus", "true", operation("shop", "stop", 62, 9))]))
        self.put("journal.log", ask.format("00:10", "start", "start") + ask.format("00:40", "stop", "stop") +
                 ask.format("00:41", "start", "start") + ask.format("01:01", "stop", "stop") +
                 "2026-03-02T10:01:01.500000+0000 mars pacemaker-controld[8]:  notice: Initiating notify operation "
                 "shop_pre_notify_start_0 on venus\n")
        self.assertEqual([(at, kind) for at, kind, _, _ in self.told()],
                         [("00:10", "start"), ("00:40", "stop"), ("00:41", "start"), ("01:02", "stop")])

    def test_a_lost_node_was_silent_before(self):
        """corosync knows ids alone, and the controller says the name when all has timed out. An earlier silence was over."""
        self.put("journal.log",
                 "2026-03-02T10:00:03.000000+0000 mars corosync[6]:   [TOTEM ] Token has not been received in 975 ms\n"
                 "2026-03-02T10:00:10.000000+0000 mars corosync[6]:   [TOTEM ] Token has not been received in 4000 ms\n"
                 "2026-03-02T10:00:12.000000+0000 mars corosync[6]:   [TOTEM ] Failed to receive the leave message. failed: 2\n"
                 "2026-03-02T10:00:12.100000+0000 mars pacemaker-controld[8]:  notice: Node venus state is now lost\n")
        self.assertEqual(self.told(), [("00:06", "node-lost", "venus", None)])

    SAY = "2026-03-02T10:{}+0000 {} pacemaker-controld[8]:  notice: {}\n"

    def test_a_node_joins_once_though_all_see_it_at_other_times(self):
        """The others see its corosync, and it sees itself when its controller runs. What it finds there is not new either."""
        self.put("mars/corosync.conf", "".join(f"node {{\n nodeid: {i}\n name: {name}\n}}\n" for i, name in ((1, "mars"), (2, "venus"))))
        self.put("mars/journal.txt",
                 self.SAY.format("00:01.000000", "mars", "Quorum acquired") + self.SAY.format("00:02.000000", "mars", "Node venus state is now lost") +
                 self.SAY.format("05:00.000000", "mars", "Node venus state is now member"))
        self.put("venus/journal.txt",
                 "2026-03-02T10:05:01.000000+0000 venus pacemakerd[7]:  notice: Starting Pacemaker 2.1.5\n" +
                 self.SAY.format("05:04.000000", "venus", "Quorum acquired") + self.SAY.format("05:04.000000", "venus", "Node venus state is now member"))
        self.assertEqual([event for event in self.told() if event[1] in ("node-joined", "quorum-gained")],
                         [("00:01", "quorum-gained", "mars", None), ("05:00", "node-joined", "venus", None)])

    def test_what_the_dc_expects_of_a_node_is_no_node(self):
        self.put("mars/journal.txt", self.SAY.format("00:01.000000", "mars", "Node venus[2] - expected state is now member (was down)"))
        self.assertEqual(self.told(), [])

    def test_two_things_within_two_seconds_are_two_though_two_logs_have_both(self):
        failed = "Peer venus was not terminated (reboot) by mars on behalf of pacemaker-controld.8: No data available"
        for name in "mars", "pluto":
            self.put(f"{name}/journal.txt", "".join(self.SAY.format(f"00:{at}", name, failed) for at in ("10.000000", "11.500000", "13.000000")))
        self.assertEqual([at for at, *_ in self.told()], ["00:10", "00:11", "00:13"])

    def test_a_node_was_lost_before_it_was_given_up(self):
        """Without corosync's log its configuration says how long that takes: the token of 5 s and its consensus."""
        self.put("mars/corosync.conf", "totem {\n token: 5000\n}\nnodelist {\n node {\n  name: venus\n  nodeid: 2\n }\n}\n")
        self.put("mars/journal.txt", self.SAY.format("00:31.000000", "mars", "Node venus state is now lost"))
        self.assertEqual(self.told(), [("00:20", "node-lost", "venus", None)])

    def test_a_node_whose_remains_are_missing_is_named(self):
        self.put("mars/pengine/pe-input-1.bz2", cib(10, nodes=[("mars", "true", operation("shop", "start", 5, 7)), ("venus", "true", "")]))
        self.assertIn("no logs or scheduler inputs from venus: ", self.text().split("Missing data:")[1])
        self.put("venus/journal.txt", self.SAY.format("00:31.000000", "venus", "State transition S_IDLE -> S_POLICY_ENGINE"))
        self.assertNotIn("Missing data:", self.text())

    def test_an_unrelated_failure_is_no_cause(self):
        """What is done for a failure concerns its resource, or is done with that by one decision."""
        failed = operation("desk", "monitor", 60, 8, result=1, interval=10000, decision="7:0:c0ffee")
        self.put("pe-input-1.bz2", cib(10, nodes=[("mars", "true", ""), ("venus", "true", "")]))
        self.put("pe-input-2.bz2", cib(90, nodes=[
            ("mars", "true", failed + operation("desk", "start", 63, 9, decision="8:0:c0ffee") + operation("till", "start", 64, 10, decision="8:0:c0ffee") +
             operation("shop", "stop", 66, 11, decision="9:0:c0ffee")), ("venus", "true", "")]))
        self.put("mars/journal.txt", self.SAY.format("01:10.000000", "mars", "Node venus state is now lost") + self.SAY.format(
            "01:12.000000", "mars", "Peer venus was terminated (reboot) by mars on behalf of pacemaker-controld.8: OK"))
        events = self.events()
        causes = {(e["kind"], e["resource"] or e["node"]): next((c["kind"] for c in events if c["id"] == e["cause"]), None) for e in events}
        self.assertEqual(causes, {("failure", "desk"): None, ("start", "desk"): "failure", ("start", "till"): "failure", ("stop", "shop"): None,
                                  ("node-lost", "venus"): None, ("fenced", "venus"): "node-lost"})

    def test_old_versions_say_it_in_other_words(self):
        self.put("mars/pacemaker.log",
                 "Mar 02 10:00:01 [77] mars       crmd:   notice: process_lrm_event:\tResult of start operation for shop on mars: 0 (ok)"
                 " | call=9\n"
                 "Mar 02 10:01:01 [77] mars       crmd:   notice: process_lrm_event:\tOperation shop_stop_0: ok (node=mars, call=9, rc=0)\n")
        self.assertEqual(self.told(), [("00:01", "start", "mars", "shop"), ("01:01", "stop", "mars", "shop")])

    def test_a_state_without_a_name(self):
        """Pacemaker 2.1.7 and later may leave it out: the configuration has it, and the id of a remote node is its name."""
        states = [("mars", "true", operation("shop", "start", 5, 7)), ("venus", "true", operation("desk", "start", 6, 7)),
                  ("moon", "true", operation("till", "start", 7, 7))]
        text = re.sub('(<node_state id="[^"]*") uname="[^"]*"', r"\1", cib(10, nodes=states).replace('id="3"', 'id="moon"'))
        self.assertEqual(text.count("uname="), 2)
        self.put("pe-input-1.bz2", text)
        self.assertEqual(self.told(), [("00:05", "start", "mars", "shop"), ("00:06", "start", "venus", "desk"), ("00:07", "start", "moon", "till")])

    PHRASE = '<primitive id="shop"><instance_attributes id="a"><nvpair id="a-phrase" name="phrase" value="{}"/></instance_attributes></primitive>'

    def test_what_an_agent_calls_private_is_not_told(self):
        """By its name nobody would know, and the status says it only at last. The log has the second change, too."""
        for number, word in enumerate(("tulip", "orchid", "lilac"), 1):
            text = cib(10 * number, epoch=number, updates=0, nodes=[("mars", "true", operation("shop", "start", 5, 7))])
            private = 'op-secure-params="  pin  phrase  " op-digest' if number == 3 else "op-digest"
            self.put(f"pe-input-{number}.bz2", text.replace("<resources/>", f"<resources>{self.PHRASE.format(word)}</resources>").replace(
                "op-digest", private))
        told = [e["text"] for e in self.events() if e["kind"] == "configuration"]
        self.assertEqual(told, ["phrase of shop changed (ada, cibadmin on mars)"] * 2)
        self.put("mars/pacemaker.log", "".join(f"Mar 02 05:20:00 mars pacemaker-based     [7] (x) \tinfo: {line}\n" for line in (
            "+  /cib/configuration/resources/primitive[@id='shop']/instance_attributes[@id='a']/nvpair[@id='a-phrase']:  @value=daisy",
            "Completed cib_modify operation for section resources: OK (rc=0, origin=mars/cibadmin/2, version=0.9.0)")))
        told = [e["text"] for e in self.events() if e["kind"] == "configuration"]
        self.assertEqual((len(told), told[-1]), (3, "phrase of shop changed (cibadmin on mars)"))

    def test_a_secret_in_what_an_agent_says(self):
        failed = operation("shop", "start", 5, 7, result=1).replace("op-digest", 'exit-reason="login with password=tulip refused" op-digest', 1)
        self.put("pe-input-1.bz2", cib(10, nodes=[("mars", "true", failed)]))
        self.put("venus/journal.txt", self.SAY.format("00:31.000000", "venus", "Result of start operation for desk on venus: error (--token=orchid)"))
        told = self.text()
        self.assertIn("start of shop failed on mars: login with password=", told)
        self.assertIn("start of desk failed on venus: ", told)
        self.assertNotRegex(told, "tulip|orchid")
        done = cli_case.run("snapshot", f"--pacemaker=cib:{self.folder.name}/pe-input-1.bz2", "--corosync=off", "--haproxy=off", "--format=json")
        self.assertIn('"exit_reason": "login with password=', done.stdout, done.stderr)
        self.assertNotIn("tulip", done.stdout)

    def test_of_many_changes_the_last_one_has_an_author(self):
        """A node that is not the DC has few scheduler inputs: between two of them may be the changes of hours."""
        setting = '<nvpair id="o-{0}" name="{0}" value="{1}"/>'.format
        self.put("pe-input-1.bz2", cib(10, epoch=4, updates=0))
        self.put("pe-input-2.bz2", cib(20, epoch=6, updates=0, properties=setting("batch-limit", 7)))
        self.put("pe-input-3.bz2", cib(900, epoch=9, updates=0, properties=setting("batch-limit", 8)))
        self.assertEqual([e["text"] for e in self.events() if e["kind"] == "configuration"],
                         ['batch-limit set to "7" (ada, cibadmin on mars)',
                          'batch-limit set to "8" (was "7") (the last of 3 changes: ada, cibadmin on mars)'])

    def test_a_job_is_told_once(self):
        """When it begins and when it ends, and not each of its stages."""
        note = '<nvpair id="{0}" name="{0}" value="{1}"/>'.format
        name = note("holter-job-name", "patch")
        for number, notes in enumerate(("", name, name + note("holter-job-stage", 2), name + note("holter-proof-check-mars", 7), ""), 1):
            self.put(f"pe-input-{number}.bz2", cib(10 * number, epoch=number, updates=0, properties=notes))
        self.assertEqual([e["text"] for e in self.events() if e["kind"] == "configuration" and ("holter-" in e["text"] or "job" in e["text"])],
                         ["job patch started (ada, cibadmin on mars)", "job patch ended (ada, cibadmin on mars)"])

    def test_what_cannot_be_read_is_named(self):
        self.put("mars/pengine/pe-input-1.bz2", cib(10, nodes=[("mars", "true", operation("shop", "start", 5, 7))]))
        with open(os.path.join(self.folder.name, "mars", "pengine", "pe-input-2.bz2"), "wb") as out:
            out.write(bz2.compress(cib(20).encode())[:60])
        self.assertIn("pe-input-2.bz2", self.text().split("Missing data:")[1])
        done = cli_case.run("events", os.path.join(self.folder.name, "no\x1b[31mwhere"))
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertNotIn("\x1b", done.stderr)


def section(kind, what, text):
    return f"#==[ {kind} ]======================================#\n# {what}\n{text}\n\n"


class Archives(Told):
    """The same from archives as crm report, sos and supportconfig lay them out."""

    def pack(self, members, name="report.tar.gz", links=()):
        """Packs texts; returns the archive's path."""
        path = os.path.join(self.folder.name, name)
        with tarfile.open(path, "w:" + {"gz": "gz", "bz2": "bz2", "xz": "xz", "txz": "xz"}.get(name.rsplit(".", 1)[-1], "")) as tar:
            for member, text in members.items():
                data = bz2.compress(text.encode()) if member.endswith(".bz2") else text.encode()
                info = tarfile.TarInfo(member)
                info.size, info.mtime = len(data), NOON + 3600
                tar.addfile(info, io.BytesIO(data))
            for member, target in links:
                info = tarfile.TarInfo(member)
                info.type, info.linkname = tarfile.SYMTYPE, target
                tar.addfile(info)
        return path

    def kinds(self, path):
        return [(e["kind"], e["node"], e["resource"]) for e in self.events(path=path)]

    RESULT = "2026-03-02T05:10:09-0500 mars pacemaker-controld[8]:  notice: Result of {} operation for {} on mars: ok\n"

    def test_a_report_of_all_nodes(self):
        """Its top folder has any name, each node a folder, and what is the same on all nodes is linked."""
        members = {
            "case-7/description.txt": "Date: 2026-03-02\n",
            "case-7/mars/pengine/pe-input-3.bz2": cib(10, nodes=[("mars", "true", operation("shop", "start", 5, 7))]),
            "case-7/mars/cib.xml": cib(90, nodes=[("mars", "true", operation("shop", "stop", 80, 9))]).replace("execution-date", "x"),
            "case-7/venus/journal.log": self.RESULT.format("start", "desk"),
        }
        for name in "report.tar.bz2", "report.tar.gz", "report.tar.xz", "report.tar":
            path = self.pack(members, name, [("case-7/venus/cib.xml", "../mars/cib.xml")])
            self.assertEqual(self.kinds(path), [("start", "mars", "shop"), ("stop", "mars", "shop"), ("start", "mars", "desk")])

    def test_a_report_packed_again_as_a_zip(self):
        """On a desktop, to attach it to a ticket."""
        path = os.path.join(self.folder.name, "report.zip")
        with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as pack:
            pack.writestr("case-7/mars/journal.log", self.RESULT.format("start", "desk"))
            pack.writestr("case-7/mars/cib.xml", cib(90, nodes=[("mars", "true", operation("shop", "stop", 80, 9))]))
        for where in path, self.folder.name:
            self.assertEqual(sorted(self.kinds(where)), [("start", "mars", "desk"), ("stop", "mars", "shop")])

    def test_a_report_of_one_host(self):
        path = self.pack({
            "sosreport-mars-2026/sos_commands/pacemaker/crm_report/mars/cib.xml.live":
                cib(90, nodes=[("mars", "true", operation("shop", "stop", 80, 9))]),
            "sosreport-mars-2026/var/log/pacemaker/pacemaker.log": self.RESULT.format("start", "desk"),
        }, "sosreport.tar.xz")
        self.assertEqual(self.kinds(path), [("stop", "mars", "shop"), ("start", "mars", "desk")])
        shown = cli_case.run("replay", path).stdout
        self.assertRegex(shown, r"corosync +off .*\n +not in the history\n")

    def test_the_end_of_a_long_log(self):
        """sos keeps it elsewhere and links to it; what journalctl says of the journal is no log."""
        top = "sosreport-mars-2026"
        members = {
            f"{top}/sos_strings/pacemaker/var.log.pacemaker.pacemaker.log.tailed": "half a line\n" + self.RESULT.format("start", "desk"),
            f"{top}/sos_strings/logs/var.log.messages.tailed": self.RESULT.format("promote", "bank"),
            f"{top}/sos_strings/logs/var.log.mail.tailed": self.RESULT.format("start", "post"),
            f"{top}/sos_commands/logs/journalctl_--disk-usage": "Archived and active journals take up 8.0M in the file system.\n",
        }
        links = {"var/log/pacemaker/pacemaker.log": "../../../sos_strings/pacemaker/var.log.pacemaker.pacemaker.log.tailed",
                 "var/log/messages": "../../sos_strings/logs/var.log.messages.tailed"}
        path = self.pack(members, "sosreport.tar.xz", [(f"{top}/{link}", target) for link, target in links.items()])
        unpacked = os.path.join(self.folder.name, "unpacked")
        with tarfile.open(path) as tar:
            tar.extractall(unpacked)
        for place in (path, os.path.join(unpacked, top)):
            self.assertEqual(sorted(self.kinds(place)), [("promote", "mars", "bank"), ("start", "mars", "desk")])
            missing = json.loads(cli_case.run("events", place, "--format=json").stdout)["missing"]
            self.assertNotIn("journalctl", " ".join(missing))

    def test_a_folder_of_archives(self):
        """Each host has sent its own."""
        for node, resource in (("mars", "desk"), ("venus", "bank")):
            self.pack({f"sosreport-{node}-2026/var/log/pacemaker/pacemaker.log":
                       self.RESULT.format("start", resource).replace("mars", node)}, f"sosreport-{node}-2026.tar.xz")
        self.assertEqual(sorted(self.kinds(self.folder.name)), [("start", "mars", "desk"), ("start", "venus", "bank")])

    def test_documents_behind_one_another(self):
        document = cib(90, nodes=[("mars", "true", operation("shop", "stop", 80, 9))])
        path = self.pack({
            "scc_mars/ha.txt": "\n" + section("Command", "/usr/sbin/crm_mon -r -1", "Cluster Summary:") +
            section("Command", "/usr/sbin/cibadmin -Q", document) +
            section("Log File", "/var/log/pacemaker/pacemaker.log - Last 500 Lines", self.RESULT.format("start", "desk")),
            "scc_mars/messages.txt": "\n" + section("Log File", "/var/log/messages", self.RESULT.format("promote", "bank")),
        }, "scc_mars.txz")
        self.assertEqual(sorted(self.kinds(path)), [("promote", "mars", "bank"), ("start", "mars", "desk"), ("stop", "mars", "shop")])

    def test_half_an_archive_is_read_as_far_as_it_goes(self):
        noise = "".join(random.Random(7).choices("abcdefghijklmnop", k=200000))
        path = self.pack({"r/mars/journal.log": self.RESULT.format("start", "desk"), "r/mars/messages": noise})
        with open(path, "r+b") as half:
            half.truncate(os.path.getsize(path) // 2)
        self.assertEqual(self.kinds(path), [("start", "mars", "desk")])
        document = json.loads(cli_case.run("events", path, "--format=json").stdout)
        self.assertIn("damaged", " ".join(document["missing"]))

    def test_a_rotated_log_that_is_missing(self):
        """By number, and by date where logs are of days or of weeks; a log that is quiet for a while has no gap."""
        def tell(*logs):
            for name in os.listdir(self.folder.name):
                os.remove(os.path.join(self.folder.name, name))
            for name, day, hour in logs:
                self.put(name, f"2026-02-{day:02}T{hour:02}:00:00Z mars crmd[7]: notice: Quorum lost\n")
            return json.loads(cli_case.run("events", self.folder.name, "--format=json", env={"TZ": "UTC"}).stdout)["missing"]
        self.assertEqual(tell(("messages", 20, 9), ("messages.1", 20, 7), ("messages.3", 20, 1)),
                         ["a log between messages.3 and messages.1 is missing or empty: "
                          "no data from 2026-02-20 01:00:00 to 2026-02-20 07:00:00"])
        self.assertEqual(tell(("messages", 20, 9), ("messages.1", 20, 7), ("messages.2", 20, 1)), [])
        weekly = [(f"messages-202602{day:02}", day, 9) for day in (1, 8, 15)]
        self.assertEqual(tell(("messages", 20, 9), *weekly), [])
        self.assertEqual(len(tell(("messages", 27, 9), *weekly[:2], ("messages-20260222", 22, 9))), 1)

    def test_a_log_in_a_mail(self):
        """Quoted, and broken at 72 columns; the units for programs of `-o with-unit` take the place of their names."""
        said = ("Result of monitor operation for shop on mars: error (no answer from its port)", "Node venus state is now lost")
        self.put("mars/journal.txt", "Look:\n" + "".join(
            f"> {line}\n" for text in said for line in textwrap.wrap(f"Mon 2026-03-02 10:00:09 UTC mars pacemaker.service[8]: notice: {text}", 72)))
        self.assertEqual([(event["kind"], event["text"]) for event in self.events()],
                         [("failure", "monitor of shop failed on mars: error (no answer from its port)"), ("node-lost", "venus was lost")])

    def test_a_log_that_is_cut_within_a_result(self):
        """A start that went well did not fail with "o"."""
        for said in "Result of start operation for shop on mars: ok", "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK":
            line = f"2026-03-02T10:00:09+0000 mars crmd[8]: notice: {said}"
            for text, count in (line[:-1], 0), (line, 1), (line + "\n", 1):
                self.put("mars/journal.txt", "2026-03-02T10:00:01+0000 mars crmd[8]: notice: hello\n" + text)
                self.assertEqual(len(self.events()), count, text)

    def test_a_packed_log_that_ends_early_is_read_as_far_as_it_goes(self):
        """Half a line is none: "web1" could be "web12"."""
        lines = "".join(self.RESULT.format("start", f"web{number}") for number in range(6000))
        for name, pack in ("messages.gz", gzip.compress), ("messages.xz", lzma.compress), ("messages.bz2", lambda text: bz2.compress(text, 1)):
            path = os.path.join(self.folder.name, name)
            packed = pack(lines.encode())
            with open(path, "wb") as out:
                out.write(packed[:len(packed) * 3 // 4])
            document = json.loads(cli_case.run("events", path, "--format=json").stdout)
            self.assertEqual({event["resource"] for event in document["events"]}, {f"web{number}" for number in range(len(document["events"]))})
            self.assertGreater(len(document["events"]), 100)
            note, = document["missing"]
            self.assertRegex(note, f"{name}: the .* data is truncated; only the intact data was read")

    def test_names_that_lead_out_are_left_out(self):
        text = self.RESULT.format("start", "desk")
        path = self.pack({"r/mars/journal.log": text, "../journal.log": text.replace("desk", "evil"),
                          "/journal.log": text.replace("desk", "evil")}, links=[("r/venus/journal.log", "../../../etc/passwd")])
        self.assertEqual(self.kinds(path), [("start", "mars", "desk")])
        missing = json.loads(cli_case.run("events", path, "--format=json").stdout)["missing"]
        self.assertEqual(len([note for note in missing if "points outside" in note]), 3)

    def test_an_archive_of_something_else(self):
        path = self.pack({"holiday/list.txt": "sun, sea"})
        done = cli_case.run("events", path)
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn("contains no cluster data", done.stderr)


class Recorded(Told):
    """The same from a recording."""

    def record(self, *records):
        path = os.path.join(self.folder.name, "00000001-20260528T202640Z.rec")
        with open(path, "wb") as file:
            file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"status pacemaker"), (2, 0, 2, b"corosync corosync"), *records))
        return [(e["time"][14:19], e["kind"], e["node"], e["text"]) for e in self.events(path=path)]

    def test_links(self):
        texts = []
        for name in ("healthy", "link-down"):
            with open(os.path.join(LAB, name, "corosync.txt"), "rb") as file:
                texts.append(file.read())
        self.assertEqual(self.record((3, 10, 2, texts[0]), (3, 20, 2, texts[1]), (3, 40, 2, texts[0])), [
            ("27:00", "link-down", "node1", "link 1 to node2 is down (reported by node1)"),
            ("27:20", "link-up", "node1", "link 1 to node2 is up (reported by node1)")])

    def test_many_requests_failed(self):
        """1 % of errors is ordinary; what servers and connections failed together is told with its share."""
        rows = (b"pxname,svname,status,weight,act,type,since\nshop,FRONTEND,OPEN,,,0,\nshop,a,UP,1,1,2,1\nshop,BACKEND,UP,1,1,1,1\n")
        records = [(2, 0, 3, b"haproxy haproxy:lb"), (3, 0, 3, rows)]
        for minute in range(1, 16):
            failed = b"2 150\n3 160 10\n" if 6 <= minute <= 9 else b"2 4\n3 4\n"
            records.append((8, minute * 60, 3, b"errors 60000 hrsp_5xx econ\n" + failed))
            if minute % 5 == 0:
                records.append((8, minute * 60, 3, b"proxies 300000 stot req_tot\n1 2000 2000\n3 2000 2000\n"))
        self.assertEqual(self.record(*records), [
            ("31:40", "clients-failed", "lb", "clients of shop: 640 of 1600 requests failed in 4m")])
        self.assertRegex(cli_case.run("report", self.folder.name).stdout,
                         r"Failed requests\n.*:31:40  clients of shop: 640 of 1600 requests failed in 4m\n")

    def test_exact_records_of_failures_replace_the_minutes(self):
        rows = b"# pxname,svname,since,status,weight,act,type\nshop,FRONTEND,,OPEN,,,0\nshop,a,1,UP,1,1,2\nshop,BACKEND,1,UP,1,1,1\n"
        self.assertEqual(self.record((2, 0, 3, b"haproxy haproxy:lb"), (3, 0, 3, rows), (8, 45, 3, b"failures\nshop 25000 5000 100 80\n"),
                                     (8, 60, 3, b"errors 60000 hrsp_5xx econ\n2 80\n3 80\n"), (4, 120, 0, b"")),
                         [("27:00", "clients-failed", "lb", "clients of shop: 80 of 100 requests failed in 20s")])
        things = json.loads(cli_case.run("report", self.folder.name, "--format=json").stdout)["things"]
        self.assertEqual([outage["ms"] for thing in things for outage in thing["interruptions"]], [16000])

    def test_a_request_that_hangs_through_several_records_counts_once(self):
        rows = b"# pxname,svname,since,status,weight,act,type\nshop,FRONTEND,,OPEN,,,0\nshop,a,1,UP,1,1,2\nshop,BACKEND,1,UP,1,1,1\n"
        parts = [(8, at, 3, b"failures\nshop 10000 0 %s\n" % part) for at, part in (
            (30, b"4 4 answers-stopped critical"), (40, b"1 1 answers-stopped critical again"), (50, b"3 3 answers-stopped critical again"))]
        self.assertEqual(self.record((2, 0, 3, b"haproxy haproxy:lb"), (3, 0, 3, rows), *parts, (4, 120, 0, b"")),
                         [("27:00", "clients-failed", "lb", "clients of shop: 6 of 6 requests failed in 30s")])

    def test_an_outage_that_only_the_path_shows_is_an_incident(self):
        rows = b"# pxname,svname,since,status,weight,act,type\nshop,FRONTEND,,%s,,,0\nshop,a,1,UP,1,1,2\nshop,BACKEND,1,UP,1,1,1\n"
        self.assertEqual(self.record((2, 0, 3, b"haproxy haproxy:lb"), (3, 0, 3, rows % b"OPEN"), (3, 20, 3, rows % b"STOP"),
                                     (3, 35, 3, rows % b"OPEN"), (4, 60, 0, b"")),
                         [("27:00", "service-down", None, "frontend shop is not accepting connections")])
        incident, = json.loads(cli_case.run("incident", self.folder.name, "--format=json").stdout)["incidents"]
        self.assertEqual([(each["name"], each["ms"]) for each in incident["missed"]], [("shop", 15000)])

    def test_the_last_failures_are_held_against_the_requests_before(self):
        """A recording ends between two counts of the requests."""
        rows = b"pxname,svname,status,weight,act,type,since\nshop,FRONTEND,OPEN,,,0,\nshop,a,UP,1,1,2,1\nshop,BACKEND,UP,1,1,1,1\n"
        counted = [(2, 0, 3, b"haproxy haproxy:lb"), (3, 0, 3, rows), (8, 300, 3, b"proxies 300000 stot req_tot\n1 2000 2000\n3 2000 2000\n")]
        self.assertEqual(self.record(*counted, (8, 360, 3, b"errors 60000 hrsp_5xx econ\n2 12\n3 12\n")), [])
        self.assertEqual(self.record(*counted, (8, 360, 3, b"errors 60000 hrsp_5xx econ\n2 120\n3 120\n")), [
            ("31:40", "clients-failed", "lb", "clients of shop: 120 requests failed in 1m")])
        # An hour without a recording has no requests.
        self.assertEqual([event[3] for event in self.record(*counted, (8, 3900, 3, b"errors 60000 hrsp_5xx econ\n2 400\n3 400\n"))
                          if event[1] == "clients-failed"], ["clients of shop: 400 requests failed in 1m"])

    def test_the_recorded_cib_says_what_was_changed(self):
        """The status says who has changed something, and when; without a CIB it still has a few options."""
        with open(os.path.join(LAB, "healthy", "crm_mon.xml"), encoding="utf-8") as file:
            well = file.read()
        maintained = '<nvpair id="m" name="maintenance-mode" value="true"/>'
        standby = ('<node id="1" uname="node1"/>', '<node id="1" uname="node1"><instance_attributes id="n"><nvpair id="s" name="standby" value="on"/>'
                                                   '</instance_attributes></node>')
        states = [re.sub("<last_change [^>]*>", f'<last_change time="Thu May 28 20:{27 + after // 60}:{after % 60:02} 2026" user="root" client="crmsh" '
                         'origin="node1"/>', well) for after in (0, 30, 90)]
        states[1:] = [state.replace('maintenance-mode="false"', 'maintenance-mode="true"') for state in states[1:]]
        states[2] = re.sub('(<node name="node1" [^>]*standby=)"false"', r'\1"true"', states[2])
        cibs = [cib(0).replace("mars", "node1"), cib(0, 2, properties=maintained).replace("mars", "node1")]
        cibs.append(cibs[1].replace(*standby))
        source = (2, 0, 3, b"cib pacemaker")
        by = " (root, crmsh on node1)"
        for known in (True, False):
            records = [source] if known else []
            for after, state, text in zip((10, 60, 100), states, cibs):
                records += [(3, after, 1, state.encode())] + ([(3, after, 3, text.encode())] if known else [])
            told = [event[1:] for event in self.record(*records) if event[1] == "configuration"]
            self.assertEqual(told, [
                ("configuration", None, f'maintenance-mode set to "true"{by}'), ("configuration", "node1", f'standby of node1 set to "on"{by}')])

    def test_a_secret_was_changed(self):
        """No recording has it: that something was changed is still told, unless an agent has only written something down."""
        with open(os.path.join(LAB, "healthy", "crm_mon.xml"), encoding="utf-8") as file:
            well = file.read()
        states = [re.sub("<last_change [^>]*>", f'<last_change time="Thu May 28 20:27:{after:02} 2026" user="root" client="crmsh" origin="node1"/>', well)
                  for after in (0, 30, 50)]
        secret = '<nvpair id="p" name="password" value="******"/>'
        note = '<nvpair id="n" name="lpa_ha1_lpt" value="1779999999"/>'
        cibs = [cib(0, epoch, properties=properties) for epoch, properties in enumerate((secret, secret, secret + note), 1)]
        records = [(2, 0, 3, b"cib pacemaker")]
        for after, state, text in zip((10, 40, 60), states, cibs):
            records += [(3, after, 1, state.encode()), (3, after, 3, text.encode())]
        self.assertEqual([event[1:] for event in self.record(*records) if event[1] == "configuration"],
                         [("configuration", None, "configuration changed (root, crmsh on node1)")])

    def test_a_node_on_which_pacemaker_is_stopped(self):
        """Corosync goes on there: the node is still called online, and in standby."""
        well = cli_case.STATUS
        leaves = well.replace('shutdown="false" expected_up="true"', 'shutdown="true" expected_up="false"')
        left = well.replace('expected_up="true"', 'expected_up="false"').replace('standby="false"', 'standby="true"').replace('pending="false"',
                                                                                                                              'pending="true"')
        told = self.record((3, 10, 1, well.encode()), (3, 100, 1, leaves.encode()), (3, 120, 1, left.encode()), (3, 200, 1, well.encode()))
        self.assertEqual([event[1:3] for event in told], [("pacemaker-stopped", "n1"), ("node-left", "n1"), ("node-joined", "n1")])

    def test_a_node_that_has_just_started_knows_nothing_of_others(self):
        well = cli_case.STATUS
        fresh = re.sub("<current_dc [^>]*>", '<current_dc present="false"/>', well)
        for name, value in (("online", "false"), ("unclean", "true"), ("expected_up", "false")):
            fresh = re.sub(f' {name}="[a-z]*"', f' {name}="{value}"', fresh)
        self.assertEqual(self.record((3, 10, 1, well.encode()), (3, 20, 1, fresh.encode()), (3, 40, 1, well.encode())), [])

    def test_a_server_that_a_reload_has_lost(self):
        table = "# pxname,svname,since,check_status,status,weight,act,bck,type\nweb,a,1,L7OK,UP,1,1,0,2\n{}web,BACKEND,1,,UP,2,2,0,1\n"
        both, one = table.format("web,b,1,L7OK,UP,1,1,0,2\n").encode(), table.format("").encode()
        told = self.record((2, 0, 3, b"haproxy haproxy:a"), (3, 0, 3, both), (3, 60, 3, one), (3, 120, 3, both))
        self.assertEqual([(kind, text) for _, kind, _, text in told],
                         [("server-removed", "server web/b is no longer configured (reported by HAProxy on a)"),
                          ("server-added", "server web/b is new (reported by HAProxy on a)")])


class Live(Told):
    """Without a PATH the cluster's own tools are asked, here and on other nodes; all of them are stand-ins."""

    def setUp(self):
        super().setUp()
        self.bin = os.path.join(self.folder.name, "bin")
        os.mkdir(self.bin)
        now = int(time.time())
        # What is told happened a minute ago.
        text = cib(0, nodes=[("mars", "true", operation("shop", "start", 0, 7))]).replace(str(NOON), str(now - 60))
        self.tool("cibadmin", f"cat <<'END'\n{text}\nEND")
        stamp = time.strftime("%Y-%m-%dT%H:%M:%S+0000", time.gmtime(now - 50))
        line = f"{stamp} mars pacemaker-controld[8]:  notice: Result of start operation for desk on mars: ok"
        self.tool("journalctl", f'echo "{line}"')
        self.tool("stonith_admin", "echo 'not here' >&2; exit 1")
        self.tool("ls", "exit 2")  # hides this host's log files
        self.tool("tail", "exit 1")
        self.tool("tar", "exit 2")

    def tool(self, name, script):
        path = os.path.join(self.bin, name)
        with open(path, "w", encoding="utf-8") as out:
            out.write(f"#!/bin/sh\n{script}\n")
        os.chmod(path, 0o755)

    def ask(self, *options):
        done = cli_case.run("events", "--format=json", "--haproxy=off", *options, env={"PATH": f"{self.bin}:/usr/bin:/bin"})
        return done.returncode, json.loads(done.stdout)

    def test_the_tools_of_this_node(self):
        status, document = self.ask("--pacemaker=local")
        self.assertEqual(status, 0)
        self.assertEqual([(e["kind"], e["resource"]) for e in document["events"]], [("start", "shop"), ("start", "desk")])
        self.assertIn("not here", " ".join(document["missing"]))

    def test_the_last_changes_that_haproxy_knows(self):
        """Without a log that may be read; what has not changed since its start is no event."""
        table = self.write("stats", "Name: HAProxy\nUptime_sec: 900\nnode: mars\n\n# pxname,svname,status,lastchg,type,last_chk,\n"
                                    "web,venus,DOWN,60,2,refused,\nweb,mars,UP,899,2,,\nweb,BACKEND,UP,900,1,,\n")
        _, document = self.ask("--pacemaker=local", f"--haproxy=lb=file:{table}")
        event, = [event for event in document["events"] if event["kind"] == "server-down"]
        self.assertEqual((event["node"], event["resource"]), ("mars", "web/venus"))
        self.assertIn("refused", event["text"])
        read_at = calendar.timegm(time.strptime(event["time"][:19], "%Y-%m-%dT%H:%M:%S")) + 60
        self.assertTrue(os.path.getmtime(table) - 2 <= read_at <= time.time() + 1, event)

    def test_haproxy_counts_for_how_long_a_backend_was_down(self):
        table = self.write("stats", "Name: HAProxy\nUptime_sec: 900\nnode: mars\n\n# pxname,svname,status,lastchg,downtime,chkdown,type,\n"
                                    "web,venus,UP,60,40,1,2,\nweb,BACKEND,UP,60,40,1,1,\nbank,BACKEND,UP,900,0,0,1,\n")
        _, document = self.ask("--pacemaker=local", f"--haproxy=lb=file:{table}")
        at = {event["kind"]: calendar.timegm(time.strptime(event["time"][:19], "%Y-%m-%dT%H:%M:%S")) for event in document["events"]
              if event["resource"] == "web"}
        self.assertEqual(at["backend-up"] - at["backend-down"], 40)
        self.assertNotIn("bank", [event["resource"] for event in document["events"] if event["kind"].startswith("backend")])

    def test_an_estimate_counts_the_time_around_that_outage(self):
        table = self.write("stats", "Name: HAProxy\nUptime_sec: 900\nnode: mars\n\n# pxname,svname,status,lastchg,downtime,chkdown,type,\n"
                                    "web,venus,UP,10,10,1,2,\nweb,BACKEND,UP,10,10,1,1,\n")
        done = cli_case.run("report", "--format=json", "--pacemaker=local", f"--haproxy=lb=file:{table}", env={"PATH": f"{self.bin}:/usr/bin:/bin"})
        web, = [thing for thing in json.loads(done.stdout)["things"] if thing["name"] == "web"]
        self.assertEqual(web["recorded_ms"] - web["up_ms"], 10000)
        self.assertGreater(web["up_ms"], 30000)

    def test_a_return_has_its_outage_even_if_that_was_under_a_second(self):
        table = self.write("stats", "Name: HAProxy\nUptime_sec: 900\nnode: mars\n\n# pxname,svname,status,lastchg,downtime,chkdown,type,\n"
                                    "web,venus,UP,60,0,1,2,\nweb,BACKEND,UP,60,0,1,1,\n")
        _, document = self.ask("--pacemaker=local", f"--haproxy=lb=file:{table}")
        down, up = [event for event in document["events"] if event["kind"].startswith("backend")]
        self.assertEqual((down["kind"], up["kind"], up["cause"]), ("backend-down", "backend-up", down["id"]))

    def test_a_balancer_without_pacemaker_tells_its_outages(self):
        """Nothing was recorded, and no log is there: the counters of HAProxy are."""
        table = self.write("stats", "Name: HAProxy\nUptime_sec: 900\nnode: mars\n\n# pxname,svname,status,lastchg,downtime,chkdown,type,\n"
                                    "web,venus,UP,60,40,1,2,\nweb,BACKEND,UP,60,40,1,1,\n")
        done = cli_case.run("incident", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{table}", "--format=json")
        self.assertEqual(done.returncode, 0, done.stderr)
        incident, = json.loads(done.stdout)["incidents"]
        self.assertEqual([(missed["kind"], missed["name"], missed["ms"]) for missed in incident["missed"]], [("backend", "web", 40000)])

    def test_a_log_in_place_of_a_closed_journal(self):
        line = time.strftime("%b %d %H:%M:%S", time.localtime(time.time() - 30))
        self.tool("journalctl", "exit 1")
        self.tool("tail", f"echo '{line} mars pacemaker-controld  [8] (f) \tnotice: Result of stop operation for bank on mars: ok'")
        _, document = self.ask("--pacemaker=local")
        self.assertEqual([(e["kind"], e["resource"]) for e in document["events"]], [("start", "shop"), ("stop", "bank")])

    def test_other_nodes_over_ssh(self):
        """One that is down is told, and the other one says what there is."""
        os.symlink(os.path.join(cli_case.SOURCE, "tests", "support", "bin", "ssh"), os.path.join(self.bin, "ssh"))
        status, document = self.ask("--pacemaker=ssh:mars,down1")
        self.assertEqual(status, 0)
        self.assertEqual([(e["kind"], e["resource"]) for e in document["events"]], [("start", "shop"), ("start", "desk")])
        self.assertIn("No route to host", " ".join(document["missing"]))

    def test_other_nodes_from_a_node(self):
        os.symlink(os.path.join(cli_case.SOURCE, "tests", "support", "bin", "ssh"), os.path.join(self.bin, "ssh"))
        _, document = self.ask("--pacemaker=local", "--hosts=mars,down1")
        self.assertEqual([note for note in document["missing"] if "mars" in note and "fencing" not in note], [])
        self.assertIn("No route to host", " ".join(document["missing"]))

    def test_the_console_begins_with_the_last_day(self):
        """What happened before it was started is there without a change since, a story in a line."""
        self.tool("crm_mon", f"cat <<'END'\n{cli_case.STATUS}\nEND")
        terminal = Terminal("--pacemaker=local", "--corosync=off", "--haproxy=off", env={"PATH": f"{self.bin}:/usr/bin:/bin"})
        self.addCleanup(terminal.close)
        terminal.wait_for(b"verview")
        terminal.press(b"7", b"shop started on mars", b"history since")

    def snapshot(self, *options):
        self.tool("crm_mon", f"cat <<'END'\n{cli_case.STATUS}\nEND")
        return cli_case.run("snapshot", "--pacemaker=local", "--corosync=off", "--haproxy=off", *options,
                            env={"PATH": f"{self.bin}:/usr/bin:/bin"}).stdout

    def test_a_page_tells_the_last_day(self):
        """So does the table of events; what is asked each minute does not wait for it."""
        page = self.snapshot("--format=html")
        self.assertRegex(page, "(?s)Recent events.*desk started on mars.*shop started on mars.*"
                               "Events since .* \\(source: .*mars; \\d+ sources? (is|are) missing\\)")
        self.assertIn("shop started on mars", self.snapshot("--format=csv", "--table=events"))
        self.tool("cibadmin", f"touch {self.folder.name}/asked")
        self.assertNotIn("shop started", self.snapshot("--format=json"))

    def test_a_page_tells_it_by_sudo_where_the_configuration_says_so(self):
        with open(os.path.join(self.bin, "cibadmin"), encoding="utf-8") as file:
            self.tool("cibadmin", "[ -n \"$AS_ROOT\" ] || exit 4\n" + file.read())
        self.tool("sudo", 'shift; AS_ROOT=1 exec "$@"')
        self.tool("crm_mon", f"cat <<'END'\n{cli_case.STATUS}\nEND")
        config = self.write("conf", 'cluster "east" { pacemaker = "local" corosync = "off" haproxy = {"off"} sudo = yes }\n')
        page = cli_case.run("snapshot", "--format=html", f"--config={config}", "--cluster=east", env={"PATH": f"{self.bin}:/usr/bin:/bin"}).stdout
        self.assertIn("shop started on mars", page)

    def test_a_page_says_where_nobody_told_the_last_day(self):
        """Nor waits for it any longer than it was told to."""
        for name in "cibadmin", "journalctl":
            self.tool(name, "exit 1")
        self.assertRegex(self.snapshot("--format=html"), "Earlier events are unavailable: .*not here")
        self.tool("journalctl", "sleep 60")
        page = self.snapshot("--format=html", "--timeout=8s")
        self.assertRegex(page, "Earlier events are unavailable: no response within --timeout")
        self.assertIn("n1", page)

    def test_a_cluster_that_says_nothing(self):
        for name in "cibadmin", "journalctl":
            self.tool(name, "exit 1")
        status, document = self.ask("--pacemaker=local")
        self.assertEqual((status, document["events"]), (2, []))


class Limits(cli_case.Case):
    def test_a_log_over_the_limit_is_named_with_it(self):
        with open(self.write("pacemaker.log", ""), "wb") as log:
            log.truncate(257 << 20)
        for path in self.folder.name, f"{self.folder.name}/pacemaker.log":
            done = cli_case.run("events", path)
            self.assertEqual(done.returncode, 2, done)
            self.assertIn("pacemaker.log is larger than the limit of 256 MiB", done.stdout + done.stderr)


if __name__ == "__main__":
    cli_case.main()
