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

from clients import Clients, Ledger
from nodes import LabError, wait_for
from pcs import IS_IDLE

SECTIONS = ("crm_config", "resources", "constraints")
# A defect that starts with this was set by a command, and stays until another one clears it.
OVERRIDE = "override: "


class Stage:
    def __init__(self, scene, lab, holter):
        self.scene, self.lab = scene, lab
        self.sections = {}  # of the healthy CIB
        self.moved = set()  # resources that `tidy` has sent home with a constraint
        lab.add_hosts(scene.etc_hosts())
        if scene.login != "root":
            lab.add_sudoer(scene.login)
        if lab.flavor:
            scene.move_socket(lab.flavor["haproxy_socket"])
        for node in lab.nodes:
            # A longer token than the lab's: corosync then needs less CPU, and a busy host loses no node.
            with open(lab.path(node, "/etc/corosync/corosync.conf")) as file:
                lab.write(node, "/etc/corosync/corosync.conf", re.sub(r"token: \d+", "token: 2500", file.read()))
            lab.write(node, "/srv/hostname", scene.name_of(node).split(".")[0])
            for path, text in scene.files(node).items():
                lab.write(node, path, text)
            holter.install(node)
        scene.install_data(lab)
        for node in self.lab.nodes:
            lab.write(node, "/srv/wanted", " ".join(f"{unit}.service" for unit in scene.units(node)))
            lab.do("boot", node)
        for node in self.lab.nodes:
            lab.boot(node)
        self.clients = None

    def start(self):
        self.scene.setup(self.lab)
        if wait_for(self.advance_start, self.scene.start_s, 2):
            self.clients = Clients(self.scene.services)
        if not self.clients or not self.settle(60, self.scene.homes):
            raise LabError(f"the scene did not start: {self.complaint()}")
        if self.scene.pacemaker:
            self.sections = self.read_sections(self.cluster_node())

    def advance_start(self):
        """Returns whether everything is up. On a busy host, Pacemaker can take a queued start of a
        unit for a failed one, and tries again only after a cleanup."""
        if not self.defects():
            return True
        if self.is_idle():
            self.tidy(homes={})
        return False

    def complaint(self):
        errors = {f"{service}: {error}" for service, _, _, error in self.clients.log[-20:] if error} if self.clients else ()
        return "; ".join([*self.defects(), *sorted(errors)])

    def haproxy(self, node, command):
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(1)
            connection.connect(f"/proc/{self.lab.pid(node)}/root{self.scene.socket_of(node)}")
            connection.sendall(f"{command}\n".encode())
            return connection.makefile().read()

    def status(self):
        """A node with quorum and its crm_mon, or None twice."""
        for node in self.lab.nodes:
            with contextlib.suppress(ElementTree.ParseError):
                status = ElementTree.fromstring(self.lab.attempt(node, "exec crm_mon --output-as=xml --inactive", 3).stdout)
                if status.find("summary/current_dc[@with_quorum='true']") is not None:
                    return node, status
        return None, None

    def cluster_node(self):
        """Where to run Pacemaker's tools."""
        return (self.scene.pacemaker and self.status()[0]) or next(filter(self.lab.pid, self.lab.nodes))

    def defects(self):
        """How the scene differs from a healthy one, by the kernel, systemd, HAProxy and Pacemaker. Where resources run does not matter."""
        found = [f"{node} is off" for node in self.lab.nodes if not self.lab.pid(node)]
        for address in sorted({service.address for service in self.scene.services}):
            if len(holders := self.lab.holders(address)) != 1:
                found.append(f"{len(holders)} nodes have {address}")
        for node in filter(self.lab.pid, self.lab.nodes):
            units = self.scene.units(node)
            states = self.lab.attempt(node, f"exec systemctl is-active {' '.join(units)}", 3).stdout.split() or ["unknown"] * len(units)
            found += [f"{unit} on {node} is {state}" for unit, state in zip(units, states) if state != "active"]
            found += self.haproxy_defects(node) if node in self.scene.active_balancers(self.lab) and self.scene.socket else []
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
            elif row["status"] not in ("UP", "OPEN", "no check") and not (row["status"] == "DOWN" and self.scene.may_be_down(row)):
                found.append(f"{name} is not steadily up")
            elif row["type"] == "2" and row["weight"] == "0":
                found.append(f"{OVERRIDE}{name} has weight 0")
        return found

    def modes(self, node):
        """Those of a node in crm_mon's XML that the healthy scene does not have."""
        modes = ("maintenance",) if node.get("name") in map(self.scene.name_of, self.scene.standby) else ("standby", "maintenance")
        return [mode for mode in modes if node.get(mode) == "true"]

    def pacemaker_defects(self):
        _, status = self.status()
        if status is None:
            return ["no quorum"]
        options = status.find("summary/cluster_options")
        normal = {"stonith-enabled": str(self.scene.fencing).lower(), "maintenance-mode": "false", "stop-all-resources": "false"}
        found = [f"{OVERRIDE}{name}" for name, value in normal.items() if options.get(name, value) != value]
        found += [f"{OVERRIDE}{ban.get('id')}" for ban in status.iterfind("bans/ban") if not re.fullmatch(self.scene.bans, ban.get("id"))]
        for node in status.iterfind("nodes/node"):
            found += [f"{OVERRIDE}{node.get('name')} is in {mode}" for mode in self.modes(node)]
            found += [f"{node.get('name')} is offline"] if node.get("online") != "true" else []
        # A clone with fewer instances than nodes can list the probe of another node as a stopped orphan.
        resources = [item for item in status.iterfind("resources//resource") if (item.get("orphaned"), item.get("active")) != ("true", "false")]
        if sum(resource.get("role") == "Stopped" for resource in resources) == self.scene.stopped:
            resources = [resource for resource in resources if resource.get("role") != "Stopped"]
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

    def is_idle(self):
        return not self.scene.pacemaker or self.lab.attempt(self.cluster_node(), IS_IDLE, 5).returncode == 0

    def instances(self):
        """NAME@NODE: a value that a restart changes. The node itself is `boot`."""
        return {f"{name}@{node}": value for node in filter(self.lab.pid, self.lab.nodes)
                for name, value in {"boot": self.lab.pid(node), **self.scene.instances(self.lab, node)}.items()}

    def overrides(self):
        return [defect for defect in self.defects() if defect.startswith(OVERRIDE)]

    def missing_writes(self):
        return {service.name: service.request.missing(self.lab) for service in self.scene.services if isinstance(service.request, Ledger)}

    def front(self):
        """The node with the first VIP."""
        holders = self.lab.holders(self.scene.vip)
        if len(holders) != 1:
            raise LabError(f"{len(holders)} nodes have the VIP")
        return holders[0]

    def read_sections(self, node):
        configuration = ElementTree.fromstring(self.lab.run(node, "exec cibadmin --query --scope=configuration"))
        return {name: ElementTree.tostring(configuration.find(name), "unicode").strip() for name in SECTIONS}

    def restore(self, seconds):
        """Once a fault is undone, restores the CIB and starts what has stopped."""
        self.scene.reset(self.lab)
        for node in self.lab.nodes:
            self.lab.attempt(node, f"systemctl reset-failed; exec systemctl start --no-block {' '.join(self.scene.units(node))}")
        return not self.scene.pacemaker or wait_for(self.reset_pacemaker, seconds, 1)

    def recover(self, seconds, reloads):
        """Does only what an operator would: no resource is sent home, and HAProxy is reloaded only
        on these nodes. Returns whether the scene is healthy again."""
        if not self.restore(seconds):
            return False
        for node in reloads:
            self.scene.reload_haproxy(self.lab, node)
        return self.settle(seconds, homes={})

    def reset(self, seconds):
        """Returns whether the scene is fit for another case."""
        if not self.restore(seconds):
            return False
        for node in self.scene.balancers:
            self.scene.reload_haproxy(self.lab, node)
        return self.settle(seconds, self.scene.homes)

    def reset_pacemaker(self):
        """Returns False if there is no quorum yet, or a command has failed."""
        node, status = self.status()
        if status is None:
            return False
        try:
            self.restore_cib(node, status)
        except LabError as error:  # a delayed fencing can hit this node
            print(f"{self.scene.name}: retrying the reset: {error}", flush=True)
            return False
        return True

    def restore_cib(self, node, status):
        script = [f"cibadmin --replace --scope={name} --xml-text {shlex.quote(self.sections[name])}"
                  for name, text in self.read_sections(node).items() if text != self.sections[name]]
        script += [f"crm_attribute --node={each.get('name')} --name={mode} --delete"
                   for each in status.iterfind("nodes/node") for mode in self.modes(each)]
        self.lab.run(node, "\n".join(script))

    def settle(self, seconds, homes):
        return wait_for(lambda: self.scene.is_lost(self.lab) or (self.tidy(homes) and self.healthy()), seconds, 0.7) and not self.scene.is_lost(self.lab)

    def tidy(self, homes):
        """Takes one step to clear failures and to bring resources home. Returns whether none was left to take."""
        if not self.scene.pacemaker:
            return not self.scene.vip_home or self.lab.holders(self.scene.vip) == [self.scene.vip_home]
        node, status = self.status()
        if status is None:
            return False
        script = []
        if status.find("failures/failure") is not None or status.find("node_history//resource_history[@fail-count]") is not None:
            script.append(self.scene.cleanup)
        if status.find("fence_history/fence_event") is not None:
            script.append("stonith_admin --cleanup --history '*'")
        moves = [resource for resource, home in homes.items()
                 if {each.get("name") for each in status.iterfind(f"resources/*[@id='{resource}']//node")} - {self.scene.name_of(home)}]
        script += [f"crm_resource --move --resource={resource} --node={self.scene.name_of(homes[resource])}" for resource in moves]
        self.moved.update(moves)
        if self.moved and not script and not self.pacemaker_defects():
            script += [f"crm_resource --clear --resource={resource}" for resource in self.moved]
            self.moved.clear()
        if script:
            self.lab.attempt(node, "\n".join(script))
        return not script and not self.moved

    def forget(self):
        """Removes the scheduler inputs of earlier cases but the last, so that holter does not blame them."""
        for node in self.lab.nodes:
            directory = self.lab.path(node, "/var/lib/pacemaker/pengine")
            inputs = sorted((entry for entry in os.scandir(directory) if entry.name.endswith(".bz2")), key=lambda entry: entry.stat().st_mtime)
            for entry in inputs[:-1]:
                os.unlink(entry.path)
