#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""--dialect: the real pcs and crmsh run each equivalent on a CIB file, and must leave what holter's own command leaves."""

import importlib
import json
import os
import runpy
import shlex
import shutil
import subprocess
import sys
import unittest
import xml.etree.ElementTree as ET

import cli_case
from cli_case import SOURCE, Case, have_scheduler, run
from do_case import Do, Rehearsing

LAB = os.path.join(SOURCE, "tests", "fixtures", "lab")
PATH = f"{os.environ['PATH']}:/usr/sbin:/sbin"
TOOLS = ("cibadmin", "crm_attribute", "crm_diff", "crm_mon", "crm_node", "crm_resource", "crm_rule", "crm_simulate", "crm_ticket",
         "crm_verify", "iso8601", "stonith_admin")

# What needs a running cluster is only noted. Everything else is the real tool, on the file.
STAND_IN = """#!/bin/sh
case "${0##*/} $*" in
*--help-all) ;;
stonith_admin*|crm_resource*--cleanup*|crm_resource*--refresh*) echo "${0##*/} $*" >>"${0%/*}/calls"; exit ;;
"crm_node -l") printf '%s node%s member\\n' 1 1 2 2 3 3; exit ;;
esac
CIB_file=${CIB_file:-$(cat "${0%/*}/cib")} exec REAL "$@"
"""

# holter's words, the commands that prepare the CIB, and the beginnings of the steps' equivalents in pcs and in crmsh ("-": none).
BAN = "crm_resource --ban -r mail -N node3"
STOPPED = "crm_resource --meta --force -p target-role -v Stopped -r "
TICKET = "crm_ticket --ticket=shop --force --"
CHANGES = [
    ("standby node1", [], ["node standby"], ["node standby"]),
    ("unstandby node1", ["crm_standby -N node1 -v on -l reboot"], ["-"], ["node status-attr"]),
    ("node-maintenance on node2", [], ["node maintenance"], ["node maintenance"]),
    ("maintenance-mode on", [], ["property set"], ["configure property"]),
    ("fencing off", [], ["property set"], ["configure property"]),
    ("stop web", [], ["resource disable"], ["resource stop"]),
    ("stop database fencing", [], ["resource disable", "stonith disable"], ["resource stop", "resource stop"]),
    ("start web", [STOPPED + "web", STOPPED + "web-ip"], ["resource meta", "resource meta"], ["-", "-"]),
    ("unmanage mail web", [], ["resource unmanage", "resource meta"], ["resource unmanage", "resource unmanage"]),
    ("set-parameter web-ip nic eth1", [], ["resource update"], ["resource param"]),
    ("set-parameter mail state '/run/a b'", [], ["resource update"], ["resource param"]),
    ("set-meta web resource-stickiness 5", [], ["resource meta"], ["resource meta"]),
    ("delete-meta batch migration-threshold", [], ["resource meta"], ["resource meta"]),
    ("resource-maintenance on mail", [], ["resource meta"], ["resource maintenance"]),
    ("set-attribute node1 room 7", [], ["node attribute"], ["node attribute"]),
    ("delete-attribute node1 room", [], ["node attribute"], ["node attribute"]),
    ("delete-property dc-deadtime", [], ["property unset"], ["-"]),
    ("set-operation mail monitor timeout=45s", [], ["resource update"], ["configure set"]),
    ("set-operation database monitor:Promoted timeout=45s", [], ["resource update"], ["-"]),
    ("set-operation mail stop timeout=45s", [], ["resource update"], ["-"]),
    ("delete-constraint web-with-haproxy", [], ["constraint delete"], ["configure delete"]),
    ("move mail node3", [], ["resource move-with-constraint", "constraint delete"], ["resource move", "configure delete"]),
    ("move database node1 --lifetime=1h", [], ["resource move-with-constraint"], ["-"]),
    ("ban web node3 --lifetime=1h", [], ["resource ban"], ["resource ban"]),
    ("clear mail", [BAN], ["resource clear"], ["resource clear"]),
    ("clear mail node3", [BAN, BAN.replace("node3", "node2")], ["resource clear"], ["-"]),
    ("ticket grant shop", [TICKET + "revoke"], ["-"], ["--force site ticket grant"]),
    ("ticket standby shop", [TICKET + "grant"], ["-"], ["site ticket standby"]),
]

# The same for what changes no CIB file, and whether node3 is lost.
CALLS = [
    ("cleanup", False, "resource cleanup", "resource cleanup"),
    ("cleanup mail node2", False, "resource cleanup", "resource cleanup"),
    ("refresh fencing", False, "stonith refresh", "resource refresh"),
    ("fence node3", False, "stonith fence", "-"),
    ("fence node3 --off", False, "stonith fence", "-"),
    ("confirm-fenced node3", True, "stonith confirm", "-"),
]

# crmsh writes these where holter deletes the setting.
DEFAULTS = {("target-role", "Started"), ("is-managed", "true"), ("standby", "false"), ("maintenance", "false"),
            ("maintenance-mode", "false")}
AS_PACEMAKER_2_0 = {"pacemaker-3.9": "pacemaker-3.5", "3.16.1": "3.6.1", "2.1.5-": "2.0.5-", "Promoted": "Master", "Unpromoted": "Slave"}
SHORT = {"-r": "--resource", "-N": "--node", "-B": "--reboot", "-F": "--fence", "-C": "--confirm"}


def meaning(path):
    """What a CIB says, without the ids and empty sets in which the tools differ, and without the second at which they ran."""
    facts = []

    def walk(element, where):
        attributes = dict(element.attrib)
        if element.tag == "nvpair":
            value = {"on": "true", "off": "false"}.get(attributes["value"], attributes["value"])
            if (attributes["name"], value) not in DEFAULTS:
                facts.append((*where, attributes["name"], value))
            return
        if element.tag in ("primitive", "group", "clone", "node", "node_state") or element.tag.startswith("rsc_"):
            where = (*where, attributes.get("id"))
        if element.tag in ("op", "rule", "expression", "date_expression", "ticket_state") or element.tag.startswith("rsc_"):
            kept = {name: value for name, value in attributes.items() if name not in ("id", "end", "last-granted")}
            facts.append((*where, element.tag, *sorted(kept.items())))
        for child in element:
            if child.tag != "lrm":
                walk(child, (*where, element.tag))

    walk(ET.parse(path).getroot(), ())
    return sorted(facts, key=str)


def options(line):
    """The options of a call of Pacemaker's tools, however they are spelled."""
    words = [SHORT.get(part, part) for word in shlex.split(line) for part in word.split("=", 1)]
    return sorted(" ".join(words).split(" --"))


class Shell:
    """Compares the equivalents of one shell. Its modules are loaded once, and each command is a fork: that is most of its time.
    A subclass has load(), and prepare(), which runs in the fork and returns the arguments."""

    NAME = COLUMN = None

    def setUp(self):
        super().setUp()
        self.program = shutil.which(self.NAME, path=PATH)
        if self.program is None or not have_scheduler():
            self.skipTest(f"{self.NAME} or Pacemaker's tools are not installed (scripts/ensure-packages test-all)")
        self.bin = os.path.join(self.folder.name, "bin")
        os.mkdir(self.bin)
        for tool in TOOLS:
            os.chmod(self.write(f"bin/{tool}", STAND_IN.replace("REAL", str(shutil.which(tool, path=PATH)))), 0o755)
        # crmsh pings a node before it changes it.
        os.chmod(self.write("bin/ping", "#!/bin/sh\n"), 0o755)
        self.environment = {"PATH": f"{self.bin}:{PATH}", "HOME": self.folder.name, "LC_ALL": "C.UTF-8"}
        saved = dict(os.environ)
        self.addCleanup(os.environ.update, saved)
        self.addCleanup(os.environ.clear)
        os.environ.update(self.environment)
        try:
            self.load()
        except ImportError as error:
            self.skipTest(f"{self.NAME} belongs to another Python: {error}")

    def in_fork(self, words, cib, is_call):
        def guard(event, arguments):
            if event == "subprocess.Popen" and "stonith_admin" in str(arguments[0]) and not str(arguments[0]).startswith(self.bin):
                raise RuntimeError("the real fencer is out of bounds")

        sys.addaudithook(guard)
        os.dup2(os.open(self.write("yes", "y\n"), os.O_RDONLY), 0)
        output = os.open(self.write("output", ""), os.O_WRONLY)
        os.dup2(output, 1)
        os.dup2(output, 2)
        sys.argv = [self.program, *self.prepare(words, cib, is_call)]
        try:
            runpy.run_path(self.program, run_name="__main__")
        except SystemExit as end:
            return int(end.code or 0)
        return 0

    def shell(self, line, cib, is_call=False):
        self.write("bin/cib", cib)
        sys.stdout.flush()
        pid = os.fork()
        if pid == 0:
            status = 99
            try:
                status = self.in_fork(shlex.split(line)[1:], cib, is_call)
            except BaseException as error:  # the fork must not return into the tests
                print(repr(error))
            finally:
                sys.stdout.flush()
                os._exit(status)
        status = os.waitpid(pid, 0)[1]
        with open(os.path.join(self.folder.name, "output"), encoding="utf-8") as output:
            self.assertEqual(status, 0, f"{line}: {output.read()}")

    def tool(self, line, cib):
        result = subprocess.run(shlex.split(line), env={"PATH": PATH, "CIB_file": cib}, capture_output=True, text=True, check=False)
        self.assertEqual(result.returncode, 0, f"{line}: {result.stderr}")

    def copy(self, source, name):
        return shutil.copyfile(source, os.path.join(self.folder.name, name))

    def preview(self, words, cib):
        result = run("do", *shlex.split(words), "--preview", "--format=json", f"--dialect={self.NAME}", f"--pacemaker=cib:{cib}")
        self.assertEqual(result.returncode, 0, result.stderr)
        preview = json.loads(result.stdout)
        self.assertEqual(preview["dialect"], self.NAME)
        return [step for step in preview["steps"] if step["command"] and not step["command"].startswith("ssh ")], preview["undo"] or []

    def check_beginnings(self, steps, beginnings):
        self.assertEqual(len(steps), len(beginnings), steps)
        for step, beginning in zip(steps, beginnings):
            if beginning == "-":
                self.assertIsNone(step["equivalent"])
            else:
                self.assertRegex(step["equivalent"] or "", f"^{self.NAME} {beginning}( |$)")

    def test_each_change_and_its_undo_leave_the_same_cib(self):
        for words, before, *beginnings in CHANGES:
            # Refused with Pacemaker 2.0's schema, as test_cib.py checks.
            if getattr(self, "is_0_10", False) and words == "move database node1 --lifetime=1h":
                continue
            with self.subTest(words):
                ours = self.copy(os.path.join(LAB, "healthy", "cib.xml"), "ours.xml")
                for line in before:
                    self.tool(line, ours)
                theirs = self.copy(ours, "theirs.xml")
                steps, undo = self.preview(words, ours)
                self.check_beginnings(steps, beginnings[self.COLUMN])
                # A move back needs the scheduler to have moved the resource.
                for number, step in enumerate(steps + [step for step in undo if "--move" not in step["command"]]):
                    earlier = meaning(ours)
                    self.tool(step["command"], ours)
                    if number < len(steps):
                        self.assertNotEqual(meaning(ours), earlier, step)
                    if step["equivalent"] is None:
                        self.tool(step["command"], theirs)
                    elif meaning(ours) != earlier:
                        self.shell(step["equivalent"], theirs)
                    self.assertEqual(meaning(theirs), meaning(ours), step)

    def check_call(self, step, cib):
        calls = self.write("bin/calls", "")
        self.shell(step["equivalent"], cib, is_call=True)
        with open(calls, encoding="utf-8") as made:
            self.assertEqual([options(line) for line in made], [options(step["command"])])

    def test_what_needs_a_cluster_makes_the_same_call(self):
        for words, is_lost, *beginnings in CALLS:
            with self.subTest(words):
                cib = self.copy(os.path.join(LAB, "healthy", "cib.xml"), "theirs.xml")
                if is_lost:
                    self.tool(f"crm_simulate --xml-file={cib} --node-fail=node3 --save-input={cib}.lost", cib)
                    cib += ".lost"
                steps, _ = self.preview(words, cib)
                self.check_beginnings(steps, [beginnings[self.COLUMN]])
                if steps[0]["equivalent"] is not None:
                    self.check_call(steps[0], cib)


class Pcs(Shell, Case):
    NAME, COLUMN = "pcs", 0

    def load(self):
        importlib.import_module("pcs.app")
        self.is_0_10 = sys.modules["pcs.settings"].pcs_version.startswith("0.10.")

    def copy(self, source, name):
        with open(source, encoding="utf-8") as file:
            text = file.read()
        for new, old in AS_PACEMAKER_2_0.items() if self.is_0_10 else ():
            text = text.replace(new, old)
        return self.write(name, text)

    def check_beginnings(self, steps, beginnings):
        if self.is_0_10:
            beginnings = [each.replace("move-with-constraint", "move") for each in beginnings]
        super().check_beginnings(steps, beginnings)

    def prepare(self, words, cib, is_call):
        if not is_call:
            return ["-f", cib, *words]
        # pcs runs the tools by their paths.
        settings = sys.modules["pcs.settings"]
        for name, value in list(vars(settings).items()):
            if isinstance(value, str) and os.path.basename(value) in TOOLS:
                setattr(settings, name, os.path.join(self.bin, os.path.basename(value)))
        settings.pacemaker_binaries = settings.pacemaker_execs = f"{self.bin}/"
        # It takes a confirmation only from a terminal.
        return [*words, "--force"] if "confirm" in words else words

    def test_the_fencing_history_is_cleaned_up_by_the_same_call(self):
        # A CIB has no fencing history. A status gets no forecast, but it gets the steps.
        status = os.path.join(LAB, "fencing-failed", "crm_mon.xml")
        for node in ([], ["node3"]):
            result = run("do", "fencing-cleanup", *node, "--preview", "--format=json", "--dialect=pcs", f"--pacemaker=file:{status}")
            self.check_call(json.loads(result.stdout)["steps"][0], self.copy(os.path.join(LAB, "healthy", "cib.xml"), "theirs.xml"))


class Crm(Shell, Case):
    NAME, COLUMN = "crm", 1

    def load(self):
        log = importlib.import_module("crmsh.log")
        log.setup_logging(only_help=True)
        # A second setup would take the handlers from the modules that are loaded.
        log.setup_logging = lambda only_help=False: None
        importlib.import_module("crmsh.main")

    def prepare(self, words, cib, is_call):
        os.environ["CIB_file"] = cib
        return words


class Chosen(Do):
    """Which dialect is shown, on a cluster of stand-ins."""

    def shown(self, *words):
        result = self.do("standby", "n1", "--preview", *words)
        self.assertEqual(result.returncode, 0, result.stderr)
        return next(line for line in result.stdout.splitlines() if line.startswith("  1. ")).split(": ")[1]

    def test_the_default_is_the_one_shell_that_the_nodes_have(self):
        own = "crm_attribute --node=n1 --name=standby --update=on --lifetime=forever"
        self.assertEqual(self.shown(), own)
        self.put("bin/crm", "", 0o755)
        self.assertEqual(self.shown(), "crm node standby n1")
        self.use_ssh()
        self.assertEqual(self.shown("--pacemaker=ssh:n2"), "crm node standby n1")
        self.assertEqual(self.shown("--dialect=pacemaker"), own)
        self.put("bin/pcs", "", 0o755)
        self.assertEqual(self.shown(), own)
        self.environment["HOLTER_DIALECT"] = "pcs"
        self.assertEqual(self.shown(), "pcs node standby n1")
        self.environment["HOLTER_DIALECT"] = "pcsd"
        self.refused("HOLTER_DIALECT: expected one of", "standby", "n1")

    def test_pcs_0_10_gets_its_own_commands(self):
        self.put("bin/pcs", "", 0o755)
        self.assertIn("pcs resource move-with-constraint ", self.do("move", "vip", "n2", "--preview").stdout)
        os.makedirs(f"{self.lab}/lib/python3.6/site-packages/pcs-0.10.18-py3.6.egg-info")
        for dialect in "auto", "pcs":
            self.assertIn("pcs resource move vip n2", self.do("move", "vip", "n2", "--preview", f"--dialect={dialect}").stdout)

    def test_holter_still_runs_and_audits_pacemaker_s_tools(self):
        result = self.do("standby", "n1", "--yes", "--dialect=pcs")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("pcs node unstandby n1", result.stdout)
        self.assertEqual([line.split("\t")[0] for line in self.acts()], ["crm_attribute"])
        self.assertNotIn("pcs", self.get("state/holter/audit.log"))


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class NoEquivalent(Case):
    def test_a_value_that_a_shell_would_misread_has_none(self):
        cib = os.path.join(LAB, "healthy", "cib.xml")
        for dialect, equivalent in (("crm", None), ("pcs", "pcs resource update mail 'state=$(id)'")):
            result = run("do", "set-parameter", "mail", "state", "$(id)", "--preview", "--format=json", f"--dialect={dialect}",
                         f"--pacemaker=cib:{cib}")
            self.assertEqual(json.loads(result.stdout)["steps"][0]["equivalent"], equivalent)


class Console(Rehearsing):
    def test_the_dialog_the_script_and_a_copied_next_step_are_in_the_dialect(self):
        terminal = self.open(self.CIB, "--dialect=pcs")
        self.press(terminal, b":standby node1\r", b"Type the name")
        self.press(terminal, b"+", b"pcs node standby node1")
        self.press(terminal, b"node1\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"y", b"copied: pcs node unstandby node1")
        self.press(terminal, f":write {self.folder}/script\r".encode(), b"saved as")
        with open(f"{self.folder}/script", encoding="utf-8") as script:
            self.assertIn("\npcs node standby node1\n", script.read())


if __name__ == "__main__":
    cli_case.main()
