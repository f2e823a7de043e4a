// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"maps"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/planner"
)

type fakeCollectors map[string]fleetclient.Collector

func (f fakeCollectors) Get(id string) (fleetclient.Collector, bool) {
	c, exists := f[id]
	return c, exists
}

func (f fakeCollectors) All(visit func(fleetclient.Collector) bool) { maps.Values(f)(visit) }

// newInput describes a sync that would move one of two collectors from the team "old" to the team "new".
func newInput(mode string) Input {
	sync := fleetmanagementv1alpha1.ExternalAttributeSync{ObjectMeta: metav1.ObjectMeta{
		Namespace: "fleet", Name: "cmdb", UID: "1", Annotations: map[string]string{fleetmanagementv1alpha1.AnnotationDryRun: mode},
	}}
	sync.Spec.Selector.CollectorIDs = []string{"edge-1"}
	fetched := extsync.Attributes{"edge-1": {"team": "new"}}

	live, resources := fakeCollectors{}, map[string]*fleetmanagementv1alpha1.Collector{}
	for _, id := range []string{"edge-1", "edge-2"} {
		live[id] = fleetclient.Collector{ID: id, Type: fleetclient.CollectorAlloy, RemoteAttributes: map[string]string{"team": "old", "host": id}}
		resources[id] = &fleetmanagementv1alpha1.Collector{Spec: fleetmanagementv1alpha1.CollectorSpec{ID: id}}
	}

	in := Input{
		Sync: &sync, Fetched: fetched, Plan: extsync.Plan{Desired: fetched}, Collectors: resources, LiveCollectors: live,
		Planner: planner.Planner{
			Selectors: &planner.Selectors{}, Store: &extsync.Store{}, Limits: attributes.DefaultLimits(),
			Syncs: []fleetmanagementv1alpha1.ExternalAttributeSync{sync},
		},
	}

	var livePipelines []fleetclient.Pipeline
	for name, matchers := range map[string][]string{
		"gains": {"team=new"}, "shrinks": {"team=old"}, "starves": {"team=old", "host=edge-1"}, "stays": {"host=edge-1"}, "foreign": {"team=old"},
	} {
		livePipelines = append(livePipelines, fleetclient.Pipeline{
			ID: name, Enabled: true, ConfigType: fleetmanagementv1alpha1.ConfigTypeAlloy, Matchers: matchers,
		})
		if name != "foreign" {
			in.Pipelines = append(in.Pipelines, fleetmanagementv1alpha1.Pipeline{
				ObjectMeta: metav1.ObjectMeta{Name: name}, Status: fleetmanagementv1alpha1.PipelineStatus{ID: name},
			})
		}
	}
	in.LivePipelines = slices.Values(livePipelines)
	return in
}

func describe(in Input) string { return DescribeSync(in.Sync, nil, in.Plan, Predict(in), nil) }

func TestTheMostHarmfulChangeComesFirst(t *testing.T) {
	NewWithT(t).Expect(Predict(newInput("true")).ListAffected()).To(Equal([]fleetmanagementv1alpha1.AffectedPipeline{
		{Name: "starves", Lost: 1}, {Name: "shrinks", Lost: 1}, {Name: "gains", Gained: 1},
	}))
}

func TestAPipelineOfAnotherNamespaceIsOnlyCounted(t *testing.T) {
	NewWithT(t).Expect(describe(newInput("true"))).To(And(ContainSubstring("1 would lose collectors"), Not(ContainSubstring("foreign"))))
}

func TestARedactedDryRunShowsNoValue(t *testing.T) {
	g := NewWithT(t)
	g.Expect(describe(newInput("true"))).To(ContainSubstring(`"old" with "new"`))
	g.Expect(describe(newInput("redacted"))).To(And(ContainSubstring(`overwrite "team"`), Not(MatchRegexp(`"old"|"new"`))))
}

func TestTheEffectIsUnknownWithoutAListOfPipelines(t *testing.T) {
	in := newInput("true")
	in.LivePipelines = nil
	NewWithT(t).Expect(describe(in)).To(ContainSubstring("unknown"))
}
