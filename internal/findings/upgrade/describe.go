// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Describe returns a step as one sentence of plain text, such as "Upgrade zlib from 1.3.1-r1 to 1.3.1-r2 to remove 2 vulnerabilities."
// The names and versions come from a report, so the caller must escape the result for any markup. The sentence is part of alerts, which
// would fire again if a file appeared in it.
func Describe(step candorv1alpha1.UpgradeStep) string {
	removed := fmt.Sprintf("%d vulnerabilities", step.Vulnerabilities)
	if step.Vulnerabilities == 1 {
		removed = "1 vulnerability"
	}
	if step.Exploited > 0 {
		removed += fmt.Sprintf(" (%d exploited)", step.Exploited)
	}
	text := "Upgrade " + DescribePackages(step)
	if step.InstalledVersion != "" {
		text += " from " + step.InstalledVersion
	}
	switch {
	case step.TargetVersion == "":
		text += fmt.Sprintf(" to remove %s; the scanner reports fixes in: %s.", removed, step.ReportedVersions)
	case step.SameMajorVersion != "":
		text += fmt.Sprintf(" to %s to remove %s, or to %s to remove %d.",
			step.TargetVersion, removed, step.SameMajorVersion, step.SameMajorVulnerabilities)
	default:
		text += fmt.Sprintf(" to %s to remove %s.", step.TargetVersion, removed)
	}
	return findings.Clean(text, len(text))
}

// DescribePackages names a step's packages, such as "libcrypto3 and libssl3".
func DescribePackages(step candorv1alpha1.UpgradeStep) string {
	return joinNames(step.Packages, step.OmittedPackages)
}

// DescribeFiles names the files that contain a step's package. The result is empty if the step has none.
func DescribeFiles(step candorv1alpha1.UpgradeStep) string {
	return joinNames(step.Files, step.OmittedFiles)
}

func joinNames(names []string, omitted int32) string {
	if omitted > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names, ", "), omitted)
	}
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return strings.Join(names, "")
}

// DescribeEndOfLife returns a sentence about UpgradePlan.EndOfLifeOS, or an empty string if os is empty. Show it before the steps.
func DescribeEndOfLife(os string) string {
	if os == "" {
		return ""
	}
	return fmt.Sprintf("The base image (%s) is past its end of life, so move to a supported release first.", findings.Clean(os, len(os)))
}
