// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// maxIDBytes is the maximum length of a recorded ID.
const maxIDBytes = 256

// Scan is what the reports show about a Finding.
type Scan struct {
	// Entries are the selected entries, and Unsuppressed are those of them that no Suppression matches.
	Entries, Unsuppressed []findings.Entry
	// Filter selected the entries. PreviousFilter selected those that the history has, and is nil if no policy selected the Finding.
	// EarlierFilter is a wider one that was recently in force, or nil.
	Filter                        policy.Filter
	PreviousFilter, EarlierFilter *policy.Filter
	// HasVersions is true if an entry with a package and without a fixed version has no fix.
	HasVersions bool
	// Exploited is the Finding's evidence.exploited, and PreviousExploited is its value before the scan.
	Exploited, PreviousExploited []candorv1alpha1.ExploitedVulnerability
	// PreviousSuppressedExploited is the value of evidence.suppressedExploited before the scan.
	PreviousSuppressedExploited []candorv1alpha1.SuppressedExploit
	// Close returns an open item that is not among the entries, with its outcome. If Close is nil, all IDs stay open.
	Close func(Item) Item
	// Fixed lists the IDs that were closed without a fix, and that the scan proves to be fixed. It requires Close.
	Fixed []string
	// FixedBy is the image that the scan is about, as the IDs that it fixes record it. It can be empty.
	FixedBy string
	// IsUnchanged, if set, reports whether the packages in which an ID was last reported still have the same versions.
	IsUnchanged func(id string) bool
	// DeployedTime, if set, returns the time of the deployment that has caused the scan, or the zero time for a rescan. It is called at most
	// once, and only if an exploited ID appears.
	DeployedTime func() time.Time
	// Renamed lists pairs of IDs that name the same flaw.
	Renamed []candorv1alpha1.RenamedID
	// Inherited holds the records of other Findings, from which the IDs that are not open take their dates.
	Inherited []Item
	// Retention is how long closed IDs and earlier states are kept. It defaults to DefaultRetention.
	Retention time.Duration
	// IsPresent is true if the problem is known to be present. Without any open ID or entry, the IDs that were closed last then return.
	IsPresent bool
	// WasRemoved is the result of EndedUnconfirmed. The Finding's stale IDs had then left, instead of being missed by a scan.
	WasRemoved bool
	// IsSuppressed is true if a Suppression matches the whole Finding. HasSuppressedEntries is true if one matches individual entries.
	IsSuppressed, HasSuppressedEntries bool
}

// Key returns the form of an ID under which a history finds it.
func Key(id string) string { return findings.NormalizeID(recordedID(id)) }

// CheckKey is like Key for a failed check among the IDs of several Findings. It keeps a CVE that a policy report repeats, without its fix,
// apart from the scanner's CVE.
func CheckKey(id string) string { return "check:" + Key(id) }

// Keys returns the Key of each entry.
func Keys(entries []findings.Entry) sets.Set[string] {
	keys := make(sets.Set[string], len(entries))
	for _, e := range entries {
		keys.Insert(Key(e.ID))
	}
	return keys
}

func recordedID(id string) string { return cmp.Or(findings.Truncate(id, maxIDBytes), "-") }

// Items returns the selected IDs by Key, with their current state and without any times.
func (s Scan) Items() map[string]Item {
	items := s.merge(s.Entries, s.Filter)
	if !s.IsSuppressed && len(s.Unsuppressed) == len(s.Entries) {
		return items
	}
	// A package that is suppressed must not determine the severity or the deadline of another package.
	unsuppressed := s.merge(s.Unsuppressed, s.Filter)
	for key, item := range items {
		remaining, remains := unsuppressed[key]
		if remains {
			item = remaining
		}
		item.Suppressed = s.IsSuppressed || !remains
		items[key] = item
	}
	return items
}

// merge returns one item for each ID that filter selects.
func (s Scan) merge(entries []findings.Entry, filter policy.Filter) map[string]Item {
	items := make(map[string]Item, len(entries))
	for _, e := range entries {
		if !filter.Matches(e) {
			continue
		}
		key := Key(e.ID)
		item, isKnown := items[key]
		item.ID = cmp.Or(item.ID, recordedID(e.ID))
		item = item.withRanks(max(item.Rank(), filter.Rank(e)), max(item.rating(), e.Rank))
		item.NoFix = s.HasVersions && e.Package != "" && e.Fixed == "" && (!isKnown || item.NoFix)
		item.Exception = e.Exception
		items[key] = item
	}
	return items
}

func (s Scan) isUnchanged(item Item) bool { return s.IsUnchanged != nil && s.IsUnchanged(item.ID) }

// keepsSuppressed reports whether an item that the scan has no entry for counts as suppressed.
func (s Scan) keepsSuppressed(item Item) bool {
	keepsRule := item.Suppressed && s.HasSuppressedEntries
	return s.IsSuppressed || keepsRule || item.Exception != "" // only a report ends an exception
}

// IsRecorded reports whether h, which may be nil, already has the result of s. It does not need the open and closed fields. The result can
// be false even though Update would change nothing.
func (s Scan) IsRecorded(h *candorv1alpha1.History, now time.Time) bool {
	switch {
	case h == nil || IsInFuture(h, now) || len(s.Fixed) > 0:
		return false
	case s.IsPresent && h.Digest == "":
		return false
	case s.Close == nil && len(s.Entries) == 0: // only the suppression of the whole Finding can change
		hasUnsuppressed := slices.ContainsFunc(h.BySeverity, func(s candorv1alpha1.SeverityHistory) bool { return s.Open > 0 })
		return h.Digest == "" || hasUnsuppressed != s.IsSuppressed
	default:
		return h.Digest == digest(s.Items(), s.Exploited)
	}
}

// digest hashes the state of the open items. The result is empty if there are none.
func digest(open map[string]Item, exploited []candorv1alpha1.ExploitedVulnerability) string {
	if len(open) == 0 {
		return ""
	}
	var data []byte
	for _, key := range slices.Sorted(maps.Keys(open)) {
		item := open[key]
		data = append(append(append(data, key...), 0), item.Severity...)
		data = strconv.AppendBool(strconv.AppendBool(data, item.NoFix), item.Suppressed)
		data = append(data, item.Exception...)
		if item.Unrated {
			data = append(append(data, '?'), item.Rating...)
		}
	}
	for _, v := range exploited {
		data = append(append(append(data, 0), v.ID...), v.DateAdded...)
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}
