#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A load balancer with the node package, behind a real sshd and sudo, in private namespaces. Needs root."""

import glob
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import unittest

import cli_case
from cli_case import BUILD, DEADLINE, HOLTER, LONG_TIMEOUT, SOURCE, Case, holter_argv, wait_until

UNSHARE = ["unshare", "--net", "--mount", "--pid", "--uts", "--fork", "--kill-child", "--mount-proc"]
IS_INSIDE = "HOLTER_TEST_UNSHARED" in os.environ
PROGRAMS = "/usr/sbin/sshd", "/usr/sbin/haproxy", "/usr/bin/ssh", "/usr/bin/sudo", "/bin/ip"
HOST = """mount -t tmpfs -o mode=755 tmpfs /run
cd /run
mkdir sshd haproxy
for directory in etc usr/libexec usr/share/doc; do
    mkdir -p upper/$directory work/$directory
    mount -t overlay -o lowerdir=/$directory,upperdir=upper/$directory,workdir=work/$directory overlay /$directory
done
mount -t tmpfs -o mode=755 tmpfs /var/lib
mount -t tmpfs -o mode=755 tmpfs /etc/sudoers.d
mkdir -p /usr/share/doc/holter/contrib /etc/keepalived /etc/corosync
hostname localhost
echo 127.0.0.1 localhost >/etc/hosts
ip link set lo up
mkdir -p /usr/libexec/holter/path
cp "$@" /usr/libexec/holter
ln -sf ../holter-sudo /usr/libexec/holter/path/sudo
groupadd --force haclient
useradd --no-log-init --home-dir=/ --shell=/bin/sh --password='*' --groups=haclient member
sed -i '/^root:/s,[^:]*$,/bin/sh,' /etc/passwd
ssh-keygen -q -t ed25519 -N '' -f key
echo "localhost $(cat key.pub)" >/etc/ssh/ssh_known_hosts
printf 'IdentityFile /run/key\nUserKnownHostsFile none\nKexAlgorithms curve25519-sha256\n' >/etc/ssh/ssh_config
"""
SSHD = "ListenAddress 127.0.0.1\nHostKey /run/key\nAuthorizedKeysFile /run/key.pub\nLogLevel VERBOSE\n"
SOCKET = "/run/haproxy/admin.sock"
HAPROXY = f"global\n stats socket {SOCKET} mode 600 level admin\n maxconn 20\nlisten web\n bind 127.0.0.1:80\n server one 127.0.0.1:81\n"
SUDOERS = pathlib.Path(SOURCE, "contrib/sudoers").read_text()


def read(path):
    return pathlib.Path(path).read_text() if os.path.exists(path) else ""


@unittest.skipUnless(IS_INSIDE, "needs root, namespaces, sshd, sudo and HAProxy")
class Host(Case):
    @classmethod
    def setUpClass(cls):
        helpers = [path for path in glob.glob(f"{BUILD}/holter-*") if os.path.isfile(path) and os.access(path, os.X_OK)]
        subprocess.run(["sh", "-ec", HOST, "sh", *helpers], check=True)
        pathlib.Path("/etc/haproxy/haproxy.cfg").write_text(HAPROXY)

    def log(self, name):
        return read(f"{self.folder.name}/{name}.log")

    def start(self, *argv, **options):
        process = subprocess.Popen(argv, stderr=subprocess.DEVNULL, **options)
        self.addCleanup(process.communicate)
        self.addCleanup(process.terminate)
        return process

    def start_haproxy(self):
        pathlib.Path(SOCKET).unlink(missing_ok=True)
        self.haproxy = self.start("/usr/sbin/haproxy", "-db", "-f", "/etc/haproxy/haproxy.cfg")
        wait_until(lambda: os.path.exists(SOCKET))

    def set_sudoers(self, text):
        pathlib.Path("/etc/sudoers").write_text(f"Defaults !syslog, logfile={self.folder.name}/sudo.log\n{text}")

    def boot(self, sshd=""):
        self.set_sudoers(SUDOERS)
        self.start("/usr/sbin/sshd", "-D", "-f", self.write("sshd_config", SSHD + sshd), "-E", f"{self.folder.name}/sshd.log")
        self.start_haproxy()
        wait_until(lambda: "listening" in self.log("sshd"))

    def options(self, user):
        return f"--host={user}@localhost", "--pacemaker=off", "--corosync=off", LONG_TIMEOUT

    def snapshot(self, user):
        """The state of HAProxy's source, and the problems as text."""
        cluster = json.loads(cli_case.run("snapshot", "--format=json", *self.options(user)).stdout)["clusters"][0]
        return next(source["state"] for source in cluster["sources"] if source["name"] == "haproxy:localhost"), json.dumps(cluster["problems"])

    def doctor(self):
        document = json.loads(cli_case.run("doctor", "--format=json", *self.options("member")).stdout)
        return {check["check"]: check for check in document["hosts"][0]["checks"]}

    def assert_doctor_raises_the_limit(self):
        checks = self.doctor()
        self.assertEqual([checks["ssh-sessions"][key] for key in ("works", "fix_place", "fix")], [False, "sshd_config", ["MaxSessions 10"]])
        self.assertNotIn("login", checks)

    def record(self):
        self.holter = self.start(HOLTER, "record", *self.options("member"), "--interval=200ms", f"--recordings={self.folder.name}/recordings",
                                 f"--log-file={self.folder.name}/holter.log", stdout=subprocess.DEVNULL,
                                 env={"PATH": os.environ["PATH"], "HOME": self.folder.name})

    def await_polls(self, transport, count, status=0):
        def polls():
            return sum(f"{transport} sh -c" in line and f"exit status {status}," in line for line in self.log("holter").splitlines())

        wanted = polls() + count
        wait_until(lambda: polls() >= wanted, lambda: self.log("holter")[-3000:], self.holter)

    def helpers(self, pattern):
        return list(map(int, subprocess.run(["pgrep", "--full", f"^/usr/libexec/holter/{pattern}"], capture_output=True, check=False).stdout.split()))

    def test_polls_need_no_session_and_no_sudo_even_across_a_restart(self):
        self.boot()
        self.record()
        self.await_polls("channel", 5)
        before = self.log("sshd").count("Starting session"), self.log("sudo").count("COMMAND=")
        self.await_polls("channel", 10)
        self.assertEqual((self.log("sshd").count("Starting session"), self.log("sudo").count("COMMAND=")), before)
        self.assertTrue(all(before))
        self.haproxy.kill()
        self.await_polls("channel", 1, status=1)
        self.start_haproxy()
        self.await_polls("channel", 1)
        self.holter.kill()
        wait_until(lambda: not self.helpers(""))

    def test_a_host_without_pacemaker_is_only_pinged(self):
        self.boot()
        conf = self.write("conf", 'cluster edge { hosts = {"member@localhost"} pacemaker = off corosync = off haproxy = {"ssh:member@localhost:%s"} }' % SOCKET)
        holter = self.start(*holter_argv("serve", f"--config={conf}", f"--log-file={self.folder.name}/holter.log"), stdout=subprocess.DEVNULL,
                            env={"PATH": os.environ["PATH"], "HOME": self.folder.name})
        wait_until(lambda: self.log("holter").count("channel true on member@localhost: exit status 0") > 1, lambda: self.log("holter"), holter)
        self.assertNotIn("cibadmin", self.log("holter").partition("channel true")[2])

    def test_polls_outlive_the_channel(self):
        self.boot()
        self.record()
        self.await_polls("channel", 1)
        os.kill(*self.helpers("holter-channel$"), signal.SIGKILL)
        self.await_polls("command", 3)
        self.assertNotIn("haproxy:localhost: ", self.log("holter"))

    def test_a_rule_for_single_queries_still_works(self):
        self.boot()
        self.set_sudoers(f"member ALL = NOPASSWD: /usr/libexec/holter/holter-haproxy-ask {SOCKET} show *\n")
        self.record()
        wait_until(lambda: self.helpers("holter-haproxy-ask --repeat"), process=self.holter, pause=0.1)
        self.await_polls("command", 3)
        self.assertNotIn("haproxy:localhost: ", self.log("holter"))

    def test_the_survey_is_repeated_only_after_a_change(self):
        def replies():
            worker.stdin.write(b"\n\n")
            return [worker.stdout.read(int(worker.stdout.readline())) for _ in range(2)]

        worker = self.start(f"{BUILD}/holter-channel", "--repeat", "survey", stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        self.assertEqual(worker.stdout.read(3), b"1\n-")
        for change in self.start_haproxy, pathlib.Path("/etc/haproxy/haproxy.cfg").touch, lambda: os.chmod(SOCKET, 0o660):
            wait_until(lambda: replies() == [b"0unchanged\n"] * 2)
            change()
            self.assertEqual(replies()[0], b"-")

    def test_without_control_groups_in_ss_the_helper_uses_its_rule(self):
        self.boot()
        self.set_sudoers(f"{SUDOERS}member ALL = NOPASSWD: HOLTER_READ\n")
        os.chmod(self.folder.name, 0o755)
        os.chmod(self.write("ss", "#!/bin/sh\n/bin/ss \"$@\" | sed 's/ cgroup:[^ ]*//g'\n"), 0o755)
        self.start("/usr/libexec/holter/holter-service-ask", "network", user="member", env={"PATH": f"{self.folder.name}:/usr/bin"},
                   stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
        wait_until(lambda: "COMMAND=/usr/libexec/holter/holter-service-ask" in self.log("sudo"))

    def test_a_default_of_sudo_is_named_and_the_shipped_line_fixes_it(self):
        self.boot()
        for default in "requiretty", "noexec":
            with self.subTest(default):
                self.set_sudoers(f"Defaults {default}\n{SUDOERS}")
                self.assertIn(f"sudoers has {default}", self.snapshot("member")[1])
                self.set_sudoers(f"Defaults {default}\n" + SUDOERS.replace("# Defaults", "Defaults"))
                self.assertEqual(self.snapshot("member")[0], "ok")

    def test_the_doctor_lifts_each_default_and_noexec_only_for_the_roles(self):
        self.boot()
        fixes = pathlib.Path("/etc/sudoers.d/zz-holter")
        fixes.touch(0o440)
        self.set_sudoers(f"Defaults requiretty, noexec\n{SUDOERS}member ALL = NOPASSWD: HOLTER_READ, /usr/bin/env true\n#include {fixes}\n")
        for default in "requiretty", "noexec":
            checks = self.doctor()
            for name in "read-haproxy", "read-units":
                self.assertEqual(checks[name]["reason"], f"sudoers sets {default} for member")
            subprocess.run(["sh", "-c", *checks["read-haproxy"]["fix"]], check=True)
        self.assertEqual({name: check["reason"] for name, check in self.doctor().items() if not check["works"]},
                         dict.fromkeys(("act-haproxy", "act-restart"), "member does not have the sudo role HOLTER_ACT"))
        self.assertEqual(subprocess.run(["sudo", "-n", "/usr/bin/env", "true"], user="member", capture_output=True, check=False).returncode, 126)

    def put(self, path, text):
        """Replaces a file of the host until the test ends."""
        file = pathlib.Path(path)
        if file.exists():
            self.addCleanup(file.write_text, file.read_text())
        else:
            self.addCleanup(file.unlink)
        file.write_text(text)

    def restart_haproxy(self, *lines, mounts=":"):
        self.haproxy.terminate()
        self.haproxy.wait()
        self.put("/etc/haproxy/haproxy.cfg", HAPROXY.replace(f"stats socket {SOCKET} mode 600 level admin", "\n".join(lines)))
        self.haproxy = self.start("unshare", "--mount", "sh", "-ec", f"{mounts}; exec /usr/sbin/haproxy -db -f /etc/haproxy/haproxy.cfg")
        wait_until(lambda: self.haproxy.poll() is not None or ":0050 00000000:0000 0A" in read("/proc/net/tcp"))
        self.assertIsNone(self.haproxy.poll(), f"HAProxy does not start with {lines}")

    def assert_socket_fix_works(self, *lines, rights="HOLTER_READ, HOLTER_ACT", check="act-haproxy", mounts=":"):
        self.set_sudoers(f"{SUDOERS}member ALL = NOPASSWD: {rights}\n")
        self.restart_haproxy(*lines, mounts=mounts)
        self.restart_haproxy(*lines, *self.doctor()[check]["fix"], mounts=mounts)
        after = self.doctor()["act-haproxy"]
        self.assertIs(after["works"], True, after)
        done = subprocess.run([HOLTER, "do", "server-weight", "web/one", "7", "--yes", *self.options("member")], capture_output=True, text=True,
                              env={"PATH": os.environ["PATH"], "HOME": self.folder.name}, timeout=DEADLINE, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_doctors_socket_needs_no_directory_from_a_package(self):
        self.boot()
        self.assert_socket_fix_works("stats socket /run/haproxy/stats mode 600 level user")

    def test_the_doctors_socket_takes_actions_and_the_open_one_still_needs_no_sudo(self):
        self.boot()
        self.assert_socket_fix_works("stats socket /run/haproxy/open mode 666 level user")
        self.set_sudoers("")
        self.assertEqual(self.snapshot("member")[0], "ok")

    def test_the_doctors_socket_avoids_a_private_directory(self):
        self.boot()
        self.assert_socket_fix_works("stats socket /run/haproxy/shared mode 600 level user", "stats socket /var/lib/private level admin",
                                     rights="ALL", mounts="mount -t tmpfs tmpfs /var/lib")

    def test_the_doctor_offers_a_first_socket_only_where_haproxy_can_bind_it(self):
        self.boot()
        self.restart_haproxy()
        self.assertEqual(self.doctor()["read-haproxy"]["fix"], [])
        os.mkdir("/var/lib/haproxy")
        self.addCleanup(shutil.rmtree, "/var/lib/haproxy")
        self.restart_haproxy(mounts="mount -t tmpfs tmpfs /var/lib")
        self.assertEqual(self.doctor()["read-haproxy"]["fix"], [])
        self.assert_socket_fix_works(check="read-haproxy")

    def test_the_doctor_defines_the_roles_and_warns_of_fencing(self):
        self.boot()
        self.put("/usr/share/doc/holter/contrib/sudoers", SUDOERS)
        self.set_sudoers("#includedir /etc/sudoers.d\n")
        self.addCleanup(subprocess.run, ["rm", "-f", "/etc/sudoers.d/holter", "/etc/sudoers.d/zz-holter"], check=True)
        check = self.doctor()["act-restart"]
        subprocess.run(["sh", "-ec", "\n".join(check["fix"])], check=True)
        self.assertIs(self.doctor()["act-restart"]["works"], True)
        self.assertIn("can also fence nodes", check["warning"])

    def test_a_cluster_of_one_node_is_read_beside_keepalived(self):
        def is_read(address):
            self.put("/etc/corosync/corosync.conf", f"nodelist {{\n node {{\n  ring0_addr: {address}\n }}\n}}\n")
            cluster = json.loads(cli_case.run("snapshot", "--format=json", "--host=root@localhost").stdout)["clusters"][0]
            return next(source["state"] for source in cluster["sources"] if source["name"] == "corosync") != "off"

        self.boot()
        self.put("/etc/keepalived/keepalived.conf", "")
        self.assertFalse(is_read("127.0.0.1"))
        self.assertTrue(is_read("192.0.2.1"))
        self.start(shutil.copy("/bin/sh", f"{self.folder.name}/pacemakerd"), stdin=subprocess.PIPE)
        self.assertTrue(is_read("127.0.0.1"))

    def test_haproxy_is_read_without_forwarding(self):
        self.boot("DisableForwarding yes\n")
        self.assertEqual([self.snapshot(user)[0] for user in ("root", "member")], ["ok", "ok"])

    def test_with_two_sessions_haproxy_is_read_and_the_rest_names_the_limit(self):
        self.boot("MaxSessions 2\n")
        state, problems = self.snapshot("member")
        self.assertEqual(state, "ok")
        self.assertIn("MaxSessions", problems)
        self.assert_doctor_raises_the_limit()

    def test_a_single_session_is_named(self):
        self.boot("MaxSessions 1\n")
        self.assertIn("MaxSessions", self.snapshot("member")[1])
        self.assert_doctor_raises_the_limit()


if __name__ == "__main__":
    if not IS_INSIDE and all(map(os.path.exists, PROGRAMS)) and subprocess.run([*UNSHARE, "true"], capture_output=True, check=False).returncode == 0:
        os.execvp("unshare", [*UNSHARE, "env", "HOLTER_TEST_UNSHARED=1", sys.executable, *sys.argv])
    cli_case.main()
