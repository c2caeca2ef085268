# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Units as they are shipped, started by a real systemd: the wall's on a real virtual terminal of this machine, the service's in a node.

import contextlib
import fcntl
import glob
import json
import os
import re
import shutil
import signal
import struct
import subprocess
import termios

from cases import Skip, Tests
from console import until

TESTS = test = Tests()

HERE = os.path.dirname(os.path.realpath(__file__))
CONTRIB = os.path.join(HERE, "../../contrib")
SITUATION = f"{HERE}/../fixtures/lab/node-unclean/crm_mon.xml"
PLACE = "/var/lib/holter-lab"  # where the unit sees what it runs and reads, wherever this tree is
# What a system starts before anything else, and would do to this machine a second time.
SYSTEM = ("sysinit", "basic", "local-fs", "network", "network-online", "sockets", "timers", "paths", "slices")
VT_OPENQRY = 0x5600  # linux/vt.h: the number of a terminal that nobody has open
SYSTEMD_DEADLINE = 60


class VirtualTerminal:
    """One that was free."""

    def __init__(self):
        with open("/dev/tty0", "rb+", buffering=0) as console:
            (self.number,) = struct.unpack("i", fcntl.ioctl(console, VT_OPENQRY, struct.pack("i", 0)))
        assert self.number > 0, "no virtual terminal is free"
        self.name = f"tty{self.number}"
        self.path = f"/dev/{self.name}"
        self.owner = os.stat(self.path)
        with open(self.path, "wb", buffering=0) as terminal:
            terminal.write(b"\033c")  # what somebody has left on it

    def screen(self):
        """What stands on it, from linux's own memory of it, which there is once somebody has opened it."""
        try:
            with open(f"/dev/vcsu{self.number}", "rb") as cells, open(self.path, "rb", buffering=0) as terminal:
                rows, columns = struct.unpack("4H", fcntl.ioctl(terminal, termios.TIOCGWINSZ, b"\0" * 8))[:2]
                text = cells.read().decode("utf-32-le")
        except OSError:
            return ""
        return "\n".join(text[row * columns : (row + 1) * columns].rstrip() for row in range(rows))

    def see(self, pattern):
        until(f"/{pattern}/ on {self.name}", SYSTEMD_DEADLINE, lambda: re.search(pattern, self.screen()))

    def type(self, key):
        with open(self.path, "rb+", buffering=0) as terminal:
            fcntl.ioctl(terminal, termios.TIOCSTI, key)

    def give_back(self):
        os.chown(self.path, self.owner.st_uid, self.owner.st_gid)
        os.chmod(self.path, self.owner.st_mode & 0o777)


def write(path, text):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "w") as file:
        file.write(text)


def write_unit(folder, unit, service, *settings):
    """The unit itself, where its program is, with more settings."""
    shutil.copy(f"{CONTRIB}/{unit}", folder)
    with open(f"{CONTRIB}/{unit}") as text:
        start = re.search(r"^ExecStart=/usr/bin/holter (.*)$", text.read(), re.M).group(1)
    write(f"{folder}/{service}.d/here.conf", "\n".join(["[Service]", "ExecStart=", f"ExecStart={PLACE}/holter {start}", *settings, ""]))


def write_target(folder, root, *wanted):
    """Which units are started, and no other one that the system below `root` starts with."""
    write(f"{folder}/lab.target", f"[Unit]\nDefaultDependencies=no\nWants={' '.join(wanted)}\n")
    for target in SYSTEM:
        for each in glob.glob(f"{root}/lib/systemd/system/{target}.target.wants/*"):
            with contextlib.suppress(FileExistsError):
                os.symlink("/dev/null", f"{folder}/{os.path.basename(each)}")


def write_accounts(folder, root, user):
    """The users of the system below `root` with one more; returns its number."""
    with open(f"{root}/etc/passwd") as users:
        taken = {int(line.split(":")[2]) for line in users}
    number = next(n for n in range(999, 100, -1) if n not in taken)
    for name, line in (("passwd", f"{user}:x:{number}:{number}::/var/lib/{user}:/usr/sbin/nologin"), ("group", f"{user}:x:{number}:")):
        with open(f"{root}/etc/{name}") as file:
            write(f"{folder}/{name}", f"{file.read()}{line}\n")
    return number


def processes_of(user):
    found = []
    for status in glob.glob("/proc/[0-9]*/status"):
        with contextlib.suppress(OSError), open(status) as file:
            fields = dict(line.rstrip("\n").split(":\t", 1) for line in file if ":\t" in line)
            if fields["Uid"].split() == [str(user)] * 4:
                found.append((int(fields["Pid"]), fields))
    return found


def control_groups():
    """The folder of each hierarchy of control groups that is mounted, but that of cpuset, which takes nobody without
    being told which processors."""
    with open("/proc/mounts") as mounts:
        words = [line.split() for line in mounts]
    return [folder for _, folder, kind, options, *_ in words if kind == "cgroup2" or (kind == "cgroup" and "cpuset" not in options)]


def remove_groups(groups):
    """Empty ones, which the kernel says some time after the last process has gone."""
    for group in groups:
        for folder, _, _ in os.walk(group, topdown=False):
            until(f"{folder} to be empty", SYSTEMD_DEADLINE, lambda folder=folder: remove_group(folder))


def remove_group(folder):
    with contextlib.suppress(OSError):
        os.rmdir(folder)
    return not os.path.exists(folder)


def end(unshare):
    """Ends the first process of the namespaces, with which all others end, and leaves unshare to bury it."""
    with open(f"/proc/{unshare.pid}/task/{unshare.pid}/children") as children:
        for child in children.read().split():
            os.kill(int(child), signal.SIGKILL)
    unshare.wait()


def inside(lab, node, unified=False):
    """Goes into a node, whose folders show no control groups: they are mounted there as they are here, or only version 2 of them."""
    with open("/proc/mounts") as mounts:
        words = [line.split() for line in mounts if " /sys/fs/cgroup" in line]
    mount = "; ".join(f"mkdir -p {folder}; mount -t {kind} -o {options.replace('ro,', '')} {kind} {folder}" for _, folder, kind, options, *_ in words)
    mount = "mount -t cgroup2 cgroup2 /sys/fs/cgroup" if unified else mount
    enter = ["nsenter", f"--target={lab.pid(node)}", "--mount", "--uts", "--ipc", "--net", "--pid", "--"]
    return [*enter, "unshare", "--mount", "sh", "-ec", f'{mount}; exec "$@"', "sh"]


@contextlib.contextmanager
def systemd(lab, units, files, before=(), kept=(), name="unit"):
    """A systemd in namespaces and control groups of its own, of which nothing is left."""
    groups = [f"{folder}/{lab.name}-{name}" for folder in control_groups()]
    init = None
    try:
        for group in groups:
            os.mkdir(group)
        join = "".join(f"echo $$ >{group}/cgroup.procs; " for group in groups)
        space = ["unshare", "--pid", "--fork", "--kill-child=KILL", "--mount", "--uts", "--ipc", "--cgroup"]
        init = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "sh", "-c", join + 'exec "$@"', "sh", *before, *space, f"{HERE}/unit-init", units, files, PLACE,
             "lab.target", *kept],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            start_new_session=True,
        )
        yield
    finally:
        if init is not None:
            end(init)
        remove_groups(groups)


@test
def the_walls_unit_shows_it_on_a_virtual_terminal(lab):
    """As the unit's own user, who has no right at all; again when it was killed."""
    if not os.path.exists("/dev/tty0"):
        raise Skip("there are no virtual terminals")
    terminal = VirtualTerminal()
    units, files = lab.empty_folder(), lab.empty_folder()
    service = f"holter-wall@{terminal.name}.service"
    write_unit(units, "holter-wall@.service", service,
               f'Environment="HOLTER_WALL_OPTIONS=--pacemaker=file:{PLACE}/crm_mon.xml --corosync=off --haproxy=off"')
    write_target(units, "", service)
    user = write_accounts(files, "", "holter-wall")
    shutil.copy(lab.holter, f"{files}/holter")
    shutil.copy(SITUATION, files)
    try:
        with systemd(lab, units, files):
            terminal.see("node3 is UNCLEAN")
            ((pid, status),) = processes_of(user)
            assert (status["CapEff"].strip("0"), status["NoNewPrivs"], status["Seccomp"]) == ("", "1", "2"), status
            terminal.type(b"?")
            terminal.see("Quits holter")
            os.kill(pid, signal.SIGKILL)
            until("another one", SYSTEMD_DEADLINE, lambda: any(other != pid for other, _ in processes_of(user)))
            terminal.see("node3 is UNCLEAN")
    finally:
        terminal.give_back()
    assert not processes_of(user)


def states_told(lab):
    """The state of each source, as the service tells it in its node; nothing before it answers."""
    script = "import sys, urllib.request as r; sys.stdout.buffer.write(r.urlopen(sys.argv[1], timeout=10).read())"
    done = lab.run("node1", "python3", "-c", script, "http://127.0.0.1:9664/snapshot.json")
    if done.returncode != 0:
        return {}
    (cluster,) = json.loads(done.stdout)["clusters"]
    return {source["name"].partition(":")[0]: source["state"] for source in cluster["sources"]}


@contextlib.contextmanager
def allowed_by_corosync(lab, files):
    """The node knows the service's user, and its corosync has the file that allows it."""
    users = ["sh", "-c", 'mount --bind "$1" /etc/passwd && corosync-cfgtool -R; status=$?; umount /etc/passwd; exit $status', "sh", f"{files}/passwd"]
    path = "/etc/corosync/uidgid.d/holter-serve"
    lab.out("node1", "install", "-D", "-m", "644", f"{CONTRIB}/corosync/holter-serve", path)
    try:
        lab.out("node1", *users)
        yield
    finally:
        lab.out("node1", "rm", path)
        lab.out("node1", "corosync-cfgtool", "-R")


def sources_read(path):
    """What the metrics in a file say of each source; nothing before the file is there."""
    with contextlib.suppress(FileNotFoundError), open(path) as file:
        return dict(re.findall(r'^holter_source_up{source="(\w+).*} (\d)$', file.read(), re.M))
    return {}


@test
def the_services_unit_reads_all_layers_without_sudo(lab):
    """As a user of its own in the groups of Pacemaker and HAProxy. What it may not read is unknown, until it may. Beside it the timer
    writes the metrics for node_exporter, as root with hardly a right."""
    units, files = lab.empty_folder(), lab.empty_folder()
    write_unit(units, "holter-serve.service", "holter-serve.service", 'Environment="HOLTER_SERVE_OPTIONS=--haproxy=unix:/run/haproxy/admin.sock"')
    shutil.copy(f"{CONTRIB}/no-sudo.conf", f"{units}/holter-serve.service.d")
    write_unit(units, "holter-metrics.service", "holter-metrics.service", f"Environment=HOLTER_METRICS_FOLDER={PLACE}", f"ReadWritePaths={PLACE}")
    shutil.copy(f"{CONTRIB}/holter-metrics.timer", units)
    root = lab.seen("node1", "")
    write_target(units, root, "holter-serve.service", "holter-metrics.timer")
    user = write_accounts(files, root, "holter-serve")
    for program in ("holter", "holter-corosync-watch", "holter-cib-watch"):
        if os.path.exists(path := lab.seen("node1", os.path.join(os.path.dirname(lab.holter), program))):
            shutil.copy(path, files)
    lab.out("node1", "chgrp", "haproxy", "/run/haproxy/admin.sock")
    try:
        with systemd(lab, units, files, inside(lab, "node1"), ["/run/haproxy"]):
            told = until("the service to answer", SYSTEMD_DEADLINE, lambda: states_told(lab))
            assert told == {"pacemaker": "ok", "corosync": "failed", "haproxy": "ok"}, told
            (_, status), *_ = processes_of(user)
            assert (status["CapEff"].strip("0"), status["NoNewPrivs"], status["Seccomp"]) == ("", "1", "2"), status
            with allowed_by_corosync(lab, files):
                until("corosync to answer", SYSTEMD_DEADLINE, lambda: states_told(lab)["corosync"] == "ok")
            written = until("the metrics in a file", SYSTEMD_DEADLINE, lambda: sources_read(f"{files}/holter.prom"))
            assert (written["pacemaker"], written["corosync"]) == ("1", "1"), written
    finally:
        lab.out("node1", "chgrp", "root", "/run/haproxy/admin.sock")
    assert not processes_of(user)
