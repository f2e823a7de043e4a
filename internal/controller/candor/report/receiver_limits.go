// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// MaxTotalFactor is multiplied by maxFindings to give the limit on a SignalPolicy's total number of Findings, both open and closed.
// Without this limit, signals with new IDs could fill etcd within the retention period.
const MaxTotalFactor = 10

// SignalFindings counts the Findings that were created from a SignalPolicy's signals.
type SignalFindings struct{ Open, Total int }

func (r *SignalReceiver) countFindings(ctx context.Context, p *candorv1alpha1.SignalPolicy) (SignalFindings, error) {
	var list candorv1alpha1.FindingList
	if err := r.Client.List(ctx, &list, client.InNamespace(p.Namespace), client.MatchingFields{cache.IndexReceiverPolicy: p.Name}, client.UnsafeDisableDeepCopy); err != nil {
		return SignalFindings{}, fmt.Errorf("counting the Findings for SignalPolicy %s/%s: %w", p.Namespace, p.Name, err)
	}
	return CountSignalFindings(cache.Pointers(list.Items), p), nil
}

// CountSignalFindings counts the Findings that were created from p's signals.
func CountSignalFindings(list []*candorv1alpha1.Finding, p *candorv1alpha1.SignalPolicy) SignalFindings {
	var counts SignalFindings
	for _, f := range list {
		if findings.IdentityOf(f).Policy() == p.Name {
			counts.Total++
			if verify.IsOpen(f.Spec.Observed) {
				counts.Open++
			}
		}
	}
	return counts
}

// IsFull reports whether p has reached one of its limits.
func (c SignalFindings) IsFull(p *candorv1alpha1.SignalPolicy) bool {
	limit := policy.MaxFindings(p)
	return c.Open >= limit || c.Total >= MaxTotalFactor*limit
}
