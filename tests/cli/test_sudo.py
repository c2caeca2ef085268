#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A cluster whose tools run by sudo: reading, previews and acting do, here and over ssh, and the rules of the sudoers file allow each call."""

import glob
import json
import os
import re
import subprocess

import test_console
import cli_case
from cli_case import BUILD, DEADLINE, HOLTER, LONG_TIMEOUT, SOURCE, holter_argv
from do_case import CIBADMIN, CRM_MON, Do

# Notes what it is to run, and runs it; what the tools need it for is told by $LAB/calls.
# A user other than root first lists the rules, which runs nothing. They do not allow a shell.
SUDO = """#!/bin/sh
[ "$1" = -n ] || exit 9
shift
[ "$*" != -l ] || exit 0
[ "$*" != "-l sh" ] || exit 1
printf '%s\\n' "$*" >>"$LAB/sudo"
exec "$@"
"""


# The same, where a rule allows all; with it HAProxy's socket and Pacemaker answer.
SUDO_THAT_HELPS = """#!/bin/sh
[ "$1" = -n ] || exit 9
shift
# This helper wants root while another test runs a HAProxy, and would ask forever.
case $* in *holter-service-ask*) exit 1 ;; esac
[ "$1" != -l ] && [ "$2" != --probe ] || exit 0
case $1 in */holter-root-*) PATH=$PATH:${1%/*} && shift ;; esac
printf '%s\\n' "$*" >>"$LAB/sudo"
case $1 in *haproxy-ask) chmod 600 "$LAB/haproxy.sock" ;; esac
AS_ROOT=1 exec "$@"
"""
SUDO_THAT_REFUSES = """#!/bin/sh
printf '%s\\n' "$*" >>"$LAB/sudo"
echo 'sudo: a password is required' >&2
exit 1
"""
REFUSES = "[ -n \"$AS_ROOT\" ] || { echo '%s' >&2; exit %d; }\n"
NOBODY = 65534


def planned():
    """What the commands run, and what takes it back, by the plans that the unit tests hold."""
    calls = set()
    for path in glob.glob(os.path.join(SOURCE, "tests", "golden", "commands", "*.txt")):
        with open(path, encoding="utf-8") as file:
            for line in file:
                tool = re.match(r"(?:run|undo) (?:sudo\|-n\||ssh\|[^|]+\|)?((?:crm_|cibadmin|stonith_admin|systemctl|podman|docker).*)", line)
                said = re.match(r"(?:say|undo) [a-z0-9]+\|(.*)", line)
                if tool:
                    calls.add(tool[1].replace("|", " "))
                elif said:
                    calls.add(f"holter-haproxy-ask /run/haproxy/admin.sock {said[1]}")
    return calls


def rules(alias):
    """The calls of one right: the program's name, and a pattern for its arguments."""
    with open(os.path.join(SOURCE, "src", "helpers", "rights", "rights.c"), encoding="utf-8") as file:
        rows = re.findall(r'\{ RIGHTS_(\w+), "([^"]+)",((?:\s*"(?:[^"\\]|\\.)*")+) \}', file.read())
    found = []
    for right, program, strings in rows:
        pattern = "".join(re.findall(r'"((?:[^"\\]|\\.)*)"', strings))
        if alias == f"HOLTER_{right}" or (alias, right) == ("HOLTER_READ", "STATUS"):
            found.append((program, re.compile(re.sub(r"\\(.)", r"\1", pattern))))
    return found


def allows(alias, call):
    program, _, arguments = call.partition(" ")
    return any(program == name and pattern.fullmatch(arguments) for name, pattern in rules(alias))


def look_closer(case, options, calls, way=""):
    """Opens the page of a resource in a console until all was asked for it, and asks what if its node is lost."""
    terminal = test_console.Terminal("console", *options, env=case.environment)
    case.addCleanup(terminal.close)
    terminal.wait_for(b"n1")
    terminal.press(b"3", b"vip")
    terminal.type(b"\r")
    for wanted in f"{way}crm_resource --why", f"{way}crm_resource --constraints", "crm_simulate --show-scores":
        terminal.read_until(lambda _, wanted=wanted: any(wanted in call for call in calls()))
    terminal.press(b"2", b"PACEMAKER")
    terminal.press(b"w", b"vip moves from n1 to n2")


class Sudo(Do):
    def setUp(self):
        super().setUp()
        self.put("bin/sudo", SUDO, 0o755)
        self.put("sudo")

    def configure(self, way):
        self.put("conf", f'cluster "east" {{ pacemaker = "{way}" corosync = "off" haproxy = {{"off"}} sudo = yes }}\n')
        return [f"--config={self.lab}/conf", "--cluster=east"]

    def by_sudo(self):
        return self.get("sudo").splitlines()

    def check_acting(self, way):
        before = len(self.by_sudo())
        result = subprocess.run(holter_argv("do", *self.configure(way), "standby", "n1", "--yes"), capture_output=True, text=True,
                                env=self.environment, timeout=DEADLINE, stdin=subprocess.DEVNULL, check=False)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("vip moves from n1 to n2", result.stdout)
        calls = self.by_sudo()[before:]
        lease = [call for call in calls if "--xpath=/cib/status" in call]
        self.assertTrue(lease and all(allows("HOLTER_ACT", call) for call in lease), lease)
        notes = [call for call in calls if call.startswith("attrd_updater --private ")]
        self.assertEqual([call for call in notes if not allows("HOLTER_ACT", call)], [])
        self.assertEqual(len([call for call in notes if "--name=holter-shared" not in call]), 2, notes)
        acts = [call for call in calls if not allows("HOLTER_READ", call) and call not in lease + notes]
        self.assertEqual(acts, [act.replace("\t", " ") for act in self.acts()])
        self.assertEqual(len(acts), 1)
        self.assertTrue(allows("HOLTER_ACT", acts[0]), acts)
        # The status and the CIB came that way, too; the scheduler worked on a copy, as this user.
        for tool in ("crm_mon ", "cibadmin --query"):
            self.assertTrue([call for call in calls if call.startswith(tool)], calls)
        self.assertFalse([call for call in calls if "--xml-file" in call], calls)

    def test_a_preview_and_an_action(self):
        self.check_acting("local")

    def test_the_same_over_ssh(self):
        self.use_ssh()
        self.check_acting("ssh:far1")

    def check_questions(self, way):
        look_closer(self, self.configure(way), self.by_sudo)
        # The errors of all programs are optional, and only for users with a rule of their own.
        self.assertEqual([call for call in self.by_sudo() if not allows("HOLTER_READ", call) and not call.endswith(" --priority=err")], [])

    def test_the_console_s_questions_are_among_the_rules_for_reading(self):
        self.check_questions("local")

    def test_so_they_are_over_ssh(self):
        self.use_ssh()
        self.check_questions("ssh:far1")

    def test_the_rules_for_acting_allow_what_commands_run_and_no_more(self):
        # A parameter of a resource can name a program, which root would run: who sets one needs the rights of Pacemaker itself.
        # So does who edits the rest of the configuration: operations, other properties and node attributes, constraints on more than location.
        parameter = re.compile(r"crm_resource (--meta )?--resource=[^ ]+ --(set|delete)-parameter=(?!target-role|is-managed|maintenance)"
                               r"|cibadmin .*(<rsc_(colocation|order|ticket) |/operations/op\[|<operations>)"
                               r"|crm_attribute --node=[^ ]+ --name=(db_password|master-sql) "
                               r"|crm_attribute --type=crm_config --name=(dc-deadtime |startup-fencing |stonith-enabled --update=N)")
        given = planned() | {"systemctl restart haproxy", "systemctl reload haproxy", "systemctl kill haproxy --signal=KILL",
                             "systemctl restart keepalived", "holter-haproxy-ask --lock /var/lib/haproxy/stats",
                             "cibadmin --query --xpath=/cib/status --no-children",
                             "attrd_updater --private --name=holter-action --delete --node=n1",
                             'cibadmin --modify --xpath=/cib/status --xml-text=<status holter-lock=""/>'}
        calls = {call for call in given if not parameter.match(call)}
        self.assertGreater(len(calls), 80)
        self.assertEqual([call for call in calls if not allows("HOLTER_ACT", call)], [])
        self.assertEqual([call for call in given - calls if allows("HOLTER_ACT", call)], [])
        for name, pattern in rules("HOLTER_ACT"):
            self.assertTrue(any(call.startswith(f"{name} ") and pattern.fullmatch(call.partition(" ")[2]) for call in calls), pattern)
        for call in ("crm_resource --wipe", "crm_resource --ban --resource=a --node=b --force", "cibadmin --erase --force", "crm_attribute",
                     'cibadmin --delete --scope=constraints --xml-text=<rsc_location id="cli-ban-a"/> --scope=resources',
                     "holter-haproxy-ask /run/haproxy/admin.sock set server a/b state maint;shutdown frontend c",
                     'cibadmin --modify --xpath=/cib/status --xml-text=<status other="1"/>',
                     'cibadmin --modify --xpath=/cib/status --xml-text=<status holter-lock="" other="1"/>',
                     "holter-haproxy-ask page set server a/b state maint"):
            self.assertFalse(allows("HOLTER_ACT", call), call)

    def test_installed_rules_and_units_have_the_paths_of_this_build(self):
        """SUSE Linux Enterprise 15 has /usr/lib for libexec."""
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "MFLAGS"))}
        done = subprocess.run(["make", "-C", BUILD, "install-data", f"DESTDIR={self.lab}/root",
                               "docdir=/doc", "libexecdir=/usr/lib", "bindir=/opt/bin"],
                              capture_output=True, text=True, env=environment, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        helpers = set(re.findall(r"\S+(?=holter-(?:corosync-watch|haproxy-ask))", self.get("root/doc/contrib/sudoers")))
        self.assertEqual(helpers, {"/usr/lib/holter/"})
        self.assertIn("ExecStart=/opt/bin/holter serve ", self.get("root/doc/contrib/holter-serve.service"))

    def test_the_rules_for_reading_allow_nothing_else(self):
        for call in ("crm_resource --why --resource=vip --cleanup", "crm_resource --cleanup --output-as=xml", "cibadmin --query --delete",
                     "crm_simulate --run --output-as=xml --live-check --node-fail=n1 --save-output=/etc/x", "crm_mon"):
            self.assertFalse(allows("HOLTER_READ", call), call)


class Exec(Do):
    """A source that is a command of a person's own: where it runs crm_mon, the other tools are run that way, too."""

    def configure(self, command):
        self.put("bin/there", "#!/bin/sh\nprintf '%s\\n' \"$*\" >>\"$LAB/there\"\n[ \"$1\" != in ] || shift\nexec \"$@\"\n", 0o755)
        self.put("there")
        self.put("conf", f'cluster "east" {{ pacemaker = "exec:{command}" corosync = "off" haproxy = {{"off"}} }}\n')
        return [f"--config={self.lab}/conf", "--cluster=east"]

    def preview(self, command):
        return subprocess.run(holter_argv("do", *self.configure(command), "standby", "n1", "--preview"),
                              capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False)

    def test_the_console_asks_there_too(self):
        look_closer(self, self.configure("there in crm_mon --output-as=xml"), lambda: self.get("there").splitlines(), "in ")

    def test_a_preview_asks_where_crm_mon_is(self):
        result = self.preview("there in crm_mon --output-as=xml")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("vip moves from n1 to n2 (standby)", result.stdout)
        self.assertIn("in cibadmin --query", self.get("there").splitlines())

    def test_words_for_ssh_are_quoted(self):
        # As ssh does it: one line for a shell there.
        self.put("bin/ssh", "#!/bin/sh\nshift\nexec sh -c \"$*\"\n", 0o755)
        result = self.preview("ssh far1 there crm_mon --output-as=xml")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertIn("vip moves from n1 to n2 (standby)", result.stdout)

    def test_another_command_has_no_preview(self):
        self.put("status.xml", subprocess.run([f"{self.lab}/bin/crm_mon"], env=self.environment, capture_output=True, text=True, check=True).stdout)
        result = self.preview(f"cat {self.lab}/status.xml")
        self.assertNotIn("vip moves", result.stdout)
        self.assertIn("No preview, so the effects are unknown", result.stdout + result.stderr)


class Refused(Do):
    """Pacemaker and HAProxy refuse this user, whose configuration says nothing of sudo."""

    def setUp(self):
        super().setUp()
        # Only crm_mon tells that it was refused.
        for name, text, refusal in (("crm_mon", CRM_MON, ("crm_mon: Connection to cluster failed: Permission denied", 4)),
                                    ("cibadmin", CIBADMIN, ("Could not connect to the CIB: Transport endpoint is not connected", 102))):
            self.put(f"bin/{name}", text.replace("#!/bin/sh\n", f"#!/bin/sh\n{REFUSES % refusal}"), 0o755)
        self.put("sudo")
        os.chmod(f"{self.lab}/haproxy.sock", 0)
        self.user = []
        cli_case.need_open_tree(self)
        if os.geteuid() == 0:
            self.user = ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups"]
            for folder, _, names in os.walk(self.lab):
                for name in (folder, *(os.path.join(folder, name) for name in names)):
                    os.chown(name, NOBODY, NOBODY)

    def sources(self):
        result = subprocess.run([*self.user, HOLTER, "snapshot", "--format=json", *self.command()[2:]], capture_output=True, text=True,
                                env=self.environment, timeout=DEADLINE, check=False)
        cluster = json.loads(result.stdout)["clusters"][0]
        sources = {source["name"]: (source["state"], source["error"]) for source in cluster["sources"]}
        return sources | {"configuration": (cluster["configuration"]["state"], cluster["configuration"]["error"])}

    def test_what_a_rule_of_sudo_s_allows_is_read_so(self):
        self.put("bin/sudo", SUDO_THAT_HELPS, 0o755)
        self.assertEqual({name: state for name, (state, _) in self.sources().items() if name != "corosync"},
                         {"pacemaker": "ok", "haproxy:lb": "ok", "configuration": "ok"})
        calls = self.get("sudo").replace(self.lab, "/run/haproxy").replace("haproxy/haproxy.sock", "haproxy/a.sock").splitlines()
        self.assertTrue([call for call in calls if call.endswith("a.sock show info; show stat")], calls)
        self.assertEqual([call for call in calls if not allows("HOLTER_READ", os.path.basename(call.partition(" ")[0]) + " " + call.partition(" ")[2])],
                         [])

    def test_without_one_sudo_is_asked_once_and_what_is_missing_is_told(self):
        self.put("bin/sudo", SUDO_THAT_REFUSES, 0o755)
        sources = self.sources()
        self.assertEqual((sources["pacemaker"][0], sources["haproxy:lb"][0]), ("failed", "failed"))
        self.assertIn("Permission denied (Pacemaker allows only root and the haclient group", sources["pacemaker"][1])
        self.assertIn("Permission denied (check the socket's mode and group in haproxy.cfg, and SELinux;", sources["haproxy:lb"][1])
        calls = self.get("sudo").splitlines()
        self.assertEqual(len(calls), len(set(calls)), calls)

    def test_a_monitoring_system_is_told_what_its_user_needs(self):
        self.put("bin/sudo", SUDO_THAT_REFUSES, 0o755)
        result = subprocess.run([*self.user, HOLTER, "check", *self.command()[2:]], capture_output=True, text=True, env=self.environment,
                                timeout=DEADLINE, check=False)
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertRegex(result.stdout,
                         "^CLUSTER UNKNOWN: holter cannot read the cluster: permission denied; add this user to the group haclient .* HOLTER_READ")
        self.assertNotIn("reached", result.stdout)

    def test_the_console_and_the_wall_say_the_same(self):
        self.put("bin/sudo", SUDO_THAT_REFUSES, 0o755)
        for screen, state in ("console", b"permission denied; add"), ("wall", b"ACCESS"):
            terminal = test_console.Terminal(screen, "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.environment)
            self.addCleanup(terminal.close)
            terminal.wait_for(state, b"HOLTER_READ")

    def test_a_single_denied_source_and_a_refusing_sudo_are_unknown(self):
        self.put("bin/sudo", SUDO_THAT_REFUSES, 0o755)
        self.put("conf", 'cluster "east" { pacemaker = "local" corosync = "off" haproxy = {"off"} sudo = yes }\n')
        for options, advice in (([f"--config={self.lab}/conf"], "sudo denied access; add this user to the group haclient"),
                                (["--pacemaker=off", "--corosync=off", f"--haproxy=unix:{self.lab}/haproxy.sock"], "the group that owns the HAProxy socket")):
            result = subprocess.run([*self.user, HOLTER, "check", LONG_TIMEOUT, *options], capture_output=True, text=True, env=self.environment,
                                    timeout=DEADLINE, check=False)
            self.assertEqual(result.returncode, 3, result.stdout)
            self.assertIn(advice, result.stdout)

    def test_what_is_closed_of_the_past_is_named_with_who_may_read_it(self):
        """tar packs what it may read, here nothing, and that is a good archive."""
        for name in ("journalctl", "tail"):
            self.put(f"bin/{name}", "#!/bin/sh\nexit 1\n", 0o755)
        # An error of Pacemaker's tools is a document, too, and tells nothing of the past.
        self.put("bin/stonith_admin", "#!/bin/sh\necho '<pacemaker-result><status code=\"102\"/></pacemaker-result>'\nexit 102\n", 0o755)
        for path, who in (("/var/lib/pacemaker/pengine", r" \(only root and the haclient group can read it"),
                          ("/var/log/cluster/corosync.log", r"(?! \(only)")):
            self.put("bin/tar", "#!/bin/sh\necho 'tar: Removing leading slashes from member names' >&2\nhead -c 10240 /dev/zero\n"
                                f"echo 'tar: {path}: Warning: Cannot open: Permission denied' >&2\n", 0o755)
            result = subprocess.run([*self.user, HOLTER, "events", LONG_TIMEOUT, "--pacemaker=local", "--corosync=off", "--haproxy=off"],
                                    capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False)
            self.assertEqual(result.returncode, 2)
            self.assertRegex(result.stdout, f"scheduler inputs of .*{path}: .*Permission denied{who}")


if __name__ == "__main__":
    cli_case.main()
