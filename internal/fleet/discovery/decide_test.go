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

// remotes returns a selected remote for each ID. The ID doubles as the remote's name.
func remotes(ids ...string) []Remote {
	var all []Remote
	for _, id := range ids {
		all = append(all, Remote{ID: id, Name: id, Selected: true})
	}
	return all
}

// own returns a resource that is owned by self and named after its ID.
func own(id string, change ...func(*Resource)) Resource {
	r := Resource{Name: id, Discovery: self, ID: id}
	for _, c := range change {
		c(&r)
	}
	return r
}

func stale(r *Resource)  { r.Stale = true }
func edited(r *Resource) { r.Edited = true }

func set(ids ...string) func(string) bool {
	all := map[string]bool{}
	for _, id := range ids {
		all[id] = true
	}
	return func(id string) bool { return all[id] }
}

// ids returns n sequential IDs.
func ids(n int) []string {
	all := make([]string, 0, n)
	for i := range n {
		all = append(all, fmt.Sprintf("id-%03d", i))
	}
	return all
}

// decide calls Decide with self as the discovery, filling in defaults for any unset functions.
func decide(in Input) Plan {
	in.Discovery, in.Prefix = self, "c"
	for _, f := range []*func(string) bool{&in.IsGone, &in.IsRejected, &in.IsApproved} {
		if *f == nil {
			*f = set()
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
			Input{Remotes: remotes("b", "a")},
			Plan{Changes: []Change{{Create, "a", "a"}, {Create, "b", "b"}}, Observed: 2},
		},
		"does not create a resource that was rejected": {
			Input{Remotes: remotes("b", "a"), IsRejected: set("a")},
			Plan{Changes: []Change{{Create, "b", "b"}}, Rejected: []string{"a"}, Observed: 2},
		},
		"keeps existing resources": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a")}},
			Plan{Observed: 1, Managed: 1},
		},
		"creates nothing for a remote that is not selected": {
			Input{Remotes: []Remote{{ID: "a", Name: "a"}}}, Plan{},
		},
		"keeps the resource of a remote that is no longer selected": {
			Input{Remotes: []Remote{{ID: "a", Name: "a"}, {ID: "b", Name: "b"}}, Resources: []Resource{own("a"), own("b", stale)}, DeleteRemoved: true},
			Plan{Changes: []Change{{UnmarkStale, "b", "b"}}, OutOfScope: 2},
		},
		"unmarks a resource whose remote exists again": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a", stale)}},
			Plan{Changes: []Change{{UnmarkStale, "a", "a"}}, Observed: 1, Managed: 1},
		},
		"waits for the confirmation of a removal": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a"), own("b")}, DeleteRemoved: true},
			Plan{Unconfirmed: []string{"b"}, Observed: 1, Managed: 1},
		},
		"marks the resource of a removed remote": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a"), own("b")}, IsGone: set("b")},
			Plan{Changes: []Change{{MarkStale, "b", "b"}}, Observed: 1, Managed: 1},
		},
		"deletes the resource of a removed remote": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a"), own("b")}, IsGone: set("b"), DeleteRemoved: true},
			Plan{Changes: []Change{{Delete, "b", "b"}}, Observed: 1, Managed: 1},
		},
		"marks an edited resource instead of deleting it": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a"), own("b", edited)}, IsGone: set("b"), DeleteRemoved: true},
			Plan{Changes: []Change{{MarkStale, "b", "b"}}, Observed: 1, Managed: 1},
		},
		"does not confirm the removal of a stale resource again": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a"), own("b", stale)}},
			Plan{Stale: []string{"b"}, Observed: 1, Managed: 1},
		},
		"does not confirm the removal of a stale and edited resource again": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a"), own("b", stale, edited)}, DeleteRemoved: true},
			Plan{Stale: []string{"b"}, Observed: 1, Managed: 1},
		},
		"confirms a removal again before it deletes a stale resource": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a"), own("b", stale)}, DeleteRemoved: true},
			Plan{Unconfirmed: []string{"b"}, Stale: []string{"b"}, Observed: 1, Managed: 1},
		},
		"reports a resource with the same name that no discovery created": {
			Input{Remotes: remotes("a"), Resources: []Resource{{Name: "a", ID: "z"}}},
			Plan{Conflicts: []Conflict{{"a", "a", fleetmanagementv1alpha1.ConflictNotOwned}}, Observed: 1},
		},
		"reports a resource with the same name of another discovery": {
			Input{Remotes: remotes("a"), Resources: []Resource{{Name: "a", Discovery: other, ID: "a"}}},
			Plan{Conflicts: []Conflict{{"a", "a", fleetmanagementv1alpha1.ConflictOwnedByOther}}, Observed: 1},
		},
		"reports a resource with the same ID": {
			Input{Remotes: remotes("a"), Resources: []Resource{{Name: "mine", ID: "a"}}},
			Plan{Conflicts: []Conflict{{"a", "mine", fleetmanagementv1alpha1.ConflictNotOwned}}, Observed: 1},
		},
		"does not change resources that it did not create": {
			Input{Remotes: remotes("z"), IsGone: set("a", "b", "c"), DeleteRemoved: true, Resources: []Resource{
				own("z"),
				{Name: "a", Discovery: other, ID: "a"},
				{Name: "b", ID: "b", Stale: true},
				{Name: "c", Discovery: types.NamespacedName{Namespace: "team-b", Name: self.Name}, ID: "c"},
			}},
			Plan{Observed: 1, Managed: 1},
		},
		"identifies resources by ID": {
			Input{Remotes: remotes("Edge.1"), Resources: []Resource{{Name: "edge-1-1a2b3", Discovery: self, ID: "Edge.1"}}},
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
			Plan{Conflicts: []Conflict{{"1", "", fleetmanagementv1alpha1.ConflictName}}, Observed: 1},
		},
		"ignores remotes without an ID": {
			Input{Remotes: []Remote{{" ", "x", true}, {"", "y", true}}}, Plan{},
		},
		"waits until a resource with the same name or ID is deleted": {
			Input{Remotes: remotes("a", "b"), Resources: []Resource{{Name: "old", Discovery: self, ID: "a", Deleting: true}, {Name: "b", Deleting: true}}},
			Plan{Observed: 2},
		},
		"counts two resources with the same ID once": {
			Input{Remotes: remotes("a"), Resources: []Resource{own("a"), {Name: "copy", Discovery: self, ID: "a"}}},
			Plan{Observed: 1, Managed: 1},
		},
	} {
		t.Run(name, func(t *testing.T) {
			test.in.MaxShrinkPercent = DefaultMaxShrinkPercent
			NewWithT(t).Expect(decide(test.in)).To(Equal(test.want))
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
			Input{Remotes: []Remote{{"2", "x", true}}, Resources: []Resource{resource("1", "x")}, IsGone: set("1"), DeleteRemoved: true},
			Plan{Changes: []Change{{Rebind, "x", "2"}}, Observed: 1},
		},
		"but does not create another resource before that": {
			Input{Remotes: []Remote{{"2", "x", true}}, Resources: []Resource{resource("1", "x")}},
			Plan{Unconfirmed: []string{"1"}, Observed: 1},
		},
		"even if the pipeline is not selected": {
			Input{Remotes: []Remote{{"2", "x", false}}, Resources: []Resource{resource("1", "x")}, IsGone: set("1"), DeleteRemoved: true},
			Plan{Changes: []Change{{Rebind, "x", "2"}}},
		},
		"even if the resource has no ID": {
			Input{Remotes: []Remote{{"2", "x", true}}, Resources: []Resource{resource("", "x")}},
			Plan{Changes: []Change{{Rebind, "x", "2"}}, Observed: 1},
		},
		"even if the resource has another name": {
			Input{Remotes: []Remote{{"2", "X", true}}, Resources: []Resource{{Name: "x-1a2b3", Discovery: self, ID: "1", RemoteName: "X"}}, IsGone: set("1")},
			Plan{Changes: []Change{{Rebind, "x-1a2b3", "2"}}, Observed: 1},
		},
		"unless another resource has the new ID": {
			Input{
				Remotes: []Remote{{"2", "x", true}, {"3", "z", true}}, IsGone: set("1"),
				Resources: []Resource{resource("1", "x"), {Name: "mine", ID: "2"}, resource("3", "z")},
			},
			Plan{
				Changes: []Change{{MarkStale, "x", "1"}}, Observed: 2, Managed: 1,
				Conflicts: []Conflict{{"2", "mine", fleetmanagementv1alpha1.ConflictNotOwned}},
			},
		},
		"unless the previous pipeline exists": {
			Input{Remotes: []Remote{{"1", "y", true}, {"2", "x", true}}, Resources: []Resource{resource("1", "x")}},
			Plan{Changes: []Change{{Create, "x-" + hash("x")[:10], "2"}}, Observed: 2, Managed: 1},
		},
		"without approval, however many there are": {
			Input{Remotes: []Remote{{"b1", "a", true}, {"b2", "b", true}}, Resources: []Resource{resource("a1", "a"), resource("a2", "b")}, IsGone: set("a1", "a2")},
			Plan{Changes: []Change{{Rebind, "a", "b1"}, {Rebind, "b", "b2"}}, Observed: 2},
		},
	} {
		t.Run(name, func(t *testing.T) {
			test.in.MaxShrinkPercent = DefaultMaxShrinkPercent
			NewWithT(t).Expect(decide(test.in)).To(Equal(test.want))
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
		// percent is the MaxShrinkPercent to use. It defaults to 20, so pass a negative value to get 0.
		percent int
	}
	token := func(from, to int) string { return Token(ids(to)[from:]) }
	for name, test := range map[string]struct {
		in                               input
		unconfirmed, suspended, approved int
	}{
		"not five of six":                               {in: input{total: 6, listed: 1}, unconfirmed: 5},
		"six of seven":                                  {in: input{total: 7, listed: 1}, suspended: 6},
		"not a fifth":                                   {in: input{total: 100, listed: 80}, unconfirmed: 20},
		"more than a fifth":                             {in: input{total: 100, listed: 79}, suspended: 21},
		"deletions of half":                             {in: input{total: 100, listed: 50, delete: true}, suspended: 50},
		"a single one if the list is empty":             {in: input{total: 1, listed: 0}, suspended: 1},
		"nothing if all are marked already":             {in: input{total: 3, listed: 0, marked: 3}},
		"not the rest if most are marked already":       {in: input{total: 100, listed: 10, marked: 70}, unconfirmed: 20},
		"deletions of those that are marked already":    {in: input{total: 100, listed: 10, marked: 90, delete: true}, suspended: 90},
		"not with the right token":                      {in: input{total: 100, listed: 50, token: token(50, 100)}, unconfirmed: 50, approved: 50},
		"not with the right token if the list is empty": {in: input{total: 100, listed: 0, token: token(0, 100)}, unconfirmed: 100, approved: 100},
		"with the token of another removal":             {in: input{total: 100, listed: 50, token: token(51, 100)}, suspended: 50},
		"not if all were approved before":               {in: input{total: 100, listed: 50, approved: ids(100)[50:]}, unconfirmed: 50, approved: 50},
		"not if all but a few were approved before":     {in: input{total: 100, listed: 50, approved: ids(100)[53:]}, unconfirmed: 50, approved: 47},
		"only the others if some were approved before":  {in: input{total: 100, listed: 20, approved: ids(100)[50:]}, suspended: 30, unconfirmed: 50, approved: 50},
		"not half if half is allowed":                   {in: input{total: 100, listed: 50, percent: 50}, unconfirmed: 50},
		"more than half if half is allowed":             {in: input{total: 100, listed: 49, percent: 50}, suspended: 51},
		"a single one if nothing is allowed":            {in: input{total: 100, listed: 99, percent: -1}, suspended: 1},
		"nothing if everything is allowed":              {in: input{total: 100, listed: 0, percent: 100}, unconfirmed: 100},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			in := Input{Remotes: remotes(ids(test.in.listed)...), DeleteRemoved: test.in.delete, ApprovalToken: test.in.token, IsApproved: set(test.in.approved...)}
			in.MaxShrinkPercent = max(cmp.Or(test.in.percent, DefaultMaxShrinkPercent), 0)
			for i, id := range ids(test.in.total) {
				r := own(id)
				r.Stale = i >= test.in.listed && i < test.in.listed+test.in.marked
				in.Resources = append(in.Resources, r)
			}
			plan := decide(in)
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
			g.Expect(decide(in).Suspended).To(BeNil(), "with the token")
		})
	}
}
