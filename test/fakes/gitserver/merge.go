// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

// Squash adds a pull request's changes to its base branch, as one commit. Like a server that requires branches to be up to date, it refuses
// one that is behind.
func (s *Server) Squash(number int64) (isMerged bool) {
	defer s.lock()()
	p := s.pulls[number-1]
	if s.findMergeBase(p) != s.branches[p.Base] {
		return false
	}

	s.branches[p.Base] = s.addCommit(s.branches[p.Base], p.Title, s.commits[s.branches[p.Branch]].tree)
	p.State = "merged"
	s.touch(p)
	return true
}
