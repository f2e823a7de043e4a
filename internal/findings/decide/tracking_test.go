// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestTheHashesOfAdvisoriesFitTheirField(t *testing.T) {
	for name, test := range map[string]struct {
		ids       []string
		isTracked bool
	}{
		"the longest ID": {[]string{strings.Repeat("A", maxRenamedIDBytes)}, true},
		"a longer ID":    {[]string{strings.Repeat("A", maxRenamedIDBytes+1)}, false},
		"too many IDs":   {manyIDs(50, "GHSA-%0200d"), true},
	} {
		g := NewWithT(t)
		hashes := newDeployment(t, test.ids...).finding.Spec.Tracking.PackageHashes
		hasHashes := hashes != ""
		g.Expect(hasHashes).To(Equal(test.isTracked), name)
		g.Expect(len(hashes)).To(BeNumerically("<=", maxEncodedBytes), name)
	}
}

func TestOnlyTheVulnerabilitiesOfACanaryHaveTheirPackagesTracked(t *testing.T) {
	for class, isTracked := range map[findings.Class]bool{findings.ClassVulnerability: true, findings.ClassSecret: false} {
		c := newCluster(t)
		c.reportType.Class = class
		c.scan(0, image("old", "A"), image("canary", "B"))

		g := NewWithT(t)
		g.Expect(c.finding.Spec.Tracking.Digests).To(HaveLen(2), "%s", class)
		hasHashes := c.finding.Spec.Tracking.PackageHashes != ""
		g.Expect(hasHashes).To(Equal(isTracked), "%s", class)
	}
}

func TestARecurrenceRemembersTheImageFromBeforeTheFix(t *testing.T) {
	c := newCluster(t)
	c.scan(0, image("1", "CVE-1"))
	c.scan(day, image("2"))
	c.scan(day, image("3", "CVE-1"))

	NewWithT(t).Expect(c.finding.Spec.EarlierDigests).To(ConsistOf("sha256:1"))
}

func TestAPackageWithoutAVersionProvesNothing(t *testing.T) {
	unversioned := func(build, entry string) findings.Report {
		report := image(build, entry)
		report.Entries[0].Installed = ""
		return report
	}
	unsupported := image("2")
	unsupported.IsOSUnsupported = true

	for name, test := range map[string]struct {
		next    findings.Report
		held    candorv1alpha1.Severity
		outcome candorv1alpha1.Outcome
	}{
		"the same image is rated lower":    {unversioned("1", "CVE-1"), "CRITICAL", ""},
		"another image is rated lower":     {unversioned("2", "CVE-1"), "", ""},
		"the next system is not supported": {unsupported, "", isStale},
	} {
		c := newCluster(t)
		c.scan(0, unversioned("1", "CVE-1:CRITICAL"))
		c.scan(day, test.next)

		NewWithT(t).Expect(c.item("CVE-1")).To(And(HaveField("LoweredFrom", test.held), HaveField("Outcome", test.outcome)), name)
	}
}

func TestFindingsWithoutAnImageInheritNothing(t *testing.T) {
	c := newWorkload(t, "StatefulSet")
	c.report(0, *newReport(high))
	c.advance(day)
	c.rename("api")
	c.report(0, *newReport(high))

	NewWithT(t).Expect(c.record()).To(ContainElement("CVE-1 1 New@1"))
}

func TestASecretIsFixedOnlyByAnotherImage(t *testing.T) {
	for name, test := range map[string]struct {
		before, after []findings.Report
		want          candorv1alpha1.Outcome
	}{
		"the image is unchanged":  {[]findings.Report{image("1", "key")}, []findings.Report{image("1")}, isStale},
		"the image is replaced":   {[]findings.Report{image("1", "key")}, []findings.Report{image("2")}, resolved},
		"another secret remains":  {[]findings.Report{image("1", "key", "token")}, []findings.Report{image("1", "token")}, isStale},
		"the canary with it ends": {[]findings.Report{image("1", "token"), image("2", "key")}, []findings.Report{image("1", "token")}, resolved},
	} {
		g, c := NewWithT(t), newCluster(t)
		c.reportType.Class = findings.ClassSecret
		c.scan(0, test.before...)
		c.scan(day, test.after...)

		g.Expect(c.item("key").Outcome).To(Equal(test.want), name)
		if c.finding.Spec.Observed == isStale {
			g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("secrets"), name)
		}
	}
}

func TestAnUpgradeDoesNotWriteTheSecretsOfACanary(t *testing.T) {
	c := newCluster(t)
	c.reportType.Class = findings.ClassSecret
	c.scan(0, image("1", "token"), image("2", "key"))
	c.finding.Spec.Tracking.Digests = nil

	NewWithT(t).Expect(c.writesDuring(c.restart)).To(BeZero())
}
