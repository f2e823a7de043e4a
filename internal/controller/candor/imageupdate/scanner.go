// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// scanner scans images that are not running. An image is named by its key in scan.Containers. No method waits for a scan. An error
// that a user must fix is a *fault.Fault.
type scanner interface {
	// plan returns the part of status.scan that lists the images, if their scans are allowed. It starts nothing.
	plan(
		ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, pod corev1.PodTemplateSpec, containers []string,
	) (candorv1alpha1.CandidateScan, error)
	// read returns the state of each image in status.scan.
	read(ctx context.Context, u *candorv1alpha1.ImageUpdate) (scan.Progress, error)
	// start requests the scans of some of those images. u is reconciled when they end.
	start(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, containers []string) error
	// release discards the requests, and removes them from status.scan.
	release(ctx context.Context, u *candorv1alpha1.ImageUpdate) error
}

// scanners holds the scanner for each provider.
type scanners struct {
	apis map[string]apiScanner
	jobs jobScanner
}

// of takes the value of spec.provider.
func (s scanners) of(provider string) scanner {
	if api, hasAPI := s.apis[provider]; hasAPI {
		return api
	}
	return s.jobs
}

// release discards the requests of the most recent scan.
func (s scanners) release(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	if u.Status.Scan == nil {
		return nil
	}
	return s.of(u.Status.Scan.Provider).release(ctx, u)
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
