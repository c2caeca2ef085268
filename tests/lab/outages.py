# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Random incidents while clients use a service: the report must have the same outages as the clients saw, with the same length."""

import datetime
import glob
import json
import os
import random
import shutil
import subprocess
import time

from cases import Tests
from interruptions import SHORTEST

TESTS = test = Tests()
# These run only by name. HOLTER_SEED=NUMBER repeats the incidents of an earlier run.
BY_HAND = by_hand = Tests()

ADDRESS = "10.77.0.100"
# Seconds by which the two may differ: the clients see the address itself, Pacemaker the end of its agent, and corosync a silent node.
SECONDS = 1.5


def here(lab):
    return lab.running("web-ip")[0][0]


def a_node_dies(lab, node):
    since = str(int(time.time()))
    lab.do("kill", node)
    lab.wait(f"fenced {node} {since}")
    lab.wait(f"node {node} online", "settled")


def its_node_dies(lab, chance):
    a_node_dies(lab, here(lab))


def another_node_dies(lab, chance):
    a_node_dies(lab, chance.choice([node for node in ("node1", "node2", "node3") if node != here(lab)]))


def its_node_is_in_standby(lab, chance):
    node = here(lab)
    for value in ("on", "off"):
        lab.out("node1", "crm_standby", "--node", node, "--update", value)
        lab.wait(f"node {node} {'standby' if value == 'on' else 'online'}", "stable")


def it_is_moved(lab, chance):
    node = chance.choice([node for node in ("node1", "node2", "node3") if node != here(lab)])
    lab.out("node1", "crm_resource", "--move", "--resource", "web", "--node", node)
    lab.wait(f"resource web-ip {node}", "stable")
    lab.out("node1", "crm_resource", "--clear", "--resource", "web")
    lab.wait("stable")


def it_is_stopped(lab, chance):
    meta = ["crm_resource", "--resource", "web", "--meta"]
    lab.out("node1", *meta, "--set-parameter", "target-role", "--parameter-value", "Stopped")
    lab.wait("resource-stopped web-ip")
    lab.out("node1", *meta, "--delete-parameter", "target-role")
    lab.wait("stable")


def its_controller_crashes(lab, chance):
    node = here(lab)
    lab.out(node, "kill", "-9", lab.out(node, "pidof", "-s", "pacemaker-controld").strip())
    lab.wait("settled")


def its_neighbour_fails(lab, chance):
    lab.out(here(lab), "rm", "/run/Dummy-web-cache.state")
    lab.wait("failed web-cache_monitor")
    lab.wait("stable")
    lab.out("node1", "crm_resource", "--cleanup", "--resource", "web-cache")
    lab.wait("stable")


def its_address_is_lost(lab, chance):
    lab.out(here(lab), "ip", "address", "del", f"{ADDRESS}/24", "dev", "eth0")
    lab.wait("failed web-ip_monitor")
    lab.wait("stable")
    lab.out("node1", "crm_resource", "--cleanup", "--resource", "web-ip")
    lab.wait("stable")


def its_pacemaker_is_stopped(lab, chance):
    node = here(lab)
    for state in ("stop", "start"):
        lab.do("service", node, "pacemaker", state)
    lab.wait(f"node {node} online", "settled")


def its_node_is_stopped(lab, chance):
    node = here(lab)
    for state in ("stop", "boot"):
        lab.do(state, node)
    lab.wait(f"node {node} online", "settled")


def its_corosync_is_killed(lab, chance):
    node, since = here(lab), str(int(time.time()))
    lab.do("service", node, "corosync", "kill")
    lab.wait(f"fenced {node} {since}")
    lab.wait(f"node {node} online", "settled")


def its_corosync_hangs(lab, chance):
    node, since = here(lab), str(int(time.time()))
    lab.do("service", node, "corosync", "pause")
    lab.wait(f"fenced {node} {since}")
    lab.wait(f"node {node} online", "settled")


def its_address_is_lost_in_maintenance(lab, chance):
    lab.out("node1", "crm_attribute", "--name", "maintenance-mode", "--update", "true")
    lab.wait("stable")
    lab.out(here(lab), "ip", "address", "del", f"{ADDRESS}/24", "dev", "eth0")
    time.sleep(chance.uniform(5, 20))  # the rest of the maintenance
    lab.out("node1", "crm_attribute", "--name", "maintenance-mode", "--delete")
    lab.wait("failed web-ip_monitor")
    lab.wait("stable")
    lab.out("node1", "crm_resource", "--cleanup", "--resource", "web-ip")
    lab.wait("stable")


def its_links_are_cut(lab, chance):
    node, since = here(lab), str(int(time.time()))
    for state in ("down", "up"):
        for link in ("0", "1"):
            lab.do("link", node, link, state)
        lab.wait(f"fenced {node} {since}")
    lab.wait(f"node {node} online", "settled")


def it_is_banned_everywhere(lab, chance):
    for node in ("node1", "node2", "node3"):
        lab.out("node1", "crm_resource", "--ban", "--resource", "web", "--node", node)
    lab.wait("resource-stopped web-ip")
    lab.out("node1", "crm_resource", "--clear", "--resource", "web")
    lab.wait("stable")


def it_is_restarted(lab, chance):
    lab.out("node1", "crm_resource", "--restart", "--resource", "web")
    lab.wait("stable")


def its_haproxy_dies(lab, chance):
    lab.out(here(lab), "sh", "-c", "kill $(pidof haproxy)")
    lab.wait("failed haproxy_monitor")
    lab.wait("stable")
    lab.out("node1", "crm_resource", "--cleanup", "--resource", "haproxy")
    lab.wait("stable")


def its_neighbour_fails_while_a_node_dies(lab, chance):
    lab.out(here(lab), "rm", "/run/Dummy-web-cache.state")
    another_node_dies(lab, chance)
    lab.out("node1", "crm_resource", "--cleanup", "--resource", "web-cache")
    lab.wait("stable")


def its_next_node_dies_too(lab, chance):
    node, since = here(lab), str(int(time.time()))
    lab.do("kill", node)
    lab.wait(f"fenced {node} {since}")
    lab.wait(f"node {node} online")
    its_node_dies(lab, chance)


def its_address_is_lost_while_its_node_is_in_standby(lab, chance):
    node = here(lab)
    lab.out("node1", "crm_standby", "--node", node, "--update", "on")
    lab.wait(f"node {node} standby", "stable")
    its_address_is_lost(lab, chance)
    lab.out("node1", "crm_standby", "--node", node, "--delete")
    lab.wait(f"node {node} online", "stable")


def its_link_flaps(lab, chance):
    node = here(lab)
    for _ in range(3):
        for state in ("down", "up"):
            lab.do("link", node, "1", state)
            time.sleep(chance.uniform(0.5, 2.5))  # so long it stays so
    lab.wait("settled")


INCIDENTS = [its_node_dies, another_node_dies, its_node_is_in_standby, it_is_moved, it_is_stopped, its_controller_crashes, its_neighbour_fails]
OTHERS = [its_address_is_lost, its_pacemaker_is_stopped, its_node_is_stopped, its_corosync_is_killed, its_corosync_hangs, its_links_are_cut,
          its_address_is_lost_in_maintenance, it_is_banned_everywhere, it_is_restarted, its_haproxy_dies, its_neighbour_fails_while_a_node_dies,
          its_next_node_dies_too, its_address_is_lost_while_its_node_is_in_standby, its_link_flaps]


def seconds(text):
    return datetime.datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


def stamp(at):
    return time.strftime("%H:%M:%S", time.gmtime(at)) + f"{at % 1:.1f}"[1:]


def remains(lab):
    """A folder with the logs and scheduler inputs of the nodes, as holter reads it."""
    folder = lab.empty_folder()
    for node in glob.glob(f"{lab.folder}/nodes/*"):
        kept = f"{folder}/{os.path.basename(node)}"
        shutil.copytree(f"{node}/pacemaker/pengine", f"{kept}/pengine")
        for log in glob.glob(f"{node}/log/*/*.log"):
            shutil.copy(log, kept)
        shutil.copy(f"{node}/corosync/corosync.conf", kept)
    return folder


def account(lab, since):
    """(SINCE, SECONDS, CAUSE, EXACT) of each outage of the address."""
    done = subprocess.run([lab.holter, "report", remains(lab), "--format=json", "--since=" + time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(since))],
                          capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stderr
    things = [thing for thing in json.loads(done.stdout)["things"] if (thing["kind"], thing["name"]) == ("resource", "web-ip")]
    return [(seconds(one["from"]), one["ms"] / 1000, one["cause"], (one["within_ms"] or 0) / 1000) for thing in things for one in thing["interruptions"]]


def compare(missed, outages, stalls):
    """The outages that only one side has, or with another length. Outages within two seconds count as one, compared as exactly as possible."""
    said = sorted([(since, length, None, 0) for since, length in missed] + [one for one in outages if one[1] > 0], key=lambda one: one[0])
    groups, end = [], 0
    for one in said:
        if one[0] > end + 2:
            groups.append([])
        groups[-1].append(one)
        end = max(end, one[0] + one[1])
    wrong = []
    for group in groups:
        since, until = group[0][0] - 2, max(one[0] + one[1] for one in group) + 2
        lost = sum(length for _, length, cause, _ in group if cause is None)
        told = sum(length for _, length, cause, _ in group if cause is not None)
        exact = SECONDS + sum(within for _, _, _, within in group) + sum(length for when, length in stalls if since <= when <= until)
        if abs(told - lost) > exact:
            causes = "; ".join(cause for _, _, cause, _ in group if cause is not None)
            wrong.append(f"clients missed it at {stamp(group[0][0])} for {lost:.1f} s, and holter tells {told:.1f} s{f' ({causes})' if causes else ''}")
    return wrong


def play(lab, seed, count, incidents=INCIDENTS):
    chance = random.Random(seed)
    diary = []
    begin = time.time()
    with lab.clients(f"web={ADDRESS}:80") as seen:
        for incident in (chance.choice(incidents) for _ in range(count)):
            diary.append(f"{stamp(time.time())} {incident.__name__}")
            incident(lab, chance)
    missed = [(since, length) for since, length in seen["web"]["gaps"] if length is not None and length >= SHORTEST]
    outages = account(lab, begin)
    wrong = compare(missed, outages, seen["web"]["stalls"])
    told = [f"{stamp(since)} clients missed it for {length:.1f} s" for since, length in missed]
    told += [f"{stamp(since)} holter: {length:.1f} s, {cause}" for since, length, cause, _ in outages]
    print(*sorted(diary + told), sep="\n", flush=True)
    assert not wrong, "\n".join([f"seed {seed}:", *wrong])


@test
def the_account_of_outages_is_what_clients_saw(lab):
    play(lab, 4, 4)


@by_hand
def the_account_of_random_outages_is_what_clients_saw(lab):
    play(lab, int(os.environ.get("HOLTER_SEED") or random.randrange(10**6)), 20)


@by_hand
def the_account_of_other_outages_is_what_clients_saw(lab):
    play(lab, int(os.environ.get("HOLTER_SEED") or random.randrange(10**6)), 12, OTHERS)
