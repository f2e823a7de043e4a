// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver_test

import (
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/gomega"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

func TestPipelineLifecycle(t *testing.T) {
	inBothCodecs(t, fleetserver.Options{}, func(t *testing.T, f *fixture) {
		g := NewWithT(t)
		metadata, err := structpb.NewStruct(map[string]any{"k8s.name": "logs"})
		g.Expect(err).NotTo(HaveOccurred())

		created := create(t, f, pipeline("logs", func(p *pipelinev1.Pipeline) {
			p.Metadata, p.Id = metadata, proto.String("mine")
			p.Source = &pipelinev1.PipelineSource{Type: 3, Namespace: "ui"}
		}))
		g.Expect(created.GetId()).To(Equal("1001"))
		g.Expect(created.GetCreatedAt().AsTime()).To(Equal(noon))
		g.Expect(created.GetMetadata().AsMap()).To(HaveKeyWithValue("k8s.name", "logs"))
		expectError(t, connect.CodeAlreadyExists, f.pipelines.CreatePipeline, &pipelinev1.CreatePipelineRequest{Pipeline: pipeline("logs")})
		g.Expect(mustCall(t, f.pipelines.GetPipelineID, &pipelinev1.GetPipelineIDRequest{Name: "logs"}).GetId()).To(Equal("1001"))
		g.Expect(proto.Equal(mustCall(t, f.pipelines.GetPipeline, &pipelinev1.GetPipelineRequest{Id: "1001"}), created)).To(BeTrue())

		f.clock.SetTime(noon.Add(time.Minute))
		renamed := mustCall(t, f.pipelines.UpdatePipeline, &pipelinev1.UpdatePipelineRequest{Pipeline: &pipelinev1.Pipeline{
			Id: proto.String("1001"), Name: "all-logs", Contents: otel, ConfigType: pipelinev1.ConfigType_CONFIG_TYPE_OTEL,
		}})
		g.Expect(proto.Equal(renamed, &pipelinev1.Pipeline{
			Id: proto.String("1001"), Name: "all-logs", Contents: otel, ConfigType: pipelinev1.ConfigType_CONFIG_TYPE_OTEL, Enabled: proto.Bool(false),
			CreatedAt: created.GetCreatedAt(), UpdatedAt: renamed.GetUpdatedAt(),
		})).To(BeTrue(), "an update removes omitted fields: %v", renamed)
		g.Expect(renamed.GetUpdatedAt().AsTime()).To(Equal(noon.Add(time.Minute)))
		expectError(t, connect.CodeNotFound, f.pipelines.GetPipelineID, &pipelinev1.GetPipelineIDRequest{Name: "logs"})

		mustCall(t, f.pipelines.DeletePipeline, &pipelinev1.DeletePipelineRequest{Id: "1001"})
		expectError(t, connect.CodeNotFound, f.pipelines.DeletePipeline, &pipelinev1.DeletePipelineRequest{Id: "1001"})
		expectError(t, connect.CodeInvalidArgument, f.pipelines.DeletePipeline, &pipelinev1.DeletePipelineRequest{})
		expectError(t, connect.CodeNotFound, f.pipelines.GetPipeline, &pipelinev1.GetPipelineRequest{Id: "1001"})
		g.Expect(f.Pipelines()).To(BeEmpty())
	})
}

func TestServerReformatsContents(t *testing.T) {
	for name, test := range map[string]struct {
		configType     pipelinev1.ConfigType
		contents, want string
	}{
		"Alloy": {pipelinev1.ConfigType_CONFIG_TYPE_ALLOY, "// why\nlogging {\n  level=\"info\"\n}\n", "// why\nlogging {\n\tlevel = \"info\"\n}"},
		"YAML":  {pipelinev1.ConfigType_CONFIG_TYPE_OTEL, "receivers: {otlp: {}}\nexporters: {}\n", "exporters: {}\nreceivers:\n  otlp: {}\n"},
	} {
		t.Run(name, func(t *testing.T) {
			f := start(t, fleetserver.Options{})
			create(t, f, pipeline("a", func(p *pipelinev1.Pipeline) { p.ConfigType, p.Contents = test.configType, test.contents }))
			NewWithT(t).Expect(f.Pipeline("a").GetContents()).To(Equal(test.want))
		})
	}
}

func TestPipelineNamesAreUnique(t *testing.T) {
	g := NewWithT(t)
	f := start(t, fleetserver.Options{})
	create(t, f, pipeline("a"))
	b := create(t, f, pipeline("b"))

	b.Name = "a"
	expectError(t, connect.CodeAlreadyExists, f.pipelines.UpdatePipeline, &pipelinev1.UpdatePipelineRequest{Pipeline: b})
	expectError(t, connect.CodeNotFound, f.pipelines.UpdatePipeline, &pipelinev1.UpdatePipelineRequest{Pipeline: pipeline("c")})
	upserted := mustCall(t, f.pipelines.UpsertPipeline, &pipelinev1.UpsertPipelineRequest{Pipeline: b})
	g.Expect(upserted.GetId()).To(Equal("1001"), "an upsert finds the pipeline by its name")
	g.Expect(mustCall(t, f.pipelines.UpdatePipeline, &pipelinev1.UpdatePipelineRequest{Pipeline: pipeline("b")}).GetId()).To(Equal("1002"))
	g.Expect(mustCall(t, f.pipelines.UpsertPipeline, &pipelinev1.UpsertPipelineRequest{Pipeline: pipeline("c")}).GetId()).To(Equal("1003"))
	g.Expect(names(f.Pipelines())).To(Equal([]string{"a", "b", "c"}))
}

func TestValidateOnlyStoresNothing(t *testing.T) {
	g := NewWithT(t)
	f := start(t, fleetserver.Options{})
	create(t, f, pipeline("a"))
	before, revisions := f.Pipelines(), len(f.Revisions())
	change := pipeline("a", func(p *pipelinev1.Pipeline) { p.Contents = "// other" })

	preview := mustCall(t, f.pipelines.CreatePipeline, &pipelinev1.CreatePipelineRequest{Pipeline: pipeline("b"), ValidateOnly: true})
	g.Expect(preview.GetName()).To(Equal("b"))
	g.Expect(preview.GetId()).To(BeEmpty())
	g.Expect(mustCall(t, f.pipelines.UpsertPipeline, &pipelinev1.UpsertPipelineRequest{Pipeline: change, ValidateOnly: true}).GetId()).To(Equal("1001"))
	g.Expect(mustCall(t, f.pipelines.UpdatePipeline, &pipelinev1.UpdatePipelineRequest{Pipeline: change, ValidateOnly: true}).GetContents()).To(Equal("// other"))
	expectError(t, connect.CodeAlreadyExists, f.pipelines.CreatePipeline, &pipelinev1.CreatePipelineRequest{Pipeline: change, ValidateOnly: true})

	g.Expect(f.Pipelines()).To(HaveLen(1))
	g.Expect(proto.Equal(f.Pipelines()[0], before[0])).To(BeTrue())
	g.Expect(f.Revisions()).To(HaveLen(revisions))
	g.Expect(create(t, f, pipeline("b")).GetId()).To(Equal("1002"), "a preview does not reserve an ID")
}

func TestPipelinesAreValidatedBeforeTheyAreStored(t *testing.T) {
	source := func(kind pipelinev1.PipelineSource_SourceType, namespace string) func(*pipelinev1.Pipeline) {
		return func(p *pipelinev1.Pipeline) {
			p.Source = &pipelinev1.PipelineSource{Type: kind, Namespace: namespace}
		}
	}
	matchers := func(given ...string) func(*pipelinev1.Pipeline) {
		return func(p *pipelinev1.Pipeline) { p.Matchers = given }
	}
	contents := func(kind pipelinev1.ConfigType, text string) func(*pipelinev1.Pipeline) {
		return func(p *pipelinev1.Pipeline) { p.ConfigType, p.Contents = kind, text }
	}
	f := start(t, fleetserver.Options{})
	for _, c := range []struct {
		name      string
		change    func(*pipelinev1.Pipeline)
		wantError string
	}{
		{"missing name", func(p *pipelinev1.Pipeline) { p.Name = "" }, "name is required"},
		{"missing contents", func(p *pipelinev1.Pipeline) { p.Contents = "" }, "contents are required"},
		{"invalid Alloy", contents(pipelinev1.ConfigType_CONFIG_TYPE_ALLOY, "invalid {{{"), "1:10"},
		{"YAML with the Alloy type", contents(pipelinev1.ConfigType_CONFIG_TYPE_ALLOY, otel), "invalid Alloy"},
		{"YAML without a type", contents(pipelinev1.ConfigType_CONFIG_TYPE_UNSPECIFIED, otel), "invalid Alloy"},
		{"invalid YAML", contents(pipelinev1.ConfigType_CONFIG_TYPE_OTEL, "receivers: [\n"), "invalid OpenTelemetry"},
		{"YAML without a mapping", contents(pipelinev1.ConfigType_CONFIG_TYPE_OTEL, "receivers"), "invalid OpenTelemetry"},
		{"duplicate YAML key", contents(pipelinev1.ConfigType_CONFIG_TYPE_OTEL, "a: 1\na: 2\n"), "invalid OpenTelemetry"},
		{"unknown type", contents(7, otel), "config type 7"},
		{"invalid matcher", matchers("env=prod", "env"), `matcher "env"`},
		{"invalid regular expression", matchers(`env=~"("`), "matcher"},
		{"braces without quotes", matchers(`env=~[a-z]{2}`), "matcher"},
		{"matcher with more than 200 characters", matchers("env=" + strings.Repeat("é", 197)), "200 characters"},
		{"unknown source type", source(4, "x"), "source type 4"},
		{"source without a namespace", source(pipelinev1.PipelineSource_SOURCE_TYPE_GIT, ""), "needs a namespace"},
		{"namespace without a source type", source(0, "x"), "needs a type"},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := NewWithT(t)
			_, err := call(t, f.pipelines.UpsertPipeline, &pipelinev1.UpsertPipelineRequest{Pipeline: pipeline("p", c.change)})
			g.Expect(err).To(MatchError(ContainSubstring(c.wantError)))
			g.Expect(connect.CodeOf(err)).To(Equal(connect.CodeInvalidArgument))
			g.Expect(f.Pipelines()).To(BeEmpty())
		})
	}
	expectError(t, connect.CodeInvalidArgument, f.pipelines.CreatePipeline, &pipelinev1.CreatePipelineRequest{})
	create(t, f, pipeline("p", matchers("env="+strings.Repeat("é", 196), `"a b"!~"[a-z]{2}"`), source(pipelinev1.PipelineSource_SOURCE_TYPE_UNSPECIFIED, "")))
	NewWithT(t).Expect(f.Pipeline("p").GetSource()).To(BeNil())
}

func TestDropMetadata(t *testing.T) {
	f := start(t, fleetserver.Options{DropMetadata: true})
	metadata, err := structpb.NewStruct(map[string]any{"k8s.name": "logs"})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	created := create(t, f, pipeline("logs", func(p *pipelinev1.Pipeline) { p.Metadata = metadata }))
	NewWithT(t).Expect(created.GetMetadata()).To(BeNil())
}

func TestPipelinesAreListedByFilter(t *testing.T) {
	f := start(t, fleetserver.Options{})
	create(t, f, pipeline("prod"))
	create(t, f, pipeline("linux", func(p *pipelinev1.Pipeline) { p.Matchers = []string{"collector.os=linux", "env=~pr"} }))
	create(t, f, pipeline("off", func(p *pipelinev1.Pipeline) { p.Enabled, p.Matchers = nil, []string{"env!=prod"} }))
	create(t, f, pipeline("otel", func(p *pipelinev1.Pipeline) {
		p.ConfigType, p.Contents, p.Matchers = pipelinev1.ConfigType_CONFIG_TYPE_OTEL, otel, nil
	}))
	for _, c := range []struct {
		name    string
		request *pipelinev1.ListPipelinesRequest
		want    []string
	}{
		{"no filter", &pipelinev1.ListPipelinesRequest{}, []string{"prod", "linux", "off", "otel"}},
		{"type", &pipelinev1.ListPipelinesRequest{ConfigType: pipelinev1.ConfigType_CONFIG_TYPE_OTEL.Enum()}, []string{"otel"}},
		{"disabled", &pipelinev1.ListPipelinesRequest{Enabled: proto.Bool(false)}, []string{"off"}},
		{"remote attributes", &pipelinev1.ListPipelinesRequest{RemoteAttributes: map[string]string{"env": "prod"}}, []string{"prod", "otel"}},
		{"remote attributes take precedence", &pipelinev1.ListPipelinesRequest{
			LocalAttributes: map[string]string{"env": "prod"}, RemoteAttributes: map[string]string{"env": "dev"},
		}, []string{"off", "otel"}},
		{"reserved attributes, and regular expressions match the whole value", &pipelinev1.ListPipelinesRequest{
			LocalAttributes: map[string]string{"collector.os": "linux", "env": "pr"}, RemoteAttributes: map[string]string{"collector.os": "windows"},
		}, []string{"linux", "off", "otel"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			NewWithT(t).Expect(names(mustCall(t, f.pipelines.ListPipelines, c.request).GetPipelines())).To(Equal(c.want))
		})
	}
}
