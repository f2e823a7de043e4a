// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/controller/candor/status"
)

func readMakeVariable(t *testing.T, checkout, name string) string {
	t.Helper()
	return regexp.MustCompile(`(?m)^` + name + ` [:?]= (.*)$`).FindStringSubmatch(readFile(t, checkout, "Makefile"))[1]
}

// extractReleases returns a directory with the Makefile and the manifests of each released commit, newest first.
func extractReleases(t *testing.T) []string {
	t.Helper()
	var checkouts []string
	for _, commit := range slices.Backward(strings.Fields(readMakeVariable(t, root, "RELEASED_COMMITS"))) {
		checkout := t.TempDir()
		output, err := exec.Command("bash", "-o", "pipefail", "-c", `git -C "$1" archive "$2" Makefile config | tar -x -C "$3"`,
			"bash", root, commit, checkout).CombinedOutput()
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), "the clone needs its whole history: %s", output)
		checkouts = append(checkouts, checkout)
	}
	return checkouts
}

// containsAll reports whether a release has the given resources in config/dir. It can have more, because kubectl apply deletes nothing.
func containsAll(t *testing.T, checkout, dir string, want objects) bool {
	t.Helper()
	path := filepath.Join(checkout, "config", dir)
	if _, err := os.Stat(path); err != nil {
		return false
	}
	released := splitManifest(t, buildDirectory(t, path))
	for key, object := range want {
		if !reflect.DeepEqual(released[key], object) {
			return false
		}
	}
	return true
}

func TestTheManagerKnowsWhenEachReleaseFileLastChanged(t *testing.T) {
	releases, unchangedSince := extractReleases(t), map[string]string{}
	for file, dir := range map[string]string{
		"admission.yaml": "release/admission", "monitoring.yaml": "release/monitoring", "openshift.yaml": "openshift",
	} {
		unchangedSince[file] = readMakeVariable(t, root, "VERSION")
		for _, checkout := range releases {
			if !containsAll(t, checkout, dir, kustomize(t, dir)) {
				break
			}
			unchangedSince[file] = readMakeVariable(t, checkout, "VERSION")
		}
	}
	NewWithT(t).Expect(status.UnchangedSince).To(Equal(unchangedSince),
		"add each release to RELEASED_COMMITS. If a file has changed since, correct status.UnchangedSince and add a step to the upgrade page")
}
