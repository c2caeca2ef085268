#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Tools of a node are asked where the cluster has something that only they know, and whatever they do, the rest is told."""

import json
import os
import shutil
import subprocess
import unittest

from cli_case import DEADLINE, STATUS, Case, holter_argv, main, need_open_tree, run

SOURCES = ("--pacemaker=local", "--corosync=off", "--haproxy=off")
CIB = """<cib epoch="1"><configuration><crm_config><cluster_property_set id="o">
<nvpair id="o-w" name="have-watchdog" value="{}"/></cluster_property_set></crm_config><nodes><node id="1" uname="{}"/></nodes>
<resources/><constraints/></configuration><status/></cib>"""

DEVICE = """QNetd host:\t\twitness.example:5403
Algorithm:\t\tFifty-Fifty split
Poll timer running:\tYes (cast vote)
State:\t\t\tConnected"""


class Tools(Case):
    def stand_in(self, name, script):
        os.chmod(self.write(name, f"#!/bin/sh\n{script}\n"), 0o755)

    def evidence(self, watchdog, device, sources=SOURCES, **options):
        """The evidence for the node's fencing."""
        node = os.uname().nodename
        self.write("status", STATUS.replace('"n1"', f'"{node}"'))
        self.write("cib", CIB.format(watchdog, node))
        self.write("device", DEVICE)
        folder = self.folder.name
        self.stand_in("crm_mon", f"cat {folder}/status")
        self.stand_in("cibadmin", f"cat {folder}/cib")
        self.stand_in("corosync-qdevice-tool", f"echo \"$@\" >>{folder}/calls; {device}")
        done = run("snapshot", "--format=json", *sources, env={"PATH": f"{folder}:{os.environ['PATH']}"}, **options)
        cluster = json.loads(done.stdout)["clusters"][0]
        self.codes = [problem["code"] for problem in cluster["problems"]]
        return cluster["nodes"][0]["fencing"]["evidence"] or ""

    def test_a_quorum_device_is_told_with_its_server(self):
        said = self.evidence("true", f"cat {self.folder.name}/device")
        self.assertIn("quorum device: witness.example:5403, Fifty-Fifty split: Connected, voting", said)
        with open(f"{self.folder.name}/calls", encoding="utf-8") as file:
            self.assertEqual(file.read(), "-sv\n")

    def test_an_explicit_timeout_reaches_each_tool(self):
        """A tool that needs 30 minutes, under a `timeout` that knows the outcome without waiting."""
        self.stand_in("timeout", 'limit=$3; shift 3; [ "$1" != corosync-qdevice-tool ] || [ "$limit" -ge 1800 ] || exit 124; exec "$@"')
        device = f"cat {self.folder.name}/device"
        self.assertIn("witness.example", self.evidence("true", device, [*SOURCES, "--timeout=1h"]))
        self.assertNotIn("witness.example", self.evidence("true", device, [*SOURCES, "--timeout=20m"]))

    def test_it_is_asked_by_sudo_where_the_cluster_is(self):
        self.stand_in("sudo", f"[ \"$1\" = -n ] || exit 9\nshift\necho \"$*\" >>{self.folder.name}/sudo\nexec \"$@\"")
        self.write("conf", 'cluster "east" { pacemaker = "local" corosync = "off" haproxy = {"off"} sudo = yes }\n')
        said = self.evidence("true", f"cat {self.folder.name}/device", [f"--config={self.folder.name}/conf", "--cluster=east"])
        self.assertIn("quorum device: witness.example:5403", said)
        with open(f"{self.folder.name}/sudo", encoding="utf-8") as calls:
            self.assertIn("corosync-qdevice-tool -sv", calls.read().splitlines())

    def test_a_tool_that_fails_tells_nothing(self):
        self.assertNotIn("quorum device", self.evidence("true", "echo No >&2; exit 3"))

    @unittest.skipUnless(os.getuid() == 0 and shutil.which("unshare"), "only root can make a disk")
    def test_of_a_disk_that_one_may_not_open_nothing_is_known(self):
        """Its owner is told that it is broken; for anybody else it may be well."""
        folder = self.folder.name
        need_open_tree(self)
        os.chmod(folder, 0o755)
        os.makedirs(f"{folder}/etc/default")
        self.write("etc/default/sbd", f'SBD_DEVICE="{folder}/disk"\n')
        self.stand_in("sbd", "echo \"== disk $2 unreadable!\"; exit 1")
        self.evidence("true", f"cat {folder}/device")
        argv = holter_argv("snapshot", "--format=json", *SOURCES)
        script = f"""mount -t overlay -o lowerdir={folder}/etc:/etc none /etc && mknod -m 660 {folder}/disk b 7 250 || exit 99
            "$@" >{folder}/root; exec setpriv --reuid=65534 --regid=65534 --clear-groups "$@" """
        done = subprocess.run(["unshare", "--mount", "sh", "-c", script, "sh", *argv], capture_output=True, text=True, timeout=DEADLINE,
                              check=False, env={"PATH": f"{folder}:{os.environ['PATH']}", "LC_ALL": "C.UTF-8", "HOME": "/proc/nonexistent"})
        if done.returncode == 99 or "unshare failed" in done.stderr:
            self.skipTest("no disk can be made here: " + done.stderr.strip())
        with open(f"{folder}/root", encoding="utf-8") as said:
            self.assertIn("unreadable", said.read())
        self.assertNotIn("unreadable", done.stdout)
        self.assertIn("quorum device: witness.example:5403", done.stdout)

    def with_sbd(self, sbd):
        """Makes the node's script find one SBD device, and this stand-in for sbd."""
        self.write("sbd.conf", "SBD_DEVICE=/dev/null\n")
        self.stand_in("sbd", sbd)
        self.stand_in("ps", "true")
        self.stand_in("sh", f"""[ "$3 $4" != "holter-wrapper sh" ] || shift 4
            script=$(printf %s "$2" | sed 's|/etc/sysconfig/sbd /etc/default/sbd|{self.folder.name}/sbd.conf|; s|\\[ -b |[ -c |')
            shift 2; exec /bin/sh -c "$script" "$@" """)

    def test_an_sbd_that_is_too_slow_is_no_lost_disk(self):
        self.with_sbd("exec sleep 600")
        self.stand_in("timeout", 'shift 3; [ "$1" = sbd ] && limit=0.1 || limit=600; exec /usr/bin/timeout $limit "$@"')
        self.assertIn("/dev/null: slot is unknown", self.evidence("true", "true"))
        self.assertIn("source-silent", self.codes)

    def test_a_slot_is_named_where_it_keeps_pacemaker_from_starting(self):
        node = os.uname().nodename
        self.with_sbd(f"""[ "$3" = list ] && printf '0\\t%s\\treset\\tother\\n' {node} || printf 'Timeout (%s) : 5\\n' watchdog msgwait""")
        for tool in "crm_mon", "cibadmin":
            self.stand_in(tool, "echo 'crm_mon: Error: cluster is not available on this node' >&2; exit 102")
        done = run("snapshot", "--format=json", *SOURCES, env={"PATH": f"{self.folder.name}:{os.environ['PATH']}"})
        problems = json.loads(done.stdout)["clusters"][0]["problems"]
        self.assertIn("Pacemaker is not running on this host: its SBD slot is not clear", [problem["text"] for problem in problems])
        self.assertEqual(problems[0]["command"], f"sbd -d /dev/null message {node} clear")

    def test_nobody_is_asked_without_need(self):
        self.evidence("false", "true")
        self.assertFalse(os.path.exists(f"{self.folder.name}/calls"))


if __name__ == "__main__":
    main()
