# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the tests of the commands share: which commands they are of, looking by other tools, doing and taking back."""

import xml.etree.ElementTree as ET

from acts import Actor, configuration, empty_sets_gone, placement, same
from console import until

CHECKS = {}


def command(*ways):
    """A test of these ways of a command: "standby", "ticket grant"."""
    def register(function):
        for way in ways:
            assert way not in CHECKS, way
            CHECKS[way] = function
        return function
    return register


# --- looking, by other tools ------------------------------------------------------------------------------------------


def crm_mon(lab, node="node1"):
    return ET.fromstring(lab.out(node, "crm_mon", "-1", "--output-as=xml"))


def node_attribute(lab, node, name):
    return lab.run("node1", "crm_attribute", f"--node={node}", f"--name={name}", "--query", "--quiet").stdout.strip()


def node_is(lab, node, attribute):
    return crm_mon(lab).find(f"nodes/node[@name='{node}']").get(attribute)


def meta(lab, resource, name):
    return lab.run("node1", "crm_resource", "--meta", f"--resource={resource}", f"--get-parameter={name}").stdout.strip()


def managed(lab, resource):
    return crm_mon(lab).find(f".//resource[@id='{resource}']").get("managed")


def option(lab, name):
    return lab.run("node1", "crm_attribute", "--type=crm_config", f"--name={name}", "--query", "--quiet").stdout.strip()


def ticket(lab, attribute):
    document = ET.fromstring(lab.out("node1", "crm_ticket", "--ticket=north", "--query-xml").split("\n", 1)[1])
    return document.get(attribute)


def proxy(lab, backend, name):
    return next(row for row in lab.stats("node1").rows if (row["pxname"], row["svname"]) == (backend, name))


def another_node(lab, resource):
    return "node3" if "node3" not in placement(lab)[resource] else "node2"


# --- doing and taking back --------------------------------------------------------------------------------------------


def there_and_back(lab, words, check, back=None, node="node1", yes="--yes"):
    """Does an undoable command, looks at it, takes it back by the journal, and finds what was before."""
    actor = Actor(lab, node)
    before = configuration(lab)
    actor.do(*words, yes)
    check()
    same(actor.journal()[-1]["state"], "done")
    actor.take_back()
    lab.wait("stable")
    after = configuration(lab)
    assert after == before or empty_sets_gone(after) == empty_sets_gone(before), f"{words}: {before}\nbecame\n{after}"
    if back is not None:
        back()


def for_good(lab, words, reason, yes="--yes"):
    """Does a command that cannot be taken back, which is said before and kept in the journal."""
    actor = Actor(lab)
    assert f"not possible: {reason}" in actor.do(*words, yes), words
    entry = actor.journal()[-1]
    same((entry["state"], entry["reason"], entry["undo"]), ("done", reason, []))


def traffic(lab, words, check, before):
    """The same for HAProxy: `before` is what is found again in the end."""
    actor = Actor(lab)
    found = before()
    actor.do(*words, "--yes")
    check()
    same(actor.journal()[-1]["state"], "done")
    actor.take_back()
    until(f"{found} again after {words}", 30, lambda: before() == found)


def empty(lab, node):
    assert not any(node in nodes for nodes in placement(lab).values()), placement(lab)
