#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter do on a CIB in a file, where Pacemaker's own tools work: what the CIB says afterwards, and what was said before."""

import os
import shutil
import subprocess
import unittest
import xml.etree.ElementTree as ET

from cli_case import DEADLINE, SOURCE, have_scheduler, holter_argv, main, temporary_folder

NODE = """<node_state id="{0}" uname="node{0}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{0}">
<lrm_resources/></lrm>{1}</node_state>"""
CIB = """<cib crm_feature_set="3.16.1" validate-with="{schema}" epoch="9" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1"
 cib-last-written="Mon Mar  2 10:00:00 2026"><configuration><crm_config><cluster_property_set id="options">
<nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1">{node1}</node><node id="2" uname="node2"/></nodes><resources>{resources}</resources>
<constraints>{constraints}</constraints></configuration><status>{status}</status></cib>"""


def meta(owner, **values):
    pairs = "".join(f'<nvpair id="{owner}-{name}" name="{name.replace("_", "-")}" value="{value}"/>' for name, value in values.items())
    return f'<meta_attributes id="{owner}-meta">{pairs}</meta_attributes>'


def primitive(name, agent="Dummy", **values):
    return f'<primitive id="{name}" class="ocf" provider="pacemaker" type="{agent}">{meta(name, **values)}</primitive>'


def database(**values):
    """A promotable clone whose primitive has these settings."""
    return f'<clone id="sql-clone">{meta("sql-clone", promotable="true")}{primitive("sql", "Stateful", **values)}</clone>'


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class OnCib(unittest.TestCase):
    def setUp(self):
        self.folder = temporary_folder(self)
        self.path = f"{self.folder}/cib.xml"
        self.environment = {"PATH": f"{os.environ['PATH']}:/usr/sbin", "LC_ALL": "C.UTF-8", "HOME": self.folder, "CIB_file": self.path,
                            "XDG_STATE_HOME": f"{self.folder}/state", "XDG_RUNTIME_DIR": self.folder}

    def write(self, resources="", constraints="", node1="", transient="", transient2="", schema="pacemaker-3.9"):
        status = NODE.format(1, transient) + NODE.format(2, transient2)
        with open(self.path, "w", encoding="utf-8") as file:
            file.write(CIB.format(resources=resources, constraints=constraints, node1=node1, status=status, schema=schema))
        self.settle()

    def tool(self, *words):
        return subprocess.run(words, env=self.environment, capture_output=True, text=True, check=True).stdout

    def settle(self):
        """What the cluster would do by now; a second run promotes. The configuration stays as it is: crm_simulate may have written it in
        a newer schema."""
        for _ in range(2):
            self.tool("crm_simulate", f"--xml-file={self.path}", "--simulate", f"--save-output={self.path}.next")
            cib = ET.parse(self.path)
            cib.getroot()[:] = [cib.find("configuration"), ET.parse(f"{self.path}.next").find("status")]
            cib.write(self.path)

    def run_holter(self, *words):
        return subprocess.run(holter_argv("do", "--haproxy=off", "--corosync=off", *words), env=self.environment, capture_output=True,
                              text=True, timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False)

    def do(self, command, *words):
        """Done; the cluster is none, so that what follows is left to settle()."""
        result = self.run_holter(command, *words, "--wait=10ms", f"--yes={words[0]}")
        self.assertIn(result.returncode, (0, 3), result.stdout + result.stderr)
        self.settle()
        return result.stdout

    def refused(self, why, *words):
        result = self.run_holter(*words, "--preview")
        self.assertEqual(result.returncode, 1, result.stdout)
        self.assertIn(why, result.stderr)

    def previewed(self, *words):
        result = self.run_holter(*words, "--preview")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return result.stdout

    def settings(self, *names):
        root = ET.parse(self.path).getroot()
        found = {}
        for owner in root.find("configuration/resources").iter():
            for pair in owner.findall("meta_attributes/nvpair"):
                if pair.get("name") in names:
                    found[owner.get("id")] = pair.get("value")
        return found

    def running(self):
        """Each leaf that runs, with its roles."""
        document = ET.fromstring(self.tool("crm_simulate", f"--xml-file={self.path}", "--output-as=xml"))
        found = {}
        for resource in document.iter("resource"):
            if resource.get("role") != "Stopped":
                found.setdefault(resource.get("id").split(":")[0], []).append(resource.get("role"))
        return {name: sorted(roles) for name, roles in found.items()}


class Settings(OnCib):
    """Members with settings of their own, which win over those of their whole."""

    def there_and_back(self, whole, *, resources):
        self.write(resources)
        before, running = self.settings("target-role", "is-managed"), self.running()
        self.do("stop", whole)
        self.assertEqual(self.running(), {}, whole)
        self.do("start", whole)
        self.assertEqual(self.settings("target-role", "is-managed"), before)
        self.assertEqual(self.running(), running)

    def test_what_was_stopped_is_started_as_it_was(self):
        address = primitive("address")
        held, running = primitive("address", target_role="Started"), primitive("server", target_role="Started")
        disabled = primitive("server", target_role="Stopped")
        self.there_and_back("site", resources=f'<group id="site">{address}{running}</group>')
        self.there_and_back("site", resources=f'<group id="site">{held}{disabled}</group>')
        self.there_and_back("site-clone", resources=f'<clone id="site-clone"><group id="site">{held}{running}</group></clone>')
        self.there_and_back("sql-clone", resources=database(target_role="Started"))

    def test_a_database_that_was_not_to_be_promoted_is_not_afterwards(self):
        self.there_and_back("sql-clone", resources=database(target_role="Unpromoted"))
        self.assertEqual(self.running()["sql"], ["Unpromoted", "Unpromoted"])

    def test_what_another_tool_stopped_is_started(self):
        self.write(database(target_role="Started"))
        self.tool("crm_resource", "--meta", "--resource=sql-clone", "--set-parameter=target-role", "--parameter-value=Stopped")
        self.settle()
        self.assertEqual(self.running(), {})
        self.do("start", "sql-clone")
        self.assertEqual(len(self.running()["sql"]), 2)

    def test_who_is_disabled_on_purpose_stays_so(self):
        self.write('<group id="site">' + meta("site", target_role="Stopped") + primitive("address") +
                   primitive("server", target_role="Stopped") + "</group>")
        self.assertIn("server stays stopped: it has its own target-role", self.do("start", "site"))
        self.assertEqual(self.running(), {"address": ["Started"]})

    def test_all_of_it_is_managed_again(self):
        self.write('<group id="site">' + meta("site", is_managed="false") + primitive("address", is_managed="false") +
                   primitive("server", maintenance="true") + primitive("store") + "</group>")
        self.do("manage", "site")
        self.assertEqual(self.settings("is-managed", "maintenance"), {})
        self.write('<group id="site">' + primitive("address", is_managed="true") + primitive("server") + "</group>")
        self.do("unmanage", "site")
        self.assertEqual(self.settings("is-managed"), {"site": "false", "address": "false"})


class Places(OnCib):
    """What moves and bans leave, and what an undo gives back."""

    BAN = "cli-ban-address-on-node1"

    def constraints(self):
        """Each by its id: whose role, score and node, and whether it ends."""
        found = {}
        for c in ET.parse(self.path).getroot().find("configuration/constraints"):
            rule = c.find("rule")
            by = c if rule is None else rule
            node = c.get("node") if rule is None else rule.find("expression").get("value")
            found[c.get("id")] = (c.get("role"), by.get("score"), node, rule is not None and rule.find("date_expression") is not None)
        return found

    def undo(self, said):
        """What the plan names as its undo, typed."""
        lines = said.split("Undo\n", 1)[1].splitlines()
        for line in lines[:next(i for i, line in enumerate(lines) if not line.startswith("  "))]:
            if not line.startswith("  during the undo, "):  # a sentence: who is interrupted once more
                self.tool("sh", "-c", line)

    def test_a_ban_takes_the_place_of_one_of_another_form(self):
        lasting, ending = ("Started", "-INFINITY", "node1", False), ("Started", "-INFINITY", "node1", True)
        self.write(primitive("address"))
        for words, before, after in (([], ending, lasting), (["--lifetime=1h"], lasting, ending), (["--lifetime=2h"], ending, ending)):
            self.tool("crm_resource", "--clear", "--resource=address")
            self.tool("crm_resource", "--ban", "--resource=address", "--node=node1", *(["--lifetime=PT9S"] if before[3] else []))
            said = self.do("ban", "address", "node1", *words)
            self.assertEqual(self.constraints(), {self.BAN: after})
            self.undo(said)
            self.assertEqual(self.constraints(), {self.BAN: before})

    def test_the_undo_of_a_ban_leaves_preferences_alone(self):
        self.write(primitive("address"), constraints='<rsc_location id="cli-prefer-address" rsc="address" role="Started" node="node1" '
                                                     'score="INFINITY"/>')
        before = self.constraints()
        said = self.do("ban", "address", "node1")
        self.assertEqual(len(self.constraints()), 2)
        self.undo(said)
        self.assertEqual(self.constraints(), before)

    def test_a_promoted_instance_is_moved_whatever_schema_the_cib_has(self):
        for schema, role in (("pacemaker-3.4", "Master"), ("pacemaker-3.9", "Promoted")):
            self.write(database(), schema=schema)
            here, there = "node1", "node2"
            if "promoted on node2" in self.run_holter("move", "sql-clone", "node2", "--preview").stderr:
                here, there = there, here
            said = self.do("move", "sql-clone", there)
            self.assertEqual(self.constraints(), {"cli-prefer-sql-clone": (role, "INFINITY", there, False)})
            self.undo(said)
            self.do("ban", "sql-clone", here)
            self.assertEqual(self.constraints(), {f"cli-ban-sql-clone-on-{here}": (role, "-INFINITY", here, False)})
        self.write(database(), schema="pacemaker-3.4")
        self.refused("CIB schema pacemaker-3.4 does not support the Promoted role", "ban", "sql-clone", "node1", "--lifetime=1h")

    def test_the_head_of_an_ordering_chain_has_a_restart_preview(self):
        clone = ('<clone id="{0}-clone">{1}<primitive id="{0}" class="systemd" type="{0}">'
                 '<operations><op id="{0}-op" name="monitor" interval="9"/></operations></primitive></clone>')
        orders = [f'<rsc_order id="{x}{y}" first="{x}-clone" then="{y}-clone"/>' for x, y in ("ab", "bc", "cd", "de")]
        ties = [f'<rsc_colocation id="{y}{x}" rsc="{y}-clone" with-rsc="{x}-clone" score="INFINITY"/>' for x, y in ("cd", "de")]
        self.write("".join(clone.format(name, meta(name, interleave=str(name > "b"))) for name in "abcde"), "".join(orders + ties))
        self.assertIn("d is down for", self.previewed("restart", "a-clone"))

    def test_bans_of_nodes_that_have_gone_are_cleared(self):
        gone = '<rsc_location id="cli-ban-address-on-{0}" rsc="address" role="Started" node="{0}" score="-INFINITY"/>'
        for words in (["address"], ["address", "old"]):
            self.write(primitive("address"), constraints=gone.format("old") + gone.format("node2"))
            self.do("clear", *words)
            self.assertEqual(list(self.constraints()), ["cli-ban-address-on-node2"] if len(words) == 2 else [])

    def test_what_can_run_nowhere_else_does_not_go_back_to_where_it_was_moved_away_from(self):
        self.write(primitive("address"), constraints='<rsc_location id="here" rsc="address" node="node1" score="10"/>')
        self.tool("crm_attribute", "--node=node2", "--name=standby", "--update=on")
        said = self.previewed("move", "address")
        self.assertIn("OUTAGE: 1 resource stops\n", said)
        self.assertIn("constraint cli-ban-address-on-node1 is kept: without it, address starts on node1\n", said)


class Nodes(OnCib):
    """Standby for good and until the next start, and what is to be known before."""

    UNTIL_START = ('<transient_attributes id="1"><instance_attributes id="t"><nvpair id="t-standby" name="standby" value="on"/>'
                   "</instance_attributes></transient_attributes>")

    def standby(self):
        """What is set for node1: for good, and until its next start."""
        root = ET.parse(self.path).getroot()
        pairs = [root.findall(f"{part}//nvpair[@name='standby']") for part in ("configuration/nodes", "status")]
        return tuple(found[0].get("value") if found else None for found in pairs)

    def test_a_node_leaves_standby_for_whichever_time_it_was_set(self):
        lasting = '<instance_attributes id="a"><nvpair id="a-standby" name="standby" value="{0}"/></instance_attributes>'
        for value, transient, left in (("off", self.UNTIL_START, "off"), ("on", "", None), ("on", self.UNTIL_START, None)):
            self.write(primitive("address"), node1=lasting.format(value), transient=transient)
            self.assertEqual(self.standby(), (value, "on" if transient else None))
            self.do("unstandby", "node1")
            self.assertEqual(self.standby(), (left, None))

    def test_a_database_that_nobody_leads_afterwards_is_the_first_to_be_known(self):
        score = ('<transient_attributes id="{0}"><instance_attributes id="s{0}"><nvpair id="s{0}-score" name="master-sql" value="{1}"/>'
                 "</instance_attributes></transient_attributes>")
        warning = "Warnings\n  this leaves sql-clone with no promoted instance\n"
        for other in ("", score.format(2, 5)):
            self.write(database(), transient=score.format(1, 10), transient2=other)
            self.assertEqual(self.running()["sql"], ["Promoted", "Unpromoted"])
            said = self.previewed("standby", "node1")
            self.assertEqual(warning in said, not other, said)
            self.assertNotIn("with no promoted instance", self.previewed("restart", "sql-clone"))

    def test_what_maintenance_hides_is_not_said_to_be_well(self):
        self.write(primitive("address"))
        self.tool("crm_attribute", "--type=crm_config", "--name=maintenance-mode", "--update=true")
        said = self.previewed("maintenance-mode", "off")
        self.assertIn("it will now restart any that failed, which the preview cannot show", said)
        self.assertIn("no resource is expected to start, stop or move", said)

    def test_what_a_confirmed_fencing_sets_free_does_not_happen_anyway(self):
        self.write(primitive("address") + '<primitive id="power" class="stonith" type="fence_none"/>')
        with open(self.path, encoding="utf-8") as file:
            text = file.read()
        text = text.replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
        start, end = text.index('<node_state id="1"'), text.index(">", text.index('<node_state id="1"'))
        lost = '<node_state id="1" uname="node1" in_ccm="false" crmd="offline" join="member" expected="member"'
        with open(self.path, "w", encoding="utf-8") as file:
            file.write(text[:start] + lost + text[end:])
        self.assertIn("\nEffects (computed by Pacemaker's scheduler)\n  address starts on node2\nBased on data", self.previewed("confirm-fenced", "node1"))

    def test_corosync_notices_no_remote_node_that_is_fenced(self):
        shutil.copy(f"{SOURCE}/tests/fixtures/cib/remote-nodes.xml", self.path)
        self.assertIn("batch is down for up to 61s (no timings yet)\n", self.previewed("fence", "remote1"))
        self.assertIn("vm is down for up to 73s (no timings yet)\n", self.previewed("fence", "node2"))

    def test_no_copy_of_the_cib_is_left_however_a_preview_ends(self):
        self.write(primitive("address"))
        home, bin_folder = f"{self.folder}/home", f"{self.folder}/bin"
        os.makedirs(f"{home}/.cib")
        os.makedirs(bin_folder)
        # One that is interrupted: it has written its copy, and does not come to take it away.
        with open(f"{bin_folder}/crm_simulate", "w", encoding="utf-8") as file:
            file.write('#!/bin/sh\ncp "$CIB_file" "${CIB_shadow_dir:-$HOME/.cib}/shadow.$$"\nkill -9 $$\n')
        os.chmod(f"{bin_folder}/crm_simulate", 0o755)
        self.environment.update(HOME=home, PATH=f"{bin_folder}:{self.environment['PATH']}")
        before = sorted(os.listdir(self.folder))
        self.refused("crm_simulate", "standby", "node1")
        self.assertEqual(os.listdir(f"{home}/.cib"), [])
        self.assertEqual(sorted(os.listdir(self.folder)), before)


if __name__ == "__main__":
    main()
