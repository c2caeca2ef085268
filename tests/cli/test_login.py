#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Logins that need the user, and logins that are denied, with real sshd, sudo and PAM. Attempts are counted in their logs."""

import os
import pathlib
import re
import shutil
import socket
import subprocess
import tempfile
import threading

import cli_case
import sshd_case
import test_lock
from cli_case import HOLTER, LONG_TIMEOUT, wait_until
from tmux_console import Console

PASSWORD = "correct horse $taple"
PHRASE = "a long phrase"
ASKS = r"sudo password for .*:$"
PAM = """auth sufficient pam_unix.so nodelay
auth [default=die] pam_faillock.so authfail deny=999 nodelay
account required pam_permit.so
session required pam_permit.so
"""
SSH = """Host behind
  ProxyJump oper@gate
Host gate
  PubkeyAuthentication no
Host *
  HostName localhost
  UserKnownHostsFile /run/known_hosts
  KexAlgorithms curve25519-sha256
"""
THREE = "oper@one,oper@two,oper@three"


class Login(sshd_case.SshdCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        subprocess.run(["sh", "-ec", f"""useradd --no-log-init --home-dir=/ --shell=/bin/sh oper
            printf '%s\\n' 'oper:{PASSWORD}' 'member:{PASSWORD}' 'root:{PHRASE}' | chpasswd --crypt-method=SHA256
            cp /run/key /run/locked; ssh-keygen -qp -a 1 -N '{PHRASE}' -f /run/locked >/dev/null
            mkdir /run/faillock /run/dev; cp -a /dev/null /dev/zero /dev/urandom /dev/tty /run/dev"""], check=True)
        pathlib.Path("/etc/pam.d/sudo").write_text(PAM)

    def boot(self, rules="oper ALL = (ALL) ALL", ssh="IdentityFile /run/key", sshd="", package=False):
        self.need("faillock")
        self.need("tmux")
        pathlib.Path("/run/known_hosts").unlink(missing_ok=True)
        subprocess.run(["faillock", "--reset"], check=True)
        self.put("/etc/ssh/ssh_config", f"{SSH}{ssh}\n")
        # OpenSSH 9.8 would hold one test's denials against its later logins.
        if b"persourcepenalties" in pathlib.Path("/usr/sbin/sshd").read_bytes():
            sshd += "PerSourcePenalties no\n"
        super().boot(sshd, "mount --bind /run/dev /dev" + ("" if package else "; mount -t tmpfs none /usr/libexec/holter"))
        self.set_sudoers(f"Defaults !fqdn, timestamp_timeout=0, loglinelen=0\nroot ALL = (ALL) ALL\n{rules}\n")

    def arguments(self, hosts):
        return f"--host={hosts}", "--pacemaker=off", "--corosync=off", f"--log-file={self.folder.name}/holter.log"

    def terminal(self, *words, hosts="oper@one", timeout=LONG_TIMEOUT, agent=None):
        # tmux scrolls the first line away when the program ends.
        command = ["sh", "-c", 'echo; exec "$@"', "sh", "env", f"SSH_AUTH_SOCK={agent}" if agent else "--unset=SSH_AUTH_SOCK", f"HOME={self.folder.name}",
                   HOLTER, *words, *self.arguments(hosts), timeout]
        console = Console(tempfile.mkdtemp(dir=self.folder.name), command, columns=200, lines=100)
        self.addCleanup(console.close)
        return console

    def answer(self, console, question, text):
        wait_until(lambda: re.search(question, console.written().rpartition("\n")[2]), console.written, console)
        console.keys("-l", text + "\r")

    def correct(self, console, text):
        console.see("wrong password")
        self.answer(console, ASKS, text)

    def await_readers(self, console, count):
        wait_until(lambda: self.log("holter").count("started the node reader") >= count, console.written, console)

    def batch(self, *words, hosts="oper@one"):
        return cli_case.run(*words, *self.arguments(hosts), LONG_TIMEOUT, env={"HOME": self.folder.name}).stdout

    def assert_exit(self, console, status):
        self.assertEqual(console.ended(), status, console.written())

    def sudo_failures(self):
        await_end("sudo")
        return len(re.findall(r"V$", subprocess.check_output(["faillock", "--user", "oper"], text=True), re.MULTILINE))

    def connections(self):
        return self.log("sshd").count("Connection from")

    def await_failed_polls(self, count):
        wanted = self.log("holter").count("Permission denied") + count
        wait_until(lambda: self.log("holter").count("Permission denied") >= wanted, lambda: self.log("holter"))

    def disconnect(self):
        for pid in subprocess.check_output(["pgrep", "--full", "^sshd(-session)?: oper@"]).split():
            os.kill(int(pid), 15)

    def listen_to_syslog(self):
        lines = []
        listener = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        listener.bind("/run/dev/log")
        self.addCleanup(os.unlink, "/run/dev/log")
        threading.Thread(target=lambda: [lines.append(line.decode()) for line in iter(lambda: listener.recv(9999), b"")], daemon=True).start()
        return lines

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

    def test_without_a_terminal_sudo_is_tried_once_and_named_once(self):
        self.boot("Defaults noninteractive_auth\noper ALL = (ALL) ALL")
        text = self.batch("doctor", hosts=THREE)
        self.assertEqual((self.sudo_failures(), text.count("sudo needs a password")), (3, 1), text)
        self.assertLessEqual(text.count("\n"), 23, text)
        self.assertIn("sudo needs a password", self.batch("check"))
        self.assertEqual(self.sudo_failures(), 4)

    def test_a_denied_login_is_named_once(self):
        self.boot(ssh="IdentityFile /run/locked")
        self.assertEqual(self.batch("doctor", hosts=THREE).count("ssh-add"), 1)
        self.assertIn("login was denied", self.batch("check", hosts=THREE))

    def test_a_jump_host_gets_no_empty_password(self):
        self.boot(sshd="KbdInteractiveAuthentication no\n")
        self.assertIn("login was denied", self.batch("check", hosts="oper@behind"))
        self.assertNotRegex(self.log("sshd"), "Failed (password|none)")
        console = self.terminal("status", hosts="root@behind")
        self.answer(console, "oper@localhost's password:", PASSWORD)
        self.assert_exit(console, 0)

    def test_one_password_serves_all_hosts(self):
        self.boot()
        console = self.terminal("doctor", hosts=THREE)
        self.answer(console, ASKS, PASSWORD)
        self.assert_exit(console, 0)
        self.assertNotRegex(console.written(), "CANNOT|horse")
        self.assertEqual((self.sudo_failures(), console.written().count("password")), (0, 1))

    def test_the_prompt_names_the_account_that_sudo_asks_for(self):
        self.boot("Defaults:oper targetpw\nALL ALL = (ALL) ALL")
        console = self.terminal("status", hosts=THREE)
        self.answer(console, r"password for root on \w+ .*:$", PHRASE)
        self.assert_exit(console, 0)
        console = self.terminal("status", hosts="member@one")
        self.answer(console, "password for member on one .*:$", PASSWORD)
        self.assert_exit(console, 0)
        self.assertNotRegex(self.log("sudo") + subprocess.check_output(["faillock"], text=True), "(?m)incorrect|V$")

    def test_there_is_no_prompt_if_only_the_listing_needs_a_password(self):
        self.boot("Defaults listpw=always\noper ALL = (ALL) NOPASSWD: ALL")
        self.assert_exit(self.terminal("status"), 0)

    def test_holter_asks_once_sudo_begins_to_need_a_password(self):
        self.boot("Defaults listpw=always\noper ALL = (ALL) NOPASSWD: ALL")
        console = self.terminal()
        console.see(r"\bweb\b")
        self.set_sudoers("Defaults !fqdn, timestamp_timeout=0\noper ALL = (ALL) ALL\n")
        self.disconnect()
        wait_until(lambda: console.keys("r") or re.search(ASKS, console.written(), re.MULTILINE), console.written)
        self.assertEqual(self.sudo_failures(), 0)

    def test_a_long_lecture_hides_neither_prompt(self):
        lecture = self.write("lecture", "This system is for authorized use only.\n" * 2000)
        self.boot(f"Defaults lecture=always, lecture_file={lecture}\noper ALL = (ALL) ALL")
        console = self.terminal("status")
        self.answer(console, ASKS, "wrong")
        self.correct(console, PASSWORD)
        self.assert_exit(console, 0)

    def test_a_named_socket_gets_the_password_too(self):
        self.boot()
        self.arguments = lambda hosts: (f"--haproxy=ssh:{hosts}:{sshd_case.SOCKET}", "--pacemaker=off", "--corosync=off")
        for words in ("check",), ("do", "server-maint", "web/one", "--yes=one"):
            console = self.terminal(*words)
            self.answer(console, ASKS, PASSWORD)
            self.assert_exit(console, 0)
        self.assertEqual(self.sudo_failures(), 0)

    def test_a_wrong_password_is_asked_again_on_the_same_host(self):
        self.boot()
        for rule in "", "Defaults passwd_tries=1":
            self.set_sudoers(f"Defaults !fqdn, timestamp_timeout=0\n{rule}\noper ALL = (ALL) ALL\n")
            subprocess.run(["faillock", "--reset"], check=True)
            console = self.terminal("status", hosts=THREE)
            self.answer(console, ASKS, "wrong")
            self.correct(console, PASSWORD)
            self.assert_exit(console, 0)
            first, second = re.findall(r"sudo password for oper on (\w+)", console.written())
            self.assertEqual((second, self.sudo_failures()), (first, 1))
            self.assertIn(f"wrong password (tried on {first} only)", console.written())

    def test_a_slow_rejection_leaves_time_for_the_correction(self):
        self.boot()
        self.put("/etc/pam.d/sudo", "auth optional pam_faildelay.so delay=4000000\n" + PAM.replace(" nodelay", ""))
        console = self.terminal("status", hosts=THREE, timeout="--format=text")
        self.answer(console, ASKS, "wrong")
        self.correct(console, PASSWORD)
        self.assert_exit(console, 0)

    def test_wrong_passwords_stay_below_faillocks_default(self):
        self.boot()
        for second, failures in ("wrong again", 2), ("", 1):
            subprocess.run(["faillock", "--reset"], check=True)
            console = self.terminal("status", hosts=THREE)
            self.answer(console, ASKS, "wrong")
            self.correct(console, second)
            self.assert_exit(console, 3)
            self.assertIn("sudo rejected the password", " ".join(console.written().split()))
            self.assertEqual((self.sudo_failures(), console.written().count("sudo password for")), (failures, 2))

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

    def test_skipping_and_interrupting_cost_nothing(self):
        self.boot()
        for key in "Enter", "C-c":
            console = self.terminal("status", hosts=THREE)
            console.see(ASKS)
            console.keys(key)
            await_end("holter")
        self.assertEqual(self.sudo_failures(), 0)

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
        self.boot(ssh="PubkeyAuthentication no", sshd="KbdInteractiveAuthentication no\nPermitRootLogin yes\n")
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
        console.see("haproxy:one live .* haproxy:two live")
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
        console.see("haproxy:two live", lost="logged in|WARNING")

    def test_status_has_one_cause_if_it_can_read_nothing(self):
        self.boot(ssh="IdentityFile /run/locked")
        text = self.batch("status", hosts=THREE)
        self.assertRegex(text, "CRITICAL: .*\n +holter cannot read the cluster\n +Not logged in to one, two and three: the ssh login was denied")
        self.assertEqual(text.count("\n"), 7, text)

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

    def test_an_action_is_logged_under_the_operators_name(self):
        self.boot()
        lines = self.listen_to_syslog()
        console = self.terminal("do", "server-maint", "web/one", "--yes=one")
        self.answer(console, ASKS, PASSWORD)
        self.assert_exit(console, 0)
        self.assertRegex("\n".join(lines), r"holter\[\d+\]: oper : .*set server web/one state maint")

    def test_a_role_reads_without_a_prompt_and_acts_with_one_as_the_doctor_says(self):
        self.boot("member ALL = (ALL) CWD=* ALL\n" + sshd_case.SUDOERS, package=True)
        self.assert_exit(self.terminal("status", hosts="member@one"), 0)
        console = self.terminal("doctor", hosts="member@one")
        console.ended()
        self.assertRegex(console.written(), r"(?s)asks for the sudo password.*can +drain.*can +restart")
        self.assertRegex(" ".join(self.batch("doctor", hosts="member@one").split()), "CANNOT drain [^.]* on a terminal")
        self.assertNotIn("password is required", self.log("sudo"))
        for source in "--haproxy=auto", f"--haproxy=ssh:member@one:{sshd_case.SOCKET}":
            console = self.terminal("do", "server-weight", "web/one", str(len(source)), "--yes=one", source, hosts="member@one")
            self.answer(console, ASKS, PASSWORD)
            self.assert_exit(console, 0)

    def test_the_password_also_takes_the_lock_in_a_closed_directory(self):
        self.boot("member ALL = (ALL) ALL\n" + sshd_case.SUDOERS, package=True)
        self.close_directories()
        with self.hold_lock():
            console = self.terminal("do", "server-maint", "web/one", "--yes=one", hosts="member@one")
            self.answer(console, ASKS, PASSWORD)
            console.see("waiting for another action")
        self.assert_exit(console, 0)

    def test_a_step_does_not_run_if_its_prompt_has_outlasted_the_lock(self):
        self.need("cibadmin")
        self.boot("member ALL = (ALL) ALL\n" + sshd_case.SUDOERS, package=True)
        cluster = test_lock.Cluster()
        cluster.setUp()
        self.addCleanup(cluster.doCleanups)
        command = ["env", *map("=".join, cluster.environment.items()), HOLTER, "do", "server-maint", "web/one", "--yes=one", LONG_TIMEOUT,
                   "--pacemaker=local", "--corosync=off", "--host=member@one"]
        console = Console(tempfile.mkdtemp(dir=self.folder.name), command, columns=200, lines=100)
        self.addCleanup(console.close)
        console.see("sudo password for")
        self.assertIn("waiting for another", cluster.finish(cluster.start("bob", "server-drain", "app/n1", "--yes=app/n1"), 0))
        self.answer(console, ASKS, PASSWORD)
        self.assert_exit(console, 1)
        self.assertIn("another action may have taken over the lock", console.written())
        with socket.socket(socket.AF_UNIX) as haproxy:
            haproxy.connect(sshd_case.SOCKET)
            haproxy.sendall(b"show stat\n")
            self.assertRegex(haproxy.recv(65536, socket.MSG_WAITALL), b"web,one,.*,no check,")

    def test_a_policy_is_named(self):
        self.boot("oper ALL = (ALL) /usr/bin/uptime")
        console = self.terminal("doctor")
        self.answer(console, ASKS, PASSWORD)
        console.see("does not allow this user a root shell")
        self.assertEqual(self.log("sudo").count("command not allowed"), 1)

    def test_a_host_with_a_changed_key_gets_no_password(self):
        self.boot(ssh="IdentityFile /run/key\nStrictHostKeyChecking no")
        subprocess.run(["ssh-keygen", "-qt", "ed25519", "-N", "", "-f", f"{self.folder.name}/other"], check=True)
        self.put("/etc/ssh/ssh_known_hosts", "localhost " + sshd_case.read(f"{self.folder.name}/other.pub"))
        console = self.terminal("doctor")
        console.see("the host key has changed", lost=ASKS)

    def test_the_password_is_in_no_log_process_or_core_dump(self):
        self.boot(f"Defaults log_input, log_output, !compress_io, iolog_flush, iolog_dir={self.folder.name}/io\noper ALL = (ALL) ALL")
        console = self.terminal("record", f"--recordings={self.folder.name}/recordings")
        self.answer(console, ASKS, PASSWORD)
        wait_until(lambda: "started the node reader" in self.log("holter"), console.written)
        self.assertTrue(any(path.stat().st_size for path in pathlib.Path(self.folder.name).glob("io/**/stdin")))
        found = subprocess.run(["sh", "-c", f"grep -rlsF -f - {self.folder.name} /proc/[0-9]*/cmdline /proc/[0-9]*/environ"],
                               input=PASSWORD, capture_output=True, text=True, check=False)
        self.assertEqual(found.stdout, "")
        self.assertEqual([" dd" in flags for flags in mappings_with(find_holter(), PASSWORD.encode())], [True])

    def test_an_unprivileged_holter_on_a_node_suggests_sudo(self):
        self.boot()
        shutil.copy(HOLTER, "/run/holter")
        for command in "status", "doctor":
            done = subprocess.run(["setpriv", "--reuid=oper", "--regid=oper", "--clear-groups", "/run/holter", command, "--pacemaker=off", "--corosync=off",
                                   LONG_TIMEOUT], capture_output=True, text=True, env={"PATH": "/usr/bin"}, check=False)
            self.assertRegex(done.stdout, r"sudo\s+/run/holter")


def await_end(program):
    wait_until(lambda: subprocess.run(["pgrep", "--runstates=DRST", "-x", program], capture_output=True, check=False).returncode == 1,
               lambda: subprocess.check_output(["ps", "-e", "--forest", "-o", "pid,ruser,stat,args"], text=True))


def find_holter():
    return int(subprocess.check_output(["pgrep", "--oldest", "--runstates=DRST", "-x", "holter"]))


def environments_with(name):
    """The programs that have this variable."""
    found = subprocess.run(["sh", "-c", f"grep -lsz ^{name}= /proc/[0-9]*/environ"], capture_output=True, text=True, check=False)
    return {sshd_case.read(path.replace("environ", "comm")).strip() for path in found.stdout.split()}


def mappings_with(pid, text):
    """The flags of each writable mapping that has this text; "dd" keeps one out of core dumps. The sanitizers' shadow is too large to search."""
    with open(f"/proc/{pid}/mem", "rb", buffering=0) as memory:
        for begin, end, flags in re.findall(r"(?ms)^(\w+)-(\w+) rw.*?^VmFlags:(.*?)$", sshd_case.read(f"/proc/{pid}/smaps")):
            size = int(end, 16) - memory.seek(int(begin, 16))
            if size < 100 << 20 and text in memory.read(size):
                yield flags


if __name__ == "__main__":
    sshd_case.main()
