// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// OperatingPolicyName is the name of the only OperatingPolicy in a cluster.
const OperatingPolicyName = "default"

// Mode controls whether Candor sends requests to an LLM.
// +kubebuilder:validation:Enum=Active;Audit
type Mode string

// Modes.
const (
	// ModeActive sends requests to the LLM as long as the budgets allow.
	ModeActive Mode = "Active"
	// ModeAudit creates Explanations but does not send their requests.
	ModeAudit Mode = "Audit"
)

// ModelProvider is the API of an LLM service.
// +kubebuilder:validation:Enum=Anthropic;OpenAI
type ModelProvider string

// Model providers.
const (
	// ModelProviderAnthropic is Anthropic's Messages API.
	ModelProviderAnthropic ModelProvider = "Anthropic"
	// ModelProviderOpenAI is OpenAI's Chat Completions API, which many other servers support.
	ModelProviderOpenAI ModelProvider = "OpenAI"
)

// StructuredOutput is the response format that Candor requests from the LLM service.
// +kubebuilder:validation:Enum=JSONSchema;JSONObject;None
type StructuredOutput string

// Response formats.
const (
	// StructuredOutputJSONSchema requests a response that matches a JSON schema.
	StructuredOutputJSONSchema StructuredOutput = "JSONSchema"
	// StructuredOutputJSONObject requests any JSON object.
	StructuredOutputJSONObject StructuredOutput = "JSONObject"
	// StructuredOutputNone describes the format only in the prompt.
	StructuredOutputNone StructuredOutput = "None"
)

// ReasoningEffort controls how much a model reasons before it responds.
// +kubebuilder:validation:Enum=None;Low;Medium;High
type ReasoningEffort string

// Reasoning efforts.
const (
	// ReasoningEffortNone disables reasoning.
	ReasoningEffortNone ReasoningEffort = "None"
	// ReasoningEffortLow favors speed and cost.
	ReasoningEffortLow ReasoningEffort = "Low"
	// ReasoningEffortMedium balances cost and thoroughness.
	ReasoningEffortMedium ReasoningEffort = "Medium"
	// ReasoningEffortHigh favors thoroughness.
	ReasoningEffortHigh ReasoningEffort = "High"
)

// TokenLimitParameter is the request parameter that limits the number of output tokens.
// +kubebuilder:validation:Enum=MaxCompletionTokens;MaxTokens
type TokenLimitParameter string

// Token limit parameters.
const (
	// TokenLimitMaxCompletionTokens is the max_completion_tokens parameter.
	TokenLimitMaxCompletionTokens TokenLimitParameter = "MaxCompletionTokens"
	// TokenLimitMaxTokens is the deprecated max_tokens parameter, which some servers still require.
	TokenLimitMaxTokens TokenLimitParameter = "MaxTokens"
)

// OperatingPolicySpec contains the cluster-wide settings.
// +kubebuilder:validation:XValidation:rule="!(has(self.budget) && has(self.budget.maxCost) || has(self.defaultNamespaceBudget) && has(self.defaultNamespaceBudget.maxCost)) || has(self.model) && has(self.model.prices)",message="maxCost requires prices: set spec.model.prices or remove maxCost"
// +kubebuilder:validation:XValidation:rule="!(has(self.budget) && has(self.budget.maxCostMicros) || has(self.defaultNamespaceBudget) && has(self.defaultNamespaceBudget.maxCostMicros) || has(self.namespaceBudget) && (has(self.namespaceBudget.maxCost) || has(self.namespaceBudget.maxCostMicros))) || has(self.model) && has(self.model.prices)",message="a cost limit requires prices: set spec.model.prices or remove the limit"
type OperatingPolicySpec struct {
	// mode controls whether requests are sent to the LLM. In Audit mode, Candor records requests in Explanations but does not send them.
	// It also changes no Git repository, and merges nothing. Switching to Audit takes effect immediately. Defaults to Active.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Mode",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Active","urn:alm:descriptor:com.tectonic.ui:select:Audit"}
	// +optional
	// +kubebuilder:default=Active
	Mode Mode `json:"mode,omitempty"`

	// model configures the LLM used to explain Findings. Defaults to the model set by the manager's --llm-provider and --llm-model flags.
	// If no model is configured, Candor does not generate explanations.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Model"
	// +optional
	Model *Model `json:"model,omitempty"`

	// budget limits LLM usage across the cluster. Omitted limits default to 200 requests and 1,000,000 tokens per 24 hours.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Cluster budget"
	// +optional
	Budget *Budget `json:"budget,omitempty"`

	// defaultNamespaceBudget is the budget for namespaces whose SignalPolicies do not set one. Omitted limits default to 50 requests and
	// 250,000 tokens per 24 hours. SignalPolicies can set higher limits. To enforce a limit that SignalPolicies cannot override, use
	// spec.budget.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Default namespace budget"
	// +optional
	DefaultNamespaceBudget *Budget `json:"defaultNamespaceBudget,omitempty"`

	// suppression configures how long Suppressions can remain in effect.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Suppressions"
	// +optional
	Suppression *SuppressionLimits `json:"suppression,omitempty"`

	// exploitData configures the sources of data about exploited vulnerabilities. If unset, Findings do not include exploit data or EPSS
	// scores.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Exploit data"
	// +optional
	ExploitData *ExploitData `json:"exploitData,omitempty"`

	// ownerLabel is the key of the label that names the owner of a workload or namespace, such as "team". Candor copies the label's value
	// from each Finding's workload, or else from its Pods or its namespace, to the Finding's label candor.dev/owner. It also sets the
	// label candor.dev/severity. If unset, Findings have neither label.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Owner label"
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')",message="must be the key of a label without a value, such as team or example.com/team"
	OwnerLabel string `json:"ownerLabel,omitempty"`

	// allowedGitHosts lists the Git servers to which Candor can send tokens and pull requests, such as "github.com" or
	// "git.example.com:8443". If empty, Candor opens no pull requests.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Allowed Git hosts"
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=259
	AllowedGitHosts []string `json:"allowedGitHosts,omitempty"`

	// pullRequestRateLimit limits the number of pull requests that Candor opens across the cluster. Defaults to 5 per 24 hours.
	// Without maxPullRequests, fixes for exploited vulnerabilities have a limit of 10, or 20 in the week after the KEV catalog added them.
	// The default limits skip the pull requests that Candor merges, and releases that staging has proven.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Pull request limit"
	// +optional
	PullRequestRateLimit *PullRequestBudget `json:"pullRequestRateLimit,omitempty"`

	// namespaceBudget is deprecated. Use defaultNamespaceBudget instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="namespaceBudget (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	NamespaceBudget *Budget `json:"namespaceBudget,omitempty"`
}

// ExploitData configures the sources of data about exploited vulnerabilities. Candor reads the KEV catalog every hour, and the EPSS
// scores once a day.
type ExploitData struct {
	// kev is the source of CISA's Known Exploited Vulnerabilities (KEV) catalog, in JSON or CSV format. Each vulnerability in a custom
	// catalog must include cveID and dateAdded.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="KEV catalog"
	// +optional
	KEV *DataSource `json:"kev,omitempty"`

	// epss is the source of FIRST's Exploit Prediction Scoring System (EPSS) scores, in CSV format.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="EPSS scores"
	// +optional
	EPSS *DataSource `json:"epss,omitempty"`
}

// DataSource is a file on a web server or in a volume mounted in the manager's pod. The file can be compressed with gzip.
// +kubebuilder:validation:XValidation:rule="has(self.url) != has(self.file)",message="set exactly one of url and file"
type DataSource struct {
	// url is the URL from which Candor downloads the data. Link-local addresses are rejected.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s/?#@]+(/[^\s#]*)?$`
	URL string `json:"url,omitempty"`

	// file is the name of a file in the directory specified by the --exploit-data-dir flag.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_][-A-Za-z0-9_.]*$`
	File string `json:"file,omitempty"`
}

// SuppressionLimits defines how long Suppressions can remain in effect.
type SuppressionLimits struct {
	// maxDays is the maximum age of a Suppression or ClusterSuppression in days. Older ones have no effect. If unset, there is no limit.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Maximum age in days",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=3650
	MaxDays int32 `json:"maxDays,omitempty"`
}

// Model is an LLM and its endpoint. Candor reads the API key from the candor-llm Secret in the manager's namespace.
type Model struct {
	// provider is the LLM API to use: Anthropic or OpenAI. For Ollama, vLLM and other OpenAI-compatible servers, use OpenAI and set
	// baseURL.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="LLM provider",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Anthropic","urn:alm:descriptor:com.tectonic.ui:select:OpenAI"}
	// +required
	Provider ModelProvider `json:"provider,omitempty"`

	// name is the model's name in the provider's API.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Name"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Name string `json:"name,omitempty"`

	// baseURL is the base URL of the LLM service's API. For OpenAI-compatible servers, the URL usually ends with /v1. Defaults to the
	// provider's public API. Candor rejects link-local addresses and does not follow redirects.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Base URL"
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:Pattern=`^https?://[^\s/?#@]+(/[^\s?#]*)?$`
	BaseURL string `json:"baseURL,omitempty"`

	// maxOutputTokens is the maximum length of a response in tokens, including the model's reasoning. For reasoning models, set at least
	// 4096. Defaults to 1024.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Maximum output tokens",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:default=1024
	// +kubebuilder:validation:Minimum=128
	// +kubebuilder:validation:Maximum=16384
	MaxOutputTokens int32 `json:"maxOutputTokens,omitempty"`

	// reasoningEffort controls how much the model reasons before it responds: None, Low, Medium or High. The LLM service rejects values
	// that the model does not support. If unset, the model's default applies.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Reasoning effort"
	// +optional
	ReasoningEffort ReasoningEffort `json:"reasoningEffort,omitempty"`

	// timeoutSeconds is the request timeout in seconds. Defaults to 60.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Timeout in seconds",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:default=60
	// +kubebuilder:validation:Minimum=5
	// +kubebuilder:validation:Maximum=240
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`

	// maxConcurrent is the maximum number of concurrent requests. Defaults to 2.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Maximum concurrent requests",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:number"}
	// +optional
	// +kubebuilder:default=2
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=32
	MaxConcurrent int32 `json:"maxConcurrent,omitempty"`

	// structuredOutput is the response format that Candor requests from the LLM service: JSONSchema, JSONObject or None. Defaults to
	// JSONSchema. For Anthropic, JSONObject has the same effect as JSONSchema.
	// +optional
	// +kubebuilder:default=JSONSchema
	StructuredOutput StructuredOutput `json:"structuredOutput,omitempty"`

	// tokenLimitParameter selects the request parameter used to send maxOutputTokens: MaxCompletionTokens (max_completion_tokens) or
	// MaxTokens (max_tokens). Ollama and older servers require MaxTokens. Defaults to MaxCompletionTokens. This field has no effect for
	// Anthropic.
	// +optional
	// +kubebuilder:default=MaxCompletionTokens
	TokenLimitParameter TokenLimitParameter `json:"tokenLimitParameter,omitempty"`

	// prices specifies the model's token pricing. If unset, Candor does not calculate costs.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Prices"
	// +optional
	Prices *Prices `json:"prices,omitempty"`

	// tokenLimit is deprecated. Use tokenLimitParameter instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="tokenLimit (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	TokenLimit TokenLimitParameter `json:"tokenLimit,omitempty"`
}

// Prices specifies a model's token pricing, in any currency.
// +kubebuilder:validation:XValidation:rule="has(self.inputPerMillionTokens) || has(self.inputMicros)",message="inputPerMillionTokens is required"
// +kubebuilder:validation:XValidation:rule="has(self.outputPerMillionTokens) || has(self.outputMicros)",message="outputPerMillionTokens is required"
type Prices struct {
	// inputPerMillionTokens is the price of one million input tokens, such as "3.00".
	// +optional
	InputPerMillionTokens Amount `json:"inputPerMillionTokens,omitempty"`

	// outputPerMillionTokens is the price of one million output tokens, such as "15.00".
	// +optional
	OutputPerMillionTokens Amount `json:"outputPerMillionTokens,omitempty"`

	// inputMicros is deprecated. Use inputPerMillionTokens instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="inputMicros (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000000000000
	InputMicros *int64 `json:"inputMicros,omitempty"`

	// outputMicros is deprecated. Use outputPerMillionTokens instead.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="outputMicros (deprecated)",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000000000000
	OutputMicros *int64 `json:"outputMicros,omitempty"`
}

// AffectedWorkloads counts the workloads in the cluster that are affected by a vulnerability.
type AffectedWorkloads struct {
	// id is the ID of the vulnerability.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	ID string `json:"id,omitempty"`

	// workloads is the number of workloads with open Findings that contain the vulnerability.
	// +required
	// +kubebuilder:validation:Minimum=0
	Workloads int32 `json:"workloads"`
}

// OperatingPolicyStatus is the current state of the OperatingPolicy.
type OperatingPolicyStatus struct {
	// observedGeneration is the most recent generation observed by the controller.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// observedMode is the value of spec.mode that is currently in effect.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Observed mode"
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ObservedMode string `json:"observedMode,omitempty"`

	// budget shows the cluster's LLM usage and when the budget resets.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Cluster budget"
	// +optional
	Budget *BudgetStatus `json:"budget,omitempty"`

	// pullRequestAttempts lists the attempts that count against the pull request budgets. This field is internal to Candor.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Pull request attempts",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:hidden"}
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	PullRequestAttempts []PullRequestAttempt `json:"pullRequestAttempts,omitempty"`

	// declinedVersions lists the versions whose pull requests a user closed or reverted, so that a decline outlasts its ImageUpdate. If the
	// list is full, the namespace with the most items loses its oldest one.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	DeclinedVersions []DeclinedVersion `json:"declinedVersions,omitempty"`

	// exploitedVulnerabilities lists up to 100 vulnerabilities that have known exploits and appear in open, unsuppressed Findings. The most
	// recent additions to the KEV catalog come first.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Exploited vulnerabilities"
	// +optional
	// +listType=map
	// +listMapKey=id
	// +kubebuilder:validation:MaxItems=100
	ExploitedVulnerabilities []AffectedWorkloads `json:"exploitedVulnerabilities,omitempty"`

	// exploitedVulnerabilitiesIncomplete is true if exploitedVulnerabilities may omit vulnerabilities or workloads. This happens if there
	// are more than 100 such vulnerabilities, or if a Finding has more than the 250 that it can list. To list all workloads with a
	// vulnerability, run kubectl candor cve.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Exploited vulnerabilities are incomplete"
	// +optional
	ExploitedVulnerabilitiesIncomplete bool `json:"exploitedVulnerabilitiesIncomplete,omitempty"`

	// conditions contains the Ready condition and may also contain BudgetExhausted, LLMPaused, ExploitDataAvailable and
	// FieldsWithoutEffect.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// OperatingPolicy contains the cluster-wide settings: the LLM configuration, LLM budgets, exploit data sources and Suppression limits. A
// cluster can have only one OperatingPolicy, which must be named "default". Without an OperatingPolicy, the default budgets apply.
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,path=operatingpolicies,shortName=oppol,categories=candor
// +kubebuilder:validation:XValidation:rule="self.metadata.name == 'default'",message="the name of the OperatingPolicy must be default"
// +kubebuilder:printcolumn:name="Mode",type=string,JSONPath=`.spec.mode`
// +kubebuilder:printcolumn:name="Model",type=string,priority=1,JSONPath=`.spec.model.name`
// +kubebuilder:printcolumn:name="Calls",type=integer,priority=1,JSONPath=`.status.budget.calls`
// +kubebuilder:printcolumn:name="Calls left",type=integer,priority=1,JSONPath=`.status.budget.callsLeft`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Exploit data",type=string,JSONPath=`.status.conditions[?(@.type=="ExploitDataAvailable")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +operator-sdk:csv:customresourcedefinitions:displayName="Operating Policy",resources={{Explanation,v1alpha1,""},{SignalPolicy,v1alpha1,""},{Event,v1,""}}
type OperatingPolicy struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec contains the cluster-wide settings.
	// +optional
	Spec OperatingPolicySpec `json:"spec,omitzero"`

	// status is the current state of the OperatingPolicy.
	// +optional
	Status OperatingPolicyStatus `json:"status,omitzero"`
}

// OperatingPolicyList is a list of OperatingPolicies.
// +kubebuilder:object:root=true
type OperatingPolicyList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []OperatingPolicy `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (p *OperatingPolicy) StatusConditions() *[]metav1.Condition { return &p.Status.Conditions }

// ObservedGeneration returns a pointer to the observed generation so that a reconciler can change it.
func (p *OperatingPolicy) ObservedGeneration() *int64 { return &p.Status.ObservedGeneration }
