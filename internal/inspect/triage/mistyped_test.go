// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAMistypedCVEIsFoundButANameIsNone(t *testing.T) {
	g := NewWithT(t)
	for _, text := range []string{"CVE-2024-3O94", "CVE 2024 3O94", "CVE:2024-3O94", "CEV-2024-3094", "CVE-XXXX"} {
		g.Expect(FindMistypedCVE(text, nil)).NotTo(BeEmpty(), text)
	}
	for _, text := range []string{"cve-bin-tool", "CVE 2024 3094", "CVE-2024", "eve-1"} {
		g.Expect(FindMistypedCVE(text, []string{"CVE-2023-1234"})).To(BeEmpty(), text)
	}
}
