// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package vex

import (
	"encoding/json"
	"testing"
	"unicode/utf8"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/equality"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// The statements go into the status of a VEXSource, so the API server must accept them, and return them unchanged.
func FuzzParse(f *testing.F) {
	for _, products := range []string{
		`"pkg:oci/app@sha256%3Aab?repository_url=registry.test/shop/app&arch=amd64"`,
		`{"@id": "pkg:docker/shop/app@1.2", "subcomponents": [{"identifiers": {"purl": "pkg:rpm/fedora/curl@8.1?epoch=1"}}, "curl"]}`,
		`{"@id": "pkg:golang/example.com/app@v1.0.0", "subcomponents": ["pkg:golang/golang.org/x/net"]}`,
		`"pkg:deb/ubuntu/xz@5.6?arch=amd64", "pkg:deb/ubuntu/xz@5.6?arch=arm64", "pkg:maven/org.example/core#src", "pkg:npm/%40shop/cart"`,
		`"pkg:npm/cart%ff", "pkg:oci/app@%ff", "pkg:oci/app?tag=%c3"`,
	} {
		f.Add(document(statement("not_affected", products)))
		f.Add(document(statement("affected", products), `{"vulnerability": "CVE-2030-0002", "status": "fixed", "timestamp": "2030-01-02"}`))
	}
	f.Add(`{"bomFormat": "CycloneDX"}`)
	f.Fuzz(func(t *testing.T, file string) {
		g := NewWithT(t)
		parsed, err := Parse([]byte(file))
		if err != nil {
			g.Expect(parsed).To(BeNil())
			return
		}
		if parsed.Unsupported > 0 {
			g.Expect(parsed.FirstUnsupported).NotTo(BeEmpty())
		}

		encoded, err := json.Marshal(parsed.Statements)
		g.Expect(err).NotTo(HaveOccurred())
		var stored []candorv1alpha1.VEXStatement
		g.Expect(json.Unmarshal(encoded, &stored)).To(Succeed())
		g.Expect(equality.Semantic.DeepEqual(stored, parsed.Statements)).To(BeTrue(), "%s is not %#v", encoded, parsed.Statements)

		for _, s := range stored {
			g.Expect(s.VulnerabilityIDs).To(HaveEach(Not(BeEmpty())))
			g.Expect(s.Time.IsZero()).To(BeFalse())
			g.Expect(s.Products).NotTo(BeEmpty())
			for _, product := range s.Products {
				checkProduct(g, product)
			}
		}
	})
}

func checkProduct(g Gomega, product candorv1alpha1.VEXProduct) {
	fitsField := WithTransform(utf8.RuneCountInString, BeNumerically("<=", maxValueBytes))
	g.Expect([]string{product.Image, product.RepositoryURL, product.Program, product.Tag, product.Digest}).To(HaveEach(fitsField))
	for _, p := range product.Packages {
		g.Expect([]string{p.Type, p.Name}).To(HaveEach(And(fitsField, Not(BeEmpty()))))
		g.Expect(p.Version).To(fitsField)
	}
	if len(product.Packages) == 0 {
		g.Expect(product.Image+product.Program).NotTo(BeEmpty(), "the product would cover everything")
	}
}
