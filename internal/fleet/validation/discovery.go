// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

type (
	pipelineDiscovery  = *fleetmanagementv1alpha1.PipelineDiscovery
	collectorDiscovery = *fleetmanagementv1alpha1.CollectorDiscovery
)

func pipelineDiscoveryRules() []rule[pipelineDiscovery] {
	return []rule[pipelineDiscovery]{
		pollRule(func(d pipelineDiscovery) string { return d.Spec.PollInterval }),
		targetRule(func(d pipelineDiscovery) string { return d.Spec.TargetNamespace }),
		{
			inputs: func(d pipelineDiscovery) any { return d.Spec.Selector.ConfigType },
			check: func(_, cur pipelineDiscovery, f *feedback) {
				if configType := cur.Spec.Selector.ConfigType; configType != nil {
					checkOneOf(spec.Child("selector", "configType"), *configType, f, fleetmanagementv1alpha1.ConfigTypeAlloy, fleetmanagementv1alpha1.ConfigTypeOTel)
				}
			},
		},
		{
			inputs: func(d pipelineDiscovery) any { return adoptsAllPipelines(d) },
			check: func(_, cur pipelineDiscovery, f *feedback) {
				if adoptsAllPipelines(cur) {
					f.warn(spec.Child("selector"), "is empty: this PipelineDiscovery will adopt all pipelines in the stack")
				}
			},
		},
		{
			inputs: func(d pipelineDiscovery) any { return d.Spec.ImportMode },
			check: func(_, cur pipelineDiscovery, f *feedback) {
				checkOneOf(spec.Child("importMode"), cur.Spec.ImportMode, f, fleetmanagementv1alpha1.ImportAdopt, fleetmanagementv1alpha1.ImportReadOnly)
			},
		},
		{
			inputs: func(d pipelineDiscovery) any { return d.Spec.Policy },
			check: func(_, cur pipelineDiscovery, f *feedback) {
				checkOneOf(spec.Child("policy", "onPipelineRemoved"), cur.Spec.Policy.OnPipelineRemoved, f,
					fleetmanagementv1alpha1.RemovalKeep, fleetmanagementv1alpha1.RemovalDelete)
			},
		},
	}
}

// adoptsAllPipelines reports whether a PipelineDiscovery adopts all pipelines in the stack.
func adoptsAllPipelines(d pipelineDiscovery) bool {
	return d.Spec.ImportMode == fleetmanagementv1alpha1.ImportAdopt && d.Spec.Selector == (fleetmanagementv1alpha1.PipelineDiscoverySelector{})
}

func collectorDiscoveryRules() []rule[collectorDiscovery] {
	return []rule[collectorDiscovery]{
		pollRule(func(d collectorDiscovery) string { return d.Spec.PollInterval }),
		targetRule(func(d collectorDiscovery) string { return d.Spec.TargetNamespace }),
		{
			inputs: func(d collectorDiscovery) any { return d.Spec.Selector },
			check: func(old, cur collectorDiscovery, f *feedback) {
				var before fleetmanagementv1alpha1.CollectorDiscoverySelector
				if old != nil {
					before = old.Spec.Selector
				}
				path, selector := spec.Child("selector"), cur.Spec.Selector
				if len(selector.Matchers) == 0 && len(selector.CollectorIDs) == 0 {
					f.warn(path, "is empty: all collectors in the stack will be selected")
				}
				checkMatchers(path.Child("matchers"), before.Matchers, selector.Matchers, f)
				checkCollectorIDs(path.Child("collectorIDs"), before.CollectorIDs, selector.CollectorIDs, f)
			},
		},
		{
			inputs: func(d collectorDiscovery) any { return d.Spec.Policy },
			check: func(_, cur collectorDiscovery, f *feedback) {
				path, policy := spec.Child("policy"), cur.Spec.Policy
				checkOneOf(path.Child("onCollectorRemoved"), policy.OnCollectorRemoved, f, fleetmanagementv1alpha1.RemovalKeep, fleetmanagementv1alpha1.RemovalDelete)
				checkOneOf(path.Child("onConflict"), policy.OnConflict, f, fleetmanagementv1alpha1.ConflictHandlingSkip)
			},
		},
	}
}

// MinPollInterval is the shortest spec.pollInterval allowed for a PipelineDiscovery or CollectorDiscovery.
const MinPollInterval = time.Minute

func pollRule[T metav1.Object](interval func(T) string) rule[T] {
	return rule[T]{
		inputs: func(d T) any { return interval(d) },
		check: func(_, cur T, f *feedback) {
			path, text := spec.Child("pollInterval"), interval(cur)
			if text == "" {
				return
			}
			switch duration, err := time.ParseDuration(text); {
			case err != nil:
				f.reject(path, shorten(text), "is not a duration: use a number and a unit, for example 5m or 1h30m")
			case duration < MinPollInterval:
				f.reject(path, text, "is too short: use at least 1m")
			}
		},
	}
}

// targetRule returns a rule that validates spec.targetNamespace. The field is immutable because changing it would orphan the resources in
// the previous namespace.
func targetRule[T interface {
	metav1.Object
	comparable
}](target func(T) string,
) rule[T] {
	return rule[T]{
		inputs: func(d T) any { return target(d) },
		check: func(old, cur T, f *feedback) {
			var zero T
			path, namespace := spec.Child("targetNamespace"), target(cur)
			switch {
			case old != zero:
				f.reject(path, shorten(namespace), fmt.Sprintf("cannot be changed from %q: recreate this resource to use a different namespace", target(old)))
			case namespace == "":
			case len(validation.IsDNS1123Label(namespace)) > 0:
				f.errs = append(f.errs, field.Invalid(path, shorten(namespace),
					"is not a valid namespace name: use up to 63 lowercase letters, digits and hyphens, or leave the field empty to use this resource's namespace"))
			}
		},
	}
}
