// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/formats/cronspec"
)

// NamespaceSelector returns the errors in the value of spec.namespaceSelector.
func NamespaceSelector(selector *metav1.LabelSelector) field.ErrorList {
	return validateSelector(selector, field.NewPath("spec", "namespaceSelector"))
}

// PolicySelectors returns the errors in the selectors and the schedule of a SignalPolicy.
func PolicySelectors(p *candorv1alpha1.SignalPolicy) field.ErrorList {
	if p.Spec.Fixes == nil {
		return nil
	}
	return append(validateStaging(p.Spec.Fixes.After), validateMerge(p.Spec.Fixes.Merge, p.Spec.Fixes.After)...)
}

// ClusterPolicySelectors returns the errors in the selectors and the schedule of a ClusterSignalPolicy.
func ClusterPolicySelectors(p *candorv1alpha1.ClusterSignalPolicy) field.ErrorList {
	problems := NamespaceSelector(p.Spec.NamespaceSelector)
	if p.Spec.Fixes == nil {
		return problems
	}
	return slices.Concat(problems, validateStaging(p.Spec.Fixes.After), validateMerge(p.Spec.Fixes.Merge, p.Spec.Fixes.After))
}

func validateStaging(after *candorv1alpha1.Staging) field.ErrorList {
	if after == nil {
		return nil
	}
	return validateSelector(after.NamespaceSelector, field.NewPath("spec", "fixes", "after", "namespaceSelector"))
}

// validateMerge requires after here, because OLM v1 refuses a new rule in the schema of an existing field.
func validateMerge(merge *candorv1alpha1.MergePolicy, after *candorv1alpha1.Staging) field.ErrorList {
	if merge == nil {
		return nil
	}

	path := field.NewPath("spec", "fixes", "merge")
	problems := validateSelector(merge.NamespaceSelector, path.Child("namespaceSelector"))
	if after == nil {
		problems = append(problems, field.Required(field.NewPath("spec", "fixes", "after"), "name the staging namespaces or clusters, because merge depends on their proof"))
	}
	if _, err := cronspec.Parse(cmp.Or(merge.Schedule, candorv1alpha1.DefaultMergeSchedule), merge.TimeZone); err != nil {
		problems = append(problems, field.Invalid(path, field.OmitValueType{}, err.Error()))
	}
	return problems
}

func validateSelector(selector *metav1.LabelSelector, path *field.Path) field.ErrorList {
	problems := metav1validation.ValidateLabelSelector(selector, metav1validation.LabelSelectorValidationOptions{}, path)

	// Kubernetes explains the valid keys and values, but not the operators.
	for _, problem := range problems {
		if strings.HasSuffix(problem.Field, ".operator") {
			problem.Detail += "; use In, NotIn, Exists or DoesNotExist"
		}
	}
	return problems
}
