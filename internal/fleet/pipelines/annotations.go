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

// ImportModes lists the valid values of AnnotationImportMode. Switches lists the valid values of boolean annotations such as
// AnnotationDryRun.
var (
	ImportModes = []string{fleetmanagementv1alpha1.ImportModeReadOnly, fleetmanagementv1alpha1.ImportModeAdopt}
	Switches    = []string{"true", "false"}
)

// maxValueLength is the maximum number of characters of an annotation value to include in a message.
const maxValueLength = 100

// CheckAnnotation checks that the annotation named key is either absent from o or set to one of the given values.
func CheckAnnotation(o metav1.Object, key string, values ...string) error {
	value, set := o.GetAnnotations()[key]
	if !set || slices.Contains(values, value) {
		return nil
	}
	return fmt.Errorf("metadata.annotations[%s] is %q, but must be one of %s: correct or remove the annotation",
		key, lint.Shorten(value, maxValueLength), strings.Join(values, ", "))
}

// CheckModeAnnotations validates the import-mode and dry-run annotations, either of which can stop Candor from writing to Fleet Management.
func CheckModeAnnotations(p *fleetmanagementv1alpha1.Pipeline) error {
	if err := CheckAnnotation(p, fleetmanagementv1alpha1.AnnotationImportMode, ImportModes...); err != nil {
		return err
	}
	return CheckAnnotation(p, fleetmanagementv1alpha1.AnnotationDryRun, Switches...)
}

// IsDryRun reports whether Candor should only validate and preview p.
func IsDryRun(p *fleetmanagementv1alpha1.Pipeline) bool {
	return p.Annotations[fleetmanagementv1alpha1.AnnotationDryRun] == "true"
}

// SkipsRemoteDelete reports whether Candor should leave Fleet Management untouched when o is deleted. An invalid skip-remote-delete
// annotation is treated as "true" so that a typo cannot cause a remote deletion.
func SkipsRemoteDelete(o metav1.Object) bool {
	value, set := o.GetAnnotations()[fleetmanagementv1alpha1.AnnotationSkipRemoteDelete]
	return set && value != "false"
}
