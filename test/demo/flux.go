// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	kustomization = "apps"
	manifest      = `apiVersion: apps/v1
kind: Deployment
metadata: {namespace: %[1]s, name: %[2]s}
spec:
  selector:
    matchLabels: {app: %[2]s}
  template:
    metadata:
      labels: {app: %[2]s}
    spec:
      containers:
      - name: %[3]s
        image: %[4]s
`
)

func fileOf(workload string) string { return "apps/" + workload + ".yaml" }

// commit adds the manifest of a Deployment to the Git repository.
func (d *demo) commit(workload, image string) {
	d.git.Commit("main", map[string]string{fileOf(workload): fmt.Sprintf(manifest, team, workload, workload, image)})
}

// installFlux creates the resources from which Candor learns where in Git the workloads are defined.
func (d *demo) installFlux(ctx context.Context) error {
	for _, crd := range gitopscrds.For("Kustomization", "GitRepository") {
		if err := d.cluster.Client.Create(ctx, crd); err != nil {
			return err
		}
	}
	var inventory []string
	for _, name := range workloads {
		inventory = append(inventory, fmt.Sprintf("{id: %s_%s_apps_Deployment}", team, name))
	}
	for _, o := range []client.Object{
		gitopscrds.New("GitRepository", team, "deploy",
			fmt.Sprintf("spec: {url: '%s/%s/%s', ref: {branch: main}}", d.git.URL, gitserver.Owner, gitserver.Name)),
		gitopscrds.New("Kustomization", team, kustomization, fmt.Sprintf(
			"{spec: {path: apps, sourceRef: {kind: GitRepository, name: deploy}}, status: {inventory: {entries: [%s]}}}", strings.Join(inventory, ", "))),
	} {
		err := d.waitFor(ctx, "Flux's CRDs", func(ctx context.Context) (bool, error) {
			err := d.cluster.Client.Create(ctx, o)
			if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
				return false, nil
			}
			return true, err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// deploy applies the Deployments as the branch main defines them, and rolls out a new revision of each.
func (d *demo) deploy(ctx context.Context, names ...string) error {
	for _, name := range names {
		deployment := &appsv1.Deployment{}
		if err := yaml.UnmarshalStrict([]byte(d.git.File("main", fileOf(name))), deployment); err != nil {
			return fmt.Errorf("reading %s: %w", fileOf(name), err)
		}
		deployment.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/namespace": team, "kustomize.toolkit.fluxcd.io/name": kustomization}
		err := d.cluster.Client.Update(ctx, deployment)
		if apierrors.IsNotFound(err) {
			err = d.cluster.Client.Create(ctx, deployment)
		}
		if err != nil {
			return err
		}
		if err := d.rollOut(ctx, deployment); err != nil {
			return err
		}
	}
	return nil
}

// revision is the ReplicaSet that a Deployment runs.
type revision struct {
	number      int
	name, image string
}

// rollOut creates the ReplicaSet, the VulnerabilityReport and the Pod of a new revision, and scales down the previous one.
func (d *demo) rollOut(ctx context.Context, deployment *appsv1.Deployment) error {
	container := deployment.Spec.Template.Spec.Containers[0]
	previous, hasPrevious := d.revisions[deployment.Name]
	next := revision{previous.number + 1, fmt.Sprintf("%s-%d", deployment.Name, previous.number+1), container.Image}
	d.revisions[deployment.Name] = next
	replicaSet := builder.ReplicaSet(deployment, team, next.name, next.number)
	replicaSet.Spec.Template.Spec.Containers[0] = container
	err := errors.Join(d.cluster.Client.Create(ctx, replicaSet), d.scan(ctx, deployment.Name), d.createPod(ctx, team, next.name, container))
	if err != nil || !hasPrevious {
		return err
	}
	scaleDown := client.RawPatch(client.Merge.Type(), []byte(`{"spec":{"replicas":0}}`))
	return errors.Join(
		d.cluster.Client.Delete(ctx, builder.Pod(team, previous.name, nil, "")),
		d.cluster.Client.Patch(ctx, builder.ReplicaSet(deployment, team, previous.name, previous.number), scaleDown),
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
