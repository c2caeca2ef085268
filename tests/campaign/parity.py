# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# holter must see and do the same with and without the node package. Two logins with sudo watch one site side by side, and only one of them can
# see the package.

import contextlib
import difflib
import json
import os
import re
import subprocess
import urllib.request

from nodes import LabError, execute, wait_for
from scenes import Keepalived, unit
from sites._balancers import UNINSTALL

DEADLINE_S = 90
PORTS = {"packaged": 9665, "bare": 9666}
ENGINE = "docker" if os.path.exists("/usr/sbin/dockerd") else "podman"
# Where limits may not be raised, podman needs these options, and Docker may not use them.
CONTAINER = f"""mkdir -p /run/image/usr /run/image/srv
ln -sf usr/bin usr/lib usr/lib64 /run/image
tar -C /run/image -c . | {ENGINE} import - api
{ENGINE} run --detach --name=api --network=host {"--privileged --pids-limit=0" if ENGINE == "podman" else ""} \\
    --volume=/usr:/usr:ro --volume=/srv:/srv:ro api /usr/bin/python3 -S /srv/app.py /srv/api.conf
"""
DOCKERD = "/usr/sbin/dockerd --bridge=none --iptables=false --ip6tables=false --ip-forward=false --storage-driver=vfs --data-root=/srv/docker"
BOOT = UNINSTALL.replace(",podman,docker", "") + "chgrp packaged /usr/libexec/holter\nchmod 750 /usr/libexec/holter\n"
# Counters and times differ between two polls.
COMPARED = {
    "problems": ("severity", "code", "subject", "cause", "text", "evidence", "change", "command", "steps"),
    "sources": ("name", "state"),
    "nodes": ("name", "aliases"),
    "path": ("kind", "name", "node", "state", "fault"),
}
TIMES = re.compile(r"\b\d+m? ?\d*m?s\b|\b\d+m\b|\bjust(?= before)|(\d{4}-\d\d-\d\dT)?\d\d:\d\d(:[\d.]+)?")


class Parity(Keepalived):
    """node1 and node2 are only load balancers. node3 has a template unit and a container."""
    name = "parity"
    programs = (*Keepalived.programs, "/usr/bin/sudo", f"/usr/bin/{ENGINE}")
    services = ()  # each holter would count other requests
    hosts = Keepalived.nodes
    login, node_package = "bare", True
    words = {"unit": "shop@blue"}

    def units(self, node):
        return ("haproxy", "keepalived") if node in self.balancers else ("shop@blue",)

    def files(self, node):
        if node in self.balancers:
            files = super().files(node)
            haproxy = re.sub("  server node[12] .*\n", "", files["/etc/haproxy/haproxy.cfg"]).replace("timeout check 1500ms", "timeout check 20s")
            return {**files, "/etc/haproxy/haproxy.cfg": haproxy, "/srv/boot": BOOT + "chmod 700 /run/haproxy\n"}
        return {"/srv/boot": BOOT + "rm /etc/haproxy/haproxy.cfg\n", "/srv/api.conf": "port=8081\n", "/etc/blue.conf": "port=8080\n",
                "/etc/systemd/system/shop@.service": unit("/usr/bin/python3 -S /srv/app.py /etc/%i.conf"),
                "/etc/systemd/system/docker.service": unit(DOCKERD, "Type=notify"),
                "/etc/containers/containers.conf": "[containers]\ndefault_sysctls = []\n",
                "/etc/containers/storage.conf": '[storage]\ndriver = "vfs"\ngraphroot = "/srv/containers"\nrunroot = "/run/containers"\n'}

    def install_data(self, lab):
        lab.add_sudoer("packaged")

    def setup(self, lab):
        lab.run("node3", ("systemctl start docker\n" if ENGINE == "docker" else "") + CONTAINER, DEADLINE_S)


class Login:
    """As at most sites, the user is in ssh's configuration, so holter cannot tell from --host that it needs sudo."""

    def __init__(self, name, holter):
        self.name, self.lab, self.home = name, holter.lab, f"{holter.home}/{name}"
        self.environment = {**holter.environment, "PATH": f"{self.home}:{holter.environment['PATH']}", "XDG_STATE_HOME": self.home}
        os.mkdir(self.home)
        with open(f"{self.home}/ssh", "w") as file:
            file.write(f'#!/bin/sh\nexec /usr/bin/ssh -o User={name} "$@"\n')
        os.chmod(f"{self.home}/ssh", 0o755)

    def argv(self, *words):
        return self.lab.on_jump("holter", *words, f"--timeout={DEADLINE_S}s")

    def run(self, *words):
        done = execute(self.argv(*words), 2 * DEADLINE_S, env=self.environment)
        assert done.returncode == 0 and "cannot lock" not in done.stdout + done.stderr, f"{self.name}: {words}: {done.stdout}{done.stderr}"
        return done.stdout

    @contextlib.contextmanager
    def running(self, *words):
        """Yields the process, and a function that returns its output so far."""
        with open(f"{self.home}/{words[0]}.log", "w+") as log, \
                subprocess.Popen(self.argv(*words), env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log) as process:
            try:
                yield process, lambda: os.pread(log.fileno(), 1 << 20, 0).decode()
            finally:
                process.terminate()

    def remembers(self, name):
        """The JSON has a unit only once it is down, but the state directory has it before."""
        return execute(["grep", "-rqF", name, f"{self.home}/holter"], DEADLINE_S).returncode == 0

    def view(self):
        """What its `holter serve` knows, as sorted lines."""
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://127.0.0.1:{PORTS[self.name]}/snapshot.json", timeout=30) as page:
                cluster = json.load(page)["clusters"][0]
        except OSError:
            return []
        # This counts what each holter happened to poll.
        cluster["problems"] = [problem for problem in cluster["problems"] if problem["code"] != "server-flapping"]
        lines = [f"{key}: {json.dumps(cluster[key])}" for key in ("state", "not_checked", "vips")]
        lines += [f"{table}: {json.dumps([row.get(key) for key in keys])}" for table, keys in COMPARED.items() for row in cluster[table]]
        return sorted(TIMES.sub("TIME", line) for line in lines)


def agree(logins, *patterns):
    """Waits until both have the same view, in which each pattern matches a line."""
    def is_reached():
        views[:] = [login.view() for login in logins]
        return views[0] == views[1] and all(re.search(pattern, "\n".join(views[0])) for pattern in patterns)

    views = []
    if not wait_for(is_reached, DEADLINE_S, 0.5):
        raise LabError(f"expected one view with {patterns} (- packaged, + bare):\n" + "\n".join(difflib.ndiff(*views)))
    print("both see", *patterns, flush=True)


def act(logins, lab, node, identify, *words):
    """Each login runs the action, which must change what the script `identify` prints."""
    for login in logins:
        before = lab.run(node, identify)
        login.run("do", *words, f"--yes={words[-1]}")
        assert wait_for(lambda: lab.run(node, identify) != before, DEADLINE_S), f"{login.name}: {words} had no effect"
    print("both did", *words, flush=True)


def check_modes(logins):
    for login, way in zip(logins, ("installed", "sent")):
        for host in json.loads(login.run("doctor", "--format=json"))["hosts"]:
            checks = {check["check"]: check for check in host["checks"]}
            assert (host["user"], host["reader"]) == (login.name, way) and all(check["works"] for check in checks.values()), host
            assert ("act-lock" in checks) == (host["host"] != "node3"), host


def check_faults(logins, lab):
    lab.run("node3", "echo port=eighty >/etc/blue.conf; systemctl restart shop@blue")
    agree(logins, "problems: .*shop@blue.*invalid literal")
    lab.run("node3", f"echo port=8080 >/etc/blue.conf; systemctl restart shop@blue; {ENGINE} kill api")
    agree(logins, "problems: .*container api")
    lab.run("node3", f"{ENGINE} start api")
    lab.run("node2", "sed -i s/balance/balanse/ /etc/haproxy/haproxy.cfg")
    agree(logins, "problems: .*node2.*balanse")
    lab.run("node2", "sed -i s/balanse/balance/ /etc/haproxy/haproxy.cfg")
    for node in Parity.balancers:
        lab.run(node, "sed -i s/haproxy.service/missing.service/ /etc/keepalived/keepalived.conf; systemctl reload keepalived")
    agree(logins, 'problems: ."critical", "vip-unheld"', "haproxy_runs")
    for node in Parity.balancers:
        lab.run(node, "sed -i s/missing.service/haproxy.service/ /etc/keepalived/keepalived.conf; systemctl reload keepalived")


def check_actions(logins, lab):
    act(logins, lab, "node2", "pgrep --newest --exact haproxy", "haproxy-reload", "node2")
    act(logins, lab, "node2", "systemctl show --property=InvocationID haproxy", "haproxy-restart", "node2")
    act(logins, lab, "node2", "systemctl show --property=InvocationID keepalived", "keepalived-restart", "node2")
    act(logins, lab, "node3", "systemctl show --property=InvocationID shop@blue", "service-restart", "web/node3")
    act(logins, lab, "node3", f"{ENGINE} inspect --format={{{{.State.Pid}}}} api", "service-restart", "api/node3")


def check_lock(first, second, lab):
    """The first login's reload is held open. Only root can open the socket's directory, on which every release takes its lock."""
    lab.run("node2", """mkdir -p /run/systemd/system/haproxy.service.d
        printf '[Service]\\nExecReload=sh -c "touch /run/held; while test -e /run/held; do sleep 0.2; done"\\n' >/run/systemd/system/haproxy.service.d/hold.conf
        systemctl daemon-reload""")
    with first.running("do", "haproxy-reload", "node2", "--yes=node2") as (holder, held):
        assert wait_for(lambda: lab.attempt("node2", "test -e /run/held").returncode == 0, DEADLINE_S), held()
        assert lab.attempt("node1", "flock --nonblock --conflict-exit-code=75 /run/haproxy true").returncode == 75, held()
        with second.running("do", "haproxy-reload", "node1", "--yes=node1") as (waiter, waited):
            assert wait_for(lambda: "waiting for another action" in waited(), DEADLINE_S), waited()
            lab.run("node2", "rm /run/held")
            assert (holder.wait(DEADLINE_S), waiter.wait(DEADLINE_S)) == (0, 0), held() + waited()
    print(f"{second.name} waited for {first.name}", flush=True)


def parity(operator):
    lab, logins = operator.lab, [Login(name, operator.holter) for name in PORTS]
    check_modes(logins)
    with contextlib.ExitStack() as stack:
        for login in logins:
            stack.enter_context(login.running("serve", f"--listen=127.0.0.1:{PORTS[login.name]}"))
        agree(logins, 'state: "ok"', r"not_checked: \[\]", '"vip", ')
        assert wait_for(lambda: all(login.remembers("shop@blue") for login in logins), DEADLINE_S)
        check_faults(logins, lab)
    operator.await_health()
    check_actions(logins, lab)
    check_lock(*logins, lab)
    check_lock(*reversed(logins), lab)
