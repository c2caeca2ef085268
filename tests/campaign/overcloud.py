# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# What is installed on the nodes of the scene `tripleo`. The bundles, the VIPs and haproxy.cfg follow openstack/puppet-tripleo at 06c4aa74:
# manifests/haproxy.pp, pacemaker/haproxy_with_vip.pp and profile/pacemaker/**/*_bundle.pp. The lab's link 0 is ctlplane, and link 1 internalapi.

import os
import subprocess

import pcs

CONTROLLERS = {"node1": "controller-0", "node2": "controller-1", "node3": "controller-2"}
NAMES = {**CONTROLLERS, "node4": "compute-0"}
PUBLIC_VIP, INTERNAL_VIP, REDIS_VIP = VIPS = "10.77.0.100", "10.77.1.100", "10.77.1.101"
GENERATED = "/var/lib/config-data/puppet-generated"
HAPROXY_CFG = f"{GENERATED}/haproxy/etc/haproxy/haproxy.cfg"
BASE_IMAGE = "undercloud.ctlplane:8787/tripleo/base:current"
UNIT_CONTAINERS = ("keystone", "clustercheck")
MESSAGING_CONTAINERS = ("rabbitmq", "nova_api")
COOKIE = "/var/lib/rabbitmq/.erlang.cookie"
WRITE_COOKIE = f"echo lab >{COOKIE}; chown rabbitmq {COOKIE}; chmod 400 {COOKIE}\n"
HOSTS = "".join(f"10.77.1.{node[-1]} {name}.localdomain {name}\n10.77.1.{node[-1]} {name}.internalapi.localdomain {name}.internalapi\n"
                f"10.77.0.{node[-1]} {name}.ctlplane.localdomain {name}.ctlplane\n" for node, name in NAMES.items())


def internal(node):
    return f"10.77.1.{node[-1]}"


def image(name):
    return f"cluster.common.tag/openstack-{name}:pcmklatest"


def log_options(name):
    return f"--log-driver=k8s-file --log-opt path=/var/log/containers/stdouts/{name}.log"


# The undercloud cannot log in on internalapi, where the nodes' own names point.
BOOT = f"""mount --bind /srv/bin /usr/local/bin
chmod +x /usr/local/bin/*
iptables -A INPUT -s 10.77.1.254 -p tcp --dport 22 -j REJECT
mkdir -p /var/log/containers/stdouts /var/log/pacemaker/bundles
for name in mysql redis $(ls {GENERATED} | grep rabbitmq); do
    install -d -o $name -g $name /srv/$name /var/log/containers/$name
    mount --bind /srv/$name /var/lib/$name
done
"""
# The image has only /etc, and containers.conf lends it the node's /usr. The agents find a promoted instance only if root's shell is bash.
DEPLOY = f"""! podman image exists {BASE_IMAGE} || exit 0
mkdir /run/image
cd /run/image
mkdir -p usr etc/libqb root run/mysqld run/resource-agents var/log var/lib/pacemaker/cores
mkdir -m 1777 tmp var/tmp
install -d -o mysql run/mysql
ln -s usr/bin usr/sbin usr/lib usr/lib64 .
ln -s ../run var
ln -s /var/lib/mysql/mysql.sock run/mysqld/mysqld.sock
touch etc/libqb/force-filesystem-sockets
for name in group alternatives pam.d security login.defs ld.so.cache nsswitch.conf services protocols; do cp -a /etc/$name etc; done
sed 's/:x:/:*:/; /^root:/s,/sh$,/bash,' /etc/passwd >etc/passwd
tar -c . | podman import --quiet --change='ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin' - {BASE_IMAGE}
podman tag {BASE_IMAGE} {' '.join(map(image, ('haproxy', 'mariadb', 'redis', 'rabbitmq', 'cinder-volume')))}
for name in $(ls /etc/systemd/system | sed -n 's/^tripleo_\\(.*\\).service$/\\1/p'); do
    volumes=--volume=/var/lib/mysql:/var/lib/mysql
    [ $name != rabbitmq ] || volumes="-v /var/lib/$name:/var/lib/$name -v /var/log/containers/$name:/var/log/$name -v /etc/hosts:/etc/hosts:ro"
    podman create --name=$name --network=host --conmon-pidfile=/run/$name.pid --label=managed_by=tripleo-Controller {log_options('$name')} \\
        --stop-signal=INT $volumes --volume={GENERATED}/$name:/var/lib/kolla/config_files/src:ro {BASE_IMAGE} kolla_start
done
"""
KOLLA_START = "#!/bin/sh\ncp -R /var/lib/kolla/config_files/src/. / && . /run_command\n"
# Debian's pacemaker-remote conflicts with pacemaker, so it cannot be installed.
UNPACK_REMOTED = "apt-get download pacemaker-remote=$(dpkg-query --show --showformat='${Version}' pacemaker); dpkg --extract ./*.deb ."
GALERA = ("skip-name-resolve", "binlog_format=ROW", "innodb_autoinc_lock_mode=2", "innodb_buffer_pool_size=32M", "innodb_log_file_size=8M",
          "innodb_use_native_aio=0", "innodb_flush_method=fsync", "max_connect_errors=1000000", "wsrep_on=ON", "wsrep_cluster_name=galera_cluster",
          "wsrep_provider=/usr/lib/galera/libgalera_smm.so", "wsrep_provider_options=gcache.size=16M", "wsrep_sst_method=rsync")
# Members that start from the same state need no snapshot transfer.
SEED_GALERA = f"""install -d -o mysql -g mysql mysql
options="--no-defaults --user=mysql --datadir=$PWD/mysql --socket=$PWD/mysql/seed.sock --pid-file=seed.pid --{' --'.join(GALERA)}"
mariadb-install-db $options --wsrep-on=OFF --skip-test-db
timeout 120 unshare --net sh -c "ip link set lo up; exec mariadbd $options --wsrep-cluster-address=gcomm:// --wsrep-node-address=127.0.0.1" &
until mariadb --socket=mysql/seed.sock -e 'create database campaign'; do kill -0 $!; sleep 0.5; done
mariadb --socket=mysql/seed.sock -e "create user clustercheck@localhost; grant all on campaign.* to openstack identified by 'lab';
    create table campaign.written (n serial primary key); shutdown"
wait
rm mysql/galera.cache
"""


def servers(port, options):
    return "\n".join(f"  server {name}.internalapi.localdomain {internal(node)}:{port} {options}" for node, name in CONTROLLERS.items())


def haproxy_cfg():
    return rf"""global
  daemon
  group haproxy
  log /dev/log local0
  maxconn 4096
  pidfile /var/run/haproxy.pid
  stats socket /var/lib/haproxy/stats mode 600 level user
  stats timeout 2m
  user haproxy
defaults
  log global
  maxconn 4096
  mode tcp
  retries 3
  timeout http-request 10s
  timeout queue 2m
  timeout connect 10s
  timeout client 2m
  timeout server 2m
  timeout check 10s
listen keystone_public
  bind {PUBLIC_VIP}:5000 transparent
  bind {INTERNAL_VIP}:5000 transparent
  mode http
  option httpchk GET /v3
  option httplog
{servers(5000, "check fall 5 inter 2000 rise 2")}
listen mysql
  bind {INTERNAL_VIP}:3306 transparent
  option tcpka
  option httpchk
  option tcplog
  stick on dst
  stick-table type ip size 1000
  timeout client 90m
  timeout server 90m
{servers(3306, "backup check inter 1s on-marked-down shutdown-sessions port 9200")}
listen redis
  bind {REDIS_VIP}:6379 transparent
  balance first
  option tcp-check
  option tcplog
  tcp-check send PING\r\n
  tcp-check expect string +PONG
  tcp-check send info\ replication\r\n
  tcp-check expect string role:master
  tcp-check send QUIT\r\n
  tcp-check expect string +OK
{servers(6379, "check fall 5 inter 2000 on-marked-down shutdown-sessions rise 2")}
"""


def opt_in(resource, role):
    return f"constraint location {resource} rule resource-discovery=exclusive score=0 {role}-role eq true"


def bundle(name, image_name, service, settings, *writable):
    """`writable` has a source and a target directory for each mount."""
    mounts = [(f"{GENERATED}/{service}/", "/var/lib/kolla/config_files/src", "ro"), ("/etc/hosts", "/etc/hosts", "ro"), ("/dev/log", "/dev/log", "rw"),
              *((*each, "rw") for each in writable)]
    return (f"resource bundle create {name} container podman image={image(image_name)} network=host run-command='/bin/bash /usr/local/bin/kolla_start' "
            f"options='--user=root {log_options(name)} -e KOLLA_CONFIG_STRATEGY=COPY_ALWAYS' {settings} "
            + " ".join(f"storage-map source-dir={source} target-dir={target} options={mode}" for source, target, mode in mounts))


def database_bundle(name, image_name, service, promoted, port):
    return bundle(name, image_name, service, f"replicas=3 promoted-max={promoted} network control-port={port}",
                  (f"/var/lib/{service}",) * 2, (f"/var/log/containers/{service}", f"/var/log/{service}"))


def rabbitmq_commands():
    """The timeouts are longer than TripleO's: a start runs a dozen Erlang VMs, and can take minutes on a busy host."""
    return [*(f"node attribute {name} rabbitmq-role=true" for name in CONTROLLERS.values()),
            database_bundle("rabbitmq-bundle", "rabbitmq", "rabbitmq", 0, 3122), opt_in("rabbitmq-bundle", "rabbitmq"),
            "resource create rabbitmq ocf:heartbeat:rabbitmq-cluster meta notify=true container-attribute-target=host "
            "op start timeout=600s stop timeout=600s notify timeout=300s monitor interval=600s timeout=300s --force bundle rabbitmq-bundle"]


def cib(*more):
    members = {name: f"{name}.internalapi.localdomain" for name in CONTROLLERS.values()}
    commands = [
        "resource op defaults update timeout=120s",
        *(f"node attribute {name} haproxy-role=true galera-role=true redis-role=true cinder-volume-role=true" for name in members),
        f"resource create compute-0 ocf:pacemaker:remote server={internal('node4')} reconnect_interval=60 op monitor interval=20 --force",
        database_bundle("galera-bundle", "mariadb", "mysql", 3, 3123), opt_in("galera-bundle", "galera"),
        "resource create galera ocf:heartbeat:galera log=/var/log/mysql/mysqld.log enable_creation=true "
        f"wsrep_cluster_address=gcomm://{','.join(members.values())} cluster_host_map='{';'.join(map(':'.join, members.items()))}' "
        "config=/etc/my.cnf socket=/var/lib/mysql/mysql.sock pid=/run/mysql/mysqld.pid "  # the agent's defaults on RHEL
        "meta master-max=3 ordered=true container-attribute-target=host op promote timeout=300s on-fail=block bundle galera-bundle",
        database_bundle("redis-bundle", "redis", "redis", 1, 3124), opt_in("redis-bundle", "redis"),
        "resource create redis ocf:heartbeat:redis wait_last_known_master=true meta notify=true ordered=true interleave=true "
        "container-attribute-target=host op start timeout=200s stop timeout=200s bundle redis-bundle",
        bundle("haproxy-bundle", "haproxy", "haproxy", "replicas=3", ("/var/lib/haproxy",) * 2), opt_in("haproxy-bundle", "haproxy"),
        bundle("openstack-cinder-volume", "cinder-volume", "cinder", "replicas=1"), opt_in("openstack-cinder-volume", "cinder-volume")]
    for vip in VIPS:
        commands += [f"resource create ip-{vip} ocf:heartbeat:IPaddr2 ip={vip} cidr_netmask=32 meta resource-stickiness=INFINITY",
                     opt_in(f"ip-{vip}", "haproxy"), f"constraint order start ip-{vip} then start haproxy-bundle kind=Optional",
                     f"constraint colocation add ip-{vip} with haproxy-bundle INFINITY"]
    for node, name in NAMES.items():
        commands += [f"stonith create stonith-{name} fence_lab pcmk_host_list={name} pcmk_host_map={name}:{node} op monitor interval=60s --force",
                     f"constraint location stonith-{name} avoids {name}=10000"]
    return pcs.cib(members, [*commands, *more])


def supervised(command):
    """Does the job of the images' dumb-init: the first process of a container ignores a signal that it does not handle."""
    return f"trap 'kill $!' INT TERM\n{command} &\nwait || wait\n"


def lines(*each):
    return "\n".join((*each, ""))


def container_units(names):
    return {f"/etc/systemd/system/tripleo_{name}.service": lines(
        "[Unit]", f"Description={name} container", "Wants=deploy.service", "After=deploy.service",
        "[Service]", "Type=forking", "Restart=always", "KillMode=none",
        f"PIDFile=/run/{name}.pid", f"ExecStart=/usr/bin/podman start {name}", f"ExecStop=/usr/bin/podman stop -t 10 {name}", "TimeoutStopSec=90")
        for name in names}


def controller_files(node):
    me = internal(node)
    commands = {"haproxy": "exec /usr/sbin/haproxy -f /etc/haproxy/haproxy.cfg -Ws", "cinder": supervised("sleep infinity"),
                "mysql": supervised("pacemaker-remoted"), "redis": supervised("pacemaker-remoted"),
                "keystone": f"exec python3 /usr/local/bin/overcloud-api.py {me} 5000 {INTERNAL_VIP}",
                "clustercheck": "exec python3 /usr/local/bin/clustercheck.py"}
    return {
        **{f"{GENERATED}/{service}/run_command": command for service, command in commands.items()},
        **container_units(UNIT_CONTAINERS),
        HAPROXY_CFG: haproxy_cfg(), "/srv/bin/kolla_start": KOLLA_START, "/srv/deploy": DEPLOY, "/var/lib/pacemaker/cib/cib.xml": cib(),
        f"{GENERATED}/mysql/etc/my.cnf": lines("[client-server]", "socket=/var/lib/mysql/mysql.sock", "[mysqld]", *GALERA, f"bind-address={me}",
                                               f"wsrep_node_address={me}", f"wsrep_cluster_address=gcomm://{','.join(map(internal, CONTROLLERS))}"),
        f"{GENERATED}/redis/etc/redis.conf": lines(f"bind {me}", "protected-mode no", "dir /var/lib/redis", "logfile /var/log/redis/redis.log"),
        "/etc/corosync/corosync.conf": pcs.corosync_conf("tripleo_cluster", {name: internal(each) for each, name in CONTROLLERS.items()}, "token: 10000"),
        "/etc/containers/containers.conf": lines("[containers]", "default_sysctls = []", "pids_limit = 0", 'volumes = ["/usr:/usr:ro"]',
                                                 'default_ulimits = ["nofile=16384:16384", "nproc=4096:4096"]', "[engine]", 'runtime = "runc"'),
        "/etc/containers/storage.conf": lines("[storage]", 'driver = "vfs"', 'graphroot = "/srv/containers"', 'runroot = "/run/containers"'),
        "/etc/systemd/system/deploy.service": lines("[Unit]", "Before=corosync.service", "[Service]", "Type=oneshot", "RemainAfterExit=yes",
                                                    "ExecStart=/bin/sh -e /srv/deploy")}


def broker_files(node, command, *settings):
    frugal = "+S 1 +SDio 1 +sbwt none +sbwtdcpu none +sbwtdio none"
    return {f"{GENERATED}/rabbitmq/run_command": WRITE_COOKIE + supervised(command),
            f"{GENERATED}/rabbitmq/etc/rabbitmq/rabbitmq.conf": lines(f"listeners.tcp.1 = {internal(node)}:5672", *settings),
            f"{GENERATED}/rabbitmq/etc/rabbitmq/rabbitmq-env.conf": lines(
                "RABBITMQ_SCHEDULER_BIND_TYPE=u",  # by default, all three brokers would be bound to the first CPU
                f"RABBITMQ_NODENAME=rabbit@{CONTROLLERS[node]}", f'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="{frugal}"', f'RABBITMQ_CTL_ERL_ARGS="{frugal}"')}


def rabbitmq_files(node):
    return {"/var/lib/pacemaker/cib/cib.xml": cib(*rabbitmq_commands()), **broker_files(node, "pacemaker-remoted")}


def messaging_files(node):
    """RabbitMQ without Pacemaker, and an API that needs it. As in TripleO, no HAProxy is between them."""
    server = "env -C /var/lib/rabbitmq HOME=/var/lib/rabbitmq setpriv --reuid=rabbitmq --regid=rabbitmq --clear-groups /usr/lib/rabbitmq/bin/rabbitmq-server"
    peers = [f"cluster_formation.classic_config.nodes.{each[-1]} = rabbit@{name}" for each, name in CONTROLLERS.items()]
    nova = lines("listen nova_osapi", f"  bind {PUBLIC_VIP}:8774 transparent", "  mode http", "  option httpchk", "  option httplog",
                 servers(8774, "check fall 5 inter 2000 rise 2"))
    return {**container_units(MESSAGING_CONTAINERS), HAPROXY_CFG: haproxy_cfg() + nova,
            **broker_files(node, server, "loopback_users = none", "cluster_partition_handling = ignore", *peers),
            f"{GENERATED}/nova_api/run_command": f"exec python3 /usr/local/bin/rpc-api.py {internal(node)} 8774"}


def files(node):
    common = {"/srv/boot": BOOT}
    if node in CONTROLLERS:
        return {**common, **controller_files(node)}
    return {**common, "/etc/systemd/system/pacemaker_remote.service": lines("[Service]", "ExecStart=/usr/local/bin/pacemaker-remoted", "Restart=on-failure")}


def seeded_galera():
    return f"{pcs.cached('overcloud', 'mariadb-server galera-4', SEED_GALERA)}/mysql"


def prepare():
    """Returns pacemaker-remoted and a data directory for Galera. The first call needs the host's network."""
    return f"{pcs.cached('remoted', 'pacemaker', UNPACK_REMOTED)}/usr/sbin/pacemaker-remoted", seeded_galera()


def install(lab):
    remoted, database = prepare()
    key = os.urandom(128).hex()
    for node in NAMES:
        lab.write(node, "/etc/pacemaker/authkey", key)
        # The hosts have no configuration of their own for what runs in containers, or not at all.
        script = f"rm -f ../haproxy/haproxy.cfg; mkdir -p bin; cp {remoted} overcloud-api.py rpc-api.py clustercheck.py bin; "
        script += f"cp -a {database} ." if node in CONTROLLERS else "rm -f ../corosync/corosync.conf ../pacemaker/cib/cib.xml"
        subprocess.run(["sh", "-ec", script], cwd=lab.path(node, "/srv"), check=True)
    # The agent would start a cluster on each member that has this flag.
    for node in "node1", "node3":
        subprocess.run(["sed", "-i", "/safe_to_bootstrap/s/1/0/", lab.path(node, "/srv/mysql/grastate.dat")], check=True)
