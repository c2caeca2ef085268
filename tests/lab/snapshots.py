# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The snapshot and its sources say the same: each is compared with what crm_mon, HAProxy and corosync say themselves.

import contextlib
import copy
import glob
import os
import re
import shutil
import subprocess
import sys

import compare
import readings
from cases import Tests
from console import until

HERE = os.path.dirname(os.path.realpath(__file__))
TESTS = test = Tests()


def still(stats):
    """What of the statistics must not have changed between two readings for a comparison to be fair."""
    return [
        {key: value for key, value in row.items() if key in compare.COMPARED}
        | {"check_status": row["check_status"].lstrip("* ")}
        for row in stats.rows
    ]


class Reading:
    """What the three sources say at one time, by their own tools."""

    def __init__(self, lab, node, instances):
        self.cib = re.search(
            r'admin_epoch="(\d+)" epoch="(\d+)" num_updates="(\d+)"|$', normal(lab.out(node, "cibadmin", "--query"))
        ).groups()
        self.crm_mon = readings.CrmMon(lab.out(node, "env", "TZ=UTC", "LC_ALL=C", "crm_mon", "-1", "--output-as=xml"))
        self.stats = {name: lab.stats(where) for name, where in instances.items()}
        # It exits 2 where there is no quorum.
        quorum = lab.run(node, "env", "LC_ALL=C", "corosync-quorumtool", "-s").stdout
        self.quorum = readings.Quorum(quorum)
        self.links = readings.links(lab.run(node, "env", "LC_ALL=C", "corosync-cfgtool", "-s").stdout)

    def facts(self):
        """What must not change between two readings for a comparison to be fair."""
        return {
            "CIB": self.cib,
            "fencing": compare.fencing_key(self.crm_mon),
            "quorum": dict(self.quorum.values, Date=None),
            "members": self.quorum.members,
            "links": self.links,
            **{f"HAProxy {name} row {i}": row for name, stats in self.stats.items() for i, row in enumerate(still(stats))},
        }

    def changes(self, later):
        mine, others = self.facts(), later.facts()
        return [f"{key}: {mine.get(key)} became {others.get(key)}" for key in mine | others if mine.get(key) != others.get(key)]


def normal(cib):
    """The three numbers of a CIB, in one order."""
    root = re.search(r"<cib [^>]*>", cib)[0]
    return " ".join(f'{name}="{re.search(f" {name}=.([0-9]+)", root)[1]}"' for name in ("admin_epoch", "epoch", "num_updates"))


def agree(lab, node, options=(), instances=None, status=0, at=None):
    """Takes snapshots, where told at another place, between two readings until nothing changed between these, and compares.
    Only the readings decide which snapshot counts, never what holter reported."""
    names = {node: node} if instances is None else instances
    for _ in range(40):
        before = Reading(lab, node, names)
        code, cluster = lab.snapshot(at or node, *options)
        after = Reading(lab, node, names)
        changes = before.changes(after)
        if not changes:
            break
    else:
        raise AssertionError("the cluster did not stand still for one comparison in 40:\n" + "\n".join(changes))
    assert code == status, f"exit {code}, sources {cluster['sources']}"
    found = compare.Found()
    stats = before.stats
    if instances is None:
        said = {row["instance"] for row in cluster["proxies"]}
        assert len(said) == 1, f"one HAProxy runs here, the snapshot has {said}"
        stats = {said.pop(): before.stats[node]}
    compare.pacemaker(found, before.crm_mon, cluster)
    if stats:
        compare.haproxy(found, stats, cluster, compare.MOVING)
    compare.corosync(found, before.quorum, before.links, cluster)
    assert not found, f"{len(found)} differences:\n" + "\n".join(found[:40])
    return cluster


@test
def snapshot_of_a_healthy_cluster(lab):
    cluster = agree(lab, "node1")
    assert cluster["state"] == "ok", [(p["code"], p["subject"], p["text"]) for p in cluster["problems"]]
    assert cluster["name"] == "lab", cluster["name"]


@test
def snapshot_on_a_node_that_is_not_the_dc(lab):
    dc = lab.dc()
    agree(lab, next(node for node in ("node1", "node2", "node3") if node != dc))


@test
def snapshot_by_the_tools_of_corosync(lab):
    """As where the helper was not built: a copy of the program that has none beside it."""
    alone = copy.copy(lab)
    alone.holter = shutil.copy(lab.seen("node1", lab.holter), lab.empty_folder())
    agree(alone, "node1")


@test
def snapshot_of_every_haproxy_over_http(lab):
    instances = {f"node{number}": f"node{number}" for number in (1, 2, 3)}
    options = [f"--haproxy={name}=http://10.77.0.{name[4:]}:8404/stats" for name in instances]
    code, cluster = lab.snapshot("node1", "--pacemaker=local", "--corosync=local", *options)
    assert code == 0, cluster["sources"]
    counts = cluster["counts"]["haproxy"]
    assert (counts["frontends"], counts["backends"], counts["servers"]) == (15, 12, 36), counts
    assert {row["instance"] for row in cluster["proxies"]} == set(instances)


@test
def snapshot_of_every_haproxy_by_its_socket(lab):
    instances = {f"node{number}": f"node{number}" for number in (1, 2, 3)}
    folder = lab.empty_folder()
    options = [f"--haproxy={name}=unix:{folder}/{name}.sock" for name in instances]
    with contextlib.ExitStack() as stack:
        for name in instances:
            link = f"{folder}/{name}.sock"
            # Below /proc of this machine the sockets of the other nodes are in reach; in a node's own /proc they are not.
            relay = subprocess.Popen(
                [sys.executable, f"{HERE}/relay.py", link, lab.socket(name)], stdin=subprocess.DEVNULL
            )
            stack.callback(relay.wait)
            stack.callback(relay.terminate)
            until(f"{link}", 10, lambda link=link: os.path.exists(link))
        agree(lab, "node1", ["--pacemaker=local", "--corosync=local", *options], instances)


@test
def snapshot_of_every_state_of_a_server(lab):
    """Of a throw-away HAProxy, of the node's version, in one situation after the other."""
    tests = os.path.dirname(HERE)
    folder = f"{lab.empty_folder()}/haproxy"
    lab.out("node1", "python3", f"{tests}/fixtures/make_haproxy.py", folder)
    tables = glob.glob(f"{folder}/*.csv")
    assert len(tables) > 10, tables
    done = lab.run("node1", "env", f"HOLTER_BUILDDIR={os.path.dirname(lab.holter)}", "python3", f"{tests}/oracles/compare_json.py", *tables)
    assert done.returncode == 0, done.stdout + done.stderr


@test
def snapshot_over_ssh(lab):
    instances = {f"node{number}": f"node{number}" for number in (1, 2, 3)}
    options = ["--pacemaker=ssh:node1", "--corosync=ssh:root@node1", "--haproxy=ssh:node1,node2,node3:/run/haproxy/admin.sock"]
    agree(lab, "node1", options, instances, at="jump")


@test
def snapshot_of_trouble(lab):
    """A standby node, a failed monitor, bans, a server in drain, one in maintenance and one that is down."""
    batch = lab.out("node1", "crm_resource", "--locate", "--resource", "batch", "--quiet").split()[0]
    lab.out(batch, "rm", "/run/Dummy-batch.state")
    lab.wait("failed batch_monitor")
    lab.out("node1", "crm_resource", "--ban", "--resource", "mail", "--node", "node3")
    lab.out("node1", "crm_resource", "--ban", "--resource", "database-clone", "--node", "node1", "--master" if lab.debian == "11" else "--promoted")
    lab.out("node1", "crm_standby", "--node", "node3", "--update", "on")
    lab.out("node1", "crm_ticket", "--ticket", "near", "--grant", "--force")
    lab.out("node1", "crm_resource", "--resource", "web-cache", "--meta", "--set-parameter", "is-managed", "--parameter-value", "false")
    lab.haproxy("node1", "set server web/node1 state drain")
    lab.haproxy("node1", "set server api/node3 state maint")
    lab.do("http", "node2", "down")
    lab.wait("node node3 standby", "server api/node2 DOWN on node1", "stable")
    try:
        cluster = agree(lab, "node1")
        codes = {problem["code"] for problem in cluster["problems"]}
        wanted = {"node-standby", "failed-action-old", "leftover-constraint", "resource-unmanaged", "server-down", "server-maint", "server-drain"}
        assert wanted <= codes, f"no problem {wanted - codes} among {sorted(codes)}"
    finally:
        lab.do("http", "node2", "up")
        lab.haproxy("node1", "set server web/node1 state ready")
        lab.haproxy("node1", "set server api/node3 state ready")
        lab.out("node1", "crm_resource", "--clear", "--resource", "mail")
        lab.out("node1", "crm_resource", "--clear", "--resource", "database-clone")
        lab.out("node1", "crm_standby", "--node", "node3", "--delete")
        lab.out("node1", "cibadmin", "--delete", "--xpath", "//tickets")
        lab.out("node1", "crm_resource", "--resource", "web-cache", "--meta", "--delete-parameter", "is-managed")
        lab.wait("stable")
        lab.out("node1", "crm_resource", "--cleanup")
        lab.wait("settled")


@test
def snapshot_while_a_link_is_down(lab):
    lab.do("link", "node2", "1", "down")
    lab.wait("link node2 1 down")
    try:
        cluster = agree(lab, "node1")
        assert "link-down" in {problem["code"] for problem in cluster["problems"]}, cluster["problems"]
    finally:
        lab.do("link", "node2", "1", "up")
        lab.wait("link node2 1 up")


@test
def snapshot_while_a_node_is_fenced(lab):
    lab.do("fencing", "hold")
    lab.do("kill", "node3")
    try:
        lab.wait("node node3 unclean", "server web/node3 DOWN on node1")
        cluster = agree(lab, "node1")
        assert cluster["state"] == "critical", cluster["state"]
        assert "node-unclean" in {problem["code"] for problem in cluster["problems"]}, cluster["problems"]
    finally:
        lab.do("fencing", "ok")
        lab.wait("node node3 online", "settled")
    cluster = agree(lab, "node1")
    assert cluster["counts"]["fencing_events"] >= 1, cluster["counts"]


@test
def snapshot_without_quorum(lab):
    lab.do("fencing", "hold")
    lab.do("kill", "node2")
    lab.do("kill", "node3")
    try:
        lab.wait("quorum node1 no", "resource-not-on haproxy node1")
        cluster = agree(lab, "node1", ["--pacemaker=local", "--corosync=local", "--haproxy=off"], {})
        assert "no-quorum" in {problem["code"] for problem in cluster["problems"]}, cluster["problems"]
    finally:
        lab.do("fencing", "ok")
        lab.do("boot", "node2")
        lab.do("boot", "node3")
        lab.wait("settled")


@test
def snapshot_as_text_fits_80_columns(lab):
    done = lab.run("node1", lab.holter, "snapshot")
    assert done.returncode == 0, done.stderr
    wide = [line for line in done.stdout.splitlines() if len(line) > 80]
    assert not wide, wide
    for word in ("lab", "node1", "node2", "node3", "web-ip", "database"):
        assert word in done.stdout, f"no {word} in:\n{done.stdout}"
