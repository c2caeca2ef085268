# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Builds the CIB of a scene.

from nodes import NODES

# All nodes see this host's load, for which Pacemaker would run one action at a time.
UNTHROTTLED = {"load-threshold": "10000%", "node-action-limit": 16}


def attributes(tag, owner, values):
    pairs = "".join(f'<nvpair id="{owner}-{tag}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<{tag} id="{owner}-{tag}">{pairs}</{tag}>' if values else ""


def primitive(name, agent, parameters=None, monitor=2, timeout=20, promotable=False, start_delay=0):
    """`monitor` is the interval in seconds; the promoted role is monitored a second sooner."""
    standard, *provider, kind = agent.split(":")
    operations = [f'id="{name}-monitor" name="monitor" interval="{monitor}s"']
    operations += [f'id="{name}-{action}" name="{action}" interval="0"' for action in ("start", "stop", *(("promote", "demote") if promotable else ()))]
    if start_delay:
        operations[1] += f' start-delay="{start_delay * 1000:.0f}ms"'
    if promotable:
        operations.append(f'id="{name}-monitor-promoted" name="monitor" interval="{monitor - 1}s" role="Promoted"')
    return (f'<primitive id="{name}" class="{standard}" type="{kind}"' + "".join(f' provider="{each}"' for each in provider) + ">"
            + attributes("instance_attributes", name, parameters or {})
            + "<operations>" + "".join(f'<op {each} timeout="{timeout}s"/>' for each in operations) + "</operations></primitive>")


def vip(name, address):
    return primitive(name, "ocf:heartbeat:IPaddr2", {"ip": address, "cidr_netmask": 24, "nic": "eth0", "arp_count": 2}, monitor=6)


def clone(name, resource, meta=None):
    return f'<clone id="{name}">{attributes("meta_attributes", name, meta or {})}{resource}</clone>'


def group(name, *resources):
    return f'<group id="{name}">{"".join(resources)}</group>'


def beside_haproxy(name):
    return (f'<rsc_colocation id="{name}-with-haproxy" rsc="{name}" with-rsc="haproxy-clone" score="INFINITY"/>'
            f'<rsc_order id="haproxy-then-{name}" first="haproxy-clone" then="{name}" kind="Optional"/>')


def document(resources, constraints, homes, names=None, properties=None, stickiness=100, standby=()):
    """`homes` has the node that a resource starts on. Stickiness is higher, so it does not fail back. `names` is as in a Scene."""
    names = names or dict(zip(NODES, NODES))
    properties = {"cluster-name": "lab", "stonith-enabled": "true", "dc-deadtime": "2s", **(properties or {})}
    modes = {node: attributes("instance_attributes", node, {"standby": "on"}) for node in standby}
    nodes = "".join(f'<node id="{node[-1]}" uname="{names[node]}">{modes.get(node, "")}</node>' for node in NODES)
    targets = {"pcmk_host_list": " ".join(names.values()), "pcmk_host_check": "static-list"}
    if renamed := [f"{name}:{node}" for node, name in names.items() if name != node]:
        targets["pcmk_host_map"] = ";".join(renamed)
    fencing = primitive("fencing", "stonith:fence_lab", targets, monitor=60) if properties["stonith-enabled"] == "true" else ""
    preferences = "".join(f'<rsc_location id="{name}-home" rsc="{name}" node="{names[node]}" score="50"/>' for name, node in homes.items())
    return ('<cib admin_epoch="1" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration>'
            f'<crm_config>{attributes("cluster_property_set", "options", properties)}</crm_config><nodes>{nodes}</nodes>'
            f'<resources>{fencing}{"".join(resources)}</resources><constraints>{"".join(constraints)}{preferences}</constraints>'
            f'<rsc_defaults>{attributes("meta_attributes", "defaults", {"resource-stickiness": stickiness})}</rsc_defaults>'
            '</configuration><status/></cib>\n')
