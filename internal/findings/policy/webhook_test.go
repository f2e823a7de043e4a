// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestAPolicyReceivesSignalsWithinItsLimits(t *testing.T) {
	const week = 7 * 24 * time.Hour

	for spec, want := range map[string]struct {
		receives    bool
		staleAfter  time.Duration
		maxFindings int
	}{
		"providers: [webhook]":                                                        {false, week, 1000},
		"providers: [trivy], webhookReceiver: {}":                                     {false, week, 1000},
		"providers: [webhook], webhookReceiver: {}":                                   {true, week, 1000},
		"providers: [webhook], webhookReceiver: {staleAfterHours: 1, maxFindings: 5}": {true, time.Hour, 5},
	} {
		g := NewWithT(t)
		p := parsePolicy(t, spec)
		g.Expect(Receives(&p)).To(Equal(want.receives), spec)
		g.Expect(StaleAfter(&p)).To(Equal(want.staleAfter), spec)
		g.Expect(MaxFindings(&p)).To(Equal(want.maxFindings), spec)
	}
}
