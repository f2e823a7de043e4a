// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// MaxTitleBytes is the maximum length of Entry.Title.
	MaxTitleBytes = 100
	// maxTopEntries is the maximum number of entries in a Finding.
	maxTopEntries = 25
	// maxSpecBytes is the maximum JSON-encoded size of a Finding's spec. The history, the upgrade plan and the urgent
	// vulnerabilities have their own limits.
	maxSpecBytes = 6<<10 + 512
	// maxMessageBytes is the maximum length of a message in a Finding.
	maxMessageBytes = 256
	// maxSummaryBytes is the maximum JSON-encoded size of a received signal's summary.
	maxSummaryBytes = 2 << 10
)

// Evidence contains the entries that the SignalPolicies select.
type Evidence struct {
	// Entries holds the selected entries, most severe first.
	Entries []Entry
	// MaxRank is the highest rank among the entries. Entries without a severity take the rank that the SignalPolicies assign to them.
	MaxRank Rank
	// Unlisted counts the entries of a running revision that are missing from Entries, because the revision's report was deleted.
	Unlisted candorv1alpha1.SeverityCounts
}

// WithMinimumCounts returns a copy of e that has enough unlisted entries to reach the given counts.
func (e Evidence) WithMinimumCounts(minimum candorv1alpha1.SeverityCounts) Evidence {
	listed := Evidence{Entries: e.Entries}.Counts()
	e.Unlisted = candorv1alpha1.SeverityCounts{
		Critical: max(minimum.Critical-listed.Critical, 0), High: max(minimum.High-listed.High, 0), Medium: max(minimum.Medium-listed.Medium, 0),
		Low: max(minimum.Low-listed.Low, 0), Unknown: max(minimum.Unknown-listed.Unknown, 0),
	}
	return e
}

// Total returns the number of entries, including the unlisted ones.
func (e Evidence) Total() int32 {
	return int32(len(e.Entries)) + e.Unlisted.Critical + e.Unlisted.High + e.Unlisted.Medium + e.Unlisted.Low + e.Unlisted.Unknown
}

// Digest returns a hash of the entries. Messages are excluded because they can differ between scans of the same content.
func (e Evidence) Digest() string {
	data := make([]byte, 0, hashBufferBytes)
	for _, entry := range e.Entries {
		data = appendFields(data, entry.ID, entry.Package, entry.Installed, entry.Fixed, entry.Rank.String())
	}
	return sha256Hex(data)
}

// canonicalDigest returns the Digest that e would have if check IDs had one spelling and fixed versions had one order. It returns an empty
// string if e is already in that form.
func (e Evidence) canonicalDigest() string {
	var canonical []Entry
	for i, entry := range e.Entries {
		id, fixed := CanonicalCheckID(entry.ID), SortVersions(entry.Fixed)
		if id == entry.ID && fixed == entry.Fixed {
			continue
		}
		if canonical == nil {
			canonical = slices.Clone(e.Entries)
		}
		canonical[i].ID, canonical[i].Fixed = id, fixed
	}
	if canonical == nil {
		return ""
	}
	return Evidence{Entries: SortEntries(canonical)}.Digest()
}

// versionlessDigest returns a hash of the entries without their installed versions. It returns an empty string if no entry has one.
func (e Evidence) versionlessDigest() string {
	if !slices.ContainsFunc(e.Entries, func(entry Entry) bool { return entry.Installed != "" }) {
		return ""
	}
	data := make([]byte, 0, hashBufferBytes)
	for _, entry := range e.Entries {
		data = appendFields(data, entry.ID, entry.Package, SortVersions(entry.Fixed), entry.Rank.String())
	}
	return sha256Hex(data)
}

// SortVersions sorts a comma-separated list. The order is alphabetical, because it only has to be repeatable.
func SortVersions(list string) string {
	if !strings.Contains(list, ",") {
		return list
	}
	versions := strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' })
	slices.Sort(versions)
	return strings.Join(versions, ", ")
}

// Matches reports whether stored, which may be nil, has the same entries as e in any spelling.
func (e Evidence) Matches(stored *candorv1alpha1.Evidence) bool {
	if stored == nil || int(stored.Total) != len(e.Entries) {
		return false
	}
	digest := e.Digest()
	return digest == stored.Digest || cmp.Or(e.canonicalDigest(), digest) == cmp.Or(stored.CanonicalDigest, stored.Digest)
}

// CountIDs returns the number of different IDs.
func (e Evidence) CountIDs() int { return len(distinctIDs(e.Entries)) }

func (e Evidence) countEvents() int32 {
	var n int32
	for _, entry := range e.Entries {
		if entry.IsEvent {
			n++
		}
	}
	return n
}

// Counts returns the number of entries for each severity. Entries without a severity count as unknown.
func (e Evidence) Counts() candorv1alpha1.SeverityCounts {
	n := [...]int32{Unknown: e.Unlisted.Unknown, Low: e.Unlisted.Low, Medium: e.Unlisted.Medium, High: e.Unlisted.High, Critical: e.Unlisted.Critical}
	for _, entry := range e.Entries {
		n[entry.Rank]++
	}
	return candorv1alpha1.SeverityCounts{Critical: n[Critical], High: n[High], Medium: n[Medium], Low: n[Low], Unknown: n[Unknown]}
}

// Fixable returns the number of entries for which a fixed version is available.
func (e Evidence) Fixable() int32 {
	var n int32
	for _, entry := range e.Entries {
		if entry.Fixed != "" {
			n++
		}
	}
	return n
}

// topEntries returns up to maxTopEntries of the most severe entries. It returns fewer if their JSON encoding would exceed maxBytes. In each
// message, it replaces subjectName (such as a ReplicaSet's name) with workloadName.
func (e Evidence) topEntries(subjectName, workloadName string, maxBytes int) []candorv1alpha1.Entry {
	top := make([]candorv1alpha1.Entry, 0, min(maxTopEntries, len(e.Entries)))
	maxBytes -= len(`,"top":[]`)
	for _, entry := range e.Entries[:min(maxTopEntries, len(e.Entries))] {
		entry.Message = strings.ReplaceAll(entry.Message, subjectName, workloadName)
		line := TruncateEntry(entry)
		text, err := json.Marshal(line)
		if maxBytes -= len(text) + len(","); err != nil || maxBytes < 0 {
			break
		}
		top = append(top, line)
	}
	return top
}

// placeholderPrefix is the ID prefix that marks an entry as a placeholder.
const placeholderPrefix = "cached/"

// TopPlaceholder returns a single entry that stands for a Finding's top entries in the manager's cache. A placeholder stands for itself.
func TopPlaceholder(top []candorv1alpha1.Entry) []candorv1alpha1.Entry {
	if len(top) == 1 && strings.HasPrefix(top[0].ID, placeholderPrefix) {
		return top
	}
	return []candorv1alpha1.Entry{{ID: placeholderPrefix + HashTopEntries(top)}}
}

// HaveSameTop reports whether two lists of top entries, or their placeholders, have the same hash.
func HaveSameTop(a, b []candorv1alpha1.Entry) bool {
	return slices.Equal(TopPlaceholder(a), TopPlaceholder(b))
}

// HashTopEntries returns a hash of a Finding's top entries. The wording of messages and the order of fixed versions are excluded because
// they can differ between scans. Whether there is a message is included, so that messages that can contain secrets are removed.
func HashTopEntries(top []candorv1alpha1.Entry) string {
	data := make([]byte, 0, hashBufferBytes)
	for _, e := range top {
		data = appendFields(data, e.ID, e.Severity, e.Package, e.InstalledVersion, SortVersions(e.FixedVersion),
			strconv.FormatBool(e.Event), strconv.FormatBool(e.Message == ""))
	}
	return sha256Hex(data)[:16]
}

// TruncateEntry converts an entry to its API type, truncating long values.
func TruncateEntry(entry Entry) candorv1alpha1.Entry {
	return candorv1alpha1.Entry{
		ID: Truncate(entry.ID, 64), Severity: entry.Rank.String(), Package: Truncate(entry.Package, 128),
		InstalledVersion: Truncate(entry.Installed, 64), FixedVersion: Truncate(entry.Fixed, 64), Message: Truncate(entry.Message, maxMessageBytes),
		Event: entry.IsEvent,
	}
}

// StoredEntries converts a Finding's top entries back to entries.
func StoredEntries(top []candorv1alpha1.Entry) []Entry {
	entries := make([]Entry, len(top))
	for i, e := range top {
		entries[i] = Entry{
			Rank: RankOf(e.Severity), ID: e.ID, Package: e.Package, Installed: e.InstalledVersion, Fixed: e.FixedVersion, Message: e.Message, IsEvent: e.Event,
		}
	}
	return entries
}

// Truncate shortens text to at most limit bytes. Truncated text ends with an ellipsis.
func Truncate(text string, limit int) string {
	const mark = "…"
	if len(text) <= limit {
		return text
	}
	end := limit - len(mark)
	for end > 0 && !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + mark
}

// TruncateJSON shortens text so that its JSON encoding is at most limit bytes long. An escaped character takes up to six bytes.
// The limit must be at least 32.
func TruncateJSON(text string, limit int) string {
	for {
		content, _ := json.Marshal(text)
		over := len(content) - limit
		if over <= 0 {
			return text
		}
		text = Truncate(text, len(text)-(over+5)/6)
	}
}
