// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/test/support/ready"
)

const (
	proposal    = "proposal: {tag: v2, removed: {total: 1, top: [{id: CVE-stdlib, severity: CRITICAL}]}, remaining: {total: 1}}, "
	pullRequest = proposal + "pullRequest: {state: Open, url: 'https://git.test/pull/7', " +
		"judgments: [{url: 'https://git.test/pull/7', version: v2, objection: None}]}"
)

// backlog is a cluster in which each namespace runs an image of the same name.
type backlog struct {
	load.Snapshot
	t *testing.T
}

// add adds an image whose packages each have a HIGH vulnerability. If status is set, the image has an ImageUpdate with those fields.
func (b *backlog) add(name, installed, status string, packages ...string) *candorv1alpha1.Evidence {
	f := newRecordedFinding(name, "trivy")
	f.Spec.Evidence.Artifact = candorv1alpha1.Artifact{Repository: name, Tag: "v1"}
	f.Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{Steps: []candorv1alpha1.UpgradeStep{{Packages: packages, Ecosystem: "golang"}}}
	for _, p := range packages {
		f.Spec.History.Open = append(f.Spec.History.Open, group("CVE-"+p, 8, nil))
		f.Spec.Evidence.Top = append(f.Spec.Evidence.Top,
			candorv1alpha1.Entry{ID: "CVE-" + p, Severity: "HIGH", Package: p, InstalledVersion: installed, FixedVersion: "1.0.9"})
	}
	b.Findings = append(b.Findings, f)
	if status != "" {
		u := candorv1alpha1.ImageUpdate{ObjectMeta: f.ObjectMeta}
		u.Spec.Image, u.Spec.Containers = f.Spec.Evidence.Artifact, []candorv1alpha1.AffectedContainer{{Finding: f.Name}}
		NewWithT(b.t).Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())
		ready.Confirm(&u, march(9).Time)
		b.Updates = append(b.Updates, u)
	}
	return f.Spec.Evidence
}

func (b *backlog) render(address string) string {
	b.Time = march(9).Time
	pages, err := ReadPages(b.t.Context(), &storedSource{snapshot: b.Snapshot})
	NewWithT(b.t).Expect(err).NotTo(HaveOccurred())
	return serve(pages, address, b.Time)
}

func (b *backlog) listTasks() (tasks []string) {
	for _, match := range regexp.MustCompile(`>((Merge|Update|Rebuild|Mitigate) [^<]+)</b>`).FindAllStringSubmatch(b.render(""), -1) {
		tasks = append(tasks, match[1])
	}
	return tasks
}

func TestFixFirstListsWhatTheReaderCanDoOnce(t *testing.T) {
	g, b := NewWithT(t), &backlog{t: t}
	b.add("queued", "1.0.0", proposal+"pullRequest: {wait: {reason: Budget}}", "stdlib")
	b.add("proxy", "1.0.0", pullRequest, "stdlib", "grpc")
	b.add("blog", "1.0.1", "", "yaml", "crypto")
	b.add("shop", "1.0.2", proposal+"conditions: [{type: PullRequest, reason: PullRequestDeclined}]", "yaml")
	b.add("operator", "1.0.0", "advice: {action: UpdateOperator}, conditions: [{type: Ready, reason: TagNotVersioned}]", "stdlib")
	g.Expect(b.listTasks()).To(HaveExactElements(
		"Merge proxy v1 → v2", "Update or rebuild blog:v1, shop:v1", "Update operator v1", "Update or rebuild proxy:v1", "Update queued v1 → v2"))
	overview := b.render("")
	g.Expect(overview).To(And(ContainSubstring(`href="https://git.test/pull/7"`), ContainSubstring("Upgrade yaml to 1.0.9, and 1 more package")))
	g.Expect(strings.Count(overview, "Upgrade yaml")).To(Equal(1))
}

func TestFixFirstFoldsTheAdviceToRebuildIntoOneLine(t *testing.T) {
	g, b := NewWithT(t), &backlog{t: t}
	for name, vulnerable := range map[string]string{"blog": "yaml", "shop": "zip"} {
		b.add(name, "1.0.0", "advice: {action: Rebuild, message: Rebuild with "+vulnerable+".}, conditions: [{type: Ready, reason: NoCandidates}]", vulnerable)
	}
	g.Expect(b.listTasks()).To(HaveExactElements("Rebuild blog:v1", "Rebuild shop:v1"))
	rows, folded, _ := strings.Cut(b.render(""), `<details class="advice">`)
	g.Expect(rows).NotTo(ContainSubstring("Rebuild with"))
	g.Expect(folded).To(MatchRegexp(`(?s)no better tag for blog, shop\..*</summary>.*Rebuild with yaml.*Rebuild with zip`))
}

func TestFixFirstListsAPullRequestForTwoImagesOnce(t *testing.T) {
	g, b := NewWithT(t), &backlog{t: t}
	b.add("api", "1.0.0", pullRequest, "stdlib")
	b.add("worker", "1.0.0", pullRequest, "stdlib")
	g.Expect(b.listTasks()).To(HaveExactElements("Merge api v1 → v2"))
	g.Expect(b.render("")).To(ContainSubstring("Runs in 2 containers"))
}

func TestAnUpdateHidesNoExploitThatItLeaves(t *testing.T) {
	g, b := NewWithT(t), &backlog{t: t}
	b.add("blog", "1.0.0", strings.ReplaceAll(pullRequest, "pull/7", "pull/8"), "stdlib")
	evidence := b.add("proxy", "1.0.0", pullRequest, "grpc", "stdlib")
	evidence.Exploited, b.Updates[1].Status.Proposal.Remaining.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-grpc"}}, 1
	g.Expect(b.listTasks()).To(HaveExactElements("Update or rebuild proxy:v1", "Merge proxy v1 → v2", "Merge blog v1 → v2"))
	g.Expect(b.render("")).To(MatchRegexp(`(?s)CVE-grpc.*Leaves 1, <b class="bad">1 exploited`))

	evidence.Top[0].FixedVersion, b.Findings[1].Spec.History.Open[0].NoFix = "", true
	g.Expect(b.listTasks()[0]).To(HavePrefix("Mitigate grpc"))
}

func TestEveryPageOfAnUpdateShowsWhyItIsBlocked(t *testing.T) {
	g, b := NewWithT(t), &backlog{t: t}
	b.add("blog", "1.0.0", pullRequest, "zip")
	b.add("shop", "1.0.0", proposal+"conditions: [{type: PullRequest, reason: GitHostNotAllowed, message: Allow <git>.}]", "stdlib")
	for _, address := range []string{"", "updates", "updates?state=Blocked", "updates?q=stdlib", "images", "finding?name=shop/web", "report.html"} {
		g.Expect(b.render(address)).To(ContainSubstring("Allow &lt;git&gt;."), address)
	}
	for _, address := range []string{"updates?state=ReadyToMerge", "updates?q=zip", "updates?namespace=blog"} {
		g.Expect(b.render(address)).To(And(ContainSubstring(">#7</a>"), Not(ContainSubstring("Allow"))), address)
	}
	b.Updates, b.Lacks = nil, sets.New(load.Updates)
	g.Expect(b.render("updates")).To(And(ContainSubstring("could be read"), Not(ContainSubstring("No updates"))))
}
