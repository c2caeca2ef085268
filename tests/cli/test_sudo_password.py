#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""When holter asks for the sudo password, how often it tries one, and where it keeps it."""

import os
import pathlib
import re
import shutil
import socket
import subprocess
import tempfile
import threading

import overlap
import sshd_case
import test_lock
from cli_case import HOLTER, LONG_TIMEOUT, wait_until
from login_case import ASKS, PAM, PASSWORD, PHRASE, THREE, LoginCase, await_end, find_holter
from tmux_console import Console


class SudoPassword(LoginCase):
    def listen_to_syslog(self):
        lines = []
        listener = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        listener.bind("/run/dev/log")
        self.addCleanup(os.unlink, "/run/dev/log")
        threading.Thread(target=lambda: [lines.append(line.decode()) for line in iter(lambda: listener.recv(9999), b"")], daemon=True).start()
        return lines

    def test_without_a_terminal_sudo_is_tried_once_and_named_once(self):
        self.boot()
        text = self.batch("doctor", hosts=THREE)
        self.assertEqual((self.log("sudo").count("password is required"), text.count("sudo needs a password")), (3, 1), text)
        self.assertLessEqual(text.count("\n"), 23, text)

    def test_periodic_checks_cannot_lock_the_account_and_notice_a_repair_at_once(self):
        self.boot()
        cluster = 'cluster a {\n pacemaker = "ssh:oper@one"\n corosync = "ssh:oper@one"\n sudo = yes\n}\n'
        for arguments, failures in (self.arguments, 1), (lambda _: (f"--config={self.write('holter.conf', cluster)}",), 2):
            subprocess.run(["faillock", "--reset"], check=True)
            self.set_sudoers("Defaults !fqdn, noninteractive_auth\noper ALL = (ALL) ALL\n")
            self.arguments = arguments
            for _ in range(3):
                self.assertIn("sudo needs a password", self.batch("check"))
            self.assertEqual(self.sudo_failures(), failures)
        del self.arguments
        self.set_sudoers("Defaults !fqdn, noninteractive_auth\noper ALL = (ALL) NOPASSWD: ALL\n")
        self.assertIn("CLUSTER OK", self.batch("check"))

    def test_a_check_begins_no_authentication_where_sudo_would_not(self):
        self.boot()
        self.put("/etc/pam.d/sudo", f"auth optional pam_exec.so log={self.folder.name}/pam.log /bin/echo begun\n{PAM}")
        for _ in range(2):
            self.assertIn("sudo needs a password", self.batch("check"))
        self.assertEqual((self.log("pam"), self.sudo_failures()), ("", 0))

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

    def test_skipping_and_interrupting_cost_nothing(self):
        self.boot()
        for key in "Enter", "C-c":
            console = self.terminal("status", hosts=THREE)
            console.see(ASKS)
            console.keys(key)
            await_end("holter")
        self.assertEqual(self.sudo_failures(), 0)

    def test_a_policy_is_named(self):
        self.boot("oper ALL = (ALL) /usr/bin/uptime")
        console = self.terminal("doctor")
        self.answer(console, ASKS, PASSWORD)
        console.see("does not allow this user a root shell")
        self.assertEqual(self.log("sudo").count("command not allowed"), 1)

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


def mappings_with(pid, text):
    """The flags of each writable mapping that has this text; "dd" keeps one out of core dumps. The sanitizers' shadow is too large to search."""
    with open(f"/proc/{pid}/mem", "rb", buffering=0) as memory:
        for begin, end, flags in re.findall(r"(?ms)^(\w+)-(\w+) rw.*?^VmFlags:(.*?)$", sshd_case.read(f"/proc/{pid}/smaps")):
            size = int(end, 16) - memory.seek(int(begin, 16))
            if size < 100 << 20 and text in memory.read(size):
                yield flags


if __name__ == "__main__":
    overlap.main(2, sshd_case.main)
