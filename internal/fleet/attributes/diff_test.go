// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package attributes

import (
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
)

type owner = fleetmanagementv1alpha1.AttributeOwner

func mergeDesired(values attrs) Merged {
	return Merge([]Layer{{Kind: collector, Name: "n/c", Attributes: values}}, DefaultLimits())
}

// newOwner returns a record that marks the Collector as the owner of the given key. The previous value is optional.
func newOwner(key, value string, previous ...string) owner {
	o := owner{Key: key, OwnerKind: collector, OwnerName: "n/c", Value: value}
	if len(previous) > 0 {
		o.PreviousValue = &previous[0]
	}
	return o
}

func addOp(key, value string) client.Op { return client.Op{Kind: client.OpAdd, Key: key, Value: value} }

func replaceOp(key, old, value string) client.Op {
	return client.Op{Kind: client.OpReplace, Key: key, Value: value, Old: &old}
}

func removeOp(key, value string) client.Op {
	return client.Op{Kind: client.OpRemove, Key: key, Value: value}
}

func TestDiffChangesOnlyDesiredAndOwnedAttributes(t *testing.T) {
	const (
		skip       = fleetmanagementv1alpha1.ConflictSkip
		fail       = fleetmanagementv1alpha1.ConflictFail
		justRemove = fleetmanagementv1alpha1.ReleaseRemove
	)
	for name, test := range map[string]struct {
		want, live attrs
		owned      []owner
		policies   Policies
		plan       Plan
	}{
		"no attributes": {},
		"a new attribute is added": {
			want: attrs{"a": "1"},
			plan: Plan{Ops: []client.Op{addOp("a", "1")}, Owners: []owner{newOwner("a", "1")}},
		},
		"a new attribute can have an empty value": {
			want: attrs{"a": ""},
			plan: Plan{Ops: []client.Op{addOp("a", "")}, Owners: []owner{newOwner("a", "")}},
		},
		"an attribute with the desired value is owned without an operation": {
			want: attrs{"a": "1"}, live: attrs{"a": "1"},
			plan: Plan{Owners: []owner{newOwner("a", "1", "1")}},
		},
		"a changed attribute keeps its previous value": {
			want: attrs{"a": "2"}, live: attrs{"a": "1"}, owned: []owner{newOwner("a", "1", "0")},
			plan: Plan{Ops: []client.Op{replaceOp("a", "1", "2")}, Owners: []owner{newOwner("a", "2", "0")}},
		},
		"a removed attribute is added without a previous value": {
			want: attrs{"a": "1"}, owned: []owner{newOwner("a", "1", "0")},
			plan: Plan{Ops: []client.Op{addOp("a", "1")}, Owners: []owner{newOwner("a", "1")}},
		},
		"another client's attribute is overwritten": {
			want: attrs{"a": "1"}, live: attrs{"a": "0"},
			plan: Plan{Ops: []client.Op{replaceOp("a", "0", "1")}, Owners: []owner{newOwner("a", "1", "0")}, Conflicts: []string{"a"}},
		},
		"an attribute that another client changed is overwritten": {
			want: attrs{"a": "1"}, live: attrs{"a": "9"}, owned: []owner{newOwner("a", "1", "0")},
			plan: Plan{Ops: []client.Op{replaceOp("a", "9", "1")}, Owners: []owner{newOwner("a", "1", "9")}, Conflicts: []string{"a"}},
		},
		"Skip keeps other clients' attributes and sets the rest": {
			want: attrs{"a": "1", "b": "1"}, live: attrs{"a": "0"}, policies: Policies{Conflict: skip},
			plan: Plan{Ops: []client.Op{addOp("b", "1")}, Owners: []owner{newOwner("b", "1")}, Conflicts: []string{"a"}},
		},
		"Skip releases an attribute that another client changed": {
			want: attrs{"a": "1"}, live: attrs{"a": "9"}, owned: []owner{newOwner("a", "1", "0")}, policies: Policies{Conflict: skip},
			plan: Plan{Conflicts: []string{"a"}},
		},
		"Fail changes nothing if there is a conflict": {
			want: attrs{"a": "1", "b": "1", "c": "1"}, live: attrs{"a": "0", "c": "0", "deleted": "1"},
			owned: []owner{newOwner("deleted", "1")}, policies: Policies{Conflict: fail},
			plan: Plan{Owners: []owner{newOwner("deleted", "1")}, Conflicts: []string{"a", "c"}},
		},
		"Fail sets all attributes if there is no conflict": {
			want: attrs{"a": "1"}, live: attrs{"b": "0"}, policies: Policies{Conflict: fail},
			plan: Plan{Ops: []client.Op{addOp("a", "1")}, Owners: []owner{newOwner("a", "1")}},
		},
		"an attribute that is no longer desired is removed unless it changed": {
			live: attrs{"a": "1", "b": "9", "other": "x"}, owned: []owner{newOwner("a", "1"), newOwner("b", "1")},
			plan: Plan{Ops: []client.Op{removeOp("a", "1")}},
		},
		"an attribute that is no longer desired is restored": {
			live: attrs{"a": "1"}, owned: []owner{newOwner("a", "1", "0")},
			plan: Plan{Ops: []client.Op{replaceOp("a", "1", "0")}},
		},
		"an empty value is restored": {
			live: attrs{"a": "1"}, owned: []owner{newOwner("a", "1", "")},
			plan: Plan{Ops: []client.Op{replaceOp("a", "1", "")}},
		},
		"an unchanged previous value needs no operation": {
			live: attrs{"a": "1"}, owned: []owner{newOwner("a", "1", "1")},
		},
		"Remove does not restore the previous value": {
			live: attrs{"a": "1"}, owned: []owner{newOwner("a", "1", "0")}, policies: Policies{Release: justRemove},
			plan: Plan{Ops: []client.Op{removeOp("a", "1")}},
		},
		"without desired attributes, only existing owned ones are removed": {
			live:  attrs{"app.kubernetes.io/name": "web", "other~key": "x"},
			owned: []owner{newOwner("app.kubernetes.io/name", "web"), newOwner("another/key", "1")},
			plan:  Plan{Ops: []client.Op{removeOp("app.kubernetes.io/name", "web")}},
		},
		"a reserved key in the status is ignored": {
			live: attrs{"collector.os": "linux"}, owned: []owner{newOwner("collector.os", "linux", "x")},
		},
		"removals come first, then other operations by key": {
			want: attrs{"a": "1", "c": "2"}, live: attrs{"c": "1", "z": "1"}, owned: []owner{newOwner("c", "1"), newOwner("z", "1")},
			plan: Plan{Ops: []client.Op{removeOp("z", "1"), addOp("a", "1"), replaceOp("c", "1", "2")}, Owners: []owner{newOwner("a", "1"), newOwner("c", "2")}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			test.plan.owned, test.plan.live = test.owned, test.live
			NewWithT(t).Expect(Diff(mergeDesired(test.want), test.live, test.owned, test.policies)).To(Equal(test.plan))
		})
	}
}

func TestNewOwnerKeepsThePreviousValue(t *testing.T) {
	g := NewWithT(t)
	want := Merge([]Layer{{Kind: policy, Name: "n/p", Attributes: attrs{"a": "low"}}}, DefaultLimits())
	plan := Diff(want, attrs{"a": "high"}, []owner{newOwner("a", "high", "first")}, Policies{})
	g.Expect(plan.Ops).To(Equal([]client.Op{replaceOp("a", "high", "low")}), "the attribute is not removed first")
	first := "first"
	g.Expect(plan.Owners).To(Equal([]owner{{Key: "a", OwnerKind: policy, OwnerName: "n/p", Value: "low", PreviousValue: &first}}))
}

func TestWithoutKeepsTheOwnersOfExcludedKeys(t *testing.T) {
	g := NewWithT(t)
	owned := []owner{newOwner("changed", "1", "0"), newOwner("deleted", "1"), newOwner("kept", "1"), newOwner("never set", "1")}
	live := attrs{"changed": "1", "deleted": "1", "kept": "1"}
	plan := Diff(mergeDesired(attrs{"changed": "2", "kept": "1", "never set": "1", "new": "1", "new2": "1"}), live, owned, Policies{})
	g.Expect(plan.Without()).To(Equal(plan))
	without := plan.Without("changed", "deleted", "never set", "new")
	g.Expect(without.Ops).To(Equal([]client.Op{addOp("new2", "1")}))
	g.Expect(without.Owners).To(Equal([]owner{newOwner("changed", "1", "0"), newOwner("deleted", "1"), newOwner("kept", "1"), newOwner("new2", "1")}))
}

func TestOwnersAheadCoversAnInterruptedUpdate(t *testing.T) {
	changing := newOwner("a", "1", "0")
	changing.PendingValue = new("2")
	for name, test := range map[string]struct {
		want, live attrs
		owned      []owner
		ahead      []owner
		differ     bool
	}{
		"a new attribute":                        {attrs{"a": "1"}, nil, nil, []owner{newOwner("a", "1")}, true},
		"another client's value":                 {attrs{"a": "1"}, attrs{"a": "0"}, nil, []owner{newOwner("a", "1", "0")}, true},
		"a value changed by another client":      {attrs{"a": "1"}, attrs{"a": "9"}, []owner{newOwner("a", "1", "0")}, []owner{newOwner("a", "1", "9")}, true},
		"a change records both values":           {attrs{"a": "2"}, attrs{"a": "1"}, []owner{newOwner("a", "1", "0")}, []owner{changing}, true},
		"a retry is already recorded":            {attrs{"a": "2"}, attrs{"a": "1"}, []owner{changing}, []owner{changing}, false},
		"a change of a value that never arrived": {attrs{"a": "2"}, nil, []owner{newOwner("a", "1")}, []owner{newOwner("a", "2")}, true},
		"a removal keeps the old owner":          {nil, attrs{"a": "1"}, []owner{newOwner("a", "1")}, []owner{newOwner("a", "1")}, false},
	} {
		t.Run(name, func(t *testing.T) {
			ahead, differ := Diff(mergeDesired(test.want), test.live, test.owned, Policies{}).OwnersAhead()
			NewWithT(t).Expect(ahead).To(Equal(test.ahead))
			NewWithT(t).Expect(differ).To(Equal(test.differ))
		})
	}
}

func TestFitsReportsWhetherAnOperationWouldSucceed(t *testing.T) {
	live := attrs{"a": "1"}
	for name, test := range map[string]struct {
		op   client.Op
		want bool
	}{
		"adds a new key":              {addOp("b", "1"), true},
		"adds an existing key":        {addOp("a", "1"), false},
		"replaces the expected value": {replaceOp("a", "1", "2"), true},
		"replaces another value":      {replaceOp("a", "0", "2"), false},
		"replaces any value":          {client.Op{Kind: client.OpReplace, Key: "a"}, true},
		"replaces a missing key":      {client.Op{Kind: client.OpReplace, Key: "b"}, false},
		"removes the expected value":  {removeOp("a", "1"), true},
		"removes another value":       {removeOp("a", "0"), false},
		"removes any value":           {removeOp("a", ""), true},
		"removes a missing key":       {removeOp("b", ""), false},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(Fits(live, []client.Op{test.op})).To(Equal(test.want)) })
	}
}

func TestAValueWhoseResponseWasLostIsRevertedAsCandorsOwn(t *testing.T) {
	g, live := NewWithT(t), attrs{"a": "bad"}
	stored, _ := Diff(mergeDesired(live), attrs{"a": "good"}, []owner{newOwner("a", "good")}, Policies{}).OwnersAhead()
	Recognize(stored, live)
	g.Expect(Diff(Merged{}, live, stored, Policies{}).Ops).To(ConsistOf(removeOp("a", "bad")))
	revert := Diff(mergeDesired(attrs{"a": "good"}), live, stored, Policies{})
	g.Expect(revert.Conflicts).To(BeEmpty())
	g.Expect(revert.Owners).To(ConsistOf(newOwner("a", "good")))
	_, differ := revert.OwnersAhead()
	g.Expect(differ).To(BeFalse(), "the revert does not wait for the API server")
}
