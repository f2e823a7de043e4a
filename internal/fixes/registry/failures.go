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
	case isDenial(status), isRefusedImage(err):
		return r.denied(err)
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

// Denial says why a registry has refused a request.
type Denial struct {
	// ImageStatus is the HTTP status if the refusal may concern only one image, and otherwise zero.
	ImageStatus int
	// IsPolicy is true if the registry accepts the credentials, so that others would not help.
	IsPolicy bool
	// NeedsIdentity is true if the remedy is the manager's cloud identity instead of a pull Secret.
	NeedsIdentity bool
}

type denialError struct {
	error
	Denial
}

// DenialOf returns the zero value for any other error.
func DenialOf(err error) Denial {
	found, _ := errors.AsType[denialError](err)
	return found.Denial
}

// newError takes a message that starts with the step, because a short output can omit the rest.
func (d Denial) newError(format string, args ...any) error {
	f := newFault(candorv1alpha1.ReasonRegistryUnauthorized, format, args...)
	f.Err = denialError{f.Err, d}
	return f
}

// isRefusedImage reports whether err is the response with which registries block an unsigned or vulnerable image.
func isRefusedImage(err error) bool {
	response, isResponse := errors.AsType[*transport.Error](err)
	if !isResponse || response.Request == nil || !strings.Contains(response.Request.URL.Path, "/manifests/") {
		return false
	}
	return response.StatusCode == http.StatusForbidden || response.StatusCode == http.StatusPreconditionFailed
}

// Blocked returns the error for an image that a registry refuses although it has accepted the credentials.
func Blocked(image string, status int) error {
	step := "Check which of the registry's policies blocks " + image
	if status == http.StatusForbidden {
		step = "Check that Candor may pull " + image + ", and that none of the registry's policies blocks it"
	}

	denial := Denial{ImageStatus: status, IsPolicy: status == http.StatusPreconditionFailed}
	return denial.newError("%s. The registry refuses the image (HTTP %d).", step, status)
}

func (r *Repository) denied(err error) error {
	status := statusOf(err)
	denial := Denial{NeedsIdentity: r.secret == "" && r.client.Identity.supports(r.name)}
	if isRefusedImage(err) {
		denial.ImageStatus = status
	}

	switch {
	case status == http.StatusPreconditionFailed:
		return Blocked(r.name.String(), status)
	case r.IsAnonymous && denial.NeedsIdentity:
		return denial.newError("Give Candor a cloud identity that can read %s, and add the repository to --registry-cloud-identity. "+
			"The registry denied access without credentials (HTTP %d).", r.name, status)
	case r.IsAnonymous:
		return denial.newError("Set spec.fixes.registrySecretRef to a pull Secret that can read %s. "+
			"The registry denied access without credentials (HTTP %d).", r.name, status)
	case r.secret == "":
		return denial.newError("Let the manager's cloud identity read %s. The registry rejected that identity (HTTP %d).", r.name, status)
	case r.client.Identity.supports(r.name):
		return denial.newError("Renew the credentials for %s, or replace them with a cloud identity and --registry-cloud-identity. "+
			"The registry rejected Secret %s (HTTP %d).", r.name, r.secret, status)
	default:
		return denial.newError("Give Candor current credentials that can read %s. The registry rejected Secret %s (HTTP %d).",
			r.name, r.secret, status)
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
