# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The base of tests of logins, with real sshd, sudo and PAM. Attempts are counted in their logs."""

import os
import pathlib
import re
import subprocess
import tempfile

import cli_case
import sshd_case
from cli_case import HOLTER, LONG_TIMEOUT, wait_until
from tmux_console import Console, live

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
LOGIN = r"^(oper@localhost's password|\(oper@localhost\) Password):$"
INTERACTIVE = "PasswordAuthentication no\nKbdInteractiveAuthentication yes\n"
# Like OpenSSH 7.4, in which an option of its own, on by default, also turns keyboard-interactive on.
OLD_SSH = """#!/bin/bash
case ${*,,} in
*sessiontype* | *remotecommand* | *knownhostscommand*) echo Bad configuration option >&2; exit 255 ;;
-g*) /usr/bin/ssh "$@" | grep -v ^sessiontype; exit ;;
*challengeresponseauthentication=no*) ;;
*) set -- -oKbdInteractiveAuthentication=yes "$@" ;;
esac
exec env --unset=SSH_ASKPASS_REQUIRE /usr/bin/ssh "$@"
"""


class LoginCase(sshd_case.SshdCase):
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
        # An earlier prompt is visible again as soon as the console suspends, and holter discards what is typed before the new one.
        wait_until(lambda: re.search(question, console.cursor_line()), console.written, console)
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


class PasswordCase(LoginCase):
    def prepare(self, ssh="", sshd="KbdInteractiveAuthentication no\n", pam=PAM, rules="oper ALL = (ALL) NOPASSWD: ALL"):
        self.put("/etc/pam.d/sshd", pam)
        self.boot(rules, f"PubkeyAuthentication no\n{ssh}", f"UsePAM yes\n{sshd}")

    def set_password(self, password):
        subprocess.run(["chpasswd", "--crypt-method=SHA256"], input=f"oper:{password}\n", text=True, check=True)

    def prompts(self, console):
        return len(re.findall(LOGIN, console.written(), re.MULTILINE))

    def reply(self, console, count, text):
        wait_until(lambda: self.prompts(console) == count, console.written, console)
        self.answer(console, LOGIN, text)

    def failures(self):
        """All hosts share one tally, as with a directory."""
        return len(re.findall(r"V$", subprocess.check_output(["faillock", "--user", "oper"], text=True), re.MULTILINE))

    def await_logins(self, console, count):
        wait_until(lambda: self.log("holter").count(": connected") >= count, console.written, console)
        console.see(live())

    def await_prompt(self, console, warning):
        """A console that has run for a while asks only after a key."""
        if "Press r" in console.see(f"{warning}|Press r to log in"):
            console.keys("r")
        console.see(warning)

    def use_ssh(self, script):
        self.put("/usr/libexec/ssh", script)
        os.chmod("/usr/libexec/ssh", 0o755)
        self.addCleanup(os.environ.update, PATH=os.environ["PATH"])
        os.environ["PATH"] = "/usr/libexec:" + os.environ["PATH"]


def await_end(program):
    wait_until(lambda: subprocess.run(["pgrep", "--runstates=DRST", "-x", program], capture_output=True, check=False).returncode == 1,
               lambda: subprocess.check_output(["ps", "-e", "--forest", "-o", "pid,ruser,stat,args"], text=True))


def find_holter():
    return int(subprocess.check_output(["pgrep", "--oldest", "--runstates=DRST", "-x", "holter"]))
