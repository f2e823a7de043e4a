// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// DefaultBranchPrefix is the default of fixes.rules.branchPrefix.
const DefaultBranchPrefix = "candor/"

// BranchPrefix returns the start of the names of new branches. rules can be nil.
func BranchPrefix(rules *candorv1alpha1.FixRules) string {
	return cmp.Or(ptr.Deref(rules, candorv1alpha1.FixRules{}).BranchPrefix, DefaultBranchPrefix)
}

func (f Facts) hasUnusablePrefix() bool {
	return strings.HasPrefix(BranchPrefix(f.Settings.Rules), f.Base.Name+"/")
}

func (f Facts) explainPrefix() string {
	return fmt.Sprintf("Git cannot create branches named %s* while branch %s exists. Change fixes.rules.branchPrefix.",
		BranchPrefix(f.Settings.Rules), f.Base.Name)
}

// ChangeName returns the part of a branch's name that follows the prefix. It depends only on the change, so that all clusters choose the
// same branch. Changing this function would repeat all open and declined pull requests.
func ChangeName(base string, p manifest.Place, to manifest.Image) string {
	name := unsafeInBranch.ReplaceAllString(strings.Trim(path.Base(p.Image.Repository)+"-"+to.Tag, ".-"), "-")
	return fmt.Sprintf("%.80s-%.10s", name, Hash(base, p.File, p.Resource, p.YAMLPath, p.Image.Version(), to.Version()))
}

// ChangeNameFor returns the name that an edit would have for another version and digest.
func ChangeNameFor(base string, found manifest.Result, version, digest string) string {
	to := found.Image
	if to.Tag != "" {
		to.Tag = version
	}
	if to.Digest != "" {
		to.Digest = digest
	}
	return ChangeName(base, found.Places[0], to)
}

// IsBranchFor compares only the hash in a result of ChangeName. A branch can have another prefix, a number, and the name of a companion.
func IsBranchFor(branch, changeName string) bool {
	return strings.Contains(branch, changeName[strings.LastIndex(changeName, "-"):])
}

// NthBranch returns the name of a change's branch with the given number, which starts at 1. Candor replaces a conflicting branch with the
// next one, because not all servers can rewrite a branch on the condition that no user has just committed to it.
func NthBranch(first string, n int) string {
	if n == 1 {
		return first
	}
	return fmt.Sprint(first, "-", n)
}

// Fit is the result of comparing a branch with the edit that the base branch needs now.
type Fit int

// The results of the comparison.
const (
	NotCompared Fit = iota
	Fits
	Conflicts
	// Differs means that the branch does not set the scanned version.
	Differs
)

// HasEdit reports whether a file in a branch has each changed line of an edit, between the same neighbors. Otherwise, Git cannot merge the
// branch, or the merge would miss a value. The servers' own results come late, and Gitea's is the same for a conflict and a pending check.
func HasEdit(inBranch, inBase, edited []byte) bool {
	have, base, want := splitLines(inBranch), splitLines(inBase), splitLines(edited)
	for line := range min(len(base), len(want)) - 1 {
		if base[line] == want[line] {
			continue
		}
		if passage := want[line-1 : line+2]; countPassage(have, passage) < countPassage(want, passage) {
			return false
		}
	}
	return true
}

// splitLines adds a line at each end, so that each line has two neighbors.
func splitLines(content []byte) []string {
	return strings.Split("\n"+string(content)+"\n", "\n")
}

func countPassage(lines, passage []string) int {
	count := 0
	for i := range len(lines) - len(passage) + 1 {
		if slices.Equal(lines[i:i+len(passage)], passage) {
			count++
		}
	}
	return count
}
