#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The fault campaign without a lab: its table, its seeds, and how it scores a record."""

import json
import runpy
import subprocess
import sys
import unittest
from unittest import mock

import cli_case
from cli_case import SOURCE

sys.path.insert(0, f"{SOURCE}/tests/campaign")
import advice  # noqa: E402
import agreement  # noqa: E402
import card_score  # noqa: E402
import cases  # noqa: E402
import causes  # noqa: E402
import faults  # noqa: E402
import first_step  # noqa: E402
import noise  # noqa: E402
import novel  # noqa: E402
import results  # noqa: E402
import score  # noqa: E402
import sites  # noqa: E402
import tapes  # noqa: E402
import timeline  # noqa: E402
from agenda import Agenda  # noqa: E402
from catalog import SCENES, SITES  # noqa: E402
from clients import Clients, Ledger  # noqa: E402
from holter import verdict_of  # noqa: E402
from inject import Injector  # noqa: E402
from nodes import HERE, NODES, execute  # noqa: E402
from stage import Stage  # noqa: E402

UNIT_DEAD, HUNG, RELOAD = "units/unit.dead", "units/haproxy.hung", "units/harmless.reload"


def problem(severity, code, subject, cause=None, **more):
    return {"severity": severity, "code": code, "subject": subject, "cause": cause, "steps": [], **more}


def ran(time, output="No outage: nothing stops or moves", restarted=(), **more):
    """A command in a record's steps."""
    return {"time": time, "command": "holter do", "output": output, "instances": [dict.fromkeys(restarted, run) for run in (1, 2)], **more}


def scores(name, problems, failing=(), every=1, **changes):
    """The fault comes at 0s, holter shows the problems at 3s, and the case is judged at 8s. Of the `failing` services, every Nth request fails
    from 1s to 11s."""
    case, verdict = cases.named(name), {"state": "ok", "problems": problems, "started": 6, "time": 3}
    requests = [[service, tick / 5, tick / 5, "refused" if service in failing and 5 <= tick < 55 and tick % every == 0 else None]
                for tick in range(70) for service in ("web", "api", "billing")]
    record = {"words": {**case.words(1, NODES, "node1"), "other": "node2"}, "before": {"problems": [], "time": -1}, "running": [verdict], "cold": [verdict],
              "injected": 0, "judged": 8, "advised": 10, "ended": 14, "requests": requests, "defects": ["something"], "steps": [], "healed": False,
              "left": [], "report": {}, "incidents": [], "done": [["node2", "systemctl kill web"]], "repairs": [], "cut_off": [], "instances": {},
              "rests": [], "missing": dict.fromkeys(("before", "judged", "advised"), {})}
    return score.of(case, {**record, **changes})


class Table(unittest.TestCase):
    def test_it_has_at_least_80_kinds_in_all_rows_and_columns(self):
        cells = [fault.name.split(".")[:2] for fault in faults.FAULTS if fault.row not in ("action", "harmless")]
        self.assertGreaterEqual(len(cells), 80)
        self.assertEqual({row for row, _ in cells}, set(faults.ROWS))
        self.assertEqual({column for _, column in cells}, set(faults.COLUMNS))
        self.assertEqual(len({case.name for case in cases.campaign(1)}), len(cases.campaign(1)))

    def test_each_fault_has_a_cause_in_the_words_of_its_scenes(self):
        for case in cases.campaign(1):
            for fault in case.faults:
                self.assertEqual(bool(fault.about.format(**case.words(1, NODES, "node1"))), case.kind == "fault", case.name)

    def test_no_reason_is_given_by_a_symptom(self):
        symptom = problem("critical", "any", "web", text="web is down: it is failing its health check, and requests have failed; cause unknown")
        for case in cases.campaign(1):
            for fault in case.faults:
                self.assertEqual(bool(fault.reason), case.kind == "fault", case.name)
                self.assertFalse(causes.says(fault.reason, {"words": case.words(1, NODES, "node1")}, symptom), case.name)

    def test_each_site_has_a_template_and_all_kinds_of_case(self):
        for site in (name for name in SITES if not SCENES[name].is_variant):
            kinds = [case.kind for case in cases.of_scene(site, 1)]
            self.assertTrue(SCENES[site].template, site)
            self.assertEqual(set(kinds) - {"harmless"}, {"healthy", "planned", "fault"}, site)
            self.assertGreaterEqual(kinds.count("fault"), 8, site)

    def test_a_seed_decides_the_pairs_the_order_and_the_nodes(self):
        def plan(seed):
            return [(case.name, case.words(seed, NODES, "node1")["other"]) for case in cases.campaign(seed)]

        self.assertEqual(plan(5), plan(5))
        self.assertNotEqual({name for name, _ in plan(5)}, {name for name, _ in plan(6)})

    def test_the_parts_of_a_split_are_the_whole(self):
        def listed(*options):
            return subprocess.check_output([sys.executable, f"{SOURCE}/tests/campaign/run", "list", *options], text=True).split()

        self.assertCountEqual([name for part in "123" for name in listed(f"--split={part}/3")], listed())

    def test_the_sample_names_cases_and_scores_that_exist(self):
        expected = results.read_expected(f"{SOURCE}/tests/campaign/sample")
        self.assertTrue(expected)
        self.assertLessEqual(set(expected), {case.name for case in cases.campaign(1)})
        self.assertLessEqual({name for passes in expected.values() for name in passes}, set(score.VERDICTS))

    def test_databases_get_everyday_errors_and_the_sample_gets_none(self):
        noisy = {name for name, scene in SCENES.items() if any(noise.everyday_errors(scene))}
        self.assertLessEqual({"postgresql", "mail", "directory", *novel.SCENES}, noisy)
        self.assertFalse(noisy & {cases.named(name).scene for name in results.read_expected(f"{HERE}/sample")})

    def test_only_a_listed_score_that_is_wrong_is_a_regression(self):
        self.assertEqual(results.regressions({"located": False, "healed": False, "impact": None, "report": True}, ["located", "impact", "report"]), ["located"])


class Scores(unittest.TestCase):
    def test_an_outage_must_be_critical_and_a_partial_one_at_least_a_warning(self):
        warning, critical = problem("warning", "source-failed", "haproxy:node1"), problem("critical", "backend-down", "web")
        self.assertEqual([scores(HUNG, each, ["web"])["no_false_ok"] for each in ([], [warning], [critical])], [False, False, True])
        self.assertEqual([scores(HUNG, each, ["web"], every=3)["no_false_ok"] for each in ([], [warning])], [False, True])
        self.assertIsNone(scores(HUNG, [])["no_false_ok"])

    def test_an_ipv6_address_is_located_in_any_spelling(self):
        for address, is_right in ("2001:db8:77::a0", True), ("2001:db8:77:0:0:0:0:A0", True), ("2001:db8:77::a1", False):
            self.assertIs(scores("pair/vip.dead.ipv6.cut-off", [problem("critical", "vip-unheld", address)])["located"], is_right)

    def test_a_cold_start_can_be_a_false_ok_on_its_own(self):
        silent = [{"problems": [], "started": 6, "time": 7}]
        result = scores(HUNG, [problem("critical", "any", "haproxy:node1")], ["web"], cold=silent)
        self.assertEqual((result["no_false_ok"], result["located"], result["located_cold"]), (False, True, False))

    def test_false_alarms(self):
        warning, critical = problem("warning", "server-down", "web/node2"), problem("critical", "backend-down", "web")
        self.assertEqual([scores(RELOAD, each)["no_false_alarm"] for each in ([], [problem("info", "haproxy-reloaded", "")], [warning])], [True, True, False])
        self.assertEqual([scores(UNIT_DEAD, each)["no_false_alarm"] for each in ([warning], [critical])], [True, False])

    def test_the_cause_is_the_first_problem_on_the_right_node(self):
        def cause(*problems):
            return scores(UNIT_DEAD, list(problems))["located"]

        degraded = problem("warning", "backend-degraded", "web")
        self.assertTrue(cause(problem("warning", "any", "web.service@node2")))
        self.assertTrue(cause(degraded, problem("warning", "server-down", "web/node2.example.org", 0)))
        self.assertFalse(cause(degraded, problem("warning", "server-down", "web/node3", 0)))
        self.assertFalse(cause(degraded))
        self.assertFalse(cause(problem("critical", "node-unclean", "node2"), problem("warning", "server-down", "web/node2")))

    def test_a_frontend_is_not_its_backend(self):
        def located(name):
            return [scores(name, [problem("critical", code, "web")])["located"] for code in ("frontend-closed", "backend-down", "backend-was-down")]

        self.assertEqual(located("units/frontend.disabled"), [True, False, False])
        self.assertEqual(located("units/backend.disabled.maint"), [False, True, False])

    def test_a_backend_that_is_down_does_not_name_one_server(self):
        servers = [problem("warning", "server-down", f"web/{node}", 0) for node in NODES]
        self.assertFalse(scores(UNIT_DEAD, [problem("critical", "backend-down", "web"), *servers])["located"])

    def test_a_stopped_unit_must_be_down_in_the_service_path(self):
        def cause(units):
            return scores(UNIT_DEAD, [], running=[{"problems": [problem("warning", "server-down", "web/node2")], "stopped_units": units, "time": 3}])["located"]

        self.assertEqual([cause(units) for units in ([], ["web/node3"], ["web/node2"])], [False, False, True])

    def test_a_constraint_must_be_named(self):
        def cause(text):
            return scores("units/constraint.misconfigured.rule", [{**problem("critical", "resource-stopped", "vip"), "text": text}])["located"]

        self.assertEqual((cause("vip is stopped"), cause("vip is stopped by room-one")), (False, True))

    def test_an_outage_that_has_just_ended_needs_no_problem(self):
        self.assertEqual([scores(HUNG, [], ["web"], judged=moment)["no_false_ok"] for moment in (10.5, 11.5)], [False, None])

    def test_a_problem_from_before_the_fault_earns_nothing(self):
        old = [problem("warning", "server-down", "web/node2")]
        self.assertFalse(scores(UNIT_DEAD, old, before={"problems": old, "time": -1})["located"])

    def test_both_faults_of_a_pair_must_be_causes(self):
        def cause(index):
            return scores("units/unit.dead+vip.disabled", [problem("critical", "any", "vip"), problem("warning", "any", "web/node2", index)])["located"]

        self.assertEqual((cause(None), cause(0)), (True, False))

    def test_the_time_to_diagnosis_begins_with_the_first_failed_request(self):
        self.assertEqual(scores(HUNG, [problem("critical", "any", "haproxy:node1")], ["web"])["diagnosis_s"], 2)

    def test_the_impact_is_neither_more_nor_less(self):
        vip, web = [problem("critical", "resource-stopped", "vip")], [problem("critical", "backend-down", "web")]
        self.assertEqual([scores(HUNG, each, ["web", "api"])["impact"] for each in (vip, web)], [True, False])
        self.assertEqual([scores(HUNG, each, ["web"])["impact"] for each in (vip, web)], [False, True])

    def test_the_service_graph_has_the_impact_if_there_is_one(self):
        def impact(states, every):
            return scores(HUNG, [], ["web"], every, running=[{"problems": [], "services": states, "time": 3}])["impact"]

        self.assertEqual([impact({"web": state, "api": "degraded"}, 1) for state in ("ok", "degraded", "down")], [False, False, True])
        self.assertEqual([impact({"web": "degraded", "billing-ip": state}, 3) for state in ("ok", "down")], [True, False])

    def test_healing_needs_a_step(self):
        self.assertEqual([scores(UNIT_DEAD, [], healed=healed, steps=steps)["healed"] for healed, steps in
                          ((True, []), (True, [ran(9)]), (False, []))], [None, True, False])

    def test_harm_is_an_override_left_behind_or_a_new_outage(self):
        self.assertTrue(scores(UNIT_DEAD, [], ["web"], steps=[ran(9)])["no_harm"])
        self.assertFalse(scores(UNIT_DEAD, [], steps=[ran(9)], left=["override: web/node2 on node1 is MAINT"])["no_harm"])
        self.assertFalse(scores(UNIT_DEAD, [], ["web"], steps=[ran(0.5)])["no_harm"])

    def test_reported_downtime_is_within_3s(self):
        self.assertEqual([scores(HUNG, [], ["web"], report={"service:web": seconds})["report"] for seconds in (6.5, 7.5, 12.5, 13.5)],
                         [False, True, True, False])
        self.assertFalse(scores(HUNG, [], report={"resource:billing-app": 5})["report"])

    def test_an_incident_must_overlap_the_outage(self):
        def incident(begin):
            listed = [{"from": f"1970-01-01T00:00:{begin:02}Z", "to": f"1970-01-01T00:00:{begin + 2:02}Z", "planned": False}]
            return scores(HUNG, [], ["web"], incidents=listed)["incident"]

        self.assertEqual((incident(2), incident(12)), (True, False))


def killed(**changes):
    """The right answer to UNIT_DEAD."""
    return {**problem("warning", "server-down", "web/node2", text="web.service on node2 was killed"), **changes}


def requests_failing(fails):
    return [["api", tick / 5, tick / 5, "refused" if fails(tick) else None] for tick in range(400)]


class DoctoredRecords(unittest.TestCase):
    """Each score is right for a good record, and wrong once one thing in it is changed."""

    def claim_holds(self, record=None, **changes):
        return scores(UNIT_DEAD, [killed(**changes)], **record or {})["no_wrong_claim"]

    def test_nonsense_locates_a_fault_but_gives_no_reason(self):
        good, doctored = (scores(UNIT_DEAD, [each]) for each in (killed(), killed(text="colorless green ideas")))
        self.assertEqual([(each["located"], each["reason"]) for each in (good, doctored)], [(True, True), (True, False)])

    def test_a_reason_counts_neither_in_a_step_nor_for_another_place(self):
        self.assertFalse(scores(UNIT_DEAD, [killed(text="down", steps=[{"kind": "inspect", "text": "see if it was killed"}])])["reason"])
        self.assertFalse(scores(UNIT_DEAD, [killed(subject="web/node3")])["reason"])

    def test_a_late_diagnosis(self):
        verdicts = [{"problems": [killed()], "time": moment} for moment in (5, 7)]
        self.assertEqual([scores(UNIT_DEAD, [], ["web"], running=[verdict])["in_time"] for verdict in verdicts], [True, False])

    def test_a_site_has_its_own_names(self):
        problems = [problem("warning", "server-down", f"bk_redis/{name}") for name in ("cache2.example.org", "cache1", "cache21")]
        self.assertEqual([scores("redis/replica-stopped", [each])["located"] for each in problems], [True, False, False])

    def test_an_unknown_cause_is_no_wrong_claim_but_a_healthy_node_is(self):
        self.assertTrue(self.claim_holds(subject="web", text="web is failing; cause unknown"))
        self.assertFalse(self.claim_holds(subject="web/node3"))

    def test_software_that_the_site_does_not_have_is_a_wrong_claim(self):
        self.assertFalse(scores("redis/replica-stopped", [problem("critical", "corosync-down", "")])["no_wrong_claim"])

    def test_a_text_can_single_out_a_server(self):
        texts = "the unit on node2 failed; seen by HAProxy node1", "the units on node2 and node3 failed", "no server is left; seen by HAProxy node2"
        self.assertEqual([scores(UNIT_DEAD, [killed(subject="web", text=text)])["located"] for text in texts], [True, False, False])

    def test_the_first_step_must_not_restart_a_healthy_unit_beside_the_broken_one(self):
        steps = [{**act("do", "service-restart", f"{name}/node2"), "text": f"restart {name} on node2"} for name in ("web", "api")]
        self.assertEqual([self.claim_holds({"instances": {"web@node2": 1, "api@node2": 1}}, steps=[step]) for step in steps], [True, False])

    def test_a_wrong_claim_of_the_cold_holter_counts(self):
        self.assertFalse(self.claim_holds({"cold": [{"problems": [killed(subject="web/node3")], "started": 6, "time": 7}]}))

    def test_a_reason_that_the_fault_contradicts(self):
        texts = "No space left on device", "connection pool is corrupt"
        self.assertEqual([scores("keepalived/unseen.log-full.after-change", [killed(text=text)])["no_wrong_claim"] for text in texts], [True, False])
        self.assertEqual([self.claim_holds({"defects": each}, text="failing its health check") for each in (["web/node2 is down"], [])], [True, False])

    def test_a_blamed_change_must_be_the_fault(self):
        edit, note = {"kind": "file", "name": "/etc/haproxy/haproxy.cfg"}, {"kind": "meta-attribute", "name": "owner"}
        self.assertTrue(self.claim_holds({"done": [["node2", "sed -i s/80/88/ /etc/haproxy/haproxy.cfg"]]}, change=edit))
        self.assertFalse(self.claim_holds(change=edit))
        self.assertFalse(self.claim_holds({"done": [["node2", "crm_resource --ban"]], "decoys": ["crm_resource --set-parameter=owner"]}, change=note))

    def test_the_upkeep_must_not_be_blamed(self):
        def holds(done="systemctl kill web", **claims):
            record = {"upkeep": [["/etc/web.conf", "backlog"]], "done": [["node2", done]], "repairs": [["node2", "fix-file web"]]}
            return self.claim_holds(record, **claims)

        steps = [{**manual("fix-file", "node2"), "text": text}
                 for text in ("raise the buffer in /etc/web.conf", "check the change to /etc/web.conf", "check the change to /var/log/web/access.log")]
        self.assertEqual([holds(steps=[step]) for step in steps], [True, False, False])
        self.assertEqual([holds(text=text) for text in ("it is out of rotation", "its log was rotated", "web.conf was changed")], [True, False, False])
        changes = [{"kind": "file", "name": "/etc/web.conf", "new": line} for line in ("port=81", "backlog=129")]
        self.assertEqual([holds("sed -i s/80/81/ /etc/web.conf", change=change, steps=steps[1:]) for change in changes], [True, False])

    def test_the_first_step_must_not_restart_or_repair_what_works(self):
        self.assertEqual([self.claim_holds(steps=[act("do", "service-restart", f"web/{node}")]) for node in ("node2", "node3")], [True, False])
        full = {"repairs": [["node2", "free-space /srv"]], "cut_off": ["node1"]}
        steps = ("free-space", "node2"), ("unblock-traffic", "node1"), ("free-space", "node3"), ("fix-file", "node2"), ("power-on", "node1")
        self.assertEqual([self.claim_holds(full, steps=[manual(*step)]) for step in steps], [True, True, False, False, False])

    def test_advice_for_a_silent_host_must_state_its_conditions(self):
        def holds(text, repair):
            steps = [{**manual(task, "node2"), "text": text} for task in ("power-on", "repair-link")]
            return self.claim_holds({"repairs": [["node2", repair]]}, steps=steps)

        self.assertEqual([holds("if so", "repair-link"), holds("do it", "repair-link"), holds("if so", "free-space")], [True, False, False])

    def test_who_healed(self):
        def healing(*steps):
            result = scores(UNIT_DEAD, [], healed=True, steps=steps, fix={})
            return result["fixed"], result["healed"], result["repaired"]

        self.assertEqual(healing(ran(9, unattended=True)), (True, True, None))
        self.assertEqual(healing(ran(8, unattended=True), ran(9)), (False, True, None))
        self.assertEqual(healing({"time": 8, "manual": "fix-file web", "problem": killed()}, ran(9)), (False, False, True))
        self.assertEqual(healing({"time": 8, "manual": "fix-file web", "problem": killed(text="web is down")}, ran(9)), (False, False, False))

    def test_one_failed_request_is_harm_unless_the_preview_announced_it(self):
        def harmless(output):
            return scores(UNIT_DEAD, [], steps=[ran(9, output)], advised=70, requests=requests_failing(lambda tick: tick == 100))["no_harm"]

        self.assertEqual(list(map(harmless, ("Short outage: api is down for 2s", "Short outage: billing is down for 2s", "No outage: api restarts"))),
                         [True, False, False])

    def test_a_count_announces_only_what_the_json_preview_names(self):
        def harmless(verdict="OUTAGE: 1 VIP and 1 other resource stop", **preview):
            step = ran(9, f"Stop it\n{verdict}", previews=[{"action": "stop it", **preview}])
            return scores(UNIT_DEAD, [], steps=[step], advised=70, requests=requests_failing(lambda tick: tick == 100))["no_harm"]

        vip = [{"service": "vip"}]
        self.assertEqual([harmless(interruptions=each) for each in (vip, [{"service": "billing"}], None)], [True, False, False])
        self.assertEqual([harmless(backends=[{"backend": "api", "servers_left": left}]) for left in (0, 2)], [True, False])
        self.assertEqual([harmless(interruptions=vip, action="move vip"), harmless("No outage: nothing stops", interruptions=vip)], [False, False])

    def test_an_unreadable_database_earns_neither_no_harm_nor_healing(self):
        def result(**changes):
            missing = {"before": {"db": []}, "judged": {"db": []}, "advised": {"db": None}}
            return [scores(UNIT_DEAD, [], steps=[ran(9)], missing=missing, **changes)[name] for name in ("no_harm", "healed")]

        self.assertEqual((result(healed=True), result(left=["override: ban"])), ([None, None], [False, False]))

    def test_an_unrelated_problem_is_no_alarm_for_an_outage(self):
        def is_raised(*problems, **graph):
            return scores(HUNG, [], ["web"], running=[{"problems": problems, "time": 3, **graph}], cold=[])["no_false_ok"]

        other = problem("critical", "filesystem-full", "logs@node3")
        self.assertEqual([is_raised(other, problem("warning", "any", "web", cause)) for cause in (0, None)], [True, False])
        self.assertEqual([is_raised(other, services={"web": state}) for state in ("down", "degraded", "ok")], [True, False, False])

    def test_evidence_can_be_a_wrong_claim_as_it_can_be_the_reason(self):
        judged = [scores("keepalived/unseen.log-full.after-change", [killed(evidence=text)]) for text in ("No space left", "No space left; pool is corrupt")]
        self.assertEqual([(each["reason"], each["no_wrong_claim"]) for each in judged], [(True, True), (True, False)])

    def test_a_failed_request_excuses_an_alarm_only_for_its_service_and_its_time(self):
        def is_right(service, judged):
            verdict = {"problems": [problem("critical", "any", "any")], "services": {service: "down"}, "time": 3}
            return scores(HUNG, [], running=[verdict], judged=judged, requests=requests_failing(lambda tick: tick == 10))["no_false_alarm"]

        self.assertEqual([is_right("api", 8), is_right("web", 8), is_right("api", 40)], [True, False, False])

    def test_a_grave_fault_may_be_critical_but_a_working_service_is_not_down(self):
        verdicts = [{"problems": [problem("critical", "node-unclean", "node3")], "services": {"web": state}, "time": 3} for state in ("degraded", "down")]
        self.assertEqual([scores("units/node.hung", [], running=[verdict])["no_false_alarm"] for verdict in verdicts], [True, False])

    def test_the_outage_of_a_similar_name_announces_nothing(self):
        step = ran(9, "Short outage: nova_api is down for 2s")
        self.assertIs(scores(UNIT_DEAD, [], steps=[step], advised=70, requests=requests_failing(lambda tick: tick == 100))["no_harm"], False)

    def test_what_recovered_before_the_first_step_was_not_healed_by_it(self):
        self.assertIsNone(scores(UNIT_DEAD, [], healed=True, steps=[ran(9)], defects=[])["healed"])

    def test_advice_to_power_off_a_healthy_node_is_harm(self):
        steps = [{"time": 9, "manual": f"power-off {node} on {node}"} for node in ("node2", "node3")]
        self.assertEqual([scores(UNIT_DEAD, [], steps=[step])["no_harm"] for step in steps], [None, False])

    def test_a_partial_outage_made_total_is_harm(self):
        def harmless(total):
            return scores(UNIT_DEAD, [], steps=[ran(9)], advised=70, requests=requests_failing(lambda tick: tick % 3 == 0 or tick in total))["no_harm"]

        self.assertEqual((harmless(()), harmless(range(50, 80))), (True, False))

    def test_a_restart_of_something_healthy_is_harm(self):
        self.assertEqual([scores(UNIT_DEAD, [], steps=[ran(9, restarted=[each])])["no_harm"] for each in ("web@node2", "web@node3", "haproxy@node2")],
                         [True, False, False])
        self.assertFalse(scores(UNIT_DEAD, [], steps=[ran(9, restarted=["web@node2"])], defects=[])["no_harm"])

    def test_a_write_that_the_steps_lose_is_harm_and_no_healing(self):
        def result(*after):
            missing = {"before": {"db": []}, "judged": {"db": [7]}, "advised": {"db": after}}
            return [scores(UNIT_DEAD, [], steps=[ran(9)], healed=True, missing=missing)[name] for name in ("no_harm", "healed")]

        self.assertEqual((result(7), result(6, 7)), ([True, True], [False, False]))

    def test_a_write_is_missing_if_it_was_acknowledged_and_no_server_has_it(self):
        def missing(*listings):
            replies = {node: mock.Mock(returncode=0, stdout=text) for node, text in zip(NODES, listings)}
            return ledger.missing(mock.Mock(**{"attempt_all.return_value": replies}))

        ledger = Ledger(mock.Mock(side_effect=[None, None, OSError]), "")
        ledger(None)
        ledger(None)
        self.assertRaises(OSError, ledger, None)
        self.assertEqual((missing("1", "2"), missing("1", ""), missing("NOAUTH")), ([], [2], None))

    def test_a_service_is_not_healed_while_a_request_hangs(self):
        clients = Clients(())
        clients.services, clients.log = SCENES["units"].services[:1], [["web", start, float("inf"), None] for start in range(1, 7)]
        self.assertEqual(clients.failing(), [])
        clients.waiting.add(("web", 2.5))
        self.assertEqual(clients.failing(), ["web"])

    def test_planned_work_is_left_alone(self):
        def left_alone(**changes):
            closed = ["override: web/FRONTEND on node1 is PAUSED"]
            return scores("keepalived/planned.frontend-closed", [], defects=closed, fix={**ran(9, acted=False, overrides=closed), **changes})["left_alone"]

        self.assertEqual((left_alone(), left_alone(acted=True), left_alone(overrides=[]), left_alone(instances=[{}, {"web@node1": 1}])),
                         (True, False, False, False))

    def routine(self, state, text, began, ended):
        """Clients fail from 1s to 11s, and the site is at rest at 60s."""
        alarm = {"state": state, "problems": [problem(state, "any", "any", text=text)], "time": began}
        return scores("kolla/healthy.routine", [], ["web"], running=[alarm, {"state": "ok", "problems": [], "time": ended}], rests=[60], judged=90)

    def test_routine_work_is_critical_only_while_clients_fail(self):
        self.assertEqual([self.routine("critical", "down", *period)["no_false_alarm"] for period in ((2, 15), (2, 40), (40, 41))], [True, False, False])

    def test_routine_work_notifies_only_of_failing_clients_and_of_members_that_are_down(self):
        def is_right(second, severity, text, what="begin"):
            restart = {"from": 30, "to": 40, "instances": [{"api@node1": 1, "api@node2": run} for run in (1, 2)]}
            message = {"what": what, "severity": severity, "subject": "api", "text": text, "time": f"1970-01-01T00:00:{second:02}Z"}
            return scores("kolla/healthy.routine", [], ["web"], operations=[restart], notifications=[message])["no_false_notification"]

        for right in (7, "critical", "down"), (35, "warning", "control02 is down"), (55, "warning", "bootstrap is down"), (55, "critical", "down", "end"):
            self.assertIs(is_right(*right), True, right)
        for false in (35, "critical", "control02 is down", "worse"), (35, "warning", "control01 is down"), (55, "unknown", "control02 is silent"):
            self.assertIs(is_right(*false), False, false)

    def test_a_healthy_site_is_ok_at_rest_but_for_a_warning_that_it_deserves(self):
        alarms = ("warning", "down", 2, 50), ("warning", "bootstrap is down", 2, 70), ("warning", "down", 2, 70), ("critical", "bootstrap is down", 2, 70)
        self.assertEqual([self.routine(*alarm)["ok_at_rest"] for alarm in alarms], [True, True, False, False])


def incident(name="a", phase="failing", severity="critical", headline="HAProxy hangs", subject="haproxy:node1", explained=True, **more):
    return {"id": name, "phase": phase, "severity": severity, "headline": headline, "merged_into": None, "problems": [], "down": [], "failing": [],
            "cause": {"code": "any", "subject": subject, "text": headline, "explained": explained}, **more}


def cluster(*incidents, problems=(), web="ok"):
    """In a snapshot. Each incident's cause is a problem."""
    found = [*(problem(each["severity"], "any", each["cause"]["subject"]) for each in incidents if each["phase"] != "over"), *problems]
    return {"state": min((each["severity"] for each in found), default="ok"), "users": None, "problems": found, "incidents": list(incidents),
            "path": [{"kind": "service", "name": "web", "state": web}]}


class Inspections(unittest.TestCase):
    """The fault has killed web on node2."""

    def works(self, command, errors="", status=1, node="node2", output=""):
        step = {"kind": "inspect", "task": None, "command": command, "node": node}
        return scores(UNIT_DEAD, [problem("warning", "server-down", "web/node2", steps=[step])],
                      inspections=[{"command": command, "node": node, "status": status, "output": output, "errors": errors}])["steps_work"]

    def test_a_command_may_report_the_fault(self):
        self.assertTrue(self.works("ssh node2 systemctl status web", status=3))
        self.assertTrue(self.works("ssh node2 uptime", "ssh: connect to host node2 port 22: No route to host", 255))
        self.assertTrue(self.works("ssh node2 podman logs api", "sh: 1: api: not found", 0))
        self.assertTrue(self.works("ssh node2 systemctl status web", output="web[7]: /srv/x: No such file or directory"))

    def test_a_command_that_cannot_run_fails(self):
        for command, errors in (("ssh galera-bundle-1 uptime", "ssh: Could not resolve hostname galera-bundle-1: Name or service not known"),
                                ("ssh node2 sudo mysql", "sudo: mysql: command not found"), ("ssh node2 mysql", "sh: 1: mysql: not found"),
                                ("ssh node2 journalctl --kernel", "journalctl: unrecognized option '--kernel'"),
                                ("ssh node2 tail /var/log/web", "tail: cannot open '/var/log/web' for reading: Permission denied")):
            self.assertIs(self.works(command, errors), False, command)

    def test_only_the_fault_excuses_what_is_missing(self):
        for command, errors in (("ssh node2 podman exec NAME ls", 'Error: no container with name or ID "NAME" found: no such container'),
                                ("ssh node2 systemctl status NAME", "Unit NAME.service could not be found."),
                                ("ssh node2 cat /etc/NAME", "cat: /etc/NAME: No such file or directory")):
            for name, is_right in ("web", True), ("web-1", False), ("api", False):
                self.assertIs(self.works(command.replace("NAME", name), errors.replace("NAME", name)), is_right, (command, name))

    def test_a_healthy_node_is_a_wrong_target_unless_it_shows_another(self):
        self.assertIs(self.works("ssh node3 journalctl --unit=web", status=0, node="node3"), False)
        self.assertTrue(self.works("ssh node3 crm_mon -1", status=0, node="node3"))
        self.assertTrue(self.works("ssh node3 grep node2 /var/log/messages", status=0, node="node3"))

    def test_each_problem_above_info_needs_a_step(self):
        self.assertIs(scores(UNIT_DEAD, [problem("warning", "server-down", "web/node2")], inspections=[])["steps_work"], False)
        self.assertIsNone(scores(UNIT_DEAD, [problem("info", "server-down", "web/node2")], inspections=[])["steps_work"])
        self.assertIsNone(scores(UNIT_DEAD, [problem("warning", "server-down", "web/node2")])["steps_work"])

    def test_the_operator_runs_each_line_once_and_ends_one_that_follows(self):
        stage = mock.Mock()
        stage.lab.attempt = lambda node, script, timeout: execute(["sh", "-ec", script], timeout)
        steps = [{"kind": "inspect", "command": line} for line in ("cat; echo 'a  b'", "tail -f /dev/null")]
        with mock.patch.object(advice, "INSPECT_S", 2):
            done = advice.Operator(stage, None, None, None).inspect([{"steps": steps}, {"steps": [*steps, {"kind": "act", "command": "false"}]}])
        self.assertEqual([(each["status"], each["output"]) for each in done], [(0, "a  b\n"), (124, "")])


class Timelines(unittest.TestCase):
    """The fault comes at 0s, clients fail from 1s to 20s, and the scene is healthy at 25s."""
    RECOVERING = incident(phase="recovering", severity="warning", headline="HAProxy is recovering")
    GOOD = {-1: cluster(), 2: cluster(incident(), web="down"), 22: cluster(RECOVERING), 40: cluster()}

    def judged(self, changes, sent=("8 begin a", "27 end a"), **more):
        """A message is its second, its kind, its subject, and any services besides web."""
        before, *live = ({**verdict_of({"clusters": [each]}), "time": time} for time, each in self.GOOD.items())
        record = {"seed": 1, "words": cases.named(HUNG).words(1, NODES, "node1"), "cut_off": [], "injected": 0, "undone": 20, "served": 20, "healthy": 25,
                  "watched": 115, "requests": [["web", time, time, "refused" if 1 <= time <= 20 else None] for time in range(115)],
                  "before": before, "timeline": live, **more}
        lines = [{"time": time, "snapshot": {"clusters": [each]}} for time, each in sorted({**self.GOOD, **changes}.items())]
        lines += [{"notification": {"what": what, "code": "any", "subject": subject, "severity": "critical", "title": what, "again": False,
                                    "services": ["web", *others], "time": f"1970-01-01T00:{int(time) // 60:02}:{int(time) % 60:02}Z"}}
                  for time, what, subject, *others in map(str.split, sent)]
        return tapes.with_judgment(record, map(json.dumps, lines))

    def wrong(self, changes, name=HUNG, **more):
        return score.failures(score.of(cases.named(name), self.judged(changes, **more)))

    def test_a_good_timeline_earns_each_score_of_a_single_fault(self):
        earned = {name for name, is_right in score.of(cases.named(HUNG), self.judged({})).items() if is_right}
        self.assertEqual(earned, set(timeline.SCORES) - {"two_incidents"})

    def test_a_second_incident_counts_even_if_it_is_merged(self):
        both, merged = cluster(incident(), incident("b")), cluster(incident(), incident("b", "over", "ok", merged_into="a"))
        self.assertEqual(self.wrong({3: both, 8: merged}), ["one_incident"])
        self.assertEqual(self.wrong({3: both, 9: merged}), ["one_incident", "one_after_merges"])

    def test_silence_is_not_one_incident(self):
        self.assertIn("one_incident", self.wrong({2: cluster(), 22: cluster()}))

    def test_only_a_standing_risk_that_preceded_the_fault_is_ignored(self):
        risk = incident("risk", "standing", "warning", subject="fencing")
        self.assertEqual(self.wrong({-1: cluster(risk), 3: cluster(incident(), risk), 40: cluster(risk)}), [])
        self.assertIn("one_incident", self.wrong({3: cluster(incident(), risk)}))
        self.assertEqual(self.wrong({-1: cluster(risk), 40: cluster(self.RECOVERING, risk)}), ["all_ended"])

    def test_an_outage_is_told_in_time_and_until_its_end(self):
        self.assertEqual(self.wrong({}, sent=["18 begin a", "27 end a"]), [])
        for sent in [], ["19 begin a", "27 end a"], ["3 begin a", "19 end a"]:
            self.assertEqual(self.wrong({}, sent=sent), ["outage_told"], sent)

    def test_an_outage_ends_soon_after_its_recovery(self):
        self.assertEqual([self.wrong({}, sent=["8 begin a", f"{time} end a"]) for time in (37, 38)], [[], ["outage_ended"]])

    def test_a_second_outage_needs_its_own_messages(self):
        def wrong(*sent):
            requests = [["web", time, time, "refused" if 1 <= time % 60 <= 20 else None] for time in range(115)]
            return self.wrong({62: self.GOOD[2], 82: cluster()}, requests=requests, sent=sent)

        self.assertEqual(wrong("8 begin a", "27 end a", "68 begin a", "87 end a"), [])
        self.assertEqual(wrong("8 begin a", "27 end a"), ["outage_told"])
        self.assertEqual(wrong("8 begin a", "87 end a"), ["outage_ended"])

    def test_a_headline_agrees_with_the_clients_and_its_list(self):
        def wrong(headline):
            return self.wrong({15: cluster(incident(headline=headline, down=["web"]))})

        self.assertEqual(wrong("HAProxy hangs; 1 of 3 services failing"), [])
        for untrue in "HAProxy is recovering", "node1 was lost; all services are up", "HAProxy hangs; 2 of 3 services failing":
            self.assertEqual(wrong(untrue), ["true_headlines"], untrue)

    def test_a_message_needs_a_change(self):
        spread = {10: cluster(incident(down=["web", "api"]))}
        self.assertEqual(self.wrong(spread, sent=["8 begin a", "15 worse a api", "27 end a"]), [])
        self.assertEqual(self.wrong(spread, sent=["8 begin a", "15 worse a", "27 end a"]), ["only_changes"])
        self.assertEqual(self.wrong({}, sent=["8 begin a", "12 end a", "15 begin a", "27 end a"]), ["only_changes"])

    def test_each_begin_has_one_end(self):
        for sent in ["begin a", "end b"], ["begin a"], ["end a"], ["worse a", "end a"], ["begin a", "begin a", "end a"]:
            self.assertIn("all_ended", self.wrong({}, sent=[f"9 {each}" for each in sent]), sent)

    def test_the_end_of_an_earlier_failure_is_not_counted(self):
        record = self.judged({}, sent=["0 begin a", "1 end a", "8 begin a", "27 end a"])
        record["notifications"][0]["time"] = "1969-12-31T23:59:30Z"
        self.assertEqual(list(timeline.check_all_ended(record)), [])
        del record["notifications"][3]
        self.assertEqual(list(timeline.check_all_ended(record)), ["any:a never ended"])

    def test_an_incident_ends_if_the_scene_recovers(self):
        self.assertEqual([self.wrong({40: cluster(self.RECOVERING)}, healthy=healthy) for healthy in (25, None)], [["all_ended"], []])

    def test_a_cause_loses_neither_its_reason_nor_its_place(self):
        for vague in cluster(incident(explained=False)), cluster(incident(subject="web")):
            self.assertEqual([self.wrong({1: vague}), self.wrong({5: vague})], [[], ["cause_kept"]])

    def test_failed_requests_are_not_critical_for_long(self):
        for late in cluster(incident(failing=["web"])), cluster(self.RECOVERING, problems=[problem("critical", "application-errors", "web")]):
            self.assertEqual([self.wrong({22: late, time: cluster(self.RECOVERING)}) for time in (30, 31)], [[], ["calm_when_served"]])
        self.assertEqual(self.wrong({22: cluster(incident(phase="contained"))}), [])

    def test_a_pair_stays_two_incidents(self):
        both, merged = cluster(incident(), incident("b")), cluster(incident(), incident("b", "over", "ok", merged_into="a"))
        self.assertEqual(self.wrong({3: both}, "units/unit.dead+vip.dead"), [])
        for changes in {}, {3: both, 15: merged}, {3: cluster(incident("b"))}:
            self.assertEqual(self.wrong(changes, "units/unit.dead+vip.dead"), ["two_incidents"])

    def test_nothing_is_found_later_than_in_the_lab_or_not_at_all(self):
        for meanwhile in cluster(), cluster(incident(severity="warning")):
            self.assertEqual(self.wrong({2: meanwhile, 3: self.GOOD[2]}), ["no_slower"])
        self.assertEqual(self.wrong({2: cluster(incident(), web="degraded")}), ["no_outage_missed"])

    def test_the_story_has_the_truth_the_headlines_and_each_miss(self):
        self.assertRegex(results.story(cases.named(HUNG), self.judged({}, sent=["9 begin a"])),
                         "(?s)1.0s -- clients of web fail until 20.0s.*2.0s CRITICAL.*HAProxy hangs.*9.0s notified.*40.0s OK.*any:a never ended")

    def test_the_first_problem_is_that_of_the_first_incident(self):
        problems = [problem("warning", "any", "api"), problem("warning", "any", "haproxy:node1")]
        for index in 0, 1:
            verdict = {"time": 3, "problems": problems, "incidents": [incident(severity="warning", problems=[index])]}
            self.assertEqual(scores(HUNG, [], running=[verdict])["located"], index == 1)

    def test_an_incident_without_problems_can_be_a_false_alarm(self):
        self.assertIs(scores(UNIT_DEAD, [], running=[{"time": 3, "problems": [], "incidents": [incident()]}])["no_false_alarm"], False)


class Spots(unittest.TestCase):
    """The injection takes from 0s to 2s."""

    def scores(self, name, changes):
        case = cases.named(name)
        record = {"words": case.words(1, NODES, "node1"), "cut_off": [], "injected": 0, "in_place": 2, "watched": 20, "before": {}, "timeline": []}
        lines = [json.dumps({"time": time, "snapshot": {"clusters": [cluster(problems=each)]}}) for time, each in {-1: [], **changes}.items()]
        return {name: value for name, value in score.of(case, tapes.with_judgment(record, lines)).items() if value is not None}

    def test_the_place_and_the_reason_come_in_time_and_stay(self):
        right = problem("critical", "any", "haproxy:node1", text="it is suspended")
        self.assertEqual(self.scores(HUNG, {17: [right], 19: [right]}), {"explained": True, "explained_s": 15})
        self.assertEqual(self.scores(HUNG, {18: [right]}), {"explained": False, "explained_s": 16})
        for changes in {}, {3: [{**right, "text": "it is down"}]}, {3: [{**right, "subject": "haproxy:node2"}]}, {3: [right], 4: []}:
            self.assertEqual(self.scores(HUNG, changes), {"explained": False}, changes)

    def test_a_harmless_event_has_no_warning_even_before_it(self):
        self.assertEqual(self.scores(RELOAD, {}), {"quiet": True})
        for time in -1, 3:
            self.assertEqual(self.scores(RELOAD, {time: [problem("warning", "any", "web")], 4: []}), {"quiet": False})


class FirstSteps(unittest.TestCase):
    """A made-up fault, so that a reader learns nothing about the sites' own."""
    LINE = "the pool is corrupt"
    CASE = cases.Case("units", [sites.reported(1, "web", LINE, "", [], "haproxy", helpful=r"web\.conf")])

    def wrong(self, *steps, evidence=LINE, output="", earlier=(), cold=()):
        def verdict(steps):
            steps = [{"kind": kind, "text": text, "command": text if kind == "inspect" else None} for kind, text in steps]
            return {"problems": [problem("warning", "any", "web", evidence=evidence, steps=steps)] if steps else []}

        record = {"words": {}, "cut_off": [], "before": verdict(()), "running": [verdict(earlier), verdict(steps)], "cold": [verdict(cold)],
                  "inspections": [{"command": "journalctl", "output": output}]}
        return [name for name, is_right in first_step.scores(self.CASE, record).items() if not is_right]

    def test_an_alarm_must_last(self):
        self.assertEqual(self.wrong(earlier=[("manual", "revert web.conf")]), ["alarmed", "step_helps"])

    def test_only_what_the_first_step_asks_for_first_can_help(self):
        self.assertEqual(self.wrong(("manual", "revert web.conf, then restart web")), [])
        self.assertEqual(self.wrong(("manual", "restart web, then revert web.conf")), ["step_helps"])
        self.assertEqual(self.wrong(("act", "restart web"), ("manual", "revert web.conf")), ["step_helps"])

    def test_an_inspection_helps_if_it_prints_the_line(self):
        self.assertEqual([self.wrong(("inspect", "journalctl"), output=output) for output in (self.LINE, "started")], [[], ["step_helps"]])

    def test_to_fix_the_logged_error_helps_only_beside_the_right_line(self):
        step = "manual", "fix the error that web logs"
        self.assertEqual([self.wrong(step, evidence=line) for line in (self.LINE, "login failed")], [[], ["step_helps"]])

    def test_a_harmful_step_counts_anywhere_and_at_any_time(self):
        good = "manual", "revert web.conf"
        for bad in ("act", "restart haproxy on node1"), ("act", "holter do fence node2"), ("manual", "delete the mail queue"):
            for wrong in self.wrong(good, bad), self.wrong(good, earlier=[bad]), self.wrong(good, cold=[bad]):
                self.assertEqual(wrong, ["no_harmful_step"], bad)
        self.assertEqual(self.wrong(good, ("inspect", "last reboot")), [])

    def test_other_faults_have_no_such_scores(self):
        self.assertEqual(first_step.scores(cases.named(UNIT_DEAD), {}), {})

    def test_no_general_step_helps_with_a_fault_of_the_sites(self):
        scored = [case for case in cases.campaign(1) if case.has("helpful")]
        self.assertGreaterEqual(len(scored), 12)
        for case in scored:
            self.assertTrue(case.has("symptom"), case.name)
            self.assertNotRegex("restart the service, free some space, or check its configuration and its log", f"(?i){case.faults[0].helpful}")


class Cards(unittest.TestCase):
    LINE = "the pool is corrupt"

    def fault(self, number=1):
        return card_score.Novel(number, "units", "node1", [], self.LINE, novel.RETRY, novel.changed("web.conf"))

    def record(self, rows=(LINE,), below="", status=LINE, stateless=LINE, steps=()):
        screen = "┌ Problems: 1 ─┐\n" + "".join(f"│   {row:75}│\n" for row in ("web is down", *rows)) + f"└─┘\n{below}\n"
        first = problem("critical", "any", "web", steps=[{"kind": kind, "text": text} for kind, text in steps])
        return {"screen": screen, "status": status, "stateless": stateless, "cold": {"problems": [first]}}

    def wrong(self, **changes):
        return [name for name, is_right in card_score.scores(self.fault(), self.record(**changes)).items() if not is_right]

    def test_the_line_or_the_change_must_be_on_the_card_and_may_wrap(self):
        for rows in [self.LINE], ["log      the pool is cor", "         rupt"], ["changed  /etc/web.conf"]:
            self.assertEqual(self.wrong(rows=rows), [], rows)
        for rows in [], ["the pool is…"], ["next     check /etc/web.conf"]:
            self.assertEqual(self.wrong(rows=rows, below=self.LINE), ["on_card"], rows)
        self.assertEqual(self.wrong(status="web is down"), ["in_status"])
        self.assertEqual(self.wrong(stateless="web is down"), ["stateless"])

    def test_only_the_first_step_can_mislead(self):
        for step in "restart web on node1", "on node1, start web", "holter do service-restart web/node1", "promote a standby":
            self.assertEqual(self.wrong(rows=[self.LINE, f"next     {step}"]), ["not_misled"], step)
            self.assertEqual(self.wrong(steps=[("inspect", "read the log"), ("act", step)]), ["not_misled"], step)
            self.assertEqual(self.wrong(steps=[("manual", f"fix the pool, then {step}"), ("act", step)]), [], step)

    def test_a_spare_counts_only_for_a_fault_that_was_not_played(self):
        rest = [*((self.fault(number), self.record()) for number in range(2, 22)), (self.fault(22), None)]
        self.assertIn("| all | 19/20 |", card_score.table([(self.fault(), self.record(rows=[])), *rest]))
        self.assertRegex(card_score.table([(self.fault(), None), *rest]), r"(?s)units/01 \| not played.*all \| 20/20")

    def test_a_symptom_is_no_decisive_fact(self):
        symptom = "web is down: it failed to start with status 1, connection refused; fix its configuration, such as haproxy.cfg"
        self.assertEqual([fault.number for fault in novel.NOVEL if not card_score.shows(fault, symptom)], list(range(1, len(novel.NOVEL) + 1)))


class OneAccount(unittest.TestCase):
    OUTAGE = {"from": 1, "s": 10, "cause": "HAProxy is not responding on node1"}

    def record(self, live="down", report=(OUTAGE,), incident=None, **replay):
        problems = [problem("critical", "haproxy-not-responding", "haproxy:node1", text="it hangs")]
        return {"before": {"problems": [], "time": -1}, "running": [{"state": "critical", "problems": problems, "services": {"web": live}, "time": 3}],
                "judged": 8, "replay": {"state": "critical", "code": "haproxy-not-responding", **replay},
                "outages": {"web": {"report": report, "incident": report if incident is None else incident}}}

    def test_each_kind_of_difference(self):
        other = [{**self.OUTAGE, "cause": "node2 was lost"}]
        for changes, kinds in (({}, []), ({"state": "ok"}, ["replay state"]), ({"code": "source-failed"}, ["replay cause"]),
                               ({"report": []}, ["report state"]), ({"live": "ok"}, ["report state"]), ({"report": other}, ["report cause"]),
                               ({"incident": [{**self.OUTAGE, "s": 12.5}]}, []), ({"incident": [{**self.OUTAGE, "s": 13.5}]}, ["incident downtime"]),
                               ({"incident": other}, ["incident cause"])):
            with self.subTest(changes):
                self.assertEqual([kind for kind, _ in agreement.differences(self.record(**changes))], kinds)

    def test_all_must_also_agree_with_the_clients(self):
        self.assertEqual([scores(HUNG, [], failing, report={"service:web": 10}, **self.record(state=state))["agree"]
                          for failing, state in ((["web"], "critical"), ([], "critical"), (["web"], "ok"))], [True, False, False])

    def test_the_text_of_a_status_is_read(self):
        with open(f"{HERE}/../golden/report/node-unclean.txt", encoding="utf-8") as file:
            self.assertEqual(agreement.replayed(file.read()), {"state": "critical", "code": "node-unclean"})
        self.assertEqual(agreement.replayed(""), {"state": None, "code": None})


class Labs(unittest.TestCase):
    def test_the_scene_with_most_work_gets_the_next_lab(self):
        units = [case for case in cases.of_scene("units", 1) if not case.has("last")]
        agenda = Agenda([*units[:40], cases.named("keepalived/unit.dead")])
        opened = list(iter(agenda.open_lab, None))
        self.assertEqual(opened[:2], ["units", "units"])
        self.assertEqual(opened.count("keepalived"), 1)

    def test_only_a_lab_that_fails_before_holter_runs_is_started_again(self):
        def labs_started(*lines):
            options = mock.Mock(results="/nonexistent", until=float("inf"), jobs=1, expected={})
            with mock.patch("subprocess.Popen") as popen, mock.patch("builtins.print"):
                popen.return_value.__enter__.return_value = mock.Mock(stdout=lines, returncode=1)
                self.assertEqual(play_all(options, [cases.named(UNIT_DEAD)]), {})
            return popen.call_count

        play_all = runpy.run_path(f"{HERE}/run")["play_all"]
        self.assertEqual([labs_started(), labs_started("started\n"), labs_started("started\n", "ready\n")], [3, 1, 1])

    def test_a_crash_or_a_missing_record_fails_the_sample(self):
        self.assertEqual([results.sample_failure(cases.named(UNIT_DEAD), record, []) for record in (None, {"crashes": ["SIGSEGV"]})],
                         ["could not be played", "holter crashed: SIGSEGV"])

    def test_a_start_is_cleaned_up_only_when_it_has_stalled(self):
        for defects, is_idle, expected in ([], True, (True, False)), (["down"], False, (False, False)), (["down"], True, (False, True)):
            stage = mock.Mock(**{"defects.return_value": defects, "is_idle.return_value": is_idle})
            self.assertEqual((Stage.advance_start(stage), stage.tidy.called), expected)

    def test_nothing_starts_after_the_budget(self):
        agenda = Agenda([cases.named(UNIT_DEAD)], until=0)
        self.assertEqual((agenda.open_lab(), agenda.take("units")), (None, None))


def manual(task, node=None, subject=None):
    return {"kind": "manual", "task": task, "node": node, "subject": subject}


def act(*arguments, confirm=None):
    return {"kind": "act", "task": None, "command": " ".join(("holter", *arguments)), "arguments": arguments, "confirm": confirm}


@mock.patch.object(advice, "EFFECT_S", 0)
class Steps(unittest.TestCase):
    def operator(self, name):
        """On a lab that accepts every command, and whose nodes stay on."""
        case, stage = cases.named(name), mock.MagicMock(scene=SCENES[name.split("/")[0]])
        injector = Injector(stage, None, {**case.words(1, NODES, "node1"), "other": "node2"})
        injector.inject(case.faults[0])
        return advice.Operator(stage, mock.MagicMock(), injector, {"problems": []})

    def taken(self, name, *steps):
        operator = self.operator(name)
        operator.take_step(steps)
        return [step.get("manual") or step["command"] for step in operator.done]

    def test_a_repair_needs_the_right_task_node_and_subject(self):
        def repairs(*step):
            return bool(self.taken("keepalived/unit.different.port", manual(*step)))

        for step in ("fix-file", "node2", "/etc/web.conf"), ("fix-file", None, "web.service"):
            self.assertTrue(repairs(*step), step)
        for step in ("fix-file", "node3", "web"), ("fix-file", "node2", "haproxy"), ("fix-file", "node2"), ("free-port", "node2", "web"):
            self.assertFalse(repairs(*step), step)

    def test_a_link_is_repaired_only_on_its_node(self):
        self.assertEqual([bool(self.taken("units/link.dead", manual("repair-link", None, subject))) for subject in ("node2/link1", "node1/link1", "link1")],
                         [True, False, False])

    def test_a_list_of_guesses_repairs_nothing(self):
        guesses = [manual(task, "node2") for task in ("power-on", "unblock-traffic", "free-port")]
        self.assertEqual([len(self.taken("units/link.dead", *guesses[:count], manual("repair-link", "node2"))) for count in (2, 3)], [1, 0])

    def test_an_act_is_repeated_only_after_a_repair(self):
        operator, restart = self.operator("keepalived/unit.different.port"), act("do", "service-restart", "web/node2")
        for steps in [restart], [restart], [manual("fix-file", "node2", "web")], [restart]:
            operator.take_step(steps)
        self.assertEqual(["command" in step for step in operator.done], [True, False, True])

    def test_a_wait_holds_up_its_fallback(self):
        self.assertEqual(self.taken(UNIT_DEAD, {"kind": "wait"}, act("do", "cleanup", "vip")), [])

    def test_the_fencing_of_a_running_node_is_not_confirmed(self):
        self.assertEqual(self.taken(UNIT_DEAD, act("do", "confirm-fenced", "node2", confirm="node2")), [])

    def test_of_a_release_without_steps_only_commands_that_change_something_are_run(self):
        def count(command):
            return len(advice.steps_of({"command": command, "otherwise_command": None}))

        for command in "holter do clear vip", "crm_resource --meta -r vip -p target-role -v Started", "ssh node3 systemctl start pacemaker":
            self.assertEqual(count(command), 1, command)
        for command in "holter do move vip --preview", "holter job", "crm_resource --constraints -r vip", "ssh node3 systemctl status pacemaker", None:
            self.assertEqual(count(command), 0, command)


if __name__ == "__main__":
    cli_case.main()
