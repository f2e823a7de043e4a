// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Candor sets these labels and annotations on Findings only if the OperatingPolicy has spec.ownerLabel.
const (
	// LabelOwner holds the value that the owner label has on a Finding's workload, or else on its namespace. A closed Finding keeps its
	// last owner.
	LabelOwner = "candor.dev/owner"
	// LabelSeverity holds the status.severity of a Finding that is open or stale.
	LabelSeverity = "candor.dev/severity"
	// AnnotationOwnerChangeTime records when a Finding's owner last changed, in RFC 3339 format.
	AnnotationOwnerChangeTime = "candor.dev/owner-change-time"
	// AnnotationPreviousOwner records the owner before AnnotationOwnerChangeTime. It is unset if the Finding had no owner.
	AnnotationPreviousOwner = "candor.dev/previous-owner"
)

// Owner returns the value of LabelOwner, or an empty string if f has no owner.
func (f *Finding) Owner() string { return f.Labels[LabelOwner] }
