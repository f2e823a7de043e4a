// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llmsettings

import (
	"context"
	"fmt"
	"sync"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// modeLease is the name of the Lease that stores the mode. The manager has no permission to create ConfigMaps.
	modeLease      = "mode.candor.dev"
	annotationMode = "candor.dev/mode"
)

// LastMode remembers the mode of the OperatingPolicy after the policy is deleted. It caches the mode, so only the leader may use it. It is
// safe for concurrent use.
type LastMode struct {
	// Leases stores the mode across restarts. It is nil if the manager runs outside a cluster and has no namespace.
	Leases coordinationclient.LeaseInterface

	mu sync.Mutex
	// mode is the last mode, and stored is the mode in the Lease. Each is empty until it is known.
	mode, stored candorv1alpha1.Mode
}

// get returns the last mode, or Active if no OperatingPolicy has existed.
func (l *LastMode) get(ctx context.Context) (candorv1alpha1.Mode, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.mode == "" && l.Leases != nil {
		lease, err := l.Leases.Get(ctx, modeLease, metav1.GetOptions{})
		if err == nil {
			l.mode = candorv1alpha1.Mode(lease.Annotations[annotationMode])
		} else if !apierrors.IsNotFound(err) {
			return "", fmt.Errorf("reading the OperatingPolicy's last mode from Lease %s: %w", modeLease, err)
		}
	}
	if l.mode == "" {
		l.mode = candorv1alpha1.ModeActive
	}
	return l.mode, nil
}

func (l *LastMode) set(ctx context.Context, mode candorv1alpha1.Mode) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.mode = mode; l.stored == mode || l.Leases == nil {
		return nil
	}
	l.stored = "" // a write that returns an error may still have succeeded
	lease, err := l.Leases.Get(ctx, modeLease, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		metadata := metav1.ObjectMeta{Name: modeLease, Annotations: map[string]string{annotationMode: string(mode)}}
		_, err = l.Leases.Create(ctx, &coordinationv1.Lease{ObjectMeta: metadata}, metav1.CreateOptions{})
	} else if err == nil && lease.Annotations[annotationMode] != string(mode) {
		metav1.SetMetaDataAnnotation(&lease.ObjectMeta, annotationMode, string(mode))
		_, err = l.Leases.Update(ctx, lease, metav1.UpdateOptions{})
	}
	if err != nil {
		return fmt.Errorf("storing the OperatingPolicy's mode in Lease %s: %w", modeLease, err)
	}
	l.stored = mode
	return nil
}
