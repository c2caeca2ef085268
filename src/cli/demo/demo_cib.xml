<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<!-- Copyright The holter authors -->
<!-- The cluster of `holter demo`: the control plane of an OpenStack as TripleO deployed it, three controllers
     with podman bundles. The build makes a C string of this file.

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
          <nvpair id="nodes-1-galera-role" name="galera-role" value="true"/>
          <nvpair id="nodes-1-rabbitmq-role" name="rabbitmq-role" value="true"/>
          <nvpair id="nodes-1-redis-role" name="redis-role" value="true"/>
          <nvpair id="nodes-1-cinder-volume-role" name="cinder-volume-role" value="true"/>
        </instance_attributes>
      </node>
      <node id="2" uname="controller-1">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-haproxy-role" name="haproxy-role" value="true"/>
          <nvpair id="nodes-2-galera-role" name="galera-role" value="true"/>
          <nvpair id="nodes-2-rabbitmq-role" name="rabbitmq-role" value="true"/>
          <nvpair id="nodes-2-redis-role" name="redis-role" value="true"/>
          <nvpair id="nodes-2-cinder-volume-role" name="cinder-volume-role" value="true"/>
        </instance_attributes>
      </node>
      <node id="3" uname="controller-2">
        <instance_attributes id="nodes-3">
          <nvpair id="nodes-3-haproxy-role" name="haproxy-role" value="true"/>
          <nvpair id="nodes-3-galera-role" name="galera-role" value="true"/>
          <nvpair id="nodes-3-rabbitmq-role" name="rabbitmq-role" value="true"/>
          <nvpair id="nodes-3-redis-role" name="redis-role" value="true"/>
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

      <bundle id="haproxy-bundle">
        <podman image="cluster.common.tag/haproxy:pcmklatest" replicas="3" network="host" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <storage>
          <storage-mapping id="haproxy-cfg-data" source-dir="/var/lib/config-data/puppet-generated/haproxy/" target-dir="/var/lib/kolla/config_files/src" options="ro"/>
          <storage-mapping id="haproxy-var-lib" source-dir="/var/lib/haproxy" target-dir="/var/lib/haproxy" options="rw"/>
        </storage>
      </bundle>

      <bundle id="galera-bundle">
        <podman image="cluster.common.tag/mariadb:pcmklatest" replicas="3" promoted-max="3" network="host" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <network control-port="3123"/>
        <primitive id="galera" class="ocf" provider="heartbeat" type="galera">
          <instance_attributes id="galera-instance_attributes">
            <nvpair id="galera-wsrep_cluster_address" name="wsrep_cluster_address" value="gcomm://controller-0,controller-1,controller-2"/>
            <nvpair id="galera-enable_creation" name="enable_creation" value="true"/>
            <nvpair id="galera-additional_parameters" name="additional_parameters" value="--open-files-limit=16384"/>
          </instance_attributes>
          <meta_attributes id="galera-meta_attributes">
            <nvpair id="galera-container-attribute-target" name="container-attribute-target" value="host"/>
            <nvpair id="galera-ordered" name="ordered" value="true"/>
          </meta_attributes>
          <operations>
            <op id="galera-monitor-20s" name="monitor" interval="20s" timeout="30s"/>
            <op id="galera-monitor-10s" name="monitor" interval="10s" timeout="30s" role="Master"/>
            <op id="galera-monitor-30s" name="monitor" interval="30s" timeout="30s" role="Slave"/>
            <op id="galera-promote-0s" name="promote" interval="0s" timeout="300s" on-fail="block"/>
          </operations>
        </primitive>
      </bundle>

      <bundle id="rabbitmq-bundle">
        <podman image="cluster.common.tag/rabbitmq:pcmklatest" replicas="3" network="host" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <network control-port="3122"/>
        <primitive id="rabbitmq" class="ocf" provider="heartbeat" type="rabbitmq-cluster">
          <instance_attributes id="rabbitmq-instance_attributes">
            <nvpair id="rabbitmq-set_policy" name="set_policy" value="ha-all ^(?!amq\.).* {&quot;ha-mode&quot;:&quot;all&quot;}"/>
          </instance_attributes>
          <meta_attributes id="rabbitmq-meta_attributes">
            <nvpair id="rabbitmq-container-attribute-target" name="container-attribute-target" value="host"/>
            <nvpair id="rabbitmq-notify" name="notify" value="true"/>
          </meta_attributes>
          <operations>
            <op id="rabbitmq-monitor-10s" name="monitor" interval="10s" timeout="40s"/>
            <op id="rabbitmq-start-0s" name="start" interval="0s" timeout="200s"/>
            <op id="rabbitmq-stop-0s" name="stop" interval="0s" timeout="200s"/>
          </operations>
        </primitive>
      </bundle>

      <bundle id="redis-bundle">
        <podman image="cluster.common.tag/redis:pcmklatest" replicas="3" promoted-max="1" network="host" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <network control-port="3124"/>
        <primitive id="redis" class="ocf" provider="heartbeat" type="redis">
          <instance_attributes id="redis-instance_attributes">
            <nvpair id="redis-wait_last_known_master" name="wait_last_known_master" value="true"/>
          </instance_attributes>
          <meta_attributes id="redis-meta_attributes">
            <nvpair id="redis-container-attribute-target" name="container-attribute-target" value="host"/>
            <nvpair id="redis-notify" name="notify" value="true"/>
            <nvpair id="redis-ordered" name="ordered" value="true"/>
            <nvpair id="redis-interleave" name="interleave" value="true"/>
          </meta_attributes>
          <operations>
            <op id="redis-monitor-45s" name="monitor" interval="45s" timeout="60s"/>
            <op id="redis-monitor-20s" name="monitor" interval="20s" timeout="60s" role="Master"/>
            <op id="redis-monitor-60s" name="monitor" interval="60s" timeout="60s" role="Slave"/>
          </operations>
        </primitive>
      </bundle>

      <bundle id="openstack-cinder-volume">
        <podman image="cluster.common.tag/cinder-volume:pcmklatest" replicas="1" network="host" run-command="/bin/bash /usr/local/bin/kolla_start"/>
      </bundle>
      <bundle id="openstack-cinder-backup">
        <podman image="cluster.common.tag/cinder-backup:pcmklatest" replicas="1" network="host" run-command="/bin/bash /usr/local/bin/kolla_start"/>
      </bundle>
      <bundle id="openstack-manila-share">
        <podman image="cluster.common.tag/manila-share:pcmklatest" replicas="1" network="host" run-command="/bin/bash /usr/local/bin/kolla_start"/>
      </bundle>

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
      <rsc_colocation id="colocation-ip-203.0.113.10-haproxy-bundle-INFINITY" rsc="ip-203.0.113.10" with-rsc="haproxy-bundle" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-192.0.2.10-haproxy-bundle-INFINITY" rsc="ip-192.0.2.10" with-rsc="haproxy-bundle" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-198.51.100.10-haproxy-bundle-INFINITY" rsc="ip-198.51.100.10" with-rsc="haproxy-bundle" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-198.51.100.11-haproxy-bundle-INFINITY" rsc="ip-198.51.100.11" with-rsc="haproxy-bundle" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-198.51.100.74-haproxy-bundle-INFINITY" rsc="ip-198.51.100.74" with-rsc="haproxy-bundle" score="INFINITY"/>
      <rsc_colocation id="colocation-ip-198.51.100.138-haproxy-bundle-INFINITY" rsc="ip-198.51.100.138" with-rsc="haproxy-bundle" score="INFINITY"/>
      <rsc_order id="order-ip-203.0.113.10-haproxy-bundle-Optional" first="ip-203.0.113.10" then="haproxy-bundle" kind="Optional"/>
      <rsc_order id="order-ip-192.0.2.10-haproxy-bundle-Optional" first="ip-192.0.2.10" then="haproxy-bundle" kind="Optional"/>
      <rsc_order id="order-ip-198.51.100.10-haproxy-bundle-Optional" first="ip-198.51.100.10" then="haproxy-bundle" kind="Optional"/>
      <rsc_order id="order-ip-198.51.100.11-haproxy-bundle-Optional" first="ip-198.51.100.11" then="haproxy-bundle" kind="Optional"/>
      <rsc_order id="order-ip-198.51.100.74-haproxy-bundle-Optional" first="ip-198.51.100.74" then="haproxy-bundle" kind="Optional"/>
      <rsc_order id="order-ip-198.51.100.138-haproxy-bundle-Optional" first="ip-198.51.100.138" then="haproxy-bundle" kind="Optional"/>

      <rsc_location id="location-haproxy-bundle" rsc="haproxy-bundle" resource-discovery="exclusive">
        <rule id="location-haproxy-bundle-rule" score="0">
          <expression id="location-haproxy-bundle-rule-expr" attribute="haproxy-role" operation="eq" value="true"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-galera-bundle" rsc="galera-bundle" resource-discovery="exclusive">
        <rule id="location-galera-bundle-rule" score="0">
          <expression id="location-galera-bundle-rule-expr" attribute="galera-role" operation="eq" value="true"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-rabbitmq-bundle" rsc="rabbitmq-bundle" resource-discovery="exclusive">
        <rule id="location-rabbitmq-bundle-rule" score="0">
          <expression id="location-rabbitmq-bundle-rule-expr" attribute="rabbitmq-role" operation="eq" value="true"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-redis-bundle" rsc="redis-bundle" resource-discovery="exclusive">
        <rule id="location-redis-bundle-rule" score="0">
          <expression id="location-redis-bundle-rule-expr" attribute="redis-role" operation="eq" value="true"/>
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

  <!-- What crm_simulate 2.1.5 starts, so that the demo opens without it. demo_edit.c adds times,
       probes and transient attributes. If a digest does not match, as after a change above, the
       scheduler restarts that resource before the demo opens. -->
  <status>
    <node_state id="1" uname="controller-0" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
      <lrm_resource id="ip-203.0.113.10" class="ocf" provider="heartbeat" type="IPaddr2">
        <lrm_rsc_op id="ip-203.0.113.10_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="39b9129361cc9751fd7b308768bc8a80"/>
        <lrm_rsc_op id="ip-203.0.113.10_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="7cf2b83bc558d427d752a8ebb39187d9"/>
      </lrm_resource>
      <lrm_resource id="ip-198.51.100.11" class="ocf" provider="heartbeat" type="IPaddr2">
        <lrm_rsc_op id="ip-198.51.100.11_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="eaaf7888237b65484de375b82435b1a3"/>
        <lrm_rsc_op id="ip-198.51.100.11_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="03c3c8efca145bd040f521e786cb7c14"/>
      </lrm_resource>
      <lrm_resource id="haproxy-bundle-podman-0" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="haproxy-bundle-podman-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="af1f447e28e821bb00e99223f575b34d"/>
        <lrm_rsc_op id="haproxy-bundle-podman-0_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="9d6140aabe58421940e45c0a12abe53d"/>
      </lrm_resource>
      <lrm_resource id="galera-bundle-podman-0" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="galera-bundle-podman-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="0a39f6206e41013af89b6465ab272045"/>
        <lrm_rsc_op id="galera-bundle-podman-0_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="7665ad2517270656aa2d43d4300bc61c"/>
      </lrm_resource>
      <lrm_resource id="rabbitmq-bundle-podman-0" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="rabbitmq-bundle-podman-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="c00d4dbc6ade45a53bbab6a8d98ba58d"/>
        <lrm_rsc_op id="rabbitmq-bundle-podman-0_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="d51806f3418662d367c9c3b3e1b231f2"/>
      </lrm_resource>
      <lrm_resource id="redis-bundle-podman-0" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="redis-bundle-podman-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="0fd29c81485d8e227113069d264e4bfb"/>
        <lrm_rsc_op id="redis-bundle-podman-0_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="1e3c98751b2dba708c158229c872a274"/>
      </lrm_resource>
      <lrm_resource id="openstack-cinder-volume-podman-0" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="openstack-cinder-volume-podman-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="82c32023d25f1fabbdce085f84858de7"/>
        <lrm_rsc_op id="openstack-cinder-volume-podman-0_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="2de94964471b7c0b7fa77737b0db17a6"/>
      </lrm_resource>
      <lrm_resource id="stonith-fence_ipmilan-00005e005301" class="stonith" type="fence_ipmilan">
        <lrm_rsc_op id="stonith-fence_ipmilan-00005e005301_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="ac8807dca0dfda1a2ea9377167a34221"/>
        <lrm_rsc_op id="stonith-fence_ipmilan-00005e005301_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="3f8881b111e2f638eb02ec44514236ce"/>
      </lrm_resource>
      <lrm_resource id="stonith-fence_ipmilan-00005e005302" class="stonith" type="fence_ipmilan">
        <lrm_rsc_op id="stonith-fence_ipmilan-00005e005302_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="94a172beb34615f54022a318f10955bc"/>
        <lrm_rsc_op id="stonith-fence_ipmilan-00005e005302_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="254d71536ebb2de00d64dcfaf2d0cdb1"/>
      </lrm_resource>
      <lrm_resource id="galera-bundle-0" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="galera-bundle-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="37e9ab931fa7b5d2122c4cd44c56b7d2"/>
        <lrm_rsc_op id="galera-bundle-0_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="28b6c6af28bc390f48c7288b5bdccdb7"/>
      </lrm_resource>
      <lrm_resource id="rabbitmq-bundle-0" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="rabbitmq-bundle-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="8dc3f9844e70d4458a7edcd7091ecf50"/>
        <lrm_rsc_op id="rabbitmq-bundle-0_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="f3eacf73dcd1387f8598f91d67d24fe9"/>
      </lrm_resource>
      <lrm_resource id="redis-bundle-0" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="redis-bundle-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="dd323696d6c8ed14cb71914c411664c9"/>
        <lrm_rsc_op id="redis-bundle-0_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="efa64b64e8e502ff9a6c0dba02a626a4"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="2" uname="controller-1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="2"><lrm_resources>
      <lrm_resource id="ip-192.0.2.10" class="ocf" provider="heartbeat" type="IPaddr2">
        <lrm_rsc_op id="ip-192.0.2.10_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="207d470ced9cf05a429c733be38e9a4a"/>
        <lrm_rsc_op id="ip-192.0.2.10_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="259f9a6872905fe1fa070bd025c1c1a2"/>
      </lrm_resource>
      <lrm_resource id="ip-198.51.100.74" class="ocf" provider="heartbeat" type="IPaddr2">
        <lrm_rsc_op id="ip-198.51.100.74_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="44a62979828adfb468703e24e776cbbe"/>
        <lrm_rsc_op id="ip-198.51.100.74_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="0afc6821d9c7acf982396df981cd2a38"/>
      </lrm_resource>
      <lrm_resource id="haproxy-bundle-podman-1" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="haproxy-bundle-podman-1_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="af1f447e28e821bb00e99223f575b34d"/>
        <lrm_rsc_op id="haproxy-bundle-podman-1_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="9d6140aabe58421940e45c0a12abe53d"/>
      </lrm_resource>
      <lrm_resource id="galera-bundle-podman-1" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="galera-bundle-podman-1_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="5e2d2e521b2c74472d62104c8139c5b8"/>
        <lrm_rsc_op id="galera-bundle-podman-1_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="add162e6b71c25d41829a798a6a00a94"/>
      </lrm_resource>
      <lrm_resource id="rabbitmq-bundle-podman-1" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="rabbitmq-bundle-podman-1_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="87b5e6031ce1285d07d9524b64548bb4"/>
        <lrm_rsc_op id="rabbitmq-bundle-podman-1_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="f6df78b2e457b4fee1e4295681578949"/>
      </lrm_resource>
      <lrm_resource id="redis-bundle-podman-1" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="redis-bundle-podman-1_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="4c7c0682cc7179c6d46f1b506ca1808e"/>
        <lrm_rsc_op id="redis-bundle-podman-1_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="67a057f9745d5221f76af99cb8ac4d79"/>
      </lrm_resource>
      <lrm_resource id="openstack-cinder-backup-podman-0" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="openstack-cinder-backup-podman-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="665a15dba9dee6cc770d329ea8f422aa"/>
        <lrm_rsc_op id="openstack-cinder-backup-podman-0_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="ea44f36106bd2b335795ce11c24fc491"/>
      </lrm_resource>
      <lrm_resource id="stonith-fence_ipmilan-00005e005300" class="stonith" type="fence_ipmilan">
        <lrm_rsc_op id="stonith-fence_ipmilan-00005e005300_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="bfab5eca36ce7057945ce2c80cd49051"/>
        <lrm_rsc_op id="stonith-fence_ipmilan-00005e005300_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="877e3487a17e90725cf0a862b32cb479"/>
      </lrm_resource>
      <lrm_resource id="galera-bundle-1" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="galera-bundle-1_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="ed95b71467015049c875f75798f405fb"/>
        <lrm_rsc_op id="galera-bundle-1_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="1cb41a6c33cc25b47ebeff7bb61c3eeb"/>
      </lrm_resource>
      <lrm_resource id="rabbitmq-bundle-1" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="rabbitmq-bundle-1_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="f1d68ab267df6867301fcff08041cd2f"/>
        <lrm_rsc_op id="rabbitmq-bundle-1_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="61c3a926b0d3bd428b481dd6e40b1745"/>
      </lrm_resource>
      <lrm_resource id="redis-bundle-1" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="redis-bundle-1_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="cd98602d6f977947327050913302f861"/>
        <lrm_rsc_op id="redis-bundle-1_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="a076da96e60da0ec2faccf5f38186767"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="3" uname="controller-2" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="3"><lrm_resources>
      <lrm_resource id="ip-198.51.100.10" class="ocf" provider="heartbeat" type="IPaddr2">
        <lrm_rsc_op id="ip-198.51.100.10_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="da8d9008968b9da07fbae4a6d4c34f4c"/>
        <lrm_rsc_op id="ip-198.51.100.10_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="d5bcc74bec7515f62b24a5f2a301b827"/>
      </lrm_resource>
      <lrm_resource id="ip-198.51.100.138" class="ocf" provider="heartbeat" type="IPaddr2">
        <lrm_rsc_op id="ip-198.51.100.138_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="a386749455398a039671de92ef326987"/>
        <lrm_rsc_op id="ip-198.51.100.138_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="5740efbbe09b74c54d5a1ea60a1676f8"/>
      </lrm_resource>
      <lrm_resource id="haproxy-bundle-podman-2" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="haproxy-bundle-podman-2_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="af1f447e28e821bb00e99223f575b34d"/>
        <lrm_rsc_op id="haproxy-bundle-podman-2_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="9d6140aabe58421940e45c0a12abe53d"/>
      </lrm_resource>
      <lrm_resource id="galera-bundle-podman-2" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="galera-bundle-podman-2_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="9a678c23baa5d2db3b7f7799ea398e8f"/>
        <lrm_rsc_op id="galera-bundle-podman-2_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="922ebba0234d51b35ad278676ff64567"/>
      </lrm_resource>
      <lrm_resource id="rabbitmq-bundle-podman-2" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="rabbitmq-bundle-podman-2_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="7bf5e1fe29289e8204b317bda1d67d13"/>
        <lrm_rsc_op id="rabbitmq-bundle-podman-2_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="51e3ecc2609f49303d046e347cef3675"/>
      </lrm_resource>
      <lrm_resource id="redis-bundle-podman-2" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="redis-bundle-podman-2_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="5ab9154cf467112a3749d90d173ef9b8"/>
        <lrm_rsc_op id="redis-bundle-podman-2_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="8c73b5cef04018e04402fdf82a8c2702"/>
      </lrm_resource>
      <lrm_resource id="openstack-manila-share-podman-0" class="ocf" provider="heartbeat" type="podman">
        <lrm_rsc_op id="openstack-manila-share-podman-0_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="da99ecb0ac70f502382fff607388f3df"/>
        <lrm_rsc_op id="openstack-manila-share-podman-0_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="229f892a563e23271f526da25123d5a8"/>
      </lrm_resource>
      <lrm_resource id="galera-bundle-2" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="galera-bundle-2_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="f282b02648444d9d95065cede4784d97"/>
        <lrm_rsc_op id="galera-bundle-2_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="360b985b565e1db13335e072b0bb4305"/>
      </lrm_resource>
      <lrm_resource id="rabbitmq-bundle-2" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="rabbitmq-bundle-2_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="205c791aea96714f7aa1cb111c727e1b"/>
        <lrm_rsc_op id="rabbitmq-bundle-2_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="f765304166a359903e5aea671a7275d0"/>
      </lrm_resource>
      <lrm_resource id="redis-bundle-2" class="ocf" provider="pacemaker" type="remote">
        <lrm_rsc_op id="redis-bundle-2_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="f325849fbffe2e62970eb201a50da9f3"/>
        <lrm_rsc_op id="redis-bundle-2_monitor_30000" operation="monitor" interval="30000" call-id="3" rc-code="0" op-status="0" op-digest="1edf361604603a3dc6ccd940ce449f27"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="galera-bundle-0" uname="galera-bundle-0" in_ccm="true" remote_node="true"><lrm id="galera-bundle-0"><lrm_resources>
      <lrm_resource id="galera" class="ocf" provider="heartbeat" type="galera">
        <lrm_rsc_op id="galera_last_0" operation="promote" interval="0" call-id="6" rc-code="0" op-status="0" op-digest="846cdf8ab959b7f32b0dd2967ffab41d"/>
        <lrm_rsc_op id="galera_monitor_10000" operation="monitor" interval="10000" call-id="7" rc-code="8" op-status="0" op-digest="2c2772e500f2a24ae3e9b5824642ddec"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="galera-bundle-1" uname="galera-bundle-1" in_ccm="true" remote_node="true"><lrm id="galera-bundle-1"><lrm_resources>
      <lrm_resource id="galera" class="ocf" provider="heartbeat" type="galera">
        <lrm_rsc_op id="galera_last_0" operation="promote" interval="0" call-id="6" rc-code="0" op-status="0" op-digest="846cdf8ab959b7f32b0dd2967ffab41d"/>
        <lrm_rsc_op id="galera_monitor_10000" operation="monitor" interval="10000" call-id="7" rc-code="8" op-status="0" op-digest="2c2772e500f2a24ae3e9b5824642ddec"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="galera-bundle-2" uname="galera-bundle-2" in_ccm="true" remote_node="true"><lrm id="galera-bundle-2"><lrm_resources>
      <lrm_resource id="galera" class="ocf" provider="heartbeat" type="galera">
        <lrm_rsc_op id="galera_last_0" operation="promote" interval="0" call-id="6" rc-code="0" op-status="0" op-digest="846cdf8ab959b7f32b0dd2967ffab41d"/>
        <lrm_rsc_op id="galera_monitor_10000" operation="monitor" interval="10000" call-id="7" rc-code="8" op-status="0" op-digest="2c2772e500f2a24ae3e9b5824642ddec"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="rabbitmq-bundle-0" uname="rabbitmq-bundle-0" in_ccm="true" remote_node="true"><lrm id="rabbitmq-bundle-0"><lrm_resources>
      <lrm_resource id="rabbitmq" class="ocf" provider="heartbeat" type="rabbitmq-cluster">
        <lrm_rsc_op id="rabbitmq_last_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" op-digest="780d433233eb4f94c1a151623d002e84"/>
        <lrm_rsc_op id="rabbitmq_post_notify_start_0" operation="notify" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="780d433233eb4f94c1a151623d002e84"/>
        <lrm_rsc_op id="rabbitmq_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="6b46cdf9111345cbd0460b2540d3b2c7"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="rabbitmq-bundle-1" uname="rabbitmq-bundle-1" in_ccm="true" remote_node="true"><lrm id="rabbitmq-bundle-1"><lrm_resources>
      <lrm_resource id="rabbitmq" class="ocf" provider="heartbeat" type="rabbitmq-cluster">
        <lrm_rsc_op id="rabbitmq_last_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" op-digest="780d433233eb4f94c1a151623d002e84"/>
        <lrm_rsc_op id="rabbitmq_post_notify_start_0" operation="notify" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="780d433233eb4f94c1a151623d002e84"/>
        <lrm_rsc_op id="rabbitmq_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="6b46cdf9111345cbd0460b2540d3b2c7"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="rabbitmq-bundle-2" uname="rabbitmq-bundle-2" in_ccm="true" remote_node="true"><lrm id="rabbitmq-bundle-2"><lrm_resources>
      <lrm_resource id="rabbitmq" class="ocf" provider="heartbeat" type="rabbitmq-cluster">
        <lrm_rsc_op id="rabbitmq_last_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" op-digest="780d433233eb4f94c1a151623d002e84"/>
        <lrm_rsc_op id="rabbitmq_post_notify_start_0" operation="notify" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="780d433233eb4f94c1a151623d002e84"/>
        <lrm_rsc_op id="rabbitmq_monitor_10000" operation="monitor" interval="10000" call-id="3" rc-code="0" op-status="0" op-digest="6b46cdf9111345cbd0460b2540d3b2c7"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="redis-bundle-0" uname="redis-bundle-0" in_ccm="true" remote_node="true"><lrm id="redis-bundle-0"><lrm_resources>
      <lrm_resource id="redis" class="ocf" provider="heartbeat" type="redis">
        <lrm_rsc_op id="redis_last_0" operation="promote" interval="0" call-id="8" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_post_notify_start_0" operation="notify" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_pre_notify_promote_0" operation="notify" interval="0" call-id="7" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_post_notify_promote_0" operation="notify" interval="0" call-id="9" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_monitor_20000" operation="monitor" interval="20000" call-id="10" rc-code="8" op-status="0" op-digest="992feffd37882eb5ce9bfc847b2fa75e"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="redis-bundle-1" uname="redis-bundle-1" in_ccm="true" remote_node="true"><lrm id="redis-bundle-1"><lrm_resources>
      <lrm_resource id="redis" class="ocf" provider="heartbeat" type="redis">
        <lrm_rsc_op id="redis_last_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_post_notify_start_0" operation="notify" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="992feffd37882eb5ce9bfc847b2fa75e"/>
        <lrm_rsc_op id="redis_monitor_45000" operation="monitor" interval="45000" call-id="4" rc-code="0" op-status="0" op-digest="992feffd37882eb5ce9bfc847b2fa75e"/>
        <lrm_rsc_op id="redis_pre_notify_promote_0" operation="notify" interval="0" call-id="5" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_post_notify_promote_0" operation="notify" interval="0" call-id="6" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
    <node_state id="redis-bundle-2" uname="redis-bundle-2" in_ccm="true" remote_node="true"><lrm id="redis-bundle-2"><lrm_resources>
      <lrm_resource id="redis" class="ocf" provider="heartbeat" type="redis">
        <lrm_rsc_op id="redis_last_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_post_notify_start_0" operation="notify" interval="0" call-id="2" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" op-digest="992feffd37882eb5ce9bfc847b2fa75e"/>
        <lrm_rsc_op id="redis_monitor_45000" operation="monitor" interval="45000" call-id="4" rc-code="0" op-status="0" op-digest="992feffd37882eb5ce9bfc847b2fa75e"/>
        <lrm_rsc_op id="redis_pre_notify_promote_0" operation="notify" interval="0" call-id="5" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
        <lrm_rsc_op id="redis_post_notify_promote_0" operation="notify" interval="0" call-id="6" rc-code="0" op-status="0" op-digest="a5b2a4f5c557278af14d6cbffc5a229d"/>
      </lrm_resource>
    </lrm_resources></lrm></node_state>
  </status>
</cib>
