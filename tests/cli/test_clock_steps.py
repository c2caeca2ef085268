#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A wall clock that is wrong for a moment costs nothing that holter has stored."""

import glob
import json
import os
import re
import subprocess
import sys
import time

sys.dont_write_bytecode = True
from cli_case import CSV, SOURCE, STATUS, Case, holter_argv, main, run, wait_until  # noqa: E402

YEAR = 365 * 86400


def make_clock(directory):
    """The environment for a wall clock that is off by the seconds in the file `step`."""
    shim = f"{directory}/step.so"
    subprocess.run(["cc", "-shared", "-fPIC", "-o", shim, f"{SOURCE}/tests/support/step.c"], check=True)
    return {"LD_PRELOAD": shim, "STEP_FILE": f"{directory}/step", "ASAN_OPTIONS": "detect_leaks=0:verify_asan_link_order=0"}


class ClockSteps(Case):
    def setUp(self):
        super().setUp()
        self.home = self.folder.name
        self.env = {"HOME": self.home, **make_clock(self.home)}
        self.sources = (f"--pacemaker=file:{self.write('status.xml', STATUS)}", "--corosync=off",
                        f"--haproxy=lb=file:{self.write('stats.csv', CSV)}")

    def set_clock(self, seconds):
        os.replace(self.write("new", str(seconds)), f"{self.home}/step")

    def holter(self, *args):
        return run(*args, *self.sources, env=self.env).stdout

    def test_acknowledgments_and_accepted_findings_return(self):
        self.holter("ack", "server-down", "--for=1h")
        self.holter("ack", "meta-misspelt:a", "--for=1h", "--reason=known")
        self.set_clock(YEAR)
        self.holter("ack", "node-standby", "--for=1h")
        self.holter("ack", "meta-misspelt:b", "--for=1h", "--reason=known")
        self.assertEqual(re.findall(r"(?m)^\S+", self.holter("ack", "--list")), ["node-standby", "meta-misspelt:b"])
        self.set_clock(0)
        self.assertEqual(re.findall(r"(?m)^\S+", self.holter("ack", "--list")),
                         ["server-down", "node-standby", "meta-misspelt:a", "meta-misspelt:b"])

    def test_a_problem_keeps_its_start_in_the_state_file(self):
        def check(error):
            self.set_clock(error)
            self.holter("check", f"--state={self.home}/state")
            with open(f"{self.home}/state", encoding="utf-8") as state:
                return int(re.search(r"(?m)^since\t\S*server-down\S*\t(\d+)", state.read())[1])

        first = check(0)
        for error in YEAR, -3600:
            check(error)
            self.assertAlmostEqual(check(0), first, delta=60000)

    def has_segment(self, number):
        return any(b"pacemaker" in self.read(path) for path in glob.glob(f"{self.home}/rec/local/{number:08}-*"))

    @staticmethod
    def read(path):
        with open(path, "rb") as file:
            return file.read()

    def test_a_recorder_is_restarted_and_killed_while_the_clock_is_wrong(self):
        began = time.time()
        for number, error in enumerate((0, YEAR, -YEAR), 1):
            self.set_clock(error)
            with subprocess.Popen(holter_argv("record", f"--recordings={self.home}/rec", *self.sources),
                                  env=self.env, stderr=subprocess.DEVNULL) as recorder:
                try:
                    wait_until(lambda: self.has_segment(number), f"segment {number}", recorder)
                finally:
                    recorder.kill()
        self.assertEqual(len(glob.glob(f"{self.home}/rec/local/00000001-*")), 1)
        report = json.loads(run("report", f"{self.home}/rec", "--since=2000-01-01T00:00:00Z", "--format=json").stdout)
        bounds = [time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(at)) for at in (began - 1, time.time() + 1)]
        times = [bounds[0], report["from"], report["to"], bounds[1]]
        self.assertEqual(times, sorted(times))


if __name__ == "__main__":
    main()
