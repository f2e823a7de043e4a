// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"reflect"
	"runtime"
	"slices"
	"sync"
	"weak"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// findingContent holds the parts of a cached Finding that are usually the same for all workloads that run an image.
type findingContent struct {
	evidence   candorv1alpha1.Evidence
	plan       candorv1alpha1.UpgradePlan
	summary    string
	exceptions []candorv1alpha1.AppliedException
}

type findingContentKey struct{ evidence, image, container string }

// sharedContents maps each findingContentKey to a weak pointer to the latest findingContent with that key.
var sharedContents sync.Map

// shareContent makes f point to the content of an earlier Finding, if it is equal. The cache copies a Finding before a controller can
// modify it.
func shareContent(f *candorv1alpha1.Finding) {
	if f.Spec.Evidence == nil {
		return
	}
	content := &findingContent{evidence: *f.Spec.Evidence, summary: f.Spec.Summary}
	if f.Spec.UpgradePlan != nil {
		content.plan = *f.Spec.UpgradePlan
	}
	if f.Spec.History != nil {
		content.exceptions = f.Spec.History.Exceptions
	}
	key := findingContentKey{content.evidence.Digest, content.evidence.Artifact.Digest, f.Spec.Source.Container}
	var shared *findingContent
	if pointer, exists := sharedContents.Load(key); exists {
		shared = pointer.(weak.Pointer[findingContent]).Value()
	}
	if shared == nil || !reflect.DeepEqual(&shared.evidence, &content.evidence) || !reflect.DeepEqual(&shared.plan, &content.plan) {
		shared = content
		pointer := weak.Make(shared)
		sharedContents.Store(key, pointer)
		runtime.AddCleanup(shared, func(key findingContentKey) { sharedContents.CompareAndDelete(key, pointer) }, key)
	}
	f.Spec.Evidence = &shared.evidence
	if f.Spec.UpgradePlan != nil {
		f.Spec.UpgradePlan = &shared.plan
	}
	if len(content.exceptions) > 0 && slices.Equal(content.exceptions, shared.exceptions) {
		f.Spec.History.Exceptions = shared.exceptions
	}
	if f.Spec.Summary == shared.summary {
		f.Spec.Summary = shared.summary
	}
}
