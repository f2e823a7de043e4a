// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package vex

import (
	"bytes"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	govex "github.com/openvex/go-vex/pkg/vex"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestWrite_IsValidAndMatchesInGoVEX(t *testing.T) {
	g := NewWithT(t)
	image := candorv1alpha1.Artifact{Registry: "registry.example.com", Repository: "team/web", Digest: "sha256:" + strings.Repeat("a", 64)}
	const curl = "pkg:deb/debian/curl@7.88.1-10%2Bdeb12u1?arch=amd64&distro=debian-12.1"
	assess := func(id string, status candorv1alpha1.VEXStatus) Assessment {
		return Assessment{
			Image: image, VulnerabilityID: id, PackageURL: TrimPackageURL(curl), Status: status,
			Justification: "vulnerable_code_not_present", Reason: "Reviewed.",
		}
	}
	var out bytes.Buffer
	assessments := []Assessment{assess("CVE-2030-0002", candorv1alpha1.VEXAffected), assess("CVE-2030-0001", candorv1alpha1.VEXNotAffected)}
	g.Expect(Write(&out, assessments, "Example Corp", time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC))).To(Succeed())

	written, err := govex.Parse(out.Bytes())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(written.Author).To(Equal("Example Corp"))
	g.Expect(written.Statements).To(HaveLen(2))
	for i := range written.Statements {
		g.Expect(written.Statements[i].Validate()).To(Succeed())
	}
	scanned := "pkg:oci/web@" + image.Digest + "?arch=amd64&repository_url=registry.example.com%2Fteam%2Fweb"
	g.Expect(written.Matches("CVE-2030-0001", scanned, []string{curl})).To(ConsistOf(HaveField("Status", govex.StatusNotAffected)))
	g.Expect(written.Matches("CVE-2030-0002", scanned, []string{curl})).To(ConsistOf(HaveField("ActionStatement", "Reviewed.")))
	g.Expect(written.Matches("CVE-2030-0001", scanned, []string{"pkg:deb/debian/libcurl4@7.88.1-10"})).To(BeEmpty())
	g.Expect(written.Matches("CVE-2030-0001", strings.Replace(scanned, "aaaa", "bbbb", 1), []string{curl})).To(BeEmpty())

	g.Expect(Parse(out.Bytes())).To(HaveField("Statements", HaveLen(2)))
}
