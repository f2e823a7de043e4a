// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"crypto/sha256"
	"encoding/json"
	"reflect"
	"sync"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// maxSettled limits a Memo to about 2 MiB.
const maxSettled = 16384

// Memo evaluates an image once for all workloads that run it. It remembers for which entries, settings and spec Next has changed nothing,
// and gives the same result for the other workloads without reading the entries. The zero value is ready for concurrent use.
type Memo struct {
	mu sync.Mutex
	// settled maps the hash of each case to its Result.NextCheck. All cases have the same exploit data.
	settled  map[[sha256.Size]byte]time.Time
	exploits exploits.Data
}

// Next returns the same as the function Next.
func (m *Memo) Next(current *candorv1alpha1.Finding, in Input) (Result, error) {
	if !dependsOnlyOnImage(current, in) {
		return Next(current, in)
	}
	key, err := hashCase(current, in)
	if err != nil {
		return Next(current, in)
	}
	if nextCheck, isSettled := m.get(key, in); isSettled {
		return Result{Finding: current, NextCheck: nextCheck}.checkedAtExpiry(&in), nil
	}
	s := newStep(current, in)
	result, err := s.followImages(s.apply(s.judge()))
	if !s.hasLookedUp && !result.IsUnproven && IsUnchanged(current, result.Finding) {
		m.put(key, in, result.NextCheck)
	}
	return result.checkedAtExpiry(&in), err
}

// dependsOnlyOnImage reports whether an open Finding has a single report that accounts for everything that runs. It also checks the parts
// of the Finding that hashCase omits.
func dependsOnlyOnImage(current *candorv1alpha1.Finding, in Input) bool {
	switch {
	case current == nil || current.Spec.Observed != candorv1alpha1.OutcomeStillPresent:
		return false
	case !in.IsGoverned || in.Gap != nil || in.IsMoving || in.HasPodRevisions || len(in.Reports()) != 1:
		return false
	case in.Report.Content == findings.Content{} || in.isExpired() || in.isScanOutdated() || in.IsOver(in.Now):
		return false
	case current.Spec.History == nil || history.IsInFuture(current.Spec.History, in.Now) || history.IsInGap(current.Spec.History.PolicyGaps):
		return false
	default:
		return current.Spec.Source == findings.SourceOf(in.Type, in.ID, *in.Report) &&
			current.Labels[candorv1alpha1.LabelState] == verify.StateLabel(current.Spec.Observed)
	}
}

// hashCase hashes the inputs that Next reads if dependsOnlyOnImage is true, without the workload's name and dates.
func hashCase(current *candorv1alpha1.Finding, in Input) (key [sha256.Size]byte, err error) {
	type rule struct {
		Reference, SourceVersion string
		Spec                     *candorv1alpha1.SuppressionSpec
		Expiration               int64
	}
	inputs := struct {
		Content              findings.Content
		Artifact             candorv1alpha1.Artifact
		EndOfLifeOS, Summary string
		OSFamily, OSMajor    string
		CheckSet             string
		Filter               policy.Filter
		Rules                []rule
		Spec                 candorv1alpha1.FindingSpec
		HistoryDigest        string
		ExceptionsDigest     string
	}{
		in.Report.Content, in.Report.Artifact, in.Report.EndOfLifeOS, in.Report.Summary, in.Report.OSFamily, in.Report.OSMajor, in.Report.CheckSet,
		in.Filter, nil, current.Spec, current.Spec.History.Digest, current.Spec.History.ExceptionsDigest,
	}
	inputs.Spec.Source = candorv1alpha1.Source{Provider: in.ID.Provider, Container: in.ID.Container}
	inputs.Spec.History, inputs.Spec.Tracking.InheritedFrom = nil, ""
	inputs.Spec.Tracking.Images = firstOrNil(current.Spec.Tracking.Images, 1) // The earlier ones matter only for a report about another image.
	for _, r := range in.Rules.Selecting(current, in.Report.Entries, in.Now) {
		selecting := rule{Reference: r.Reference(), Spec: r.Spec, Expiration: r.Expiration.Unix()}
		if r.Source != nil {
			selecting.SourceVersion = r.Source.ResourceVersion
		}
		inputs.Rules = append(inputs.Rules, selecting)
	}
	hash := sha256.New()
	err = json.NewEncoder(hash).Encode(&inputs)
	hash.Sum(key[:0])
	return key, err
}

func (m *Memo) get(key [sha256.Size]byte, in Input) (time.Time, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	nextCheck, isSettled := m.settled[key]
	return nextCheck, isSettled && m.exploits == in.Exploits
}

func (m *Memo) put(key [sha256.Size]byte, in Input, nextCheck time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.settled == nil || len(m.settled) >= maxSettled || m.exploits != in.Exploits {
		m.settled, m.exploits = map[[sha256.Size]byte]time.Time{}, in.Exploits
	}
	m.settled[key] = nextCheck
}

// IsUnchanged reports whether next needs no write. current can be a cached Finding, and either can be nil.
func IsUnchanged(current, next *candorv1alpha1.Finding) bool {
	if current == nil || next == nil || current == next {
		return current == next
	}
	spec := next.Spec
	if spec.Evidence != nil && current.Spec.Evidence != nil && findings.HaveSameTop(current.Spec.Evidence.Top, spec.Evidence.Top) {
		spec.Evidence = new(*spec.Evidence)
		spec.Evidence.Top = current.Spec.Evidence.Top
	}
	return reflect.DeepEqual(&current.Spec, &spec) && current.Labels[candorv1alpha1.LabelState] == next.Labels[candorv1alpha1.LabelState]
}
