# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A host in namespaces that end with the test. Its reader sees no other test's servers, and no other reader sees its own."""

import os
import shutil
import subprocess

import cli_case
from cli_case import BUILD, wait_until

APART = ["unshare", "--net", "--mount", "--pid", "--cgroup", "--fork", "--kill-child", "--mount-proc"]
ENVIRONMENT = {"PATH": f"{os.environ['PATH']}:/usr/sbin:/sbin", "LC_ALL": "C.UTF-8"}


class Case(cli_case.Case):
    def setUp(self):
        super().setUp()
        if os.geteuid() != 0 or subprocess.run([*APART, "true"], check=False).returncode != 0:
            self.skipTest("no namespaces")
        self.need("ss", "ip")
        script = ("for d in /run /mnt /var/lib /etc/keepalived; do [ ! -d $d ] || mount -t tmpfs -o mode=755 none $d; done;"
                  "ip link set lo up; echo ready; cat; :")
        host = subprocess.Popen([*APART, "bash", "-ec", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=ENVIRONMENT)
        self.addCleanup(host.communicate)
        self.assertEqual(host.stdout.readline(), b"ready\n")
        with open(f"/proc/{host.pid}/task/{host.pid}/children", encoding="ascii") as children:
            self.enter = ["nsenter", "--all", "--target", children.read().strip()]

    def need(self, *programs):
        if not all(shutil.which(program, path=ENVIRONMENT["PATH"]) for program in programs):
            self.skipTest(f"needs {programs}")

    def sh(self, script):
        return subprocess.check_output([*self.enter, "sh", "-ec", script], env=ENVIRONMENT, stdin=subprocess.DEVNULL, text=True)

    def make_certificate(self):
        self.need("openssl")
        self.sh("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db -keyout /mnt/key -out /mnt/cert 2>&1; chmod 644 /mnt/key")

    def start_reader(self, *words, **environment):
        return subprocess.Popen([*self.enter, "timeout", "-sKILL", "120", os.path.abspath(f"{BUILD}/holter-service-ask"), "network", *words],
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, env={**ENVIRONMENT, **environment})

    def watch(self, *words, **environment):
        """Starts a reader. Returns a function that waits for a complete document with a text."""
        reader = self.start_reader(*words, **environment)
        self.addCleanup(reader.communicate)

        def read(text):
            document = reader.stdout.read(int(reader.stdout.readline())).decode().replace("\t", " ")
            return "\nall-sockets\n" in document and text in document and document

        return lambda text="": wait_until(lambda: read(text), text, pause=0)
