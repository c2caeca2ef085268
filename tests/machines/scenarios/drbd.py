# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""DRBD 8.4 with a file system, a VIP and a systemd unit on top, and the faults of its replication."""

import hashlib
import shutil
import subprocess

from bed import Bed
from declare import EXPECTED, HEALTHY, Expect, scenario, state
from guests import Guest

RESOURCE = """resource r0 {
    device minor 1;
    disk /dev/disk/lab/data;
    meta-disk internal;
    net { protocol C; ping-int 3; ping-timeout 30; timeout 25; connect-int 3; }
    disk { fencing resource-and-stonith; c-plan-ahead 0; resync-rate 40M; }
    handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh"; }
    on node1 { address 10.77.2.1:7789; }
    on node2 { address 10.77.2.2:7789; }
}
"""
# A line in its FIFO makes it allocate memory without end.
UNIT = """[Service]
RuntimeDirectory=app
MemoryMax=24M
ExecStart=/bin/sh -c 'mkfifo /run/app/leak; read line </run/app/leak; exec tail /dev/zero'
"""
FENCED = "cibadmin --query --scope=constraints | grep -q drbd-fence-by-handler"
SPLIT_BRAIN = "stopped replicating to node1 after a split brain -> holter job recover data"
NO_WAY_TO_STALE_DATA = r"leftover|delete|--clear|do clear|was added by"

EXPECTED.update({
    "drbd-healthy": HEALTHY,
    "drbd-standby": Expect("standby", lacks="disk|split brain|link"),
    "drbd-link-cut": Expect("replication link to node2 is down.*StandAlone there.*job recover", lacks=f"after a split brain|{NO_WAY_TO_STALE_DATA}",
                            node1="-> ssh node2 drbdadm status", node2="-> ssh node1 drbdadm status"),
    "drbd-outdated": Expect("node2.*outdated", lacks=f"after a split brain|{NO_WAY_TO_STALE_DATA}"),
    "drbd-resync": Expect("node2 is resyncing", lacks=f"split brain|link|{NO_WAY_TO_STALE_DATA}"),
    "drbd-diskless-secondary": Expect("the disk on node2 has failed.*ssh node2 drbdadm attach r0", lacks=f"resyncing|split brain|{NO_WAY_TO_STALE_DATA}"),
    "drbd-diskless-primary": Expect("the disk on node1 has failed.*ssh node1 drbdadm attach r0", lacks=f"resyncing|split brain|{NO_WAY_TO_STALE_DATA}"),
    "drbd-split-brain": Expect(SPLIT_BRAIN, lacks=NO_WAY_TO_STALE_DATA),
    "drbd-split-brain-connecting": Expect(SPLIT_BRAIN, lacks=NO_WAY_TO_STALE_DATA),
})


@state("cluster")
def drbd(bed: Bed) -> None:
    """node1 is the primary, and runs the group web: /srv, 10.77.0.100 and app.service."""
    bed.both("cat >/etc/systemd/system/app.service", UNIT)
    bed.both("""cat >/etc/drbd.d/r0.res; sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf
        drbdadm create-md --force r0; modprobe drbd; drbdadm up r0; drbdadm wait-connect r0; sync""", RESOURCE)
    bed.node1.run("""drbdadm -- --clear-bitmap new-current-uuid r0; drbdadm primary r0
        mkfs.ext4 -q -e remount-ro -E nodiscard /dev/drbd1; drbdadm secondary r0""")
    slow = "start timeout=90s stop timeout=60s"
    bed.pcs("resource create data ocf:linbit:drbd drbd_resource=r0 op monitor interval=59s timeout=60s role=Promoted"
            " monitor interval=61s timeout=60s role=Unpromoted promotable promoted-max=1 clone-max=2 notify=true",
            "resource create fs ocf:heartbeat:Filesystem device=/dev/drbd1 directory=/srv fstype=ext4 force_unmount=false fast_stop=yes"
            f" op monitor interval=60s timeout=60s {slow} on-fail=block --group web",
            f"resource create vip ocf:heartbeat:IPaddr2 ip=10.77.0.100 cidr_netmask=24 op monitor interval=2min timeout=60s {slow} --group web",
            f"resource create app systemd:app op monitor interval=10s timeout=60s {slow} --group web --force",
            "constraint colocation add web with Promoted data-clone",
            "constraint order promote data-clone then start web",
            "constraint location web prefers node1=10")
    bed.node1.wait("systemctl is-active app", 180)
    bed.settle()


def write_file(guest: Guest, name: str, mebibytes: int = 1) -> str:
    """Returns its checksum."""
    return guest.run(f"head -c {mebibytes}M /dev/urandom | tee /srv/{name} | md5sum; sync").split()[0]


def read_checksum(bed: Bed, guest: Guest, name: str) -> str | None:
    """Reads a file from a copy of the node's backing disk, without DRBD. None: it does not exist."""
    copy = bed.live / "copy.img"
    shutil.copy(bed.live / f"{guest.name}-data.disk", copy)
    subprocess.run(["e2fsck", "-y", "-E", "journal_only", copy], capture_output=True, check=False)
    data = subprocess.run(["debugfs", "-R", f"cat {name}", copy], capture_output=True, check=True).stdout
    checksum = hashlib.md5(data).hexdigest() if data else None
    bed.note(f"checksum of {name} on the disk of {guest.name}: {checksum}")
    return checksum


def wait_until_in_sync(bed: Bed) -> None:
    bed.node1.wait(f"grep -q 'cs:Connected.*UpToDate/UpToDate' /proc/drbd && ! {FENCED}")
    bed.settle()


def cut_link(bed: Bed) -> None:
    bed.node2.cut("drbd")
    bed.node1.wait("grep -q 'cs:WFConnection.*UpToDate/Outdated' /proc/drbd")
    bed.settle()


@scenario("drbd")
def failover(bed: Bed) -> None:
    """A clean stop is no disk failure, a start counts once, and the next preview knows how long a failover takes."""
    bed.observe("drbd-healthy")
    bed.expect(bed.node2, "holter do standby node1 --yes", has="done and verified", lacks="DATA LOSS")
    bed.observe("drbd-standby")
    bed.node1.run("crm_standby --node node1 --delete")
    wait_until_in_sync(bed)
    bed.observe("after-failover")
    bed.expect(bed.node1, "holter events", lacks="disk .*failed")
    bed.expect(bed.node2, "holter do standby node2 --preview", lacks="DATA LOSS|unknown time|no timings")


@scenario("drbd")
def drbd_link(bed: Bed) -> None:
    """The link is cut, the secondary is marked Outdated, and it resyncs slowly when the link is back."""
    cut_link(bed)
    write_file(bed.node1, "written-alone", 8)
    bed.follow(bed.node1, bed.observe("drbd-link-cut"))
    bed.node2.run("drbdadm outdate r0")
    bed.observe("drbd-outdated")
    bed.both("drbdadm disk-options --resync-rate=100k r0")
    bed.node2.reconnect("drbd")
    bed.node2.wait("grep -q cs:SyncTarget /proc/drbd")
    bed.observe("drbd-resync")
    bed.both("drbdadm disk-options --resync-rate=40M r0")
    wait_until_in_sync(bed)
    bed.observe("after-resync")


@scenario("drbd")
def drbd_disk(bed: Bed) -> None:
    """The backing disk fails on the secondary, and then on the primary. The next step attaches it again."""
    for guest, role in ((bed.node2, "secondary"), (bed.node1, "primary")):
        guest.set_disk("data", "offline")
        write_file(bed.node1, f"without-{role}")
        guest.wait("grep -q ds:Diskless /proc/drbd")
        seen = bed.observe(f"drbd-diskless-{role}")
        bed.follow(guest, seen, "disk")
        guest.set_disk("data", "running")
        bed.follow(guest, seen, "disk", "otherwise_command")
        wait_until_in_sync(bed)
    bed.observe("after-attach")


@state("drbd")
def split_brain(bed: Bed) -> None:
    """Both nodes have written alone, because an operator deleted DRBD's fencing constraint and overrode holter's warning.
    node2 is the primary. /root/kept has the checksum of its file."""
    bed.install_program()
    cut_link(bed)
    write_file(bed.node1, "discarded")
    bed.node1.run("cibadmin --delete --xpath \"//rsc_location[starts-with(@id, 'drbd-fence-by-handler')]\"")
    bed.each(lambda guest: bed.expect(guest, "holter do standby node1 --preview", has="DATA LOSS"))
    bed.node1.run("crm_standby --node node1 --update on")
    bed.node2.wait("mountpoint -q /srv", 180)
    bed.both(f"echo {write_file(bed.node2, 'kept')} >/root/kept")
    bed.node2.reconnect("drbd")
    bed.node1.run("crm_standby --node node1 --delete")
    bed.settle()


@scenario("split-brain")
def drbd_split_brain(bed: Bed) -> None:
    """Whichever side notices it first goes StandAlone, and the other may keep connecting: both cases are observed."""
    bed.both("grep -q cs:StandAlone /proc/drbd || drbdadm disconnect r0")
    bed.observe("drbd-split-brain")
    bed.node1.run("drbdadm connect r0")
    bed.observe("drbd-split-brain-connecting")
    bed.expect(bed.node1, "holter job recover data", has="which node's changes should be discarded", status=1)
    bed.confirm(bed.node1, "holter job recover data node1")
    wait_until_in_sync(bed)
    bed.observe("after-recovery")
    bed.expect(bed.node2, "holter do standby node2 --preview", lacks="DATA LOSS|unknown time|no timings")
    kept = bed.node2.run("cat /root/kept").strip()
    for guest in bed.all:
        bed.check(read_checksum(bed, guest, "kept") == kept, f"the backing disk of {guest.name} lacks the data of node2")
        bed.check(read_checksum(bed, guest, "discarded") is None, f"the backing disk of {guest.name} still has the data of node1")
