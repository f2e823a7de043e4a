// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package listwatch

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// A stored resource can have deprecated names. They are translated when it is decoded, so that all other code sees only the current ones.
// Never write the spec of a translated resource back with Update.

// Translate replaces the deprecated names in a resource that was decoded in another way than with this package.
func Translate(object any) {
	if o, canHaveOldNames := object.(interface{ TranslateDeprecated() []string }); canHaveOldNames {
		o.TranslateDeprecated()
	}
}

// TranslatingReader makes a reader that bypasses the cache translate deprecated names, as Typed does.
type TranslatingReader struct{ Reader client.Reader }

// Get implements client.Reader.
func (r TranslatingReader) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	if err := r.Reader.Get(ctx, key, object, options...); err != nil {
		return err
	}

	Translate(object)
	return nil
}

// List implements client.Reader.
func (r TranslatingReader) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if err := r.Reader.List(ctx, list, options...); err != nil {
		return err
	}

	return meta.EachListItem(list, func(item runtime.Object) error {
		Translate(item)
		return nil
	})
}
