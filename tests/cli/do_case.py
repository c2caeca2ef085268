# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""What tests of acting share: a cluster of tools and a HAProxy that are not there, holter do on it, the console on it, and a
rehearsal."""

import codecs
import contextlib
import os
import pty
import select
import socket
import subprocess
import tempfile
import threading
import unittest

import test_console
from cli_case import DEADLINE, HOLTER, SOURCE, have_scheduler, holter_argv, remove, wait_until

# A cluster of shell scripts: its state is a file for each thing in $LAB. Every call is a line of $LAB/calls.
TOOL = "#!/bin/sh\ntab='\t'" + r"""
line=${0##*/}
for word; do line=$line$tab$word; done
# The events of the day before are read, and that is no action.
case $line in stonith_admin*--output-as=xml) exit 1 ;; esac
# In one write: several are called at once.
printf '%s\n' "$line${CIB_file:+${tab}COPY}" >>"$LAB/calls"
# put NAME: replaces that file with stdin. A tool that runs meanwhile finds the old text or the new.
put() { cat >"$LAB/$1.$$" && mv "$LAB/$1.$$" "$LAB/$1"; }
# What tells that a step has changed a copy of the CIB: it stands beside that. A host gets the copy anew for each tool.
mark_of() { case $1 in */holter-sandbox-*) echo "${1%/*}/changed" ;; *) echo "$LAB/changed" ;; esac; }
"""
CRM_MON = TOOL + r"""
while [ -e "$LAB/silent" ]; do sleep 0.05; done
standby=false; unclean=false; on=n1; failure= role=Started
[ ! -e "$LAB/unclean" ] || unclean=true
[ ! -e "$LAB/standby" ] || standby=true
[ ! -e "$LAB/standby" ] || [ -e "$LAB/stuck" ] || on=n2
# It starts there until the scheduler was asked for as long as that takes.
[ ! -e "$LAB/standby" ] || [ ! -e "$LAB/starts" ] ||
    [ "$(grep -c 'crm_simulate.*--live-check' "$LAB/calls")" -ge "$(cat "$LAB/starts")" ] || role=Starting
[ ! -e "$LAB/failure" ] || failure=$(sed "s/NOW/$(date -u '+%Y-%m-%d %H:%M:%SZ')/" "$LAB/failure")
read -r epoch <"$LAB/epoch"
cat <<END
<pacemaker-result api-version="2.25" request="crm_mon"><summary><stack type="corosync"/>
<current_dc present="true" version="2.1.5" name="n2" id="2" with_quorum="true"/>
<last_change time="$epoch" user="ann" client="cibadmin" origin="n2"/>
<cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false"/></summary>
<nodes><node name="n1" id="1" online="true" standby="$standby" standby_onfail="false" maintenance="false" pending="false"
 unclean="$unclean" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
<node name="n2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false"
 unclean="false" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/></nodes>
<resources><resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="$role" active="true" orphaned="false"
 blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1"><node name="$on" id="1"
 cached="true"/></resource></resources>$failure<status code="0" message="OK"/></pacemaker-result>
END
"""
CIBADMIN = TOOL + r"""
case $1 in
--empty) rm -f "$LAB/changed"; echo '<cib crm_feature_set="3.16.1"/>' ;; # a preview begins with that
*) read -r feature_set <"$LAB/feature_set"; read -r epoch <"$LAB/epoch"; cat <<END
<cib crm_feature_set="$feature_set" validate-with="pacemaker-3.9" epoch="$epoch" num_updates="0"
 admin_epoch="0" update-user="ann" update-client="cibadmin" update-origin="n2"><configuration><crm_config/><nodes>
<node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources><primitive id="vip" class="ocf" type="IPaddr2"/>
</resources><constraints/></configuration>$(cat "$LAB/status")</cib>
END
esac
"""
CRMADMIN = r"""#!/bin/sh
[ "$*" = --status=n2 ] || exit 64
state=$(cat "$LAB/controller")
[ -n "$state" ] || { echo 'error: Could not connect to controller' >&2; exit 102; }
echo "Controller on n2 in state $state: ok"
"""
CRM_ATTRIBUTE = TOOL + r"""
[ -z "$CIB_file" ] || { : >"$(mark_of "$CIB_file")"; exit 0; }
[ ! -e "$LAB/fails" ] || { echo 'crm_attribute: Error performing operation: Permission denied' >&2; exit 4; }
: >"$LAB/standby"
echo 3 | put epoch
"""
# Something happens where a step has changed the copy of the CIB that it is asked about: others are asked about at the same time.
CRM_SIMULATE = TOOL + r"""
before= cib=
for word; do
    case $word in --xml-file=*) cib=${word#*=} ;; esac
    [ "$before" != --xml-file ] || cib=$word
    [ "$before" != --save-input ] || { cp "$cib" "$word"; : >"$(mark_of "$word")"; }
    case $word in --save-graph=*) [ ! -e "$(mark_of "$cib")" ] || cp "$LAB/graph" "${word#*=}" ;; esac
    before=$word
done
echo '<pacemaker-result><cluster_status><nodes/><resources/></cluster_status><actions>'
[ ! -e "$(mark_of "$cib")" ] || case $* in *--live-check*) ;; *) cat "$LAB/actions" ;; esac
echo '</actions></pacemaker-result>'
"""
# What waits for what, and how long it took before.
GRAPH = """<transition_graph><synapse id="0"><action_set>
<rsc_op id="1" operation="stop" operation_key="vip_stop_0" on_node="n1"><primitive id="vip"/></rsc_op></action_set><inputs/></synapse>
<synapse id="1"><action_set><rsc_op id="2" operation="start" operation_key="vip_start_0" on_node="n2"><primitive id="vip"/></rsc_op>
</action_set><inputs><trigger><rsc_op id="1"/></trigger></inputs></synapse></transition_graph>
"""
STATUS = """<status><node_state uname="n1"><lrm><lrm_resources><lrm_resource id="vip">
<lrm_rsc_op operation="start" op-status="0" exec-time="3000"/><lrm_rsc_op operation="stop" op-status="0" exec-time="900"/></lrm_resource>
</lrm_resources></lrm></node_state></status>
"""
MOVE = '<rsc_action action="move" resource="vip" source="n1" dest="n2" reason="standby"/>'

# The host lb1 has the address of the servers app1. An ssh stands in for its helpers, and keeps their questions in $LAB/asked.
NAMED_HOST = rf"""#!/bin/sh
case $* in
*holter-loader*) exec {SOURCE}/tests/support/bin/ssh "$@" ;;
*systemctl*restart*) exit 127 ;;
*holter-service-ask*network*) ;;
*holter-service-ask*) echo "$@" | tr -d '\042\047\134' >>"$LAB/asked"; exit 127 ;;
*) exec {SOURCE}/tests/support/bin/ssh "$@" ;;
esac
wc -c <"$LAB/network"
cat "$LAB/network"
while echo 0; do sleep 0.2; done
"""
NAMED_NETWORK = "holter-network\t1\nhost\tlb1\tunknown\trunning\t/etc/haproxy/haproxy.cfg\t\naddress\t192.0.2.1\nend\n"


class Balancer:
    """A HAProxy's runtime socket: one backend of one server."""

    def __init__(self, path):
        self.received = []  # all that was sent
        self.lines = []  # what of it is no question
        self.level = "admin"
        self.state = "UP"
        self.initial = self.weight = 40
        self.answer = ""  # to what is no question
        self.stubborn = False
        self.sessions = 1
        self.peers = ""  # rows of further servers in its backend
        self.more = ""  # further rows of its statistics
        self.stats = ""  # if set, it replaces them
        self.admin = 0  # what of its state was given by commands: bits
        self.told_after = 0  # so many readings of the statistics the servers' state is told
        self.asked = threading.Condition()
        self.server = socket.socket(socket.AF_UNIX)
        self.server.bind(path)
        self.server.listen()
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while True:
            try:
                client, _ = self.server.accept()
            except OSError:
                return
            threading.Thread(target=self.talk, args=(client,), daemon=True).start()

    def talk(self, client):
        # Who asked may have ended meanwhile.
        with contextlib.suppress(OSError), client, client.makefile("rw") as stream:
            asked = stream.readline()
            if not asked:
                return  # a reading that was given up before it asked
            asked = asked.strip()
            with self.asked:
                self.received.append(asked)
                self.asked.notify_all()
            line, _, question = asked.partition(";")
            if line == "show cli level":
                stream.write(f"{self.level}\n\n")
                return
            if line == "show cli sockets":
                stream.write(f"# socket lvl processes\nunix@/run/lb/haproxy.sock {self.level} all\n\n")
                return
            if line == "show servers state":
                self.tell_state(stream)
                return
            if line.startswith("show") and self.stats:
                stream.write(f"Name: HAProxy\nVersion: 2.6.12\n\n{self.stats}\n")
                return
            if line.startswith("show"):
                stream.write(f"Name: HAProxy\nVersion: 2.6.12\n\n# pxname,svname,scur,status,weight,type,\n"
                             f"app,n1,{self.sessions},{self.state},{self.weight},2,\n{self.peers}app,BACKEND,1,UP,1,1,\n{self.more}\n")
                return
            self.lines.append(line)
            words = {"state drain": "DRAIN", "state maint": "MAINT", "state ready": "UP"}
            for end, state in words.items():
                if line.endswith(end) and not self.stubborn and not self.answer:
                    self.state = state
            if " weight " in line and not self.stubborn and not self.answer:
                weight = line.split()[-1]
                self.weight = self.initial * int(weight[:-1]) // 100 if weight.endswith("%") else int(weight)
            stream.write(self.answer + "\n")
            if question:
                stream.write(f"{self.weight} (initial {self.initial})\n\n")

    def tell_state(self, stream):
        with self.asked:
            before = self.readings()
            self.asked.wait_for(lambda: self.readings() - before >= self.told_after)
        stream.write(f"1\n# be_name srv_name srv_admin_state\napp n1 {self.admin}\n\n")

    def readings(self):
        return sum("show stat" in asked for asked in self.received)


class Do(unittest.TestCase):
    def setUp(self):
        self.lab = tempfile.mkdtemp()
        self.addCleanup(remove, self.lab)
        self.put("bin/attrd_updater", "#!/bin/sh\n", 0o755)
        self.put("bin/crmadmin", CRMADMIN, 0o755)
        self.put("controller", "S_IDLE")
        for name, text in (("crm_mon", CRM_MON), ("cibadmin", CIBADMIN), ("crm_attribute", CRM_ATTRIBUTE),
                           ("crm_simulate", CRM_SIMULATE), ("stonith_admin", TOOL), ("crm_resource", TOOL)):
            self.put(f"bin/{name}", text, 0o755)
        for name, text in (("epoch", "2\n"), ("feature_set", "3.16.1\n"), ("actions", MOVE), ("calls", ""),
                           ("graph", GRAPH), ("status", STATUS)):
            self.put(name, text)
        self.balancer = Balancer(f"{self.lab}/haproxy.sock")
        self.addCleanup(self.balancer.server.close)
        self.environment = {
            "PATH": f"{self.lab}/bin:{os.environ['PATH']}", "LC_ALL": "C.UTF-8", "LAB": self.lab,
            "XDG_STATE_HOME": f"{self.lab}/state", "SSH_CLIENT": "10.0.0.9 5022 22", "HOME": "/nonexistent",
            # An action outlives many polls. glibc overwrites what they free, so a stale pointer shows.
            "MALLOC_PERTURB_": "165",
        }

    def store_jobs(self):
        """Makes the CIB keep a job's state. A job that does not find it there stops."""
        keeps = 'case $3 in --xml-text=*holter-job*) echo "${3#*=}" | put job ;; esac'
        with_job = self.get("bin/cibadmin").replace("<crm_config/>", '<crm_config>$(cat "$LAB/job")</crm_config>')
        self.put("bin/cibadmin", with_job.replace("case $1 in\n", f"{keeps}\ncase $1 in\n"), 0o755)
        self.put("job")

    def use_ssh(self):
        """A stand-in for it, whose hosts are all this one."""
        stand_in = os.path.join(SOURCE, "tests", "support", "bin")
        self.environment["PATH"] = f"{self.lab}/bin:{stand_in}:{os.environ['PATH']}"
        self.environment["XDG_RUNTIME_DIR"] = self.lab
        self.environment["STAND_IN_LOG"] = f"{self.lab}/hosts"

    def use_named_host(self, state="UP"):
        """A site without Pacemaker, on which app1 has this state in three backends. Returns its options."""
        self.use_ssh()
        self.put("bin/ssh", NAMED_HOST, 0o755)
        self.put("network", NAMED_NETWORK)
        self.balancer.stats = "# pxname,svname,status,weight,type,lastchg,addr,\n" + "".join(
            f"{name},app1,{state},1,2,600,192.0.2.1:{port},\n{name},app2,UP,1,2,600,192.0.2.2:{port},\n{name},BACKEND,UP,1,1,600,,\n"
            for port, name in enumerate(("web", "shop", "blog"), 8101))
        return ["--pacemaker=off", "--corosync=off", f"--haproxy=lb=ssh:lb1:{self.lab}/haproxy.sock"]

    def put(self, name, text="", mode=0o644):
        path = os.path.join(self.lab, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        # A tool that runs meanwhile finds the old file or the new one, never an empty one.
        with open(f"{path}.put", "w", encoding="utf-8") as file:
            file.write(text)
        os.chmod(file.name, mode)
        os.replace(file.name, path)

    def get(self, name):
        with open(os.path.join(self.lab, name), encoding="utf-8") as file:
            return file.read()

    def command(self, *words):
        return holter_argv("do", "--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock", *words)

    def do(self, *words):
        return subprocess.run(self.command(*words), capture_output=True, text=True, env=self.environment, timeout=DEADLINE,
                              stdin=subprocess.DEVNULL, check=False)

    def acts(self):
        """What was run on the cluster, not on a copy, and neither only reads nor handles the action lock (test_lock.py)."""
        reads = ("crm_mon", "cibadmin\t--query", "cibadmin\t--empty", "crm_simulate", "crm_resource\t--why",
                 "crm_resource\t--constraints", "cibadmin\t--modify\t--xpath=/cib/status")
        return [line for line in self.get("calls").splitlines() if not line.startswith(reads) and "COPY" not in line]

    def refused(self, why, *words):
        result = self.do(*words)
        self.assertEqual(result.returncode, 1, result.stdout + result.stderr)
        self.assertIn(why, result.stderr)
        self.assertEqual((self.acts(), self.balancer.lines), ([], []))
        return result

    def talk(self, words, *lines):
        """Runs it on a terminal; each line is (what to wait for, what to type then, what to do before). Returns status and
        all that was shown."""
        pid, fd = pty.fork()
        if pid == 0:
            os.execve(HOLTER, self.command(*words), self.environment)
        shown = ""
        decoder = codecs.getincrementaldecoder("utf-8")()

        def has_ended():
            nonlocal shown
            if not select.select([fd], [], [], 1)[0]:
                return False
            try:
                piece = os.read(fd, 4096)
            except OSError:
                return True
            shown += decoder.decode(piece)
            return not piece

        for wanted, typed, before in lines:
            start = len(shown)
            wait_until(lambda: has_ended() or wanted in shown[start:], lambda: shown, pause=0)
            self.assertIn(wanted, shown[start:])
            if before is not None:
                before()
            os.write(fd, typed.encode() + b"\n")
        wait_until(has_ended, lambda: shown, pause=0)
        os.close(fd)
        return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), shown


class Keys:
    """What is seen after keys, by a test with a console."""

    def press(self, terminal, keys, *seen):
        terminal.press(keys, *seen)

    def await_cib(self, terminal):
        """In the nodes view. The CIB can arrive after the status, and most actions are planned from it."""
        terminal.read_until(lambda _: "the CIB is unavailable" not in terminal.screen())

    def preview(self, terminal, keys, *seen):
        """Opens an action's dialog, and waits for its preview: until then, it ignores a confirmation."""
        terminal.press(keys, *seen, b"Do it")
        terminal.read_until(lambda _: "is computing" not in terminal.screen())


class Screen(Keys, Do):
    """The console on that cluster."""

    def open(self, *words, awaits_cib=True):
        terminal = test_console.Terminal("console", "--pacemaker=local", "--corosync=off", f"--haproxy=lb=unix:{self.lab}/haproxy.sock",
                                         *words, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"n1", b"lb")
        terminal.type(b"4")
        terminal.wait_for(b"app")  # HAProxy was read, too
        terminal.press(b"2", b"member")
        if awaits_cib:
            self.await_cib(terminal)
        return terminal

    def journal(self):
        return [line.split("\t") for line in self.get("state/holter/journal-local").splitlines()[1:]]


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Rehearsing(Keys, unittest.TestCase):
    """The console on a copy: Pacemaker's own tools and scheduler work on it, and nothing else is touched."""

    CIB = os.path.join(SOURCE, "tests", "fixtures", "lab", "healthy", "cib.xml")

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(remove, self.folder)
        self.environment = {"XDG_RUNTIME_DIR": self.folder, "XDG_STATE_HOME": f"{self.folder}/state"}

    def open(self, path, *words):
        terminal = test_console.Terminal("rehearse", path, *words, env=self.environment)
        self.addCleanup(terminal.close)
        terminal.wait_for(b"REHEARSAL", b"node1")
        terminal.press(b"2", b"member")
        self.await_cib(terminal)
        return terminal

    def standby(self, terminal):
        self.press(terminal, b"a", b"evacuate")
        self.press(terminal, b"s", b"show all steps", b"Type the name")
        self.press(terminal, b"+", b"mail moves from node1 to node2")
        self.press(terminal, b"node1\t\t\r", b"done and verified")
        self.press(terminal, b"\r", b"ctions")
