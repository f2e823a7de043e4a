// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// closedBench measures what Findings of deleted workloads cost. The manager writes one open and one closed Finding for each image. The
// others are copies that go directly to etcd, which takes a fraction of the time.
type closedBench struct {
	*bench
	// open and closed hold a Finding for each image.
	open, closed []*candorv1alpha1.Finding
}

func (b *bench) closedSteps() []step {
	c := &closedBench{bench: b}
	return []step{
		{"load: an open Finding for each image", c.writeOpen},
		{"load: a closed Finding for each image", c.writeClosed},
		{"start with the open Findings", c.startWithOpen},
		{"start with the open and the closed Findings", c.startWithClosed},
	}
}

func deletedWorkload(i int) string { return fmt.Sprintf("deleted-%06d", i) }

func (c *closedBench) writeOpen(ctx context.Context) error {
	if err := c.createPolicies(ctx); err != nil {
		return err
	}
	if err := c.measureIdleHeap(ctx); err != nil {
		return err
	}
	if err := c.runInParallel(c.size.images(), func(image int) error { return c.createWorkload(ctx, image*workloadsPerImage) }); err != nil {
		return err
	}
	if err := c.startAndAwait(ctx, c.size.images()); err != nil {
		return err
	}
	if err := c.manager.waitForMetric(ctx, criticalFindings, float64(c.size.images())); err != nil {
		return err
	}

	c.open = make([]*candorv1alpha1.Finding, c.size.images())
	return c.runInParallel(len(c.open), func(image int) error {
		i := image * workloadsPerImage
		id := findings.Identity{Provider: "trivy", Namespace: c.namespace(i), Kind: "Deployment", Name: workload(i), Container: "nginx"}
		c.open[image] = &candorv1alpha1.Finding{}
		return c.cluster.Client.Get(ctx, client.ObjectKey{Namespace: id.Namespace, Name: id.FindingName()}, c.open[image])
	})
}

// writeClosed lets the manager close Findings whose workloads do not exist, and removes them again.
func (c *closedBench) writeClosed(ctx context.Context) error {
	c.closed = make([]*candorv1alpha1.Finding, len(c.open))
	err := c.runInParallel(len(c.closed), func(image int) error {
		c.closed[image] = copyFinding(c.open[image], c.namespace(image), deletedWorkload(image))
		return c.putInEtcd(ctx, c.closed[image])
	})
	if err != nil {
		return err
	}
	if err := c.manager.waitForMetric(ctx, `candor_findings{outcome="WorkloadGone"`, float64(len(c.closed))); err != nil {
		return err
	}

	return c.runInParallel(len(c.closed), func(image int) error {
		f := c.closed[image]
		if err := c.cluster.Client.Get(ctx, client.ObjectKeyFromObject(f), f); err != nil {
			return err
		}
		return c.cluster.Client.Delete(ctx, f)
	})
}

func (c *closedBench) startWithOpen(ctx context.Context) error {
	return c.restartAfter(ctx, c.size.reports, func(i int) error {
		if i%workloadsPerImage == 0 {
			return nil
		}
		if err := c.createWorkload(ctx, i); err != nil {
			return err
		}
		return c.putInEtcd(ctx, copyFinding(c.open[i/workloadsPerImage], c.namespace(i), workload(i)))
	})
}

// startWithClosed gives each closed Finding an image of its own, so that the manager's cache can share nothing between them.
func (c *closedBench) startWithClosed(ctx context.Context) error {
	return c.restartAfter(ctx, c.size.closed, func(i int) error {
		f := copyFinding(c.closed[i%len(c.closed)], c.namespace(i), deletedWorkload(i))
		f.Spec.Evidence.Artifact.Digest = fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(f.Name)))
		return c.putInEtcd(ctx, f)
	})
}

// restartAfter calls add n times while the manager is stopped.
func (c *closedBench) restartAfter(ctx context.Context, n int, add func(i int) error) error {
	if err := c.manager.stop(); err != nil {
		return err
	}
	if err := c.runInParallel(n, add); err != nil {
		return err
	}
	return c.startAndAwait(ctx, c.size.reports)
}

func (c *closedBench) startAndAwait(ctx context.Context, reports int) (err error) {
	if c.manager, err = c.startWithSinks(ctx); err != nil {
		return err
	}
	if err := c.manager.waitForMetric(ctx, "candor_reports_ingested_total{", float64(reports)); err != nil {
		return err
	}
	return c.manager.waitUntilIdle(ctx)
}

// copyFinding returns the Finding that another workload with the same image would have.
func copyFinding(original *candorv1alpha1.Finding, namespace, workload string) *candorv1alpha1.Finding {
	rename := strings.NewReplacer(original.Spec.Source.Name, workload).Replace
	f := original.DeepCopy()
	f.ResourceVersion = ""
	f.Namespace = namespace
	f.Spec.Source.Name = workload
	f.Spec.Source.RefName = rename(f.Spec.Source.RefName)
	f.Name = findings.IdentityOf(f).FindingName()

	f.Status.Fingerprint = findings.Fingerprint(findings.Of(f))
	for i := range f.Status.Conditions {
		f.Status.Conditions[i].Message = rename(f.Status.Conditions[i].Message)
	}
	return f
}
