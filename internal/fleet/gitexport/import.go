// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/wording"
)

// Import collects the resources of one namespace. It keeps only the manifest of a Collector, because there can be tens of thousands.
type Import struct {
	namespace string

	// The resources that get a manifest. collectorNames has an item for each of the collectors.
	pipelines      []*fleetmanagementv1alpha1.Pipeline
	collectors     []File
	collectorNames []naming

	// The names and IDs of the pipelines and collectors that get none.
	grafanaManaged, deletedPipelines, unregistered []string
	withoutAttributes                              int

	// The evidence for checkComplete and describeGaps.
	pipelineIDs          sets.Set[string]
	collectorCount       int
	discoveryNamespaces  sets.Set[string]
	pipelineDiscoveries  []*fleetmanagementv1alpha1.PipelineDiscovery
	collectorDiscoveries []*fleetmanagementv1alpha1.CollectorDiscovery
	// notCopies has the Pipelines that manage their pipeline, and unread has a clause about each resource whose status cannot be used.
	notCopies, unread []string
}

// NewImport returns an empty Import for the resources in a namespace.
func NewImport(namespace string) *Import {
	return &Import{namespace: namespace, pipelineIDs: sets.New[string](), discoveryNamespaces: sets.New(namespace)}
}

// DiscoveryNamespaces returns the namespaces that can have a discovery for the Pipelines and Collectors that were added.
func (i *Import) DiscoveryNamespaces() []string { return sets.List(i.discoveryNamespaces.Delete("")) }

// Add adds a Pipeline, a Collector or a discovery. It ignores the discoveries for other namespaces.
func (i *Import) Add(resource metav1.Object) {
	if resource.GetDeletionTimestamp() != nil {
		return
	}

	switch r := resource.(type) {
	case *fleetmanagementv1alpha1.Pipeline:
		i.discoveryNamespaces.Insert(r.Labels[fleetmanagementv1alpha1.LabelPipelineDiscoveryNamespace])
		i.addPipeline(r)
	case *fleetmanagementv1alpha1.Collector:
		i.discoveryNamespaces.Insert(r.Labels[fleetmanagementv1alpha1.LabelCollectorDiscoveryNamespace])
		i.addCollector(r)
	case *fleetmanagementv1alpha1.PipelineDiscovery:
		if cmp.Or(r.Spec.TargetNamespace, r.Namespace) == i.namespace {
			i.pipelineDiscoveries = append(i.pipelineDiscoveries, r)
			i.requireReady("PipelineDiscovery", r, r.Status.Conditions)
		}
	case *fleetmanagementv1alpha1.CollectorDiscovery:
		if cmp.Or(r.Spec.TargetNamespace, r.Namespace) == i.namespace {
			i.collectorDiscoveries = append(i.collectorDiscoveries, r)
			i.requireReady("CollectorDiscovery", r, r.Status.Conditions)
		}
	}
}

func (i *Import) addPipeline(p *fleetmanagementv1alpha1.Pipeline) {
	switch {
	case !isCopy(p): // its spec can differ from the pipeline, and the exported Pipeline could not adopt that
		i.notCopies = append(i.notCopies, p.Name)
		return
	case p.Annotations[fleetmanagementv1alpha1.AnnotationPipelineStale] == "true":
		i.deletedPipelines = append(i.deletedPipelines, cmp.Or(p.Spec.Name, p.Name))
		return
	case !i.requireReady("Pipeline", p, p.Status.Conditions), i.pipelineIDs.Has(p.Status.ID): // a pipeline can have several copies
		return
	}

	i.pipelineIDs.Insert(p.Status.ID)
	if source := p.Status.Source; source != nil && source.Type == string(fleetmanagementv1alpha1.SourceGrafana) {
		i.grafanaManaged = append(i.grafanaManaged, p.Status.SyncedName)
		return
	}
	i.pipelines = append(i.pipelines, p)
}

func isCopy(p *fleetmanagementv1alpha1.Pipeline) bool {
	hasGrafanaSource := p.Spec.Source != nil && p.Spec.Source.Type == fleetmanagementv1alpha1.SourceGrafana
	return hasGrafanaSource || p.Annotations[fleetmanagementv1alpha1.AnnotationImportMode] == fleetmanagementv1alpha1.ImportModeReadOnly
}

func (i *Import) addCollector(c *fleetmanagementv1alpha1.Collector) {
	if !c.Status.Registered {
		ready := meta.FindStatusCondition(c.Status.Conditions, fleetmanagementv1alpha1.ConditionReady)
		if ready != nil && ready.Reason == fleetmanagementv1alpha1.ReasonNotRegistered {
			i.unregistered = append(i.unregistered, c.Spec.ID)
		} else {
			i.unread = append(i.unread, describeUnready("Collector", c, ready))
		}
		return
	}

	i.collectorCount++
	attributes := ownAttributes(c)
	if len(attributes) == 0 {
		i.withoutAttributes++
		return
	}
	i.collectors = append(i.collectors, renderCollector(c, attributes))
	i.collectorNames = append(i.collectorNames, naming{remote: c.Spec.ID, resource: c.Name})
}

// ownAttributes returns the remote attributes that no policy or sync sets, without those that Fleet Management reserves.
func ownAttributes(c *fleetmanagementv1alpha1.Collector) map[string]string {
	attributes := map[string]string{}
	maps.Copy(attributes, c.Status.OtherRemoteAttributes)
	maps.Copy(attributes, c.Spec.RemoteAttributes)
	maps.DeleteFunc(attributes, func(key, _ string) bool { return strings.HasPrefix(key, "collector.") })
	return attributes
}

// requireReady records a resource unless it is ready with its current spec, and reports whether it is.
func (i *Import) requireReady(kind string, resource metav1.Object, conditions []metav1.Condition) bool {
	ready := meta.FindStatusCondition(conditions, fleetmanagementv1alpha1.ConditionReady)
	if ready != nil && ready.ObservedGeneration != resource.GetGeneration() {
		ready = nil
	}
	if ready != nil && ready.Status == metav1.ConditionTrue {
		return true
	}
	i.unread = append(i.unread, describeUnready(kind, resource, ready))
	return false
}

// describeUnready omits the condition's message, because an error about a pipeline can quote its contents.
func describeUnready(kind string, resource metav1.Object, ready *metav1.Condition) string {
	reason := "no status yet"
	if ready != nil {
		reason = ready.Reason
	}
	return fmt.Sprintf("%s %s (%s)", kind, resource.GetName(), reason)
}

func (i *Import) describeSkipped() []string {
	var sentences []string
	add := func(names []string, noun, clause string) {
		if len(names) > 0 {
			sentences = append(sentences, fmt.Sprintf("Skipped %s %s: %s.", wording.Count(len(names), noun), clause, wording.Join(names)))
		}
	}
	add(i.grafanaManaged, "pipeline", "that Grafana manages")
	add(i.deletedPipelines, "pipeline", "that Fleet Management no longer has")
	add(i.unregistered, "collector", "that Fleet Management does not have")

	if i.withoutAttributes > 0 {
		sentences = append(sentences, fmt.Sprintf("Skipped %s with no remote attributes, or only those of policies and syncs.",
			wording.Count(i.withoutAttributes, "collector")))
	}
	return sentences
}
