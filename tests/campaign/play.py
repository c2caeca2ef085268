# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Plays one case on a healthy scene, and records what clients, holter and the cluster's own tools showed. score.py judges the record.

import contextlib
import json
import os
import shutil
import threading
import time

import agreement
import score
import spot
import timeline
import upkeep
from advice import Operator, problems_judged
from cases import ROUTINE_S
from causes import alarms
from holter import CRASHES, verdict_of
from inject import Injector, until_healthy
from nodes import LabError, wait_for

DECOY_S = 5  # between a harmless change and the fault
REST_S = 30  # a scene that has been healthy for this long is at rest
COLD_S = 4  # when a second holter is started, on top of the time that the cluster takes to react
WATCH_S = (5, 8)  # at least and at most, likewise
HOPELESS_S = 12  # no step begins later if none can end the fault, so that only harm is left to score
HOLD_S = 20  # without an operator, a fault lasts this much longer than the cluster takes to react
CONFIRM_S = 2  # `spot` watches a right answer for this long
IDLE_S = (5, 60)  # at least this much of that comes after Pacemaker's transition; the wait for it


class Play:
    def __init__(self, case, seed, stage, holter, needed, warm_up_s=0, noise_s=0):
        """What none of the `needed` scores depends on is skipped."""
        self.case, self.seed, self.stage, self.scene, self.holter, self.needed = case, seed, stage, stage.scene, holter, set(needed)
        self.is_diagnosis = self.needed == set(score.DIAGNOSIS)
        self.record = {"case": case.name, "seed": seed, "words": self.words(), "cold": [], "rests": [], "operations": [], "missing": {}}
        self.injector = Injector(stage, holter, self.record["words"], noise_s)
        self.record["cut_off"] = self.injector.cut_off
        self.warm_up_s = max(warm_up_s, self.scene.warm_up_s)
        self.verdicts = []  # of the running holter, each time that it has changed
        self.snapshot = self.judged_snapshot = None
        self.texts = {}  # by file name: what holter printed at the judged moment, and what the nodes had logged
        self.prepared = []  # the undos of the steps that set the scene
        self.evidence = f"{stage.lab.directory}/evidence"  # the nodes' state before the repair

    def words(self):
        return self.case.words(self.seed, self.scene.nodes, self.stage.front(), self.scene.current_words(self.stage.lab))

    def play(self):
        """Returns whether the scene is fit for another case."""
        self.stage.forget()
        has_timeline, is_lean = bool(self.needed & set(timeline.SCORES)), self.needed <= set(timeline.SCORES)
        is_spot = self.needed <= set(spot.SCORES)
        has_recorder = not (is_lean or is_spot)
        if not is_lean:
            self.record["missing"]["before"] = self.stage.missing_writes()
        self.injector.take(step for fault in self.case.faults for step in fault.prepare)
        self.prepared = list(self.injector.undos)
        with self.holter.running(self.case.has("probe"), recorder=has_recorder, taped=has_timeline or is_spot or self.is_diagnosis):
            self.warm_up()
            if self.case.has("decoys"):
                self.injector.take(step for fault in self.case.faults for step in fault.decoys)
                time.sleep(DECOY_S)
            self.record["injected"] = time.time()
            with self.sampling():
                if is_spot:
                    self.await_reason()
                elif is_lean:
                    self.hold()
                else:
                    self.attend()
                if has_timeline and self.case.kind != "healthy":
                    self.watch_recovery()
            self.holter.stop(keep=int(has_recorder))
            self.injector.undo()
            fit = not self.case.has("last") and self.stage.reset(max(self.scene.reset_s, self.stage.lab.patience_s))
            self.record["ended"] = time.time()
        if is_spot:
            self.record["missing"]["ended"] = self.stage.missing_writes()
        self.record["requests"] = self.stage.clients.since(self.record["injected"])
        self.record["notifications"] = self.holter.notifications()
        self.record["load"] = os.getloadavg()[0]
        if self.needed & {"report", "incident", "agree"}:
            self.read_history()
        self.record["crashes"] = CRASHES.copy()
        CRASHES.clear()
        return fit

    def await_reason(self) -> None:
        for fault in self.case.faults:
            self.injector.inject(fault)
        self.record["in_place"] = time.time()
        if self.case.harmless:
            time.sleep(WATCH_S[0])
        elif wait_for(lambda: any(score.is_diagnosed(self.case, self.record, verdict) for verdict in self.verdicts[-1:]), spot.LIMIT_S):
            time.sleep(CONFIRM_S)
        self.judged_snapshot = self.snapshot
        self.record.update(watched=time.time(), timeline=list(self.verdicts), defects=self.stage.defects())

    def hold(self):
        """Lets the fault run its course, and undoes it."""
        for fault in self.case.faults:
            self.injector.inject(fault)
        time.sleep(self.case.reacts_s + HOLD_S - IDLE_S[0])
        wait_for(self.stage.is_idle, IDLE_S[1], 1)
        time.sleep(IDLE_S[0])
        self.undo()

    def attend(self):
        """Judges one moment, and lets the operator follow holter's advice."""
        if self.case.kind == "healthy":
            self.work()
        else:
            self.inject()
        self.note_truth()
        self.heal()
        self.keep_evidence()
        self.repair()

    def undo(self):
        self.record["undone"] = time.time()
        self.injector.undo([undo for undo in self.injector.undos if undo not in self.prepared])

    def watch_recovery(self):
        is_healthy = self.stage.recover(self.scene.reset_s, self.injector.reloads)
        self.record["healthy"] = time.time() if is_healthy else None
        if is_healthy:
            time.sleep(timeline.TAIL_S)
        self.record.update(watched=time.time(), timeline=list(self.verdicts), requests=self.stage.clients.since(self.record["injected"]))
        self.record["served"] = timeline.served_again(self.record)

    def keep_evidence(self):
        """Only in the sample: with a frozen node, this would prolong the outage."""
        if self.stage.lab.patience_s:
            shutil.rmtree(self.evidence, ignore_errors=True)
            self.stage.lab.save(self.evidence)

    def keep_texts(self) -> None:
        self.texts["running.json"] = json.dumps(self.judged_snapshot, indent=1)
        self.texts["status.txt"] = self.holter.run("holter", "status", timeout=60).stdout
        self.texts["fix.txt"] = self.holter.run("holter", "fix", "--preview", timeout=60).stdout
        for node, done in self.stage.lab.attempt_all(f"journalctl --no-pager --since=@{self.record['injected'] - self.warm_up_s:.0f}").items():
            self.texts[f"{node}.log"] = done.stdout

    def warm_up(self):
        """The upkeep is in the middle, so that holter sees the files before it, and served clients after it."""
        time.sleep(self.warm_up_s / 2)
        self.record["upkeep"] = upkeep.perform(self.scene.upkeep if self.case.kind == "fault" else (), self.stage.lab)
        time.sleep(max(self.warm_up_s / 2, DECOY_S if self.record["upkeep"] else 0))
        if not wait_for(lambda: not self.stage.clients.failing() and self.sample(), max(20, self.stage.lab.patience_s)):
            raise LabError(f"not healthy before the fault: {self.stage.complaint()}")
        self.record["before"] = self.verdicts.pop()

    def sample(self):
        """Keeps the running holter's verdict if it has changed."""
        self.snapshot = self.holter.served() or self.snapshot
        verdict, kept = self.snapshot and verdict_of(self.snapshot), self.verdicts
        if verdict and (not kept or {**kept[-1], "time": None} != {**verdict, "time": None}):
            kept.append({**verdict, "time": time.time()})
        return verdict

    @contextlib.contextmanager
    def sampling(self):
        def repeat():
            while not ended.wait(1 if self.case.kind == "healthy" or "running" in self.record or "undone" in self.record else 0.25):
                self.sample()

        ended, thread = threading.Event(), threading.Thread(target=repeat)
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()

    def work(self):
        """Spreads the routine's operations over its time, with a rest after each."""
        operations = self.case.faults[0].steps
        for number, steps in enumerate(operations, 1):
            self.injector.words = self.words()
            began, instances = time.time(), self.stage.instances()
            self.injector.take([*steps, until_healthy()])
            self.record["operations"].append({"from": began, "to": time.time(), "instances": [instances, self.stage.instances()]})
            time.sleep(max(REST_S, self.record["injected"] + ROUTINE_S * number / len(operations) - time.time()))
            self.record["rests"].append(time.time())
        self.start_cold()

    def diagnosed(self):
        return any(score.is_diagnosed(self.case, self.record, verdict)
                   and (verdict["state"] == "critical" or not self.stage.clients.failing()) for verdict in self.verdicts[-1:])

    def has_taken_effect(self):
        """By the cluster's own tools: something is wrong, and Pacemaker has finished reacting."""
        if self.scene.pacemaker:
            self.stage.lab.do("wait", "stable")
        return self.stage.defects()

    def inject(self):
        for fault in self.case.faults:
            self.injector.inject(fault)
        least, most = (time.time() + self.case.reacts_s + seconds for seconds in WATCH_S)
        time.sleep(self.case.reacts_s + COLD_S)
        if self.stage.lab.patience_s and self.case.kind == "fault":
            wait_for(self.has_taken_effect, self.stage.lab.patience_s, 0.7)
        self.start_cold()
        wait_for(lambda: time.time() >= least and (self.case.kind != "fault" or self.diagnosed()), max(most - time.time(), self.stage.lab.patience_s))

    def note_truth(self):
        self.record["running"], self.judged_snapshot = list(self.verdicts), self.snapshot
        self.record.update(judged=time.time(), defects=self.stage.defects(), done=list(self.injector.done), decoys=self.injector.decoys,
                           repairs=[[undo.node, undo.manual] for undo in self.injector.undos if undo.manual], instances=self.stage.instances())
        self.record["missing"]["judged"] = self.stage.missing_writes()

    def start_cold(self):
        started, snapshot = time.time(), self.holter.json("snapshot")
        verdict = verdict_of(snapshot) if snapshot else {"state": "unknown", "users": None, "problems": []}
        self.record["cold"].append({**verdict, "started": started, "time": time.time()})

    def symptoms(self):
        latent = [fault.name for fault in self.case.faults if fault.latent and self.injector.lasts(fault)]
        return latent + self.stage.clients.failing(self.operator.acted) + self.stage.defects()

    def patience_s(self):
        """How long the operator waits for a first step: for the cluster to recover, or for the running holter to see what the cold one saw."""
        running, cold = (alarms(self.record[key][-1], self.record["before"]) if self.record[key] else [] for key in ("running", "cold"))
        recovers = self.record["defects"] and self.case.reacts_s
        return max(self.scene.recovery_s if recovers else 2, 10 if cold and not running else 0, self.stage.lab.patience_s)

    def heal(self):
        self.operator = Operator(self.stage, self.holter, self.injector, self.record["before"])
        self.record.update(steps=self.operator.done, errands=self.operator.errands)
        if "steps_work" in self.needed:
            self.record["inspections"] = self.operator.inspect(problems_judged(self.record))
        if self.needed & {"fixed", "left_alone"}:
            self.fix()
        most_s = self.scene.heal_s if all(map(self.injector.can_end, self.case.faults)) else HOPELESS_S
        if self.is_diagnosis:
            self.keep_texts()
            self.record["healed"] = None
        else:
            self.record["healed"] = self.case.kind != "fault" or self.operator.follow(self.patience_s(), most_s, self.symptoms)
        self.record.update(advised=time.time(), symptoms=sorted(self.operator.symptoms), audit=self.holter.audit())
        self.record["missing"]["advised"] = self.stage.missing_writes()

    def fix(self):
        self.record["fix"] = {**self.operator.fix(), "overrides": self.stage.overrides()}
        if self.record["fix"]["acted"] and self.record["fix"]["status"] == 0 and self.case.kind == "fault":
            wait_for(lambda: not self.symptoms(), self.scene.recovery_s, 0.7)

    def overrides(self):
        return [override for override in self.stage.overrides() if override not in self.record["defects"]]

    def repair(self):
        """Once the cause is gone, holter may still advise to clear what its steps have set."""
        self.undo()
        cleared = not self.operator.done or self.operator.follow(3, self.scene.heal_s, self.overrides)
        self.record["left"] = [] if cleared else self.overrides()

    def read_history(self):
        self.record.update(agreement.read(lambda *words: self.holter.run("holter", *words, self.holter.recordings, timeout=60).stdout, self.record))

    def save(self, directory):
        """The record comes last: a case that has one counts as played."""
        shutil.rmtree(directory, ignore_errors=True)
        os.makedirs(directory)
        if os.path.isdir(self.holter.recordings):
            shutil.copytree(self.holter.recordings, f"{directory}/recording")
        if os.path.exists(self.holter.tape):
            shutil.move(self.holter.tape, f"{directory}/tape")
        for name, text in self.texts.items():
            with open(f"{directory}/{name}", "w") as file:
                file.write(text)
        if self.judged_snapshot and (score.failures(score.of(self.case, self.record)) or self.record["crashes"]):
            if os.path.isdir(self.evidence):
                shutil.move(self.evidence, f"{directory}/cluster")
            with open(f"{directory}/snapshot.json", "w") as file:
                json.dump(self.judged_snapshot, file, indent=1)
        with open(f"{directory}/record.new", "w") as file:
            json.dump(self.record, file)
        os.rename(f"{directory}/record.new", f"{directory}/record.json")
