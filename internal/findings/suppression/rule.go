// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Kinds of resources that define rules.
const (
	KindSuppression        = "Suppression"
	KindClusterSuppression = "ClusterSuppression"
	KindVEXSource          = "VEXSource"
)

// Rule is a Suppression, a ClusterSuppression, a VEXSource or a type of exception in RHACS. It shares memory with the resource.
type Rule struct {
	Kind, Namespace, Name string
	// Spec holds the selectors and the reason. For a VEXSource, only ImageRepositories is set.
	Spec *candorv1alpha1.SuppressionSpec
	// NamespaceSelector is nil unless a ClusterSuppression has one. An invalid selector matches nothing.
	NamespaceSelector labels.Selector
	// Source is set only for a VEXSource.
	Source *candorv1alpha1.VEXSource
	// Expiration is zero if the rule never expires.
	Expiration time.Time
	// IgnoredProviders lists the providers whose Findings a Suppression never selects, because a ClusterSignalPolicy ignores it.
	IgnoredProviders []string

	// Added is set only for a Suppression. Unlike CreationTime, it does not depend on an annotation, which a team could set.
	Added     time.Time
	isDeleted bool

	// unchangedSince is the creation time of a resource that has never been edited.
	unchangedSince time.Time
	recentReasons  []string
}

// MaxAge returns the maximum age that the OperatingPolicy allows for a Suppression. It returns zero if the policy is nil or sets no limit.
func MaxAge(operating *candorv1alpha1.OperatingPolicy) time.Duration {
	if operating == nil || operating.Spec.Suppression == nil {
		return 0
	}
	return time.Duration(operating.Spec.Suppression.MaxDays) * 24 * time.Hour
}

// CreationTime returns the time when a Suppression or ClusterSuppression was first created. The annotation can only make it older.
func CreationTime(resource metav1.Object) time.Time {
	created := resource.GetCreationTimestamp().Time
	if text := resource.GetAnnotations()[candorv1alpha1.AnnotationCreationTime]; text != "" {
		recorded, _ := time.Parse(time.RFC3339, text)
		return findings.Earliest(created, recorded)
	}
	return created
}

// RuleOf returns the rule that a *Suppression, *ClusterSuppression or *VEXSource defines. maxAge does not apply to a VEXSource, whose
// publisher keeps it up to date.
func RuleOf(resource metav1.Object, maxAge time.Duration) Rule {
	r := Rule{Namespace: resource.GetNamespace(), Name: resource.GetName(), isDeleted: !resource.GetDeletionTimestamp().IsZero()}
	switch o := resource.(type) {
	case *candorv1alpha1.Suppression:
		r.Kind, r.Spec, r.Added = KindSuppression, &o.Spec, o.CreationTimestamp.Time
	case *candorv1alpha1.ClusterSuppression:
		r.Kind, r.Spec, r.recentReasons = KindClusterSuppression, &o.Spec.SuppressionSpec, o.Status.RecentReasons
		if o.Spec.NamespaceSelector != nil {
			var err error
			if r.NamespaceSelector, err = metav1.LabelSelectorAsSelector(o.Spec.NamespaceSelector); err != nil {
				r.NamespaceSelector = labels.Nothing()
			}
		}
	case *candorv1alpha1.VEXSource:
		r.Kind, r.Source, maxAge = KindVEXSource, o, 0
		r.Spec = &candorv1alpha1.SuppressionSpec{ImageRepositories: o.Spec.ImageRepositories, ExpiresAt: o.Status.ExpirationTime}
	}
	if r.Spec.ExpiresAt != nil {
		if r.Expiration = r.Spec.ExpiresAt.Time; r.Expiration.IsZero() {
			r.Expiration = r.Expiration.Add(time.Second) // an expiresAt of 0001-01-01 must not be mistaken for "never"
		}
	}
	if resource.GetGeneration() == 1 && r.Source == nil { // The statements of a VEXSource are in its status.
		r.unchangedSince = resource.GetCreationTimestamp().Time
	}
	if maxAge != 0 {
		r.Expiration = findings.Earliest(r.Expiration, CreationTime(resource).Add(maxAge))
	}
	return r
}

// Reference returns the rule's name in a Finding: NAME for a Suppression, and KIND/NAME otherwise.
func (r *Rule) Reference() string {
	if r.Kind == KindSuppression {
		return r.Name
	}
	return r.Kind + "/" + r.Name
}

// ParseReference is the inverse of Reference.
func ParseReference(reference string) (kind, name string) {
	if kind, name, hasKind := strings.Cut(reference, "/"); hasKind {
		return kind, name
	}
	return KindSuppression, reference
}

// IsActive reports whether the rule has neither expired nor been deleted.
func (r *Rule) IsActive(now time.Time) bool {
	return !r.isDeleted && (r.Expiration.IsZero() || r.Expiration.After(now))
}

// IsLimitedByMaxAge reports whether the rule expires because of its age instead of spec.expiresAt.
func (r *Rule) IsLimitedByMaxAge() bool {
	return !r.Expiration.IsZero() && (r.Spec.ExpiresAt == nil || r.Spec.ExpiresAt.After(r.Expiration))
}

// SelectsWholeFindings reports whether the rule selects whole Findings instead of individual entries.
func (r *Rule) SelectsWholeFindings() bool {
	return len(r.Spec.VulnerabilityIDs) == 0 && len(r.Spec.Packages) == 0 && len(r.Spec.ImageRepositories) == 0 && !r.Spec.UntilFixAvailable
}

// Selects reports whether f matches the rule's fingerprint, workload and image selectors. It checks neither the namespace nor the entries.
func (r *Rule) Selects(f *candorv1alpha1.Finding) bool { return (&subject{finding: f}).isSelectedBy(r) }

// subject is a Finding that is compared with many rules. It computes the Finding's fingerprints and image names only once.
type subject struct {
	finding                  *candorv1alpha1.Finding
	fingerprints, imageNames []string
}

func (s *subject) getFingerprints() []string {
	if s.fingerprints == nil {
		s.fingerprints = findings.Fingerprints(s.finding)
	}
	return s.fingerprints
}

func (s *subject) getImageNames() []string {
	if evidence := s.finding.Spec.Evidence; s.imageNames == nil && evidence != nil {
		s.imageNames = imageNames(evidence.Artifact)
	}
	return s.imageNames
}

func normalizeFingerprint(fingerprint string) string {
	return strings.ToLower(strings.TrimSpace(fingerprint))
}

func (s *subject) isSelectedBy(r *Rule) bool {
	f := s.finding
	if slices.Contains(r.IgnoredProviders, f.Spec.Source.Provider) {
		return false
	}
	if r.NamespaceSelector != nil && f.Spec.Source.ClusterScoped { // the resource is not in the namespace that stores f
		return false
	}
	if r.Spec.Fingerprint != "" && !slices.Contains(s.getFingerprints(), normalizeFingerprint(r.Spec.Fingerprint)) {
		return false
	}
	if w := r.Spec.Workload; w != nil && !slices.ContainsFunc(findings.WorkloadsOf(f), func(workload candorv1alpha1.WorkloadReference) bool {
		return strings.EqualFold(strings.TrimSpace(w.Kind), workload.Kind) && strings.TrimSpace(w.Name) == workload.Name
	}) {
		return false
	}
	return len(r.Spec.ImageRepositories) == 0 || matchesImage(r.Spec.ImageRepositories, s.getImageNames())
}

// AppliesIn reports whether the rule applies in a namespace with the given labels.
func (r *Rule) AppliesIn(namespace string, namespaceLabels labels.Set) bool {
	return (r.Namespace == "" || r.Namespace == namespace) && (r.NamespaceSelector == nil || r.NamespaceSelector.Matches(namespaceLabels))
}
