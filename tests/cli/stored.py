# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""Lets a build store its files as people do, on the cluster of do_case.Do: tests/released has them of each release, and test_kept*.py open them."""

import contextlib
import os
import re
import subprocess

import promises
from cli_case import HOLTER, wait_until
from test_console import Terminal
from test_replay import BEGIN, segment

FINDING = "address-stops-first"
JOB = 'job "firmware" {\n\tstages = { "run on n1: hostname", "run on n1: update-firmware" }\n}\n'
CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.8" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources/><constraints/></configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>
"""
UPDATE = '#!/bin/sh\n[ -e "$LAB/power" ]\n'

SHOP = CIB.replace("<resources/><constraints/>", """<resources><primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
<instance_attributes id="data-parameters"><nvpair id="data-directory" name="directory" value="/"/></instance_attributes>
<operations><op id="data-stop" name="stop" interval="0" timeout="60s"/></operations></primitive>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="vip-parameters"><nvpair id="vip-ip" name="ip" value="192.0.2.1"/></instance_attributes></primitive></resources>
<constraints><rsc_location id="home" rsc="data" node="n1" score="10"/></constraints>""").replace(
    "<crm_config/>", """<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="fencing" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>""")
# Each with what it adds to that CIB, or removes from it.
SETTINGS = (("set-meta data priority 7", 'name="priority"'), ("set-operation data stop timeout=90s", 'timeout="60s"'),
            ("set-property batch-limit 4", 'name="batch-limit"'), ("set-attribute n1 room 9", 'name="room"'), ("delete-constraint home", 'id="home"'))
# An ssh that also stands in for the helper of the host.
NETWORK_HELPER = f"""#!/bin/sh
case $* in *HOLTER_SCRIPT=*) exit 127 ;; *holter-service-ask*network*) ;; *) exec {promises.SOURCE}/tests/support/bin/ssh "$@" ;; esac
echo "$@" | tr -d '\\042\\047\\134' >>"$LAB/asked"
wc -c <{promises.FIXTURES}/network/document
cat {promises.FIXTURES}/network/document
while echo 0; do sleep 0.2; done
"""
FULL_DISK = '#!/bin/sh\necho 4096,100000,0,0,1000,900,xfs\n'


def sources(lab):
    return ["--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{lab.lab}/haproxy.sock"]


def places(lab):
    """What files say of where they were written, and what stands for that in tests/released."""
    return ((lab.lab, "@LAB@"), (os.uname().nodename, "@HOST@"))


@contextlib.contextmanager
def service(lab, *words, env=None):
    """A command that goes on until it gets SIGTERM; the body waits for files with wait_for()."""
    with subprocess.Popen([HOLTER, *words], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                          env=lab.environment | (env or {})) as child:
        try:
            # A release that lacks the command exits at once.
            yield lambda condition: wait_until(lambda: condition() or child.poll() is not None)
        finally:
            child.terminate()


def acknowledge(lab):
    promises.run(lab, "ack", "server-down", "--for=3650d", "--by=bob, night\tshift", *sources(lab))
    promises.run(lab, "ack", "node-standby:n1", "--for=3650d", "--by=ann", *sources(lab))
    promises.run(lab, "ack", f"{FINDING}:nobody", "--reason=we know", "--by=ann", *sources(lab))


def check(lab):
    for lab.balancer.state in ("UP", "DOWN", "UP"):
        promises.run(lab, "check", f"--state={lab.lab}/state/holter/check", *sources(lab))


def look(lab):
    with contextlib.closing(Terminal("console", *sources(lab), env=lab.environment)) as terminal:
        terminal.wait_for(b"n1", b"lb")
        terminal.press(b"2", b"member")
        terminal.press(b"/n[12]\r", b"/n[12]")
        terminal.type(b"q")
        terminal.end()


def record(lab):
    """n1 goes into standby."""
    def wait_for_readings():
        before = lab.get("calls").count("crm_mon")
        wait_for(lambda: lab.get("calls").count("crm_mon") > before + 1)

    with service(lab, "record", f"--recordings={lab.lab}/state/holter/recordings", "--interval=200ms", *sources(lab)) as wait_for:
        wait_for_readings()
        lab.put("standby")
        wait_for_readings()
    os.remove(f"{lab.lab}/standby")


def act(lab):
    lab.balancer.state = "DOWN"  # which makes the drain a stopgap
    promises.run(lab, "do", "server-drain", "app/n1", "--yes=n1", *sources(lab))
    promises.run(lab, "do", "standby", "n1", "--yes=n1", *sources(lab))


def tell(lab):
    """A message that nobody takes: it waits."""
    def waits():
        path = f"{lab.lab}/state/holter/messages-local"
        return os.path.exists(path) and "waits" in lab.get("state/holter/messages-local")

    with service(lab, "serve", "--listen=127.0.0.1:0", "--on-problem=false", "--on-problem-after=40ms", *sources(lab)) as wait_for:
        wait_for(waits)


def run_job(lab, *words):
    """Pacemaker's own tools keep the state of the job in a CIB."""
    lab.put("ssh/update-firmware", UPDATE, 0o755)
    stand_in = os.path.join(promises.SOURCE, "tests/support/bin")
    return promises.run(lab, "job", *words, "--yes", f"--config={lab.lab}/state/holter/job.conf", "--pacemaker=local", "--corosync=off", "--haproxy=off",
                        env={"PATH": f"{lab.lab}/ssh:{stand_in}:{os.environ['PATH']}", "CIB_file": f"{lab.lab}/state/holter/cib.xml",
                             "HOME": lab.lab})  # a user who may not write to /run keeps the program's output there


def stop_job(lab):
    """A job whose second stage has failed."""
    if ("command", "job") not in promises.commands():
        return
    lab.put("state/holter/job.conf", JOB)
    lab.put("state/holter/cib.xml", CIB)
    run_job(lab, "firmware")


def in_shop(lab):
    """Sets up a second cluster, whose CIB Pacemaker's own tools work on. Returns its option and environment."""
    lab.put("shop.conf", 'cluster shop { pacemaker = "ssh:n1" corosync = off haproxy = off }\n')
    lab.put("ssh/ssh", NETWORK_HELPER, 0o755)
    lab.put("asked")
    return f"--config={lab.lab}/shop.conf", {"PATH": f"{lab.lab}/ssh:{promises.SOURCE}/tests/support/bin:{os.environ['PATH']}",
                                             "CIB_file": f"{lab.lab}/state/holter/shop.xml", "XDG_RUNTIME_DIR": lab.lab}


def change_settings(lab):
    option, env = in_shop(lab)
    subprocess.run(["crm_simulate", "--xml-pipe", "--simulate", f"--save-output={env['CIB_file']}"], input=SHOP, text=True, capture_output=True, check=True)
    for command, _ in SETTINGS:
        promises.run(lab, "do", *command.split(), "--yes", option, env=env).check_returncode()


def record_hosts(lab):
    """n1 reports a VRRP fault and a full file system."""
    option, env = in_shop(lab)
    lab.put("ssh/stat", FULL_DISK, 0o755)
    with service(lab, "record", f"--recordings={lab.lab}/state/holter/recordings", option, env=env) as wait_for:
        wait_for(lambda: all(word in recorded_problems(lab) for word in ("is full", "in FAULT")))


def recorded_problems(lab):
    return promises.run(lab, "handover", f"{lab.lab}/state/holter/recordings/shop").stdout


def keep_lease(lab):
    """The lock that act() took, as other hosts saw it in the CIB."""
    lab.put("state/holter/lease", re.search(r"""--xml-text=.*holter-lock=["']([^"']+/standby)""", lab.get("calls"))[1])


def count_responses(lab, responses=100):
    """A check of two HTTP servers, which have sent this many responses each."""
    rows = "".join(f"web,{name},UP,1,{kind},{count},{count},0,\n" for name, kind, count in (("a", 2, responses), ("b", 2, responses),
                                                                                            ("BACKEND", 1, 2 * responses)))
    lab.put("stats", f"# pxname,svname,status,weight,type,stot,hrsp_2xx,hrsp_5xx,\n{rows}\n")
    return promises.run(lab, "check", f"--state={lab.lab}/state/holter/check-http", "--pacemaker=off", "--corosync=off",
                        f"--haproxy=lb=exec:cat {lab.lab}/stats")


def record_diagnosis(lab):
    """A problem that only the recorder can diagnose, since it takes HAProxy's current sessions."""
    lab.put("busy.csv", "# pxname,svname,scur,slim,status,type,\nweb,FRONTEND,97,100,OPEN,0,\n")
    with service(lab, "record", f"--recordings={lab.lab}/state/holter/diagnosed", f"--haproxy=lb=file:{lab.lab}/busy.csv") as wait_for:
        wait_for(lambda: "[sessions-near-limit]" in replay_diagnosis(lab))


def replay_diagnosis(lab):
    return promises.run(lab, "replay", f"{lab.lab}/state/holter/diagnosed/local").stdout


def build_index(lab):
    """Only a recording of more than six hours gets an index. In this one, web is down for a minute."""
    def stats(state):
        return f"# pxname,svname,since,status,weight,type,\nweb,a,{BEGIN},{state},1,2,\nweb,BACKEND,{BEGIN},{state},1,1,\n".encode()

    os.makedirs(directory := f"{lab.lab}/state/holter/indexed")
    with open(f"{directory}/00000001-20260528T202640Z.rec", "wb") as file:
        file.write(segment((1, 0, 0, b"host a\n"), (2, 0, 1, b"haproxy haproxy:lb"), (3, 0, 1, stats("UP")), (3, 60, 1, stats("DOWN")),
                           (3, 120, 1, stats("UP")), *((4, 60 * minute, 0, b"") for minute in range(3, 400))))
    promises.run(lab, "report", directory).check_returncode()


def is_binary(name):
    return name.endswith(".rec") or "/index-" in name


def store():
    """What is stored: {name: bytes}."""
    with promises.user() as lab:
        for step in (acknowledge, check, count_responses, look, record, act, keep_lease, tell, stop_job, change_settings, record_hosts,
                     record_diagnosis, build_index):
            step(lab)
        found, top = {}, f"{lab.lab}/state/holter"
        for folder, _, names in os.walk(top):
            for name in names:
                with open(os.path.join(folder, name), "rb") as file:
                    found[os.path.relpath(file.name, top)] = file.read()
        for real, shown in places(lab):
            found = {name: data if is_binary(name) else data.replace(real.encode(), shown.encode()) for name, data in found.items() if data}
    return found


def restore(lab, release):
    """Gives a user what was stored."""
    top = os.path.join(promises.RELEASED, release, "stored")
    for folder, _, names in os.walk(top):
        for name in names:
            with open(os.path.join(folder, name), "rb") as file:
                data = file.read()
            for real, shown in places(lab):
                data = data if is_binary(file.name) else data.replace(shown.encode(), real.encode())
            lab.put(f"state/holter/{os.path.relpath(file.name, top)}")
            with open(f"{lab.lab}/state/holter/{os.path.relpath(file.name, top)}", "wb") as file_:
                file_.write(data)
