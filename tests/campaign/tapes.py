# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Judges the tapes of played cases again on the fake clock. The records stay as they are.

import concurrent.futures
import json
from typing import Iterable

import results
import score
import spot
import timeline
from cases import Case
from holter import verdict_of
from nodes import LabError, execute
from timeline import Json

JUDGE_S = 600
TRUTH = ("seed", "words", "cut_off", "requests", "injected", "in_place", "undone", "served", "healthy", "watched")


def with_judgment(record: Json, lines: Iterable[str]) -> Json:
    """The same case as holter-judge tells it. What holter showed in the lab is the baseline."""
    verdicts, notifications = [], []
    for entry in map(json.loads, lines):
        if "notification" in entry:
            notifications.append(entry["notification"])
        elif entry["time"] <= record["watched"]:
            verdicts.append({**verdict_of(entry["snapshot"]), "time": entry["time"]})
    earlier = [verdict for verdict in verdicts if verdict["time"] <= record["injected"]]
    if not earlier:
        raise LabError("no verdict precedes the fault")
    return {**{key: record[key] for key in TRUTH if key in record}, "before": earlier[-1], "notifications": notifications,
            "timeline": [{**earlier[-1], "time": record["injected"]}, *verdicts[len(earlier):]],
            "baseline": {key: record[key] for key in ("before", "timeline")}}


def judge_case(judge: str, directory: str, case: Case) -> Json | None:
    """None: its timeline has not been played."""
    record = results.record_of(directory, case)
    if not record or "timeline" not in record or (case.harmless and "in_place" not in record):
        return None
    done = execute([judge, f"{directory}/{case.name}/tape"], JUDGE_S)
    if done.returncode != 0:
        raise LabError(f"exit status {done.returncode}: {done.stderr.strip()[-500:]}")
    return score.canonical(case, with_judgment(record, done.stdout.splitlines()))


def rejudge(judge: str, directory: str, chosen: list[Case], jobs: int, with_stories: bool) -> int:
    """Prints each miss, and the table. Fails if a tape cannot be judged."""
    played, scores = [], {}
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        pending = [(case, pool.submit(judge_case, judge, directory, case)) for case in chosen if case.kind in ("fault", "harmless")]
        while pending:  # a judgment is large, so none is kept
            case, job = pending.pop(0)
            try:
                if not (record := job.result()):
                    continue
                scores[case.name] = score.of(case, record)
                lines = (timeline.story(record) if with_stories else []) + (spot.lines(case, record) or timeline.miss_lines(case, record) or ["right"])
            except LabError as error:
                lines = [f"cannot be judged: {error}"]
            played.append(case)
            print(case.name, *lines, sep="\n  ", flush=True)
    if not played:
        raise LabError(f"{directory} has no timeline of these cases")
    print(results.summary(played, scores), end="")
    return int(len(scores) < len(played))
