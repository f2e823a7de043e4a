// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// AnnotationRetry triggers a new LLM request whenever its value changes. If you annotate an Explanation, the new response applies to all
// Findings that share the Explanation. If you annotate a Finding, Candor creates a separate Explanation for that Finding.
const AnnotationRetry = "candor.dev/retry"

// AnnotationStatusBackup holds a copy of an Explanation's response and attempts, because backups often omit the status. The format is
// internal to Candor.
const AnnotationStatusBackup = "candor.dev/status-backup"

// ExplanationSpec is a request to an LLM.
type ExplanationSpec struct {
	// subject summarizes the evidence in the request, such as "library/nginx: 2 critical, 3 high".
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Subject"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Subject string `json:"subject,omitempty"`

	// namespace is the namespace whose Findings can use this explanation. If unset, Findings in any namespace can use it.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Namespace"
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`

	// provider is the LLM API used for the request, such as Anthropic or OpenAI.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="LLM provider"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Provider string `json:"provider,omitempty"`

	// model is the name of the requested model.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Model"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Model string `json:"model,omitempty"`

	// promptVersion is the version of the prompt that Candor sends to the LLM.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Prompt version"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	PromptVersion string `json:"promptVersion,omitempty"`

	// request is the exact JSON body of the HTTP request. It contains everything that Candor sends to the LLM service, except the API key.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Request"
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=65536
	Request string `json:"request,omitempty"`
}

// ExplanationAttempt is a request that was sent, or is about to be sent, to the LLM service.
type ExplanationAttempt struct {
	// startTime is the time when Candor recorded the attempt, immediately before sending the request.
	// +required
	StartTime metav1.Time `json:"startTime"`

	// deadlineTime is the time after which the attempt no longer counts as in progress. This deadline ensures that the attempt ends even if
	// Candor stops before the response arrives.
	// +required
	DeadlineTime metav1.Time `json:"deadlineTime"`

	// namespace is the namespace whose budget is charged for the attempt.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Namespace string `json:"namespace,omitempty"`

	// tokens is the number of billed input and output tokens. While the attempt is in progress, or if the LLM service reported no usage,
	// this field holds the maximum number of tokens that the request could use.
	// +required
	// +kubebuilder:validation:Minimum=0
	Tokens int64 `json:"tokens"`

	// cost is the amount charged for the attempt's tokens, in the currency of the OperatingPolicy's model prices. This field is unset if no
	// prices are configured.
	// +optional
	Cost Amount `json:"cost,omitempty"`

	// outcome is the result of the attempt: Succeeded, or a failure reason such as Timeout or InvalidOutput. This field is unset while the
	// attempt is in progress.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Outcome string `json:"outcome,omitempty"`

	// message describes the error if the attempt failed.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message,omitempty"`
}

// ExplanationStatus contains the LLM's response and the cost of the requests.
type ExplanationStatus struct {
	// conditions contains the Ready condition, with the reason Pending, InProgress, Explained or Failed.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Conditions",xDescriptors={"urn:alm:descriptor:io.kubernetes.conditions"}
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// hypotheses lists the possible causes that the LLM suggested, in the LLM's order.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Hypotheses"
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	Hypotheses []Hypothesis `json:"hypotheses,omitempty"`

	// model is the name of the model that generated the response, as reported by the LLM service.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Model string `json:"model,omitempty"`

	// findings is the approximate number of Findings that use this explanation.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Findings"
	// +optional
	// +kubebuilder:validation:Minimum=0
	Findings int32 `json:"findings,omitempty"`

	// lastUsedTime is the time when the last Finding stopped using this explanation. This field is unset while the explanation is in use.
	// Candor deletes the Explanation no later than 31 days after this time.
	// +optional
	LastUsedTime metav1.Time `json:"lastUsedTime,omitzero"`

	// tokens is the total number of tokens used by the requests in status.attempts.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Tokens"
	// +optional
	// +kubebuilder:validation:Minimum=0
	Tokens int64 `json:"tokens,omitempty"`

	// cost is the total cost of the requests in status.attempts, in the currency of the OperatingPolicy's model prices.
	// +operator-sdk:csv:customresourcedefinitions:type=status,displayName="Cost"
	// +optional
	Cost Amount `json:"cost,omitempty"`

	// attempts lists the requests that count against the budgets, oldest first. A request is omitted if Candor can determine that it was
	// not billed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Attempts []ExplanationAttempt `json:"attempts,omitempty"`

	// lastRetry is the most recently processed value of the candor.dev/retry annotation. This field is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	LastRetry string `json:"lastRetry,omitempty"`
}

// Explanation records an LLM request and its response. By default, all Findings with the same content share one Explanation, so Candor
// sends only one request for all of those Findings. If the OperatingPolicy is in Audit mode, Candor creates Explanations but sends no
// requests.
//
// To view the exact request, run: kubectl get explanation NAME -o jsonpath='{.spec.request}'
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,shortName=expl
// +kubebuilder:printcolumn:name="Subject",type=string,JSONPath=`.spec.subject`
// +kubebuilder:printcolumn:name="Findings",type=integer,JSONPath=`.status.findings`
// +kubebuilder:printcolumn:name="Tokens",type=integer,JSONPath=`.status.tokens`
// +kubebuilder:printcolumn:name="Cost",type=string,JSONPath=`.status.cost`
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Model",type=string,priority=1,JSONPath=`.spec.model`
// +kubebuilder:printcolumn:name="Namespace",type=string,priority=1,JSONPath=`.spec.namespace`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +operator-sdk:csv:customresourcedefinitions:displayName="Explanation",resources={{Finding,v1alpha1,""}}
type Explanation struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec describes the LLM request. It is immutable.
	// +required
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="spec is immutable"
	Spec ExplanationSpec `json:"spec,omitzero"`

	// status contains the LLM's response and the cost of the requests.
	// +optional
	// +kubebuilder:default={conditions: {{type: "Ready", status: "Unknown", reason: "Pending", message: "No request has been sent yet.", lastTransitionTime: "1970-01-01T00:00:00Z"}}}
	Status ExplanationStatus `json:"status,omitzero"`
}

// ExplanationList is a list of Explanations.
// +kubebuilder:object:root=true
type ExplanationList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Explanation `json:"items"`
}

// StatusConditions returns a pointer to the conditions so that a reconciler can change them.
func (e *Explanation) StatusConditions() *[]metav1.Condition { return &e.Status.Conditions }

// ObservedGeneration returns nil, since the spec is immutable.
func (e *Explanation) ObservedGeneration() *int64 { return nil }
