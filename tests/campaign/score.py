# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The scores of one played case: a pure function of its record. doc/dev/campaign.md defines them.

import ipaddress
import json
import re

import claims
import first_step
import harm
import inspections
import spot
import timeline
from agreement import differences, is_within, seconds_of
from catalog import SCENES
from causes import alarms, effects_of, has_reason, is_located, is_ok, locates, open_incidents, parts_of, says
from stage import OVERRIDE

# Each is True (right), False (wrong) or None (does not apply).
VERDICTS = ("no_false_ok", "no_false_alarm", "no_false_notification", "ok_at_rest", "left_alone", "located", "located_cold", "in_time", "reason",
            "no_wrong_claim", "steps_work", "impact", "fixed", "healed", "repaired", "no_harm", "report", "incident", "agree", *timeline.SCORES,
            *spot.SCORES, *first_step.SCORES)
DIAGNOSIS = ("located", "located_cold", "reason", "no_wrong_claim", "steps_work")  # these need no operator
TIMES = ("diagnosis_s", "diagnosis_cold_s", "explained_s")
WINDOW_S = 3  # what clients got in this long before a verdict is what it must describe
DIAGNOSIS_S = 5
LINGER_S = 15  # a problem may stay critical for this long after the last failed request
GAP_S = 5  # failed requests that are further apart belong to different outages
IPV6 = re.compile(r"(?<![\w\\])[\da-f]+(::?[\da-f]+){2,}\b", re.IGNORECASE)
# These name a backend to say that it still serves.
STILL_SERVES = ("backend-degraded", "backend-margin", "backend-was-down")
# These say that a resource is down, even as a warning.
STOPPED = ("resource-stopped", "target-role-stopped", "target-role-unpromoted", "resource-not-promoted")


def compressed(match):
    try:
        return str(ipaddress.IPv6Address(match[0]))
    except ValueError:
        return match[0]


def canonical(case, value):
    """A record or a part of it, with the node names and the spelling of IPv6 addresses that the expected answers use."""
    return json.loads(IPV6.sub(compressed, SCENES[case.scene].canonical(json.dumps(value))))


def is_diagnosed(case, record, verdict):
    return has_reason(case, {**record, "before": canonical(case, record["before"])}, canonical(case, verdict))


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


def is_related(case, record, verdict, problem, lost):
    """Whether the problem, its cause or an effect of that cause is about the fault or a failing service."""
    root = problem if problem["cause"] is None else verdict["problems"][problem["cause"]]
    family = [root, *effects_of(verdict, root)]
    names = {name for service in SCENES[case.scene].services if service.name in lost for name in (service.name, service.address, *service.resources)}
    return any(names & parts_of(each["subject"])[0] or any(locates(fault, record, each, verdict) for fault in case.faults) for each in family)


def understates(case, record, verdict, began, ended):
    """A verdict that took a while has to describe only the losses that lasted all that time."""
    later = losses(record, ended)
    lost = {service: loss if loss == later[service] else "partial" for service, loss in losses(record, began).items() if service in later}
    is_total = "down" in lost.values()
    in_graph = verdict.get("services") and services_in_graph(case, verdict, *(["down"] if is_total else ["down", "degraded"])) & set(lost)
    severities = {problem["severity"] for problem in alarms(verdict, record["before"]) if in_graph or is_related(case, record, verdict, problem, lost)}
    return bool(lost) and (not severities or (is_total and "critical" not in severities))


def services_named(case, problems):
    """A service is named by a problem about itself, or by one that says that its VIP or one of its resources is down."""
    named = set()
    for problem in problems:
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
        return set(lost) <= services_named(case, alarms(verdict, record["before"])) <= failed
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


def reported_for(record, service):
    """Without HAProxy, a service is named after one of its resources, and earlier releases have only the resources."""
    for kind, names in ("service", [service.name]), ("service", service.resources), ("resource", service.resources):
        if found := [record["report"][key] for name in names if (key := f"{kind}:{name}") in record["report"]]:
            return max(found)
    return 0


def report_agrees(case, record):
    return all(is_within(reported_for(record, service), *downtime(record, service.name)) for service in SCENES[case.scene].services)


def incident_agrees(case, record):
    def seconds(timestamp):
        return seconds_of(timestamp) if timestamp else record["ended"]

    failed = failed_starts(record, record["advised"])  # later ones are from the reset
    if failed and failed[-1] - failed[0] >= WINDOW_S:
        last = max(end for _, _, end, error in record["requests"] if error)
        return any(seconds(each["from"]) <= last and seconds(each["to"]) >= failed[0] for each in record["incidents"])
    if case.harmless and not failed:
        return not any(not each["planned"] and record["injected"] - 1 <= seconds(each["from"]) <= record["judged"] for each in record["incidents"])
    return None


def failing_seconds(record, service=None):
    """Those in which an alarm is deserved, because the clients of this or any service failed."""
    # In a Sentinel failover, the old master acknowledges writes that are then lost, well before any request fails.
    lead_s = WINDOW_S if record["missing"]["judged"] == record["missing"]["before"] else LINGER_S
    return {second for name, start, end, error in record["requests"] if error and service in (None, name)
            for second in range(int(start) - lead_s, int(end) + LINGER_S + 1)}


def alarms_raised(case, record, verdict):
    """(service, what) for each claim that only failing clients justify. The service is None if any clients do."""
    before = {"problems": []} if case.kind == "healthy" or case.faults[0].name == "harmless.nothing" else record["before"]
    problems = [problem for problem in alarms(verdict, before) if case.harmless or problem["severity"] == "critical"]
    # An incident can outlive its problems.
    problems += [{**each["cause"], "severity": "critical"} for each in open_incidents(verdict) if each["severity"] == "critical" and not each["problems"]]
    down = services_named(case, problems) if verdict.get("services") is None else services_in_graph(case, verdict, "down")
    raised = [(service, f"{service} is down") for service in down]
    return raised if case.has("grave") else raised + [(None, f"{each['severity']} {each['code']}:{each['subject']}") for each in problems]


def false_alarms(case, record):
    """A running holter's verdict holds until the next one. A cold one's must have been true at some time while it ran."""
    excused = {name: failing_seconds(record, name) for name in (None, *(service.name for service in SCENES[case.scene].services))}
    running = [record["before"], *record["running"]]
    ends = [*(verdict["time"] for verdict in running[1:]), record["judged"]]
    periods = [(verdict, verdict["time"], end, all) for verdict, end in zip(running, ends)]
    periods += [(verdict, verdict["started"], verdict["time"], any) for verdict in record["cold"]]
    return sorted({what for verdict, start, end, holds in periods for service, what in alarms_raised(case, record, verdict)
                   if not holds(second in excused[service] for second in range(int(start), int(max(start, end)) + 1))})


def restarting_nodes(record, moment):
    """Those on which routine work was restarting something at this moment, or had just done so."""
    found = set()
    for operation in record["operations"]:
        before, after = operation["instances"]
        if operation["from"] <= moment <= operation["to"] + timeline.NOTIFY_S:
            found |= {name.rpartition("@")[2] for name in before if before[name] != after.get(name)}
    return found


def false_notifications(case, record):
    """Nobody has told holter of the work, so a member that is really down deserves a warning."""
    def is_deserved(message):
        moment = seconds_of(message["time"])
        named = set(re.findall(r"\bnode\d\b", f"{message['subject']} {message['text'].partition('; seen by HAProxy')[0]}"))
        # A message has no effects, so only its step names the server that a backend has lost.
        whole = {"text": f"{message['text']} {message.get('next')}"}
        is_down = named & restarting_nodes(record, moment) or says(SCENES[case.scene].tolerated, record, whole)
        return int(moment) in excused or (message["severity"] != "critical" and is_down)

    excused = failing_seconds(record)
    return [message for message in record["notifications"] if message["what"] != "end" and not is_deserved(message)]


def is_ok_at_rest(case, record):
    running = [record["before"], *record["running"]]
    at_rest = [[verdict for verdict in running if verdict["time"] <= moment][-1] for moment in record["rests"]]
    return all(is_ok(SCENES[case.scene].tolerated, record, verdict) for verdict in at_rest + record["cold"])


def is_left_alone(record):
    """By holter's audit log, and by what runs and what is overridden."""
    fix = record["fix"]
    overrides = {defect for defect in record["defects"] if defect.startswith(OVERRIDE)}
    return not fix["acted"] and fix["instances"][0] == fix["instances"][1] and overrides <= set(fix["overrides"])


def healing(case, record):
    """What recovers without a step, or before the first one, is not holter's merit. Nor is a manual repair if holter did not say what was wrong."""
    steps = [step for step in record["steps"] if step["time"] <= record["advised"]]
    if record["healed"] is None or (record["healed"] and (not steps or harm.had_recovered(case, record))):
        return {}
    manual = [step for step in steps if "manual" in step]
    whole = record["healed"] and not harm.lost_writes(record)
    if whole and not harm.are_writes_known(record):
        return {}
    scores = {"healed": whole and not manual}
    if "fix" in record:
        scores["fixed"] = whole and all(step.get("unattended", False) for step in steps)
    if not scores["healed"]:
        scores["repaired"] = whole and all(any(says(fault.reason, record, step["problem"]) for fault in case.faults) for step in manual)
    return scores


def diagnosis(case, record, verdicts):
    """Whether the fault was located, and after how many seconds. A fault that still shows at the end must be named by the last verdict."""
    right = [verdict for verdict in verdicts if is_located(case, record, verdict)]
    if not right or (right[-1] is not verdicts[-1] and (record["defects"] or losses(record, record["judged"]))):
        return False, None
    onset = (failed_starts(record, record["judged"]) or [record["injected"]])[0]
    return True, round(max(0, right[0]["time"] - onset), 1)


def negated(value):
    return None if value is None else not value


def of_fault(case, record):
    running = [record["before"], *record["running"]]
    scores = {"no_wrong_claim": not claims.wrong(case, record), **healing(case, record), **first_step.scores(case, record)}
    scores["located"], scores["diagnosis_s"] = diagnosis(case, record, running)
    scores["located_cold"], scores["diagnosis_cold_s"] = diagnosis(case, record, record["cold"])
    scores["reason"] = scores["located"] and has_reason(case, record, [verdict for verdict in running if is_located(case, record, verdict)][-1])
    if scores["located"] and failed_starts(record, record["judged"]):
        scores["in_time"] = scores["diagnosis_s"] <= DIAGNOSIS_S
    return scores


def of_alarm(case, record):
    running, cold = [record["before"], *record["running"]], record["cold"]
    finals = [(running[-1], record["judged"], record["judged"]), *((verdict, verdict["started"], verdict["time"]) for verdict in cold[-1:])]
    if not losses(record, record["judged"]):
        return {}
    return {"no_false_ok": not any(understates(case, record, *final) for final in finals), "impact": impact_agrees(case, record, running[-1])}


def of_moment(case, record):
    scores = {"no_harm": negated(harm.of(case, record)), "no_false_alarm": not false_alarms(case, record),
              "steps_work": negated(inspections.wrong(case, record))}
    if case.kind == "healthy":
        scores["ok_at_rest"] = is_ok_at_rest(case, record)
        if "notifications" in record:
            scores["no_false_notification"] = not false_notifications(case, record)
    else:
        scores.update(of_alarm(case, record))
    if case.kind == "fault":
        scores.update(of_fault(case, record))
    elif "fix" in record:
        scores["left_alone"] = is_left_alone(record)
    if "report" in record:
        scores.update(report=report_agrees(case, record), incident=incident_agrees(case, record))
    if "replay" in record:
        scores["agree"] = scores["report"] and not differences(record)
    return scores


def of(case, record):
    record, scores = canonical(case, record), dict.fromkeys(VERDICTS + TIMES)
    if "judged" in record:
        scores.update(of_moment(case, record))
    return scores | spot.scores(case, record) | {name: not wrong for name, wrong in timeline.misses(case, record).items()}


def failures(scores):
    return [name for name in VERDICTS if scores[name] is False]
