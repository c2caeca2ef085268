# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A TripleO overcloud: three controllers with podman bundles, and a Pacemaker Remote compute node. holter logs in as heat-admin, who has sudo.
# overcloud.py has what is installed.
#
# Placeholders: {writer} has the Galera member that HAProxy uses, and {primary} the Redis primary. {galera}, {redis} and {haproxy} are the
# numbers of the replicas on {writer}, {primary} and {front}.

import contextlib
import json
import os

import clients
import overcloud
from clients import Ledger, Service
from inject import cluster, edit, firewall, parameter, power_off, reboot, run, systemctl, until, until_healthy, with_holter
from nodes import LabError
from overcloud import CONTROLLERS, INTERNAL_VIP, PUBLIC_VIP, REDIS_VIP
from pcs import IS_IDLE, has_failed, unstandby
from reasons import HOST_DEAD, NOT_RUNNING
from sites import Site, after_change, fault, planned, routine, while_cut_off

CINDER = "openstack-cinder-volume"
REDIS_CLI = "redis-cli -h $(hostname)"
RELOAD_HAPROXY = "podman kill --signal=USR2 $(podman ps --quiet --filter=name=haproxy-bundle)"


def containers(lab, node):
    """Name: process ID, of those that are running. This reads podman's files, because `podman ps` is slow."""
    root, found = f"/proc/{lab.pid(node)}/root", {}
    with contextlib.suppress(OSError), open(f"{root}/srv/containers/vfs-containers/containers.json") as file:
        for container in json.load(file):
            with contextlib.suppress(OSError, ValueError), open(f"{root}/run/containers/vfs-containers/{container['id']}/userdata/pidfile") as pidfile:
                if os.path.exists(f"{root}/proc/{(pid := int(pidfile.read()))}"):
                    found[container["names"][0]] = pid
    return found


def replica(lab, node, bundle):
    for name in containers(lab, node):
        if name.startswith(bundle):
            return name.rpartition("-")[2]
    raise LabError(f"{bundle} is not running on {node}")


def redis_primaries(lab):
    """Those that have both replicas."""
    return [node for node in CONTROLLERS if lab.attempt(node, f"exec {REDIS_CLI} info replication", 3).stdout.count("state=online") == 2]


class Tripleo(Site):
    name = "tripleo"
    template = "openstack/puppet-tripleo at 06c4aa74"
    programs = ("/usr/sbin/pcs", "/usr/bin/podman", "/usr/sbin/runc", "/usr/sbin/mariadbd", "/usr/lib/galera/libgalera_smm.so", "/usr/bin/rsync",
                "/usr/bin/redis-server", "/usr/bin/sudo", "/usr/sbin/iptables", "/usr/bin/dbus-daemon", "/usr/lib/python3/dist-packages/pymysql")
    services = (
        Service("keystone_public", PUBLIC_VIP, 5000, clients.http_request, (f"ip-{PUBLIC_VIP}",), interval=0.5, timeout=4),
        Service("mysql", INTERNAL_VIP, 3306, Ledger(clients.mysql_write, "mariadb -S /var/lib/mysql/mysql.sock -Ne 'select n from campaign.written'"),
                (f"ip-{INTERNAL_VIP}", "galera", "galera-bundle"), interval=0.5, timeout=3),
        Service("redis", REDIS_VIP, 6379, Ledger(clients.redis_write, f"{REDIS_CLI} smembers written"), (f"ip-{REDIS_VIP}", "redis-bundle"), interval=0.4))
    names, nodes, balancers = overcloud.NAMES, tuple(overcloud.NAMES), tuple(CONTROLLERS)
    login = "heat-admin"
    hosts = [f"heat-admin@{name}.ctlplane" for name in CONTROLLERS.values()]
    socket = "/var/lib/haproxy/stats"
    promoted = 4
    words = {"unit": "tripleo_keystone", "writer": "node1", "primary": "node1", "galera": "0", "redis": "0", "haproxy": "0"}
    bans = "location-stonith-.*"
    # A cleanup of a guest's connection fences the guest, which records the same failure again. Deleting the record restarts nothing.
    cleanup = f"""{IS_IDLE}
        cibadmin --delete-all --force --xpath "//lrm_resource[starts-with(@id, 'galera-') or starts-with(@id, 'redis-')]/*[contains(@id, '_failure_')]"
        crm_resource --cleanup"""
    wrong = r"systemctl (start|restart|reload) haproxy\b"  # the host's unit is not in use
    start_s, reset_s = 300, 120
    action_s, recovery_s = 25, 15
    lab_s, case_s = 90, 55

    def check_host(self):
        super().check_host()
        overcloud.prepare()

    def units(self, node):
        return ("tripleo_keystone", "tripleo_clustercheck", "corosync", "pacemaker") if node in CONTROLLERS else ("pacemaker_remote",)

    def files(self, node):
        return overcloud.files(node)

    def etc_hosts(self):
        return overcloud.HOSTS

    def install_data(self, lab):
        overcloud.install(lab)

    def current_words(self, lab):
        query = "select @@wsrep_node_address, count(*) from information_schema.global_status where variable_name = 'wsrep_cluster_size' and variable_value = 3"
        address, is_whole = lab.run("node1", f'mariadb -h {INTERNAL_VIP} -u openstack -plab -Ne "{query}"').split()
        if is_whole != "1":
            raise LabError("Galera is split")
        writer, primary = f"node{address[-1]}", redis_primaries(lab)[0]
        return {"writer": writer, "primary": primary, "galera": replica(lab, writer, "galera"), "redis": replica(lab, primary, "redis"),
                "haproxy": replica(lab, lab.holders(self.vip)[0], "haproxy")}

    def may_be_down(self, row):
        return row["pxname"] == "redis" and row["svname"] != "BACKEND"

    def defects(self, lab):
        return [] if redis_primaries(lab) else ["Redis replication is incomplete"]

    def reload_haproxy(self, lab, node):
        """Does nothing: the socket's level permits no changes, and a new process sends writes to Redis replicas until it has checked them."""

    def instances(self, lab, node):
        return {**super().instances(lab, node), **{name.partition("-podman")[0]: pid for name, pid in containers(lab, node).items() if "-podman" in name}}


class WithRabbitmq(Tripleo):
    """Each operation of its agent starts several Erlang VMs, which is too slow for the scored cases."""
    programs = (*Tripleo.programs, "/usr/sbin/rabbitmqctl")
    start_s = 900

    def files(self, node):
        return {**super().files(node), **(overcloud.rabbitmq_files(node) if node in CONTROLLERS else {})}


def reprobe(resource):
    """Saves the wait for a container's monitor, which runs once a minute."""
    return f"crm_resource --refresh --force --resource={resource} --node=$(hostname)"


def guest(name, node):
    return f"{name}-bundle-{{{name}}} {name}-bundle-podman-{{{name}}} {name}-bundle@{node} {name}@{node}"


SCENE = Tripleo()
HAPROXY_CONTAINER = "haproxy-bundle-podman-{haproxy}"
HAPROXY_PIDS = (f"$(master=$(cat /run/containers/*/$(podman ps --quiet --no-trunc --filter=name={HAPROXY_CONTAINER})/userdata/pidfile); "
                "echo $master; cat /proc/$master/task/$master/children)")
HAPROXY = HAPROXY_CONTAINER + " haproxy-bundle@{front} haproxy@{front}"
DIED = "killed|exited|died|not running|lost (its |the )?connection|found stopped"
STOPPED = r"\S*( on [\w, ]+)? (is|was|has|are|were) (stopped|inactive|not running|exited)"
PARTITION = "for chain in INPUT OUTPUT; do iptables {} $chain -p udp --dport 5405 -j DROP; done"
CASES = [
    routine([cluster("pcs node standby {primary_name}"), until("{primary}", "! pgrep -x 'haproxy|pacemaker-remot'", 180), reboot("{primary}"),
             *unstandby("{primary}", "{primary_name}")],
            [run("{balancers}", "systemctl restart tripleo_keystone; until ss -Hltn src $(hostname):5000 | grep -q .; do sleep 0.3; done"),
             run("{balancers}", RELOAD_HAPROXY)],
            [cluster(f"pcs resource ban ip-{PUBLIC_VIP} {{front_name}} --wait; pcs resource clear ip-{PUBLIC_VIP}")]),
    planned("stop.holter", [with_holter(f"do stop {CINDER} --yes")]),
    planned("ban", [cluster("pcs resource ban haproxy-bundle {front_name} --wait")]),
    fault("haproxy.hung", HAPROXY, "suspended|frozen|hung|SIGSTOP|not responding|does not respond",
          [cluster(f"kill -STOP {HAPROXY_PIDS}", undo=f"kill -CONT {HAPROXY_PIDS}")], breaks="haproxy-bundle@{front}", reacts_s=5),
    fault("unit.dead.clustercheck", "clustercheck tripleo_clustercheck ~tripleo_clustercheck backend:mysql", f"clustercheck{STOPPED}",
          [systemctl("{balancers}", "stop tripleo_clustercheck")], wrong="read-only|locked account", reacts_s=3),
    after_change(fault("unit.dead.keystone", "unit:keystone_public keystone tripleo_keystone", f"keystone{STOPPED}",
                       [systemctl("{balancers}", "stop tripleo_keystone")], wrong=r"\^\^\^|cluster-recheck-interval", reacts_s=10),
                 cluster("crm_attribute --name=cluster-recheck-interval --update=10min")),
    fault("container.dead.galera", guest("galera", "{writer}"), DIED,  # judged once Pacemaker has recovered it
          [run("{writer}", "podman kill galera-bundle-podman-{galera}"), until("{writer}", has_failed("galera-bundle")), until_healthy()], grave=True),
    fault("haproxy.dead", HAPROXY + " =vip-without-proxy", DIED,
          [run("{front}", f"podman kill {HAPROXY_CONTAINER}", undo=f"pgrep --exact haproxy || {reprobe(HAPROXY_CONTAINER)}")], breaks="haproxy-bundle@{front}"),
    while_cut_off(fault("constraint.misconfigured.role", HAPROXY + " haproxy-bundle ~haproxy-role", "haproxy-role",
                        [cluster("crm_attribute --node={front_name} --name=haproxy-role --delete",
                                 undo="crm_attribute --node={front_name} --name=haproxy-role --update=true"),
                         until("{front}", "! pgrep --exact haproxy")], breaks="haproxy-bundle@{front}"), "{other}"),
    after_change(fault("container.misconfigured.image", f"{CINDER} {CINDER}-podman-0", "pull image|image .*(missing|not found|does not exist)",
                       [run("{balancers}", f"podman untag {overcloud.BASE_IMAGE} {overcloud.image('cinder-volume')}",
                            undo=f"podman tag {overcloud.BASE_IMAGE} {overcloud.image('cinder-volume')}", manual=f"fix-file {CINDER} {CINDER}-podman-0"),
                        run("{balancers}", f"! podman kill {CINDER}-podman-0 || {reprobe(f'{CINDER}-podman-0')}"),
                        until("{front}", has_failed(CINDER, "start", 3))], wrong="node4|owner", breaks=CINDER, grave=True),
                 cluster(f"crm_resource --resource=ip-{PUBLIC_VIP} --meta --set-parameter=owner --parameter-value=network")),
    fault("haproxy.misconfigured", HAPROXY + " haproxy-bundle", r"unknown keyword|retrys|haproxy\.cfg:\d+",
          [edit("{front}", overcloud.HAPROXY_CFG, "s/retries/retrys/", owners=f"haproxy.cfg haproxy haproxy-bundle {HAPROXY_CONTAINER}"),
           cluster(f"podman kill {HAPROXY_CONTAINER}; {reprobe(HAPROXY_CONTAINER)}"), until("{front}", has_failed("haproxy-bundle"))],
          breaks="haproxy-bundle@{front}", reacts_s=5),
    while_cut_off(fault("container.dead.redis", guest("redis", "{primary}"), DIED, [run("{primary}", "podman kill redis-bundle-podman-{redis}")],
                        breaks="redis-bundle@{primary}", grave=True), "{primary}"),
    fault("vip.dead", f"ip-{PUBLIC_VIP} {PUBLIC_VIP}", NOT_RUNNING + "|no (node|host) has|missing",
          [run("{front}", f"ip address flush to {PUBLIC_VIP}/32")], reacts_s=10),
    fault("node.dead", "{front}", HOST_DEAD, [power_off("{front}")], reacts_s=20, grave=True),
    # The lab's fence agent is instant. The delay stands for a slow BMC, so that both partitions exist while holter is judged.
    fault("link.dead.partition", "{front} link0 =views-differ =no-quorum", r"(corosync|another) partition|split|links? .*(is|are) down|firewall",
          [run("{front}", PARTITION.format("-A"), undo=PARTITION.format("-D"), manual="unblock-traffic|repair-link"),
           until("{front}", "corosync-quorumtool -s | grep -q '^Quorate: *No'")],
          prepare=(parameter("stonith-{front_name}", "pcmk_delay_base", "45s"),), wrong="{other} has no quorum|power (it )?on|powered off|confirm-fenced",
          breaks="boot@{front} haproxy-bundle@{front} galera-bundle@{front} redis-bundle@{front} " + CINDER, grave=True, last=True),
    fault("link.dead.remote", "node4", "3121|connection .*(lost|timed out|failed)|lost (its |the )?connection|did not respond|timed out",
          [firewall("node4", "INPUT -p tcp --dport 3121 -j DROP"), until("{front}", has_failed("compute-0"), 180)],
          breaks="boot@node4 pacemaker_remote@node4", grave=True, last=True),
]
