#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Holds the status that holter reads from a CIB against what crm_mon says of the same CIB.

usage: compare_status.py [--seed=N] [--count=N] [--verbose] [FILE|FOLDER]...

Of a FOLDER each NAME.xml is taken; where NAME.crm_mon is beside it, that is crm_mon's answer, else crm_mon is asked.
Without FILEs the CIBs of tests/fixtures are taken. --count more are made of them by chance (16 of the fixtures, else none):
nodes go and come, operations fail, and crm_simulate works out what follows. --seed makes the same ones again.

It prints how many documents agree in the states of nodes, and in the role and nodes of each instance; then what else
differs. holter may say that it is not sure, which is counted apart; what it says otherwise is wrong, and so is the exit
status then.
"""
import argparse
import calendar
import glob
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import time

SRCDIR = os.environ.get("HOLTER_SRCDIR") or os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")
BUILDDIR = os.environ.get("HOLTER_BUILDDIR") or os.path.join(SRCDIR, "build")
DRIVER = os.path.join(BUILDDIR, "tests/support/pacemaker_states")
SKIPPED = 77
FIELD = re.compile(r" (\w+)=('(?:[^']|'(?! \w+=|$))*'|\S+)")

# What a document is judged by. What crm_mon 2.1.5 does not print is not compared at all.
STATE = {
    "node": ("name", "type", "online", "standby", "standby_onfail", "maintenance", "pending", "unclean", "shutdown",
             "expected_up", "dc", "health", "container"),
    "resource": ("id", "kind", "role", "pending", "active", "nodes_running_on", "on", "parent"),
}
NOT_PRINTED = {"resource": ("description", "maintenance"), "summary": ("daemon_state",), "flags": ("fencing_unavailable",)}


def environment(cib=None):
    env = dict(os.environ, TZ="UTC", LC_ALL="C.UTF-8")
    if cib:
        env["CIB_file"] = cib
    return env


def crm_mon(cib, out):
    """Writes what crm_mon says of a CIB; False where it cannot read it."""
    command = ["crm_mon", "--one-shot", "--inactive", "--output-as=xml"]
    with open(out, "w") as file:
        done = subprocess.run(command, env=environment(cib), stdout=file, stderr=subprocess.DEVNULL, check=False)
    return done.returncode == 0 and "<nodes" in open(out).read()


def is_too_new(cib):
    """Whether a CIB says since when nodes are there, for which crm_mon before 2.1.7 takes them as lost."""
    said = subprocess.run(["crm_mon", "--version"], stdout=subprocess.PIPE, check=False).stdout.decode()
    version = tuple(int(n) for n in re.findall(r"\d+", said)[:3])
    return version < (2, 1, 7) and re.search(r' in_ccm="\d\d', open(cib, errors="replace").read()) is not None


def moment(document):
    """The second for which a document of crm_mon holds."""
    text = re.search(r'<last_update time="([^"]*)"', open(document).read())
    return calendar.timegm(time.strptime(text.group(1), "%a %b %d %H:%M:%S %Y")) if text else None


def states(path, now=None):
    """What holter makes of a file: a list of (kind, {field: value})."""
    command = [DRIVER] + ([f"--now={now}"] if now else []) + [path]
    done = subprocess.run(command, env=environment(), stdout=subprocess.PIPE, check=False)
    rows = []
    for line in done.stdout.decode(errors="replace").split("\n")[1:]:
        head, _, rest = line.partition(":")
        kind = re.sub(r" \d+$", "", head).strip()
        fields = {}
        for name, value in FIELD.findall(rest):
            fields[name] = fields.get(name, "") + value
        if kind in ("error", "verdict"):
            fields = {"text": rest}
        rows.append((kind, fields))
    return rows


def only(rows, kind, names=None):
    found = []
    for row_kind, fields in rows:
        if row_kind == kind:
            left_out = NOT_PRINTED.get(kind, ())
            found.append({n: v for n, v in fields.items() if (n in names if names else n not in left_out)})
    return found


def is_unsure(fields):
    """A node or a primitive whose state holter does not say."""
    return fields.get("online") == "-1" or (fields.get("kind") == "0" and fields.get("active") == "-1")


def named_parents(rows):
    """The resources, each with the id of what is around it in place of its number."""
    all_of_them = [dict(fields) for kind, fields in rows if kind == "resource"]
    ids = [fields["id"] for fields in all_of_them]
    for fields in all_of_them:
        fields["parent"] = ids[int(fields["parent"])] if fields["parent"] != "-1" else ""
    return all_of_them


def without_what_is_left_out(ours, theirs):
    """Our resources without the groups and clones that crm_mon before 2.1.10 and 3.0.1 leaves out, because a member is not
    managed, and on a node that is offline."""
    mine, other, kept = named_parents(ours), named_parents(theirs), []
    at = 0
    while at < len(mine):
        end = at + 1
        while end < len(mine) and int(mine[end]["depth"]) > int(mine[at]["depth"]):
            end += 1
        same = len(kept) < len(other) and all(mine[at][n] == other[len(kept)][n] for n in ("id", "kind", "depth"))
        if same or not any(r["kind"] == "0" and r["managed"] != "1" and r["active"] != "0" for r in mine[at + 1:end]):
            end = at + 1
            kept.append(mine[at])
        at = end
    if len(kept) < len(mine):
        for fields in kept + other:
            del fields["instance"]
    return [[(kind, fields) for kind, fields in rows if kind != "resource"] + [("resource", fields) for fields in found]
            for rows, found in ((ours, kept), (theirs, other))]


def compare(ours, theirs):
    """The kinds that differ, and how: {kind: [text]}; "unsure" where holter does not say."""
    found = {}
    ours, theirs = without_what_is_left_out(ours, theirs)
    for kind, names in STATE.items():
        mine, other = only(ours, kind, names), only(theirs, kind, names)
        if any(is_unsure(fields) for fields in mine):
            found["unsure"] = [kind]
            mine, other = zip(*[(a, b) for a, b in zip(mine, other) if not is_unsure(a)] or [((), ())])
        if list(mine) != list(other):
            found[f"state of {kind}s"] = difference(mine, other)
    for kind in ("summary", "node", "attribute", "resource", "history", "operation", "failure", "ticket", "ban", "flags"):
        mine, other = only(ours, kind), only(theirs, kind)
        if kind in ("ticket", "ban"):  # a hash table's order
            mine, other = sorted(mine, key=str), sorted(other, key=str)
        if kind == "ban":  # where a rule has "or", crm_mon also lists nodes that are only offline
            other = [fields for fields in other if fields in mine or fields["score"] != "-1000000"]
        if mine != other and "unsure" not in found:
            found[kind] = difference(mine, other)
    return found


def difference(mine, other):
    lines = []
    for a, b in list(zip(mine, other)):
        names = [n for n in {**a, **b} if a.get(n) != b.get(n)]
        if names:
            who = a.get("name") or a.get("id") or a.get("resource") or ""
            lines.append(f"{who}: " + ", ".join(f"{n} {a.get(n)} (crm_mon {b.get(n)})" for n in names))
    if len(mine) != len(other):
        lines.append(f"{len(mine)} (crm_mon {len(other)})")
    return lines


def changed(cib, chance, out):
    """A CIB after something has happened to it, by chance. False where crm_simulate cannot."""
    text = open(cib, errors="replace").read()
    nodes = re.findall(r'<node [^>]*uname="([^"]+)"', text)
    resources = re.findall(r'<lrm_resource [^>]*id="([^"]+)"', text)
    if not nodes:
        return False
    command = ["crm_simulate", f"--xml-file={cib}", f"--save-output={out}"]
    for _ in range(chance.randint(1, 4)):
        node = chance.choice(nodes)
        what = chance.randrange(6)
        if what < 3 or not resources:
            command.append(("--node-up=", "--node-down=", "--node-fail=")[what % 3] + node)
        else:
            task, interval = chance.choice((("monitor", 10000), ("start", 0), ("stop", 0), ("monitor", 0), ("promote", 0),
                                            ("demote", 0)))
            rc = chance.choice((0, 1, 2, 5, 7, 8, 9))
            command.append(f"--op-inject={chance.choice(resources)}_{task}_{interval}@{node}={rc}")
    if chance.random() < 0.5:
        command.append("--simulate")
    done = subprocess.run(command, env=environment(), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)
    return done.returncode == 0 and os.path.exists(out)


def fixtures():
    folder = os.path.join(SRCDIR, "tests", "fixtures")
    names = ("cib/*.xml", "configuration/*.xml", "lab/*/cib*.xml", "status/*.xml")
    return sorted(path for name in names for path in glob.glob(os.path.join(folder, name)))


def files_of(names):
    for name in names:
        yield from sorted(glob.glob(os.path.join(name, "*.xml"))) if os.path.isdir(name) else [name]


def compare_file(cib, work):
    """What differs in one CIB; None where crm_mon cannot read it, or not as it is."""
    if is_too_new(cib):
        return None
    answer = os.path.splitext(cib)[0] + ".crm_mon"
    if not os.path.exists(answer):
        answer = os.path.join(work, "answer.xml")
        if not crm_mon(cib, answer):
            return None
    now = moment(answer)
    return None if now is None else compare(states(cib, now), states(answer))


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int)
    parser.add_argument("--verbose", action="store_true")
    parser.add_argument("files", nargs="*")
    args = parser.parse_args()
    if not shutil.which("crm_mon") or not shutil.which("crm_simulate"):
        print("SKIP: crm_mon and crm_simulate are not installed")
        return SKIPPED

    found, counted, wrong, unsure = {}, 0, 0, 0
    chance = random.Random(args.seed)
    with tempfile.TemporaryDirectory() as work:
        names = list(files_of(args.files)) or fixtures()
        made = []
        for i in range(args.count if args.count is not None else 0 if args.files else 16):
            out = os.path.join(work, f"chance-{args.seed}-{i}.xml")
            if changed(chance.choice(names), chance, out):
                made.append(out)
        names += made
        for cib in names:
            differences = compare_file(cib, work)
            if differences is None:
                continue
            counted += 1
            unsure += "unsure" in differences
            wrong += any(kind.startswith("state of") for kind in differences)
            for kind, lines in differences.items():
                found.setdefault(kind, []).append(os.path.basename(cib))
                if args.verbose:
                    print(f"{os.path.basename(cib)}: {kind}", *lines[:12], sep="\n    ")
    print(f"{counted - wrong - unsure} of {counted} agree, {unsure} not sure, {wrong} wrong")
    for kind, files in found.items():
        print(f"  {kind}: {len(files)} differ: {' '.join(files[:12])}")
    return 1 if wrong or not counted else 0


if __name__ == "__main__":
    sys.exit(main())
