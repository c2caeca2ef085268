# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Judges the record of a random operator. doc/dev/campaign.md explains the rules.

import itertools
import re

from generated import recovery
from generated.checks import REFUSED, Result, down_in, failed_in, listed, predicted
from generated.links import Json
from generated.plan import Plan

RETURN_S = 5
DOWNTIME_S = 3  # clients also wait for a daemon to listen, and for its health check
STANDBY = "('name', 'standby'), ('value', 'on')"
DOWNTIME = re.compile(r"; (\S+) (?:was down )?for (?=\d)(?:(\d+)m ?)?(?:(\d+)s)?")


def outcome_of(action: Json) -> str:
    return str(action["lines"][-1][1]) if action["lines"] else ""


def tasks_of(action: Json, name: str) -> set[str]:
    """What Pacemaker did to the top-level resource that has this name in it."""
    members = next((members for members in action["before"]["members"].values() if name in members or f"{name}:0" in members), [])
    return {task for _, task, resource in action["operations"] if resource in members}


def stopped_for(action: Json, top: str) -> float:
    ends = [at for at, task, resource in action["operations"] if task in ("stop", "start") and resource in action["before"]["members"].get(top, ())]
    return float(max(ends, default=0) - min(ends, default=0))


def drained_in(state: Json) -> set[str]:
    return {server for servers in state["drained"].values() for server in servers}


def changed_settings(before: Json, after: Json) -> set[str]:
    """crm_attribute chooses its own ID for a standby that it sets again, so that is compared by node."""
    def comparable(state: Json) -> set[str]:
        return {each for each in state["settings"] if STANDBY not in each} | {f"standby {node}" for node in state["standby"]}

    return comparable(before) ^ comparable(after)


def is_done(action: Json) -> bool:
    """Whether Pacemaker and HAProxy show what was asked for."""
    after, verb, (target, node, *_) = action["after"], action["verb"], [*action["operands"], "", ""]
    if undone := action["undoes"]:
        moved = undone["operands"][:1] if undone["verb"] == "move" else []
        return (not changed_settings(undone["before"], after) and drained_in(after) <= drained_in(undone["before"])
                and all(after["places"][top] == undone["before"]["places"][top] for top in moved))
    if verb in ("standby", "evacuate"):
        return target in after["standby"] and not any(target in nodes for nodes in after["places"].values())
    if verb == "server-drain":
        return all(action["server"] in servers for balancer, servers in after["drained"].items() if action["route"] in ("jump host", balancer))
    places = after["places"].get(target, [])
    return bool({"move": places == [node], "ban": node not in places and [target, node] in after["constraints"],
                 "clear": all(top != target for top, _ in after["constraints"]), "cleanup": places and not after["failures"],
                 "restart": places and {"stop", "start"} <= tasks_of(action, target), "restore": target not in after["standby"]}[verb])


def announced(plan: Plan, action: Json) -> tuple[set[str], set[str]]:
    """As predicted(). Without an HAProxy in sight, holter knows a service only by its resources and VIPs."""
    preview = action["preview"]
    named, lasting = predicted(plan, preview)
    is_blind = action["route"] != "jump host" and action["route"] not in action["before"]["drained"]
    claims = [(name, True) for name in preview["impact_unknown"]]
    if is_blind:
        claims += [(each["service"], each["lasts"]) for each in preview["services"] + (preview["interruptions"] or [])]
    for service in plan.services:
        names = set(service.aliases)
        if is_blind:
            names |= service.daemon.resources | plan.haproxy.resources | {vip.name for vip in plan.vips if vip.address in service.addresses}
        named |= {service.name for name, _ in claims if name in names}
        lasting |= {service.name for name, lasts in claims if name in names and lasts}
    return named, lasting


def lost_drains(action: Json) -> set[str]:
    """The servers that every HAProxy had drained, and that one has back in rotation. A warning excuses that only on a node, which reaches no other HAProxy."""
    before, verb = action["before"], (action["undoes"] or action)["verb"]
    if action["verb"] == "restore" or (action["undoes"] and verb in ("server-drain", "evacuate")):
        return set()
    if action["route"] != "jump host" and any("may get clients again" in warning for warning in action["preview"]["warnings"]):
        return set()
    return {server for server in drained_in(before) if all(server in servers for servers in before["drained"].values())
            and any(server not in servers for servers in action["after"]["drained"].values())}


def outages_of(action: Json) -> dict[str, float]:
    """By client: the total of its runs of failed requests, if it was served before and after."""
    outages: dict[str, float] = {}
    excluded = failed_in(action["before"], "settled") | failed_in(action["after"], "settled")
    for (client, has_failed), run in itertools.groupby(sorted(action["after"]["requests"], key=lambda each: each[:2]), lambda each: (each[0], bool(each[3]))):
        starts = [start for _, start, _, _ in run]
        if client.partition("@")[0] not in excluded:
            outages[client] = outages.get(client, 0) + has_failed * (starts[-1] - starts[0])
    return outages


def downtime_errors(plan: Plan, action: Json) -> list[str]:
    claims = {name: 60 * int(minutes or 0) + int(seconds or 0) for name, minutes, seconds in DOWNTIME.findall(outcome_of(action))}
    has_stop = any(task == "stop" for _, task, _ in action["operations"])
    errors, outages = listed("downtime without a stop", set() if has_stop or is_of_haproxy(action) else set(claims)), outages_of(action)
    for service in plan.services:
        for address in service.addresses:
            names = service.aliases | service.daemon.resources | {vip.name for vip in plan.all_vips if vip.address == address}
            if service.backends:
                names |= plan.haproxy.resources
            said, seconds = [claim for name, claim in claims.items() if name in names], outages.get(f"{service.name}@{address}")
            if seconds is None:
                continue
            # A unit serves before Pacemaker sees that it has started. holter names only the longest downtimes.
            logged = max(stopped_for(action, name) for name in names)
            if max(said, default=0) > max(seconds, logged) + DOWNTIME_S or (seconds > sum(said) + DOWNTIME_S and "for no longer" not in outcome_of(action)):
                errors.append(f"wrong downtime: {service.name} failed for {seconds:.1f}s, not {said}")
    return errors


def is_of_haproxy(action: Json) -> bool:
    return bool((action["undoes"] or action)["verb"] == "server-drain")


def recovery_errors(action: Json) -> list[str]:
    """Typed by hand, a command for HAProxy aborts no transition, and one for Pacemaker only by what it changes."""
    if "recovery" not in action:
        return []
    started, aborts = action["recovery"]["started"], action["recovery"]["aborts"]
    is_held_up = is_of_haproxy(action) and started[recovery.SECOND] > started[recovery.SLOW]
    return ["recovery delayed"] if is_held_up or any("holter-" in line for line in aborts) else []


def delay_of(action: Json) -> float:
    """From holter's first step, Pacemaker's last operation or the last failure of a service that recovered, until holter's exit."""
    after, down = action["after"], failed_in(action["after"], "settled")
    moments = [at for at, line in action["lines"] if line.startswith("step 1 of")] + [at for at, _, _ in action["operations"]]
    # Pacemaker takes up a change only after the operations that are running.
    if "recovery" in action and not is_of_haproxy(action):
        moments += action["recovery"]["started"].values()
    moments += [end for client, _, end, error in after["requests"] if error and client.partition("@")[0] not in down]
    return float(action["returned"] - max(moments, default=after["begun"]))


def action_errors(plan: Plan, action: Json) -> list[str]:
    after, outcome = action["after"], outcome_of(action)
    if not action["preview"] or action["status"] == REFUSED:
        return [f"refused: {outcome}"]
    named, lasting = announced(plan, action)
    earlier = failed_in(action["before"], "settled")
    errors = listed("unannounced outage", (failed_in(after, "begun") - named | down_in(after) - lasting) - earlier)
    failing = failed_in({**after, "returned": action["returned"]}, "returned")
    if action["status"] != 0:
        if is_done(action) and not failing - lasting - earlier:
            errors.append(f"false failure: {outcome}")
    elif not is_done(action):
        errors.append(f"false success: {outcome}")
    elif outcome.startswith("done and verified"):
        errors += listed("false success, still failing", failing - lasting - earlier)
    if delay_of(action) > RETURN_S:
        errors.append("late")
    return errors + listed("drain lost", lost_drains(action)) + downtime_errors(plan, action) + recovery_errors(action)


def label_of(action: Json) -> str:
    words = " ".join(word for each in (action, action["undoes"]) if each for word in (each["verb"], *each["operands"]))
    return f"{words} ({action['route']}, {delay_of(action):.1f}s{', not verified' * outcome_of(action).startswith('done, not verified')})"


def of(plan: Plan, record: Json) -> list[Result]:
    results = [Result(label_of(action), action_errors(plan, action)) for action in record.get("actions", ())]
    for each in record.get("sequences", ()):
        before, after = each["before"], each["after"]
        changes = changed_settings(before, after) | drained_in(before) ^ drained_in(after)
        results.append(Result(f"all undone ({each['route']})", listed("changed", changes)))
    if record.get("crashes"):
        results.append(Result("no crash", record["crashes"]))
    if not record.get("is_complete"):
        results.append(Result("operator", ["it did not run to its end"]))
    return results
