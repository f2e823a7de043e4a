// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

func TestContentsThatCollectorsRejectAreNotSent(t *testing.T) {
	pipeline := func(contents string, isEnabled bool, matchers ...string) *fleetclient.Pipeline {
		return &fleetclient.Pipeline{Contents: contents, Enabled: isEnabled, ConfigType: "Alloy", Matchers: matchers}
	}
	const valid, local = "loki.echo \"a\" { }\n", "logging { }\n"
	for name, test := range map[string]struct {
		want, live *fleetclient.Pipeline
		isSent     bool
	}{
		"a new pipeline":                     {pipeline(local, true), nil, false},
		"a duplicate component":              {pipeline(valid+valid, true), nil, false},
		"changed contents":                   {pipeline(local+valid, true), pipeline(valid, true), false},
		"a change beside the block":          {pipeline(local+valid, true), pipeline(local, true), false},
		"a pipeline that gets enabled":       {pipeline(local, true), pipeline(local, false), false},
		"unchanged contents":                 {pipeline("logging {}", true), pipeline(local, true), true},
		"a dropped matcher":                  {pipeline(local, true, "a=b"), pipeline(local, true, "a=b", "c=d"), false},
		"an added matcher":                   {pipeline(local, true, "c=d", "a=b"), pipeline(local, true, `a="b"`), true},
		"a pipeline that gets disabled":      {pipeline(local, false), pipeline(local, true), true},
		"changed contents that are disabled": {pipeline(local, false), pipeline(valid, true), false},
		"a fix":                              {pipeline(valid, true), pipeline(local, true), true},
	} {
		err := CheckWrite(*test.want, test.live)
		NewWithT(t).Expect(err == nil).To(Equal(test.isSent), "%s: %v", name, err)
	}
}

func TestTheRulesForAlloyDoNotApplyToOpenTelemetry(t *testing.T) {
	NewWithT(t).Expect(ContentsWarning(fleetmanagementv1alpha1.ConfigTypeOTel, "logging { }")).To(BeEmpty())
}

func TestANameThatHidesABlockIsNotSent(t *testing.T) {
	pipeline := func(name, contents string, matchers ...string) *fleetclient.Pipeline {
		return &fleetclient.Pipeline{Name: name, Contents: contents, Enabled: true, ConfigType: "Alloy", Matchers: matchers}
	}
	const loki, other = "loki.echo \"a\" { }\n", "local.file \"a\" { }\n"
	for name, test := range map[string]struct {
		want, live *fleetclient.Pipeline
		isSent     bool
	}{
		"a new pipeline":                     {pipeline("loki", loki), nil, false},
		"a rename":                           {pipeline("loki", loki), pipeline("logs", loki), false},
		"the first hidden component":         {pipeline("loki", loki), pipeline("loki", other), false},
		"more collectors":                    {pipeline("loki", loki), pipeline("loki", loki, "a=b"), false},
		"an edit of an existing pipeline":    {pipeline("loki", loki+other), pipeline("loki", loki), true},
		"a fix":                              {pipeline("logs", loki), pipeline("loki", loki), true},
		"the OpenTelemetry Collector's name": {&fleetclient.Pipeline{Name: "logging", ConfigType: fleetmanagementv1alpha1.ConfigTypeOTel}, nil, true},
	} {
		err := CheckWrite(*test.want, test.live)
		NewWithT(t).Expect(err == nil).To(Equal(test.isSent), "%s: %v", name, err)
	}
}
