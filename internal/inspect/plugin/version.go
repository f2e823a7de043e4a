// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"runtime/debug"
	"strings"
)

// ChooseVersion returns the version that the linker has set, or else that of the module, which go install records. info can be nil.
func ChooseVersion(linked string, info *debug.BuildInfo) string {
	switch {
	case linked != "":
		return linked
	case info == nil, info.Main.Version == "", info.Main.Version == "(devel)":
		return "development"
	default:
		return strings.TrimPrefix(info.Main.Version, "v") // as in a release
	}
}
