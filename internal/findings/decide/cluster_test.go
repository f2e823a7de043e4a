// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/diff"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

const day = 24 * time.Hour

var start = time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)

// fakeCluster holds one workload with its Finding. It implements Lookup and reader.Cluster.
type fakeCluster struct {
	reader.Cluster
	t                     *testing.T
	reportType            findings.ReportType
	kind, name, container string
	now                   time.Time
	// images has one report for each ReplicaSet. All of them have replicas.
	images []findings.Report
	// revisions, reports and pods describe a workload in more detail than images. deployments is the highest revision number.
	revisions   map[reader.Ref]reader.Object
	reports     map[reader.Ref]findings.Report
	pods        map[string]corev1.Pod
	deployments int
	pullPolicy  corev1.PullPolicy
	// runtime is the prefix of the Pods' container IDs. injected is the digest that other workloads run, if this one stands for it.
	runtime, injected string
	// results holds the reports of a scan that has one for each check.
	results []findings.Report

	policies     []candorv1alpha1.SignalPolicy
	suppressions []candorv1alpha1.Suppression
	exploits     exploits.Data
	state        reader.WorkloadState
	finished     time.Time
	unprovenFor  time.Duration
	memo         *Memo
	isMoving     bool
	// renamesImageLater allows a second write. If a StatefulSet's new image adds entries while the old one runs, the first write adds them,
	// and the second names the new image.
	renamesImageLater bool

	finding *candorv1alpha1.Finding
	others  []*candorv1alpha1.Finding
	last    Result
	lookups int
	writes  int
	// podReads has the accepted age for each read of the Pods.
	podReads []time.Duration
}

func newCluster(t *testing.T) *fakeCluster {
	p := candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{
		Providers: []string{"trivy"}, Deadlines: &candorv1alpha1.Deadlines{CriticalDays: 7, HighDays: 30},
	}}
	return &fakeCluster{
		t: t, kind: reader.DeploymentKind, name: "web", container: "app", now: start, state: reader.WorkloadExists, pullPolicy: corev1.PullAlways,
		reportType: findings.ReportType{Provider: "trivy", Class: findings.ClassVulnerability, One: "vulnerability", Many: "vulnerabilities"},
		policies:   []candorv1alpha1.SignalPolicy{p},
		memo:       &Memo{}, revisions: map[reader.Ref]reader.Object{}, reports: map[reader.Ref]findings.Report{}, pods: map[string]corev1.Pod{},
	}
}

// image returns a report with entries of the form ID[:SEVERITY[:PACKAGE[:FIXED]]]. The fixed version "-" stands for none.
func image(build string, entries ...string) findings.Report {
	report := findings.Report{Artifact: candorv1alpha1.Artifact{Repository: "shop/web", Tag: build, Digest: "sha256:" + build}}
	for _, text := range entries {
		parts := append(strings.Split(text, ":"), "", "", "")
		report.Entries = append(report.Entries, findings.Entry{
			ID: parts[0], Rank: findings.RankOf(cmp.Or(parts[1], "HIGH")), Package: cmp.Or(parts[2], "lib-"+parts[0]), Installed: "1",
			Fixed: strings.Trim(cmp.Or(parts[3], "2"), "-"),
		})
	}
	report.Entries = findings.SortEntries(report.Entries)
	copy(report.Content[:], findings.Evidence{Entries: report.Entries}.Digest())
	return report
}

func (c *fakeCluster) input() Input {
	in := Input{
		ID:       findings.Identity{Provider: "trivy", Kind: c.kind, Name: c.name, Container: c.container},
		Type:     c.reportType,
		Policies: c.policies, Rules: suppression.NewRules(suppression.Resources{Suppressions: c.suppressions}, 0),
		Grace: grace, UnprovenFor: c.unprovenFor, NewsWindow: 30 * time.Second, Now: c.now, Lookup: c, Exploits: c.exploits,
		IsMoving: c.isMoving,
	}
	in.Filter, in.IsGoverned = policy.FilterFor(c.policies, "trivy")
	view, err := reader.Reader{Cluster: c}.Read(c.t.Context(), in.Type, in.ID)
	NewWithT(c.t).Expect(err).NotTo(HaveOccurred())
	in.View = view
	return in
}

// scan advances the clock, and reconciles the given images.
func (c *fakeCluster) scan(after time.Duration, images ...findings.Report) {
	c.t.Helper()
	c.now, c.images = c.now.Add(after), images
	c.reconcile()
}

// reconcile stores the result of Next. It also checks that the result is final.
func (c *fakeCluster) reconcile() {
	c.t.Helper()
	g := NewWithT(c.t)
	wasEnded := c.finding != nil && len(ReturningDigests(&c.finding.Spec)) > 0
	result, err := c.memo.Next(cached(c.finding), c.input())
	g.Expect(err).NotTo(HaveOccurred())
	if next := result.Finding; next != nil && !IsUnchanged(cached(c.finding), next) {
		if c.finding != nil && findings.HaveSameTop(c.finding.Spec.Evidence.Top, next.Spec.Evidence.Top) {
			next.Spec.Evidence.Top = c.finding.Spec.Evidence.Top
		}
		if h := next.Spec.History; h.Open == nil && h.Closed == nil {
			next.Spec.History = c.finding.Spec.History
		}
		c.writes++
		text, _ := json.Marshal(next)
		c.finding = &candorv1alpha1.Finding{}
		g.Expect(json.Unmarshal(text, c.finding)).To(Succeed())
	}
	if !result.IsUnproven {
		c.unprovenFor = 0
	}
	c.isMoving = result.IsMoving
	again, err := Next(cached(c.finding), c.input())
	g.Expect(err).NotTo(HaveOccurred())
	c.last = again
	if hasRecurred := wasEnded && c.finding.Spec.Observed == stillPresent; hasRecurred && again.Finding != nil {
		again.Finding.Spec.ObservedReason = c.finding.Spec.ObservedReason // an open Finding describes the same gap in other words
	}
	if c.renamesImageLater && again.Finding != nil && again.Finding.Spec.Evidence.Artifact != c.finding.Spec.Evidence.Artifact {
		c.reconcile()
		return
	}
	if again.Finding != nil && !IsUnchanged(cached(c.finding), again.Finding) {
		c.t.Fatalf("a second call changes the Finding:\n%s", diff.Diff(cached(c.finding).Spec, cached(again.Finding).Spec))
	}
}

// cached returns f as the manager's cache holds it.
func cached(f *candorv1alpha1.Finding) *candorv1alpha1.Finding {
	if f == nil {
		return nil
	}
	f = f.DeepCopy()
	f.Spec.Evidence.Top, f.Spec.History.Open, f.Spec.History.Closed = findings.TopPlaceholder(f.Spec.Evidence.Top), nil, nil
	return f
}

// rename replaces the workload with one that has no Finding yet.
func (c *fakeCluster) rename(name string) {
	c.others, c.finding, c.name = append(c.others, c.finding), nil, name
}

func (c *fakeCluster) item(id string) history.Item {
	items := slices.Concat(history.OpenEntries(c.finding.Spec.History), history.ClosedEntries(c.finding.Spec.History))
	return items[slices.IndexFunc(items, func(i history.Item) bool { return i.ID == id })]
}

// record describes the Finding: its outcome, and each ID with the days on which it was first seen, changed and closed.
func (c *fakeCluster) record() []string {
	lines := []string{string(c.finding.Spec.Observed)}
	for _, i := range slices.Concat(history.OpenEntries(c.finding.Spec.History), history.ClosedEntries(c.finding.Spec.History)) {
		line := fmt.Sprintf("%s %d", i.ID, i.FirstSeenTime.Sub(start)/day)
		if i.Change != "" {
			line += fmt.Sprintf(" %s@%d", i.Change, i.ChangeTime.Sub(start)/day)
		}
		if i.Outcome != "" {
			line += fmt.Sprintf(" %s@%d", i.Outcome, i.ClosedTime.Sub(start)/day)
		}
		lines = append(lines, line)
	}
	slices.Sort(lines[1:])
	return lines
}

func (c *fakeCluster) Stored() (*candorv1alpha1.Finding, error) {
	c.lookups++
	return c.finding.DeepCopy(), nil
}

func (*fakeCluster) Replaces() ([]candorv1alpha1.WorkloadReference, error) { return nil, nil }

func (c *fakeCluster) Relatives(pick func([]*candorv1alpha1.Finding) []*candorv1alpha1.Finding) ([]*candorv1alpha1.Finding, error) {
	return pick(c.others), nil
}

func (c *fakeCluster) VisitPods(visit func([]corev1.Pod)) error {
	c.lookups++
	c.podReads = append(c.podReads, 0)
	for _, name := range slices.Sorted(maps.Keys(c.pods)) {
		visit([]corev1.Pod{c.pods[name]})
	}
	return nil
}

func (c *fakeCluster) StartedContainers(maxAge time.Duration) ([]reader.StartedContainer, error) {
	c.lookups++
	c.podReads = append(c.podReads, maxAge)
	return reader.StartedContainers(slices.Collect(maps.Values(c.pods))), nil
}

func (c *fakeCluster) IsInjected(digests []string) (bool, error) {
	c.lookups++
	return slices.Contains(digests, c.injected), nil
}

func (c *fakeCluster) WorkloadState() (reader.WorkloadState, error) { return c.state, nil }

func (c *fakeCluster) Object(_ context.Context, _ string, resource reader.Ref) (reader.Object, bool, error) {
	return reader.Object{Ref: resource, Finished: c.finished}, true, nil
}

func (c *fakeCluster) Owned(_ context.Context, _ string, owner reader.Ref) (owned []reader.Object, _ error) {
	for i, report := range c.images {
		owned = append(owned, reader.Object{Ref: reader.Ref{Kind: "ReplicaSet", Name: report.Artifact.Tag}, Owner: owner, Number: i, HasReplicas: true})
	}
	return slices.AppendSeq(owned, maps.Values(c.revisions)), nil
}

func (c *fakeCluster) PodController(_ context.Context, _, name string) (reader.Ref, bool, error) {
	pod, exists := c.pods[name]
	return reader.ControllerOf(&pod), exists, nil
}

func (c *fakeCluster) PodLifetime(_ context.Context, _, name string) (reader.Lifetime, error) {
	return reader.LifetimeOf(new(c.pods[name])), nil
}

func (c *fakeCluster) Reports(_ context.Context, _ findings.ReportType, _ string, resource reader.Ref) (reports []findings.Report, _ error) {
	for _, report := range c.images {
		if report.Artifact.Tag == resource.Name {
			report.Subject = findings.Subject{Kind: resource.Kind, Name: resource.Name, Container: "app"}
			reports = append(reports, report)
		}
	}
	if report, exists := c.reports[resource]; exists {
		report.Subject = findings.Subject{Kind: resource.Kind, Name: resource.Name, Container: cmp.Or(report.Subject.Container, "app")}
		reports = append(reports, report)
	}
	for _, report := range c.results {
		if report.Subject.Kind == resource.Kind && report.Subject.Name == resource.Name {
			reports = append(reports, report)
		}
	}
	return reports, nil
}

func (c *fakeCluster) ReportedPods(context.Context, findings.ReportType, string, iter.Seq[reader.Ref]) (names []string, _ error) {
	for subject := range c.reports {
		if subject.Kind == reader.PodKind {
			names = append(names, subject.Name)
		}
	}
	for _, report := range c.results {
		if report.Subject.Kind == reader.PodKind {
			names = append(names, report.Subject.Name)
		}
	}
	slices.Sort(names)
	return names, nil
}
