#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Logins to hosts that are named after a daemon, which a track script must not find in the process list."""

import fcntl
import os
import pathlib
import re
import signal
import subprocess

import sshd_case
from cli_case import wait_until
from login_case import OLD_SSH, PASSWORD, PasswordCase, await_end, find_holter

HOSTS = "oper@haproxy1,oper@haproxy2"
# Its masters never expire, so holter must end them.
LASTING_SSH = '#!/bin/bash\nexec /usr/bin/ssh "${@/ControlPersist=10/ControlPersist=yes}"\n'


def find(pattern):
    return list(map(int, subprocess.run(["pgrep", "--full", pattern], capture_output=True, check=False).stdout.split()))


def find_masters():
    return find(r"^ssh: .* \[mux\]")


class LoginTitle(PasswordCase):
    def assert_hidden(self):
        """Only the shell that has started holter shows the names."""
        self.assertEqual((find("haproxy[12]"), len(find_masters())), (find("^sh -c .* --host="), 2), subprocess.getoutput("ps -efww"))

    def assert_masters_are_ended(self):
        wait_until(lambda: not find_masters() and not find("^sh -c read"), lambda: subprocess.getoutput("ps -efww"))

    def test_the_name_shows_neither_while_connected_nor_after_a_reconnection(self):
        self.boot("oper ALL = (ALL) NOPASSWD: ALL")
        self.use_ssh(LASTING_SSH)
        console = self.terminal(hosts=HOSTS)
        self.await_logins(console, 2)
        self.assert_hidden()
        self.assertEqual(self.connections(), 2)
        self.disconnect()
        self.await_logins(console, 4)
        self.assertEqual(sorted(re.findall(r"ssh oper@(haproxy.): connection lost$", self.log("holter"), re.MULTILINE)), ["haproxy1", "haproxy2"])
        self.assert_hidden()
        console.keys("q")
        self.assert_masters_are_ended()

    def test_a_shell_that_hangs_leaves_no_master_and_each_attempt_has_its_own_socket(self):
        def sockets():
            return set(re.findall(r"^ssh: (.*) \[mux\]", subprocess.getoutput("ps -eww -o args"), re.MULTILINE))

        self.put("/run/home", "")
        self.boot("oper ALL = (ALL) NOPASSWD: ALL", sshd='ForceCommand flock --shared /run/home true; eval "$SSH_ORIGINAL_COMMAND"\n')
        self.use_ssh(LASTING_SSH)
        with open("/run/home", encoding="utf-8") as home:
            fcntl.flock(home, fcntl.LOCK_EX)
            console = self.terminal(hosts="oper@haproxy1")
            wait_until(sockets, console.written, console)
            first = sockets()
            wait_until(lambda: "connection timed out after 20s" in self.log("holter"), console.written, console)
            wait_until(lambda: len(now := sockets()) == 1 and now != first, lambda: subprocess.getoutput("ps -efww"), console)
        self.await_logins(console, 1)
        self.assertEqual([os.path.exists(path) for path in sockets()], [True])
        console.keys("q")
        self.assert_masters_are_ended()

    def test_another_host_keeps_its_master_in_the_foreground(self):
        self.boot("oper ALL = (ALL) NOPASSWD: ALL")
        self.await_logins(self.terminal(), 1)
        self.assertEqual((len(find("^ssh -M .* oper@one ")), find_masters()), (1, []))

    def test_the_configuration_sees_the_name(self):
        self.boot(ssh="Host haproxy2\n  User root\n  IdentityFile /run/key-%n\nHost *\n  PasswordAuthentication no")
        self.addCleanup(os.unlink, "/run/key-haproxy2")
        os.symlink("/run/key", "/run/key-haproxy2")
        self.assertIn("web", self.batch("status", hosts="haproxy2"))
        self.assertIn("Accepted publickey for root", self.log("sshd"))
        self.assertIn("login was denied", self.batch("check", hosts="haproxy1"))
        self.assertNotIn("Terminated", self.log("holter"))

    def test_the_reason_for_a_failure_is_kept(self):
        self.boot(ssh="Host haproxy1\n  Port 23\nHost haproxy2\n  ProxyJump oper@gate:24")
        self.batch("check", hosts=HOSTS)
        self.assertRegex(self.log("holter"), "ssh oper@haproxy1: .*port 23: Connection refused")
        self.assertRegex(self.log("holter"), "ssh oper@haproxy2: .*port 24: Connection refused")

    def check_one_password(self):
        console = self.terminal(hosts=HOSTS)
        self.reply(console, 1, PASSWORD)
        self.await_logins(console, 2)
        self.assert_hidden()
        self.assertEqual((self.failures(), self.log("sshd").count("Accepted")), (0, 2), console.written())
        return console

    def test_one_password_serves_both_hosts_and_a_kill_leaves_no_master(self):
        self.prepare()
        self.use_ssh(LASTING_SSH)
        self.check_one_password()
        os.kill(find_holter(), signal.SIGKILL)
        self.assert_masters_are_ended()

    def test_so_it_does_with_an_old_ssh_and_quitting_leaves_no_master(self):
        self.prepare()
        self.use_ssh(OLD_SSH.replace("exec env", 'set -- "${@/ControlPersist=10/ControlPersist=yes}"; exec env'))
        self.check_one_password().keys("q")
        self.assert_masters_are_ended()

    def test_a_new_host_key_is_confirmed(self):
        self.prepare("GlobalKnownHostsFile none")
        console = self.terminal("status", hosts="oper@haproxy2")
        self.answer(console, "continue connecting", "yes")
        self.reply(console, 1, PASSWORD)
        self.assert_exit(console, 0)
        self.assertIn("ssh-ed25519", pathlib.Path("/run/known_hosts").read_text())
        await_end("ssh")


if __name__ == "__main__":
    sshd_case.main()
