// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"fmt"
	"net/http"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// pulls is an account's limit for pulls. Both numbers are zero if the registry reports none.
type pulls struct{ limit, remaining int }

// parsePulls reads Docker Hub's headers, whose values are such as "100;w=21600". Other registries count requests in these headers, and
// name no window.
func parsePulls(header http.Header) *pulls {
	var p pulls
	_, limitErr := fmt.Sscanf(header.Get("RateLimit-Limit"), "%d;w=", &p.limit)
	_, remainingErr := fmt.Sscanf(header.Get("RateLimit-Remaining"), "%d;w=", &p.remaining)
	if limitErr != nil || remainingErr != nil {
		return &pulls{}
	}
	return &p
}

// CheckAccess returns an error if the registry refuses requests for an image, which need not exist. It costs no pull.
func (r *Repository) CheckAccess(ctx context.Context, digest string) error {
	if !validDigest.MatchString(digest) {
		return invalidReference("digest", digest)
	}
	_, err := r.puller.Head(ctx, r.name.Digest(digest))
	if needsGet(err) || statusOf(err) == http.StatusNotFound {
		return nil
	}
	return r.classify(err)
}

// CheckPulls is like CheckAccess, but also returns an error if no more than the reserved percentage of the account's pulls remains.
func (r *Repository) CheckPulls(ctx context.Context, digest string, reservedPercent int) error {
	if err := r.CheckAccess(ctx, digest); err != nil {
		return err
	}
	if p := r.pulls.Load(); p.limit > 0 && 100*p.remaining <= reservedPercent*p.limit {
		return newFault(candorv1alpha1.ReasonRegistryRateLimited, "%s allows %d pulls, and Candor leaves the last %d%% to your nodes. "+
			"Wait, or set spec.fixes.registrySecretRef to use an account with a higher limit.", r.account.registry, p.limit, reservedPercent)
	}
	return nil
}
