// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/load"
)

func TestFixFirstNamesAProposalThatRemovesTheActionsVulnerability(t *testing.T) {
	for removed, want := range map[string]int{"CVE-2026-90000": 1, "CVE-2026-1": 0} {
		overview, _ := renderChanged(t, func(s *load.Snapshot) {
			f, u := &s.Findings[0], candorv1alpha1.ImageUpdate{}
			entry := &f.Spec.Evidence.Top[0]
			entry.Package, entry.InstalledVersion, entry.FixedVersion = "openssl", "3.0.0", "3.0.1"
			u.Namespace, u.Spec.Containers = f.Namespace, []candorv1alpha1.AffectedContainer{{Finding: f.Name}}
			u.Status.Proposal = &candorv1alpha1.Candidate{
				Chart:   &candorv1alpha1.ChartUpdate{Name: "store", CurrentVersion: "1.0.0", Version: "1.0.1", Images: make([]candorv1alpha1.ImageChange, 2)},
				Removed: &candorv1alpha1.VulnerabilitySet{Total: 1, Top: []candorv1alpha1.Vulnerability{{ID: removed}}},
			}
			s.Updates = append(s.Updates, u)
		}, "", url.Values{})
		g := NewWithT(t)
		g.Expect(overview).To(ContainSubstring("Upgrade openssl"))
		g.Expect(strings.Count(overview, "store 1.0.0 → 1.0.1 changes 2 images")).To(Equal(want))
	}
}
