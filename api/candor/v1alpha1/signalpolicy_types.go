// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// UnknownSeverity is the severity to assume for entries with no reported severity.
// +kubebuilder:validation:Enum=Ignore;LOW;MEDIUM;HIGH;CRITICAL;Low;High
type UnknownSeverity string

// UnknownSeverityIgnore excludes entries without a severity. A report that contains only such entries does not resolve a Finding.
const UnknownSeverityIgnore UnknownSeverity = "Ignore"

// SignalPolicySpec selects the problems that become Findings, and configures explanations and notifications for them.
type SignalPolicySpec struct {
	// providers lists the types of reports to read, such as "trivy", "trivy/config" or "webhook". Unknown providers are reported in the
	// Ready condition.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Providers"
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Providers []string `json:"providers,omitempty"`

	// minSeverity is the minimum severity an entry must have to be included in a Finding. Defaults to HIGH.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Minimum severity",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:LOW","urn:alm:descriptor:com.tectonic.ui:select:MEDIUM","urn:alm:descriptor:com.tectonic.ui:select:HIGH","urn:alm:descriptor:com.tectonic.ui:select:CRITICAL"}
	// +optional
	// +kubebuilder:default=HIGH
	MinSeverity Severity `json:"minSeverity,omitempty"`

	// exploitedMinSeverity is the minimum severity for vulnerabilities with known exploits. To include these vulnerabilities even if their
	// severity is below minSeverity, set this field to a lower value than minSeverity. This field takes effect only if spec.exploitData.kev
	// is set in the OperatingPolicy. Defaults to minSeverity.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Minimum severity of exploited vulnerabilities",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:LOW","urn:alm:descriptor:com.tectonic.ui:select:MEDIUM","urn:alm:descriptor:com.tectonic.ui:select:HIGH","urn:alm:descriptor:com.tectonic.ui:select:CRITICAL"}
	// +optional
	ExploitedMinSeverity Severity `json:"exploitedMinSeverity,omitempty"`

	// unknownSeverity is the severity to assume for entries with no reported severity. Defaults to Ignore, which excludes these entries.
	// The values Low and High are deprecated. Use LOW and HIGH instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Unknown severity",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Ignore","urn:alm:descriptor:com.tectonic.ui:select:LOW","urn:alm:descriptor:com.tectonic.ui:select:MEDIUM","urn:alm:descriptor:com.tectonic.ui:select:HIGH","urn:alm:descriptor:com.tectonic.ui:select:CRITICAL"}
	// +optional
	// +kubebuilder:default=Ignore
	UnknownSeverity UnknownSeverity `json:"unknownSeverity,omitempty"`

	// ignoreUnfixed controls whether Candor excludes vulnerabilities for which no fixed version is available. This field has no effect on
	// failed checks or exposed secrets.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Ignore unfixed vulnerabilities",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:booleanSwitch"}
	// +optional
	IgnoreUnfixed bool `json:"ignoreUnfixed,omitempty"`

	// deadlines defines the number of days allowed to resolve Findings of each severity. If several SignalPolicies select a Finding, the
	// earliest deadline applies.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Deadlines"
	// +optional
	Deadlines *Deadlines `json:"deadlines,omitempty"`

	// explanations contains the settings for LLM explanations. Candor generates explanations only if a model is configured.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Explanations"
	// +optional
	Explanations *ExplanationPolicy `json:"explanations,omitempty"`

	// budget limits the namespace's LLM usage. If several SignalPolicies in the namespace set a budget, all of the budgets apply. If no
	// SignalPolicy sets a budget, the OperatingPolicy's defaultNamespaceBudget applies. Omitted fields also take their values from
	// defaultNamespaceBudget.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="LLM budget"
	// +optional
	Budget *Budget `json:"budget,omitempty"`

	// webhook is an endpoint that receives each notification as a JSON document. If the endpoint's URL contains credentials, use spec.sinks
	// instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Webhook"
	// +optional
	Webhook *Webhook `json:"webhook,omitempty"`

	// sinks lists the destinations for notifications.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Notification sinks"
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=8
	Sinks []Sink `json:"sinks,omitempty"`

	// webhookReceiver configures the HTTPS endpoint that accepts signals from other tools. To enable the endpoint, also add "webhook" to
	// spec.providers.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Signal receiver"
	// +optional
	WebhookReceiver *WebhookReceiver `json:"webhookReceiver,omitempty"`

	// fixes configures the search for images that remove vulnerabilities. It requires the trivy or rhacs provider.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Fixes"
	// +optional
	Fixes *Fixes `json:"fixes,omitempty"`

	// gitOpsRepo is the Git repository for pull requests. Candor contacts it only if fixes.mode is PullRequest.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Git repository"
	// +optional
	GitOpsRepo *GitOpsRepo `json:"gitOpsRepo,omitempty"`

	// pullRequestBudget limits the number of pull requests that Candor opens for the namespace. Defaults to 1 per 24 hours.
	// Without maxPullRequests, fixes for exploits have a limit of 2, and no limit in the week after the KEV catalog added them.
	// The default limits skip the pull requests that Candor merges, and releases that staging has proven.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Pull request budget"
	// +optional
	PullRequestBudget *PullRequestBudget `json:"pullRequestBudget,omitempty"`

	// onlyFixable is deprecated. Use ignoreUnfixed instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="onlyFixable (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	OnlyFixable bool `json:"onlyFixable,omitempty"`

	// enrichment is deprecated. Use explanations instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="enrichment (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	Enrichment *EnrichmentPolicy `json:"enrichment,omitempty"`
}

// Deadlines defines the number of days allowed to resolve Findings of each severity. Days are counted from when the problem is detected or
// recurs. Time during which a Finding is suppressed does not count.
type Deadlines struct {
	// criticalDays is the deadline in days for entries with severity CRITICAL. If unset, these entries have no deadline.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3650
	CriticalDays int32 `json:"criticalDays,omitempty"`

	// highDays is the deadline in days for entries with severity HIGH. If unset, these entries have no deadline.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3650
	HighDays int32 `json:"highDays,omitempty"`

	// mediumDays is the deadline in days for entries with severity MEDIUM. If unset, these entries have no deadline.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3650
	MediumDays int32 `json:"mediumDays,omitempty"`

	// lowDays is the deadline in days for entries with severity LOW. If unset, these entries have no deadline.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3650
	LowDays int32 `json:"lowDays,omitempty"`

	// exploitedDays is the deadline in days for vulnerabilities with known exploits. The period starts no earlier
	// than the date when the vulnerability was added to the KEV catalog. If the deadline for the entry's severity is earlier, that
	// deadline applies instead.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3650
	ExploitedDays int32 `json:"exploitedDays,omitempty"`

	// startWhen determines when the deadline for an entry's severity starts. With FixAvailable, a vulnerability without a fixed version has
	// no deadline unless it has known exploits. Defaults to FirstSeen.
	// +optional
	StartWhen DeadlineStart `json:"startWhen,omitempty"`
}

// DeadlineStart is the event that starts a deadline.
// +kubebuilder:validation:Enum=FirstSeen;FixAvailable
type DeadlineStart string

// Events that start a deadline.
const (
	// DeadlineStartFirstSeen starts the deadline when Candor first sees the entry.
	DeadlineStartFirstSeen DeadlineStart = "FirstSeen"
	// DeadlineStartFixAvailable starts the deadline when Candor first sees a fixed version.
	DeadlineStartFixAvailable DeadlineStart = "FixAvailable"
)

// ExplanationMode controls whether Candor requests explanations from an LLM.
// +kubebuilder:validation:Enum=Active;Audit;Disabled
type ExplanationMode string

// Explanation modes.
const (
	// ExplanationModeActive sends requests to the LLM.
	ExplanationModeActive ExplanationMode = "Active"
	// ExplanationModeAudit creates Explanations but does not send their requests.
	ExplanationModeAudit ExplanationMode = "Audit"
	// ExplanationModeDisabled creates no Explanations.
	ExplanationModeDisabled ExplanationMode = "Disabled"
)

// Sharing is the scope within which Findings with identical content share an explanation.
// +kubebuilder:validation:Enum=Cluster;Namespace;None
type Sharing string

// Sharing modes.
const (
	// SharingCluster shares explanations across all namespaces.
	SharingCluster Sharing = "Cluster"
	// SharingNamespace shares explanations within the namespace.
	SharingNamespace Sharing = "Namespace"
	// SharingNone requests a separate explanation for each Finding. The request also includes the workload kind and container name.
	SharingNone Sharing = "None"
)

// ExplanationPolicy configures LLM explanations. If several SignalPolicies in a namespace select the same provider, the most restrictive
// settings apply.
type ExplanationPolicy struct {
	// mode controls whether requests are sent to the LLM. In Active mode, Candor sends them. In Audit mode, Candor records the requests in
	// Explanations but does not send them. In Disabled mode, Candor does not create Explanations. Defaults to Active.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Mode",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Active","urn:alm:descriptor:com.tectonic.ui:select:Audit","urn:alm:descriptor:com.tectonic.ui:select:Disabled"}
	// +optional
	// +kubebuilder:default=Active
	Mode ExplanationMode `json:"mode,omitempty"`

	// sharing is the scope within which Findings with identical content share an explanation. With Cluster, explanations are shared across
	// all namespaces. With Namespace, they are shared within one namespace. With None, they are not shared. Requests for shared
	// explanations do not include workload, container or namespace names. Defaults to Cluster.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Sharing",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Cluster","urn:alm:descriptor:com.tectonic.ui:select:Namespace","urn:alm:descriptor:com.tectonic.ui:select:None"}
	// +optional
	// +kubebuilder:default=Cluster
	Sharing Sharing `json:"sharing,omitempty"`
}

// Budget limits LLM usage within a sliding time window.
type Budget struct {
	// maxCalls is the maximum number of requests to the LLM.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Maximum requests",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxCalls *int32 `json:"maxCalls,omitempty"`

	// maxTokens is the maximum number of input and output tokens combined.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Maximum tokens",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxTokens *int64 `json:"maxTokens,omitempty"`

	// maxCost is the maximum cost, in the currency of the OperatingPolicy's spec.model.prices. This limit applies only if prices are
	// configured.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Maximum cost"
	// +optional
	MaxCost *Amount `json:"maxCost,omitempty"`

	// windowSeconds is the length of the budget window in seconds. In a SignalPolicy, this field defaults to the OperatingPolicy's
	// defaultNamespaceBudget.windowSeconds. If no window is configured, Candor uses 86400 (24 hours). The maximum is 2678400 (31 days).
	// If you specify a larger value, Candor uses the maximum.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Window in seconds",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:validation:Minimum=60
	WindowSeconds int32 `json:"windowSeconds,omitempty"`

	// maxCostMicros is deprecated. Use maxCost instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="maxCostMicros (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxCostMicros *int64 `json:"maxCostMicros,omitempty"`
}

// Webhook is an HTTP endpoint that receives notifications.
type Webhook struct {
	// url is the URL of the endpoint.
	// +required
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url"`
}

// WebhookReceiver configures the signal receiver for a SignalPolicy.
type WebhookReceiver struct {
	// secretRef refers to the Secret used to authenticate senders. A sender must either sign each signal with the value of the "secret" key
	// or present the value of the "token" key. The Secret must contain at least one of the two keys, and each value must be at least 16
	// bytes long.
	// +required
	SecretRef SecretReference `json:"secretRef"`

	// maxFindings limits the number of open Findings created from signals sent to this SignalPolicy. Signals that would exceed the limit
	// are rejected. Defaults to 1000.
	// +optional
	// +kubebuilder:default=1000
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100000
	MaxFindings int32 `json:"maxFindings,omitempty"`

	// staleAfterHours is the number of hours after which a Finding becomes Stale unless its signal is received again. Defaults to 168 (7
	// days).
	// +optional
	// +kubebuilder:default=168
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=8784
	StaleAfterHours int32 `json:"staleAfterHours,omitempty"`

	// staleAfter is deprecated. Use staleAfterHours instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="staleAfter (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="duration(self) == duration('0s') || duration(self) >= duration('1h')",message="must be 0s or at least 1h"
	StaleAfter *metav1.Duration `json:"staleAfter,omitempty"` //nolint:kubeapilinter // the field was released as a duration
}

// BudgetStatus is the LLM usage within a budget's time window.
type BudgetStatus struct {
	// calls is the number of requests made in the budget window.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Calls int64 `json:"calls"`

	// callsLeft is the number of requests remaining in the budget.
	// +optional
	// +kubebuilder:validation:Minimum=0
	CallsLeft int64 `json:"callsLeft"`

	// tokens is the number of input and output tokens used in the budget window.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Tokens int64 `json:"tokens"`

	// tokensLeft is the number of tokens remaining in the budget.
	// +optional
	// +kubebuilder:validation:Minimum=0
	TokensLeft int64 `json:"tokensLeft"`

	// cost is the total cost of the requests made in the budget window. This field is unset if no prices are configured.
	// +optional
	Cost Amount `json:"cost,omitempty"`

	// resetTime is the time when the oldest request in the budget window stops counting against the budget.
	// +optional
	ResetTime *metav1.Time `json:"resetTime,omitempty"`
}

// Omission counts reported problems that are not in any Finding for the same reason.
type Omission struct {
	// reason is Unrated, NotEvaluated, NotScanned, Malformed, NoResourceName, OtherNamespace, TooManyResources, NamespaceLimit,
	// ClusterLimit or Rejected.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`

	// count is the number of omitted entries. A report that cannot be read at all counts as one.
	// +required
	// +kubebuilder:validation:Minimum=1
	Count int32 `json:"count,omitempty"`

	// example describes one of the omitted entries or reports.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Example string `json:"example,omitempty"`

	// packages lists up to 10 packages whose entries in an image are all unrated, so that no Finding shows them as vulnerable.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=128
	Packages []string `json:"packages,omitempty"`

	// remedy describes how to include the omitted entries.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Remedy string `json:"remedy,omitempty"`
}

// Coverage counts running containers. A container of a workload counts once, however many Pods run it.
type Coverage struct {
	// containers is the number of running containers, including init containers and those of CronJobs that are not suspended.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Containers int32 `json:"containers"`

	// coveredContainers is the number of containers whose image has a usable vulnerability report that is at most 7 days old.
	// +optional
	// +kubebuilder:validation:Minimum=0
	CoveredContainers int32 `json:"coveredContainers"`

	// suppressedContainers is the number of containers that are not covered, and whose Finding is suppressed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	SuppressedContainers int32 `json:"suppressedContainers,omitempty"`

	// skippedNamespaces is the number of namespaces that are not counted, because their name starts with kube- or openshift- and they have
	// no vulnerability report.
	// +optional
	// +kubebuilder:validation:Minimum=0
	SkippedNamespaces int32 `json:"skippedNamespaces,omitempty"`
}

// ReportsState describes the reports of a provider.
type ReportsState string

// States of a provider's reports.
const (
	// ReportsCurrent means that there are reports, and that no other state applies.
	ReportsCurrent ReportsState = "Current"
	// ReportsBelowMinSeverity means that the reports have results, and that the policy's minSeverity excludes all of them.
	ReportsBelowMinSeverity ReportsState = "BelowMinSeverity"
	// ReportsPartlyOutdated means that some scans have expired or are older than 7 days.
	ReportsPartlyOutdated ReportsState = "PartlyOutdated"
	// ReportsOutdated means that all scans have expired or are older than 7 days.
	ReportsOutdated ReportsState = "Outdated"
	// ReportsNone means that there is no report.
	ReportsNone ReportsState = "None"
)

// ProviderReports describes one provider's reports in the namespaces of a policy.
type ProviderReports struct {
	// provider is a value from spec.providers.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Provider string `json:"provider,omitempty"`

	// state is None if there is no report. It is Outdated or PartlyOutdated if all or some scans have expired or are older than 7 days,
	// BelowMinSeverity if spec.minSeverity excludes all results, and otherwise Current.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	State ReportsState `json:"state,omitempty"`
}

// SignalPolicyStatus is the current state of a SignalPolicy.
type SignalPolicyStatus struct {
	// observedGeneration is the most recent generation observed by the controller.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// findings is the number of Findings that the SignalPolicy selects, including those that are no longer open.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Findings"
	// +optional
	// +kubebuilder:validation:Minimum=0
	Findings int32 `json:"findings"`

	// openFindings is the number of selected Findings that are open and not suppressed.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Open Findings"
	// +optional
	// +kubebuilder:validation:Minimum=0
	OpenFindings int32 `json:"openFindings"`

	// overdueFindings is the number of open Findings whose status.dueTime has passed.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Overdue Findings"
	// +optional
	// +kubebuilder:validation:Minimum=0
	OverdueFindings int32 `json:"overdueFindings,omitempty"`

	// omitted counts the problems in the selected providers' reports that Candor could not rate, read or store. Entries that minSeverity or
	// ignoreUnfixed excludes are not counted. Counts decrease with a delay of 5 minutes, because scanners delete reports during a rescan.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Omitted"
	// +optional
	// +listType=map
	// +listMapKey=reason
	// +kubebuilder:validation:MaxItems=16
	Omitted []Omission `json:"omitted,omitempty"`

	// reports has the state of each selected provider that reads reports. A change can take two hours to appear.
	// +optional
	// +listType=map
	// +listMapKey=provider
	// +kubebuilder:validation:MaxItems=32
	Reports []ProviderReports `json:"reports,omitempty"`

	// coverage counts the running containers and those with a current vulnerability report. This field is set only if the policy selects
	// the coverage provider. New containers and missing reports are counted after the manager's --evidence-grace.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Coverage"
	// +optional
	Coverage *Coverage `json:"coverage,omitempty"`

	// pendingExplanations is the number of pending Explanations for this SignalPolicy's open Findings.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Pending Explanations"
	// +optional
	// +kubebuilder:validation:Minimum=0
	PendingExplanations int32 `json:"pendingExplanations,omitempty"`

	// budget is the namespace's LLM usage. This field is unset if no model is configured, and in a ClusterSignalPolicy.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="LLM budget"
	// +optional
	Budget *BudgetStatus `json:"budget,omitempty"`

	// outages lists the times during which no manager ran, oldest first. This field is internal to Candor.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Outages []TimeSpan `json:"outages,omitempty"`

	// sinks contains the state of each notification sink.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=100
	Sinks []SinkStatus `json:"sinks,omitempty"`

	// conditions contains the Ready and ProviderAvailable conditions, and may also contain Notifying, Receiving, ReceiverFull,
	// BudgetExhausted, MemoryLimitReached, FieldsWithoutEffect, FixesBlocked, GitAvailable and InstallationIncomplete.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// SignalPolicy defines which problems in its namespace become Findings. It also configures explanations and notifications for those
// Findings. If several SignalPolicies select the same provider, Candor applies the least restrictive of their filters.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=sigpol,categories=candor
// +kubebuilder:printcolumn:name="Open",type=integer,JSONPath=`.status.openFindings`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Notifying",type=string,JSONPath=`.status.conditions[?(@.type=="Notifying")].status`
// +kubebuilder:printcolumn:name="Git",type=string,JSONPath=`.status.conditions[?(@.type=="GitAvailable")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Providers",type=string,priority=1,JSONPath=`.spec.providers`
// +kubebuilder:printcolumn:name="Min severity",type=string,priority=1,JSONPath=`.spec.minSeverity`
// +kubebuilder:printcolumn:name="Findings",type=integer,priority=1,JSONPath=`.status.findings`
// +kubebuilder:printcolumn:name="Overdue",type=integer,priority=1,JSONPath=`.status.overdueFindings`
// +kubebuilder:printcolumn:name="Calls left",type=integer,priority=1,JSONPath=`.status.budget.callsLeft`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +operator-sdk:csv:customresourcedefinitions:displayName="Signal Policy",resources={{Finding,v1alpha1,""},{Event,v1,""}}
type SignalPolicy struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec selects the problems that become Findings.
	// +required
	Spec SignalPolicySpec `json:"spec,omitzero"`

	// status is the current state of the SignalPolicy.
	// +optional
	Status SignalPolicyStatus `json:"status,omitzero"`
}

// SignalPolicyList is a list of SignalPolicies.
// +kubebuilder:object:root=true
type SignalPolicyList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []SignalPolicy `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (p *SignalPolicy) StatusConditions() *[]metav1.Condition { return &p.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (p *SignalPolicy) ObservedGeneration() *int64 { return &p.Status.ObservedGeneration }
