// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// JobPrefix starts the name of each Job that requests a scan. The admission policy in config/scan-jobs requires it.
	JobPrefix = "candor-scan-"
	// CurrentContainer is the name of the container for the running image.
	CurrentContainer = "current"
)

// Pair names the containers for two images that a verdict compares.
type Pair struct{ Current, Candidate string }

// Pairs returns the images that c's verdict compares, in the order of Changes. The result is empty if c is judged without a scan.
func Pairs(c candorv1alpha1.Candidate) []Pair {
	if c.MissingPlatforms != "" || IsUnpublished(&c) || IsUnavailable(c) || slices.ContainsFunc(c.Companions, isUnpublished) {
		return nil
	}
	pairs, others := []Pair{{CurrentContainer, ContainerFor(c)}}, c.Companions
	if c.Chart != nil {
		pairs, others = nil, c.Chart.Images
	}
	for _, change := range others {
		pairs = append(pairs, Pair{ContainerForImage(change.From), ContainerForImage(change.To)})
	}
	return pairs
}

// Containers returns the images to compare, keyed by container name. The result is empty if no candidate needs a scan.
func Containers(u *candorv1alpha1.ImageUpdate) map[string]candorv1alpha1.Artifact {
	images := map[string]candorv1alpha1.Artifact{}
	for _, c := range u.Status.Candidates {
		changes := Changes(u.Spec.Image, c)
		for i, pair := range Pairs(c) {
			images[pair.Current] = changes[i].From
			images[pair.Candidate] = changes[i].To
		}
	}
	return images
}

// CandidatesOf returns the containers that are compared with that of a running image. The result is empty for any other container.
func CandidatesOf(u *candorv1alpha1.ImageUpdate, container string) []string {
	var candidates []string
	for _, c := range u.Status.Candidates {
		for _, pair := range Pairs(c) {
			if pair.Current == container {
				candidates = append(candidates, pair.Candidate)
			}
		}
	}
	return candidates
}

// ContainerForImage returns the name of the container for a companion or an image of a chart.
func ContainerForImage(image candorv1alpha1.Artifact) string {
	return "image-" + Hash(Reference(image))[:8]
}

// ContainerFor returns the name of the container for a candidate.
func ContainerFor(c candorv1alpha1.Candidate) string { return "candidate-" + Hash(c.Digest)[:8] }

// JobName returns the name of the Job for one container in the scan that has the given ID.
func JobName(scanID, container string) string { return JobPrefix + scanID + "-" + container }

// ContainerOf returns the container in the result of JobName.
func ContainerOf(job string) string {
	_, container, _ := strings.Cut(strings.TrimPrefix(job, JobPrefix), "-")
	return container
}

// ScanAnnotations returns those annotations of a workload that change the result of a scan.
func ScanAnnotations(u *candorv1alpha1.ImageUpdate, workload corev1.PodTemplateSpec) map[string]string {
	annotations := maps.Clone(workload.Annotations)
	maps.DeleteFunc(annotations, func(key, _ string) bool { return !slices.Contains(ScannerOf(u).Annotations, key) })
	return annotations
}

// NewJob returns the Job with the given JobName, which makes the scanner scan one image. The scanner would scan several images of a Job in
// one pod, where they compete for the lock of its cache. The Job never starts a pod. It names the workload's ServiceAccount and pull
// Secrets, from which the scanner takes its credentials.
func NewJob(u *candorv1alpha1.ImageUpdate, name string, workload corev1.PodTemplateSpec) *batchv1.Job {
	// The remaining settings are for admission policies that check pod templates.
	pod := corev1.PodSpec{
		ServiceAccountName: workload.Spec.ServiceAccountName, ImagePullSecrets: workload.Spec.ImagePullSecrets,
		RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false),
		SecurityContext: &corev1.PodSecurityContext{
			RunAsNonRoot: new(true), SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
		},
	}
	resources := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("10m"), corev1.ResourceMemory: resource.MustParse("16Mi")}
	container := ContainerOf(name)
	pod.Containers = []corev1.Container{{
		Name: container, Image: Reference(Containers(u)[container]), Resources: corev1.ResourceRequirements{Requests: resources, Limits: resources},
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
			Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}}
	return &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: u.Namespace, Name: name, Labels: jobLabels(),
			Annotations: ScanAnnotations(u, workload),
			// BlockOwnerDeletion is unset, because OpenShift would require permission to update the owner's finalizers.
			OwnerReferences: []metav1.OwnerReference{
				{APIVersion: candorv1alpha1.GroupVersion.String(), Kind: "ImageUpdate", Name: u.Name, UID: u.UID, Controller: new(true)},
			},
		},
		Spec: batchv1.JobSpec{
			Suspend: new(true), Parallelism: new(int32(0)),
			Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: jobLabels()}, Spec: pod},
		},
	}
}

// jobLabels returns the labels that admission rules commonly require. The name is not the manager's, which selectors match.
func jobLabels() map[string]string {
	return map[string]string{"app.kubernetes.io/name": "candor-scan", "app.kubernetes.io/managed-by": "candor"}
}

// NewSharedJob is like NewJob for a ClusterSignalPolicy. Other namespaces use the result of the scan, so the Job has the policy's
// credentials instead of the workload's.
func NewSharedJob(u *candorv1alpha1.ImageUpdate, name string, workload corev1.PodTemplateSpec, settings *Settings) *batchv1.Job {
	workload.Spec = corev1.PodSpec{}
	if settings.RegistrySecret != "" {
		workload.Spec.ImagePullSecrets = []corev1.LocalObjectReference{{Name: settings.RegistrySecret}}
	}
	job := NewJob(u, name, workload)
	owner := &job.OwnerReferences[0]
	job.Namespace, owner.Kind, owner.Name, owner.UID = settings.Namespace, "ClusterSignalPolicy", settings.ClusterPolicy, settings.UID
	return job
}

// ExplainFailedScan returns the likely cause of the candidates' failed scans, and where to find the actual one. namespace has the Jobs.
func ExplainFailedScan(u *candorv1alpha1.ImageUpdate, namespace string) string {
	cause := "could not pull the image, or ran out of time or memory"
	if slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool { return c.Reason == candorv1alpha1.UnknownRunningScanFailed }) {
		cause = "excludes namespace " + namespace + ", does not scan Jobs, is busy, or cannot reach the registry or its database"
	}
	if u.Spec.Image.Digest == "" { // the modes that read a node's file system report none, and need a running Pod
		cause = "has a trivy.command other than image, or else " + cause
	}
	scanner := ScannerOf(u)
	return fmt.Sprintf("%s probably %s. Candor retries within an hour, and then less often. For the cause, run: %s",
		scanner.Name, cause, scanner.LogCommand)
}
