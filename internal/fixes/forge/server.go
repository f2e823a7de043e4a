// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import "cmp"

// Server has everything that differs between the types of Git server, apart from the requests of a Repository.
type Server struct {
	// ChecksAccess is a sentence that names the permissions for reading checks. It is empty if they need none of their own.
	ChecksAccess string
}

var servers = map[Provider]Server{GitHub: gitHubServer}

// ServerOf returns the type of server for a provider, which defaults to GitHub.
func ServerOf[P ~string](provider P) Server { return servers[cmp.Or(Provider(provider), GitHub)] }
