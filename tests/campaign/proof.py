# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Proves a fault without holter: clients get its symptom, a node logs its decisive line, and its
# repair alone serves the clients again.

import collections
import re
import time

from cases import Case
from inject import Injector
from nodes import LabError, wait_for
from stage import Stage

SETTLE_S, OBSERVE_S = 10, 10  # a reload's own failures must be over before the symptom counts


def logged(stage: Stage, pattern: str, since: float) -> list[str]:
    journals = stage.lab.attempt_all(f"journalctl --since=@{since:.0f} --no-pager").values()
    return [line for done in journals for line in done.stdout.splitlines() if re.search(pattern, line, re.IGNORECASE)]


def failures(stage: Stage, since: float) -> dict[str, str]:
    """Service: how many of its requests have failed, and how most of them did."""
    found = {}
    for service in stage.scene.services:
        results = [error for name, _, _, error in stage.clients.since(since) if name == service.name]
        if errors := collections.Counter(filter(None, results)):
            found[service.name] = f"{errors.total()} of {len(results)}, {errors.most_common(1)[0][0]}"
    return found


def after_settling(stage: Stage) -> tuple[float, dict[str, str]]:
    time.sleep(SETTLE_S)
    began = time.time()
    time.sleep(OBSERVE_S)
    return began, failures(stage, began)


def prove(case: Case, seed: int, stage: Stage) -> list[str]:
    """Prints what clients got, and returns what is not as the fault says."""
    fault, wrong = case.faults[0], []
    injector = Injector(stage, None, case.words(seed, stage.scene.nodes, stage.front()))
    injected = time.time()
    try:
        injector.inject(fault)
        _, failed = after_settling(stage)
        lines = logged(stage, fault.reason, injected)
    finally:
        injector.undo()
    print(case.name, *(f"  {service}: {what}" for service, what in failed.items()), *(f"  {len(lines)} lines: {line}" for line in lines[-1:]), sep="\n")
    if not any(re.search(fault.symptom, what) for what in failed.values()):
        wrong.append("clients did not get the symptom")
    if not lines:
        wrong.append("the decisive line was not logged")
    if not wait_for(stage.healthy, stage.scene.reset_s, 1):
        raise LabError(f"{case.name}: the repair did not help: {stage.complaint()}")
    began, failed = after_settling(stage)
    if failed or logged(stage, fault.reason, began):
        wrong.append(f"after the repair, the line was still logged or clients failed: {failed}")
    return wrong
