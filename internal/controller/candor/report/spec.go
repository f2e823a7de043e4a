// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"reflect"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
)

func isUnchanged(current, desired *candorv1alpha1.Finding) bool {
	return reflect.DeepEqual(current.Spec, desired.Spec) && current.Labels[candorv1alpha1.LabelState] == desired.Labels[candorv1alpha1.LabelState]
}

func copyOrNewFinding(current *candorv1alpha1.Finding, id findings.Identity) *candorv1alpha1.Finding {
	if current != nil {
		return current.DeepCopy()
	}
	return &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: id.Namespace, Name: id.FindingName()}}
}

func evidenceOf(f *candorv1alpha1.Finding) *candorv1alpha1.Evidence {
	if f == nil {
		return nil
	}
	return f.Spec.Evidence
}

func setObserved(f *candorv1alpha1.Finding, observed candorv1alpha1.Outcome) {
	f.Spec.Observed, f.Spec.ObservedReason, f.Spec.MissingReport = observed, "", candorv1alpha1.ReportReference{}
	f.SetStateLabel(verify.StateLabel(observed))
}

// suppressEntries applies the namespace's Suppressions to the entries in evidence and records the result in f.Spec.Evidence. It also
// derives the exploit data from the remaining entries. It returns the time when the next Suppression expires, or the zero time if none is
// due to expire.
func suppressEntries(ctx context.Context, reader client.Reader, f *candorv1alpha1.Finding, evidence findings.Evidence, filter policy.Filter, now time.Time) (time.Time, error) {
	if f.Spec.Evidence == nil { // the field is optional, so Findings created by other clients may lack it
		return time.Time{}, nil
	}
	rules, err := cache.ListRules(ctx, reader, f.Namespace)
	if err != nil {
		return time.Time{}, err
	}
	result := suppression.ForEntries(rules, f, evidence.Entries, now)
	f.Spec.Evidence.Suppressed, f.Spec.Evidence.SuppressedBy, f.Spec.Evidence.UnsuppressedSeverity = int32(result.Suppressed), result.Names, ""
	if result.Suppressed > 0 && len(result.Remaining) > 0 {
		f.Spec.Evidence.UnsuppressedSeverity = filter.Select(result.Remaining).MaxRank.Severity()
	}
	exploits.SetEvidence(f.Spec.Evidence, result.Remaining)
	return result.NextExpiration, nil
}

// endSuppressions is like suppressEntries for evidence that lacks some of f's entries. It keeps the recorded result until one of the recorded
// Suppressions ends. The unknown entries then count as not suppressed.
func endSuppressions(ctx context.Context, reader client.Reader, f *candorv1alpha1.Finding, evidence findings.Evidence, filter policy.Filter, now time.Time) (time.Time, error) {
	rules, err := cache.ListRules(ctx, reader, f.Namespace)
	if err != nil {
		return time.Time{}, err
	}
	if stillApply, nextExpiration := suppression.StillApply(rules, f, now); stillApply {
		return nextExpiration, nil
	}
	return suppressEntries(ctx, reader, f, evidence, filter, now)
}
