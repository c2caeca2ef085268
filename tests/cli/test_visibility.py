#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Absent, unseen and healthy are not confused."""

import glob
import json
import os
import re
import shutil
import signal
import subprocess
import time
import unittest

import test_serve
from cli_case import SOURCE, STATUS, Case, holter_argv, is_listening, main, run, wait_until

HAPROXY = shutil.which("haproxy", path=f"{os.environ['PATH']}:/usr/sbin")
NODES = ("n1", "n2", "n3")
CONFIG = """global
    stats socket {path}.sock level admin
defaults
    mode http
    timeout connect 5s
    timeout client 5s
    timeout server 5s
listen shop
    bind unix@{path}.front
    server web 127.0.0.1:1
"""
# Only `openssl ca` takes a time to the second.
ISSUE = r"""printf '%s\n' '[ca]' default_ca=own '[own]' database=index rand_serial=yes default_md=default policy=any '[any]' CN=optional >ca.cnf
: >index
openssl req -new -newkey ed25519 -nodes -keyout key -subj /CN=shop.test -out request
openssl ca -config ca.cnf -batch -notext -selfsign -keyfile key -in request -outdir . -enddate "$1" | cat - key >shop.pem
"""


def status_with_group_on(active):
    node = re.search(r"<nodes>(.*)</nodes>", STATUS, re.S)[1]
    nodes = [node.replace('"n1" id="1"', f'"{name}" id="{name[1]}"').replace('is_dc="true"', f'is_dc="{str(name == "n1").lower()}"') for name in NODES]
    vip = re.search(r"<resources>(.*)</resources>", STATUS, re.S)[1]
    members = vip + vip.replace('"vip"', '"haproxy"').replace("ocf:heartbeat:IPaddr2", "systemd:haproxy")
    members = members.replace('"n1" id="1"', f'"{active}" id="{active[1]}"')
    fence = vip.replace('"vip"', '"fence"').replace("ocf:heartbeat:IPaddr2", "stonith:fence_ipmilan")
    return STATUS.replace(node, "".join(nodes)).replace(vip, f'<group id="edge" number_resources="2">{members}</group>{fence}')


@unittest.skipUnless(HAPROXY, "haproxy is not installed")
class ActivePassive(test_serve.Service):
    def setUp(self):
        super().setUp()
        self.active = self.start("n1")
        self.sources = ["--corosync=off", f"--pacemaker=file:{self.folder.name}/status.xml",
                        *(f"--haproxy={name}=unix:{self.folder.name}/{name}.sock" for name in NODES)]

    def start(self, node):
        path = f"{self.folder.name}/{node}"
        process = subprocess.Popen([HAPROXY, "-q", "-db", "-f", self.write(f"{node}.cfg", CONFIG.format(path=path))])
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        wait_until(lambda: run("snapshot", "--pacemaker=off", "--corosync=off", f"--haproxy=unix:{path}.sock").returncode == 0, process=process)
        self.write("status.xml", status_with_group_on(node))
        return process

    def test_passive_nodes_are_not_missed(self):
        for command in ["check"], ["snapshot"], ["fix", "--yes"], ["do", "server-drain", "shop/web", "--preview"]:
            done = run(*command, *self.sources, env={"HOME": self.folder.name})
            self.assertEqual(done.returncode, 0, done)
            self.assertRegex(done.stdout, "OK|Nothing to fix|shop/web")
            self.assertNotRegex(done.stdout, "cannot be read|unavailable|not read")

    def test_a_passive_node_alone_names_what_it_cannot_see(self):
        self.assertRegex(run("check", *self.sources[:2], self.sources[3]).stdout, "^CLUSTER OK.*HAProxy not checked")

    def test_a_hung_haproxy_is_an_outage_although_it_was_never_read(self):
        self.active.send_signal(signal.SIGSTOP)
        self.assertRegex(run("check", "--timeout=3s", "--ignore=source-failed", *self.sources).stdout, "^CLUSTER CRITICAL.*n1")

    def test_a_dead_haproxy_is_an_outage_before_pacemaker_notices(self):
        self.active.kill()
        self.active.wait()
        self.assertRegex(run("check", "--ignore=source-failed", *self.sources).stdout, "^CLUSTER CRITICAL.*n1")

    def follow_moves(self, read):
        def is_only_on(node):
            cluster = json.loads(read() or '{"clusters": [{"sources": []}]}')["clusters"][0]
            states = {each["name"]: each["state"] for each in cluster["sources"] if each["state"] != "off"}
            return states == {"pacemaker": "ok", f"haproxy:{node}": "ok"} and all(each["severity"] == "info" for each in cluster["problems"])

        wait_until(lambda: is_only_on("n1"))
        for node in "n2", "n1":
            self.active.kill()
            self.active = self.start(node)
            wait_until(lambda: is_only_on(node), node, pause=0.1)

    def test_a_running_holter_follows_haproxy(self):
        self.serve(sources=self.sources, status=status_with_group_on("n1"))
        self.follow_moves(lambda: self.ask("/snapshot.json")[2])

    def test_a_follower_follows_haproxy(self):
        recordings = f"{self.folder.name}/recordings"
        recorder = subprocess.Popen(holter_argv("record", f"--recordings={recordings}", "--interval=100ms", *self.sources),
                                    env={"HOME": self.folder.name, "PATH": os.environ["PATH"]}, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.addCleanup(self.end, recorder)
        wait_until(lambda: glob.glob(f"{recordings}/*/*"), process=recorder)
        self.serve(f"--recordings={recordings}", sources=["--pacemaker=off", "--corosync=off", "--haproxy=off"], status=status_with_group_on("n1"))
        self.follow_moves(lambda: run("snapshot", "--format=json", f"--follow=http://127.0.0.1:{self.port}/").stdout)
        line = run("check", "--only=node-loss-not-survived", f"--follow=http://127.0.0.1:{self.port}/").stdout
        self.assertRegex(line, "^CLUSTER UNKNOWN: .*node redundancy not checked")


@unittest.skipUnless(HAPROXY and shutil.which("openssl"), "haproxy or openssl is not installed")
class Certificate(test_serve.Service):
    def test_a_running_holter_is_critical_once_it_expires(self):
        path, expiry = f"{self.folder.name}/shop", int(time.time()) + 4
        subprocess.run(["sh", "-ec", ISSUE, "sh", time.strftime("%y%m%d%H%M%SZ", time.gmtime(expiry))],
                       cwd=self.folder.name, check=True, capture_output=True)
        config = self.write("shop.cfg", CONFIG.format(path=path).replace(".front", f".front ssl crt {path}.pem"))
        haproxy = subprocess.Popen([HAPROXY, "-q", "-db", "-f", config])
        self.addCleanup(haproxy.wait)
        self.addCleanup(haproxy.kill)
        wait_until(lambda: is_listening(f"{path}.sock"), process=haproxy)
        self.serve(sources=["--pacemaker=off", "--corosync=off", f"--haproxy=unix:{path}.sock"])

        def alarms():
            problems = json.loads(self.ask("/snapshot.json")[2])["clusters"][0]["problems"]
            return [each["code"] for each in problems if each["severity"] == "critical"]

        self.assertEqual(wait_until(alarms, pause=0.1), ["certificate-ended"])
        self.assertGreaterEqual(time.time(), expiry)


class Unread(Case):
    def test_a_named_problem_is_not_fixed_by_being_unseen(self):
        for option in "--yes", "--preview":
            done = run("fix", "node-unclean:n4", option, "--pacemaker=exec:false", "--corosync=off", "--haproxy=off", env={"HOME": self.folder.name})
            self.assertEqual(done.returncode, 4, done)
            self.assertIn("Not checked: Pacemaker cannot be read", done.stdout)


class Hidden(Case):
    """Hiding one source or section of a real cluster's capture gives no plain OK for a fault, and no new claim."""

    FILES = {"pacemaker": "crm_mon.xml", "corosync": "corosync.txt", "haproxy": "haproxy.txt"}
    SECTIONS = ("summary", "nodes", "resources", "node_attributes", "node_history", "failures", "fence_history", "tickets", "bans")

    def judge(self, sources):
        done = run("snapshot", "--format=json", *(f"--{kind}={source}" for kind, source in sources.items()))
        return json.loads(done.stdout)["clusters"][0]

    def variants(self, capture, sources):
        for kind in sources:
            yield f"{kind} off", {**sources, kind: "off"}
            yield f"{kind} failing", {**sources, kind: "exec:false"}
        with open(f"{capture}/crm_mon.xml", encoding="utf-8") as file:
            status = file.read()
        for section in self.SECTIONS:
            rest, count = re.subn(rf"<{section}\b.*</{section}>", "", status, flags=re.S)
            option = {"node_attributes": "attributes", "node_history": "operations,failcounts", "fence_history": "fencing"}.get(section, section)
            rest = re.sub(r'(request="[^"]*)', rf"\1 --exclude={option}", rest)
            if count:
                yield section, {**sources, "pacemaker": f"exec:cat {self.write('status.xml', rest)}"}

    @staticmethod
    def alarms(cluster):
        return [each for each in cluster["problems"] if each["severity"] != "info"]

    @staticmethod
    def down(cluster):
        return {each["name"] for each in cluster["path"] if each["state"] == "down"}

    def test_each_capture(self):
        faults = 0
        for status in sorted(glob.glob(f"{SOURCE}/tests/fixtures/lab/*/crm_mon.xml")):
            capture = os.path.dirname(status)
            sources = {kind: f"exec:cat {capture}/{name}" for kind, name in self.FILES.items()}
            whole = self.judge(sources)
            faults += bool(self.alarms(whole))
            for hidden, rest in self.variants(capture, sources):
                with self.subTest(f"{os.path.basename(capture)}: {hidden}"):
                    part = self.judge(rest)
                    if self.alarms(whole) and not self.alarms(part):
                        self.assertIn(hidden.split()[0], part["not_checked"])
                    self.assertLessEqual(self.down(part), self.down(whole))
                    if not self.alarms(whole):
                        self.assertEqual([each["text"] for each in part["problems"] if each["severity"] == "critical"], [])
        self.assertGreater(faults, 10)


if __name__ == "__main__":
    main()
