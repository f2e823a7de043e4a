// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

func TestEveryRuleThatHidesAnEntryIsListed(t *testing.T) {
	at := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		reason       string
		unattributed int
	}{
		"the history names all rules": {"Not reachable", 0},
		"the history is full":         {strings.Repeat("x", 1024), 500},
	} {
		var list []suppression.Rule
		items, applied := map[string]Item{}, Applied{}
		for n := range 500 {
			id := fmt.Sprint("CVE-2026-", 1000+n)
			spec := &candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{id}, Reason: test.reason}
			list = append(list, suppression.Rule{Kind: suppression.KindSuppression, Name: id, Spec: spec})
			applied.Add(suppression.VersionOf(&list[n], nil), id)
			item := Item{ID: id}
			item.Severity, item.Suppressed, item.FirstSeenTime = "HIGH", true, metav1.NewTime(at)
			items[id] = item
		}
		unused := &candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{"CVE-2019-9999"}}
		rules := suppression.RulesOf(append(list, suppression.Rule{Kind: suppression.KindSuppression, Name: "unused", Spec: unused})...)

		h := Of(items, metav1.NewTime(at), nil)
		RecordExceptions(h, applied, at, func(string) time.Time { return time.Time{} }, 0)
		f := &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{History: h, Evidence: &candorv1alpha1.Evidence{SuppressedBy: []string{list[0].Name}}}}

		g := NewWithT(t)
		g.Expect(HidingOf(f).UnattributedIDs).To(HaveLen(test.unattributed), name)
		for range 3 { // The second and third rounds have a cached Finding.
			g.Expect(ListSuppressing(rules, f, at)).To(And(HaveLen(500), Not(ContainElement(HaveField("Name", "unused")))), name)
			h.Exceptions = ShrinkExceptions(f)
			h.Open = nil
		}
	}
}
