// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openreports

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/packed"
)

// objectMark is the prefix of each object line. It distinguishes object lines from entry lines, which start with a digit or a letter.
const objectMark = "\n@\t"

// invalidOffset takes the place of an entry's offset if the result was invalid.
const invalidOffset = "?"

// The states of a compacted report.
const (
	stateComplete = ""
	// statePartial means that an invalid result might refer to any of the report's objects.
	statePartial = "partial"
	// stateUnusable means that no part of the report can be used.
	stateUnusable = "unusable"
)

// reader reads reports of a single kind.
type reader struct{ kind schema.GroupVersionKind }

type compacted struct {
	// The entries field has one line per entry. The objects field has one line per object, and each line lists the offsets of that object's
	// entries.
	entries, objects string
	state            string
	dropped          error
}

// read returns the content of report. It accepts both full and compacted reports.
func (r reader) read(report *unstructured.Unstructured) compacted {
	text, ok := packed.Text(report)
	if !ok && report.GroupVersionKind() == r.kind {
		text = r.compact(report)
	}
	head, entries, ok := packed.ReadHeader(text, 4)
	if !ok {
		return compacted{state: stateUnusable, dropped: r.malformedError()}
	}
	c := compacted{entries: entries, state: head[0]}
	if at := strings.Index(text, objectMark); at >= 0 {
		c.objects = text[at:]
	}
	if head[1] != "" {
		count, _ := strconv.Atoi(head[3])
		c.dropped = &findings.Drop{Reason: head[1], Detail: head[2], Count: max(count, 1)}
	}
	return c
}

func (r reader) malformedError() *findings.Drop {
	return &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: "the object is not a " + r.kind.Kind}
}

func (r reader) subjects(report *unstructured.Unstructured) ([]findings.Subject, error) {
	c := r.read(report)
	var subjects []findings.Subject
	for _, line := range strings.Split(c.objects, objectMark)[1:] {
		if f := strings.Split(line, "\t"); len(f) == 3 {
			subjects = append(subjects, findings.Subject{Namespace: report.GetNamespace(), Kind: f[0], Name: f[1]})
		}
	}
	return subjects, c.dropped
}

func (r reader) translate(report *unstructured.Unstructured, subject findings.Subject) (findings.Report, error) {
	c := r.read(report)
	if c.state == stateUnusable {
		return findings.Report{}, c.dropped
	}
	translated := findings.Report{Subject: subject, Name: report.GetName(), IsPartial: c.state != stateComplete}
	_, offsets, _ := strings.Cut(c.objects, objectMark+subject.Kind+"\t"+subject.Name+"\t")
	offsets, _, _ = strings.Cut(offsets, "\n")
	for offset := range strings.FieldsSeq(offsets) {
		if offset == invalidOffset {
			translated.IsPartial = true
			continue
		}
		start, err := strconv.Atoi(offset)
		if err != nil || start < 0 || start >= len(c.entries) {
			return findings.Report{}, r.malformedError()
		}
		line, _, _ := strings.Cut(c.entries[start:], "\n")
		entry, ok := packed.Entry(line)
		if !ok {
			return findings.Report{}, r.malformedError()
		}
		translated.Entries = append(translated.Entries, entry)
	}
	translated.Entries = findings.SortEntries(slices.Clip(translated.Entries))
	return translated, nil
}
