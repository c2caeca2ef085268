#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Compares the whole JSON snapshot with independent readers: python's xml and csv modules.

usage: compare_json.py [FILE]...     FILEs are what crm_mon prints in XML, HAProxy's statistics, or corosync's words

Without FILEs those of tests/fixtures are taken. For each document the readers (tests/readers) say what the cluster
must look like, every key of it, by the words of doc/formats/holter-snapshot-1.md; so a key that no reader knows is a
difference, and so is one that the documentation does not name.
"""
import glob
import json
import os
import re
import subprocess
import sys
import tempfile

SRCDIR = os.environ.get("HOLTER_SRCDIR") or os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")
BUILDDIR = os.environ.get("HOLTER_BUILDDIR") or os.path.join(SRCDIR, "build")
HOLTER = os.path.join(BUILDDIR, "holter")
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(SRCDIR, "tests"))
from readers import corosync, haproxy, pacemaker  # noqa: E402

SEVERITIES = ["ok", "info", "unknown", "warning", "critical"]
# What is not read from a document, by those who look at it.
FRAME = {"name", "state", "demo", "labels", "sources", "problems", "incidents", "transition", "rules_skipped", "users", "path", "applications"}
# These are not listed as skipped where only HAProxy is monitored.
PACEMAKER_RULES = {"node-pending-long", "resource-looping", "views-differ", "operation-pending-long", "node-loss-not-survived"}
AT_ONCE = 40  # clusters in one run


def differences(expected, found, where=""):
    """Lines that say where two documents differ."""
    if isinstance(expected, dict) and isinstance(found, dict):
        for key in list(expected) + [key for key in found if key not in expected]:
            if key not in found:
                yield f"{where}.{key} is missing, expected {expected[key]!r}"
            elif key not in expected:
                yield f"{where}.{key} is {found[key]!r}, and no reader knows of it"
            else:
                yield from differences(expected[key], found[key], f"{where}.{key}")
    elif isinstance(expected, list) and isinstance(found, list) and len(expected) == len(found):
        for number, (one, other) in enumerate(zip(expected, found)):
            yield from differences(one, other, f"{where}[{number}]")
    elif type(expected) is not type(found) or expected != found:
        yield f"{where} is {found!r}, expected {expected!r}"


def rules():
    """The codes that a problem can have: those of one reading, and those that need what was before."""
    with open(os.path.join(SRCDIR, "src/diagnosis/rules/list.h"), encoding="utf-8") as text:
        parts = text.read().split("#define PROBLEM_HISTORY_RULES")
    return [[code.lower().replace("_", "-") for code in re.findall(r"X\(\w+, PROBLEM_(\w+)", part)] for part in parts]


def check_frame(cluster, name, section, good, unjudged):
    """What stands around the facts: name, verdict, sources, problems. Some rules may have nothing to judge by."""
    yield from differences(name, cluster["name"], ".name")
    yield from differences(False, cluster["demo"], ".demo")
    yield from differences({}, cluster["labels"], ".labels")
    problems, (codes, skipped) = cluster["problems"], rules()
    skipped = [code for code in codes if code in unjudged] + skipped
    if section == haproxy.SECTION and good:
        skipped = [code for code in skipped if code not in PACEMAKER_RULES]
    yield from differences(skipped, cluster["rules_skipped"], ".rules_skipped")
    worst = max((problem["severity"] for problem in problems), key=SEVERITIES.index, default="ok")
    # A backend that no server serves sets the floor, however mild its problems are.
    down = {hop["name"] for hop in cluster["path"] or () if (hop["kind"], hop["state"], hop["probable"]) == ("service", "down", False)}
    if any(problem["code"] == "backend-degraded" and problem["subject"] in down for problem in problems):
        worst = "critical"
    if good:
        yield from differences("ok" if worst == "info" else worst, cluster["state"], ".state")
    for number, problem in enumerate(problems):
        where = f".problems[{number}]"
        keys = {"severity", "code", "subject", "text", "since", "evidence", "command", "cause", "acknowledged",
                "otherwise", "otherwise_command", "steps", "change", "reason"}
        yield from differences(sorted(keys), sorted(problem), where)
        if problem["code"] not in codes or problem["severity"] not in SEVERITIES[1:] or not problem["text"]:
            yield f"{where} is {problem!r}"
        if problem["cause"] is not None and not 0 <= problem["cause"] < number:
            yield f"{where}.cause is {problem['cause']}, which stands behind it"
    # One line can tell several that nothing explains.
    for severity, lines in cluster["counts"]["problems"].items():
        causes = sum(problem["severity"] == severity and problem["cause"] is None for problem in problems)
        if not min(causes, 1) <= lines <= causes:
            yield f".counts.problems.{severity} is {lines}, and {causes} problems are no effects"
    for source in cluster["sources"]:
        where = f".sources {source['name']}"
        keys = {"name", "kind", "host", "state", "age_ms", "took_ms", "error", "notes"}
        yield from differences(sorted(keys), sorted(source), where)
        ours = source["name"].startswith(section)
        # A document that says when it was made is old news after a quarter of an hour.
        read = "stale" if (source["age_ms"] or 0) > 900_000 else "ok"
        yield from differences(("file" if ours else "off", None, (read if good else "failed") if ours else "off"),
                               (source["kind"], source["host"], source["state"]), where)
        if bool(source["error"]) != (ours and not good) or ours and good and source["took_ms"] is None:
            yield f"{where} is {source!r}"


def check_documented(cluster, words, where=""):
    """Keys that the schema's page does not name. What stands in attributes is the cluster's own."""
    if isinstance(cluster, list):
        for each in cluster:
            yield from check_documented(each, words, where)
    elif isinstance(cluster, dict):
        for key, value in cluster.items():
            if key not in words and not key.endswith("_text"):
                yield f"{where}.{key} is not in doc/formats/holter-snapshot-1.md"
            if key != "attributes":
                yield from check_documented(value, words, f"{where}.{key}")


def snapshots(option, paths):
    """What the program makes of each document, a cluster each."""
    with tempfile.TemporaryDirectory() as folder:
        config = os.path.join(folder, "holter.conf")
        with open(config, "w", encoding="utf-8") as out:
            for number, path in enumerate(paths):
                out.write(f'cluster "c{number}" {{ {option.format(os.path.abspath(path))} }}\n')
        # What an earlier run has counted belongs to other documents.
        done = subprocess.run([HOLTER, "snapshot", "--format=json", "--timeout=10m", f"--config={config}"], capture_output=True, text=True,
                              stdin=subprocess.DEVNULL, check=False, env=dict(os.environ, XDG_STATE_HOME=folder))
    assert done.stdout, done.stderr
    return json.loads(done.stdout)["clusters"]


def compare(reader, paths, words):
    """The number of documents that differ. A reader gives None for a document that must be refused."""
    failed = refused = 0
    for start in range(0, len(paths), AT_ONCE):
        some = paths[start:start + AT_ONCE]
        for number, (path, cluster) in enumerate(zip(some, snapshots(reader.OPTION, some))):
            expected = reader.expected(path)
            good = expected is not None
            refused += not good
            facts = {key: value for key, value in cluster.items() if key not in FRAME}
            # Worked out, not read.
            facts["not_checked"] = [part for part in facts["not_checked"] if part not in ("standbys", "database-writes", "denials")]
            facts["services"] = [{key: value for key, value in each.items() if key not in ("purpose", "standbys")} for each in facts["services"]]
            facts["nodes"] = [{key: value for key, value in node.items() if key not in ("fencing", "aliases")} for node in facts["nodes"]]
            facts["counts"] = {key: value for key, value in facts["counts"].items() if key != "problems"}
            # Only a CIB tells since when a node has been joining.
            unjudged = {"node-pending-long"} | (reader.unjudged(path) if good else set())
            lines = [*check_frame(cluster, f"c{number}", reader.SECTION, good, unjudged),
                     *check_documented(cluster, words)]
            if good:
                lines += [*reader.settle(expected, facts), *differences(expected, facts)]
            for line in lines:
                print(f"FAIL: {path}: {line}")
            failed += bool(lines)
    print(f"{reader.SECTION}: {len(paths)} documents, {refused} to be refused, {failed} with differences")
    return failed


def reader_of(path):
    """Who reads a document, by its name."""
    if path.endswith(".xml"):
        return pacemaker
    return corosync if "corosync" in path else haproxy


def fixtures():
    folder = os.path.join(SRCDIR, "tests/fixtures")
    found = glob.glob(f"{folder}/pacemaker/**/*.xml", recursive=True) + glob.glob(f"{folder}/haproxy/*.csv")
    for name in ("crm_mon*.xml", "haproxy.txt", "corosync.txt"):
        found += glob.glob(f"{folder}/lab/*/{name}")
    # What one tool printed alone, and what is written in the style of old versions, is test_corosync's.
    told = [path for path in glob.glob(f"{folder}/corosync/*") if not re.search(r"tool|/old-", path)]
    return found + told


def main():
    paths = sorted(sys.argv[1:] or fixtures())
    with open(os.path.join(SRCDIR, "doc/formats/holter-snapshot-1.md"), encoding="utf-8") as text:
        words = set(re.findall(r"[a-z0-9_]+", text.read()))
    failed = sum(compare(reader, [path for path in paths if reader_of(path) is reader], words)
                 for reader in (pacemaker, haproxy, corosync))
    print(f"{len(paths) - failed} passed, {failed} failed, 0 skipped")
    return 1 if failed or not paths else 0


if __name__ == "__main__":
    sys.exit(main())
