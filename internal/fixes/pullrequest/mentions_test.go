// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestAPullRequestMentionsTheNewerVersionsNextToTheImagesName(t *testing.T) {
	for text, want := range map[string]string{
		"Update registry.test/shop/web Docker tag to v1.2.0":                  "1.2.0",
		"Bump web from 1.1.0 to 2.0.0 in /apps/staging":                       "2.0.0 1.1.0",
		"Update all\n| db | `1.0.0` → `3.0.0` |\n| web | `1.0.0` → `1.3.0` |": "1.3.0",
		"Update web\n\nThis moves to 1.0.5.":                                  "1.0.5",
		"Update web\n\nThis needs Kubernetes 1.30.0.":                         "",
		"Update web:1.0.0 Docker digest to abcdef0":                           "1.0.0",
		"Update web:1.0.0 Docker digest to 1234567":                           "",
		"Update webhook to v1.0.5":                                            "",
		"Update web-ui to v1.0.5":                                             "",
		"Update web to v0.9.0":                                                "",
		"Update web to v1.2.0-rc.1":                                           "",
		"Update web to 1.2.0-alpine":                                          "",
		"Update web to 1.0.5\n" + ownerMarker("x"):                            "",
	} {
		u := newFacts("").Update
		u.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "1.0.0", Digest: "sha256:abcdef012345"}}
		title, body, _ := strings.Cut(text, "\n")
		NewWithT(t).Expect(strings.Join(ListMentions(&forge.PullRequest{Title: title, Body: body}, u), " ")).To(Equal(want), text)
	}
}

func TestAPullRequestForAChartMentionsTheChart(t *testing.T) {
	u := newFacts("").Update
	u.Status.Proposal = nil
	u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart}
	u.Status.Origin = &candorv1alpha1.Origin{Chart: "store", ChartVersion: "4.1.0"}
	NewWithT(t).Expect(ListMentions(&forge.PullRequest{Title: "Update Helm release store to v4.3.1"}, u)).To(HaveExactElements("4.3.1"))
}

func TestLaterPullRequestsDisplaceNoTrackedOne(t *testing.T) {
	g, u := NewWithT(t), newFacts("").Update
	var others []Other
	var open []*forge.PullRequest
	for number := range int64(30) {
		open = append([]*forge.PullRequest{{Number: number + 1, Title: "Update web to v1.2.0"}}, open...)
		others, _ = Track(u, others, open, time.Time{})
	}
	g.Expect(others).To(HaveLen(candorv1alpha1.MaxOtherPullRequests))
	g.Expect(others[0].Number).To(BeEquivalentTo(1))
	_, hasChanged := Track(u, others, open, time.Time{})
	g.Expect(hasChanged).To(BeFalse())
}

func TestOnlyAUsersLastingClosingIsARefusal(t *testing.T) {
	g, dependabot := NewWithT(t), &forge.PullRequest{Branch: "dependabot/docker/web-1.2.0"}
	g.Expect(DeclinesNothing(&forge.PullRequest{Title: "Update web to v1.2.0 - autoclosed"}, nil)).To(BeTrue())
	g.Expect(DeclinesNothing(&forge.PullRequest{Title: "Update web to v1.2.0"}, nil)).To(BeFalse())
	g.Expect(DeclinesNothing(&forge.PullRequest{Title: "Update all", Body: "**Immortal**: It returns."}, nil)).To(BeTrue())
	for _, branch := range []string{"dependabot/docker/web-1.2.0", "dependabot-docker-web-1.2.0", "dependabot_docker_web-1.2.0"} {
		g.Expect(DeclinesNothing(&forge.PullRequest{Branch: branch}, []string{"Superseded by #12."})).To(BeTrue(), branch)
	}
	g.Expect(DeclinesNothing(dependabot, []string{"OK, I won't notify you again about this release."})).To(BeFalse())
}

func TestAWarningLeadsWithTheAdditionsUnlessTheRepositoryOmitsThem(t *testing.T) {
	g, f := NewWithT(t), newFacts("")
	proposes("1.2.0", candorv1alpha1.VerdictRejected, 0)(&f)
	c := imageupdate.FindVersion(f.Update, "1.2.0")
	c.Message = "1.2.0 adds CVE-2026-1234."
	c.Added = &candorv1alpha1.VulnerabilitySet{Total: 1, Exploited: 1, Top: []candorv1alpha1.Vulnerability{{ID: "CVE-2026-1234", Severity: "HIGH"}}}
	g.Expect(commentOnFirst(f, false).Text).
		To(MatchRegexp(`^\*\*Do not merge.*.web 1.2.0. removes .* adds 1 vulnerability, 1 with known exploits(?s).*CVE-2026-1234`))
	g.Expect(commentOnFirst(f, true).Text).
		NotTo(MatchRegexp("(?i)CVE|exploit|high"))
}
