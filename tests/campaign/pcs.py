# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Configures a cluster with pcs, so that it has the IDs, operations and defaults that a guide's reader gets.

import hashlib
import os
import subprocess
import tempfile

from inject import run, until
from nodes import CACHE, ENVIRONMENT, LabError, execute

# For a quick first start. All nodes see this host's load, for which Pacemaker would run one action at a time.
LAB_PROPERTIES = "property set dc-deadtime=5s load-threshold=10000% node-action-limit=16 --force"
# crmadmin can spin forever, and a timeout of Lab.attempt does not reach into the node.
CRMADMIN = "timeout --signal=KILL 10 crmadmin"
IS_IDLE = f"{CRMADMIN} --status=$({CRMADMIN} --quiet --dc_lookup 2>&1) | grep -q S_IDLE"


def cached(name, packages, script):
    """The directory that the script fills. It runs once for these versions of the packages."""
    versions = subprocess.check_output(["dpkg-query", "--show", *packages.split()], text=True)
    directory = f"{CACHE}/{name}-{hashlib.sha256((versions + script).encode()).hexdigest()[:12]}"
    if not os.path.exists(directory):
        os.makedirs(CACHE, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=CACHE) as new:
            os.chmod(new, 0o755)
            done = execute(["sh", "-ec", script], 600, cwd=new, env={**os.environ, **ENVIRONMENT})
            if done.returncode != 0:
                raise LabError(f"cannot prepare {name}: {(done.stdout + done.stderr)[-500:]}")
            if not os.path.exists(directory):  # another lab may have been faster
                os.rename(new, directory)
    return directory


def cib(members, commands):
    """The CIB after these pcs commands."""
    nodes = "".join(f'<node id="{number}" uname="{name}"/>' for number, name in enumerate(members, 1))
    empty = ('<cib admin_epoch="1" epoch="1" num_updates="0" validate-with="pacemaker-3.9">'
             f"<configuration><crm_config/><nodes>{nodes}</nodes><resources/><constraints/></configuration><status/></cib>")
    script = f"echo '{empty}' >cib.xml\n" + "".join(f"pcs -f cib.xml {command}\n" for command in (LAB_PROPERTIES, *commands))
    with open(f"{cached('cib', 'pcs pacemaker resource-agents', script)}/cib.xml") as file:
        return file.read()


def section(name, *lines):
    return "\n".join((f"{name} {{", *(f"    {line}" for text in lines for line in text.splitlines()), "}\n"))


def corosync_conf(cluster, addresses, *totem):
    """What `pcs cluster setup` writes, without encryption. `addresses` has each member's name and address."""
    members = (section("node", f"ring0_addr: {address}", f"name: {name}", f"nodeid: {number}") for number, (name, address) in enumerate(addresses.items(), 1))
    return (section("totem", "version: 2", f"cluster_name: {cluster}", "transport: knet", *totem) + section("nodelist", *members)
            + section("quorum", "provider: corosync_votequorum", "two_node: 1" if len(addresses) == 2 else "")
            + section("logging", "to_logfile: yes", "logfile: /var/log/corosync/corosync.log", "to_syslog: yes", "timestamp: on"))


def has_failed(prefix, operation="", times=1):
    """A script that succeeds once Pacemaker lists so many failed actions of the resources that begin with this."""
    return f"[ $(crm_mon --output-as=xml | grep -c '<failure op_key=\"{prefix}[^\"]*_{operation}') -ge {times} ]"


def has_settled(node):
    """A script that succeeds once this node has joined and the DC is idle. The DC is also idle before the node has joined."""
    return f"""cibadmin --query --xpath "//node_state[@uname='{node}'][@join='member']" --no-children && {IS_IDLE}"""


def unstandby(place, name):
    """The steps after a reboot. A change made before the node has joined is lost when it gets the DC's CIB."""
    settled = until(place, has_settled(name), 240)
    return [settled, run(place, f"pcs node unstandby {name}"), settled]
