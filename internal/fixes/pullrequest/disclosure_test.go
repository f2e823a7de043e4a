// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/judgment"
)

func TestPublicTextIsTheSameWithAndWithoutAnExploit(t *testing.T) {
	write := func(exploited int32, isPublic bool) []string {
		u := newFacts("").Update
		c := u.Status.Proposal
		c.Removed = &candorv1alpha1.VulnerabilitySet{Total: 2, Exploited: exploited}
		c.MinimumAgeTime = metav1.Unix(2e9, 0)

		d, row := Description{Update: u, OmitVulnerabilities: isPublic}, &judgment.Row{Update: u, Candidate: c, IsScanned: true}
		row.Other.Version = c.Tag
		return []string{Body(d), imageComment{Description: d, row: row}.describe(), describeGroup([]*judgment.Row{row}, isPublic)}
	}

	g := NewWithT(t)
	g.Expect(write(1, true)).To(Equal(write(0, true)))
	g.Expect(write(1, false)).To(HaveEach(ContainSubstring("too urgent to wait")))
	g.Expect(NamesVulnerabilities(write(1, true)[0])).To(BeFalse())
	g.Expect(NamesVulnerabilities("**The image reaches the minimum age only on 2033-05-18 03:33 UTC")).To(BeTrue(), "from an earlier version")
}

func TestARetryReadsTheVisibilityAgain(t *testing.T) {
	g, f := NewWithT(t), newFacts(candorv1alpha1.PullRequestOpen)
	f.Pull = &forge.PullRequest{State: forge.Open, Body: "0 critical, 1 high, 0 medium"}
	f.Record.LastPrivateTime = metav1.NewTime(f.Now)
	g.Expect(Next(f).Action).NotTo(Equal(ReadDisclosure))

	f.IsRetry = true
	g.Expect(Next(f).Action).To(Equal(ReadDisclosure))

	f.Disclosure = OmittedAsPublic
	found(&f)
	g.Expect(Next(f).Action).To(Equal(Revise))
}
