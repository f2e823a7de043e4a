// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package fixsetup finds what a policy's scans lack, without a scan.
package fixsetup

import (
	"context"
	"fmt"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/scan/apiscan"
)

const (
	// Recheck is the time until a setup is checked again. Candor watches neither Roles nor Secrets.
	Recheck = secrets.SecretRecheck
	// completeTTL is how long a complete setup is not checked again, because a policy is reconciled whenever its counts change.
	completeTTL = time.Hour
	maxResults  = 4096
)

// Checker checks the setup of policies. It is safe for concurrent use.
type Checker struct {
	client  client.Writer
	apis    map[string]*apiscan.Runner
	results *lru.LRUExpireCache
}

// NewChecker returns a Checker that reviews the permissions of c's user.
func NewChecker(c client.Writer, apis map[string]*apiscan.Runner, clk clock.PassiveClock) *Checker {
	return &Checker{client: c, apis: apis, results: lru.NewLRUExpireCacheWithClock(maxResults, clk)}
}

// ListMissing returns a message with a remedy for each missing step. The caller must not modify the result.
func (c *Checker) ListMissing(ctx context.Context, settings *imageupdate.Settings) ([]string, error) {
	if settings.Namespace == "" {
		return []string{NoNamespace}, nil
	}
	if runner := c.apis[settings.Provider]; runner != nil {
		if _, err := runner.Check(); err != nil {
			return []string{DescribeDeniedScans(settings, err)}, nil
		}
		return nil, nil
	}
	key := pullrequest.Hash(settings)
	if cached, isCached := c.results.Get(key); isCached {
		return cached.([]string), nil
	}
	var missing []string
	forbidden, err := c.checkScans(ctx, settings)
	if err != nil {
		return nil, err
	}
	if forbidden != "" {
		missing = append(missing, forbidden)
	}
	ttl := completeTTL
	if len(missing) > 0 {
		ttl = Recheck / 2
	}
	c.results.Add(key, missing, ttl)
	return missing, nil
}

// NoNamespace is the message for a ClusterSignalPolicy whose manager has no cluster resource namespace.
const NoNamespace = "There is no namespace for the scans of a ClusterSignalPolicy. Set the manager's --cluster-resource-namespace flag."

// checkScans returns an empty string if the manager may create and delete Jobs.
func (c *Checker) checkScans(ctx context.Context, settings *imageupdate.Settings) (string, error) {
	for _, verb := range []string{"create", "delete"} {
		var access authorizationv1.SelfSubjectAccessReview
		access.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{Namespace: settings.Namespace, Verb: verb, Group: "batch", Resource: "jobs"}
		if err := c.client.Create(ctx, &access, client.DisableReadYourWritesConsistency); err != nil {
			return "", fmt.Errorf("reviewing the permission to %s Jobs: %w", verb, err)
		}
		if access.Status.Allowed {
			continue
		}
		var self authenticationv1.SelfSubjectReview
		if err := c.client.Create(ctx, &self, client.DisableReadYourWritesConsistency); err != nil {
			return "", fmt.Errorf("reading the manager's username: %w", err)
		}
		return DescribeForbiddenScans(settings.Namespace, settings.IsCluster(), self.Status.UserInfo.Username), nil
	}
	return "", nil
}

// DescribeForbiddenScans returns the message for a manager that may not manage Jobs. isShared is true for a ClusterSignalPolicy.
// user is a text that contains its username.
func DescribeForbiddenScans(namespace string, isShared bool, user string) string {
	command := secrets.GrantCommand(namespace, "candor-scan", "--verb=create,delete --resource=jobs.batch", user)
	if isShared {
		return fmt.Sprintf("Candor is not allowed to request scans in namespace %s. An administrator can set the Helm value "+
			"fixes.enabled or, with OLM, apply the release file admission.yaml. If the manager runs in another namespace, also run: %s", namespace, command)
	}
	return "Candor is not allowed to request scans. With OLM, an administrator must first apply the release file " +
		"admission.yaml. To grant access, run: " + command
}

// DescribeDeniedScans returns the message for an error from apiscan.Runner.Check.
func DescribeDeniedScans(settings *imageupdate.Settings, err error) string {
	return fmt.Sprintf("Candor is not allowed to request scans from %s: %v.", provider.ScannerOf(settings.Provider).Name, err)
}
