// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

func TestEffectiveName(t *testing.T) {
	const (
		scope     = fleetmanagementv1alpha1.AnnotationNameScope
		none      = fleetmanagementv1alpha1.NameScopeNone
		namespace = fleetmanagementv1alpha1.NameScopeNamespace
		cluster   = fleetmanagementv1alpha1.NameScopeCluster
	)
	for name, test := range map[string]struct {
		specName, scope string
		annotations     map[string]string
		source          *fleetmanagementv1alpha1.PipelineSource
		want            string
	}{
		"defaults to the Pipeline's name":   {scope: none, want: "logs"},
		"spec.name takes precedence":        {specName: "other", scope: none, want: "other"},
		"no name scope":                     {want: "logs"},
		"namespace scope":                   {scope: namespace, want: "team-a.logs"},
		"namespace scope, with spec.name":   {specName: "other", scope: namespace, want: "team-a.other"},
		"cluster scope":                     {scope: cluster, want: "c1.team-a.logs"},
		"a name-scope=none annotation":      {scope: namespace, annotations: map[string]string{scope: none}, want: "logs"},
		"a name-scope=namespace annotation": {scope: none, annotations: map[string]string{scope: namespace}, want: "team-a.logs"},
		"an invalid name-scope annotation":  {scope: namespace, annotations: map[string]string{scope: "galaxy"}, want: "team-a.logs"},
		"a mirror":                          {scope: namespace, annotations: map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: fleetmanagementv1alpha1.ImportModeReadOnly}, want: "logs"},
		"an imported pipeline":              {scope: namespace, annotations: map[string]string{fleetmanagementv1alpha1.AnnotationPipelineID: "1"}, want: "logs"},
		"a pipeline with a Grafana source":  {scope: namespace, source: &fleetmanagementv1alpha1.PipelineSource{Type: fleetmanagementv1alpha1.SourceGrafana}, want: "logs"},
		"a pipeline with a Git source":      {scope: namespace, source: &fleetmanagementv1alpha1.PipelineSource{Type: fleetmanagementv1alpha1.SourceGit}, want: "team-a.logs"},
	} {
		t.Run(name, func(t *testing.T) {
			p := &fleetmanagementv1alpha1.Pipeline{
				ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "logs", Annotations: test.annotations},
				Spec:       fleetmanagementv1alpha1.PipelineSpec{Name: test.specName, Source: test.source},
			}
			NewWithT(t).Expect(EffectiveName(p, test.scope, "c1")).To(Equal(test.want))
		})
	}
}

func TestAScopedNameGetsUnderscoresOnlyAfterARefusal(t *testing.T) {
	const scoped, respelled = "9c.team-a.one", "_9c_team_a_one"
	for name, test := range map[string]struct {
		refused string
		live    fakeLive
		want    string
	}{
		"no refusal":                        {want: scoped},
		"a refusal":                         {refused: scoped, want: respelled},
		"the refusal of an earlier name":    {refused: "team-a.one", want: scoped},
		"a restored Pipeline":               {live: fakeLive{livePipeline("1", respelled, ownedBy(self))}, want: respelled},
		"the Pipeline in another cluster":   {live: fakeLive{livePipeline("1", respelled, ownedBy(otherCluster))}, want: respelled},
		"another Pipeline's pipeline":       {live: fakeLive{livePipeline("1", respelled, ownedBy(other))}, want: scoped},
		"a namesake in another namespace":   {live: fakeLive{livePipeline("1", respelled, ownedBy(Owner{"c1", "team", "one"}))}, want: scoped},
		"a neighbor's pipeline":             {live: fakeLive{livePipeline("1", respelled, ownedBy(Owner{"c1", "team-a", "two"}))}, want: scoped},
		"an unmanaged pipeline":             {live: fakeLive{livePipeline("1", respelled)}, want: scoped},
		"a name that is accepted after all": {refused: scoped, live: fakeLive{livePipeline("1", scoped)}, want: scoped},
	} {
		p := newInput(nil).Pipeline
		p.Status.RefusedName = test.refused
		NewWithT(t).Expect(RemoteName(p, scoped, test.live)).To(Equal(test.want), name)
	}
}

func TestAUsersNameIsNeverRespelled(t *testing.T) {
	p := newInput(nil).Pipeline
	p.Spec.Name, p.Status.RefusedName = "my-logs", "my-logs"
	NewWithT(t).Expect(RemoteName(p, "my-logs", fakeLive{livePipeline("1", "my_logs", ownedBy(self))})).To(Equal("my-logs"))
}
