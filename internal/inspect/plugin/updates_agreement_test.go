// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/test/support/bodies"
)

// The parts of an ImageUpdate's status, in YAML's flow style. The image has CVE-1, which is exploited, and CVE-2.
const (
	exploitedSet = "{total: 1, exploited: 1, bySeverity: {critical: 1}, top: [{id: CVE-1, severity: CRITICAL, exploited: true}]}"
	lesserSet    = "{total: 1, bySeverity: {high: 1}, top: [{id: CVE-2, severity: HIGH}]}"
	withProposal = "proposal: {tag: v2, digest: new, removed: " + exploitedSet + ", remaining: " + lesserSet + "}, "
	withTradeOff = "tradeOff: {tag: v2, verdict: TradeOff, removed: " + exploitedSet + ", added: {total: 1, top: [{id: CVE-9, severity: CRITICAL}]}}, "
	young        = "tag: v2, verdict: Better, minimumAgeTime: '2026-12-04T12:00:00Z', "
	withYoung    = "candidates: [{" + young + "removed: {total: 1, top: [{id: CVE-1}]}}], "
	withEarly    = "proposal: {" + young + "removed: " + exploitedSet + "}, "
	withUnstaged = "candidates: [{tag: v2, verdict: Better, stagingResult: {state: Pending}, removed: {total: 1, top: [{id: CVE-1}]}}], "
	storedRemedy = "The stored remedy."

	withOldScan    = "proposal: {tag: v2, verdict: Better, scanTime: '2020-01-01T00:00:00Z', removed: " + exploitedSet + "}, "
	withProven     = "candidates: [{tag: v3}, {tag: v2, verdict: Better, removed: " + exploitedSet + "}], "
	withMerged     = "pullRequest: {state: Merged, tag: v2, url: '" + pullRequestURL + "'}, "
	withManualSync = "origin: {kind: Application, obstacle: {kind: Application, namespace: argocd, name: web, cause: ManualSync}}, "
	withOperator   = "advice: {action: ChangeResource, message: Change the resource.}, "
)

func withOpen(fields string) string {
	return "pullRequest: {state: Open, url: '" + pullRequestURL + "', " + fields + "}, "
}

func withCondition(conditionType, status, reason string) string {
	return fmt.Sprintf("conditions: [{type: %s, status: '%s', reason: %s, message: %s}], ", conditionType, status, reason, storedRemedy)
}

type stepCase struct {
	status string
	state  nextstep.State
	text   string
}

func listStepCases() []stepCase {
	var cases []stepCase
	// each adds a case for each value that can take the place of the $ in a status.
	each := func(status string, state nextstep.State, values string) {
		for value := range strings.FieldsSeq(values) {
			cases = append(cases, stepCase{strings.ReplaceAll(status, "$", value), state, storedRemedy})
		}
	}
	const chartFailures = "ChartNotFound ChartUnauthorized ChartUnavailable ChartInvalid ChartDigestMismatch ChartNotReproduced ChartNotComparable"
	search := withCondition("Ready", "False", "$")
	each(search, nextstep.Waiting, "Scanning RegistryRateLimited")
	each(search, nextstep.NeedsPerson, "NoBetterImage NoCandidates TagNotVersioned")
	each(search, nextstep.Declined, "ImageIgnored")
	each(search, nextstep.Blocked, "Failed ScanForbidden ScanRefused ScanIncomplete DeferralAtRisk "+chartFailures)
	each(search, nextstep.Blocked, "RegistryUnauthorized RepositoryNotFound RegistryUnavailable TooManyTags")

	// The condition has both sides of a rejection.
	advice := "advice: {action: $, message: The advice.}, " + withCondition("Ready", "True", "NoBetterImage")
	each(advice, nextstep.NeedsPerson, "Rebuild ChangeBaseImage DeployBuild ChangeTag CopyTag ChangeRelease ChangeResource UpdateInstallation UpdateAddOn")
	advice = "advice: {action: $, message: " + storedRemedy + "}, "
	each(advice+withCondition("Ready", "False", "Scanning"), nextstep.NeedsPerson, "ApproveInstallPlan UpdateOperator")
	each(advice+withCondition("Ready", "True", "NoCandidates"), nextstep.Waiting, "AwaitFix")
	each(advice+withCondition("Ready", "True", "NoCandidates"), nextstep.NeedsPerson, "Mitigate")
	each(withProposal+advice+withCondition("PullRequest", "False", "OriginNotFound"), nextstep.NeedsPerson, "Restart")

	git := withProposal + withCondition("PullRequest", "False", "$")
	each(git, nextstep.Waiting, "PullRequestMerged PullRequestClosed PullRequestLimitReached RolloutPending GitRateLimited")
	each(git, nextstep.NeedsPerson, "AuditOnly ImageNotEditable ChartVersionNotEditable OriginNotSupported PromotionRequired RestartRequired")
	each(git, nextstep.Declined, "PullRequestDeclined")
	each(git, nextstep.Blocked, "GitMisconfigured GitHostNotAllowed GitUnauthorized GitNotFound GitRefused GitUnavailable "+chartFailures)
	each(git, nextstep.Blocked, "PullRequestConflict ImageNotInGit ImageAmbiguous RenderFailed")
	each(git, nextstep.Blocked, "OriginNotFound OriginNotConfirmed SourcePinned RepositoryNotAllowed")
	each(git+withOpen(""), nextstep.Blocked, "GitUnauthorized")
	each(git+withOpen(""), nextstep.Waiting, "RolloutPending")
	each(withTradeOff+withCondition("PullRequest", "False", "$"), nextstep.NeedsPerson, "DraftNotSupported")

	wait := withProposal + "pullRequest: {wait: {reason: $, }}, " + withCondition("PullRequest", "False", "PullRequestLimitReached")
	each(wait, nextstep.Waiting, "Budget MoreUrgent Scan Pace")
	each(wait, nextstep.Blocked, "OpenLimit")

	open, leftAlone := withCondition("PullRequest", "True", "PullRequestOpen"), withCondition("PullRequest", "True", "PullRequestLeftAlone")
	return append(cases, []stepCase{
		{withProposal + withOpen("caveat: Superseded, ") + leftAlone, nextstep.NeedsPerson, "another version supersedes it"},
		{withProposal + withOpen("caveat: Outdated, ") + leftAlone, nextstep.NeedsPerson, "no longer matches its scan"},
		{withProposal + withOpen("caveat: Conflicting, ") + leftAlone, nextstep.NeedsPerson, "Resolve the conflicts"},
		{withProposal + withOpen("caveat: ChecksFailed, checks: {failed: e2e-tests}") + leftAlone, nextstep.NeedsPerson, "e2e-tests"},
		{withProposal + withOpen("caveat: ChangesRequested, ") + leftAlone, nextstep.NeedsPerson, "Settle the request for changes"},
		{withProposal + withOpen("tag: v2, mergePlan: {merger: Person, reason: NoProbe}"), nextstep.Ready, "yourself, because"},
		{withProposal + withOpen("tag: v2, mergePlan: {merger: Candor, reason: Schedule}"), nextstep.Waiting, "Candor merges"},
		{withProposal + withOpen("tag: v2, mergePlan: {merger: Candor, reason: Rules}, checks: {hold: Approval}"), nextstep.NeedsPerson, "Review and approve"},
		{withProposal + withOpen("caveat: Retargeted, ") + leftAlone, nextstep.NeedsPerson, "whose base branch"},
		{withProposal + withOpen("caveat: Retitled, ") + leftAlone, nextstep.NeedsPerson, "a user may have edited"},
		{withProposal + withOpen("declinedTags: [v3]") + open, nextstep.NeedsPerson, "reverted an earlier update"},
		{withOldScan + withOpen("") + open, nextstep.Waiting, "The last complete scan is from 2020"},
		{withOpen("caveat: Rejected, ") + leftAlone, nextstep.NeedsPerson, "Candor has rejected"},
		{withOpen("caveat: Withdrawn, ") + leftAlone, nextstep.NeedsPerson, "may no longer be in the registry"},
		{withProposal + withOpen("caveat: ChecksUnreadable, ") + open, nextstep.NeedsPerson, "Look at the checks"},
		{withProposal + withOpen("") + open, nextstep.Ready, pullRequestURL},
		{withProposal + withOpen("shared: true, judgedCommit: c") + open, nextstep.Ready, pullRequestURL},
		{withProposal + "pullRequest: {judgedCommit: c, url: '" + pullRequestURL + "'}, " + open, nextstep.Ready, pullRequestURL},
		{withProposal + withOpen("leftAlone: true, judgedCommit: c") + leftAlone, nextstep.Ready, pullRequestURL},
		{withProposal + withOpen("external: true") + open, nextstep.NeedsPerson, "Review the other changes"},
		{withProposal + withOpen("draft: true") + open, nextstep.NeedsPerson, "Mark the draft"},
		{withProposal + withOpen("digest: earlier") + open, nextstep.Waiting, "has changed"},
		{withProposal + withOpen("") + withCondition("PullRequest", "False", "NoProposal"), nextstep.Waiting, "checking the proposal"},
		{withOpen("leftAlone: true") + leftAlone, nextstep.NeedsPerson, "No current scan"},
		{withProposal + "pullRequest: {state: Declined, tag: v2, declinedTags: [v2], url: '" + pullRequestURL + "'}", nextstep.Declined, "reopen"},
		{withProposal + withManualSync + withMerged + withCondition("PullRequest", "True", "PullRequestMerged"), nextstep.NeedsPerson, "argocd app sync"},
		{withProposal + withManualSync + withOpen("") + open, nextstep.Ready, "argocd app sync"},
		{withProposal + withOperator + withCondition("PullRequest", "False", "ImageNotInGit"), nextstep.NeedsPerson, "Change the resource."},
		{withProposal + withOperator + withCondition("PullRequest", "False", "OriginNotFound"), nextstep.Blocked, "Change the resource."},
		{withProposal + withOperator, nextstep.NeedsPerson, "Change the resource."},
		{withProven + withCondition("Ready", "False", "RegistryRateLimited"), nextstep.Waiting, "image v2 removes 1 exploited"},
		{withProposal + "pullRequest: {state: Reverted, declinedTags: [v2]}", nextstep.Declined, "reverted"},
		{withProposal + withCondition("Ready", "True", "Proposed"), nextstep.NeedsPerson, "Deploy the new version"},
		{withYoung + withCondition("Ready", "True", "TooNew"), nextstep.Waiting, "12:00 UTC"},
		{withYoung + withOpen("tag: v2, external: true") + open, nextstep.Waiting, "Do not merge"},
		{withYoung + "pullRequest: {declinedTags: [v2]}, " + withCondition("Ready", "True", "TooNew"), nextstep.Declined, "closed"},
		{withUnstaged + withCondition("Ready", "True", "StagingFirst"), nextstep.Waiting, "taging"},
		{withEarly + withOpen("") + open, nextstep.Ready, "The image is new"},
		{withTradeOff + withCondition("Ready", "True", "TradeOff"), nextstep.NeedsPerson, "adds CVE-9"},
		{withTradeOff + withOpen("draft: true") + open, nextstep.NeedsPerson, "mark the draft"},
		{withTradeOff + withOpen("") + open, nextstep.NeedsPerson, "CVE-9 (CRITICAL)"},
		{withCondition("RegistryAvailable", "True", "TagsListed"), nextstep.Waiting, "not checked"},
		{withCondition("ChartAvailable", "True", "VersionsListed"), nextstep.Waiting, "not checked"},
		{"advice: {action: Rebuild, message: Get zlib 2., needs: zlib 2}, " + withCondition("Ready", "False", "ScanForbidden"), nextstep.Blocked, "zlib 2."},
		{status: "state: Obsolete, " + withCondition("Ready", "False", "Obsolete")},
	}...)
}

// printEverywhere returns the four outputs for images whose ImageUpdates have the same status. fix is about the first image.
func printEverywhere(t *testing.T, status string, images ...string) map[string]string {
	return printStatuses(t, images, slices.Repeat([]string{status}, len(images)), "CVE-1")
}

// printStatuses is like printEverywhere, but takes a status for each image, and the exploited IDs.
func printStatuses(t *testing.T, images, statuses []string, exploited ...string) map[string]string {
	s, target, list := storeStatuses(t, images, statuses, exploited...)

	outputs := map[string]string{"chat": bodies.ChatText(target.Plan(list, noon).Messages[0].Message)}
	outputs["updates"], _ = s.run(t, "updates", "-A")
	outputs["fix"], _ = s.run(t, "fix", "deployment/"+list[0].Name, "-n=team-a")
	page, _ := s.run(t, "export", "-A", "-o=html")
	outputs["page"] = regexp.MustCompile(`(?s)Fix first.*?</section>`).FindString(page)
	return outputs
}

// storeStatuses returns a cluster with a Finding and an ImageUpdate for each image, and a sink that awaits its summary.
func storeStatuses(t *testing.T, images, statuses []string, exploited ...string) (*storedResources, notify.Target, []*candorv1alpha1.Finding) {
	g, s := NewWithT(t), &storedResources{}
	earlier := metav1.NewTime(noon.Add(-time.Hour))
	target := notify.Target{Policy: &candorv1alpha1.SignalPolicy{}, Sink: candorv1alpha1.Sink{Name: "team", Type: candorv1alpha1.SinkSlack}}
	target.Policy.Namespace, target.Policy.Spec.Providers = "team-a", []string{"rhacs"}
	target.Policy.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionProviderAvailable, Status: metav1.ConditionTrue}}
	target.Policy.Status.Sinks = []candorv1alpha1.SinkStatus{{Name: "team", GreetingTime: earlier}}
	target.ReadFinding = func(f *candorv1alpha1.Finding) (*candorv1alpha1.Finding, bool) { return f, true }
	target.Read = func(f *candorv1alpha1.Finding) (notify.Details, bool) { return notify.Details{Finding: f}, true }
	var list []*candorv1alpha1.Finding
	for i, name := range images {
		status := statuses[i]
		name, tag, _ := strings.Cut(name, ":")
		f := new(newFinding(name, "CRITICAL"))
		entries := []findings.Entry{{ID: "CVE-1", Rank: findings.Critical, Package: "xz"}, {ID: "CVE-2", Rank: findings.High, Package: "tar"}}
		if !strings.Contains(status, "AwaitFix") && !strings.Contains(status, "Mitigate") {
			entries[0].Fixed, entries[1].Fixed = "2", "2"
		}
		scan := history.Scan{Entries: entries, Unsuppressed: entries, Filter: policy.Filter{MinRank: findings.High}, HasVersions: true}
		f.Spec.Source.Provider, f.Spec.History, f.Status.LastChangeTime = "rhacs", history.Update(nil, scan, earlier.Time).History, earlier
		f.Spec.Evidence.Artifact = candorv1alpha1.Artifact{Repository: name, Tag: cmp.Or(tag, "v1"), Digest: "running"}
		for _, id := range exploited {
			f.Spec.Evidence.Exploited = append(f.Spec.Evidence.Exploited, candorv1alpha1.ExploitedVulnerability{ID: id})
		}
		u := candorv1alpha1.ImageUpdate{ObjectMeta: f.ObjectMeta}
		u.Spec.Image, u.Spec.Containers = f.Spec.Evidence.Artifact, []candorv1alpha1.AffectedContainer{{Finding: name}}
		g.Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())
		addJudgments(&u)
		s.put(t, load.Findings, f)
		s.put(t, load.Updates, &u)
		list, target.Updates = append(list, f), append(target.Updates, u)
	}
	return s, target, list
}

func statesIn(output string) []nextstep.State {
	all := []nextstep.State{nextstep.Ready, nextstep.Waiting, nextstep.Blocked, nextstep.NeedsPerson, nextstep.Declined}
	output = strings.NewReplacer("Merge ", string(nextstep.Ready), "Review and merge ", string(nextstep.Ready)).Replace(output)
	return slices.DeleteFunc(all, func(s nextstep.State) bool {
		return !strings.Contains(output, string(s)) && !strings.Contains(output, s.Label())
	})
}

func TestChatUpdatesFixAndThePageAgreeOnTheNextStep(t *testing.T) {
	g := NewWithT(t)
	for _, c := range listStepCases() {
		for name, output := range printEverywhere(t, c.status, "web") {
			about := fmt.Sprintf("%s for %s:\n%s", name, c.status, output)
			if c.state == "" {
				g.Expect(statesIn(output)).To(BeEmpty(), about)
				continue
			}
			g.Expect(statesIn(output)).To(HaveExactElements(c.state), about)
			g.Expect(output).To(And(ContainSubstring(c.text), Not(MatchRegexp("(?i)trivy"))), about)
			g.Expect(strings.Contains(output, pullRequestURL)).To(Equal(strings.Contains(c.status, pullRequestURL)), about)
		}
	}
}

func TestEachReasonOfAnImageUpdateHasAStepCase(t *testing.T) {
	g, cases := NewWithT(t), fmt.Sprint(listStepCases())
	files, err := filepath.Glob("../../../api/candor/v1alpha1/*.go")
	g.Expect(err).NotTo(HaveOccurred())
	var source []byte
	for _, name := range files {
		content, err := os.ReadFile(name)
		g.Expect(err).NotTo(HaveOccurred())
		source = append(source, content...)
	}
	blocks := regexp.MustCompile(`// Reasons for .*ImageUpdate(?s:.*?)\n\)`).FindAllString(string(source), -1)
	for _, kind := range []struct{ field, constant, source string }{
		{"reason", `Reason\w+`, strings.Join(blocks, "")},
		{"reason", " WaitReason", string(source)},
		{"caveat", " Caveat", string(source)},
		{"action", " AdviceAction", string(source)},
	} {
		values := regexp.MustCompile(kind.constant+` += "(\w+)"`).FindAllStringSubmatch(kind.source, -1)
		g.Expect(values).NotTo(BeEmpty(), kind.constant)
		for _, value := range values {
			g.Expect(strings.Contains(cases, kind.field+": "+value[1]+",")).To(BeTrue(), "listStepCases lacks the %s %s", kind.field, value[1])
		}
	}
}

func TestNoOutputRecommendsAStepForAVulnerabilityThatItLeaves(t *testing.T) {
	g := NewWithT(t)
	outputs := printEverywhere(t, "proposal: {tag: v2, removed: "+lesserSet+", remaining: "+exploitedSet+"}, "+withOpen(""), "web")
	g.Expect(outputs).To(HaveEach(MatchRegexp("(?i)leaves CVE-1")))
	g.Expect(outputs["chat"]).NotTo(ContainSubstring("Merge"))
	g.Expect(outputs["page"]).To(MatchRegexp(`(?s)Update or rebuild web.*CVE-1.*Merge web.*CVE-2`))

	outputs = printEverywhere(t, withProposal+"pullRequest: {declinedTags: [v2]}", "web")
	g.Expect(outputs["chat"] + outputs["page"]).NotTo(ContainSubstring("v2"))
}

func TestACommonCauseOfWaitingIsStatedOnceAndWithoutADate(t *testing.T) {
	g := NewWithT(t)
	status := withProposal + "pullRequest: {wait: {reason: Budget}, nextCheckTime: '2031-01-01T00:00:00Z'}, " +
		strings.Replace(withCondition("PullRequest", "False", "PullRequestLimitReached"), storedRemedy, strings.Repeat("The cause. ", 10)+storedRemedy, 1)
	for _, output := range printEverywhere(t, status, "api", "web", "worker") {
		g.Expect(strings.Count(output, storedRemedy)).To(Equal(1), output)
		g.Expect(output).NotTo(ContainSubstring("2031"))
	}
}

func TestChatUpdatesAndThePageAgreeOnTheOrder(t *testing.T) {
	const (
		waiting  = withProposal + "pullRequest: {wait: {reason: Budget}}"
		declined = withProposal + "pullRequest: {declinedTags: [v2]}"
		partial  = "proposal: {tag: v2, removed: " + lesserSet + ", remaining: " + exploitedSet + "}"
	)
	g, images := NewWithT(t), []string{"app-a", "app-b", "app-c"}
	for _, c := range []struct{ statuses, exploited, order []string }{
		{[]string{waiting, declined, withProposal}, nil, []string{"app-c", "app-b", "app-a"}},
		{[]string{waiting, partial, withProposal}, nil, []string{"app-c", "app-b", "app-a"}},
		{[]string{partial, waiting, withProposal}, []string{"CVE-1"}, []string{"app-b", "app-c", "app-a"}},
	} {
		outputs := printStatuses(t, images, c.statuses, c.exploited...)
		_, outputs["chat"], _ = strings.Cut(outputs["chat"], "Next steps")
		delete(outputs, "fix")
		for name, output := range outputs {
			var order []string
			for _, image := range regexp.MustCompile(`app-[abc]`).FindAllString(output, -1) {
				if !slices.Contains(order, image) {
					order = append(order, image)
				}
			}
			g.Expect(order).To(Equal(c.order), "%s:\n%s", name, output)
		}
	}
}

func TestEachOutputThatSaysWhatAnUpdateRemovesSaysWhatItAdds(t *testing.T) {
	status := "proposal: {tag: v2, removed: " + exploitedSet + ", added: {total: 7, bySeverity: {high: 1, low: 6}}}, " + withOpen("")
	NewWithT(t).Expect(printEverywhere(t, status, "web")).To(HaveEach(MatchRegexp(`(?i)adds 7 \(1 high`)))
}
