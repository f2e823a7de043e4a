// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package load

import (
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// LacksPolicies reports whether the user cannot read all that decides which policies apply to a namespace.
func (s *Snapshot) LacksPolicies() bool {
	lacksSelection := s.Lacks.Has(Namespaces) && s.Policies.NeedsLabels()
	return lacksSelection || s.Lacks.HasAny(Policies, ClusterPolicies)
}

// AreFixesOff reports whether a scanner has Findings in a namespace, and no policy enables fixes for any of them. An empty namespace stands
// for all. The result is false if the user cannot read all that decides it.
func (s *Snapshot) AreFixesOff(namespace string) bool {
	if s.LacksPolicies() {
		return false
	}

	scanned := sets.New[string]()
	for i := range s.Findings {
		f := &s.Findings[i]
		isSelected := namespace == "" || f.Namespace == namespace
		if isSelected && provider.ScannerAmong([]string{f.Spec.Source.Provider}) != "" {
			scanned.Insert(f.Namespace)
		}
	}

	for name := range scanned {
		if imageupdate.SettingsFor(s.Policies, name, "") != nil {
			return false
		}
	}
	return len(scanned) > 0
}
