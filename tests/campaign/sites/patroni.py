# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Patroni, etcd, HAProxy and keepalived on each of three hosts, without PgBouncer. There is a listener for each role. Replication is
# asynchronous, so replicas_sync never has a server.

import contextlib
import glob
import http.client
import json
import os

import clients
from inject import edit_haproxy, firewall, power_off, reboot, run, runtime, suspend, systemctl, until, until_healthy, with_holter
from nodes import NODES, OBSERVER, LabError, wait_for
from reasons import CONNECTIONS, FILTERED, GONE, HOST_DEAD, LAGGING, READ_ONLY, STOPPED, SUSPENDED
from scenes import VIP, address_of
from sites import after_change, fault, harmless, planned, routine, while_cut_off
from sites._balancers import DEBIAN_GLOBAL, BalancedSite, describe, keepalived_files
from sites._stores import BULK_BYTES, leak_connections, session

LISTENERS = {"master": "/primary", "replicas": "/replica?lag=100MB", "replicas_sync": "/sync", "replicas_async": "/async?lag=100MB"}
DATA = "/var/lib/postgresql/data"
PSQL = "psql -U postgres -At"


def members(role):
    """Node: Patroni's status, of those that have this role."""
    found = {}
    for node in NODES:
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException), \
                contextlib.closing(http.client.HTTPConnection(address_of(node), 8008, timeout=2, source_address=(OBSERVER, 0))) as connection:
            connection.request("GET", f"/{role}")
            if (response := connection.getresponse()).status == 200:
                found[node] = json.load(response)
    return found


class Patroni(BalancedSite):
    name = "patroni"
    template = "autobase (formerly postgresql_cluster), with HAProxy load balancing"
    programs = ("/usr/lib/postgresql/*/bin/initdb", "/usr/bin/patroni", "/usr/bin/etcd", "/usr/lib/python3/dist-packages/etcd", "/usr/sbin/keepalived",
                "/usr/sbin/iptables", "/usr/bin/dbus-daemon")
    names = {node: f"pg{node[-1]}" for node in NODES}
    services = (clients.Service("master", VIP, 5000, clients.Ledger(clients.postgresql_write, f"{PSQL} -c 'select n from written'"), interval=0.4, timeout=3),
                clients.Service("replicas", VIP, 5001, clients.postgresql_query, ("replicas_async",), interval=0.4, timeout=3))
    words = {"primary": "node1", "replica": "node2", "replicas": "node2 node3"}
    recovery_s = 15  # Patroni acts every 10s

    def units(self, node):
        return ("etcd", "patroni", "haproxy", "keepalived")

    def haproxy(self, node):
        timeouts = {"queue": "5s", "connect": "5s", "client": "60m", "server": "60m", "check": "15s"}
        text = f"{DEBIAN_GLOBAL}defaults\n  mode tcp\n  log global\n  retries 2\n" + "".join(f"  timeout {each} {time}\n" for each, time in timeouts.items())
        text += f"listen stats\n  mode http\n  bind {address_of(node)}:7000\n  stats enable\n  stats uri /\n"
        for port, (name, path) in enumerate(LISTENERS.items(), 5000):
            text += (f"listen {name}\n  bind {VIP}:{port}\n  option tcplog\n  option httpchk OPTIONS {path}\n  http-check expect status 200\n"
                     f"  default-server inter 3s fastinter 1s fall 3 rise {4 if name == 'master' else 2} on-marked-down shutdown-sessions\n"
                     f"  balance roundrobin\n{self.server_lines(5432, 'check port 8008')}")
        return text

    def patroni(self, node):
        def endpoint(port):
            return dict.fromkeys(("listen", "connect_address"), f"{address_of(node)}:{port}")

        parameters = {"shared_buffers": "16MB", "unix_socket_directories": "/run/postgresql"}
        return json.dumps({
            "scope": "postgres-cluster", "name": self.name_of(node), "restapi": endpoint(8008), "watchdog": {"mode": "off"},
            "etcd3": {"hosts": [f"{address_of(each)}:2379" for each in NODES]},
            "bootstrap": {"initdb": ["data-checksums", {"wal-segsize": "1"}],
                          "dcs": {"ttl": 30, "loop_wait": 10, "retry_timeout": 10, "postgresql": {"use_pg_rewind": True, "parameters": parameters}}},
            "postgresql": {**endpoint(5432), "data_dir": DATA, "bin_dir": os.path.dirname(max(glob.glob(self.programs[0]))), "use_unix_socket": True,
                           "basebackup": {"checkpoint": "fast"},
                           "authentication": {"superuser": {"username": "postgres"}, "replication": {"username": "replicator", "password": "lab"}},
                           "pg_hba": [rule % each for each in ("all", "replication") for rule in ("local %s all trust", "host %s all 10.77.0.0/24 trust")]}},
            indent=2)

    def etcd(self, node):
        settings = {**dict.fromkeys(("LISTEN_CLIENT_URLS", "ADVERTISE_CLIENT_URLS"), f"http://{address_of(node)}:2379"),
                    **dict.fromkeys(("LISTEN_PEER_URLS", "INITIAL_ADVERTISE_PEER_URLS"), f"http://{address_of(node)}:2380"),
                    "INITIAL_CLUSTER": ",".join(f"{name}=http://{address_of(each)}:2380" for each, name in self.names.items()),
                    "ELECTION_TIMEOUT": 5000, "HEARTBEAT_INTERVAL": 1000}
        return "".join(f"ETCD_{name}={value}\n" for name, value in settings.items())

    def files(self, node):
        return {"/srv/boot": self.boot_script(node) + "install -d -o postgres /run/postgresql\nrm -rf /etc/postgresql/*\n",
                "/etc/haproxy/haproxy.cfg": self.haproxy(node), "/etc/patroni/config.yml": self.patroni(node), "/etc/default/etcd": self.etcd(node),
                **keepalived_files("VI_1", "kill -0 $(cat /run/haproxy.pid)", ["weight 2"], ["priority 100", "advert_int 2"])}

    def setup(self, lab):
        if not wait_for(lambda: members("primary"), self.start_s, 1):
            raise LabError(f"Patroni has no primary: {lab.run('node1', 'journalctl --lines=10 --unit=patroni')}")
        lab.run(*members("primary"), f"{PSQL} -c 'create role app login; create table written (n int); grant all on written to app'")

    def current_words(self, lab):
        wait_for(lambda: not self.defects(lab), 20)
        primary, = members("primary")
        replicas = sorted(set(NODES) - {primary}, key=lambda node: (node in lab.holders(VIP), node))
        return {"primary": primary, "replica": replicas[0], "replicas": " ".join(replicas)}

    def may_be_down(self, row):
        return row["pxname"] == "replicas_sync" if row["svname"] == "BACKEND" else row["check_code"] == "503"

    def defects(self, lab):
        primaries = members("primary")
        if len(primaries) != 1:
            return [f"{len(primaries)} primaries"]
        (primary, status), = primaries.items()
        streaming = {self.canonical(each["application_name"]) for each in status.get("replication", ()) if each["state"] == "streaming"}
        return [f"{node} does not replicate" for node in sorted(set(NODES) - {primary} - (streaming & set(members("replica"))))]


def patronictl(command, undo=None, manual=""):
    script = "patronictl -c /etc/patroni/config.yml %s postgres-cluster"
    return run("{primary}", script % command, undo and script % undo, manual)


def signal_postgres(place, signal):
    return run(place, f"kill -{signal} $(head -n 1 {DATA}/postmaster.pid)")


def configure(place, line):
    path, reload = f"{DATA}/postgresql.auto.conf", f"kill -HUP $(head -n 1 {DATA}/postmaster.pid)"
    return run(place, f"echo {line} >>{path}; {reload}", f"sed -i /{line.split('=')[0]}/d {path}; {reload}", f"fix-file|{REPAIR} {path}")


def member(node):
    return " ".join(f"{name}@{node}" for name in ("patroni", *LISTENERS)) + f" {node}"


SCENE = Patroni()
REPAIR = "repair-database patroni master replicas"
REPLICA_STOPPED = fault("replica-stopped", member("{replica}"), f"patroni.*({STOPPED})", [systemctl("{replica}", "stop patroni")], reacts_s=5)
CHECK_BLOCKED = fault("check-blocked", member("{primary}") + " backend:master", FILTERED + "|refus.*8008|8008.*refus",
                      [firewall("{primary}", f"INPUT -p tcp --dport 8008 ! -s {OBSERVER} -j REJECT --reject-with tcp-reset")], reacts_s=5)
HAPROXY_HUNG = fault("haproxy-hung", "haproxy@{front} =vip-without-proxy", SUSPENDED, [suspend("{front}", "haproxy")])
# As in Patroni's own haproxy.cfg, no check asks for replicas. The primary serves the readers, too.
ONE_LISTENER = (edit_haproxy("{balancers}", f"/^listen replicas/,$d; s/^listen master/&\\n  bind {VIP}:5001/"), until_healthy())
WRITER = member("{primary}") + " backend:master"
FIXED_PRIMARY = (edit_haproxy("{balancers}", "s,OPTIONS /primary,OPTIONS /health,; /^listen master/,/^listen replicas$/s/port 8008/& backup/; "
                              "/server {primary_name} /s/ backup//"), until_healthy())
REPLAYER = f"""$({PSQL} -c "select pid from pg_stat_activity where backend_type = 'startup'")"""
SHORT_LOCK = harmless("short-lock", [run("{primary}", f"{PSQL} -c 'begin; lock table written; select pg_sleep(2); commit'")])
BACKUP = harmless("backup", [run("{primary}", "pg_basebackup -U postgres --checkpoint=fast --max-rate=2M --no-sync -D /tmp/backup; rm -r /tmp/backup")])
# Writes to an unlogged table leave the standbys nothing to replay.
IDLE_STANDBY = harmless("idle-standby", [run("{primary}", f"{PSQL} -c 'alter table written set unlogged'; sleep 35; "
                                                          f"{PSQL} -c 'alter table written set logged'")])
CASES = [
    routine([systemctl("{balancers}", "reload haproxy")], [patronictl("switchover --force --master {primary_name} --candidate {replica_name}")],
            [patronictl("restart --force --role replica")], [reboot("{replica}")], SHORT_LOCK.steps, BACKUP.steps, IDLE_STANDBY.steps),
    SHORT_LOCK, BACKUP, IDLE_STANDBY,
    planned("replica-stopped", [systemctl("{replica}", "stop patroni")], reacts_s=5),
    planned("writes-closed", [with_holter("do server-maint master/{primary_name} --yes=master/{primary_name}",
                                          runtime("{balancers}", "set server master/{primary_name} state maint"))]),

    REPLICA_STOPPED,
    fault("replicas-cannot-start", "patroni backend:master {replicas}", "start failed|(cannot|failed to) start|pg_absent|postgres.* (stopped|not running)",
          [configure("{replicas}", "shared_preload_libraries=pg_absent"), signal_postgres("{replicas}", "INT")],
          breaks="patroni@{replicas}", prepare=ONE_LISTENER, reacts_s=10, grave=True),
    fault("etcd-quorum", "etcd", f"etcd.*({STOPPED}|quorum)",
          [systemctl("{replicas}", "stop etcd"), until("{primary}", f"{PSQL} -c 'select pg_is_in_recovery()' | grep -qx t")], reacts_s=3),
    fault("paused-primary-dies", member("{primary}") + " backend:master", f"pause|postgres.*({GONE}|stopped)",
          [patronictl("pause --wait", "resume", REPAIR), signal_postgres("{primary}", "QUIT")], reacts_s=5),
    fault("read-only", WRITER, READ_ONLY, [configure("{primary}", "default_transaction_read_only=on")]),
    fault("connections-used-up", WRITER, CONNECTIONS, leak_connections("{primary}", "postgresql", REPAIR)),
    fault("sessions-blocked", WRITER, r"(?s)(?=.*lock).*idle in (a )?transaction", [session("{primary}", PSQL, "begin; lock table written;", REPAIR)],
          reacts_s=7),
    # The check allows a lag of 100MB. Patroni would undo pg_wal_replay_pause().
    fault("replica-lagging", member("{replica}"), LAGGING,
          [run("{replica}", f"kill -STOP {REPLAYER}", f"kill -CONT {REPLAYER}", REPAIR),
           run("{primary}", f"{PSQL} -c \"select pg_logical_emit_message(true, 'bulk', repeat('x', {BULK_BYTES}))\"")], reacts_s=7, latent=True),
    # A switchover behind a check that ignores the role.
    fault("writes-to-replica", WRITER, r"\b(replica|standby)\b",
          [patronictl("switchover --force --master {primary_name} --candidate {replica_name}",
                      "switchover --force --master {replica_name} --candidate {primary_name}", REPAIR),
           until("{primary}", f"{PSQL} -c 'select pg_is_in_recovery()' | grep -qx t"),
           until("{balancers}", f"echo show stat | socat unix-connect:{SCENE.socket} stdio | grep -q '^master,{{primary_name}},.*,UP,'")],
          prepare=FIXED_PRIMARY),
    after_change(CHECK_BLOCKED, describe("listen master")),
    while_cut_off(HAPROXY_HUNG, "{other}"),
    fault("primary-host-dead", "{primary}", HOST_DEAD, [power_off("{primary}")], reacts_s=10, grave=True),
]
