# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Alerts for holter's problems (see holter-problems(7)). They cover all codes, including new ones.
# There is no alert for an effect of another problem, or for a problem that was acknowledged with "holter ack".
#
# If holter, its host or node_exporter dies, ClusterUnwatched fires, and all other alerts keep firing until holter responds again. To clear
# them for a cluster that has been retired, remove its target from Prometheus; they resolve one day later.
#
# To treat one code differently, add a route in Alertmanager: matchers: [ code = "backend-degraded" ].

groups:
  - name: holter
    rules:
      # The rules below need this one first: clusters that were watched within a day, or whose target is down since then.
      - record: holter:unwatched
        expr: |
          (
              max by (job, instance, cluster) (last_over_time(holter_cluster_state[1d]))
            or
              holter:unwatched and on (job, instance) up == 0
          ) unless on (job, instance, cluster) holter_cluster_state

      - alert: ClusterUnwatched
        expr: holter:unwatched
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ with printf "last_over_time(holter_cluster_info{job=%q, instance=%q, cluster=%q}[1d])" $labels.job $labels.instance $labels.cluster | query -}}
            Cluster {{ . | first | label "name" }}{{ else }}The cluster{{ end }} is not being monitored: holter on {{ $labels.instance }} is not responding
          description: "Its other alerts keep their last state. Check that the host is up, then run: systemctl status holter-serve (or holter-metrics.timer and node_exporter)."

      - alert: ClusterCritical
        expr: |
          holter_problem{severity="critical", consequence="false", acknowledged="false"} == 1
            or
          max without (alertname, alertstate) (ALERTS{alertname="ClusterCritical"}) and on (job, instance, cluster) holter:unwatched
        for: 30s
        labels:
          severity: critical
        annotations:
          # "Cluster shop: node2 is lost": the latest text, even if holter has stopped responding.
          summary: &summary >-
            {{ $of := printf "job=%q, instance=%q, cluster=%q" $labels.job $labels.instance $labels.cluster -}}
            {{ $text := printf "holter_problem_text{%s, code=%q, subject=%q}" $of $labels.code $labels.subject -}}
            {{ with printf "last_over_time(holter_cluster_info{%s}[1d])" $of | query -}}
            Cluster {{ . | first | label "name" }}{{ else }}The cluster{{ end }}:
            {{ with printf "%s or topk(1, max_over_time(timestamp(%s)[1d:1m]))" $text $text | query -}}
            {{ . | first | label "text" }}
            {{- else }}{{ if $labels.code }}problem {{ $labels.code }}{{ with $labels.subject }} ({{ . }}){{ end }}{{ else }}status unknown{{ end }}{{ end }}
          description: &description "For the cause, the evidence and the next command, run holter snapshot on a cluster node."

      - alert: ClusterWarning
        expr: |
          holter_problem{severity="warning", consequence="false", acknowledged="false", code!~"holter-cannot-.+"} == 1
            or
          max without (alertname, alertstate) (ALERTS{alertname="ClusterWarning"}) and on (job, instance, cluster) holter:unwatched
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: *summary
          description: *description

      # An unknown status may hide a problem.
      - alert: ClusterUnknown
        expr: |
          holter_problem{severity="unknown", consequence="false", acknowledged="false"} == 1
            or on (job, instance, cluster)
          holter_cluster_state{state="unknown"} == 1
            or
          max without (alertname, alertstate) (ALERTS{alertname="ClusterUnknown"}) and on (job, instance, cluster) holter:unwatched
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: *summary
          description: *description

      # holter cannot record or notify. If it cannot poll, ClusterUnknown fires.
      - alert: HolterFault
        expr: |
          holter_problem{severity="warning", acknowledged="false", code=~"holter-cannot-.+"} == 1
            or
          max without (alertname, alertstate) (ALERTS{alertname="HolterFault"}) and on (job, instance, cluster) holter:unwatched
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: *summary
          description: "The fault is on {{ $labels.instance }}. There, run: journalctl -u holter-record -u holter-serve"

      # For holter-metrics.timer: the file exists, but is no longer updated.
      - alert: ClusterMetricsOld
        expr: |
          time() - node_textfile_mtime_seconds{file=~".*holter\\.prom"} > 180
            or
          max without (alertname, alertstate) (ALERTS{alertname="ClusterMetricsOld"}) and on (job, instance) holter:unwatched
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Cluster metrics on {{ $labels.instance }} are stale"
          description: "On {{ $labels.instance }}, run: systemctl status holter-metrics.timer holter-metrics.service"
