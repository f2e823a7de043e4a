// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"

const (
	updateYourself    = "Update the image without Candor."
	provideChart      = "Make the chart available to Candor."
	checkChart        = "Check the chart, or update it without Candor."
	checkGit          = "Check Candor's access to the Git repository."
	provideOrigin     = "Let Candor find the workload's source in Git."
	checkImagesInGit  = "Check where Git sets the image."
	allowScanRequests = "Allow Candor to request scans."
)

// actionsByReason has the sentence that precedes the message of a condition. Such a message starts with the cause and ends with the exact
// remedy. An action must be right for each message with its reason.
var actionsByReason = map[string]string{
	candorv1alpha1.ReasonScanForbidden:  allowScanRequests,
	candorv1alpha1.ReasonScanRefused:    allowScanRequests,
	candorv1alpha1.ReasonScanIncomplete: "Check why the scan has no usable result.",

	// ReasonRegistryUnauthorized has no action, because the step depends on the registry. Its messages start with the step.
	candorv1alpha1.ReasonRepositoryNotFound:  "Check the image's name, fixes.registrySecretRef and any mirror.",
	candorv1alpha1.ReasonRegistryUnavailable: "Check that the registry works, and that Candor is allowed to connect to it.",
	candorv1alpha1.ReasonTooManyTags:         "Reduce the number of tags, or update the image without Candor.",

	candorv1alpha1.ReasonChartNotFound:       provideChart,
	candorv1alpha1.ReasonChartUnauthorized:   provideChart,
	candorv1alpha1.ReasonChartUnavailable:    provideChart,
	candorv1alpha1.ReasonChartInvalid:        checkChart,
	candorv1alpha1.ReasonChartDigestMismatch: "Check the chart's archive.",
	candorv1alpha1.ReasonChartNotReproduced:  checkChart,
	candorv1alpha1.ReasonChartNotComparable:  checkChart,

	candorv1alpha1.ReasonOriginNotFound:       provideOrigin,
	candorv1alpha1.ReasonOriginNotConfirmed:   provideOrigin,
	candorv1alpha1.ReasonOriginNotSupported:   updateYourself,
	candorv1alpha1.ReasonSourcePinned:         updateYourself,
	candorv1alpha1.ReasonRepositoryNotAllowed: "Allow the repository, or update the image without Candor.",
	candorv1alpha1.ReasonGitHostNotAllowed:    "Allow the Git server, or update the image without Candor.",

	candorv1alpha1.ReasonGitMisconfigured: "Correct Candor's setup for Git.",
	candorv1alpha1.ReasonGitUnauthorized:  "Give Candor valid credentials for the Git server.",
	candorv1alpha1.ReasonGitNotFound:      checkGit,
	candorv1alpha1.ReasonGitRefused:       checkGit,
	candorv1alpha1.ReasonGitUnavailable:   "Check that the Git server works, and that Candor is allowed to connect to it.",

	candorv1alpha1.ReasonImageNotInGit:           checkImagesInGit,
	candorv1alpha1.ReasonImageAmbiguous:          checkImagesInGit,
	candorv1alpha1.ReasonRenderFailed:            "Make the rendering work, or update the image without Candor.",
	candorv1alpha1.ReasonImageNotEditable:        updateYourself,
	candorv1alpha1.ReasonChartVersionNotEditable: "Update the chart without Candor.",
	candorv1alpha1.ReasonAuditOnly:               "Review the change that Candor would make.",
	candorv1alpha1.ReasonDraftNotSupported:       "Decide on the trade-off yourself.",
	candorv1alpha1.ReasonRestartRequired:         "Restart the workloads with the imagePullPolicy Always.",
	candorv1alpha1.ReasonPullRequestConflict:     "Resolve the conflict in the repository.",
	string(candorv1alpha1.WaitOpenLimit):         "Close or merge one of Candor's open pull requests.",
}

// describeAction returns the first sentence of a step that a condition holds up, unless the lead or the body starts with the step.
func (s Step) describeAction() Sentences {
	if !s.needsUser() || s.lead != nil {
		return nil
	}
	return say(RoleAction, own(actionsByReason[s.Reason]))
}
