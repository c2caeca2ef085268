#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""ssh logins that need the user, that are denied, or that are lost."""

import os
import pathlib
import re
import shutil
import subprocess
import threading

import cli_case
import overlap
import sshd_case
from cli_case import HOLTER, LONG_TIMEOUT, wait_until
from login_case import ASKS, PASSWORD, PHRASE, SSH, THREE, LoginCase, await_end, find_holter
from tmux_console import live


class Login(LoginCase):
    def test_a_service_tries_a_denied_login_once(self):
        self.boot()
        self.start(HOLTER, "record", *self.arguments("nobody-has-this@one"), "--haproxy=ssh:nobody-has-this@one:/run/none", "--interval=200ms",
                   f"--recordings={self.folder.name}/recordings", stdout=subprocess.DEVNULL, stdin=subprocess.DEVNULL)
        self.await_failed_polls(8)
        self.assertEqual(self.connections(), 1)

    def test_the_console_tries_again_only_after_a_key(self):
        self.boot(sshd="PasswordAuthentication no\nKbdInteractiveAuthentication no\n")
        console = self.terminal("--haproxy=ssh:typo@one:/run/none", hosts="typo@one")
        console.see("Not logged in to one. Press r to log in.")
        console.see("login was denied", lost="--host|Permission denied|CRITICAL")
        self.await_failed_polls(2)
        self.assertEqual(self.connections(), 1)
        console.keys("r")
        wait_until(lambda: self.connections() == 2)

    def test_a_denied_login_is_named_once(self):
        self.boot(ssh="IdentityFile /run/locked")
        self.assertEqual(self.batch("doctor", hosts=THREE).count("ssh-add"), 1)
        self.assertIn("login was denied", self.batch("check", hosts=THREE))

    def test_a_jump_host_gets_no_empty_password(self):
        self.boot(sshd="KbdInteractiveAuthentication no\n")
        self.assertIn("login was denied", self.batch("check", hosts="oper@behind"))
        self.assertNotRegex(self.log("sshd"), "Failed (password|none)")
        self.assertIn("ssh oper@behind: the login needs input on a terminal", self.log("holter"))
        console = self.terminal("status", hosts="root@behind")
        self.answer(console, "oper@localhost's password:", PASSWORD)
        self.assert_exit(console, 0)

    def test_a_declined_question_is_a_denial_but_its_wording_is_not(self):
        self.boot()
        reason = "the login needs input on a terminal"
        # The proxy stands in for a question of ssh's own, such as for a PIN.
        self.put("/etc/ssh/ssh_config", f"""ProxyCommand /bin/sh {self.write("asks", 'exec "$SSH_ASKPASS" PIN:')}\n""")
        self.assertIn("login was denied", self.batch("check"))
        self.assertIn(f"ssh oper@one: {reason}\n", self.log("holter"))
        self.put("/etc/ssh/ssh_config", f"""ProxyCommand /bin/sh {self.write("prints", f"echo {reason} >&2")}\n""")
        text = self.batch("check")
        self.assertIn("CRITICAL", text)
        self.assertNotIn("login was denied", text)

    def test_a_locked_key_is_named_before_the_denial(self):
        self.boot(ssh="IdentityFile /run/locked", sshd="PasswordAuthentication no\nKbdInteractiveAuthentication no\n")
        console = self.terminal("check")
        console.see("Enter passphrase")
        console.keys("C-d")
        console.ended()
        self.assertRegex(self.log("holter"), "ssh oper@one: the login needs input on a terminal; .*Permission denied")

    def test_a_report_without_a_recording_asks_for_nothing(self):
        self.boot(ssh="IdentityFile /run/locked")
        console = self.terminal("report", hosts=THREE, timeout=f"--recordings={self.folder.name}/none")
        console.ended()
        self.assertIn("no recording", console.written())
        self.assertEqual(self.connections(), 0)

    def test_ctrl_c_at_the_start_quits_the_console(self):
        self.boot(ssh="IdentityFile /run/locked")
        for answers, question in ((), "Enter passphrase"), ((PHRASE,), ASKS):
            console = self.terminal(hosts=THREE)
            for text in answers:
                self.answer(console, "Enter passphrase", text)
            console.see(question)
            console.keys("C-c")
            self.assert_exit(console, 130)
            await_end("ssh-agent")

    def test_ssh_asks_once_for_all_hosts_and_loops(self):
        self.boot(ssh="IdentityFile /run/locked\nGlobalKnownHostsFile none")
        console = self.terminal("review", hosts="root@one,root@two")
        self.answer(console, "continue connecting", "yes")
        self.answer(console, "Enter passphrase", PHRASE)
        console.see("web")
        console.ended()
        self.assertEqual((console.written().count("Enter passphrase"), console.written().count("logging in to")), (1, 1))
        await_end("ssh")
        await_end("ssh-agent")

    def test_a_lost_connection_needs_no_question_and_a_kill_leaves_no_agent(self):
        self.boot(ssh="IdentityFile /run/locked\nForwardAgent yes")
        console = self.terminal(hosts=THREE)
        self.answer(console, "Enter passphrase", PHRASE)
        self.answer(console, ASKS, PASSWORD)
        self.await_readers(console, 3)
        self.disconnect()
        self.await_readers(console, 6)
        console.see(r"\bweb\b", lost="passphrase|password")
        self.assertEqual(environments_with("SSH_AUTH_SOCK"), {"sh"})  # which ends the agent
        os.kill(find_holter(), 9)
        await_end("ssh-agent")

    def test_only_holter_inherits_the_agent(self):
        self.boot(ssh="IdentityFile /run/locked")
        seen = f"{self.folder.name}/environment"
        script = self.write("source", f"env >{seen}.new; echo >>{seen}.runs; mv {seen}.new {seen}\n")
        console = self.terminal(f"--haproxy=exec:sh {script}", f"--haproxy=ssh:root@one:{sshd_case.SOCKET}", hosts="root@one")
        self.answer(console, "Enter passphrase", PHRASE)
        console.see(r"\bweb\b")
        runs = len(sshd_case.read(f"{seen}.runs"))
        wait_until(lambda: console.keys("r") or len(sshd_case.read(f"{seen}.runs")) > runs + 2)
        self.assertIn("HOLTER_ACCESS", sshd_case.read(seen))
        self.assertNotRegex(sshd_case.read(seen), "SSH_AUTH_SOCK|SSH_AGENT")
        agent = re.search(r"ssh-agent -a (\S+)", subprocess.check_output(["ps", "-eww", "-o", "args"], text=True))[1]
        for environment, status in ({"HOLTER_SSH_AGENT": agent}, 0), ({}, 2):
            done = cli_case.run("check", *self.arguments("root@two"), LONG_TIMEOUT, env={"HOME": self.folder.name, **environment})
            self.assertEqual(done.returncode, status, done.stdout)

    def test_the_users_agent_gets_a_key_only_by_their_configuration(self):
        self.boot()
        own = f"{self.folder.name}/agent"
        self.start("ssh-agent", "-D", "-a", own, stdout=subprocess.DEVNULL)
        wait_until(lambda: os.path.exists(own))
        for setting, prompts, is_added in ("", 1, False), (f"IdentityAgent {own}", 2, False), ("AddKeysToAgent yes", 1, True):
            pathlib.Path("/etc/ssh/ssh_config").write_text(f"{SSH}IdentityFile /run/locked\n{setting}\n")
            console = self.terminal("status", hosts="root@one,root@two", agent=own)
            for count in range(1, prompts + 1):
                wait_until(lambda: console.written().count("Enter passphrase") == count, console.written)
                self.answer(console, "Enter passphrase", PHRASE)
            self.assert_exit(console, 0)
            listed = subprocess.run(["ssh-add", "-l"], env={**os.environ, "SSH_AUTH_SOCK": own}, capture_output=True, check=False)
            self.assertEqual(listed.returncode == 0, is_added, setting)

    def test_a_jump_host_shares_the_key_after_the_first_login(self):
        self.boot(ssh="IdentityFile /run/locked\nHost far*\n  ProxyJump root@near")
        console = self.terminal("status", hosts="root@far1,root@far2,root@far3")
        for count in 1, 2:
            wait_until(lambda: console.written().count("Enter passphrase") == count, console.written)
            self.answer(console, "Enter passphrase", PHRASE)
        self.assert_exit(console, 0)

    def test_the_console_makes_way_for_each_prompt(self):
        # Hosts whose keys need no confirmation share no password.
        self.boot(ssh="PubkeyAuthentication no\nStrictHostKeyChecking no", sshd="KbdInteractiveAuthentication no\nPermitRootLogin yes\n")
        console = self.terminal(hosts="root@one,root@two,root@three")
        for count in 1, 2, 3:
            wait_until(lambda: console.written().count("password:") == count, console.written)
            self.assertRegex(console.written() + "\n", r"\A(\[holter\] logging in to \S+\n.* password:\n)+\Z")
            self.answer(console, "password:", PHRASE)
        console.see(r"\bweb\b", lost="password|clock")

    def test_a_lost_login_is_one_line_until_it_is_back(self):
        self.boot(sshd="PasswordAuthentication no\nKbdInteractiveAuthentication no\n")
        self.put("/etc/ssh/ssh_config", f"Host two\n  IdentityFile /run/second\n  IdentitiesOnly yes\nHost one\n  IdentityFile /run/key\n{SSH}")
        self.addCleanup(pathlib.Path("/run/second").unlink, missing_ok=True)
        shutil.copy("/run/key", "/run/second")
        self.set_sudoers("ALL ALL = (ALL) NOPASSWD: ALL\n")
        hosts = "root@one,oper@two"
        console = self.terminal(hosts=hosts)
        console.see(live())
        os.unlink("/run/second")
        self.disconnect()
        console.see(r"\? Not logged in to two, so its HAProxy is not monitored. Press r to log in.")
        console.see(" OK  no problems in what is monitored", lost="cannot|WARNING| next  ")
        self.assertRegex(self.batch("check", hosts=hosts), "WARNING.* cannot log in to two.*ssh-add")
        text = " ".join(self.batch("status", hosts=hosts).split())
        self.assertRegex(text, "WARNING: .* Not logged in to two, so its HAProxy is not monitored: .*ssh-add")
        self.assertNotRegex(text, "Press|cannot log in")
        shutil.copy("/run/key", "/run/second")
        console.keys("r")
        console.see(live(), lost="logged in|WARNING")

    def test_status_has_one_cause_if_it_can_read_nothing(self):
        self.boot(ssh="IdentityFile /run/locked")
        text = self.batch("status", hosts=THREE)
        self.assertRegex(text, "CRITICAL: .*\n +holter cannot read the cluster\n +Not logged in to one, two and three: the ssh login was denied")
        self.assertEqual(text.count("\n"), 4, text)

    def test_unreachable_hosts_are_one_cause(self):
        self.boot(ssh="Port 23")
        self.arguments = lambda hosts: (f"--host={hosts}",)
        text = self.batch("status", hosts=THREE)
        self.assertRegex(text, "(?s)CRITICAL: .*ssh fails for every host.*Connection\\s+refused")
        self.assertNotRegex(text, "cannot read|Sources|--host=NODE")
        console = self.terminal(hosts=THREE)
        console.see("Check the host names", lost="cannot read|--host|to log in")

    def test_the_wait_is_no_timeout(self):
        self.boot()
        console = self.terminal("status", timeout="--timeout=15s")
        console.see(ASKS)
        threading.Event().wait(16)  # the slow user is the subject
        self.answer(console, ASKS, PASSWORD)
        self.assert_exit(console, 0)

    def test_the_console_recovers_from_a_typo_and_a_lost_connection(self):
        self.boot()
        console = self.terminal()
        self.answer(console, ASKS, "wrong")
        self.correct(console, "wrong again")
        console.see("No sudo on one. Press r to log in.")
        console.see("rejected the password", lost="--host|socket")
        console.keys("r")
        console.see("one more may lock the account")
        console.keys("C-c")
        console.lose("sudo password for")
        console.keys("r")
        self.answer(console, ASKS, PASSWORD)
        console.see(r"\bweb\b", lost="password")
        self.disconnect()
        wait_until(lambda: self.log("holter").count("started the node reader") == 2, console.written)
        console.keys("q")
        self.assert_exit(console, 0)
        self.assertEqual(self.sudo_failures(), 2)

    def test_a_host_with_a_changed_key_gets_no_password(self):
        self.boot(ssh="IdentityFile /run/key\nStrictHostKeyChecking no")
        subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-f", f"{self.folder.name}/other"], check=True)
        self.put("/etc/ssh/ssh_known_hosts", "localhost " + sshd_case.read(f"{self.folder.name}/other.pub"))
        console = self.terminal("doctor")
        console.see("the host key has changed", lost=ASKS)


def environments_with(name):
    """The programs that have this variable."""
    found = subprocess.run(["sh", "-c", f"grep -lsz ^{name}= /proc/[0-9]*/environ"], capture_output=True, text=True, check=False)
    return {sshd_case.read(path.replace("environ", "comm")).strip() for path in found.stdout.split()}


if __name__ == "__main__":
    overlap.main(3, sshd_case.main)
