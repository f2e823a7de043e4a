// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/formats/stablequote"
)

const (
	// WholeFinding stands for all IDs in Applied. No Key is empty.
	WholeFinding = ""
	// minExceptionBytes is the room that exceptions have even if the IDs fill the history.
	minExceptionBytes = 1 << 10
	// exceptionOverheadBytes is reserved for the digest, the policy gaps and the item that stands for omitted ones.
	exceptionOverheadBytes = 1 << 10
)

// Applied holds the Key of each ID that a version of a rule matches.
type Applied map[suppression.Version]sets.Set[string]

// Add records that a version matches the ID with a Key.
func (a Applied) Add(version suppression.Version, key string) {
	if a[version] == nil {
		a[version] = sets.New[string]()
	}
	a[version].Insert(key)
}

// RulesByKey returns the References of the rules that match each ID.
func (a Applied) RulesByKey() map[string][]string {
	rules := map[string][]string{}
	for version, keys := range a {
		for key := range keys {
			rules[key] = append(rules[key], version.Rule)
		}
	}
	return rules
}

func (a Applied) versions() []suppression.Version {
	return slices.SortedFunc(maps.Keys(a), func(x, y suppression.Version) int {
		return cmp.Or(cmp.Compare(x.Rule, y.Rule), cmp.Compare(x.ReasonDigest, y.ReasonDigest), x.Expiration.Compare(y.Expiration))
	})
}

// Digest returns the value of exceptionsDigest. It omits UntilFixAvailable, which the stored digests lack.
func (a Applied) Digest() string {
	if len(a) == 0 {
		return ""
	}

	hash := sha256.New()
	for _, v := range a.versions() {
		_, _ = fmt.Fprintf(hash, "%s %s %s %d %s\n", v.Rule, stablequote.Quote(v.Reason), v.ReasonDigest, v.Expiration.Unix(), joinKeys(a[v]))
	}
	return hex.EncodeToString(hash.Sum(nil)[:8])
}

func joinKeys(keys sets.Set[string]) string {
	list := sets.List(keys)
	for i, key := range list {
		list[i] = escapeID.Replace(key)
	}
	return strings.Join(list, " ")
}

func versionOf(e candorv1alpha1.AppliedException) suppression.Version {
	return suppression.Version{
		Rule: e.Rule, Reason: e.Reason, ReasonDigest: e.ReasonDigest, Expiration: e.ExpirationTime.UTC(), UntilFixAvailable: e.UntilFixAvailable,
	}
}

// isRecordOf ignores UntilFixAvailable. Older records lack that field, so a difference does not prove that the rule was edited.
func isRecordOf(e *candorv1alpha1.AppliedException, v suppression.Version) bool {
	v.UntilFixAvailable = e.UntilFixAvailable
	return versionOf(*e) == v
}

// EndsWithFix reports whether a recorded rule was going to end when a fix is available. rule is today's rule of that name, or nil. It
// supplies the answer for a record that has not been written since the field or the rule changed.
func EndsWithFix(e *candorv1alpha1.AppliedException, rule *suppression.Rule) bool {
	isSettled := e.UntilFixAvailable && !e.EndTime.IsZero()
	if isSettled || rule == nil || rule.Spec.UntilFixAvailable == e.UntilFixAvailable {
		return e.UntilFixAvailable
	}

	if isRecordOf(e, suppression.VersionOf(rule, nil)) {
		return rule.Spec.UntilFixAvailable
	}
	return e.UntilFixAvailable
}

// StillApplied returns the exceptions in h that have not ended.
func StillApplied(h *candorv1alpha1.History) Applied {
	applied := Applied{}
	for e := range Exceptions(h) {
		if e.Rule == "" || !e.EndTime.IsZero() {
			continue
		}
		for _, key := range SplitIDs(e.IDs) {
			applied.Add(versionOf(e), key)
		}
	}
	return applied
}

// RecordExceptions records in h that exactly the given exceptions apply from a time on. startOf can return an earlier start for a rule.
// An item lists only the IDs that share its start and end, so a rule that gains one ID does not repeat the others.
func RecordExceptions(h *candorv1alpha1.History, applied Applied, at time.Time, startOf func(rule string) time.Time, retention time.Duration) {
	var list []candorv1alpha1.AppliedException
	continued := Applied{}
	for _, e := range h.Exceptions {
		if !e.EndTime.IsZero() {
			list = append(list, e)
			continue
		}

		// The record continues whatever its UntilFixAvailable is, and gets the rule's value.
		toggled := versionOf(e)
		toggled.UntilFixAvailable = !e.UntilFixAvailable
		if len(applied[toggled]) > 0 {
			e.UntilFixAvailable = toggled.UntilFixAvailable
		}

		version, keys := versionOf(e), sets.New(SplitIDs(e.IDs)...)
		if kept := keys.Intersection(applied[version]); len(kept) > 0 {
			e.IDs = joinKeys(kept)
			list = append(list, e)
			continued[version] = kept.Union(continued[version])
		}
		if ended := keys.Difference(applied[version]); len(ended) > 0 && e.StartTime.Time.Before(at) {
			e.IDs, e.EndTime = joinKeys(ended), metav1.NewTime(at)
			list = append(list, e)
		}
	}

	for _, v := range applied.versions() {
		if added := applied[v].Difference(continued[v]); len(added) > 0 {
			list = append(list, candorv1alpha1.AppliedException{
				TimeSpan: candorv1alpha1.TimeSpan{StartTime: metav1.NewTime(findings.Earliest(at, startOf(v.Rule)))},
				Rule:     v.Rule, IDs: joinKeys(added), Reason: v.Reason, ReasonDigest: v.ReasonDigest, ExpirationTime: metav1.NewTime(v.Expiration),
				UntilFixAvailable: v.UntilFixAvailable,
			})
		}
	}

	oldest := at.Add(-cmp.Or(retention, DefaultRetention))
	list = slices.DeleteFunc(list, func(e candorv1alpha1.AppliedException) bool { return !Overlaps(e.TimeSpan, oldest, at) })
	h.Exceptions, h.ExceptionsDigest = nil, applied.Digest()
	h.Exceptions = fitExceptions(list, max(MaxBytes-exceptionOverheadBytes-jsonBytes(h), minExceptionBytes))
}

// fitExceptions keeps the current exceptions first, and then those that ended last. One item without a rule spans all others.
func fitExceptions(list []candorv1alpha1.AppliedException, room int) []candorv1alpha1.AppliedException {
	slices.SortStableFunc(list, func(a, b candorv1alpha1.AppliedException) int { return EndOf(b.TimeSpan).Compare(EndOf(a.TimeSpan)) })

	var kept []candorv1alpha1.AppliedException
	var omitted candorv1alpha1.TimeSpan
	for _, e := range list {
		size := jsonBytes(e) + len(",")
		if e.Rule == "" || size > room {
			omitted = Join(omitted, e.TimeSpan)
			continue
		}
		room -= size
		kept = append(kept, e)
	}

	if !omitted.StartTime.IsZero() {
		kept = append(kept, candorv1alpha1.AppliedException{TimeSpan: omitted})
	}
	return kept
}

// ExceptionsAt returns the exceptions that applied at a time, by the Key of their IDs or by WholeFinding. h can be nil.
func ExceptionsAt(h *candorv1alpha1.History, at time.Time) map[string][]*candorv1alpha1.AppliedException {
	return ExceptionsDuring(h, at, at)
}

// ExceptionsDuring is like ExceptionsAt for any time from start to end.
func ExceptionsDuring(h *candorv1alpha1.History, start, end time.Time) map[string][]*candorv1alpha1.AppliedException {
	if h == nil {
		return nil
	}

	byKey := map[string][]*candorv1alpha1.AppliedException{}
	for e := range Exceptions(h) {
		if Overlaps(e.TimeSpan, start, end) {
			overlapping := new(e)
			for _, key := range SplitIDs(e.IDs) {
				byKey[key] = append(byKey[key], overlapping)
			}
		}
	}
	return byKey
}
