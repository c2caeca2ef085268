# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The base of tests with a load balancer behind a real sshd and sudo, in private namespaces. Needs root."""

import contextlib
import fcntl
import glob
import json
import os
import pathlib
import shutil
import subprocess
import sys
import unittest

import cli_case
from cli_case import BUILD, HOLTER, LONG_TIMEOUT, SOURCE, Case, is_listening, wait_until

UNSHARE = ["unshare", "--net", "--mount", "--pid", "--uts", "--fork", "--kill-child", "--mount-proc"]
IS_INSIDE = "HOLTER_TEST_UNSHARED" in os.environ
PROGRAMS = "/usr/sbin/sshd", "/usr/sbin/haproxy", "/usr/bin/ssh", "/usr/bin/sudo", "/bin/ip"
TEST_DRIVERS = "-judge", "-stories", "-taped"  # each as large as holter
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
# HAProxy parses all of these at each start.
[ ! -e /etc/ssl/certs/ca-certificates.crt ] || sed -i '/END CERTIFICATE/q' /etc/ssl/certs/ca-certificates.crt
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
class SshdCase(Case):
    @classmethod
    def setUpClass(cls):
        helpers = [path for path in glob.glob(f"{BUILD}/holter-*")
                   if os.path.isfile(path) and os.access(path, os.X_OK) and not path.endswith(TEST_DRIVERS)]
        subprocess.run(["sh", "-ec", HOST, "sh", *helpers], check=True)
        # holter would prefer the copy that scripts/demo installs, which no sudo role names.
        if os.path.isdir(f"{BUILD}/installed/libexec"):
            subprocess.run(["mount", "-t", "tmpfs", "tmpfs", f"{BUILD}/installed/libexec"], check=True)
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
        wait_until(lambda: is_listening(SOCKET))

    def set_sudoers(self, text):
        pathlib.Path("/etc/sudoers").write_text(f"Defaults !syslog, logfile={self.folder.name}/sudo.log\n{text}")

    def boot(self, sshd="", mounts=":"):
        """`mounts` is a script that changes what logins see."""
        self.set_sudoers(SUDOERS)
        self.start("unshare", "--mount", "sh", "-ec", f'{mounts}; exec "$@"', "sh",
                   "/usr/sbin/sshd", "-D", "-f", self.write("sshd_config", SSHD + sshd), "-E", f"{self.folder.name}/sshd.log")
        self.start_haproxy()
        wait_until(lambda: "listening" in self.log("sshd"))

    def options(self, user):
        return f"--host={user}@localhost", "--pacemaker=off", "--corosync=off", LONG_TIMEOUT

    def snapshot(self, user):
        """The state of HAProxy's source, and the problems as text."""
        cluster = json.loads(cli_case.run("snapshot", "--format=json", *self.options(user)).stdout)["clusters"][0]
        return next(source["state"] for source in cluster["sources"] if source["name"] == "haproxy:localhost"), json.dumps(cluster["problems"])

    def record(self):
        self.holter = self.start(HOLTER, "record", *self.options("member"), "--interval=200ms", f"--recordings={self.folder.name}/recordings",
                                 f"--log-file={self.folder.name}/holter.log", stdout=subprocess.DEVNULL,
                                 env={"PATH": os.environ["PATH"], "HOME": self.folder.name})

    def await_polls(self, transport, count, status=0):
        def polls():
            return sum(f"{transport} sh -c" in line and f"exit status {status}," in line for line in self.log("holter").splitlines())

        wanted = polls() + count
        wait_until(lambda: polls() >= wanted, lambda: self.log("holter")[-3000:], self.holter)

    def put(self, path, text):
        """Replaces a file of the host until the test ends."""
        file = pathlib.Path(path)
        if file.exists():
            self.addCleanup(file.write_text, file.read_text())
        else:
            self.addCleanup(file.unlink)
        file.write_text(text)

    def close_directories(self):
        """As in SUSE's package."""
        for directory in "/etc/haproxy", os.path.dirname(SOCKET):
            self.addCleanup(os.chmod, directory, 0o755)
            os.chmod(directory, 0o750)

    @contextlib.contextmanager
    def hold_lock(self):
        """Holds the action lock, or raises BlockingIOError."""
        directory = os.open(os.path.dirname(SOCKET), os.O_RDONLY)
        try:
            fcntl.flock(directory, fcntl.LOCK_EX | fcntl.LOCK_NB)
            yield
        finally:
            os.close(directory)

    def need(self, program):
        return shutil.which(program) or self.skipTest(f"needs {program}")


def main():
    if not IS_INSIDE and all(map(os.path.exists, PROGRAMS)) and subprocess.run([*UNSHARE, "true"], capture_output=True, check=False).returncode == 0:
        os.execvp("unshare", [*UNSHARE, "env", "HOLTER_TEST_UNSHARED=1", sys.executable, *sys.argv])
    cli_case.main()
