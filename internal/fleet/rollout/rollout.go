// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package rollout counts the collectors that run a pipeline and gathers errors from collectors that reject the pipeline.
//
// A collector reports one state for all of its pipelines, without a timestamp. If an error counted against all of them, one invalid
// pipeline would make the others appear to fail.
package rollout

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/matcher"
	"github.com/candor-dev/candor/internal/formats/errortext"
)

const (
	// failureDelay is how long to ignore failures after a pipeline changes. Early failures may still refer to the previous configuration
	// because a collector reports a result only when it next polls. By default, Alloy polls once a minute.
	failureDelay = 2 * time.Minute
	// toleranceDivisor sets the tolerance for Condition and Differ to 1% of the collectors. The tolerance is needed because a few
	// collectors in a large fleet are restarting at any given time.
	toleranceDivisor = 100
	// lossDivisor lets 10% of the collectors stop after a change, as they do when nodes are removed.
	lossDivisor = 10
	maxErrors   = 3
)

// Count returns the number of active collectors that receive a pipeline, broken down by the state they report. It returns nil if the
// pipeline is disabled or its matchers are invalid. listed is the time when the collectors were listed.
func Count(pipeline fleetclient.Pipeline, collectors iter.Seq[fleetclient.Collector], listed time.Time, causes Causes,
) *fleetmanagementv1alpha1.PipelineCollectors {
	matchers, err := matcher.ParseAll(pipeline.Matchers)
	if err != nil || !pipeline.Enabled {
		return nil
	}
	var matched, applied, applying, failed, unattributed, unhealthy, unheard int32
	var stopped, started int32 // since the pipeline changed
	own, others := errorCounts{}, errorCounts{}
	for c := range collectors {
		if !receives(&c, pipeline.ConfigType, matchers) {
			continue
		}
		matched++
		switch state := stateOf(&c, matchers, pipeline.UpdatedAt, listed); {
		case state == running:
			applied++
			if c.CreatedAt.After(pipeline.UpdatedAt) {
				started++
			}
			if c.State.Health == "error" {
				unhealthy++
			}
		case state == rejecting && causes.isCausedBy(&c, pipeline.ID):
			failed++
			own.add(&c)
		case state == rejecting:
			unattributed++
			others.add(&c)
		case state == silent:
			unheard++
			if !c.State.LastSeen.Before(pipeline.UpdatedAt) {
				stopped++
			}
		case state == loading:
			applying++
		}
	}
	counts := &fleetmanagementv1alpha1.PipelineCollectors{
		Matched: matched, Silent: unheard, Lost: max(stopped-started, 0),
		Errors: own.mostFrequent(), UnattributedErrors: others.mostFrequent(),
	}
	if applied+applying+failed+unattributed > 0 {
		counts.Applied, counts.Applying, counts.Failed, counts.Unattributed = &applied, &applying, &failed, &unattributed
		counts.Unhealthy = &unhealthy
	}
	return counts
}

// errorCounts groups the errors of collectors by their message without positions.
type errorCounts map[string]fleetmanagementv1alpha1.PipelineError

func (e errorCounts) add(c *fleetclient.Collector) {
	key := errortext.WithoutPositions(c.State.ConfigError)
	group := e[key]
	if group.Collectors == 0 || c.ID < group.ExampleCollectorID {
		group.Message, group.ExampleCollectorID = c.State.ConfigError, c.ID
	}
	group.Collectors++
	e[key] = group
}

func (e errorCounts) mostFrequent() []fleetmanagementv1alpha1.PipelineError {
	all := slices.SortedFunc(maps.Values(e), func(a, b fleetmanagementv1alpha1.PipelineError) int {
		return cmp.Or(cmp.Compare(b.Collectors, a.Collectors),
			cmp.Compare(errortext.WithoutPositions(a.Message), errortext.WithoutPositions(b.Message)))
	})
	return all[:min(len(all), maxErrors)]
}

// receives reports whether Fleet Management would deliver a pipeline with the given config type and matchers to c. Inactive collectors are
// excluded because they no longer poll for configuration.
func receives(c *fleetclient.Collector, configType fleetmanagementv1alpha1.ConfigType, matchers []matcher.Matcher) bool {
	isOTel := c.Type == fleetclient.CollectorOTel
	if !c.MarkedInactiveAt.IsZero() || c.Enabled != nil && !*c.Enabled || isOTel != (configType == fleetmanagementv1alpha1.ConfigTypeOTel) {
		return false
	}
	for i := range matchers {
		if !matchers[i].Matches(getAttribute(c, matchers[i].Name())) {
			return false
		}
	}
	return true
}

// getAttribute looks up key in c's attributes. Remote attributes take precedence over local ones unless key has the reserved "collector."
// prefix.
func getAttribute(c *fleetclient.Collector, key string) string {
	if key == matcher.CollectorID {
		return c.ID
	}
	if value, exists := c.RemoteAttributes[key]; exists && !strings.HasPrefix(key, "collector.") {
		return value
	}
	return c.LocalAttributes[key]
}

// stateRequirements explains why a collector might not report its state.
const stateRequirements = "State reporting requires version 2 of the Fleet Management API and Alloy 1.12 or later."

// Condition derives the Applied condition from a pipeline's collector counts.
func Condition(c *fleetmanagementv1alpha1.PipelineCollectors) metav1.Condition {
	condition := metav1.Condition{Type: fleetmanagementv1alpha1.ConditionApplied, Status: metav1.ConditionFalse}
	var waiting, reporting int32
	polling := c.Matched - c.Silent
	if c.Applied != nil {
		waiting = *c.Applying + *c.Unattributed
		reporting = waiting + *c.Applied + *c.Failed
	}
	switch {
	case c.Matched == 0:
		condition.Reason, condition.Message = fleetmanagementv1alpha1.ReasonNoMatch, "No active collector matches the pipeline. Check spec.matchers and spec.configType."
	case polling == 0:
		condition.Status, condition.Reason = metav1.ConditionUnknown, fleetmanagementv1alpha1.ReasonStateNotReported
		condition.Message = fmt.Sprintf("No matching collector has contacted Fleet Management for %.0f minutes. Check that the collectors are running.", silence.Minutes())
	case c.Applied == nil:
		condition.Status, condition.Reason = metav1.ConditionUnknown, fleetmanagementv1alpha1.ReasonStateNotReported
		condition.Message = "No collector has reported whether it is running the pipeline. " + stateRequirements
	case *c.Failed > 0:
		condition.Reason = fleetmanagementv1alpha1.ReasonCollectorsFailed
		condition.Message = fmt.Sprintf("%d of %d collectors rejected the pipeline. The most frequent error is: %s", *c.Failed, c.Matched, c.Errors[0].Message)
	case c.Lost > (polling+c.Lost)/lossDivisor:
		condition.Status, condition.Reason = metav1.ConditionUnknown, fleetmanagementv1alpha1.ReasonStateNotReported
		condition.Message = fmt.Sprintf("%d of %d collectors have stopped contacting Fleet Management since the pipeline changed. "+
			"Check whether the pipeline has stopped them, for example by exhausting their memory.", c.Lost, c.Matched)
	case isTolerated(polling-*c.Applied, polling):
		condition.Status, condition.Reason = metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonApplied
		condition.Message = describeApplied(c)
	case isTolerated(waiting, reporting):
		condition.Status, condition.Reason = metav1.ConditionUnknown, fleetmanagementv1alpha1.ReasonStateNotReported
		condition.Message = fmt.Sprintf("%d of %d collectors are running the pipeline, and %d do not report their state. %s",
			*c.Applied, c.Matched, polling-reporting, stateRequirements)
	case *c.Unattributed > *c.Applying:
		condition.Status, condition.Reason = metav1.ConditionUnknown, fleetmanagementv1alpha1.ReasonErrorsUnattributed
		condition.Message = describeUnattributed(c)
	default:
		condition.Reason = fleetmanagementv1alpha1.ReasonApplying
		condition.Message = fmt.Sprintf("%d of %d collectors have not loaded the pipeline yet.", *c.Applying, c.Matched)
	}
	return condition
}

func describeApplied(c *fleetmanagementv1alpha1.PipelineCollectors) string {
	message := fmt.Sprintf("%d of %d collectors are running the pipeline", *c.Applied, c.Matched)
	if unhealthy := ptr.Deref(c.Unhealthy, 0); unhealthy > 0 {
		message += fmt.Sprintf(`, but the health of %d is "error"`, unhealthy)
	}
	if c.Silent > 0 {
		message += fmt.Sprintf(". Fleet Management has had no contact with %d for at least %.0f minutes", c.Silent, silence.Minutes())
	}
	return message + "."
}

func describeUnattributed(c *fleetmanagementv1alpha1.PipelineCollectors) string {
	summary := fmt.Sprintf("%d of %d collectors rejected their configuration, possibly because of another pipeline. ",
		ptr.Deref(c.Unattributed, 0), c.Matched)
	if c.UnattributedErrors[0].Message == hiddenError {
		return summary + hiddenError
	}
	return summary + "The most frequent error is: " + c.UnattributedErrors[0].Message
}

// hiddenError replaces the text of an error that a tenant must not read.
const hiddenError = "A TenantPolicy hides the error, but an administrator can read it in Fleet Management, " +
	"on the collectors named in status.collectors.unattributedErrors."

// HideUnattributed removes the text of unattributed errors from the counts and from the Applied condition, either of which can be nil.
// These errors can quote another pipeline, including its secrets.
func HideUnattributed(c *fleetmanagementv1alpha1.PipelineCollectors, applied *metav1.Condition) {
	if c == nil || len(c.UnattributedErrors) == 0 {
		return
	}
	for i := range c.UnattributedErrors {
		c.UnattributedErrors[i].Message = hiddenError
	}
	if applied != nil && applied.Reason == fleetmanagementv1alpha1.ReasonErrorsUnattributed {
		applied.Message = describeUnattributed(c)
	}
}

// Differ reports whether `before` and `after` differ enough to justify a status update. It returns true if a count has changed by more than
// 1% of the matched collectors, if there is a new error message, or if the errors have disappeared.
func Differ(before, after *fleetmanagementv1alpha1.PipelineCollectors) bool {
	if before == nil || after == nil {
		return before != after
	}
	for _, count := range []struct{ before, after *int32 }{
		{&before.Matched, &after.Matched},
		{before.Applied, after.Applied},
		{before.Applying, after.Applying},
		{before.Failed, after.Failed},
		{before.Unattributed, after.Unattributed},
		{before.Unhealthy, after.Unhealthy},
		{&before.Silent, &after.Silent},
		{&before.Lost, &after.Lost},
	} {
		if (count.before == nil) != (count.after == nil) {
			return true
		}
		if count.before != nil && !isTolerated(max(*count.before-*count.after, *count.after-*count.before), after.Matched) {
			return true
		}
	}
	return haveOtherMessages(before.Errors, after.Errors) || haveOtherMessages(before.UnattributedErrors, after.UnattributedErrors)
}

// haveOtherMessages reports whether `after` contains a new message, or whether all errors have disappeared.
func haveOtherMessages(before, after []fleetmanagementv1alpha1.PipelineError) bool {
	return len(before) > 0 && len(after) == 0 || slices.ContainsFunc(after, func(e fleetmanagementv1alpha1.PipelineError) bool {
		return !slices.ContainsFunc(before, func(known fleetmanagementv1alpha1.PipelineError) bool { return known.Message == e.Message })
	})
}

func isTolerated(collectors, all int32) bool { return collectors <= all/toleranceDivisor }
