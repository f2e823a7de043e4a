// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"encoding/json/jsontext"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// compact reduces the value of a load.Item to what the pages need, and lets equal values share their memory.
func compact(value any) {
	if o, isTyped := value.(client.Object); isTyped {
		delete(o.GetAnnotations(), corev1.LastAppliedConfigAnnotation)
	}
	switch v := value.(type) {
	case *fleetmanagementv1alpha1.Pipeline:
		v.Spec.Contents = "" // can include credentials
	case *candorv1alpha1.Finding:
		v.Spec.Tracking.InstalledPackages = "" // only the manager compares them
	case triage.Part:
		triage.ShareEntries(v)
	}
}

// item is a stored resource. It has the metadata that a reflector needs.
type item struct {
	metav1.PartialObjectMetadata
	// value is that of a load.Item.
	value any
}

func decodeItem(k *load.Kind, d *jsontext.Decoder) (client.Object, error) {
	object, value, err := k.Read(d)
	if err != nil {
		return nil, err
	}
	compact(value)
	i := &item{value: value}
	i.Namespace, i.Name, i.ResourceVersion = object.GetNamespace(), object.GetName(), object.GetResourceVersion()
	return i, nil
}
