# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The cluster that the end-to-end tests run in, as a test sees it: what it does with `lab`.

import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile

import readings
import walk
from cases import LONG_TIMEOUT, Skip, note_crash
from console import Console, until

HERE = os.path.dirname(os.path.realpath(__file__))


class Lab:
    def __init__(self, holter, debian=None, name=None):
        """`debian` is the version that its nodes have, where it is not this machine's."""
        self.debian = debian
        self.name = name or f"e2e-{os.getpid()}"
        self.tool = [f"{HERE}/lab", "--id", self.name]
        self.folder = os.environ.get("HOLTER_LAB_BASE", "/dev/shm/holter-lab") + "/" + self.name
        self.holter = holter
        # Its path begins so that the hub removes it where this process cannot.
        self.scratch = tempfile.mkdtemp(prefix="holter-e2e-")
        os.chmod(self.scratch, 0o755)
        self.walking = contextlib.ExitStack()
        self.walker = None

    def do(self, *words):
        done = subprocess.run(self.tool + list(words), capture_output=True, text=True)
        if done.returncode != 0:
            raise AssertionError(f"lab {' '.join(words)}: {done.stdout}{done.stderr}".strip())
        return done.stdout

    def wait(self, *conditions):
        self.do("wait", *conditions)

    def inside(self, node):
        """What runs a command there: for a node that is on, what `lab exec` becomes, without the shell that costs more than most commands."""
        with contextlib.suppress(OSError, ValueError):
            return ["nsenter", f"--target={self.pid(node)}", "--mount", "--uts", "--ipc", "--net", "--pid", f"--wdns={os.getcwd()}", "--"]
        return [*self.tool, "exec", node]

    def run(self, node, *command, **more):
        """A command in a node, with all that came of it."""
        done = subprocess.run([*self.inside(node), *command], capture_output=True, text=True, stdin=subprocess.DEVNULL, **more)
        if self.holter in command:
            note_crash(done.returncode, command)
        return done

    def out(self, node, *command):
        done = self.run(node, *command)
        if done.returncode != 0:
            raise AssertionError(f"{' '.join(command)} on {node}: exit {done.returncode}: {done.stderr.strip()}")
        return done.stdout

    def pid(self, node):
        with open(f"{self.folder}/nodes/{node}/pid") as file:
            return int(file.read())

    def seen(self, node, path):
        """Where this machine finds what a node has there, which may be of another version."""
        return f"/proc/{self.pid(node)}/root{path}"

    def socket(self, node):
        return self.seen(node, "/run/haproxy/admin.sock")

    def stats(self, node):
        return readings.Stats(readings.stats_ask(self.socket(node)))

    def haproxy(self, node, command):
        answer = readings.stats_ask(self.socket(node), command).strip()
        if answer:
            raise AssertionError(f"haproxy says to '{command}': {answer}")

    def haproxies(self, node):
        """The pids of its processes in a node."""
        return set(self.run(node, "pidof", "haproxy").stdout.split())

    @contextlib.contextmanager
    def clients(self, *arguments):
        """Runs clients.py meanwhile. The dictionary has its results afterward."""
        seen = {}
        process = subprocess.Popen([*self.tool, "exec", "hub", "python3", f"{HERE}/clients.py", *arguments],
                                   stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        try:
            assert process.stdout.readline() == "asking\n", "the clients have ended"
            yield seen
        finally:
            output = process.communicate(timeout=60)[0]
        seen.update(json.loads(output))

    def snapshot(self, node, *options, environment=()):
        """The exit status and the first cluster of a JSON snapshot taken in a node."""
        done = self.run(node, "env", *environment, self.holter, "snapshot", "--format=json", LONG_TIMEOUT, *options, timeout=180)
        try:
            document = json.loads(done.stdout)
        except ValueError:
            raise AssertionError(f"holter snapshot: exit {done.returncode}: {done.stdout[:400]}{done.stderr}") from None
        assert document["schema"] == "holter-snapshot/1", document["schema"]
        return done.returncode, document["clusters"][0]

    @contextlib.contextmanager
    def console(self, node, *options, environment=(), lines=40, columns=120):
        console = Console(
            self.empty_folder(),
            self.tool + ["exec", node, "env", *environment, self.holter, *options],
            columns=columns,
            lines=lines,
        )
        try:
            yield console
        finally:
            console.close()
            self.nothing_left(node)

    def walk(self):
        """The walk of this lab, whose console runs until the lab ends."""
        if self.walker is None:
            folder = self.empty_folder()
            # So wide that no long event of an earlier test displaces the columns that the walk reads.
            console = self.walking.enter_context(self.console("node1", "--interval=1s", f"--log-file={folder}/log", lines=400, columns=600))
            self.walker = walk.Walk(self, console, folder)
        return self.walker

    def running(self, resource):
        """(node, role) of each running instance."""
        return readings.CrmMon(self.out("node1", "crm_mon", "-1", "--output-as=xml")).running(resource)

    def fail_count(self, resource, node):
        return int(self.out("node1", "crm_failcount", "--query", f"--resource={resource}", f"--node={node}", "--quiet"))

    def dc(self):
        return readings.CrmMon(self.out("node1", "crm_mon", "-1", "--output-as=xml")).dc()

    def move_dc_off(self, node):
        """Restarts the node if it is the DC: the one that has joined last is not elected."""
        self.wait("stable")
        if self.dc() == node:
            self.do("stop", node)
            self.wait(f"node {node} offline", "stable")
            self.do("boot", node)
            self.wait("settled", "linked")

    def forget_failures(self):
        """Clears the failed actions, the fencing history and the traffic of earlier tests."""
        self.wait("stable")
        self.out("node1", "crm_resource", "--cleanup")
        self.out("node1", "stonith_admin", "--history=*", "--cleanup")
        self.wait("settled", "linked")
        # holter warns if the last request came just as a VIP started.
        for node in filter(self.haproxies, ("node1", "node2", "node3")):
            self.haproxy(node, "clear counters all")

    def save(self, directory):
        """Prints where the cluster's state was saved, or why it was not."""
        subprocess.run([*self.tool, "save", directory])

    def empty_folder(self):
        """A new one that nodes see, too."""
        folder = tempfile.mkdtemp(dir=self.scratch)
        os.chmod(folder, 0o755)
        return folder

    def up(self, owner, nodes=3):
        """Says whether the lab runs; `owner` whether it is to end with this process. Skip, where the machine cannot run one.
        holter has not run in it yet, so a second start hides nothing."""
        return self.start(owner, nodes) or self.start(owner, nodes)

    def start(self, owner, nodes):
        system = [f"--debian={self.debian}"] if self.debian else []
        options = ["--nodes", str(nodes)] + (["--owner", str(os.getpid())] if owner else [])
        done = subprocess.run(self.tool + system + ["up"] + options, stderr=subprocess.PIPE, text=True)
        sys.stderr.write(done.stderr)
        if done.returncode == 77:
            raise Skip(done.stderr.splitlines()[-1].removeprefix("lab: "))
        if done.returncode != 0:
            return False
        with open(f"{self.folder}/scratch", "w") as file:
            print(self.scratch, file=file)
        return True

    def stop_walking(self):
        """Ends the walk's console; what its node has become of does not matter here."""
        with contextlib.suppress(Exception):
            self.walking.close()
        self.walker = None

    def down(self):
        self.stop_walking()
        subprocess.run(self.tool + ["down"])
        shutil.rmtree(self.scratch, ignore_errors=True)

    def renew(self, owner=True):
        """A cluster as it was at first: the next test does not begin in what one that failed has left."""
        self.stop_walking()
        subprocess.run(self.tool + ["down"])
        # The lab has taken its owner's folder along.
        os.makedirs(self.scratch, mode=0o755, exist_ok=True)
        return self.up(owner)

    def ours(self, node):
        """What runs in a node of the program and of the tools that it starts: pids and names."""
        space = os.readlink(f"/proc/{self.pid(node)}/ns/pid")
        programs = {"crm_mon", "crm_simulate", "corosync-quorumtool", "corosync-cfgtool", "holter-corosync-watch", "holter-cib-watch", "holter-channel"}
        programs.add(os.path.basename(self.holter))
        found = []
        for entry in os.listdir("/proc"):
            if not entry.isdigit():
                continue
            try:
                if os.readlink(f"/proc/{entry}/ns/pid") != space:
                    continue
                name = os.path.basename(os.readlink(f"/proc/{entry}/exe")).removesuffix(" (deleted)")
                with open(f"/proc/{entry}/cmdline") as file:
                    words = file.read().split("\0")
            except OSError:
                continue
            # A sent reader runs from a deleted file with a random name.
            if words[0] == "holter-reader" or words[1:2] == ["holter-session"]:
                found.append((int(entry), words[1]))
            # What stands in for crm_mon below is one of the last two.
            if name in programs or words[:2] == ["sleep", "1000"] or words[0] == "yes":
                found.append((int(entry), name))
        return found

    def nothing_left(self, node):
        try:
            until("no process of holter to be left", 60, lambda: not self.ours(node))
        except AssertionError as error:
            raise AssertionError(f"{error}: {self.ours(node)}") from None
