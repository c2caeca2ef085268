# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The soak's jump host: one wall, console, `serve` and `record`, with their own disk and clock."""

import collections
import contextlib
import ctypes
import glob
import json
import os
import pathlib
import subprocess
import time
import urllib.request

from console import Console, until
from remote import NODES

HOSTS = "--host=" + ",".join(NODES)
LISTEN = "127.0.0.1:9664"
SCREEN = (200, 60)
PROGRAMS = ("record", "serve", "wall", "console")

# Takes a pid file and env's arguments. libfaketime leaves files in /dev/shm, hence a private one.
LAUNCH = ("setpriv", "--pdeathsig=KILL", "unshare", "--mount", "sh", "-c", 'echo $$ >"$0" && mount -t tmpfs tmpfs /dev/shm && exec env "$@"')

HOOK = """cd "$(dirname "$0")"
if [ -e hang ]; then
    echo "$HOLTER_WHAT $HOLTER_SUBJECT" >>hung
    exec sleep 600
fi
echo "$HOLTER_WHAT $HOLTER_SUBJECT" >>delivered
"""

Usage = collections.namedtuple("Usage", "descriptors threads children")


def enter(lab):
    """Moves this process into the network and the mounts of a new jump host."""
    libc, directory = ctypes.CDLL(None, use_errno=True), os.getcwd()
    with subprocess.Popen([*lab.tool, "exec", "jump", "sh", "-c", "echo; cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as shell:
        assert shell.stdout.readline(), "the jump host did not start"
        for kind in ("net", "mnt"):
            with open(f"/proc/{shell.pid}/ns/{kind}") as namespace:
                assert libc.setns(namespace.fileno(), 0) == 0, os.strerror(ctypes.get_errno())
    os.chdir(directory)


def children(pid):
    """Zombies included."""
    return [int(word) for word in pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


class Host(contextlib.ExitStack):
    def __init__(self, lab):
        super().__init__()
        self.lab = lab
        self.home = pathlib.Path(lab.scratch)
        self.disk = self.home / "disk"
        self.runtime = self.home / "run"
        self.recordings = self.disk / "recordings"
        self.recording = self.recordings / "lab"
        self.logs = [self.disk / f"{name}.log" for name in PROGRAMS]
        self.screens, self.pids = {}, {}
        self.has_console_history = True
        libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
        assert libraries, "libfaketime is not installed (scripts/ensure-packages soak)"
        # The zone has daylight saving time, which a clock step can cross.
        self.environment = [f"XDG_STATE_HOME={self.disk}", f"XDG_CONFIG_HOME={self.home}", f"XDG_RUNTIME_DIR={self.runtime}", "TZ=CET-1CEST,M3.5.0,M10.5.0/3",
                            f"LD_PRELOAD={libraries[0]}", f"FAKETIME_TIMESTAMP_FILE={self.home}/clock", "FAKETIME_CACHE_DURATION=1",
                            "FAKETIME_DONT_FAKE_MONOTONIC=1", "NO_FAKE_STAT=1"]

    def start(self):
        enter(self.lab)
        self.runtime.mkdir(0o700)
        self.disk.mkdir()
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=64m,mode=700", "tmpfs", self.disk], check=True)
        self.callback(subprocess.run, ["umount", "--lazy", self.disk])
        self.set_clock(0)
        (self.home / "holter").mkdir()
        (self.home / "holter/holter.conf").write_text(f'recordings = "{self.recordings}"\n')
        (self.home / "hook").write_text(HOOK)
        self.start_service("record")
        self.start_service("serve", f"--listen={LISTEN}", f"--on-problem=sh {self.home}/hook")
        self.start_screen("wall", "wall", "--page-time=0")
        self.start_screen("console")
        for name in PROGRAMS:
            self.pids[name] = int(until(f"{name} to start", 30, lambda: self.read(f"{name}.pid")))

    def command(self, name, *words, environment=()):
        return [*LAUNCH, f"{self.home}/{name}.pid", *self.environment, *environment, self.lab.holter, *words]

    def start_service(self, name, *options):
        with open(self.home / f"{name}.out", "w") as out:
            process = subprocess.Popen(self.command(name, name, HOSTS, f"--log-file={self.disk}/{name}.log", *options),
                                       stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        self.callback(process.wait)
        self.callback(process.kill)

    def start_screen(self, name, *words):
        self.screens[name] = Console(self.lab.empty_folder(), self.command(name, *words, HOSTS, f"--log-file={self.disk}/{name}.log"), *SCREEN)
        self.callback(self.screens[name].close)

    def read(self, name):
        """A file of the home directory; empty until it exists."""
        path = self.home / name
        return path.read_text() if path.exists() else ""

    def set_clock(self, offset_s):
        (self.home / "clock.new").write_text(f"{offset_s:+}\n")
        (self.home / "clock.new").replace(self.home / "clock")

    def run(self, *words, environment=()):
        done = subprocess.run(self.command("command", *words, environment=environment), stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=180)
        assert done.returncode >= 0, f"holter {words[0]} was killed by signal {-done.returncode}"
        return done

    def snapshot(self, *words, environment=()):
        """None if there is no cluster to show."""
        text = self.run("snapshot", "--format=json", *words, environment=environment).stdout
        return json.loads(text)["clusters"][0] if text else None

    def fresh(self):
        """The snapshot of a new holter that shares no files with the running ones."""
        directory = self.lab.empty_folder()
        return self.snapshot(HOSTS, "--timeout=30s", f"--recordings={directory}", environment=[f"XDG_STATE_HOME={directory}", "XDG_RUNTIME_DIR="])

    def recorded(self):
        return self.snapshot(self.recording)

    def served(self):
        """None while `serve` is not responding."""
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{LISTEN}/snapshot.json", timeout=10) as page:
                return json.load(page)["clusters"][0]
        except OSError:
            return None

    def assert_running(self):
        for name, pid in self.pids.items():
            if not os.path.exists(f"/proc/{pid}/exe"):
                output = self.screens[name].written() if name in self.screens else self.read(f"{name}.out")
                raise AssertionError(f"{name} has exited:\n{output}")

    def usage(self):
        """Each program's lowest counts in five seconds, which leaves out polls in progress."""
        self.assert_running()
        samples = collections.defaultdict(list)
        for _ in range(50):
            for name, pid in self.pids.items():
                samples[name].append((len(os.listdir(f"/proc/{pid}/fd")), len(os.listdir(f"/proc/{pid}/task")), len(children(pid))))
            time.sleep(0.1)
        return {name: Usage(*map(min, zip(*rows))) for name, rows in samples.items()}
