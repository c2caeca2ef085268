#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter events: why something happened, as the logs of all versions say it."""

import json
import re

import cli_case
from test_events import Told, cib


def log(node, *lines, program="pacemaker-controld"):
    """Lines of a journal: the seconds after ten o'clock, and what was said, by the controller or by "PROGRAM: …"."""
    text = ""
    for after, words in lines:
        name, _, own = words.partition(": ") if words.startswith(("corosync: ", "pacemakerd: ", "pacemaker-", "crmd: ", "pengine: ")) else (program, "", words)
        text += f"2026-03-02T10:{int(after) // 60:02}:{after % 60:09.6f}+0000 {node} {name}[8]:  notice: {own or words}\n"
    return text


def raw(node, *lines):
    """The same, each with the program that says it in front: "kernel: …"."""
    return "".join(f"2026-03-02T10:{int(after) // 60:02}:{after % 60:09.6f}+0000 {node} {words}\n" for after, words in lines)


class Causes(Told):
    def tell(self, **logs):
        """The events, each with the story that it is of."""
        for node, text in logs.items():
            self.put(f"{node}/journal.txt", text)
        events = self.events()
        roots = {event["id"]: event for event in events}
        for event in events:
            event["root"] = roots[event["story"]]
        return events

    def find(self, events, kind, **more):
        found = [e for e in events if e["kind"] == kind and all(e[key] == value for key, value in more.items())]
        self.assertEqual(len(found), 1, [(e["kind"], e["text"]) for e in events])
        return found[0]

    def test_a_start_that_a_busy_node_begins_late_counts_once(self):
        ordered = log("mars", (10, "Initiating start operation shop_start_0 on venus"))
        begun = (31, "Requesting local execution of start operation for shop on venus")
        events = self.tell(mars=ordered, venus=log("venus", begun, (95, "Result of start operation for shop on venus: ok")))
        self.assertEqual(self.find(events, "start")["time"][11:19], "10:01:35")
        events = self.tell(mars=ordered, venus=log("venus", begun))
        self.assertNotIn("start", [event["kind"] for event in events], "it never completed")

    def test_a_node_that_is_back_before_sbd_reports_its_fencing(self):
        fenced = "Peer venus was terminated (reboot) by mars on behalf of pacemaker-controld.8: OK"
        lines = [(60, "Node venus state is now lost"), (125, "Node venus state is now member"), (185, fenced),
                 (188, "Result of start operation for shop on mars: ok")]
        events = self.tell(mars=log("mars", *lines))
        for kind in "fenced", "start":
            self.assertEqual(self.find(events, kind)["root"]["kind"], "node-lost")
        done = cli_case.run("incident", self.folder.name, "--format=json")
        self.assertEqual(len(json.loads(done.stdout)["incidents"]), 1)
        again = [event for event in self.tell(mars=log("mars", *lines, (400, fenced))) if event["kind"] == "fenced"][1]
        self.assertEqual(again["root"]["kind"], "fenced", "one loss explains one fencing")

    def test_a_fencing_on_request_is_no_loss(self):
        gone = [(37, "Node venus state is now lost"), (38, "Peer venus was terminated (reboot) by mars on behalf of pacemaker-controld.8: OK")]
        venus = raw("venus", (6, "sbd[9]:  warning: inquisitor_child: Servant pcmk is outdated (age: 892)"))
        events = self.tell(mars=log("mars", (5, "pacemaker-schedulerd: Cluster node venus will be fenced: termination was requested"), *gone), venus=venus)
        lost = self.find(events, "node-lost")
        self.assertEqual((lost["text"], lost["root"]["kind"]), ("venus went down for a requested fencing", "fenced"))
        self.assertIn("sbd got no response", self.find(self.tell(mars=log("mars", *gone), venus=venus), "node-lost")["text"])

    def test_a_node_whose_name_is_not_known_yet(self):
        events = self.tell(mars=log("mars", (5, "Node (null) state is now member | nodeid=2 previous=unknown"), (9, "Node venus state is now member")))
        self.assertEqual([event["node"] for event in events], ["venus"])

    def test_a_node_that_starts_alone_has_not_lost_quorum(self):
        events = self.tell(mars=log("mars", (5, "pacemakerd: Starting Pacemaker 2.1.5"), (6, "Quorum lost"), (20, "Quorum acquired"), (200, "Quorum lost")))
        self.assertEqual(self.find(events, "quorum-lost")["time"][11:19], "10:03:20")

    def test_the_files_of_a_sosreport_are_as_old_as_the_report(self):
        self.put("sos/var/log/syslog", "Feb  9 22:33:58 mars crmd[8]:  notice: Result of start operation for shop on mars: ok\n")
        self.put("sos/sos_commands/date/date", "Thu Feb 10 16:19:17 UTC 2022\n")
        self.assertEqual(self.find(self.events(), "start")["time"][:10], "2022-02-09")

    def test_a_node_that_is_told_of_its_own_fencing(self):
        """It stops its Pacemaker, and the others start what ran there for the fencing, and not for that."""
        for said in ("We were allegedly just fenced by mars for mars!", "We were alegedly just fenced by mars for mars with ilo!"):
            events = self.tell(
                mars=log("mars", (60, "Node venus state is now lost"), (80, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                         (81, "Result of start operation for shop on mars: ok")),
                venus=log("venus", (80.1, said), (80.2, "pacemakerd: Shutting cluster down because pacemaker-controld[8] had fatal failure"),
                          (80.3, "pacemakerd: Shutting down Pacemaker")))
            stopped = self.find(events, "pacemaker-stopped")
            self.assertEqual(stopped["text"], "Pacemaker is stopping on venus (it was notified that mars had fenced it)")
            self.assertEqual({stopped["root"]["kind"], self.find(events, "start")["root"]["kind"]}, {"node-lost"})

    def test_what_has_started_since_a_change_stops_for_a_newer_one(self):
        """A resource is restarted, and seconds later its node is put into standby."""
        def changed(at, line, client, version):
            return [(at, f"pacemaker-based: {line}"),
                    (at, f"pacemaker-based: Completed cib_modify operation for section nodes: OK (rc=0, origin=mars/{client}/1, version=0.{version}.0)")]
        ban = '++ /cib/configuration/constraints:  <rsc_location id="cli-ban-shop" rsc="shop" node="venus"/>'
        standby = """++ /cib/configuration/nodes/node[@id='1']/instance_attributes[@id='nodes-1']:  <nvpair id="nodes-1-standby" name="standby" value="on"/>"""
        events = self.tell(mars=log("mars", *changed(60, ban, "crm_resource", 5), (61, "Result of start operation for shop on mars: ok"),
                                    *changed(63, standby, "crm_attribute", 6), (64, "Result of stop operation for shop on mars: ok")))
        self.assertIn("cli-ban-shop", self.find(events, "start")["root"]["text"])
        self.assertIn("standby", self.find(events, "stop")["root"]["text"])
        events = self.tell(mars=log("mars", *changed(60, ban, "crm_resource", 5), (61, "Result of start operation for shop on mars: ok"),
                                    (63, "pacemakerd: Shutting down Pacemaker"), (64, "Result of stop operation for shop on mars: ok")))
        self.assertEqual(self.find(events, "stop")["root"]["kind"], "pacemaker-stopped")
        events = self.tell(mars=log("mars", *changed(60, ban, "crm_resource", 5), (61, "Result of start operation for shop on mars: ok"),
                                    (62, "Result of monitor operation for till on mars: error"), (63, "Result of stop operation for till on mars: ok"),
                                    (63, "Result of stop operation for shop on mars: ok")))
        self.assertIn("cli-ban-shop", self.find(events, "stop", resource="shop")["root"]["text"])

    def test_a_node_that_is_stopped_after_it_was_back(self):
        """What had gone wrong before its return is not why."""
        events = self.tell(
            mars=log("mars", (50, "Node venus state is now lost"), (54, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                     (65, "Node venus state is now member")),
            venus=log("venus", (51, "pacemakerd: Could not connect to Corosync CFG: CS_ERR_LIBRARY | rc=2"), (62, "pacemakerd: Starting Pacemaker 2.1.5"),
                      (90, "pacemakerd: Shutting down Pacemaker")))
        self.assertEqual(self.find(events, "pacemaker-stopped")["text"], "Pacemaker is stopping on venus")

    def test_a_stop_that_its_node_did_not_live_to_end(self):
        """Two logs have the request, and none its result."""
        asked = "Initiating stop operation shop_stop_0 {}on venus"
        events = self.tell(mars=log("mars", (10, asked.format("")), (60, "Node venus state is now lost"),
                                    (80, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                                    (81, "Result of start operation for shop on mars: ok")),
                           venus=log("venus", (10, asked.format("locally "))) +
                           raw("venus", (11, "Filesystem(shop)[9]: INFO: sending signal TERM to: root 8 1 0 Mar01 ? 00:00:11 /usr/sbin/pacemakerd")) +
                           log("venus", (12, "Result of stop operation for mail on venus: ok")))
        self.assertEqual([e["resource"] for e in events if e["kind"] == "stop"], ["mail"])

    def test_a_failure_that_is_over_moves_nothing(self):
        """What worked again is moved for what has happened since."""
        events = self.tell(mars=log("mars", (30, "Node terra state is now lost"), (34, "Result of start operation for shop on mars: ok")),
                           venus=log("venus", (10, "Result of monitor operation for shop on venus: error"),
                                     (11, "Result of stop operation for shop on venus: ok"),
                                     (12, "Result of start operation for shop on venus: ok"), (33, "Result of stop operation for shop on venus: ok")))
        first, second = [event["root"]["kind"] for event in events if event["kind"] == "stop"]
        self.assertEqual((first, second), ("failure", "node-lost"))

    def test_a_daemon_that_fails(self):
        for said in ("Shutting cluster down because pacemaker-based[7] had fatal failure",
                     "The pacemaker-based process (7) can no longer be respawned, shutting the cluster down."):
            events = self.tell(venus=log("venus", (80.2, f"pacemakerd: {said}"), (80.3, "pacemakerd: Shutting down Pacemaker")))
            self.assertIn("(pacemaker-based had a fatal failure)", self.find(events, "pacemaker-stopped")["text"])

    def test_a_node_that_is_too_old_for_the_cluster(self):
        events = self.tell(venus=log("venus", (80, "Local feature set (3.7.1) is incompatible with DC's (3.20.0)"),
                                     (81, "pacemakerd: Shutting cluster down because pacemaker-controld[8] had fatal failure"),
                                     (81.1, "pacemakerd: Shutting down Pacemaker")))
        stopped = self.find(events, "pacemaker-stopped")
        self.assertEqual(stopped["text"], "Pacemaker is stopping on venus (its Pacemaker is too old for the cluster: feature set 3.7.1, but the DC has 3.20.0)")
        self.assertEqual(stopped["severity"], "warning")

    def test_a_remote_node(self):
        """It is lost with its connection, and not when its fencing is done."""
        events = self.tell(mars=log("mars", (60, "Lost connection to Pacemaker Remote node edge"),
                                    (60, "Result of monitor operation for edge on mars: Error (Remote connection unexpectedly dropped during monitor)"),
                                    (100, "Peer edge was terminated (reboot) by mars on behalf of crmd.8: OK"), (100.1, "Node edge state is now lost"),
                                    (300, "Result of start operation for edge on mars: ok"), (300.1, "Node edge state is now member")))
        lost = self.find(events, "node-lost")
        self.assertEqual(lost["time"][11:19], "10:01:00")
        self.assertEqual({event["root"]["id"] for event in events}, {lost["id"]})
        self.assertIn("edge was lost; fenced after 39s; back after 3m 59s\n", self.text())

    def test_what_became_of_a_resource(self):
        """In the sentence of its story."""
        def story(**logs):
            self.tell(**logs)
            return next(line for line in self.text().splitlines() if "10:01:00" in line)

        ran = (1, "Result of start operation for shop on mars: ok")
        moved = story(mars=log("mars", ran, (60, "pacemaker-attrd: Setting standby[mars]: (unset) -> on"),
                               (63, "Result of migrate_to operation for shop on mars: ok"), (65, "Result of stop operation for shop on mars: ok")),
                      venus=log("venus", (64, "Result of migrate_from operation for shop on venus: ok")))
        self.assertIn("; shop moved to venus", moved)
        # Both ends of a migration that fails are stopped.
        failed = story(mars=log("mars", ran, (60, "Result of migrate_to operation for shop on mars: error"),
                                (63, "Result of stop operation for shop on mars: ok")),
                       venus=log("venus", (61, "Result of stop operation for shop on venus: ok"),
                                 (65, "Result of start operation for shop on venus: ok")))
        self.assertTrue(failed.endswith("migration of shop failed on mars: error; moved to venus"), failed)
        refused = story(mars=log("mars", ran, (60, "Result of monitor operation for shop on mars: error"),
                                 (61, "Result of stop operation for shop on mars: ok"), (62, "Result of start operation for shop on mars: error")),
                        venus=log("venus", (64, "Result of start operation for shop on venus: error")))
        self.assertTrue(refused.endswith("; failed to start on mars and venus"), refused)
        # What depends on it has stopped a minute before its own stop is given up.
        stuck = story(mars=log("mars", ran, (60, "Result of monitor operation for shop on mars: error"),
                               (61, "Result of stop operation for till on mars: ok"),
                               (61, "Requesting local execution of stop operation for shop on mars"),
                               (121, "Result of stop operation for shop on mars: error")),
                      venus="")
        self.assertTrue(stuck.endswith("; failed to stop on mars; till stopped"), stuck)

    def test_a_machine_that_was_fenced_for_a_stop_that_failed(self):
        """It went down for that, though the others saw it go before they were told that it was fenced."""
        events = self.tell(mars=log("mars", (60, "pacemaker-schedulerd: Cluster node venus will be fenced: shop failed there"),
                                    (64, "Node venus state is now lost"),
                                    (65, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK")),
                           venus=log("venus", (59, "Result of stop operation for shop on venus: error")) + raw("venus", (200, "kernel: Linux version 6.1.0")))
        self.assertEqual(self.find(events, "node-lost")["text"], "venus was lost")

    def test_a_cluster_without_quorum(self):
        """What stops for that, and starts when it is back, is of its story."""
        events = self.tell(mars=log("mars", (60, "Node venus state is now lost"), (60.1, "Quorum lost"), (62, "Result of stop operation for shop on mars: ok"),
                                    (660, "Quorum acquired"), (662, "Result of start operation for shop on mars: ok")))
        self.assertEqual({event["root"]["kind"] for event in events}, {"node-lost"})
        self.assertIn("venus was lost; no quorum for 9m 59s; shop restarted", self.text())

    def test_a_resource_that_ran_twice(self):
        """Of two halves of a cluster without fencing: the worst there is, and told once while it is so."""
        for said in ("Resource shop (ocf::Dummy) is active on 2 nodes attempting recovery", "Resource shop is active on 2 nodes (attempting recovery)",
                     "ocf:heartbeat:Dummy resource shop might be active on 2 nodes (block)"):
            mars = log("mars", (60, "Node venus state is now lost"), (300, "Node venus state is now member"), (302, f"pacemaker-schedulerd: {said}"),
                       (304, "Result of stop operation for shop on mars: ok"), (305, f"pacemaker-schedulerd: {said}"))
            events = self.tell(mars=mars, venus=log("venus", (63, "Result of start operation for shop on venus: ok")))
            twice = self.find(events, "ran-twice")
            self.assertEqual((twice["text"], twice["severity"], twice["resource"]),
                             ("shop ran on several nodes at once (reported by mars)", "critical", "shop"))
            self.assertEqual(self.find(events, "stop")["root"]["id"], twice["id"])

    def test_a_ticket_that_booth_revokes(self):
        """Its tool is called with short options, which mean something else for others."""
        self.tell(mars=raw("mars", (59, "crm_ticket[9]: Invoked: crm_ticket -t site -r --force"), (61, "crm_resource[9]: Invoked: crm_resource -r shop -W")) +
                  log("mars", (62, "Result of stop operation for shop on mars: ok")))
        document = json.loads(cli_case.run("events", self.folder.name, "--format=json").stdout)
        self.assertEqual([clue["text"] for clue in document["evidence"]], ["crm_ticket -t site -r --force"])

    def test_what_moves_after_a_long_fencing_of_which_nothing_tells(self):
        """Of scheduler inputs alone: what ran on the lost node, but not what happens to start then."""
        started, promoted = "Result of start operation for {} on {}: ok", "Result of promote operation for {} on {}: ok"
        events = self.tell(venus=log("venus", (1, started.format("shop", "venus")), (2, started.format("db", "venus")), (3, promoted.format("db", "venus"))),
                           mars=log("mars", (2, started.format("db", "mars")), (60, "Node venus state is now lost"), (110, started.format("shop", "mars")),
                                    (140, promoted.format("db", "mars")), (200, started.format("till", "mars"))))
        self.assertEqual([event["root"]["kind"] for event in events if event["node"] == "mars" and event["time"][11:19] > "10:01:30"],
                         ["node-lost", "node-lost", "start"])

    def test_a_backend_without_a_server(self):
        down = 'haproxy: Server web/a is DOWN, reason: Layer4 timeout, check duration: 1ms. 0 active'
        self.tell(mars=raw("mars", (60, down), (60, "haproxy: backend web has no server available!")))
        self.assertIn("server web/a down (Layer4 timeout); backend web down", self.text())
        self.tell(mars=raw("mars", *((60 + i, down.replace("web/a", f"web/{i}")) for i in range(3)), (62, "haproxy: backend web has no server available!")))
        self.assertIn("3 servers in web down (Layer4 timeout); backend web down", self.text())
        # They were down for so long when the last of them is up.
        back = [(90 + 10 * i, f"haproxy: Server web/{i} is UP, reason: Layer4 check passed") for i in range(2)]
        for count, told in (1, "2 servers in web down (Layer4 timeout)"), (2, "2 servers in web down for 40s (Layer4 timeout)"):
            self.tell(mars=raw("mars", *((60, down.replace("web/a", f"web/{i}")) for i in range(2)), *back[:count]))
            self.assertIn(told, self.text())

    def test_a_machine_that_stood_still(self):
        for said in ("[MAIN  ] Corosync main process was not scheduled for 15230.4121 ms (threshold is 2400.0000 ms). Consider token timeout increase.",
                     "[MAIN  ] Corosync main process was not scheduled (@1797802603) for 15230.4121 ms (threshold is 2400.0000 ms).",
                     "[TOTEM ] Process pause detected for 15230 ms, flushing membership messages."):
            events = self.tell(mars=log("mars", (66, "Node venus state is now lost")), venus=log("venus", (76, f"corosync: {said}")))
            self.assertEqual(self.find(events, "node-lost")["text"], "venus was lost (it was paused for 15s)")
        events = self.tell(mars=log("mars", (90, "Node venus state is now lost")))
        self.assertEqual(self.find(events, "node-lost")["text"], "venus was lost")

    def test_no_device_for_a_target(self):
        for said in ("Peer venus was not terminated (reboot) by <anyone> on behalf of crmd.8: No such device",
                     "Peer venus was not terminated (reboot) by <anyone> for mars: No such device (ref=5ab1) by client crmd.8",
                     "Peer venus was not terminated (reboot) by the cluster on behalf of pacemaker-controld.8@mars: No fence device"):
            text = self.find(self.tell(mars=log("mars", (66, said))), "fencing-failed")["text"]
            self.assertRegex(text, r"^venus could not be fenced \(reboot.*: no fence device can fence it\)$")
        said = "Peer venus was not terminated (reboot) by mars on behalf of crmd.8: Timer expired"
        self.assertIn("by mars: Timer expired", self.find(self.tell(mars=log("mars", (66, said))), "fencing-failed")["text"])

    def test_what_takes_long_is_of_the_story_in_which_it_began(self):
        """A stop that times out, and a database that needs minutes to start."""
        events = self.tell(
            mars=log("mars", (84, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                     (84.1, "Requesting local execution of start operation for shop on mars"), (400, "Result of start operation for shop on mars: ok")),
            venus=log("venus", (20, "Result of monitor operation for shop on venus: error"),
                      (20.1, "Requesting local execution of stop operation for shop on venus"),
                      (80.1, "Result of stop operation for shop on venus: Timed Out after 1m (Resource agent did not complete within 1m)")))
        self.assertEqual({(event["root"]["kind"], event["root"]["time"][14:19]) for event in events}, {("failure", "00:20")})
        self.assertEqual(self.find(events, "start")["text"], "shop started on mars (took 5m 15s)")

    def test_a_failure_on_a_node_whose_log_is_missing(self):
        """The controller of the cluster tells it; where the node does, too, it is one failure, and the node says more."""
        asked = (20, "Initiating stop operation shop_stop_0 on venus")
        own = log("venus", (80, "Result of stop operation for shop on venus: Timed Out (Agent did not complete in time)"))
        for said in ("Transition 13 action 4 (shop_stop_0 on venus): expected 'ok' but got 'error'",
                     "Action 4 (shop_stop_0) on venus failed (target: 0 vs. rc: 1): Error"):
            for text, words in ("", "stop of shop failed on venus"), (own, "stop of shop failed on venus: Timed Out (Agent did not complete in time)"):
                event, = self.tell(mars=log("mars", asked, (80.2, said)), venus=text)
                self.assertRegex(event["text"], f"^{re.escape(words)}(: [Ee]rror)?$")
                self.assertEqual((event["kind"], event["severity"]), ("failure", "critical"))

    def test_what_fails_elsewhere_is_of_the_same_story(self):
        events = self.tell(mars=log("mars", (60, "Node venus state is now lost"), (64, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"),
                                    (66, "Result of start operation for shop on mars: error (no licence)")))
        self.assertEqual({event["root"]["kind"] for event in events}, {"node-lost"})

    def test_what_a_lost_node_had_begun_is_not_done(self):
        events = self.tell(venus=log("venus", (50, "Requesting local execution of start operation for shop on venus")),
                           mars=log("mars", (60, "Node venus state is now lost")))
        self.assertEqual([event["kind"] for event in events], ["node-lost"])

    def test_a_device_that_did_not_work_before_another_did(self):
        for program, said in (("pacemaker-fenced", "Operation 'reboot' [812] targeting venus using {} returned {}"),
                              ("pacemaker-fenced", "Operation 'reboot' [812] (call 2 from crmd.8) for host 'venus' with device '{}' returned: {} (no)"),
                              ("stonith-ng", "Operation 'off' [812] (call 2 from crmd.8) for host 'venus' with device '{}' returned: {} (no), "
                                             "retrying with pdu")):
            lines = raw("mars", (50, f"{program}[9]: " + said.format("ipmi", 1)), (70, f"{program}[9]: " + said.format("pdu", 0)))
            events = self.tell(mars=lines + log("mars", (71, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK")))
            self.assertEqual(self.find(events, "fenced")["text"], "venus was fenced (reboot by mars: fence device ipmi failed)")
        # The first of two devices that are both needed.
        events = self.tell(mars=raw("mars", (50, "pacemaker-fenced[9]: Operation 'reboot' [812] targeting venus using ipmi returned 0 (1 device remaining)")) +
                           log("mars", (71, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK")))
        self.assertEqual(self.find(events, "fenced")["text"], "venus was fenced (reboot by mars)")

    def test_a_node_that_ran_and_did_not_hear_the_others(self):
        """No link is told of: corosync 2, or another transport. A machine that stood still says the same when it goes on."""
        lost = "Node {} state is now lost"
        mars = log("mars", (60, lost.format("venus")), (64, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"))
        for more, reason in ("", "it kept running but lost contact with the other nodes"), \
                ("corosync: [TOTEM ] Process pause detected for 9000 ms, flushing", "it was paused for 9s"):
            lines = [(61, more)] if more else []
            events = self.tell(mars=mars, venus=log("venus", *lines, (61, lost.format("mars")), (61, "Quorum lost")))
            self.assertEqual(self.find(events, "node-lost")["text"], f"venus was lost ({reason})")

    def test_a_machine_that_went_down_without_a_word(self):
        """A watchdog and a power cut leave nothing; a machine that shuts down says so, and one that is fenced is not lost for that."""
        lost, fenced = "Node venus state is now lost", "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"
        boot = "kernel: Linux version 6.1.0-18-amd64 (gcc-12)"
        dead = "venus was lost (it went down without logging a shutdown)"
        for first, before, after, text in ((lost, "CRON[7]: (root) CMD (true)", boot, dead), (lost, "CRON[7]: (root) CMD (true)", "-- Boot 5f3c --", dead),
                                           (lost, "pacemaker-controld[7]: Quorum acquired", "pacemakerd[7]: Starting Pacemaker 2.1.5", dead),
                                           (lost, "pacemakerd[7]: Shutting down Pacemaker", "pacemakerd[7]: Starting Pacemaker 2.1.5", None),
                                           (lost, "systemd[1]: Reached target reboot.target - System Reboot.", boot, "venus was lost"),
                                           (fenced, "CRON[7]: (root) CMD (true)", boot, "venus was lost"),
                                           ("Node venus state is now lost", "", boot, "venus was lost")):
            mars = log("mars", (60, first), (64, fenced if first == lost else lost))
            marked = after + "\n" + raw("venus", (120, "corosync[9]: [MAIN  ] started")) if after.startswith("--") else raw("venus", (120, after))
            events = self.tell(mars=mars, venus=raw("venus", (30, before) if before else (62, "CRON[7]: it still ran")) + marked)
            if text is None:
                self.find(events, "node-left")
            else:
                self.assertEqual(self.find(events, "node-lost")["text"], text)

    def test_logs_alone_name_the_ends_of_a_link(self):
        """No configuration tells which node has which id, but who is lost then does."""
        def cut(own, other, name):
            down = [(50 + link / 10, f"corosync: [KNET  ] link: host: {other} link: {link} is down") for link in (0, 1)]
            return log(own, *down, (56, f"corosync: [TOTEM ] A new membership (1.9) was formed. Members left: {other}"),
                       (56.1, f"Node {name} state is now lost"))
        fenced = log("mars", (60, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"))
        events = self.tell(mars=cut("mars", 2, "venus") + fenced, venus=cut("venus", 1, "mars"))
        self.assertRegex(self.find(events, "node-lost")["text"],
                         r"^venus was lost \(link 0 and link 1 failed between (mars and venus|venus and mars) while both were running\)$")
        self.assertEqual({event["root"]["kind"] for event in events}, {"node-lost"})

    def test_a_node_that_an_administrator_stopped_is_not_lost(self):
        """Only the log of the other node is there, and corosync knows the node by its number alone."""
        told = log("mars", (58, "corosync: [CFG   ] Node 2 was shut down by sysadmin"),
                   (59, "corosync: [TOTEM ] A new membership (1.9) was formed. Members left: 2"), (60, "Node venus state is now lost"))
        events = self.tell(mars=told)
        self.assertEqual([event["kind"] for event in events if event["node"] == "venus"], ["node-left"])

    def test_a_node_whose_pacemaker_was_stopped_is_not_lost(self):
        """The log of another node is enough, in each version."""
        for program, said in (("pacemaker-attrd", "Setting shutdown[venus]: (unset) -> 1772445600 | from venus"),
                              ("pacemaker-controld", "Creating shutdown request for venus (state=S_IDLE)"),
                              ("pengine", "Scheduling Node venus for shutdown"), ("pacemaker-schedulerd", " * Shutdown venus")):
            gone = (f"{program}: {said}", "Node venus state is now lost", "Node venus state is now member")
            events = self.tell(mars=log("mars", *[(minute * 60 + 10 * at, words) for minute in (1, 4) for at, words in enumerate(gone)]))
            self.assertEqual([event["kind"] for event in events], ["pacemaker-stopped", "node-left", "node-joined"] * 2, said)

    def test_a_message_of_the_catalogue_is_a_reason(self):
        fern = ("Sep 18 14:05:11 fern pacemaker-controld[16]:  emerg: Shutting down: stonith-watchdog-timeout configured (10s) but SBD not active\n"
                "Sep 18 14:05:11 fern pacemakerd[17]:  warning: Shutting cluster down because pacemaker-controld[16] had fatal failure\n"
                "Sep 18 14:05:11 fern pacemakerd[17]:  notice: Shutting down Pacemaker\n"
                "Sep 18 14:05:12 fern pacemakerd[17]:  notice: Shutdown complete\n")
        events = self.tell(fern=fern)
        self.assertIn("watchdog fencing is configured but sbd is not running", self.find(events, "pacemaker-stopped")["text"])

    def test_a_clean_end_is_no_reason(self):
        stop = self.tell(venus=log("venus", (10, "pacemakerd: Shutting down Pacemaker"),
                                   (11, "pacemakerd: pacemaker-controld[8] exited with status 0 (OK)")))[0]
        self.assertEqual((stop["text"], stop["severity"]), ("Pacemaker is stopping on venus", "info"))

    def test_a_load_is_no_reason_where_all_else_is_fast(self):
        late = [(10, "High CPU load detected: 9.1"), (60, "Result of monitor operation for shop on venus: Timed Out after 20s")]
        fast = [(55, "Requesting local execution of start operation for till on venus"), (55.2, "Result of start operation for till on venus: ok")]
        for lines, told in (late, True), (late + fast, False):
            event = self.find(self.tell(venus=log("venus", *sorted(lines))), "failure")
            self.assertEqual("high CPU load" in event["text"], told)

    def test_a_unit_is_the_reason_of_its_own_resource_alone(self):
        failed = "pacemaker-controld: Result of monitor operation for shop-db on venus: error"
        for unit, told in ("logrotate", False), ("shop", True):
            event = self.tell(venus=raw("venus", (50, f"systemd: {unit}.service: Failed with result 'exit-code'."), (52, failed)))[0]
            self.assertEqual(f"{unit}.service" in event["text"], told, event["text"])

    def test_an_old_reason_is_that_of_an_old_fencing(self):
        fenced = "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"
        events = self.tell(mars=log("mars", (60, "pacemaker-schedulerd: Cluster node venus will be fenced: shop failed there"), (64, fenced),
                                    (90, "Node venus state is now member"), (300, "Node venus state is now lost"), (304, fenced)))
        self.assertEqual([event["text"] for event in events if event["kind"] == "fenced"],
                         ["venus was fenced (reboot by mars: shop failed there)", "venus was fenced (reboot by mars)"])

    def test_what_an_agent_logs_explains_its_own_resource_alone(self):
        told = raw("mars", (50, "VirtualDomain(mail)[9]: INFO: Virtual domain mail currently has no state, retrying."),
                   (52, "pacemaker-controld: Result of stop operation for mail on mars: error (forced stop failed)"),
                   (53, "pacemaker-controld: Result of stop operation for shop on mars: error (device busy)"))
        texts = [event["text"] for event in self.tell(mars=told) if event["kind"] == "failure"]
        self.assertEqual(["libvirt is not responding" in text for text in texts], [True, False])

    def test_a_killed_agent_explains_its_own_resource_alone(self):
        told = raw("mars", (50, "pacemaker-execd: shop_db_monitor_10000[41] terminated with signal 9"),
                   (51, "pacemaker-controld: Result of monitor operation for mail on mars: error"),
                   (52, "pacemaker-controld: Result of monitor operation for shop_db on mars: error"))
        texts = [event["text"] for event in self.tell(mars=told) if event["kind"] == "failure"]
        self.assertEqual(["was killed by a signal" in text for text in texts], [False, True])

    def test_a_stop_that_fails_leads_to_fencing(self):
        """The others see the node go a moment before they are told; what starts there then is of the same story."""
        for program, words in ("pacemaker-schedulerd", "Cluster node venus will be fenced: shop failed there"), \
                ("pengine", "Node venus will be fenced because shop failed there"):
            events = self.tell(
                venus=log("venus", (60, "Result of monitor operation for shop on venus: error (no answer)"),
                          (61, "Result of stop operation for shop on venus: error (it does not end)")),
                mars=log("mars", (61.1, f"{program}: {words}"), (64, "Node venus state is now lost"),
                         (64.1, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK"), (65, "Result of start operation for till on mars: ok"),
                         (90, "Node venus state is now member")))
            fenced = self.find(events, "fenced")
            self.assertEqual(fenced["text"], "venus was fenced (reboot by mars: shop failed there)")
            self.assertEqual({event["root"]["text"] for event in events}, {"monitor of shop failed on venus: error (no answer)"})
            self.assertIn("fenced after 4s; till moved to mars; node back after 26s", events[0]["told"])

    def test_a_lost_node_is_no_fault_of_an_old_failure(self):
        events = self.tell(venus=log("venus", (10, "Result of stop operation for shop on venus: error (it does not end)")),
                           mars=log("mars", (60, "Node venus state is now lost"), (90, "Node venus state is now member"), (200, "Node venus state is now lost"),
                                    (204, "Peer venus was terminated (reboot) by mars on behalf of crmd.8: OK")))
        self.assertEqual(self.find(events, "fenced")["root"]["kind"], "node-lost")

    def evidence(self):
        return [(line["kind"], line["node"], line["text"]) for line in self.document()["evidence"]]

    def document(self):
        return json.loads(cli_case.run("events", self.folder.name, "--format=json").stdout)

    def test_lines_that_people_search_for(self):
        """Each with its words, as they are told of the event that comes soon behind it."""
        lost, failed = "Node venus state is now lost", "Result of monitor operation for shop on venus: error"
        for said, kind, words in (
                ("kernel: [ 812.4] Out of memory: Killed process 812 (postgres) total-vm:9kB", "out-of-memory", "out of memory: the kernel killed postgres"),
                ("kernel: Memory cgroup out of memory: Killed process 812 (mysqld) total-vm:9kB", "out-of-memory",
                 "out of memory: the kernel killed mysqld"),
                ("postgres: could not write to file: No space left on device", "disk", "postgres ran out of disk space"),
                ("kernel: EXT4-fs (vda1): Remounting filesystem read-only", "disk", "a file system was remounted read-only after errors"),
                ("sbd: warning: inquisitor_child: Latency: No liveness for 4 s exceeds threshold of 3 s (healthy servants: 0)", "watchdog",
                 "sbd detected no liveness for 4s"),
                ("kernel: rcu: INFO: rcu_sched self-detected stall on CPU", "watchdog", "a CPU stalled"),
                ("sbd: warning: inquisitor_child: Latency: No liveness for 4s exceeds watchdog warning timeout of 3s (healthy servants: 0)", "watchdog",
                 "sbd detected no liveness for 4s"),
                ("kernel: oom-kill:constraint=CONSTRAINT_NONE,task_memcg=/system.slice/db.service,task=postgres,pid=812,uid=26", "out-of-memory",
                 "out of memory: the kernel killed postgres"),
                ("systemd: db.service: A process of this unit has been killed by the OOM killer.", "out-of-memory",
                 "out of memory: the kernel killed a process of db.service"),
                ("kernel: Kernel panic - not syncing: Fatal exception", "crashed", "kernel panic: Fatal exception"),
                ("kernel: [ 812.4] corosync[812]: segfault at 0 ip 00 sp 00 error 4 in corosync", "crashed", "corosync crashed"),
                ("systemd: corosync.service: Main process exited, code=killed, status=9/KILL", "crashed", "corosync.service was killed by signal 9/KILL"),
                ("pacemakerd: pacemaker-based[7] terminated with signal 11 (Segmentation fault)", "crashed",
                 "pacemaker-based was killed by signal 11 (Segmentation fault)"),
                ("kernel: XFS (dm-3): log I/O error -5", "disk", "file system errors on dm-3"),
                ("kernel: EXT4-fs error (device dm-3): ext4_find_entry:1436: inode #2", "disk", "file system errors on dm-3"),
                ("kernel: Buffer I/O error on dev dm-3, logical block 0, lost async page write", "disk", "I/O errors on disk dm-3"),
                ("kernel: critical medium error, dev sdb, sector 8", "disk", "I/O errors on disk sdb"),
                ("kernel: INFO: task postgres:812 blocked for more than 120 seconds.", "disk", "postgres was blocked for more than 120s"),
                ("kernel: nfs: server files.example not responding, still trying", "disk", "NFS server files.example was not responding"),
                ("multipathd: mpatha: remaining active paths: 0", "disk", "disk mpatha had no active paths")):
            for node, text in ("mars", lost), ("venus", failed):
                events = self.tell(venus=raw("venus", (50, said), *([(60, f"pacemaker-controld: {text}")] if node == "venus" else [])),
                                   mars=log("mars", (60, text)) if node == "mars" else "")
                if kind != "watchdog" or node == "mars":
                    self.assertIn(f"({words})", events[0]["text"])
                self.assertEqual(self.evidence(), [(kind, "venus", words)])

    def test_a_network_card_without_a_link(self):
        """Each driver says it in its own way."""
        for said in ("kernel: tg3 0000:02:00.0 eth0: Link is down", "kernel: mlx5_core 0000:3b:00.0 ens1: Link down",
                     "kernel: bond0: (slave eth0): link status definitely down, disabling slave",
                     "NetworkManager: <info>  device (eth0): state change: activated -> unavailable (reason 'carrier-changed')"):
            events = self.tell(mars=log("mars", (60, "Node venus state is now lost")), venus=raw("venus", (50, said)))
            self.assertEqual(events[0]["text"], "venus was lost (its network link was down)")

    def test_what_goes_well_is_no_reason(self):
        failed = "pacemaker-controld: Result of monitor operation for shop on venus: error"
        for said in ("kernel: XFS (dm-3): Ending clean mount", "systemd: shop.service: Main process exited, code=killed, status=15/TERM"):
            self.assertEqual(self.tell(venus=raw("venus", (50, said), (60, failed)))[0]["text"], "monitor of shop failed on venus: error")
            self.assertEqual(self.evidence(), [])

    def test_why_a_fencing_agent_failed(self):
        """The first two lines are of the fencer's, the last one is its own; it also warns."""
        for said in ("pacemaker-fenced: warning: fence_ipmilan[812] stderr: [ 2026-03-02 10:00:50,123 ERROR: Failed: no login ]",
                     "stonith-ng: warning: log_action: fence_ipmilan[812] stderr: [ Failed: no login ]", "fence_ipmilan: Failed: no login"):
            events = self.tell(mars=raw("mars", (49, "fence_ipmilan: WARNING: the password is short"), (50, said), (
                51, "pacemaker-controld: Peer venus was not terminated (reboot) by mars on behalf of pacemaker-controld.8: Error occurred")))
            self.assertEqual(events[0]["text"], "venus could not be fenced (reboot by mars: Error occurred: no login)")
            self.assertEqual([line[0] for line in self.evidence()], ["fence-agent"])
        events = self.tell(mars=raw("mars", (50, "pacemaker-fenced: warning: fence_apc[812] stderr: [ the switch does not answer ]"), (
            51, "pacemaker-controld: Peer venus was not terminated (reboot) by mars on behalf of pacemaker-controld.8: Error occurred")))
        self.assertEqual(events[0]["text"], "venus could not be fenced (reboot by mars: Error occurred: the switch does not answer)")

    def test_why_an_agent_failed(self):
        """Old versions log no reason with the result: it is what the agent itself or the executor logs before, or the controller behind it."""
        result = "crmd: notice: Result of start operation for shop on venus: 1 (unknown error)"
        for lines in ([(50, "apache(shop): ERROR: no such file"), (51, result)],
                      [(51, result), (51.1, "crmd: notice: venus-shop_start_0:44 [ ocf-exit-reason:no such file\\n ]")],
                      [(50, "lrmd: notice: shop_start_0:812:stderr [ ocf-exit-reason:no such file ]"), (51, result)]):
            self.assertEqual(self.tell(venus=raw("venus", *lines))[0]["text"], "start of shop failed on venus: unknown error: no such file")
        # What it only prints is a reason for the result that follows at once.
        executor, controller = "pacemaker-execd: info: shop_start_0[812] error output [ {} ]", "pacemaker-controld: notice: shop_start_0@venus output [ {}\\n ]"
        for lines, why in (([(50, executor.format("a warning")), (50.1, executor.format("no such file")), (50.2, result)], ": no such file"),
                           ([(51, result), (51.1, controller.format("a warning\\nno such file"))], ": no such file"),
                           ([(50, executor.format("[NOTICE] (814) : version 2.6")), (50, executor.format("[ALERT] (814) : config : no such keyword")),
                             (50, executor.format("[ALERT] (814) : Fatal errors found")), (51, result)], ": config : no such keyword"),
                           ([(40, executor.format("a warning")), (51, result)], "")):
            self.assertEqual(self.tell(venus=raw("venus", *lines))[0]["text"], f"start of shop failed on venus: unknown error{why}")
        for other in "IPaddr2(vip): ERROR: no such file", "apache(shop): INFO: no such file":
            self.assertEqual(self.tell(venus=raw("venus", (50, other), (51, result)))[0]["text"], "start of shop failed on venus: unknown error")
        minority = "rabbitmq-cluster(shop): INFO: RabbitMQ is a minority partition, failing monitor"
        self.assertIn(": RabbitMQ is a minority partition", self.tell(venus=raw("venus", (50, minority), (51, result)))[0]["text"])
        told = "pacemaker-controld: Result of start operation for shop on venus: error (no such file)"
        self.assertEqual(self.tell(venus=raw("venus", (50, "apache(shop): ERROR: no such file"), (51, told)))[0]["text"].count("no such file"), 1)

    def test_a_node_that_a_person_had_fenced(self):
        """Its loss is no reason then, but what came of it."""
        for said in ("on behalf of stonith_admin.812: OK", "on behalf of stonith_admin.812@mars: OK", "for mars: OK (ref=5ab1) by client stonith_admin.812"):
            events = self.tell(mars=log("mars", (60, "Node venus state is now lost"), (61, f"Peer venus was terminated (reboot) by mars {said}"),
                                        (62, "Result of start operation for shop on mars: ok")))
            self.assertEqual(self.find(events, "fenced")["text"], "venus was fenced (reboot by mars, requested by stonith_admin)")
            self.assertEqual({event["root"]["kind"] for event in events}, {"fenced"})

    def test_a_loss_that_a_person_confirms_later(self):
        """Where no device could fence the node, its resources wait for that."""
        confirmed = "Peer venus was terminated (off) by a human on behalf of stonith_admin.812: OK"
        events = self.tell(mars=log("mars", (60, "Node venus state is now lost"), (3000, confirmed), (3001, "Result of start operation for shop on mars: ok")))
        self.assertEqual({event["root"]["kind"] for event in events}, {"node-lost"})
        back = (1800, "Node venus state is now member")
        events = self.tell(mars=log("mars", (60, "Node venus state is now lost"), back, (3000, confirmed)))
        self.assertEqual(self.find(events, "fenced")["root"]["kind"], "fenced")

    def test_attributes(self):
        """Before 1.1.18 the line ended with who said it."""
        for words, told in (("(null) -> 1000 from mars", "(unset) -> 1000"), ("1000 -> (null) from mars", "1000 -> (unset)"),
                            ("100 -> 1000 | from mars", "100 -> 1000")):
            events = self.tell(mars=raw("mars", (50, f"attrd: info: attrd_peer_update: Setting pingd[mars]: {words}")))
            self.assertEqual([event["text"] for event in events], [f"attribute pingd on mars: {told}"])

    def test_connections_that_fail(self):
        failed = "pacemaker-controld: Result of monitor operation for shop on venus: error"
        for said, kind, words in (
                ("fence_vmware: Failed: certificate verify failed: certificate has expired", "certificate", "a certificate had expired"),
                ("shopd: db.example: Name or service not known", "name-not-resolved", "shopd could not resolve a host name"),
                ("shopd: db.example: Temporary failure in name resolution", "name-not-resolved", "shopd hit a temporary name resolution failure")):
            self.assertIn(f"({words})", self.tell(venus=raw("venus", (50, said), (60, failed)))[0]["text"])
            self.assertEqual(self.evidence(), [(kind, "venus", words)])

    def test_a_server_whose_service_failed(self):
        """The node of the service tells why, and the HAProxy of another node that it is down."""
        down = "haproxy: Server {}/venus is DOWN, reason: Layer4 timeout, check duration: 1ms. 1 active"
        events = self.tell(
            venus=raw("venus", (1, "holter-service-ask[9]: web/venus lost its service: unit web failed: the disk is full")),
            mars=raw("mars", (5, down.format("web")), (6, down.format("api"))))
        self.assertIn("Layer4 timeout: unit web failed: the disk is full", self.find(events, "server-down", subject="web/venus")["text"])
        self.assertNotIn("disk", self.find(events, "server-down", subject="api/venus")["text"])

    def test_a_server_whose_name_did_not_resolve_is_down(self):
        """HAProxy calls it maintenance, and nobody has wanted that."""
        said = "haproxy: Server web/venus is going DOWN for maintenance ({}). 1 active and 0 backup servers left."
        for why, kind in ("No IP for server ", "server-down"), ("DNS NX status", "server-down"), ("via CLI", "server-maintenance"):
            self.assertEqual([event["kind"] for event in self.tell(mars=raw("mars", (50, said.format(why))))], [kind])
        events = self.tell(mars=raw("mars", (50, said.format("DNS NX status")),
                                    (60, "haproxy: Server web/venus ('venus.example') is UP/READY (resolves again).")))
        self.assertEqual([(event["kind"], event["subject"]) for event in events], [("server-down", "web/venus"), ("server-up", "web/venus")])

    def test_where_two_reasons_are_possible_both_are_told(self):
        events = self.tell(mars=log("mars", (60, "Node venus state is now lost")),
                           venus=raw("venus", (40, "kernel: Out of memory: Killed process 812 (corosync) total-vm:9kB"),
                                     (55, "kernel: blk_update_request: I/O error, dev sda, sector 8")))
        self.assertEqual(events[0]["text"], "venus was lost (out of memory: the kernel killed corosync; I/O errors on disk sda)")

    def test_pacemaker_that_stays_down(self):
        self.tell(venus=log("venus", (80, "We were allegedly just fenced by mars for mars!"), (81, "pacemakerd: Shutting down Pacemaker"),
                            (82, "pacemakerd: Shutting down and staying down after fatal error")))
        self.assertIn(("stays-down", "venus", "Pacemaker will stay down there until it is started manually"), self.evidence())

    def test_a_network_that_fails_between_nodes_that_run(self):
        """A node that dies loses its links, too, but tells nobody."""
        conf = "".join(f"node {{\nname: {name}\nnodeid: {number}\n}}\n" for number, name in enumerate(("mars", "venus", "pluto"), 1))
        self.put("mars/corosync.conf", f"nodelist {{\n{conf}}}\n")
        down = "corosync: [KNET  ] link: host: {} link: 1 is down"
        ends = {"mars": (2, 3), "venus": (1, 3), "pluto": (1, 2)}
        self.tell(**{node: raw(node, *((60, down.format(end)) for end in others)) for node, others in ends.items()})
        self.assertEqual(self.evidence(), [("network-lost", None, "link 1 failed between all nodes at once: its switch")])
        far = {"mars": raw("mars", (60, down.format(3))), "venus": raw("venus", (60, down.format(3)))}
        self.tell(**far, pluto=raw("pluto", *((60, down.format(end)) for end in (1, 2))))
        self.assertEqual(self.evidence(), [("network-lost", "pluto", "link 1 failed on pluto: its cable, switch port or NIC")])
        self.tell(**far, pluto="")
        self.assertEqual(self.evidence(), [])

    def test_who_ran_what(self):
        """What only looks is left out, and so are secrets."""
        sudo = "sudo:      ada : TTY=pts/0 ; PWD=/home/ada ; USER=root ; COMMAND={}"
        self.tell(mars=raw("mars", (50, sudo.format("/usr/sbin/pcs node standby venus")), (51, sudo.format("/usr/sbin/pcs status")),
                           (52, sudo.format("/usr/bin/vi /etc/hosts")), (53, sudo.format("/usr/sbin/pcs stonith update ilo password=hush")),
                           (54, "pacemaker-fenced: Client stonith_admin.812 wants to fence (reboot) venus using any device"),
                           (55, "pacemaker-fenced: Client pacemaker-controld.8 wants to fence (reboot) venus using any device")))
        lines = self.document()["evidence"]
        self.assertEqual([(line["user"], line["text"].split("=")[0]) for line in lines],
                         [("ada", "/usr/sbin/pcs node standby venus"), ("ada", "/usr/sbin/pcs stonith update ilo password"),
                          (None, "stonith_admin: reboot venus")])
        self.assertNotIn("hush", json.dumps(lines))
        self.assertEqual((lines[0]["source"], lines[0]["number"]), ("mars/journal.txt", 1))
        self.assertIn("ada : TTY=pts/0 ; PWD=/home/ada ; USER=root ; COMMAND=/usr/sbin/pcs node standby venus", lines[0]["line"])

    def test_what_holter_ran_by_the_rules_of_the_sudoers_file(self):
        sudo = "sudo:      ada : PWD=/home/ada ; USER=root ; COMMAND=/usr/libexec/holter/holter-root-{}"
        self.tell(mars=raw("mars", (50, sudo.format("act crm_resource --cleanup")), (51, sudo.format("read cibadmin --query"))))
        self.assertEqual([line["text"] for line in self.document()["evidence"]], ["crm_resource --cleanup"])

    def test_commands_by_other_ways(self):
        """Ansible and the cluster's tools write them down; agents and status commands call the tools, too."""
        for said, told in (
                ("ansible-ansible.legacy.command: Invoked with _raw_params=pcs node standby venus _uses_shell=False argv=None", "pcs node standby venus"),
                ("python3: ansible-command Invoked with _raw_params=pcs node standby venus warn=True", "pcs node standby venus"),
                ("ansible-ansible.legacy.systemd: Invoked with name=pacemaker state=stopped daemon_reload=False", "ansible: pacemaker stopped"),
                ("ansible-proxy: Invoked with name=web token=hush state=stopped wait=True", "ansible: web stopped"),
                ("ansible-ansible.legacy.command: Invoked with _raw_params=pcs status _uses_shell=False argv=None", None),
                ("doas: ada ran command pcs node standby venus as root from /home/ada", "pcs node standby venus"),
                ("crm_resource: notice: Invoked: /usr/sbin/crm_resource --ban -r shop", "/usr/sbin/crm_resource --ban -r shop"),
                ("crm_resource: notice: Invoked: crm_resource -r shop -g ip", None), ("cibadmin: notice: Invoked: cibadmin -Q -o nodes", None),
                ("systemd-logind: The system will reboot now!", "the host was rebooted")):
            self.tell(mars=raw("mars", (50, said)))
            self.assertEqual(self.evidence(), [] if told is None else [("command", "mars", told)])

    def test_a_program_that_crashes_takes_no_node_along(self):
        crash = (50, "kernel: nginx[812]: segfault at 0 ip 00 sp 00 error 4 in nginx")
        self.assertEqual(self.tell(venus=raw("venus", crash), mars=log("mars", (60, "Node venus state is now lost")))[0]["text"], "venus was lost")
        failed = (60, "pacemaker-controld: Result of monitor operation for shop on venus: error")
        self.assertEqual(self.tell(venus=raw("venus", crash, failed), mars="")[0]["text"], "monitor of shop failed on venus: error (nginx crashed)")

    def test_the_card_of_a_container_is_not_that_of_its_host(self):
        for said in "systemd-networkd: veth12ab: Lost carrier", "NetworkManager: device (vnet3): state change: (reason 'carrier-changed')":
            self.tell(venus=raw("venus", (50, said)), mars=log("mars", (60, "Node venus state is now lost")))
            self.assertEqual(self.evidence(), [])

    def test_an_empty_drive_is_no_broken_disk(self):
        for said in "blk_update_request: I/O error, dev fd0, sector 0", "Buffer I/O error on dev sr0, logical block 0, async page read":
            self.tell(mars=raw("mars", (50, f"kernel: {said}"), (52, "pacemaker-controld: Result of start operation for volumes on mars: error")))
            self.assertEqual(self.evidence(), [])

    def test_what_a_client_sends_is_no_evidence(self):
        request = 'haproxy: 192.0.2.9:4 [x] web web/venus 0/0/0/0/0 200 9 - - ---- 1/1/0/0/0 0/0 {No space left on device} "GET / HTTP/1.1"'
        self.tell(mars=raw("mars", (50, request)))
        self.assertEqual(self.evidence(), [])

    MOVED = ('++ /cib/configuration/constraints:  <rsc_location id="cli-prefer-till" rsc="till" role="Started" node="venus" score="INFINITY"/>',
             "Completed cib_modify operation for section constraints: OK (rc=0, origin=mars/crm_resource/11, version=0.5.0)")

    def test_a_resource_that_somebody_moved(self):
        """Soon after another one has failed there. The journal does not name who moved it, and Pacemaker's own log does."""
        lines = [(60, "Result of monitor operation for shop on venus: error"), (61, "Result of start operation for shop on venus: ok"),
                 (78.2, "Result of start operation for till on venus: ok")]
        events = self.tell(venus=log("venus", *lines))
        self.assertEqual(self.find(events, "start", resource="till")["root"]["resource"], "till")
        lines[2:2] = [(78, f"pacemaker-based: {line}") for line in self.MOVED]
        events = self.tell(venus=log("venus", *lines))
        self.assertEqual(
            self.find(events, "configuration")["text"], "constraint cli-prefer-till added (resource till, node venus, score INFINITY) (crm_resource on mars)"
        )
        self.assertEqual(self.find(events, "start", resource="till")["root"]["kind"], "configuration")

    def test_what_a_log_says_of_the_configuration(self):
        def changed(*lines, client="cibadmin"):
            lines = [*lines, f"Completed cib_modify operation for section all: OK (rc=0, origin=mars/{client}/4, version=0.7.0)"]
            return [event["text"] for event in self.tell(mars=log("mars", *((9, f"pacemaker-based: {line}") for line in lines)))]
        base = "/cib/configuration/crm_config/cluster_property_set[@id='o']"
        node = "/cib/configuration/nodes/node[@id='2']/instance_attributes[@id='nodes-2']"
        web = "/cib/configuration/resources/group[@id='g']/primitive[@id='web']"
        for line, words in (
                (f'++ {base}:  <nvpair id="o-maintenance-mode" name="maintenance-mode" value="true"/>', 'maintenance-mode set to "true"'),
                (f"+  {base}/nvpair[@id='o-maintenance-mode']:  @value=false", 'maintenance-mode set to "false"'),
                (f"-- {node}/nvpair[@id='nodes-2-standby']", "standby of 2 deleted"),
                (f"+  {web}/instance_attributes[@id='p']/nvpair[@id='p-password']:  @value=hush", "password of web changed"),
                (f"-- {web}", "primitive web deleted")):
            self.assertEqual(changed(line), [f"{words} (cibadmin on mars)"])
        whole = ('++ /cib/configuration/resources:  <primitive id="web" class="ocf" type="Dummy">', '++      <operations>',
                 '++        <op id="m" name="monitor" interval="10s"/>')
        self.assertEqual(changed(*whole), ["primitive web added (cibadmin on mars)"])
        self.assertEqual(changed(*(f"{line} \r" for line in whole)), ["primitive web added (cibadmin on mars)"])
        ban = ('++ /cib/configuration/constraints:  <rsc_location id="ban" rsc="web"/>', '++      <rule id="ban-rule" score="-INFINITY">')
        self.assertEqual(changed(*ban), ["constraint ban added (resource web) (cibadmin on mars)"])
        # What happened is written down in the same way.
        happened = ("++ /cib/status/node_state[@id='1']/lrm[@id='1']/lrm_resources:  <lrm_resource id=\"web\" class=\"ocf\">",
                    '++        <lrm_rsc_op id="web_monitor_10000" operation="monitor"/>')
        self.assertEqual(changed(*happened), [])
        self.assertEqual(changed(*happened, *whole), ["primitive web added (cibadmin on mars)"])
        self.assertEqual(changed(f'++ {base}:  <nvpair id="o-dc-version" name="dc-version" value="2"/>', client="crmd"), [])
        self.assertEqual(changed(f"+  {node}/nvpair[@id='nodes-2-lpa_prd_lpt']:  @value=1797750060", client="crm_attribute"), [])

    def test_log_and_input_tell_one_change(self):
        self.put("mars/pengine/pe-input-1.bz2", cib(10, epoch=4))
        self.put("mars/pengine/pe-input-2.bz2", cib(41, epoch=5, updates=0, properties='<nvpair id="o-m" name="maintenance-mode" value="true"/>'))
        lines = ("++ /cib/configuration/crm_config/cluster_property_set[@id='o']:  <nvpair id=\"o-m\" name=\"maintenance-mode\" value=\"true\"/>",
                 "Completed cib_modify operation for section crm_config: OK (rc=0, origin=mars/cibadmin/4, version=0.5.0)")
        events = self.tell(mars=log("mars", *((40.5, f"pacemaker-based: {line}") for line in lines)))
        self.assertEqual([event["text"] for event in events], ['maintenance-mode set to "true" (ada, cibadmin on mars)'])

    def test_a_job_that_writes_its_notes_again_has_not_begun_again(self):
        path = "/cib/configuration/crm_config"
        added = (f'++ {path}:  <cluster_property_set id="holter-job"/>', '++     <nvpair id="holter-job-name" name="holter-job-name" value="patch"/>',
                 '++     <nvpair id="holter-job-stage" name="holter-job-stage" value="2"/>')
        deleted = f"-- {path}/cluster_property_set[@id='holter-job']"
        done = "Completed cib_replace operation for section crm_config: OK (rc=0, origin=mars/cibadmin/4, version=0.{}.0)"
        lines = (*added, done.format(5), deleted, *added, done.format(6), deleted, done.format(7), *added, done.format(8))
        events = self.tell(mars=log("mars", *((40 + at, f"pacemaker-based: {line}") for at, line in enumerate(lines))))
        # The second is another job: the first had ended.
        self.assertEqual([event["text"] for event in events], 2 * ["job patch started (cibadmin on mars)"])

    def test_what_agents_write_down_starts_nothing(self):
        """A node that comes learns what the others have; and its database says what it is."""
        setting = "pacemaker-attrd: Setting {}[{}]: (unset) -> {}"
        events = self.tell(
            venus=log("venus", (60, "pacemakerd: Starting Pacemaker 2.1.5"), (62, setting.format("db-status", "mars", "PRI")),
                      (65, "Result of start operation for shop on venus: ok"), (66, setting.format("db-status", "venus", "HS:sync")),
                      (68, "Result of start operation for till on venus: ok")),
            mars=log("mars", (61, "Node venus state is now member")))
        self.assertEqual([(e["node"], e["subject"]) for e in events if e["kind"] == "attribute"], [("venus", "venus")])
        self.assertNotIn("attribute", {event["root"]["kind"] for event in events})
        lines = (60, "pacemaker-attrd: Setting pingd[venus]: 1000 -> 0"), (62, "Result of stop operation for shop on venus: ok")
        events = self.tell(venus=log("venus", *lines), mars="")
        self.assertEqual(self.find(events, "stop")["root"]["kind"], "attribute")


class OldLogs(Told):
    """Pacemaker 1.1.10 to 1.1.14 said it in other words."""

    SYSLOG = "Mar  2 10:{:02}:{:02} mars {}[8]:   notice: {}: {}\n"

    def read(self, *lines):
        self.put("mars/messages", "".join(self.SYSLOG.format(after // 60, after % 60, *words) for after, words in lines))
        return self.told()

    def test_operations(self):
        done = "process_lrm_event"
        self.assertEqual(self.read(
            (10, ("crmd", done, "LRM operation shop_start_0 (call=9, rc=0, cib-update=4, confirmed=true) ok")),
            (20, ("crmd", done, "LRM operation till_start_0 (call=10, rc=5, cib-update=5, confirmed=true) not installed")),
            (30, ("crmd", done, "LRM operation desk_stop_0 (11) Timed Out (timeout=20000ms)")),
            (40, ("crmd", done, "Operation bank_stop_0 (node=mars, call=12, status=4, cib-update=9, confirmed=true) Error")),
            (50, ("crmd", "te_rsc_command", "Initiating action 7: start post_start_0 on venus"))),
            [("00:10", "start", "mars", "shop"), ("00:20", "failure", "mars", "till"), ("00:30", "failure", "mars", "desk"),
             ("00:40", "failure", "mars", "bank"), ("00:50", "start", "venus", "post")])

    def test_nodes(self):
        self.assertEqual(self.read(
            (10, ("crmd", "crm_update_peer_state_iter", "crm_update_peer_proc: Node venus[2] - state is now lost (was member)")),
            (11, ("crmd", "pcmk_quorum_notification", "Membership 1452: quorum lost (1)")),
            (13, ("stonith-ng", "remote_op_done", "Operation reboot of venus by mars for crmd.8@mars.5ac1: OK")),
            (50, ("crmd", "crm_update_peer_state_iter", "pcmk_quorum_notification: Node venus[2] - state is now member (was lost)")),
            (51, ("crmd", "pcmk_quorum_notification", "Membership 1456: quorum acquired (2)")),
            (59, ("pacemakerd", "pcmk_shutdown_worker", "Shuting down Pacemaker"))),
            [("00:10", "node-lost", "venus", None), ("00:11", "quorum-lost", "mars", None), ("00:13", "fenced", "venus", None),
             ("00:50", "node-joined", "venus", None), ("00:51", "quorum-gained", "mars", None), ("00:59", "pacemaker-stopped", "mars", None)])

    def test_nodes_by_the_first_versions(self):
        for program, function, words in (("crmd", "crm_update_peer_state", "Node venus[2] - state is now lost"),
                                         ("crmd", "crm_update_peer_state", "crm_update_ais_node: Node venus[2] - state is now lost"),
                                         ("crmd", "crm_update_peer", "Node venus: id=2 state=lost (new) addr=r(0) ip(192.0.2.2)  votes=1")):
            self.assertEqual(self.read((10, (program, function, words))), [("00:10", "node-lost", "venus", None)])
        self.put("mars/messages", "Mar  2 10:00:10 mars corosync[6]:   [pcmk  ] info: pcmk_peer_update: lost: venus 33554442\n")
        self.assertEqual(self.told(), [("00:10", "node-lost", "venus", None)])


if __name__ == "__main__":
    cli_case.main()
