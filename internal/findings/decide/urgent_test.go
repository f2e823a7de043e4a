// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestUrgentVulnerabilitiesOmitSuppressedOnes(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("1", "CVE-1:CRITICAL:zlib:-", "CVE-2:HIGH:curl"))
	g.Expect(c.finding.Spec.Evidence.Urgent).To(HaveExactElements(HaveField("ID", "CVE-2"), HaveField("ID", "CVE-1")))

	c.suppressions = []candorv1alpha1.Suppression{{Spec: candorv1alpha1.SuppressionSpec{Packages: []string{"curl"}, Reason: "unused"}}}
	c.reconcile()
	g.Expect(c.finding.Spec.Evidence.Urgent).To(HaveExactElements(HaveField("ID", "CVE-1")))
}
