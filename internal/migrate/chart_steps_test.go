// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestAStoredChartVersionThatSkipsAMinorVersionStaysBeyondTheScope(t *testing.T) {
	u := &candorv1alpha1.ImageUpdate{}
	u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart}
	for _, version := range []string{"1.0.1", "1.2.0", "1.4.0", "2.0.0"} {
		chart := &candorv1alpha1.ChartUpdate{Name: "store", CurrentVersion: "1.0.0", Version: version}
		u.Status.Candidates = append(u.Status.Candidates, candorv1alpha1.Candidate{Chart: chart})
	}

	for range 2 {
		ImageUpdateStatus(&u.Status)
		imageupdate.ApplyScope(u, candorv1alpha1.UpdateScopeMinor)
		NewWithT(t).Expect(imageupdate.WithProposable(u).Status.Candidates).To(
			HaveExactElements(HaveField("Chart.Version", "1.0.1"), HaveField("Chart.Version", "1.2.0")))
	}
}
