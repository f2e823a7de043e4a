// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"

const (
	changeYourself    = "Make the change yourself."
	checkRegistry     = "Check Candor's access to the registry."
	checkChartAccess  = "Check Candor's access to the chart repository."
	checkChart        = "Check the chart, or update it yourself."
	checkGit          = "Check Candor's access to the Git repository."
	checkOrigin       = "Check how the workload is deployed."
	checkImagesInGit  = "Check where Git sets the image."
	allowScanRequests = "Allow Candor to request scans."
)

// actionsByReason has the sentence that precedes the message of a condition. Such a message starts with the cause and ends with the exact
// remedy, which a short output can omit. An action must therefore be right for each message with its reason.
var actionsByReason = map[string]string{
	candorv1alpha1.ReasonScanForbidden:  allowScanRequests,
	candorv1alpha1.ReasonScanRefused:    allowScanRequests,
	candorv1alpha1.ReasonScanIncomplete: "Check the scanner.",

	candorv1alpha1.ReasonRegistryUnauthorized: checkRegistry,
	candorv1alpha1.ReasonRepositoryNotFound:   checkRegistry,
	candorv1alpha1.ReasonRegistryUnavailable:  checkRegistry,
	candorv1alpha1.ReasonTooManyTags:          "Choose a newer image yourself.",

	candorv1alpha1.ReasonChartNotFound:       checkChartAccess,
	candorv1alpha1.ReasonChartUnauthorized:   checkChartAccess,
	candorv1alpha1.ReasonChartUnavailable:    checkChart,
	candorv1alpha1.ReasonChartInvalid:        checkChart,
	candorv1alpha1.ReasonChartDigestMismatch: "Check the chart's archive.",
	candorv1alpha1.ReasonChartNotReproduced:  checkChart,
	candorv1alpha1.ReasonChartNotComparable:  checkChart,

	candorv1alpha1.ReasonOriginNotFound:       checkOrigin,
	candorv1alpha1.ReasonOriginNotConfirmed:   checkOrigin,
	candorv1alpha1.ReasonOriginNotSupported:   changeYourself,
	candorv1alpha1.ReasonSourcePinned:         changeYourself,
	candorv1alpha1.ReasonRepositoryNotAllowed: "Allow the repository, or make the change yourself.",
	candorv1alpha1.ReasonGitHostNotAllowed:    "Allow the Git server, or make the change yourself.",

	candorv1alpha1.ReasonGitMisconfigured: "Correct the policy's settings for Git.",
	candorv1alpha1.ReasonGitUnauthorized:  checkGit,
	candorv1alpha1.ReasonGitNotFound:      checkGit,
	candorv1alpha1.ReasonGitRefused:       checkGit,
	candorv1alpha1.ReasonGitUnavailable:   checkGit,

	candorv1alpha1.ReasonImageNotInGit:           checkImagesInGit,
	candorv1alpha1.ReasonImageAmbiguous:          checkImagesInGit,
	candorv1alpha1.ReasonRenderFailed:            "Check the workload's files in Git.",
	candorv1alpha1.ReasonImageNotEditable:        changeYourself,
	candorv1alpha1.ReasonChartVersionNotEditable: changeYourself,
	candorv1alpha1.ReasonAuditOnly:               "Review the change that Candor would make.",
	candorv1alpha1.ReasonDraftNotSupported:       "Decide on the trade-off yourself.",
	candorv1alpha1.ReasonRestartRequired:         "Restart the workloads.",
	candorv1alpha1.ReasonPullRequestConflict:     "Resolve the conflict in the repository.",
	string(candorv1alpha1.WaitOpenLimit):         "Merge or close one of Candor's open pull requests.",
}

// action returns the first sentence of a step that a condition holds up. It is empty if the Lead or the Message starts with the step.
func (s Step) action() string {
	needsUser := s.State == Blocked || s.State == NeedsPerson
	if !needsUser || s.Lead.URL != "" || s.IsAdvice() {
		return ""
	}
	return actionsByReason[s.Reason]
}
