// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"fmt"
	"regexp"
	"sync"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/fixsetup"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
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

func (r *Reconciler) hasJob(ctx context.Context, u *candorv1alpha1.ImageUpdate, name string) (bool, error) {
	_, exists, err := r.Cluster.Object(ctx, jobNamespace(u), reader.Ref{Kind: jobKind, Name: name})
	return exists, err
}

// ensureJobs creates those of the named Jobs that do not exist.
func (r *Reconciler) ensureJobs(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, names []string) error {
	readWorkload := sync.OnceValues(func() (workload, error) { return r.readFirstWorkload(ctx, u) })
	for _, name := range names {
		if exists, err := r.hasJob(ctx, u, name); err != nil {
			return err
		} else if exists {
			continue
		}
		w, err := readWorkload()
		if err != nil {
			return err
		}
		if err := r.Client.Create(ctx, newJob(u, settings, name, w), uncached); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	return nil
}

// deleteJobs deletes the Jobs of a scan that has ended. The scanner's reports are deleted with them.
func (r *Reconciler) deleteJobs(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	for _, name := range jobsOf(u) {
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: jobNamespace(u), Name: name}}
		if err := r.Client.Delete(ctx, job, withDependents, uncached); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	if u.Status.Scan != nil {
		u.Status.Scan.Job, u.Status.Scan.Jobs = "", nil
	}
	return nil
}

// isRefused reports whether RBAC, a quota or an admission policy rejected a request.
func isRefused(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err)
}

func isRefusal(reason string) bool {
	return reason == candorv1alpha1.ReasonScanForbidden || reason == candorv1alpha1.ReasonScanRefused ||
		reason == candorv1alpha1.ReasonRegistryRateLimited
}

var (
	// missingPermission matches the API server's message if RBAC denies a request.
	missingPermission = regexp.MustCompile(`"system:serviceaccount:[a-z0-9-]+:[a-z0-9.-]+" cannot`)
	jobName           = regexp.MustCompile(imageupdate.JobPrefix + `[0-9a-f]+`)
)

// describeRefusal converts an error that a user must fix to a result. It returns other errors unchanged.
func describeRefusal(settings *imageupdate.Settings, err error) (lifecycle.SyncResult, error) {
	if !isRefused(err) {
		return lifecycle.SyncResult{}, fmt.Errorf("managing the Job for a scan: %w", err)
	}
	// Each attempt has another name, which would cause a status update.
	cause := fault.OneLine(jobName.ReplaceAllString(err.Error(), imageupdate.JobPrefix+"*"), 600)
	result := lifecycle.SyncResult{
		Status: metav1.ConditionFalse, Reason: candorv1alpha1.ReasonScanRefused, PollAfter: blockedRecheck,
		Message: fmt.Sprintf("The API server refused the Job that requests the scan: %s. Raise the quota, or exempt the Job from the policy.", cause),
	}
	if user := missingPermission.FindString(cause); user != "" {
		result.Reason = candorv1alpha1.ReasonScanForbidden
		result.Message = fixsetup.DescribeForbiddenScans(settings, user)
	}
	return result, nil
}
