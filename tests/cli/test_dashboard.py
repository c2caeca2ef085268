#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The Grafana dashboard shows the data of the cluster that is chosen, and of no other: a real Prometheus answers its queries."""

import json
import os
import shutil
import socket
import subprocess
import unittest
import urllib.error
import urllib.parse
import urllib.request

from cli_case import DEADLINE, SOURCE, main, wait_until
from test_serve import Service

# Clusters that differ in all that the dashboard tells of, as files of tests/fixtures.
CLUSTERS = {
    "east": {"pacemaker": "lab/failed-start/crm_mon.xml", "corosync": "corosync/healthy.record", "haproxy": "lab/healthy/haproxy.txt"},
    "west": {"pacemaker": "lab/node-unclean/crm_mon.xml", "corosync": "corosync/link-down.record", "haproxy": "lab/http-all-down/haproxy.txt"},
}
# What is never the same twice.
AGE = "holter_source_age_seconds"
# Of what both have none.
ABSENT = "holter_application_takeover"

CONFIGURATION = """global: {{ scrape_interval: 200ms, scrape_timeout: 200ms }}
scrape_configs: [{{ job_name: cluster, static_configs: [{{ targets: [{targets}] }}] }}]
"""


def rows_of(query, answer):
    """Each row with its value, without what tells who has read it."""
    return sorted((sorted(row["metric"].items()), "" if AGE in query else row["value"][1]) for row in answer)


@unittest.skipUnless(shutil.which("prometheus"), "there is no prometheus here")
class Dashboard(Service):
    def serve_clusters(self, *names):
        """A service for these, and its address."""
        text = ""
        for name in names:
            sources = (f'{source} = "file:{SOURCE}/tests/fixtures/{file}"' for source, file in CLUSTERS[name].items())
            text += f"cluster {name} {{ {' '.join(sources)} }}\n"
        config = self.write("-".join(names) + ".conf", text)
        self.serve(sources=[f"--config={config}"])
        return f"127.0.0.1:{self.port}"

    def reserve_port(self):
        """The kernel gives a bound port to nobody else, but a server with SO_REUSEADDR can listen on it."""
        holder = socket.socket()
        self.addCleanup(holder.close)
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("127.0.0.1", 0))
        return holder.getsockname()[1]

    def start_prometheus(self, targets):
        config = self.write("prometheus.yml", CONFIGURATION.format(targets=", ".join(map(json.dumps, targets))))
        self.prometheus = f"127.0.0.1:{self.reserve_port()}"
        process = subprocess.Popen(["prometheus", f"--config.file={config}", f"--storage.tsdb.path={self.folder.name}/data",
                                    f"--web.listen-address={self.prometheus}", "--log.level=error"], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
        self.addCleanup(self.end, process)

    def end(self, process):
        process.stdout = process.stdout or open(os.devnull, encoding="utf-8")
        super().end(process)

    def query(self, query, instance, cluster):
        """What Prometheus answers where these are chosen. None: it has not begun."""
        words = urllib.parse.urlencode({"query": query.replace("$instance", instance).replace("$cluster", cluster)})
        try:
            with urllib.request.urlopen(f"http://{self.prometheus}/api/v1/query?{words}", timeout=DEADLINE) as answer:
                return rows_of(query, json.load(answer)["data"]["result"])
        except urllib.error.HTTPError as error:
            self.assertGreaterEqual(error.code, 500, f"{query}: {error.read().decode()}")
        except OSError:
            pass
        return None

    def test_each_query_answers_for_the_cluster_that_is_chosen(self):
        both = self.serve_clusters(*CLUSTERS)
        alone = {name: self.serve_clusters(name) for name in CLUSTERS}
        self.start_prometheus([both, *alone.values()])
        with open(os.path.join(SOURCE, "contrib", "grafana", "holter.json"), encoding="utf-8") as file:
            queries = [target["expr"] for panel in json.load(file)["panels"] for target in panel["targets"]]
        everybody = "|".join([both, *alone.values()])
        for query in queries:
            def is_right(query=query):
                own = {name: self.query(query, instance, name) for name, instance in alone.items()}
                if None in own.values() or not (any(own.values()) or ABSENT in query):
                    return False
                return (all(self.query(query, both, name) == self.query(query, everybody, name) == rows for name, rows in own.items()) and
                        self.query(query, everybody, "|".join(CLUSTERS)) == sorted(row for rows in own.values() for row in rows))
            with self.subTest(query):
                wait_until(is_right)


if __name__ == "__main__":
    main()
