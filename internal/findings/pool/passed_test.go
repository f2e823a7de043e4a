// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pool

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestReportsShareTheIDsOfPassedRules(t *testing.T) {
	g := NewWithT(t)
	p := New(1 << 30)
	web := p.Add(openreports.PolicyReports(), builder.KyvernoReport("team-a", "Pod", "web", "a=pass b=pass"))
	db := p.Add(openreports.PolicyReports(), builder.KyvernoReport("team-a", "Pod", "db", "a=pass c=pass"))
	g.Expect(web.Read("Pod", "web")).To(ConsistOf(HaveField("Passed", []string{"a", "b"})))
	g.Expect(db.Read("Pod", "db")).To(ConsistOf(HaveField("Passed", []string{"a", "c"})))
	g.Expect(p.contents.texts).To(HaveLen(3))

	p.Release(web)
	p.Release(db)
	g.Expect(p.contents.texts).To(BeEmpty())
	g.Expect(p.Usage().Needed).To(BeZero())
}
