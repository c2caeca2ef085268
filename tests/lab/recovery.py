# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Beside a slow recovery, an action delays it no more than the same command typed by hand. After an aborted transition, Pacemaker starts
nothing until every running operation has ended."""

import contextlib
import os
import tempfile

from acts import Actor, held, restored
from cases import Tests
from console import until
from jobs import Leader, recorded

TESTS = test = Tests()
# As acts.SLOW.
GATED = ('<primitive id="{0}" class="ocf" provider="pacemaker" type="Dummy">'
         '<instance_attributes id="{0}-p"><nvpair id="{0}-p1" name="envfile" value="{1}/{0}"/></instance_attributes>'
         '<operations><op id="{0}-start" name="start" interval="0" timeout="180s" record-pending="{2}"/></operations></primitive>')


def logged(lab, text):
    return lab.out(lab.dc(), "cat", "/var/log/pacemaker/pacemaker.log").count(text)


def aborts(lab):
    return logged(lab, " aborted by ")


def starts(lab):
    return sum(logged(lab, f"Initiating start operation {name}_start_0") for name in ("warehouse", "disk"))


@contextlib.contextmanager
def slow_recovery(lab, is_shown=True):
    """One transition starts "warehouse" and, apart from it, "disk" and then "shop". Yields a function that lets the disk finish, and
    waits for the shop while the warehouse is still starting. Unless `is_shown`, only the controller knows of these operations."""
    gates = lab.empty_folder()
    gated = {name: GATED.format(name, gates, str(is_shown).lower()) for name in ("warehouse", "disk", "shop")}
    resources = '<resources>{warehouse}<group id="site">{disk}{shop}</group></resources>'.format(**gated)
    # A busy host would otherwise run one operation at a time.
    limits = {"load-threshold": "100000%", "node-action-limit": "20"}
    undo = [f"cibadmin --delete --xpath \"//resources/*[@id='{name}']\"" for name in ("warehouse", "site")]
    stopped = '<rsc_location id="not-yet" rsc-pattern="^(warehouse|site)$"><rule id="not-yet-r" score="-INFINITY">' \
              '<expression id="not-yet-e" attribute="#uname" operation="defined"/></rule></rsc_location>'
    with restored(lab, *undo, *(f"crm_attribute --name={name} --delete" for name in limits)), contextlib.ExitStack() as disk:
        for name, value in limits.items():
            lab.out("node1", "crm_attribute", f"--name={name}", f"--update={value}")
        lab.out("node1", "cibadmin", "--create", "--scope=constraints", "--xml-text", stopped)
        lab.out("node1", "cibadmin", "--create", "--scope=resources", "--xml-text", resources)
        lab.wait("stable")
        disk.enter_context(held(f"{gates}/disk"))
        with held(f"{gates}/warehouse"):
            before = starts(lab)
            lab.out("node1", "cibadmin", "--delete", "--xpath", "//rsc_location[@id='not-yet']")
            until("both to start", 60, lambda: starts(lab) == before + 2 and lab.out("node1", "crm_mon", "-1").count("Starting") == 2 * is_shown)

            def expect_shop():
                disk.close()
                until("the shop to start", 60, lambda: "running on" in lab.run("node1", "crm_resource", "--locate", "--resource=shop").stdout)

            yield expect_shop


@test
def a_drain_does_not_delay_a_recovery(lab):
    actor = Actor(lab)
    with slow_recovery(lab) as expect_shop:
        before = aborts(lab)
        actor.do("server-drain", "web/node3", "--yes")
        actor.do("server-ready", "web/node3", "--yes")
        assert "/server-ready," in lab.out("node2", "attrd_updater", "--query", "--all", "--name=holter-action")
        expect_shop()
        assert aborts(lab) == before
        # The opposite: an ordinary attribute does abort it.
        lab.out("node1", "attrd_updater", "--name=news", "--update=by-hand")
        until("the abort", 30, lambda: aborts(lab) > before)
        lab.out("node1", "attrd_updater", "--name=news", "--delete")


@test
def a_job_does_not_delay_a_recovery(lab):
    with tempfile.NamedTemporaryFile("w", dir=lab.empty_folder()) as conf:
        conf.write('job "pause" { stages = {"do server-drain web/node3", "do server-ready web/node3"} }\n')
        conf.flush()
        os.chmod(conf.name, 0o644)
        with slow_recovery(lab) as expect_shop:
            job = Leader(lab).start("pause", "--yes", f"--config={conf.name}")
            assert any("waiting: Pacemaker is running an operation" in line for line in job.stdout)
            expect_shop()
        output = job.communicate(timeout=180)[0]
        assert job.returncode == 0, output


@test
def stopping_a_job_does_not_delay_a_recovery(lab):
    config = f"{lab.empty_folder()}/conf"
    with open(config, "w", encoding="utf-8") as conf:
        conf.write('job "linger" { stages = {"wait away node3"} }\n')
    os.chmod(config, 0o644)

    def start_job():
        job = Leader(lab).start("linger", "--yes", f"--config={config}")
        assert any("waiting: node3" in line for line in job.stdout)
        return job

    def expect_stopped(job):
        output = job.communicate(timeout=60)[0]
        assert job.returncode == 1 and "stopped from elsewhere" in output, output

    job = start_job()
    with slow_recovery(lab, is_shown=False) as expect_shop:
        before = aborts(lab)
        stop = Leader(lab).start("stop", "--timeout=5min")
        assert any("Sent a stop request" in line for line in stop.stdout)
        expect_stopped(job)
        expect_shop()
        assert (aborts(lab), stop.poll()) == (before, None) and "linger" in recorded(lab)
    output = stop.communicate(timeout=180)[0]
    assert stop.returncode == 0 and not recorded(lab), output
    # The opposite: on an idle cluster, nothing waits.
    job = start_job()
    lab.wait("stable")
    output = Leader(lab).do("stop")
    assert "Job linger canceled" in output and "Waiting" not in output and not recorded(lab), output
    expect_stopped(job)
