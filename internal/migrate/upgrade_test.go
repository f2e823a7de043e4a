// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"encoding/json"
	"os"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// The manager of that commit has stored the file in the mode Suggest, after it had scanned three candidates. Never update the file.
func TestAnUpgradeKeepsAProposalWithoutAScan(t *testing.T) {
	g := NewWithT(t)
	data, err := os.ReadFile("testdata/imageupdate-59047c79.json")
	g.Expect(err).NotTo(HaveOccurred())
	var stored struct {
		Findings []*candorv1alpha1.Finding  `json:"findings"`
		Update   candorv1alpha1.ImageUpdate `json:"update"`
	}
	g.Expect(json.Unmarshal(data, &stored)).To(Succeed())
	u := stored.Update.DeepCopy()

	ImageUpdateStatus(&u.Status)
	g.Expect(u.Status).To(Equal(stored.Update.Status), "a conversion would cost a write")

	inventory := imageupdate.Inventory{
		Settings: &imageupdate.Settings{Policy: "default", Provider: "trivy"},
		Findings: stored.Findings,
		Existing: []candorv1alpha1.ImageUpdate{*u},
		OriginOf: func(candorv1alpha1.WorkloadReference) string { return "" },
	}
	unassessed := u.Spec
	unassessed.Urgency, unassessed.FixableHash = candorv1alpha1.Urgency{}, "" // these come from the report
	g.Expect(inventory.Specs()).To(Equal(map[string]candorv1alpha1.ImageUpdateSpec{u.Name: unassessed}))

	g.Expect(imageupdate.IsScanCurrent(u)).To(BeTrue())
	plan := imageupdate.PlanScan(u, nil, u.Status.Scan.EndTime.Add(time.Hour))
	g.Expect(plan.Due).To(BeEmpty())
	g.Expect(plan.Candidates).To(Equal(stored.Update.Status.Candidates))
	g.Expect(imageupdate.ChooseFor(u, nil)).To(Equal(stored.Update.Status.Proposal))
}
