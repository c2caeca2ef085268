#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The daemons in a host's network document, with real processes in namespaces that end with the test."""

import glob
import os
import sys
import unittest

import cli_case
import reader_case
from reader_case import ENVIRONMENT

POSTGRESQL = [os.path.dirname(path) for path in glob.glob("/usr/lib/postgresql/*/bin/initdb")]

# Detaches once it is listening, and prints its process ID.
SERVER = """import os, signal, socket, sys
kept = []
for kind, _, value in (word.partition("=") for word in sys.argv[1:]):
    host, _, port = value.rpartition(":")
    if kind in ("at", "dual"):
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        kept.append(socket.create_server((host, int(port)), family=family, reuse_port=True, dualstack_ipv6=kind == "dual"))
    elif kind == "device":
        kept[-1].setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, value.encode())
    elif kind == "to":
        kept.append(socket.create_connection((host, int(port))))
    elif kind in ("a", "w"):
        kept.append(open(value + ".log", kind))
if pid := os.fork():
    sys.exit(print(pid))
os.closerange(0, 3)
signal.pause()
"""

KEEPALIVED = "vrrp_instance shop {\ninterface eth0\nvirtual_router_id 7\nvirtual_ipaddress {\n192.0.2.100\n}\n}\n"


def daemon_with(line, document):
    """The lines of the only daemon that has this one."""
    (found,) = [lines for part in document.split("\nstore ")[0].split("\ndaemon ")[1:] if line in (lines := part.splitlines())]
    return [line for line in found if line != "end"]


class Daemons(reader_case.Case):
    def setUp(self):
        super().setUp()
        self.server = f"{sys.executable} -S {self.write('server', SERVER)}"

    def test_each_socket_and_connection_leads_to_its_resource(self):
        self.sh(f"""OCF_RESOURCE_INSTANCE=a:1 {self.server} at=0.0.0.0:80 at=:::81 dual=:::82 at=::1:83 at=127.0.0.1:84 at=0.0.0.0:85 device=lo
                    for twice in 1 2; do OCF_RESOURCE_INSTANCE=b {self.server} at=0.0.0.0:80; done
                    OCF_RESOURCE_INSTANCE=c {self.server} at=127.0.0.2:84 to=127.0.0.1:82""")
        document = self.watch()("\ncall ")
        self.assertEqual(daemon_with("resource a", document),
                         ["server running", "clustered", "resource a", "socket * 80 ipv4", "socket * 81 ipv6", "socket * 82 any",
                          "socket ::1 83 any", "socket 127.0.0.1 84 any", "socket * 85 ipv4"])
        self.assertEqual(daemon_with("resource b", document)[3:], ["socket * 80 ipv4"])
        self.assertEqual(daemon_with("resource c", document)[3:], ["socket 127.0.0.2 84 any"])
        self.assertEqual([line.split()[1:5] for line in document.splitlines() if line.startswith("call ")], [["127.0.0.2", "84", "127.0.0.1", "82"]])

    def test_one_listing_has_the_published_ports_and_the_stopped_containers(self):
        podman = self.write("podman", """#!/bin/sh
[ $1 = ps ] || exit
echo "$$|web-$$|Up 2 hours|0.0.0.0:80->80/tcp"
echo "0|old-$$|Exited (1) 2 days ago|0.0.0.0:81->80/tcp"
""")
        self.sh(f"mkdir /run/libpod; install {podman} /mnt")
        document = self.watch(PATH=f"/mnt:{ENVIRONMENT['PATH']}")()
        self.assertRegex(document, r"(?s)container old-(\d+)\b.*container web-\1\b")
        self.assertEqual([line for line in document.splitlines() if line.startswith("socket ")], ["socket * 80 ipv4"])

    def test_files_have_the_hosts_paths_and_other_arguments_stay_secret(self):
        self.sh(f"""mkdir /run/app; touch /run/app/a.ini
                    TOKEN=sesame unshare -m sh -ec 'mount --bind /run/app /mnt
                        {self.server} at=0.0.0.0:80 --config-file=/mnt/a.ini -c sesame --password=/sesame.conf a=/mnt/app w=/mnt/000042'""")
        document = self.watch()()
        self.assertEqual(daemon_with("server running", document)[1:], ["config /run/app/a.ini", "log /run/app/app.log", "socket * 80 ipv4"])
        self.assertNotIn("sesame", document)

    def test_a_full_file_system_is_reported_for_its_writers_by_the_hosts_name(self):
        self.sh(f"""mkdir /run/disk; mount -t tmpfs -o size=1m,nr_inodes=8 none /run/disk; touch /run/disk/read
                    OCF_RESOURCE_INSTANCE=data unshare -m sh -ec 'mount --bind /run/disk /mnt; {self.server} at=0.0.0.0:80 a=/mnt/a w=/mnt/b'
                    OCF_RESOURCE_INSTANCE=log {self.server} at=0.0.0.0:81 a=/run/disk/c
                    OCF_RESOURCE_INSTANCE=other {self.server} at=0.0.0.0:82 w=/mnt/d 7</run/disk/read""")
        wait = self.watch()
        self.assertNotIn("unwritable", wait())
        self.sh("head -c 1m /dev/zero >/run/disk/big")
        document = wait("unwritable")
        self.assertIn("unwritable /run/disk full 0", daemon_with("resource data", document))
        self.assertIn("unwritable /run/disk full 1", daemon_with("resource log", document))
        self.assertEqual(document.count("unwritable"), 2)
        self.sh("cd /run/disk; : >big; touch e f")
        self.assertEqual(self.watch()("unwritable /run/disk no-inodes 0").count("unwritable"), 1)

    def test_pid_files_are_found_in_run_and_by_the_cib_unless_they_are_stale(self):
        self.sh(f"""mkdir -p /run/a /var/lib/pacemaker/cib
                    echo '<nvpair id="x" name="pidfile" value="/mnt/b"/>' >/var/lib/pacemaker/cib/cib.xml
                    {self.server} at=0.0.0.0:80 | tee /run/old.pid >/run/a/a.pid; touch -d yesterday /run/old.pid
                    {self.server} at=0.0.0.0:81 >/mnt/b; ln -s /mnt/b /run/link.pid""")
        document = self.watch()()
        self.assertEqual(daemon_with("socket * 80 ipv4", document)[1:-1], ["pid-file /run/a/a.pid"])
        self.assertEqual(daemon_with("socket * 81 ipv4", document)[1:-1], ["pid-file /mnt/b"])

    @unittest.skipUnless(os.access("/dev/fuse", os.W_OK), "needs FUSE")
    def test_a_hung_mount_does_not_block_the_document(self):
        self.sh(f"""mkdir -p /mnt/nas /var/lib/pacemaker/cib; ln -s ../mnt/./nas /run/near; ln -s /run/near /run/far; ln -s loop /run/loop
                    echo '<nvpair id="x" name="pidfile" value="/mnt/nas/pid"/>' >/var/lib/pacemaker/cib/cib.xml
                    cd /mnt/nas; {self.server} at=0.0.0.0:80 -f /run/far/a.conf -f /run/loop -c sesame a=app >/run/a.pid; cd /
                    exec 3<>/dev/fuse; mount -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 unanswered /mnt/nas
                    sleep infinity >/dev/null &""")
        document = self.watch("daemon=keepalived,,,/mnt/nas/k.conf")()
        self.assertEqual(set(daemon_with("server running", document)[1:-1]),
                         {"pid-file /run/a.pid", "directory /mnt/nas", "config /run/far/a.conf", "log /mnt/nas/app.log"})

    @unittest.skipUnless(POSTGRESQL, "PostgreSQL is not installed")
    def test_postgresql_is_known_by_its_data_directory(self):
        self.sh(f"""install -d -o postgres /mnt/db
                    setpriv --reuid=postgres sh -ec 'cd {POSTGRESQL[0]}; ./initdb -N -A trust /mnt/db
                        ./pg_ctl -D /mnt/db -o "-k /mnt/db -h 127.0.0.1" -l /mnt/db/a.log start'""")
        self.assertEqual(daemon_with("postgres running", self.watch()())[1:],
                         ["pid-file /mnt/db/postmaster.pid", "directory /mnt/db", "log /mnt/db/a.log", "socket 127.0.0.1 5432 any"])

    def test_each_haproxy_is_a_daemon_and_is_expected_until_its_file_is_removed(self):
        self.need("haproxy")
        for port, mode in (80, "-W"), (81, ""):
            self.sh(f"""printf 'global\\nchroot /var/lib\\nmaxconn 9\\nlisten a\\nbind :{port}\\n' >/mnt/{port}.cfg
                        haproxy -q -D {mode} -f /mnt/{port}.cfg -p /run/{port}.pid""")
        wait = self.watch()
        document = wait("pid-file /run/80.pid")
        for port in 80, 81:
            self.assertLessEqual({"haproxy running", f"config /mnt/{port}.cfg"}, set(daemon_with(f"socket * {port} ipv4", document)))
        self.sh("kill $(cat /run/81.pid)")
        self.assertEqual(daemon_with("config /mnt/81.cfg", wait("haproxy stopped"))[:2], ["haproxy stopped", "setup remains"])
        self.sh("rm /mnt/81.cfg")
        self.assertIn("config /mnt/81.cfg", daemon_with("setup removed", wait("setup removed")))

    def test_a_dead_keepalived_keeps_its_vips(self):
        self.need("keepalived")
        self.sh(f"ip link add eth0 type veth; cp {self.write('conf', KEEPALIVED)} /mnt/pod.conf; keepalived -P -f /mnt/pod.conf")
        wait = self.watch()
        wait("pid-file /run/keepalived.pid")
        self.sh("kill $(cat /run/keepalived.pid)")
        for document in wait("keepalived stopped"), self.watch("daemon=keepalived,,,/mnt/pod.conf")():
            self.assertLessEqual({"vip 192.0.2.100", "expects-keepalived", "setup remains"}, set(document.splitlines()))

    def test_a_roles_own_listener_reveals_no_private_file(self):
        self.sh(f"""cd /mnt; mkdir -m 700 private; touch public private/a private/a.conf; ln -s private/absent link
                    setpriv --ruid=1 {self.server} at=0.0.0.0:80 -f public -f absent -f link -f private/a private/a.conf private/absent.conf""")
        self.assertEqual([line for line in self.watch(SUDO_UID="1")().splitlines() if line.startswith("config ")],
                         [f"config /mnt/{name}" for name in ("public", "link", "private/a.conf", "private/absent.conf")])

    def test_a_sudo_role_can_recall_only_roots_public_files(self):
        conf = self.write("conf", KEEPALIVED)
        self.sh(f"""cd /mnt; mkdir -m 700 private; ln -s private link
                    for f in a.conf a.txt private/a.conf; do install -m 600 {conf} $f; done; install -o 1 {conf} user.conf""")
        for name, is_tested, is_parsed in (("a.conf", True, True), ("a.txt", True, False), ("user.conf", True, False),
                                           ("private/a.conf", False, False), ("link/a.conf", False, False)):
            document = self.watch(f"daemon=keepalived,,,/mnt/{name}", "daemon=cut", "daemon=,--all,,", SUDO_UID="1")()
            self.assertEqual(("\nsetup " in document, "\nvip " in document, document.count("\ndaemon ")), (is_tested, is_parsed, 1), name)


if __name__ == "__main__":
    cli_case.main()
