# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
"""A sound cluster, and for each check of `holter review` the mistake that it is for: texts of the sound CIB or of corosync.conf, and
what stands there instead. The finding is to be about `subject`, and no other check is to find anything."""
from collections import namedtuple

# The beginning of a stand-in for haproxy that accepts holter's known good file.
FAKE_HAPROXY = '#!/bin/sh\n[ "$1" = -c ] && read -r first <"$3" && [ "$first" = "frontend holter" ] && exit\n'

Mistake = namedtuple("Mistake", "code subject texts")

CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" num_updates="3" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="o-fencing" name="stonith-enabled" value="true"/>
        <nvpair id="o-timeout" name="stonith-timeout" value="60s"/>
        <nvpair id="o-recheck" name="cluster-recheck-interval" value="5min"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha"/>
      <node id="2" uname="beta"/>
    </nodes>
    <resources>
      <primitive id="fence-alpha" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-alpha-p">
          <nvpair id="fence-alpha-p1" name="pcmk_host_list" value="alpha"/>
          <nvpair id="fence-alpha-p2" name="ip" value="192.0.2.101"/>
          <nvpair id="fence-alpha-p3" name="pcmk_delay_base" value="10s"/>
        </instance_attributes>
        <operations><op id="fence-alpha-monitor" name="monitor" interval="60s"/></operations>
      </primitive>
      <primitive id="fence-beta" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-beta-p">
          <nvpair id="fence-beta-p1" name="pcmk_host_list" value="beta"/>
          <nvpair id="fence-beta-p2" name="ip" value="192.0.2.102"/>
        </instance_attributes>
        <operations><op id="fence-beta-monitor" name="monitor" interval="60s"/></operations>
      </primitive>
      <clone id="disk-clone">
        <meta_attributes id="disk-clone-m">
          <nvpair id="disk-clone-m1" name="promotable" value="true"/>
          <nvpair id="disk-clone-m2" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="disk" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="disk-p"><nvpair id="disk-p1" name="drbd_resource" value="shop"/></instance_attributes>
          <operations>
            <op id="disk-monitor" name="monitor" interval="20s" timeout="20s"/>
            <op id="disk-monitor-promoted" name="monitor" interval="10s" timeout="20s" role="Promoted"/>
          </operations>
        </primitive>
      </clone>
      <group id="shop">
        <primitive id="shop-files" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="shop-files-p">
            <nvpair id="shop-files-p1" name="device" value="/dev/drbd0"/>
            <nvpair id="shop-files-p2" name="directory" value="/srv/shop"/>
            <nvpair id="shop-files-p3" name="fstype" value="xfs"/>
          </instance_attributes>
          <operations>
            <op id="shop-files-monitor" name="monitor" interval="20s" timeout="40s"/>
            <op id="shop-files-stop" name="stop" interval="0s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="shop-database" class="ocf" provider="heartbeat" type="mysql">
          <meta_attributes id="shop-database-m">
            <nvpair id="shop-database-m1" name="migration-threshold" value="3"/>
            <nvpair id="shop-database-m2" name="failure-timeout" value="10min"/>
          </meta_attributes>
          <operations><op id="shop-database-monitor" name="monitor" interval="20s" timeout="30s"/></operations>
        </primitive>
        <primitive id="shop-address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="shop-address-p"><nvpair id="shop-address-p1" name="ip" value="192.0.2.50"/></instance_attributes>
          <operations><op id="shop-address-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
        </primitive>
      </group>
      <primitive id="office-address" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="office-address-p"><nvpair id="office-address-p1" name="ip" value="192.0.2.51"/></instance_attributes>
        <operations><op id="office-address-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
      </primitive>
      <clone id="cache-clone">
        <meta_attributes id="cache-clone-m"><nvpair id="cache-clone-m1" name="interleave" value="true"/></meta_attributes>
        <primitive id="cache" class="systemd" type="memcached">
          <operations><op id="cache-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
        </primitive>
      </clone>
      <clone id="web-clone">
        <meta_attributes id="web-clone-m"><nvpair id="web-clone-m1" name="interleave" value="true"/></meta_attributes>
        <primitive id="web" class="systemd" type="nginx">
          <operations><op id="web-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
        </primitive>
      </clone>
      <clone id="network-clone">
        <primitive id="network" class="ocf" provider="pacemaker" type="ping">
          <instance_attributes id="network-p"><nvpair id="network-p1" name="host_list" value="192.0.2.1"/></instance_attributes>
          <operations><op id="network-monitor" name="monitor" interval="10s" timeout="60s"/></operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="shop-with-disk" rsc="shop" with-rsc="disk-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="disk-then-shop" first="disk-clone" first-action="promote" then="shop" then-action="start"/>
      <rsc_order id="cache-then-web" first="cache-clone" then="web-clone"/>
      <rsc_location id="office-prefers-beta" rsc="office-address" node="beta" score="100"/>
      <rsc_location id="shop-connected" rsc="shop">
        <rule id="shop-connected-rule" score="-INFINITY" boolean-op="or">
          <expression id="shop-connected-low" attribute="pingd" operation="lt" value="1"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="shop-files" class="ocf" provider="heartbeat" type="Filesystem">
          <lrm_rsc_op id="shop-files_last_0" operation_key="shop-files_start_0" operation="start" call-id="10" rc-code="0" op-status="0"
            interval="0" last-rc-change="1797909896" exec-time="3000" transition-key="3:1:0:a" transition-magic="0:0;3:1:0:a"/>
        </lrm_resource>
        <lrm_resource id="shop-address" class="ocf" provider="heartbeat" type="IPaddr2">
          <lrm_rsc_op id="shop-address_last_0" operation_key="shop-address_start_0" operation="start" call-id="11" rc-code="0" op-status="0"
            interval="0" last-rc-change="1797909896" exec-time="40" transition-key="4:1:0:a" transition-magic="0:0;4:1:0:a"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="beta" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2"><lrm_resources>
        <lrm_resource id="office-address" class="ocf" provider="heartbeat" type="IPaddr2">
          <lrm_rsc_op id="office-address_last_0" operation_key="office-address_start_0" operation="start" call-id="9" rc-code="0" op-status="0"
            interval="0" last-rc-change="1797909896" exec-time="40" transition-key="5:1:0:a" transition-magic="0:0;5:1:0:a"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"""

CONF = """totem {
    version: 2
    cluster_name: shop
    transport: knet
    token: 3000
}
nodelist {
    node {
        ring0_addr: 192.0.2.11
        ring1_addr: 198.51.100.11
        name: alpha
        nodeid: 1
    }
    node {
        ring0_addr: 192.0.2.12
        ring1_addr: 198.51.100.12
        name: beta
        nodeid: 2
    }
}
quorum {
    provider: corosync_votequorum
    two_node: 1
}
logging {
    to_syslog: yes
}
"""

OPTIONS = '<nvpair id="o-recheck" name="cluster-recheck-interval" value="5min"/>'


def option(name, value):
    """One more cluster option."""
    return f'{OPTIONS}<nvpair id="o-new" name="{name}" value="{value}"/>'


def resource(agent):
    """One more resource, of "CLASS:PROVIDER:TYPE", with a monitor."""
    kind, provider, name = agent.split(":")
    words = f'class="{kind}" type="{name}"' + (f' provider="{provider}"' if provider else "")
    return f'<resources><primitive id="new" {words}><operations><op id="new-monitor" name="monitor" interval="10s"/></operations></primitive>'


SAP = "<resources>" + "".join(
    f'''<primitive id="{name}" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="{name}-p"><nvpair id="{name}-p1" name="InstanceName" value="{instance}"/></instance_attributes>
      <operations><op id="{name}-monitor" name="monitor" interval="10s"/></operations>
    </primitive>''' for name, instance in (("ascs", "PRD_ASCS00_sapascs"), ("ers", "PRD_ERS10_sapers")))

SAP_STARTED = "".join(
    f'''<lrm_resource id="{name}" class="ocf" provider="heartbeat" type="SAPInstance">
      <lrm_rsc_op id="{name}_last_0" operation_key="{name}_start_0" operation="start" call-id="20" rc-code="0" op-status="0"
        interval="0" transition-key="9:1:0:a" transition-magic="0:0;9:1:0:a"/></lrm_resource>''' for name in ("ascs", "ers"))

GALERA = """<resources><clone id="data">
  <meta_attributes id="data-m"><nvpair id="data-m1" name="promotable" value="true"/></meta_attributes>
  <primitive id="galera" class="ocf" provider="heartbeat" type="galera">
    <instance_attributes id="galera-p"><nvpair id="galera-p1" name="wsrep_cluster_address" value="gcomm://alpha,beta"/></instance_attributes>
    <operations><op id="galera-m1" name="monitor" interval="10s"/><op id="galera-m2" name="monitor" interval="9s" role="Promoted"/></operations>
  </primitive>
</clone>"""

POSTGRESQL = """<resources><clone id="data">
  <meta_attributes id="data-m"><nvpair id="data-m1" name="promotable" value="true"/><nvpair id="data-m2" name="notify" value="true"/></meta_attributes>
  <primitive id="postgresql" class="ocf" provider="heartbeat" type="pgsql">
    <instance_attributes id="data-p"><nvpair id="data-p1" name="rep_mode" value="sync"/><nvpair id="data-p2" name="node_list" value="alpha beta"/>
      <nvpair id="data-p3" name="master_ip" value="192.0.2.53"/></instance_attributes>
    <operations><op id="data-o1" name="monitor" interval="10s"/><op id="data-o2" name="monitor" interval="9s" role="Promoted"/></operations>
  </primitive>
</clone>
<primitive id="data-address" class="ocf" provider="heartbeat" type="IPaddr2">
  <instance_attributes id="data-address-p"><nvpair id="data-address-p1" name="ip" value="192.0.2.53"/></instance_attributes>
  <operations><op id="data-address-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
</primitive>"""
DEMOTED_FIRST = '<rsc_order id="data-then-stop" first="data" first-action="demote" then="data-address" then-action="stop" symmetrical="false"/>'
FOLLOWED = f"""<constraints>
  <rsc_colocation id="address-with-data" rsc="data-address" with-rsc="data" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_order id="data-then-address" first="data" first-action="promote" then="data-address" then-action="start" symmetrical="false"/>{DEMOTED_FIRST}"""


def export(name, folder, clients):
    """An NFS export of the number 1."""
    return f'''<primitive id="{name}" class="ocf" provider="heartbeat" type="exportfs">
      <instance_attributes id="{name}-p"><nvpair id="{name}-p1" name="directory" value="{folder}"/><nvpair id="{name}-p2" name="fsid" value="1"/>
        <nvpair id="{name}-p3" name="clientspec" value="{clients}"/></instance_attributes>
      <operations><op id="{name}-monitor" name="monitor" interval="10s"/></operations>
    </primitive>'''


def probe(name):
    """What a load balancer of Azure asks where an address is."""
    return f'''<primitive id="{name}" class="ocf" provider="heartbeat" type="azure-lb">
      <instance_attributes id="{name}-p"><nvpair id="{name}-p1" name="port" value="62500"/></instance_attributes>
      <operations><op id="{name}-monitor" name="monitor" interval="10s"/></operations>
    </primitive>'''


AVAILABILITY_GROUP = """<resources><clone id="data"><meta_attributes id="data-m"><nvpair id="data-m1" name="promotable" value="true"/></meta_attributes>
  <primitive id="sql" class="ocf" provider="mssql" type="ag">
    <operations><op id="sql-m1" name="monitor" interval="10s"/><op id="sql-m2" name="monitor" interval="9s" role="Promoted"/></operations>
  </primitive>
</clone>"""

REDIS = AVAILABILITY_GROUP.replace('provider="mssql" type="ag"', 'provider="heartbeat" type="redis"')
PLAIN_MYSQL = AVAILABILITY_GROUP.replace('provider="mssql" type="ag"', 'provider="heartbeat" type="mysql"').replace(
    "</meta_attributes>", '<nvpair id="data-m2" name="notify" value="true"/></meta_attributes>')
MYSQL = PLAIN_MYSQL.replace('type="mysql">', '''type="mysql">
    <instance_attributes id="sql-p"><nvpair id="sql-p1" name="test_passwd" value="x"/></instance_attributes>''').replace(
    'interval="10s"/>', 'interval="10s"><instance_attributes id="sql-l"><nvpair id="sql-l1" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes></op>')

BUNDLE = """<resources><bundle id="store">
  <podman image="localhost/store" replicas="2" promoted-max="1"/>
  <network control-port="3121" ip-range-start="192.0.2.60"/>
  <primitive id="stored" class="ocf" provider="pacemaker" type="Stateful">
    <operations><op id="stored-m1" name="monitor" interval="10s"/><op id="stored-m2" name="monitor" interval="9s" role="Promoted"/></operations>
  </primitive>
</bundle>"""

DEVICE = "quorum {\n    device {\n        model: net\n        votes: 1\n    }\n"

THIRD_NODE = (
    '<node id="2" uname="beta"/>', '<node id="2" uname="beta"/><node id="3" uname="gamma"/>',
    'name="pcmk_host_list" value="alpha"', 'name="pcmk_host_list" value="alpha gamma"',
    "    two_node: 1\n", "",
    "quorum {\n", "nodelist {\n    node {\n        ring0_addr: 192.0.2.13\n        ring1_addr: 198.51.100.13\n"
    "        name: gamma\n        nodeid: 3\n    }\n}\nquorum {\n",
)


def mistake(code, subject, *texts):
    return Mistake(code, subject, texts)


def change(texts):
    """The sound CIB and corosync.conf with each text that is to change, and behind it what stands there then."""
    cib, conf = CIB, CONF
    for old, new in zip(texts[::2], texts[1::2]):
        assert old in cib + conf, old
        cib, conf = cib.replace(old, new, 1), conf.replace(old, new, 1)
    return cib, conf


def tier(name):
    """The members of a group: a service with its own storage."""
    return f'''<primitive id="{name}-files" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="{name}-p">
          <nvpair id="{name}-p1" name="device" value="/dev/{name}/data"/>
          <nvpair id="{name}-p2" name="directory" value="/srv/{name}"/>
          <nvpair id="{name}-p3" name="fstype" value="xfs"/>
        </instance_attributes>
        <operations><op id="{name}-files-monitor" name="monitor" interval="20s" timeout="40s"/></operations>
      </primitive>
      <primitive id="{name}" class="systemd" type="{name}"><operations><op id="{name}-monitor" name="monitor" interval="10s"/></operations></primitive>'''


def order(first, then):
    return "</constraints>", f'<rsc_order id="c" first="{first}" then="{then}"/></constraints>'


def level(target, devices):
    return "</constraints>", f'</constraints><fencing-topology><fencing-level id="l" index="1" {target} devices="{devices}"/></fencing-topology>'


SPARE_DEVICE = """<resources><primitive id="spare" class="stonith" type="fence_ipmilan">
    <meta_attributes id="s-m"><nvpair id="s-m1" name="target-role" value="Stopped"/></meta_attributes>
    <instance_attributes id="s-p"><nvpair id="s-p1" name="pcmk_host_list" value="alpha"/></instance_attributes></primitive>"""
NOT_INTERLEAVED = ('<nvpair id="web-clone-m1" name="interleave" value="true"/>', "")
ORDERS = f"<resources>{tier('orders')}"
ORDERS_GROUP = f'<resources><group id="orders-group">{tier("orders")}</group>'

# What is right, although it looks like a mistake.
SOUND = {
    "a disabled device outside of the levels": ("<resources>", SPARE_DEVICE, *level('target="alpha"', "fence-alpha")),
    "a clone that needs any one instance of another": (*NOT_INTERLEAVED, 'id="cache-clone-m1" name="interleave" value="true"',
                                                       'id="cache-clone-m1" name="clone-min" value="1"'),
    "clones that are ordered only for their start": (*NOT_INTERLEAVED, 'then="web-clone"', 'then="web-clone" symmetrical="false"'),
    "two nodes with a tie-breaker": ("    two_node: 1\n", "    auto_tie_breaker: 1\n"),
    "SBD's watchdog as a fencing level": (
        "</constraints>", '</constraints><fencing-topology><fencing-level id="l" index="1" target="alpha" devices="watchdog"/></fencing-topology>'),
    "a value in capital letters": (OPTIONS, option("no-quorum-policy", "FREEZE")),
    "a service after another one that has its own storage": ("<resources>", ORDERS_GROUP, *order("shop", "orders-group")),
    "two services on one node, each with its own storage": (
        "<resources>", ORDERS_GROUP, "</constraints>", '<rsc_colocation id="c" rsc="orders-group" with-rsc="shop" score="INFINITY"/></constraints>'),
    "failures are forgotten long after the last one": ('name="failure-timeout" value="10min"', 'name="failure-timeout" value="30s"'),
    "one folder for the clients of two networks": (
        "<resources>", "<resources>" + export("here", "/srv/a", "192.0.2.0/24") + export("there", "/srv/a", "198.51.100.0/24")),
    "an address for readers, with any instance": (
        "<resources>", POSTGRESQL, "<constraints>", FOLLOWED + '<rsc_colocation id="r" rsc="office-address" with-rsc="data" score="100"/>'),
    "an address of RabbitMQ, of which each instance serves": (
        "<resources>", POSTGRESQL.replace('provider="heartbeat" type="pgsql"', 'provider="rabbitmq" type="rabbitmq-server-ha"'),
        "</constraints>", '<rsc_colocation id="c" rsc="data-address" with-rsc="data" score="INFINITY"/></constraints>'),
    "a file system for copies, which follows the address of a database": (
        "<resources>", f"<resources>{tier('orders')}", "</constraints>",
        '<rsc_colocation id="a" rsc="orders-files" with-rsc="office-address" score="INFINITY"/>'
        '<rsc_colocation id="b" rsc="office-address" with-rsc="orders" score="INFINITY"/></constraints>'),
    "SAPInstance watches what SAPStartSrv has started": ("<resources>", '<resources><primitive id="new" class="ocf" provider="suse" type="SAPStartSrv"/>'),
}

MISTAKES = [
    mistake("same-value-twice", "office-address", 'value="192.0.2.51"', 'value="192.0.2.50"'),
    mistake("same-value-twice", "web", 'type="memcached"', 'type="nginx"'),
    mistake("same-value-twice", "there", "<resources>", "<resources>" + export("here", "/srv/a", "*") + export("there", "/srv/b", "*")),
    mistake("same-value-twice", "there", "<resources>", "<resources>" + probe("here") + probe("there")),
    mistake("two-node-missing", "quorum.two_node", "    two_node: 1\n", ""),
    mistake("near-time-limit", "shop-files", 'exec-time="3000"', 'exec-time="18500"'),
    mistake("promoted-not-monitored", "disk", ' role="Promoted"/>', "/>"),
    mistake("fence-race", "fence-beta", 'name="pcmk_delay_base" value="10s"', 'name="pcmk_delay_base" value="0s"'),
    mistake("fence-race", "fence-beta", 'name="ip" value="192.0.2.102"', 'name="pcmk_delay_base" value="10s"'),
    mistake("not-interleaved", "web-clone", *NOT_INTERLEAVED),
    mistake("no-monitor", "shop-address", '<operations><op id="shop-address-monitor" name="monitor" interval="10s" timeout="20s"/></operations>', ""),
    mistake("quorum-ignored", "no-quorum-policy", OPTIONS, option("no-quorum-policy", "ignore")),
    mistake("stop-failure-ignored", "shop-files", 'interval="0s" timeout="60s"', 'interval="0s" timeout="60s" on-fail="ignore"'),
    mistake("stop-failure-ignored", "op_defaults", "</constraints>", """</constraints><op_defaults><meta_attributes id="o">
            <nvpair id="o-fail" name="on-fail" value="ignore"/></meta_attributes></op_defaults>"""),
    mistake("order-before-promotion", "disk-then-shop", 'first-action="promote"', 'first-action="start"'),
    mistake("with-unpromoted", "shop-with-disk", ' with-rsc-role="Promoted"', ""),
    mistake("with-unpromoted", "shop-with-disk", 'with-rsc-role="Promoted"', 'with-rsc-role="Started"'),
    mistake("with-unpromoted", "shop-with-disk", 'rsc="shop" with-rsc="disk-clone" with-rsc-role="Promoted"', 'rsc="disk-clone" with-rsc="shop"'),
    mistake("with-unpromoted", "address-with-data", "<resources>", POSTGRESQL, "<constraints>", FOLLOWED.replace(' with-rsc-role="Promoted"', "")
            + '<rsc_colocation id="r" rsc="office-address" with-rsc="data" with-rsc-role="Unpromoted" score="100"/>'),
    mistake("with-unpromoted", "address-with-data", "<resources>", POSTGRESQL, "<constraints>", FOLLOWED.replace(' with-rsc-role="Promoted"', "")
            + '<rsc_colocation id="r" rsc="office-address" with-rsc="data" score="100"/>'),
    mistake("address-stops-first", "data-address", "<resources>", POSTGRESQL, "<constraints>", FOLLOWED.replace(DEMOTED_FIRST, "")),
    mistake("address-stops-first", "data-address", "<resources>", POSTGRESQL, "<constraints>",
            FOLLOWED.replace(DEMOTED_FIRST, "").replace(' symmetrical="false"', "")),
    mistake("qdevice-disabled", "quorum.last_man_standing", "quorum {\n", DEVICE + "    last_man_standing: 1\n", "    two_node: 1\n", ""),
    mistake("dlm-without-freeze", "new", *THIRD_NODE, "<resources>", resource("ocf:pacemaker:controld")),
    mistake("dlm-without-fencing", "new", "<resources>", resource("ocf:pacemaker:controld"),
            'name="stonith-enabled" value="true"', 'name="stonith-enabled" value="false"'),
    mistake("priority-delay-no-effect", "priority-fencing-delay", 'name="pcmk_delay_base" value="10s"', 'name="pcmk_delay_base" value="0s"',
            OPTIONS, option("priority-fencing-delay", "15s")),
    mistake("ascs-with-ers", "ers", "<resources>", SAP),
    mistake("ascs-with-ers", "ers", "<resources>", SAP, '<lrm id="1"><lrm_resources>', '<lrm id="1"><lrm_resources>' + SAP_STARTED,
            "<constraints>", '<constraints><rsc_colocation id="apart" rsc="ers" with-rsc="ascs" score="-5000"/>'),
    mistake("galera-one-promoted", "data", "<resources>", GALERA),
    mistake("consensus-short", "totem.consensus", *THIRD_NODE, "    token: 3000\n", "    token: 3000\n    consensus: 3100\n"),
    mistake("fencing-off", "stonith-enabled", 'name="stonith-enabled" value="true"', 'name="stonith-enabled" value="false"'),
    mistake("fencing-timeout-short", "stonith-timeout", 'name="stonith-timeout" value="60s"', 'name="stonith-timeout" value="10s"'),
    mistake("fencing-timeout-short", "fence-alpha", 'name="ip" value="192.0.2.101"', 'name="power_timeout" value="90"'),
    mistake("token-short-for-cloud", "totem.token", "<resources>", resource("stonith::fence_aws")),
    mistake("notify-missing", "disk-clone", '<nvpair id="disk-clone-m2" name="notify" value="true"/>', ""),
    mistake("notify-missing", "disk-clone", '<nvpair id="disk-clone-m2" name="notify" value="true"/>', "",
            '<instance_attributes id="disk-p">', '<meta_attributes id="x"><nvpair id="x1" name="notify" value="true"/></meta_attributes>'
            '<instance_attributes id="disk-p">'),
    mistake("replica-outranks-primary", "sql", "<resources>", MYSQL),
    mistake("replication-not-monitored", "sql", "<resources>", PLAIN_MYSQL),
    mistake("notify-missing", "data", "<resources>", REDIS),
    mistake("notify-missing", "data", "<resources>", AVAILABILITY_GROUP),
    mistake("node-not-fenceable", "gamma", *THIRD_NODE[:2], *THIRD_NODE[4:]),
    mistake("node-not-fenceable", "beta", "</constraints>", '<rsc_location id="b" rsc="fence-beta" node="alpha" score="-INFINITY"/></constraints>'),
    mistake("node-not-fenceable", "stonith-enabled", 'type="fence_ipmilan"', 'type="fence_kdump"', 'type="fence_ipmilan"', 'type="fence_kdump"'),
    mistake("node-not-fenceable", "alpha", "<resources>", SPARE_DEVICE, *level('target="alpha"', "spare")),
    mistake("node-not-fenceable", "alpha", *level('target-pattern="^al"', "fence-alpha,fence-beta")),
    mistake("node-not-fenceable", "beta", "</constraints>", '<rsc_location id="b" rsc-pattern="^fence-b" node="alpha" score="-1"/></constraints>'),
    mistake("watchdog-two-nodes", "stonith-watchdog-timeout", OPTIONS, option("stonith-watchdog-timeout", "10s"),
            'type="fence_ipmilan"', 'type="fence_kdump"', 'type="fence_ipmilan"', 'type="fence_kdump"'),
    mistake("unfencing-missing", "new", "<resources>", resource("stonith::fence_scsi")),
    mistake("start-failure-not-fatal", "start-failure-is-fatal", OPTIONS, option("start-failure-is-fatal", "false")),
    mistake("threshold-never-reached", "shop-database", 'name="failure-timeout" value="10min"', 'name="failure-timeout" value="20s"'),
    mistake("startup-fencing-off", "startup-fencing", OPTIONS, option("startup-fencing", "false")),
    mistake("wait-for-all-off", "quorum.wait_for_all", "    two_node: 1\n", "    two_node: 1\n    wait_for_all: 0\n"),
    mistake("failure-ignored", "shop-database", 'interval="20s" timeout="30s"', 'interval="20s" timeout="30s" on-fail="ignore"'),
    mistake("monitor-ignored", "disk", 'interval="20s" timeout="20s"', 'interval="10s" timeout="20s"'),
    mistake("monitor-disabled", "shop-address", 'id="shop-address-monitor"', 'id="shop-address-monitor" enabled="false"'),
    mistake("meta-misspelt", "shop-database", 'name="migration-threshold"', 'name="migration-treshold"'),
    mistake("meta-misspelt", "shop-database", 'name="migration-threshold" value="3"', 'name="stonith-enabled" value="true"'),
    mistake("meta-misspelt", "rsc_defaults", "</constraints>", """</constraints><rsc_defaults><meta_attributes id="r">
            <nvpair id="r1" name="resource-stickyness" value="1"/></meta_attributes></rsc_defaults>"""),
    mistake("option-misspelt", "no-quorum-polici", OPTIONS, option("no-quorum-polici", "freeze")),
    mistake("option-misspelt", "resource-stickiness", OPTIONS, option("resource-stickiness", "100")),
    mistake("parameter-misplaced", "shop-address", '<nvpair id="shop-address-p1"',
            '<nvpair id="x" name="resource-stickiness" value="9"/><nvpair id="shop-address-p1"'),
    mistake("value-invalid", "no-quorum-policy", OPTIONS, option("no-quorum-policy", "halt")),
    mistake("value-invalid", "dc-deadtime", OPTIONS, option("dc-deadtime", "long")),
    mistake("value-invalid", "shop-database", 'name="migration-threshold" value="3"', 'name="migration-threshold" value="three"'),
    mistake("value-invalid", "cache-clone", 'id="cache-clone-m1" name="interleave" value="true"', 'id="cache-clone-m1" name="interleave" value="ture"'),
    mistake("together-without-order", "new", "<resources>", resource("systemd::orders"),
            "</constraints>", '<rsc_colocation id="c" rsc="new" with-rsc="shop" score="INFINITY"/></constraints>'),
    mistake("together-without-order", "orders", "<resources>", ORDERS, "</constraints>",
            '<rsc_colocation id="a" rsc="orders" with-rsc="office-address" score="INFINITY"/>'
            '<rsc_colocation id="b" rsc="office-address" with-rsc="orders-files" score="INFINITY"/></constraints>'),
    mistake("ordered-but-apart", "orders", "<resources>", ORDERS, *order("orders-files", "orders")),
    mistake("ordered-but-apart", "shop-database", '<rsc_colocation id="shop-with-disk" rsc="shop" with-rsc="disk-clone" with-rsc-role="Promoted" '
            'score="INFINITY"/>', ""),
    mistake("constraints-contradict", "c", "</constraints>", '<rsc_colocation id="b" rsc="web-clone" with-rsc="cache-clone" score="INFINITY"/>'
            '<rsc_colocation id="c" rsc="cache-clone" with-rsc="web-clone" score="-INFINITY"/></constraints>'),
    mistake("order-circle", "b", "</constraints>", '<rsc_order id="b" first="web-clone" then="office-address"/>'
            '<rsc_order id="c" first="office-address" then="cache-clone"/></constraints>'),
    mistake("runs-nowhere", "office-address", "</constraints>", '<rsc_location id="b" rsc="office-address" node="alpha" score="-INFINITY"/>'
            '<rsc_location id="c" rsc="office-address" node="beta" score="-INFINITY"/></constraints>'),
    mistake("runs-nowhere", "office-address", "</constraints>", '<rsc_location id="b" rsc="some" node="alpha" score="-INFINITY"/>'
            '<rsc_location id="c" rsc="some" node="beta" score="-INFINITY"/></constraints><tags><tag id="some"><obj_ref id="office-address"/></tag></tags>'),
    mistake("location-node-unknown", "office-prefers-beta", 'node="beta" score="100"', 'node="betta" score="100"'),
    mistake("colocation-no-effect", "c", "</constraints>", '<rsc_colocation id="c" rsc="office-address" with-rsc="shop"/></constraints>'),
    mistake("ping-no-effect", "network", 'attribute="pingd"', 'attribute="connected"'),
    mistake("utilization-no-effect", "placement-strategy", '<node id="1" uname="alpha"/>',
            '<node id="1" uname="alpha"><utilization id="u"><nvpair id="u1" name="cpu" value="4"/></utilization></node>'),
    mistake("health-no-effect", "new", "<resources>", resource("ocf:pacemaker:HealthCPU")),
    mistake("fence-action-set", "fence-beta", 'name="ip" value="192.0.2.102"', 'name="action" value="on"'),
    mistake("fence-target-unknown", "fence-alpha", 'name="pcmk_host_list" value="alpha"', 'name="pcmk_host_list" value="alpa"'),
    mistake("fence-target-unknown", "fence-alpha", 'name="pcmk_host_list" value="alpha"', 'name="pcmk_host_list" value="alpha.example.com"'),
    mistake("fence-level-broken", "l", "</constraints>",
            '</constraints><fencing-topology><fencing-level id="l" index="1" target="alpha" devices="fence-alpha,gone"/></fencing-topology>'),
    mistake("fence-device-for-tests", "new", "<resources>", resource("stonith::external/ssh")),
    mistake("votes-differ", "quorum.expected_votes", "    two_node: 1\n", "    two_node: 1\n    expected_votes: 3\n"),
    mistake("nodes-differ", "beta", "        name: beta\n", "        name: gamma\n"),
]


CERTIFICATE = """Filename: /etc/haproxy/shop.pem
Status: Used
notBefore: Jan  1 00:00:00 2026 GMT
notAfter: Jan  1 00:00:00 2028 GMT
SHA1 FingerPrint: AC749531
Subject: /CN=shop.example

Filename: /etc/haproxy/old.pem
Status: Unused
notAfter: Jan  1 00:00:00 2025 GMT
"""

BALANCER = """global
    node NODE
defaults
    mode http
    timeout connect 2s
    timeout client 30s
    timeout server "30s" # as long as a report takes
frontend www
    bind 192.0.2.50:80
    http-response set-header X-Node NODE
    default_backend shop
backend shop
    server web1 192.0.2.61:80 check
    server web2 192.0.2.62:80 check
listen database
    mode tcp
    timeout tunnel 1h
    bind :3306
    server db 192.0.2.63:3306 check
"""

# What each node has besides, as in a support archive. NODE is its name.
MACHINE = {
    "haproxy.cfg": BALANCER,
    "haproxy-certificates.txt": CERTIFICATE,
    "installed-debs": "corosync\t3.1.7-1\nhaproxy\t2.6.12-1\npacemaker\t2.1.5-1\npacemaker-cli-utils\t2.1.5-1\nresource-agents\t1:4.12.0-2\n",
    "systemctl_list-unit-files": "corosync.service enabled enabled\nhaproxy.service enabled enabled\n"
                                 "nginx.service enabled enabled\npacemaker.service enabled enabled\n",
    "ip_nonlocal_bind": "1\n",
    "sbd": "# of sbd\nSBD_DEVICE=\"\"\nSBD_WATCHDOG_TIMEOUT=5\n",
}

# What each node has of its agents, and mistakes that only these show.
AGENTS = "".join(f'/usr/lib/ocf/resource.d/heartbeat/{agent}:<parameter name="{name}" unique="0" required="{int(name in ("ip", "config"))}">\n'
                 for agent, names in (("Filesystem", "device directory fstype options"), ("IPaddr2", "ip nic cidr_netmask"),
                                      ("crypt", "encrypted_dev crypt_dev crypt_type"),
                                      ("VirtualDomain", "config hypervisor migration_transport")) for name in names.split())
AGENT_MISTAKES = [
    mistake("parameter-missing", "new", "<resources>", resource("ocf:heartbeat:IPaddr2")),
    mistake("parameter-unknown", "orders-files", "<resources>", ORDERS_GROUP.replace('name="directory"', 'name="directry"')),
    mistake("parameter-unknown", "shop-address", '<nvpair id="shop-address-p1"', '<nvpair id="x" name="cidr_netmaks" value="24"/><nvpair id="shop-address-p1"'),
    mistake("parameter-unknown", "guest", "<resources>", """<resources><template id="guest" class="ocf" provider="heartbeat" type="VirtualDomain">
            <instance_attributes id="guest-p"><nvpair id="guest-p1" name="migration_trasport" value="ssh"/></instance_attributes>
            <operations><op id="guest-monitor" name="monitor" interval="10s"/></operations></template>
            <primitive id="a" template="guest"><instance_attributes id="a-p"><nvpair id="a-p1" name="config" value="/a"/></instance_attributes></primitive>
            <primitive id="b" template="guest"><instance_attributes id="b-p"><nvpair id="b-p1" name="config" value="/b"/></instance_attributes></primitive>"""),
]

# A mistake of the node beta alone: the file, its text, and what stands there instead.
MACHINE_MISTAKES = [
    ("certificate-ends", "/etc/haproxy/shop.pem", "haproxy-certificates.txt", "2028 GMT\nSHA1 FingerPrint: AC749531\nSubject: /CN=shop",
     "2027 GMT\nSHA1 FingerPrint: 5A55397A\nSubject: /CN=beta"),
    ("certificates-differ", "/etc/haproxy/shop.pem", "haproxy-certificates.txt", "AC749531", "5A55397A"),
    ("haproxy-conf-differs", "beta", "haproxy.cfg", "timeout client 30s", "timeout client 10s"),
    ("haproxy-conf-differs", "beta", "haproxy.cfg", "listen database", "listen other"),
    ("versions-differ", "pacemaker", "installed-debs", "pacemaker\t2.1.5-1", "pacemaker\t2.1.7-1"),
    ("enabled-at-boot", "shop-database", "systemctl_list-unit-files", "nginx.service", "mariadb.service"),
    ("bind-without-address", "shop-address", "ip_nonlocal_bind", "1", "0"),
]
