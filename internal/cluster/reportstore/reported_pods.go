// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"iter"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/util/sets"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// podIndex indexes the pods in one provider's reports and one namespace by the names of their owners. It only grows, and is replaced after
// lookupTTL. An informer cannot provide this index, because finding a pod's owner requires a request to the API server.
type podIndex struct {
	// mu guards isListed and byOwner. It is held during requests.
	mu       sync.Mutex
	isListed bool
	byOwner  map[string][]string
	// pending holds the names of the pods that must be looked up. Event handlers add to it without waiting for mu.
	pending sync.Map
}

type podIndexKey struct{ provider, namespace string }

// IndexPods makes the pods in a new or changed report known to ReportedPods.
func (c *Cluster) IndexPods(report *pool.Report) {
	for _, subject := range report.Subjects() {
		if subject.Kind != reader.PodKind {
			continue
		}
		if index, exists := c.podIndexes.Get(podIndexKey{report.Provider(), subject.Namespace}); exists {
			index.(*podIndex).pending.Store(subject.Name, nil)
		}
	}
}

// ReportedPods implements reader.Cluster.
func (c *Cluster) ReportedPods(ctx context.Context, reportType findings.ReportType, namespace string, owners iter.Seq[reader.Ref]) ([]string, error) {
	if c.IsStarting(reportType.Provider) {
		return nil, nil
	}
	index := c.getPodIndex(podIndexKey{reportType.Provider, namespace})
	index.mu.Lock()
	defer index.mu.Unlock()
	if err := c.updatePodIndex(ctx, reportType, namespace, index); err != nil {
		return nil, err
	}
	names := sets.New[string]()
	for owner := range owners {
		for _, name := range index.byOwner[owner.Name] {
			reports, err := c.ListAbout(ctx, reportType, namespace, reader.Ref{Kind: reader.PodKind, Name: name})
			if err != nil {
				return nil, err
			}
			if len(reports) > 0 {
				names.Insert(name)
			}
		}
	}
	return sets.List(names), nil
}

// PreloadPods spares PodController a request for each finished pod that has a report. ReportedPods does the same by itself.
func (c *Cluster) PreloadPods(ctx context.Context, reportType findings.ReportType, namespace string) error {
	index := c.getPodIndex(podIndexKey{reportType.Provider, namespace})
	index.mu.Lock()
	defer index.mu.Unlock()
	return c.startPodIndex(ctx, reportType, namespace, index)
}

func (c *Cluster) getPodIndex(key podIndexKey) *podIndex {
	c.podIndexesMu.Lock()
	defer c.podIndexesMu.Unlock()
	index, exists := c.podIndexes.Get(key)
	if !exists {
		index = &podIndex{byOwner: map[string][]string{}}
		c.podIndexes.Add(key, index, lookupTTL)
	}
	return index.(*podIndex)
}

// startPodIndex gives a new index the pods of the existing reports.
func (c *Cluster) startPodIndex(ctx context.Context, reportType findings.ReportType, namespace string, index *podIndex) error {
	if index.isListed {
		return nil
	}
	reports, err := c.ListAbout(ctx, reportType, namespace, anyPod)
	if err != nil {
		return err
	}

	names := sets.New[string]()
	for _, report := range reports {
		for _, subject := range report.Subjects() {
			if subject.Kind == reader.PodKind {
				names.Insert(subject.Name)
				index.pending.Store(subject.Name, nil)
			}
		}
	}
	index.isListed = true

	if err := c.loadFinishedPods(ctx, namespace, names); err != nil && ctx.Err() == nil {
		logf.FromContext(ctx).Error(err, "Failed to list the finished pods, reading them one by one")
	}
	return nil
}

func (c *Cluster) updatePodIndex(ctx context.Context, reportType findings.ReportType, namespace string, index *podIndex) error {
	if err := c.startPodIndex(ctx, reportType, namespace, index); err != nil {
		return err
	}

	var pods []string
	for pod := range index.pending.Range {
		pods = append(pods, pod.(string))
	}
	for _, pod := range pods {
		index.pending.Delete(pod)
		owners, exists, err := reader.Reader{Cluster: c}.OwnerNames(ctx, namespace, pod)
		if err != nil || !exists && !generatedPodName.MatchString(pod) { // the name may be used again
			index.pending.Store(pod, nil)
		}
		if err != nil {
			return err
		}
		for _, owner := range owners {
			if !slices.Contains(index.byOwner[owner], pod) {
				index.byOwner[owner] = append(index.byOwner[owner], pod)
			}
		}
	}
	return nil
}
