# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The soak's disturbances, in their order. Each returns once the cluster and the host are healthy."""

import concurrent.futures
import contextlib
import errno
import os
import pathlib
import re
import shutil
import signal
import subprocess
import time

import outages
import remote
import soak_cluster
from cases import Tests
from console import until
from remote import NODES
from soak_checks import agree, alarms
from soak_cluster import node_file
from soak_host import HOSTS, SCREEN

DISTURBANCES = disturbance = Tests()

DAY_S = 86400
# Longer than the timeouts of a poll and of ssh's keepalive.
SILENCE_S = 20


def until_served(host, what, holds):
    until(f"serve to show {what}", 90, lambda: (cluster := host.served()) and holds(cluster), pause=0.5)


def on_all_nodes(lab, service, action):
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: lab.do("service", node, service, action), NODES))


def drop_ssh_sessions(lab):
    for node in NODES:
        for pid, words in remote.processes("pid", lab.pid(node)):
            if words[0].startswith(("sshd: root", "sshd-session: root")):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)


@disturbance
def recording_removed(lab, host):
    """It comes first, because the report needs the recording of every outage."""
    shutil.rmtree(host.recording.resolve())


@disturbance
def reloads(lab, host):
    for number in range(30):
        soak_cluster.reload_haproxy(lab, f"release{number}")
        if number % 5 == 0:
            until_served(host, "the new backend", lambda cluster: any(row["proxy"] == f"release{number}" for row in cluster["proxies"]))


@disturbance
def backend_retired(lab, host):
    soak_cluster.reload_haproxy(lab, "retired", port=1)
    until_served(host, "the backend's outage", lambda cluster: any("retired" in problem["subject"] for problem in alarms(cluster)))
    soak_cluster.reload_haproxy(lab, "successor")


@disturbance
def resources_deleted(lab, host):
    names = [f"job{number}" for number in range(10)]
    for name in names:
        soak_cluster.create_resource(lab, name)
    lab.wait("stable")
    for name in names:
        lab.out("node1", "crm_resource", f"--resource={name}", "--meta", "--set-parameter=target-role", "--parameter-value=Stopped")
        until(f"{name} to stop", 60, lambda: not lab.running(name))
        soak_cluster.delete_resources(lab, name)
    lab.wait("stable")


@disturbance
def dc_power_cut(lab, host):
    outages.a_node_dies(lab, next(node["name"] for node in host.served()["nodes"] if node["dc"]))


@disturbance
def first_host_power_cut(lab, host):
    """With the VIP, so that at least one power cut is an outage."""
    if outages.here(lab) != "node1":
        lab.out("node1", "crm_resource", "--move", "--resource=web", "--node=node1")
        lab.wait("resource web-ip node1", "stable")
        lab.out("node1", "crm_resource", "--clear", "--resource=web")
        agree(host)
    outages.a_node_dies(lab, "node1")


@disturbance
def cluster_restart(lab, host):
    on_all_nodes(lab, "pacemaker", "stop")
    on_all_nodes(lab, "corosync", "stop")
    until_served(host, "the stopped cluster", lambda cluster: cluster["state"] == "critical" and remote.state(cluster, "corosync")["state"] == "failed")
    on_all_nodes(lab, "corosync", "start")
    on_all_nodes(lab, "pacemaker", "start")
    lab.wait("settled")


@disturbance
def suspended(lab, host):
    for pid in host.pids.values():
        os.kill(pid, signal.SIGSTOP)
    time.sleep(SILENCE_S)
    for pid in host.pids.values():
        os.kill(pid, signal.SIGCONT)


@disturbance
def clock_steps(lab, host):
    """Four or eight months ahead is across a change of daylight saving time, whatever the date."""
    for offset_s in (120 * DAY_S, 240 * DAY_S, 365 * DAY_S, 0, -3600):
        host.set_clock(offset_s)
        agree(host)
    host.set_clock(0)


@contextlib.contextmanager
def full(disk):
    try:
        with open(disk / "filler", "wb", buffering=0) as filler:
            while True:
                filler.write(bytes(1 << 20))
    except OSError as error:
        assert error.errno == errno.ENOSPC, error
    try:
        yield
    finally:
        (disk / "filler").unlink()


@disturbance
def full_disk_and_hung_hook(lab, host):
    def recorder_fails():
        soak_cluster.mark(lab)  # uses up the last block of the recording
        return os.strerror(errno.ENOSPC) in host.read("record.out")

    (host.home / "hang").touch()
    with full(host.disk):
        until("the recorder to run out of space", 90, recorder_fails, pause=1)
        until_served(host, "the recorder's fault", lambda cluster: any(problem["code"] == "holter-cannot-record" for problem in alarms(cluster)))
        soak_cluster.reload_haproxy(lab, "paged", port=1)
        until("the hook to hang", 90, lambda: "begin paged" in host.read("hung"))
    (host.home / "hang").unlink()
    until("the notification to be sent again", 90, lambda: "begin paged" in host.read("delivered"))
    soak_cluster.reload_haproxy(lab, "repaired")


@disturbance
def log_rotation(lab, host):
    rules = host.home / "logrotate.conf"
    rules.write_text(f"{host.disk}/*.log {{\n rotate 1\n create\n}}\n")
    subprocess.run(["logrotate", "--force", f"--state={host.home}/logrotate.state", rules], check=True)
    soak_cluster.mark(lab)
    for log in host.logs:
        until(f"a line in the new {log.name}", 30, lambda: log.stat().st_size)


@disturbance
def resize_and_detach(lab, host):
    for screen in host.screens.values():
        for columns, lines in ((80, 24), (300, 100), (64, 18), SCREEN):
            screen.resize(columns, lines)
            screen.see(rf"^.{{{columns - 10},}}CES?T")  # the clock, at the new right edge
        screen.reattach()


@disturbance
def killed_move(lab, host):
    target = "node2" if outages.here(lab) == "node3" else "node3"
    move = ("do", "move", "web", target, "--yes=web", HOSTS)
    with subprocess.Popen(host.command("move", *move), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as process:
        assert any("step 2 of" in line for line in process.stdout), "the move did not reach its second step"
        process.kill()
    lab.wait(f"resource web-ip {target}", "stable")
    again = host.run(*move)
    assert "cli-prefer-web" not in lab.out("node1", "cibadmin", "--query", "--scope=constraints"), again.stdout + again.stderr


@disturbance
def node_replaced(lab, host):
    def reload_corosync(text):
        for node in NODES:
            node_file(lab, node, "corosync/corosync.conf").write_text(text)
        lab.out("node1", "corosync-cfgtool", "-R")

    whole = node_file(lab, "node1", "corosync/corosync.conf").read_text()
    lab.do("stop", "node3")
    lab.wait("node node3 offline", "stable")
    reload_corosync(re.sub(r"\tnode {\s+name: node3[^}]*}\n", "", whole))
    lab.out("node1", "crm_node", "--force", "--remove=node3")
    until_served(host, "two nodes", lambda cluster: cluster["counts"]["nodes"]["total"] == 2)
    for directory in ("pacemaker/cib", "pacemaker/pengine", "corosync-state", "log/pacemaker", "log/corosync"):
        for file in node_file(lab, "node3", directory).iterdir():
            file.unlink()
    reload_corosync(whole)
    lab.do("boot", "node3")
    lab.wait("settled")


@contextlib.contextmanager
def sshd_stopped(lab):
    on_all_nodes(lab, "sshd", "stop")
    drop_ssh_sessions(lab)
    yield
    on_all_nodes(lab, "sshd", "start")


def is_unreachable(cluster):
    return all(source["state"] != "ok" for source in cluster["sources"])


@disturbance
def sshd_restart(lab, host):
    with sshd_stopped(lab):
        until_served(host, "that no source responds", is_unreachable)


@disturbance
def dropped_packets(lab, host):
    """Only ssh's, so the clients are still served."""
    rule = ("ipproto", "tcp", "sport", "22", "blackhole")
    for node in NODES:
        lab.out(node, "ip", "rule", "add", *rule)
    time.sleep(SILENCE_S)
    until_served(host, "that no source responds", is_unreachable)
    for node in NODES:
        lab.out(node, "ip", "rule", "delete", *rule)


@disturbance
def package_reinstalled(lab, host):
    soak_cluster.install_package(lab)
    for node in NODES:
        for pid, _ in lab.ours(node):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGTERM)


@disturbance
def new_host_keys(lab, host):
    key = pathlib.Path(lab.folder, "ssh/host")
    with sshd_stopped(lab):
        key.unlink()
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    until_served(host, "the changed key", lambda cluster: any("host key" in (source["error"] or "").lower() for source in cluster["sources"]))
    # The jump host has its own /root.
    pathlib.Path("/root/.ssh/known_hosts").write_text(f"node?,10.77.*.* {key.with_suffix('.pub').read_text()}")


@disturbance
def runtime_directory_removed(lab, host):
    """As by logind at a logout, before the next login."""
    assert any(host.runtime.iterdir()), "the runtime directory is not in use"
    host.runtime.rename(host.home / "removed")
    shutil.rmtree(host.home / "removed")
    host.runtime.mkdir(0o700, exist_ok=True)
    drop_ssh_sessions(lab)
    until("the console to give up its history", 30, lambda: "the console keeps no history" in host.read("disk/console.log"))
    host.has_console_history = False
