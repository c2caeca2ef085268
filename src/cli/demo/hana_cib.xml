<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<!-- Copyright The holter authors -->
<!-- The cluster of `holter demo hana`: SAP HANA on two sites, with system replication, as SUSE's guide for the performance
     optimized scenario sets it up. The build makes a C string of this file. What HANA and its agents say of themselves is
     added by hana.c. Addresses are for documentation (RFC 5737). -->
<cib validate-with="pacemaker-3.2" crm_feature_set="3.1.0" admin_epoch="0" epoch="58" num_updates="0" have-quorum="1" dc-uuid="1" cib-last-written="Mon Nov 16 09:12:44 2026" update-origin="halle1" update-client="cibadmin" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="hana_cluster"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="true"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-stonith-timeout" name="stonith-timeout" value="150"/>
      </cluster_property_set>
      <cluster_property_set id="SAPHanaSR"/>
    </crm_config>
    <nodes>
      <node id="1" uname="halle1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-hana_dmo_site" name="hana_dmo_site" value="HALLE"/>
          <nvpair id="nodes-1-hana_dmo_vhost" name="hana_dmo_vhost" value="halle1"/>
          <nvpair id="nodes-1-hana_dmo_remoteHost" name="hana_dmo_remoteHost" value="jena1"/>
          <nvpair id="nodes-1-hana_dmo_srmode" name="hana_dmo_srmode" value="sync"/>
          <nvpair id="nodes-1-hana_dmo_op_mode" name="hana_dmo_op_mode" value="logreplay"/>
        </instance_attributes>
      </node>
      <node id="2" uname="jena1">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-hana_dmo_site" name="hana_dmo_site" value="JENA"/>
          <nvpair id="nodes-2-hana_dmo_vhost" name="hana_dmo_vhost" value="jena1"/>
          <nvpair id="nodes-2-hana_dmo_remoteHost" name="hana_dmo_remoteHost" value="halle1"/>
          <nvpair id="nodes-2-hana_dmo_srmode" name="hana_dmo_srmode" value="sync"/>
          <nvpair id="nodes-2-hana_dmo_op_mode" name="hana_dmo_op_mode" value="logreplay"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="stonith-sbd" class="stonith" type="external/sbd">
        <instance_attributes id="stonith-sbd-params">
          <nvpair id="stonith-sbd-pcmk_delay_max" name="pcmk_delay_max" value="30s"/>
          <nvpair id="stonith-sbd-pcmk_host_list" name="pcmk_host_list" value="halle1 jena1"/>
        </instance_attributes>
      </primitive>
      <clone id="cln_SAPHanaTopology_DMO_HDB10">
        <meta_attributes id="cln_SAPHanaTopology_DMO_HDB10-meta">
          <nvpair id="cln_SAPHanaTopology_DMO_HDB10-clone-node-max" name="clone-node-max" value="1"/>
          <nvpair id="cln_SAPHanaTopology_DMO_HDB10-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="rsc_SAPHanaTopology_DMO_HDB10" class="ocf" provider="suse" type="SAPHanaTopology">
          <instance_attributes id="rsc_SAPHanaTopology_DMO_HDB10-params">
            <nvpair id="rsc_SAPHanaTopology_DMO_HDB10-SID" name="SID" value="DMO"/>
            <nvpair id="rsc_SAPHanaTopology_DMO_HDB10-InstanceNumber" name="InstanceNumber" value="10"/>
          </instance_attributes>
          <operations>
            <op id="rsc_SAPHanaTopology_DMO_HDB10-monitor-50" name="monitor" interval="50" timeout="600"/>
          </operations>
        </primitive>
      </clone>
      <clone id="msl_SAPHana_DMO_HDB10">
        <meta_attributes id="msl_SAPHana_DMO_HDB10-meta">
          <nvpair id="msl_SAPHana_DMO_HDB10-promotable" name="promotable" value="true"/>
          <nvpair id="msl_SAPHana_DMO_HDB10-clone-max" name="clone-max" value="2"/>
          <nvpair id="msl_SAPHana_DMO_HDB10-clone-node-max" name="clone-node-max" value="1"/>
          <nvpair id="msl_SAPHana_DMO_HDB10-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="rsc_SAPHana_DMO_HDB10" class="ocf" provider="suse" type="SAPHana">
          <instance_attributes id="rsc_SAPHana_DMO_HDB10-params">
            <nvpair id="rsc_SAPHana_DMO_HDB10-SID" name="SID" value="DMO"/>
            <nvpair id="rsc_SAPHana_DMO_HDB10-InstanceNumber" name="InstanceNumber" value="10"/>
            <nvpair id="rsc_SAPHana_DMO_HDB10-PREFER_SITE_TAKEOVER" name="PREFER_SITE_TAKEOVER" value="true"/>
            <nvpair id="rsc_SAPHana_DMO_HDB10-DUPLICATE_PRIMARY_TIMEOUT" name="DUPLICATE_PRIMARY_TIMEOUT" value="7200"/>
            <nvpair id="rsc_SAPHana_DMO_HDB10-AUTOMATED_REGISTER" name="AUTOMATED_REGISTER" value="false"/>
          </instance_attributes>
          <operations>
            <op id="rsc_SAPHana_DMO_HDB10-promote-0" name="promote" interval="0" timeout="900"/>
            <op id="rsc_SAPHana_DMO_HDB10-monitor-60" name="monitor" interval="60" role="Master" timeout="700"/>
            <op id="rsc_SAPHana_DMO_HDB10-monitor-61" name="monitor" interval="61" role="Slave" timeout="700"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc_ip_DMO_HDB10" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc_ip_DMO_HDB10-params">
          <nvpair id="rsc_ip_DMO_HDB10-ip" name="ip" value="192.0.2.60"/>
        </instance_attributes>
        <operations>
          <op id="rsc_ip_DMO_HDB10-monitor-10" name="monitor" interval="10" timeout="20"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col_saphana_ip_DMO_HDB10" rsc="rsc_ip_DMO_HDB10" with-rsc="msl_SAPHana_DMO_HDB10" with-rsc-role="Master" score="2000"/>
      <rsc_order id="ord_SAPHana_DMO_HDB10" first="cln_SAPHanaTopology_DMO_HDB10" then="msl_SAPHana_DMO_HDB10" kind="Optional"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="1000"/>
        <nvpair id="rsc-options-migration-threshold" name="migration-threshold" value="5000"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="halle1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="jena1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
