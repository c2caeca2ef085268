# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A running scene: starts it, finds what is wrong with it without holter, and resets it between cases.

import contextlib
import csv
import os
import re
import shlex
import socket
import xml.etree.ElementTree as ElementTree

from clients import Clients
from nodes import NODES, LabError, wait_for
from scenes import VIP

SECTIONS = ("crm_config", "resources", "constraints")
# A defect that starts with this was set by a command, and stays until another one clears it.
OVERRIDE = "override: "


class Stage:
    def __init__(self, scene, lab, holter):
        self.scene, self.lab = scene, lab
        self.sections = {}  # of the healthy CIB
        self.moved = set()  # resources that `tidy` has sent home with a constraint
        for node in NODES:
            for path, text in scene.files(node).items():
                lab.write(node, path, text)
            holter.install(node)
            # A longer token than the lab's: corosync then needs less CPU, and a busy host loses no node.
            with open(lab.path(node, "/etc/corosync/corosync.conf")) as file:
                lab.write(node, "/etc/corosync/corosync.conf", re.sub(r"token: \d+", "token: 2500", file.read()))
        scene.install_data(lab)
        for node in NODES:
            lab.write(node, "/srv/wanted", " ".join(f"{unit}.service" for unit in scene.units(node)))
            lab.do("boot", node)
        for node in NODES:
            lab.boot(node)
        self.clients = None

    def start(self):
        if wait_for(lambda: not self.defects(), self.scene.start_s, 2):
            self.clients = Clients(self.scene.services)
        if not self.clients or not self.settle(60):
            raise LabError(f"the scene did not start: {self.complaint()}")
        if self.scene.pacemaker:
            self.sections = self.read_sections(self.cluster_node())

    def complaint(self):
        errors = {f"{service}: {error}" for service, _, _, error in self.clients.log[-20:] if error} if self.clients else ()
        return "; ".join([*self.defects(), *sorted(errors)])

    def haproxy(self, node, command):
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(1)
            connection.connect(f"/proc/{self.lab.pid(node)}/root{self.scene.socket}")
            connection.sendall(f"{command}\n".encode())
            return connection.makefile().read()

    def status(self):
        """A node with quorum and its crm_mon, or None twice."""
        for node in NODES:
            with contextlib.suppress(ElementTree.ParseError):
                status = ElementTree.fromstring(self.lab.attempt(node, "exec crm_mon --output-as=xml --inactive", 3).stdout)
                if status.find("summary/current_dc[@with_quorum='true']") is not None:
                    return node, status
        return None, None

    def cluster_node(self):
        """Where to run Pacemaker's tools."""
        return (self.scene.pacemaker and self.status()[0]) or next(filter(self.lab.pid, NODES))

    def defects(self):
        """How the scene differs from a healthy one, by the kernel, systemd, HAProxy and Pacemaker. Where resources run does not matter."""
        found = [f"{node} is off" for node in NODES if not self.lab.pid(node)]
        for address in sorted({service.address for service in self.scene.services}):
            if len(holders := self.lab.holders(address)) != 1:
                found.append(f"{len(holders)} nodes have {address}")
        for node in filter(self.lab.pid, NODES):
            units = self.scene.units(node)
            states = self.lab.attempt(node, f"exec systemctl is-active {' '.join(units)}", 3).stdout.split() or ["unknown"] * len(units)
            found += [f"{unit} on {node} is {state}" for unit, state in zip(units, states) if state != "active"]
            found += self.haproxy_defects(node) if node in self.scene.balancers else []
        return found + (self.pacemaker_defects() if self.scene.pacemaker else []) + self.scene.defects(self.lab)

    def haproxy_defects(self, node):
        try:
            rows = list(csv.DictReader(self.haproxy(node, "show stat").removeprefix("# ").splitlines()))
        except OSError:
            rows = []
        found = [] if rows else [f"HAProxy on {node} does not respond"]
        for row in rows:
            name = f"{row['pxname']}/{row['svname']} on {node}"
            if row["status"] in ("MAINT", "DRAIN", "STOP", "PAUSED"):
                found.append(f"{OVERRIDE}{name} is {row['status']}")
            elif row["status"] not in ("UP", "OPEN"):
                found.append(f"{name} is not steadily up")
            elif row["type"] == "2" and row["weight"] == "0":
                found.append(f"{OVERRIDE}{name} has weight 0")
        return found

    def pacemaker_defects(self):
        _, status = self.status()
        if status is None:
            return ["no quorum"]
        options = status.find("summary/cluster_options")
        normal = {"stonith-enabled": "true", "maintenance-mode": "false", "stop-all-resources": "false"}
        found = [f"{OVERRIDE}{name}" for name, value in normal.items() if options.get(name, value) != value]
        found += [f"{OVERRIDE}{ban.get('id')}" for ban in status.iterfind("bans/ban")]
        for node in status.iterfind("nodes/node"):
            found += [f"{OVERRIDE}{node.get('name')} is in {mode}" for mode in ("standby", "maintenance") if node.get(mode) == "true"]
            found += [f"{node.get('name')} is offline"] if node.get("online") != "true" else []
        resources = status.findall("resources//resource")
        for resource in resources:
            if resource.get("role") not in ("Started", "Promoted", "Unpromoted") or resource.get("failed") == "true" or resource.get("pending"):
                found.append(f"{resource.get('id')} is not running")
            if resource.get("managed") == "false":
                found.append(f"{OVERRIDE}{resource.get('id')} is unmanaged")
        if sum(resource.get("role") == "Promoted" for resource in resources) != self.scene.promoted:
            found.append("too few promoted instances")
        return found

    def healthy(self):
        return not self.clients.failing() and not self.defects()

    def front(self):
        """The node with the first VIP."""
        holders = self.lab.holders(VIP)
        if len(holders) != 1:
            raise LabError(f"{len(holders)} nodes have the VIP")
        return holders[0]

    def read_sections(self, node):
        configuration = ElementTree.fromstring(self.lab.run(node, "exec cibadmin --query --scope=configuration"))
        return {name: ElementTree.tostring(configuration.find(name), "unicode").strip() for name in SECTIONS}

    def reset(self, seconds):
        """Once a fault is undone, restores the configuration and restarts what has stopped. Returns whether the scene is healthy again."""
        for node in NODES:
            self.lab.attempt(node, f"systemctl reset-failed; exec systemctl start --no-block {' '.join(self.scene.units(node))}")
        if self.scene.pacemaker and not wait_for(self.reset_pacemaker, seconds, 1):
            return False
        self.reload_haproxy()
        return self.settle(seconds)

    def reset_pacemaker(self):
        """Returns False if there is no quorum yet."""
        node, status = self.status()
        if status is None:
            return False
        script = [f"cibadmin --replace --scope={name} --xml-text {shlex.quote(self.sections[name])}"
                  for name, text in self.read_sections(node).items() if text != self.sections[name]]
        script += [f"crm_attribute --node={each.get('name')} --name={mode} --delete"
                   for each in status.iterfind("nodes/node") for mode in ("standby", "maintenance") if each.get(mode) == "true"]
        self.lab.run(node, "\n".join(script))
        return True

    def reload_haproxy(self):
        """A new process has the configured state, and no counters of the last case."""
        for node in self.scene.balancers:
            self.lab.attempt(node, "exec systemctl kill --kill-whom=main --signal=USR2 haproxy")

    def settle(self, seconds):
        return wait_for(lambda: self.scene.is_lost(self.lab) or (self.tidy() and self.healthy()), seconds, 0.7) and not self.scene.is_lost(self.lab)

    def tidy(self):
        """Takes one step to clear failures and to bring resources home. Returns whether none was left to take."""
        if not self.scene.pacemaker:
            return self.lab.holders(VIP) == ["node1"]
        node, status = self.status()
        if status is None:
            return False
        script = []
        if status.find("failures/failure") is not None or status.find("node_history//resource_history[@fail-count]") is not None:
            script.append("crm_resource --cleanup")
        if status.find("fence_history/fence_event") is not None:
            script.append("stonith_admin --cleanup --history '*'")
        moves = [resource for resource, home in self.scene.homes.items()
                 if {each.get("name") for each in status.iterfind(f"resources/*[@id='{resource}']//node")} - {home}]
        script += [f"crm_resource --move --resource={resource} --node={self.scene.homes[resource]}" for resource in moves]
        self.moved.update(moves)
        if self.moved and not script and not self.pacemaker_defects():
            script += [f"crm_resource --clear --resource={resource}" for resource in self.moved]
            self.moved.clear()
        if script:
            self.lab.attempt(node, "\n".join(script))
        return not script and not self.moved

    def forget(self):
        """Removes the scheduler inputs of earlier cases but the last, so that holter does not blame them."""
        for node in NODES:
            directory = self.lab.path(node, "/var/lib/pacemaker/pengine")
            inputs = sorted((entry for entry in os.scandir(directory) if entry.name.endswith(".bz2")), key=lambda entry: entry.stat().st_mtime)
            for entry in inputs[:-1]:
                os.unlink(entry.path)
