# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Stands in for holter-service-ask on a cluster node without holter's package.

holter sends it over ssh and runs it as root, with Python 3.6 or later. It changes nothing. Its arguments and output are a subset of the helper's
(model/units/service_wire.h, model/network/facts.h), and it leaves the interpretation of logs and haproxy.cfg to holter."""

import calendar
import contextlib
import glob
import os
import re
import subprocess
import sys
import time
from typing import Dict, Iterator, List, Optional

Facts = Dict[str, str]

LOG_BYTES, LOG_LINES = 65536, 200
STOPS_WINDOW_S = 10800  # as in model/units/stops.h
HEARTBEAT_TICKS = 4
# What listening_read() needs. The rest of haproxy.cfg may have secrets, and stays on the node.
CONF_LINE = re.compile(r"\s*(global|defaults|frontend|backend|listen|peers|resolvers|ring|bind|mode|default_backend|timeout|server|default-server"
                       r"|(tcp|http)-check\s+expect)\b.*|\s*(option\s+httpchk|http-check\s+send)(\s+(meth|uri|[A-Z]+)\b)*(\s+/[^\s?]*)?"
                       r"|\s*(use_backend\s+\S+(\s+(if|unless)\b)?|filter\s+spoe|(tcp|http)-\S+\s+(\S+\s+)?lua\.)")


def read(path: str, limit: int = 4 << 20) -> str:
    """The end of a regular file, or nothing."""
    try:
        if not os.path.isfile(path):
            return ""
        with open(path, "rb") as file:
            file.seek(max(os.path.getsize(path) - limit, 0))
            return file.read().decode(errors="replace")
    except OSError:
        return ""


def run(*argv: str) -> str:
    try:
        return subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, timeout=4).stdout.decode(errors="replace")
    except (OSError, subprocess.TimeoutExpired):
        return ""


def find(pattern: str, text: str) -> str:
    match = re.search(pattern, text, re.MULTILINE)
    return match.group(1) if match else ""


def status(pid: str, name: str) -> str:
    return find(rf"^{name}:\s*(\S+)", read(f"/proc/{pid}/status"))


def show(unit: str) -> Facts:
    return dict(line.partition("=")[::2] for line in run("systemctl", "show", "--", unit).splitlines())


def wall_s(state: Facts, event: str) -> float:
    """0: it has not happened."""
    microseconds = int(state.get(f"{event}TimestampMonotonic", 0))
    return microseconds and time.time() - time.monotonic() + microseconds / 1e6


def container_of(conmon: str) -> Facts:
    words = read(f"/proc/{conmon}/cmdline")
    name = find("\0-n\0([^\0]+)", words)
    owner = {"container": name, "engine": "podman", "log": find("\0k8s-file:([^\0]+)", words)}
    if re.search(r"-podman-\d+$", name):
        return {**owner, "pacemaker": "yes"}
    units = (f"{prefix}{name}.service" for prefix in ("tripleo_", "container-", ""))
    return {**owner, "unit": next((unit for unit in units if "podman" in read(f"/etc/systemd/system/{unit}")), "")}


def owner_of(pid: str) -> Facts:
    """Nothing unless it is certain, because holter offers to restart an owner."""
    ancestor = pid
    while ancestor not in ("", "0", "1"):
        if status(ancestor, "Name") == "conmon":
            return container_of(ancestor) if status(ancestor, "Uid") == "0" else {}  # any user can choose any name
        ancestor = status(ancestor, "PPid")
    unit = find(r":/system\.slice/([^/\n]+\.service)$", read(f"/proc/{pid}/cgroup"))
    if unit in ("pacemaker.service", "pacemaker_remote.service"):
        return {"pacemaker": "yes"}
    return {"unit": unit} if unit and status(show(unit).get("MainPID", "0"), "Name") == status(pid, "Name") else {}


def guess_owner(backend: str) -> Facts:
    name = re.sub("_(public|internal|admin|be)$", "", backend)
    for container in name, f"{name}_api":
        if os.path.exists(f"/etc/systemd/system/tripleo_{container}.service"):
            return {"unit": f"tripleo_{container}.service", "container": container, "engine": "podman", "log": f"/var/log/containers/stdouts/{container}.log"}
    return {}


def container_log(path: str, since: float, until: float) -> Iterator[str]:
    """podman's format: "2026-12-23T14:12:08.123+01:00 stderr F TEXT"."""
    for stamp, sign, hours, minutes, text in re.findall(r"^([\d:T-]{19})[.\d]*([+-])(\d\d):(\d\d) std\w+ [FP] (.*)", read(path, LOG_BYTES), re.MULTILINE):
        if int(since) <= calendar.timegm(tuple(map(int, re.findall(r"\d+", stamp)))) - int(sign + hours) * 3600 - int(sign + minutes) * 60 <= until:
            yield text


def journal(since: float, until: float, *words: str) -> List[str]:
    return run("journalctl", "--quiet", f"--lines={LOG_LINES}", f"--since=@{int(since)}", f"--until=@{int(until) + 1}", *words).splitlines()


def log(owner: Facts, since: float, until: float) -> List[str]:
    lines = list(container_log(owner.get("log", ""), since, until))[-LOG_LINES:]
    for key, field in ("container", "CONTAINER_NAME"), ("unit", "_SYSTEMD_UNIT"):
        if not lines and owner.get(key):
            lines = journal(since, until, "--output=cat", f"{field}={owner[key]}")
    return lines


def describe_unit(owner: Facts, asked: Facts) -> Iterator[str]:
    unit, now = owner["unit"], time.time()
    state = show(unit)
    if "ActiveState" not in state:
        return
    yield f"state {state['ActiveState']} {state['SubState']}"
    yield f"result {state.get('Result', '-')} {state.get('ExecMainStatus', '')}"
    yield f"restarts {state.get('NRestarts', '')}"
    if wall_s(state, "StateChange"):
        yield f"since {wall_s(state, 'StateChange') * 1000:.0f}"
    if "/50-pacemaker.conf" in state.get("DropInPaths", ""):
        yield "controlled yes"
    for key, names in ("stops", "RequiredBy BoundBy ConsistsOf"), ("alias", "Names TriggeredBy PartOf"):
        yield from (f"{key} {other}" for name in names.split() for other in state.get(name, "").split() if other != unit)
    if "ago" not in asked and state["ActiveState"] == "active":
        return
    for line in journal(now - STOPS_WINDOW_S, now, "--output=short-unix", "_UID=0", f"UNIT={unit}", "JOB_TYPE=stop", "JOB_RESULT=done"):
        yield f"stopped {line.partition('.')[0]}000"
    since = max(wall_s(state, "InactiveExit"), now - int(asked.get("ago", STOPS_WINDOW_S)))
    yield from (f"logged {line}" for line in log(owner, since, now))


def agent_errors(resource: str, since: int, until: int) -> Iterator[str]:
    """Lines have local time, and no year: "Dec 23 14:12:08  apache(site)[71]:  ERROR: TEXT"."""
    pattern = rf"^(\w{{3}} +\d+ [\d:]{{8}})\S* .*?\({re.escape(resource)}\)\[\d+\]:\s*((?:ERROR|CRIT): .*)"
    for stamp, text in re.findall(pattern, read("/var/log/pacemaker/pacemaker.log", 2 << 20), re.MULTILINE):
        with contextlib.suppress(ValueError):
            if since <= time.mktime(time.strptime(f"{time.localtime(until).tm_year} {stamp}", "%Y %b %d %H:%M:%S")) <= until:
                yield text


def collides(one: str, other: str) -> bool:
    """Whether two HOST:PORT addresses cannot both be bound."""
    (host, _, port), (other_host, _, other_port) = one.rpartition(":"), other.rpartition(":")
    return port == other_port and (host == other_host or bool({host, other_host} & {"*", "0.0.0.0", "[::]"}))


def describe_failure(asked: Facts, listeners: Dict[str, str]) -> Iterator[str]:
    since, until = int(asked["from"]), int(asked["until"])
    lines = log(asked, since, until) or list(agent_errors(asked.get("resource", ""), since, until))[-LOG_LINES:]
    yield from (f"logged {line}" for line in lines)
    wanted = find(r"Address already in use.*? (\S+:\d+)(?:\s|$)", "\n".join(lines))
    holder: Facts = next((owner_of(pid) for address, pid in listeners.items() if collides(wanted, address)), {})
    if holder.get("unit") and holder["unit"] != asked.get("unit"):
        yield f"taken {holder['unit']}"


def describe(address: str, asked: Facts, listeners: Dict[str, str]) -> Iterator[str]:
    yield f"service {address}"
    if address.startswith("resource:"):
        yield from describe_failure(asked, listeners)
        return
    port = address.rpartition(":")[2]
    own = next((each for each in (address, f"0.0.0.0:{port}", f"*:{port}", f"[::]:{port}") if each in listeners), None)
    noted = {key: asked[key] for key in ("unit", "container", "engine", "log") if key in asked}
    owner = owner_of(listeners[own]) if own else noted or guess_owner(asked.get("proxy", ""))
    found = "noted" if noted else "guessed"
    if not owner:
        yield from ["closed yes"] if listeners and not own and "down" in asked else []
        return
    if own and "down" in asked and noted.get("unit") and owner.get("unit") not in (None, noted["unit"]):
        yield f"taken {owner['unit'] or owner['container']}"
        own, owner = None, noted
    yield f"found {'listens' if own else found}"
    yield from (f"{key} {value}" for key, value in owner.items() if value)
    yield "clustered yes"
    if own:
        group = read(f"/proc/{listeners[own]}/cgroup")
        yield from (f"shares {other}" for other, pid in listeners.items() if other != own and read(f"/proc/{pid}/cgroup") == group)
    if owner.get("unit") and asked:
        yield from describe_unit(owner, asked)
    if "lines" in asked:
        yield from (f"line {line}" for line in log(owner, 0, time.time()))


def report_services(questions: List[str]) -> None:
    listeners = {line.split()[3]: find(r"pid=(\d+)", line) for line in run("ss", "-Hltnp").splitlines()}
    lines = ["holter-service 1", f"root {'no' if 'SUDO_UID' in os.environ else 'yes'}"]
    for question in list(listeners) if questions == ["all"] else questions:
        address, *words = question.split()
        lines += describe(address, dict(word.partition("=")[::2] for word in words), listeners)
    sys.stdout.buffer.write("\n".join([*lines, "end\n"]).encode())


def daemons(program: str, validates: str) -> List[str]:
    """Its processes, the oldest first, except those with an option that matches `validates`."""
    return [pid for pid in run("ps", "-C", program, "-o", "pid=", "--sort=start_time,pid").split()
            if not re.search(f"\0({validates})", read(f"/proc/{pid}/cmdline"))]


def haproxy_processes() -> List[str]:
    """Those in this network namespace, the oldest first."""
    here = os.path.basename(os.path.realpath("/proc/self/ns/net"))
    return [pid for pid in daemons("haproxy", "-c")
            if status(pid, "State") not in ("", "Z") and os.path.realpath(f"/proc/{pid}/ns/net").endswith(here)]


def haproxy_state(processes: List[str]) -> str:
    if not processes:
        return "stopped" if run("ps", "-p", "1") else "unknown"
    group = find("^0::(.*)", read(f"/proc/{processes[-1]}/cgroup"))
    is_frozen = "frozen 1" in read(f"/sys/fs/cgroup{group}/cgroup.events")
    return "suspended" if is_frozen or status(processes[-1], "State") == "T" else "running"


def haproxy_conf(processes: List[str]) -> Optional[str]:
    """None: they are not one HAProxy that root has started."""
    files = {tuple(re.findall("\0-f\0(/[^\0]*)", read(f"/proc/{pid}/cmdline"))) for pid in processes}
    if len(files) != 1 or status(processes[0], "Uid") != "0":
        return None
    paths = [f"/proc/{processes[0]}/root{path}" for path in files.pop()]
    lines = (line for path in paths for file in [path, *sorted(glob.glob(f"{path}/*.cfg"))] for line in read(file).splitlines())
    return "".join(f"{match.group()}\n" for match in map(CONF_LINE.match, lines) if match)


def program_of(pid: str) -> str:
    """By the executable, since servers rename their processes. In a container, even root may see only the name."""
    try:
        return os.path.basename(os.readlink(f"/proc/{pid}/exe"))
    except PermissionError:
        return status(pid, "Name")
    except OSError:
        return ""


def absences(programs: Facts, before: Dict[str, int]) -> Dict[str, int]:
    """The profiles without a process, and since when, in milliseconds. `programs` has their prefixes: "apache2|httpd"."""
    running = {program_of(pid) for pid in os.listdir("/proc") if pid.isdigit()}
    return {profile: before.get(profile, int(time.time() * 1000)) for profile, prefixes in programs.items()
            if not any(name.startswith(tuple(prefixes.split("|"))) for name in running)}


def report_network(has_socket: bool, programs: Facts) -> None:
    """Sends a frame at each change, and heartbeats, until a write fails because holter has gone."""
    sent, known, conf, ticks = b"", [""], None, 0
    processes: List[str] = []
    absent: Dict[str, int] = {}
    while True:
        absent = absences(programs, absent)
        if ticks % HEARTBEAT_TICKS == 0 or not processes or not all(status(pid, "State") not in ("", "Z") for pid in processes):
            processes = haproxy_processes() if has_socket else []
        if processes and processes != known:
            known, conf = processes, haproxy_conf(processes)
        state = haproxy_state(processes) if has_socket and (conf is not None or not processes) else "unknown"
        addresses = re.findall(r"^\d+: (\S+)\s+inet6? ([\da-f.:]+).* scope (?:global|site)", run("ip", "-o", "address"), re.MULTILINE)
        if not addresses:
            sys.exit("cannot list the addresses of this host")
        lines = ["holter-network\t1", f"host\t{os.uname().nodename}\tunknown\t{state}\t\t", *(f"absent\t{name}\t{ms}" for name, ms in absent.items()),
                 *sorted(f"{'loopback' if device == 'lo' else 'address'}\t{address}" for device, address in addresses), "end", conf or ""]
        document = "\n".join(lines).encode()
        if document != sent or ticks % HEARTBEAT_TICKS == 0:
            sys.stdout.buffer.write(b"0\n" if document == sent else b"%d\n%s" % (len(document), document))
            sys.stdout.flush()
        sent, ticks = document, ticks + 1
        time.sleep(1)


if __name__ == "__main__":
    if sys.argv[1] != "network":
        report_services(sys.argv[1:])
    elif daemons("keepalived", "-t|--config-test"):
        sys.exit("reading keepalived needs holter-node")  # a report without VRRP would pass for a healthy one
    else:
        report_network(any(word.startswith("socket=") for word in sys.argv), dict(re.findall("^program=(.*)=(.*)", "\n".join(sys.argv), re.MULTILINE)))
