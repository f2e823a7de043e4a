// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAJobHasOneImageAndTheAnnotationsThatChangeItsScan(t *testing.T) {
	const skipDirs, skipFiles = "trivy-operator.aquasecurity.github.io/skip-dirs", "trivy-operator.aquasecurity.github.io/skip-files"
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	u.Spec.Image = candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "library/redis", Tag: "7.2.1", Digest: "sha256:1"}
	u.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "7.2.2", Digest: "sha256:2"}}
	var workload corev1.PodTemplateSpec
	workload.Annotations = map[string]string{skipDirs: "/opt", skipFiles: "/bin/gosu", "argocd.argoproj.io/tracking-id": "shop"}
	job := NewJob(u, JobName("0a", ContainerFor(u.Status.Candidates[0])), workload)
	g.Expect(job.Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "docker.io/library/redis@sha256:2")))
	g.Expect(job.Annotations).To(Equal(map[string]string{skipDirs: "/opt", skipFiles: "/bin/gosu"}))
	g.Expect(workload.Annotations).To(HaveLen(3))
	g.Expect(job.Spec.Template.Labels).To(And(Equal(job.Labels), HaveKeyWithValue("app.kubernetes.io/name", "candor-scan")))
}

func TestAReportWithoutADigestPointsToTrivysMode(t *testing.T) {
	u := &candorv1alpha1.ImageUpdate{}
	NewWithT(t).Expect(ExplainFailedScan(u, "shop")).To(ContainSubstring("trivy.command"))

	u.Spec.Image.Digest = "sha256:1"
	NewWithT(t).Expect(ExplainFailedScan(u, "shop")).NotTo(ContainSubstring("trivy.command"))
}

func TestASharedJobHasOnlyThePolicysCredentials(t *testing.T) {
	workload := fromYAML[corev1.PodTemplateSpec]("spec: {serviceAccountName: team, imagePullSecrets: [{name: team}]}")
	for secret, want := range map[string][]corev1.LocalObjectReference{"": nil, "platform": {{Name: "platform"}}} {
		job := NewSharedJob(runningTag("1.0.0", "1.0.1"), JobName("1", CurrentContainer), workload, &Settings{RegistrySecret: secret})
		NewWithT(t).Expect(job.Spec.Template.Spec).To(And(HaveField("ServiceAccountName", ""), HaveField("ImagePullSecrets", Equal(want))))
	}
}

func TestARunningImageIsComparedOnlyWithItsOwnReplacements(t *testing.T) {
	u := updateWith("candidates: [{digest: a, companions: [{to: {digest: b}}]}]")
	NewWithT(t).Expect(CandidatesOf(u, CurrentContainer)).To(ConsistOf(ContainerFor(u.Status.Candidates[0])))
}
