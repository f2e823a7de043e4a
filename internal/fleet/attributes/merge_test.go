// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package attributes

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/support/golden"
)

const (
	external  = fleetmanagementv1alpha1.OwnerExternalAttributeSync
	collector = fleetmanagementv1alpha1.OwnerCollector
	policy    = fleetmanagementv1alpha1.OwnerRemoteAttributePolicy
)

type attrs = map[string]string

func TestMergePrefersTheLayerWithTheHighestPrecedence(t *testing.T) {
	for name, test := range map[string]struct {
		layers []Layer
		want   map[string]Claim
		ties   []Tie
	}{
		"no layers": {nil, map[string]Claim{}, nil},
		"all kinds": {
			[]Layer{
				{policy, "n/p", 9, attrs{"a": "p", "b": "p", "c": "p"}},
				{collector, "n/c", 0, attrs{"a": "c", "b": "c"}},
				{external, "n/e", 0, attrs{"a": "e"}},
			},
			map[string]Claim{"a": {external, "n/e", "e"}, "b": {collector, "n/c", "c"}, "c": {policy, "n/p", "p"}},
			nil,
		},
		"policies that define different keys": {
			[]Layer{{policy, "n/low", 1, attrs{"a": "low", "b": "low"}}, {policy, "n/high", 2, attrs{"a": "high"}}},
			map[string]Claim{"a": {policy, "n/high", "high"}, "b": {policy, "n/low", "low"}},
			nil,
		},
		"policies with the same priority and different values": {
			[]Layer{{policy, "n/z", 1, attrs{"a": "z"}}, {policy, "n/y", 1, attrs{"a": "y"}}, {policy, "n/x", 1, attrs{"a": "x"}}},
			map[string]Claim{"a": {policy, "n/x", "x"}},
			[]Tie{{"a", policy, "n/x", []string{"n/y", "n/z"}}},
		},
		"policies with the same priority and value": {
			[]Layer{{policy, "n/z", 1, attrs{"a": "1"}}, {policy, "n/y", 1, attrs{"a": "1"}}},
			map[string]Claim{"a": {policy, "n/y", "1"}},
			nil,
		},
		"different values with lower precedence": {
			[]Layer{{policy, "n/z", 1, attrs{"a": "z"}}, {policy, "n/y", 1, attrs{"a": "y"}}, {collector, "n/c", 0, attrs{"a": "c"}}},
			map[string]Claim{"a": {collector, "n/c", "c"}},
			nil,
		},
		"a negative priority": {
			[]Layer{{policy, "n/a", -1, attrs{"a": "1"}}, {policy, "n/b", 0, attrs{"a": "2"}}},
			map[string]Claim{"a": {policy, "n/b", "2"}},
			nil,
		},
		"syncs with different values": {
			[]Layer{{external, "n/b", 0, attrs{"a": "b"}}, {external, "n/a", 0, attrs{"a": "a"}}},
			map[string]Claim{"a": {external, "n/a", "a"}},
			[]Tie{{"a", external, "n/a", []string{"n/b"}}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(Merge(test.layers, DefaultLimits())).To(Equal(Merged{Attributes: test.want, Ties: test.ties}))
		})
	}
}

func TestMergeOmitsOnlyInvalidAttributes(t *testing.T) {
	longValue, longKey := strings.Repeat("é", 150), strings.Repeat("k", 100)
	for name, test := range map[string]struct {
		layers  []Layer
		want    map[string]string
		invalid []InvalidAttribute
	}{
		"a value that is too long": {
			[]Layer{{collector, "n/c", 0, attrs{"a": "1", "b": "2", "c": longValue + "x", "d": longValue, "e": ""}}},
			attrs{"a": "1", "b": "2", "d": longValue, "e": ""},
			[]InvalidAttribute{{Key: "c", Kind: collector, Name: "n/c"}},
		},
		"a key that is too long": {
			[]Layer{{collector, "n/c", 0, attrs{longKey: "1", longKey + "k": "2"}}},
			attrs{longKey: "1"},
			[]InvalidAttribute{{Key: longKey + "k", Kind: collector, Name: "n/c"}},
		},
		"an empty and a reserved key": {
			[]Layer{{external, "n/e", 0, attrs{"collector.os": "x", "collector": "y", "": "z"}}},
			attrs{"collector": "y"},
			[]InvalidAttribute{
				{Key: "", Kind: external, Name: "n/e"},
				{Key: "collector.os", Kind: external, Name: "n/e"},
			},
		},
		"invalid UTF-8": {
			[]Layer{{external, "n/e", 0, attrs{"a": "\xff"}}},
			attrs{},
			[]InvalidAttribute{{Key: "a", Kind: external, Name: "n/e"}},
		},
		"a valid value with lower precedence": {
			[]Layer{{collector, "n/c", 0, attrs{"a": longValue + "x"}}, {policy, "n/p", 0, attrs{"a": "p"}}},
			attrs{"a": "p"},
			[]InvalidAttribute{{Key: "a", Kind: collector, Name: "n/c"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			merged := Merge(test.layers, DefaultLimits())
			g.Expect(merged.Desired()).To(Equal(test.want))
			g.Expect(merged.Invalid).To(HaveLen(len(test.invalid)))
			for i, want := range test.invalid {
				g.Expect(merged.Invalid[i]).To(matchInvalid(t, want, fmt.Sprint(i)))
			}
		})
	}
}

// matchInvalid matches an InvalidAttribute whose key and owner equal those of `want` and whose reason matches the golden file.
func matchInvalid(t *testing.T, want InvalidAttribute, label ...string) types.GomegaMatcher {
	t.Helper()
	return And(HaveField("Key", want.Key), HaveField("Kind", want.Kind), HaveField("Name", want.Name), HaveField("Reason", golden.Message(t, label...)))
}

func numberedAttributes(prefix string, n int) attrs {
	all := attrs{}
	for i := range n {
		all[fmt.Sprintf("%s%03d", prefix, i)] = "1"
	}
	return all
}

func TestMergeLimitsTheNumberOfAttributes(t *testing.T) {
	g := NewWithT(t)
	layers := []Layer{{policy, "n/p", 0, numberedAttributes("p", 60)}, {collector, "n/c", 0, numberedAttributes("c", 60)}}
	merged := Merge(layers, DefaultLimits())
	g.Expect(merged.Attributes).To(HaveLen(100))
	g.Expect(merged.Invalid).To(HaveLen(20), "the last keys of the layer with the lowest precedence")
	g.Expect(merged.Invalid[0]).To(matchInvalid(t, InvalidAttribute{Key: "p040", Kind: policy, Name: "n/p"}))

	live := numberedAttributes("other", 5)
	live["c000"], live["released"], live["restored"], live["changed"] = "adopted", "ours", "ours", "theirs"
	previous := "theirs"
	owned := []fleetmanagementv1alpha1.AttributeOwner{
		{Key: "released", Value: "ours"}, {Key: "restored", Value: "ours", PreviousValue: &previous}, {Key: "changed", Value: "ours"},
	}
	limits := DefaultLimits().WithOthers(live, owned, layers, fleetmanagementv1alpha1.ReleaseRestore)
	g.Expect(limits.Others).To(Equal(7), "other clients' attributes, plus the restored and changed ones")
	merged = Merge(layers, limits)
	g.Expect(merged.Attributes).To(HaveLen(93))
	g.Expect(merged.Invalid[0].Reason).To(ContainSubstring(" 7 "))
	g.Expect(DefaultLimits().WithOthers(live, owned, layers, fleetmanagementv1alpha1.ReleaseRemove).Others).To(Equal(6), "nothing is restored")
	g.Expect(Merge(layers, DefaultLimits().WithOthers(numberedAttributes("other", 200), nil, nil, "")).Attributes).To(BeEmpty())
}
