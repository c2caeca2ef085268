# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""SBD's disk and slots, fencing, and the watchdog."""

import re

from bed import Bed
from declare import EXPECTED, Expect, scenario

EXPECTED.update({
    "sbd-disk-lost": Expect(node1="node1 cannot.*/dev/disk/lab/sbd"),
    "sbd-slot": Expect("message node2 clear.*systemctl restart corosync pacemaker", node1='"reset" from node1|slot is not clear',
                       node2="slot is not clear"),
    "fence-race": Expect(node1="node2.*fenced", node2="quor"),
    "hung-node-unclean": Expect("node1.*(UNCLEAN|lost|being fenced)"),
    "hung-node-fenced": Expect("node1.*fenced"),
    "watchdog-reset": Expect("node2.*fenced"),
})


def expect_one_incident(bed: Bed, node: str) -> None:
    survivor = bed.node2 if node == "node1" else bed.node1
    incidents = re.findall(f"^.*{node} was (?:lost|fenced)", bed.expect(survivor, "holter incident"), re.M)
    bed.check(len(incidents) == 1, f"the loss and the fencing of {node} are {len(incidents)} incidents")


@scenario("cluster")
def sbd_disk(bed: Bed) -> None:
    """One node loses the disk. It survives, because Pacemaker is healthy."""
    bed.node1.set_disk("sbd", "offline")
    bed.node1.wait("journalctl --quiet --identifier=sbd --grep='(?i)unable to|error|fail|outdated'")
    seen = bed.observe("sbd-disk-lost")
    bed.follow(bed.node1, seen, "sbd")
    bed.node1.set_disk("sbd", "running")
    bed.follow(bed.node1, seen, "sbd", "otherwise_command")
    bed.node1.wait("pgrep -f '^sbd: watcher: /dev'")
    bed.observe("after-sbd-disk")


@scenario("cluster")
def sbd_slot(bed: Bed) -> None:
    """With SBD_STARTMODE=clean, sbd refuses to start after a fencing."""
    bed.node2.run("echo SBD_STARTMODE=clean >>/etc/default/sbd; sync")
    bed.expect(bed.node1, "holter do fence node2 --yes=node2 --wait=90s")
    bed.node2.wait_for_reset()
    bed.node2.wait("systemctl is-failed sbd")
    bed.node1.wait("crm_mon -1 | grep -q 'node2: pending'")
    seen = bed.observe("sbd-slot")
    bed.follow(bed.node2, seen, "slot")
    bed.follow(bed.node2, seen, "slot", "otherwise_command")
    bed.wait_until_online()
    bed.observe("after-sbd-slot")


@scenario("cluster")
def fence_race(bed: Bed) -> None:
    """The ring is cut, and each node fences the other. The loser boots, and waits for its peer."""
    bed.node2.cut("ring")
    bed.node2.wait_for_reset()
    bed.node2.wait("crm_mon -1")
    bed.settle()
    bed.follow(bed.node1, bed.observe("fence-race"))
    bed.node2.reconnect("ring")
    bed.wait_until_online()
    bed.observe("after-fence-race")
    expect_one_incident(bed, "node2")


@scenario("drbd")
def hung_node(bed: Bed) -> None:
    """The primary's kernel panics and hangs. It is held at its watchdog's reset, so that it stays down."""
    bed.node1.qmp("set-action", {"watchdog": "pause"})
    bed.node1.attempt("echo c >/proc/sysrq-trigger", seconds=2)
    bed.node1.disconnect()
    bed.node2.wait("crm_mon -1 | grep -q UNCLEAN")
    bed.observe("hung-node-unclean", bed.node2)
    bed.node2.wait("systemctl is-active app", 180)
    bed.settle(bed.node2)
    bed.observe("hung-node-fenced", bed.node2)
    expect_one_incident(bed, "node1")
    bed.node1.power_off()


@scenario("cluster")
def watchdog_reset(bed: Bed) -> None:
    """sbd stops feeding the watchdog, which resets the node without a word in its log."""
    bed.node2.run("systemctl -q disable pacemaker corosync; sync; kill -STOP $(cat /run/sbd.pid)")
    bed.node2.wait_for_reset()
    bed.node1.wait("stonith_admin --history node2 | grep -qi 'successful'")
    bed.settle()
    bed.node2.wait("true")
    bed.follow(bed.node1, bed.observe("watchdog-reset", bed.node1))
    expect_one_incident(bed, "node2")
