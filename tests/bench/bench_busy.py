#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What a node's clients and processes cost: the same node with HAProxy and Redis, first empty and then busy, read over ssh with the sent reader.
Needs root, and runs in namespaces of its own."""

import os
import pathlib
import re
import resource
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import measure  # noqa: E402

SOCKETS, PROCESSES = 100000, 2000
PROXIED = 4000  # connections through HAProxy to Redis, with four sockets each
FILES_MAX = 20000
SETTLE_S, MEASURED_S = 60, 90
WHAT = f"a node with {SOCKETS:,} sockets and {PROCESSES:,} processes"
APART = ["unshare", "--net", "--mount", "--pid", "--uts", "--fork", "--kill-child", "--mount-proc"]
SOURCES = ["--pacemaker=off", "--corosync=off"]
SKIPPED = "not checked: too many (descriptors|connections)"  # by design: see "Busy nodes" in doc/performance.md

HAPROXY = """global
 stats socket /run/admin.sock level admin
 maxconn 5000
listen cache
 bind :7000
 server one 127.0.0.1:6379 check inter 10s
"""

HOST = """ip link set lo up; hostname localhost
for d in /run /etc/ssh /etc/haproxy /etc/keepalived /usr/libexec/holter "$0/installed"; do [ ! -d "$d" ] || mount -t tmpfs -o mode=755 none "$d"; done
mkdir /run/sshd; cd /etc/ssh
sed '/^root:/s,[^:]*$,/bin/sh,' /etc/passwd >passwd; mount --bind passwd /etc/passwd
ssh-keygen -q -t ed25519 -N '' -f key
echo "localhost $(cat key.pub)" >ssh_known_hosts
printf 'IdentityFile /etc/ssh/key\nUserKnownHostsFile none\n' >ssh_config
printf 'HostKey /etc/ssh/key\nAuthorizedKeysFile /etc/ssh/key.pub\n' >sshd_config
"""


def start(*argv, **options):
    return subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, **options)


def start_server(port, *argv):
    server = start(*argv, cwd="/run")
    while not subprocess.check_output(["ss", "-Hltn", f"sport = {port}"]):
        assert server.poll() is None, argv
        time.sleep(0.05)
    return server


def hold(connect, count):
    """Starts a server that keeps what `connect` returns for its listener."""
    ready, done = os.pipe()
    if os.fork() == 0:
        listener = socket.create_server(("127.0.0.1", 0))
        held = [connect(listener) for _ in range(count)]
        os.write(done, b"%d" % len(held))
        signal.pause()
    os.close(done)
    assert int(os.read(ready, 16)) == count
    os.close(ready)


def connect_proxied(_):
    client = socket.create_connection(("127.0.0.1", 7000))
    client.sendall(b"PING\r\n")
    assert client.recv(16) == b"+PONG\r\n"
    return client


def fill():
    """The processes come first, so that a search for the servers has to pass them."""
    for _ in range(PROCESSES):
        start("sleep", "infinity")
    hold(connect_proxied, PROXIED)
    for _ in range(6):
        hold(lambda listener: (socket.create_connection(listener.getsockname()), listener.accept()), (SOCKETS - 4 * PROXIED) // 12)


def environment():
    home = tempfile.mkdtemp(dir="/run")
    return {"PATH": os.environ["PATH"], "HOME": home, "XDG_RUNTIME_DIR": home, "XDG_STATE_HOME": home}


def first_check_ms(*options):
    def once():
        begun = time.monotonic()
        line = subprocess.run([measure.HOLTER, "check", *SOURCES, *options], env=environment(), stdout=subprocess.PIPE, text=True, check=False).stdout
        assert line.startswith("CLUSTER OK") and "not checked" not in re.sub(SKIPPED, "", line), line
        return (time.monotonic() - begun) * 1000

    return statistics.median(once() for _ in range(9))


def bench():
    resource.setrlimit(resource.RLIMIT_NOFILE, (FILES_MAX, FILES_MAX))
    subprocess.run(["sh", "-ec", HOST, measure.BUILD], check=True)
    pathlib.Path("/etc/haproxy/haproxy.cfg").write_text(HAPROXY, encoding="ascii")
    start_server(6379, "redis-server", "--save", "")
    start_server(7000, "/usr/sbin/haproxy", "-db", "-f", "/etc/haproxy/haproxy.cfg")
    sshd = start_server(22, "/usr/sbin/sshd", "-D")
    routes = {"over ssh": ["--host=localhost"], "on the node": []}
    empty = {route: first_check_ms(*options) for route, options in routes.items()}
    fill()
    for route, options in routes.items():
        busy = first_check_ms(*options)
        measure.row(f"{WHAT}: a first check {route}", f"empty node {empty[route]:.0f} ms", f"{busy:.0f} ms", f"{busy / empty[route]:.2f}",
                    busy <= 2 * empty[route])

    holter = start(measure.HOLTER, "serve", *SOURCES, "--host=localhost", env=environment())
    time.sleep(SETTLE_S)
    before = measure.cpu_ms(sshd.pid)
    time.sleep(MEASURED_S)
    assert holter.poll() is None and len(measure.family(sshd.pid)) > 1
    measure.limit(f"{WHAT}: reader and sshd", (measure.cpu_ms(sshd.pid) - before) / MEASURED_S / 10, 1, "% of a core")


def main():
    if os.getppid() == 1 and sys.argv[1:] == ["--inside"]:
        bench()
    elif subprocess.run([*APART, "true"], stderr=subprocess.DEVNULL, check=False).returncode != 0:
        measure.skip(WHAT, "needs root and namespaces")
    elif not all(map(shutil.which, ("redis-server", "/usr/sbin/haproxy", "/usr/sbin/sshd"))):
        measure.skip(WHAT, "needs the servers: scripts/ensure-packages lab campaign")
    else:
        # bash reaps the orphans, for which each check would otherwise wait a second.
        os.execvp(APART[0], [*APART, "bash", "-c", '"$@"; exit', "init", sys.executable, __file__, "--inside"])
    sys.exit(bool(measure.failed))


if __name__ == "__main__":
    main()
