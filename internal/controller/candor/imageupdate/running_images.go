// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	lru "k8s.io/apimachinery/pkg/util/cache"
	toolscache "k8s.io/client-go/tools/cache"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const (
	// imagesTTL is how long the list of a namespace's images is cached.
	imagesTTL           = time.Minute
	maxCachedNamespaces = 64
)

// runningImages finds the other images that run in an ImageUpdate's namespace.
type runningImages struct {
	*Sources
	releases releases
	// cache maps namespaces to the []reportedImage in their reports.
	cache *lru.LRUExpireCache
}

// reportedImage is an image that a container in the namespace had when it was scanned.
type reportedImage struct {
	subject findings.Subject
	image   candorv1alpha1.Artifact
}

// propose proposes a newer tag that already runs in the namespace. It needs neither the registry nor a scan.
func (r runningImages) propose(ctx context.Context, u *candorv1alpha1.ImageUpdate, scope candorv1alpha1.UpdateScope) error {
	images, err := r.listReported(ctx, u)
	if err != nil {
		return err
	}
	var tags []string
	byTag := map[string][]reportedImage{}
	for _, other := range images {
		if other.image.Registry == u.Spec.Image.Registry && other.image.Repository == u.Spec.Image.Repository && other.image.Digest != "" {
			tag := other.image.Tag
			tags, byTag[tag] = append(tags, tag), append(byTag[tag], other)
		}
	}
	current, err := r.readFirstRunningReport(ctx, u)
	if current == nil { // the proposal stays during a rescan
		return err
	}
	baseline, err := r.newBaseline(ctx, u, current)
	if err != nil {
		return err
	}
	var running candorv1alpha1.ImageUpdateStatus
	for _, tag := range imageupdate.NewerTags(u.Spec.Image, tags, scope) {
		for _, other := range byTag[tag] {
			workload, report, err := r.readWorkloadReport(ctx, u, other)
			if err != nil {
				return err
			} else if report != nil {
				c := candorv1alpha1.Candidate{Tag: tag, Digest: other.image.Digest, RunningIn: workload.String()}
				c.Rollback = imageupdate.FindRollback(u.Spec.Rollbacks, u.Spec.Image, &c)
				running.Candidates = append(running.Candidates, baseline.Judge(c, report))
				break
			}
		}
	}
	u.Status.SetOffer(imageupdate.Choose(&running))
	return nil
}

// readWorkloadReport returns the workload that runs an image, and the image's report. The report is nil if the image no longer runs.
func (r runningImages) readWorkloadReport(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, other reportedImage,
) (reader.Ref, *findings.Report, error) {
	subject := other.subject
	workload, exists, err := reader.Reader{Cluster: r.Cluster}.Resolve(ctx, subject.Namespace, reader.Ref{Kind: subject.Kind, Name: subject.Name})
	if !exists {
		return workload, nil, err
	}
	container := candorv1alpha1.AffectedContainer{Kind: workload.Kind, Name: workload.Name, Container: subject.Container}
	report, err := r.readRunningReport(ctx, u, container, other.image)
	return workload, report, err
}

// list returns the images that run in u's namespace. A rescan deletes their reports for a while, so open Findings count too.
func (r runningImages) list(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]candorv1alpha1.Artifact, error) {
	reported, reportsErr := r.listReported(ctx, u)
	updates, updatesErr := r.releases.listAll(ctx, u.Namespace)

	var images []candorv1alpha1.Artifact
	for _, report := range reported {
		images = append(images, report.image)
	}
	for _, other := range updates {
		if len(other.Spec.Containers) > 0 {
			images = append(images, other.Spec.Image)
		}
	}
	return images, errors.Join(reportsErr, updatesErr)
}

func (r runningImages) listReported(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]reportedImage, error) {
	key := findings.Identity{Provider: imageupdate.ProviderOf(u), Namespace: u.Namespace}
	if cached, isCached := r.cache.Get(key); isCached {
		return cached.([]reportedImage), nil
	}
	objects, err := r.Cluster.List(ctx, r.reportType(u), toolscache.NamespaceIndex, u.Namespace)
	if err != nil {
		return nil, err
	}
	var images []reportedImage
	for _, o := range objects {
		for _, subject := range o.Subjects() {
			for _, report := range o.Read(subject.Kind, subject.Name) {
				images = append(images, reportedImage{subject, report.Artifact})
			}
		}
	}
	slices.SortFunc(images, func(a, b reportedImage) int { return cmp.Compare(a.subject.Name, b.subject.Name) })
	r.cache.Add(key, images, imagesTTL)
	return images, nil
}
