// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/internal/formats/secrettext"
)

// PullSecret holds credentials for registries. The zero value stands for no Secret.
type PullSecret struct {
	Name string
	// DockerConfig holds the contents of a .dockerconfigjson or .dockercfg file.
	DockerConfig []byte
}

// parseDockerConfig returns the entries of a .dockerconfigjson or .dockercfg file, or none if the file is invalid. It drops the parser's
// error, which can quote the file.
func parseDockerConfig(file []byte) map[string]authn.AuthConfig {
	var config struct {
		Auths map[string]authn.AuthConfig `json:"auths"`
	}
	text := []byte(secrettext.Decode(file))
	err := json.Unmarshal(text, &config)
	if err == nil && config.Auths == nil { // a .dockercfg file has only the entries
		err = json.Unmarshal(text, &config.Auths)
	}
	if err != nil {
		return nil
	}
	return config.Auths
}

// findCredentials returns the entry of a pull Secret that applies to repository. As in the kubelet, a key can have a scheme, a wildcard in
// its host and a path, and the most specific key wins. The result is zero if no entry applies.
func findCredentials(secret PullSecret, repository name.Repository) (authn.AuthConfig, error) {
	entries := parseDockerConfig(secret.DockerConfig)
	if len(entries) == 0 {
		return authn.AuthConfig{}, newFault(candorv1alpha1.ReasonRegistryUnauthorized, "Secret %s has no valid credentials in "+
			".dockerconfigjson or .dockercfg. Create the Secret with kubectl create secret docker-registry.", secret.Name)
	}
	return selectEntry(entries, repository.RegistryStr(), repository.RepositoryStr()), nil
}

// FindPassword returns the user name and password that a .dockerconfigjson file has for a path on a host, or empty strings.
func FindPassword(dockerConfig []byte, host, path string) (username, password string) {
	entry := selectEntry(parseDockerConfig(dockerConfig), strings.ToLower(host), strings.Trim(path, "/"))
	return entry.Username, entry.Password
}

func selectEntry(entries map[string]authn.AuthConfig, registry, repository string) authn.AuthConfig {
	best, bestLength := authn.AuthConfig{}, -1
	for _, key := range slices.Sorted(maps.Keys(entries)) { // wildcards sort first
		host, prefix, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(key, "https://"), "http://"), "/")
		if prefix = strings.Trim(prefix, "/"); prefix == "v1" || prefix == "v2" {
			prefix = ""
		}
		if host = strings.ToLower(host); imagename.IsDockerHub(host) {
			host = name.DefaultRegistry
		}
		// A wildcard stands for one label of the host name.
		isHost, _ := path.Match(strings.ReplaceAll(host, ".", "/"), strings.ReplaceAll(registry, ".", "/"))
		if isHost && (prefix == "" || strings.HasPrefix(repository+"/", prefix+"/")) && len(prefix) >= bestLength {
			best, bestLength = entries[key], len(prefix)
		}
	}
	return best
}
