# Rules for the store that collects the metrics of all clusters. Each series needs a cluster label.
# See docs/guides/findings/clusters.md.
groups:
- name: candor-clusters
  interval: 2m
  rules:
  # The 15-minute windows bridge a restart or a failover. "max" merges the old and the new leader's series.
  - record: id:candor_vulnerability_clusters:count
    expr: count by (id) (max by (cluster, id) (last_over_time(candor_vulnerability_containers[15m])))

  - record: id:candor_critical_vulnerability_clusters:count
    expr: count by (id) (max by (cluster, id) (last_over_time(candor_vulnerability_containers{severity="CRITICAL"}[15m])))

  - record: id_backlog:candor_vulnerability_first_seen_timestamp_seconds:min
    expr: min by (id, backlog) (last_over_time(candor_vulnerability_first_seen_timestamp_seconds[15m]))

  - record: cluster:candor_last_seen_timestamp_seconds:max
    expr: max by (cluster) (timestamp(candor_vulnerabilities_open))

  # Fires until a day after the first sighting in any cluster. Missing series do not end it, because they do not prove a fix. The last
  # clause also remembers, for a day, an older sighting in a cluster that has gone silent.
  - alert: CandorNewVulnerability
    expr: |
      max by (id) (max_over_time(id:candor_vulnerability_clusters:count[1d]))
      and on (id)
      last_over_time(id_backlog:candor_vulnerability_first_seen_timestamp_seconds:min{backlog="false"}[1d])
      unless on (id)
      min_over_time(id_backlog:candor_vulnerability_first_seen_timestamp_seconds:min[1d]) <= time() - 86400
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: New vulnerability {{ $labels.id }}
      description: "Clusters that have reported {{ $labels.id }} so far: {{ $value }}. More can follow as their scanners rescan. This alert ends after a day, whether or not the vulnerability is fixed."
      dashboard_path: /d/candor-clusters?var-id={{ $labels.id | urlquery }}
      runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorNewVulnerability.md

  # Fires after about 15 minutes, when the cluster's vulnerabilities leave the dashboard. A cluster is forgotten after 7 days.
  - alert: CandorClusterSilent
    expr: time() - max_over_time(cluster:candor_last_seen_timestamp_seconds:max[7d]) > 600
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: Cluster {{ $labels.cluster }} has stopped reporting vulnerabilities.
      description: The last metrics from {{ $labels.cluster }} are {{ $value | humanizeDuration }} old. Its vulnerabilities are unknown, not fixed.
      dashboard_path: /d/candor-clusters
      runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorClusterSilent.md
