# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Redis with Sentinel on three hosts, behind two load balancers. The check passes only on the master, so two of three servers are always DOWN.
# Persistence is Redis's default, a snapshot now and then. The units have no Restart=, like Redis's own example unit and unlike Debian's.

import contextlib
import socket

import clients
from inject import edit_haproxy, firewall, kill, power_off, reboot, repairable, run, suspend, systemctl, until, until_healthy, with_holter
from nodes import OBSERVER, wait_for
from reasons import CRASHED, FILTERED, FULL, HOST_DEAD, LAGGING, NOT_REPLICATING, READ_ONLY, STOPPED, SUSPENDED
from scenes import VIP, address_of, unit
from sites import after_change, fault, harmless, planned, routine, while_cut_off
from sites._balancers import DEBIAN_GLOBAL, BalancedSite, describe, keepalived_files
from sites._stores import BULK_BYTES, fill, volume

DATA = ("node3", "node4", "node5")
DIRECTORY = "/var/lib/redis"
DIALOG = ((r"PING", "+PONG"), (r"info\ replication", "role:master"), ("QUIT", "+OK"))


def reporting(text, port=6379):
    """The nodes whose INFO has this text."""
    found = []
    for node in DATA:
        with contextlib.suppress(OSError), socket.create_connection((address_of(node), port), 1, (OBSERVER, 0)) as connection, \
                connection.makefile() as replies:
            connection.sendall(b"INFO\r\n")
            header = replies.readline()
            connection.shutdown(socket.SHUT_WR)
            if header.startswith("$") and text in replies.read():
                found.append(node)
    return found


class Redis(BalancedSite):
    name = "redis"
    template = "HAProxy's blog, 'HAProxy Advanced Redis Health Check', and the example in Sentinel's documentation"
    programs = ("/usr/bin/redis-sentinel", "/usr/sbin/keepalived", "/usr/bin/killall", "/usr/sbin/iptables", "/usr/bin/dbus-daemon")
    names = {"node1": "lb1", "node2": "lb2", "node3": "cache1", "node4": "cache2", "node5": "cache3"}
    nodes = tuple(names)
    balancers, vip_home = nodes[:2], "node1"
    services = (clients.Service("ft_redis", VIP, 6379, clients.Ledger(clients.redis_write, "redis-cli smembers written"), ("bk_redis",)),)
    words = {"data": " ".join(DATA), "primary": "node3", "replica": "node4", "replica_address": address_of("node4")}
    wrong = r"\d \* \w+|CONFIG REWRITE executed"  # lines of normal operation, which Redis's log marks with an asterisk
    lab_s, case_s = 30, 65

    def units(self, node):
        return ("redis-server", "redis-sentinel") if node in DATA else ("haproxy", "keepalived")

    def haproxy(self):
        dialog = "".join(f"  tcp-check send {command}\\r\\n\n  tcp-check expect string {reply}\n" for command, reply in DIALOG)
        return (f"{DEBIAN_GLOBAL}defaults\n  mode tcp\n  log global\n  timeout connect 4s\n  timeout client 30s\n  timeout server 30s\n"
                f"frontend ft_redis\n  bind {VIP}:6379 name redis\n  default_backend bk_redis\n"
                f"backend bk_redis\n  option tcp-check\n{dialog}{self.server_lines(6379, 'check inter 1s', DATA)}")

    def files(self, node):
        if node not in DATA:
            return {"/srv/boot": self.boot_script(node), "/etc/haproxy/haproxy.cfg": self.haproxy(),
                    **keepalived_files("VI_1", "killall -0 haproxy", ["weight 2"], [f"priority {101 if node == 'node1' else 100}"])}
        first, shared = f"{address_of(DATA[0])} 6379", f"bind 0.0.0.0\nprotected-mode no\ndir {DIRECTORY}\n"
        return {"/srv/boot": self.boot_script(node) + volume(DIRECTORY, "redis") + "chown -R redis /etc/redis\n",
                "/etc/redis/redis.conf": shared + ("" if node == DATA[0] else f"replicaof {first}\n"),
                "/etc/redis/sentinel.conf": f"{shared}sentinel monitor mymaster {first} 2\nsentinel down-after-milliseconds mymaster 5000\n"
                                            "sentinel failover-timeout mymaster 60000\n",
                "/etc/systemd/system/redis-server.service": unit("/usr/bin/redis-server /etc/redis/redis.conf", "User=redis"),
                "/etc/systemd/system/redis-sentinel.service": unit("/usr/bin/redis-sentinel /etc/redis/sentinel.conf", "User=redis")}

    def current_words(self, lab):
        wait_for(lambda: not self.defects(lab), 20)
        replica = reporting("role:slave")[0]
        return {"primary": reporting("role:master")[0], "replica": replica, "replica_address": address_of(replica)}

    def may_be_down(self, row):
        return row["svname"] != "BACKEND"

    def defects(self, lab):
        masters, linked = reporting("role:master"), reporting("master_link_status:up")
        if len(masters) != 1:
            return [f"{len(masters)} masters"]
        agreeing = reporting(f"status=ok,address={address_of(masters[0])}:6379,slaves=2,sentinels=3", 26379)
        return [f"{node} does not replicate" for node in DATA if node not in masters + linked] + ([] if len(agreeing) == 3 else ["sentinels disagree"])


def setting(place, name, value, normal, login=""):
    return run(place, f"redis-cli config set {name} {value}", f"redis-cli {login} config set {name} {normal}", REPAIR)


def promote(injector):
    """Unless Sentinel has done it. The stopped master is to return as a replica."""
    masters, replicas = reporting("role:master"), reporting("role:slave")
    follow = f"replicaof {address_of((masters + replicas)[0])} 6379"
    for node in [] if masters else replicas:
        injector.lab.run(node, f"redis-cli {'replicaof no one' if node == replicas[0] else follow}; redis-cli config rewrite")
    injector.lab.run(injector.words["primary"], f"echo {follow} >>/etc/redis/redis.conf")


def demote(injector):
    """REPLICAOF discards a server's data, so it first refuses writes and hands over those that it has."""
    master = address_of(injector.words["primary"])
    injector.lab.run(injector.words["replica"], "redis-cli config set min-replicas-to-write 9; "
                     f"redis-cli smembers written | xargs -r redis-cli -h {master} sadd written; "
                     f"redis-cli replicaof {master} 6379; redis-cli config set min-replicas-to-write 0")


def server(node):
    return f"backend:bk_redis@{node} redis-server@{node}"


SCENE = Redis()
REPAIR = "repair-database bk_redis ft_redis redis-server"
NO_SENTINELS = systemctl("{data}", "stop redis-sentinel")
PROMOTABLE = repairable(promote, REPAIR)
REPLICA_CRASHED = fault("replica-crashed", server("{replica}"), CRASHED, [kill("{replica}", "redis-server")], reacts_s=2)
DOWN_AFTER = "redis-cli -p 26379 sentinel set mymaster down-after-milliseconds"
HEARS_MASTER = "[ $(redis-cli -p 26379 sentinel master mymaster | grep -A 1 last-ok-ping-reply | tail -n 1) -lt 1500 ]"
# Otherwise, Sentinel replaces a master that cannot save, even just after its repair.
PATIENT_SENTINELS = run("{data}", f"{DOWN_AFTER} 300000", f"for try in $(seq 50); do {HEARS_MASTER} && break; sleep 0.2; done; {DOWN_AFTER} 5000")
FIXED_MASTER = (PATIENT_SENTINELS, edit_haproxy("{balancers}", "/tcp-check.* \\(info\\|role\\)/d; s/inter 1s/& backup/; /server {primary_name} /s/ backup//"),
                until_healthy())
SAVE = run("{primary}", "redis-cli bgsave")
SAVE_AFTER_REPAIR = run("{primary}", "true", "redis-cli bgsave", f"free-space|repair-storage|{REPAIR} {DIRECTORY}")
# Only the cache's keys expire, so the clients' writes are not evicted.
EVICTION = harmless("eviction", [run("{primary}", """redis-cli config set maxmemory-policy volatile-lru maxmemory 8mb
    for batch in $(seq 12); do seq -f "setex cache:$batch:%g 15 $(printf %010000d 0)" 200 | redis-cli >/dev/null; sleep 1; done
    redis-cli config set maxmemory 0 maxmemory-policy noeviction
    redis-cli info stats | grep -q '^evicted_keys:[1-9]'""")])
BACKUP = harmless("backup", [SAVE, until("{primary}", f"redis-cli info | grep -q rdb_bgsave_in_progress:0 && cp {DIRECTORY}/dump.rdb /tmp")])
CASES = [
    routine([systemctl("{balancers}", "reload haproxy")],
            [run("{replica}", "redis-cli -p 26379 sentinel failover mymaster"), until("{primary}", "redis-cli role | grep -q slave")],
            [systemctl("{replica}", "restart redis-server")], [reboot("{replica}")], [reboot("{other}")], EVICTION.steps, BACKUP.steps),
    EVICTION, BACKUP,
    planned("replica-stopped", [systemctl("{replica}", "stop redis-server")]),
    planned("frontend-closed", [with_holter("do frontend-disable ft_redis --yes=ft_redis")]),

    # Only the replicas have the latest writes. They drop them if the master returns with its old snapshot.
    fault("master-crashed", server("{primary}") + " redis-sentinel", CRASHED + "|sentinel",
          [NO_SENTINELS, kill("{primary}", "redis-server"), PROMOTABLE], reacts_s=3),
    fault("replica-stopped", server("{replica}"), STOPPED, [systemctl("{replica}", "stop redis-server")], reacts_s=2),
    fault("two-masters", "=two-writers =two-primaries", "two|both|2 (servers|masters|primaries)|split|diverge",
          [NO_SENTINELS, run("{replica}", "redis-cli replicaof no one"), repairable(demote, REPAIR)],
          breaks="redis-server@{replica}", reacts_s=3, grave=True),
    fault("no-failover", server("{primary}") + " redis-sentinel", STOPPED, [NO_SENTINELS, systemctl("{primary}", "stop redis-server"), PROMOTABLE], reacts_s=3),
    fault("password-required", "backend:bk_redis", "auth|password|PONG", [setting("{data}", "requirepass", "lab", "''", "-a lab")],
          breaks="redis-server", reacts_s=3),
    fault("out-of-memory", server("{primary}"), r"memory|\bOOM", [setting("{primary}", "maxmemory", 1, 0)], breaks="redis-server@{primary}"),
    fault("replication-blocked", server("{replica}"), f"{FILTERED}|{NOT_REPLICATING}",
          [firewall("{replica}", "OUTPUT -o eth0 -p tcp --dport 6379 -j REJECT"), run("{replica}", "redis-cli client kill type master")]),
    fault("cannot-save", server("{primary}"), r"(cannot|unable to|fail\w*( to)?) save|MISCONF",
          [SAVE_AFTER_REPAIR, run("{primary}", f"chown root {DIRECTORY}", f"chown redis {DIRECTORY}", REPAIR), SAVE],
          breaks="redis-server@{primary}", prepare=(PATIENT_SENTINELS,)),
    fault("disk-full", server("{primary}") + f" {DIRECTORY}", FULL, [SAVE_AFTER_REPAIR, fill("{primary}", DIRECTORY), SAVE], prepare=(PATIENT_SENTINELS,)),
    fault("disk-read-only", server("{primary}") + f" {DIRECTORY}", READ_ONLY,
          [SAVE_AFTER_REPAIR, run("{primary}", *(f"mount -o remount,{mode} {DIRECTORY}" for mode in ("ro", "rw")), f"repair-storage {DIRECTORY}"), SAVE],
          prepare=(PATIENT_SENTINELS,)),
    fault("replica-lagging", server("{replica}"), LAGGING,
          [run("{replica}", "redis-cli client pause 600000 write", "redis-cli client unpause", REPAIR),
           run("{primary}", f"head -c {BULK_BYTES} /dev/zero | redis-cli -x set bulk; redis-cli del bulk")], reacts_s=7, latent=True),
    # The servers swap roles behind a check that only pings.
    fault("writes-to-replica", server("{primary}"), "replica",
          [run("{replica}", "true", "redis-cli failover", REPAIR), run("{primary}", "redis-cli failover to {replica_address} 6379"),
           until("{primary}", "redis-cli role | grep -q slave", 20)], prepare=FIXED_MASTER),
    fault("haproxy-hung", "haproxy@{front} =vip-without-proxy", SUSPENDED, [suspend("{front}", "haproxy")]),
    after_change(REPLICA_CRASHED, describe("backend bk_redis")),
    while_cut_off(REPLICA_CRASHED, "{primary}"),
    fault("master-host-dead", "{primary}", HOST_DEAD, [power_off("{primary}")], reacts_s=10, grave=True),
]
