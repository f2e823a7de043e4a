// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"regexp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

// WithPrefix returns a result of Title after the prefix from the rules, which can be nil. After a colon, the title continues in lowercase,
// as checks for conventional commits require.
func WithPrefix(title string, rules *candorv1alpha1.FixRules) string {
	if rules == nil {
		return title
	}
	prefix := strings.TrimSpace(rules.TitlePrefix)
	if strings.HasSuffix(prefix, ":") {
		title = strings.ToLower(title[:1]) + title[1:]
	}
	return strings.TrimSpace(prefix + " " + title)
}

// SignOff returns the identity from the rules, or nil if there is none. rules can be nil.
func SignOff(rules *candorv1alpha1.FixRules) *forge.Author {
	if rules == nil || rules.SignOff == "" {
		return nil
	}
	name, email, _ := strings.Cut(strings.TrimSuffix(rules.SignOff, ">"), "<")
	return &forge.Author{Name: strings.TrimSpace(name), Email: email}
}

// MayPropose reports whether a pull request that Candor did not open mentions a version of an image or chart.
func MayPropose(pull *forge.PullRequest, name, version string) bool {
	text := pull.Title + "\n" + pull.Body
	return !strings.Contains(pull.Body, ownerPrefix) && strings.Contains(text, name) && countVersion(text, version) > 0
}

// HasVersion reports whether another edit of a file has replaced the running version with the proposed one, wherever Candor's edit has.
// It compares only the occurrences of the two versions, because the other edit may also add digests or start from an earlier commit.
func HasVersion(other, own []byte, running, proposed string) bool {
	wanted := countVersion(string(own), proposed)
	isAdded := wanted > 0 && countVersion(string(other), proposed) >= wanted
	if !isAdded || countVersion(string(other), running) > countVersion(string(own), running) {
		return false
	}
	ours := findVersions(string(own), running, proposed)
	theirs := findVersions(string(other), running, proposed)
	if len(ours) != len(theirs) { // the positions do not correspond
		return true
	}
	return slices.EqualFunc(ours, theirs, func(our, their string) bool { return our == running || their == proposed })
}

var versionWord = regexp.MustCompile(`\w([\w.+-]*\w)?`)

// findVersions returns each occurrence of one of the versions, in order. It ignores a leading "v", which Renovate adds in titles.
func findVersions(text string, versions ...string) []string {
	var found []string
	for _, word := range versionWord.FindAllString(text, -1) {
		for _, version := range versions {
			if strings.TrimPrefix(word, "v") == strings.TrimPrefix(version, "v") {
				found = append(found, version)
			}
		}
	}
	return found
}

func countVersion(text, version string) int { return len(findVersions(text, version)) }
