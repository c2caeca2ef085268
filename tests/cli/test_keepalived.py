#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Two hosts with a real keepalived and a real HAProxy, each in its own namespaces, which end with the test."""

import contextlib
import glob
import http.client
import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest

import cli_case
import overlap
from cli_case import BUILD, DEADLINE, HOLTER, LONG_TIMEOUT, SOURCE, holter_argv, wait_until
from review_cases import FAKE_HAPROXY

VIP = "192.0.2.100"
PATH = f"{BUILD}:{os.environ['PATH']}:/usr/sbin:/sbin"
POSTGRESQL = [os.path.dirname(path) for path in glob.glob("/usr/lib/postgresql/*/bin/initdb")]
# A master that gets no CPU misses its adverts, and the backup takes the VIP.
START_KEEPALIVED = "nice -n -20 keepalived -n -l -P"
WANTS = "/etc/systemd/system/multi-user.target.wants"
APART = ["unshare", "--net", "--mount", "--pid", "--uts", "--fork", "--kill-child", "--mount-proc"]

HAPROXY = """global
    stats socket {folder}/{name}.sock level user
defaults
    mode http
    timeout connect 5s
    timeout client 1m
    timeout server 1m
listen shop
    bind {vip}:80
    server web 127.0.0.1:8080
frontend web
    bind 127.0.0.1:8080
    http-request return status 200
"""

POOL = "listen wiki\n bind :8099\n server a 192.0.2.1:80 check\n server b 192.0.2.1:80 check\n"

KEEPALIVED = """global_defs {{
    script_user root
    vrrp_version 3
}}
vrrp_script alive {{
    script "/bin/sh -c '! test -e /run/fail'"
    interval 1
}}
vrrp_instance shop {{
    interface eth0
    virtual_router_id {router}
    priority {priority}
    advert_int 0.5
    virtual_ipaddress {{
        {vip}/24
    }}
    track_script {{
        alive weight {weight}
    }}
}}
"""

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

# Enters the host that the stand-in for ssh is to log in to.
SSH = """#!/bin/sh
for word; do case $word in lb[12]) exec nsenter --all --target "$(cat {folder}/$word.pid)" {ssh} "$@" ;; esac; done
exit 255
"""


@unittest.skipUnless(all(shutil.which(tool, path=PATH) for tool in ("keepalived", "haproxy", "ip", "nsenter")),
                     "keepalived, haproxy or ip is not installed")
class Pair(cli_case.Case):
    def setUp(self):
        super().setUp()
        if os.geteuid() != 0 or subprocess.run([*APART, "true"], check=False).returncode != 0:
            self.skipTest("no namespaces")
        self.env = {"PATH": f"{self.folder.name}:{PATH}", "LC_ALL": "C.UTF-8", "HOME": self.folder.name}
        ssh = os.path.join(os.path.abspath(SOURCE), "tests", "support", "bin", "ssh")
        os.chmod(self.write("ssh", SSH.format(folder=self.folder.name, ssh=shlex.quote(ssh))), 0o755)
        self.pids = {name: self.make_host(name) for name in ("lb1", "lb2")}
        subprocess.run(["nsenter", "--net", "--target", self.pids["lb1"], "ip", "link", "add", "eth0", "type", "veth",
                        "peer", "name", "eth0", "netns", self.pids["lb2"]], env=self.env, check=True)
        for number, name in enumerate(self.pids, 1):
            conf = self.write("conf", HAPROXY.format(folder=self.folder.name, name=name, vip=VIP))
            self.on(name, f"ip address add 192.0.2.{number}/24 dev eth0; ip link set eth0 up; ip link set lo up;"
                          f"echo 1 >/proc/sys/net/ipv4/ip_nonlocal_bind; cp {conf} /etc/haproxy/haproxy.cfg;"
                          "haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg")

    def make_host(self, name):
        script = (f"for d in /run /etc/haproxy /etc/keepalived /usr/local; do mount -t tmpfs none $d; done; hostname {name};"
                  "if [ -d /etc/pacemaker ]; then mount -t tmpfs none /etc/pacemaker; fi;"
                  f"mkdir /usr/local/libexec; ln -s {shlex.quote(os.path.abspath(BUILD))} /usr/local/libexec/holter;"
                  "echo ready; cat; :")
        host = subprocess.Popen([*APART, "bash", "-ec", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=self.env)
        self.addCleanup(host.communicate)
        self.assertEqual(host.stdout.readline(), b"ready\n")
        with open(f"/proc/{host.pid}/task/{host.pid}/children", encoding="ascii") as children:
            pid = children.read().strip()
        self.write(f"{name}.pid", pid)
        return pid

    def on(self, name, script, check=True):
        return subprocess.run(["nsenter", "--all", "--target", self.pids[name], "sh", "-ec", script], env=self.env,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=check).stdout

    def await_success(self, name, script):
        wait_until(lambda: self.on(name, f"if {script}; then echo yes; fi"), lambda: f"{script}\n{self.on(name, 'cat /run/log', check=False)}", pause=0.05)

    def await_log(self, name, text):
        self.await_success(name, f"grep -qs '{text}' /run/log")

    def await_vip(self, name, held=True):
        self.await_success(name, f'test {"-n" if held else "-z"} "$(ip address show to {VIP})"')

    def stop_haproxy(self, name):
        self.on(name, "kill $(cat /run/haproxy.pid)")
        self.await_success(name, "! grep -qsx haproxy /proc/[0-9]*/comm")

    def suspend_haproxy(self, name):
        self.on(name, "kill -STOP $(cat /run/haproxy.pid)")
        self.await_success(name, "! grep -h ^State: /proc/$(cat /run/haproxy.pid)/task/*/status | grep -qv stopped")

    def await_haproxy_age(self, name, seconds):
        """holter takes an edit right after HAProxy's start for a part of that start."""
        self.await_success(name, f"test $(ps -C haproxy -o etimes= | sort -n | head -n 1) -ge {seconds}")

    def start(self, routers=(51, 51), weight=0, template=KEEPALIVED):
        for name, router, priority in zip(self.pids, routers, (101, 100)):
            conf = self.write("conf", template.format(router=router, priority=priority, weight=weight, vip=VIP))
            self.on(name, f"cp {conf} /etc/keepalived/keepalived.conf; {START_KEEPALIVED} >/run/log 2>&1 &")
            if name == "lb1":
                self.await_vip(name)
        self.await_log("lb2", "Entering BACKUP")

    def command(self, *args):
        return holter_argv(*args, "--pacemaker=off", "--corosync=off",
                           *(f"--haproxy={name}=ssh:{name}:{self.folder.name}/{name}.sock" for name in self.pids))

    def holter(self, *args):
        done = subprocess.run(self.command(*args), env=self.env, capture_output=True, text=True, timeout=DEADLINE, check=False)
        return done.stdout + done.stderr

    def report(self, name):
        """The first document of a host's helper."""
        return self.on(name, f"holter-service-ask network socket={self.folder.name}/{name}.sock", check=False)

    def test_root_reads_no_file_that_an_unprivileged_process_names(self):
        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip=VIP))
        self.on("lb1", f"install -m 600 {conf} /run/private.conf; ln -s /bin/sh /run/keepalived;"
                       "setpriv --reuid=1 /run/keepalived -c 'sleep 600; :' -f /run/private.conf >/dev/null 2>&1 &")
        self.await_success("lb1", "grep -qs keepalived /proc/[0-9]*/comm")
        report = self.report("lb1")
        self.assertIn("host\tlb1", report)
        self.assertNotIn("vrrp\t", report)

    def test_a_process_that_validates_a_file_is_no_daemon(self):
        def report_during(program, option):
            """A copy of the shell stands in, because the real program exits too soon."""
            # The helper waits for adverts only while its input is open.
            ask = f"holter-service-ask network socket={self.folder.name}/lb1.sock </run/input | sed /^end$/q 3>/run/input"
            return self.on("lb1", f"cp /bin/sh /run/{program}; /run/{program} -ec '{ask}' {option} -f /run/draft")

        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip=VIP))
        self.on("lb1", f"cp {conf} /run/draft; mkfifo /run/input")
        self.stop_haproxy("lb1")
        self.assertRegex(self.report("lb1"), "stopped\t/etc/haproxy/haproxy.cfg")
        self.assertIn("vrrp\t", report_during("keepalived", "-c /run/checkers.pid"))
        for option in "-t", "--config-test", "--config-test=/run/log":
            self.assertEqual(re.findall("(?m)^(host|vrrp)\t", report_during("keepalived", option)), ["host"])
        self.on("lb1", "cp /etc/haproxy/haproxy.cfg /run/draft")
        self.assertIn("running\t/run/draft", report_during("haproxy", "-q"))
        self.assertIn("stopped\t/etc/haproxy/haproxy.cfg", report_during("haproxy", "-c"))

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

    def test_a_host_without_the_helper_is_not_checked(self):
        self.start()
        ssh = os.path.join(self.folder.name, "ssh")
        with open(ssh, encoding="utf-8") as script:
            self.write("ssh", script.read().replace("\n", '\ncase "$*" in *holter-loader*) ;; *lb2*holter-service-ask*) exit 127 ;; esac\n', 1))
        self.assertRegex(self.holter("check"), f"VIP {VIP} on lb1.*VIPs and units on lb2 not checked: the node reader failed")

    def test_a_helper_that_hangs_is_not_ok(self):
        with open(os.path.join(self.folder.name, "ssh"), encoding="utf-8") as script:
            self.write("ssh", script.read().replace("\n", '\ncase "$*" in *lb2*holter-service-ask*network*) exec sleep 60 ;; esac\n', 1))
        self.assertRegex(self.holter("check", "--timeout=10s"), "holter cannot check the VIPs and daemons on lb2")

    def test_the_vip_fails_over_until_no_host_is_left(self):
        self.start()
        self.assertRegex(self.holter("check"), f"OK: .*VIP {VIP} on lb1")
        self.on("lb1", "touch /run/fail")
        self.await_vip("lb2")
        self.await_vip("lb1", held=False)
        self.assertRegex(self.holter("check"), f"WARNING: VIP {VIP} cannot fail over to lb1.*script alive failed")
        self.on("lb2", "touch /run/fail")
        self.await_log("lb2", "Entering FAULT")
        self.await_vip("lb2", held=False)
        self.assertRegex(self.holter("check"), f"CRITICAL: VIP {VIP} is not on any host")

    def start_one(self, name, *changes, options="", output=">/run/log 2>&1", logged="Entering"):
        text = KEEPALIVED.format(router=51, priority=103 - int(name[-1]), weight=0, vip=VIP)
        for old, new in changes:
            text = text.replace(old, new)
        self.on(name, f"cp {self.write('conf', text)} /etc/keepalived/keepalived.conf; ({START_KEEPALIVED} {options} {output}) >/dev/null &")
        self.await_log(name, logged)

    def check_on(self, name, *options):
        return self.on(name, shlex.join(holter_argv("check", "--pacemaker=off", "--corosync=off", *options)), check=False)

    def stand_in(self, program, script):
        os.chmod(self.write(program, f"#!/bin/sh\n{script}\n"), 0o755)

    def imitate_systemd(self, name):
        """It has booted the host, and no unit is enabled."""
        self.stand_in("systemctl", "exit 0")
        self.on(name, f"mkdir -p /run/systemd/system {os.path.dirname(WANTS)}; mount -t tmpfs none {os.path.dirname(WANTS)}; mkdir {WANTS}")

    def erase_haproxy(self, name):
        """Leaves only its file, as after a reboot."""
        self.stop_haproxy(name)
        self.on(name, f"rm /run/haproxy.pid {self.folder.name}/{name}.sock")

    def discover(self, *args):
        """The first line of a check that finds HAProxy by itself, and remembers nothing."""
        with tempfile.TemporaryDirectory() as home:
            return subprocess.run(holter_argv("check", *args), env={**self.env, "HOME": home}, capture_output=True, text=True,
                                  timeout=DEADLINE, check=False).stdout.partition("\n")[0]

    def test_a_sample_keepalived_conf_counts_only_with_a_sign_of_use(self):
        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip="192.168.200.16"))
        self.on("lb1", f"cp {conf} /etc/keepalived/keepalived.conf")
        self.assertNotRegex(self.discover("--host=lb1"), "WARNING|CRITICAL|keepalived")
        self.on("lb1", "echo 99999 >/run/keepalived.pid")
        self.assertIn("CRITICAL: VIP 192.168.200.16", self.discover("--host=lb1"))
        self.on("lb1", "rm /run/keepalived.pid")
        self.imitate_systemd("lb1")
        self.assertNotRegex(self.discover("--host=lb1"), "WARNING|CRITICAL|keepalived")
        self.on("lb1", f"touch {WANTS}/keepalived.service")
        self.assertIn("CRITICAL: VIP 192.168.200.16", self.discover("--host=lb1"))

    def test_without_systemd_a_sites_own_keepalived_conf_is_in_use(self):
        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip="192.0.2.101"))
        self.on("lb1", f"cp {conf} /etc/keepalived/keepalived.conf")
        self.assertIn("CRITICAL: VIP 192.0.2.101 is not on any host", self.discover("--host=lb1"))
        self.imitate_systemd("lb1")
        self.assertRegex(self.discover("--host=lb1"), "OK: .*it is stopped and not enabled")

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

    def test_a_renamed_keepalived_is_read_with_its_config_id(self):
        self.start_one("lb1", (VIP, f"@dc.east {VIP}"), ("script_user root", "script_user root\nprocess_name a\nvrrp_process_name b"),
                       options="-i dc.east")
        self.await_vip("lb1")
        self.assertRegex(self.check_on("lb1"), f"OK: .*VIP {VIP} on lb1")

    def test_adverts_with_an_authentication_header_are_heard(self):
        changes = ("vrrp_version 3", ""), ("advert_int 0.5", "authentication {\nauth_type AH\nauth_pass x\n}")
        self.start_one("lb1", *changes)
        self.await_vip("lb1")
        self.start_one("lb2", *changes)
        self.assertRegex(self.check_on("lb2"), f"OK: .*VIP {VIP} on 192.0.2.1\\b.*active HAProxy not checked")

    def test_an_edit_of_keepalived_conf_is_a_draft_until_the_reload(self):
        self.start_one("lb1")
        self.await_vip("lb1")
        self.on("lb1", f"sed -i s/{VIP}/192.0.2.101/ /etc/keepalived/keepalived.conf")
        self.assertRegex(self.check_on("lb1"), "WARNING: VIP 192.0.2.101 .*probably not been reloaded")
        self.on("lb1", "kill -HUP $(cat /run/keepalived.pid)")
        self.await_log("lb1", "Reloading")
        self.assertNotIn("keepalived-draft", self.report("lb1"))

    def test_a_hung_journal_hides_no_outage(self):
        self.stand_in("journalctl", 'case "$*" in *_PID=*) exec sleep 600 ;; esac')
        self.on("lb1", "touch /run/fail")
        self.start_one("lb1", output="2>&1 | cat >/run/log", logged="failed")
        self.assertIn(f"CRITICAL: VIP {VIP} is not on any host", self.check_on("lb1"))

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

    def test_two_masters(self):
        self.start(routers=(51, 52))
        self.await_vip("lb2")
        self.assertRegex(self.holter("check"), f"CRITICAL: VIP {VIP} is active on lb1 and lb2.*virtual_router_id differs")
        self.assertRegex(self.holter("review", "--format=json"), "keepalived-conf-differs")

    def test_the_holder_has_no_haproxy(self):
        self.start()
        self.on("lb1", "echo nonsense >>/etc/haproxy/haproxy.cfg")
        self.stop_haproxy("lb1")
        self.assertRegex(self.holter("check"), "CRITICAL: haproxy.cfg is invalid on lb1.*HAProxy cannot start")
        self.assertRegex(self.holter("snapshot", "--format=json"), f"HAProxy is not running on lb1: it holds VIP {VIP}")

    def test_a_refusal_counts_only_if_a_known_good_file_passes(self):
        self.start()
        self.stop_haproxy("lb1")
        refusal = "echo '[ALERT] (7) : Cannot open /dev/tty'; echo 'Error(s) found in configuration file'; exit 1\n"
        for begin, is_believed in (FAKE_HAPROXY, True), ("#!/bin/sh\n", False):
            os.chmod(self.write("haproxy", begin + refusal), 0o755)
            report = self.report("lb1")
            self.assertIn("host\tlb1", report)
            self.assertEqual("/dev/tty" in report, is_believed, report)

    def test_review_has_the_daemons_judge_the_files_of_the_hosts(self):
        self.start()
        self.on("lb1", "echo nonsense >>/etc/haproxy/haproxy.cfg")
        self.on("lb2", "echo gibberish >>/etc/keepalived/keepalived.conf")
        answer = json.loads(self.holter("review", "--format=json"))
        found = [(f["code"], f["evidence"].split(":")[0].split(" (")[0]) for f in answer["findings"] if f["code"] in ("haproxy-refuses", "daemon-warns")]
        self.assertEqual(found, [("haproxy-refuses", "haproxy -c on lb1"), ("daemon-warns", "lb2, keepalived -t of this host")], answer)
        self.assertNotRegex("\n".join(answer["not_checked"]), "lb2: .* stopped at")

    def doubled_servers(self):
        findings = json.loads(self.holter("review", "--format=json"))["findings"]
        return sorted(f["evidence"].split(":")[0] for f in findings if f["code"] == "server-address-twice")

    def test_review_reads_the_files_that_haproxy_loads(self):
        self.start()
        pool = self.write("pool", POOL)
        for name in self.pids:
            self.on(name, f"mkdir /etc/haproxy/conf.d; cp {pool} /etc/haproxy/conf.d/wiki.cfg; sed 's/wiki/blog/; s/8099/8098/' {pool} >/run/more")
        self.stop_haproxy("lb1")
        self.on("lb1", "ln -s /dev/null /etc/haproxy/conf.d/masked.cfg")
        self.on("lb1", "haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg -f /etc/haproxy/conf.d -f /run/more")
        self.assertEqual(self.doubled_servers(), ["/run/more line 4 on lb1", "conf.d/wiki.cfg line 4 on lb1"])

    def test_review_reads_the_file_in_a_container_and_not_the_hosts(self):
        self.start()
        self.stop_haproxy("lb1")
        self.on("lb1", f"cat /etc/haproxy/haproxy.cfg {self.write('pool', POOL)} >/run/inner; unshare --mount sh -ec '"
                       "mount --bind /run/inner /etc/haproxy/haproxy.cfg; haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg'")
        self.assertEqual(self.doubled_servers(), ["haproxy.cfg line 17 on lb1"])

    def test_review_follows_no_link_out_of_a_container(self):
        self.start()
        self.stop_haproxy("lb1")
        self.on("lb1", "cp /etc/haproxy/haproxy.cfg /run/real; mkdir /run/inner; unshare --mount sh -ec 'mount -t tmpfs none /run/inner;"
                       "ln -s /run/real /run/inner/a.cfg; haproxy -D -p /run/haproxy.pid -f /run/inner'")
        self.assertIn("/run/inner/a.cfg is behind an absolute link", self.holter("review", "--format=json"))

    def test_review_follows_no_linked_directory_out_of_a_container(self):
        self.start()
        self.stop_haproxy("lb1")
        self.on("lb1", "mkdir /run/inner; unshare --mount sh -ec 'mount -t tmpfs none /run/inner;"
                       "ln -s /etc/haproxy /run/inner/etc; haproxy -D -p /run/haproxy.pid -f /run/inner/etc/haproxy.cfg'")
        self.assertIn("/run/inner/etc/haproxy.cfg is behind an absolute link", self.holter("review", "--format=json"))

    def test_review_names_a_loaded_file_that_is_gone(self):
        self.start()
        self.stop_haproxy("lb1")
        self.on("lb1", ": >/run/more; haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg -f /run/more; rm /run/more")
        self.assertRegex("\n".join(json.loads(self.holter("review", "--format=json"))["not_checked"]), "HAProxy's files of lb1: .*/run/more")

    def test_a_keepalived_that_has_loaded_its_file_outranks_ours(self):
        def review():
            return self.holter("review", "--format=json")

        self.start()
        refusing = (f'[ "$1" = -t ] || exec {shutil.which("keepalived", path=PATH)} "$@"\n'
                    'while read -r word _; do [ "$word" != vrrp_instance ] || { echo "the virtual router id must be set"; exit 4; }; done <"$3"\n')
        os.chmod(self.write("keepalived", f"#!/bin/sh\n{refusing}"), 0o755)
        loaded = review()
        self.assertRegex(loaded, "lb2: keepalived -t of this host.* stopped at")
        self.assertNotIn("keepalived-refuses", loaded)
        self.on("lb2", "echo '# edited' >>/etc/keepalived/keepalived.conf")
        self.assertIn("keepalived-refuses", review())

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

    def test_the_holder_hangs_and_no_haproxy_cfg_is_readable(self):
        self.start()
        for name in self.pids:
            self.on(name, "rm /etc/haproxy/haproxy.cfg")
        self.assertRegex(self.holter("check"), f"OK: .*VIP {VIP} on lb1")
        self.suspend_haproxy("lb1")
        self.assertRegex(self.holter("check", "--timeout=10s"), f"CRITICAL: HAProxy is not responding on lb1: it holds VIP {VIP}")

    def test_a_host_reports_the_units_that_pacemaker_started_and_that_are_dead(self):
        self.on("lb1", "mkdir -p /run/systemd/units; cd /run/systemd; ln -s 1 units/invocation:web.service;"
                       "mkdir system; touch system/web.service; ln -s web.service system/www.service;"
                       "for u in web www db; do mkdir -p system/$u.service.d; touch system/$u.service.d/50-pacemaker.conf; done")
        self.assertEqual(re.findall("dead-unit\t(.*)", self.report("lb1")), ["db.service"])

    def test_a_weight_that_cannot_move_the_vip(self):
        self.start(weight=-1)
        self.assertRegex(self.holter("review", "--format=json"), "keepalived-no-failover")

    def test_an_include_for_one_host(self):
        self.start()
        self.on("lb1", "cd /etc/keepalived; mkdir own; printf 'unicast_peer {\\n192.0.2.1\\n}\\n' >own/peers;"
                       "sed -i -e '1i $OWN=own' -e '/priority/a @^elsewhere include ${OWN}/*' keepalived.conf")
        self.assertRegex(self.holter("review", "--format=json"), "on lb1 has only its own address 192.0.2.1 ")

    def test_the_drop_rule_of_strict_mode_is_an_outage(self):
        self.start(template=KEEPALIVED.replace("vrrp_version 3", "vrrp_version 3\nvrrp_strict\nnftables edge"))
        self.assertRegex(self.holter("check"), f"CRITICAL: VIP {VIP} is unreachable on lb1.*because of vrrp_strict")
        self.assertRegex(self.holter("review", "--format=json"), "keepalived-drops-clients")
        self.on("lb1", "sed -i /vrrp_strict/d /etc/keepalived/keepalived.conf")
        self.assertRegex(self.holter("check"), "CRITICAL.*because of its previous configuration")

    def test_a_setting_without_its_drop_rule_is_no_outage(self):
        self.start()
        self.on("lb1", "sed -i '/priority/a no_accept' /etc/keepalived/keepalived.conf")
        self.assertRegex(self.holter("check"), "CLUSTER OK")

    def test_an_interface_that_does_not_exist(self):
        conf = self.write("conf", KEEPALIVED.format(router=51, priority=100, weight=0, vip=VIP).replace("eth0", "bond7"))
        for name in self.pids:
            self.on(name, f"cp {conf} /etc/keepalived/keepalived.conf")
        self.assertRegex(self.holter("check"), "CRITICAL.*interface bond7 does not exist on lb1")

    def test_a_script_that_is_not_installed(self):
        self.start(template=KEEPALIVED.replace("/bin/sh", "/usr/local/bin/check"))
        self.assertIn("Disabling track script alive", self.on("lb1", "cat /run/log"))
        self.assertRegex(self.holter("review", "--format=json"), "keepalived-no-failover")

    def test_a_host_on_its_own_hears_the_master(self):
        self.start()
        self.assertRegex(self.on("lb2", f"{HOLTER} check {LONG_TIMEOUT}", check=False), f"OK: .*VIP {VIP} on 192.0.2.1\\b")

    def test_a_probe_goes_through_the_vip(self):
        self.start()
        conf = self.write("holter.conf", f'cluster shop {{\nprobe = {{"http://{VIP}/", "mail=tcp://{VIP}:25"}}\n}}\n')
        snapshot = json.loads(self.on("lb2", f"{HOLTER} snapshot {LONG_TIMEOUT} --format=json --config={conf}", check=False))
        critical = [(p["code"], p["subject"]) for p in snapshot["clusters"][0]["problems"] if p["severity"] == "critical"]
        self.assertEqual(critical, [("probe-failed", "mail")])

    def test_a_recording_has_the_holders(self):
        self.start(routers=(51, 52))
        self.await_vip("lb2")
        recording = os.path.join(self.folder.name, "recording")
        recorder = subprocess.Popen(self.command("record", f"--recordings={recording}"), env=self.env, stderr=subprocess.DEVNULL)
        self.addCleanup(recorder.wait)
        self.addCleanup(recorder.terminate)

        def replay():
            done = cli_case.run("replay", recording)
            return done.stdout + done.stderr
        wait_until(lambda: f"{VIP} is on several hosts" in replay(), replay, recorder, pause=0.1)


if __name__ == "__main__":
    overlap.main(5)
