// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ConditionChartAvailable is True when Candor has rendered the Helm chart that sets the running image, and has listed its versions. The
// condition is absent if no third-party chart sets the image. Used on ImageUpdate.
const ConditionChartAvailable = "ChartAvailable"

// Reasons for the ChartAvailable condition of an ImageUpdate. It can also have the reason for a failure of RegistryAvailable.
// The Ready and PullRequest conditions repeat the reason for a failure.
const (
	// ReasonVersionsListed means that Candor has listed the versions of the chart.
	ReasonVersionsListed = "VersionsListed"
	// ReasonChartNotFound means that the chart repository has no index, or does not have the chart or its version.
	ReasonChartNotFound = "ChartNotFound"
	// ReasonChartUnauthorized means that the chart repository rejected the request, or that Candor cannot use its Secret.
	ReasonChartUnauthorized = "ChartUnauthorized"
	// ReasonChartUnavailable means that the chart repository returned an error, cannot be reached, or has a blocked address.
	ReasonChartUnavailable = "ChartUnavailable"
	// ReasonChartInvalid means that the repository's index or the chart's archive is malformed or too large.
	ReasonChartInvalid = "ChartInvalid"
	// ReasonChartDigestMismatch means that the chart's archive does not have the digest that the repository lists.
	ReasonChartDigestMismatch = "ChartDigestMismatch"
	// ReasonChartNotReproduced means that the chart does not yield the running image with the values that Candor can read.
	ReasonChartNotReproduced = "ChartNotReproduced"
	// ReasonChartNotComparable means that a newer version of the chart cannot be rendered, adds or removes containers, or sets an image
	// that Candor cannot find.
	ReasonChartNotComparable = "ChartNotComparable"
)

// Reasons for the PullRequest condition of an ImageUpdate that proposes a chart.
const (
	// ReasonChartVersionNotEditable means that a version range, a digest or a lock file selects the chart's version.
	ReasonChartVersionNotEditable = "ChartVersionNotEditable"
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

	// images lists the images of the release that the version changes. This field is unset if Candor scans none of them, for example
	// because the version rejects the release's values.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Images []ImageChange `json:"images,omitempty"`

	// entriesHash changes when the Findings about another image of the release change. The format is internal to Candor.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	EntriesHash string `json:"entriesHash,omitempty"`
}

// ImageChange is an image that another version of a chart replaces.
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
