// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/formats/errortext"
)

// One of these texts and the name of a field replace a hidden error. The fingerprints of Findings include them.
const (
	hiddenByPolicy  = "A TenantPolicy hides the error, but an administrator can read it in Fleet Management, on the collectors named in "
	hiddenAsForeign = "Candor hides the error, because it can quote a pipeline of another namespace. " +
		"An administrator can read it in Fleet Management, on the collectors named in "
)

// MarkForeignErrors marks the errors in counts that a pipeline for which isForeign is true can have caused. stored is the previous result,
// or nil. getCollector returns the collector with the given ID.
func (causes Causes) MarkForeignErrors(counts, stored *fleetmanagementv1alpha1.PipelineCollectors,
	getCollector func(string) (fleetclient.Collector, bool), isForeign func(fleetclient.Pipeline) bool,
) {
	for _, e := range sharedErrors(counts) {
		// The text is that of the example collector, so it can quote only that collector's pipelines.
		example, isKnown := getCollector(e.ExampleCollectorID)
		isForeignCause := func(s *suspect) bool {
			if e.Attribution != nil {
				return slices.Contains(e.Attribution.PipelineIDs, s.ID) && isForeign(s.Pipeline)
			}
			return isKnown && s.mayHaveReached(&example) && isForeign(s.Pipeline)
		}

		// An error outlives the deletion of its pipeline until the collector polls again, which a silent collector may never do.
		wasForeign := slices.ContainsFunc(sharedErrors(stored), func(old *fleetmanagementv1alpha1.PipelineError) bool {
			return old.Foreign && hasMessage(*old, e.Message) && slices.Equal(suspectIDs(*old), suspectIDs(*e))
		})
		e.Foreign = e.Foreign || wasForeign ||
			slices.ContainsFunc(causes.pipelines, isForeignCause) || slices.ContainsFunc(causes.previousPipelines, isForeignCause)
	}
}

// sharedErrors returns the errors that another pipeline might cause. c can be nil.
func sharedErrors(c *fleetmanagementv1alpha1.PipelineCollectors) []*fleetmanagementv1alpha1.PipelineError {
	if c == nil {
		return nil
	}

	var shared []*fleetmanagementv1alpha1.PipelineError
	for i := range c.Errors {
		if c.Errors[i].Suspects > 0 {
			shared = append(shared, &c.Errors[i])
		}
	}
	for i := range c.UnattributedErrors {
		shared = append(shared, &c.UnattributedErrors[i])
	}
	return shared
}

// HideErrors removes the text of the foreign errors from the counts and from the Applied condition, either of which can be nil. For tenants,
// it removes the text of all errors that another pipeline might cause. These errors can quote that pipeline, including its secrets.
func HideErrors(c *fleetmanagementv1alpha1.PipelineCollectors, applied *metav1.Condition, hasTenants bool) {
	if c == nil {
		return
	}

	for _, e := range sharedErrors(c) {
		field := "status.collectors.unattributedErrors."
		if e.Suspects > 0 {
			field = "status.collectors.errors."
		}

		switch {
		case hasTenants:
			hide(e, hiddenByPolicy+field)
		case e.Foreign:
			hide(e, hiddenAsForeign+field)
		}
	}

	switch {
	case applied == nil:
	case applied.Reason == fleetmanagementv1alpha1.ReasonErrorsUnattributed && len(c.UnattributedErrors) > 0:
		applied.Message = describeUnattributed(c) + quoteMostFrequent(c.UnattributedErrors)
	case applied.Reason == fleetmanagementv1alpha1.ReasonCollectorsFailed && len(c.Errors) > 0:
		applied.Message = describeFailed(c) + quoteMostFrequent(c.Errors)
	}
}

func hide(e *fleetmanagementv1alpha1.PipelineError, replacement string) {
	if !isHidden(*e) {
		e.Checksum = checksum(e.Message)
	}
	e.Message = replacement
}

// isHidden reports whether e's text has been replaced. A status from before version 0.14.0 has no checksum.
func isHidden(e fleetmanagementv1alpha1.PipelineError) bool {
	return e.Checksum != "" || strings.HasPrefix(e.Message, hiddenByPolicy)
}

// hasMessage reports whether e, which can be hidden, is the error with the given text.
func hasMessage(e fleetmanagementv1alpha1.PipelineError, message string) bool {
	if errortext.WithoutPositions(e.Message) == errortext.WithoutPositions(message) {
		return true
	}
	return e.Checksum != "" && message != "" && e.Checksum == checksum(message)
}

// checksum returns only one byte, because a longer hash would let a reader guess a password in an error whose other words are known.
func checksum(message string) string {
	hash := sha256.Sum256([]byte(errortext.WithoutPositions(message)))
	return hex.EncodeToString(hash[:1])
}
