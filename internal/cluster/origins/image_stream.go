// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const triggersAnnotation = "image.openshift.io/triggers"

// annotatedTrigger is an item of the triggersAnnotation.
type annotatedTrigger struct {
	From corev1.ObjectReference `json:"from"`
	// FieldPath is a path such as spec.template.spec.containers[?(@.name=="web")].image. It can also have an index.
	FieldPath string `json:"fieldPath"`
	Paused    bool   `json:"paused"`
}

// configTrigger is an item of a DeploymentConfig's spec.triggers.
type configTrigger struct {
	Parameters struct {
		From           corev1.ObjectReference `json:"from"`
		ContainerNames []string               `json:"containerNames"`
		Automatic      bool                   `json:"automatic"`
	} `json:"imageChangeParams"`
}

// findTrigger returns the ImageStreamTag from which OpenShift sets the image of a workload's container, or nil. A trigger that cannot be
// decoded sets no image.
func findTrigger(workload *unstructured.Unstructured, container string) *imageupdate.Owner {
	newOwner := func(tag corev1.ObjectReference) *imageupdate.Owner {
		return &imageupdate.Owner{Kind: "ImageStreamTag", Namespace: cmp.Or(tag.Namespace, workload.GetNamespace()), Name: tag.Name, IsTrigger: true}
	}

	var annotated []annotatedTrigger
	_ = json.Unmarshal([]byte(workload.GetAnnotations()[triggersAnnotation]), &annotated)
	for _, trigger := range annotated {
		// A path with an index can be that of any container.
		namesOther := strings.Contains(trigger.FieldPath, "@.name") && !strings.Contains(trigger.FieldPath, `"`+container+`"`)
		if !trigger.Paused && !namesOther {
			return newOwner(trigger.From)
		}
	}

	var configured []configTrigger
	field, _, _ := unstructured.NestedFieldNoCopy(workload.Object, "spec", "triggers")
	encoded, _ := json.Marshal(field)
	_ = json.Unmarshal(encoded, &configured)
	for _, trigger := range configured {
		if p := trigger.Parameters; p.Automatic && slices.Contains(p.ContainerNames, container) {
			return newOwner(p.From)
		}
	}
	return nil
}
