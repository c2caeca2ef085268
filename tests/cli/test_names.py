#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Screens call a replica and a host what an operator does, and scripts can use either name. tests/released has the names of each release."""

import gzip
import json
import pathlib

import promises
import test_serve
from cli_case import main, run, wait_until
from do_case import Do

STARTED, STANDBY = (f"{promises.RELEASED}/bundles/{name}.xml.gz" for name in ("started", "standby"))


class Replicas(test_serve.Service):
    def test_a_diff_is_folded_only_for_people(self):
        rows = json.loads(run("diff", STARTED, STANDBY, "--format=json").stdout)["differences"]
        self.assertEqual({(row["subject"], row["place"], row["guest"]) for row in rows if row["subject"].startswith("galera")},
                         {("galera-bundle-1", None, None), ("galera-bundle-1", "n2", None), ("galera-bundle-podman-1", "n2", None),
                          ("galera", "n2", "galera-bundle-1")})
        self.assertNotIn("galera-bundle-", run("diff", STARTED, STANDBY, "--format=html").stdout)

    def test_live_events_are_folded_only_for_people(self):
        def put(path):
            return self.write("cib.xml", gzip.decompress(pathlib.Path(path).read_bytes()).decode())

        def stops():
            return {(event["resource"], event["node"], event.get("guest")) for event in json.loads(self.ask("/events.json")[2])["events"]
                    if event["kind"] == "stop" and event["source"] == "holter serve" and event["resource"].startswith("galera")}

        self.serve(sources=[f"--pacemaker=cib:{put(STARTED)}", "--corosync=off", "--haproxy=off"])
        put(STANDBY)
        wait_until(stops)
        self.assertEqual(stops(), {("galera", "n2", "galera-bundle-1"), ("galera-bundle-1", "n2", None), ("galera-bundle-podman-1", "n2", None)})
        self.assertNotIn("galera container", self.ask("/")[2])


class Hosts(Do):
    def setUp(self):
        super().setUp()
        self.sources = self.use_named_host("DOWN")

    def holter(self, *words):
        return promises.run(self, *words, *self.sources)

    def nodes(self):
        return {node["name"]: node["aliases"] for node in json.loads(self.holter("status", "--format=json").stdout)["clusters"][0]["nodes"]}

    def test_output_has_both_names(self):
        self.assertEqual(self.nodes(), {"app2": [], "lb1": ["app1"]})
        self.assertRegex(self.holter("status", "--format=prometheus").stdout, r'holter_node_alias\{.*node="lb1",alias="app1"')

    def test_servers_of_several_names_leave_the_address(self):
        self.balancer.stats = self.balancer.stats.replace("web,app1", "web,www1")
        self.assertEqual(self.nodes(), {"app2": [], "lb1": ["192.0.2.1"]})
        self.assertIn("web/www1", self.holter("do", "server-maint", "web/192.0.2.1", "--preview").stdout)

    def test_a_name_wins_over_an_alias(self):
        self.balancer.stats = self.balancer.stats.replace("app2", "lb1")
        self.assertEqual(self.nodes(), {"192.0.2.2": [], "lb1": ["app1"]})

    def test_an_alias_is_not_the_short_name_of_another_node(self):
        self.balancer.stats = self.balancer.stats.replace("app2", "app1.example.com")
        self.assertEqual(self.nodes(), {"app1.example.com": [], "lb1": []})

    def test_an_alias_takes_no_command_from_another_load_balancer(self):
        self.put("app1.csv", self.balancer.stats)
        self.sources.append(f"--haproxy=app1=file:{self.lab}/app1.csv")
        done = self.holter("do", "haproxy-restart", "app1", "--preview")
        self.assertIn("app1 is not a load balancer that has reported", done.stderr, done.stdout)

    def test_a_source_can_have_the_alias_of_its_own_host(self):
        self.sources[-1] = self.sources[-1].replace("lb=ssh:lb1", "app1=ssh:app1")
        self.assertEqual(self.nodes(), {"app2": [], "lb1": ["app1"]})

    def test_a_job_does_not_take_a_server_for_the_node_of_that_name(self):
        self.put("site.conf", f'cluster site {{ haproxy = "lb=ssh:lb1:{self.lab}/haproxy.sock" alias = {{"web/app1=app2", "web/app2=lb1"}} }}\n')
        done = promises.run(self, "job", "restart", "web", "app2", "--preview", f"--config={self.lab}/site.conf")
        self.assertIn("app2 is both a node and a server on lb1", done.stderr, done.stdout)

    def test_an_acknowledgment_is_removed_by_either_name(self):
        for added, removed in ("app1", "lb1"), ("lb1", "app1"):
            self.holter("ack", f"node-servers-down:{added}", "--for=1h").check_returncode()
            self.holter("ack", f"node-servers-down:{removed}", "--for=0").check_returncode()
            self.assertEqual(self.holter("check", "--only=node-servers-down", "--honor-acks").returncode, 1)

    def test_a_command_takes_either_name(self):
        for name in "lb1", "app1", "APP1":
            self.assertIn("restart HAProxy on lb1", self.holter("do", "haproxy-restart", name, "--preview").stdout)

    def test_yes_takes_either_name(self):
        self.assertIn("the target is lb1", self.holter("do", "haproxy-restart", "app1", "--yes=app2").stderr)
        self.holter("do", "haproxy-restart", "app1", "--yes=app1")
        self.assertIn('command="haproxy-restart ', self.get("state/holter/audit.log"))

    def test_the_configuration_takes_either_name(self):
        self.put("site.conf", f'cluster site {{ haproxy = "lb=ssh:lb1:{self.lab}/haproxy.sock" alias = {{"web/app2=app1"}} }}\n')
        shown = promises.run(self, "status", "--format=prometheus", f"--config={self.lab}/site.conf").stdout
        self.assertRegex(shown, 'proxy="web",server="app2".*node="lb1"')

    def test_a_restart_by_node_queries_that_node(self):
        self.put("asked")
        done = self.holter("do", "service-restart", "web/lb1", "--preview")
        self.assertIn("192.0.2.1:8101", self.get("asked"), done.stderr)

    def test_a_note_under_the_alias_is_used(self):
        self.put("state/holter/services-local", "service\tapp1\t*:8101\t4000000000000\tnoted.service\t\t\n")
        self.holter("do", "service-restart", "web/app1", "--preview")
        self.assertIn("noted.service", self.get("asked"))

    def test_a_problem_is_selected_by_either_name(self):
        self.assertEqual(self.holter("check", "--only=node-servers-down:app1").returncode, 1)
        self.assertIn("lb1", self.holter("fix", "node-servers-down:app1", "--preview").stdout)
        done = self.holter("ack", "node-servers-down:app1", "--for=1h")
        self.assertEqual((done.stdout.splitlines()[1:], done.stderr), (["not shared with other operators: sharing needs a running Pacemaker"], ""))
        self.assertEqual(self.holter("check", "--only=node-servers-down", "--honor-acks").returncode, 0)


if __name__ == "__main__":
    main()
