// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/receiver"
)

func TestNext_Signal(t *testing.T) {
	p := &candorv1alpha1.SignalPolicy{}
	onlyCritical := &candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{MinSeverity: candorv1alpha1.SeverityCritical}}
	staleAfter := policy.StaleAfter(p)
	firing := Signal{Policy: p, Received: &receiver.Signal{Severity: candorv1alpha1.SeverityHigh, Summary: "The disk is full."}}
	ending := Signal{Policy: p, Received: &receiver.Signal{Severity: candorv1alpha1.SeverityHigh, Resolved: true}}
	mild := Signal{Policy: p, Received: &receiver.Signal{Severity: candorv1alpha1.SeverityLow}}
	recent := Signal{Policy: p, LastTime: start.Add(time.Second - staleAfter)}
	expired := Signal{Policy: p, LastTime: start.Add(-staleAfter)}
	for name, test := range map[string]struct {
		// signals follow one that has opened the Finding.
		signals []Signal
		state   reader.WorkloadState
		want    candorv1alpha1.Outcome
		recheck time.Duration
	}{
		"a repeated signal keeps the Finding open":       {signals: []Signal{firing}, want: stillPresent},
		"a resolved signal resolves it":                  {signals: []Signal{ending}, want: resolved},
		"a signal below minSeverity resolves it":         {signals: []Signal{mild}, want: resolved},
		"a new signal reopens it":                        {signals: []Signal{ending, firing}, want: stillPresent},
		"it is checked again when the signal expires":    {signals: []Signal{recent}, want: stillPresent, recheck: time.Second},
		"it is stale when the signal has expired":        {signals: []Signal{expired}, want: isStale, recheck: staleAfter},
		"a new signal ends the stale state":              {signals: []Signal{expired, firing}, want: stillPresent},
		"a resolved Finding does not become stale":       {signals: []Signal{ending, expired}, want: resolved},
		"it is out of policy without its SignalPolicy":   {signals: []Signal{{LastTime: start}}, want: outOfPolicy},
		"it is out of policy if minSeverity is raised":   {signals: []Signal{{Policy: onlyCritical, LastTime: start}}, want: outOfPolicy},
		"it ends with its workload after the expiration": {signals: []Signal{expired}, state: reader.WorkloadGone, want: workloadGone},
		"it outlasts its workload until the expiration": {
			signals: []Signal{recent}, state: reader.WorkloadGone, want: stillPresent, recheck: time.Second,
		},
		"a terminating workload is checked again soon": {
			signals: []Signal{expired}, state: reader.WorkloadTerminating, want: isStale, recheck: shortRecheck,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := &fakeCluster{state: test.state}
			in := Input{ID: findings.WebhookIdentity("shop", "default", "disk", "Database", "orders", ""), Now: start, Lookup: c}
			var result Result
			for _, signal := range append([]Signal{firing}, test.signals...) {
				var err error
				in.Signal = &signal
				result, err = Next(c.finding, in)
				g.Expect(err).NotTo(HaveOccurred())
				c.finding = result.Finding
			}
			g.Expect(c.finding.Spec.Observed).To(Equal(test.want))
			if test.recheck == 0 {
				g.Expect(result.NextCheck).To(BeZero())
			} else {
				g.Expect(result.NextCheck).To(Equal(start.Add(test.recheck)))
			}
		})
	}
}
