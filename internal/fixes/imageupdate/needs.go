// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/upgrade"
)

// maxNeeds is the maximum length of an ImageUpdate's status.advice.needs.
const maxNeeds = 1536

// systemEcosystems identifies the packages of the operating system if a report does not mark them as findings.PartOS.
var systemEcosystems = []string{findings.EcosystemAPK.String(), findings.EcosystemDeb.String(), findings.EcosystemRPM.String()}

// Needs is what a new build of an image must change. It follows from the scanner's report about the running image, so no scan
// has confirmed it. AdviseWithoutOffer puts it into the advice for an image that has no offer.
type Needs struct {
	// Entries holds the selected, unsuppressed vulnerabilities.
	Entries     []findings.Entry
	EndOfLifeOS string
}

// String returns the value for status.advice.needs. It names at most maxNamed packages, the most urgent first, and counts the rest.
// It omits vulnerabilities without a fix, so it is empty if nothing has a fix and the operating system is still supported.
func (n Needs) String() string {
	upgrades := nameUpgrades(n.listUpgrades())
	switch {
	case n.EndOfLifeOS == "":
		return upgrades
	case upgrades == "":
		return fmt.Sprintf("a supported base image (%s has reached its end of life)", n.EndOfLifeOS)
	default:
		return fmt.Sprintf("a supported base image (%s has reached its end of life), and %s", n.EndOfLifeOS, upgrades)
	}
}

// listUpgrades starts with the most urgent upgrade. At the end of life, it omits the system's packages, which the new release replaces.
func (n Needs) listUpgrades() []upgrade.PackageUpgrade {
	upgrades := upgrade.Compute(n.Entries).Steps
	if n.EndOfLifeOS != "" {
		return slices.DeleteFunc(upgrades, isSystemUpgrade)
	}
	return upgrades
}

func (n Needs) hasFixFor(id string) bool {
	return slices.ContainsFunc(n.Entries, func(e findings.Entry) bool { return e.ID == id && e.Fixed != "" })
}

func isSystemUpgrade(u upgrade.PackageUpgrade) bool {
	return u.Part == findings.PartOS.String() || slices.Contains(systemEcosystems, u.Ecosystem)
}

// nameUpgrades returns a phrase such as "zlib 1.3.1, lodash 4.17.21 (in app/node_modules/lodash/package.json) and 2 more packages".
func nameUpgrades(upgrades []upgrade.PackageUpgrade) string {
	var names, previousFiles []string
	all, named := sets.New[string](), sets.New[string]()
	for _, u := range upgrades {
		// A package counts once for each set of files, because a copy in another file can be the team's own.
		place := strings.Join(u.Files, ",")
		for _, name := range u.Packages {
			all.Insert(name + " " + place)
		}
		key := u.Packages[0] + " " + place
		if len(names) == maxNamed || named.Has(key) {
			continue
		}
		step := u.Truncate()
		version := cmp.Or(step.TargetVersion, step.ReportedVersions)
		name := step.Packages[0] + " " + version
		if isRangeOrList := strings.ContainsAny(version, " ,"); isRangeOrList {
			name = "a fixed version of " + step.Packages[0]
		}
		switch {
		case len(u.Files) == 0:
			// The report names no file for the package.
		case len(u.Files) == 1 && slices.Equal(u.Files, previousFiles):
			name += " (in the same file)"
		case len(u.Files) == 1:
			name += fmt.Sprintf(" (in %s)", step.Files[0])
		default:
			name += fmt.Sprintf(" (in %s and %s)", step.Files[0], findings.FormatCount(len(u.Files)-1, "more file"))
		}
		names = append(names, name)
		named.Insert(key)
		previousFiles = u.Files
	}
	if others := len(all) - len(named); others > 0 {
		names = append(names, findings.FormatCount(others, "more package"))
	}
	return upgrade.DescribePackages(candorv1alpha1.UpgradeStep{Packages: names})
}

// withNeeds returns advice whose step is not to rebuild the image, completed with the result of Needs.String.
func withNeeds(advice *candorv1alpha1.Advice, needs string) *candorv1alpha1.Advice {
	completed := *advice
	completed.Needs = findings.Clean(needs, maxNeeds)
	endsWithCommand := advice.Action == candorv1alpha1.AdviceApproveInstallPlan
	if completed.Needs != "" && !endsWithCommand { // a sentence after a command would look like a part of it
		completed.Message = findings.Clean(advice.Message+" The image needs "+completed.Needs+".", maxAdvice)
	}
	return &completed
}
