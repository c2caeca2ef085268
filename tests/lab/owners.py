# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# The daemons in a node's network document, with a real systemd and real container engines.

import shutil
import subprocess

from cases import Skip, Tests
from console import until
from services import on, services

TESTS = test = Tests()

UNITS = r"""cd /etc/systemd/system
unit() { name=$1; shift; printf '%s\n' "$@" '[Install]' WantedBy=lab.target >$name; }
serve='ExecStart=/usr/bin/python3 -m http.server'
unit shop@.service '[Service]' Slice=shop.slice "$serve %i"
unit maria.service '[Service]' "$serve 7002" '[Install]' Alias=my.service
unit check.socket '[Socket]' ListenStream=7003 Accept=yes
unit check@.service '[Service]' ExecStart=/bin/true
unit lazy.socket '[Socket]' ListenStream=127.0.0.1:7004 Service=late.service
unit late.service '[Service]' 'ExecStart=/bin/sleep 1d'
unit xinetd.service '[Service]' "$serve 7005"
unit vrrp.service '[Service]' 'Environment="ARGS=-f /run/vrrp.conf"' 'ExecStart=/nowhere/keepalived $ARGS'
printf 'vrrp_instance a {\nvirtual_ipaddress {\n192.0.2.200\n}\n}\n' >/run/vrrp.conf
systemctl enable shop@7001 maria xinetd
systemctl start shop@7001 maria check.socket lazy.socket xinetd vrrp
"""


def sh(lab, script):
    return lab.out("jump", *on("node1", script))


def await_success(lab, script):
    until(script, 60, lambda: lab.run("jump", *on("node1", script)).returncode == 0)


def first_document(lab, *words):
    command = [*lab.tool, "exec", "jump", *on("node1", "/usr/libexec/holter/holter-service-ask", "network", *words)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as reader:
        return reader.stdout.read(int(reader.stdout.readline())).decode().replace("\t", " ")


def expect(document, *lines):
    """Exactly one daemon has the first line, and it also has the others."""
    found = [set(part.splitlines()) for part in document.split("\ndaemon ")[1:] if lines[0] in part.splitlines()]
    assert len(found) == 1 and found[0] >= set(lines), f"{lines}\n{document}"


@test
def the_first_document_has_each_kind_of_unit_running_or_not(lab):
    with services(lab, "node1"):
        sh(lab, UNITS)
        await_success(lab, "[ $(ss -ltn | grep -c ':700[1-5] ') = 5 ] && systemctl is-failed vrrp")
        document = first_document(lab)
        expect(document, "socket * 7001 ipv4", "unit shop@7001.service none", "python3 running")
        expect(document, "socket * 7002 ipv4", "unit maria.service none", "alias my.service")
        expect(document, "socket * 7003 any", "unit check.socket none")
        expect(document, "socket 127.0.0.1 7004 any", "unit late.service none", "alias lazy.socket")
        expect(document, "socket * 7005 ipv4", "unit xinetd.service launcher")
        expect(document, "unit vrrp.service none", "keepalived failed", "config /run/vrrp.conf")
        assert "listener late.service 127.0.0.1 7004 unknown" in document, document
        assert {"vip 192.0.2.200", "expects-keepalived", "all-sockets"} <= set(document.splitlines()), document

        sh(lab, "systemctl start late; systemctl stop maria; systemctl disable --now xinetd; systemctl kill -s KILL shop@7001")
        await_success(lab, "systemctl is-failed shop@7001 && pgrep -x sleep")
        document = first_document(lab, "daemon=,xinetd.service,,", "daemon=,old.service,,")
        expect(document, "unit late.service none", "socket 127.0.0.1 7004 any", "sleep running")
        expect(document, "unit shop@7001.service none", " failed", "setup remains")
        expect(document, "unit maria.service none", " stopped", "setup remains")
        expect(document, "unit xinetd.service launcher", " stopped", "setup disabled")
        expect(document, "unit old.service none", "setup removed")


def check_container(lab, engine, program):
    if shutil.which(program) is None:
        raise Skip(f"{program} is not installed")
    container = f"container web {engine}"
    with services(lab, "node1", engine):
        expect(first_document(lab), container, "http-server.py running", "socket * 8080 ipv4")
        sh(lab, f"{engine} stop web")
        expect(first_document(lab), container, " failed", "setup remains")
        sh(lab, f"{engine} rm web")
        expect(first_document(lab, "daemon=,,web,"), "container web ", "setup removed")


@test
def a_podman_container_is_expected_until_it_is_removed(lab):
    check_container(lab, "podman", "podman")


@test
def a_docker_container_is_expected_until_it_is_removed(lab):
    check_container(lab, "docker", "/usr/sbin/dockerd")
