// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"maps"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
)

func TestOneDirectoryPreparesFixesAfterAnInstallationWithOLM(t *testing.T) {
	g, chart, applied := NewWithT(t), mustRender(t, ""), kustomize(t, "fixes")
	g.Expect(applied).To(And(HaveLen(4), HaveKey("ValidatingAdmissionPolicy scan-jobs-policy")))
	g.Expect(applied["Role fixes-role"]).To(And(
		HaveKeyWithValue("rules", chart["Role candor-fixes-role"]["rules"]), HaveKeyWithValue("metadata", HaveKeyWithValue("namespace", namespace))))
	g.Expect(applied["RoleBinding fixes-rolebinding"]["subjects"]).To(Equal(chart["RoleBinding candor-fixes-rolebinding"]["subjects"]))
}

func TestThePermissionsForFixesCanBeOmitted(t *testing.T) {
	for _, text := range []string{"fixes: {enabled: false}", "signals: {enabled: false}"} {
		NewWithT(t).Expect(mustRender(t, text)).NotTo(Or(HaveKey("Role candor-fixes-role"), HaveKey("RoleBinding candor-fixes-rolebinding")))
	}
}

func TestWithoutFixesOnlyTheSecretForSinksIsReadable(t *testing.T) {
	g := NewWithT(t)
	role := convert[rbacv1.Role](t, mustRender(t, "fixes: {enabled: false}")["Role candor-secrets-role"])
	g.Expect(role.Rules).To(HaveExactElements(HaveField("ResourceNames", ConsistOf("candor-sinks"))))
	g.Expect(mustRender(t, "signals: {enabled: false}")).NotTo(HaveKey("Role candor-secrets-role"))
}

// The same names let the release file replace the resources of those who applied the directories.
func TestTheReleaseFileForAdmissionReplacesTwoDirectories(t *testing.T) {
	g, file := NewWithT(t), kustomize(t, "release/admission")
	want := slices.Collect(maps.Keys(kustomize(t, "records", "fixes")))
	want = append(want, "ValidatingAdmissionPolicy candor-fleet-access", "ValidatingAdmissionPolicyBinding candor-fleet-access")
	g.Expect(slices.Collect(maps.Keys(file))).To(ConsistOf(want))
}

func TestReleaseFilesForAllClustersNameNoNamespace(t *testing.T) {
	for _, dir := range []string{"release/admission", "release/monitoring"} {
		NewWithT(t).Expect(buildManifest(t, dir)).NotTo(MatchRegexp(`(?m)^ +namespace: \S*system$`), dir)
	}
}
