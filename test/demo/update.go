// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/registryserver"
)

// showUpdate shows a proposal. The registry is real, but the demo writes the scanner's reports.
func (d *demo) showUpdate(ctx context.Context) error {
	const namespace = "storefront"
	d.printStep("Another team enables fixes. Candor has the newer tags scanned. The newest one adds a CRITICAL CVE, so:")
	role, binding := builder.ScanRole(namespace)
	policy := builder.Policy(namespace, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest}
	})
	errs := []error{d.cluster.Client.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}})}
	push := func(tag string, entries []any) candorv1alpha1.Artifact {
		artifact, err := d.registry.Push("nginx", tag, registryserver.Image{OS: "alpine", Vulnerabilities: entries})
		errs = append(errs, err)
		return artifact
	}
	running := push("1.27.1", updatedScan)
	push("1.27.5", patchedScan)
	push("1.27.6", append(withoutFix(), vulnerability("CVE-2026-90002", "CRITICAL", "pcre2", "10.46-r0", "")))
	if err := errors.Join(errs...); err != nil {
		return err
	}
	report := d.registry.Report(namespace, "StatefulSet", "cart", "app", running)
	builder.UpdatedAt(d.clock.Now())(report)
	workload := builder.StatefulSet(namespace, "cart")
	workload.Spec.Template.Spec.Containers[0] = corev1.Container{Name: "app", Image: d.registry.Host + "/nginx:" + running.Tag}
	for _, o := range []client.Object{role, binding, policy, workload, report} {
		if err := d.cluster.Client.Create(ctx, o); err != nil {
			return err
		}
	}
	pod := builder.Pod(namespace, "cart-0", workload, "StatefulSet")
	pod.Spec.Containers = workload.Spec.Template.Spec.Containers
	if err := d.cluster.Client.Create(ctx, pod); err != nil {
		return err
	}
	var updates candorv1alpha1.ImageUpdateList
	err := d.waitFor(ctx, "a proposal", func(ctx context.Context) (bool, error) {
		err := errors.Join(d.registry.ScanJobs(ctx, d.cluster.Client, namespace), d.cluster.Client.List(ctx, &updates, client.InNamespace(namespace)))
		return len(updates.Items) > 0 && updates.Items[0].Status.Proposal != nil, err
	})
	if err != nil {
		return err
	}
	d.printIndented(imageupdate.Describe(&updates.Items[0]))
	err = d.settle(ctx)
	d.resetCost()
	return err
}
