#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Previews of actions on real CIBs, against tests/golden/previews.

Each file has the scheduler's changes, and the downtime that holter predicts for each service and
resource. Before you accept a difference (UPDATE_GOLDEN=1), check it against the actions that
`crm_simulate --simulate` prints. Other versions of the scheduler place and order resources
differently, so the test needs the one that made the files."""

import json
import os
import pathlib
import subprocess

from cli_case import DEADLINE, SOURCE, Case, have_scheduler, main, run

FIXTURES = pathlib.Path(SOURCE, "tests/fixtures")
GOLDEN = pathlib.Path(SOURCE, "tests/golden/previews")
SCHEDULER = "Pacemaker 2.1.5"


def scheduler_version():
    path = f"{os.environ['PATH']}:/usr/local/sbin:/usr/sbin:/sbin"
    done = subprocess.run(["crm_simulate", "--version"], env={"PATH": path}, capture_output=True, text=True, timeout=DEADLINE, check=True)
    return done.stdout.splitlines()[0]


def describe_change(change):
    nodes = " -> ".join(filter(None, (change["from"], change["to"])))
    return f"{change['action']} {change['resource']}: {nodes}" + (", blocked" if change["blocked"] else "")


def describe_downtime(item):
    if item["lasts"]:
        length = "and stays so"
    elif item["likely_ms"] is not None:
        length = f"for {item['likely_ms']}ms ({item['least_ms']} to {item['most_ms']})"
    else:
        length = "for an unknown time" if item["limit_ms"] is None else f"for up to {item['limit_ms']}ms"
    notes = [f"{item['times']} times"] * (item["times"] != 1) + ["partly"] * item.get("partial", False) + ["uncertain"] * (not item.get("certain", True))
    return ", ".join([f"{item['service']}: {'no primary' if item['leader'] else 'down'} at {item['after_ms']}ms {length}", *notes])


def describe(action, preview):
    sections = {
        "fencing": [item["node"] for item in preview["fencing"]],
        "changes": map(describe_change, preview["changes"]),
        "services": map(describe_downtime, preview["services"]),
        "resources": map(describe_downtime, preview["interruptions"]),
        "resources, during the undo": map(describe_downtime, preview["when_undone"] or []),
    }
    lines = [f"== {action}"]
    for title, items in sections.items():
        indented = [f"  {item}" for item in items]
        lines += [title, *indented] if indented else []
    return "".join(f"{line}\n" for line in lines)


class GoldenPreviews(Case):
    maxDiff = None

    def check(self, name, cib, *actions, haproxy="off"):
        if not have_scheduler() or scheduler_version() != SCHEDULER:
            self.skipTest(f"needs crm_simulate of {SCHEDULER}")
        parts = [f"# {cib}\n"]
        for action in actions:
            done = run("do", *action.split(), "--preview", "--format=json", f"--pacemaker=cib:{FIXTURES / cib}", f"--haproxy={haproxy}",
                       "--corosync=off", env={"XDG_STATE_HOME": self.folder.name})
            self.assertEqual(done.returncode, 0, f"{action}: {done.stdout}{done.stderr}")
            parts.append(describe(action, json.loads(done.stdout)))
        text, golden = "\n".join(parts), GOLDEN / f"{name}.txt"
        if os.environ.get("UPDATE_GOLDEN"):
            golden.write_text(text, encoding="utf-8")
        self.assertEqual(text, golden.read_text(encoding="utf-8"))

    def test_a_group_behind_haproxy(self):
        self.check("haproxy", "lab/healthy/cib.xml", "standby node2", "standby node3", "ban web node2", "stop haproxy-clone", "fence node2",
                   haproxy=f"node1=file:{FIXTURES}/lab/healthy/haproxy.txt")

    def test_an_nfs_group(self):
        self.check("nfs", "machines/nfs-healthy/node1/cib.xml", "standby node1", "standby node2", "stop export", "restart server")

    def test_a_group_on_drbd(self):
        self.check("drbd", "machines/drbd-healthy/node1/cib.xml", "standby node1", "standby node2", "stop data-clone", "fence node1")

    def test_postgresql_with_notifications(self):
        self.check("postgresql", "machines/paf-healthy/node1/cib.xml", "standby node2", "standby node1", "promote db-clone node1")

    def test_a_lost_primary(self):
        self.check("lost-node", "machines/hung-node-unclean/node2/cib.xml", "fence node1", "stop web")

    def test_unique_clones_and_a_live_migration(self):
        self.check("clones", "previews/clones.xml", "standby node1", "standby node2", "standby node3", "ban ledger-clone node1",
                   "promote queue-clone node3", "stop worker-clone", "stop share", "fence node1")

    def test_a_guest_node(self):
        """This scheduler leaves a primitive such as `app` on a guest node in standby."""
        self.check("guest", "previews/guest.xml", "standby node2", "standby guest", "stop box", "restart box", "fence node2")

    def test_a_guest_node_on_a_lost_host(self):
        self.check("guest-host-lost", "previews/guest-host-lost.xml", "standby node3", "stop app")

    def test_bundles(self):
        self.check("bundles", "previews/bundles.xml", "standby controller-1", "stop galera-bundle", "stop haproxy-bundle",
                   "ban openstack-cinder-volume controller-1", "fence controller-1")


if __name__ == "__main__":
    main()
