<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<!-- Copyright The holter authors -->
<!-- The cluster of `holter demo`: the control plane of an OpenStack as TripleO deployed it, three controllers
     with everything on all of them. The build makes a C string of this file. Pacemaker's scheduler starts it.

     Networks (addresses for documentation, RFC 5737): 192.0.2.0/24 provisioning and control plane,
     198.51.100.0/26 internal API, 198.51.100.64/26 storage, 198.51.100.128/26 storage management,
     203.0.113.0/24 public. The fencing devices carry the MAC address of the controller that they switch off.

     The last change is by Pacemaker itself: the demo's past ends with another one, and a change by a person
     would be an event where the present follows it.

     The schema and the role names are old ones, so that Pacemaker 2.0 to 3.0 take it as it is. -->
<cib validate-with="pacemaker-3.2" crm_feature_set="3.1.0" admin_epoch="0" epoch="214" num_updates="0" have-quorum="1" dc-uuid="1" cib-last-written="Mon Nov 16 09:12:44 2026" update-origin="controller-0" update-client="crmd" update-user="hacluster">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="overcloud"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-cluster-recheck-interval" name="cluster-recheck-interval" value="60s"/>
      </cluster_property_set>
    </crm_config>

    <nodes>
      <node id="1" uname="controller-0">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-haproxy-role" name="haproxy-role" value="true"/>
          <nvpair id="nodes-1-cinder-volume-role" name="cinder-volume-role" value="true"/>
        </instance_attributes>
      </node>
      <node id="2" uname="controller-1">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-haproxy-role" name="haproxy-role" value="true"/>
          <nvpair id="nodes-2-cinder-volume-role" name="cinder-volume-role" value="true"/>
        </instance_attributes>
      </node>
      <node id="3" uname="controller-2">
        <instance_attributes id="nodes-3">
          <nvpair id="nodes-3-haproxy-role" name="haproxy-role" value="true"/>
          <nvpair id="nodes-3-cinder-volume-role" name="cinder-volume-role" value="true"/>
        </instance_attributes>
      </node>
    </nodes>

    <resources>
      <!-- Virtual addresses: public, control plane, internal API, redis, storage, storage management. -->
      <primitive id="ip-203.0.113.10" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-203.0.113.10-instance_attributes">
          <nvpair id="ip-203.0.113.10-ip" name="ip" value="203.0.113.10"/>
          <nvpair id="ip-203.0.113.10-cidr_netmask" name="cidr_netmask" value="32"/>
        </instance_attributes>
        <operations>
          <op id="ip-203.0.113.10-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="ip-192.0.2.10" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-192.0.2.10-instance_attributes">
          <nvpair id="ip-192.0.2.10-ip" name="ip" value="192.0.2.10"/>
          <nvpair id="ip-192.0.2.10-cidr_netmask" name="cidr_netmask" value="32"/>
        </instance_attributes>
        <operations>
          <op id="ip-192.0.2.10-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="ip-198.51.100.10" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-198.51.100.10-instance_attributes">
          <nvpair id="ip-198.51.100.10-ip" name="ip" value="198.51.100.10"/>
          <nvpair id="ip-198.51.100.10-cidr_netmask" name="cidr_netmask" value="32"/>
        </instance_attributes>
        <operations>
          <op id="ip-198.51.100.10-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="ip-198.51.100.11" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-198.51.100.11-instance_attributes">
          <nvpair id="ip-198.51.100.11-ip" name="ip" value="198.51.100.11"/>
          <nvpair id="ip-198.51.100.11-cidr_netmask" name="cidr_netmask" value="32"/>
        </instance_attributes>
        <operations>
          <op id="ip-198.51.100.11-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="ip-198.51.100.74" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-198.51.100.74-instance_attributes">
          <nvpair id="ip-198.51.100.74-ip" name="ip" value="198.51.100.74"/>
          <nvpair id="ip-198.51.100.74-cidr_netmask" name="cidr_netmask" value="32"/>
        </instance_attributes>
        <operations>
          <op id="ip-198.51.100.74-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="ip-198.51.100.138" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-198.51.100.138-instance_attributes">
          <nvpair id="ip-198.51.100.138-ip" name="ip" value="198.51.100.138"/>
          <nvpair id="ip-198.51.100.138-cidr_netmask" name="cidr_netmask" value="32"/>
        </instance_attributes>
        <operations>
          <op id="ip-198.51.100.138-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>

      <clone id="haproxy-clone">
        <meta_attributes id="haproxy-clone-meta_attributes">
          <nvpair id="haproxy-clone-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="haproxy" class="systemd" type="haproxy">
          <operations>
            <op id="haproxy-monitor-60s" name="monitor" interval="60s" timeout="100s"/>
            <op id="haproxy-start-0s" name="start" interval="0s" timeout="200s"/>
            <op id="haproxy-stop-0s" name="stop" interval="0s" timeout="200s"/>
          </operations>
        </primitive>
      </clone>

      <clone id="galera-clone">
        <meta_attributes id="galera-clone-meta_attributes">
          <nvpair id="galera-clone-promotable" name="promotable" value="true"/>
          <nvpair id="galera-clone-promoted-max" name="promoted-max" value="3"/>
          <nvpair id="galera-clone-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="galera" class="ocf" provider="heartbeat" type="galera">
          <instance_attributes id="galera-instance_attributes">
            <nvpair id="galera-wsrep_cluster_address" name="wsrep_cluster_address" value="gcomm://controller-0,controller-1,controller-2"/>
            <nvpair id="galera-enable_creation" name="enable_creation" value="true"/>
            <nvpair id="galera-additional_parameters" name="additional_parameters" value="--open-files-limit=16384"/>
          </instance_attributes>
          <operations>
            <op id="galera-monitor-20s" name="monitor" interval="20s" timeout="30s"/>
            <op id="galera-monitor-10s" name="monitor" interval="10s" timeout="30s" role="Master"/>
            <op id="galera-monitor-30s" name="monitor" interval="30s" timeout="30s" role="Slave"/>
            <op id="galera-promote-0s" name="promote" interval="0s" timeout="300s" on-fail="block"/>
          </operations>
        </primitive>
      </clone>

      <clone id="rabbitmq-clone">
        <meta_attributes id="rabbitmq-clone-meta_attributes">
          <nvpair id="rabbitmq-clone-interleave" name="interleave" value="true"/>
          <nvpair id="rabbitmq-clone-ordered" name="ordered" value="true"/>
        </meta_attributes>
        <primitive id="rabbitmq" class="ocf" provider="heartbeat" type="rabbitmq-cluster">
          <instance_attributes id="rabbitmq-instance_attributes">
            <nvpair id="rabbitmq-set_policy" name="set_policy" value="ha-all ^(?!amq\.).* {&quot;ha-mode&quot;:&quot;all&quot;}"/>
          </instance_attributes>
          <meta_attributes id="rabbitmq-meta_attributes">
            <nvpair id="rabbitmq-notify" name="notify" value="true"/>
          </meta_attributes>
          <operations>
            <op id="rabbitmq-monitor-10s" name="monitor" interval="10s" timeout="40s"/>
            <op id="rabbitmq-start-0s" name="start" interval="0s" timeout="200s"/>
            <op id="rabbitmq-stop-0s" name="stop" interval="0s" timeout="200s"/>
          </operations>
        </primitive>
      </clone>

      <clone id="redis-clone">
        <meta_attributes id="redis-clone-meta_attributes">
          <nvpair id="redis-clone-promotable" name="promotable" value="true"/>
          <nvpair id="redis-clone-notify" name="notify" value="true"/>
          <nvpair id="redis-clone-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="redis" class="ocf" provider="heartbeat" type="redis">
          <instance_attributes id="redis-instance_attributes">
            <nvpair id="redis-wait_last_known_master" name="wait_last_known_master" value="true"/>
          </instance_attributes>
          <operations>
            <op id="redis-monitor-45s" name="monitor" interval="45s" timeout="60s"/>
            <op id="redis-monitor-20s" name="monitor" interval="20s" timeout="60s" role="Master"/>
            <op id="redis-monitor-60s" name="monitor" interval="60s" timeout="60s" role="Slave"/>
          </operations>
        </primitive>
      </clone>

      <bundle id="openstack-cinder-volume">
        <podman image="cluster.common.tag/cinder-volume:pcmklatest" network="host" replicas="1" options="--ipc=host --privileged=true --user=root" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <storage>
          <storage-mapping id="cinder-volume-cfg-files" source-dir="/var/lib/kolla/config_files/cinder_volume.json" target-dir="/var/lib/kolla/config_files/config.json" options="ro"/>
          <storage-mapping id="cinder-volume-lib" source-dir="/var/lib/cinder" target-dir="/var/lib/cinder" options="rw"/>
        </storage>
      </bundle>
      <primitive id="openstack-cinder-backup" class="systemd" type="openstack-cinder-backup">
        <operations>
          <op id="openstack-cinder-backup-monitor-60s" name="monitor" interval="60s" timeout="100s"/>
        </operations>
      </primitive>
      <primitive id="openstack-manila-share" class="systemd" type="openstack-manila-share">
        <operations>
          <op id="openstack-manila-share-monitor-60s" name="monitor" interval="60s" timeout="100s"/>
        </operations>
      </primitive>

      <primitive id="stonith-fence_ipmilan-00005e005300" class="stonith" type="fence_ipmilan">
        <instance_attributes id="stonith-fence_ipmilan-00005e005300-instance_attributes">
          <nvpair id="stonith-fence_ipmilan-00005e005300-ipaddr" name="ipaddr" value="192.0.2.200"/>
          <nvpair id="stonith-fence_ipmilan-00005e005300-login" name="login" value="admin"/>
          <nvpair id="stonith-fence_ipmilan-00005e005300-passwd" name="passwd" value="not-a-password"/>
          <nvpair id="stonith-fence_ipmilan-00005e005300-lanplus" name="lanplus" value="true"/>
          <nvpair id="stonith-fence_ipmilan-00005e005300-pcmk_host_list" name="pcmk_host_list" value="controller-0"/>
        </instance_attributes>
        <operations>
          <op id="stonith-fence_ipmilan-00005e005300-monitor-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="stonith-fence_ipmilan-00005e005301" class="stonith" type="fence_ipmilan">
        <instance_attributes id="stonith-fence_ipmilan-00005e005301-instance_attributes">
          <nvpair id="stonith-fence_ipmilan-00005e005301-ipaddr" name="ipaddr" value="192.0.2.201"/>
          <nvpair id="stonith-fence_ipmilan-00005e005301-login" name="login" value="admin"/>
          <nvpair id="stonith-fence_ipmilan-00005e005301-passwd" name="passwd" value="not-a-password"/>
          <nvpair id="stonith-fence_ipmilan-00005e005301-lanplus" name="lanplus" value="true"/>
          <nvpair id="stonith-fence_ipmilan-00005e005301-pcmk_host_list" name="pcmk_host_list" value="controller-1"/>
        </instance_attributes>
        <operations>
          <op id="stonith-fence_ipmilan-00005e005301-monitor-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="stonith-fence_ipmilan-00005e005302" class="stonith" type="fence_ipmilan">
        <instance_attributes id="stonith-fence_ipmilan-00005e005302-instance_attributes">
          <nvpair id="stonith-fence_ipmilan-00005e005302-ipaddr" name="ipaddr" value="192.0.2.202"/>
          <nvpair id="stonith-fence_ipmilan-00005e005302-login" name="login" value="admin"/>
          <nvpair id="stonith-fence_ipmilan-00005e005302-passwd" name="passwd" value="not-a-password"/>
          <nvpair id="stonith-fence_ipmilan-00005e005302-lanplus" name="lanplus" value="true"/>
          <nvpair id="stonith-fence_ipmilan-00005e005302-pcmk_host_list" name="pcmk_host_list" value="controller-2"/>
        </instance_attributes>
        <operations>
          <op id="stonith-fence_ipmilan-00005e005302-monitor-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
    </resources>

    <constraints>
      <!-- A proxy without an address serves nobody, and an address without a proxy serves errors. -->
      <rsc_colocation id="colocation-ip-203.0.113.10-haproxy-clone-INFINITY" rsc="ip-203.0.113.10" with-rsc="haproxy-clone" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-192.0.2.10-haproxy-clone-INFINITY" rsc="ip-192.0.2.10" with-rsc="haproxy-clone" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-198.51.100.10-haproxy-clone-INFINITY" rsc="ip-198.51.100.10" with-rsc="haproxy-clone" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-198.51.100.11-haproxy-clone-INFINITY" rsc="ip-198.51.100.11" with-rsc="haproxy-clone" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-198.51.100.74-haproxy-clone-INFINITY" rsc="ip-198.51.100.74" with-rsc="haproxy-clone" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-198.51.100.138-haproxy-clone-INFINITY" rsc="ip-198.51.100.138" with-rsc="haproxy-clone" score="INFINITY"/>
      <rsc_order id="order-ip-203.0.113.10-haproxy-clone-Optional" first="ip-203.0.113.10" then="haproxy-clone" kind="Optional"/>
      <rsc_order id="order-ip-192.0.2.10-haproxy-clone-Optional" first="ip-192.0.2.10" then="haproxy-clone" kind="Optional"/>
      <rsc_order id="order-ip-198.51.100.10-haproxy-clone-Optional" first="ip-198.51.100.10" then="haproxy-clone" kind="Optional"/>
      <rsc_order id="order-ip-198.51.100.11-haproxy-clone-Optional" first="ip-198.51.100.11" then="haproxy-clone" kind="Optional"/>
      <rsc_order id="order-ip-198.51.100.74-haproxy-clone-Optional" first="ip-198.51.100.74" then="haproxy-clone" kind="Optional"/>
      <rsc_order id="order-ip-198.51.100.138-haproxy-clone-Optional" first="ip-198.51.100.138" then="haproxy-clone" kind="Optional"/>

      <rsc_location id="location-haproxy-clone" rsc="haproxy-clone" resource-discovery="exclusive">
        <rule id="location-haproxy-clone-rule" score="0">
          <expression id="location-haproxy-clone-rule-expr" attribute="haproxy-role" operation="eq" value="true"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-openstack-cinder-volume" rsc="openstack-cinder-volume" resource-discovery="exclusive">
        <rule id="location-openstack-cinder-volume-rule" score="0">
          <expression id="location-openstack-cinder-volume-rule-expr" attribute="cinder-volume-role" operation="eq" value="true"/>
        </rule>
      </rsc_location>

      <!-- No controller holds the device that switches it off. -->
      <rsc_location id="location-stonith-fence_ipmilan-00005e005300-controller-0--INFINITY" rsc="stonith-fence_ipmilan-00005e005300" node="controller-0" score="-INFINITY"/>
      <rsc_location id="location-stonith-fence_ipmilan-00005e005301-controller-1--INFINITY" rsc="stonith-fence_ipmilan-00005e005301" node="controller-1" score="-INFINITY"/>
      <rsc_location id="location-stonith-fence_ipmilan-00005e005302-controller-2--INFINITY" rsc="stonith-fence_ipmilan-00005e005302" node="controller-2" score="-INFINITY"/>
    </constraints>

    <rsc_defaults>
      <meta_attributes id="rsc_defaults-options">
        <nvpair id="rsc_defaults-options-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>

  <!-- All three are members. What their agents and daemons say (promotion scores, feature set) is added when the
       sandbox is made, as it is when a node comes back. -->
  <status>
    <node_state id="1" uname="controller-0" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="controller-1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="3" uname="controller-2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
