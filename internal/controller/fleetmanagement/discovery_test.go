// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/discovery"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/test/support/match"
)

func TestParsePollInterval(t *testing.T) {
	for name, c := range map[string]struct {
		text string
		want time.Duration
		err  string
	}{
		"defaults to five minutes": {"", 5 * time.Minute, ""},
		"from the spec":            {"90s", 90 * time.Second, ""},
		"too short":                {"59s", 0, `"59s"`},
		"without a unit":           {"5", 0, `"5"`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			got, err := parsePollInterval(c.text)
			g.Expect(got).To(Equal(c.want))
			if c.err == "" {
				g.Expect(err).NotTo(HaveOccurred())
			} else {
				g.Expect(err).To(MatchError(match.Substrings("spec.pollInterval", c.err, "1m0s")))
			}
		})
	}
}

func TestAnApprovalDoesNotApplyToALaterRemoval(t *testing.T) {
	g := NewWithT(t)
	s := newDiscoverer(DiscoveryConfig{Clock: clock.RealClock{}}, discoveredCollector)
	d := &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "all", UID: "1"}}
	r := &discoveryRun{discoverer: &s, object: d}
	var remotes []discovery.Remote
	var resources []discovery.Resource
	for i := range 100 {
		id := fmt.Sprintf("edge-%02d", i)
		remotes = append(remotes, discovery.Remote{ID: id, Name: id, Selected: true})
		resources = append(resources, discovery.Resource{Name: id, ID: id, Discovery: types.NamespacedName{Namespace: "team", Name: "all"}})
	}
	suspended := func(missing int) *discovery.Suspension {
		return r.decide(remotes[missing:], resources, fleetmanagementv1alpha1.RemovalDelete, nil).Suspended
	}
	r.token = suspended(40).Token
	g.Expect(suspended(40)).To(BeNil())
	g.Expect(suspended(39)).To(BeNil(), "the remaining removals are still approved")
	g.Expect(suspended(0)).To(BeNil())
	g.Expect(suspended(30)).To(HaveField("IDs", HaveLen(30)))
}

func TestCreatedBy(t *testing.T) {
	long := strings.Repeat("a", 200)
	for name, test := range map[string]struct {
		label, namespaceLabel, annotation string
		want                              types.NamespacedName
	}{
		"no discovery without labels":                   {annotation: "team-a/all"},
		"from both labels":                              {"all", "team-a", "", types.NamespacedName{Namespace: "team-a", Name: "all"}},
		"from the annotation without a namespace label": {"all", "", "team-a/all", types.NamespacedName{Namespace: "team-a", Name: "all"}},
		"from the annotation with a truncated label":    {discovery.LabelValue(long), "team-a", "team-a/" + long, types.NamespacedName{Namespace: "team-a", Name: long}},
		"from the labels if the annotation differs":     {"all", "team-a", "team-b/all", types.NamespacedName{Namespace: "team-a", Name: "all"}},
		"no namespace if the annotation's name differs": {"all", "", "team-a/other", types.NamespacedName{Name: "all"}},
	} {
		t.Run(name, func(t *testing.T) {
			c := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{
				Labels:      map[string]string{discoveredCollector.nameLabel: test.label, discoveredCollector.namespaceLabel: test.namespaceLabel},
				Annotations: map[string]string{discoveredCollector.discoveredByAnnotation: test.annotation},
			}}
			NewWithT(t).Expect(discoveredCollector.createdBy(c)).To(Equal(test.want))
		})
	}
}

func TestIsEdited(t *testing.T) {
	for name, c := range map[string]struct {
		spec   fleetmanagementv1alpha1.CollectorSpec
		edited bool
	}{
		"only an ID": {spec: fleetmanagementv1alpha1.CollectorSpec{ID: "edge"}},
		"API server defaults": {spec: fleetmanagementv1alpha1.CollectorSpec{
			ID: "edge", ConflictPolicy: fleetmanagementv1alpha1.ConflictOverwrite, ReleasePolicy: fleetmanagementv1alpha1.ReleaseRestore,
		}},
		"an empty map": {spec: fleetmanagementv1alpha1.CollectorSpec{ID: "edge", RemoteAttributes: map[string]string{}}},
		"an attribute": {fleetmanagementv1alpha1.CollectorSpec{ID: "edge", RemoteAttributes: map[string]string{"a": ""}}, true},
		"a name":       {fleetmanagementv1alpha1.CollectorSpec{ID: "edge", Name: "Edge"}, true},
		"enabled":      {fleetmanagementv1alpha1.CollectorSpec{ID: "edge", Enabled: new(bool)}, true},
		"a policy":     {fleetmanagementv1alpha1.CollectorSpec{ID: "edge", ConflictPolicy: fleetmanagementv1alpha1.ConflictSkip}, true},
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(isEdited(c.spec)).To(Equal(c.edited)) })
	}
}

func TestNewDiscoveredPipeline(t *testing.T) {
	live := fleetclient.Pipeline{
		ID: "1", Name: "x", Contents: "logging {}", Matchers: []string{"a=b"}, Enabled: true, ConfigType: fleetmanagementv1alpha1.ConfigTypeAlloy,
	}
	from := func(kind fleetmanagementv1alpha1.SourceType, namespace string) *fleetclient.Source {
		return &fleetclient.Source{Type: kind, Namespace: namespace}
	}
	for name, c := range map[string]struct {
		source     *fleetclient.Source
		mode       fleetmanagementv1alpha1.ImportMode
		wantSource *fleetmanagementv1alpha1.PipelineSource
		mirror     bool
	}{
		"a mirror by default": {mirror: true},
		"a mirror":            {mode: fleetmanagementv1alpha1.ImportReadOnly, mirror: true},
		"managed":             {mode: fleetmanagementv1alpha1.ImportAdopt},
		"a mirror if Grafana manages the pipeline":        {from(fleetmanagementv1alpha1.SourceGrafana, "app"), fleetmanagementv1alpha1.ImportAdopt, &fleetmanagementv1alpha1.PipelineSource{Type: "Grafana", Namespace: "app"}, true},
		"a mirror if the Grafana source has no namespace": {from(fleetmanagementv1alpha1.SourceGrafana, ""), fleetmanagementv1alpha1.ImportAdopt, nil, true},
		"managed, with a source":                          {from(fleetmanagementv1alpha1.SourceGit, "repo"), fleetmanagementv1alpha1.ImportAdopt, &fleetmanagementv1alpha1.PipelineSource{Type: "Git", Namespace: "repo"}, false},
		"managed, with an empty source":                   {from(fleetmanagementv1alpha1.SourceGit, " "), fleetmanagementv1alpha1.ImportAdopt, nil, false},
		"managed, with an unknown source":                 {from(fleetmanagementv1alpha1.SourceUnspecified, "x"), fleetmanagementv1alpha1.ImportAdopt, nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			found := live
			found.Source = c.source
			p := newDiscoveredPipeline(found, c.mode)
			want := fleetmanagementv1alpha1.PipelineSpec{
				Name: "x", Contents: "logging {}", Matchers: []string{"a=b"}, Enabled: new(true), ConfigType: fleetmanagementv1alpha1.ConfigTypeAlloy, Source: c.wantSource,
			}
			if !c.mirror {
				want.AdoptionPolicy, want.DeletionPolicy = fleetmanagementv1alpha1.AdoptIfUnmanaged, fleetmanagementv1alpha1.DeletionOrphan
			}
			g.Expect(p.Spec).To(Equal(want))
			g.Expect(pipelines.IsMirror(p)).To(Equal(c.mirror))
		})
	}
}

func TestJoinFirst(t *testing.T) {
	g := NewWithT(t)
	g.Expect(wording.JoinFirst([]string{"a", "b"}, 2)).To(Equal("a, b"))
	g.Expect(wording.JoinFirst([]string{"a", "b", "c"}, 2)).To(Equal("a, b and 1 more"))
}
