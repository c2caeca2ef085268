#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The command line as a person or a script meets it: words, files, exit status."""

import json
import os
import re
import signal
import subprocess
import sys
import time
import unittest

import cli_case
from cli_case import CSV, DEADLINE, HOLTER, SOURCE, STATUS, Case, have_scheduler, holter_argv, run, wait_until


class Words(Case):
    def test_help_lists_every_command_and_goes_to_standard_output(self):
        for args, words in ((["help"], ("console", "snapshot", "check", "demo")), (["console", "--help"], ("--pacemaker=SPEC", "--read-only"))):
            result = run(*args)
            self.assertEqual(result.returncode, 0)
            for word in words:
                self.assertIn(word, result.stdout)
            self.assertEqual(result.stderr, "")
            self.assertLessEqual(max(map(len, result.stdout.splitlines())), 100)

    def test_help_of_each_option_begins_in_the_same_column(self):
        columns = {len(left) for left in re.findall(r"^  --\S+ +(?=\S)", run("console", "--help").stdout, re.M)}
        self.assertEqual(columns, {30})

    def test_help_of_a_command_has_its_options_only(self):
        result = run("snapshot", "--help")
        self.assertIn("--format", result.stdout)
        self.assertNotIn("--theme", result.stdout)

    def test_each_command_of_the_help_is_there(self):
        commands = re.findall(r"^  ([a-z]+)  ", run("help").stdout, re.M)
        self.assertGreater(len(commands), 10)
        for command in commands:
            self.assertIn(f"Usage: holter {command}" if command != "console" else "Usage: holter [console]", run(command, "--help").stdout)

    def test_version(self):
        self.assertRegex(run("--version").stdout, r"^holter [\d.]+ \(commit ([0-9a-f]{12,}(-dirty)?|unknown)\)\n")

    def test_a_mistyped_command_names_the_nearest(self):
        result = run("snapshto")
        self.assertEqual(result.returncode, 1)
        self.assertIn("did you mean snapshot", result.stderr)
        self.assertEqual(result.stdout, "")

    def test_a_mistyped_option_names_the_nearest(self):
        result = run("snapshot", "--fromat=json")
        self.assertEqual(result.returncode, 1)
        self.assertIn("did you mean --format", result.stderr)

    def test_an_unknown_format_is_answered_with_all(self):
        for command, words in (("snapshot", ("text|json|html|", "|csv|")), ("check", ("text|json",))):
            result = run(command, "--format=yaml")
            for word in words:
                self.assertIn(word, result.stdout + result.stderr)
            self.assertNotEqual(result.returncode, 0)

    def test_hostile_words_do_not_reach_the_terminal_raw(self):
        for args in (["\x1b[31mred"], ["--\x1b[31mred"], ["snapshot", "\x1b]0;x\x07"],
                     ["snapshot", "--pacemaker=\x1b[2Jfile"]):
            result = run(*args)
            self.assertEqual(result.returncode, 1)
            self.assertNotIn("\x1b", result.stderr)

    def test_print_config_says_where_each_value_came_from(self):
        config = self.write("h.conf", "interval = 7s\n")
        result = run("--print-config", f"--config={config}", "--ascii")
        self.assertEqual(result.returncode, 0)
        self.assertIn('interval = "7s"', result.stdout)
        self.assertIn(f"from: {config}:1", result.stdout)
        self.assertIn("from: command line", result.stdout)
        self.assertIn("from: default", result.stdout)

    def test_a_printed_configuration_can_be_read_again(self):
        theme = self.write('a"b\\c.theme', "")
        printed = run("--print-config", "--interval=3s", f"--theme={theme}").stdout
        again = run("--print-config", f"--config={self.write('again.conf', printed)}")
        self.assertEqual(again.returncode, 0, again.stderr)
        self.assertIn('interval = "3s"', again.stdout)

    def test_a_program_that_is_not_installed_has_all_themes(self):
        names = [name.removesuffix(".theme") for name in os.listdir(os.path.join(SOURCE, "themes")) if name.endswith(".theme")]
        self.assertIn("colorblind", names)
        for name in names:
            result = run("--print-config", f"--theme={name}")
            self.assertEqual(result.returncode, 0, name)
            self.assertIn(f'theme = "{name}"', result.stdout)

    def test_a_zone_that_is_not_known_is_named_with_its_line(self):
        config = self.write("h.conf", 'cluster "c" {\n\ttz = "Europe/Berlinn"\n}\n')
        result = run("snapshot", f"--config={config}")
        self.assertEqual(result.returncode, 1)
        self.assertIn(f"{config}:", result.stderr)
        self.assertIn("'Europe/Berlinn' is not a time zone", result.stderr)

    def test_a_zone_is_that_of_documents_without_one_and_of_no_report(self):
        text = STATUS.replace("</resources>", """</resources><tickets><ticket id="t" status="granted" standby="false"
            last-granted="Tue Jul  2 03:04:05 2024"/></tickets>""")
        sources = f'pacemaker = "file:{self.write("status.xml", text)}"\ncorosync = off\nhaproxy = {{"off"}}\n'
        for zone, instant in (('tz = "Asia/Tokyo"', "2024-07-01T18:04:05Z"), ("", None)):
            config = self.write("h.conf", f'cluster "c" {{\n{sources}{zone}\n}}\n')
            printed = run("--print-config", f"--config={config}").stdout
            self.assertIn('\ttz = "Asia/Tokyo"\n' if zone else "\t# tz = \n", printed)
            cluster = json.loads(run("snapshot", f"--config={config}", "--format=json").stdout)["clusters"][0]
            self.assertEqual(cluster["tickets"][0]["last_granted"], instant)
            report = run("snapshot", f"--config={config}").stdout
            # An age where the zone is known, else the time as it was written.
            self.assertRegex(report, r"(?m)granted .*\b\d{3,}d" if zone else "Tue Jul  2 03:04:05 2024")

    def test_a_wrong_configuration_stops_the_start(self):
        config = self.write("h.conf", "interval = 7s\nthemes = x\n")
        result = run("snapshot", f"--config={config}")
        self.assertEqual(result.returncode, 1)
        self.assertIn(f"{config}:2:", result.stderr)

    def test_the_console_needs_a_terminal(self):
        result = run("console")
        self.assertEqual(result.returncode, 1)
        self.assertIn("terminal", result.stderr)


class Snapshot(Case):
    def setUp(self):
        super().setUp()
        self.status = self.write("status.xml", STATUS)
        self.csv = self.write("haproxy.csv", CSV)

    def snapshot(self, *args, **more):
        result = run("snapshot", "--format=json", *args, **more)
        return result, json.loads(result.stdout) if result.stdout else None

    def test_everything_read_is_0(self):
        result, world = self.snapshot(f"--pacemaker=file:{self.status}", f"--haproxy=lb=file:{self.csv}")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(world["schema"], "holter-snapshot/1")
        cluster = world["clusters"][0]
        self.assertEqual([n["name"] for n in cluster["nodes"] if n["type"] == "member"], ["n1"])
        self.assertEqual(cluster["counts"]["haproxy"]["servers_down"], 1)
        self.assertEqual(cluster["counts"]["haproxy"]["sessions"], 3)
        states = {s["name"]: s["state"] for s in cluster["sources"]}
        self.assertEqual(states["pacemaker"], "ok")
        self.assertEqual(states["haproxy:lb"], "ok")
        self.assertEqual(states["corosync"], "off")

    def test_some_failed_is_2_and_says_which(self):
        result, world = self.snapshot(f"--pacemaker=file:{self.status}", "--haproxy=lb=file:/nonexistent.csv")
        self.assertEqual(result.returncode, 2)
        failed = [s for s in world["clusters"][0]["sources"] if s["state"] == "failed"]
        self.assertEqual([s["name"] for s in failed], ["haproxy:lb"])
        self.assertIn("/nonexistent.csv", failed[0]["error"])

    def test_without_libcurl_only_urls_are_not_read(self):
        for name in ("libcurl.so.4", "libcurl-gnutls.so.4"):
            self.write(name, "no library")
        result, world = self.snapshot(f"--pacemaker=file:{self.status}", f"--haproxy=lb=file:{self.csv}",
                                      "--haproxy=web=http://127.0.0.1:1/stats", env={"LD_LIBRARY_PATH": self.folder.name})
        self.assertEqual(result.returncode, 2, result.stderr)
        sources = {s["name"]: s for s in world["clusters"][0]["sources"]}
        self.assertEqual([name for name, s in sources.items() if s["state"] == "failed"], ["haproxy:web"])
        self.assertRegex(sources["haproxy:web"]["error"], r"^cannot load libcurl: .*libcurl\.so\.4")

    def test_none_read_is_3(self):
        result, world = self.snapshot("--pacemaker=file:/nonexistent.xml")
        self.assertEqual(result.returncode, 3)
        self.assertEqual(world["clusters"][0]["nodes"], [])
        self.assertIsNone(world["clusters"][0]["counts"]["nodes"]["total"])

    def test_standard_input_is_a_source(self):
        result, world = self.snapshot("--pacemaker=file:-", stdin=STATUS)
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(world["clusters"][0]["summary"]["dc"], "n1")

    def test_a_command_is_a_source_without_a_shell(self):
        result, world = self.snapshot(f"--pacemaker=exec:cat '{self.status}'")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual(world["clusters"][0]["summary"]["dc"], "n1")
        result, world = self.snapshot("--pacemaker=exec:echo $(touch pwned); echo `id`")
        self.assertEqual(result.returncode, 3)

    def test_timeout_bounds_the_whole(self):
        # Long enough for a busy machine to read the file in; the other source never answers.
        result, world = self.snapshot("--pacemaker=exec:sleep 600", f"--haproxy=file:{self.csv}", "--timeout=5s")
        self.assertEqual(result.returncode, 2)
        self.assertEqual(world["clusters"][0]["sources"][0]["state"], "failed")

    def test_a_flood_is_cut_off(self):
        result, world = self.snapshot("--pacemaker=exec:yes '<node>'")
        self.assertEqual(result.returncode, 3)
        self.assertTrue(world["clusters"][0]["sources"][0]["error"])

    def test_output_may_be_something_else_than_a_file(self):
        source = (f"--pacemaker=file:{self.status}", "--corosync=off", "--haproxy=off")
        self.assertIn("vip", run("snapshot", "--format=json", "--output=/dev/stdout", *source).stdout)
        self.assertEqual(run("snapshot", "--output=/dev/null", *source).returncode, 0)
        fifo = os.path.join(self.folder.name, "fifo")
        os.mkfifo(fifo)
        with subprocess.Popen(["cat", fifo], stdout=subprocess.PIPE, text=True) as reader:
            self.assertEqual(run("snapshot", "--format=json", f"--output={fifo}", *source).returncode, 0)
            self.assertIn("vip", reader.communicate(timeout=DEADLINE)[0])

    def test_output_is_written_whole_or_not_at_all(self):
        path = os.path.join(self.folder.name, "out.json")
        result = run("snapshot", "--format=json", f"--pacemaker=file:{self.status}", f"--output={path}")
        self.assertEqual((result.returncode, result.stdout), (0, ""))
        with open(path, encoding="utf-8") as f:
            self.assertEqual(json.load(f)["schema"], "holter-snapshot/1")
        missing = os.path.join(self.folder.name, "missing", "out.txt")
        result = run("snapshot", f"--pacemaker=file:{self.status}", f"--output={missing}")
        self.assertEqual(result.returncode, 1)
        self.assertIn(missing, result.stderr)
        self.assertEqual(sorted(os.listdir(self.folder.name)), ["haproxy.csv", "out.json", "status.xml"])

    def test_a_full_disk_is_an_error(self):
        for args in (["snapshot", f"--pacemaker=file:{self.status}"], ["--help"], ["--version"], ["--print-config"]):
            with self.subTest(args), open("/dev/full", "w", encoding="utf-8") as full:
                result = subprocess.run(holter_argv(*args), stdout=full, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE,
                                        text=True, check=False)
                self.assertEqual(result.returncode, 1)
                self.assertIn("cannot write: No space left", result.stderr)

    def test_a_reader_that_has_left_gets_no_message(self):
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        source = f"--pacemaker=file:{self.status}"
        for args in (["demo"], ["snapshot", source], ["snapshot", source, "--format=csv", "--table=nodes"]):
            with self.subTest(args):
                result = subprocess.run(holter_argv(*args), stdout=writer, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE,
                                        text=True, check=False)
                self.assertEqual((result.returncode, result.stderr), (1, ""))

    def test_a_source_that_gives_too_much_is_refused_with_the_limit(self):
        result, world = self.snapshot("--corosync=exec:head -c 2000000 /dev/zero")
        self.assertEqual(result.returncode, 3)
        error = world["clusters"][0]["sources"][1]["error"]
        self.assertIn("size limit exceeded: more than 1 MiB", error)

    def test_text_fits_80_columns(self):
        result = run("snapshot", f"--pacemaker=file:{self.status}", f"--haproxy=file:{self.csv}")
        self.assertEqual(result.returncode, 0)
        self.assertLessEqual(max(map(len, result.stdout.splitlines())), 80)
        for word in ("n1", "vip", "app"):
            self.assertIn(word, result.stdout)

    def test_ascii_is_ascii(self):
        for args, env in ((["--ascii"], {}), ([], {"LC_ALL": "C"})):
            result = run("snapshot", f"--pacemaker=file:{self.status}", *args, env=env)
            self.assertEqual(result.returncode, 0)
            self.assertTrue(result.stdout.isascii())
            self.assertRegex(result.stdout, "n1 +online")

    def test_two_clusters_of_a_configuration(self):
        config = self.write("two.conf", f'cluster "a" {{ pacemaker = "file:{self.status}" }}\n'
                                        f'cluster "b" {{ haproxy = {{"file:{self.csv}"}} }}\n')
        result, world = self.snapshot(f"--config={config}")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual([c["name"] for c in world["clusters"]], ["a", "b"])
        result, world = self.snapshot(f"--config={config}", "--cluster=b")
        self.assertEqual([c["name"] for c in world["clusters"]], ["b"])

    def test_a_signal_ends_it_with_128_plus_the_signal(self):
        mark = os.path.join(self.folder.name, "began")
        process = subprocess.Popen(holter_argv("snapshot", f"--pacemaker=exec:sh -c 'touch {mark}; exec sleep 600'"),
                                   stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        wait_until(lambda: os.path.exists(mark), process=process)
        process.send_signal(signal.SIGTERM)
        self.assertEqual(process.wait(DEADLINE), 128 + signal.SIGTERM)


class Pacemaker(Case):
    """crm_mon of other versions, played by a script that is found before it."""

    def crm_mon(self, text):
        path = self.write("crm_mon", "#!/bin/sh\n" + text)
        os.chmod(path, 0o755)
        return {"PATH": self.folder.name + ":" + os.environ["PATH"]}

    def snapshot(self, env):
        result = run("snapshot", "--format=json", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=env)
        return result.returncode, json.loads(result.stdout)["clusters"][0]

    def test_an_older_crm_mon_is_asked_in_its_words(self):
        status = self.write("status.xml", STATUS)
        code, cluster = self.snapshot(self.crm_mon(f"""
            for a; do case $a in --output-as=*|--fence-history=*)
                echo "crm_mon: unrecognized option '$a'" >&2; exit 1;; esac; done
            case $* in *--as-xml*--inactive*) cat {status};; esac"""))
        self.assertEqual(code, 0)
        self.assertEqual(cluster["counts"]["resources"]["running"], 1)

    def test_a_snapshot_searches_the_logs_after_a_fencing_and_a_check_does_not(self):
        failed, fenced = (time.gmtime(time.time() - ago) for ago in (130, 120))
        history = ('<fence_history><fence_event action="reboot" target="n1" client="pacemaker-controld.9" origin="n2" status="success" '
                   f'completed="{time.strftime("%F %TZ", fenced)}"/></fence_history>')
        env = self.crm_mon("cat " + self.write("status.xml", STATUS.replace("<status ", history + "<status ")))
        line = time.strftime("%FT%T.000000+0000 n1 pacemaker-controld[9]:  notice: Result of stop operation for vip on n1: error", failed)
        searched = os.path.join(self.folder.name, "searched")
        tools = {"journalctl": f"case $* in *controld*) : >{searched}; echo '{line}';; esac",
                 **dict.fromkeys(("tar", "tail", "ssh", "cibadmin", "stonith_admin"), "exit 1")}
        for name, text in tools.items():
            os.chmod(self.write(name, "#!/bin/sh\n" + text), 0o755)
        run("check", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=env)
        self.assertFalse(os.path.exists(searched))
        _, cluster = self.snapshot(env)
        self.assertIn("vip failed to stop on n1", "\n".join(problem["text"] for problem in cluster["problems"]))
        self.assertTrue(os.path.exists(searched))

    def placed(self, getent, csv=CSV.replace("app,n1,", "app,web1,").replace("type,", "type,addr,"), **options):
        """Where servers are by a stand-in for getent, and what that was asked. Its words are a script's."""
        csv = csv.replace("app,web1,1,UP,1,2,", "app,web1,1,UP,1,2,10.2.0.1:80,").replace("app,n2,0,DOWN,1,2,",
                                                                                        "app,n2,0,DOWN,1,2,10.2.0.2:80,")
        csv = re.sub(r"(,[0-9],)$", r"\1,", csv, flags=re.M)
        env = self.crm_mon(f"cat {self.write('status.xml', STATUS)}")
        asked = os.path.join(self.folder.name, "asked")
        os.chmod(self.write("getent", f'#!/bin/sh\necho "$*" >>{asked}\n{getent}\n'), 0o755)
        result = run("snapshot", "--format=json", "--pacemaker=local", "--corosync=off",
                     f"--haproxy=lb=file:{self.write('lb.csv', csv)}", env=env, **options)
        self.assertEqual(result.returncode, 0, result.stderr)
        cluster = json.loads(result.stdout)["clusters"][0]
        words = ""
        if os.path.exists(asked):
            with open(asked, encoding="utf-8") as text:
                words = text.read()
        return {row["name"]: row["node"] for row in cluster["proxies"] if row["type"] == "server"}, words

    def test_a_server_is_placed_by_what_the_nodes_name_resolves_to(self):
        servers, asked = self.placed('echo "10.2.0.1 STREAM n1"')
        self.assertEqual(servers, {"web1": "n1", "n2": None})
        self.assertEqual(asked, "ahosts n1\n")

    def test_names_are_looked_up_only_where_something_is_left(self):
        servers, asked = self.placed("exit 2", csv=CSV.replace("app,n2,0,DOWN,1,2,\n", "").replace("type,", "type,addr,"))
        self.assertEqual((servers, asked), ({"n1": "n1"}, ""))

    def test_a_look_up_that_fails_or_hangs_is_done_without(self):
        for getent in ("exit 2", "exit 1", "kill -9 $$", "exec sleep 600"):
            with self.subTest(getent):
                servers, _ = self.placed(getent, default_timeouts="sleep" in getent)
                self.assertEqual(servers, {"web1": None, "n2": None})

    def test_the_last_words_are_shown_where_none_is_known(self):
        code, cluster = self.snapshot(self.crm_mon("echo \"crm_mon: no option is known\" >&2; exit 64"))
        self.assertEqual(code, 3)
        self.assertIn("exit status 64: crm_mon: no option is known", cluster["sources"][0]["error"])

    def test_it_runs_in_utc_and_its_times_are_instants(self):
        status = self.write("status.xml", STATUS.replace("</resources>", """</resources><tickets><ticket id="t"
            status="granted" standby="false" last-granted="Tue Jan  2 03:04:05 2024"/></tickets>"""))
        env = self.crm_mon(f'test "$TZ" = UTC && cat {status}')
        env["TZ"] = "Asia/Tokyo"
        code, cluster = self.snapshot(env)
        self.assertEqual(code, 0)
        self.assertEqual(cluster["tickets"][0]["last_granted"], "2024-01-02T03:04:05Z")

    def test_an_error_with_exit_status_0_is_an_error(self):
        code, cluster = self.snapshot(self.crm_mon("""echo '<pacemaker-result><status code="0" message="OK"><errors>
            <error>Could not connect to the CIB</error></errors></status></pacemaker-result>'"""))
        self.assertEqual(code, 3)
        self.assertEqual(cluster["sources"][0]["error"], "crm_mon reports: Could not connect to the CIB")

    def test_a_lost_cib_with_exit_status_0_is_a_stopped_pacemaker(self):
        _, cluster = self.snapshot(self.crm_mon("""echo '<pacemaker-result><status code="0" message="OK"><errors>
            <error>Could not connect to the CIB: Transport endpoint is not connected</error></errors></status></pacemaker-result>'"""))
        self.assertIn("pacemaker-not-running-here", [problem["code"] for problem in cluster["problems"]])


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Demo(Case):
    """The folder of a demo is made in the test's own runtime directory, to see what becomes of it."""

    def run_demo(self, *args, **env):
        return run("demo", *args, env={"XDG_RUNTIME_DIR": self.folder.name, **env})

    def test_without_a_terminal_it_prints_a_cluster_that_is_well_and_leaves_nothing(self):
        result = self.run_demo()
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("DEMO", result.stdout)
        self.assertIn("24 of 24 instances running", result.stdout)
        self.assertIn("37 of 39 servers up, 2 in another role", result.stdout)
        self.assertRegex(result.stdout, r"^● OK: .*\n  no problems\n  DEMO seed")
        self.assertNotIn("not checked", result.stdout.split("\n\n")[0])
        self.assertIn("Problems: none", result.stdout)
        self.assertRegex(result.stdout, r"redis +UP +1\+2/3 +\d+ primary controller-0, 2 standbys")
        self.assertNotIn("DOWN", result.stdout)
        self.assertEqual(result.stderr, "")
        self.assertEqual(os.listdir(self.folder.name), [])

    @unittest.skipUnless(os.path.exists("/usr/sbin/crm_simulate"), "crm_simulate is not in /usr/sbin")
    def test_an_ordinary_users_path_is_enough(self):
        result = self.run_demo(PATH="/usr/bin:/bin")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("controller-0", result.stdout)

    def test_with_broken_tools_it_shows_the_cluster_and_what_previews_need(self):
        for script, reason in (("echo no libpe_status >&2; exit 127", "no libpe_status"), ("true", "cannot parse crm_simulate output")):
            self.write("crm_simulate", f"#!/bin/sh\n{script}\n")
            os.chmod(f"{self.folder.name}/crm_simulate", 0o755)
            result = self.run_demo(PATH=f"{self.folder.name}:/usr/bin:/bin")
            self.assertEqual(result.returncode, 0, result.stderr)
            self.assertRegex(result.stdout, "(?s)^● OK.*previews need crm_simulate.*24 of 24 instances running")
            self.assertRegex(result.stderr, f"need Pacemaker's tools: .*{reason}")

    def test_a_shadow_cib_of_the_user_is_left_alone(self):
        result = self.run_demo(CIB_shadow="test", CIB_file="/nonexistent")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("24 of 24 instances running", result.stdout)

    def test_its_passwords_are_nowhere(self):
        log = os.path.join(self.folder.name, "log")
        result = self.run_demo(f"--log-file={log}")
        self.assertEqual(result.returncode, 0, result.stderr)
        with open(log, encoding="utf-8") as text:
            said = [result.stdout, result.stderr, text.read()]
        cib = os.path.join(SOURCE, "src/cli/demo/demo_cib.xml")
        with open(cib, encoding="utf-8") as text:
            self.assertIn("not-a-password", text.read())
        for form in ("text", "json"):
            result = run("snapshot", f"--pacemaker=cib:{cib}", "--corosync=off", "--haproxy=off", f"--format={form}",
                         f"--log-file={log}")
            with open(log, encoding="utf-8") as text:
                said += [result.stdout, result.stderr, text.read()]
        configuration = json.loads(result.stdout)["clusters"][0]["configuration"]
        self.assertEqual((configuration["state"], configuration["fencing_devices"]), ("ok", 3))
        self.assertEqual(configuration["masked"], 6)
        for text in said:
            self.assertNotIn("not-a-password", text)

    def test_a_seed_that_is_no_number_is_refused(self):
        result = self.run_demo("--seed=one")
        self.assertEqual(result.returncode, 1)
        self.assertIn("seed", result.stderr)
        self.assertEqual(os.listdir(self.folder.name), [])


class ServicePath(Case):
    def test_json_has_the_graph_and_metrics_have_its_state(self):
        source = f"--haproxy=file:{self.write('stats.csv', CSV)}"
        hops = json.loads(run("snapshot", "--format=json", source).stdout)["clusters"][0]["path"]
        service, backend = (next(hop for hop in hops if hop["kind"] == kind) for kind in ("service", "backend"))
        self.assertEqual((service["name"], service["state"]), ("app", "degraded"))
        self.assertEqual([hops[service["cause"]][key] for key in ("kind", "name", "fault")], ["server", "n2", "down"])
        self.assertEqual([(need["how"], hops[need["hop"]]["state"]) for need in backend["needs"]], [("any", "ok"), ("any", "down")])
        metrics = run("snapshot", "--format=prometheus", source).stdout
        for state in ("ok", "unknown", "degraded", "down"):
            self.assertIn(f'holter_service_state{{service="app",state="{state}"}} {int(state == "degraded")}\n', metrics)

    def test_no_http_request_to_the_port_of_a_database_is_suggested(self):
        """Statistics do not show the port of a TCP server's HTTP check, and any port can be a database's."""
        for name, port, mode, is_http in (("app", 3306, "tcp", False), ("app", 8080, "tcp", False), ("db", 8080, "tcp", False),
                                          ("app", 8080, "http", True), ("db", 8080, "http", True)):
            table = ("# pxname,svname,status,type,check_status,check_code,addr,mode,\n"
                     f"{name},a,DOWN,2,L7STS,503,192.0.2.1:{port},{mode},\n{name},BACKEND,DOWN,1,,,,{mode},\n")
            self.assertEqual("curl" in run("snapshot", f"--haproxy=file:{self.write('stats.csv', table)}").stdout, is_http, table)


if __name__ == "__main__":
    if not os.path.exists(HOLTER):
        print(f"{HOLTER} is not built")
        sys.exit(1)
    cli_case.main()
