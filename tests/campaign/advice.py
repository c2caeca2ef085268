# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# An operator who runs the inspections and `holter fix --yes`, then follows the steps of holter's first problem, and does nothing else.

import concurrent.futures
import re
import shlex
import time

from causes import alarms, parts_of
from holter import verdict_of
from inject import power_off

MOST_STEPS = 12
FIX_S = 45  # then `holter fix` is interrupted
MOST_ERRANDS = 2  # manual steps that find nothing to repair; without a limit, a list of all possible repairs would heal everything
EFFECT_S = 5  # how long a step that is still listed holds up the next one, which is its fallback
WAIT_S = 20  # the same for a step of the kind "wait"
INSPECT_S = 15  # then an inspection is ended
AT_ONCE = 4  # inspections
# Releases without `steps` do not say which commands change something. Their manual steps are only prose, and are never done.
CHANGES = re.compile(r"""holter\ do\b(?!.*--preview) | holter\ job\ (resume|stop|recover|restart)
    | systemctl\ (start|stop|restart|reload|reset-failed|kill) | (podman|docker)\ (start|restart|unpause) | ip\ (link\ set|address\ (add|del))
    | crm_(resource|attribute|standby)\ .*--(cleanup|refresh|clear|delete|update|set-parameter|move|ban|restart) | crm_(resource|attribute)\ .*\ -[vdD]\b
    | cibadmin\ .*--(delete|modify|replace) | stonith_admin\ .*--(cleanup|confirm|reboot|fence) | corosync-quorumtool\ -e | \|\ *socat""", re.VERBOSE)
FENCES = re.compile(r"\bconfirm-fenced\b|--confirm\b")


def step_of_command(command):
    words = shlex.split(command)
    if words[0] != "holter":
        return {"kind": "manual", "task": "run-command", "command": command}
    return {"kind": "act", "command": command, "arguments": words[1:], "confirm": words[-1] if {"fence", "confirm-fenced"} & set(words) else None}


def steps_of(problem):
    if "steps" in problem:
        return [step for step in problem["steps"] if step["kind"] != "inspect" and step["task"] != "other"]
    return [step_of_command(command) for command in (problem["command"], problem["otherwise_command"]) if command and CHANGES.search(command)]


def problems_judged(record):
    """Those of the last verdicts of the running and the cold holter."""
    return [problem for verdict in record["running"][-1:] + record["cold"][-1:] for problem in alarms(verdict, record["before"])]


def label_of(step):
    """Tells a step from the others, without its prose."""
    if step["kind"] == "wait":
        return f"wait {step.get('expect')}"
    if step["kind"] == "act":
        return shlex.join(["holter", *step["arguments"]])
    if step["task"] == "run-command":
        return f"{step['command']} on {step.get('node') or 'any node'}"
    return f"{step['task']} {step.get('subject') or '-'} on {step.get('node') or 'any node'}"


def targets_of(step, scene):
    """The names and the nodes that a manual step is about."""
    names, nodes = parts_of(scene.canonical(step.get("subject") or ""))
    return names, nodes | parts_of(scene.canonical(step.get("node") or ""))[1]


class Operator:
    def __init__(self, stage, holter, injector, before):
        self.stage, self.holter, self.injector, self.before = stage, holter, injector, before
        self.done = []  # of each step: time, and manual with its problem, or what `outcome` returns
        self.problem = None  # whose steps it follows
        self.errands = []  # the labels of manual steps that found nothing to repair
        self.acted = 0  # when the last step ended
        self.symptoms = set()  # when it last looked
        self.held = {}  # label: until when it holds up the later steps

    def inspect(self, problems):
        """Runs each of their inspections once. Without a terminal or input, none can page or prompt."""
        def look(step):
            result = self.paste(step, INSPECT_S)
            return {"command": step["command"], "node": step.get("node"), "status": result.returncode, "output": result.stdout[-20000:],
                    "errors": result.stderr[:2000]}

        steps = {step["command"]: step for problem in problems for step in problem.get("steps", ()) if step["kind"] == "inspect" and step["command"]}
        with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            return list(pool.map(look, steps.values()))

    def fix(self):
        """Returns the outcome of `holter fix --yes`, which counts as a step if it took an action."""
        previews = self.previews(step for problem in self.problems() if problem["cause"] is None for step in steps_of(problem)[:1])
        started, instances = time.time(), self.stage.instances()
        result, began = self.holter.fix(FIX_S)
        outcome = {**self.outcome("holter fix --yes", began or started, instances, result, previews), "unattended": True, "acted": bool(began)}
        if began:
            self.done.append(outcome)
            self.acted = began
        return outcome

    def outcome(self, command, started, instances, result, previews):
        return {"time": started, "ended": time.time(), "command": command, "status": result.returncode, "output": result.stdout + result.stderr,
                "instances": [instances, self.stage.instances()], "previews": previews}

    def previews(self, steps):
        """The JSON previews of the steps that run `holter do`. They name what a printed verdict only counts."""
        commands = [step["arguments"] for step in steps if step["kind"] == "act" and step["arguments"][0] == "do"]
        return [preview for words in commands if (preview := self.holter.json(*words, "--preview"))]

    def follow(self, patience_s, most_s, symptoms):
        """Takes steps until no symptom is left, and returns True. Gives up when neither a step nor a recovery has come for a while."""
        end, cleared, self.symptoms = time.monotonic() + patience_s, set(), set()
        last_call = time.monotonic() + most_s
        while current := set(symptoms()):
            # A symptom that keeps coming back counts as progress only once.
            progress = self.symptoms - current - cleared
            cleared, self.symptoms, taken = cleared | progress, current, len(self.done)
            busy = taken < MOST_STEPS and time.monotonic() < last_call and self.take_step(self.advice())
            if len(self.done) > taken:
                self.acted = time.time()
            if progress or len(self.done) > taken:
                end = max(end, time.monotonic() + max(self.stage.scene.recovery_s, self.stage.lab.patience_s))
            elif not busy and time.monotonic() > end:
                return False
            time.sleep(0.7)
        return True

    def problems(self):
        snapshot = self.holter.served()
        return alarms(verdict_of(snapshot), self.before) if snapshot else []

    def advice(self):
        problems = self.problems()
        self.problem = problems[0] if problems else None
        return steps_of(self.problem) if problems else []

    def take_step(self, steps):
        """Takes the first step that is new, unless an earlier one may still work. Returns False if none is left."""
        for step in steps:
            label = label_of(step)
            if label not in self.held and self.begin(step, label):
                self.held[label] = time.monotonic() + (WAIT_S if step["kind"] == "wait" else EFFECT_S)
            if time.monotonic() < self.held.get(label, 0):
                return True
        return False

    def begin(self, step, label):
        """Returns False if there is nothing to do for this step."""
        if step["kind"] == "wait":
            return True
        if step["kind"] == "act" or step["task"] == "run-command":
            return self.is_true(step["command"] or label) and self.run(step, label)
        if label in self.errands or len(self.errands) > MOST_ERRANDS:
            return False
        started = time.time()
        if not self.repair(step):
            self.errands += [label] if step["task"] != "power-off" else []
            return False
        self.done.append({"time": started, "manual": label, "problem": self.problem})
        self.held.clear()  # what has failed before the repair may work now
        return True

    def repair(self, step):
        """Returns whether the step asks for something that is to do."""
        names, nodes = targets_of(step, self.stage.scene)
        lab = self.stage.lab
        if step["task"] == "power-off":
            running = [node for node in sorted(nodes) if lab.pid(node)]
            power_off(" ".join(running))(self.injector)
            return bool(running)
        repaired = self.injector.repair(step["task"], names, nodes)
        off = [node for node in sorted(nodes) if step["task"] == "power-on" and not lab.pid(node)]
        for node in off:
            lab.boot(node)
        return repaired or bool(off)

    def is_true(self, command):
        """An operator confirms a fencing only of a node that is off."""
        named = [node for node in self.stage.scene.nodes if node in self.stage.scene.canonical(command)]
        return not FENCES.search(command) or not any(map(self.stage.lab.pid, named))

    def paste(self, step, seconds):
        """Gives a step's line to a shell. Only holter and ssh run on the jump host, which shares its processes and files with this host."""
        limited = ["timeout", "--kill-after=1", str(seconds), "sh", "-c", step["command"]]
        if step["command"].split()[0] in ("ssh", "holter"):
            return self.holter.run(*limited, timeout=seconds + 5)
        node = self.stage.scene.canonical(step.get("node") or "") or self.stage.cluster_node()
        return self.stage.lab.attempt(node, shlex.join(limited), seconds + 5)

    def run(self, step, label):
        previews = self.previews([step])
        instances, started = self.stage.instances(), time.time()
        if step["kind"] == "act":
            words, target = step["arguments"], step.get("confirm")
            options = [f"--yes={target}" if target else "--yes", self.holter.wait_option] if words[0] == "do" else ["--yes"]
            result = self.holter.run("holter", *words, *options, timeout=60)
        else:
            result = self.paste(step, 20)
        self.done.append(self.outcome(label, started, instances, result, previews))
        return True
