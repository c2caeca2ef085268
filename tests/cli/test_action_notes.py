#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""How other operators learn of an action, and of its end. A stand-in keeps the private attributes; tests/lab has the real pacemaker-attrd."""

import json
import os
import re
import signal
import subprocess
import time

from cli_case import DEADLINE, holter_argv, main, wait_for_diagnosis, wait_until
from do_case import CRM_ATTRIBUTE, Screen
from test_clock_steps import make_clock
from test_sudo import SUDO, allows

# It takes only private attributes. Each is a file with the line that a query prints.
ATTRD_UPDATER = r"""#!/bin/sh
name=${3#--name=} node=${4#--node=}
case $1 in
--query) cat "$LAB/attrd/$name"@* 2>/dev/null || { echo "Could not query value of $name: attribute does not exist" >&2; exit 78; } ;;
--private)
    name=${2#--name=} value=${3#--update=}
    [ "$3" != --delete ] || value=
    echo "name=\"$name\" host=\"$node\" value=\"$value\"" >"$LAB/attrd.$$" && mv "$LAB/attrd.$$" "$LAB/attrd/$name@$node" ;;
*) exit 64 ;;
esac
"""
# The step does not end while this file exists.
HOLD = """#!/bin/sh
[ -n "$CIB_file" ] || { : >"$LAB/holding"; while [ -e "$LAB/hold" ]; do sleep 0.05; done; }
"""


class Notes(Screen):
    def setUp(self):
        super().setUp()
        os.mkdir(f"{self.lab}/attrd")
        self.put("bin/attrd_updater", ATTRD_UPDATER, 0o755)
        self.put("bin/crm_attribute", HOLD + CRM_ATTRIBUTE, 0o755)
        self.sources = ["--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock"]

    def start(self, argv):
        process = subprocess.Popen(argv, env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def hold(self):
        self.put("hold")
        self.addCleanup(self.release)

    def release(self):
        if os.path.exists(f"{self.lab}/hold"):
            os.remove(f"{self.lab}/hold")

    def start_held_standby(self):
        self.hold()
        process = self.start(self.command("standby", "n1", "--yes"))
        wait_until(lambda: os.path.exists(f"{self.lab}/holding"), process=process)
        return process

    def holter(self, *words):
        return subprocess.run(holter_argv(*words), capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False).stdout

    def status(self):
        return self.holter("status", *self.sources)

    def outcome(self, node="n1"):
        path = f"attrd/holter-result@{node}"
        return self.get(path).split("/")[2] if os.path.exists(f"{self.lab}/{path}") else None

    def put_note(self, node, age_s, result=None):
        """As from another host, whose processes holter cannot see."""
        begun = int((time.time() - age_s) * 1000)
        self.put(f"attrd/holter-action@{node}",
                 f'name="holter-action" host="{node}" value="1/{begun}/ada/move,vip,n2/////move/vip,to,n2/0/0/8000///1.1.0/"\n')
        if result:
            self.put(f"attrd/holter-result@{node}", f'name="holter-result" host="{node}" value="1/{begun}/{result}/"\n')

    def test_a_running_action_is_shown_and_renewed_until_it_ends(self):
        action = self.start_held_standby()
        self.assertIn("PLANNED", self.status())
        wait_until(lambda: self.outcome() == "running", process=action)
        self.release()
        self.assertEqual(action.wait(), 0)
        self.assertEqual(self.outcome(), "done")
        self.assertNotIn("PLANNED", self.status())

    def test_a_note_outlives_its_node(self):
        action = self.start_held_standby()
        wait_until(lambda: self.outcome() == "running", process=action)
        self.assertIsNone(self.outcome("n2"))
        self.put("bin/crm_mon.new", self.get("bin/crm_mon").replace('id="1" online="true"', 'id="1" online="false"'), 0o755)
        os.rename(f"{self.lab}/bin/crm_mon.new", f"{self.lab}/bin/crm_mon")
        wait_until(lambda: self.outcome("n2") == "running", process=action)
        self.assertEqual(self.get("attrd/holter-action@n2"), self.get("attrd/holter-action@n1").replace('host="n1"', 'host="n2"'))
        action.send_signal(signal.SIGHUP)
        action.wait()
        self.assertEqual(self.outcome("n2"), "stopped")

    def test_an_interrupted_action_says_so_and_can_be_continued(self):
        action = self.start_held_standby()
        action.send_signal(signal.SIGHUP)
        self.assertEqual(action.wait(), 128 + signal.SIGHUP)
        self.assertEqual(self.outcome(), "stopped")
        self.assertIn('outcome="stopped: holter was interrupted"', self.get("state/holter/audit.log").splitlines()[-1])
        self.assertEqual([line[2] for line in self.journal() if line[0] == "entry"], ["begun"])
        self.assertNotIn("PLANNED", self.status())

    def test_a_console_that_is_hung_up_ends_its_action(self):
        self.hold()
        terminal = self.open()
        self.preview(terminal, b":standby n1\r", b"Type the name")
        terminal.type(b"n1\r")
        terminal.read_until(lambda _: os.path.exists(f"{self.lab}/holding"))
        terminal.child.send_signal(signal.SIGHUP)
        terminal.read_until(lambda _: self.outcome() == "stopped")

    def test_the_note_of_a_killed_holter_ends_at_once(self):
        action = self.start_held_standby()
        action.kill()
        action.wait()
        self.assertNotIn("PLANNED", self.status())

    def test_a_note_from_elsewhere_lasts_only_while_it_is_renewed(self):
        self.put_note("n1", 100, "running/99000")
        self.assertIn("ada is moving vip to n2", self.status())
        self.put_note("n1", 100, "running/90000")
        self.assertNotIn("ada is moving", self.status())

    def test_a_new_note_replaces_the_oldest_one_that_has_ended(self):
        self.put_note("n1", 100, "running/200000")
        self.put_note("n2", 50, "done/1000")
        self.assertEqual(self.do("server-drain", "app/n1", "--yes=app/n1").returncode, 0)
        self.assertIn("/ada/", self.get("attrd/holter-action@n1"))
        self.assertIn("/server-drain,", self.get("attrd/holter-action@n2"))

    def test_a_recording_has_the_actions_of_its_time(self):
        def actions():
            events = json.loads(self.holter("events", f"{self.lab}/recording/local", "--format=json"))["events"]
            return [event["text"].partition(" ")[2].partition("; took")[0] for event in events if event["kind"] == "action"]

        self.put_note("n2", 5000, "done/1000")
        recorder = self.start(holter_argv("record", *self.sources, f"--recordings={self.lab}/recording"))
        wait_for_diagnosis(f"{self.lab}/recording")
        self.assertEqual(self.do("standby", "n1", "--yes").returncode, 0)
        os.remove(f"{self.lab}/state/holter/audit.log")
        wait_until(lambda: actions() == ["put n1 in standby"], actions, process=recorder)

    def test_a_console_lists_another_operators_action(self):
        terminal = self.open()
        self.assertEqual(self.do("server-drain", "app/n1", "--yes=app/n1", "--reason=new disk").returncode, 0)
        self.press(terminal, b"7", b'drained app/n1 (HAProxy lb) ("new disk")')
        self.press(terminal, b"/took\r", b'("new disk"); took')

    def start_job(self, *words):
        job = subprocess.Popen(holter_argv("job", *self.sources, f"--config={self.lab}/conf", *words, "--yes"), env=self.environment, text=True,
                               stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.addCleanup(job.stdout.close)
        self.addCleanup(job.wait)
        self.addCleanup(job.kill)
        return job

    def define_job(self, busy_if):
        """vip is starting while that shell condition holds."""
        self.store_jobs()
        self.balancer.peers = "app,n2,1,UP,40,2,\n"
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("read -r epoch", f"! {{ {busy_if}; }} || role=Starting\nread -r epoch"), 0o755)
        removes = """case $1$2 in --delete*holter-job*) grep -qF "$(echo "${2##*value=}" | cut -d\\' -f2)" "$LAB/job" && : | put job ;; esac"""
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace("case $1 in\n", f"{removes}\ncase $1 in\n"), 0o755)
        self.put("conf", 'job "release" { stages = {"do server-drain app/n1", "do server-maint app/n1"} }\n')

    def await_line(self, job, text):
        seen = []
        self.assertTrue(any(seen.append(line) or text in line for line in job.stdout), seen)

    def await_delay(self, job):
        self.await_line(job, "waiting: Pacemaker is running an operation of vip on n1")

    def start_waiting_job(self):
        """Its first stage ends once n1 is in standby."""
        self.define_job("false")
        self.put("conf", 'job "release" { stages = {"wait away n1", "do server-drain app/n1"} }\n')
        job = self.start_job("release")
        self.await_line(job, "waiting: ")
        return job

    def test_a_job_waits_for_a_transition_that_the_status_does_not_show(self):
        self.define_job("false")
        for state in ("S_TRANSITION_ENGINE", "S_POLICY_ENGINE", "S_NOT_DC"):
            self.put("controller", state)
            job = self.start_job("release")
            self.await_line(job, "waiting: Pacemaker is running a transition")
            self.assertEqual(self.get("job"), "")
            job.kill()
            job.wait()
        self.put("controller", "S_IDLE")
        job = self.start_job("release")
        self.assertNotRegex(job.stdout.read(), "waiting: Pacemaker|warning: cannot")
        self.assertEqual((job.wait(), len(self.balancer.lines), self.get("job")), (0, 2, ""))

    def test_a_job_waits_for_a_transition_that_begins_with_its_last_stage(self):
        self.define_job("false")
        self.put("bin/cibadmin", self.get("bin/cibadmin") + 'case $3 in *job-stage*value=?1?/*) echo S_TRANSITION_ENGINE | put controller ;; esac\n', 0o755)
        job = self.start_job("release")
        self.await_line(job, "waiting: Pacemaker is running a transition")
        self.assertEqual(len(self.balancer.lines), 2)
        self.assertIn("release", self.get("job"))
        self.put("controller", "S_IDLE")
        self.assertEqual((job.wait(DEADLINE), self.get("job")), (0, ""))

    def test_a_job_goes_by_the_status_if_the_controller_does_not_answer(self):
        self.define_job("false")
        self.put("controller")
        job = self.start_job("release")
        self.assertEqual((job.wait(DEADLINE), len(self.balancer.lines)), (0, 2))
        self.assertEqual(job.stdout.read().count("cannot ask Pacemaker whether it is idle (crmadmin: exit status 102"), 1)

    def test_stop_warns_if_the_controller_does_not_answer(self):
        self.start_waiting_job().kill()
        self.put("controller")
        stop = self.start_job("stop")
        self.assertEqual((stop.wait(DEADLINE), self.get("job")), (0, ""))
        self.assertIn("may abort a transition", stop.stdout.read())

    def fail_queries(self, status, message):
        """Each attempt is a line of the file `failed`."""
        self.put("failed")
        for tool in ("crmadmin", "attrd_updater"):
            fails = f'case $* in --status=* | --query*job-stop) echo {tool} >>"$LAB/failed"; echo "{message}" >&2; exit {status} ;; esac\n'
            self.put(f"bin/{tool}", self.get(f"bin/{tool}").replace("\n", f"\n{fails}", 1), 0o755)

    def start_failing_job(self, sudo, status, message):
        self.define_job("false")
        self.fail_queries(status, message)
        self.put("bin/sudo", SUDO, 0o755)
        self.sources = []
        self.put("conf", f'cluster "east" {{ pacemaker = "local" corosync = "off" haproxy = {{"off"}} sudo = {sudo} }}\n'
                         'job "release" { stages = {"wait away n1"} }\n')
        job = self.start_job("release")
        wait_until(lambda: "release" in self.get("job") and "attrd_updater" in self.get("failed"), process=job)
        return job

    def await_polls(self, job):
        """The status is polled as often as the stop request would be."""
        polls = self.get("calls").count("crm_mon")
        wait_until(lambda: self.get("calls").count("crm_mon") >= polls + 4, process=job)

    def check_refusals(self, job, count):
        job.send_signal(signal.SIGINT)
        shown = job.stdout.read()
        self.assertIn("holter-job-stopped", self.get("job"))
        self.assertEqual(sorted(self.get("failed").split()), ["attrd_updater"] * count + ["crmadmin"] * count)
        self.assertEqual([shown.count(text) for text in ("cannot check for stop requests", "cannot ask Pacemaker")], [1, 1], shown)

    def test_a_refused_query_is_reported_once_and_not_repeated_soon(self):
        job = self.start_failing_job("yes", 1, "sudo: a password is required")
        self.await_polls(job)
        self.check_refusals(job, 1)

    def test_a_refused_query_is_repeated_after_ten_minutes(self):
        self.environment |= make_clock(self.lab) | {"JUMP_FILE": f"{self.lab}/jump"}
        job = self.start_failing_job("yes", 1, "sudo: a password is required")
        self.await_polls(job)
        self.put("jump", "600")
        wait_until(lambda: self.get("failed").count("attrd_updater") == 2, process=job)
        self.await_polls(job)
        self.check_refusals(job, 2)

    def check_repetition(self, job):
        wait_until(lambda: self.get("failed").count("attrd_updater") >= 2, process=job)
        job.send_signal(signal.SIGINT)
        self.assertNotIn("stop requests", job.stdout.read())
        self.assertGreaterEqual(self.get("failed").count("crmadmin"), 2)

    def test_a_query_that_fails_otherwise_is_repeated(self):
        self.check_repetition(self.start_failing_job("yes", 102, "Transport endpoint is not connected"))

    def test_without_sudo_status_1_is_no_refusal(self):
        self.check_repetition(self.start_failing_job("no", 1, "error: Error occurred"))

    def test_stop_does_not_wait_for_an_idle_cluster(self):
        job = self.start_waiting_job()
        stop = self.start_job("stop")
        self.assertEqual((stop.stdout.read(), stop.wait(), self.get("job")), ("Job release canceled\n", 0, ""))
        self.assertEqual(os.listdir(f"{self.lab}/attrd"), [])
        job.kill()

    def test_stop_waits_for_a_fencing(self):
        job = self.start_waiting_job()
        self.put("controller", "S_TRANSITION_ENGINE")
        self.put("unclean")
        stop = self.start_job("stop")
        self.await_line(stop, "Sent a stop request")
        self.assertEqual(job.wait(DEADLINE), 1)
        self.assertIn("release", self.get("job"))
        self.put("controller", "S_IDLE")
        self.assertEqual((stop.wait(DEADLINE), self.get("job")), (0, ""))

    def test_only_a_job_that_confirms_a_fencing_does_not_wait_for_it(self):
        self.define_job("false")
        self.put("conf", self.get("conf") + 'job "confirm" { stages = {"wait away n2", "do confirm-fenced n1"} }\n')
        self.put("controller", "S_TRANSITION_ENGINE")

        def expect_wait(name):
            job = self.start_job(name)
            self.await_line(job, "waiting: Pacemaker is running a transition")
            job.kill()
            self.assertEqual(self.get("job"), "")

        expect_wait("confirm")
        self.put("unclean")
        expect_wait("release")
        job = self.start_job("confirm")
        wait_until(lambda: "confirm" in self.get("job"), process=job)

    def test_stop_gives_up_after_its_timeout_and_force_removes_the_job(self):
        job = self.start_waiting_job()
        before = self.get("job")
        self.put("controller", "S_TRANSITION_ENGINE")
        stop = self.start_job("stop", "--timeout=4s")
        self.assertEqual((stop.wait(DEADLINE), job.wait(DEADLINE), self.get("job")), (1, 1, before))
        self.assertRegex(stop.stdout.read(), r"(?s)Waiting up to 4.*timed out, and job release is still in the CIB.*--force")
        stop = self.start_job("stop", "--force")
        self.assertEqual((stop.stdout.read(), stop.wait(), self.get("job")), ("Job release canceled\n", 0, ""))

    def test_force_is_only_for_stop_and_ignores_a_running_operation(self):
        self.start_waiting_job().kill()
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace("role=Started", "role=Starting"), 0o755)
        self.assertEqual(self.start_job("resume", "--force").wait(DEADLINE), 2)
        stop = self.start_job("stop")
        self.await_line(stop, "Pacemaker is running an operation of vip")
        stop.kill()
        self.assertEqual((self.start_job("stop", "--force").wait(DEADLINE), self.get("job")), (0, ""))

    def test_stop_ends_the_job_at_once_and_removes_its_state_after_the_transition(self):
        job = self.start_waiting_job()
        before = self.get("job")
        self.put("controller", "S_TRANSITION_ENGINE")
        stop = self.start_job("stop")
        self.await_line(stop, "Sent a stop request")
        self.assertEqual(job.wait(DEADLINE), 1)
        self.assertIn("stopped from elsewhere", job.stdout.read())
        self.assertEqual((stop.poll(), self.get("job")), (None, before))
        self.put("controller", "S_IDLE")
        self.assertEqual((stop.stdout.read(), stop.wait(), self.get("job")), ("Job release canceled\n", 0, ""))
        self.assertEqual(self.balancer.lines, [])
        # The request is still there, but is not meant for the next job.
        self.define_job("false")
        self.assertEqual(self.start_job("release").wait(DEADLINE), 0)

    def test_the_rules_for_sudo_allow_a_stop_that_waits(self):
        self.put("bin/sudo", SUDO, 0o755)
        self.put("sudo")
        job = self.start_waiting_job()
        self.sources = []
        self.put("conf", 'cluster "east" { pacemaker = "local" corosync = "off" haproxy = {"off"} sudo = yes }\n')
        self.put("controller", "S_TRANSITION_ENGINE")
        self.start_job("stop")
        self.assertEqual(job.wait(DEADLINE), 1)
        calls = self.get("sudo").splitlines()
        self.assertIn("crmadmin --status=n2", calls)
        self.assertEqual([allows("HOLTER_JOB", call) for call in calls if not allows("HOLTER_READ", call)], [True], calls)
        self.assertTrue(allows("HOLTER_READ", "attrd_updater --query --all --name=holter-job-stop"))
        self.assertFalse(allows("HOLTER_READ", "crmadmin --status=n2 --kill=n2"))
        self.assertFalse(allows("HOLTER_JOB", "attrd_updater --name=holter-job-stop --update=1.2.3"))

    def test_stop_says_so_if_the_job_was_resumed_while_it_waited(self):
        self.start_waiting_job().kill()
        self.put("controller", "S_TRANSITION_ENGINE")
        stop = self.start_job("stop")
        self.await_line(stop, "Sent a stop request")
        self.put("job", re.sub(r'(name="holter-job-owner" value=")[^"]*', r"\g<1>1.2.3", self.get("job")))
        self.put("epoch", "9\n")
        self.put("controller", "S_IDLE")
        self.assertEqual(stop.wait(DEADLINE), 1)
        self.assertIn("resumed or started meanwhile", stop.stdout.read())
        self.assertIn("1.2.3", self.get("job"))

    def test_a_job_saves_its_progress_only_while_no_operation_is_running(self):
        self.define_job('[ -e "$LAB/busy" ]')
        self.put("busy")
        job = self.start_job("release")
        self.await_delay(job)
        self.assertEqual(self.get("job"), "")
        os.remove(f"{self.lab}/busy")
        wait_until(lambda: "release" in self.get("job"), process=job)

    def test_a_job_that_is_killed_meanwhile_repeats_no_stage(self):
        self.define_job('grep -q "stage. value=.0" "$LAB/job" && [ ! -e "$LAB/idle" ]')
        job = self.start_job("release")
        self.await_delay(job)
        job.kill()
        job.wait()
        self.assertIn('name="holter-job-stage" value="0"', self.get("job"))
        self.put("idle")
        self.balancer.state = "UP"
        resumed = self.start_job("resume")
        wait_until(lambda: len(self.balancer.lines) == 2, resumed.stdout.read, process=resumed)
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain", "set server app/n1 state maint"])

    def test_a_job_that_is_killed_after_its_last_stage_only_ends(self):
        self.define_job('grep -q "stage. value=.1" "$LAB/job" && [ ! -e "$LAB/idle" ]')
        job = self.start_job("release")
        self.await_delay(job)
        job.kill()
        job.wait()
        self.assertIn('name="holter-job-stage" value="1"', self.get("job"))
        self.put("idle")
        self.balancer.state = "UP"
        resumed = self.start_job("resume")
        self.assertEqual(resumed.wait(), 0, resumed.stdout.read())
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain", "set server app/n1 state maint"])
        self.assertEqual(self.get("job"), "")


if __name__ == "__main__":
    main()
