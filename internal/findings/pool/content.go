// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"crypto/sha256"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/packed"
)

// content is the result of a scan. All workloads that run the same image share it.
type content struct {
	hash contentHash
	// details has the fields that do not depend on the workload, except for the entries.
	details findings.Report
	// entries holds the entries at or above the lowest floor that a user has, most severe first.
	entries []entry
	// counts is the number of entries, and users is the number of subjects, at each floor.
	counts, users [floors]int32
	// alone is the memory that the content would need without any sharing. added omits the texts that the pool already had.
	alone, added usage
}

type contentHash [16]byte

// entry refers to an ID, such as a CVE, and to a line with the other fields.
type entry struct{ id, rest *text }

type text struct {
	value string
	users int
}

// scan is a report's result for one subject, before it is shared.
type scan struct {
	findings.Report
	hash contentHash
	// rests holds the value of entry.rest for each entry.
	rests []string
}

func newScan(report findings.Report) scan {
	s := scan{Report: report, rests: make([]string, len(report.Entries))}
	data, _ := json.Marshal(s.details())
	for i, e := range report.Entries {
		id := e.ID
		e.ID = ""
		s.rests[i] = strings.TrimSuffix(packed.Line(e), "\n")
		data = append(append(append(append(data, '\n'), id...), '\t'), s.rests[i]...)
	}
	sum := sha256.Sum256(data)
	s.hash = contentHash(sum[:])
	return s
}

func (s scan) details() findings.Report {
	details := s.Report
	details.Subject, details.Name, details.Updated, details.Entries = findings.Subject{}, "", time.Time{}, nil
	return details
}

// contents stores each content and each text once.
type contents struct {
	byHash map[contentHash]*content
	texts  map[string]*text
}

// get returns the content for s. A new content has no entries until it is used.
func (t *contents) get(s scan) *content {
	if c := t.byHash[s.hash]; c != nil {
		return c
	}
	c := &content{hash: s.hash}
	// The strings in s are parts of the whole report's text, and would keep it in memory. Decoding copies them.
	data, _ := json.Marshal(s.details())
	_ = json.Unmarshal(data, &c.details)
	c.alone.add(nothing, contentBytes+len(data))
	c.added = c.alone
	for i, e := range s.Entries {
		for floor := range e.Rank + 1 {
			c.counts[floor]++
		}
		c.alone.add(e.Rank, entryBytes+2*textBytes+len(e.ID)+len(s.rests[i]))
		c.added.add(e.Rank, entryBytes+t.costOf(e.ID)+t.costOf(s.rests[i]))
	}
	t.byHash[s.hash] = c
	return c
}

func (t *contents) costOf(value string) int {
	if t.texts[value] != nil {
		return 0
	}
	return textBytes + len(value)
}

// use adds a user that needs the entries at or above floor. s must be the scan that c was made from.
func (t *contents) use(c *content, s scan, floor findings.Rank) {
	c.users[floor]++
	if len(c.entries) >= int(c.counts[floor]) {
		return
	}
	entries := make([]entry, c.counts[floor])
	for i := copy(entries, c.entries); i < len(entries); i++ {
		entries[i] = entry{t.useText(s.Entries[i].ID), t.useText(s.rests[i])}
	}
	c.entries = entries
}

func (t *contents) useText(value string) *text {
	shared := t.texts[value]
	if shared == nil {
		shared = &text{value: strings.Clone(value)}
		t.texts[shared.value] = shared
	}
	shared.users++
	return shared
}

// release removes a user, and frees the entries that no other user needs. After the last user, c stays readable, because an event handler
// can still hold a deleted report.
func (t *contents) release(c *content, floor findings.Rank) {
	c.users[floor]--
	lowest := slices.IndexFunc(c.users[:], func(users int32) bool { return users > 0 })
	if lowest < 0 {
		delete(t.byHash, c.hash)
		t.releaseTexts(c.entries)
	} else if needed := int(c.counts[lowest]); needed < len(c.entries) {
		t.releaseTexts(c.entries[needed:])
		c.entries = append([]entry(nil), c.entries[:needed]...)
	}
}

func (t *contents) releaseTexts(entries []entry) {
	for _, e := range entries {
		for _, shared := range []*text{e.id, e.rest} {
			if shared.users--; shared.users == 0 {
				delete(t.texts, shared.value)
			}
		}
	}
}

// read returns the entries at or above floor. The result is partial if it lacks any others.
func (c *content) read(floor findings.Rank) findings.Report {
	report := c.details
	report.Entries = decodeEntries(c.entries[:min(len(c.entries), int(c.counts[floor]))])
	report.IsPartial = report.IsPartial || len(report.Entries) < int(c.counts[findings.Unknown])
	return report
}

func decodeEntries(entries []entry) []findings.Entry {
	decoded := make([]findings.Entry, len(entries))
	for i, e := range entries {
		decoded[i], _ = packed.Entry(e.rest.value)
		decoded[i].ID = e.id.value
	}
	return decoded
}
