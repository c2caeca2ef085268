# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The ways to break a scene. Each records how it is undone.

import contextlib
import functools
import re
import shlex
import threading

from nodes import NODES, LabError, wait_for

# What only an operator can repair, and the words by which a step asks for it. Today's JSON has such requests only as prose.
MANUAL = {
    "power": r"(power|switch|turn) (it |\S+ )?on\b|boot ",
    "cable": r"cable|repair the network",
    "firewall": r"firewall|packet filter",
    "file": r"(file|configuration|\.cfg|\.conf) is fixed|(fix|correct|restore|revert) \S*( \S*)?(file|\.cfg|\.conf)",
    "fence-device": r"device works again|(restore|repair) the (fence )?device",
    "disk": r"free (some |up )?(disk )?space|remount",
    "intruder": r"stop the process that does not belong|stop \S*debug-proxy",
}


class Injector:
    """Texts have the placeholders of the case's words. A place is such a text too: a node, or several with spaces between them."""

    def __init__(self, stage, holter, words):
        self.stage, self.lab, self.holter, self.words = stage, stage.lab, holter, words
        self.undos = []  # (key of MANUAL or None, function)

    def fill(self, text):
        return text.format(**self.words)

    def nodes(self, place):
        return self.fill(place).split()

    def undo(self, manual=None):
        """Undoes everything, or one kind of manual repair. What is left is Stage.reset's job."""
        for entry in self.undos[::-1]:
            if manual in (None, entry[0]):
                self.undos.remove(entry)
                entry[1]()

    def requested(self, text):
        """The manual repairs that this text asks for, and that are still to do."""
        return sorted({kind for kind, _ in self.undos if kind and re.search(MANUAL[kind], text, re.IGNORECASE)})


def step(function):
    """Makes `function(injector, ...)` an entry of the fault table: its other arguments are given there, the injector when it is played."""
    return lambda *arguments, **options: lambda injector: function(injector, *arguments, **options)


@step
def run(injector, place, script, undo=None, manual=None):
    for node in injector.nodes(place):
        if undo:
            injector.undos.append((manual, functools.partial(injector.lab.attempt, node, injector.fill(undo))))
        injector.lab.run(node, injector.fill(script))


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


def kill(place, unit):
    return systemctl(place, f"kill --signal=KILL {unit}")


def suspend(place, unit):
    return run(place, f"systemctl kill --signal=STOP {unit}", undo=f"systemctl kill --signal=CONT {unit}")


def spoil(place, unit, signal):
    """See node/app.py."""
    return run(place, f"systemctl kill --signal={signal} {unit}", undo=f"systemctl restart {unit}")


def edit(place, path, expression, then="true"):
    """`then` makes the change take effect, and later the repair."""
    return run(place, f"cp -p {path} {path}.good; sed -i {shlex.quote(expression)} {path}; ! cmp -s {path} {path}.good || exit 1; {then}",
               undo=f"mv {path}.good {path}; {then}", manual="file")


def edit_haproxy(place, expression):
    return edit(place, "/etc/haproxy/haproxy.cfg", expression, "systemctl reload haproxy || true")


def edit_keepalived(place, expression):
    return edit(place, "/etc/keepalived/keepalived.conf", expression, "systemctl reload keepalived")


def firewall(place, rule):
    return run(place, f"iptables -A {rule}", undo=f"iptables -D {rule}", manual="firewall")


@step
def runtime(injector, place, *commands):
    for node in injector.nodes(place):
        if response := injector.stage.haproxy(node, injector.fill(";".join(commands))).strip():
            raise LabError(f"HAProxy on {node}: {response}")


@step
def power_off(injector, place):
    for node in injector.nodes(place):
        injector.undos.append(("power", functools.partial(injector.lab.boot, node)))
        injector.lab.do("kill", node)


@step
def unplug(injector, place, *links):
    for node in injector.nodes(place):
        for link in map(str, links):
            injector.undos.append(("cable", functools.partial(injector.lab.do, "link", node, link, "up")))
            injector.lab.do("link", node, link, "down")


@step
def freeze(injector, place):
    def write(value):
        with open(freezer, "w") as file:
            file.write(value)

    freezer = injector.lab.freezer(injector.fill(place))
    injector.undos.append((None, lambda: write("0")))
    write("1")


@step
def fence_device(injector, mode):
    injector.undos.append(("fence-device", lambda: injector.lab.do("fencing", "ok")))
    injector.lab.do("fencing", mode)


@step
def flap(injector, fault, down_s, up_s, manual=None):
    """Injects and undoes a step in turn."""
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
    fault(inner)
    thread.start()
    injector.undos.append((manual, end))


@step
def during(injector, command, begun, killed=False):
    """Starts a command of holter's, and returns once the script `begun` succeeds on some node. With `killed`, holter dies then."""
    process = injector.holter.spawn(*injector.fill(command).split(), "--yes")
    if not wait_for(lambda: any(injector.lab.attempt(node, injector.fill(begun)).returncode == 0 for node in NODES), 30, 0.1):
        raise LabError(f"holter {command} did not begin")
    if killed:
        process.kill()
