// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/match"
)

func TestCheckAssetsDir(t *testing.T) {
	complete, incomplete := t.TempDir(), t.TempDir()
	for _, file := range []string{filepath.Join(complete, "etcd"), filepath.Join(complete, "kube-apiserver"), filepath.Join(incomplete, "etcd")} {
		if err := os.WriteFile(file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	g := NewWithT(t)
	g.Expect(checkAssetsDir(complete)).To(Equal(complete))
	_, err := checkAssetsDir("")
	g.Expect(err).To(MatchError(match.Substrings("KUBEBUILDER_ASSETS", "make test")))
	g.Expect(err).NotTo(MatchError(os.ErrNotExist))
	for dir, missing := range map[string]string{incomplete: "kube-apiserver", "/nowhere": "etcd"} {
		_, err := checkAssetsDir(dir)
		g.Expect(err).To(MatchError(os.ErrNotExist))
		g.Expect(err).To(MatchError(match.Substrings("KUBEBUILDER_ASSETS", filepath.Join(dir, missing), "go run -C test/controlplane .")))
	}
}

func TestModuleRootIgnoresNestedModules(t *testing.T) {
	g := NewWithT(t)
	here, err := os.Getwd()
	g.Expect(err).NotTo(HaveOccurred())
	root := filepath.Dir(filepath.Dir(here))
	g.Expect(moduleRoot()).To(Equal(root))
	t.Chdir(filepath.Join(root, "test", "controlplane"))
	g.Expect(moduleRoot()).To(Equal(root))
	outside := t.TempDir()
	t.Chdir(outside)
	_, err = moduleRoot()
	g.Expect(err).To(MatchError(match.Substrings("go.mod", outside)))
}
