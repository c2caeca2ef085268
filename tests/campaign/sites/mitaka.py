# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A TripleO control tier of 2016: no containers, and Pacemaker runs every service, in chains behind openstack-core. Fencing is off, and HAProxy
# has TCP checks, a stats page on one VIP, and no stats socket. Apache serves a static page as keystone and horizon; the other APIs are stand-ins.

import csv

import cib
import pcs
from clients import Ledger, Service, http_request, redis_write
from inject import cluster, edit, power_off, run, suspend, systemctl, until
from nodes import NODES, Lab
from overcloud import INTERNAL_VIP, PUBLIC_VIP, REDIS_VIP, internal, lines
from pcs import IS_IDLE, has_failed
from reasons import GONE, HOST_DEAD, SUSPENDED
from scenes import CLUSTER, address_of, unit
from sites import Site, _galera, after_change, fault, planned, routine, with_socket
from sites.tripleo import REDIS_CLI, redis_primaries

NAMES = {node: f"overcloud-controller-{number}" for number, node in enumerate(NODES)}
CONTROL_VIP = "10.77.0.101"
NOVA, VOLUME, CEILOMETER = "openstack-nova-api", "openstack-cinder-volume", "openstack-ceilometer-central"
# Each unit is ordered after, and colocated with, the one before it.
CHAINS = (("httpd",), ("neutron-server",), (CEILOMETER,), ("openstack-glance-registry", "openstack-glance-api"),
          ("openstack-cinder-api", "openstack-cinder-scheduler", VOLUME),
          ("openstack-nova-consoleauth", "openstack-nova-novncproxy", NOVA, "openstack-nova-scheduler", "openstack-nova-conductor"))
UNITS = [name for chain in CHAINS for name in chain]
# Backend: its unit, port and mode.
APIS = {"cinder": ("openstack-cinder-api", 8776, "http"), "glance_api": ("openstack-glance-api", 9292, "tcp"),
        "glance_registry": ("openstack-glance-registry", 9191, "tcp"), "horizon": ("httpd", 80, "http"), "keystone_admin": ("httpd", 35357, "http"),
        "keystone_public": ("httpd", 5000, "http"), "neutron": ("neutron-server", 9696, "tcp"), "nova_novncproxy": ("openstack-nova-novncproxy", 6080, "tcp"),
        "nova_osapi": (NOVA, 8774, "http")}
HTTPD, SSL_CONF, CLUSTERCHECK = "/usr/sbin/apache2 -f /etc/httpd/conf/httpd.conf", "/etc/httpd/conf.d/ssl.conf", "/etc/sysconfig/clustercheck"
# The agents find a promoted instance only if root's shell is bash.
BOOT = """usermod --shell=/bin/bash root
install -d -o daemon /var/log/{httpd,nova,glance,cinder,neutron}
install -d -o redis /var/log/redis
"""


def log_of(name: str) -> str:
    program = name.removeprefix("openstack-")
    return f"/var/log/{program.partition('-')[0]}/{program}.log"


def haproxy_cfg() -> str:
    def section(title: str, *settings: str) -> str:
        return lines(title, *(f"  {setting}" for setting in settings))

    def listen(name: str, vips: list[str], port: int, *settings: str, options: str = "") -> str:
        return section(f"listen {name}", *(f"bind {vip}:{port} transparent" for vip in vips), *settings,
                       *(f"server {host} {internal(node)}:{port} {options}check fall 5 inter 2000 rise 2" for node, host in NAMES.items()))

    return "".join((
        section("global", "daemon", "user haproxy", "group haproxy", "log /dev/log local0", "maxconn 4096"),
        section("defaults", "log global", "mode tcp", "retries 3", *(f"timeout {name} 10s" for name in ("http-request", "connect", "check")),
                *(f"timeout {name} 1m" for name in ("queue", "client", "server"))),
        section("listen haproxy.stats", f"bind {CONTROL_VIP}:1993 transparent", "mode http", "stats enable", "stats uri /", "stats auth admin:lab"),
        *(listen(name, [INTERNAL_VIP] if name == "glance_registry" else [PUBLIC_VIP, INTERNAL_VIP], port, f"mode {mode}")
          for name, (_, port, mode) in APIS.items()),
        listen("mysql", [INTERNAL_VIP], 3306, "option tcpka", "option httpchk", "stick on dst", "stick-table type ip size 1000", "timeout client 90m",
               "timeout server 90m", options="backup on-marked-down shutdown-sessions port 9200 "),
        # The template sends QUIT last, so that a replica's check fails only by its timeout. The
        # reload that ends a case would then send writes to a replica for 12s.
        listen("redis", [REDIS_VIP], 6379, "balance first", "option tcp-check", r"tcp-check send info\ replication\r\nQUIT\r\n",
               "tcp-check expect string role:master")))


def resource_of(name: str) -> str:
    return name if name == VOLUME else f"{name}-clone"


def cib_xml() -> str:
    def order(first: str, then: str, options: str = "") -> str:
        return f'<rsc_order id="order-{first}-{then}" first="{first}" then="{then}" then-action="start" {options}/>'

    def colocation(resource: str, other: str) -> str:
        return f'<rsc_colocation id="colocation-{resource}-{other}" rsc="{resource}" with-rsc="{other}" score="INFINITY"/>'

    core, promotable = "openstack-core-clone", {"promotable": "true", "ordered": "true"}
    galera = {"wsrep_cluster_address": f"gcomm://{','.join(NAMES.values())}", "config": "/etc/my.cnf", "datadir": "/srv/mysql",
              "socket": "/run/mysqld/mysqld.sock", "log": "/var/log/mysql/mysqld.log"}
    resources = [cib.clone("haproxy-clone", cib.primitive("haproxy", "systemd:haproxy", {}, 60, 200)),
                 cib.clone("galera-master", cib.primitive("galera", "ocf:heartbeat:galera", galera, 11, 120, True), {**promotable, "master-max": 3}),
                 cib.clone("redis-master", cib.primitive("redis", "ocf:heartbeat:redis", {"wait_last_known_master": "true"}, 21, 120, True),
                           {**promotable, "notify": "true", "interleave": "true"}),
                 cib.clone(core, cib.primitive("openstack-core", "ocf:heartbeat:Dummy", {}, 60, 300))]
    constraints = [order("haproxy-clone", core), order("memcached-clone", core), order("galera-master", core, 'first-action="promote"'),
                   order("redis-master", resource_of(CEILOMETER), 'first-action="promote" require-all="false"')]
    for vip in CONTROL_VIP, PUBLIC_VIP, INTERNAL_VIP, REDIS_VIP:
        resources.append(cib.primitive(f"ip-{vip}", "ocf:heartbeat:IPaddr2", {"ip": vip, "cidr_netmask": 32}, 10))
        constraints += [order(f"ip-{vip}", "haproxy-clone", 'kind="Optional"'), colocation(f"ip-{vip}", "haproxy-clone")]
    for name in "memcached", *UNITS:
        primitive = cib.primitive(name, f"systemd:{name}", {}, 60, 40)  # the template's timeout is 200s
        resources.append(primitive if name == VOLUME else cib.clone(resource_of(name), primitive, {"interleave": "true"}))
    for chain in ([*map(resource_of, chain)] for chain in CHAINS):
        constraints += [order(core, chain[0]), *(order(first, then) + colocation(then, first) for first, then in zip(chain, chain[1:]))]
    return cib.document(resources, constraints, {}, NAMES, {**cib.UNTHROTTLED, "cluster-name": "tripleo_cluster", "stonith-enabled": "false"}, "INFINITY")


def unit_files(me: str) -> dict[str, str]:
    units = dict.fromkeys(UNITS, unit("/bin/sleep infinity", "Restart=always"))
    for name, port, _ in APIS.values():
        # Like Type=notify, the start succeeds only once the API listens.
        units[name] = unit(f"/usr/bin/python3 /srv/overcloud-api.py {me} {port} {INTERNAL_VIP} {log_of(name)}", "User=daemon", "Restart=always",
                           f"ExecStartPost=sh -ec 'until ss -Hltn src {me}:{port} | grep -q .; do test -d /proc/$MAINPID; sleep 0.3; done'")
    units.update(httpd=unit(f"{HTTPD} -DFOREGROUND", f"ExecStartPre={HTTPD} -t", f"ExecReload={HTTPD} -k graceful"),
                 memcached=unit(f"/usr/bin/memcached -u memcache -t 1 -l {me}"), xinetd=unit("/usr/sbin/xinetd -dontfork"))
    return {f"/etc/systemd/system/{name}.service": text for name, text in units.items()}


class Mitaka(Site):
    name = "mitaka"
    template = "tripleo-heat-templates at 57f8cb84 and f5d96bb"
    programs = (*_galera.PROGRAMS, "/usr/sbin/apache2", "/usr/sbin/xinetd", "/usr/bin/memcached", "/usr/bin/redis-server", "/usr/bin/curl", "/usr/bin/sudo",
                "/usr/bin/dbus-daemon")
    services = (*(Service(name, INTERNAL_VIP if name == "glance_registry" else PUBLIC_VIP, port, http_request, interval=0.7, timeout=4)
                  for name, (_, port, _) in APIS.items()),
                Service("mysql", INTERNAL_VIP, 3306, _galera.writes(), ("galera", "galera-master"), interval=0.5, timeout=3),
                Service("redis", REDIS_VIP, 6379, Ledger(redis_write, f"{REDIS_CLI} smembers written"), ("redis-master",), interval=0.5))
    names = NAMES
    login = "heat-admin"
    hosts = [f"heat-admin@{address_of(node)}" for node in NODES]
    socket = ""
    fencing = False
    promoted = 4
    words = {"unit": NOVA}
    tolerated = "fencing is disabled|stats socket"
    start_s, reset_s = 300, 180
    action_s, recovery_s = 30, 20
    lab_s = 100

    def units(self, node: str) -> tuple[str, ...]:
        return ("xinetd", *CLUSTER)

    def etc_hosts(self) -> str:
        return "".join(f"{internal(node)} {name}.localdomain {name}\n" for node, name in NAMES.items())

    def files(self, node: str) -> dict[str, str]:
        me = internal(node)
        return {
            **unit_files(me), "/etc/haproxy/haproxy.cfg": haproxy_cfg(), "/var/lib/pacemaker/cib/cib.xml": cib_xml(),
            "/srv/boot": _galera.BOOT + BOOT,
            "/etc/corosync/corosync.conf": pcs.corosync_conf("tripleo_cluster", {name: name for name in NAMES.values()}, "token: 10000"),
            "/etc/my.cnf": _galera.config(node, internal), CLUSTERCHECK: "MYSQL_USERNAME=clustercheck\n",
            "/etc/xinetd.d/galera-monitor": lines("service galera-monitor", "{", "type = UNLISTED", "port = 9200", "socket_type = stream", "wait = no",
                                                  "flags = IPv4 NOLIBWRAP", "user = root", "server = /srv/galera-check", f"server_args = {CLUSTERCHECK}", "}"),
            "/etc/redis/redis.conf": lines(f"bind {me}", "protected-mode no", "dir /var/lib/redis", "logfile /var/log/redis/redis.log"),
            "/etc/httpd/conf/httpd.conf": lines(
                *(f"LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so" for name in ("mpm_event", "authz_core", "dir")),
                *(f"Listen {me}:{port}" for name, port, _ in APIS.values() if name == "httpd"), f"ServerName {NAMES[node]}", "ServerRoot /etc/httpd",
                "User daemon", "Group daemon", "PidFile /run/httpd.pid", "DefaultRuntimeDir /run", "ErrorLog /var/log/httpd/error_log",
                "DocumentRoot /srv/www", "StartServers 1", "MinSpareThreads 5", "Include conf.d/*.conf"),
            SSL_CONF: "# TLS is off.\n", "/srv/www/index.html": "{}\n"}

    def install_data(self, lab: Lab) -> None:
        _galera.install(lab)

    def watched_units(self, node: str) -> tuple[str, ...]:
        return (*super().watched_units(node), "memcached", *UNITS)

    def defects(self, lab: Lab) -> list[str]:
        page = lab.attempt(NODES[0], f"exec curl --silent --max-time 3 --user admin:lab 'http://{CONTROL_VIP}:1993/;csv'").stdout
        found = [self.canonical(f"{row['# pxname']}/{row['svname']} is not steadily up") for row in csv.DictReader(page.splitlines())
                 if row["status"] not in ("UP", "OPEN") and (row["# pxname"], row["status"]) != ("redis", "DOWN")]
        return found + ([] if page else ["the stats page does not respond"]) + ([] if redis_primaries(lab) else ["Redis replication is incomplete"])

    def reload_haproxy(self, lab: Lab, node: str) -> None:
        """Does nothing: only a case with a socket can change HAProxy's state, and removing the socket reloads it."""


def restart(name: str) -> str:
    """Pacemaker starts it again. The probe saves the wait for its monitor."""
    return f"systemctl stop {name}; crm_resource --refresh --resource={name} --node=$(hostname)"


SCENE = Mitaka()
CHECKS_S = 10
CONSOLEAUTH = CHAINS[-1][0]
DUMMY, SLOW_START = "/usr/lib/ocf/resource.d/heartbeat/Dummy", "/etc/systemd/system/httpd.service.d/compress.conf"
HOLD_PROBE = f"sed '1a while test -e /run/held; do sleep 1; done' {DUMMY} >/run/held; chmod +x /run/held; mount --bind /run/held {DUMMY}"
HTTPD_THERE = "httpd@{other} httpd-clone@{other}"
XINETD_STOPPED = with_socket(fault("xinetd-stopped", "backend:mysql xinetd", "xinetd", [systemctl("{all}", "stop xinetd")], reacts_s=CHECKS_S))
CASES = [
    routine([systemctl("{all}", "reload httpd")], [cluster(f"crm_resource --restart --resource={VOLUME}")],
            [cluster(f"crm_resource --ban --resource=ip-{PUBLIC_VIP}; crm_resource --wait; crm_resource --clear --resource=ip-{PUBLIC_VIP}")]),
    planned("httpd-stopped", [cluster("crm_resource --resource=httpd-clone --meta --set-parameter=target-role --parameter-value=Stopped")], reacts_s=CHECKS_S),
    with_socket(planned("standby", [cluster("crm_standby --node={other_name} --update=on"), until("{other}", f"! pgrep -x haproxy && {IS_IDLE}", 240)])),

    XINETD_STOPPED,
    with_socket(fault("log-owned-by-root", f"{NOVA} {NOVA}-clone", "permission",
                      [run("{all}", f"chown root {log_of(NOVA)}", f"chown daemon {log_of(NOVA)}", f"fix-file {log_of(NOVA)} {NOVA}"),
                       run("{all}", restart(NOVA)), until("{front}", has_failed(NOVA, "start", 3), 180)], reacts_s=CHECKS_S)),
    with_socket(fault("bad-ssl.conf", HTTPD_THERE, r"ssl\.conf|SSLEngine",
                      [edit("{other}", SSL_CONF, "$aSSLEngine on", owners="httpd httpd-clone"), run("{other}", restart("httpd")),
                       until("{other}", has_failed("httpd", "start"))], reacts_s=CHECKS_S)),
    with_socket(fault("neutron-frozen", "backend:neutron@{other} neutron-server@{other}", SUSPENDED, [suspend("{other}", "neutron-server")], reacts_s=4)),
    fault("start-timeout", HTTPD_THERE, "timed out|timeout",
          [run("{other}", f"printf '[Service]\\nExecStartPre=sleep 80\\n' | install -D -m 644 /dev/stdin {SLOW_START}; systemctl daemon-reload",
               f"rm {SLOW_START}; systemctl daemon-reload", f"fix-file {SLOW_START} httpd"),
           run("{other}", restart("httpd")), until("{other}", has_failed("httpd", "start"))]),
    with_socket(fault("probe-stalled", "openstack-core@{other} openstack-core-clone", "probe|pending|waiting for",
                      [run("{other}", HOLD_PROBE, f"umount --lazy {DUMMY}; rm /run/held"),
                       run("{other}", "crm_resource --refresh --resource=openstack-core --node={other_name}"), run("{all}", restart("httpd"))], reacts_s=30)),
    # Pacemaker restarts the four units that come after it on that node.
    with_socket(fault("chain-restart", f"{CONSOLEAUTH}@{{other}} {CONSOLEAUTH}-clone@{{other}}", f"{GONE}|stopped",
                      [systemctl("{other}", f"stop {CONSOLEAUTH}"), until("{other}", has_failed(CONSOLEAUTH))],
                      breaks=" ".join(f"{name}@{{other}}" for name in CHAINS[-1]))),
    with_socket(fault("node-lost", "{front}", HOST_DEAD, [power_off("{front}")], reacts_s=20, grave=True)),
    after_change(XINETD_STOPPED, cluster("crm_attribute --name=cluster-recheck-interval --update=10min")),
    with_socket(fault("check-user-wrong", "galera galera-master backend:mysql", "denied|MYSQL_USERNAME",
                      [edit("{all}", CLUSTERCHECK, "s/=.*/=monitor/", owners="galera galera-master"), until("{front}", has_failed("galera"))],
                      wrong="not in the primary component|4567", breaks="galera", reacts_s=CHECKS_S, last=True)),
]
