// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"slices"
	"testing"
	"time"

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

func TestOnlyANewCollectorCausesAFetchAfterARestart(t *testing.T) {
	type waiting = map[string]time.Time
	lastFetch := time.Date(2030, time.January, 1, 12, 0, 0, 0, time.UTC)
	before, after := lastFetch.Add(-time.Minute), lastFetch.Add(time.Minute)
	schedule, err := ParseSchedule("24h", "")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())

	for name, test := range map[string]struct {
		atRestart, later waiting
		fetches          bool
	}{
		"all collectors have their attributes":    {nil, nil, false},
		"an old collector has no record":          {waiting{"old": before}, waiting{"old": before}, false},
		"a collector arrived during the restart":  {waiting{"new": after}, waiting{"new": after}, true},
		"it arrived in the second of the fetch":   {waiting{"new": lastFetch}, waiting{"new": lastFetch}, true},
		"a collector arrives after the restart":   {waiting{"old": before}, waiting{"old": before, "new": after}, true},
		"an old collector begins to be selected":  {nil, waiting{"old": before}, true},
		"the new collector has disappeared again": {waiting{"new": after}, nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, sync, state := NewWithT(t), &fleetmanagementv1alpha1.ExternalAttributeSync{}, &State{LastFetch: lastFetch}
			isEarly := func() bool {
				return state.NextFetch(sync, schedule, slices.Values([]string{})).Equal(state.LastFetch.Add(MinInterval))
			}

			state.RecordWaiting(test.atRestart)
			state.RecordWaiting(test.later)
			g.Expect(isEarly()).To(Equal(test.fetches))

			state.RecordFetch(sync, schedule, after, &Records{}, nil)
			g.Expect(isEarly()).To(BeFalse(), "one fetch is enough")
		})
	}
}
