#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The commands in the steps of real faults name a real host, have no placeholders, and can be read.

test_gallery.py checks those of the tapes, and tests/unit/test_demo_watch.c the demo's."""

import json
import pathlib
import re
import shlex

from cli_case import SOURCE, Case, main, run

TESTS = pathlib.Path(SOURCE, "tests")
PLACEHOLDER = re.compile(r"\{[\w|/-]+\}|\(null\)|(?<![\w./-])(NODE|HOST|NAME|FILE|CONFIG|CLUSTER|MEMBER|RESOURCE|\w*ADDRESS|\w*PORT)(?![\w./=-])")
OF_THE_CLUSTER = re.compile(r"(sudo )?(crm_\w+|crmadmin|cibadmin|stonith_admin|corosync-\w+) ")


def quote_depth(line):
    """How many shells in turn would find quotes in it."""
    if not re.search("""(?<!\\\\)['"]""", line):
        return 0
    return 1 + max(map(quote_depth, shlex.split(line)))


def objection(line, hosts):
    words = shlex.split(line)
    if words[0] == "ssh" and words[1] not in hosts:
        return "unknown host"
    if PLACEHOLDER.search(line):
        return "placeholder"
    return "nested quotes" if "'\\''" in line or quote_depth(line) > 2 else None


def commands_of(cluster):
    lines = [line for problem in cluster["problems"] for line in (problem["otherwise_command"], *(step["command"] for step in problem["steps"]))]
    return set(filter(None, lines))


class Printed(Case):
    def test_each_mistake_is_noticed(self):
        for line, expected in (("ssh n1 \"grep 'a b' log\"", None), ("ssh db-0 uptime", "unknown host"), ("patronictl -c CONFIG list", "placeholder"),
                               ("ssh n1 'grep '\\''a b'\\'' log'", "nested quotes"), ("ssh n1 \"mysql -e \\\"like 'a'\\\"\"", "nested quotes")):
            self.assertEqual(objection(line, {"n1"}), expected, line)

    def test_in_the_fixtures_ssh_goes_to_a_node_that_is_no_replica(self):
        fixtures, seen = TESTS / "fixtures", set()
        situations = [(f"file:{each}/crm_mon.xml", *(f"file:{each}/{name}" if (each / name).exists() else "off" for name in ("corosync.txt", "haproxy.txt")))
                      for each in (fixtures / "lab").iterdir() if (each / "crm_mon.xml").exists()]
        situations += [(f"cib:{cib}", "off", "off") for folder in ("cib", "status") for cib in (fixtures / folder).glob("*.xml")]
        for pacemaker, corosync, haproxy in situations:
            done = run("snapshot", "--format=json", f"--pacemaker={pacemaker}", f"--corosync={corosync}", f"--haproxy={haproxy}")
            cluster = json.loads(done.stdout)["clusters"][0]
            hosts = {node["name"] for node in cluster["nodes"] or () if node["type"] != "bundle"}
            for line in commands_of(cluster):
                seen.add(line)
                with self.subTest(source=pacemaker, line=line):
                    self.assertIsNone(objection(line, hosts))
        self.assertGreater(len(seen), 20)


if __name__ == "__main__":
    main()
