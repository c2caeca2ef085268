#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Recorded clusters that are followed over TLS: what `holter serve` costs with 20 followers, and a wall of 1,000 clusters of 3 to 16 nodes.
The recorders are made up: each writes a mark a minute, and some of them a change.

HOLTER_BUILDDIR names the build folder, HOLTER_BENCH_SECONDS how long is measured, HOLTER_BENCH_CLUSTERS another number of clusters."""

import os
import re
import select
import shutil
import socket
import ssl
import struct
import subprocess
import sys
import tempfile
import time
import zlib

sys.dont_write_bytecode = True
import measure  # noqa: E402
from measure import HOLTER, limit, row, share  # noqa: E402

SECONDS = int(os.environ.get("HOLTER_BENCH_SECONDS", "60"))
CLUSTERS = int(os.environ.get("HOLTER_BENCH_CLUSTERS", "1000"))
OWN_NETWORK = os.environ.get("HOLTER_BENCH_NETWORK") == "own"
FOLLOWERS = 20
# As many as one service has room for.
EACH = 100
BEGIN, SOURCE, DOCUMENT, MARK = 1, 2, 3, 4


class Recording:
    """One that this script writes, with nothing packed."""

    def __init__(self, folder, texts):
        os.makedirs(folder)
        self.file = open(f"{folder}/00000001-20261220T083517Z.rec", "wb", buffering=0)  # pylint: disable=consider-using-with
        self.number = 0
        out = b"holter-recording 1\n" + self.record(BEGIN, 0, b"program bench\nhost node1\n")
        for source, (form, text) in enumerate(texts, 1):
            out += self.record(SOURCE, source, form.encode()) + self.record(DOCUMENT, source, text)
        self.file.write(out)

    def record(self, kind, source, text):
        self.number += 1
        now = int(time.time() * 1000)
        body = struct.pack("<BBHIIIIIqq", kind, 0, source, self.number, 0, len(text), len(text), zlib.crc32(text), now, now)
        return b"hRec" + struct.pack("<I", zlib.crc32(body)) + body + text

    def write(self, kind, source=0, text=b""):
        self.file.write(self.record(kind, source, text))


def make_certificate(folder):
    """Of this host, for all services."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=localhost",
                    "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", f"{folder}/key.pem", "-out", f"{folder}/cert.pem"],
                   capture_output=True, check=True)


def serve(folder, certificates):
    service = subprocess.Popen([HOLTER, "serve", "--listen=127.0.0.1:0", f"--recordings={folder}", "--pacemaker=off", "--corosync=off", "--haproxy=off",
                                f"--tls-cert={certificates}/cert.pem", f"--tls-key={certificates}/key.pem"],
                               stdout=subprocess.PIPE, text=True, env=measure.environment(folder))
    return service, int(re.search(r":(\d+)/", service.stdout.readline())[1])


def end(services):
    for service in services:
        service.terminate()
        service.wait()
        service.stdout.close()


def follow_one(folder, texts):
    """Clients that only read what they are sent, while the cluster changes each ten seconds."""
    recording = Recording(f"{folder}/one/local", texts)
    service, port = serve(f"{folder}/one", folder)
    trust = ssl.create_default_context(cafile=f"{folder}/cert.pem")
    try:
        clients = [trust.wrap_socket(socket.create_connection(("127.0.0.1", port)), server_hostname="127.0.0.1") for _ in range(FOLLOWERS)]
        for client in clients:
            client.sendall(b"GET /recording/local HTTP/1.1\r\nHost: localhost\r\n\r\n")
        time.sleep(2)
        cpu = measure.cpu_ms(service.pid)
        until = time.monotonic() + SECONDS
        due = time.monotonic()
        while (now := time.monotonic()) < until:
            if now >= due:
                recording.write(DOCUMENT, 1, texts[0][1].replace(b"online", b"online", 1))
                due += 10
            for client in select.select(clients, [], [], min(due, until) - now)[0]:
                if not client.recv(1 << 20):
                    raise ConnectionError("the service closed a connection")
        cpu = (measure.cpu_ms(service.pid) - cpu) / SECONDS / 10
    finally:
        end([service])
    limit(f"holter serve with {FOLLOWERS} followers of a cluster that changes each 10 s", cpu, 1, "% of a core")


def use_own_network():
    """Begins anew in a network where nobody else sends anything; only root can."""
    if os.geteuid() == 0 and not OWN_NETWORK and shutil.which("unshare") and shutil.which("ip"):
        os.execvp("unshare", ["unshare", "--net", "sh", "-c", 'ip link set lo up && HOLTER_BENCH_NETWORK=own exec "$@"', "sh",
                              sys.executable, os.path.realpath(__file__), *sys.argv[1:]])


def received():
    """Bytes on this machine's own network."""
    with open("/proc/net/dev", encoding="ascii") as file:
        return int(re.search(r"lo:\s*(\d+)", file.read())[1])


def wait_until_read(wall, seconds):
    end_at = time.monotonic() + seconds
    while time.monotonic() < end_at:
        cpu, network = measure.cpu_ms(wall.child.pid), received()
        wall.drain(3)
        if measure.cpu_ms(wall.child.pid) - cpu < 600 and (received() - network < 300000 or not OWN_NETWORK) and wall.shows(r"\d"):
            return
    raise AssertionError(f"the wall does not come to rest\n{wall.text()}")


def follow_all(folder, sizes):
    recordings, services, config = [], [], f'follow-ca-file = "{folder}/cert.pem"\n'
    for number in range(CLUSTERS):
        name = f"cluster{number:04}"
        recordings.append(Recording(f"{folder}/all/{number // EACH}/{name}", sizes[number % len(sizes)]))
    try:
        for group in range((CLUSTERS + EACH - 1) // EACH):
            service, port = serve(f"{folder}/all/{group}", folder)
            services.append(service)
            for number in range(group * EACH, min(CLUSTERS, (group + 1) * EACH)):
                config += f'cluster "cluster{number:04}" {{ follow = "https://127.0.0.1:{port}/cluster{number:04}" }}\n'
        with open(f"{folder}/holter.conf", "w", encoding="ascii") as file:
            file.write(config)
        watch(folder, recordings, sizes)
    finally:
        end(services)


def go_on(wall, recordings, seconds):
    """Time passes: each recorder writes its mark in its turn."""
    begun = time.monotonic()
    marked = 0
    while (passed := time.monotonic() - begun) < seconds:
        while marked < passed * len(recordings) / 60:
            recordings[marked % len(recordings)].write(MARK)
            marked += 1
        wall.drain(0.05)


def watch(folder, recordings, sizes):
    wall = measure.Screen([HOLTER, "wall", f"--config={folder}/holter.conf", "--page-time=0"], folder, 120, 40)
    try:
        wait_until_read(wall, 120)
        # A mark restarts the time to the next heartbeat, so the traffic is steady only after each cluster's first one.
        go_on(wall, recordings, 60)
        cpu, network = measure.cpu_ms(wall.child.pid), received()
        go_on(wall, recordings, SECONDS)
        cpu = (measure.cpu_ms(wall.child.pid) - cpu) / SECONDS / 10
        network = (received() - network) / SECONDS / 1000
        memory = measure.memory_mib(wall.child.pid, "VmRSS")
        keys = []
        for key in "ljlj" * 10:
            wall.drain(0.2)
            pressed = time.perf_counter()
            wall.keys(key)
            keys.append((wall.burst(2, 0.02) or pressed + 2) - pressed)
        seen = []
        for number in range(0, len(recordings), max(1, len(recordings) // 10)):
            status = sizes[number % len(sizes)][0][1]
            recordings[number].write(DOCUMENT, 1, status.replace(b'online="true"', b'online="false"', 1))
            begun = time.perf_counter()
            wall.see(f"cluster{number:04}", 20)
            seen.append(time.perf_counter() - begun)
            recordings[number].write(DOCUMENT, 1, status)
            go_on(wall, recordings, 2)
    finally:
        text = wall.text()
        wall.close()
    what = f"a wall that follows {len(recordings)} clusters of 3 to 16 nodes"
    limit(what, cpu, 10, "% of a core")
    limit(f"{what}, memory", memory, 200, "MiB")
    if OWN_NETWORK:
        limit(f"{what}, network", network, 50, "kB/s")
    else:
        measure.skip(f"{what}, network", "only root has a network of its own")
    limit("from key to screen on this wall, 95 of 100", share(keys, 95) * 1000, 5, "ms")
    limit("from a change in a recording to this wall, 90 of 100", share(seen, 90) * 1000, 1000, "ms")
    if os.environ.get("HOLTER_BENCH_SHOW"):
        print(text)


def main():
    if shutil.which("openssl") is None:
        measure.skip("clusters that are followed", "there is no openssl")
        return
    use_own_network()
    with tempfile.TemporaryDirectory() as folder:
        make_certificate(folder)
        sizes = []
        for nodes in range(3, 17):
            texts = []
            for kind, form in (("status", "status pacemaker"), ("cib", "cib cib")):
                measure.write_document(f"{folder}/document", kind, f"{nodes}x{20 if nodes < 10 else 40}")
                with open(f"{folder}/document", "rb") as file:
                    texts.append((form, file.read()))
            sizes.append(texts)
        if sys.argv[1:] == ["--followers"]:
            follow_one(folder, sizes[0])
            sys.exit(1 if measure.failed else 0)
        row("documents of such a cluster", "", " and ".join(f"{len(text) // 1000} kB" for _, text in sizes[len(sizes) // 2]))
        # Both mostly wait, so they share their minute, each in a network of its own.
        with subprocess.Popen([sys.executable, os.path.realpath(__file__), "--followers"], env=dict(os.environ, HOLTER_BENCH_NETWORK="")) as other:
            follow_all(folder, sizes)
    sys.exit(1 if measure.failed or other.returncode != 0 else 0)


if __name__ == "__main__":
    main()
