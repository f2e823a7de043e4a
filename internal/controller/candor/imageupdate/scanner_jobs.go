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
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/fixsetup"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const jobKind = "Job"

// uncached is required for each write of a Job. Without it, the client starts an informer for all Jobs in the cluster, and rejects the
// response to a dry run, which has no resource version.
var uncached = client.DisableReadYourWritesConsistency

// withDependents is needed because the API server orphans the dependents of a Job by default.
const withDependents = client.PropagationPolicy(metav1.DeletePropagationBackground)

// jobScanner requests each scan with a suspended Job, and reads the report that the scanner writes about that Job.
type jobScanner struct {
	*Sources
	workloads workloadReader
}

// plan makes a dry run of each Job.
func (s jobScanner) plan(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, pod corev1.PodTemplateSpec, containers []string,
) (candorv1alpha1.CandidateScan, error) {
	var planned candorv1alpha1.CandidateScan
	scanID := imageupdate.Hash(u.Namespace, u.Name, s.Clock.Now().String())
	for _, container := range containers {
		job := scan.NewJob(u, settings, scan.JobName(scanID, container), pod)
		planned.Job = cmp.Or(planned.Job, job.Name)
		planned.Jobs = append(planned.Jobs, job.Name)
		if err := s.Client.Create(ctx, job, client.DryRunAll, uncached); err != nil {
			return planned, classifyJobError(err, settings.Namespace, settings.IsCluster())
		}
		if err := s.Client.Delete(ctx, job, withDependents, client.DryRunAll, uncached); client.IgnoreNotFound(err) != nil {
			return planned, classifyJobError(err, settings.Namespace, settings.IsCluster())
		}
	}
	return planned, nil
}

func (s jobScanner) read(ctx context.Context, u *candorv1alpha1.ImageUpdate) (scan.Progress, error) {
	state := scan.Progress{Finished: map[string]scan.Result{}}
	for _, job := range u.Status.Scan.Jobs {
		container := scan.ContainerOf(job)
		ref := reader.Ref{Kind: jobKind, Name: job}

		reports, err := s.Cluster.Reports(ctx, s.reportType(u), scan.JobNamespace(u), ref)
		if err != nil {
			return state, err
		}
		if report := scan.FindReport(u, job, reports); report != nil {
			state.Finished[container] = scan.Result{Report: report}
			continue
		}

		switch _, exists, err := s.Cluster.Object(ctx, scan.JobNamespace(u), ref); {
		case err != nil:
			return state, err
		case exists:
			state.Running = append(state.Running, container)
		default:
			state.Unrequested = append(state.Unrequested, container)
		}
	}
	return state, nil
}

func (s jobScanner) start(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, containers []string) error {
	w, err := s.workloads.readFirst(ctx, u)
	if err != nil {
		return err
	}
	for _, name := range u.Status.Scan.Jobs {
		if !slices.Contains(containers, scan.ContainerOf(name)) {
			continue
		}
		job := scan.NewJob(u, settings, name, w.pod)
		err := s.Client.Create(ctx, job, uncached)
		if client.IgnoreAlreadyExists(err) != nil {
			return classifyJobError(err, settings.Namespace, settings.IsCluster())
		}
		if err == nil {
			scanLog(ctx, u, scan.ContainerOf(name)).Info("Requested a scan", jobKind, klog.KObj(job))
		}
	}
	return nil
}

// release deletes the Jobs. The scanner's reports are deleted with them.
func (s jobScanner) release(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	for _, name := range scan.JobsOf(u) {
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: scan.JobNamespace(u), Name: name}}
		if err := s.Client.Delete(ctx, job, withDependents, uncached); client.IgnoreNotFound(err) != nil {
			return classifyJobError(err, scan.JobNamespace(u), u.Status.Scan.Namespace != "")
		}
	}
	u.Status.Scan.Job, u.Status.Scan.Jobs = "", nil
	return nil
}

var (
	// missingPermission matches the API server's message if RBAC denies a request.
	missingPermission = regexp.MustCompile(`"system:serviceaccount:[a-z0-9-]+:[a-z0-9.-]+" cannot`)
	jobName           = regexp.MustCompile(scan.JobPrefix + `[0-9a-f]+`)
)

// classifyJobError returns a fault if RBAC, a quota or an admission policy rejected a request. isShared is true for the Job of a
// ClusterSignalPolicy.
func classifyJobError(err error, namespace string, isShared bool) error {
	if !apierrors.IsForbidden(err) && !apierrors.IsInvalid(err) && !apierrors.IsBadRequest(err) {
		return fmt.Errorf("managing the Job for a scan: %w", err)
	}
	// Each attempt has another name, which would cause a status update.
	cause := fault.OneLine(jobName.ReplaceAllString(err.Error(), scan.JobPrefix+"*"), 600)
	if user := missingPermission.FindString(cause); user != "" {
		return fault.Waitf(candorv1alpha1.ReasonScanForbidden, blockedRecheck, "%s", fixsetup.DescribeForbiddenScans(namespace, isShared, user))
	}
	return fault.Waitf(candorv1alpha1.ReasonScanRefused, blockedRecheck,
		"The API server refused the Job that requests the scan: %s. Raise the quota, or exempt the Job from the policy.", cause)
}
