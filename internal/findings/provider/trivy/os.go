// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy

import (
	"slices"
	"strconv"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
)

// lacksData reports whether Trivy 0.74 detects an operating system, but has no vulnerability data for it. Trivy then writes an ordinary
// report without entries for system packages.
func lacksData(family, release string) bool {
	switch family {
	case "centos-stream", "coreos", "fedora":
		return true
	case "none": // Trivy has found system packages, but does not know the distribution.
		return true
	case "redhat", "oracle":
		major, _, _ := strings.Cut(release, ".")
		number, err := strconv.Atoi(major)
		return err == nil && number >= 10
	case "debian": // Testing and unstable have names such as "forky/sid".
		return strings.HasSuffix(release, "/sid")
	default:
		return false
	}
}

// hasSystemEntry reports whether an entry is about a system package, which shows that a later Trivy has gained the data.
func hasSystemEntry(entries []findings.Entry) bool {
	return slices.ContainsFunc(entries, func(e findings.Entry) bool { return e.Part == findings.PartOS })
}
