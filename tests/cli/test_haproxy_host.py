#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the host of a real HAProxy shows: its processes, files and unit, and the databases beside it."""

import contextlib
import glob
import http.client
import json
import os
import re
import shlex
import shutil
import subprocess
import unittest

import overlap
from cli_case import DEADLINE, HOLTER, LONG_TIMEOUT, holter_argv, wait_until
from pair_case import HAPROXY, PATH, VIP, WANTS, Pair
from review_cases import FAKE_HAPROXY

POSTGRESQL = [os.path.dirname(path) for path in glob.glob("/usr/lib/postgresql/*/bin/initdb")]

# `systemctl show` of the package's unit, which is unused, and of the site's own.
UNITS = """Result=success
ExecStart={ path=/usr/sbin/haproxy ; argv[]=/usr/sbin/haproxy -Ws -f /etc/haproxy/haproxy.cfg ; ignore_errors=no }
Id=haproxy.service
StateChangeTimestampMonotonic=0

Result=exit-code
ExecStart={ path=/usr/sbin/haproxy ; argv[]=/usr/sbin/haproxy -Ws -f ${CONFIG} $MORE ; ignore_errors=no }
Environment=CONFIG=/etc/haproxy/haproxy.cfg "MORE=-f /nowhere"
EnvironmentFiles=/run/options (ignore_errors=yes)
Id=edge.service
StateChangeTimestampMonotonic=5000000
"""


class Host(Pair):
    def await_haproxy_age(self, name, seconds):
        """holter takes an edit right after HAProxy's start for a part of that start."""
        self.await_success(name, f"test $(ps -C haproxy -o etimes= | sort -n | head -n 1) -ge {seconds}")

    def test_root_checks_only_a_haproxy_cfg_that_no_other_user_can_change(self):
        self.on("lb1", "echo nonsense >>/etc/haproxy/haproxy.cfg")
        for owner, mode, checked in ((0, 644, True), (1, 644, False), (0, 666, False)):
            self.on("lb1", f"chown {owner} /etc/haproxy/haproxy.cfg; chmod {mode} /etc/haproxy/haproxy.cfg")
            report = self.report("lb1")
            self.assertIn("proxy\tshop", report)
            self.assertEqual("nonsense" in report, checked, report)

    def test_a_draft_runs_no_lua_and_is_not_checked(self):
        script = self.write("draft.lua", 'io.open("/run/ran", "w"):close()')
        self.await_haproxy_age("lb1", 1)
        self.on("lb1", f"sed -i '1a lua-load {script}' /etc/haproxy/haproxy.cfg")
        self.assertRegex(self.check_on("lb1"), "OK: .*haproxy.cfg not checked")
        self.on("lb1", "test ! -e /run/ran")

    def test_a_draft_with_tls_users_and_host_names_is_checked(self):
        draft = self.write("draft", "global\n user nobody\n master-worker\nbackend b\n server a localhost:1 ssl verify none\n")
        self.on("lb1", f"cat {draft} >>/etc/haproxy/haproxy.cfg")
        self.stop_haproxy("lb1")
        report = self.report("lb1")
        self.assertIn("stopped\t/etc/haproxy/haproxy.cfg\t\n", report)
        self.assertNotIn("conf-unchecked", report)

    def test_a_stopped_haproxys_error_survives_default_path_or_is_not_checked(self):
        self.stop_haproxy("lb1")
        draft = self.write("draft", "backend b\n acl near src -f near.lst\n nonsense\n")
        self.on("lb1", f"cd /etc/haproxy; chmod 755 .; touch near.lst; sed -i '1a default-path config' haproxy.cfg; cat {draft} >>haproxy.cfg")
        self.assertRegex(self.report("lb1"), r"/etc/haproxy/haproxy.cfg:\d+.*nonsense")
        self.on("lb1", "touch /etc/haproxy/unused.cfg")
        self.assertIn("haproxy.cfg on lb1 not checked", self.holter("check"))

    def test_idle_container_engines_are_not_queried(self):
        for engine in ("docker", "podman"):
            os.chmod(self.write(engine, '#!/bin/sh\necho "$0 $*" >>/run/calls\n'), 0o755)
        self.assertEqual(self.on("lb1", "touch /run/calls; echo 1 >/run/docker.pid; holter-service-ask '192.0.2.1:1 proxy=shop'"
                                        " '192.0.2.1:2 container=a engine=docker' '192.0.2.1:3 container=a engine=podman' >/dev/null; cat /run/calls"), "")

    def test_a_pipe_that_a_process_names_is_not_opened(self):
        # With a plain -c, holter would skip the process as a validation.
        self.on("lb1", "mkfifo /run/pipe; ln -s /bin/sh /run/haproxy; /run/haproxy -ec 'echo kept >/run/pipe; :' -f /run/pipe >/dev/null 2>&1 &")
        self.on("lb1", f"{HOLTER} check {LONG_TIMEOUT} --pacemaker=off --corosync=off", check=False)
        self.assertIn("CLUSTER", subprocess.run(holter_argv("check", "--host=lb1"), env=self.env, capture_output=True,
                                                text=True, timeout=DEADLINE, check=False).stdout)
        self.assertEqual(self.on("lb1", f"timeout {DEADLINE} cat /run/pipe", check=False), "kept\n")

    @unittest.skipUnless(shutil.which("mariadbd", path=PATH), "MariaDB is not installed")
    def test_a_probe_does_not_lock_out_the_clients_of_mariadb(self):
        server = "--no-defaults --user=mysql --datadir=/run/db --tmpdir=/run/db --innodb-log-file-size=4M --innodb-buffer-pool-size=16M"
        hosts = self.write("hosts", "192.0.2.1 lb1\n")
        conf = self.write("holter.conf", 'cluster shop { pacemaker = off corosync = off probe = {"db=tcp://192.0.2.1:3307"} }\n')
        self.on("lb1", f"install -m 644 {hosts} /run/hosts; mount --bind /run/hosts /etc/hosts; install -d -o mysql /run/db;"
                       f"mariadb-install-db {server} --skip-test-db 2>&1;"
                       f"mariadbd {server} --socket=/run/db/sock --port=3307 --max-connect-errors=2 >/run/log 2>&1 &")
        self.await_log("lb1", "ready for connections")
        self.on("lb1", "mariadb --no-defaults -S /run/db/sock -e \"create user app; install soname 'auth_ed25519'\"")
        for account in ("other", "holter_probe identified via ed25519 using password('x')", "holter_probe"):
            self.on("lb1", f'mariadb --no-defaults -S /run/db/sock -e "create or replace user {account}"')
            for _ in range(3):
                self.assertIn("OK: ", self.on("lb1", f"{HOLTER} check {LONG_TIMEOUT} --config={conf}", check=False))
            self.assertEqual(self.on("lb1", "mariadb --no-defaults -h192.0.2.1 -P3307 -uapp -Ne 'select 1' 2>&1", check=False), "1\n")

    def test_a_haproxy_in_a_container_is_found(self):
        conf = self.write("conf", HAPROXY.format(folder="/run", name="inside", vip=VIP).replace(":80", ":81").replace("shop", "boxed"))
        self.on("lb1", "unshare --mount sh -ec 'mount -t tmpfs none /run;"
                       f"cp {conf} /run/haproxy.cfg; haproxy -D -f /run/haproxy.cfg'; test ! -e /run/inside.sock")
        shown = self.on("lb1", f"{HOLTER} snapshot {LONG_TIMEOUT} --pacemaker=off --corosync=off --format=json", check=False)
        cluster = json.loads(shown)["clusters"][0]
        self.assertIn("boxed", [hop["name"] for hop in cluster["path"] if hop["kind"] == "service"])
        self.assertIn("127.0.0.1:8180", str([row for row in cluster["proxies"] if row["type"] == "server"]))  # which "show stat" omits at level user

    def erase_haproxy(self, name):
        """Leaves only its file, as after a reboot."""
        self.stop_haproxy(name)
        self.on(name, f"rm /run/haproxy.pid {self.folder.name}/{name}.sock")

    def test_an_unused_haproxy_is_no_fault_but_a_dead_one_is(self):
        self.erase_haproxy("lb2")
        self.assertIn("CLUSTER OK", self.discover("--host=lb1,lb2"))
        self.assertRegex(self.holter("check"), "(WARNING|CRITICAL): .*lb2")  # its socket is named
        for trace in "/run/haproxy.pid", f"{self.folder.name}/lb2.sock":
            self.on("lb2", f"touch {trace}")
            self.assertRegex(self.discover("--host=lb1,lb2"), "(WARNING|CRITICAL): .*lb2")
            self.on("lb2", f"rm {trace}")
        self.imitate_systemd("lb2")
        self.on("lb2", f"touch {WANTS}/haproxy.service")
        self.assertRegex(self.discover("--host=lb1,lb2"), "(WARNING|CRITICAL): .*lb2")

    def test_beside_an_haproxy_with_another_file_the_default_one_needs_a_sign_of_use(self):
        def check(pattern):
            self.assertRegex(self.discover("--host=lb1"), pattern)
            self.assertRegex(self.on("lb1", shlex.join(holter_argv("check", "--pacemaker=off", "--corosync=off", "--haproxy=auto")), check=False), pattern)

        self.erase_haproxy("lb1")
        self.imitate_systemd("lb1")
        self.on("lb1", "sed 's/lb1.sock/other.sock/' /etc/haproxy/haproxy.cfg >/run/other.cfg; haproxy -D -f /run/other.cfg -p /run/other.pid")
        self.assertNotIn("lb1.sock", self.on("lb1", shlex.join(holter_argv("status", "--pacemaker=off", "--corosync=off", "--haproxy=auto")), check=False))
        check("CLUSTER OK")
        for trace in f"{self.folder.name}/lb1.sock", f"{WANTS}/haproxy.service":
            self.on("lb1", f"touch {trace}")
            check("WARNING|CRITICAL")
            self.on("lb1", f"rm {trace}")

    def test_a_sites_own_haproxy_cfg_is_unused_only_if_nothing_starts_or_needs_it(self):
        self.erase_haproxy("lb2")
        self.on("lb2", "sed -i 's/listen shop/listen old/; s/frontend web/frontend gone/; s/web 127.0.0.1/web 192.0.2.9/' /etc/haproxy/haproxy.cfg")
        self.assertRegex(self.discover("--host=lb1,lb2"), "(WARNING|CRITICAL): .*lb2")
        self.imitate_systemd("lb2")
        self.assertIn("CLUSTER OK", self.discover("--host=lb1,lb2"))
        self.on("lb2", "sed -i 's/listen old/listen shop/' /etc/haproxy/haproxy.cfg")
        self.assertRegex(self.discover("--host=lb1,lb2"), "(WARNING|CRITICAL): .*lb2")

    @unittest.skipUnless(shutil.which("crm_mon", path="/usr/sbin") and os.path.isdir("/etc/corosync"), "Pacemaker is not installed")
    def test_beside_haproxy_an_unused_pacemaker_is_no_fault(self):
        def check(pattern):
            self.assertRegex(self.discover("--host=lb1"), pattern)
            self.assertRegex(self.on("lb1", shlex.join(holter_argv("check")), check=False), pattern)

        self.on("lb1", "mount -t tmpfs none /etc/corosync")
        check("CLUSTER OK")
        self.on("lb1", "echo 'ring0_addr: 127.0.0.1' >/etc/corosync/corosync.conf")
        check("CLUSTER OK")
        self.on("lb1", "echo 99999 >/run/corosync.pid")
        check("CRITICAL: .*(corosync|Pacemaker)")
        self.on("lb1", "rm /run/corosync.pid; echo 'ring0_addr: 192.0.2.1' >/etc/corosync/corosync.conf")
        check("CRITICAL: .*(corosync|Pacemaker)")

    def test_a_stopped_haproxy_is_checked_with_the_files_of_its_unit(self):
        self.on("lb1", "cd /etc/haproxy; echo ' default_backend api' >>haproxy.cfg; mkdir more; echo 'backend api' >more/api.cfg;"
                       "echo 'MORE=\"-f /etc/haproxy/more\"' >/run/options")
        self.stop_haproxy("lb1")
        report = self.report("lb1")
        self.assertIn("\tstopped\t", report)
        self.assertNotIn("default_backend", report)
        self.stand_in("systemctl", f"cat {self.write('shown', UNITS)}")
        self.stand_in("journalctl", "echo '[ALERT]    (7) : backend a has no server available!';"
                                    "echo '[ALERT]    (6) : Current worker (7) exited with code 143 (Terminated)'; echo '[ALERT]    (8) : Cannot fork.'")
        report = self.report("lb1")
        self.assertIn("haproxy-unit\tedge\tCannot fork.\n", report)
        self.assertNotIn("conf-unchecked", report)
        self.assertIn("systemctl restart -- edge.service", self.holter("do", "haproxy-restart", "lb1", "--preview"))
        self.on("lb1", "echo ' nonsense' >>/etc/haproxy/more/api.cfg")
        self.assertIn("more/api.cfg:2", self.report("lb1"))
        self.write("shown", UNITS + "User=haproxy\n")
        self.assertIn("conf-unchecked", self.report("lb1"))

    @unittest.skipUnless(POSTGRESQL and shutil.which("openssl"), "PostgreSQL or openssl is not installed")
    def test_a_probe_uses_tls_if_postgresql_demands_it(self):
        self.on("lb1", f"""install -d -o postgres /run/db; cd /run/db; setpriv --reuid=postgres sh -ec '
            {POSTGRESQL[0]}/initdb --no-sync --no-locale --auth=trust .; echo hostssl all postgres all trust >pg_hba.conf
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lb1 -keyout server.key -out server.crt 2>&1
            {POSTGRESQL[0]}/pg_ctl start -D . -l log -o "--ssl=on -k /run/db -h 127.0.0.1"'""")
        self.addCleanup(self.on, "lb1", f"cd /run/db; setpriv --reuid=postgres {POSTGRESQL[0]}/pg_ctl stop -D .")
        for user, wanted in ("postgres", "OK: "), ("other", "CRITICAL: .*pg_hba.conf"):
            conf = self.write("holter.conf", f'cluster shop {{ pacemaker = off corosync = off probe = {{"db=postgresql://{user}@127.0.0.1"}} }}\n')
            self.assertRegex(self.on("lb1", f"{HOLTER} check {LONG_TIMEOUT} --config={conf}", check=False), wanted)
        self.assertNotIn("could not accept", self.on("lb1", "cat /run/db/log"))

    def test_a_refusal_counts_only_if_a_known_good_file_passes(self):
        self.start()
        self.stop_haproxy("lb1")
        refusal = "echo '[ALERT] (7) : Cannot open /dev/tty'; echo 'Error(s) found in configuration file'; exit 1\n"
        for begin, is_believed in (FAKE_HAPROXY, True), ("#!/bin/sh\n", False):
            os.chmod(self.write("haproxy", begin + refusal), 0o755)
            report = self.report("lb1")
            self.assertIn("host\tlb1", report)
            self.assertEqual("/dev/tty" in report, is_believed, report)

    def test_a_check_does_not_wait_for_a_suspended_haproxy(self):
        self.start()
        self.suspend_haproxy("lb1")
        self.assertRegex(self.holter("snapshot", "--format=json"), "no response: the process is suspended")

    def test_a_first_reading_does_not_wait_for_a_suspended_haproxy(self):
        self.start()
        self.suspend_haproxy("lb1")
        self.assertRegex(self.holter("do", "server-drain", "shop/web", "--yes", "--log-file=/dev/stderr"), "no response: the process is suspended")

    def serve(self):
        """Returns a function that lists the present problems."""
        server = subprocess.Popen(self.command("serve", "--listen=127.0.0.1:0"), env=self.env, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.addCleanup(server.communicate)
        self.addCleanup(server.terminate)
        port = int(re.search(r":(\d+)/", server.stdout.readline())[1])

        def read():
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=DEADLINE)) as connection:
                connection.request("GET", "/snapshot.json")
                answer = connection.getresponse()
                return answer.status == 200 and json.load(answer)["clusters"][0]

        wait_until(lambda: VIP in str(read()), process=server, pause=0.1)
        return lambda: "\n".join(each["text"] for each in read()["problems"])

    def test_a_haproxy_that_was_suspended_from_the_start_is_read_when_it_resumes(self):
        self.start()
        self.suspend_haproxy("lb1")
        problems = self.serve()
        wait_until(lambda: "holter cannot read HAProxy on lb1" in problems(), problems, pause=0.1)
        self.on("lb1", "kill -CONT $(cat /run/haproxy.pid)")
        wait_until(lambda: "lb1" not in problems(), problems, pause=0.1)

    def test_a_running_holter_notices_a_lost_errorfile_as_a_new_one_does(self):
        page = self.write("page", "HTTP/1.0 408 Request Timeout\r\n\r\n")
        for name in self.pids:
            self.stop_haproxy(name)
            self.on(name, f"cd /etc/haproxy; cp {page} 408.http; echo ' errorfile 408 /etc/haproxy/408.http' >>haproxy.cfg")
        self.on("lb1", "haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg")
        self.start()
        self.await_haproxy_age("lb1", 1)
        problems = self.serve()
        wait_until(lambda: "HAProxy is not running on lb2" in problems(), problems, pause=0.1)
        self.assertNotIn("invalid", problems())
        for name in self.pids:
            self.on(name, "rm /etc/haproxy/408.http")
            self.assertIn("408.http", self.report(name))
        wait_until(lambda: len(set(re.findall("invalid on (lb.).*408.http", problems()))) == 2, problems, pause=0.1)
        for name in self.pids:
            self.on(name, f"cp {page} /etc/haproxy/408.http")
        wait_until(lambda: "invalid" not in problems(), problems, pause=0.1)

    @unittest.skipUnless(shutil.which("openssl"), "openssl is not installed")
    def test_a_running_haproxy_is_checked_when_it_loses_any_kind_of_file(self):
        more = self.write("more", "global\n crt-base /run/tls\n ca-base /run/tls\nfrontend tls\n bind :443 ssl crt site.pem ca-file ca.pem\n"
                                  " http-request return status 200 content-type text/plain file /run/robots.txt if { src -f /run/near.lst }\n"
                                  " use_backend %[path,lower,map_beg(/run/paths.map,shop)]\n")
        self.on("lb1", f"cat {more} >>/etc/haproxy/haproxy.cfg; mkdir /run/tls; cd /run; touch near.lst paths.map; echo >robots.txt; cd tls;"
                       "openssl req -x509 -newkey ed25519 -nodes -subj /CN=lb1 -keyout site.pem.key -out site.pem 2>&1; cp site.pem ca.pem")
        for name in "near.lst", "paths.map", "robots.txt", "tls/ca.pem", "tls/site.pem":
            self.stop_haproxy("lb1")
            self.on("lb1", "haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg")
            self.await_haproxy_age("lb1", 1)
            self.on("lb1", f"mv /run/{name} /run/aside")
            self.assertIn(os.path.basename(name), re.search("(?m)^host\t.*", self.report("lb1"))[0])
            self.on("lb1", f"mv /run/aside /run/{name}")

    def test_an_haproxy_in_its_own_mount_namespace_is_checked_when_it_loses_a_file(self):
        """Debian's unit starts it that way."""
        self.on("lb1", "printf 'HTTP/1.0 408 Request Timeout\\r\\n\\r\\n' >/run/408.http; echo ' errorfile 408 /run/408.http' >>/etc/haproxy/haproxy.cfg")
        self.stop_haproxy("lb1")
        self.on("lb1", "unshare --mount haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg")
        self.await_haproxy_age("lb1", 1)
        self.on("lb1", "rm /run/408.http")
        self.assertIn("408.http", re.search("(?m)^host\t.*", self.report("lb1"))[0])

    def test_a_map_that_is_saved_is_not_loaded_again(self):
        """A check would find the line that HAProxy refuses."""
        more = self.write("more", "frontend near\n bind :81\n http-request deny if { src -f /run/near.lst }\n")
        self.on("lb1", f"cat {more} >>/etc/haproxy/haproxy.cfg; touch /run/near.lst")
        self.stop_haproxy("lb1")
        self.on("lb1", "haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg")
        self.await_haproxy_age("lb1", 1)
        self.on("lb1", "echo 192.0.2.0/99 >/run/near.lst")
        self.assertNotIn("near.lst", re.search("(?m)^host\t.*", self.report("lb1"))[0])

    def test_an_edit_names_the_file_of_a_directory(self):
        self.on("lb1", "cd /etc/haproxy; mkdir more; echo 'backend a' >more/a.cfg;"
                       "haproxy -D -f $PWD/haproxy.cfg -f $PWD/more/ -st $(cat /run/haproxy.pid)")
        self.await_success("lb1", "test $(cat /proc/[0-9]*/comm | grep -cx haproxy) = 1")
        self.await_haproxy_age("lb1", 2)
        self.on("lb1", "echo ' balance source' >>/etc/haproxy/more/a.cfg")
        self.assertRegex(self.report("lb1"), "edit\thaproxy\t/etc/haproxy/more/a.cfg\t")

    def test_a_frozen_control_group_is_suspended(self):
        self.on("lb1", "mount -t tmpfs none /sys/fs/cgroup; cd /sys/fs/cgroup; while IFS=: read -r _ controller group; do mkdir -p ./$controller$group;"
                       "echo frozen 1 >./$controller$group/cgroup.events; echo FROZEN >./$controller$group/freezer.state; done </proc/self/cgroup")
        self.assertIn("\tsuspended\t", self.report("lb1"))

    def test_a_haproxy_that_cannot_bind_the_vip_names_the_sysctl(self):
        self.on("lb1", "echo 0 >/proc/sys/net/ipv4/ip_nonlocal_bind")
        self.stop_haproxy("lb1")
        self.stand_in("systemctl", f"cat {self.write('shown', UNITS.replace('$MORE', ''))}")
        self.stand_in("journalctl", f"timeout {DEADLINE} haproxy -db -f /etc/haproxy/haproxy.cfg 2>&1")
        self.assertRegex(self.holter("snapshot", "--format=json"), "set net.ipv4.ip_nonlocal_bind=1 on lb1")

    def enforce_selinux(self):
        self.on("lb1", "mount -t tmpfs none /sys/fs; cd /sys/fs; mkdir -p selinux/booleans; printf 1 >selinux/enforce; "
                       "printf '0 0' >selinux/booleans/haproxy_connect_any")

    def test_a_denied_bind_names_the_port_and_the_selinux_settings(self):
        self.stop_haproxy("lb1")
        self.stand_in("systemctl", f"cat {self.write('shown', UNITS.replace('$MORE', ''))}")
        # Without the capability, HAProxy gets the same error for port 80.
        self.stand_in("journalctl", f"timeout {DEADLINE} setpriv --bounding-set=-net_bind_service haproxy -db -f /etc/haproxy/haproxy.cfg 2>&1")
        self.assertIn("allow HAProxy to bind port 80 on lb1: check its unit's user", self.holter("snapshot", "--format=json"))
        self.enforce_selinux()
        shown = self.holter("snapshot", "--format=json")
        for text in "port 80 on lb1, where SELinux", "setsebool -P haproxy_connect_any on", "semanage port":
            self.assertIn(text, shown)

    def test_a_denied_connection_names_selinux_first_only_if_it_is_enforcing(self):
        self.stop_haproxy("lb1")
        pool = self.write("pool", "listen wiki\n bind :8099\n server a 198.51.100.1:8001 check\n")
        self.on("lb1", f"ip route add prohibit 198.51.100.1; cat {pool} >>/etc/haproxy/haproxy.cfg; haproxy -D -f /etc/haproxy/haproxy.cfg 2>&1")
        wait_until(lambda: "check the routes, firewall and SELinux" in self.holter("snapshot", "--format=json"))
        self.assertNotIn("setsebool", self.holter("snapshot", "--format=json"))
        self.enforce_selinux()
        self.assertRegex(self.holter("snapshot", "--format=json"), "(?s)allow HAProxy to connect to wiki/a from lb1.*setsebool -P haproxy_connect_any on")
        self.on("lb1", "printf '1 1' >/sys/fs/selinux/booleans/haproxy_connect_any")
        self.assertNotIn("setsebool", self.holter("snapshot", "--format=json"))

    def test_doctor_offers_no_socket_that_apparmor_may_forbid(self):
        def doctor():
            return " ".join(self.on("lb1", shlex.join(holter_argv("doctor", "--pacemaker=off", "--corosync=off")), check=False).split())

        self.on("lb1", "mkdir /run/attr; mount --bind /run/attr /proc/$(cat /run/haproxy.pid)/attr; echo 'haproxy (complain)' >/run/attr/current")
        self.assertRegex(doctor(), r"then reload: stats socket \S+lb1.sock.admin")
        self.on("lb1", "echo 'haproxy (enforce)' >/run/attr/current")
        confined = doctor()
        self.assertRegex(confined, r"AppArmor confines HAProxy, so first add `\S+lb1.sock.admin\* rwl,`")
        self.assertNotIn("then reload: stats socket", confined)

    def test_a_host_reports_the_units_that_pacemaker_started_and_that_are_dead(self):
        self.on("lb1", "mkdir -p /run/systemd/units; cd /run/systemd; ln -s 1 units/invocation:web.service;"
                       "mkdir system; touch system/web.service; ln -s web.service system/www.service;"
                       "for u in web www db; do mkdir -p system/$u.service.d; touch system/$u.service.d/50-pacemaker.conf; done")
        self.assertEqual(re.findall("dead-unit\t(.*)", self.report("lb1")), ["db.service"])


if __name__ == "__main__":
    overlap.main(5)
