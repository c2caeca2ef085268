# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# All scenes, and what is played in each.

import importlib
import pkgutil

import scenes
import sites
from faults import FAULTS
from reported import REPORTED
from unseen import UNSEEN

OWN = {scene.name: scene for scene in (scenes.Units(), scenes.Control(), scenes.Keepalived(), scenes.Postgresql())}
SITES = {name: importlib.import_module(f"sites.{name}") for _, name, _ in pkgutil.iter_modules(sites.__path__) if not name.startswith("_")}
SCENES = {**OWN, **{name: module.SCENE for name, module in SITES.items()}}


def faults_of(scene):
    return SITES[scene].CASES if scene in SITES else [fault for fault in FAULTS + UNSEEN + REPORTED if scene in fault.scenes]
