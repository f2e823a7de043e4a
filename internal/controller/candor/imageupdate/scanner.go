// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// scanner scans images that are not running. An image is named by its key in imageupdate.Containers. No method waits for a scan. An error
// that a user must fix is a *fault.Fault.
type scanner interface {
	// plan returns the part of status.scan that lists the images, if their scans are allowed. It starts nothing.
	plan(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, w workload, containers []string) (candorv1alpha1.CandidateScan, error)
	// read returns the state of each image in status.scan.
	read(ctx context.Context, u *candorv1alpha1.ImageUpdate) (scanState, error)
	// start requests the scans of some of those images. u is reconciled when they end.
	start(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, containers []string) error
	// release discards the requests, and removes them from status.scan.
	release(ctx context.Context, u *candorv1alpha1.ImageUpdate) error
	// explainFailure returns the next step for candidates whose scans have failed.
	explainFailure(u *candorv1alpha1.ImageUpdate) string
}

// scanState divides the containers of a running scan by their progress.
type scanState struct {
	unrequested, running []string
	finished             map[string]scanResult
	// lastRequest is set if the requests wait for each other. It is the current time while one of them has not been sent.
	lastRequest time.Time
}

// deadline returns the time at which the running containers have failed.
func (s scanState) deadline(scan *candorv1alpha1.CandidateScan) time.Time {
	if s.lastRequest.After(scan.StartTime.Time) {
		return s.lastRequest.Add(scanTimeout)
	}
	return scan.StartTime.Add(scanTimeout)
}

// scannerFor takes the value of spec.provider.
func (r *Reconciler) scannerFor(provider string) scanner {
	if runner := r.ScanAPIs[provider]; runner != nil {
		return apiScanner{r, runner}
	}
	return jobScanner{r}
}

// releaseScan discards the requests of the most recent scan.
func (r *Reconciler) releaseScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	if u.Status.Scan == nil {
		return nil
	}
	return r.scannerFor(u.Status.Scan.Provider).release(ctx, u)
}

// describeRefusal converts an error that a user must fix to a result. It returns other errors unchanged.
func describeRefusal(err error) (lifecycle.SyncResult, error) {
	f, isFault := errors.AsType[*fault.Fault](err)
	if !isFault {
		return lifecycle.SyncResult{}, err
	}
	result := notReady(f.Reason, f.Error())
	result.PollAfter = f.After
	return result, nil
}

func isRefused(err error) bool {
	f, isFault := errors.AsType[*fault.Fault](err)
	return isFault && isRefusal(f.Reason)
}

func isRefusal(reason string) bool {
	return reason == candorv1alpha1.ReasonScanForbidden || reason == candorv1alpha1.ReasonScanRefused ||
		reason == candorv1alpha1.ReasonRegistryRateLimited
}
