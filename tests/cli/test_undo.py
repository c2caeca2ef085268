#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Taking back in the console, and what an earlier run left: nothing of it is lost before it is done."""

import glob
import os
import signal
import subprocess

from cli_case import DEADLINE, holter_argv, main
import test_console
from do_case import TOOL, Balancer, Screen


class Undo(Screen):
    def states(self):
        return [line[2] for line in self.journal() if line[0] == "entry"]

    def undo(self):
        return [line[-1] for line in self.journal() if line[0] in ("tool", "socket")]

    def test_each_unnamed_cluster_has_its_journal(self):
        def do(host, *words):
            argv = holter_argv(*words, "--pacemaker=off", "--corosync=off", f"--haproxy=lb=ssh:{host}:{self.lab}/{host}.sock", "--yes=n1")
            done = subprocess.run(argv, capture_output=True, text=True, env=self.environment, timeout=DEADLINE)
            self.assertEqual(done.returncode, 0, done)

        self.use_named_host()  # with this machine's own report, both would be one host
        balancers = {host: Balancer(f"{self.lab}/{host}.sock") for host in ("east", "west")}
        for host, balancer in balancers.items():
            self.addCleanup(balancer.server.close)
            do(host, "do", "server-drain", "app/n1")
        do("east", "undo")
        self.assertEqual([balancer.state for balancer in balancers.values()], ["UP", "DRAIN"])
        self.assertEqual(len(glob.glob(f"{self.lab}/state/holter/action-*")), 2)

    def test_what_could_not_be_taken_back_is_offered_again(self):
        self.assertEqual(self.do("server-drain", "app/n1", "--yes").returncode, 0)
        self.balancer.answer = "No such server."
        terminal = self.open()
        self.preview(terminal, b"u", b'undo "')
        self.press(terminal, b"\t\r", b"failed: ", b"No such server.")
        self.assertEqual(self.states(), ["done", "stopped"])
        self.press(terminal, b"\r", b"ctions")
        self.balancer.answer = ""
        self.preview(terminal, b"u", b'undo "')
        self.press(terminal, b"\t\r", b"done and verified")
        self.assertEqual(self.states(), ["undone", "stopped", "done"])
        self.assertEqual(self.balancer.state, "UP")

    def test_what_cannot_be_taken_back_does_not_keep_what_was_before_it(self):
        self.assertEqual(self.do("standby", "n1", "--yes=n1").returncode, 0)
        self.assertEqual(self.do("server-drain", "app/n1", "--yes").returncode, 0)
        self.balancer.answer = "No such server."
        terminal = self.open()
        for _ in range(2):
            self.preview(terminal, b"u", b'undo "drain')
            self.press(terminal, b"\t\r", b"failed: ", b"No such server.")
            self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"u", b'undo "put n1 in standby"')

    def interrupted(self):
        """The console that finds an evacuation of which only the end was still waited for."""
        self.put("standby")
        self.put("stuck")
        self.balancer.state = "DRAIN"
        self.balancer.admin = 8
        self.put("state/holter/journal-local", "holter-journal 1\nentry\t7\tbegun\t1\t4\tevacuate n1\tevacuate n1\t\n"
                 f"socket\tt\tlb\tset server app/n1 state ready\non\tlb\t{self.lab}/haproxy.sock\t{os.uname().nodename}\n")
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock",
                                         env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"An action was interrupted", b"Discard")
        return terminal

    def leave(self, end):
        """While something is done, by `end`: it is asked about before, and found again at the next start."""
        self.put("bin/crm_attribute", TOOL + '[ -n "$CIB_file" ] || { : >"$LAB/at-work"; exec sleep 1000; }\n', 0o755)
        terminal = self.open()
        self.press(terminal, b":standby n1\r", b"Type the name")
        terminal.type(b"n1\t\t\r")
        terminal.read_until(lambda _: os.path.exists(f"{self.lab}/at-work"))
        self.press(terminal, b"\r", b"put n1 in standby 1/1 (a to view)")
        self.press(terminal, b"q", b"Quit?", b"In progress: put n1 in standby", b"Stay")
        # Staying is in focus.
        self.press(terminal, b"\r", b"hat if")
        self.assertIsNone(terminal.child.poll())
        end(terminal)
        self.assertEqual(self.states(), ["begun"])
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"An action was interrupted", b"put n1 in standby: 0 of 1 steps completed")

    def test_what_goes_wrong_unseen_waits_to_be_looked_at(self):
        self.put("bin/crm_attribute", TOOL + '[ -n "$CIB_file" ] || { : >"$LAB/at-work"; until [ -e "$LAB/go" ]; do sleep 0.1; done; '
                 'echo "no way" >&2; exit 1; }\n', 0o755)
        terminal = self.open()
        self.press(terminal, b":standby n1\r", b"Type the name")
        terminal.type(b"n1\t\t\r")
        terminal.read_until(lambda _: os.path.exists(f"{self.lab}/at-work"))
        self.press(terminal, b"\r", b"put n1 in standby 1/1 (a to view)")
        self.put("go")
        terminal.wait_for(b"put n1 in standby failed")
        self.press(terminal, b"a", b"failed: ", b"no way", b"Close")
        # It was seen: the next is a menu again.
        self.press(terminal, b"\r", b"hat if")
        self.press(terminal, b"a", b"evacuate")

    def test_who_quits_while_something_is_done_is_asked_and_finds_it_again(self):
        def end(terminal):
            self.press(terminal, b"q", b"Quit?")
            terminal.type(b"\t\r")
            self.assertEqual(terminal.end(), 0)

        self.leave(end)

    def test_what_is_done_while_the_terminal_goes_is_found_again(self):
        def end(terminal):
            terminal.child.send_signal(signal.SIGHUP)
            self.assertEqual(terminal.end(), 128 + signal.SIGHUP)

        self.leave(end)

    def test_an_action_is_stopped_while_it_waits_and_what_was_done_is_taken_back(self):
        terminal = self.open()
        self.press(terminal, b":evacuate n1\r", b"Type the name")
        self.press(terminal, b"n1\r", b"Stop before the next")
        terminal.read_until(lambda _: self.balancer.lines and self.journal()[0][3] == "1")
        self.press(terminal, b"\t\r", b"before step 2 of 4")
        self.assertEqual(self.states(), ["stopped"])
        self.assertEqual(self.acts(), [])
        self.press(terminal, b"\r", b"ctions")
        self.preview(terminal, b"u", b'undo "evacuate n1"')
        self.press(terminal, b"\t\r", b"done and verified")
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain", "set server app/n1 state ready"])

    def test_an_action_is_stopped_behind_the_tool_that_is_at_work(self):
        self.balancer.sessions = 0
        self.put("bin/crm_attribute", TOOL + """[ -n "$CIB_file" ] || { : >"$LAB/at-work"; while [ ! -e "$LAB/go" ]; do sleep 0.1; done; }
[ -n "$CIB_file" ] || : >"$LAB/standby"
""", 0o755)
        terminal = self.open()
        self.press(terminal, b":evacuate n1\r", b"Type the name")
        terminal.type(b"n1\r")
        terminal.read_until(lambda _: os.path.exists(f"{self.lab}/at-work"))
        self.press(terminal, b"\t\r\x0c", b"stopping after this step")
        self.put("go")
        terminal.wait_for(b"before step 4 of 4")

    def test_what_was_to_be_continued_and_is_not_is_still_there(self):
        terminal = self.interrupted()
        before = self.journal()
        self.press(terminal, b"\t\r", b"Type the name")
        # What the dialog stood upon.
        self.press(terminal, b"\x1b", b"ann via cibadmin")
        self.assertEqual(self.journal(), before)
        self.press(terminal, b"u", b'undo "evacuate n1"')

    def test_what_was_continued_is_taken_back_as_a_whole(self):
        terminal = self.interrupted()
        self.press(terminal, b"\t\r", b"Type the name")
        self.press(terminal, b"n1\t\t\r", b"Run in background")
        os.unlink(f"{self.lab}/stuck")
        terminal.wait_for(b"done and verified")
        self.assertEqual(self.states(), ["done"])
        self.assertEqual(self.undo(), ["set server app/n1 state ready"])

    def test_what_another_console_went_on_with_is_not_done_again(self):
        terminal = self.interrupted()
        self.press(terminal, b"\t\r", b"Type the name")
        self.put("state/holter/journal-local", "holter-journal 1\n")
        self.press(terminal, b"n1\t\t\r", b"this action was already resumed or discarded in another session")
        self.assertEqual(self.acts(), [])

    def test_a_restart_that_does_not_stop_it_gives_the_role_back(self):
        result = self.do("restart", "vip", "--yes=vip")
        self.assertEqual(result.returncode, 3, result.stdout + result.stderr)
        self.assertIn("expected that vip is stopped", result.stderr)
        self.assertEqual([line.split("\t")[3] for line in self.acts()], ["--set-parameter=target-role", "--delete-parameter=target-role"])
        self.assertEqual(self.undo(), [])

    def test_what_was_restarted_before_an_interruption_is_not_restarted_again(self):
        """Two that were marked; the console is killed while the second is to stop."""
        self.put("actions")
        script, here = self.get("bin/crm_mon"), '<resource id="vip"'
        resource = here + script.split(here, 1)[1].split("</resources>", 1)[0]
        state = "".join(f"""[ ! -e "$LAB/stopped-{name}" ] && {name}='{resource.replace("vip", name).replace("$on", "n1")}' ||
            {name}='<resource id="{name}" role="Stopped" target_role="Stopped" active="false" nodes_running_on="0"/>'
            """.replace("\n            ", "\n") for name in ("vip", "web"))
        self.put("bin/crm_mon", script.replace(resource, "$vip$web").replace("cat <<END", f"{state}cat <<END"), 0o755)
        role = '<meta_attributes id="{0}-m"><nvpair id="{0}-r" name="target-role" value="Stopped"/></meta_attributes>'
        script = self.get("bin/cibadmin")
        for name in ("vip", "web"):
            script = script.replace("case $1 in\n", f"""{name}=; [ ! -e "$LAB/stopped-{name}" ] || {name}='{role.format(name)}'\ncase $1 in\n""", 1)
        primitive = '<primitive id="{0}" class="ocf" type="IPaddr2">${0}</primitive>'
        self.put("bin/cibadmin", script.replace('<primitive id="vip" class="ocf" type="IPaddr2"/>',
                                                primitive.format("vip") + primitive.format("web")), 0o755)
        self.put("bin/crm_resource", TOOL + """[ -z "$CIB_file" ] || exit 0
case $* in
*--resource=web*--set-parameter=target-role*) : >"$LAB/stopped-web"; while [ -e "$LAB/hangs" ]; do sleep 0.05; done ;;
*--resource=vip*--set-parameter=target-role*) : >"$LAB/stopped-vip" ;;
*--resource=web*--delete-parameter=target-role*) rm "$LAB/stopped-web" ;;
*--resource=vip*--delete-parameter=target-role*) rm "$LAB/stopped-vip" ;;
esac
date +%N | put epoch
""", 0o755)
        self.put("hangs")
        terminal = self.open()
        self.press(terminal, b"3", b"vip", b"web", b"Configuration")
        self.press(terminal, b"  ", b"2 marked")
        self.press(terminal, b"a", b"2 marked: resources")
        self.press(terminal, b"r", b"restart vip and 1 more", b"Type the name to confirm: vip")
        terminal.type(b"vip\t\t\r")
        terminal.read_until(lambda _: os.path.exists(f"{self.lab}/stopped-web"))
        terminal.child.kill()
        terminal.child.wait()
        os.unlink(f"{self.lab}/hangs")
        acts = self.acts()
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"An action was interrupted", b"3 of 6 steps completed")
        self.press(terminal, b"\t\r", b"Type the name to confirm: web")
        self.press(terminal, b"web\t\t\r", b"done and verified")
        self.assertEqual([line for line in self.acts()[len(acts):] if "vip" in line], [])
        self.assertFalse(os.path.exists(f"{self.lab}/stopped-web"))

    def test_taking_back_asks_for_what_it_does_itself(self):
        """Standby again, after it was ended: the name is typed, as for any standby."""
        self.put("standby")
        self.put("bin/crm_attribute", TOOL + '[ -n "$CIB_file" ] || rm -f "$LAB/standby"\n', 0o755)
        self.put("bin/cibadmin", self.get("bin/cibadmin").replace(
            'uname="n1"/>', 'uname="n1"><instance_attributes id="i"><nvpair id="s" name="standby" value="on"/></instance_attributes></node>'), 0o755)
        result = self.do("unstandby", "n1", "--yes")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.press(self.open(), b"u", b'undo "take n1 out of standby"', b"originally run by ", b"Type the name to confirm: n1")

    def test_what_somebody_changed_since_is_warned_of(self):
        self.assertEqual(self.do("server-drain", "app/n1", "--yes").returncode, 0)
        self.balancer.state = "MAINT"
        self.press(self.open(), b"u", b'undo "', b"this has been changed since", b"but app/n1 is", b"MAINT")

    def test_options_of_a_command_are_those_of_holter_do(self):
        for typed, seen in ((b":move vip --lifetime=1h\r", b"--lifetime=PT3600S"), (b":move vip n2 --lifetime 2h\r", b"--lifetime=PT7200S"),
                            (b":fence --off n2\r", b"--fence=n2"),
                            (b":fence n2 --lifetime=1h\r", b"fence has no option --lifetime"), (b":fence n2 --yes\r", b"only --lifetime, --keep, --off")):
            self.press(self.open(), typed, seen)

    def test_what_is_gone_on_with_has_its_options_and_names(self):
        """Several that were marked, of which one is done."""
        self.put("standby")
        self.put("state/holter/journal-local", "holter-journal 1\nentry\t7\tbegun\t1\t2\tstandby: n1 and 1 more\tstandby n1 n2\t\n"
                 "tool\tt\tcrm_attribute\t--undo\ncommand\tstandby\t\t0\tn1\ntarget\tn1\ntarget\tn2\n"
                 f"on\t\tPacemaker\t{os.uname().nodename}\n")
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"An action was interrupted", b"Discard")
        self.press(terminal, b"\t\r", b"1. put n2 in standby", b"Type the name")


if __name__ == "__main__":
    main()
