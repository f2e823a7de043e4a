// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
)

type (
	collector = *fleetmanagementv1alpha1.Collector
	policy    = *fleetmanagementv1alpha1.RemoteAttributePolicy
)

func collectorRules(o Options) []rule[collector] {
	return []rule[collector]{
		{
			inputs: func(c collector) any { return c.Spec.ID },
			check:  func(old, cur collector, f *feedback) { checkID(old, cur, f) },
		},
		{
			inputs: func(c collector) any { return c.Spec.RemoteAttributes },
			check: func(old, cur collector, f *feedback) {
				var before map[string]string
				if old != nil {
					before = old.Spec.RemoteAttributes
				}
				checkAttributes(spec.Child("remoteAttributes"), before, cur.Spec.RemoteAttributes, o.attributeLimits(), f)
			},
		},
		annotationRule[collector](fleetmanagementv1alpha1.AnnotationSkipRemoteDelete, pipelines.Switches...),
	}
}

func checkID(old, cur collector, f *feedback) {
	path := spec.Child("id")
	switch {
	case old != nil:
		f.reject(path, cur.Spec.ID, fmt.Sprintf("cannot be changed from %q: create a new Collector and delete this one", old.Spec.ID))
	case strings.TrimSpace(cur.Spec.ID) == "":
		f.require(path, "set the collector's Fleet Management ID")
	}
}

func policyRules(o Options) []rule[policy] {
	return []rule[policy]{
		{
			inputs: func(p policy) any { return p.Spec.Attributes },
			check: func(old, cur policy, f *feedback) {
				path := spec.Child("attributes")
				if len(cur.Spec.Attributes) == 0 {
					f.require(path, "add at least one attribute, or delete the policy")
				}
				var before map[string]string
				if old != nil {
					before = old.Spec.Attributes
				}
				checkAttributes(path, before, cur.Spec.Attributes, o.attributeLimits(), f)
			},
		},
		{
			inputs: func(p policy) any { return p.Spec.Selector },
			check: func(old, cur policy, f *feedback) {
				var before fleetmanagementv1alpha1.PolicySelector
				if old != nil {
					before = old.Spec.Selector
				}
				checkSelector(spec.Child("selector"), before, cur.Spec.Selector, f)
			},
		},
	}
}

// checkAttributes enforces the maximum number of attributes and validates new or changed attributes.
func checkAttributes(path *field.Path, before, cur map[string]string, limits attributes.Limits, f *feedback) {
	if len(cur) > limits.Total {
		f.errs = append(f.errs, field.TooMany(path, len(cur), limits.Total))
	}
	for _, key := range slices.Sorted(maps.Keys(cur)) {
		if value, existed := before[key]; existed && value == cur[key] {
			continue
		}
		if reason := limits.Check(key, cur[key]); reason != "" {
			f.reject(path.Key(shorten(key)), omitted, reason)
		}
	}
}
