#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The forms of a report that other programs read: whatever a name holds, it stays text in each."""

import csv
import html
import io
import json
import os
import re
import shutil
import subprocess
import sys
import unittest
import zipfile
from xml.etree import ElementTree
from xml.sax.saxutils import quoteattr

from cli_case import CSV, DEADLINE, SOURCE, STATUS, Case, main, run

# Debian has the parsers for its own python, and the tests may run under another one.
PYTHON = next((python for python in (sys.executable, "/usr/bin/python3")
               if os.path.exists(python) and
               subprocess.run([python, "-c", "import prometheus_client"], capture_output=True, check=False).returncode == 0), None)

# Prints the samples of both forms, without their values.
PARSE = """
import json, sys
from prometheus_client.openmetrics.parser import text_string_to_metric_families as new
from prometheus_client.parser import text_string_to_metric_families as old
print(json.dumps([sorted((s.name, *sorted(s.labels.items())) for f in parse(text) for s in f.samples)
                  for parse, text in zip((old, new), json.load(sys.stdin))]))
"""

# What HAProxy 2.6's own exporter has, but for stick tables and for what this one was built or set up without.
EXPORTED = {
    "process": """active_peers build_info busy_polling_enabled bytes_out_rate bytes_out_total connected_peers connections_total
        current_backend_ssl_key_rate current_connection_rate current_connections current_frontend_ssl_key_rate current_run_queue
        current_session_rate current_ssl_connections current_ssl_rate current_tasks dropped_logs_total failed_resolutions frontend_ssl_reuse
        hard_max_connections http_comp_bytes_in_total http_comp_bytes_out_total idle_time_percent jobs limit_connection_rate limit_http_comp
        limit_session_rate limit_ssl_rate listeners max_backend_ssl_key_rate max_connection_rate max_connections max_fds
        max_frontend_ssl_key_rate max_memory_bytes max_pipes max_session_rate max_sockets max_ssl_connections max_ssl_rate nbproc nbthread
        pipes_free_total pipes_used_total pool_allocated_bytes pool_failures_total pool_used_bytes recv_logs_total relative_process_id
        requests_total spliced_bytes_out_total ssl_cache_lookups_total ssl_cache_misses_total ssl_connections_total start_time_seconds stopping
        unstoppable_jobs uptime_seconds""",
    "frontend": """bytes_in_total bytes_out_total connections_rate_max connections_total current_sessions denied_connections_total
        denied_sessions_total failed_header_rewriting_total http_cache_hits_total http_cache_lookups_total http_comp_bytes_bypassed_total
        http_comp_bytes_in_total http_comp_bytes_out_total http_comp_responses_total http_requests_rate_max http_requests_total
        http_responses_total intercepted_requests_total internal_errors_total limit_session_rate limit_sessions max_session_rate max_sessions
        request_errors_total requests_denied_total responses_denied_total sessions_total status""",
    "listener": """bytes_in_total bytes_out_total current_sessions denied_connections_total denied_sessions_total failed_header_rewriting_total
        internal_errors_total limit_sessions max_sessions request_errors_total requests_denied_total responses_denied_total sessions_total
        status""",
    "backend": """active_servers agg_check_status agg_server_check_status agg_server_status backup_servers bytes_in_total bytes_out_total
        check_last_change_seconds check_up_down_total client_aborts_total connect_time_average_seconds connection_attempts_total
        connection_errors_total connection_reuses_total current_queue current_sessions downtime_seconds_total failed_header_rewriting_total
        http_cache_hits_total http_cache_lookups_total http_comp_bytes_bypassed_total http_comp_bytes_in_total http_comp_bytes_out_total
        http_comp_responses_total http_requests_total http_responses_total internal_errors_total limit_sessions
        loadbalanced_total max_connect_time_seconds max_queue max_queue_time_seconds max_response_time_seconds max_session_rate max_sessions
        max_total_time_seconds queue_time_average_seconds redispatch_warnings_total requests_denied_total response_errors_total
        response_time_average_seconds responses_denied_total retry_warnings_total server_aborts_total sessions_total status
        total_time_average_seconds uweight weight""",
    "server": """bytes_in_total bytes_out_total check_code check_duration_seconds check_failures_total check_last_change_seconds check_status
        check_up_down_total client_aborts_total connect_time_average_seconds connection_attempts_total connection_errors_total
        connection_reuses_total current_queue current_sessions downtime_seconds_total failed_header_rewriting_total http_responses_total
        idle_connections_current internal_errors_total loadbalanced_total max_connect_time_seconds max_queue max_queue_time_seconds
        max_response_time_seconds max_session_rate max_sessions max_total_time_seconds need_connections_current queue_time_average_seconds
        redispatch_warnings_total response_errors_total response_time_average_seconds responses_denied_total retry_warnings_total
        safe_idle_connections_current server_aborts_total sessions_total status total_time_average_seconds unsafe_idle_connections_current
        used_connections_current uweight weight""",
}

HEALTHY = os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy")

# What the dashboards of ha_cluster_exporter ask for.
ASKED = ('pacemaker_nodes{status="online"}', 'pacemaker_nodes{status="unclean"}', 'pacemaker_nodes{status="dc"}',
         'pacemaker_resources{status="active"}', "pacemaker_migration_threshold", "pacemaker_fail_count",
         "pacemaker_node_attributes", "pacemaker_location_constraints", "pacemaker_config_last_change",
         "corosync_quorate", 'corosync_quorum_votes{type="expected_votes"}', 'corosync_quorum_votes{type="highest_expected"}',
         'corosync_quorum_votes{type="total_votes"}', 'corosync_quorum_votes{type="quorum"}', "corosync_ring_errors",
         'sbd_devices{status="healthy"}')


class Formats(Case):
    def setUp(self):
        super().setUp()
        self.sources = (f"--pacemaker=file:{self.write('status.xml', STATUS)}", "--corosync=off",
                        f"--haproxy=lb=file:{self.write('stat.csv', CSV)}")

    def table(self, name, *sources):
        result = run("snapshot", "--format=csv", f"--table={name}", *(sources or self.sources))
        self.assertEqual(result.stderr, "")
        return list(csv.DictReader(io.StringIO(result.stdout, newline=""), strict=True))

    def test_a_table_has_a_row_for_each_thing(self):
        nodes = self.table("nodes")
        self.assertEqual([(node["name"], node["state"]) for node in nodes], [("n1", "online")])
        self.assertEqual([name for name in nodes[0] if name.startswith("@")], [])
        servers = self.table("servers")
        self.assertEqual([(server["key"], server["status"]) for server in servers], [("app/n1", "UP"), ("app/n2", "DOWN")])
        self.assertIn("server-down", {problem["code"] for problem in self.table("problems")})

    def test_milliseconds_become_exact_seconds(self):
        times = [0, 1, 10, 100, 101, 110, 999, 1000, 1001, 12340, 999_999_999_999, 10 ** 12 + 1]
        rows = "".join(f"app,s{i},UP,2,{ms}\n" for i, ms in enumerate(times))
        path = self.write("times.csv", f"# pxname,svname,status,type,rtime\n{rows}app,BACKEND,UP,1,0\n")
        text = run("snapshot", "--format=prometheus", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{path}").stdout
        self.assertEqual(re.findall(r"(?m)^haproxy_server_response_time_average_seconds\S* (.*)", text), [f"{ms / 1000:.15g}" for ms in times])

    def test_a_service_without_checks_has_the_words_of_haproxy(self):
        path = self.write("unchecked.csv", "# pxname,svname,status,type\napp,n1,no check,2\napp,BACKEND,UP,1\n")
        services = self.table("services", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{path}")
        self.assertEqual([(service["status"], service["servers"]) for service in services], [("UP", "1/1")])

    def workbook(self, name, *sources):
        """The rows of a table's workbook, of (text, is it a number)."""
        path = os.path.join(self.folder.name, "table.xlsx")
        result = run("snapshot", "--format=xlsx", f"--table={name}", f"--output={path}", *(sources or self.sources))
        self.assertEqual(result.stderr, "")
        main = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
        with zipfile.ZipFile(path) as book:
            self.assertIsNone(book.testzip())
            sheet = ElementTree.fromstring(book.read("xl/worksheets/sheet1.xml"))
        return [[("".join(cell.itertext()), cell.get("t") is None) for cell in row.iter(f"{main}c")] for row in sheet.iter(f"{main}row")]

    def test_a_workbook_has_the_table_as_it_is(self):
        names = ["köln", "007", "=1+1", "-2+3", "@SUM(A1)", "+49 221", "2.10", "1e5", "a<b>&c"]
        nodes = "".join(f"<node name={quoteattr(name)} id='{i}' online='true'/>" for i, name in enumerate(names, 1))
        status = self.write("names.xml", f"<pacemaker-result><nodes>{nodes}</nodes><resources/><status code='0'/></pacemaker-result>")
        sources = f"--pacemaker=file:{status}", "--corosync=off"
        head, *rows = self.workbook("nodes", *sources)
        names_at, resources_at = ([cell[0] for cell in head].index(name) for name in ("name", "resources"))
        self.assertEqual({row[names_at] for row in rows}, {(name, False) for name in names})
        self.assertEqual({row[resources_at] for row in rows}, {("0", True)})
        for table in "nodes", "servers", "problems", "resources":
            with self.subTest(table=table):
                plain = [list(row.values()) for row in self.table(table)]
                self.assertEqual([[text for text, _ in row] for row in self.workbook(table)[1:]], plain)

    def test_a_number_that_nobody_knows_is_empty(self):
        """A person reads "1?" of a node that may still run something; a spreadsheet could not add that up."""
        status = self.write("unclean.xml", STATUS.replace('unclean="false"', 'unclean="true"'))
        self.assertEqual([node["resources"] for node in self.table("nodes")], ["1"])
        self.assertEqual([node["resources"] for node in self.table("nodes", f"--pacemaker=file:{status}", "--corosync=off")], [""])

    def test_a_wrong_table_is_answered_with_all(self):
        for option in ((), ("--table=nods",)):
            result = run("snapshot", "--format=csv", *option, "--pacemaker=file:/nonexistent")
            self.assertEqual(result.returncode, 1)
            self.assertRegex(result.stderr, "nodes.* resources.* problems.* servers")
        self.assertIn("--format=csv", run("snapshot", "--table=nodes").stderr)

    def test_a_check_in_json_says_the_same_as_in_text(self):
        text = run("check", *self.sources)
        answer = run("check", "--format=json", *self.sources)
        said = json.loads(answer.stdout)
        self.assertEqual((said["schema"], answer.returncode), ("holter-check/1", text.returncode))
        self.assertIn(said["text"], text.stdout)
        self.assertIn(f"CLUSTER {said['status'].upper()}:", text.stdout)
        self.assertEqual(said["clusters"][0]["figures"]["servers_down"], 1)
        ignored = json.loads(run("check", "--format=json", "--ignore=server-down", *self.sources).stdout)
        self.assertEqual({problem["status"] for problem in ignored["clusters"][0]["problems"] if problem["code"] == "server-down"},
                         {"ok"})

    def test_a_check_in_json_that_fails_is_json(self):
        result = run("check", "--format=json", "--only=no-such-problem", *self.sources)
        self.assertEqual((json.loads(result.stdout)["status"], result.returncode), ("unknown", 3))

    def metrics(self, form, *sources):
        result = run("snapshot", f"--format={form}", *(sources or self.sources))
        self.assertEqual(result.stderr, "")
        return result.stdout

    def healthy(self):
        """The lab's cluster, fenced by SBD, with a preference."""
        with open(os.path.join(HEALTHY, "cib.xml"), encoding="utf-8") as file:
            text = file.read().replace("fence_lab", "fence_sbd")
        text, count = re.subn('(<primitive id="fencing"[^>]*>)', r"""\1<instance_attributes id="sbd">
            <nvpair id="sbd-devices" name="devices" value="/dev/disk/a,/dev/disk/b"/></instance_attributes>""", text)
        text = text.replace("<constraints>", '<constraints><rsc_location id="home" rsc="web" node="node1" score="INFINITY"/>')
        self.assertEqual(count, 1)
        return (f"--pacemaker=cib:{self.write('cib.xml', text)}", f"--corosync=file:{HEALTHY}/corosync.txt",
                f"--haproxy=lb=file:{HEALTHY}/haproxy.txt")

    @unittest.skipUnless(shutil.which("promtool"), "there is no promtool here")
    def test_promtool_has_nothing_to_say_but_of_a_name_that_is_not_ours(self):
        metrics = self.metrics("prometheus", *self.healthy())
        self.assertIn("# TYPE holter_", metrics)
        done = subprocess.run(["promtool", "check", "metrics"], input=metrics, capture_output=True, text=True, timeout=DEADLINE, check=False)
        said = (done.stdout + done.stderr).splitlines()
        self.assertEqual([line for line in said if not line.startswith("ha_cluster_pacemaker_fail_count ")], [])

    @unittest.skipUnless(shutil.which("promtool"), "there is no promtool here")
    def test_alerts_begin_when_they_should(self):
        done = subprocess.run(["promtool", "test", "rules", os.path.join(SOURCE, "tests", "prometheus", "holter.rules.test.yml")],
                              capture_output=True, text=True, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_our_dashboard_asks_for_what_there_is(self):
        with open(os.path.join(SOURCE, "contrib", "grafana", "holter.json"), encoding="utf-8") as file:
            queries = [target["expr"] for panel in json.load(file)["panels"] for target in panel["targets"]]
        with open(os.path.join(SOURCE, "doc", "formats", "metrics.md"), encoding="utf-8") as file:
            known = set(re.findall(r"(?m)^\| `(holter_\w+)` ", file.read()))
        known |= set(re.findall(r"(?m)^# TYPE (\w+)", self.metrics("prometheus", *self.healthy())))
        asked = set(re.findall(r"\b(?:holter|ha_cluster|haproxy)_\w+", " ".join(queries)))
        self.assertGreater(len(asked), 10)
        self.assertEqual(asked - known, set())
        if shutil.which("promtool"):
            rules = {"groups": [{"name": "panels", "rules": [{"record": f"panel:{i}", "expr": query.replace("$instance", ".*").replace("$cluster", ".*")}
                                                             for i, query in enumerate(queries)]}]}
            path = self.write("panels.yml", json.dumps(rules))
            done = subprocess.run(["promtool", "check", "rules", path], capture_output=True, text=True, timeout=DEADLINE, check=False)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_each_query_of_the_dashboards_has_an_answer(self):
        text = self.metrics("prometheus", *self.healthy())
        for query in ASKED:
            name, _, selector = query.rstrip("}").partition("{")
            with self.subTest(query):
                self.assertRegex(text, rf"(?m)^ha_cluster_{name}({{.*{re.escape(selector)}.*}})? [-+0-9.eInf]+$")
        self.assertRegex(text, r'ha_cluster_pacemaker_location_constraints{constraint="home",.*} \+Inf')

    @unittest.skipUnless(PYTHON, "there is no prometheus_client here")
    def test_both_forms_say_the_same(self):
        texts = [self.metrics(form, *self.healthy()) for form in ("prometheus", "openmetrics")]
        done = subprocess.run([PYTHON, "-c", PARSE], input=json.dumps(texts), capture_output=True, text=True, timeout=DEADLINE, check=False)
        self.assertEqual(done.stderr, "")
        old, new = json.loads(done.stdout)
        self.assertEqual(old, new)
        self.assertGreater(len(old), 500)

    def test_haproxy_has_the_names_of_its_own_exporter(self):
        """A listener is there with "option socket-stats" only: this one is a copy of its frontend's row."""
        with open(os.path.join(HEALTHY, "haproxy.txt"), encoding="utf-8") as file:
            text = file.read()
        front = re.search("(?m)^stats,FRONTEND,.*\n", text)[0]
        cells = front.split(",")
        cells[1], cells[28], cells[32] = "sock-1", "1", "3"
        path = self.write("stats.txt", text.replace(front, front + ",".join(cells)))
        metrics = self.metrics("prometheus", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{path}")
        names = set(re.findall(r"(?m)^# TYPE haproxy_(\w+)", metrics))
        self.assertEqual({f"{kind}_{name}" for kind, all_names in EXPORTED.items() for name in all_names.split()} - names, set())

    def test_a_backend_counts_its_servers_by_state(self):
        text = self.metrics("prometheus")
        for state, count in ("UP", 1), ("DOWN", 1), ("MAINT", 0):
            self.assertRegex(text, rf'(?m)^haproxy_backend_agg_server_status{{proxy="app",.*state="{state}"}} {count}$')

    def test_each_name_of_our_own_is_in_the_docs(self):
        with open(os.path.join(SOURCE, "doc", "formats", "metrics.md"), encoding="utf-8") as file:
            known = set(re.findall(r"(?m)^\| `(holter_\w+)` ", file.read()))
        names = set(re.findall(r"(?m)^# TYPE (holter_\w+)", self.metrics("prometheus", *self.healthy())))
        self.assertEqual(names - known, set())
        self.assertIn("holter_source_up", names)

    def test_bytes_that_are_no_text_are_cleaned(self):
        path = os.path.join(self.folder.name, "latin.csv")
        with open(path, "wb") as out:
            out.write(CSV.replace("n2", "n\xe9\x9b2").encode("latin-1"))
        sources = ("--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{path}")
        name = self.table("servers", *sources)[1]["name"]
        self.assertRegex(name, "^n.+2$")
        for form in ("text", "json", "html", "prometheus", "openmetrics"):
            with self.subTest(form):
                self.assertIn(name, self.metrics(form, *sources))

    def test_hostile_names_stay_text(self):
        name = '=1+@SUM(A1)"><b a=\'x\'>\\&amp;\x9b\u202e,;|'
        written = "&#10;".join(html.escape(part) for part in (name, "# TYPE x gauge"))
        status = self.write("hostile.xml", STATUS.replace('"n1"', f'"{written}"').replace('"vip"', f'"{written}"'))
        sources = (f"--pacemaker=file:{status}", "--corosync=off", "--haproxy=off")
        shown = name.replace("\x9b", "\ufffd").replace("\u202e", "\ufffd") + " # TYPE x gauge"
        self.assertEqual(self.table("nodes", *sources)[0]["name"], "'" + shown)
        for form in ("text", "json", "html", "prometheus", "openmetrics"):
            text = self.metrics(form, *sources)
            with self.subTest(form):
                self.assertNotRegex(text, "[\x00-\x09\x0b-\x1f\x7f-\x9f\u202e]")
                self.assertNotRegex(text, "(?m)^# TYPE x gauge")
                self.assertNotIn("<b a=", text if form == "html" else "")
        escaped = shown.replace("\\", "\\\\").replace('"', '\\"')
        self.assertIn(f'node="{escaped}"', text)

    def test_no_sample_is_there_twice(self):
        """Two instances of a clone that are alike would cost the whole reading."""
        instance = ('<resource id="c" resource_agent="ocf:heartbeat:Dummy" role="Stopped" active="false" orphaned="false" '
                    'blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>')
        status = self.write("clone.xml", STATUS.replace("</resources>", f"""<clone id="c-clone" multi_state="false" unique="false"
            managed="true" failed="false" failure_ignored="false">{instance * 3}</clone></resources>"""))
        lines = [line.rpartition(" ")[0] for line in self.metrics("prometheus", f"--pacemaker=file:{status}").splitlines()]
        self.assertEqual(len(lines), len(set(lines)))
        self.assertTrue(any('clone="c-clone"' in line for line in lines))

    def test_servers_whose_names_are_cleaned_alike_share_their_samples(self):
        path = os.path.join(self.folder.name, "alike.csv")
        with open(path, "wb") as out:
            out.write(b"# pxname,svname,type,status,scur,hrsp_2xx\nweb,a\x01,2,UP,3,9\nweb,a\x02,2,DOWN,7,\nweb,BACKEND,1,UP,10,9\n\n")
        text = self.metrics("prometheus", "--pacemaker=off", "--corosync=off", f"--haproxy=lb=file:{path}")
        for name, values in ("current_sessions", ["7"]), ("status", ["1", "1", "0", "0", "0"]), ("http_responses_total", ["9"]):
            self.assertEqual(re.findall(rf"(?m)^haproxy_server_{name}{{.*}} (\d+)$", text), values)

    def test_several_clusters_have_their_label(self):
        config = self.write("two.conf", "".join(f"""cluster {name} {{ pacemaker = "file:{self.folder.name}/status.xml"
            corosync = off
            haproxy = off }}\n""" for name in ("east", "west")))
        self.assertEqual([row["cluster"] for row in self.table("nodes", f"--config={config}")], ["east", "west"])
        clusters = self.table("clusters", f"--config={config}")
        self.assertEqual([(row["name"], "cluster" in row) for row in clusters], [("east", False), ("west", False)])
        samples = [line for line in self.metrics("prometheus", f"--config={config}").splitlines() if not line.startswith("#")]
        self.assertTrue(all(re.match(r'\w+{cluster="(east|west)"', line) for line in samples), samples[:5])


class Headline(Case):
    def headlines(self, **states):
        rows = "".join(f"{name},{row},{state},30,{kind},\n" for name, state in states.items() for row, kind in (("n1", 2), ("BACKEND", 1)))
        path = self.write("stats.csv", "# pxname,svname,status,lastchg,type,\n" + rows)
        page = run("status", path, "--format=html").stdout
        shown = re.sub("<[^>]*>", "", re.search('<p class="what".*?</strong>', page)[0])
        return [shown, run("status", path, "--format=markdown").stdout.split("\n")[0].removeprefix("# CRITICAL: ")]

    def test_it_counts_the_services_of_every_incident(self):
        self.assertRegex(run("status", f"{SOURCE}/tests/fixtures/haproxy/backend-down.csv").stdout, "be_web is down; 2 of 3 services down")

    def test_the_age_stands_beside_what_it_is_of(self):
        self.assertEqual(self.headlines(web="DOWN", api="UP"), ["backend web is down (for 30s); 1 of 2 services down"] * 2)


if __name__ == "__main__":
    main()
