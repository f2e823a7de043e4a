// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
)

func TestNoCellCanBecomeAFormula(t *testing.T) {
	for text, want := range map[string]string{
		"=1+1": "'=1+1", "+1": "'+1", "-1": "'-1", "@SUM(A1)": "'@SUM(A1)", "\t\r =1": "'=1", "\u200b=1": "'=1", "＝1": "'＝1", `"=1`: `'"=1`,
		"a;=1": "a;'=1", "a; -1;+1": "a;' -1;'+1", "a\n=1": "a =1", "CVE-2024-3094": "CVE-2024-3094", "größer; a=b": "größer; a=b", "": "",
	} {
		NewWithT(t).Expect(escapeCell(text)).To(Equal(want), "%q", text)
	}
	NewWithT(t).Expect(len(escapeCell(strings.Repeat(";=", 20000)))).To(BeNumerically("<=", 32767))
}

func TestAnEmptyExportStatesItsPeriodAndWhatIsMissing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // the time starts at 2000-01-01
		g := NewWithT(t)
		export, err := NewExport(t.Context(), &fakeSource{}, time.Now().AddDate(-1, 0, 0), time.Time{})
		g.Expect(err).NotTo(HaveOccurred())
		var out strings.Builder
		g.Expect(export.WriteCSV(&out)).To(Succeed())
		g.Expect(strings.Split(out.String(), "\r\n")).To(HaveExactElements(
			HavePrefix("\ufeffCluster,"),
			MatchRegexp(`^test,{20}1999-08-29 00:00:01,2000-01-01 00:00:01,".*history starts on Aug 29, 1999.*No Findings exist`),
			BeEmpty(),
		))
	})
}

func TestAnExportOfOneNamespaceSaysThatTheOthersAreMissing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		export, err := NewExport(t.Context(), &fakeSource{findings: 1, namespace: "team-0"}, time.Time{}, time.Time{})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(export.Notes).To(ContainElement(HavePrefix("Only namespace team-0 is included.")))
	})
}
