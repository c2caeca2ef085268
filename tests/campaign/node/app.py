# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# usage: app.py CONFIG   An HTTP application. CONFIG has lines KEY=VALUE: port, and optionally address, journal (a file that each request
# appends to), warm_up_s (before it listens) and certificate (for TLS). /readyz fails while /run/unready exists, and /broken always.
# Until a restart or SIGHUP, SIGUSR1 makes it respond with 500 and SIGUSR2 makes it slow. Its health check notices neither.
# Nor does it notice that requests hang while /run/hang exists.

import os
import signal
import socketserver
import sys
import time

SLOW_S = 3
received = set()


def status_of(path):
    if path == b"/health":
        return 200
    if path == b"/readyz":
        return 500 if os.path.exists("/run/unready") else 200
    if path == b"/broken":
        return 500
    if path != b"/":
        return 404
    while os.path.exists("/run/hang"):
        time.sleep(0.5)
    if signal.SIGUSR2 in received:
        time.sleep(SLOW_S)
    try:
        if signal.SIGUSR1 in received:
            raise OSError("connection pool is corrupt")
        if "journal" in config:
            with open(config["journal"], "a") as journal:
                journal.write("x" * 4096)
    except OSError as error:
        print(f"ERROR {error}", file=sys.stderr, flush=True)
        return 500
    return 200


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        path = self.rfile.readline().split(b" ")[1]
        while self.rfile.readline().strip():
            pass
        self.wfile.write(b"HTTP/1.1 %d \r\nContent-Length: 0\r\nConnection: close\r\n\r\n" % status_of(path))


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 64

    def handle_error(self, request, client_address):
        pass  # clients that time out


for number in signal.SIGUSR1, signal.SIGUSR2:
    signal.signal(number, lambda number, _: received.add(number))
signal.signal(signal.SIGHUP, lambda *_: received.clear())
# The first process of a container ignores a signal that it does not handle.
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
try:
    with open(sys.argv[1]) as file:
        config = dict(line.strip().split("=") for line in file)
    if "warm_up_s" in config:
        print("INFO warming the cache", file=sys.stderr, flush=True)
        time.sleep(int(config["warm_up_s"]))
    server = Server((config.get("address", ""), int(config["port"])), Handler)
    if "certificate" in config:
        import ssl  # slow to load
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(config["certificate"])
        server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
except (OSError, ValueError) as error:
    sys.exit(f"ERROR cannot start with {sys.argv[1]}: {error}")
server.serve_forever()
