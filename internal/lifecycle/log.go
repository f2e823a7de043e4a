// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// maxLoggedItems limits each list in a line of the log.
const maxLoggedItems = 10

// FirstItems returns as many items as a line of the log lists.
func FirstItems[T any](items []T) []T { return items[:min(len(items), maxLoggedItems)] }

// LogConstructor names the reconciled resource under its kind. controller-runtime does so only for a controller that is built with For.
func LogConstructor(mgr manager.Manager, controller, kind string) func(*reconcile.Request) logr.Logger {
	log := mgr.GetLogger().WithValues("controller", controller)
	return func(request *reconcile.Request) logr.Logger {
		if request == nil {
			return log
		}
		return log.WithValues(kind, klog.KRef(request.Namespace, request.Name), "namespace", request.Namespace, "name", request.Name)
	}
}
