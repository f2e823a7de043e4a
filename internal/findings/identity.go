// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"regexp"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Identity identifies a Finding across scans and rollouts. Kind and Name refer to the workload.
type Identity struct {
	Provider, Namespace, Kind, Name, Container string
	// Ref identifies a received signal and has the form POLICY/ID. It is empty for reports.
	Ref string
}

// IdentityOf returns the identity of a Finding.
func IdentityOf(f *candorv1alpha1.Finding) Identity {
	s := f.Spec.Source
	return Identity{Provider: s.Provider, Namespace: f.Namespace, Kind: s.Kind, Name: s.Name, Container: s.Container, Ref: signalRef(s)}
}

// maxFindingName is the maximum length of a Finding's name. This limit ensures that the output of `kubectl get findings` fits in 100
// columns.
const maxFindingName = 52

// FindingName returns the name of the Finding for this identity. The name starts with the workload and container so that Findings sort by
// workload. It ends with the provider and a hash of the identity.
func (i Identity) FindingName() string {
	suffix := "-" + i.providerAndHash(12)
	readable := i.Name
	if i.Container != "" && i.Container != i.Name {
		readable += "-" + i.Container
	}
	readable = strings.Trim(invalidInName.ReplaceAllString(strings.ToLower(readable), "-"), "-")
	if limit := max(maxFindingName-len(suffix), 0); len(readable) > limit {
		readable = strings.TrimRight(readable[:limit], "-")
	}
	return strings.TrimPrefix(readable+suffix, "-")
}

// LegacyFindingName returns the name that earlier versions gave to this identity's Finding. Existing Findings keep that name.
func (i Identity) LegacyFindingName() string { return i.providerAndHash(20) }

// IsManaged reports whether f has one of the names that Candor derives from f's identity.
func IsManaged(f *candorv1alpha1.Finding) bool {
	id := IdentityOf(f)
	return f.Name == id.FindingName() || f.Name == id.LegacyFindingName()
}

func (i Identity) providerAndHash(digits int) string {
	fields := []string{i.Provider, i.Namespace, i.Kind, i.Name, i.Container}
	if i.Ref != "" {
		fields = append(fields, i.Ref)
	}
	return strings.ReplaceAll(i.Provider, "/", "-") + "-" + hashFields(fields...)[:digits]
}

// invalidInName matches the characters that FindingName replaces with a hyphen, such as the colons in Role names.
var invalidInName = regexp.MustCompile(`[^a-z0-9]+`)

// String formats the identity for use in log messages.
func (i Identity) String() string {
	s := i.Provider + " " + i.Namespace + "/" + i.Kind + "/" + i.Name
	if i.Container != "" {
		s += "[" + i.Container + "]"
	}
	if i.Ref != "" {
		s += " of " + i.Ref
	}
	return s
}
