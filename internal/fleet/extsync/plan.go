// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/formats/stablequote"
)

const (
	// DefaultMaxShrinkPercent is the default for spec.maxShrinkPercent.
	DefaultMaxShrinkPercent = 25
	// minApprovalCollectors is the threshold for approval. A removal that affects fewer collectors does not require approval. The threshold
	// does not apply if all attributes would be removed, if every collector would lose the same key, or if spec.maxShrinkPercent is 0.
	minApprovalCollectors = 5
	// tokenLength is the length of an approval token, in characters.
	tokenLength = 8
)

// Plan describes the attributes that a sync assigns to the registered collectors.
type Plan struct {
	// Desired holds the attributes derived from the records and the selector. Assigned holds the attributes that collectors actually
	// receive. Assigned stays unchanged while the sync is paused, in dry-run mode, or waiting for a removal to be approved.
	Desired, Assigned Attributes
	// Changed contains the sorted IDs of the collectors whose attributes change.
	Changed []string
	// HasNewRecords is true if Desired is based on records that have not been applied yet. AppliesRecords is true if this plan applies
	// them.
	HasNewRecords, AppliesRecords bool
	// UsesRecords is true if Desired is based on State.Records, whether or not they are new.
	UsesRecords bool
	// Removal describes the attributes that collectors would lose if Desired were applied.
	Removal       Removal
	NeedsApproval bool
}

// NewPlan compares the collectors' current attributes with the latest records. The `selected` map must have an entry for every registered
// collector ID. An entry is true if the selector matches that collector.
func NewPlan(sync *fleetmanagementv1alpha1.ExternalAttributeSync, state *State, current Attributes, selected map[string]bool, now time.Time,
) Plan {
	if sync.Spec.Paused {
		return Plan{Assigned: current}
	}
	p := Plan{Desired: Attributes{}, Assigned: current, HasNewRecords: state.hasNewRecords(sync)}
	available := current
	hasAppliedRecords := state.Applied && state.HasFetched(sync)
	if p.UsesRecords = p.HasNewRecords || hasAppliedRecords; p.UsesRecords {
		available = state.Records.Attributes
	}
	for id, isSelected := range selected {
		if attributes := available[id]; isSelected && len(attributes) > 0 {
			p.Desired[id] = attributes
		}
	}
	blocked := now
	if stalled := StalledCondition(sync); stalled != nil {
		blocked = stalled.LastTransitionTime.Time
	}
	p.Removal = NewRemoval(current, p.Desired, int(ptr.Deref(sync.Spec.MaxShrinkPercent, DefaultMaxShrinkPercent)), blocked)
	isApproved := sync.Annotations[fleetmanagementv1alpha1.AnnotationApproveRemoval] == p.Removal.Token ||
		sync.Spec.AllowEmptyResults && p.HasNewRecords && state.Records.Count == 0
	p.NeedsApproval = p.Removal.IsLarge && !isApproved
	if p.NeedsApproval || DryRunMode(sync) != "" {
		return p
	}
	p.Assigned, p.AppliesRecords = p.Desired, p.HasNewRecords
	for id := range current {
		if !maps.Equal(current[id], p.Desired[id]) {
			p.Changed = append(p.Changed, id)
		}
	}
	for id := range p.Desired {
		if current[id] == nil {
			p.Changed = append(p.Changed, id)
		}
	}
	slices.Sort(p.Changed)
	return p
}

// Removal describes attributes that collectors would lose.
type Removal struct {
	// Collectors is the number of collectors that have attributes. LosingAll counts those that would lose every attribute, and Losing
	// counts those that would lose at least one.
	Collectors, LosingAll, Losing int
	// Attributes is the total number of attributes. Lost is the number that would be removed.
	Attributes, Lost int
	// IDs lists some of the collectors that would lose attributes.
	IDs []string
	// Keys lists some of the attribute keys that would be removed.
	Keys []string
	// KeyLoss is set if the removal is large only because of one key.
	KeyLoss *KeyLoss
	// IsLarge is true if the removal exceeds MaxPercent by one of three measures:
	//   - the share of collectors that would lose all of their attributes
	//   - the share of attributes that would be removed
	//   - the share of the collectors with a key that would lose that key
	//
	// Removals that affect only a few collectors are exempt. See minApprovalCollectors.
	IsLarge    bool
	MaxPercent int
	// Token is the approval token for this exact removal. It is empty if nothing would be removed.
	Token string
}

// KeyLoss describes the removal of one attribute key, as it follows from a column that a source has lost.
type KeyLoss struct {
	Key string
	// Collectors is the number of collectors that have the key, and Losing is the number that would lose it.
	Collectors, Losing int
}

// findLargeKeyLoss returns the first key in alphabetical order that too many collectors would lose, or nil.
func findLargeKeyLoss(before, after Attributes, maxPercent int) *KeyLoss {
	having := map[string]int{}
	losing := map[string]int{}
	for id, attributes := range before {
		for key := range attributes {
			having[key]++
			if _, exists := after[id][key]; !exists {
				losing[key]++
			}
		}
	}

	for _, key := range slices.Sorted(maps.Keys(losing)) {
		isWidespread := losing[key] >= minApprovalCollectors || losing[key] == len(before)
		if isWidespread && losing[key]*100 > maxPercent*having[key] {
			return &KeyLoss{Key: key, Collectors: having[key], Losing: losing[key]}
		}
	}
	return nil
}

// NewRemoval compares the old and new attributes and describes the attributes that would be lost. The `blocked` argument is the time when
// the sync started waiting for approval. That time is hashed into the token so that an old token cannot approve a later removal.
func NewRemoval(before, after Attributes, maxPercent int, blocked time.Time) Removal {
	type attribute struct{ id, key string }
	var lost []attribute
	r := Removal{MaxPercent: maxPercent}
	r.Collectors, r.Attributes = before.Count()
	for id, attributes := range before {
		lostBefore := len(lost)
		for key := range attributes {
			if _, exists := after[id][key]; !exists {
				lost = append(lost, attribute{id, key})
			}
		}
		if len(lost) > lostBefore {
			r.Losing++
			r.IDs = append(r.IDs, id)
		}
		if len(after[id]) == 0 {
			r.LosingAll++
		}
	}
	if r.Lost = len(lost); r.Lost == 0 {
		return r
	}
	exceeds := r.LosingAll*100 > maxPercent*r.Collectors || r.Lost*100 > maxPercent*r.Attributes
	r.IsLarge = exceeds && (maxPercent == 0 || r.Losing >= minApprovalCollectors || len(after) == 0)
	if !r.IsLarge {
		r.KeyLoss = findLargeKeyLoss(before, after, maxPercent)
		r.IsLarge = r.KeyLoss != nil
	}
	slices.Sort(r.IDs)
	r.IDs = r.IDs[:min(len(r.IDs), maxExamples)]
	slices.SortFunc(lost, func(a, b attribute) int { return cmp.Or(cmp.Compare(a.id, b.id), cmp.Compare(a.key, b.key)) })
	keys := sets.New[string]()
	for _, a := range lost {
		keys.Insert(a.key)
	}
	r.Keys = sets.List(keys)[:min(len(keys), maxExamples)]
	hash := sha256.New()
	_, _ = fmt.Fprintln(hash, blocked.Unix())
	for _, a := range lost {
		_, _ = fmt.Fprintln(hash, stablequote.Quote(a.id), stablequote.Quote(a.key))
	}
	r.Token = hex.EncodeToString(hash.Sum(nil))[:tokenLength]
	return r
}

// DescribeLoss returns the end of a sentence that counts the removed attributes and gives examples.
func (r Removal) DescribeLoss() string {
	return fmt.Sprintf("%s from %s, with keys such as %q and collectors such as %q.", wording.Count(r.Lost, "attribute"), wording.Count(r.Losing, "collector"), r.Keys, r.IDs)
}

// DescribeExcess returns a clause that compares a large removal with spec.maxShrinkPercent.
func (r Removal) DescribeExcess() string {
	if loss := r.KeyLoss; loss != nil {
		return fmt.Sprintf("%d of %s would lose the attribute %q (affected collectors include %q), but spec.maxShrinkPercent is %d",
			loss.Losing, wording.Count(loss.Collectors, "collector"), loss.Key, r.IDs, r.MaxPercent)
	}
	return fmt.Sprintf("%d of %s would lose all attributes, and %d of %s would be removed (affected collectors include %q), but spec.maxShrinkPercent is %d",
		r.LosingAll, wording.Count(r.Collectors, "collector"), r.Lost, wording.Count(r.Attributes, "attribute"), r.IDs, r.MaxPercent)
}
