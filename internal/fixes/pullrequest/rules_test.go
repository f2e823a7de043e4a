// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestOnlyAPrefixWithAColonChangesTheCaseOfATitle(t *testing.T) {
	for want, prefix := range map[string]string{"Update web": "", "fix(deps): update web": "fix(deps): ", "[OPS-1] Update web": "[OPS-1]"} {
		NewWithT(t).Expect(WithPrefix("Update web", &candorv1alpha1.FixRules{TitlePrefix: prefix})).To(Equal(want))
	}
}

func TestNoLineOfACommitHasMoreThan100Characters(t *testing.T) {
	g := NewWithT(t)
	const title = "fix(deps): update kube-state-metrics to v2.10.1"
	g.Expect(JoinTitle(title, " in apps/prod")).To(Equal(title + " in apps/prod"))
	g.Expect(JoinTitle(title, " in clusters/production/eu-west/monitoring/kube-state-metrics")).
		To(Equal(title + " in .../eu-west/monitoring/kube-state-metrics"))

	branch := strings.Repeat("prefix/", 9) + strings.Repeat("n", 80) + "-0123456789"
	message := CommitMessage(JoinTitle(strings.Repeat("ü.", 80), " in a/"+strings.Repeat("b", 200)+" (east)"), branch, nil)
	g.Expect(message).NotTo(MatchRegexp(`.{101}|\.\n`))
	g.Expect(IsOwnCommit(message, branch)).To(BeTrue())
	g.Expect(IsOwnCommit(message, branch+"-2")).To(BeFalse())
	g.Expect(IsOwnCommit("Update\n\nCandor-Branch: "+branch, branch)).To(BeTrue(), "as version 0.7.0 wrote it")
}
