# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Whether the inspections that the operator ran work as printed, and whether each problem has a step.

import os
import re
import shlex

from advice import problems_judged
from causes import parts_of
from claims import affected_nodes

# No fault explains these.
MISTAKES = {"unknown host": r"Could not resolve host|Name or service not known|Host key verification failed",
            "command not found": r"command not found|^\S*sh: (\d+: )?\S+: not found|executable file .*not found",
            "usage error": r"^usage:|(unrecognized|invalid|illegal) option|unknown (shorthand )?flag|unknown command|Try .*--help|syntax error (near|:)|"
                           r"^\S*sh: .*syntax error",
            "no permission": r"^(?!\[ALERT).*(Permission denied|must be root)|insufficient permissions|a password is required"}
MISSING = r"No such file or directory|no such (container|object)|no container with name|could not be found|No files found for|" \
          r"is not running|container state improper"
# From a healthy node, these show another one or the whole cluster.
VANTAGE = re.compile(r"\b(crm_\w+|crmadmin|cibadmin|stonith_admin|corosync-\w+|patronictl|info replication|ping|nc|curl|openssl|identifier=haproxy)\b")


def matching_line(pattern: str, inspection: dict) -> str:
    """Only of a command that failed, and only from standard error: a log that it prints can have the same words."""
    lines = inspection["errors"].splitlines() if inspection["status"] != 0 else []
    return next((line for line in lines if re.search(pattern, line, re.IGNORECASE)), "")


def is_explained(record: dict, inspection: dict, line: str) -> bool:
    """Whether the fault has touched the file, container or unit that this line misses."""
    arguments = {word.rpartition("=")[2] for word in " ".join(shlex.split(inspection["command"])[2:]).split()}
    names = {os.path.basename(word) for word in re.findall(r"[\w/@.-]*\w", line) if "/" in word or {word, word.removesuffix(".service")} & arguments}
    touched = " ".join([*(what for _, what in record["done"]), *record["defects"]])
    return any(re.search(rf"(?<![\w-]){re.escape(name.removesuffix('.service'))}(?![\w-])", touched) for name in names - {"podman", "docker", "systemctl"})


def is_misdirected(case, record: dict, inspection: dict) -> bool:
    nodes, affected = parts_of(inspection["node"] or "")[1], affected_nodes(case, record)
    looks_elsewhere = VANTAGE.search(inspection["command"]) or any(node in inspection["command"] for node in affected)
    return case.kind == "fault" and bool(nodes and affected) and not nodes & affected and not looks_elsewhere


def objection(case, record: dict, inspection: dict) -> str:
    for kind, pattern in MISTAKES.items():
        if line := matching_line(pattern, inspection):
            return f"{kind} ({line})"
    if (line := matching_line(MISSING, inspection)) and not is_explained(record, inspection, line):
        return f"missing ({line})"
    return "wrong target" if is_misdirected(case, record, inspection) else ""


def wrong(case, record: dict):
    """A sentence for each. None: the inspections were not run, or there was no problem."""
    problems = [problem for problem in problems_judged(record) if "steps" in problem]
    if "inspections" not in record or not problems:
        return None
    found = {f"no step: {problem['code']}:{problem['subject']}" for problem in problems if not problem["steps"]}
    return sorted(found | {f"{why}: {each['command']}" for each in record["inspections"] if (why := objection(case, record, each))})
