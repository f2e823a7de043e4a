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
	"github.com/candor-dev/candor/internal/secrettext"
)

// findCredentials returns the entry of a .dockerconfigjson file that applies to repository. As in the kubelet, a key can have a scheme,
// a wildcard in its host and a path, and the most specific key wins. The result is zero if no entry applies.
func findCredentials(dockerConfig []byte, repository name.Repository) (authn.AuthConfig, error) {
	if dockerConfig == nil {
		return authn.AuthConfig{}, nil
	}
	var config struct {
		Auths map[string]authn.AuthConfig `json:"auths"`
	}
	if err := json.Unmarshal([]byte(secrettext.Decode(dockerConfig)), &config); err != nil || len(config.Auths) == 0 {
		// The parser's error can quote the file.
		return authn.AuthConfig{}, newFault(candorv1alpha1.ReasonRegistryUnauthorized, "The Secret in spec.fixes.registrySecretRef has no "+
			"valid credentials in .dockerconfigjson. Create the Secret with kubectl create secret docker-registry.")
	}
	best, bestLength := authn.AuthConfig{}, -1
	for _, key := range slices.Sorted(maps.Keys(config.Auths)) { // wildcards sort first
		host, prefix, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(key, "https://"), "http://"), "/")
		if prefix = strings.Trim(prefix, "/"); prefix == "v1" || prefix == "v2" {
			prefix = ""
		}
		if host = strings.ToLower(host); host == "docker.io" || host == "registry-1.docker.io" {
			host = name.DefaultRegistry
		}
		// A wildcard stands for one label of the host name.
		isHost, _ := path.Match(strings.ReplaceAll(host, ".", "/"), strings.ReplaceAll(repository.RegistryStr(), ".", "/"))
		if isHost && (prefix == "" || strings.HasPrefix(repository.RepositoryStr()+"/", prefix+"/")) && len(prefix) >= bestLength {
			best, bestLength = config.Auths[key], len(prefix)
		}
	}
	return best, nil
}
