// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// The methods in this file change a fakeCluster as a workload's controller and the scanner would. Each change is reconciled at once.

// podSet is a custom resource that controls its Pods directly. The scanner reports on each Pod.
const podSet = "StrimziPodSet"

func newWorkload(t *testing.T, kind string) *fakeCluster {
	c := newCluster(t)
	c.kind = kind
	if kind == podSet {
		c.state = reader.WorkloadUnknown
	}
	return c
}

// subject returns the resource that the reports about a revision refer to.
func (c *fakeCluster) subject(revision int) reader.Ref {
	switch name := fmt.Sprintf("%s-%d", c.name, revision); c.kind {
	case podSet:
		return reader.Ref{Kind: reader.PodKind, Name: name}
	case "StatefulSet":
		return reader.Ref{Kind: c.kind, Name: c.name}
	default:
		return reader.Ref{Kind: "ReplicaSet", Name: name}
	}
}

// deploy makes a ReplicaSet the current one, and gives it replicas. For an existing ReplicaSet, this is a rollback.
func (c *fakeCluster) deploy(revision int) {
	c.t.Helper()
	c.deployments++
	c.revisions[c.subject(revision)] = reader.Object{
		Ref: c.subject(revision), Owner: reader.Ref{Kind: c.kind, Name: c.name}, Number: c.deployments, HasReplicas: true,
	}
	c.reconcile()
}

func (c *fakeCluster) scaleToZero(revision int) {
	c.t.Helper()
	o := c.revisions[c.subject(revision)]
	o.HasReplicas = false
	c.revisions[o.Ref] = o
	c.reconcile()
}

// runPod creates or updates a Pod whose image has the tag "latest" and the digest of the given build. In a Deployment, the ordinal selects
// the ReplicaSet.
func (c *fakeCluster) runPod(ordinal int, build string) {
	c.t.Helper()
	c.runTag(ordinal, "latest", build)
}

// runTag is like runPod for any tag.
func (c *fakeCluster) runTag(ordinal int, tag, build string) {
	c.t.Helper()
	owner := reader.Ref{Kind: c.kind, Name: c.name}
	if c.kind == reader.DeploymentKind {
		owner = c.subject(ordinal)
	}
	name := fmt.Sprintf("%s-%d", c.name, ordinal)
	controller := metav1.OwnerReference{Kind: owner.Kind, Name: owner.Name, Controller: new(true)}
	c.pods[name] = corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: name, OwnerReferences: []metav1.OwnerReference{controller}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "shop/web:" + tag, ImagePullPolicy: c.pullPolicy}}},
		Status: corev1.PodStatus{
			StartTime: new(metav1.NewTime(c.now)), ContainerStatuses: []corev1.ContainerStatus{
				{Name: "app", ImageID: "shop/web@sha256:" + build, ContainerID: c.runtime + "://1"},
			},
		},
	}
	if c.finding != nil && MayHaveMoved(&c.finding.Spec, reader.StartedContainers([]corev1.Pod{c.pods[name]})[0]) {
		c.isMoving = true
	}
	c.reconcile()
}

func (c *fakeCluster) deletePod(ordinal int) {
	c.t.Helper()
	delete(c.pods, fmt.Sprintf("%s-%d", c.name, ordinal))
	c.reconcile()
}

// latest is like image, with the tag that the Pods from runPod use.
func latest(build string, entries ...string) findings.Report {
	report := image(build, entries...)
	report.Artifact.Tag = "latest"
	return report
}

// report creates or replaces the report about a revision.
func (c *fakeCluster) report(revision int, report findings.Report) {
	c.t.Helper()
	for _, pod := range c.pods {
		if started := pod.Status.StartTime; started != nil && started.Time.Equal(c.now) { // the clock stands still, but the Pod came first
			started.Time = c.now.Add(-time.Second)
		}
	}
	report.Updated = c.now
	c.reports[c.subject(revision)] = report
	c.reconcile()
}

func (c *fakeCluster) deleteReport(revision int) {
	c.t.Helper()
	delete(c.reports, c.subject(revision))
	c.reconcile()
}

// setState deletes or recreates the workload, but not its Pods and reports.
func (c *fakeCluster) setState(state reader.WorkloadState) {
	c.t.Helper()
	c.state = state
	c.reconcile()
}

func (c *fakeCluster) suppress(specs ...candorv1alpha1.SuppressionSpec) {
	c.t.Helper()
	c.suppressions = nil
	for i, spec := range specs {
		named := metav1.ObjectMeta{Name: fmt.Sprint("rule-", i)}
		c.suppressions = append(c.suppressions, candorv1alpha1.Suppression{ObjectMeta: named, Spec: spec})
	}
	c.reconcile()
}

// advance lets time pass. Like the controller, it reconciles only at the times that the results ask for.
func (c *fakeCluster) advance(d time.Duration) {
	c.t.Helper()
	end := c.now.Add(d)
	for !c.last.NextCheck.IsZero() && !c.last.NextCheck.After(end) {
		if !c.last.NextCheck.After(c.now) {
			c.t.Fatalf("the next check at %s is not in the future, so the controller would never rest", c.last.NextCheck)
		}
		c.setTime(c.last.NextCheck)
		c.reconcile()
	}
	c.setTime(end)
}

func (c *fakeCluster) setTime(now time.Time) {
	if c.last.IsUnproven {
		c.unprovenFor += now.Sub(c.now)
	}
	c.now = now
}

// restart discards what the controller keeps in memory.
func (c *fakeCluster) restart() {
	c.t.Helper()
	c.unprovenFor = 0
	c.memo = &Memo{}
	c.isMoving = false
	c.reconcile()
}

func (c *fakeCluster) writesDuring(change func()) int {
	c.t.Helper()
	before := c.writes
	change()
	return c.writes - before
}

// outcome returns the Finding's outcome. If that is StillPresent, the listed IDs follow.
func (c *fakeCluster) outcome() string {
	if c.finding == nil {
		return ""
	}
	var ids []string
	if c.finding.Spec.Observed == stillPresent {
		for _, entry := range c.finding.Spec.Evidence.Top {
			ids = append(ids, entry.ID)
		}
	}
	slices.Sort(ids)
	return strings.Join(append([]string{string(c.finding.Spec.Observed)}, ids...), " ")
}
