// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"testing"

	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/proto"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

func TestPipelinesAreCreatedReadUpdatedAndDeleted(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	ctx := t.Context()
	want := client.Pipeline{
		Name: "logs", Contents: "logging { }", Matchers: []string{`env="prod"`}, Enabled: true, ConfigType: fleetmanagementv1alpha1.ConfigTypeAlloy,
		Source:   &client.Source{Type: fleetmanagementv1alpha1.SourceGit, Namespace: "repo"},
		Metadata: map[string]any{"k8s.managed-by": "candor", "n": 1.5, "list": []any{"a", true, nil}},
	}
	g.Expect(f.ValidatePipeline(ctx, want)).To(Succeed())
	g.Expect(f.server.Pipelines()).To(BeEmpty())

	created, err := f.CreatePipeline(ctx, want)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(created.ID).NotTo(BeEmpty())
	g.Expect(created.CreatedAt).NotTo(BeZero())
	want.ID, want.CreatedAt, want.UpdatedAt = created.ID, created.CreatedAt, created.UpdatedAt
	g.Expect(created).To(Equal(want))
	_, err = f.CreatePipeline(ctx, want)
	g.Expect(err).To(MatchError(client.ErrExists))
	g.Expect(err).NotTo(MatchError(client.ErrMismatch))
	g.Expect(f.GetPipeline(ctx, want.ID)).To(Equal(want))
	g.Expect(f.PipelineID(ctx, "logs")).To(Equal(want.ID))
	g.Expect(f.ListPipelines(ctx)).To(Equal([]client.Pipeline{want}))

	renamed := client.Pipeline{ID: want.ID, Name: "renamed", Contents: "receivers: {}\n", ConfigType: fleetmanagementv1alpha1.ConfigTypeOTel}
	updated, err := f.UpdatePipeline(ctx, renamed)
	g.Expect(err).NotTo(HaveOccurred())
	renamed.CreatedAt, renamed.UpdatedAt = updated.CreatedAt, updated.UpdatedAt
	g.Expect(updated).To(Equal(renamed), "an update replaces all fields")

	g.Expect(f.DeletePipeline(ctx, want.ID)).To(Succeed())
	g.Expect(asFault(t, f.DeletePipeline(ctx, want.ID)).Kind).To(Equal(fault.NotFound))
	_, err = f.GetPipeline(ctx, want.ID)
	g.Expect(asFault(t, err).Kind).To(Equal(fault.NotFound))
}

func TestPipelineSources(t *testing.T) {
	for name, test := range map[string]struct {
		source *client.Source
		sent   int32
		read   *client.Source
	}{
		"none":      {nil, 0, nil},
		"Git":       {&client.Source{Type: fleetmanagementv1alpha1.SourceGit, Namespace: "n"}, 1, &client.Source{Type: fleetmanagementv1alpha1.SourceGit, Namespace: "n"}},
		"Terraform": {&client.Source{Type: fleetmanagementv1alpha1.SourceTerraform, Namespace: "n"}, 2, &client.Source{Type: fleetmanagementv1alpha1.SourceTerraform, Namespace: "n"}},
		"Grafana":   {&client.Source{Type: fleetmanagementv1alpha1.SourceGrafana, Namespace: "n"}, 3, &client.Source{Type: fleetmanagementv1alpha1.SourceGrafana, Namespace: "n"}},
		"a source that Fleet Management does not support": {&client.Source{Type: fleetmanagementv1alpha1.SourceKubernetes, Namespace: "n"}, 0, nil},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFixture(t, fleetserver.Options{})
			created, err := f.CreatePipeline(t.Context(), client.Pipeline{Name: "p", Contents: "logging {}", Source: test.source})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(created.Source).To(Equal(test.read))
			sent := f.server.Calls()[0].Request.(*pipelinev1.CreatePipelineRequest).GetPipeline()
			g.Expect(sent.GetSource().GetType()).To(BeEquivalentTo(test.sent))
			g.Expect(sent.Enabled).To(HaveValue(BeFalse()), "the server's default is not used")
		})
	}
	t.Run("an unknown source type", func(t *testing.T) {
		g := NewWithT(t)
		f := newFixture(t, fleetserver.Options{})
		stored := f.server.PutPipeline(&pipelinev1.Pipeline{
			Name: "p", Contents: "logging {}", Enabled: proto.Bool(true), Source: &pipelinev1.PipelineSource{Type: 9, Namespace: "n"},
		})
		read, err := f.GetPipeline(t.Context(), stored.GetId())
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(read.Source).To(Equal(&client.Source{Type: fleetmanagementv1alpha1.SourceUnspecified, Namespace: "n"}))
	})
}

func TestMetadataThatCannotBeEncodedIsATerminalFault(t *testing.T) {
	g := NewWithT(t)
	f := newFixture(t, fleetserver.Options{})
	_, err := f.CreatePipeline(t.Context(), client.Pipeline{Name: "p", Metadata: map[string]any{"k": struct{}{}}})
	g.Expect(asFault(t, err).Kind).To(Equal(fault.Terminal))
	g.Expect(f.server.Count()).To(BeZero())
}
