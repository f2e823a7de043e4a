// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

// authorizeTimeout is the timeout for each TenantPolicy or permission check. It must be shorter than the webhook's 5-second timeout.
const authorizeTimeout = 2 * time.Second

// namespacePollInterval is how often rulesFor checks whether a new namespace has appeared in the cache.
const namespacePollInterval = 50 * time.Millisecond

// Tenancy provides the rules defined by TenantPolicies.
type Tenancy interface {
	// RulesFor returns the rules that apply when user makes a request in namespace.
	RulesFor(ctx context.Context, user tenant.User, namespace string) (tenant.Rules, error)
}

// tenantRule checks whether TenantPolicies allow an object of type T.
type tenantRule[T client.Object] struct {
	// relevant returns the parts of an object that the rule checks. Updates that do not change these parts are allowed.
	relevant func(T) any
	// target, if set, returns a second namespace whose policies also apply, or "" if there is none.
	target func(T) string
	// check returns any rule violations. old is nil for a new object.
	check func(old, now T, rules tenant.Rules) field.ErrorList
}

// authorizer returns a check that enforces TenantPolicies. If the policies cannot be read, the check fails closed. If o.Tenancy is nil,
// authorizer returns nil.
func (r tenantRule[T]) authorizer(o Options) authorize[T] {
	if o.Tenancy == nil {
		return nil
	}
	return func(ctx context.Context, old, now T) (field.ErrorList, error) {
		if !isNew(old) && equality.Semantic.DeepEqual(r.relevant(old), r.relevant(now)) {
			return nil, nil
		}
		request, err := admission.RequestFromContext(ctx)
		if err != nil {
			return nil, checkFailed("the requesting user", err)
		}
		user := tenant.User{Name: request.UserInfo.Username, Groups: request.UserInfo.Groups}
		if user.Name == o.Self && o.Self != "" {
			return nil, nil
		}
		namespaces := []string{now.GetNamespace()}
		if r.target != nil && r.target(now) != "" && r.target(now) != now.GetNamespace() {
			namespaces = append(namespaces, r.target(now))
		}
		ctx, cancel := context.WithTimeout(ctx, authorizeTimeout)
		defer cancel()
		for _, namespace := range namespaces {
			rules, err := rulesFor(ctx, o.Tenancy, user, namespace)
			if err != nil {
				return nil, checkFailed("the TenantPolicies for namespace "+namespace, err)
			}
			if errs := r.violations(old, now, rules); len(errs) > 0 {
				return errs, nil
			}
		}
		return nil, nil
	}
}

// rulesFor calls tenancy.RulesFor, retrying until namespace appears in the cache or ctx is done. Users often create a namespace together
// with its resources, so the cache may not have caught up yet.
func rulesFor(ctx context.Context, tenancy Tenancy, user tenant.User, namespace string) (rules tenant.Rules, err error) {
	_ = wait.PollUntilContextCancel(ctx, namespacePollInterval, true, func(ctx context.Context) (bool, error) {
		rules, err = tenancy.RulesFor(ctx, user, namespace)
		return !apierrors.IsNotFound(err), nil
	})
	return rules, err
}

func (r tenantRule[T]) violations(old, now T, rules tenant.Rules) field.ErrorList {
	if !rules.HasPolicies() {
		return nil
	}
	if err := rules.InvalidPolicies(); err != nil {
		return field.ErrorList{field.Forbidden(spec, err.Error()+": ask an administrator to fix it")}
	}
	return r.check(old, now, rules)
}

// checkFailed returns the error for a check that could not be completed. The API server then rejects the request.
func checkFailed(subject string, err error) error {
	return apierrors.NewInternalError(fmt.Errorf("cannot check %s (try again later): %w", subject, err))
}

var spec = field.NewPath("spec")

func forbidden(path *field.Path, err error) field.ErrorList {
	if err == nil {
		return nil
	}
	return field.ErrorList{field.Forbidden(path, err.Error())}
}

func checkSelector(path *field.Path, matchers, ids []string, rules tenant.Rules) field.ErrorList {
	return append(forbidden(path.Child("matchers"), rules.CheckMatchers(matchers)), forbidden(path.Child("collectorIDs"), rules.CheckIDs(ids))...)
}

// checkAttributeSelector checks the selector of a resource that sets attributes on collectors.
func checkAttributeSelector(s fleetmanagementv1alpha1.PolicySelector, rules tenant.Rules) field.ErrorList {
	path := spec.Child("selector")
	return append(checkSelector(path, s.Matchers, s.CollectorIDs, rules), forbidden(path, rules.CheckUnknownCollectors())...)
}

// pipelineTenancy checks a Pipeline's matchers. An additional check applies if the Pipeline starts referring to an existing pipeline or
// stops being a mirror. In those cases, the existing pipeline's matchers are unknown during admission.
var pipelineTenancy = tenantRule[*fleetmanagementv1alpha1.Pipeline]{
	relevant: func(p *fleetmanagementv1alpha1.Pipeline) any { return []any{p.Spec, existingPipeline(p)} },
	check: func(old, now *fleetmanagementv1alpha1.Pipeline, rules tenant.Rules) field.ErrorList {
		errs := forbidden(spec.Child("matchers"), rules.CheckMatchers(now.Spec.Matchers))
		existing, wasMirror := existingPipeline(now), old != nil && pipelines.IsMirror(old) && !pipelines.IsMirror(now)
		if wasMirror || existing != nil && (old == nil || !slices.Equal(existing, existingPipeline(old))) {
			errs = append(errs, forbidden(spec, rules.CheckUnknownPipeline())...)
		}
		return errs
	},
}

// existingPipeline returns the settings that determine which existing pipeline p mirrors or adopts. If p does not refer to an existing
// pipeline, it returns nil.
func existingPipeline(p *fleetmanagementv1alpha1.Pipeline) []string {
	mirror, adopts := pipelines.IsMirror(p), p.Spec.AdoptionPolicy == fleetmanagementv1alpha1.AdoptIfUnmanaged
	id, scope := p.Annotations[fleetmanagementv1alpha1.AnnotationPipelineID], p.Annotations[fleetmanagementv1alpha1.AnnotationNameScope]
	if !mirror && !adopts && id == "" {
		return nil
	}
	return []string{strconv.FormatBool(mirror), strconv.FormatBool(adopts), id, scope, nameOf(p)}
}

var collectorTenancy = tenantRule[*fleetmanagementv1alpha1.Collector]{
	relevant: func(c *fleetmanagementv1alpha1.Collector) any { return c.Spec },
	check: func(old, now *fleetmanagementv1alpha1.Collector, rules tenant.Rules) field.ErrorList {
		var previous map[string]string
		if old != nil {
			previous = old.Spec.RemoteAttributes
		}
		var errs field.ErrorList
		if reason := checkCollector(old, now, rules); reason != "" {
			errs = append(errs, field.Forbidden(spec.Child("id"), reason))
		}
		for _, key := range slices.Sorted(maps.Keys(now.Spec.RemoteAttributes)) {
			value := now.Spec.RemoteAttributes[key]
			if before, existed := previous[key]; existed && before == value {
				continue
			}
			if reason := rules.CheckAttribute(key, value); reason != "" {
				errs = append(errs, field.Forbidden(spec.Child("remoteAttributes").Key(key), reason))
			}
		}
		return errs
	},
}

// checkCollector returns the reason the collector is forbidden, or "" if it is allowed. Attributes are read from the status, which users
// cannot change in the same request. If the collector is not registered yet, only its ID is known.
func checkCollector(old, now *fleetmanagementv1alpha1.Collector, rules tenant.Rules) string {
	switch {
	case old != nil && old.Status.Registered:
		return rules.CheckCollector(now.Spec.ID, func(key string) string { return valueWithoutCandor(old.Status, key) })
	case len(now.Spec.RemoteAttributes) == 0 && now.Spec.Name == "" && now.Spec.Enabled == nil:
		return rules.CheckCollectorID(now.Spec.ID)
	default:
		return rules.CheckUnknownCollector(now.Spec.ID)
	}
}

// valueWithoutCandor returns the value that the attribute named key would have if Candor had not set it. A remote attribute takes
// precedence over a local one unless key is reserved.
func valueWithoutCandor(status fleetmanagementv1alpha1.CollectorStatus, key string) string {
	if strings.HasPrefix(key, attributes.ReservedPrefix) {
		return status.LocalAttributes[key]
	}
	for _, owner := range status.AttributeOwners {
		if owner.Key == key && owner.PreviousValue != nil {
			return *owner.PreviousValue
		}
	}
	if value, exists := status.OtherRemoteAttributes[key]; exists {
		return value
	}
	return status.LocalAttributes[key]
}

// policyTenancy and syncTenancy check all attributes, even unchanged ones, because a new selector can apply them to different collectors.
var policyTenancy = tenantRule[*fleetmanagementv1alpha1.RemoteAttributePolicy]{
	relevant: func(p *fleetmanagementv1alpha1.RemoteAttributePolicy) any { return p.Spec },
	check: func(_, now *fleetmanagementv1alpha1.RemoteAttributePolicy, rules tenant.Rules) field.ErrorList {
		errs := checkAttributeSelector(now.Spec.Selector, rules)
		for _, key := range slices.Sorted(maps.Keys(now.Spec.Attributes)) {
			if reason := rules.CheckAttribute(key, now.Spec.Attributes[key]); reason != "" {
				errs = append(errs, field.Forbidden(spec.Child("attributes").Key(key), reason))
			}
		}
		return errs
	},
}

var syncTenancy = tenantRule[*fleetmanagementv1alpha1.ExternalAttributeSync]{
	relevant: func(s *fleetmanagementv1alpha1.ExternalAttributeSync) any { return s.Spec },
	check: func(_, now *fleetmanagementv1alpha1.ExternalAttributeSync, rules tenant.Rules) field.ErrorList {
		errs := checkAttributeSelector(now.Spec.Selector, rules)
		for _, key := range slices.Sorted(maps.Keys(now.Spec.Mapping.AttributeFields)) {
			if reason := rules.CheckUnknownValue(key); reason != "" {
				errs = append(errs, field.Forbidden(spec.Child("mapping", "attributeFields").Key(key), reason))
			}
		}
		return errs
	},
}

var collectorDiscoveryTenancy = tenantRule[*fleetmanagementv1alpha1.CollectorDiscovery]{
	relevant: func(d *fleetmanagementv1alpha1.CollectorDiscovery) any { return d.Spec },
	target:   func(d *fleetmanagementv1alpha1.CollectorDiscovery) string { return d.Spec.TargetNamespace },
	check: func(_, now *fleetmanagementv1alpha1.CollectorDiscovery, rules tenant.Rules) field.ErrorList {
		return checkSelector(spec.Child("selector"), now.Spec.Selector.Matchers, now.Spec.Selector.CollectorIDs, rules)
	},
}

// pipelineDiscoveryTenancy forbids tenants from using PipelineDiscoveries, which list every pipeline in the stack.
var pipelineDiscoveryTenancy = tenantRule[*fleetmanagementv1alpha1.PipelineDiscovery]{
	relevant: func(d *fleetmanagementv1alpha1.PipelineDiscovery) any { return d.Spec },
	target:   func(d *fleetmanagementv1alpha1.PipelineDiscovery) string { return d.Spec.TargetNamespace },
	check: func(_, _ *fleetmanagementv1alpha1.PipelineDiscovery, rules tenant.Rules) field.ErrorList {
		return forbidden(spec, rules.CheckWholeStack())
	},
}
