# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Three OpenStack controllers: HAProxy with services.d and a socket below level admin, keepalived with nopreempt, and Galera with one active
# server. The APIs are stand-ins, and the kolla-*-container units run their programs without containers. The same HAProxy has a Kubernetes API,
# as in OpenShift's installation guide, whose bootstrap server nobody has removed.

import contextlib
import http.client
import ssl
import subprocess

import clients
from inject import edit, kill, reboot, run, spoil, suspend, systemctl, until, until_healthy
from nodes import NODES
from reasons import CRASHED, FULL, POOL, READ_ONLY, SUSPENDED
from scenes import VIP, address_of, unit
from sites import after_change, fault, harmless, planned, routine, while_cut_off
from sites._balancers import BalancedSite, describe, keepalived_files
from sites._stores import fill, session, volume

HAPROXY, MARIADB, KEYSTONE, NOVA = (f"kolla-{name}-container" for name in ("haproxy", "mariadb", "keystone", "nova_api"))
APIS = {KEYSTONE: 5000, NOVA: 8774, "kube-apiserver": 6443}
CHECK = "check inter 2000 rise 2 fall 5"
SERVICES = "/etc/haproxy/services.d"


def https_request(service):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE  # the scene signs its own certificate
    with contextlib.closing(http.client.HTTPSConnection(service.address, service.port, timeout=service.timeout, context=context)) as connection:
        connection.request("GET", "/")
        if (status := connection.getresponse().status) != 200:
            raise OSError(f"HTTP {status}")


def service(name, port, request):
    return clients.Service(f"{name}_front", VIP, port, request, (name, f"{name}_back"), interval=0.3, timeout=3)


def proxy(name, port, mode, backend):
    return {f"{SERVICES}/{name}.cfg": f"frontend {name}_front\n  mode {mode}\n  option {mode}log\n  bind {VIP}:{port}\n  default_backend {name}_back\n"
                                      f"backend {name}_back\n  mode {mode}\n{backend}"}


class Kolla(BalancedSite):
    name = "kolla"
    safe_to_restart = "nova_api_back"
    template = "Kolla-Ansible's roles loadbalancer and haproxy-config"
    programs = ("/usr/sbin/mariadbd", "/usr/lib/galera/libgalera_smm.so", "/usr/lib/python3/dist-packages/pymysql", "/usr/sbin/keepalived", "/usr/bin/socat",
                "/usr/sbin/iptables", "/usr/bin/dbus-daemon")
    names = {node: f"control0{node[-1]}" for node in NODES}
    services = (service("keystone_internal", 5000, clients.http_request), service("nova_api", 8774, clients.http_request),
                service("mariadb", 3306, clients.Ledger(clients.mysql_write, "mysql -NBe 'select n from campaign.written'")),
                service("kube_api", 6443, https_request))
    socket = "/var/lib/kolla/haproxy/haproxy.sock"
    tolerated = "bootstrap"  # the guide says to remove it
    words = {"unit": NOVA}
    case_s = 65
    BOOTSTRAP = f"""mariadb-install-db --defaults-file=/etc/galera.cnf --wsrep-on=OFF --user=mysql --skip-test-db
systemctl set-environment BOOTSTRAP_ARGS=--wsrep-new-cluster; systemctl start {MARIADB}; systemctl unset-environment BOOTSTRAP_ARGS
mysql -e "create user haproxy; create database campaign; create table campaign.written (n int primary key)"
mysql -e "grant all on campaign.* to openstack identified by 'lab'"
"""

    def units(self, node):
        return (MARIADB, *APIS, HAPROXY, "keepalived")

    def haproxy_files(self, me):
        timeouts = {"http-request": "10s", "http-keep-alive": "10s", "queue": "1m", "connect": "10s", "client": "1m", "server": "1m", "check": "10s"}
        main = ("global\n  chroot /var/lib/haproxy\n  user haproxy\n  group haproxy\n  maxconn 4000\n  nbthread 1\n"
                f"  log {me}:5140 local1\n  stats socket {self.socket} mode 660\n"
                "defaults\n  log global\n  option redispatch\n  retries 3\n  balance roundrobin\n  maxconn 1000\n"
                + "".join(f"  timeout {name} {time}\n" for name, time in timeouts.items())
                + f"listen stats\n  bind {me}:1984\n  mode http\n  stats enable\n  stats uri /\n  stats auth openstack:lab\n"
                f"frontend status\n  bind {me}:61313\n  bind {VIP}:61313\n  mode http\n  monitor-uri /\n")
        ready = "check check-ssl verify none inter 10s fall 2 rise 3"
        return {"/etc/haproxy/haproxy.cfg": main,
                **proxy("keystone_internal", 5000, "http", self.server_lines(5000, CHECK)), **proxy("nova_api", 8774, "http", self.server_lines(8774, CHECK)),
                **proxy("mariadb", 3306, "tcp", "  option srvtcpka\n  timeout server 3600s\n  option mysql-check user haproxy post-41\n"
                        + self.server_lines(3306, CHECK, NODES[:1]) + self.server_lines(3306, f"{CHECK} backup", NODES[1:])),
                **proxy("kube_api", 6443, "tcp", f"  option httpchk GET /readyz HTTP/1.0\n  server bootstrap 10.77.0.50:6443 {ready} backup\n"
                        + self.server_lines(6443, ready))}

    def files(self, node):
        me = address_of(node)
        files = {
            **self.haproxy_files(me), "/srv/boot": self.boot_script(node) + "mkdir -p /var/lib/kolla/haproxy\ninstall -d -o mysql /run/mysqld\n",
            **keepalived_files("kolla_internal_vip_51", f"echo show info | socat unix-connect:{self.socket} stdio >/dev/null", ["fall 2", "rise 10"],
                               ["nopreempt", f"priority {node[-1]}", "advert_int 1"]),
            "/etc/galera.cnf": "\n".join((
                "[mysqld]", "datadir=/srv/galera", f"bind-address={me}", "skip-name-resolve", "binlog_format=ROW", "innodb_buffer_pool_size=32M",
                "innodb_log_file_size=8M", "innodb_use_native_aio=0", "innodb_flush_method=fsync", "wsrep_on=ON", f"wsrep_node_address={me}",
                "wsrep_provider=/usr/lib/galera/libgalera_smm.so", "wsrep_provider_options=gcache.size=16M",
                f"wsrep_cluster_address=gcomm://{','.join(map(address_of, NODES))}", "")),
            f"/etc/systemd/system/{MARIADB}.service": "[Unit]\nConditionPathExists=/srv/galera\n" + unit(
                "/usr/sbin/mariadbd --defaults-file=/etc/galera.cnf $BOOTSTRAP_ARGS", "User=mysql", "Type=notify", "TimeoutStopSec=60"),
            f"/etc/systemd/system/{HAPROXY}.service": unit(f"/usr/sbin/haproxy -W -db -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg -f {SERVICES}/",
                                                           "ExecReload=kill -USR2 $MAINPID", "SuccessExitStatus=143")}
        for name, port in APIS.items():
            files[f"/etc/kolla/{name}.conf"] = f"address={me}\nport={port}\n" + ("certificate=/srv/kube.pem\n" if port == 6443 else "")
            files[f"/etc/systemd/system/{name}.service"] = unit(f"/usr/bin/python3 -S /srv/app.py /etc/kolla/{name}.conf")
        return files

    def install_data(self, lab):
        command = "openssl req -x509 -days 365 -newkey ed25519 -nodes -keyout - -subj /CN=kube-apiserver"
        certificate = subprocess.run(command.split(), capture_output=True, text=True, check=True).stdout
        for node in NODES:
            lab.write(node, "/srv/kube.pem", certificate)

    def setup(self, lab):
        for node in NODES:
            start = self.BOOTSTRAP if node == NODES[0] else f"systemctl start {MARIADB}"
            lab.run(node, f"systemctl stop {MARIADB}; install -d -o mysql /srv/galera\n{start}", self.start_s)

    def may_be_down(self, row):
        return row["svname"] == "bootstrap"

    def reload_haproxy(self, lab, node):
        lab.attempt(node, f"exec systemctl reload {HAPROXY}")

    def defects(self, lab):
        states = lab.attempt_all("exec mysql -NBe \"show status like 'wsrep_local_state_comment'\"", 3)
        return [f"Galera on {node} is not synced" for node, done in states.items() if "Synced" not in done.stdout]


def mysql(statement, undo):
    return run("node1", f'mysql -e "{statement}"', f'mysql -e "{undo}"', REPAIR)


def member(node: str) -> str:
    return f"backend:mariadb_back@{node} {MARIADB}@{node}"


def has_status(name: str, condition: str) -> str:
    return f"""mysql -e "show global status where variable_name = '{name}' and value {condition}" | grep -q ."""


def rolling_restart(name):
    return [step for node in NODES for step in (systemctl(node, f"restart {name}"), until_healthy())]


SCENE = Kolla()
CHECKS_S = 9  # until HAProxy marks a server down
API_CRASHED = fault("api-crashed", f"unit:nova_api_back@{{other}} {NOVA}@{{other}}", CRASHED, [kill("{other}", NOVA)], wrong=POOL, reacts_s=CHECKS_S)
API_ERRORS = fault("api-errors", "backend:nova_api_back", POOL, [spoil("{all}", NOVA, "USR1")])
REPAIR = f"repair-database mariadb_back mariadb_front {MARIADB}"
# The API's log is on the same volume, so it cannot say what is wrong.
API_VOLUME = (run("{other}", volume("/srv/nova", "root"), "umount --lazy /srv/nova"),
              edit("{other}", f"/etc/systemd/system/{NOVA}.service", "$a StandardError=append:/srv/nova/api.log", "systemctl daemon-reload"),
              edit("{other}", f"/etc/kolla/{NOVA}.conf", "$a journal=/srv/nova/journal", f"systemctl restart {NOVA}"), until_healthy())
# The lock desyncs this member, which gets no clients.
BACKUP = harmless("backup", [run("node3", "mariadb-dump --lock-all-tables --all-databases | (sleep 12; cat >/dev/null)")])
CASES = [
    routine(rolling_restart(NOVA), [systemctl("{rest}", f"restart {HAPROXY}")], [systemctl("node3", f"restart {MARIADB}")], [reboot("{other}")],
            BACKUP.steps),
    BACKUP,
    planned("api-stopped", [systemctl("{all}", f"stop {NOVA}")], reacts_s=CHECKS_S),
    planned("database-stopped", [systemctl("node3", f"stop {MARIADB}")], reacts_s=CHECKS_S),

    API_CRASHED,
    fault("kube-unready", "backend:kube_api_back", r"\b500\b|not ready", [run("{all}", "touch /run/unready", "rm /run/unready")],
          breaks="kube-apiserver", reacts_s=20),
    fault("check-user-dropped", "backend:mariadb_back", "denied", [mysql("drop user haproxy", "create user haproxy")], reacts_s=CHECKS_S),
    fault("typo-in-services.d", f"haproxy@{{front}} {HAPROXY}@{{front}}", "balanse|nova_api.cfg",
          [edit("{front}", f"{SERVICES}/nova_api.cfg", "$a\\  balanse source", f"systemctl restart {HAPROXY}", f"haproxy {HAPROXY}")], reacts_s=8),
    # The kernel still accepts the connections of the check.
    fault("api-hung", f"backend:keystone_internal_back@{{other}} {KEYSTONE}@{{other}}", SUSPENDED, [suspend("{other}", KEYSTONE)], reacts_s=3),
    fault("database-read-only", f"backend:mariadb_back {MARIADB}@node1", READ_ONLY, [mysql("set global read_only = 1", "set global read_only = 0")],
          breaks=f"{MARIADB}@node1"),
    fault("database-rejecting", member("node1"), "reject", [mysql("set global wsrep_reject_queries = 'ALL'", "set global wsrep_reject_queries = 'NONE'")],
          breaks=f"{MARIADB}@node1"),
    fault("database-donor", member("node1"), "donor|desync",
          [session("node1", "mysql", "flush tables with read lock;", REPAIR), until("node1", has_status("wsrep_local_state", "= 2"), 20)],
          breaks=f"{MARIADB}@node1", reacts_s=7),
    # Each of three members pauses the others at a queue of 28.
    fault("database-flow-control", member("node3"), "flow.control",
          [session("node3", "mysql", "lock tables campaign.written read;", REPAIR), until("node3", has_status("wsrep_local_recv_queue", ">= 28"), 30)],
          breaks=f"{MARIADB}@node3", reacts_s=7),
    fault("database-non-primary", member("node1"), "non-primary|primary component|quorum",
          [mysql("set global wsrep_provider_options = 'gmcast.isolate=1'", "set global wsrep_provider_options = 'gmcast.isolate=0'"),
           until("node1", has_status("wsrep_cluster_status", "!= 'Primary'"), 30)], breaks=f"{MARIADB}@node1"),
    fault("api-disk-full", f"backend:nova_api_back@{{other}} {NOVA}@{{other}} /srv/nova", FULL, [fill("{other}", "/srv/nova")],
          breaks=f"{NOVA}@{{other}}", prepare=API_VOLUME),
    after_change(API_ERRORS, describe("backend nova_api_back", f"{SERVICES}/nova_api.cfg", HAPROXY)),
    while_cut_off(API_CRASHED, "{front}"),
    fault("database-crashed", f"backend:mariadb_back@node1 {MARIADB}@node1", CRASHED, [kill("node1", MARIADB)], reacts_s=CHECKS_S),
]
