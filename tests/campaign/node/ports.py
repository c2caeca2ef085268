# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# usage: ports.py CONFIG   One process that responds with HTTP 200 on several sockets. CONFIG has a line ADDRESS PORT for each.

import contextlib
import select
import signal
import socket
import sys

ERRORS = {b"GET /broken": b"500 Internal Server Error", b"GET /missing/.env": b"404 Not Found"}  # for noise.py


def listen(address: str, port: str) -> socket.socket:
    if address == "::":
        return socket.create_server((address, int(port)), family=socket.AF_INET6, dualstack_ipv6=True)
    return socket.create_server((address, int(port)), family=socket.AF_INET6 if ":" in address else socket.AF_INET)


# The first process of a container ignores a signal that it does not handle.
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
with open(sys.argv[1]) as file:
    listeners = [listen(*line.split()) for line in file]
connections: list[socket.socket] = []
while True:
    for ready in select.select(listeners + connections, [], [])[0]:
        with contextlib.suppress(OSError):
            if ready in listeners:
                connections.append(ready.accept()[0])
                continue
            connections.remove(ready)
            with ready:
                status = ERRORS.get(ready.recv(4096).partition(b" HTTP")[0], b"200 OK")
                ready.sendall(b"HTTP/1.1 %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n" % status)
