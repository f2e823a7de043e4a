// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/render"
)

func TestADescriptionCountsExploitsOnlyIfSomeAreKnown(t *testing.T) {
	g, u := NewWithT(t), newFacts("").Update
	u.Status.Proposal.Removed = &candorv1alpha1.VulnerabilitySet{Total: 3}
	g.Expect(Body(Description{Update: u})).NotTo(ContainSubstring("exploit"))
	u.Status.Proposal.Removed.Exploited = 2
	g.Expect(Body(Description{Update: u})).To(ContainSubstring("With known exploits: 2."))
}

func TestATitleCountsTheFilesThatItDoesNotName(t *testing.T) {
	edit := manifest.Result{Places: []manifest.Place{{File: "apps/prod/api.yaml"}}, Edits: make([]manifest.Edit, 3)}
	NewWithT(t).Expect(Environment(edit, nil, nil, "east")).To(Equal(" in apps/prod/api.yaml and 2 other files (east)"))
}

func TestATitleNamesTheEnvironment(t *testing.T) {
	for _, c := range []struct{ file, directories, cluster, want string }{
		{"app/web.yaml", "app .github", "", ""},
		{"app/web.yaml", "app", "east", " (east)"},
		{"app/values-prod.yaml", "app", "", " in app/values-prod.yaml"},
		{"app/values.yaml", "app", "", ""},
		{"app/web-prod.yaml", "app", "", " in app/web-prod.yaml"},
		{"staging.yaml", "", "", " in staging.yaml"},
		{"prod/web.yaml", "dev prod", "", " in prod/web.yaml"},
		{"apps/prod/kustomization.yaml", "apps", "prod", " in apps/prod"},
		{"apps/stage/values.yaml", "apps", "east", " in apps/stage (east)"},
		{"apps/base/kustomization.yaml", "apps", "east", " in apps/base"},
		{"apps/@all #1/Chart.yaml", "apps", "", " in apps/-all-1"},
	} {
		var root []render.Entry
		for name := range strings.FieldsSeq(c.directories) {
			root = append(root, render.Entry{Name: name, IsDir: true})
		}
		edit := manifest.Result{Places: []manifest.Place{{File: c.file, Image: testEdit.Image}}, IsShared: strings.Contains(c.file, "base")}
		NewWithT(t).Expect(Environment(edit, root, make([]render.Entry, 2), c.cluster)).To(Equal(c.want))
	}
	only := []render.Entry{{Name: testEdit.Places[0].File}}
	NewWithT(t).Expect(Environment(testEdit, only, only, "")).To(BeEmpty())
}

func TestADescriptionLeadsWithTheGainOrWithTheCostOfATradeOff(t *testing.T) {
	g, u := NewWithT(t), newFacts("").Update
	c := u.Status.Proposal
	c.Removed = &candorv1alpha1.VulnerabilitySet{Total: 20, Exploited: 1, BySeverity: candorv1alpha1.SeverityCounts{High: 20}}
	g.Expect(Body(Description{Update: u})).To(MatchRegexp(`^\*\*In .web 1.0.5., the scan no longer finds 20 vulnerabilities.*1 with known exploits.*no added`))
	c.AddedSuppressed = &candorv1alpha1.VulnerabilitySet{Total: 1}
	g.Expect(Body(Description{Update: u})).To(And(ContainSubstring("suppressed vulnerabilities: 1"), Not(ContainSubstring("no added"))))

	c.Verdict = candorv1alpha1.VerdictTradeOff
	c.Added = &candorv1alpha1.VulnerabilitySet{Total: 1, Top: []candorv1alpha1.Vulnerability{{ID: "CVE-2026-1234", Severity: "HIGH"}}}
	u.Status.SetOffer(c)
	g.Expect(Body(Description{Update: u})).To(MatchRegexp(`^.*adds 1 vulnerability(?s).*nvd.nist.gov/vuln/detail/CVE-2026-1234.*Running.*Removed`))
	g.Expect(Body(Description{Update: u, OmitVulnerabilities: true})).NotTo(MatchRegexp("(?i)CVE|exploit|high"))
}

func TestADescriptionNamesNoOtherScanner(t *testing.T) {
	u := newFacts("").Update
	u.Spec.Provider = "rhacs"
	NewWithT(t).Expect(Body(Description{Update: u})).NotTo(MatchRegexp("(?i)trivy"))
}

func TestOnlyAChangeToCandorsOwnTextIsAnEdit(t *testing.T) {
	body := Body(Description{Update: newFacts("").Update, Owner: "me", Workloads: []string{ownerMarker("me")}})
	head := forge.Commit{ID: "1", Message: CommitMessage("Update", "b", nil)}
	opened := ObserveOpen(Record{Branch: "b"}, &forge.PullRequest{Title: "Draft: Update", Body: body + "\nA quick bot"}, head, "me")
	for pull, want := range map[forge.PullRequest]bool{
		{Title: "Update", Body: body}:                                       false,
		{Title: "[WIP] Update", Body: body + "\n\nSummary"}:                 false,
		{Title: "Update", Body: strings.ReplaceAll(body, "\n", "\r\n")}:     false,
		{Title: "Update it", Body: body}:                                    true,
		{Title: "Update", Body: "Mine\n" + body}:                            true,
		{Title: "Update", Body: strings.Replace(body, "revert", "undo", 1)}: true,
	} {
		NewWithT(t).Expect(ObserveOpen(opened, &pull, head, "me").LeftAlone).To(Equal(want), "%+v", pull)
	}
}

func TestARejectedPullRequestNamesTheCauseInsteadOfItsGain(t *testing.T) {
	g := NewWithT(t)
	f := newFacts("Open")
	open(&f)
	tradeOff(&f)
	body := Body(Description{Update: f.Update, Owner: "east"}) + "\n\nA bot's note"

	f.Update.Status.SetOffer(nil)
	judged("Rejected")(&f)
	f.Update.Status.Candidates[0].Message = "1.0.5 adds CVE-2099-1."
	step := Next(f)

	retracted := RetractedBody(body, step.Verdict, false)
	g.Expect(retracted).To(And(ContainSubstring("CVE-2099-1"), Not(ContainSubstring("removes")), HaveSuffix("A bot's note")))
	g.Expect(IsOwnBody(retracted, "east") && isTradeOffBody(retracted)).To(BeTrue(), "the markers must stay")
	g.Expect(RetractedBody(body, step.Verdict, true)).NotTo(ContainSubstring("CVE-2099-1"))

	f.Record.State = "Closed"
	g.Expect(f.reportRecord().Result.Message).To(ContainSubstring("CVE-2099-1"))
}
