// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"

	"github.com/go-logr/logr"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
)

// scanLog returns the logger for the scan of one of the images in status.scan.
func scanLog(ctx context.Context, u *candorv1alpha1.ImageUpdate, container string) logr.Logger {
	cause := "a candidate has no verdict, or needs a new one"
	if isRunning := len(scan.CandidatesOf(u, container)) > 0; isRunning {
		cause = "the candidates are compared with a recent scan of the running image"
	}

	return logf.FromContext(ctx).WithValues(
		"image", imageupdate.DescribeImage(u.Spec.Image),
		"scannedImage", imageupdate.DescribeImage(scan.Containers(u)[container]),
		"provider", imageupdate.ProviderOf(u),
		"cause", cause,
	)
}
