# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""However a daemon is started, holter finds its own error, with the line that continues it. The daemon is Apache with a bad configuration."""

import contextlib
import os
import shutil
import time

from cases import Skip, Tests
from causes import problem
from console import until
from owners import await_success, sh
from services import services
from unit import PLACE, write

TESTS = test = Tests()

CONFIG = "LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so\nSSLEngine on\n"
ERROR = ("Syntax error on line 2", "Invalid command 'SSLEngine'")
ASK = "/usr/libexec/holter/holter-service-ask"

UNITS = r"""cd /etc/systemd/system
unit() { name=$1; shift; printf '%s\n' "$@" >$name; }
unit site.service '[Service]' 'ExecStart=APACHE'
unit site-check.socket '[Socket]' ListenStream=7003 Accept=yes
unit site-check@.service '[Service]' 'ExecStart=/bin/sh PLACE/check' StandardInput=socket StandardError=journal
unit late.socket '[Socket]' ListenStream=8080
unit late.service '[Service]' ExecStart=/bin/true
# The lab has no /dev/log, but a private /dev does.
unit xinetd.service '[Service]' PrivateDevices=yes 'ExecStart=/usr/sbin/xinetd -dontfork -f PLACE/xinetd.conf'
systemctl daemon-reload
"""
XINETD = "service check\n{{\ntype = UNLISTED\nport = 7005\nsocket_type = stream\nwait = no\nuser = root\nserver = {}\n}}\n"
INIT_SCRIPT = '#!/bin/sh\ncase $1 in start) {} || {{ echo "ERROR: the site did not start" >&2; exit 1; }} ;; status) exit 3 ;; esac\n'


def need(*programs):
    for program in programs:
        if shutil.which(program) is None:
            raise Skip(f"{program} is not installed")


def apache(folder):
    return f"/usr/sbin/apache2 -d {folder} -f site.conf -DFOREGROUND"


def await_reason(lab, question, *words):
    """journald stores a line a moment after it was written."""
    def is_said():
        said = [line for line in sh(lab, f"{ASK} '{question}'").splitlines() if line.startswith("said ")]
        return any(all(word in line for word in words) for line in said)

    until(f"{words} in response to {question}", 30, is_said)


def of_resource(words):
    """The question about a start that has just failed. The lab's Pacemaker runs outside of the systemd and the engines."""
    now = int(time.time())
    return f"resource:site@1 resource=site action=start from={now - 60} until={now + 60} {words}"


@contextlib.contextmanager
def units(lab):
    with services(lab, "node1") as files:
        write(f"{files}/site.conf", CONFIG)
        sh(lab, UNITS.replace("APACHE", apache(PLACE)).replace("PLACE", PLACE))
        yield files


@test
def the_error_of_a_unit_is_found_with_or_without_pacemaker(lab):
    need("/usr/sbin/apache2")
    with units(lab):
        await_success(lab, "systemctl start site; systemctl is-failed site")
        for question in "10.77.0.1:7001 down=yes unit=site.service", "unit:site.service unit=site.service", of_resource("unit=site.service"):
            await_reason(lab, question, *ERROR)


@test
def the_error_of_a_check_is_found_under_a_socket_unit_or_xinetd(lab):
    need("/usr/sbin/apache2", "/usr/sbin/xinetd")
    with units(lab) as files:
        # It stays until its client hangs up, as a check does.
        write(f"{files}/check", f"{apache(PLACE)}; cat")
        os.chmod(f"{files}/check", 0o755)
        write(f"{files}/xinetd.conf", XINETD.format(f"{PLACE}/check"))
        sh(lab, "systemctl start site-check.socket xinetd; systemctl start late.socket || true")
        await_reason(lab, "10.77.0.1:7004 down=yes unit=late.socket", "Address already in use")
        sh(lab, "bash -c 'exec 3</dev/tcp/127.0.0.1/7003; until journalctl --quiet | grep -q SSLEngine; do sleep 0.1; done'")
        await_reason(lab, "10.77.0.1:7003 down=yes ago=60", *ERROR)
        await_success(lab, "ss -ltnH sport = :7005 | grep -q .")
        os.unlink(f"{files}/check")
        sh(lab, "bash -c 'cat </dev/tcp/127.0.0.1/7005' || true")
        await_reason(lab, "10.77.0.1:7005 down=yes ago=60", f"{PLACE}/check", "No such file or directory")


def check_container(lab, engine):
    with services(lab, "node1", engine) as files:
        write(f"{files}/site.conf", CONFIG)
        options = "--privileged --pids-limit=0" if engine == "podman" else ""
        sh(lab, f"CONTAINERS_CONF=/run/containers.conf {engine} run {options} --detach --name=site --network=host "
                f"--volume=/usr:/usr:ro --volume={PLACE}:/srv:ro lab {apache('/srv')} && {engine} wait site")
        await_reason(lab, f"10.77.0.1:7001 down=yes container=site engine={engine}", *ERROR)
        await_reason(lab, of_resource(f"container=site engine={engine}"), *ERROR)


@test
def the_error_of_a_podman_container_is_found_with_or_without_pacemaker(lab):
    need("/usr/sbin/apache2", "podman")
    check_container(lab, "podman")


@test
def the_error_of_a_docker_container_is_found_with_or_without_pacemaker(lab):
    need("/usr/sbin/apache2", "/usr/sbin/dockerd")
    check_container(lab, "docker")


def check_resource(lab, agent, parameters=""):
    resource = f'<primitive id="site" {agent}><instance_attributes id="site-parameters">{parameters}</instance_attributes></primitive>'
    lab.out("node1", "cibadmin", "--create", "--scope=resources", f"--xml-text={resource}")
    try:
        until("the start to fail", 60, lambda: "INFINITY" in lab.out("node1", "crm_failcount", "--query", "--resource=site", "--node=node1"))
        lab.wait("stable")
        problem(lab, "Apache's error", lambda each: all(word in each["text"] for word in ERROR))
    finally:
        lab.wait("stable")
        lab.out("node1", "crm_resource", "--cleanup", "--resource=site")
        lab.out("node1", "cibadmin", "--delete", '--xml-text=<primitive id="site"/>')
        lab.forget_failures()


@test
def the_error_of_a_daemon_is_preferred_to_that_of_its_agent_or_init_script(lab):
    need("/usr/sbin/apache2")
    folder = lab.empty_folder()
    write(f"{folder}/site.conf", f"{CONFIG}PidFile {folder}/pid\nListen 7001\n")
    write(f"{folder}/init", INIT_SCRIPT.format(apache(folder)))
    os.chmod(f"{folder}/init", 0o755)
    check_resource(lab, f'class="lsb" type="{folder}/init"')
    check_resource(lab, 'class="ocf" provider="heartbeat" type="apache"', f'<nvpair id="site-file" name="configfile" value="{folder}/site.conf"/>')
