// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

func TestOnlySomeSpecChangesTriggerAFetch(t *testing.T) {
	type spec = fleetmanagementv1alpha1.ExternalAttributeSyncSpec
	base := func() spec {
		return spec{
			Source: fleetmanagementv1alpha1.ExternalSource{
				Kind: fleetmanagementv1alpha1.SourceHTTP, HTTP: &fleetmanagementv1alpha1.HTTPSource{URL: "https://cmdb.example/hosts"},
			},
			Schedule: "10m", Mapping: fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "host", AttributeFields: attrs{"team": "owner"}},
		}
	}
	for name, test := range map[string]struct {
		change func(*spec)
		fetch  bool
	}{
		"url":               {func(s *spec) { s.Source.HTTP.URL += "?all" }, true},
		"secretRef":         {func(s *spec) { s.Source.SecretRef = &fleetmanagementv1alpha1.SecretReference{Name: "x"} }, true},
		"attributeFields":   {func(s *spec) { s.Mapping.AttributeFields["cost"] = "cost" }, true},
		"requiredKeys":      {func(s *spec) { s.Mapping.RequiredKeys = []string{"x"} }, true},
		"onDuplicate":       {func(s *spec) { s.OnDuplicate = "Fail" }, true},
		"schedule":          {func(s *spec) { s.Schedule = "1h" }, false},
		"timeZone":          {func(s *spec) { s.TimeZone = "UTC" }, false},
		"paused":            {func(s *spec) { s.Paused = true }, false},
		"selector":          {func(s *spec) { s.Selector.CollectorIDs = []string{"x"} }, false},
		"maxShrinkPercent":  {func(s *spec) { s.MaxShrinkPercent = new(int32) }, false},
		"allowEmptyResults": {func(s *spec) { s.AllowEmptyResults = true }, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, changed := NewWithT(t), base()
			test.change(&changed)
			causesFetch := hashSource(changed) != hashSource(base())
			g.Expect(causesFetch).To(Equal(test.fetch))
			g.Expect(hashSource(changed)).To(Equal(hashSource(*changed.DeepCopy())))
		})
	}
}
