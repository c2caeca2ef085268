# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A cluster for `holter job recover` and `patch`, whose state changes as its agents would change it. Pacemaker's own tools read its CIB. What acts
is only written down, and brings the next state where it is the command that this follows."""

import glob
import hashlib
import os
import subprocess
import time
import unittest
from xml.sax.saxutils import quoteattr

from cli_case import DEADLINE, HOLTER, SOURCE, have_scheduler
from do_case import Do

NODES = ("n1", "n2", "n3")
SOURCES = ("--pacemaker=ssh:n1,n2", "--corosync=off", "--haproxy=off", "--timeout=50s")
# What only reads is Pacemaker's own tool, and so is all that a preview does to its copy, and what keeps the state of a job. These tools write
# a CIB where it is, and who reads it meanwhile would get a part: they write a copy, which takes its place, one at a time, since holter renews its
# lease meanwhile. The lease is an attribute of <status>, and outlasts a new state of the nodes as it does in Pacemaker.
TOOL = """#!/bin/sh
tool=${0##*/}
PATH=${PATH#*:}
[ -z "${CIB_file:-}" ] || exec "$tool" "$@"
export CIB_file="$LAB/cib.xml"
write() (
    flock 9 && cp "$CIB_file" "$LAB/cib-$$.xml" && export CIB_file="$LAB/cib-$$.xml" && "$@" && mv "$CIB_file" "$LAB/cib.xml"
) 9>"$LAB/cib.lock"
set_nodes() {
    { grep -o '<status[^>]*>' "$CIB_file"; cat "$1"; echo '</status>'; } | cibadmin --replace --scope=status --xml-pipe
}
case "$tool $*" in
set-nodes*)
    write set_nodes "$1"
    exit
    ;;
crm_mon*)
    "$tool" "$@" | sed "/<status code=/,\\$d"
    cat "$LAB/fencing"
    echo '<status code="0" message="OK"/></pacemaker-result>'
    exit
    ;;
"cibadmin --query") exec cat "$CIB_file" ;; # the most frequent call, at a twentieth of the cost
cibadmin*--query* | crm_simulate* | crm_resource*--why* | crm_resource*--constraints*) exec "$tool" "$@" ;;
cibadmin*)
    write "$tool" "$@"
    exit
    ;;
stonith_admin*--history* | ping* | "corosync-cmapctl totem."*) exit 1 ;;
drbdsetup*) exec cat "$LAB/drbd-$STAND_IN_HOST" ;;
crm_attribute*--name=standby* | crm_resource*--ban* | crm_resource*--clear*) write "$tool" "$@" ;; # that is configuration, and no next state has it
esac
echo "$STAND_IN_HOST: $tool $*" >>"$LAB/acts"
for next in "$LAB"/next/*; do
    echo "$tool $*" | grep -qF -e "$(cat "$next/after")" || exit 0
    write set_nodes "$next/status" && cat "$next/says" && mv "$next"/files/* "$LAB"
    rm -r "$next"
    exit
done
"""
# The stand-in for ssh, where a node that is off is not reached, a mute one never answers, and what runs on a node has its files in the folder of the test.
SSH = """#!/bin/sh
for host in $(cat "$LAB/off"); do
    case " $* " in *" $host "*) echo "ssh: connect to host $host port 22: No route to host" >&2; exit 255 ;; esac
done
for host in $(cat "$LAB/mute"); do
    case " $* " in *" $host "*) exec sleep 1000 ;; esac
done
for word; do
    shift
    case $word in
    *d=/run* | */proc/drbd*) word=$(printf '%s' "$word" | sed "s|d=/run;|d=$LAB/run;|; s|/proc/drbd|$LAB/drbd|g; s|uname -n|echo \\$STAND_IN_HOST|") ;;
    esac
    set -- "$@" "$word"
done
exec "$STAND_IN" "$@"
"""
TOOLS = ("runuser", "crm_mon", "cibadmin", "crm_simulate", "crm_resource", "crm_attribute", "stonith_admin", "corosync-cmapctl", "drbdadm", "drbdsetup",
         "su", "mysql", "ping", "set-nodes")
RUN = "01234567-89ab-cdef-0123-456789abcdef"
PROMOTABLE = '<meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/><nvpair id="m2" name="notify" value="true"/></meta_attributes>'


def pairs(place, values):
    return "".join(f'<nvpair id="{place}-{number}" name={quoteattr(name)} value={quoteattr(str(value))}/>'
                   for number, (name, value) in enumerate(values.items()))


def operation(resource, number, name, why=None):
    """One that ended an hour ago, as the CIB has it; `why` it failed, or None."""
    failed = why is not None
    kind = "last_failure" if failed else "last"
    return (f'<lrm_rsc_op id="{resource}_{kind}_0" operation_key="{resource}_{name}_0" operation="{name}" call-id="{number}"'
            f' transition-key="1:{number}:0:{RUN}" transition-magic="0:{int(failed)};1:{number}:0:{RUN}" rc-code="{int(failed)}" op-status="0" interval="0"'
            f' last-rc-change="{int(time.time()) - 3600}" exec-time="900" op-digest="{{digest}}" exit-reason={quoteattr(why or "")}/>')


def node(name, *operations, state="online", resources=("db",), **attributes):
    """A node's part of the status. Each operation of the resources is the name of one that was done, or (name, why it failed)."""
    there = state == "online"
    history = ""
    for resource in resources if operations else ():
        done = "".join(operation(resource, number + 1, *([one] if isinstance(one, str) else one)) for number, one in enumerate(operations))
        history += f'<lrm_resource id="{resource}" class="ocf" {{agent}}>{done}</lrm_resource>'
    attributes |= {f"fail-count-db#{one[0]}_0": "INFINITY" for one in operations if not isinstance(one, str)}
    return (f'<node_state id="{name[1:]}" uname="{name}" in_ccm="{str(there).lower()}" crmd="{state if there else "offline"}"'
            f' join="{"member" if there else "down"}" expected="{"down" if state == "off" else "member"}"><lrm id="{name[1:]}"><lrm_resources>{history}'
            f'</lrm_resources></lrm><transient_attributes id="{name[1:]}"><instance_attributes id="status-{name}">'
            f'{pairs(f"status-{name}", {key.replace("__", "-"): value for key, value in attributes.items()})}'
            '</instance_attributes></transient_attributes></node_state>')


@unittest.skipUnless(have_scheduler(), "crm_simulate is not installed (package pacemaker-cli-utils)")
class Recovery(Do):
    def setUp(self):
        super().setUp()
        for tool in TOOLS:
            self.put(f"bin/{tool}", TOOL, 0o755)
        self.use_ssh()
        self.put("bin/ssh", SSH, 0o755)
        self.environment["STAND_IN"] = os.path.join(SOURCE, "tests", "support", "bin", "ssh")
        for name in ("acts", "fencing", "off", "mute", "run/empty"):
            self.put(name)
        self.states = 0
        self.sources = SOURCES

    def command(self, *words):
        return [HOLTER, "job", *words, *self.sources]

    def cluster(self, agent, *nodes, clone=True, promotable=True, quorate=True, stonith="false", names=("db",), constraints="", **parameters):
        """The cluster at first: the resource "db" of an agent such as "heartbeat:pgsql", or others alike, and what node() gives."""
        provider, kind = agent.split(":")
        self.agent = f'provider="{provider}" type="{kind}"'
        # By this the scheduler sees that the parameters have not changed since.
        told = "".join(f" {name}={quoteattr(str(value))}" for name, value in sorted(parameters.items()))
        self.digest = hashlib.md5(f" <parameters{told}/>\n".encode(), usedforsecurity=False).hexdigest()
        resources = ""
        for name in names:
            one = (f'<primitive id="{name}" class="ocf" {self.agent}><instance_attributes id="{name}-p">{pairs(f"{name}-p", parameters)}'
                   '</instance_attributes></primitive>')
            meta = PROMOTABLE.replace('id="', f'id="{name}-') if promotable else ""
            resources += f'<clone id="{name}-clone">{meta}{one}</clone>' if clone else one
        properties = {"stonith-enabled": stonith, "dc-version": "2.1.5"}
        members = "".join(f'<node id="{name[1:]}" uname="{name}"/>' for name in NODES[:len(nodes)])
        self.put("cib.xml", f'<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" dc-uuid="2"'
                            f' have-quorum="{int(quorate)}"><configuration><crm_config><cluster_property_set id="o">{pairs("o", properties)}'
                            f'</cluster_property_set></crm_config><nodes>{members}</nodes><resources>{resources}</resources>'
                            f'<constraints>{constraints}</constraints></configuration><status>{self.status(nodes)}</status></cib>')

    def status(self, nodes):
        return "".join(nodes).replace("{agent}", self.agent).replace("{digest}", self.digest)

    def then(self, after, *nodes, says="", **files):
        """What the cluster is like after a command that has these words; `says`: what the command prints."""
        place = f"next/{self.states:02}"
        self.states += 1
        for name, text in (("after", after), ("status", self.status(nodes)), ("says", says), *(
                (f"files/{name}", text) for name, text in {"same": "", **files}.items())):
            self.put(f"{place}/{name}", text)

    def change(self, *nodes):
        """Something happens that nobody does by holter."""
        self.put("changed", self.status(nodes))
        subprocess.run(["set-nodes", f"{self.lab}/changed"], check=True, timeout=DEADLINE, env=self.environment)

    def recover(self, *typed, words=(), status=0):
        """Leads through it on a terminal; `typed`: (what is waited for, what is typed then). Returns what was shown, and what was done
        on which node."""
        code, shown = self.talk(["recover", *words], *((wanted, text, None) for wanted, text in typed))
        shown = " ".join(shown.split())
        self.assertEqual(code, status, shown)
        # The journal has the name of the cluster, however often that was read anew.
        self.assertLessEqual(len(glob.glob(f"{self.lab}/state/holter/journal-*.lock")), 1)
        return shown, self.get("acts").splitlines()
