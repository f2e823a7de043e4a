// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// withUpdates returns a working installation with one ImageUpdate for each status.
func withUpdates(t *testing.T, statuses ...string) *Cluster {
	c := newFixture().Cluster
	c.Updates.Items = nil
	for i, status := range statuses {
		u := addItem(&c.Updates)
		u.Namespace, u.Name = "shop", fmt.Sprint("image-", i)
		u.Spec.Containers = make([]candorv1alpha1.AffectedContainer, 1)
		NewWithT(t).Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())
	}
	return c
}

func inGit(reason, message string) string {
	return "proposal: {tag: v2}, conditions: [{type: PullRequest, status: 'False', reason: " + reason + ", message: " + message + "}]"
}

func TestEachCauseThatPreventsAPullRequestIsOneWarning(t *testing.T) {
	for _, reason := range []string{
		"OriginNotFound", "OriginNotSupported", "ImageNotEditable", "GitHostNotAllowed", "ImageNotInGit", "ChartUnavailable", "ReasonOfALaterVersion",
	} {
		report := Run(withUpdates(t, inGit(reason, "first"), inGit("RenderFailed", "other"), inGit(reason, "second")))
		NewWithT(t).Expect(report.namesWith(Warning)).To(ConsistOf("Git"), reason)
		NewWithT(t).Expect(report.Checks).To(ContainElement(HaveField("Details", ContainElements(
			And(HaveField("Resources", HaveLen(2)), HaveField("Message", MatchRegexp(reason+".*The first cause is: first$"))),
			Detail{Warning, []string{"ImageUpdate shop/image-1"}, "other"},
		))), reason)
	}
}

func TestUnreadableChecksAreOneWarningForARepository(t *testing.T) {
	unreadable := func(message string) string {
		return "proposal: {tag: v2}, pullRequest: {state: Open, url: URL, repositoryHash: a, caveat: ChecksUnreadable}, " +
			"conditions: [{type: PullRequest, status: 'True', reason: PullRequestOpen, message: " + message + "}]"
	}
	report := Run(withUpdates(t, unreadable("the permission"), unreadable("second")))
	NewWithT(t).Expect(report.Checks).To(ContainElement(And(HaveField("Name", "Git"), HaveField("Details", ContainElement(
		Detail{Warning, []string{"ImageUpdate shop/image-0", "ImageUpdate shop/image-1"}, "the permission"},
	)))))
}

func TestACommentThatCandorCannotAddIsAWarning(t *testing.T) {
	report := Run(withUpdates(t, "pullRequest: {needsComment: true}, conditions: [{type: PullRequest, reason: NoProposal, message: the scope}]"))
	NewWithT(t).Expect(report.Checks).To(ContainElement(HaveField("Details", ContainElement(
		Detail{Warning, []string{"ImageUpdate shop/image-0"}, "the scope"},
	))))
}

func TestABlockedSearchIsAWarningAndAWaitIsNone(t *testing.T) {
	g := NewWithT(t)
	blocked := Run(withUpdates(t, "conditions: [{type: Ready, status: 'False', reason: ScanFailed, message: why}]"))
	g.Expect(blocked.namesWith(Warning)).To(ConsistOf("Image updates"))
	g.Expect(Run(withUpdates(t, inGit("RolloutPending", "soon"), inGit("GitRateLimited", "later"), "")).Status).To(Equal(OK))
}

func TestDeployersAreNamedAndOnlyAStuckRolloutIsAWarning(t *testing.T) {
	const open = "proposal: {tag: v2}, pullRequest: {state: Open, url: URL, judgments: [{url: URL, version: v2, objection: None}]}"
	argo := func(cause string) string {
		return "origin: {kind: Application, namespace: argocd, name: web, " +
			"obstacle: {kind: Application, namespace: argocd, name: web, cause: " + cause + "}}, "
	}
	const flux = "origin: {kind: HelmRelease, namespace: shop, name: db}, "
	for _, test := range []struct {
		updates []string
		status  Status
		text    string
	}{
		{[]string{"origin: {message: unconfirmed}"}, Unused, "no Flux or Argo CD"},
		{[]string{argo("ManualSync") + open, flux + open, flux}, OK, "1 Argo CD Application in argocd; 1 Flux HelmRelease in shop.*argocd/web"},
		{[]string{flux + inGit("PullRequestMerged", "merged")}, OK, "Flux"},
		{[]string{argo("ManualSync") + inGit("PullRequestMerged", "merged")}, Warning, "argocd app sync argocd/web"},
		{[]string{argo("Failed") + open}, Warning, "argocd/web failed"},
	} {
		check := runRule(withUpdates(t, test.updates...), "Deployers", checkDeployers)
		NewWithT(t).Expect(check.Details[0]).To(And(HaveField("Status", test.status), HaveField("Message", MatchRegexp(test.text))), test.text)
	}
}

func TestARefusedCandidateIsAWarningUnlessTheProposalFixesEverything(t *testing.T) {
	const refused = "candidates: [{tag: v3, reason: Unavailable, message: refused}], "
	NewWithT(t).Expect(Run(withUpdates(t, refused+"proposal: {tag: v2}")).namesWith(Warning)).To(ConsistOf("Registries"))
	NewWithT(t).Expect(Run(withUpdates(t, refused+"proposal: {tag: v2, removesAllFixable: true}")).Status).To(Equal(OK))
}

func TestAFixedImageStillShowsThatTheSearchWorks(t *testing.T) {
	g := NewWithT(t)
	c := withUpdates(t, "state: Obsolete, origin: {kind: HelmRelease, namespace: shop, name: db}, conditions: [{type: RegistryAvailable, status: 'True'}]")
	c.Updates.Items[0].Spec.Containers = nil
	g.Expect(Run(c).namesWith(OK)).To(ContainElements("Registries", "Deployers"))

	c = withUpdates(t, "state: Obsolete, conditions: [{type: RegistryAvailable, status: 'False', reason: RegistryUnavailable}]")
	g.Expect(Run(c).Status).To(Equal(OK), "the image needs no search any more")
}
