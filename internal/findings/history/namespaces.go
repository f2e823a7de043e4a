// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// maxNamespaces is the limit of status.namespaceRecords.items, and maxShortLived the share of deleted, short-lived namespaces.
const maxNamespaces, maxShortLived = 2000, 100

// Namespace is what the cluster shows about an existing namespace.
type Namespace struct {
	Created time.Time
	// FirstFinding is the start of the oldest history in the namespace, or zero.
	FirstFinding time.Time
}

// IsShortLived reports whether a namespace was deleted within a week of its first Finding, as a preview is.
func IsShortLived(r candorv1alpha1.NamespaceRecord) bool {
	return EndOf(r.TimeSpan).Sub(r.StartTime.Time) < ReturnWindow
}

// NextNamespaces returns the next value of status.namespaceRecords. It keeps a deleted namespace for the retention period.
func NextNamespaces(
	previous candorv1alpha1.NamespaceRecords, existing map[string]Namespace, retention time.Duration, now time.Time,
) candorv1alpha1.NamespaceRecords {
	now = now.Truncate(time.Second)
	next := candorv1alpha1.NamespaceRecords{StartTime: cmp.Or(previous.StartTime, metav1.NewTime(now))}
	if Overlaps(previous.Omitted, now.Add(-retention), now) {
		next.Omitted = previous.Omitted
	}

	unlisted := maps.Clone(existing)
	for _, r := range previous.Items {
		r.EndTime = findDeletion(r, existing, now)
		if r.EndTime.IsZero() {
			delete(unlisted, r.Name)
		}
		if EndOf(r.TimeSpan).After(now.Add(-retention)) {
			next.Items = append(next.Items, r)
		}
	}
	for name, n := range unlisted {
		if !n.FirstFinding.IsZero() {
			span := candorv1alpha1.TimeSpan{StartTime: metav1.NewTime(n.FirstFinding)}
			next.Items = append(next.Items, candorv1alpha1.NamespaceRecord{Name: name, TimeSpan: span})
		}
	}
	return fitNamespaces(next)
}

// findDeletion returns the time when a namespace lost its Findings, or the zero time.
func findDeletion(r candorv1alpha1.NamespaceRecord, existing map[string]Namespace, now time.Time) metav1.Time {
	n, exists := existing[r.Name]
	switch {
	case !n.FirstFinding.IsZero() && !n.FirstFinding.After(r.StartTime.Time): // The Findings exist, or a backup has restored them.
		return metav1.Time{}
	case !r.EndTime.IsZero():
		return r.EndTime
	case !exists:
		return metav1.NewTime(now)
	case !n.FirstFinding.IsZero() && n.Created.After(n.FirstFinding.Add(maxClockError)): // The oldest restored Finding has expired.
		return metav1.Time{}
	case n.Created.After(r.StartTime.Add(maxClockError)): // The namespace was recreated between two checks.
		return metav1.NewTime(n.Created)
	default:
		return metav1.Time{}
	}
}

// fitNamespaces keeps the deleted namespaces first, then the existing ones from the oldest on, and then the latest short-lived ones.
func fitNamespaces(records candorv1alpha1.NamespaceRecords) candorv1alpha1.NamespaceRecords {
	priority := func(r candorv1alpha1.NamespaceRecord) int {
		switch {
		case r.EndTime.IsZero():
			return 1
		case IsShortLived(r):
			return 2
		default:
			return 0
		}
	}
	all := slices.SortedFunc(slices.Values(records.Items), func(a, b candorv1alpha1.NamespaceRecord) int {
		return cmp.Or(priority(a)-priority(b), b.EndTime.Compare(a.EndTime.Time), a.StartTime.Compare(b.StartTime.Time), cmp.Compare(a.Name, b.Name))
	})

	records.Items = nil
	shortLived := 0
	for _, r := range all {
		if IsShortLived(r) {
			shortLived++
		}
		if len(records.Items) < maxNamespaces && shortLived <= maxShortLived {
			records.Items = append(records.Items, r)
		} else {
			records.Omitted = Join(records.Omitted, r.TimeSpan)
		}
	}
	return records
}
