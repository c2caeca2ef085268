# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The routes by which holter watches node1 during a failover.

import contextlib
import json
import os
import shutil
import subprocess

from holter import SERVE_PORT, note_crash
from nodes import LabError, execute, wait_for

DEADLINE_S = 90
# All but the last are logins. "sent" and "package" have full sudo rights, "roles" has only HOLTER_READ, and "sent" cannot see the package.
ROUTES = ("sent", "package", "roles", "local")
LOCAL = "/srv/holter"
BOOT = """chgrp package /usr/libexec/holter
chmod 750 /usr/libexec/holter
usermod --append --groups=package roles
mkdir -p /usr/libexec/holter/path
ln -sf ../holter-sudo /usr/libexec/holter/path/sudo
"""


def install(lab, holter, program, sudoers):
    """Runs while the nodes are off."""
    # holter also looks for the package below its own prefix.
    prefix = f"{os.path.dirname(os.path.realpath(program))}/installed"
    for login in ROUTES[:-1]:
        lab.add_sudoer(login)
    for node in lab.nodes:
        with open(sudoers) as rules:
            lab.write(node, "/srv/logins/roles", f"{rules.read()}\nroles ALL = (root) NOPASSWD: HOLTER_READ\n")
        lab.write(node, "/srv/boot", f"{BOOT}[ ! -d '{prefix}' ] || mount -t tmpfs tmpfs '{prefix}'\n")
    shutil.copytree(f"{holter.home}/bin", lab.path("node1", LOCAL), copy_function=os.link)


class Watcher:
    """A `holter serve` that finds its own sources."""

    def __init__(self, route, lab, holter):
        self.route, self.lab = route, lab
        self.address = f"127.0.0.1:{SERVE_PORT + ROUTES.index(route)}"
        self.environment = {**holter.environment, "XDG_STATE_HOME": f"{holter.home}/{route}"}

    def argv(self, command, *options):
        words = [command, *options, "--database-login=yes", f"--timeout={DEADLINE_S}s"]
        if self.route != "local":
            return self.lab.on_jump("holter", *words, f"--host={self.route}@node1,{self.route}@node2")
        return ["nsenter", f"--target={self.lab.pid('node1')}", "--mount", "--pid", "systemd-run", "--quiet", "--pipe", "--collect",
                f"--unit=holter-{command}", "--setenv=HOME=/root", f"{LOCAL}/holter", *words]

    @contextlib.contextmanager
    def running(self):
        with subprocess.Popen(self.argv("serve", f"--listen={self.address}"), env=self.environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as self.process:
            try:
                yield
            finally:
                if self.route == "local":
                    self.lab.attempt("node1", "systemctl stop holter-serve")
                self.process.terminate()
        note_crash(self.process)

    def cluster(self):
        """What it serves, or None."""
        assert self.process.poll() is None, f"{self.route}: holter exited with {self.process.returncode}: {self.process.stdout.read()}"
        host = self.lab.pid("node1") if self.route == "local" else self.lab.jump.pid
        done = execute(["nsenter", f"--target={host}", "--net", "curl", "--fail", f"http://{self.address}/snapshot.json"], DEADLINE_S, env=self.environment)
        return json.loads(done.stdout)["clusters"][0] if done.returncode == 0 else None

    def wait(self, what, condition):
        if not wait_for(lambda: (cluster := self.cluster()) and condition(cluster), DEADLINE_S):
            cluster = self.cluster() or {}
            seen = "".join(f"\n{key}: {cluster.get(key)}" for key in ("sources", "not_checked", "hosts", "databases", "inventory"))
            raise LabError(f"{self.route}: holter did not {what}: {[problem['text'] for problem in cluster.get('problems', ())]}{seen}")

    def json(self, command):
        done = note_crash(execute(self.argv(command, "--format=json"), 2 * DEADLINE_S, env=self.environment))
        assert done.stdout, f"{self.route}: holter {command}: {done.stderr}"
        return json.loads(done.stdout)

    def investigate(self):
        """Runs an operator's first commands, which survey the node again. `doctor` also proves the route."""
        self.json("snapshot")
        host = self.json("doctor")["hosts"][0]
        if self.route != "local":
            assert (host["user"], host["reader"]) == (self.route, "sent" if self.route == "sent" else "installed"), host
