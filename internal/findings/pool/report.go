// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"reflect"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/candor-dev/candor/internal/findings"
)

// Report is one version of a report in a Pool. An informer can store it. It is safe for concurrent use.
type Report struct {
	// PartialObjectMetadata provides the methods of metav1.Object. All reports share one empty value.
	*metav1.PartialObjectMetadata
	key
	namespace       *namespace
	resourceVersion string
	drop            *findings.Drop
	// isUnlisted is true if the report did not fit when it was added, and had too many subjects to keep them.
	isUnlisted bool

	// The pool's lock guards the remaining fields.

	// limit is the reason for the floor: findings.DropNamespaceLimit or findings.DropClusterLimit.
	limit   *string
	floor   findings.Rank
	parts   []part
	version uint64
	// missingBytes is the memory that a report whose floor is nothing would need for its CRITICAL entries.
	missingBytes int
}

type key struct{ provider, name string }

type part struct {
	subject findings.Subject
	updated time.Time
	// content is nil if the report's floor is nothing.
	content *content
}

var emptyMetadata = &metav1.PartialObjectMetadata{}

// GetNamespace implements metav1.Object.
func (r *Report) GetNamespace() string { return r.namespace.name }

// GetName implements metav1.Object.
func (r *Report) GetName() string { return r.name }

// GetResourceVersion implements metav1.Object.
func (r *Report) GetResourceVersion() string { return r.resourceVersion }

// DeepCopyObject implements runtime.Object. It returns r, because only the Pool can modify a Report.
func (r *Report) DeepCopyObject() runtime.Object { return r }

// Provider returns the name of the report's provider.
func (r *Report) Provider() string { return r.provider }

// IsUnlisted reports whether r had no subjects when it was added, although it can be about any resource in its namespace. The result never
// changes. Neither do the subjects of other reports.
func (r *Report) IsUnlisted() bool { return r.isUnlisted }

// Drop returns the reason why all or part of the report is invalid, or nil.
func (r *Report) Drop() *findings.Drop { return r.drop }

// Subjects returns the resources that the report refers to.
func (r *Report) Subjects() []findings.Subject {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	subjects := make([]findings.Subject, len(r.parts))
	for i, part := range r.parts {
		subjects[i] = part.subject
	}
	return subjects
}

// Updated returns the time of the latest scan, or zero if it is unknown.
func (r *Report) Updated() (latest time.Time) {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	for _, part := range r.parts {
		if part.updated.After(latest) {
			latest = part.updated
		}
	}
	return latest
}

// Lifetime returns the report's findings.Report.Lifetime. It is zero if the Pool has omitted the whole report.
func (r *Report) Lifetime() time.Duration {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	if len(r.parts) == 0 || r.parts[0].content == nil {
		return 0
	}
	return r.parts[0].content.details.Lifetime
}

// MaxRank returns the highest severity of the report's entries, or findings.Unknown if none is rated.
func (r *Report) MaxRank() findings.Rank {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	for rank := findings.Critical; rank > findings.Unknown; rank-- {
		if slices.ContainsFunc(r.parts, func(p part) bool { return p.content != nil && p.content.counts[rank] > 0 }) {
			return rank
		}
	}
	return findings.Unknown
}

// IsAbout reports whether a resource is one of the Subjects.
func (r *Report) IsAbout(namespace, kind, name string) bool {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	return slices.ContainsFunc(r.parts, func(p part) bool {
		return p.subject.Name == name && p.subject.Kind == kind && p.subject.Namespace == namespace
	})
}

// Read returns the results for all containers of a resource. A result is partial if the Pool has omitted some of its entries. If the Pool
// has omitted the subjects as well, there is a partial result for every resource.
func (r *Report) Read(kind, name string) []findings.Report {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	if r.isUnlisted && r.floor == nothing {
		return []findings.Report{r.read(part{subject: findings.Subject{Namespace: r.namespace.name, Kind: kind, Name: name}})}
	}
	var reports []findings.Report
	for _, part := range r.parts {
		if part.subject.Kind == kind && part.subject.Name == name {
			reports = append(reports, r.read(part))
		}
	}
	return reports
}

// ReadUnrated returns the entries without a severity, for each subject that has any. The caller may modify them.
func (r *Report) ReadUnrated() [][]findings.Entry {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	var unrated [][]findings.Entry
	for _, part := range r.parts {
		if c := part.content; r.floor == findings.Unknown && len(c.entries) > int(c.counts[findings.Low]) {
			unrated = append(unrated, unpackEntries(c.entries[c.counts[findings.Low]:]))
		}
	}
	return unrated
}

func (r *Report) read(part part) findings.Report {
	report := findings.Report{IsPartial: true}
	if part.content != nil {
		report = r.namespace.pool.unpacked.read(part.content, r.floor)
	}
	report.Subject, report.Name, report.Updated = part.subject, findings.Truncate(r.name, findings.MaxName), part.updated
	return report
}

// Omitted describes the entries that the Pool has omitted to save memory. It returns nil if there are none.
func (r *Report) Omitted() *findings.Drop {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	switch count := r.countBelow(r.floor); {
	case r.floor == nothing:
		return &findings.Drop{Reason: *r.limit, Count: 1, Detail: "the whole report is omitted to save memory"}
	case count > 0:
		return &findings.Drop{Reason: *r.limit, Count: count, Detail: "the entries below " + r.floor.String() + " are omitted to save memory"}
	default:
		return nil
	}
}

// countBelow returns the number of entries that floor omits.
func (r *Report) countBelow(floor findings.Rank) int {
	count := 0
	for _, part := range r.parts {
		if c := part.content; c != nil {
			count += int(c.counts[findings.Unknown] - c.counts[floor])
		}
	}
	return count
}

// Version returns a number that is unique in the Pool, and that changes when the Pool omits or restores entries.
func (r *Report) Version() uint64 {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	return r.version
}

// Equal reports whether other, which may be nil, has the same results as r.
func (r *Report) Equal(other *Report) bool {
	r.namespace.pool.mu.RLock()
	defer r.namespace.pool.mu.RUnlock()
	return other != nil && r.floor == other.floor && slices.Equal(r.parts, other.parts) && reflect.DeepEqual(r.drop, other.drop)
}
