// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"fmt"
	"path"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create

// Access checks user permissions.
type Access interface {
	// Create submits a SubjectAccessReview and stores the result in the review's status.
	Create(ctx context.Context, review client.Object, opts ...client.CreateOption) error
}

// targetAccess authorizes discoveries that target another namespace. The requesting user must have permission to create the imported
// resources in that namespace.
type targetAccess[T client.Object] struct {
	// resource is the plural name of the resource type created by the discovery.
	resource string
	// target returns spec.targetNamespace.
	target func(T) string
	spec   func(T) any
}

// authorizer returns a function that checks the requesting user's permission in a discovery's target namespace. The function rejects the
// discovery if the permission is missing or cannot be verified. If the check is disabled, authorizer returns nil.
func (a targetAccess[T]) authorizer(o Options) authorizeFunc[T] {
	if o.Access == nil || o.AllowsAnyDiscovery {
		return nil
	}
	return func(ctx context.Context, old, obj T) (field.ErrorList, error) {
		target := a.target(obj)
		isUnchanged := !isNew(old) && equality.Semantic.DeepEqual(a.spec(old), a.spec(obj))
		if target == "" || target == obj.GetNamespace() || isUnchanged {
			return nil, nil
		}

		permission := fleetPermission("create", a.resource, target, "")
		return require(ctx, o.Access, permission, specPath.Child("targetNamespace"), "request a Role in that namespace, or remove targetNamespace")
	}
}

// permission is a request that a user may be allowed to send. An empty namespace or name stands for all.
type permission authorizationv1.ResourceAttributes

func fleetPermission(verb, resource, namespace, name string) permission {
	version := fleetmanagementv1alpha1.GroupVersion
	return permission{Verb: verb, Group: version.Group, Version: version.Version, Resource: resource, Namespace: namespace, Name: name}
}

// String returns a phrase such as "get secrets/cmdb in namespace team-a".
func (p permission) String() string {
	action := p.Verb + " " + path.Join(p.Resource, p.Name)
	if p.Namespace == "" {
		return action + " in all namespaces"
	}
	return action + " in namespace " + p.Namespace
}

// require returns a violation with the remedy unless the requesting user has the permission.
func require(ctx context.Context, access Access, p permission, at *field.Path, remedy string) (field.ErrorList, error) {
	user, isAllowed, err := review(ctx, access, p)
	if err != nil || isAllowed {
		return nil, err
	}
	return field.ErrorList{field.Forbidden(at, fmt.Sprintf("%s must have permission to %s: %s", user, p, remedy))}, nil
}

// review returns the requesting user's name, and whether that user has the permission.
func review(ctx context.Context, access Access, p permission) (user string, isAllowed bool, err error) {
	request, err := admission.RequestFromContext(ctx)
	if err != nil {
		return "", false, newCheckError("the requesting user", err)
	}
	user = request.UserInfo.Username

	ctx, cancel := context.WithTimeout(ctx, authorizeTimeout)
	defer cancel()

	result := &authorizationv1.SubjectAccessReview{Spec: newReviewSpec(request.UserInfo)}
	result.Spec.ResourceAttributes = (*authorizationv1.ResourceAttributes)(&p)
	if err := access.Create(ctx, result); err != nil {
		return user, false, newCheckError(fmt.Sprintf("whether %s has permission to %s", user, p), err)
	}
	return user, result.Status.Allowed && !result.Status.Denied, nil
}

func newReviewSpec(user authenticationv1.UserInfo) authorizationv1.SubjectAccessReviewSpec {
	extra := make(map[string]authorizationv1.ExtraValue, len(user.Extra))
	for key, values := range user.Extra {
		extra[key] = authorizationv1.ExtraValue(values)
	}
	return authorizationv1.SubjectAccessReviewSpec{User: user.Username, Groups: user.Groups, UID: user.UID, Extra: extra}
}
