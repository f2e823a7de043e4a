// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
	"unicode/utf8"

	"connectrpc.com/connect"
	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/match"
	"github.com/candor-dev/candor/test/support/suite"
)

// contents is an Alloy configuration in the format that Fleet Management returns.
const contents = "example {\n\tlevel = \"info\"\n}"

// pipelineCalls lists the API procedures that the pipeline controller calls. pipelineWrites lists only those that modify pipelines.
var pipelineCalls = append([]string{"ListPipelines", "GetPipeline", "GetPipelineID"}, pipelineWrites...)

var pipelineWrites = []string{"CreatePipeline", "UpdatePipeline", "UpsertPipeline", "DeletePipeline", "SyncPipelines"}

type pipelineOption = func(*fleetmanagementv1alpha1.Pipeline)

// newPipeline returns a Pipeline in the test namespace.
func (env *environment) newPipeline(name string, change ...pipelineOption) *fleetmanagementv1alpha1.Pipeline {
	p := &fleetmanagementv1alpha1.Pipeline{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: name},
		Spec:       fleetmanagementv1alpha1.PipelineSpec{Contents: contents, Matchers: []string{`env="prod"`}},
	}
	for _, c := range change {
		c(p)
	}
	return p
}

func withAnnotation(name, value string) pipelineOption {
	return func(p *fleetmanagementv1alpha1.Pipeline) {
		if p.Annotations == nil {
			p.Annotations = map[string]string{}
		}
		p.Annotations[name] = value
	}
}

func withName(name string) pipelineOption {
	return func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Name = name }
}

func withDriftPolicy(policy fleetmanagementv1alpha1.DriftPolicy) pipelineOption {
	return func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.DriftPolicy = policy }
}

func withAdoptionPolicy(policy fleetmanagementv1alpha1.AdoptionPolicy) pipelineOption {
	return func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.AdoptionPolicy = policy }
}

func (env *environment) patchPipeline(ctx context.Context, name, body string) {
	GinkgoHelper()
	patch(ctx, env.newPipeline(name), body)
}

func (env *environment) deletePipelines(ctx context.Context, names ...string) {
	GinkgoHelper()
	for _, name := range names {
		Expect(cluster.Client.Delete(ctx, env.newPipeline(name))).To(Succeed())
	}
}

// getPipeline returns the named Pipeline, or nil if it does not exist.
func (env *environment) getPipeline(ctx context.Context, name string) *fleetmanagementv1alpha1.Pipeline {
	GinkgoHelper()
	env.waitUntilIdle()
	var p fleetmanagementv1alpha1.Pipeline
	if err := cluster.Client.Get(ctx, client.ObjectKey{Namespace: env.namespace, Name: name}, &p); err != nil {
		return nil
	}
	return &p
}

func (env *environment) pipelineStatus(ctx context.Context, name string) fleetmanagementv1alpha1.PipelineStatus {
	if p := env.getPipeline(ctx, name); p != nil {
		return p.Status
	}
	return fleetmanagementv1alpha1.PipelineStatus{}
}

// pipelineCondition returns a function that reads the given condition from a Pipeline and formats it as STATUS/REASON.
func (env *environment) pipelineCondition(ctx context.Context, name, condition string) func() string {
	return func() string { return conditionState(env.pipelineStatus(ctx, name).Conditions, condition) }
}

func (env *environment) pipelineReady(ctx context.Context, name string) func() string {
	return env.pipelineCondition(ctx, name, fleetmanagementv1alpha1.ConditionReady)
}

func (env *environment) pipelineDrifted(ctx context.Context, name string) func() string {
	return env.pipelineCondition(ctx, name, fleetmanagementv1alpha1.ConditionDrifted)
}

// isPipelineDeleted returns a function that reports whether a Pipeline has been deleted.
func (env *environment) isPipelineDeleted(ctx context.Context, name string) func() bool {
	return func() bool { return env.getPipeline(ctx, name) == nil }
}

// createSyncedPipelines creates Pipelines and waits until they are synced.
func (env *environment) createSyncedPipelines(ctx context.Context, objects ...*fleetmanagementv1alpha1.Pipeline) {
	GinkgoHelper()
	for _, p := range objects {
		env.create(ctx, p)
		eventually(env, env.pipelineReady(ctx, p.Name)).Should(Equal("True/Synced"), p.Name)
	}
}

func (env *environment) reconcilePipelines(names ...string) {
	GinkgoHelper()
	for _, name := range names {
		env.reconcile(env.newPipeline(name))
	}
}

// expectNoPipelineWrites calls the given function and asserts that no pipelines are written to Fleet Management.
func (env *environment) expectNoPipelineWrites(do func()) {
	GinkgoHelper()
	env.waitUntilIdle()
	before := env.fleet.Count(pipelineWrites...)
	do()
	env.waitUntilIdle()
	Expect(env.fleet.Calls(pipelineWrites...)[before:]).To(BeEmpty(), "changes to pipelines in Fleet Management")
}

// pollPipelines advances the clock until the pipelines are listed again.
func (env *environment) pollPipelines() {
	GinkgoHelper()
	env.waitUntilIdle()
	before := env.fleet.Count("ListPipelines")
	env.advanceClock(env.options.Fleet.DriftInterval)
	Expect(env.fleet.Count("ListPipelines")).To(BeNumerically(">", before))
}

// remotePipeline looks up a pipeline in Fleet Management. It returns nil if the pipeline does not exist.
func (env *environment) remotePipeline(idOrName string) *pipelinev1.Pipeline {
	env.waitUntilIdle()
	return env.fleet.Pipeline(idOrName)
}

// remoteContents returns a function that reads a pipeline's contents in Fleet Management.
func (env *environment) remoteContents(idOrName string) func() string {
	return func() string { return env.remotePipeline(idOrName).GetContents() }
}

// remotePipelineNames returns the names of the pipelines in Fleet Management, oldest first.
func (env *environment) remotePipelineNames() []string {
	env.waitUntilIdle()
	var all []string
	for _, p := range env.fleet.Pipelines() {
		all = append(all, p.GetName())
	}
	return all
}

// addRemotePipeline creates an unmanaged pipeline in Fleet Management and returns its ID. The contents and matchers default to the same
// values as in newPipeline.
func (env *environment) addRemotePipeline(name string, change ...func(*pipelinev1.Pipeline)) string {
	p := &pipelinev1.Pipeline{Name: name, Contents: contents, Matchers: []string{`env="prod"`}}
	for _, c := range change {
		c(p)
	}
	return env.fleet.PutPipeline(p).GetId()
}

func disable(p *pipelinev1.Pipeline) { p.Enabled = new(false) }

func setContents(text string) func(*pipelinev1.Pipeline) {
	return func(p *pipelinev1.Pipeline) { p.Contents = text }
}

func pipelineMetadata(p *pipelinev1.Pipeline) map[string]any { return p.GetMetadata().AsMap() }

// pipelineMessage returns the message of a Pipeline's Ready condition.
func (env *environment) pipelineMessage(ctx context.Context, name string) string {
	return conditionMessage(env.pipelineStatus(ctx, name).Conditions, fleetmanagementv1alpha1.ConditionReady)
}

// unformattedSpecs holds specs whose contents Fleet Management reformats, keyed by a name for the Pipeline.
var unformattedSpecs = map[string]fleetmanagementv1alpha1.PipelineSpec{
	"spaces":               {Contents: "example {\n  level = \"info\"\n}\n"},
	"windows-line-endings": {Contents: "example {\r\n\tlevel = \"info\"\r\n}\r\n"},
	"comments-and-lists": {Contents: `// Logs of all nodes.
local.file_match "system" {
    path_targets = [{
        "__path__" = "/var/log/*.log", // text files
        job = "node",
    },
    {"__path__" = "/var/log/pods/*/*.log"}]
}


loki.source.file "system" {
  targets = local.file_match.system.targets
  forward_to=[ loki.write.cloud.receiver, ]
}
loki.write "cloud" { endpoint { url = sys.env("LOKI_URL") } }
`},
	"yaml": {ConfigType: fleetmanagementv1alpha1.ConfigTypeOTel, Contents: `# Traces of all nodes.
receivers: {otlp: {protocols: {grpc: {}}}}
exporters:
    debug: {verbosity: "basic"}
service:
    pipelines:
        traces: {receivers: [otlp], exporters: [debug]}
`},
}

var _ = Describe("A Pipeline", func() {
	It("is created in Fleet Management exactly once, with ownership metadata", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withAnnotation("example.com/team", "a")))
		p, live := env.getPipeline(ctx, "one"), env.fleet.Pipeline("one")
		var system corev1.Namespace
		Expect(cluster.Client.Get(ctx, client.ObjectKey{Name: "kube-system"}, &system)).To(Succeed())
		Expect(pipelineMetadata(live)).To(Equal(map[string]any{
			"k8s.managed-by": "candor", "k8s.cluster": string(system.UID), "k8s.namespace": env.namespace, "k8s.name": "one",
		}))
		Expect(p.Status.ID).To(Equal(live.GetId()))
		Expect(p.Status.SyncedName).To(Equal("one"))
		Expect(p.Status.ObservedGeneration).To(Equal(p.Generation))
		Expect(p.Finalizers).To(Equal([]string{fleetmanagementv1alpha1.PipelineFinalizer}))
		Expect(p.Annotations).To(HaveKeyWithValue("example.com/team", "a"), "an annotation that the manager does not cache")
		Expect(env.fleet.Count(pipelineCalls...)).To(Equal(2), "one list and one creation")
		Expect(env.writes()).To(Equal(kube.Counts{"patch pipelines": 1, "update pipelines/status": 1}))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		env.pollPipelines()
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		Expect(env.fleet.Count(pipelineCalls...)).To(Equal(3), "one more list")
		Expect(env.events(ctx)()).To(Equal([]string{"Normal Created"}))
	})

	It("is updated by ID, and keeps metadata set by other clients", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		id := env.pipelineStatus(ctx, "one").ID
		env.fleet.EditPipeline("one", func(p *pipelinev1.Pipeline) { p.Metadata.Fields["team"] = p.Metadata.Fields["k8s.name"] })
		env.pollPipelines()
		env.patchPipeline(ctx, "one", `{"spec": {"enabled": false}}`)
		eventually(env, func() bool { return env.remotePipeline(id).GetEnabled() }).Should(BeFalse())
		Expect(pipelineMetadata(env.fleet.Pipeline(id))).To(HaveKeyWithValue("team", "one"))
		Expect(env.fleet.Count("UpdatePipeline")).To(Equal(1))
		eventually(env, func() bool { p := env.getPipeline(ctx, "one"); return p.Status.ObservedGeneration == p.Generation }).Should(BeTrue())
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	It("causes no writes in an hour of polling, even though Fleet Management reformats the contents", func(ctx SpecContext) {
		env := newEnvironment(ctx, func(o *fleetserver.Options) { o.OmitEnabled = true })
		env.startManager(ctx)
		for name, spec := range unformattedSpecs {
			env.createSyncedPipelines(ctx, env.newPipeline(name, func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec = spec }))
			Expect(env.remoteContents(name)()).NotTo(Equal(spec.Contents), name)
		}
		writes := env.writes()
		reconciliations := countReconciliations("Pipeline")
		env.expectNoPipelineWrites(func() {
			for range 12 {
				env.pollPipelines()
			}
		})
		Expect(countReconciliations("Pipeline")).To(BeNumerically(">", reconciliations))
		Expect(env.writes().Since(writes)).To(BeEmpty(), "writes to the API server")
	})

	It("is removed from Fleet Management when the resource is deleted", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Pipelines()).To(BeEmpty())
		eventually(env, env.events(ctx)).Should(ConsistOf("Normal Created", "Normal Deleted"))
	})

	It("can contain 1 MB of configuration if --max-pipeline-bytes allows it", Label("scenario"), func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.options.Fleet.MaxPipelineBytes = 1 << 20
		env.startManager(ctx)
		big := contents + "\n// " + strings.Repeat("x", 1_000_000)
		env.createSyncedPipelines(ctx, env.newPipeline("one", func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Contents = big }))
		Expect(env.remoteContents("one")()).To(HaveLen(len(big)))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	It("has no finalizer and can be deleted if credentials are missing", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.removeCredentials()
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one"), env.newPipeline("two"))
		for _, name := range []string{"one", "two"} {
			eventually(env, env.pipelineReady(ctx, name)).Should(Equal("False/NoCredentials"))
			Expect(env.getPipeline(ctx, name).Finalizers).To(BeEmpty())
		}
		env.expectNoRequests(func() { env.reconcilePipelines("one", "two") })
		env.deletePipelines(ctx, "two")
		eventually(env, env.isPipelineDeleted(ctx, "two")).Should(BeTrue())
		Expect(env.fleet.Count(pipelineCalls...)).To(BeZero())
		env.writeCredentials()
		env.reconcilePipelines("one")
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
	})

	It("can be deleted without credentials if it was never synced", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.removeCredentials()
		env.create(ctx, env.newPipeline("one", func(p *fleetmanagementv1alpha1.Pipeline) {
			p.Finalizers = []string{fleetmanagementv1alpha1.PipelineFinalizer}
		}))
		env.startManager(ctx)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/NoCredentials"))
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
	})

	It("is not updated while it is paused, but can be deleted", Label("scenario"), func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.expectNoPipelineWrites(func() {
			env.patchPipeline(ctx, "one", `{"spec": {"paused": true}}`)
			eventually(env, env.pipelineCondition(ctx, "one", "Paused")).Should(Equal("True/Paused"))
			Expect(env.pipelineReady(ctx, "one")()).To(Equal("True/Synced"), "the applied spec is still current")
			env.patchPipeline(ctx, "one", `{"spec": {"enabled": false}}`)
			eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/Paused"))
			env.expectNoRequests(func() { env.reconcilePipelines("one") })
		})
		env.patchPipeline(ctx, "one", `{"spec": {"paused": false}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(env.pipelineCondition(ctx, "one", "Paused")()).To(BeEmpty())
		eventually(env, env.events(ctx)).Should(ConsistOf("Normal Created", "Normal Paused", "Normal Resumed", "Normal Updated"))

		env.patchPipeline(ctx, "one", `{"spec": {"paused": true}}`)
		eventually(env, env.pipelineCondition(ctx, "one", "Paused")).Should(Equal("True/Paused"))
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Pipelines()).To(BeEmpty())
	})

	It("is not ready if it is paused and its remote pipeline has been deleted", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withDriftPolicy(fleetmanagementv1alpha1.DriftWarn)))
		env.fleet.DeletePipeline("one")
		env.pollPipelines()
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/RemoteDeleted"))
		env.patchPipeline(ctx, "one", `{"spec": {"paused": true}}`)
		eventually(env, env.pipelineCondition(ctx, "one", "Paused")).Should(Equal("True/Paused"))
		Expect(env.pipelineReady(ctx, "one")()).To(HavePrefix("False/"))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
	})

	It("is validated, but not applied, in a dry run", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", withAnnotation(fleetmanagementv1alpha1.AnnotationDryRun, "true")))
		eventually(env, env.pipelineCondition(ctx, "one", "Validated")).Should(Equal("True/Valid"))
		Expect(env.pipelineReady(ctx, "one")()).To(Equal("False/DryRun"))
		Expect(conditionMessage(env.pipelineStatus(ctx, "one").Conditions, "Validated")).To(ContainSubstring(`No pipeline named "one"`))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		env.patchPipeline(ctx, "one", `{"spec": {"contents": "invalid {{{"}}`)
		eventually(env, env.pipelineCondition(ctx, "one", "Validated")).Should(Equal("False/ValidationError"))
		Expect(env.fleet.Pipelines()).To(BeEmpty())
		Expect(env.fleet.Count("UpsertPipeline")).To(Equal(2))
		env.patchPipeline(ctx, "one", `{"spec": {"contents": "example {}"}, "metadata": {"annotations": null}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(env.pipelineCondition(ctx, "one", "Validated")()).To(BeEmpty())
		Expect(env.remotePipelineNames()).To(Equal([]string{"one"}))
	})

	It("is not applied while an annotation is invalid", func(ctx SpecContext) {
		const key, value = fleetmanagementv1alpha1.AnnotationDryRun, "True"
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one", withAnnotation(key, value)))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ValidationError"))
		Expect(env.pipelineMessage(ctx, "one")).To(match.Substrings("metadata.annotations["+key+"]", `"`+value+`"`))
		Expect(env.fleet.Pipelines()).To(BeEmpty())
		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": null}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		env.expectNoPipelineWrites(func() {
			env.patchPipeline(ctx, "one", fmt.Sprintf(`{"metadata": {"annotations": {%q: %q}}, "spec": {"contents": "example { }"}}`, key, value))
			eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ValidationError"))
			env.reconcilePipelines("one")
		})
	})

	It("is found by its ID if Fleet Management does not store metadata", func(ctx SpecContext) {
		env := newEnvironment(ctx, func(o *fleetserver.Options) { o.DropMetadata = true })
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		env.restartManager(ctx)
		env.reconcilePipelines("one")
		env.patchPipeline(ctx, "one", `{"spec": {"name": "other"}}`)
		eventually(env, env.remotePipelineNames).Should(Equal([]string{"other"}))
		env.deletePipelines(ctx, "one")
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.fleet.Pipelines()).To(BeEmpty())
		Expect(env.fleet.Count(pipelineWrites...)).To(Equal(3), "one creation, one rename, one deletion")
	})
})

// A Pipeline without a finalizer can be deleted while the manager is not running.
var _ = Describe("The finalizer of a Pipeline", Label("scenario"), func() {
	It("is set only if the Pipeline created or changed a remote pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		id := env.addRemotePipeline("existing", setContents("example {}"))
		env.startManager(ctx)
		env.create(ctx,
			env.newPipeline("read-only", withAnnotation(fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly),
				withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, id)),
			env.newPipeline("name-in-use", withName("existing")),
			env.newPipeline("paused", func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Paused = true }),
			env.newPipeline("applied"),
		)
		for name, condition := range map[string]string{
			"read-only": "True/ReadOnly", "name-in-use": "False/NameInUse", "paused": "False/Paused",
		} {
			eventually(env, env.pipelineReady(ctx, name)).Should(Equal(condition), name)
			Expect(env.getPipeline(ctx, name).Finalizers).To(BeEmpty(), name)
		}
		eventually(env, env.pipelineReady(ctx, "applied")).Should(Equal("True/Synced"))
		Expect(env.getPipeline(ctx, "applied").Finalizers).To(ConsistOf(fleetmanagementv1alpha1.PipelineFinalizer))
	})

	It("is removed if Fleet Management rejects a new Pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.fleet.Fail(fleetserver.Rule{Procedure: "CreatePipeline", Respond: fleetserver.ConnectError(connect.CodeInvalidArgument, "no such component")})
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ValidationError"))
		Expect(env.getPipeline(ctx, "one").Finalizers).To(BeEmpty())
		env.fleet.ClearFaults()
		triggerReconciliation(env.newPipeline("one"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
		Expect(env.getPipeline(ctx, "one").Finalizers).To(ConsistOf(fleetmanagementv1alpha1.PipelineFinalizer))
	})

	DescribeTable("is kept if a request without a response may have created the pipeline", func(ctx context.Context, ready string, first, second fleetserver.Rule) {
		env := newEnvironment(ctx)
		env.fleet.Fail(first)
		env.fleet.Fail(second)
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("one"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ValidationError"))
		triggerReconciliation(env.newPipeline("one"))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal(ready))
		Expect(env.remotePipelineNames()).To(Equal([]string{"one"}))
		env.deletePipelines(ctx, "one")
		env.clearErrors("one", time.Minute)
		eventually(env, env.isPipelineDeleted(ctx, "one")).Should(BeTrue())
		Expect(env.remotePipelineNames()).To(BeEmpty())
	},
		Entry("before Fleet Management rejects the spec", "False/ValidationError",
			fleetserver.Rule{Procedure: "CreatePipeline", Times: 1, AfterApplying: true, Respond: fleetserver.Drop()},
			fleetserver.Rule{Procedure: "CreatePipeline", Respond: fleetserver.ConnectError(connect.CodeInvalidArgument, "no such component")}),
		Entry("after Fleet Management rejected the spec", "Unknown/RateLimited",
			fleetserver.Rule{Procedure: "CreatePipeline", Times: 1, Respond: fleetserver.ConnectError(connect.CodeInvalidArgument, "no such component")},
			fleetserver.Rule{Procedure: "CreatePipeline", Times: 1, AfterApplying: true, Respond: fleetserver.ConnectError(connect.CodeResourceExhausted, "too many requests")}),
	)
})

var _ = Describe("The name of a pipeline", Label("scenario"), func() {
	It("can be any value that the CRD accepts", func(ctx SpecContext) {
		const special = `名前-ünï-🚀a=b,c!=d\,"x"`
		name := special + strings.Repeat("ü", 253-utf8.RuneCountInString(special))
		env := newEnvironment(ctx)
		env.options.Fleet.NameScope = fleetmanagementv1alpha1.NameScopeCluster
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withName(name)))
		Expect(env.remotePipelineNames()).To(ConsistOf(HaveSuffix("." + env.namespace + "." + name)))
		env.create(ctx, env.newPipeline("two", withName(name)))
		eventually(env, env.pipelineReady(ctx, "two")).Should(Equal("False/NameInUse"))
		env.expectNoRequests(func() { env.reconcilePipelines("one", "two") })
		env.deletePipelines(ctx, "one")
		eventually(env, env.pipelineReady(ctx, "two")).Should(Equal("True/Synced"))
		Expect(env.remotePipelineNames()).To(HaveLen(1))
	})

	It("causes a warning at admission if another Pipeline uses it", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		user := env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withName("shared")), env.newPipeline("two"))
		inUse := ConsistOf(match.Substrings("spec.name", env.namespace+"/one"))
		Expect(user.Create(ctx, env.newPipeline("three", withName("shared")), client.DryRunAll)).To(Succeed())
		Expect(user.NewWarnings()).To(inUse)
		Expect(user.Patch(ctx, env.newPipeline("two"), mergePatch(`{"spec": {"name": "shared"}}`))).To(Succeed())
		Expect(user.NewWarnings()).To(inUse)
	})

	It("does not block admission while the controller adds a finalizer to another Pipeline", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		patching := make(chan struct{}, 1)
		release := make(chan struct{})
		defer close(release)
		env.wrapTransport = func(next http.RoundTripper) http.RoundTripper {
			return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
				if r.Method == http.MethodPatch && strings.HasSuffix(r.URL.Path, "/pipelines/one") {
					patching <- struct{}{}
					<-release
				}
				return next.RoundTrip(r)
			})
		}
		user := env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		Expect(user.Create(ctx, env.newPipeline("one"))).To(Succeed())
		Eventually(patching).Should(Receive())
		Expect(user.Create(ctx, env.newPipeline("two"), client.DryRunAll)).To(Succeed())
	})

	It("gets underscores if Fleet Management refuses the scope's prefix, and keeps them after a restore", func(ctx SpecContext) {
		env := newEnvironment(ctx, func(o *fleetserver.Options) { o.IdentifierNames = true })
		env.options.Fleet.NameScope, env.options.Fleet.ClusterID = fleetmanagementv1alpha1.NameScopeCluster, "7-blue"
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("node-logs"))
		name := "_7_blue_" + strings.ReplaceAll(env.namespace, "-", "_") + "_node_logs"
		Expect(env.remotePipelineNames()).To(ConsistOf(name))
		env.expectNoRequests(func() { env.reconcilePipelines("node-logs") })

		By("restoring the Pipeline without its status")
		env.stopManager()
		env.patchPipeline(ctx, "node-logs", `{"metadata": {"finalizers": null}}`)
		env.deletePipelines(ctx, "node-logs")
		env.create(ctx, env.newPipeline("node-logs"))
		env.expectNoPipelineWrites(func() { env.startManager(ctx) })
		Expect(env.pipelineStatus(ctx, "node-logs").SyncedName).To(Equal(name))

		By("renaming the Pipeline")
		id := env.pipelineStatus(ctx, "node-logs").ID
		env.create(ctx, env.newPipeline("logs", withName("node-logs")))
		eventually(env, env.pipelineReady(ctx, "logs")).Should(Equal("False/NameInUse"))
		env.expectNoRequests(func() { env.reconcilePipelines("logs") })
		env.deletePipelines(ctx, "node-logs")
		Expect(env.pipelineStatus(ctx, "logs").ID).To(Equal(id))

		By("validating a dry run with the same spelling")
		env.create(ctx, env.newPipeline("new", withAnnotation(fleetmanagementv1alpha1.AnnotationDryRun, "true")))
		eventually(env, env.pipelineCondition(ctx, "new", "Validated")).Should(Equal("True/Valid"))

		By("reporting the refusal of a name that the user chose")
		env.create(ctx, env.newPipeline("my-logs", withAnnotation(fleetmanagementv1alpha1.AnnotationNameScope, fleetmanagementv1alpha1.NameScopeNone)))
		eventually(env, env.pipelineReady(ctx, "my-logs")).Should(Equal("False/ValidationError"))
		Expect(env.remotePipelineNames()).To(ConsistOf(name))
	})

	It("follows --pipeline-name-scope and the name-scope annotation without recreating the pipeline", Label("scenario"), func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.options.Fleet.ClusterID = "blue"
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one"), env.newPipeline("two", withAnnotation(fleetmanagementv1alpha1.AnnotationNameScope, fleetmanagementv1alpha1.NameScopeNone)))
		id := env.pipelineStatus(ctx, "one").ID
		for _, scope := range []struct{ name, prefix string }{
			{fleetmanagementv1alpha1.NameScopeNamespace, env.namespace + "."},
			{fleetmanagementv1alpha1.NameScopeCluster, "blue." + env.namespace + "."},
			{fleetmanagementv1alpha1.NameScopeNone, ""},
		} {
			env.options.Fleet.NameScope = scope.name
			env.restartManager(ctx)
			eventually(env, func() string { return env.remotePipeline(id).GetName() }).Should(Equal(scope.prefix + "one"))
			Expect(env.pipelineStatus(ctx, "one").SyncedName).To(Equal(scope.prefix + "one"))
			Expect(env.remotePipelineNames()).To(ConsistOf(scope.prefix+"one", "two"))
			env.expectNoRequests(func() { env.reconcilePipelines("one", "two") })
		}
		eventually(env, env.events(ctx)).Should(ContainElement("Normal Renamed"))
		env.patchPipeline(ctx, "two", `{"metadata": {"annotations": {"`+fleetmanagementv1alpha1.AnnotationNameScope+`": "namespace"}}}`)
		eventually(env, env.remotePipelineNames).Should(ConsistOf("one", env.namespace+".two"))
		Expect(env.fleet.Count(pipelineWrites...)).To(Equal(6), "two creations and four renames")
	})
})

var _ = Describe("Collectors that run a Pipeline", func() {
	// start registers four collectors and starts the manager. Three of the collectors match the "web" Pipeline.
	start := func(ctx SpecContext, change ...func(*fleetserver.Options)) *environment {
		env := newEnvironment(ctx, change...)
		env.options.Fleet.CollectorPollInterval = time.Minute
		for i, value := range []string{"prod", "prod", "prod", "dev"} {
			env.fleet.PutCollector(&collectorv1.Collector{Id: fmt.Sprintf("edge-%d", i), LocalAttributes: map[string]string{"env": value}})
		}
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("web"))
		env.advanceClock(fleetclient.ReportDelay)
		return env
	}
	// pollCollectors advances the clock until the collectors are listed again.
	pollCollectors := func(env *environment) {
		GinkgoHelper()
		before := env.fleet.Count(listCollectors)
		eventually(env, func() int { env.advanceClock(time.Minute); return env.fleet.Count(listCollectors) }).Should(BeNumerically(">", before))
	}
	applied := func(ctx SpecContext, env *environment) func() string {
		return env.pipelineCondition(ctx, "web", fleetmanagementv1alpha1.ConditionApplied)
	}
	// counts returns a function that reads the number of matched, applied, applying, failed and unattributed collectors.
	counts := func(ctx SpecContext, env *environment) func() []int32 {
		return func() []int32 {
			c := env.pipelineStatus(ctx, "web").Collectors
			if c == nil || c.Applied == nil {
				return nil
			}
			return []int32{c.Matched, *c.Applied, *c.Applying, *c.Failed, *c.Unattributed}
		}
	}

	It("are counted by state", func(ctx SpecContext) {
		env := start(ctx)
		env.fleet.SetCollectorState("edge-1", fleetserver.CollectorState{LastSeen: env.clock.Now().Add(-time.Minute)}) // the poll that fetches
		pollCollectors(env)
		eventually(env, applied(ctx, env)).Should(Equal("False/Applying"))
		Expect(counts(ctx, env)()).To(Equal([]int32{3, 2, 1, 0, 0}))

		env.fleet.SetCollectorState("edge-1", fleetserver.CollectorState{})
		pollCollectors(env)
		eventually(env, applied(ctx, env)).Should(Equal("True/Applied"))
		Expect(counts(ctx, env)()).To(Equal([]int32{3, 3, 0, 0, 0}))
	})

	DescribeTable("do not make a drifted Pipeline Applied", Label("scenario"), func(ctx SpecContext, edit func(*environment), ready, want string) {
		env := start(ctx)
		env.patchPipeline(ctx, "web", `{"spec": {"driftPolicy": "Warn"}}`)
		pollCollectors(env)
		eventually(env, applied(ctx, env)).Should(Equal("True/Applied"))

		edit(env)
		eventually(env, func() string { pollCollectors(env); return env.pipelineDrifted(ctx, "web")() }).Should(HavePrefix("True/"))
		env.advanceClock(fleetclient.ReportDelay)
		pollCollectors(env)
		Expect(applied(ctx, env)()).To(Equal(want))
		Expect(env.pipelineReady(ctx, "web")()).To(Equal(ready))

		writes := env.writes()
		env.restartManager(ctx)
		pollCollectors(env)
		Expect(env.writes().Since(writes)).To(BeEmpty())

		env.patchPipeline(ctx, "web", `{"spec": {"driftPolicy": "Correct"}}`)
		eventually(env, func() string { pollCollectors(env); return applied(ctx, env)() }).Should(Equal("True/Applied"))
	},
		Entry("with other contents", func(env *environment) { env.fleet.EditPipeline("web", setContents("example {}")) }, "True/Synced", "False/RemoteModified"),
		Entry("with matchers that select none", func(env *environment) { env.fleet.EditPipeline("web", setMatchers("env=none")) }, "True/Synced", "False/RemoteModified"),
		Entry("after a deletion", func(env *environment) { env.fleet.DeletePipeline("web") }, "False/RemoteDeleted", ""),
		Entry("unless only the name differs", func(env *environment) {
			env.fleet.EditPipeline("web", func(p *pipelinev1.Pipeline) { p.Name = "renamed" })
		}, "True/Synced", "True/Applied"),
	)

	It("are previewed in a dry run of the Pipeline, or of a copy", func(ctx SpecContext) {
		env := start(ctx)
		preview := func(name string) string {
			return conditionMessage(env.pipelineStatus(ctx, name).Conditions, fleetmanagementv1alpha1.ConditionValidated)
		}
		env.patchPipeline(ctx, "web", `{"metadata": {"annotations": {"fleetmanagement.grafana.com/dry-run": "true"}}, "spec": {"matchers": ["env=dev"]}}`)
		Expect(preview("web")).To(match.Substrings("reach 1 collector", `gaining 1 ("edge-3")`, "losing 3"))
		env.create(ctx, env.newPipeline("copy", withName("web"), withAnnotation(fleetmanagementv1alpha1.AnnotationDryRun, "true")))
		Expect(preview("copy")).To(match.Substrings("reach 3 collectors", "gaining 0", "losing 0"))
		Expect(env.fleet.Pipeline("web").GetMatchers()).To(ConsistOf(`env="prod"`))
		Expect(preview("copy")).NotTo(ContainSubstring("would not apply"))

		By("naming a conflict with a pipeline that is newer than the list")
		env.addRemotePipeline("foreign", setContents("other { }"))
		env.create(ctx, env.newPipeline("foreign", withAnnotation(fleetmanagementv1alpha1.AnnotationDryRun, "true")))
		Expect(preview("foreign")).To(match.Substrings("would not apply", "adoptionPolicy"))

		By("following the collectors without validating again")
		env.fleet.DeleteCollector("edge-3")
		pollCollectors(env)
		eventually(env, func() string { return preview("web") }).Should(ContainSubstring("reach 0 collectors"))
		writes := env.writes()
		env.restartManager(ctx)
		pollCollectors(env)
		Expect(env.writes().Since(writes)).To(BeEmpty())
		Expect(env.fleet.Count("UpsertPipeline")).To(Equal(3))
	})

	It("are applying from the moment that an attribute selects them until they poll", func(ctx SpecContext) {
		env := start(ctx)
		env.enableControllers("pipeline", "collector")
		env.fleet.SetCollectorState("edge-3", fleetserver.CollectorState{LastSeen: env.clock.Now()})
		env.restartManager(ctx)
		pollCollectors(env)
		Expect(applied(ctx, env)()).To(Equal("True/Applied"))
		env.create(ctx, env.newCollector("canary", "edge-3", withRemoteAttributes(map[string]string{"env": "prod"})))
		eventually(env, env.collectorReady(ctx, "canary")).Should(Equal("True/Synced"))
		Expect(applied(ctx, env)()).To(Equal("False/Applying"))
		env.restartManager(ctx)
		pollCollectors(env)
		Expect(counts(ctx, env)()).To(Equal([]int32{4, 3, 1, 0, 0}))
		env.fleet.SetCollectorState("edge-3", fleetserver.CollectorState{})
		pollCollectors(env)
		eventually(env, applied(ctx, env)).Should(Equal("True/Applied"))
	})

	It("report Alloy's errors, which do not name the Pipeline", func(ctx SpecContext) {
		env := start(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("other"))
		env.patchPipeline(ctx, "web", `{"spec":{"contents":"local.fiel \"a\" { }"}}`)
		eventually(env, env.remoteContents("web")).Should(ContainSubstring("local.fiel"))
		const message = `2:1: cannot find the definition of component name "local.fiel"`
		env.fleet.SetCollectorState("edge-2", fleetserver.CollectorState{Config: "FAILED", ConfigError: message})
		env.fleet.SetCollectorState("edge-1", fleetserver.CollectorState{Config: "FAILED", ConfigError: message})
		pollCollectors(env)
		eventually(env, func() string { env.advanceClock(time.Minute); return applied(ctx, env)() }).Should(Equal("False/CollectorsFailed"))
		Expect(counts(ctx, env)()).To(Equal([]int32{3, 1, 0, 2, 0}))
		Expect(env.pipelineStatus(ctx, "web").Collectors.Errors).To(ConsistOf(And(
			HaveField("Message", message), HaveField("Collectors", int32(2)), HaveField("ExampleCollectorID", "edge-1"), HaveField("Suspects", BeZero()),
		)))
		eventually(env, env.events(ctx)).Should(ContainElement("Warning CollectorsFailed"))
		eventually(env, env.pipelineCondition(ctx, "other", fleetmanagementv1alpha1.ConditionApplied)).Should(Equal("Unknown/ErrorsUnattributed"))
		Expect(env.pipelineStatus(ctx, "other").Collectors.UnattributedErrors).To(ConsistOf(HaveField("Message", message)))

		By("ignoring errors about the previous contents")
		env.patchPipeline(ctx, "web", `{"spec":{"contents":"example {\n\tlevel = \"debug\"\n}"}}`)
		eventually(env, applied(ctx, env)).Should(Equal("False/Applying"))
		Expect(env.pipelineStatus(ctx, "web").Collectors.Errors).To(BeEmpty())
	})

	It("keep a rejection of several pipelines through a failed poll, a stop and a restart", Label("scenario"), func(ctx SpecContext) {
		env := start(ctx)
		const message = "2:1: Failed to build component: permission denied"
		alloy := fleetserver.Alloy{LoadTime: 10 * time.Second, Load: func(contents []string) error {
			if strings.Contains(strings.Join(contents, "\n"), "broken") {
				return errors.New(message)
			}
			return nil
		}}
		pass := func(minutes int) {
			for range minutes {
				env.advanceClock(time.Minute)
			}
		}
		env.fleet.StartAlloy("edge-1", alloy)
		env.createSyncedPipelines(ctx, env.newPipeline("second"), env.newPipeline("unchanged"))
		pass(6)

		env.patchPipeline(ctx, "web", `{"spec":{"contents":"broken { }"}}`)
		env.patchPipeline(ctx, "second", `{"spec":{"contents":"broken { }"}}`)
		pass(5)
		expectRejected := func() {
			GinkgoHelper()
			for _, name := range []string{"web", "second"} {
				Expect(env.pipelineCondition(ctx, name, fleetmanagementv1alpha1.ConditionApplied)()).To(Equal("False/CollectorsFailed"))
				Expect(env.pipelineStatus(ctx, name).Collectors.Errors).To(ConsistOf(And(
					HaveField("Message", message), HaveField("Collectors", int32(1)), HaveField("ExampleCollectorID", "edge-1"), HaveField("Suspects", int32(2)),
				)))
			}
		}
		expectRejected()
		Expect(env.pipelineStatus(ctx, "unchanged").Collectors.Errors).To(BeEmpty())
		eventually(env, env.eventNotes(ctx, "ErrorsUnattributed")).ShouldNot(BeEmpty())
		Expect(env.metric("fleet_pipelines_rejected")()).To(Equal(3.0))

		By("failing a poll, and restarting Candor")
		writes := env.writes()
		env.fleet.FailNextPoll("edge-1")
		pass(3)
		env.restartManager(ctx)
		pass(3)
		Expect(env.writes().Since(writes)).To(BeEmpty())

		By("stopping the collector, and editing a field that is not sent")
		env.fleet.StopAlloy("edge-1")
		pass(3)
		env.patchPipeline(ctx, "web", `{"spec":{"deletionPolicy":"Delete"}}`)
		expectRejected()

		By("restarting Candor, and editing a pipeline that is no suspect")
		env.restartManager(ctx)
		env.patchPipeline(ctx, "unchanged", `{"spec":{"contents":"example { }"}}`)
		pass(3)
		expectRejected()

		By("withdrawing one pipeline")
		env.patchPipeline(ctx, "web", `{"spec":{"matchers":["env=none"]}}`)
		Expect(applied(ctx, env)()).To(Equal("False/NoMatch"))
		Expect(env.pipelineStatus(ctx, "web").Collectors.Errors).To(BeEmpty())
	})

	DescribeTable("do not reveal another namespace's errors", func(ctx SpecContext, isInherited bool) {
		env := start(ctx)
		const contents = `local.file "a" { filename = "/hunter2" }`
		broken := env.newPipeline("broken", withNamespace(env.createOtherNamespace(ctx)))
		broken.Spec.Contents = contents
		if isInherited {
			withAnnotation(fleetmanagementv1alpha1.AnnotationPipelineID, env.addRemotePipeline("broken", setContents(contents)))(broken)
			env.pollPipelines()
		}
		Expect(cluster.Client.Create(ctx, broken)).To(Succeed())
		brokenStatus := func() string {
			env.advanceClock(time.Minute)
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(broken), broken)).To(Succeed())
			return fmt.Sprint(broken.Status.Conditions)
		}
		eventually(env, brokenStatus).Should(ContainSubstring("Synced"))

		const message = "2:1: Failed to build component: building component: failed to read file: open /hunter2: no such file or directory"
		env.fleet.SetCollectorState("edge-1", fleetserver.CollectorState{Config: "FAILED", ConfigError: message})
		eventually(env, brokenStatus).Should(ContainSubstring(message))
		eventually(env, applied(ctx, env)).Should(Equal("Unknown/ErrorsUnattributed"))

		status := env.pipelineStatus(ctx, "web")
		text := fmt.Sprint(status.Collectors, status.Conditions)
		Expect(text).To(ContainSubstring("another namespace"))
		Expect(text).NotTo(Or(ContainSubstring("hunter2"), ContainSubstring("TenantPolicy")))
	},
		Entry("if Candor has created the other pipeline", false),
		Entry("if the other pipeline has no ownership metadata", true),
	)

	DescribeTable("do not reveal another pipeline's errors to a tenant", func(ctx SpecContext, change tenantPolicyOption, synced string) {
		env := newTenantEnvironment(ctx)
		env.options.Fleet.CollectorPollInterval = time.Minute
		env.fleet.PutCollector(&collectorv1.Collector{Id: "edge-1", LocalAttributes: map[string]string{"env": "prod"}})
		env.addRemotePipeline("broken", setContents(`local.file "a" { filename = "/hunter2" }`))
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("web"))
		const message = "2:1: Failed to build component: building component: failed to read file: open /hunter2: no such file or directory"
		env.fleet.SetCollectorState("edge-1", fleetserver.CollectorState{Config: "FAILED", ConfigError: message})
		status := func() string {
			s := env.pipelineStatus(ctx, "web")
			return fmt.Sprint(s.Collectors, s.Conditions)
		}
		eventually(env, func() string { env.advanceClock(time.Minute); return status() }).Should(ContainSubstring(message))

		policy := env.newTenantPolicy("a", withRequiredMatchers(`env="prod"`), change)
		Expect(cluster.Client.Create(ctx, policy)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, policy))).To(Succeed()) })
		eventually(env, func() string { env.advanceClock(time.Minute); return status() }).ShouldNot(ContainSubstring("hunter2"))
		eventually(env, env.pipelineCondition(ctx, "web", fleetmanagementv1alpha1.ConditionSynced)).Should(HavePrefix(synced))
		Expect(applied(ctx, env)()).To(Equal("Unknown/ErrorsUnattributed"))
		Expect(status()).To(match.Substrings("1 of 1 collectors", "administrator"))
		Expect(env.pipelineStatus(ctx, "web").Collectors.UnattributedErrors).To(ConsistOf(HaveField("ExampleCollectorID", "edge-1")))

		By("showing the error again without the policy")
		Expect(cluster.Client.Delete(ctx, policy)).To(Succeed())
		eventually(env, func() string { env.advanceClock(time.Minute); return status() }).Should(ContainSubstring(message))
	},
		Entry("if the policy allows the Pipeline", withRequiredMatchers(`env="prod"`), "True/"),
		Entry("if the policy forbids the Pipeline", withRequiredMatchers(`team="a"`), tenantForbidden),
		Entry("if the policy has no namespaceSelector", withNamespaceSelector(nil), "True/"),
	)

	It("cause no writes while their counts stay the same", func(ctx SpecContext) {
		env := start(ctx)
		pollCollectors(env)
		eventually(env, applied(ctx, env)).Should(Equal("True/Applied"))
		writes := env.writes()
		pollCollectors(env)
		env.reconcilePipelines("web")
		Expect(env.writes().Since(writes)).To(BeEmpty())
		env.restartManager(ctx)
		pollCollectors(env)
		env.reconcilePipelines("web")
		Expect(env.writes().Since(writes)).To(BeEmpty())
	})

	It("are counted, but not by state, if only version 1 of the API is available", func(ctx SpecContext) {
		env := start(ctx, func(o *fleetserver.Options) { o.WithoutV2 = true })
		pollCollectors(env)
		eventually(env, applied(ctx, env)).Should(Equal("Unknown/StateNotReported"))
		Expect(env.pipelineStatus(ctx, "web").Collectors).To(HaveValue(Equal(fleetmanagementv1alpha1.PipelineCollectors{Matched: 3})))
	})

	It("are not counted for a disabled Pipeline", func(ctx SpecContext) {
		env := start(ctx)
		pollCollectors(env)
		eventually(env, applied(ctx, env)).Should(Equal("True/Applied"))
		env.patchPipeline(ctx, "web", `{"spec":{"enabled":false}}`)
		eventually(env, applied(ctx, env)).Should(BeEmpty())
		Expect(env.pipelineStatus(ctx, "web").Collectors).To(BeNil())
	})
})

var _ = Describe("A Pipeline with a block that Alloy rejects", Label("scenario"), func() {
	const local = "tracing { }"
	withLocalBlock := func(p *fleetmanagementv1alpha1.Pipeline) { p.Spec.Contents = local }

	It("is accepted with a warning, but is not sent until the block is removed", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		user := env.startManagerWithWebhooks(ctx, env.options.Fleet.WebhookRemoteValidate)
		Expect(user.Create(ctx, env.newPipeline("one", withLocalBlock))).To(Succeed())
		Expect(user.NewWarnings()).To(ConsistOf(ContainSubstring("tracing")))
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("False/ValidationError"))
		Expect(env.pipelineMessage(ctx, "one")).To(match.Substrings("spec.contents", "line 1", "tracing"))
		Expect(env.getPipeline(ctx, "one").Finalizers).To(BeEmpty())

		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": {"fleetmanagement.grafana.com/dry-run": "true"}}}`)
		eventually(env, env.pipelineCondition(ctx, "one", "Validated")).Should(Equal("False/ValidationError"))
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())

		env.patchPipeline(ctx, "one", `{"metadata": {"annotations": null}, "spec": {"contents": "loki.echo \"a\" { }"}}`)
		eventually(env, env.pipelineReady(ctx, "one")).Should(Equal("True/Synced"))
	})

	It("is not sent under a name that hides the block", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.create(ctx, env.newPipeline("logging"))
		eventually(env, env.pipelineReady(ctx, "logging")).Should(Equal("False/ValidationError"))
		env.patchPipeline(ctx, "logging", `{"metadata": {"annotations": {"fleetmanagement.grafana.com/dry-run": "true"}}}`)
		Expect(env.pipelineCondition(ctx, "logging", "Validated")()).To(Equal("False/ValidationError"))
		Expect(env.fleet.Count(pipelineWrites...)).To(BeZero())
	})

	It("can be stopped and started again without sending the block", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withDriftPolicy(fleetmanagementv1alpha1.DriftWarn)))
		env.patchPipeline(ctx, "one", fmt.Sprintf(`{"spec": {"contents": %q, "enabled": false}}`, local))
		Expect(env.pipelineReady(ctx, "one")()).To(Equal("False/ValidationError"))
		Expect(env.remotePipeline("one").GetEnabled()).To(BeFalse())
		Expect(env.remoteContents("one")()).To(Equal(contents))
		env.expectNoRequests(func() { env.reconcilePipelines("one") })
		env.patchPipeline(ctx, "one", fmt.Sprintf(`{"spec": {"contents": %q, "enabled": true}}`, contents))
		Expect(env.remotePipeline("one").GetEnabled()).To(BeTrue())
	})

	It("stays ready with a warning if Fleet Management already has the block", func(ctx SpecContext) {
		env := newEnvironment(ctx)
		env.addRemotePipeline("one", setContents(local))
		env.startManager(ctx)
		env.createSyncedPipelines(ctx, env.newPipeline("one", withLocalBlock))
		Expect(env.pipelineMessage(ctx, "one")).To(match.Substrings("Warning", "tracing"))
	})
})
