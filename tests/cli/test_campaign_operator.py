#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Each check of the random operator fails with a doctored record."""

import unittest

import cli_case
from test_campaign_generated import SITE, VIP

from generated import operator_checks

SERVICE = SITE.services[0].name


def state(node, failing=(), drained=()):
    """One request a second. The site has settled after 20s."""
    return {"places": {"door": [node]}, "members": {"door": ["door"]}, "standby": [], "failures": [], "constraints": [], "settings": [],
            "drained": {"node1": list(drained)}, "begun": 0, "settled": 20,
            "requests": [[f"{SERVICE}@{VIP.address}", at, at, "refused" if at in failing else None] for at in range(25)]}


def errors(outcome="done and verified; door was down for 5s", announced=(SERVICE,), warnings=(), **changes):
    preview = {"services": [{"service": name, "lasts": False} for name in announced], "impact_unknown": [], "warnings": warnings}
    action = {"verb": "move", "operands": ["door", "elm"], "route": "jump host", "undoes": None, "preview": preview, "status": 0,
              "before": state("ash"), "after": state("elm", range(1, 7)), "operations": [[1, "stop", "door"], [6, "start", "door"]],
              "lines": [[0, "step 1 of 1"], [8, outcome]], "returned": 8, **changes}
    return [error.partition(":")[0] for error in operator_checks.action_errors(SITE, action)]


class Checks(unittest.TestCase):
    def test_a_true_report_passes(self):
        self.assertEqual(errors(), [])
        self.assertEqual(errors(status=3, after=state("ash", range(1, 7))), [])

    def test_the_exit_status(self):
        self.assertEqual(errors(status=1), ["refused"])
        self.assertEqual(errors(status=3), ["false failure"])
        self.assertEqual(errors(after=state("ash", range(1, 7))), ["false success"])
        self.assertEqual(errors(returned=4), ["false success, still failing"])
        self.assertEqual(errors(returned=12), ["late"])

    def test_the_preview(self):
        self.assertEqual(errors(announced=()), ["unannounced outage"])
        self.assertEqual(errors(status=3, after=state("elm", range(1, 25))), ["unannounced outage"])
        self.assertEqual(errors(before=state("ash", drained=["web/node1"])), ["drain lost"])

    def test_a_recovery_beside_the_action(self):
        def beside(second, *aborts):
            return {"started": {"recovery-slow": 7, "recovery-second": second}, "aborts": aborts}

        drain = {"verb": "server-drain", "operands": ["web/a"], "server": "web/node1", "outcome": "done and verified", "operations": [],
                 "after": state("ash", drained=["web/node1"]), "returned": 2}
        self.assertEqual(errors(recovery=beside(3), **drain), [])
        self.assertEqual(errors(recovery=beside(8), **drain), ["recovery delayed"])
        self.assertEqual(errors(recovery=beside(3), **{**drain, "returned": 8}), ["late"])
        self.assertEqual(errors(recovery=beside(8, "Transition 3 aborted by cli-prefer-door")), [])
        self.assertEqual(errors(recovery=beside(8, "Transition 3 aborted by status-1-holter-action-ada")), ["recovery delayed"])

    def test_a_warning_excuses_a_lost_drain_only_on_a_node(self):
        warned = {"before": state("ash", drained=["web/node1"]), "warnings": ["web/node1 (drained) may get clients again"]}
        self.assertEqual(errors(**warned), ["drain lost"])
        self.assertEqual(errors(**warned, route="node1"), [])

    def test_the_downtime(self):
        self.assertEqual(errors("done and verified"), ["wrong downtime"])
        self.assertEqual(errors("done and verified; door was down for 9s"), ["wrong downtime"])
        self.assertEqual(errors(operations=[[6, "probe", "door"]]), ["downtime without a stop"])

    def test_what_the_undos_leave(self):
        for after in state("ash", drained=["web/node1"]), {**state("ash"), "settings": ["a ban"]}:
            result, = operator_checks.of(SITE, {"sequences": [{"route": "node1", "before": state("ash"), "after": after}], "is_complete": True})
            self.assertTrue(result.errors)


if __name__ == "__main__":
    cli_case.main()
