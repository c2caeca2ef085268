#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The FILE arguments of holter, status, check and review."""

import gzip
import io
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tarfile
import textwrap

sys.dont_write_bytecode = True
from cli_case import CSV, DEADLINE, HOLTER, SOURCE, STATUS, Case, main, run  # noqa: E402

SAVED = pathlib.Path(SOURCE, "tests", "fixtures", "saved")
CIB = (SAVED / "cib.xml").read_text()
LOG = "Mar  2 10:00:01 mars pacemaker-controld[7]: notice: Node venus state is now lost\n"
HAPROXY = "defaults\n mode tcp\n timeout connect 5s\n timeout client 5s\n timeout server 5s\nlisten web\n bind :80\n server a 192.0.2.1:80 check\n"


class Files(Case):
    def archive(self, name, members):
        path = os.path.join(self.folder.name, name)
        with tarfile.open(path, "w:gz", compresslevel=1) as out:
            for member, text in members.items():
                info = tarfile.TarInfo(member)
                info.size, info.mtime = len(text.encode()), 1772445600
                out.addfile(info, io.BytesIO(text.encode()))
        return path

    def clusters(self, *words, stdin=""):
        done = run("check", "--format=json", *words, stdin=stdin)
        return json.loads(done.stdout)["clusters"]


class States(Files):
    def test_a_file_is_read_as_its_source_option_reads_it(self):
        options = {"--pacemaker=file": ("status.xml", "status-powershell.xml", "status-terminal.xml", "status-text.txt"),
                   "--pacemaker=cib": ("cib.xml.xz", "cib-quoted.xml", "pe-input-3", "cib-cut-short.xml"),
                   "--haproxy=file": ("stats.csv", "stats-excel.csv", "stats-unicode.txt", "stats-log.txt", "stats-mail.txt"),
                   "--corosync=file": ("quorum-lost.txt", "quorum-colours.txt", "quorum-web-page.txt")}
        for option, names in options.items():
            for name in names:
                with self.subTest(name):
                    done, expected = (run("check", word, "--ignore=source-stale") for word in (SAVED / name, f"{option}:{SAVED / name}"))
                    self.assertEqual((done.returncode, done.stdout), (expected.returncode, expected.stdout))
                    self.assertRegex(done.stdout, "^CLUSTER (OK|WARNING|CRITICAL|UNKNOWN)")

    def test_several_files_make_one_cluster(self):
        cluster, = self.clusters(self.write("stats", CSV), "-", stdin=STATUS)
        self.assertEqual((cluster["figures"]["nodes_online"], cluster["figures"]["servers_down"]), (1, 1))

    def test_tables_of_one_name_are_told_apart(self):
        for host in "abc":
            os.mkdir(os.path.join(self.folder.name, host))
        done = run("status", *(self.write(f"{host}/stats", CSV) for host in "abc"))
        self.assertRegex(done.stdout, "(?s)HAProxy on stats .*HAProxy on stats#2 .*HAProxy on stats#3 ")

    def test_clusters_are_not_mixed(self):
        for text in STATUS, CIB:
            paths = [self.write("one", STATUS), self.write("two", text)]
            self.assertEqual([cluster["name"] for cluster in self.clusters(*paths)], paths)
        self.assertEqual(len(self.clusters(SAVED / "status.xml", "-", stdin=CIB.replace(".example.net", ""))), 1)
        done = run("status", paths[0], "--haproxy=auto")
        self.assertEqual((done.returncode, done.stderr), (1, "holter: --haproxy cannot be combined with files\n"))

    def test_an_archive_is_judged_at_its_time(self):
        path = self.archive("report", {"r/mars/cib.xml": CIB})
        self.assertRegex(run("check", path, env={"TZ": "UTC"}).stdout, r"^CLUSTER OK: 2 of 2 nodes online.*; as of 2026-03-02 10:00:00")
        cluster, = self.clusters(path, self.write("stats", CSV))
        self.assertEqual((cluster["figures"]["nodes_online"], cluster["figures"]["servers_down"]), (2, 1))

    def test_a_v7_tar_without_an_extension(self):
        self.write("cib.xml", CIB)
        for packing in [], ["--gzip"]:
            subprocess.run(["tar", "--format=v7", *packing, "-cf", "report", "cib.xml"], cwd=self.folder.name, check=True)
            self.assertIn("2 of 2 nodes online", run("check", os.path.join(self.folder.name, "report")).stdout)

    def test_no_simulation_is_left_pending(self):
        text = run("status", self.archive("report", {"r/mars/cib.xml": CIB})).stdout
        self.assertRegex(text, "(?s)checks skipped.*node-loss-not-survived")
        self.assertNotIn("simulating", text)

    def test_pipes_leave_no_copy(self):
        path = self.archive("report", {"r/mars/cib.xml": CIB})
        runtime = os.path.join(self.folder.name, "run")
        os.mkdir(runtime, 0o700)
        for line in '"$0" check <(cat "$1")', 'cat "$1" | "$0" check -':
            done = subprocess.run(["bash", "-c", line, HOLTER, path], env={"PATH": os.environ["PATH"], "XDG_RUNTIME_DIR": runtime},
                                  capture_output=True, text=True, timeout=DEADLINE, check=False)
            self.assertIn("2 of 2 nodes online", done.stdout)
            self.assertEqual(os.listdir(runtime), [])


class Commands(Files):
    def test_the_file_chooses_the_command(self):
        for text, schema in (STATUS, "holter-snapshot/1"), (HAPROXY, "holter-review/1"):
            for word in self.write("file", text), "-":
                self.assertEqual(json.loads(run(word, "--format=json", stdin=text).stdout)["schema"], schema)
        self.assertEqual(run("-", stdin=LOG).stdout, run("explain", stdin=LOG).stdout)
        self.assertIn("did you mean status?", run("statsu").stderr)

    def test_options_may_come_first(self):
        verdict = "no risks found" if shutil.which("haproxy", path=f"{os.environ['PATH']}:/usr/sbin") else "partly checked"
        for text, words in (STATUS, "Problems"), (HAPROXY, verdict), (LOG, "venus"):
            path = self.write("file", text)
            patience = ["--timeout=200s"] if text == HAPROXY else []  # for haproxy -c on a busy host
            done = run("--ascii", *patience, "--config", self.write("holter.conf", ""), path, env={"LC_ALL": "C.UTF-8"})
            self.assertEqual((done.returncode, done.stderr, done.stdout.isascii()), (0, "", True))
            self.assertIn(words, done.stdout)

    def test_the_suggested_command_line_works(self):
        for command, status, text in ("status", 1, HAPROXY), ("check", 3, LOG), ("review", 2, STATUS), ("events", 2, CSV):
            with self.subTest(command):
                done = run(command, self.write("ana's file", text))
                self.assertEqual(done.returncode, status)
                self.assertEqual(run(*shlex.split((done.stdout + done.stderr).split("; run: holter ")[1])).returncode, 0)

    def test_a_command_after_an_option_is_no_file(self):
        done = run("--pacemaker=off", "status")
        self.assertEqual((done.returncode, done.stderr), (1, "holter: the command comes first: holter status [OPTION]...\n"))

    def test_a_skipped_file_is_named(self):
        done = run("status", self.write("status", STATUS), self.write("lb", HAPROXY))
        self.assertEqual(done.returncode, 0)
        self.assertRegex(done.stderr, "skipped: .*/lb is an HAProxy configuration; run: holter review ")

    def test_empty_and_oversized_files(self):
        path = self.write("haproxy.cfg", "")
        for command in [], ["status"], ["review"]:
            self.assertIn("haproxy.cfg is empty", run(*command, path).stderr)
        self.assertEqual(json.loads(run("check", "-", "--format=json").stdout)["status"], "unknown")
        os.truncate(self.write("haproxy.cfg", HAPROXY), 17 << 20)
        self.assertIn("is larger than the limit of 16 MiB", run("review", path).stderr)

    def test_review_compares_files(self):
        paths = self.write("lb1", HAPROXY), self.write("lb2", HAPROXY + " server b 192.0.2.2:80 check\n")
        for more in [], [SAVED / "cib.xml"]:
            findings = json.loads(run("review", *paths, *more, "--format=json").stdout)["findings"]
            self.assertIn("haproxy-conf-differs", [finding["code"] for finding in findings])


class Forms(Files):
    TEXT = "Stack: {}\nCurrent DC: {}\n\n{} configured\n1 resource configured\n\n{}\nFull list of resources:\n\n mail\t(systemd:exim):\t{}\n"

    def test_counts_in_the_singular(self):
        text = self.TEXT.format("corosync", "oak - partition with quorum", "1 node", "Online: [ oak ]\n", "Started oak")
        self.assertEqual(self.clusters("-", stdin=text)[0]["status"], "ok")

    def test_a_cluster_that_no_node_joined(self):
        cluster, = self.clusters("-", stdin=self.TEXT.format("unknown", "NONE", "0 nodes", "", "Stopped"))
        self.assertEqual((cluster["problems"][0]["code"], cluster["problems"][0]["command"]), ("no-dc", "corosync-quorumtool -s"))
        self.assertIn("Problems: 1 critical", run("status", "-", stdin=self.TEXT.format("unknown", "NONE", "0 nodes", "", "Stopped")).stdout)

    def test_a_cib_in_the_result_of_a_tool(self):
        for tool in "crm_shadow --display", "/usr/sbin/cibadmin -Q":
            text = f'<pacemaker-result request="{tool}">\n<output><![CDATA[{CIB}]]></output>\n</pacemaker-result>\n'
            self.assertEqual(self.clusters("-", stdin=text)[0]["figures"]["nodes_online"], 2)

    def test_a_remark_above_statistics(self):
        for remark in "#lb1, after the reload", "# lb1,monday":
            self.assertEqual(self.clusters("-", stdin=f"{remark}\n{CSV}")[0]["figures"]["servers_down"], 1)

    def test_a_level_before_the_host(self):
        for front, host in ("notice mars", "mars"), ("daemon.warn mars", "mars"), ("alert", "alert"), ("mars.example.info", "mars"):
            done = run("events", self.write("log", LOG.replace("mars", front)))
            self.assertRegex(done.stdout, rf"(?s)venus was lost.*Coverage:\s+{host}: ")


class Posts(Files):
    POSTED = SAVED.parent / "posted"
    PCS = SAVED.parent / "pcs-config"

    def findings(self, *words, stdin=""):
        return [(f["code"], f["subject"]) for f in json.loads(run(*words, "--format=json", stdin=stdin).stdout)["findings"]]

    def test_pcs_config_has_the_findings_of_its_cib(self):
        expected = self.findings("review", self.PCS / "cib.xml")
        self.assertIn(("no-monitor", "mail"), expected)
        for name in "0.10.txt", "0.11.7-wrapped.txt":
            self.assertEqual(self.findings(self.PCS / name), expected)

    def test_an_excerpt_of_pcs_config_has_only_findings_of_the_whole(self):
        whole = set(self.findings("review", self.PCS / "cib.xml", "--all"))
        for name in "0.10.txt", "0.11.5.txt", "0.11.7.txt":
            text = (self.PCS / name).read_text()
            resources = textwrap.dedent(text.partition("\nResources:\n")[2].partition("Stonith Devices:")[0])
            constraints = text[text.index("Location Constraints:"):text.index("Ticket Constraints:")]
            for excerpt in resources, constraints, resources + constraints, f"{constraints}# pcs resource config\n{resources}":
                with self.subTest(name=name, begins=excerpt[:20]):
                    found = set(self.findings("review", "-", "--all", stdin=excerpt))
                    self.assertLessEqual(found, whole)
                    self.assertEqual(("no-monitor", "mail") in found, resources in excerpt)
            self.assertIn("partly checked", run("-", stdin=constraints).stdout)

    def test_a_resource_of_an_excerpt_may_be_in_a_clone(self):
        text = "Resource: disk (class=ocf provider=linbit type=drbd)\n Operations: monitor interval=20s (disk-monitor)\n"
        self.assertEqual(self.findings("-", stdin=text), [])
        self.assertIn("line 2 is not indented", run("-", stdin=text.replace("\n ", "\n")).stderr)

    def test_constraints_without_their_resources(self):
        text = "Ordering Constraints:\n  start a then start b (kind:Mandatory)\n  start b then start a (kind:Mandatory)\n"
        finding, = json.loads(run("-", "--format=json", stdin=text).stdout)["findings"]
        self.assertEqual((finding["code"], finding["command"]), ("order-circle", None))

    def test_the_dc_version_decides_which_options_count(self):
        for version, is_off in ("3.0.2-1.el10", True), ("2.1.5-a3f44794f94", False):
            text = (self.PCS / "0.11.7.txt").read_text().replace("  cluster-name=", f"  dc-version={version}\n  fencing-enabled=false\n  cluster-name=")
            self.assertEqual("fencing-off" in dict(self.findings("review", "-", stdin=text)), is_off)

    def test_an_unread_line_of_pcs_config_is_named(self):
        text = (self.PCS / "0.10.txt").read_text().replace("Ticket Constraints:\n", "Ticket Constraints:\n  novelty\n")
        self.assertRegex(run("review", "-", stdin=text).stdout, r"line \d+ of pcs config was not read")

    def test_a_wrapped_password_of_pcs_config_is_not_quoted(self):
        device = " Resource: spare (class=stonith type=fence_ipmilan)\n  Attributes: passwd=\nswordfish login=a\n"
        text = (self.PCS / "0.10.txt").read_text().replace("Fencing Levels:", device + "Fencing Levels:")
        shown = run("review", "-", "--all", stdin=text).stdout
        self.assertIn("of pcs config was not read", shown)
        self.assertNotIn("swordfish", shown)

    def test_a_fencing_level_of_pcs_config_has_no_id(self):
        text = (self.PCS / "0.10.txt").read_text().replace("Target: ash", "Target: nowhere").replace("Level 2 - pdu", "Level 12 - pdu,gone")
        shown = run("review", "-", "--all", "--format=json", stdin=text).stdout + run("review", "-", "--for=3.0", "--format=json", stdin=text).stdout
        self.assertNotIn("ID-not-in", shown)
        for words in ("fencing level 1 of nowhere targets", "fencing level 12 of rack=7 will always fail", "fencing level 12 of rack=7 will be removed",
                      "remove the level", "add it again with devices=pdu"):
            self.assertIn(words, shown)

    def test_statistics_in_other_forms(self):
        for name in "stats.json", "stats-columns.txt", "stats-shifted.txt", "stats-collapsed.txt":
            with self.subTest(name):
                self.assertEqual(self.clusters(self.POSTED / name)[0]["figures"]["servers_down"], 1)
        self.assertIn("cells may have shifted", run("status", self.POSTED / "stats-shifted.txt").stdout)

    def test_a_page_and_metrics_are_refused_with_what_to_send(self):
        for text in "<html><head><title>Statistics Report for HAProxy</title>\n", "# HELP haproxy_process_nbthread Number\n":
            self.assertIn('use the output of "show stat"', run("-", stdin=text).stderr)

    def test_a_log_without_times(self):
        for text in "Keepalived_vrrp[7]: VRRP_Script(check) failed\n", "Server web/a is DOWN, reason: Layer4 timeout\n":
            self.assertIn("Means:", run("-", stdin=text).stdout)
        self.assertIn("unknown format", run("-", stdin="Dear Ana,\n").stderr)

    def test_each_command_takes_its_part_and_names_the_other(self):
        pcs = (self.PCS / "0.11.7.txt").read_text()
        status = (SAVED / "status-text.txt").read_text()
        for text in status + "\n" + pcs, pcs + "[root@ash ~]# pcs status\n" + status:
            path = self.write("paste", text)
            self.assertIn(("no-monitor", "mail"), self.findings("review", path))
            self.assertRegex(run("review", path).stderr, r"skipped: .*paste \(lines \d+-\d+\) is crm_mon .*; run: holter status ")
            self.assertEqual(self.clusters(path)[0]["figures"], self.clusters("-", stdin=status)[0]["figures"])
            self.assertRegex(run(path).stderr, r"\) is pcs config output; run: holter review ")

    def test_keepalived_conf_above_haproxy_cfg(self):
        keepalived = "vrrp_instance web {\n interface lo\n virtual_router_id 51\n virtual_ipaddress {\n  192.0.2.10\n }\n}\n"
        expected = self.findings("review", self.write("a", keepalived), self.write("b", HAPROXY))
        for text in keepalived + HAPROXY, HAPROXY + keepalived, f"$ cat a\n{HAPROXY}$ cat b\n{keepalived}":
            self.assertEqual(self.findings("-", stdin=text), expected)

    def test_xml_and_statistics_in_one_paste(self):
        cluster, = self.clusters("-", stdin=f"{STATUS}\n{CSV}")
        self.assertEqual((cluster["figures"]["nodes_online"], cluster["figures"]["servers_down"]), (1, 1))

    def test_two_daemons_and_a_log(self):
        done = run("review", self.POSTED / "paste.txt", "--format=json")
        self.assertNotIn("critical", [finding["severity"] for finding in json.loads(done.stdout)["findings"]])
        self.assertRegex(done.stderr, r"(?s)\(line 24\) is a log.*\(lines 11-14\) is text between two parts")
        self.assertIn("(lines 1-10) is an HAProxy configuration", run("explain", self.write("paste", "\n" + HAPROXY + " log global\n" + LOG)).stderr)

    def test_limits_are_named(self):
        paths = [self.write(f"stats{i}", CSV) for i in range(102)]
        for words in ["status", *paths[:101]], ["review", *paths], paths:
            self.assertIn("more than 100 files", run(*words).stderr)
        path = self.write("long", "# pxname,svname,status\n" + "a,b,UP\n" * 250001)
        self.assertIn("holter cannot read the file: row limit exceeded: more than 250000 rows", run("check", path).stdout)


class Omissions(Files):
    def test_every_command_reports_what_an_archive_lacks(self):
        path = self.archive("r.tgz", {"r/mars/cib.xml": CIB, "r/mars/pe-input-1": "<status/>", "r/mars/messages": LOG})
        for command in "status", "check", "review", "explain", "config", "replay", "events", f"diff {path}":
            with self.subTest(command):
                done = run(*command.split(), path)
                self.assertIn("pe-input-1 is not a CIB", done.stdout + done.stderr)

    def test_what_is_skipped_is_listed(self):
        entry = json.dumps({"__REALTIME_TIMESTAMP": "1772445601000000", "_HOSTNAME": "mars", "_COMM": "crmd", "MESSAGE": "hello"})
        for members, note in (({"r/mars/crm_mon.xml": STATUS[:200]}, "skipped crm_mon.xml"),
                              ({f"r/mars/pe-input-{n}": f"<a{n}/>" for n in range(300)}, "more data is missing than is listed"),
                              ({"r/mars/journal.json": f"{entry[:50]}\n{entry}\n"}, "1 JSON entry is damaged"),
                              ({"r/mars/messages": LOG, **{f"r/mars/a/{n}": "text" for n in range(40)}}, "8 of them were not read")):
            done = run("events", self.archive("r.tgz", {"r/mars/cib.xml": CIB, **members}), "--format=json")
            self.assertIn(note, " ".join(json.loads(done.stdout)["missing"]))

    def test_an_archive_in_a_subdirectory(self):
        os.mkdir(os.path.join(self.folder.name, "venus"))
        self.archive("venus/logs.tgz", {"messages": LOG})
        self.write("cib.xml", CIB)
        self.assertIn("logs.tgz: archives in subdirectories are not read", run("status", self.folder.name).stderr)

    def test_the_start_of_a_long_log(self):
        path = self.archive("r.tgz", {"r/mars/cib.xml": CIB, "r/mars/messages": LOG * ((129 << 20) // len(LOG))})
        self.assertIn("r/mars/messages is too large: only the last 64 MiB were read", run("config", path).stderr)

    def test_a_damaged_compressed_log(self):
        self.write("cib.xml", CIB)
        packed = gzip.compress(LOG.encode() * 1000)
        for size in 20, len(packed) // 2:
            pathlib.Path(self.folder.name, "messages.1.gz").write_bytes(packed[:size])
            for command in "replay", "status":
                self.assertRegex(run(command, self.folder.name).stderr, "messages.1.gz: .*(truncated|damaged)")

    def test_text_in_place_of_a_number(self):
        text = (SAVED / "stats.csv").read_text().replace("FRONTEND,,,1,", "FRONTEND,,,####,", 1)
        self.assertIn("line 2 has text in place of a number", run("status", "-", stdin=text).stdout)
        self.assertRegex(run("check", "-", stdin=text).stdout, r"^(?!.*sessions).*servers_down")

    def test_a_cut_line(self):
        self.assertIn("1 line was cut at 64 KiB", run("explain", stdin=LOG + LOG[:40] + "x " * 40000 + "\n").stdout)


if __name__ == "__main__":
    main()
