// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// MaxCandidates is the maximum number of candidates for one image.
const MaxCandidates = 3

// versionedTag matches tags such as 1.27.1, v2.4-alpine and 7.2.4-debian-12-r9. Tags with a single number are excluded, because they can be
// dates, build numbers or commit hashes.
var versionedTag = regexp.MustCompile(`^([A-Za-z]*[-_]?)(\d{1,9}(?:\.\d{1,9})+)((?:[-_+A-Za-z].*?)??)(?:-r(\d{1,9}))?$`)

// version is a parsed tag.
type version struct {
	// variant holds everything that must stay the same: the prefix, the suffix and the number of parts.
	variant string
	// numbers holds the dotted parts, followed by the number of the rebuild if there is one.
	numbers []int
}

func parseVersion(tag string) (version, bool) {
	match := versionedTag.FindStringSubmatch(tag)
	if match == nil {
		return version{}, false
	}
	parts := strings.Split(match[2], ".")
	v := version{variant: fmt.Sprint(match[1], "/", len(parts), "/", match[3], "/", match[4] != "")}
	if match[4] != "" {
		parts = append(parts, match[4])
	}
	for _, part := range parts {
		number, _ := strconv.Atoi(part)
		v.numbers = append(v.numbers, number)
	}
	return v, true
}

func countParts(tag string) int {
	v, _ := parseVersion(tag)
	return len(v.numbers)
}

// IsVersioned reports whether Candor can determine which tags are newer than tag.
func IsVersioned(tag string) bool { return countParts(tag) > 0 }

// NewerTags returns the tags that are newer than current, have the same variant, and are within the scope. The newest patch version comes
// first, followed by the other tags from newest to oldest.
func NewerTags(current string, tags []string, scope candorv1alpha1.UpdateScope) []string {
	base, isVersioned := parseVersion(current)
	if !isVersioned {
		return nil
	}
	fixedParts := 2
	if scope == candorv1alpha1.UpdateScopeMinor {
		fixedParts = 1
	}
	numbers := map[string][]int{}
	for _, tag := range tags {
		v, _ := parseVersion(tag)
		if v.variant == base.variant && slices.Equal(v.numbers[:fixedParts], base.numbers[:fixedParts]) &&
			slices.Compare(v.numbers, base.numbers) > 0 {
			numbers[tag] = v.numbers
		}
	}
	newer := slices.SortedFunc(maps.Keys(numbers), func(a, b string) int {
		return cmp.Or(slices.Compare(numbers[b], numbers[a]), cmp.Compare(a, b))
	})
	if i := slices.IndexFunc(newer, func(tag string) bool { return numbers[tag][1] == base.numbers[1] }); i > 0 {
		newer = slices.Concat(newer[i:i+1], newer[:i], newer[i+1:])
	}
	return newer
}
