// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openreports

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/signals"
	"github.com/candor-dev/candor/internal/signals/packed"
)

// maxObjects is the maximum number of resources in a report, each of which can result in a Finding.
const maxObjects = 1000

// object is a resource that a result refers to, in the report's namespace.
type object struct{ kind, name string }

// compactor collects the content of a report: a line for each entry and, for each object, the offsets of its entries. Each entry is stored
// only once, because a result can refer to a thousand objects.
type compactor struct {
	namespace, source string
	scope             any
	entries           strings.Builder
	offsets           map[signals.Entry]string
	objects           map[object][]string
	// drop is the first reason why part of the report cannot be used.
	drop *signals.Drop
}

// compact returns the data that subjects and translate need: a header, the entries, and the objects.
func (r reader) compact(full *unstructured.Unstructured) string {
	c := compactor{
		namespace: full.GetNamespace(), scope: full.Object["scope"], offsets: map[signals.Entry]string{}, objects: map[object][]string{},
	}
	unusable := ""
	if err := c.read(full.Object); err != nil {
		// Discard all results, because an incomplete list would hide problems. The report's scope remains a subject.
		unusable, c.drop, c.objects = "unusable", &signals.Drop{Reason: signals.DropMalformed, Detail: err.Error()}, map[object][]string{}
		c.entries.Reset()
		c.add(nil, "")
	}
	if len(c.objects) > maxObjects {
		unusable, c.objects = "unusable", nil
		c.entries.Reset()
		c.drop = &signals.Drop{Reason: signals.DropTooManyResources, Detail: fmt.Sprintf("the report refers to more than %d resources", maxObjects)}
	}
	if c.drop == nil {
		c.drop = &signals.Drop{}
	}
	var b strings.Builder
	b.WriteString(packed.Header(unusable, c.drop.Reason, c.drop.Detail))
	b.WriteString(c.entries.String())
	for _, o := range slices.SortedFunc(maps.Keys(c.objects), compareObjects) {
		b.WriteString(objectMark + o.kind + "\t" + o.name + "\t" + strings.Join(c.objects[o], " "))
	}
	return b.String()
}

func compareObjects(a, b object) int {
	return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.name, b.name))
}

// read adds a report's results, or returns an error if a field is invalid.
func (c *compactor) read(report map[string]any) error {
	f := packed.NewItem(report)
	c.source = f.Text("source")
	results := f.List("results")
	if problem := f.Problem(); problem != "" {
		return fmt.Errorf("the field %s", problem)
	}
	for i, item := range results {
		r, err := readResult(item, c.source)
		if err != nil {
			return fmt.Errorf("results[%d]%w", i, err)
		}
		if isOwn(r.source) {
			c.recordDrop(signals.DropOwnReport, "the source of a result is Candor")
			continue
		}
		offset := ""
		if r.failed {
			offset = c.offset(r.entry)
		}
		if !c.add(r.objects, offset) {
			c.recordDrop(signals.DropNoResourceName, fmt.Sprintf("results[%d] names no resource, and the report has no scope", i))
		}
	}
	if len(results) == 0 && !isOwn(c.source) && !c.add(nil, "") {
		c.recordDrop(signals.DropNoResourceName, "the report has neither results nor a scope")
	}
	return nil
}

// offset returns an entry's position in c.entries, adding the entry if necessary.
func (c *compactor) offset(e signals.Entry) string {
	offset, written := c.offsets[e]
	if !written {
		offset = strconv.Itoa(c.entries.Len())
		c.offsets[e] = offset
		c.entries.WriteString(packed.Line(e))
	}
	return offset
}

// add records an entry's offset, which may be empty, for each object that a result refers to. If the result names no objects, add uses the
// report's scope, and returns false if there is none.
func (c *compactor) add(references []any, offset string) bool {
	if len(references) == 0 {
		if c.scope == nil {
			return false
		}
		references = []any{c.scope}
	}
	for _, each := range references {
		reference, ok := each.(map[string]any)
		if !ok {
			c.recordDrop(signals.DropMalformed, "a resource is not an object")
			continue
		}
		f := packed.NewItem(reference)
		kind, name, namespace := f.Text("kind"), f.Text("name"), f.Text("namespace")
		switch {
		case f.Problem() != "":
			c.recordDrop(signals.DropMalformed, "in a resource, "+f.Problem())
		case kind == "" || name == "":
			c.recordDrop(signals.DropNoResourceName, "a resource has no kind or no name")
		case !signals.ValidObject(kind, name):
			c.recordDrop(signals.DropMalformed, fmt.Sprintf("%q is not a valid name for kind %q", name, kind))
		case namespace != "" && namespace != c.namespace:
			c.recordDrop(signals.DropOtherNamespace, fmt.Sprintf("%s %s is in namespace %s", kind, name, namespace))
		default:
			o := object{kind, name}
			c.objects[o] = append(c.objects[o], offset)
		}
	}
	return true
}

func (c *compactor) recordDrop(reason, detail string) {
	if c.drop == nil {
		c.drop = &signals.Drop{Reason: reason, Detail: detail}
	}
}
