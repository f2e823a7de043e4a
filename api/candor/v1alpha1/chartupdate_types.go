// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ChartStep decides which scope allows a version of a chart. Clients must accept unknown values.
type ChartStep string

// Steps between two versions of a chart.
const (
	// ChartStepPatch means that the minor version stays the same. Each scope allows this step.
	ChartStepPatch ChartStep = "Patch"
	// ChartStepMinor means that the scope Minor allows the step.
	ChartStepMinor ChartStep = "Minor"
	// ChartStepSkipsMinor means that the step skips a minor version of a chart that must take each one. No scope allows this step.
	ChartStepSkipsMinor ChartStep = "SkipsMinor"
	// ChartStepMajor means that the major version changes. No scope allows this step.
	ChartStepMajor ChartStep = "Major"
)

// ChartUpdate is another version of the Helm chart that sets the running image.
type ChartUpdate struct {
	// name is the name of the chart.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// repository is the URL of the chart repository.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Repository string `json:"repository,omitempty"`

	// release identifies the release. ImageUpdates that have the same value share one pull request and one notification. The format is
	// internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Release string `json:"release,omitempty"`

	// currentVersion is the version of the chart that is deployed.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	CurrentVersion string `json:"currentVersion,omitempty"`

	// version is the candidate's version of the chart.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Version string `json:"version,omitempty"`

	// step is Patch, Minor, SkipsMinor or Major. It describes the way from currentVersion to version.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Step ChartStep `json:"step,omitempty"`

	// images lists the images of the release that the version changes. This field is unset if Candor scans none of them, for example
	// because the version rejects the release's values.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Images []ImageChange `json:"images,omitempty"`

	// notCompared describes other images that the version can change, and that Candor does not scan, such as an image in a ConfigMap.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	NotCompared string `json:"notCompared,omitempty"`

	// resourcesCompared is true if Candor has looked for harms. A pull request is not ready to merge before that.
	// +optional
	ResourcesCompared bool `json:"resourcesCompared,omitempty"`

	// harms lists the resources whose data the version loses, and then those that the API server refuses to change. Such a version
	// needs a review.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Harms []Harm `json:"harms,omitempty"`

	// omittedHarms is the number of further items that do not fit in harms.
	// +optional
	// +kubebuilder:validation:Minimum=0
	OmittedHarms int32 `json:"omittedHarms,omitempty"`

	// entriesHash changes when the Findings about another image of the release change. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	EntriesHash string `json:"entriesHash,omitempty"`
}

// HarmType is what a version of a chart does to a resource. Clients must accept unknown values.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=32
type HarmType string

// Types of harm.
const (
	// HarmDeleted means that the version lacks a CRD, a volume, a claim or a Namespace, which the deployer can then delete.
	HarmDeleted HarmType = "Deleted"
	// HarmUnmounted means that a claim remains, but that no workload of the release uses it.
	HarmUnmounted HarmType = "Unmounted"
	// HarmRefused means that the version changes an immutable field.
	HarmRefused HarmType = "Refused"
)

// Harm is a change to a resource that loses data, or that the API server refuses.
type Harm struct {
	// type is Deleted, Unmounted or Refused.
	// +required
	Type HarmType `json:"type,omitempty"`

	// kind is the kind of the resource.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind,omitempty"`

	// name is the name of the resource.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// field is the path of the immutable field, such as spec.selector. It is set if the type is Refused.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Field string `json:"field,omitempty"`
}

// ImageChange is an image that a candidate replaces.
type ImageChange struct {
	// from is the image that the deployed version sets.
	// +required
	From Artifact `json:"from,omitzero"`

	// to is the image that the candidate's version sets.
	// +required
	To Artifact `json:"to,omitzero"`
}

// Version returns the value that an update writes to Git: the version of the chart, or else the tag.
func (c *Candidate) Version() string {
	if c.Chart != nil {
		return c.Chart.Version
	}
	return c.Tag
}
