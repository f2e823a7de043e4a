// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// NoOwner selects the workloads that have no owner. It is not a valid value of a label.
const NoOwner = "_none"

// Ownership holds what is needed to find the owner of a workload that has no Finding.
type Ownership struct {
	// Label is the OperatingPolicy's spec.ownerLabel. It is empty if it is not set, or if the user cannot read it.
	Label string
	// Namespaces holds the labels of the namespaces that the user can read.
	Namespaces map[string]labels.Set
	// Selected, if set, limits an answer to one owner.
	Selected string
}

// HasOwners reports whether Candor has looked for the owner of any of the Findings. Candor writes the severity label together with the
// owner label, so a Finding that has only the severity label is known to have no owner.
func HasOwners(list []candorv1alpha1.Finding) bool {
	return slices.ContainsFunc(list, func(f candorv1alpha1.Finding) bool {
		return f.Owner() != "" || f.Labels[candorv1alpha1.LabelSeverity] != ""
	})
}

// Owner is the owner of a workload, NoOwner, or empty if it is unknown.
type Owner string

// OwnerOf returns the owner of a Finding.
func OwnerOf(f *candorv1alpha1.Finding) Owner { return Owner(cmp.Or(f.Owner(), NoOwner)) }

// Name returns an empty string if there is no known owner.
func (o Owner) Name() string { return strings.TrimPrefix(string(o), NoOwner) }

// MayBe reports whether a workload belongs in an answer for the selected owner, which is empty for all owners. An unknown owner can be any,
// so that no answer omits a workload in silence.
func (o Owner) MayBe(selected string) bool { return selected == "" || o == "" || string(o) == selected }

// Owners finds the owners of workloads.
type Owners struct {
	Ownership
	recorded map[key]Owner
	labels   map[key]labels.Set
	// podValues holds the values of the label on each workload's pods.
	podValues map[key][]string
}

// Owners returns the owners that the open and stale Findings record, and for other workloads those that their labels name.
func (s *Search) Owners(list []candorv1alpha1.Finding, ownership Ownership) Owners {
	o := Owners{ownership, map[key]Owner{}, s.inventory.labels, s.inventory.listPodValues(ownership.Label)}
	for i := range list {
		f := &list[i]
		// Only open and stale Findings have the severity label. The others keep their last owner, which can be outdated.
		if isOpenOrStale := f.Labels[candorv1alpha1.LabelSeverity] != ""; isOpenOrStale {
			o.recorded[key{f.Namespace, reader.Ref{Kind: f.Spec.Source.Kind, Name: f.Spec.Source.Name}}] = OwnerOf(f)
		}
	}
	return o
}

// listPodValues returns the values of a label on the pods of each workload.
func (c *inventory) listPodValues(label string) map[key][]string {
	values := map[key][]string{}
	for i := range c.planned {
		pod := &c.planned[i]
		workload := key{pod.Namespace, reader.ControllerOf(pod)}
		values[workload] = append(values[workload], pod.Labels[label])
	}
	for resource := range c.pods {
		if value := c.pods[resource].Labels[label]; value != "" {
			workload, _, _ := reader.Reader{Cluster: c}.Resolve(context.Background(), resource.namespace, resource.Ref) // c makes no requests
			values[key{resource.namespace, workload}] = append(values[key{resource.namespace, workload}], value)
		}
	}
	return values
}

// Of returns the owner of a workload, which is given as KIND/NAME. The first of these applies: an open or stale Finding, even one
// without an owner, the workload's label, its Pods' label, and its namespace's label. If the Pods differ, the first value in
// alphabetical order applies. The result is NoOwner if none has the label, and empty if that is unknown.
func (o Owners) Of(namespace, workload string) Owner {
	kind, name, _ := strings.Cut(workload, "/")
	resource := key{namespace, reader.Ref{Kind: kind, Name: name}}
	// Without the name of the label, the owner of a workload that has no Finding is unknown.
	if owner := o.recorded[resource]; owner != "" || o.Label == "" {
		return owner
	}
	own, isListed := o.labels[resource]
	if _, canHaveLabel := findings.WorkloadKinds[kind]; canHaveLabel && !isListed {
		// The workload was not read, and its own label would take precedence over those of its Pods and its namespace.
		return ""
	}
	if owner := cmp.Or(own[o.Label], reader.ChooseLabel(o.podValues[resource], "")); owner != "" {
		return Owner(owner)
	}
	if namespaceLabels, isRead := o.Namespaces[namespace]; isRead {
		return Owner(cmp.Or(namespaceLabels[o.Label], NoOwner))
	}
	return ""
}

// AddTo sets the owner of each Occurrence.
func (o Owners) AddTo(occurrences []Occurrence) {
	for i := range occurrences {
		occurrences[i].Owner = o.Of(occurrences[i].Namespace, occurrences[i].Workload).Name()
	}
}

// Share is the number of containers that an owner, a namespace or a fix has among others.
type Share struct {
	Name       string `json:"name"`
	Containers int    `json:"containers"`
}

// ListShares returns the largest count first.
func ListShares(containers map[string]int) []Share {
	shares := make([]Share, 0, len(containers))
	for name, n := range containers {
		shares = append(shares, Share{name, n})
	}
	slices.SortFunc(shares, func(a, b Share) int { return cmp.Or(b.Containers-a.Containers, cmp.Compare(a.Name, b.Name)) })
	return shares
}

// OfOwner returns b with only the Containers and Stale Findings that may belong to an owner. If owner is empty, those are all of them.
func (b Basis) OfOwner(owner string) Basis {
	if owner != "" {
		b.Containers = slices.DeleteFunc(slices.Clone(b.Containers), func(c ContainerCoverage) bool { return !c.Owner.MayBe(owner) })
		b.Stale = slices.DeleteFunc(slices.Clone(b.Stale), func(f *candorv1alpha1.Finding) bool { return !OwnerOf(f).MayBe(owner) })
	}
	return b
}
