# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The cases that are still to play, and which scene the next lab gets. The threads that keep the labs share it.

import collections
import threading
import time

from catalog import SCENES

STARTS = 3  # a scene is given up once it has failed to start this often


class Agenda:
    def __init__(self, cases, until=float("inf")):
        self.waiting = {scene: [case for case in cases if case.scene == scene] for scene in SCENES}
        self.until = until
        self.labs = collections.Counter()  # by scene
        self.failed_starts = collections.Counter()  # by scene
        self.lock = threading.Lock()

    def has_time(self, seconds):
        return time.time() + seconds <= self.until

    def work_s(self, scene):
        """What each lab of the scene would have to do, if it got one more."""
        waiting = self.waiting[scene]
        return (len(waiting) * SCENES[scene].case_s + sum(case.has("last") for case in waiting) * SCENES[scene].lab_s) / (self.labs[scene] + 1)

    def needs_lab(self, scene):
        lab_s, case_s = SCENES[scene].lab_s, SCENES[scene].case_s
        fits = any(self.has_time(lab_s + case.takes_s) for case in self.waiting[scene])
        return fits and (not self.labs[scene] or self.work_s(scene) > lab_s + case_s)

    def open_lab(self):
        """The scene that would end last, or None if another lab would not help."""
        with self.lock:
            scene = max(filter(self.needs_lab, SCENES), key=self.work_s, default=None)
            self.labs[scene] += 1
            return scene

    def close_lab(self, scene):
        with self.lock:
            self.labs[scene] -= 1

    def take(self, scene):
        with self.lock:
            for index, case in enumerate(self.waiting[scene]):
                if self.has_time(case.takes_s):
                    return self.waiting[scene].pop(index)
            return None

    def fail_to_start(self, scene):
        with self.lock:
            self.failed_starts[scene] += 1
            if self.failed_starts[scene] >= STARTS:
                self.waiting[scene].clear()

    def drop(self, scene):
        with self.lock:
            self.waiting[scene].clear()
