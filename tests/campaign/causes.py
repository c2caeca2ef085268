# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Whether holter's problems locate a fault, and give its reason.

import json
import re

# These have the name of a thing as their subject, but do not say that it is broken. They count as a cause only by their code.
BYSTANDERS = ("backend-margin", "backend-was-down", "node-loss-not-survived", "probe-failed", "traffic-stopped", "vip-without-proxy")
# A frontend and its backend have the same name, so the beginning of the code tells them apart. Other codes may be about either.
SIDES = {"frontend": ("frontend-", "no-backend", "rate-limited", "requests-denied", "connections-denied"),
         "backend": ("backend-", "server", "application-", "answers-", "queue-", "database-", "replica-", "daemon-")}


def open_incidents(verdict):
    return [incident for incident in verdict.get("incidents", ()) if incident["phase"] != "over"]


def as_shown(verdict):
    """The problems in the order of their incidents, if this release has any."""
    order = [index for incident in open_incidents(verdict) for index in incident["problems"]]
    return [verdict["problems"][index] for index in dict.fromkeys([*order, *range(len(verdict["problems"]))])]


def alarms(verdict, before):
    """The problems that call for attention, without those that the previous case has left."""
    old = {(problem["code"], problem["subject"], problem["severity"]) for problem in before["problems"]}
    return [problem for problem in as_shown(verdict)
            if problem["severity"] != "info" and (problem["code"], problem["subject"], problem["severity"]) not in old]


def parts_of(subject):
    """The names and the nodes in a subject, such as web/node1.example.org, galera@node2 or haproxy:node3."""
    parts = [part.removesuffix(".service") for part in re.split(r"[/@:, ]+", subject)]
    nodes = {part.split(".")[0] for part in parts if re.match(r"node\d", part)}
    return {subject, *parts}, nodes


def nodes_named(problem, effects):
    """By the effects of a problem, and by its text without the HAProxys that saw it."""
    return [{node for effect in effects for node in parts_of(effect["subject"])[1]},
            set(re.findall(r"\bnode\d\b", problem.get("text", "").partition("; seen by HAProxy")[0]))]


def is_about(thing, problem, verdict):
    """A thing is one of:

    =CODE                   a problem with this code
    ~ID                     one that has this identifier, of a constraint or a foreign unit, or whose effect has it as its subject
    NODE                    one whose subject is this node
    ADDRESS                 one whose subject is this IPv6 address
    [KIND:]NAME[@NODE]      one whose subject has this name. It must single out this node. KIND is frontend, backend,
                            or unit: the service path must then have the units behind this backend as down."""
    effects = effects_of(verdict, problem)
    if thing.startswith("="):
        return problem["code"] == thing[1:]
    if thing.startswith("~"):
        return thing[1:] in json.dumps([problem, [effect["subject"] for effect in effects]])
    if problem["code"] in BYSTANDERS:
        return False
    subject = problem["subject"]
    if problem["code"].startswith("haproxy-") and re.fullmatch(r"node\d", subject):  # the name of an instance
        subject = f"haproxy:{subject}"
    if re.fullmatch(r"node\d", thing):
        return subject == thing
    if "::" in thing:
        return subject.partition("@")[0] == thing
    kind, name, node = re.fullmatch(r"(?:(\w+):)?([^@]+)(?:@(.+))?", thing).groups()
    names, nodes = parts_of(subject)
    if name not in names or (node and {node} not in ([nodes] if nodes else nodes_named(problem, effects))):
        return False
    if kind and problem["code"].startswith(SIDES["backend" if kind == "frontend" else "frontend"]):
        return False
    units = verdict.get("stopped_units")
    return kind != "unit" or units is None or any(unit.startswith(f"{name}/{node or ''}") for unit in units)


def effects_of(verdict, cause):
    index = verdict["problems"].index(cause)
    return [problem for problem in verdict["problems"] if problem["cause"] == index]


def offered(case, record, verdict):
    """What holter offers as the cause: its first problem. If two things are wrong, it is each problem that is nobody's effect."""
    problems = alarms(verdict, record["before"])
    if len(case.faults) > 1 or record["cut_off"]:
        return [problem for problem in problems if problem["cause"] is None]
    return problems[:1]


def locates(fault, record, problem, verdict):
    return any(is_about(thing, problem, verdict) for thing in fault.about.format(**record["words"]).split())


def statement_of(problem):
    """Without its steps: a list of things to check is no diagnosis."""
    change = problem.get("change") or {}
    return "\n".join(filter(None, (problem.get("text"), problem.get("evidence"), *map(change.get, ("name", "old", "new")))))


def says(pattern, record, problem):
    return re.search(pattern.format(**record["words"]), statement_of(problem), re.IGNORECASE) if pattern else None


def is_ok(tolerated: str, record: dict, verdict: dict) -> bool:
    """Apart from warnings that match this pattern."""
    deserved = [all(says(tolerated, record, each) for each in effects_of(verdict, problem) or [problem])
                for problem in alarms(verdict, {"problems": []}) if problem["cause"] is None]
    return verdict["state"] == "ok" or (verdict["state"] != "critical" and bool(deserved) and all(deserved))


def is_located(case, record, verdict):
    return all(any(locates(fault, record, problem, verdict) for problem in offered(case, record, verdict)) for fault in case.faults)


def has_reason(case, record, verdict):
    return all(any(locates(fault, record, problem, verdict) and says(fault.reason, record, problem) for problem in offered(case, record, verdict))
               for fault in case.faults)
