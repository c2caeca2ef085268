# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Scores what the running holter showed and sent, from the fault until TAIL_S after the recovery.
# Each check yields what is wrong. doc/dev/campaign.md defines them.

import itertools
import re
from typing import Any, Iterator

from agreement import seconds_of
from cases import Case
from causes import alarms, locates, open_incidents

Json = dict[str, Any]

TITLES = {"one_incident": "one incident", "one_after_merges": "the same, without those merged within 5s",
          "outage_told": "each outage is told in time", "outage_ended": "and ended after its recovery", "true_headlines": "no untrue headline",
          "only_changes": "no message without a change", "all_ended": "each begin has one end", "cause_kept": "a known cause is kept",
          "calm_when_served": "not critical once clients are served", "two_incidents": "a pair is two incidents",
          "no_slower": "detected no later", "no_outage_missed": "no outage missed"}
SCORES = tuple(TITLES)
TAIL_S = 90
MERGE_S = 5
NOTIFY_S = 5  # the default of on-problem-after
DETECT_S = 10  # three health checks and two polls
TELL_S = NOTIFY_S + 2  # the notifier looks once a second, and its times are whole seconds
OUTAGE_REQUESTS = 3
FLAPPING_S = 120 * NOTIFY_S
CALM_S = 10
SLACK_S = 0.5  # two judgments of one tape do not look at the same instants
RANKS = {"ok": 0, "info": 0, "warning": 1, "unknown": 2, "critical": 3}
FIGURE = re.compile(r"(?<![-\w.:])\d+(\.\d+)?[a-z%]*(\d+[a-z]+)?(?![\w.:-])")  # but no name or address
# How the codes begin of the problems that count failed requests.
REQUEST_CODES = ("answers-", "application-errors", "backend-was-down", "client", "connections-", "frontend-errors", "haproxy-errors", "no-backend",
                 "probe-failed", "queue-", "rate-limited", "requests-", "server-fails-requests", "servers-refuse", "traffic-stopped")


def at(record: Json, moment: float) -> str:
    return f"{moment - record['injected']:.1f}s"


def failures(record: Json, service: str | None = None) -> list[tuple[float, float]]:
    """The start and the end of each failed request, without those of the scene's reset."""
    return [(start, end) for name, start, end, error in record["requests"] if error and end <= record["watched"] and service in (None, name)]


def served_again(record: Json) -> float | None:
    """When the last failed request ended. None: none failed."""
    return max((end for _, end in failures(record)), default=None)


def periods(record: Json) -> Iterator[tuple[Json, float]]:
    """Each verdict, and until when it held."""
    return zip(record["timeline"], [*(verdict["time"] for verdict in record["timeline"][1:]), record["watched"]])


def new_incidents(record: Json, verdict: Json) -> list[Json]:
    """The open ones, without those that preceded the fault and have not become worse."""
    def is_old(incident: Json) -> bool:
        return any(old["id"] == incident["id"] and RANKS[incident["severity"]] <= RANKS[old["severity"]]
                   and incident["phase"] in (old["phase"], "recovering") for old in open_incidents(record["before"]))

    return [incident for incident in open_incidents(verdict) if RANKS[incident["severity"]] and not is_old(incident)]


def incidents(record: Json, merge_s: float = -1) -> dict[str, float]:
    """When each was first shown, by ID, without those that were merged within this time."""
    shown: dict[str, float] = {}
    for verdict in record["timeline"]:
        for incident in new_incidents(record, verdict):
            shown.setdefault(incident["id"], verdict["time"])
        for incident in verdict["incidents"]:
            if incident["merged_into"] and incident["id"] in shown and verdict["time"] - shown[incident["id"]] <= merge_s:
                del shown[incident["id"]]
    return shown


def check_count(record: Json, shown: dict[str, float], expected: int) -> Iterator[str]:
    if len(shown) != expected:
        yield f"{len(shown)}: " + ", ".join(f"{name} at {at(record, moment)}" for name, moment in shown.items())


def check_pair(record: Json) -> Iterator[str]:
    lasting = incidents(record, float("inf"))
    yield from check_count(record, lasting, 2)
    if not any(sum(incident["id"] in lasting for incident in open_incidents(verdict)) > 1 for verdict in record["timeline"]):
        yield "two were never open at once"


def client_outages(record: Json) -> Iterator[tuple[str, float, float]]:
    """The service, start and end of each period in which all of its requests failed for longer than DETECT_S."""
    watched = sorted((name, start, bool(error)) for name, start, end, error in record["requests"] if end <= record["watched"])
    for (service, has_failed), run in itertools.groupby(watched, lambda request: (request[0], request[2])):
        starts = [start for _, start, _ in run]
        if has_failed and len(starts) >= OUTAGE_REQUESTS and starts[-1] - starts[0] > DETECT_S:
            yield service, starts[0], starts[-1]


def check_headlines(record: Json) -> Iterator[str]:
    lasting = list(client_outages(record))
    for verdict, until in periods(record):
        failing = [service for service, start, end in lasting if start + DETECT_S < until and verdict["time"] < end]
        for incident in open_incidents(verdict)[:1]:
            headline, listed = incident["headline"], {*incident["down"], *incident["failing"]}
            if failing and re.search("recovering|all services are up", headline):
                yield f"'{headline}' at {at(record, verdict['time'])}, while every request to {failing[0]} fails"
            if (count := re.search(r"(\d+) of \d+ services (?:down|degraded|recovering|failing|affected)", headline)) and int(count[1]) != len(listed):
                yield f"'{headline}' at {at(record, verdict['time'])} lists {len(listed)}"


def notifications(record: Json) -> list[Json]:
    """What preceded the fault may be announced after it, because notifications are delayed."""
    old = {(problem["code"], problem["subject"], problem["severity"]) for problem in record["before"]["problems"]}
    sent, unended = [], set()
    for message in record["notifications"]:
        name, moment = (message["code"], message["subject"]), seconds_of(message["time"])
        if message["what"] == "end" and name in unended:
            unended.remove(name)
        elif moment < int(record["injected"]):
            unended.add(name)
        elif moment <= record["watched"] and (*name, message["severity"]) not in old:
            sent.append(message)
    return sent


def name_of(message: Json) -> str:
    return f"{message['code']}:{message['subject']}"


def critical_alerts(record: Json) -> Iterator[tuple[Json, float, float]]:
    """Each critical message, its time, and that of its end or of the record's."""
    sent = notifications(record)
    for index, message in enumerate(sent):
        if message["what"] != "end" and message["severity"] == "critical":
            ends = (seconds_of(later["time"]) for later in sent[index:] if later["what"] == "end" and name_of(later) == name_of(message))
            yield message, seconds_of(message["time"]), next(ends, record["watched"])


def outages_to_tell(record: Json) -> list[tuple[str, float, float]]:
    return [(service, start, end) for service, start, end in client_outages(record) if end - start > DETECT_S + TELL_S]


def check_told(record: Json) -> Iterator[str]:
    """A critical alert is open from the delay until the outage's end. The clients' names need not be holter's."""
    for service, start, end in outages_to_tell(record):
        covered = start + DETECT_S + TELL_S
        for _, begun, ended in critical_alerts(record):
            if begun <= covered:
                covered = max(covered, ended)
        if covered < end:
            yield f"{service} fails from {at(record, start)} to {at(record, end)}, without a critical alert at {at(record, covered)}"


def check_ended(record: Json) -> Iterator[str]:
    """Each quiet period counts, so that a second outage needs a second message."""
    failed = failures(record)
    for message, begun, ended in critical_alerts(record):
        if not message.get("services"):
            continue
        limit = CALM_S + TELL_S + (FLAPPING_S if message["again"] else 0)
        for moment in (*(start for start, _ in failed if begun < start < ended), ended):
            served = max((end for start, end in failed if start < moment), default=moment)
            if moment - served > limit:
                yield f"served since {at(record, served)}, but {name_of(message)} is open at {at(record, moment)}"
                break


def check_changes(record: Json) -> Iterator[str]:
    """Each message needs a change of the incidents since the last one of its alert."""
    def gist(verdict: Json) -> list[tuple]:
        return [(each["id"], each["severity"], each["phase"], sorted(each["down"] + each["failing"])) for each in open_incidents(verdict)]

    changes = [later["time"] for earlier, later in itertools.pairwise([record["before"], *record["timeline"]]) if gist(earlier) != gist(later)]
    last: dict[str, Json] = {}
    for message in notifications(record):
        previous, moment = last.get(name_of(message)), seconds_of(message["time"])
        last[name_of(message)] = message
        if not previous or (message["what"] == "begin" and RANKS[message["severity"]] < RANKS[previous["severity"]]):
            continue  # the first one, or the warning that an outage leaves behind
        is_worse = RANKS[message["severity"]] > RANKS[previous["severity"]] or set(message.get("services", [])) - set(previous.get("services", []))
        has_changed = any(seconds_of(previous["time"]) - NOTIFY_S < change <= moment + 1 for change in changes)
        if not has_changed or (message["what"] == "worse" and not is_worse):
            yield f"{message['what']} {name_of(message)} at {at(record, moment)}"


def check_all_ended(record: Json) -> Iterator[str]:
    """The end of a flapping alert comes after the record's."""
    begun: dict[str, Json] = {}
    for message in notifications(record):
        name = name_of(message)
        if (message["what"] == "begin") == (name in begun):
            yield f"unmatched: {message['what']} {name}"
        if message["what"] == "end":
            begun.pop(name, None)
        else:
            begun[name] = message
    if record["healthy"]:
        yield from (f"{name} never ended" for name, message in begun.items() if not message["again"])
        yield from (f"{incident['id']} never ended" for incident in new_incidents(record, record["timeline"][-1]))


def check_cause(case: Case, record: Json) -> Iterator[str]:
    """A cause may be a remembered one, so it is located if its problem ever was."""
    def knowledge(cause: Json) -> tuple[bool, bool]:
        return (cause["code"], cause["subject"]) in located, cause["explained"]

    located = {(problem["code"], problem["subject"]) for verdict in record["timeline"] for problem in verdict["problems"]
               if locates(case.faults[0], record, problem, verdict)}
    shown = [(verdict["time"], incident["cause"]) for verdict in record["timeline"] for incident in new_incidents(record, verdict)[:1]]
    for (_, known), (moment, cause) in itertools.pairwise(shown):
        if knowledge(cause) < knowledge(known):
            yield f"at {at(record, moment)}, '{known['text']}' became '{cause['text']}'"


def check_calm(record: Json) -> Iterator[str]:
    """Each quiet period counts, because clients can fail again during the repair."""
    failed = failures(record)
    for verdict, until in periods(record):
        blamed = [f"{each['code']}:{each['subject']}" for each in verdict["problems"]
                  if each["severity"] == "critical" and each["code"].startswith(REQUEST_CODES)]
        blamed += [each["headline"] for each in open_incidents(verdict) if each["severity"] == "critical" and (each["down"] or each["failing"])]
        if not blamed:
            continue
        for moment in (*(start for start, _ in failed if verdict["time"] < start < until), until):
            served = max((end for start, end in failed if start < moment), default=moment)
            if moment - served > CALM_S:
                yield f"served since {at(record, served)}, but at {at(record, moment)}: {blamed[0]}"
                return


def first_alarm(record: Json, severity: str) -> float | None:
    """A critical one is a detection only while clients are failing."""
    for verdict, until in periods(record):
        if any(RANKS[problem["severity"]] >= RANKS[severity] for problem in alarms(verdict, record["before"])):
            if severity != "critical":
                return verdict["time"]
            if starts := [start for start, end in failures(record) if start <= until and verdict["time"] <= end]:
                return max(verdict["time"], min(starts))
    return None


def check_speed(record: Json, baseline: Json) -> Iterator[str]:
    for severity in "warning", "critical":
        old, new = first_alarm(baseline, severity), first_alarm(record, severity)
        if old is not None and (new is None or new > old + SLACK_S):
            yield f"{severity} at {at(record, old)} before, now {'never' if new is None else at(record, new)}"


def outages(record: Json) -> set[str]:
    """The services that were shown as down while their clients failed; any clients, if none has its name."""
    with_clients = {request[0] for request in record["requests"]}
    return {name for verdict, until in periods(record) for name, state in verdict.get("services", {}).items() if state == "down"
            and any(start <= until and verdict["time"] <= end for start, end in failures(record, name if name in with_clients else None))}


def check_outages(record: Json, baseline: Json) -> Iterator[str]:
    yield from (f"{name} is no longer shown as down" for name in sorted(outages(baseline) - outages(record)))


def misses(case: Case, record: Json) -> dict[str, list[str]]:
    """What is wrong, by each score that applies. None does unless the recovery was watched."""
    if case.kind != "fault" or "healthy" not in record:
        return {}
    checks, has_incidents = {}, "incidents" in record["before"]
    is_single = len(case.faults) == 1 and not record["cut_off"]
    if has_incidents and not record["cut_off"]:
        checks.update(true_headlines=check_headlines(record), only_changes=check_changes(record), all_ended=check_all_ended(record))
        if outages_to_tell(record):
            checks.update(outage_told=check_told(record))
        if failures(record):
            checks.update(outage_ended=check_ended(record))
    if is_single and failures(record):
        checks.update(calm_when_served=check_calm(record))
    if is_single and has_incidents:
        checks.update(one_incident=check_count(record, incidents(record), 1), one_after_merges=check_count(record, incidents(record, MERGE_S), 1),
                      cause_kept=check_cause(case, record))
    if len(case.faults) > 1 and has_incidents:
        checks.update(two_incidents=check_pair(record))
    if "baseline" in record:
        baseline = {**record, **record["baseline"]}
        checks.update(no_slower=check_speed(record, baseline))
        if outages(baseline):
            checks.update(no_outage_missed=check_outages(record, baseline))
    return {name: list(checks[name]) for name in SCORES if name in checks}


def miss_lines(case: Case, record: Json) -> list[str]:
    return [f"{name}: {why}" for name, whys in misses(case, record).items() for why in whys]


def verdict_text(record: Json, verdict: Json) -> str:
    lines = [f"[{each['id']}, {each['phase']}] {each['headline']}" for each in new_incidents(record, verdict)]
    roots = [f"{each['code']}:{each['subject']}{'!' * (each['severity'] == 'critical')}" for each in alarms(verdict, record["before"]) if each["cause"] is None]
    return f"\n{'':12}".join([" ".join([verdict["state"].upper(), *roots]), *lines])


def client_events(record: Json) -> Iterator[tuple[float, str]]:
    for service in sorted({request[0] for request in record["requests"]}):
        spans: list[list[float]] = []
        for start, end in sorted(failures(record, service)):
            if not spans or start - spans[-1][1] > CALM_S:
                spans.append([start, end])
            spans[-1][1] = max(spans[-1][1], end)
        yield from ((start, f"-- clients of {service} fail until {at(record, end)}") for start, end in spans)


def story(record: Json) -> list[str]:
    """The truth, and each change of the state, the root causes (! if critical) and the incidents."""
    marks = {"in_place": "the last step is done", "undone": "the fault is undone", "served": "clients are served again",
             "healthy": "the scene is healthy", "watched": "the end"}
    events = [*client_events(record), *((record[key], f"-- {text}") for key, text in marks.items() if record.get(key))]
    shown = [(verdict["time"], verdict_text(record, verdict)) for verdict in record["timeline"]]
    events += [next(same) for _, same in itertools.groupby(shown, lambda event: FIGURE.sub("N", event[1]))]
    events += [(seconds_of(message["time"]), f"notified: {message['title']}") for message in notifications(record)]
    return [f"{at(record, moment):>7} {text}" for moment, text in sorted(events)]
