# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The ways to break a scene. Each records how it is undone.

import contextlib
import dataclasses
import functools
import os
import shlex
import subprocess
import tempfile
import threading
import time
from typing import Callable

from nodes import ENVIRONMENT, HERE, LabError, execute, wait_for

# The subjects by which a step may ask to fix a file, besides its path.
OWNERS = {"/etc/haproxy/": "haproxy.cfg haproxy haproxy-clone", "/etc/keepalived/": "keepalived.conf keepalived", "/etc/web.conf": "web", "/etc/api/": "api",
          "/etc/billing.conf": "billing billing-app", "/srv/pg/": "pg_hba.conf pgsql pgsql-clone", "/etc/keystone/": "keystone keystone_public"}


@dataclasses.dataclass
class Undo:
    function: Callable
    fault: str
    node: str  # empty: it is on no node
    # The manual step that does it: TASK[|TASK] [SUBJECT]..., in the words of holter's JSON. Without a subject, the step must name the node.
    # Empty: holter's own commands can do it, or nothing can.
    manual: str

    def is_asked_for(self, task, names, nodes):
        tasks, *subjects = self.manual.split() or [""]
        if task not in tasks.split("|") or (self.node and nodes and self.node not in nodes):
            return False
        return bool((names | nodes) & set(subjects or [self.node])) or not (subjects or self.node)


class Injector:
    """Texts have the placeholders of the case's words. A place is such a text too: a node, or several with spaces between them."""

    def __init__(self, stage, holter, words, noise_s=0):
        self.stage, self.lab, self.holter, self.words = stage, stage.lab, holter, words
        self.noise_s = noise_s  # how long `endure_noise` takes
        self.undos = []
        self.is_repairing = False
        self.fault = ""  # the name of the one that is being injected; empty for steps that only set the scene
        self.done = []  # [node, what was done there], of faults only
        self.decoys = []  # what the other steps did
        self.cut_off = []  # the nodes that the jump host cannot reach
        self.reloads = set()  # the nodes on which only a reload of HAProxy undoes a step

    def fill(self, text):
        return text.format(**self.words)

    def nodes(self, place):
        return self.fill(place).split()

    def inject(self, fault):
        self.fault = fault.name
        self.take(fault.steps)

    def take(self, steps):
        for each in steps:
            each(self)

    def note(self, node, what):
        if self.fault:
            self.done.append([node, self.fill(what)])
        else:
            self.decoys.append(self.fill(what))

    def add_undo(self, function, node="", manual=""):
        self.undos.append(Undo(function, self.fault, node, self.fill(manual) if self.fault else ""))

    def undo(self, undos=None):
        """What is left afterwards is Stage.reset's job."""
        for each in (self.undos if undos is None else undos)[::-1]:
            self.undos.remove(each)
            each.function()

    def repair(self, task, names, nodes):
        """Undoes what a manual step asks for. Returns whether there was anything."""
        asked = [each for each in self.undos if each.is_asked_for(task, names, nodes)]
        self.is_repairing = True
        self.undo(asked)
        self.is_repairing = False
        return bool(asked)

    def can_end(self, fault):
        return not fault.latent or bool(fault.cured) or any(each.manual for each in self.undos if each.fault == fault.name)

    def lasts(self, fault):
        """Whether a latent fault is still there."""
        if fault.cured:
            return self.lab.attempt(self.fill(fault.cured[0]), self.fill(fault.cured[1]), 3).returncode != 0
        return any(each.fault == fault.name for each in self.undos)


def step(function):
    """Makes `function(injector, ...)` an entry of the fault table: its other arguments are given there, the injector when it is played."""
    return lambda *arguments, **options: lambda injector: function(injector, *arguments, **options)


@step
def run(injector, place, script, undo=None, manual="", timeout=60):
    for node in injector.nodes(place):
        injector.note(node, script)
        if undo:
            injector.add_undo(functools.partial(injector.lab.attempt, node, injector.fill(undo)), node, manual)
        injector.lab.run(node, injector.fill(script), timeout)


@step
def repairable(injector, function, manual):
    """A manual step runs `function(injector)`. Unlike an undo, it does not run at the end of a case."""
    injector.add_undo(lambda: injector.is_repairing and function(injector), manual=manual)


@step
def until(injector, place, script, seconds=90):
    """Waits until the script succeeds on each of these nodes. As a fault's last step, it takes the place of `reacts_s`."""
    for node in injector.nodes(place):
        if not wait_for(lambda: injector.lab.attempt(node, injector.fill(script), 10).returncode == 0, seconds, 0.7):
            raise LabError(f"{node}: still false after {seconds}s: {injector.fill(script)}")


@step
def until_healthy(injector):
    if not wait_for(injector.stage.healthy, injector.stage.scene.start_s, 1):
        raise LabError(f"not healthy: {injector.stage.complaint()}")


@step
def endure_noise(injector):
    time.sleep(injector.noise_s)


@step
def with_holter(injector, command, otherwise=None):
    """An operator runs this command, which includes its --yes. If holter refuses, the operator takes the step `otherwise`."""
    injector.note("", f"holter {command}")
    done = injector.holter.run("holter", *shlex.split(injector.fill(command)), timeout=120)
    if done.returncode == 1 and otherwise:
        otherwise(injector)
    elif done.returncode == 1:
        raise LabError(f"holter {command}: {(done.stdout + done.stderr)[-500:]}")


def cluster(script, undo=None):
    return run("{front}", script, undo)


def parameter(resource, name, value, *options):
    return cluster(f"crm_resource --resource={resource} {' '.join(options)} --set-parameter={name} --parameter-value={value}")


def meta(resource, name, value):
    return parameter(resource, name, value, "--meta")


def cluster_property(name, value):
    return cluster(f"crm_attribute --name={name} --update={value}")


def constraint(xml):
    return cluster(f"cibadmin --create --scope=constraints --xml-text {shlex.quote(xml)}")


def systemctl(place, command):
    return run(place, f"systemctl {command}")


def background(place, name, command, manual=""):
    return run(place, f"systemd-run --quiet --collect --unit={name} {command}", f"systemctl stop {name}", manual)


def kill(place, unit):
    return systemctl(place, f"kill --signal=KILL {unit}")


def suspend(place, unit):
    return run(place, f"systemctl kill --signal=STOP {unit}", undo=f"systemctl kill --signal=CONT {unit}")


def spoil(place, unit, signal):
    """See node/app.py."""
    return run(place, f"systemctl kill --signal={signal} {unit}", undo=f"systemctl kill --signal=HUP {unit}")


def edit(place, path, expression, then="true", owners=""):
    """`then` makes the change take effect, and later the repair."""
    owners = owners or next((names for prefix, names in OWNERS.items() if path.startswith(prefix)), "")
    return run(place, f"cp -p {path} {path}.good; sed -i {shlex.quote(expression)} {path}; ! cmp -s {path} {path}.good || exit 1; {then}",
               undo=f"mv {path}.good {path}; {then}", manual=f"fix-file {path} {owners}")


def edit_haproxy(place, expression):
    return edit(place, "/etc/haproxy/haproxy.cfg", expression, "systemctl reload haproxy || true")


def edit_keepalived(place, expression):
    return edit(place, "/etc/keepalived/keepalived.conf", expression, "systemctl reload keepalived")


def firewall(place, rule, manual="unblock-traffic"):
    return run(place, f"iptables -A {rule}", undo=f"iptables -D {rule}", manual=manual)


@step
def cut_off(injector, place):
    """The jump host no longer reaches the node's own addresses. Clients still reach a VIP there."""
    for node in injector.nodes(place):
        injector.cut_off.append(node)
        firewall(node, f"INPUT -s 10.77.0.254,10.77.1.254 -d 10.77.0.{node[-1]},10.77.1.{node[-1]} -j DROP")(injector)


@step
def network_setting(injector, place, name, value, normal):
    """From outside, because a node's /proc/sys is read-only."""
    def write(setting):
        subprocess.run(["nsenter", f"--target={injector.lab.pid(node)}", "--net", "sysctl", "-qw", f"net.{name}={setting}"], env=ENVIRONMENT, check=True)

    node = injector.fill(place)
    injector.note(node, f"sysctl {name}")
    injector.add_undo(lambda: write(normal), node, "fix-file sysctl.conf haproxy")
    write(value)


@step
def stray_host(injector, address):
    """Plugs a machine that has this address into the lab's switch."""
    def remove():
        process.kill()
        process.wait()

    script = f"""ip link add eth0 up type veth peer name stray netns {os.getpid()}
        nsenter --target={os.getpid()} --net ip link set stray master br0 up
        ip address add {address}/24 dev eth0
        echo; exec python3 {HERE}/node/nuisance.py claim {address}"""
    process = subprocess.Popen(["setpriv", "--pdeathsig=KILL", "unshare", "--net", "sh", "-ec", script], stdout=subprocess.PIPE, env=ENVIRONMENT)
    injector.add_undo(remove, manual=f"stop-interference {address}")
    if not process.stdout.readline():
        raise LabError("the stray host did not start")


@step
def reboot(injector, place):
    """Its units stop cleanly, the last one first."""
    for node in injector.nodes(place):
        injector.lab.run(node, "\n".join(f"systemctl stop {unit}" for unit in injector.stage.scene.units(node)[::-1]), 180)
        injector.lab.do("kill", node)
        injector.lab.boot(node)


@step
def runtime(injector, place, *commands, undo=()):
    """Without commands that undo these, a reload does."""
    for node in injector.nodes(place):
        injector.note(node, f"haproxy-runtime {';'.join(commands)}")
        if undo:
            injector.add_undo(functools.partial(injector.stage.haproxy, node, injector.fill(";".join(undo))), node)
        else:
            injector.reloads.add(node)
        if response := injector.stage.haproxy(node, injector.fill(";".join(commands))).strip():
            raise LabError(f"HAProxy on {node}: {response}")


@step
def power_off(injector, place):
    for node in injector.nodes(place):
        injector.note(node, "power off")
        injector.add_undo(functools.partial(injector.lab.boot, node), node, "power-on")
        injector.lab.do("kill", node)
        # Orphaned sockets can keep its network stack alive for a while, and that would refuse connections.
        for link in 0, 1:
            execute(["ip", "link", "delete", f"{node}-{link}"], 10, env=ENVIRONMENT)


@step
def unplug(injector, place, *links):
    for node in injector.nodes(place):
        injector.note(node, "unplug")
        for link in map(str, links):
            injector.add_undo(functools.partial(injector.lab.do, "link", node, link, "up"), node, "repair-link")
            injector.lab.do("link", node, link, "down")


@step
def freeze(injector, place):
    def write(value):
        with open(freezer, "w") as file:
            file.write(value)

    node = injector.fill(place)
    injector.note(node, "freeze")
    freezer = injector.lab.freezer(node)
    injector.add_undo(lambda: write("0"), node, "power-on")
    write("1")


@step
def fence_device(injector, mode):
    injector.add_undo(lambda: injector.lab.do("fencing", "ok"), manual="repair-fence-device")
    injector.lab.do("fencing", mode)


@step
def flap(injector, fault, down_s, up_s, manual=""):
    """Injects and undoes a step in turn, until its manual repair is done."""
    def repeat():
        while not ended.wait(down_s):
            inner.undo()
            if ended.wait(up_s):
                break
            with contextlib.suppress(LabError):  # a step of holter's may have removed its target
                fault(inner)
        inner.undo()

    def end():
        ended.set()
        thread.join()

    inner, ended, thread = Injector(injector.stage, injector.holter, injector.words), threading.Event(), threading.Thread(target=repeat, daemon=True)
    inner.fault = injector.fault
    fault(inner)
    injector.done += inner.done
    injector.add_undo(end, *((inner.undos[0].node, manual or inner.undos[0].manual) if inner.undos else ()))
    thread.start()


@step
def during(injector, command, begun, killed=False):
    """Starts a command of holter's, and returns once the script `begun` succeeds on some node. With `killed`, holter dies then."""
    def has_begun():
        has_exited = process.poll() is not None
        if any(injector.lab.attempt(node, injector.fill(begun)).returncode == 0 for node in injector.lab.nodes):
            return True
        if has_exited:
            output.seek(0)
            raise LabError(f"holter {command} exited before it was seen to begin: {output.read()[-500:]}")
        return False

    injector.note("", f"holter {command}")
    with tempfile.TemporaryFile("w+") as output:
        process = injector.holter.spawn(*injector.fill(command).split(), "--yes", output=output)
        if not wait_for(has_begun, 90, 0.1):
            raise LabError(f"holter {command} did not begin")
    if killed:
        process.kill()
