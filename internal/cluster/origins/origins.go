// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package origins reads the Flux and Argo CD resources that deploy the workloads of an ImageUpdate. It reads each resource by name from the
// API server, so it needs no watch, and the CRDs can be installed or removed at any time.
package origins

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

// +kubebuilder:rbac:groups=kustomize.toolkit.fluxcd.io,resources=kustomizations,verbs=get
// +kubebuilder:rbac:groups=helm.toolkit.fluxcd.io,resources=helmreleases,verbs=get;list
// +kubebuilder:rbac:groups=source.toolkit.fluxcd.io,resources=externalartifacts;gitrepositories;helmrepositories;ocirepositories,verbs=get
// +kubebuilder:rbac:groups=source.extensions.fluxcd.io,resources=artifactgenerators,verbs=get
// +kubebuilder:rbac:groups=argoproj.io,resources=applications;applicationsets;rollouts,verbs=get
// +kubebuilder:rbac:groups=apps.openshift.io,resources=deploymentconfigs,verbs=get

// maxWorkloads is the maximum number of an ImageUpdate's workloads whose origins are read.
const maxWorkloads = 10

// DefaultArgoNamespaces lists the namespaces in which Argo CD usually runs.
var DefaultArgoNamespaces = []string{"argocd", "openshift-gitops", "argo-cd"}

// getter is the type of origin.Finder.Get.
type getter = func(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error)

// Reader reads origins.
type Reader struct {
	// API must read from the API server instead of the cache.
	API   client.Reader
	Clock clock.PassiveClock
	// ArgoNamespaces defaults to DefaultArgoNamespaces.
	ArgoNamespaces []string
	// Hub is nil unless an Argo CD in another cluster deploys to this one.
	Hub *Hub
	// Cache, if set, has the metadata of Namespaces.
	Cache client.Reader

	recent recent
}

// Deployment is an origin with the part of an ImageUpdate that it deploys.
type Deployment struct {
	// Origin is nil if no workload names a resource in this cluster.
	Origin *origin.Origin
	// Containers lists the containers that have this origin. If Origin is nil, it lists all containers.
	Containers []candorv1alpha1.AffectedContainer
	// Owners maps the kind and name of a workload, such as "Deployment/web", to the custom resource that controls it.
	Owners map[string]origin.Ref
	// Hooks has the kinds and names of the workloads that the origin runs as hooks.
	Hooks []string `json:",omitempty"`

	// workloads maps kinds and names to the workloads that were read.
	workloads map[string]*unstructured.Unstructured
}

// Find returns the origin of an ImageUpdate. If its workloads have several that can get a pull request, the result is the one in
// status.origin, or else the first. The others are about to get ImageUpdates of their own. If the hub cannot be read, the error
// is a *fault.Fault.
func (r *Reader) Find(ctx context.Context, u *candorv1alpha1.ImageUpdate) (Deployment, error) {
	start := r.Clock.Now()
	d, err := r.find(ctx, u)
	if err != nil {
		return d, err
	}

	hasChanged := r.recent.remember(u, d, start)
	if handle := r.recent.onChange.Load(); hasChanged && handle != nil {
		(*handle)(client.ObjectKeyFromObject(u))
	}
	return d, nil
}

func (r *Reader) find(ctx context.Context, u *candorv1alpha1.ImageUpdate) (Deployment, error) {
	finder := origin.Finder{Get: readOnce(r.get), ArgoNamespaces: r.ArgoNamespaces, Now: r.Clock.Now()}
	if len(finder.ArgoNamespaces) == 0 {
		finder.ArgoNamespaces = DefaultArgoNamespaces
	}
	if r.Hub != nil {
		finder.OpenHub = sync.OnceValues(func() (*origin.Hub, error) { return r.Hub.open(ctx) })
	}
	d := Deployment{Owners: map[string]origin.Ref{}, workloads: map[string]*unstructured.Unstructured{}}
	byWorkload := map[string]*origin.Origin{}
	for _, c := range u.Spec.Containers {
		key := c.Kind + "/" + c.Name
		kind, isReadable := findings.WorkloadKinds[c.Kind]
		if !isReadable {
			kind, isReadable = findings.CustomWorkloadKinds[c.Kind]
		}
		if _, isRead := byWorkload[key]; isRead || !isReadable || len(byWorkload) == maxWorkloads {
			continue
		}
		byWorkload[key] = nil
		workload, err := finder.Get(ctx, kind, u.Namespace, c.Name)
		if err != nil && origin.AsProblem(err) == nil {
			return d, err
		}
		if problem := origin.AsProblem(err); problem != nil && d.Origin == nil {
			d.Origin = &origin.Origin{Problem: problem}
			byWorkload[key] = d.Origin
		}
		if workload == nil {
			continue
		}
		d.workloads[key] = workload
		if owner := metav1.GetControllerOf(workload); owner != nil {
			d.Owners[key] = origin.Ref{Kind: owner.Kind, Namespace: u.Namespace, Name: owner.Name}
		}
		found, err := finder.Find(ctx, workload)
		if err != nil {
			return d, err
		}
		if found != nil && found.Owner.Kind != "" {
			d.Owners[key] = found.Owner
		}
		if found.RunsAsHook(workload) {
			d.Hooks = append(d.Hooks, key)
		}
		if byWorkload[key] = found; rank(found, u) > rank(d.Origin, u) {
			d.Origin = found
		}
	}
	d.Containers = slices.DeleteFunc(slices.Clone(u.Spec.Containers), func(c candorv1alpha1.AffectedContainer) bool {
		other := byWorkload[c.Kind+"/"+c.Name]
		return d.Origin != nil && (other == nil || other.Ref != d.Origin.Ref)
	})
	return d, nil
}

// Divide returns the containers that an edit must reach, and u's other containers. A hook is among the others unless only hooks run the
// image, because Git can have removed or changed it without a sync.
func (d Deployment) Divide(u *candorv1alpha1.ImageUpdate) (required, others []manifest.Container) {
	isHook := func(c candorv1alpha1.AffectedContainer) bool { return slices.Contains(d.Hooks, c.Kind+"/"+c.Name) }
	hasOnlyHooks := !slices.ContainsFunc(d.Containers, func(c candorv1alpha1.AffectedContainer) bool { return !isHook(c) })
	for _, c := range u.Spec.Containers {
		container := manifest.Container{Kind: c.Kind, Workload: c.Name, Name: c.Container, IsHook: isHook(c)}
		if owner, hasOwner := d.Owners[c.Kind+"/"+c.Name]; hasOwner {
			container.Owners = []manifest.Owner{{Kind: owner.Kind, Name: owner.Name}}
		}
		if slices.Contains(d.Containers, c) && (hasOnlyHooks || !isHook(c)) {
			required = append(required, container)
		} else {
			others = append(others, container)
		}
	}
	return required, others
}

func rank(o *origin.Origin, u *candorv1alpha1.ImageUpdate) int {
	switch shown := u.Status.Origin; {
	case o == nil:
		return 0
	case o.Kind == "":
		return 1
	case o.Problem != nil:
		return 2
	case shown != nil && o.Ref == (origin.Ref{Kind: shown.Kind, Namespace: shown.Namespace, Name: shown.Name}):
		return 4
	default:
		return 3
	}
}

// Status returns the value for an ImageUpdate's status.origin, which is nil if no workload names a resource in this cluster.
func (r *Reader) Status(ctx context.Context, u *candorv1alpha1.ImageUpdate) (*candorv1alpha1.Origin, error) {
	d, err := r.Find(ctx, u)
	status := d.Origin.Status()
	if status == nil || err != nil {
		return status, err
	}
	var containers []origin.Container
	for _, c := range d.Containers {
		if workload := d.workloads[c.Kind+"/"+c.Name]; workload != nil {
			containers = append(containers, origin.Container{Workload: workload, Name: c.Container})
		}
	}
	status.Obstacle = d.Origin.FindObstacle(u, containers)
	return status, nil
}

// readOnce returns a getter that reads each resource only once, and none with an invalid name. Labels contain arbitrary text.
func readOnce(get getter) getter {
	read := map[string]*unstructured.Unstructured{}
	return func(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
		key := fmt.Sprint(kind, " ", namespace, "/", name)
		hasValidNamespace := len(validation.IsDNS1123Label(namespace)) == 0 || kind.Kind == "Namespace"
		if o, isRead := read[key]; isRead || !hasValidNamespace || len(validation.IsDNS1123Subdomain(name)) > 0 {
			return o, nil
		}
		o, err := get(ctx, kind, namespace, name)
		if err == nil {
			read[key] = o
		}
		return o, err
	}
}

func (r *Reader) get(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(kind)
	if kind.Kind == "Namespace" && r.Cache != nil {
		if labels, err := cache.GetNamespaceLabels(ctx, r.Cache, name); err == nil { // the cache can lack a new one
			o.SetName(name)
			o.SetLabels(labels)
			return o, nil
		}
	}

	err := cache.GetLive(withoutLog(ctx), r.API, client.ObjectKey{Namespace: namespace, Name: name}, o)
	switch {
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return nil, nil
	case apierrors.IsForbidden(err):
		return nil, notAllowed(fmt.Sprintf("get %s %s/%s", kind.Kind, namespace, name))
	case err != nil:
		return nil, fmt.Errorf("reading %s %s/%s: %w", kind.Kind, namespace, name, err)
	}
	return o, nil
}

// withoutLog keeps the client from logging responses at high verbosity, because values can contain secrets.
func withoutLog(ctx context.Context) context.Context { return logr.NewContext(ctx, logr.Discard()) }

func notAllowed(action string) *origin.Problem {
	return &origin.Problem{
		Reason:   candorv1alpha1.ReasonOriginNotFound,
		Message:  "Candor is not allowed to " + action + ". Apply the ClusterRole of this version of Candor.",
		IsDenied: true,
	}
}
