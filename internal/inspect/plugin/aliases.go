// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// renamedIDs is like load.Findings, but keeps only the aliases, and ignores the selected labels.
var renamedIDs = &load.Kind{
	GroupVersionKind: load.Findings.GroupVersionKind, Resource: load.Findings.Resource,
	Decode: listwatch.Unstructured(load.Findings.GroupVersionKind, []string{"spec.tracking.renamedIDs"}),
	Convert: func(u *unstructured.Unstructured) (any, error) {
		var f candorv1alpha1.Finding
		return &f, runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &f)
	},
}

// selectsAllFindings reports whether no flag limits the Findings that a source reads.
func (s *source) selectsAllFindings() bool {
	return s.namespace == "" && (s.selector == nil || s.selector.Empty())
}

// readAliases returns the aliases in the Findings of all namespaces, or of the selected ones if the user cannot list them cluster-wide. It
// also returns the reason why some may be missing.
func (s *source) readAliases(ctx context.Context) (aliases triage.Aliases, gaps []string) {
	aliases = triage.Aliases{}
	readIn := func(scope load.Grant) load.Listing {
		return (&lister{client: s.client, scope: scope}).List(ctx, renamedIDs, func(item load.Item) {
			if f, isValid := item.Value.(*candorv1alpha1.Finding); isValid {
				aliases.AddFindings(*f)
			}
		})
	}

	listing := readIn(load.Grant{IsEverywhere: true})
	if apierrors.IsForbidden(listing.Err) && s.namespace != "" {
		listing = readIn(s.scope())
	}
	if listing.State == load.Failed {
		gaps = []string{fmt.Sprintf("An advisory can have another ID, because listing the Findings of all namespaces failed: %v.", listing.Err)}
	}
	return aliases, gaps
}

// otherAliases holds the aliases that a search may not find in the Findings that it reads from a cluster.
type otherAliases struct {
	aliases triage.Aliases
	// gaps holds the result of readAliases for each cluster's name.
	gaps map[string][]string
	// isDeferred is true if nothing was read yet, because only the selected namespaces can show whether the search needs aliases.
	isDeferred bool
}

// readOtherAliases reads nothing if one cluster's own Findings have all aliases, or if the Query has no ID.
func readOtherAliases(ctx context.Context, sources []*source, q triage.Query) otherAliases {
	other := otherAliases{aliases: triage.Aliases{}, gaps: map[string][]string{}}
	readsAll := len(sources) == 1 && sources[0].selectsAllFindings()
	if readsAll || len(q.IDs()) == 0 {
		return other
	}

	// Listing the Findings of a large cluster takes much longer than searching a few namespaces.
	isFormerID := func(id string) bool { return !strings.HasPrefix(id, "CVE-") }
	if len(sources) == 1 && sources[0].namespace != "" && !slices.ContainsFunc(q.IDs(), isFormerID) {
		return otherAliases{isDeferred: true}
	}

	parts, _, _ := readClusters(sources, func(s *source, name string) (otherAliases, error) {
		aliases, gaps := s.readAliases(ctx)
		return otherAliases{aliases: aliases, gaps: map[string][]string{name: gaps}}, nil
	})
	for _, part := range parts {
		maps.Copy(other.aliases, part.aliases)
		maps.Copy(other.gaps, part.gaps)
	}
	return other
}

// completeFor reads the deferred aliases if a cluster has an ID that a CVE can have replaced. It requires a prepared Search.
func (o otherAliases) completeFor(ctx context.Context, c *cluster) otherAliases {
	if !o.isDeferred || c.reports.Planner.Search.HasOnlyCVEs() {
		return o
	}

	aliases, gaps := c.source.readAliases(ctx)
	return otherAliases{aliases: aliases, gaps: map[string][]string{c.name: gaps}}
}

// with returns the aliases together with those of a cluster's Findings.
func (o otherAliases) with(list []candorv1alpha1.Finding) triage.Aliases {
	all := triage.Aliases{}
	maps.Copy(all, o.aliases)
	all.AddFindings(list...)
	return all
}
