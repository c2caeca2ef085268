#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Compares the cib collector, and the program's JSON, with an independent reader: python's xml module.

usage: compare_cib.py [FILE]...     FILEs are CIBs

Without FILEs those of tests/fixtures and the demo's are taken. A file that python cannot load, or whose root
is no <cib>, is one that the collector must refuse. What is a secret is decided here by a list of its own, of
the names that the files have.
"""
import datetime
import glob
import json
import os
import re
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ET

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from readers.pacemaker import program  # noqa: E402
from readers.secret import shown  # noqa: E402

SRCDIR = os.environ.get("HOLTER_SRCDIR") or os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")
BUILDDIR = os.environ.get("HOLTER_BUILDDIR") or os.path.join(SRCDIR, "build")
DRIVER = os.path.join(BUILDDIR, "tests/support/cib_facts")
PROGRAM = os.path.join(BUILDDIR, "holter")
VIP = re.compile(r"ocf:heartbeat:(IPaddr2?|IPv6addr)")

SETS = {"parameters": ("instance_attributes",), "meta": ("meta_attributes",), "utilization": ("utilization",)}
KINDS = {"primitive": "primitive", "group": "group", "clone": "clone", "master": "clone", "bundle": "bundle",
         "template": "template"}
CONSTRAINTS = {"rsc_location": "location", "rsc_colocation": "colocation", "rsc_order": "order",
               "rsc_ticket": "ticket"}
TRUTH = {**dict.fromkeys(("true", "yes", "on", "1", "y"), 1), **dict.fromkeys(("false", "no", "off", "0", "n"), 0)}


def truth(text):
    return TRUTH.get((text or "").lower(), -1)


class Reader:
    def __init__(self, root):
        self.root = root
        self.conf = root.find("configuration")
        self.ids = {e.get("id"): e for e in (self.conf.iter() if self.conf is not None else [])
                    if e.tag in ("instance_attributes", "meta_attributes", "utilization",
                                 "cluster_property_set", "resource_set", "rule")}
        self.operations = {o.get("id"): o for o in root.iter("operations")}
        self.templates = {t.get("id"): t for t in self.all("resources/template")}
        self.private = set(self.find_private())

    def find_private(self):
        """The pairs of parameters that agents call private, by what the status notes of their operations."""
        resources = {e.get("id"): e for e in self.all("resources//primitive")}
        around = {child: parent for parent in self.root.iter() for child in parent}
        for operation in self.root.iter("lrm_rsc_op"):
            name = re.sub(r"(:[0-9]+)?_[a-z]+(_to|_from)?_[0-9]+$", "", operation.get("operation_key", ""))
            element = resources.get(name)
            owners = [] if element is None else [self.templates.get(element.get("template"))]
            while element is not None:
                owners.append(element)
                element = around.get(element)
            for one in (s for owner in owners if owner is not None for s in owner.findall("instance_attributes")):
                real = self.ids.get(one.get("id-ref"), one) if one.get("id-ref") else one
                yield from (pair for pair in real.findall("nvpair")
                            if pair.get("value") and pair.get("name") in operation.get("op-secure-params", "").split())

    def all(self, path):
        return self.conf.findall(path) if self.conf is not None else []

    def pairs(self, owners, tags):
        """The pairs of elements [(element, from)], in the order in which Pacemaker looks. The sets of a resource and of its template
        are sorted together: they are a list in the list."""
        found, sure = [], set()
        for together in (owner if isinstance(owner, list) else [owner] for owner in owners):
            # Of equal ones the last comes first, as the sorting of what is turned round has it.
            sets = [(s, origin) for owner, origin in together for s in owner if s.tag in tags][::-1]
            for one, origin in sorted(sets, key=lambda s: -self.rank(self.real(s[0]))):
                real = self.real(one)
                conditional = one.find("rule") is not None or real.find("rule") is not None
                for pair in real.findall("nvpair"):
                    name = pair.get("name")
                    if name is None or name in sure:
                        continue
                    value, masked = ("******", True) if pair in self.private else shown(name, pair.get("value"))
                    found.append([name, value or "", masked, conditional, origin])
                    if not conditional:
                        sure.add(name)
        return found

    def real(self, one):
        return self.ids.get(one.get("id-ref"), one) if one.get("id-ref") else one

    @staticmethod
    def rank(element):
        if element.get("id") == "cib-bootstrap-options":
            return 1000001
        text = element.get("score", "0")
        if text.lstrip("+-") == "INFINITY":
            return -1000000 if text[0] == "-" else 1000000
        return int(text)

    def resource(self, element, parents):
        template = self.templates.get(element.get("template"))
        own = ([(template, template.get("id"))] if template is not None else []) + [(element, None)]
        defaults = [(d, "rsc_defaults") for d in self.all("rsc_defaults")] if element.tag != "template" else []
        source = element if element.get("type") else template
        agent = None
        if source is not None and source.get("type"):
            agent = ":".join(filter(None, (source.get("class"), source.get("provider"), source.get("type"))))
        holders = [o for holder, _ in reversed(own) for o in holder.findall("operations")]
        holders = [self.operations.get(o.get("id-ref"), o) if o.get("id-ref") else o for o in holders]
        operations = []
        for holder in holders:
            known = [self.deed(op) for op in operations]
            operations += [op for op in holder.findall("op") if self.deed(op) not in known]
        box = next((element.find(t) for t in ("docker", "podman", "rkt") if element.find(t) is not None), None)
        return {
            "id": element.get("id"), "kind": KINDS[element.tag], "agent": agent,
            "description": element.get("description"),
            "image": box.get("image") if box is not None else None,
            "parent": parents[0].get("id") if parents else None,
            "parameters": self.pairs([own] + [(p, p.get("id")) for p in parents], SETS["parameters"]),
            "meta": self.pairs([own] + [(p, p.get("id")) for p in parents] + defaults, SETS["meta"]),
            "utilization": self.pairs([own], SETS["utilization"]),
            "operations": [self.operation(op) for op in operations],
        }

    @staticmethod
    def deed(op):
        """What an operation of a template must not have in common with one of the resource."""
        role = op.get("role")
        return op.get("name"), None if role in ("Started", "Slave", "Unpromoted") else role

    def operation(self, op):
        inner = {name: value for name, value, *_ in self.pairs([(op, None)], SETS["meta"] + SETS["parameters"])}
        said = [op.get(name, inner.get(name)) for name in ("interval", "timeout", "on-fail")]
        return [op.get("id"), op.get("name"), op.get("role"), *said, truth(op.get("enabled"))]

    def resources(self, element, parents=()):
        for child in element:
            if child.tag in KINDS:
                yield self.resource(child, list(parents))
                yield from self.resources(child, (child, *parents))

    def expressions(self, rule, depth=0):
        for e in map(self.real, rule):
            if e.tag == "rule":
                yield [depth, e.get("boolean-op", "and"), None, None, None, None, None]
                yield from self.expressions(e, depth + 1)
            elif e.tag in ("expression", "date_expression", "rsc_expression", "op_expression"):
                plain, date = e.tag == "expression", e.tag == "date_expression"
                yield [depth, None, e.get("attribute") if plain else None,
                       e.get("operation"), shown(e.get("attribute"), e.get("value"))[0] if plain else None,
                       e.get("start") if date else None, e.get("end") if date else None]

    def constraint(self, c):
        order = c.tag == "rsc_order"
        sets = [[s.get("id"), s.get("role"), s.get("action"), s.get("score"),
                 truth(s.get("sequential")), truth(s.get("require-all")),
                 [r.get("id") for r in s.findall("resource_ref")]] for s in map(self.real, c.findall("resource_set"))]
        rules = [[r.get("id"), r.get("role"), r.get("score"), r.get("score-attribute"), r.get("boolean-op", "and"),
                  list(self.expressions(r))] for r in map(self.real, c.findall("rule"))]
        role = c.get("first-action") if order else c.get("role", c.get("rsc-role"))
        score = c.get("kind", c.get("score")) if order else c.get("score")
        node, expires = c.get("node"), None
        if c.tag == "rsc_location" and len(rules) == 1:
            score, role = score or rules[0][2], role or rules[0][1]
            for e in rules[0][5]:
                if rules[0][4] != "and" or e[1] is not None:
                    break
                if e[2] == "#uname" and e[3] == "eq" and node is None:
                    node = e[4]
                if e[6] and e[3] in ("lt", "in_range"):
                    expires = e[6]
        words = [c.get("first" if order else "rsc"), c.get("rsc-pattern"), c.get("then" if order else "with-rsc"),
                 role, c.get("then-action" if order else "with-rsc-role"), node, score, c.get("ticket"),
                 c.get("loss-policy"), c.get("resource-discovery"), expires]
        return {"id": c.get("id"), "kind": CONSTRAINTS[c.tag], "symmetrical": truth(c.get("symmetrical")),
                "words": words, "sets": sets, "rules": rules}

    def tags(self):
        """What an id in a constraint can stand for: the resources with a template, and those with a tag."""
        tags = {}
        for e in (e for top in self.all("resources") for e in top.iter()):
            if e.tag == "template":
                tags.setdefault(e.get("id"), [])
            elif e.tag == "primitive" and e.get("template"):
                tags.setdefault(e.get("template"), []).append(e.get("id"))
        for reference, tag in ((r, t) for t in self.all("tags/tag") for r in t.findall("obj_ref")):
            tags.setdefault(tag.get("id"), []).append(reference.get("id"))
        return [list(tag) for tag in tags.items()]

    def facts(self):
        number = lambda name: int(self.root.get(name, "-1"))
        filled = lambda name: self.root.get(name) or None
        head = [self.root.get("crm_feature_set"), self.root.get("validate-with"), number("admin_epoch"),
                number("epoch"), number("num_updates"), filled("cib-last-written"), filled("update-user"),
                program(filled("update-user"), filled("update-client")), filled("update-origin")]
        owner = lambda path: [(e, None) for e in self.all(path)]
        return {
            "head": head, "properties": self.pairs(owner("crm_config"), ("cluster_property_set",)),
            "rsc_defaults": self.pairs(owner("rsc_defaults"), SETS["meta"]),
            "op_defaults": self.pairs(owner("op_defaults"), SETS["meta"]),
            "nodes": [[n.get("id"), n.get("uname"), n.get("type"), self.pairs([(n, None)], SETS["parameters"]),
                       self.pairs([(n, None)], SETS["utilization"])] for n in self.all("nodes/node")],
            "resources": [r for e in self.all("resources") for r in self.resources(e)],
            "constraints": [self.constraint(c) for c in self.all("constraints/*") if c.tag in CONSTRAINTS],
            "topology": [[v.get("id"), v.get("target"), v.get("target-pattern"), v.get("target-attribute"),
                          v.get("target-value"), int(v.get("index", "-1")), v.get("devices")]
                         for v in self.all("fencing-topology/fencing-level")],
            "tags": self.tags(),
        }


def expected(path):
    try:
        root = ET.parse(path).getroot()
    except ET.ParseError:
        return None
    return Reader(root).facts() if root.tag == "cib" else None


def differences(ours, theirs, place=""):
    """Places where two documents differ."""
    if isinstance(ours, dict) and isinstance(theirs, dict):
        for key in sorted(set(ours) | set(theirs)):
            yield from differences(ours.get(key), theirs.get(key), f"{place}/{key}")
    elif isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        for i, (a, b) in enumerate(zip(ours, theirs)):
            yield from differences(a, b, f"{place}[{i}]")
    elif ours != theirs:
        yield f"{place}: {ours!r} is not {theirs!r}"


def instant(words):
    """RFC 3339 of the time at which a CIB was written, which our own calls have in UTC; a file's has no zone."""
    return None if words is None else datetime.datetime.strptime(words, "%a %b %d %H:%M:%S %Y").strftime("%Y-%m-%dT%H:%M:%SZ")


def masked(root):
    """How many values of the configuration look like secrets, or are private. Alerts are not read at all."""
    private = Reader(root).private
    named = [(e.get("name", e.get("attribute")), e) for part in root.find("configuration") if part.tag != "alerts"
             for e in part.iter() if e.tag in ("nvpair", "expression")]
    return sum(e in private or shown(name, e.get("value"))[1] for name, e in named)


def configuration(facts, root):
    """What the JSON snapshot must say of a CIB."""
    names = ("feature_set", None, "admin_epoch", "epoch", "num_updates", "last_written_text", "user", "client", "origin")
    resources = facts["resources"]
    said = {name: value for name, value in zip(names, facts["head"]) if name}
    return {
        "state": "ok", "error": None, "masked": masked(root), **{key: None if value == -1 else value for key, value in said.items()},
        "constraints": len(facts["constraints"]), "fencing_levels": len(facts["topology"]),
        "fencing_devices": sum(r["kind"] == "primitive" and (r["agent"] or "").startswith("stonith:") for r in resources),
    }


def program_differences(path, facts):
    """Where `holter snapshot --format=json` differs in what it says of the CIB itself."""
    done = subprocess.run([PROGRAM, "snapshot", "--format=json", "--timeout=10m", f"--pacemaker=cib:{os.path.abspath(path)}",
                           "--corosync=off", "--haproxy=off"], stdout=subprocess.PIPE, stdin=subprocess.DEVNULL)
    cluster = json.loads(done.stdout)["clusters"][0]
    if cluster["sources"][0]["state"] != "ok":
        return  # crm_mon does not accept it
    said = dict(cluster["configuration"])
    written = said.pop("last_written")
    yield from differences(said, configuration(facts, ET.parse(path).getroot()), "/configuration")
    if written not in (None, instant(said["last_written_text"])):
        yield f"/configuration/last_written: {written!r}"
    where = {row["key"]: row["nodes"] for row in cluster["resources"]}
    vips = [(r["id"], value) for r in facts["resources"] if r["kind"] == "primitive" and VIP.fullmatch(r["agent"] or "")
            for name, value, *_ in r["parameters"] if name in ("ip", "ipv6addr")]
    yield from differences([[vip["id"], vip["address"]] for vip in cluster["vips"]], [list(vip) for vip in vips], "/vips")
    for vip in cluster["vips"]:
        on = where.get(vip["resource"], [])
        rest = [vip["node"], vip["frontends"], vip["instances"]]
        yield from differences(rest, [on[0] if len(on) == 1 else None, [], []], f"/vips/{vip['id']}")


def fixtures():
    found = glob.glob(os.path.join(SRCDIR, "tests/fixtures/cib/*.xml"))
    found += glob.glob(os.path.join(SRCDIR, "tests/fixtures/lab/*/cib*.xml"))
    found += glob.glob(os.path.join(SRCDIR, "tests/fixtures/configuration/*.xml"))
    return sorted(found) + [os.path.join(SRCDIR, "src/cli/demo/demo_cib.xml")]


def main():
    paths = sys.argv[1:] or fixtures()
    done = subprocess.run([DRIVER, *paths], stdout=subprocess.PIPE, check=True)
    have_crm_mon = shutil.which("crm_mon") is not None
    passed = failed = compared = 0
    for path, line in zip(paths, done.stdout.decode().splitlines(), strict=True):
        theirs = expected(path)
        found = list(differences(json.loads(line), theirs))
        if theirs is not None and have_crm_mon:
            found += program_differences(path, theirs)
        compared += theirs is not None
        for difference in found[:10]:
            print(f"{path}: {difference}")
        failed += bool(found)
        passed += not found
    if compared == 0:
        print("nothing was compared")
        failed += 1
    print(f"{passed} passed, {failed} failed, 0 skipped")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
