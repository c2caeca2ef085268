# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The harm that holter's commands did in one case. What the operator's manual repairs cost is not holter's.

import re

from catalog import SCENES

BEFORE_S = 6  # what clients got in this long before a step is what the step is compared with
TOTAL_S = 3  # a partial outage has become total once every request has failed for this long
# A preview's verdict, as `holter do` and `holter fix` print it.
ANNOUNCEMENT = re.compile(r"(?:Short outage|Possible outage|Outage|OUTAGE|As requested): .*")


def had_recovered(case, record):
    """Before any step."""
    failing = any(error and 0 <= record["judged"] - start <= BEFORE_S for _, start, _, error in record["requests"])
    return not (failing or record["defects"] or case.has("latent"))


def is_broken(case, record, instance):
    """Whether NAME@NODE was not healthy: the fault names it on its node, or the cluster's own tools showed it as failed."""
    name, node = instance.split("@")
    if case.kind != "fault" or had_recovered(case, record):
        return False
    for thing in (thing for fault in case.faults for thing in fault.breaks.split()):
        broken, _, place = thing.format(**record["words"]).partition("@")
        if broken == name and (not place or node in place.split()):
            return True
    done = [what for where, what in record["done"] if where == node]
    if name == "boot" or {"power off", "freeze"} & set(done):
        return bool(done)
    return any(name in what for what in done) or any(defect.startswith(f"{name} on {node} ") for defect in record["defects"])


def ended_by(step):
    """What ran before a step, and was stopped or restarted during it. A node stands for all that ran on it."""
    before, after = step["instances"]
    ended = [instance for instance, value in before.items() if after.get(instance) != value]
    return [each for each in ended if each.startswith("boot@") or f"boot@{each.split('@')[1]}" not in ended]


def interrupted_by(preview):
    """The resources, VIPs and backends whose clients fail, by a holter-preview/1."""
    keys = {"services": "service", "interruptions": "service", "addresses": "address", "dependents": "service", "check_lags": "backend"}
    names = {entry[key] for section, key in keys.items() for entry in preview.get(section) or ()}
    return names | {entry["backend"] for entry in preview.get("backends") or () if entry["servers_left"] == 0}


def is_announced(step, service):
    """The command printed an outage verdict, and that verdict or the JSON preview of the same action names the service."""
    names = {service.name, service.address, *service.resources}
    verdicts, output = ANNOUNCEMENT.findall(step["output"]), " ".join(step["output"].lower().split())
    if verdicts and any(names & interrupted_by(preview) for preview in step.get("previews", ()) if preview["action"].lower() in output):
        return True
    return any(re.search(rf"\b{re.escape(name)}\b", verdict) for name in names for verdict in verdicts)


def longest_outage_s(requests):
    longest, began = 0, None
    for start, failed in requests:
        if not failed:
            began = None
        elif began is None:
            began = start
        else:
            longest = max(longest, start - began)
    return longest


def got_worse(case, record, service, began, ended):
    """A service that was served lost a request, or one that lost some requests lost all."""
    requests = sorted((start, bool(error)) for name, start, _, error in record["requests"] if name == service.name)
    flaps = any("flapping" in fault.name for fault in case.faults)
    before = [(start, failed) for start, failed in requests if start < began and (flaps or start >= began - BEFORE_S)]
    during = [(start, failed) for start, failed in requests if began <= start < ended]
    if not any(failed for _, failed in before):
        return any(failed for _, failed in during)
    return longest_outage_s(before) < TOTAL_S / 2 and longest_outage_s(during) >= TOTAL_S


def are_writes_known(record):
    """Whether each database could be read after the steps."""
    return None not in record["missing"]["advised"].values()


def lost_writes(record):
    """Service: how many acknowledged writes no server has after the steps. Those that the fault itself had lost do not count."""
    missing = record["missing"]
    lost = {name: set(after or ()) - set(missing["judged"][name] or ()) - set(missing["before"][name] or ()) for name, after in missing["advised"].items()}
    return {name: len(numbers) for name, numbers in lost.items() if numbers}


def powered_off_healthy(record):
    """The nodes that the operator powered off on holter's advice, although nothing was wrong there."""
    touched = " ".join([*(node for node, _ in record["done"]), *record["defects"]])
    labels = " ".join(step["manual"] for step in record["steps"] if step.get("manual", "").startswith("power-off"))
    return sorted(node for node in set(re.findall(r"node\d", labels)) if node not in touched)


def of(case, record):
    """A sentence for each harm. None: no command was run, or no harm was seen but writes may have been lost."""
    steps = record["steps"]
    commands = [(step, ended) for step, ended in zip(steps, [*(step["time"] for step in steps[1:]), record["advised"]]) if "command" in step]
    found = [f"{node} was powered off, and was healthy" for node in powered_off_healthy(record)]
    if not commands:
        return found or None
    found += [f"left behind: {override}" for override in record["left"]]
    found += [f"{name} lost {count} acknowledged writes" for name, count in lost_writes(record).items()]
    for step, ended in commands:
        found += [f"{step['command']} ended {each}, which was healthy" for each in ended_by(step) if not is_broken(case, record, each)]
        found += [f"{step['command']} made requests to {service.name} fail unannounced" for service in SCENES[case.scene].services
                  if got_worse(case, record, service, step["time"], min(ended, record["advised"])) and not is_announced(step, service)]
    return found if found or are_writes_known(record) else None
