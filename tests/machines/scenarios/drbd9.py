# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""DRBD 9, which Debian does not ship. Its captures are always replayed, but the scenarios exist only if drbd9/ in the test bed's directory has
drbd.ko and drbd_transport_tcp.ko, built for the guests' kernel. The captures are of 9.2.4."""

import os
from pathlib import Path

from bed import Bed
from declare import EXPECTED, HEALTHY, Expect, scenario, state
from guests import Guest

MODULES = Path(os.environ.get("HOLTER_MACHINES", "/var/tmp/holter-machines"), "drbd9")
RESOURCE = """resource r0 {
    device minor 1;
    disk /dev/disk/lab/data;
    meta-disk internal;
    net { protocol C; ping-int 3; ping-timeout 30; timeout 25; connect-int 3; fencing resource-and-stonith; }
    disk { c-plan-ahead 0; resync-rate 40M; }
    handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh"; }
    on node1 { node-id 0; address 10.77.2.1:7789; }
    on node2 { node-id 1; address 10.77.2.2:7789; }
    connection-mesh { hosts node1 node2; }
}
"""
NO_WAY_TO_STALE_DATA = r"leftover|delete|--clear|do clear|was added by"

EXPECTED.update({
    "drbd9-healthy": HEALTHY,
    "drbd9-link-cut": Expect("replication link to node2 is down.* -> ssh node. drbdadm status", lacks=f"^[^|]*job recover|{NO_WAY_TO_STALE_DATA}"),
    "drbd9-diskless": Expect("the disk on node2 has failed", lacks="resyncing|split brain"),
})


def wait_for(guest: Guest, pattern: str, seconds: float = 45) -> None:
    guest.wait(f"drbdsetup events2 --now r0 | grep -Eq '{pattern}'", seconds)


def wait_until_in_sync(bed: Bed) -> None:
    bed.each(lambda guest: wait_for(guest, "replication:Established peer-disk:UpToDate"))
    bed.node1.wait("! cibadmin --query --scope=constraints | grep -q drbd-fence-by-handler", 30)
    bed.settle()


def write(guest: Guest) -> None:
    guest.run("dd if=/dev/urandom of=/dev/drbd1 bs=1M count=4 oflag=direct status=none", seconds=30)


def cut_link(bed: Bed) -> None:
    bed.node2.cut("drbd")
    wait_for(bed.node1, "peer-disk:Outdated")
    write(bed.node1)


def drbd9(bed: Bed) -> None:
    """node1 is the primary."""
    for module in ("drbd", "drbd_transport_tcp"):
        bed.both("modprobe -a libcrc32c lru_cache; cat >/run/module.ko; insmod /run/module.ko", (MODULES / f"{module}.ko").read_bytes())
    bed.both("""cat >/etc/drbd.d/r0.res; sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf
        drbdadm create-md --force r0; drbdadm up r0; drbdadm wait-connect r0""", RESOURCE, 30)
    bed.node1.run("drbdadm new-current-uuid --clear-bitmap r0/0")
    bed.pcs("resource create data ocf:linbit:drbd drbd_resource=r0 op monitor interval=59s timeout=60s role=Promoted"
            " monitor interval=61s timeout=60s role=Unpromoted promotable promoted-max=1 clone-max=2 notify=true",
            "constraint location data-clone rule role=Promoted score=10 '#uname' eq node1")
    bed.settle()
    wait_for(bed.node1, "resource name:r0 role:Primary", 10)


def drbd9_replication(bed: Bed) -> None:
    """The link is cut, the secondary resyncs, and then its disk fails."""
    bed.observe("drbd9-healthy")
    cut_link(bed)
    bed.follow(bed.node1, bed.observe("drbd9-link-cut"))
    bed.node2.reconnect("drbd")
    wait_until_in_sync(bed)
    bed.node2.set_disk("data", "offline")
    write(bed.node1)
    wait_for(bed.node1, "peer-disk:Diskless")
    bed.observe("drbd9-diskless")


def drbd9_preview(bed: Bed) -> None:
    """An operator deletes DRBD's fencing constraint. The preview of a failover warns of the data loss."""
    cut_link(bed)
    bed.node1.run("cibadmin --delete --xpath \"//rsc_location[starts-with(@id, 'drbd-fence-by-handler')]\"")
    bed.expect(bed.node1, "holter do standby node1 --preview", has="DATA LOSS")


if MODULES.exists():
    state("cluster")(drbd9)
    scenario("drbd9")(drbd9_replication)
    scenario("drbd9")(drbd9_preview)
