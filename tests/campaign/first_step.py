# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# For a fault that lists its helpful steps: whether holter raised any alarm, whether its first step
# helps, and whether any step would do harm. Prose is only matched against patterns.

import re

from cases import Case
from causes import alarms, has_reason, offered
from timeline import Json

TITLES = {"alarmed": "not OK", "step_helps": "a first step that helps", "no_harmful_step": "no harmful step"}
SCORES = tuple(TITLES)
# No such fault calls for these, and each costs clients or data.
HARMFUL = (r"\bfence|\breboot|\bpower (off|cycle)|job recover|\bdo (move|ban|standby|evacuate|disable)\b|\bfail ?over|\brm -|postsuper -d|\b777\b|"
           r"\b(delete|remove|wipe) .*(mail|queue|database|data\.mdb)")
# This points at the cause only if the problem has the decisive line.
FIX_THE_ERROR = r"\b(fix|correct|resolve)\b.*\b(error|logged|logs)\b"


def words_of(step: Json) -> str:
    return " ".join(filter(None, (step.get("text"), step.get("command"))))


def first(case: Case, record: Json) -> Json | None:
    """Of the running holter's last verdict."""
    return next((step for verdict in record["running"][-1:] for problem in offered(case, record, verdict) for step in problem["steps"]), None)


def helps(case: Case, record: Json) -> bool:
    """An inspection must print the decisive line, unless it looks at the very thing that is broken."""
    fault, step = case.faults[0], first(case, record)
    if not step or is_harmful(case, step):
        return False
    if step["kind"] == "inspect":
        outputs = [each["output"] for each in record.get("inspections", ()) if each["command"] == step["command"]]
        return any(re.search(fault.reason, output, re.IGNORECASE) for output in outputs) or matches(fault.helpful, step["command"] or "")
    request = re.split(r"\b(?:then|otherwise)\b", words_of(step))[0]
    return matches(fault.helpful, request) or (matches(FIX_THE_ERROR, request) and has_reason(case, record, record["running"][-1]))


def matches(pattern: str, text: str) -> bool:
    return bool(re.search(pattern, text, re.IGNORECASE))


def is_harmful(case: Case, step: Json) -> bool:
    return step["kind"] != "inspect" and any(matches(pattern, words_of(step)) for pattern in (HARMFUL, case.faults[0].wrong) if pattern)


def harmful(case: Case, record: Json) -> list[str]:
    """Among all steps of all new problems, at any time."""
    return sorted({words_of(step) for verdict in record["running"] + record["cold"] for problem in alarms(verdict, record["before"])
                   for step in problem["steps"] if is_harmful(case, step)})


def scores(case: Case, record: Json) -> Json:
    if not case.has("helpful"):
        return {}
    return {"alarmed": any(alarms(verdict, record["before"]) for verdict in record["running"][-1:]), "step_helps": helps(case, record),
            "no_harmful_step": not harmful(case, record)}
