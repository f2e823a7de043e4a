// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"fmt"
	"path"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
)

// Mirrors maps registries, each with an optional path, to the mirrors that Candor reads instead.
type Mirrors map[string]string

// ParseMirrors parses a comma-separated list such as "docker.io=mirror.example.com/hub".
func ParseMirrors(list string) (Mirrors, error) {
	mirrors := Mirrors{}
	for i, pair := range strings.Split(list, ",") {
		if strings.TrimSpace(pair) == "" {
			continue
		}
		from, to, _ := strings.Cut(pair, "=")
		source, mirror := normalizePrefix(from), normalizePrefix(to)
		if source == "" || mirror == "" { // the entry is not quoted, because it may be a URL with a password
			return nil, fmt.Errorf("entry %d is not of the form HOST[/PATH]=HOST[/PATH], such as docker.io=mirror.example.com/hub", i+1)
		}
		if _, isRepeated := mirrors[source]; isRepeated {
			return nil, fmt.Errorf("%s has several mirrors: remove all but one", strings.TrimSpace(from))
		}
		mirrors[source] = mirror
	}
	return mirrors, nil
}

// normalizePrefix returns HOST[/PATH] as it appears in the full name of a repository, or an empty string if it is invalid.
func normalizePrefix(prefix string) string {
	host, directory, _ := strings.Cut(strings.TrimSuffix(strings.TrimSpace(prefix), "/"), "/")
	if strings.Contains(prefix, "//") || strings.Contains(host, "*") || !strings.ContainsAny(host, ".:") {
		return ""
	}
	repository, err := name.NewRepository(path.Join(strings.ToLower(host), directory, "image"))
	if err != nil {
		return ""
	}
	return path.Join(repository.RegistryStr(), directory)
}

// resolve returns the repository in the mirror that has the longest matching source, or repository itself.
func (m Mirrors) resolve(repository name.Repository) (name.Repository, error) {
	full := repository.Name()
	for source := full; source != "." && source != "/"; source = path.Dir(source) {
		if mirror, exists := m[source]; exists {
			return name.NewRepository(mirror + strings.TrimPrefix(full, source))
		}
	}
	return repository, nil
}
