// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestCheckAssetsDir(t *testing.T) {
	complete, incomplete := t.TempDir(), t.TempDir()
	for _, file := range []string{filepath.Join(complete, "etcd"), filepath.Join(complete, "kube-apiserver"), filepath.Join(incomplete, "etcd")} {
		if err := os.WriteFile(file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for name, test := range map[string]struct{ dir, problem string }{
		"complete directory":  {dir: complete},
		"unset variable":      {problem: "KUBEBUILDER_ASSETS is not set: run make test"},
		"missing binary":      {dir: incomplete, problem: "KUBEBUILDER_ASSETS has no kube-apiserver"},
		"missing directory":   {dir: "/nowhere", problem: "KUBEBUILDER_ASSETS has no etcd"},
		"remedy in the error": {dir: incomplete, problem: "go run -C test/controlplane ."},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			got, err := checkAssetsDir(test.dir)
			if test.problem == "" {
				g.Expect(got, err).To(Equal(test.dir))
				return
			}
			g.Expect(err).To(MatchError(ContainSubstring(test.problem)))
		})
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
	t.Chdir(t.TempDir())
	_, err = moduleRoot()
	g.Expect(err).To(MatchError(ContainSubstring("run the command from inside the checkout")))
}
