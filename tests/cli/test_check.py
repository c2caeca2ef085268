#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter check and holter ack: the line, the exit status, what is chosen and what is remembered."""

import fcntl
import json
import os
import re
import subprocess
import tempfile
import time
import unittest

from cli_case import DEADLINE, HOLTER, SOURCE, STATUS, Case, have_scheduler, holter_argv, main, run

CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="p"><nvpair id="n" name="cluster-name" value="{name}"/>
<nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/></nodes><resources/><constraints/></configuration><status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"""

# Sources of this machine are none of a test's.
NOTHING = ("--pacemaker=off", "--corosync=off", "--haproxy=off")
NOT_SHARED = "not shared with other operators: sharing needs a running Pacemaker"


class Check(Case):
    def status(self, situation):
        """What crm_mon said there, as if it were of now."""
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", situation, "crm_mon.xml")) as file:
            text = file.read()
        now = time.strftime("%Y-%m-%d %H:%M:%SZ", time.gmtime())
        text, count = re.subn(r'(<pacemakerd [^>]*last_updated)="[^"]*"', rf'\1="{now}"', text)
        self.assertEqual(count, 1)
        return self.write(f"{situation}.xml", text)

    def quorum(self, situation):
        """The same of corosync's tools."""
        with open(os.path.join(SOURCE, "tests", "fixtures", "lab", situation, "corosync.txt")) as file:
            text = file.read()
        return self.write(f"{situation}.txt", re.sub(r"(?m)^(Date: +).*", rf"\g<1>{time.asctime(time.gmtime())}", text))

    def lab(self, situation, *args, env=None):
        folder = os.path.join(SOURCE, "tests", "fixtures", "lab", situation)
        return run("check", f"--pacemaker=file:{self.status(situation)}", f"--corosync=file:{self.quorum(situation)}",
                   f"--haproxy=lb=file:{folder}/haproxy.txt", *args, env=env)

    def expect(self, result, status, word):
        self.assertEqual(result.returncode, status, result.stdout)
        self.assertEqual(result.stderr, "")
        self.assertRegex(result.stdout, rf"^CLUSTER {word}: [^|\n]+ \|( '[^'=|]+'=\d+;;;0(;\d+)?)*\n$")

    def test_the_worst_problem_is_the_status(self):
        for situation, status, word in (("healthy", 0, "OK"), ("link-down", 1, "WARNING"),
                                        ("node-unclean", 2, "CRITICAL"), ("no-quorum", 2, "CRITICAL")):
            with self.subTest(situation):
                self.expect(self.lab(situation), status, word)

    def test_the_line_names_the_problem_and_its_code(self):
        self.assertRegex(self.lab("node-unclean").stdout, r"node3 is UNCLEAN.*\(node-unclean\)")

    def test_a_fault_comes_before_a_standing_risk(self):
        status = self.write("unfenced.xml", STATUS.replace('stonith-enabled="true"', 'stonith-enabled="false"'))
        stats = self.write("stats.csv", "# pxname,svname,status,weight,type,\nweb,a,UP,1,2,\nweb,b,DOWN,1,2,\nweb,BACKEND,UP,1,1,\n")
        for args, first in (([], "web"), (["--critical=stonith-disabled"], "fencing"), (["--only=stonith-disabled"], "fencing")):
            with self.subTest(args):
                line = run("check", f"--pacemaker=file:{status}", "--corosync=off", f"--haproxy=lb=file:{stats}", *args).stdout
                self.assertEqual(re.search("web|fencing", line)[0], first, line)
                self.assertEqual(line.count("(stonith-disabled)"), 1)

    def test_performance_data_are_the_counts(self):
        line = self.lab("healthy").stdout
        self.assertIn("'nodes_online'=3;;;0;3", line)
        self.assertIn("'votes'=3;;;0;3", line)

    def test_performance_data_count_the_problems_that_the_check_counts(self):
        env = {"XDG_STATE_HOME": self.folder.name}
        self.assertEqual(run("ack", "link-down", "--for=1h", *NOTHING, env=env).returncode, 0)
        for args, critical, warning in (([], 0, 1), (["--ignore=link-down"], 0, 0), (["--critical=link-down"], 1, 0),
                                        (["--only=node-offline"], 0, 0), (["--honour-acks"], 0, 0)):
            with self.subTest(args):
                line = self.lab("link-down", *args, env=env).stdout
                self.assertIn(f"'problems_critical'={critical};;;0 'problems_warning'={warning};;;0\n", line)

    def test_problems_are_chosen_dropped_and_regraded(self):
        self.expect(self.lab("node-unclean", "--only=link-down"), 0, "OK")
        self.expect(self.lab("link-down", "--ignore=link-down"), 0, "OK")
        self.expect(self.lab("link-down", "--ignore=link-down:somebody-else"), 1, "WARNING")
        self.expect(self.lab("link-down", "--critical=link-down"), 2, "CRITICAL")
        self.expect(self.lab("node-unclean", "--only=node-unclean", "--warning=node-unclean"), 1, "WARNING")

    def test_what_could_not_be_read_counts_whatever_was_chosen(self):
        """Nobody has looked for the chosen ones."""
        unread = ["--pacemaker=exec:false", "--only=node-offline"]
        self.expect(run("check", *unread), 2, "CRITICAL")
        self.expect(run("check", *unread, "--ignore=cluster-unreachable,source-failed"), 0, "OK")
        half = [f"--pacemaker=file:{self.status('healthy')}", f"--haproxy=lb=unix:{self.folder.name}/none",
                "--only=backend-down"]
        result = run("check", *half)
        self.expect(result, 1, "WARNING")
        self.assertIn("(source-failed)", result.stdout)
        self.expect(run("check", *half, "--ignore=source-failed:haproxy:lb"), 0, "OK")

    def test_what_is_not_understood_is_3_on_standard_output(self):
        for args, says in ((["--only=node-uncleen"], "did you mean node-unclean"), (["--frob"], "unknown option"),
                           (["--pacemaker=fiel:x"], "fiel")):
            result = run("check", *args)
            self.assertEqual((result.returncode, result.stderr), (3, ""))
            self.assertTrue(result.stdout.startswith("CLUSTER UNKNOWN: "))
            self.assertIn(says, result.stdout)

    def test_rows_that_do_not_fit_are_a_problem(self):
        csv = os.path.join(SOURCE, "tests", "fixtures", "haproxy", "malformed.csv")
        result = run("check", f"--haproxy=lb=file:{csv}", "--only=rows-malformed")
        self.expect(result, 1, "WARNING")
        self.assertIn("HAProxy on lb has 2 malformed rows in its statistics: they are ignored (rows-malformed)", result.stdout)

    def test_what_is_judged_by_what_was_before_needs_a_state(self):
        result = self.lab("healthy", "--only=server-flapping")
        self.assertEqual((result.returncode, result.stderr), (3, ""))
        self.assertIn("server-flapping needs earlier samples: add --state=FILE", result.stdout)
        result = self.lab("healthy", "--only=node-loss-not-survived", f"--state={self.folder.name}/state")
        self.assertEqual((result.returncode, result.stderr), (3, ""))
        self.assertIn("--only: node-loss-not-survived was not checked", result.stdout)
        self.expect(self.lab("healthy", "--only=server-flapping", f"--state={self.folder.name}/state"), 0, "OK")

    def test_an_old_document_is_no_success(self):
        """Whoever put it there has stopped to."""
        old = os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "crm_mon.xml")
        result = run("check", f"--pacemaker=file:{old}")
        self.expect(result, 1, "WARNING")
        self.assertRegex(result.stdout, r"Pacemaker has data that is .* old: .*\(source-stale\)")
        self.expect(run("check", f"--pacemaker=file:{old}", "--ignore=source-stale"), 0, "OK")
        result = run("snapshot", "--format=json", f"--pacemaker=file:{old}")
        self.assertEqual(result.returncode, 0, result.stderr)
        cluster = json.loads(result.stdout)["clusters"][0]
        self.assertEqual((cluster["sources"][0]["state"], cluster["state"]), ("stale", "warning"))

    def test_a_time_without_a_zone_is_old_where_it_is_in_any(self):
        def ago(hours):
            return time.asctime(time.gmtime(time.time() - hours * 3600))

        utc = 'cluster "c" { tz = "UTC" %s = "file:%s" }\n'
        for hours, without, known in ((0, "OK", "OK"), (25, "OK", "WARNING"), (27, "WARNING", "WARNING")):
            status = self.write("s.xml", STATUS.replace("<summary>", f'<summary><last_update time="{ago(hours)}"/>'))
            quorum = self.write("q.txt", f"Date: {ago(hours)}\nQuorum provider: corosync_votequorum\nQuorate: Yes\n"
                                         "Nodeid Votes Name\n1 1 n1 (local)\n")
            for name, path in (("pacemaker", status), ("corosync", quorum)):
                with self.subTest(hours=hours, name=name):
                    only = "--only=source-stale"
                    self.expect(run("check", f"--{name}=file:{path}", only), int(without != "OK"), without)
                    config = self.write("c.conf", utc % (name, path))
                    result = run("check", f"--config={config}", only)
                    self.expect(result, int(known != "OK"), known)
                    if known != "OK":
                        self.assertIn(f"{name.replace('pacemaker', 'Pacemaker')} has data that is 1d", result.stdout)

    def test_a_problem_has_one_severity_in_every_format(self):
        for second, severity in ("NOLB", "critical"), ("UP", "warning"):
            with self.subTest(second):
                stats = self.write("stats.csv", "# pxname,svname,type,status,check_status,weight,act,bck,scur,stot,lastchg,mode,\n"
                                   "api,a1,2,DOWN,L4CON,10,1,0,0,0,60,tcp,\napi,a2,2,UP,L4OK,10,1,0,0,0,600,tcp,\n"
                                   "api,a3,2,UP,L4OK,10,1,0,0,0,600,tcp,\napi,BACKEND,1,UP,,20,2,0,0,0,600,tcp,\n"
                                   f"read,db1,2,DOWN,L7OK,10,1,0,0,0,60,tcp,\nread,db2,2,{second},L7OKC,10,1,0,0,0,600,tcp,\n"
                                   "read,BACKEND,1,UP,,10,1,0,0,0,600,tcp,\n")
                critical = int(severity == "critical")
                checked = json.loads(run("check", stats, "--format=json").stdout)["clusters"][0]
                cluster = json.loads(run("status", stats, "--format=json").stdout)["clusters"][0]
                metrics = run("status", stats, "--format=prometheus").stdout
                self.assertEqual([checked["status"], checked["problems"][0]["status"], cluster["state"], cluster["problems"][0]["severity"]], [severity] * 4)
                self.assertEqual([checked["figures"]["problems_critical"], cluster["counts"]["problems"]["critical"]], [critical] * 2)
                self.assertEqual(checked["figures"]["problems_warning"], cluster["counts"]["problems"]["warning"])
                self.assertIn(f'holter_problems{{severity="critical"}} {critical}\n', metrics)
                self.assertEqual(len(re.findall(r'(?m)^holter_problem{.*severity="critical"', metrics)), critical)
                for incident in cluster["incidents"]:
                    lead = cluster["problems"][incident["problems"][0]]
                    self.assertEqual((lead["subject"], lead["severity"]), (incident["cause"]["subject"], incident["severity"]))
                for problem in cluster["problems"]:
                    if problem["cause"] is not None:
                        self.assertEqual(problem["subject"].split("/")[0], cluster["problems"][problem["cause"]]["subject"])
                for problem in cluster["problems"]:
                    for option in "ignore", "only", "warning":
                        chosen = json.loads(run("check", stats, "--format=json", f"--{option}={problem['code']}:{problem['subject']}").stdout)["clusters"][0]
                        listed = "critical" in [p["status"] for p in chosen["problems"]]
                        self.assertEqual([listed, chosen["figures"]["problems_critical"] > 0], [chosen["status"] == "critical"] * 2, chosen)

    def test_no_source_is_3(self):
        self.expect(run("check", "--pacemaker=off", "--corosync=off", "--haproxy=off"), 3, "UNKNOWN")

    def test_a_cluster_that_cannot_be_reached_in_time_is_2(self):
        self.expect(run("check", "--pacemaker=exec:sleep 600", "--timeout=300ms"), 2, "CRITICAL")

    def run_hung_check(self, *args):
        began = time.monotonic()
        result = run("check", "--pacemaker=exec:sleep 600", *args)
        self.expect(result, 2, "CRITICAL")
        return result.stdout, time.monotonic() - began

    def test_it_gives_up_a_hung_source_and_a_locked_state_before_their_own_limits(self):
        """A busy host can delay any run, so this checks which limit ends each wait. test_engine.c has their lengths."""
        state = self.write("state", "")
        with open(state) as held:
            fcntl.flock(held, fcntl.LOCK_EX)
            line, took = self.run_hung_check("--timeout=4s", f"--state={state}")
        self.assertGreaterEqual(took, 2.69)
        self.assertIn("no response within --timeout", line)
        self.assertIn("state not saved", line)

    def test_a_short_timeout_keeps_the_time_for_a_second_look(self):
        self.assertGreaterEqual(self.run_hung_check("--timeout=2s")[1], 1.99)

    def test_only_a_full_wait_for_the_state_changes_the_status(self):
        state, status = self.write("state", ""), self.write("s.xml", STATUS)
        with open(state) as held:
            fcntl.flock(held, fcntl.LOCK_EX)
            for timeout, code, word in ("6s", 0, "OK"), ("200s", 3, "UNKNOWN"):
                result = run("check", f"--pacemaker=file:{status}", f"--timeout={timeout}", f"--state={state}")
                self.expect(result, code, word)
                self.assertIn("state not saved", result.stdout)

    def test_a_slow_source_within_the_timeout_is_read(self):
        slow = self.write("slow", f"sleep 1.5; cat {self.write('s.xml', STATUS)}")
        self.expect(run("check", f"--pacemaker=exec:sh {slow}", "--timeout=60s"), 0, "OK")

    def test_hostile_names_cannot_break_the_line(self):
        status = self.write("s.xml", STATUS.replace('id="vip"', 'id="a|b=c\'&#10;&#27;[31m"').replace(
            'role="Started"', 'role="Stopped"').replace('failed="false"', 'failed="true"'))
        result = run("check", f"--pacemaker=file:{status}")
        self.assertEqual(result.stdout.count("|"), 1)
        self.assertEqual(result.stdout.count("\n"), 1)
        self.assertNotIn("\x1b", result.stdout)

    def test_what_is_acknowledged_does_not_count_where_that_is_honoured(self):
        env = {"XDG_STATE_HOME": self.folder.name}
        status = self.status("node-unclean")

        def check(*args):
            return run("check", f"--pacemaker=file:{status}", *args, env=env)

        self.expect(check("--honour-acks"), 2, "CRITICAL")
        result = run("ack", "node-unclean:node3", "--for=2h", "--by=alice", *NOTHING, env=env)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.assertRegex(result.stdout, r"until \d{4}-.*Z by alice")
        # Who knows of the node may not know what people miss by it.
        missed = check("--honour-acks")
        self.expect(missed, 2, "CRITICAL")
        self.assertIn(": web-ip and web-cache were lost with node3 (resource-stopped)", missed.stdout)
        self.assertEqual(run("ack", "resource-stopped", "--for=2h", *NOTHING, env=env).returncode, 0)
        self.expect(check("--honour-acks"), 0, "OK")
        self.expect(check(), 2, "CRITICAL")
        self.assertEqual(run("ack", "node-unclean:node3", "--for=0", *NOTHING, env=env).returncode, 0)
        self.expect(check("--honour-acks"), 2, "CRITICAL")

    def test_a_problem_that_has_the_name_of_a_finding(self):
        """A duration acknowledges the problem, a reason accepts the finding, and both do both."""
        env = {"XDG_STATE_HOME": self.folder.name}
        for words, acknowledged, accepted in [
            (["--for=2h"], True, False),
            (["--reason=a lab"], False, True),
            (["--for=2h", "--reason=a lab"], True, True),
        ]:
            result = run("ack", "node-not-fenceable:n1", *words, "--by=ann", *NOTHING, env=env)
            self.assertEqual((result.returncode, result.stderr), (0, ""))
            self.assertEqual("node-not-fenceable:n1 is acknowledged until" in result.stdout, acknowledged)
            self.assertEqual("node-not-fenceable:n1 is accepted" in result.stdout, accepted)
        self.assertIn("how long", run("ack", "node-not-fenceable:n1", *NOTHING, env=env).stderr)

    def test_the_end_of_an_acknowledgement_says_what_still_holds(self):
        def ack(*args):
            result = run("ack", *args, *NOTHING, env={"XDG_STATE_HOME": self.folder.name})
            self.assertEqual((result.returncode, result.stderr), (0, ""))
            return result.stdout

        self.assertRegex(ack("node-offline", "--for=2h", "--by=ann"), r"^node-offline is acknowledged until \S+ by ann\n" + NOT_SHARED + "\n$")
        self.assertRegex(ack("node-offline:n3", "--for=1h", "--by=bob"), r"^node-offline:n3 is acknowledged until")
        self.assertRegex(ack("node-offline:n3", "--for=0"),
                         r"^the acknowledgement of node-offline:n3 was removed; the acknowledgement of node-offline remains until \S+ by ann$")
        ack("node-offline:n1", "--for=1h", "--by=bob")
        ack("link-down", "--for=1h")
        self.assertRegex(ack("node-offline", "--for=0"),
                         r" of node-offline was removed; the acknowledgement of node-offline:n1 remains until \S+Z by bob$")
        self.assertEqual(ack("node-offline:n1", "--for=0"), "the acknowledgement of node-offline:n1 was removed\n")

    def test_a_snapshot_says_who_knows_and_until_when(self):
        env = {"XDG_STATE_HOME": self.folder.name}
        source = f"--pacemaker=file:{self.status('node-unclean')}"

        def cluster():
            result = run("snapshot", "--format=json", source, env=env)
            self.assertEqual((result.returncode, result.stderr), (0, ""))
            return json.loads(result.stdout)["clusters"][0]

        before = cluster()
        self.assertEqual({problem["acknowledged"] for problem in before["problems"]}, {None})
        run("ack", "node-unclean:node3", "--for=2h", "--by=ann", *NOTHING, env=env)
        after = cluster()
        known = {problem["code"]: problem["acknowledged"] for problem in after["problems"]}
        self.assertEqual(known["node-unclean"]["by"], "ann")
        self.assertRegex(known["node-unclean"]["until"], r"^\d{4}-.*Z$")
        for key in ("state", "rules_skipped", "users"):
            self.assertEqual(after[key], before[key])
        text = " ".join(run("snapshot", source, env=env).stdout.split())
        self.assertRegex(text, r"node3 is UNCLEAN[^[]* · ack by ann until \d\d:\d\d ")
        with open(os.path.join(self.folder.name, "holter", "acknowledged-local"), "w", encoding="utf-8") as damaged:
            damaged.write("x")
        self.assertEqual(cluster()["problems"][0]["acknowledged"], None)

    def test_each_report_says_what_users_lose(self):
        source = f"--pacemaker=file:{self.status('node-unclean')}"
        cluster = json.loads(run("snapshot", "--format=json", source).stdout)["clusters"][0]
        self.assertEqual(cluster["users"], "clients cannot reach web-ip")
        self.assertRegex(run("snapshot", source).stdout, r"\n +impact +clients cannot reach web-ip; web-cache is down\n")
        page = re.sub("</?a[^>]*>", "", run("snapshot", "--format=html", source).stdout)
        self.assertIn("<dt>Impact</dt><dd>clients cannot reach web-ip; web-cache is down</dd>", page)

    @unittest.skipUnless(have_scheduler(), "crm_mon is not installed (package pacemaker-cli-utils)")
    def test_what_is_acknowledged_in_one_cluster_is_not_in_another(self):
        """Neither is in a configuration: their names are what they say of themselves."""
        env = {"XDG_STATE_HOME": self.folder.name}
        sources = {name: [f"--pacemaker=cib:{self.write(name, CIB.format(name=name))}"] for name in ("east", "west")}
        result = run("ack", "stonith-disabled", "--for=1h", *sources["east"], env=env)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        for name, status, word in (("east", 0, "OK"), ("west", 1, "WARNING")):
            with self.subTest(name):
                self.expect(run("check", "--only=stonith-disabled", "--honour-acks", *sources[name], env=env), status, word)

    def test_an_acknowledgement_of_what_is_not_there_says_so(self):
        def ack(what, warning=""):
            result = run("ack", what, "--for=1h", f"--pacemaker=file:{self.status('node-unclean')}",
                         env={"XDG_STATE_HOME": self.folder.name})
            self.assertEqual((result.returncode, result.stderr), (0, warning))
            self.assertEqual(result.stdout.splitlines()[-1], NOT_SHARED)
            return result.stdout.splitlines()[1:-1]

        self.assertEqual(ack("node-unclean:node2", "holter: node-unclean:node2 is not active; did you mean node-unclean:node3?\n"),
                         ["no such problem is active; active with this code: node-unclean:node3"])
        self.assertEqual(ack("maintenance-mode"), ["no such problem is active"])
        for there in ("node-unclean:node3", "node-unclean"):
            self.assertEqual(ack(there), [])

    def test_an_acknowledgement_needs_its_words(self):
        env = {"XDG_STATE_HOME": self.folder.name}
        for args, says in (([], "which problem"), (["node-unclean"], "for how long"),
                           (["node-uncleen", "--for=1h"], "did you mean node-unclean"),
                           (["node-unclean", "more", "--for=1h"], "unexpected argument 'more'")):
            result = run("ack", *args, env=env)
            self.assertEqual(result.returncode, 1)
            self.assertIn(says, result.stderr)
        self.assertEqual(os.listdir(self.folder.name), [])

    def test_an_acknowledgement_that_cannot_be_written_is_2(self):
        result = run("ack", "node-unclean", "--for=1h", *NOTHING, env={"XDG_STATE_HOME": "/proc/nowhere"})
        self.assertEqual(result.returncode, 2)
        self.assertIn("/proc/nowhere", result.stderr)

    def test_no_home_is_made_for_who_has_none(self):
        home = os.path.join(self.folder.name, "home")
        result = run("ack", "node-unclean", "--for=1h", *NOTHING, env={"HOME": home})
        self.assertNotEqual(result.returncode, 0)
        self.assertIn(home, result.stderr)
        self.assertFalse(os.path.exists(home))

    def test_all_that_acknowledge_at_once_are_kept(self):
        env = {"XDG_STATE_HOME": self.folder.name, "PATH": os.environ["PATH"]}
        codes = ("node-offline", "node-unclean", "link-down", "server-down", "no-quorum", "votes-missing", "rows-malformed", "source-failed")
        running = [subprocess.Popen(holter_argv("ack", code, "--for=2h", *NOTHING), env=env, stdout=subprocess.DEVNULL) for code in codes]
        self.assertEqual([process.wait(60) for process in running], [0] * len(codes))
        with open(os.path.join(self.folder.name, "holter", "acknowledged-local"), encoding="utf-8") as kept:
            self.assertEqual({line.split("\t")[1] for line in kept if line.startswith("ack-all")}, set(codes))

    def test_one_damaged_line_costs_no_other_acknowledgement(self):
        env = {"XDG_STATE_HOME": self.folder.name}
        path = os.path.join(self.folder.name, "holter", "acknowledged-local")
        for code in ("node-unclean", "resource-stopped"):
            self.assertEqual(run("ack", code, "--for=2h", "--by=ann", *NOTHING, env=env).returncode, 0)
        with open(path, encoding="utf-8") as file:
            text = file.read()
        text = text.replace("ack-all", "mood\tgood\nack\tx\nack-all", 1).replace("end\t3", "end\t5")
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        source = f"--pacemaker=file:{self.status('node-unclean')}"
        self.expect(run("check", source, "--corosync=off", "--haproxy=off", "--honour-acks", env=env), 0, "OK")
        done = run("ack", "link-down", "--for=1h", *NOTHING, env=env)
        self.assertEqual(done.returncode, 0)
        self.assertIn(f"line 4 of the history is damaged; the readable part is used, and the damaged file is kept as {path}.damaged", done.stderr)
        with open(path, encoding="utf-8") as file:
            kept = file.read()
        # The line of a later version stays.
        self.assertIn("\nmood\tgood\n", kept)
        self.assertIn("\tann\n", kept)
        self.assertNotIn("ack\tx", kept)
        self.assertEqual(run("ack", "link-down", "--for=0", *NOTHING, env=env).stderr, "")

    def test_a_subject_is_known_in_another_letter_case(self):
        env = {"XDG_STATE_HOME": self.folder.name}
        source = f"--pacemaker=file:{self.status('node-unclean')}"
        done = run("ack", "node-unclean:NODE3", "--for=1h", source, "--corosync=off", "--haproxy=off", env=env)
        self.assertRegex(done.stdout, f"^node-unclean:node3 is acknowledged until [^\n]*\n{NOT_SHARED}\n$")

    def test_clusters_and_services_share_a_state(self):
        state = os.path.join(self.folder.name, "state")
        table = os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "haproxy.txt")
        config = self.write("two.conf", "".join(f"""cluster "{name}" {{
            pacemaker = "file:{self.status('healthy')}"
            corosync = off
            haproxy = off
        }}
        """ for name in ("north", "south")))

        def titles():
            with open(state, encoding="utf-8") as kept:
                return re.findall(r"(?m)^holter-history\t1\t(\S+)", kept.read())

        run("check", f"--config={config}", f"--state={state}")
        self.assertEqual(titles(), ["north", "south"])
        run("check", f"--config={config}", "--cluster=north", f"--state={state}")
        self.assertEqual(sorted(titles()), ["north", "south"])
        # Two services of one cluster, with other sources.
        run("check", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{table}", f"--state={state}")
        run("check", f"--pacemaker=file:{self.status('healthy')}", "--corosync=off", "--haproxy=off", f"--state={state}")
        self.assertEqual(len(titles()), 4)
        with open(state, encoding="utf-8") as kept:
            self.assertIn("\nrow\tlb\t", kept.read())

    def test_each_list_of_problems_counts(self):
        self.expect(self.lab("node-unclean"), 2, "CRITICAL")
        codes = re.findall(r"\((\S+)\)", self.lab("node-unclean").stdout)
        self.assertGreater(len(codes), 0)
        every = [f"--ignore={problem['code']}" for problem in json.loads(run(
            "snapshot", "--format=json", f"--pacemaker=file:{self.status('node-unclean')}", "--corosync=off", "--haproxy=off").stdout
        )["clusters"][0]["problems"]]
        self.expect(run("check", f"--pacemaker=file:{self.status('node-unclean')}", "--corosync=off", "--haproxy=off", *every), 0, "OK")

    def test_state_is_kept(self):
        state = os.path.join(self.folder.name, "sub", "state")
        self.expect(self.lab("node-unclean", f"--state={state}"), 2, "CRITICAL")
        with open(state, encoding="utf-8") as kept:
            self.assertIn("node-unclean:node3", kept.read())
        self.expect(self.lab("node-unclean", f"--state={state}"), 2, "CRITICAL")

    def test_a_link_to_the_state_stays_a_link(self):
        """Also where there is nothing yet where it leads."""
        link, there = os.path.join(self.folder.name, "link"), os.path.join(self.folder.name, "there")
        os.symlink("there", link)
        for _ in range(2):
            self.expect(self.lab("node-unclean", f"--state={link}"), 2, "CRITICAL")
            self.assertEqual(os.readlink(link), "there")
            with open(there, encoding="utf-8") as kept:
                self.assertIn("node-unclean:node3", kept.read())

    @unittest.skipIf(os.geteuid() == 0, "root may make a file in any folder")
    def test_a_link_into_a_folder_that_takes_no_file_becomes_the_state(self):
        fixed, link = os.path.join(self.folder.name, "fixed"), os.path.join(self.folder.name, "link")
        os.mkdir(fixed)
        self.write("fixed/there", "")
        os.chmod(fixed, 0o500)
        self.addCleanup(os.chmod, fixed, 0o700)
        os.symlink("fixed/there", link)
        self.expect(self.lab("node-unclean", f"--state={link}"), 2, "CRITICAL")
        self.assertFalse(os.path.islink(link))

    @unittest.skipUnless(os.geteuid() == 0, "only root makes a link of another user")
    def test_a_link_leads_through_no_link_of_another_user(self):
        """That one would choose which file is written over."""
        precious, link, other = self.write("precious", ""), os.path.join(self.folder.name, "link"), os.path.join(self.folder.name, "other")
        os.symlink("other", link)
        os.symlink("precious", other)
        os.chown(other, 65534, 65534, follow_symlinks=False)
        self.expect(self.lab("node-unclean", f"--state={link}"), 2, "CRITICAL")
        self.assertEqual(os.path.getsize(precious), 0)
        self.assertFalse(os.path.islink(other))

    @unittest.skipUnless(os.geteuid() == 0, "only root writes what is another's")
    def test_what_root_tries_in_the_folder_of_the_monitoring_system_is_that_one_s(self):
        os.chown(self.folder.name, 65534, 65534)
        state = os.path.join(self.folder.name, "state", "holter")
        env = {"XDG_STATE_HOME": self.folder.name}
        status = self.status("healthy")
        run("check", f"--pacemaker=file:{status}", f"--state={state}", env=env)
        run("ack", "node-standby:n1", "--for=1h", f"--pacemaker=file:{status}", env=env)
        # By a link from elsewhere, and by a name alone.
        elsewhere = tempfile.TemporaryDirectory()
        self.addCleanup(elsewhere.cleanup)
        link = os.path.join(elsewhere.name, "link")
        os.symlink(os.path.join(self.folder.name, "linked"), link)
        run("check", f"--pacemaker=file:{status}", f"--state={link}", env=env)
        subprocess.run([os.path.abspath(HOLTER), "check", f"--pacemaker=file:{status}", "--state=named"], cwd=self.folder.name,
                       env={**os.environ, **env}, stdout=subprocess.DEVNULL, timeout=DEADLINE, check=False)
        self.assertLessEqual({"linked", "named"}, set(os.listdir(self.folder.name)))
        os.unlink(status)
        for folder, folders, files in os.walk(self.folder.name):
            for name in (*folders, *files):
                path = os.path.join(folder, name)
                self.assertEqual((path, os.stat(path).st_uid), (path, 65534))

    def test_a_damaged_state_hides_nothing_and_is_written_anew(self):
        for situation, status, word in (("node-unclean", 2, "CRITICAL"), ("link-down", 1, "WARNING"),
                                        ("healthy", 3, "UNKNOWN")):
            with self.subTest(situation):
                damaged = self.write("damaged", "this is no state\n")
                result = self.lab(situation, f"--state={damaged}")
                self.expect(result, status, word)
                self.assertIn(f"; checked without earlier samples: {damaged}: line 1 ", result.stdout)
                with open(f"{damaged}.damaged", encoding="utf-8") as kept:
                    self.assertEqual(kept.read(), "this is no state\n")
                self.assertNotIn("checked without", self.lab(situation, f"--state={damaged}").stdout)

    def test_a_state_that_cannot_be_kept_hides_nothing(self):
        """A folder can be neither read nor replaced, also by root; below a file there is none."""
        file = self.write("file", "")
        for state in (self.folder.name, f"{file}/state", "/dev/full", "/proc/nowhere"):
            for situation, status, word in (("node-unclean", 2, "CRITICAL"), ("healthy", 3, "UNKNOWN")):
                with self.subTest(state=state, situation=situation):
                    result = self.lab(situation, f"--state={state}")
                    self.expect(result, status, word)
                    self.assertIn(state, result.stdout)
        self.assertTrue(os.path.exists("/dev/full"))

    def test_a_state_is_read_whole_or_not_at_all(self):
        state = self.write("large", "")
        os.truncate(state, 129 << 20)
        result = self.lab("node-unclean", f"--state={state}")
        self.expect(result, 2, "CRITICAL")
        self.assertIn(f"cannot read {state}: File too large", result.stdout)

    def test_of_several_clusters_the_worst_wins_and_each_is_named(self):
        lab = os.path.join(SOURCE, "tests", "fixtures", "lab")
        config = self.write("two.conf", "".join(
            f'cluster "{name}" {{ pacemaker = "file:{lab}/{situation}/crm_mon.xml" }}\n'
            for name, situation in (("good", "healthy"), ("bad", "node-unclean"))))
        result = run("check", f"--config={config}")
        self.expect(result, 2, "CRITICAL")
        self.assertRegex(result.stdout, r"CRITICAL: bad: .*; good: ")
        self.assertIn("'good/nodes_online'=3", result.stdout)

    def test_of_many_clusters_the_worst_are_named_and_each_has_its_figures(self):
        lab = os.path.join(SOURCE, "tests", "fixtures", "lab")
        config = self.write("many.conf", "".join(
            f'cluster "c{i}" {{ pacemaker = "file:{lab}/{"node-unclean" if i == 20 else "healthy"}/crm_mon.xml" }}\n' for i in range(31)))
        result = run("check", f"--config={config}")
        self.expect(result, 2, "CRITICAL")
        self.assertRegex(result.stdout, r"CRITICAL: c20: .* \| 'clusters_ok'=\d+;;;0;31 ")
        for i in range(31):
            self.assertIn(f"'c{i}/nodes_online'=", result.stdout)

    def test_a_site_that_is_down_is_told_in_place_of_its_clusters(self):
        lab = os.path.join(SOURCE, "tests", "fixtures", "lab")
        config = self.write("many.conf", "".join(
            f'cluster "c{i}" {{ pacemaker = "file:{lab}/{"node-unclean" if i < 7 or i == 20 else "healthy"}/crm_mon.xml"\n'
            f'labels = {{"site:{"r|me" if i < 10 else "oslo"}", "stage:{i}"}} }}\n' for i in range(31)))
        result = run("check", f"--config={config}", "--ignore=source-stale")
        self.assertRegex(result.stdout, r"CRITICAL: site r/me: 7 of 10 clusters are not OK; c20: [^|]*; 23 clusters are OK \|")
        result = run("check", f"--config={config}", "--group-by=stage", "--ignore=source-stale")
        self.assertRegex(result.stdout, "CRITICAL: c0: ")


if __name__ == "__main__":
    main()
