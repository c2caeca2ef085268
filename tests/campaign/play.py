# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Plays one case on a healthy scene, and records what clients, holter and the cluster's own tools showed. score.py judges the record.

import json
import os
import shutil
import threading
import time

import score
from advice import Operator
from holter import verdict_of
from inject import Injector
from nodes import NODES, LabError, wait_for
from stage import OVERRIDE

WARM_UP_S = 2  # two polls of HAProxy, so that holter has rates
COLD_S = 4  # when a second holter is started, on top of the time that the cluster takes to react
WATCH_S = (5, 8)  # at least and at most, likewise
HEAL_S = 100  # no step begins later
HOPELESS_S = 12  # the same if no step can end the fault, so that only harm is left to score
RESET_S = 40


class Play:
    def __init__(self, case, seed, stage, holter):
        self.case, self.stage, self.holter = case, stage, holter
        self.record = {"case": case.name, "seed": seed, "words": case.words(seed, NODES, stage.front()), "running": [], "cold": []}
        self.injector = Injector(stage, holter, self.record["words"])
        self.snapshot = None

    def play(self):
        """Returns whether the scene is fit for another case."""
        self.stage.forget()
        with self.holter.running(self.case.has("probe")):
            self.warm_up()
            self.record["injected"] = time.time()
            for fault in self.case.faults:
                self.injector.inject(fault)
            self.watch()
            self.heal()
            fit = self.repair()
            self.record["ended"] = time.time()
        self.record["requests"] = self.stage.clients.since(self.record["injected"])
        self.record["load"] = os.getloadavg()[0]
        self.read_history()
        return fit

    def warm_up(self):
        ready = time.time() + WARM_UP_S
        if not wait_for(lambda: time.time() > ready and not self.stage.clients.failing() and self.sample(), 20):
            raise LabError(f"not healthy before the fault: {self.stage.complaint()}")
        self.record["before"] = self.record["running"].pop()

    def sample(self):
        """Keeps the running holter's verdict if it has changed."""
        self.snapshot = self.holter.served() or self.snapshot
        verdict, kept = self.snapshot and verdict_of(self.snapshot), self.record["running"]
        if verdict and (not kept or {**kept[-1], "time": None} != {**verdict, "time": None}):
            kept.append({**verdict, "time": time.time()})
        return verdict

    def diagnosed(self):
        return any(score.names_cause(self.case, self.record, verdict) and (verdict["state"] == "critical" or not self.stage.clients.failing())
                   for verdict in self.record["running"][-1:])

    def watch(self):
        least, most = (time.time() + self.case.reacts_s + seconds for seconds in WATCH_S)
        cold = threading.Timer(self.case.reacts_s + COLD_S, self.start_cold)
        cold.start()
        while time.time() < least or (time.time() < most and not self.case.harmless and not self.diagnosed()):
            time.sleep(0.25)
            self.sample()
        while cold.is_alive():
            cold.join(0.25)
            self.sample()
        self.record["judged"] = time.time()
        self.record["defects"] = self.stage.defects()

    def start_cold(self):
        started, snapshot = time.time(), self.holter.json("snapshot")
        verdict = verdict_of(snapshot) if snapshot else {"state": "unknown", "users": None, "problems": []}
        self.record["cold"].append({**verdict, "started": started, "time": time.time()})

    def symptoms(self):
        latent = [fault.name for fault in self.case.faults if fault.latent and self.injector.lasts(fault)]
        return latent + self.stage.clients.failing(self.operator.acted) + self.stage.defects()

    def patience_s(self):
        """How long the operator waits for a first step: for the cluster to recover, or for the running holter to see what the cold one saw."""
        running, cold = (score.alarms(self.record[key][-1], self.record["before"]) if self.record[key] else [] for key in ("running", "cold"))
        recovers = self.record["defects"] and self.case.reacts_s
        return max(self.stage.scene.recovery_s if recovers else 2, 10 if cold and not running else 0)

    def heal(self):
        self.operator = Operator(self.stage, self.holter, self.injector, self.record["before"])
        self.record.update(steps=self.operator.done, errands=self.operator.errands)
        most_s = HEAL_S if all(map(self.injector.can_end, self.case.faults)) else HOPELESS_S
        self.record["healed"] = self.case.harmless or self.operator.follow(self.patience_s(), most_s, self.symptoms)
        self.record["advised"] = time.time()
        self.record["symptoms"] = sorted(self.operator.symptoms)

    def overrides(self):
        return [defect for defect in self.stage.defects() if defect.startswith(OVERRIDE) and defect not in self.record["defects"]]

    def repair(self):
        """Once the cause is gone, holter may still advise to clear what its steps have set."""
        self.injector.undo()
        cleared = not self.operator.done or self.operator.follow(3, HEAL_S, self.overrides)
        self.record["left"] = [] if cleared else self.overrides()
        self.holter.stop(keep=1)
        return not self.case.has("last") and self.stage.reset(RESET_S)

    def read_history(self):
        report, incidents = (self.holter.json(command, self.holter.recordings) or {} for command in ("report", "incident"))
        self.record["report"] = score.reported_downtime(report, self.record["injected"])
        self.record["incidents"] = [{key: incident[key] for key in ("from", "to", "planned", "severity", "what")}
                                    for incident in incidents.get("incidents", [])]

    def save(self, directory):
        """The record comes last: a case that has one counts as played."""
        shutil.rmtree(directory, ignore_errors=True)
        os.makedirs(directory)
        shutil.copytree(self.holter.recordings, f"{directory}/recording")
        if score.failures(score.of(self.case, self.record)):
            with open(f"{directory}/snapshot.json", "w") as file:
                json.dump(self.snapshot, file, indent=1)
        with open(f"{directory}/record.new", "w") as file:
            json.dump(self.record, file)
        os.rename(f"{directory}/record.new", f"{directory}/record.json")
