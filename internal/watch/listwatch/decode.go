// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/memory/sharedvalue"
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

// Typed returns a Decode function that decodes each object as Unmarshal does, but with the given unmarshalers too.
func Typed(empty client.Object, unmarshalers ...*json.Unmarshalers) Decode {
	options := json.WithUnmarshalers(json.JoinUnmarshalers(skipManagedFields, parseTimes, json.JoinUnmarshalers(unmarshalers...)))
	return func(d *jsontext.Decoder) (client.Object, error) {
		data, err := d.ReadValue()
		if err != nil {
			return nil, err
		}
		return unmarshal(data, empty, options)
	}
}

// SlicesOf returns an unmarshaler that allocates each []T once. By default, a slice grows by doubling, which takes two to four times its size.
func SlicesOf[T any]() *json.Unmarshalers { return ConvertedSlices(slices.Clone[[]T]) }

// ConvertedSlices returns an unmarshaler that replaces each []T with the result of convert, which must not keep its argument.
func ConvertedSlices[T any](convert func([]T) []T) *json.Unmarshalers {
	type buffer []T // another type, so that the unmarshaler does not call itself
	buffers := sync.Pool{New: func() any { return new(buffer) }}

	return json.UnmarshalFromFunc(func(d *jsontext.Decoder, into *[]T) error {
		items := buffers.Get().(*buffer)
		defer buffers.Put(items)

		err := json.UnmarshalDecode(d, items)
		*into = convert(*items)
		clear(*items)
		return err
	})
}

// Shared returns an unmarshaler that lets the fields of type *T with equal JSON share one value, which it decodes only once. The values
// must not be changed.
func Shared[T any](unmarshalers ...*json.Unmarshalers) *json.Unmarshalers {
	var pool sharedvalue.Pool[T]
	options := json.WithUnmarshalers(json.JoinUnmarshalers(parseTimes, json.JoinUnmarshalers(unmarshalers...)))

	return json.UnmarshalFunc(func(data []byte, into **T) error {
		key := sharedvalue.KeyOf(data)
		if *into = pool.Find(key); *into != nil {
			return nil
		}

		err := json.Unmarshal(data, into, lenient, options)
		if err == nil && *into != nil {
			pool.Add(key, *into)
		}
		return err
	})
}

// parseTimes has the same results as Time.UnmarshalJSON, which starts a decoder of its own for each time.
var parseTimes = json.UnmarshalFromFunc(func(d *jsontext.Decoder, into *metav1.Time) error {
	if d.PeekKind() != '"' {
		return errors.ErrUnsupported
	}

	token, err := d.ReadToken()
	if err != nil {
		return err
	}
	parsed, err := time.Parse(time.RFC3339, token.String())
	into.Time = parsed.Local()
	return err
})

var skipManagedFields = json.UnmarshalFromFunc(func(d *jsontext.Decoder, _ *[]metav1.ManagedFieldsEntry) error {
	return d.SkipValue()
})

var withoutManagedFields = json.WithUnmarshalers(skipManagedFields)

func decodeValue(d *jsontext.Decoder, into any) error {
	return json.UnmarshalDecode(d, into, withoutManagedFields)
}
