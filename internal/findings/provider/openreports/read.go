// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openreports

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
)

// maxObjects is the maximum number of resources that a report may refer to. Each resource can produce a Finding.
const maxObjects = 1000

// maxSources limits a report's list of tools, which the result for each resource repeats.
const maxSources = 32

// object identifies a resource that a result refers to. The resource is always in the report's namespace.
type object struct{ kind, name string }

// results holds the results for one object.
type results struct {
	entries []findings.Entry
	// isPartial is true if a failure for the object cannot be read.
	isPartial bool
	// passed and excepted hold IDs.
	passed, excepted []string
}

func (r *results) add(next result) {
	switch id := next.entry.ID; {
	case next.problem != "":
		r.isPartial = r.isPartial || next.failed
	case next.failed:
		r.entries = append(r.entries, next.entry)
	case next.isExcepted:
		r.excepted = append(r.excepted, id)
	case id != "":
		r.passed = append(r.passed, id)
	}
}

func sortedSet(list []string) []string {
	slices.Sort(list)
	return slices.Compact(list)
}

// collector groups the results in a report by object.
type collector struct {
	namespace string
	// scope is nil if the report has no scope.
	scope   []reference
	objects map[object]*results
	// drop describes the first result that was skipped and counts all of them. Candor's own results are counted in ownResults instead, so
	// that they cannot hide a problem with another result.
	drop       *findings.Drop
	ownResults int
	// isPartial is true if an invalid result might refer to any of the report's objects.
	isPartial bool
	// sourcesWithPasses always has Kyverno's sources, because all of a resource's rules can fail.
	sourcesWithPasses sets.Set[string]
	// isFromKyverno is true if Kyverno wrote all results, including those with a source such as ValidatingAdmissionPolicy.
	isFromKyverno bool
	// keepsWholeMessages makes the entries have their messages as the tool wrote them.
	keepsWholeMessages bool
}

// reference is a resource reference in a report. It has either an object or the reason why it is skipped.
type reference struct {
	object object
	drop   *findings.Drop
}

func newCollector(report *unstructured.Unstructured) *collector {
	c := &collector{namespace: report.GetNamespace(), objects: map[object]*results{}, sourcesWithPasses: sets.New[string]()}
	if scope := report.Object["scope"]; scope != nil {
		c.scope = c.readReferences([]any{scope})
	}
	if report.GetLabels()["app.kubernetes.io/managed-by"] == kyvernoSource {
		c.isFromKyverno = true
		c.sourcesWithPasses.Insert(kyvernoSource) // the report may have no results
	}
	return c
}

// listMessages implements findings.ReportType.ListMessages.
func listMessages(report *unstructured.Unstructured) []findings.Message {
	c := newCollector(report)
	c.keepsWholeMessages = true
	c.addReport(untrusted.NewItem(report.Object))

	var messages []findings.Message
	for o, found := range c.objects {
		subject := findings.Subject{Namespace: c.namespace, Kind: o.kind, Name: o.name}
		for _, e := range found.entries {
			messages = append(messages, findings.Message{Subject: subject, ID: e.ID, Text: e.Message, IsError: e.IsError})
		}
	}
	return messages
}

// read implements findings.ReportType.Read.
func read(report *unstructured.Unstructured) ([]findings.Report, *findings.Drop) {
	c := newCollector(report)
	c.addReport(untrusted.NewItem(report.Object))
	if len(c.objects) > maxObjects {
		return nil, findings.NewDrop(findings.DropTooManyResources, fmt.Sprintf("the report refers to more than %d resources", maxObjects))
	}
	if c.drop == nil && c.ownResults > 0 {
		c.drop = &findings.Drop{
			Reason: findings.DropOwnReport, Detail: "the report contains a result that Candor itself published", Count: c.ownResults,
		}
	}
	var reports []findings.Report
	sources := slices.Sorted(maps.Keys(c.sourcesWithPasses))
	for _, o := range slices.SortedFunc(maps.Keys(c.objects), compareObjects) {
		reports = append(reports, findings.Report{
			Subject: findings.Subject{Namespace: c.namespace, Kind: o.kind, Name: o.name}, Name: report.GetName(),
			Entries: findings.SortEntries(c.objects[o].entries), IsPartial: c.isPartial || c.objects[o].isPartial,
			Excepted: sortedSet(c.objects[o].excepted), Passed: sortedSet(c.objects[o].passed), SourcesWithPasses: sources,
		})
	}
	return reports, c.drop
}

func compareObjects(a, b object) int {
	return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.name, b.name))
}

func (c *collector) addReport(report untrusted.Item) {
	source, items := report.Text("source"), report.List("results")
	switch {
	case report.Problem() != "":
		c.isPartial = true
		c.recordDrop(findings.NewDrop(findings.DropMalformed, report.Problem()))
		_, _ = c.add(c.scope, result{}) // keep the report's scope as a subject
	case len(items) > 0 || isOwnSource(source):
		for i, item := range items {
			c.addResult(i, readResult(item, source))
		}
	case c.scope == nil:
		c.recordDrop(findings.NewDrop(findings.DropNoResourceName, "the report has neither results nor a scope"))
	default:
		drop, _ := c.add(c.scope, result{})
		c.recordDrop(drop)
	}
}

// addResult adds the result with index i. A failure that cannot be read makes the report partial for the failure's objects, or for all
// objects if the failure's objects are unknown.
func (c *collector) addResult(i int, r result) {
	if isOwnSource(r.entry.Source) {
		c.ownResults++
		return
	}
	reportsPasses := r.isPass || c.isFromKyverno || isKyverno(r.entry.Source)
	if reportsPasses && r.problem == "" && len(c.sourcesWithPasses) < maxSources {
		c.sourcesWithPasses.Insert(r.entry.Source)
	}
	if c.keepsWholeMessages {
		r.entry.Message = r.message
	}

	var drop, referenceDrop *findings.Drop
	if r.failed && r.problem != "" {
		drop = findings.NewDrop(findings.DropMalformed, fmt.Sprintf("results[%d]%s", i, r.problem))
	}
	isAttributed := false
	switch {
	case r.hasInvalidObjects:
		if r.failed {
			_, _ = c.add(c.scope, result{}) // keep the report's scope as a subject
		}
	case len(r.objects) > 0:
		referenceDrop, isAttributed = c.add(c.readReferences(r.objects), r)
	case c.scope != nil:
		referenceDrop, isAttributed = c.add(c.scope, r)
	default:
		referenceDrop = findings.NewDrop(findings.DropNoResourceName,
			fmt.Sprintf("results[%d] does not refer to a resource, and the report has no scope", i))
	}
	c.recordDrop(cmp.Or(drop, referenceDrop))
	// falcosidekick omits the kind of many resources. Its events say nothing about the state of the other objects.
	if r.failed && !isAttributed && !r.entry.IsEvent {
		c.isPartial = true
	}
}

// add records a result for each object in references. The Drop describes the first reference that was skipped. allValid is true if every
// reference identifies a resource, even if that resource is in another namespace.
func (c *collector) add(references []reference, r result) (first *findings.Drop, allValid bool) {
	allValid = true
	for _, ref := range references {
		if ref.drop != nil {
			first, allValid = cmp.Or(first, ref.drop), allValid && ref.drop.Reason == findings.DropOtherNamespace
			continue
		}
		found := c.objects[ref.object]
		if found == nil {
			found = &results{}
			c.objects[ref.object] = found
		}
		found.add(r)
	}
	return first, allValid
}

func (c *collector) readReferences(items []any) []reference {
	references := make([]reference, len(items))
	for i, item := range items {
		references[i].object, references[i].drop = c.readReference(item)
	}
	return references
}

func (c *collector) readReference(item any) (object, *findings.Drop) {
	fields, ok := item.(map[string]any)
	if !ok {
		return object{}, findings.NewDrop(findings.DropMalformed, "a resource reference is not a JSON object")
	}
	f := untrusted.NewItem(fields)
	kind, name, namespace := f.Text("kind"), f.Text("name"), f.Text("namespace")
	switch {
	case f.Problem() != "":
		return object{}, findings.NewDrop(findings.DropMalformed, "in a resource reference, "+f.Problem())
	case kind == "" || name == "":
		return object{}, findings.NewDrop(findings.DropNoResourceName, "a resource reference is missing a kind or name")
	case !findings.ValidKind(kind):
		return object{}, findings.NewDrop(findings.DropMalformed, fmt.Sprintf("%q is not a valid kind", kind))
	case !findings.ValidObject(kind, name):
		return object{}, findings.NewDrop(findings.DropMalformed, fmt.Sprintf("%q is not a valid name for kind %q", name, kind))
	case namespace != "" && namespace != c.namespace:
		return object{}, findings.NewDrop(findings.DropOtherNamespace, fmt.Sprintf("%s %s is in namespace %s", kind, name, namespace))
	}
	return object{kind, name}, nil
}

// recordDrop counts one skipped result. It does nothing if drop is nil.
func (c *collector) recordDrop(drop *findings.Drop) {
	if c.drop == nil {
		c.drop = drop
	} else if drop != nil {
		c.drop.Count++
	}
}
