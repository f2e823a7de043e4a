// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"fmt"
	"maps"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/rollout"
	"github.com/candor-dev/candor/internal/fleet/wording"
)

const (
	// maxPreviewed is the maximum number of Pipelines, or of other resources' attributes, that the message of a dry run names.
	maxPreviewed = 5
	// maxExampleLength is the maximum length of a key, value or collector ID in the message of a dry run, in characters.
	maxExampleLength = 60
)

// DescribeSync returns the message of a dry run. preview is nil if there are no records to compare.
func DescribeSync(o *fleetmanagementv1alpha1.ExternalAttributeSync, records *extsync.Records, plan extsync.Plan, preview *Preview,
	selected map[string]bool,
) string {
	result, cause, removal, effects := "", "", "", ""
	if plan.HasNewRecords {
		collectors, attributes := plan.Desired.Count()
		result = fmt.Sprintf("Based on %s, Candor would set %s on %s. See status.sample for examples.",
			wording.Count(records.Count, "record"), wording.Count(attributes, "attribute"), wording.Count(collectors, "collector"))
		if collectors == 0 && records.Count > 0 {
			cause = records.ExplainNoMatch(maps.Keys(selected))
		}
	}
	switch {
	case plan.NeedsApproval:
		removal = fmt.Sprintf("The removal would require approval: %s.", plan.Removal.DescribeExcess())
	case plan.Removal.Lost > 0:
		removal = "It would remove " + plan.Removal.DescribeLoss()
	}
	if preview != nil {
		isRedacted := extsync.DryRunMode(o) == fleetmanagementv1alpha1.DryRunRedacted
		effects = wording.Sentences(describeOverwritten(preview.overwritten, isRedacted), describeFollowUps(preview.followUps), preview.describeShifts())
	}
	return wording.Sentences(SyncNote, result, cause, removal, effects, records.DescribeMissing(selected), records.DescribeSkipped())
}

// SyncNote begins the message of a dry run.
const SyncNote = "Dry run: no attributes were changed."

func describeOverwritten(changes attributes.Changes, isRedacted bool) string {
	if len(changes) == 0 {
		return ""
	}
	var items []string
	for _, c := range changes.Sorted() {
		example := fmt.Sprintf("%.*q with %.*q on %.*q", maxExampleLength, c.Old, maxExampleLength, c.New, maxExampleLength, c.ID)
		if isRedacted {
			example = fmt.Sprintf("on %.*q", maxExampleLength, c.ID)
		}
		items = append(items, fmt.Sprintf("%s (for example %s)", describeChange(c), example))
	}
	return "It would overwrite " + wording.Join(items) + "."
}

func describeFollowUps(changes attributes.Changes) string {
	if len(changes) == 0 {
		return ""
	}
	var items []string
	for _, c := range changes.Sorted() {
		items = append(items, describeChange(c))
	}
	return "Other resources would then change " + wording.JoinFirst(items, maxPreviewed) + "."
}

func describeChange(c attributes.Change) string {
	return fmt.Sprintf("%.*q on %s", maxExampleLength, c.Key, wording.Count(c.Collectors, "collector"))
}

func (p *Preview) describeShifts() string {
	switch {
	case !p.hasPipelines:
		return "The effect on pipelines is unknown, because the pipeline controller is disabled or has not listed them yet."
	case len(p.named)+len(p.unnamed) == 0:
		return "No pipeline would lose or gain a collector."
	}

	var sentences []string
	for _, shift := range p.named[:min(len(p.named), maxPreviewed)] {
		sentences = append(sentences, fmt.Sprintf("Pipeline %s would %s.", shift.name, describeShift(shift.Shift)))
	}
	if more := len(p.named) - maxPreviewed; more > 0 {
		sentences = append(sentences, fmt.Sprintf("See status.affectedPipelines for %s.", wording.Count(more, "more Pipeline")))
	}
	return wording.Sentences(append(sentences, describeUnnamed(p.unnamed))...)
}

func describeShift(s rollout.Shift) string {
	switch {
	case s.LosesAll:
		return fmt.Sprintf("lose %s and reach none", wording.Count(s.Lost, "collector"))
	case s.Gained == 0:
		return "lose " + wording.Count(s.Lost, "collector")
	case s.Lost == 0:
		return "gain " + wording.Count(s.Gained, "collector")
	default:
		return fmt.Sprintf("lose %s and gain %d", wording.Count(s.Lost, "collector"), s.Gained)
	}
}

func describeUnnamed(shifts []rollout.Shift) string {
	if len(shifts) == 0 {
		return ""
	}
	losing, losingAll, gaining := 0, 0, 0
	for _, s := range shifts {
		losing += min(s.Lost, 1)
		gaining += min(s.Gained, 1)
		if s.LosesAll {
			losingAll++
		}
	}
	return fmt.Sprintf("Of the pipelines without a Pipeline in this namespace, %d would lose collectors, %d would then reach none, and %d would gain some.",
		losing, losingAll, gaining)
}
