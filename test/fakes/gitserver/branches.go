// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitserver

import "strings"

// ChangeBase changes the base branch of a pull request.
func (s *Server) ChangeBase(number int64, base string) {
	s.Edit(number, func(p *PullRequest) { p.Base = base })
}

// UpdateByMerge merges the base branch into a pull request's branch. The new commit has no checks. A conflict changes nothing.
func (s *Server) UpdateByMerge(number int64) (isUpdated bool) {
	defer s.lock()()
	return s.updateByMerge(s.pulls[number-1])
}

// UpdateByRebase moves a pull request's changes onto the base branch, as one commit that has no checks. A conflict changes nothing.
func (s *Server) UpdateByRebase(number int64) (isUpdated bool) {
	defer s.lock()()
	return s.updateByRebase(s.pulls[number-1])
}

func (s *Server) updateByMerge(p *PullRequest) bool {
	tree, isClean := s.mergeTrees(p)
	if isClean {
		message := "Merge branch '" + p.Base + "' into " + p.Branch
		s.push(p, commit{parent: p.Commit, secondParent: s.branches[p.Base], message: message, tree: tree})
	}
	return isClean
}

func (s *Server) updateByRebase(p *PullRequest) bool {
	tree, isClean := s.mergeTrees(p)
	if isClean {
		head := s.commits[p.Commit]
		s.push(p, commit{parent: s.branches[p.Base], message: head.message, author: head.author, tree: tree})
	}
	return isClean
}

func (s *Server) push(p *PullRequest, c commit) {
	id := s.addCommit(c.parent, c.message, c.tree)
	s.commits[id] = c
	s.branches[p.Branch] = id
	s.setCommit(p, id)
}

// setCommit removes the checks, because they belong to the previous commit.
func (s *Server) setCommit(p *PullRequest, id string) {
	if p.Check != "" {
		p.previousCommit, p.previousCheck = p.Commit, p.Check
	}
	s.touch(p)
	p.Commit = id
	p.Check = ""
	p.Runs = nil
}

// findMergeBase returns the last commit that a pull request shares with its base branch.
func (s *Server) findMergeBase(p *PullRequest) string {
	if p.mergeBase != "" {
		return p.mergeBase
	}

	inBase := map[string]bool{}
	for id := s.branches[p.Base]; id != ""; id = s.commits[id].parent {
		inBase[id] = true
	}

	id := p.Commit
	for id != "" && !inBase[id] {
		if merged := s.commits[id].secondParent; inBase[merged] {
			return merged
		}
		id = s.commits[id].parent
	}
	return id
}

// mergeTrees returns the base branch's tree with the changes of a pull request.
func (s *Server) mergeTrees(p *PullRequest) (tree string, isClean bool) {
	baseTree := s.commits[s.branches[p.Base]].tree
	original := s.trees[s.commits[s.findMergeBase(p)].tree]

	files := map[string]string{}
	for name, id := range s.trees[s.commits[p.Commit].tree] {
		if id == original[name] {
			continue
		}
		files[name], isClean = mergeLines(s.blobs[original[name]], s.blobs[s.trees[baseTree][name]], s.blobs[id])
		if !isClean {
			return "", false
		}
	}
	return s.addTree(baseTree, files), true
}

// mergeLines compares the lines that have the same number. If both sides have changed a file, a new number of lines is a conflict.
func mergeLines(original, base, head string) (merged string, isClean bool) {
	if base == original {
		return head, true
	}

	originalLines := strings.Split(original, "\n")
	headLines := strings.Split(head, "\n")
	lines := strings.Split(base, "\n")
	if len(lines) != len(originalLines) || len(headLines) != len(originalLines) {
		return "", false
	}

	for i, line := range headLines {
		if line == originalLines[i] || line == lines[i] {
			continue
		}
		if lines[i] != originalLines[i] {
			return "", false
		}
		lines[i] = line
	}
	return strings.Join(lines, "\n"), true
}
