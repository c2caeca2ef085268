# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Steps that leave a database running, but keep it from working.

import shlex
from typing import Callable

from inject import background, run, until

BULK_BYTES = 40_000_000  # a batch job's write, which a stalled replica then lacks


def session(place: str, client: str, statements: str, manual: str) -> Callable:
    """A client sends these statements, and then stays connected and idle."""
    script = f"(echo {shlex.quote(statements)}; sleep infinity) | {client}"
    return background(place, "forgotten-session", f"sh -c {shlex.quote(script)}", manual)


def leak_connections(place: str, protocol: str, manual: str) -> list[Callable]:
    """`place` is one node."""
    return [background(place, "leak", f"--property=RuntimeDirectory=leak python3 /srv/nuisance.py leak {protocol} {place} /run/leak/refused", manual),
            until(place, "test -e /run/leak/refused", 40)]


def volume(directory: str, owner: str) -> str:
    """A script that mounts a file system that is small enough to fill."""
    return f"mkdir -p {directory}; mount -t tmpfs -o size=64m,mode=755 volume {directory}; chown {owner} {directory}\n"


def fill(place: str, directory: str) -> Callable:
    return run(place, f"mountpoint {directory}; cat /dev/zero >{directory}/core || true", f"rm {directory}/core", f"free-space {directory}")
