// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package crdgate watches custom resources whose CRD may be missing. It starts the watch when the CRD is installed and stops it when the
// CRD is deleted.
package crdgate

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// CRDInstalled reports whether the API server serves a kind. It returns an error if the API server is not available.
func CRDInstalled(mapper meta.RESTMapper, gvk schema.GroupVersionKind) (bool, error) {
	_, err := mapper.RESTMapping(gvk.GroupKind(), gvk.Version)
	switch {
	case meta.IsNoMatchError(err):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("checking whether the API server serves %s: %w", gvk, err)
	default:
		return true, nil
	}
}
