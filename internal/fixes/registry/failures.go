// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/google/go-containerregistry/pkg/v1/remote/transport"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const retryHint = " To check again now, set the " + candorv1alpha1.AnnotationRetry + " annotation to a new value."

func newFault(reason, format string, args ...any) *fault.Fault {
	return &fault.Fault{Kind: fault.Wait, After: retryDelay, Reason: reason, Err: fmt.Errorf(format+retryHint, args...)}
}

func statusOf(err error) int {
	if response, isResponse := errors.AsType[*transport.Error](err); isResponse {
		return response.StatusCode
	}
	return 0
}

func isDenial(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}

// classify converts an error to a Fault. It omits response bodies, which can repeat credentials.
func (r *Repository) classify(err error) error {
	if f, isFault := errors.AsType[*fault.Fault](err); isFault {
		return f
	}
	switch status := statusOf(err); {
	case err == nil:
		return nil
	case isDenial(status):
		return r.denied(status)
	case status == http.StatusNotFound:
		return newFault(candorv1alpha1.ReasonRepositoryNotFound,
			"The registry does not have %s (HTTP 404). %s If it is a mirror, check --registry-mirrors.", r.name, r.adviseIfPrivate())
	case status >= http.StatusInternalServerError:
		return newFault(candorv1alpha1.ReasonRegistryUnavailable,
			"The registry responded with HTTP %d for %s. Check the registry's status.", status, r.name)
	case status != 0:
		return newFault(candorv1alpha1.ReasonRegistryUnavailable, "The registry responded with HTTP %d for %s.", status, r.name)
	}
	cause, _, _ := strings.Cut(err.Error(), "\n")    // the library puts the body of a token response on the second line
	cause, _, _ = strings.Cut(cause, `; Get "http:`) // the library also tries plain HTTP for a private address
	if errors.Is(err, netguard.ErrDisallowed) {
		return newFault(candorv1alpha1.ReasonRegistryUnavailable, "Candor cannot read %s: %s.", r.name, fault.OneLine(cause, 400))
	}
	return newFault(candorv1alpha1.ReasonRegistryUnavailable,
		"Candor cannot read %s: %s. %s", r.name, fault.OneLine(cause, 400), egress.Remedy(err, "Check the manager's network access."))
}

func (r *Repository) denied(status int) error {
	const reason = candorv1alpha1.ReasonRegistryUnauthorized
	switch {
	case r.IsAnonymous:
		return newFault(reason, "The registry denied access to %s (HTTP %d). "+
			"Set spec.fixes.registrySecretRef to a pull Secret that can read the repository.", r.name, status)
	case r.secret == "":
		return newFault(reason, "The registry rejected the manager's cloud identity for %s (HTTP %d). "+
			"An administrator can let that identity read the repository.", r.name, status)
	default:
		return newFault(reason, "The registry rejected Secret %s for %s (HTTP %d). "+
			"Check that its credentials are current, and that they can read the repository.", r.secret, r.name, status)
	}
}

// adviseIfPrivate returns a sentence for status 404, with which some registries hide a private repository.
func (r *Repository) adviseIfPrivate() string {
	switch {
	case r.IsAnonymous:
		return "If the repository is private, set spec.fixes.registrySecretRef."
	case r.secret == "":
		return "If the repository is private, check that the manager's cloud identity can read it."
	default:
		return "If the repository is private, check that Secret " + r.secret + " can read it."
	}
}
