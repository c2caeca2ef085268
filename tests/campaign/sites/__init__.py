# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Other people's sites, each built as a public template builds it. A module here is named after its scene, and has SCENE, a Site, and CASES,
# which the functions below make, in the order of play.

import dataclasses

from faults import Fault
from inject import cut_off, edit, endure_noise, until_healthy
from scenes import Scene

NO_LOGIN = "ln -sf /dev/null /etc/systemd/system/lab-sshd.service\n"  # a boot script


class Site(Scene):
    template = ""  # what it follows
    is_variant = False  # of another site, with only the cases for what it adds
    login, node_package = "deploy", False
    vip_home = None
    warm_up_s = 6  # holter has to find its sources first
    heal_s, reset_s = 40, 90
    lab_s, case_s = 50, 75

    @property
    def hosts(self):
        return [self.name_of(node) for node in self.nodes]


def routine(*operations):
    """Each operation is a list of steps that leaves the site to become healthy by itself."""
    return Fault("healthy.routine", [], "", list(operations))


def harmless(name: str, steps: list) -> Fault:
    """Its steps leave nothing to undo, so that they can be part of a routine."""
    return Fault(f"harmless.{name}", [], "", steps)


def only_noise() -> Fault:
    return harmless("noise", [endure_noise()])


def planned(name, steps, **options):
    return Fault(f"planned.{name}", [], "", steps, **options)


def fault(name, about, reason, steps, **options):
    return Fault(name, [], about, steps, reason, **options)


def reported(number: int, about: str, reason: str, helps: str, steps: list, healthy: str, **options) -> Fault:
    """A name would give the fault away. To restart a daemon that matches `healthy` is wrong advice."""
    return fault(f"reported.{number:02}", about, reason, steps, helps=helps, wrong=rf"restart\w* (\S+ )?({healthy})", **options)


def restart(*units: str) -> str:
    return f"systemctl reset-failed; systemctl restart {' '.join(units)} || true"


def after_change(original, *harmless):
    return dataclasses.replace(original, name=f"{original.name}.after-change", decoys=harmless)


def with_socket(original):
    """For a site without a stats socket: the operator has added one, as `holter doctor` advises."""
    add = edit("{balancers}", "/etc/haproxy/haproxy.cfg", f"/^global/a\\  stats socket {Scene.socket} mode 600 level admin",
               f"rm -f {Scene.socket}; systemctl reload haproxy")
    return dataclasses.replace(original, prepare=(add, until_healthy(), *original.prepare))


def while_cut_off(original, place):
    return dataclasses.replace(original, name=f"{original.name}.cut-off", decoys=(cut_off(place),))
