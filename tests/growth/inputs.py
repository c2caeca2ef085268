# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""The files of an invented cluster of any size, in which the share of each kind of trouble stays the same."""

import os
import struct
import time
import zlib

BEGUN = 1797955200
NODES = ("node1", "node2", "node3")
AGENTS = ("Dummy", "pgsql", "IPaddr2", "Filesystem", "Dummy")
SERVERS = 4  # of each backend


def node_of(i, turn):
    """Every other resource moves with each turn."""
    return NODES[(i + i % 2 * turn) % len(NODES)]


def primitive(i, turn):
    agent = AGENTS[i % len(AGENTS)]
    name, value = ("ip", f"10.1.{i // 250}.{i % 250 + 1}") if agent == "IPaddr2" else ("state", i % 2 * turn)
    return (f'<primitive id="r{i}" class="ocf" provider="heartbeat" type="{agent}"><instance_attributes id="r{i}-a">'
            f'<nvpair id="r{i}-s" name="{name}" value="{value}"/></instance_attributes></primitive>')


def resources(count, turn):
    """Of each ten, the last three are a group."""
    return "".join(f'<group id="g{i}">' * (i % 10 == 7) + primitive(i, turn) + "</group>" * (i % 10 == 9) for i in range(count))


def constraints(i, turn):
    text = f'<rsc_location id="l{i}" rsc="r{i}" node="{node_of(i, 0)}" score="{100 + i % 2 * turn}"/>'
    if i % 10 in (1, 2, 3):
        text += (f'<rsc_order id="o{i}" first="r{i - 1}" then="r{i}"/>'
                 f'<rsc_colocation id="c{i}" rsc="r{i}" with-rsc="r{i - 1}" score="{1 + turn}"/>')
    return text


def history(i, turn):
    """One in seven has failed to start, and one in eleven is stopped."""
    task = "stop" if i % 11 == 0 else "start"
    rc = int(i % 7 == 0 and task == "start")
    key = f"4:{1 + turn}:0:0a1b2c3d-0000-4000-8000-000000000000"
    return (f'<lrm_resource id="r{i}" type="{AGENTS[i % len(AGENTS)]}" class="ocf" provider="heartbeat">'
            f'<lrm_rsc_op id="r{i}_last_{"failure_" * rc}0" operation_key="r{i}_{task}_0" operation="{task}" transition-key="{key}" '
            f'transition-magic="0:{rc};{key}" call-id="{i + 1}" rc-code="{rc}" op-status="0" interval="0" exec-time="9" '
            f'last-rc-change="{BEGUN + i % 2 * turn * 300}"/></lrm_resource>')


def scheduler_input(count, turn):
    """`count` is a multiple of ten."""
    nodes = "".join(f'<node id="{id}" uname="{node}"/>' for id, node in enumerate(NODES, 1))
    states = "".join(f'<node_state id="{id}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{id}">'
                     f'<lrm_resources>{"".join(history(i, turn) for i in range(count) if node_of(i, turn) == node)}</lrm_resources>'
                     "</lrm></node_state>" for id, node in enumerate(NODES, 1))
    return (f'<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" admin_epoch="0" epoch="{10 + turn}" num_updates="0" '
            f'execution-date="{BEGUN + turn * 600}" dc-uuid="1" have-quorum="1"><configuration><crm_config/><nodes>{nodes}</nodes>'
            f'<resources>{resources(count, turn)}</resources><constraints>{"".join(constraints(i, turn) for i in range(count))}</constraints>'
            f"</configuration><status>{states}</status></cib>")


def schedulable(count):
    """A CIB on which the scheduler of Pacemaker 2.1.5 and later moves resources: without a fence device, it would manage none."""
    properties = (f'<crm_config><cluster_property_set id="p"><nvpair id="p-name" name="cluster-name" value="c{count}"/>'
                  '<nvpair id="p-fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>')
    return scheduler_input(count, 0).replace("<crm_config/>", properties).replace('"3.16.2"', '"3.16.1"')


def journal(count, haproxy):
    """node2 was restored, with one server of each backend. `haproxy` is the address of the instance lb. See src/actions/journal.c."""
    backends = [f"b{backend}" for backend in range(count // SERVERS)]
    lines = [("entry", f"{BEGUN}000", "done", "1", "1", "restore node2", "restore node2", "", "1000"),
             *(("socket", f"disable {backend}/s1", "lb", f"set server {backend}/s1 state maint") for backend in backends),
             ("tool", "put node2 in standby", "crm_attribute", "--node=node2", "--name=standby", "--update=on", "--lifetime=forever"),
             ("on", "", "Pacemaker", os.uname().nodename), ("on", "lb", haproxy, os.uname().nodename),
             ("command", "restore", "", "0", "node2"), ("by", "root", "node2"),
             *(("left", "server", "s1", backend, "lb", "0", "up", "0") for backend in backends)]
    return "holter-journal 1\n" + "".join("\t".join(line) + "\n" for line in lines)


def statistics(count):
    """HAProxy with this many servers. Some backends have lost one server, and some all."""
    rows = ["# pxname,svname,scur,stot,status,weight,act,bck,lastchg,type,check_status,addr,mode,"]
    for backend in range(count // SERVERS):
        up = (SERVERS, SERVERS - 1, SERVERS, 0, SERVERS)[backend % 5]
        rows.append(f"b{backend},FRONTEND,1,90,OPEN,,,,,0,,,http,")
        for server in range(SERVERS):
            status, check = ("UP", "L7OK") if server < up else ("DOWN", "L4CON")
            rows.append(f"b{backend},s{server},1,30,{status},1,1,0,600,2,{check},10.2.{backend // 50}.{backend % 50 * SERVERS + server}:80,http,")
        rows.append(f"b{backend},BACKEND,1,90,{'UP' if up else 'DOWN'},{up},{up},0,600,1,,,http,")
    return "\n".join(rows) + "\n\n"


def outage_statistics(backends, servers, down):
    """HAProxy, where the first `down` servers of each backend have just gone down. Each server has a host of its own."""
    rows = ["# pxname,svname,scur,stot,status,weight,act,bck,lastchg,pid,iid,sid,type,check_status,addr,mode,"]
    for backend in range(backends):
        for server in range(servers):
            status, check, age = ("DOWN", "L4CON", 1) if server < down else ("UP", "L4OK", 9000)
            host = backend * servers + server
            rows.append(f"app{backend:05},s{server},0,100,{status},1,1,0,{age},1,{backend + 2},{server + 1},2,{check},"
                        f"10.1.{host // 250}.{host % 250 + 1}:80,http,")
        up = servers - down
        rows.append(f"app{backend:05},BACKEND,0,300,{'UP' if up else 'DOWN'},{up},{up},0,{9000 if up else 1},1,{backend + 2},0,1,,,http,")
    return "\n".join(rows) + "\n\n"


def outage_status(count, state, node_count):
    """What crm_mon prints if all resources are "started", have "failed", or are "stopped" for no known reason."""
    now = time.asctime(time.gmtime())
    nodes = "".join(f'<node name="node{id}" id="{id}" type="member" online="true" expected_up="true"/>' for id in range(1, node_count + 1))
    resources, failures = [], []
    for i in range(count):
        node = f"node{1 + i % node_count}"
        place = 'role="Stopped" active="false">' if state == "stopped" else f'role="Started" active="true" nodes_running_on="1"><node name="{node}"/>'
        resources.append(f'<resource id="vm{i:05}" resource_agent="ocf:heartbeat:VirtualDomain" managed="true" '
                         f'failed="{str(state == "failed").lower()}" {place}</resource>')
        if state == "failed":
            failures.append(f'<failure op_key="vm{i:05}_monitor_10000" node="{node}" exitstatus="error" exitreason="cannot read the disk" exitcode="1" '
                            f'call="{i + 1}" status="complete" last-rc-change="{now}" queued="0" exec="20" interval="10000" task="monitor"/>')
    return ('<pacemaker-result api-version="2.25" request="crm_mon"><summary><current_dc present="true" name="node1" id="1" with_quorum="true"/>'
            f'<last_update time="{now}"/><cluster_options stonith-enabled="true"/></summary><nodes>{nodes}</nodes>'
            f'<resources>{"".join(resources)}</resources><failures>{"".join(failures)}</failures><status code="0" message="OK"/></pacemaker-result>')


def lost_node_log(count):
    """node1 runs all resources, and is lost and fenced. They restart on node2, a thousand in a second, and some fail there."""
    def operation(ms, i, node, task="start", result="ok"):
        return ms + i, f"controld[8]: notice: Result of {task} operation for r{i} on {node}: {result}"

    lines = [operation(0, i, "node1") for i in range(count)]
    lines += [(200000, "controld[8]: notice: Node node1 state is now lost"),
              (201000, "controld[8]: notice: Peer node1 was terminated (reboot) by node2 on behalf of pacemaker-controld.8@node2: OK")]
    for i in range(count):
        lines += [(201500, f"schedulerd[7]: notice: Actions: Move       r{i}        ( node1 -> node2 )"),
                  (202000 + i, f"controld[8]: notice: Initiating start operation r{i}_start_0 locally on node2"),
                  operation(202500, i, "node2", result="error" if i % 7 == 0 else "ok")]
    return "".join(f"{time.strftime('%Y-%m-%dT%H:%M:%S', time.gmtime(BEGUN + ms // 1000))}.{ms % 1000:03}000+0000 node2 pacemaker-{text}\n"
                   for ms, text in sorted(lines))


def status(count, turn):
    """What crm_mon prints without the operation history."""
    nodes = "".join(f'<node name="{node}" id="{id}" type="member" online="true" unclean="false"/>' for id, node in enumerate(NODES, 1))
    running = "".join(f'<resource id="r{i}" resource_agent="ocf:heartbeat:Dummy" role="Started" active="true" managed="true" failed="false" '
                      f'nodes_running_on="1"><node name="{node_of(i, turn)}"/></resource>' for i in range(count))
    return ('<pacemaker-result api-version="2.25" request="crm_mon"><summary><current_dc present="true" name="node1" id="1" with_quorum="true"/>'
            f'</summary><nodes>{nodes}</nodes><resources>{running}</resources><status code="0" message="OK"/></pacemaker-result>')


def recording(count):
    """Resources move, and then servers go down. See doc/formats/holter-recording-1.md."""
    records = ((1, 0, 0, "host node1\n"), (2, 0, 1, "status pacemaker"), (2, 0, 2, "haproxy haproxy:lb"),
               (3, 1, 1, status(count, 0)), (3, 1, 2, statistics(count).replace("DOWN", "UP")),
               (3, 10, 1, status(count, 1)), (3, 20, 2, statistics(count)), (4, 30, 0, ""))
    data = b"holter-recording 1\n"
    for number, (kind, second, source, text) in enumerate(records, 1):
        ms, payload = (BEGUN + second) * 1000, text.encode()
        head = struct.pack("<BBHIIIIIqq", kind, 0, source, number, 0, len(payload), len(payload), zlib.crc32(payload), ms, ms)
        data += b"hRec" + struct.pack("<I", zlib.crc32(head)) + head + payload
    return data


def write(directory, count):
    """Writes inputs/pe-input-1 and -2, cib.xml, status-1.xml and -2, haproxy-up.csv, haproxy.csv, logs/node2/journal.log, holter.conf and a recording."""
    files = {"inputs/pe-input-1": scheduler_input(count, 0), "inputs/pe-input-2": scheduler_input(count, 1),
             "status-1.xml": status(count, 0), "status-2.xml": status(count, 1), "haproxy-up.csv": statistics(count).replace("DOWN", "UP"),
             "haproxy.csv": statistics(count), "cib.xml": schedulable(count), "logs/node2/journal.log": lost_node_log(count),
             "holter.conf": "".join(f'cluster c{i} {{ host = "h{i}" }}\n' for i in range(count))}
    for name, text in files.items():
        os.makedirs(os.path.dirname(f"{directory}/{name}"), exist_ok=True)
        with open(f"{directory}/{name}", "w", encoding="ascii") as file:
            file.write(text)
    os.makedirs(f"{directory}/recording", exist_ok=True)
    with open(f"{directory}/recording/" + time.strftime("00000001-%Y%m%dT%H%M%SZ.rec", time.gmtime(BEGUN)), "wb") as file:
        file.write(recording(count))
