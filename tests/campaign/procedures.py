# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# An operator's work with holter on the scene `tripleo`. Unlike a case, a procedure is not scored: it passes or fails.

import concurrent.futures
import os
import re
import time

import inject
from nodes import LabError, wait_for
from overcloud import CONTROLLERS, PUBLIC_VIP
from pcs import has_failed
from sites import tripleo


def expect(holds, what):
    if not holds:
        raise LabError(f"expected that {what}")


class Operator:
    def __init__(self, stage, holter):
        self.stage, self.lab, self.holter = stage, stage.lab, holter

    def run(self, *words, timeout=240):
        """Prints what holter said, and what clients got meanwhile."""
        begun = time.time()
        done = self.holter.run("holter", *words, timeout=timeout)
        failed = [f"{service}@{start - begun:.0f}s" for service, start, _, error in self.stage.clients.since(begun) if error]
        print(f"$ holter {' '.join(words)}\n{done.stdout}{done.stderr}took {time.time() - begun:.0f}s; failed requests:", *dict.fromkeys(failed), flush=True)
        expect(done.returncode == 0, f"holter {' '.join(words)} succeeds")
        return done.stdout

    def do(self, command, target):
        return self.run(*(command if command == "undo" else f"do {command}").split(), f"--yes={target}")

    def await_health(self, seconds=120):
        expect(wait_for(self.stage.healthy, seconds, 2), f"the scene is healthy: {self.stage.complaint()}")

    def await_script(self, node, script, seconds=120):
        expect(wait_for(lambda: self.lab.attempt(node, script).returncode == 0, seconds, 1), f"this succeeds on {node}: {script}")


def other_than(node):
    return next(each for each in CONTROLLERS if each != node)


def move(operator):
    vip, before = f"ip-{PUBLIC_VIP}", operator.stage.front()
    operator.do(f"move {vip} {CONTROLLERS[other_than(before)]}", vip)
    expect(operator.stage.front() == other_than(before), "the VIP has moved")
    operator.do("undo", vip)
    expect(operator.stage.front() == before, "the VIP is back")
    expect("cli-" not in operator.lab.run(before, "cibadmin --query --scope=constraints"), "no constraint is left")


def promote(operator):
    before = tripleo.redis_primaries(operator.lab)[0]
    for command, primary in (f"promote redis {CONTROLLERS[other_than(before)]}", other_than(before)), ("undo", before):
        operator.do(command, "redis-bundle")
        expect(wait_for(lambda: tripleo.redis_primaries(operator.lab) == [primary], 60, 1), f"{primary} is the primary")


def restart(operator):
    before = operator.stage.instances()
    operator.do("haproxy-reload controller-0", "controller-0")
    operator.do("haproxy-restart controller-1", "controller-1")
    operator.do("restart redis-bundle", "redis-bundle")
    operator.await_health()
    restarted = {name for name, pid in operator.stage.instances().items() if before.get(name) != pid}
    expect(restarted == {"haproxy-bundle@node2", *(f"redis-bundle@{node}" for node in CONTROLLERS)}, f"only these restart, not {restarted}")


def cleanup(operator):
    operator.lab.run("node2", f"podman kill galera-bundle-podman-{tripleo.replica(operator.lab, 'node2', 'galera')}")
    operator.await_script("node2", has_failed("galera-bundle"))
    operator.await_health()
    before = operator.stage.instances()
    operator.do("cleanup galera-bundle", "galera-bundle")
    operator.await_health()
    expect(operator.stage.instances() == before, "nothing has restarted")


def standby(operator):
    name = CONTROLLERS[tripleo.redis_primaries(operator.lab)[0]]
    operator.do(f"standby {name}", name)
    operator.do("undo", name)
    operator.await_health()


def patch(operator):
    """A node cannot reboot itself in the lab, so the job's command asks for it with a file."""
    lab = operator.lab
    before = {node: lab.pid(node) for node in CONTROLLERS}
    with concurrent.futures.ThreadPoolExecutor() as pool:
        job = pool.submit(operator.run, "job", "patch", "--yes", "--run=sudo touch /run/reboot-required", timeout=1200)
        while concurrent.futures.wait([job], 0.5).not_done:
            for node in CONTROLLERS:
                if os.path.exists(f"/proc/{lab.pid(node)}/root/run/reboot-required"):
                    inject.Injector(operator.stage, operator.holter, {}).take([inject.reboot(node)])
    expect("level user" in job.result(), "the preview names the socket's level")
    expect(all(lab.pid(node) != pid for node, pid in before.items()), "each controller has rebooted")
    operator.await_health()
    expect(operator.stage.missing_writes()["mysql"] == [], "Galera has every acknowledged write")


def recover(operator):
    """All controllers lose power. One returns in standby, so Galera waits for its last commit."""
    lab = operator.lab
    lab.run("node1", "crm_attribute --name=maintenance-mode --update=true; crm_standby --node=controller-2 --update=on")
    for node in CONTROLLERS:
        operator.await_script(node, "grep -q standby /var/lib/pacemaker/cib/cib.xml")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: lab.do("kill", node), CONTROLLERS))
    for node in CONTROLLERS:
        lab.boot(node)
    operator.await_script("node1", "crm_mon -1 | grep -q 'with quorum'; crm_attribute --name=maintenance-mode --delete")
    operator.await_script("node1", "[ $(crm_mon -1A | grep -c galera-last-committed) = 2 ]", 240)
    operator.await_script("node1", "crm_mon -1 | grep -q 'redis.*Promoted' && crm_resource --wait --timeout=20s")
    operator.run("job", "recover", "galera", "--yes")
    expect(operator.stage.missing_writes()["mysql"] == [], "Galera has every acknowledged write")
    operator.await_health()


def rabbitmq(operator):
    expect(re.search("RabbitMQ +3 nodes up", operator.run("status")), "all members are up")
    operator.do("ban rabbitmq-bundle controller-1", "rabbitmq-bundle")
    expect("rabbitmq-bundle@node2" not in operator.stage.instances(), "the replica has stopped")
    operator.do("undo", "rabbitmq-bundle")
    operator.await_health()


def scene_for(names):
    return tripleo.WithRabbitmq() if "rabbitmq" in names else tripleo.SCENE


ALL = {procedure.__name__: procedure for procedure in (move, promote, restart, cleanup, standby, patch, recover, rabbitmq)}
