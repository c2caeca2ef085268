#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the node reader learns from real MariaDB, Galera, MySQL and PostgreSQL servers, in namespaces that end with the test."""

import glob
import os
import re
import shlex
import threading

import cli_case
import reader_case
from cli_case import wait_until

NEWER = os.environ.get("HOLTER_DATABASES")  # see scripts/ensure-databases
MYSQL = f"{NEWER}/mysqld/bin"
POSTGRESQL = [f"{NEWER}/postgres/bin"] if NEWER else [os.path.dirname(path) for path in glob.glob("/usr/lib/postgresql/*/bin/initdb")]
GALERA = "/usr/lib/galera/libgalera_smm.so"
OWN_HOME = "unshare --mount sh -c 'mount -t tmpfs -o mode=700 none /root; exec \"$@\"' -"
SECRET = "Tr0ub4dor"


class Stores(reader_case.Case):
    def follow(self, *words, **environment):
        """Starts a reader, and collects its documents."""
        reader = self.start_reader(*words, **environment)
        documents = self.documents = [""]

        def collect():
            while size := reader.stdout.readline():
                if document := reader.stdout.read(int(size)):
                    documents.append(document.decode().replace("\t", " "))

        def stop():
            reader.stdin.close()
            thread.join()
            reader.stdout.close()
            reader.wait()
            self.assertNotIn(SECRET, "".join(documents))

        thread = threading.Thread(target=collect)
        thread.start()
        self.addCleanup(stop)
        self.stop_reader = stop

    def report(self, port):
        """The lines about a server, joined by semicolons, without their empty last fields."""
        found = re.search(rf"^store \S+ \S+ {port} (.*\n(?:(?:upstream|lag-|condition|follower).*\n)*)", self.documents[-1], re.M)
        return "; ".join(re.sub(r"^condition |( [-0]?)+$", "", line) for line in found[1].splitlines()) if found else ""

    def expect(self, port, pattern):
        wait_until(lambda: re.fullmatch(pattern, self.report(port)), lambda: f"{pattern!r} in {self.documents[-1]}")

    def spawn(self, script):
        """Returns the ID of its process group."""
        return int(self.sh(f"setsid sh -c {shlex.quote(script)} >/dev/null 2>&1 & echo $!"))

    def sql(self, port, query):
        return self.sh(f"printf %s {shlex.quote(query)} | {self.client(port)}").strip()

    def hold(self, port, query):
        """A session that stays open after its query."""
        return self.spawn(f"(echo {shlex.quote(query + ';')}; sleep infinity) | {self.client(port)}")

    def fill(self, client, count):
        """Each client tries until it has a connection."""
        return self.spawn(f"mkfifo /mnt/idle; for n in $(seq {count}); do until {client} <>/mnt/idle; do sleep 0.5; done & done; wait")

    def end(self, group):
        self.sh(f"kill -TERM -{group}")

    def option_file(self, *lines):
        """Writes /root/.my.cnf for the server on port 3306, which must have its OWN_HOME."""
        self.sh(f"cd /proc/$(cat /mnt/3306/pid)/root/root; printf '%s\\n' '[client]' {shlex.join(lines)} >new; mv new .my.cnf")

    def check(self, port, pattern, *words, **environment):
        """Runs a reader only until it reports this."""
        self.follow(*words, **environment)
        self.expect(port, pattern)
        self.stop_reader()

    def log(self, port):
        return self.sh(f"cat /mnt/{port}/log")


class Mariadb(Stores):
    OPTIONS = "--no-defaults --user=mysql --innodb-log-file-size=4M --innodb-buffer-pool-size=16M --innodb-use-native-aio=0 --skip-name-resolve"

    def setUp(self):
        super().setUp()
        self.need("mariadbd", "mariadb-install-db")
        self.sh("mount -t tmpfs -o mode=755 none /etc/default")
        # A starting server deletes the temporary tables of any other in its tmpdir.
        self.sh(f"mariadb-install-db {self.OPTIONS} --datadir=/mnt/seed --tmpdir=/mnt/seed --skip-test-db 2>&1")

    def client(self, port):
        return f"mariadb --no-defaults -NB -S /mnt/{port}/socket"

    def start(self, port, options="", prefix=""):
        self.sh(f"cp -a /mnt/seed /mnt/{port}")
        self.spawn(f"{prefix} mariadbd {self.OPTIONS} --datadir=/mnt/{port} --socket=/mnt/{port}/socket --pid-file=pid --port={port} "
                   f"--tmpdir=/mnt/{port} --server-id={port} --bind-address=127.0.0.1 --binlog-format=ROW {options} 2>/mnt/{port}/log")
        wait_until(lambda: self.sh(f"{self.client(port)} -e 'select 1 from mysql.user' 2>/dev/null || :"), lambda: self.log(port), pause=0.2)

    def start_member(self, port, peer=""):
        if not os.path.exists(GALERA):
            self.skipTest("needs Galera")
        self.start(port, f"--wsrep-on --wsrep-provider={GALERA} --wsrep-cluster-address=gcomm://{peer} --wsrep-node-address=127.0.0.1:{port + 2000} "
                         "--wsrep-sst-receive-address=127.0.0.1:4444 --wsrep-provider-options='gcache.size=4M;gcs.fc_limit=2'")

    def test_a_galera_member(self):
        self.start_member(3306)
        log = self.log(3306)
        self.follow()
        self.expect(3306, "checked member")
        self.sql(3306, "set global read_only = 1, wsrep_desync = 1, wsrep_sync_wait = 15, wsrep_reject_queries = 'ALL'")
        self.expect(3306, "checked member; read-only read_only; rejecting-queries wsrep_reject_queries; donor")
        self.assertNotRegex(self.log(3306)[len(log):], "Aborted|denied")
        self.sql(3306, "set global read_only = 0, wsrep_desync = 0, wsrep_reject_queries = 'NONE'")
        self.expect(3306, "checked member")

    def test_a_donor_counts_the_writes_that_its_lock_blocks(self):
        self.start_member(3306)
        self.sql(3306, "create database d; create table d.t (n serial primary key)")
        lock = self.hold(3306, "flush tables with read lock")
        self.follow()
        self.expect(3306, "checked member; donor")
        for query in "select sleep(600)", *["insert into d.t values ()"] * 3:
            self.hold(3306, query)
        self.expect(3306, r"checked member; donor \S* 3")
        self.end(lock)
        self.expect(3306, "checked member")

    def test_flow_control_and_a_lost_quorum(self):
        self.need("rsync")
        self.start_member(3306)
        self.start_member(3316, "127.0.0.1:5306")
        self.sql(3316, "create database d; create table d.t (n serial primary key)")
        self.follow()
        self.expect(3316, "checked member")
        self.hold(3316, "lock table d.t write")
        self.spawn(f"while echo 'insert into d.t values ();'; do sleep 0.1; done | {self.client(3306)}")
        self.expect(3306, r"checked member; flow-control \S* \d+")
        self.expect(3316, r"checked member; flow-control \S* \d+; throttling")
        self.sh("kill -KILL $(cat /mnt/3316/pid)")
        self.expect(3306, r"checked member; non-primary \S* 1")

    def test_a_replica(self):
        self.start(3306, "--log-bin=bin")
        self.sql(3306, "create user copy; grant replication slave on *.* to copy; create database d; create table d.t (word char(20) primary key)")
        for port, delay in ((3307, 0), (3308, 3600)):
            self.start(port)
            self.sql(port, f"change master to master_host = '127.0.0.1', master_user = 'copy', master_delay = {delay}; start slave")
        self.follow()
        healthy = "checked replica; upstream 127.0.0.1"
        self.expect(3306, "checked primary")
        self.expect(3308, healthy)
        wait_until(lambda: self.sql(3307, "select 1 from information_schema.tables where table_schema = 'd'"))
        lock = self.hold(3307, f"insert into d.t values ('{SECRET}'); lock table d.t read")
        wait_until(lambda: self.sql(3307, "select * from d.t") and self.sql(3307, "show open tables from d where in_use"))
        self.sql(3306, f"insert into d.t values ('{SECRET}')")
        self.expect(3307, healthy + r"; lag-seconds \d+")
        self.end(lock)
        self.expect(3307, healthy + "; replication-stopped SQL thread 1062")
        self.assertEqual(self.report(3308), healthy)
        self.assertIn("\nsocket /mnt/3308/socket\n", self.documents[-1])
        self.sql(3307, "stop slave; reset slave")
        self.sql(3308, "stop slave io_thread")
        self.expect(3307, "checked primary")
        self.expect(3308, healthy + "; replication-stopped I/O thread")

    def test_connections_used_up(self):
        self.start(3306, "--max-connections=10")
        self.sql(3306, "create user app")
        self.follow()
        clients = self.fill(self.client(3306) + " -u app", 10)
        self.expect(3306, "checked primary; connections-full max_connections 10")
        self.fill(self.client(3306), 1)
        self.expect(3306, "partly-checked unknown; connections-full max_connections 10")
        self.end(clients)
        self.expect(3306, "checked primary")

    def test_credentials_take_the_setting_and_are_denied_once(self):
        self.start(3306, "--read-only", OWN_HOME)
        self.sql(3306, f"create user monitor identified by '{SECRET} #'; alter user root@localhost identified by '{SECRET}'")
        self.follow("database-login")
        self.expect(3306, "no-credentials unknown")
        self.sh("echo MYSQL_USERNAME=monitor >/etc/default/clustercheck")
        self.expect(3306, "login-denied unknown")
        self.sh(f"echo \"MYSQL_PASSWORD='{SECRET} #'\" >>/etc/default/clustercheck")
        self.expect(3306, "partly-checked unknown; read-only read_only")
        self.sh(f"printf '[client]\\npassword={SECRET}' >/proc/$(cat /mnt/3306/pid)/root/root/.my.cnf")
        self.expect(3306, "checked primary; read-only read_only")
        self.stop_reader()
        self.follow()
        self.expect(3306, "needs-login unknown")
        self.assertEqual(re.findall(r"Access denied for user '(\w+)", self.log(3306)), ["root", "monitor"])

    def test_the_credentials_of_the_resource_agent(self):
        self.start(3306, prefix=f"OCF_RESKEY_check_user=agent OCF_RESKEY_check_passwd={SECRET} unshare --mount "
                                "sh -c 'mount -t tmpfs none /root; env -i PATH=\"$PATH\" \"$@\"; :' -")
        self.sql(3306, f"grant slave monitor on *.* to agent identified via unix_socket or mysql_native_password using password('{SECRET}');"
                       "alter user root@localhost account lock")
        self.follow("database-login")
        self.expect(3306, "checked primary")

    def test_a_password_goes_only_to_its_server_and_is_rejected_once(self):
        self.start(3306, "--max-password-errors=2 --plugin-load-add=auth_ed25519", OWN_HOME)
        self.sql(3306, f"grant all on *.* to admin identified via ed25519 using password('{SECRET}'); alter user root@localhost identified by 'x'")
        for other in "host=192.0.2.9", "port=3307", "socket=/mnt/other":
            self.option_file("user=admin", "password=wrong", other)
            self.check(3306, "no-credentials unknown", "database-login")
        self.option_file("user=admin", "password=wrong")
        for wait in [self.watch("database-login") for _ in range(3)]:
            wait("3306 login-denied")
        self.option_file("user=admin", f"password={SECRET}", "socket=/mnt/seed/../3306/socket")
        self.check(3306, "checked primary", "database-login")
        self.assertEqual(re.findall(r"Access denied for user '(\w+)", self.log(3306)), ["root", "admin"])
        self.assertNotIn("Aborted", self.log(3306))

    def test_root_stands_in_for_a_login_without_privileges(self):
        self.start(3306, prefix=OWN_HOME)
        self.sql(3306, f"create user monitor identified by '{SECRET}'")
        self.option_file("user=monitor", f"password={SECRET}")
        self.check(3306, "checked primary", "database-login")
        self.assertNotIn("partly-checked", "".join(self.documents))

    def test_the_client_has_no_rights_and_a_neutral_name(self):
        self.start(3306, prefix=OWN_HOME)
        self.sql(3306, f"alter user root@localhost identified by '{SECRET}'")
        self.option_file(f"password={SECRET}")
        spy = self.write("mariadb", '#!/bin/sh\nps -ww -o uid=,comm=,args= $$ >>/mnt/seen\nexec /usr/bin/mariadb "$@"\n')
        self.sh(f"install {spy} /mnt; install -m666 /dev/null /mnt/seen")
        self.check(3306, "checked primary", "database-login", PATH=f"/mnt:{reader_case.ENVIRONMENT['PATH']}")
        seen = self.sh("cat /mnt/seen")
        self.assertEqual(seen.split()[:2], ["65529", "holter-login"])
        self.assertNotRegex(seen, f"mysql|maria|{SECRET}")
        self.assertNotIn("denied", self.log(3306))

    def test_a_container_brings_its_own_client(self):
        self.sh("""mkdir /run/box; cd /run/box; mkdir root tmp
                   for d in bin sbin lib lib64 usr etc dev mnt; do [ ! -d /$d ] || { mkdir $d; mount --rbind /$d $d; }; done""")
        self.start(3306, prefix="chroot /run/box")
        self.sql(3306, f"alter user root@localhost identified by '{SECRET}'")
        self.option_file(f"password={SECRET}")
        self.sh("mount --bind /dev/null /usr/bin/mariadb")
        self.check(3306, "checked primary", "database-login")
        self.sh("for d in bin usr/bin; do mount --bind /dev/null /run/box/$d/mariadb; done")
        self.check(3306, "unsupported unknown", "database-login")


class Mysql(Stores):
    OPTIONS = "--no-defaults --user=mysql --innodb-redo-log-capacity=8M --innodb-use-native-aio=0 --performance-schema=off --skip-name-resolve"
    LOCKOUT = f"alter user root@localhost identified by '{SECRET}' failed_login_attempts 1 password_lock_time 1"

    def setUp(self):
        super().setUp()
        if not NEWER:
            self.skipTest("needs MySQL: .ci/run databases")
        self.sh(f"mount -t tmpfs -o mode=755 none /etc/default; {MYSQL}/mysqld {self.OPTIONS} --datadir=/mnt/seed --initialize-insecure 2>&1")
        self.password = ""

    def client(self, port):
        return f"MYSQL_PWD={self.password} {MYSQL}/mysql --no-defaults -NB -uroot -S /mnt/{port}/socket"

    def start(self, port, options="--plugin-load-add=auth_socket.so"):
        self.sh(f"[ -d /mnt/{port} ] || cp -a /mnt/seed /mnt/{port}; rm -f /mnt/{port}/auto.cnf /mnt/{port}/log; touch /mnt/{port}/log")
        self.spawn(f"{OWN_HOME} {MYSQL}/mysqld {self.OPTIONS} --datadir=/mnt/{port} --socket=/mnt/{port}/socket --pid-file=pid --port={port} "
                   f"--loose-mysqlx=off --tmpdir=/mnt/{port} --server-id={port} --bind-address=127.0.0.1 {options} 2>/mnt/{port}/log")
        wait_until(lambda: "ready for connections" in self.log(port), lambda: self.log(port), pause=0.2)

    def test_a_known_password_causes_no_failed_login(self):
        self.start(3306, "--plugin-load-add=auth_socket.so --require-secure-transport")
        self.sql(3306, self.LOCKOUT)
        self.password = SECRET
        self.option_file(f"password={SECRET}")
        # With MySQL's client and MariaDB's; each with a cold password cache, and a warm one.
        for directory in MYSQL, "/usr/bin":
            self.sql(3306, "flush privileges")
            for _ in range(2):
                self.check(3306, "checked primary", "database-login", PATH=f"{directory}:{reader_case.ENVIRONMENT['PATH']}")
        self.assertEqual(self.sql(3306, "show global status like 'Aborted%'").split()[1::2], ["0", "0"])

    def test_root_is_not_guessed_under_a_lockout_policy(self):
        self.start(3306, "")
        self.sql(3306, self.LOCKOUT)
        self.password = SECRET
        self.check(3306, "needs-login unknown")
        self.sql(3306, "shutdown")
        wait_until(lambda: "Shutdown complete" in self.log(3306))
        self.start(3306)
        self.check(3306, "needs-login unknown")
        self.assertEqual(self.sql(3306, "select 1"), "1")

    def test_a_locked_account_is_tried_again(self):
        self.start(3306, "")
        self.sql(3306, f"create user monitor identified by '{SECRET}' account lock; grant replication client on *.* to monitor")
        self.option_file("user=monitor", f"password={SECRET}")
        self.follow("database-login")
        self.expect(3306, "login-denied unknown")
        self.sql(3306, "alter user monitor account unlock")
        self.expect(3306, "checked primary")

    def test_a_replica_and_a_read_only_primary(self):
        for port in 3306, 3307:
            self.start(port)
            self.sql(port, "set sql_log_bin = 0; alter user root@localhost identified with auth_socket")
        self.sql(3306, "create user copy; grant replication slave on *.* to copy; create database d; create table d.t (n int)")
        self.sql(3307, "change replication source to source_host = '127.0.0.1', source_user = 'copy'; start replica")
        self.follow()
        healthy = "checked replica; upstream 127.0.0.1"
        self.expect(3307, healthy)
        wait_until(lambda: self.sql(3307, "select 1 from information_schema.tables where table_schema = 'd'"))
        lock = self.hold(3307, "lock table d.t read")
        wait_until(lambda: self.sql(3307, "show open tables from d where in_use"))
        self.sql(3306, "insert into d.t values (1); set global super_read_only = 1")
        self.expect(3306, "checked primary; read-only read_only")
        self.expect(3307, healthy + r"; lag-seconds \d+")
        self.end(lock)
        self.sql(3307, "stop replica sql_thread")
        self.expect(3307, healthy + "; replication-stopped SQL thread")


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
