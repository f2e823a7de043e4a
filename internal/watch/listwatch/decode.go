// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"fmt"
	"slices"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/formats/sparse"
)

// Decode decodes the next JSON value into an object.
type Decode func(*jsontext.Decoder) (client.Object, error)

// metadataFields lists the metadata fields that Unstructured always decodes.
var metadataFields = []string{
	"metadata.name", "metadata.namespace", "metadata.uid", "metadata.resourceVersion", "metadata.creationTimestamp",
	"metadata.labels", "metadata.annotations", "metadata.ownerReferences",
}

// Unstructured returns a Decode function that produces unstructured objects. It decodes only the paths in metadataFields and in the
// `fields` argument, such as "report.artifact". The adjust functions can change the tree of these paths.
func Unstructured(kind schema.GroupVersionKind, fields []string, adjust ...func(sparse.Fields)) Decode {
	selected := sparse.Of(slices.Concat(metadataFields, fields)...)
	for _, change := range adjust {
		change(selected)
	}
	return func(d *jsontext.Decoder) (client.Object, error) {
		value, err := selected.Decode(d)
		if err != nil {
			return nil, err
		}
		content, ok := value.(map[string]any)
		if !ok {
			return nil, fmt.Errorf("expected an object at %q, got %T", d.StackPointer(), value)
		}
		object := &unstructured.Unstructured{Object: content}
		object.SetGroupVersionKind(kind)
		return object, nil
	}
}

// Typed returns a Decode function that decodes each object with Unmarshal.
func Typed(empty client.Object) Decode {
	return func(d *jsontext.Decoder) (client.Object, error) {
		data, err := d.ReadValue()
		if err != nil {
			return nil, err
		}
		return Unmarshal(data, empty)
	}
}

var withoutManagedFields = json.WithUnmarshalers(json.UnmarshalFromFunc(func(d *jsontext.Decoder, _ *[]metav1.ManagedFieldsEntry) error {
	return d.SkipValue()
}))

func decodeValue(d *jsontext.Decoder, into any) error {
	return json.UnmarshalDecode(d, into, withoutManagedFields)
}
