# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Actions on the cluster are noted with their times, and must be found again afterwards: in the logs of the nodes, and in a recording."""

import contextlib
import datetime
import glob
import json
import os
import pathlib
import re
import shutil
import subprocess
import time

from acts import configuration, restored
from cases import Skip, Tests
from console import until

TESTS = test = Tests()
# These run only by name: crm report alone takes 40 seconds in a node, sos report 20.
BY_HAND = by_hand = Tests()

# The time of an event may be wrong by this much.
SECONDS = 2


# nsenter does not pass signals on.
ENDING = ["setpriv", "--pdeathsig", "TERM"]


class Deed:
    """An action between two times, and the event that must report it."""

    def __init__(self, turn, kind, **wanted):
        self.turn = turn
        self.kind = kind
        self.wanted = wanted
        self.begin = time.time()
        self.end = None

    def __str__(self):
        words = " ".join([self.kind, *(f"{name}={value}" for name, value in self.wanted.items())])
        return f"{words} {stamp(self.begin)} to {stamp(self.end)}"

    def is_told_by(self, event):
        at = datetime.datetime.fromisoformat(event["time"].replace("Z", "+00:00")).timestamp()
        return (event["kind"] == self.kind and self.begin - SECONDS < at < self.end + SECONDS
                and all(re.search(value, event[name] or "") for name, value in self.wanted.items()))


def stamp(seconds):
    return time.strftime("%H:%M:%S", time.gmtime(seconds)) + f"{seconds % 1:.3f}"[1:]


class Diary(list):
    """The actions in order. `recorded` returns the events of the recorder: it reads only now and then, and so misses a state that ends
    between two readings."""

    def __init__(self, recorded):
        super().__init__()
        self.recorded = recorded
        self.turns = 0

    @contextlib.contextmanager
    def write(self, *deeds):
        """Notes the action of the context. Each deed is an event that must report it: a kind, and expressions for members of the event."""
        self.turns += 1
        written = [Deed(self.turns, kind, **wanted) for kind, wanted in deeds]
        yield
        for deed in written:
            deed.end = time.time()
        self.extend(written)
        until(f"the recorder to tell {written[-1]}", 20, lambda: self.missing(self.recorded()) is None)
        # Pacemaker writes whole seconds, so the order of two changes within one second is unknown.
        until("another second", 5, lambda: time.time() > written[-1].end + 1.5)

    def missing(self, events):
        """The first deed without an event in this order; None: there is none. The deeds of one action may have any order."""
        places = {0: -1}
        for deed in self:
            found = [i for i, event in enumerate(events) if deed.is_told_by(event) and i > places[deed.turn - 1]]
            if not found:
                return deed
            places[deed.turn] = max(found[0], places.get(deed.turn, -1))
        return None

    def check(self, who, events):
        missing = self.missing(events)
        assert missing is None, f"{who} does not tell in its place: {missing}\n{listed(events)}"


def listed(events):
    return "\n".join(" ".join(str(event[name]) for name in ("time", "kind", "node", "resource", "text", "source")) for event in events)


def live_through(lab, diary):
    """A failed monitor, a move and its clearing, a standby and back, a server down and up, a drain, a killed node."""
    batch = lab.running("batch")[0][0]
    with diary.write(("failure", {"node": batch, "resource": "batch"})):
        lab.out(batch, "rm", "/run/Dummy-batch.state")
        lab.wait("failed batch_monitor")
    lab.wait("stable")
    old = lab.running("mail")[0][0]
    new = "node1" if old == "node2" else "node2"
    with diary.write(("stop", {"node": old, "resource": "mail"}), ("start", {"node": new, "resource": "mail"})):
        lab.out("node1", "crm_resource", "--move", "--resource", "mail", "--node", new)
        lab.wait(f"resource mail {new}", "stable")
    # Pacemaker 2.1.7 to 3.0.1 do not log the name of the tool.
    with diary.write(("configuration", {"text": r"\(root(, crm_resource)? on node1\)"})):
        lab.out("node1", "crm_resource", "--clear", "--resource", "mail")
    lab.wait("stable")
    for value in ("on", "off"):
        with diary.write(("configuration", {"node": "node3", "text": f'standby.* "{value}"'})):
            lab.out("node1", "crm_standby", "--node", "node3", "--update", value)
        lab.wait("node node3 " + ("standby" if value == "on" else "online"), "stable")
    for action, kind, state in (("down", "server-down", "DOWN"), ("up", "server-up", "UP")):
        with diary.write((kind, {"resource": "api/node2"})):
            lab.do("http", "node2", action)
            lab.wait(f"server api/node2 {state} on node1")
    with diary.write(("server-drain", {"resource": "web/node2"})):
        lab.haproxy("node1", "set server web/node2 state drain")
    lab.haproxy("node1", "set server web/node2 state ready")
    since = str(int(time.time()))
    with diary.write(("node-lost", {"node": "node3"}), ("fenced", {"node": "node3"})):
        lab.do("kill", "node3")
        lab.wait(f"fenced node3 {since}")
    lab.wait("node node3 online", "settled")


@contextlib.contextmanager
def running(lab, node, *words):
    """Runs holter as a service in a node. It ends with the command that has started it there, and so with the test."""
    # In a shared state directory, it would resolve the alerts that an earlier run has left open.
    holter = ["env", f"XDG_STATE_HOME={lab.empty_folder()}", lab.holter]
    process = subprocess.Popen([*lab.tool, "exec", node, *ENDING, *holter, *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                               stderr=subprocess.STDOUT, text=True)
    try:
        yield process
    finally:
        process.terminate()
        process.wait(30)
        process.stdout.close()


@contextlib.contextmanager
def journal(lab, node):
    """Keeps the log of HAProxy in a node. HAProxy is reloaded, because it uses only a log socket that was there at its start."""
    lab.do("service", node, "journal", "start")
    try:
        lab.out(node, "env", "OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=haproxy", "/usr/lib/ocf/resource.d/holter/haproxy", "reload")
        yield
    finally:
        lab.do("service", node, "journal", "stop")
        lab.run(node, "rm", "-r", "/run/log/journal", "/run/systemd/journal")


def with_ssh(*command):
    """A command line for a node, where root then has the ssh key of the lab."""
    script = ("mount --make-rprivate / && mount -t tmpfs -o mode=700 tmpfs /root && mkdir -m 700 /root/.ssh && "
              'cp /run/lab-ssh/id_ed25519 /run/lab-ssh/known_hosts /root/.ssh && HOME=/root exec "$@"')
    return ["unshare", "--mount", "sh", "-c", script, "sh", *command]


@contextlib.contextmanager
def followed(lab, recordings):
    """A console in node2 that follows the recording of node1 over the cluster's network: with a login and a certificate, without ssh."""
    folder = lab.empty_folder()
    cert, key, login = (f"{folder}/{name}" for name in ("cert", "key", "login"))
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=node1",
                    "-addext", "subjectAltName=DNS:node1", "-keyout", key, "-out", cert], capture_output=True, check=True)
    with open(login, "w") as file:
        file.write("wall:only to look\n")
    for path in (key, login):
        os.chmod(path, 0o600)
    with running(lab, "node1", "serve", "--listen=0.0.0.0:9664", f"--recordings={recordings}", f"--tls-cert={cert}", f"--tls-key={key}",
                 f"--login-file={login}") as service:
        assert "holter serves" in service.stdout.readline()
        with lab.console("node2", "--follow=https://node1:9664/local", f"--follow-ca-file={cert}", f"--follow-login-file={login}") as console:
            yield console


@test
def what_was_done_is_told_afterwards(lab):
    recordings = lab.empty_folder()
    begin = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    tell = [lab.holter, "events", "--format=json", f"--since={begin}"]

    def events(*command):
        return json.loads(lab.out("node1", *command))["events"]

    diary = Diary(lambda: events(*tell, recordings))
    with journal(lab, "node1"):
        with running(lab, "node1", "record", f"--recordings={recordings}") as recorder:
            assert "recording" in recorder.stdout.readline()
            until("the recorder to have read", 20, lambda: lab.run("node1", *tell, recordings).returncode == 0)
            with followed(lab, recordings) as console:
                console.see("3/3 online")
                live_through(lab, diary)
                console.see("3/3 online")
                console.keys("7")
                console.see(r"▸ .* node3 was (lost|fenced)")
                console.keys("-l", "/fenced\r")
                console.see(r"node3 was fenced \(reboot")
        diary.check("the recording", events(*tell, recordings))
        kept, = glob.glob(f"{recordings}/local/00000001-*.rec")
        with open(kept, "rb") as file:
            assert b"cib cib" in file.read(), "the CIB is not recorded"
        diary.check("the cluster", events(*with_ssh(*tell, "--hosts=node2,node3")))


def tell_of_a_move(lab, make):
    """Moves mail, lets `make` pack an archive into a folder in node1, and finds the move in the archive: by `holter events` and `holter replay`."""
    folder = lab.empty_folder()
    old = lab.running("mail")[0][0]
    new = "node1" if old == "node2" else "node2"
    deeds = [Deed(1, "stop", node=old, resource="mail"), Deed(1, "start", node=new, resource="mail")]
    lab.out("node1", "crm_resource", "--move", "--resource", "mail", "--node", new)
    lab.wait(f"resource mail {new}", "stable")
    for deed in deeds:
        deed.end = time.time()
    make(folder)
    archive, = (os.path.join(folder, name) for name in os.listdir(folder) if re.search(r"\.tar\.\w+$", name))
    events = json.loads(lab.out("node1", lab.holter, "events", "--format=json", archive))["events"]
    for deed in deeds:
        told = [event for event in events if deed.is_told_by(event)]
        assert len(told) == 1, f"{os.path.basename(archive)} tells {len(told)} times: {deed}\n{listed(events)}"
    shown = lab.out("node1", lab.holter, "replay", archive)
    assert re.search(rf"(?m)^\s+\S\s+mail\s+Started\s+{new}\b", shown), shown
    lab.out("node1", "crm_resource", "--clear", "--resource", "mail")
    lab.wait("stable")


@by_hand
def a_crm_report_tells_what_was_done(lab):
    """A report of one node only, because each takes long: its CIB has the last operations of the others, too."""
    if not shutil.which("crm"):
        raise Skip("crmsh is not installed")
    # Nodes have a /var/log of their own.
    lab.out("node1", "mkdir", "-p", "/var/log/crmsh")
    begin = time.strftime("%Y/%m/%d %H:%M", time.localtime(time.time() - 120))
    tell_of_a_move(lab, lambda folder: lab.out("node1", *with_ssh("crm", "report", "-S", "-Q", "-M", "-D", "-f", begin, f"{folder}/report")))


@by_hand
def a_sos_report_tells_what_was_done(lab):
    """A report of one node: sos runs Pacemaker's crm_report for the CIB, and copies the logs itself."""
    if not shutil.which("sos"):
        raise Skip("sosreport is not installed")
    begin = time.strftime("%Y-%m-%d %H:%M:%S", time.localtime(time.time() - 120))
    tell_of_a_move(lab, lambda folder: lab.out("node1", "sos", "report", "--batch", f"--tmp-dir={folder}", "-o", "pacemaker,corosync,haproxy,logs",
                                               "-k", f"pacemaker.crm_from={begin}"))


def look_for_standby(lab, address):
    """Starts a program in node1 that reads a service again and again until node3 is in standby, and then prints the time."""
    script = ("import json, sys, time, urllib.request\n"
              "print('begun', flush=True)\n"
              "while True:\n"
              "    nodes = json.load(urllib.request.urlopen(sys.argv[1], timeout=10))['clusters'][0]['nodes']\n"
              "    if any(node['name'] == 'node3' and node['standby'] for node in nodes): sys.exit(print(time.time()))\n"
              "    time.sleep(0.05)\n")
    return subprocess.Popen(lab.tool + ["exec", "node1", "python3", "-c", script, address], stdin=subprocess.DEVNULL,
                            stdout=subprocess.PIPE, text=True)


# Requests pages with each method that could change something, and prints the status of each answer.
ACT = """import http.client, sys, urllib.parse
for page in sys.argv[2:]:
    for method in ("POST", "PUT", "DELETE", "PATCH"):
        connection = http.client.HTTPConnection(urllib.parse.urlparse(sys.argv[1]).netloc, timeout=10)
        connection.request(method, "/" + page)
        print(connection.getresponse().status)
        connection.close()
"""


@test
def the_hook_is_told_when_fencing_fails(lab):
    folder = lab.empty_folder()
    with open(f"{folder}/hook", "w") as hook:
        hook.write(f"cat >{folder}/part && mv {folder}/part {folder}/$(date +%s%N).json\n")

    def told(words):
        messages = [json.loads(pathlib.Path(path).read_text()) for path in sorted(glob.glob(f"{folder}/*.json"))]
        return [message for message in messages if re.search(words, f"{message['text']} {message['cause']}")]

    failure = r"(?i)fenc.*fail|fail.*fenc"
    lab.move_dc_off("node3")
    lab.forget_failures()
    with running(lab, "node1", "serve", "--listen=127.0.0.1:0", f"--on-problem=sh {folder}/hook", "--on-problem-after=1s"):
        lab.do("fencing", "hold")
        try:
            lab.do("kill", "node3")
            waiting = until("the hook to hear of the lost node", 60, lambda: told("node3"))[0]
            assert not told(failure), told(failure)
            lab.do("fencing", "fail")
            failed = until("the hook to hear of the failed fencing", 60, lambda: told(failure))[0]
        finally:
            lab.do("fencing", "ok")
            lab.do("boot", "node3")
            lab.wait("node node3 online", "settled")
            lab.out("node1", "stonith_admin", "--history=node3", "--cleanup")
    assert failed["what"] == "worse" and failed["severity"] == "critical", failed
    assert failed["incident"] == waiting["incident"] and "confirm-fenced node3" in failed["next"], (waiting, failed)


@test
def a_service_tells_of_the_cluster_and_cannot_act(lab):
    with running(lab, "node1", "serve", "--listen=127.0.0.1:0") as service:
        address = re.search(r"http://\S+:\d+/", service.stdout.readline())[0]

        def ask(page):
            script = "import sys, urllib.request as r; sys.stdout.buffer.write(r.urlopen(sys.argv[1], timeout=10).read())"
            return lab.run("node1", "python3", "-c", script, address + page)

        until("the service to know the cluster", 30, lambda: ask("healthz").returncode == 0)
        metrics = ask("metrics").stdout
        assert 'ha_cluster_pacemaker_nodes{' in metrics, metrics[:400]
        if shutil.which("promtool"):
            done = subprocess.run(["promtool", "check", "metrics"], input=metrics, capture_output=True, text=True, timeout=30)
            # This name breaks promtool's rules, but is that of ha_cluster_exporter.
            said = [line for line in (done.stdout + done.stderr).splitlines() if not line.startswith("ha_cluster_pacemaker_fail_count ")]
            assert not said, said
        before = configuration(lab)
        answers = lab.out("node1", "python3", "-c", ACT, address, "", "snapshot.json", "standby?node=node2").split()
        assert answers == ["405"] * 12, answers
        assert configuration(lab) == before
        with restored(lab, "crm_standby --node node3 --delete"):
            with look_for_standby(lab, address + "snapshot.json") as looking:
                assert looking.stdout.readline() == "begun\n"
                lab.out("node1", "crm_standby", "--node", "node3", "--update", "on")
                set_at = time.time()
                late = float(looking.communicate(timeout=30)[0]) - set_at
        assert late < SECONDS, f"the standby is told after {late:.1f} s"
