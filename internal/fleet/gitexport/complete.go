// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/wording"
)

// checkComplete returns an error unless the discoveries confirm that each pipeline and collector that they select has been read.
func (i *Import) checkComplete() error {
	switch {
	case len(i.pipelineDiscoveries)+len(i.collectorDiscoveries) == 0:
		return fmt.Errorf("no discovery imports into namespace %s: select the namespace of the import with -n, "+
			"or create a PipelineDiscovery or a CollectorDiscovery", i.namespace)
	case len(i.notCopies) > 0:
		return fmt.Errorf("only read-only copies can be exported, and these Pipelines are none: %s. To convert all Pipelines, run: "+
			"kubectl annotate fmp -n %s --all --overwrite %s=%s",
			wording.Join(i.notCopies), i.namespace, fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeReadOnly)
	case len(i.unread) > 0:
		return fmt.Errorf("the import is incomplete, because these resources are not ready: %s. Wait and run the command again, "+
			"or read the cause in their Ready condition", wording.Join(i.unread))
	}
	return cmp.Or(i.checkPipelines(), i.checkCollectors())
}

func (i *Import) checkPipelines() error {
	var expected, managed int32
	for _, d := range i.pipelineDiscoveries {
		managed += d.Status.PipelinesManaged
		expected = max(expected, managed, d.Status.PipelinesObserved)

		// A conflict is harmless if the other Pipeline is a copy of the same pipeline.
		for _, conflict := range d.Status.Conflicts {
			if !i.pipelineIDs.Has(conflict.PipelineID) {
				return fmt.Errorf("the import is incomplete, because the pipeline with the ID %s has no copy: "+
					"resolve status.conflicts of PipelineDiscovery %s", conflict.PipelineID, d.Name)
			}
		}
	}
	return i.compareCounts("PipelineDiscovery", "pipeline", len(i.pipelineDiscoveries), i.pipelineIDs.Len(), int(expected))
}

func (i *Import) checkCollectors() error {
	var expected, managed int32
	for _, d := range i.collectorDiscoveries {
		managed += d.Status.CollectorsManaged
		expected = max(expected, managed, d.Status.CollectorsObserved-d.Status.ConflictsTotal) // describeGaps reports the conflicts
	}
	return i.compareCounts("CollectorDiscovery", "collector", len(i.collectorDiscoveries), i.collectorCount, int(expected))
}

func (i *Import) compareCounts(kind, noun string, discoveries, found, expected int) error {
	switch {
	case discoveries == 0 && found > 0:
		return fmt.Errorf("the import may be incomplete, because namespace %s has %s but no %s: create one",
			i.namespace, wording.Count(found, noun), kind)
	case found < expected:
		return fmt.Errorf("the import is incomplete, because namespace %s has %d of %s: wait until the %s has run again",
			i.namespace, found, wording.Count(expected, noun), kind)
	default:
		return nil
	}
}

// describeGaps reports the limits that users have given their import.
func (i *Import) describeGaps() []string {
	var gaps []string
	if len(i.pipelineDiscoveries) == 0 {
		gaps = append(gaps, fmt.Sprintf("No PipelineDiscovery imports into namespace %s, so the export has no pipelines.", i.namespace))
	}
	if len(i.collectorDiscoveries) == 0 {
		gaps = append(gaps, fmt.Sprintf("No CollectorDiscovery imports into namespace %s, so the export has no attributes.", i.namespace))
	}

	for _, d := range i.pipelineDiscoveries {
		if len(i.pipelines) == 0 { // status.lastSuccessTime lags too much to give the import's age
			gaps = append(gaps, fmt.Sprintf("PipelineDiscovery %s has imported no pipeline to export, but polls only every %s. "+
				"If your pipelines are newer, wait that long and export again.", d.Name, cmp.Or(d.Spec.PollInterval, "5m")))
		}
		if d.Spec.Selector.ConfigType != nil || d.Spec.Selector.Enabled != nil {
			gaps = append(gaps, fmt.Sprintf("PipelineDiscovery %s has a selector, so the export can lack pipelines.", d.Name))
		}
	}

	// A Collector in the same namespace is a conflict too, but is exported.
	isMissing := func(c fleetmanagementv1alpha1.CollectorConflict) bool {
		return c.CRNamespace != "" || c.Reason == fleetmanagementv1alpha1.ConflictName
	}
	for _, d := range i.collectorDiscoveries {
		if !selectsAll(d.Spec.Selector) {
			gaps = append(gaps, fmt.Sprintf("CollectorDiscovery %s has a selector, so the export can lack collectors.", d.Name))
		}
		if !d.Spec.IncludeInactive {
			gaps = append(gaps, fmt.Sprintf("CollectorDiscovery %s imports no inactive collectors, so the export can lack their attributes. "+
				"To import them, set spec.includeInactive to true.", d.Name))
		}

		isCutOff := int(d.Status.ConflictsTotal) > len(d.Status.Conflicts)
		if isCutOff || slices.ContainsFunc(d.Status.Conflicts, isMissing) {
			gaps = append(gaps, fmt.Sprintf("CollectorDiscovery %s reports %s. The export omits each collector that has no Collector in "+
				"namespace %s.", d.Name, wording.Count(int(d.Status.ConflictsTotal), "conflict"), i.namespace))
		}
	}
	return gaps
}

// anyValue matches a matcher that every collector satisfies, such as collector.os=~".*".
var anyValue = regexp.MustCompile(`^[^=!]+=~\s*("\.\*"|\.\*)\s*$`)

func selectsAll(selector fleetmanagementv1alpha1.CollectorDiscoverySelector) bool {
	if len(selector.Matchers) == 0 {
		return len(selector.CollectorIDs) == 0
	}
	return !slices.ContainsFunc(selector.Matchers, func(matcher string) bool { return !anyValue.MatchString(matcher) })
}
