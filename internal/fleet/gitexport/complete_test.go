// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

func TestOnlyACompleteImportIsExported(t *testing.T) {
	type cluster struct {
		pipeline           *fleetmanagementv1alpha1.Pipeline
		collector          *fleetmanagementv1alpha1.Collector
		pipelineDiscovery  *fleetmanagementv1alpha1.PipelineDiscovery
		collectorDiscovery *fleetmanagementv1alpha1.CollectorDiscovery
	}
	deleted := &metav1.Time{Time: exportTime}

	for name, test := range map[string]struct {
		change func(cluster)
		// refusal and note are keywords of the error, and of a sentence about a gap or a skipped resource.
		refusal, note string
	}{
		"nothing is missing":             {change: func(cluster) {}},
		"a Pipeline is no copy":          {change: func(c cluster) { c.pipeline.Annotations = nil }, refusal: "import-mode=read-only"},
		"a copy has no status":           {change: func(c cluster) { c.pipeline.Status.Conditions = nil }, refusal: "Pipeline logs"},
		"a copy has a newer spec":        {change: func(c cluster) { c.pipeline.Generation++ }, refusal: "Pipeline logs"},
		"a copy is being deleted":        {change: func(c cluster) { c.pipeline.DeletionTimestamp = deleted }, refusal: "0 of 1 pipeline"},
		"a copy is missing":              {change: func(c cluster) { c.pipelineDiscovery.Status.PipelinesObserved++ }, refusal: "1 of 2 pipelines"},
		"a Collector is missing":         {change: func(c cluster) { c.collectorDiscovery.Status.CollectorsManaged++ }, refusal: "1 of 2 collectors"},
		"a Collector has no status":      {change: func(c cluster) { c.collector.Status = fleetmanagementv1alpha1.CollectorStatus{} }, refusal: "Collector edge"},
		"a discovery fails":              {change: func(c cluster) { c.collectorDiscovery.Status.Conditions[0].Status = "False" }, refusal: "CollectorDiscovery stack"},
		"a discovery has another target": {change: func(c cluster) { c.pipelineDiscovery.Spec.TargetNamespace = "other" }, refusal: "no PipelineDiscovery"},
		"no discovery exists": {refusal: "with -n", change: func(c cluster) {
			c.pipelineDiscovery.DeletionTimestamp, c.collectorDiscovery.DeletionTimestamp = deleted, deleted
		}},
		"a pipeline has a conflict": {refusal: "status.conflicts", change: func(c cluster) {
			c.pipelineDiscovery.Status.Conflicts = []fleetmanagementv1alpha1.PipelineConflict{{PipelineID: "other"}}
		}},
		"the conflict is a copy": {change: func(c cluster) {
			c.pipelineDiscovery.Status.Conflicts = []fleetmanagementv1alpha1.PipelineConflict{{PipelineID: "logs"}}
		}},
		"a discovery is in another namespace": {change: func(c cluster) {
			c.pipelineDiscovery.Namespace, c.pipelineDiscovery.Spec.TargetNamespace = "other", "imported"
		}},

		"the import is older than the pipelines": {note: "polls only every 1h", change: func(c cluster) {
			c.pipeline.DeletionTimestamp, c.pipelineDiscovery.Spec.PollInterval = deleted, "1h"
			c.pipelineDiscovery.Status.PipelinesObserved, c.pipelineDiscovery.Status.PipelinesManaged = 0, 0
		}},
		"a discovery has a selector": {note: "selector", change: func(c cluster) { c.pipelineDiscovery.Spec.Selector.Enabled = new(true) }},
		"a matcher selects all collectors": {change: func(c cluster) {
			c.collectorDiscovery.Spec.Selector.Matchers = []string{`collector.os=~".*"`}
		}},
		"a matcher selects some collectors": {note: "can lack collectors", change: func(c cluster) {
			c.collectorDiscovery.Spec.Selector.Matchers = []string{`collector.os=~".*"`, `env="prod"`}
		}},
		"IDs select the collectors": {note: "can lack collectors", change: func(c cluster) {
			c.collectorDiscovery.Spec.Selector.CollectorIDs = []string{"edge"}
		}},
		"inactive collectors are omitted": {note: "includeInactive", change: func(c cluster) {
			c.collectorDiscovery.Spec.IncludeInactive = false
		}},
		"Grafana manages a pipeline": {note: "Grafana manages: logs", change: func(c cluster) {
			c.pipeline.Status.Source = &fleetmanagementv1alpha1.ObservedSource{Type: "Grafana"}
		}},
		"a pipeline was deleted": {note: "no longer has: logs", change: func(c cluster) {
			c.pipeline.Annotations[fleetmanagementv1alpha1.AnnotationPipelineStale], c.pipeline.Status.Conditions = "true", nil
			c.pipelineDiscovery.Status.PipelinesObserved, c.pipelineDiscovery.Status.PipelinesManaged = 0, 0
		}},
		"a collector was deleted": {note: "does not have: edge", change: func(c cluster) {
			c.collector.Status.Registered, c.collector.Status.Conditions[0].Reason = false, fleetmanagementv1alpha1.ReasonNotRegistered
			c.collectorDiscovery.Status.CollectorsObserved, c.collectorDiscovery.Status.CollectorsManaged = 0, 0
		}},
		"a collector has no attributes": {note: "1 collector with no", change: func(c cluster) { c.collector.Status.OtherRemoteAttributes = nil }},
		"a team has a collector": {note: "1 conflict", change: func(c cluster) {
			c.collectorDiscovery.Status.CollectorsObserved, c.collectorDiscovery.Status.ConflictsTotal = 2, 1
			c.collectorDiscovery.Status.Conflicts = []fleetmanagementv1alpha1.CollectorConflict{{CRNamespace: "team-a"}}
		}},
		"no collector is imported": {note: "no attributes", change: func(c cluster) {
			c.collector.DeletionTimestamp, c.collectorDiscovery.DeletionTimestamp = deleted, deleted
		}},
	} {
		t.Run(name, func(t *testing.T) {
			g, c := NewWithT(t), cluster{pipeline: newCopy(newLive("logs", "x { }")), collector: newCollector("edge", map[string]string{"a": "b"})}
			c.pipelineDiscovery, c.collectorDiscovery = newDiscoveries(1, 1)
			test.change(c)

			imported := NewImport("imported")
			for _, resource := range []metav1.Object{c.pipeline, c.collector, c.pipelineDiscovery, c.collectorDiscovery} {
				imported.Add(resource)
			}
			export, err := imported.Export(options)

			switch {
			case test.refusal != "":
				g.Expect(err).To(MatchError(ContainSubstring(test.refusal)))
			case test.note != "":
				g.Expect(err).NotTo(HaveOccurred())
				notes := []any{ContainSubstring(test.note)}
				if export.Pipelines == 0 && len(export.Skipped) > 0 { // the import can also lack newer pipelines
					notes = append(notes, ContainSubstring("polls only every 5m"))
				}
				g.Expect(slices.Concat(export.Gaps, export.Skipped)).To(ConsistOf(notes...))
			default:
				g.Expect(export, err).To(And(HaveField("Files", HaveLen(3)), HaveField("Gaps", BeEmpty()), HaveField("Skipped", BeEmpty())))
			}
		})
	}
}

func TestAPipelineWithTwoCopiesGetsOneManifest(t *testing.T) {
	first, second := newCopy(newLive("logs", "x { }")), newCopy(newLive("logs", "x { }"))
	second.Name = "another"
	NewWithT(t).Expect(exportAll(t, options, first, second).Pipelines).To(Equal(1))
}

func TestAManifestReplacesOnlyThePipelineOfAnEarlierExport(t *testing.T) {
	for name, test := range map[string]struct {
		specName, id, importMode string
		isAccepted               bool
	}{
		"an earlier export":                 {specName: "node_logs", id: "node_logs", isAccepted: true},
		"an earlier export without a state": {specName: "node_logs", isAccepted: true},
		"a read-only copy":                  {specName: "node_logs", id: "node_logs", importMode: fleetmanagementv1alpha1.ImportModeReadOnly},
		"another pipeline":                  {specName: "other", id: "other"},
		"another pipeline in a name scope":  {specName: "node_logs", id: "other"},
		"a pipeline that was not sent yet":  {specName: "other"},
	} {
		t.Run(name, func(t *testing.T) {
			existing := &fleetmanagementv1alpha1.Pipeline{}
			existing.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationImportMode: test.importMode}
			existing.Spec.Name, existing.Status.ID = test.specName, test.id

			imported := NewImport("imported")
			discovery, _ := newDiscoveries(1, 0)
			imported.Add(discovery)
			imported.Add(newCopy(newLive("node_logs", "x { }")))
			_, err := imported.Export(Options{Existing: map[string]*fleetmanagementv1alpha1.Pipeline{"node-logs": existing}})

			if test.isAccepted {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
			} else {
				NewWithT(t).Expect(err).To(MatchError(ContainSubstring("node-logs")))
			}
		})
	}
}
