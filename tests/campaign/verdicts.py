# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Every route gives the same verdict, or names what it cannot see. One lab goes through many states,
# and each is read by all commands over all routes.

import contextlib
import dataclasses
import re
import time

import routes
from holter import CRASHES
from inject import Injector, cluster, cluster_property, constraint, edit, kill, runtime, suspend, systemctl, until
from nodes import OUTSIDE, LabError, wait_for
from pcs import IS_IDLE, has_failed
from scenes import VIP, Keepalived
from sites import company
from sites._balancers import UNINSTALL

NOTICE_S = 25  # a running holter's deadline
SETTLE_S = 120  # the site's
CALM_S = 10  # about as long as it takes to start new holters


@dataclasses.dataclass
class State:
    name: str
    status: str
    steps: list
    # Route or command: what it must name as not checked if its status is lower. No other has an excuse.
    blind: dict = dataclasses.field(default_factory=dict)

    def is_right(self, reading):
        if reading.status == self.status:
            return True
        is_lower = reading.status in routes.STATUSES[:routes.STATUSES.index(self.status)]
        excuse = self.blind.get(reading.route) or self.blind.get(reading.command)
        return is_lower and bool(excuse and re.search(excuse, reading.unseen, re.IGNORECASE))


STEPS = {case.name: case.steps for case in company.CASES}
IN_HAPROXY = {"passive": "haproxy"}
PIN = ('<rsc_location id="pin" rsc="wiki-group"><rule id="pin-rule" score="-INFINITY">'
       f'<expression id="pin-node" attribute="#uname" operation="ne" value="{company.NAMES["node2"]}"/></rule></rsc_location>')


class Cluster(company.Company):
    monitor_s = 1800  # so that a fault lasts until all routes have read it
    states = (
        State("healthy", "ok", []),
        *(State(name, "critical", STEPS[name], IN_HAPROXY) for name in (
            "haproxy-suspended", "certificate-expired", "servers-hanging", "servers-failing", "vip-removed", "apache-killed", "wiki-disabled")),
        *(State(name, "warning", STEPS[name], IN_HAPROXY) for name in ("server-killed", "typo")),
        State("servers-killed", "critical", [kill(OUTSIDE, company.ALL_SHOPS)], IN_HAPROXY),
        State("servers-disabled", "critical", [runtime("node1", *(f"disable server shop/{name}" for name in company.SHOPS),
                                                       undo=[f"enable server shop/{name}" for name in company.SHOPS])], IN_HAPROXY),
        State("haproxy-stopped", "critical", [cluster("systemctl stop haproxy", "systemctl start haproxy")], IN_HAPROXY),
        State("fencing-disabled", "warning", [cluster_property("stonith-enabled", "false")]),
        State("wiki-pinned", "warning", [constraint(PIN)], {"follower": "redundancy"}),
        State("action-failed", "warning", [cluster(f"crm_resource --fail --resource=fencing --node={company.NAMES['node3']}"),
                                           until("node1", f"{has_failed('fencing')} && {IS_IDLE}")]),
        State("standby", "warning", STEPS["planned.standby"]),
        State("haproxy-moved", "ok", company.MOVE),
        State("spare-stopped", "warning", [systemctl("node3", "stop pacemaker corosync")]))


class Balancers(Keepalived):
    """Nothing but keepalived's file says that there is a VIP: HAProxy binds all addresses, and no unit is enabled."""
    name = "balancers"
    programs = (*Keepalived.programs, "/usr/bin/curl", "/usr/bin/sudo")
    hosts = Keepalived.nodes
    EXIT = edit("node2 node1", "/etc/keepalived/keepalived.conf", "s/eth0/eth7/", "systemctl restart keepalived || true")
    states = (
        State("healthy", "ok", []),
        State("keepalived-exited", "critical", [EXIT, until("node1 node2", "! pgrep --exact keepalived")], dict.fromkeys(("active", "passive"), "haproxy")),
        # To a cold command, the file may as well be left over.
        State("keepalived-stopped", "critical", [systemctl("node2 node1", "stop keepalived")],
              dict.fromkeys((*routes.LOGINS, "active", "passive"), "keepalived")),
        State("haproxy-suspended", "critical", [suspend("node1", "haproxy")], IN_HAPROXY),
        State("unit-killed", "warning", [kill("node3", "web")]))

    def files(self, node):
        files = super().files(node)
        if node not in self.balancers:
            return {**files, "/srv/boot": UNINSTALL + "rm /etc/haproxy/haproxy.cfg\n"}
        haproxy = files["/etc/haproxy/haproxy.cfg"].replace(f"bind {VIP}", "bind *").replace("timeout check 1500ms", "timeout check 10s")
        return {**files, "/srv/boot": UNINSTALL, "/etc/haproxy/haproxy.cfg": haproxy}


SCENES = {scene.name: scene for scene in (Cluster(), Balancers())}


def await_effect(stage, state):
    """The clients confirm the expected status: it is critical if and only if their requests fail."""
    def is_confirmed():
        if state.status == "critical":
            return any(error for _, start, _, error in stage.clients.since(begun) if start >= begun)
        return not stage.clients.failing(begun)

    begun = time.time()
    if not wait_for(is_confirmed, SETTLE_S):
        raise LabError(f"{state.name} is not {state.status} for the clients: {stage.complaint()}")


def report(title, state, readings, path):
    """Prints the result, saves all output, and returns whether all readings are right."""
    wrong = [reading for reading in readings if not state.is_right(reading)]
    same = sum(reading.status == state.status for reading in readings)
    print(f"{'FAIL' if wrong else 'PASS'}: {title}: {same} {state.status}, {len(readings) - same - len(wrong)} not checked", flush=True)
    for reading in wrong[:8]:
        print(f"  {reading.route} {reading.command} is {reading.status}: {' '.join(reading.output.split())[:240]}", flush=True)
    with open(path, "w") as file:
        file.writelines(f"=== {reading.route} {reading.command}: {reading.status}\n{reading.output}\n" for reading in readings)
    return not wrong


def are_calm(everyone):
    return all(route.read("serve").status == "ok" for route in everyone)


def compare(stage, holter, states, directory):
    """Returns the exit status. The running holters are costly to start, so they are replaced only if they still warn of the last fault."""
    everyone, passed = routes.of(holter, "node1", "node2"), 0
    routes.each(routes.Route.prove, [route for route in everyone if not route.node])
    with contextlib.ExitStack() as watchers:
        for state in states:
            begun, injector = time.time(), Injector(stage, holter, {"front": "node1"})
            if state is states[0] or not wait_for(lambda: are_calm(everyone), CALM_S, 0.7):
                watchers.close()
                watchers.enter_context(routes.watching(everyone))
            injector.take(state.steps)
            await_effect(stage, state)
            readings = routes.read_all(everyone, state.is_right, NOTICE_S)
            passed += report(f"{state.name} ({time.time() - begun:.0f}s)", state, readings, f"{directory}/{state.name}.txt")
            injector.undo()
            if state is not states[-1] and not stage.reset(SETTLE_S):
                raise LabError(f"the site did not recover from {state.name}: {stage.complaint()}")
    print(*CRASHES, f"{passed} passed, {len(states) - passed} failed, 0 skipped; the output is in {directory}", sep="\n")
    return int(passed < len(states) or bool(CRASHES))
