// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func newWorkload() corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		Spec: corev1.PodSpec{ServiceAccountName: "team", ImagePullSecrets: []corev1.LocalObjectReference{{Name: "team"}}},
	}
}

func TestAJobHasOneImageAndTheAnnotationsThatChangeItsScan(t *testing.T) {
	const skipFiles = "trivy-operator.aquasecurity.github.io/skip-files"
	g := NewWithT(t)
	workload := newWorkload()
	workload.Annotations = map[string]string{skipDirs: "/opt", skipFiles: "/bin/gosu", "argocd.argoproj.io/tracking-id": "shop"}

	job := NewJob(newUpdate(), teamPolicy(), JobName("0a", candidate), workload)
	g.Expect(job.Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "docker.io/library/redis@sha256:2")))
	g.Expect(job.Annotations).To(Equal(map[string]string{skipDirs: "/opt", skipFiles: "/bin/gosu"}))
	g.Expect(workload.Annotations).To(HaveLen(3))
	g.Expect(job.Spec.Template.Labels).To(And(Equal(job.Labels), HaveKeyWithValue("app.kubernetes.io/name", "candor-scan")))
}

func TestAJobStartsNoPodAndHasNoPrivileges(t *testing.T) {
	g := NewWithT(t)
	job := NewJob(newUpdate(), teamPolicy(), JobName("0a", current), newWorkload())
	pod := job.Spec.Template.Spec
	container := pod.Containers[0].SecurityContext

	g.Expect(*job.Spec.Parallelism).To(BeZero())
	g.Expect([]bool{*job.Spec.Suspend, *pod.SecurityContext.RunAsNonRoot, *container.ReadOnlyRootFilesystem}).To(HaveEach(true))
	g.Expect([]bool{*pod.AutomountServiceAccountToken, *container.AllowPrivilegeEscalation}).To(HaveEach(false))
}

func TestASharedJobBelongsToThePolicyAndHasOnlyItsCredentials(t *testing.T) {
	withSecret := clusterPolicy()
	withSecret.RegistrySecret = "platform"

	for _, test := range []struct {
		settings              *imageupdate.Settings
		owner, serviceAccount string
		secrets               []corev1.LocalObjectReference
	}{
		{teamPolicy(), "ImageUpdate redis update", "team", []corev1.LocalObjectReference{{Name: "team"}}},
		{clusterPolicy(), "ClusterSignalPolicy platform policy", "", nil},
		{withSecret, "ClusterSignalPolicy platform policy", "", []corev1.LocalObjectReference{{Name: "platform"}}},
	} {
		g := NewWithT(t)
		job := NewJob(newUpdate(), test.settings, JobName("1", current), newWorkload())
		owner := metav1.GetControllerOf(job)

		g.Expect(fmt.Sprintf("%s %s %s", owner.Kind, owner.Name, owner.UID)).To(Equal(test.owner))
		g.Expect(job.Namespace).To(Equal(test.settings.Namespace))
		g.Expect(job.Spec.Template.Spec.ServiceAccountName).To(Equal(test.serviceAccount))
		g.Expect(job.Spec.Template.Spec.ImagePullSecrets).To(Equal(test.secrets))
		g.Expect(IsSharedJob(job)).To(Equal(test.settings.IsCluster()))
		g.Expect(IsSharedJob(&metav1.ObjectMeta{Name: job.Name})).To(BeFalse())
		g.Expect(IsSharedJob(&metav1.ObjectMeta{Name: "backup", OwnerReferences: job.OwnerReferences})).To(BeFalse())
	}
}

func TestAReportMustBeAboutTheRequestedImage(t *testing.T) {
	for name, test := range map[string]struct {
		update, container, digest string
		isPartial, isFound        bool
	}{
		"the same digest":       {container: current, digest: "sha256:1", isFound: true},
		"a replaced image":      {container: current, digest: "sha256:9"},
		"an injected container": {container: "proxy", digest: "sha256:1"},
		"a partial report":      {container: current, isPartial: true, isFound: true},
		"an unknown digest":     {update: "spec: {image: {digest: ''}}", container: current, digest: "sha256:9", isFound: true},
		"no candidates":         {update: "status: {candidates: []}", container: current, digest: "sha256:1"},
	} {
		report := findings.Report{IsPartial: test.isPartial}
		report.Subject.Container = test.container
		report.Artifact.Digest = test.digest

		isFound := FindReport(newUpdate(test.update), JobName("1", current), []findings.Report{report}) != nil
		NewWithT(t).Expect(isFound).To(Equal(test.isFound), name)
	}
}
