# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# OpenStack-Ansible on three hosts without containers: two VIPs in a sync group that pings the gateway, an error rate limit, a certbot backend that
# is up only during a renewal, and Galera with a socket-activated check. The APIs are stand-ins. Checks run every 3s, and not every 10s or 12s.

from clients import Service, http_request
from inject import background, kill, reboot, run, runtime, systemctl, until, until_healthy, with_holter
from nodes import NODES, Lab
from overcloud import lines
from pcs import section
from reasons import CRASHED
from scenes import SECOND_VIP, VIP, address_of, unit
from sites import _galera, after_change, fault, planned, routine, while_cut_off
from sites._balancers import BalancedSite
from sites._tls import Https
from sites.pair import GATEWAY, hub_address, lose_gateway

KEYSTONE, NOVA = "keystone_service", "nova_api_os_compute"
APIS = {KEYSTONE: ("keystone-wsgi-public", 5000), NOVA: ("nova-api-os-compute", 8774)}
PEM, CHALLENGE = "/etc/haproxy/ssl/external.pem", "/.well-known/acme-challenge/"
HTTPS = Https()
HAPROXY = f"""global
  log /dev/log local0
  chroot /var/lib/haproxy
  user haproxy
  group haproxy
  daemon
  maxconn 4096
  stats socket /var/run/haproxy.stat level admin mode 600
defaults
  log global
  option dontlognull
  option redispatch
  retries 3
  timeout client 50s
  timeout connect 10s
  timeout http-request 5s
  timeout server 50s
frontend base-redirect-front-1
  bind {VIP}:80
  mode http
  acl letsencrypt path_beg {CHALLENGE}
  redirect scheme https unless letsencrypt
  use_backend certbot-back if letsencrypt
"""
API_BACKEND = """  stick-table type ipv6 size 256k expire 10s store http_err_rate(10s)
  http-request track-sc0 src
  http-request deny deny_status 429 if { sc_http_err_rate(0) gt 20 }
  option httpchk HEAD /healthcheck HTTP/1.0
"""


def proxy(name: str, mode: str, binds: list[str], backend: str) -> str:
    frontends = (f"frontend {name}-front-{number}\n  bind {bind}\n  mode {mode}\n  option {mode}log\n  default_backend {name}-back\n"
                 for number, bind in enumerate(binds, 1))
    return f"{''.join(frontends)}backend {name}-back\n  mode {mode}\n  balance leastconn\n{backend}"


def keepalived_files(node: str) -> dict[str, str]:
    checks = {"haproxy_check": 'kill -0 "$(cat /run/haproxy.pid)"', "pingable_check": f"exec ping -q -c 1 -W 1 {GATEWAY} >/dev/null"}
    text = section("global_defs", "script_user root", "enable_script_security")
    text += section("vrrp_sync_group haproxy", section("group", "external", "internal"), "notify /etc/keepalived/haproxy_notify.sh")
    text += "".join(section(f"vrrp_script {name}_script", f"script /etc/keepalived/{name}.sh", "interval 3", "fall 2", "rise 2") for name in checks)
    for name, router, address in ("external", 10, VIP), ("internal", 11, SECOND_VIP):
        text += section(f"vrrp_instance {name}", "interface eth0", f"state {'MASTER' if node == NODES[0] else 'BACKUP'}", f"virtual_router_id {router}",
                        f"priority {150 - 50 * NODES.index(node)}", section("virtual_ipaddress", f"{address}/32 dev eth0"),
                        section("track_script", *(f"{check}_script" for check in checks)))
    scripts = {**checks, "haproxy_notify": 'if [ "$3" = FAULT ]; then systemctl restart haproxy; fi'}
    return {"/etc/keepalived/keepalived.conf": text, **{f"/etc/keepalived/{name}.sh": lines("#!/bin/sh", script) for name, script in scripts.items()}}


class Osa(BalancedSite):
    name = "osa"
    template = "OpenStack-Ansible's roles haproxy_server and galera_server, with Let's Encrypt"
    programs = (*_galera.PROGRAMS, "/usr/sbin/keepalived", "/usr/bin/ping", "/usr/bin/curl", "/usr/bin/sudo", "/usr/sbin/iptables", "/usr/bin/dbus-daemon",
                "/usr/bin/socat")
    names = {node: f"infra{node[-1]}" for node in NODES}
    services = (Service(f"{KEYSTONE}-front-1", VIP, 5000, HTTPS, (f"{KEYSTONE}-back",), interval=0.4, timeout=4),
                Service(f"{NOVA}-front-2", SECOND_VIP, 8774, http_request, (f"{NOVA}-back",), interval=0.4, timeout=4),
                Service("galera-front-1", SECOND_VIP, 3306, _galera.writes(), ("galera-back",), interval=0.4, timeout=3))
    socket = "/run/haproxy.stat"
    vip_home = "node1"
    words = {"unit": "nova-api-os-compute"}

    def units(self, node: str) -> tuple[str, ...]:
        return ("mariadb", *(name for name, _ in APIS.values()), "haproxy", "keepalived")

    def haproxy_cfg(self) -> str:
        check = "check port {} inter 3000 rise 3 fall 3".format
        text = HAPROXY + proxy("certbot", "http", ["127.0.0.1:8888"], self.server_lines(8888, "check port 8888 inter 3000 rise 1 fall 2"))
        text += proxy("galera", "tcp", [f"{SECOND_VIP}:3306"], "  timeout server 5000s\n  option httpchk HEAD / HTTP/1.0\n"
                      + self.server_lines(3306, check(9200), NODES[:1]) + self.server_lines(3306, f"{check(9200)} backup", NODES[1:]))
        for name, (_, port) in APIS.items():
            text += proxy(name, "http", [f"{VIP}:{port} ssl crt {PEM}", f"{SECOND_VIP}:{port}"], API_BACKEND + self.server_lines(port, check(port)))
        return text

    def files(self, node: str) -> dict[str, str]:
        me = address_of(node)
        return {
            **keepalived_files(node), "/srv/boot": f"{self.boot_script(node)}{_galera.BOOT}chmod +x /etc/keepalived/*.sh\n",
            "/etc/haproxy/haproxy.cfg": self.haproxy_cfg(), "/etc/my.cnf": _galera.config(node, address_of),
            "/etc/default/clustercheck": "MYSQL_USERNAME=clustercheck\n", "/srv/certbot.conf": f"{me} 8888\n",
            "/srv/bootstrap": "BOOTSTRAP=--wsrep-new-cluster\n" if node == NODES[0] else "",
            "/etc/systemd/system/mariadb.service": "[Unit]\nWants=mariadbcheck.socket\n" + unit(
                "/usr/sbin/mariadbd --defaults-file=/etc/my.cnf $BOOTSTRAP", "EnvironmentFile=-/srv/bootstrap", "ExecStartPost=+rm -f /srv/bootstrap",
                "User=mysql", "Type=notify", "TimeoutStopSec=60"),
            "/etc/systemd/system/mariadbcheck.socket": lines("[Socket]", f"ListenStream={me}:9200", "Accept=yes"),
            "/etc/systemd/system/mariadbcheck@.service": unit("-/srv/galera-check /etc/default/clustercheck", "StandardInput=socket"),
            **{f"/etc/systemd/system/{name}.service": unit(f"/usr/bin/python3 /srv/overcloud-api.py {me} {port} {SECOND_VIP}", "Restart=on-failure",
                                                           "RestartSec=2", f"Slice={name.partition('-')[0]}.slice") for name, port in APIS.values()}}

    def install_data(self, lab: Lab) -> None:
        hub_address(lab, "add", f"{GATEWAY}/24")
        _galera.install(lab)
        current, renewed = HTTPS.issue("cloud.test", 45), HTTPS.issue("www.cloud.test", 90)
        for node in NODES:
            lab.write(node, PEM, current)
            lab.write(node, "/srv/renewed.pem", renewed)

    def may_be_down(self, row: dict[str, str]) -> bool:
        return row["pxname"] == "certbot-back"


SCENE = Osa()
CHECKS_S = 9
# The role's pre-hook lets HAProxy find the server before the first challenge arrives. certbot then
# stays up for several of holter's polls, as it does while it waits for the validation.
RENEWAL = [run("node1", "systemd-run --quiet --collect --unit=certbot python3 -S /srv/ports.py /srv/certbot.conf"),
           until("{all}", f"echo show stat | socat unix-connect:{SCENE.socket} stdio | grep -q '^certbot-back,BACKEND,.*,UP,'"),
           until("node2", f"curl --silent --fail --fail-early --rate 30/m 'http://{VIP}{CHALLENGE}[1-3]'"), systemctl("node1", "stop certbot"),
           run("{all}", f"cp /srv/renewed.pem {PEM}; systemctl reload haproxy")]
PLAYBOOK = [step for node, name in SCENE.names.items() for step in (
    runtime("{all}", f"disable server {NOVA}-back/{name}"), systemctl(node, "restart {unit}"), until(node, f"curl --silent {address_of(node)}:8774"),
    runtime("{all}", f"enable server {NOVA}-back/{name}"), until_healthy())]
SET_PASSWORD = "mariadb --no-defaults -e \"alter user clustercheck@localhost identified by '{}'\"".format
CHECK_STOPPED = fault("check-socket-stopped", "backend:galera-back@node1 ~mariadbcheck", "mariadbcheck",
                      [systemctl("node1", "stop mariadbcheck.socket")], reacts_s=CHECKS_S)
CASES = [
    routine(RENEWAL, PLAYBOOK, [systemctl("node3", "restart mariadb")], [reboot("{other}")]),
    planned("drain.holter", [with_holter(f"do server-drain {NOVA}-back/{{other_name}} --yes")]),
    planned("api-stopped", [systemctl("{other}", "stop {unit}")], reacts_s=CHECKS_S),

    fault("gateway-silent", f"external internal {VIP} {SECOND_VIP} keepalived", "pingable", [lose_gateway()], reacts_s=CHECKS_S),
    fault("check-password", "backend:galera-back", "denied", [run("node1", SET_PASSWORD("new"), SET_PASSWORD(""), "repair-database galera-back mariadb")],
          reacts_s=CHECKS_S),
    fault("left-disabled", f"backend:{KEYSTONE}-back", "maint",
          [runtime("{all}", *(f"disable server {KEYSTONE}-back/{name}" for name in SCENE.hosts),
                   undo=[f"enable server {KEYSTONE}-back/{name}" for name in SCENE.hosts])]),
    CHECK_STOPPED,
    # Only the script's own address is denied.
    fault("rate-limited", f"{KEYSTONE}-back {KEYSTONE}-front-2", r"\bden[yi]|\b429\b",
          [background("{other}", "poller", f"curl --silent --rate 5/s 'http://{SECOND_VIP}:5000/missing/[1-9999]'", "stop-interference poller")],
          reacts_s=10, latent=True),
    after_change(CHECK_STOPPED, *RENEWAL),
    while_cut_off(CHECK_STOPPED, "{other}"),
    fault("writer-killed", "backend:galera-back@node1 mariadb@node1", CRASHED, [kill("node1", "mariadb")], reacts_s=CHECKS_S),
]
