// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"os"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
	"github.com/candor-dev/candor/test/support/match"
)

var _ = Describe("A policy after an installation with OLM", func() {
	It("reports a missing admission policy, and release files from another version", func(ctx SpecContext) {
		t := NewTeam(ctx)
		policy := builder.Policy(t.Name, "other", []string{"trivy"})
		clusterPolicy := builder.ClusterPolicy("olm", []string{"trivy/rbac"})
		Create(ctx, clusterPolicy)
		t.Apply(ctx, policy)
		ReleaseFilesDir = GinkgoT().TempDir()
		Options.PodNamespace = t.Name
		DeferCleanup(func(ctx SpecContext) {
			ReleaseFilesDir = ""
			Options.PodNamespace = ""
			RestartManager(ctx)
		})
		RestartManager(ctx)
		expectState := func(want string) {
			GinkgoHelper()
			Eventually(func() []string {
				StepClock(ctx, time.Minute)
				return []string{
					Condition(ctx, policy, candorv1alpha1.ConditionInstallationIncomplete)(),
					Condition(ctx, clusterPolicy, candorv1alpha1.ConditionInstallationIncomplete)(),
				}
			}).Should(HaveEach(want))
		}
		haveMessage := func(parts ...string) OmegaMatcher {
			return ContainElement(HaveField("Message", match.Substrings(parts...)))
		}
		mount := func(version string) {
			Expect(os.WriteFile(filepath.Join(ReleaseFilesDir, "monitoring.yaml"), []byte(version), 0o600)).To(Succeed())
		}

		expectState("True/RecordUnprotected")
		Expect(policy.Status.Conditions).To(haveMessage("kubectl apply -n " + t.Name + " -f dist/release-files/admission.yaml"))
		var updates candorv1alpha1.ImageUpdateList
		Expect(Cluster.Client.List(ctx, &updates)).To(Succeed())
		Expect(updates.Items).NotTo(ContainElement(HaveField("Namespace", t.Name)), "the probe is a dry run")

		By("applying the admission policy")
		mount("0.4.0")
		for _, file := range []string{"admission_policy", "admission_policy_binding"} {
			var object unstructured.Unstructured
			ReadManifest("records/"+file+".yaml", &object.Object)
			Create(ctx, &object)
		}
		expectState("True/VersionMismatch")
		Expect(policy.Status.Conditions).To(haveMessage("monitoring.yaml from 0.4.0", app.Version))

		By("keeping the condition during a restart")
		before := policy.ResourceVersion
		RestartManager(ctx)
		expectState("True/VersionMismatch")
		Expect(policy.ResourceVersion).To(Equal(before))

		mount(app.Version)
		expectState("")
	})
})
