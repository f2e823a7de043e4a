// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// maxRuleProofs is the number of records that fit into spec.tracking.ruleProofs. Further rules need a pass.
const maxRuleProofs = 800

// proof is what fixes a check. Once a result is missing, the reports show neither its tool nor its resource, so the Finding stores the proof
// unless it is the usual one. A record is the proof's value followed by a hash of the ID.
type proof string

const (
	anyPass proof = ""
	// passOfPod is for a rule that only Pods fail, as with an injected sidecar. The workload itself passes all along.
	passOfPod proof = "+"
	// absence is for a tool that writes only failures.
	absence proof = "/"
)

func (p proof) record(id string) string {
	sum := sha256.Sum256([]byte(history.Key(id)))
	return string(p) + base64.RawURLEncoding.EncodeToString(sum[:6])
}

func (s *step) proofOf(id string) proof {
	switch records := s.spec.Tracking.RuleProofs; {
	case s.spec.Tracking.UnfixedRules != "" && strings.Contains(s.spec.Tracking.UnfixedRules, passOfPod.record(id)):
		return passOfPod
	case records == "" && !s.reportsPasses():
		return absence
	case records == "":
		return anyPass
	case strings.Contains(records, passOfPod.record(id)):
		return passOfPod
	case strings.Contains(records, absence.record(id)):
		return absence
	default:
		return anyPass
	}
}

// trackProofs sets next.Tracking.RuleProofs.
func (s *step) trackProofs(next *candorv1alpha1.FindingSpec, v verdict) {
	if !s.hasPolicyRules() {
		return
	}
	keepsEarlierRules := v.isUnproven && s.spec.Tracking.RuleProofs != ""
	if !s.reportsPasses() && !keepsEarlierRules {
		next.Tracking.RuleProofs = ""
		return
	}

	failedByWorkload := s.listFailuresOfWorkload()
	records := sets.New[string]()
	for _, e := range v.entries.Entries {
		p := anyPass
		switch {
		case e.IsEvent: // nothing fixes an event
		case s.resultOf(e.ID) != failed:
			p = s.proofOf(e.ID)
		case !slices.Contains(s.Report.SourcesWithPasses, e.Source):
			p = absence
		case !failedByWorkload.Has(e.ID):
			p = passOfPod
		}
		if p != anyPass {
			records.Insert(p.record(e.ID))
		}
	}
	next.Tracking.RuleProofs = joinRecords(records)
}

func joinRecords(records sets.Set[string]) string {
	return strings.Join(sets.List(records)[:min(len(records), maxRuleProofs)], " ")
}

// listFailuresOfWorkload returns the IDs that the workload itself or one of its revisions fails.
func (s *step) listFailuresOfWorkload() sets.Set[string] {
	ids := sets.New[string]()
	for _, report := range s.Reports() {
		if report.Subject.Kind == reader.PodKind && s.ID.Kind != reader.PodKind {
			continue
		}
		for _, e := range report.Entries {
			if !e.IsError {
				ids.Insert(e.ID)
			}
		}
	}
	return ids
}
