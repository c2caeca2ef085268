#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a login costs in failures, which host key gets a secret, and the logins that only ssh can handle."""

import os
import pathlib
import re
import signal
import subprocess

import overlap
import sshd_case
from cli_case import SOURCE, wait_until
from login_case import ASKS, INTERACTIVE, LOGIN, OLD_SSH, PAM, PASSWORD, PHRASE, SSH, PasswordCase

TWO = "oper@one,oper@two"
KEYS_ONLY = "PasswordAuthentication no\nKbdInteractiveAuthentication no\n"
UNVERIFIED = "GlobalKnownHostsFile none\nStrictHostKeyChecking accept-new"
EXPIRING = PAM.replace("account required pam_permit", "account required pam_unix") + "password required pam_unix.so sha256 minlen=1\n"
# Only a provider below /usr/lib* can be used by ssh-agent, too.
PROVIDER = "/usr/libexec/security_key.so"


class LoginSafety(PasswordCase):
    def answer_each(self, console, question, count, text):
        for number in range(1, count + 1):
            wait_until(lambda: console.written().count(question) == number, console.written, console)
            self.answer(console, question, text)

    def aborted_logins(self):
        return len(re.findall("Connection (closed|reset) by authenticating", self.log("sshd")))

    def reinstall(self):
        """The host gets another key, and the user removes the old one from known_hosts."""
        self.addCleanup(pathlib.Path("/run/second").unlink)
        subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-f", "/run/second"], check=True)
        config = pathlib.Path(self.folder.name, "sshd_config")
        config.write_text(config.read_text().replace("HostKey /run/key", "HostKey /run/second"))
        os.kill(int(subprocess.check_output(["pgrep", "--oldest", "-x", "sshd", "--runstates=DRS"])), signal.SIGHUP)
        wait_until(lambda: self.log("sshd").count("listening") == 2)
        os.unlink("/run/known_hosts")
        self.disconnect()

    def expire_password(self):
        self.addCleanup(self.set_password, PASSWORD)
        subprocess.run(["chage", "--lastday=0", "oper"], check=True)

    def test_a_jump_host_sees_one_failure_for_all_nodes(self):
        self.boot(ssh="IdentityFile /run/locked\nHost far*\n  ProxyJump root@near", sshd=KEYS_ONLY)
        hosts = "root@far1,root@far2,root@far3,root@far4"
        self.assertIn("login was denied", self.batch("check", hosts=hosts))
        wait_until(lambda: self.aborted_logins() >= 1)
        self.assertEqual(self.connections(), 1)
        console = self.terminal("check", hosts=hosts)
        self.answer_each(console, "Enter passphrase", 2, PHRASE)
        self.assert_exit(console, 0)
        self.assertEqual(self.aborted_logins(), 2)

    def test_giving_up_at_a_jump_host_holds_for_all_nodes(self):
        self.boot(ssh="IdentityFile /run/locked\nHost far*\n  ProxyJump root@near", sshd=KEYS_ONLY)
        console = self.terminal("check", hosts="root@far1,root@far2,root@far3")
        console.see("Enter passphrase")
        console.keys("C-d")
        self.assert_exit(console, 2)
        self.assertEqual(self.connections(), 2)

    def test_a_jump_host_that_forwards_agents_does_not_get_holters(self):
        self.boot(ssh="IdentityFile /run/locked\nHost far\n  ProxyJump root@127.0.0.1\n"
                  "Host 127.0.0.1\n  ForwardAgent yes\n  ControlMaster auto\n  ControlPath /run/near\n  ControlPersist 60")
        self.addCleanup(subprocess.run, ["ssh", "-qO", "exit", "root@127.0.0.1"], check=False)
        console = self.terminal(hosts="root@far")
        self.answer_each(console, "Enter passphrase", 2, PHRASE)
        console.see(r"\bweb\b")
        listed = subprocess.run(["ssh", "-oBatchMode=yes", "root@127.0.0.1", "ssh-add -l; echo end"], capture_output=True, text=True, check=True)
        self.assertNotIn("ED25519", listed.stdout)

    def test_a_proxy_command_gets_no_agent_although_its_hosts_share_the_key(self):
        # On a busy host, the default key exchange can outlast holter's ConnectTimeout.
        hop = "ssh -F none -oKexAlgorithms=curve25519-sha256 -i /run/key -W localhost:22 localhost"
        proxy = self.write("proxy", f'echo "agent $SSH_AUTH_SOCK." >>{self.folder.name}/proxy.log\nexec {hop}\n')
        self.boot(ssh=f"IdentityFile /run/locked\nProxyCommand sh {proxy}")
        # As with OpenSSH 10.5.
        self.use_ssh('#!/bin/sh\ncase $* in *IdentityAgent*) export SSH_AUTH_SOCK=leaked; esac\nexec /usr/bin/ssh "$@"\n')
        console = self.terminal("check", hosts="root@one,root@two")
        self.answer(console, "Enter passphrase", PHRASE)
        self.assert_exit(console, 0)
        self.assertEqual(set(self.log("proxy").splitlines()), {"agent ."})

    def test_an_old_ssh_begins_one_pam_login(self):
        self.prepare(sshd=INTERACTIVE, pam=f"auth optional pam_exec.so log={self.folder.name}/pam.log /bin/echo begun\n{PAM}")
        self.use_ssh(OLD_SSH)
        console = self.terminal("check")
        self.reply(console, 1, PASSWORD)
        self.assert_exit(console, 0)
        self.assertEqual(self.log("pam").count("begun"), 1)

    def test_the_users_session_settings_are_overridden(self):
        self.boot(ssh="IdentityFile /run/key\nRemoteCommand tmux\nSessionType none\nStdinNull yes\nForkAfterAuthentication yes")
        self.assertIn("CLUSTER OK", self.batch("check", hosts="root@one"))

    def test_the_login_password_goes_only_to_its_key(self):
        self.prepare(ssh=UNVERIFIED)
        console = self.terminal()
        self.reply(console, 1, PASSWORD)
        self.await_logins(console, 1)
        self.disconnect()
        self.await_logins(console, 2)
        self.reinstall()
        console.see("Press r to log in")
        self.assertEqual(self.log("sshd").count("Accepted password"), 2)
        self.await_prompt(console, "the host key of one may have changed")
        self.answer(console, LOGIN, PASSWORD)
        self.await_logins(console, 3)

    def test_the_sudo_password_goes_only_to_its_key(self):
        self.boot(ssh=f"IdentityFile /run/key\n{UNVERIFIED}")
        console = self.terminal()
        self.answer(console, ASKS, PASSWORD)
        self.await_readers(console, 1)
        self.reinstall()
        console.see("No sudo on one. Press r to log in.")
        self.assertEqual((self.log("holter").count("started the node reader"), self.sudo_failures()), (1, 0))
        console.keys("r")
        self.answer(console, ASKS, PASSWORD)
        self.await_readers(console, 2)

    def test_the_sudo_password_does_not_reach_a_new_key_through_the_users_master(self):
        def log_in():
            subprocess.run(["ssh", "-fNM", "-i/run/key", "oper@one"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)

        self.boot(ssh=f"ControlPath /run/theirs\n{UNVERIFIED}", sshd=KEYS_ONLY)
        self.addCleanup(subprocess.run, ["ssh", "-qO", "exit", "oper@one"], capture_output=True, check=False)
        log_in()
        console = self.terminal()
        self.answer(console, ASKS, PASSWORD)
        self.await_readers(console, 1)
        self.reinstall()
        wait_until(lambda: not os.path.exists("/run/theirs"))
        log_in()
        wait_until(lambda: console.keys("r") or self.log("holter").count(": connected") == 2, console.written, console)
        self.assertIn("the host key has changed", self.log("holter"))

    def test_an_old_ssh_that_accepts_any_key_sends_a_password_once(self):
        self.prepare(ssh=UNVERIFIED)
        self.use_ssh(OLD_SSH)
        console = self.terminal()
        self.reply(console, 1, PASSWORD)
        self.await_logins(console, 1)
        self.reinstall()
        self.await_prompt(console, "the host key of one may have changed")
        self.assertEqual(self.log("sshd").count("Accepted password"), 1)

    def test_a_loopback_address_shares_a_password_only_with_a_known_key(self):
        self.prepare(ssh="NoHostAuthenticationForLocalhost yes")
        for known_hosts, prompts in ("/etc/ssh/ssh_known_hosts", 1), ("none", 2):
            self.put("/etc/ssh/ssh_config", f"GlobalKnownHostsFile {known_hosts}\n" + sshd_case.read("/etc/ssh/ssh_config"))
            console = self.terminal("check", hosts=TWO)
            self.answer_each(console, "password:", prompts, PASSWORD)
            self.assert_exit(console, 0)

    def test_a_second_method_asks_for_its_own_password(self):
        self.prepare(sshd="AuthenticationMethods password,keyboard-interactive\nKbdInteractiveAuthentication yes\n")
        console = self.terminal("check", hosts=TWO)
        for count in 1, 2, 3:
            self.reply(console, count, PASSWORD)
        self.assert_exit(console, 0)
        self.assertNotIn("wrong", console.written())
        self.assertEqual(self.failures(), 0)

    def test_an_expired_password_is_named(self):
        self.prepare(pam=EXPIRING)
        self.expire_password()
        console = self.terminal("check", hosts=TWO)
        self.reply(console, 1, PASSWORD)
        self.assert_exit(console, 2)
        self.assertRegex(console.written(), "CLUSTER CRITICAL.*the password has expired.*change it")
        self.assertEqual(self.failures(), 0)

    def test_a_password_that_is_changed_during_the_login_is_not_sent_again(self):
        self.prepare(sshd=INTERACTIVE, pam=EXPIRING)
        self.expire_password()
        console = self.terminal("check", hosts=TWO)
        self.reply(console, 1, PASSWORD)
        for question, text in ("Current password:$", PASSWORD), ("New password:$", PHRASE), ("Retype new password:$", PHRASE):
            self.answer(console, question, text)
        self.reply(console, 2, PHRASE)
        self.assert_exit(console, 0)
        self.assertEqual(self.failures(), 0)

    def test_a_security_key_asks_for_its_pin_and_a_touch_on_each_host(self):
        self.boot(sshd=KEYS_ONLY)
        subprocess.run([self.need("cc"), "-shared", "-fPIC", f"{SOURCE}/tests/fixtures/security_key.c", "-lhogweed", "-lnettle", "-o", PROVIDER], check=True)
        key = f"{self.folder.name}/token"
        subprocess.run(["ssh-keygen", "-qt", "ed25519-sk", "-w", PROVIDER, "-N", "", "-f", key], stdin=subprocess.DEVNULL, capture_output=True, check=True)
        self.put("/run/key.pub", sshd_case.read(f"{key}.pub"))
        pathlib.Path("/etc/ssh/ssh_config").write_text(f"{SSH}IdentityFile {key}\nSecurityKeyProvider {PROVIDER}\n")
        console = self.terminal("check", hosts="root@one,root@two")
        self.answer_each(console, "Enter PIN", 2, "2468")
        self.assert_exit(console, 0)
        self.assertRegex(console.written(), "(?ms)^Confirm user presence.*logging in to.*^Confirm user presence")


if __name__ == "__main__":
    overlap.main(3, sshd_case.main)
