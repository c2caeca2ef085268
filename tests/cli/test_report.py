#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter report and holter handover, from a recording that holter record has made."""

import csv
import glob
import io
import json
import os
import pty
import re
import signal
import subprocess
import sys
import time

sys.dont_write_bytecode = True
from cli_case import DEADLINE, SOURCE, STATUS, Case, holter_argv, main, run, wait_until  # noqa: E402
from test_event_causes import raw  # noqa: E402
from test_events import Told, cib, operation  # noqa: E402
from test_replay import BEGIN, count_documents, segment  # noqa: E402
from test_serve import Service  # noqa: E402

CIB = os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml")
STOPPED = STATUS.replace('role="Started" active="true"', 'role="Stopped" active="false" target_role="Stopped"').replace(
    'nodes_running_on="1"', 'nodes_running_on="0"').replace('<node name="n1" id="1" cached="true"/>', "")


class Inputs(Told):
    """The same from scheduler inputs."""

    def test_what_was_stopped_for_a_restart_was_away(self):
        """A start is written down in the place of the stop before it, and can come minutes later."""
        def put(number, after, *operations):
            primitives = "".join(f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy"/>' for name in ("disk", "shop", "till"))
            text = cib(after, nodes=[("mars", "true", "".join(operations))]).replace("<resources/>", f"<resources>{primitives}</resources>")
            text = re.sub('cib-last-written="[^"]*"', 'cib-last-written="Mon Mar  2 04:00:00 2026"', text)
            self.put(f"pe-input-{number}.bz2", text.replace('expected="', 'join="member" expected="'))

        till = operation("till", "start", 6, 3)
        put(1, 10, operation("disk", "start", 4, 1), operation("shop", "start", 5, 2), till)
        failure = operation("disk", "monitor", 100, 4, result=7, interval=10000).replace("disk_last_0", "disk_last_failure_0")
        put(2, 100, operation("disk", "start", 4, 1).replace("</lrm_resource>", failure[failure.index("<lrm_rsc_op"):]), operation("shop", "start", 5, 2), till)
        put(3, 900, operation("disk", "start", 102, 6, took=300000), operation("shop", "start", 403, 7), till)
        done = run("report", self.folder.name, "--since=2026-03-01T00:00:00Z", "--format=json")
        self.assertEqual(done.returncode, 0, done.stderr)
        told = {thing["name"]: [(i["planned"], i["over"], i["ms"] // 10000) for i in thing["interruptions"]]
                for thing in json.loads(done.stdout)["things"] if thing["kind"] == "resource"}
        self.assertEqual(told, {"disk": [(False, True, 30)], "shop": [(False, True, 30)], "till": []})

    def test_what_is_there_again_without_a_start_was_never_away(self):
        """A scheduler input of the moment in which a daemon of Pacemaker started anew has no operations of its node."""
        shop = '<resources><primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"/></resources>'
        runs = operation("shop", "start", 4, 1)
        for number, after, operations in ((1, 10, runs), (2, 40, ""), (3, 60, runs)):
            text = cib(after, nodes=[("mars", "true", operations)]).replace("<resources/>", shop)
            self.put(f"pe-input-{number}.bz2", text.replace('expected="', 'join="member" expected="'))
        for node in ("mars", "venus"):
            self.put(f"{node}/journal.txt", raw(node, (1, "kernel: eth0: link is up"), (95, "kernel: eth0: link is up")))
        done = run("report", self.folder.name, "--since=2026-03-02T10:00:09Z", "--format=json")
        told, = [thing["interruptions"] for thing in json.loads(done.stdout)["things"] if thing["name"] == "shop"]
        self.assertEqual(told, [])

    def test_what_was_started_just_before_the_report_was_there_all_the_time(self):
        """Of the starts within a second, only the last one has a state."""
        shops = "".join(f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy"/>' for name in ("shop", "till"))
        started = operation("shop", "start", 8, 1, took=0) + operation("till", "start", 8, 2, took=900)
        for number, after, operations in ((1, 8, ""), (2, 95, started)):
            text = cib(after, nodes=[("mars", "true", operations)]).replace("<resources/>", f"<resources>{shops}</resources>")
            self.put(f"pe-input-{number}.bz2", text.replace('expected="', 'join="member" expected="'))
        for node in ("mars", "venus"):
            self.put(f"{node}/journal.txt", raw(node, (1, "kernel: eth0: link is up"), (95, "kernel: eth0: link is up")))
        done = run("report", self.folder.name, "--since=2026-03-02T10:00:09Z", "--format=json")
        things = {thing["name"]: thing for thing in json.loads(done.stdout)["things"] if thing["kind"] == "resource"}
        self.assertEqual((things["shop"]["interruptions"], things["shop"]["available_ppm"]), ([], 1000000))

    def test_a_clone_that_was_stopped_everywhere(self):
        """Events tell of each instance, and only the states of the clone as a whole."""
        shop = ('<clone id="shops"><primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="m">{}</meta_attributes>'
                '</primitive></clone>')
        stopped = '<nvpair id="t" name="target-role" value="Stopped"/>'
        for number, (after, role, task, at) in enumerate(((10, "", "start", 5), (100, stopped, "start", 5), (400, "", "stop", 101), (700, "", "start", 401))):
            done = operation("shop", task, at, 2 * number + 1)
            text = cib(after, epoch=number, nodes=[("mars", "true", done), ("venus", "true", done)])
            self.put(f"pe-input-{number}.bz2", text.replace("<resources/>", f"<resources>{shop.format(role)}</resources>")
                     .replace('expected="', 'join="member" expected="'))
        done = run("report", self.folder.name, "--since=2026-03-01T00:00:00Z", "--format=json")
        told, = [thing["interruptions"] for thing in json.loads(done.stdout)["things"] if thing["name"] == "shop"]
        self.assertEqual([(one["planned"], one["over"], round(one["ms"] / 10000)) for one in told], [(True, True, 30)])

    def test_haproxy_alone_tells_of_its_outages_in_its_log(self):
        """No state has its backends: nothing was recorded."""
        down = 'haproxy: Server web/a is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 0ms. 0 active'
        up = "haproxy: Server web/a is UP, reason: Layer7 check passed, code: 200, check duration: 1ms. 1 active"
        for number, after in ((1, 5), (2, 95)):
            self.put(f"pe-input-{number}.bz2", cib(after, nodes=[("mars", "true", "")]))
        self.put("mars/journal.txt", raw("mars", (10, down), (10, "haproxy: backend web has no server available!"), (50, up)))
        done = run("report", self.folder.name, "--since=2026-03-01T00:00:00Z", "--format=json")
        web, = [thing for thing in json.loads(done.stdout)["things"] if thing["kind"] == "service"]
        self.assertEqual((web["name"], [(one["ms"], one["over"]) for one in web["interruptions"]]), ("web", [(40000, True)]))
        self.assertEqual((web["recorded_ms"], web["up_ms"]), (90000, 50000))

    def test_markdown_has_only_the_ten_worst_incidents(self):
        lines = []
        for number in range(12):
            at = 100 + 290 * number
            lines += [(at, "haproxy: Server web/a is DOWN, reason: Layer4 timeout, check duration: 0ms. 0 active"),
                      (at, "haproxy: backend web has no server available!"),
                      (at + (10 if number in (0, 5) else 40), "haproxy: Server web/a is UP, reason: Layer4 check passed, check duration: 1ms. 1 active")]
        for number, after in ((1, 5), (2, 3500)):
            self.put(f"pe-input-{number}.bz2", cib(after, nodes=[("mars", "true", "")]))
        self.put("mars/journal.txt", raw("mars", *lines))
        text = run("report", self.folder.name, "--since=2026-03-01T00:00:00Z", "--format=markdown").stdout
        self.assertEqual(re.findall(r"(?m)^- \S+ \S+ \((\d+s)\)", text), ["40s"] * 10, text)
        self.assertIn("\n2 more in the text and HTML formats\n", text)

    def test_a_status_without_data_has_no_caveat_that_repeats_its_card(self):
        text = run("status", "--pacemaker=off", "--corosync=off", f"--haproxy=unix:{self.folder.name}/none", "--format=markdown").stdout
        self.assertEqual(text.count("No such file or directory"), 1, text)


class Customer(Case):
    """--month and --target, on a backend that is down for the last and the first ten minutes around the turn of the year in Berlin."""

    def setUp(self):
        super().setUp()
        begin = 1780000000  # of a segment
        self.midnight = 1798758000  # 2026-12-31T23:00:00Z

        def servers(after):
            state, since = ("UP", -9000) if after < -600 else ("DOWN", -600) if after < 600 else ("UP", 600)
            rows = "".join(f"web,{name},{self.midnight + since},{state},1,{kind},\n" for name, kind in (("a", 2), ("BACKEND", 1)))
            return f"Name: HAProxy\nnode: a\n\n# pxname,svname,since,status,weight,type,\n{rows}".encode()
        at = self.midnight - begin
        states = [(3, at + after, 1, servers(after)) for after in range(-6000, 3001, 30)]
        with open(os.path.join(self.folder.name, "00000001-20261231T212000Z.rec"), "wb") as file:
            file.write(segment((1, at - 6000, 0, b"host a\n"), (2, at - 6000, 1, b"haproxy haproxy:lb"), *states, (9, at + 3000, 0, b"terminated")))

    def report(self, *words):
        return run("report", self.folder.name, *words, env={"TZ": "Europe/Berlin"})

    def test_a_month_ends_at_local_midnight(self):
        for month, key, recorded, met in ("2026-12", "to", 6000000, True), ("2027-01", "from", 3000000, False):
            report = json.loads(self.report(f"--month={month}", "--target=85", "--format=json").stdout)
            web, = report["things"]
            self.assertEqual((report[key], report["target_ppm"]), ("2026-12-31T23:00:00Z", 850000))
            self.assertEqual([web[name] for name in ("recorded_ms", "budget_ms", "budget_used_ms", "target_met")],
                             [recorded, recorded * 15 // 100, 600000, met])

    def test_text_and_page_have_one_order_and_say_what_was_recorded(self):
        for form in "text", "html", "markdown":
            out = " ".join(self.report("--month=2026-12", "--target=99.95%", f"--format={form}").stdout.split())
            self.assertRegex(out, r"December 2026.*The 99.95% target was missed by web.*web was available 90.000% .*"
                                  r"the 1h 40m that were recorded, out of 31d.*Services.*9m 57s over.*Incidents")
            self.assertNotIn("<script", out)

    def test_markdown_has_the_services_or_one_table(self):
        self.assertRegex(self.report("--format=markdown").stdout, r"\n\| web \| 86\.666% \|")
        lines = self.report("--format=markdown", "--table=interruptions").stdout.splitlines()
        self.assertTrue(len(lines) > 2 and all(line.startswith("|") for line in lines), lines)

    def test_bad_options(self):
        for words, error in ((["--month=2026-13"], "expected a month"), (["--month=11"], "expected a month"), (["--month=2026-11"], "nothing was recorded"),
                             (["--month=2027-02"], "nothing was recorded"), (["--month=2026-12", "--since=1h"], "cannot be combined"),
                             (["--target=0.999"], "expected a percentage"), (["--target=101"], "expected a percentage"),
                             (["--target=%"], "expected a percentage")):
            done = self.report(*words)
            self.assertEqual((done.returncode, done.stdout), (1, ""), words)
            self.assertIn(error, done.stderr)


class Agreement(Case):
    """What an incident and the report tell of one outage is the same, also where only one node has told."""

    PAST = os.path.join(SOURCE, "tests", "fixtures", "past", "cluster.tar.xz")

    def told(self, command, *words):
        done = run(command, *words, "--format=json", "--since=2020-01-01T00:00:00Z")
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def test_the_downtime_of_a_lost_node_has_bounds(self):
        self.assertRegex(run("report", self.PAST).stdout, r"2s to 13s +unplanned +resource database: node1 was lost")

    def compare(self, path):
        """The number of outages that both tell."""
        report = self.told("report", path)
        interruptions = {thing["name"]: thing["interruptions"] for thing in report["things"] if thing["kind"] in ("resource", "service")}
        count = 0
        for incident in self.told("incident", path)["incidents"]:
            for missed in incident["missed"]:
                end = missed["to"] or report["to"]
                if missed["kind"] == "promoted" or end < report["from"]:
                    continue
                same = [one for one in interruptions[missed["name"]] if missed["from"] <= one["from"] <= end]
                self.assertAlmostEqual(sum(one["ms"] for one in same), missed["ms"], delta=1000, msg=f"{path}: {missed}")
                certainty = [missed[key] for key in ("cause", "within_ms", "at_most")]
                self.assertIn(certainty, [[one[key] for key in ("cause", "within_ms", "at_most")] for one in same], f"{path}: {missed}")
                self.assertEqual(same[-1]["over"], missed["to"] is not None, f"{path}: {missed}")
                count += 1
        return count

    def test_all_nodes(self):
        self.assertGreater(self.compare(self.PAST), 5)

    def test_events_tell_the_same_incidents(self):
        """So does the console, which has them from there."""
        listed = run("incident", self.PAST, "--since=2020-01-01T00:00:00Z").stdout
        told = {event["id"]: event["incident_told"] for event in self.told("events", self.PAST)["events"] if event["incident_told"]}
        self.assertEqual(set(told), {incident["event"] for incident in self.told("incident", self.PAST)["incidents"]})
        self.assertEqual([sentence for sentence in told.values() if f": {sentence}\n" not in listed], [])

    def test_a_lost_node_is_back_when_the_incident_says_so(self):
        away = [(one["from"], one["ms"] // 1000) for thing in self.told("report", self.PAST)["things"] if thing["kind"] == "node"
                for one in thing["interruptions"] if not one["planned"]]
        back = [(incident["from"], int(re.search(r"; back after (\d+)s", incident["effects"])[1]))
                for incident in self.told("incident", self.PAST)["incidents"] if "was lost" in incident["what"]]
        self.assertEqual((sorted(away), len(back)), (back, 2))

    def test_what_ran_on_a_lost_node_may_have_worked_until_it_was_fenced(self):
        """The loss of the node itself is known to the second."""
        causes = {"node": ["node1 was lost", "node3 was lost"], "resource": ["node1 was lost", "node3 was lost"]}
        exact = {(thing["kind"], one["from"][11:19], one["within_ms"] // 1000) for thing in self.told("report", self.PAST)["things"]
                 for one in thing["interruptions"] if one["cause"] in causes.get(thing["kind"], []) and one["within_ms"] is not None}
        self.assertEqual(exact, {("node", "21:34:26", 0), ("resource", "21:34:26", 9), ("node", "21:34:58", 0), ("resource", "21:34:58", 5)})

    def test_one_node(self):
        subprocess.run(["tar", "-xf", self.PAST, "-C", self.folder.name], check=True)
        self.assertGreater(sum(self.compare(os.path.join(self.folder.name, f"node{number}")) for number in (1, 2, 3)), 5)


class Report(Case):
    def setUp(self):
        super().setUp()
        self.recordings = os.path.join(self.folder.name, "rec")
        self.status = os.path.join(self.folder.name, "status.xml")
        self.options = [f"--recordings={self.recordings}", "--corosync=off", "--haproxy=off", f"--pacemaker=file:{self.status}"]

    def record(self, *texts, interval="20ms"):
        """Records these documents, one after the other."""
        self.write("status.xml", texts[0])
        child = subprocess.Popen(holter_argv("record", f"--interval={interval}", *self.options), stderr=subprocess.DEVNULL,
                                 env={"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "HOME": self.folder.name})
        self.addCleanup(child.wait)
        self.addCleanup(child.kill)
        for count, text in enumerate(texts):
            os.replace(self.write("new.xml", text), self.status)
            wait_until(lambda: count_documents(f"{self.recordings}/local") > count, "a document is not recorded", child)
        child.send_signal(signal.SIGTERM)
        self.assertEqual(child.wait(DEADLINE), 0)

    def test_logs_alone_give_an_estimate(self):
        def result(time, operation, resource):
            return f"2026-03-02T{time}.000000+00:00 mars pacemaker-controld[7]: notice: Result of {operation} operation for {resource} on mars: ok\n"

        path = self.write("messages", "2026-03-02T10:00:00.000000+00:00 mars pacemaker-controld[7]: notice: Quorum acquired\n"
                          + result("10:10:00", "stop", "web") + result("10:11:00", "start", "web") + result("10:30:00", "start", "new")
                          + "2026-03-02T11:00:00.000000+00:00 mars pacemaker-controld[7]: notice: Quorum acquired\n")
        for words, later_ms in ((), 0), (("--until=2026-03-02T12:00:00Z",), 3600000):
            report = json.loads(run("report", path, "--format=json", *words).stdout)
            self.assertTrue(report["estimated"])
            self.assertEqual({thing["name"]: [thing["recorded_ms"] - thing["up_ms"], thing["unknown_ms"] - later_ms, thing["recorded_ms"]]
                              for thing in report["things"]},
                             {"web": [60000, 0, 3600000], "new": [0, 1800000, 1800000]})
        self.assertIn("These figures are estimates from logs", run("report", path).stdout)

    def test_report(self):
        self.record(STATUS, STOPPED, STATUS)
        done = run("report", "--since=1h", "--format=json", f"--recordings={self.recordings}")
        self.assertEqual(done.returncode, 0, done.stderr)
        report = json.loads(done.stdout)
        self.assertEqual(report["schema"], "holter-report/1")
        things = {thing["name"]: thing for thing in report["things"]}
        self.assertEqual([i["cause"] for i in things["vip"]["interruptions"]], ["it was disabled"])
        self.assertEqual(things["n1"]["available_ppm"], 1000000)
        # What was done meanwhile, and for how long that interrupted services.
        stamp = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        line = stamp + ' user="ada" cluster="{}" command="standby n1" outcome="{}"\n'
        os.makedirs(os.path.join(self.folder.name, "holter"))
        self.write("holter/audit.log", line.format("local", "begun") + line.format("local", "done: vip was interrupted for 3.8 s, 4.0 s expected") +
                   line.format("east", "done"))
        ask = ("report", "--since=1h", f"--recordings={self.recordings}")
        env = {"XDG_STATE_HOME": self.folder.name}
        self.assertEqual(json.loads(run(*ask, "--format=json", env=env).stdout)["actions"], [
            {"time": stamp, "command": "standby n1", "outcome": "done: vip was interrupted for 3.8 s, 4.0 s expected", "by": "ada"}])
        self.assertIn("  standby n1 (done: vip was interrupted for 3.8 s, 4.0 s expected), by ada\n", run(*ask, env=env).stdout)
        # The same by its folder, as a table.
        done = run("report", self.recordings, "--format=csv", "--table=interruptions")
        rows = list(csv.DictReader(io.StringIO(done.stdout)))
        self.assertEqual([(row["name"], row["planned"]) for row in rows], [("vip", "yes")])

    def test_a_report_has_what_was_done_on_a_cluster_that_nobody_has_configured(self):
        """Actions are noted under the name that the cluster gives itself."""
        now = time.time()
        with open(CIB, encoding="utf-8") as file:
            text = re.sub('execution-date="[0-9]*"', "", file.read()).replace("<cib ", f'<cib execution-date="{now - 60:.0f}" ', 1)
        os.makedirs(os.path.join(self.recordings, "local"))
        self.write("rec/local/pe-input-1", text)
        stamp = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now - 30))
        line = stamp + ' user="ada" cluster="{}" command="standby {}" outcome="done"\n'
        os.makedirs(os.path.join(self.folder.name, "holter"))
        self.write("holter/audit.log", line.format("lab", "node1") + line.format("east", "n1"))
        done = run("report", "--since=1h", "--format=json", f"--recordings={self.recordings}", env={"XDG_STATE_HOME": self.folder.name})
        report = json.loads(done.stdout)
        self.assertEqual((report["cluster"], [action["command"] for action in report["actions"]]), ("lab", ["standby node1"]))

    def test_a_page_shows_the_interruptions_of_the_last_days(self):
        self.record(STATUS, STATUS.replace('standby="false"', 'standby="true"'), STATUS, interval="600ms")
        page = run("snapshot", "--format=html", *self.options).stdout
        lines = re.findall(r'<a href="#node-[^>]*>([^<]*)</a>(?:(?!</li>).)*<rect class="planned"[^>]*><title>([^<]*)</title>.*?<p>([0-9.]+)% over', page)
        self.assertEqual([name for name, *_ in lines], ["n1"])
        self.assertRegex(lines[0][1], "^[A-Z][a-z]+ [0-9]+ [A-Z][a-z]+ [0-9:]+: planned downtime for [0-9.]+m?s$")
        self.assertTrue(0 < float(lines[0][2]) < 100)
        self.assertNotIn("<svg", run("snapshot", "--format=html", *self.options[1:], f"--recordings={self.folder.name}/none").stdout)

    def test_no_recording(self):
        done = run("report", f"--recordings={self.recordings}")
        self.assertEqual(done.returncode, 2)
        self.assertIn("holter record", done.stderr)

    def test_a_handover_has_what_was_done_on_a_cluster_that_nobody_has_configured(self):
        """Actions are noted under the name that the cluster gives itself."""
        stamp = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        line = stamp + ' user="ada" cluster="{}" command="standby {}" outcome="done"\n'
        os.makedirs(os.path.join(self.folder.name, "holter"))
        self.write("holter/audit.log", line.format("lab", "node1") + line.format("east", "n1"))
        done = run("handover", "--format=json", f"--pacemaker=cib:{CIB}", "--corosync=off", "--haproxy=off",
                   f"--recordings={self.recordings}", env={"XDG_STATE_HOME": self.folder.name})
        handover = json.loads(done.stdout)
        self.assertEqual(handover["cluster"], "lab")
        self.assertEqual([(item["text"], item["by"]) for item in handover["items"] if item["part"] == "action"], [("standby node1 (done)", "ada")])

    def test_handover(self):
        # What comes within half a second is one moment.
        self.record(STATUS, STOPPED, interval="600ms")
        env = {"HOME": self.folder.name}
        done = run("handover", "--format=json", *self.options, env=env)
        self.assertEqual(done.returncode, 0, done.stderr)
        handover = json.loads(done.stdout)
        self.assertEqual(handover["schema"], "holter-handover/1")
        parts = {}
        for item in handover["items"]:
            parts.setdefault(item["part"], []).append(item)
        self.assertTrue(any("vip" in item["subject"] + item["text"] for item in parts["event"]), handover)
        self.assertTrue(any("vip" in item["subject"] + item["text"] for item in parts["left-behind"]), handover)
        page = run("handover", "--format=html", *self.options, env=env).stdout
        titles = ["Open problems", "Manual overrides", "Actions run with holter", "Events"]
        self.assertEqual([title for title in re.findall("<h2>(.*?)</h2>", page) if title != "Missing data"], titles)
        self.assertEqual(page.count("<li>"), len(handover["items"]) + len(handover["not_known"]))
        text = run("handover", *self.options, env=env).stdout
        self.assertIn("\nManual overrides\n", text)

    def test_handover_is_short(self):
        """An incident is a line, and of many the worst are told."""
        def servers(*states):
            rows = "".join(f"web{i},a,{1780000000 + i},{state},1,2,\nweb{i},BACKEND,{1780000000 + i},{state},1,1,\n" for i, state in enumerate(states))
            return f"Name: HAProxy\nnode: a\n\n# pxname,svname,since,status,weight,type,\n{rows}".encode()
        records = [(1, 0, 0, b"host a\n"), (2, 0, 1, b"haproxy haproxy:lb")]
        for number in range(20):
            states = ["DOWN" if i < number else "UP" for i in range(20)]
            records.append((3, number * 60, 1, servers(*states)))
        folder = os.path.join(self.recordings, "local")
        os.makedirs(folder)
        with open(os.path.join(folder, "00000001-20260528T202640Z.rec"), "wb") as file:
            file.write(segment(*records, (6, 1260, 1, b"No route to host"), (9, 1500, 0, b"terminated")))
        self.write("status.xml", STATUS)
        options = [*self.options, "--since=2026-05-28T20:00:00Z"]
        text = run("handover", *options, env={"HOME": self.folder.name, "TZ": "UTC"}).stdout
        happened = text.split("\nEvents\n")[1].split("\n\n")[0].splitlines()
        self.assertEqual(len(happened), 13, text)
        self.assertRegex(happened[-1], r"^  \d+ more: holter events --since=2026-05-28T20:00:00Z$")
        self.assertRegex(text, r"HAProxy on lb did not respond from 2026-05-28 20:47:40 to .*: No route to host")
        items = json.loads(run("handover", "--format=json", *options, env={"HOME": self.folder.name}).stdout)["items"]
        self.assertEqual(len([item for item in items if item["part"] == "event"]), 12 + int(happened[-1].split()[0]))
        self.assertEqual(set(items[0]), {"part", "time", "severity", "subject", "text", "by", "until"})

    def test_a_handover_tells_once_what_happens_again_and_again(self):
        """And what people missed before that is not lost among it."""
        def node(after, state):
            return f"2026-03-02T10:{after // 60:02}:{after % 60:02}+0000 mars pacemaker-controld[8]: notice: Node venus state is now {state}\n"
        began = "2026-03-02T09:{}+0000 {} pacemaker-controld[8]: notice: Result of {} operation for shop on {}: ok\n"
        text = began.format("10:00", "mars", "start", "mars") + began.format("20:00", "mars", "stop", "mars") + began.format("40:00", "mars", "start", "mars")
        os.makedirs(os.path.join(self.recordings, "local", "mars"))
        self.write("rec/local/mars/journal.txt", text + "".join(node(60 * i, "lost") + node(60 * i + 30, "member") for i in range(30)))
        self.write("status.xml", STATUS)
        options = [*self.options, "--since=2026-03-02T09:00:00Z"]
        env = {"HOME": self.folder.name, "TZ": "UTC"}
        happened = run("handover", *options, env=env).stdout.split("\nEvents\n")[1].split("\n\n")[0].splitlines()
        self.assertIn("✗ 2026-03-02 10:29:00  venus was lost, 30 times since 2026-03-02 10:00:00", happened)
        self.assertEqual(len([line for line in happened if "shop down for 20m" in line]), 1, happened)
        items = json.loads(run("handover", "--format=json", *options, env=env).stdout)["items"]
        self.assertEqual(len([item for item in items if item["subject"] == "venus"]), 30)

    def test_handover_tells_what_others_did(self):
        """By the journal, where their lines may be read. What is in two logs is said once, and another cluster's not at all."""
        stamp = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 600))
        line = '{} user="{}" from="10.0.0.9 5 22" cluster="{}" command="{}" outcome="{}"'
        own = line.format(stamp, "ada", "local", "cleanup vip", "begun")
        others = [own, line.format(stamp, "bob", "local", "standby n1", "begun"), line.format(stamp, "bob", "local", "standby n1", "done"),
                  line.format(stamp, "bob", "test", "standby n7", "done")]
        os.makedirs(os.path.join(self.folder.name, "holter"))
        self.write("holter/audit.log", own + "\n")
        self.write("holter/journal-local", f"holter-journal 1\nentry\t{int(time.time() - 900)}000\tdone\t1\t1\tput n2 into standby\tstandby n2\t\t9000\n"
                                           "command\tmeasured\tvip was interrupted for 3.8 s, 4.0 s expected\t0\nby\tada\tn2\n")
        journal = self.write("journal", "\n".join(others) + "\n")
        for name, script in ("journalctl", f'case "$*" in *identifier=holter*) cat {journal} ;; esac'), ("crm_mon", f"cat {self.status}"):
            os.chmod(self.write(name, f"#!/bin/sh\n{script}\n"), 0o755)
        self.write("status.xml", STATUS)
        done = run("handover", "--format=json", *self.options[:3], "--pacemaker=local",
                   env={"PATH": f"{self.folder.name}:/usr/bin:/bin", "XDG_STATE_HOME": self.folder.name})
        actions = [(item["by"], item["text"]) for item in json.loads(done.stdout)["items"] if item["part"] == "action"]
        self.assertCountEqual(actions, [("ada", "cleanup vip (no outcome recorded)"), ("bob", "standby n1 (done)"),
                                        ("ada", "put n2 into standby (done: vip was interrupted for 3.8 s, 4.0 s expected)")], done.stdout)


class Indexed(Service):
    """A long recording gets an index, which changes no result."""

    def setUp(self):
        super().setUp()
        self.recording = os.path.join(self.folder.name, "local")
        os.mkdir(self.recording)
        self.record(down=500)

    def record(self, down, start_s=0, minutes=1000):
        """The file has the same size whenever the server is down."""
        def servers(i):
            rows = "".join(f"web,{name},1779000000,{'DOWN' if i == down else 'UP'},1,{kind},\n"
                           for name, kind in (("a", 2), ("BACKEND", 1)))
            return f"# pxname,svname,since,status,weight,type,\n{rows}".encode()
        path = os.path.join(self.recording, "00000001-20260528T202640Z.rec")
        with open(path, "wb") as file:
            file.write(segment((1, start_s, 0, b"host a\n"), (2, start_s, 1, b"haproxy haproxy:lb"),
                               *((3, start_s + 60 * i, 1, servers(i)) for i in range(minutes)), (9, start_s + 60 * minutes, 0, b"terminated")))

    def report(self, *words, **env):
        done = run("report", self.recording, "--format=json", *words, env={"TZ": "UTC", **env})
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        return done.stdout

    def files(self):
        return {path: os.lstat(path).st_ctime_ns for path in sorted(glob.glob(f"{self.recording}/index-*-????????"))}

    def test_it_is_built_once_for_all_spans_and_commands(self):
        first = self.report()
        files = self.files()
        self.assertEqual([os.stat(path).st_mode & 0o777 for path in files], [0o600] * 4)
        self.assertEqual(json.loads(first)["things"][0]["unplanned_ms"], 60000)
        self.assertEqual(self.report(), first)
        self.report("--since=9h", TZ="JST-9")
        self.assertIn("web down for", run("incident", self.recording).stdout)
        self.assertEqual(self.files(), files)

    def test_a_changed_period_is_rebuilt(self):
        before, files = self.report(), self.files()
        self.record(down=510)
        self.assertNotEqual(self.report(), before)
        self.assertEqual(len(self.files().items() - files.items()), 1)

    def test_settings_that_change_the_diagnosis_have_their_own(self):
        plain, files = self.report(), self.files()
        config = self.write("holter.conf", 'cluster shop { backend = {"web=unused"} }\n')
        self.report(f"--config={config}")
        self.assertEqual((self.report(), len(self.files().items() - files.items()), len(self.files())), (plain, 4, 8))

    def test_the_web_page_diagnoses_with_the_settings_of_its_cluster(self):
        self.recording = os.path.join(self.folder.name, "shop")
        os.mkdir(self.recording)
        start_s = int(time.time()) - BEGIN - 70000
        self.record(down=500, start_s=start_s)
        config = self.write("holter.conf", f'cluster shop {{ pacemaker = "file:{self.folder.name}/status.xml"\n tz = "UTC" }}\n')
        self.serve(f"--recordings={self.folder.name}", sources=[f"--config={config}"])
        wait_until(self.files)
        incident = time.strftime("/?incident=%FT%TZ", time.gmtime(BEGIN + start_s + 500 * 60))
        wait_until(lambda: "web down for" in self.ask(incident)[2])
        self.report(f"--config={config}")
        self.assertEqual(len({path[-8:] for path in self.files()}), 1)

    def test_only_the_period_of_a_damaged_record_is_not_stored(self):
        path, = glob.glob(f"{self.recording}/*.rec")
        whole = segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"status pacemaker"), (3, 0, 1, STATUS.encode()), (3, 30000, 1, b"<crm_mon><nodes></cut>"))
        for data, count in (whole[:-1] + b"x", 1), (whole, 2), (whole, 2):
            with open(path, "wb") as file:
                file.write(data)
            self.assertIn("cannot read Pacemaker", run("events", self.recording).stdout)
            self.assertEqual(len(self.files()), count)

    def test_a_damaged_file_is_rebuilt(self):
        first = self.report()
        path = list(self.files())[1]
        with open(path, "rb") as file:
            whole = file.read()
        for damaged in b"", whole[:20], whole[:-1], whole[:-40] + b"xx" + whole[-38:], whole.replace(b"index 1", b"index 2"):
            with open(path, "wb") as file:
                file.write(damaged)
            self.assertEqual(self.report(), first)
            with open(path, "rb") as file:
                self.assertEqual(file.read(), whole)

    def test_it_is_never_written_through_a_link_and_need_not_be_written(self):
        first = self.report()
        link, blocked, *_ = self.files()
        other = self.write("other", "")
        os.remove(link)
        os.symlink(other, link)
        os.remove(blocked)
        os.mkdir(blocked)
        self.assertEqual((self.report(), os.path.getsize(other)), (first, 0))

    def test_it_belongs_to_the_owner_of_the_recording(self):
        if os.geteuid() != 0:
            self.skipTest("only root can give a directory away")
        os.chown(self.recording, 65534, 65534)
        self.report()
        self.assertEqual({os.stat(path).st_uid for path in self.files()}, {65534})

    def test_a_terminal_shows_the_progress(self):
        self.record(down=500, minutes=2000)
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, theirs)
        subprocess.run(holter_argv("report", self.recording), stdout=subprocess.DEVNULL, stderr=theirs, timeout=DEADLINE, check=True)
        os.write(theirs, b"$")
        shown = b""
        while not shown.endswith(b"$"):
            shown += os.read(ours, 4096)
        self.assertRegex(shown, rb"indexing the recording \[#{15} {15}\] 50%.*\r +\r\$")

    def test_the_recorder_builds_it_and_may_be_killed(self):
        self.record(down=500, start_s=int(time.time()) - BEGIN - 2 * 86400)
        source = "--pacemaker=file:" + self.write("status.xml", STATUS)
        with subprocess.Popen(holter_argv("record", source, f"--recordings={self.folder.name}"), stderr=subprocess.DEVNULL) as recorder:
            try:
                wait_until(lambda: any(int(path.split("-")[-2]) > time.time() - 86400 for path in self.files()), process=recorder)
            finally:
                recorder.kill()
        files = list(self.files().items())
        self.assertGreaterEqual(len(files), 4)
        web, = (thing for thing in json.loads(self.report())["things"] if thing["name"] == "web")
        self.assertEqual((web["unplanned_ms"], list(self.files().items())[:3]), (60000, files[:3]))


if __name__ == "__main__":
    main()
