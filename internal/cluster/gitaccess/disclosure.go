// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"context"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
)

// ReadDisclosure returns whether the settings let text in the session's repository name vulnerabilities now. Call it before you write any.
// A session asks the server at most once.
func (s *Session) ReadDisclosure(ctx context.Context, settings *imageupdate.Settings) (pullrequest.Disclosure, error) {
	if byPolicy := pullrequest.DisclosureByPolicy(settings); byPolicy != "" {
		return byPolicy, nil
	}
	if s.byVisibility != "" {
		return s.byVisibility, nil
	}

	isPrivate, err := s.Repository.IsPrivate(ctx)
	if err != nil {
		return "", err
	}
	s.byVisibility = pullrequest.DisclosureByVisibility(isPrivate)
	return s.byVisibility, nil
}
