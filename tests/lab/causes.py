# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""holter finds the change behind a failure and the service's own error, leaves no stopgap behind, and verifies that a service works."""

import contextlib
import json
import shlex
import subprocess

from acts import Actor, held, killed, slow_resource
from cases import LONG_TIMEOUT, Tests
from console import until
from services import NODES, forget_state, holter, on, services
from unit import write

TESTS = test = Tests()

RULE = ('<rsc_location id="room-one" rsc="mail"><rule id="room-one-rule" score="-INFINITY">'
        '<expression id="room-one-room" attribute="room" operation="ne" value="one"/></rule></rsc_location>')
# Passes its health checks, and fails the requests of clients.
FAILING = """import http.server, sys
class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/shop":
            print("ERROR no connection to the database", file=sys.stderr, flush=True)
        self.send_response(500 if self.path == "/shop" else 200)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"ok")
    do_OPTIONS = do_GET
    def log_message(self, *_):
        pass
http.server.ThreadingHTTPServer(("", 8080), Page).serve_forever()
"""
REQUESTS = """import contextlib, select, sys, urllib.request
while not select.select([sys.stdin], [], [], 0.01)[0]:
    with contextlib.suppress(OSError):
        urllib.request.urlopen("http://10.77.0.100/shop", timeout=5)
"""


def problem(lab, what, wanted):
    """The first problem of a new snapshot that `wanted` accepts."""
    problems = json.loads(holter(lab, "snapshot", "--format=json").stdout)["clusters"][0]["problems"]
    found = next(filter(wanted, problems), None)
    assert found, f"no problem has {what}: {json.dumps(problems, indent=1)}"
    return found


def do(lab, *words, status=0):
    lab.wait("checked")
    done = holter(lab, "do", *words, "--yes")
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout + done.stderr


@contextlib.contextmanager
def clients(lab):
    """Sends requests without a break, and waits until web/node1 is failing them."""
    def errors():
        return sum(int(lab.stats(node).row("web", "node1")["hrsp_5xx"]) for node in NODES)

    before = errors()
    with subprocess.Popen([*lab.inside("hub"), "python3", "-c", REQUESTS], stdin=subprocess.PIPE):
        until("requests to fail", 90, lambda: errors() >= before + 30)
        lab.wait("server web/node1 UP", "checked")
        yield


@test
def a_new_holter_names_the_change_behind_a_failure_and_reverts_it(lab):
    forget_state(lab)
    lab.forget_failures()
    lab.out("node2", "cibadmin", "--create", "--scope=constraints", f"--xml-text={RULE}")
    try:
        lab.wait("resource-stopped mail", "stable")
        found = problem(lab, "the constraint as the cause", lambda each: each["subject"] == "mail" and each["change"])
        assert (found["change"]["kind"], found["change"]["name"]) == ("constraint", "room-one"), found
        assert found["change"]["by"].endswith("root via cibadmin on node2") and "room" in found["evidence"], found
        assert "constraint room-one was added by" in holter(lab, "check").stdout
        do(lab, *shlex.split(found["command"])[2:])
        until("mail to run", 30, lambda: lab.running("mail"))
    finally:
        lab.run("node1", "cibadmin", "--delete", '--xml-text=<rsc_location id="room-one"/>')
    lab.wait("settled")


@test
def the_ban_of_a_killed_move_is_cleared_unattended_but_not_an_operators(lab):
    def fix(status):
        done = lab.run("node1", "env", f"XDG_STATE_HOME={actor.state}", lab.holter, "fix", f"leftover-constraint:{ban}", "--yes", LONG_TIMEOUT, timeout=180)
        assert done.returncode == status, done.stdout + done.stderr
        return done.stdout

    actor = Actor(lab)
    lab.wait("settled")
    with slow_resource(lab) as gate:
        (node, _), = lab.running("slow")
        ban = f"cli-ban-slow-on-{node}"
        with held(gate):
            killed(lab, actor, 2, "move", "slow")
        lab.wait("stable")
        assert "holter added the constraint" in fix(0)
        assert ban not in lab.out("node1", "cibadmin", "--query", "--scope=constraints")
        lab.out("node1", "crm_resource", "--ban", "--resource=slow", f"--node={node}")
        assert "on purpose" in fix(4)
    lab.wait("settled")


def set_database(lab, state):
    for node in NODES:
        lab.haproxy(node, ";".join(f"set server database/{server} state {state}" for server in NODES))


@test
def a_failing_service_is_quoted_and_neither_verified_nor_forgotten(lab):
    forget_state(lab)
    lab.wait("settled")
    with services(lab, "node1") as files:
        with open(f"{files}/http-server.py") as file:
            working = file.read()
        try:
            write(f"{files}/http-server.py", working.split("threading.Thread(")[0] + "threading.Thread(target=Server(('', 8081), Greeting)"
                  ".serve_forever, daemon=True).start()\n" + FAILING)
            lab.out("jump", *on("node1", "systemctl", "restart", "web"))
            with clients(lab):
                problem(lab, "the service's error", lambda each: "no connection to the database" in each["text"])
                set_database(lab, "maint")
                outcome = do(lab, "service-restart", "web/node1", status=3)
                assert "verification failed" in outcome and "needs database, which is down" in outcome, outcome
                set_database(lab, "ready")
                do(lab, "server-drain", "web/node1")
            left = problem(lab, "the stopgap", lambda each: each["code"] == "stopgap-left" and each["subject"] == "web/node1")
            assert "has not been restarted" in left["text"], left
            write(f"{files}/http-server.py", working)
            do(lab, "service-restart", "web/node1")
            lab.wait("server web/node1 DRAIN", "checked")
            problem(lab, "the end of the stopgap", lambda each: each["code"] == "stopgap-left" and each["command"] == "holter do server-ready web/node1")
            do(lab, "server-ready", "web/node1")
            assert "stopgap-left" not in holter(lab, "snapshot", "--format=json").stdout
        finally:
            set_database(lab, "ready")
            for node in NODES:
                lab.haproxy(node, "set server web/node1 state ready")
                lab.haproxy(node, "set server api/node1 state ready")
