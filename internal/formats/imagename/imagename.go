// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package imagename splits the references of container images, and knows the names of Docker Hub. It validates nothing, because reports,
// templates and searches also have references that no registry would accept.
package imagename

import (
	"slices"
	"strings"
)

// DockerHub is the name that users write for Docker Hub.
const DockerHub = "docker.io"

// DockerHubHosts lists all names of Docker Hub. Scanners report the first one.
var DockerHubHosts = []string{"index.docker.io", DockerHub, "registry-1.docker.io"}

// IsDockerHub reports whether a lowercase host is one of the DockerHubHosts.
func IsDockerHub(host string) bool { return slices.Contains(DockerHubHosts, host) }

// Split returns the parts of REPOSITORY:TAG@DIGEST. The repository includes the registry. A missing part is empty.
func Split(reference string) (repository, tag, digest string) {
	repository, digest, _ = strings.Cut(reference, "@")
	if i := strings.LastIndexByte(repository, ':'); i > strings.LastIndexByte(repository, '/') {
		return repository[:i], repository[i+1:], digest
	}
	return repository, "", digest
}

// CutRegistry returns the registry that a repository names, which can be empty, and the path in it.
func CutRegistry(repository string) (registry, path string) {
	host, rest, hasSlash := strings.Cut(repository, "/")
	isHost := host == "localhost" || strings.ContainsAny(host, ".:")
	if hasSlash && isHost {
		return host, rest
	}
	return "", repository
}

// Shorten returns a repository without the parts that are optional on Docker Hub, such as "nginx" for "docker.io/library/nginx".
func Shorten(repository string) string {
	if registry, path := CutRegistry(repository); IsDockerHub(registry) {
		repository = path
	}
	return strings.TrimPrefix(repository, "library/")
}

// DescribeBuild is for a reference that has a digest only because its tag has not changed. People cannot read a digest, so the result is
// "nginx:stable (new build)". Any other reference is returned as it is.
func DescribeBuild(reference string) string {
	repository, tag, digest := Split(reference)
	if tag == "" || digest == "" {
		return reference
	}
	return repository + ":" + tag + " (new build)"
}
