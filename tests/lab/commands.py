# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Each operator command on a real cluster, a test each: done by `holter do`, seen by Pacemaker's and HAProxy's own tools,
taken back as the journal says and seen again, or shown as what cannot be taken back. The table itself says which there
are."""

import contextlib
import glob
import re
import xml.etree.ElementTree as ET

import commands_haproxy  # noqa: F401  (has tests of its own to register)
from acts import Actor, configuration, dead_and_not_fenced, empty_sets_gone, placement, restored, same, sticky
from command_checks import CHECKS, another_node, command, crm_mon, empty, for_good, managed, meta, node_attribute, node_is, option, there_and_back, ticket
from cluster import HERE
from console import Timeout, until


def ways_of_the_table(lab):
    """Every command of the help, once for each word of a choice and once more for an option of its own."""
    text = lab.out("node1", lab.holter, "do", "--help").split("\nCommands:\n", 1)[1].split("\n\n", 1)[0]
    ways = set()
    for line in text.splitlines():
        match = re.match(r"  ([a-z][a-z-]*)((?: \S+)*?)(?:  .*)?$", line)
        if not match:
            continue
        name, usage = match[1], match[2].split()
        choices = next((word.strip("[]").split("|") for word in usage if re.fullmatch(r"\[?[a-z]+(\|[a-z]+)+\]?", word)), None)
        ways.update(f"{name} {choice}" for choice in choices or []) if choices else ways.add(name)
        if "[--off]" in usage:
            ways.add(f"{name} --off")
    return ways


# services.py has a test of each: they need nodes with a real systemd.
IN_SERVICES = {"service-restart"}
# tests/campaign runs these as remedies: they need hosts with systemd that report to holter.
IN_CAMPAIGN = {"haproxy-restart", "haproxy-reload", "keepalived-restart", "unit-resume", "unit-start"}


def every_command_of_the_table_has_a_test(lab):
    table, tested = ways_of_the_table(lab), set(CHECKS) | IN_SERVICES | IN_CAMPAIGN
    assert len(table) > 30, table
    assert table == tested, f"without a test: {sorted(table - tested)}; in no table: {sorted(tested - table)}"


def proposed():
    """The options of Pacemaker's tools in the commands that the rules propose: {(program, option)}."""
    found = set()
    for path in [*glob.glob(f"{HERE}/../../src/diagnosis/rules/*.c"), f"{HERE}/../../src/model/advice.c"]:
        with open(path, encoding="utf-8") as file:
            calls = re.findall(r'"(?:crm\w+|cibadmin|stonith_admin)",(?:[^();}]|\([^()]*\))*', file.read())
        for words in (re.findall(r'"([^"]*)"', call) for call in calls):
            found.update((words[0], word.split("=")[0]) for word in words[1:] if re.match("--?[a-zA-Z]", word))
    return found


def every_proposed_option_is_known(lab):
    """By Pacemaker's tools of the node's version, which take the words apart before they tell their own."""
    options = proposed()
    assert len(options) > 30, options
    for program, word in sorted(options):
        said = lab.run("node1", program, word, "x", "--version").stderr
        assert not re.search("(?i)unknown option|unrecognized option|invalid option", said), said


# --- resources --------------------------------------------------------------------------------------------------------


@command("move")
def command_move(lab):
    goal = another_node(lab, "web-ip")

    def moved():
        same(set(placement(lab)["web-ip"]), {goal})

    with sticky(lab):
        there_and_back(lab, ["move", "web", goal], lambda: (moved(), same("cli-prefer-web" in configuration(lab), False)))
    lab.wait("stable")
    goal = another_node(lab, "web-ip")
    there_and_back(lab, ["move", "web", goal, "--keep"], lambda: (moved(), same("cli-prefer-web" in configuration(lab), True)))


@command("ban")
def command_ban(lab):
    here = next(iter(placement(lab)["mail"]))

    def banned():
        assert f"cli-ban-mail-on-{here}" in configuration(lab)
        assert here not in placement(lab)["mail"]

    there_and_back(lab, ["ban", "mail"], banned)


@command("clear")
def command_clear(lab):
    with restored(lab, "crm_resource --clear --resource=mail"):
        lab.out("node1", "crm_resource", "--ban", "--resource=mail", "--node=node3")
        lab.wait("stable")
        there_and_back(lab, ["clear", "mail"], lambda: same("cli-ban-mail" in configuration(lab), False))
        assert "cli-ban-mail-on-node3" in configuration(lab)


@command("start")
def command_start(lab):
    with restored(lab, "crm_resource --meta --resource=mail --delete-parameter=target-role"):
        lab.out("node1", "crm_resource", "--meta", "--resource=mail", "--set-parameter=target-role", "--parameter-value=Stopped")
        lab.wait("resource-stopped mail", "stable")
        there_and_back(lab, ["start", "mail"], lambda: same(len(placement(lab)["mail"]), 1),
                       lambda: same(placement(lab)["mail"], {}))


@command("stop")
def command_stop(lab):
    there_and_back(lab, ["stop", "mail"], lambda: same((placement(lab)["mail"], meta(lab, "mail", "target-role")), ({}, "Stopped")),
                   lambda: same(len(placement(lab)["mail"]), 1))


@command("restart")
def command_restart(lab):
    before = configuration(lab)
    started = lab.out("node1", "cibadmin", "--query", "--xpath", "//lrm_rsc_op[@id='web-cache_last_0']")
    for_good(lab, ["restart", "web"], "a restart cannot be undone")
    lab.wait("stable")
    assert placement(lab)["web-ip"] and placement(lab)["web-cache"]
    assert started != lab.out("node1", "cibadmin", "--query", "--xpath", "//lrm_rsc_op[@id='web-cache_last_0']")
    same(empty_sets_gone(configuration(lab)), empty_sets_gone(before))


@command("manage")
def command_manage(lab):
    with restored(lab, "crm_resource --meta --resource=mail --delete-parameter=is-managed"):
        lab.out("node1", "crm_resource", "--meta", "--resource=mail", "--set-parameter=is-managed", "--parameter-value=false")
        lab.wait("stable")
        there_and_back(lab, ["manage", "mail"], lambda: same(managed(lab, "mail"), "true"), lambda: same(managed(lab, "mail"), "false"))


@command("unmanage")
def command_unmanage(lab):
    there_and_back(lab, ["unmanage", "mail"], lambda: same(managed(lab, "mail"), "false"), lambda: same(managed(lab, "mail"), "true"))


def parameter(lab, resource, name):
    return lab.run("node1", "crm_resource", f"--resource={resource}", f"--get-parameter={name}").stdout.strip()


@command("set-parameter")
def command_set_parameter(lab):
    there_and_back(lab, ["set-parameter", "web-ip", "nic", "eth1"],
                   lambda: same((parameter(lab, "web-ip", "nic"), len(placement(lab)["web-ip"])), ("eth1", 1)),
                   lambda: same(parameter(lab, "web-ip", "nic"), "eth0"))
    started = lab.out("node1", "cibadmin", "--query", "--xpath", "//lrm_rsc_op[@id='web-ip_last_0']")
    there_and_back(lab, ["set-parameter", "web-ip", "migration-threshold", "7"],
                   lambda: same((meta(lab, "web-ip", "migration-threshold"), parameter(lab, "web-ip", "migration-threshold")), ("7", "")),
                   lambda: same(meta(lab, "web-ip", "migration-threshold") == "7", False))
    same(lab.out("node1", "cibadmin", "--query", "--xpath", "//lrm_rsc_op[@id='web-ip_last_0']"), started)
    assert "did you mean nic?" in Actor(lab).do("set-parameter", "web-ip", "nci", "eth1", "--yes", status=1)
    same(parameter(lab, "web-ip", "nci"), "")
    there_and_back(lab, ["set-parameter", "mail", "note", "x", "--force"], lambda: same(parameter(lab, "mail", "note"), "x"))


@command("set-meta", "delete-meta")
def command_meta(lab):
    def inherited():
        same(meta(lab, "web-ip", "failure-timeout"), "10min")
        assert "failure-timeout=10min  (from web)" in lab.out("node1", lab.holter, "config", "web-ip")

    there_and_back(lab, ["set-meta", "web", "failure-timeout", "10min"], inherited)
    with restored(lab, "crm_resource --meta --resource=mail --delete-parameter=priority"):
        lab.out("node1", "crm_resource", "--meta", "--resource=mail", "--set-parameter=priority", "--parameter-value=-1")
        lab.wait("stable")
        there_and_back(lab, ["delete-meta", "mail", "priority"], lambda: same(meta(lab, "mail", "priority"), ""))


def operations(lab, resource):
    """{name: timeout}"""
    return {op.get("name"): op.get("timeout") for op in ET.fromstring(configuration(lab)).findall(f".//primitive[@id='{resource}']//op")}


@command("set-operation", "delete-operation")
def command_operation(lab):
    there_and_back(lab, ["set-operation", "mail", "monitor", "timeout=77s"], lambda: same(operations(lab, "mail")["monitor"], "77s"))
    assert "only monitor" in Actor(lab).do("delete-operation", "mail", "monitor", "--yes", status=1)
    there_and_back(lab, ["delete-operation", "mail", "monitor"], lambda: same("monitor" in operations(lab, "mail"), False), yes="--yes=mail")


@command("set-property", "delete-property")
def command_property(lab):
    there_and_back(lab, ["set-property", "migration-limit", "-1"], lambda: same(option(lab, "migration-limit"), "-1"))
    with restored(lab, "crm_attribute --type=crm_config --name=batch-limit --delete"):
        lab.out("node1", "crm_attribute", "--type=crm_config", "--name=batch-limit", "--update=30")
        lab.wait("stable")
        there_and_back(lab, ["delete-property", "batch-limit"], lambda: same(option(lab, "batch-limit"), ""))


@command("set-attribute", "delete-attribute")
def command_attribute(lab):
    with restored(lab, "crm_attribute --node=node2 --name=rack --delete"):
        Actor(lab).do("set-attribute", "node2", "rack", "hall 2", "--yes")
        same(node_attribute(lab, "node2", "rack"), "hall 2")
        there_and_back(lab, ["delete-attribute", "node2", "rack"], lambda: same(node_attribute(lab, "node2", "rack"), ""))


@command("delete-constraint")
def command_delete_constraint(lab):
    with restored(lab, """cibadmin --delete --xml-text='<rsc_order id="in-turn"/>'"""):
        lab.out("node1", "cibadmin", "--create", "--scope=constraints",
                '--xml-text=<rsc_order id="in-turn" kind="Optional"><resource_set id="in-turn-set"><resource_ref id="mail"/>'
                '<resource_ref id="batch"/></resource_set></rsc_order>')
        lab.wait("stable")
        there_and_back(lab, ["delete-constraint", "in-turn"], lambda: same("in-turn" in configuration(lab), False))


@command("resource-maintenance on", "resource-maintenance off")
def command_resource_maintenance(lab):
    with restored(lab, "crm_resource --meta --resource=web --delete-parameter=maintenance"):
        assert "will not be monitored" in Actor(lab).do("resource-maintenance", "on", "web", "--yes")
        same(managed(lab, "web-ip"), "false")
        there_and_back(lab, ["resource-maintenance", "off", "web"], lambda: same(managed(lab, "web-ip"), "true"),
                       lambda: same(managed(lab, "web-ip"), "false"))


@command("delete-parameter")
def command_delete_parameter(lab):
    actor = Actor(lab)
    actor.do("delete-parameter", "web-ip", "nic", "--yes")
    same((parameter(lab, "web-ip", "nic"), len(placement(lab)["web-ip"])), ("", 1))
    actor.take_back()  # the parameter comes back behind the others
    lab.wait("stable")
    same((parameter(lab, "web-ip", "nic"), len(placement(lab)["web-ip"])), ("eth0", 1))


@command("pacemaker-stop", "pacemaker-start")
def command_pacemaker(lab):
    beside = Actor(lab, "jump")
    beside.options = ["--pacemaker=ssh:node1,node2", "--corosync=off", "--haproxy=off"]
    there = Actor(lab, "node3")
    for actor in (beside, there):
        actor.do("pacemaker-stop", "node3", "--yes")
        same(lab.run("node3", "crm_mon", "-1").returncode == 0, False)
        empty(lab, "node3")
        actor.do("pacemaker-start", "node3", "--yes=node3")
        lab.wait("stable")


NODES = ("node1", "node2", "node3")


def failing(lab):
    """batch has failed for good everywhere, and would start now. Its parameters are not what changes: Pacemaker would forget
    the failures by itself."""
    for node in NODES:
        lab.out(node, "mkdir", "-p", "/run/batch")
    lab.out("node1", "crm_resource", "--resource=batch", "--set-parameter=state", "--parameter-value=/run/batch/state")
    lab.wait("stable")
    for node in NODES:
        lab.out(node, "rm", "-r", "/run/batch")
    lab.wait("failed batch_start", "stable")
    same(placement(lab)["batch"], {})
    for node in NODES:
        lab.out(node, "mkdir", "/run/batch")
    lab.wait("stable")
    assert "fail-count-batch" in lab.out("node1", "cibadmin", "--query", "--scope=status")
    assert crm_mon(lab).findall(".//failure")


@contextlib.contextmanager
def batch_restored(lab):
    """Fails if a cleanup has made a controller exit (README.md). That would otherwise show only in a later test, as a wrong fail count."""
    def controllers():
        return {node: lab.run(node, "pidof", "pacemaker-controld").stdout.strip() for node in NODES}

    before = controllers()
    try:
        with restored(lab, "crm_resource --resource=batch --delete-parameter=state", "crm_resource --cleanup"):
            yield
    finally:
        assert controllers() == before, f"pacemaker-controld has exited: its pids were {before}, and are {controllers()}"


def forgotten(lab):
    """Waits until no failure and no fail count is left: Pacemaker forgets each for itself, as the nodes have answered."""
    def left():
        status = lab.out("node1", "cibadmin", "--query", "--scope=status")
        return [failure.attrib for failure in crm_mon(lab).findall(".//failure")] + re.findall(r'name="(fail-count-[^"]*)', status)

    try:
        until("no failure to be left", 30, lambda: not left())
    except Timeout as timeout:
        raise Timeout(f"{timeout}; there are: {left()}") from None


def cleaned(lab, words):
    with batch_restored(lab):
        failing(lab)
        for_good(lab, words, "deleted history cannot be restored")
        forgotten(lab)
        lab.wait("stable")
        assert placement(lab)["batch"], "batch runs again"


@command("cleanup")
def command_cleanup(lab):
    cleaned(lab, ["cleanup", "batch"])


@command("node-cleanup")
def command_node_cleanup(lab):
    with batch_restored(lab):
        failing(lab)
        for_good(lab, ["node-cleanup", "node2"], "deleted history cannot be restored")
        same({failure.get("node") for failure in crm_mon(lab).findall(".//failure")}, {"node1", "node3"})
        lab.wait("stable")
        same(set(placement(lab)["batch"]), {"node2"})


@command("fail-count reset")
def command_fail_count_reset(lab):
    cleaned(lab, ["fail-count", "reset", "batch"])


@command("fail-count show")
def command_fail_count_show(lab):
    with batch_restored(lab):
        failing(lab)
        before = lab.out("node1", "cibadmin", "--query", "--scope=status")
        assert "batch: fail count INFINITY on" in Actor(lab).do("fail-count", "show", "batch")
        same(lab.out("node1", "cibadmin", "--query", "--scope=status"), before)


@command("refresh")
def command_refresh(lab):
    def history():
        return re.findall(r"transition-key=\"[^\"]*\"", lab.out("node1", "cibadmin", "--query", "--xpath", "//lrm_resource[@id='mail']"))

    before = history()
    for_good(lab, ["refresh", "mail"], "deleted history cannot be restored")
    lab.wait("stable")
    assert not set(before) & set(history()), "the history of mail is a new one on every node"
    assert placement(lab)["mail"]


# --- nodes ------------------------------------------------------------------------------------------------------------


@command("standby")
def command_standby(lab):
    def left():
        same((node_attribute(lab, "node3", "standby"), node_is(lab, "node3", "standby")), ("on", "true"))
        empty(lab, "node3")

    there_and_back(lab, ["standby", "node3"], left, lambda: same(node_is(lab, "node3", "standby"), "false"))


@command("unstandby")
def command_unstandby(lab):
    with restored(lab, "crm_attribute --node=node3 --name=standby --delete"):
        lab.out("node1", "crm_attribute", "--node=node3", "--name=standby", "--update=on")
        lab.wait("stable")
        empty(lab, "node3")
        there_and_back(lab, ["unstandby", "node3"], lambda: same(node_is(lab, "node3", "standby"), "false"),
                       lambda: same(node_is(lab, "node3", "standby"), "true"))


@command("node-maintenance on")
def command_node_maintenance_on(lab):
    there_and_back(lab, ["node-maintenance", "on", "node2"], lambda: same(node_is(lab, "node2", "maintenance"), "true"),
                   lambda: same(node_is(lab, "node2", "maintenance"), "false"))


@command("node-maintenance off")
def command_node_maintenance_off(lab):
    with restored(lab, "crm_attribute --node=node2 --name=maintenance --delete"):
        lab.out("node1", "crm_attribute", "--node=node2", "--name=maintenance", "--update=true")
        lab.wait("stable")
        there_and_back(lab, ["node-maintenance", "off", "node2"], lambda: same(node_is(lab, "node2", "maintenance"), "false"),
                       lambda: same(node_is(lab, "node2", "maintenance"), "true"))


def fencings(lab):
    return {event.get("completed") for event in crm_mon(lab).iter("fence_event")
            if event.get("target") == "node3" and event.get("status") == "success"}


@command("fence")
def command_fence(lab):
    before = fencings(lab)
    Actor(lab).do("fence", "node3", "--yes", status=1)
    same(fencings(lab), before)
    for_good(lab, ["fence", "node3"], "work in progress on that node is lost", "--yes=node3")
    assert fencings(lab) - before, "no new fencing of node3"
    lab.wait("node node3 online", "settled")


@command("fence --off")
def command_fence_off(lab):
    before = fencings(lab)
    try:
        for_good(lab, ["fence", "node3", "--off"], "work in progress on that node is lost", "--yes=node3")
        assert fencings(lab) - before, "no new fencing of node3"
        same(node_is(lab, "node3", "online"), "false")
    finally:
        lab.do("boot", "node3")
        lab.wait("node node3 online", "settled")


@command("confirm-fenced")
def command_confirm_fenced(lab):
    assert "is alive" in Actor(lab).do("confirm-fenced", "node3", "--yes=node3", status=1)
    with dead_and_not_fenced(lab, "node3"):
        for_good(lab, ["confirm-fenced", "node3"], "recovery on other nodes cannot be undone", "--yes=node3")
        same((node_is(lab, "node3", "unclean"), node_is(lab, "node3", "online")), ("false", "false"))


@command("fencing-cleanup")
def command_fencing_cleanup(lab):
    def known(status):
        return [event.get("completed") for event in crm_mon(lab).iter("fence_event")
                if event.get("target") == "node3" and event.get("status") == status]

    with dead_and_not_fenced(lab, "node3"):
        Actor(lab).do("confirm-fenced", "node3", "--yes=node3")
        until("a fencing that has failed", 90, lambda: known("failed") and not known("pending"))
        for_good(lab, ["fencing-cleanup", "node3"], "deleted history cannot be restored")
        same(known("failed"), [])


# --- the cluster ------------------------------------------------------------------------------------------------------


@command("maintenance-mode on")
def command_maintenance_mode_on(lab):
    there_and_back(lab, ["maintenance-mode", "on"],
                   lambda: same((option(lab, "maintenance-mode"), managed(lab, "mail")), ("true", "false")),
                   lambda: same(managed(lab, "mail"), "true"))


@command("maintenance-mode off")
def command_maintenance_mode_off(lab):
    with restored(lab, "crm_attribute --type=crm_config --name=maintenance-mode --delete"):
        lab.out("node1", "crm_attribute", "--type=crm_config", "--name=maintenance-mode", "--update=true")
        until("maintenance mode", 30, lambda: managed(lab, "mail") == "false")
        there_and_back(lab, ["maintenance-mode", "off"], lambda: same(managed(lab, "mail"), "true"),
                       lambda: same(option(lab, "maintenance-mode"), "true"))


@command("fencing on")
def command_fencing_on(lab):
    with restored(lab, "crm_attribute --type=crm_config --name=stonith-enabled --update=true"):
        lab.out("node1", "crm_attribute", "--type=crm_config", "--name=stonith-enabled", "--update=false")
        there_and_back(lab, ["fencing", "on"], lambda: same(option(lab, "stonith-enabled"), "true"),
                       lambda: same(option(lab, "stonith-enabled"), "false"))


@command("fencing off")
def command_fencing_off(lab):
    with restored(lab, "crm_attribute --type=crm_config --name=stonith-enabled --update=true"):
        actor = Actor(lab)
        assert "without fencing, a lost node can keep writing" in actor.do("fencing", "off", "--yes", status=1)
        actor.do("fencing", "off", "--yes=lab")
        same(option(lab, "stonith-enabled"), "false")
        actor.take_back()
        assert option(lab, "stonith-enabled") != "false"


class Ticket:
    """A ticket that mail waits for: granted, or not."""

    def __init__(self, lab, how):
        self.lab = lab
        self.how = how
        self.undo = restored(lab, "cibadmin --delete --xpath \"//rsc_ticket[@id='t']\"", "crm_ticket --ticket=north --cleanup --force")

    def __enter__(self):
        self.undo.__enter__()
        self.lab.out("node1", "crm_ticket", "--ticket=north", self.how, "--force")
        self.lab.out("node1", "cibadmin", "--create", "--scope=constraints", "--xml-text",
                     '<rsc_ticket id="t" rsc="mail" ticket="north" loss-policy="stop"/>')
        self.lab.wait("stable")
        same(len(placement(self.lab)["mail"]), 1 if self.how == "--grant" else 0)

    def __exit__(self, *what):
        return self.undo.__exit__(*what)


@command("ticket grant")
def command_ticket_grant(lab):
    with Ticket(lab, "--revoke"):
        actor = Actor(lab)
        actor.do("ticket", "grant", "north", "--yes", status=1)
        same(ticket(lab, "granted"), "false")
        actor.do("ticket", "grant", "north", "--yes=north")
        same(ticket(lab, "granted"), "true")
        lab.wait("stable")
        assert placement(lab)["mail"], "mail runs"
        actor.take_back()
        lab.wait("stable")
        same((ticket(lab, "granted"), placement(lab)["mail"]), ("false", {}))


@command("ticket revoke")
def command_ticket_revoke(lab):
    with Ticket(lab, "--grant"):
        for_good(lab, ["ticket", "revoke", "north"], "holter never grants a ticket automatically")
        same(ticket(lab, "granted"), "false")
        lab.wait("stable")
        same(placement(lab)["mail"], {})


@command("ticket standby")
def command_ticket_standby(lab):
    with Ticket(lab, "--grant"):
        there_and_back(lab, ["ticket", "standby", "north"],
                       lambda: same((ticket(lab, "granted"), ticket(lab, "standby")), ("true", "true")),
                       lambda: same(ticket(lab, "standby"), "false"))
        assert placement(lab)["mail"], "mail runs again"


TESTS = [every_command_of_the_table_has_a_test, every_proposed_option_is_known, *dict.fromkeys(CHECKS.values())]
