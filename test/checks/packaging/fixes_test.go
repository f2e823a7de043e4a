// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"testing"

	. "github.com/onsi/gomega"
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
