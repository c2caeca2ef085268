# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""An active/passive NFS server: LVM-activate on a shared disk, a file system, nfsserver, exportfs and a VIP."""

from bed import Bed
from declare import EXPECTED, HEALTHY, Expect, scenario, state

EXPORTED = "showmount --exports 10.77.0.100 | grep -q /srv/export"

EXPECTED.update({
    "nfs-healthy": HEALTHY,
    "nfs-no-rpcbind": Expect("server.*locking daemons.*--identifier=rpc.statd.*rpcbind is running"),
    "nfs-standby": Expect("node1 is in standby", lacks="critical|/srv"),
    "nfs-disk-lost": Expect(node1="/srv is read-only on node1"),
})


@state("cluster")
def nfs_without_rpcbind(bed: Bed) -> None:
    """The group nfs is configured, but the agent nfsserver needs rpcbind and does not start it."""
    bed.both("""sed -i 's/# system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf; modprobe -a dm-mod nfsd; sync""")
    bed.node1.run("""vgcreate -q --setautoactivation n shared /dev/disk/lab/shared; lvcreate -q -y -L 64M -n data shared
        mkfs.ext4 -q -e remount-ro -E nodiscard /dev/shared/data; mount /dev/shared/data /srv; mkdir /srv/export; umount /srv
        vgchange -q -an shared""")
    slow = "timeout=60s start timeout=90s stop timeout=90s --group nfs"
    bed.pcs(f"resource create lvm ocf:heartbeat:LVM-activate vgname=shared vg_access_mode=system_id op monitor interval=2min {slow}",
            f"resource create fs ocf:heartbeat:Filesystem device=/dev/shared/data directory=/srv fstype=ext4 op monitor interval=2min {slow}",
            f"resource create server ocf:heartbeat:nfsserver nfs_shared_infodir=/srv/info op monitor interval=20s {slow}",
            "resource create export ocf:heartbeat:exportfs clientspec=10.77.0.0/24 options=rw directory=/srv/export fsid=0"
            f" op monitor interval=15s {slow}",
            f"resource create vip ocf:heartbeat:IPaddr2 ip=10.77.0.100 cidr_netmask=24 op monitor interval=2min {slow}",
            "constraint location nfs prefers node1=10")
    bed.settle(seconds=120)


@state("nfs-without-rpcbind")
def nfs(bed: Bed) -> None:
    """Following holter's advice has brought up the group on node1."""
    bed.both("systemctl -q enable --now rpcbind")
    bed.node1.run("crm_resource --cleanup -r server -N node1")
    bed.node2.wait(EXPORTED, 90)
    bed.node1.run("crm_resource --cleanup -r server")
    bed.settle()


@scenario("nfs-without-rpcbind")
def nfs_rpcbind(bed: Bed) -> None:
    shown = bed.follow(bed.node1, bed.observe("nfs-no-rpcbind"), "rpcbind")
    bed.check("Failed to register" in shown, "the next step does not show the cause")


@scenario("nfs")
def nfs_disk(bed: Bed) -> None:
    """The active node loses the shared disk. At their default depth, all monitors still succeed, and the mount table still says rw."""
    bed.observe("nfs-healthy")
    bed.node1.set_disk("shared", "offline")
    bed.show(bed.node1, "echo lost >/srv/export/file; sync /srv/export; echo lost >/srv/export/other; grep /srv /proc/mounts")
    shown = bed.follow(bed.node1, bed.observe("nfs-disk-lost"), "/srv")
    bed.check("I/O error" in shown, "the next step does not show the cause")


@scenario("nfs")
def nfs_failover(bed: Bed) -> None:
    """The volume group and the export move to the other node, and `do` waits for it."""
    bed.node1.run("echo kept >/srv/export/file")
    bed.expect(bed.node2, "holter do standby node1 --yes", has="done and verified", lacks="DATA LOSS")
    bed.expect(bed.node2, f"{EXPORTED} && cat /srv/export/file", has="kept")
    bed.observe("nfs-standby")
