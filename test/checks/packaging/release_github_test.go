// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

const (
	operatorHub = "k8s-operatorhub/community-operators"
	openShift   = "redhat-openshift-ecosystem/community-operators-prod"

	// fakeGH acts for the user ada. Like GitHub, it does not update an existing fork. It merges each pull request at once.
	fakeGH = `#!/usr/bin/env bash
set -euo pipefail
cd "${GITHUB_SERVER_URL#file://}"
case "$1 $2" in
"api user") echo ada ;;
"auth setup-git") ;;
"repo fork") [ -d "ada/${3#*/}" ] || git clone --quiet --bare "$3" "ada/${3#*/}" ;;
"repo sync") git -C "$3" fetch --quiet origin main:main ;;
"pr create") git -C "$4" fetch --quiet "$PWD/ada/${4#*/}" "${6#ada:}:main" ;;
*) echo "unexpected command: gh $*" >&2; exit 1 ;;
esac
`
)

// gitHub is a directory with the repositories of the community catalogs.
type gitHub struct {
	t   *testing.T
	dir string
}

// newGitHub creates the catalogs, and makes the release scripts use them.
func newGitHub(t *testing.T) gitHub {
	t.Helper()
	h, bin := gitHub{t, t.TempDir()}, t.TempDir()
	NewWithT(t).Expect(os.WriteFile(filepath.Join(bin, "gh"), []byte(fakeGH), 0o700)).To(Succeed())
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("GITHUB_SERVER_URL", "file://"+h.dir)
	t.Setenv("AUTHOR", "Ada Lovelace <ada@example.com>")
	for _, catalog := range []string{operatorHub, openShift} {
		h.git("init", "--bare", "--initial-branch=main", catalog)
		h.addOtherCommit(catalog)
	}
	return h
}

func (h gitHub) git(arguments ...string) string {
	h.t.Helper()
	command := exec.Command("git", append([]string{"-c", "user.name=Other", "-c", "user.email=other@example.com"}, arguments...)...)
	command.Dir = h.dir
	output, err := command.CombinedOutput()
	NewWithT(h.t).Expect(err).NotTo(HaveOccurred(), string(output))
	return string(output)
}

func (h gitHub) addOtherCommit(catalog string) {
	h.t.Helper()
	clone := h.t.TempDir()
	h.git("clone", catalog, clone)
	if catalog == openShift {
		for _, version := range []string{"v4.9", "v4.16", "v4.17", "v4.22", "v5.0"} {
			dir := filepath.Join(clone, "catalogs", version, "other")
			NewWithT(h.t).Expect(os.MkdirAll(dir, 0o755)).To(Succeed())
			NewWithT(h.t).Expect(os.WriteFile(filepath.Join(dir, "catalog.yaml"), nil, 0o600)).To(Succeed())
		}
		h.git("-C", clone, "add", "catalogs")
	}
	h.git("-C", clone, "commit", "--allow-empty", "--message", "Add another operator")
	h.git("-C", clone, "push", "origin", "HEAD:main")
}

// submit opens the pull requests for a version. The catalogs then move on, so that the forks are behind.
func (h gitHub) submit(version string) {
	h.t.Helper()
	for _, catalog := range []string{operatorHub, openShift} {
		runMake(h.t, "catalog-pull-request", "VERSION="+version, "REPOSITORY="+catalog)
		NewWithT(h.t).Expect(h.git("-C", catalog, "log", "-1", "--format=%B", "main")).To(
			HavePrefix("operator candor (%s)\n\nSigned-off-by: Ada Lovelace <ada@example.com>\n", version))
		h.addOtherCommit(catalog)
	}
}

// clone returns Candor's directory in a new clone of the catalog.
func (h gitHub) clone(catalog string) string {
	h.t.Helper()
	clone := h.t.TempDir()
	h.git("clone", catalog, clone)
	return filepath.Join(clone, "operators/candor")
}
