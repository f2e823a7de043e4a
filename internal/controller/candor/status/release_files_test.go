// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyAChangedReleaseFileIsOutdated(t *testing.T) {
	for name, test := range map[string]struct {
		file, fileVersion, managerVersion string
		isCurrent                         bool
	}{
		"the manager's version":           {"shared-page.yaml", "0.9.0", "0.9.0", true},
		"a build without a version":       {"admission.yaml", "development", "development", true},
		"the first version with the file": {"admission.yaml", UnchangedSince["admission.yaml"], "99.0.0", true},
		"a later version":                 {"admission.yaml", "9.0.0", "10.0.0", true},
		"a version before the change":     {"monitoring.yaml", "0.7.0", "99.0.0", false},
		"a file with the manager's image": {"shared-page.yaml", "98.0.0", "99.0.0", false},
		"a newer file":                    {"admission.yaml", "99.0.0", "98.0.0", false},
		"an edited version":               {"admission.yaml", "latest", "99.0.0", false},
	} {
		NewWithT(t).Expect(isFileCurrent(test.file, test.fileVersion, test.managerVersion)).To(Equal(test.isCurrent), name)
	}
}
