// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// GetFixes returns the settings for fixes that are in force in a namespace, or nil. They change with the SignalPolicies, the
// ClusterSignalPolicies and the namespace's labels. The caller must not modify them.
func GetFixes(ctx context.Context, reader client.Reader, namespace, clusterNamespace string) (*imageupdate.Settings, error) {
	policies, err := LoadPolicies(ctx, reader, namespace)
	if err != nil {
		return nil, err
	}
	return imageupdate.SettingsFor(policies, namespace, clusterNamespace), nil
}
