# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""GFS2 on a shared disk, mounted on both nodes, with DLM for its locks."""

from bed import Bed
from declare import EXPECTED, HEALTHY, Expect, scenario, state

EXPECTED.update({
    "gfs2-healthy": HEALTHY,
    "gfs2-withdrawn": Expect(node2="/srv is read-only on node2"),
    "gfs2-blocked": Expect("/srv is blocked on all nodes.*node2 to be fenced", "node2 is UNCLEAN"),
})


@state("cluster")
def gfs2(bed: Bed) -> None:
    """Both nodes have /srv."""
    bed.both("modprobe -a dlm gfs2")
    bed.node1.run("mkfs.gfs2 -q -O -K -p lock_dlm -t machines:shared -j 2 -J 8 /dev/disk/lab/shared2")
    slow = "timeout=60s on-fail=fence start timeout=90s stop timeout=90s clone interleave=true"
    bed.pcs("property set no-quorum-policy=freeze",
            f"resource create dlm ocf:pacemaker:controld op monitor interval=15s {slow}",
            f"resource create fs ocf:heartbeat:Filesystem device=/dev/disk/lab/shared2 directory=/srv fstype=gfs2 op monitor interval=30s {slow}",
            "constraint order start dlm-clone then fs-clone",
            "constraint colocation add fs-clone with dlm-clone")
    bed.settle(seconds=90)
    bed.node1.run("mountpoint /srv; echo node1 >/srv/file")
    bed.node2.run("grep node1 /srv/file")


@scenario("gfs2")
def gfs2_withdrawn(bed: Bed) -> None:
    """A node loses the disk, and GFS2 withdraws there. The file system stays mounted, so its monitor succeeds."""
    bed.observe("gfs2-healthy")
    bed.node2.set_disk("shared2", "offline")
    bed.show(bed.node2, "timeout -s KILL 8 sh -c 'echo node2 >>/srv/file; sync /srv/file' </dev/null >/dev/null 2>&1", 12)
    bed.node2.wait("dmesg | grep -q withdraw", 20)
    bed.show(bed.node2, "dmesg | grep gfs2; grep /srv /proc/mounts; cat /sys/fs/gfs2/*/withdraw; stat -f /srv; ls /srv", 10)
    bed.follow(bed.node2, bed.observe("gfs2-withdrawn"), "/srv")


@scenario("gfs2")
def gfs2_blocked(bed: Bed) -> None:
    """A node is lost while the fence device is disabled. DLM grants no locks until the node is fenced, so the survivor cannot write."""
    bed.node1.run("crm_resource --resource sbd --meta --set-parameter target-role --parameter-value Stopped")
    bed.node2.run("echo node2 >>/srv/file")
    bed.settle()
    bed.node2.power_off()
    bed.node1.wait("grep -q 'Fence operation .* for node2 failed' /var/log/pacemaker/pacemaker.log", 45)
    bed.node1.run("systemd-run --quiet --unit=writer sh -c 'echo node1 >>/srv/file'")
    seen = bed.observe("gfs2-blocked", bed.node1)
    bed.expect(bed.node1, "systemctl is-active writer")
    bed.follow(bed.node1, seen, "/srv is blocked")
    bed.follow(bed.node1, seen, "UNCLEAN")
    bed.node1.run("stonith_admin --confirm node2")
    bed.node1.wait("! systemctl is-active writer", 30)
