# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The real interruptions of services, as clients see them that send requests all the time, compared with those that the preview has predicted."""

import contextlib
import json

from acts import Actor, restored
from cases import Tests

TESTS = test = Tests()
# Runs only by name, because it takes some minutes.
BY_HAND = by_hand = Tests()

# The services of a preview with their addresses: one has HAProxy behind it, the other one follows the leader of the database.
SERVICES = {"web": "10.77.0.100:80", "database": "10.77.0.101:8081"}
# A client sends a request every 50 ms. A shorter gap is only a request that had reached a server when it stopped.
SHORTEST = 0.25

LEADER = """<primitive id="database-ip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="database-ip-params">
<nvpair id="database-ip-a" name="ip" value="10.77.0.101"/><nvpair id="database-ip-m" name="cidr_netmask" value="24"/>
<nvpair id="database-ip-n" name="nic" value="eth0"/></instance_attributes></primitive>"""
WITH_LEADER = """<rsc_colocation id="database-ip-leads" rsc="database-ip" with-rsc="database-clone" with-rsc-role="Promoted" score="INFINITY"/>"""


@contextlib.contextmanager
def leader_address(lab):
    """Gives the database an address that follows its leader, for the time of the context."""
    try:
        for scope, text in (("resources", LEADER), ("constraints", WITH_LEADER)):
            lab.out("node1", "cibadmin", "--create", f"--scope={scope}", f"--xml-text={text}")
        lab.wait("stable")
        yield
    finally:
        for text in ('<rsc_colocation id="database-ip-leads"/>', '<primitive id="database-ip"/>'):
            lab.run("node1", "cibadmin", "--delete", f"--xml-text={text}")


class Measured:
    """The interruption that the clients of a service saw during a command, and the one that its preview predicted."""

    def __init__(self, words, service, preview, seen):
        names = ("database", "database-ip") if service == "database" else (service,)
        self.what = f"{' '.join(words)}: {service}"
        self.said = [one for one in preview["interruptions"] or [] if one["service"] in names]
        self.gaps = [length for _, length in seen["gaps"] if length is None or length >= SHORTEST]
        self.seconds = sum(length or 0 for length in self.gaps)
        self.exact = SHORTEST + seen["stalled"]

    def foretold(self):
        """Whether an interruption, if there was one, was predicted at all."""
        return not self.gaps or bool(self.said)

    def counts(self):
        """Whether there was an interruption, or a prediction of one."""
        return bool(self.gaps or self.said)

    def fits(self):
        """The clients see only the address, which is back before the other members of its group: for them, half the predicted time is right, too."""
        if not self.said:
            return not self.gaps
        least = min(one["least_ms"] or 0 for one in self.said) / 1000
        most = max(one["most_ms"] or one["limit_ms"] or 0 for one in self.said) / 1000
        return any(one["lasts"] for one in self.said) or least / 2 - self.exact <= self.seconds <= most + self.exact

    def __str__(self):
        said = ", ".join(f"{one['service']} {(one['likely_ms'] or 0) / 1000:.1f} s ({(one['least_ms'] or 0) / 1000:.1f} to "
                         f"{(one['most_ms'] or one['limit_ms'] or 0) / 1000:.1f})" for one in self.said) or "none"
        return f"{self.what}: said {said}, measured {self.seconds:.1f} s (to {self.exact:.1f} s){'' if self.fits() else '  <-- outside'}"


def measure(lab, actor, *words):
    """Runs a command while clients send requests. Returns a row for each service."""
    lab.wait("stable")
    preview = json.loads(actor.do(*words, "--preview", "--format=json"))
    with lab.clients(*(f"{name}={place}" for name, place in SERVICES.items())) as seen:
        # A command that can destroy data is confirmed by the name of its subject.
        said = actor.do(*words, f"--yes={words[1]}" if words[0] == "fence" else "--yes").splitlines()[-1]
        lab.wait("stable")
    rows = [Measured(words, service, preview, seen[service]) for service in SERVICES]
    print(*rows, f"    {said}", sep="\n", flush=True)
    return rows


def check(rows):
    """Each interruption must be predicted, and nine of ten with the right length."""
    rows = [row for row in rows if row.counts()]
    silent = [str(row) for row in rows if not row.foretold()]
    outside = [str(row) for row in rows if not row.fits()]
    assert not silent, "clients failed, and no interruption was foretold:\n" + "\n".join(silent)
    assert rows and len(outside) <= len(rows) // 10, f"{len(outside)} of {len(rows)} are outside of what was foretold:\n" + "\n".join(outside)


@test
def an_interruption_is_as_long_as_foretold(lab):
    """The interruption that users notice: their address moves."""
    here = lab.running("web-ip")[0][0]
    with restored(lab, f"crm_attribute --node={here} --name=standby --delete"):
        check(measure(lab, Actor(lab), "standby", here)[:1])


def acts(lab):
    """Yields one command after the other, each for the node that runs the service by then."""
    def here():
        return lab.running("web-ip")[0][0]

    def leader():
        return next(name for name, role in lab.running("database") if role in ("Promoted", "Master"))

    for where in (here, leader):
        node = where()
        yield from (("standby", node), ("unstandby", node))
    yield from (("restart", "web"), ("move", "web", "--keep"), ("clear", "web"), ("stop", "mail"), ("start", "mail"))
    yield "move", "database-clone", next(node for node, _ in lab.running("database") if node != leader())
    node = here()
    yield from (("evacuate", node), ("restore", node))
    yield "fence", here()
    yield "fence", leader()


@by_hand
def all_interruptions_are_as_long_as_foretold(lab):
    actor, rows = Actor(lab), []
    with leader_address(lab):
        for turn in range(2):
            for words in acts(lab):
                rows += measure(lab, actor, *words)
                if words[0] == "fence":
                    lab.wait("settled")
    check(rows)
