// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// +kubebuilder:rbac:groups=operators.coreos.com,resources=subscriptions,verbs=list
// +kubebuilder:rbac:groups=operators.coreos.com,resources=installplans,verbs=get
// +kubebuilder:rbac:groups=packages.operators.coreos.com,resources=packagemanifests,verbs=list

// packageServerTimeout keeps an aggregated API that does not respond from holding a worker.
const packageServerTimeout = 10 * time.Second

var packageManifestList = schema.GroupVersionKind{Group: "packages.operators.coreos.com", Version: "v1", Kind: "PackageManifestList"}

// packageStatus is the status of a PackageManifest. Its own type is in the module of OLM's servers instead of that of its API.
type packageStatus struct {
	DefaultChannel string
	Channels       []struct {
		Name, CurrentCSV string
		CurrentCSVDesc   struct{ Version string }
		Deprecation      *struct{}
	}
}

// isAbsent reports whether a resource, its API or the permission to read it is missing. The advice is then only less specific.
func isAbsent(err error) bool {
	return meta.IsNoMatchError(err) || apierrors.IsNotFound(err) || apierrors.IsForbidden(err)
}

// findSubscription returns the Subscription that has installed a ClusterServiceVersion, or nil.
func (r *Reader) findSubscription(ctx context.Context, csv imageupdate.Owner) (*imageupdate.Subscription, error) {
	var list operatorsv1alpha1.SubscriptionList
	if err := r.API.List(withoutLog(ctx), &list, client.InNamespace(csv.Namespace)); err != nil && !isAbsent(err) {
		return nil, fmt.Errorf("listing the Subscriptions in namespace %s: %w", csv.Namespace, err)
	}
	i := slices.IndexFunc(list.Items, func(s operatorsv1alpha1.Subscription) bool { return s.Spec != nil && s.Status.InstalledCSV == csv.Name })
	if i < 0 {
		return nil, nil
	}
	s := &list.Items[i]
	plan, err := r.findWaitingPlan(ctx, s)
	if err != nil {
		return nil, err
	}
	return &imageupdate.Subscription{
		Name: s.Name, Channel: s.Spec.Channel, IsLatest: s.Status.State == operatorsv1alpha1.SubscriptionStateAtLatest,
		InstallPlan: plan.Name, Installs: plan.Spec.ClusterServiceVersionNames, Channels: r.listChannels(ctx, s),
	}, nil
}

// findWaitingPlan returns the InstallPlan that updates a Subscription's operator once it is approved, or an empty one.
func (r *Reader) findWaitingPlan(ctx context.Context, s *operatorsv1alpha1.Subscription) (operatorsv1alpha1.InstallPlan, error) {
	var plan, none operatorsv1alpha1.InstallPlan
	// All Subscriptions in a namespace refer to its latest plan, even if that updates only another operator.
	if s.Status.InstallPlanRef == nil || s.Status.CurrentCSV == s.Status.InstalledCSV {
		return none, nil
	}
	key := client.ObjectKey{Namespace: s.Namespace, Name: s.Status.InstallPlanRef.Name}
	if err := r.API.Get(withoutLog(ctx), key, &plan); err != nil && !isAbsent(err) {
		return none, fmt.Errorf("reading InstallPlan %s: %w", key, err)
	}
	if plan.Spec.Approved || !slices.Contains(plan.Spec.ClusterServiceVersionNames, s.Status.CurrentCSV) {
		return none, nil
	}
	return plan, nil
}

// listChannels returns the channels of a Subscription's package. OLM works without its package server, so a failure only yields none.
func (r *Reader) listChannels(ctx context.Context, s *operatorsv1alpha1.Subscription) []imageupdate.Channel {
	ctx, cancel := context.WithTimeout(ctx, packageServerTimeout)
	defer cancel()
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(packageManifestList)
	// Several catalogs can have the package, and a get would return any of them.
	catalog := client.MatchingLabels{"catalog": s.Spec.CatalogSource, "catalog-namespace": cmp.Or(s.Spec.CatalogSourceNamespace, s.Namespace)}
	err := r.API.List(withoutLog(ctx), &list, client.InNamespace(s.Namespace), catalog, client.MatchingFields{"metadata.name": s.Spec.Package})
	if err != nil && !isAbsent(err) {
		logf.FromContext(ctx).Error(err, "Failed to read the channels of an operator", "Subscription", klog.KRef(s.Namespace, s.Name))
	}
	if len(list.Items) == 0 {
		return nil
	}
	status := deployer.Read[packageStatus](list.Items[0].Object["status"])
	var channels []imageupdate.Channel
	for _, c := range status.Channels {
		channels = append(channels, imageupdate.Channel{
			Name: c.Name, Head: c.CurrentCSV, Version: c.CurrentCSVDesc.Version,
			IsDefault: c.Name == status.DefaultChannel || len(status.Channels) == 1, IsDeprecated: c.Deprecation != nil,
		})
	}
	return channels
}
