// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/listwatch"
	"github.com/candor-dev/candor/internal/sharedvalue"
	"github.com/candor-dev/candor/internal/triage"
)

// kind is a type of resource that the pages show.
type kind struct {
	name     string
	resource schema.GroupVersionResource
	// only, if set, is the name of the only resource to read.
	only string
	// isClusterWide is true if only a permission for the whole cluster counts.
	isClusterWide bool
	// isScanner is true for the reports that decide whether a container is scanned.
	isScanner bool
	decode    listwatch.Decode
	// keep returns what the pages need from a decoded resource.
	keep func(client.Object) (any, error)
}

var (
	findingKind            = typedKind[candorv1alpha1.Finding](candorv1alpha1.GroupVersion, "findings")
	policyKind             = typedKind[candorv1alpha1.SignalPolicy](candorv1alpha1.GroupVersion, "signalpolicies")
	suppressionKind        = typedKind[candorv1alpha1.Suppression](candorv1alpha1.GroupVersion, "suppressions")
	updateKind             = typedKind[candorv1alpha1.ImageUpdate](candorv1alpha1.GroupVersion, "imageupdates")
	pipelineKind           = typedKind[fleetmanagementv1alpha1.Pipeline](fleetmanagementv1alpha1.GroupVersion, "pipelines")
	clusterPolicyKind      = clusterWide(typedKind[candorv1alpha1.ClusterSignalPolicy](candorv1alpha1.GroupVersion, "clustersignalpolicies"), "")
	clusterSuppressionKind = clusterWide(typedKind[candorv1alpha1.ClusterSuppression](candorv1alpha1.GroupVersion, "clustersuppressions"), "")
	vexKind                = clusterWide(typedKind[candorv1alpha1.VEXSource](candorv1alpha1.GroupVersion, "vexsources"), "")
	operatingPolicyKind    = clusterWide(
		typedKind[candorv1alpha1.OperatingPolicy](candorv1alpha1.GroupVersion, "operatingpolicies"), candorv1alpha1.OperatingPolicyName)
	leaseKind     = clusterWide(typedKind[coordinationv1.Lease](coordinationv1.SchemeGroupVersion, "leases"), triage.LeaseName)
	namespaceKind = clusterWide(sparseKind(corev1.SchemeGroupVersion.WithKind("Namespace"), nil,
		func(u *unstructured.Unstructured) (any, error) { return labels.Set(u.GetLabels()), nil }), "")
	podKind       = sparseKind(findings.WorkloadKinds[reader.PodKind], triage.PodPartFields, keepPod)
	workloadKinds = listWorkloadKinds()
	reportKinds   = listReportKinds()

	allKinds = slices.Concat([]*kind{
		findingKind, policyKind, suppressionKind, updateKind, pipelineKind, clusterPolicyKind, clusterSuppressionKind, vexKind,
		operatingPolicyKind, leaseKind, namespaceKind, podKind,
	}, workloadKinds, reportKinds)
)

func (k *kind) String() string { return k.resource.GroupResource().String() }

func clusterWide(k *kind, only string) *kind {
	k.isClusterWide, k.only = true, only
	return k
}

func typedKind[T any, P interface {
	*T
	client.Object
}](version schema.GroupVersion, plural string) *kind {
	return &kind{
		name: reflect.TypeFor[T]().Name(), resource: version.WithResource(plural), decode: listwatch.Typed(P(new(T))),
		keep: func(o client.Object) (any, error) {
			delete(o.GetAnnotations(), corev1.LastAppliedConfigAnnotation)
			switch o := o.(type) {
			case *fleetmanagementv1alpha1.Pipeline:
				o.Spec.Contents = "" // can include credentials
			case *candorv1alpha1.Finding:
				shrink(o)
			}
			return o, nil
		},
	}
}

// The Findings of one image usually have equal evidence and plans.
var (
	evidencePool sharedvalue.Pool[candorv1alpha1.Evidence]
	planPool     sharedvalue.Pool[candorv1alpha1.UpgradePlan]
)

// shrink reduces the memory for a Finding and its triage.Records.
func shrink(f *candorv1alpha1.Finding) {
	f.Spec.Evidence, f.Spec.UpgradePlan = evidencePool.Share(f.Spec.Evidence), planPool.Share(f.Spec.UpgradePlan)
	if f.Spec.History == nil {
		return
	}
	for _, groups := range []*[]candorv1alpha1.EntryGroup{&f.Spec.History.Open, &f.Spec.History.Closed} {
		*groups = slices.Clone(*groups) // the decoder leaves unused capacity
		for i := range *groups {
			triage.UseUTC(&(*groups)[i].EntryDates)
		}
	}
}

func sparseKind(gvk schema.GroupVersionKind, fields []string, keep func(*unstructured.Unstructured) (any, error)) *kind {
	resource, _ := meta.UnsafeGuessKindToResource(gvk)
	return &kind{
		name: gvk.Kind, resource: resource, decode: listwatch.Unstructured(gvk, fields),
		keep: func(o client.Object) (any, error) { return keep(o.(*unstructured.Unstructured)) },
	}
}

func keepPod(u *unstructured.Unstructured) (any, error) {
	var pod corev1.Pod
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &pod); err != nil {
		return nil, fmt.Errorf("cannot decode Pod %s: %w", client.ObjectKeyFromObject(u), err)
	}
	return triage.NewPodPart(&pod), nil
}

func listWorkloadKinds() []*kind {
	var kinds []*kind
	for _, name := range triage.WorkloadKinds {
		kinds = append(kinds, sparseKind(findings.WorkloadKinds[name], triage.ObjectPartFields,
			func(u *unstructured.Unstructured) (any, error) { return triage.NewObjectPart(u), nil }))
	}
	return kinds
}

func listReportKinds() []*kind {
	var kinds []*kind
	for _, t := range triage.SearchedReportTypes() {
		k := sparseKind(t.Kind, triage.ReportPartFields(t), func(u *unstructured.Unstructured) (any, error) { return triage.NewReportPart(t, u), nil })
		k.resource.Resource, _, _ = strings.Cut(t.CRD, ".")
		k.isScanner = t.Class == findings.ClassVulnerability
		kinds = append(kinds, k)
	}
	return kinds
}

// item is a stored resource. It has the metadata that a reflector needs.
type item struct {
	metav1.PartialObjectMetadata
	// value is the result of kind.keep, or the error if the resource is invalid.
	value any
}

func (k *kind) decodeItem(d *jsontext.Decoder) (client.Object, error) {
	var value any
	object, err := k.decode(d)
	if undecodable, isUndecodable := errors.AsType[*listwatch.UndecodableError](err); isUndecodable {
		object, value = undecodable.Object, errors.New(undecodable.Error())
	} else if err != nil {
		return nil, err
	} else if value, err = k.keep(object); err != nil {
		value = err
	}
	i := &item{value: value}
	i.Namespace, i.Name, i.ResourceVersion = object.GetNamespace(), object.GetName(), object.GetResourceVersion()
	return i, nil
}
