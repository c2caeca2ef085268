#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter fix, against tools and a HAProxy that are not there: which steps it takes, and where it stops."""

import json
import os
import subprocess

from cli_case import DEADLINE, HOLTER, holter_argv, main, wait_until
from do_case import MOVE, STATUS, TOOL, Do
from test_clock_steps import YEAR, make_clock

FAILURE = ('<failures><failure op_key="vip_monitor_10000" node="n1" exitstatus="not running" exitcode="7" call="9" exitreason="" '
           'status="complete" last-rc-change="NOW" queued="0" exec="1" interval="10000" task="monitor"/></failures>')
FAILED_OPERATION = '<lrm_rsc_op id="vip_last_failure_0" operation="monitor" interval="10000" call-id="9" rc-code="7" op-status="0"/>'
FENCE_STATUS = ('<resource id="ipmi" resource_agent="stonith:fence_ipmilan" role="Started" active="true" managed="true" failed="false" '
                'nodes_running_on="1"><node name="n2" id="2" cached="true"/></resource>')
FENCE_CONFIG = '<primitive id="ipmi" class="stonith" type="fence_ipmilan"/>'
CLEANUP = TOOL + r"""
[ "$1" = --cleanup ] || exit 0
[ ! -e "$LAB/fails" ] || { echo 'crm_resource: Error performing operation' >&2; exit 1; }
rm "$LAB/failure"
"""


class Fix(Do):
    subcommand = "fix"

    def setUp(self):
        super().setUp()
        for tool, resource in (("crm_mon", FENCE_STATUS), ("cibadmin", FENCE_CONFIG)):
            self.put(f"bin/{tool}", self.get(f"bin/{tool}").replace("<resources>", "<resources>" + resource), 0o755)

    def command(self, *words):
        return [HOLTER, self.subcommand, *super().command(*words)[2:]]

    def fix(self, status, *words):
        result = self.do(*words)
        self.assertEqual(result.returncode, status, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def fail_monitor(self):
        self.put("failure", FAILURE)
        self.put("actions", "")
        self.put("bin/crm_resource", CLEANUP, 0o755)

    def schedule_after_cleanup(self, action):
        # The scheduler acts once the failure is out of the history.
        self.put("actions", action)
        self.put("status", STATUS.replace("<lrm_rsc_op ", FAILED_OPERATION + "<lrm_rsc_op ", 1))
        self.put("bin/crm_simulate", self.get("bin/crm_simulate").replace('[ ! -e "$(mark_of "$cib")" ] || case', 'grep -q last_failure "$cib" || case'), 0o755)

    def cleanups(self):
        return [line for line in self.acts() if "--cleanup" in line]

    def test_a_single_reading_names_the_checks_that_it_skips(self):
        self.put("bin/crm_simulate", TOOL + "exit 1", 0o755)
        self.assertIn("node redundancy not checked", self.fix(0, "--yes"))
        for self.subcommand in "snapshot", "check":
            self.assertIn("node redundancy not checked", self.fix(0))
        self.assertNotIn("fencing history", self.fix(0))
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("</resources>", '</resources><fence_history status="102"/>'), 0o755)
        self.assertIn("fencing history and node redundancy not checked", self.fix(0))

    def test_waiting_fixes_no_failing_requests(self):
        class Traffic:
            """Each poll finds some more requests. At first they are too few for an alarm of their own."""
            served, failed, more = 1000000, 0, (2, 1)

            def __format__(self, _):
                self.served, self.failed = self.served + self.more[0], self.failed + self.more[1]
                counts = f"{self.served + self.failed},{self.served},{self.failed}"
                return f"# pxname,svname,status,weight,type,stot,hrsp_2xx,hrsp_5xx,\napp,n1,UP,1,2,{counts},\napp,BACKEND,UP,1,1,{counts},\n"

        # With a local socket, holter could blame a change to the files of another test's HAProxy.
        sources = self.use_named_host()
        self.command = lambda *words: holter_argv(self.subcommand, *sources, *words)
        traffic = self.balancer.stats = Traffic()
        self.subcommand = "check"
        self.fix(0)
        self.subcommand = "fix"
        traffic.served, traffic.failed = traffic.served + 600, traffic.failed + 300
        said = self.fix(4, "--yes", "--wait=2s")
        self.assertRegex(said, "(?s)wait to see whether it continues.*Not fixed: app: .* requests failed")
        traffic.more = 20, 0
        self.environment.update(make_clock(self.lab), SKIPS_SLEEP="yes")  # the warning stays for a minute
        self.assertRegex(self.fix(0, "--yes"), "(?s)requests are succeeding again.*Waiting: this has stopped.*Fixed")

    def test_a_healthy_cluster_needs_nothing(self):
        self.assertIn("Nothing to fix", self.fix(0, "--yes"))
        self.assertEqual((self.acts(), self.balancer.lines), ([], []))

    def test_it_does_nothing_unasked(self):
        self.fail_monitor()
        self.refused("no terminal to prompt on and no --yes")
        self.refused("read-only", "--yes", "--read-only")
        self.refused("unknown problem code 'stadnby'", "stadnby", "--yes")
        self.assertIn("Step 2 of 4: clean up vip on n1", self.fix(0, "--preview", "--read-only"))
        self.assertEqual(self.acts(), [])

    def test_a_harmless_step_is_taken(self):
        self.fail_monitor()
        self.assertIn("Fixed", self.fix(0, "--yes"))
        self.assertEqual(len(self.cleanups()), 1)

    def test_runs_that_start_together_take_turns(self):
        self.fail_monitor()
        runs = [subprocess.Popen(self.command("--yes"), stdout=subprocess.DEVNULL, env=self.environment) for _ in range(2)]
        self.assertEqual([run.wait(60) for run in runs], [0, 0])
        self.assertEqual(len(self.cleanups()), 1)

    def test_only_the_named_problem_is_fixed(self):
        self.fail_monitor()
        self.assertIn("Nothing to fix", self.fix(0, "node-standby:n1", "--yes"))
        self.assertEqual(self.acts(), [])

    def test_a_failed_step_is_not_repeated(self):
        self.fail_monitor()
        self.put("fails")
        self.fix(2, "--yes")
        self.assertIn("it failed within the last hour", self.fix(4, "--yes"))
        self.assertEqual(len(self.cleanups()), 1)
        self.fix(2, "--yes", "--retry")
        self.assertEqual(len(self.cleanups()), 2)

    def test_a_clock_step_does_not_allow_a_repeat(self):
        self.environment.update(make_clock(self.lab))
        self.fail_monitor()
        self.put("fails")
        self.put("step", str(-YEAR))
        self.fix(2, "--yes")
        self.put("step", "0")
        self.assertIn("it failed within the last hour", self.fix(4, "--yes"))

    def test_a_step_that_would_move_a_working_resource_is_left(self):
        self.fail_monitor()
        self.schedule_after_cleanup(MOVE)
        self.assertIn("not run unattended: vip moves from n1 to n2", self.fix(4, "--yes"))
        self.assertEqual(self.acts(), [])

    def test_a_fence_device_may_move(self):
        self.fail_monitor()
        self.schedule_after_cleanup('<rsc_action action="move" resource="ipmi" source="n2" dest="n1"/>')
        self.put("bin/crm_resource", CLEANUP + """sed -i '/id="ipmi"/s/name="n2" id="2"/name="n1" id="1"/' "$LAB/bin/crm_mon"\n: >"$LAB/actions"\n""", 0o755)
        self.fix(0, "--yes")
        self.assertEqual(len(self.cleanups()), 1)

    def test_a_fence_device_may_not_stop(self):
        self.fail_monitor()
        self.schedule_after_cleanup('<rsc_action action="stop" resource="ipmi" node="n2"/>')
        self.assertIn("not run unattended: ipmi stops", self.fix(4, "--yes"))

    def test_maintenance_stays_while_clients_are_served(self):
        self.put("standby")
        self.assertIn("may have done on purpose", self.fix(4, "--yes"))
        self.assertEqual(self.acts(), [])

    def test_a_server_stays_in_maintenance_while_its_backend_is_up(self):
        self.balancer.state = "MAINT"
        self.assertIn("Nothing to fix", self.do("--yes").stdout)
        self.assertEqual(self.balancer.lines, [])

    def test_a_closed_frontend_is_reopened_only_on_request(self):
        self.balancer.more = "app,FRONTEND,0,PAUSED,,0,\n"
        shown = self.fix(4, "--yes")
        self.assertIn("name the problem", shown)
        self.assertIn("confirm it yourself: holter do frontend-enable app", shown)
        self.assertEqual(self.balancer.lines, [])
        self.put("holter.conf", "fix-reverts = yes\n")
        # The refusal spares the wait for the frontend to open.
        self.balancer.answer = "Permission denied"
        for request in ("frontend-closed:app", f"--config={self.lab}/holter.conf"):
            self.balancer.lines.clear()
            self.fix(2, "--yes", "--retry", request)
            self.assertEqual(self.balancer.lines, ["enable frontend app"])

    def test_a_cleanup_starts_only_what_is_known_to_hold_no_data(self):
        self.fail_monitor()
        store = FENCE_STATUS.replace('"ipmi"', '"store"').replace("stonith:fence_ipmilan", "systemd:ledger")
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("<resources>", "<resources>" + store), 0o755)
        self.schedule_after_cleanup('<rsc_action action="start" resource="store" node="n2"/>')
        self.assertRegex(self.fix(4, "--yes"), "store .* may hold data")
        self.assertEqual(self.acts(), [])
        self.put("holter.conf", 'safe-to-restart = "mail,store"\n')
        self.fix(0, "--yes", f"--config={self.lab}/holter.conf")
        self.assertEqual(len(self.cleanups()), 1)

    def test_an_acknowledged_problem_is_left(self):
        self.fail_monitor()
        self.subcommand = "ack"
        self.fix(0, "failed-action:vip@n1", "--for=1h")
        self.subcommand = "fix"
        self.assertIn("the problem is acknowledged", self.fix(4, "failed-action", "--yes"))
        self.assertIn("Nothing to fix", self.fix(0, "--yes"))
        self.assertEqual(self.acts(), [])

    def test_it_never_fences_unattended(self):
        self.put("unclean")
        self.fix(4, "--yes", "--wait=1s")
        self.assertEqual([line for line in self.acts() if line.startswith("stonith_admin")], [])

    def test_it_waits_for_the_aftermath_of_a_lost_node(self):
        def node_returns():
            self.balancer.more = "app,FRONTEND,0,PAUSED,,0,\n"
            self.put("bin/crm_mon", healthy, 0o755)

        def frontend_opens():
            self.balancer.more = ""

        healthy = self.get("bin/crm_mon")
        self.put("bin/crm_mon", healthy.replace("</nodes>", '<node name="n3" id="3" online="false" unclean="true" type="member"/></nodes>'), 0o755)
        status, shown = self.talk(["--wait=1s"], ("Done? ", "y", node_returns), ("Waiting: the cause is gone", "", frontend_opens))
        self.assertEqual((status, self.acts(), self.balancer.lines), (0, [], []), shown)

    def test_a_new_run_learns_of_an_aftermath_from_the_recorder(self):
        def output(subcommand, *words):
            return subprocess.run([HOLTER, subcommand, *words], capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False).stdout

        os.mkdir(f"{self.lab}/holter")
        self.put("holter/holter.conf", f'recordings = "{self.lab}/recordings"\n')
        self.environment["XDG_CONFIG_HOME"] = self.lab
        healthy = self.get("bin/crm_mon")
        self.put("bin/crm_mon", healthy.replace("</nodes>", '<node name="n3" id="3" online="false" unclean="true" type="member"/></nodes>'), 0o755)
        with subprocess.Popen([HOLTER, "record", *self.command()[2:]], env=self.environment, stderr=subprocess.DEVNULL) as recorder:
            try:
                wait_until(lambda: "n3 was lost" in output("incident"), "the recorded incident", recorder, pause=0.1)
            finally:
                recorder.terminate()
        self.balancer.more = "app,FRONTEND,0,PAUSED,,0,\n"
        self.put("bin/crm_mon", healthy, 0o755)
        shown = self.fix(0, "--preview")
        self.assertIn("Wait: the cause is gone", shown)
        self.assertNotIn("Step 1", shown)
        status, shown = self.talk(["--wait=1s"], ("Waiting: the cause is gone", "", lambda: setattr(self.balancer, "more", "")))
        self.assertEqual((status, self.acts(), self.balancer.lines), (0, [], []), shown)

    def test_it_asks_on_a_terminal(self):
        self.fail_monitor()
        status, shown = self.talk([], ("[y/N] ", "n", None))
        self.assertEqual((status, self.cleanups()), (1, []), shown)
        status, shown = self.talk([], ("[y/N] ", "y", None))
        self.assertEqual((status, len(self.cleanups())), (0, 1), shown)

    def test_a_reverted_value_may_begin_with_a_dash(self):
        self.subcommand = "do"
        for value in (["-p /run/db"], ["--", "--port=5432"]):
            done = self.do("set-parameter", "missing", "--preview", "options", *value)
            self.assertNotIn("unknown option", done.stderr)
            self.assertIn("missing", done.stderr)

    def test_steps_are_in_the_snapshot(self):
        self.put("standby")
        self.subcommand = "snapshot"
        done = subprocess.run(self.command("--format=json"), capture_output=True, env=self.environment, timeout=DEADLINE, check=False)
        problem = next(p for p in json.loads(done.stdout)["clusters"][0]["problems"] if p["code"] == "node-standby")
        self.assertEqual(problem["steps"], [{
            "kind": "act", "text": "take n1 out of standby", "node": "n1", "command": problem["command"],
            "arguments": ["do", "unstandby", "n1"], "task": None, "subject": None, "risk": "low", "confirm": "n1",
            "unattended": False, "expect": {"kind": "problem-gone", "subject": None}}])


if __name__ == "__main__":
    main()
