// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"cmp"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/packed"
)

const (
	labelKind      = "trivy-operator.resource.kind"
	labelName      = "trivy-operator.resource.name"
	labelContainer = "trivy-operator.container.name"
	annotationName = labelName
	// maxOSBytes is the maximum length of an operating system's name in a Finding.
	maxOSBytes = 64
)

type compactor struct {
	kind  schema.GroupVersionKind
	entry entryReader
}

// fields returns the paths that the compact method reads in addition to the metadata.
func (c compactor) fields() []string {
	paths := []string{
		"report.updateTimestamp", "report.registry.server", "report.artifact.repository", "report.artifact.tag", "report.artifact.digest",
		"report.os.eosl", "report.os.family", "report.os.name",
	}
	for _, field := range c.entry.fields {
		paths = append(paths, "report."+c.entry.list+"."+field)
	}
	return paths
}

// compact encodes the data that the subjects and translate methods need. If the report is unusable, the result consists only of a header
// that contains the reason.
func (c compactor) compact(full *unstructured.Unstructured) string {
	head := header{created: full.GetCreationTimestamp().UTC().Format(time.RFC3339)}
	subject, drop := readSubject(full)
	head.kind, head.name, head.container = subject.Kind, subject.Name, subject.Container
	report, ok := full.Object["report"].(map[string]any)
	if !ok && drop == nil {
		drop = &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: `the "report" field is missing or not an object`}
	}
	entries, skipped, err := c.entry.readAll(report)
	if err != nil && drop == nil {
		drop = &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: err.Error()}
	}
	if drop != nil {
		head.drop, head.detail = drop.Reason, drop.Detail
		return head.line()
	}
	if skipped != nil {
		head.drop, head.detail, head.skipped = skipped.Reason, skipped.Detail, strconv.Itoa(skipped.Count)
	}
	text := func(path ...string) string { value, _, _ := unstructured.NestedString(report, path...); return value }
	head.updated, head.registry = text("updateTimestamp"), text("registry", "server")
	head.repository, head.tag, head.digest = text("artifact", "repository"), text("artifact", "tag"), text("artifact", "digest")
	head.osFamily = findings.Clean(text("os", "family"), maxOSBytes)
	if isEndOfLife, _, _ := unstructured.NestedBool(report, "os", "eosl"); isEndOfLife {
		head.endOfLifeOS = cmp.Or(findings.Clean(text("os", "family")+" "+text("os", "name"), maxOSBytes), "unknown")
	}
	return head.line() + packed.Lines(entries)
}

// header is the first line of a compacted report.
type header struct {
	kind, name, container, created, updated, registry, repository, tag, digest, drop, detail string
	// skipped is the number of invalid items in a report that is otherwise usable. It is empty for all other reports.
	skipped string
	// osFamily and endOfLifeOS are the values of the Report's fields.
	osFamily, endOfLifeOS string
}

// dropped returns the Drop that the header describes. The drop field must not be empty.
func (h *header) dropped() *findings.Drop {
	count, _ := strconv.Atoi(h.skipped)
	return &findings.Drop{Reason: h.drop, Detail: h.detail, Count: max(count, 1)}
}

func (h *header) fields() []*string {
	return []*string{
		&h.kind, &h.name, &h.container, &h.created, &h.updated, &h.registry, &h.repository, &h.tag, &h.digest, &h.drop, &h.detail,
		&h.skipped, &h.osFamily, &h.endOfLifeOS,
	}
}

func (h *header) line() string {
	fields := h.fields()
	values := make([]string, len(fields))
	for i, field := range fields {
		values[i] = *field
	}
	return packed.Header(values...)
}

// readHeader splits a compacted report into its header and the remaining lines. If the header is invalid, ok is false.
func readHeader(text string) (head header, lines string, ok bool) {
	fields := head.fields()
	values, lines, ok := packed.ReadHeader(text, len(fields))
	for i, value := range values {
		*fields[i] = value
	}
	return head, lines, ok
}
