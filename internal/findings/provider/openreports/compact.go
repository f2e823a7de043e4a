// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openreports

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/packed"
)

// maxObjects is the maximum number of resources that a report may refer to. Each resource can produce a Finding.
const maxObjects = 1000

// object identifies a resource that a result refers to. The resource is always in the report's namespace.
type object struct{ kind, name string }

// compactor builds the compact form of a report. A single result can apply to a thousand objects, so each entry is stored only once.
// Objects refer to their entries by offset.
type compactor struct {
	namespace, source string
	scope             any
	entries           strings.Builder
	offsets           map[findings.Entry]string
	objects           map[object][]string
	// drop describes the first result that was skipped and counts all of them. Candor's own results are counted in ownResults instead, so
	// that they cannot hide a problem with another result.
	drop       findings.Drop
	ownResults int
	// state is stateComplete, statePartial or stateUnusable.
	state string
}

// compact reduces a report to the data that the subjects and translate methods need: a header, the entries, and the objects.
func (r reader) compact(full *unstructured.Unstructured) string {
	c := compactor{
		namespace: full.GetNamespace(), scope: full.Object["scope"], offsets: map[findings.Entry]string{}, objects: map[object][]string{},
	}
	if err := c.read(full.Object); err != nil {
		c.state, c.drop = stateUnusable, findings.Drop{Reason: findings.DropMalformed, Detail: err.Error(), Count: 1}
		_, _ = c.add(nil, "") // keep the report's scope as a subject
	}
	if len(c.objects) > maxObjects {
		c.state, c.objects = stateUnusable, nil
		c.entries.Reset()
		c.drop = findings.Drop{
			Reason: findings.DropTooManyResources, Detail: fmt.Sprintf("the report refers to more than %d resources", maxObjects), Count: 1,
		}
	}
	if c.drop.Count == 0 && c.ownResults > 0 {
		c.drop = findings.Drop{
			Reason: findings.DropOwnReport, Detail: "the report contains a result that Candor itself published", Count: c.ownResults,
		}
	}
	var b strings.Builder
	b.WriteString(packed.Header(c.state, c.drop.Reason, c.drop.Detail, strconv.Itoa(c.drop.Count)))
	b.WriteString(c.entries.String())
	for _, o := range slices.SortedFunc(maps.Keys(c.objects), compareObjects) {
		b.WriteString(objectMark + o.kind + "\t" + o.name + "\t" + strings.Join(c.objects[o], " "))
	}
	return b.String()
}

func compareObjects(a, b object) int {
	return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.name, b.name))
}

// read adds the results in report to c. It returns an error, and adds nothing, if the report as a whole is invalid.
func (c *compactor) read(report map[string]any) error {
	f := packed.NewItem(report)
	c.source = f.Text("source")
	results := f.List("results")
	if problem := f.Problem(); problem != "" {
		return errors.New(problem)
	}
	for i, item := range results {
		c.addResult(i, readResult(item, c.source))
	}
	if len(results) == 0 && !isOwnSource(c.source) {
		if c.scope == nil {
			c.recordDrop(&findings.Drop{Reason: findings.DropNoResourceName, Detail: "the report has neither results nor a scope"})
		}
		drop, _ := c.add(nil, "")
		c.recordDrop(drop)
	}
	return nil
}

// addResult adds the result with index i. A failure that cannot be read makes the report partial for the failure's objects, or for all
// objects if the failure's objects are unknown.
func (c *compactor) addResult(i int, r result) {
	if isOwnSource(r.entry.Source) {
		c.ownResults++
		return
	}
	var drop *findings.Drop
	offset := ""
	switch {
	case r.failed && r.problem != "":
		drop, offset = &findings.Drop{Reason: findings.DropMalformed, Detail: fmt.Sprintf("results[%d]%s", i, r.problem)}, invalidOffset
	case r.failed:
		offset = c.offset(r.entry)
	}
	isAttributed := false
	switch {
	case r.hasInvalidObjects:
		if r.failed {
			_, _ = c.add(nil, "") // keep the report's scope as a subject
		}
	case len(r.objects) == 0 && c.scope == nil:
		drop = cmp.Or(drop, &findings.Drop{
			Reason: findings.DropNoResourceName, Detail: fmt.Sprintf("results[%d] does not refer to a resource, and the report has no scope", i),
		})
	default:
		var referenceDrop *findings.Drop
		referenceDrop, isAttributed = c.add(r.objects, offset)
		drop = cmp.Or(drop, referenceDrop)
	}
	c.recordDrop(drop)
	// falcosidekick omits the kind of many resources. Its events say nothing about the state of the other objects.
	if r.failed && !isAttributed && !r.entry.IsEvent {
		c.state = statePartial
	}
}

// offset returns an entry's position in c.entries, adding the entry if it is not already present.
func (c *compactor) offset(e findings.Entry) string {
	offset, written := c.offsets[e]
	if !written {
		offset = strconv.Itoa(c.entries.Len())
		c.offsets[e] = offset
		c.entries.WriteString(packed.Line(e))
	}
	return offset
}

// add records an entry's offset for each object in references. If offset is empty, add records only the objects. If references is empty,
// add uses the report's scope, if there is one. The Drop describes the first reference that was skipped. allValid is true if every
// reference identifies a resource, even if that resource is in another namespace.
func (c *compactor) add(references []any, offset string) (first *findings.Drop, allValid bool) {
	if len(references) == 0 && c.scope != nil {
		references = []any{c.scope}
	}
	allValid = true
	for _, item := range references {
		o, drop := c.readReference(item)
		if drop != nil {
			first, allValid = cmp.Or(first, drop), allValid && drop.Reason == findings.DropOtherNamespace
			continue
		}
		c.objects[o] = append(c.objects[o], offset)
	}
	return first, allValid
}

func (c *compactor) readReference(item any) (object, *findings.Drop) {
	skip := func(reason, detail string) (object, *findings.Drop) {
		return object{}, &findings.Drop{Reason: reason, Detail: detail}
	}
	reference, ok := item.(map[string]any)
	if !ok {
		return skip(findings.DropMalformed, "a resource reference is not a JSON object")
	}
	f := packed.NewItem(reference)
	kind, name, namespace := f.Text("kind"), f.Text("name"), f.Text("namespace")
	switch {
	case f.Problem() != "":
		return skip(findings.DropMalformed, "in a resource reference, "+f.Problem())
	case kind == "" || name == "":
		return skip(findings.DropNoResourceName, "a resource reference is missing a kind or name")
	case !findings.ValidKind(kind):
		return skip(findings.DropMalformed, fmt.Sprintf("%q is not a valid kind", kind))
	case !findings.ValidObject(kind, name):
		return skip(findings.DropMalformed, fmt.Sprintf("%q is not a valid name for kind %q", name, kind))
	case namespace != "" && namespace != c.namespace:
		return skip(findings.DropOtherNamespace, fmt.Sprintf("%s %s is in namespace %s", kind, name, namespace))
	}
	return object{kind, name}, nil
}

// recordDrop counts one skipped result. It does nothing if drop is nil.
func (c *compactor) recordDrop(drop *findings.Drop) {
	if drop == nil {
		return
	}
	if c.drop.Count == 0 {
		c.drop = *drop
	}
	c.drop.Count++
}
