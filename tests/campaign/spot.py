# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Scores a case of `run spot`, which has only the running holter's first seconds.

from cases import Case
from catalog import SCENES
from causes import has_reason, is_ok
from timeline import Json

LIMIT_S = 15
TITLES = {"explained": f"located with its reason within {LIMIT_S}s", "quiet": "OK throughout"}
SCORES = tuple(TITLES)


def explained_s(case: Case, record: Json) -> float | None:
    """From the fault's last step. An answer that holter took back does not count."""
    since = None
    for verdict in reversed(record["timeline"]):
        if not has_reason(case, record, verdict):
            break
        since = round(max(0, verdict["time"] - record["in_place"]), 1)
    return since


def scores(case: Case, record: Json) -> Json:
    if "in_place" not in record:
        return {}
    if case.harmless:
        return {"quiet": all(is_ok(SCENES[case.scene].tolerated, record, verdict) for verdict in (record["before"], *record["timeline"]))}
    seconds = explained_s(case, record)
    return {"explained": seconds is not None and seconds <= LIMIT_S, "explained_s": seconds}


def lines(case: Case, record: Json) -> list[str]:
    """The result, and the problems that holter showed last."""
    if not (found := scores(case, record)):
        return []
    shown = [f"{each['severity']} {each['code']} [{each['subject']}] {each['text']}; evidence: {each.get('evidence')}"
             for each in record["timeline"][-1]["problems"] if each["cause"] is None and each["severity"] != "info"]
    return [", ".join(f"{name}: {value}" for name, value in found.items()), *shown]
