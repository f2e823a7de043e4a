// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyAReleaseRefersToDownloads(t *testing.T) {
	g := NewWithT(t)
	g.Expect(locateReleaseFiles("ada/candor", "1.2.3")).To(Equal("https://github.com/ada/candor/releases/download/v1.2.3"))
	g.Expect(locateReleaseFiles("", "1.2.3")).To(Equal("dist/release-files"))
}
