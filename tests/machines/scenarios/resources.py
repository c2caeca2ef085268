# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Faults of the resources on top of DRBD: the file system and the unit."""

from bed import Bed
from declare import EXPECTED, Expect, scenario

EXPECTED.update({
    "busy-mount": Expect("fs has failed on node1.*busy.* -> ssh node1 fuser --verbose --mount /srv.*cleanup", lacks="job recover"),
    "busy-mount-recovered": Expect("data failed on node1 .demote", lacks="critical|fs"),
    "oom-kill": Expect("app failed on node1.* -> ssh node1 journalctl --unit=app"),
    "file-system-nearly-full": Expect(node1="filesystem-nearly-full: .*/srv"),
    "file-system-full": Expect(node1="filesystem-full: .*/srv"),
    "file-system-read-only": Expect(node1="filesystem-read-only: .*/srv"),
})


@scenario("drbd")
def busy_mount(bed: Bed) -> None:
    """A process keeps the file system from stopping, and on-fail=block leaves it to the operator."""
    bed.node1.run("systemd-run --quiet --unit=squatter --working-directory=/srv sleep infinity")
    bed.node1.run("crm_resource --resource fs --meta --set-parameter target-role --parameter-value Stopped")
    bed.node1.wait("crm_failcount --query --resource fs --node node1 | grep -q INFINITY")
    seen = bed.observe("busy-mount")
    bed.check("sleep" in bed.follow(bed.node2, seen, "fs"), "the next step does not show the process")
    bed.node1.run("systemctl stop squatter")
    bed.follow(bed.node2, seen, "fs", "otherwise_command")
    # Pacemaker has meanwhile begun to demote DRBD below the blocked mount, and does nothing else until that times out.
    bed.node1.wait("! mountpoint -q /srv", 150)
    bed.node1.run("crm_resource --resource fs --meta --delete-parameter target-role")
    bed.settle()
    bed.observe("busy-mount-recovered")


@scenario("drbd")
def oom_kill(bed: Bed) -> None:
    """The unit exceeds its memory limit. Only the logs have the reason, and a snapshot does not read them."""
    bed.node1.run("echo >/run/app/leak")
    bed.node1.wait("crm_failcount --query --resource app --node node1 | grep -q value=1")
    bed.settle()
    bed.check("OOM killer" in bed.follow(bed.node2, bed.observe("oom-kill"), "app"), "the next step does not show the OOM killer")
    bed.expect(bed.node1, "holter events", has="app was found stopped on node1 .out of memory")


@scenario("drbd")
def file_system(bed: Bed) -> None:
    """It fills up, and later ext4 remounts it read-only after an error. The agent's monitor notices neither."""
    free_kib = int(bed.node1.run("df --output=avail /srv").split()[-1])
    bed.node1.run(f"fallocate --length {free_kib * 96 // 100}K /srv/big")
    bed.observe("file-system-nearly-full")
    bed.node1.attempt("cat /dev/zero >/srv/rest; sync")
    bed.follow(bed.node1, bed.observe("file-system-full"), "/srv")
    bed.node1.run("rm /srv/big /srv/rest; sync; echo test >/sys/fs/ext4/drbd1/trigger_fs_error")
    bed.follow(bed.node1, bed.observe("file-system-read-only"), "/srv")
