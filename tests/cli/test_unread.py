#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What the status line, `doctor` and the lock do on a host without the node package, behind a real sshd and sudo. Needs root."""

import json
import os
import shutil
import subprocess

import sshd_case
import test_console
from cli_case import BUILD, DEADLINE, HOLTER, run, wait_until

KEEPALIVED = "vrrp_instance web {\n interface lo\n virtual_router_id 51\n virtual_ipaddress {\n  192.0.2.100\n }\n}\n"
OFF = "keepalived and units on localhost not checked: send-reader is off"
# There is no systemd here.
SS = "echo 'LISTEN 0 128 127.0.0.1:81 0.0.0.0:* cgroup:/system.slice/shop.service <->'"


class Unread(sshd_case.SshdCase):
    def setUp(self):
        super().setUp()
        os.chmod(self.folder.name, 0o755)
        for name in "bin", "package":
            os.mkdir(f"{self.folder.name}/{name}")
        hidden = filter(os.path.isdir, ("/usr/libexec/holter", f"{BUILD}/installed/libexec", "/usr/local/libexec/holter", "/usr/lib/holter"))
        self.boot(mounts="".join(f"mount --bind {self.folder.name}/package {path}; " for path in hidden)
                  + f"mount --bind {self.folder.name}/bin /usr/local/bin")
        self.set_sudoers("member ALL = NOPASSWD: ALL\n")
        os.chmod(sshd_case.SOCKET, 0o666)
        self.environment = {"PATH": os.environ["PATH"], "HOME": self.folder.name}

    def script(self, path, text):
        os.chmod(self.write(path, f"#!/bin/sh\n{text}\n"), 0o755)

    def start_keepalived(self):
        self.put("/etc/keepalived/keepalived.conf", KEEPALIVED)
        self.start(shutil.copy("/bin/sh", f"{self.folder.name}/keepalived"), stdin=subprocess.PIPE)

    def holter(self, *words):
        return run(*words, *self.options("member")).stdout

    def checks(self, *words):
        return {check["check"]: check for check in json.loads(self.holter("doctor", "--format=json", *words))["hosts"][0]["checks"]}

    def test_each_obstacle_is_named(self):
        self.start_keepalived()
        for state, sudoers in ("no-sudo", ""), *((f"sudo-{name}", f"Defaults {name}\nmember ALL = NOPASSWD: ALL\n") for name in ("requiretty", "noexec")):
            with self.subTest(state):
                self.set_sudoers(sudoers)
                cluster = json.loads(self.holter("check", "--format=json"))["clusters"][0]
                self.assertEqual(cluster["not_checked"], ["keepalived", "units"])
                self.assertEqual([(host["host"], host["reader"]) for host in cluster["unread_hosts"]], [("localhost", state)])

    def test_the_check_and_the_screens_say_why(self):
        self.start_keepalived()
        self.assertRegex(self.holter("check", "--send-reader=no"), rf"^CLUSTER OK: .* \({OFF}\); flapping")
        for screen in "console", "wall":
            terminal = test_console.Terminal(screen, *self.options("member"), "--send-reader=no", columns=160)
            self.addCleanup(terminal.close)
            terminal.wait_for(b"send-reader")

    def test_a_problem_does_not_hide_it(self):
        self.haproxy.kill()
        self.assertRegex(self.holter("check", "--send-reader=no"), r"^CLUSTER (?!OK).* \(VIPs and units on localhost not checked: send-reader is off\)")

    def test_a_replay_and_a_follower_say_why(self):
        self.start_keepalived()
        recordings = f"{self.folder.name}/recordings"
        for words in ["record"], ["serve", "--listen=127.0.0.1:9664"]:
            self.start(HOLTER, *words, *self.options("member"), "--send-reader=no", f"--recordings={recordings}", env=self.environment,
                       stdout=subprocess.DEVNULL)
        wait_until(lambda: ":25C0 00000000:0000 0A" in sshd_case.read("/proc/net/tcp"))
        wait_until(lambda: OFF in " ".join(run("replay", recordings).stdout.split()), pause=0.2)
        self.assertIn(OFF, run("check", "--follow=http://127.0.0.1:9664/").stdout)

    def test_a_sent_reader_that_does_not_start_is_a_warning(self):
        holter = shutil.copy(HOLTER, self.folder.name)
        os.mkdir(f"{self.folder.name}/readers")
        self.script(f"readers/{os.uname().machine}", "echo 'libc is too old' >&2; exit 1")
        done = subprocess.run([holter, "check", *self.options("member")], capture_output=True, text=True, env=self.environment, timeout=DEADLINE, check=False)
        self.assertRegex(done.stdout, "^CLUSTER WARNING: .*source-silent.*libc is too old")

    def test_an_installed_reader_that_fails_is_named(self):
        for name in "holter-channel", "holter-service-ask":
            self.script(f"package/{name}", "echo 'no libjansson' >&2; exit 1")
        self.assertRegex(self.holter("check"), "not checked: the node reader failed .*no libjansson")
        self.assertIn("no libjansson", self.checks()["read-units"]["reason"])

    def test_the_doctor_reads_a_log(self):
        self.script("bin/ss", SS)
        for journalctl, works in ("exit 1", None), ("echo started", True):
            self.script("bin/journalctl", journalctl)
            self.assertIs(self.checks()["read-units"]["works"], works)

    def test_the_doctor_asks_for_the_package_only_if_sending_is_off(self):
        shown = self.holter("doctor")
        self.assertRegex(shown, "(?s)nothing to install.*can +read haproxy.cfg.*can +take the action lock")
        self.assertNotRegex(shown, "CANNOT|package|keepalived|containers|Pacemaker")
        check = self.checks("--send-reader=no")["act-restart"]
        self.assertEqual(check["reason"], "send-reader is off")
        self.assertIn("./holter*", check["fix"][0])

    def assert_locks(self, directory, *action):
        with subprocess.Popen(["flock", directory, "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
            holder.stdout.readline()
            done = run("do", *action, "--yes=localhost", "--wait=1s", *self.options("member"), env=self.environment)
        self.assertIn("another action is in progress", done.stdout + done.stderr)

    def test_a_host_without_a_socket_has_a_lock(self):
        self.haproxy.kill()
        self.haproxy.wait()
        self.put("/etc/haproxy/haproxy.cfg", "listen web\n bind 127.0.0.1:80\n")
        os.unlink(sshd_case.SOCKET)
        os.makedirs("/run/lock", exist_ok=True)
        self.start_keepalived()
        self.assert_locks("/run/lock", "keepalived-restart", "localhost")

    def test_the_lock_is_taken_through_sudo(self):
        os.chmod("/run/haproxy", 0o711)
        self.addCleanup(os.chmod, "/run/haproxy", 0o755)
        self.assert_locks("/run/haproxy", "haproxy-reload", "localhost")
        self.set_sudoers("")
        self.assertIn("Permission denied", self.checks()["act-lock"]["reason"])

    def test_a_reload_uses_sudo_if_the_user_is_in_ssh_config(self):
        self.put("/etc/ssh/ssh_config", sshd_case.read("/etc/ssh/ssh_config") + "User member\n")
        self.script("bin/systemctl", f'[ "$1" != reload ] || id -u >{self.folder.name}/reloaded')
        done = run("do", "haproxy-reload", "localhost", "--yes", "--host=localhost", "--pacemaker=off", "--corosync=off", env=self.environment)
        self.assertEqual(sshd_case.read(f"{self.folder.name}/reloaded"), "0\n", done.stdout + done.stderr)


if __name__ == "__main__":
    sshd_case.main()
