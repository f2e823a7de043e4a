// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"fmt"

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
// discovery if the permission is missing or cannot be verified. If o.Access is nil, authorizer returns nil.
func (a targetAccess[T]) authorizer(o Options) authorizeFunc[T] {
	if o.Access == nil {
		return nil
	}
	return func(ctx context.Context, old, obj T) (field.ErrorList, error) {
		target := a.target(obj)
		if target == "" || target == obj.GetNamespace() || !isNew(old) && equality.Semantic.DeepEqual(a.spec(old), a.spec(obj)) {
			return nil, nil
		}
		request, err := admission.RequestFromContext(ctx)
		if err != nil {
			return nil, newCheckError("the requesting user", err)
		}
		review := &authorizationv1.SubjectAccessReview{Spec: newReviewSpec(request.UserInfo)}
		review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
			Namespace: target, Verb: "create", Group: fleetmanagementv1alpha1.GroupVersion.Group,
			Version: fleetmanagementv1alpha1.GroupVersion.Version, Resource: a.resource,
		}
		ctx, cancel := context.WithTimeout(ctx, authorizeTimeout)
		defer cancel()
		if err := o.Access.Create(ctx, review); err != nil {
			return nil, newCheckError(fmt.Sprintf("whether %s has permission to create %s in namespace %s", request.UserInfo.Username, a.resource, target), err)
		}
		if review.Status.Allowed && !review.Status.Denied {
			return nil, nil
		}
		return field.ErrorList{field.Forbidden(specPath.Child("targetNamespace"), fmt.Sprintf(
			"%s must have permission to create %s in namespace %s: request a Role in that namespace, or remove targetNamespace",
			request.UserInfo.Username, a.resource, target))}, nil
	}
}

func newReviewSpec(user authenticationv1.UserInfo) authorizationv1.SubjectAccessReviewSpec {
	extra := make(map[string]authorizationv1.ExtraValue, len(user.Extra))
	for key, values := range user.Extra {
		extra[key] = authorizationv1.ExtraValue(values)
	}
	return authorizationv1.SubjectAccessReviewSpec{User: user.Username, Groups: user.Groups, UID: user.UID, Extra: extra}
}
