// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package v1alpha1 contains the validating webhooks for fleetmanagement.grafana.com/v1alpha1.
//
// The webhooks reject syntax errors, which users would otherwise not see until after "kubectl apply". An update runs only the checks
// whose inputs have changed. Adopting a mirror counts as a change.
//
// The failurePolicy is Fail, so an outage could leave namespaces in Terminating. A match condition therefore makes each update webhook skip
// resources that are being deleted.
package v1alpha1

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/validation"
)

// Options configures the webhooks.
type Options struct {
	validation.Options
	// DisabledBy is the flag that disables the controller for this kind, or an empty string if the controller is enabled. If DisabledBy is
	// set, the webhook returns a warning for every create and update request.
	DisabledBy string
	// Names detects duplicate pipeline names. If it is nil, names are not checked.
	Names Names
	// Checker sends Pipelines to Fleet Management for validation. If it is nil, remote validation is skipped.
	Checker Checker
	// Enforce controls whether the webhook rejects Pipelines that fail remote validation. If it is false, the webhook only returns a
	// warning.
	Enforce bool
	// CollectorIDs detects duplicate collector IDs. If it is nil, IDs are not checked.
	CollectorIDs CollectorIDs
	// Tenancy provides the rules defined by TenantPolicies. If it is nil, TenantPolicies are not enforced.
	Tenancy Tenancy
	// Self is the manager's username. TenantPolicies do not apply to this user.
	Self string
	// Access checks that users may themselves read and create what Candor would read and create for them. If it is nil, permissions are
	// not checked.
	Access Access
	// AllowsAnyDiscovery exempts discoveries from that check.
	AllowsAnyDiscovery bool
	// Originals finds the Pipelines that mirrors would show. If it is nil, the author of a mirror must be allowed to read all Pipelines.
	Originals Originals
}

// authorizeFunc checks whether the requesting user may create or update an object, and returns any violations. For a new object, the old
// argument is nil. A non-nil error means that the check could not be completed.
type authorizeFunc[T client.Object] func(ctx context.Context, old, obj T) (field.ErrorList, error)

// validator implements admission.Validator for one kind. For create requests, each check receives nil as the old object.
type validator[T client.Object] struct {
	kind       string
	disabledBy string
	// validate checks the object itself. The checks below run only if validate returns no errors.
	validate func(old, obj T) ([]string, field.ErrorList)
	// authorize lists the authorization checks in the order they run. Nil entries are skipped.
	authorize []authorizeFunc[T]
	// validateExternal, if set, checks the object against other resources or against Fleet Management.
	validateExternal func(ctx context.Context, old, obj T) ([]string, field.ErrorList)
}

func (v validator[T]) register(mgr manager.Manager, object T) error {
	if err := builder.WebhookManagedBy(mgr, object).WithValidator(v).Complete(); err != nil {
		return fmt.Errorf("setting up the %s webhook: %w", v.kind, err)
	}
	return nil
}

// ValidateCreate implements admission.Validator.
func (v validator[T]) ValidateCreate(ctx context.Context, obj T) (admission.Warnings, error) {
	var none T
	return v.check(ctx, none, obj)
}

// ValidateUpdate implements admission.Validator.
func (v validator[T]) ValidateUpdate(ctx context.Context, old, obj T) (admission.Warnings, error) {
	return v.check(ctx, old, obj)
}

func (v validator[T]) check(ctx context.Context, old, obj T) (admission.Warnings, error) {
	old, _ = translated(old)
	obj, deprecations := translated(obj)
	warnings, errs := v.validate(old, obj)
	if obj.GetDeletionTimestamp() != nil {
		return v.buildResponse(obj, warnings, errs)
	}
	warnings = append(deprecations, warnings...)
	for _, authorize := range v.authorize {
		if len(errs) > 0 || authorize == nil {
			continue
		}
		var err error
		if errs, err = authorize(ctx, old, obj); err != nil {
			return warnings, err
		}
	}
	if len(errs) == 0 && v.validateExternal != nil {
		var more []string
		more, errs = v.validateExternal(ctx, old, obj)
		warnings = append(warnings, more...)
	}
	return v.buildResponse(obj, warnings, errs)
}

// translated returns a copy of obj that uses only current names, and a warning for each deprecated name. If obj is nil or its kind has no
// deprecated names, obj itself is returned.
func translated[T client.Object](obj T) (T, []string) {
	type translator interface{ TranslateDeprecated() []string }
	if _, ok := any(obj).(translator); !ok || isNew(obj) {
		return obj, nil
	}
	current := obj.DeepCopyObject()
	return current.(T), current.(translator).TranslateDeprecated()
}

// isNew reports whether old is nil, which means that the object is being created.
func isNew[T client.Object](old T) bool {
	var none T
	return any(old) == any(none)
}

// ValidateDelete implements admission.Validator.
func (v validator[T]) ValidateDelete(context.Context, T) (admission.Warnings, error) {
	return nil, nil
}

func (v validator[T]) buildResponse(obj T, warnings admission.Warnings, errs field.ErrorList) (admission.Warnings, error) {
	if v.disabledBy != "" && obj.GetDeletionTimestamp() == nil {
		warnings = append(warnings, fmt.Sprintf("the %s controller is disabled (%s): ask an administrator to enable it", v.kind, v.disabledBy))
	}
	if len(errs) == 0 {
		return warnings, nil
	}
	return warnings, apierrors.NewInvalid(fleetmanagementv1alpha1.GroupVersion.WithKind(v.kind).GroupKind(), obj.GetName(), errs)
}
