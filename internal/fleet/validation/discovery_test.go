// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

func newPipelineDiscovery(changes ...func(*fleetmanagementv1alpha1.PipelineDiscoverySpec)) *fleetmanagementv1alpha1.PipelineDiscovery {
	d := &fleetmanagementv1alpha1.PipelineDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "all"}}
	d.Spec.Selector.Enabled = ptr.To(true)
	for _, change := range changes {
		change(&d.Spec)
	}
	return d
}

func TestPipelineDiscoveryValidation(t *testing.T) {
	type spec = fleetmanagementv1alpha1.PipelineDiscoverySpec
	pollInterval := func(text string) func(*spec) { return func(s *spec) { s.PollInterval = text } }
	targetNamespace := func(namespace string) func(*spec) { return func(s *spec) { s.TargetNamespace = namespace } }
	var (
		brokenSpec = func(s *spec) {
			s.PollInterval, s.TargetNamespace, s.ImportMode, s.Policy.OnPipelineRemoved = "1s", "Team B", "Take", "Forget"
			s.Selector.ConfigType = ptr.To(fleetmanagementv1alpha1.ConfigType("Vector"))
		}
		deleted = newPipelineDiscovery(brokenSpec)
		touched = newPipelineDiscovery(brokenSpec)
	)
	deleted.DeletionTimestamp, touched.Labels = &metav1.Time{}, map[string]string{"team": "a"}
	for name, test := range map[string]struct {
		old, cur     *fleetmanagementv1alpha1.PipelineDiscovery
		want         []string
		wantWarnings []string
	}{
		"default values": {cur: newPipelineDiscovery()},
		"all fields": {cur: newPipelineDiscovery(pollInterval("1m"), targetNamespace("team-b"), func(s *spec) {
			s.Selector.ConfigType = ptr.To(fleetmanagementv1alpha1.ConfigTypeOTel)
			s.ImportMode, s.Policy.OnPipelineRemoved = fleetmanagementv1alpha1.ImportAdopt, fleetmanagementv1alpha1.RemovalDelete
		})},
		"ReadOnly with an empty selector": {cur: newPipelineDiscovery(func(s *spec) { s.Selector.Enabled = nil })},
		"Adopt with an empty selector": {cur: newPipelineDiscovery(func(s *spec) {
			s.Selector.Enabled, s.ImportMode = nil, fleetmanagementv1alpha1.ImportAdopt
		}), wantWarnings: []string{"spec.selector:"}},
		"an unknown configType": {cur: newPipelineDiscovery(func(s *spec) { s.Selector.ConfigType = ptr.To(fleetmanagementv1alpha1.ConfigType("Vector")) }), want: []string{
			`spec.selector.configType: Unsupported value: "Vector"`,
		}},
		"a poll interval without a unit": {cur: newPipelineDiscovery(pollInterval("300")), want: []string{
			`spec.pollInterval: Invalid value: "300"`,
		}},
		"a poll interval that is too short": {cur: newPipelineDiscovery(pollInterval("59s")), want: []string{`spec.pollInterval: Invalid value: "59s"`}},
		"a negative poll interval":          {cur: newPipelineDiscovery(pollInterval("-5m")), want: []string{`spec.pollInterval: Invalid value: "-5m"`}},
		"an invalid target namespace": {cur: newPipelineDiscovery(targetNamespace("Team_B")), want: []string{
			`spec.targetNamespace: Invalid value: "Team_B"`,
		}},
		"a target namespace that is too long": {cur: newPipelineDiscovery(targetNamespace(strings.Repeat("x", 64))), want: []string{
			`spec.targetNamespace: Invalid value: "` + strings.Repeat("x", 64) + `"`,
		}},
		"a changed target namespace": {old: newPipelineDiscovery(targetNamespace("team-b")), cur: newPipelineDiscovery(targetNamespace("team-c")), want: []string{
			`spec.targetNamespace: Invalid value: "team-c"`,
		}},
		"an unknown import mode": {cur: newPipelineDiscovery(func(s *spec) { s.ImportMode = "Take" }), want: []string{
			`spec.importMode: Unsupported value: "Take"`,
		}},
		"an unknown removal policy": {cur: newPipelineDiscovery(func(s *spec) { s.Policy.OnPipelineRemoved = "Forget" }), want: []string{
			`spec.policy.onPipelineRemoved: Unsupported value: "Forget"`,
		}},
		"unchanged errors and a new label": {old: newPipelineDiscovery(brokenSpec), cur: touched},
		"unchanged errors and another change": {
			old: newPipelineDiscovery(brokenSpec), cur: newPipelineDiscovery(brokenSpec, func(s *spec) { s.ImportMode = fleetmanagementv1alpha1.ImportAdopt }),
		},
		"a discovery that is being deleted": {old: newPipelineDiscovery(), cur: deleted},
	} {
		t.Run(name, func(t *testing.T) {
			warnings, errs := PipelineDiscovery(test.old, test.cur)
			expectMessages(t, "errors", errorMessages(errs), test.want...)
			expectMessages(t, "warnings", warnings, test.wantWarnings...)
		})
	}
}

func newCollectorDiscovery(changes ...func(*fleetmanagementv1alpha1.CollectorDiscoverySpec)) *fleetmanagementv1alpha1.CollectorDiscovery {
	d := &fleetmanagementv1alpha1.CollectorDiscovery{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "all"}}
	d.Spec.Selector.Matchers = []string{`collector.os="linux"`}
	for _, change := range changes {
		change(&d.Spec)
	}
	return d
}

func TestCollectorDiscoveryValidation(t *testing.T) {
	type spec = fleetmanagementv1alpha1.CollectorDiscoverySpec
	withSelector := func(ids []string, matchers ...string) func(*spec) {
		return func(s *spec) { s.Selector.CollectorIDs, s.Selector.Matchers = ids, matchers }
	}
	invalid := func(s *spec) {
		withSelector([]string{" "}, "a==b")(s)
		s.PollInterval, s.Policy.OnConflict = "soon", "Overwrite"
	}
	touched := newCollectorDiscovery(invalid)
	touched.Finalizers = []string{"a/b"}
	for name, test := range map[string]struct {
		old, cur     *fleetmanagementv1alpha1.CollectorDiscovery
		want         []string
		wantWarnings []string
	}{
		"matchers": {cur: newCollectorDiscovery()},
		"all fields": {cur: newCollectorDiscovery(withSelector([]string{"edge-1", strings.Repeat("ä", 512)}, `a=~"x|y"`), func(s *spec) {
			s.PollInterval, s.TargetNamespace, s.IncludeInactive = "1h", "team-b", true
			s.Policy.OnCollectorRemoved, s.Policy.OnConflict = fleetmanagementv1alpha1.RemovalDelete, fleetmanagementv1alpha1.ConflictHandlingSkip
		})},
		"an empty selector":  {cur: newCollectorDiscovery(withSelector(nil)), wantWarnings: []string{"spec.selector:"}},
		"an invalid matcher": {cur: newCollectorDiscovery(withSelector(nil, "a==b")), want: []string{`spec.selector.matchers[0]: Invalid value: "a==b"`}},
		"too many matchers":  {cur: newCollectorDiscovery(withSelector(nil, make([]string, 101)...)), want: []string{"spec.selector.matchers: Too many: 101"}},
		"a blank ID": {cur: newCollectorDiscovery(withSelector([]string{"a", " "})), want: []string{
			`spec.selector.collectorIDs[1]: Invalid value: " "`,
		}},
		"an ID that is too long": {cur: newCollectorDiscovery(withSelector([]string{strings.Repeat("ä", 513)})), want: []string{
			"spec.selector.collectorIDs[0]: Too long",
		}},
		"too many IDs": {cur: newCollectorDiscovery(withSelector(make([]string, 1001))), want: []string{
			"spec.selector.collectorIDs: Too many: 1001",
		}},
		"a poll interval that is too short":          {cur: newCollectorDiscovery(func(s *spec) { s.PollInterval = "1s" }), want: []string{`spec.pollInterval: Invalid value: "1s"`}},
		"a removed target namespace":                 {old: newCollectorDiscovery(func(s *spec) { s.TargetNamespace = "team-b" }), cur: newCollectorDiscovery(), want: []string{`spec.targetNamespace: Invalid value: ""`}},
		"an unknown removal policy":                  {cur: newCollectorDiscovery(func(s *spec) { s.Policy.OnCollectorRemoved = "x" }), want: []string{`spec.policy.onCollectorRemoved: Unsupported value: "x"`}},
		"an unknown conflict policy":                 {cur: newCollectorDiscovery(func(s *spec) { s.Policy.OnConflict = "x" }), want: []string{`spec.policy.onConflict: Unsupported value: "x"`}},
		"unchanged errors and a new finalizer":       {old: newCollectorDiscovery(invalid), cur: touched},
		"unchanged errors and an additional matcher": {old: newCollectorDiscovery(invalid), cur: newCollectorDiscovery(invalid, withSelector([]string{"b", " "}, "c=d", "a==b"))},
		"an additional invalid matcher":              {old: newCollectorDiscovery(invalid), cur: newCollectorDiscovery(invalid, withSelector([]string{" "}, "a==b", "c==d")), want: []string{`spec.selector.matchers[1]: Invalid value: "c==d"`}},
	} {
		t.Run(name, func(t *testing.T) {
			warnings, errs := CollectorDiscovery(test.old, test.cur)
			expectMessages(t, "errors", errorMessages(errs), test.want...)
			expectMessages(t, "warnings", warnings, test.wantWarnings...)
		})
	}
}
