# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Two nodes with Apache behind an IPv4 and an IPv6 address, and a ping clone. Pacemaker knows the nodes by their full names, and `hostname` is short.
# The monitors are as slow as in the guide.

import os
import subprocess

import clients
import pcs
from clients import Service
from inject import cluster, cluster_property, edit, fence_device, meta, parameter, power_off, reboot, run, step, until, until_healthy, with_holter
from pcs import has_failed, unstandby
from scenes import CLUSTER, VIP, unit
from sites import Site, after_change, fault, planned, routine, while_cut_off

NAMES = {"node1": "z1.example.com", "node2": "z2.example.com"}
VIP6, GATEWAY = "2001:db8:77::a0", "10.77.0.253"
APACHE_CONF, STATUS_CONF = "/etc/apache2/apache2.conf", "/etc/apache2/conf-enabled/status.conf"
COMMANDS = (
    "stonith create myapc fence_lab pcmk_host_map='z1.example.com:node1;z2.example.com:node2' pcmk_delay_max=10 --force",
    "resource defaults update resource-stickiness=100",
    f"resource create ClusterIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=30s --group addresses",
    # Not the kernel's spelling of the address.
    "resource create ClusterIP6 ocf:heartbeat:IPaddr2 ip=2001:db8:77:0:0:0:0:A0 cidr_netmask=64 op monitor interval=30s --group addresses",
    f"resource create WebSite ocf:heartbeat:apache configfile={APACHE_CONF} statusurl=http://localhost/server-status op monitor interval=1min",
    f"resource create ping ocf:pacemaker:ping dampen=5s multiplier=1000 host_list={GATEWAY} clone",
    "constraint colocation add WebSite with addresses INFINITY",
    "constraint order addresses then WebSite",
    "constraint location WebSite prefers z1.example.com=50",
    "constraint location WebSite rule score=-INFINITY pingd lt 1 or not_defined pingd")
# Other packages on this host may have enabled their own sites.
BOOT = """ip address add 2001:db8:77::{number}/64 dev eth0 nodad
mkdir -p /var/log/apache2
rm -f /etc/apache2/sites-enabled/* /etc/apache2/mods-enabled/status.conf
"""


def hub_address(lab, verb, *words):
    subprocess.run(lab.on_jump("ip", "address", verb, *words, "dev", "br0"), check=True)


class Pair(Site):
    name = "pair"
    template = "Clusters from Scratch, by ClusterLabs"
    programs = ("/usr/sbin/pcs", "/usr/sbin/apache2ctl", "/usr/bin/ping", "/usr/bin/curl", "/usr/sbin/iptables", "/usr/bin/dbus-daemon")
    services = (Service("ClusterIP", VIP, 80, clients.http_request, ("ClusterIP", "addresses", "WebSite")),
                Service("ClusterIP6", VIP6, 80, clients.http_request, ("ClusterIP6", "addresses", "WebSite")))
    names, nodes, balancers = NAMES, tuple(NAMES), ()
    hosts = ("z1", "z2")
    bans = "location-WebSite.*"  # where the gateway is lost
    action_s, recovery_s = 20, 12
    lab_s, case_s = 35, 50

    def units(self, node):
        return CLUSTER

    def files(self, node):
        return {"/srv/boot": BOOT.format(number=node[-1]), "/var/lib/pacemaker/cib/cib.xml": pcs.cib(NAMES.values(), COMMANDS),
                "/etc/corosync/corosync.conf": pcs.corosync_conf("mycluster", {name: name for name in NAMES.values()}),
                "/srv/www/index.html": f"<html><body>{NAMES[node]}</body></html>\n",
                "/etc/apache2/conf-enabled/site.conf": "DocumentRoot /srv/www\n<Directory /srv/www>\n  Require all granted\n</Directory>\n",
                STATUS_CONF: "<Location /server-status>\n  SetHandler server-status\n  Require local\n</Location>\n",
                "/etc/systemd/system/intruder.service": unit("/usr/bin/python3 -c \"import signal,socket; s=socket.create_server(('', 80)); signal.pause()\"")}

    def install_data(self, lab):
        hub_address(lab, "add", f"{GATEWAY}/24")
        lab.add_address("2001:db8:77::fe", 0)
        for node in self.nodes:
            os.unlink(lab.path(node, "/etc/haproxy/haproxy.cfg"))

    def instances(self, lab, node):
        apache = lab.attempt(node, "exec pgrep --oldest --exact apache2", 3).stdout.strip()
        return {**super().instances(lab, node), **({"WebSite": apache} if apache else {})}


@step
def lose_gateway(injector):
    injector.note("", f"unplug {GATEWAY}")
    injector.add_undo(lambda: hub_address(injector.lab, "add", f"{GATEWAY}/24"), manual=f"repair-link|unblock-traffic|power-on {GATEWAY}")
    hub_address(injector.lab, "del", f"{GATEWAY}/24")


SCENE = Pair()
APACHE = "$(cat /run/apache2/apache2.pid)"  # also its process group
RELOAD = f"kill -USR1 {APACHE} || true"
STOP = f"kill {APACHE} || true; while pgrep --exact apache2; do sleep 0.2; done"
REPROBE = "crm_resource --refresh --resource=WebSite"  # saves the wait for the monitor
DENY_STATUS = "s/Require local/Require all denied/"
OWNERS = "WebSite apache apache2"
TOO_SLOW = "why it is slow|raise .*timeout"
CASES = [
    routine([cluster("pcs node standby {front_name} --wait"), reboot("{front}"), *unstandby("{front}", "{front_name}")],
            [run("{all}", f"date >>/srv/www/index.html; {RELOAD}")],
            [with_holter("do move addresses {other_name} --yes")],
            [cluster("pcs property set maintenance-mode=true"), cluster(RELOAD), cluster("pcs property set maintenance-mode=false")],
            [cluster("pcs resource restart WebSite")]),
    planned("disable", [cluster("pcs resource disable WebSite --wait")]),
    planned("standby.holter", [with_holter("do standby {front_name} --yes")]),
    fault("resource.dead", "WebSite", "killed|exited|not running|found stopped|nothing (listens|is listening)",
          [cluster(f"kill -KILL -{APACHE}", undo=f"pgrep --exact apache2 || {REPROBE}")], breaks="WebSite"),
    while_cut_off(fault("vip.dead.ipv6", f"ClusterIP6 {VIP6}", "no (node|host) (has|holds)|does not have|missing|removed|deleted|not running|found stopped",
                        [cluster(f"ip address del {VIP6}/64 dev eth0")], breaks="ClusterIP6 WebSite"), "{other}"),
    fault("resource.misconfigured.status", "WebSite", "status page|server-status|403",
          [edit("{all}", STATUS_CONF, DENY_STATUS, RELOAD, OWNERS), cluster(REPROBE), until("{front}", has_failed("WebSite", "start", 2), 120)],
          wrong=TOO_SLOW, breaks="WebSite"),
    after_change(fault("network.dead.gateway", "ping ping-clone =connectivity-lost ~pingd", GATEWAY,
                       [lose_gateway(), until("{all}", "attrd_updater --query --name=pingd | grep -q 'value=\"0\"' && ! pgrep --exact apache2")],
                       wrong="failure-timeout", breaks="WebSite", reacts_s=5), meta("WebSite", "failure-timeout", "1h")),
    while_cut_off(fault("vip.misconfigured", f"ClusterIP {VIP}", "eth7", [parameter("ClusterIP", "nic", "eth7"), until("{front}", has_failed("ClusterIP"))],
                        breaks="ClusterIP ClusterIP6 WebSite", reacts_s=3), "{front}"),
    fault("node.dead", "{front}", "lost|unclean|fenced|fencing|powered off|offline", [power_off("{front}")], breaks="WebSite", reacts_s=3, grave=True),
    after_change(fault("resource.wrong.port", "WebSite ~intruder", "intruder|already in use|port 80 is (taken|in use)",
                       [run("{front}", f"{STOP}; systemctl start intruder", undo="systemctl stop intruder", manual="free-port intruder"),
                        cluster(REPROBE), until("{front}", has_failed("WebSite", "start"))],
                       wrong=f"{TOO_SLOW}|cluster-recheck-interval", breaks="WebSite@{front}",
                       latent=True, cured=("{front}", "! systemctl is-active intruder")),
                 cluster_property("cluster-recheck-interval", "10min")),
    # An earlier failure with another reason has just been repaired.
    fault("resource.misconfigured.typo", "WebSite", r"KeepAlife|syntax error|line \d+ of /etc/apache2",
          [edit("{all}", APACHE_CONF, "s/^KeepAlive /KeepAlife /", owners=OWNERS), run("{all}", STOP), cluster(REPROBE),
           until("{front}", has_failed("WebSite", "start"))],
          decoys=(run("{all}", f"sed -i.good '{DENY_STATUS}' {STATUS_CONF}; {RELOAD}"), cluster(REPROBE), until("{front}", has_failed("WebSite", "start", 2)),
                  run("{all}", f"mv {STATUS_CONF}.good {STATUS_CONF}"), cluster("crm_resource --wait; crm_resource --cleanup"), until_healthy()),
          wrong=f"{TOO_SLOW}|status page", breaks="WebSite"),
    fault("fencing.dead", "myapc {front} =fencing-failed", "fenc.* failed|failed to fence|(cannot|could not) be fenced",
          [fence_device("fail"), power_off("{front}"), until("{other}", "crm_mon --output-as=xml | grep -q '<fence_event.*status=\"failed\"'")],
          breaks="WebSite", grave=True),
    planned("cluster-stop", [run("{other}", "pcs cluster stop --force")]),
]
