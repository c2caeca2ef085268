# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a build of holter promises to people and programs, as data. A promise is (kind, name): value, such as ("key", "refresh"): "r". Each release has its
promises in tests/released; tests/released/add writes them, and test_released.py holds today's build to them."""

import collections
import concurrent.futures
import contextlib
import csv
import http.client
import io
import itertools
import json
import os
import re
import shlex
import signal
import subprocess

from cli_case import DEADLINE, HOLTER, SOURCE, holter_argv, wait_until
from do_case import Do
from reader_case import APART

RELEASED = os.path.join(SOURCE, "tests", "released")
FIXTURES = os.path.join(SOURCE, "tests", "fixtures")
AT_ONCE = 4
JSON_TYPES = {type(None): "null", bool: "boolean", int: "number", float: "number", str: "string", list: "array", dict: "object"}
# Objects whose keys are names that people have given.
NAMED_BY_PEOPLE = ("labels", "attributes", "utilization")
# A local snapshot has these of whatever runs on this machine, so other lines of `asked` give their form.
OF_THIS_HOST = ("hosts", "inventory", "incidents")
# Where two releases differ in a field's value, the key that has the earlier one. doc/upgrade.md has the upgrade steps.
MOVED = {"place": "guest", "name": "aliases"}


def read_table(path):
    """The rows of a file with tabs between its fields; # begins a remark."""
    if not os.path.exists(path):
        return []
    with open(path, encoding="utf-8") as file:
        return [line.rstrip("\n").split("\t") for line in file if line.strip() and not line.startswith("#")]


@contextlib.contextmanager
def user():
    """Somebody with an empty state and a cluster of two nodes (do_case.Do)."""
    lab = Do()
    lab.setUp()
    try:
        lab.environment.update(HOME=f"{lab.lab}/home", XDG_RUNTIME_DIR=lab.lab, HAPROXY=f"unix:{lab.lab}/haproxy.sock", TZ="UTC")
        lab.balancer.more = "web,FRONTEND,0,OPEN,,0,\nside,FRONTEND,0,STOP,,0,\n"
        yield lab
    finally:
        lab.doCleanups()


def run(lab, *words, env=None, through=(), default_timeouts=False):
    """`default_timeouts` runs the words exactly as a script has them."""
    argv = [HOLTER, *words] if default_timeouts else holter_argv(*words)
    return subprocess.run([*through, *argv], capture_output=True, text=True, errors="replace", env={**lab.environment, **(env or {})},
                          cwd=FIXTURES, stdin=subprocess.DEVNULL, timeout=DEADLINE, check=False)


def alone():
    """Hides the daemons that other tests start and stop on this machine, if it allows that."""
    return APART if subprocess.run([*APART, "true"], capture_output=True, check=False).returncode == 0 else ()


def explain(done, wanted=0):
    """What is wrong with how a command ended, or ""."""
    return "" if done.returncode == wanted else f"exit status {done.returncode}: {' '.join((done.stderr or done.stdout).split())[:200]}"


# What is asked of the program, with the form of its answers


def listens_to_term(child):
    """Whether a process has a handler for SIGTERM, or has ended."""
    try:
        with open(f"/proc/{child.pid}/status", encoding="ascii", errors="replace") as status:
            return int(re.search(r"SigCgt:\s*(\w+)", status.read())[1], 16) >> (signal.SIGTERM - 1) & 1
    except (OSError, TypeError):
        return True


def run_until_term(lab, words):
    with subprocess.Popen([HOLTER, *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, cwd=FIXTURES,
                          env=lab.environment) as child:
        wait_until(lambda: child.poll() is not None or listens_to_term(child))
        child.terminate()
        out, err = child.communicate(timeout=DEADLINE)
    # As a shell has it where a signal ended it.
    return subprocess.CompletedProcess(words, child.returncode if child.returncode >= 0 else 128 - child.returncode, out, err)


def ask(line):
    """Runs a line of `asked`; returns how it ended."""
    with user() as lab:
        words = [re.sub(r"\$(LAB|HAPROXY)\b", lambda name: lab.environment[name[1]], word) for word in shlex.split(line)]
        if words[0] == "TERM":
            return run_until_term(lab, words[1:])
        more = dict(words.pop(0).split("=", 1) for _ in range(re.match(r"([A-Za-z_]+=\S* )*", line)[0].count(" ")))
        if "STATUS" in more:
            lab.put("bin/crm_mon", f"#!/bin/sh\nexec cat {FIXTURES}/{more['STATUS']}\n", 0o755)
        if "CIB_file" in more:
            more["PATH"] = os.environ["PATH"]
        if "NAMED" in more:
            words += lab.use_named_host(more["NAMED"])
        lab.balancer.state = more.get("SERVER", "UP")
        # Pacemaker's own tools can miss the default timeout on a busy host.
        return run(lab, *words, env=more, through=alone() if "CIB_file" in more and "doctor" in words else (),
                   default_timeouts="CIB_file" not in more)


def add_json(value, path, found):
    """Adds the types of each path of a JSON document."""
    found[path].add(JSON_TYPES[type(value)])
    if isinstance(value, list):
        for inner in value:
            add_json(inner, f"{path}[]", found)
    elif isinstance(value, dict):
        for key, inner in value.items():
            add_json(inner, f"{path}.{'*' if path.endswith(NAMED_BY_PEOPLE) else key}", found)


def add_metrics(text, found):
    """Adds the type and the labels of each metric."""
    for name, kind in re.findall(r"(?m)^# TYPE (\w+) (\w+)$", text):
        found[name].add(kind)
    for name, labels in re.findall(r"(?m)^(\w+)\{(.*)\} ", text):
        found[name].update(f"{label}=" for label in re.findall(r'(\w+)="(?:[^"\\]|\\.)*"', labels))


def forms(answers):
    """The form of what some lines printed: {(kind, name): value}."""
    documents, metrics, found = collections.defaultdict(set), collections.defaultdict(set), {}
    for line, text in answers:
        command = re.sub(r"^([A-Za-z_]+=\S* )*", "", line).split()[0]
        if "=json" in line or line.endswith(".json"):
            for document in [text] if text.startswith("{\n") else text.splitlines():
                value = json.loads(document)
                if command == "snapshot" and "--pacemaker=local" in line:
                    value["clusters"] = [{key: inner for key, inner in cluster.items() if key not in OF_THIS_HOST} for cluster in value["clusters"]]
                add_json(value, value.get("schema", command), documents)
        elif "=csv" in line:
            table = re.search(r"--table=(\w+)", line)
            found |= {("column", f"{command}{' ' + table[1] if table else ''}: {column}"): "" for column in next(csv.reader(io.StringIO(text)), [])}
        elif re.search("=(prometheus|openmetrics)|/metrics$", line):
            add_metrics(text, metrics)
        elif command == "check":
            found |= {("figure", name): "" for name in re.findall(r" '([^']+)'=", text)}
    found |= {("json", path): "|".join(sorted(types)) for path, types in documents.items()}
    return found | {("metric", name): " ".join(sorted(words)) for name, words in metrics.items()}


def ask_service(lines):
    """The status and the text of each page of a holter serve: {line: (status, text)}."""
    words = ["serve", "--listen=127.0.0.1:0", "--pacemaker=file:lab/why/crm_mon.xml", "--corosync=off", "--haproxy=lb=file:lab/why/haproxy.txt"]
    with user() as lab, subprocess.Popen([HOLTER, *words], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, cwd=FIXTURES,
                                         env=lab.environment) as service:
        port = re.search(r":(\d+)/", service.stdout.readline() or "holter serves nothing")

        def get(line):
            """None until the cluster has been read."""
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", int(port[1]), timeout=DEADLINE)) as connection:
                connection.request("GET", line.split()[1])
                answer = connection.getresponse()
                return None if answer.status == 503 else (answer.status, answer.read().decode())

        try:
            return {line: wait_until(lambda: get(line), line, service) for line in lines if port}
        finally:
            service.terminate()


def answers_of(lines):
    """How the program answers lines of `asked`: {line: (status, what it printed, what it complained of)}."""
    pages = [line for line in lines if line.startswith("GET ")]
    commands = [line for line in lines if line not in pages]
    with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        told = {line: (done.returncode, done.stdout, done.stderr) for line, done in zip(commands, pool.map(ask, commands))}
    return told | {line: (*answer, "") for line, answer in (ask_service(pages) if pages else {}).items()}


# The names by which scripts select rows


def rows_of(text, source):
    """The rows of a CSV, the label sets of a metric, or the objects of a JSON list."""
    if source == "csv":
        return list(csv.DictReader(io.StringIO(text)))
    if not text.startswith("{"):
        return [dict(re.findall(r'(\w+)="([^"]*)"', labels)) for labels in re.findall(rf"(?m)^{source}\{{(.*)\}} ", text)]
    document = json.loads(text)
    return document.get("clusters", [document])[0][source]


def spellings(row, key):
    """A field's value, and those that have moved from there to another key."""
    moved = row.get(MOVED.get(key)) or []
    return [row[key] or "-", *(moved.split() if isinstance(moved, str) else moved)]


def rows():
    """The identifying fields of each row that `selected` lists."""
    selected = read_table(os.path.join(RELEASED, "selected"))
    answers = answers_of(list({line for *_, line in selected}))
    return {("row", f"{name}: {' '.join(values)}"): "" for name, source, keys, line in selected for row in rows_of(answers[line][1], source)
            for values in itertools.product(*(spellings(row, key) for key in keys.split()))}


# Options


def settings(text):
    """What --print-config says: {"SECTION KEY": value}."""
    section, found = "", {}
    for line in text.splitlines():
        if begun := re.fullmatch(r'(\w+)(?: "(.*)")? \{', line):
            section = " ".join(word for word in begun.groups() if word) + " "
        elif line == "}":
            section = ""
        elif pair := re.fullmatch(r"\t?([a-z-]+) = (.+?)(?: # from: .*)?", line):
            found[section + pair[1]] = pair[2]
    return found


def use_option(lab, line):
    """What --print-config says that an option means, or what is wrong."""
    command, *words = shlex.split(line)
    option = next(word for word in reversed(words) if word.startswith("--")).lstrip("-").partition("=")[0]
    done = run(lab, command, *words, "--print-config")
    shown = settings(done.stdout)
    shown.pop("include", None)  # what the files say can be printed instead
    return explain(done) or shown.get(option) or shown.get(f"cluster local {option}", "accepted")


def use_options(lines):
    with user() as lab, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        return {("option", line): value for line, value in zip(lines, pool.map(lambda line: use_option(lab, line), lines))}


def use_setting(lab, line):
    """What --print-config says of the last key of a configuration file, or what is wrong."""
    path = f"{lab.lab}/{abs(hash(line))}.conf"
    with open(path, "w", encoding="utf-8") as file:
        file.write(line.replace("$LAB", lab.lab) + "\n")
    done = run(lab, "console", f"--config={path}", "--print-config")
    section = re.match(r'(\w+) (?:"(\w+)" )?\{', line)
    key = " ".join([*filter(None, section.groups() if section else ()), re.findall(r"([a-z-]+) = ", line)[-1]])
    return explain(done) or ("accepted" if key == "include" else settings(done.stdout.replace(lab.lab, "$LAB")).get(key, "accepted"))


def use_settings(lines):
    with user() as lab, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        lab.put("secret", "secret\n", 0o600)
        return {("setting", line): value for line, value in zip(lines, pool.map(lambda line: use_setting(lab, line), lines))}


def listed_commands(help_text):
    """The names in a help's lists of commands and jobs."""
    lists = re.findall(r"(?m)^(?:Commands|Jobs|Other commands).*:\n((?:.+\n)*)", help_text)
    return re.findall(r"(?m)^  ([a-z-]+)(?: |$)", "".join(lists))


def commands():
    """The commands, the operator commands and the jobs that the help names."""
    found = {}
    with user() as lab:
        for words in ([], ["do"], ["job"]):
            found |= {("command", " ".join([*words, name])): "" for name in listed_commands(run(lab, "help", *words).stdout)}
    return found


def default_keys():
    with user() as lab:
        shown = settings(run(lab, "console", "--print-config").stdout)
    return {("key", name.removeprefix("keys ")): value for name, value in shown.items() if name.startswith("keys ")}


# Names of problems and findings


def knows_problem(lab, code):
    healthy = "--pacemaker=file:lab/healthy/crm_mon.xml"
    return explain(run(lab, "check", "--ignore=source-stale", f"--warning={code}", f"--critical={code}", healthy)) or \
        explain(run(lab, "ack", f"{code}:nobody", "--for=2h", healthy)) or "known"


def knows_finding(lab, code):
    return explain(run(lab, "ack", f"{code}:nobody", "--reason=we know", "--pacemaker=file:lab/healthy/crm_mon.xml")) or "known"


def names(kind, codes):
    """Whether the program knows these names of problems or findings."""
    knows = {"problem": knows_problem, "finding": knows_finding}[kind]
    with user() as lab, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        return {(kind, code): told for code, told in zip(codes, pool.map(lambda code: knows(lab, code), codes))}


# The promises of releases


def releases():
    """The oldest first: their names begin with their dates."""
    return sorted(name for name in os.listdir(RELEASED) if name[0].isdigit())


def read(names):
    """What some releases promise; the newest has the last word."""
    return {(kind, name): (more or [""])[0] for release in names for kind, name, *more in read_table(os.path.join(RELEASED, release, "promises"))}


def write(release, found):
    """Writes what a release promises and no earlier one does."""
    before = read(name for name in releases() if name < release)
    # One run may not show all the types that a key has, which can depend on the machine.
    found = {name: "|".join(sorted({*value.split("|"), *before[name].split("|")})) if name[0] == "json" and name in before else value
             for name, value in found.items()}
    os.makedirs(os.path.join(RELEASED, release), exist_ok=True)
    with open(os.path.join(RELEASED, release, "promises"), "w", encoding="utf-8") as file:
        file.writelines("\t".join((*name, value)).rstrip("\t") + "\n" for name, value in sorted(found.items()) if before.get(name) != value)
