// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
)

// ListPackages returns the digest of a report's image, and an entry without an ID for each of its packages, even those without
// vulnerabilities. isComplete is false if RHACS has not fully scanned the image. The texts are not cleaned.
func ListPackages(report *unstructured.Unstructured) (digest string, packages []findings.Entry, isComplete bool) {
	image := object(report.Object, "image")
	scan := object(image, "scan")
	distribution, _, _ := strings.Cut(text(scan, "operatingSystem"), ":")

	for _, component := range objects(scan, "components") {
		entry := findings.Entry{Package: text(component, "name"), Installed: text(component, "version"), Ecosystem: distributions[distribution]}
		if source := text(component, "source"); source != "" && source != "OS" {
			entry.Ecosystem, entry.File = languages[source], text(component, "location")
		}
		packages = append(packages, entry)
	}

	gap, _ := findScanGap(image)
	return text(image, "id"), packages, gap == findings.NoScanGap
}
