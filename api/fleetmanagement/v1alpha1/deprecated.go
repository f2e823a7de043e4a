// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
)

// This file is the only code that reads this group's deprecated spec fields. Package migrate converts other stored state. Each
// TranslateDeprecated method rewrites an object in memory and returns one warning for each deprecated name in the spec. The methods are
// idempotent. If both names of a field are set, the more restrictive value applies. Never write a translated spec to the API server.

// AdoptAlways is the previous name of AdoptIfUnmanaged.
//
// Deprecated: Use AdoptIfUnmanaged.
const AdoptAlways AdoptionPolicy = "Always"

// Reasons and messages that earlier versions stored in conditions. Never reword them.
const (
	previousReasonOwnedByOther   = "OwnedByOther"
	previousReasonDuplicateName  = "DuplicateName"
	previousReasonSuspended      = "Suspended"
	previousNameInUseMessage     = "exists that is not this object's. It is not taken over, since"
	previousNoCredentialsMessage = "credentials of Fleet Management are configured"
)

func deprecation(previous, current string) string { return previous + ": deprecated; use " + current }

// TranslateDeprecated replaces the deprecated names in p and returns a warning for each. If an earlier version left p waiting for its name
// or for credentials, the method also sets status.adoptionBlockedGeneration. The next status update stores that field and replaces the
// earlier condition.
func (p *Pipeline) TranslateDeprecated() []string {
	if c := meta.FindStatusCondition(p.Status.Conditions, ConditionSynced); c != nil {
		if c.Reason == previousReasonOwnedByOther || c.Reason == previousReasonDuplicateName ||
			c.Reason == ReasonNameInUse && strings.Contains(c.Message, previousNameInUseMessage) ||
			c.Reason == ReasonNoCredentials && strings.Contains(c.Message, previousNoCredentialsMessage) {
			p.Status.AdoptionBlockedGeneration = c.ObservedGeneration
		}
	}
	if p.Spec.AdoptionPolicy != AdoptAlways {
		return nil
	}
	p.Spec.AdoptionPolicy = AdoptIfUnmanaged
	return []string{"spec.adoptionPolicy: Always is deprecated; use IfUnmanaged"}
}

// TranslateDeprecated replaces the deprecated names in p and returns a warning for each.
func (p *TenantPolicy) TranslateDeprecated() []string {
	var warnings []string
	for i := range p.Spec.AllowedAttributes {
		a := &p.Spec.AllowedAttributes[i]
		if a.Value == "" {
			continue
		}
		if a.ValuePattern != "" && a.ValuePattern != a.Value {
			a.SecondPattern = a.Value
		}
		a.ValuePattern, a.Value = cmp.Or(a.ValuePattern, a.Value), ""
		path := fmt.Sprintf("spec.allowedAttributes[%d]", i)
		warnings = append(warnings, deprecation(path+".value", path+".valuePattern"))
	}
	if len(p.Spec.AllowedCollectors) > 0 {
		for _, matcher := range p.Spec.AllowedCollectors {
			if !slices.Contains(p.Spec.CollectorMatchers, matcher) {
				p.Spec.CollectorMatchers = append(p.Spec.CollectorMatchers, matcher)
			}
		}
		p.Spec.AllowedCollectors = nil
		warnings = append(warnings, deprecation("spec.allowedCollectors", "spec.collectorMatchers"))
	}
	return warnings
}

// TranslateDeprecated replaces the deprecated names in p and returns a warning for each.
func (p *RemoteAttributePolicy) TranslateDeprecated() []string {
	return p.Spec.Selector.translateDeprecated()
}

// TranslateDeprecated replaces the deprecated names in s and returns a warning for each.
func (s *ExternalAttributeSync) TranslateDeprecated() []string {
	for i := range s.Status.Conditions {
		if c := &s.Status.Conditions[i]; c.Reason == previousReasonSuspended {
			c.Reason = ReasonPaused
		}
	}
	warnings := s.Spec.Selector.translateDeprecated()
	if s.Spec.Suspend != nil {
		s.Spec.Paused, s.Spec.Suspend = s.Spec.Paused || *s.Spec.Suspend, nil
		warnings = append(warnings, deprecation("spec.suspend", "spec.paused"))
	}
	if http := s.Spec.Source.HTTP; http != nil && http.CABundle != "" {
		http.CACertificates, http.CABundle = cmp.Or(http.CACertificates, http.CABundle), "" // the CRD forbids setting both
		warnings = append(warnings, deprecation("spec.source.http.caBundle", "spec.source.http.caCertificates"))
	}
	return warnings
}

func (s *PolicySelector) translateDeprecated() []string {
	if s.IncludeRemote == nil {
		return nil
	}
	s.IncludeRemoteAttributes, s.IncludeRemote = *s.IncludeRemote, nil
	return []string{deprecation("spec.selector.includeRemote", "spec.selector.includeRemoteAttributes")}
}

// UnmarshalJSON implements json.Unmarshaler. An explicit "includeRemoteAttributes: false" overrides includeRemote. This must happen during
// decoding, because afterwards false cannot be distinguished from an unset field.
func (s *PolicySelector) UnmarshalJSON(data []byte) error {
	type fields PolicySelector // has no UnmarshalJSON method
	decoded := struct {
		*fields
		IncludeRemoteAttributes *bool `json:"includeRemoteAttributes"`
	}{fields: (*fields)(s)}
	if err := json.Unmarshal(data, &decoded); err != nil {
		return err
	}
	if include := decoded.IncludeRemoteAttributes; include != nil {
		s.IncludeRemoteAttributes = *include
		if !*include && s.IncludeRemote != nil {
			s.IncludeRemote = include
		}
	}
	return nil
}
