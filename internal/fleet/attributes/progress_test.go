// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package attributes

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

func TestProgressCountsOnlyTheAttributesThatHaveArrived(t *testing.T) {
	type status = fleetmanagementv1alpha1.CollectorStatus
	setBy := func(name, value string) status {
		return status{
			AttributeOwners: []owner{{Key: "a", OwnerKind: policy, OwnerName: name, Value: value}}, EffectiveRemoteAttributes: attrs{"a": value},
		}
	}
	reverting, failing := setBy("self", "1"), setBy("self", "0")
	reverting.AttributeOwners[0].PendingValue = new("2")
	failing.Conditions = []metav1.Condition{{Type: "Synced", Status: metav1.ConditionFalse, Reason: "SyncFailed"}}
	one, applied := attrs{"a": "1"}, Progress{Applied: 1, Attributes: 1, Collectors: 1}
	for name, test := range map[string]struct {
		defined attrs
		status  status
		want    Progress
	}{
		"set":                            {one, setBy("self", "1"), applied},
		"set by another policy":          {one, setBy("high", "1"), applied},
		"partly set":                     {attrs{"a": "1", "b": "1"}, setBy("self", "1"), Progress{Applying: 1, Attributes: 1, Collectors: 1}},
		"recorded but not sent":          {one, status{AttributeOwners: setBy("self", "1").AttributeOwners}, Progress{Applying: 1}},
		"the old value":                  {one, setBy("self", "0"), Progress{Applying: 1}},
		"another value may have arrived": {one, reverting, Progress{Applying: 1}},
		"an outage":                      {one, failing, Progress{Failed: 1, FailedName: "c", FailedReason: "SyncFailed"}},
		"a higher priority":              {one, setBy("high", "0"), Progress{Overridden: 1}},
		"a lower priority":               {one, setBy("low", "0"), Progress{Applying: 1}},
		"a deleted policy":               {one, setBy("deleted", "0"), Progress{Applying: 1}},
		"the Collector's own value":      {one, status{AttributeOwners: []owner{newOwner("a", "0")}}, Progress{Overridden: 1}},
		"another client's value":         {one, status{OtherRemoteAttributes: attrs{"a": "0"}}, Progress{Overridden: 1}},
		"not removed yet":                {nil, setBy("self", "1"), Progress{Applying: 1}},
		"not selected":                   {nil, setBy("high", "1"), Progress{}},
	} {
		c := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{Name: "c"}, Status: test.status}
		c.Spec.ConflictPolicy = fleetmanagementv1alpha1.ConflictSkip
		progress := Progress{Priorities: map[string]int32{"self": 0, "high": 1, "low": -1}}
		progress.Add(Layer{Kind: policy, Name: "self", Attributes: test.defined}, c)
		progress.Priorities = nil
		NewWithT(t).Expect(progress).To(Equal(test.want), name)
	}
}
