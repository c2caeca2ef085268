# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A list of seeds: their directories, and the lines that are printed about them.

import contextlib
import dataclasses
import json
import re
import shutil
import textwrap
from typing import Callable

from generated import checks, links, plan
from generated.deploy import Generated
from generated.trial import save


def parse(words: list[str]) -> list[int]:
    """Each word is a seed or a range, such as 4-9."""
    seeds: list[int] = []
    for word in words or [""]:
        match = re.fullmatch(r"(\d{1,9})(?:-(\d{1,9}))?", word)
        if not match or not 0 <= int(match[2] or match[1]) - int(match[1]) < 10000:
            raise ValueError(f"expected seeds such as 3 or 1-10, not '{word}'")
        seeds += range(int(match[1]), int(match[2] or match[1]) + 1)
    return seeds


def directory_of(results: str, seed: int) -> str:
    return f"{results}/generated/{seed}"


def prepare(directory: str, scene: Generated) -> None:
    """Replaces an earlier result with the plan."""
    shutil.rmtree(directory, ignore_errors=True)
    save(f"{directory}/plan.json", {"links": sorted(links.planned(scene.plan)), **dataclasses.asdict(scene.plan)})
    save(f"{directory}/files.json", {node: {path: text.splitlines() for path, text in scene.files(node).items()} for node in scene.nodes})


def judge(results: str, seeds: list[int], play: Callable[[int], object], width: int,
          results_of: Callable[[plan.Plan, links.Json], list[checks.Result]] = checks.of) -> int:
    """Prints a line for each check, with at most `width` characters for each error. Returns the exit status."""
    held = false_no_outages = 0
    for seed in seeds:
        site, record = plan.of(seed), {}
        print(f"seed {seed}: {site.summary()}", flush=True)
        play(seed)
        with contextlib.suppress(FileNotFoundError), open(f"{directory_of(results, seed)}/record.json") as file:
            record = json.load(file)
        found = results_of(site, record)
        for result in found:
            errors = "; ".join(textwrap.shorten(error, width) for error in result.errors)
            print(f"FAIL: {seed} {result.check}: {errors}" if errors else f"PASS: {seed} {result.check}", flush=True)
        held += not any(result.errors for result in found)
        false_no_outages += sum(result.is_false_no_outage for result in found)
    print(f'{held} of {len(seeds)} seeds held, with {false_no_outages} false "No outage"; the records are in {results}/generated')
    return int(held < len(seeds))
