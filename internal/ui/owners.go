// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/triage"
)

// includes reports whether a Finding has the selected namespace and owner.
func (v *view) includes(f *candorv1alpha1.Finding) bool {
	return v.includesNamespace(f.Namespace) && (v.Owner == "" || triage.OwnerOf(f).MayBe(v.Owner))
}

// listOpenFindings returns copies of x's open and suppressed Findings that have the selected namespace and owner.
func (v *view) listOpenFindings(x *index) []candorv1alpha1.Finding {
	var open []candorv1alpha1.Finding
	for _, p := range x.ranked {
		isOpen := p.State() == candorv1alpha1.FindingOpen || p.State() == candorv1alpha1.FindingSuppressed
		if isOpen && v.includes(p.Resource()) {
			open = append(open, *p.Resource())
		}
	}
	return open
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

// ownerFilter returns the drop-down list of owners.
func (v *view) ownerFilter() filter {
	owners := sets.New(triage.Owner(v.Owner))
	for _, x := range v.indexes {
		for i := range x.Findings {
			owners.Insert(triage.OwnerOf(&x.Findings[i]))
		}
		for _, c := range x.basis.Containers {
			owners.Insert(c.Owner)
		}
	}
	options := []option{{"", "All"}}
	for _, owner := range sets.List(owners.Delete("")) {
		options = append(options, option{string(owner), describeOwner(owner)})
	}
	return filter{"owner", "Owner", v.Owner, options}
}
