// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"fmt"
	"strings"

	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/renderattempts"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// SetupWithManager registers the imageupdate controller.
func (r *Reconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	r.assemble(mgr.GetCache())

	updatesIn := func(ctx context.Context, o client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ImageUpdateList{}, client.InNamespace(o.GetNamespace()))
	}
	updatesOf := func(ctx context.Context, namespace client.Object) []reconcile.Request {
		updates, _ := cache.ListCachedObjects(ctx, mgr.GetCache(), &candorv1alpha1.ImageUpdate{}) // reading the cache does not fail
		var requests []reconcile.Request
		for _, u := range updates {
			if u.Namespace == namespace.GetName() || hasStaging(u) { // the labels can make it staging
				requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(u)})
			}
		}
		return requests
	}
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	options.LogConstructor = lifecycle.LogConstructor(mgr, "imageupdate", "ImageUpdate")
	attemptOf := func(s *candorv1alpha1.ImageUpdateStatus) **candorv1alpha1.RenderAttempt { return &s.Rendering }
	err := errors.Join(
		mgr.Add(&renderattempts.Ender{Client: r.Client, APIReader: r.APIReader, Process: r.Process, Field: attemptOf}),
		mgr.GetCache().IndexField(context.Background(), &candorv1alpha1.ImageUpdate{}, indexScanning, scanningKeys),
		cache.AddInformerIndex(context.Background(), mgr.GetCache(), &candorv1alpha1.ImageUpdate{}, indexResult, resultKeys),
		cache.AddInformerIndex(context.Background(), mgr.GetCache(), &candorv1alpha1.ImageUpdate{}, indexCandidate, candidateKeys),
		cache.AddInformerIndex(context.Background(), mgr.GetCache(), &candorv1alpha1.ImageUpdate{}, indexImage, imageKeys),
		cache.AddInformerIndex(context.Background(), mgr.GetCache(), &candorv1alpha1.ImageUpdate{}, cache.IndexWorkload, workloadKeys),
		ctrl.NewControllerManagedBy(mgr).Named("imageupdate").WithOptions(options).
			Watches(&candorv1alpha1.ImageUpdate{}, lifecycle.EnqueueRanked(r.rankOf)).
			Watches(&candorv1alpha1.SignalPolicy{}, handler.EnqueueRequestsFromMapFunc(updatesIn), specChanged).
			Watches(&candorv1alpha1.ClusterSignalPolicy{}, handler.EnqueueRequestsFromMapFunc(updatesIn), specChanged).
			Watches(&candorv1alpha1.Suppression{}, handler.EnqueueRequestsFromMapFunc(r.judge.updatesForRule), builder.WithPredicates(cache.AfterInitialList)).
			Watches(&candorv1alpha1.ClusterSuppression{}, handler.EnqueueRequestsFromMapFunc(r.judge.updatesForRule), builder.WithPredicates(cache.AfterInitialList)).
			Watches(&candorv1alpha1.VEXSource{}, handler.EnqueueRequestsFromMapFunc(r.judge.updatesForRule), builder.WithPredicates(cache.AfterInitialList)).
			Watches(cache.NamespaceType(), handler.EnqueueRequestsFromMapFunc(updatesOf), builder.WithPredicates(cache.NamespaceRelabeled)).
			Watches(&candorv1alpha1.ImageUpdate{}, handler.EnqueueRequestsFromMapFunc(r.releases.updatesNextTo),
				builder.WithPredicates(affectsRelease)).
			Watches(&candorv1alpha1.ImageUpdate{}, handler.EnqueueRequestsFromMapFunc(r.witnesses.listReaders),
				builder.WithPredicates(resultsChanged)).
			Watches(&candorv1alpha1.ImageUpdate{}, handler.EnqueueRequestsFromMapFunc(r.staging.listAffected), builder.WithPredicates(stagingChanged)).
			WatchesRawSource(source.Func(r.watchScanReports)).
			Complete(reconcile.AsReconciler(r.Client, &lifecycle.Reconciler[*candorv1alpha1.ImageUpdate]{
				Client: r.Client, Recorder: r.Recorder, Syncer: r, Condition: candorv1alpha1.ConditionReady, Now: r.Clock.Now,
			})))
	if err != nil {
		return fmt.Errorf("setting up the imageupdate controller: %w", err)
	}
	return nil
}

// assemble builds the Reconciler's parts from its exported fields.
func (r *Reconciler) assemble(cached ctrlcache.Cache) {
	sources := &r.Sources
	newCache := func(size int) *lru.LRUExpireCache { return lru.NewLRUExpireCacheWithClock(size, r.Clock) }

	r.origins = newCache(maxCachedOrigins)
	r.owners = newCache(maxCachedOrigins)

	r.workloads = workloadReader{sources}
	r.releases = releases{client: r.Client}
	r.witnesses = witnesses{cached: cached}
	r.pods = &podReader{
		Sources: sources, cached: cached, workers: &r.workers, origins: r.Origins,
		changes: newCache(maxCachedOrigins), observations: newCache(maxCachedOrigins),
	}
	r.running = runningImages{Sources: sources, releases: r.releases, cache: newCache(maxCachedNamespaces)}
	r.staging = stagingReader{Sources: sources, cached: cached, running: r.running, cluster: r.ClusterName, surveys: newCache(maxCachedOrigins)}
	r.registries = registries{client: r.Registry, secrets: r.Secrets, workloads: r.workloads}
	r.inspector = inspector{registries: r.registries, platforms: r.Platforms, clock: r.Clock, obstacles: newCache(maxCachedOrigins)}
	r.judge = judge{Sources: sources, releases: r.releases}

	apis := map[string]apiScanner{}
	for provider, runner := range r.ScanAPIs {
		apis[provider] = apiScanner{Sources: sources, registries: r.registries, workers: &r.workers, runner: runner}
	}
	r.scans = &scans{
		slots:     &scanSlots{client: r.Client, clock: r.Clock, workers: &r.workers},
		results:   resultReader{Sources: sources, workloads: r.workloads, releases: r.releases, cache: scan.NewCache()},
		inspector: r.inspector,
		scanners:  scanners{apis: apis, jobs: jobScanner{Sources: sources, workloads: r.workloads}},
		judge:     r.judge,
		retries:   scan.NewRetries(),
		releases:  r.releases,
		platforms: r.Platforms,
		metrics:   r.Metrics,
		clock:     r.Clock,
	}
}

// watchScanReports enqueues an ImageUpdate when a report about its Job arrives, and all of them once the reports have been listed.
// It also starts the handling of changed Pods, which needs the queue too.
func (r *Reconciler) watchScanReports(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	r.workers = workers{lifetime: ctx, queue: queue}
	r.Cluster.SetPodHandler(r.pods.handleChange)

	enqueue := func(options ...client.ListOption) {
		for _, request := range lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ImageUpdateList{}, options...) {
			queue.Add(request)
		}
	}
	r.Cluster.AddReportHandler(func(reportType findings.ReportType, report *pool.Report) {
		if reportType.Scanner == nil {
			return
		}
		if subjects := report.Subjects(); len(subjects) > 0 && strings.HasPrefix(subjects[0].Name, scan.JobPrefix) {
			enqueue(client.MatchingFields{indexScanning: report.GetNamespace()})
			return
		}
		r.pods.handleReport(ctx, report)
	})
	r.Cluster.AddStateHandler(func(provider string, _ crdgate.State) {
		if reportType, _ := r.Cluster.ReportTypes.ByProvider(provider); reportType.Scanner != nil {
			enqueue()
		}
	})
	r.Exploits.AddEventHandler(func() { enqueue() })
	return nil
}
