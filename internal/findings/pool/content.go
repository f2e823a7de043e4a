// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"slices"
	"strings"
	"sync"

	"github.com/candor-dev/candor/internal/findings"
)

// content is the result of a scan. All workloads that run the same image share it.
type content struct {
	// hash covers the details and the entries. list is the key in contents.byList.
	hash, list findings.Content
	// details has the fields that do not depend on the workload, except for the entries and the passed checks.
	details findings.Report
	passed  []*text
	// entries holds the entries at or above the lowest floor that a user has, most severe first.
	entries []entry
	// counts is the number of entries, and users is the number of subjects, at each floor.
	counts, users [floors]int32
	// alone is the memory that the content would need if it shared only titles. added omits the texts that the pool already had.
	alone, added usage
}

// entry refers to an ID, such as a CVE, and to the packed form of the other fields.
type entry struct{ id, rest *text }

type text struct {
	value string
	users int
}

// contents stores each content and each text once.
type contents struct {
	byHash, byList map[findings.Content]*content
	texts          map[string]*text
}

// get returns the content for s. A new content has no entries until it is used.
func (t *contents) get(s scan) *content {
	c := t.byHash[s.hash]
	if c == nil {
		c = &content{hash: s.hash, details: s.details}
		c.alone.add(nothing, contentBytes+s.detailBytes)
		c.added = c.alone
		c.passed = make([]*text, len(s.passed))
		for i, id := range s.passed {
			c.alone.add(nothing, passBytes+len(id))
			c.added.add(nothing, passBytes+t.costOf(id))
			c.passed[i] = t.useText(id)
		}
		for _, e := range s.entries {
			for floor := range e.rank() + 1 {
				c.counts[floor]++
			}
			c.alone.add(e.rank(), entryBytes+2*textBytes+e.untitledBytes())
			c.added.add(e.rank(), entryBytes+t.costOf(e.id)+t.costOf(e.rest))
		}
		t.byHash[s.hash] = c
	}
	if s.list != (findings.Content{}) {
		t.forgetList(c)
		c.list, t.byList[s.list] = s.list, c
	}
	return c
}

func (t *contents) forgetList(c *content) {
	if t.byList[c.list] == c {
		delete(t.byList, c.list)
	}
}

func (t *contents) costOf(value string) int {
	if t.texts[value] != nil {
		return 0
	}
	return textBytes + len(value)
}

// use adds a user that needs all entries. s must be the scan that c was made from.
func (t *contents) use(c *content, s scan) {
	c.users[findings.Unknown]++
	if len(c.entries) == len(s.entries) {
		return
	}
	entries := make([]entry, len(s.entries))
	for i := copy(entries, c.entries); i < len(entries); i++ {
		entries[i] = entry{t.useText(s.entries[i].id), t.useText(s.entries[i].rest)}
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
	lowest := lowestUsed(c.users)
	if lowest < 0 {
		delete(t.byHash, c.hash)
		t.forgetList(c)
		t.releaseTexts(c.entries)
		for _, id := range c.passed {
			t.releaseText(id)
		}
	} else if needed := int(c.counts[lowest]); needed < len(c.entries) {
		t.releaseTexts(c.entries[needed:])
		c.entries = append([]entry(nil), c.entries[:needed]...)
	}
}

func (t *contents) releaseTexts(entries []entry) {
	for _, e := range entries {
		t.releaseText(e.id)
		t.releaseText(e.rest)
	}
}

func (t *contents) releaseText(shared *text) {
	shared.users--
	if shared.users == 0 {
		delete(t.texts, shared.value)
	}
}

// maxUnpackedEntries limits the unpacked lists to about 1 MiB. Unpacking a list again costs one allocation.
const maxUnpackedEntries = 8192

// unpacked holds the lists that were read recently, so that the workloads of an image share them.
type unpacked struct {
	mu      sync.Mutex
	lists   map[findings.Content][]findings.Entry
	entries int
}

// read returns c's entries at or above floor. The result is partial if it lacks any others.
func (u *unpacked) read(c *content, floor findings.Rank) findings.Report {
	report, entries := c.details, c.entries[:min(len(c.entries), int(c.counts[floor]))]
	if len(entries) < int(c.counts[findings.Unknown]) {
		report.IsPartial, report.Content = true, hashEntries(copyEntries(entries))
	}
	report.Passed = slices.Grow(report.Passed, len(c.passed))
	for _, id := range c.passed {
		report.Passed = append(report.Passed, id.value)
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	if report.Entries = u.lists[report.Content]; report.Entries != nil {
		return report
	}
	if u.entries += len(entries); u.lists == nil || u.entries > maxUnpackedEntries {
		u.lists, u.entries = map[findings.Content][]findings.Entry{}, len(entries)
	}
	report.Entries = unpackEntries(entries)
	u.lists[report.Content] = report.Entries
	return report
}
