apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: controller-manager-rules
  namespace: system
spec:
  groups:
  - name: candor
    rules:
    # After a crash, another replica becomes active when the lease expires, which takes about 3 minutes.
    - alert: CandorDown
      expr: absent(leader_election_master_status{job="candor"} == 1)
      for: 10m
      labels:
        severity: critical
      annotations:
        summary: Candor has no active replica.
        description: Prometheus has not found an active replica for 10 minutes. Findings and Fleet Management are not being updated.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorDown.md

    # Standby replicas do not read reports, so this alert requires a leader. If there is no leader, CandorDown fires instead.
    - alert: CandorProviderDown
      expr: |
        max by (namespace, provider) (candor_provider_up{job="candor"}) == 0
        and
        max by (namespace, provider) (candor_provider_selected{job="candor"}) == 1
        unless on (namespace)
        max by (namespace) (leader_election_master_status{job="candor"}) == 0
      for: 30m
      labels:
        severity: warning
      annotations:
        summary: Reports from {{ $labels.provider }} cannot be read.
        description: Candor has been unable to read reports from {{ $labels.provider }} for 30 minutes. New problems are not being detected.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorProviderDown.md

    # Candor routinely drops its own reports, reports about the scanner's Jobs, and unscanned images. The expression's second half detects
    # the first dropped report. increase() misses that report because the counter does not exist until then.
    - alert: CandorReportsDropped
      expr: |
        sum by (namespace, provider, reason) (increase(candor_reports_dropped_total{job="candor", reason!~"scan_job|own_report|not_scanned|cluster_limit"}[1h])) > 0
        or
        (
          sum by (namespace, provider, reason) (candor_reports_dropped_total{job="candor", reason!~"scan_job|own_report|not_scanned|cluster_limit"})
          unless
          sum by (namespace, provider, reason) (candor_reports_dropped_total{job="candor", reason!~"scan_job|own_report|not_scanned|cluster_limit"} offset 1h)
        ) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Reports from {{ $labels.provider }} are being dropped.
        description: "Candor dropped reports from {{ $labels.provider }} in the last hour. Reason: {{ $labels.reason }}."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorReportsDropped.md

    - alert: CandorMemoryLimitReached
      expr: max by (namespace) (candor_reports_incomplete{job="candor", reason="cluster_limit"}) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: The cluster has more reports than fit in Candor's memory.
        description: Candor omits the least severe entries from {{ $value }} reports, and cannot resolve their Findings.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorMemoryLimitReached.md

    - alert: CandorTooManyFindings
      expr: max by (namespace) (candor_closed_findings_ratio{job="candor"}) > 1
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: The cluster has more Findings than Candor's memory limit is sized for.
        description: The Findings that are no longer open have reached {{ $value | humanizePercentage }} of the capacity.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorTooManyFindings.md

    # Each test request briefly lifts the pause, so the expression looks back 5 minutes. The alert waits 30 minutes to ignore short outages.
    - alert: CandorLLMPaused
      expr: max by (namespace) (max_over_time(candor_llm_paused{job="candor"}[5m])) == 1
      for: 30m
      labels:
        severity: warning
      annotations:
        summary: The LLM service is unavailable.
        description: The LLM service has been rejecting requests or failing to respond for 30 minutes. New Findings are not being explained.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorLLMPaused.md

    # A failure rate of a few percent is normal for any model. A sample of fewer than 5 requests is too small to be meaningful.
    - alert: CandorLLMFailing
      expr: |
        sum by (namespace, model) (increase(candor_llm_calls_total{job="candor", outcome!="Succeeded"}[1h]))
        /
        sum by (namespace, model) (increase(candor_llm_calls_total{job="candor"}[1h]))
        > 0.5
        and
        sum by (namespace, model) (increase(candor_llm_calls_total{job="candor"}[1h])) >= 5
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Most LLM requests to {{ $labels.model }} are failing.
        description: "{{ $value | humanizePercentage }} of the requests to {{ $labels.model }} failed in the last hour."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorLLMFailing.md

    # A request can use up to 12,000 tokens, so the budget can be exhausted before the metric reaches 0.
    - alert: CandorBudgetExhausted
      expr: |
        max by (namespace, unit) (candor_budget_remaining{job="candor", unit="calls"}) == 0
        or
        max by (namespace, unit) (candor_budget_remaining{job="candor", unit="tokens"}) < 12000
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: The cluster's LLM budget is exhausted ({{ $labels.unit }}).
        description: "The LLM budget has been exhausted for an hour ({{ $value | humanize }} {{ $labels.unit }} left). New Findings will be explained after the budget resets."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorBudgetExhausted.md

    # Fires if the budget would be used up within 4 hours at the past hour's rate.
    - alert: CandorSpendingFast
      expr: |
        max by (namespace, unit) (candor_budget_remaining{job="candor"})
        <
        4 * (
          max by (namespace, unit) (candor_budget_remaining{job="candor"} offset 1h)
          -
          max by (namespace, unit) (candor_budget_remaining{job="candor"})
        )
        and
        max by (namespace, unit) (candor_budget_remaining{job="candor"}) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: The cluster's LLM budget will run out within 4 hours ({{ $labels.unit }}).
        description: "At the current rate, the remaining {{ $value | humanize }} {{ $labels.unit }} will last less than 4 hours."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorSpendingFast.md

    # A failed notification is retried at least once an hour.
    - alert: CandorNotificationsFailing
      expr: max by (namespace, sink_type, reason) (candor_notification_sinks{job="candor", reason=~"DeliveryFailed|MessageNotBuilt|SinkMisconfigured"}) > 0
      for: 30m
      labels:
        severity: warning
      annotations:
        summary: "Notifications to {{ $labels.sink_type }} sinks are failing: {{ $labels.reason }}."
        description: "{{ $value }} {{ $labels.sink_type }} sinks have not been ready for 30 minutes. Once they recover, Candor will send all changes since the last notification."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorNotificationsFailing.md

    # Single containers get Findings instead. Two hours are enough for the first scan of most clusters.
    - alert: CandorContainersNotScanned
      expr: |
        1 - max by (namespace) (candor_coverage_covered_containers{job="candor"} + candor_coverage_suppressed_containers{job="candor"})
          / max by (namespace) (candor_coverage_containers{job="candor"}) > 0.1
      for: 2h
      labels:
        severity: warning
      annotations:
        summary: Containers are not scanned for vulnerabilities.
        description: "{{ $value | humanizePercentage }} of the running containers have no current vulnerability report and no Suppression."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorContainersNotScanned.md

    # A failed download is retried every five minutes.
    - alert: CandorVEXSourceFailing
      expr: max by (namespace, reason) (candor_vex_sources{job="candor", reason=~"DocumentUnavailable|DocumentInvalid"}) > 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: "VEXSources are failing: {{ $labels.reason }}."
        description: "{{ $value }} VEXSources have had no valid document for an hour. Their suppressions end 30 days after the first failure."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorVEXSourceFailing.md

    # A failed download is retried every 30 minutes.
    - alert: CandorExploitDataOutdated
      expr: min by (namespace) (candor_exploit_data_up{job="candor"}) == 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: Candor has no current exploit data.
        description: The KEV catalog or the EPSS scores have been unreadable or outdated for an hour. Without a current catalog, new exploits go unnoticed.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorExploitDataOutdated.md

    # A rate limit ends by itself.
    - alert: CandorGitAccessFailing
      expr: max by (namespace, reason) (candor_git_access_failures{job="candor", reason!="GitRateLimited"}) > 0
      for: 30m
      labels:
        severity: warning
      annotations:
        summary: "Candor cannot access a Git repository: {{ $labels.reason }}."
        description: Access to a Git repository has failed for 30 minutes. Candor opens no pull requests there, even for exploited vulnerabilities.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorGitAccessFailing.md

    # Candor has already waited for lasting evidence, so the alert does not wait again. It outlasts a restart of the manager.
    - alert: CandorRolloutFailed
      expr: max by (namespace, down, staging) (max_over_time(candor_failed_rollouts{job="candor", down="true", staging="false"}[5m])) > 0
      labels:
        severity: critical
      annotations:
        summary: A workload is down with an image update.
        description: "Affected workloads: {{ $value }}. For their names and the way back, run kubectl candor updates -A."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorRolloutFailed.md

    - alert: CandorRolloutFailed
      expr: |
        max by (namespace, down, staging) (max_over_time(candor_failed_rollouts{job="candor", staging="true"}[5m])) > 0
        or
        max by (namespace, down, staging) (max_over_time(candor_failed_rollouts{job="candor", down="false"}[5m])) > 0
      labels:
        severity: warning
      annotations:
        summary: A workload has failed with an image update{{ if eq $labels.staging "true" }} in staging{{ end }}.
        description: "Affected workloads: {{ $value }}. For their names and the way back, run kubectl candor updates -A."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorRolloutFailed.md

    # Conflicts alone cause an error rate of less than 10%. The alert waits 30 minutes to ignore short API server outages.
    - alert: CandorReconcileErrors
      expr: |
        sum by (namespace, controller) (rate(controller_runtime_reconcile_errors_total{job="candor"}[15m]))
        /
        sum by (namespace, controller) (rate(controller_runtime_reconcile_total{job="candor"}[15m]))
        > 0.1
      for: 30m
      labels:
        severity: warning
      annotations:
        summary: The {{ $labels.controller }} controller has a high error rate.
        description: "{{ $value | humanizePercentage }} of the {{ $labels.controller }} controller's reconciliations are failing. The error rate has been high for 30 minutes."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorReconcileErrors.md

    # LLM requests take up to 4 minutes, and other reconciliations take up to 2 minutes. Standby replicas do not enqueue any work.
    - alert: CandorQueueStuck
      expr: |
        sum by (namespace, controller) (workqueue_depth{job="candor"}) > 0
        and
        sum by (namespace, controller) (increase(controller_runtime_reconcile_total{job="candor"}[10m])) == 0
      for: 10m
      labels:
        severity: critical
      annotations:
        summary: The {{ $labels.controller }} controller is not processing its queue.
        description: "{{ $value | humanize }} resources are waiting for the {{ $labels.controller }} controller, which has not finished a reconciliation in 20 minutes."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorQueueStuck.md

    # Missing credentials do not trigger this alert. The metric stays at 1 until a request succeeds, so no lookback is needed.
    - alert: CandorFleetPaused
      expr: max by (namespace, reason) (fleet_api_paused{job="candor", reason=~"AuthFailed|BaseURLWrong"}) == 1
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "Requests to Fleet Management are paused: {{ $labels.reason }}."
        description: Requests to Fleet Management have been paused for 15 minutes because the URL or credentials are wrong. Changes are not being applied.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetPaused.md

    # Candor lists pipelines and collectors every few minutes, even if no resources exist. Invalid credentials trigger CandorFleetPaused
    # instead.
    - alert: CandorFleetUnreachable
      expr: |
        sum by (namespace) (increase(fleet_api_errors_total{job="candor"}[15m])) > 0
        unless
        sum by (namespace) (increase(fleet_api_request_duration_seconds_count{job="candor", status="ok"}[15m])) > 0
        unless
        max by (namespace) (max_over_time(fleet_api_paused{job="candor", reason=~"AuthFailed|BaseURLWrong"}[5m])) == 1
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Fleet Management is unavailable.
        description: All requests to Fleet Management have been failing for 15 minutes. Changes are not being applied.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetUnreachable.md

    # At the default rate, a request waits 0.3 s for each request ahead of it. If the delay stays above 5 s, the queue is not draining.
    - alert: CandorFleetRateLimited
      expr: |
        histogram_quantile(0.95, sum by (namespace, le) (rate(fleet_api_rate_limiter_wait_duration_seconds_bucket{job="candor"}[5m]))) > 5
        or
        max by (namespace) (avg_over_time(fleet_api_paused{job="candor", reason="RateLimited"}[15m])) > 0.5
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Requests to Fleet Management are being rate limited.
        description: Requests to Fleet Management have been throttled for the last 15 minutes. Changes are taking longer to reach collectors.
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetRateLimited.md

    # The expression excludes intentional states (NoCredentials, Paused, DryRun), states that clear on their own (NotRegistered, NoMatch,
    # RateLimited, Applying), reasons that have their own alerts, and CollectorsFailed, which repeats the state of Collectors.
    - alert: CandorFleetNotReady
      expr: |
        max by (namespace, kind, reason) (
          fleet_resources{job="candor", ready="False", reason!~"NoCredentials|Paused|DryRun|NotRegistered|NoMatch|RateLimited|Applying|CollectorsFailed|AuthFailed|Contended|DeleteFailed|RemovalSuspended|Stalled|SourceFailed|SecretUnreadable"}
        ) > 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: "{{ $labels.kind }} resources are not ready: {{ $labels.reason }}."
        description: "{{ $value }} {{ $labels.kind }} resources have not been ready for an hour."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetNotReady.md

    # If records are missing because of a temporary error, the next successful fetch cancels the removal.
    - alert: CandorFleetRemovalSuspended
      expr: max by (namespace, kind, reason) (fleet_resources{job="candor", ready="False", reason=~"RemovalSuspended|Stalled"}) > 0
      for: 30m
      labels:
        severity: warning
      annotations:
        summary: "A mass removal is suspended and needs approval: {{ $labels.kind }}."
        description: "{{ $value }} {{ $labels.kind }} resources have been waiting for approval for 30 minutes. Nothing has been removed."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetRemovalSuspended.md

    # Failed fetches are retried at least once per interval.
    - alert: CandorFleetSourceFailing
      expr: max by (namespace, reason) (fleet_resources{job="candor", kind="ExternalAttributeSync", ready="False", reason=~"SourceFailed|SecretUnreadable"}) > 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: "An external attribute source cannot be read: {{ $labels.reason }}."
        description: "{{ $value }} ExternalAttributeSyncs have been failing for an hour. Collectors keep their attributes, which may be outdated."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetSourceFailing.md

    # A collector that rejects one pipeline loads no change to any of its pipelines.
    - alert: CandorFleetConfigurationRejected
      expr: max by (namespace) (fleet_pipelines_rejected{job="candor"}) > 0
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: Collectors reject their configuration.
        description: "The collectors of {{ $value }} Pipelines have been rejecting their configuration for 10 minutes."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetConfigurationRejected.md

    # The Contended reason clears every 15 minutes, when Candor retries the correction, so the expression looks back 30 minutes.
    - alert: CandorFleetContended
      expr: max by (namespace) (max_over_time(fleet_resources{job="candor", kind="Pipeline", ready="False", reason="Contended"}[30m])) > 0
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Another client is reverting changes to pipelines.
        description: "Another client keeps reverting Candor's changes to {{ $value }} pipelines."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetContended.md

    # Candor retries a failed deletion every 5 minutes.
    - alert: CandorFleetDeletionBlocked
      expr: max by (namespace, kind, reason) (fleet_deletions_blocked{job="candor"}) > 0
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: "{{ $labels.kind }} resources cannot be deleted: {{ $labels.reason }}."
        description: "Candor has been unable to remove {{ $value }} {{ $labels.kind }} resources from Fleet Management for 15 minutes. They are stuck in the Terminating state."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetDeletionBlocked.md

    # With --gc-orphans, Candor deletes orphans on the second poll, after 10 minutes by default.
    - alert: CandorFleetOrphans
      expr: max by (namespace) (fleet_pipelines_orphaned{job="candor"}) > 0
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: Fleet Management contains orphaned pipelines.
        description: "{{ $value }} pipelines that this cluster created have been orphaned for an hour. Collectors still run them, although their Pipeline resources no longer exist."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetOrphans.md

    # The limits apply to the whole stack. Alerting at 90% leaves time to request a higher limit.
    - alert: CandorFleetNearLimit
      expr: |
        max by (namespace, kind) (fleet_stack_objects{job="candor"})
        /
        max by (namespace, kind) (label_replace(fleet_stack_limit{job="candor", limit!="requests_per_second"}, "kind", "$1", "limit", "(.+)"))
        >= 0.9
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: The Fleet Management stack is close to its limit for {{ $labels.kind }}.
        description: "The stack is using {{ $value | humanizePercentage }} of its limit for {{ $labels.kind }}."
        runbook_url: https://github.com/candor-dev/candor/blob/main/docs/runbooks/CandorFleetNearLimit.md
