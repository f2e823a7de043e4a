// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/findings"
)

// withVersion returns a report in which a package has another installed version.
func withVersion(report findings.Report, name, version string) findings.Report {
	report.Entries = slices.Clone(report.Entries)
	for i := range report.Entries {
		if report.Entries[i].Package == name {
			report.Entries[i].Installed = version
		}
	}
	copy(report.Content[:], findings.Evidence{Entries: report.Entries}.Digest())
	return report
}

func TestAFixIsAnotherVersionOfThePackage(t *testing.T) {
	const stays, leaves = "CVE-1:HIGH:yaml", "CVE-2:HIGH:yaml"
	crowd := manyIDs(30, "CVE-1%02d:CRITICAL")
	for name, test := range map[string]struct {
		before []string
		after  findings.Report
		want   string
	}{
		"the same version":           {[]string{stays, leaves}, image("b", stays), "Stale"},
		"beyond the top entries":     {append(crowd, stays, leaves), image("b", append(slices.Clone(crowd), stays)...), "Stale"},
		"shown by an unselected ID":  {[]string{leaves}, image("b", "CVE-3:LOW:yaml"), "Stale"},
		"one of two packages":        {[]string{stays, leaves, "CVE-2:HIGH:toml"}, image("b", stays), "Stale"},
		"another version":            {[]string{stays, leaves}, withVersion(image("b", stays), "yaml", "1.5"), "Resolved"},
		"a package that is not seen": {[]string{"CVE-1:HIGH:toml", leaves}, image("b", "CVE-1:HIGH:toml"), "Resolved"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.scan(0, image("a", test.before...))
			c.scan(day, test.after)
			NewWithT(t).Expect(c.item("CVE-2").Outcome).To(BeEquivalentTo(test.want))
		})
	}
}

func TestTheLatestVersionOfAPackageCounts(t *testing.T) {
	c := newCluster(t)
	c.scan(0, image("a", "CVE-1:HIGH:yaml", "CVE-2:HIGH:yaml"))
	c.scan(day, withVersion(image("b", "CVE-1:HIGH:yaml", "CVE-2:HIGH:yaml"), "yaml", "1.5"))
	c.scan(day, withVersion(image("c", "CVE-1:HIGH:yaml"), "yaml", "1.5"))
	NewWithT(t).Expect(c.item("CVE-2").Outcome).To(Equal(isStale))
}

func TestAFindingWithoutInstalledPackagesNeedsNoWriteAndUsesItsTopEntries(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	c.scan(0, image("a", "CVE-1:HIGH:yaml", "CVE-2:HIGH:yaml"))
	c.finding.Spec.Tracking.InstalledPackages = ""
	before := c.finding
	c.scan(day, image("a", "CVE-1:HIGH:yaml", "CVE-2:HIGH:yaml"))
	g.Expect(c.finding).To(BeIdenticalTo(before))
	c.scan(day, image("b", "CVE-1:HIGH:yaml"))
	g.Expect(c.item("CVE-2").Outcome).To(Equal(isStale))
}

func TestAFindingWithoutInstalledPackagesGetsThemWithTheNextRelease(t *testing.T) {
	c, crowd := newCluster(t), manyIDs(30, "CVE-1%02d:CRITICAL")
	all := append(slices.Clone(crowd), "CVE-1:HIGH:yaml", "CVE-2:HIGH:yaml")
	c.scan(0, image("a", all...))
	c.finding.Spec.Tracking.InstalledPackages = ""
	c.scan(day, image("b", all...))
	c.scan(day, image("c", all[:len(all)-1]...))
	NewWithT(t).Expect(c.item("CVE-2").Outcome).To(Equal(isStale))
}

func TestARatingThatBlinksInAReleaseWithTheSamePackageIsNoEscalation(t *testing.T) {
	for version, want := range map[string]string{"1": "CVE-1 0 New@0", "1.5": "CVE-1 0 Escalated@2"} {
		c := newCluster(t)
		c.scan(0, image("a", "CVE-1:CRITICAL:yaml"))
		c.scan(day, withVersion(image("b", "CVE-1:HIGH:yaml"), "yaml", version))
		c.scan(day, withVersion(image("b", "CVE-1:CRITICAL:yaml"), "yaml", version))
		NewWithT(t).Expect(c.record()).To(ContainElement(want), version)
	}
}

func TestInstalledPackagesFitTheirField(t *testing.T) {
	g, x := NewWithT(t), packageIndex{}
	for i := range 10000 {
		x.addEntries([]findings.Entry{{ID: fmt.Sprint("CVE-", i), Package: fmt.Sprint("lib", i/10), Installed: "1"}})
	}
	text := x.encode()
	g.Expect(len(text)).To(BeNumerically("<=", maxInstalledPackagesBytes))
	g.Expect(len(decodePackages(text))).To(BeNumerically(">", 7000))
	g.Expect(decodePackages("a bc defghij")).To(BeEmpty(), "truncated words are ignored")
}

func TestAReportOnAnUnsupportedSystemProvesOnlyFixesInApplications(t *testing.T) {
	g, c := NewWithT(t), newCluster(t)
	before, unsupported := image("a", "CVE-1:HIGH:glibc", "CVE-2:HIGH:flask", "CVE-3:HIGH:unlocated"), image("b")
	for i, e := range before.Entries {
		before.Entries[i].Part = map[string]findings.Part{"glibc": findings.PartOS, "flask": findings.PartApplication}[e.Package]
	}
	unsupported.IsOSUnsupported = true
	c.scan(0, before)
	c.scan(day, unsupported)
	g.Expect(c.record()).To(HaveExactElements("Stale", "CVE-1 0 New@0 Stale@1", "CVE-2 0 New@0 Resolved@1", "CVE-3 0 New@0 Stale@1"))
	g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring("operating system"))

	c.scan(day, image("c"))
	g.Expect(c.finding.Spec.Observed).To(Equal(resolved), "a supported system is clean")
}

func TestTheEarlierAdviceForAnUnsupportedSystemCausesNoWrite(t *testing.T) {
	c, unsupported := newCluster(t), image("b")
	unsupported.IsOSUnsupported = true
	c.scan(0, image("a", "CVE-1"))
	c.scan(day, unsupported)

	c.finding.Spec.ObservedReason = "The scanner cannot check the packages of the image's operating system. Use a base image that it supports."
	NewWithT(t).Expect(c.writesDuring(c.restart)).To(BeZero())
}
