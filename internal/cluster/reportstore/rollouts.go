// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"cmp"
	"context"
	"errors"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// PodHandler receives a changed Pod with its workload. The Pod has only its images, and the state of its containers.
type PodHandler func(ctx context.Context, workload reader.Ref, pod *corev1.Pod)

// SetPodHandler lets a second controller use the report controller's watch for Pods.
func (c *Cluster) SetPodHandler(handler PodHandler) { c.podHandler.Store(&handler) }

// CallPodHandler passes a change to the PodHandler, if there is one.
func (c *Cluster) CallPodHandler(ctx context.Context, workload reader.Ref, pod *corev1.Pod) {
	if handler := c.podHandler.Load(); handler != nil {
		(*handler)(ctx, workload, pod)
	}
}

// +kubebuilder:rbac:groups=flagger.app,resources=canaries,verbs=get

// maxJobs is the number of a workload's latest Jobs that Observe reads. A CronJob keeps as many by default.
const maxJobs = 4

var canaryKind = schema.GroupVersionKind{Group: "flagger.app", Version: "v1beta1", Kind: "Canary"}

// Observe reads the workload of o's container, its Pods and its Jobs from the API server.
func (c *Cluster) Observe(ctx context.Context, namespace string, o *rollout.Observation) error {
	workload := reader.Ref{Kind: o.Container.Kind, Name: o.Container.Name}
	object, state, err := c.getWorkload(ctx, namespace, workload)
	if o.IsGone = state == reader.WorkloadGone; err != nil || o.IsGone {
		return err
	}

	if err := o.SetWorkload(object); err != nil {
		return err
	}
	if err := c.observePods(ctx, namespace, workload, object, o); err != nil {
		return err
	}
	return errors.Join(c.observeJobs(ctx, namespace, workload, o), c.observeCanary(ctx, namespace, workload, o))
}

// getWorkload returns an empty object for a kind that Candor cannot read.
func (c *Cluster) getWorkload(ctx context.Context, namespace string, workload reader.Ref) (*unstructured.Unstructured, reader.WorkloadState, error) {
	object := &unstructured.Unstructured{}
	kind := cmp.Or(findings.WorkloadKinds[workload.Kind], findings.CustomWorkloadKinds[workload.Kind])
	state, err := c.get(ctx, namespace, workload, kind, object)

	// Argo Rollouts can take the template from a Deployment.
	name, _, _ := unstructured.NestedString(object.Object, "spec", "workloadRef", "name")
	if name == "" || err != nil {
		return object, state, err
	}
	referenced, _, err := c.getWorkload(ctx, namespace, reader.Ref{Kind: reader.DeploymentKind, Name: name})
	if template, exists, _ := unstructured.NestedMap(referenced.Object, "spec", "template"); exists {
		err = unstructured.SetNestedMap(object.Object, template, "spec", "template")
	}
	return object, state, err
}

func (c *Cluster) observePods(ctx context.Context, namespace string, workload reader.Ref, object *unstructured.Unstructured, o *rollout.Observation) error {
	var errs []error
	err := c.listPods(ctx, namespace, func(pods []corev1.Pod) {
		for i := range pods {
			owner, err := reader.Reader{Cluster: c}.FindWorkload(ctx, &pods[i])
			if errs = append(errs, err); owner == workload {
				o.AddPod(&pods[i])
			}
		}
	}, selectPods(object))
	return cmp.Or(err, cmp.Or(errs...))
}

func (c *Cluster) observeJobs(ctx context.Context, namespace string, workload reader.Ref, o *rollout.Observation) error {
	jobs, err := c.Owned(ctx, namespace, workload)
	if err != nil {
		return err
	}
	jobs = slices.DeleteFunc(append(jobs, reader.Object{Ref: workload}), func(job reader.Object) bool { return job.Kind != "Job" })
	slices.SortFunc(jobs, func(a, b reader.Object) int { return b.Created.Compare(a.Created) })

	for _, cached := range jobs[:min(len(jobs), maxJobs)] {
		var job batchv1.Job
		switch state, err := c.get(ctx, namespace, cached.Ref, findings.WorkloadKinds[cached.Kind], &job); {
		case err != nil:
			return err
		case state == reader.WorkloadExists:
			o.AddJob(&job)
		}
	}
	return nil
}

// observeCanary is for a Deployment that Flagger only tries, while a copy of it serves the traffic.
func (c *Cluster) observeCanary(ctx context.Context, namespace string, workload reader.Ref, o *rollout.Observation) error {
	primary := reader.Ref{Kind: reader.DeploymentKind, Name: workload.Name + "-primary"}
	if _, exists, err := c.Object(ctx, namespace, primary); !exists || workload.Kind != primary.Kind {
		return err
	}
	object, _, err := c.getWorkload(ctx, namespace, primary)
	owner := reader.ControllerOf(object)
	if err != nil || owner.Kind != canaryKind.Kind {
		return err
	}

	var canary unstructured.Unstructured
	if _, err := c.get(ctx, namespace, owner, canaryKind, &canary); err != nil {
		return err
	}
	o.SetCanary(&canary)
	return c.observePods(ctx, namespace, primary, object, o)
}

// ObserveRelease adds the Pods of a namespace's other workloads to an Observation, if isInRelease accepts their workload.
func (c *Cluster) ObserveRelease(ctx context.Context, namespace string, o *rollout.Observation, isInRelease func(reader.Ref) (bool, error)) error {
	var errs []error
	err := c.listPods(ctx, namespace, func(pods []corev1.Pod) {
		for i := range pods {
			o.AddOtherPod(&pods[i], func() bool {
				workload, err := reader.Reader{Cluster: c}.FindWorkload(ctx, &pods[i])
				if err != nil || workload == (reader.Ref{Kind: o.Container.Kind, Name: o.Container.Name}) {
					errs = append(errs, err)
					return false
				}
				isMember, err := isInRelease(workload)
				errs = append(errs, err)
				return isMember
			})
		}
	})
	return cmp.Or(err, cmp.Or(errs...))
}

// Survey adds all Pods of a namespace to a Survey.
func (c *Cluster) Survey(ctx context.Context, namespace string, survey *rollout.Survey) error {
	return c.listPods(ctx, namespace, func(pods []corev1.Pod) {
		for i := range pods {
			survey.AddPod(&pods[i])
		}
	})
}
