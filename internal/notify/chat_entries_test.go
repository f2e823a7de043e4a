// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
)

func TestOnlyAMissingScanComesWithItsRemedy(t *testing.T) {
	g, remedy := NewWithT(t), coverage.NeverScanned.Describe()
	entry := findings.Entry{ID: string(coverage.NeverScanned), Rank: findings.Critical, Message: "password=hunter2"}
	describe := func(provider string) string {
		w := rescan(2, knownEntries(), append(knownEntries(), entry))
		for _, f := range w.findings {
			f.Spec.Source.Provider = provider
			f.Status.Fingerprint = findings.Fingerprint(findings.Of(f))
		}
		messages := w.deliver(bodies.Sinks[sinkserver.Webhook], func(p *candorv1alpha1.SignalPolicy) { p.Spec.Providers = []string{provider} })
		g.Expect(messages).To(HaveLen(1))
		return bodies.ChatText(messages[0].Message)
	}
	g.Expect(describe(coverage.Provider)).To(HaveSuffix("is new in 2 workloads: Deployment/web-0, Deployment/web-1\n" + remedy))
	g.Expect(describe("trivy")).To(HaveSuffix("is new in 2 workloads: Deployment/web-0, Deployment/web-1"))
}
