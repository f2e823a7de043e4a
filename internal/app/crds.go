// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// requireFindingCRDs returns an error if a controller for Findings is enabled and a CRD of its API group is missing. Otherwise, the manager
// would become ready, replace the previous version's pods, and exit when its watches time out.
func (o *Options) requireFindingCRDs(scheme *runtime.Scheme, mapper meta.RESTMapper) error {
	version := candorv1alpha1.GroupVersion
	if !slices.ContainsFunc(setups(), func(s setup) bool { return s.group == version.Group && o.disablingFlag(s) == "" }) {
		return nil
	}
	var missing []string
	for kind, goType := range scheme.KnownTypes(version) {
		if _, isResource := reflect.New(goType).Interface().(client.Object); !isResource {
			continue
		}
		if isInstalled, err := crdgate.CRDInstalled(mapper, version.WithKind(kind)); err != nil {
			return err
		} else if !isInstalled {
			missing = append(missing, kind)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	slices.Sort(missing)
	return fmt.Errorf("missing CRDs: %s; apply the CRDs of this version, or set crd.enabled=true with Helm", strings.Join(missing, ", "))
}
