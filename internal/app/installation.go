// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/candor-dev/candor/internal/controller/candor/status"
)

// Repository is the OWNER/NAME of the GitHub repository that publishes this version. It is set at build time, and is
// empty in a build that no release contains.
var Repository string

// releaseFilesDir is mounted only by the OLM bundle. The other installation methods upgrade all resources together.
const releaseFilesDir = "/etc/candor/release-files"

// locateReleaseFiles returns the URL or the directory from which a user applies the release files.
func locateReleaseFiles(repository, version string) string {
	if repository == "" {
		return "dist/release-files"
	}
	return fmt.Sprintf("https://github.com/%s/releases/download/v%s", repository, version)
}

// locateRunbooks returns the URL of the directory with the runbooks, or "" if no repository publishes this build.
func locateRunbooks(repository string) string {
	if repository == "" {
		return ""
	}
	return "https://github.com/" + repository + "/blob/main/docs/runbooks"
}

// addInstallationCheck returns nil unless OLM has installed Candor.
func (b *builder) addInstallationCheck() (*status.Installation, error) {
	dir := cmp.Or(b.deps.ReleaseFilesDir, releaseFilesDir)
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	uncached, err := b.newUncachedClient() // the cached client would wait for the result of a dry run
	if err != nil {
		return nil, err
	}
	installation := &status.Installation{
		Client: uncached, Clock: b.deps.Clock, Dir: dir, Namespace: b.options.podNamespace(), Version: Version,
		ReleaseFiles: locateReleaseFiles(Repository, Version),
	}
	return installation, b.mgr.Add(installation)
}
