// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"
	"errors"

	"github.com/google/go-containerregistry/pkg/name"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider/unscanned"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// Indexer implements reportstore.Source.
func (r *Reconciler) Indexer() toolscache.Indexer { return r.index }

// State implements reportstore.Source. The phase is Starting until all selected namespaces have been checked once.
func (r *Reconciler) State() crdgate.State {
	if r.isServing.Load() {
		return crdgate.State{Phase: crdgate.Serving}
	}
	return crdgate.State{Phase: crdgate.Starting}
}

// AddEventHandler implements reportstore.Source. A handler that is added after the start is called at once.
func (r *Reconciler) AddEventHandler(handler func(crdgate.State)) {
	r.mu.Lock()
	r.stateHandlers = append(r.stateHandlers, handler)
	r.mu.Unlock()
	if r.isServing.Load() {
		handler(r.State())
	}
}

// serveIfReady ends the Starting phase once no namespace waits for its first check.
func (r *Reconciler) serveIfReady() {
	if r.unchecked == nil || len(r.unchecked) > 0 || r.isServing.Swap(true) {
		return
	}
	r.mu.Lock()
	handlers := r.stateHandlers
	r.mu.Unlock()
	for _, handler := range handlers {
		handler(r.State())
	}
}

// buildReports returns a report for each gap that is due, and an empty one for each Finding that is to be resolved or to stay resolved.
func (n *namespace) buildReports(s snapshot) []*unstructured.Unstructured {
	var objects []*unstructured.Unstructured
	addEmpty := func(id findings.Identity) {
		objects = append(objects, unscanned.NewReport(id, "", candorv1alpha1.Artifact{}))
	}
	for id, g := range n.gaps {
		if g.reported != "" {
			objects = append(objects, unscanned.NewReport(id, g.reported, repositoryOf(g.Image)))
		}
	}
	running := sets.New[findings.Identity]()
	for _, c := range s.containers {
		id := c.Identity(coverage.Provider)
		running.Insert(id, workloadOf(id))
	}
	for id, f := range s.findings {
		g := n.gaps[id]
		isResolved := f.Spec.Observed == candorv1alpha1.OutcomeResolved || f.Spec.WasResolved
		switch {
		case g != nil && g.reported != "":
		case isResolved, g == nil && running.Has(id):
			addEmpty(id)
		case g == nil && running.Has(workloadOf(id)):
			// The reader checks whether a container was removed only if the workload has another report.
			addEmpty(workloadOf(id))
		}
	}
	return objects
}

func workloadOf(id findings.Identity) findings.Identity {
	id.Container = ""
	return id
}

// repositoryOf lets Suppressions select an image. It omits the tag and the digest, so that a rollout does not change the Finding.
func repositoryOf(image string) candorv1alpha1.Artifact {
	const maxBytes = 256
	reference, err := name.ParseReference(image)
	if err != nil {
		return candorv1alpha1.Artifact{}
	}
	repository := reference.Context()
	return candorv1alpha1.Artifact{
		Registry: findings.Clean(repository.RegistryStr(), maxBytes), Repository: findings.Clean(repository.RepositoryStr(), maxBytes),
	}
}

// replaceReports replaces all reports of a namespace, and announces the changes afterwards.
func (r *Reconciler) replaceReports(ctx context.Context, namespace string, objects []*unstructured.Unstructured) error {
	items, err := r.index.ByIndex(toolscache.NamespaceIndex, namespace)
	previous := map[string]*pool.Report{}
	for _, report := range cache.AsObjects[*pool.Report](items) {
		previous[report.GetName()] = report
	}
	var changes []reportstore.ReportChange
	for _, object := range objects {
		report, old := r.Cluster.Pool.Add(unscanned.Containers(), object), previous[object.GetName()]
		delete(previous, object.GetName())
		err = errors.Join(err, r.index.Update(report))
		if !report.Equal(old) {
			changes = append(changes, reportstore.ReportChange{Old: old, New: report})
		}
	}
	for _, old := range previous {
		err = errors.Join(err, r.index.Delete(old))
		r.Cluster.Pool.Release(old)
		changes = append(changes, reportstore.ReportChange{Old: old})
	}
	for _, change := range changes {
		r.OnChange(ctx, change)
	}
	return err
}
