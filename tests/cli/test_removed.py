#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Reports after something was removed from the configuration, and after the whole cluster was stopped."""

import json
import os
import re
import subprocess
import time

import cli_case
from cli_case import holter_argv, wait_until
from test_events import Told, cib as scheduler_input, operation
from test_recorded_diagnosis import OK
from test_replay import BEGIN
from test_service_outages import (BACK, BALANCED, DIAGNOSIS, DOCUMENT, GROUP, HAPROXY, LOST, OTHER_HAPROXY, OTHER_NETWORK, PACEMAKER, Recorded, balanced,
                                  cib, edited, group, haproxy, network, resource, status, vip)

JOB = '<primitive id="job" class="ocf" provider="heartbeat" type="Dummy"/>'
# The configuration, and the name in the operation history.
FORMS = ((JOB, "job"), (f'<group id="jobs">{JOB}</group>', "job"), (f'<clone id="jobs">{JOB}</clone>', "job"),
         ('<bundle id="job"><podman image="job"/></bundle>', "job-podman-0"))


class SchedulerInputs(Told):
    def save(self, *steps):
        """A step is its second, the resources, and the membership and history of venus. Without these, venus has been removed."""
        for number, (second, resources, *venus) in enumerate(steps, 1):
            text = scheduler_input(second, epoch=number, nodes=[("mars", "true", ""), *([("venus", *venus)] if venus else [])])
            text = text.replace("<resources/>", f"<resources>{resources}</resources>").replace('expected="', 'join="member" expected="')
            self.put(f"pe-input-{number}.bz2", text if venus else text.replace('<node id="2" uname="venus"/>', ""))

    def read(self, command, key):
        return json.loads(cli_case.run(command, self.folder.name, "--format=json").stdout)[key]

    def outages(self, name):
        thing, = [thing for thing in self.read("report", "things") if thing["name"] == name]
        return [(round(outage["ms"], -4) // 1000, outage["over"]) for outage in thing["interruptions"]]

    def incidents(self):
        return [(incident["over"], [missed["name"] for missed in incident["missed"]]) for incident in self.read("incident", "incidents")]

    def test_a_deleted_resource_is_not_lost_with_its_former_node(self):
        for form, name in FORMS:
            with self.subTest(form):
                self.save((10, form, "true", operation(name, "start", 10, 1)), (100, "", "true", ""), (500, "", "false", ""), (600, "", "true", ""))
                self.assertEqual((self.outages("job"), self.incidents()), ([], [(True, [])]))
                self.assertNotIn("job down", json.dumps(self.read("events", "events")))

    def test_deleting_a_resource_that_cannot_start_ends_its_incident(self):
        for form, name in FORMS:
            with self.subTest(form):
                self.save((100, form, "true", operation(name, "start", 100, 1, result=1)), (200, "", "true", ""), (900, "", "true", ""))
                self.assertEqual((self.outages("job"), self.incidents()), ([(100, True)], [(True, [] if "clone" in form else [name])]))

    def test_a_resource_is_not_down_between_its_deletion_and_its_return(self):
        self.save((10, JOB, "true", operation("job", "start", 5, 1)), (100, JOB, "true", operation("job", "stop", 100, 2)), (150, "", "true", ""),
                  (500, JOB, "true", operation("job", "start", 499, 3)), (700, JOB, "true", operation("job", "stop", 700, 4)),
                  (900, JOB, "true", operation("job", "stop", 700, 4)))
        self.assertEqual(self.outages("job"), [(50, True), (200, False)])

    def test_a_lost_node_is_down_until_it_is_removed(self):
        self.save((10, "", "true", ""), (100, "", "false", ""), (200, "", "false", ""))
        self.assertEqual(self.incidents(), [(False, [])])
        self.save((10, "", "true", ""), (100, "", "false", ""), (200, ""), (900, ""))
        self.assertEqual((self.outages("venus"), self.incidents()), ([(100, True)], [(True, [])]))


RUNNING = group(vip("n1"), resource("app", "n1"))
DISABLED = group(vip("n1"), resource("app", None, more='target_role="Stopped"'))


class Recordings(Recorded):
    def assert_over(self, name, seconds):
        thing, = [thing for thing in self.json("report", self.recording)["things"] if thing["name"] == name]
        self.assertEqual([(round(outage["ms"], -4) // 1000, outage["over"]) for outage in thing["interruptions"]], [(seconds, True)])
        self.assertEqual([incident["over"] for incident in self.json("incident", self.recording)["incidents"]], [True])

    def test_a_deleted_group_takes_its_service_with_it(self):
        self.record(status(0, RUNNING), cib(GROUP), status(101, DISABLED, ("n1", "app", "stop", 100, 0), changed=100), status(150, "", changed=150))
        self.assert_over("shop", 50)
        self.assert_over("app", 50)

    def test_a_deletion_does_not_prolong_an_outage_whose_end_was_erased(self):
        self.record(status(0, RUNNING), cib(GROUP), status(101, DISABLED, ("n1", "app", "stop", 100, 0), changed=100), status(150, RUNNING, changed=150),
                    status(250, "", changed=250))
        self.assert_over("app", 50)

    def test_a_deleted_backend_is_no_longer_down(self):
        self.record(haproxy(0), haproxy(100, "DOWN"), edited(haproxy(150), ("web", "shop")))
        self.assert_over("web", 50)

    def test_the_last_table_of_a_dead_haproxy_keeps_no_backend_alive(self):
        self.record(haproxy(0), haproxy(0, source=OTHER_HAPROXY), (LOST, 50, OTHER_HAPROXY, "Connection refused"),
                    haproxy(100, "DOWN"), edited(haproxy(150), ("web", "shop")))
        self.assert_over("web", 50)

    def test_an_haproxy_that_never_ran_keeps_no_backend_alive(self):
        self.record(haproxy(0), (LOST, 0, OTHER_HAPROXY, "Connection refused"), haproxy(100, "DOWN"), edited(haproxy(150), ("web", "shop")))
        self.assert_over("web", 50)

    def test_a_backend_that_only_a_dead_haproxy_had_is_not_deleted(self):
        self.record(edited(haproxy(0), ("web", "shop")), haproxy(0, source=OTHER_HAPROXY), haproxy(100, "DOWN", source=OTHER_HAPROXY),
                    (LOST, 150, OTHER_HAPROXY, "Connection refused"))
        self.assertEqual([incident["over"] for incident in self.json("incident", self.recording)["incidents"]], [False])

    def test_a_deleted_server_is_no_longer_down(self):
        self.record(haproxy(0), haproxy(100, "DOWN"), edited(haproxy(150), ("web,a", "web,b")))
        self.assert_over("web", 50)

    def test_a_removed_node_ends_its_incident_even_if_its_server_is_left(self):
        lost = edited(status(100, ""), ('id="2" online="true" standby="false" unclean="false"', 'id="2" online="false" unclean="true"'))
        server = edited(haproxy(101), ("web,a", f"web,n2,{BEGIN + 101},DOWN,1,1,2\nweb,a"))
        self.record(edited(haproxy(0), ("web,a", f"web,n2,{BEGIN},UP,1,1,2\nweb,a")), server,
                    status(0, ""), lost, (DOCUMENT, 150, PACEMAKER, re.sub('<node name="n2".*?>', "", status(150, "")[3])))
        self.assert_over("n2", 50)


NOT_RUNNING = "holter-diagnosis 1\ncluster\twarning\nproblem\tpacemaker-not-running-here\nsubject\t\nseverity\twarning\nabout\tcluster\tlocal\t\t\n"


def shutting_down(resources, *numbers):
    return edited(status(99, resources), *((f'id="{number}" online', f'id="{number}" shutdown="true" online') for number in numbers))


def stopped(resources):
    """Pacemaker is not running from second 100 to 200. It then has a new time for the last change."""
    return ((LOST, 100, PACEMAKER, "exit status 102"), (DOCUMENT, 100, DIAGNOSIS, NOT_RUNNING),
            (BACK, 200, PACEMAKER, ""), (DOCUMENT, 200, DIAGNOSIS, OK), status(200, resources, changed=199))


class StoppedCluster(Recorded):
    def figures(self, name, *options):
        """The seconds up, down and unknown."""
        thing, = [thing for thing in self.json("report", self.recording, *options)["things"] if thing["name"] == name]
        down_ms = thing["planned_ms"] + thing["unplanned_ms"]
        self.assertEqual(thing["recorded_ms"] - thing["up_ms"], down_ms)
        return [round(ms, -4) // 1000 for ms in (thing["up_ms"], down_ms, thing["unknown_ms"])]

    def test_everything_is_down_and_no_old_change_is_blamed(self):
        self.record(status(0, RUNNING), cib(GROUP), shutting_down(RUNNING, 1, 2), *stopped(group(vip(None), resource("app", None))),
                    status(203, RUNNING, ("n1", "vip", "start", 201, 0), ("n2", "app", "start", 202, 0), changed=199))
        for name in "shop", "app", "n1":
            self.assertEqual(self.figures(name), [200, 100, 0], name)
        self.assertEqual(self.figures("shop", time.strftime("--since=%Y-%m-%dT%H:%M:%SZ", time.gmtime(BEGIN + 150))), [100, 50, 0])
        self.assertNotRegex(cli_case.run("report", self.recording).stdout, "No data|ada|ongoing")

    def test_an_haproxy_that_still_responds_serves_no_one_without_its_vip(self):
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), shutting_down(balanced("n1"), 1, 2), *stopped(balanced("n1")))
        self.assertEqual(self.downtime(), [(100, True)])

    def test_the_hosts_show_a_stop_that_no_status_has(self):
        host = "host\t{}\tunknown\tunknown\t\t\naddress\t192.0.2.{}\n".format
        self.record(status(0, RUNNING), cib(GROUP), network(0, host("n1", 5)), network(0, host("n2", 2), OTHER_NETWORK),
                    network(100, host("n1", 1)), network(200, host("n1", 5)), *stopped(RUNNING))
        self.assertEqual(self.figures("shop"), [200, 100, 0])

    def test_the_responses_of_all_hosts_show_a_stop_between_two_polls(self):
        self.record(status(0, RUNNING, ("n1", "app", "start", -50, 0)), cib(GROUP), (LOST, 100, PACEMAKER, "n1: exit status 102; n2: exit status 102"),
                    (BACK, 200, PACEMAKER, ""), status(200, RUNNING, ("n1", "app", "start", 199, 0)))
        for name in "shop", "app", "vip", "n2":
            self.assertEqual(self.figures(name), [200, 100, 0], name)

    def test_the_number_of_stopped_hosts_needs_no_words(self):
        self.record(status(0, RUNNING, ("n1", "app", "start", -50, 0)), cib(GROUP), (LOST, 100, PACEMAKER, "(2 stopped) not running"),
                    (BACK, 200, PACEMAKER, ""), status(200, RUNNING, ("n1", "app", "start", 199, 0)))
        self.assertEqual(self.figures("shop"), [200, 100, 0])

    def test_a_restart_within_seconds_is_an_outage(self):
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), shutting_down(balanced("n1"), 1, 2),
                    (LOST, 100, PACEMAKER, "n1: exit status 102; n2: exit status 102"), (BACK, 104, PACEMAKER, ""), status(104, balanced("n1")))
        self.assertEqual(self.downtime(), [(4, True)])

    def test_an_outage_begins_with_a_stop_that_no_status_completes(self):
        last = edited(shutting_down(balanced("n1"), 1, 2), ('IPaddr2" role="Started"', 'IPaddr2" role="Stopping"'))
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), (DOCUMENT, 90, *last[2:]), *stopped(balanced("n1")))
        self.assertEqual(self.downtime(), [(110, True)])

    def test_a_stop_on_one_leaving_node_is_no_stop_of_the_cluster(self):
        moving = edited(shutting_down(balanced("n1"), 1), ('IPaddr2" role="Started"', 'IPaddr2" role="Stopping"'))
        self.record(status(0, balanced("n1")), cib(*BALANCED), haproxy(0), moving, status(101, balanced("n2")))
        self.assertNotIn("the cluster was stopped", cli_case.run("report", self.recording, "--format=json").stdout)

    def test_one_node_that_restarts_within_seconds_is_no_outage(self):
        self.record(status(0, RUNNING), cib(GROUP), shutting_down(RUNNING, 1), (LOST, 100, PACEMAKER, "exit status 102"), (BACK, 109, PACEMAKER, ""))
        self.assertEqual(self.figures("app"), [290, 0, 10])

    def test_another_failure_of_seconds_is_neither_an_outage_nor_unknown(self):
        self.record(status(0, RUNNING), cib(GROUP), (LOST, 100, PACEMAKER, "exit status 1"), (BACK, 109, PACEMAKER, ""))
        self.assertEqual(self.figures("app"), [300, 0, 0])

    def test_the_diagnosis_counts_the_hosts_whatever_they_said(self):
        self.record(status(0, RUNNING), cib(GROUP), (LOST, 100, PACEMAKER, "n1: exit status 107; n2: Not connected"),
                    (DOCUMENT, 100, DIAGNOSIS, NOT_RUNNING + "stopped-hosts\t2\nstopped-at-once\t1\n"), seconds=900)
        self.assertEqual(self.downtime(), [(800, True)])

    def test_a_node_that_stays_stopped_cannot_speak_for_the_others(self):
        self.record(status(0, RUNNING), cib(GROUP), shutting_down(RUNNING, 1, 2), *stopped(RUNNING)[:2], seconds=900)
        for name in "app", "n2", "shop":
            self.assertEqual(self.figures(name), [100, 300, 500], name)

    def test_operations_show_when_the_others_restarted(self):
        self.record(status(0, RUNNING, ("n1", "app", "start", -50, 0)), cib(GROUP), shutting_down(RUNNING, 1, 2), *stopped(RUNNING)[:2],
                    (BACK, 800, PACEMAKER, ""), (DOCUMENT, 800, DIAGNOSIS, OK),
                    status(800, RUNNING.replace('"n1" id="1"', '"n2" id="2"'), ("n2", "vip", "start", 159, 0), ("n2", "app", "start", 160, 0)), seconds=900)
        for name in "app", "shop":
            self.assertEqual(self.figures(name)[1], 60, name)

    def test_a_resource_that_restarts_elsewhere_has_left_its_old_node(self):
        moved = group(vip("n2"), resource("app", "n2"))
        self.record(status(0, RUNNING, ("n1", "app", "start", -50, 0)), cib(GROUP), status(20, DISABLED, ("n1", "app", "stop", 20, 0), changed=20),
                    status(30, RUNNING, ("n1", "app", "start", 30, 0), changed=30), shutting_down(RUNNING, 1, 2), *stopped(moved)[:-1],
                    status(200, moved, ("n2", "app", "start", 199, 0)),
                    status(400, DISABLED.replace('"n1" id="1"', '"n2" id="2"'), ("n2", "app", "stop", 400, 0), changed=400),
                    status(450, moved, ("n2", "app", "start", 450, 0), changed=450), seconds=600)
        self.assertEqual(self.figures("app"), [440, 160, 0])

    def test_a_later_restart_does_not_prolong_a_stop(self):
        self.record(status(0, RUNNING), cib(GROUP), shutting_down(RUNNING, 1, 2), *stopped(RUNNING),
                    status(450, RUNNING, ("n1", "app", "start", 450, 0), changed=450), seconds=600)
        self.assertEqual(self.figures("app"), [500, 100, 0])

    def test_the_last_start_on_an_unpolled_node_may_not_be_the_first(self):
        self.record(status(0, RUNNING), cib(GROUP), shutting_down(RUNNING, 1, 2), *stopped(RUNNING)[:2], (BACK, 800, PACEMAKER, ""),
                    (DOCUMENT, 800, DIAGNOSIS, OK), status(800, RUNNING, ("n2", "app", "start", 700, 0)), seconds=900)
        self.assertEqual(self.figures("app"), [200, 300, 400])

    def test_a_running_recorder_notes_a_stop_with_any_exit_status(self):
        self.recording = f"{self.folder.name}/rec"
        xml = self.write("status.xml", re.sub('<node name="n2".*?>|<last_update.*?>', "", status(0, RUNNING)[3]))
        tool = self.write("crm_mon", f"cat {xml} 2>/dev/null || exit 107")

        def output(command):
            return cli_case.run(command, self.recording, "--format=json").stdout

        with subprocess.Popen(holter_argv("record", f"--recordings={self.recording}", f"--pacemaker=exec:sh {tool}", "--corosync=off", "--haproxy=off"),
                              env={"HOME": self.folder.name, "PATH": os.defpath}, stderr=subprocess.DEVNULL) as recorder:
            try:
                wait_until(lambda: '"app"' in output("report"), process=recorder, pause=0.1)
                os.remove(xml)
                wait_until(lambda: "stopped" in output("incident"), process=recorder, pause=0.1)
            finally:
                recorder.terminate()
        incident, = self.json("incident", self.recording)["incidents"]
        self.assertEqual((incident["what"], incident["planned"]), ("Pacemaker stopped on all nodes", True))

    def test_a_stop_is_one_planned_incident_whatever_was_changed_before(self):
        stopping = edited(status(99, group(vip("n1"), resource("app", None)), ("n1", "app", "stop", 96, 0), changed=90),
                          (" online", ' shutdown="true" online'))
        self.record(status(0, RUNNING), cib(GROUP), status(90, RUNNING, changed=90), stopping, *stopped(RUNNING)[:-1],
                    status(200, RUNNING, ("n1", "app", "start", 199, 0), changed=199))
        incident, = self.json("incident", self.recording)["incidents"]
        self.assertEqual((incident["what"], incident["planned"], incident["over"]), ("Pacemaker stopped on all nodes", True, True))
        self.assertEqual([event["kind"] for event in self.json("events", self.recording)["events"]].count("configuration"), 1)

    def test_one_stopped_node_says_nothing_about_the_others(self):
        self.record(status(0, balanced("n2")), cib(*BALANCED), haproxy(0), shutting_down(balanced("n2"), 1), *stopped(balanced("n2")),
                    (LOST, 100, HAPROXY, "Connection refused"), (BACK, 200, HAPROXY, ""))
        self.assertEqual((self.figures("vip"), self.figures("web")), ([200, 0, 100], [200, 0, 100]))

    def test_unmanaged_resources_may_keep_running(self):
        unmanaged = RUNNING.replace('managed="true"', 'managed="false"')
        self.record(status(0, unmanaged), cib(GROUP), shutting_down(unmanaged, 1, 2), *stopped(unmanaged))
        self.assertEqual((self.figures("app"), self.downtime()), ([200, 0, 100], []))

    def test_hosts_that_stop_responding_are_no_evidence(self):
        self.record(status(0, RUNNING), cib(GROUP), shutting_down(RUNNING, 1, 2), *stopped(RUNNING)[:2],
                    (DOCUMENT, 150, DIAGNOSIS, NOT_RUNNING.replace("pacemaker-not-running-here", "source-failed")))
        self.assertEqual(self.figures("app"), [100, 50, 150])

    def test_downtime_that_operations_prove_counts_without_a_status(self):
        self.record(status(0, RUNNING), cib(GROUP), status(101, DISABLED, ("n1", "app", "stop", 100, 0), changed=100),
                    (LOST, 110, PACEMAKER, "No route to host"),
                    (BACK, 200, PACEMAKER, ""), status(200, RUNNING, ("n1", "app", "start", 180, 0), changed=180))
        self.assertEqual(self.figures("app"), [200, 80, 20])


if __name__ == "__main__":
    cli_case.main()
