# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# What the sites `news` and `portal` have in common: two web nodes with HAProxy, keepalived and a
# Flask application, and one node with the stores. Health checks end in the application.

from typing import Callable

import clients
from inject import background, run
from scenes import VIP, address_of
from sites._balancers import DEBIAN_GLOBAL, BalancedSite, keepalived_files

WEB, DATA = ("node1", "node2"), "node3"
STORES = address_of(DATA)
# /broken is for noise.py.
FLASK = """import flask
app = flask.Flask(__name__)
@app.route("/health")
def health():
    return "ok"
@app.route("/broken")
def broken():
    raise LookupError("article 4711 has no author")
"""
# It replaces each connection that the server closes, so that a free slot does not last.
LEAK = """import select, socket, sys, time
held = []
while True:
    held = [each for each in held if not select.select([each], [], [], 0)[0]]
    if len(held) < 150:
        held.append(socket.create_connection((sys.argv[1], int(sys.argv[2]))))
    time.sleep(0.02)
"""


class ChainSite(BalancedSite):
    programs = ("/usr/sbin/keepalived", "/usr/bin/killall", "/usr/bin/dbus-daemon", "/usr/sbin/logrotate", "/usr/bin/sudo",
                "/usr/lib/python3/dist-packages/flask")
    balancers, vip_home = WEB, WEB[0]
    lab_s, case_s = 30, 50
    port = 0  # of the first daemon behind HAProxy

    @property
    def services(self) -> tuple[clients.Service, ...]:
        return (clients.Service(self.name, VIP, 80, clients.http_request, timeout=5),)

    def balancer_files(self, node: str) -> dict[str, str]:
        haproxy = (f"{DEBIAN_GLOBAL}defaults\n  log global\n  mode http\n  option httplog\n  option dontlognull\n"
                   "  timeout connect 5s\n  timeout client 50s\n  timeout server 50s\n"
                   f"frontend {self.name}\n  bind {VIP}:80\n  option forwardfor\n  default_backend {self.name}\n"
                   f"backend {self.name}\n  balance roundrobin\n  option httpchk GET /health\n{self.server_lines(self.port, 'check', WEB)}")
        return {"/etc/haproxy/haproxy.cfg": haproxy, "/srv/batch.py": LEAK,
                **keepalived_files("VI_1", "killall -0 haproxy", ["weight 2"], [f"priority {101 if node == WEB[0] else 100}"])}


def change(place: str, script: str, undo: str, then: str, subjects: str) -> Callable:
    """`then` makes the change take effect, and later the repair."""
    return run(place, f"{script}; {then}", f"{undo}; {then}", f"fix-file|repair-storage {subjects}")


def leak(unit: str, port: int, subjects: str) -> Callable:
    """A batch job on a web node never closes its connections to a store."""
    return background(WEB[1], unit, f"python3 /srv/batch.py {STORES} {port}", f"stop-interference|repair-database|fix-file {unit} {subjects}")
