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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/test/fakes/gitopscrds"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/builder"
)

const manifest = `apiVersion: apps/v1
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
        readinessProbe: {httpGet: {port: 80}}
`

// directories maps a namespace to its directory in Git, which is also the name of its Kustomization.
var directories = map[string]string{team: "apps", production: "production"}

func fileOf(w workload) string { return directories[w.namespace] + "/" + w.name + ".yaml" }

// commit adds the manifest of a Deployment to the Git repository.
func (d *demo) commit(w workload, image string) {
	d.git.Commit("main", map[string]string{fileOf(w): fmt.Sprintf(manifest, w.namespace, w.name, w.name, image)})
}

// installFluxCRDs should run long before addKustomization. For the first five seconds of a CRD, the API server delays each creation by two.
func (d *demo) installFluxCRDs(ctx context.Context) error {
	for _, crd := range gitopscrds.For("Kustomization", "GitRepository") {
		if err := d.cluster.Client.Create(ctx, crd); err != nil {
			return err
		}
	}
	return nil
}

// addKustomization creates the resources from which Candor learns where in Git the Deployments of one namespace are defined.
func (d *demo) addKustomization(ctx context.Context, deployments ...workload) error {
	var inventory []string
	for _, w := range deployments {
		inventory = append(inventory, fmt.Sprintf("{id: %s_%s_apps_Deployment}", w.namespace, w.name))
	}
	namespace := deployments[0].namespace
	for _, o := range []client.Object{
		gitopscrds.New("GitRepository", namespace, "deploy",
			fmt.Sprintf("spec: {url: '%s/%s/%s', ref: {branch: main}}", d.git.URL, gitserver.Owner, gitserver.Name)),
		gitopscrds.New("Kustomization", namespace, directories[namespace], fmt.Sprintf(
			"{spec: {path: %s, sourceRef: {kind: GitRepository, name: deploy}}, status: {inventory: {entries: [%s]}}}",
			directories[namespace], strings.Join(inventory, ", "))),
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
func (d *demo) deploy(ctx context.Context, deployments ...workload) error {
	for _, w := range deployments {
		deployment := &appsv1.Deployment{}
		if err := yaml.UnmarshalStrict([]byte(d.git.File("main", fileOf(w))), deployment); err != nil {
			return fmt.Errorf("reading %s: %w", fileOf(w), err)
		}
		deployment.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/namespace": w.namespace, "kustomize.toolkit.fluxcd.io/name": directories[w.namespace]}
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
	w := workload{deployment.Namespace, deployment.Name}
	previous, hasPrevious := d.revisions[w]
	next := revision{previous.number + 1, fmt.Sprintf("%s-%d", deployment.Name, previous.number+1), container.Image}
	d.revisions[w] = next
	replicaSet := builder.ReplicaSet(deployment, w.namespace, next.name, next.number)
	replicaSet.Spec.Template.Spec.Containers[0] = container
	err := errors.Join(d.cluster.Client.Create(ctx, replicaSet), d.scan(ctx, w), d.startPod(ctx, w, container))
	if err != nil || !hasPrevious {
		return err
	}
	scaleDown := client.RawPatch(client.Merge.Type(), []byte(`{"spec":{"replicas":0}}`))
	return errors.Join(
		d.cluster.Client.Delete(ctx, builder.Pod(w.namespace, previous.name, nil, "")),
		d.cluster.Client.Patch(ctx, builder.ReplicaSet(deployment, w.namespace, previous.name, previous.number), scaleDown),
	)
}

// startPod creates the Pod of a Deployment's current revision, and reports it as ready, as a kubelet would.
func (d *demo) startPod(ctx context.Context, w workload, container corev1.Container) error {
	pod, err := d.createPod(ctx, w.namespace, d.revisions[w].name, container)
	if err != nil {
		return err
	}
	now := metav1.NewTime(d.clock.Now())
	pod.Status.Phase = corev1.PodRunning
	pod.Status.StartTime = &now
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: container.Name, Image: container.Image, ImageID: container.Image + "@" + d.images[container.Image].Digest,
		Ready: true, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: now}},
	}}
	return d.cluster.Client.Status().Update(ctx, pod)
}

// createPod creates the Pod of a ReplicaSet, with the same name.
func (d *demo) createPod(ctx context.Context, namespace, replicaSet string, container corev1.Container) (*corev1.Pod, error) {
	owner := builder.ReplicaSet(nil, namespace, replicaSet, 1)
	if err := d.cluster.Client.Get(ctx, client.ObjectKeyFromObject(owner), owner); err != nil {
		return nil, err
	}
	pod := builder.Pod(namespace, replicaSet, owner, "ReplicaSet")
	pod.Spec.Containers[0] = container
	pod.Labels = map[string]string{"app": container.Name}
	return pod, d.cluster.Client.Create(ctx, pod)
}
