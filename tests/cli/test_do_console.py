#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the console does to the same cluster, by keys."""

import os
import re
import subprocess

import test_console
from cli_case import holter_argv, main
from do_case import CIBADMIN, TOOL, Balancer, Screen


class Console(Screen):
    """By keys: menu, preview, confirmation, progress, undo, what is left."""

    def test_a_node_is_put_into_standby_and_that_is_taken_back(self):
        terminal = self.open()
        self.press(terminal, b"a", b"standby", b"evacuate")
        self.press(terminal, b"s", b"vip moves from n1 to n2", b"Based on data up to", b"Type the name")
        self.assertRegex(terminal.screen(), r"vip +█+░* +(about|less|an unknown)")  # how long people miss it
        self.press(terminal, b"n1\r", b"done and verified")
        # All of it is drawn again: how old the data was is of no interest any more.
        self.press(terminal, b"\x0c", b"done and verified", b"Close")
        self.assertNotIn(b"Based on data", terminal.drawn())
        self.assertEqual(self.acts(), ["crm_attribute\t--node=n1\t--name=standby\t--update=on\t--lifetime=forever"])
        self.press(terminal, b"\r", b"ctions")
        # A letter means the same command, whatever applies now.
        self.press(terminal, b"a", b"unstandby")
        self.press(terminal, b"s", b"s does nothing here")
        self.press(terminal, b"\x1b", b"ctions")
        self.press(terminal, b"u", b'undo "put n1 in standby"', b"computed by Pacemaker's scheduler")
        terminal.press(b"\t\r", b"Close")
        self.assertEqual(self.acts()[1], "crm_attribute\t--node=n1\t--name=standby\t--delete\t--lifetime=forever")
        self.press(terminal, b"\r", b"ctions")
        self.assertEqual(terminal.quit(), 0)

    def test_the_menu_tells_what_each_entry_does(self):
        terminal = self.open()
        self.press(terminal, b"3", b"vip")
        self.press(terminal, b"a", b"move n2", b"Move it to n2", b"Move it away from its current node", b"Show its fail count")
        # Where it is now nothing can be moved to n1, which is in standby.
        self.put("standby")
        terminal = self.open()
        self.press(terminal, b"3", b"vip")
        self.press(terminal, b"a", b"Show its fail count")
        self.assertNotIn(b"move n1", terminal.drawn())

    def test_the_menu_of_a_backend_leads_to_its_servers(self):
        terminal = self.open()
        self.press(terminal, b"9", b"SERVICE")
        self.press(terminal, b"/app\r", b"/app")
        self.press(terminal, b"a", b"server n1", b"Show its actions")
        self.press(terminal, b"\r", b"server-drain")

    def test_one_failure_is_cleaned_up_where_it_was(self):
        self.put("failure", "<failures>" + "".join(
            f'<failure op_key="vip_start_0" node="{node}" exitstatus="error" exitcode="1" call="9" status="complete" '
            'last-rc-change="NOW" queued="0" exec="1" interval="0" task="start"/>' for node in ("n1", "n2")) + "</failures>")
        terminal = self.open()
        self.press(terminal, b"6", b"vip")
        self.press(terminal, b"a", b"cleanup n1", b"cleanup n2", b"Clean up its failures on n2 only")
        # What ends the failure comes first.
        self.press(terminal, b"\r", b"vip will be re-probed on n1, where its start failed")
        self.press(terminal, b"\x1b", b"ctions")
        self.press(terminal, b":cleanup vip n2\r", b"vip will be re-probed on n2, where its start failed")
        self.assertNotIn(b"re-probed on n1", terminal.drawn())

    def test_of_an_unclean_node_its_fencing_comes_first(self):
        self.put("unclean")
        terminal = self.open()
        self.press(terminal, b"a", b"standby", b"fence")
        self.press(terminal, b"\r", b"stonith_admin --reboot=n1")
        self.press(terminal, b"\x1b", b"fence n1: canceled")

    def test_only_an_action_that_sets_an_override_asks_for_a_reason(self):
        terminal = self.open()
        for command, asks in (b"unmanage vip", True), (b"resource-maintenance on vip", True), (b"cleanup vip n2", False):
            self.preview(terminal, b":" + command + b"\r")
            self.assertEqual("Reason, for other operators" in terminal.screen(), asks, command)
            self.press(terminal, b"\x1b", b"canceled")

    def test_any_name_of_the_node_confirms(self):
        terminal = self.open()
        self.press(terminal, b":standby n1\r", b"vip moves from n1 to n2", b"Type the name")
        self.press(terminal, b"n1.example.org\r", b"done and verified")

    def test_cancel_is_in_focus_and_the_name_is_wanted(self):
        terminal = self.open()
        self.press(terminal, b"a", b"standby")
        self.press(terminal, b"s", b"Type the name")
        self.press(terminal, b"n2\t\t\r", b"type the confirmation text first")
        self.press(terminal, b"\t\r", b'"n2" does not match n1')
        self.press(terminal, b"\x1b", b"put n1 in standby: canceled")
        self.assertEqual(self.acts(), [])

    def test_what_differs_from_what_was_confirmed_is_named_and_asked_about(self):
        terminal = self.open()
        self.press(terminal, b":standby n1\r", b"vip moves from n1 to n2", b"Type the name")
        self.put("actions", '<rsc_action action="stop" resource="vip" node="n1" reason="why not"/>')
        self.press(terminal, b"n1\t\t\r", b"Resource state has changed since the preview", b"new: vip stops on n1 (why not)",
                   b"gone: vip moves from n1 to n2 (standby)", b"Type the name")
        self.assertEqual(self.acts(), [])

    def test_a_command_that_no_longer_applies_is_refused_in_its_dialog(self):
        terminal = self.open()
        self.press(terminal, b":standby n1\r", b"Type the name")
        self.put("standby")
        terminal.read_until(lambda _: "n1 is in standby" in terminal.screen())
        self.press(terminal, b"n1\r", b"Cannot run this action: n1 is already in standby", b"Close")
        terminal.read_until(lambda _: not re.search("Do it|vip moves", terminal.screen()))
        self.assertEqual(self.acts(), [])

    def test_what_differs_is_confirmed_once_more_also_where_something_is_taken_back(self):
        terminal = self.open()
        self.press(terminal, b":standby n1\r", b"vip moves from n1 to n2", b"Type the name")
        self.press(terminal, b"n1\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"u", b'undo "put n1 in standby"', b"computed by Pacemaker's scheduler")
        self.put("actions", '<rsc_action action="move" resource="vip" source="n2" dest="n1" reason="why not"/>')
        self.press(terminal, b"\t\r", b"Resource state has changed since the preview", b"new: vip moves from n2 to n1 (why not)")
        self.press(terminal, b"\t\r", b"Run in background")
        terminal.read_until(lambda _: len(self.acts()) > 1)
        self.assertEqual(self.acts()[1:], ["crm_attribute\t--node=n1\t--name=standby\t--delete\t--lifetime=forever"])

    def test_nothing_is_taken_back_before_pacemaker_has_answered(self):
        """Else all that runs by then would seem to stop."""
        self.assertEqual(self.do("standby", "n1", "--yes=n1").returncode, 0)
        self.put("silent")
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock",
                                         env=self.environment)
        self.addCleanup(terminal.close)
        self.press(terminal, b"4", b"app")
        self.press(terminal, b"u", b"Pacemaker has not responded yet")
        os.remove(f"{self.lab}/silent")
        self.press(terminal, b"2", b"member")
        self.press(terminal, b"u", b'undo "put n1 in standby"', b"computed by Pacemaker's scheduler")

    def test_what_is_done_is_done_to_the_cluster_as_it_is_while_the_picture_is_held(self):
        terminal = self.open()
        self.press(terminal, b"z", b"FROZEN")
        self.press(terminal, b":standby n1\r", b"vip moves from n1 to n2", b"Type the name")
        self.press(terminal, b"n1\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        # It is so by now, whatever is shown.
        self.press(terminal, b":standby n1\r", b"n1 is already in standby")

    def test_what_others_did_since_an_undo_was_offered_is_told_before_it_is_done(self):
        self.balancer.peers = "app,n2,1,UP,40,2,\n"
        terminal = self.open()
        self.preview(terminal, b":server-drain app/n1\r")
        self.press(terminal, b"\t\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.preview(terminal, b"u", b'undo "')
        self.balancer.state = "MAINT"
        terminal.wait_for(b"in maintenance")  # the event, beside the dialog: what was read is known by now
        self.press(terminal, b"\t\r", b"new: this has been changed since")
        self.assertEqual(self.balancer.lines, ["set server app/n1 state drain"])

    def test_what_was_left_in_another_cluster_is_listed_once_at_the_end(self):
        self.put("bin/cibadmin", CIBADMIN.replace("<constraints/>", '<constraints>$(cat "$LAB/ban" 2>/dev/null)</constraints>'), 0o755)
        self.put("bin/crm_resource", TOOL + """[ -z "$CIB_file" ] || { : >"$(mark_of "$CIB_file")"; exit 0; }
echo '<rsc_location id="cli-ban-vip-on-n1" rsc="vip" node="n1" score="-INFINITY"/>' | put ban
: >"$LAB/standby"; echo 3 | put epoch
""", 0o755)
        self.put("two.conf", f"""cluster here {{ pacemaker = "local" corosync = "off" haproxy = {{"off"}} }}
cluster there {{ pacemaker = "off" corosync = "off" haproxy = {{"lb=unix:{self.lab}/haproxy.sock"}} }}
""")
        terminal = test_console.Terminal("console", f"--config={self.lab}/two.conf", "--cluster=here", "--cluster=there", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"n1")
        self.press(terminal, b"2", b"member")
        self.press(terminal, b":ban vip\r", b"constraint cli-ban-vip-on-n1 remains", b"Type the name")
        self.press(terminal, b"vip\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"0", b"there")
        self.press(terminal, b"G\r", b"lb")
        self.press(terminal, b"q", b"Quit?", b"cli-ban-vip-on-n1 in here", b"Your actions left this constraint behind")

    def test_a_preview_that_is_still_computed_can_be_given_up(self):
        # The loss of each node is computed meanwhile, too, and not in a sandbox.
        self.put("bin/crm_simulate", TOOL + 'case $* in *holter-sandbox-*) echo $$ >>"$LAB/computing"; exec sleep 1000 ;; esac\n', 0o755)
        terminal = self.open()
        self.press(terminal, b"a", b"standby")
        self.press(terminal, b"s", b"Pacemaker's scheduler is computing the effects")
        terminal.read_until(lambda _: os.path.exists(f"{self.lab}/computing") and self.get("computing"))
        # What would be done can be read, and not be done yet.
        self.press(terminal, b"\t\r", b"Enter does nothing here")
        terminal.type(b"\x1b")
        pid = int(self.get("computing").split()[-1])
        # It is the console's child, which is waited for, so that nothing of it stays.
        terminal.read_until(lambda _: not os.path.exists(f"/proc/{pid}"))
        self.assertEqual(self.acts(), [])
        self.assertEqual(terminal.quit(), 0)

    def test_commands_are_words_of_the_palette(self):
        # A terminal each: what two screens have in common is not drawn again.
        for typed, seen in ((b":standby n1\r", b"Type the name"), (b":node-maintenance on n2\r", b"put n2 in maintenance"),
                            (b":standby n9\r", b"node n9 not found")):
            self.press(self.open(), typed, seen)
        self.assertEqual(self.acts(), [])

    def test_what_cannot_be_done_is_not_asked_for(self):
        status = os.path.join(test_console.LAB, "healthy", "crm_mon.xml")
        terminal = test_console.Terminal("console", f"--pacemaker=file:{status}", "--corosync=off", "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"node1")
        self.press(terminal, b":standby node1\r", b"Cannot run this action", b"Close")
        self.assertNotIn(b"Do it", terminal.drawn())
        self.assertNotIn(b"Type the name", terminal.drawn())
        terminal.type(b"\rq")
        self.assertEqual(terminal.end(), 0)

    def test_what_others_changed_since_the_view_was_opened_is_warned_of(self):
        """The configuration is another than the one that was looked at; what is done here makes it another, too."""
        changed = b"The cluster was changed since you opened this view"

        def change(terminal, epoch):
            self.put("epoch", f"{epoch}\n")
            calls = len(self.get("calls"))
            terminal.read_until(lambda _: "cibadmin\t--query" in self.get("calls")[calls:])

        def standby(terminal):
            self.press(terminal, b":standby n1\r", b"Type the name to confirm: n1")

        terminal = self.open()
        standby(terminal)
        self.assertNotIn(changed, terminal.drawn())
        # Also while the question is open.
        change(terminal, 5)
        terminal.wait_for(changed + b", most recently:", b"ann (cibadmin on n2)")
        self.press(terminal, b"\x1b", b"canceled")
        # One dialog has said it.
        standby(terminal)
        self.assertNotIn(changed, terminal.drawn())
        self.press(terminal, b"\x1b", b"canceled")
        # Who opens the view again sees the cluster as it is.
        self.press(terminal, b"3", b"RESOURCE")
        self.press(terminal, b"2", b"member")
        standby(terminal)
        self.assertNotIn(changed, terminal.drawn())
        self.press(terminal, b"n1\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"u", b'undo "put n1 in standby"', b"computed by Pacemaker's scheduler")
        self.assertNotIn(changed, terminal.drawn())
        change(terminal, 4)
        terminal.wait_for(changed)

    def test_what_if_acts_on_nothing(self):
        terminal = self.open("--read-only")
        self.press(terminal, b"w", b"what if n1 fails", b"computed by Pacemaker's scheduler", b"Close")
        self.assertEqual(self.acts(), [])

    def test_what_was_interrupted_is_offered_at_the_next_start(self):
        self.put("state/holter/journal-local", "holter-journal 1\nentry\t7\tbegun\t1\t3\tevacuate n1\tevacuate n1\t\n"
                 "tool\tt\tcrm_attribute\t--node=n1\t--name=standby\t--delete\n")
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"An action was interrupted", b"evacuate n1: 1 of 3 steps completed", b"Discard")
        terminal.type(b"\t\t\t\r")
        terminal.read_until(lambda _: not self.journal())
        self.assertEqual(self.acts(), [])
        self.assertEqual(terminal.quit(), 0)

    def test_what_cannot_be_continued_can_be_forgotten(self):
        self.put("standby")
        self.put("state/holter/journal-local", "holter-journal 1\nentry\t7\tbegun\t0\t1\tput n1 into standby\tstandby n1\t\n"
                 f"tool\tt\tcrm_attribute\t--node=n1\t--name=standby\t--delete\non\t\tPacemaker\t{os.uname().nodename}\n")
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", "--haproxy=off", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"An action was interrupted")
        self.press(terminal, b"\t\r", b"n1 is already in standby")
        terminal.type(b"\t\t\r")
        terminal.read_until(lambda _: not self.journal())
        self.assertEqual(self.acts(), [])
        self.assertEqual(terminal.quit(), 0)

    def test_it_is_offered_too_where_the_name_of_the_cluster_is_known_later(self):
        self.put("state/holter/journal-east", "holter-journal 1\nentry\t7\tbegun\t1\t3\tevacuate n1\tevacuate n1\t\n"
                 "tool\tt\tcrm_attribute\t--node=n1\t--name=standby\t--delete\n")
        script = self.get("bin/cibadmin").replace("<crm_config/>", '<crm_config><cluster_property_set id="o">'
                                                  '<nvpair id="o-1" name="cluster-name" value="east"/></cluster_property_set></crm_config>')
        self.put("bin/cibadmin", script.replace("case $1 in\n", 'while [ ! -e "$LAB/go" ]; do sleep 0.05; done\ncase $1 in\n', 1), 0o755)
        terminal = self.open(awaits_cib=False)
        self.assertNotIn(b"An action was interrupted", terminal.drawn())
        self.put("go")
        terminal.wait_for(b"An action was interrupted", b"evacuate n1: 1 of 3 steps completed")
        terminal.type(b"\rq")
        self.assertEqual(terminal.end(), 0)


class Elsewhere(Screen):
    """The journal is found by the cluster's name, which says "local" of each that has none."""

    def open(self, *words):
        terminal = test_console.Terminal("console", "--corosync=off", *words, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"ctions", b"n1")
        return terminal

    def test_what_was_done_to_another_haproxy_is_taken_back_there_only(self):
        # Both are called admin.sock.
        balancers = {}
        for name in ("one", "two"):
            os.mkdir(f"{self.lab}/{name}")
            balancers[name] = Balancer(f"{self.lab}/{name}/admin.sock")
            self.addCleanup(balancers[name].server.close)
            command = "server-drain" if name == "one" else "server-maint"
            done = subprocess.run(holter_argv("do", command, "app/n1", "--yes", "--pacemaker=off", "--corosync=off",
                                              f"--haproxy=unix:{self.lab}/{name}/admin.sock"), env=self.environment, capture_output=True, check=False)
            self.assertEqual(done.returncode, 0, done)
        terminal = self.open("--pacemaker=off", f"--haproxy=unix:{self.lab}/one/admin.sock")
        self.press(terminal, b"u", f"this action ran against {self.lab}/two/admin.sock, not {self.lab}/one".encode())
        terminal = self.open("--pacemaker=off", f"--haproxy=unix:{self.lab}/two/admin.sock")
        self.preview(terminal, b"u", b'undo "')
        terminal.type(b"\t\r")
        terminal.read_until(lambda _: balancers["two"].state == "UP")
        self.assertEqual(balancers["one"].lines, ["set server app/n1 state drain"])

    def test_what_was_done_to_another_cluster_is_neither_continued_nor_taken_back(self):
        self.use_ssh()
        entry = ("holter-journal 1\nentry\t7\tbegun\t0\t1\tput n1 into standby\tstandby n1\t\n"
                 "tool\tt\tcrm_attribute\t--node=n1\t--name=standby\t--delete\n")
        for on, source, seen in (("on\t\tPacemaker\ta1,a2\n", "ssh:b1,b2", b"this action ran against Pacemaker on a1,a2, not on b1,b2"),
                                 ("", "ssh:a1", b"an earlier version of holter recorded this action")):
            self.put("state/holter/journal-local", entry + on)
            terminal = self.open(f"--pacemaker={source}", "--haproxy=off")
            terminal.wait_for(b"An action was interrupted", seen[:27])
            self.press(terminal, b"\t\r", b"Enter does nothing here")
            self.press(terminal, b"\x1b", b"ctions")
            self.press(terminal, b"u", b"cannot undo: " + seen)
        self.put("state/holter/journal-local", entry + "on\t\tPacemaker\ta1,a2\n")
        terminal = self.open("--pacemaker=ssh:root@a2", "--haproxy=off")
        terminal.wait_for(b"An action was interrupted")
        self.press(terminal, b"\t\r", b"Type the name to confirm: n1")
        self.assertEqual(self.acts(), [])


if __name__ == "__main__":
    main()
