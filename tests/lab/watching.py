# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Watching changes nothing. Each test runs `failover`, which builds its own lab.

import os
import subprocess

from cases import Skip, Tests

TESTS = test = Tests()
HERE = os.path.dirname(os.path.realpath(__file__))


def compare(lab, *words):
    if lab.debian:
        raise Skip("its nodes run this machine's Debian")
    done = subprocess.run(["setpriv", "--pdeathsig=TERM", f"{HERE}/failover", f"--holter={lab.holter}", *words], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True)
    if done.returncode == 77:
        raise Skip(done.stdout.strip())
    assert done.returncode == 0, done.stdout + done.stderr


@test
def keepalived_fails_over_while_all_routes_watch(lab):
    compare(lab, "--short", "--together", "scripts")


@test
def no_track_script_notices_holter(lab):
    compare(lab, "scripts")


@test
def no_resource_agent_notices_holter(lab):
    compare(lab, "agents")


@test
def stopped_daemons_log_nothing_while_all_routes_watch(lab):
    compare(lab, "--together", "stack")
