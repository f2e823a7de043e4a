// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// lookup implements decide.Lookup for one reconciliation.
type lookup struct {
	ctx        context.Context
	r          *Reconciler
	id         findings.Identity
	reportType findings.ReportType
	// revisions lists those that earlier versions gave a Finding of their own.
	revisions []reader.Ref
	current   *candorv1alpha1.Finding
	// stored is the result of Stored, once that is known. lost is the Finding before it lost its history, if it did.
	stored, lost *candorv1alpha1.Finding
}

func (r *Reconciler) newLookup(ctx context.Context, in decide.Input, current *candorv1alpha1.Finding) (*lookup, error) {
	l := &lookup{ctx: ctx, r: r, id: in.ID, reportType: in.Type, revisions: in.FormerWorkloads, current: current}
	if current != nil && current.Spec.History != nil {
		return l, nil
	}
	var err error
	l.lost, err = r.lost.read(ctx, r.APIReader, in.ID) // at once, because the API server keeps it only for minutes
	return l, err
}

func (l *lookup) Stored() (*candorv1alpha1.Finding, error) {
	var err error
	switch {
	case l.lost != nil:
		l.stored = l.lost
	case l.current != nil:
		l.stored, err = cache.GetFindingByName(l.ctx, l.r.APIReader, l.current.Namespace, l.current.Name)
	default:
		l.stored, err = l.r.migration().ReadReplaced(l.ctx, l.id, l.revisions)
	}
	return l.stored, err
}

func (l *lookup) Replaces() ([]candorv1alpha1.WorkloadReference, error) {
	return l.r.migration().Replaces(l.ctx, l.id, l.revisions)
}

func (l *lookup) Relatives(pick func([]*candorv1alpha1.Finding) []*candorv1alpha1.Finding) ([]*candorv1alpha1.Finding, error) {
	all, err := cache.ListFindings(l.ctx, l.r.Client, l.id.Namespace, client.DisableReadYourWritesConsistency)
	if err != nil {
		return nil, err
	}
	var relatives []*candorv1alpha1.Finding
	for _, cached := range pick(all) {
		f, err := cache.GetFindingByName(l.ctx, l.r.APIReader, cached.Namespace, cached.Name)
		if err != nil {
			return nil, err
		}
		if f != nil {
			relatives = append(relatives, f)
		}
	}
	return relatives, nil
}

func (l *lookup) VisitPods(visit func([]corev1.Pod)) error {
	return l.r.Cluster.VisitPods(l.ctx, l.id.Namespace, reader.Ref{Kind: l.id.Kind, Name: l.id.Name}, visit)
}

func (l *lookup) StartedContainers(maxAge time.Duration) ([]reader.StartedContainer, error) {
	return l.r.Cluster.StartedContainers(l.ctx, l.id.Namespace, reader.Ref{Kind: l.id.Kind, Name: l.id.Name}, maxAge)
}

func (l *lookup) IsInjected(digests []string) (bool, error) {
	return l.r.Cluster.IsInjected(l.ctx, l.id.Namespace, reader.Ref{Kind: l.id.Kind, Name: l.id.Name}, digests)
}

func (l *lookup) WorkloadState() (reader.WorkloadState, error) {
	return l.r.Cluster.ReadState(l.ctx, l.id.Namespace, reader.Ref{Kind: l.id.Kind, Name: l.id.Name}, l.reportType.SourceKind())
}
