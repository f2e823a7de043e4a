// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/fixsetup"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// uncached is required for each write of a Job. Without it, the client starts an informer for all Jobs in the cluster, and rejects the
// response to a dry run, which has no resource version.
var uncached = client.DisableReadYourWritesConsistency

// withDependents is needed because the API server orphans the dependents of a Job by default.
const withDependents = client.PropagationPolicy(metav1.DeletePropagationBackground)

// jobsOf returns the Jobs of the most recent scan that have not been deleted.
func jobsOf(u *candorv1alpha1.ImageUpdate) []string {
	switch scan := u.Status.Scan; {
	case scan == nil || scan.Job == "":
		return nil
	case len(scan.Jobs) == 0: // earlier versions put all images in one Job
		return []string{scan.Job}
	default:
		return scan.Jobs
	}
}

// sharedNamespace returns the value for status.scan.namespace.
func sharedNamespace(settings *imageupdate.Settings) string {
	if settings.IsCluster() {
		return settings.Namespace
	}
	return ""
}

// jobNamespace returns the namespace of the most recent scan's Jobs.
func jobNamespace(u *candorv1alpha1.ImageUpdate) string {
	if scan := u.Status.Scan; scan != nil && scan.Namespace != "" {
		return scan.Namespace
	}
	return u.Namespace
}

func newJob(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, name string, w workload) *batchv1.Job {
	if settings.IsCluster() {
		return imageupdate.NewSharedJob(u, name, w.pod, settings)
	}
	return imageupdate.NewJob(u, name, w.pod)
}

// jobScanner requests each scan with a suspended Job, and reads the report that the scanner writes about that Job.
type jobScanner struct{ *Reconciler }

// plan makes a dry run of each Job.
func (s jobScanner) plan(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, w workload, containers []string,
) (candorv1alpha1.CandidateScan, error) {
	var scan candorv1alpha1.CandidateScan
	scanID := imageupdate.Hash(u.Namespace, u.Name, s.Clock.Now().String())
	for _, container := range containers {
		job := newJob(u, settings, imageupdate.JobName(scanID, container), w)
		scan.Job = cmp.Or(scan.Job, job.Name)
		scan.Jobs = append(scan.Jobs, job.Name)
		if err := s.Client.Create(ctx, job, client.DryRunAll, uncached); err != nil {
			return scan, classifyJobError(err, settings.Namespace, settings.IsCluster())
		}
		if err := s.Client.Delete(ctx, job, withDependents, client.DryRunAll, uncached); client.IgnoreNotFound(err) != nil {
			return scan, classifyJobError(err, settings.Namespace, settings.IsCluster())
		}
	}
	return scan, nil
}

func (s jobScanner) read(ctx context.Context, u *candorv1alpha1.ImageUpdate) (scanState, error) {
	state := scanState{finished: map[string]scanResult{}}
	for _, job := range u.Status.Scan.Jobs {
		container := imageupdate.ContainerOf(job)
		report, err := s.readReport(ctx, u, job)
		if err != nil {
			return state, err
		}
		if report != nil {
			state.finished[container] = scanResult{report: report}
			continue
		}
		switch _, exists, err := s.Cluster.Object(ctx, jobNamespace(u), reader.Ref{Kind: jobKind, Name: job}); {
		case err != nil:
			return state, err
		case exists:
			state.running = append(state.running, container)
		default:
			state.unrequested = append(state.unrequested, container)
		}
	}
	return state, nil
}

// readReport returns the report about a Job, or nil. It skips a report that names another digest, for example because an admission webhook
// replaced the image.
func (s jobScanner) readReport(ctx context.Context, u *candorv1alpha1.ImageUpdate, job string) (*findings.Report, error) {
	container := imageupdate.ContainerOf(job)
	image, isRequested := imageupdate.Containers(u)[container]
	reports, err := s.Cluster.Reports(ctx, s.reportType(u), jobNamespace(u), reader.Ref{Kind: jobKind, Name: job})
	for _, report := range reports {
		isAboutImage := report.IsPartial || image.Digest == "" || image.Digest == report.Artifact.Digest
		if isRequested && isAboutImage && report.Subject.Container == container {
			return &report, err
		}
	}
	return nil, err
}

func (s jobScanner) start(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, containers []string) error {
	w, err := s.readFirstWorkload(ctx, u)
	if err != nil {
		return err
	}
	for _, name := range u.Status.Scan.Jobs {
		if !slices.Contains(containers, imageupdate.ContainerOf(name)) {
			continue
		}
		if err := s.Client.Create(ctx, newJob(u, settings, name, w), uncached); client.IgnoreAlreadyExists(err) != nil {
			return classifyJobError(err, settings.Namespace, settings.IsCluster())
		}
	}
	return nil
}

// release deletes the Jobs. The scanner's reports are deleted with them.
func (s jobScanner) release(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	for _, name := range jobsOf(u) {
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: jobNamespace(u), Name: name}}
		if err := s.Client.Delete(ctx, job, withDependents, uncached); client.IgnoreNotFound(err) != nil {
			return classifyJobError(err, jobNamespace(u), u.Status.Scan.Namespace != "")
		}
	}
	u.Status.Scan.Job, u.Status.Scan.Jobs = "", nil
	return nil
}

func (jobScanner) explainFailure(u *candorv1alpha1.ImageUpdate) string {
	return imageupdate.ExplainFailedScan(u, jobNamespace(u))
}

var (
	// missingPermission matches the API server's message if RBAC denies a request.
	missingPermission = regexp.MustCompile(`"system:serviceaccount:[a-z0-9-]+:[a-z0-9.-]+" cannot`)
	jobName           = regexp.MustCompile(imageupdate.JobPrefix + `[0-9a-f]+`)
)

// classifyJobError returns a fault if RBAC, a quota or an admission policy rejected a request. isShared is true for the Job of a
// ClusterSignalPolicy.
func classifyJobError(err error, namespace string, isShared bool) error {
	if !apierrors.IsForbidden(err) && !apierrors.IsInvalid(err) && !apierrors.IsBadRequest(err) {
		return fmt.Errorf("managing the Job for a scan: %w", err)
	}
	// Each attempt has another name, which would cause a status update.
	cause := fault.OneLine(jobName.ReplaceAllString(err.Error(), imageupdate.JobPrefix+"*"), 600)
	if user := missingPermission.FindString(cause); user != "" {
		return fault.Waitf(candorv1alpha1.ReasonScanForbidden, blockedRecheck, "%s", fixsetup.DescribeForbiddenScans(namespace, isShared, user))
	}
	return fault.Waitf(candorv1alpha1.ReasonScanRefused, blockedRecheck,
		"The API server refused the Job that requests the scan: %s. Raise the quota, or exempt the Job from the policy.", cause)
}
