// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/candor-dev/candor/internal/findings/provider"
)

func TestEveryDeclarationIsComplete(t *testing.T) {
	g, seen := NewWithT(t), map[string]bool{}
	for _, reportType := range provider.ReportTypes() {
		g.Expect(seen).NotTo(HaveKey(reportType.Provider))
		seen[reportType.Provider] = true
		g.Expect([]string{reportType.Provider, reportType.Install, reportType.One, reportType.Many, string(reportType.Class)}).NotTo(ContainElement(""))
		g.Expect(reportType.Read).NotTo(BeNil())
		if resource, _ := meta.UnsafeGuessKindToResource(reportType.Kind); reportType.Fetch == nil && !reportType.IsInternal {
			g.Expect(reportType.CRD).To(Equal(resource.GroupResource().String()), "the watch and the permissions use this plural")
		}
	}
}
