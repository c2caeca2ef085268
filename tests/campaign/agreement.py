# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Whether the running holter, `replay --at`, `incident` and `report` give one account of a case. doc/dev/campaign.md defines it.

import datetime
import json
import re

from causes import parts_of

SLACK_S = 3


def seconds_of(timestamp):
    return datetime.datetime.fromisoformat(timestamp.replace("Z", "+00:00")).timestamp()


def is_within(seconds, least, most):
    """To 3s or 5%."""
    return least - max(SLACK_S, least / 20) <= seconds <= most + max(SLACK_S, most / 20)


def replayed(text):
    """The overall state, and the code of the first problem if that is more than a notice. `replay` has no JSON."""
    state = re.match(r"\S+ (\w+): ", text)
    first = re.search(r"^  \S (?:critical|warning|unknown) .*?\[([a-z][a-z\d-]+)\]$", text, re.DOTALL | re.MULTILINE)
    return {"state": state and state[1].lower(), "code": first and first[1]}


def reported_downtime(report, since):
    """KIND:NAME: seconds. Outages that ended earlier are left out: Pacemaker's operation history also has those of previous cases."""
    return {f"{'service' if thing['kind'] == 'service' else 'resource'}:{thing['name']}":
            sum(each["ms"] for each in thing["interruptions"] if not each["over"] or seconds_of(each["to"]) >= since) / 1000
            for thing in report.get("things", []) if thing["kind"] != "node"}


def outages_of(entries, since):
    return [{"from": seconds_of(each["from"]), "s": (each["ms"] or 0) / 1000, "cause": each["cause"] or ""}
            for each in entries if not each["to"] or seconds_of(each["to"]) >= since]


def read(run, record):
    """The part of a record that comes from its recording. `run` returns what a subcommand prints for it."""
    report, incidents = (json.loads(run(command, "--format=json") or "{}") for command in ("report", "incident"))
    incidents = incidents.get("incidents", [])
    missed = [each for incident in incidents for each in incident["missed"]]
    moment = datetime.datetime.fromtimestamp(record["judged"], datetime.timezone.utc)
    outages = {}
    for thing in report.get("things", []):
        if thing["kind"] == "service":
            # A resource can have the name of its service.
            named = [each for each in missed if each["name"] == thing["name"]]
            own = [each for each in named if each["kind"] not in ("resource", "promoted")] or named
            listed = outages_of(own, record["injected"])
            # An incident has the sum of its outages, including those that were over before this case.
            since = min([record["injected"], *(each["from"] for each in listed)])
            outages[thing["name"]] = {"report": outages_of(thing["interruptions"], since), "incident": listed}
    return {"report": reported_downtime(report, record["injected"]), "outages": outages, "replay": replayed(run("replay", f"--at={moment:%FT%T.%fZ}")),
            "incidents": [{key: incident[key] for key in ("from", "to", "planned", "severity", "what")} for incident in incidents]}


def last_verdicts(record):
    """Those that the running holter showed in the 3s before the case was judged."""
    verdicts, since = [record["before"], *record["running"]], record["judged"] - SLACK_S
    return [verdict for verdict in verdicts if verdict["time"] <= since][-1:] + [verdict for verdict in verdicts if verdict["time"] > since]


def first_code(verdict):
    return next((problem["code"] for problem in verdict["problems"] if problem["severity"] != "info"), None)


def of_replay(record):
    live, replay = last_verdicts(record), record["replay"]
    detail = f"{replay['state']} ({replay['code']}), but live {live[-1]['state']} ({first_code(live[-1])})"
    if replay["state"] not in (verdict["state"] for verdict in live):
        yield "replay state", detail
    elif replay["code"] not in map(first_code, live):
        yield "replay cause", detail


def names_root_cause(cause, service, record):
    """The report's cause is prose. It must name the subject of a root cause that was shown live, unless that is the service itself."""
    words = {service, *re.findall(r"[\w.-]*\w", cause), *re.findall(r"[\w-]+", cause)}
    return bool(cause) and any(words & set.union(*parts_of(problem["subject"])) or cause in problem["text"]
                               for verdict in record["running"] for problem in verdict["problems"]
                               if problem["cause"] is None and problem["severity"] != "info")


def of_report(record, service, outages):
    end = record["judged"]
    states = {verdict.get("services", {}).get(service) for verdict in last_verdicts(record)}
    current = [each for each in outages if each["from"] <= end and each["from"] + each["s"] >= end - 2 * SLACK_S]
    if states == {"down"} and not current:
        yield "report state", f"{service} was up, but live it was down"
    elif states == {"ok"} and any(each["from"] <= end - SLACK_S and each["from"] + each["s"] >= end for each in current):
        yield "report state", f"{service} was down, but live it was up"
    elif states == {"down"} and not any(names_root_cause(each["cause"], service, record) for each in current):
        yield "report cause", f"{service}: '{current[-1]['cause']}', but live {first_code(last_verdicts(record)[-1])}"


def of_incident(service, outages):
    report_s, incident_s = (sum(each["s"] for each in outages[command]) for command in ("report", "incident"))
    reported, listed = ({each["cause"] for each in outages[command]} for command in ("report", "incident"))
    if not is_within(incident_s, report_s, report_s):
        yield "incident downtime", f"{service}: {incident_s:.0f}s, but {report_s:.0f}s in the report"
    elif reported and listed - reported:
        yield "incident cause", f"{service}: {sorted(listed)}, but {sorted(reported)} in the report"


def differences(record):
    """Pairs of kind and detail."""
    found = list(of_replay(record))
    for service in sorted({*record["outages"], *last_verdicts(record)[-1].get("services", ())}):
        outages = record["outages"].get(service, {"report": [], "incident": []})
        found += [*of_report(record, service, outages["report"]), *of_incident(service, outages)]
    return found
