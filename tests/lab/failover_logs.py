# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# What the nodes log only while holter watches. A failover's own lines vary with its timing, so only the periods count in which the site is at rest.

import contextlib
import glob
import re
from pathlib import Path

FILES = "/var/log/*/*.log", "/srv/disk/*.log", "/srv/disk/*/*.log"
# The test runs a local holter as a transient unit.
ALLOWED = re.compile(r"^journal: (sshd|sudo|holter[\w-]*)\b|^journal: systemd.* holter-\w+\.service")
# These depend on what else this machine is doing, or on timers and health checks that a short run without holter can miss.
# pidof reports and skips any process that exits while it reads /proc, such as another track script
# or a child of holter.
TIMING = re.compile("CPU load|throttle|was not scheduled|Token has not been received|Retransmit List|timer expired|"
                    r"cib_process_ping|pcmk__procfs_pid_of|is (UP|DOWN), reason|\bpidof\[\d+\]: can't read from \d+/stat$")


def read(lab):
    """(node, source, line) for each line in the nodes' journals and log files."""
    found = set()
    for node in lab.nodes:
        journal = lab.run(node, "journalctl --sync; exec journalctl --quiet --all --no-hostname --output=short-unix")
        found.update((node, "journal", line) for line in journal.splitlines() if line[:1].isdigit())
        root = f"/proc/{lab.pid(node)}/root"
        for path in (path for pattern in FILES for path in glob.glob(root + pattern)):
            found.update((node, path.removeprefix(root), line) for line in Path(path).read_text(errors="replace").splitlines())
    return found


def kind(source, line):
    """A line without its time and numbers."""
    line = re.sub(r"^[\d.]+ |\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun) |\b[A-Z][a-z]{2} +\d+ ", "", line)
    return f"{source}: " + re.sub(r"\b(0x)?[0-9a-f]{6,}\b|\d+", "N", " ".join(line.split()))


class Logs:
    def __init__(self, lab):
        self.lab, self.usual, self.found = lab, None, {}

    def learn(self):
        """Takes all that has been logged so far for what the site logs without holter."""
        self.usual = {kind(source, line) for _, source, line in read(self.lab)}

    @contextlib.contextmanager
    def at_rest(self):
        """Notes the other kinds of lines that are logged meanwhile."""
        if self.usual is None:
            yield
            return
        before = read(self.lab)
        yield
        for node, source, line in sorted(read(self.lab) - before):
            key = kind(source, line)
            if key not in self.usual and not ALLOWED.search(key) and not TIMING.search(line):
                self.found.setdefault(key, f"{node}, {source}: {line[:300]}")

    def take(self):
        """An example of each kind that has been noted."""
        found, self.found = self.found, {}
        return sorted(found.values())
