// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package planner

import (
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

func TestASyncSelectsByTheAttributesWithoutCandor(t *testing.T) {
	local := map[string]string{"env": "prod"}
	previous := "dev"
	owned := []fleetmanagementv1alpha1.AttributeOwner{{Key: "ring", Value: "1"}, {Key: "tier", Value: "gold", PreviousValue: &previous}}
	remote := map[string]string{"ring": "1", "tier": "gold", "env": "test", "collector.os": "plan9"}
	for name, c := range map[string]struct {
		matcher string
		remote  bool
		matches bool
	}{
		"local attribute":                              {matcher: "env=prod", matches: true},
		"part of a local attribute":                    {matcher: "env=~pro", matches: false},
		"remote attribute without includeRemote":       {matcher: "env=test", matches: false},
		"remote attribute with includeRemote":          {matcher: "env=test", remote: true, matches: true},
		"attribute set by Candor":                      {matcher: "ring=1", remote: true, matches: false},
		"previous value of an attribute set by Candor": {matcher: "tier=dev", remote: true, matches: true},
		"remote attribute with a reserved name":        {matcher: "collector.os=plan9", remote: true, matches: false},
		"collector ID in lowercase":                    {matcher: "collector.id=edge", matches: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			o := &fleetmanagementv1alpha1.ExternalAttributeSync{}
			o.Spec.Selector = fleetmanagementv1alpha1.PolicySelector{Matchers: []string{c.matcher}, IncludeRemoteAttributes: c.remote}
			compiled, err := CompileSelector(o)
			g.Expect(err).NotTo(HaveOccurred())
			others := map[string]string{"env": "test", "collector.os": "plan9"}
			status := fleetmanagementv1alpha1.CollectorStatus{Registered: true, LocalAttributes: local, OtherRemoteAttributes: others, AttributeOwners: owned}
			live := FactsFromFleet(fleetclient.Collector{ID: "edge", LocalAttributes: local, RemoteAttributes: remote}, owned)
			g.Expect(compiled.Matches(live)).To(Equal(c.matches))
			g.Expect(FactsFromStatus(&fleetmanagementv1alpha1.Collector{
				Spec: fleetmanagementv1alpha1.CollectorSpec{ID: "edge"}, Status: status,
			}).Equal(live)).To(BeTrue(), "the facts in the status and in Fleet Management are equal")
		})
	}
}
