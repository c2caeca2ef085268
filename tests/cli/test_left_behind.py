#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the preview of a standby warns of, since the node does not simply work again when it comes back. Pacemaker's own scheduler says what
moves."""

import subprocess

from cli_case import DEADLINE, HOLTER, main
from recover_case import SOURCES, Recovery, node
from test_recover import hana


class LeftBehind(Recovery):
    def preview(self, name, command="standby"):
        done = subprocess.run([HOLTER, "do", command, name, "--preview", *SOURCES], capture_output=True, text=True, env=self.environment, timeout=DEADLINE,
                              stdin=subprocess.DEVNULL, check=False)
        self.assertEqual((done.returncode, self.get("acts")), (0, ""), done.stderr)
        return " ".join(done.stdout.split())

    def rabbitmq(self, *others):
        member = {"rmq__node__attr__db": "rabbit@n1"}
        self.cluster("heartbeat:rabbitmq-cluster", node("n1", "start", **member), *others, promotable=False)

    def test_the_last_member_of_rabbitmq(self):
        self.rabbitmq(node("n2", state="off"))
        self.assertIn("RabbitMQ db loses all its queues: n1 is its last running member, and the first member to restart comes up empty", self.preview("n1"))

    def test_one_of_two_members_of_rabbitmq(self):
        self.rabbitmq(node("n2", "start", rmq__node__attr__db="rabbit@n2"))
        preview = self.preview("n1")
        self.assertIn("only n2 serving RabbitMQ", preview)
        self.assertNotIn("queues", preview)

    def hana(self):
        leads = hana("n1", "4:P:master1:master:worker:master", "PROMOTED", "PRIM", "n2", master__db=150)
        follows = hana("n2", "4:S:master1:master:worker:master", "DEMOTED", "SOK", "n1", master__db=100)
        self.cluster("suse:SAPHana", node("n1", "promote", **leads), node("n2", "start", **follows), SID="QAS", InstanceNumber="00")

    def test_the_primary_of_hana(self):
        self.hana()
        self.assertIn("this is not a planned takeover of SAP HANA QAS: its primary is stopped, forcing the other site to take over; first run "
                      "holter do move db-clone", self.preview("n1"))

    def test_a_planned_takeover_of_hana_stops_its_primary(self):
        """Its agent only notes a demotion, and there would be two primaries for a while."""
        self.hana()
        shown = self.preview("db-clone", "move")
        self.assertNotIn("forcing the other site", shown)
        self.assertIn("ban db-clone from n1: crm_resource --ban --resource=db-clone --node=n1 2. wait until db-clone is promoted on n2 3.", shown)
        self.assertIn("db stops on n1 then db is promoted on n2", shown)

    def test_the_secondary_of_hana(self):
        self.hana()
        preview = self.preview("n2")
        self.assertIn("no node that could take over SAP HANA", preview)
        self.assertNotIn("forcing the other site", preview)


if __name__ == "__main__":
    main()
