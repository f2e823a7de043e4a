// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestNotAffectedFromOneNamespaceGetsAWarning(t *testing.T) {
	n := newScannedNamespace(t)
	n.scan("web", "web", []any{debianVulnerability("CVE-1", "HIGH", "xz", "1.1-1")})
	n.suppress("unused", func(s *candorv1alpha1.Suppression) {
		s.Spec.VulnerabilityIDs, s.Spec.Category = []string{"CVE-1"}, "NotAffected"
	})
	warning := ContainSubstring("only one namespace was read")

	document, messages := n.run(t, "export", "-o=openvex", "-n=team-a")
	n.Expect(document).To(ContainSubstring("not_affected"))
	n.Expect(messages).To(warning)

	document, messages = n.run(t, "export", "-o=openvex", "-A")
	n.Expect(document).To(ContainSubstring("not_affected"))
	n.Expect(messages).NotTo(warning)
}
