// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package builder

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// PackageVulnerability returns a vulnerability with a package URL of the given type, such as "deb", and the given versions.
func PackageVulnerability(id, severity, purlType, pkg, installed, fixed string) map[string]any {
	entry := Vulnerability(id, pkg, severity)
	entry["packagePURL"] = fmt.Sprintf("pkg:%s/%s@%s?arch=amd64", purlType, pkg, installed)
	entry["installedVersion"], entry["fixedVersion"] = installed, fixed
	return entry
}

// EndOfLife marks a VulnerabilityReport's operating system as no longer supported.
func EndOfLife(report *unstructured.Unstructured) {
	report.Object["report"].(map[string]any)["os"] = map[string]any{"family": "debian", "name": "9.13", "eosl": true}
}
