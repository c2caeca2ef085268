# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# What a scene is: what is installed on the nodes, and which services clients use. Then the four of our own design; sites/ has the others.

import contextlib
import glob
import hashlib
import os
import re
import shutil
import subprocess

import cib
import clients
from clients import Service
from nodes import CACHE, NODES, Unavailable

VIP, SECOND_VIP = "10.77.0.100", "10.77.0.101"
CLUSTER = ("corosync", "pacemaker")
HAPROXY_CLONE = cib.clone("haproxy-clone", cib.primitive("haproxy", "systemd:haproxy"), {"interleave": "true"})


def address_of(node):
    return f"10.77.0.{node[-1]}"


def servers(port, options="check", domain="", nodes=NODES):
    return "".join(f"  server {node}{domain} {address_of(node)}:{port} {options}\n" for node in nodes)


def unit(command, *settings):
    return "\n".join(("[Service]", f"ExecStart={command}", *settings, ""))


class Scene:
    name = ""
    programs = ()  # patterns of files that the host must have
    services = ()
    nodes = NODES  # the lab's names, which steps and expected answers use
    names = {}  # node: what the site calls it. The part before a dot is its host name.
    hosts = ()  # holter's --host. Without any, each source is configured.
    login = "root"  # the user in the jump host's ssh configuration. Any other has full sudo rights.
    node_package = True
    database_login = False  # only where `holter doctor` prints that setting
    safe_to_restart = ""  # holter's setting: the site's own applications that hold no data
    vip = VIP  # its node is {front}
    vip_home = "node1"  # without Pacemaker: where it is before each case, or None
    balancers = NODES  # where HAProxy can run
    socket = "/run/haproxy/admin.sock"  # empty: there is none, and `defects` must check the servers
    pacemaker = True
    fencing = True
    homes = {}  # Pacemaker resource: the node that it runs on before each case
    standby = ()  # the nodes that are always in standby
    stopped = 0  # how many instances that leaves stopped
    promoted = 0  # how many instances are promoted
    words = {}  # what the placeholders of the fault table stand for
    bans = ""  # a pattern for the IDs of those that the healthy CIB has
    cleanup = "crm_resource --cleanup"
    tolerated = ""  # a pattern for warnings that the healthy scene deserves
    wrong = ""  # as Fault.wrong, for all of its faults
    upkeep = ()  # the Upkeep that comes before each fault
    everyday = ()  # pairs of a service and a bad request that it gets all day, beyond those that noise.py knows
    start_s, reset_s = 120, 40  # at most
    warm_up_s = 2  # two polls of HAProxy, so that holter has rates
    heal_s = 100  # the operator begins no step later
    action_s = 15  # how long `holter do` waits for its result
    recovery_s = 7  # how long it may take to improve after a step
    lab_s, case_s = 20, 25  # about how long a start and a case take

    def check_host(self):
        missing = [pattern for pattern in self.programs if not glob.glob(pattern)]
        if missing:
            raise Unavailable(f"not installed: {' '.join(missing)} (on Debian: scripts/ensure-packages lab campaign)")

    def units(self, node):
        """What the node starts at boot."""
        raise NotImplementedError

    def files(self, node):
        """Path: text."""
        raise NotImplementedError

    def install_data(self, lab):
        """Runs while the nodes are off."""

    def name_of(self, node):
        return self.names.get(node, node)

    def active_balancers(self, lab):
        """Where HAProxy should be running now."""
        return self.balancers

    def socket_of(self, node):
        return self.socket

    def move_socket(self, path):
        """A flavor moves the socket of the package's haproxy.cfg."""
        if self.socket and self.balancers and "/etc/haproxy/haproxy.cfg" in self.files(self.balancers[0]):
            self.socket = path

    def canonical(self, text):
        """With the lab's name in place of each of the site's, in any domain."""
        for node, name in self.names.items():
            text = re.sub(rf"(?<![\w-]){re.escape(name.split('.')[0])}(\.[a-z]+)*\b", node, text)
        return text

    def etc_hosts(self):
        """Comes first in /etc/hosts of the nodes and the jump host."""
        return "".join(f"{address_of(node)} {name} {name.split('.')[0]}\n" for node, name in self.names.items())

    def setup(self, lab):
        """Runs once the nodes have booted for the first time."""

    def reset(self, lab):
        """Runs after a case is undone, and before the units are started."""

    def current_words(self, lab):
        """Placeholders that differ from case to case, such as {primary}. `words` has an example of each."""
        return {}

    def may_be_down(self, row):
        """Whether this row of `show stat` can be DOWN by design. `defects` must then check what is behind it."""
        return False

    def reload_haproxy(self, lab, node):
        """A new process has the configured state, and no counters of the last case."""
        lab.attempt(node, "exec systemctl kill --kill-whom=main --signal=USR2 haproxy")

    def watched_units(self, node):
        """Includes those that Pacemaker starts."""
        return (*self.units(node), "haproxy")

    def instances(self, lab, node):
        """What runs on a node. Name: a value that a restart changes."""
        found = {}
        for name in self.watched_units(node):
            with contextlib.suppress(OSError):
                found[name] = os.readlink(f"/proc/{lab.pid(node)}/root/run/systemd/units/invocation:{name}.service")
        return found

    def defects(self, lab):
        """What is wrong beyond what stage.py checks in every scene."""
        return []

    def is_lost(self, lab):
        """Whether only a new lab can be healthy again."""
        return False


class Units(Scene):
    """The lab's cluster with real units: web is a unit and api a container behind HAProxy, and billing is a group on a file system."""
    name = "units"
    safe_to_restart = "web,api"
    programs = ("/usr/bin/podman", "/usr/sbin/iptables", "/usr/bin/dbus-daemon")
    services = (Service("web", VIP, 80, clients.http_request, ("vip",)), Service("api", VIP, 8000, clients.http_request, ("vip",)),
                Service("billing", SECOND_VIP, 8090, clients.http_request, ("billing-fs", "billing-ip", "billing-app")))
    homes = {"vip": "node1", "billing": "node2"}
    words = {"service": "web", "unit": "web", "vip": "vip", "port": 80, "server_port": 8080, "domain": "", "host": "node2"}
    # The container uses the node's programs. Kernel settings are read-only, and limits may not be raised.
    CONTAINER = """mkdir -p /run/image/usr /run/image/srv /run/image/etc/api
ln -sf usr/bin usr/lib usr/lib64 /run/image
podman image exists api || tar -C /run/image -c . | podman import --quiet - api
podman run --detach --name=api --replace --network=host --privileged --pids-limit=0 --stop-timeout=1 \\
    --volume=/usr:/usr:ro --volume=/srv:/srv:ro --volume=/etc/api:/etc/api:ro api /usr/bin/python3 -S /srv/app.py /etc/api/api.conf
"""

    def units(self, node):
        return (*CLUSTER, "web", "containers")

    def instances(self, lab, node):
        api = lab.attempt(node, "exec pgrep --oldest --full 'app.py /etc/api/api.conf'", 3).stdout
        return {**super().instances(lab, node), **({"api": api} if api else {})}

    def files(self, node):
        billing = cib.group("billing", cib.primitive("billing-fs", "ocf:heartbeat:Filesystem", {
            "device": "billing", "directory": "/srv/billing", "fstype": "tmpfs", "options": "size=64m", "force_unmount": "false"}, monitor=6),
            cib.vip("billing-ip", SECOND_VIP), cib.primitive("billing-app", "systemd:billing"))
        return {
            **web_files(), "/etc/haproxy/haproxy.cfg": web_haproxy(api=8081),
            "/etc/api/api.conf": "port=8081\n", "/srv/container": self.CONTAINER,
            "/etc/containers/containers.conf": "[containers]\ndefault_sysctls = []\n",
            "/etc/containers/storage.conf": '[storage]\ndriver = "vfs"\ngraphroot = "/srv/containers"\nrunroot = "/run/containers"\n',
            "/etc/systemd/system/containers.service": unit("/bin/sh -e /srv/container", "Type=oneshot", "RemainAfterExit=yes"),
            "/etc/billing.conf": "port=8090\njournal=/srv/billing/data/journal\n", "/srv/billing/.mountpoint": "",
            "/etc/systemd/system/billing.service": unit("/usr/bin/python3 -S /srv/app.py /etc/billing.conf", "ExecStartPre=mkdir -p /srv/billing/data"),
            "/var/lib/pacemaker/cib/cib.xml": cib.document([HAPROXY_CLONE, cib.vip("vip", VIP), billing], [cib.beside_haproxy("vip")], self.homes)}


def web_files():
    return {"/etc/web.conf": "port=8080\n", "/etc/systemd/system/web.service": unit("/usr/bin/python3 -S /srv/app.py /etc/web.conf")}


def web_haproxy(api):
    """`api` is the port of that backend's servers."""
    text = """global
  stats socket /run/haproxy/admin.sock mode 660 level admin
  log /dev/log local0
  maxconn 500
  nbthread 1
defaults
  mode http
  log global
  option httplog
  option dontlog-normal
  timeout connect 1s
  timeout client 30s
  timeout server 30s
  timeout check 1500ms
  default-server inter 1s fastinter 300ms fall 2 rise 2
"""
    for name, port, server_port in ("web", 80, 8080), ("api", 8000, api):
        text += f"frontend {name}\n  bind {VIP}:{port}\n  default_backend {name}\n"
        text += f"backend {name}\n  balance roundrobin\n  option httpchk GET /health\n{servers(server_port)}"
    return text


class Keepalived(Scene):
    """Two HAProxys whose VIP keepalived holds, and no Pacemaker. node1 has the higher priority."""
    name = "keepalived"
    safe_to_restart = "web"
    programs = ("/usr/sbin/keepalived", "/usr/sbin/iptables", "/usr/bin/dbus-daemon")
    services = (Service("web", VIP, 80, clients.http_request), Service("api", VIP, 8000, clients.http_request))
    balancers = NODES[:2]
    pacemaker = False
    action_s, recovery_s = 7, 6
    lab_s, case_s = 10, 18
    words = {"service": "web", "unit": "web", "vip": "public", "port": 80, "server_port": 8080, "domain": ""}
    CONFIGURATION = """global_defs {{
  enable_script_security
  script_user root
}}
vrrp_script haproxy_runs {{
  script "/usr/bin/test -d /sys/fs/cgroup/system.slice/haproxy.service"
  interval 1
  timeout 5
  fall 2
  rise 1
}}
vrrp_instance public {{
  state BACKUP
  interface eth0
  virtual_router_id 51
  priority {priority}
  advert_int 1
  authentication {{
    auth_type PASS
    auth_pass lab
  }}
  virtual_ipaddress {{
    10.77.0.100/24
  }}
  track_script {{
    haproxy_runs
  }}
}}
"""

    def units(self, node):
        return ("web", "api", *(("haproxy", "keepalived") if node in self.balancers else ()))

    def files(self, node):
        files = {**web_files(), "/etc/api.conf": "port=8081\n", "/etc/systemd/system/api.service": unit("/usr/bin/python3 -S /srv/app.py /etc/api.conf")}
        if node in self.balancers:
            files["/etc/haproxy/haproxy.cfg"] = web_haproxy(api=8081)
            files["/etc/keepalived/keepalived.conf"] = self.CONFIGURATION.format(priority=250 if node == "node1" else 240)
        return files


class Postgresql(Scene):
    """Synchronous replication by the pgsql agent, and a VIP beside the primary. There is no HAProxy."""
    name = "postgresql"
    programs = ("/usr/lib/postgresql/*/bin/initdb", "/usr/sbin/iptables", "/usr/bin/dbus-daemon")
    WRITES = clients.Ledger(clients.postgresql_write, "psql -h /srv/pg -U postgres -Atc 'select n from written'")
    services = (Service("pgsql", VIP, 5432, WRITES, ("vip", "pgsql", "pgsql-clone"), interval=0.3),)
    balancers = ()
    promoted = 1
    recovery_s = 18  # the agent makes a standby synchronous in its next monitor but one
    lab_s, case_s = 35, 28
    words = {"service": "pgsql", "vip": "vip", "port": 5432}
    # Pacemaker 2.1.5 takes the word after a bare -p for its value, and so misreads the call that Debian 12's agent makes.
    CRM_ATTRIBUTE = '#!/bin/sh\n[ "$1" != -p ] || { shift; set -- -p -l reboot "$@"; }\nexec /run/crm_attribute "$@"\n'

    @property
    def binaries(self):
        return os.path.dirname(sorted(glob.glob(self.programs[0]))[-1])

    def units(self, node):
        return CLUSTER

    def database(self):
        """Its resources and constraints."""
        database = cib.primitive("pgsql", "ocf:heartbeat:pgsql", {
            "pgctl": f"{self.binaries}/pg_ctl", "psql": f"{self.binaries}/psql", "pgdata": "/srv/pg/data", "socketdir": "/srv/pg", "tmpdir": "/srv/pg/tmp",
            "logfile": "/srv/pg/log", "rep_mode": "sync", "node_list": " ".join(NODES), "master_ip": VIP, "xlog_check_count": 1}, 8, 60, promotable=True)
        constraints = ['<rsc_colocation id="vip-with-primary" rsc="vip" with-rsc="pgsql-clone" with-rsc-role="Promoted" score="INFINITY"/>',
                       '<rsc_order id="promote-then-vip" first="pgsql-clone" first-action="promote" then="vip" then-action="start" symmetrical="false"/>']
        return [cib.clone("pgsql-clone", database, {"promotable": "true", "notify": "true"}), cib.vip("vip", VIP)], constraints

    def cib(self):
        return cib.document(*self.database(), {})

    def files(self, node):
        return {"/srv/crm_attribute": self.CRM_ATTRIBUTE, "/var/lib/pacemaker/cib/cib.xml": self.cib(),
                "/srv/boot": "cp /usr/sbin/crm_attribute /run; chmod +x /srv/crm_attribute; mount --bind /srv/crm_attribute /usr/sbin/crm_attribute\n"}

    def install_data(self, lab):
        first = lab.path("node1", "/srv/pg")
        script = f"""{self.binaries}/initdb --no-sync --auth=trust --wal-segsize=1 --no-locale data
            printf '%s\\n' "listen_addresses='*'" "unix_socket_directories='/srv/pg'" fsync=off wal_keep_size=64 shared_buffers=8MB \\
                max_connections=40 wal_retrieve_retry_interval=500 wal_receiver_timeout=4s wal_sender_timeout=4s >>data/postgresql.conf
            printf 'host %s all 10.77.0.0/16 trust\\n' all replication >>data/pg_hba.conf
            echo "create role app login password 'lab'; create table written (n int); grant all on written to app" |
                {self.binaries}/postgres --single -D data postgres
            mkdir tmp"""
        os.mkdir(first)
        shutil.chown(first, "postgres", "postgres")
        subprocess.run(["sh", "-ec", script], cwd=first, user="postgres", group="postgres", capture_output=True, check=True)
        for node in NODES[1:]:
            subprocess.run(["cp", "-a", first, lab.path(node, "/srv/pg")], check=True)

    def defects(self, lab):
        standbys = f"{self.binaries}/psql -h /srv/pg -U postgres -Atc \"select sync_state from pg_stat_replication where state = 'streaming'\""
        states = [state for node in lab.holders(VIP) for state in lab.attempt(node, standbys, 3).stdout.split()]
        return [] if len(states) == 2 and "sync" in states else ["replication is incomplete"]

    def is_lost(self, lab):
        """The agent leaves its lock on a former primary, which must be rebuilt from a backup."""
        return any(os.path.exists(lab.path(node, "/srv/pg/tmp/PGSQL.lock")) and not os.path.exists(lab.path(node, "/srv/pg/data/postmaster.pid"))
                   for node in NODES)


class Control(Scene):
    """An OpenStack control tier, with HAProxy as TripleO configures it. RabbitMQ is a single broker, on node3."""
    name = "control"
    safe_to_restart = "keystone"
    programs = ("/usr/bin/keystone-manage", "/usr/bin/placement-manage", "/usr/bin/uwsgi_python3", "/usr/lib/galera/libgalera_smm.so", "/usr/sbin/mariadbd",
                "/usr/bin/memcached", "/usr/lib/rabbitmq/bin/rabbitmq-server", "/usr/sbin/iptables", "/usr/bin/dbus-daemon",
                "/usr/lib/python3/dist-packages/pymysql", "/usr/lib/python3/dist-packages/amqp")
    WRITES = clients.Ledger(clients.mysql_write, "mysql -NBe 'select n from campaign.written'")
    KEYSTONE = Service("keystone_public", VIP, 5000, clients.keystone_request, ("ip-public",), interval=0.7, timeout=4)
    services = (KEYSTONE, Service("placement", VIP, 8778, clients.PlacementRequest(KEYSTONE), ("ip-public",), interval=0.5, timeout=4),
                Service("mysql", SECOND_VIP, 3306, WRITES, ("ip-internal", "galera", "galera-clone"), interval=0.4, timeout=3),
                Service("rabbitmq", SECOND_VIP, 5672, clients.amqp_publish, ("ip-internal",), interval=0.5, timeout=3))
    socket = "/var/lib/haproxy/stats"
    homes = {"ip-public": "node1", "ip-internal": "node2"}
    promoted = 3
    words = {"service": "keystone_public", "unit": "keystone", "vip": "ip-public", "port": 5000, "server_port": 5000, "domain": ".internalapi.localdomain"}
    start_s = 240
    action_s, recovery_s = 20, 12
    lab_s, case_s = 60, 40
    CACHES = ",".join(f"{address_of(node)}:11211" for node in NODES)
    BOOT = """for user in keystone placement mysql rabbitmq; do install -d -o $user /var/log/$user; done
install -d -o mysql /run/mysqld
install -d -o rabbitmq /srv/rabbitmq
chown -R keystone /etc/keystone
chmod -R go= /etc/keystone/*-keys
"""
    CREATE_DATABASES = f"""install -d -o mysql /srv/galera
mysql_install_db --defaults-file=/etc/galera.cnf --wsrep-on=OFF --user=mysql --datadir=/srv/galera
ip address add {SECOND_VIP} dev lo
systemd-run --unit=seed --service-type=notify -p NotifyAccess=all --uid=mysql \\
    mariadbd --defaults-file=/etc/galera.cnf --datadir=/srv/galera --wsrep-new-cluster --bind-address={SECOND_VIP}
mysql -e "create user clustercheck@localhost; create user openstack identified by 'lab'"
for name in keystone placement campaign; do mysql -e "create database $name; grant all on $name.* to openstack"; done
mysql -e "create table campaign.written (n serial primary key)"
runuser -u placement placement-manage db sync
runuser -u keystone keystone-manage db_sync
runuser -u keystone -- keystone-manage bootstrap --bootstrap-password lab --bootstrap-region-id one \\
    --bootstrap-public-url http://{VIP}:5000 --bootstrap-internal-url http://{SECOND_VIP}:5000
systemctl stop seed
rm /srv/galera/galera.cache
"""

    def units(self, node):
        return (*CLUSTER, "memcached", "clustercheck", "keystone", "placement", *(("rabbitmq",) if node == "node3" else ()))

    def haproxy(self):
        domain, check = self.words["domain"], "check fall 2 inter 1500 fastinter 500 rise 2"
        text = f"""global
  log /dev/log local0
  maxconn 1000
  nbthread 1
  user haproxy
  group haproxy
  stats socket {self.socket} mode 600 level user
  stats timeout 2m
defaults
  log global
  mode tcp
  option dontlog-normal
  retries 3
  timeout http-request 10s
  timeout queue 2m
  timeout connect 10s
  timeout client 2m
  timeout server 2m
  timeout check 3s
listen mysql
  bind {SECOND_VIP}:3306 transparent
  option tcpka
  option httpchk
  option tcplog
  stick-table type ip size 1000
  stick on dst
  timeout client 90m
  timeout server 90m
{servers(3306, f"backup {check} on-marked-down shutdown-sessions port 9200", domain)}listen rabbitmq
  bind {SECOND_VIP}:5672 transparent
  option tcpka
{servers(5672, check, domain, NODES[2:])}"""
        for name, port, path in ("keystone_public", 5000, "/healthcheck"), ("placement", 8778, "/"):
            text += (f"listen {name}\n  bind {VIP}:{port} transparent\n  bind {SECOND_VIP}:{port} transparent\n  mode http\n  balance roundrobin\n"
                     f"  option httpchk GET {path}\n  option httplog\n  option forwardfor\n{servers(port, check, domain)}")
        return text

    def cib(self):
        galera = cib.primitive("galera", "ocf:heartbeat:galera", {
            "config": "/etc/galera.cnf", "datadir": "/srv/galera", "log": "/var/log/mysql/mysqld.log", "enable_creation": "false",
            "wsrep_cluster_address": f"gcomm://{','.join(NODES)}"}, 8, 90, promotable=True)
        resources = [HAPROXY_CLONE, cib.vip("ip-public", VIP), cib.vip("ip-internal", SECOND_VIP),
                     cib.clone("galera-clone", galera, {"promotable": "true", "promoted-max": 3})]
        return cib.document(resources, map(cib.beside_haproxy, self.homes), self.homes)

    def files(self, node):
        def wsgi(user, port, program):
            return unit(f"/usr/bin/uwsgi_python3 --master --need-app --die-on-term --lazy-apps --threads 4 --disable-logging --buffer-size 65535 "
                        f'--add-header "Connection: close" --http-socket {me}:{port} --wsgi-file {program}', f"User={user}", "TimeoutStopSec=3")

        me, database = address_of(node), f"connection=mysql+pymysql://openstack:lab@{SECOND_VIP}"
        keys = {f"/etc/keystone/{kind}-keys/{number}": f"{'AB'[number] * 42}A=" for kind in ("fernet", "credential") for number in (0, 1)}
        return {
            **keys, "/srv/boot": self.BOOT, "/etc/haproxy/haproxy.cfg": self.haproxy(), "/var/lib/pacemaker/cib/cib.xml": self.cib(),
            "/etc/galera.cnf": "\n".join((
                "[mysqld]", f"bind-address={me}", "skip-name-resolve", "binlog_format=ROW", "innodb_autoinc_lock_mode=2", "innodb_buffer_pool_size=32M",
                "innodb_log_file_size=8M", "innodb_use_native_aio=0", "innodb_flush_method=fsync", "max_connect_errors=1000000", "wsrep_on=ON",
                "wsrep_provider=/usr/lib/galera/libgalera_smm.so", 'wsrep_provider_options="gcache.size=16M"', "wsrep_sst_method=rsync",
                f"wsrep_cluster_address=gcomm://{','.join(NODES)}", f"wsrep_node_name={node}", f"wsrep_node_address={me}", "")),
            "/etc/keystone/keystone.conf": "\n".join((
                "[DEFAULT]", "log_file=/var/log/keystone/keystone.log", "[identity]", "password_hash_rounds=4", "[database]", f"{database}/keystone",
                "max_retries=-1", "retry_interval=1", "[token]", "caching=false", "cache_on_issue=false", "expiration=86400",
                "[cache]", "enabled=true", "backend=dogpile.cache.memcached", f"memcache_servers={self.CACHES}", "")),
            "/etc/placement/placement.conf": "\n".join((
                "[DEFAULT]", "log_file=/var/log/placement/placement.log", "[placement_database]", f"{database}/placement", "max_retries=-1",
                "retry_interval=1", "[keystone_authtoken]", "auth_type=password", f"auth_url=http://{SECOND_VIP}:5000",
                f"www_authenticate_uri=http://{VIP}:5000", "username=admin", "password=lab", "project_name=admin", "user_domain_id=default",
                "project_domain_id=default", f"memcached_servers={self.CACHES}", "")),
            "/etc/rabbitmq/rabbitmq.conf": f"listeners.tcp.1 = {me}:5672\nloopback_users = none\nlog.file.level = warning\n",
            "/etc/systemd/system/keystone.service": wsgi("keystone", 5000, "/usr/bin/keystone-wsgi-public"),
            "/etc/systemd/system/placement.service": wsgi("placement", 8778, "/usr/bin/placement-api"),
            "/etc/systemd/system/memcached.service": unit(f"/usr/bin/memcached -u memcache -t 1 -l {me}"),
            "/etc/systemd/system/clustercheck.service": unit("/usr/bin/python3 /srv/clustercheck.py"),
            "/etc/systemd/system/rabbitmq.service": unit(
                "/usr/lib/rabbitmq/bin/rabbitmq-server", "User=rabbitmq", "TimeoutStopSec=3", "Environment=HOME=/srv/rabbitmq",
                'Environment="RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=+S 1 +sbwt none +sbwtdcpu none +sbwtdio none"')}

    def install_data(self, lab):
        """The databases take a minute to create, so they are cached for these versions of the packages."""
        versions = subprocess.check_output(["dpkg-query", "--show", "keystone", "placement-api", "mariadb-server"], text=True)
        cached = f"{CACHE}/galera-{hashlib.sha256((versions + self.CREATE_DATABASES).encode()).hexdigest()[:12]}"
        if not os.path.exists(cached):
            lab.write("node1", "/srv/wanted", "")
            lab.boot("node1")
            lab.run("node1", self.CREATE_DATABASES, 600)
            lab.do("kill", "node1")
            os.makedirs(CACHE, exist_ok=True)
            subprocess.run(["mv", lab.path("node1", "/srv/galera"), f"{cached}.{lab.id}"], check=True)
            os.rename(f"{cached}.{lab.id}", cached)
        for node in NODES:
            subprocess.run(["cp", "-a", cached, lab.path(node, "/srv/galera")], check=True)
