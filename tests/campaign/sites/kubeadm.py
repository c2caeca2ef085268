# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The API load balancer on three Kubernetes control plane hosts: a wildcard bind in TCP mode, no stats socket, and a check script with weight -2.
# The kubelet and the API server are stand-ins.

import dataclasses

from clients import Service
from inject import edit, firewall, reboot, run, systemctl, until, until_healthy
from nodes import NODES, OBSERVER, Lab
from overcloud import lines
from pcs import section
from reasons import FILTERED
from scenes import VIP, address_of, unit
from sites import after_change, fault, planned, routine, while_cut_off, with_socket
from sites._balancers import BalancedSite
from sites._tls import Https

MANIFEST, KEEPALIVED, PKI = "/etc/kubernetes/manifests/kube-apiserver.yaml", "/etc/keepalived/keepalived.conf", "/etc/kubernetes/pki"
HTTPS = Https()
API = Service("apiserver", VIP, 8443, HTTPS, ("apiserverbackend",), interval=0.3, timeout=3)
HAPROXY = """global
  log stdout format raw local0
  daemon
defaults
  mode http
  log global
  option httplog
  option dontlognull
  option redispatch
  retries 1
  timeout queue 20s
  timeout connect 5s
  timeout client 35s
  timeout server 35s
  timeout check 10s
frontend apiserver
  bind *:8443
  mode tcp
  option tcplog
  default_backend apiserverbackend
backend apiserverbackend
  mode tcp
  balance roundrobin
  option httpchk
  http-check connect ssl
  http-check send meth GET uri /healthz
  http-check expect status 200
"""


class Kubeadm(BalancedSite):
    name = "kubeadm"
    template = "kubeadm's High Availability Considerations"
    programs = ("/usr/sbin/keepalived", "/usr/bin/curl", "/usr/bin/openssl", "/usr/bin/sudo", "/usr/sbin/iptables", "/usr/bin/dbus-daemon")
    names = {node: f"cp{node[-1]}" for node in NODES}
    services = (API,)
    socket = ""
    vip_home = "node1"
    tolerated = "stats socket"
    lab_s = 30

    def units(self, node: str) -> tuple[str, ...]:
        return ("kubelet", "haproxy", "keepalived")

    def files(self, node: str) -> dict[str, str]:
        role = ("state MASTER", "priority 101") if node == self.vip_home else ("state BACKUP", "priority 100")
        check = "/etc/keepalived/check_apiserver.sh"
        return {
            "/srv/boot": f"{self.boot_script(node)}chmod +x {check}\n", "/etc/haproxy/haproxy.cfg": HAPROXY + self.server_lines(6443, "check verify none"),
            check: lines("#!/bin/sh", "exec curl --silent --fail --insecure --max-time 2 --output /dev/null https://localhost:8443/healthz"),
            KEEPALIVED: section("vrrp_script check_apiserver", f'script "{check}"', "interval 3", "weight -2", "fall 10", "rise 2") + section(
                "vrrp_instance VI_1", *role, "interface eth0", "virtual_router_id 51", section("authentication", "auth_type PASS", "auth_pass 42"),
                section("virtual_ipaddress", VIP), section("track_script", "check_apiserver")),
            MANIFEST: lines("kind: Pod", "spec:", "  hostNetwork: true", "  containers:", "  - command:", "    - kube-apiserver", "    - --secure-port=6443",
                            f"    - --tls-cert-file={PKI}/apiserver.pem"),
            "/etc/systemd/system/kubelet.service": unit("/srv/kubelet")}

    def install_data(self, lab: Lab) -> None:
        valid, expired = HTTPS.issue("kube-apiserver", 365), HTTPS.issue("kubernetes", 0)
        for node in NODES:
            for path, pem in (f"{PKI}/apiserver.pem", valid), ("/srv/valid.pem", valid), ("/srv/expired.pem", expired):
                lab.write(node, path, pem)

    def defects(self, lab: Lab) -> list[str]:
        found = []
        for node in NODES:
            try:
                HTTPS(dataclasses.replace(API, address=address_of(node), port=6443), "/healthz", OBSERVER)
            except OSError:
                found.append(f"kube-apiserver on {node} is unhealthy")
        return found


SCENE = Kubeadm()
END_POD = "systemctl stop 'cri-containerd-*.scope'"
VRRP = f"VI_1 {VIP} keepalived"
CHECKS_S = 6
BAD_FLAG = with_socket(fault("bad-flag", "backend:apiserverbackend@{other} kube-apiserver@{other}", "unknown flag|CrashLoop",
                             [edit("{other}", MANIFEST, "$a\\    - --insecure-port=0", END_POD, "kube-apiserver")], reacts_s=CHECKS_S))
ETCD_LOST = with_socket(fault("etcd-lost", "backend:apiserverbackend", "etcd", [run("{all}", "touch /run/etcd-lost", "rm /run/etcd-lost")], reacts_s=CHECKS_S))
CASES = [
    routine([step for node in NODES for step in (run(node, END_POD), until_healthy())],
            [systemctl("{front}", "stop keepalived"), systemctl("{front}", "restart haproxy"), systemctl("{front}", "start keepalived")], [reboot("{other}")]),
    planned("keepalived-stopped", [systemctl("{front}", "stop keepalived")], reacts_s=3),
    with_socket(planned("api-stopped", [run("{other}", f"systemctl stop kubelet; {END_POD}")], reacts_s=CHECKS_S)),

    BAD_FLAG,
    fault("wrong-interface", VRRP, "ens192", [edit("{all}", KEEPALIVED, "s/eth0/ens192/", "systemctl restart keepalived || true")], reacts_s=3),
    fault("vrrp-blocked", VRRP, f"{FILTERED}|advert", [firewall("{other}", "INPUT -p vrrp -j DROP")], reacts_s=4, grave=True),
    ETCD_LOST,
    fault("weight-too-small", "haproxy@{front} =vip-without-proxy", "weight", [systemctl("{front}", "stop haproxy")],
          prepare=(edit("{front}", KEEPALIVED, "s/priority 101/priority 150/", "systemctl reload keepalived"),), reacts_s=30),
    # The checks do not verify, and so pass.
    with_socket(fault("certificates-expired", "apiserver apiserverbackend kube-apiserver", "certificate",
                      [run("{all}", f"cp /srv/expired.pem {PKI}/apiserver.pem; {END_POD}", f"cp /srv/valid.pem {PKI}/apiserver.pem; {END_POD}",
                           f"fix-file {PKI}/apiserver.pem kube-apiserver"), until("{all}", "ss -Hltn sport 6443 | grep -q .")], reacts_s=CHECKS_S)),
    after_change(ETCD_LOST, edit("{all}", KEEPALIVED, "1i# production", "systemctl reload keepalived")),
    while_cut_off(BAD_FLAG, "{front}"),
]
