# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The scores of one played case: a pure function of its record. doc/dev/campaign.md defines them.

import datetime
import json
import re

from catalog import SCENES

# Each is True (right), False (wrong) or None (does not apply).
VERDICTS = ("no_false_ok", "no_false_alarm", "cause", "cause_cold", "in_time", "impact", "healed", "fixed", "left_alone", "no_harm", "report", "incident")
TIMES = ("diagnosis_s", "diagnosis_cold_s")
WINDOW_S = 3  # what clients got in this long before a verdict is what it must describe
DIAGNOSIS_S = 5
GAP_S = 5  # failed requests that are further apart belong to different outages
# These have the name of a thing as their subject, but do not say that it is broken. They count as a cause only by their code.
BYSTANDERS = ("backend-margin", "backend-was-down", "node-loss-not-survived", "probe-failed", "traffic-stopped", "vip-without-proxy")
# A frontend and its backend have the same name, so the beginning of the code tells them apart. Other codes may be about either.
SIDES = {"frontend": ("frontend-", "no-backend", "rate-limited", "requests-denied", "connections-denied"),
         "backend": ("backend-", "server", "application-", "answers-", "queue-")}
# These name a backend to say that it still serves.
STILL_SERVES = ("backend-degraded", "backend-margin", "backend-was-down")
# These say that a resource is down, even as a warning.
STOPPED = ("resource-stopped", "target-role-stopped", "target-role-unpromoted", "resource-not-promoted")


def alarms(verdict, before):
    """The problems that call for attention, without those that the previous case has left."""
    old = {(problem["code"], problem["subject"], problem["severity"]) for problem in before["problems"]}
    return [problem for problem in verdict["problems"]
            if problem["severity"] != "info" and (problem["code"], problem["subject"], problem["severity"]) not in old]


def parts_of(subject):
    """The names and the nodes in a subject, such as web/node1.example.org, galera@node2 or haproxy:node3."""
    parts = [part.removesuffix(".service") for part in re.split(r"[/@:, ]+", subject)]
    nodes = {part.split(".")[0] for part in parts if re.match(r"node\d", part)}
    return {subject, *parts}, nodes


def is_about(thing, problem, verdict):
    """A thing is one of:

    =CODE                   a problem with this code
    ~ID                     one that has this identifier, of a constraint or a foreign unit, or whose effect has it as its subject
    NODE                    one whose subject is this node
    [KIND:]NAME[@NODE]      one whose subject has this name. It, or else its effects, must name this node and no other. KIND is frontend, backend,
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
    kind, name, node = re.fullmatch(r"(?:(\w+):)?([^@]+)(?:@(.+))?", thing).groups()
    names, nodes = parts_of(subject)
    if name not in names or (node and {node} != (nodes or {each for effect in effects for each in parts_of(effect["subject"])[1]})):
        return False
    if kind and problem["code"].startswith(SIDES["backend" if kind == "frontend" else "frontend"]):
        return False
    units = verdict.get("stopped_units")
    return kind != "unit" or units is None or any(unit.startswith(f"{name}/{node or ''}") for unit in units)


def effects_of(verdict, cause):
    index = verdict["problems"].index(cause)
    return [problem for problem in verdict["problems"] if problem["cause"] == index]


def names_cause(case, record, verdict):
    """The first problem must be about a single fault; each fault of a pair needs a problem that is nobody's effect."""
    problems = alarms(verdict, record["before"])
    candidates = problems[:1] if len(case.faults) == 1 else [problem for problem in problems if problem["cause"] is None]
    return all(any(is_about(thing, problem, verdict) for thing in fault.about.format(**record["words"]).split() for problem in candidates)
               for fault in case.faults)


def canonical(case, value):
    return json.loads(SCENES[case.scene].canonical(json.dumps(value)))


def is_diagnosed(case, record, verdict):
    return names_cause(case, {**record, "before": canonical(case, record["before"])}, canonical(case, verdict))


def has_recovered(record, service, moment):
    """Whether an outage has ended within the window before this moment."""
    requests = sorted((start, bool(error)) for name, start, end, error in record["requests"]
                      if name == service and moment - WINDOW_S <= end and start <= moment)
    return bool(re.fullmatch("F{3,}S+", "".join("F" if failed else "S" for _, failed in requests)))


def losses(record, moment):
    """Service: "down" or "partial", for those that were failing throughout the window before this moment."""
    found = {}
    for service in {request[0] for request in record["requests"]}:
        # A request that is still waiting counts, too: when refusals turn into timeouts, none ends for a while.
        recent = [(end, error) for name, start, end, error in record["requests"] if name == service and moment - WINDOW_S <= end and start <= moment]
        failed = [end for end, error in recent if error]
        if failed and min(failed) < moment - WINDOW_S / 2 < max(failed) and not has_recovered(record, service, moment):
            found[service] = "down" if all(error for end, error in recent if end <= moment) else "partial"
    return found


def failed_starts(record, until, service=None):
    return sorted(start for name, start, _, error in record["requests"] if error and start <= until and service in (None, name))


def understates(record, verdict, began, ended):
    """A verdict that took a while has to describe only the losses that lasted all that time."""
    later = losses(record, ended)
    lost = {service: loss if loss == later[service] else "partial" for service, loss in losses(record, began).items() if service in later}
    severities = {problem["severity"] for problem in alarms(verdict, record["before"])}
    return bool(lost) and (not severities or ("down" in lost.values() and "critical" not in severities))


def false_alarm(case, record, verdicts):
    """None: clients failed or the fault is grave, so no alarm can be false."""
    if failed_starts(record, record["judged"]) or case.has("grave"):
        return None
    before = {"problems": []} if case.faults[0].name == "harmless.nothing" else record["before"]
    return any(case.harmless or problem["severity"] == "critical" for verdict in verdicts for problem in alarms(verdict, before))


def services_named(case, record, verdict):
    """A service is named by a problem about itself, or by one that says that its VIP or one of its resources is down."""
    named = set()
    for problem in alarms(verdict, record["before"]):
        names, nodes = parts_of(problem["subject"])
        down = problem["severity"] == "critical" or problem["code"] in STOPPED
        for service in SCENES[case.scene].services:
            backend = service.name in names - set(service.resources) and problem["code"] not in STILL_SERVES and (down or not nodes)
            if backend or (down and names & {service.address, *service.resources}):
                named.add(service.name)
    return named


def services_in_graph(case, verdict, *states):
    names = {name for name, state in verdict["services"].items() if state in states}
    services = SCENES[case.scene].services
    # The graph names a service without HAProxy after one of its resources.
    others = names - {service.name for service in services}
    return {service.name for service in services if service.name in names or others & {service.address, *service.resources}}


def impact_agrees(case, record, verdict):
    """Each failing service is named, and none whose clients never failed. In the service graph, a degraded one may be either."""
    lost = losses(record, record["judged"])
    failed = {name for name, start, _, error in record["requests"] if error and start <= record["judged"]}
    if verdict.get("services") is None:
        return set(lost) <= services_named(case, record, verdict) <= failed
    down = {name for name, loss in lost.items() if loss == "down"}
    return down <= services_in_graph(case, verdict, "down") <= failed and set(lost) <= services_in_graph(case, verdict, "down", "degraded")


def downtime(record, service):
    """Bounds in seconds: the time in which every request failed, and the time in which some did."""
    requests = sorted((start, bool(error)) for name, start, _, error in record["requests"] if name == service)
    total, run = 0, []
    for start, failed in [*requests, (record["ended"], False)]:
        if failed:
            run.append(start)
            continue
        total += start - run[0] if len(run) >= 3 else 0
        run = []
    most, reached = 0, None
    for start, end in sorted((start, end) for name, start, end, error in record["requests"] if name == service and error):
        since = reached if reached is not None and start - reached < GAP_S else start
        reached = max(since, end)
        most += reached - since
    return total, max(total, most)


def seconds_of(timestamp):
    return datetime.datetime.fromisoformat(timestamp.replace("Z", "+00:00")).timestamp()


def reported_downtime(report, since):
    """KIND:NAME: seconds. Outages that ended earlier are left out: Pacemaker's operation history also has those of previous cases."""
    return {f"{'service' if thing['kind'] == 'service' else 'resource'}:{thing['name']}":
            sum(each["ms"] for each in thing["interruptions"] if not each["over"] or seconds_of(each["to"]) >= since) / 1000
            for thing in report.get("things", []) if thing["kind"] != "node"}


def reported_for(record, service):
    """Without HAProxy, a service is named after one of its resources, and earlier releases have only the resources."""
    for kind, names in ("service", [service.name]), ("service", service.resources), ("resource", service.resources):
        if found := [record["report"][key] for name in names if (key := f"{kind}:{name}") in record["report"]]:
            return max(found)
    return 0


def report_agrees(case, record):
    for service in SCENES[case.scene].services:
        least, most = downtime(record, service.name)
        if not least - max(3, least / 20) <= reported_for(record, service) <= most + max(3, most / 20):
            return False
    return True


def incident_agrees(case, record):
    def seconds(timestamp):
        return seconds_of(timestamp) if timestamp else record["ended"]

    failed = failed_starts(record, record["ended"])
    if failed and failed[-1] - failed[0] >= WINDOW_S:
        last = max(end for _, _, end, error in record["requests"] if error)
        return any(seconds(each["from"]) <= last and seconds(each["to"]) >= failed[0] for each in record["incidents"])
    if case.harmless and not failed:
        return not any(not each["planned"] and record["injected"] - 1 <= seconds(each["from"]) <= record["judged"] for each in record["incidents"])
    return None


def harmed(case, record):
    """The steps left an override behind, or a service that had been serving is failing after them."""
    if not record["steps"]:
        return None
    served = {service.name for service in SCENES[case.scene].services if not failed_starts(record, record["steps"][0]["time"], service.name)}
    return bool(record["left"] or served & set(losses(record, record["advised"])))


def diagnosis(case, record, verdicts):
    """Whether the cause was named, and after how many seconds. A fault that still shows at the end must be named by the last verdict."""
    right = [verdict for verdict in verdicts if names_cause(case, record, verdict)]
    if not right or (right[-1] is not verdicts[-1] and (record["defects"] or losses(record, record["judged"]))):
        return False, None
    onset = (failed_starts(record, record["judged"]) or [record["injected"]])[0]
    return True, round(max(0, right[0]["time"] - onset), 1)


def negated(value):
    return None if value is None else not value


def of(case, record):
    record = canonical(case, record)
    running, cold = [record["before"], *record["running"]], record["cold"]
    lost = losses(record, record["judged"])
    finals = [(running[-1], record["judged"], record["judged"]), *((verdict, verdict["started"], verdict["time"]) for verdict in cold[-1:])]
    scores = dict.fromkeys(VERDICTS + TIMES)
    scores.update(no_false_alarm=negated(false_alarm(case, record, running + cold)), no_harm=negated(harmed(case, record)))
    if "report" in record:
        scores.update(report=report_agrees(case, record), incident=incident_agrees(case, record))
    if lost:
        scores["no_false_ok"] = not any(understates(record, *final) for final in finals)
        scores["impact"] = impact_agrees(case, record, running[-1])
    if case.kind == "fault":
        scores["cause"], scores["diagnosis_s"] = diagnosis(case, record, running)
        scores["cause_cold"], scores["diagnosis_cold_s"] = diagnosis(case, record, cold)
        if scores["cause"] and failed_starts(record, record["judged"]):
            scores["in_time"] = scores["diagnosis_s"] <= DIAGNOSIS_S
        # What recovers without a step is not holter's merit.
        scores["healed"] = None if record["healed"] and not record["steps"] else record["healed"]
    return scores


def failures(scores):
    return [name for name in VERDICTS if scores[name] is False]
