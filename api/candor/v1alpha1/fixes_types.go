// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// FixMode controls whether Candor searches for better images.
// +kubebuilder:validation:Enum=Disabled;Suggest;PullRequest
type FixMode string

// Fix modes.
const (
	// FixModeDisabled creates no ImageUpdates.
	FixModeDisabled FixMode = "Disabled"
	// FixModeSuggest creates ImageUpdates and sends notifications about them.
	FixModeSuggest FixMode = "Suggest"
	// FixModePullRequest also opens pull requests.
	FixModePullRequest FixMode = "PullRequest"
)

// UpdateScope is the largest part of a version that an update can change.
// +kubebuilder:validation:Enum=Patch;Minor
type UpdateScope string

// Update scopes.
const (
	// UpdateScopePatch keeps the major and minor version.
	UpdateScopePatch UpdateScope = "Patch"
	// UpdateScopeMinor keeps the major version.
	UpdateScopeMinor UpdateScope = "Minor"
)

// Fixes configures the search for images that remove vulnerabilities.
type Fixes struct {
	// mode is Disabled, Suggest or PullRequest. With Suggest, Candor lists the tags of vulnerable images, has Trivy Operator scan newer
	// ones, and records the results in ImageUpdates. With PullRequest, Candor also opens pull requests in spec.gitOpsRepo. Defaults to
	// Disabled.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Mode",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Disabled","urn:alm:descriptor:com.tectonic.ui:select:Suggest","urn:alm:descriptor:com.tectonic.ui:select:PullRequest"}
	// +optional
	Mode FixMode `json:"mode,omitempty"`

	// scope is Patch or Minor. With Patch, 1.27.1 can become 1.27.5. With Minor, it can also become 1.28.0. Candor never changes the major
	// version in a tag. Defaults to Patch.
	// +operator-sdk:csv:customresourcedefinitions:type=spec,displayName="Scope",xDescriptors={"urn:alm:descriptor:com.tectonic.ui:select:Patch","urn:alm:descriptor:com.tectonic.ui:select:Minor"}
	// +optional
	Scope UpdateScope `json:"scope,omitempty"`

	// registrySecretRef refers to a Secret of type kubernetes.io/dockerconfigjson or kubernetes.io/dockercfg that Candor uses to list
	// tags. A Role in the namespace must allow Candor to get the Secret. If this field is unset, or the Secret has no entry for a registry,
	// Candor uses those pull Secrets of the workload that it is allowed to get.
	// +optional
	RegistrySecretRef *SecretReference `json:"registrySecretRef,omitempty"`
}
