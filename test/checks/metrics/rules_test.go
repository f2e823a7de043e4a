// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

// withTarget adds the target labels for the given pod to each series description.
func withTarget(pod string, descriptions ...string) []string {
	target := fmt.Sprintf(`namespace="candor-system", job="candor", pod=%q`, pod)
	filled := make([]string, 0, len(descriptions))
	for _, d := range descriptions {
		filled = append(filled, strings.NewReplacer("{}", "{"+target+"}", "{", "{"+target+", ").Replace(d))
	}
	return filled
}

// healthySeries returns the series of a healthy leader, plus any additional series.
func healthySeries(more ...string) []string {
	return withTarget("candor-0", append([]string{
		`leader_election_master_status{} 1x400`,
		`candor_provider_up{provider="trivy"} 1x400`,
		`candor_provider_selected{provider="trivy"} 1x400`,
		`candor_provider_up{provider="rhacs"} 0x400`,
		`candor_provider_selected{provider="rhacs"} 0x400`,
		`candor_llm_paused{} 0x400`,
		`candor_budget_remaining{unit="calls"} 200x400`,
		`candor_budget_remaining{unit="tokens"} 1000000x400`,
		`candor_llm_calls_total{model="m", outcome="Succeeded"} 0+1x400`,
		`controller_runtime_reconcile_total{controller="finding", result="success"} 0+10x400`,
		`controller_runtime_reconcile_errors_total{controller="finding"} 0x400`,
		`workqueue_depth{controller="finding", name="finding", priority="0"} 0x400`,
		`fleet_api_paused{reason="AuthFailed"} 0x400`,
		`fleet_api_paused{reason="BaseURLWrong"} 0x400`,
		`fleet_api_paused{reason="NoCredentials"} 0x400`,
		`fleet_api_paused{reason="RateLimited"} 0x400`,
		`fleet_pipelines_orphaned{} 0x400`,
		`fleet_pipelines_rejected{} 0x400`,
		`fleet_resources{kind="Pipeline", ready="True", reason="Synced"} 40x400`,
		`fleet_stack_objects{kind="pipelines"} 50x400`,
		`fleet_stack_objects{kind="collectors"} 300x400`,
		`fleet_stack_limit{limit="pipelines"} 100x400`,
		`fleet_stack_limit{limit="requests_per_second"} 3x400`,
	}, more...)...)
}

func fleetScenarios() map[string]scenario {
	const warning = `severity="warning"}`
	wait := func(upTo5s, upTo10s string) []string {
		return healthySeries(`fleet_api_rate_limiter_wait_duration_seconds_bucket{le="5"} `+upTo5s, `fleet_api_rate_limiter_wait_duration_seconds_bucket{le="10"} `+upTo10s,
			`fleet_api_rate_limiter_wait_duration_seconds_bucket{le="+Inf"} `+upTo10s)
	}
	rateLimited := []string{`CandorFleetRateLimited{namespace="candor-system", ` + warning}
	return map[string]scenario{
		"Fleet Management rejects the credentials for 20 minutes": {
			replaceSeries(healthySeries(), `fleet_api_paused{reason="AuthFailed"} 0x60 1x100`), 80 * time.Minute,
			[]string{`CandorFleetPaused{namespace="candor-system", reason="AuthFailed", ` + warning},
		},
		"all requests to Fleet Management fail": {
			healthySeries(
				`fleet_api_errors_total{operation="/pipeline.v1.PipelineService/ListPipelines", status="unavailable"} 0x60 1+1x100`,
				`fleet_api_request_duration_seconds_count{operation="/pipeline.v1.PipelineService/ListPipelines", status="ok"} 60x160`,
			), 100 * time.Minute,
			[]string{`CandorFleetUnreachable{namespace="candor-system", ` + warning},
		},
		"every other request to Fleet Management fails": {
			healthySeries(
				`fleet_api_errors_total{operation="/pipeline.v1.PipelineService/ListPipelines", status="unavailable"} 0+1x160`,
				`fleet_api_request_duration_seconds_count{operation="/pipeline.v1.PipelineService/ListPipelines", status="ok"} 0+1x160`,
			), 100 * time.Minute, nil,
		},
		"Fleet Management rejects the credentials for 10 minutes": {replaceSeries(healthySeries(), `fleet_api_paused{reason="AuthFailed"} 0x60 1x100`), 71 * time.Minute, nil},
		"no credentials are configured": {
			replaceSeries(healthySeries(`fleet_resources{kind="Collector", ready="False", reason="NoCredentials"} 9x400`), `fleet_api_paused{reason="NoCredentials"} 1x400`), 5 * time.Hour, nil,
		},
		"half of the requests are throttled":                     {wait("0+1x400", "0+2x400"), 2 * time.Hour, rateLimited},
		"1% of the requests are throttled":                       {wait("0+99x400", "0+100x400"), 2 * time.Hour, nil},
		"requests are throttled for 5 minutes":                   {wait("0+1x60 60x5 61+1x300", "0+1x60 65x5 66+1x300"), 70 * time.Minute, nil},
		"Fleet Management rate-limits requests most of the time": {replaceSeries(healthySeries(), `fleet_api_paused{reason="RateLimited"} 0x60 1 1 0 1 1 0 1 1 0 1 1 0 1 1 0 1 1 0 1 1 0 1 1 0 1 1 0 1 1 0`), 89 * time.Minute, rateLimited},
		"Fleet Management sometimes rate-limits requests":        {replaceSeries(healthySeries(), `fleet_api_paused{reason="RateLimited"} 0x60 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0`), 89 * time.Minute, nil},
		"Fleet Management rejects specs for an hour": {
			healthySeries(`fleet_resources{kind="Pipeline", ready="False", reason="ValidationError"} 2x400`), 61 * time.Minute,
			[]string{`CandorFleetNotReady{namespace="candor-system", kind="Pipeline", reason="ValidationError", ` + warning},
		},
		"Fleet Management rejects specs for 30 minutes": {healthySeries(`fleet_resources{kind="Pipeline", ready="False", reason="ValidationError"} _x60 2x400`), 90 * time.Minute, nil},
		"resources are not ready for expected or temporary reasons": {
			healthySeries(
				`fleet_resources{kind="Pipeline", ready="False", reason="Paused"} 1x400`, `fleet_resources{kind="Pipeline", ready="False", reason="DryRun"} 1x400`,
				`fleet_resources{kind="Collector", ready="False", reason="NotRegistered"} 1x400`, `fleet_resources{kind="Collector", ready="Unknown", reason="RateLimited"} 1x400`,
				`fleet_resources{kind="ExternalAttributeSync", ready="False", reason="Applying"} 1x400`,
				`fleet_resources{kind="RemoteAttributePolicy", ready="False", reason="CollectorsFailed"} 1x400`,
				`fleet_resources{kind="RemoteAttributePolicy", ready="False", reason="NoMatch"} 1x400`), 3 * time.Hour, nil,
		},
		"removals need approval": {
			healthySeries(`fleet_resources{kind="PipelineDiscovery", ready="False", reason="RemovalSuspended"} _x60 1x400`,
				`fleet_resources{kind="ExternalAttributeSync", ready="False", reason="Stalled"} _x60 2x400`), 3 * time.Hour,
			[]string{`CandorFleetRemovalSuspended{namespace="candor-system", kind="ExternalAttributeSync", reason="Stalled", ` + warning, `CandorFleetRemovalSuspended{namespace="candor-system", kind="PipelineDiscovery", reason="RemovalSuspended", ` + warning},
		},
		"a removal needed approval for a short time": {
			healthySeries(`fleet_resources{kind="ExternalAttributeSync", ready="False", reason="Stalled"} _x60 1x15 _x200`), 80 * time.Minute, nil,
		},
		"a source fails for 2 hours": {
			healthySeries(`fleet_resources{kind="ExternalAttributeSync", ready="False", reason="SourceFailed"} _x60 1x400`), 3 * time.Hour,
			[]string{`CandorFleetSourceFailing{namespace="candor-system", reason="SourceFailed", ` + warning},
		},
		"a source fails for 30 minutes": {
			healthySeries(`fleet_resources{kind="ExternalAttributeSync", ready="False", reason="SourceFailed"} _x60 1x30 _x200`), 100 * time.Minute, nil,
		},
		"another client undoes each correction": {
			healthySeries(`fleet_resources{kind="Pipeline", ready="False", reason="Contended"} _x60 1x14 _x9 1x14 _x9 1x14 _x200`), 100 * time.Minute,
			[]string{`CandorFleetContended{namespace="candor-system", ` + warning},
		},
		"another client stopped undoing corrections": {
			healthySeries(`fleet_resources{kind="Pipeline", ready="False", reason="Contended"} _x60 1x14 _x300`), 3 * time.Hour, nil,
		},
		"a resource cannot be deleted": {
			healthySeries(`fleet_deletions_blocked{kind="Collector", reason="SyncFailed"} 3x400`, `fleet_resources{kind="Collector", ready="False", reason="DeleteFailed"} 3x400`), 2 * time.Hour,
			[]string{`CandorFleetDeletionBlocked{namespace="candor-system", kind="Collector", reason="SyncFailed", ` + warning},
		},
		"a resource cannot be deleted for 5 minutes": {healthySeries(`fleet_deletions_blocked{kind="Collector", reason="SyncFailed"} _x60 3x5 _x300`), 70 * time.Minute, nil},
		"collectors reject their configuration": {
			replaceSeries(healthySeries(), `fleet_pipelines_rejected{} 0x60 2x300`), 75 * time.Minute,
			[]string{`CandorFleetConfigurationRejected{namespace="candor-system", ` + warning},
		},
		"a rejected change is reverted within 5 minutes": {replaceSeries(healthySeries(), `fleet_pipelines_rejected{} 0x60 2x5 0x300`), 65 * time.Minute, nil},
		"pipelines are orphaned": {
			replaceSeries(healthySeries(), `fleet_pipelines_orphaned{} 0x60 4x300`), 125 * time.Minute,
			[]string{`CandorFleetOrphans{namespace="candor-system", ` + warning},
		},
		"orphaned pipelines are deleted": {replaceSeries(healthySeries(), `fleet_pipelines_orphaned{} 0x60 4x10 0x300`), 125 * time.Minute, nil},
		"the stack is close to its pipeline limit": {
			replaceSeries(append(healthySeries(), withTarget("candor-1", `fleet_pipelines_orphaned{} 0x400`)...), `fleet_stack_objects{kind="pipelines"} 50x60 95x300`), 80 * time.Minute,
			[]string{`CandorFleetNearLimit{namespace="candor-system", kind="pipelines", ` + warning},
		},
	}
}

// replaceSeries merges the changes into the given series. Each change replaces any existing series that has the same metric name and
// labels.
func replaceSeries(series []string, changes ...string) []string {
	for _, change := range withTarget("candor-0", changes...) {
		name := change[:strings.LastIndex(change, "}")]
		series = append(slices.DeleteFunc(slices.Clone(series), func(s string) bool { return strings.HasPrefix(s, name+"}") }), change)
	}
	return series
}

// scenario is an alerting test case. It holds the input series, the evaluation time and the alerts that are expected to fire.
type scenario struct {
	series []string
	at     time.Duration
	want   []string
}

func TestAlertsFireInEachScenario(t *testing.T) {
	rules := filepath.Join(t.TempDir(), "rules.yaml")
	NewWithT(t).Expect(os.WriteFile(rules, ruleGroups(t), 0o600)).To(Succeed())
	promtool(t, "check", "rules", "--lint-fatal", rules)
	standby := withTarget("candor-1", `leader_election_master_status{} 0x400`, `candor_provider_up{provider="trivy"} 0x400`,
		`candor_provider_selected{provider="trivy"} 1x400`)
	down := `CandorDown{severity="critical"}`
	scenarios := map[string]scenario{
		"healthy leader and standby replica": {append(healthySeries(), standby...), 3 * time.Hour, nil},
		"leader without a model":             {withTarget("candor-0", `leader_election_master_status{} 1x400`, `candor_provider_up{provider="trivy"} 1x400`), 3 * time.Hour, nil},
		"no metrics for 10 minutes":          {nil, 10 * time.Minute, []string{down}},
		"no metrics for 9 minutes":           {nil, 9 * time.Minute, nil},
		"all replicas are on standby":        {standby, time.Hour, []string{down}},
		"the leader changes after a crash":   {append(withTarget("candor-0", `leader_election_master_status{} 1x60`), withTarget("candor-1", `leader_election_master_status{} 0x63 1x200`)...), 75 * time.Minute, nil},
		"a provider's reports are not watched": {
			replaceSeries(healthySeries(), `candor_provider_up{provider="trivy"} 1x60 0x100`), 95 * time.Minute,
			[]string{`CandorProviderDown{namespace="candor-system", provider="trivy", severity="warning"}`},
		},
		"a provider's reports are not watched for 20 minutes": {replaceSeries(healthySeries(), `candor_provider_up{provider="trivy"} 1x60 0x100`), 81 * time.Minute, nil},
		"a replica without leader election starts":            {withTarget("candor-0", `candor_provider_up{provider="trivy"} 0x100`), 9 * time.Minute, nil},
		"the first report is dropped": {
			healthySeries(`candor_reports_dropped_total{provider="trivy", reason="malformed"} _x90 1x300`), 100 * time.Minute,
			[]string{`CandorReportsDropped{namespace="candor-system", provider="trivy", reason="malformed", severity="warning"}`},
		},
		"the cluster's reports exceed the memory limit": {
			healthySeries(`candor_reports_incomplete{reason="cluster_limit"} 0x60 500x300`), 80 * time.Minute,
			[]string{`CandorMemoryLimitReached{namespace="candor-system", severity="warning"}`},
		},
		"the closed Findings exceed the capacity": {
			healthySeries(`candor_closed_findings_ratio{} 1x60 1.1x300`), 125 * time.Minute,
			[]string{`CandorTooManyFindings{namespace="candor-system", severity="warning"}`},
		},
		"the closed Findings are at the capacity": {
			healthySeries(`candor_closed_findings_ratio{} 1x300`), 125 * time.Minute, nil,
		},
		"the cluster's reports exceed the memory limit for 10 minutes": {
			healthySeries(`candor_reports_incomplete{reason="cluster_limit"} 0x60 500x10 0x100`), 80 * time.Minute, nil,
		},
		"a report was dropped two hours ago": {healthySeries(`candor_reports_dropped_total{provider="trivy", reason="malformed"} _x90 1x300`), 220 * time.Minute, nil},
		"one more report is dropped": {
			healthySeries(`candor_reports_dropped_total{provider="trivy", reason="no_resource_name"} 3x90 4x300`), 100 * time.Minute,
			[]string{`CandorReportsDropped{namespace="candor-system", provider="trivy", reason="no_resource_name", severity="warning"}`},
		},
		"reports about the scanner's own Jobs are dropped": {
			healthySeries(`candor_reports_dropped_total{provider="trivy", reason="scan_job"} 0+1x300`),
			2 * time.Hour, nil,
		},
		"the LLM service rejects the API key": {
			replaceSeries(healthySeries(), `candor_llm_paused{} 0x60 1x14 0 1x14 0 1x14 0 1x40`), 95 * time.Minute,
			[]string{`CandorLLMPaused{namespace="candor-system", severity="warning"}`},
		},
		"the LLM service rate-limits requests for 10 minutes": {replaceSeries(healthySeries(), `candor_llm_paused{} 0x60 1x10 0x200`), 95 * time.Minute, nil},
		"two thirds of the LLM requests fail": {
			healthySeries(`candor_llm_calls_total{model="m", outcome="InvalidOutput"} 0+2x400`), 2 * time.Hour,
			[]string{`CandorLLMFailing{namespace="candor-system", model="m", severity="warning"}`},
		},
		"one third of the LLM requests fail": {
			replaceSeries(healthySeries(`candor_llm_calls_total{model="m", outcome="InvalidOutput"} 0+1x400`),
				`candor_llm_calls_total{model="m", outcome="Succeeded"} 0+2x400`), 2 * time.Hour, nil,
		},
		"three LLM requests fail in an hour": {
			replaceSeries(healthySeries(`candor_llm_calls_total{model="m", outcome="Timeout"} 0x70 1x15 2x15 3x200`),
				`candor_llm_calls_total{model="m", outcome="Succeeded"} 9x400`), 2 * time.Hour, nil,
		},
		"no requests are left in the budget": {
			replaceSeries(healthySeries(), `candor_budget_remaining{unit="calls"} 200x60 0x400`), 3 * time.Hour,
			[]string{`CandorBudgetExhausted{namespace="candor-system", unit="calls", severity="warning"}`},
		},
		"too few tokens are left for a request": {
			replaceSeries(healthySeries(), `candor_budget_remaining{unit="tokens"} 1000000x60 5000x400`), 4 * time.Hour,
			[]string{`CandorBudgetExhausted{namespace="candor-system", unit="tokens", severity="warning"}`},
		},
		"no requests are left for 45 minutes":       {replaceSeries(healthySeries(), `candor_budget_remaining{unit="calls"} 200x60 0x400`), 105 * time.Minute, nil},
		"an exhausted budget resets within an hour": {replaceSeries(healthySeries(), `candor_budget_remaining{unit="calls"} 200x60 0x50 10x400`), 150 * time.Minute, nil},
		"the remaining budget lasts for two hours": {
			replaceSeries(healthySeries(), `candor_budget_remaining{unit="calls"} 200-1x120 80x20`), 110 * time.Minute,
			[]string{`CandorSpendingFast{namespace="candor-system", unit="calls", severity="warning"}`},
		},
		"the remaining budget lasts for several hours": {replaceSeries(healthySeries(), `candor_budget_remaining{unit="tokens"} 1000000-1000x400`), 3 * time.Hour, nil},
		"the budget resets as fast as it is used":      {replaceSeries(healthySeries(), `candor_budget_remaining{unit="calls"} 3x400`), 3 * time.Hour, nil},
		"high usage after startup":                     {replaceSeries(healthySeries(), `candor_budget_remaining{unit="calls"} 200-3x50`), 45 * time.Minute, nil},
		"one sink fails and another is misconfigured": {
			healthySeries(`candor_notification_sinks{sink_type="Slack", reason="DeliveryFailed"} _x60 2x100`, `candor_notification_sinks{sink_type="Webhook", reason="SinkMisconfigured"} _x60 1x100`,
				`candor_notification_sinks{sink_type="Slack", reason="Delivering"} 5x400`), 95 * time.Minute,
			[]string{
				`CandorNotificationsFailing{namespace="candor-system", sink_type="Slack", reason="DeliveryFailed", severity="warning"}`,
				`CandorNotificationsFailing{namespace="candor-system", sink_type="Webhook", reason="SinkMisconfigured", severity="warning"}`,
			},
		},
		"a fifth of the containers is not scanned": {
			healthySeries(`candor_coverage_containers{} 150x400`, `candor_coverage_covered_containers{} 150x30 120x300`,
				`candor_coverage_suppressed_containers{} 0x400`), 3 * time.Hour,
			[]string{`CandorContainersNotScanned{namespace="candor-system", severity="warning"}`},
		},
		"the containers that are not scanned are suppressed": {
			healthySeries(`candor_coverage_containers{} 150x400`, `candor_coverage_covered_containers{} 60x400`,
				`candor_coverage_suppressed_containers{} 88x400`), 3 * time.Hour, nil,
		},
		"a few containers are not scanned": {
			healthySeries(`candor_coverage_containers{} 150x400`, `candor_coverage_covered_containers{} 142x400`,
				`candor_coverage_suppressed_containers{} 0x400`), 3 * time.Hour, nil,
		},
		"no policy selects the coverage provider": {
			healthySeries(`candor_coverage_containers{} 0x400`, `candor_coverage_covered_containers{} 0x400`,
				`candor_coverage_suppressed_containers{} 0x400`), 3 * time.Hour, nil,
		},
		"a VEXSource fails for two hours": {
			healthySeries(`candor_vex_sources{reason="DocumentInvalid"} 0x60 1x200`, `candor_vex_sources{reason="NoMatch"} 2x400`), 3 * time.Hour,
			[]string{`CandorVEXSourceFailing{namespace="candor-system", reason="DocumentInvalid", severity="warning"}`},
		},
		"the KEV catalog is unreadable": {
			healthySeries(`candor_exploit_data_up{} 1x60 0x200`), 3 * time.Hour,
			[]string{`CandorExploitDataOutdated{namespace="candor-system", severity="warning"}`},
		},
		"a Git token has expired": {
			healthySeries(`candor_git_access_failures{reason="GitUnauthorized"} 0x60 3x200`, `candor_git_access_failures{reason="GitRateLimited"} 1x260`), 2 * time.Hour,
			[]string{`CandorGitAccessFailing{namespace="candor-system", reason="GitUnauthorized", severity="warning"}`},
		},
		"production is down with an update, and so is staging": {
			healthySeries(`candor_failed_rollouts{down="true", staging="false"} 0x60 1x9`, `candor_failed_rollouts{down="true", staging="true"} 0x60 2x9`,
				`candor_failed_rollouts{down="false", staging="false"} 0x70`), 62 * time.Minute,
			[]string{
				`CandorRolloutFailed{namespace="candor-system", down="true", staging="false", severity="critical"}`,
				`CandorRolloutFailed{namespace="candor-system", down="true", staging="true", severity="warning"}`,
			},
		},
		"one KEV download fails":      {healthySeries(`candor_exploit_data_up{} 1x60 0x30 1x99`), 90 * time.Minute, nil},
		"a VEXSource fails briefly":   {healthySeries(`candor_vex_sources{reason="DocumentUnavailable"} 0x60 1x30 0x99`), 90 * time.Minute, nil},
		"a sink fails for 20 minutes": {healthySeries(`candor_notification_sinks{sink_type="Slack", reason="DeliveryFailed"} _x60 2x20 _x100`), 81 * time.Minute, nil},
		"sinks are ready or waiting for the first scan": {
			healthySeries(`candor_notification_sinks{sink_type="Slack", reason="Delivering"} 5x400`, `candor_notification_sinks{sink_type="Slack", reason="SummaryPending"} 5x400`), 3 * time.Hour, nil,
		},
		"one fifth of the reconciliations fail": {
			replaceSeries(healthySeries(), `controller_runtime_reconcile_errors_total{controller="finding"} 0+2x400`), 2 * time.Hour,
			[]string{`CandorReconcileErrors{namespace="candor-system", controller="finding", severity="warning"}`},
		},
		"2% of the reconciliations fail": {replaceSeries(healthySeries(), `controller_runtime_reconcile_errors_total{controller="finding"} 0+0.2x400`), 2 * time.Hour, nil},
		"the queue is not empty and no reconciliation finishes": {
			replaceSeries(healthySeries(), `workqueue_depth{controller="finding", name="finding", priority="0"} 0x60 7x400`,
				`controller_runtime_reconcile_total{controller="finding", result="success"} 0+10x60 600x400`), 90 * time.Minute,
			[]string{`CandorQueueStuck{namespace="candor-system", controller="finding", severity="critical"}`},
		},
		"the queue is long and reconciliations finish":      {replaceSeries(healthySeries(), `workqueue_depth{controller="finding", name="finding", priority="0"} 5000x400`), 3 * time.Hour, nil},
		"the queue is empty and no reconciliation finishes": {replaceSeries(healthySeries(), `controller_runtime_reconcile_total{controller="finding", result="success"} 600x400`), 3 * time.Hour, nil},
		"another operator fails": {
			append(healthySeries(), `controller_runtime_reconcile_total{namespace="other", job="other", controller="x"} 0+1x400`,
				`controller_runtime_reconcile_errors_total{namespace="other", job="other", controller="x"} 0+1x400`,
				`workqueue_depth{namespace="other", job="other", controller="y"} 5x400`), 3 * time.Hour, nil,
		},
	}
	maps.Copy(scenarios, fleetScenarios())
	for name, c := range scenarios {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file := filepath.Join(t.TempDir(), "test.yaml")
			NewWithT(t).Expect(os.WriteFile(file, promtoolTestFile(t, rules, name, c.series, c.at, c.want), 0o600)).To(Succeed())
			promtool(t, "test", "rules", file)
		})
	}
}
