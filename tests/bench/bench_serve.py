#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A minute of 1,000 requests a second on /metrics of `holter serve`, of a cluster with 500 resources, while as many clients
as it has room for say nothing: all are answered, the memory stays, and the cluster is asked as often as without any.

HOLTER_BUILDDIR names the build folder, HOLTER_BENCH_SECONDS another time."""

import os
import re
import select
import socket
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import measure  # noqa: E402
from measure import HOLTER, bound, limit, row, share  # noqa: E402

SECONDS = int(os.environ.get("HOLTER_BENCH_SECONDS", "60"))
RATE = 1000
CLIENTS = 40
SILENT = 150
# As Prometheus asks.
REQUEST = b"GET /metrics HTTP/1.1\r\nHost: localhost\r\nAccept-Encoding: gzip\r\n\r\n"
# Pacemaker's own interval.
INTERVAL = 2


class Client:
    """A connection that is kept, with one request at a time."""

    buffer = bytearray(1 << 20)

    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.head = b""
        self.left = 0

    def ask(self):
        self.asked = time.perf_counter()
        self.head = b""
        self.left = -1
        self.socket.sendall(REQUEST)

    def read(self):
        """Whether the answer is there."""
        got = self.socket.recv_into(self.buffer)
        if got == 0:
            raise ConnectionError("the service closed a connection")
        if self.left >= 0:
            self.left -= got
            return self.left == 0
        self.head += bytes(self.buffer[:got])
        end = self.head.find(b"\r\n\r\n")
        if end < 0:
            return False
        if not self.head.startswith(b"HTTP/1.1 200 "):
            raise ConnectionError(self.head[:end].decode())
        length = int(re.search(rb"(?i)\r\ncontent-length: (\d+)", self.head)[1])
        self.left = length - (len(self.head) - end - 4)
        return self.left == 0


def ask_all(port, seconds):
    """Asks at the rate, or as quickly as it goes, and returns how long each answer took."""
    idle = [Client(port) for _ in range(CLIENTS)]
    busy = {}
    took = []
    begun = time.perf_counter()
    asked = 0
    while (now := time.perf_counter()) < begun + seconds or busy:
        while idle and now < begun + seconds and asked < (now - begun) * RATE:
            client = idle.pop(0)  # each in turn: one that says nothing for long is given up
            client.ask()
            busy[client.socket] = client
            asked += 1
        for ready in select.select(list(busy), [], [], 0.0005)[0]:
            if busy[ready].read():
                client = busy.pop(ready)
                took.append((time.perf_counter() - client.asked) * 1000)
                idle.append(client)
    return took


def main():
    with tempfile.TemporaryDirectory() as folder:
        readings = f"{folder}/readings"
        measure.write_document(f"{folder}/status.xml", "status", "16x500")
        source = f"--pacemaker=exec:sh -c 'echo >>{readings}; cat {folder}/status.xml'"
        service = subprocess.Popen([HOLTER, "serve", "--listen=127.0.0.1:0", source, "--corosync=off", "--haproxy=off"],
                                   stdout=subprocess.PIPE, text=True, env=measure.environment(folder))
        try:
            port = int(re.search(r":(\d+)/", service.stdout.readline())[1])
            time.sleep(INTERVAL)
            silent = [socket.create_connection(("127.0.0.1", port)) for _ in range(SILENT)]
            ask_all(port, SECONDS / 10)
            before = measure.memory_mib(service.pid, "VmRSS")
            first = os.path.getsize(readings)
            cpu = measure.cpu_ms(service.pid)
            took = ask_all(port, SECONDS)
            cpu = (measure.cpu_ms(service.pid) - cpu) / SECONDS / 10
            asked = os.path.getsize(readings) - first
            after = measure.memory_mib(service.pid, "VmRSS")
            del silent
        finally:
            service.terminate()
            service.wait()
            service.stdout.close()
    rate = len(took) / SECONDS
    row(f"/metrics of 500 resources, {SECONDS} s", f"{RATE} requests a second", f"{rate:.0f}, {cpu:.0f} % of a core",
        f"{rate / RATE:.2f}", rate >= RATE * 0.99)
    limit("an answer, 99 of 100", share(took, 99), 50, "ms")
    bound("additional memory for this", max(0, after - before), 2, "MiB")
    bound("readings of the cluster during this", asked, SECONDS / INTERVAL + 1, "")
    sys.exit(1 if measure.failed else 0)


if __name__ == "__main__":
    main()
