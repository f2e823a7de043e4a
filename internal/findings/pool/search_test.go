// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestASearchFindsFailedAndExceptedRules(t *testing.T) {
	p, reportType := New(1<<30), openreports.Reports()
	for name, outcome := range map[string]string{"failing": "fail", "passing": "pass", "excepted": "skip"} {
		result := builder.Result("kyverno", "no-root", "pods", outcome, "high")
		if name == "excepted" {
			result["properties"] = map[string]any{"exceptions": "allow"}
		}
		p.Add(reportType, builder.OpenReport("team-a", name, []any{result}, builder.Scope("Deployment", name)))
	}
	subjects := p.FindSubjects(reportType.Provider, func(id string) bool { return id == "no-root/pods" })
	NewWithT(t).Expect(subjects).To(ConsistOf(HaveField("Name", "failing"), HaveField("Name", "excepted")))
}
