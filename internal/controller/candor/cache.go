// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/signals"
	"github.com/candor-dev/candor/internal/signals/explanation"
	"github.com/candor-dev/candor/internal/signals/exploits"
)

// Indexes on the manager's cache. Each distinct key takes almost 1 KB, so avoid indexes with one key per Finding.
const (
	// indexSuppressedBy indexes Findings by the names in spec.evidence.suppressedBy.
	indexSuppressedBy = "suppressedBy"
	// indexExplanation indexes Findings by the name of their Explanation.
	indexExplanation = "explanation"
	// indexReceiverPolicy indexes the webhook provider's Findings by the name of the SignalPolicy that received the signal.
	indexReceiverPolicy = "receiverPolicy"
	// indexExploited indexes Findings with known exploits under the key "true".
	indexExploited = "exploited"
	// indexAttempted indexes Explanations with at least one attempt under the key "true". Only attempts count towards a budget.
	indexAttempted = "attempted"
	// indexController indexes ReplicaSets and Jobs by the kind and name of their controller.
	indexController = "controller"
)

// AddIndexes adds the indexes that the controllers in this package use.
func AddIndexes(ctx context.Context, indexer client.FieldIndexer) error {
	add := func(object client.Object, name string, keys client.IndexerFunc) error {
		if err := indexer.IndexField(ctx, object, name, keys); err != nil {
			return fmt.Errorf("indexing %T by %s: %w", object, name, err)
		}
		return nil
	}
	for kind := range intermediateKinds {
		err := add(intermediateMetadata(kind), indexController, func(o client.Object) []string {
			if owner := metav1.GetControllerOfNoCopy(o); owner != nil {
				return []string{objectRef{owner.Kind, owner.Name}.indexKey()}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	for name, keys := range map[string]func(*candorv1alpha1.Finding) []string{
		indexSuppressedBy: func(f *candorv1alpha1.Finding) []string {
			if f.Spec.Evidence == nil {
				return nil
			}
			return f.Spec.Evidence.SuppressedBy
		},
		indexExplanation: func(f *candorv1alpha1.Finding) []string {
			if f.Status.Explanation == nil {
				return nil
			}
			return []string{f.Status.Explanation.Name}
		},
		indexExploited: func(f *candorv1alpha1.Finding) []string { return boolIndexKeys(exploits.LatestDate(f) != "") },
		indexReceiverPolicy: func(f *candorv1alpha1.Finding) []string {
			if name := signals.IdentityOf(f).Policy(); name != "" {
				return []string{name}
			}
			return nil
		},
	} {
		if err := add(&candorv1alpha1.Finding{}, name, func(o client.Object) []string { return keys(o.(*candorv1alpha1.Finding)) }); err != nil {
			return err
		}
	}
	return add(&candorv1alpha1.Explanation{}, indexAttempted, func(o client.Object) []string {
		return boolIndexKeys(len(o.(*candorv1alpha1.Explanation).Status.Attempts) > 0)
	})
}

func boolIndexKeys(condition bool) []string {
	if condition {
		return []string{"true"}
	}
	return nil
}

// placeholderPrefix is the ID prefix that marks an entry as a placeholder. See TransformFinding.
const placeholderPrefix = "cached/"

// TransformFinding shrinks a Finding before it is cached. It replaces the entries in evidence.top with a single placeholder. The
// placeholder holds a hash of the entries, which is enough to detect changes.
func TransformFinding(object any) (any, error) {
	f, ok := object.(*candorv1alpha1.Finding)
	if !ok {
		return object, nil
	}
	f.ManagedFields = nil
	if evidence := f.Spec.Evidence; evidence != nil && !isPlaceholder(evidence.Top) {
		evidence.Top = placeholderFor(evidence.Top)
	}
	return f, nil
}

func placeholderFor(entries []candorv1alpha1.Entry) []candorv1alpha1.Entry {
	return []candorv1alpha1.Entry{{ID: placeholderPrefix + signals.HashTopEntries(entries)}}
}

func isPlaceholder(entries []candorv1alpha1.Entry) bool {
	return len(entries) == 1 && strings.HasPrefix(entries[0].ID, placeholderPrefix)
}

// reusePlaceholder keeps unchanged entries out of a patch. If evidence.Top matches the hash in the cached Finding's placeholder,
// reusePlaceholder sets evidence.Top to that placeholder.
func reusePlaceholder(cached *candorv1alpha1.Finding, evidence *candorv1alpha1.Evidence) {
	placeholder := placeholderFor(evidence.Top)
	if cached.Spec.Evidence != nil && slices.Equal(placeholder, cached.Spec.Evidence.Top) {
		evidence.Top = placeholder
	}
}

// TransformExplanation shrinks an Explanation before it is cached. It drops spec.request and keeps only the request's size. The explanation
// controller still gets the full request, because the API server returns the whole Explanation after a status update.
func TransformExplanation(object any) (any, error) {
	if e, ok := object.(*candorv1alpha1.Explanation); ok {
		e.ManagedFields = nil
		explanation.OmitRequest(e)
	}
	return object, nil
}

// TransformIntermediate shrinks a ReplicaSet or Job before it is cached. It keeps only the metadata that the controllers read.
func TransformIntermediate(object any) (any, error) {
	full, ok := object.(*metav1.PartialObjectMetadata)
	if !ok {
		return object, nil
	}
	slim := &metav1.PartialObjectMetadata{TypeMeta: full.TypeMeta, ObjectMeta: metav1.ObjectMeta{
		Namespace: full.Namespace, Name: full.Name, UID: full.UID, ResourceVersion: full.ResourceVersion,
		Generation: full.Generation, CreationTimestamp: full.CreationTimestamp, DeletionTimestamp: full.DeletionTimestamp,
	}}
	if owner := metav1.GetControllerOfNoCopy(full); owner != nil {
		slim.OwnerReferences = []metav1.OwnerReference{*owner}
	}
	for _, key := range signals.RevisionAnnotations {
		if value, ok := full.Annotations[key]; ok {
			metav1.SetMetaDataAnnotation(&slim.ObjectMeta, key, value)
		}
	}
	return slim, nil
}
