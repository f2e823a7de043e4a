// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package discovery

import (
	"cmp"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

var (
	self  = types.NamespacedName{Namespace: "team-a", Name: "all"}
	other = types.NamespacedName{Namespace: "team-a", Name: "others"}
)

// newRemotes returns a selected remote for each ID. The ID is also used as the remote's name.
func newRemotes(ids ...string) []Remote {
	var all []Remote
	for _, id := range ids {
		all = append(all, Remote{ID: id, Name: id, Selected: true})
	}
	return all
}

// ownedResource returns a resource that is owned by the `self` discovery and named after its ID.
func ownedResource(id string, change ...func(*Resource)) Resource {
	r := Resource{Name: id, Discovery: self, ID: id}
	for _, c := range change {
		c(&r)
	}
	return r
}

func markStale(r *Resource)  { r.Stale = true }
func markEdited(r *Resource) { r.Edited = true }

func isOneOf(ids ...string) func(string) bool {
	all := map[string]bool{}
	for _, id := range ids {
		all[id] = true
	}
	return func(id string) bool { return all[id] }
}

// numberedIDs returns n sequential IDs.
func numberedIDs(n int) []string {
	all := make([]string, 0, n)
	for i := range n {
		all = append(all, fmt.Sprintf("id-%03d", i))
	}
	return all
}

// decideWithDefaults calls Decide with `self` as the discovery, filling in defaults for any unset functions.
func decideWithDefaults(in Input) Plan {
	in.Discovery, in.Prefix = self, "c"
	for _, f := range []*func(string) bool{&in.IsGone, &in.IsRejected, &in.IsApproved} {
		if *f == nil {
			*f = isOneOf()
		}
	}
	return Decide(in)
}

func TestDecide(t *testing.T) {
	for name, test := range map[string]struct {
		in   Input
		want Plan
	}{
		"does nothing without remotes or resources": {},
		"creates missing resources": {
			Input{Remotes: newRemotes("b", "a")},
			Plan{Changes: []Change{{Create, "a", "a"}, {Create, "b", "b"}}, Observed: 2},
		},
		"does not create a resource that was rejected": {
			Input{Remotes: newRemotes("b", "a"), IsRejected: isOneOf("a")},
			Plan{Changes: []Change{{Create, "b", "b"}}, Rejected: []string{"a"}, Observed: 2},
		},
		"keeps existing resources": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a")}},
			Plan{Observed: 1, Managed: 1},
		},
		"creates nothing for a remote that is not selected": {
			Input{Remotes: []Remote{{ID: "a", Name: "a"}}}, Plan{},
		},
		"keeps the resource of a remote that is no longer selected": {
			Input{Remotes: []Remote{{ID: "a", Name: "a"}, {ID: "b", Name: "b"}}, Resources: []Resource{ownedResource("a"), ownedResource("b", markStale)}, DeleteRemoved: true},
			Plan{Changes: []Change{{UnmarkStale, "b", "b"}}, OutOfScope: 2},
		},
		"unmarks a resource whose remote exists again": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a", markStale)}},
			Plan{Changes: []Change{{UnmarkStale, "a", "a"}}, Observed: 1, Managed: 1},
		},
		"waits for a removal to be confirmed": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a"), ownedResource("b")}, DeleteRemoved: true},
			Plan{Unconfirmed: []string{"b"}, Observed: 1, Managed: 1},
		},
		"marks the resource of a removed remote as stale": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a"), ownedResource("b")}, IsGone: isOneOf("b")},
			Plan{Changes: []Change{{MarkStale, "b", "b"}}, Observed: 1, Managed: 1},
		},
		"deletes the resource of a removed remote": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a"), ownedResource("b")}, IsGone: isOneOf("b"), DeleteRemoved: true},
			Plan{Changes: []Change{{Delete, "b", "b"}}, Observed: 1, Managed: 1},
		},
		"marks an edited resource as stale instead of deleting it": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a"), ownedResource("b", markEdited)}, IsGone: isOneOf("b"), DeleteRemoved: true},
			Plan{Changes: []Change{{MarkStale, "b", "b"}}, Observed: 1, Managed: 1},
		},
		"does not confirm the removal of a stale resource again": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a"), ownedResource("b", markStale)}},
			Plan{Stale: []string{"b"}, Observed: 1, Managed: 1},
		},
		"does not confirm the removal of a stale and edited resource again": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a"), ownedResource("b", markStale, markEdited)}, DeleteRemoved: true},
			Plan{Stale: []string{"b"}, Observed: 1, Managed: 1},
		},
		"confirms a removal again before it deletes a stale resource": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a"), ownedResource("b", markStale)}, DeleteRemoved: true},
			Plan{Unconfirmed: []string{"b"}, Stale: []string{"b"}, Observed: 1, Managed: 1},
		},
		"reports a resource with the same name that no discovery created": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{{Name: "a", ID: "z"}}},
			Plan{Conflicts: []Conflict{{ID: "a", Name: "a", Reason: fleetmanagementv1alpha1.ConflictNotOwned}}, Observed: 1},
		},
		"reports another discovery's resource with the same name": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{{Name: "a", Discovery: other, ID: "a"}}},
			Plan{Conflicts: []Conflict{{ID: "a", Name: "a", Reason: fleetmanagementv1alpha1.ConflictOwnedByOther}}, Observed: 1},
		},
		"reports a resource with the same ID": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{{Name: "mine", ID: "a"}}},
			Plan{Conflicts: []Conflict{{ID: "a", Name: "mine", Reason: fleetmanagementv1alpha1.ConflictNotOwned}}, Observed: 1},
		},
		"does not change resources that it did not create": {
			Input{Remotes: newRemotes("z"), IsGone: isOneOf("a", "b", "c"), DeleteRemoved: true, Resources: []Resource{
				ownedResource("z"),
				{Name: "a", Discovery: other, ID: "a"},
				{Name: "b", ID: "b", Stale: true},
				{Name: "c", Discovery: types.NamespacedName{Namespace: "team-b", Name: self.Name}, ID: "c"},
			}},
			Plan{Observed: 1, Managed: 1},
		},
		"identifies resources by ID": {
			Input{Remotes: newRemotes("Edge.1"), Resources: []Resource{{Name: "edge-1-1a2b3", Discovery: self, ID: "Edge.1"}}},
			Plan{Observed: 1, Managed: 1},
		},
		"adds a hash to a name that it uses for another remote": {
			Input{Remotes: []Remote{{"1", "y", true}, {"2", "x", true}}, Resources: []Resource{{Name: "x", Discovery: self, ID: "1", RemoteName: "y"}}},
			Plan{Changes: []Change{{Create, "x-" + hash("x")[:10], "2"}}, Observed: 2, Managed: 1},
		},
		"adds a longer hash if the name is still in use": {
			Input{Remotes: []Remote{{"1", "y", true}, {"2", "x", true}, {"3", "z", true}}, Resources: []Resource{
				{Name: "x", Discovery: self, ID: "1"}, {Name: "x-" + hash("x")[:10], Discovery: self, ID: "3"},
			}},
			Plan{Changes: []Change{{Create, "x-" + hash("x")[:16], "2"}}, Observed: 3, Managed: 2},
		},
		"creates a resource for each remote with the same name": {
			Input{Remotes: []Remote{{"2", "x", true}, {"1", "x", true}}},
			Plan{Changes: []Change{{Create, "x", "1"}, {Create, "x-" + hash("x")[:10], "2"}}, Observed: 2},
		},
		"reports a remote without a name": {
			Input{Remotes: []Remote{{"1", " ", true}}},
			Plan{Conflicts: []Conflict{{ID: "1", Name: "", Reason: fleetmanagementv1alpha1.ConflictName}}, Observed: 1},
		},
		"ignores remotes without an ID": {
			Input{Remotes: []Remote{{" ", "x", true}, {"", "y", true}}}, Plan{},
		},
		"waits until a resource with the same name or ID is deleted": {
			Input{Remotes: newRemotes("a", "b"), Resources: []Resource{{Name: "old", Discovery: self, ID: "a", Deleting: true}, {Name: "b", Deleting: true}}},
			Plan{Observed: 2},
		},
		"counts two resources with the same ID once": {
			Input{Remotes: newRemotes("a"), Resources: []Resource{ownedResource("a"), {Name: "copy", Discovery: self, ID: "a"}}},
			Plan{Observed: 1, Managed: 1},
		},
	} {
		t.Run(name, func(t *testing.T) {
			test.in.MaxShrinkPercent = DefaultMaxShrinkPercent
			NewWithT(t).Expect(decideWithDefaults(test.in)).To(Equal(test.want))
		})
	}
}

func TestDecideRebindsRecreatedPipelines(t *testing.T) {
	resource := func(id, name string) Resource { return Resource{Name: name, Discovery: self, ID: id, RemoteName: name} }
	for name, test := range map[string]struct {
		in   Input
		want Plan
	}{
		"after the removal of the previous ID is confirmed": {
			Input{Remotes: []Remote{{"2", "x", true}}, Resources: []Resource{resource("1", "x")}, IsGone: isOneOf("1"), DeleteRemoved: true},
			Plan{Changes: []Change{{Rebind, "x", "2"}}, Observed: 1},
		},
		"and creates no other resource in the meantime": {
			Input{Remotes: []Remote{{"2", "x", true}}, Resources: []Resource{resource("1", "x")}},
			Plan{Unconfirmed: []string{"1"}, Observed: 1},
		},
		"even if the pipeline is not selected": {
			Input{Remotes: []Remote{{"2", "x", false}}, Resources: []Resource{resource("1", "x")}, IsGone: isOneOf("1"), DeleteRemoved: true},
			Plan{Changes: []Change{{Rebind, "x", "2"}}},
		},
		"even if the resource has no ID": {
			Input{Remotes: []Remote{{"2", "x", true}}, Resources: []Resource{resource("", "x")}},
			Plan{Changes: []Change{{Rebind, "x", "2"}}, Observed: 1},
		},
		"even if the resource has a different name": {
			Input{Remotes: []Remote{{"2", "X", true}}, Resources: []Resource{{Name: "x-1a2b3", Discovery: self, ID: "1", RemoteName: "X"}}, IsGone: isOneOf("1")},
			Plan{Changes: []Change{{Rebind, "x-1a2b3", "2"}}, Observed: 1},
		},
		"unless another resource has the new ID": {
			Input{
				Remotes: []Remote{{"2", "x", true}, {"3", "z", true}}, IsGone: isOneOf("1"),
				Resources: []Resource{resource("1", "x"), {Name: "mine", ID: "2"}, resource("3", "z")},
			},
			Plan{
				Changes: []Change{{MarkStale, "x", "1"}}, Observed: 2, Managed: 1,
				Conflicts: []Conflict{{ID: "2", Name: "mine", Reason: fleetmanagementv1alpha1.ConflictNotOwned}},
			},
		},
		"unless the previous pipeline exists": {
			Input{Remotes: []Remote{{"1", "y", true}, {"2", "x", true}}, Resources: []Resource{resource("1", "x")}},
			Plan{Changes: []Change{{Create, "x-" + hash("x")[:10], "2"}}, Observed: 2, Managed: 1},
		},
		"without approval, however many there are": {
			Input{Remotes: []Remote{{"b1", "a", true}, {"b2", "b", true}}, Resources: []Resource{resource("a1", "a"), resource("a2", "b")}, IsGone: isOneOf("a1", "a2")},
			Plan{Changes: []Change{{Rebind, "a", "b1"}, {Rebind, "b", "b2"}}, Observed: 2},
		},
	} {
		t.Run(name, func(t *testing.T) {
			test.in.MaxShrinkPercent = DefaultMaxShrinkPercent
			NewWithT(t).Expect(decideWithDefaults(test.in)).To(Equal(test.want))
		})
	}
}

func TestDecideSuspendsMassRemovals(t *testing.T) {
	type input struct {
		total, listed int
		// marked is the number of removed remotes whose resource is already marked as stale.
		marked   int
		token    string
		approved []string
		delete   bool
		// percent is the MaxShrinkPercent to use. Zero selects the default of 20. To test a threshold of 0, use a negative value.
		percent int
	}
	token := func(from, to int) string { return Token(numberedIDs(to)[from:]) }
	for name, test := range map[string]struct {
		in                               input
		unconfirmed, suspended, approved int
	}{
		"allows 5 of 6":                               {in: input{total: 6, listed: 1}, unconfirmed: 5},
		"suspends 6 of 7":                             {in: input{total: 7, listed: 1}, suspended: 6},
		"allows 20%":                                  {in: input{total: 100, listed: 80}, unconfirmed: 20},
		"suspends more than 20%":                      {in: input{total: 100, listed: 79}, suspended: 21},
		"suspends the deletion of 50%":                {in: input{total: 100, listed: 50, delete: true}, suspended: 50},
		"suspends one removal if the list is empty":   {in: input{total: 1, listed: 0}, suspended: 1},
		"does nothing if all are already stale":       {in: input{total: 3, listed: 0, marked: 3}},
		"allows the rest if most are already stale":   {in: input{total: 100, listed: 10, marked: 70}, unconfirmed: 20},
		"suspends the deletion of stale resources":    {in: input{total: 100, listed: 10, marked: 90, delete: true}, suspended: 90},
		"accepts the correct token":                   {in: input{total: 100, listed: 50, token: token(50, 100)}, unconfirmed: 50, approved: 50},
		"accepts the correct token for an empty list": {in: input{total: 100, listed: 0, token: token(0, 100)}, unconfirmed: 100, approved: 100},
		"ignores the token for another removal":       {in: input{total: 100, listed: 50, token: token(51, 100)}, suspended: 50},
		"allows previously approved removals":         {in: input{total: 100, listed: 50, approved: numberedIDs(100)[50:]}, unconfirmed: 50, approved: 50},
		"allows a few more than were approved":        {in: input{total: 100, listed: 50, approved: numberedIDs(100)[53:]}, unconfirmed: 50, approved: 47},
		"suspends only the unapproved removals":       {in: input{total: 100, listed: 20, approved: numberedIDs(100)[50:]}, suspended: 30, unconfirmed: 50, approved: 50},
		"allows 50% if the limit is 50%":              {in: input{total: 100, listed: 50, percent: 50}, unconfirmed: 50},
		"suspends 51% if the limit is 50%":            {in: input{total: 100, listed: 49, percent: 50}, suspended: 51},
		"suspends one removal if the limit is 0%":     {in: input{total: 100, listed: 99, percent: -1}, suspended: 1},
		"allows everything if the limit is 100%":      {in: input{total: 100, listed: 0, percent: 100}, unconfirmed: 100},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := Input{Remotes: newRemotes(numberedIDs(test.in.listed)...), DeleteRemoved: test.in.delete, ApprovalToken: test.in.token, IsApproved: isOneOf(test.in.approved...)}
			in.MaxShrinkPercent = max(cmp.Or(test.in.percent, DefaultMaxShrinkPercent), 0)
			for i, id := range numberedIDs(test.in.total) {
				r := ownedResource(id)
				r.Stale = i >= test.in.listed && i < test.in.listed+test.in.marked
				in.Resources = append(in.Resources, r)
			}
			plan := decideWithDefaults(in)
			g.Expect(plan.Unconfirmed).To(HaveLen(test.unconfirmed))
			g.Expect(plan.Approved).To(HaveLen(test.approved))
			if test.suspended == 0 {
				g.Expect(plan.Suspended).To(BeNil())
				return
			}
			g.Expect(plan.Suspended.IDs).To(HaveLen(test.suspended))
			g.Expect(plan.Suspended.Total).To(Equal(test.in.total))
			g.Expect(plan.Suspended.Token).To(MatchRegexp("^[0-9a-f]{8}$"))
			in.ApprovalToken = plan.Suspended.Token
			g.Expect(decideWithDefaults(in).Suspended).To(BeNil(), "the token approves the removal")
		})
	}
}

func TestTheCleanupOfInactiveCollectorsNeedsNoApproval(t *testing.T) {
	g, ids := NewWithT(t), numberedIDs(20)
	in := Input{Remotes: []Remote{{ID: "new"}}, IsGone: isOneOf(ids...), MaxShrinkPercent: DefaultMaxShrinkPercent}
	for i, id := range ids {
		in.Resources = append(in.Resources, ownedResource(id, func(r *Resource) { r.Inactive = i < 10 }))
	}
	g.Expect(decideWithDefaults(in)).To(And(HaveField("Changes", HaveLen(10)), HaveField("Suspended.IDs", ids[10:])))
	in.Resources = in.Resources[:10]
	g.Expect(decideWithDefaults(in).Suspended).To(BeNil())
	in.MaxShrinkPercent = 0
	g.Expect(decideWithDefaults(in).Changes).To(BeEmpty(), "the user approves every removal")
}
