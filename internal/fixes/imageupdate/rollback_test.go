// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// rolledBackFrom returns an ImageUpdate for shop/web:1.0.0 whose Finding has a rollback from the image in YAML.
func rolledBackFrom(image, status string) *candorv1alpha1.ImageUpdate {
	f := fromYAML[candorv1alpha1.Finding](
		"spec: {source: {kind: Deployment, name: web}, tracking: {rollbacks: [{time: '2027-01-04T10:00:00Z', from: {" + image + "}}]}}")

	u := updateWith(status)
	u.Spec.Rollbacks = listRollbacks(u.Spec.Image, []*candorv1alpha1.Finding{&f, &f})
	return u
}

func TestARollbackDeclinesTheVersionThatRan(t *testing.T) {
	const chart = "tag: 1.0.1, chart: {version: 2.0.0, images: [" + changesDB + ", " + changesWeb + "]}"
	for name, test := range map[string]struct {
		from, candidate string
		isDeclined      bool
	}{
		"the same tag, pushed again":      {"repository: shop/web, tag: 1.0.1, digest: a", "tag: 1.0.1, digest: b", true},
		"the same image under a new tag":  {"repository: shop/web, tag: 1.0.1, digest: a", "tag: 1.1.0, digest: a", true},
		"a chart that sets the image":     {"repository: shop/web, tag: 1.0.1, digest: a", chart, true},
		"a build of the running tag":      {"repository: shop/web, tag: 1.0.0, digest: a", "tag: 1.0.0, digest: a", true},
		"a build without a version":       {"repository: shop/web, tag: 77c0de1, digest: a", "tag: main, digest: a", true},
		"a later version":                 {"repository: shop/web, tag: 1.0.1, digest: a", "tag: 1.0.2, digest: b", false},
		"a later build of the same tag":   {"repository: shop/web, tag: 1.0.0, digest: a", "tag: 1.0.0, digest: b", false},
		"a later build without a version": {"repository: shop/web, tag: main, digest: a", "tag: main, digest: b", false},
		"another repository":              {"repository: shop/fips, tag: 1.0.1, digest: a", "tag: 1.0.1, digest: b", false},
	} {
		u := rolledBackFrom(test.from, "proposal: {"+test.candidate+"}, candidates: [{"+test.candidate+"}]")
		ApplyRollbacks(u, nil)

		got := []bool{u.Status.PullRequest.Declines(u.Status.Proposal), u.Status.PullRequest.Declines(&u.Status.Candidates[0])}
		NewWithT(t).Expect(got).To(HaveEach(test.isDeclined), name)
	}
}

func TestAReleaseGoesBackAsAWhole(t *testing.T) {
	web := rolledBackFrom("repository: shop/web, tag: 1.0.1", "")
	db := updateWith("candidates: [{tag: 1.0.1, chart: {version: 2.0.0, images: [" + changesDB + ", " + changesWeb + "]}}]")

	ApplyRollbacks(db, []*candorv1alpha1.ImageUpdate{web})
	NewWithT(t).Expect(IsRolledBack(&db.Status.Candidates[0])).To(BeTrue())
}

func TestARepairedChartIsAnotherRelease(t *testing.T) {
	const running = "from: {repository: %s, tag: 1.0.0}, to: {repository: %[1]s, tag: %s}"
	for name, test := range map[string]struct {
		// left lists the images from which workloads have gone back.
		left, app, exporter string
		isDeclined          bool
	}{
		"the release that ran":               {"app:1.1.0 exporter:1.5.0", "1.1.0", "1.5.0", true},
		"a repaired application":             {"app:1.1.0 exporter:1.5.0", "1.1.1", "1.5.0", false},
		"a repair that went back too":        {"app:1.1.1 app:1.1.0 exporter:1.5.0", "1.1.1", "1.5.0", true},
		"a second repair":                    {"app:1.1.1 app:1.1.0 exporter:1.5.0", "1.1.2", "1.5.0", false},
		"a later image that had no rollback": {"exporter:1.5.0", "1.6.0", "1.5.0", true},
		"the same tag of another image":      {"exporter:1.5.0", "1.5.0", "1.0.1", false},
	} {
		var rollbacks []candorv1alpha1.WorkloadRollback
		for image := range strings.FieldsSeq(test.left) {
			var r candorv1alpha1.WorkloadRollback
			r.From.Repository, r.From.Tag, _ = strings.Cut(image, ":")
			rollbacks = append(rollbacks, r)
		}
		c := fromYAML[candorv1alpha1.Candidate](
			"chart: {images: [{" + fmt.Sprintf(running, "app", test.app) + "}, {" + fmt.Sprintf(running, "exporter", test.exporter) + "}]}")

		NewWithT(t).Expect(FindRollback(rollbacks, candorv1alpha1.Artifact{}, &c) != nil).To(Equal(test.isDeclined), name)
	}
}

func TestAChangeThatADeployerHasUndoneIsToBeMadeInGit(t *testing.T) {
	const flux = "origin: {kind: Kustomization}, "
	for status, want := range map[string]string{
		"":   "deploy it yourself.",
		flux: "set it in Git.",
		flux + "pullRequest: {state: Closed, tag: 1.0.1, url: pull/1}, ": "set it in Git, as pull/1 did.",
		flux + "pullRequest: {state: Closed, tag: 1.0.2, url: pull/1}, ": "set it in Git.",
		flux + "pullRequest: {state: Merged, tag: 1.0.1, url: pull/1}, ": "deploy it yourself.",
	} {
		u := rolledBackFrom("repository: shop/web, tag: 1.0.1", status+"candidates: [{tag: 1.0.1}]")
		ApplyRollbacks(u, nil)

		NewWithT(t).Expect(DescribeDecline(u, u.Status.PullRequest, &u.Status.Candidates[0])).To(HaveSuffix(want), status)
	}
}

func TestOnlyANewerVersionIsARollback(t *testing.T) {
	g := NewWithT(t)
	g.Expect(rolledBackFrom("repository: shop/web, tag: 1.0.1", "").Spec.Rollbacks).To(HaveLen(1), "two Findings with the same rollback")
	g.Expect(rolledBackFrom("repository: shop/web, tag: 0.9.0", "").Spec.Rollbacks).To(BeEmpty())
	g.Expect(FindLatestRollback(rolledBackFrom("repository: shop/web, tag: 1.0.0, digest: earlier", ""))).To(BeNil())
}

func TestAMergedVersionGivesWayAfterItsRollback(t *testing.T) {
	g := NewWithT(t)
	u := rolledBackFrom("repository: shop/web, tag: 1.0.1",
		"pullRequest: {state: Merged, tag: 1.0.1}, candidates: [{"+removesOne+"tag: 1.0.1}, {"+removesOne+"tag: 1.0.2}]")
	ApplyRollbacks(u, nil)

	g.Expect(ChooseFor(u, nil)).To(haveTag("1.0.2"))
	g.Expect(DescribeDecline(u, nil, &u.Status.Candidates[0])).To(Equal("Deployment/web went back from web 1.0.1 on 2027-01-04, " +
		"so Candor does not propose this version again. To take the update after all, deploy it yourself."))
}

func TestClosingALargerUpdateIsNoObjectionToASmallerOne(t *testing.T) {
	for name, test := range map[string]struct {
		declined Decline
		version  string
		objects  bool
	}{
		"a closed patch, and a patch":            {Decline{Version: "1.0.1", URL: "u"}, "1.0.2", true},
		"a closed patch, and a minor update":     {Decline{Version: "1.0.1", URL: "u"}, "1.1.0", true},
		"a closed minor update, and a patch":     {Decline{Version: "1.1.0", URL: "u"}, "1.0.2", false},
		"a closed minor update, and another":     {Decline{Version: "1.1.0", URL: "u"}, "1.1.1", true},
		"a reverted minor update, and a patch":   {Decline{Version: "1.1.0", URL: "u", Reverted: true}, "1.0.2", true},
		"a minor update whose ending is unknown": {Decline{Version: "1.1.0"}, "1.0.2", true},
		"a closed major update":                  {Decline{Version: "2.0.0", URL: "u"}, "1.1.0", false},
		"a reverted major update":                {Decline{Version: "2.0.0", URL: "u", Reverted: true}, "1.0.2", true},
	} {
		pr := &candorv1alpha1.PullRequestStatus{DeclinedTags: []string{test.declined.Version}, DeclinedPullRequests: []Decline{test.declined}}
		_, objects := FindObjectingDecline(updateWith(""), pr, test.version)
		NewWithT(t).Expect(objects).To(Equal(test.objects), name)
	}
}

func TestARollbackIsDescribedWithoutADigestIfItHasATag(t *testing.T) {
	for from, want := range map[string]string{
		"tag: 1.0.1, digest: 'sha256:1'": "from web 1.0.1 on",
		"tag: main, digest: 'sha256:1'":  "from a build of web main on",
		"digest: 'sha256:1'":             "from web sha256:1 on",
	} {
		rollback := rolledBackFrom("repository: shop/web, "+from, "").Spec.Rollbacks[0]
		NewWithT(t).Expect(DescribeRollback(&rollback)).To(ContainSubstring(want))
	}
}
