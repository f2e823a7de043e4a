// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// CountDelay is how long a controller batches changes before it updates the counts in a resource's status.
const CountDelay = 5 * time.Second

// GetFinding returns the Finding for an identity, or nil if there is none.
func GetFinding(ctx context.Context, reader client.Reader, id findings.Identity) (*candorv1alpha1.Finding, error) {
	finding, err := GetFindingByName(ctx, reader, id.Namespace, id.FindingName())
	if finding != nil || err != nil {
		return finding, err
	}
	return GetFindingByName(ctx, reader, id.Namespace, id.LegacyFindingName())
}

// GetFindingByName returns a Finding, or nil if it does not exist.
func GetFindingByName(
	ctx context.Context, reader client.Reader, namespace, name string, options ...client.GetOption,
) (*candorv1alpha1.Finding, error) {
	var finding candorv1alpha1.Finding
	err := reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &finding, options...)
	if apierrors.IsNotFound(err) {
		return nil, nil
	} else if err != nil {
		return nil, fmt.Errorf("reading Finding %s/%s: %w", namespace, name, err)
	}
	return &finding, nil
}

// ListCachedFindings returns the cached Findings in a namespace. The caller must not modify them. Errors are logged because event
// handlers cannot return them.
func ListCachedFindings(ctx context.Context, cache client.Reader, namespace string) []*candorv1alpha1.Finding {
	findings, err := ListFindings(ctx, cache, namespace, client.DisableReadYourWritesConsistency)
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list Findings")
	}
	return findings
}

// GetExplanation returns an Explanation from the cache, or nil if the Explanation does not exist.
func GetExplanation(ctx context.Context, cache client.Reader, name string) (*candorv1alpha1.Explanation, error) {
	var e candorv1alpha1.Explanation
	err := cache.Get(ctx, client.ObjectKey{Name: name}, &e)
	if apierrors.IsNotFound(err) {
		return nil, nil
	} else if err != nil {
		return nil, fmt.Errorf("reading Explanation %s: %w", name, err)
	}
	return &e, nil
}

// GetOwnerLabel returns the OperatingPolicy's spec.ownerLabel, which is empty if Findings have no owners.
func GetOwnerLabel(ctx context.Context, cache client.Reader) (string, error) {
	var operatingPolicy candorv1alpha1.OperatingPolicy
	err := cache.Get(ctx, client.ObjectKey{Name: candorv1alpha1.OperatingPolicyName}, &operatingPolicy,
		client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("reading the OperatingPolicy: %w", err)
	}
	return operatingPolicy.Spec.OwnerLabel, nil
}

// GetOperatingPolicy returns the OperatingPolicy, or nil if there is none.
func GetOperatingPolicy(ctx context.Context, reader client.Reader) (*candorv1alpha1.OperatingPolicy, error) {
	var operatingPolicy candorv1alpha1.OperatingPolicy
	err := reader.Get(ctx, client.ObjectKey{Name: candorv1alpha1.OperatingPolicyName}, &operatingPolicy)
	if apierrors.IsNotFound(err) {
		return nil, nil
	} else if err != nil {
		return nil, fmt.Errorf("reading the OperatingPolicy: %w", err)
	}
	return &operatingPolicy, nil
}
