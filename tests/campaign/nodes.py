# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# A lab whose nodes boot a systemd: their files, their power and commands on them.

import concurrent.futures
import contextlib
import ctypes
import glob
import ipaddress
import os
import shlex
import shutil
import subprocess
import time

HERE = os.path.dirname(os.path.realpath(__file__))
NODES = ("node1", "node2", "node3")
OUTSIDE = "node4"  # where a site has servers that are not on its cluster
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8", "TZ": "UTC", "HOME": "/root"}
CACHE = os.environ.get("HOLTER_CAMPAIGN_CACHE", "/var/cache/holter-campaign")
OBSERVER = "10.77.0.252"  # the source address of a scene's own checks, which still work while the jump host is cut off
FLAVORS = ("rhel", "sles")
CLONE_NEWNET = 0x40000000
# When one of two holders of a VIP gives it up, the other sends no gratuitous ARP. By default, clients then fail for another 40s.
QUICK_ARP = {"base_reachable_time_ms": 1000, "delay_first_probe_time": 1, "ucast_solicit": 1, "retrans_time_ms": 500}
# The default key exchange costs more CPU than all else that a login does.
SSHD = "[Service]\nExecStart=/usr/sbin/sshd -D -f /run/lab-ssh/sshd_config -o KexAlgorithms=curve25519-sha256 -o MaxStartups=100 -o MaxSessions=100\n"


class LabError(Exception):
    """The lab did not do what a case needs. This says nothing about holter."""


class Unavailable(LabError):
    """This host cannot run the scene."""


def wait_for(condition, seconds, interval=0.2):
    """Returns whether the condition became true in time."""
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() >= end:
            return False
        time.sleep(interval)
    return True


def execute(argv, timeout, **options):
    """A timeout is exit status 124, as with timeout(1)."""
    try:
        return subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", timeout=timeout, **options)
    except subprocess.TimeoutExpired:
        return subprocess.CompletedProcess(argv, 124, "", f"timed out after {timeout}s")


def prepend(path, text):
    """In place, because the file may be mounted somewhere."""
    with open(path, "r+") as file:
        rest = file.read()
        file.seek(0)
        file.write(text + rest)


def cgroup_of(pid):
    with open(f"/proc/{pid}/cgroup") as file:
        return next(line[3:].strip().rstrip("/") for line in file if line.startswith("0::"))


def cgroup_mount():
    with open("/proc/mounts") as mounts:
        for _, directory, kind, *_ in map(str.split, mounts):
            if kind == "cgroup2" and os.access(directory, os.W_OK):
                return directory
    raise Unavailable("systemd needs a writable cgroup2 hierarchy")


def remove_cgroup(top):
    for directory, _, _ in os.walk(top, topdown=False):
        with contextlib.suppress(OSError):
            os.rmdir(directory)
    return not os.path.exists(top)


def read_flavor(name):
    """The settings of tests/lab/flavors/NAME."""
    with open(f"{HERE}/../lab/flavors/{name}") as file:
        return dict(word.split("=", 1) for word in shlex.split(file.read(), comments=True))


class Lab:
    """Entering it moves this thread, and those that it starts, to the lab's network for the rest of their lives: use one process per lab."""

    def __init__(self, scene, nodes, patience_s=0, flavor=None):
        """`patience_s` is the minimum of each deadline, for runs that check results and not times."""
        self.nodes, self.patience_s = nodes, patience_s
        self.id = f"campaign-{scene}-{os.getpid()}"
        self.directory = f"{os.environ.get('HOLTER_LAB_BASE', '/dev/shm/holter-lab')}/{self.id}"
        self.cgroup = f"{cgroup_of('self')}/holter-{self.id}"
        self.tool = [os.path.normpath(f"{HERE}/../lab/lab"), "--id", self.id, *([f"--flavor={flavor}"] if flavor else [])]
        self.flavor = read_flavor(flavor) if flavor else {}
        self.jump = None

    def __enter__(self):
        cgroups = cgroup_mount()
        for left in glob.glob(f"{cgroups}{cgroup_of('self')}/holter-campaign-*"):
            if not os.path.exists(f"/proc/{left.rpartition('-')[2]}"):  # its campaign was killed
                remove_cgroup(left)
        self.do("up", "--off", "--nodes", str(len(self.nodes)), "--owner", str(os.getpid()))
        os.mkdir(cgroups + self.cgroup)
        for node in self.nodes:
            for program in glob.glob(f"{HERE}/node/*"):
                shutil.copy(program, self.path(node, "/srv"))
            self.write(node, "/srv/cgroup", self.cgroup)
            self.write(node, "/etc/systemd/system/lab-sshd.service", SSHD)
            self.write(node, "/etc/systemd/system.conf.d/lab.conf", "[Manager]\nDefaultTimeoutStopSec=4s\n")  # a hung unit takes 90s otherwise
        # It holds the jump host's namespaces until its input is closed.
        self.jump = subprocess.Popen([*self.tool, "exec", "jump", "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        if not self.jump.stdout.readline():
            raise LabError("the jump host did not start")
        with open(f"/proc/{self.jump.pid}/ns/net") as network:
            if ctypes.CDLL(None).setns(network.fileno(), CLONE_NEWNET) != 0:
                raise LabError("cannot join the lab's network")
        subprocess.run(["ip", "address", "add", f"{OBSERVER}/24", "dev", "br0"], env=ENVIRONMENT, check=True)
        for name, value in QUICK_ARP.items():
            with open(f"/proc/sys/net/ipv4/neigh/br0/{name}", "w") as file:
                file.write(str(value))
        return self

    def __exit__(self, *_):
        self.jump.communicate()
        self.do("down")
        wait_for(lambda: remove_cgroup(cgroup_mount() + self.cgroup), 10)

    def do(self, *words):
        done = execute([*self.tool, *words], 120)
        if done.returncode != 0:
            raise (Unavailable if done.returncode == 77 else LabError)(done.stderr.strip())

    def save(self, directory):
        """Returns a sentence on where the nodes' state was saved, or why it was not."""
        done = execute([*self.tool, "save", directory], 180)
        return (done.stderr + done.stdout).strip()

    def path(self, node, path):
        """Where a node's file is kept. Below an overlay (see node/init), write there only while the node is off."""
        for inside, kept in (("/etc/haproxy", "haproxy"), ("/etc/corosync", "corosync"), ("/var/lib/pacemaker", "pacemaker"), ("/srv", "srv"),
                             ("/etc/hosts", "hosts")):
            if path.startswith(inside):
                return f"{self.directory}/nodes/{node}/{kept}{path.removeprefix(inside)}"
        return f"{self.directory}/nodes/{node}/srv/root{path}"

    def write(self, node, path, text):
        os.makedirs(os.path.dirname(self.path(node, path)), exist_ok=True)
        with open(self.path(node, path), "w") as file:
            file.write(text)

    def add_hosts(self, text):
        """Puts lines at the top of each /etc/hosts. The lab's host key is valid for their names, too."""
        for path in f"{self.directory}/ssh/hosts", *(self.path(node, "/etc/hosts") for node in self.nodes):
            prepend(path, text)
        for path in f"{self.directory}/ssh/known_hosts", f"/proc/{self.jump.pid}/root/root/.ssh/known_hosts":
            prepend(path, "".join(f"{name}," for name in text.split()))

    def add_aliases(self, hosts):
        """Returns an ssh alias on the jump host for each host, which says nothing about it."""
        aliases = {f"alias-{letter}": host for letter, host in zip("zyxwvu", hosts)}
        with open(f"/proc/{self.jump.pid}/root/root/.ssh/config", "a") as file:
            file.writelines(f"Host {alias}\nHostName {host}\nHost *\n" for alias, host in aliases.items())
        return list(aliases)

    def add_address(self, address, link):
        """Gives the clients and the jump host an IPv6 address."""
        subprocess.run(self.on_jump("ip", "address", "add", f"{address}/64", "dev", f"br{link}", "nodad"), env=ENVIRONMENT, check=True)

    def add_sudoer(self, user, rules=None):
        """Before the nodes boot. It needs no password, unless it gets other rules; with none, it has only the flavor's.
        The first such user becomes the default of ssh on the jump host."""
        for node in self.nodes:
            self.write(node, f"/srv/logins/{user}", f"{user} ALL=(ALL) NOPASSWD:ALL\n" if rules is None else rules)
            # This replaces the lab's SetEnv, which leaves a login without its home directory.
            self.write(node, "/etc/systemd/system/lab-sshd.service", SSHD.rstrip() + " -o SetEnv=LANG=C\n")
        with open(f"/proc/{self.jump.pid}/root/root/.ssh/config", "a") as file:
            print("User", user, file=file)

    def pid(self, node):
        """None: the node is off."""
        with contextlib.suppress(OSError, ValueError), open(f"{self.directory}/nodes/{node}/pid") as file:
            return int(file.read())

    def boot(self, node):
        self.do("boot", node)
        if not wait_for(lambda: os.path.exists(f"/proc/{self.pid(node)}/root/run/systemd/private"), 60):
            with open(f"{self.directory}/nodes/{node}/log/node.log") as log:
                raise LabError(f"{node} did not boot: {log.read()[-500:]}")

    def freezer(self, node):
        """The file that suspends all processes of the node's current boot."""
        return f"{cgroup_mount()}{cgroup_of(self.pid(node)).removesuffix('/init.scope')}/cgroup.freeze"

    def attempt(self, node, script, timeout=30):
        enter = ["nsenter", f"--target={self.pid(node)}", "--mount", "--uts", "--ipc", "--net", "--pid"]
        return execute([*enter, "sh", "-ec", script], max(timeout, self.patience_s), env=ENVIRONMENT)

    def attempt_all(self, script, timeout=30):
        """Node: result."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            return dict(zip(self.nodes, pool.map(lambda node: self.attempt(node, script, timeout), self.nodes)))

    def run(self, node, script, timeout=30):
        done = self.attempt(node, script, timeout)
        if done.returncode != 0:
            raise LabError(f"{node}: {script[:200]}: {(done.stdout + done.stderr).strip()[-500:]}")
        return done.stdout

    def on_jump(self, *argv):
        return ["nsenter", f"--target={self.jump.pid}", "--mount", "--net", *argv]

    def cpu_s(self):
        """What the nodes, this process and its children that have ended have used so far."""
        with open(f"{cgroup_mount()}{self.cgroup}/cpu.stat") as file:
            return int(file.readline().split()[1]) / 1e6 + sum(os.times()[:4])

    def holders(self, address):
        """The nodes whose kernel has this address."""
        table, entry = ("if_inet6", ipaddress.ip_address(address).packed.hex()) if ":" in address else ("fib_trie", f"-- {address}\n")
        found = []
        for node in self.nodes:
            with contextlib.suppress(OSError), open(f"/proc/{self.pid(node)}/net/{table}") as routes:
                if entry in routes.read():
                    found.append(node)
        return found
