// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"crypto/sha256"
	"encoding/json"
	"slices"
	"strings"
	"time"
	"unique"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/sparse"
)

// scan is a report's result for one subject, before it is shared.
type scan struct {
	subject findings.Subject
	updated time.Time
	// details, hash and list are the values for the content. list is zero unless the entries are all that is in a hashedList.
	details     findings.Report
	hash, list  findings.Content
	detailBytes int
	entries     []packedEntry
	passed      []string
}

// hashedList takes the place of a ReportType.List in a decoded object.
type hashedList struct {
	hash findings.Content
	// items is the decoded list. It is empty if the pool already had the entries.
	items   any
	entries []packedEntry
	content findings.Content
}

// SkipKnownLists makes fields skip each list of entries that the Pool already has, as it does for all but the first workload of an image.
// Only Add can read the objects that fields then decodes.
func (p *Pool) SkipKnownLists(reportType findings.ReportType, fields sparse.Fields) {
	if reportType.List == "" {
		return
	}
	fields.Intercept(reportType.List, func(data []byte, decode func() (any, error)) (any, error) {
		h := sha256.New()
		h.Write([]byte(reportType.Provider + separator))
		h.Write(data)
		list := &hashedList{hash: findings.Content(h.Sum(nil)), items: []any{}}
		var err error
		if !p.findEntries(list) {
			list.items, err = decode()
		}
		return list, err
	})
}

// findEntries completes list if the Pool has all of its entries.
func (p *Pool) findEntries(list *hashedList) bool {
	p.mu.RLock()
	defer p.mu.RUnlock()
	c := p.contents.byList[list.hash]
	if c == nil || len(c.entries) < int(c.counts[findings.Unknown]) {
		return false
	}
	list.entries, list.content = copyEntries(c.entries), c.details.Content
	return true
}

// takeList replaces the hashedList in object with its items. The result is empty if there is none.
func takeList(reportType findings.ReportType, object *unstructured.Unstructured) hashedList {
	parent, key := reportType.FindList(object)
	list, isHashed := parent[key].(*hashedList)
	if !isHashed {
		return hashedList{}
	}
	parent[key] = list.items
	return *list
}

func readScans(reportType findings.ReportType, object *unstructured.Unstructured) ([]scan, *findings.Drop) {
	list := takeList(reportType, object)
	reports, drop := reportType.Read(object)
	if drop != nil {
		list = hashedList{} // either the list has invalid items, or the report must have no entries
	}
	scans := make([]scan, len(reports))
	for i, report := range reports {
		s := scan{subject: report.Subject, updated: report.Updated, list: list.hash, entries: list.entries}
		s.subject.Kind, s.subject.Container = unique.Make(s.subject.Kind).Value(), unique.Make(s.subject.Container).Value()
		s.subject.Namespace = unique.Make(s.subject.Namespace).Value()
		if report.Content = list.content; list.entries == nil {
			s.entries = packEntries(report.Entries)
			report.Content = hashEntries(s.entries)
		}
		if report.IsOSUnsupported && slices.ContainsFunc(s.entries, packedEntry.isSystemPackage) {
			report.IsOSUnsupported = false // Read has not seen these entries, because the Pool already had the list.
		}
		report.Subject, report.Name, report.Updated, report.Entries = findings.Subject{}, "", time.Time{}, nil
		s.passed = report.Passed
		report.Passed = nil
		data, _ := json.Marshal(report)
		sum := sha256.Sum256(append(data, strings.Join(s.passed, separator)...))
		s.details, s.hash, s.detailBytes = report, findings.Content(sum[:]), len(data)
		scans[i] = s
	}
	return scans, drop
}
