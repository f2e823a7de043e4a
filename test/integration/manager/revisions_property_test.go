// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

// revisionModel is the true state of a revision. For a workload that controls its pods directly, a revision is a pod with an image of
// its own.
type revisionModel struct {
	number   int
	replicas int32
	// ids holds the HIGH vulnerabilities of the revision's image. hasUnrated is true if the image also has one without a rating.
	ids        []string
	hasUnrated bool
	// isReported is true while the revision has a report. wasReported is true if it has had one since it was last scaled up.
	isReported, wasReported bool
	// isKnown is true if a report has ever shown that the revision is vulnerable. Candor must then recognize it without a report.
	isKnown bool
}

// workloadModel plays a random history of one workload.
type workloadModel struct {
	Workload
	// reusesTag is true if all images have the same tag.
	reusesTag bool
	// isLarge is true if each vulnerable image has so many entries that spec.evidence.top lists none of those in which the images differ.
	isLarge   bool
	random    *rand.Rand
	revisions []*revisionModel
	latest    int
	history   []string
	// outcome is the Finding's outcome at the last check.
	outcome candorv1alpha1.Outcome
}

// hasReplicaSets reports whether the revisions are ReplicaSets or ReplicationControllers, rather than pods.
func (m *workloadModel) hasReplicaSets() bool {
	return m.Kind == "Deployment" || m.Kind == "DeploymentConfig"
}

func (m *workloadModel) step(ctx context.Context) {
	i := m.random.IntN(max(len(m.revisions), 1))
	if len(m.revisions) > 1 && m.random.IntN(2) == 0 {
		i = len(m.revisions) - 1 - m.random.IntN(2)
	}
	actions := []string{
		"deploy", "deploy", "scale", "scale down", "scale down", "roll back", "scan", "scan", "scan", "delete report", "roll out",
	}
	action := actions[m.random.IntN(len(actions))]
	if len(m.revisions) == 0 || m.outcome == candorv1alpha1.OutcomeResolved && m.random.IntN(2) == 0 {
		action, i = "roll back", m.random.IntN(max(len(m.revisions), 1))
	}
	if len(m.revisions) == 0 || action == "deploy" {
		action, i = "deploy", len(m.revisions)
		r := &revisionModel{hasUnrated: m.random.IntN(4) == 0}
		for range m.random.IntN(3) {
			r.ids = append(r.ids, fmt.Sprint("CVE-", 1+m.random.IntN(5)))
		}
		if m.isLarge && len(r.ids) > 0 {
			for n := range 26 {
				r.ids = append(r.ids, fmt.Sprintf("CVE-0%02d", n))
			}
		}
		m.revisions = append(m.revisions, r)
	}
	r := m.revisions[i]
	switch action {
	case "deploy", "roll back":
		m.makeCurrent(ctx, i)
	case "roll out":
		m.rollOut(ctx, i)
	case "scale":
		m.setReplicas(ctx, i, 1+m.random.Int32N(5))
	case "scale down":
		m.setReplicas(ctx, i, 0)
	case "scan":
		m.scan(ctx, i)
	default:
		m.deleteReport(ctx, i)
	}
	m.history = append(m.history, fmt.Sprintf("%s %d %+v", action, i, *r))
}

func (m *workloadModel) makeCurrent(ctx context.Context, i int) {
	m.latest++
	m.revisions[i].number = m.latest
	m.setReplicas(ctx, i, 1)
}

// rollOut replaces all other revisions and their reports.
func (m *workloadModel) rollOut(ctx context.Context, i int) {
	m.makeCurrent(ctx, i)
	m.scan(ctx, i)
	for other, r := range m.revisions {
		if other != i && r.replicas > 0 {
			m.setReplicas(ctx, other, 0)
		}
		if other != i && r.isReported {
			m.deleteReport(ctx, other)
		}
	}
}

func (m *workloadModel) setReplicas(ctx context.Context, i int, replicas int32) {
	r := m.revisions[i]
	r.replicas, r.wasReported = replicas, replicas > 0 && (r.wasReported || r.isReported)
	switch {
	case m.hasReplicaSets():
		m.Scale(ctx, i, r.number, replicas)
	case replicas > 0 && m.reusesTag:
		m.RunPod(ctx, i, fmt.Sprint(i))
	case replicas > 0:
		m.RunTag(ctx, i, fmt.Sprint(i), fmt.Sprint(i))
	default:
		m.Delete(ctx, builder.Pod(m.Name, fmt.Sprintf("%s-%d", m.WorkloadName, i), nil, ""))
		if m.Kind != "StatefulSet" { // the garbage collector deletes a pod's report
			m.deleteReport(ctx, i)
		}
	}
}

func (m *workloadModel) deleteReport(ctx context.Context, i int) {
	m.Delete(ctx, m.Report(i, ""))
	m.forgetReport(i)
}

// forgetReport records that a revision's report was deleted or overwritten. All revisions of a StatefulSet share one report.
func (m *workloadModel) forgetReport(i int) {
	for other, r := range m.revisions {
		r.isReported = r.isReported && other != i && m.Kind != "StatefulSet"
	}
}

func (m *workloadModel) scan(ctx context.Context, i int) {
	r := m.revisions[i]
	if m.Kind == "StrimziPodSet" && r.replicas == 0 {
		return
	}
	entries := slices.Clone(r.ids)
	if r.hasUnrated {
		entries = append(entries, "CVE-9:UNKNOWN")
	}
	report := m.Report(i, fmt.Sprint(i), entries...)
	if m.reusesTag {
		AsLatest(report)
	}
	// Candor postpones some changes for a limited time after a scan. Other specs cover that delay.
	builder.UpdatedAt(Clock.Now().Add(-decide.RolloutTime))(report)
	m.Apply(ctx, report)
	m.forgetReport(i)
	r.isReported, r.wasReported = true, r.replicas > 0
}

// openIDs returns the IDs in an open Finding.
func (m *workloadModel) openIDs(f *candorv1alpha1.Finding) []string {
	if !m.isLarge {
		_, ids, _ := strings.Cut(FormatState(f), " ")
		return strings.Fields(ids)
	}
	if f == nil || !verify.IsOpen(f.Status.VerificationOutcome) {
		return nil
	}
	return historyIDs(f)
}

func historyIDs(f *candorv1alpha1.Finding) (ids []string) {
	for _, item := range history.OpenEntries(f.Spec.History) {
		ids = append(ids, item.ID)
	}
	return ids
}

// check compares the Finding with the model. If isGraceOver is true, no revision has changed for the grace period.
func (m *workloadModel) check(ctx context.Context, isGraceOver bool) {
	GinkgoHelper()
	var f *candorv1alpha1.Finding
	Eventually(func(g Gomega) {
		f = m.Read(ctx, "trivy", "app")
		isResolved := f != nil && slices.Contains(
			[]candorv1alpha1.Outcome{f.Status.VerificationOutcome, f.Spec.Observed}, candorv1alpha1.OutcomeResolved)
		for i, r := range m.revisions {
			if r.replicas > 0 && r.wasReported { // otherwise, the entries were never reported
				ids := m.openIDs(f)
				if isGraceOver && f != nil && f.Spec.Observed == candorv1alpha1.OutcomeStale {
					ids = historyIDs(f)
				}
				g.Expect(ids).To(ContainElements(slices.Compact(slices.Sorted(slices.Values(r.ids)))), "revision %d", i)
			}
			if r.replicas > 0 && isResolved {
				g.Expect(r.isKnown).To(BeFalse(), "revision %d is known to be vulnerable", i)
				if isGraceOver || m.outcome != candorv1alpha1.OutcomeResolved {
					g.Expect(r.isReported).To(BeTrue(), "revision %d has no report", i)
					g.Expect(r.ids).To(BeEmpty(), "revision %d", i)
				}
			}
		}
	}).Should(Succeed(), func() string { return m.describe(f) })
	if f == nil {
		return
	}
	m.outcome = f.Status.VerificationOutcome
	for i, r := range m.revisions {
		isNamed := f.Spec.Evidence.Artifact.Digest == fmt.Sprint("sha256:", i)
		r.isKnown = r.isKnown || len(r.ids) > 0 && (isNamed || r.wasReported)
	}
}

func (m *workloadModel) describe(f *candorv1alpha1.Finding) string {
	return fmt.Sprintf("%s %s (reusesTag: %t) is %q after\n%s\n",
		m.Kind, m.WorkloadName, m.reusesTag, FormatState(f), strings.Join(m.history, "\n"))
}

var _ = Describe("In random histories of rollouts, canaries, rollbacks, rescans and restarts", Label("scenario"), func() {
	It("a Finding has every entry that is running, and is resolved only with proof", func(ctx SpecContext) {
		t := NewTeam(ctx)
		var models []*workloadModel
		for seed := range uint64(20) {
			kind := []string{"Deployment", "DeploymentConfig", "StrimziPodSet", "StatefulSet", "StatefulSet"}[seed%5]
			models = append(models, &workloadModel{
				Workload: t.Workload(ctx, kind, fmt.Sprintf("seed%02d", seed)), random: rand.New(rand.NewPCG(seed, 0)),
				reusesTag: seed%5 == 4 || seed%10 == 2, isLarge: seed%20 >= 10,
			})
		}
		seen := map[string]bool{}
		checkAll := func() {
			for _, m := range models {
				previous := m.outcome
				m.check(ctx, false)
				seen[fmt.Sprintf("%s from %s to %s", m.Kind, previous, m.outcome)] = true
			}
		}
		for step := range 30 {
			isRestart := step%10 == 9 // a restart also begins a new grace period, so none ends in this loop
			if isRestart {
				Manager.Stop()
			}
			for _, m := range models {
				m.step(ctx)
			}
			if isRestart {
				StartManager(ctx)
			}
			Settle(ctx)
			checkAll()
			StepClock(ctx, decide.RolloutTime)
			Settle(ctx)
			checkAll()
		}
		Expect(slices.Collect(maps.Keys(seen))).To(ContainElements(
			"Deployment from Resolved to Stale", "StatefulSet from Resolved to Recurred", "StrimziPodSet from Resolved to Recurred"))

		By("resolving nothing that has no report for the grace period")
		Advance(ctx, Options.EvidenceGrace)
		for _, m := range models {
			m.check(ctx, true)
		}

		By("listing exactly the running entries, and counting the unrated ones, once every revision has a report")
		unrated := int32(0)
		for _, m := range models {
			if m.Kind == "StatefulSet" {
				m.rollOut(ctx, len(m.revisions)-1)
			} else {
				m.setReplicas(ctx, len(m.revisions)-1, 1)
				for i := range m.revisions {
					m.scan(ctx, i)
				}
			}
			for _, r := range m.revisions {
				if r.isReported && r.hasUnrated {
					unrated++
				}
			}
		}
		Advance(ctx, time.Hour)
		for _, m := range models {
			var running []string
			for _, r := range m.revisions {
				if r.replicas > 0 {
					running = append(running, r.ids...)
				}
			}
			read := func() *candorv1alpha1.Finding { return m.Read(ctx, "trivy", "app") }
			Eventually(read).Should(WithTransform(m.openIDs, ConsistOf(slices.Compact(slices.Sorted(slices.Values(running))))), m.describe(read()))
		}
		Eventually(func() []candorv1alpha1.Omission {
			Advance(ctx, decide.RolloutTime)
			return t.Omitted(ctx)
		}).Should(ConsistOf(HaveField("Count", unrated)))
	})
})
