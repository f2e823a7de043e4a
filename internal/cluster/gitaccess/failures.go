// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// minRetryDelay is the delay after the first failed request.
const minRetryDelay = time.Minute

func misconfigured(format string, values ...any) *fault.Fault {
	return fault.Waitf(candorv1alpha1.ReasonGitMisconfigured, secrets.SecretRecheck, format, values...)
}

// terminal returns a fault that only a change to the policies can end.
func terminal(reason, format string, values ...any) *fault.Fault {
	return &fault.Fault{Kind: fault.Terminal, Reason: reason, Err: fmt.Errorf(format, values...)}
}

// Explain converts the error of a request to a fault. The delay grows with the time for which the PullRequest condition has been False.
func (s *Session) Explain(action string, err error) *fault.Fault {
	after := minRetryDelay
	last := meta.FindStatusCondition(s.Update.Status.Conditions, candorv1alpha1.ConditionPullRequest)
	if last != nil && imageupdate.ClassifyReason(last.Reason).IsGitFailure {
		after = max(min(s.Clock.Since(last.LastTransitionTime.Time), s.PollInterval), minRetryDelay)
	}
	problem := s.diagnose(action, err, after)
	if problem.Reason == candorv1alpha1.ReasonGitRateLimited {
		return problem
	}
	return fault.Waitf(problem.Reason, problem.After, "%v To check again now, set the %s annotation to a new value.", problem, candorv1alpha1.AnnotationRetry)
}

// diagnose returns the cause of a failed request, and a remedy if one follows from it. after is the usual delay until the next attempt.
func (s *Session) diagnose(action string, err error, after time.Duration) *fault.Fault {
	if wrapped := (*url.Error)(nil); errors.As(err, &wrapped) {
		err = wrapped.Err
	}
	response := &forge.Error{}
	errors.As(err, &response)
	after = max(after, response.RetryAfter)
	_, isDenied := errors.AsType[*forge.DeniedError](err)
	reason, remedy := candorv1alpha1.ReasonGitUnavailable, "Candor will retry."
	switch {
	case response.IsRateLimit:
		return fault.Waitf(candorv1alpha1.ReasonGitRateLimited, after,
			"Candor could not %s: %v. Candor sends no request with these credentials until the limit resets.", action, response)
	case response.Status == http.StatusUnauthorized:
		reason, remedy = candorv1alpha1.ReasonGitUnauthorized, "Store valid credentials in Secret "+s.secret().String()+"."
	case response.Status == http.StatusNotFound && !response.IsWrite:
		reason = candorv1alpha1.ReasonGitNotFound
		remedy = fmt.Sprintf("Check that it exists, and that the credentials in Secret %s can read it. Also check %s.", s.secret(), s.repositoryFields())
	case response.Status == http.StatusBadRequest && response.Message == "" && strings.HasPrefix(s.Target.Repo.Host, "http://"):
		reason, remedy = candorv1alpha1.ReasonGitRefused, "If the server requires HTTPS, use https:// in "+s.Settings.Describe()+"."
	case isDenied, forge.IsRefusal(err):
		reason, remedy = candorv1alpha1.ReasonGitRefused, ""
	case errors.Is(err, http.ErrSchemeMismatch):
		reason = candorv1alpha1.ReasonGitMisconfigured
		remedy = fmt.Sprintf("If the server has no TLS, start its address with http:// in %s.", s.Settings.Describe())
	case egress.IsUntrusted(err):
		remedy = egress.TrustRemedy
	case errors.Is(err, egress.ErrBodyTooLarge), errors.Is(err, forge.ErrTooManyFiles):
		reason, after = candorv1alpha1.ReasonGitMisconfigured, s.PollInterval
		remedy = "Deploy the workload from a smaller directory, or set gitOpsRepo.paths in a SignalPolicy so that fewer files are searched."
	case errors.Is(err, egress.ErrRedirect):
		reason, remedy = candorv1alpha1.ReasonGitMisconfigured, forge.RemedyMoved+" Otherwise, check "+s.repositoryFields()+"."
	case errors.Is(err, netguard.ErrDisallowed), errors.Is(err, forge.ErrUnexpectedResponse):
		reason, remedy = candorv1alpha1.ReasonGitMisconfigured, "Check "+s.repositoryFields()+"."
	}
	message := fmt.Sprintf("Candor could not %s: %s. %s", action, fault.OneLine(err.Error(), 400), cmp.Or(forge.RemedyOf(err), remedy))
	return fault.Waitf(reason, after, "%s", strings.TrimSpace(message))
}

// repositoryFields names the settings that select the repository.
func (s *Session) repositoryFields() string {
	if s.Settings.IsCluster() {
		return "fixes.provider and fixes.repositories in " + s.Settings.Describe()
	}
	return "provider, host, owner and repo in gitOpsRepo"
}

// ExplainRendering returns a fault if an experiment failed for a cause outside the repository, so that the next check repeats it.
func (s *Session) ExplainRendering(result manifest.Result, err error) error {
	if unread, isUnread := errors.AsType[*forge.ReadError](err); isUnread {
		return s.Explain("read /"+fault.OneLine(unread.Path, 200), unread.Err)
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return fault.Waitf(candorv1alpha1.ReasonRenderFailed, max(s.PollInterval, time.Hour), "The renderings did not finish in time. Candor will retry. "+
			"If this recurs, give the manager more CPU, or deploy the workload from a smaller directory.")
	}
	if err != nil {
		return fault.Waitf(candorv1alpha1.ReasonRenderFailed, s.PollInterval, "Candor could not run the renderer: %s. "+
			"Check that the manager runs from Candor's image. Candor will retry.", fault.OneLine(err.Error(), 400))
	}
	if result.Err != nil && result.Err.Err != nil { // a chart could not be downloaded
		cause := fault.Of(result.Err.Err, candorv1alpha1.ReasonRenderFailed)
		return fault.Waitf(cause.Reason, cmp.Or(cause.After, s.PollInterval), "%s", result.Message)
	}
	return nil
}
