# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Ten messy incidents. Every output must tell each one alike, with the downtime that clients saw.

Each test begins with a new cluster, and leaves it as the incident did. With HOLTER_LAB_OUTPUTS=DIRECTORY, its outputs, recordings and the nodes' logs
stay in a subdirectory, and `messy.py SUBDIRECTORY...` compares them again."""

import contextlib
import functools
import html
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import threading
import time
from dataclasses import dataclass

from cases import LONG_TIMEOUT, Skip, Tests
from console import Console, Timeout, live, until
from jobs import NODES
from outages import ADDRESS, a_node_dies, remains
from past import ENDING

TESTS = Tests()
STORIES = {}
PORTS = {"web": 80, "wiki": 8002}
HOSTS = f"--host={','.join(NODES)}"
OPERATOR = "oper"
OUTAGE = r"w(?:as|ere) (?:down|failing) for [^;]*"  # as the live record words it

APACHE = """ServerName wiki
Listen 8090
PidFile /run/wiki.pid
ErrorLog /var/log/wiki.log
LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
LoadModule dir_module /usr/lib/apache2/modules/mod_dir.so
User www-data
Group www-data
StartServers 1
DocumentRoot /srv/www
"""
PROXY = f"""
frontend wiki
    bind :{PORTS["wiki"]}
    default_backend wiki

backend wiki
    option httpchk GET /
    server wiki 10.77.0.102:8090 check
"""


def primitive(name, agent, **parameters):
    pairs = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>' for key, value in parameters.items())
    return (f'<primitive id="{name}" class="ocf" provider="heartbeat" type="{agent}"><instance_attributes id="{name}-p">{pairs}</instance_attributes>'
            f'<operations><op id="{name}-monitor" name="monitor" interval="10s" timeout="60s"/>'
            f'<op id="{name}-stop" name="stop" interval="0" timeout="20s"/></operations></primitive>')


# The VIP begins on node1 and the wiki on node2, with node3 next. Neither returns by itself.
SITE = ('<configuration><resources><group id="wiki-group">'
        + primitive("wiki-fs", "Filesystem", device="tmpfs", fstype="tmpfs", directory="/srv/uploads", force_unmount="false")
        + primitive("wiki-ip", "IPaddr2", ip="10.77.0.102", cidr_netmask=24, nic="eth0")
        + primitive("wiki-http", "apache", configfile="/srv/wiki.conf", httpd="/usr/sbin/apache2", statusurl="http://127.0.0.1:8090/")
        + '</group></resources><constraints><rsc_location id="wiki-home" rsc="wiki-group" node="node2" score="50"/>'
        '<rsc_location id="wiki-next" rsc="wiki-group" node="node3" score="40"/>'
        '<rsc_location id="web-home" rsc="web" node="node1" score="50"/></constraints></configuration>')


@dataclass
class Story:
    """What every output must say."""
    down: tuple  # the services that clients lose
    incidents: int = 1  # those with downtime
    fenced: tuple = ()  # a node for each fencing
    failed_stops: int = 0
    action: str = ""  # an expression for what the operator did
    clue: str = ""  # what the card must quote while the stop is still running
    has_recorder: bool = False  # otherwise, history comes from the console


def build_site(lab):
    if not os.path.exists("/usr/sbin/apache2"):
        raise Skip("Apache is not installed")
    assert lab.renew(), "the lab did not start again"
    for node in NODES:
        lab.out(node, "sh", "-c", 'mkdir /srv/www /srv/uploads && echo "<html></html>" >/srv/www/index.html && printf %s "$1" >/srv/wiki.conf && '
                'printf %s "$2" >>/etc/haproxy/haproxy.cfg', "sh", APACHE, PROXY)
        lab.out(node, "env", "OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=haproxy", "/usr/lib/ocf/resource.d/holter/haproxy", "reload")
    lab.out("node1", "cibadmin", "--modify", "--allow-create", "--scope=configuration", "--xml-text", SITE)
    lab.wait("resource wiki-http node2", "resource web-ip node1", "stable")
    lab.out("node1", "crm_attribute", "--type=rsc_defaults", "--name=resource-stickiness", "--update=100")
    lab.wait("stable", *(f"server wiki/wiki UP on {node}" for node in NODES))


class Shift:
    """An operator on the jump host. What holter shows goes into `folder`, a file for each output."""

    def __init__(self, lab, folder):
        self.lab = lab
        self.folder = folder
        self.state = lab.empty_folder()

    def command(self, *words):
        recordings = [] if words[:1] == ("do",) else [f"--recordings={self.state}/recordings"]
        return [*self.lab.tool, "exec", "jump", *ENDING, "env", "TZ=UTC", f"SUDO_USER={OPERATOR}", f"XDG_STATE_HOME={self.state}", self.lab.holter,
                *words, HOSTS, *recordings]

    def save(self, name, text):
        with open(f"{self.folder}/{name}", "a") as file:
            print(text, file=file)

    def ask(self, name, *words):
        done = subprocess.run(self.command(*words, LONG_TIMEOUT), stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=400)
        # An action that goes wrong reports its result on standard error.
        self.save(name, done.stdout + (done.stderr if name == "action" else ""))
        self.save("stderr", f"{name}: exit {done.returncode}\n{done.stderr}")

    def do(self, *words):
        self.ask("action", "do", *words, "--yes", "--reason=ticket 7")

    @contextlib.contextmanager
    def service(self, *words):
        """Yields its first line."""
        with subprocess.Popen(self.command(*words), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
            try:
                yield process.stdout.readline()
            finally:
                process.terminate()

    @contextlib.contextmanager
    def console(self):
        with contextlib.closing(Console(self.lab.empty_folder(), self.command(), columns=320, lines=50)) as console:
            console.see(live("Pacemaker .*live"))
            console.keys("1")
            console.see(r"wiki-group \(")
            yield console
            console.keys("C-c")
            console.ended(60)

    @contextlib.contextmanager
    def filmed(self, console):
        """Saves a frame each second. Nothing else may use the console meanwhile."""
        ended = threading.Event()

        def film():
            while not ended.wait(1):
                self.save("frames", f"\f{time.strftime('%T', time.gmtime())}\n{console.written()}")

        camera = threading.Thread(target=film)
        camera.start()
        try:
            yield
        finally:
            ended.set()
            camera.join()

    def await_calm(self):
        """Until the console has shown no alarm in its next ten frames, which is longer than it holds one."""
        def frames():
            return pathlib.Path(f"{self.folder}/frames").read_text().split("\f")

        first = len(frames())
        until("the console to be calm", 120, lambda: len(last := frames()[first:][-10:]) == 10 and not any(
            re.search(r"CRITICAL|(?i:recovering)", "\n".join(frame.splitlines()[:4])) for frame in last), 0.5)

    def save_events(self, name, console):
        console.keys("7")
        console.see(r"TIME .*EVENT", lost=r"(?i)reading")
        self.save(name, console.written())

    def fetch(self, url):
        script = "import sys, urllib.request as r; sys.stdout.buffer.write(r.urlopen(sys.argv[1], timeout=60).read())"
        return self.lab.run("jump", "python3", "-c", script, url).stdout


def messages(folder):
    return [json.loads(line) for line in pathlib.Path(f"{folder}/hook").read_text().splitlines() if line]


def last_words(folder):
    """The downtime in the hook's last message about each incident."""
    return list({message["incident"]: durations(message["text"])[0] for message in messages(folder)
                 if message["what"] == "end" and durations(message["text"])}.values())


def watch(shift, story, play):
    """Plays the story, and saves what was shown meanwhile. Returns when it began, and the clients' log."""
    lab = shift.lab
    shift.save("hook", "")
    with contextlib.ExitStack() as stack:
        if story.has_recorder:
            stack.enter_context(shift.service("record"))
        address = re.search(r"http://\S+:\d+/", stack.enter_context(
            shift.service("serve", "--listen=127.0.0.1:0", f"--on-problem=tee -a {shift.folder}/hook", "--on-problem-after=1s")))[0]
        console = stack.enter_context(shift.console())
        until("the service to know the cluster", 60, lambda: shift.fetch(f"{address}healthz"), 0.5)
        with shift.filmed(console), lab.clients("--patience=2", *(f"{name}={ADDRESS}:{port}" for name, port in PORTS.items())) as seen:
            shift.save("frames", "")
            shift.await_calm()
            began = time.time()
            play(lab, shift)
            lab.wait("stable")
            shift.await_calm()
        shift.save_events("events", console)
        # The tiles follow the recording with a delay. If they never do, the comparison reports it.
        with contextlib.suppress(Timeout):
            until("the tiles", 30, lambda: not story.has_recorder or all(
                tile(shift.fetch(address), name) > downtime(seen[name]) - 3 for name in story.down), 2)
        shift.save("page", shift.fetch(address))
    return began, seen


def look_back(shift, began, seen):
    """Saves what holter says afterward."""
    since = time.strftime("--since=%Y-%m-%dT%H:%M:%SZ", time.gmtime(began - 2))
    with shift.console() as console:
        with contextlib.suppress(Timeout):  # the comparison reports it
            console.keys("7")
            console.see(r"(down|failing) for", 30)
        shift.save_events("new-events", console)
        start, length = max((gap for client in seen.values() for gap in client["gaps"]), key=lambda gap: gap[1])
        console.keys("1", "@")
        console.keys("-l", time.strftime("%T\r", time.gmtime(start + length * 0.75)))
        with contextlib.suppress(Timeout):
            console.see(r"WAS [A-Z]+|UNKNOWN", 30, lost="WAS READING")
        shift.save("replay", console.written())
        console.keys("Escape")
        console.see(live("Pacemaker .*live"))
    for name in ("incident", "report", "handover"):
        shift.ask(f"{name}.json", name, since, "--format=json")
    for incident in json.loads(pathlib.Path(f"{shift.folder}/incident.json").read_text())["incidents"]:
        shift.ask("post-mortems", "incident", incident["from"], "--format=markdown")
    shutil.copytree(shift.state, f"{shift.folder}/state", ignore=shutil.ignore_patterns("*.sock"))
    shutil.copytree(remains(shift.lab), f"{shift.folder}/nodes")


def durations(text):
    """The seconds of each downtime that a text states."""
    found = re.findall(r"(?:down|downtime|failing) for (?:up to |at most |about )?(?:(\d+)m\b ?)?(?:([\d.]+)s)?", text)
    return [60 * int(minutes or 0) + float(seconds or 0) for minutes, seconds in found if minutes or seconds]


def downtime(client):
    """A shorter gap is a request that had reached a server when it died."""
    return sum(length for _, length in client["gaps"] if length >= 1)


def page_text(page):
    return html.unescape(re.sub(r"<[^>]*>", " ", page))


def tile(page, service):
    """The downtime in its bars."""
    return sum(durations(re.search(rf"(?m)^ *{service} +UP .*", page_text(page))[0]))


def rows(screen, began):
    """The rows of Events since the story began."""
    since = time.strftime("%T", time.gmtime(began - 2))
    return [row[2] for row in re.finditer(r"(?m)^.{0,30}?(\d\d:\d\d:\d\d) +([^│\n]*)", screen) if row[1] >= since and row[2] != "UTC"]


def describe(incident):
    """A line for an incident in JSON that has no summary, because a failure's record keeps it open."""
    lost = [one["ms"] / 1000 for one in incident["missed"] if one["kind"] == "backend" and one["name"] in PORTS]
    return incident["what"] + (f"; down for {max(lost)}s" if lost else "")


def compare(story, folder):
    """Returns the downtime by each output, and what is wrong."""
    def read(name):
        return pathlib.Path(f"{folder}/{name}").read_text()

    began, seen = json.loads(read("clients.json"))
    lost = {name: downtime(client) for name, client in seen.items()}
    # An incident's line has the longest downtime of its services.
    overall = max if story.incidents == 1 else sum
    truth = overall(lost.values())
    report, handover = json.loads(read("report.json")), json.loads(read("handover.json"))
    incidents = json.loads(read("incident.json"))["incidents"]
    # Each of these lists the incidents and actions, a line for each.
    lists = {"Events": rows(read("events"), began),
             "a new console": rows(read("new-events"), began),
             "handover": [f"{item['by']} ran {item['text']}" if item["part"] == "action" else item["text"]
                          for item in handover["items"] if item["part"] in ("event", "action")],
             "incident": [incident["summary"] or describe(incident) for incident in incidents],
             # It may have planned work only in its figures.
             "report": [incident["text"] for incident in report["incidents"]]
             + [describe(each) for each in incidents if each["planned"] and all(each["from"] != listed["from"] for listed in report["incidents"])]}
    wrong = [f"clients lost {name} for {seconds:.1f}s" for name, seconds in lost.items() if (seconds > 0) != (name in story.down)]
    figures = {"the hook": sum(last_words(folder))}
    for name, lines in lists.items():
        faults = [line for line in lines if not line.startswith(OPERATOR)]
        # In a history, work that went as planned has its downtime in the action's own line.
        outages = [durations(line)[0] for line in lines if durations(line) and (line in faults or re.search(r'"\); [\w -]*down for', line)
                                                                                and "the action reported" not in line)]
        figures[name] = sum(outages)
        if len(outages) != story.incidents:
            wrong.append(f"{name} has {len(outages)} incidents with downtime, not {story.incidents}")
        for node in NODES:
            count = sum(bool(re.search(f"{node} was (lost and )?fenced", line)) for line in faults)
            # Two fencings can be one incident. The post-mortems must have each.
            if not (node in story.fenced) <= count <= story.fenced.count(node):
                wrong.append(f"{name} has {count} incidents in which {node} was fenced")
        if any("wiki-group down" in line for line in lines):
            wrong.append(f"{name} counts wiki twice")
        if any(line.count("ticket 7") > 1 and line.startswith(OPERATOR) for line in lines):
            wrong.append(f"{name} gives an action as its own reason")
        if any("root changed" in line for line in lines):
            wrong.append(f"{name} blames root")
        if story.action and name not in ("incident", "report"):
            # A line is the action's own, or else that of the incident that it caused.
            told = [line for line in lines if line.startswith(f"{OPERATOR} ran " if name == "handover" else OPERATOR)] or faults
            if (count := sum(bool(re.search(story.action, line)) for line in told)) != 1:
                wrong.append(f"{name} has the action {count} times")
    figures["report's services"] = overall(thing["unplanned_ms"] + thing["planned_ms"] for thing in report["things"]
                                           if thing["kind"] == "service" and thing["name"] in PORTS) / 1000
    figures["incident's services"] = overall(sum(one["ms"] for incident in incidents for one in incident["missed"]
                                                 if (one["kind"], one["name"]) == ("backend", name)) for name in story.down) / 1000
    figures["the page"] = sum(durations(line)[0] for line in page_text(read("page")).splitlines() if re.match(r" *\d\d:\d\d .*" + OUTAGE, line))
    if story.incidents == 1:
        figures["the card"] = (durations("\n".join(re.findall(OUTAGE, read("frames")))) or [0])[-1]
    if story.has_recorder:
        figures["the tiles"] = overall(tile(read("page"), name) for name in story.down)
    if story.action and story.incidents == 1:
        figures["the action"] = max(durations(read("action").strip().splitlines()[-1]), default=0)
    slack = max(3, truth * 0.05)
    wrong += [f"{name} says {seconds:.1f}s, but clients lost {truth:.1f}s" for name, seconds in figures.items() if abs(seconds - truth) > slack]
    # Each process polls at its own moments, and texts are rounded.
    if max(figures.values()) - min(figures.values()) > slack:
        wrong.append("the outputs disagree")
    if story.clue not in read("frames").partition("UNCLEAN")[0]:
        wrong.append(f"the card did not quote {story.clue!r} in time")
    if "WAS CRITICAL" not in read("replay"):
        wrong.append("@ shows no outage")
    timeline = re.findall(r"(?m)^- \d\d:\d\d:\d\d (?!node\d: ).*", read("post-mortems"))
    facts = {"was fenced": len(story.fenced), r"(stop of .* (failed|timed out)|failed to stop)": story.failed_stops}
    if "service wiki-group" in read("post-mortems"):
        wrong.append("a post-mortem counts wiki twice")
    # A later incident's page has the action too, as what came before it.
    if story.action and (count := sum(bool(re.search(story.action, line)) for line in set(timeline))) != 1:
        wrong.append(f"the post-mortems have the action {count} times")
    wrong += [f"the post-mortems have /{words}/ {count} times, not {wanted}" for words, wanted in facts.items()
              if (count := sum(bool(re.search(words, line)) for line in timeline)) != wanted]
    return {"clients": truth, **figures}, wrong


def check(name, folder):
    figures, wrong = compare(STORIES[name], folder)
    print(f"{name}:", ", ".join(f"{output} {seconds:.1f}" for output, seconds in figures.items()), flush=True)
    return wrong


def story(*down, **expected):
    """Makes a test of a function that plays the incident."""
    def add(play):
        STORIES[play.__name__] = Story(down, **expected)

        @functools.wraps(play)
        def test(lab):
            build_site(lab)
            shift = Shift(lab, lab.empty_folder())
            try:
                began, seen = watch(shift, STORIES[play.__name__], play)
                shift.save("clients.json", json.dumps([began, seen]))
                look_back(shift, began, seen)
            finally:
                if kept := os.environ.get("HOLTER_LAB_OUTPUTS"):
                    shutil.copytree(shift.folder, f"{kept}/{play.__name__}")
            wrong = check(play.__name__, shift.folder)
            assert not wrong, "\n".join(wrong)

        return TESTS(test)
    return add


def wiki_node(lab):
    return lab.running("wiki-http")[0][0]


def wiki_is_back(lab):
    lab.wait("stable", f"server wiki/wiki UP on {lab.running('web-ip')[0][0]}")


def apache_crashes(lab):
    node = wiki_node(lab)
    before = lab.fail_count("wiki-http", node)
    lab.out(node, "sh", "-c", "kill -KILL $(pidof apache2)")
    until("Pacemaker to notice", 60, lambda: lab.fail_count("wiki-http", node) > before, 0.5)
    wiki_is_back(lab)


@contextlib.contextmanager
def web_servers_stopped(lab, seconds):
    """For at least that long."""
    for node in NODES:
        lab.do("http", node, "down")
    end = time.monotonic() + seconds
    yield
    time.sleep(max(end - time.monotonic(), 0))
    for node in NODES:
        lab.do("http", node, "up")


def stay_healthy():
    """Outages within a minute of each other can be one incident."""
    time.sleep(75)


@story("wiki", fenced=("node2",), failed_stops=1, clue="Couldn't unmount", action=f"{OPERATOR} .*move")
def a_move_cannot_unmount_and_the_node_is_fenced(lab, shift):
    lab.out("node2", "sh", "-c", "cd /srv/uploads && setsid -f sleep 1d >/dev/null 2>&1")
    shift.do("move", "wiki-group", "node3")
    lab.wait("fenced node2", "resource wiki-http node3", "node node2 online", "settled")
    wiki_is_back(lab)


@story("wiki", fenced=("node2", "node2"), has_recorder=True)
def a_lost_node_returns_and_is_lost_again(lab, shift):
    """The second time, it has nothing that clients need."""
    a_node_dies(lab, "node2")
    wiki_is_back(lab)
    a_node_dies(lab, "node2")


@story("wiki", incidents=2, fenced=("node2",))
def a_server_crashes_after_a_fenced_node_has_rejoined(lab, shift):
    a_node_dies(lab, "node2")
    wiki_is_back(lab)
    shift.await_calm()
    apache_crashes(lab)


@story("wiki")
def a_server_crashes_once(lab, shift):
    apache_crashes(lab)


@story("web")
def all_servers_of_a_backend_are_stopped_for_25s(lab, shift):
    with web_servers_stopped(lab, 25):
        pass


@story("wiki", action=f"{OPERATOR} .*move", has_recorder=True)
def a_move_goes_to_a_node_where_the_server_cannot_start(lab, shift):
    lab.out("node3", "sh", "-c", "echo Lisen 8091 >>/srv/wiki.conf")
    shift.do("move", "wiki-group", "node3")
    lab.wait("failed wiki-http_start", "stable")
    wiki_is_back(lab)


@story("web", "wiki", incidents=2, has_recorder=True)
def a_server_crashes_while_another_backend_is_down(lab, shift):
    with web_servers_stopped(lab, 30):
        lab.wait("server web/node3 DOWN on node1")
        apache_crashes(lab)


@story("wiki", incidents=2, has_recorder=True)
def a_server_crashes_twice_with_healthy_time_between(lab, shift):
    apache_crashes(lab)
    stay_healthy()
    apache_crashes(lab)


@story("web", "wiki", fenced=("node1",))
def the_node_with_the_vip_is_lost(lab, shift):
    a_node_dies(lab, "node1")
    wiki_is_back(lab)


@story("wiki", incidents=2, fenced=("node3",), action=f"{OPERATOR} .*standby", has_recorder=True)
def the_node_that_took_over_after_a_standby_is_lost(lab, shift):
    """The standby's own downtime is the first of the two."""
    shift.do("standby", "node2")
    shift.await_calm()
    lab.do("kill", "node3")
    lab.wait("fenced node3", "node node3 online", "resource wiki-http node1")
    wiki_is_back(lab)


if __name__ == "__main__":
    for path in sys.argv[1:]:
        print(*(f"    {line}" for line in check(os.path.basename(path.rstrip("/")), path)), sep="\n")
