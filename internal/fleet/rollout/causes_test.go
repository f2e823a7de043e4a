// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

const (
	validFile = `local.file "ok" { filename = "/etc/example/ok.txt" }`
	// vagueError contains nothing that occurs in a pipeline.
	vagueError = "2:1: Failed to build component: building component: permission denied"
)

func newSuspect(id, contents string) fleetclient.Pipeline {
	p := newPipeline()
	p.ID, p.Name, p.Contents = id, "pipeline_"+id, contents
	return p
}

func editedAfter(p fleetclient.Pipeline, after time.Duration) fleetclient.Pipeline {
	p.UpdatedAt = changedAt.Add(after)
	return p
}

// observe passes a list with one collector to tracker, and returns the IDs of the pipelines that count the collector as failed. An empty
// message means that the collector runs its configuration.
func observe(tracker *Tracker, after time.Duration, message string, pipelines ...fleetclient.Pipeline) (blamed []string) {
	collector := newCollector("edge", fleetclient.ConfigFailed, message, after)
	if message == "" {
		collector.State.Config = fleetclient.ConfigApplied
	}
	collectors := slices.Values([]fleetclient.Collector{collector})
	causes := tracker.Causes(listedAt(changedAt.Add(after)), slices.Values(pipelines), collectors)
	for _, p := range pipelines {
		if counts := Count(p, collectors, changedAt.Add(after), causes, nil); counts != nil && len(counts.Errors) > 0 {
			blamed = append(blamed, p.ID)
		}
	}
	return blamed
}

func TestAlloyErrorsAreAttributedToThePipelineThatContainsTheirSubject(t *testing.T) {
	for message, contents := range map[string]string{
		unknownComponent: `local.fiel "a" { }`,
		`11:2: unrecognized attribute name "file_name"`:                    `local.file "a" { file_name = "/etc/example/ok.txt" }`,
		`11:2: unrecognized attribute name "name"`:                         `local.file "a" { name = "/etc/example/ok.txt" }`,
		`2:1: logging block not allowed inside a module`:                   `logging { level = "debug" }`,
		`2:1: service blocks not allowed inside a module: "livedebugging"`: `livedebugging { enabled = true }`,
		`3:13: component "local.file.defined_elsewhere.content" does not exist or is out of scope`: `local.file "a" {
			filename = local.file.defined_elsewhere.content }`,
		`2:1: Failed to build component: building component: failed to read file: open /etc/example/absent.txt: no such file or directory`: `
			local.file "a" { filename = "/etc/example/absent.txt" }`,
	} {
		blamed := observe(new(Tracker), time.Hour, message, newSuspect("valid", validFile), newSuspect("invalid", contents))
		NewWithT(t).Expect(blamed).To(ConsistOf("invalid"), message)
	}
}

func TestAmbiguousErrorsAreNotAttributed(t *testing.T) {
	for _, message := range []string{
		vagueError,
		`2:1: cannot find the definition of component name "local.file"`,
		`2:1: missing required attribute "filename"`,
		`2:1: "filename" conflicts with "detector"`,
	} {
		blamed := observe(new(Tracker), time.Hour, message, newSuspect("1", validFile), newSuspect("2", `local.file "a" { detector = "poll" }`))
		NewWithT(t).Expect(blamed).To(BeEmpty(), message)
	}
}

func TestAnErrorIsAttributedToTheCollectorsOnlyPipeline(t *testing.T) {
	disabled, elsewhere := newSuspect("disabled", validFile), newSuspect("elsewhere", validFile)
	disabled.Enabled, elsewhere.Matchers = false, []string{"env=prod"}
	NewWithT(t).Expect(observe(new(Tracker), time.Hour, vagueError, newSuspect("only", validFile), disabled, elsewhere)).To(ConsistOf("only"))
}

func TestAnErrorIsAttributedToTheOnlyPipelineThatChanged(t *testing.T) {
	g := NewWithT(t)
	tracker := new(Tracker)
	a := newSuspect("a", validFile)
	b := newSuspect("b", validFile)
	g.Expect(observe(tracker, 60*time.Minute, "", a, b)).To(BeEmpty())
	a = editedAfter(a, 61*time.Minute)
	g.Expect(observe(tracker, 62*time.Minute, vagueError, a, b)).To(BeEmpty(), "the error might refer to the previous contents")
	g.Expect(observe(tracker, 64*time.Minute, vagueError, a, b)).To(ConsistOf("a"))
	b = editedAfter(b, 65*time.Minute)
	g.Expect(observe(tracker, 68*time.Minute, "1"+vagueError, a, b)).To(ConsistOf("a"), "a later change only moves the error")
	g.Expect(observe(new(Tracker), 68*time.Minute, vagueError, a, b)).To(BeEmpty(), "the error might be older than the change")
	a = editedAfter(a, 69*time.Minute)
	g.Expect(observe(tracker, 80*time.Minute, "out of memory", a, b)).To(BeEmpty(), "the fix might have uncovered another error")
}

func TestAnErrorDoesNotMoveToAnotherPipelineUntilTheCollectorHasPolled(t *testing.T) {
	g := NewWithT(t)
	tracker := new(Tracker)
	remaining := newSuspect("remaining", validFile)
	g.Expect(observe(tracker, 60*time.Minute, unknownComponent, remaining, newSuspect("deleted", `local.fiel "a" { }`))).To(ConsistOf("deleted"))
	g.Expect(observe(tracker, 62*time.Minute, unknownComponent, remaining)).To(BeEmpty())
	g.Expect(observe(tracker, 63*time.Minute, unknownComponent, remaining)).To(BeEmpty())
	g.Expect(observe(tracker, 64*time.Minute, unknownComponent, remaining)).To(ConsistOf("remaining"))
}

func TestAnOpenTelemetryErrorNamesItsOwnPipelinesInsteadOfFleetManagements(t *testing.T) {
	traces := &suspect{Pipeline: newSuspect("healthy", "service: {pipelines: {traces/web: {exporters: [otlp/web]}}}")}
	payments := &suspect{Pipeline: newSuspect("broken", "service: {pipelines: {traces/pay: {exporters: [kafka/pay]}}}")}
	traces.Name, traces.ConfigType, payments.ConfigType = "traces", fleetmanagementv1alpha1.ConfigTypeOTel, fleetmanagementv1alpha1.ConfigTypeOTel
	for _, name := range []string{"traces/pay", "traces"} {
		message := `failed to create "kafka/pay" exporter, in pipeline "` + name + `": no brokers`
		NewWithT(t).Expect(narrowByMessage([]*suspect{traces, payments}, message)).To(ConsistOf(HaveField("ID", "broken")), message)
	}
}

func TestAReferenceThatIsOutOfScopeIsAttributedToThePipelineThatLacksTheComponent(t *testing.T) {
	const (
		message   = `9:3: component "prometheus.remote_write.hub.receiver" does not exist or is out of scope`
		component = "prometheus.remote_write \"hub\" { }\n"
		use       = `prometheus.scrape "a" { forward_to = [prometheus.remote_write.hub.receiver] }`
	)
	g, owner, unrelated := NewWithT(t), newSuspect("owner", component+use), newSuspect("unrelated", validFile)
	for _, contents := range []string{use, "// " + component + use, "prometheus.remote_write \"hub2\" { }\n" + use} {
		g.Expect(observe(new(Tracker), time.Hour, message, owner, unrelated, newSuspect("user", contents))).To(ConsistOf("user"), contents)
	}
	g.Expect(observe(new(Tracker), time.Hour, message, owner, newSuspect("1", use), newSuspect("2", use))).To(BeEmpty())
	g.Expect(observe(new(Tracker), time.Hour, message, owner, unrelated)).To(BeEmpty(), "the cause is not listed yet")
}

func TestAnErrorThatIsListedBeforeItsPipelineIsAttributedAtOnce(t *testing.T) {
	var tracker Tracker
	failing := newCollector("a", "FAILED", unknownComponent, time.Hour)
	collectors := slices.Values([]fleetclient.Collector{failing})
	tracker.Causes(listedAt(changedAt), slices.Values([]fleetclient.Pipeline{}), collectors)

	listed := ListTimes{Collectors: changedAt.Add(2 * time.Minute), Pipelines: changedAt.Add(time.Minute)}
	created := editedAfter(newPipeline(), -3*time.Minute)
	causes := tracker.Causes(listed, slices.Values([]fleetclient.Pipeline{created}), collectors)
	NewWithT(t).Expect(causes.suspectsOf(&failing)).To(ConsistOf("1"))
}

func TestAnErrorIsAttributedToAllPipelinesThatChangedJustBeforeIt(t *testing.T) {
	g := NewWithT(t)
	tracker := new(Tracker)
	a := newSuspect("a", validFile)
	b := newSuspect("b", validFile)
	unchanged := newSuspect("unchanged", validFile)
	g.Expect(observe(tracker, 60*time.Minute, "", a, b, unchanged)).To(BeEmpty())

	a.Contents = `local.fiel "a" { }`
	b.Contents = `local.fiel "b" { }`
	a = editedAfter(a, 61*time.Minute)
	b = editedAfter(b, 61*time.Minute)
	g.Expect(observe(tracker, 64*time.Minute, unknownComponent, a, b, unchanged)).To(ConsistOf("a", "b"))

	a = editedAfter(newSuspect("a", validFile), 65*time.Minute)
	g.Expect(observe(tracker, 66*time.Minute, unknownComponent, a, b, unchanged)).To(ConsistOf("b"))
	g.Expect(observe(tracker, 68*time.Minute, unknownComponent, a, b, unchanged)).To(ConsistOf("b"), "the fix clears its pipeline")
}

func TestAChangeIsNoEvidenceIfTheCollectorWasFailingWhenCandorStarted(t *testing.T) {
	g := NewWithT(t)
	tracker := new(Tracker)
	a := newSuspect("a", validFile)
	b := newSuspect("b", validFile)
	g.Expect(observe(tracker, 60*time.Minute, failedPoll, a, b)).To(BeEmpty())
	g.Expect(observe(tracker, 64*time.Minute, vagueError, a, editedAfter(b, 61*time.Minute))).To(BeEmpty())
}

func TestAnUnchangedPipelineIsBlamedOnlyAfterThePipelinesHaveBeenListed(t *testing.T) {
	only := newSuspect("only", validFile)
	savedInGrafana := editedAfter(newSuspect("other", validFile), 61*time.Minute)

	for name, test := range map[string]struct {
		known, listedLater      []fleetclient.Pipeline
		isBlamed, isBlamedLater bool
	}{
		"the list has no other pipeline": {[]fleetclient.Pipeline{only}, []fleetclient.Pipeline{only}, false, true},
		"the list has a new pipeline":    {[]fleetclient.Pipeline{only}, []fleetclient.Pipeline{only, savedInGrafana}, false, false},
		"the pipeline has just changed":  {[]fleetclient.Pipeline{editedAfter(only, 59*time.Minute)}, []fleetclient.Pipeline{only}, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			tracker := new(Tracker)
			isBlamed := func(collectorsListed, pipelinesListed time.Duration, pipelines []fleetclient.Pipeline) bool {
				c := newCollector("edge", "FAILED", vagueError, collectorsListed)
				listed := ListTimes{Collectors: changedAt.Add(collectorsListed), Pipelines: changedAt.Add(pipelinesListed)}
				causes := tracker.Causes(listed, slices.Values(pipelines), slices.Values([]fleetclient.Collector{c}))
				return slices.Contains(causes.suspectsOf(&c), only.ID)
			}
			observe(tracker, time.Hour, "", only)

			g := NewWithT(t)
			g.Expect(isBlamed(62*time.Minute, time.Hour, test.known)).To(Equal(test.isBlamed))
			g.Expect(isBlamed(64*time.Minute, time.Hour, test.known)).To(Equal(test.isBlamed), "at the next list of collectors")
			g.Expect(isBlamed(66*time.Minute, 65*time.Minute, test.listedLater)).To(Equal(test.isBlamedLater), "after the list of pipelines")
		})
	}
}

func TestAWrongBlameEndsWhenTheCauseIsListed(t *testing.T) {
	tracker := new(Tracker)
	innocent := newSuspect("innocent", validFile)
	cause := newSuspect("cause", `local.fiel "a" { }`)
	var stored *fleetmanagementv1alpha1.PipelineCollectors
	reasonAt := func(after time.Duration, pipelines ...fleetclient.Pipeline) string {
		listed := changedAt.Add(after)
		collectors := slices.Values([]fleetclient.Collector{newCollector("edge", "FAILED", unknownComponent, after)})
		stored = Count(innocent, collectors, listed, tracker.Causes(listedAt(listed), slices.Values(pipelines), collectors), stored)
		return Condition(stored).Reason
	}

	g := NewWithT(t)
	g.Expect(reasonAt(2*time.Minute, innocent)).To(Equal("CollectorsFailed"))
	g.Expect(reasonAt(4*time.Minute, innocent, cause)).To(Equal("CollectorsFailed"), "the collector has not polled since that list")
	g.Expect(reasonAt(6*time.Minute, innocent, cause)).To(Equal("ErrorsUnattributed"))
}
