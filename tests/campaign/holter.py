# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The holter under test, on the lab's jump host. It reads the nodes over ssh, with its default intervals and, except in the sample, timeouts.

import contextlib
import glob
import http.client
import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time

from nodes import ENVIRONMENT, NODES, LabError, execute, wait_for

SERVE_PORT = 9664
PROBLEM_KEYS = ("severity", "code", "subject", "cause", "text", "evidence", "change", "command", "otherwise", "otherwise_command", "steps")
CRASHES = []


def note_crash(process):
    if -process.returncode in (signal.SIGSEGV, signal.SIGABRT, signal.SIGBUS, signal.SIGFPE, signal.SIGILL):
        CRASHES.append(f"{signal.Signals(-process.returncode).name}: {process.args}")
    return process


def stopped_units(path):
    """The servers, as BACKEND/NODE, whose unit or container is down in the service path."""
    def needs(hop, kind):
        return [path[link["hop"]] for link in hop["needs"] if path[link["hop"]]["kind"] == kind]

    return sorted({f"{backend['name']}/{server['node']}" for backend in path if backend["kind"] == "backend"
                   for server in needs(backend, "server") if any(unit["fault"] for unit in needs(server, "unit"))})


def verdict_of(snapshot):
    """The part of a snapshot that is scored, and the prose that explains a score to a reader. Earlier releases have no `path`, `steps` or `incidents`."""
    cluster = snapshot["clusters"][0]
    verdict = {"state": cluster["state"], "users": cluster["users"],
               "problems": [{key: problem[key] for key in PROBLEM_KEYS if key in problem} for problem in cluster["problems"]]}
    if "path" in cluster:
        verdict["services"] = {hop["name"]: hop["state"] for hop in cluster["path"] if hop["kind"] == "service"}
        verdict["stopped_units"] = stopped_units(cluster["path"])
    if "incidents" in cluster:
        verdict["incidents"] = cluster["incidents"]
    return verdict


class Holter:
    def __init__(self, program, scene, lab, node_package=True):
        self.scene, self.lab, self.node_package = scene, lab, node_package
        self.home = f"{lab.directory}/holter"
        self.state, self.learned, self.recordings = f"{self.home}/state", f"{self.home}/learned", f"{self.home}/recordings"
        self.environment = {**ENVIRONMENT, "PATH": f"{self.home}/bin:{ENVIRONMENT['PATH']}", "XDG_CONFIG_HOME": self.home, "XDG_STATE_HOME": self.state}
        self.notified, self.tape = f"{self.home}/notified", f"{self.home}/tape"
        self.processes = []
        self.wait_option = f"--wait={max(scene.action_s, lab.patience_s)}s"
        # A copy, so that a build during the campaign changes nothing.
        os.makedirs(f"{self.home}/bin")
        shutil.copy(program, f"{self.home}/bin/holter")
        for helper in glob.glob(f"{os.path.dirname(program)}/holter-*"):
            if os.path.isfile(helper) and os.access(helper, os.X_OK):
                shutil.copy(helper, f"{self.home}/bin")
        for name in "messages", "readers":
            if os.path.isdir(data := f"{os.path.dirname(program)}/{name}"):  # an installed holter finds its own
                shutil.copytree(data, f"{self.home}/bin/{name}")
        os.mkdir(f"{self.home}/holter")
        described = re.search(r".*\n.*\n\s*# probe =", self.run("holter", "--print-config").stdout)
        self.probe_schemes = re.findall(r"(\w+)://", described[0]) if described else []

    def sources(self):
        if self.scene.hosts:
            return [f"host = {{{', '.join(map(json.dumps, self.scene.hosts))}}}"]
        cluster = f"ssh:{','.join(NODES)}" if self.scene.pacemaker else "off"
        haproxy = ", ".join(f'"{node}=ssh:{node}:{self.scene.socket}"' for node in self.scene.balancers) or '"off"'
        hosts = ", ".join(f'"{node}"' for node in NODES)
        return [f'pacemaker = "{cluster}"', f'corosync = "{cluster}"', f"haproxy = {{{haproxy}}}", f"hosts = {{{hosts}}}"]

    def configure(self, probe):
        settings = self.sources()
        if self.scene.database_login:
            settings.append("database-login = yes")
        if probe and self.probe_schemes:
            probes = ", ".join(f'"{service.name}={service.probe(self.probe_schemes)}"' for service in self.scene.services)
            settings.append(f"probe = {{{probes}}}")
        with open(f"{self.home}/holter/holter.conf", "w") as file:
            if self.lab.patience_s:
                print(f'timeout = "{self.lab.patience_s}s"', file=file)
            if self.scene.safe_to_restart:
                print(f'safe-to-restart = "{self.scene.safe_to_restart}"', file=file)
            print(f'recordings = "{self.recordings}"', 'cluster "lab" {', *settings, "}", sep="\n", file=file)

    def install(self, node):
        if not self.node_package:
            return
        directory = self.lab.path(node, "/usr/libexec/holter")
        os.makedirs(directory)
        for helper in glob.glob(f"{self.home}/bin/holter-*"):
            os.link(helper, f"{directory}/{os.path.basename(helper)}")

    def run(self, *argv, timeout=30):
        """Runs any command on the jump host, where `holter` is this one."""
        return note_crash(execute(self.lab.on_jump(*argv), timeout + 2 * self.lab.patience_s, env=self.environment))

    def spawn(self, *words, output=subprocess.DEVNULL, program=("holter",)):
        self.processes.append(subprocess.Popen(self.lab.on_jump(*program, *words), env=self.environment, stdin=subprocess.DEVNULL,
                                               stdout=output, stderr=output))
        return self.processes[-1]

    def server(self, taped):
        """holter-taped is holter, but also writes a tape. It is not installed."""
        if taped and os.path.exists(f"{self.home}/bin/holter-taped"):
            return "env", f"HOLTER_TAPE={self.tape}", "holter-taped"
        return ("holter",)

    def audit(self):
        """The lines of the audit log, which has each action before it begins."""
        with contextlib.suppress(OSError), open(f"{self.state}/holter/audit.log") as file:
            return file.read().splitlines()
        return []

    def notifications(self):
        """What the running holter has passed to its on-problem command."""
        with open(self.notified) as file:
            return [json.loads(line) for line in file]

    def fix(self, seconds):
        """Runs `holter fix --yes`, and interrupts it after this long. Returns its result, and when its first action began, if any did."""
        def has_ended():
            ended = process.poll() is not None
            if not began and any("begun" in line for line in self.audit()[known:]):
                began.append(time.time() - 0.1)
            return ended

        known, began = len(self.audit()), []
        with tempfile.TemporaryFile("w+", errors="replace") as output:
            process = self.spawn("fix", "--yes", self.wait_option, output=output)
            wait_for(has_ended, seconds, 0.1)
            self.stop(keep=len(self.processes) - 1)
            output.seek(0)
            return subprocess.CompletedProcess(process.args, process.returncode, output.read(), ""), min(began, default=None)

    def json(self, *words):
        """None: holter printed none."""
        with contextlib.suppress(ValueError):
            return json.loads(self.run("holter", *words, "--format=json", timeout=60).stdout)

    def served(self):
        """The running holter's snapshot, or None."""
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException), \
                contextlib.closing(http.client.HTTPConnection("127.0.0.1", SERVE_PORT, timeout=max(5, self.lab.patience_s))) as connection:
            connection.request("GET", "/snapshot.json")
            return json.load(connection.getresponse())

    def learn(self):
        """Lets holter note which unit serves each server, as one that has been installed for a while has. Each case starts with these notes."""
        def noted():
            with contextlib.suppress(OSError), open(f"{self.state}/holter/inventory-lab") as file:
                return file.read().count(f"{self.scene.words.get('unit', '')}.service") >= len(NODES)

        os.mkdir(self.learned)
        self.configure(probe=False)
        if self.scene.balancers:
            with self.running():
                wait_for(noted, max(15, self.lab.patience_s))
            shutil.copytree(self.state, self.learned, dirs_exist_ok=True)

    @contextlib.contextmanager
    def running(self, probe=False, recorder=True, taped=False):
        """A new `holter serve` and a new `holter record`, which remember nothing of earlier cases."""
        self.configure(probe)
        for directory in self.state, self.recordings:
            shutil.rmtree(directory, ignore_errors=True)
        shutil.copytree(self.learned, self.state)
        open(self.notified, "w").close()
        with contextlib.suppress(FileNotFoundError):
            os.unlink(self.tape)
        try:
            if recorder:
                self.spawn("record")
            self.spawn("serve", f"--listen=127.0.0.1:{SERVE_PORT}", f"--on-problem=/usr/bin/tee --append {self.notified}", program=self.server(taped))
            if not wait_for(self.served, 90):
                raise LabError("holter serve does not respond")
            yield
        finally:
            self.stop()

    def stop(self, keep=0):
        """Ends all processes but the first `keep`. The first one is the recorder."""
        for process in self.processes[keep:]:
            process.terminate()
        while len(self.processes) > keep:
            process = self.processes.pop()
            if not wait_for(lambda: process.poll() is not None, max(10, self.lab.patience_s), 0.05):
                process.kill()
                process.wait()
            note_crash(process)
