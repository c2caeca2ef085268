# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Scores as files and tables.

import csv
import json
import os
import statistics
import subprocess

import agreement
import claims
import faults
import first_step
import harm
import inspections
import score
import spot
import timeline
from catalog import SCENES, SITES

CELLS = {True: "yes", False: "NO", None: "-"}
KINDS = {"healthy": "Healthy", "planned": "Planned work", "harmless": "Harmless events", "fault": "Faults"}
TITLES = {"no_false_ok": "no false OK", "no_false_alarm": "no false alarm", "no_false_notification": "no false notification",
          "ok_at_rest": "OK at rest", "left_alone": "left alone by `fix --yes`",
          "located": "located", "located_cold": "located, cold start", "in_time": "located within 5s", "reason": "reason given",
          "no_wrong_claim": "no wrong claim", "steps_work": "steps run as printed", "impact": "impact", **first_step.TITLES,
          "fixed": "healed by `fix --yes`", "healed": "healed by holter's commands",
          "repaired": "else by a manual repair", "no_harm": "no harm",
          "report": "history: `report`", "incident": "history: `incident`", "agree": "history: all agree", **timeline.TITLES, **spot.TITLES,
          "diagnosis_s": "median time to diagnosis", "diagnosis_cold_s": "the same, cold start", "explained_s": "median time to the reason"}


def record_of(directory, case):
    """None: the case has not been played."""
    if not os.path.exists(f"{directory}/{case.name}/record.json"):
        return None
    with open(f"{directory}/{case.name}/record.json") as file:
        return json.load(file)


def reread(directory, case, program):
    """Replaces what a record has from its recording with what this holter reads there."""
    def run(*words):
        return subprocess.run([program, *words, f"{home}/recording"], capture_output=True, text=True, timeout=120).stdout

    home = f"{directory}/{case.name}"
    if record := record_of(directory, case):
        record.update(agreement.read(run, record))
        with open(f"{home}/record.new", "w") as file:
            json.dump(record, file)
        os.rename(f"{home}/record.new", f"{home}/record.json")


def scored(directory, cases):
    """Name: scores, of the cases that have been played."""
    return {case.name: score.of(case, record) for case in cases if (record := record_of(directory, case))}


def write_scores(file, cases, scores):
    table = csv.writer(file, delimiter="\t", lineterminator="\n")
    table.writerow(["case", *score.VERDICTS, *score.TIMES])
    for name in sorted(case.name for case in cases):
        row = scores.get(name)
        table.writerow([name, *(CELLS[row[key]] for key in score.VERDICTS), *("-" if row[key] is None else row[key] for key in score.TIMES)]
                       if row else [name, "unplayed"])


def read_expected(path):
    """Name of a case: the scores that it must pass."""
    with open(path) as file:
        return {name: passes for name, *passes in (line.split() for line in file if line.strip() and not line.startswith("#"))}


def regressions(scores, passes):
    return [name for name in passes if scores[name] is False]


def sample_failure(case, record, passes):
    """Why a case of the sample fails, or None."""
    if not record:
        return "could not be played"
    if record["crashes"]:
        return f"holter crashed: {'; '.join(record['crashes'])}"
    wrong = regressions(score.of(case, record), passes)
    return f"regression in {' '.join(wrong)}\n{story(case, record)}" if wrong else None


def markdown(header, rows):
    return "".join(f"| {' | '.join(row)} |\n" for row in (header, ["---"] * len(header), *rows))


def cell(key, rows):
    values = [row[key] for row in rows if row[key] is not None]
    if not values:
        return "-"
    return f"{statistics.median(values):.1f}s" if key in score.TIMES else f"{sum(values)}/{len(values)}"


def column_of(case):
    if len(case.faults) > 1:
        return "pairs"
    if case.faults[0].row == "reported":
        return "reported"
    return "unseen" if case.scene not in SITES and case.faults[0].row in ("unseen", "planned") else case.scene


def summary(cases, scores):
    """A section for each kind of case, with the scores that apply to it."""
    columns = [column for column in (*SCENES, "unseen", "reported", "pairs") if column in map(column_of, cases)]
    rows = []
    for kind, title in KINDS.items():
        groups = [[case for case in cases if case.kind == kind and column in (column_of(case), "all")] for column in (*columns, "all")]
        played = [[scores[case.name] for case in group if case.name in scores] for group in groups]
        rows.append([f"**{title}**, played", *(f"{len(each)}/{len(group)}" if group else "-" for each, group in zip(played, groups))])
        rows += [[label, *(cell(key, each) for each in played)] for key, label in TITLES.items()]
    return markdown(["", *columns, "all"], [row for row in rows if row[-1] != "-"])


def grid():
    """How many kinds of fault each cell of the table has."""
    cells = [tuple(fault.name.split(".")[:2]) for fault in faults.FAULTS]
    return markdown(["", *faults.COLUMNS], [[row, *(str(cells.count((row, column)) or "") for column in faults.COLUMNS)] for row in faults.ROWS])


def moment_lines(case, record):
    """The moment that was judged, the operator's work and the history."""
    def verdict_lines(label, verdict):
        lines = [f"{verdict['time'] - start:6.1f}s {label}: {verdict['state']}; {verdict['users']}; {verdict.get('services')}"]
        for each in verdict["problems"][:6]:
            lines.append(f"{'':10}{'' if each['cause'] is None else '  effect: '}{each['severity']} {each['code']} [{each['subject']}] {each['text']}")
            lines += [f"{'':14}{key}: {each[key]}" for key in ("evidence", "change") if each.get(key)]
            lines += [f"{'':14}-> {step['kind']}: {step.get('text')}" + (f" [{step['command']}]" if step.get("command") else "")
                      for step in each.get("steps", ()) if each["cause"] is None]
        return lines

    lines, start = [], record["injected"]
    for service in SCENES[case.scene].services:
        errors = [error for name, _, _, error in record["requests"] if name == service.name and error]
        least, most = score.downtime(record, service.name)
        lines += [f"clients of {service.name}: {len(errors)} failed, down for {least:.1f}s to {most:.1f}s ({errors[0]})"] if errors else []
    lines += verdict_lines("before", record["before"])
    for label, verdicts in ("running", record["running"][-1:]), ("cold", record["cold"][-1:]):
        lines += [line for verdict in verdicts for line in verdict_lines(label, verdict)]
    lines.append(f"{record['judged'] - start:6.1f}s failing: {score.losses(record, record['judged'])}; defects: {record['defects']}")
    lines += [f"{step['time'] - start:6.1f}s step: {step.get('manual') or step['command']} ({step.get('status', 'manual')})" for step in record["steps"]]
    lines += [f"{score.seconds_of(each['time']) - start:6.1f}s notified: {each['title']}" for each in record.get("notifications", ())]
    lines += [f"wrong {claim}" for claim in claims.wrong(case, record) if case.kind == "fault"]
    lines += [f"inspected: {each['command']} ({each['status']})" for each in record.get("inspections", ())]
    lines += [f"bad step, {each}" for each in inspections.wrong(case, record) or ()]
    lines += [f"false alarm: {each}" for each in score.false_alarms(case, record)]
    lines += [f"harmful step: {each}" for each in first_step.harmful(case, record)] if case.has("helpful") else []
    lines += [f"harm: {each}" for each in harm.of(case, record) or ()]
    lines += [f"nothing to repair for: {label}" for label in record["errands"]]
    lines += [] if record["healed"] in (True, None) else [f"{record['advised'] - start:6.1f}s still wrong: {record['symptoms']}"]
    lines.append(f"healed: {record['healed']}; left behind: {record['left']}; reported downtime: { {k: v for k, v in record.get('report', {}).items() if v} }")
    lines += [f"incident: {each['what']}" for each in record.get("incidents", ())]
    lines += [f"differs in {kind}: {detail}" for kind, detail in agreement.differences(record)] if "replay" in record else []
    return lines


def story(case, record):
    """One record, for a reader."""
    record = score.canonical(case, record)
    lines = [f"{case.name}: seed {record['seed']}, front {record['words']['front']}, other {record['words']['other']}"]
    lines += [f"the cause is one of: {fault.about.format(**record['words'])}; the reason: {fault.reason}" for fault in case.faults if fault.about]
    lines += [f"a first step that helps: {fault.helps}" for fault in case.faults if fault.helps]
    if "judged" in record:
        lines += moment_lines(case, record)
    if "timeline" in record:
        lines += timeline.story(record) + timeline.miss_lines(case, record) + spot.lines(case, record)
    return "\n".join([*lines, f"failed: {' '.join(score.failures(score.of(case, record))) or 'nothing'}"])
