// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"fmt"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

const (
	permissionPoll = 20 * time.Millisecond
)

// waitForPermissions waits for the manager's roles to take effect. It repeatedly checks one permission from each role that has a binding.
func waitForPermissions(ctx context.Context, manager *rest.Config, r permissions) error {
	samples, err := samplePermissions(r.objects)
	if err != nil {
		return err
	}
	clients, err := kubernetes.NewForConfig(manager)
	if err != nil {
		return err
	}
	for _, sample := range samples {
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &sample}}
		var last error
		err := wait.PollUntilContextTimeout(ctx, permissionPoll, timeout, true, func(ctx context.Context) (bool, error) {
			response, err := clients.AuthorizationV1().SelfSubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
			last = err // shortly after startup, the API server rejects access reviews
			return err == nil && response.Status.Allowed, nil
		})
		if err != nil {
			return fmt.Errorf("the API server does not grant the manager %+v: %w (last error: %w)", sample, err, last)
		}
	}
	return nil
}

// samplePermissions returns the first permission of each role that has a binding.
func samplePermissions(objects []*unstructured.Unstructured) ([]authorizationv1.ResourceAttributes, error) {
	roles := map[string]rbacv1.ClusterRole{}
	for _, object := range objects {
		if object.GetKind() != "ClusterRole" && object.GetKind() != "Role" {
			continue
		}
		var role rbacv1.ClusterRole // Roles have the same fields
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &role); err != nil {
			return nil, fmt.Errorf("%s %s: %w", object.GetKind(), object.GetName(), err)
		}
		roles[object.GetKind()+"/"+object.GetName()] = role
	}
	var samples []authorizationv1.ResourceAttributes
	for _, object := range objects {
		reference, bound, err := unstructured.NestedStringMap(object.Object, "roleRef")
		if err != nil {
			return nil, err
		}
		if !bound {
			continue
		}
		if sample, ok := firstPermission(roles[reference["kind"]+"/"+reference["name"]].Rules); ok {
			sample.Namespace = object.GetNamespace()
			samples = append(samples, sample)
		}
	}
	return samples, nil
}

func firstPermission(rules []rbacv1.PolicyRule) (authorizationv1.ResourceAttributes, bool) {
	for _, rule := range rules {
		if len(rule.Verbs) == 0 || len(rule.APIGroups) == 0 || len(rule.Resources) == 0 {
			continue
		}
		resource, subresource, _ := strings.Cut(rule.Resources[0], "/")
		permission := authorizationv1.ResourceAttributes{
			Verb: rule.Verbs[0], Group: rule.APIGroups[0], Resource: resource, Subresource: subresource,
		}
		if len(rule.ResourceNames) > 0 {
			permission.Name = rule.ResourceNames[0]
		}
		return permission, true
	}
	return authorizationv1.ResourceAttributes{}, false
}
