#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Faults that no rule knows, with a real HAProxy and real daemons on three hosts made of namespaces."""

import csv
import glob
import json
import os
import pathlib
import shutil
import socket
import subprocess

import cli_case
import overlap
import stored
from cli_case import BUILD, SOURCE, holter_argv, wait_until
from test_console import Terminal

APART = ["unshare", "--net", "--mount", "--uts", "--pid", "--fork", "--kill-child", "--mount-proc"]
PATH = f"{os.environ['PATH']}:/usr/sbin:/sbin"
HELPER = os.path.abspath(f"{BUILD}/holter-service-ask")
HOSTS = ("n1", "n2", "n3")

# A master and a worker, which never say why they fail.
DAEMON = """#!/usr/bin/python3 -S
import os, socket, sys
conf = dict(line.split() for line in open(sys.argv[1]))
log = open(conf["log"], "a")
server = socket.create_server((conf.get("bind", "192.0.2." + os.uname().nodename[1]), int(conf["port"])))
if os.fork():
    sys.exit()
os.closerange(0, 3)
if os.fork():
    sys.exit(os.wait())
while True:
    with server.accept()[0] as client:
        try:
            client.recv(999)
            open(conf["key"]).close()
            with open(conf["data"] + "/new", "w") as file:
                file.write("x")
            os.unlink(file.name)
            client.send(b"HTTP/1.0 200 OK\\r\\n\\r\\n")
        except OSError:
            pass
"""

# Each host has its own process IDs, so pgrep sees no others.
FUNCTIONS = r"""
start() { setpriv --reuid=${2:-1} --regid=1 --clear-groups /mnt/$1/$1 /mnt/$1/a.conf --password=/sesame 2>/dev/null || :; }
stop() { kill -9 $(pgrep -x $1); while pgrep -x -r R,S,D,T $1 >/dev/null; do sleep 0.01; done; }
restart() { stop $1; start "$@"; }
deploy() {
    mkdir -p /mnt/$1/data; cd /mnt/$1; mount -t tmpfs -o size=1m,nr_inodes=50,uid=1,mode=755 none data
    install $LAB/daemon $1; install -o 1 -m 644 /dev/null a.log; echo sesame >key
    printf "port $2\nlog $PWD/a.log\nkey $PWD/key\ndata $PWD/data\npassword /sesame\n" >a.conf
    cd /; start $1
}
umask 022; cd /
"""

SSH = f"""#!/bin/bash
export REMOTE=${{@: -1}}
REMOTE=${{REMOTE//"/usr/local/libexec/holter"/{os.path.dirname(HELPER)}}}
[[ $REMOTE = *holter-loader* ]] && exit 80
printf '%s\\n' "$REMOTE" | tr -d '\\042\\047\\134' >>$LAB/commands
exec {SOURCE}/tests/support/bin/ssh "${{@:1:$#-1}}" 'read -r p <$LAB/$STAND_IN_HOST; exec nsenter -n -m -u -p -t $p sh -c "$REMOTE"'
"""

UNIT = """MainPID=0
ExecStart={ path=/mnt/api ; argv[]=/mnt/api --config=/mnt/api.ini $OPTIONS ; ignore_errors=no ; pid=0 ; code=(null) ; status=0/0 }
Environment=TOKEN=sesame
EnvironmentFiles=/mnt/api.env (ignore_errors=no)
Id=api.service
Names=api.service
FragmentPath=/mnt/api.service
DropInPaths=/run/systemd/system/api.service.d/50-pacemaker.conf /mnt/limit.conf
"""

# The fault, and the first difference: its kind, name and value.
FAULTS = {
    "log": ("chown 0 a.log; restart log", "file", "/mnt/log/a.log", "root:root 0644"),
    "port": ("echo port 9999 >>a.conf; restart port", "listeners", "", "192.0.2.2:9999"),
    "loopback": ("echo bind 127.0.0.1 >>a.conf; restart loopback", "listeners", "", "127.0.0.1:8002"),
    "limit": ("setpriv --reuid=1 --regid=1 --clear-groups prlimit --nofile=1 --pid $(pgrep -nx limit)", "limit", "open files", "1"),
    "edit": ("echo typo >>a.conf; restart edit", "content", "/mnt/edit/a.conf", None),
    "deleted": ("rm key", "file", "/mnt/deleted/key", "missing"),
    "worker": ("kill -STOP $(pgrep -nx worker)", "suspended", "", "1"),
    "mode": ("chmod 555 data", "file", "/mnt/mode/data", "daemon:root 0555"),
    "user": ("chmod 666 a.log; restart user 2", "user", "", "bin"),
    "program": ("chmod -x program; restart program", "file", "/mnt/program/program", "root:root 0644"),
    "readonly": ("until mount -o remount,ro /mnt/readonly/data; do :; done", "mount", "/mnt/readonly/data", "read-only"),
    "inodes": ("kill -STOP $(pgrep -x inodes); rm -f data/*; (cd data; touch $(seq 49)); kill -CONT $(pgrep -x inodes)", "inodes", "/mnt/inodes/data", "100"),
}


class Site(cli_case.Case):
    def setUp(self):
        super().setUp()
        if os.geteuid() != 0 or subprocess.run([*APART, "true"], check=False).returncode != 0:
            self.skipTest("no namespaces")
        if not all(shutil.which(program, path=PATH) for program in ("ss", "ip", "haproxy", "pgrep")):
            self.skipTest("needs iproute2, procps and HAProxy")
        self.lab = os.path.dirname(self.write("daemon", DAEMON))
        os.chmod(self.write("ssh", SSH), 0o755)
        self.environment = {"PATH": f"{self.lab}:{os.path.abspath(BUILD)}:{PATH}", "LC_ALL": "C.UTF-8", "LAB": self.lab,
                            "HOME": self.lab, "XDG_RUNTIME_DIR": self.lab, "XDG_STATE_HOME": f"{self.lab}/state"}
        self.pids = {name: self.boot(name) for name in HOSTS}
        self.sh("n1", "ip link add eth0 type bridge")
        for name in HOSTS[1:]:
            subprocess.check_call(["nsenter", "-n", "-t", self.pids["n1"], "ip", "link", "add", name, "up", "master", "eth0",
                                   "type", "veth", "peer", "eth0", "netns", self.pids[name]], env=self.environment)
        for name in HOSTS:
            self.sh(name, f"ip address add 192.0.2.{name[1]}/24 dev eth0; ip link set eth0 up")
        conf = f'cluster "local" {{\npacemaker = "off"\ncorosync = "off"\nhaproxy = {{"n1=ssh:n1:{self.lab}/stats"}}\nhosts = {{"n2", "n3"}}\n}}\n'
        self.sources = [f"--config={self.write('holter.conf', conf)}"]

    def boot(self, name):
        script = f"for d in /run /mnt /var/lib; do mount -t tmpfs -o mode=755 none $d; done; hostname {name}; ip link set lo up; echo ready; cat; :"
        host = subprocess.Popen([*APART, "bash", "-ec", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=self.environment)
        self.addCleanup(host.communicate)
        self.assertEqual(host.stdout.readline(), b"ready\n")
        with open(f"/proc/{host.pid}/task/{host.pid}/children", encoding="ascii") as children:
            pid = children.read().strip()
        self.write(name, pid)
        return pid

    def sh(self, host, script):
        return subprocess.check_output(["nsenter", "-n", "-m", "-u", "-p", "-t", self.pids[host], "sh", "-ec", FUNCTIONS + script],
                                       env=self.environment, stdin=subprocess.DEVNULL, text=True)

    def serve(self, name, port=8000, options=""):
        for host in HOSTS:
            self.sh(host, f"deploy {name} {port}")
        servers = "".join(f"server {host} 192.0.2.{host[1]}:{port} check inter 1s fall 1 rise 1 {options}\n" for host in HOSTS)
        self.write("haproxy.cfg", f"global\nmaxconn 50\nstats socket {self.lab}/stats level admin\n"
                                  f"listen {name}\nbind :80\nmode http\noption httpchk\ntimeout check 4s\ntimeout connect 4s\n{servers}")
        self.sh("n1", "cp $LAB/haproxy.cfg /mnt; haproxy -q -D -f /mnt/haproxy.cfg")
        self.wait_for_states("UP", "UP", "UP")

    def wait_for_states(self, *states):
        def read():
            with socket.socket(socket.AF_UNIX) as stats:
                stats.connect(f"{self.lab}/stats")
                stats.sendall(b"show stat -1 4 -1\n")
                with stats.makefile() as rows:
                    return tuple(row["status"] for row in csv.DictReader(rows))

        wait_until(lambda: read() == states, str(states))

    def run_holter(self, *words):
        return subprocess.run(holter_argv(*words), env=self.environment, stdout=subprocess.PIPE, text=True, check=False).stdout

    def differences(self, *sources):
        text = self.run_holter("snapshot", "--format=json", *(sources or self.sources))
        self.assertNotIn("sesame", text)
        self.problems = json.loads(text)["clusters"][0]["problems"] if text else []
        return [one for problem in self.problems for one in problem.get("differences", [])]

    def inventory(self):
        return "".join(pathlib.Path(path).read_text() for path in glob.glob(f"{self.lab}/state/holter/inventory-local"))

    def forget(self):
        shutil.rmtree(f"{self.lab}/state")

    def fail_n2(self, name, script):
        self.sh("n2", f"cd /mnt/{name}; {script}")
        self.wait_for_states("UP", "DOWN", "UP")


class Faults(Site):
    def check_fault(self, name):
        script, kind, subject, value = FAULTS[name]
        self.serve(name, 8002)
        self.assertEqual(self.differences(), [])
        self.fail_n2(name, script)
        for remembers in True, False:
            with self.subTest(remembers=remembers):
                found = self.differences()
                self.assertTrue(found, [problem["text"] for problem in self.problems])
                first = found[0]
                self.assertEqual((first["host"], first["kind"], first["name"], value and first["value"]), ("n2", kind, subject, value))
                self.assertEqual((first["before"] is not None, first["peers"]), (remembers, 2))
            self.forget()


for fault in FAULTS:
    setattr(Faults, f"test_{fault}", lambda self, name=fault: self.check_fault(name))


class Hops(Site):
    def test_the_daemon_behind_a_check_port(self):
        for host in HOSTS:
            self.sh(host, "deploy checker 9200")
        self.serve("db", options="port 9200")
        self.fail_n2("checker", "chmod 600 key")
        self.assertEqual([one["text"] for one in self.differences()],
                         ["checker on n2: /mnt/checker/key is root:root 0600 (root:root 0644 on 2 healthy peers)"])

    def test_a_dead_haproxy(self):
        self.serve("web")
        self.assertEqual(self.differences(), [])
        self.sh("n1", "stop haproxy; rm /mnt/haproxy.cfg")
        self.assertEqual([(one["daemon"], one["name"]) for one in self.differences()], [("haproxy", "/mnt/haproxy.cfg")], self.problems)

    def test_a_healthy_check_queries_nothing_and_status_only_once(self):
        def queries(command):
            log = pathlib.Path(self.write("commands", ""))
            self.assertIn("OK", self.run_holter(command, *self.sources))
            return "key=working" in log.read_text()

        self.serve("web")
        self.assertEqual([queries(command) for command in ("check", "status", "status")], [False, True, False])

    def test_status_a_follower_and_a_replay_agree(self):
        self.serve("web")
        recordings = f"--recordings={self.lab}/recordings"
        text = "web on n2: /mnt/web/key is missing (root:root 0644 when it worked and on 2 healthy peers)"
        argv = holter_argv("serve", "--listen=127.0.0.1:0", recordings, "--pacemaker=off", "--corosync=off", "--haproxy=off")
        with stored.service(self, "record", recordings, *self.sources) as wait_for:
            wait_for(lambda: "baseline\tn2" in self.inventory())
            self.fail_n2("web", "rm key")
            self.assertIn(text, " ".join(self.run_holter("status", *self.sources).split()))
            with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True, env=self.environment) as serve:
                try:
                    follow = f"--follow={serve.stdout.readline().split()[-1]}local"
                    wait_until(lambda: [one["text"] for one in self.differences(follow)] == [text])
                finally:
                    serve.terminate()
        terminal = Terminal("replay", f"{self.lab}/recordings", env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"differs", b"/mnt/web/key")


class Reader(Site):
    def traits(self, words, before=""):
        return self.sh("n1", f"{before} {HELPER} traits key=a {words}").replace("\t", " ")

    def test_no_secret_leaves_the_node(self):
        self.sh("n1", "export TOKEN=sesame; deploy web 8000")
        report = self.traits("daemon=web,,,")
        self.assertRegex(report, "trait content /mnt/web/a.conf [0-9a-f]{3} ")
        self.assertNotIn("sesame", report)

    def test_part_of_an_argument_finds_no_process(self):
        self.sh("n1", "deploy web 8000")
        found = ["trait started" in self.traits(f"daemon=web,,,{file}") for file in ("/mnt/web/a.conf", "/ses", "--password=")]
        self.assertEqual(found, [True, False, False])

    def test_a_containers_file_is_missing_only_while_it_runs(self):
        words = "daemon=web,,, config=container:/mnt/gone"
        self.assertNotIn("gone", self.traits(words))
        self.sh("n1", "deploy web 8000")
        self.assertIn("trait file container:/mnt/gone missing", self.traits(words))

    def test_a_dead_unit_has_its_files_but_not_pacemakers_drop_in(self):
        os.chmod(self.write("systemctl", f"#!/bin/sh\ncat <<'END'\n{UNIT}END\n"), 0o755)
        self.sh("n1", "cd /mnt; echo a | tee api api.ini api.service limit.conf")
        report = self.traits("daemon=,api.service,,")
        for line in ("content /mnt/api ", "content /mnt/api.ini ", "content /mnt/api.service ", "file /mnt/api.env missing",
                     "drop-ins  /mnt/limit.conf ", "setting environment "):
            self.assertIn(f"trait {line}", report)
        self.assertNotRegex(report, "sesame|pacemaker")

    def test_a_cgroups_usage_leaves_out_the_page_cache(self):
        self.sh("n1", r"""deploy web 8000; mount -t tmpfs none /sys/fs/cgroup; mkdir /sys/fs/cgroup/web; cd /sys/fs/cgroup/web
                          echo 0::/web >line; mount --bind line /proc/$(pgrep -ox web)/cgroup; pgrep -x web >cgroup.procs
                          echo 1000 >memory.max; printf 'anon 950\nfile 50\n' >memory.stat; echo max 100000 >cpu.max""")
        report = self.traits("daemon=web,,,")
        for line in "limit cgroup memory 1000", "usage cgroup memory 95", "limit cgroup CPU quota unlimited":
            self.assertIn(f"trait {line} ", report)

    def test_a_sudo_role_learns_only_what_its_user_can(self):
        self.sh("n1", "cd /mnt; mkdir -m 700 private; echo a >private/a; ln -s private/a link; echo /bin/sh >closed; chmod 600 closed")
        words = "config=/mnt/private/a config=/mnt/private/b config=/mnt/link config=/mnt/closed"
        self.assertIn("/mnt/private/b missing", self.traits(words))
        report = self.traits(words, "SUDO_UID=1 SUDO_GID=1")
        self.assertNotRegex(report, "private|link|/bin/sh")
        self.assertIn("trait content /mnt/closed   ", report)

    def test_a_hung_mount_costs_only_its_daemons_files(self):
        mount = "mkdir -p /mnt/hung; exec 9<>/dev/fuse; mount -i -t fuse -o fd=9,rootmode=40000,user_id=0,group_id=0 none /mnt/hung;"
        if self.sh("n1", f"({mount.replace(';', ' &&')} umount -cl /mnt/hung) || echo no"):
            self.skipTest("no FUSE")
        report = self.traits("file=/mnt/hung/a key=b file=/mnt", mount)
        self.assertIn("trait file /mnt/hung/a not responding", report)
        self.assertIn("daemon b\ntrait file /mnt root:root 0755", report)


if __name__ == "__main__":
    overlap.main(3)
