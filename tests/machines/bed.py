# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a scenario works with: the guests, pcs, holter on a node, and the record of what happened."""

import gzip
import os
import re
import select
import shlex
import subprocess
import time
from pathlib import Path

from declare import EXPECTED, HEALTHY, Problem, describe, read_problems
from guests import Failure, Guest, Guests
from image import HERE, SOURCE, call, in_root, write

PROMPT = re.compile(r"(?:To confirm,|then) type(?:: | the name )(.+?)(?:\n|: )|\[y/N\]")


class Bed(Guests):
    def __init__(self, home: Path) -> None:
        super().__init__(home)
        self.results = home / "results"
        self.directory = self.results
        self.mistakes: list[str] = []
        self.begun = time.monotonic()
        self.program = b""

    def begin(self, name: str) -> None:
        self.directory = self.results / name
        self.mistakes = []
        self.begun = time.monotonic()
        write(self.directory / "transcript", "")

    def note(self, text: str) -> None:
        with (self.directory / "transcript").open("a", encoding="utf-8") as transcript:
            print(f"[{time.monotonic() - self.begun:3.0f}s] {text.rstrip()}", file=transcript)

    def check(self, holds: object, mistake: str) -> None:
        """The scenario fails if it does not hold, but continues: one run shows all mistakes, and records all captures."""
        if not holds:
            self.note(f"WRONG: {mistake}")
            self.mistakes.append(mistake)

    def use_program(self, holter: Path) -> None:
        """Makes install_program() replace the package's program and message catalog."""
        stage = self.home / "program"
        call("rm", "-rf", stage)
        call("install", "-D", "--strip", holter, stage / "usr/bin/holter")
        call("install", "-D", "-m644", "-t", stage / "usr/share/holter/messages", *SOURCE.glob("messages/*.messages"))
        self.program = gzip.compress(subprocess.check_output(["tar", "-c", "-C", stage, "usr"]), compresslevel=1)

    def install_program(self) -> None:
        if self.program:
            self.both("tar -xzm --no-overwrite-dir -C /; sync", self.program)

    def pcs(self, *commands: str) -> None:
        """Changes the configuration in one step. pcs runs on the host, on a copy: in a guest, each command takes a quarter of a minute."""
        root = self.home / "root"
        write(root / "tmp/cib.xml", self.node1.run("cibadmin --query"))
        in_root(root, "\n".join(f"pcs -f /tmp/cib.xml {command}" for command in commands))
        configuration = in_root(root, "CIB_file=/tmp/cib.xml cibadmin --query --scope=configuration")
        self.node1.run("cibadmin --replace --scope=configuration --xml-pipe", configuration)

    def settle(self, guest: Guest | None = None, seconds: int = 180) -> None:
        """Waits until Pacemaker has nothing left to do."""
        (guest or self.node1).run(f"crm_resource --wait --timeout={seconds}s", seconds=seconds + 20)
        self.note("settled")

    def wait_until_online(self, guest: Guest | None = None) -> None:
        """Waits until both nodes have joined, and the cluster has settled."""
        joined = "cibadmin --query --node-path --xpath \"//node_state[@join='member'][@crmd='online']\" 2>/dev/null"
        (guest or self.node1).wait(f"[ $({joined} | wc -l) = 2 ]", 90)
        self.note("both nodes are online")
        self.settle(guest)

    def show(self, guest: Guest, script: str, seconds: float = 120) -> tuple[int, str]:
        """Runs a script that may fail, and adds it to the transcript with its output."""
        status, output = guest.attempt(script, seconds=seconds)
        self.note(f"{guest.name}# {script}\n{output}(exit status {status})")
        return status, output

    def expect(self, guest: Guest, script: str, has: str = "", lacks: str | None = None, status: int = 0, seconds: float = 180) -> str:
        """Checks the exit status and the output of a script."""
        actual, output = self.show(guest, script, seconds)
        self.check(actual == status, f"`{script}` exited with {actual}")
        self.check(re.search(has, output, re.M), f"`{script}` did not print /{has}/")
        self.check(lacks is None or not re.search(lacks, output, re.M), f"`{script}` printed /{lacks}/")
        return output

    def confirm(self, guest: Guest, command: str, seconds: float = 150) -> str:
        """Runs a command on a terminal and confirms whatever it asks. It must succeed."""
        shown, answered, end = "", 0, time.monotonic() + seconds
        with subprocess.Popen([*guest.ssh[:-1], "-tt", guest.ssh[-1], f"stty cols 200; TERM=dumb NO_COLOR=1 {command}"], bufsize=0,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as ssh:
            assert ssh.stdin and ssh.stdout
            while select.select([ssh.stdout], [], [], max(0, end - time.monotonic()))[0] and (data := os.read(ssh.stdout.fileno(), 4096)):
                shown += data.decode(errors="replace").replace("\r", "")
                if prompt := PROMPT.search(shown, answered):
                    answered = prompt.end()
                    ssh.stdin.write(f"{prompt[1] or 'y'}\n".encode())
            if time.monotonic() >= end:
                ssh.kill()
        self.note(f"{guest.name}# {command}\n{shown}(exit status {ssh.returncode})")
        self.check(ssh.returncode == 0, f"`{command}` exited with {ssh.returncode}")
        return shown

    def capture(self, name: str, guest: Guest) -> list[Problem]:
        to = self.directory / name / guest.name
        to.mkdir(parents=True, exist_ok=True)
        done = subprocess.run([*guest.ssh, "sh -s"], input=(HERE / "capture").read_bytes(), stdout=subprocess.PIPE, timeout=120, check=False)
        if done.returncode != 0:
            raise Failure(f"cannot capture {name} on {guest.name}")
        subprocess.run(["tar", "-xm", "-C", to], input=done.stdout, check=True)
        return read_problems((to / "snapshot.json").read_text(encoding="utf-8"))

    def observe(self, name: str, *guests: Guest) -> dict[str, list[Problem]]:
        """Captures what holter and its sources report on these nodes (default: both), and checks it against EXPECTED[name].
        A name that is not listed there must be healthy. Returns the problems by node."""
        asked = list(guests) or self.all
        seen = dict(zip((guest.name for guest in asked), self.each(lambda guest: self.capture(name, guest), asked)))
        for node, problems in seen.items():
            self.note("\n    ".join([f"{name}, seen from {node}:", *([describe(problem) for problem in problems] or ["no problems"])]))
            for mistake in EXPECTED.get(name, HEALTHY).find_mistakes(node, problems):
                self.check(False, f"{name} on {node}: {mistake}")
        return seen

    def follow(self, guest: Guest, seen: dict[str, list[Problem]], pattern: str = "", key: str = "command") -> str:
        """Runs the next step of the first problem that this node reported and that matches. It must succeed. Returns its output."""
        command = next((problem[key] for problem in seen[guest.name] if re.search(pattern, describe(problem))), None)
        self.check(command, f"{guest.name} offers no {key} for /{pattern}/")
        return self.confirm(guest, f"PAGER=cat SYSTEMD_PAGER= sh -c {shlex.quote(command)}") if command else ""

    def keep_logs(self) -> None:
        """Keeps the journal, Pacemaker's log and the console of each node that responds."""
        def keep(guest: Guest) -> None:
            to = self.directory / "logs" / guest.name
            write(to / "console", (self.live / f"{guest.name}.console").read_text(errors="replace"))
            write(to / "messages", guest.attempt("journalctl --no-pager --quiet --output=short-iso-precise", seconds=15)[1])
            write(to / "pacemaker.log", guest.attempt("cat /var/log/pacemaker/pacemaker.log", seconds=10)[1])
        self.each(keep, [guest for guest in self.all if guest.qemu is not None])
