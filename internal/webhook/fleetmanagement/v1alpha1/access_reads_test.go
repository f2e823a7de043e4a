// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"errors"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/support/match"
)

// grants allows exactly the listed permissions.
type grants []permission

func (g grants) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	review := o.(*authorizationv1.SubjectAccessReview)
	review.Status.Allowed = slices.Contains(g, permission(*review.Spec.ResourceAttributes))
	return nil
}

// originals maps the pipelines in Fleet Management to their owners. A nil map stands for an outage.
type originals map[pipelines.Original]pipelines.Owner

func (o originals) FindOriginal(_ context.Context, original pipelines.Original) (pipelines.Owner, error) {
	owner, exists := o[original]
	switch {
	case o == nil:
		return owner, errors.New("unavailable")
	case !exists:
		return owner, &fault.Fault{Kind: fault.NotFound, Err: errors.New("not found")}
	}
	return owner, nil
}

func expectRefusal(g *WithT, err error, keywords []string) {
	g.THelper()
	if keywords == nil {
		g.Expect(err).NotTo(HaveOccurred())
		return
	}
	g.Expect(err).To(MatchError(match.Substrings(keywords...)))
}

func TestASyncUsesOnlyASecretThatItsAuthorMayRead(t *testing.T) {
	newSync := func(url, secret, schedule string) *fleetmanagementv1alpha1.ExternalAttributeSync {
		s := newAttributeSync("region", newSelector([]string{"team=a"}, nil))
		s.Spec.Source.HTTP.URL = url
		s.Spec.Schedule = schedule
		if secret != "" {
			s.Spec.Source.SecretRef = &fleetmanagementv1alpha1.SecretReference{Name: secret}
		}
		return s
	}
	const cmdb, other = "https://cmdb.example.com", "https://other.example.com"
	readsOwn := grants{{Verb: "get", Version: "v1", Resource: "secrets", Namespace: "team-a", Name: "own"}}
	refused := []string{"spec.source.secretRef: Forbidden", "ann ", "get secrets/charts", "team-a"}

	for name, test := range map[string]struct {
		old, obj *fleetmanagementv1alpha1.ExternalAttributeSync
		want     []string
	}{
		"no Secret":         {obj: newSync(cmdb, "", "1h")},
		"readable Secret":   {obj: newSync(cmdb, "own", "1h")},
		"unreadable Secret": {obj: newSync(cmdb, "charts", "1h"), want: refused},
		"new schedule":      {old: newSync(cmdb, "charts", "1h"), obj: newSync(cmdb, "charts", "2h")},
		"new server":        {old: newSync(cmdb, "charts", "1h"), obj: newSync(other, "charts", "1h"), want: refused},
		"new Secret":        {old: newSync(cmdb, "own", "1h"), obj: newSync(cmdb, "charts", "1h"), want: refused},
		"removed Secret":    {old: newSync(cmdb, "charts", "1h"), obj: newSync(other, "", "1h")},
	} {
		t.Run(name, func(t *testing.T) {
			v := externalAttributeSyncValidator(Options{Access: readsOwn, AllowsAnyDiscovery: true})
			expectRefusal(NewWithT(t), validate(requestFrom(t, "ann"), v, test.old, test.obj), test.want)
		})
	}
}

func TestAMirrorShowsOnlyAPipelineThatItsAuthorMayRead(t *testing.T) {
	type pipeline = fleetmanagementv1alpha1.Pipeline
	named := func(name string) pipelineEdit { return func(p *pipeline) { p.Spec.Name = name } }
	showing := func(id string) pipelineEdit { return func(p *pipeline) { p.Status.ID = id } }
	withID := func(id string) pipelineEdit { return withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id) }
	readOnly := withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly)
	fromGrafana := func(p *pipeline) {
		p.Spec.Source = &fleetmanagementv1alpha1.PipelineSource{Type: fleetmanagementv1alpha1.SourceGrafana, Namespace: "integration"}
	}

	bank, shared := pipelines.Owner{Namespace: "bank", Name: "app"}, pipelines.Owner{Namespace: "shared", Name: "app"}
	stack := originals{{Name: "bank"}: bank, {ID: "1"}: bank, {Name: "shared"}: shared, {ID: "2"}: shared, {Name: "unmanaged"}: {}}
	refused := []string{"spec: Forbidden", "ann ", "get pipelines/app", "namespace bank"}

	for name, test := range map[string]struct {
		old, obj                     *pipeline
		readsAll, isDown, isDisabled bool
		want                         []string
	}{
		"no mirror":                  {obj: newPipeline(named("bank"))},
		"readable original":          {obj: newPipeline(readOnly, named("shared"))},
		"unmanaged original":         {obj: newPipeline(readOnly, named("unmanaged"))},
		"unreadable original":        {obj: newPipeline(readOnly, named("bank")), want: refused},
		"ID before name":             {obj: newPipeline(readOnly, named("shared"), withID("1")), want: refused},
		"mirror by its source":       {obj: newPipeline(fromGrafana, named("bank")), want: refused},
		"future original":            {obj: newPipeline(readOnly, named("later")), want: []string{"spec: Forbidden", "does not exist"}},
		"outage":                     {obj: newPipeline(readOnly, named("shared")), isDown: true, want: []string{"Internal error", "unavailable"}},
		"GitOps tool in outage":      {obj: newPipeline(readOnly, named("later")), isDown: true, readsAll: true},
		"no controller":              {obj: newPipeline(readOnly, named("bank")), isDisabled: true, want: []string{"spec: Forbidden", "in all namespaces"}},
		"GitOps tool, no controller": {obj: newPipeline(readOnly, named("bank")), isDisabled: true, readsAll: true},
		"existing mirror":            {old: newPipeline(readOnly, named("bank")), obj: newPipeline(readOnly, named("bank"), withAnnotation("a", "b"))},
		"new name":                   {old: newPipeline(readOnly, named("shared")), obj: newPipeline(readOnly, named("bank")), want: refused},
		"new ID":                     {old: newPipeline(readOnly, showing("2")), obj: newPipeline(readOnly, showing("2"), withID("1")), want: refused},
		"becomes a mirror":           {old: newPipeline(showing("1")), obj: newPipeline(readOnly, showing("1")), want: refused},
	} {
		t.Run(name, func(t *testing.T) {
			access := grants{fleetPermission("get", "pipelines", "shared", "app")}
			if test.readsAll {
				access = grants{fleetPermission("get", "pipelines", "", "")}
			}
			o := Options{Access: access, Originals: stack, AllowsAnyDiscovery: true}
			if test.isDown {
				o.Originals = originals(nil)
			}
			if test.isDisabled {
				o.Originals = nil
			}
			expectRefusal(NewWithT(t), validate(requestFrom(t, "ann"), pipelineValidator(o), test.old, test.obj), test.want)
		})
	}
}

func TestADiscoveryImportsPipelinesOnlyForAnAuthorWhoMayReadAll(t *testing.T) {
	discovery, labeled, narrowed := newPipelineDiscovery(""), newPipelineDiscovery(""), newPipelineDiscovery("")
	labeled.Labels = map[string]string{"a": "b"}
	narrowed.Spec.Selector.Enabled = new(true)
	readsOwn := grants{fleetPermission("get", "pipelines", discovery.Namespace, "")}
	refused := []string{"spec: Forbidden", "ann ", "get pipelines in all namespaces"}

	for name, test := range map[string]struct {
		options  Options
		old, obj *fleetmanagementv1alpha1.PipelineDiscovery
		want     []string
	}{
		"reader of all":           {options: Options{Access: grants{readAllPipelines}}, obj: discovery},
		"reader of one namespace": {options: Options{Access: readsOwn}, obj: discovery, want: refused},
		"new label":               {options: Options{Access: readsOwn}, old: discovery, obj: labeled},
		"new selector":            {options: Options{Access: readsOwn}, old: narrowed, obj: discovery, want: refused},
		"disabled check":          {options: Options{Access: readsOwn, AllowsAnyDiscovery: true}, obj: discovery},
	} {
		t.Run(name, func(t *testing.T) {
			expectRefusal(NewWithT(t), validate(requestFrom(t, "ann"), pipelineDiscoveryValidator(test.options), test.old, test.obj), test.want)
		})
	}
}
