// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// identitiesForProviders returns the identities of the providers' Findings, and of those reports that a policy selects.
func (r *Reconciler) identitiesForProviders(ctx context.Context, providers ...string) []findings.Identity {
	ids, policies := sets.New[findings.Identity](), cache.LoadCachedPolicies(ctx, r.Client, metav1.NamespaceAll)
	for _, reportType := range r.Cluster.ReportTypes {
		if !slices.Contains(providers, reportType.Provider) {
			continue
		}
		reports, err := r.Cluster.ListAll(ctx, reportType)
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to list reports")
		}
		for _, report := range reports {
			governing := policies.For(findings.Identity{Provider: reportType.Provider, Namespace: report.GetNamespace()})
			if _, isSelected := policy.FilterFor(governing, reportType.Provider); isSelected {
				ids.Insert(r.resolveSubjects(ctx, reportType, report.Subjects())...)
			}
		}
	}
	findings, err := r.Cluster.AllFindings(ctx)
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list Findings")
	}
	for _, f := range findings {
		if slices.Contains(providers, f.Spec.Source.Provider) {
			ids.Insert(r.identitiesForFinding(ctx, f)...)
		}
	}
	// Shuffle to interleave the namespaces. If a namespace had to wait for all the others, its first scan would appear to finish too early.
	// The namespace's sinks would then receive a notification for each Finding instead of a summary.
	shuffled := ids.UnsortedList()
	rand.Shuffle(len(shuffled), func(i, j int) { shuffled[i], shuffled[j] = shuffled[j], shuffled[i] })
	return shuffled
}

// identitiesForFinding returns f's identity, or nil if Candor does not manage f.
func (r *Reconciler) identitiesForFinding(_ context.Context, f *candorv1alpha1.Finding) []findings.Identity {
	id := findings.IdentityOf(f)
	if _, isKnown := r.Cluster.ReportTypes.ByProvider(id.Provider); !isKnown && id.Provider != findings.ProviderWebhook || !findings.IsManaged(f) {
		return nil
	}
	return []findings.Identity{id}
}

func (r *Reconciler) identitiesForPolicy(ctx context.Context, p *candorv1alpha1.SignalPolicy) []findings.Identity {
	return r.identitiesIn(ctx, p.Namespace)
}

// identitiesForClusterPolicy covers all providers, because selecting one can exclude the copies of its reports from another.
func (r *Reconciler) identitiesForClusterPolicy(ctx context.Context, _ *candorv1alpha1.ClusterSignalPolicy) []findings.Identity {
	return r.identitiesForProviders(ctx, r.Cluster.ReportTypes.Providers()...)
}

// identitiesIn returns the identities of a namespace's reports and Findings.
func (r *Reconciler) identitiesIn(ctx context.Context, namespace string) []findings.Identity {
	ids := r.identitiesForReports(ctx, func(reportType findings.ReportType) ([]*pool.Report, error) {
		return r.Cluster.List(ctx, reportType, toolscache.NamespaceIndex, namespace)
	})
	return append(ids, r.identitiesForFindings(ctx, namespace)...)
}

// identitiesForRule returns the identities of the Findings that a Suppression, ClusterSuppression or VEXSource may affect.
func (r *Reconciler) identitiesForRule(ctx context.Context, resource client.Object) []findings.Identity {
	var ids []findings.Identity
	for _, f := range cache.ListSelectedFindings(ctx, r.Client, suppression.RuleOf(resource, 0)) {
		ids = append(ids, r.identitiesForFinding(ctx, f)...)
	}
	return ids
}

// identitiesForFindings returns the identities of the Findings in a namespace.
func (r *Reconciler) identitiesForFindings(ctx context.Context, namespace string) []findings.Identity {
	var ids []findings.Identity
	for _, f := range cache.ListCachedFindings(ctx, r.Client, namespace) {
		ids = append(ids, r.identitiesForFinding(ctx, f)...)
	}
	return ids
}

func (r *Reconciler) identitiesForNamespace(ctx context.Context, namespace client.Object) []findings.Identity {
	return r.identitiesIn(ctx, namespace.GetName())
}

// identitiesForOperatingPolicy returns the identities of all Findings, because the maximum age can end or renew any rule.
func (r *Reconciler) identitiesForOperatingPolicy(ctx context.Context, _ client.Object) []findings.Identity {
	return r.identitiesForFindings(ctx, metav1.NamespaceAll)
}

// identitiesForObject returns the identities that a change to a revision affects. These include the identities of the reports about the
// workload's other revisions, because a rollout changes which of them count.
func (r *Reconciler) identitiesForObject(ctx context.Context, o client.Object) []findings.Identity {
	changed, namespace := o.(*reportstore.CachedObject).Object, o.GetNamespace()
	workload, _, err := reader.Reader{Cluster: r.Cluster}.Resolve(ctx, namespace, cmp.Or(changed.Owner, changed.Ref))
	resources := []reader.Ref{changed.Ref}
	for _, owner := range slices.Compact([]reader.Ref{changed.Ref, cmp.Or(changed.Owner, changed.Ref)}) {
		owned, ownedErr := r.Cluster.Owned(ctx, namespace, owner)
		for _, revision := range owned {
			resources = append(resources, revision.Ref)
		}
		err = errors.Join(err, ownedErr)
	}
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to find the revisions of a workload")
	}
	var ids []findings.Identity
	for _, resource := range resources {
		ids = append(ids, r.identitiesForReports(ctx, func(reportType findings.ReportType) ([]*pool.Report, error) {
			return r.Cluster.ListAbout(ctx, reportType, namespace, resource)
		})...)
	}
	for _, f := range r.listFindingsNamed(ctx, namespace, workload.Name, changed.Name) {
		if source := (reader.Ref{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name}); source == workload || source == changed.Ref {
			ids = append(ids, r.identitiesForFinding(ctx, f)...)
		}
	}
	return ids
}

// listFindingsNamed returns the Findings whose workload has one of the given names.
func (r *Reconciler) listFindingsNamed(ctx context.Context, namespace string, names ...string) []*candorv1alpha1.Finding {
	var all []*candorv1alpha1.Finding
	for _, name := range slices.Compact(names) {
		findings, err := r.Cluster.FindingsNamed(ctx, namespace, name)
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to list Findings")
		}
		all = append(all, findings...)
	}
	return all
}

// identitiesForReports returns the identities for the reports that list returns for each type. The result can contain duplicates.
func (r *Reconciler) identitiesForReports(ctx context.Context, list func(findings.ReportType) ([]*pool.Report, error)) []findings.Identity {
	var ids []findings.Identity
	for _, reportType := range r.Cluster.ReportTypes {
		objects, err := list(reportType)
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to list reports")
		}
		for _, o := range objects {
			ids = append(ids, r.resolveSubjects(ctx, reportType, o.Subjects())...)
		}
	}
	return ids
}

// resolveSubjects maps subjects to the identities of their workloads. It skips a revision that is not in the cache, because the revision's
// watch event enqueues the identity later. Pods are not resolved here, because reading a pod requires a request to the API server.
func (r *Reconciler) resolveSubjects(ctx context.Context, reportType findings.ReportType, subjects []findings.Subject) []findings.Identity {
	var ids []findings.Identity
	for _, subject := range subjects {
		if subject.Namespace == "" { // --cluster-resource-namespace is not set
			continue
		}
		workload, exists, err := reader.Ref{Kind: subject.Kind, Name: subject.Name}, true, error(nil)
		if subject.Kind != reader.PodKind {
			workload, exists, err = reader.Reader{Cluster: r.Cluster}.Resolve(ctx, subject.Namespace, workload)
		}
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to find the workload for a report")
		}
		if exists {
			ids = append(ids, findings.Identity{
				Provider: reportType.Provider, Namespace: subject.Namespace, Kind: workload.Kind, Name: workload.Name, Container: subject.Container,
			})
		}
	}
	return ids
}

// enqueueRelated enqueues the workload that id belongs to, if id names a pod or a revision. The workload of a deleted pod can be unknown,
// so every Finding whose workload the pod may be named after is enqueued instead.
func (r *Reconciler) enqueueRelated(ctx context.Context, id findings.Identity, view reader.View) {
	if view.Workload != (reader.Ref{}) {
		id.Kind, id.Name = view.Workload.Kind, view.Workload.Name
		r.queue.Add(id)
	} else if id.Kind == reader.PodKind && view.Report == nil {
		names := []string{id.Name, id.Name[:max(len(id.Name)-5, 0)]} // a long name loses the hyphen before its random suffix
		for i, char := range id.Name {
			if char == '-' || char == '.' {
				names = append(names, id.Name[:i])
			}
		}
		for _, f := range r.listFindingsNamed(ctx, id.Namespace, names...) {
			other := findings.IdentityOf(f)
			if other.Provider == id.Provider && other.Container == id.Container && other.Kind != reader.PodKind {
				r.queue.Add(other)
			}
		}
	}
}
