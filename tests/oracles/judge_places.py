#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Holds the judge of places (src/model/placement) against Pacemaker's scheduler.

usage: judge_places.py [--seed=N] [--count=N] [--keep=FOLDER] [--verbose] [FILE...]

Clusters are made by chance, and crm_simulate settles each of them: it starts, moves and stops all that is to do. Then there
must be a reason on each node for what it has left stopped, and none for what it runs there. --seed makes the same ones again;
--keep keeps those for which that is not so. FILEs are CIBs that are taken as they are, in place of such clusters.
"""
import argparse
import collections
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from xml.sax.saxutils import quoteattr

SRCDIR = os.environ.get("HOLTER_SRCDIR") or os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")
BUILDDIR = os.environ.get("HOLTER_BUILDDIR") or os.path.join(SRCDIR, "build")
DRIVER = os.path.join(BUILDDIR, "tests/support/places")
SKIPPED = 77
ROUNDS = 6  # a cluster that has not settled by then never does

# What keeps a resource as it is: it may run where it could not be started.
STAYS = ("PLACEMENT_BLOCKED", "PLACEMENT_UNMANAGED", "PLACEMENT_NO_FENCING")


def element(name, attributes=None, *children):
    """One element of XML; children are texts of others."""
    words = "".join(f" {key}={quoteattr(str(value))}" for key, value in (attributes or {}).items() if value is not None)
    return f"<{name}{words}>{''.join(children)}</{name}>"


class Cluster:
    """A cluster by chance."""

    def __init__(self, chance):
        self.chance = chance
        self.count = 0
        self.nodes = [f"n{i}" for i in range(1, chance.randint(2, 4) + 1)]
        self.wholes = []  # ids that constraints may name
        self.primitives = []
        self.promotable = []

    def new_id(self, kind):
        self.count += 1
        return f"{kind}{self.count}"

    def maybe(self, share):
        return self.chance.random() < share

    def pairs(self, kind, values):
        """<meta_attributes> and the like, or nothing."""
        own = self.new_id("set")
        rows = [element("nvpair", {"id": f"{own}-{i}", "name": n, "value": v})
                for i, (n, v) in enumerate(values.items()) if v is not None]
        return element(kind, {"id": own}, *rows) if rows else ""

    def options(self):
        return {
            "stonith-enabled": "true" if self.maybe(0.7) else "false",
            "symmetric-cluster": "false" if self.maybe(0.15) else None,
            "placement-strategy": self.chance.choice((None, None, "utilization", "balanced", "minimal")),
            "no-quorum-policy": self.chance.choice((None, "ignore", "freeze", "demote")),
            # Where the strategy adds up numbers, no status tells these.
            "node-health-strategy": self.chance.choice((None, None, None, "migrate-on-red", "only-green")),
            "maintenance-mode": "true" if self.maybe(0.03) else None,
            "stop-all-resources": "true" if self.maybe(0.03) else None,
        }

    def meta(self):
        return {
            "target-role": "Stopped" if self.maybe(0.05) else None,
            "is-managed": "false" if self.maybe(0.03) else None,
            "allow-unhealthy-nodes": "true" if self.maybe(0.1) else None,
            "migration-threshold": self.chance.choice((None, None, 1, 3)),
            "requires": self.chance.choice((None, None, None, "nothing", "quorum", "fencing")),
            "priority": self.chance.choice((None, None, 5)),
        }

    def primitive(self, meta=None):
        own = self.new_id("p")
        self.primitives.append(own)
        needs = {"memory": self.chance.choice((1, 3, 6))} if self.maybe(0.4) else {}
        return own, element("primitive", {"id": own, "class": "ocf", "provider": "pacemaker", "type": "Dummy"},
                            self.pairs("meta_attributes", self.meta() if meta is None else meta),
                            self.pairs("utilization", needs))

    def group(self):
        own = self.new_id("g")
        members = [self.primitive({} if self.maybe(0.8) else None)[1] for _ in range(self.chance.randint(1, 3))]
        return own, element("group", {"id": own}, self.pairs("meta_attributes", self.meta()), *members)

    def clone(self):
        own = self.new_id("c")
        meta = self.meta()
        if self.maybe(0.5):
            _, child = self.primitive({})
            if self.maybe(0.6):
                meta["promotable"] = "true"
                self.promotable.append(own)
        else:
            _, child = self.group()
        meta["clone-max"] = self.chance.choice((None, None, 1, 2))
        meta["interleave"] = self.chance.choice((None, "true"))
        return own, element("clone", {"id": own}, self.pairs("meta_attributes", meta), child)

    def resources(self):
        rows = []
        for _ in range(self.chance.randint(1, 6)):
            own, text = self.chance.choice((self.primitive, self.primitive, self.group, self.clone))()
            self.wholes.append(own)
            rows.append(text)
        if self.maybe(0.8):
            rows.append(element("primitive", {"id": "fencer", "class": "stonith", "type": "fence_dummy"}))
        return rows

    def location(self):
        own = self.new_id("l")
        score = self.chance.choice(("-INFINITY", "-INFINITY", "-10", "10", "100", "INFINITY", "0"))
        whom = {"id": own, "rsc": self.chance.choice(self.wholes),
                "resource-discovery": self.chance.choice((None, None, None, "never", "exclusive"))}
        if self.maybe(0.6):
            return element("rsc_location", dict(whom, node=self.chance.choice(self.nodes), score=score))
        test = {"id": own + "-e", "attribute": self.chance.choice(("rack", "#uname", "weight")),
                "operation": self.chance.choice(("eq", "ne", "defined", "not_defined", "lt", "gte"))}
        if "defined" not in test["operation"]:
            test["value"] = self.chance.choice(("a", "b", "1", "2", self.nodes[0]))
        return element("rsc_location", whom, element("rule", {"id": own + "-r", "score": score}, element("expression", test)))

    def colocation(self):
        one, other = self.chance.sample(self.wholes, 2)
        role = "Promoted" if other in self.promotable and self.maybe(0.6) else None
        return element("rsc_colocation", {"id": self.new_id("t"), "rsc": one, "with-rsc": other, "with-rsc-role": role,
                                          "score": self.chance.choice(("INFINITY", "INFINITY", "-INFINITY", "10", "-10"))})

    def order(self):
        one, other = sorted(self.chance.sample(self.wholes, 2), key=self.wholes.index)
        return element("rsc_order", {"id": self.new_id("o"), "first": one, "then": other,
                                     "kind": self.chance.choice((None, None, "Optional", "Serialize"))})

    def ticket(self):
        return element("rsc_ticket", {"id": self.new_id("k"), "rsc": self.chance.choice(self.wholes), "ticket": "site",
                                      "loss-policy": self.chance.choice((None, "stop", "demote", "freeze")),
                                      "rsc-role": self.chance.choice((None, None, "Promoted"))})

    def constraints(self):
        kinds = [self.location, self.location, self.location, self.ticket]
        if len(self.wholes) > 1:
            kinds += [self.colocation, self.colocation, self.order]
        return [self.chance.choice(kinds)() for _ in range(self.chance.randint(0, 5))]

    def node(self, number, name):
        attributes = {
            "standby": "on" if self.maybe(0.1) else None,
            "maintenance": "true" if self.maybe(0.03) else None,
            "rack": self.chance.choice((None, "a", "b")),
            "weight": self.chance.choice((None, "1", "2", "10")),
            "#health-disk": self.chance.choice((None, None, None, "red", "yellow", "green")),
        }
        return element("node", {"id": number, "uname": name}, self.pairs("instance_attributes", attributes),
                       self.pairs("utilization", {"memory": self.chance.choice((4, 8))}))

    def cib(self):
        """The document, without any status."""
        parts = [element("crm_config", None, element("cluster_property_set", {"id": "cib-bootstrap-options"}, *(
                     element("nvpair", {"id": "o-" + n, "name": n, "value": v}) for n, v in self.options().items() if v))),
                 element("nodes", None, *(self.node(i + 1, name) for i, name in enumerate(self.nodes))),
                 element("resources", None, *self.resources())]
        parts.append(element("constraints", None, *self.constraints()))
        return element("cib", {"validate-with": "pacemaker-3.7", "crm_feature_set": "3.16.1", "epoch": 1, "num_updates": 0,
                               "admin_epoch": 0, "have-quorum": 1, "dc-uuid": 1},
                       element("configuration", None, *parts), element("status"))

    def events(self):
        """What happens to it, as options of crm_simulate; first that the nodes come."""
        events = [[f"--node-up={name}" for name in self.nodes]]
        if self.maybe(0.5):
            events[0].append("--ticket-grant=site")
        for _ in range(self.chance.randint(0, 3)):
            node = self.chance.choice(self.nodes)
            what = self.chance.random()
            if what < 0.3:
                events.append([self.chance.choice(("--node-down=", "--node-fail=")) + node])
            elif what < 0.4:
                events.append(["--quorum=0"])
            elif what < 0.5:
                events.append([self.chance.choice(("--ticket-revoke=site", "--ticket-standby=site"))])
            else:
                task, codes = self.chance.choice((("monitor_10000", (1, 7, 5, 6)), ("start_0", (1, 5, 6, 2)),
                                                  ("monitor_0", (5, 6, 2, 4))))
                events.append([f"--op-inject={self.chance.choice(self.primitives)}_{task}@{node}={self.chance.choice(codes)}"])
        return events


def simulate(cib, out, options):
    """Whether something was still to do; None where crm_simulate cannot."""
    command = ["crm_simulate", "--simulate", f"--xml-file={cib}", f"--save-output={out}", *options]
    done = subprocess.run(command, env=dict(os.environ, TZ="UTC", LC_ALL="C"), stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL, check=False)
    said = done.stdout.decode(errors="replace")
    if done.returncode != 0 or not os.path.exists(out):
        return None
    return re.search(r"^Executing Cluster Transition:\n  \* (?!Pseudo)", said, re.M) is not None


def settle(cluster, folder, name):
    """The path of the CIB that comes of it; None where it does not settle."""
    path = os.path.join(folder, name + ".xml")
    with open(path, "w") as file:
        file.write(cluster.cib())
    for options in cluster.events():
        for turn in range(ROUNDS):
            busy = simulate(path, path, options if turn == 0 else [])
            if busy is None:
                return None
            if not busy and turn > 0:
                break
        else:
            return None
    return path


def judged(paths):
    """What holter says of each file: {path: [(key, role, node, here, reason, words)]}."""
    done = subprocess.run([DRIVER, *paths], stdout=subprocess.PIPE, check=False)
    found, rows = {}, []
    for line in done.stdout.decode(errors="replace").split("\n"):
        if line.startswith("== "):
            rows = found.setdefault(line[3:], [])
        elif line:
            rows.append(line.split("\t"))
    return found


def faults(rows):
    """What the judge and the scheduler do not agree in."""
    found = []
    for key, role, node, here, reason, words in rows:
        if here and reason != "PLACEMENT_OPEN" and reason not in STAYS:
            found.append((f"runs, and {reason}", f"{key} runs on {node}, which {words}"))
        elif role == "Stopped" and reason == "PLACEMENT_OPEN":
            found.append(("stopped without a reason", f"{key} is stopped, and nothing speaks against {node}"))
    return found


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=12)
    parser.add_argument("--keep")
    parser.add_argument("--verbose", action="store_true")
    parser.add_argument("files", nargs="*")
    args = parser.parse_args()
    if not shutil.which("crm_simulate"):
        print("SKIP: crm_simulate is not installed")
        return SKIPPED

    kinds = collections.Counter()
    wrong = 0
    with tempfile.TemporaryDirectory() as work:
        paths = args.files or [path for path in (
            settle(Cluster(random.Random(seed)), work, f"seed-{seed}")
            for seed in range(args.seed, args.seed + args.count)) if path]
        for path, rows in judged(paths).items():
            found = faults(rows)
            wrong += bool(found)
            kinds.update(dict(found).keys())
            for _, text in found if args.verbose else found[:1]:
                print(f"{os.path.basename(path)}: {text}")
            if found and args.keep:
                shutil.copy(path, args.keep)
    print(f"{len(paths) - wrong} of {len(paths)} clusters agree with the scheduler")
    for kind, count in kinds.most_common():
        print(f"  {count} have one that {kind}")
    return 1 if wrong or not paths else 0


if __name__ == "__main__":
    sys.exit(main())
