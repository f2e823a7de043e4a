// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// connection is the part of a kubeconfig that Candor uses. Candor does not pass a kubeconfig to client-go, which would run the programs and
// read the files that it names.
type connection struct {
	server, token, ca, namespace string
}

// kubeconfig keeps clusters and users as maps, so that each key can be checked.
type kubeconfig struct {
	CurrentContext string `json:"current-context"`
	Contexts       []kubeconfigEntry
	Clusters       []kubeconfigEntry
	Users          []kubeconfigEntry
}

type kubeconfigEntry struct {
	Name          string
	Context       struct{ Cluster, User, Namespace string }
	Cluster, User map[string]any
}

func findEntry(entries []kubeconfigEntry, name string) kubeconfigEntry {
	if i := slices.IndexFunc(entries, func(e kubeconfigEntry) bool { return e.Name == name }); i >= 0 {
		return entries[i]
	}
	return kubeconfigEntry{}
}

// parseKubeconfig returns the current context. An error is a phrase without any value from the kubeconfig.
func parseKubeconfig(text string) (connection, error) {
	var config kubeconfig
	if yaml.Unmarshal([]byte(text), &config) != nil {
		return connection{}, errors.New("is not valid YAML")
	}
	current := findEntry(config.Contexts, config.CurrentContext).Context
	cluster := findEntry(config.Clusters, current.Cluster).Cluster
	user := findEntry(config.Users, current.User).User
	if err := cmp.Or(allowOnly(cluster, "server", "certificate-authority-data"), allowOnly(user, "token")); err != nil {
		return connection{}, err
	}
	ca, err := deployer.Decode[[]byte](cluster["certificate-authority-data"])
	if err != nil {
		return connection{}, errors.New("has certificate-authority-data that is not in base64")
	}
	c := connection{ca: string(ca), namespace: cmp.Or(current.Namespace, "argocd")}
	c.server, _ = cluster["server"].(string)
	c.token, _ = user["token"].(string)
	if u, err := url.Parse(c.server); err != nil || u.Scheme != "https" || u.Host == "" || u.User != nil || u.RawQuery != "" {
		return connection{}, errors.New("has no current context whose server is an https:// URL")
	}
	if c.token == "" || strings.ContainsFunc(c.token, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return connection{}, errors.New("has no valid token for its current context")
	}
	if len(validation.IsDNS1123Label(c.namespace)) > 0 {
		return connection{}, errors.New("has an invalid namespace in its current context")
	}
	return c, nil
}

func allowOnly(fields map[string]any, keys ...string) error {
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if !slices.Contains(keys, key) && key != "extensions" && !deployer.IsEmpty(fields[key]) {
			return fmt.Errorf("sets %s, but Candor accepts only server, certificate-authority-data and token", fault.OneLine(key, 40))
		}
	}
	return nil
}
