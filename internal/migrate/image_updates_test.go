// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"encoding/json"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// readStored returns parts of the statuses that a manager of version 0.4.0 has stored, by the name of the image.
func readStored(g *WithT) map[string]*candorv1alpha1.ImageUpdateStatus {
	data, err := os.ReadFile("testdata/imageupdates-0.4.0.json")
	g.Expect(err).NotTo(HaveOccurred())
	var stored map[string]*candorv1alpha1.ImageUpdateStatus
	g.Expect(json.Unmarshal(data, &stored)).To(Succeed())
	return stored
}

func TestAStoredImageUpdateGetsItsTypedFieldsOnce(t *testing.T) {
	g := NewWithT(t)
	stored := readStored(g)
	for name, kind := range map[string]candorv1alpha1.SearchKind{"web": "Tags", "legacy": "Tags", "static": "Tags", "store": "Chart", "tool": "None"} {
		ImageUpdateStatus(stored[name])
		g.Expect(stored[name].RegistryCheck).To(And(HaveField("Kind", kind), HaveField("InputsHash", MatchRegexp(`^[0-9a-f]{16}$`))), name)
	}
	g.Expect(stored["web"].Candidates).To(ConsistOf(HaveField("Reason", BeEmpty())))
	g.Expect(stored["legacy"].Candidates).To(ConsistOf(HaveField("Verdict", BeEmpty())))
	g.Expect(stored["static"].Candidates).To(ConsistOf(HaveField("Verdict", BeEmpty())))

	chart := stored["store"]
	g.Expect(chart.RegistryCheck).To(And(HaveField("ReleaseHash", "394ad7273727553b"), HaveField("RevisionHash", "8d466a3888d1dc46")))
	g.Expect(chart.Candidates).To(ConsistOf(*chart.Proposal))
	g.Expect(chart.Proposal.Chart.NotCompared).To(Equal("containers that depend on values from Secret db"))

	chart.Proposal.Message += " Not compared: a later wording."
	converted := chart.DeepCopy()
	ImageUpdateStatus(chart)
	g.Expect(chart).To(Equal(converted))
}

func TestAChartWithoutCandidatesCanStillSetTheImage(t *testing.T) {
	for reason, want := range map[string]string{"VersionsListed": "Reproduced", "ChartNotReproduced": "Reproduced", "ChartUnauthorized": "Unconfirmed"} {
		check := &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart}
		ImageUpdateStatus(&candorv1alpha1.ImageUpdateStatus{RegistryCheck: check, Conditions: []metav1.Condition{{Type: "ChartAvailable", Reason: reason}}})
		NewWithT(t).Expect(check.ChartState).To(BeEquivalentTo(want), reason)
	}
}

// The imageupdate package of each commit has computed the name, spec, verdicts and hashes in its file. Never update the files.
func TestAStoredImageUpdateIsScannedAgainOnlyIfItLacksBuildDates(t *testing.T) {
	for commit, isDue := range map[string]bool{"452cc63e": true, "efe0f71a": true, "eab1ddab": false} {
		t.Run(commit, func(t *testing.T) { expectScan(NewWithT(t), "testdata/imageupdate-"+commit+".json", isDue) })
	}
}

func expectScan(g *WithT, file string, isDue bool) {
	data, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred())
	var stored struct {
		Findings []*candorv1alpha1.Finding   `json:"findings"`
		Update   *candorv1alpha1.ImageUpdate `json:"update"`
	}
	g.Expect(json.Unmarshal(data, &stored)).To(Succeed())
	u := stored.Update
	inventory := imageupdate.Inventory{
		Settings: &imageupdate.Settings{Policy: "default", Provider: "trivy"}, Findings: stored.Findings, Existing: []candorv1alpha1.ImageUpdate{*u},
		OriginOf: func(candorv1alpha1.WorkloadReference) string { return imageupdate.OriginKey(u.Status.Origin) },
	}
	unassessed := u.Spec
	unassessed.Urgency, unassessed.FixableHash = candorv1alpha1.Urgency{}, "" // these come from the report
	g.Expect(inventory.Specs()).To(Equal(map[string]candorv1alpha1.ImageUpdateSpec{u.Name: unassessed}))

	inventory.OriginOf = func(w candorv1alpha1.WorkloadReference) string {
		return imageupdate.OriginKey(&candorv1alpha1.Origin{Kind: "Application", Name: w.Name})
	}
	u.Spec = inventory.Specs()[u.Name]
	g.Expect(u.Spec.Containers).To(ConsistOf(HaveField("Name", u.Status.Origin.Name)))

	proposal := u.Status.Proposal.DeepCopy()
	ImageUpdateStatus(&u.Status)
	Scans(&u.Status)
	g.Expect(u.Status.Proposal).To(Equal(proposal))
	g.Expect(imageupdate.IsScanCurrent(u)).To(BeTrue())
	plan := imageupdate.PlanScan(u, nil, u.Status.Scan.EndTime.Add(time.Hour))
	if isDue {
		g.Expect(plan.Due).NotTo(BeEmpty())
		g.Expect(plan.Candidates).To(HaveEach(HaveField("Verdict", BeEmpty())))
		return
	}

	g.Expect(plan.Due).To(BeEmpty())
	g.Expect(plan.Candidates).To(HaveExactElements(HaveField("Verdict", candorv1alpha1.VerdictTradeOff),
		HaveField("Verdict", candorv1alpha1.VerdictRejected), HaveField("Verdict", candorv1alpha1.VerdictBetter)))
	for _, c := range plan.Candidates {
		g.Expect(imageupdate.Outlook{}.AdditionsHash(c, nil)).To(Equal(c.AdditionsHash))
	}
	g.Expect(imageupdate.ChooseFor(u, nil)).To(Equal(u.Status.Proposal))
}

func TestARejectionForPlatformsIsCheckedAgainIfItLacksBuildDates(t *testing.T) {
	earlier := candorv1alpha1.Candidate{Tag: "2.1", Verdict: candorv1alpha1.VerdictRejected, MissingPlatforms: "linux/mips64le"}
	current := earlier
	current.BuildDates = &candorv1alpha1.BuildDates{}
	status := candorv1alpha1.ImageUpdateStatus{Candidates: []candorv1alpha1.Candidate{earlier, current}}

	Scans(&status)
	NewWithT(t).Expect(status.Candidates).To(HaveExactElements(candorv1alpha1.Candidate{Tag: "2.1"}, current))
}

func TestAScanWithOneJobForAllImagesEndsAndKeepsItsJobForDeletion(t *testing.T) {
	g, start := NewWithT(t), metav1.NewTime(time.Unix(1e9, 0))
	combined := candorv1alpha1.ImageUpdateStatus{Scan: &candorv1alpha1.CandidateScan{Job: "all", StartTime: start}}
	current := candorv1alpha1.ImageUpdateStatus{Scan: &candorv1alpha1.CandidateScan{Job: "a", Jobs: []string{"a", "b"}, StartTime: start}}

	Scans(&combined)
	Scans(&current)
	g.Expect(combined.Scan).To(And(HaveField("Jobs", ConsistOf("all")), HaveField("EndTime", start)))
	g.Expect(current.Scan).To(And(HaveField("Jobs", HaveLen(2)), HaveField("EndTime", BeZero())))
}

func TestAnUrgencyWithoutTheHashOfItsExploitsIsAssessedAgain(t *testing.T) {
	for urgency, want := range map[candorv1alpha1.Urgency]string{
		{Exploited: true}:                    "",
		{Exploited: true, ExploitsHash: "a"}: "stored",
		{}:                                   "stored",
	} {
		spec := ImageUpdateSpec(candorv1alpha1.ImageUpdateSpec{Urgency: urgency, UrgencyHash: "stored"})
		NewWithT(t).Expect(spec.UrgencyHash).To(Equal(want), "%+v", urgency)
	}
}

func TestOnlyTheFailuresOfAnImageThatHadStartedStay(t *testing.T) {
	ended := metav1.NewTime(time.Unix(1e9, 0))
	for stored, want := range map[candorv1alpha1.Rollout]candorv1alpha1.RolloutState{
		{Cause: "Crash"}:                           candorv1alpha1.RolloutFailed,
		{Cause: "ImagePull"}:                       candorv1alpha1.RolloutBlocked,
		{Cause: "Deadline"}:                        candorv1alpha1.RolloutStarting,
		{Cause: "Deadline", EndTime: ended}:        candorv1alpha1.RolloutFailed,
		{Cause: "Deployer"}:                        candorv1alpha1.RolloutStarting,
		{Cause: "Deployer", ChartVersion: "7.1.0"}: candorv1alpha1.RolloutFailed,
	} {
		stored.State, stored.FailureTime = candorv1alpha1.RolloutFailed, ended
		status := candorv1alpha1.ImageUpdateStatus{Rollouts: []candorv1alpha1.Rollout{stored}}
		ImageUpdateStatus(&status)
		NewWithT(t).Expect(status.Rollouts[0].State).To(Equal(want), "%+v", stored)
	}
}
