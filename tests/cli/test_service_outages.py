#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The outages of services in a recording: holter report and holter incident count what their clients lost."""

import json
import os
import time

import cli_case
from test_console import Terminal
from test_recorded_diagnosis import OK, down as diagnosed_down
from test_replay import BEGIN, segment

START, SOURCE, DOCUMENT, MARK, LOST, BACK, NUMBERS = 1, 2, 3, 4, 6, 7, 8
PACEMAKER, CIB, HAPROXY, OTHER_HAPROXY, NETWORK, OTHER_NETWORK, DIAGNOSIS = 1, 2, 3, 4, 5, 6, 7
SOURCES = {PACEMAKER: "status pacemaker", CIB: "cib cib", HAPROXY: "haproxy haproxy:n1", OTHER_HAPROXY: "haproxy haproxy:n2", NETWORK: "network network:n1",
           OTHER_NETWORK: "network network:n2", DIAGNOSIS: "diagnosis diagnosis"}
REPORT = "host\tn1\tunknown\trunning\t\t\naddress\t192.0.2.5\n"
VRRP = "vrrp\tVI_1\teth0\t51\t100\t2000\t-1\t1\t2\t0\nvip\t192.0.2.5\n"

VIP = ('<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="a">'
       '<nvpair id="b" name="ip" value="192.0.2.5"/></instance_attributes></primitive>')
GROUP = f'<group id="shop">{VIP}<primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/></group>'
BALANCED = (VIP + '<clone id="haproxy-clone"><primitive id="haproxy" class="systemd" type="haproxy"/></clone>',
            '<rsc_colocation id="c" rsc="vip" with-rsc="haproxy-clone" score="INFINITY"/>')


def stamp(second):
    return time.strftime("%a %b %d %H:%M:%S %Y", time.gmtime(BEGIN + second))


def cib(resources, constraints=""):
    return (DOCUMENT, 0, CIB, '<cib admin_epoch="0" epoch="1" num_updates="1"><configuration><crm_config/><nodes><node id="1" uname="n1"/>'
            f'<node id="2" uname="n2"/></nodes><resources>{resources}</resources><constraints>{constraints}</constraints></configuration><status/></cib>')


def resource(name, node, agent="ocf:heartbeat:Dummy", more=""):
    place = f'<node name="{node}" id="{node[1]}" cached="true"/>' if node else ""
    return (f'<resource id="{name}" resource_agent="{agent}" role="{"Started" if node else "Stopped"}" active="{str(bool(node)).lower()}" orphaned="false" '
            f'blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="{int(bool(node))}" {more}>{place}</resource>')


def vip(node):
    return resource("vip", node, "ocf:heartbeat:IPaddr2")


def group(*members):
    return f'<group id="shop" number_resources="2">{"".join(members)}</group>'


def balanced(node):
    instances = "".join(resource("haproxy", each, "systemd:haproxy") for each in ("n1", "n2"))
    return f'{vip(node)}<clone id="haproxy-clone" multi_state="false" unique="false" managed="true" failed="false">{instances}</clone>'


def status(second, resources, *operations, changed=-600):
    """An operation is its node, resource, task, beginning and duration in seconds."""
    nodes = "".join(f'<node name="n{number}" id="{number}" online="true" standby="false" unclean="false" pending="false" type="member"/>' for number in (1, 2))
    history = "".join(f'<node name="{node}"><resource_history id="{name}" orphan="false"><operation_history call="{1000 + began}" task="{task}" rc="0" '
                      f'last-rc-change="{stamp(began)}" exec-time="{took * 1000}ms"/></resource_history></node>'
                      for node, name, task, began, took in operations)
    return (DOCUMENT, second, PACEMAKER,
            '<pacemaker-result api-version="2.25" request="crm_mon"><summary><stack type="corosync"/>'
            f'<current_dc present="true" version="2.1.5" name="n1" id="1" with_quorum="true"/><last_update time="{stamp(second)}"/>'
            f'<last_change time="{stamp(changed)}" user="ada" client="crm_resource" origin="n1"/></summary><nodes>{nodes}</nodes>'
            f'<resources>{resources}</resources><node_history>{history}</node_history><status code="0" message="OK"/></pacemaker-result>')


def haproxy(second, server="UP", frontend="OPEN", source=HAPROXY):
    backend = "UP" if server == "UP" else "DOWN"
    return (DOCUMENT, second, source, f"# pxname,svname,since,status,weight,act,type\nweb,FRONTEND,,{frontend},,,0\n"
            f"web,a,{BEGIN + second},{server},1,1,2\nweb,BACKEND,{BEGIN + second},{backend},1,1,1\n")


def redis(second, *servers, balance="roundrobin", maxconn=""):
    """A server is its status and the result of its last check."""
    rows = "".join(f"db,{name},{BEGIN + second},{state},1,1,2,tcp,{check},"
                   + (" at step 4 of tcp-check (expect string 'role:master')" if check == "L7TOUT" else "(tcp-check)") + f",,{maxconn}\n"
                   for name, (state, check) in zip("abc", [*servers, ("DOWN", "L7TOUT")]))
    backend = "UP" if any(state.startswith("UP") for state, _ in servers) else "DOWN"
    return (DOCUMENT, second, HAPROXY,
            f"# pxname,svname,since,status,weight,act,type,mode,check_status,last_chk,algo,slim\n"
            f"{rows}db,BACKEND,{BEGIN + second},{backend},1,1,1,tcp,,,{balance},\n")


def edited(record, *replacements):
    text = record[3]
    for old, new in replacements:
        assert old in text, old
        text = text.replace(old, new)
    return (*record[:3], text)


def without_n1(second, quorum):
    return edited(status(second, balanced("n1")), ('id="1" online="true" standby="false" unclean="false"', 'id="1" online="false" unclean="true"'),
                  ('name="n1" id="1" with_quorum="true"', f'name="n2" id="2" with_quorum="{quorum}"'))


def network(second, lines, source=NETWORK):
    return (DOCUMENT, second, source, f"holter-network\t1\n{lines}end\n")


class Recorded(cli_case.Case):
    def record(self, *records, seconds=300, about="host n1\n", start=0):
        """Each call adds a run of the recorder."""
        self.recording = os.path.join(self.folder.name, "local")
        os.makedirs(self.recording, exist_ok=True)
        sources = [(SOURCE, start, number, SOURCES[number]) for number in sorted({record[2] for record in records})]
        marks = [(MARK, second, 0, "") for second in range(60, seconds + 1, 60) if second > start]
        records = [(START, start, 0, about), *sources, *sorted([*records, *marks], key=lambda record: record[1])]
        name = time.strftime(f"{len(os.listdir(self.recording)) + 1:08}-%Y%m%dT%H%M%SZ.rec", time.gmtime(BEGIN + start))
        with open(os.path.join(self.recording, name), "wb") as file:
            file.write(segment(*((*record[:3], record[3].encode()) for record in records)))

    def json(self, *words, **more):
        done = cli_case.run(*words, "--format=json", **more)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def downtime(self):
        """The seconds of each outage of the only service, and whether it was planned."""
        service, = [thing for thing in self.json("report", self.recording)["things"] if thing["kind"] == "service"]
        return [(outage["ms"] // 1000, outage["planned"]) for outage in service["interruptions"]]

    def incidents(self):
        return [(incident["planned"], {missed["name"]: missed["ms"] // 1000 for missed in incident["missed"]})
                for incident in self.json("incident", self.recording)["incidents"]]


class ServiceOutages(Recorded):
    def test_each_line_of_a_long_impact_can_be_reached(self):
        def table(second, state):
            rows = "".join(f"app{n},a,{BEGIN + second},{state},1,1,2\napp{n},BACKEND,{BEGIN + second},{state},1,1,1\n" for n in range(16))
            return (DOCUMENT, second, HAPROXY, "# pxname,svname,since,status,weight,act,type\n" + rows)
        self.record(table(0, "UP"), table(100, "DOWN"), table(130, "UP"))
        incident, = self.json("incident", self.recording)["incidents"]
        for name in "text", "markdown", "html":
            page = cli_case.run("incident", self.recording, incident["from"], f"--format={name}").stdout
            self.assertEqual([n for n in range(16) if f"service app{n} down for 30s" not in page], [], name)
        self.assertIn("<summary>8 more</summary>", page)

    def test_a_page_gives_a_service_and_its_resource_of_the_same_name_one_figure(self):
        self.record(status(0, vip("n1")), cib(VIP), status(106, vip(None), ("n1", "vip", "stop", 100, 5), changed=100),
                    status(150, vip("n2"), ("n2", "vip", "start", 144, 1), changed=144))
        incident, = self.json("incident", self.recording)["incidents"]
        self.assertEqual([(missed["name"], missed["kind"]) for missed in incident["missed"]], [("vip", "backend"), ("vip", "resource")])
        impact = cli_case.run("incident", incident["from"], self.recording).stdout.split("\nImpact\n")[1].split("\n\n")[0]
        self.assertRegex(impact, r"^ +\S+ +service vip down for 40s, until \S+$")

    def test_a_short_planned_outage_begins_with_the_stop_and_is_one_planned_incident(self):
        running, disabled = group(vip("n1"), resource("app", "n1")), group(vip("n1"), resource("app", None, more='target_role="Stopped"'))
        self.record(status(0, running), cib(GROUP), status(106, disabled, ("n1", "app", "stop", 100, 5), changed=100),
                    status(118, running, ("n1", "app", "start", 111, 1), changed=111))
        self.assertEqual(self.downtime(), [(12, True)])
        self.assertEqual(self.incidents(), [(True, {"shop": 12, "app": 12})])

    def test_an_outage_ends_with_the_status_if_a_cleanup_has_erased_its_start(self):
        running, disabled = group(vip("n1"), resource("app", "n1")), group(vip("n1"), resource("app", None, more='target_role="Stopped"'))
        self.record(status(0, running), cib(GROUP), status(101, disabled, ("n1", "app", "stop", 100, 0), changed=100), status(111, running, changed=110),
                    status(200, disabled, ("n1", "app", "stop", 200, 0), changed=200), status(212, running, ("n1", "app", "start", 210, 0), changed=210))
        self.assertEqual(self.downtime(), [(10, True), (10, True)])

    def test_a_refresh_is_no_outage(self):
        self.record(status(0, balanced("n1"), ("n1", "vip", "start", -500, 1)), cib(*BALANCED), haproxy(0),
                    status(100, balanced(None)), status(104, balanced("n1")))
        self.assertEqual((self.downtime(), self.incidents()), ([], []))

    def test_a_refresh_does_not_hide_a_diagnosed_outage(self):
        running = group(vip("n1"), resource("app", "n1"))
        self.record(status(0, running), cib(GROUP), (DOCUMENT, 50, DIAGNOSIS, diagnosed_down(50)[3].replace("web", "shop")),
                    status(100, group(vip("n1"), resource("app", None))), status(104, running), (DOCUMENT, 200, DIAGNOSIS, OK))
        self.assertEqual((self.downtime(), self.incidents()), ([(150, False)], [(False, {"shop": 150})]))

    def record_a_planned_stop(self, down_from, down_to, *records):
        """The stop lasts from 100.5 to 201, and the diagnosis has the service down for the given time."""
        running, disabled = group(vip("n1"), resource("app", "n1")), group(vip("n1"), resource("app", None, more='target_role="Stopped"'))
        self.record(status(0, running), cib(GROUP), status(101, disabled, ("n1", "app", "stop", 100, 0), changed=100),
                    status(201, running, ("n1", "app", "start", 200, 1), changed=200),
                    (DOCUMENT, down_from, DIAGNOSIS, diagnosed_down(down_from)[3].replace("web", "shop")), (DOCUMENT, down_to, DIAGNOSIS, OK), *records)

    def test_a_restart_between_two_statuses_counts_before_a_diagnosed_fault(self):
        self.record_a_planned_stop(75, 201, status(75, group(vip("n1"), resource("app", "n1")), ("n1", "app", "stop", 60, 0), ("n1", "app", "start", 73, 1)))
        self.assertEqual(self.downtime(), [(40, False), (100, True)])

    def test_a_stop_stays_planned_if_a_fault_follows(self):
        self.record_a_planned_stop(101, 260)
        self.assertEqual(self.downtime(), [(100, True), (59, False)])
        self.assertEqual([(planned, missed.get("shop")) for planned, missed in self.incidents()], [(True, 100), (False, 59)])

    def test_a_stop_stays_planned_after_a_fault(self):
        self.record_a_planned_stop(50, 201)
        self.assertEqual(self.downtime(), [(50, False), (100, True)])
        self.assertEqual([(planned, missed.get("shop")) for planned, missed in self.incidents()], [(False, 50), (True, 100)])

    def test_a_fault_before_maintenance_has_its_own_incident_despite_a_later_restart(self):
        self.record(haproxy(0), (DOCUMENT, 10, DIAGNOSIS, diagnosed_down(10)[3]), haproxy(100, "MAINT"), haproxy(130),
                    haproxy(250, "DOWN"), haproxy(255), (DOCUMENT, 280, DIAGNOSIS, OK))
        self.assertEqual(self.downtime(), [(90, False), (30, True), (150, False)])
        self.assertEqual(self.incidents(), [(False, {"web": 90}), (True, {"web": 30}), (False, {"web": 150})])

    def test_only_the_haproxy_with_the_vip_counts(self):
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), haproxy(0, source=OTHER_HAPROXY),
                    haproxy(100, "DOWN", source=OTHER_HAPROXY), haproxy(107, source=OTHER_HAPROXY),
                    haproxy(200, "DOWN"), haproxy(204, "DOWN", source=OTHER_HAPROXY), haproxy(212), haproxy(212, source=OTHER_HAPROXY))
        self.assertEqual(self.downtime(), [(12, False)])
        self.assertEqual([missed for _, missed in self.incidents() if missed], [{"web": 12}])

    def test_a_hung_haproxy_counts_while_it_has_the_vip(self):
        def moved(second, old, new, late):
            return status(second + late, balanced(new), (old, "vip", "stop", second, 0), (new, "vip", "start", second, 1), changed=second)

        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), haproxy(0, source=OTHER_HAPROXY), (LOST, 105, HAPROXY, "timed out after 5s"),
                    moved(139, "n1", "n2", late=7), moved(200, "n2", "n1", late=1), (BACK, 210, HAPROXY, ""))
        # An operation is dated to the middle of its second, so the VIP left n2 at 200.5.
        self.assertEqual([seconds for seconds, _ in self.downtime()], [40, 9])
        first = self.json("incident", self.recording)["incidents"][0]
        self.assertEqual((first["planned"], first["what"]), (False, "HAProxy is not responding on n1"))

    def test_a_haproxy_that_is_stopping_under_its_vip_does_not_count_as_up(self):
        stopping = balanced("n1").replace('haproxy" role="Started"', 'haproxy" role="Stopping"', 1)
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), status(100, stopping), (LOST, 100, HAPROXY, "Connection refused"),
                    (BACK, 160, HAPROXY, ""), status(160, balanced("n1")))
        service, = [thing for thing in self.json("report", self.recording)["things"] if thing["kind"] == "service"]
        self.assertEqual(service["unknown_ms"], 60000, service)

    def test_an_outage_that_ends_unobserved_is_not_ongoing(self):
        up, down = resource("app", "n1"), resource("app", None)
        self.record(status(0, up), status(100, down), (LOST, 110, PACEMAKER, "timed out after 5s"), status(150, up), status(200, down))
        app, = [thing for thing in self.json("report", self.recording)["things"] if thing["name"] == "app"]
        self.assertEqual([outage["over"] for outage in app["interruptions"]], [True, False])

    def test_short_outages_in_a_row_are_one_incident(self):
        self.record(haproxy(0), *(record for second in (100, 110, 120) for record in (haproxy(second, frontend="STOP"), haproxy(second + 1))))
        self.assertEqual(self.incidents(), [(False, {"web": 3})])

    def test_checks_that_fail_later_belong_to_the_outage(self):
        self.record(haproxy(0), haproxy(100, frontend="STOP"), haproxy(110, "DOWN", "STOP"), haproxy(120))
        self.assertEqual(self.incidents(), [(False, {"web": 20})])

    def test_the_last_server_in_maintenance_is_a_planned_incident(self):
        self.record(haproxy(0), haproxy(100, "MAINT"), haproxy(110), (NUMBERS, 115, HAPROXY, "failures\nweb 15000 5000 50 50\n"))
        self.assertEqual(self.downtime(), [(10, True)])
        self.assertEqual(self.incidents(), [(True, {"web": 10})])

    def test_an_outage_begins_when_requests_fail_and_not_when_the_check_does(self):
        self.record(haproxy(0), haproxy(106, "DOWN"), haproxy(120), (NUMBERS, 125, HAPROXY, "failures\nweb 25000 5000 100 100\n"))
        self.assertEqual(self.downtime(), [(20, False)])
        self.assertEqual(self.incidents(), [(False, {"web": 20})])

    def test_a_server_that_haproxy_takes_out_by_itself_is_no_planned_work(self):
        self.record(haproxy(0), haproxy(20, "MAINT (resolution)"), haproxy(30), haproxy(120, "DRAIN (agent)"), haproxy(140),
                    haproxy(220, "MAINT"), haproxy(250))
        self.assertEqual(self.downtime(), [(10, False), (20, False), (30, True)])
        self.assertEqual(self.incidents(), [(False, {"web": 10}), (False, {"web": 20}), (True, {"web": 30})])
        self.assertIn("its host name does not resolve", self.json("incident", self.recording)["incidents"][0]["what"])

    def replay(self, second):
        return " ".join(cli_case.run("replay", self.recording, time.strftime("--at=%FT%TZ", time.gmtime(BEGIN + second))).stdout.split())

    def test_failed_requests_are_in_the_report_the_incident_and_the_replay(self):
        self.record(haproxy(0), (NUMBERS, 125, HAPROXY, "failures\nweb 25000 5000 100 100 application-errors\n"),
                    (NUMBERS, 285, HAPROXY, "failures\nweb 15000 5000 50 50\n"))
        self.assertEqual((self.downtime(), self.incidents()), ([(20, False), (10, False)], [(False, {"web": 20}), (False, {"web": 10})]))
        self.assertRegex(self.replay(110), r"CRITICAL: .*web: .*100 requests failed within 20s.*5xx.*\[application-errors\]")
        self.assertRegex(self.replay(275), "CRITICAL: .*the recording does not say why")
        for second in 95, 122:
            self.assertRegex(self.replay(second), r"^\S+ OK: ")

    def test_a_failover_between_two_statuses_is_an_outage_of_the_vips_services(self):
        kind, second, source, text = status(106, balanced("n2"), ("n1", "vip", "start", -500, 1), ("n2", "vip", "start", 104, 1))
        text = text.replace('id="1" online="true"', 'id="1" online="false" expected_up="true"').replace(
            "<status ", f'<fence_history><fence_event action="reboot" target="n1" delegate="n2" status="success" completed="{stamp(100)}"/></fence_history>'
            "<status ")
        self.record(status(0, balanced("n1"), ("n1", "vip", "start", -500, 1)), cib(*BALANCED), haproxy(0), haproxy(0, source=OTHER_HAPROXY),
                    (kind, second, source, text))
        self.assertEqual((self.downtime(), self.incidents()), ([(5, False)], [(False, {"web": 5, "vip": 5})]))
        self.assertRegex(cli_case.run("incident", self.recording).stdout, r"n1 was lost and fenced; web down for (about )?5s\n")

    def test_a_host_that_only_the_recorder_cannot_reach_is_no_outage(self):
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), haproxy(0, source=OTHER_HAPROXY), network(0, REPORT),
                    network(103, "silent\n"), (LOST, 105, HAPROXY, "timed out after 5s"), network(200, REPORT), (BACK, 210, HAPROXY, ""))
        self.assertEqual((self.downtime(), self.incidents()), ([], []))

    def record_balanced(self, *records):
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), haproxy(0, source=OTHER_HAPROXY), network(0, REPORT),
                    network(0, REPORT.replace("n1", "n2").replace("2.5", "2.2"), OTHER_NETWORK), *records)

    def test_a_late_poll_of_a_running_haproxy_is_an_outage_only_if_it_lasts(self):
        self.record_balanced((LOST, 105, HAPROXY, "timed out after 5s"), (BACK, 107, HAPROXY, ""),
                             (LOST, 205, HAPROXY, "timed out after 5s"), (BACK, 230, HAPROXY, ""))
        self.assertEqual((self.downtime(), self.incidents()), ([(30, False)], [(False, {"web": 30})]))
        web = self.json("report", self.recording)["things"][0]
        self.assertEqual((web["unknown_ms"], web["recorded_ms"] - web["up_ms"]), (7000, 30000))

    def record_unknown_after_late_polls(self, *records):
        """Both HAProxys time out, and the recorder's diagnosis follows."""
        late = [(LOST, 105, source, "timed out after 5s") for source in (OTHER_HAPROXY, HAPROXY)]
        self.record_balanced((DOCUMENT, 0, DIAGNOSIS, OK), *late, (DOCUMENT, 106, DIAGNOSIS, OK + "service\tweb\nstate\tunknown\n"), *records,
                             (BACK, 130, HAPROXY, ""), (BACK, 130, OTHER_HAPROXY, ""), (DOCUMENT, 130, DIAGNOSIS, OK))

    def test_an_unknown_diagnosis_does_not_confirm_a_late_poll(self):
        self.record_unknown_after_late_polls(network(115, "silent\n"), network(130, REPORT))
        self.assertEqual((self.downtime(), self.incidents()), ([], []))
        self.assertEqual(self.json("report", self.recording)["things"][0]["unknown_ms"], 30000)

    def test_the_host_confirms_a_late_poll_despite_an_unknown_diagnosis(self):
        self.record_unknown_after_late_polls(network(108, REPORT.replace("running", "suspended")), network(115, "silent\n"), network(130, REPORT))
        self.assertEqual(self.downtime(), [(15, False)])

    def record_hang_first_unknown(self, back):
        self.record_balanced((DOCUMENT, 0, DIAGNOSIS, OK), (LOST, 105, HAPROXY, "timed out after 5s"),
                             (DOCUMENT, 105, DIAGNOSIS, OK + "service\tweb\nstate\tunknown\n"), (DOCUMENT, 110, DIAGNOSIS, diagnosed_down(110)[3]),
                             (BACK, back, HAPROXY, ""), (DOCUMENT, back, DIAGNOSIS, OK))

    def test_a_hang_counts_once_the_recorder_has_diagnosed_it(self):
        self.record_hang_first_unknown(200)
        self.assertEqual(self.downtime(), [(90, False)])

    def test_a_short_late_poll_stays_unknown_despite_its_diagnosis(self):
        self.record_hang_first_unknown(115)
        self.assertEqual(self.downtime(), [])

    def test_a_host_that_returns_with_a_suspended_haproxy_begins_an_outage(self):
        self.record_balanced(network(103, "silent\n"), (LOST, 105, HAPROXY, "timed out after 5s"), network(150, REPORT.replace("running", "suspended")),
                             network(200, REPORT), (BACK, 200, HAPROXY, ""))
        self.assertEqual(self.downtime(), [(50, False)])

    def test_a_suspended_haproxy_is_down_until_its_host_reports_it_running(self):
        self.record_balanced(network(100, REPORT.replace("running", "suspended")), (LOST, 105, HAPROXY, "timed out after 5s"),
                             network(108, REPORT), (BACK, 115, HAPROXY, ""))
        self.assertEqual(self.downtime(), [(8, False)])

    def test_a_restart_of_the_recorder_does_not_end_the_outage_of_a_suspended_haproxy(self):
        without_services = diagnosed_down(122)[3].split("service\t")[0]
        suspended = REPORT.replace("running", "suspended")
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), network(0, REPORT), network(100, suspended),
                    (LOST, 105, HAPROXY, "timed out after 5s"), seconds=120)
        self.record(status(122, balanced("n1")), (DOCUMENT, 122, *cib(*BALANCED)[2:]), network(122, suspended),
                    (LOST, 122, HAPROXY, "no response: the process is suspended"), (DOCUMENT, 122, DIAGNOSIS, without_services),
                    network(250, REPORT), haproxy(250), (DOCUMENT, 250, DIAGNOSIS, OK), about="begun 122\n", start=122)
        self.assertEqual(self.downtime(), [(20, False), (128, False)])
        self.assertIn("The longest unplanned outage lasted 2m 28s.", " ".join(cli_case.run("report", self.recording).stdout.split()))
        self.assertEqual(self.incidents(), [(False, {"web": 148})])
        began = self.json("incident", self.recording)["incidents"][0]["from"]
        self.assertIn("service web down for 2m 28s, until", cli_case.run("incident", began, self.recording).stdout)

    def test_a_vip_on_the_other_side_of_a_partition_serves_while_its_host_reports_it(self):
        self.record_balanced(without_n1(100, "false"), network(140, "silent\n"), network(150, REPORT), status(150, balanced("n1")))
        self.assertEqual(self.downtime(), [(10, False)])
        self.assertEqual([thing["unknown_ms"] for thing in self.json("report", self.recording)["things"] if thing["name"] == "vip"], [40000])

    def test_any_hosts_configuration_tells_which_vip_a_service_has(self):
        def both(second, node):
            return status(second, balanced("n2") + resource("other", node, "ocf:heartbeat:IPaddr2", "" if node else 'target_role="Stopped"'))

        resources, tie = BALANCED
        other = VIP.replace('id="', 'id="o').replace("ovip", "other").replace("2.5", "2.6")
        self.record(both(0, "n2"), cib(resources + other, tie + tie.replace('"c" rsc="vip"', '"d" rsc="other"')),
                    haproxy(0), haproxy(0, source=OTHER_HAPROXY), network(0, REPORT.replace("2.5", "2.1")),
                    network(0, REPORT.replace("n1", "n2") + "proxy\tweb\t\t\t0\t-1\nbind\t192.0.2.5\t80\n", OTHER_NETWORK),
                    both(100, None), network(120, "silent\n"), haproxy(200, "DOWN", source=OTHER_HAPROXY), haproxy(207, source=OTHER_HAPROXY))
        self.assertEqual(self.downtime(), [(7, False)])

    def test_a_stop_without_quorum_is_not_planned(self):
        lost = 'with_quorum="true"', 'with_quorum="false"'
        self.record_balanced(edited(status(20, balanced("n1")), lost), network(200, REPORT.replace("2.5", "2.1")),
                             edited(status(202, balanced(None), ("n1", "vip", "stop", 200, 0), changed=199), lost),
                             network(210, REPORT), status(210, balanced("n1"), ("n1", "vip", "start", 210, 0), changed=199))
        self.assertEqual(self.downtime(), [(10, False)])

    def test_a_vip_whose_monitor_timed_out_serves_until_it_is_removed(self):
        failure = (f'<failures><failure op_key="vip_monitor_1000" node="n1" exitstatus="error" exitcode="1" call="9" status="Timed Out" '
                   f'last-rc-change="{stamp(100)}" interval="1000" task="monitor"/></failures>')
        failed = edited(status(100, balanced("n1")), (vip("n1"), vip("n1").replace(' failed="false"', ' failed="true"')), ("<status ", f"{failure}<status "))
        self.record_balanced(failed, network(120, REPORT.replace("2.5", "2.1")), network(123, REPORT), status(140, balanced("n1")))
        self.assertEqual(self.downtime(), [(3, False)])

    def test_the_loss_of_a_node_counts_from_its_silence_unless_that_is_old(self):
        self.record_balanced(network(50, "silent\n"), without_n1(60, "true"), network(70, REPORT), status(70, balanced("n1")),
                             network(100, "silent\n"), without_n1(200, "true"), network(210, REPORT), status(210, balanced("n1")))
        self.assertEqual(self.downtime(), [(20, False), (10, False)])

    def test_the_loss_of_a_node_counts_from_its_silence_although_polls_time_out_first(self):
        self.record_balanced(network(50, "silent\n"), (LOST, 53, HAPROXY, "timed out after 2s"), without_n1(60, "true"),
                             network(70, REPORT), (BACK, 70, HAPROXY, ""), status(70, balanced("n1")))
        self.assertEqual(self.downtime(), [(20, False)])
        web = self.json("report", self.recording)["things"][0]
        self.assertEqual((web["unknown_ms"], web["recorded_ms"] - web["up_ms"]), (0, 20000))

    def test_a_lost_holder_is_an_outage_although_no_status_shows_its_vip_down(self):
        unlinked = "holter-diagnosis 1\ncluster\tcritical\nproblem\tlink-all-down\nsubject\tn1\nseverity\tcritical\nabout\tnode\tn1\t\t\n"
        self.record_balanced((DOCUMENT, 0, DIAGNOSIS, OK), network(100, "silent\n"), (DOCUMENT, 104, DIAGNOSIS, unlinked),
                             (LOST, 105, HAPROXY, "timed out after 5s"), status(124, balanced("n2")),
                             network(124, REPORT.replace("n1", "n2"), OTHER_NETWORK))
        self.assertEqual(self.downtime(), [(24, False)])

    def test_keepalived_takes_over_from_a_silent_host(self):
        def report(second, number, holds):
            addresses = f"address\t192.0.2.{number}\n" + "address\t192.0.2.5\n" * holds
            return network(second, f"host\tn{number}\trunning\trunning\t\t\n{addresses}{VRRP}", NETWORK + number - 1)

        self.record(haproxy(0), haproxy(0, source=OTHER_HAPROXY), report(0, 1, True), report(0, 2, False),
                    network(50, "silent\n"), report(54, 1, True), network(100, "silent\n"), report(105, 2, True))
        self.assertEqual((self.downtime(), self.incidents()), ([(5, False)], [(False, {"web": 5})]))

    def test_writes_fail_from_the_first_failed_check_if_the_primary_is_gone(self):
        up, failing, down = ("UP", "L7OK"), ("UP 2/3", "L7TOUT"), ("DOWN", "L7TOUT")
        self.record(redis(0, up, down), redis(50, failing, down), redis(53, up, down),
                    redis(100, failing, down), redis(106, down, down), redis(110, down, up), redis(200, up, failing), redis(230, up, down))
        self.assertEqual(self.downtime(), [(10, False), (30, False)])
        text = " ".join(cli_case.run("report", self.recording).stdout.split())
        self.assertIn("at most 30s unplanned service db: b was still in rotation while a was the primary", text)
        self.assertIn("clients can notice before any monitor", text)

    def test_a_replica_behind_the_primary_gets_no_writes_with_balance_first(self):
        up, failing, down = ("UP", "L7OK"), ("UP 2/3", "L7TOUT"), ("DOWN", "L7TOUT")
        states = (0, up, down), (50, up, failing), (80, up, down), (100, failing, up), (110, down, up), (200, down, up)
        self.record(*(redis(*state, balance="first") for state in states))
        self.assertEqual(self.downtime(), [(10, False)])

    def test_a_replica_behind_a_primary_with_maxconn_can_get_writes(self):
        up, failing, down = ("UP", "L7OK"), ("UP 2/3", "L7TOUT"), ("DOWN", "L7TOUT")
        states = (0, up, down), (50, up, failing), (80, up, down), (200, up, down)
        self.record(*(redis(*state, balance="first", maxconn=10) for state in states))
        self.assertEqual(self.downtime(), [(30, False)])

    def test_an_incident_blames_the_first_edited_line_that_can_do_harm(self):
        lines = "description shop", "option httpchk GET /gone"
        edits = "".join(f"edit\thaproxy\t/etc/haproxy/haproxy.cfg\t{(BEGIN + 98) * 1000}\t1\tbackend web\t\t{line}\n" for line in lines)
        self.record(haproxy(0), network(0, REPORT), network(99, REPORT + edits), haproxy(100, "DOWN"), haproxy(130))
        text = json.dumps(self.json("incident", self.recording))
        self.assertEqual([line in text for line in lines], [False, True], text)

    def test_a_call_id_that_is_reused_after_a_reboot_is_another_operation(self):
        running = group(vip("n1"), resource("app", "n1"))
        self.record(status(0, running), cib(GROUP), status(102, running, ("n1", "app", "start", 100, 1)),
                    edited(status(192, running, ("n1", "app", "start", 190, 1)), ('call="1190"', 'call="1100"')))
        self.assertEqual([event["kind"] for event in self.json("events", self.recording)["events"]].count("start"), 2)

    def test_a_replay_has_the_availability_up_to_its_moment(self):
        self.record(haproxy(0), haproxy(100, "DOWN"), haproxy(125))
        terminal = Terminal("replay", self.recording, time.strftime("--at=%FT%TZ", time.gmtime(BEGIN + 250)))
        self.addCleanup(terminal.close)
        terminal.wait_for(b"HISTORY")
        terminal.press(b"9", b"LAST 24 HOURS", b"90.0")
        terminal.type(b"<")
        terminal.read_until(lambda _: "80.0" in terminal.screen())

    def test_failures_begin_late_in_a_minute_that_has_few(self):
        self.record(haproxy(0), *((NUMBERS, second, HAPROXY, f"errors 60000 hrsp_5xx\n2 {count}\n") for second, count in ((120, 15), (180, 60), (240, 60))))
        incident, = self.json("incident", self.recording)["incidents"]
        self.assertEqual(incident["from"], time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(BEGIN + 105)))

    def test_the_incidents_of_a_live_cluster_have_those_of_its_recording(self):
        self.record(haproxy(0), haproxy(100, frontend="STOP"), haproxy(115))
        journalctl = os.path.join(self.folder.name, "journalctl")
        with open(journalctl, "w", encoding="utf-8") as file:
            file.write(f"#!/bin/sh\necho '{time.strftime('%Y-%m-%dT%H:%M:%S+0000', time.gmtime(BEGIN + 10))} n1 pacemaker-controld[9]:  "
                       "notice: Node n2 state is now lost'\n")
        os.chmod(journalctl, 0o755)
        found = self.json("incident", "--pacemaker=local", "--corosync=off", "--haproxy=off", f"--recordings={self.folder.name}",
                          "--since=2026-05-28T00:00:00Z", env={"PATH": f"{self.folder.name}:{os.environ['PATH']}"})
        missed = {incident["what"]: [each["ms"] for each in incident["missed"]] for incident in found["incidents"]}
        self.assertIn("n2 was lost", missed)
        self.assertEqual(missed["frontend web is not accepting connections"], [15000])


if __name__ == "__main__":
    cli_case.main()
