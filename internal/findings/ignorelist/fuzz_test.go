// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ignorelist

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Each rule becomes part of a Suppression that the API server accepts, or causes a warning.
func FuzzParse(f *testing.F) {
	for _, file := range []string{
		"# accepted\nCVE-2030-0001 exp:2030-06-01 # later\nKSV001\nMIT\nCVE-2030-0002, GHSA-aaaa-bbbb-cccc\n",
		"vulnerabilities:\n- id: CVE-2030-0001\n  statement: Unused\n  expired_at: 2030-06-01T10:00:00+02:00\n" +
			"  purls: [\"pkg:deb/debian/xz@5.6?arch=amd64&epoch=1\", \"pkg:npm/%40shop/cart\"]\nlicenses:\n- id: MIT\nother: 1\n",
		"ignore:\n- &rule {vulnerability: CVE-2030-0001, reason: Unused, package: {name: xz, version: '5.6', type: deb}}\n- *rule\n" +
			"- fix-state: not-fixed\n- <<: *rule\n  fix-state: wont-fix\n",
		`{"misconfigurations": [{"id": "AVD-KSV-0001", "paths": ["a"]}, null]}`,
		"vulnerabilities:\n- {id: A, expired_at: '9999-12-31T23:00:00-02:00'}\n- {id: B, expired_at: '0000-01-01T00:00:00+02:00'}\n" +
			"- {id: C, purls: ['pkg:npm/cart%ff']}\n",
		"ignore:\n- package: {name: !!binary /w==}\n- &loop {<<: *loop}\n",
		"---\n---\n",
		"package trivy\n",
	} {
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file string) {
		g := NewWithT(t)
		list, err := Parse("", []byte(file))
		if err != nil {
			g.Expect(list).To(BeZero())
			return
		}

		c := Convert(list, nil, "", time.Unix(0, 0))
		g.Expect(len(c.Warnings)).To(BeNumerically(">=", len(list.Rules)-len(c.Imported)))
		hasSpecs, hasImported := len(c.Specs) > 0, len(c.Imported) > 0
		g.Expect(hasSpecs).To(Equal(hasImported))

		for _, spec := range c.Specs {
			encoded, err := json.Marshal(spec)
			g.Expect(err).NotTo(HaveOccurred())
			var stored candorv1alpha1.SuppressionSpec
			g.Expect(json.Unmarshal(encoded, &stored)).To(Succeed())
			g.Expect(stored.Packages).To(ConsistOf(spec.Packages))
			g.Expect(stored.Reason).To(And(Equal(spec.Reason), Not(BeEmpty())))

			selectors := slices.Concat(stored.VulnerabilityIDs, stored.Packages)
			g.Expect(selectors).NotTo(BeEmpty(), "the Suppression would cover everything")
			for _, selector := range selectors {
				g.Expect(selector).NotTo(BeEmpty())
				g.Expect(len(selector)).To(BeNumerically("<=", maxPackageBytes))
			}
		}
	})
}
