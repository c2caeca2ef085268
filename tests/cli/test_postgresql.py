#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the node reader learns from real PostgreSQL servers."""

import glob
import os

import cli_case
from cli_case import wait_until
from sql_case import NEWER, SECRET, Stores

POSTGRESQL = [f"{NEWER}/postgres/bin"] if NEWER else [os.path.dirname(path) for path in glob.glob("/usr/lib/postgresql/*/bin/initdb")]


class Postgresql(Stores):
    def setUp(self):
        super().setUp()
        if not POSTGRESQL:
            self.skipTest("needs PostgreSQL")
        self.sh("chmod 1777 /mnt")
        self.tool("initdb --no-sync --wal-segsize=1 --auth-local=peer --auth-host=trust /mnt/5432")
        self.start(5432, "max_connections=16", "fsync=off", "shared_buffers=4MB", "log_connections=on", "wal_keep_size=32MB")
        self.sql(5432, "create role app login; create table a (word text); create table b (word text)")

    def tool(self, command):
        self.sh(f"cd /; setpriv --reuid=postgres --regid=postgres --clear-groups {POSTGRESQL[0]}/{command}")

    def client(self, port, user="postgres"):
        return f"{POSTGRESQL[0]}/psql -XAtq -v ON_ERROR_STOP=1 -h 127.0.0.1 -p {port} postgres {user}"

    def start(self, port, *settings):
        self.sh(f"printf '%s\\n' port={port} {' '.join(settings)} >>/mnt/{port}/postgresql.conf")
        self.tool(f"pg_ctl start -D /mnt/{port} -l /mnt/{port}/log -o '-k /mnt -h 127.0.0.1'")

    def configure(self, setting):
        self.sql(5432, f"alter system {setting}; select pg_reload_conf()")

    def lock(self, query, condition):
        """Returns the ID of the session, once it meets the condition."""
        self.hold(5432, f"begin; {query}")
        return wait_until(lambda: self.sql(5432, f"select pid from pg_stat_activity where {condition}"))

    def authenticate(self, method):
        self.sh(f"sed -i s/peer$/{method}/ /mnt/5432/pg_hba.conf")
        self.tool("pg_ctl restart -D /mnt/5432 -l /mnt/5432/log")

    def test_the_blocker_is_the_head_of_the_chain(self):
        self.follow()
        self.hold(5432, "select pg_advisory_lock(1)")
        self.lock("select pg_advisory_lock(1)", "wait_event = 'advisory'")
        head = self.lock("lock a", "query = 'lock a;' and state = 'idle in transaction'")
        self.lock("lock b; select pg_sleep(1); lock a", "wait_event in ('PgSleep', 'relation')")
        self.hold(5432, f"insert into b values ('{SECRET}')")
        self.expect(5432, f"checked primary; sessions-blocked idle in transaction 2 {head} postgres")

    def test_writers_that_time_out_and_a_database_limit(self):
        self.sql(5432, "create database shop connection limit 1")
        shop = self.client(5432, "app").replace("postgres app", "shop app")
        self.fill(shop, 2)
        head = self.lock("lock a", "query = 'lock a;' and state = 'idle in transaction'")
        self.spawn(f"while :; do {self.client(5432)} -c 'set statement_timeout = 900' -c 'delete from a'; done")
        self.check(5432, f"checked primary; sessions-blocked idle in transaction 1 {head} postgres; database-full shop 1")

    def test_settings_that_stop_writes_and_a_smart_shutdown(self):
        self.follow()
        self.configure("set default_transaction_read_only = on")
        self.expect(5432, "checked primary; read-only default_transaction_read_only")
        self.configure("reset all")
        self.expect(5432, "checked primary")
        self.sql(5432, "create database archive; alter database archive set default_transaction_read_only = on")
        self.expect(5432, "checked primary; read-only default_transaction_read_only")
        self.sql(5432, "create database shop")
        self.configure("set synchronous_standby_names = absent")
        self.sql(5432, "checkpoint")  # commits wait only once the checkpointer has read the setting
        self.expect(5432, "checked primary")
        self.spawn(f"{self.client(5432)} -c 'drop table a'")
        self.expect(5432, "checked primary; sessions-blocked synchronous replication 1")
        self.configure("reset all")
        self.tool("pg_ctl stop --mode=smart -D /mnt/5432")
        self.assertNotRegex(self.log(5432), "ERROR|FATAL|could not")

    def test_clients_and_administrators_get_every_slot(self):
        self.follow()
        self.expect(5432, "checked primary")
        clients = self.fill(self.client(5432, "app"), 13)
        self.expect(5432, "checked primary; connections-full max_connections 16")
        self.fill(self.client(5432), 3)
        self.expect(5432, "partly-checked primary; connections-full max_connections 16")
        self.end(clients)
        self.expect(5432, "checked primary")

    def test_replicas(self):
        for port, delay in ((5433, "0"), (5434, "1h")):
            self.tool(f"pg_basebackup -h 127.0.0.1 -R --no-sync --checkpoint=fast -D /mnt/{port}")
            self.start(port, f"recovery_min_apply_delay={delay}")
        self.follow()
        healthy, follower = "checked replica; upstream 127.0.0.1", "; follower 127.0.0.1"
        self.expect(5433, healthy)
        self.expect(5434, healthy)
        self.sql(5433, "select pg_wal_replay_pause()")
        self.sql(5432, "drop table a")
        self.expect(5433, healthy + r"; lag-seconds \d+; lag-bytes \d+; replication-stopped WAL replay")
        self.expect(5432, "checked primary" + follower * 2)
        self.assertEqual(self.report(5434), healthy)
        receiver = self.sql(5433, "select pid from pg_stat_wal_receiver, pg_wal_replay_resume()")
        self.sh(f"kill -STOP {receiver}")
        self.sql(5432, "drop table b")
        self.expect(5432, rf"checked primary{follower} 0 \d+ \d+{follower}")
        self.sh(f"kill -CONT {receiver}")
        self.tool("pg_ctl stop -D /mnt/5432")
        self.expect(5433, healthy + "; replication-stopped WAL receiver")
        self.tool("pg_ctl promote -D /mnt/5433")
        self.expect(5433, "checked primary")

    def test_a_password_shows_blocked_sessions_and_is_rejected_once(self):
        self.sql(5432, f"alter role postgres password '{SECRET}'")
        self.authenticate("scram-sha-256")
        for _ in range(3):
            self.hold(5432, "select pg_advisory_lock(1)")
        head = self.lock("lock a", "query = 'lock a;' and state = 'idle in transaction'")
        self.hold(5432, "table a")
        self.sh("mkdir -p ~postgres; echo '192.0.2.9:*:*:*:other' >~postgres/.pgpass")
        self.check(5432, "no-credentials unknown", "database-login")
        self.sh("echo '*:*:*:*:wrong' >~postgres/.pgpass")
        for _ in range(2):
            self.check(5432, "login-denied unknown", "database-login")
        self.sh(f"echo '/mnt:5432:*:postgres:{SECRET}' >~postgres/.pgpass")
        self.check(5432, "needs-login unknown")
        self.check(5432, f"checked primary; sessions-blocked idle in transaction 1 {head} postgres", "database-login")
        self.assertEqual(self.log(5432).count("authentication failed"), 1)

    def test_a_refusal_is_tried_again(self):
        self.authenticate("reject")
        self.follow()
        self.expect(5432, "login-denied unknown")
        self.sh("sed -i s/reject$/peer/ /mnt/5432/pg_hba.conf")
        self.tool("pg_ctl reload -D /mnt/5432")
        self.expect(5432, "checked primary")

    def test_its_database_can_be_dropped_and_its_queries_are_logged_once(self):
        self.configure("set log_statement = 'all'")
        self.follow()
        self.expect(5432, "checked primary")
        logged = self.log(5432).count("pg_stat_get_activity")
        self.sql(5432, "create database shop; alter database shop set default_transaction_read_only = on;\n\\connect template1\ndrop database postgres")
        self.expect(5432, "checked primary; read-only default_transaction_read_only")
        self.assertEqual(self.log(5432).count("pg_stat_get_activity"), logged)

    def test_a_refusal_needs_no_password(self):
        self.authenticate("scram-sha-256")
        self.follow()
        self.expect(5432, "needs-login unknown")
        self.fill(self.client(5432), 16)
        self.expect(5432, "partly-checked unknown; connections-full max_connections")
        self.assertNotIn("authentication failed", self.log(5432))


if __name__ == "__main__":
    cli_case.main()
