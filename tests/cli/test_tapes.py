#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The headlines and notifications of real faults, from their tapes (tests/tapes/README.md)."""

import json
import lzma
import os
import pathlib
import re
import subprocess

from cli_case import BUILD, CSV, DEADLINE, LONG_TIMEOUT, SOURCE, Case, main, wait_until

TESTS = pathlib.Path(SOURCE, "tests")
ENVIRONMENT = {**os.environ, "TZ": "UTC", "LC_ALL": "C.UTF-8"}
SERVE = ["serve", "--pacemaker=off", "--corosync=off"]
HEALTHY = CSV.replace("DOWN", "UP")
START_MS = 1_800_000_000_000
REQUEST = re.compile(r"^ *[\d.]+s (\w+) +[-+][\d.]+s (.*)\n", re.MULTILINE)


def judge(*words):
    return subprocess.run([os.path.join(BUILD, "holter-judge"), *words], capture_output=True, text=True, env=ENVIRONMENT, timeout=DEADLINE, check=False)


def record(kind, ms, body="", **members):
    line = json.dumps({"type": kind, "ms": 1_000_000 + ms, "wall_ms": START_MS + ms, "size": len(body), **members})
    return f"{line}\n{body}\n" if body else f"{line}\n"


def made_tape(program="stats"):
    """A minute of polls. A server is down from the one at 20s on."""
    text = record("holter-tape-1", 0, argv=["holter", *SERVE, "--haproxy=exec:stats"]) + record("file", 0, "\n", name="XDG_CONFIG_HOME/holter/holter.conf")
    for number, ms in enumerate(range(0, 60_000, 2000), 1):
        text += record("start", ms, id=number, argv=[program], timeout_ms=10_000)
        text += record("data", ms + 10, HEALTHY if ms < 20_000 else CSV, id=number) + record("done", ms + 10, id=number, was_sent=1)
    return text


class TapeCase(Case):
    def output(self, *words):
        result = judge(*words)
        self.assertEqual(result.returncode, 0, result.stderr + result.stdout[-8000:])
        return result.stdout

    def first_seen(self, *words):
        """By problem code, in seconds of a made tape."""
        lines = [json.loads(line) for line in self.output(*words).splitlines()]
        return {problem["code"]: line["time"] - START_MS / 1000
                for line in reversed(lines) if "snapshot" in line for problem in line["snapshot"]["clusters"][0]["problems"]}


class Faults(TapeCase):
    maxDiff = None

    def check_card(self, name, decisive, earlier):
        """The tape has both lines, but the card only the first."""
        tape = TESTS / "tapes/cases" / f"{name}.xz"
        self.check(name)
        self.assertIn(earlier, lzma.decompress(tape.read_bytes()).decode(errors="replace"))
        cards = " ".join(" ".join(re.findall(r"(?m)^│(.*)│$", self.output("--headlines", "--show-frames", tape))).split())
        self.assertIn(decisive, cards)
        self.assertNotIn(earlier, cards)

    def check(self, name):
        tape = TESTS / "tapes/cases" / f"{name}.xz"
        output = self.output("--headlines", "--requests", "--frames", tape, "--on-problem-after=5s")
        answers = [answer for answer, _ in REQUEST.findall(output)]
        self.assertGreater(answers.count("current"), 0.9 * len(answers), "holter's requests have changed: record the tape again")
        golden, story = TESTS / "golden/tapes" / f"{name}.txt", REQUEST.sub("", output)
        if os.environ.get("UPDATE_GOLDEN"):
            golden.write_text(story, encoding="utf-8")
        self.assertEqual(story, golden.read_text(encoding="utf-8"))

    def test_node_loss(self):
        self.check("node-loss")  # tripleo/node.dead

    def test_the_servers_of_a_returning_node_are_awaited(self):
        states = re.split(r"(?m)^ *[\d.]+s ", self.output("--problems", TESTS / "tapes/cases/node-loss.xz"))
        steps = [step for state in states if re.search(r"node-recovering:.* step: wait for the ", state)
                 for step in re.findall(r"(?m)^ {12,}\w+ (?:server-down|backend-degraded).* step: (.*)", state)]
        self.assertTrue(steps)
        self.assertEqual([step for step in steps if not step.startswith("wait ")], [])

    def test_a_redis_that_is_starting_belongs_to_the_return_of_its_node(self):
        self.check("unfenced-node")  # mitaka/node-lost, by `play`

    def test_no_service_is_down_while_a_node_without_corosync_serves_its_vip(self):
        self.check("killed-corosync")  # units/quorum.dead.unfenced

    def test_a_failed_stop_and_its_fencing_are_one_outage(self):
        """A lab's group was moved while its file system was busy. A client got no response for 56.7s."""
        self.check("failed-stop")
        summaries = set(re.findall(r" over: (?!merged).*was down for (\d+)s", self.output("--incidents", TESTS / "tapes/cases/failed-stop.xz")))
        self.assertEqual([abs(int(seconds) - 56.7) < 3 for seconds in summaries], [True])

    def test_the_impact_names_a_backend_without_its_group(self):
        impacts = set(re.findall(r'"users": *"([^"]*)"', self.output(TESTS / "tapes/cases/failed-stop.xz")))
        self.assertIn("wiki is down", impacts)
        self.assertEqual([impact for impact in impacts if "wiki-group" in impact], [])

    def test_database_outage(self):
        self.check("database-outage")  # mitaka/xinetd-stopped

    def test_single_server(self):
        self.check("server")  # tripleo/container.dead.galera

    def test_api_outage(self):
        self.check("api-outage")  # tripleo/unit.dead.keystone.after-change

    def test_fault_after_a_harmless_change(self):
        self.check("after-renewal")  # osa/check-socket-stopped.after-change

    def test_a_hung_haproxy_is_not_recovering_once_its_vip_has_moved(self):
        self.check("hung-haproxy")  # control/haproxy.hung, by `play`

    def test_restarting_slow_servers_in_turn_neither_ends_nor_explains_the_fault(self):
        self.check("slow-servers")  # keepalived/backend.slow, by `play`

    def test_an_invalid_configuration_explains_its_failed_resource(self):
        self.check("invalid-config")  # units/haproxy.dead.cannot-start, by `play`

    def test_the_end_of_a_backup_is_no_fault(self):
        self.check("backup")  # control/database.hung.locked, by `play`

    def test_a_fail_count_does_not_outlast_its_cleanup(self):
        self.check("cleanup")  # units/resource.flapping, by `play`

    def test_a_past_peak_does_not_keep_its_incident_open(self):
        self.check("full-haproxy")  # keepalived/unseen.idle-connections, by `play`

    def test_a_replica_catches_up_before_its_incident_ends(self):
        self.check("replica")  # redis/replication-blocked, by `play`

    def test_a_paused_broker_stays_the_cause_until_its_clients_recover(self):
        self.check("paused-broker")  # tripleo_rabbitmq/broker.paused, by `play`

    def test_the_restart_of_the_last_failing_server_belongs_to_its_incident(self):
        self.check("rolling-restart")  # keepalived/unseen.errors.after-change, by `play`

    def test_the_previous_faults_line_is_not_on_the_card(self):
        self.check_card("busy-workers", "reached MaxRequestWorkers", "Invalid command")  # 2 after 1, by `cards`

    def test_a_daemons_own_error_outlasts_systemds_report(self):
        self.check_card("file-limit", "Cannot raise FD limit", "Failed with result")  # 7, by `cards`

    def test_pair(self):
        self.check("pair")  # keepalived/unit.misconfigured+haproxy.hung.idle


class Judge(TapeCase):
    def test_no_interval_sees_a_fault_before_the_tape_does(self):
        tape = self.write("tape", made_tape())
        for seconds in 1, 2, 3, 7:
            seen = self.first_seen(tape, f"--interval={seconds}s")
            self.assertGreater(min(seen.values()), 20, seen)
            self.assertLess(seen["server-down"], 23 + seconds)

    def test_an_unknown_request_times_out(self):
        seen = self.first_seen(self.write("tape", made_tape("other")), "--timeout=4s")
        self.assertAlmostEqual(seen["source-failed"], 4, delta=0.2)
        self.assertNotIn("server-down", seen)

    def test_a_tape_may_end_within_a_record(self):
        text = made_tape()
        for end in len(text) - 5, text.rindex("BACKEND"):
            self.assertIn("server-down", self.first_seen(self.write("tape", text[:end])))

    def test_invalid_tapes_are_refused(self):
        for text, error in (("", "has no request"), (CSV, "invalid tape record at byte 0"),
                            (made_tape() + record("done", 60_000, id=99), "invalid tape record"),
                            (made_tape() + record("done", 0, id=1), "invalid tape record"),
                            (made_tape().replace('"serve"', '"status"'), "not a tape of holter serve")):
            result = judge(self.write("tape", text))
            self.assertEqual((result.returncode, result.stdout), (1, ""))
            self.assertIn(error, result.stderr)

    def test_a_new_tape_needs_neither_its_source_nor_its_configuration(self):
        home, tape, stats = self.folder.name, pathlib.Path(self.write("tape", "")), self.write("stats", CSV)
        os.mkdir(f"{home}/holter")
        configuration = self.write("holter/holter.conf", f'cluster "shop" {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"exec:cat {stats}"}}\n}}\n')
        with subprocess.Popen([os.path.join(BUILD, "holter-taped"), "serve", "--listen=127.0.0.1:0", f"--recordings={home}", LONG_TIMEOUT],
                              env={**ENVIRONMENT, "HOLTER_TAPE": tape, "XDG_CONFIG_HOME": home, "XDG_STATE_HOME": f"{home}/state"},
                              stdout=subprocess.DEVNULL) as taped:
            try:
                wait_until(lambda: tape.read_text(encoding="utf-8").count(CSV) >= 2, "the tape has no two polls")
            finally:
                taped.terminate()
        os.unlink(stats)
        os.unlink(configuration)
        self.assertIn("server-down:app/n2", self.output("--problems", tape))


if __name__ == "__main__":
    main()
