#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Clusters that Prometheus' lists of hosts and a folder of files name: read at the start, and again when one of them changes."""

import json
import os

import cli_case
import overlap
import test_console
from cli_case import CSV, LONG_TIMEOUT, wait_until
from test_follow import Followed


def sessions(cluster):
    """Of one server; None: they are not known."""
    return next(proxy["sessions"] for proxy in cluster["proxies"] if proxy["name"] == "n1")


class Targets(Followed):
    def list(self, *groups, name="a.json"):
        """Writes a list of hosts, and returns the option that names all lists."""
        self.write(name, json.dumps([{"targets": [target], "labels": dict(labels, __scheme__="http")} for target, labels in groups]))
        return f"--targets={self.folder.name}/*.json"

    def test_lists_name_clusters_with_their_labels(self):
        self.record()
        address = self.hand_out()
        option = self.list((address, {"cluster": "web", "site": "berlin"}), (address, {"cluster": "db", "site": "hamburg"}))
        self.list((address, {"cluster": "mail"}), name="b.json")
        shown = json.loads(self.run_holter("snapshot", "--format=json", option).stdout)["clusters"]
        self.assertEqual([(cluster["name"], cluster["labels"]) for cluster in shown],
                         [("web", {"site": "berlin"}), ("db", {"site": "hamburg"}), ("mail", {})])
        self.assertEqual({node["name"] for cluster in shown for node in cluster["nodes"]}, {"n1"})
        check = self.run_holter("check", option, "--filter=site:hamburg")
        self.assertEqual(check.returncode, 1, check)
        self.assertNotIn("web:", check.stdout)

    def test_a_list_that_changes_is_read_again(self):
        self.record()
        address = self.hand_out(haproxy=f"lb=file:{self.folder.name}/stats.csv")
        option = self.list((address, {"cluster": "web"}), (address, {"cluster": "db"}))
        self.serve(option, sources=[LONG_TIMEOUT])

        def clusters():
            return {cluster["name"]: cluster for cluster in json.loads(self.ask("/snapshot.json")[2])["clusters"]}
        self.assertEqual(list(clusters()), ["web", "db"])
        self.assertEqual(self.ask("/cluster/web")[0], 200)
        self.list((address, {"cluster": "db", "site": "rome"}), (address, {"cluster": "mail"}))
        wait_until(lambda: list(clusters()) == ["db", "mail"])
        self.assertEqual(clusters()["db"]["labels"], {"site": "rome"})
        # What was known of it is known still.
        self.assertEqual(clusters()["db"]["sources"][0]["state"], "ok")
        wait_until(lambda: clusters()["mail"]["sources"][0]["state"] == "ok")
        self.assertEqual(self.ask("/cluster/web")[0], 404)
        self.assertEqual(self.ask("/cluster/mail")[0], 200)
        # A wrong one changes nothing, and is told.
        self.write("a.json", '[\n{"targets": [""]}]')
        wait_until(lambda: "a.json:2: expected HOST:PORT" in self.ask("/")[2])
        self.assertEqual(list(clusters()), ["db", "mail"])
        self.assertEqual(sessions(clusters()["db"]), None)
        # The one that is left is open.
        self.list((address, {"cluster": "db"}))
        wait_until(lambda: list(clusters()) == ["db"] and sessions(clusters()["db"]) == 1)

    def test_a_page_has_only_the_clusters_that_are_asked_for(self):
        sites = ["berlin"] * 20 + ["rome & paris"] * 20
        text = "".join(f'cluster "own{number:02}" {{ pacemaker = "file:{self.folder.name}/status.xml"\nlabels = {{"site:{site}", "stage:test"}} }}\n'
                       for number, site in enumerate(sites))
        self.serve(self.configure("all", text), sources=[LONG_TIMEOUT])
        whole = self.ask("/")[2]
        self.assertIn('<a href="?site=rome%20%26%20paris">Show only these</a>', whole)
        status, _, rome = self.ask("/?site=rome%20%26%20paris")
        self.assertEqual((status, "own39" in rome, "own19" in rome), (200, True, False))
        self.assertIn("20 clusters</h1>", rome)
        self.assertIn("Only clusters with site:rome &amp; paris", rome)
        self.assertIn('<a href="./">All clusters</a>', rome)
        self.assertNotIn("own39", self.ask("/?site=berlin&stage=test")[2])
        # Twice the same is once.
        self.assertIn("20 clusters</h1>", self.ask("/?site=berlin&site=berlin")[2])
        # What is no label is left alone, and so is a value that no cluster has.
        self.assertIn("40 clusters</h1>", self.ask("/?from=mail")[2])
        for nobody in ("site=paris", "site=berlin&site=rome", "site=berlin&stage=prod"):
            self.assertEqual(self.ask(f"/?{nobody}")[0], 404, nobody)

    def configure(self, name, text):
        """Writes a file into the folder of clusters, and returns the option that names the folder."""
        os.makedirs(os.path.join(self.folder.name, "clusters"), exist_ok=True)
        self.write(f"clusters/{name}.conf", text)
        return f"--include={self.folder.name}/clusters"

    def test_a_folder_that_changes_is_read_again(self):
        self.record()
        address = self.hand_out()
        follow = f'follow = "http://{address}/local"'
        option = self.configure("db", f'cluster "db" {{ {follow} }}')
        self.configure("own", f'cluster "own" {{ pacemaker = "file:{self.folder.name}/status.xml" }}')
        self.serve(option, sources=[LONG_TIMEOUT])

        def clusters():
            return {cluster["name"]: cluster for cluster in json.loads(self.ask("/snapshot.json")[2])["clusters"]}
        self.assertEqual(list(clusters()), ["db", "own"])
        self.configure("web", f'cluster "web" {{ {follow}\nlabels = {{"site:rome"}} }}')
        wait_until(lambda: list(clusters()) == ["db", "own", "web"])
        self.assertEqual(clusters()["web"]["labels"], {"site": "rome"})
        self.assertEqual(clusters()["db"]["sources"][0]["state"], "ok")
        # A file that is half written changes nothing, and is told.
        self.configure("web", 'cluster "web" {\n')
        wait_until(lambda: "web.conf:1: " in self.ask("/")[2])
        self.assertEqual(list(clusters()), ["db", "own", "web"])
        # Another source is another cluster, whatever it is called.
        self.configure("own", f'cluster "own" {{ {follow} }}')
        os.unlink(os.path.join(self.folder.name, "clusters/web.conf"))
        wait_until(lambda: list(clusters()) == ["db", "own"] and clusters()["own"]["sources"][0]["kind"] == "follow")

    def test_sessions_are_those_of_the_clusters_that_there_are_now(self):
        """The service that reads HAProxy gets another cluster while it runs, and then that has another HAProxy."""
        self.record()
        os.symlink("local", os.path.join(self.folder_of_recordings, "new"))
        self.write("other.csv", CSV.replace("n1,1,", "n1,17,"))
        option = self.configure("old", 'cluster "old" { pacemaker = off corosync = off haproxy = off }')
        self.serve(f"--recordings={self.folder_of_recordings}", sources=[option])
        read = self.gather(f"http://127.0.0.1:{self.port}/new")
        self.assertEqual(sessions(read()), None)
        for stats, count in (("stats.csv", 1), ("other.csv", 17)):
            self.configure("new", f'cluster "new" {{ pacemaker = off corosync = off haproxy = {{"lb=file:{self.folder.name}/{stats}"}} }}')
            wait_until(lambda count=count: sessions(read()) == count)

    def test_a_console_takes_clusters_that_come(self):
        self.record()
        address = self.hand_out()
        option = self.configure("a", f'cluster "web" {{ follow = "http://{address}/local" }}')
        self.configure("b", f'cluster "own" {{ pacemaker = "file:{self.folder.name}/status.xml" }}')
        terminal = test_console.Terminal("console", option)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"n1")
        terminal.press(b"0", b"web", b"own")
        self.configure("a", f'cluster "mail" {{ follow = "http://{address}/local" }}')
        terminal.wait_for(b"mail")
        # The one that it could act on stays until it ends.
        os.unlink(os.path.join(self.folder.name, "clusters/b.conf"))
        self.configure("c", f'cluster "last" {{ follow = "http://{address}/local" }}')
        terminal.wait_for(b"last")
        self.assertIn("own", terminal.screen())
        self.assertEqual(terminal.quit(), 0)

    def test_a_wrong_list_is_refused_at_the_start(self):
        for text, words in (("[\n{]", "a.json:2: "), ("[]", "the lists are empty"), ('[{"targets": [""]}]', "expected HOST:PORT")):
            self.write("a.json", text)
            refused = cli_case.run("snapshot", f"--targets={self.folder.name}/*.json")
            self.assertEqual(refused.returncode, 1, refused)
            self.assertIn(words, refused.stderr)
        self.assertIn("no file matches", cli_case.run("snapshot", f"--targets={self.folder.name}/*.txt").stderr)

    def test_what_prometheus_takes_stops_no_other_cluster(self):
        """A list that is not there yet, a target that is no host, and labels that Prometheus alone can have."""
        self.write("a.json", '[{"targets": ["no host/at all"], "labels": null}, {"targets": [], "labels": {"a.b": "c"}}]')
        self.write("status.xml", cli_case.STATUS)
        config = self.write("conf", f'cluster own {{ pacemaker = "file:{self.folder.name}/status.xml" corosync = off haproxy = off }}')
        found = cli_case.run("snapshot", f"--config={config}", f"--targets={self.folder.name}/a.json,{self.folder.name}/none.json", "--format=json")
        clusters = {cluster["name"]: cluster for cluster in json.loads(found.stdout)["clusters"]}
        self.assertIn("cluster-unreachable", [problem["code"] for problem in clusters["no host/at all"]["problems"]], found)
        self.assertEqual(clusters["own"]["nodes"][0]["name"], "n1")


if __name__ == "__main__":
    overlap.main(2)
