# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a document of crm_mon must come to in the JSON snapshot, by python's xml module and the schema's words. It
shares nothing with the program."""
import datetime
import ipaddress
import re
import xml.etree.ElementTree as ET

from .secret import shown

OPTION = 'pacemaker = "file:{}" corosync = "off"'
SECTION = "pacemaker"

KINDS = {"resource": "primitive", "group": "group", "clone": "clone", "bundle": "bundle", "replica": "replica"}
ROLES = {"Slave": "Unpromoted", "Master": "Promoted"}
ROLE_WORDS = {"Stopped", "Started", "Promoted", "Unpromoted", "Starting", "Stopping", "Migrating", "Promoting", "Demoting"}
RANK = {"member": 0, "unknown": 0, "ping": 1, "remote": 2, "guest": 3, "bundle": 4}
OWN = {"ip", "ipaddr", "ipaddress", "addr", "ipv4", "ipv6", "address"}
FOREIGN = {"vip", "virtual", "floating", "master", "promoted", "primary", "peer", "remote", "gateway", "gw", "ping",
           "service", "cluster", "source"}
ENTITIES = {"amp": "&", "lt": "<", "gt": ">", "quot": '"', "apos": "'"}


def given(element, name):
    """An attribute as it is written; "(null)" is what old versions print for nothing."""
    value = None if element is None else element.get(name)
    return None if value == "(null)" else value


def word(element, name):
    return given(element, name) or None


def program(user, client):
    """Who wrote the configuration besides the user, in whose place Pacemaker 2.1.7 to 3.0.1 write the user again."""
    return None if client == user else client


def flag(element, name):
    return {"true": True, "false": False}.get(given(element, name))


def number(element, name):
    value = given(element, name)
    return int(value) if value and re.fullmatch(r"[0-9]+", value) else None


def score(value):
    if value is None:
        return None
    value = {"INFINITY": 1000000, "+INFINITY": 1000000, "-INFINITY": -1000000}.get(value) or int(value)
    return ("-" if value < 0 else "") + "INFINITY" if abs(value) >= 1000000 else value


def milliseconds(element, name):
    match = re.fullmatch(r"([0-9]+)(ms)?", given(element, name) or "")
    return int(match[1]) if match else None


def instant(words):
    """RFC 3339 of a time that tells its zone."""
    match = re.fullmatch(r"(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:\.\d+)? ?(Z|[+-]\d\d:\d\d)", words or "")
    if not match:
        return None
    zone = "+00:00" if match[3] == "Z" else match[3]
    moment = datetime.datetime.fromisoformat(f"{match[1]}T{match[2]}{zone}").astimezone(datetime.timezone.utc)
    return moment.strftime("%Y-%m-%dT%H:%M:%SZ")


def stamp(key, element, name):
    words = word(element, name)
    return {key: instant(words), f"{key}_text": words}


def summary(root):
    found = root.find("summary")
    find = (lambda name: None) if found is None else found.find
    dc, options, change = find("current_dc"), find("cluster_options"), find("last_change")
    daemon = word(root.find("pacemakerd"), "state") or word(find("stack"), "pacemakerd-state")
    stonith = flag(options, "fencing-enabled")
    return {
        "stack": word(find("stack"), "type"), "dc": word(dc, "name"), "pacemaker_version": word(dc, "version"),
        "daemon_state": daemon, "quorate": flag(dc, "with_quorum"),
        "maintenance_mode": flag(options, "maintenance-mode"),
        "stonith_enabled": flag(options, "stonith-enabled") if stonith is None else stonith,
        "symmetric": flag(options, "symmetric-cluster"), "stop_all_resources": flag(options, "stop-all-resources"),
        "no_quorum_policy": word(options, "no-quorum-policy"),
        # In the zone of the node that wrote it, so no instant.
        "last_change": {"time": None, "time_text": word(change, "time"), "user": word(change, "user"),
                        "client": program(word(change, "user"), word(change, "client")), "origin": word(change, "origin")},
    }


def is_address(text):
    try:
        ipaddress.ip_address(text or "")
    except ValueError:
        return False
    return True


def addresses(name, attributes):
    found = [name] if is_address(name) else []
    for key, value in attributes:
        words = {part.lower() for part in re.split(r"[-_.:/ #]+", key or "")}
        if is_address(value) and words & OWN and not words & FOREIGN and value not in found:
            found.append(value)
    return found


def node_type(element, root):
    kind = element.get("type")
    container = element.get("id_as_resource") or element.get("container_id")
    if kind != "remote" or not container:
        return kind if kind in ("member", "remote", "ping") else "unknown"
    if any(leaf.get("id") == container for replica in root.iter("replica") for leaf in replica.findall("resource")):
        return "bundle"
    match = re.fullmatch(r"(.+)-([0-9]+)", element.get("name") or "")
    names = [f"{match[1]}-{box}-{match[2]}" for box in ("docker", "podman", "rkt")] if match else []
    return "bundle" if container in names else "guest"


def node(element, root):
    name = given(element, "name") or given(element, "id") or "?"
    attributes = [(a.get("name"), shown(a.get("name"), a.get("value"))[0]) for part in root.findall("node_attributes/node")
                  if part.get("name") == element.get("name") for a in part.findall("attribute")]
    kept = {}
    for key, value in attributes:
        kept.setdefault(key, value)
    return {
        "name": name, "id": given(element, "id"), "type": node_type(element, root),
        "container": word(element, "id_as_resource") or word(element, "container_id"),
        **{key: flag(element, key) for key in ("online", "standby", "standby_onfail", "maintenance", "pending",
                                               "unclean", "shutdown", "expected_up")},
        "dc": flag(element, "is_dc"), "health": word(element, "health"), "feature_set": word(element, "feature_set"),
        "resources_running": number(element, "resources_running"), "attributes": kept,
        "addresses": addresses(name, attributes), "corosync": None, "haproxy": None,
    }


def walk(part, parent=None, instance=None):
    """Each resource below an element with the one around it and its number there, in the document's order."""
    children = [child for child in part if child.tag in KINDS]
    for position, child in enumerate(children):
        inside = position if parent is not None and parent.tag == "clone" else None
        yield child, parent, inside
        yield from walk(child, child)


def resource(element, parent, instance):
    leaf = element.tag == "resource"
    role = ROLES.get(element.get("role"), element.get("role")) if leaf else None
    target = word(element, "target_role")
    orphaned = flag(element, "orphaned")
    row = {
        "id": given(element, "id"), "kind": KINDS[element.tag], "parent": given(parent, "id"),
        "instance": number(element, "id") if element.tag == "replica" else instance,
        "agent": re.sub(":+", ":", element.get("resource_agent")) if leaf and element.get("resource_agent") else None,
        "role": role if role in ROLE_WORDS else None, "target_role": target,
        **{key: flag(element, key) if leaf else None for key in ("active", "blocked")},
        "orphaned": (orphaned if orphaned or flag(element, "removed") is None else flag(element, "removed")) if leaf else None,
        "managed": flag(element, "managed"), "maintenance": flag(element, "maintenance"),
        "disabled": (target or "").lower() == "stopped" if leaf else flag(element, "disabled"),
        "failed": flag(element, "failed"), "failure_ignored": flag(element, "failure_ignored"),
        "locked_to": word(element, "locked_to") if leaf else None,
        "pending": word(element, "pending") if leaf else None, "description": word(element, "description"),
        "nodes": [n.get("name") or "" for n in element.findall("node")],
    }
    if element.tag == "clone":
        row["promotable"] = flag(element, "multi_state")
    if element.tag in ("clone", "bundle"):
        row["unique"] = flag(element, "unique")
    if element.tag == "bundle":
        row |= {"image": given(element, "image"), "bundle_type": given(element, "type")}
    return row


def decoded(reason):
    """An exit reason is escaped twice, and its bytes above 127 are printed as negative numbers by some versions."""
    def entity(match):
        name = match[1]
        if name in ENTITIES:
            return ENTITIES[name]
        code = int(name[2:], 16) if name[1] == "x" else int(name[1:])
        return chr(code) if 0 < code < 0x110000 and not 0xD800 <= code < 0xE000 else match[0]

    text = re.sub(r"&(amp|lt|gt|quot|apos|#[0-9]{1,8}|#x[0-9a-fA-F]{1,7});", entity, reason)
    data = re.sub(rb"\\37777777([0-7]{3})", lambda m: bytes([int(m[1], 8) & 255]), text.encode())
    return data.decode("utf-8", "replace")


def failure(element):
    key = word(element, "op_key") or word(element, "id")
    key = None if key == "id" else key  # what 2.0.3 to 2.0.5 print in place of the key
    match = re.fullmatch(r"(.+?)_((?:migrate_to|migrate_from|lrm_delete|[^_]+))_([0-9]+)", key or "") or \
        re.fullmatch(r"(.+)_([^_]+)_([0-9]+)", key or "")
    # A history's own key tells the resource only.
    last = re.fullmatch(r"(.+?)_last(?:_failure)?_[0-9]+", key or "")
    name, task, interval = (last[1], None, None) if last else match.groups() if match else (None, None, None)
    reason = word(element, "exitreason")
    told = milliseconds(element, "interval")
    return {
        "resource": name, "node": word(element, "node"), "operation": word(element, "task") or task, "key": key,
        "interval_ms": told if told is not None else None if interval is None else int(interval),
        "rc": number(element, "exitcode"), "rc_text": word(element, "exitstatus"), "status": word(element, "status"),
        "exit_reason": None if reason in (None, "none") else decoded(reason),
        **stamp("last_change", element, "last-rc-change"), "exec_ms": milliseconds(element, "exec"),
        "queue_ms": milliseconds(element, "queued"), "call": number(element, "call"),
    }


def fencing(element):
    return {
        **{key: word(element, key) for key in ("target", "action")},
        "status": word(element, "status") or word(element, "state"),
        **{key: word(element, key) for key in ("delegate", "client", "origin")},
        **stamp("completed", element, "completed"), "exit_reason": word(element, "exit-reason"),
    }


def ban(element):
    promoted = flag(element, "promoted-only")
    return {"id": word(element, "id"), "resource": word(element, "resource"), "node": word(element, "node"),
            "score": score(element.get("weight")),
            "promoted_only": flag(element, "master_only") if promoted is None else promoted}


def ticket(element):
    return {"id": word(element, "id"), "status": word(element, "status"), "standby": flag(element, "standby"),
            **stamp("last_granted", element, "last-granted")}


def running(leaf):
    on = number(leaf, "nodes_running_on")
    if on is not None:
        return on >= 1
    return bool(leaf.findall("node")) or leaf.get("active") == "true"


def sights(root, leaves):
    """How far each leaf is seen. What was on a node that is to be fenced is only last known, and so is what was left alone on one that
    was stopped. In maintenance nobody sees it fail."""
    hosts = {host.get("name"): host for host in root.findall("nodes/node")}
    below = {leaf: host for host in hosts.values() for leaf in host.iter("resource")}
    options = root.find("summary/cluster_options")
    whole = options is not None and options.get("maintenance-mode") == "true"
    found = {}
    for leaf in leaves:
        on = [hosts[n.get("name")] for n in leaf.findall("node") if n.get("name") in hosts] or [below[one] for one in [leaf] if one in below]
        lost = [host.get("unclean") == "true" or (host.get("online") == "false" and leaf.get("managed") == "false") for host in on]
        maintained = whole or leaf.get("maintenance") == "true" or any(host.get("maintenance") == "true" for host in on)
        runs = running(leaf) and bool(on)
        found[leaf] = {"last_known": runs and all(lost), "unwatched": runs and not all(lost) and maintained}
    return found


def fencing_unknown(root):
    """Whether Pacemaker could not fetch the fencing history: its status is an error then."""
    return any(number(part, "status") for part in root.findall("fence_history"))


def count_listed(root, path):
    """None if the request has excluded that section."""
    is_shown = True
    for option, sections in re.findall(r"--(include|exclude)=(\S+)", root.get("request", "")):
        if {"all", path.split("/")[0]} & set(sections.split(",")):
            is_shown = option == "include"
    return len(root.findall(path)) if is_shown else None


def counts(root, nodes, leaves):
    def true(name):
        return sum(leaf.get(name) == "true" for leaf in leaves)

    def elements(name):
        return sum(1 for part in ("nodes", "resources") for found in root.findall(part) for _ in found.iter(name))

    seen = sights(root, leaves)
    unknown, unwatched = (sum(seen[leaf][key] for leaf in leaves) for key in ("last_known", "unwatched"))
    return {
        "nodes": {"total": len(nodes), "online": sum(n["online"] is True for n in nodes),
                  "standby": sum(n["standby"] is True or n["standby_onfail"] is True for n in nodes),
                  **{key: sum(n[key] is True for n in nodes) for key in ("maintenance", "unclean", "pending")}},
        "resources": {
            "instances": len(leaves), "running": sum(map(running, leaves)) - unknown, "unknown": unknown, "unwatched": unwatched,
            "stopped": sum(leaf.get("role") == "Stopped" for leaf in leaves), "failed": true("failed"),
            "orphaned": sum("true" in (leaf.get("orphaned"), leaf.get("removed")) for leaf in leaves),
            "blocked": true("blocked"), "unmanaged": sum(leaf.get("managed") == "false" for leaf in leaves),
            "disabled": sum((leaf.get("target_role") or "").lower() == "stopped" for leaf in leaves),
            "promoted": sum(leaf.get("role") in ("Promoted", "Master") for leaf in leaves),
            "groups": elements("group"), "clones": elements("clone"), "bundles": elements("bundle"),
        },
        "failed_actions": count_listed(root, "failures/failure"),
        "fencing_events": None if fencing_unknown(root) else len(root.findall("fence_history/fence_event")),
        "bans": count_listed(root, "bans/ban"),
        "tickets": count_listed(root, "tickets/ticket"),
        "haproxy": dict.fromkeys(("frontends", "backends", "listeners", "servers", "servers_up", "servers_down",
                                  "servers_maint", "servers_drain", "servers_nolb", "servers_no_check", "sessions",
                                  "rows_malformed")),
    }


def histories(root, names):
    """What the history says of each id: {id: (fail counts, threshold)}. An instance's number is no part of an id that
    the document does not print with it."""
    found = {name: ([], None) for name in names}
    for part in root.findall("node_history/node"):
        for history in part.findall("resource_history"):
            name = history.get("id")
            name = name if name in found else re.sub(r":[0-9]+$", "", name or "")
            if name not in found:
                continue
            rows, threshold = found[name]
            if threshold is None:
                threshold = score(history.get("migration-threshold"))
            if score(history.get("fail-count")) not in (None, 0):
                rows.append({"node": part.get("name"), "count": score(history.get("fail-count")),
                             **stamp("last_failure", history, "last-failure")})
            found[name] = rows, threshold
    return found


def status_of(path):
    """The root of a document that holds a status, or None."""
    try:
        root = ET.parse(path).getroot()
    except ET.ParseError:
        return None
    is_status = root.tag in ("pacemaker-result", "crm_mon")
    return root if is_status and any(root.find(part) is not None for part in ("summary", "nodes", "resources")) else None


def unjudged(path):
    """The rules that have nothing to judge by."""
    return {"fencing-failed", "fencing-pending"} if fencing_unknown(status_of(path)) else set()


def names_haproxy(element):
    return any("haproxy" in element.get(name, "").lower() for name in ("resource_agent", "image"))


def repeats(root):
    """The resources under nodes that crm_mon -rn lists again in a partly active group or clone."""
    members = {(each.get("id"), on.get("name")) for each in root.findall("resources/*//resource") for on in each.findall("node")}
    return {each for each in root.findall("nodes/node/resource") for on in each.findall("node")[:1] if (each.get("id"), on.get("name")) in members}


def expected(path):
    """The facts of the cluster, or None where the document is none, or none of a status."""
    root = status_of(path)
    if root is None:
        return None
    nodes = [node(element, root) for element in root.findall("nodes/node")]
    tree = [found for part in ("nodes", "resources") for top in root.findall(part)
            for holder in (top.findall("node") if part == "nodes" else [top]) for found in walk(holder)]
    repeated = repeats(root)
    tree = [found for found in tree if found[0] not in repeated]
    leaves = [element for element, _, _ in tree if element.tag == "resource"]
    seen = sights(root, leaves)
    return {
        "summary": summary(root), "counts": counts(root, nodes, leaves), "nodes": nodes,
        "resources": [resource(*found) | seen.get(found[0], {}) for found in tree],
        "failures": [failure(e) for e in root.findall("failures/failure")],
        "fencing": [fencing(e) for e in root.findall("fence_history/fence_event")],
        "bans": [ban(e) for e in root.findall("bans/ban")],
        "tickets": [ticket(e) for e in root.findall("tickets/ticket")],
        "quorum": None, "proxies": [], "services": [], "vips": [], "instances": [],
        "unjoined": {"servers": 0, "services": 0, "vips": 0, "instances": 0},
        "configuration": NO_CONFIGURATION, "haproxy_processes": [], "malformed_rows": [],
        "not_checked": ["corosync", *(["haproxy"] if any(names_haproxy(element) for element, _, _ in tree) else [])],
        "histories": histories(root, {element.get("id") for element, _, _ in tree}),
    }


NO_CONFIGURATION = {
    "state": "off", "error": "a saved status does not contain the configuration",
    **dict.fromkeys(("feature_set", "admin_epoch", "epoch", "num_updates", "last_written", "last_written_text", "user",
                     "client", "origin", "constraints", "fencing_devices", "fencing_levels", "masked")),
}


def natural(name):
    """What orders names as people count: node2 before node10."""
    return [piece.zfill(12) if piece.isdigit() else piece for piece in re.split(r"([0-9]+)", name)]


def settle(wanted, facts):
    """What a document leaves open is taken from the facts as far as it fits: the order of nodes of one kind, the keys'
    own form, and at which instance of an anonymous clone a node's fail count is shown. Yields what does not fit."""
    ranks = [RANK[n["type"]] for n in facts["nodes"]]
    if ranks != sorted(ranks):
        yield f".nodes are not in the order of their kinds: {ranks}"
    for nodes in (wanted["nodes"], facts["nodes"]):
        nodes.sort(key=lambda n: (RANK[n["type"]], natural(n["name"]), n["id"] or ""))
    said, rows = wanted.pop("histories"), facts["resources"]
    if len({row["key"] for row in rows}) != len(rows):
        yield f".resources have one key twice: {sorted(row['key'] for row in rows)}"
    for name, (fail_counts, _) in said.items():
        shown = [each for row in rows if row["id"] == name for each in row["fail_counts"]]
        for counts_of in (shown, fail_counts):
            counts_of.sort(key=lambda each: (each["node"], str(each["count"])))
        if shown != fail_counts:
            yield f".resources: the fail counts of {name} are {shown}, expected {fail_counts}"
    for want, row in zip(wanted["resources"], rows):
        if row["parent"] is not None and not row["key"].count("/"):
            yield f".resources: the key {row['key']!r} does not tell where it stands"
        want |= {"key": row["key"], "fail_counts": row["fail_counts"], "migration_threshold": said[want["id"]][1]}
