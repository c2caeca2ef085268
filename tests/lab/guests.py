# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Cleanups with a real pacemaker-remoted. node3 leaves the cluster, and becomes a guest node."""

import subprocess

from cases import Skip, Tests
from console import until

BY_HAND = test = Tests()
GUEST = """<configuration><resources>
<primitive id="box" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="box-meta">
<nvpair id="box-node" name="remote-node" value="guest"/><nvpair id="box-address" name="remote-addr" value="10.77.0.3"/></meta_attributes></primitive>
<primitive id="app" class="ocf" provider="pacemaker" type="Dummy"/></resources><constraints>
<rsc_location id="box-place" rsc="box" node="node1" score="INFINITY"/><rsc_location id="app-place" rsc="app" node="guest" score="INFINITY"/>
</constraints></configuration>"""


def add_guest(lab):
    # Debian's package conflicts with pacemaker, so it cannot be installed.
    directory = lab.empty_folder()
    if subprocess.run("apt-get download pacemaker-remote && dpkg -x ./*.deb .", shell=True, cwd=directory, capture_output=True).returncode != 0:
        raise Skip("cannot download pacemaker-remote")
    lab.out("node1", "cibadmin", "--delete-all", "--force", "--xpath=//constraints/*")
    lab.out("node1", "cibadmin", "--delete-all", "--force", "--xpath=//resources/*[@id!='fencing']")
    for service in "pacemaker", "corosync":
        lab.do("service", "node3", service, "stop")
    for node in "node1", "node3":
        lab.out(node, "sh", "-c", "mount -t tmpfs tmpfs /etc/pacemaker && echo lab >/etc/pacemaker/authkey")
    lab.out("node3", "sh", "-c", f"setsid -f {directory}/usr/sbin/pacemaker-remoted >/dev/null 2>&1")
    lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=configuration", f"--xml-text={GUEST}")
    lab.wait("resource app guest", "stable")


def stops(lab):
    """How often the container has stopped."""
    with open(lab.seen("node1", "/var/log/pacemaker/pacemaker.log"), errors="replace") as log:
        return log.read().count("Result of stop operation for box")


def fail_connection(lab):
    before = stops(lab)
    lab.out("node1", "crm_resource", "--fail", "--resource=guest", "--node=node1")
    until("the guest to be fenced", 60, lambda: stops(lab) > before)
    lab.wait("resource app guest", "stable")


def check(lab, command, status=0):
    before = stops(lab)
    done = lab.run("node1", "env", f"XDG_STATE_HOME={lab.empty_folder()}", lab.holter, *command.split(), "--haproxy=off")
    shown = f"{command}: exit {done.returncode}: {done.stdout}{done.stderr}"
    assert lab.running("app") == [("guest", "Started")], f"verified too early: {shown}"
    lab.wait("stable")
    assert (done.returncode, stops(lab) > before) == (status, False), shown
    assert status != 0 or "No outage" in shown, shown


@test
def a_cleanup_or_refresh_restarts_no_guest(lab):
    try:
        add_guest(lab)
        for words in "box", "guest node2", "":
            check(lab, f"do refresh {words} --yes")
        check(lab, "do refresh guest --yes=guest")
        fail_connection(lab)
        check(lab, "do node-cleanup node1 --yes=node1")
        fail_connection(lab)
        for words in "unmanage box --yes=box", "cleanup guest --yes", "manage box --yes=box":
            check(lab, f"do {words}")
        fail_connection(lab)
        check(lab, "fix failed-action-old:guest@node1 --yes", status=4)
    finally:
        lab.renew()
