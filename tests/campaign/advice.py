# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# An operator who does what holter says, and nothing else.

import dataclasses
import re
import shlex
import time

from holter import verdict_of
from nodes import NODES
from score import alarms

MOST_STEPS = 8
STEP_S = 7  # how long a step may take to show an effect
# Commands that change something. Any other one only inspects, and its output is for a human reader.
CHANGES = re.compile(r"""holter\ (do|fix)\b(?!.*--preview) | holter\ job\ (resume|stop|recover|restart)
    | systemctl\ (start|stop|restart|reload|reset-failed|kill) | (podman|docker)\ (start|restart|unpause) | ip\ (link\ set|address\ (add|del))
    | crm_(resource|attribute|standby)\ .*--(cleanup|refresh|clear|delete|update|set-parameter|move|ban|restart) | crm_(resource|attribute)\ .*\ -[vdD]\b
    | cibadmin\ .*--(delete|modify|replace) | stonith_admin\ .*--(cleanup|confirm|reboot|fence) | corosync-quorumtool\ -e | \|\ *socat""", re.VERBOSE)
FENCES = re.compile(r"\bconfirm-fenced\b|--confirm\b")


@dataclasses.dataclass
class Step:
    command: str  # may be empty
    request: str = ""  # what the operator is asked to do first


def steps_of(problem):
    return [Step(problem["command"] or ""), Step(problem["otherwise_command"] or "", problem["otherwise"] or "")]


class Operator:
    def __init__(self, stage, holter, injector, before):
        self.stage, self.holter, self.injector, self.before = stage, holter, injector, before
        self.done = []  # of each step: time, command or manual, status, output

    def follow(self, patience_s, symptoms):
        """Takes steps until no symptom is left, and returns True. Gives up when neither a step nor a recovery has come for a while."""
        end, cleared, last = time.monotonic() + patience_s, set(), set()
        while current := set(symptoms()):
            # A symptom that keeps coming back counts as progress only once.
            progress = last - current - cleared
            cleared, last = cleared | progress, current
            if (len(self.done) < MOST_STEPS and self.take_step()) or progress:
                end = max(end, time.monotonic() + STEP_S)
            elif time.monotonic() > end:
                return False
            else:
                time.sleep(0.8)
        return True

    def take_step(self):
        """The first new step that changes something, of the first problem. Returns whether there was one."""
        snapshot = self.holter.served()
        problems = alarms(verdict_of(snapshot), self.before) if snapshot else []
        for step in steps_of(problems[0]) if problems else []:
            for manual in self.injector.requested(step.request):
                self.injector.undo(manual)
                self.done.append({"time": time.time(), "manual": manual})
                return True
            if CHANGES.search(step.command) and step.command not in (each.get("command") for each in self.done) and self.is_true(step.command):
                self.run(step.command)
                return True
        return False

    def is_true(self, command):
        """An operator confirms a fencing only of a node that is off."""
        return not FENCES.search(command) or not any(self.stage.lab.pid(node) for node in NODES if node in command)

    def run(self, command):
        """Only holter runs on the jump host, which shares its processes and files with this host; any other command runs on a node."""
        started, words = time.time(), shlex.split(command)
        if words[0] == "holter":
            target = f"={words[-1]}" if {"fence", "confirm-fenced"} & set(words) else ""
            result = self.holter.run(*words, f"--yes{target}", *(["--wait=15s"] if words[1] == "do" else []), timeout=40)
        elif words[0] == "ssh" and words[1] in NODES:
            result = self.stage.lab.attempt(words[1], " ".join(words[2:]), 20)
        else:
            result = self.stage.lab.attempt(self.stage.cluster_node(), command, 20)
        self.done.append({"time": started, "command": command, "status": result.returncode, "output": (result.stdout + result.stderr)[-600:]})
