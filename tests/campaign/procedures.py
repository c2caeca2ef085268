# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# An operator's work with holter on the scenes `tripleo` and `pair`. Unlike a case, a procedure is not scored: it passes or fails.

import concurrent.futures
import os
import re
import subprocess
import time

import inject
from nodes import LabError, wait_for
from overcloud import CONTROLLERS, PUBLIC_VIP, REDIS_VIP
from parity import Parity, parity
from pcs import has_failed
from sites import pair, tripleo

GAP_S = 5  # failed requests that are closer together belong to one outage
NEEDS = {"keystone_public": ("mysql",)}


def expect(holds, what):
    if not holds:
        raise LabError(f"expected that {what}")


def outages(requests):
    """[service, start, end] of each. A request that hung may have begun before the outage did, so its end counts."""
    found, latest = [], {}
    for service, _, end, error in requests:
        if not error:
            continue
        if service not in latest or end - latest[service][2] > GAP_S:
            latest[service] = [service, end, end]
            found.append(latest[service])
        latest[service][2] = end
    return found


def predicts(text, scene, name):
    """Whether a preview names the service, or something that it cannot work without. A mere count of services predicts nothing."""
    needed = [service for service in scene.services if service.name in (name, *NEEDS.get(name, ()))]
    words = "|".join(re.escape(word) for service in needed for word in (service.name, *service.resources))
    return "No outage" not in text and bool(re.search(rf"\b({words})\b", text))


def patch_phases(lines, reboots):
    """(start, name, prediction) of each evacuation, reboot and return. The prediction is from the preview before the job began."""
    def previewed(pattern):
        return " ".join(line.strip() for _, line in lines if re.match(f"  {pattern}", line))

    phases = [(moment, f"reboot {node}", previewed(".*at level user")) for node, moment in reboots.items()]
    for moment, line in lines:
        if stage := re.search(r"\b(evacuate|restore) (\S+): (\w+ outage)", line):
            command, node, verdict = stage.groups()
            prediction = previewed(rf"{re.escape(node)}{', on its return' if command == 'restore' else ''}: \w+ outage")
            phases.append((moment, f"{command} {node}", f"{verdict}; {prediction}"))
    return sorted(phases)


class Operator:
    def __init__(self, stage, holter):
        self.stage, self.lab, self.holter = stage, stage.lab, holter
        self.lines = []  # (time, line) of the last command

    def run(self, *words, timeout=400):
        print("$ holter", *words, flush=True)
        self.lines = []
        with subprocess.Popen(self.lab.on_jump("timeout", str(timeout), "holter", *words), env=self.holter.environment, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            for line in process.stdout:
                self.lines.append((time.time(), line))
                print(line, end="", flush=True)
        expect(process.returncode == 0, f"holter {' '.join(words)} succeeds")
        return "".join(line for _, line in self.lines)

    def do(self, command, target):
        return self.run(*(command if command == "undo" else f"do {command}").split(), f"--yes={target}")

    def do_as_predicted(self, command, target):
        begun = time.time()
        verdict = self.do(command, target).splitlines()[1]
        downtimes = [line for _, line in self.lines if re.match("  .* (is down|are down|partly down|accepts no writes) for", line)]
        self.compare([(begun, command, " ".join([verdict, *downtimes]))])

    def compare(self, phases):
        """Each outage in the clients' log must be predicted for the phase in which it began. Returns the phases that had one."""
        self.await_health()
        hit, missed = set(), []
        for service, start, end in outages(self.stage.clients.since(phases[0][0])):
            begun, name, prediction = max(phase for phase in phases if phase[0] <= start)
            outage = f"{service} failed for {end - start:.0f}s, {start - begun:.0f}s into {name}"
            print(f"clients: {outage}", flush=True)
            hit.add(name)
            if not predicts(prediction, self.stage.scene, service):
                missed.append(outage)
        expect(not missed, f"the preview predicts each outage, but {'; '.join(missed)}")
        return hit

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
    front = CONTROLLERS[operator.lab.holders(REDIS_VIP)[0]]
    operator.do_as_predicted(f"haproxy-reload {front}", front)
    operator.do_as_predicted("haproxy-restart controller-1", "controller-1")
    operator.do_as_predicted("restart redis-bundle", "redis-bundle")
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


def patch_nodes(operator, nodes):
    """Returns the job's phases. A node cannot reboot itself in the lab, so the job's command asks for it with a file."""
    lab, reboots = operator.lab, {}
    with concurrent.futures.ThreadPoolExecutor() as pool:
        job = pool.submit(operator.run, "job", "patch", "--yes", "--run=sudo touch /run/reboot-required", timeout=2000)
        while concurrent.futures.wait([job], 0.5).not_done:
            for node in nodes:
                if os.path.exists(f"/proc/{lab.pid(node)}/root/run/reboot-required"):
                    reboots[nodes[node]] = time.time()
                    inject.Injector(operator.stage, operator.holter, {}).take([inject.reboot(node)])
    job.result()
    phases = patch_phases(operator.lines, reboots)
    expect({name for _, name, _ in phases} == {f"{verb} {name}" for verb in ("evacuate", "reboot", "restore") for name in nodes.values()},
           "each node has left, rebooted and returned")
    return phases


def patch(operator):
    phases = patch_nodes(operator, CONTROLLERS)
    expect(any("level user, which cannot drain" in prediction for *_, prediction in phases), "the preview says what the socket's level cannot do")
    operator.compare(phases)
    expect(operator.stage.missing_writes()["mysql"] == [], "Galera has every acknowledged write")


def patch_pair(operator):
    phases = patch_nodes(operator, pair.NAMES)
    predicted = {name for _, name, prediction in phases if re.search("Short outage|Outage", prediction)}
    expect(operator.compare(phases) == predicted, f"each predicted outage happens: {predicted}")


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
    joined = "".join(rf"\W+{name} +member +joined" for name in CONTROLLERS.values())
    expect(re.search(rf"RabbitMQ +OK.*\s+3 nodes up{joined}", operator.run("status")), "each controller is shown as a member")
    shown = operator.do("ban rabbitmq-bundle controller-1", "rabbitmq-bundle")
    expect(re.search(r"rabbitmq\S* stops on controller-1", shown), "the preview names the replica by its host")
    expect("rabbitmq-bundle@node2" not in operator.stage.instances(), "the replica has stopped")
    operator.do("undo", "rabbitmq-bundle")
    operator.await_health()
    container = f"rabbitmq-bundle-podman-{tripleo.replica(operator.lab, 'node2', 'rabbitmq')}"
    members = operator.lab.run("node2", f"podman exec {container} rabbitmqctl eval -q 'mnesia:system_info(running_db_nodes).'", 120)
    expect(all(f"rabbit@{name}" in members for name in CONTROLLERS.values()), f"the broker has rejoined the others, not {members}")


def scene_for(names):
    for name, scene in ("patch-pair", pair.SCENE), ("parity", Parity()):
        if name in names:
            expect(len(names) == 1, f"{name} runs alone, because it has another scene")
            return scene
    return tripleo.WithRabbitmq() if "rabbitmq" in names else tripleo.SCENE


ALL = {procedure.__name__.replace("_", "-"): procedure
       for procedure in (move, promote, restart, cleanup, standby, patch, patch_pair, recover, rabbitmq, parity)}
