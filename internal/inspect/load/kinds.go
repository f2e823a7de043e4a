// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package load

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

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
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// Kind is a type of resource that an answer can rest on.
type Kind struct {
	schema.GroupVersionKind
	Resource schema.GroupVersionResource
	// Only, if set, is the name of the only resource to read.
	Only string
	// IsClusterWide is true if only a permission for the whole cluster counts.
	IsClusterWide bool
	// Decode reads the fields that are needed from JSON.
	Decode listwatch.Decode
	// Convert, if set, turns the result of Decode into the value of an Item.
	Convert func(*unstructured.Unstructured) (any, error)

	// Scanner names the provider if the reports decide whether a container is scanned.
	Scanner string
}

// compactFindings reduces the memory for a Finding. The Findings of one image usually have equal evidence and plans. Their histories differ,
// because each workload is scanned at its own times.
var compactFindings = []*json.Unmarshalers{
	listwatch.ConvertedSlices(history.Pack),
	listwatch.ConvertedSlices(history.PackExceptions),
	listwatch.Shared[candorv1alpha1.Evidence](listwatch.SlicesOf[candorv1alpha1.Entry](), listwatch.SlicesOf[candorv1alpha1.UrgentVulnerability]()),
	listwatch.Shared[candorv1alpha1.UpgradePlan](listwatch.SlicesOf[candorv1alpha1.UpgradeStep]()),
}

// Kinds.
var (
	Findings            = typedKind[candorv1alpha1.Finding](candorv1alpha1.GroupVersion, "findings", compactFindings...)
	Policies            = typedKind[candorv1alpha1.SignalPolicy](candorv1alpha1.GroupVersion, "signalpolicies")
	Suppressions        = typedKind[candorv1alpha1.Suppression](candorv1alpha1.GroupVersion, "suppressions")
	Updates             = typedKind[candorv1alpha1.ImageUpdate](candorv1alpha1.GroupVersion, "imageupdates")
	Pipelines           = typedKind[fleetmanagementv1alpha1.Pipeline](fleetmanagementv1alpha1.GroupVersion, "pipelines")
	ClusterPolicies     = clusterWide(typedKind[candorv1alpha1.ClusterSignalPolicy](candorv1alpha1.GroupVersion, "clustersignalpolicies"), "")
	ClusterSuppressions = clusterWide(typedKind[candorv1alpha1.ClusterSuppression](candorv1alpha1.GroupVersion, "clustersuppressions"), "")
	VEXSources          = clusterWide(typedKind[candorv1alpha1.VEXSource](candorv1alpha1.GroupVersion, "vexsources"), "")
	OperatingPolicies   = clusterWide(
		typedKind[candorv1alpha1.OperatingPolicy](candorv1alpha1.GroupVersion, "operatingpolicies"), candorv1alpha1.OperatingPolicyName)
	Leases     = clusterWide(typedKind[coordinationv1.Lease](coordinationv1.SchemeGroupVersion, "leases"), triage.LeaseName)
	Namespaces = clusterWide(sparseKind(corev1.SchemeGroupVersion.WithKind("Namespace"), nil, convertNamespace), "")
	Pods       = sparseKind(findings.WorkloadKinds[reader.PodKind], triage.PodPartFields, convertPod)

	WorkloadKinds = listWorkloadKinds()
	ReportKinds   = listReportKinds()
	AllKinds      = slices.Concat([]*Kind{
		Findings, Policies, Suppressions, Updates, Pipelines, ClusterPolicies, ClusterSuppressions, VEXSources, OperatingPolicies, Leases,
		Namespaces, Pods,
	}, WorkloadKinds, ReportKinds)
)

// String returns a name such as findings.candor.dev.
func (k *Kind) String() string { return k.Resource.GroupResource().String() }

// Read reads the next resource from d, and returns its metadata and the value of its Item. An invalid resource is not an error.
func (k *Kind) Read(d *jsontext.Decoder) (_ metav1.Object, value any, _ error) {
	object, err := k.Decode(d)
	undecodable, isUndecodable := errors.AsType[*listwatch.UndecodableError](err)
	switch {
	case isUndecodable:
		return undecodable.Object, errors.New(undecodable.Error()), nil // the message alone does not keep the JSON in memory
	case err != nil:
		return nil, nil, err
	case k.Convert == nil:
		return object, object, nil
	}
	if value, err = k.Convert(object.(*unstructured.Unstructured)); err != nil {
		value = err
	}
	return object, value, nil
}

func clusterWide(k *Kind, only string) *Kind {
	k.IsClusterWide, k.Only = true, only
	return k
}

func typedKind[T any, P interface {
	*T
	client.Object
}](version schema.GroupVersion, plural string, unmarshalers ...*json.Unmarshalers) *Kind {
	return &Kind{
		GroupVersionKind: version.WithKind(reflect.TypeFor[T]().Name()), Resource: version.WithResource(plural),
		Decode: listwatch.Typed(P(new(T)), unmarshalers...),
	}
}

func sparseKind(
	gvk schema.GroupVersionKind, fields []string, convert func(*unstructured.Unstructured) (any, error), adjust ...func(sparse.Fields),
) *Kind {
	resource, _ := meta.UnsafeGuessKindToResource(gvk)
	return &Kind{GroupVersionKind: gvk, Resource: resource, Decode: listwatch.Unstructured(gvk, fields, adjust...), Convert: convert}
}

func convertNamespace(u *unstructured.Unstructured) (any, error) {
	return labels.Set(u.GetLabels()), nil
}

func convertPod(u *unstructured.Unstructured) (any, error) {
	var pod corev1.Pod
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &pod); err != nil {
		return nil, fmt.Errorf("cannot decode Pod %s: %w", client.ObjectKeyFromObject(u), err)
	}
	return triage.NewPodPart(&pod), nil
}

func listWorkloadKinds() []*Kind {
	var kinds []*Kind
	for _, name := range triage.WorkloadKinds {
		kinds = append(kinds, sparseKind(findings.WorkloadKinds[name], triage.ObjectPartFields,
			func(u *unstructured.Unstructured) (any, error) { return triage.NewObjectPart(u), nil }))
	}
	return kinds
}

func listReportKinds() []*Kind {
	var kinds []*Kind
	for _, t := range triage.SearchedReportTypes() {
		k := sparseKind(t.Kind, triage.ReportPartFields(t),
			func(u *unstructured.Unstructured) (any, error) { return triage.NewReportPart(t, u), nil },
			func(fields sparse.Fields) { triage.SkipKnownLists(t, fields) })
		k.Resource.Resource, _, _ = strings.Cut(t.CRD, ".")
		if t.Class == findings.ClassVulnerability {
			k.Scanner = t.Provider
		}
		kinds = append(kinds, k)
	}
	return kinds
}
