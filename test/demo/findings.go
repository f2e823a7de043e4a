// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/plugin"
	"github.com/candor-dev/candor/test/builder"
)

const (
	// settleTime is how long the demo waits to confirm that no further writes or messages occur.
	settleTime = groupingDelay + time.Second
	team       = "team-a"
)

// workloads lists the Deployments that run the image.
var workloads = []string{"api", "web"}

// showFirstScan creates two Findings that have the same vulnerabilities.
func (d *demo) showFirstScan(ctx context.Context) error {
	if err := d.configureExploitData(ctx); err != nil {
		return err
	}
	d.printStep(fmt.Sprintf("Trivy Operator finds %d old CVEs in an image that two Deployments run.", len(firstScan)))
	if err := errors.Join(
		d.cluster.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: team}}),
		d.cluster.Client.Create(ctx, builder.Policy(team, "default", []string{"trivy"})),
		d.rollOut(ctx, "api", 1, firstScan), d.rollOut(ctx, "web", 1, firstScan),
	); err != nil {
		return err
	}
	if err := d.waitForFindings(ctx, "the first Finding", 1, func(candorv1alpha1.Finding) bool { return true }); err != nil {
		return err
	}
	d.print("The first Finding was created %s after make demo started.", time.Since(d.started).Round(time.Second))
	if err := d.waitForExplanations(ctx, len(workloads), firstScan); err != nil {
		return err
	}
	if err := d.printPlugin(ctx, 0, "top", "-A"); err != nil {
		return err
	}
	d.printCost()
	return nil
}

// showNewCVE shows the message about a vulnerability that does not change the severity of the Findings.
func (d *demo) showNewCVE(ctx context.Context) error {
	d.clock.skippedDays.Store(3)
	if err := d.addSlack(ctx); err != nil {
		return err
	}
	d.printStep("Three days later, a database update adds one CVE. Slack gets one message:")
	if err := errors.Join(d.rescan(ctx, "api", 1, updatedScan), d.rescan(ctx, "web", 1, updatedScan)); err != nil {
		return err
	}
	if err := errors.Join(d.printSlack(ctx, 1), d.waitForExplanations(ctx, len(workloads), updatedScan), d.settle(ctx)); err != nil {
		return err
	}
	d.printCost()
	return nil
}

// showPatch shows the history of a Finding after some of its vulnerabilities were fixed.
func (d *demo) showPatch(ctx context.Context) error {
	d.clock.skippedDays.Store(storyDays)
	d.printStep("Two days later, you patch web. The image is still not clean, but the history shows the progress.")
	if err := errors.Join(d.rollOut(ctx, "web", 2, patchedScan), d.waitForExplanations(ctx, 1, patchedScan), d.settle(ctx)); err != nil {
		return err
	}
	findings, err := d.listFindings(ctx)
	if err != nil {
		return err
	}
	web := slices.IndexFunc(findings, func(f candorv1alpha1.Finding) bool { return f.Spec.Source.Name == "web" })
	if err := d.printPlugin(ctx, 4, "why", findings[web].Name, "-n", team); err != nil {
		return err
	}
	d.printCost()
	return nil
}

// showRescan shows that unchanged results cost nothing.
func (d *demo) showRescan(ctx context.Context) error {
	d.printStep("Trivy Operator rescans everything, and a rollout restarts web with the same image.")
	if err := errors.Join(
		d.rescan(ctx, "api", 1, updatedScan), d.rescan(ctx, "web", 2, patchedScan), d.rollOut(ctx, "web", 3, patchedScan), d.settle(ctx),
	); err != nil {
		return err
	}
	d.printCost()
	return nil
}

// printPlugin runs the kubectl plugin and prints its output. If tail is positive, it prints only that many of the last lines.
func (d *demo) printPlugin(ctx context.Context, tail int, args ...string) error {
	var out strings.Builder
	cmd := plugin.NewCommand("demo")
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	cmd.SetArgs(append(args, "--kubeconfig="+d.path("kubeconfig")))
	if err := cmd.ExecuteContext(ctx); err != nil {
		return err
	}
	command, lines := "$ kubectl candor "+strings.Join(args, " "), strings.Split(strings.TrimSpace(out.String()), "\n")
	if tail > 0 {
		command, lines = fmt.Sprintf("%s | tail -%d", command, tail), lines[max(0, len(lines)-tail):]
	}
	d.print("%s\n%s", d.style("2", command), strings.Join(lines, "\n"))
	return nil
}

// waitForExplanations waits until the given number of Findings have the entries of a scan and an explanation for them.
func (d *demo) waitForExplanations(ctx context.Context, count int, entries []any) error {
	return d.waitForFindings(ctx, "the Findings to be explained", count, func(f candorv1alpha1.Finding) bool {
		return int(f.Spec.Evidence.Total) == len(entries) && f.Status.Fingerprint == findings.Fingerprint(findings.Of(&f)) &&
			meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionExplained)
	})
}

// waitForFindings waits until at least the given number of Findings satisfy the matches function.
func (d *demo) waitForFindings(ctx context.Context, what string, count int, matches func(candorv1alpha1.Finding) bool) error {
	return d.waitFor(ctx, what, func(ctx context.Context) (bool, error) {
		findings, err := d.listFindings(ctx)
		found := 0
		for _, f := range findings {
			if matches(f) {
				found++
			}
		}
		return found >= count, err
	})
}

func (d *demo) settle(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(settleTime):
		return nil
	}
}

// rollOut creates the ReplicaSet and VulnerabilityReport for a new revision, and scales down the previous one. It also creates the
// Deployment if necessary.
func (d *demo) rollOut(ctx context.Context, name string, revision int, entries []any) error {
	deployment := builder.Deployment(team, name)
	if err := d.cluster.Client.Create(ctx, deployment); client.IgnoreAlreadyExists(err) != nil {
		return err
	}
	if err := d.cluster.Client.Get(ctx, client.ObjectKeyFromObject(deployment), deployment); err != nil {
		return err
	}
	previous := builder.ReplicaSet(deployment, team, fmt.Sprintf("%s-%d", name, revision-1), revision-1)
	next := builder.ReplicaSet(deployment, team, fmt.Sprintf("%s-%d", name, revision), revision)
	container := corev1.Container{Name: name, Image: "nginx:" + tagOf(revision)}
	next.Spec.Template.Spec.Containers[0] = container
	return errors.Join(
		d.cluster.Client.Create(ctx, next),
		d.cluster.Client.Create(ctx, d.newReport(name, revision, entries)),
		d.createPod(ctx, team, next.Name, container),
		client.IgnoreNotFound(d.cluster.Client.Delete(ctx, builder.Pod(team, previous.Name, nil, ""))),
		client.IgnoreNotFound(d.cluster.Client.Patch(ctx, previous, client.RawPatch(client.Merge.Type(), []byte(`{"spec":{"replicas":0}}`)))),
	)
}

// createPod creates the Pod of a ReplicaSet, with the same name.
func (d *demo) createPod(ctx context.Context, namespace, replicaSet string, container corev1.Container) error {
	owner := builder.ReplicaSet(nil, namespace, replicaSet, 1)
	if err := d.cluster.Client.Get(ctx, client.ObjectKeyFromObject(owner), owner); err != nil {
		return err
	}
	pod := builder.Pod(namespace, replicaSet, owner, "ReplicaSet")
	pod.Spec.Containers[0] = container
	return d.cluster.Client.Create(ctx, pod)
}

// rescan replaces the VulnerabilityReport of a revision.
func (d *demo) rescan(ctx context.Context, name string, revision int, entries []any) error {
	report := d.newReport(name, revision, entries)
	return errors.Join(d.cluster.Client.Delete(ctx, report), d.cluster.Client.Create(ctx, report))
}

func (d *demo) newReport(name string, revision int, entries []any) *unstructured.Unstructured {
	return builder.VulnerabilityReport(team, "ReplicaSet", fmt.Sprintf("%s-%d", name, revision), name, entries,
		builder.Tag(tagOf(revision)), builder.UpdatedAt(d.clock.Now()))
}

// tagOf returns the tag that a revision runs. Later revisions restart the second image.
func tagOf(revision int) string { return fmt.Sprint("1.", 26+min(revision, 2)) }
