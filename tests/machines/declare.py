# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a file in scenarios/ declares: states of the guests, scenarios that start from one, and what holter must report in them."""

import importlib
import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from bed import Bed  # noqa: F401

Work = Callable[["Bed"], None]
Problem = dict[str, Any]


@dataclass
class Step:
    name: str
    start: str | None  # the state that it starts from; None: a first boot
    work: Work


def describe(problem: Problem) -> str:
    """The line that expectations match: "SEVERITY CODE: TEXT -> COMMAND", and " | OTHERWISE -> COMMAND" if there is one."""
    line = f"{problem['severity']} {problem['code']}: {problem['text']} -> {problem['command'] or ''}"
    return f"{line} | {problem['otherwise']} -> {problem['otherwise_command'] or ''}" if problem["otherwise"] else line


def read_problems(snapshot: str) -> list[Problem]:
    """The problems of a JSON snapshot. A change that is still within its normal duration, such as a resync, is added as "transitional"."""
    cluster = json.loads(snapshot)["clusters"][0]
    return [*cluster["problems"], *({**one, "severity": one["state"], "code": one["class"], "otherwise": None}
                                    for one in cluster["applications"] or [] if one["class"] == "transitional")]


class Expect:
    """Each pattern of `has` matches some problem, and `lacks` matches none. node1= and node2= add a pattern for one node's view."""

    def __init__(self, *has: str, lacks: str | None = None, **only_on: str) -> None:
        self.has, self.lacks, self.only_on = has, lacks, only_on

    def find_mistakes(self, node: str, problems: list[Problem]) -> list[str]:
        lines = [describe(problem) for problem in problems]
        patterns = [*self.has, *([self.only_on[node]] if node in self.only_on else [])]
        missing = [f"no problem matches /{pattern}/" for pattern in patterns if not any(re.search(pattern, line) for line in lines)]
        return missing + [f"unexpected: {line}" for line in lines if self.lacks and re.search(self.lacks, line)]


HEALTHY = Expect(lacks=".")
STATES: dict[str, Step] = {}
SCENARIOS: dict[str, Step] = {}
EXPECTED: dict[str, Expect] = {}  # by the name of a capture


def register(table: dict[str, Step], start: str | None) -> Callable[[Work], Work]:
    def add(work: Work) -> Work:
        name = work.__name__.replace("_", "-")
        table[name] = Step(name, start, work)
        return work
    return add


def state(start: str | None) -> Callable[[Work], Work]:
    """The function runs once for an image, and the guests are saved under its name."""
    return register(STATES, start)


def scenario(start: str) -> Callable[[Work], Work]:
    """The function gets the guests in that state, and may leave them in any."""
    return register(SCENARIOS, start)


def load_scenarios() -> None:
    for path in sorted(Path(__file__).with_name("scenarios").glob("*.py")):
        importlib.import_module(f"scenarios.{path.stem}")
