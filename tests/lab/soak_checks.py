# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the soak requires of the running programs, and of the report at its end."""

import json
import re
import time

import outages
import soak_cluster
from console import Timeout, until
from interruptions import SHORTEST

AGREE_S = 30
# Flapping can be a warning for ten minutes, and an incident that has relapsed ends a minute later.
INCIDENTS_END_S = 690
HISTORY_DESCRIPTORS = 4  # of a console's temporary recording, which also has a thread


def until_none(what, seconds, find_faults):
    """Waits until the list of faults is empty, or fails with the last one."""
    faults = []

    def look():
        faults[:] = find_faults()
        return not faults

    try:
        until(what, seconds, look, pause=1)
    except Timeout as timeout:
        raise Timeout("\n  ".join([f"{timeout}:", *faults])) from None


def alarms(cluster):
    return [problem for problem in cluster["problems"] if problem["severity"] != "info"]


def facts(cluster, skipped):
    return {
        *(f"problem {each['code']}:{each['subject']} {each['severity']}" for each in alarms(cluster) if each["code"] not in skipped),
        *(f"source {each['name']} {each['state']}" for each in cluster["sources"] if each["state"] not in ("ok", "off")),
        *(f"node {each['name']} online={each['online']} dc={each['dc']}" for each in cluster["nodes"]),
        *(f"member {each}" for each in (cluster["quorum"] or {}).get("members", [])),
        *(f"resource {each['id']} {each['role']} {each['nodes']}" for each in cluster["resources"] if each["kind"] == "primitive"),
        *(f"proxy {each['proxy']}/{each['name']} on {each['instance']} {each['state']}" for each in cluster["proxies"]),
    }


def read_wall(wall):
    """Its overall status, and its text."""
    text = wall.written()
    status = re.search(r"(?i)\blab +(?:no problems|\d+ (critical|warning|unknown))", text)
    return status and (status[1] or "ok").lower(), text


def read_console(console):
    """Its overall status, and the text of its Resources and HAProxy views."""
    text = ""
    for key, heading in (("3", r"RESOURCE( \(config order\))? +STATE"), ("4", r"BACKEND +(INSTANCE +)?STATUS")):
        console.keys(key)
        console.see(heading)
        text += console.written() + "\n"
    status = re.search(r"(?m)^ \S (OK|CRITICAL|WARNING|UNKNOWN)\b", text)
    return status and status[1].lower(), text


def disagreements(host, marker):
    host.assert_running()
    fresh = host.fresh()
    if fresh is None or fresh["state"] != "ok":
        return [f"a new holter finds the cluster unhealthy: {fresh and [problem['text'] for problem in alarms(fresh)]}"]

    # A new holter lists the rules that need earlier polls. Only their problems may differ.
    skipped, states, faults = fresh["rules_skipped"], {fresh["state"]}, []
    expected = facts(fresh, skipped)
    for name, cluster in (("serve", host.served()), ("record", host.recorded())):
        if cluster is None:
            faults.append(f"{name} has no data")
        elif (found := facts(cluster, skipped)) != expected:
            faults.append(f"{name} has {sorted(found - expected)} and lacks {sorted(expected - found)}")
        else:
            states.add(cluster["state"])
    for name, read in (("wall", read_wall), ("console", read_console)):
        state, text = read(host.screens[name])
        if state not in states or f"{marker}-job" not in text or f"{marker}-pool" not in text:
            faults.append(f"the {name} does not show {marker} with the status {' or '.join(states)}:\n{text}")
    return faults


def agree(host):
    """Changes the cluster, and returns the seconds until all programs agree with a new holter."""
    marker = soak_cluster.mark(host.lab)
    start = time.monotonic()
    until_none("agreement with a new holter", AGREE_S, lambda: disagreements(host, marker))
    return time.monotonic() - start


def steady_usage(host):
    """At startup, the programs have extra children that read the cluster's history."""
    return until("descriptors and children to settle", 120, lambda: (usage := host.usage()) == host.usage() and usage)


def usage_returns(host, first):
    if not host.has_console_history:
        console = first["console"]
        first = {**first, "console": console._replace(descriptors=console.descriptors - HISTORY_DESCRIPTORS, threads=console.threads - 1)}
    until_none("descriptors and children to return to their first counts", 90,
               lambda: [f"{name}: {now}, at first {first[name]}" for name, now in host.usage().items() if now != first[name]])


def open_incidents(cluster):
    if cluster is None:
        return ["no data"]
    return [each["headline"] for each in cluster["incidents"] if each["phase"] not in ("over", "standing")]


def report_agrees(host, since, clients):
    until_none("the recorded incidents to end", INCIDENTS_END_S, lambda: open_incidents(host.recorded()))
    done = host.run("report", host.recording, "--format=json", time.strftime("--since=%Y-%m-%dT%H:%M:%SZ", time.gmtime(since)))
    assert done.returncode == 0, done.stderr
    report = json.loads(done.stdout)
    web = next(thing for thing in report["things"] if (thing["kind"], thing["name"]) == ("service", "web"))
    assert all(length is not None for _, length in clients["gaps"]), "the clients are still failing"
    missed = [(start, length) for start, length in clients["gaps"] if length >= SHORTEST]
    reported = [(outages.seconds(each["from"]), each["ms"] / 1000, each["cause"], (each["within_ms"] or 0) / 1000) for each in web["interruptions"]]
    for start, length, who in sorted([(*gap, "clients") for gap in missed] + [(start, length, f"report: {cause}") for start, length, cause, _ in reported]):
        print(f"     {outages.stamp(start)} down for {length:.1f}s, {who}")

    faults = outages.compare(missed, reported, clients["stalls"])
    counted_ms, listed_ms = web["recorded_ms"] - web["up_ms"], web["planned_ms"] + web["unplanned_ms"]
    if abs(counted_ms - listed_ms) > outages.SECONDS * 1000:
        faults.append(f"availability counts {counted_ms}ms of {listed_ms}ms of downtime")
    faults += [f"{thing['name']} is still down: {each['cause']}" for thing in report["things"] for each in thing["interruptions"] if not each["over"]]
    faults += [f"an incident is still open: {each['text']}" for each in report["incidents"] if each["to"] is None]
    assert not faults, "\n  ".join(["the report is wrong:", *faults])
