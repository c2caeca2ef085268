# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The routes by which holter reads a site, and the verdict of each command over each of them.

import concurrent.futures
import contextlib
import dataclasses
import itertools
import json
import os
import re
import shutil
import subprocess

from holter import SERVE_PORT, Holter, note_crash
from nodes import HERE, LabError, execute, wait_for

DEADLINE_S = 90
COLD_S = 30  # all routes read at once, which can take a busy host longer than the default
STATUSES = ("ok", "warning", "critical", "unknown")  # by the exit status of `check`
LOGINS = {"sent": "sent", "package": "installed"}  # with full sudo rights, and the reader that each gets
LOCAL = "/srv/holter"
NUMBERS = itertools.count(1)


class RoutedHolter(Holter):
    """Each node has holter itself, and a package that only the login "package" and `members` can see.
    On a flavor, sudo wants a password for all but the package's roles, which "package" has."""

    def __init__(self, program, scene, lab, members=()):
        super().__init__(program, scene, lab)
        self.rules = dict.fromkeys(LOGINS)
        prefix = f"{os.path.dirname(program)}/installed"  # holter looks for the package there, too
        self.boot = ["chgrp package /usr/libexec/holter", "chmod 750 /usr/libexec/holter", "mkdir -p /usr/libexec/holter/path",
                     "ln -sf ../holter-sudo /usr/libexec/holter/path/sudo", f"[ ! -d '{prefix}' ] || mount -t tmpfs tmpfs '{prefix}'",
                     *(f"usermod --append --groups=package {member}" for member in members)]
        if lab.flavor:
            with open(f"{HERE}/../../contrib/sudoers") as file:
                self.rules = {"sent": "", "package": f"{file.read()}\n%package ALL = (root) NOPASSWD: HOLTER_READ, HOLTER_ACT, HOLTER_JOB\n"}
            self.boot += [f"usermod --append --groups=haclient {member}" for member in ("package", *members)]

    def install(self, node):
        super().install(node)
        for login, rules in self.rules.items():
            self.lab.add_sudoer(login, rules)
        with open(self.lab.path(node, "/srv/boot"), "a") as file:
            print("", *self.boot, sep="\n", file=file)
        shutil.copytree(f"{self.home}/bin", self.lab.path(node, LOCAL), copy_function=os.link)


@dataclasses.dataclass
class Reading:
    route: str
    command: str
    status: str
    unseen: str  # what it says that it has not checked
    output: str
    problems: list = dataclasses.field(default_factory=list)  # as in JSON, if the command has them


def status_in(command, done):
    """What a user takes from a command's text and exit status."""
    if command == "fix":
        named = re.findall(r"^(critical|warning|unknown): ", done.stdout, re.MULTILINE)
        is_clear = done.returncode == 0 and done.stdout.startswith("Nothing to fix")
        return min(named, default="ok" if is_clear else "none")
    word = re.match(r"\S+ ([A-Z]+)\b", done.stdout)
    status = word[1].lower() if word else "none"
    if status not in STATUSES or (command != "status" and STATUSES.index(status) != done.returncode):
        return "none"
    return status


class Route:
    """From the jump host as `login`, or on `node` under that login's sudo. holter finds its own sources."""

    def __init__(self, name, holter, login, node=None, hosts=None, options=()):
        self.name, self.holter, self.lab, self.login, self.node = name, holter, holter.lab, login, node
        self.options = [*options, *([] if node else [f"--host={','.join(f'{login}@{host}' for host in hosts or holter.scene.hosts)}"])]
        self.address = f"127.0.0.1:{SERVE_PORT + next(NUMBERS)}"
        self.processes = []

    def new_home(self):
        return f"{'/srv' if self.node else self.holter.home}/home{next(NUMBERS)}"

    def argv(self, home, command, *options):
        settings, words = [f"XDG_STATE_HOME={home}", f"XDG_CONFIG_HOME={home}"], [command, *options, *self.options]
        typist = [f"{HERE}/typist", self.lab.flavor["sudo_password"]] if self.lab.flavor else []
        if not self.node:
            return [*typist, *self.lab.on_jump("env", *settings, "holter", *words)]
        become = ["env"] if self.login == "root" else [f"--uid={self.login}", "sudo", "--stdin"]
        return [*typist, "nsenter", f"--target={self.lab.pid(self.node)}", "--mount", "--pid", "systemd-run", "--quiet", "--pipe", "--collect",
                f"--unit=holter-{command}", *become, "HOME=/root", *settings, f"{LOCAL}/holter", *words]

    def run(self, *words):
        """A cold command, which has no state and no recording."""
        return note_crash(execute(self.argv(self.new_home(), *words), 2 * DEADLINE_S, env=self.holter.environment))

    def run_beside(self, *argv):
        """Runs a command where the running holter's address can be reached."""
        host = self.lab.pid(self.node) if self.node else self.lab.jump.pid
        home = f"{self.holter.home}/home{next(NUMBERS)}"
        environment = {**self.holter.environment, "XDG_STATE_HOME": home, "XDG_CONFIG_HOME": home}
        return note_crash(execute(["nsenter", f"--target={host}", "--net", *argv], DEADLINE_S, env=environment))

    @contextlib.contextmanager
    def running(self, recorder=False):
        """A new `holter serve`. A follower needs the recorder."""
        home = self.new_home()
        commands = [("serve", f"--listen={self.address}"), *([("record",)] if recorder else [])]
        self.processes = [subprocess.Popen(self.argv(home, *words, f"--recordings={home}/recordings"), env=self.holter.environment, text=True,
                                           stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) for words in commands]
        try:
            yield
        finally:
            if self.node:
                self.lab.attempt(self.node, "exec systemctl stop holter-serve holter-record")
            for process in self.processes:
                process.terminate()
                process.wait()
                process.stdout.close()
                note_crash(process)

    def cluster(self):
        """What it serves, or None."""
        for process in self.processes:
            assert process.poll() is None, f"{self.name}: holter exited with {process.returncode}: {process.stdout.read()}"
        done = self.run_beside("curl", "--fail", f"http://{self.address}/snapshot.json")
        return json.loads(done.stdout)["clusters"][0] if done.returncode == 0 else None

    def wait(self, what, condition):
        if not wait_for(lambda: (cluster := self.cluster()) and condition(cluster), DEADLINE_S):
            cluster = self.cluster() or {}
            seen = "".join(f"\n{key}: {cluster.get(key)}" for key in ("sources", "not_checked", "hosts", "databases", "inventory"))
            raise LabError(f"{self.name}: holter did not {what}: {[problem['text'] for problem in cluster.get('problems', ())]}{seen}")

    def json(self, command):
        done = self.run(command, "--format=json")
        assert done.stdout, f"{self.name}: holter {command}: {done.stderr}"
        return json.loads(done.stdout)

    def prove(self):
        """Checks that the route is the one that it is meant to be."""
        host = self.json("doctor")["hosts"][0]
        assert self.node or (host["user"], host["reader"]) == (self.login, LOGINS.get(self.login, "installed")), host
        if self.lab.flavor:
            done = self.lab.attempt(self.lab.nodes[0], f"exec runuser -u {self.login} -- sudo -n true")
            assert "a password is required" in done.stderr, done

    def read(self, command):
        if command == "serve":
            cluster = self.cluster() or {"state": "none", "not_checked": [], "problems": []}
            output = "\n".join(f"{each['severity']}: {each['text']} [{each['code']}]" for each in cluster["problems"])
            return Reading(self.name, command, cluster["state"], " ".join(cluster["not_checked"]), output, cluster["problems"])
        if command == "follower":
            done = self.run_beside("holter", "check", f"--follow=http://{self.address}")
        else:
            done = self.run(command, f"--timeout={COLD_S}s", *(["--preview"] if command == "fix" else []))
        unseen = re.findall(r"[^(\n]*\s*not\s+checked", done.stdout.partition("\n\n")[0])
        return Reading(self.name, command, status_in(command, done), "; ".join(unseen), done.stdout + done.stderr)


def of(holter, active, passive):
    aliases = holter.lab.add_aliases(holter.scene.hosts)
    return [Route("sent", holter, "sent"), Route("package", holter, "package", hosts=aliases),
            Route("active", holter, "sent", active), Route("passive", holter, "sent", passive)]


def each(function, routes):
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return list(pool.map(function, routes))


@contextlib.contextmanager
def watching(routes):
    """Begins when each route's running holter has read the site."""
    with contextlib.ExitStack() as stack:
        for route in routes:
            stack.enter_context(route.running(recorder=True))
        for route in routes:
            route.wait("read the site", lambda cluster: cluster["state"] != "unknown" and cluster["hosts"])
        yield


def await_reading(route, command, is_right, seconds):
    """The first right reading, or the last one."""
    readings = []
    wait_for(lambda: readings.append(route.read(command)) or is_right(readings[-1]), seconds, 0.7)
    return readings[-1]


def read_all(routes, is_right, seconds):
    """The running holters and their followers get this long to be right. A cold command has one try."""
    def read(route):
        cold = [route.read(command) for command in ("check", "status", "fix")]
        return [route.read("serve"), *cold, await_reading(route, "follower", is_right, seconds)]

    each(lambda route: await_reading(route, "serve", is_right, seconds), routes)
    return [reading for readings in each(read, routes) for reading in readings]
