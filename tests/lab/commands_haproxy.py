# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The commands on HAProxy's servers and frontends, and those on both layers."""

import subprocess

from acts import Actor, restored, same
from command_checks import command, empty, for_good, node_is, proxy, there_and_back, traffic
from console import until

# --- HAProxy ----------------------------------------------------------------------------------------------------------


def in_use(lab, *names):
    until(f"{names} to be in use", 30, lambda: all(proxy(lab, *name.split("/"))["status"].startswith(("UP", "no check"))
                                                   for name in names))


@command("server-drain")
def command_server_drain(lab):
    traffic(lab, ["server-drain", "web/node2"], lambda: same(proxy(lab, "web", "node2")["status"], "DRAIN"),
            lambda: proxy(lab, "web", "node2")["status"])
    actor = Actor(lab)
    actor.do("server-drain", "node3", "--yes")
    for backend in ("web", "api", "static", "database"):
        same((backend, proxy(lab, backend, "node3")["status"]), (backend, "DRAIN"))
    actor.take_back()
    in_use(lab, "web/node3", "api/node3", "static/node3", "database/node3")


@command("server-maint")
def command_server_maint(lab):
    traffic(lab, ["server-maint", "web/node2"], lambda: same(proxy(lab, "web", "node2")["status"], "MAINT"),
            lambda: proxy(lab, "web", "node2")["status"])


@command("server-ready")
def command_server_ready(lab):
    lab.haproxy("node1", "set server web/node2 state drain")
    try:
        traffic(lab, ["server-ready", "web/node2"], lambda: in_use(lab, "web/node2"), lambda: proxy(lab, "web", "node2")["status"])
        same(proxy(lab, "web", "node2")["status"], "DRAIN")
    finally:
        lab.haproxy("node1", "set server web/node2 state ready")
        in_use(lab, "web/node2")


@command("server-weight")
def command_server_weight(lab):
    for word, weight in (("7", "7"), ("0", "0"), ("25%", "25"), ("0%", "0")):
        # Its configured weight is 100.
        traffic(lab, ["server-weight", "api/node1", word], lambda weight=weight: same(proxy(lab, "api", "node1")["weight"], weight),
                lambda: proxy(lab, "api", "node1")["weight"])
    same(proxy(lab, "api", "node1")["weight"], "100")


@command("server-sessions-shutdown")
def command_server_sessions_shutdown(lab):
    # What the server has closed is a session for as long as the client keeps its side open.
    client = subprocess.Popen([*lab.tool, "exec", "node1", "python3", "-c", "import socket, sys\n"
                               "s = socket.create_connection(('127.0.0.1', 3306)); s.recv(64); sys.stdin.read()"],
                              stdin=subprocess.PIPE)
    try:
        until("a session", 10, lambda: proxy(lab, "database", "node1")["scur"] == "1")
        for_good(lab, ["server-sessions-shutdown", "database/node1"], "closed sessions cannot be restored")
        until("the session to end", 10, lambda: proxy(lab, "database", "node1")["scur"] == "0")
    finally:
        client.stdin.close()
        client.wait(20)


def health(lab, word, status):
    # Without checks it stays what it was told to be, until it is told otherwise.
    lab.haproxy("node1", "disable health web/node1")
    try:
        traffic(lab, ["server-health", "web/node1", word], lambda: same(proxy(lab, "web", "node1")["status"].startswith(status), True),
                lambda: proxy(lab, "web", "node1")["status"])
    finally:
        lab.haproxy("node1", "enable health web/node1")
        in_use(lab, "web/node1")


@command("server-health down")
def command_server_health_down(lab):
    health(lab, "down", "DOWN")


@command("server-health stopping")
def command_server_health_stopping(lab):
    health(lab, "stopping", "NOLB")


@command("server-health up")
def command_server_health_up(lab):
    lab.haproxy("node1", "disable health web/node1")
    lab.haproxy("node1", "set server web/node1 health down")
    same(proxy(lab, "web", "node1")["status"].split()[0], "DOWN")
    # So it says where it is up without checks.
    health(lab, "up", "no check")


@command("frontend-disable")
def command_frontend_disable(lab):
    traffic(lab, ["frontend-disable", "web"], lambda: same(proxy(lab, "web", "FRONTEND")["status"] in ("STOP", "PAUSED"), True),
            lambda: proxy(lab, "web", "FRONTEND")["status"])
    same(proxy(lab, "web", "FRONTEND")["status"], "OPEN")


@command("frontend-enable")
def command_frontend_enable(lab):
    lab.haproxy("node1", "disable frontend web")
    try:
        traffic(lab, ["frontend-enable", "web"], lambda: same(proxy(lab, "web", "FRONTEND")["status"], "OPEN"),
                lambda: proxy(lab, "web", "FRONTEND")["status"] == "OPEN")
    finally:
        if proxy(lab, "web", "FRONTEND")["status"] != "OPEN":
            lab.haproxy("node1", "enable frontend web")


# --- both -------------------------------------------------------------------------------------------------------------

SERVERS = [f"{backend}/node3" for backend in ("web", "api", "static", "database")]


def evacuated(lab, in_maintenance=()):
    same(node_is(lab, "node3", "standby"), "true")
    empty(lab, "node3")
    for name in SERVERS:
        # One that is down does not say that it is drained.
        wanted = ("MAINT",) if name in in_maintenance else ("DRAIN", "DOWN")
        same((name, proxy(lab, *name.split("/"))["status"].split()[0] in wanted), (name, True))


@command("evacuate")
def command_evacuate(lab):
    # A drained server still gets the clients whose cookie names it, and only "web" sets cookies.
    there_and_back(lab, ["evacuate", "node3"], lambda: evacuated(lab, in_maintenance=["web/node3"]), lambda: in_use(lab, *SERVERS))
    same(node_is(lab, "node3", "standby"), "false")


@command("restore")
def command_restore(lab):
    with restored(lab, "crm_attribute --node=node3 --name=standby --delete"):
        lab.out("node1", "crm_attribute", "--node=node3", "--name=standby", "--update=on")
        for name in SERVERS:
            lab.haproxy("node1", f"set server {name} state drain")
        lab.wait("stable")
        try:
            there_and_back(lab, ["restore", "node3"], lambda: in_use(lab, *SERVERS), lambda: evacuated(lab))
        finally:
            for name in SERVERS:
                lab.haproxy("node1", f"set server {name} state ready")
    in_use(lab, *SERVERS)
