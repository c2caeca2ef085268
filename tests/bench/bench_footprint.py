#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What holter on a jump host costs in the campaign's scene `units`. Needs root.

    bench_footprint.py [--quick] [cold_check] [idle]

cold_check: the time of a first `holter check`, beside `ssh node sudo pcs status`.
idle: what `holter serve` costs an idle node, beside `watch crm_mon -1`. --quick leaves out the logins with the node package, which take longer to settle.

All logins watch the same nodes at once. Each has its own sshd, whose control group counts the CPU time, and whose descendants the kernel reports.
The programs that they ran are listed on standard error.

HOLTER_BUILDDIR names the build directory."""

import collections
import contextlib
import json
import os
import shutil
import socket
import statistics
import struct
import subprocess
import sys
import threading
import time
import urllib.request

sys.dont_write_bytecode = True
import measure  # noqa: E402

sys.path.insert(0, f"{measure.SOURCE}/tests/campaign")
from catalog import SCENES  # noqa: E402
from holter import Holter  # noqa: E402
from nodes import SSHD, Lab, LabError, Unavailable, wait_for  # noqa: E402
from stage import Stage  # noqa: E402

# holter surveys a node and samples its sockets more often at first, and confirms Pacemaker's status every 180s.
IS_QUICK = "--quick" in sys.argv
WARM_UP_S = int(os.environ.get("HOLTER_BENCH_WARM_UP_S", 70 if IS_QUICK else 120))
IDLE_S = int(os.environ.get("HOLTER_BENCH_IDLE_S", 60 if IS_QUICK else 180))
MOST_TASKS, MOST_PERCENT = 20, 0.3
MOST_PERCENT_SENT = 1
CHECK_ROUNDS = 9

Login = collections.namedtuple("Login", "user title port has_package")
WATCH = Login("watcher", "`watch crm_mon -1`", 2200, False)
SUDOER = Login("sudoer", "sudo, no node package", 2203, False)
LOGINS = (SUDOER,) if IS_QUICK else (Login("member", "haclient", 2201, True), Login("reader", "HOLTER_READ", 2202, True), SUDOER)
USERS = """chmod 755 /run/lab-ssh
for user in watcher member reader sudoer; do useradd --home-dir=/ --shell=/bin/sh --password='*' $user; done
gpasswd --members=watcher,member haclient
mkdir -p /usr/libexec/holter/path
ln -sf ../holter-sudo /usr/libexec/holter/path/sudo
install -m 440 /srv/sudoers /etc/sudoers.d/holter
"""
RULES = "reader ALL = (root) NOPASSWD: HOLTER_READ\nsudoer ALL = (ALL) NOPASSWD: ALL\n"


class Tasks(threading.Thread):
    """Counts new processes and threads by ancestor, from the kernel's process events (linux/cn_proc.h). Create it outside the lab's network."""
    NETLINK_CONNECTOR, SO_RCVBUFFORCE, FORK, EXEC = 11, 33, 1, 2

    def __init__(self):
        super().__init__(daemon=True)
        self.owners = {}  # process ID: key
        self.started, self.programs = collections.Counter(), collections.defaultdict(collections.Counter)
        try:
            self.events = socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, self.NETLINK_CONNECTOR)
            self.events.setsockopt(socket.SOL_SOCKET, self.SO_RCVBUFFORCE, 64 << 20)
            self.events.bind((0, 1))
            self.events.send(struct.pack("=IHHII IIIIHH I", 40, 3, 0, 0, 0, 1, 1, 0, 0, 4, 0, 1))  # PROC_CN_MCAST_LISTEN
        except OSError as error:
            raise Unavailable(f"no process events: {error}") from error
        self.start()

    def run(self):
        while True:
            kind, process, child, child_process = struct.unpack_from("=36xI16xIII", self.events.recv(256))
            if kind == self.FORK:
                self.owners[child] = self.owners.get(process if child == child_process else child_process)
                self.started[self.owners[child]] += 1
            elif kind == self.EXEC and (key := self.owners.get(process)):
                with contextlib.suppress(OSError), open(f"/proc/{process}/comm") as name:
                    self.programs[key][name.read().strip()] += 1


def read_cgroup(lab, node, login, name):
    with open(f"{os.path.dirname(lab.freezer(node))}/system.slice/{login.user}.service/{name}") as file:
        return file.read().split()


def add_logins(lab, tasks, node):
    with open(f"{measure.SOURCE}/contrib/sudoers") as file:
        lab.write(node, "/srv/sudoers", file.read() + RULES)
    lab.run(node, USERS, 120)
    for login in WATCH, *LOGINS:
        hidden = "" if login.has_package else "--property=TemporaryFileSystem=/usr/libexec/holter"
        lab.run(node, f"systemd-run --unit={login.user} --service-type=notify {hidden} {SSHD.partition('=')[2].strip()} -p {login.port}")
        tasks.owners[int(read_cgroup(lab, node, login, "cgroup.procs")[0])] = node, login
    with open(f"/proc/{lab.jump.pid}/root/root/.ssh/config", "a") as file:
        file.writelines(f"Match user {login.user} host {node}\nPort {login.port}\nHostKeyAlias {node}\n" for login in (WATCH, *LOGINS))


def totals(lab, tasks, node, login):
    """Tasks, sudo calls, and microseconds of CPU."""
    journal = lab.run(node, "journalctl --quiet --identifier=sudo --output=cat")
    return tasks.started[node, login], journal.count(f"{login.user} : "), int(read_cgroup(lab, node, login, "cpu.stat")[1])


def unread_sources(login):
    """A holter that reads nothing would cost nothing."""
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://127.0.0.1:{login.port}/snapshot.json", timeout=30) as page:
        return [source for source in json.load(page)["clusters"][0]["sources"] if source["state"] not in ("ok", "off")]


def host_option(lab, login):
    return "--host=" + ",".join(f"{login.user}@{node}" for node in lab.nodes)


def watch(lab, holter, tasks):
    """Returns each login's tasks and sudo calls a minute and percent of a core, each on the node where it is highest."""
    for login in LOGINS:
        holter.environment["XDG_STATE_HOME"] = f"{holter.state}/{login.user}"
        holter.spawn("serve", f"--listen=127.0.0.1:{login.port}", host_option(lab, login))
    holter.processes.append(subprocess.Popen(lab.on_jump("ssh", "-tt", f"{WATCH.user}@node1", "TERM=xterm watch /usr/sbin/crm_mon -1"),
                                             stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
    time.sleep(WARM_UP_S)
    before = {(node, login): (time.monotonic(), *totals(lab, tasks, node, login)) for login in (WATCH, *LOGINS) for node in lab.nodes}
    tasks.programs.clear()
    time.sleep(IDLE_S)
    costs = collections.defaultdict(list)
    for (node, login), old in before.items():
        seconds, started, sudo, cpu_us = (now - then for now, then in zip((time.monotonic(), *totals(lab, tasks, node, login)), old))
        costs[login].append((started * 60 / seconds, sudo * 60 / seconds, cpu_us / 1e4 / seconds))
        print(f"{login.title} on {node}: {describe(costs[login][-1])}: {dict(tasks.programs[node, login])}", file=sys.stderr)
    if not tasks.is_alive() or not tasks.started["node1", LOGINS[0]]:
        raise LabError("process events were lost")
    for login in LOGINS:
        if not wait_for(lambda: not unread_sources(login), 10):
            raise LabError(f"{login.title} cannot read {unread_sources(login)}")
    return {login: [max(column) for column in zip(*rows)] for login, rows in costs.items()}


def describe(cost):
    return "{:.0f} processes and threads, {:.1f} sudo calls a minute; {:.2f}% of a core".format(*cost)


def idle(lab, holter, tasks):
    costs = watch(lab, holter, tasks)
    for login in LOGINS:
        started, sudo, percent = costs[login]
        if login.has_package:
            limit, is_met = f"at most {MOST_TASKS} and {MOST_PERCENT}%", started <= MOST_TASKS and percent <= MOST_PERCENT
        else:
            limit, is_met = f"no sudo, at most {MOST_PERCENT_SENT}%", sudo == 0 and percent <= MOST_PERCENT_SENT
        measure.row(f"an idle node, {login.title}", f"{WATCH.title}: {describe(costs[WATCH])}", describe(costs[login]),
                    f"{percent / costs[WATCH][2]:.2f}; {limit}", is_met)


def run_cold(lab, holter, tasks, *argv):
    """Returns the elapsed milliseconds, and the tasks, sudo calls and milliseconds of CPU on all nodes together."""
    def used():
        return [sum(column) for column in zip(*(totals(lab, tasks, node, SUDOER) for node in lab.nodes))]

    shutil.rmtree(holter.state, ignore_errors=True)
    before, began = used(), time.perf_counter()
    done = holter.run(*argv, timeout=120)
    elapsed_s = time.perf_counter() - began
    if done.returncode != 0:
        raise LabError(f"{argv} exited with {done.returncode}: {done.stdout}{done.stderr}")
    started, sudo, cpu_us = (now - then for now, then in zip(used(), before))
    return elapsed_s * 1000, started, sudo, cpu_us / 1000


def describe_runs(runs):
    return "{:.0f}ms; on the nodes, {:.0f} processes, {:.0f} sudo calls and {:.0f}ms of CPU".format(*map(statistics.median, zip(*runs)))


def cold_check(lab, holter, tasks):
    what = f"a cold `holter check` of three nodes, {SUDOER.title}"
    if not os.path.exists("/usr/sbin/pcs"):
        measure.skip(what, "pcs is not installed")
        return
    ours, theirs = [], []
    for _ in range(CHECK_ROUNDS):
        ours.append(run_cold(lab, holter, tasks, "holter", "check", host_option(lab, SUDOER)))
        theirs.append(run_cold(lab, holter, tasks, "ssh", f"{SUDOER.user}@node1", "sudo", "pcs", "status"))
    ratio = statistics.median(one[0] / other[0] for one, other in zip(ours, theirs))
    measure.row(what, f"`ssh node sudo pcs status`: {describe_runs(theirs)}", describe_runs(ours), f"{ratio:.2f}", ratio < 1)


def bench(scene, measures):
    scene.check_host()
    tasks = Tasks()
    with Lab(scene.name, scene.nodes) as lab:
        holter = Holter(measure.HOLTER, scene, lab)
        stage = Stage(scene, lab, holter)
        scene.setup(lab)
        for node in lab.nodes:
            add_logins(lab, tasks, node)
        if not wait_for(lambda: not stage.defects(), scene.start_s, 2):
            raise LabError(f"the scene did not start: {stage.complaint()}")
        try:
            for one in measures:
                one(lab, holter, tasks)
        finally:
            holter.stop()


def main():
    measures = {one.__name__: one for one in (cold_check, idle)}
    names = set(sys.argv[1:]) - {"--quick"} or set(measures)
    if names - set(measures):
        sys.exit(__doc__)
    try:
        bench(SCENES["units"], [one for name, one in measures.items() if name in names])
    except Unavailable as reason:
        measure.skip("holter on a jump host", reason)
    sys.exit(bool(measure.failed))


if __name__ == "__main__":
    main()
