// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// presence answers whether a Finding's workload still runs.
type presence struct {
	state reader.WorkloadState
	// isOver is true if all Jobs and reported Pods finished long ago.
	isOver bool
	// isContainerRemoved is true if no Pod template has the container.
	isContainerRemoved bool
	// isAboutPods is false if the problem is in a resource that can exist without Pods, such as a Service.
	isAboutPods bool
	// hasReport is true if there is a report for the Finding, even an unusable one. hasReportedPods is true if there is one about any
	// container in the Pods that the workload controls directly.
	hasReport, hasReportedPods bool
	hasRevisions               bool
	unprovenFor, grace         time.Duration
}

// end returns the reason why the workload no longer runs, or an empty string. Except for a deletion, it holds only if no Pod contradicts it.
func (p presence) end() candorv1alpha1.EndReason {
	switch {
	case p.state == reader.WorkloadGone:
		return candorv1alpha1.EndDeleted
	case p.isOver:
		return candorv1alpha1.EndFinished
	case p.isContainerRemoved:
		return candorv1alpha1.EndContainerRemoved
	case p.hasOnlyOtherContainers() && p.unprovenFor >= p.grace: // without a template, a Pod that is being replaced looks the same
		return candorv1alpha1.EndContainerRemoved
	case p.mayHaveLostAllPods() && p.unprovenFor >= min(RolloutTime, p.grace):
		return candorv1alpha1.EndNoPods
	default:
		return ""
	}
}

// untilCheck returns the time until the workload must be read again because no watch reports its end, or zero.
func (p presence) untilCheck() time.Duration {
	switch {
	case p.state == reader.WorkloadTerminating:
		return shortRecheck
	case p.mayHaveLostAllPods():
		return max(RolloutTime-p.unprovenFor, 0)
	default:
		return 0
	}
}

func (p presence) hasOnlyOtherContainers() bool {
	return p.isAboutPods && p.hasReportedPods && !p.hasReport
}

// mayHaveLostAllPods is true for a custom resource, such as a TaskRun, of which no trace is left. Candor may not read the resource itself.
func (p presence) mayHaveLostAllPods() bool {
	return p.state == reader.WorkloadUnknown && p.isAboutPods && !p.hasRevisions && !p.hasReportedPods
}

// isAboutPods reports whether a Finding's problem ends with the Pods of its workload.
func isAboutPods(reportType findings.ReportType, spec *candorv1alpha1.FindingSpec) bool {
	switch {
	case spec.Evidence == nil:
		return false
	case spec.Source.Container != "":
		return true
	case !canFailThroughPods(reportType, spec.Source):
		return false
	default:
		return failedBy(spec) == candorv1alpha1.FailedByPods
	}
}

// canFailThroughPods reports whether a Finding is about the checks of a resource that may be a workload, and that Candor may not read.
func canFailThroughPods(reportType findings.ReportType, source candorv1alpha1.Source) bool {
	if reportType.Class != findings.ClassCheck || reportType.Scan != nil || source.ClusterScoped || source.Container != "" {
		return false
	}
	return findings.CommonKind(source.Kind) == "" || slices.Contains([]string{"DeploymentConfig", "Rollout", "Service"}, source.Kind)
}

// failedBy returns spec.tracking.failedBy or its default. findings.SourceOf names the workload instead of a report about a Pod.
func failedBy(spec *candorv1alpha1.FindingSpec) candorv1alpha1.FailedBy {
	switch {
	case spec.Tracking.FailedBy != "":
		return spec.Tracking.FailedBy
	case spec.Source.Kind == "Service": // only a Knative Service has Pods of its own
		return candorv1alpha1.FailedByResource
	case spec.Source.RefName == spec.Source.Name:
		return candorv1alpha1.FailedByPods
	default:
		return candorv1alpha1.FailedByResource
	}
}

// trackFailedBy sets next.Tracking.FailedBy only if its default is wrong, so that an upgrade does not rewrite the Findings.
func trackFailedBy(next *candorv1alpha1.FindingSpec, reportType findings.ReportType, hasOwnEntries bool) {
	actual := candorv1alpha1.FailedByPods
	if hasOwnEntries {
		actual = candorv1alpha1.FailedByResource
	}
	if canFailThroughPods(reportType, next.Source) && failedBy(next) != actual {
		next.Tracking.FailedBy = actual
	}
}
