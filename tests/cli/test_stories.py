#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A sample of the seeded stories (tests/stories/README.md). test_more_stories.py has a larger one."""

import os
import re
import subprocess

import overlap
from cli_case import BUILD, DEADLINE, Case

RARE = {
    "holter restarts while one server fails some requests": 933806,
    "requests time out before many of them hang at once": 920030,
    "failing services pass from one incident to another": 921070,
    "a high share rises in its second poll": 921452,
    "a quiet service hangs again beside an idle HAProxy": 923961,
    "a reload discards the requests that wait for a lost node": 924053,
    "an instance of a clone keeps starting while its peers serve": 922739,
    "a high share rises with each poll": 920480,
    "a quiet service hangs again as its level is about to fall": 910717,
    "the alert of a flapping node takes over a first outage": 904343,
    "two holters regain access at different times": 823,
    "an alert from before a restart takes over an outage": 859,
    "a reload hides the failures after a failover": 1836,
    "holter starts after the clients have left an HAProxy": 2021,
    "a third fail soon after the start": 2061,
    "a total loss turns partial": 301136,
    "servers return, and hang": 303963,
    "a hang begins just after a poll": 302476,
    "HAProxy is back in sight before Pacemaker": 300396,
    "a failover follows lost access": 300779,
    "a barely critical share ends": 304273,
    "a VIP fails on one node after another": 302802,
    "services fail one by one, and then together": 301495,
    "a high share falls before it is critical": 600060,
    "a relapse after nine seconds ends": 600336,
    "one service is served while the next waits to be told": 700631,
    "holter restarts while a node is back and its VIPs are not": 1002260,
    "a quiet service's warning turns into an outage": 1004298,
    "a daemon is back while another incident holds its service": 1104110,
    "clients leave the HAProxy that has found a bad server": 1300456,
    "access is lost just after a reload, during a quiet outage": 1402555,
    "an outlier is acquitted while requests still fail": 1401402,
    "servers leave, and the last one fails some requests": 1404966,
    "a few requests hang on each of two servers": 1300847,
    "access is lost just after a hung server has left": 1526376,
    "a quiet service hangs as its VIP returns": 1543536,
    "two servers return, and the third hangs": 3100780,
    "two servers die, and the third begins to fail as they leave": 1543873,
    "servers return for seconds, and freeze again": 7001599,
    "a second outage is told between two failed starts": 7001461,
    "a rule denies all requests while HAProxy is out of sight": "--frontends 6000039",
    "a server returns from a freeze, and has an ordinary error": "--frontends --noise 7000778",
    "holter returns by another route while handshakes fail": "--frontends --noise --reroute 7000325",
    "holter is killed while a VIP cannot start": "--frontends --noise --kill 7000301",
    "holter is killed twice in one outage, and changes its route": "--frontends --noise --kill --reroute 7000110",
    "handshakes begin to fail during a failover, and holter is killed": "--mixed 7007532",
    "holter is killed soon after its start, and after a reload that breaks handshakes": "--mixed 7007790",
    "most failed handshakes of a new process come while holter is stopped": "--mixed 7007164",
    "an HAProxy crashes out of sight, and handshakes fail soon after": "--mixed --variant=plain 7007721",
    "a deploy seems to end by a reload": "--mixed 7008596",
    "a node is lost while an unrelated warning fades": "--mixed 7006201",
    "a new HAProxy finds a node's dead servers one by one": "--mixed 7007048",
    "all HAProxys are lost, one of them during an earlier outage": "--mixed 7101945",
    "a new HAProxy inherits a drain that has ended out of sight": "--mixed --variant=plain 7102083",
    "a new process takes the servers of a quiet outage for up": "--mixed 7200618",
    "a VIP stops in front of a backend that is down": "--mixed 7200661",
    "a low share ends beside the usual errors": "--mixed 7200878",
    "a slow poll has the last second of a fault": "--mixed 7202042",
    "a new outage and a failed start are told one after the other": "--mixed 7201309",
    "a cause recovers above a service that is down": "--mixed 7202268",
    "a warning turns critical as the notifier looks": "--frontends 7050181",
    "a fault ends out of sight, just after a reload": "--mixed --variant=plain 8000971",
    "denials follow failed handshakes on a quiet service": "--mixed 8001809",
    "HAProxy's alarm expires while Pacemaker and its VIP are out of sight": "--mixed 8003096",
    "the health checks of a flapping backend pass again": "--mixed 8003312",
    "Pacemaker is back in sight before an HAProxy that was restarted": "--mixed 8005293",
    "a share just above the usual errors ends": "--mixed 8005465",
    "handshakes fail soon after a scan": "--mixed 8007893",
    "a service that is served again loses servers during another's outage": "--mixed 8007960",
    "a VIP is stopped between two failed starts": "--mixed 8010586",
    "HAProxy restarts while a VIP cannot start": "--mixed --variant=plain 8012581",
    "a burst follows an outage": "--mixed --variant=plain 8030810",
    "a scan begins as handshakes succeed again": "--mixed --variant=plain 8102505",
    "an earlier outage of an open incident is closed": "--mixed 8200592",
    "an HAProxy stays silent after lost access, while a node is fenced": "--mixed 8201911",
    "handshakes begin to fail out of sight": "--mixed 8202167",
    "a quiet service is denied, and some polls have no request": "--mixed 8301509",
    "handshakes fail as a quiet service's VIP returns": "--mixed 8400466",
    "two reloads follow each other while servers are down": "--mixed 8401910",
    "handshakes fail before and after a VIP's outage": "--mixed 8501379",
    "handshakes begin to fail during a heavy scan": "--mixed --variant=plain 8801651",
    "handshakes begin to fail while one server hangs": "--mixed 8503702",
    "polls without requests follow the first failed handshake": "--mixed --variant=plain 8802250",
    "a burst comes and goes out of sight": "--mixed 8600805",
    "a brief fault ends out of sight, just after a reload": "--mixed 8603036",
    "a burst follows a fault that was out of sight": "--mixed 8501224",
    "denials follow a low share": "--mixed 8500531",
    "chance errors follow a low share": "--mixed 8800804",
    "a server's first request after its return has an ordinary error": "--mixed 8602116",
    "a service's hold ends as HAProxy starts again": "--mixed --variant=plain 8603239",
    "Pacemaker is first read after HAProxy": "--mixed --variant=plain 8809703",
    "a scan begins as denials end": "--frontends --noise 9100077",
    "a lower share of errors follows an outage": "--mixed 9211148",
    "no request ends in the first seconds after holter's restart": "--mixed 9901197",
    "denials begin just after the busy HAProxy is back in sight": "--mixed 9950901",
    "a VIP's node is lost a second after the VIP has returned": "--mixed 9952563",
    "a reload renews the age of a node's dead servers": "--mixed --variant=plain 9951698",
    "a clone stops again before its servers are up": "--mixed --variant=plain 10102298",
    "a deploy splits a server's fault in two": "--mixed 10104591",
    "a VIP crashes while a lost node is being fenced": "--mixed --variant=plain 10203809",
    "a deploy and a reload each hide a frozen server": "--mixed 10300636",
    "a notice turns into an outage within another incident": "--mixed 10301660",
    "a reload hides one of two frozen nodes for longer": "--mixed 10400643",
    "redispatched TCP sessions follow a reload": "--variant=tcp 36",
    "HAProxy is reloaded while all TCP sessions hang": "--variant=tcp 72",
    "a new process counts TCP sessions to frozen servers": "--mixed 40000580",
    "kept counters of a quiet backend are fewer than a busy process accepts": "--mixed 30000251",
    "TCP servers pass their checks again, and hang": "--mixed 30000413",
    "port checks come at about two a second": "--mixed 20002525",
    "a server crashes as a new HAProxy starts": "--mixed 20002748",
    "two nodes' servers return long after their outage": "--mixed 1299",
    "a quick move of a VIP precedes an outage": "--mixed 20002596",
    "a server freezes twice, once out of sight": "--mixed 20002674",
    "two of three servers hang as a quiet service returns": "--mixed 40000245",
    "the failing servers leave, but the last one fails as well": "--mixed 40002307",
    "handshakes fail as the servers of a quiet service return": "--mixed 50000016",
    "a VIP crashes as a quiet service's handshakes begin to fail": "--mixed --variant=plain 10500294",
    "a VIP returns in front of dead TCP servers": "--mixed 40002188",
    "a quiet service's failing handshakes hardly stand out from port checks": "--mixed 2027",
    "one incident recovers while another is critical": "--mixed 61000007",
    "a quiet service's first requests after an outage succeed, but later ones fail": "--mixed 98056119",
    "a quiet service's servers return, and one fails some requests": "--mixed 40001864",
    "a server's errors follow those of a rule": "--mixed 98056641",
    "servers thaw, and fail some requests": "--mixed 98057546",
    "port checks are rare by chance while handshakes fail": "--mixed 98057412",
    "one request succeeds after an outage, and a third then fail": "--mixed 98059416",
    "one of three servers still hangs after an outage": "--mixed 50000652",
    "the only service is called unhealthy while its requests fail": "--mixed 98057897",
    "every HAProxy dies before the first poll by a new route": "--mixed --variant=plain 10402564",
    "handshakes fail while a quiet service is recovering": "--mixed 153000256",
    "a server dies and returns while a quiet service is recovering": "--mixed 153002674",
    "handshakes begin to fail as a backend returns": "--mixed --variant=plain 10402982",
}


def play(*words):
    return subprocess.run([os.path.join(BUILD, "holter-stories"), *words], stdout=subprocess.PIPE, text=True, timeout=DEADLINE, check=False).stdout


class SeedRanges(Case):
    def check_seeds(self, first, last, *options):
        """Plays ten seeds per process: it has one deadline, and sanitizers slow a story down."""
        for start in range(first, last + 1, 10):
            self.assertEqual(play(*options, str(start), "10"), "0 of 10 stories failed\n")


class Stories(SeedRanges):
    def test_no_fold_hides_a_failing_service(self):
        frames = play("--services=30", "--show-frames", "--seconds=90", "--event=30-60:haproxy:1/123", "3")
        self.assertRegex(frames, r"\n ✗ \d+ more failing: .*\n")
        self.assertTrue(frames.endswith("0 of 1 stories failed\n"), frames[-4000:])

    def test_a_fold_does_not_call_recovering_services_failing(self):
        frames = play("--services=30", "--show-frames", "--seconds=120", "--event=30-60:haproxy:1/123", "3")
        said = re.findall(r"25 more are (\w+) .*\n(?:.*\n)*? [✗▲] \d+ more (\w+):", frames)
        self.assertEqual(set(said), {("down", "failing"), ("recovering", "affected")})

    def test_an_outage_is_younger_than_the_fault_that_it_grew_from(self):
        frames = play("--services=1", "--rate=20", "--show-frames", "--seconds=240", "--event=30-225:dead:1/1", "--event=210-225:dead:1/23", "2")
        self.assertIn("backend web has lost 1 of 3 servers (for 2m)", frames)
        self.assertEqual(set(re.findall(r"backend web is down \(for \d+(\w)", frames)), {"s"})

    def test_a_server_that_stays_down_does_not_join_two_outages(self):
        words = "--services=1", "--rate=20", "--seconds=300", "--event=30-240:dead:1/1", "--event=30-60:dead:1/23", "--event=200-230:dead:1/23", "2"
        self.assertEqual(play(*words), "0 of 1 stories failed\n")
        self.assertRegex(play("--show", *words), r"(?s)end critical [^\n]*down for 3\ds.*end warning [^\n]*down for 3\ds")

    def test_an_outage_has_no_more_failed_requests_than_its_frontend_has_counted(self):
        self.assertRegex(play("--mixed", "--show", "160001599"), r"(?s)web: (\d+) of \1 fail.*end critical [^\n]*; \1 requests failed")

    def test_no_story_violates_an_invariant(self):
        self.check_seeds(1, 30)

    def test_no_fault_of_a_frontend_violates_an_invariant(self):
        self.check_seeds(1, 10, "--frontends")

    def test_no_mixed_story_violates_an_invariant(self):
        self.check_seeds(1, 10, "--mixed")

    def test_a_backend_that_returns_503_to_everybody_is_an_outage(self):
        self.check_seeds(1, 10, "--variant=return")

    def test_port_checks_without_a_client_are_no_outage(self):
        self.check_seeds(1, 10, "--variant=port-checks")

    def test_a_quiet_tls_outage_is_not_ok(self):
        self.check_seeds(1, 10, "--variant=quiet-tls")

    def test_a_reload_that_keeps_the_counters_replays_no_outage(self):
        self.check_seeds(1, 10, "--variant=kept-counters")

    def test_no_fault_of_a_tcp_service_violates_an_invariant(self):
        self.check_seeds(1, 10, "--variant=tcp")

    def test_hosts_that_die_one_by_one_bring_no_good_news(self):
        self.check_seeds(1, 10, "--variant=one-by-one")

    def test_the_usual_errors_do_not_prolong_an_outage(self):
        self.assertRegex(play("--show", "--noise", "--mixed", "7003072"), r"(?s)156s CLIENTS.* 17\ds ok")

    def test_failed_handshakes_are_an_outage_only_if_they_replace_the_clients(self):
        words = "--show", "--healthy", "--services=1", "--rate=10", "--interval=2", "--seconds=150", "--event=60-61:reload", "1"
        self.assertIn("begin critical tls-refused", play("--event=60-100:tls", *words))
        self.assertNotIn("NOTIFY", play("--event=60-100:scan:1/1:200", *words))

    def test_each_listen_section_is_charged_with_its_own_failed_handshakes(self):
        for services in ("123", "2"):
            with self.subTest(services):
                shown = play("--show", "--services=3", "--rate=30", "--seconds=120", f"--event=30-70:tls:{services}/123", "3")
                lost = sum(map(int, re.findall(r"CLIENTS +\w+: (\d+) of", shown)))
                counted = int(re.search(r"end critical .*; (\d+) requests failed", shown)[1])
                self.assertAlmostEqual(counted / lost, 1, delta=0.1)

    def test_a_section_whose_handshakes_have_recovered_is_not_charged_with_those_of_another(self):
        events = ["20-45:tls:1/123", "32-110:tls:2/123", "44-100:vip:1/123:1"]
        shown = play("--show", "--services=3", "--rate=30", "--seconds=130", *(f"--event={each}" for each in events), "3")
        ends = dict(re.findall(r"end critical tls-refused:(\w+): (\S+)", shown))
        self.assertEqual(ends, {"web": "ip-192.0.2.1", "api": "api"})

    def check_rare_kinds(self, third):
        """Each of this file's processes gets a third."""
        for kind, seed in list(RARE.items())[third::3]:
            with self.subTest(kind):
                self.assertEqual(play(*str(seed).split()), "0 of 1 stories failed\n")

    def test_rare_kinds_of_stories_1(self):
        self.check_rare_kinds(0)

    def test_rare_kinds_of_stories_2(self):
        self.check_rare_kinds(1)

    def test_rare_kinds_of_stories_3(self):
        self.check_rare_kinds(2)

    def test_by_default_a_warning_without_client_impact_waits_two_minutes(self):
        words = "--show", "--healthy", "--rate=0.1", "--services=1", "--interval=2", "1"
        self.assertNotIn("NOTIFY", play("--event=20-120:dead:1/1", *words))
        self.assertRegex(play("--event=20-160:dead:1/1", *words), r"14\ds NOTIFY +begin warning backend-degraded")

    def test_the_known_limits_only_hold_a_level_too_long(self):
        """tests/stories/README.md lists these seeds. Every other invariant must hold."""
        for words, known in (("700864", {"ceiling"}), ("--mixed 8100806", {"ceiling"}), ("--mixed 8200888", {"ceiling"}),
                             ("--mixed 8005215", {"ceiling", "quiet"})):
            with self.subTest(words):
                said = play(*words.split())
                self.assertRegex(said, "[01] of 1 stories failed\n$")
                self.assertLessEqual(set(re.findall(r"(?m)^(\w+): ", said)), known)

    def test_a_quiet_outage_lasts_only_while_some_requests_still_fail(self):
        words = "--show", "--services=1", "--rate=1", "--interval=2", "--seconds=220", "--event=20-80:dead:1/123", "1"
        self.assertRegex(play(*words), r"\n  8\ds critical backend web was down; web is recovering.*\n 1[12]\ds ok")
        timeline = play("--event=80-160:errors:1/123:0.13", *words)
        self.assertNotRegex(timeline, r" ([2-9]|1[0-5])\ds ok")
        self.assertTrue(timeline.endswith("0 of 1 stories failed\n"), timeline)

    def test_a_backend_is_not_called_down_again_when_only_some_requests_fail(self):
        outage, _, rest = play("--show", "--mixed", "40001864").partition("web is recovering")
        self.assertIn("critical backend web is down", outage)
        self.assertIn("critical web is failing requests", rest)
        self.assertNotIn("web is down", rest)

    def test_a_scan_without_any_client_is_critical_only_after_45s_and_names_no_cause(self):
        words = "--show", "--healthy", "--services=1", "--rate=0.002", "--interval=2", "--seconds=240", "1"
        self.assertNotIn("NOTIFY", play("--event=60-100:scan:1/1:10", *words))
        self.assertRegex(play("--event=60-120:scan:1/1:10", *words), r"begin critical tls-refused:web: [^;]* handshakes failed in the last \w+ \[web\]")

    def test_a_streak_by_chance_does_not_make_a_warning_critical(self):
        timeline = play("--show", "--services=1", "--rate=3", "--usual=0.001", "--interval=1", "--seconds=500", "--event=80-480:errors:1/123:0.08", "6")
        self.assertIn("begin warning application-errors", timeline)
        self.assertNotIn("critical", timeline)

    def test_a_reload_loses_a_single_drain_but_no_step_of_a_deploy(self):
        words = "--show", "--healthy", "--services=1", "--interval=2", "--seconds=300", "--event=20-40:deploy:1/1", "--event=40-41:reload", "1"
        self.assertIn("begin warning drain-lost", play(*words))
        self.assertNotIn("NOTIFY", play("--event=45-65:deploy:1/2", *words))

    def test_a_lost_drain_is_not_the_cause_of_a_later_outage(self):
        words = "--rate=10", "--services=1", "--interval=2", "--event=20-40:deploy:1/1", "--event=40-41:reload", "--event=240-300:errors:1/123:1", "1"
        timeline = play("--show", "--healthy", *words)
        self.assertRegex(timeline, "(?s)begin warning drain-lost.*begin critical application-errors:web")
        self.assertNotRegex(timeline, "critical (drain-lost|server)")

    def test_a_node_that_has_recovered_is_not_blamed_for_the_next_outage(self):
        outage = play("--show", "859").partition("haproxy cannot start")[2]
        self.assertIn("begin critical resource-failed:haproxy", outage)
        self.assertNotRegex(outage, "rejoined|was lost")

    def test_an_outage_is_no_aftermath_of_lost_access(self):
        words = "--rate=10", "--services=1", "--interval=2", "--event=0-30:no-access", "--event=20-240:dead:1/123", "859"
        self.assertRegex(play("--show", *words), r"(?s)cannot reach the cluster.* 4\ds NOTIFY +begin critical backend-down:web")
        self.assertNotIn("the cause is gone", play("--problems", *words).partition("passing again")[0])

    def test_a_summary_names_the_fault_and_not_its_repair(self):
        timeline = play("--show", "--rate=10", "--services=1", "--interval=2", "--event=20-260:resource:1/123:1", "859")
        self.assertRegex(timeline, "end critical .*: web had failed on node1, node2 and node3; it was down for 4m")

    def test_no_end_gives_a_part_of_an_outage_for_the_whole(self):
        timeline = play("--show", "1300456")
        self.assertIn("end critical node-offline:node2: node2 was lost and fenced; 3 services were down for up to 15s; clients are still affected", timeline)
        self.assertRegex(timeline, r"end critical node-unclean:node2: [^;]*; 3 services were down for .*; another fault caused part of the outage \[web\]")

    def test_a_start_that_fails_after_a_wait_is_told_but_a_fencing_that_works_is_not(self):
        self.assertRegex(play("--show", "245"), r"(?s)begin critical [^\n]*is starting.*worse critical [^\n]*cannot start")
        timeline = play("--show", "355")
        self.assertRegex(timeline, "begin critical node-unclean")
        self.assertNotRegex(timeline, "worse .*was fenced")

    def test_errors_that_begin_as_a_flapping_node_rejoins_are_told(self):
        self.assertRegex(play("--show", "--mixed", "--variant=plain", "7200429"), r"21\ds NOTIFY +begin critical application-errors:web")

    def test_a_holter_that_has_just_started_knows_how_many_successes_denials_replace(self):
        twin = play("--show", "--mixed", "8001475").partition("a second holter")[2]
        self.assertRegex(twin, r"\n (17\d|18[0-2])s critical web is failing")

    def test_the_cleanup_of_a_vip_does_not_explain_the_errors_of_another_service(self):
        self.assertRegex(play("--show", "--mixed", "8200027"), r"\n 125s critical web is failing requests")

    def test_a_service_that_has_only_lost_servers_is_not_called_failing(self):
        self.assertRegex(play("--show", "--mixed", "8604181"), r"\n  42s critical web is failing requests; 1 of 2")

    def test_alerts_survive_sigkill_and_a_new_route(self):
        for option in "--kill", "--reroute":
            with self.subTest(option):
                self.assertRegex(play("--show", option, "82"), "(?s)begin critical backend-down:web.*EVENT +restart.*end critical backend-down:web")
                for seed in 5, 9, 17, 18, 19, 29, 56, 57, 82, 171:
                    self.assertEqual(play(option, str(seed)), "0 of 1 stories failed\n")

    def test_a_seed_replays_its_timeline(self):
        words = "--show", "--rate=10", "--event=20-60:dead:1/123", "1"
        timeline = play(*words)
        self.assertRegex(timeline, "(?s)EVENT +dead.*visibly down.*critical backend web is down.*begin critical backend-down:web.*end critical")
        self.assertEqual(play(*words), timeline)


if __name__ == "__main__":
    overlap.main(3)
