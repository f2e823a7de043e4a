// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/jobscanner"
	"github.com/candor-dev/candor/test/support/builder"
)

const (
	// restartBatch is the number of Pods that are down at the same time.
	restartBatch = 1000
	// downTime is longer than the manager collects the changes to a workload's Pods.
	downTime = 6 * time.Second
)

// storePods stores the Pods of the workload with index i, which have been ready for an hour. The API server drops their status, unless they
// are written to etcd. change can be nil.
func (b *bench) storePods(ctx context.Context, i int, change func(replica int, pod *corev1.Pod)) error {
	artifact, since := b.artifactOf(i/workloadsPerImage), metav1.NewTime(time.Now().Add(-time.Hour))
	if b.hasFix(i) {
		artifact = b.fixes[i/workloadsPerImage]
	}
	repository := artifact.Registry + "/" + artifact.Repository
	owner := &metav1.ObjectMeta{Name: workload(i) + "-1", UID: "unused"}

	for replica := range b.size.replicas {
		pod := builder.Pod(b.namespace(i), fmt.Sprint(owner.Name, "-", replica, "-x7k2p"), owner, "ReplicaSet")
		pod.Labels, pod.Spec.Containers[0].Image = map[string]string{"app": workload(i)}, repository+":"+artifact.Tag
		pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, StartTime: &since, ContainerStatuses: []corev1.ContainerStatus{{
			Name: "nginx", Image: repository + ":" + artifact.Tag, ImageID: repository + "@" + artifact.Digest, Ready: true,
			State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: since}},
		}}}
		if change != nil {
			change(replica, pod)
		}
		if err := b.create(ctx, pod); err != nil {
			return fmt.Errorf("storing a Pod: %w", err)
		}
	}
	return nil
}

func (b *bench) hasFix(i int) bool { return b.areFixesDeployed && i%workloadsPerImage == 0 }

// deployFixes waits until each ImageUpdate has a proposal, and then deploys it to one workload of each image.
func (b *bench) deployFixes(ctx context.Context) error {
	err := wait.PollUntilContextTimeout(ctx, time.Second, catalogTimeout, true, func(ctx context.Context) (bool, error) {
		for i := range b.size.namespaces {
			if err := jobscanner.Scan(ctx, b.cluster.Client, b.registry, b.namespace(i)); err != nil {
				return false, err
			}
		}

		var updates candorv1alpha1.ImageUpdateList
		err := b.cluster.Client.List(ctx, &updates)
		containers := 0
		for _, u := range updates.Items {
			if u.Status.Proposal != nil {
				containers += len(u.Spec.Containers)
			}
		}
		return containers == b.size.reports, err
	})
	if err != nil {
		return fmt.Errorf("waiting for the proposals: %w", err)
	}

	b.areFixesDeployed = true
	err = b.runInParallel(b.size.images(), func(image int) error {
		i := image * workloadsPerImage
		if err := b.storePods(ctx, i, nil); err != nil {
			return err
		}
		return b.replace(ctx, b.registry.Report(b.namespace(i), "ReplicaSet", workload(i)+"-1", "nginx", b.fixes[image]))
	})
	if err != nil {
		return err
	}
	return b.waitUntilSettled(ctx)
}

func (b *bench) restartPods(ctx context.Context) error {
	return b.disturbPods(ctx, "restarts", failProbe)
}

func (b *bench) backOffPods(ctx context.Context) error {
	return b.disturbPods(ctx, "back-offs", backOff)
}

// disturbPods takes each Pod down for some seconds, and counts the manager's writes until it has settled.
func (b *bench) disturbPods(ctx context.Context, name string, takeDown func(int, *corev1.Pod)) error {
	before, err := b.countRequests(ctx)
	if err != nil {
		return err
	}

	workloads := make([]int, b.size.reports)
	for i := range workloads {
		workloads[i] = i
	}
	for batch := range slices.Chunk(workloads, max(restartBatch/b.size.replicas, 1)) {
		store := func(change func(int, *corev1.Pod)) error {
			return b.runInParallel(len(batch), func(n int) error { return b.storePods(ctx, batch[n], change) })
		}
		if err := store(takeDown); err != nil {
			return err
		}
		if err := b.manager.sleep(ctx, downTime); err != nil {
			return err
		}
		if err := store(bringUp); err != nil {
			return err
		}
	}
	if err := b.waitUntilSettled(ctx); err != nil {
		return err
	}

	after, err := b.countRequests(ctx)
	if err != nil {
		return err
	}
	served := after.since(before)
	b.results = append(b.results, fmt.Sprintf("%s among %d Pods: %.0f writes, %.0f lists of Pods",
		name, b.size.reports*b.size.replicas, served.ownWrites()+served.writes("events"), served["LIST pods"]))
	return nil
}

func failProbe(_ int, pod *corev1.Pod) {
	status := &pod.Status.ContainerStatuses[0]
	status.Ready, status.RestartCount = false, 5
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now()}}
}

// backOff also puts the first Pod of each workload into a back-off.
func backOff(replica int, pod *corev1.Pod) {
	failProbe(replica, pod)
	if replica == 0 {
		pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	}
}

func bringUp(_ int, pod *corev1.Pod) {
	status := &pod.Status.ContainerStatuses[0]
	status.RestartCount, status.State.Running.StartedAt = 6, metav1.Now()
}
