// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"sync"

	logf "sigs.k8s.io/controller-runtime/pkg/log"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// listLogger logs the results of list requests. It logs a failure only if the reason has changed, and a success only if it follows a
// failure.
type listLogger struct {
	mu     sync.Mutex
	reason string
}

// logResult logs the result of a list request. resource is either "pipelines" or "collectors".
func (l *listLogger) logResult(ctx context.Context, resource string, err error) {
	if errors.Is(err, fleetclient.ErrNotConfigured) { // Fleet Management is optional, and each resource that needs it reports this error
		return
	}
	reason := ""
	if err != nil {
		reason = fault.Of(err, fleetmanagementv1alpha1.ReasonSyncFailed).Reason
	}
	l.mu.Lock()
	last := l.reason
	l.reason = reason
	l.mu.Unlock()
	log := logf.FromContext(ctx).WithName("fleet").WithValues("resource", resource)
	switch {
	case reason == last:
	case err != nil:
		log.Info("Failed to list pipelines or collectors in Fleet Management, retrying", "reason", reason, "error", withoutResponse(err).Error())
	default:
		log.Info("Fleet Management is responding again")
	}
}
