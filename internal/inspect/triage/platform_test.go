// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/builder"
)

func TestThePlatformsNamespacesAreSkippedUnlessTheScannerReportsThere(t *testing.T) {
	router := newPod("router-0", "StatefulSet/router", "b")
	router.Namespace = "openshift-ingress"
	team := []any{newPod("db-0", "StatefulSet/db", "a"), newReport("StatefulSet", "db")}
	report := builder.VulnerabilityReport(router.Namespace, "StatefulSet", "other", "app", []any{})
	for name, test := range map[string]struct {
		resources []any
		summary   string
		warnings  int
	}{
		"without a report": {append(team, router), "1 of 1 container is scanned. These numbers omit 1 platform namespace without reports.", 0},
		"with a report":    {append(team, router, report), "1 of 2 containers are scanned.", 1},
		"on their own":     {[]any{router}, "0 of 1 container is scanned.", 1},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(readBasis(t, test.resources...).String()).To(Equal(test.summary))
			_, warnings := search(t, xz, test.resources...)
			g.Expect(warnings).To(HaveLen(test.warnings))
		})
	}
}
