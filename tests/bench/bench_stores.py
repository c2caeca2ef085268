#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What asking Galera, PostgreSQL, RabbitMQ and Redis costs a node: the CPU time of the reader's workers, plus what the servers use
beyond their idle level, which is measured before and after. Needs root, and runs in namespaces of its own."""

import glob
import os
import shutil
import subprocess
import sys
import time

sys.dont_write_bytecode = True
import measure  # noqa: E402

WHAT = "asking Galera, PostgreSQL, RabbitMQ and Redis: reader and servers"
MOST_PERCENT = 0.5
SETTLE_S, IDLE_S, ASKED_S = 10, 60, 60  # whole minutes, so that each has the servers' periodic work
APART = ["unshare", "--net", "--mount", "--pid", "--ipc", "--fork", "--kill-child", "--mount-proc"]
GALERA = "/usr/lib/galera/libgalera_smm.so"
RABBITMQ = "/usr/lib/rabbitmq/bin/rabbitmq-server"
POSTGRESQL = os.path.dirname(max(glob.glob("/usr/lib/postgresql/*/bin/initdb"), default=""))

SERVERS = {
    "mysql": f"""mariadb-install-db --no-defaults --datadir=$PWD --skip-test-db
                 exec mariadbd --no-defaults --datadir=$PWD --socket=$PWD/socket --binlog-format=ROW --wsrep-on --wsrep-provider={GALERA} \
                     --wsrep-cluster-address=gcomm:// --wsrep-node-address=127.0.0.1 --wsrep-provider-options=gcache.size=8M""",
    "postgres": f"{POSTGRESQL}/initdb -N --auth-local=peer $PWD; exec {POSTGRESQL}/postgres -D $PWD -k $PWD",
    "rabbitmq": f"RABBITMQ_NODENAME=rabbit@localhost RABBITMQ_MNESIA_BASE=$PWD RABBITMQ_LOG_BASE=$PWD exec {RABBITMQ}",
    "redis": "exec redis-server",
}


def start(user):
    home = f"/mnt/{user}"
    os.mkdir(home)
    shutil.chown(home, user)
    return subprocess.Popen(["sh", "-ec", SERVERS[user]], user=user, group=user, cwd=home, env={"PATH": os.environ["PATH"], "HOME": home},
                            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).pid


def cpu_s(pid):
    """Ticks are too coarse, so this uses clock_getcpuclockid(3) for all but the children that have exited."""
    try:
        return time.clock_gettime(~pid << 3 | 2) + measure.own_cpu_ms(pid)[1] / 1000
    except OSError:
        return 0


def percents(groups, seconds):
    def used():
        return {name: sum(cpu_s(one) for pid in pids for one in measure.family(pid)) for name, pids in groups.items()}

    before = used()
    time.sleep(seconds)
    return {name: (after - before[name]) * 100 / seconds for name, after in used().items()}


def ask():
    """Returns a reader that has checked all servers."""
    reader = subprocess.Popen([f"{measure.BUILD}/holter-service-ask", "network", "database-login"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    deadline = time.monotonic() + 120
    document = b""
    while document.count(b"\tchecked\t") < len(SERVERS) or b"\t5672\tchecked" not in document:
        assert time.monotonic() < deadline, document.decode()
        document = reader.stdout.read(int(reader.stdout.readline())) or document
    return reader


def bench():
    subprocess.run(["sh", "-ec", "ip link set lo up; for d in /mnt /run /dev/shm; do mount -t tmpfs none $d; done"], check=True)
    servers = {user: [start(user)] for user in SERVERS}
    ask().communicate()
    time.sleep(SETTLE_S)
    before = percents(servers, IDLE_S)
    reader = ask()
    asked = percents({**servers, "workers": measure.family(reader.pid)[1:]}, ASKED_S)
    reader.communicate()
    after = percents(servers, IDLE_S)
    added = {name: max(0, used - (before.get(name, 0) + after.get(name, 0)) / 2) for name, used in asked.items()}
    measure.limit(WHAT, sum(added.values()), MOST_PERCENT, "% of a core", f" ({', '.join(f'{name} {used:.2f}' for name, used in added.items())})")


def main():
    if os.getpid() == 1 and sys.argv[1:] == ["--inside"]:
        bench()
    elif subprocess.run([*APART, "true"], stderr=subprocess.DEVNULL, check=False).returncode != 0:
        measure.skip(WHAT, "needs root and namespaces")
    elif not (POSTGRESQL and os.path.exists(GALERA) and all(map(shutil.which, ("mariadbd", "redis-server", RABBITMQ)))):
        measure.skip(WHAT, "needs the servers: scripts/ensure-packages campaign")
    else:
        os.execvp(APART[0], [*APART, sys.executable, __file__, "--inside"])
    sys.exit(bool(measure.failed))


if __name__ == "__main__":
    main()
