#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter do, against tools and a HAProxy that are not there: what is run, with what words, and what comes of it."""

import bz2
import gzip
import json
import os
import pathlib
import shutil
import socket
import subprocess
import threading
import time
import unittest

from cli_case import BUILD, DEADLINE, SOURCE, have_scheduler, holter_argv, main, run
from do_case import CRM_ATTRIBUTE, CRM_MON, GRAPH, MOVE, STATUS, TOOL, Do


class Words(Do):
    def test_what_is_not_understood_is_refused(self):
        self.refused("which command?", "--yes")
        self.refused("did you mean standby?", "stadnby", "n1", "--yes")
        self.refused("missing NODE; usage: standby NODE", "standby", "--yes")
        self.refused("unexpected argument 'n2'", "standby", "n1", "n2", "--yes")
        self.refused("node n9 not found; did you mean n1?", "standby", "n9", "--yes")
        self.refused("expected a weight", "server-weight", "app/n1", "257", "--yes")
        self.refused("expected a duration", "standby", "n1", "--wait=x")

    def test_help_lists_the_commands(self):
        result = self.do("--help")
        self.assertEqual(result.returncode, 0)
        for word in ("move RESOURCE... [NODE]", "fence NODE [--off]", "evacuate NODE", "--yes[=TARGET]"):
            self.assertIn(word, result.stdout)

    def test_a_name_is_known_in_other_letters_and_with_its_domain(self):
        for typed in (("standby", "N1"), ("standby", "n1.example.net"), ("cleanup", "VIP")):
            with self.subTest(typed):
                result = self.do(*typed, "--preview")
                self.assertEqual(result.returncode, 0, result.stderr)
                self.assertIn("vip" if typed[1] == "VIP" else "put n1 in standby", result.stdout)
                self.assertNotIn(typed[1], result.stdout.replace(f"{typed[0]} {typed[1]}", ""))
        self.refused("node n not found; did you mean n1", "standby", "n")

    def test_it_does_nothing_unasked(self):
        self.refused("no terminal to prompt on and no --yes", "standby", "n1")
        self.refused("--yes specifies n2, but the target is n1", "standby", "n1", "--yes=n2")
        self.refused("--yes specifies N1, but the target is n1", "standby", "n1", "--yes=N1")
        self.refused("requires --yes=n1", "fence", "n1", "--yes")

    def test_read_only_refuses_every_command_and_previews(self):
        commands = {"standby": ["n1"], "stop": ["vip"], "restart": ["vip"], "move": ["vip", "n2"], "ban": ["vip"],
                    "unmanage": ["vip"], "cleanup": ["vip"], "fence": ["n1"], "maintenance-mode": ["on"],
                    "server-drain": ["n1"], "server-weight": ["n1", "0"], "evacuate": ["n1"],
                    "server-sessions-shutdown": ["n1"], "node-maintenance": ["on", "n1"]}
        for command, words in commands.items():
            self.refused("read-only", command, *words, "--yes=n1", "--read-only")
        result = self.do("standby", "n1", "--read-only", "--preview")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(self.acts(), [])

    def test_a_configuration_may_forbid_it(self):
        self.put("conf", 'cluster east { pacemaker = "local" corosync = "off" read-only = yes }\n')
        result = subprocess.run(holter_argv("do", f"--config={self.lab}/conf", "--cluster=east", "standby", "n1", "--yes"),
                                capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False)
        self.assertEqual(result.returncode, 1, result.stdout)
        self.assertIn("read-only", result.stderr)
        self.assertEqual(self.acts(), [])

    def test_without_a_record_nothing_is_done(self):
        if os.path.exists("/dev/log"):
            self.skipTest("there is a syslog")
        self.environment["XDG_STATE_HOME"] = "/proc/no"
        self.refused("cannot write the audit record", "standby", "n1", "--yes")

    def test_who_may_not_read_is_told_who_may(self):
        self.put("bin/crm_mon", TOOL + "echo 'crm_mon: Connection to cluster failed: Permission denied' >&2; exit 4\n", 0o755)
        result = self.refused("Pacemaker status is unavailable: crm_mon", "standby", "n1", "--yes=n1")
        self.assertIn("Permission denied (Pacemaker allows only root and the haclient group", result.stderr)

    def test_a_source_that_cannot_be_acted_on_is_named(self):
        self.put("status.xml", subprocess.run([f"{self.lab}/bin/crm_mon"], env=self.environment, capture_output=True,
                                              text=True, check=True).stdout)
        result = subprocess.run(holter_argv("do", f"--pacemaker=file:{self.lab}/status.xml", "standby", "n1", "--yes=n1"),
                                capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False)
        self.assertEqual(result.returncode, 1, result.stdout)
        self.assertIn("does not support actions", result.stderr)


class Pacemaker(Do):
    def test_done_and_verified_is_0(self):
        result = self.do("standby", "n1", "--yes")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("vip moves from n1 to n2 (standby)", result.stdout)
        self.assertEqual(self.acts(), ["crm_attribute\t--node=n1\t--name=standby\t--update=on\t--lifetime=forever"])
        record = self.get("state/holter/audit.log").splitlines()
        self.assertEqual(len(record), 3)
        for line in record:
            self.assertIn('from="10.0.0.9 5022 22" cluster="local" command="standby n1"', line)
        self.assertIn('step="crm_attribute --node=n1', record[1])
        self.assertTrue(record[2].endswith('outcome="done"'))
        journal = self.get("state/holter/journal-local").splitlines()
        self.assertIn("\tdone\t1\t1\tput n1 in standby\tstandby n1\t", journal[1])
        self.assertEqual(journal[2].split("\t")[2:],
                         ["crm_attribute", "--node=n1", "--name=standby", "--delete", "--lifetime=forever"])

    def test_how_long_it_took_is_told_the_next_time(self):
        self.assertNotIn("last run took", self.do("standby", "n1", "--yes").stdout)
        os.unlink(f"{self.lab}/standby")
        self.assertRegex(self.do("standby", "n1", "--preview").stdout, r"  last run took [0-9]+m?s\n")
        self.assertNotIn("last run took", self.do("standby", "n2", "--preview").stdout)

    def test_a_preview_does_nothing(self):
        result = self.do("standby", "n1", "--preview")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("crm_attribute --node=n1 --name=standby --delete", result.stdout)
        self.assertEqual(self.acts(), [])
        self.assertFalse(os.path.exists(f"{self.lab}/state"))

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
    def test_a_packed_cib_has_previews(self):
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml"), "rb") as file:
            cib = file.read()
        for name, pack in (("pe-input-3.bz2", bz2.compress), ("cib.xml.gz", gzip.compress)):
            with self.subTest(name), open(f"{self.lab}/{name}", "wb") as file:
                file.write(pack(cib))
                file.flush()
                result = run("do", "standby", "node1", "--preview", f"--pacemaker=cib:{file.name}", "--corosync=off")
                self.assertIn("mail moves from node1", result.stdout, result.stderr)

    def test_the_scheduler_is_repeated_whatever_it_says(self):
        self.put("actions", '<rsc_action action="migrate" resource="moon" source="n7" dest="sea" reason="a &lt;whim&gt;"/>')
        result = self.do("standby", "n1", "--preview")
        self.assertIn("moon moves from n7 to sea (a <whim>)", result.stdout)

    def test_a_newer_cib_is_named_and_more_is_asked(self):
        self.put("feature_set", "3.20.5\n")
        self.refused("the CIB has feature set 3.20.5, but the tools on this host support only 3.16.1", "standby", "n1", "--preview")
        self.refused("without a preview, this command requires --yes=n1", "standby", "n1", "--yes")
        self.assertEqual(self.do("standby", "n1", "--yes=n1").returncode, 0)

    def test_a_scheduler_without_xml_previews_by_its_text_or_more_is_asked(self):
        self.put("bin/crm_simulate", TOOL + """case $* in *--output-as*) echo 'Unknown option --output-as=xml' >&2; exit 0; esac
            for word; do case $word in --xml-file=*) from=${word#*=} ;; --save-*) cp "$from" "${word#*=}"; esac; done
            echo 'Transition Summary:'; cat "$LAB/summary"\n""", 0o755)
        self.put("summary", " * Move       vip   ( n1 -> n2 )  \n")
        self.use_ssh()
        for source in [], ["--pacemaker=ssh:n2"]:
            self.assertIn("vip moves from n1 to n2", self.do("standby", "n1", "--preview", *source).stdout)
        self.put("summary", " * Move    vip\t(Started n1 -> n2)\n")
        why = "no preview: crm_simulate: cannot parse line 1 of the transition summary"
        self.refused(why, "standby", "n1", "--preview")
        self.refused(why + "; without a preview, this command requires --yes=n1", "standby", "n1", "--yes")
        self.assertEqual(self.do("standby", "n1", "--yes=n1").returncode, 0)

    def test_a_tool_that_fails_is_2_with_its_words(self):
        self.put("fails")
        result = self.do("standby", "n1", "--yes")
        self.assertEqual(result.returncode, 2, result.stdout)
        self.assertIn("crm_attribute: exit status 4: crm_attribute: Error performing operation: Permission denied", result.stderr)
        self.assertIn("haclient", result.stderr)
        self.assertIn('outcome="failed: crm_attribute', self.get("state/holter/audit.log"))


class Interruption(Do):
    """How long a service is interrupted: by the scheduler's graph, and by how long operations took."""

    def test_a_preview_says_for_how_long(self):
        result = self.do("standby", "n1", "--preview")
        self.assertIn("\nShort outage: vip is down for about 4s (1s to 8s)\n", result.stdout)
        self.assertIn("\nSequence\n  vip moves from n1 to n2\n", result.stdout)

    def test_too_long_is_refused(self):
        self.refused("refused by --at-most=5s: vip is down for about 4s (1s to 8s)", "standby", "n1", "--yes=n1", "--at-most=5s")
        self.assertEqual(self.do("standby", "n1", "--yes", "--at-most=8s").returncode, 0)

    def test_what_is_not_known_is_too_long(self):
        self.put("status", "<status/>")
        self.refused("vip is down for up to 40s (no timings yet)", "standby", "n1", "--yes", "--at-most=1h")
        os.unlink(f"{self.lab}/graph")
        self.refused("refused by --at-most=1h: downtime is unknown", "standby", "n1", "--yes", "--at-most=1h")
        self.assertIn("\nShort outage: 1 resource moves\n", self.do("standby", "n1", "--preview").stdout)

    def test_a_start_that_comes_near_its_limit_is_said(self):
        self.put("graph", GRAPH.replace('<primitive id="vip"/>', '<primitive id="vip"/><attributes CRM_meta_timeout="20000"/>'))
        self.assertNotIn("its timeout is", self.do("standby", "n1", "--preview").stdout)
        self.put("status", STATUS.replace("3000", "17000"))
        self.assertIn("\n  vip start takes about 17s, and its timeout is 20s\n", self.do("standby", "n1", "--preview").stdout)

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
    def test_another_way_that_interrupts_less_is_named(self):
        """A new leader is promoted only when the old one has stopped, which takes 9 s: who switches over first need not wait for it."""
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml"), encoding="utf-8") as file:
            cib = file.read()
        key, old = "1:1:0:27e4c99f-c68f-4c1a-a7b2-66fd6b9c793b", ""
        for call, (agent, name, ms) in enumerate((('"Stateful" class="ocf" provider="pacemaker"', "promote", 2000),
                                                  ('"Stateful" class="ocf" provider="pacemaker"', "demote", 1000),
                                                  ('"Stateful" class="ocf" provider="pacemaker"', "stop", 9000),
                                                  ('"haproxy" class="ocf" provider="holter"', "stop", 500),
                                                  ('"Dummy" class="ocf" provider="pacemaker"', "stop", 500)), 1):
            old += (f'<lrm_resource id="old{call}" type={agent}><lrm_rsc_op id="old{call}_last_0" operation_key="old{call}_{name}_0" operation="{name}" '
                    f'transition-key="{key}" transition-magic="0:0;{key}" call-id="{call}" rc-code="0" op-status="0" interval="0" exec-time="{ms}"/>'
                    f'<lrm_rsc_op id="old{call}_gone" operation_key="old{call}_stop_0" operation="stop" transition-key="{key}" '
                    f'transition-magic="0:0;{key}" call-id="{call + 9}" rc-code="0" op-status="0" interval="0"/></lrm_resource>')
        self.put("cib.xml", cib.replace("<lrm_resources>", f"<lrm_resources>{old}", 1))
        options = ("--preview", f"--pacemaker=cib:{self.lab}/cib.xml", "--corosync=off")
        better = "\nRecommended: move database to node1 first\n  writes then pause for about 2s instead of 10s\n"
        self.assertIn(better, run("do", "standby", "node3", *options).stdout)
        self.assertIn(better, run("do", "evacuate", "node3", *options).stdout)
        # A node that is fenced does not wait for anything to stop.
        self.assertIn("\nRecommended: evacuate node3 instead\n  drain its clients while it is still up,",
                      run("do", "fence", "node3", *options).stdout)
        # Where no leader has to go, nothing is faster.
        self.assertNotIn("move database", run("do", "standby", "node2", *options).stdout)

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
    def test_the_undo_is_simulated_only_if_that_is_quick(self):
        """The cost is the CIB's size times the number of actions, so long descriptions stand in for hundreds of resources."""
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml"), encoding="utf-8") as file:
            self.put("cib.xml", file.read().replace("<primitive ", f'<primitive description="{"x" * 600000}" '))
        options = ("--preview", f"--pacemaker=cib:{self.lab}/cib.xml", "--corosync=off")
        shown = run("do", "standby", "node3", *options).stdout
        self.assertIn("\n  downtime during the undo is unknown: too many actions to simulate\nEffects", shown)
        self.assertIn("moves from node3", shown)
        self.assertIn("\nTotal downtime: unknown (too many actions to simulate)\n", run("job", "patch", "node3", *options).stdout)

    @unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
    def test_another_node_that_interrupts_less_is_named(self):
        """What runs on node3 has to leave it for the web server, and what runs on node1 has not."""
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml"), encoding="utf-8") as file:
            cib = file.read()
        apart = '<rsc_colocation id="apart" rsc="batch" with-rsc="web" score="-INFINITY"/></constraints>'
        stay = '<rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>'
        self.put("cib.xml", cib.replace("</constraints>", apart + stay))
        options = ("--preview", f"--pacemaker=cib:{self.lab}/cib.xml", "--corosync=off")
        self.assertIn("\nRecommended: move web to node1\n  batch then stays up\n",
                      run("do", "move", "web", "node3", *options).stdout)
        self.assertEqual(json.loads(run("do", "move", "web", "node3", "--format=json", *options).stdout)["better"],
                         "move web to node1: batch then stays up")
        alone = run("do", "move", "web", "node1", *options).stdout
        self.assertNotIn("Recommended", alone)
        # Who moves it back interrupts it once more.
        self.assertIn("--xml-text=<rsc_location id=\"cli-prefer-web\"/>'\n  during the undo, web is down for up to 41s (no timings yet)\n", alone)
        # The scheduler chooses a node by its scores, whatever has to leave it.
        prefers = '<rsc_location id="prefers" rsc="web" node="node3" score="5000"/>'
        self.put("cib.xml", cib.replace("</constraints>", prefers + apart + stay))
        self.assertIn("\nRecommended: move web to node1\n  batch then stays up\n", run("do", "move", "web", *options).stdout)

    def test_json_has_it_all(self):
        told = json.loads(self.do("standby", "n1", "--preview", "--format=json").stdout)
        self.assertEqual((told["schema"], told["target"], told["error"]), ("holter-preview/1", "n1", None))
        self.assertEqual(told["interruptions"], [{
            "service": "vip", "leader": False, "lasts": False, "least_ms": 1980, "likely_ms": 3960, "most_ms": 7920, "limit_ms": 7920,
            "after_ms": 0, "times": 1}])
        self.assertEqual(told["order"], [{"after_ms": 0, "text": "vip moves from n1 to n2"}])
        self.assertEqual([step["command"] for step in told["steps"]], ["crm_attribute --node=n1 --name=standby --update=on --lifetime=forever"])
        self.assertEqual(told["changes"][0]["to"], "n2")
        self.refused("--format=json requires --preview", "standby", "n1", "--format=json")


class Confirmed(Do):
    def test_by_the_words_of_the_command(self):
        for words in (("standby", "N1", "--yes=N1"), ("server-drain", "app/n1", "--yes=app/n1")):
            result = self.do(*words)
            self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain"])


class Ssh(Do):
    """The tools and the socket of another host, by a stand-in for ssh that runs here."""

    def setUp(self):
        super().setUp()
        self.use_ssh()

    def command(self, *words):
        return holter_argv("do", "--pacemaker=ssh:ctl1", "--corosync=off", f"--haproxy=lb=ssh:ctl1:{self.lab}/haproxy.sock", *words)

    def test_tools_and_sockets_of_the_host_are_asked(self):
        result = self.do("standby", "n1", "--yes")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertEqual(self.acts(), ["crm_attribute\t--node=n1\t--name=standby\t--update=on\t--lifetime=forever"])
        result = self.do("server-drain", "n1", "--yes")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain"])

    def test_a_hostile_name_is_one_argument_here_and_there(self):
        name = "--n1;touch $LAB/pwned `id` '\"$(id)\n--force"
        for tool in ("crm_mon", "cibadmin"):
            escaped = name.replace("&", "&amp;").replace('"', "&quot;").replace("\n", "&#10;")
            script = self.get(f"bin/{tool}")
            for mark in ('name="n1" id="1"', 'uname="n1"'):
                script = script.replace(mark, mark.replace("n1", escaped.replace("\\", "\\\\").replace("$", "\\$")
                                                           .replace("`", "\\`"), 1))
            self.put(f"bin/{tool}", script, 0o755)
        for command in (self.command, super().command):
            self.put("calls")
            result = subprocess.run(command("--yes", "--wait=2s", "--", "standby", name), capture_output=True, text=True,
                                    env=self.environment, timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False)
            self.assertIn(f"\ncrm_attribute\t--node={name}\t--name=standby\t--update=on\t--lifetime=forever\n", self.get("calls"),
                          result.stdout + result.stderr)
            os.unlink(f"{self.lab}/standby")
        self.assertFalse(os.path.exists(f"{self.lab}/pwned"))


class Terminal(Do):
    def test_what_stops_something_is_confirmed_by_name(self):
        status, shown = self.talk(["standby", "n1"], ("type the name n1: ", "y", None))
        self.assertEqual(status, 1, shown)
        self.assertEqual(self.acts(), [])
        status, shown = self.talk(["standby", "n1"], ("type the name n1: ", "n1", None))
        self.assertEqual(status, 0, shown)

    def test_draining_the_last_server_needs_its_name(self):
        preview = json.loads(self.do("server-drain", "n1", "--preview", "--format=json").stdout)
        self.assertEqual((preview["risk"], [(each["service"], each["lasts"]) for each in preview["services"]]), ("stops", [("app", True)]))

    def test_what_stops_nothing_is_asked_about(self):
        self.balancer.peers = "app,n2,1,UP,40,2,\n"
        status, shown = self.talk(["server-drain", "n1"], ("[y/N] ", "", None))
        self.assertEqual(status, 1, shown)
        self.assertEqual(self.balancer.lines, [])
        status, shown = self.talk(["server-drain", "n1"], ("[y/N] ", "y", None))
        self.assertEqual(status, 0, shown)

    @unittest.skipUnless(os.path.exists(os.path.join(BUILD, "holter-corosync-watch")), "the helper was not built")
    def test_a_helper_is_not_waited_for_once_it_has_spoken(self):
        status, shown = self.talk(["standby", "n1", "--corosync=local"], ("type the name n1: ", "n1", None))
        self.assertEqual(status, 0, shown)

    def test_what_destroys_data_wants_a_sentence(self):
        status, shown = self.talk(["fence", "n1"], ("type the name n1: ", "n1", None), ("kills the node: ", "n1", None))
        self.assertEqual(status, 1, shown)
        self.assertEqual(self.acts(), [])

    def test_a_change_meanwhile_is_shown_and_asked_about_again(self):
        def change():
            self.put("actions", MOVE + '<rsc_action action="stop" resource="db" node="n1" reason="new"/>')
            self.put("epoch", "5\n")

        status, shown = self.talk(["standby", "n1"], ("type the name n1: ", "n1", change), ("type the name n1: ", "n1", None))
        self.assertIn("The configuration has changed since the preview, most recently by ann (cibadmin on n2), and the effects have changed", shown)
        self.assertIn("  new: db stops on n1 (new)", shown)
        self.assertNotEqual(status, 1, shown)

    def test_what_was_typed_before_a_question_does_not_answer_it(self):
        def change():
            self.put("actions", MOVE + '<rsc_action action="stop" resource="db" node="n1" reason="new"/>')
            self.put("epoch", "5\n")

        status, shown = self.talk(["standby", "n1"], ("type the name n1: ", "n1\nn1", change), ("type the name n1: ", "no", None))
        self.assertIn("the effects have changed", shown)
        self.assertEqual(status, 1, shown)
        self.assertEqual(self.acts(), [])

    def test_a_cluster_that_falls_silent_is_not_waited_for_without_end(self):
        self.put("bin/crm_mon", CRM_MON.replace("standby=false;", '[ ! -e "$LAB/silent" ] || exec sleep 100\nstandby=false;', 1),
                 0o755)
        status, shown = self.talk(["standby", "n1", "--timeout=5s"], ("type the name n1: ", "n1", lambda: self.put("silent")))
        self.assertEqual(status, 1, shown)
        self.assertIn("could not read the cluster status again within --timeout", shown)
        self.assertEqual(self.acts(), [])


@unittest.skipUnless(shutil.which("cc"), "there is no compiler")
class Clock(Do):
    """The clock is set back, by an hour more with each of these tools."""

    SET_BACK = 'echo "-$(wc -l <"$LAB/calls")000" >"$LAB/step.new"; mv "$LAB/step.new" "$LAB/step"\n'

    def setUp(self):
        super().setUp()
        shim = f"{self.lab}/step.so"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", shim, os.path.join(SOURCE, "tests", "support", "step.c")], check=True)
        self.environment |= {"LD_PRELOAD": shim, "STEP_FILE": f"{self.lab}/step",
                             "ASAN_OPTIONS": "detect_leaks=0:verify_asan_link_order=0"}

    def test_what_came_of_an_action_is_seen_whatever_the_clock_says(self):
        self.put("bin/crm_attribute", CRM_ATTRIBUTE + self.SET_BACK, 0o755)
        result = self.do("standby", "n1", "--yes", "--wait=90s")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertLess(int(self.get("step")), 0)

    def test_a_poll_in_the_same_millisecond_does_not_refute_a_step(self):
        """HAProxy handles the poll that follows the first drain before the second drain, and responds to later polls slowly."""
        self.environment["SLOW_FILE"] = f"{self.lab}/slow"
        balancer, talk = self.balancer, self.balancer.talk
        balancer.sessions, balancer.more = 0, "api,n1,0,UP,1,2,\napi,BACKEND,0,UP,1,1,\n"
        polled = threading.Event()

        def in_order(client):
            line = client.recv(200, socket.MSG_PEEK)
            if b"app/n1 state drain" in line:
                time.sleep(0.5)  # holter does not poll again right after a poll
                self.put("slow")
            elif b"api/n1 state drain" in line:
                polled.wait(1)
                balancer.more = balancer.more.replace("UP", "DRAIN", 1)
            elif len(balancer.lines) == 2 and b"show stat" in line:
                pathlib.Path(self.lab, "slow").unlink(missing_ok=True)
                time.sleep(0.2)
            talk(client)
            if balancer.lines and b"show stat" in line:
                polled.set()

        balancer.talk = in_order
        result = self.do("evacuate", "n1", "--yes=n1")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("done and verified", result.stdout)

    def test_what_is_read_again_is_new_whatever_the_clock_says(self):
        self.put("bin/crm_mon", CRM_MON + self.SET_BACK, 0o755)
        status, shown = self.talk(["standby", "n1"], ("type the name n1: ", "n1", None))
        self.assertEqual(status, 0, shown)


if __name__ == "__main__":
    main()
