# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The cases of a campaign: each fault in each of its scenes, and pairs. A seed decides the pairs, the order and the nodes.

import dataclasses
import random

from catalog import SCENES, SITES, faults_of

PAIRS_PER_SCENE = 4
ROUTINE_S = 300
# A pair has one fault near the client and one behind it, which is injected first: neither then prevents the injection of the other.
NEAR, BEHIND = ("vip", "haproxy", "frontend", "constraint"), ("unit", "container", "database", "link", "storage", "fencing")


@dataclasses.dataclass
class Case:
    scene: str
    faults: list

    @property
    def name(self):
        return f"{self.scene}/{'+'.join(fault.name for fault in self.faults)}"

    @property
    def kind(self):
        return self.faults[0].row if self.faults[0].row in ("harmless", "healthy", "planned") else "fault"

    @property
    def takes_s(self):
        return SCENES[self.scene].case_s + (ROUTINE_S if self.kind == "healthy" else 0)

    @property
    def harmless(self):
        return self.faults[0].row == "harmless"

    @property
    def reacts_s(self):
        return max(fault.reacts_s for fault in self.faults)

    def has(self, flag):
        return any(getattr(fault, flag) for fault in self.faults)

    def words(self, seed, nodes, front, current=()):
        """What the placeholders of the fault table stand for."""
        scene = SCENES[self.scene]
        others = [node for node in scene.balancers or nodes if node != front]
        words = {**scene.words, "front": front, "other": random.Random(f"{seed} {self.name}").choice(others),
                 "rest": " ".join(node for node in nodes if node != front), "all": " ".join(nodes), "balancers": " ".join(scene.balancers), **dict(current)}
        return {**{f"{key}_name": " ".join(map(scene.name_of, value.split())) for key, value in words.items() if str(value).startswith("node")}, **words}


def named(name):
    """Raises KeyError if it has an unknown fault."""
    scene, _, faults = name.partition("/")
    known = {fault.name: fault for fault in faults_of(scene)}
    return Case(scene, [known[fault] for fault in faults.split("+")])


def can_pair(behind, near):
    """Both faults must remain visible. A ban stops the very database that the other fault breaks."""
    hidden = behind.needs_traffic or behind.probe or (behind.row, near.row) == ("database", "constraint")
    return behind.row in BEHIND and near.row in NEAR and not (behind.last or near.last or hidden)


def of_scene(scene, seed):
    """In the order of play: first the calm of a new scene, then planned work, and at the end what uses a scene up."""
    if scene in SITES:
        return [Case(scene, [fault]) for fault in faults_of(scene)]
    generator = random.Random(f"{seed} {scene}")
    faults = faults_of(scene)
    pairs = [[behind, near] for behind in faults for near in faults if can_pair(behind, near)]
    cases = [Case(scene, each) for each in [[fault] for fault in faults] + generator.sample(pairs, PAIRS_PER_SCENE)]
    generator.shuffle(cases)
    return sorted(cases, key=lambda case: (case.faults[0].name != "harmless.nothing", case.kind != "planned", case.has("last")))


def campaign(seed):
    return [case for scene in SCENES for case in of_scene(scene, seed)]
