# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# What holter's processes on node1 look like, and what they hold. They are read from outside, so that no track script can match the test itself.

import concurrent.futures
import contextlib
import glob
import os
import re
import threading
import time
from pathlib import Path

DATA = "/srv/data"  # where the cluster mounts its file system
DAEMONS = re.compile(f"haproxy|keepalived|corosync|pacemaker|apache|httpd|nginx|postgres|mysql|mariadb|redis|rabbit|{DATA}")
# keepalived takes a VIP back after its script has passed for about this long.
LASTING_S = 4


def processes(lab):
    """Their directories in /proc. Only holter logs in, so the cgroups include every shell, sudo and tool, whatever its name or parent."""
    units = Path(lab.freezer("node1")).parent / "system.slice"
    found = []
    for unit in "lab-sshd", "holter-serve", "holter-snapshot", "holter-doctor":
        with contextlib.suppress(OSError):
            found += [Path("/proc", pid) for pid in (units / f"{unit}.service/cgroup.procs").read_text().split()]
    return found


def appearance(process):
    """All that pgrep, ps, killall and pidof compare: its name and arguments, and its program if that is a daemon's."""
    program = (process / "exe").readlink().name
    arguments = " ".join((process / "cmdline").read_text(errors="replace").replace("\0", " ").split())
    name = (process / "comm").read_text().strip()
    return f"{name} ({program}): {arguments}" if DAEMONS.match(program) else f"{name}: {arguments}"


@contextlib.contextmanager
def lasting_lookalikes(lab):
    """Yields a set, which collects the lasting processes that show a daemon's name or files."""
    def sample():
        first_seen = {}
        while not ended.wait(0.2):
            now = time.monotonic()
            for process in processes(lab):
                with contextlib.suppress(OSError):
                    text = appearance(process)
                    if (match := DAEMONS.search(text)) and now - first_seen.setdefault((process, text), now) >= LASTING_S:
                        found.add(f"'{match[0]}' in {text[:200]}")

    found, ended = set(), threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        sampler = pool.submit(sample)
        try:
            yield found
        finally:
            ended.set()
        sampler.result()


def mount_id(path):
    descriptor = os.open(path, os.O_PATH)
    try:
        return re.search(r"mnt_id:\s*(\d+)", Path(f"/proc/self/fdinfo/{descriptor}").read_text())[1]
    finally:
        os.close(descriptor)


def is_held(link, node):
    """Whether a link in /proc leads to the cluster's file system, a deleted log, or a namespace or mount that is not the node's."""
    target = os.readlink(link)
    if namespace := re.fullmatch(r"(mnt|pid|net|ipc|uts):\[\d+\]", target):
        return target != os.readlink(node / "ns" / namespace[1])
    if not target.startswith("/") or target.startswith(("/memfd:", "/dev/")):
        return False
    mounts = {line.split()[0] for line in (node / "mountinfo").read_text().splitlines()}
    return bool(re.match(rf"{DATA}\b|/var/log/.* \(deleted\)", target)) or mount_id(link) not in mounts


def held(lab):
    """What they hold that should be gone once the node's resources have stopped."""
    node, found = Path(f"/proc/{lab.pid('node1')}"), set()
    for process in processes(lab):
        for link in (link for pattern in ("cwd", "root", "exe", "fd/*", "ns/*") for link in glob.glob(f"{process}/{pattern}")):
            with contextlib.suppress(OSError):
                if is_held(link, node):
                    found.add(f"{os.readlink(link)} as {os.path.relpath(link, process)} of {appearance(process)[:100]}")
    return sorted(found)
