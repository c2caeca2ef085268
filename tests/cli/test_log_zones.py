#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A log without a time zone is read in the cluster's zone, else in the user's, and each command says which."""

import bz2
import calendar
import itertools
import json
import os
import re
import unittest
from time import asctime, gmtime, strftime

from cli_case import STATUS, Case, main, run
from test_replay import BEGIN, segment

SAVED = calendar.timegm((2026, 12, 21, 0, 0, 0))
BERLIN = "timestamps without a time zone were read as Europe/Berlin (your time zone)"


def lost(time, node="elm"):
    return f"{time} oak pacemaker-controld[812]:  notice: Node {node} state is now lost\n"


@unittest.skipUnless(os.path.exists("/usr/share/zoneinfo/Europe/Berlin"), "no time zone database")
class LogZones(Case):
    def save(self, name, text):
        os.utime(self.write(name, text), (SAVED, SAVED))

    def holter(self, command, *args, zone="Europe/Berlin"):
        return run(command, self.folder.name, *args, env={"TZ": zone, "XDG_RUNTIME_DIR": self.folder.name})

    def losses(self, *args, **variables):
        found = json.loads(self.holter("events", "--format=json", *args, **variables).stdout)
        return [event["time"][5:16] for event in found["events"] if event["kind"] == "node-lost"], found["assumed_zone"]

    def test_the_user_s_zone_has_daylight_saving_time(self):
        """The hour after 02:00 on October 25 happens twice."""
        self.save("messages", lost("Jul 20 02:50:30", "ash") + lost("Oct 25 02:50:30", "fir") + lost("Oct 25 02:10:30", "yew")
                  + lost("Dec 20 02:50:30"))
        times = ["07-20T00:50", "10-25T00:50", "10-25T01:10", "12-20T01:50"]
        self.assertEqual(self.losses(), (times, {"name": "Europe/Berlin", "of": "user"}))
        self.assertEqual(self.losses(zone="CET-1CEST,M3.5.0,M10.5.0/3"), (times, {"name": "CET/CEST", "of": "user"}))

    def test_the_cluster_s_zone_comes_first(self):
        self.save("messages", lost("Dec 20 12:50:30"))
        config = self.write("settings", 'cluster "a" { tz = "Asia/Tokyo" }')
        self.assertEqual(self.losses(f"--config={config}"), (["12-20T03:50"], {"name": "Asia/Tokyo", "of": "cluster"}))
        self.assertIn("read as Asia/Tokyo (the cluster's tz setting)", self.holter("incident", f"--config={config}").stdout)

    def test_nothing_is_assumed_if_another_log_shows_the_zone(self):
        self.save("pacemaker.log", lost("Dec 20 12:50:30"))
        self.save("journal.log", lost("2026-12-20T10:00:30-0500", "ash"))
        self.assertEqual(self.losses(), (["12-20T15:00", "12-20T17:50"], None))

    def test_scheduler_inputs_show_the_zone_of_the_logs(self):
        """Pacemaker 1.1 dates its inputs only by their files."""
        noon = calendar.timegm((2026, 12, 20, 12, 0, 0))
        log = ""
        for number, state in enumerate(('in_ccm="true" crmd="online" join="member"', 'in_ccm="false" crmd="offline" join="down"')):
            path = os.path.join(self.folder.name, f"pe-input-{number}.bz2")
            with bz2.open(path, "wt", encoding="ascii") as file:
                file.write(f'<cib epoch="5" num_updates="{number + 7}" admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration><nodes>'
                           '<node id="1" uname="oak"/><node id="2" uname="elm"/></nodes><resources/></configuration><status>'
                           '<node_state id="1" uname="oak" in_ccm="true" crmd="online" join="member" expected="member"/>'
                           f'<node_state id="2" uname="elm" {state} expected="member"/></status></cib>')
            os.utime(path, (noon + 60 * number + 30,) * 2)
            log += lost("Dec 20 21:01:29") * number
            log += f"Dec 20 21:0{number}:30 oak pengine[811]:  notice: Calculated Transition {number}: /var/lib/pengine/pe-input-{number}.bz2\n"
        self.save("messages", log)
        self.assertEqual(self.losses(), (["12-20T12:01"], None))

    def test_a_document_has_one_zone(self):
        self.save("messages", lost("2026-12-20T11:50:30+00:00"))
        for (zone, hour), form in itertools.product({"Europe/Berlin": "12", "Asia/Tokyo": "20", "UTC": "11"}.items(), ("text", "markdown", "html")):
            with self.subTest(zone=zone, form=form):
                page = self.holter("incident", f"--format={form}", zone=zone).stdout
                self.assertEqual(re.findall(r"all times in ([\w/]+)", page), [zone])
                self.assertEqual(set(re.findall(r"(\d\d):50:30", page)), {hour})

    def test_a_status_has_the_user_s_zone(self):
        status = self.write("status.xml", STATUS)
        for form in "text", "html":
            page = run("status", status, f"--format={form}", env={"TZ": "Asia/Tokyo"}).stdout
            self.assertEqual(re.findall(r"\b(?:JST|UTC)\b", page), ["JST"])

    def test_each_command_names_the_zone(self):
        self.save("messages", lost("Dec 20 02:50:30"))
        self.save("crm_mon.xml", STATUS)
        for command in ("events", "incident", "report"):
            with self.subTest(command):
                self.assertIn(BERLIN, self.holter(command).stdout)
                self.assertIn(BERLIN, self.holter(command, "--format=html").stdout)
                self.assertEqual(json.loads(self.holter(command, "--format=json").stdout)["assumed_zone"]["name"], "Europe/Berlin")
        self.assertIn(BERLIN, self.holter("events", "--format=csv").stderr)
        self.assertIn(BERLIN, self.holter("replay").stderr)

    def recorded_starts(self, ahead_s, *args, **variables):
        """Records a start at 20:28, in statuses whose clock is this far ahead of UTC."""
        def status(after, call):
            now = asctime(gmtime(BEGIN + after + ahead_s))
            history = ('<node_history><node name="n1"><resource_history id="vip" orphan="false">'
                       f'<operation_history call="{call}" task="start" rc="0" last-rc-change="{now}" exec-time="10ms"/>'
                       "</resource_history></node></node_history>")
            daemon = strftime('<pacemakerd sys_from="pacemakerd" state="running" last_updated="%F %TZ"/>', gmtime(BEGIN + after))
            return 3, after, 1, STATUS.replace("<summary>", f'{daemon}<summary><last_update time="{now}"/>').replace("<status ", history + "<status ").encode()
        with open(os.path.join(self.folder.name, "00000001-20260528T202640Z.rec"), "wb") as file:
            file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"status pacemaker"), status(0, 5), status(90, 7), (9, 200, 0, b"terminated")))
        found = json.loads(self.holter("events", "--format=json", *args, **variables).stdout)
        return [event["time"][11:16] for event in found["events"] if event["kind"] == "start"][-1:], found["assumed_zone"]

    def test_a_recorded_status_shows_its_own_zone(self):
        config = self.write("settings", 'cluster "a" { tz = "Asia/Tokyo" }')
        for ahead_s in 0, 30, 9 * 3600:
            for args in (), (f"--config={config}",):
                with self.subTest(ahead_s=ahead_s, args=args):
                    self.assertEqual(self.recorded_starts(ahead_s, *args), (["20:28"], None))


if __name__ == "__main__":
    main()
