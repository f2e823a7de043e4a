// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

func TestOnlyAPrefixWithAColonChangesTheCaseOfATitle(t *testing.T) {
	for want, prefix := range map[string]string{"Update web": "", "fix(deps): update web": "fix(deps): ", "[OPS-1] Update web": "[OPS-1]"} {
		NewWithT(t).Expect(WithPrefix("Update web", &candorv1alpha1.FixRules{TitlePrefix: prefix})).To(Equal(want))
	}
}

func TestAnotherPullRequestMustMentionTheVersion(t *testing.T) {
	g, running := NewWithT(t), candorv1alpha1.Artifact{Repository: "shop/web", Tag: "1.0.0"}
	newer, rebuilt := &candorv1alpha1.Candidate{Tag: "1.0.5"}, &candorv1alpha1.Candidate{Tag: "1.0.0", Digest: "sha256:abcdef012345"}
	g.Expect(MayPropose(&forge.PullRequest{Title: "Update all", Body: "| web | `1.0.0` -> `1.0.5` |"}, running, newer)).To(BeTrue())
	g.Expect(MayPropose(&forge.PullRequest{Title: "Update web to v1.0.50"}, running, newer)).To(BeFalse())
	g.Expect(MayPropose(&forge.PullRequest{Title: "Update web to 1.0.5", Body: ownerMarker("x")}, running, newer)).To(BeFalse())
	g.Expect(MayPropose(&forge.PullRequest{Title: "Update web:1.0.0 digest to abcdef0"}, running, rebuilt)).To(BeTrue())
	g.Expect(MayPropose(&forge.PullRequest{Title: "Update web:1.0.0 digest to 1234567"}, running, rebuilt)).To(BeFalse())
}
