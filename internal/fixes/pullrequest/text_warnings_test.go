// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

func TestAPullRequestForAChartWarnsIfItsEditIsNotVerified(t *testing.T) {
	u := &candorv1alpha1.ImageUpdate{}
	u.Status.Proposal = &candorv1alpha1.Candidate{Chart: &candorv1alpha1.ChartUpdate{Name: "web", Version: "2.0.1"}}
	describe := func(isVerified bool) string {
		return Body(Description{Update: u, Edit: manifest.Result{Places: []manifest.Place{{File: "Chart.yaml"}}, IsVerified: isVerified}})
	}

	g := NewWithT(t)
	g.Expect(describe(false)).To(ContainSubstring("not verified"))
	g.Expect(describe(true)).NotTo(ContainSubstring("not verified"))
}

func TestAPullRequestWarnsIfAnApplicationSetSharesTheEdit(t *testing.T) {
	u := &candorv1alpha1.ImageUpdate{Status: candorv1alpha1.ImageUpdateStatus{Proposal: &candorv1alpha1.Candidate{Tag: "2"}}}
	describe := func(file string, changesTemplate bool) string {
		return Body(Description{
			Update: u, Origin: &origin.Origin{SharedTemplate: "all", GeneratedPaths: []string{"web/east.yaml"}},
			Edit: manifest.Result{Places: []manifest.Place{{File: file}}, ChangesTemplate: changesTemplate},
		})
	}
	g := NewWithT(t)
	g.Expect(describe("sets/all.yaml", true)).To(ContainSubstring("edits the template of ApplicationSet `all`"))
	g.Expect(describe("web/values.yaml", false)).To(ContainSubstring("ApplicationSet `all` can use the edited file"))
	g.Expect(describe("web/east.yaml", false)).NotTo(ContainSubstring("Other environments"))
}
