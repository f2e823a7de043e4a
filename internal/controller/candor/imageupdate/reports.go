// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

const (
	jobKind = "Job"
	// imagesTTL is how long the list of a namespace's images is cached.
	imagesTTL           = time.Minute
	maxCachedNamespaces = 64
)

// reportedImage is an image that a container in the namespace had when it was scanned.
type reportedImage struct {
	subject findings.Subject
	image   candorv1alpha1.Artifact
}

// proposeRunningImage proposes a newer tag that already runs in the namespace. It needs neither the registry nor a scan.
func (r *Reconciler) proposeRunningImage(ctx context.Context, u *candorv1alpha1.ImageUpdate, scope candorv1alpha1.UpdateScope) error {
	images, err := r.listImages(ctx, u)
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
				running.Candidates = append(running.Candidates, baseline.Judge(c, report))
				break
			}
		}
	}
	u.Status.SetOffer(imageupdate.Choose(&running))
	return nil
}

// readWorkloadReport returns the workload that runs an image, and the image's report. The report is nil if the image no longer runs.
func (r *Reconciler) readWorkloadReport(ctx context.Context, u *candorv1alpha1.ImageUpdate, other reportedImage) (reader.Ref, *findings.Report, error) {
	subject := other.subject
	workload, exists, err := reader.Reader{Cluster: r.Cluster}.Resolve(ctx, subject.Namespace, reader.Ref{Kind: subject.Kind, Name: subject.Name})
	if !exists {
		return workload, nil, err
	}
	container := candorv1alpha1.AffectedContainer{Kind: workload.Kind, Name: workload.Name, Container: subject.Container}
	report, err := r.readRunningReport(ctx, u, container, other.image)
	return workload, report, err
}

func (r *Reconciler) listImages(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]reportedImage, error) {
	key := findings.Identity{Provider: imageupdate.ProviderOf(u), Namespace: u.Namespace}
	if cached, isCached := r.images.Get(key); isCached {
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
	r.images.Add(key, images, imagesTTL)
	return images, nil
}

// watchScanReports enqueues an ImageUpdate when a report about its Job arrives, and all of them once the reports have been listed.
func (r *Reconciler) watchScanReports(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	r.lifetime = ctx
	r.slots.enqueue = func(request reconcile.Request) { lifecycle.AddRanked(queue, request, slotRank) }

	enqueue := func(options ...client.ListOption) {
		for _, request := range lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ImageUpdateList{}, options...) {
			queue.Add(request)
		}
	}
	r.Cluster.AddReportHandler(func(reportType findings.ReportType, report *pool.Report) {
		if reportType.Scanner == nil {
			return
		}
		if subjects := report.Subjects(); len(subjects) > 0 && strings.HasPrefix(subjects[0].Name, imageupdate.JobPrefix) {
			enqueue(client.MatchingFields{indexScanning: report.GetNamespace()})
		}
	})
	r.Cluster.AddStateHandler(func(provider string, _ crdgate.State) {
		if reportType, _ := r.Cluster.ReportTypes.ByProvider(provider); reportType.Scanner != nil {
			enqueue()
		}
	})
	r.Exploits.AddEventHandler(func() { enqueue() })
	return nil
}
