// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import "k8s.io/apimachinery/pkg/util/version"

// UnchangedSince has the oldest version of each release file that already contains all of today's resources. A test in
// test/checks/packaging compares it with the released commits. The file shared-page.yaml has no entry, because it names the image of its
// version.
var UnchangedSince = map[string]string{
	"admission.yaml":  "0.14.0",
	"monitoring.yaml": "0.16.0",
	"openshift.yaml":  "0.16.0",
}

// isFileCurrent reports whether applying the manager's own version of a release file would change nothing. A newer file is not current,
// because the manager cannot know its content.
func isFileCurrent(file, fileVersion, managerVersion string) bool {
	if fileVersion == managerVersion {
		return true
	}
	return isInOrder(UnchangedSince[file], fileVersion) && isInOrder(fileVersion, managerVersion)
}

// isInOrder reports whether both arguments are versions, and the first is not newer than the second.
func isInOrder(first, second string) bool {
	older, err := version.ParseSemantic(first)
	if err != nil {
		return false
	}
	newer, err := version.ParseSemantic(second)
	return err == nil && newer.AtLeast(older)
}
