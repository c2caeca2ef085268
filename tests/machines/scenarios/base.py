# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The states that all others start from."""

from bed import Bed
from declare import state
from image import in_root

SBD_DISK = "/dev/disk/lab/sbd"
# As short as emulation allows. A fencing takes the token timeout, the consensus timeout and msgwait: about 35s.
TOKEN_MS, WATCHDOG_S, MSGWAIT_S = 5000, 10, 20


@state(None)
def booted(bed: Bed) -> None:
    """Nothing of the cluster is configured or running."""
    bed.both(f"udevadm settle; test -b {SBD_DISK}; holter --version")


@state("booted")
def cluster(bed: Bed) -> None:
    """corosync, Pacemaker and SBD start at boot. The only resource is the fence device, and node1 wins a fence race."""
    root = bed.home / "root"
    in_root(root, f"""cd /tmp; cibadmin --empty >cib.xml
        pcs cluster setup machines node1 addr=10.77.1.1 node2 addr=10.77.1.2 totem token={TOKEN_MS} --corosync_conf corosync.conf --overwrite
        pcs -f cib.xml stonith create sbd fence_sbd devices={SBD_DISK} power_timeout={MSGWAIT_S + 20} 'pcmk_delay_base=node1:15s;node2:0s' \\
            pcmk_monitor_timeout=90s op monitor interval=1h timeout=90s start timeout=90s
        pcs -f cib.xml property set stonith-timeout=90s dc-deadtime=10s
        pcs -f cib.xml resource defaults update resource-stickiness=100""")
    bed.node1.run(f"sbd -d {SBD_DISK} -1 {WATCHDOG_S} -4 {MSGWAIT_S} create; sbd -d {SBD_DISK} allocate node1; sbd -d {SBD_DISK} allocate node2")
    bed.both("cat >/etc/corosync/corosync.conf", (root / "tmp/corosync.conf").read_text())
    bed.both("umask 077; cat >/etc/corosync/authkey", bytes(range(256)))
    bed.both(f"""install -o hacluster -g haclient -m 600 /dev/stdin /var/lib/pacemaker/cib/cib.xml
        printf '%s\\n' SBD_DEVICE={SBD_DISK} SBD_WATCHDOG_TIMEOUT={WATCHDOG_S} >>/etc/default/sbd
        systemctl -q enable sbd corosync pacemaker; sync; systemctl start pacemaker""", (root / "tmp/cib.xml").read_text())
    bed.wait_until_online()
