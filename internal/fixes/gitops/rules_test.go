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

func TestAnotherPullRequestMustHaveTheSameVersionInTheSamePlaces(t *testing.T) {
	g := NewWithT(t)
	g.Expect(MayPropose(&forge.PullRequest{Title: "Update all", Body: "| web | `1.0.0` -> `1.0.5` |"}, "web", "1.0.5")).To(BeTrue())
	g.Expect(MayPropose(&forge.PullRequest{Title: "Update web to v1.0.50"}, "web", "1.0.5")).To(BeFalse())
	g.Expect(MayPropose(&forge.PullRequest{Title: "Update web to 1.0.5", Body: ownerMarker("x")}, "web", "1.0.5")).To(BeFalse())
	for other, want := range map[string]bool{
		"web:1.0.5 db:2": true, "web:1.0.5@sha256:ab db:2": true, "web:1.0.0 db:1.0.5": false, "web:1.0.5-rc1 db:2": false, "web:1.1.0 db:2": false,
	} {
		g.Expect(HasVersion([]byte(other), []byte("web:1.0.5 db:2"), "1.0.0", "1.0.5")).To(Equal(want), other)
	}
}

func TestAnEditOfAnotherImageWithTheSameVersionDoesNotCount(t *testing.T) {
	for other, want := range map[string]bool{
		"web:1.0.0 web-worker:1.0.5": false, "web:1.0.5 web-worker:1.0.0": true, "web:1.0.5 web-worker:1.0.5": true, "web:1.0.5 web-worker:2": true,
	} {
		NewWithT(t).Expect(HasVersion([]byte(other), []byte("web:1.0.5 web-worker:1.0.0"), "1.0.0", "1.0.5")).To(Equal(want), other)
	}
}
