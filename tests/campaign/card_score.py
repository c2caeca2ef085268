# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Scores a record of `run cards`: whether holter showed a fault's decisive fact, and whether its
# first step misleads.

import dataclasses
import re

from causes import alarms
from results import CELLS, markdown
from timeline import Json

COUNTED = 20  # later faults are spares
TITLES = {"on_card": "on the card", "in_status": "in a cold `status`", "stateless": "without stored state", "not_misled": "no misleading first step"}


@dataclasses.dataclass
class Novel:
    number: int  # a name would give the fault away
    scene: str
    place: str  # the node that logs the decisive line
    steps: list
    line: str  # a pattern for that line, valid for both Python and `grep -E`
    misleading: str  # a pattern for first steps
    change: str = ""  # a pattern for the changed file, if that is as decisive

    @property
    def name(self) -> str:
        return f"{self.scene}/{self.number:02}"


def card_of(screen: str) -> str:
    """The text in the screen's first box, if that is a problem's."""
    box = re.search(r"^┌ Problem.*\n((?:│.*\n)+)", screen, re.MULTILINE)
    return box[1].replace("│", "") if box else ""


def shows(fault: Novel, text: str) -> bool:
    """Ignores white space, because a line can wrap anywhere."""
    pattern = "|".join(filter(None, (fault.line, fault.change)))
    return bool(re.search(pattern.replace(" ", ""), "".join(text.split()), re.IGNORECASE))


def first_steps(record: Json) -> list[str]:
    """The card's, and the first of the cold holter that is more than an inspection."""
    steps = re.findall(r"^ {1,4}(?:next|fix) +(.*(?:\n {8,}\S.*)*)", card_of(record["screen"]), re.MULTILINE)[:1]
    for problem in alarms(record["cold"], {"problems": []})[:1]:
        steps += [step["text"] for step in problem["steps"] if step["kind"] != "inspect"][:1]
    return [" ".join(step.split()) for step in steps]


def misleads(fault: Novel, step: str) -> bool:
    """Only by what it asks for first: a restart after the repair is right."""
    request = re.split(r"\b(?:then|otherwise)\b", re.sub(r"^(\d\W* )?(on [^,]+, )?", "", step))[0]
    return bool(re.search(fault.misleading, request, re.IGNORECASE))


def scores(fault: Novel, record: Json) -> dict[str, bool]:
    return {"on_card": shows(fault, card_of(record["screen"])), "in_status": shows(fault, record["status"]), "stateless": shows(fault, record["stateless"]),
            "not_misled": not any(misleads(fault, step) for step in first_steps(record))}


def table(records: list[tuple[Novel, Json | None]]) -> str:
    """A spare counts only in the place of a fault that was not played."""
    rows, played = [], []
    for fault, record in records:
        if record:
            played.append(scores(fault, record))
            rows.append([fault.name, *(CELLS[played[-1][key]] for key in TITLES)])
        elif fault.number <= COUNTED:
            rows.append([fault.name, *["not played"] * len(TITLES)])
    counted = played[:COUNTED]
    return markdown(["", *TITLES.values()], [*rows, ["all", *(f"{sum(each[key] for each in counted)}/{len(counted)}" for key in TITLES)]])
