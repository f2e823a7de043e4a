// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/triage"
)

// loadRules reads the Suppressions, and the cluster-scoped rules if the user is allowed to.
func loadRules(ctx context.Context, l *loader) (triage.RuleSet, error) {
	var resources suppression.Resources
	var err, sharedErr, sourcesErr error
	if resources.Suppressions, err = list[candorv1alpha1.Suppression](ctx, l); err != nil {
		return triage.RuleSet{}, err
	}
	cluster := &loader{client: l.client}
	resources.ClusterSuppressions, sharedErr = list[candorv1alpha1.ClusterSuppression](ctx, cluster)
	resources.VEXSources, sourcesErr = list[candorv1alpha1.VEXSource](ctx, cluster)
	l.skipped = append(l.skipped, cluster.skipped...)
	rules := triage.NewRuleSet(resources)
	if err := errors.Join(ignoreUnreadable(sharedErr), ignoreUnreadable(sourcesErr)); err != nil || !rules.Rules.NeedLabels() {
		return rules, err
	}
	rules.Labels, err = loadNamespaceLabels(ctx, l, "ClusterSuppressions")
	return rules, err
}

// loadNamespaceLabels reads the labels of l's namespaces. If the user is not allowed to, it adds a warning that names the affected kind.
func loadNamespaceLabels(ctx context.Context, l *loader, selecting string) (map[string]labels.Set, error) {
	all, kind := map[string]labels.Set{}, corev1.SchemeGroupVersion.WithKind("Namespace")
	add := func(namespace *unstructured.Unstructured) { all[namespace.GetName()] = namespace.GetLabels() }
	var err error
	if l.namespace == "" {
		err = l.visit(ctx, kind, add)
	} else { // a RoleBinding can allow getting its namespace, but not listing namespaces
		namespace := &unstructured.Unstructured{}
		namespace.SetGroupVersionKind(kind)
		if err = l.client.Get(ctx, client.ObjectKey{Name: l.namespace}, namespace); err == nil {
			add(namespace)
		}
	}
	if apierrors.IsForbidden(err) {
		l.skipped = append(l.skipped, fmt.Sprintf(
			"You cannot read the namespace labels in %s, so %s with a selector may be missing.", describeNamespace(l.namespace), selecting))
	}
	return all, ignoreUnreadable(err)
}

// ignoreUnreadable returns nil if err means that the user lacks a permission, or that the resource or its CRD does not exist.
func ignoreUnreadable(err error) error {
	if apierrors.IsForbidden(err) || meta.IsNoMatchError(err) {
		return nil
	}
	return client.IgnoreNotFound(err)
}
