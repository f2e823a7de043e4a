// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/decide"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

// auditedWorkload is a container whose Finding the manager's decisions write. Each vulnerability has a package of its own.
type auditedWorkload struct {
	decide.Lookup
	t           *testing.T
	finding     *candorv1alpha1.Finding
	flaws       []int
	build       int
	rules       suppression.Resources
	maxAge      time.Duration
	hasNoPolicy bool
	lacksFixes  bool
	exploits    exploits.Data
}

func (w *auditedWorkload) Stored() (*candorv1alpha1.Finding, error)            { return w.finding.DeepCopy(), nil }
func (*auditedWorkload) Replaces() ([]candorv1alpha1.WorkloadReference, error) { return nil, nil }
func (*auditedWorkload) VisitPods(func([]corev1.Pod)) error                    { return nil }
func (*auditedWorkload) WorkloadState() (reader.WorkloadState, error) {
	return reader.WorkloadExists, nil
}

func (*auditedWorkload) StartedContainers(time.Duration) ([]reader.StartedContainer, error) {
	return nil, nil
}

func (*auditedWorkload) Relatives(func([]*candorv1alpha1.Finding) []*candorv1alpha1.Finding) ([]*candorv1alpha1.Finding, error) {
	return nil, nil
}

func flawID(n int) string { return fmt.Sprint("CVE-2026-", 1000+n) }

func (w *auditedWorkload) reconcile(day int) {
	g := NewWithT(w.t)
	report := findings.Report{Artifact: candorv1alpha1.Artifact{Repository: "shop/web", Tag: fmt.Sprint(w.build), Digest: fmt.Sprint("sha256:", w.build)}}
	for _, n := range w.flaws {
		e := findings.Entry{ID: flawID(n), Rank: findings.High, Package: fmt.Sprint("lib", n), Installed: "1", Fixed: "2"}
		if w.lacksFixes {
			e.Fixed = ""
		}
		report.Entries = append(report.Entries, e)
	}
	report.Entries = findings.SortEntries(report.Entries)
	in := decide.Input{
		ID:   findings.Identity{Provider: "trivy", Namespace: "shop", Kind: "Deployment", Name: "web", Container: "app"},
		Type: findings.ReportType{Provider: "trivy", Class: findings.ClassVulnerability}, View: reader.View{Report: &report, Latest: &report},
		Rules: suppression.NewRules(w.rules, w.maxAge), Grace: time.Hour, Now: march(day).Time, Lookup: w, Exploits: w.exploits,
	}
	if !w.hasNoPolicy {
		in.Filter, in.IsGoverned = policy.Filter{MinRank: findings.High}, true
	}

	result, err := decide.Next(w.finding, in)
	g.Expect(err).NotTo(HaveOccurred())
	if result.Finding == nil {
		return
	}
	text, _ := json.Marshal(result.Finding)
	w.finding = &candorv1alpha1.Finding{}
	g.Expect(json.Unmarshal(text, w.finding)).To(Succeed())
	if status := &w.finding.Status; status.VerificationOutcome != w.finding.Spec.Observed {
		status.VerificationOutcome, status.LastChangeTime = w.finding.Spec.Observed, march(day)
	}
	w.finding.Status.Retention = &candorv1alpha1.Retention{PeriodSeconds: int64(history.DefaultRetention.Seconds())}
}

// export returns the columns about a period by ID, and the missing data.
func (w *auditedWorkload) export(today, lastDay int, readable suppression.Resources) (map[string]map[string]string, string) {
	s := load.Snapshot{Time: march(today).Time, Findings: []candorv1alpha1.Finding{*w.finding}, Rules: triage.NewRuleSet(readable)}
	e, rows := exportOf(w.t, s, 1, lastDay), map[string]map[string]string{}
	for _, row := range rowsOf(w.t, e) {
		maps.DeleteFunc(row, func(column, _ string) bool { return strings.Contains(column, "at export") || column == "Missing data" })
		rows[row["Vulnerability"]] = row
	}
	return rows, strings.Join(e.Missing, " ")
}

func (w *auditedWorkload) suppress(name string, day int, spec candorv1alpha1.SuppressionSpec) {
	w.remove(name)
	s := builder.Suppression("shop", name, "")
	s.CreationTimestamp, s.Spec = march(day), spec
	if strings.HasPrefix(name, "shared") {
		shared := candorv1alpha1.ClusterSuppression{ObjectMeta: metav1.ObjectMeta{Name: name, CreationTimestamp: march(day)}}
		shared.Spec.SuppressionSpec = spec
		w.rules.ClusterSuppressions = append(w.rules.ClusterSuppressions, shared)
	} else {
		w.rules.Suppressions = append(w.rules.Suppressions, *s)
	}
}

func (w *auditedWorkload) remove(name string) {
	w.rules.Suppressions = slices.DeleteFunc(w.rules.Suppressions, func(s candorv1alpha1.Suppression) bool { return s.Name == name })
	w.rules.ClusterSuppressions = slices.DeleteFunc(w.rules.ClusterSuppressions, func(s candorv1alpha1.ClusterSuppression) bool { return s.Name == name })
}

// act does one thing that a team or an administrator can do on a day.
func (w *auditedWorkload) act(random *rand.Rand, day int) {
	name := []string{"first", "second", "third", "shared"}[random.IntN(4)]
	flaw := w.flaws[random.IntN(len(w.flaws))]
	spec := candorv1alpha1.SuppressionSpec{Reason: fmt.Sprint("Ticket ", day)}
	if random.IntN(3) > 0 {
		spec.ExpiresAt = new(march(day + 1 + random.IntN(30)))
	}

	switch random.IntN(10) {
	case 0, 1, 2:
		spec.VulnerabilityIDs = []string{flawID(flaw), flawID(flaw + 1)}
		w.suppress(name, day, spec)
	case 3:
		spec.Packages = []string{fmt.Sprint("lib", flaw)}
		w.suppress(name, day, spec)
	case 4:
		spec.Workload = &candorv1alpha1.WorkloadReference{Kind: "Deployment", Name: "web"}
		w.suppress(name, day, spec)
	case 5:
		w.remove(name)
	case 6:
		w.maxAge = time.Duration(random.IntN(3)) * week
	case 7:
		w.hasNoPolicy = !w.hasNoPolicy && random.IntN(2) == 0
	default: // A new image fixes one vulnerability, and brings another.
		w.flaws[slices.Index(w.flaws, flaw)] = 10 + day
		w.build++
	}
}

// exploitEveryOtherFlaw returns a catalog with the odd flaws.
func exploitEveryOtherFlaw(t *testing.T) exploits.Data {
	text := "cveID,dateAdded\n"
	for n := 1; n < 60; n += 2 {
		text += flawID(n) + ",2021-12-10\n"
	}
	catalog, err := exploits.ReadKEV(strings.NewReader(text))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return exploits.Data{KEV: catalog}
}

func TestNothingThatHappensLaterChangesAnExportUnnoticed(t *testing.T) {
	g, catalog := NewWithT(t), exploitEveryOtherFlaw(t)
	var explained, acceptedExploits int
	for seed := range uint64(30) {
		random, w := rand.New(rand.NewPCG(seed, 0)), &auditedWorkload{t: t, flaws: []int{1, 2, 3, 4, 5}, exploits: catalog}
		w.reconcile(1)
		for day := 2; day <= 20; day++ {
			w.act(random, day)
			w.reconcile(day)
		}
		first, missing := w.export(21, 20, w.rules)
		g.Expect(missing).NotTo(ContainSubstring("Suppression is unknown"), "seed %d", seed)

		for day := 22; day <= 40; day++ {
			w.act(random, day)
			w.reconcile(day)
		}
		later, missing := w.export(41, 20, w.rules)
		for id, row := range first {
			if strings.Contains(row["Exception reason"], "Ticket") {
				explained++
			}
			if row["Exploited"] == "yes" && row["State"] == "Suppressed" {
				acceptedExploits++
			}
			// A Finding does not store the reason of a cluster-scoped rule.
			if strings.Contains(missing, "The reason of ClusterSuppression/shared") && strings.Contains(row["Exception"], "shared") {
				row["Exception reason"] = later[id]["Exception reason"]
			}
		}
		g.Expect(later).To(BeComparableTo(first), "seed %d", seed)
	}
	g.Expect(explained).To(BeNumerically(">", 30))
	g.Expect(acceptedExploits).To(BeNumerically(">", 10))
}
