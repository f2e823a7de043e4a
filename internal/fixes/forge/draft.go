// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"errors"
	"regexp"
	"strings"
)

// MaxTitle is the length of the longest title that GitLab and Gitea accept after the prefix of a draft.
const MaxTitle = 255 - len(gitLabDraft)

var draftPrefix = regexp.MustCompile(`(?i)^(\s*(draft:|\[draft\]|\(draft\)|wip:|\[wip\]))*\s*`)

// ErrNoDrafts means that the repository has refused a draft.
var ErrNoDrafts = errors.New("the repository does not support drafts")

// ReadyTitle returns the title that the pull request has once it is marked as ready.
func (p *PullRequest) ReadyTitle() string { return draftPrefix.ReplaceAllString(p.Title, "") }

// IgnoresDraftPrefix reports whether the server has not taken a title's prefix as that of a draft. Gitea's prefixes are configurable.
func (p *PullRequest) IgnoresDraftPrefix() bool {
	return !p.IsDraft && strings.HasPrefix(p.Title, giteaDraft)
}

func (p NewPullRequest) titleWith(prefix string) string {
	if p.IsDraft {
		return prefix + p.Title
	}
	return p.Title
}
