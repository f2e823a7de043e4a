// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/lint"
)

// ImportModes are the valid values of AnnotationImportMode. Switches are the valid values of annotations that enable or disable a feature,
// such as AnnotationDryRun.
var (
	ImportModes = []string{fleetmanagementv1alpha1.ImportModeReadOnly, fleetmanagementv1alpha1.ImportModeAdopt}
	Switches    = []string{"true", "false"}
)

// maxValue is the maximum length of an annotation value in a message, in characters.
const maxValue = 100

// CheckAnnotation returns an error if an annotation is set to a value that is not in values.
func CheckAnnotation(o metav1.Object, key string, values ...string) error {
	value, set := o.GetAnnotations()[key]
	if !set || slices.Contains(values, value) {
		return nil
	}
	return fmt.Errorf("metadata.annotations[%s] is %q, but must be %s. Correct or remove the annotation",
		key, lint.Shorten(value, maxValue), strings.Join(values, " or "))
}

// CheckHolds returns an error if an annotation that can prevent changes in Fleet Management has an invalid value.
func CheckHolds(p *fleetmanagementv1alpha1.Pipeline) error {
	if err := CheckAnnotation(p, fleetmanagementv1alpha1.AnnotationImportMode, ImportModes...); err != nil {
		return err
	}
	return CheckAnnotation(p, fleetmanagementv1alpha1.AnnotationDryRun, Switches...)
}

// SkipsRemoteDelete reports whether to delete an object without cleaning up Fleet Management. An invalid value of the skip-remote-delete
// annotation is treated as true, so that a typo does not delete anything in Fleet Management.
func SkipsRemoteDelete(o metav1.Object) bool {
	value, set := o.GetAnnotations()[fleetmanagementv1alpha1.AnnotationSkipRemoteDelete]
	return set && value != "false"
}
