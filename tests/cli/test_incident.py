#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter incident: what went wrong, for how long, why, and what is still open, from the logs and inputs of an invented cluster."""

import json
import os
import re
import time

import cli_case
from test_event_causes import log, raw
from test_events import Told, cib, operation
from test_replay import BEGIN, segment


class Incident(Told):
    def tell(self, *words, **logs):
        for node, text in logs.items():
            self.put(f"{node}/journal.txt", text)
        return self.ask(*words)

    def ask(self, *words, status=0):
        done = cli_case.run("incident", *words, self.folder.name, env={"TZ": "UTC"})
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout if status == 0 else done.stderr

    def found(self, **logs):
        return json.loads(self.tell("--format=json", **logs))["incidents"]

    # The two servers of a backend, as a recorder writes them down.
    ROWS = "# pxname,svname,since,check_status,status,weight,act,bck,type\nweb,a,1,L7OK,{0},1,1,0,2\nweb,b,1,L7OK,{0},1,1,0,2\nweb,BACKEND,1,,{0},2,2,0,1\n"

    def record(self, records):
        """Each with its kind, the seconds after the beginning, its source and its text."""
        with open(os.path.join(self.folder.name, time.strftime("00000001-%Y%m%dT%H%M%SZ.rec", time.gmtime(BEGIN))), "wb") as out:
            out.write(segment(*((*record[:3], record[3].encode()) for record in records)))

    # A machine stands still, is fenced, and comes back; what ran there runs elsewhere.
    PAUSED = {
        "mars": log("mars", (60, "Node venus state is now lost"), (64, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                    (65, "Result of start operation for shop on mars: ok"), (90, "Node venus state is now member")),
        "venus": log("venus", (30, "Result of start operation for shop on venus: ok"),
                     (70, "corosync: [MAIN  ] Corosync main process was not scheduled for 15230.4 ms (threshold is 2400 ms).")),
    }

    def test_a_list(self):
        incident, = self.found(**self.PAUSED)
        self.assertEqual(incident["what"], "venus was lost (it was paused for 15s)")
        self.assertEqual([(missed["name"], missed["ms"]) for missed in incident["missed"]], [("shop", 5000)])
        self.assertEqual((incident["over"], incident["planned"]), (True, False))
        self.assertIn("not scheduled for 15230.4 ms", incident["why"][0]["line"])
        self.assertEqual((incident["why"][0]["source"], incident["why"][0]["number"]), ("venus/journal.txt", 2))
        self.assertRegex(self.ask(), r"2026-03-02 10:01:00  30s: venus was lost and fenced; shop down for at most 25s \(it was paused for 15s\)\n")

    def test_the_first_change_since_a_time(self):
        """It shows in comparison with the last input before that."""
        shop = '<primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"/>'
        ran, stopped, moved = operation("shop", "start", 5, 1), operation("shop", "stop", 901, 2), operation("shop", "start", 1000, 1)
        ban = '<rsc_location id="cli-ban-shop" rsc="shop" node="mars" score="-INFINITY"/>'
        for number, after, mars, venus, left in ((1, 10, ran, "", ""), (2, 900, ran, "", ban), (3, 1500, stopped, moved, ban)):
            text = cib(after, epoch=min(number, 2), nodes=[("mars", "true", mars), ("venus", "true", venus)]).replace('expected="', 'join="member" expected="')
            text = text.replace("<resources/><constraints/>", f"<resources>{shop}</resources><constraints>{left}</constraints>")
            self.put(f"pe-input-{number}.bz2", text)
        for node in "mars", "venus":
            self.put(f"{node}/journal.txt", log(node, (1, "hello"), (1500, "hello")))
        incident, = json.loads(self.ask("--since=2026-03-02T10:10:00Z", "--format=json"))["incidents"]
        self.assertIn("constraint cli-ban-shop added", incident["what"])

    def test_a_central_log(self):
        """It has the lines of all nodes, so that nobody's logs are missing."""
        self.put("pe-input-1.bz2", cib(5, nodes=[("mars", "true", ""), ("venus", "true", "")]))
        self.put("messages", log("venus", (10, "hello")) + log("mars", (20, "hello")) + log("venus", (30, "hello")) + log("mars", (40, "hello")))
        done = cli_case.run("events", "--format=json", self.folder.name)
        covered = {cover["node"]: (cover["from"][14:19], cover["to"][14:19]) for cover in json.loads(done.stdout)["covered"] if cover["node"]}
        self.assertEqual(covered["venus"], ("00:10", "00:30"))
        self.assertNotIn("no logs", done.stdout)

    def test_a_page(self):
        """A few sentences, and behind them what somebody wants to know who was not there."""
        page = self.tell("10:01", **self.PAUSED)
        self.assertIn("venus was lost (it was paused for 15s). Impact: shop down for at most 25s. "
                      "Resolved after 30s. Effects: fenced after 4s; ", page)
        parts = dict(part.split("\n", 1) for part in page.split("\n\n")[2:])
        self.assertRegex(parts["Impact"], r"10:01:00  shop down for at most 25s, until 10:01:05")
        self.assertRegex(parts["What happened"], r"10:01:00  venus was lost")
        self.assertRegex(parts["Cluster actions"], r"10:01:04  venus was fenced")
        self.assertIn("venus/journal.txt:2\n", parts["Evidence"])

    def test_who_did_it(self):
        sudo = "sudo:      ada : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/systemctl stop corosync"
        incident, = self.found(mars=log("mars", (60, "Node venus state is now lost")), venus=raw("venus", (58, sudo)))
        self.assertEqual([(why["user"], why["text"]) for why in incident["why"]], [("ada", "/usr/bin/systemctl stop corosync")])
        self.assertFalse(incident["over"])
        page = self.ask("10:01")
        self.assertIn("possible cause: ada on venus: /usr/bin/systemctl stop corosync", page)
        self.assertIn("Still ongoing when the data ends", page)

    def blamed(self, *lines):
        incident, = self.found(mars=log("mars", (60, "Node venus state is now lost")), venus=raw("venus", *enumerate(lines, 50)))
        return [(why["user"], why["text"]) for why in incident["why"]]

    def test_holters_own_action_is_named(self):
        audit = 'holter[9]: 2026-12-14T09:22:47Z user="ada" from="192.0.2.1 4 22" cluster="lab" command="pacemaker-stop venus" '
        self.assertEqual(self.blamed(audit + 'step="systemctl stop pacemaker" outcome="begun"'), [("ada", "holter pacemaker-stop venus")])
        self.assertEqual(self.blamed(audit + 'outcome="refused: no"'), [])
        self.assertEqual(self.blamed("holter[9]: ada : USER=root ; COMMAND=systemctl stop pacemaker"), [("ada", "systemctl stop pacemaker")])

    def test_holters_readings_and_records_are_not_blamed(self):
        commands = ("/bin/holter doctor", "/bin/holter", 'cibadmin --modify --xpath=/cib/status --xml-text=<status holter-lock="1.2/0/ada@venus/move"/>',
                    'cibadmin --create --scope=crm_config --xml-text=<cluster_property_set id="holter-job"/>')
        for route in "sudo: ada : PWD=/root ; USER=root ; COMMAND=", "holter[9]: ada : USER=root ; COMMAND=", "cibadmin: Invoked: ":
            self.assertEqual(self.blamed(*(route + command for command in commands)), [], route)

    def test_no_reason_is_told_where_no_log_has_one(self):
        page = self.tell("10:01", mars=log("mars", (60, "Node venus state is now lost"), (90, "Node venus state is now member")), venus="")
        self.assertIn("venus was lost; cause not found in the available logs. No known downtime.", page)
        self.assertIn("holter events", page.split("Open items")[1])

    def test_a_failure_has_the_sign_of_its_problem(self):
        """Scripts get a warning."""
        incident, = self.found(mars=log("mars", (10, "Result of start operation for shop on mars: ok"),
                                        (60, "Result of monitor operation for shop on mars: error (Unknown state.)"),
                                        (61, "Result of stop operation for shop on mars: ok"),
                                        (62, "Result of start operation for shop on mars: ok")))
        self.assertEqual(incident["severity"], "warning")
        self.assertRegex(self.ask(), "✗ 2026-03-02 10:01:00 .*monitor of shop failed")
        self.assertIn("✗ 10:01:00  monitor of shop failed", self.ask("10:01"))

    def test_a_start_that_fails_says_why_a_resource_has_ended(self):
        page = self.tell("10:01", mars=log("mars", (10, "Result of start operation for shop on mars: ok"),
                                           (60, "Result of monitor operation for shop on mars: not running"),
                                           (61, "Result of stop operation for shop on mars: ok"),
                                           (62, "Result of start operation for shop on mars: error (licence expired)")))
        self.assertIn("possible cause: start of shop failed on mars: error (licence expired).", page)
        self.assertIn("Effects: shop failed to start on mars.", page)
        self.assertNotIn("cause unknown", page)

    def test_an_order_is_the_cause_for_the_resource_that_waits(self):
        """Although another change came later in the same second."""
        def change(section, element, version):
            return [(10, f"pacemaker-based: ++ /cib/configuration/{section}:  {element}"),
                    (10, f"pacemaker-based: Completed cib_create operation for section {section}: OK (rc=0, origin=mars/cibadmin/2, version={version})")]
        incident, = self.found(mars=log("mars", *change("constraints", '<rsc_order id="after-index" first="index" then="shop"/>', "0.5.0"),
                                        *change("resources", '<primitive id="backup" class="ocf" type="Dummy"/>', "0.6.0"),
                                        (11, "Result of stop operation for shop on mars: ok"), (63, "Result of start operation for shop on mars: ok")))
        self.assertIn("constraint after-index added", incident["what"])

    def test_work_of_a_person_is_no_incident(self):
        """But where people missed something for long, it is."""
        changed = ('++ /cib/configuration/constraints:  <rsc_location id="cli-ban-shop" rsc="shop" node="mars"/>',
                   "Completed cib_modify operation for section constraints: OK (rc=0, origin=mars/crm_resource/1, version=0.5.0)")
        moved = {"mars": log("mars", *((10, f"pacemaker-based: {line}") for line in changed), (11, "Result of stop operation for shop on mars: ok"))}
        self.assertEqual(self.found(**moved, venus=log("venus", (13, "Result of start operation for shop on venus: ok"))), [])
        incident, = self.found(**moved, venus=log("venus", (63, "Result of start operation for shop on venus: ok")))
        self.assertEqual((incident["planned"], incident["missed"][0]["ms"]), (True, 52000))

    def test_what_haproxy_counts(self):
        down = 'haproxy: Server {} is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 0ms. 0 active'
        up = "haproxy: Server {} is UP, reason: Layer7 check passed, code: 200, check duration: 1ms. 1 active"
        incident, = self.found(mars=raw("mars", (10, down.format("web/a")), (12, down.format("web/b")), (12, "haproxy: backend web has no server available!"),
                                        (46, up.format("web/b")), (50, up.format("web/a"))))
        self.assertEqual([(missed["name"], missed["kind"], missed["ms"]) for missed in incident["missed"]], [("web", "backend", 34000)])
        self.assertEqual(incident["to"], "2026-03-02T10:00:50Z")

    def test_a_service_that_another_haproxy_serves(self):
        """Only one of two has lost its servers."""
        begin, source, document, mark = 1, 2, 3, 4
        records = [(begin, 0, 0, "host mars\n"), (source, 0, 1, "haproxy haproxy:mars"), (source, 0, 2, "haproxy haproxy:venus"),
                   (document, 0, 1, self.ROWS.format("UP")), (document, 0, 2, self.ROWS.format("UP")), (document, 300, 1, self.ROWS.format("DOWN")),
                   (document, 600, 1, self.ROWS.format("UP")), (document, 1000, 1, self.ROWS.format("DOWN")), (document, 1000, 2, self.ROWS.format("DOWN")),
                   (document, 1060, 1, self.ROWS.format("UP")), (document, 1090, 2, self.ROWS.format("UP")), *((mark, 60 * i, 0, "") for i in range(1, 25))]
        self.record(sorted(records, key=lambda record: record[1]))
        incidents = json.loads(self.ask("--format=json"))["incidents"]
        self.assertEqual([missed["ms"] // 1000 for incident in incidents for missed in incident["missed"]], [60])
        done = cli_case.run("report", self.folder.name, "--format=json", "--since=2026-01-01T00:00:00Z")
        web, = [thing for thing in json.loads(done.stdout)["things"] if thing["kind"] == "service"]
        self.assertEqual([one["ms"] // 1000 for one in web["interruptions"]], [60])

    def test_an_outage_lasts_as_long_as_its_recorder_goes_on(self):
        """Nothing changes any more, and only its marks are written."""
        begin, source, document, mark = 1, 2, 3, 4
        self.record([(begin, 0, 0, "host mars\n"), (source, 0, 1, "haproxy haproxy:mars"), (document, 0, 1, self.ROWS.format("UP")),
                     *((mark, 60 * i, 0, "") for i in range(1, 5)), (document, 300, 1, self.ROWS.format("DOWN")),
                     *((mark, 60 * i, 0, "") for i in range(6, 66))])
        self.assertIn("ongoing: web down for about 1h: 2 servers in web down", self.ask())

    def test_a_recorder_whose_clock_is_set_back(self):
        """What it saw an hour ahead of time is not later than what it saw after that."""
        begin, source, document, mark, clock = 1, 2, 3, 4, 5
        self.record([(begin, 3600, 0, "host mars\n"), (source, 3600, 1, "haproxy haproxy:mars"), (document, 3600, 1, self.ROWS.format("UP")),
                     (document, 3610, 1, self.ROWS.format("DOWN")), (clock, 20, 0, "-3600000"), (document, 30, 1, self.ROWS.format("UP")),
                     *((mark, 60 * i, 0, "") for i in range(1, 20))])
        incident, = json.loads(self.ask("--format=json"))["incidents"]
        self.assertEqual(([missed["ms"] for missed in incident["missed"]], incident["over"]), ([20000], True))

    def test_what_failed_for_people(self):
        """A recording of HAProxy alone: its two servers are down for 40 s, and what it counted is told to the minute."""
        begin, source, document, mark, numbers = 1, 2, 3, 4, 8
        traffic = "proxies 300000 stot req_tot\n3 {0} {0}\n"
        records = [(begin, 0, 0, "host mars\n"), (source, 0, 1, "haproxy haproxy:mars"), (document, 0, 1, self.ROWS.format("UP"))]
        records += [(numbers, 300 * i, 1, traffic.format(6000)) for i in range(1, 12)]
        records += [(document, 3400, 1, self.ROWS.format("DOWN")), (numbers, 3430, 1, "errors 60000 hrsp_5xx econ\n3 400 12\n"),
                    (document, 3440, 1, self.ROWS.format("UP")), (numbers, 3490, 1, "errors 60000 hrsp_5xx econ\n3 12\n"),
                    (numbers, 3600, 1, traffic.format(2500)), (numbers, 3700, 1, "errors 60000 hrsp_5xx\n3 5\n")]
        records += [(mark, 60 * i, 0, "") for i in range(1, 70)]
        self.record(sorted(records, key=lambda record: record[1]))
        down = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(BEGIN + 3400))
        page = self.ask(down)
        self.assertIn("Impact: web down for 35s to 45s; 412 requests failed.", page)
        self.assertIn("web: 412 requests failed, about 3500 fewer sessions than usual, according to HAProxy", page)
        failed, = json.loads(self.ask(down, "--format=json"))["incidents"][0]["failed"]
        self.assertEqual(failed, {"name": "web", "what": "requests", "count": 412, "fewer_sessions": 3500})

    def test_the_end_of_an_archive_says_what_is_open(self):
        left = '<rsc_location id="cli-ban-shop-on-mars" rsc="shop" role="Started" node="mars" score="-INFINITY"/>'
        shop = '<primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"/>'
        text = cib(95, nodes=[("mars", "true", ""), ("venus", "true", operation("shop", "start", 65, 9))])
        self.put("mars/pengine/pe-input-1.bz2", text.replace("<resources/><constraints/>", f"<resources>{shop}</resources><constraints>{left}</constraints>"))
        page = self.tell("10:01", **self.PAUSED)
        self.assertRegex(page.split("Open items")[1], r"shop.*\n.*(crm_resource|holter do|pcs)")

    def test_a_fault_that_began_later_is_not_open(self):
        mail = '<primitive id="mail" class="ocf" provider="heartbeat" type="Dummy"/>'
        for failed_s, is_listed in (100, True), (1100, False):
            text = cib(1200, nodes=[("mars", "true", operation("mail", "start", failed_s, 9, result=1)), ("venus", "true", "")],
                       properties='<nvpair id="f" name="stonith-enabled" value="false"/>')
            text = text.replace("<resources/>", f"<resources>{mail}</resources>").replace(' expected=', ' join="member" expected=')
            self.put("mars/pengine/pe-input-1.bz2", text)
            items = self.tell("10:01", **self.PAUSED).split("Open items")[1]
            self.assertEqual("mail" in items, is_listed, items)

    def test_hostile_lines_stay_text(self):
        evil = "Out of memory: Killed process 812 (</li><script>x</script>`](http://e.example)\x1b[31m) total"
        logs = {"mars": log("mars", (60, "Node venus state is now lost")), "venus": raw("venus", (58, f"kernel: {evil}"))}
        self.assertNotIn("\x1b", self.tell("10:01", **logs))
        self.assertNotIn("<script", self.ask("10:01", "--format=html"))
        told = [line for line in self.ask("10:01", "--format=markdown").splitlines() if "<script" in line]
        self.assertTrue(told)
        for line in told:
            self.assertNotIn("<", re.sub(r"(?<!`)(`+)(?!`).*?(?<!`)\1(?!`)", "", line))

    def test_forms(self):
        self.tell(**self.PAUSED)
        self.assertIn("## What happened\n\n- 10:01:00 venus was lost", self.ask("10:01", "--format=markdown"))
        self.assertIn("<h2>What happened</h2>", self.ask("10:01", "--format=html"))
        document = json.loads(self.ask("10:01", "--format=json"))
        self.assertEqual(document["schema"], "holter-incidents/1")
        self.assertIn("fenced", [event["kind"] for event in document["incidents"][0]["events"]])

    def test_wrong_words(self):
        self.tell(**self.PAUSED)
        self.assertIn("no incident at 2026-03-02 08:00:00", self.ask("08:00", status=1))
        self.assertIn("nonsense", self.ask("nonsense", status=1))

    def test_a_stop_that_fails_leads_to_fencing(self):
        """Both failures are told, and what is missing at the end."""
        fenced = "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"
        page = self.tell("10:01", mars=log("mars", (64, "Node venus state is now lost"), (64.1, fenced), (90, "Node venus state is now member")),
                         venus=log("venus", (60, "Result of monitor operation for shop on venus: error (no answer)"),
                                   (61, "Result of stop operation for shop on venus: error (it does not end)")))
        self.assertRegex(page, r"10:01:00  monitor of shop failed on venus: error \(no answer\)\n.*10:01:01  stop of shop failed on venus: error \(it")
        self.assertIn("shop had not recovered when the logs end", page)

    def move_that_cannot_stop(self, lost_s, fenced_s):
        """The lines of the list. The stop fails at 90s."""
        move = '++ /cib/configuration/constraints:  <rsc_location id="cli-prefer-shop" rsc="shop" node="mars"/>'
        mars = log("mars", (60, f"pacemaker-based: {move}"),
                   (60, "pacemaker-based: Completed cib_modify operation for section constraints: OK (rc=0, origin=mars/crm_resource/1, version=0.5.0)"),
                   (lost_s, "Node venus state is now lost"), (fenced_s, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   (fenced_s + 1, "Result of start operation for shop on mars: ok"), (fenced_s + 9, "Node venus state is now member"))
        venus = log("venus", (30, "Result of start operation for shop on venus: ok"), (60.2, "Requesting local execution of stop operation for shop on venus"),
                    (90, "Result of stop operation for shop on venus: error (it is busy)"))
        return re.findall(r"(?m)^. 2026-.*", self.tell(mars=mars, venus=venus))

    def test_a_move_that_gets_its_node_fenced_is_one_incident(self):
        """The loss can be dated before the failure, and the device can confirm long after it."""
        for lost_s, fenced_s in (89.9, 97), (95, 97), (95, 125):
            line, = self.move_that_cannot_stop(lost_s, fenced_s)
            self.assertRegex(line, "cli-prefer-shop .*; shop failed to stop on venus; venus fenced after")
            self.assertIn("shop failed to stop on venus; venus fenced after", self.ask("10:01:40").splitlines()[2])

    def test_a_stop_that_fails_on_a_lost_node_is_not_why_it_was_lost(self):
        self.assertIn("venus was lost and fenced", " ".join(self.move_that_cannot_stop(80, 94)))

    def crash(self, resource, noticed_s):
        """The only server of wiki is down from 60s to 70s."""
        proxy = raw("mars", (60, "haproxy: Server wiki/vip is DOWN, reason: Layer4 connection problem, check duration: 1ms. 0 active"),
                    (60.1, "haproxy: backend wiki has no server available!"), (70, "haproxy: Server wiki/vip is UP, reason: Layer4 check passed"))
        return self.found(mars=proxy, venus=log("venus", (noticed_s, f"Result of monitor operation for {resource} on venus: not running"),
                                                (66, f"Result of stop operation for {resource} on venus: ok"),
                                                (68, f"Result of start operation for {resource} on venus: ok")))

    def test_a_crash_and_the_outage_of_its_backend_are_one_incident(self):
        for noticed_s in 58, 65:
            incident, = self.crash("wiki-apache", noticed_s)
            self.assertEqual([missed["name"] for missed in incident["missed"]], ["wiki", "wiki-apache"])
        for other in "shop-apache", "wikipedia":
            self.assertEqual(len(self.crash(other, 65)), 2)

    def test_an_haproxy_that_starts_after_its_nodes_return_shortens_no_outage(self):
        def down(at):
            return [(at, "haproxy: Server web/a is DOWN, reason: Layer4 timeout, check duration: 1ms. 0 active"),
                    (at, "haproxy: backend web has no server available!"), (120, "haproxy: Server web/a is UP, reason: Layer4 check passed")]

        def lost_s(*membership):
            found = self.found(mars=raw("mars", *down(60)) + log("mars", *membership), venus=raw("venus", *down(110)))
            return [missed["ms"] // 1000 for incident in found for missed in incident["missed"] if missed["name"] == "web"]
        self.assertEqual(lost_s((90, "Node venus state is now lost"), (100, "Node venus state is now member")), [60])
        self.assertEqual(lost_s(), [10])

    def test_a_cluster_that_tells_nothing_is_not_well(self):
        """Without --recordings, holter would fall back to this host's own, in /var/lib/holter."""
        done = cli_case.run("incident", "--pacemaker=local", "--corosync=off", "--haproxy=off", f"--recordings={self.folder.name}",
                            env={"PATH": self.folder.name, "HOME": self.folder.name})
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertIn("Incidents\n  Unknown; see below.\n\nMissing data\n", done.stdout)

    def test_a_time_as_the_list_has_it(self):
        self.tell(**self.PAUSED)
        time = re.search(r"(2026-\S+) (\S+)  30s", self.ask()).groups()
        self.assertIn("Impact: shop", self.ask(*time))
        self.assertIn("Impact: shop", self.ask(" ".join(time)))

    def test_pacemaker_that_stays_down_and_a_node_that_nobody_can_fence(self):
        page = self.tell("10:01", mars=log("mars", (60, "Node venus state is now lost"), (64, "Node venus state is now member"),
                                           (65, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK")),
                         venus=log("venus", (65, "We were allegedly just fenced by mars for mars!"), (66, "pacemakerd: Shutting down Pacemaker"),
                                   (67, "pacemakerd: Shutting down and staying down after fatal error")))
        self.assertIn("Still ongoing when the data ends", page)
        self.assertRegex(page.split("Open items")[1], r"venus: Pacemaker will stay down .*\n +ssh venus systemctl start pacemaker\n")
        page = self.tell("10:01", venus="", mars=log("mars", (60, "Node venus state is now lost"),
                                                     (61, "No devices found in cluster to fence venus, giving up")))
        self.assertRegex(page.split("Open items")[1], r"venus: no fence device can fence it\n +stonith_admin --list=venus\n")

    def test_a_database_that_nobody_can_write_to(self):
        """It failed first, and so its demotion is not the first that is told of it; nor was the other copy ever promoted."""
        mars = log("mars", (10, "Result of monitor operation for db on mars: error"), (12, "Result of demote operation for db on mars: ok"),
                   (13, "Result of stop operation for db on mars: ok"), (14, "Result of start operation for db on mars: ok"))
        venus = log("venus", (20, "Result of promote operation for db on venus: error (it is behind)"), (21, "Result of demote operation for db on venus: ok"))
        incident, = self.found(mars=mars, venus=venus)
        self.assertEqual([(missed["name"], missed["kind"], missed["to"]) for missed in incident["missed"] if missed["kind"] == "promoted"],
                         [("db", "promoted", None)])
        self.assertFalse(incident["over"])
        incident, = self.found(mars=mars, venus=log("venus", (20, "Result of promote operation for db on venus: ok")))
        self.assertIn(("db", 8000), [(missed["name"], missed["ms"]) for missed in incident["missed"]])

    def test_a_room_without_power(self):
        """No node is left that could tell of the others; but one that had left the cluster before is no loss."""
        def node(name, *before):
            shop = f"Result of start operation for shop-{name} on {name}: ok"
            return log(name, (1, shop), *before) + raw(name, (50, "CRON[7]: (root) CMD (true)"), (1800, "kernel: Linux version 6.1.0")) + \
                log(name, (1830, "pacemakerd: Starting Pacemaker 2.1.5"), (1860, shop))
        incident, = self.found(mars=node("mars"), venus=node("venus"))
        self.assertEqual(incident["what"], "mars was lost (it went down without logging a shutdown), as was venus")
        self.assertEqual([(missed["name"], missed["ms"]) for missed in incident["missed"]], [("shop-mars", 1810000), ("shop-venus", 1810000)])
        left = (10, "pacemakerd: Shutting down Pacemaker"), (11, "Result of stop operation for shop-venus on venus: ok")
        lost = [incident["what"] for incident in self.found(mars=node("mars"), venus=node("venus", *left).replace("T10:00:50", "T10:29:50"))
                if not incident["planned"]]
        self.assertEqual(lost, ["mars was lost (it went down without logging a shutdown)"])

    def test_a_lost_node_is_not_lost_again_when_it_boots(self):
        """Its log has no kernel lines, and corosync is the first to write."""
        shop = "Result of start operation for shop on {}: ok"
        mars = log("mars", (200, "Node venus state is now lost"), (205, shop.format("mars")), (402, "Node venus state is now member"))
        venus = log("venus", (1, shop.format("venus")), (400, "corosync: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up"),
                    (401, "pacemakerd: Starting Pacemaker 2.1.5"))
        incident, = self.found(mars=mars, venus=venus)
        self.assertEqual([(missed["name"], missed["ms"]) for missed in incident["missed"]], [("shop", 5000)])
        self.assertTrue(incident["over"])
        self.assertEqual(cli_case.run("events", self.folder.name).stdout.count("venus was lost"), 1)

    def test_a_command_for_all_nodes(self):
        """It is typed on one of them, and what stops on each is of that node's story."""
        def node(name, *before):
            shop = f"Result of {{}} operation for shop-{name} on {name}: ok"
            return log(name, (1, shop.format("start"))) + raw(name, *before) + log(
                name, (60, "pacemakerd: Shutting down Pacemaker"), (62, shop.format("stop")), (600, "pacemakerd: Starting Pacemaker 2.1.5"),
                (620, shop.format("start")))
        sudo = "sudo:      ada : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/pcs cluster stop --all"
        for typed in "mars", "venus":
            incident, = self.found(**{name: node(name, *([(59, sudo)] if name == typed else [])) for name in ("mars", "venus")})
            self.assertEqual(([why["user"] for why in incident["why"]], incident["planned"]), (["ada"], True))
        stops = {event["node"]: event for event in self.events() if event["kind"] == "stop"}
        begins = {event["id"]: event["node"] for event in self.events()}
        self.assertEqual({name: begins[stop["story"]] for name, stop in stops.items()}, {"mars": "mars", "venus": "venus"})

    def test_a_command_for_all_of_something_else(self):
        sudo = "sudo:      ada : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/drbdadm adjust --all"
        incident, = self.found(mars=raw("mars", (50, sudo)) + log("mars", (65, "Node venus state is now lost")))
        self.assertEqual(incident["why"], [])

    def test_pacemakerd_alone_starts_anew(self):
        """Its daemons ran on, and so did the machine."""
        shop = "Result of start operation for shop on mars: ok"
        self.assertEqual(self.found(mars=log("mars", (1, shop), (300, "pacemakerd: Starting Pacemaker 2.1.5"),
                                             (300.1, "pacemakerd: Tracking existing pacemaker-based process (pid=812)"),
                                             (300.1, "pacemakerd: Tracking existing pacemaker-controld process (pid=817)"))), [])

    def test_a_node_that_takes_long_to_stop(self):
        """It says so when it begins and when it is done; only the first word has changed since 1.1."""
        for said in "Shutting", "Shuting":
            mars = log("mars", (60, f"pacemakerd: {said} down Pacemaker"), (1262, "Result of stop operation for shop on mars: ok"),
                       (1264, "pacemakerd: Shutdown complete"), (1500, "pacemakerd: Starting Pacemaker 2.1.5"))
            venus = log("venus", (1265, "Node mars state is now lost"), (1268, "Result of start operation for shop on venus: ok"))
            self.assertEqual(self.found(mars=mars, venus=venus), [])

    def test_a_first_start_is_no_loss(self):
        """Two logs have it, and in one something else comes before it."""
        start = "pacemakerd: Starting Pacemaker 2.1.5"
        self.put("mars/pacemaker.log", log("mars", (1.1, "pacemakerd: Detected an active 'corosync' cluster"), (1.3, start)))
        self.assertEqual(self.found(mars=log("mars", (1, start), (9, "Result of start operation for shop on mars: ok"))), [])

    def test_one_reason_is_told_once(self):
        """Of two lines that mean the same the incident has the one of its event."""
        venus = raw("venus", (59, "kernel: corosync[812]: segfault at 8 ip 00007f error 4"),
                    (59.1, "systemd[1]: corosync.service: Main process exited, code=killed, status=11/SEGV"))
        incident, = self.found(mars=log("mars", (60, "Node venus state is now lost")), venus=venus)
        self.assertEqual(incident["what"], "venus was lost (corosync.service was killed by signal 11/SEGV)")
        self.assertEqual([why["text"] for why in incident["why"]], ["corosync.service was killed by signal 11/SEGV"])

    def test_a_demotion_that_fails(self):
        """From when it began nobody can rely on what was promoted, also where the log begins with it."""
        before = (1, "Result of start operation for db on mars: ok"), (2, "Result of promote operation for db on mars: ok")
        for first in before, ():
            incident, = self.found(mars=log("mars", *first, (10, "Requesting local execution of demote operation for db on mars"),
                                            (610, "Result of demote operation for db on mars: Timed Out after 10m"),
                                            (615, "Result of stop operation for db on mars: ok"),
                                            (618, "Result of start operation for db on mars: ok"), (619, "Result of promote operation for db on mars: ok")))
            self.assertEqual([(missed["kind"], missed["ms"]) for missed in incident["missed"]], [("resource", 3000), ("promoted", 609000)])

    def test_a_resource_that_is_called_like_a_node(self):
        """Only the connection to a remote node is used by nobody: a member of the cluster needs none, and nothing connects the node that it is on."""
        stop = "Result of stop operation for venus on {}: ok"
        mars = log("mars", (20, stop.format("mars")), (60, "Node venus state is now lost"), (90, "Node venus state is now member"))
        self.assertNotIn(" down for", self.tell(mars=mars, venus=log("venus", (5, "hello"), (95, "hello"))))
        self.assertIn("; venus down for", self.tell(mars=mars, venus=log("venus", (10, stop.format("venus")), (95, "hello"))))
        self.put("mars/pe-input-1.bz2", cib(5, nodes=[("mars", "true", ""), ("venus", "true", "")]))
        self.assertIn("; venus down for", self.tell(venus=log("venus", (5, "hello"), (95, "hello"))))
        self.put("mars/pe-input-1.bz2", cib(5, nodes=[("mars", "true", ""), ("venus", "true", "")]).replace('id="2"', 'id="venus"'))
        self.assertNotIn(" down for", self.tell(mars=log("mars", (20, stop.format("mars")), (95, "hello"))))

    def test_why_something_ended_by_itself(self):
        killed = "kernel: Out of memory: Killed process 2211 (mysqld) total-vm:18883300kB"
        ended = "systemd[1]: db.service: Main process exited, code=killed, status=9/KILL"
        incident, = self.found(mars=raw("mars", (10, killed), (10.1, ended)) + log("mars", (20, "Result of monitor operation for db on mars: not running")))
        self.assertRegex(incident["what"], r"db was found stopped on mars \(out of memory: the kernel killed mysqld\)")
        self.assertEqual([why["line"].split(" mars ")[1] for why in incident["why"]], [killed])

    def test_a_command_of_a_person_is_the_reason(self):
        """It was typed on another node, and the journal has no changes of the configuration."""
        sudo = "sudo: ada : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/pcs node standby {}"
        moved = {"mars": log("mars", (4, "Requesting local execution of start operation for shop on mars"),
                             (50, "Result of start operation for shop on mars: ok")),
                 "venus": log("venus", (3, "Result of stop operation for shop on venus: ok"))}
        for node, users in ("venus", ["ada"]), ("pluto", []):
            incident, = self.found(jupiter=raw("jupiter", (1, sudo.format(node))), **moved)
            self.assertEqual(([why["user"] for why in incident["why"]], incident["planned"]), (users, users != []))

    def test_what_stops_twice_is_one_thing(self):
        page = self.tell("10:00:10", mars=log("mars", (10, "Result of monitor operation for db on mars: error"),
                                              (11, "Result of stop operation for db on mars: ok"),
                                              (12, "Result of start operation for db on mars: error"), (13, "Result of stop operation for db on mars: ok")))
        self.assertIn("db stopped on mars (2 times)\n", page)

    def test_a_probe_that_fails_is_no_sign_that_something_ran_there(self):
        """It hides no outage, and is none."""
        probe = log("pluto", (120, "Result of probe operation for shop on pluto: not installed"))
        venus = log("venus", (90, "Result of start operation for shop on venus: ok"))
        mars = log("mars", (1, "Result of start operation for shop on mars: ok"), (60, "Result of monitor operation for shop on mars: error"),
                   (61, "Result of stop operation for shop on mars: ok"))
        incidents = self.found(mars=mars, venus=venus, pluto=probe)
        self.assertEqual([(missed["name"], missed["ms"]) for incident in incidents for missed in incident["missed"]], [("shop", 30000)])
        incidents = self.found(mars="", venus=venus, pluto=probe.replace("10:02:00", "10:00:20"))
        self.assertEqual([incident["missed"] for incident in incidents], [[]])

    def test_the_last_server_of_a_backend(self):
        """HAProxy quotes the backend where it writes to the journal itself."""
        down, up = "haproxy: [WARNING]  (12) : Server web/a is DOWN, reason: Layer4 timeout, check duration: 1ms. 0 active", \
            "haproxy: Server web/a is UP, reason: Layer4 check passed"
        for said in "haproxy: backend web has no server available!", "haproxy: [ALERT]    (12) : backend 'web' has no server available!":
            incident, = self.found(mars=raw("mars", (10, down), (10.1, said), (70, up)))
            self.assertEqual(([(missed["name"], missed["ms"]) for missed in incident["missed"]], incident["over"]), ([("web", 59900)], True))
            self.assertRegex(incident["what"], "^server web/a down for 1m")

    def test_a_backend_that_is_down_again_within_a_minute(self):
        """HAProxy does not say that a backend is back, only that its server is."""
        down, up = "haproxy: Server web/a is DOWN, reason: Layer4 timeout, check duration: 1ms. 0 active", \
            "haproxy: Server web/a is UP, reason: Layer4 check passed"
        gone = "haproxy: backend web has no server available!"
        incident, = self.found(mars=raw("mars", (10, down), (10, gone), (12, up), (20, down), (20, gone), (620, up)))
        self.assertEqual([(missed["name"], missed["ms"]) for missed in incident["missed"]], [("web", 602000)])

    def test_servers_that_go_down_after_a_lost_node_was_back_are_another_incident(self):
        down, up = ("Server web/{} is DOWN, reason: Layer4 connection problem, info: \"Connection refused\", check duration: 0ms. 1 active",
                    "Server web/{} is UP, reason: Layer7 check passed, code: 200, check duration: 1ms. 1 active")
        seen = [(61, "haproxy: " + down.format("venus")), (67, "haproxy: " + up.format("venus")), (70, "haproxy: " + down.format("venus")),
                (70, "haproxy: " + down.format("mars")), (70, "haproxy: backend web has no server available!"), (80, "haproxy: " + up.format("venus"))]
        cluster = log("mars", (60, "Node venus state is now lost"), (61, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                      (65, "Node venus state is now member"))
        lost, refused = self.found(mars="".join(sorted((cluster + raw("mars", *seen)).splitlines(True))))
        self.assertEqual((lost["what"], lost["missed"]), ("venus was lost", []))
        self.assertEqual([(missed["name"], missed["ms"]) for missed in refused["missed"]], [("web", 10000)])

    def test_what_a_node_said_before_it_was_fenced_is_no_longer_so(self):
        """Its HAProxy has begun anew, and does not say that the server is up."""
        fenced = "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"
        incident, = self.found(mars=log("mars", (60, "Node venus state is now lost"), (64, fenced), (90, "Node venus state is now member")),
                               venus=raw("venus", (58, "haproxy: Server web/a is DOWN, reason: Layer4 timeout, check duration: 1ms. 1 active")))
        self.assertTrue(incident["over"])

    def test_what_the_cluster_does_not_start_again(self):
        failed = (30, "Result of monitor operation for shop on mars: Timed Out after 20s")
        moved = {"venus": log("venus", (40, "Result of start operation for shop on venus: ok"))}
        for said in ("pacemaker-schedulerd: shop cannot run on mars due to reaching migration threshold (clean up resource to allow again)",
                     "pengine: Forcing shop away from mars after 1000000 failures (max=1000000)",
                     "pacemaker-schedulerd: Preventing shop from restarting on mars because of hard failure (not installed)"):
            page = self.tell("10:00:30", mars=log("mars", failed, (31, said), (32, "Result of stop operation for shop on mars: ok")), **moved)
            self.assertRegex(page.split("Open items")[1], r"crm_resource --cleanup --resource=shop --node=mars\n")
        page = self.tell("10:00:30", mars=log("mars", failed, (31, said), (32, "Result of stop operation for shop on mars: ok"),
                                              (90, "Result of start operation for shop on mars: ok")), **moved)
        self.assertNotIn("--cleanup", page)

    def test_what_is_kept_away_is_told_once_until_its_own_cleanup(self):
        sudo = "sudo: ada : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/crm_resource --cleanup{}"
        barred = "pacemaker-schedulerd: shop cannot run on mars due to reaching migration threshold (clean up resource to allow again)"
        for cleanup, told in (" --resource=mail", 1), (" --resource=shop", 0), (" --resource=shop-group", 0), ("", 0):
            page = self.tell("10:00:30", mars=log("mars", (5, "Result of start operation for mail on mars: ok"),
                                                  (30, "Result of monitor operation for shop on mars: error"), (31, barred),
                                                  (32, "Result of stop operation for shop on mars: ok"), (1000, barred)) +
                             raw("mars", (1100, sudo.format(cleanup))) + log("mars", (1200, "Node venus state is now member")))
            self.assertEqual(page.split("Open items")[1].count("is banned there until"), told)

    def test_a_load_explains_what_timed_out_and_nothing_else_does(self):
        load, full = (10, "High CPU load detected: 84.310001"), "postgres: PANIC: could not write: No space left on device"
        for result, more, reason in (("Timed Out after 20s", "", "(high CPU load)"),
                                     ("Timed Out after 20s", full, "(postgres ran out of disk space)"),
                                     ("not running", "", "db was found stopped on mars")):
            incident, = self.found(mars=log("mars", load, (30, f"Result of monitor operation for db on mars: {result}")) +
                                   (raw("mars", (31, more)) if more else ""))
            self.assertTrue(incident["what"].endswith(reason), incident["what"])

    def test_what_is_being_stopped_cannot_be_used(self):
        """However long that takes; the connection to a remote node is used by nobody."""
        begun = "Requesting local execution of stop operation for shop on venus"
        page = self.tell(mars=log("mars", (85, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                                  (86, "Result of monitor operation for venus on mars: error"), (90, "Result of start operation for shop on mars: ok"),
                                  (99, "Result of start operation for venus on mars: ok")),
                         venus=log("venus", (20, begun), (80, "Result of stop operation for shop on venus: Timed Out after 1m")))
        self.assertRegex(page, r"2026-03-02 10:00:20 .*shop down for 1m 10s \(Timed Out after 1m\)\n")

    SILENT = "corosync: [TOTEM ] Failed to receive the leave message. failed: 2"

    def test_a_failed_stop_counts_in_full_if_its_node_seems_lost_before_it_ends(self):
        mars = log("mars", (81, "corosync: [TOTEM ] Token has not been received in 1500 ms"), (82, self.SILENT),
                   (82, "Node venus state is now lost"), (83, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   (84, "Result of start operation for shop on mars: ok"))
        venus = log("venus", (20, "Requesting local execution of stop operation for shop on venus"),
                    (80, "Result of stop operation for shop on venus: Timed Out after 1m"))
        self.assertIn("shop down for 1m 4s", self.tell(mars=mars, venus=venus))

    def test_an_outage_that_logs_cannot_date_has_only_bounds(self):
        """Without corosync's log, a node may have been silent for 20s. It may also have served until it was fenced."""
        silent = (59, "corosync: [TOTEM ] Token has not been received in 1000 ms"), (60, self.SILENT)
        venus = log("venus", (30, "Result of start operation for shop on venus: ok"))
        for signs, fenced, length in (((), 61, "at most 31s"), (silent, 80, "9s to 33s"), (silent, 60.1, "about 12s")):
            mars = log("mars", *signs, (60, "Node venus state is now lost"), (fenced, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                       (fenced + 10, "Result of start operation for shop on mars: ok"))
            self.assertIn(f"shop down for {length}\n", self.tell(mars=mars, venus=venus))

    def test_an_incident_that_began_before_the_log(self):
        """The node had been lost, or the resource had ended, before the first line."""
        start = (9, "Result of start operation for shop on mars: ok")
        for first in (1, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"), (1, "Result of start operation for shop on mars: error"):
            self.assertRegex(self.tell(mars=log("mars", first, start)), r"shop down for at least 8s( \(error\))?\n")

    def test_outages_have_no_upper_bound_if_the_first_began_before_the_log(self):
        first = (1, "Result of start operation for shop on mars: error"), (9, "Result of start operation for shop on mars: ok")
        again = [line for at in range(20, 100, 20) for line in ((at, "Result of monitor operation for shop on mars: not running"),
                                                                (at + 1, "Result of start operation for shop on mars: ok"))]
        self.assertRegex(self.tell("10:00:21", mars=log("mars", *first, *again)), r"shop down for at least \d+s \(5 times\)")

    def test_a_ring_of_corosync_2(self):
        for said in "Marking ringid 1 interface 10.0.1.1 FAULTY", "Marking seqid 812 ringid 1 interface 10.0.1.1 FAULTY":
            down, up = (10, f"corosync: [TOTEM ] {said}"), (70, "corosync: [TOTEM ] Automatically recovered ring 1")
            incident, = self.found(mars=log("mars", down, up), venus="")
            self.assertEqual((incident["what"], incident["over"], incident["to"][14:19]), ("link 1 is down (reported by mars)", True, "01:10"))
            incident, = self.found(mars=log("mars", down), venus=log("venus", (12, "Node mars state is now lost")))
            self.assertEqual(incident["what"], "mars was lost (ring 1 was marked faulty on 10.0.1.1)")

    def test_a_machine_that_could_not_move_runs_on(self):
        begun, failed = "Requesting local execution of migrate_to operation for vm on mars", "Result of migrate_to operation for vm on mars: error"
        stop = (70, "Requesting local execution of stop operation for vm on mars"), (80, "Result of stop operation for vm on mars: ok")
        incident, = self.found(mars=log("mars", (10, begun), (60, failed), *stop), venus=log("venus", (90, "Result of start operation for vm on venus: ok")))
        self.assertEqual([missed["ms"] for missed in incident["missed"]], [20000])

    def test_what_is_wrong_elsewhere_is_no_reason(self):
        """A disk that is full on another node, just then."""
        full = raw("pluto", (62, "postgres: FATAL: could not write: No space left on device")) + \
            log("pluto", (63, "Result of monitor operation for pg on pluto: error"))
        lost, disk = self.found(mars=log("mars", (60, "Node venus state is now lost"),
                                         (64, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK")), pluto=full)
        self.assertEqual((lost["what"], lost["why"]), ("venus was lost", []))
        self.assertIn("monitor of pg failed on pluto", disk["what"])

    def test_what_is_done_is_not_open(self):
        """A person has said that the node is off; but the device is still broken, and so are the two copies of the data."""
        lines = [(60, "Node venus state is now lost"), (70, "pacemaker-fenced: Operation 'reboot' [8] targeting venus using ipmi returned 1"),
                 (80, "Too many failures (10) to fence venus, giving up")]
        page = self.tell("10:01", mars=log("mars", *lines))
        self.assertRegex(page.split("Open items")[1], r"(?s)venus: fence device ipmi failed.*venus: the cluster gave up fencing it after 10 failures")
        lines += [(90, "Peer venus was terminated (off) by a human on behalf of stonith_admin.8@mars: OK"), (95, "Node venus state is now member")]
        split = "kernel: drbd r0 venus: Split-Brain detected but unresolved, dropping connection!"
        page = self.tell("10:01", mars=log("mars", *lines) + raw("mars", (100, split)))
        self.assertRegex(page.split("Open items")[1], r"(?s)venus: fence device ipmi failed.*mars: DRBD split brain.*ssh mars drbdadm status")
        self.assertNotIn("gave up fencing", page)

    def test_settings_with_an_error(self):
        for said, why in (("haproxy: [ALERT]    (97) : config : parsing [/etc/haproxy/haproxy.cfg:41] : unknown keyword 'bakend'",
                           "/etc/haproxy/haproxy.cfg:41: unknown keyword 'bakend'"),
                          ("haproxy: [WARNING]  (97) : config : parsing [/etc/haproxy/haproxy.cfg:41] : 'option httplog' not usable", None),
                          ("httpd: AH00526: Syntax error on line 12 of /etc/httpd/conf/httpd.conf: x", "/etc/httpd/conf/httpd.conf: syntax error on line 12"),
                          ("mariadbd: [ERROR] mariadbd: unknown variable 'max_conections=9'", "mariadbd does not recognize the setting max_conections=9")):
            incident, = self.found(mars=raw("mars", (10, said)) + log("mars", (12, "Result of start operation for web on mars: error")))
            self.assertEqual(incident["what"], "start of web failed on mars: error" + (f" ({why})" if why else ""))

    def test_settings_explain_a_start_alone_and_keep_secrets(self):
        said = "mariadbd: [ERROR] mariadbd: unknown variable 'master-password=swordfish'"
        for task, why in ("start", " (mariadbd does not recognize the setting master-password=******)"), ("monitor", ""):
            incident, = self.found(mars=raw("mars", (10, said)) + log("mars", (12, f"Result of {task} operation for web on mars: error")))
            self.assertEqual(incident["what"], f"{task} of web failed on mars: error{why}")
            self.assertNotIn("swordfish", json.dumps(incident))

    def test_who_stopped_it_and_not_what_crashed_before(self):
        sudo, crash = "sudo: ada : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/crm resource stop web", \
            "kernel: backup[88]: segfault at 0 ip 00 sp 00 error 4 in backup"
        (incident,) = self.found(
            mars=raw("mars", (10, crash), (30, sudo))
            + log("mars", (31, "Result of stop operation for web on mars: ok"), (90, "Result of start operation for shop on mars: ok"))
        )
        self.assertEqual([why["user"] for why in incident["why"]], ["ada"])

    def test_a_daemon_that_is_started_again_takes_nothing(self):
        """The others miss its node for a moment, and it sees all members for the first time."""
        mars = log("mars", (5, "Result of start operation for shop on mars: ok"), (6, "Node venus state is now member"),
                   (60, "Node venus state is now lost"), (61, "Node venus state is now member"))
        ended = "pacemakerd[8]: warning: pacemaker-controld[81] terminated with signal 9 (Killed)"
        venus = log("venus", (4, "Node mars state is now member"), (10, "Result of start operation for mail on venus: ok")) + \
            raw("venus", (60, ended)) + log("venus", (61, "Node mars state is now member"))
        incident, = self.found(mars=mars, venus=venus)
        self.assertEqual(incident["what"], "Pacemaker restarted on venus (pacemaker-controld was killed by signal 9 (Killed))")
        # A third node had joined anew since the daemon saw it.
        earth = log("mars", (0.2, "Node earth state is now lost"), (0.5, "Node earth state is now member"))
        again = raw("venus", (60.1, "pacemakerd[8]: notice: Respawning pacemaker-controld subdaemon after unexpected exit"))
        venus = "".join(sorted((venus + again + log("venus", (61, "Node earth state is now member"))).splitlines(True)))
        _, incident = self.found(mars="".join(sorted((mars + earth).splitlines(True))), venus=venus,
                                 earth=raw("earth", (0.8, "pacemakerd[7]: notice: Starting Pacemaker 2.1.5")))
        self.assertEqual((incident["what"], incident["missed"]), ("Pacemaker restarted on venus (pacemaker-controld was killed by signal 9 (Killed))", []))

    def test_daemons_that_end_again_and_again_take_nothing_away(self):
        """Neither two within a minute, nor a node that is fenced for something else minutes later."""
        ended = "pacemakerd[8]: warning: pacemaker-controld[{}] terminated with signal 9 (Killed)"
        fenced = "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"
        incidents = self.found(
            mars=log("mars", *((at + more, f"Node venus state is now {state}") for at in (60, 73) for more, state in ((0, "lost"), (0.3, "member"))),
                     (200, "Node venus state is now lost"), (204, fenced), (205, "Result of start operation for shop on mars: ok"),
                     (230, "Node venus state is now member")),
            venus=raw("venus", (60, ended.format(81)), (73, ended.format(92)))
            + log("venus", (30, "Result of start operation for shop on venus: ok"), (120, "Result of start operation for mail on venus: ok")))
        shop = [(missed["name"], missed["ms"]) for incident in incidents for missed in incident["missed"] if missed["name"] == "shop"]
        self.assertEqual(shop, [("shop", 5000)])

    def test_resources_are_back_with_a_node_that_was_neither_fenced_nor_restarted(self):
        """A busy node misses the token, and rejoins before the scheduler has run. Nothing is started until a move, which takes 100ms."""
        started = log("venus", (30, "Result of start operation for shop on venus: ok"))
        flap = log("mars", (60, "Node venus state is now lost"), (61, "Node venus state is now member"))
        fenced = log("mars", (62, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"))
        moved = log("mars", (67, "Result of start operation for shop on mars: ok"))
        stopped = log("venus", (66.9, "Result of stop operation for shop on venus: ok"))
        booted = raw("venus", (60.8, "pacemakerd[7]: notice: Starting Pacemaker 2.1.5"))
        without_quorum = log("venus", (60.5, "Result of stop operation for shop on venus: ok"), (70, "Quorum acquired"))
        # Without fencing, the others do not wait for it.
        taken_over = log("mars", (60, "Node venus state is now lost"), (61, "Result of start operation for shop on mars: ok"),
                         (74, "Node venus state is now member"))
        for mars, venus, lost_ms in ((flap + moved, started + stopped, 1000 + 100), (flap + fenced + moved, started, 7000),
                                     (taken_over, started + log("venus", (75, "Result of stop operation for shop on venus: ok")), 1000),
                                     (flap + moved, started + without_quorum, 7000),
                                     (flap + moved, started + booted, 7000)):
            with self.subTest(mars=mars, venus=venus):
                first, *_ = self.found(mars=mars, venus=venus)
                self.assertEqual([missed["ms"] for missed in first["missed"] if missed["name"] == "shop"], [lost_ms])

    def test_a_scheduler_run_while_a_controller_respawns_is_no_outage(self):
        """Its input has the node as UNCLEAN. Dated back by the token timeout, that would be a loss before the crash, until the next move."""
        self.put("mars/corosync.conf", "totem {\ntoken: 1500\n}\nnodelist {\nnode {\nname: mars\nnodeid: 1\n}\n}\n")
        venus = 'uname="venus" in_ccm="true" crmd='
        for at, controller in (59, '"online"'), (60, '"offline"'), (62, '"online"'):
            text = cib(at, updates=at, nodes=[("mars", "true", ""), ("venus", "true", "")])
            self.put(f"mars/pe-input-{at}.bz2", text.replace(venus + '"online"', venus + controller))
        incidents = self.found(
            mars=log("mars", (64, "Result of start operation for shop on mars: ok")),
            venus=log("venus", (30, "Result of start operation for shop on venus: ok"))
            + raw("venus", (60.2, "pacemakerd[8]: warning: pacemaker-controld[81] terminated with signal 9 (Killed)"))
            + log("venus", (60.5, "Node venus state is now member"), (63.9, "Result of stop operation for shop on venus: ok")))
        self.assertEqual([(incident["what"], incident["missed"]) for incident in incidents],
                         [("Pacemaker restarted on venus (pacemaker-controld was killed by signal 9 (Killed))", [])])

    def test_a_daemon_that_was_back_is_not_why_its_node_is_lost(self):
        """Seconds later the node hangs, and is fenced for that."""
        ended = "pacemakerd[8]: warning: pacemaker-controld[81] terminated with signal 9 (Killed)"
        mars = log("mars", (60, "Node venus state is now lost"), (60.3, "Node venus state is now member"), (64, "Node venus state is now lost"),
                   (68, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   (69, "Result of start operation for shop on mars: ok"), (95, "Node venus state is now member"))
        incidents = self.found(mars=mars, venus=log("venus", (30, "Result of start operation for shop on venus: ok")) + raw("venus", (60, ended)))
        lost, = [incident for incident in incidents if incident["missed"]]
        self.assertEqual((lost["what"], lost["why"], lost["missed"][0]["ms"]), ("venus was lost", [], 5000))

    def test_what_was_restarted_just_before_its_node_was_lost_had_worked(self):
        mars = log("mars", (60, "Node venus state is now lost"), (64, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   (65, "Result of start operation for shop on mars: ok"), (90, "Node venus state is now member"))
        incident, = self.found(mars=mars, venus=log("venus", *((at, f"Result of {task} operation for shop on venus: ok")
                                                               for at, task in ((30, "start"), (56, "stop"), (58, "start")))))
        self.assertEqual([(missed["from"][14:19], missed["ms"]) for missed in incident["missed"]], [("01:00", 5000)])

    def test_what_goes_wrong_later_is_not_why(self):
        """Half a minute after its return the node loses its corosync."""
        mars = log("mars", (60, "Node venus state is now lost"), (64, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   (69, "Node venus state is now member"))
        first, *_ = self.found(mars=mars, venus=log("venus", (90, "Lost connection to cluster layer")))
        self.assertEqual((first["what"], first["why"]), ("venus was lost", []))

    def test_what_went_wrong_before_a_node_was_back_is_not_why_it_is_lost_again(self):
        again = [line for at in (10, 60) for line in ((at, "Node venus state is now lost"), (at + 10, "Node venus state is now member"),
                                                      (at + 4, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"))]
        first, second = self.found(mars=log("mars", *sorted(again)), venus=raw("venus", (8, "postgres: PANIC: could not write: No space left on device")))
        self.assertEqual(([why["text"] for why in first["why"]], second["why"]), (["postgres ran out of disk space"], []))

    def test_a_node_that_loses_another_after_its_return_was_not_cut_off(self):
        mars = log("mars", (60, "Node venus state is now lost"), (64, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   (69, "Node venus state is now member"))
        incidents = self.found(mars=mars, venus=log("venus", (68, "pacemakerd: Starting Pacemaker 2.1.5"), (75, "Node mars state is now lost")))
        self.assertEqual([incident["what"] for incident in incidents], ["venus was lost", "mars was lost"])

    def test_what_runs_beside_a_dead_corosync_works_until_it_is_fenced(self):
        """The others see nothing of the node, but its clients do."""
        mars = log("mars", (60, "Node venus state is now lost"), (64, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   (65, "Result of start operation for shop on mars: ok"), (90, "Node venus state is now member"))
        venus = log("venus", (30, "Result of start operation for shop on venus: ok"), (60, "Lost connection to cluster layer"))
        incident, = self.found(mars=mars, venus=venus)
        self.assertEqual([(missed["name"], missed["ms"]) for missed in incident["missed"]], [("shop", 1000)])

    def test_what_runs_beside_a_hung_corosync_works_until_it_is_fenced(self):
        """The log of the node goes on, unlike that of a node without power."""
        mars = log("mars", (60, "Node venus state is now lost"), (70, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   (75, "Result of start operation for shop on mars: ok"), (90, "Node venus state is now member"))
        for last, seconds in ((66, 5), (58, 15)):
            venus = raw("venus", (30, "pacemaker-controld: Result of start operation for shop on venus: ok"), (last, "cron: (root) CMD (date)"),
                        (80, "kernel: Linux version 6.1.0"))
            incident, = self.found(mars=mars, venus=venus)
            self.assertEqual([(missed["name"], missed["ms"]) for missed in incident["missed"]], [("shop", 1000 * seconds)])

    def test_an_address_is_of_no_use_without_its_haproxy(self):
        """It stays where it is while the clone is started anew there, and what another node does does not count."""
        vip = '<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>'
        proxy = '<clone id="proxies"><primitive id="proxy" class="systemd" type="haproxy"/></clone>'
        tie = '<constraints><rsc_colocation id="c" rsc="vip" with-rsc="proxies" score="INFINITY"/></constraints>'
        self.put("mars/pengine/pe-input-1.bz2", cib(1, nodes=[("mars", "true", ""), ("venus", "true", "")]).replace(
            "<resources/>", f"<resources>{vip}{proxy}</resources>{tie}").replace("<constraints/>", ""))
        mars = [(10, "Result of start operation for proxy on mars: ok"), (11, "Result of start operation for vip on mars: ok"),
                (60, "Result of monitor operation for proxy on mars: error"), (61, "Result of stop operation for proxy on mars: ok"),
                (65, "Result of start operation for proxy on mars: ok")]
        venus = [(10, "Result of start operation for proxy on venus: ok"), (190, "Result of monitor operation for proxy on venus: error"),
                 (191, "Result of stop operation for proxy on venus: ok"), (195, "Result of start operation for proxy on venus: ok")]
        incidents = self.found(mars=log("mars", *mars), venus=log("venus", *venus))
        self.assertEqual([[(missed["name"], missed["ms"]) for missed in incident["missed"]] for incident in incidents], [[("vip", 5000)], []])
        self.assertIn("vip down for 5s", self.ask("--since=2026-03-02T10:00:30Z"))

    def test_an_address_answers_until_its_stop_has_ended(self):
        primitive = '<primitive id="{}" class="ocf" provider="heartbeat" type="{}"/>'
        self.put("mars/pengine/pe-input-1.bz2", cib(1, nodes=[("mars", "true", ""), ("venus", "true", "")]).replace(
            "<resources/>", f"<resources>{primitive.format('shop', 'Dummy')}{primitive.format('vip', 'IPaddr2')}</resources>"))
        mars = [line for name in ("shop", "vip") for line in
                ((60, f"Requesting local execution of stop operation for {name} on mars"), (95, f"Result of stop operation for {name} on mars: ok"))]
        venus = [(130, f"Result of start operation for {name} on venus: ok") for name in ("shop", "vip")]
        incidents = self.found(mars=log("mars", *sorted(mars)), venus=log("venus", *venus))
        self.assertEqual({missed["name"]: missed["ms"] for incident in incidents for missed in incident["missed"]}, {"shop": 70000, "vip": 35000})

    def test_several_addresses_leave_room_for_the_other_outages(self):
        agents = {"vip1": "IPaddr2", "vip2": "IPaddr2", "vip3": "IPaddr2", "shop": "Dummy"}
        primitives = "".join(f'<primitive id="{name}" class="ocf" provider="heartbeat" type="{agent}"/>' for name, agent in agents.items())
        starts = [(65 if name == "shop" else 70, f"Result of start operation for {name} on mars: ok") for name in agents]
        mars = log("mars", (60, "Node venus state is now lost"), (61, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                   *sorted(starts))
        venus = log("venus", *((30, f"Result of start operation for {name} on venus: ok") for name in agents))
        ties = "".join(f'<rsc_colocation id="{name}-c" rsc="{name}" with-rsc="shop" score="INFINITY"/>' for name in ("vip1", "vip2", "vip3"))
        for constraints, whose in ("", ""), (ties, "shop "):
            self.put("mars/pengine/pe-input-1.bz2", cib(1, nodes=[("mars", "true", ""), ("venus", "true", "")]).replace("<constraints/>", "").replace(
                "<resources/>", f"<resources>{primitives}</resources><constraints>{constraints}</constraints>"))
            self.assertRegex(self.tell(mars=mars, venus=venus),
                             rf"; {whose}services on 3 VIPs down for at most 30s and shop down for at most 25s\n")

    def test_a_restarted_pacemaker_counts_its_calls_anew(self):
        """The same number within two minutes is another start, and the outage lasts until that one is done."""
        done = "Result of start operation for shop on venus: ok | CIB update 37, graph action confirmed; call=39 key=shop_start_0 rc=0"
        asked = "Initiating start operation shop_start_0 on venus | action 23"
        missed = [one["ms"] for incident in self.found(
            mars=log("mars", (10, asked), (60, "Result of monitor operation for shop on mars: error"), (61, "Result of stop operation for shop on mars: ok"),
                     (62, asked)),
            venus=log("venus", (11, done), (30, "Result of stop operation for shop on venus: ok"), (71, done)) +
                  "".join(log("mars", (31, "Result of start operation for shop on mars: ok")))) for one in incident["missed"]]
        self.assertEqual(missed, [11000])

    def test_a_clone_is_missing_where_it_did_not_start(self):
        """Until it works there, and not until somebody has tried."""
        clone = '<clone id="proxies"><primitive id="proxy" class="ocf" provider="heartbeat" type="Dummy"/></clone>'
        self.put("mars/pengine/pe-input-1.bz2", cib(1, nodes=[("mars", "true", operation("proxy", "start", 0, 5)), ("venus", "true", "")])
                 .replace("<resources/>", f"<resources>{clone}</resources>").replace('crmd="online"', 'crmd="online" join="member"'))
        incident, = self.found(venus=log("venus", (30, "Result of monitor operation for proxy on venus: not running"),
                                         (31, "Result of start operation for proxy on venus: error"),
                                         (32, "Result of stop operation for proxy on venus: ok"), (80, "Result of start operation for proxy on venus: ok")))
        self.assertEqual((incident["missed"], incident["to"]), ([], "2026-03-02T10:01:20Z"))

    def test_what_a_person_does_meanwhile_has_its_own_reason(self):
        """A resource is banned while another one fails, and the cluster does both at once."""
        ban = '++ /cib/configuration/constraints:  <rsc_location id="cli-ban-shop" rsc="shop" node="mars" score="-INFINITY"/>'
        done = "Completed cib_modify operation for section constraints: OK (rc=0, origin=mars/crm_resource/1, version=0.5.0)"
        mail, shop = self.found(mars=log("mars", (58, "Result of monitor operation for mail on mars: error"), (60, f"pacemaker-based: {ban}"),
                                         (60, f"pacemaker-based: {done}"), (61, "Result of stop operation for mail on mars: ok"),
                                         (61, "Result of stop operation for shop on mars: ok"), (62, "Result of start operation for mail on mars: ok"),
                                         (120, "Result of start operation for shop on mars: ok")))
        self.assertIn("monitor of mail failed on mars", mail["what"])
        self.assertEqual([missed["name"] for missed in mail["missed"]], ["mail"])
        self.assertIn("cli-ban-shop added", shop["what"])
        self.assertEqual(([missed["name"] for missed in shop["missed"]], shop["planned"]), (["shop"], True))

    def test_what_fails_as_soon_as_it_is_started_does_not_work(self):
        loop = [line for at in range(10, 40, 2) for line in ((at, "Result of monitor operation for mail on mars: error"),
                                                             (at + 1, "Result of stop operation for mail on mars: ok"),
                                                             (at + 1.5, "Result of start operation for mail on mars: ok"))]
        incident, = self.found(mars=log("mars", (1, "Result of start operation for mail on mars: ok"), *loop))
        self.assertEqual([(missed["name"], missed["ms"]) for missed in incident["missed"]], [("mail", 29500)])
        self.assertTrue(incident["what"].endswith("monitor of mail failed on mars: error, 15 times in 28s"), incident["what"])
        told = cli_case.run("events", self.folder.name, env={"TZ": "UTC"}).stdout
        self.assertIn("mail started on mars, 15 times", told)
        self.assertEqual(told.count("monitor of mail failed"), 1, told)

    def test_what_one_thing_has_broken_is_one_incident(self):
        """The log gives the same reason for both; without it, two services that fail at once are two incidents."""
        mars = [(at, f"Result of {task} operation for {name} on mars: {result}") for name in ("shop", "till")
                for at, task, result in ((10, "start", "ok"), (60, "monitor", "error"), (61, "stop", "ok"))]
        venus = log("venus", (65, "Result of start operation for shop on venus: ok"), (67, "Result of start operation for till on venus: ok"))
        storage = raw("mars", (59, "kernel: nfs: server nas not responding, still trying"))
        incident, = self.found(mars=log("mars", *mars) + storage, venus=venus)
        self.assertEqual([(missed["name"], missed["ms"]) for missed in incident["missed"]], [("till", 7000), ("shop", 5000)])
        self.assertEqual(len(self.found(mars=log("mars", *mars), venus=venus)), 2)

    def test_what_fails_again_and_again_is_one_incident(self):
        again = [line for at in range(10, 200, 20) for line in ((at, "Result of monitor operation for mail on mars: not running"),
                                                                (at + 1, "Result of start operation for mail on mars: ok"))]
        self.assertEqual(len(self.found(mars=log("mars", *again))), 1)
        self.assertRegex(self.ask("10:00:10"), r"  10:00:0\d  mail down for 9s to 31s \(10 times\), until 10:03:11\n")

    def test_ten_times_as_many_events(self):
        """All of one incident: its page stays a page."""
        lines = [(i / 4, f"Result of {'stop' if i % 2 else 'start'} operation for shop{i % 97} on mars: error") for i in range(8000)]
        page = self.tell("10:00:00", mars=log("mars", *lines))
        self.assertLess(page.count("\n"), 60)
        self.assertRegex(page, r"shop\d+ failed on mars")


if __name__ == "__main__":
    cli_case.main()
