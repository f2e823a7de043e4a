// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"time"

	"k8s.io/utils/clock"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

const (
	limitsInterval = time.Hour
	// shareOfRateLimit is the fraction of the stack's rate limit that Candor uses. The rest is left for other clients.
	shareOfRateLimit = 0.8
)

// LimitsAPI is the subset of the Fleet Management client that StackLimits needs.
type LimitsAPI interface {
	Available() error
	Limits(ctx context.Context) (fleetclient.Limits, error)
	SetRate(rps float64)
}

// StackLimits reads the stack's limits every hour, exports them as metrics, and adjusts the client's rate limit. If the API does not return
// a rate limit, the client uses its default.
type StackLimits struct {
	api     LimitsAPI
	clock   clock.WithTicker
	metrics *Metrics
	// recovered signals that the limits must be fetched again.
	recovered chan struct{}
}

// NewStackLimits returns a new StackLimits. No requests are sent until Start is called.
func NewStackLimits(api LimitsAPI, c clock.WithTicker, m *Metrics) *StackLimits {
	return &StackLimits{api: api, clock: c, metrics: m, recovered: make(chan struct{}, 1)}
}

// Recovered triggers an update of the limits. It does not block. Call it when the credentials change, because they may belong to a
// different stack.
func (l *StackLimits) Recovered() { signal(l.recovered) }

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (*StackLimits) NeedLeaderElection() bool { return true }

// Start implements manager.Runnable.
func (l *StackLimits) Start(ctx context.Context) error {
	ticker := l.clock.NewTicker(limitsInterval)
	defer ticker.Stop()
	for {
		l.update(ctx)
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		case <-l.recovered:
		}
	}
}

// update fetches and applies the stack's limits. If the request fails, the previous limits remain in effect.
func (l *StackLimits) update(ctx context.Context) {
	if l.api.Available() != nil {
		return
	}
	select {
	case <-l.recovered: // drop any signal triggered by Available, because this update already uses the new credentials
	default:
	}
	limits, err := l.api.Limits(ctx)
	if err != nil {
		logf.FromContext(ctx).V(1).Info("Failed to read the stack's limits", "error", err.Error())
		return
	}
	l.metrics.setStackLimits(limits)
	l.api.SetRate(shareOfRateLimit * limits.APIRequestsPerSecond)
}
