#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A load balancer without the node package, behind a real sshd and sudo, in private namespaces. Needs root."""

import glob
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile

import cli_case
import overlap
import sshd_case
from cli_case import BUILD, DEADLINE, HOLTER, LONG_TIMEOUT, wait_until
from sshd_case import SUDOERS

FULL = "member ALL = NOPASSWD: ALL\n"
DIRECTORIES = "/run", "/dev/shm", "/tmp", "/var/tmp", "/root"
VIP = "192.0.2.100"
KEEPALIVED = f"vrrp_instance web {{\n interface lo\n virtual_router_id 51\n virtual_ipaddress {{\n  {VIP}\n }}\n}}\n"


def processes(pattern):
    return list(map(int, subprocess.run(["pgrep", "--runstates=DRST", "--full", pattern], capture_output=True, check=False).stdout.split()))


def session():
    return processes("^/proc/self/fd/3 holter-session")


class Bare(sshd_case.SshdCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        shutil.rmtree("/usr/libexec/holter")
        for directory in filter(os.path.isdir, (f"{BUILD}/installed/libexec", "/usr/local/libexec/holter", "/usr/lib/holter")):
            subprocess.run(["mount", "-t", "tmpfs", "tmpfs", directory], check=True)
        pathlib.Path("/etc/keepalived/keepalived.conf").write_text(KEEPALIVED)

    def boot(self, sshd="", mounts=":"):
        super().boot(sshd, mounts)
        self.set_sudoers(FULL)
        self.start(shutil.copy("/bin/sh", f"{self.folder.name}/keepalived"), stdin=subprocess.PIPE)

    def tearDown(self):
        if hasattr(self, "holter"):
            self.holter.kill()
        wait_until(lambda: not processes("holter-(loader|reader|session)"))
        # The file's other processes share some of these directories, and can have a file there for a moment.
        wait_until(lambda: not any(glob.glob(f"{directory}/holter.????????") for directory in DIRECTORIES))

    def assert_reads(self, *options, vip, user="member"):
        """HAProxy's socket is root's, and only the reader finds the VIP, unless an earlier run has remembered it."""
        result = cli_case.run("snapshot", "--format=json", *self.options(user), *options, env={"HOME": tempfile.mkdtemp(dir=self.folder.name)})
        source = next(source for source in json.loads(result.stdout)["clusters"][0]["sources"] if source["name"] == "haproxy:localhost")
        self.assertEqual((source["state"], VIP in result.stdout), ("ok", vip), source)

    def sendings(self):
        return self.log("sudo").count("holter-session")

    def set_shell(self, path):
        subprocess.run(["usermod", f"--shell={path}", "member"], check=True, stdout=subprocess.DEVNULL)

    def test_one_sudo_starts_it_and_root_needs_none(self):
        self.boot()
        self.assert_reads(vip=True, user="root")
        self.assertEqual(self.log("sudo"), "")
        self.assert_reads(vip=True)
        self.assertEqual(self.sendings(), 1)

    def test_the_image_passes_sudos_pty_and_input_log(self):
        self.boot()
        self.set_sudoers(f"Defaults use_pty, log_input, log_output, iolog_dir={self.folder.name}/io\n{FULL}")
        self.assert_reads(vip=True)

    def test_a_refusal_is_not_repeated_at_each_poll(self):
        self.boot()
        self.set_sudoers("member ALL = ALL\n")
        os.chmod(sshd_case.SOCKET, 0o666)
        self.record()
        wait_until(lambda: self.log("holter").count("network:localhost: ") > 0, lambda: self.log("holter"), self.holter)
        before = self.log("sudo")
        wait_until(lambda: self.log("holter").count("network:localhost: ") > 1, lambda: self.log("holter"), self.holter)
        self.assertIn("password is required", before)
        self.assertEqual(self.log("sudo"), before)

    def test_any_login_shell_with_noisy_startup_files(self):
        self.boot()
        self.addCleanup(self.set_shell, "/bin/sh")
        for name, startup in ("tcsh", "/etc/csh.cshrc"), ("fish", "/etc/fish/config.fish"), ("zsh", "/etc/zsh/zshenv"):
            with self.subTest(name):
                self.set_shell(self.need(name))
                self.put(startup, "echo 12; sh -c 'echo Welcome >&2'\n")
                self.assert_reads(vip=True)
                self.need("socat")
                self.assert_reads("--send-reader=no", vip=False)

    def test_polls_need_no_session_no_sudo_and_no_port(self):
        def costs():
            return self.log("sshd").count("Starting session"), self.log("sudo").count("COMMAND=")

        self.boot()
        self.record()
        self.await_polls("channel", 5)
        before = costs()
        self.await_polls("channel", 10)
        self.assertEqual(costs(), before)
        self.assertNotIn("holter-", subprocess.check_output(["ss", "--listening", "--tcp", "--udp", "--processes"], text=True))
        image = os.stat(f"/proc/{session()[0]}/exe")
        self.assertEqual((image.st_uid, image.st_mode & 0o777, image.st_nlink), (0, 0o700, 0))

    def test_it_is_sent_again_after_a_cut_connection_or_a_crash(self):
        self.boot()
        self.record()
        self.await_polls("session", 2)
        for count, victim in (2, "^ssh -M"), (3, "^/proc/self/fd/3"):
            old = {*session(), *processes("^holter-reader")}
            os.kill(min(processes(victim)), signal.SIGKILL)
            wait_until(lambda: self.log("holter").count("started the node reader") == count, lambda: self.log("holter"), self.holter)
            self.await_polls("session", 1)
            wait_until(lambda: not old & set(processes("holter-(reader|session)")))

    def test_an_action_goes_through_it_unless_read_only(self):
        def set_weight(*options):
            return subprocess.run([HOLTER, "do", "server-weight", "web/one", "7", "--yes", *self.options("member"), *options], capture_output=True,
                                  env={"PATH": os.environ["PATH"], "HOME": self.folder.name}, timeout=DEADLINE, check=False).returncode

        def weight():
            return int(subprocess.check_output([f"{BUILD}/holter-haproxy-ask", sshd_case.SOCKET, "get weight web/one"]).split()[0])

        self.boot()
        self.assertNotEqual(set_weight("--read-only"), 0)
        self.assertEqual(weight(), 1)
        self.assertEqual((set_weight(), weight()), (0, 7))
        self.assertNotIn(sshd_case.SOCKET, self.log("sudo"))

    def test_noexec_full_and_unsafe_directories_are_skipped(self):
        self.boot(mounts="mount -o remount,bind,noexec /run; mount -t tmpfs -o size=4k tmpfs /dev/shm; mount -t tmpfs -o mode=777 tmpfs /var/tmp;"
                         "mount --rbind /tmp /tmp; mount -o remount,bind,noexec /tmp; mount -t tmpfs -o mode=700 tmpfs /root")
        self.record()
        self.await_polls("session", 1)
        self.assertRegex(os.readlink(f"/proc/{session()[0]}/exe"), r"^/root/holter\..* \(deleted\)")

    def test_noexec_everywhere_is_respected(self):
        self.need("socat")
        self.boot(mounts=";".join(f"mount --rbind {path} {path}; mount -o remount,bind,noexec {path}" for path in DIRECTORIES))
        self.assert_reads(vip=False)

    def test_the_setting_turns_it_off_and_nc_reads_the_socket(self):
        self.need("nc.openbsd")
        self.boot(mounts="[ ! -e /usr/bin/socat ] || mount --bind /dev/null /usr/bin/socat")
        self.assert_reads("--config=" + self.write("conf", "send-reader = no\n"), vip=False)
        self.assertEqual(self.sendings(), 0)

    def test_under_sudos_noexec_curl_reads_the_socket(self):
        self.need("curl")
        self.boot(mounts="for tool in socat ncat nc; do [ ! -e /bin/$tool ] || mount --bind /dev/null /bin/$tool; done")
        self.set_sudoers(f"Defaults noexec\n{FULL}")
        self.assert_reads(vip=False)

    def test_a_role_or_a_default_of_sudo_runs_no_sent_code(self):
        self.boot()
        os.chmod(sshd_case.SOCKET, 0o666)
        for sudoers in f"{SUDOERS}member ALL = NOPASSWD: HOLTER_READ, HOLTER_ACT, HOLTER_JOB\n", f"Defaults requiretty\n{FULL}":
            self.set_sudoers(sudoers)
            self.assert_reads(vip=False)
            self.assertEqual(self.sendings(), 0)
        self.set_sudoers("member ALL = ALL\n")
        self.assert_reads(vip=False)

    def test_two_sessions_still_read_haproxy(self):
        self.need("socat")
        self.boot("MaxSessions 2\n")
        self.assertEqual(self.snapshot("member")[0], "ok")

    def test_the_local_host_runs_holters_own_reader(self):
        self.boot()
        os.symlink(f"{BUILD}/readers", f"{self.folder.name}/readers")
        result = subprocess.run([shutil.copy(HOLTER, self.folder.name), "snapshot", "--format=json", "--pacemaker=off", "--corosync=off", LONG_TIMEOUT],
                                env={"PATH": os.environ["PATH"], "HOME": f"{self.folder.name}/home"}, capture_output=True, text=True, check=False)
        self.assertIn(VIP, result.stdout)


if __name__ == "__main__":
    overlap.main(3, sshd_case.main)
