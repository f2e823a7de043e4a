// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/go-logr/logr"
	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
)

// Identity provides the manager's own credentials for registries.
type Identity interface {
	Supports(host string) bool
	Credentials(ctx context.Context, host string) (authn.AuthConfig, error)
}

// IdentityScope limits an Identity to the repositories that an administrator lists, because tenants choose the images. The zero value
// includes no repository.
type IdentityScope struct {
	identity Identity
	prefixes []string
}

// ParseIdentityScope parses a comma-separated list of HOST[/PATH]. Each entry includes the repositories below it.
func ParseIdentityScope(list string, identity Identity) (IdentityScope, error) {
	scope := IdentityScope{identity: identity}
	for i, entry := range strings.Split(list, ",") {
		if strings.TrimSpace(entry) == "" {
			continue
		}
		prefix := normalizePrefix(entry)
		if host, _, _ := strings.Cut(prefix, "/"); !identity.Supports(host) {
			return IdentityScope{}, fmt.Errorf("entry %d is not a HOST[/PATH] of ECR, GAR or ACR, such as example.azurecr.io/shop", i+1)
		}
		scope.prefixes = append(scope.prefixes, prefix)
	}
	return scope, nil
}

// supports reports whether the scope could include a repository.
func (s IdentityScope) supports(repository name.Repository) bool {
	return s.identity != nil && s.identity.Supports(repository.RegistryStr())
}

// findCredentials returns zero for a repository outside the scope.
func (s IdentityScope) findCredentials(ctx context.Context, repository name.Repository) (authn.AuthConfig, error) {
	if !slices.ContainsFunc(s.prefixes, func(prefix string) bool { return strings.HasPrefix(repository.Name()+"/", prefix+"/") }) {
		return authn.AuthConfig{}, nil
	}
	credentials, err := s.identity.Credentials(ctx, repository.RegistryStr())
	if err != nil { // the cause names the administrator's accounts, so tenants do not see it
		logr.FromContextOrDiscard(ctx).Error(err, "Failed to get credentials with the cloud identity", "registry", repository.RegistryStr())
		return credentials, Denial{NeedsIdentity: true}.newError(
			"Ask an administrator to check the manager's log. Its cloud identity got no credentials for %s.", repository.RegistryStr())
	}
	return credentials, nil
}
