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
			reads: func(d pipelineDiscovery) any { return d.Spec.Selector.ConfigType },
			check: func(_, now pipelineDiscovery, f *findings) {
				if configType := now.Spec.Selector.ConfigType; configType != nil {
					checkOneOf(spec.Child("selector", "configType"), *configType, f, fleetmanagementv1alpha1.ConfigTypeAlloy, fleetmanagementv1alpha1.ConfigTypeOTel)
				}
			},
		},
		{
			reads: func(d pipelineDiscovery) any { return managesStack(d) },
			check: func(_, now pipelineDiscovery, f *findings) {
				if managesStack(now) {
					f.warn(spec.Child("selector"), "is empty: this PipelineDiscovery will adopt all pipelines in the stack")
				}
			},
		},
		{
			reads: func(d pipelineDiscovery) any { return d.Spec.ImportMode },
			check: func(_, now pipelineDiscovery, f *findings) {
				checkOneOf(spec.Child("importMode"), now.Spec.ImportMode, f, fleetmanagementv1alpha1.ImportAdopt, fleetmanagementv1alpha1.ImportReadOnly)
			},
		},
		{
			reads: func(d pipelineDiscovery) any { return d.Spec.Policy },
			check: func(_, now pipelineDiscovery, f *findings) {
				checkOneOf(spec.Child("policy", "onPipelineRemoved"), now.Spec.Policy.OnPipelineRemoved, f,
					fleetmanagementv1alpha1.RemovalKeep, fleetmanagementv1alpha1.RemovalDelete)
			},
		},
	}
}

// managesStack reports whether a discovery adopts all pipelines in the stack.
func managesStack(d pipelineDiscovery) bool {
	return d.Spec.ImportMode == fleetmanagementv1alpha1.ImportAdopt && d.Spec.Selector == (fleetmanagementv1alpha1.PipelineDiscoverySelector{})
}

func collectorDiscoveryRules() []rule[collectorDiscovery] {
	return []rule[collectorDiscovery]{
		pollRule(func(d collectorDiscovery) string { return d.Spec.PollInterval }),
		targetRule(func(d collectorDiscovery) string { return d.Spec.TargetNamespace }),
		{
			reads: func(d collectorDiscovery) any { return d.Spec.Selector },
			check: func(old, now collectorDiscovery, f *findings) {
				var before fleetmanagementv1alpha1.CollectorDiscoverySelector
				if old != nil {
					before = old.Spec.Selector
				}
				path, selector := spec.Child("selector"), now.Spec.Selector
				if len(selector.Matchers) == 0 && len(selector.CollectorIDs) == 0 {
					f.warn(path, "is empty: all collectors in the stack will be selected")
				}
				checkMatchers(path.Child("matchers"), before.Matchers, selector.Matchers, f)
				checkCollectorIDs(path.Child("collectorIDs"), before.CollectorIDs, selector.CollectorIDs, f)
			},
		},
		{
			reads: func(d collectorDiscovery) any { return d.Spec.Policy },
			check: func(_, now collectorDiscovery, f *findings) {
				path, policy := spec.Child("policy"), now.Spec.Policy
				checkOneOf(path.Child("onCollectorRemoved"), policy.OnCollectorRemoved, f, fleetmanagementv1alpha1.RemovalKeep, fleetmanagementv1alpha1.RemovalDelete)
				checkOneOf(path.Child("onConflict"), policy.OnConflict, f, fleetmanagementv1alpha1.ConflictHandlingSkip)
			},
		},
	}
}

// MinPollInterval is the minimum pollInterval of a discovery.
const MinPollInterval = time.Minute

func pollRule[T metav1.Object](interval func(T) string) rule[T] {
	return rule[T]{
		reads: func(d T) any { return interval(d) },
		check: func(_, now T, f *findings) {
			path, text := spec.Child("pollInterval"), interval(now)
			if text == "" {
				return
			}
			switch every, err := time.ParseDuration(text); {
			case err != nil:
				f.reject(path, shorten(text), "is not a duration: use a number and a unit, for example 5m or 1h30m")
			case every < MinPollInterval:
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
		reads: func(d T) any { return target(d) },
		check: func(old, now T, f *findings) {
			var zero T
			path, namespace := spec.Child("targetNamespace"), target(now)
			switch {
			case old != zero:
				f.reject(path, shorten(namespace), fmt.Sprintf("cannot be changed from %q: recreate this resource to use a different namespace", target(old)))
			case namespace == "":
			case len(validation.IsDNS1123Label(namespace)) > 0:
				f.errs = append(f.errs, field.Invalid(path, shorten(namespace),
					"is not a valid namespace name: use up to 63 lowercase letters, digits and hyphens, or leave it empty to use this resource's namespace"))
			}
		},
	}
}
