#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter rehearse: what is done is done to a copy."""

import bz2
import os
import re
import subprocess
import unittest

import test_console
from cli_case import DEADLINE, holter_argv, main
from do_case import Rehearsing


class Rehearsal(Rehearsing):
    REMOTE_NODES = os.path.join(test_console.SOURCE, "tests", "fixtures", "cib", "remote-nodes.xml")

    def test_what_is_done_is_done_to_the_copy_and_written_down(self):
        with open(self.CIB, encoding="utf-8") as file:
            before = file.read()
        terminal = self.open(self.CIB)
        self.standby(terminal)
        self.press(terminal, b"u", b'undo "put node1 in standby"', b"haproxy:2 starts on node1")
        self.assertNotIn(b"The cluster was changed since", terminal.drawn())
        self.let_happen(terminal)
        self.press(terminal, b"a", b"evacuate")
        self.press(terminal, b"f", b"show all steps", b"this kills the node")
        self.press(terminal, b"+", b"Fence (reboot)")
        self.press(terminal, b"node1\tthis kills the node\t\t\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.assertEqual(terminal.quit(), 0)
        script = terminal.seen.decode().split("The rehearsed actions", 1)[1].replace("\r", "")
        self.assertEqual([line for line in script.splitlines()[1:] if not line.startswith("#") and line], [
            "crm_attribute --node=node1 --name=standby --update=on --lifetime=forever",
            "crm_attribute --node=node1 --name=standby --delete --lifetime=forever",
            "stonith_admin --reboot=node1"])
        with open(self.CIB, encoding="utf-8") as file:
            self.assertEqual(file.read(), before)
        self.assertEqual(os.listdir(self.folder), [])

    def test_where_data_can_be_lost_a_sentence_is_typed(self):
        """The database's standbys say that their replication is broken."""
        copy = f"{self.folder}/cib.xml"
        with open(self.CIB, encoding="utf-8") as file, open(copy, "w", encoding="utf-8") as out:
            out.write(file.read().replace('provider="pacemaker" type="Stateful"', 'provider="heartbeat" type="mysql"')
                      .replace('name="master-database" value="5"', 'name="readable" value="0"'))
        terminal = self.open(copy)
        self.press(terminal, b":standby node3\r", b"OUTAGE: 1 primary", b"this stops the only up-to-date replica of MySQL database",
                   b"data may be lost")
        self.press(terminal, b"node3\tdata may be lost\t\t\r", b"done and verified")
        terminal.type(b"\rq")
        self.assertEqual(terminal.end(), 0)

    def what_if_node1_fails(self, terminal):
        """The dialog just fits, so it is folded while a slow source has its line."""
        self.press(terminal, b"w", b"what if node1 fails", b"The cluster would recover", b"Simulate it")
        terminal.type(b"+")
        terminal.read_until(lambda _: "mail moves from node1" in terminal.screen())

    def let_happen(self, terminal):
        """What the open dialog is about; and closes it."""
        self.press(terminal, b"\t\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")

    def test_what_if_is_shown_and_can_be_let_happen(self):
        terminal = self.open(self.CIB)
        self.what_if_node1_fails(terminal)
        self.let_happen(terminal)
        self.press(terminal, b"w", b"what if node1 comes back", b"starts on node1")
        self.let_happen(terminal)
        terminal.press(b"3", b"mail")
        self.press(terminal, b"w", b"what if the ", b" monitor fails on", b"Simulate it")
        terminal.type(b"\rq")
        self.assertEqual(terminal.end(), 0)

    @unittest.skipUnless(os.path.exists("/usr/lib/ocf/resource.d/heartbeat/Dummy"), "the resource agents are not installed")
    def test_a_parameter_that_the_agent_does_not_list_needs_force(self):
        for option, answer in (b"", b"has no parameter stat;"), (b" --force", b"Type the name"):
            terminal = self.open(self.CIB)
            terminal.wait_for(b"can fence it")  # the CIB was read, too
            self.press(terminal, b":set-parameter mail stat x%s\r" % option, answer)

    def test_the_undo_of_a_move_is_previewed_as_a_move(self):
        terminal = self.open(self.CIB)
        terminal.wait_for(b"can fence it")  # the CIB was read, too
        self.press(terminal, b":move web node3\r", b"Type the name")
        self.press(terminal, b"web\r", b"done and verified")
        # The result is not followed by the forecast, or by a button for the constraint that is gone.
        self.press(terminal, b"\x0c", b"done and verified", b"[ Close ]", b"Esc")
        for gone in (b"Clear this constraint", b"show all steps", b"moves from"):
            self.assertNotIn(gone, terminal.seen.rpartition(b"done and verified")[2])
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"u", b"wait until web is running on node2", b"moves from node3 to node2", b"Type the name")

    def test_a_parameter_is_set_and_taken_back(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b":set-parameter web-ip ", b"cidr_netmask", b"eth0")  # its parameters with their values
        self.press(terminal, b"nic eth1\r", b"change nic of web-ip from eth0 to eth1", b"web restarts on node", b"Type the name")
        self.press(terminal, b"web-ip\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"u", b"reset nic of web-ip to eth0", b"web restarts on node", b"Type the name")
        self.press(terminal, b"web-ip\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        terminal.type(b"q")
        self.assertEqual(terminal.end(), 0)

    def test_without_a_majority_nothing_goes_on(self):
        terminal = self.open(self.CIB)
        self.what_if_node1_fails(terminal)
        self.let_happen(terminal)
        self.press(terminal, b"jw", b"what if node2 fails", b"the cluster loses quorum", b"show all steps")
        self.press(terminal, b"+", b"stops on node3 (no quorum)")
        self.let_happen(terminal)
        self.press(terminal, b"w", b"what if node2 comes back", b"starts on node3")
        terminal.type(b"\rq")
        self.assertEqual(terminal.end(), 0)

    def test_a_dialog_has_the_short_name_and_its_commands_the_real_one(self):
        path = os.path.join(self.folder, "long.xml")
        with open(self.CIB, encoding="utf-8") as cib, open(path, "w", encoding="utf-8") as long:
            long.write(re.sub(r"\b(node\d)(?=[\" ,])", r"\1.dc.example.com", cib.read()))
        terminal = self.open(path)
        self.preview(terminal, b":standby node1\r", b"put node1 in standby?", b"Type the name to confirm: node1")
        self.assertNotIn("example.com", terminal.screen())
        self.press(terminal, b"+", b"crm_attribute")
        self.assertIn("--node=node1.dc.example.com", terminal.screen())
        self.press(terminal, b"node1\t\t\r", b"done and verified")
        self.assertNotRegex(terminal.screen(), "│.*example.com")

    def test_marks_end_with_their_action(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b" a", b"evacuate")
        self.preview(terminal, b"s", b"Type the name")
        self.press(terminal, b"\x1b", b"canceled")
        self.assertIn("1 marked", terminal.screen())
        self.standby(terminal)
        self.assertNotIn("marked", terminal.screen())

    def test_a_failure_is_let_happen_and_cleaned_up(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b":details mail\r", b"esource mail")
        self.press(terminal, b"w", b"what if the mail monitor fails on node1", b"computed by Pacemaker's scheduler", b"Simulate it")
        self.press(terminal, b"\t\r", b"done and verified", b"recovered")
        self.press(terminal, b"\r", b"ctions")
        # Of several that are marked any may be the one that has failed.
        self.press(terminal, b"3", b"fencing")
        self.press(terminal, b"Gk  a", b"2 marked: resources", b"Clean up their failures on node1 only")
        self.press(terminal, b"\x1b", b"ctions")
        self.press(terminal, b":cleanup mail\r", b"mail will be re-probed on node1, where its monitor failed", b"computed by Pacemaker's scheduler")
        self.let_happen(terminal)
        self.press(terminal, b":node-cleanup node1\r", b"no failures are recorded on node1")
        self.press(terminal, b"\x1b", b"ctions")
        self.assertEqual(terminal.quit(), 0)

    def test_what_comes_of_it_is_seen_by_who_had_read_the_plan_to_its_end(self):
        terminal = self.open(self.CIB)
        terminal.resize(80, 24)
        self.press(terminal, b":standby node1\r", b"Type the name")
        terminal.type(3 * b"\x1b[6~")
        self.press(terminal, b"node1\r", "✓".encode())

    def test_a_small_preview_gives_up_its_empty_lines_for_the_advice(self):
        terminal = test_console.Terminal("demo", "--event-every=0", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"controller-0", b"loss of any one")
        terminal.resize(80, 24)
        self.press(terminal, b":standby controller-0\r", b"Galera keeps running", b"standby drops them")
        screen = terminal.screen()
        self.assertRegex(screen, r"│ Short outage: redis is down for about \d+s; cinder, glance_api and 7 more +│\n"
                                 r" │ are partly down for about \d+s; requests to mysql can fail and \d+ open +│\n"
                                 r" │ sessions of nova_novncproxy, mysql and redis will be cut +│")
        self.assertIn("│ ▲ Galera keeps running; if its other nodes fail too", screen)
        self.assertIn("│ Recommended: evacuate controller-0 instead (sessions finish, same outage)", screen)
        self.assertNotIn("more line", screen)

    def test_a_preview_offers_what_interrupts_less(self):
        terminal = test_console.Terminal("demo", "--event-every=0", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"controller-0", b"loss of any one")
        self.press(terminal, b":standby controller-0\r", b"[ Evacuate instead: drain, then standby ]", b"(to HAProxy)", b"glance_api and 7 more")
        self.press(terminal, b"\x1b[Z\r", b"show all steps", b"Type the name")
        self.press(terminal, b"+", b"drain servers in HAProxy controller-0")

    def test_what_the_demo_cannot_do_is_not_asked_about(self):
        terminal = test_console.Terminal("demo", "--event-every=0", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"controller-0", b"loss of any one")
        self.press(terminal, b":fence --off controller-0\r", b"the demo cannot power the node back on", b"Close")
        self.assertNotIn(b"Type the name", terminal.drawn())

    def test_what_was_stopped_is_taken_back_as_far_as_it_was_done(self):
        terminal = test_console.Terminal("demo", "--event-every=0", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"controller-0", b"loss of any one")
        self.press(terminal, b":evacuate controller-0\r", b"Type the name")
        self.press(terminal, b"controller-0\r", b"Stop before the next")
        # The button already works before step 1 begins, when there is nothing to undo.
        terminal.read_until(lambda _: re.search(r"step \d+ of", terminal.screen()))
        self.press(terminal, b"\t\r", b"stopped before step")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"u", b"restore the previous state of keystone_public/controller-0", b"Do it")
        self.assertNotIn(b"take controller-0 out of standby", terminal.drawn())

    def test_a_second_enter_does_not_cancel_and_no_button_precedes_the_preview(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b":move mail node3 --keep\r", b"Type the name")
        self.assertNotIn(b"(y)", terminal.drawn())
        # The arrow ends the second in which a repeated Enter is ignored anyway.
        self.press(terminal, b"mail\r\x1b[B\r", b"done and verified")

    def test_the_menu_leads_to_an_operations_timeout(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b":details mail\ra", b"set-operation")
        self.press(terminal, b"w", b"Enter runs")
        self.press(terminal, b"start \t44s\r", b"44s", b"Do it")

    def test_a_command_with_other_words_between_its_arguments_is_corrected(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b":move mail to node3\r", b"did you mean this?")
        self.press(terminal, b"\r", b"Type the name")

    def test_what_keeps_a_moved_resource_there_can_be_cleared_at_once(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b":move mail node3 --keep\r", b"constraint cli-prefer-mail remains until you clear it", b"Type the name")
        self.press(terminal, b"mail\r", b"done and verified", b"Clear this constraint")
        self.press(terminal, b"\t\r", b"removes constraint cli-prefer-mail", b"no resource starts, stops or moves")
        self.press(terminal, b"\t\r", b"remove the move and ban constraints of mail", b"Close")
        self.press(terminal, b"\r", b"ctions")
        self.assertEqual(terminal.quit(), 0)
        script = terminal.seen.decode().split("The rehearsed actions", 1)[1].replace("\r", "")
        self.assertEqual([line for line in script.splitlines()[1:] if line.startswith("crm_resource")],
                         ["crm_resource --move --resource=mail --node=node3", "crm_resource --clear --resource=mail"])

    def test_what_is_left_behind_is_listed_at_the_end(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b":ban mail\r", b"constraint cli-ban-mail-on-node1 remains until you clear it", b"Type the name")
        self.press(terminal, b"mail\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
        self.press(terminal, b"q", b"Quit?", b"cli-ban-mail-on-node1", b"Your actions left this constraint behind")
        self.press(terminal, b"\r", b"ctions")
        self.assertIsNone(terminal.child.poll())
        self.press(terminal, b":clear mail\r", b"removes constraint cli-ban-mail-on-node1", b"computed by Pacemaker's scheduler")
        terminal.press(b"\t\r", b"Close")
        terminal.type(b"\rq")
        self.assertEqual(terminal.end(), 0)

    def test_read_only_is_read_only_here_too(self):
        terminal = self.open(self.CIB, "--read-only")
        self.press(terminal, b"a", b"holter is in read-only mode")
        self.press(terminal, b":standby node1\r", b"holter is in read-only mode")
        self.press(terminal, b"\x1b", b"hat if")
        self.press(terminal, b"w", b"what if node1 fails", b"The cluster would recover")
        self.assertNotIn(b"Simulate it", terminal.drawn())
        terminal.type(b"\rq")
        self.assertEqual(terminal.end(), 0)

    def test_the_other_layers_are_absent_and_say_why(self):
        terminal = self.open(self.CIB)
        self.press(terminal, b"4", b"HAProxy is not monitored: a rehearsal works on a copy of Pacemaker's CIB")
        self.press(terminal, b"5", b"corosync is not monitored: a copy of the CIB has no corosync")
        self.press(terminal, b":server-drain web/node1\r", b"HAProxy is unavailable: a rehearsal works on")
        self.press(terminal, b"\x1b", b"ctions")
        self.assertEqual(terminal.quit(), 0)

    def test_times_are_in_the_zone_of_the_configuration(self):
        config = f"{self.folder}.conf"
        self.addCleanup(os.unlink, config)
        with open(config, "w", encoding="utf-8") as out:
            out.write('cluster "north" { tz = "Asia/Tokyo" }\n')
        terminal = test_console.Terminal("rehearse", self.CIB, f"--config={config}", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"REHEARSAL", b" JST", b"node1")
        self.assertEqual(terminal.quit(), 0)

    def test_a_compressed_file_is_opened_too(self):
        path = f"{self.folder}/pe-input-7.bz2"
        with open(self.CIB, "rb") as file, open(path, "wb") as out:
            out.write(bz2.compress(file.read()))
        terminal = self.open(path)
        self.assertEqual(terminal.quit(), 0)

    def test_nodes_that_are_no_members_are_lost_with_their_connection(self):
        terminal = self.open(self.REMOTE_NODES)
        self.press(terminal, b"Gk", b"remote1")
        self.press(terminal, b"w", b"what if remote1 fails", b"batch moves from remote1", b"Simulate it")
        self.let_happen(terminal)
        self.press(terminal, b":fence guest1\r", b"guest1 is a guest node and has no fence device")
        self.press(terminal, b"\x1b", b"ctions")
        self.assertEqual(terminal.quit(), 0)

    def test_a_guest_node_is_well(self):
        terminal = self.open(self.REMOTE_NODES)
        # All is drawn anew: the nodes' view may have had the name at the same place.
        self.press(terminal, b"1\x0c", b"guest1")
        self.assertNotIn(b"failed", terminal.drawn())
        self.assertEqual(terminal.quit(), 0)

    def test_without_a_cib_it_says_how_to_open_one(self):
        terminal = test_console.Terminal("rehearse", env={**self.environment, "CIB_file": "/no/such/cib"})
        self.addCleanup(terminal.close)
        terminal.wait_for(b"NO RESPONSE YET", b"no CIB found here", b'use "holter rehearse FILE" to open a CIB')
        self.assertEqual(terminal.quit(), 0)

    def test_a_file_that_is_none_is_named(self):
        result = subprocess.run(holter_argv("rehearse", "/no/such/cib"), capture_output=True, text=True, timeout=DEADLINE, check=False)
        self.assertEqual(result.returncode, 1)
        self.assertIn("cannot read /no/such/cib", result.stderr)


if __name__ == "__main__":
    main()
