// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// maxDeclinedVersions is the number of declines that an OperatingPolicy can store.
const maxDeclinedVersions = 1000

// maxStoredURL is the limit for the link in each of them.
const maxStoredURL = 256

// declineOf returns the item of declinedTags for a version. If the tag stays, a user declines only one of its builds.
func declineOf(u *candorv1alpha1.ImageUpdate, version, digest string) string {
	if version == u.Spec.Image.Tag && imageupdate.KindOf(u) != candorv1alpha1.SearchChart {
		return candorv1alpha1.DeclinedDigest(digest)
	}
	return version
}

// IsSameDecline reports whether a user who declines what a pull request sets also declines c.
func IsSameDecline(u *candorv1alpha1.ImageUpdate, set manifest.Image, c *candorv1alpha1.Candidate) bool {
	return set.Tag != "" && declineOf(u, set.Tag, set.Digest) == declineOf(u, c.Version(), c.Digest)
}

// ResolveDecline returns the version and the digest for an item of declinedTags. The digest is empty if it is unknown.
func ResolveDecline(u *candorv1alpha1.ImageUpdate, declined string) (version, digest string) {
	if strings.Contains(declined, ":") {
		return u.Spec.Image.Tag, declined
	}
	return declined, ptr.Deref(imageupdate.FindVersion(u, declined), candorv1alpha1.Candidate{}).Digest
}

// Reverted records that the base branch has lost the change of a merged pull request.
func Reverted(u *candorv1alpha1.ImageUpdate, r Record) Record {
	r.State = candorv1alpha1.PullRequestReverted
	r.DeclinedTags = withTag(r.DeclinedTags, declineOf(u, r.Tag, r.Digest))
	return r
}

// ListDeclineLinks returns the value for declinedPullRequests, including the record's own pull request if that is declined.
func ListDeclineLinks(r Record) []imageupdate.Decline {
	var links []imageupdate.Decline
	for _, version := range r.DeclinedTags {
		if d := imageupdate.FindDecline(&r, version); d.URL != "" {
			links = append(links, d)
		}
	}
	return links
}

// withDecline adds a decline to a record. A version that has a link keeps it.
func withDecline(r Record, d imageupdate.Decline) Record {
	r.DeclinedTags = withTag(r.DeclinedTags, d.Version)
	if d.URL != "" && imageupdate.FindDecline(&r, d.Version).URL == "" {
		r.DeclinedPullRequests = append(ListDeclineLinks(r), d)
	}
	return r
}

// ObserveWatched records the link for one of the WatchedTags, if the record lacks it. pull can be nil.
func ObserveWatched(r Record, pull *forge.PullRequest, declined string) Record {
	switch {
	case pull == nil, pull.State == forge.Open:
		return r
	case pull.State == forge.Closed && IsClosedBody(pull.Body): // the user has declined another one
		return r
	default:
		return withDecline(r, imageupdate.Decline{Version: declined, URL: URL(pull), Reverted: pull.State == forge.Merged})
	}
}

// WatchedTags returns the most recent declines, apart from that of the record's own pull request. A user can reopen their pull requests.
func WatchedTags(r Record) []string {
	const maxWatched = 3
	tags := otherDeclines(r)
	return tags[max(len(tags)-maxWatched, 0):]
}

// MayHaveReopened reports whether Candor's pull request for one of the WatchedTags is among the open ones. The list has only the latest
// of those, so the result is also true once in each idleSearchInterval.
func MayHaveReopened(f Facts, open []*forge.PullRequest) bool {
	r := f.Record
	for _, tag := range WatchedTags(r) {
		url := imageupdate.FindDecline(&r, tag).URL
		isReopened := func(pull *forge.PullRequest) bool { return URL(pull) == url && FindOther(r.Others, pull.Number) == nil }
		isListed := url != "" && slices.ContainsFunc(open, isReopened)
		if isListed || f.HasPassedSearchTime() {
			return true
		}
	}
	return false
}

// IsWorthAdopting reports whether the pull request for one of the WatchedTags takes the place of the recorded one. u must have an offer.
func IsWorthAdopting(u *candorv1alpha1.ImageUpdate, r Record, pull *forge.PullRequest, declined string) bool {
	if pull.State == forge.Open {
		return true
	}

	offer := u.Status.Offer()
	isUrgentFix := offer.Urgency.Exploited && declined == declineOf(u, offer.Version(), offer.Digest)
	isClosedByUser := pull.State == forge.Closed && !IsClosedBody(pull.Body)
	return isUrgentFix && isClosedByUser && !r.IsOpen()
}

// InheritDeclines adds the candidates and the newer versions that a user has declined for the record's value in Git, with any running image
// or namespace.
func InheritDeclines(u *candorv1alpha1.ImageUpdate, r Record, stored []candorv1alpha1.DeclinedVersion) Record {
	for _, d := range stored {
		if d.PlaceHash == r.PlaceHash && isAhead(u, d.Version) {
			r = withDecline(r, imageupdate.Decline{Version: d.Version, URL: d.URL, Reverted: d.Reverted})
		}
	}
	if r.IsOpen() || r.State == candorv1alpha1.PullRequestPaused || r.State == candorv1alpha1.PullRequestMerged { // a user has reopened it
		r.DeclinedTags = otherDeclines(r)
	}
	return r
}

// isAhead reports whether an item of declinedTags is a candidate, or a version that follows the running one.
func isAhead(u *candorv1alpha1.ImageUpdate, declined string) bool {
	isDeclined := func(c *candorv1alpha1.Candidate) bool { return declineOf(u, c.Version(), c.Digest) == declined }
	return slices.ContainsFunc(listCandidates(u), isDeclined) || imageupdate.ParseNewer(u, declined) == declined
}

// ListRollbacks returns the newer versions in the text of a merged pull request that are not declined yet. If that pull request has set
// one of them where Git has the running version now, a user has rolled it back.
func ListRollbacks(u *candorv1alpha1.ImageUpdate, r Record, pull *forge.PullRequest) []string {
	if pull.State != forge.Merged {
		return nil
	}

	versions := ListMentions(pull, u)
	if len(versions) == 0 { // Candor's own pull requests count too
		versions = ListMentions(&forge.PullRequest{Title: pull.Title}, u)
	}
	return slices.DeleteFunc(versions, func(version string) bool { return slices.Contains(r.DeclinedTags, version) })
}

// RolledBack records a result of ListRollbacks that the pull request has set.
func RolledBack(r Record, pull *forge.PullRequest, version string) Record {
	return withDecline(r, imageupdate.Decline{Version: version, URL: URL(pull), Reverted: true})
}

// StoreDeclines returns the OperatingPolicy's status.declinedVersions with a record's declines. A reopening removes none: that pull request
// is either closed again or merged, and a merged version is needed again only after a revert.
func StoreDeclines(stored []candorv1alpha1.DeclinedVersion, namespace string, r Record) []candorv1alpha1.DeclinedVersion {
	if r.PlaceHash == "" {
		return stored
	}

	for _, version := range r.DeclinedTags {
		item := candorv1alpha1.DeclinedVersion{Namespace: namespace, PlaceHash: r.PlaceHash, Version: version}
		if d := imageupdate.FindDecline(&r, version); len(d.URL) <= maxStoredURL {
			item.URL = d.URL
			item.Reverted = d.Reverted
		}

		switch i := indexDecline(stored, r.PlaceHash, version); {
		case i < 0:
			stored = append(slices.Clip(stored), item)
		case stored[i].URL == "" && item.URL != "":
			stored = slices.Clone(stored)
			stored[i] = item
		}
		if len(stored) > maxDeclinedVersions {
			stored = evictDecline(stored)
		}
	}
	return stored
}

// evictDecline removes the oldest item of the namespace that has the most, so that one team cannot displace the others' decisions.
func evictDecline(stored []candorv1alpha1.DeclinedVersion) []candorv1alpha1.DeclinedVersion {
	counts, most := map[string]int{}, 0
	for _, d := range stored {
		counts[d.Namespace]++
		most = max(most, counts[d.Namespace])
	}
	i := slices.IndexFunc(stored, func(d candorv1alpha1.DeclinedVersion) bool { return counts[d.Namespace] == most })
	return slices.Delete(stored, i, i+1)
}

func indexDecline(stored []candorv1alpha1.DeclinedVersion, placeHash, version string) int {
	return slices.IndexFunc(stored, func(d candorv1alpha1.DeclinedVersion) bool { return d.PlaceHash == placeHash && d.Version == version })
}

// otherDeclines returns the declines that do not concern the record's own pull request.
func otherDeclines(r Record) []string {
	return slices.DeleteFunc(slices.Clone(r.DeclinedTags), func(declined string) bool {
		return declined == r.Tag || declined == candorv1alpha1.DeclinedDigest(r.Digest)
	})
}

func withTag(tags []string, tag string) []string {
	if slices.Contains(tags, tag) {
		return tags
	}
	return slices.Concat(tags[max(len(tags)+1-maxDeclinedTags, 0):], []string{tag})
}
