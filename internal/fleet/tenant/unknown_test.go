// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package tenant

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestUnknownValuesAreRejectedUnlessTheyAreCheckedLater(t *testing.T) {
	withoutSelector := withSelector(nil)
	byID, bySite := withCollectors("collector.ID=~edge-.*"), withCollectors("site=berlin")
	for name, test := range map[string]struct {
		policies []change
		// If set, the `other` function configures an additional policy that has a namespaceSelector.
		other change
		// Each of these fields is true if the corresponding check, such as CheckUnknownPipeline, should succeed.
		pipeline, collectors, collector, value bool
	}{
		"a policy with a namespaceSelector":           {[]change{bySite, withAllowed("tier", "gold")}, nil, true, true, true, true},
		"a policy without a namespaceSelector":        {[]change{withoutSelector, bySite, withAllowed("tier", "gold")}, nil, false, false, false, false},
		"a collector that is allowed by ID":           {[]change{withoutSelector, byID, withAllowed("tier", "gold")}, nil, false, false, true, false},
		"all collectors and values are allowed":       {[]change{withoutSelector, withAllowed("tier", "")}, nil, false, true, true, true},
		"all collectors and attributes are allowed":   {[]change{withoutSelector}, nil, false, true, true, true},
		"another policy that restricts only matchers": {[]change{withoutSelector, bySite, withAllowed("tier", "gold")}, withAllowed(), true, false, false, false},
		"another policy that restricts collectors":    {[]change{withoutSelector, bySite, withAllowed("tier", "gold")}, bySite, true, true, true, false},
		"another policy that restricts attributes":    {[]change{withoutSelector, bySite, withAllowed("tier", "gold")}, withAllowed("tier", "silver"), true, false, false, true},
		"an invalid policy":                           {[]change{bySite, withAllowed("tier", "gold"), withInvalidMatcher}, nil, false, false, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			all := compileAll(newPolicy("p", test.policies...))
			if test.other != nil {
				all = append(all, compileAll(newPolicy("q", test.other))...)
			}
			r := ForUser(all, jane, paymentsLabels)
			pipeline, collectors := r.CheckUnknownPipeline() == nil, r.CheckUnknownCollectors() == nil
			collector, value := r.CheckUnknownCollector("edge-1") == "", r.CheckUnknownValue("tier") == ""
			g.Expect([]bool{pipeline, collectors, collector, value}).To(Equal([]bool{test.pipeline, test.collectors, test.collector, test.value}))
		})
	}
	g := NewWithT(t)
	var empty Rules
	g.Expect(empty.CheckUnknownPipeline()).To(Succeed())
	g.Expect(empty.CheckUnknownCollectors()).To(Succeed())
	g.Expect(empty.CheckUnknownCollector("any")).To(BeEmpty())
	g.Expect(empty.CheckUnknownValue("any")).To(BeEmpty())
	onlyTier := ForUser(compileAll(newPolicy("p", withoutSelector, withAllowed("tier", "gold"))), jane, nil)
	g.Expect(onlyTier.CheckUnknownValue("team")).To(And(ContainSubstring("tier"), Equal(onlyTier.CheckKey("team"))))
	g.Expect(ForUser(compileAll(newPolicy("p", withoutSelector, byID)), jane, nil).CheckUnknownCollector("core-1")).To(ContainSubstring(`collector.ID=~"edge-.*"`))
}
