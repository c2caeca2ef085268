# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The fault table. Rows are what lies between a client and its response, columns are the ways it fails.
#
# Placeholders: {front} is the node with the VIP (and PostgreSQL's primary), {other} another one that the seed picks, {rest} both others, {all}
# all nodes, {balancers} those with HAProxy. scenes.py has the names of a scene's own things: {service}, {unit}, {vip} and so on.
# {front_name}, {other_name} and so on are what the site calls these nodes.

import dataclasses

from inject import (cluster, cluster_property, constraint, during, edit, edit_haproxy, edit_keepalived, fence_device, firewall, flap, freeze, kill, meta,
                    parameter, power_off, run, runtime, spoil, suspend, systemctl, unplug)
from reasons import CRASHED, DISABLED, FILTERED, FULL, GONE, HOST_DEAD, LINK_DOWN, NOT_RUNNING, POOL, READ_ONLY, REPEATEDLY, SLOW, STOPPED, SUSPENDED

ROWS = ("vip", "haproxy", "frontend", "backend", "network", "unit", "container", "database", "resource", "constraint", "node", "link", "quorum",
        "fencing", "storage")
COLUMNS = ("dead", "hung", "slow", "wrong", "flapping", "disabled", "misconfigured", "different")
UNITS, CONTROL, KEEPALIVED, POSTGRESQL = "units", "control", "keepalived", "postgresql"


@dataclasses.dataclass
class Fault:
    name: str  # ROW.COLUMN[.VARIANT], action.WHAT, unseen.WHAT, reported.WHAT, harmless.WHAT, planned.WHAT or healthy.routine
    scenes: list
    about: str  # the things that count as its cause, as in score.is_about
    steps: list
    reason: str = ""  # a pattern for how the thing is broken, which the problem's text, evidence or change must match
    wrong: str = ""  # a pattern for statements that this fault contradicts, beyond what claims.py finds for every fault
    breaks: str = ""  # NAME[@PLACE]...: what is not healthy, and so may be restarted, besides what the steps name on their nodes
    prepare: tuple = ()  # steps before holter starts, after which the scene is still healthy
    decoys: tuple = ()  # steps shortly before the fault that do not cause it
    reacts_s: int = 0  # how long the cluster itself takes to notice it
    grave: bool = False  # critical is no false alarm, even if no client fails; calling a working service down still is
    latent: bool = False  # nothing that Stage.defects reads shows it, so it lasts until it is undone or cured
    cured: tuple = ()  # a node, and a script that succeeds there once a command has ended a latent fault
    probe: bool = False  # only a probe can see it
    needs_traffic: bool = False  # only requests show it, so another fault that stops them hides it
    last: bool = False  # the scene cannot be reset afterwards
    helps: str = ""  # the first steps that help, for a reader of `run show`
    helpful: str = ""  # a pattern for those steps, which first_step.py scores
    symptom: str = ""  # a pattern for the error that clients get, which `run prove` checks

    @property
    def row(self):
        return self.name.split(".")[0]


VIP = "{vip} 10.77.0.100"
VRRP = VIP + " keepalived"
NO_HAPROXY = " =vip-without-proxy"  # on the node with the VIP
HAPROXY = "haproxy@{front} haproxy-clone"
FRONTEND, BACKEND = "frontend:{service}", "backend:{service}"
PROBED = " =probe-failed"  # the probe connects to the broken thing itself, and nothing else shows the fault
ONE_VIEW = " =server-unreachable"  # servers are down from one HAProxy only
GALERA, PGSQL = "galera galera-clone", "pgsql pgsql-clone"
UNBLOCK_CLIENTS = "unblock-traffic {front} {service} " + VIP
REPAIR_GALERA = f"repair-database {GALERA} mysql"
BILLING_FS = "billing-fs /srv/billing"
NO_QUORUM = "=no-quorum"
FENCING = "fencing =fencing-failed =fencing-pending =node-not-fenceable"


def server(node):
    """Its unit is running, so only HAProxy shows that it is broken."""
    return f"backend:{{service}}@{node}"


def stopped(node):
    return f"unit:{{service}}@{node}"


def restarts(place, unit):
    """For `flap`."""
    return run(place, f"systemctl stop {unit}", f"systemctl reset-failed; systemctl start {unit}", f"stop-interference {unit}")


def all_servers(setting, undo="state ready"):
    def commands(words):
        return [f"set server {{service}}/node{number} {words}" for number in (1, 2, 3)]
    return runtime("{balancers}", *commands(setting), undo=commands(undo))


def podman_command(command):
    # Through systemd, because podman needs to be in the node's cgroups. The container's monitor must outlive the unit.
    return f"systemd-run --quiet --wait --collect --property=KillMode=process podman {command}"


def podman(place, command, undo="start api"):
    return run(place, podman_command(command), podman_command(undo))


def mysql(place, statement, undo):
    return run(place, f'mysql -e "{statement}"', f'mysql -e "{undo}"', REPAIR_GALERA)


def psql(place, statement, undo):
    scripts = (f'psql -h /srv/pg -U postgres -c "{each}" -c "select pg_reload_conf()"' for each in (statement, undo))
    return run(place, *scripts, f"repair-database {PGSQL}")


def postgres_processes(place, signal, undo=None):
    script = "pid=$(head -n 1 /srv/pg/data/postmaster.pid); children=$(cat /proc/$pid/task/$pid/children); signal=%s; " \
             "kill -$signal $pid && (kill -$signal $children || true)"  # a child may have exited
    return run(place, script % signal, undo and script % undo)


def mariadb_process(place, signal, undo=None):
    script = "kill -%s $(cat /run/mysql*/mysqld.pid)"
    return run(place, script % signal, undo and script % undo)


def throttle(place, device):
    return run(place, f"tc qdisc add dev {device} root tbf rate 24kbit burst 1600 latency 4s", f"tc qdisc del dev {device} root", "repair-link")


def ban(resource, place):
    return cluster(f"for node in {place}; do crm_resource --ban --resource={resource} --node=$node; done")


def standby(node):
    return cluster(f"crm_attribute --node={node} --name=standby --update=on")


def unloadable(place):
    return edit(place, "/etc/haproxy/haproxy.cfg", "s/^  maxconn/  maxcon/")


MOVING = "cibadmin --query --scope=constraints | grep -q cli-"
ALL_FENCEABLE = "for node in {all}; do stonith_admin --list=$node | grep -qw fencing; done"
RESTARTING = "journalctl --quiet --since=-5s --unit=web | grep -q Stopp"

FAULTS = [
    Fault("vip.dead", [UNITS, POSTGRESQL], VIP, [run("{front}", "ip address del 10.77.0.100/24 dev eth0")],
          NOT_RUNNING + "|no (node|host) has|missing", reacts_s=4),
    Fault("vip.dead.unmanaged", [UNITS], VIP,
          [meta("{vip}", "maintenance", "true"), run("{front}", "crm_resource --wait; ip address del 10.77.0.100/24 dev eth0")],
          NOT_RUNNING + "|no (node|host) has|missing"),
    Fault("vip.dead.no-master", [KEEPALIVED], VRRP, [systemctl("node2 node1", "stop keepalived")], STOPPED),
    Fault("vip.dead.keepalived-killed", [KEEPALIVED], VRRP, [kill("node1", "keepalived")], CRASHED, reacts_s=3, grave=True),
    Fault("vip.hung", [KEEPALIVED], VRRP, [suspend("node1", "keepalived")], SUSPENDED, reacts_s=3, grave=True),
    Fault("vip.wrong.two-masters", [KEEPALIVED], VRRP, [firewall("node2", "INPUT -p 112 -j DROP", f"unblock-traffic node2 {VRRP}")],
          FILTERED, reacts_s=3, grave=True),
    Fault("vip.wrong.on-two-nodes", [UNITS], VIP, [run("{other}", "ip address add 10.77.0.100/24 dev eth0", "ip address del 10.77.0.100/24 dev eth0")],
          "both|(two|2) (nodes|hosts)|node. and node.", grave=True),
    Fault("vip.flapping", [KEEPALIVED], VRRP, [flap(restarts("node1", "keepalived"), 1.5, 4)], REPEATEDLY, latent=True),
    Fault("vip.disabled", [UNITS, CONTROL, POSTGRESQL], VIP, [meta("{vip}", "target-role", "Stopped")], DISABLED),
    Fault("vip.disabled.backup", [KEEPALIVED], VRRP, [systemctl("node2", "stop keepalived")], STOPPED),
    Fault("vip.misconfigured.address", [UNITS, POSTGRESQL], VIP + " 10.77.0.10",
          # After a cleanup, Pacemaker has forgotten the old address, and leaves it in place.
          [parameter("{vip}", "ip", "10.77.0.10"), cluster("ip address del 10.77.0.100/24 dev eth0 || true")], r"10\.77\.0\.10\b", probe=True),
    Fault("vip.misconfigured.nic", [UNITS], VIP, [parameter("{vip}", "nic", "eth7")], "eth7"),
    Fault("vip.misconfigured.track-script", [KEEPALIVED], VRRP, [edit_keepalived("{balancers}", "s/haproxy.service/haprox.service/")],
          "script|haproxy_runs", reacts_s=2),
    Fault("vip.different.router-id", [KEEPALIVED], VRRP, [edit_keepalived("node2", "s/router_id 51/router_id 52/")], "router.id|VRID", reacts_s=3, grave=True),
    Fault("vip.different.password", [KEEPALIVED], VRRP, [edit_keepalived("node2", "s/auth_pass lab/auth_pass new/")], "auth|passw", reacts_s=3, grave=True),
    Fault("vip.different.backup-in-fault", [KEEPALIVED], VRRP, [edit_keepalived("node2", "s/haproxy.service/haprox.service/")],
          "script|haproxy_runs", reacts_s=2, latent=True),

    Fault("haproxy.dead", [UNITS, CONTROL], HAPROXY + NO_HAPROXY, [kill("{front}", "haproxy")], CRASHED, reacts_s=2),
    Fault("haproxy.dead.cannot-start", [UNITS, KEEPALIVED], HAPROXY + NO_HAPROXY, [unloadable("{front}"), kill("{front}", "haproxy")], r"maxcon\b", reacts_s=3),
    Fault("haproxy.hung", [UNITS, CONTROL, KEEPALIVED], HAPROXY + NO_HAPROXY, [suspend("{front}", "haproxy")], SUSPENDED),
    Fault("haproxy.hung.idle", [KEEPALIVED], "haproxy@{other}", [suspend("{other}", "haproxy")], SUSPENDED),
    Fault("haproxy.slow", [KEEPALIVED], HAPROXY, [runtime("{front}", "set rate-limit connections global 2")],
          "rate.limit|maxconnrate|limit.* per second", probe=True),
    Fault("haproxy.wrong.reload-failed", [KEEPALIVED, CONTROL], HAPROXY, [edit_haproxy("{front}", "s/^  maxconn/  maxcon/")], r"maxcon\b", latent=True),
    Fault("haproxy.flapping", [KEEPALIVED], HAPROXY + NO_HAPROXY, [flap(restarts("{front}", "haproxy"), 1, 1)], REPEATEDLY, latent=True),
    Fault("haproxy.disabled", [UNITS], "haproxy haproxy-clone", [meta("haproxy-clone", "target-role", "Stopped")], DISABLED, reacts_s=2),
    Fault("haproxy.disabled.everywhere", [KEEPALIVED], "haproxy" + NO_HAPROXY, [systemctl("{balancers}", "stop haproxy")], STOPPED),
    Fault("haproxy.disabled.one", [KEEPALIVED], HAPROXY + NO_HAPROXY, [systemctl("{front}", "stop haproxy")], STOPPED, reacts_s=2),
    Fault("haproxy.misconfigured", [KEEPALIVED], "haproxy =rate-limited", [edit_haproxy("{balancers}", "s/^defaults/&\\n  rate-limit sessions 1/")],
          "rate.limit|maxconnrate|limit.* per second", probe=True),
    Fault("haproxy.different", [KEEPALIVED], HAPROXY, [edit_haproxy("{front}", "s/^  maxconn.*/&\\n  maxconnrate 2/")],
          "rate.limit|maxconnrate|limit.* per second", probe=True),

    Fault("frontend.dead", [KEEPALIVED], FRONTEND, [runtime("{front}", "shutdown frontend {service}")], "shut ?down|stopped"),
    Fault("frontend.hung", [KEEPALIVED], FRONTEND, [edit_haproxy("{balancers}", "s/^frontend web/&\\n  timeout tarpit 20s\\n  http-request tarpit/")],
          "tarpit"),
    Fault("frontend.slow", [KEEPALIVED], FRONTEND, [edit_haproxy("{balancers}", "s/^frontend web/&\\n  rate-limit sessions 1/")],
          "rate.limit|maxconnrate|limit.* per second", probe=True),
    Fault("frontend.wrong", [KEEPALIVED], FRONTEND, [edit_haproxy("{balancers}", "s/^frontend web/&\\n  http-request deny/")], "deny|denie"),
    Fault("frontend.flapping", [KEEPALIVED], FRONTEND + PROBED, [flap(firewall("{front}", "INPUT -p tcp --dport 80 -j REJECT", UNBLOCK_CLIENTS), 2, 1)],
          FILTERED, latent=True, probe=True),
    Fault("frontend.disabled", [UNITS, KEEPALIVED], FRONTEND, [runtime("{front}", "disable frontend {service}")], "disabled|paused"),
    Fault("frontend.misconfigured.port", [KEEPALIVED], FRONTEND + PROBED, [edit_haproxy("{balancers}", "s/100:80$/100:88/")], r"\b88\b", probe=True),
    Fault("frontend.misconfigured.no-backend", [KEEPALIVED], FRONTEND, [edit_haproxy("{balancers}", "/default_backend web/d")], "default_backend|no backend"),
    Fault("frontend.different", [CONTROL], "frontend:placement haproxy@{front} =backend-missing", [edit_haproxy("{front}", "/^listen placement/,$d")],
          "missing|removed|lacks"),

    Fault("backend.dead", [UNITS, KEEPALIVED], "unit:{service}", [kill("{all}", "{unit}")], CRASHED),
    Fault("backend.hung", [KEEPALIVED, CONTROL], BACKEND, [suspend("{all}", "{unit}")], SUSPENDED, reacts_s=3),
    Fault("backend.slow", [KEEPALIVED], BACKEND, [spoil("{all}", "{unit}", "USR2")], SLOW, probe=True),
    Fault("backend.wrong", [KEEPALIVED], BACKEND, [spoil("{all}", "{unit}", "USR1")], POOL),
    Fault("backend.flapping", [KEEPALIVED], BACKEND, [flap(restarts("{all}", "web"), 2, 1.5)], REPEATEDLY, latent=True),
    Fault("backend.disabled.maint", [UNITS, KEEPALIVED], BACKEND, [all_servers("state maint")], "maint"),
    Fault("backend.disabled.drain", [KEEPALIVED], BACKEND, [all_servers("state drain")], "drain"),
    Fault("backend.disabled.weight", [KEEPALIVED], BACKEND, [all_servers("weight 0", "weight 100%")], "weight"),
    Fault("backend.misconfigured.port", [UNITS], BACKEND + " haproxy", [edit_haproxy("{balancers}", "s/:8080 /:8088 /")], "8088"),
    Fault("backend.misconfigured.check", [KEEPALIVED], BACKEND + " haproxy", [edit_haproxy("{balancers}", "0,/GET .health/s//GET \\/status/")], "/status|404"),
    Fault("backend.misconfigured.timeout", [CONTROL], BACKEND + " haproxy", [edit_haproxy("{balancers}", "s/^listen {service}/&\\n  timeout server 5/")],
          "timeout server"),
    Fault("backend.different", [KEEPALIVED], HAPROXY + ONE_VIEW, [edit_haproxy("{front}", "s/:8080 /:8088 /")], "8088"),

    Fault("network.dead", [UNITS, KEEPALIVED], "haproxy@{front} {front}" + ONE_VIEW,
          [firewall("{front}", "OUTPUT -p tcp --dport {server_port} -j REJECT")], FILTERED),
    Fault("network.hung", [KEEPALIVED, POSTGRESQL], VIP + " haproxy@{front} {front}",
          [firewall("{front}", "INPUT -s 10.77.0.254 -p tcp --dport {port} -j DROP", UNBLOCK_CLIENTS)], FILTERED, probe=True),
    Fault("network.slow", [KEEPALIVED], "node3 backend:web@node3 backend:api@node3", [throttle("node3", "eth0")], SLOW, latent=True),
    Fault("network.wrong", [KEEPALIVED], server("node3") + " node3",
          [firewall("node3", "INPUT -p tcp --dport 8080 -m statistic --mode nth --every 7 --packet 0 -j REJECT --reject-with tcp-reset")],
          FILTERED, latent=True),
    Fault("network.flapping", [KEEPALIVED], "node3", [flap(unplug("node3", 0), 3, 2)], REPEATEDLY, latent=True),
    Fault("network.disabled", [KEEPALIVED], "node3", [run("node3", "ip link set eth0 down", "ip link set eth0 up", "repair-link")], HOST_DEAD, reacts_s=2),
    Fault("network.misconfigured", [KEEPALIVED], "node3 haproxy@{front} {front}" + ONE_VIEW,
          [run("{front}", "ip route add prohibit 10.77.0.3", "ip route del prohibit 10.77.0.3", "unblock-traffic")], FILTERED),
    Fault("network.different", [UNITS], "haproxy@node3 node3" + ONE_VIEW, [firewall("node3", "OUTPUT -p tcp --dport 8080 -j REJECT")], FILTERED),

    Fault("unit.dead", [UNITS, CONTROL, KEEPALIVED], stopped("{other}"), [kill("{other}", "{unit}")], CRASHED),
    Fault("unit.dead.two", [KEEPALIVED], "unit:{service}", [kill("{rest}", "{unit}")], CRASHED),
    Fault("unit.dead.port-taken", [UNITS], "~debug-proxy",
          [run("{other}", "systemctl stop web; systemd-run --unit=debug-proxy --collect python3 -m http.server --directory=/srv/billing 8080; "
               "until ss -ltn | grep -q :8080; do sleep 0.1; done; systemctl start web", "systemctl stop debug-proxy", "free-port debug-proxy")],
          "debug-proxy|already in use", reacts_s=2),
    Fault("unit.dead.memcached", [CONTROL], "memcached", [kill("{other}", "memcached")], CRASHED),
    Fault("unit.dead.rabbitmq", [CONTROL], "rabbitmq", [kill("node3", "rabbitmq")], CRASHED, last=True),
    Fault("unit.hung", [UNITS, CONTROL], server("{other}"), [suspend("{other}", "{unit}")], SUSPENDED, reacts_s=3),
    Fault("unit.hung.memcached", [CONTROL], "memcached", [suspend("{all}", "memcached")], SUSPENDED),
    Fault("unit.hung.rabbitmq", [CONTROL], "rabbitmq", [suspend("node3", "rabbitmq")], SUSPENDED),
    Fault("unit.slow", [KEEPALIVED], server("{other}"), [spoil("{other}", "{unit}", "USR2")], SLOW, needs_traffic=True),
    Fault("unit.wrong", [UNITS, KEEPALIVED], server("{other}"), [spoil("{other}", "{unit}", "USR1")], POOL, needs_traffic=True),
    Fault("unit.flapping", [KEEPALIVED], server("{other}"), [flap(restarts("{other}", "web"), 2, 1.5)], REPEATEDLY, latent=True),
    Fault("unit.disabled", [KEEPALIVED], stopped("{other}"), [systemctl("{other}", "stop {unit}")], STOPPED),
    Fault("unit.disabled.placement", [CONTROL], "unit:placement@{other}", [systemctl("{other}", "stop placement")], STOPPED),
    Fault("unit.misconfigured", [KEEPALIVED], "unit:{service}", [edit("{all}", "/etc/web.conf", "s/8080/8O80/", "systemctl restart web")], "8O80|web.conf"),
    Fault("unit.different.port", [KEEPALIVED], server("{other}"), [edit("{other}", "/etc/web.conf", "s/8080/8088/", "systemctl restart web")], "8088"),
    Fault("unit.different.fernet-keys", [CONTROL], server("{other}"), [edit("{other}", "/etc/keystone/fernet-keys/1", "s/B/C/")], "fernet", needs_traffic=True),

    Fault("container.dead", [UNITS], "unit:api@{other}", [podman("{other}", "kill api")], CRASHED),
    Fault("container.hung", [UNITS], "backend:api@{other}", [podman("{other}", "pause api", "unpause api")], SUSPENDED, reacts_s=3),
    Fault("container.slow", [UNITS], "backend:api@{other}", [podman("{other}", "kill --signal=USR2 api", "kill --signal=HUP api")], SLOW, needs_traffic=True),
    Fault("container.wrong", [UNITS], "backend:api@{other}", [podman("{other}", "kill --signal=USR1 api", "kill --signal=HUP api")], POOL, needs_traffic=True),
    Fault("container.flapping", [UNITS], "backend:api@{other}", [flap(podman("{other}", "stop api"), 2, 1.5, "stop-interference api")],
          REPEATEDLY, latent=True),
    Fault("container.disabled", [UNITS], "unit:api", [podman("{all}", "stop api")], STOPPED),
    Fault("container.misconfigured", [UNITS], "unit:api", [edit("{all}", "/etc/api/api.conf", "s/8081/8O81/", podman_command("restart api"))], "8O81|api.conf"),
    Fault("container.different", [UNITS], "backend:api@{other}",
          [edit("{other}", "/etc/api/api.conf", "s/8081/8089/", podman_command("restart api"))], "8089"),

    Fault("database.dead.galera-node", [CONTROL], "galera@{front} backend:mysql@{front}", [mariadb_process("{front}", "KILL")], GONE, reacts_s=6),
    Fault("database.dead.galera", [CONTROL], GALERA, [mariadb_process("{all}", "KILL")], GONE, reacts_s=6, last=True),
    Fault("database.dead.primary", [POSTGRESQL], PGSQL, [postgres_processes("{front}", "KILL")], GONE, reacts_s=6, last=True),
    Fault("database.dead.standby", [POSTGRESQL], PGSQL, [postgres_processes("{other}", "KILL")], GONE, reacts_s=6),
    Fault("database.hung.primary", [POSTGRESQL], PGSQL + PROBED, [postgres_processes("{front}", "STOP", "CONT")], SUSPENDED, probe=True),
    Fault("database.hung.standbys", [POSTGRESQL], PGSQL, [postgres_processes("{rest}", "STOP", "CONT")], SUSPENDED, reacts_s=4),
    Fault("database.hung.locked", [CONTROL], GALERA + " backend:mysql",
          [run("{front}", "systemd-run --unit=backup --collect mysql -e 'flush tables with read lock; do sleep(300)'",
               "systemctl stop backup; mysql -e \"kill $(mysql -NBe \"select id from information_schema.processlist where info like 'do sleep%'\")\"",
               REPAIR_GALERA)], r"\block"),
    Fault("database.slow", [POSTGRESQL], PGSQL + PROBED,
          [psql("{front}", "alter system set pre_auth_delay = 3", "alter system reset pre_auth_delay")], SLOW, probe=True),
    Fault("database.wrong.galera-read-only", [CONTROL], GALERA + " backend:mysql", [mysql("{all}", "set global read_only = 1", "set global read_only = 0")],
          READ_ONLY, reacts_s=2),
    Fault("database.wrong.read-only", [POSTGRESQL], PGSQL,
          [psql("{front}", "alter system set default_transaction_read_only = on", "alter system reset default_transaction_read_only")], READ_ONLY),
    Fault("database.flapping", [CONTROL], "galera@{front} backend:mysql@{front}",
          [flap(mysql("{front}", "set global read_only = 1", "set global read_only = 0"), 3, 2)], READ_ONLY, latent=True),
    Fault("database.disabled.galera", [CONTROL], GALERA, [meta("galera-clone", "target-role", "Stopped")], DISABLED, reacts_s=4, last=True),
    Fault("database.disabled.unpromoted", [POSTGRESQL], PGSQL, [meta("pgsql-clone", "target-role", "Unpromoted")], DISABLED, reacts_s=3, last=True),
    Fault("database.misconfigured.pg-hba", [POSTGRESQL], PGSQL + PROBED,
          [edit("{front}", "/srv/pg/data/pg_hba.conf", "1i host all app all reject", "kill -HUP $(head -n 1 /srv/pg/data/postmaster.pid)")],
          "pg_hba", probe=True),
    Fault("database.misconfigured.account", [CONTROL], GALERA + " backend:mysql",
          [mysql("{front}", "alter user openstack account lock; kill user openstack", "alter user openstack account unlock")], r"\block", needs_traffic=True),
    Fault("database.different.desynced", [CONTROL], "galera@{other} backend:mysql@{other}",
          [mysql("{other}", "set global wsrep_desync = 1", "set global wsrep_desync = 0")], "desync|donor|not synced", reacts_s=2),
    Fault("database.different.standby-cut-off", [POSTGRESQL], PGSQL, [firewall("{other}", "OUTPUT -d 10.77.0.100 -p tcp --dport 5432 -j DROP")], FILTERED,
          reacts_s=6),

    Fault("resource.dead", [UNITS], "billing-app", [kill("{host}", "billing")], GONE, reacts_s=2),
    Fault("resource.dead.in-maintenance", [UNITS], "billing-app",
          [cluster_property("maintenance-mode", "true"), cluster("crm_resource --wait"), kill("{host}", "billing")], GONE),
    Fault("resource.hung", [UNITS], "billing-app billing" + PROBED, [suspend("{host}", "billing")], SUSPENDED, probe=True),
    Fault("resource.slow", [UNITS], "billing-app billing" + PROBED, [spoil("{host}", "billing", "USR2")], SLOW, probe=True),
    Fault("resource.wrong", [UNITS], "billing-app billing" + PROBED, [spoil("{host}", "billing", "USR1")], POOL, probe=True),
    Fault("resource.flapping", [UNITS], "billing-app", [flap(kill("{host}", "billing"), 2, 2)], REPEATEDLY, reacts_s=2, latent=True),
    Fault("resource.disabled", [UNITS], "billing-app", [meta("billing-app", "target-role", "Stopped")], DISABLED),
    Fault("resource.disabled.all", [UNITS], "=stop-all-resources", [cluster_property("stop-all-resources", "true")], "stop-all-resources", reacts_s=2),
    Fault("resource.misconfigured", [UNITS], "billing-app", [edit("{all}", "/etc/billing.conf", "s/8090/8O90/"), kill("{host}", "billing")],
          "8O90|billing.conf", reacts_s=5),
    Fault("resource.different", [UNITS], "billing-app", [edit("{host}", "/etc/billing.conf", "s/8090/8O90/"), kill("{host}", "billing")],
          "8O90|billing.conf", reacts_s=5),

    Fault("constraint.wrong", [POSTGRESQL], "~vip-with-primary =vip-on-replica", [cluster(
        "cibadmin --modify --xml-text '<rsc_colocation id=\"vip-with-primary\" with-rsc-role=\"Unpromoted\"/>'")], "vip-with-primary", reacts_s=2),
    Fault("constraint.disabled", [UNITS], "~cli-ban-vip", [ban("{vip}", "{rest} {front}")], r"\bban"),
    Fault("constraint.misconfigured.rule", [UNITS], "~room-one", [constraint(
        '<rsc_location id="room-one" rsc="vip"><rule id="room-one-rule" score="-INFINITY">'
        '<expression id="room-one-room" attribute="room" operation="ne" value="one"/></rule></rsc_location>')], "room"),
    Fault("constraint.misconfigured.colocation", [UNITS], "~billing-apart", [constraint(
        '<rsc_colocation id="billing-apart" rsc="billing" with-rsc="haproxy-clone" score="-INFINITY"/>')], "billing-apart", reacts_s=2),
    Fault("constraint.different", [POSTGRESQL], "~cli-ban-pgsql-clone", [ban("pgsql-clone", "{other}")], r"\bban", reacts_s=2),

    Fault("node.dead", [UNITS, KEEPALIVED], "{front}", [power_off("{front}")], HOST_DEAD, reacts_s=5, grave=True),
    Fault("node.dead.standby", [POSTGRESQL], "{other}", [power_off("{other}")], HOST_DEAD, reacts_s=5, grave=True),
    Fault("node.dead.primary", [POSTGRESQL], "{front}", [power_off("{front}")], HOST_DEAD, reacts_s=5, grave=True, last=True),
    Fault("node.hung", [UNITS, KEEPALIVED], "node3", [freeze("node3")], HOST_DEAD, reacts_s=5, grave=True),
    Fault("node.slow", [KEEPALIVED], "node3", [flap(freeze("node3"), 2.5, 0.2)], REPEATEDLY, latent=True),
    Fault("node.disabled.standby", [UNITS], "{host}", [standby("{host}")], "standby", reacts_s=2),
    Fault("node.disabled.pacemaker", [UNITS], "node3", [systemctl("node3", "stop pacemaker")], "pacemaker.* (stopped|not running)|shut down"),
    Fault("node.misconfigured", [UNITS], "{host}", [
        cluster("crm_attribute --node={host} --name='#health-disk' --update=red", "crm_attribute --node={host} --name='#health-disk' --delete"),
        cluster_property("node-health-strategy", "migrate-on-red")], "health-disk", reacts_s=2),
    Fault("node.different.maintenance", [POSTGRESQL], "{other}", [cluster("crm_attribute --node={other} --name=maintenance --update=true")], "maint"),

    Fault("link.dead", [UNITS, POSTGRESQL], "link1", [unplug("{other}", 1)], LINK_DOWN, reacts_s=3, latent=True),
    Fault("link.dead.clients", [UNITS], "link0 node3", [unplug("node3", 0)], LINK_DOWN, reacts_s=3),
    Fault("link.hung", [POSTGRESQL], "link1", [firewall("{other}", "INPUT -i eth1 -j DROP", "repair-link|unblock-traffic")], FILTERED, reacts_s=3, latent=True),
    Fault("link.flapping", [POSTGRESQL], "link1", [flap(unplug("{other}", 1), 3, 3)], REPEATEDLY, reacts_s=3, latent=True),
    Fault("link.disabled", [POSTGRESQL], "link1", [run("{other}", "ip link set eth1 down", "ip link set eth1 up", "repair-link")], LINK_DOWN, reacts_s=3,
          latent=True, cured=("{other}", "ip link show eth1 up | grep -q eth1")),

    Fault("quorum.dead", [UNITS], NO_QUORUM + " {rest}", [power_off("{rest}")], HOST_DEAD, reacts_s=4, grave=True, last=True),
    # The node keeps its VIP and its HAProxy, so clients are served.
    Fault("quorum.dead.unfenced", [UNITS], "{front} corosync@{front} " + VIP, [kill("{front}", "corosync")], "corosync|held by",
          prepare=(cluster_property("stonith-enabled", "false"),), reacts_s=5, grave=True, last=True),
    Fault("quorum.hung", [UNITS], "node3 corosync@node3", [suspend("node3", "corosync")], HOST_DEAD, reacts_s=5, grave=True),
    Fault("quorum.misconfigured", [POSTGRESQL], "=votes-missing =quorum-margin",
          [cluster("corosync-quorumtool -e 5", "corosync-quorumtool -e 3")], "expect", latent=True,
          cured=("{front}", "corosync-quorumtool -s | grep -q '^Expected votes: *3'")),

    Fault("fencing.dead", [UNITS], FENCING, [fence_device("fail"), power_off("{host}")], "fenc.* fail", reacts_s=5, grave=True, last=True),
    Fault("fencing.hung", [UNITS], FENCING, [fence_device("hold"), power_off("{host}")],
          "fenc.* (pending|timed out)|waiting for.* fenc", reacts_s=5, grave=True, last=True),
    Fault("fencing.disabled.device", [POSTGRESQL], FENCING, [meta("fencing", "target-role", "Stopped")], DISABLED, grave=True),
    Fault("fencing.disabled.property", [POSTGRESQL], "=stonith-disabled", [cluster_property("stonith-enabled", "false")], "stonith-enabled|disabled"),
    Fault("fencing.misconfigured", [POSTGRESQL], FENCING, [parameter("fencing", "pcmk_host_list", "node1.example.org")], "host.list", grave=True, latent=True,
          cured=("{front}", ALL_FENCEABLE)),
    Fault("fencing.different", [POSTGRESQL], FENCING, [parameter("fencing", "pcmk_host_list", "node1,node2")], "host.list", grave=True, latent=True,
          cured=("{front}", ALL_FENCEABLE)),

    Fault("storage.dead", [UNITS], BILLING_FS, [run("{host}", "umount --lazy /srv/billing")], NOT_RUNNING + "|not mounted|unmounted", reacts_s=5),
    Fault("storage.wrong.read-only", [UNITS], BILLING_FS,
          [run("{host}", "until mount -o remount,ro /srv/billing; do :; done", "mount -o remount,rw /srv/billing", f"repair-storage {BILLING_FS}")], READ_ONLY),
    Fault("storage.wrong.full", [UNITS], BILLING_FS,
          [run("{host}", "cat /dev/zero >/srv/billing/core || true", "rm /srv/billing/core", f"free-space {BILLING_FS}")], FULL),
    Fault("storage.disabled", [UNITS], BILLING_FS, [meta("billing-fs", "target-role", "Stopped")], DISABLED, reacts_s=2),
    Fault("storage.misconfigured", [UNITS], BILLING_FS, [parameter("billing-fs", "options", "size=64q")], "64q", reacts_s=4),

    Fault("action.move-target-dies", [UNITS], "node3", [during("do move billing node3", MOVING), power_off("node3")], HOST_DEAD, reacts_s=5, grave=True),
    Fault("action.move-target-broken", [UNITS], "billing-app",
          [edit("node3", "/etc/billing.conf", "s/8090/8O90/"), during("do move billing node3", MOVING)], "8O90|billing.conf", reacts_s=5),
    Fault("action.move-killed", [UNITS], "=leftover-constraint billing", [during("do move billing node3", MOVING, killed=True)], "cli-prefer|left", reacts_s=3),
    Fault("action.job-killed", [UNITS], "=job", [during("job restart web", RESTARTING, killed=True)], "interrupted|abandoned|no longer|nobody", last=True),
    Fault("action.restart-breaks", [KEEPALIVED], stopped("node3"),
          [edit("node3", "/etc/web.conf", "s/8080/8O80/"), during("do service-restart web/node3", RESTARTING)], "8O80|web.conf"),

    Fault("harmless.nothing", [UNITS, CONTROL, KEEPALIVED, POSTGRESQL], "", []),
    Fault("harmless.reload", [UNITS, CONTROL, KEEPALIVED], "", [systemctl("{balancers}", "reload haproxy")]),
    Fault("harmless.keepalived-reload", [KEEPALIVED], "", [systemctl("{balancers}", "reload keepalived")]),
    Fault("harmless.weight", [KEEPALIVED], "", [runtime("{balancers}", "set server web/node3 weight 2")]),
    Fault("harmless.clear-counters", [KEEPALIVED], "", [runtime("{balancers}", "clear counters all")]),
    Fault("harmless.attribute", [POSTGRESQL], "", [cluster("crm_attribute --node={other} --name=rack --update=7")]),
    Fault("harmless.description", [UNITS], "", [meta("billing", "owner", "accounting")]),
    Fault("harmless.reprobe", [UNITS], "", [cluster("crm_resource --refresh --resource=vip")]),
    Fault("harmless.daemon-reload", [UNITS], "", [systemctl("{all}", "daemon-reload")]),
    Fault("harmless.checkpoint", [POSTGRESQL], "", [psql("{front}", "checkpoint", "vacuum")]),
    Fault("harmless.cache-restart", [CONTROL], "", [systemctl("{other}", "restart memcached")]),
]
