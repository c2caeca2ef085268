# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The sites and faults of `failover`. A fault strikes node1, and returns its observations: each is a list of what went wrong.

import concurrent.futures
import glob
import re
import socket
import time
import xml.etree.ElementTree as ElementTree

import cib
from failover_processes import DATA, LASTING_S, held
from failover_routes import DEADLINE_S
from nodes import OBSERVER, LabError, wait_for
from pcs import IS_IDLE
from scenes import CLUSTER, VIP, Scene, servers, unit, web_files

RELEASE_S = 20  # at most, for what normally takes a second or two
HAPROXY_CFG = "/etc/haproxy/haproxy.cfg"
HAPROXY = """global
  stats socket /run/haproxy/admin.sock mode 660 level admin
  log /dev/log local0
  user haproxy
  maxconn 100
  nbthread 1
defaults
  log global
  timeout connect 5s
  timeout client 30s
  timeout server 30s
"""
# As in public keepalived configurations. vrrp_track_process needs the host's namespaces; it compares names as `pgrep -x` does.
TRACK_SCRIPTS = (
    "killall -0 haproxy",
    "killall -0 /usr/sbin/haproxy",
    "pidof haproxy",
    "pgrep haproxy",
    "pgrep -x haproxy",
    "pgrep -f haproxy",
    "[ $(ps -C haproxy --no-header | wc -l) -gt 0 ]",
    "ps -ef | grep haproxy | grep -v grep",
    "ss -anp | grep haproxy",
    "systemctl is-active haproxy",
)
TRACKED = {f"10.77.0.{number}": script for number, script in enumerate(TRACK_SCRIPTS, 101)}
# They run in turn, or they would match each other's arguments. On a busy host, keepalived 2.2 overlaps the runs of its own scripts.
CHECKS = "while sleep 0.5; do\n{}done\n"
INSTANCE = """track_file status{number} {{
  file /run/status{number}
  weight 0
  init_file 0
}}
vrrp_instance vip{number} {{
  state BACKUP
  interface eth0
  virtual_router_id {number}
  priority {priority}
  advert_int 1
  virtual_ipaddress {{
    {address}/24
  }}
  track_file {{
    status{number}
  }}
}}
"""


def remaining(find, seconds=RELEASE_S):
    """Waits until `find` returns an empty list, and returns its last result."""
    def is_empty():
        found[:] = find()
        return not found

    found = []
    wait_for(is_empty, seconds, 0.3)
    return found


def expect_none(what, find):
    if found := remaining(find, DEADLINE_S):
        raise LabError(f"{what}: {found}")


def haproxy_state(cluster):
    return next((host["haproxy"] for host in cluster["hosts"] if host["name"] == "node1"), None)


def scripts_not_on(lab, node):
    """The track scripts whose VIP is not on this node alone."""
    return [script for address, script in TRACKED.items() if lab.holders(address) != [node]]


def returning_vips(lab, watchers, seconds):
    """The track scripts whose VIP is on node1 at any time while an operator tries each route, or within `seconds`."""
    def is_over():
        found.update(script for address, script in TRACKED.items() if "node1" in lab.holders(address))
        return time.monotonic() > end and all(each.done() for each in investigations)

    found, end = set(), time.monotonic() + seconds
    with concurrent.futures.ThreadPoolExecutor(1) as operator:
        investigations = [operator.submit(watcher.investigate) for watcher in watchers]
        wait_for(is_over, 4 * DEADLINE_S)
    for each in investigations:
        each.result()
    return found


def vip_outcome(lab, logs, watchers, seconds=LASTING_S + 1, afterward="true"):
    stuck = remaining(lambda: scripts_not_on(lab, "node2"))
    with logs.at_rest():
        lab.run("node1", afterward)
        returned = returning_vips(lab, watchers, seconds)
        for watcher in watchers:
            watcher.wait("notice that HAProxy has stopped", lambda cluster: haproxy_state(cluster) == "stopped")
    return {"VIPs that did not move": stuck, "VIPs that came back": sorted(returned - set(stuck))}


def crash(lab, logs, watchers):
    lab.run("node1", "systemctl kill --signal=KILL haproxy")
    return vip_outcome(lab, logs, watchers)


def soft_stop_and_edit(lab, logs, watchers):
    """A soft stop waits for every connection. The edit then makes `haproxy -c` wait for a name server that never responds."""
    with socket.socket(type=socket.SOCK_DGRAM) as name_server:
        name_server.bind((OBSERVER, 53))
        lab.run("node1", "kill -USR1 $(cat /run/haproxy.pid)")
        return vip_outcome(lab, logs, watchers, 3 * LASTING_S, afterward=f"echo '  server added added.test:8080' >>{HAPROXY_CFG}")


class TrackScripts(Scene):
    """A keepalived pair with one VIP for each track script."""
    name = "scripts"
    programs = ("/usr/sbin/keepalived", "/usr/bin/killall", "/usr/bin/curl", "/usr/bin/dbus-daemon")
    nodes = ("node1", "node2")
    faults = (crash, soft_stop_and_edit)
    is_known = False

    def units(self, node):
        return ("web", "haproxy", "keepalived", *(["checks"] if node == "node1" else []))

    def files(self, node):
        checks = instances = ""
        for address, script in TRACKED.items():
            number = address.rpartition(".")[2]
            checks += f"{{ {script}; }} >/dev/null 2>&1\necho $? >/run/status{number}\n"
            instances += INSTANCE.format(number=number, address=address, priority=250 if node == "node1" else 240)
        return {**web_files(), "/srv/checks": CHECKS.format(checks), "/etc/systemd/system/checks.service": unit("/bin/sh /srv/checks"),
                "/etc/keepalived/keepalived.conf": instances,
                HAPROXY_CFG: f"{HAPROXY}listen web\n  bind :80\n{servers(8080, nodes=self.nodes)}",
                "/etc/systemd/system/haproxy.service.d/lab.conf": "[Service]\nRestart=no\n",
                "/etc/resolv.conf": f"nameserver {OBSERVER}\n"}

    def setup(self, lab):
        lab.attempt_all("rm /etc/corosync/corosync.conf /var/lib/pacemaker/cib/cib.xml")

    def reset(self, lab):
        lab.run("node1", f"! grep -q added {HAPROXY_CFG} || sed -i /added/d {HAPROXY_CFG}; systemctl start haproxy")
        expect_none("VIPs are not on node1", lambda: scripts_not_on(lab, "node1"))

    def is_watched(self, cluster):
        sources = [source["state"] for source in cluster["sources"] if source["name"].startswith("haproxy")]
        return set(sources) == {"ok"} and haproxy_state(cluster) == "running"


RESOURCES = ("data", "vip", "pgsql", "mysql", "apache", "cache-podman-0")
PORTS = {"apache": 8080, "pgsql": 5432, "mysql": 3306, "cache": 6379}
# What the agents log when a stop needs force.
FORCE = "sent to apache children|Trying -m immediate|Trying SIGKILL|sending signal|resorting to SIGKILL"
APACHE = f"""LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
LoadModule status_module /usr/lib/apache2/modules/mod_status.so
ServerName localhost
Listen 8080
User www-data
Group www-data
PidFile /run/apache2.pid
DocumentRoot {DATA}
ErrorLog {DATA}/error.log
<Location /server-status>
  SetHandler server-status
</Location>
"""
MY_CNF = f"""[client-server]
socket = /run/mysqld/mysqld.sock
[mysqld]
skip-name-resolve
innodb-log-file-size = 8M
innodb-use-native-aio = 0
log-error = {DATA}/mysql/error.log
"""
BUNDLE = """<bundle id="cache"><podman image="localhost/cache" network="host" options="--privileged --pids-limit=0 --volume=/usr:/usr:ro"
run-command="/usr/bin/redis-server --protected-mode no --logfile /tmp/redis.log"/></bundle>"""
# Each node has its own copy of the data, in place of a shared disk. The container uses the node's programs.
PREPARE = """mkdir -p {data} /run/image/usr /run/image/tmp /var/log/apache2
install -d -o postgres /srv/disk/pgsql /run/postgresql
install -d -o mysql /srv/disk/mysql /run/mysqld
runuser -u postgres -- {binaries}/initdb --no-sync --auth-local=peer --auth-host=reject --wal-segsize=1 --no-locale /srv/disk/pgsql
echo "listen_addresses = '*'" >>/srv/disk/pgsql/postgresql.conf
mariadb-install-db --no-defaults --user=mysql --datadir=/srv/disk/mysql --skip-test-db --innodb-log-file-size=8M
ln -s usr/bin usr/lib usr/lib64 /run/image
tar -C /run/image -c . | podman import --quiet - localhost/cache
"""


def postgresql_binaries():
    return max(glob.glob("/usr/lib/postgresql/*/bin"))


def status(lab):
    return ElementTree.fromstring(lab.attempt("node2", "exec crm_mon --output-as=xml").stdout or "<none/>")


def resources_not_on(lab, node):
    started = {each.get("id") for each in status(lab).iterfind(f".//resource[@role='Started'][@failed='false']/node[@name='{node}']/..")}
    return [name for name in RESOURCES if name not in started]


def await_idle(lab):
    if not wait_for(lambda: lab.attempt("node2", IS_IDLE).returncode == 0, DEADLINE_S):
        raise LabError("Pacemaker is not idle")


def matching(pattern, text):
    return [line[:200] for line in text.splitlines() if re.search(pattern, line)]


def has_moved(cluster):
    return {each["id"] for each in cluster["resources"] if each["nodes"] == ["node2"]} >= set(RESOURCES)


def standby(lab, logs, watchers):
    """The agents stop everything on node1. Its logs are then rotated."""
    begun = time.time()
    lab.run("node2", "crm_standby --node=node1 --update=on")
    stuck = remaining(lambda: resources_not_on(lab, "node2"), DEADLINE_S)
    for watcher in watchers:
        watcher.wait("notice the failover", lambda cluster: stuck or has_moved(cluster))
    lab.run("node1", "for log in /var/log/*/*.log; do cp -p $log $log.new; mv $log.new $log; done")
    return {"resources that did not move": stuck,
            "failed actions": [each.get("op_key") for each in status(lab).iter("failure")],
            "forced stops": matching(FORCE, lab.run("node1", f"journalctl --since=@{begun:.0f} --output=cat")),
            "still in `ps -ef`": remaining(lambda: matching("apache|postgres|mysql|mariadb|redis", lab.run("node1", "ps -efww"))),
            "still held": remaining(lambda: held(lab))}


def smart_shutdown(lab, logs, watchers):
    """PostgreSQL's response to SIGTERM, as from a container engine, is to wait for every session."""
    stop = f"runuser -u postgres -- {postgresql_binaries()}/pg_ctl stop --silent --pgdata={DATA}/pgsql"
    done = lab.attempt("node1", f"{stop} --mode=smart --timeout={RELEASE_S}")
    lab.attempt("node1", f"{stop} --mode=fast")
    lab.run("node2", "crm_resource --restart --resource=pgsql")
    return {"errors": done.stderr.splitlines()}


class Agents(Scene):
    """Apache and two databases on a Filesystem, and Redis in a bundle, all behind HAProxy. node3 only votes."""
    name = "agents"
    programs = ("/usr/sbin/apache2", "/usr/lib/postgresql/*/bin/initdb", "/usr/sbin/mariadbd", "/usr/bin/redis-server", "/usr/bin/podman",
                "/usr/bin/fuser", "/usr/bin/curl", "/usr/bin/dbus-daemon")
    faults = (standby, smart_shutdown)
    is_known = True  # holter has seen the site before, so it queries the node about the daemons that it remembers

    def units(self, node):
        return () if node == "node3" else ("haproxy",)

    def cib(self):
        def resource(name, agent, **parameters):
            return cib.primitive(name, f"ocf:heartbeat:{agent}", parameters, monitor=3600, timeout=60)

        site = cib.group(
            "site", resource("data", "Filesystem", device="/srv/disk", directory=DATA, fstype="none", options="bind", force_unmount="false"),
            cib.vip("vip", VIP),
            resource("mysql", "mysql", binary="/usr/sbin/mariadbd", config="/etc/mysql/my.cnf", datadir=f"{DATA}/mysql",
                     log=f"{DATA}/mysql/error.log", pid="/run/mysqld/mysqld.pid", socket="/run/mysqld/mysqld.sock"),
            resource("apache", "apache", configfile="/etc/apache2/apache2.conf", statusurl="http://127.0.0.1:8080/server-status"),
            resource("pgsql", "pgsql", pgctl=f"{postgresql_binaries()}/pg_ctl", psql=f"{postgresql_binaries()}/psql", pgdata=f"{DATA}/pgsql",
                     logfile=f"{DATA}/pgsql/server.log"))
        homes = {"site": "node1", "cache": "node1"}
        bans = [f'<rsc_location id="{name}-ban" rsc="{name}" node="node3" score="-INFINITY" resource-discovery="never"/>' for name in homes]
        # Without fencing, a failed stop leaves the node to be inspected.
        return cib.document([site, BUNDLE], bans, homes, properties={"stonith-enabled": "false", **cib.UNTHROTTLED}, stickiness=0)

    def files(self, node):
        proxies = "".join(f"listen {name}\n  bind :{port + 10000}\n{servers(port, nodes=self.nodes[:2])}" for name, port in PORTS.items())
        return {HAPROXY_CFG: HAPROXY + proxies, "/etc/apache2/apache2.conf": APACHE, "/etc/mysql/my.cnf": MY_CNF,
                "/etc/containers/containers.conf": "[containers]\ndefault_sysctls = []\n",
                "/etc/containers/storage.conf": '[storage]\ndriver = "vfs"\ngraphroot = "/srv/containers"\nrunroot = "/run/containers"\n',
                "/var/lib/pacemaker/cib/cib.xml": self.cib()}

    def setup(self, lab):
        for node in self.nodes[:2]:
            lab.run(node, PREPARE.format(data=DATA, binaries=postgresql_binaries()))
        lab.attempt_all(f"systemctl start {' '.join(CLUSTER)}")

    def reset(self, lab):
        lab.attempt("node2", "crm_standby --node=node1 --delete")
        expect_none("resources are not on node1", lambda: resources_not_on(lab, "node1"))
        await_idle(lab)

    def is_watched(self, cluster):
        databases = {each["product"] for each in cluster.get("databases", ()) if (each["node"], each["access"]) == ("node1", "checked")}
        programs = {each["program"] for each in cluster.get("inventory", {}).get("servers", ()) if (each["host"], each["basis"]) == ("node1", "observed")}
        return databases == {"MySQL", "PostgreSQL", "Redis"} and "apache2" in programs and "filesystems" not in cluster["not_checked"]


COROSYNC_CONF = "/etc/corosync/corosync.conf"


def has_left(cluster):
    return any(problem["code"] in ("node-offline", "node-pending", "corosync-down", "pacemaker-not-running-here") for problem in cluster["problems"])


def blames_conf(cluster):
    return any("corosync cannot start there" in problem["text"] for problem in cluster["problems"])


def stop_on_node1(lab, logs, watchers, units):
    """Returns the routes that then blame corosync.conf, which is valid."""
    lab.run("node1", f"systemctl stop {units}")
    expect_none("the VIP is not on node2", lambda: [] if lab.holders(VIP) == ["node2"] else [lab.holders(VIP)])
    await_idle(lab)
    with logs.at_rest():
        for watcher in watchers:
            watcher.wait("notice the stop", has_left)
            watcher.investigate()
        blaming = [each.name for each in watchers if blames_conf(each.cluster()) or "error in corosync.conf" in each.run("incident").stdout]
    return {"routes that blame a valid file": blaming}


def pacemaker_stop(lab, logs, watchers):
    return stop_on_node1(lab, logs, watchers, "pacemaker")


def cluster_stop_and_edit(lab, logs, watchers):
    outcome = stop_on_node1(lab, logs, watchers, "pacemaker corosync haproxy")
    with logs.at_rest():
        lab.run("node1", f"echo 'broken {{' >>{COROSYNC_CONF}")
        # A local holter has lost its own view of the nodes.
        for watcher in (each for each in watchers if not each.node):
            watcher.wait("find the mistake in corosync.conf", blames_conf)
    return outcome


class Stack(Scene):
    """A VIP and HAProxy. corosync logs to syslog and to a file, as on RHEL. node3 only votes."""
    name = "stack"
    programs = ("/usr/bin/curl", "/usr/bin/dbus-daemon")
    faults = (cluster_stop_and_edit, pacemaker_stop)
    is_known = True

    def units(self, node):
        return CLUSTER if node == "node3" else ("web", "haproxy", *CLUSTER)

    def files(self, node):
        ban = '<rsc_location id="vip-ban" rsc="vip" node="node3" score="-INFINITY"/>'
        return {**web_files(), HAPROXY_CFG: f"{HAPROXY}listen web\n  bind :80\n{servers(8080, nodes=self.nodes[:2])}",
                "/srv/boot": f"sed -i 's/to_syslog: no/to_syslog: yes/' {COROSYNC_CONF}\n",
                "/var/lib/pacemaker/cib/cib.xml": cib.document([cib.vip("vip", VIP)], [ban], {"vip": "node1"}, stickiness=0,
                                                               properties={"stonith-enabled": "false", **cib.UNTHROTTLED})}

    def reset(self, lab):
        lab.run("node1", f"! grep -q broken {COROSYNC_CONF} || sed -i /broken/d {COROSYNC_CONF}; systemctl start {' '.join(self.units('node1'))}")
        expect_none("the VIP is not on node1", lambda: [] if lab.holders(VIP) == ["node1"] else [lab.holders(VIP)])
        expect_none("nodes have not joined", lambda: [each.get("name") for each in status(lab).iterfind("nodes/node[@online='false']")])
        await_idle(lab)

    def is_watched(self, cluster):
        return not has_left(cluster) and any(each["nodes"] == ["node1"] for each in cluster["resources"])


SCENES = {scene.name: scene for scene in (TrackScripts(), Agents(), Stack())}
