// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"bytes"
	"path"
	"slices"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// lfsPointer starts the file that Git has in place of one in Git LFS.
const lfsPointer = "version https://git-lfs.github.com/spec/"

// noteUnread records a file whose content is outside the repository. Other files in Git LFS, such as a chart's icon or dashboard,
// do no harm.
func (j *job) noteUnread(reply render.Reply) {
	isInput := slices.Contains([]string{".tgz", ".yaml", ".yml"}, path.Ext(reply.Path))
	switch {
	case reply.Submodule != "":
		j.unread = reply.Submodule + " is a Git submodule"
	case isInput && bytes.HasPrefix(reply.Content, []byte(lfsPointer)):
		j.unread = reply.Path + " is stored in Git LFS"
	}
}

// blameUnread names Candor's limit instead of the user's files, which Kustomize or Helm rejected without the unread content.
func (j *job) blameUnread(refusal *render.Error) *render.Error {
	if j.unread == "" || refusal.Cause != render.Invalid {
		return refusal
	}
	return &render.Error{Cause: render.NotInRepository, Message: j.unread + ", which Candor does not read. " +
		"Make the proposed change yourself, or name the repository and the file that set the image in a SignalPolicy's gitOpsRepo."}
}
