// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAdviceNamesTheNewerChannel(t *testing.T) {
	at := func(name, version string) Channel {
		return Channel{Name: name, Head: "till.v" + version, Version: version}
	}
	following := func(name string, channels ...Channel) Subscription {
		return Subscription{Name: "till", Channel: name, IsLatest: true, Channels: channels}
	}
	waiting := func(head string) Subscription {
		return Subscription{Channel: "stable", InstallPlan: "install-x", Installs: []string{"till.v1.8.3"}, Channels: []Channel{at("stable", head)}}
	}
	own, latest, retired := at("stable-1.8", "1.8.2"), at("latest", "1.10.0"), at("old", "1.9.0")
	latest.IsDefault = true
	retired.IsDeprecated = true
	for name, c := range map[string]struct {
		Subscription
		pattern string
	}{
		"the nearest of the series": {
			following(own.Name, own, latest, at("stable-1.7", "1.7.9"), at("stable-1.10", "1.10.0"), at("stable-1.9", "1.9.4"), at("fast", "1.9.0")),
			"spec.channel to stable-1.9 to get till.v1.9.4.*stable-1.8, which has no newer",
		},
		"a versioned before a rolling channel": {following(own.Name, own, at("stable", "1.9.4"), at("stable-1.9", "1.9.4")), "to stable-1.9"},
		"the default channel":                  {following(own.Name, own, at("fast", "1.9.0"), latest), "to latest"},
		"another series":                       {following(own.Name, own, at("fast", "1.9.0")), "to fast"},
		"previews and deprecated channels":     {following(own.Name, own, at("dev-preview", "2.0.0"), retired, at("odd", "")), "no stable channel"},
		"a channel that was removed":           {following(own.Name, latest), "to latest.*no longer has"},
		"a version that OLM does not plan":     {following("", own, latest), "channel latest, which has the newer till.v1.10.0"},
		"a plan behind its channel":            {waiting("1.8.5"), "till.v1.8.3.*already has till.v1.8.5.*patch installplan install-x"},
		"a current plan":                       {waiting("1.8.3"), `not scanned the plan's images\. To approve`},
	} {
		for range 2 {
			NewWithT(t).Expect(AdviseOwner(Owner{Name: "till.v1.8.2", IsOLM: true, Subscription: &c.Subscription}).Message).To(MatchRegexp(c.pattern), name)
			slices.Reverse(c.Channels)
		}
	}
}
