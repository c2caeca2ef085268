# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Operators who share no files see each other's acknowledgments and overrides."""

import contextlib
import re
import time

from acts import restored
from cases import LONG_TIMEOUT, Tests
from console import WELL, Console, until
from jobs import NODES, Leader
from operators import Login
from rights import as_user, open_folder

TESTS = test = Tests()
QUERY = "attrd_updater", "--query", "--all", "--name=holter-shared"
FORGET = [f"attrd_updater --private --name=holter-shared --delete --node={node}" for node in NODES]


def login(lab, name):
    return [f"SUDO_USER={name}", f"XDG_STATE_HOME={lab.empty_folder()}"]


@contextlib.contextmanager
def console_of(lab, name, *command, **size):
    """On the jump host, so that it outlasts any node."""
    console = Console(lab.empty_folder(), [*lab.tool, "exec", "jump", "env", *login(lab, name), lab.holter, *command, *Leader(lab).options], **size)
    try:
        yield console
    finally:
        console.close()


@contextlib.contextmanager
def screens_of_bob(lab):
    with console_of(lab, "bob") as console, console_of(lab, "noc", "wall") as wall:
        yield console, wall


def transitions(lab):
    return sum(lab.out(node, "cat", "/var/log/pacemaker/pacemaker.log").count("Calculated transition") for node in NODES)


@test
def a_team_shares_an_acknowledgment_until_its_incident_ends(lab):
    lab.wait("settled")
    shown = r"ack by ada \(new disk\) until \d"
    on, off = (f"crm_attribute --node=node3 --name=standby {change}" for change in ("--update=on", "--delete"))
    with restored(lab, off, *FORGET), lab.console("node1", environment=login(lab, "ada")) as own, screens_of_bob(lab) as others:
        for screen in own, *others:
            screen.see(WELL)
        lab.out("node1", *on.split())
        lab.wait("stable")
        for screen in own, *others:
            screen.see("node3 is in standby")
        own.see("by +root via crm_attribute")
        before = transitions(lab)
        own.keys(":", *"ack node-standby:node3 2h new disk", "Enter")
        own.see("acknowledged until .* for all operators")
        given = time.monotonic()
        own.see("WARNING +node3 is in standby . acknowledged")
        for screen in own, *others:
            screen.see(shown, lost="earlier incident")
        assert "holter-shared" not in lab.out("node1", "cibadmin", "--query") and transitions(lab) == before
        check = lab.run("node2", "env", *login(lab, "bob"), lab.holter, "check", LONG_TIMEOUT, "--honor-acks")
        assert check.returncode == 1 and "standby" in check.stdout, check.stdout
        with console_of(lab, "eve", columns=80, lines=24) as later:
            later.see("WARNING +node3 is in standby . acknowledged")
            later.keys("2")
            later.see(f"WARNING.*{shown}")
        assert "holter-shared" not in lab.out("node3", "env", *login(lab, "bob"), lab.holter, "events", LONG_TIMEOUT)

        lab.out("node1", *off.split())
        for screen in others:
            screen.see(WELL)
        until("the time that holter allows for different clocks to pass", 10, lambda: time.monotonic() > given + 4)
        lab.out("node1", *on.split())
        for screen in others:
            screen.see("node3 is in standby", lost="ack by")


@test
def an_offline_node_can_be_acknowledged(lab):
    lab.wait("settled")
    lab.do("stop", "node3")
    try:
        lab.wait("stable")
        assert "\nshared with" in lab.out("node1", "env", *login(lab, "ada"), lab.holter, "ack", LONG_TIMEOUT, "node-offline:node3", "--for=1h")
        with restored(lab, *FORGET), screens_of_bob(lab) as others:
            for screen in others:
                screen.see("ack by ada until")
    finally:
        lab.do("boot", "node3")
        lab.wait("settled")


@test
def overrides_keep_their_owners_after_further_actions(lab):
    lab.wait("settled")
    ada = Login(lab, "node1", "ada")
    lifted = "crm_attribute --node=node3 --name=standby --delete", "crm_resource --clear --resource=batch"
    owners = [rf'by +ada, to {command}.*\("{reason}"\)'
              for command, reason in (("put node3 in standby", "new disk"), ("ban batch from node3", "too slow"), ("drain api/node2", "deploy"))]
    with restored(lab, *lifted, *FORGET):
        try:
            ada.do("server-drain", "api/node2", "--reason=deploy", "--yes=api/node2")
            ada.do("standby", "node3", "--reason=new disk", "--yes=node3")
            ada.do("ban", "batch", "node3", "--lifetime=2h", "--reason=too slow", "--yes=batch")
            for command in "unmanage", "manage", "unmanage", "manage":
                ada.do(command, "batch", "--yes=batch")
            assert "standby" not in lab.out("node1", "attrd_updater", "--query", "--all", "--name=holter-action")
            # Without logs, only the shared state has the owners.
            status = lab.run("node1", *as_user("games", "haclient", open_folder(lab)), lab.holter, "status", LONG_TIMEOUT, "--corosync=off").stdout
            assert re.search(owners[0], status), status
            with lab.console("node1", environment=login(lab, "bob"), lines=50) as console:
                for owner in owners:
                    console.see(owner, lost="possibly")
            ada.do("unstandby", "node3", "--yes=node3")
            assert "standby" not in lab.out("node1", *QUERY)
            with lab.console("node1", "wall", environment=login(lab, "noc")) as wall:
                for owner in owners[1:]:
                    wall.see(owner, lost="possibly")
                # HAProxy dates the drain anew after a failed check.
                wall.see(r"api/node2 is draining.*\(for ([7-9]s|\d\ds|\d+m)")
                for health in "down", "up":
                    lab.haproxy("node1", f"set server api/node2 health {health}")
                wall.see("by possibly ada, to drain")
                lab.haproxy("node1", "set server api/node2 state ready")
                wall.lose("api/node2 is draining")
                lab.haproxy("node1", "set server api/node2 state drain")
                wall.see("api/node2 is draining", lost="holter: server-drain")
        finally:
            lab.haproxy("node1", "set server api/node2 state ready")


@test
def a_login_that_may_only_read_shares_nothing(lab):
    lab.wait("settled")
    ack = lab.holter, "ack", LONG_TIMEOUT, "node-standby:node3", "--for=1h", "--corosync=off"
    with restored(lab, "crm_attribute --node=node3 --name=standby --delete", "crm_attribute --type=crm_config --name=enable-acl --delete",
                  "cibadmin --delete --xpath //acls/acl_target", "cibadmin --delete --xpath //acls/acl_role"):
        lab.out("node1", "crm_attribute", "--node=node3", "--name=standby", "--update=on")
        lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=acls", "--xml-text",
                '<acls><acl_role id="reader"><acl_permission id="reader-1" kind="read" xpath="/cib"/></acl_role>'
                '<acl_target id="games"><role id="reader"/></acl_target></acls>')
        lab.out("node1", "crm_attribute", "--type=crm_config", "--name=enable-acl", "--update=true")
        lab.wait("stable")
        before = lab.run("node1", *QUERY).stdout
        shown = lab.out("node1", *as_user("games", "haclient", open_folder(lab)), *ack)
        assert "is acknowledged" in shown and "not shared with other operators: with Pacemaker's ACLs" in shown, shown
        assert lab.run("node1", *QUERY).stdout == before
        root = "env", *login(lab, "ada")
        assert "\nshared with other operators" in lab.out("node1", *root, *ack)
        lab.out("node1", *root, *ack, "--for=0")
        until("the acknowledgment to be gone", 10, lambda: "node-standby" not in lab.out("node2", *QUERY))
