// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	ciNamespace = "team-a"
	// runPrefix starts the names of CI's workloads.
	runPrefix = "ci-"
)

// ciSystem starts TaskRuns and Jobs, and knows what they have truly run.
type ciSystem struct {
	*simulation
	runs []*ciRun
	// servers share the namespace with the runs.
	servers []*server
	// flaws has the vulnerabilities in the current image of each repository. No two repositories share one.
	flaws map[string][]string
	// firstRuns and fixes have the time when each vulnerability first ran, and when a hook first ran without it.
	firstRuns, fixes map[string]time.Time
}

type ciRun struct {
	workload   reader.Ref
	identities []findings.Identity
	ids        []string
	start, end time.Time
}

func (s *simulation) addCI() *ciSystem {
	s.ci = &ciSystem{
		simulation: s, firstRuns: map[string]time.Time{}, fixes: map[string]time.Time{},
		flaws: map[string][]string{
			"git": {"CVE-2023-1"}, "build": {"CVE-2023-2"}, "deploy": {"CVE-2023-3"}, "batch": {"CVE-2023-4"}, "hook": {"CVE-2023-5"},
		},
	}
	return s.ci
}

// enqueueForCI stands in for the watches on a Finding that the limit and the runs need.
func (s *simulation) enqueueForCI(f *candorv1alpha1.Finding, isStatus bool) {
	if s.ci == nil {
		return
	}
	if !verify.IsOpen(f.Spec.Observed) {
		s.enqueue(f.Namespace, time.Minute)
	}
	isUnwatched := strings.HasPrefix(f.Name, runPrefix) || strings.HasPrefix(f.Name, serverPrefix)
	if !isStatus && isUnwatched {
		s.enqueue(findings.IdentityOf(f), 0)
		s.enqueue(client.ObjectKeyFromObject(f), 0)
	}
}

// start creates and scans a TaskRun or a Job with a container for each repository. A TaskRun's Pod also fails a check.
func (c *ciSystem) start(kind, name string, repositories ...string) *ciRun {
	r := &ciRun{workload: reader.Ref{Kind: kind, Name: runPrefix + name}, start: c.clock.Now(), end: forever}
	c.runs = append(c.runs, r)
	metadata := metav1.ObjectMeta{Namespace: ciNamespace, Name: r.workload.Name, CreationTimestamp: metav1.NewTime(r.start)}
	c.api.stored.put(&metav1.PartialObjectMetadata{ObjectMeta: metadata})

	scanned := kind
	if kind == "Job" {
		c.putJob(reader.Object{Ref: r.workload, Created: r.start, HasReplicas: true})
	} else {
		scanned = reader.PodKind
		metadata.OwnerReferences = []metav1.OwnerReference{{Kind: kind, Name: r.workload.Name, Controller: new(true)}}
		c.api.stored.put(&corev1.Pod{ObjectMeta: metadata})
		c.putReport(r, "trivy/config", "", failedCheck(r.workload.Name))
	}

	for _, repository := range repositories {
		entries := []any{}
		for _, id := range c.flaws[repository] {
			entries = append(entries, builder.PackageVulnerability(id, "HIGH", "deb", "lib"+id, "1.0", "1.1"))
			r.ids = append(r.ids, id)
			c.firstRuns[id] = cmp.Or(c.firstRuns[id], r.start)
		}

		build := fmt.Sprint(repository, len(c.runs))
		report := builder.VulnerabilityReport(ciNamespace, scanned, r.workload.Name, repository, entries,
			builder.Tag(build), builder.UpdatedAt(r.start))
		must(0, unstructured.SetNestedField(report.Object, "sha256:"+build, "report", "artifact", "digest"))
		must(0, unstructured.SetNestedField(report.Object, repository, "report", "artifact", "repository"))
		c.putReport(r, "trivy", repository, report)
	}

	c.notice(r)
	return r
}

func failedCheck(pod string) *unstructured.Unstructured {
	check := map[string]any{"checkID": "KSV014", "severity": "HIGH", "success": false}
	report := &unstructured.Unstructured{Object: map[string]any{"report": map[string]any{"checks": []any{check}}}}
	report.SetNamespace(ciNamespace)
	report.SetName("pod-" + pod)
	report.SetLabels(map[string]string{"trivy-operator.resource.kind": reader.PodKind, "trivy-operator.resource.name": pod})
	return report
}

func (c *ciSystem) putJob(job reader.Object) {
	c.informers.byKind["Job"][ciNamespace+"/"+job.Name] = reportstore.NewCachedObject(ciNamespace, "", job)
}

func (c *ciSystem) putReport(r *ciRun, providerName, container string, object *unstructured.Unstructured) {
	id := findings.Identity{Provider: providerName, Namespace: ciNamespace, Kind: r.workload.Kind, Name: r.workload.Name, Container: container}
	r.identities = append(r.identities, id)

	reportType, _ := c.manager.reports.Cluster.ReportTypes.ByProvider(providerName)
	report := c.reports.Add(reportType, object)
	c.informers.byKind[reportType.Kind.Kind][id.String()] = report
	c.manager.reports.Cluster.IndexPods(report)
}

func (c *ciSystem) notice(r *ciRun) {
	for _, id := range r.identities {
		c.enqueue(id, 0)
	}
	c.runFor(15 * time.Minute)
}

// finish completes a run, which stays in the cluster with its reports.
func (c *ciSystem) finish(r *ciRun) {
	r.end = c.clock.Now()
	if r.workload.Kind == "Job" {
		c.putJob(reader.Object{Ref: r.workload, Created: r.start, Finished: r.end})
	} else {
		c.finishPod(r)
	}
	c.notice(r)
}

func (c *ciSystem) finishPod(r *ciRun) {
	key := client.ObjectKey{Namespace: ciNamespace, Name: r.workload.Name}
	pod := c.api.stored[reflect.TypeFor[corev1.Pod]()][key.String()].(*corev1.Pod)
	pod.Status.Phase = corev1.PodSucceeded
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, LastTransitionTime: metav1.NewTime(r.end)}}
	c.manager.reports.Cluster.ForgetChangedPod(key, true)
}

func (c *ciSystem) remove(r *ciRun) {
	r.end = earlier(r.end, c.clock.Now())
	deleted := metav1.ObjectMeta{Namespace: ciNamespace, Name: r.workload.Name, DeletionTimestamp: new(metav1.NewTime(r.end))}
	c.api.stored.put(&metav1.PartialObjectMetadata{ObjectMeta: deleted})

	key := ciNamespace + "/" + r.workload.Name
	delete(c.api.stored[reflect.TypeFor[corev1.Pod]()], key)
	delete(c.informers.byKind["Job"], key)
	for _, id := range r.identities {
		delete(c.informers.byKind["VulnerabilityReport"], id.String())
		delete(c.informers.byKind["ConfigAuditReport"], id.String())
	}
	c.notice(r)
}

func (c *ciSystem) runPipeline(repositories ...string) {
	c.remove(c.start("TaskRun", fmt.Sprint(len(c.runs)), repositories...))
}

// fixHook removes the oldest vulnerability from the hook, which must run at once.
func (c *ciSystem) fixHook() {
	id := c.flaws["hook"][0]
	c.flaws["hook"] = c.flaws["hook"][1:]
	c.fixes[id] = c.clock.Now()
	c.fixed["HIGH"] = c.fixed["HIGH"].add(c.clock.Since(c.firstRuns[id]))
}

// compareRuns checks that an export names all that ran in its period, with the first dates and the true fixes.
func (c *ciSystem) compareRuns(rows []row, period triage.Period, differ func(string, ...any)) {
	missing := sets.New[string]()
	for _, r := range c.runs {
		if !r.start.After(period.Until) && !r.end.Before(period.Since) {
			missing.Insert(r.ids...)
		}
	}

	for _, r := range rows {
		missing.Delete(r.id)
		fixTime, isFixed := c.fixes[r.id]
		isFixed = isFixed && !fixTime.After(period.Until)

		switch {
		case r.id == "": // a failed check
		case r.firstSeen != formatCell(c.firstRuns[r.id]):
			differ("has restarted the deadline of %v", r)
		case isFixed != (r.state == "Fixed"), isFixed && r.closed != formatCell(fixTime):
			differ("has the wrong fix in %v", r)
		case isFixed:
			c.counts["exported fix of a hook"]++
		}
	}
	for id := range missing {
		differ("lacks a run with %s", id)
	}
}
