# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Two hosts with a real keepalived and a real HAProxy, each in its own namespaces, which end with the test."""

import os
import shlex
import shutil
import subprocess
import tempfile
import unittest

import cli_case
from cli_case import BUILD, DEADLINE, SOURCE, holter_argv, wait_until

VIP = "192.0.2.100"
PATH = f"{BUILD}:{os.environ['PATH']}:/usr/sbin:/sbin"
# A master that gets no CPU misses its adverts, and the backup takes the VIP.
START_KEEPALIVED = "nice -n -20 keepalived -n -l -P"
WANTS = "/etc/systemd/system/multi-user.target.wants"
APART = ["unshare", "--net", "--mount", "--pid", "--uts", "--fork", "--kill-child", "--mount-proc"]

HAPROXY = """global
    stats socket {folder}/{name}.sock level user
defaults
    mode http
    timeout connect 5s
    timeout client 1m
    timeout server 1m
listen shop
    bind {vip}:80
    server web 127.0.0.1:8080
frontend web
    bind 127.0.0.1:8080
    http-request return status 200
"""

KEEPALIVED = """global_defs {{
    script_user root
    vrrp_version 3
}}
vrrp_script alive {{
    script "/bin/sh -c '! test -e /run/fail'"
    interval 1
}}
vrrp_instance shop {{
    interface eth0
    virtual_router_id {router}
    priority {priority}
    advert_int 0.5
    virtual_ipaddress {{
        {vip}/24
    }}
    track_script {{
        alive weight {weight}
    }}
}}
"""

# Enters the host that the stand-in for ssh is to log in to.
SSH = """#!/bin/sh
for word; do case $word in lb[12]) exec nsenter --all --target "$(cat {folder}/$word.pid)" {ssh} "$@" ;; esac; done
exit 255
"""


@unittest.skipUnless(all(shutil.which(tool, path=PATH) for tool in ("keepalived", "haproxy", "ip", "nsenter")),
                     "keepalived, haproxy or ip is not installed")
class Pair(cli_case.Case):
    def setUp(self):
        super().setUp()
        if os.geteuid() != 0 or subprocess.run([*APART, "true"], check=False).returncode != 0:
            self.skipTest("no namespaces")
        self.env = {"PATH": f"{self.folder.name}:{PATH}", "LC_ALL": "C.UTF-8", "HOME": self.folder.name}
        ssh = os.path.join(os.path.abspath(SOURCE), "tests", "support", "bin", "ssh")
        os.chmod(self.write("ssh", SSH.format(folder=self.folder.name, ssh=shlex.quote(ssh))), 0o755)
        self.pids = {name: self.make_host(name) for name in ("lb1", "lb2")}
        subprocess.run(["nsenter", "--net", "--target", self.pids["lb1"], "ip", "link", "add", "eth0", "type", "veth",
                        "peer", "name", "eth0", "netns", self.pids["lb2"]], env=self.env, check=True)
        for number, name in enumerate(self.pids, 1):
            conf = self.write("conf", HAPROXY.format(folder=self.folder.name, name=name, vip=VIP))
            self.on(name, f"ip address add 192.0.2.{number}/24 dev eth0; ip link set eth0 up; ip link set lo up;"
                          f"echo 1 >/proc/sys/net/ipv4/ip_nonlocal_bind; cp {conf} /etc/haproxy/haproxy.cfg;"
                          "haproxy -D -p /run/haproxy.pid -f /etc/haproxy/haproxy.cfg")

    def make_host(self, name):
        script = (f"for d in /run /etc/haproxy /etc/keepalived /usr/local; do mount -t tmpfs none $d; done; hostname {name};"
                  "if [ -d /etc/pacemaker ]; then mount -t tmpfs none /etc/pacemaker; fi;"
                  f"mkdir /usr/local/libexec; ln -s {shlex.quote(os.path.abspath(BUILD))} /usr/local/libexec/holter;"
                  "echo ready; cat; :")
        host = subprocess.Popen([*APART, "bash", "-ec", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=self.env)
        self.addCleanup(host.communicate)
        self.assertEqual(host.stdout.readline(), b"ready\n")
        with open(f"/proc/{host.pid}/task/{host.pid}/children", encoding="ascii") as children:
            pid = children.read().strip()
        self.write(f"{name}.pid", pid)
        return pid

    def on(self, name, script, check=True):
        return subprocess.run(["nsenter", "--all", "--target", self.pids[name], "sh", "-ec", script], env=self.env,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=check).stdout

    def await_success(self, name, script):
        wait_until(lambda: self.on(name, f"if {script}; then echo yes; fi"), lambda: f"{script}\n{self.on(name, 'cat /run/log', check=False)}", pause=0.05)

    def await_log(self, name, text):
        self.await_success(name, f"grep -qs '{text}' /run/log")

    def await_vip(self, name, held=True):
        self.await_success(name, f'test {"-n" if held else "-z"} "$(ip address show to {VIP})"')

    def stop_haproxy(self, name):
        self.on(name, "kill $(cat /run/haproxy.pid)")
        self.await_success(name, "! grep -qsx haproxy /proc/[0-9]*/comm")

    def suspend_haproxy(self, name):
        self.on(name, "kill -STOP $(cat /run/haproxy.pid)")
        self.await_success(name, "! grep -h ^State: /proc/$(cat /run/haproxy.pid)/task/*/status | grep -qv stopped")

    def start(self, routers=(51, 51), weight=0, template=KEEPALIVED):
        for name, router, priority in zip(self.pids, routers, (101, 100)):
            conf = self.write("conf", template.format(router=router, priority=priority, weight=weight, vip=VIP))
            self.on(name, f"cp {conf} /etc/keepalived/keepalived.conf; {START_KEEPALIVED} >/run/log 2>&1 &")
            if name == "lb1":
                self.await_vip(name)
        self.await_log("lb2", "Entering BACKUP")

    def command(self, *args):
        return holter_argv(*args, "--pacemaker=off", "--corosync=off",
                           *(f"--haproxy={name}=ssh:{name}:{self.folder.name}/{name}.sock" for name in self.pids))

    def holter(self, *args):
        done = subprocess.run(self.command(*args), env=self.env, capture_output=True, text=True, timeout=DEADLINE, check=False)
        return done.stdout + done.stderr

    def report(self, name):
        """The first document of a host's helper."""
        return self.on(name, f"holter-service-ask network socket={self.folder.name}/{name}.sock", check=False)

    def check_on(self, name, *options):
        return self.on(name, shlex.join(holter_argv("check", "--pacemaker=off", "--corosync=off", *options)), check=False)

    def stand_in(self, program, script):
        os.chmod(self.write(program, f"#!/bin/sh\n{script}\n"), 0o755)

    def imitate_systemd(self, name):
        """It has booted the host, and no unit is enabled."""
        self.stand_in("systemctl", "exit 0")
        self.on(name, f"mkdir -p /run/systemd/system {os.path.dirname(WANTS)}; mount -t tmpfs none {os.path.dirname(WANTS)}; mkdir {WANTS}")

    def discover(self, *args):
        """The first line of a check that finds HAProxy by itself, and remembers nothing."""
        with tempfile.TemporaryDirectory() as home:
            return subprocess.run(holter_argv("check", *args), env={**self.env, "HOME": home}, capture_output=True, text=True,
                                  timeout=DEADLINE, check=False).stdout.partition("\n")[0]
