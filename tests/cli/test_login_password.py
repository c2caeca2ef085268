#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""When holter asks for an ssh login password, which prompts get it, and where it keeps it."""

import glob
import os
import pathlib
import re
import signal
import subprocess

import overlap
import sshd_case
from cli_case import wait_until
from login_case import ASKS, INTERACTIVE, LOGIN, OLD_SSH, PAM, PASSWORD, PHRASE, THREE, PasswordCase, await_end, find_holter
from test_sudo_password import mappings_with

# pam_stress accepts any answer to a prompt of its own.
CODE = "STRESS Password:$"
WITH_CODE = "auth requisite pam_unix.so nodelay\nauth sufficient pam_stress.so\n" + PAM


class LoginPassword(PasswordCase):
    def add_odd_host(self, path, text):
        """The host "odd" has another sshd, which sees this text in that file."""
        pathlib.Path("/etc/ssh/ssh_config").write_text("Host odd\n  Port 23\n" + sshd_case.read("/etc/ssh/ssh_config"))
        self.start("unshare", "--mount", "sh", "-ec", f'mount --bind {self.write("odd", text)} {path}; exec "$@"', "sh", "/usr/sbin/sshd", "-D", "-p", "23",
                   "-f", f"{self.folder.name}/sshd_config", "-E", f"{self.folder.name}/odd.log")
        wait_until(lambda: "listening" in self.log("odd"))

    def change_password(self):
        self.addCleanup(self.set_password, PASSWORD)
        self.set_password(PHRASE)

    def disconnect_one(self):
        os.kill(int(subprocess.check_output(["pgrep", "--oldest", "--full", "^sshd(-session)?: oper@"])), signal.SIGTERM)

    def are_all_denied(self):
        return all(re.search(f"ssh {host}: .*Permission denied", self.log("holter")) for host in THREE.split(","))

    def check_one_prompt(self):
        console = self.terminal("status", hosts=THREE)
        self.reply(console, 1, PASSWORD)
        self.assert_exit(console, 0)
        self.assertEqual((self.prompts(console), self.failures(), self.log("sshd").count("Accepted")), (1, 0, 3), console.written())

    def test_one_password_serves_all_hosts(self):
        self.prepare()
        self.check_one_prompt()

    def test_it_also_serves_keyboard_interactive(self):
        self.prepare(sshd=INTERACTIVE)
        self.check_one_prompt()

    def test_it_also_serves_an_ssh_that_cannot_be_forced_to_use_askpass(self):
        self.prepare()
        self.use_ssh(OLD_SSH)
        self.check_one_prompt()

    def test_a_restart_of_sshd_needs_no_question_and_the_password_is_in_one_page(self):
        self.prepare()
        console = self.terminal(hosts=THREE)
        self.reply(console, 1, PASSWORD)
        self.await_logins(console, 3)
        os.kill(int(subprocess.check_output(["pgrep", "--oldest", "-x", "sshd", "--runstates=DRS"])), signal.SIGHUP)
        wait_until(lambda: self.log("sshd").count("listening") == 2)
        self.disconnect()
        self.await_logins(console, 6)
        console.see(r"\bweb\b", lost="password|logged in")
        found = subprocess.run(["sh", "-c", f"grep -rlsF -f - {self.folder.name} /dev/shm /proc/[0-9]*/cmdline /proc/[0-9]*/environ"],
                               input=PASSWORD, capture_output=True, text=True, check=False)
        self.assertEqual((found.stdout, glob.glob("/dev/shm/*/*.ask"), self.failures()), ("", [], 0))
        self.assertEqual([" dd" in flags for flags in mappings_with(find_holter(), PASSWORD.encode())], [True])

    def test_sudo_asks_for_its_own(self):
        self.prepare(rules="oper ALL = (ALL) ALL")
        console = self.terminal("status", hosts=THREE)
        self.reply(console, 1, PASSWORD)
        self.answer(console, ASKS, PASSWORD)
        self.assert_exit(console, 0)
        self.assertEqual(console.written().count("password"), 2, console.written())

    def test_a_wrong_password_is_asked_again_on_the_same_host(self):
        self.prepare()
        for second, status, failures in (PASSWORD, 0, 1), ("wrong again", 2, 2):
            subprocess.run(["faillock", "--reset"], check=True)
            console = self.terminal("check", hosts=THREE)
            self.reply(console, 1, "wrong")
            self.reply(console, 2, second)
            self.assert_exit(console, status)
            [host] = re.findall(r"logging in to oper@(\w+)", console.written())
            self.assertIn(f"wrong password (tried on {host} only)", console.written())
            self.assertEqual((self.prompts(console), self.failures()), (2, failures))

    def test_enter_skips_and_ctrl_c_quits(self):
        self.prepare(sshd=INTERACTIVE)
        for key, status in ("Enter", 2), ("C-c", 130):
            console = self.terminal("check", hosts=THREE)
            wait_until(lambda: re.search(LOGIN, console.cursor_line()), console.written, console)
            console.keys(key)
            self.assert_exit(console, status)
            await_end("ssh")
            self.assertEqual((self.prompts(console), self.failures()), (1, 0))

    def test_a_host_with_another_password_is_tried_once(self):
        self.prepare()
        self.set_password(PHRASE)
        shadow = sshd_case.read("/etc/shadow")
        self.set_password(PASSWORD)
        self.add_odd_host("/etc/shadow", shadow)
        console = self.terminal(hosts="oper@one,oper@odd")
        first = console.see("logging in to")
        passwords = [PHRASE, PASSWORD] if "odd" in first else [PASSWORD, PHRASE]
        self.reply(console, 1, passwords[0])
        self.await_prompt(console, "the last password is wrong for")
        self.answer(console, LOGIN, passwords[1])
        self.await_logins(console, 2)
        self.disconnect()
        self.await_logins(console, 4)
        self.assertEqual(self.failures(), 1)

    def test_a_password_that_works_only_once_fails_on_one_host(self):
        self.addCleanup(self.set_password, PASSWORD)
        script = self.write("change", f"echo 'oper:{PHRASE}' | /usr/sbin/chpasswd --crypt-method=SHA256\n")
        self.prepare(pam=f"{PAM}session optional pam_exec.so type=open_session /bin/sh {script}\n")
        console = self.terminal("status", hosts=THREE)
        self.reply(console, 1, PASSWORD)
        self.reply(console, 2, PHRASE)
        self.assert_exit(console, 0)
        self.assertEqual((self.prompts(console), self.failures()), (2, 1))

    def test_a_changed_password_is_tried_once_and_replaced_for_all_hosts(self):
        self.prepare()
        console = self.terminal(hosts=THREE)
        self.reply(console, 1, PASSWORD)
        self.await_logins(console, 3)
        self.change_password()
        self.disconnect_one()
        self.await_prompt(console, "the last password is wrong for")
        self.answer(console, LOGIN, PHRASE)
        self.await_logins(console, 4)
        self.disconnect()
        self.await_logins(console, 7)
        self.assertEqual(self.failures(), 1)

    def test_a_mistyped_replacement_uses_up_the_tries_of_all_hosts(self):
        self.prepare()
        console = self.terminal(hosts=THREE)
        self.reply(console, 1, PASSWORD)
        self.await_logins(console, 3)
        self.change_password()
        self.disconnect_one()
        self.await_prompt(console, "the last password is wrong for")
        self.answer(console, LOGIN, "wrong")
        console.see("Press r to log in")
        self.disconnect()
        wait_until(self.are_all_denied, console.written, console)
        self.assertEqual(self.failures(), 2)
        self.await_prompt(console, "2 wrong passwords so far")

    def test_separate_copies_of_a_changed_password_fail_twice_in_all(self):
        def skip_prompts():
            if re.search(LOGIN, console.cursor_line()):
                console.keys("Enter")
            return self.are_all_denied()

        self.prepare(ssh="StrictHostKeyChecking accept-new")
        console = self.terminal(hosts=THREE)
        for count in 1, 2, 3:
            self.reply(console, count, PASSWORD)
        self.await_logins(console, 3)
        self.change_password()
        self.disconnect()
        wait_until(skip_prompts, console.written, console)
        self.assertEqual(self.failures(), 2)

    def test_a_host_that_is_booting_does_not_discredit_it(self):
        def retry_until(condition):
            wait_until(lambda: console.keys("r") or condition(), console.written, console, pause=0.2)

        self.prepare(sshd=INTERACTIVE, pam=PAM + "account required pam_nologin.so\n")
        console = self.terminal()
        self.reply(console, 1, PASSWORD)
        self.await_logins(console, 1)
        self.addCleanup(pathlib.Path("/run/nologin").unlink, missing_ok=True)
        pathlib.Path("/run/nologin").write_text("System is booting up.\n")
        self.disconnect()
        # A login takes two connections. When the fifth login begins, three have been denied.
        retry_until(lambda: self.connections() > 2 * 4)
        os.unlink("/run/nologin")
        retry_until(lambda: self.log("holter").count(": connected") == 2)

    def test_a_one_time_code_is_asked_for_each_host(self):
        self.prepare(sshd=INTERACTIVE, pam=WITH_CODE)
        console = self.terminal("status", hosts=THREE)
        self.reply(console, 1, PASSWORD)
        for count in 1, 2, 3:
            wait_until(lambda: console.written().count("STRESS") == count, console.written, console)
            self.answer(console, CODE, "123456")
        self.assert_exit(console, 0)
        self.assertEqual((self.prompts(console), self.connections()), (1, 6))
        self.assertNotIn("123456", console.written())

    def test_a_jump_host_never_gets_it_although_its_prompt_is_the_same(self):
        self.prepare()
        console = self.terminal("status", hosts="oper@one,oper@behind")
        for count in 1, 2:
            self.reply(console, count, PASSWORD)
        self.assert_exit(console, 0)
        self.assertEqual((self.prompts(console), self.log("sshd").count("Accepted"), self.log("sshd").count("Failed")), (2, 3, 0))

    def test_a_question_cannot_control_the_terminal(self):
        self.prepare()
        question = r"mine\r\033[2K\302\233\233\342\200\256 forged:"
        proxy = self.write("proxy", f'"$SSH_ASKPASS" "$(printf \'{question}\')" >/dev/null\n')
        self.put("/etc/ssh/ssh_config", f"ProxyCommand /bin/sh {proxy}\n")
        self.answer(self.terminal("status"), r"^mine\?\?\[2K\?{6} forged:$", "")

    def test_another_user_does_not_get_it(self):
        self.prepare(rules="ALL ALL = (ALL) NOPASSWD: ALL")
        console = self.terminal("status", hosts="oper@one,member@two")
        for count in 1, 2:
            wait_until(lambda: console.written().count("password:") == count, console.written, console)
            self.answer(console, "password:$", PASSWORD)
        self.assert_exit(console, 0)

    def test_another_cluster_does_not_get_it(self):
        self.prepare()
        text = "".join(f'cluster {name} {{\n pacemaker = off\n corosync = off\n haproxy = "ssh:oper@{name}:{sshd_case.SOCKET}"\n}}\n' for name in ("a", "b"))
        self.arguments = lambda hosts: (f"--config={self.write('holter.conf', text)}",)
        console = self.terminal("status")
        for count in 1, 2:
            self.reply(console, count, PASSWORD)
        self.assert_exit(console, 0)

    def test_a_key_that_nobody_has_verified_does_not_get_it(self):
        self.prepare(ssh="GlobalKnownHostsFile none\nStrictHostKeyChecking accept-new")
        console = self.terminal("status", hosts="oper@one,oper@two")
        for count in 1, 2:
            self.reply(console, count, PASSWORD)
        self.assert_exit(console, 0)

    def test_a_new_key_gets_it_once_the_user_has_confirmed_it(self):
        self.prepare(ssh="GlobalKnownHostsFile none\nHost two\n  HostKeyAlias second")
        console = self.terminal("status", hosts="oper@one,oper@two")
        self.answer(console, "continue connecting", "yes")
        self.answer(console, "password:$", PASSWORD)
        wait_until(lambda: console.written().count("continue connecting") == 2, console.written, console)
        self.answer(console, "continue connecting", "yes")
        self.assert_exit(console, 0)
        self.assertEqual((console.written().count("password:"), console.written().count("? yes")), (1, 2))


if __name__ == "__main__":
    overlap.main(3, sshd_case.main)
