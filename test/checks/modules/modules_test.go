// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package modules tests that the repository's go.mod files agree with each other.
package modules

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/mod/modfile"
)

const root = "../../.."

func readModule(g Gomega, file string) *modfile.File {
	content, err := os.ReadFile(filepath.Join(root, file))
	g.Expect(err).NotTo(HaveOccurred())
	module, err := modfile.Parse(file, content, nil)
	g.Expect(err).NotTo(HaveOccurred())
	return module
}

// With another version, the checks would test code that the product does not contain, and Go would compile it twice.
func TestChecksUseTheDependencyVersionsOfTheProduct(t *testing.T) {
	g := NewWithT(t)
	product := map[string]string{}
	for _, required := range readModule(g, "go.mod").Require {
		product[required.Mod.Path] = required.Mod.Version
	}
	g.Expect(product).NotTo(BeEmpty())
	for _, required := range readModule(g, "test/checks/go.mod").Require {
		version, isShared := product[required.Mod.Path]
		if isShared && version != required.Mod.Version {
			t.Errorf("%s is %s in go.mod, but %s in test/checks/go.mod", required.Mod.Path, version, required.Mod.Version)
		}
	}
}
