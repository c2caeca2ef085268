#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Which processes belong to the site, and what a host's size changes, with real daemons on a host in namespaces."""

import os
import shlex
import sys

import cli_case
import reader_case
from cli_case import wait_until
from test_daemons import SERVER

PASSWD = "".join(f"{name}:x:{uid}:{uid}::/:/bin/sh\n" for name, uid in (("root", 0), ("daemon", 1), ("www-data", 33), ("redis", 2001), ("haproxy", 2002)))
HAPROXY = "global\n maxconn 9\n stats socket /mnt/{name}.sock mode 666\n {more}\nlisten is_{name}_\n bind :{port}\n server a 127.0.0.1:1\n"

# Runs the survey's script on this host.
SSH = """#!/bin/bash
[[ ${@: -1} = *holter-loader* ]] && exit 80
exec sh -c "${@: -1}"
"""

# Listens only after it has its clients.
BUSY = """import os, resource, signal, socket
resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
with socket.create_server(("127.0.0.1", 0)) as first:
    held = [(socket.create_connection(first.getsockname()), first.accept()) for _ in range(1200)]
    last = socket.create_server(("0.0.0.0", 80))
if os.fork() == 0:
    os.closerange(0, 3)
    signal.pause()
"""


def user(uid):
    return f"setpriv --reuid={uid} --regid={uid} --clear-groups"


class Site(reader_case.Case):
    def setUp(self):
        super().setUp()
        self.sh(f"""chmod 1777 /mnt; cd /mnt; install -m 644 {self.write('passwd', PASSWD)} {self.write('server', SERVER)} .
                    mount --bind passwd /etc/passwd; mount -t tmpfs none /sys/fs/cgroup
                    [ ! -d /etc/haproxy ] || mount -t tmpfs none /etc/haproxy; mkdir bin""")
        self.path = f"/mnt/bin:{reader_case.ENVIRONMENT['PATH']}"

    def start(self, command, port, group=None, older=""):
        """A control group is simulated, since a real one would outlast the test. `older` is a process that is in it too."""
        pid = int(self.sh(f"cd /mnt; {command} >/dev/null 2>&1 & echo $!"))
        wait_until(lambda: self.sh(f"ss -Hltn sport = {port}"), command)
        if group:
            self.sh(f"""mkdir -p /sys/fs/cgroup{group}; cd /sys/fs/cgroup{group}; printf '%s\n' {older} {pid} >cgroup.procs
                        echo 0::{group} >cgroup; printf 4294967295 >loginuid; for f in cgroup loginuid; do mount --bind $f /proc/{pid}/$f; done""")
        return pid

    def start_haproxy(self, name, port, prefix="", more="", *place):
        self.need("haproxy")
        self.sh(f"install -m 644 {self.write('cfg', HAPROXY.format(name=name, port=port, more=more))} /mnt/{name}.cfg")
        self.start(f"{prefix} haproxy -db -f /mnt/{name}.cfg", port, *place)

    def holter(self, *words, prefix=""):
        argv = cli_case.holter_argv(*words, "--pacemaker=off", "--corosync=off")
        return self.sh(f"HOME=/mnt PATH={self.path} {prefix} {shlex.join(argv)} || :")

    def test_discovery_and_the_survey_find_the_same_haproxies(self):
        ours = {"root": (),
                "dropped": ("", "uid 65534"),
                "account": (user(2002),),
                "container": (f"unshare --pid --fork {user(42454)}",),
                "unit": (user(3000), "", "/system.slice/edge.service"),
                "agent": (user(3000), "", "/system.slice/pacemaker.service", 1),
                "su": (user(3000), "", "/user.slice/user-3000.slice/session-c4.scope", 1)}
        others = {"person": (user(3000),),
                  "service": (user(1),),
                  "script": (user(33), "", "/system.slice/pacemaker.service", 1),
                  "cron": (user(3000), "", "/system.slice/cron.service", 1),
                  "manager": (user(3000), "", "/user.slice/user-3000.slice/user@3000.service/docker-a/haproxy.service")}
        for port, (name, how) in enumerate({**others, **ours}.items(), 8000):
            self.start_haproxy(name, port, *how)
        self.sh(f"install {self.write('ssh', SSH)} /mnt/bin")
        for route in [], ["--host=lb1"]:
            snapshot = self.holter("snapshot", "--format=json", cli_case.LONG_TIMEOUT, *route)
            self.assertEqual({name for name in {**ours, **others} if f"is_{name}_" in snapshot}, set(ours), route)

    def test_a_user_sees_their_own_haproxy(self):
        if self.sh(f"{user(3000)} test -x {os.path.abspath(cli_case.HOLTER)} || echo hidden"):
            self.skipTest("the build is private")
        self.start_haproxy("mine", 8000, user(3000))
        self.start_haproxy("theirs", 8001, user(3001))
        snapshot = self.holter("snapshot", "--format=json", cli_case.LONG_TIMEOUT, prefix=user(3000))
        self.assertEqual(("is_mine_" in snapshot, "is_theirs_" in snapshot), (True, False))

    def test_only_the_sites_databases_are_queried(self):
        self.need("redis-server")
        self.sh("""cd /mnt; r=$(command -v redis-server); for d in 0 1 2001; do install -D -o $d $r $d/redis-server; done
                   mkdir link; install $r link/other; ln -s other link/redis-server""")
        ours = [(1, "redis-server"), (1, "0/redis-server"), (2001, "2001/redis-server"), (3000, "redis-server", "/system.slice/sessions.service"),
                (42460, "redis-server", "/machine.slice/libpod-a.scope", 1)]
        others = [(3000, "redis-server"), (33, "redis-server"), (1, "1/redis-server"), (1, "link/redis-server")]
        for port, (uid, program, *place) in enumerate(ours + others, 7000):
            self.start(f"{user(uid)} {program} --port {port}", port, *place)
        self.sh("rm /mnt/0/redis-server")  # as in an upgrade
        ports = [int(line.split()[3]) for line in self.watch()().splitlines() if line.startswith("store ")]
        self.assertEqual(ports, list(range(7000, 7000 + len(ours))))

    def test_a_foreign_listener_names_no_resource_daemon_or_file(self):
        self.sh("cd /mnt; touch root.conf; ln -s /usr/bin/python3 keepalived")
        for uid in 33, 3000:
            self.sh(f"cd /mnt; OCF_RESOURCE_INSTANCE=web {user(uid)} ./keepalived -S server at=0.0.0.0:{8000 + uid} -f /mnt/root.conf")
        self.assertNotRegex(self.watch()("socket * 11000"), "\nresource |\ndaemon keepalived|root.conf")

    def test_a_busy_host_has_its_owners_and_detached_replicas(self):
        self.need("redis-server", "redis-cli")
        self.sh(f"OCF_RESOURCE_INSTANCE=busy {sys.executable} {self.write('busy', BUSY)}")
        self.start("redis-server", 6379)
        self.start("OCF_RESOURCE_INSTANCE=redis redis-server --port 6380 --replicaof 127.0.0.1 6379 --set-proc-title no", 6380)
        wait_until(lambda: self.sh("ss -Htn state established dport = 6379"), "the replica")
        wait = self.watch()
        self.assertNotIn("no-upstream", wait("\nresource busy\n"))
        self.sh("redis-cli -p 6380 replicaof 127.0.0.1 1")
        wait("no-upstream")

    def test_too_many_listeners_are_not_checked(self):
        self.start_haproxy("root", 8000)
        self.sh(f"OCF_RESOURCE_INSTANCE=many {sys.executable} -S /mnt/server $(seq -f at=0.0.0.0:%g 200)")
        self.assertIn("not checked: too many listeners", self.holter("check", cli_case.LONG_TIMEOUT))

    def test_too_many_databases_are_not_checked(self):
        self.need("redis-server")
        self.start_haproxy("root", 8000)
        self.sh("cd /mnt; for port in $(seq 7001 7032); do redis-server --port $port --bind 127.0.0.1 >/dev/null & done")
        wait_until(lambda: self.sh("ss -Hltn").count("127.0.0.1:70") == 32, "32 servers")
        self.assertRegex(self.holter("check", cli_case.LONG_TIMEOUT), "^CLUSTER OK(?!.*too many)")
        self.start("redis-server", 6379)
        self.assertRegex(self.holter("check", cli_case.LONG_TIMEOUT), r"some databases on \S+ not checked: too many servers")

    def test_a_busy_host_names_what_it_skips(self):
        self.start_haproxy("root", 8000)
        self.sh(f"OCF_RESOURCE_INSTANCE=busy {sys.executable} {self.write('busy', BUSY)}")
        wait = self.watch()
        self.assertIn("\nunsampled-calls\n", wait())
        self.assertRegex(self.holter("check", cli_case.LONG_TIMEOUT), r"^CLUSTER OK.*open files on \S+ not checked.*dependencies on \S+ not checked")
        wait_until(lambda: "unsampled-calls" not in wait(), "the first sample")

    def test_a_slow_search_is_not_checked_unless_the_timeout_allows_it(self):
        self.start_haproxy("root", 8000)
        slow = self.write("ss", '#!/bin/sh\n[ "$1" != -ltneH ] || sleep 3.2\nPATH=${PATH#*:} exec ss "$@"\n')
        self.sh(f"install {slow} /mnt/bin")
        hasty = self.start_reader(PATH=self.path)
        self.assertRegex(self.holter("check", "--timeout=60"), "^CLUSTER OK(?!.*timed out)")
        self.assertIn(b"\nsearch-late\n", hasty.communicate()[0])

    def test_the_reader_keeps_no_mount_busy(self):
        pid = self.sh(f"""mkdir /mnt/data; mount -t tmpfs none /mnt/data; cd /mnt/data; touch a.conf
                          {sys.executable} -S /mnt/server at=0.0.0.0:80 a=/mnt/data/a a.conf""")
        self.watch()("log /mnt/data/a.log")
        # A suspended reader could not release anything.
        readers = self.sh("for p in /proc/[0-9]*; do case $(readlink $p/exe) in */holter-*) echo ${p##*/};; esac; done").replace("\n", " ")
        self.addCleanup(self.sh, f"kill -CONT {readers}")
        self.sh(f"kill -STOP {readers}; kill -9 {pid}")
        wait_until(lambda: self.sh("! umount /mnt/data 2>/dev/null || echo free"), "the mount")


if __name__ == "__main__":
    cli_case.main()
