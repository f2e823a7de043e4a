// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Other is an item of a Record's Others.
type Other = candorv1alpha1.OtherPullRequest

// maxMentions is the maximum number of versions that Candor takes from the text of one pull request.
const maxMentions = 5

// maxHashedBody is less than the part of a description that each server's list has, in bytes.
const maxHashedBody = 32 << 10

var versionWord = regexp.MustCompile(`\w([\w.+-]*\w)?`)

// ListMentions returns the versions of u's image or chart that a pull request may set, the most likely one first. The result is empty if
// Candor opened the pull request. The text alone is no proof, because it can concern another environment.
func ListMentions(pull *forge.PullRequest, u *candorv1alpha1.ImageUpdate) []string {
	chart, _ := imageupdate.RunningChart(u)
	name, text := cmp.Or(chart, path.Base(u.Spec.Image.Repository)), pull.Title+"\n"+pull.Body
	if strings.Contains(pull.Body, ownerPrefix) || !strings.Contains(text, name) {
		return nil
	}
	var versions []string
	add := func(version string) {
		if version != "" && len(versions) < maxMentions && !slices.Contains(versions, version) {
			versions = append(versions, version)
		}
	}
	isNamed := false
	for line := range strings.Lines(text) {
		if !strings.Contains(line, name) {
			continue
		}
		words := versionWord.FindAllString(line, -1)
		if !slices.Contains(words, name) {
			continue
		}
		isNamed = true
		for _, word := range slices.Backward(words) { // tools name the new version after the old one
			add(imageupdate.ParseNewer(u, word))
		}
	}
	if !isNamed {
		return nil
	}
	words := versionWord.FindAllString(text, -1)
	for _, c := range listCandidates(u) {
		_, hex, _ := strings.Cut(c.Digest, ":")
		isRebuild := c.Chart == nil && c.Tag == u.Spec.Image.Tag
		switch {
		case isRebuild && strings.Contains(text, fmt.Sprintf("%.7s", hex)):
			add(c.Version())
		case !isRebuild && hasVersion(words, c.Version()):
			add(c.Version())
		}
	}
	return versions
}

// ListVersions returns the first newer versions of u's image or chart that a text has.
func ListVersions(text string, u *candorv1alpha1.ImageUpdate) []string {
	var versions []string
	for _, word := range versionWord.FindAllString(text, -1) {
		if version := imageupdate.ParseNewer(u, word); version != "" && len(versions) < maxMentions {
			versions = append(versions, version)
		}
	}
	return versions
}

func hasVersion(words []string, version string) bool {
	bare := strings.TrimPrefix(version, "v")
	return slices.Contains(words, bare) || slices.Contains(words, "v"+bare)
}

// Track returns a record's Others for the open pull requests, and whether one is new or has changed. Such an item is not confirmed.
func Track(u *candorv1alpha1.ImageUpdate, known []Other, open []*forge.PullRequest, now time.Time) (others []Other, hasChanged bool) {
	var unlisted []Other
	isObsolete := len(u.Spec.Containers) == 0
	for _, pull := range open {
		other := Other{Number: pull.Number}
		last := FindOther(known, pull.Number)
		if last != nil {
			other = *last
		}
		mentions := ListMentions(pull, u)
		isRelevant := len(mentions) > 0 && !isObsolete
		if !isRelevant && other.Version == "" && other.CommentHash == "" {
			continue
		}
		other.URL = URL(pull)
		content := hashMentions(mentions) + Hash(pull.Commit, pull.Title, pull.Body[:min(len(pull.Body), maxHashedBody)])
		namesSame := strings.HasPrefix(other.ContentHash, hashMentions(mentions))
		// Without a candidate, Candor would need a search and a scan to see that a rebased pull request is still for another environment.
		staysRefuted := other.Version == "" && Subject(u) == nil && namesSame
		isMentioned := slices.Contains(mentions, other.Version)
		switch {
		case other.ContentHash == content, staysRefuted, isObsolete && namesSame:
		case isObsolete: // without a workload, Candor cannot find the value in the files, so the text decides
			other = WithVersion(other, cmp.Or(mentions...), "", now)
			other.ContentHash = content
		default:
			if len(mentions) > 0 && !isMentioned { // after a rebase, the version must stay a candidate
				other = WithVersion(other, mentions[0], other.Digest, now)
			}
			other.ContentHash = content
			other.PlaceHash = ""
		}
		if last != nil {
			others = append(others, other)
		} else {
			unlisted = append(unlisted, other)
		}
	}
	others = admitOthers(others, unlisted)
	return others, slices.ContainsFunc(others, func(o Other) bool {
		last := FindOther(known, o.Number)
		return last == nil || last.ContentHash != o.ContentHash
	})
}

func hashMentions(mentions []string) string { return Hash(mentions[:min(len(mentions), 1)]) }

// WithVersion records what another pull request sets. An empty version means that it sets none for the ImageUpdate's workloads.
func WithVersion(other Other, version, digest string, now time.Time) Other {
	if version != other.Version || digest != other.Digest {
		other.Version, other.Digest, other.FirstSeenTime = version, digest, metav1.NewTime(now)
		other.Harmful = false
		other.Preferred = false
	}
	return other
}

// FindOther returns the item for a pull request, or nil.
func FindOther(others []Other, number int64) *Other {
	if i := slices.IndexFunc(others, func(o Other) bool { return o.Number == number }); i >= 0 {
		return &others[i]
	}
	return nil
}

// MayBeClosedByDependabot reports whether DeclinesNothing needs the comments of a pull request.
func MayBeClosedByDependabot(pull *forge.PullRequest) bool {
	return strings.HasPrefix(pull.Branch, "dependabot") // the separator after it is configurable
}

// DeclinesNothing reports whether a closed pull request is no user's refusal of its version. Renovate marks the title if it closes one
// itself, and announces in the description if it will open a closed one again, as for a group. Dependabot replies if a user has closed one.
func DeclinesNothing(pull *forge.PullRequest, comments []string) bool {
	if MayBeClosedByDependabot(pull) {
		return !slices.ContainsFunc(comments, func(comment string) bool { return strings.HasPrefix(comment, "OK, I won't notify you") })
	}
	return strings.HasSuffix(pull.Title, "- autoclosed") || strings.Contains(pull.Body, "**Immortal**")
}
