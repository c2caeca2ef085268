# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Services behind HAProxy that Pacemaker does not manage: units of a real systemd on each node, which are killed, hang or are misconfigured, and
# are restarted by holter over ssh.

import contextlib
import json
import os
import re
import shutil
import subprocess

from cases import LONG_TIMEOUT, Skip, Tests
from console import until
from rights import sudos
from unit import PLACE, inside, systemd, write, write_accounts, write_target

TESTS = test = Tests()
BY_HAND = by_hand = Tests()
HERE = os.path.dirname(os.path.realpath(__file__))
NODES = ("node1", "node2", "node3")
USER = "holter-lab"
JOURNAL = ("systemd-journald.socket", "systemd-journald.service")
BUS = ("dbus.socket", "dbus.service")
# An sshd under this systemd, so that a login finds it; the node's own sshd is stopped meanwhile. All users log in with the lab's key.
SSHD = f"""[Service]
ExecStart=/usr/sbin/sshd -D -e -f /run/lab-ssh/sshd_config -o AuthorizedKeysFile={PLACE}/authorized_keys
RuntimeDirectory=sshd
"""
# After `echo REASON >broken` each start fails. With the file `crashes`, it ends by a signal.
WEB = f"""[Unit]
# Long enough for a busy machine to reach the limit of starts.
StartLimitIntervalSec=10min

[Service]
ExecStart=/bin/sh -c 'if [ -s {PLACE}/broken ]; then echo "ERROR $(cat {PLACE}/broken)" >&2; \\
    [ ! -e {PLACE}/crashes ] || kill -USR1 $$$$; exit 3; fi; exec /usr/bin/python3 {PLACE}/http-server.py %H'
Restart=on-failure
RestartSec=200ms
"""
# The same service in a container that no unit starts, as is usual with Docker. It uses the programs of its node.
CONTAINER = f"""set -e
engine=$1
shift
mkdir -p /run/image/usr /run/image/srv
ln -sf usr/bin usr/lib usr/lib64 /run/image
tar -C /run/image -c . | $engine import - lab
# Kernel settings are read-only in the lab, so podman must not set any.
printf '[containers]\\ndefault_sysctls = []\\n' >/run/containers.conf
export CONTAINERS_CONF=/run/containers.conf
# Docker turns IPv6 off in its container. The settings of the network are the node's own.
[ $engine != docker ] || {{ mount --bind /proc/sys/net /proc/sys/net; mount -o remount,bind,rw /proc/sys/net; }}
# Where limits may not be raised, podman needs these options, and Docker may not use them.
[ $engine = docker ] || set -- "$@" --privileged --pids-limit=0
exec $engine run "$@" --detach --stop-signal=KILL --volume=/usr:/usr:ro --volume={PLACE}:/srv:ro lab /usr/bin/python3 /srv/http-server.py $(hostname)
"""
DOCKER = """[Service]
ExecStart=/usr/sbin/dockerd --iptables=false --ip6tables=false --ip-forward=false --storage-driver=vfs
"""
SERVER = f"/usr/bin/python3 {PLACE}/http-server.py node1"
# Units in which the server's program is listening: whether the unit is the server, and its settings.
HOLDING = {
    "wrapped": (True, f"ExecStart=/bin/sh -c '{SERVER} | cat'"),
    "forking": (True, f"Type=forking\nExecStart=/bin/sh -c '{SERVER} &'"),
    "supervisor-of-two": (False, f"ExecStart=/bin/sh -c '{SERVER} & python3 -c \"import signal; signal.pause()\" & wait'"),
    "left-behind": (False, f"ExecStart=/bin/sh -c '({SERVER} &); exec python3 -c \"import signal; signal.pause()\"'"),
    "in-a-session": (False, f"Slice=user-1000.slice\nExecStart={SERVER}"),
}


def installed(lab, files, sudo):
    """A script that mounts the helpers where an installation has them. `sudo`: a program for it, which gets the rules of the package."""
    wanted = "holter-[a-z-]+" if sudo else "holter-service-ask"
    shutil.copytree(lab.seen("node1", os.path.dirname(lab.holter)), f"{files}/libexec/holter",
                    ignore=lambda _, names: {name for name in names if not re.fullmatch(wanted, name)})
    os.mkdir(f"{files}/libexec/holter/path")
    os.symlink("../holter-sudo", f"{files}/libexec/holter/path/sudo")
    script = f"mount -t overlay overlay -o lowerdir={files}/libexec:/usr/libexec /usr/libexec; "
    if sudo:
        with open(f"{HERE}/../../contrib/sudoers") as rules:
            write(f"{files}/sudoers.d/holter", f"{rules.read()}\n{USER} ALL = (root) NOPASSWD: HOLTER_READ, HOLTER_ACT, HOLTER_JOB\n")
        os.chmod(f"{files}/sudoers.d/holter", 0o440)
        script += f"mount --bind {files}/sudoers.d /etc/sudoers.d; mount --bind {sudo} /usr/bin/sudo; "
    return script


@contextlib.contextmanager
def services(lab, node, engine=None, sudo=None, container=("--name=web", "--network=host")):
    """Runs a systemd on the node, with its HTTP servers as a unit, or in a container of this engine. Yields the folder with their files."""
    units, files = lab.empty_folder(), lab.empty_folder()
    write(f"{units}/lab-docker.service" if engine else f"{units}/web.service", DOCKER if engine else WEB)
    write(f"{units}/lab-sshd.service", SSHD)
    starts = {None: ["web.service"], "podman": BUS, "docker": [*BUS, "lab-docker.service"]}[engine]
    write_target(units, lab.seen(node, ""), *JOURNAL, *starts, "lab-sshd.service")
    for unit in (*JOURNAL, *starts):
        if os.path.islink(f"{units}/{unit}"):
            os.unlink(f"{units}/{unit}")
    write_accounts(files, lab.seen(node, ""), USER)
    if sudo:
        with open(f"{files}/passwd") as users:
            accounts = re.sub(f"^({USER}):x:(.*):.*$", r"\1:*:\2:/bin/sh", users.read(), flags=re.MULTILINE)
        write(f"{files}/passwd", accounts)
    shutil.copy(f"{HERE}/http-server.py", files)
    shutil.copy(f"{lab.folder}/ssh/authorized_keys", files)
    write(f"{files}/container", CONTAINER)
    place = installed(lab, files, sudo) + 'mount -t tmpfs tmpfs /var/log; exec "$@"'
    lab.do("service", node, "http", "stop")
    lab.do("service", node, "sshd", "stop")
    try:
        with systemd(lab, units, files, [*inside(lab, node, bool(engine)), "sh", "-ec", place, "sh"], ["/run/haproxy", "/run/lab-ssh"], name=node):
            until(f"sshd on {node}", 60, lambda: lab.run("jump", *on(node, "true")).returncode == 0)
            if engine:
                until(f"{engine} on {node}", 60, lambda: lab.run("jump", *on(node, engine, "info")).returncode == 0)
                lab.out("jump", *on(node, "sh", f"{PLACE}/container", engine, *container))
            lab.wait(*(f"server web/{node} UP on {each}" for each in NODES))
            if not engine:
                lab.wait("checked")
            yield files
    finally:
        lab.do("service", node, "sshd", "start")
        lab.do("service", node, "http", "start")


def command(lab, *words, nodes=NODES, user=""):
    """The command line of holter on the jump host, with these nodes."""
    haproxies = [f"--haproxy={node}=ssh:{user}{node}:/run/haproxy/admin.sock" for node in nodes]
    hosts = ",".join(f"{user}{node}" for node in nodes)
    return [*lab.tool, "exec", "jump", "env", f"XDG_STATE_HOME={lab.scratch}/state", lab.holter, words[0], f"--pacemaker=ssh:{hosts}",
            "--corosync=off", LONG_TIMEOUT, *haproxies, *words[1:]]


def holter(lab, *words, **more):
    return subprocess.run(command(lab, *words, **more), capture_output=True, text=True, stdin=subprocess.DEVNULL, timeout=600)


def forget_state(lab):
    """Removes the journal, stopgaps and notes that earlier tests have left on the jump host."""
    shutil.rmtree(f"{lab.scratch}/state", ignore_errors=True)


def wait_until_web_has_failed(lab):
    until("systemd to give up", 90, lambda: lab.run("jump", *on("node1", "systemctl", "is-failed", "web")).returncode == 0)
    lab.wait(*(f"server {backend}/node1 DOWN" for backend in ("web", "api", "database")))


def note_owners(lab):
    """Records the cluster until holter has noted which unit listens at the address of the service."""
    notes = f"{lab.scratch}/state/holter/inventory-local"
    recorder = subprocess.Popen(command(lab, "record", f"--recordings={lab.empty_folder()}"), stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        until("a note of unit web", 120, lambda: os.path.exists(notes) and "web.service" in open(notes).read())
    finally:
        recorder.terminate()
        recorder.wait()


def on(node, *command):
    return ["ssh", node, *command]


def problems_of(lab, **more):
    """The problems that holter reports for unit web, each with the commands of its steps. A manual step has None."""
    problems = json.loads(holter(lab, "snapshot", "--format=json", **more).stdout)["clusters"][0]["problems"]
    return [(problem["text"], [step["command"] for step in problem["steps"]]) for problem in problems if "web" in problem["text"]]


@test
def a_service_that_systemd_no_longer_starts_is_named_with_its_reason_and_restarted(lab):
    """The unit was started too often: it stays down even when the cause is gone, because systemd refuses another start."""
    with services(lab, "node1") as files:
        note_owners(lab)
        write(f"{files}/broken", "the disk is full")
        lab.run("jump", *on("node1", "systemctl", "kill", "-s", "KILL", "web"))
        until("the limit of starts", 60, lambda: "too quickly" in lab.run("jump", *on("node1", "journalctl", "--quiet", "--unit=web")).stdout)
        wait_until_web_has_failed(lab)
        # The unit is known, not guessed, so it can be restarted. systemd has just tried that, so the repair comes first.
        found = problems_of(lab)
        wanted = [None, "holter do service-restart web/node1"]
        assert any("the disk is full): unit web on node1 failed" in text and steps == wanted for text, steps in found), found
        # A restart that does not help has failed, even if systemctl succeeds.
        done = holter(lab, "do", "service-restart", "web/node1", "--yes=node1", "--wait=8s")
        assert done.returncode != 0, done.stdout + done.stderr
        os.unlink(f"{files}/broken")
        done = holter(lab, "do", "service-restart", "web/node1", "--yes=node1")
        assert done.returncode == 0, done.stdout + done.stderr
        lab.wait("server web/node1 UP on node1")
        # The outage is reported afterwards, too.
        events = holter(lab, "events", "--since=10min").stdout
        assert re.search("server web/node1 is down.*unit web failed: the disk is full", events), events


@test
def fix_restarts_a_dead_service_once_and_then_leaves_it_to_an_operator(lab):
    def fix(status, *words):
        done = holter(lab, "fix", "server-down:web/node1", "--yes", "--safe-to-restart=web", *words)
        assert done.returncode == status, f"status {done.returncode}: {done.stdout}{done.stderr}"
        return done.stdout

    forget_state(lab)
    with services(lab, "node1") as files:
        note_owners(lab)
        write(f"{files}/broken", "the license has expired")
        # holter would not even try to start a unit that has just exited with an error.
        write(f"{files}/crashes", "")
        lab.run("jump", *on("node1", "systemctl", "kill", "-s", "KILL", "web"))
        wait_until_web_has_failed(lab)
        # This unit also serves the backend "database", so it has to be declared safe.
        undeclared = holter(lab, "fix", "server-down:web/node1", "--yes")
        assert undeclared.returncode == 4 and "may hold data" in undeclared.stdout, undeclared.stdout + undeclared.stderr
        shown = fix(4, "--wait=2s")
        assert shown.count("verifying the result") == 1 and "(manual): fix the error logged by web" in shown, shown
        wait_until_web_has_failed(lab)
        shown = fix(4)
        assert "it failed within the last hour" in shown and "verifying the result" not in shown, shown
        os.unlink(f"{files}/broken")
        assert "Fixed" in fix(0, "--retry")
        lab.wait("server web/node1 UP on node1")


@test
def a_service_on_a_node_that_no_configuration_names_is_restarted(lab):
    """holter logs in to this node only for the command, and reports what it knows without a login."""
    with services(lab, "node2"):
        lab.run("jump", *on("node2", "systemctl", "stop", "web"))
        lab.wait("server web/node2 DOWN on node1")
        told = problems_of(lab, nodes=["node1"])
        assert told and not any("unit web" in text for text, _ in told), told
        # Nothing has noted the port's owner, so only the operator can confirm the unit.
        for yes in "--yes", "--yes=node2":
            refused = holter(lab, "do", "service-restart", "web/node2", yes, nodes=["node1"])
            assert refused.returncode != 0 and "web.service" in refused.stderr, refused.stdout + refused.stderr
            assert lab.run("jump", *on("node2", "systemctl", "is-active", "web")).stdout == "inactive\n"
        done = holter(lab, "do", "service-restart", "web/node2", "--yes=web.service", nodes=["node1"])
        assert done.returncode == 0, done.stdout + done.stderr
        lab.wait("server web/node2 UP on node1")


@test
def a_service_that_hangs_is_restarted(lab):
    with services(lab, "node1"):
        lab.out("jump", *on("node1", "systemctl", "kill", "-s", "STOP", "web"))
        lab.wait("server web/node1 DOWN on node1")
        done = holter(lab, "do", "service-restart", "web/node1", "--yes=node1")
        assert done.returncode == 0, done.stdout + done.stderr


@test
def who_may_not_restart_a_service_keeps_its_server_in_use(lab):
    """The package's rules allow no unit of this name; a rule of the administrator does. Both hold for sudo-rs, too, where there is one."""
    with services(lab, "node1", sudo=sudos(lab)[-1]) as files:
        restart = ["do", "service-restart", "web/node1", "--yes=node1"]
        refused = holter(lab, *restart, nodes=["node1"], user=f"{USER}@")
        assert refused.returncode == 2 and "see the rules in contrib/sudoers" in refused.stderr, refused.stdout + refused.stderr
        # sudo-rs prints each rule that it cannot read.
        assert "sudoers.d" not in refused.stderr, refused.stderr
        lab.wait("server web/node1 UP on node1")
        with open(f"{files}/sudoers.d/holter", "a") as rules:
            # The lab's own comes first in the path.
            commands = ", ".join(f"/usr/sbin/systemctl {verb} -- web.service" for verb in ("reset-failed", "restart"))
            rules.write(f"{USER} ALL = (root) NOPASSWD: {commands}\n")
        done = holter(lab, *restart, nodes=["node1"], user=f"{USER}@")
        assert done.returncode == 0, done.stdout + done.stderr


def preview(lab):
    """What holter says to a restart of web/node1, and whether it would go ahead."""
    done = holter(lab, "do", "service-restart", "web/node1", "--preview", nodes=["node1"])
    return done.stdout + done.stderr, done.returncode == 0


def forget_owners(lab):
    with contextlib.suppress(FileNotFoundError):
        os.unlink(f"{lab.scratch}/state/holter/inventory-local")


def start_unit(lab, name, settings):
    """Starts a new unit on node1, and waits until the server's port is open."""
    script = f"cat >/run/systemd/system/{name}.service <<'END'\n[Service]\n{settings}\nEND\nsystemctl daemon-reload; systemctl start {name}"
    lab.out("jump", *on("node1", script))
    until(f"{name} to listen", 60, lambda: lab.out("node1", "ss", "-ltnH", "sport = :8080"))


@contextlib.contextmanager
def stopped_resource(lab, agent, parameters=""):
    """The resource "elsewhere", which Pacemaker neither probes nor starts: the lab's Pacemaker runs outside of the systemd."""
    resources = f'<primitive id="elsewhere" {agent}><instance_attributes id="elsewhere-parameters">{parameters}</instance_attributes></primitive>'
    ban = ('<rsc_location id="elsewhere-ban" rsc="elsewhere" resource-discovery="never"><rule id="elsewhere-rule" score="-INFINITY">'
           '<expression id="elsewhere-all" attribute="#uname" operation="defined"/></rule></rsc_location>')
    lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=configuration",
            f"--xml-text=<configuration><resources>{resources}</resources><constraints>{ban}</constraints></configuration>")
    try:
        yield
    finally:
        lab.out("node1", "cibadmin", "--delete-all", "--force", "--xpath=//*[@id='elsewhere' or @id='elsewhere-ban']")


@test
def only_a_unit_that_is_the_server_is_restarted(lab):
    forget_owners(lab)
    with services(lab, "node1"):
        assert preview(lab)[1]
        lab.out("jump", *on("node1", "ln -s web.service /etc/systemd/system/shop.service; systemctl daemon-reload"))
        with stopped_resource(lab, 'class="systemd" type="shop"'):
            text, allowed = preview(lab)
            assert not allowed and "Pacemaker manages" in text and "elsewhere" in text, text
            job = holter(lab, "job", "restart", "web", "node1", "--preview", nodes=["node1"])
            assert job.returncode != 0 and "Pacemaker manages" in job.stderr, job.stdout + job.stderr
        lab.out("jump", *on("node1", "systemctl", "stop", "web"))
        start_unit(lab, "intruder", f"ExecStart={SERVER}")
        text, allowed = preview(lab)
        assert not allowed and "intruder.service is listening on node1 instead of web.service" in text, text
        lab.out("jump", *on("node1", "systemctl", "stop", "intruder"))
        for name, (is_server, settings) in HOLDING.items():
            forget_owners(lab)
            start_unit(lab, name, settings)
            text, allowed = preview(lab)
            assert allowed == is_server and f"{'restart --' if is_server else 'runs in'} {name}.service" in text, text
            lab.out("jump", *on("node1", "systemctl", "stop", name))
    forget_owners(lab)


@test
def the_node_shows_what_pacemaker_or_a_socket_has_started(lab):
    with services(lab, "node1"):
        forget_owners(lab)
        # Pacemaker writes this file when it starts a unit.
        drop_in = "/run/systemd/system/web.service.d"
        lab.out("jump", *on("node1", f"mkdir -p {drop_in}; echo [Unit] >{drop_in}/50-pacemaker.conf; systemctl daemon-reload"))
        assert "Pacemaker manages" in preview(lab)[0]
        lab.out("jump", *on("node1", "systemctl", "stop", "web"))
        forget_owners(lab)
        start_unit(lab, "by-agent", f"Slice=user-1000.slice\nEnvironment=OCF_RESOURCE_INSTANCE=elsewhere\nExecStart={SERVER}")
        with stopped_resource(lab, 'class="ocf" provider="pacemaker" type="Dummy"'):
            text, allowed = preview(lab)
            assert not allowed and "Pacemaker manages" in text and "elsewhere" in text, text
        lab.out("jump", *on("node1", "systemctl", "stop", "by-agent"))
        forget_owners(lab)
        lab.out("jump", *on("node1", "printf '[Socket]\\nListenStream=8080\\n' >/run/systemd/system/activated.socket"))
        start_unit(lab, "activated", "ExecStart=/bin/sleep infinity\n[Unit]\nRequires=activated.socket\nAfter=activated.socket")
        text, allowed = preview(lab)
        assert allowed and "restart -- activated.service" in text, text
    forget_owners(lab)


@test
def a_reader_gets_no_journal_by_naming_a_unit_or_container(lab):
    with services(lab, "node1"):
        lab.out("jump", *on("node1", "printf 'MESSAGE=ERROR the secret\\nCONTAINER_NAME=payroll\\n' | logger --journald"))
        start_unit(lab, "payroll", "ExecStart=/bin/sh -c 'echo ERROR the secret; exec sleep infinity'")
        for match in ("CONTAINER_NAME=payroll", "--unit=payroll"):
            until("the line to be logged", 60, lambda match=match: "the secret" in lab.out("jump", *on("node1", "journalctl", match)))
        for names in ("unit=payroll.service", "container=payroll", "unit=tripleo_none.service container=payroll",
                      "unit=tripleo_payroll.service container=payroll"):
            ask = f"/usr/libexec/holter/holter-service-ask '127.0.0.1:1 {names} lines=yes'"
            assert "the secret" in lab.out("jump", *on("node1", ask)), names
            assert "the secret" not in lab.out("jump", *on("node1", f"SUDO_UID=1000 {ask}")), names


def restart_published(lab, engine, *network):
    """Restarts a container that publishes the server's port, unless Pacemaker has it as a resource."""
    if lab.run("node1", "sh", "-c", f"command -v {'dockerd' if engine == 'docker' else engine}").returncode != 0:
        raise Skip(f"{engine} is not installed")
    forget_owners(lab)
    with services(lab, "node1", engine, container=("--name=shop-web-1", "--publish=8080:8080", *network)):
        started = on("node1", engine, "inspect", "--format={{.State.Pid}}", "shop-web-1")
        before = lab.out("jump", *started)
        with stopped_resource(lab, f'class="ocf" provider="heartbeat" type="{engine}"', '<nvpair id="elsewhere-name" name="name" value="shop-web-1"/>'):
            text, allowed = preview(lab)
            assert not allowed and "Pacemaker manages" in text and "elsewhere" in text, text
        done = holter(lab, "do", "service-restart", "web/node1", "--yes=node1", nodes=["node1"])
        assert done.returncode == 0 and f"{engine} restart -- shop-web-1" in done.stdout + done.stderr, done.stdout + done.stderr
        assert lab.out("jump", *started) not in (before, "0\n")
        # Once a unit runs the container, that unit is the server.
        lab.out("jump", *on("node1", engine, "stop", "shop-web-1"))
        start_unit(lab, "storefront", f"ExecStart={engine} start --attach shop-web-1")
        until("the container to run", 60, lambda: lab.out("jump", *started) != "0\n")
        lab.wait("server web/node1 UP")
        text, _ = preview(lab)
        assert "systemctl restart -- storefront.service" in text, text
    forget_owners(lab)


@test
def a_port_that_docker_publishes_leads_to_its_container(lab):
    restart_published(lab, "docker")


@test
def a_port_that_podman_publishes_leads_to_its_container(lab):
    # Its bridge would need to change kernel settings, which are read-only in the lab.
    restart_published(lab, "podman", "--network=slirp4netns")


def restart_in_turn(lab, **more):
    """Restarts the servers of all nodes. No client may lose a request: neither those without a cookie, nor those whose cookie names a node, which
    HAProxy sends even to a drained server."""
    asked = ["any=10.77.0.100:80", *(f"{node}=10.77.0.100:80/SERVERID={node}" for node in NODES)]
    with lab.clients("--patience=20", *asked) as seen:
        done = holter(lab, "job", "restart", "web", "--yes", **more)
        assert done.returncode == 0, done.stdout + done.stderr
    assert all(each["asked"] > 100 and each["failed"] == 0 for each in seen.values()), (seen, done.stdout)


@test
def a_service_is_restarted_on_three_nodes_and_no_request_is_lost(lab):
    with contextlib.ExitStack() as stack:
        for node in NODES:
            stack.enter_context(services(lab, node))
        restart_in_turn(lab)


@by_hand
def containers_are_restarted_on_three_nodes_by_a_user_with_sudo_and_no_request_is_lost(lab):
    """Containers of podman and Docker that no unit starts, with each installed version of sudo. The user has only the rights of contrib/sudoers."""
    engines = [engine for engine in ("podman", "docker") if lab.run("node1", "sh", "-c", f"command -v {engine}").returncode == 0]
    if not engines:
        raise Skip("neither podman nor Docker is installed")
    with contextlib.ExitStack() as stack:
        # Two nodes have sudo-rs, where there is one.
        programs = sudos(lab)[::-1]
        for number, node in enumerate(NODES):
            stack.enter_context(services(lab, node, engines[number % len(engines)], programs[number // 2 % len(programs)]))
        restart_in_turn(lab, user=f"{USER}@")
