#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Each parameter and value that a row of the catalog names is in the metadata of its installed agent."""

import functools
import glob
import os
import re
import subprocess
import unittest
import xml.etree.ElementTree as ET

from cli_case import DEADLINE, SOURCE, main

OCF_ROOT = "/usr/lib/ocf"
CLUSTER_NAMES = {"node", "resource", "clone", "agent", "unit", "parameter", "sender", "bundle-log"}
CLONE_OPTIONS = {"clone-max", "clone-node-max", "globally-unique", "notify", "promotable", "promoted-max"}
# Names in advice that look like parameters, but belong to the service or to Pacemaker.
OF_OTHERS = set("""application_name max_replication_slots pg_ctl pg_hba primary_conninfo read_only recovery_target_timeline wal_level
    synchronous_standby_names system_id volume_list nf_tables sr_register pcmk_host_map""".split())
NAME = r"[a-z][a-z0-9_-]*"


def rows():
    for path in sorted(glob.glob(os.path.join(SOURCE, "messages", "*.messages"))):
        with open(path, encoding="utf-8") as file:
            yield from map(parse, file.read().split("\n\n"))


def parse(block):
    row = {}
    for field, value in re.findall(r"^(\w+): (.*)", block, re.M):
        row.setdefault(field, []).append(value)
    return row


def parameters(*command):
    env = {"OCF_ROOT": OCF_ROOT, "PATH": os.environ["PATH"] + ":/usr/sbin:/sbin"}
    metadata = subprocess.run(command, capture_output=True, env=env, timeout=DEADLINE, check=True).stdout
    return {parameter.get("name"): parameter for parameter in ET.fromstring(metadata).iter("parameter")}


@functools.cache
def agent(name):
    """Its parameters, and its source with that of the libraries that it loads; None if it is not installed."""
    for path in glob.glob(f"{OCF_ROOT}/resource.d/*/{name}"):
        with open(path, encoding="utf-8", errors="replace") as file:
            source = file.read()
        for library in set(re.findall(r"[\w-]+\.sh\b", source)) & set(os.listdir(f"{OCF_ROOT}/lib/heartbeat")):
            with open(f"{OCF_ROOT}/lib/heartbeat/{library}", encoding="utf-8") as file:
                source += file.read()
        return parameters(path, "meta-data"), source.lower()
    return None


def named(row):
    """The parameters that a row names, each with a value or None."""
    gaps = set(re.findall(rf"\{{({NAME})\}}", " ".join(row.get("text", []) + row.get("begins", []))))
    yield from ((name, None) for name in row.get("parameter", []))
    for step in row.get("look", []) + row.get("change", []) + row.get("advice", []):
        yield from ((name, None) for name in re.findall(rf"\{{({NAME})[|}}]", step) if name not in gaps | CLUSTER_NAMES)
    for change in row.get("change", []):
        yield from ((name, value or None) for name, value in re.findall(rf"-parameter \S+ ({NAME})(?: ([^{{]+))?$", change))
    for advice in row.get("advice", []):
        advice = re.sub(r"\{[^}]*\}", "{}", advice)
        for name, values in re.findall(rf"set ({NAME}) on \{{\}} to ((?:[\w/-]+, )*[\w/-]+ or [\w/-]+)(?:,|$)", advice):
            yield from ((name, value) for value in re.split(", | or ", values))
        yield from re.findall(rf"set ({NAME})=(\w+)", advice)
        yield from ((name, None) for name in re.findall(rf"(?:set|fix|remove|raise|or|and) ({NAME}) (?:on|from) \{{\}}", advice))
        words = set(re.findall(r"(?<![\w/.-])[a-z]+(?:_[a-z0-9]+)+\b", advice))
        yield from ((name, None) for name in words - OF_OTHERS if not re.search(rf"(?:, | or | to ){name}\b(?! on)", advice))


def takes(parameter, value):
    content = parameter.find("content")
    if value == content.get("default") or (content.get("type") == "boolean" and value in ("true", "false")):
        return True
    described = " ".join([*parameter.itertext(), *(option.get("value") for option in parameter.iter("option"))])
    return re.search(rf"(?<![\w-]){re.escape(value)}(?![\w-])", described) is not None


def mistakes(row):
    """What the installed agents of a row do not have; None if none of them logs its message."""
    pieces = [max(re.split(r"\{[^}]*\}", text.lower()), key=len) for text in row.get("text", []) + row.get("begins", [])]
    installed = [agent(name.split(":")[-1].rstrip("*")) for name in row.get("agent", [""])[0].split() if name.rstrip("*")[-1:] not in ("", ":")]
    # A row can be for a message, and so for a parameter, of a newer version.
    known = [found[0] for found in installed if found and any(piece in found[1] for piece in pieces)]
    if not known:
        return None
    return sorted({f"{name}={value}" if value else name for name, value in named(row) if name not in CLONE_OPTIONS and
                   not any(name in own and (value is None or takes(own[name], value)) for own in known)})


@unittest.skipUnless(os.path.exists(f"{OCF_ROOT}/resource.d/heartbeat/LVM-activate"), "the resource agents are not installed")
class ResourceAgents(unittest.TestCase):
    def test_the_catalog(self):
        checked = [(row["agent"], row["example"][0], wrong) for row in rows() if (wrong := mistakes(row)) is not None]
        self.assertEqual([row for row in checked if row[2]], [])
        self.assertGreater(len(checked), 150)

    def test_a_wrong_row_is_caught(self):
        head = "agent: LVM-activate\ntext: Invalid value for activation_mode\n"
        for field, wrong in (("advice: set activation_mode on {resource} to shared or partial", "activation_mode=partial"),
                             ("advice: fix volume on {resource}", "volume"), ("advice: raise max_lag", "max_lag"), ("parameter: mode", "mode"),
                             ("look: vgs {volgrpname}", "volgrpname"), ("change: set-parameter {resource} vg_access_mode all", "vg_access_mode=all")):
            self.assertEqual(mistakes(parse(head + field)), [wrong])


@unittest.skipUnless(os.path.exists("/usr/sbin/fence_ipmilan"), "the fence agents are not installed")
class FenceAgents(unittest.TestCase):
    def test_the_catalog(self):
        advice = " ".join(step for row in rows() if row.get("program") == ["fence_*"] for step in row.get("advice", []))
        names = {name for listed in re.findall(r"(?:set|raise) ([\w, ]+?) on the device", advice) for name in re.split(", | or | and ", listed)}
        self.assertIn("power_timeout", names)
        self.assertEqual(names - OF_OTHERS - set(parameters("/usr/sbin/fence_ipmilan", "-o", "metadata")), set())


if __name__ == "__main__":
    main()
