// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// includes reports whether a Finding has the selected namespace and owner.
func (v *view) includes(f *candorv1alpha1.Finding) bool {
	return v.includesNamespace(f.Namespace) && (v.Owner == "" || triage.OwnerOf(f).MayBe(v.Owner))
}

// namespacesIn returns the namespaces of x that the page covers, or nil for all.
func (v *view) namespacesIn(x *index) []string {
	if v.Namespace != "" {
		return []string{v.Namespace}
	}
	return x.selectedNamespaces()
}

// listOpenFindings returns copies of x's open and suppressed Findings that have the selected namespace and owner.
func (v *view) listOpenFindings(x *index) []candorv1alpha1.Finding {
	var open []*candorv1alpha1.Finding
	for _, p := range x.ranked {
		isOpen := p.State() == candorv1alpha1.FindingOpen || p.State() == candorv1alpha1.FindingSuppressed
		if isOpen && v.includes(p.Resource()) {
			open = append(open, p.Resource())
		}
	}

	copies := make([]candorv1alpha1.Finding, len(open)) // growing in steps would allocate five times as much
	for i, f := range open {
		copies[i] = *f
	}
	return copies
}

func (v *view) hasOwners() bool {
	return slices.ContainsFunc(v.indexes, func(x *index) bool { return x.hasOwners })
}

func describeOwner(owner triage.Owner) string {
	if owner == "" {
		return "Owner unknown"
	}
	return cmp.Or(owner.Name(), "No owner")
}

// describeUnknownScope names the selected namespace or owner if no cluster has it. A typing error would otherwise look like a clean result.
func (v *view) describeUnknownScope() []string {
	if len(v.indexes) == 0 || v.Progress.Text != "" {
		return nil
	}
	hasNamespace := func(x *index) bool {
		_, exists := x.Policies.Labels[v.Namespace]
		return exists || slices.Contains(x.namespaces, v.Namespace) || slices.Contains(x.Namespaces, v.Namespace)
	}
	var texts []string
	if v.Namespace != "" && !slices.ContainsFunc(v.indexes, hasNamespace) {
		texts = append(texts, fmt.Sprintf("Nothing was read from namespace %s. Check its name.", v.Namespace))
	}
	// The Snapshot has its own Gap for a wrong --owner.
	isTyped := v.Owner != "" && v.Owner != triage.NoOwner && flagOwner(v.states) == ""
	if isTyped && !v.listOwners().Has(triage.Owner(v.Owner)) {
		texts = append(texts, fmt.Sprintf("No Finding or container is known to have the owner %s. Check its name and letter case.", v.Owner))
	}
	return texts
}

func (v *view) listOwners() sets.Set[triage.Owner] {
	owners := sets.New[triage.Owner]()
	for _, x := range v.indexes {
		for i := range x.Findings {
			owners.Insert(triage.OwnerOf(&x.Findings[i]))
		}
		for _, c := range x.basis.Containers {
			owners.Insert(c.Owner)
		}
	}
	return owners
}

// ownerFilter returns the drop-down list of owners.
func (v *view) ownerFilter() filter {
	owners := v.listOwners().Insert(triage.Owner(v.Owner))
	options := []option{{"", "All"}}
	for _, owner := range sets.List(owners.Delete("")) {
		options = append(options, option{string(owner), describeOwner(owner)})
	}
	return filter{"owner", "Owner", v.Owner, options}
}
