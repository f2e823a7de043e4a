// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

const (
	// maxInstalledPackagesBytes is the limit of spec.tracking.installedPackages.
	maxInstalledPackagesBytes = 32768
	// shortHashLength is the length of a shortHash. A collision can only make a fix look unproven.
	shortHashLength = 4
)

// installedPackage identifies one version of a package.
type installedPackage struct {
	hash string
	// isApplication is true if the package is known not to belong to the operating system.
	isApplication bool
}

// applicationMark precedes the hash of an application's package.
const applicationMark = "+"

func packageOf(e findings.Entry) installedPackage {
	return installedPackage{shortHash(e.Package + "\x00" + e.Installed), e.Part == findings.PartApplication}
}

func (p installedPackage) String() string {
	if p.isApplication {
		return applicationMark + p.hash
	}
	return p.hash
}

func shortHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:3])
}

// packageIndex maps the shortHash of each history.Key to the packages that have the ID.
type packageIndex map[string][]installedPackage

func (x packageIndex) add(idHash string, p installedPackage) {
	if !slices.Contains(x[idHash], p) {
		x[idHash] = append(x[idHash], p)
	}
}

func (x packageIndex) addEntries(entries []findings.Entry) {
	for _, e := range entries {
		if e.Installed != "" {
			x.add(shortHash(history.Key(e.ID)), packageOf(e))
		}
	}
}

// encode returns one word for each package that fits: its hash, followed by those of its IDs.
func (x packageIndex) encode() string {
	words := map[string]string{}
	for _, idHash := range slices.Sorted(maps.Keys(x)) {
		for _, p := range x[idHash] {
			words[p.String()] += idHash
		}
	}
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(words)) {
		if word := " " + name + words[name]; text.Len()+len(word) <= maxInstalledPackagesBytes {
			text.WriteString(word)
		}
	}
	return strings.TrimSpace(text.String())
}

func decodePackages(text string) packageIndex {
	x := packageIndex{}
	for word := range strings.FieldsSeq(text) {
		hashes, isApplication := strings.CutPrefix(word, applicationMark)
		for i := shortHashLength; i+shortHashLength <= len(hashes); i += shortHashLength {
			x.add(hashes[i:i+shortHashLength], installedPackage{hashes[:shortHashLength], isApplication})
		}
	}
	return x
}

// formerPackages returns the packages in which the Finding's IDs were last reported.
func (s *step) formerPackages() packageIndex {
	if s.packages != nil {
		return s.packages
	}
	s.packages = packageIndex{}
	if stored := s.stored(); stored != nil {
		s.packages = decodePackages(stored.Spec.Tracking.InstalledPackages)
	}
	if len(s.packages) == 0 { // the evidence has not changed since a version without the field wrote it
		s.packages.addEntries(s.listedEntries())
	}
	return s.packages
}

func (s *step) formerPackagesOf(id string) []installedPackage {
	if s.Type.Class != findings.ClassVulnerability {
		return nil
	}
	return s.formerPackages()[shortHash(history.Key(id))]
}

// isInstalled reports whether the reports show that a package still has the same version. They name only packages with vulnerabilities.
func (s *step) isInstalled(p installedPackage) bool {
	if s.reportedPackages == nil {
		s.reportedPackages = sets.New[string]()
		for _, e := range s.reported {
			s.reportedPackages.Insert(packageOf(e).hash)
		}
	}
	return s.reportedPackages.Has(p.hash)
}

// keepsAnyPackage reports whether one of the packages that had the ID is known to be unchanged.
func (s *step) keepsAnyPackage(id string) bool {
	return s.areImagesUnchanged() || slices.ContainsFunc(s.formerPackagesOf(id), s.isInstalled)
}

// keepsAllPackages reports whether all packages that had the ID are known to be unchanged.
func (s *step) keepsAllPackages(id string) bool {
	if s.areImagesUnchanged() {
		return true
	}
	packages := s.formerPackagesOf(id)
	isReplaced := func(p installedPackage) bool { return !s.isInstalled(p) }
	return len(packages) > 0 && !slices.ContainsFunc(packages, isReplaced)
}

func (s *step) hasUnsupportedOS() bool {
	isUnsupported := func(r findings.Report) bool { return r.IsOSUnsupported }
	return s.Type.Class == findings.ClassVulnerability && slices.ContainsFunc(s.Reports(), isUnsupported)
}

// explainUnsupportedOS returns spec.observedReason for IDs that an unsupported system may hide.
func (s *step) explainUnsupportedOS() string {
	const cause = "The scanner cannot check the packages of the image's operating system. "
	const earlierReason = cause + "Use a base image that it supports."
	if s.spec.ObservedReason == earlierReason { // New wording is not worth a write after an upgrade.
		return earlierReason
	}
	return cause + "Use an image with a system that it supports, or check the publisher's advisories."
}

// couldBeReported reports whether the scanner reads the kind of packages that had the ID.
func (s *step) couldBeReported(id string) bool {
	if !s.hasUnsupportedOS() && !s.mayHideSystem() {
		return true
	}
	packages := s.formerPackagesOf(id)
	mayBeSystemPackage := func(p installedPackage) bool { return !p.isApplication }
	return len(packages) > 0 && !slices.ContainsFunc(packages, mayBeSystemPackage)
}

// trackPackages sets next.Tracking.InstalledPackages. The cache omits the field, so it is set only in a write that changes the evidence.
func (s *step) trackPackages(next *candorv1alpha1.FindingSpec, v verdict) {
	if s.Type.Class != findings.ClassVulnerability || isSameEvidence(s.spec.Evidence, next.Evidence) {
		return
	}
	packages := packageIndex{}
	if v.closeAs == nil { // the IDs that the reports lack stay open
		packages = maps.Clone(s.formerPackages())
	}
	packages.addEntries(s.selected.Entries)
	next.Tracking.InstalledPackages = packages.encode()
}

func isSameEvidence(stored, next *candorv1alpha1.Evidence) bool {
	return stored != nil && stored.Digest == next.Digest && stored.CanonicalDigest == next.CanonicalDigest && stored.Artifact == next.Artifact
}
