// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Defaults for fields of spec.webhookReceiver.
const (
	defaultStaleAfterHours = 168
	defaultMaxFindings     = 1000
)

// Receives reports whether p accepts signals over HTTP. To accept signals, p must select the "webhook" provider and set
// spec.webhookReceiver.
func Receives(p *candorv1alpha1.SignalPolicy) bool {
	return p.DeletionTimestamp.IsZero() && p.Spec.WebhookReceiver != nil && slices.Contains(p.Spec.Providers, findings.ProviderWebhook)
}

// StaleAfter returns how long it takes for a Finding to become stale if its signal is not sent again.
func StaleAfter(p *candorv1alpha1.SignalPolicy) time.Duration {
	if r := p.Spec.WebhookReceiver; r != nil {
		return time.Duration(cmp.Or(r.StaleAfterHours, defaultStaleAfterHours)) * time.Hour
	}
	return defaultStaleAfterHours * time.Hour
}

// MaxFindings returns p's limit on the number of open Findings created from signals.
func MaxFindings(p *candorv1alpha1.SignalPolicy) int {
	if r := p.Spec.WebhookReceiver; r != nil {
		return int(cmp.Or(r.MaxFindings, defaultMaxFindings))
	}
	return defaultMaxFindings
}
