// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"slices"

	"github.com/go-json-experiment/json/jsontext"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/memory/sharedvalue"
)

// compact reduces the value of a load.Item to what the pages need, and lets equal values share their memory.
func compact(value any) {
	if o, isTyped := value.(client.Object); isTyped {
		delete(o.GetAnnotations(), corev1.LastAppliedConfigAnnotation)
	}
	switch v := value.(type) {
	case *fleetmanagementv1alpha1.Pipeline:
		v.Spec.Contents = "" // can include credentials
	case *candorv1alpha1.Finding:
		shrink(v)
	case triage.Part:
		triage.ShareEntries(v)
	}
}

// The Findings of one image usually have equal evidence and plans. Their histories are equal if they were scanned at the same times.
var (
	evidencePool sharedvalue.Pool[candorv1alpha1.Evidence]
	historyPool  sharedvalue.Pool[candorv1alpha1.History]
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
	f.Spec.History = historyPool.Share(f.Spec.History)
}

// item is a stored resource. It has the metadata that a reflector needs.
type item struct {
	metav1.PartialObjectMetadata
	// value is that of a load.Item.
	value any
}

func decodeItem(k *load.Kind, d *jsontext.Decoder) (client.Object, error) {
	object, value, err := k.Read(d)
	if err != nil {
		return nil, err
	}
	compact(value)
	i := &item{value: value}
	i.Namespace, i.Name, i.ResourceVersion = object.GetNamespace(), object.GetName(), object.GetResourceVersion()
	return i, nil
}
