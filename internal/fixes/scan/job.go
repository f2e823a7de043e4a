// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"maps"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// JobPrefix starts the name of each Job that requests a scan. The admission policy in config/scan-jobs requires it.
const JobPrefix = "candor-scan-"

const sharedOwnerKind = "ClusterSignalPolicy"

// JobName returns the name of the Job for one container in the scan that has the given ID.
func JobName(scanID, container string) string { return JobPrefix + scanID + "-" + container }

// ContainerOf returns the container in the result of JobName.
func ContainerOf(job string) string {
	_, container, _ := strings.Cut(strings.TrimPrefix(job, JobPrefix), "-")
	return container
}

// NewJob returns the Job with the given JobName, which makes the scanner scan one image. The scanner would scan several images of a Job in
// one pod, where they compete for the lock of its cache. The Job never starts a pod.
//
// The scanner takes its credentials from the Job's ServiceAccount and pull Secrets, which are the workload's. The Job of a
// ClusterSignalPolicy has the policy's credentials instead, because other namespaces use its result.
func NewJob(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, name string, workload corev1.PodTemplateSpec) *batchv1.Job {
	if !settings.IsCluster() {
		return newSuspendedJob(u, name, workload)
	}

	workload.Spec = corev1.PodSpec{}
	if settings.RegistrySecret != "" {
		workload.Spec.ImagePullSecrets = []corev1.LocalObjectReference{{Name: settings.RegistrySecret}}
	}
	job := newSuspendedJob(u, name, workload)
	job.Namespace = settings.Namespace

	owner := &job.OwnerReferences[0]
	owner.Kind = sharedOwnerKind
	owner.Name = settings.ClusterPolicy
	owner.UID = settings.UID
	return job
}

func newSuspendedJob(u *candorv1alpha1.ImageUpdate, name string, workload corev1.PodTemplateSpec) *batchv1.Job {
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
		Name: container, Image: imageupdate.Reference(Containers(u)[container]),
		Resources: corev1.ResourceRequirements{Requests: resources, Limits: resources},
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
			Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}}
	return &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: u.Namespace, Name: name, Labels: jobLabels(),
			Annotations: scanAnnotations(u, workload),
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

// scanAnnotations returns those annotations of a workload that change the result of a scan.
func scanAnnotations(u *candorv1alpha1.ImageUpdate, workload corev1.PodTemplateSpec) map[string]string {
	annotations := maps.Clone(workload.Annotations)
	maps.DeleteFunc(annotations, func(key, _ string) bool { return !slices.Contains(imageupdate.ScannerOf(u).Annotations, key) })
	return annotations
}

// IsSharedJob reports whether a Job requests a scan for a ClusterSignalPolicy.
func IsSharedJob(job metav1.Object) bool {
	owner := metav1.GetControllerOfNoCopy(job)
	return strings.HasPrefix(job.GetName(), JobPrefix) && owner != nil && owner.Kind == sharedOwnerKind
}

// FindReport returns the report about a Job's image, or nil. It skips a report that names another digest, for example because an
// admission webhook replaced the image.
func FindReport(u *candorv1alpha1.ImageUpdate, job string, reports []findings.Report) *findings.Report {
	container := ContainerOf(job)
	image, isRequested := Containers(u)[container]
	if !isRequested {
		return nil
	}

	for _, report := range reports {
		isAboutImage := report.IsPartial || image.Digest == "" || image.Digest == report.Artifact.Digest
		if isAboutImage && report.Subject.Container == container {
			return &report
		}
	}
	return nil
}
