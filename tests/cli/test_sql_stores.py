#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the node reader learns from real MariaDB, Galera and MySQL servers."""

import os
import re

import cli_case
import reader_case
from cli_case import wait_until
from sql_case import NEWER, OWN_HOME, SECRET, Stores

MYSQL = f"{NEWER}/mysqld/bin"
GALERA = "/usr/lib/galera/libgalera_smm.so"


class Mariadb(Stores):
    OPTIONS = "--no-defaults --user=mysql --innodb-log-file-size=4M --innodb-buffer-pool-size=16M --innodb-use-native-aio=0 --skip-name-resolve"

    def setUp(self):
        super().setUp()
        self.need("mariadbd", "mariadb-install-db")
        self.sh("mount -t tmpfs -o mode=755 none /etc/default")
        # A starting server deletes the temporary tables of any other in its tmpdir.
        self.sh(f"mariadb-install-db {self.OPTIONS} --datadir=/mnt/seed --tmpdir=/mnt/seed --skip-test-db 2>&1")

    def client(self, port):
        return f"mariadb --no-defaults --skip-ssl -NB -S /mnt/{port}/socket"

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

    def test_a_lock_counts_once_clients_wait_for_it(self):
        self.start(3306)
        self.sql(3306, "create database d; create table d.t (n int primary key); set global time_zone = '+05:00'")
        for query in "do get_lock('job', 600)", "begin; insert into d.t values (1)":
            self.hold(3306, query)
            self.hold(3306, query)
        self.check(3306, "checked primary; sessions-blocked row lock 1")
        self.sql(3306, "kill " + self.sql(3306, "select id from information_schema.processlist where info like 'insert%'"))
        self.hold(3306, "flush tables with read lock; do sleep(600)")
        wait_until(lambda: "User sleep" in self.sql(3306, "show processlist"))
        self.check(3306, "checked primary")
        self.spawn(f"while :; do {self.client(3306)} -e 'set lock_wait_timeout = 1; insert into d.t values (2)'; done")
        self.check(3306, "checked primary; sessions-blocked backup lock 1")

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
        # Nine clients and the reader are also full. root would then take the tenth slot, and leave the reader the extra one.
        query = "select count(*) from information_schema.processlist where user = 'app'"
        count = f'{self.client(3306)} -e "{query}" 2>/dev/null || :'
        wait_until(lambda: self.sh(count).strip() == "10", pause=0.2)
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

    def test_an_account_that_requires_tls(self):
        self.make_certificate()
        self.start(3306, "--ssl-cert=/mnt/cert --ssl-key=/mnt/key --require-secure-transport --read-only", OWN_HOME)
        self.sql(3306, f"alter user root@localhost identified by '{SECRET}' require ssl")
        self.option_file("ssl", "password=wrong")
        for _ in range(2):
            self.check(3306, "login-denied unknown", "database-login")
        self.assertEqual(self.log(3306).count("using password: YES"), 1)
        self.option_file("ssl", f"password={SECRET}")
        self.check(3306, "checked primary; read-only read_only", "database-login")
        self.assertNotIn("Aborted", self.log(3306))

    def test_a_login_does_without_a_tls_that_fails(self):
        self.make_certificate()
        self.start(3306, "--ssl-cert=/mnt/cert --ssl-key=/mnt/key --tls-version=TLSv1.0", OWN_HOME)
        self.sql(3306, f"alter user root@localhost identified by '{SECRET}'")
        self.option_file(f"password={SECRET}")
        self.check(3306, "checked primary", "database-login")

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
        self.assertEqual(seen.split()[:2], ["65528", "holter-login"])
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

    def test_both_clients_log_in_to_an_account_that_requires_tls(self):
        self.start(3306, "")
        self.sql(3306, f"alter user root@localhost identified by '{SECRET}' require ssl failed_login_attempts 1 password_lock_time 1")
        self.option_file("ssl-mode=REQUIRED", f"password={SECRET}")
        for directory in MYSQL, "/usr/bin":
            self.check(3306, "checked primary", "database-login", PATH=f"{directory}:{reader_case.ENVIRONMENT['PATH']}")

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

    def test_root_is_not_guessed_if_the_policy_is_encrypted(self):
        self.sh(f"""mkdir /mnt/upper /mnt/work; install -d -o mysql /mnt/keys; install -o mysql /dev/null /mnt/keys/ring
                    cd {MYSQL}/..; mount -t overlay -o lowerdir=.,upperdir=/mnt/upper,workdir=/mnt/work none $PWD; cd $PWD
                    echo '{{"components": "file://component_keyring_file"}}' >bin/mysqld.my
                    echo '{{"path": "/mnt/keys/ring", "read_only": false}}' >lib/plugin/component_keyring_file.cnf""")
        self.start(3306)
        self.sql(3306, f"alter tablespace mysql encryption = 'Y'; {self.LOCKOUT}")
        self.password = SECRET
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


if __name__ == "__main__":
    cli_case.main()
