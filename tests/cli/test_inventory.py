#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What one holter has seen on a host is known to the next one and to a follower."""

import json
import subprocess

import promises
import stored
from cli_case import holter_argv, main
from do_case import NAMED_HOST, NAMED_NETWORK, Do

RUNNING = "daemon\tq\trunning\nunit\tq.service\tnone\nsocket\t*\t8101\tany\n"
ADDRESS = '<instance_attributes id="a"><nvpair id="b" name="ip" value="192.0.2.9"/></instance_attributes>'
FAILED = "daemon\tq\tfailed\nunit\tq.service\tnone\nsetup\tremains\n"


class Inventory(Do):
    def setUp(self):
        super().setUp()
        self.sources = self.use_named_host()
        self.report(RUNNING)
        self.assertEqual(self.link("snapshot", *self.sources), ("q.service", "observed", None))
        self.report(FAILED)

    def report(self, lines):
        self.put("network", NAMED_NETWORK.replace("end\n", f"all-sockets\n{lines}end\n"))

    def inventory(self, *words):
        text = promises.run(self, *words, "--format=json").stdout
        return json.loads(text)["clusters"][0].get("inventory") if text else None

    def link(self, *words):
        servers = (self.inventory(*words) or {}).get("servers")
        return servers and (servers[0]["unit"], servers[0]["basis"], servers[0]["gap"])

    def test_a_failed_unit_is_missing_until_it_is_removed(self):
        def presence():
            return [item["presence"] for item in self.inventory("snapshot", *self.sources)["items"] if item["owner"] == "q.service"]

        self.assertEqual(presence(), ["missing"])
        self.report(FAILED.replace("remains", "removed"))
        self.assertEqual(presence(), ["retired"])
        self.assertEqual(self.link("snapshot", *self.sources), (None, None, "no-listener"))

    def test_the_host_decides_whose_inventory_it_is(self):
        def unit(login, mac, lines):
            self.report(f"mac\t02:00:00:00:00:{mac}\n{lines}")
            return self.link("snapshot", *(word.replace(":lb1:", f":{login}:") for word in self.sources))[0]

        self.assertEqual(unit("lb1", "01", RUNNING), "q.service")
        self.assertIsNone(unit("lb1.west", "02", FAILED))
        self.assertEqual(unit("ada@lb1.east", "01", FAILED), "q.service")
        self.assertIsNone(unit("lb1.west", "02", FAILED))

    def test_the_title_has_the_host(self):
        self.assertIn(": cluster lb1, ", promises.run(self, "snapshot", *self.sources).stdout)

    def test_a_follower_has_the_recorders_links(self):
        recordings = f"--recordings={self.lab}/recordings"
        remembered = ("q.service", "remembered", None)
        argv = holter_argv("serve", "--listen=127.0.0.1:0", recordings, "--pacemaker=off", "--corosync=off", "--haproxy=off")
        with stored.service(self, "record", recordings, *self.sources) as wait_for:
            with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True, env=self.environment) as serve:
                try:
                    follow = f"--follow={serve.stdout.readline().split()[-1]}local"
                    wait_for(lambda: self.link("snapshot", follow) == remembered)
                    self.put("state/holter/inventory-local")
                    self.assertEqual(self.link("snapshot", follow), remembered)
                finally:
                    serve.terminate()

    def test_a_restart_needs_more_than_a_memory(self):
        self.put("asked")
        done = promises.run(self, "do", "service-restart", "web/app1", "--yes", *self.sources)
        self.assertIn("unit=q.service", self.get("asked"))
        self.assertNotEqual(done.returncode, 0)
        self.assertNotIn("systemctl restart", done.stdout)

    def test_a_check_spares_the_logs_only_without_tcp_backends(self):
        self.put("bin/ssh", NAMED_HOST.replace("*network*) ;;", '*network*) echo "$@" >>"$LAB/asked" ;;'), 0o755)
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace('type="IPaddr2"/>', f'provider="heartbeat" type="IPaddr2">{ADDRESS}</primitive>'), 0o755)
        for haproxy, is_spared in ("off", True), (f"lb=unix:{self.lab}/haproxy.sock", False):
            self.put("asked")
            promises.run(self, "check", "--pacemaker=ssh:n1", "--corosync=off", f"--haproxy={haproxy}")
            asked = self.get("asked").replace('"', "").replace("'", "").replace("\\", "")
            self.assertIn("network", asked)
            self.assertEqual("no-tcp" in asked, is_spared, asked)

    def test_saved_files_get_no_links(self):
        self.put("saved.csv", self.balancer.stats.replace("app1", "lb1"))
        done = promises.run(self, "snapshot", "--format=json", f"--haproxy=lb=file:{self.lab}/saved.csv")
        self.assertNotIn("inventory", json.loads(done.stdout)["clusters"][0])


if __name__ == "__main__":
    main()
