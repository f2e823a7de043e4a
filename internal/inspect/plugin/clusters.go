// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/candor-dev/candor/internal/inspect/ui"
)

const (
	// requestTimeout is the default of --request-timeout for the ui command and for several contexts, so that a cluster that never
	// responds is reported.
	requestTimeout = "1m"
	// maxConcurrentClusters limits the memory for the clusters' reports.
	maxConcurrentClusters = 8
)

// singleContext is --context for the commands that use one cluster. As in kubectl, the last value wins.
type singleContext struct {
	pflag.Value
	root *cobra.Command
}

// Set implements pflag.Value.
func (c singleContext) Set(name string) error {
	if earlier := c.String(); earlier != "" && earlier != name {
		printWarnings(c.root, "", []string{fmt.Sprintf("This command uses one cluster, so --context=%s is ignored. Run it once for each context.", earlier)})
	}
	return c.Value.Set(name)
}

// newSources returns a source for each of the contexts, or for the current context if there are none.
func (o *options) newSources(contexts []string) ([]*source, error) {
	if len(contexts) == 0 {
		contexts = []string{""}
	}
	if overridesCluster := o.overrides.ClusterInfo.Server != "" || o.overrides.Context.Cluster != ""; overridesCluster && len(contexts) > 1 {
		return nil, errors.New("--server and --cluster select one cluster for all contexts; remove them, or use one --context")
	}
	var sources []*source
	for _, name := range contexts {
		one, overrides := *o, *o.overrides
		overrides.CurrentContext = name
		if len(contexts) > 1 && overrides.Timeout == "0" {
			overrides.Timeout = requestTimeout
		}
		one.config, one.overrides = clientcmd.NewNonInteractiveDeferredLoadingClientConfig(o.rules, &overrides), &overrides
		s, err := one.newSource()
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(sources, func(other *source) bool { return other.context == s.context }) {
			sources = append(sources, s)
		}
	}
	for _, s := range sources {
		s.isOneOfSeveral = len(sources) > 1
	}
	return sources, nil
}

// contextName returns the name of the selected context. Call connect first, which reports an invalid kubeconfig file.
func (o *options) contextName() string {
	config, _ := o.config.RawConfig()
	return cmp.Or(o.overrides.CurrentContext, config.CurrentContext, ui.UnnamedContext)
}

// failures maps the names of the clusters that could not be read to their errors.
type failures map[string]error

// describe returns a sentence for each cluster, such as "Cluster a could not be read: ERROR."
func (f failures) describe() []string {
	var texts []string
	for _, name := range slices.Sorted(maps.Keys(f)) {
		texts = append(texts, fmt.Sprintf("Cluster %s could not be read: %v.", name, f[name]))
	}
	return texts
}

// readClusters calls read for the sources concurrently, and returns the results in their order. The cluster argument is empty if there
// is only one source. readClusters returns an error only if no cluster could be read.
func readClusters[T any](sources []*source, read func(s *source, cluster string) (T, error)) ([]T, failures, error) {
	if len(sources) == 1 {
		result, err := read(sources[0], "")
		return []T{result}, nil, withListHint(err)
	}
	all, errs := make([]T, len(sources)), make([]error, len(sources))
	var group errgroup.Group
	group.SetLimit(maxConcurrentClusters)
	for i, s := range sources {
		group.Go(func() error {
			all[i], errs[i] = read(s, s.context)
			return nil
		})
	}
	_ = group.Wait() // errs has the errors
	var results []T
	failed := failures{}
	for i, s := range sources {
		if errs[i] == nil {
			results = append(results, all[i])
		} else {
			failed[s.context] = errors.New(strings.TrimSuffix(withListHint(errs[i]).Error(), "."))
		}
	}
	if len(results) == 0 {
		return nil, nil, fmt.Errorf("no cluster could be read. %s", strings.Join(failed.describe(), " "))
	}
	return results, failed, nil
}
