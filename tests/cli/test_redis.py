#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the node reader reports about real Redis servers, and what it costs them."""

import json
import re
import shlex

import cli_case
import overlap
import reader_case
from cli_case import wait_until

HEALTHY = "store Redis * 6379 checked primary\nend"
PASSWORD = 'open "sesame"'
AS_REDIS = "setpriv --reuid=990 --regid=990 --clear-groups"


class Redis(reader_case.Case):
    def setUp(self):
        super().setUp()
        self.need("redis-server", "redis-cli")
        self.sh("[ ! -d /etc/redis ] || mount -t tmpfs none /etc/redis; cd /mnt; install -d -m777 6379 6380")
        self.login = ""

    def start(self, options="", port=6379, prefix=""):
        pid = self.sh(f"{prefix} redis-server {options} --port {port} --dir /mnt/{port} >/dev/null 2>&1 & echo $!")
        wait_until(lambda: self.sh(f"ss -Hltn sport = {port}"), "Redis")
        return int(pid)

    def start_locked(self):
        self.start(f"--requirepass '{PASSWORD}' --unixsocket /mnt/6379/socket", prefix=AS_REDIS)
        self.login = f"REDISCLI_AUTH='{PASSWORD}'"

    def configure(self, password, path="/mnt/6379/redis.conf"):
        self.sh(f"printf 'requirepass %s\\n' '{json.dumps(password)}' >/mnt/new; chmod 644 /mnt/new; mv /mnt/new {path}")

    def cli(self, command):
        return self.sh(f"{self.login} redis-cli {command}").strip()

    def errors(self):
        return dict(re.findall(r"errorstat_(\w+):count=(\d+)", self.cli("info errorstats")))

    def test_a_full_server_is_in_the_first_document_and_a_cache_is_quiet(self):
        self.start("--maxmemory 3mb")
        self.cli("setrange big 3000000 x")
        self.assertIn("OOM", self.cli("set a b"))
        wait = self.watch()
        self.assertIn("condition out-of-memory noeviction 3145728", wait())
        self.cli("config set maxmemory-policy allkeys-lru")
        self.assertEqual(self.cli("set a b"), "OK")
        wait(HEALTHY)

    def test_a_port_that_requires_tls_a_certificate_and_a_password(self):
        self.make_certificate()
        self.configure(PASSWORD)
        self.sh("cd /mnt/6379; printf '%s\\n' 'port 0' 'tls-port 6379' 'tls-cert-file /mnt/cert' 'tls-key-file /mnt/key' 'tls-ca-cert-file /mnt/cert' "
                f">>redis.conf; {AS_REDIS} redis-server ./redis.conf >/dev/null 2>&1 &")
        wait_until(lambda: self.sh("ss -Hltn sport = 6379"), "Redis")
        self.watch()("6379 unsupported")
        self.watch("database-login")(HEALTHY)

    def test_the_last_slot_is_left_to_a_client(self):
        self.start("--maxclients 1 --unixsocket /mnt/6379/socket")
        wait = self.watch()
        self.assertIn(HEALTHY, wait("6379 checked"))
        self.sh("until redis-cli -e blpop queue 0; do sleep 0.1; done >/dev/null 2>&1 &")
        wait("condition connections-full maxclients 1")

    def test_a_response_is_awaited_without_roots_rights(self):
        self.start()
        self.cli("client pause 60000")
        self.watch()
        pid = wait_until(lambda: self.sh("pgrep -U 65529 || :").strip(), "the session")
        self.assertRegex(self.sh(f"cat /proc/{pid}/status"), r"(?s)Uid:(\t65529){4}\nGid:(\t65529){4}\n.*CapPrm:\t0+\n")

    def test_a_long_timeout_waits_for_a_slow_server(self):
        self.start()
        self.cli("client pause 3000")
        self.assertIn(HEALTHY, self.watch("timeout=60000")())

    def test_a_primary_without_its_required_replica_rejects_writes(self):
        self.start("--min-replicas-to-write 1")
        self.assertIn("NOREPLICAS", self.cli("set a b"))
        wait = self.watch()
        wait("condition rejecting-queries min-replicas-to-write")
        self.cli("config set min-replicas-to-write 0")
        wait(HEALTHY)

    def test_one_of_two_required_replicas_is_too_few(self):
        self.start("--min-replicas-to-write 2 --repl-diskless-sync-delay 0")
        self.start("--replicaof 127.0.0.1 6379", 6380)
        wait_until(lambda: "good_slaves:1" in self.cli("info"), "the replica")
        self.assertIn("NOREPLICAS", self.cli("set a b"))
        self.assertIn("rejecting-queries min-replicas-to-write", self.watch()("6379 checked"))
        self.cli("config set min-replicas-to-write 1")
        self.assertNotIn("condition", self.watch()("6379 checked"))

    def test_a_cluster_without_its_slots_rejects_commands(self):
        self.start("--cluster-enabled yes")
        self.assertIn("CLUSTERDOWN", self.cli("set a b"))
        self.assertIn("rejecting-queries CLUSTERDOWN", self.watch()("6379 checked"))

    def test_paused_writers_count_and_consumers_do_not(self):
        self.start()
        self.sh("redis-cli blpop queue 0 >/dev/null 2>&1 &")
        wait_until(lambda: "blocked_clients:1" in self.cli("info"), "the consumer")
        self.assertIn(HEALTHY, self.watch()("6379 checked"))
        self.sh("redis-cli client pause 600000 write; redis-cli set a b >/dev/null 2>&1 &")
        wait_until(lambda: "blocked_clients:2" in self.cli("info"), "the writer")
        wait = self.watch()
        self.assertNotIn("condition", wait("undecided"))
        wait("sessions-blocked writes are paused 1")

    def test_a_failed_save_comes_with_its_file_system(self):
        self.start()
        self.sh("mount -o remount,ro /mnt")
        self.assertNotIn("unwritable", self.watch()(HEALTHY))
        self.cli("bgsave")
        wait_until(lambda: "MISCONF" in self.cli("set a b"), "a refusal")
        self.assertIn("condition cannot-save RDB", self.watch()("unwritable /mnt read-only 0"))
        self.cli("config set stop-writes-on-bgsave-error no")
        self.assertEqual(self.cli("set a b"), "OK")
        self.watch()("condition save-failing RDB")

    def test_a_suspended_replica_is_not_asked_and_its_primary_sees_the_lag(self):
        self.start("--repl-diskless-sync-delay 0")
        replica = self.start("--replicaof 127.0.0.1 6379", 6380)
        wait_until(lambda: "link_status:up" in self.cli("-p 6380 info"), "the link")
        wait = self.watch()
        wait("follower 127.0.0.1 6380 0 0\nstore Redis * 6380 checked replica\nupstream 127.0.0.1\nend")
        self.sh(f"kill -STOP {replica}; redis-cli set a b")
        wait_until(lambda: re.search(r"follower 127.0.0.1 6380 [1-9]\d* [1-9]", wait("6380 not-asked")), "lag")

    def test_a_server_is_found_when_it_starts_and_dropped_when_it_stops(self):
        wait = self.watch()
        self.assertNotIn("\nstore ", wait())
        self.start()
        wait(HEALTHY)
        self.cli("shutdown nosave")
        wait_until(lambda: "\nstore " not in wait(), "no store")
        wait_until(lambda: len(self.sh("pgrep holter-service").split()) == 1, "the worker's exit")

    def test_a_hung_server_has_one_connection_and_delays_nothing(self):
        self.start("--lua-time-limit 600000 --logfile /mnt/6379/log")
        script = 'redis.log(redis.LOG_WARNING, "looping") while true do end'
        self.sh(f"redis-cli eval '{script}' 0 >/dev/null 2>&1 & renice 19 $(pgrep redis-server)")
        wait_until(lambda: "looping" in self.sh("cat /mnt/6379/log"), "the script")
        queued = int(self.sh("ss -4Hltn sport = 6379").split()[1])
        wait = self.watch()
        wait("6379 no-response")
        self.start(port=6380)
        wait("6380 checked primary")
        self.cli("-p 6380 config set maxmemory 1")
        if "condition unresponsive" not in wait("out-of-memory"):
            wait("condition unresponsive")
        self.assertEqual(int(self.sh("ss -4Hltn sport = 6379").split()[1]), queued + 1)

    def test_an_earlier_condition_does_not_hide_a_hang(self):
        self.start("--stop-writes-on-bgsave-error no")
        self.sh("mount -o remount,ro /mnt; redis-cli bgsave")
        wait = self.watch()
        wait("condition save-failing")
        self.cli("client pause 600000")
        wait("condition unresponsive")

    def test_a_stuck_reader_casts_no_doubt_on_the_server(self):
        self.start()
        self.watch()(HEALTHY)
        self.sh("set -- /run/holter-denied/*.lock; exec 9<$1; flock 9; sleep 600 >/dev/null 2>&1 &")
        self.assertNotRegex(self.watch()("6379 no-response"), "undecided|unresponsive")

    def test_the_password_is_used_only_with_the_setting(self):
        self.start_locked()
        self.configure(PASSWORD)
        for _ in range(2):
            self.watch()("6379 needs-login")
        self.assertNotIn("sesame", self.watch("database-login")(HEALTHY))
        self.assertEqual(self.errors(), {"NOAUTH": "1"})

    def test_a_denied_login_is_not_repeated_until_the_password_changes(self):
        self.start_locked()
        self.configure("outdated")
        for _ in range(2):
            self.watch("database-login")("6379 login-denied")
        self.configure(PASSWORD)
        self.watch("database-login")(HEALTHY)
        self.assertEqual(self.errors(), {"NOAUTH": "1", "WRONGPASS": "1"})

    def test_files_are_read_with_the_servers_rights(self):
        self.start_locked()
        self.configure(PASSWORD, "/mnt/private")
        self.sh("chmod 640 /mnt/private; echo include /mnt/private >/mnt/6379/redis.conf")
        self.watch("database-login")("6379 no-credentials")
        self.sh("chown 990 /mnt/private")
        self.watch("database-login")(HEALTHY)

    def test_an_ordinary_users_server_and_a_sentinel_are_not_asked(self):
        self.start(prefix="OCF_RESOURCE_INSTANCE=redis setpriv --reuid=4242")
        self.sh("touch /mnt/sentinel.conf")
        self.start("/mnt/sentinel.conf --sentinel", 6380)
        self.assertNotIn("\nstore ", self.watch("database-login")("socket * 6380"))
        self.assertIn("connections_received:1\n", self.cli("info"))

    def test_a_container_is_asked_in_its_own_network_with_its_own_files(self):
        first = int(self.sh("""unshare -mn sh -ec 'ip link set lo up; mount -t tmpfs none /mnt; cd /mnt
                                   echo requirepass sesame >real; ln -s /mnt/real redis.conf
                                   redis-server redis.conf; :' >/dev/null 2>&1 & echo $!"""))
        wait_until(lambda: self.sh(f"nsenter -n -t {first} ss -Hltn"), "Redis")
        podman = self.write("podman", f"#!/bin/sh\n[ $1 = ps ] && echo '1|cache|Up 2 hours|0.0.0.0:7000->6379/tcp' || echo {first}\n")
        self.sh(f"mkdir /run/libpod; install {podman} /mnt")
        self.watch("database-login", PATH=f"/mnt:{reader_case.ENVIRONMENT['PATH']}")("store Redis * 7000 checked primary\ninner * 6379\n")
        network = re.sub(r"\D", "", self.sh(f"readlink /proc/{first}/ns/net"))
        wait_until(lambda: re.findall(rf"{network} +(\S+)", self.sh("ps -eo netns=,comm=")) == ["sh", "redis-server"], "the worker to leave")

    def doctor(self):
        argv = cli_case.holter_argv("doctor", "--format=json", "--config=/mnt/holter.conf", "--pacemaker=off", "--corosync=off")
        (host,) = json.loads(self.sh(f"HOME=/mnt {shlex.join(argv)} || :"))["hosts"]
        (check,) = [check for check in host["checks"] if check["check"] == "read-database"]
        return check

    def test_doctors_line_makes_the_check_work(self):
        self.need("haproxy")
        self.start_locked()
        self.configure(PASSWORD)
        config = self.write("haproxy.cfg", "global\nmaxconn 9\nstats socket /run/haproxy/admin.sock\nlisten redis\nbind :7000\nserver a 127.0.0.1:6379\n")
        self.sh(f"mkdir /run/haproxy; touch /mnt/holter.conf; haproxy -q -D -f {config}")
        check = self.doctor()
        self.assertEqual((check["works"], check["fix_place"]), (False, "holter.conf"))
        self.sh(f"echo '{check['fix'][0]}' >/mnt/holter.conf")
        self.assertTrue(self.doctor()["works"])


if __name__ == "__main__":
    overlap.main(3)
