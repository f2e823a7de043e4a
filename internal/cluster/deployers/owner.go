// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deployers

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

// +kubebuilder:rbac:groups=operators.coreos.com,resources=subscriptions,verbs=list
// +kubebuilder:rbac:groups=operators.coreos.com,resources=installplans,verbs=get

var olm = schema.GroupVersion{Group: "operators.coreos.com", Version: "v1alpha1"}

// knativeService is the kind of workload that stands for a Knative Service's Deployments. Its users set the image themselves.
const knativeService = "Service"

// FindOwner returns the resource from which an operator or OLM creates u's first workload, or nil if there is none.
func (r *Reader) FindOwner(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*imageupdate.Owner, error) {
	c := u.Spec.Containers[0]
	kind, isWorkload := findings.WorkloadKinds[c.Kind]
	if !isWorkload {
		kind, isWorkload = customWorkloadKinds[c.Kind]
	}
	switch {
	case c.Kind == knativeService:
		return nil, nil
	case !isWorkload: // the operator creates Pods directly
		return &imageupdate.Owner{Kind: c.Kind, Namespace: u.Namespace, Name: c.Name}, nil
	}
	get := readOnce(r.get)
	workload, err := get(ctx, kind, u.Namespace, c.Name)
	if workload == nil {
		return nil, ignoreProblem(err)
	}
	owner := ownerOf(workload)
	if owner == nil || !owner.IsOLM {
		return owner, nil
	}
	owner.Subscription, err = r.findSubscription(ctx, get, *owner)
	return owner, err
}

// ignoreProblem drops the error for a missing permission, without which the advice is only less specific.
func ignoreProblem(err error) error {
	if origin.AsProblem(err) != nil {
		return nil
	}
	return err
}

func ownerOf(workload metav1.Object) *imageupdate.Owner {
	for _, reference := range workload.GetOwnerReferences() {
		kind := schema.FromAPIVersionAndKind(reference.APIVersion, reference.Kind)
		isOLM := kind.Group == olm.Group && kind.Kind == "ClusterServiceVersion" // OLM does not mark itself as the controller
		isCustom := strings.Contains(kind.Group, ".") && !strings.HasSuffix(kind.Group, ".k8s.io")
		isOperator := isCustom && reference.Controller != nil && *reference.Controller
		if isOLM || isOperator {
			return &imageupdate.Owner{Kind: reference.Kind, Namespace: workload.GetNamespace(), Name: reference.Name, IsOLM: isOLM}
		}
	}
	return nil
}

// findSubscription returns the Subscription that has installed a ClusterServiceVersion, or nil.
func (r *Reader) findSubscription(ctx context.Context, get getter, csv imageupdate.Owner) (*imageupdate.Subscription, error) {
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(olm.WithKind("SubscriptionList"))
	switch err := r.API.List(withoutLog(ctx), &list, client.InNamespace(csv.Namespace)); {
	case meta.IsNoMatchError(err), apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("listing the Subscriptions in namespace %s: %w", csv.Namespace, err)
	}
	i := slices.IndexFunc(list.Items, func(s unstructured.Unstructured) bool { return textAt(&s, "status", "installedCSV") == csv.Name })
	if i < 0 {
		return nil, nil
	}
	found := &list.Items[i]
	next := textAt(found, "status", "currentCSV")
	subscription := &imageupdate.Subscription{
		Name: found.GetName(), Channel: textAt(found, "spec", "channel"), IsLatest: textAt(found, "status", "state") == "AtLatestKnown",
	}
	if next == csv.Name { // all Subscriptions in a namespace refer to its latest plan, even if that updates only another operator
		return subscription, nil
	}
	plan, err := get(ctx, olm.WithKind("InstallPlan"), csv.Namespace, textAt(found, "status", "installPlanRef", "name"))
	if plan == nil {
		return subscription, ignoreProblem(err)
	}
	installs, _, _ := unstructured.NestedStringSlice(plan.Object, "spec", "clusterServiceVersionNames")
	isApproved, _, _ := unstructured.NestedBool(plan.Object, "spec", "approved")
	if !isApproved && slices.Contains(installs, next) {
		subscription.InstallPlan = plan.GetName()
		subscription.Installs = installs
	}
	return subscription, nil
}

func textAt(o *unstructured.Unstructured, fields ...string) string {
	value, _, _ := unstructured.NestedString(o.Object, fields...)
	return value
}
