// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"runtime/debug"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAPluginFromGoInstallReportsItsModuleVersion(t *testing.T) {
	g := NewWithT(t)
	for module, want := range map[string]string{"v0.6.0": "0.6.0", "(devel)": "development", "": "development"} {
		info := &debug.BuildInfo{Main: debug.Module{Version: module}}
		g.Expect(ChooseVersion("", info)).To(Equal(want))
		g.Expect(ChooseVersion("0.7.0", info)).To(Equal("0.7.0"))
	}
	g.Expect(ChooseVersion("", nil)).To(Equal("development"))
}
