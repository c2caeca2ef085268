# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# promtool test rules: what alerts, when, and what does not.

rule_files:
  - ../../contrib/prometheus/holter.rules.yml
evaluation_interval: 30s

tests:
  - name: problems of a cluster
    interval: 30s
    input_series:
      - series: holter_cluster_info{name="shop"}
        values: 1x20
      - series: holter_problem{code="node-unclean", severity="critical", subject="n3", consequence="false", acknowledged="false"}
        values: 1x20
      - series: holter_problem_text{code="node-unclean", subject="n3", text="n3 is lost, and was not fenced"}
        values: 1x20
      - series: holter_problem{code="server-down", severity="critical", subject="web/n3", consequence="true", acknowledged="false"}
        values: 1x20
      - series: holter_problem{code="no-quorum", severity="critical", subject="", consequence="false", acknowledged="true"}
        values: 1x20
      - series: holter_problem{code="node-standby", severity="warning", subject="n2", consequence="false", acknowledged="false"}
        values: 1x20
      - series: holter_problem{code="votes-missing", severity="info", subject="", consequence="false", acknowledged="false"}
        values: 1x20
      - series: holter_cluster_state{state="unknown"}
        values: 0x8 1x12
      - series: node_textfile_mtime_seconds{file="/var/lib/prometheus/node-exporter/holter.prom", instance="n1:9100"}
        values: 0x20
    alert_rule_test:
      - eval_time: 0s
        alertname: ClusterCritical
        exp_alerts: []
      - eval_time: 1m
        alertname: ClusterCritical
        exp_alerts:
          - exp_labels: { code: node-unclean, severity: critical, subject: n3, consequence: "false", acknowledged: "false" }
            exp_annotations:
              summary: "Cluster shop: n3 is lost, and was not fenced"
              description: "For the cause, the evidence and the next command, run holter snapshot on a cluster node."
      - eval_time: 4m
        alertname: ClusterWarning
        exp_alerts: []
      - eval_time: 6m
        alertname: ClusterWarning
        exp_alerts:
          - exp_labels: { code: node-standby, severity: warning, subject: n2, consequence: "false", acknowledged: "false" }
            exp_annotations: # of a holter that does not tell its words
              summary: "Cluster shop: problem node-standby (n2)"
              description: "For the cause, the evidence and the next command, run holter snapshot on a cluster node."
      - eval_time: 4m
        alertname: ClusterUnknown
        exp_alerts: []
      - eval_time: 8m
        alertname: ClusterUnknown
        exp_alerts:
          - exp_labels: { state: unknown, severity: warning }
            exp_annotations:
              summary: "Cluster shop: status unknown"
              description: "For the cause, the evidence and the next command, run holter snapshot on a cluster node."
      - eval_time: 3m
        alertname: ClusterMetricsOld
        exp_alerts: []
      - eval_time: 5m
        alertname: ClusterMetricsOld
        exp_alerts:
          - exp_labels: { file: /var/lib/prometheus/node-exporter/holter.prom, instance: "n1:9100", severity: warning }
            exp_annotations:
              summary: "Cluster metrics on n1:9100 are stale"
              description: "On n1:9100, run: systemctl status holter-metrics.timer holter-metrics.service"
      - eval_time: 10m
        alertname: ClusterUnwatched
        exp_alerts: []

  # It reads two clusters, dies after 10 minutes and answers again after 60. By then the problem of the first is over.
  - name: holter dies
    interval: 30s
    input_series:
      - series: up{job="cluster", instance="n1:9664"}
        values: 1x20 0x99 1x20
      - series: holter_cluster_info{job="cluster", instance="n1:9664", cluster="east", name="east"}
        values: 1x20 stale _x98 1x20
      - series: holter_cluster_info{job="cluster", instance="n1:9664", cluster="west", name="west"}
        values: 1x20 stale _x98 1x20
      - series: holter_cluster_state{job="cluster", instance="n1:9664", cluster="east", state="ok"}
        values: 1x20 stale _x98 1x20
      - series: holter_cluster_state{job="cluster", instance="n1:9664", cluster="west", state="ok"}
        values: 1x20 stale _x98 1x20
      - series: holter_problem{job="cluster", instance="n1:9664", cluster="east", code="node-unclean", severity="critical", subject="n3", consequence="false", acknowledged="false"}
        values: 1x20 stale
      - series: holter_problem_text{job="cluster", instance="n1:9664", cluster="east", code="node-unclean", subject="n3", text="n3 has just been lost"}
        values: 1x5 stale
      - series: holter_problem_text{job="cluster", instance="n1:9664", cluster="east", code="node-unclean", subject="n3", text="n3 is lost"}
        values: _x6 1x14 stale
      # Over before holter dies.
      - series: holter_problem{job="cluster", instance="n1:9664", cluster="west", code="no-quorum", severity="critical", subject="", consequence="false", acknowledged="false"}
        values: 1x10 stale
    alert_rule_test:
      - eval_time: 9m
        alertname: ClusterCritical
        exp_alerts: &lost
          - exp_labels: { job: cluster, instance: "n1:9664", cluster: east, code: node-unclean, severity: critical, subject: n3, consequence: "false", acknowledged: "false" }
            exp_annotations:
              summary: "Cluster east: n3 is lost"
              description: "For the cause, the evidence and the next command, run holter snapshot on a cluster node."
      - eval_time: 11m
        alertname: ClusterCritical
        exp_alerts: *lost
      - eval_time: 55m
        alertname: ClusterCritical
        exp_alerts: *lost
      - eval_time: 62m
        alertname: ClusterCritical
        exp_alerts: []
      - eval_time: 11m
        alertname: ClusterUnwatched
        exp_alerts: []
      - eval_time: 55m
        alertname: ClusterUnwatched
        exp_alerts:
          - exp_labels: { job: cluster, instance: "n1:9664", cluster: east, severity: critical }
            exp_annotations:
              summary: "Cluster east is not being monitored: holter on n1:9664 is not responding"
              description: &unwatched "Its other alerts keep their last state. Check that the host is up, then run: systemctl status holter-serve (or holter-metrics.timer and node_exporter)."
          - exp_labels: { job: cluster, instance: "n1:9664", cluster: west, severity: critical }
            exp_annotations:
              summary: "Cluster west is not being monitored: holter on n1:9664 is not responding"
              description: *unwatched
      - eval_time: 62m
        alertname: ClusterUnwatched
        exp_alerts: []

  # n1 is down for more than a day, and a person has removed n2.
  - name: a host is gone for long
    interval: 4m
    input_series:
      - series: up{job="cluster", instance="n1:9664"}
        values: 1 0x400
      - series: up{job="cluster", instance="n2:9664"}
        values: 1 stale
      - series: holter_cluster_state{job="cluster", instance="n1:9664", state="ok"}
        values: 1 stale
      - series: holter_cluster_state{job="cluster", instance="n2:9664", state="ok"}
        values: 1 stale
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="ClusterUnwatched"})
        eval_time: 23h
        exp_samples:
          - { labels: '{instance="n1:9664"}', value: 1 }
          - { labels: '{instance="n2:9664"}', value: 1 }
      - expr: count by (instance) (ALERTS{alertname="ClusterUnwatched"})
        eval_time: 26h
        exp_samples:
          - { labels: '{instance="n1:9664"}', value: 1 }

  - name: a fault of holter's host is not the cluster's
    interval: 1m
    input_series:
      - series: holter_problem{job="cluster", instance="n1:9664", code="holter-cannot-record", severity="warning", consequence="false", acknowledged="false"}
        values: 1x10
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="HolterFault"}', value: 1 }
