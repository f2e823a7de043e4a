// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/match"
)

func TestARuleThatTheEvidenceCannotNameIsAnnouncedOnce(t *testing.T) {
	l := newClusterTimeline(t, sinkserver.Webhook, candorv1alpha1.EventSuppressed)
	l.deliver()

	rules, _ := l.target.Rules("")
	l.target.Rules = func(string) (suppression.Rules, bool) { return rules, true }
	addRule := func(name string) {
		spec := &candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{"CVE-2026-1"}}
		rules = suppression.Join(rules, suppression.RulesOf(suppression.Rule{Kind: suppression.KindSuppression, Name: name, Spec: spec, Added: l.now}))
	}
	record := func(f *candorv1alpha1.Finding, name string) {
		f.Spec.History.Exceptions = append(f.Spec.History.Exceptions, candorv1alpha1.AppliedException{Rule: name, IDs: "CVE-2026-1"})
	}

	addRule("before-the-upgrade")
	f := l.create("web", partlySuppressed, l.withIDs(l.suppressed(l.newID("CVE-2026-1", "HIGH"))))
	l.Expect(l.deliver()).To(Equal([]string{"web Suppressed"}))
	record(f, "before-the-upgrade")
	l.Expect(l.deliver()).To(BeEmpty(), "the sink has heard of the rule with its ID")

	l.now = l.now.Add(time.Hour)
	before := f.DeepCopy()
	addRule("forever")
	record(f, "forever")
	l.Expect(HaveSameSuppressions(before, f)).To(BeFalse())
	l.Expect(l.deliver()).To(Equal([]string{"web Suppressed"}))
	l.Expect(l.bodies[len(l.bodies)-1]).To(match.Substrings("CVE-2026-1", "forever"))
	l.Expect(l.deliver()).To(BeEmpty())
}
