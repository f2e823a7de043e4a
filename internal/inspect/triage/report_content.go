// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"unique"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/memory/sharedvalue"
)

// reportContent is the large part of a report. It is equal for all reports about an image.
type reportContent struct {
	// Entries has an element for each findings.Report.
	Entries      [][]findings.Entry
	Descriptions []findings.Description
	// list is the key of the JSON that the content was read from, if other reports can share it by that key.
	list sharedvalue.Key
	// shared replaces the Descriptions if list is set. Its elements have no Digest, so that all images with a package can share them.
	shared []unique.Handle[findings.Description]
}

var reportContents sharedvalue.Pool[reportContent]

// ShareEntries lets a new Part of a report share its memory with the reports that have equal entries. It leaves other Parts unchanged.
func ShareEntries(part Part) {
	if p, isReport := part.(*reportPart); isReport && p.content.list == (sharedvalue.Key{}) {
		p.content = reportContents.Share(p.content)
	}
}

// keyedList takes the place of a findings.ReportType's List in a decoded report.
type keyedList struct {
	key sharedvalue.Key
	// content is set if another report has the same list. items is then empty.
	content *reportContent
	items   any
}

// SkipKnownLists makes fields skip each list of entries that another Part already has, as for all but the first workload of an image. Only
// NewReportPart can read the reports that fields then decodes.
func SkipKnownLists(reportType findings.ReportType, fields sparse.Fields) {
	if reportType.List == "" {
		return
	}

	fields.Intercept(reportType.List, func(data []byte, decode func() (any, error)) (_ any, err error) {
		list := keyedList{key: sharedvalue.KeyOf([]byte(reportType.Provider), data), items: []any{}}
		if list.content = reportContents.Find(list.key); list.content == nil {
			list.items, err = decode()
		}
		return list, err
	})
}

// takeList replaces the keyedList in a report with its items. The result is empty if there is none.
func takeList(reportType findings.ReportType, report *unstructured.Unstructured) keyedList {
	parent, name := reportType.FindList(report)
	list, isKeyed := parent[name].(keyedList)
	if isKeyed {
		parent[name] = list.items
	}
	return list
}

// shareList gives p the content of an earlier report with the same list, or else offers p's content to later ones. p must be valid.
func (p *reportPart) shareList(list keyedList) {
	if list.content == nil {
		p.content.shareDescriptions()
		p.content.list = list.key
		reportContents.Add(list.key, p.content)
		return
	}

	p.content = list.content
	if slices.ContainsFunc(p.content.Entries[0], func(e findings.Entry) bool { return e.Part == findings.PartOS }) {
		p.reports[0].IsOSUnsupported = false // ReportType.Read has not seen these entries.
	}
}

// shareDescriptions moves the Descriptions to c.shared, and lets the entries use the texts in there.
func (c *reportContent) shareDescriptions() {
	texts := make(map[string]string, 2*len(c.Descriptions))
	c.shared = make([]unique.Handle[findings.Description], len(c.Descriptions))
	for i, d := range c.Descriptions {
		d.Digest = ""
		c.shared[i] = unique.Make(d)

		d = c.shared[i].Value()
		for _, text := range []string{d.ID, d.Title, d.Package, d.Installed} {
			texts[text] = text
		}
	}
	c.Descriptions = nil

	for i := range c.Entries[0] {
		e := &c.Entries[0][i]
		for _, text := range []*string{&e.ID, &e.Title, &e.Package, &e.Installed} {
			*text = cmp.Or(texts[*text], *text)
		}
	}
}
