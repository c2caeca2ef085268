#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The node reader's confined `corosync -t`, in private namespaces. Needs root."""

import os
import shutil
import socket
import subprocess
import unittest

import cli_case
from cli_case import BUILD, DEADLINE

PATH = f"{os.environ['PATH']}:/usr/sbin:/sbin"
APART = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
# The test's socket takes the place of syslog.
NODE = """mount -t tmpfs -o mode=755 tmpfs /run; mkdir /run/dev; cp -a /dev/null /dev/zero /dev/urandom /run/dev; mkdir /run/dev/shm
ln -s "$PWD/syslog" /run/dev/log; mount --bind /run/dev /dev; ip link set lo up
mount -t tmpfs -o mode=755 tmpfs /etc/corosync; install -m 644 conf /etc/corosync/corosync.conf
(umask 077; head -c 256 /dev/urandom >/etc/corosync/authkey)
"""
COROSYNC = """totem {
    version: 2
    cluster_name: shop
    crypto_cipher: aes256
    crypto_hash: sha256
}
nodelist {
    node {
        name: not-the-host-name
        nodeid: 1
        ring0_addr: 127.0.0.1
    }
}
logging {
    to_stderr: no
    to_syslog: yes
    to_logfile: yes
    logfile: /run/corosync.log
}
"""


@unittest.skipUnless(shutil.which("corosync", path=PATH), "corosync is not installed")
class Corosync(cli_case.Case):
    def setUp(self):
        super().setUp()
        if os.geteuid() != 0 or subprocess.run([*APART, "true"], check=False).returncode != 0:
            self.skipTest("no namespaces")
        os.chmod(self.folder.name, 0o755)
        self.syslog = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        self.addCleanup(self.syslog.close)
        self.syslog.bind(f"{self.folder.name}/syslog")
        os.chmod(f"{self.folder.name}/syslog", 0o666)

    def run_with(self, conf, script):
        self.write("conf", conf)
        return subprocess.run([*APART, "sh", "-ec", NODE + script], cwd=self.folder.name, capture_output=True,
                              env={"PATH": f"{self.folder.name}:{PATH}"}, text=True, timeout=DEADLINE, check=False)

    def assert_reported(self, conf, error):
        """Alike for root and for a user who can open neither the key nor the log."""
        for user in 0, 65534:
            done = self.run_with(conf, f"cp '{os.path.abspath(BUILD)}/holter-channel' /run\n"
                                       f"setpriv --reuid={user} /run/holter-channel --check-conf || status=$?; find /run -name '*.log'; exit $status")
            self.assertEqual((done.returncode, done.stderr, done.stdout), (8 if error else 0, error, ""))
            self.assertRaises(BlockingIOError, self.syslog.recv, 1000)

    def test_a_valid_file(self):
        self.assert_reported(COROSYNC, "")

    def test_a_syntax_error(self):
        self.assert_reported(COROSYNC.replace("version: 2", "version"),
                             "/etc/corosync/corosync.conf:2: Line is not opening or closing section or key value")

    def test_a_wrong_value(self):
        self.assert_reported(COROSYNC.replace("version: 2", "version: 3"), "This totem parser can only parse version 2 configurations.")

    def test_a_corosync_that_rejects_every_file(self):
        os.chmod(self.write("corosync", "#!/bin/sh\necho 'parse error in config: no'\nexit 8\n"), 0o755)
        self.assert_reported(COROSYNC, "")

    def test_without_the_confinement_it_logs(self):
        self.assertEqual(self.run_with(COROSYNC, "corosync -t; find /run -name '*.log'").stdout, "/run/corosync.log\n")
        self.assertIn(b"corosync", self.syslog.recv(1000))


if __name__ == "__main__":
    cli_case.main()
