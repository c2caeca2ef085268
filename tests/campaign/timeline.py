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

TITLES = {"one_incident": "one incident", "one_after_merges": "the same, without those merged within 5s", "few_headlines": "at most four headlines",
          "few_notifications": "at most three notifications, matched", "one_wave": "the state rises and falls once", "cause_kept": "a known cause is kept",
          "calm_when_served": "not critical once clients are served", "two_incidents": "a pair is two incidents",
          "no_slower": "detected no later", "no_outage_missed": "no outage missed"}
SCORES = tuple(TITLES)
TAIL_S = 90
MERGE_S = 5
MOST_HEADLINES, MOST_NOTIFICATIONS = 4, 3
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


def check_headlines(record: Json) -> Iterator[str]:
    """One that comes back counts again, and so does an OK between two."""
    def gist(verdict: Json) -> str:
        return FIGURE.sub("N", open_incidents(verdict)[0]["headline"]) if new_incidents(record, verdict) else "OK"

    shown = [text for text, _ in itertools.groupby(["OK", *map(gist, record["timeline"]), "OK"])][1:-1]
    if len(shown) > MOST_HEADLINES:
        yield f"{len(shown)}: {' | '.join(shown)}"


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


def check_notifications(record: Json) -> Iterator[str]:
    sent, begun = notifications(record), set()
    if len(sent) > MOST_NOTIFICATIONS:
        yield f"{len(sent)}: " + ", ".join(f"{message['what']} {message['code']}:{message['subject']}" for message in sent)
    for message in sent:
        name = f"{message['code']}:{message['subject']}"
        if (message["what"] == "begin") == (name in begun):
            yield f"unmatched: {message['what']} {name}"
        if message["what"] == "end":
            begun.discard(name)
        else:
            begun.add(name)
    if record["healthy"]:
        yield from (f"{name} never ended" for name in sorted(begun))


def check_wave(record: Json) -> Iterator[str]:
    changes = [next(same) for _, same in itertools.groupby([record["before"], *record["timeline"]], lambda verdict: verdict["state"])]
    ranks = [RANKS[verdict["state"]] for verdict in changes]
    rises = [earlier < later for earlier, later in itertools.pairwise(ranks)]
    if rises != sorted(rises, reverse=True) or (record["healthy"] and ranks[-1] > ranks[0]):
        yield ", ".join(f"{verdict['state']} at {at(record, verdict['time'])}" for verdict in changes)
    elif record["healthy"]:  # a standing risk can hide this from the state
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
    if is_single:
        checks.update(few_notifications=check_notifications(record), one_wave=check_wave(record))
    if is_single and failures(record):
        checks.update(calm_when_served=check_calm(record))
    if is_single and has_incidents:
        checks.update(one_incident=check_count(record, incidents(record), 1), one_after_merges=check_count(record, incidents(record, MERGE_S), 1),
                      few_headlines=check_headlines(record), cause_kept=check_cause(case, record))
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
