// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/netguard"
)

// minRetryDelay is the delay after the first failed request.
const minRetryDelay = time.Minute

func misconfigured(recheck time.Duration, format string, values ...any) *outcome {
	return &outcome{candorv1alpha1.ReasonGitMisconfigured, fmt.Sprintf(format, values...), recheck}
}

// failed converts the error of a request to an outcome. The delay grows with the time for which the condition has been False.
func (c *check) failed(action string, err error) *outcome {
	o, remedy := &outcome{reason: candorv1alpha1.ReasonGitUnavailable, recheck: minRetryDelay}, "Candor will retry."
	if last := c.lastCondition(); strings.HasPrefix(last.Reason, "Git") {
		o.recheck = max(min(c.Clock.Since(last.LastTransitionTime.Time), c.PollInterval), minRetryDelay)
	}
	if wrapped := (*url.Error)(nil); errors.As(err, &wrapped) {
		err = wrapped.Err
	}
	response, certificate := &forge.Error{}, (*tls.CertificateVerificationError)(nil)
	errors.As(err, &response)
	o.recheck = max(o.recheck, response.RetryAfter)
	switch {
	case response.IsRateLimit:
		o.reason = candorv1alpha1.ReasonGitRateLimited
		o.message = fmt.Sprintf("Candor could not %s: %v. Candor sends no request with these credentials until the limit resets.", action, response)
		return o
	case response.Status == http.StatusUnauthorized:
		o.reason, remedy = candorv1alpha1.ReasonGitUnauthorized, "Store valid credentials in Secret "+c.target.repo.SecretRef.Name+"."
	case response.Status == http.StatusNotFound:
		o.reason = candorv1alpha1.ReasonGitNotFound
		remedy = fmt.Sprintf("Check %s, that the branch exists, and that the credentials give access to the repository.", c.repositoryFields())
	case response.Status == http.StatusBadRequest && strings.HasPrefix(c.target.repo.Host, "http://"):
		o.reason, remedy = candorv1alpha1.ReasonGitRefused, "If the server requires HTTPS, use https:// in "+c.settings.Describe()+"."
	case isRefusal(err):
		o.reason = candorv1alpha1.ReasonGitRefused
		remedy = "Check that the credentials can write contents and pull requests, and that no rule protects branches named candor/*."
	case errors.Is(err, http.ErrSchemeMismatch):
		o.reason = candorv1alpha1.ReasonGitMisconfigured
		remedy = fmt.Sprintf("If the server has no TLS, start its address with http:// in %s.", c.settings.Describe())
	case errors.As(err, &certificate):
		remedy = "An administrator can add the issuing CA to the file that --ca-bundle refers to."
	case errors.Is(err, egress.ErrBodyTooLarge), errors.Is(err, forge.ErrTooManyFiles):
		o.reason, o.recheck = candorv1alpha1.ReasonGitMisconfigured, c.PollInterval
		remedy = "Deploy the workload from a smaller directory, or set gitOpsRepo.paths in a SignalPolicy so that fewer files are searched."
	case errors.Is(err, egress.ErrRedirect):
		o.reason, remedy = candorv1alpha1.ReasonGitMisconfigured, "If the repository was renamed or moved, update its URL in Flux or Argo CD, and "+c.repositoryFields()+"."
	case errors.Is(err, netguard.ErrDisallowed), errors.Is(err, forge.ErrUnexpectedResponse):
		o.reason, remedy = candorv1alpha1.ReasonGitMisconfigured, "Check "+c.repositoryFields()+"."
	}
	o.message = fmt.Sprintf("Candor could not %s: %s. %s To check again now, set the %s annotation to a new value.",
		action, fault.OneLine(err.Error(), 400), remedy, candorv1alpha1.AnnotationRetry)
	return o
}

// repositoryFields names the settings that select the repository.
func (c *check) repositoryFields() string {
	if c.settings.IsCluster() {
		return "fixes.provider and fixes.repositories in " + c.settings.Describe()
	}
	return "provider, host, owner and repo in gitOpsRepo"
}

// isRefusal reports whether the server certainly did not carry out a request.
func isRefusal(err error) bool {
	var response *forge.Error
	return errors.As(err, &response) && response.Status < http.StatusInternalServerError && response.Status != http.StatusRequestTimeout
}
