#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""An OK names the parts of the cluster that holter has no data of."""

import json
import os

from cli_case import CSV, STATUS, Case, main, run


def resource(name, agent):
    return (f'<resource id="{name}" resource_agent="{agent}" role="Started" active="true" managed="true" failed="false" '
            'nodes_running_on="1"><node name="n1" id="1"/></resource>')


def bundle(image):
    return (f'<bundle id="lb" type="podman" image="{image}" unique="false" managed="true" failed="false"><replica id="0">'
            f'{resource("lb-podman-0", "ocf:heartbeat:podman")}</replica></bundle>')


class NotChecked(Case):
    def sources(self, resources):
        return [f"--pacemaker=file:{self.write('status.xml', STATUS.replace('</resources>', resources + '</resources>'))}"]

    def test_each_way_to_run_haproxy_is_named(self):
        for resources in (resource("lb", "systemd:haproxy"), resource("lb", "systemd:tripleo_haproxy"), resource("lb", "ocf:heartbeat:haproxy"),
                          bundle("registry.example/openstack-haproxy:latest")):
            with self.subTest(resources):
                done = run("check", *self.sources(resources))
                self.assertEqual(done.returncode, 0)
                self.assertRegex(done.stdout, r"^CLUSTER OK: .* running \(corosync and HAProxy not checked\) \| 'nodes_online'=1")

    def test_a_cluster_without_haproxy(self):
        self.assertIn("(corosync not checked) |", run("check", *self.sources(bundle("registry.example/redis"))).stdout)

    def test_a_monitored_haproxy_is_not_named_but_the_others_are(self):
        haproxy = f"--haproxy=file:{self.write('stats.csv', CSV.replace('DOWN', 'UP'))}"
        one = resource("lb", "systemd:haproxy")
        self.assertIn("(corosync not checked) |", run("check", haproxy, *self.sources(one)).stdout)
        self.assertIn("(corosync and 1 of 2 HAProxy instances not checked) |",
                      run("check", haproxy, *self.sources(one + resource("lb2", "systemd:haproxy@b"))).stdout)

    def test_hosts_beyond_the_limit_are_counted(self):
        os.chmod(self.write("ssh", "#!/bin/sh\nexit 255\n"), 0o755)
        hosts = [f"--haproxy=lb{n}=ssh:lb{n}.invalid:/run/stats" for n in range(18)]
        done = run("check", "--ignore=source-failed", f"--haproxy=saved=file:{self.write('stats.csv', CSV.replace('DOWN', 'UP'))}", *hosts,
                   env={"PATH": self.folder.name})
        self.assertIn("keepalived on lb0, lb1, lb2 and 15 more", done.stdout)
        self.assertIn("not checked: too many hosts", done.stdout)

    def test_server_hosts_beyond_the_limit_are_not_checked(self):
        os.chmod(self.write("ssh", "#!/bin/sh\nexit 255\n"), 0o755)
        stats = self.write("stats.csv", CSV.replace("DOWN", "UP"))
        for count in 16, 17:
            hosts = ", ".join(f"web{n}.invalid" for n in range(count))
            conf = self.write("conf", f'cluster a {{\n hosts = {{{hosts}}}\n pacemaker = off\n corosync = off\n haproxy = "file:{stats}"\n}}\n')
            done = run("check", "--ignore=source-failed", f"--config={conf}", env={"PATH": self.folder.name})
            self.assertEqual("not checked: too many hosts" in done.stdout, count > 16, done)

    def test_each_report_names_it(self):
        sources = self.sources(resource("lb", "systemd:haproxy"))
        for form in ("text", "html"):
            self.assertIn("corosync and HAProxy not checked", run("snapshot", f"--format={form}", *sources).stdout)
        for command in ("snapshot", "check"):
            cluster = json.loads(run(command, "--format=json", *sources).stdout)["clusters"][0]
            self.assertEqual(cluster["not_checked"], ["corosync", "haproxy"])

    def test_database_writes_are_not_covered_without_a_report(self):
        for port in 5432, 6379:
            stats = self.write("stats.csv", f"# pxname,svname,status,type,addr,mode\nshop,a,UP,2,192.0.2.1:{port},tcp\nshop,BACKEND,UP,1,,tcp\n")
            sources = "--pacemaker=off", "--corosync=off", f"--haproxy=file:{stats}"
            self.assertIn("(database writes not checked) |", run("check", *sources).stdout)
            self.assertEqual(json.loads(run("snapshot", "--format=json", *sources).stdout)["clusters"][0]["not_checked"], ["database-writes"])

    def test_many_clusters_are_counted(self):
        source = self.sources(resource("lb", "systemd:haproxy"))[0].removeprefix("--pacemaker=")
        config = self.write("many.conf", "".join(f'cluster "c{i}" {{ pacemaker = "{source}" }}\n' for i in range(60)))
        self.assertIn("CLUSTER OK: 60 clusters are OK (corosync not checked in 60, HAProxy in 60) |", run("check", f"--config={config}").stdout)


if __name__ == "__main__":
    main()
