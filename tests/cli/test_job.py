#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""`holter job check` on a cluster of shell scripts, and jobs that the console begins in its terminal."""

import json
import os
import signal
import subprocess

from cli_case import DEADLINE, holter_argv, main, wait_until
from do_case import CIBADMIN, CRM_SIMULATE, TOOL, Do, Screen
from test_sudo import SUDO, allows

REFUSES = TOOL + r"""
printf 'Operation validate for vip (ocf:IPaddr2) returned 6\nocf-exit-reason:no such \033[1minterface\n'
exit 6
"""


class Check(Do):
    def setUp(self):
        super().setUp()
        self.use_ssh()

    def check(self, *words):
        return subprocess.run(holter_argv("job", "check", "--pacemaker=local", "--corosync=off", "--haproxy=off", *words), capture_output=True, text=True,
                              env=self.environment, timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False)

    def notes(self):
        """What was noted in the cluster."""
        return [line for line in self.acts() if line.startswith("cibadmin\t--modify")]

    def test_what_passes_is_noted_for_each_node(self):
        result = self.check()
        self.assertEqual((result.returncode, result.stdout, result.stderr), (0, "2 tests passed, 0 failed, 0 could not be run\n", ""))
        self.assertEqual([line for line in self.acts() if "validate" in line], ["crm_resource\t--validate\t--resource=vip"] * 2)
        note, = self.notes()
        self.assertIn('id="holter-job-proofs"', note)
        for node in ("n1", "n2"):
            self.assertIn(f'name="holter-proof-check-{node}"', note)

    def test_what_fails_is_told_in_the_agent_s_words(self):
        self.put("bin/crm_resource", REFUSES, 0o755)
        result = self.check("n2")
        self.assertEqual(result.returncode, 1, result.stderr)
        self.assertIn("n2: vip (ocf:IPaddr2) failed: no such \ufffd[1minterface\n", result.stdout)
        self.assertNotIn("n1", result.stdout)
        self.assertEqual(self.notes(), [])
        rows = [json.loads(line) for line in self.check("--format=json").stdout.splitlines()]
        self.assertEqual(sorted((row["node"], row["resource"], row["passed"]) for row in rows), [("n1", "vip", False), ("n2", "vip", False)])

    def test_one_resource_proves_no_node(self):
        result = self.check("vip")
        self.assertEqual(result.returncode, 0)
        self.assertIn("2 tests passed", result.stdout)
        self.assertEqual(self.notes(), [])

    def test_an_unknown_name_is_refused(self):
        result = self.check("nosuch")
        self.assertEqual((result.returncode, result.stdout), (2, ""))
        self.assertIn("nosuch", result.stderr)

    def test_what_has_no_test_is_said_to_have_none(self):
        self.put("bin/cibadmin", CIBADMIN.replace('class="ocf"', 'class="systemd"'), 0o755)
        result = self.check("vip")
        self.assertEqual((result.returncode, result.stdout, result.stderr), (2, "", "holter: this cannot be tested safely\n"))
        self.assertEqual(self.acts(), [])

    def test_a_preview_runs_nothing(self):
        result = self.check("--preview")
        self.assertEqual((result.returncode, result.stdout), (0, "n1: vip (ocf:IPaddr2)\nn2: vip (ocf:IPaddr2)\n"))
        self.assertEqual(self.acts(), [])

    def test_the_rules_for_sudo_allow_it(self):
        self.put("bin/sudo", SUDO, 0o755)
        self.put("sudo")
        self.put("conf", 'cluster "east" { pacemaker = "local" corosync = "off" haproxy = {"off"} sudo = yes }\n')
        result = subprocess.run(holter_argv("job", "check", f"--config={self.lab}/conf"), capture_output=True, text=True, env=self.environment,
                                timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        calls = [call for call in self.get("sudo").splitlines() if not allows("HOLTER_READ", call)]
        self.assertEqual(len(calls), 3, calls)
        self.assertEqual([call for call in calls if not allows("HOLTER_JOB", call)], [])
        for call in ("cibadmin --modify --allow-create --scope=crm_config "
                     "--xml-text=<cluster_property_set id=\"cib-bootstrap-options\"></cluster_property_set>",
                     "crm_resource --validate --resource=a --force", "cibadmin --delete --scope=crm_config",
                     # Arguments that stand where a value does.
                     'cibadmin --create --scope=crm_config --xml-text=<cluster_property_set id="holter-job"><nvpair id="holter-job-a" name="holter-job-a" '
                     'value=" --scope=resources --xml-text=<primitive/> "/></cluster_property_set>'):
            self.assertFalse(allows("HOLTER_JOB", call), call)


class OfTheConfiguration(Do):
    haproxy = "off"

    def setUp(self):
        super().setUp()
        self.use_ssh()

    def command(self, *words):
        return holter_argv("job", *words, f"--config={self.lab}/conf", "--pacemaker=local", "--corosync=off", f"--haproxy={self.haproxy}")

    def test_only_a_person_answers_a_question(self):
        """--yes confirms that the job begins, and no stage of it."""
        self.put("conf", 'job "release" { stages = {"ask look at the graphs", "do standby n1"} }\n')
        result = self.do("release", "--yes")
        self.assertEqual(result.returncode, 1, result.stdout + result.stderr)
        self.assertIn("look at the graphs", result.stdout)
        self.assertIn("no terminal to prompt on", result.stderr)
        self.assertIn("to continue: holter job resume", result.stderr)
        self.assertEqual([call for call in self.acts() if "standby" in call], [])

    def test_yes_covers_an_unknown_impact(self):
        """The resource that leaves n1 may run the server there."""
        self.store_jobs()
        for tool in ("bin/crm_mon", "bin/cibadmin"):
            self.put(tool, self.get(tool).replace("IPaddr2", "custom"), 0o755)
        self.put("conf", 'job "release" { stages = {"do standby n1"} }\n')
        self.haproxy = f"lb=unix:{self.lab}/haproxy.sock"
        result = self.do("release", "--yes")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("impact unknown: holter could not see what runs server app/n1", result.stdout)
        self.assertTrue(os.path.exists(f"{self.lab}/standby"))

    def test_a_job_that_is_stopped_during_a_preview_runs_no_command(self):
        self.put("conf", 'job "release" { stages = {"do standby n1"} }\n')
        self.put("held")
        held = 'case $* in *--live-check*) ;; *) while [ -e "$LAB/held" ]; do : >"$LAB/waits"; sleep 0.05; done ;; esac'
        self.put("bin/crm_simulate", CRM_SIMULATE.replace("before=", f"{held}\nbefore=", 1), 0o755)
        # The preview ends while a slow cluster takes the state of the stopped job.
        self.put("bin/cibadmin", CIBADMIN.replace("case $1 in\n", 'case $1 in\n--replace) rm "$LAB/held"; sleep 0.7 ;;\n'), 0o755)
        with subprocess.Popen(self.command("release", "--yes"), stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=self.environment,
                              stdin=subprocess.DEVNULL) as job:
            wait_until(lambda: os.path.exists(f"{self.lab}/waits"), process=job)
            job.send_signal(signal.SIGINT)
            _, said = job.communicate(timeout=DEADLINE)
        self.assertEqual(job.returncode, 130, said)
        self.assertIn("stopped: interrupted", said)
        self.assertEqual([call for call in self.acts() if "standby" in call], [])

    def test_a_late_yes_is_checked_again(self):
        """Somebody has done the same meanwhile. There is no preview, so holter asks."""
        kept = """case $1 in
--create | --replace) for word; do case $word in --xml-text=*) printf %s "${word#*=}" | put kept ;; esac; done ;;
"""
        script = CIBADMIN.replace("case $1 in\n", kept).replace("<crm_config/>", '<crm_config>$(cat "$LAB/kept")</crm_config>')
        self.put("kept")
        self.put("bin/cibadmin", script, 0o755)
        self.put("bin/crm_simulate", TOOL + "exit 1\n", 0o755)
        self.put("conf", 'job "release" { stages = {"do standby n1"} }\n')

        def stand_by():
            self.put("standby")
            self.put("epoch", "3\n")
            before = self.get("calls").count("crm_mon")
            wait_until(lambda: self.get("calls").count("crm_mon") >= before + 3)  # the first may have begun before

        status, shown = self.talk(["release", "--yes"], ("Continue?", "y", stand_by))
        self.assertEqual(status, 0, shown)
        self.assertIn("nothing to do: ", shown)
        self.assertEqual([call for call in self.acts() if "standby" in call], [])

    def test_who_has_taken_a_job_is_named(self):
        self.put("conf", 'job "release" { stages = {"wait away n1"} }\n')
        other = '<cluster_property_set id="holter-job"><nvpair id="a" name="holter-job-owner" value="1.2.3"/>'
        other += '<nvpair id="b" name="holter-job-by" value="ann on n2 (process 7)"/></cluster_property_set>'
        for kept, said in (("", "it was stopped from elsewhere"), (other, "ann on n2 (process 7) has taken over the job")):
            self.put("kept", kept)
            self.put("written")
            written = '$(cat "$LAB/written")'
            # The other takes the job at once. Nothing changes afterward, so holter has to read the CIB again by itself.
            create = '--create) cp "$LAB/kept" "$LAB/written" ;;'
            script = CIBADMIN.replace("case $1 in\n", f"case $1 in\n{create}\n")
            self.put("bin/cibadmin", script.replace("<crm_config/>", f"<crm_config>{written}</crm_config>"), 0o755)
            result = self.do("release", "--yes")
            self.assertEqual(result.returncode, 1, result.stdout + result.stderr)
            self.assertIn(said, result.stderr)

    def test_a_job_of_the_same_name_wins_over_the_one_that_restarts_services(self):
        """It was there before holter had its own."""
        self.put("conf", 'job "restart" { stages = {"do standby n1"} }\n')
        result = self.do("restart", "--preview")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("standby n1", result.stdout)
        self.assertNotIn("Restart a service", result.stdout)


class OkToStop(Screen):
    """The command and a node's page have the same answer."""

    STOP = '<rsc_action action="stop" resource="vip" node="n1" reason="standby"/>'

    def setUp(self):
        super().setUp()
        self.put("bin/crm_mon", self.get("bin/crm_mon").replace('stonith-enabled="true"', 'stonith-enabled="false"'), 0o755)
        self.balancer.stats = "# pxname,svname,status,weight,type,\napp,n1,UP,1,2,\napp,n2,UP,1,2,\napp,BACKEND,UP,2,1,\n"

    def ok_to_stop(self, *words, sources=("--pacemaker=local", "--corosync=off", "--haproxy=off")):
        result = subprocess.run(holter_argv("job", "ok-to-stop", *sources, *words), capture_output=True, text=True, env=self.environment,
                                timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False)
        return result.returncode, result.stdout.splitlines()

    def test_a_yes_has_the_downtime_on_the_next_line(self):
        self.assertEqual(self.ok_to_stop("n1"), (0, [
            "n1: yes", "  Short outage: vip is down for about 4s (1s to 8s).", "  vip moves to n2.",
            "  Quorum holds with no margin (1 vote left, 1 needed, assuming one per node).",
            "  Before you stop it, run: holter do evacuate n1"]))
        answer = json.loads(self.ok_to_stop("n1", "--format=json")[1][0])
        self.assertEqual((answer["ok_to_stop"], answer["reason"], answer["moves"]), (True, None, "vip moves to n2"))
        self.assertEqual(answer["first"], "evacuate")
        self.assertIn(answer["impact"], self.do("evacuate", "n1", "--preview").stdout)

    def test_a_no_has_one_line(self):
        self.put("actions", self.STOP)
        self.assertEqual(self.ok_to_stop("n1"), (1, ["n1: no: vip stops and no other node takes it over"]))

    def test_a_host_without_pacemaker_needs_another_server(self):
        status, lines = self.ok_to_stop("app2", sources=self.use_named_host())
        self.assertEqual((status, lines[0]), (0, "app2: yes"))
        status, lines = self.ok_to_stop("app2", sources=self.use_named_host("DOWN"))
        self.assertEqual(status, 1)
        self.assertIn("app2: no: ", lines[0])

    def test_a_page_follows_the_cluster_and_acts_on_nothing(self):
        terminal = self.open("--read-only")
        self.press(terminal, b"\r", b"safe to reboot?", b"of downtime for vip. Run :evacuate n1 first", b"vip moves to n2")
        self.put("actions", self.STOP)
        self.put("epoch", "3\n")
        terminal.see(b"No: vip stops and no other node takes it over")
        self.assertEqual((self.acts(), self.balancer.lines), ([], []))


class FromTheConsole(Screen):
    def setUp(self):
        super().setUp()
        self.use_ssh()

    def test_a_job_has_the_terminal_until_enter(self):
        terminal = self.open()
        self.press(terminal, b":jobs\r", b"Available jobs", b"Last tested")
        self.press(terminal, b"a", b"Test agents and fence devices")
        self.press(terminal, b"c", b"2 tests passed, 0 failed", b"Press Enter to return to the console")
        self.press(terminal, b"\r", b"Available jobs")

    def test_ctrl_c_ends_the_job_and_then_the_console(self):
        terminal = self.open()
        self.press(terminal, b":job check nosuch\r", b"Press Enter to return to the console")
        self.press(terminal, b"\x03", b"member")
        self.press(terminal, b":jobs\r", b"Available jobs")
        os.write(terminal.master, b"\x03")
        self.assertEqual(terminal.end(), 130)

    def test_a_complaint_can_be_read(self):
        terminal = self.open()
        self.press(terminal, b":job check nosuch\r", b"holter: ", b"nosuch", b"Press Enter to return to the console")
        self.press(terminal, b"\r", b"member")

    def test_a_console_that_only_reads_begins_none(self):
        terminal = self.open("--read-only")
        self.press(terminal, b":job patch\r", b"holter is in read-only mode")
        self.assertEqual(self.acts(), [])


if __name__ == "__main__":
    main()
