# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A random operator on a generated site. It records what holter said about each action, beside what
# Pacemaker, HAProxy and the clients saw. operator_checks.py judges that record.

import contextlib
import itertools
import json
import random
import re
import subprocess
import time
import xml.etree.ElementTree as ElementTree
from typing import Optional

import noise
from generated import operator_checks, recovery
from generated.checks import REFUSED
from generated.links import Json
from generated.plan import NODES
from generated.trial import Trial, save
from holter import note_crash
from nodes import execute
from routes import Route

DRAWN = 4  # actions in a sequence, before its undos
DEADLINE_S = 150
FORCED = 0x01 | 0x08  # maintenance and drain in srv_admin_state
OPERATION = re.compile(r"^(\d+\.\d+) .*Result of (\w+) operation for (\S+) on", re.MULTILINE)


def settings_of(configuration: ElementTree.Element) -> list[str]:
    """Pacemaker's tools leave empty sets behind, and note the time of a cleanup."""
    return sorted(f"{each.tag} {sorted(each.attrib.items())}" for each in configuration.iter()
                  if not each.tag.endswith("_attributes") and each.get("name") != "last-lrm-refresh")


class Operator(Trial):
    def operate(self, count: int) -> None:
        """Runs whole sequences, from the jump host and on a node in turn, until it has done this many actions."""
        self.random = random.Random(f"operator {self.plan.seed}")
        self.record["sequences"] = []
        noise.start(self.scene.services, self.plan.seed, noise.HTTP)
        try:
            self.lab.run(NODES[0], recovery.UNTHROTTLE)
            self.settle()
            self.state = self.observe(time.time())
            for number in itertools.count():
                if sum(bool(each["preview"]) for each in self.record["actions"]) >= count:
                    break
                node = self.random.choice([self.stage.front(), self.random.choice(NODES)]) if number % 2 else None
                self.run_sequence(Route(node or "jump host", self.holter, "sent", node))
            self.record["is_complete"] = True
        finally:
            save(f"{self.directory}/record.json", self.record)
        if any(result.errors for result in operator_checks.of(self.plan, self.record)):
            self.lab.save(f"{self.directory}/cluster")

    def run_sequence(self, route: Route) -> None:
        self.route, self.home, before = route, route.new_home(), self.state
        undoable: list[Json] = []
        opening = self.opening()
        for _ in range(DRAWN):
            words = opening.pop(0) if opening else self.draw(bool(undoable))
            action = self.perform(words, undoable.pop() if words == ["undo"] else None)
            if action["preview"] and action["preview"]["undo"] and action["status"] != REFUSED:
                undoable.append(action)
        while undoable:
            self.perform(["undo"], undoable.pop())
        self.record["sequences"].append({"route": route.name, "before": before, "after": self.state})

    def drained(self, balancer: str) -> Optional[list[str]]:
        """As SERVICE/NODE, since each HAProxy has its own names. None: it is not running."""
        with contextlib.suppress(OSError):
            rows = [line.split() for line in self.stage.haproxy(balancer, "show servers state").splitlines()[2:] if line]
            forced = {(row[1], row[3]) for row in rows if int(row[6]) & FORCED}
            return sorted(f"{each.name}/{node}" for each in self.plan.services for node, name in each.servers.get(balancer, {}).items()
                          if (each.backends[balancer], name) in forced)
        return None

    def observe(self, begun: float) -> Json:
        """The settled site, and the clients' log since `begun`."""
        settled, status = time.time(), self.stage.status()[1]
        configuration = ElementTree.fromstring(self.lab.run(NODES[0], "exec cibadmin --query --scope=configuration"))
        return {"places": {top.get("id"): sorted({node.get("name") for node in top.iter("node")}) for top in status.find("resources")},
                "members": {top.get("id"): sorted({each.get("id") for each in top.iter() if each.tag != "node"}) for top in status.find("resources")},
                "standby": [node.get("name") for node in status.iterfind("nodes/node[@standby='true']")],
                "failures": [each.get("op_key") for each in status.iterfind("failures/failure")],
                "constraints": [[each.get("rsc"), each.get("node")] for each in configuration.iter("rsc_location") if each.attrib["id"].startswith("cli-")],
                "drained": {node: drained for node in self.scene.balancers if (drained := self.drained(node)) is not None},
                "settings": settings_of(configuration), **self.requests(begun, settled)}

    def operations(self, since: float) -> list[tuple[float, str, str]]:
        """The end, task and resource of each, from Pacemaker's log."""
        script = f"exec journalctl --output=short-unix --identifier=pacemaker-controld --since=@{since:.3f}"
        return sorted((float(at), task, resource) for node in NODES for at, task, resource in OPERATION.findall(self.lab.run(node, script)))

    def destinations(self, top: str) -> list[str]:
        haproxy, state = self.plan.haproxy, self.state
        vip = next((each for each in self.plan.vips if each.name == top), None)
        nodes = [self.scene.name_of(node) for node in (self.scene.balancers if vip or top == haproxy.top else NODES)]
        if vip and vip.is_tied:
            nodes = state["places"][haproxy.top]
        return [node for node in nodes if node not in state["standby"] + state["places"][top] and [top, node] not in state["constraints"]]

    def servers(self) -> dict[str, str]:
        """Those that this route can drain: holter's name for each, and the one in the record."""
        balancer = self.route.node or next(iter(self.lab.holders(self.scene.vip)), "")
        if self.plan.level != "admin" or balancer not in self.state["drained"]:
            return {}
        return {f"{each.backends[balancer]}/{name}": f"{each.name}/{node}" for each in self.plan.services
                for node, name in each.servers.get(balancer, {}).items() if f"{each.name}/{node}" not in self.state["drained"][balancer]}

    def opening(self) -> list[list[str]]:
        """Chance too rarely moves an active/passive HAProxy while a server is drained, so the first sequence begins with that."""
        haproxy = self.plan.haproxy
        if self.record["sequences"] or not haproxy.moves or not self.servers():
            return []
        return [["do", "server-drain", self.random.choice(list(self.servers()))],
                ["do", "move", haproxy.top, self.random.choice(self.destinations(haproxy.top))]]

    def draw(self, can_undo: bool) -> list[str]:
        """An action that applies to the site as it is now."""
        state = self.state
        running = {top: nodes for top, nodes in state["places"].items() if nodes and top != "fencing"}
        single = [top for top in running if top not in {each.top for each in self.plan.daemons if not each.moves}]
        online = [[name] for name in map(self.scene.name_of, NODES) if name not in state["standby"] and len(state["standby"]) < 2]
        choices = {"move": [[top, node] for top in single for node in self.destinations(top)],
                   "ban": [[top, node] for top, nodes in running.items() for node in nodes],
                   "clear": [[top] for top, _ in state["constraints"]],
                   "cleanup": [[top] for top in single if top != self.plan.haproxy.top],
                   "restart": [[top] for top in running],
                   "standby": online,
                   "evacuate": online if self.plan.level == "admin" else [],
                   "restore": [[node] for node in state["standby"]],
                   "server-drain": [[server] for server in self.servers()],
                   "undo": [[]] if can_undo else []}
        verbs = [verb for verb, operands in choices.items() if operands]
        # These apply less often than the others.
        verb, = self.random.choices(verbs, [2 if verb in ("move", "clear", "restore", "server-drain") else 1 for verb in verbs])
        return ["undo"] if verb == "undo" else ["do", verb, *self.random.choice(choices[verb])]

    def fail(self, top: str) -> None:
        """Gives a cleanup something to do: a failure from which the resource has recovered."""
        begun, primitive = time.time(), [*self.stage.status()[1].find(f"resources/*[@id='{top}']").iter("resource")][-1].get("id")
        self.lab.run(NODES[0], f"exec crm_resource --fail --resource={primitive} --node={self.state['places'][top][0]}")
        self.wait(lambda: any(task == "start" for _, task, _ in self.operations(begun)), "the resource has restarted")
        self.settle()
        self.state = self.observe(begun)

    def begin_recovery(self, spared: list[str]) -> None:
        """On a node that the action leaves running."""
        node = next(name for name in map(self.scene.name_of, NODES) if name not in self.state["standby"] + spared)
        self.lab.run(NODES[0], recovery.begin(node))
        self.wait(lambda: self.lab.run(NODES[0], "exec crm_mon -1").count(" Starting ") >= 2, "the recovery has begun")

    def end_recovery(self, begun: float) -> Json:
        """When each of its resources had started, and what aborted a transition meanwhile."""
        script = f"exec journalctl --output=cat --identifier=pacemaker-controld --since=@{begun:.3f}"
        seen = {"started": {resource: at for at, task, resource in self.operations(begun) if task == "start" and resource.startswith(recovery.PREFIX)},
                "aborts": [line for node in NODES for line in self.lab.run(node, script).splitlines() if " aborted" in line]}
        self.lab.run(NODES[0], recovery.REMOVE)
        return seen

    def run_holter(self, *words: str) -> tuple[int, list[tuple[float, str]]]:
        """Its exit status, and each line with its time."""
        with subprocess.Popen(["timeout", str(DEADLINE_S), *self.route.argv(self.home, *words)], env=self.holter.environment, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            lines = [(time.time(), line.rstrip()) for line in process.stdout or ()]
        return note_crash(process).returncode, lines

    def perform(self, words: list[str], undone: Optional[Json]) -> Json:
        verb, *operands = words[1:] or words
        if verb == "cleanup":
            self.fail(operands[0])
        action = {"verb": verb, "operands": operands, "route": self.route.name, "before": self.state, "server": self.servers().get(words[-1]),
                  "undoes": undone and {key: undone[key] for key in ("verb", "operands", "before")}}
        done = note_crash(execute(self.route.argv(self.home, *words, "--preview", "--format=json"), DEADLINE_S, env=self.holter.environment))
        status, lines = done.returncode, [(time.time(), line) for line in (done.stdout + done.stderr).splitlines()]
        preview = json.loads(done.stdout) if status == 0 else None
        kind = (undone or action)["verb"]
        is_beside_recovery = bool(preview) and (kind == "server-drain" or len(self.record["actions"]) % 2 == 1)
        if is_beside_recovery:
            self.begin_recovery((undone or action)["operands"][:1])
        begun = time.time()
        if preview:
            # An inverse must work without overriding a warning.
            status, lines = self.run_holter(*words, "--yes" if verb in ("restore", "clear") else f"--yes={preview['target']}")
        returned = time.time()
        self.settle()
        action["operations"] = [each for each in self.operations(begun) if not each[2].startswith(recovery.PREFIX)]
        if is_beside_recovery:
            action["recovery"] = self.end_recovery(begun)
        self.state = self.observe(begun)
        action.update(preview=preview, status=status, lines=lines, returned=returned, after=self.state)
        self.record["actions"].append(action)
        save(f"{self.directory}/record.json", self.record)
        return action
