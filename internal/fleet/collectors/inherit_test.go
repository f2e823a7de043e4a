// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

func TestSettingsAreInheritedUntilTheSpecChanges(t *testing.T) {
	const (
		synced  = "{type: Synced, status: 'True', observedGeneration: 2}"
		failed  = "{type: Synced, status: 'False', observedGeneration: 2}"
		drifted = "{type: Drifted, status: 'True', observedGeneration: 2}"
		earlier = "{type: Synced, status: 'True', observedGeneration: 1}, {type: Drifted, status: 'True', observedGeneration: 1}"
	)
	for name, test := range map[string]struct {
		spec, status, conditions string
		want                     bool
	}{
		"disabled in Grafana":          {"enabled: true", "enabled: false", synced, true},
		"never disabled":               {"enabled: false", "enabled: true", synced, true},
		"another name":                 {"name: a", "name: b", synced, true},
		"an outage since":              {"enabled: true", "enabled: false", failed + ", " + drifted, true},
		"the same settings":            {"name: a, enabled: true", "name: a, enabled: true", synced, false},
		"no settings":                  {"", "name: b, enabled: false", synced, false},
		"a new Collector":              {"enabled: false", "", "", false},
		"a changed spec":               {"enabled: true", "enabled: false", earlier, false},
		"a change that has not worked": {"enabled: true", "enabled: false", failed, false},
	} {
		g, c := NewWithT(t), &fleetmanagementv1alpha1.Collector{}
		manifest := "{metadata: {generation: 2}, spec: {" + test.spec + "}, status: {conditions: [" + test.conditions + "], " + test.status + "}}"
		g.Expect(yaml.UnmarshalStrict([]byte(manifest), c)).To(Succeed(), name)
		g.Expect(HasInheritedSettings(c)).To(Equal(test.want), name)
	}
}
