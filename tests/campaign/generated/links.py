# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A site's links as sentences, from the plan and from holter's snapshot, so that the two can be compared.

import itertools
from typing import Any, Optional

from generated.plan import CONTAINERS, Daemon, Plan
from nodes import OUTSIDE

Json = dict[str, Any]


def owner_of(daemon: Daemon, node: str) -> str:
    """An OCF agent's daemon has no unit of its own, and the unit around a container does not matter."""
    owners = []
    if daemon.runner in CONTAINERS:
        owners.append(f"container {daemon.names[node]}")
    elif daemon.runner not in ("agent", "anything"):
        owners.append(f"unit {daemon.names[node]}.service")
    if daemon.resource:
        owners.append(f"resource {daemon.resource}")
    return " of ".join(owners)


def planned(plan: Plan) -> set[str]:
    links = {f"HAProxy on {node} is {owner_of(plan.haproxy, node)}" for node in plan.haproxy.nodes}
    for service in plan.services:
        backends = {node: name for node, name in service.backends.items() if node in plan.haproxy.nodes}
        links |= {f"{address} leads to {name}" for address in service.addresses for name in backends.values()}
        links |= {f"{one} is {other}" for one, other in itertools.combinations(sorted(set(backends.values())), 2)}
        for balancer, node in itertools.product(backends, set(service.daemon.nodes) - {OUTSIDE}):
            links.add(f"{balancer}'s {service.backends[balancer]}/{service.servers[balancer][node]} is {owner_of(service.daemon, node)} on {node}")
    return links


def node_of(plan: Plan, host: Optional[str]) -> str:
    for node, name in plan.hostnames.items():
        if host and host.rpartition("@")[2] in (name, name.partition(".")[0], f"10.77.0.{node[-1]}", f"10.77.1.{node[-1]}"):
            return node
    return str(host)


def found_owner(link: Json) -> str:
    """A bundle stands for its replicas, whose numbers are Pacemaker's choice."""
    owners = []
    if link["container"]:
        owners.append(f"container {link['container'].partition('-podman-')[0]}")
    elif link["unit"] not in (None, "pacemaker.service"):
        owners.append(f"unit {link['unit']}")
    if resource := link["primitive"] or link["resource"]:
        owners.append(f"resource {resource.partition('-podman-')[0]}")
    return " of ".join(owners) or "unknown"


def found_routes(plan: Plan, path: list[Json]) -> set[str]:
    def needs(hop: Json, kind: str) -> list[Json]:
        return [path[need["hop"]] for need in hop["needs"] if path[need["hop"]]["kind"] == kind]

    addresses = {vip.name: vip.address for vip in plan.all_vips}
    backends = {name for service in plan.services for name in service.backends.values()}
    return {f"{addresses.get(vip['name'], vip['name'])} leads to {service['name']}"
            for service in path if service["kind"] == "service" and service["name"] in backends
            for route in (service, *needs(service, "route")) for vip in needs(route, "vip")}


def is_idle(plan: Plan, server: Json) -> bool:
    """Whether its daemon is running on another node, and holter gives it that daemon's resource or none."""
    return any(server["server"] == name and node not in service.daemon.nodes and server["resource"] in (None, *service.daemon.resources)
               for service in plan.services for servers in service.servers.values() for node, name in servers.items())


def is_outside(plan: Plan, server: Json) -> bool:
    """Whether it is outside the cluster, and holter claims to know nothing about it."""
    names = {servers.get(OUTSIDE) for service in plan.services for servers in service.servers.values()}
    return server["server"] in names and found_owner(server) == "unknown" and node_of(plan, server["host"]) not in plan.hostnames


def found(plan: Plan, cluster: Json) -> set[str]:
    inventory = cluster.get("inventory") or {"servers": [], "instances": []}
    balancers = {each["instance"]: node_of(plan, each["host"]) for each in inventory["instances"]}
    links = found_routes(plan, cluster["path"])
    links |= {f"HAProxy on {balancers[each['instance']]} is {found_owner(each)}" for each in inventory["instances"]}
    links |= {f"{balancers.get(each['instance'])}'s {each['backend']}/{each['server']} is {found_owner(each)} on {node_of(plan, each['host'])}"
              for each in inventory["servers"] if not is_idle(plan, each) and not is_outside(plan, each)}
    return links | {f"{one['backend']} is {other['backend']}" for one, other in itertools.permutations(inventory["servers"], 2)
                    if one["service"] == other["service"] and one["backend"] < other["backend"]}
