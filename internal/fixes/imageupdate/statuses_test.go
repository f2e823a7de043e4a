// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Parts of a status or a candidate, in YAML.
const (
	hasCRDs      = "coupling: {crds: widgets.example.com}, "
	hasWorker    = "coupling: {companions: [{repository: shop/worker, tag: 1.0.0}]}, "
	removesOne   = "verdict: Better, removed: {total: 1}, added: {}, remaining: {}, "
	builtLongAgo = "buildDates: {candidateTime: '2020-06-01T00:00:00Z', runningTime: '2026-06-01T00:00:00Z'}, "
	waitsForAge  = "minimumAgeTime: '2027-06-01T00:00:00Z', "
	awaitsScan   = "scanRequestTime: '2027-01-01T00:00:00Z', "
	changesWeb   = "{from: {repository: shop/web, tag: 1.0.0, digest: 1.0.0}, to: {repository: shop/web, tag: 1.0.1}}"
	changesDB    = "{from: {repository: shop/db, tag: 1.0.0}, to: {repository: shop/db, tag: 1.0.1}}"
)

// fromYAML parses a mapping that is written without its outer braces.
func fromYAML[T any](fields string) (value T) {
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), &value); err != nil {
		panic(err)
	}
	return value
}

// updateWith returns an ImageUpdate for shop/web:1.0.0. Unless its scan has other hashes, that scan is current.
func updateWith(status string) *candorv1alpha1.ImageUpdate {
	u := runningTag("1.0.0")
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Kind: "Deployment"}}
	u.Status = fromYAML[candorv1alpha1.ImageUpdateStatus](status)
	if scan := u.Status.Scan; scan != nil {
		scan.InputsHash = cmp.Or(scan.InputsHash, ScanHash(u))
		scan.FixableHash = cmp.Or(scan.FixableHash, FixableHash(u))
	}
	return u
}

// example has fields in YAML, and the result or a matcher for it.
type example struct {
	want   any
	fields string
}

func checkExamples[In, Out any](t *testing.T, parse func(string) In, rule func(In) Out, examples []example) {
	t.Helper()
	for _, e := range examples {
		matcher, isMatcher := e.want.(OmegaMatcher)
		if !isMatcher {
			matcher = BeEquivalentTo(e.want)
		}
		t.Run("", func(t *testing.T) { NewWithT(t).Expect(rule(parse(e.fields))).To(matcher, e.fields) })
	}
}

func checkStatuses[T any](t *testing.T, rule func(*candorv1alpha1.ImageUpdate) T, examples []example) {
	t.Helper()
	checkExamples(t, updateWith, rule, examples)
}

func checkCandidates[T any](t *testing.T, rule func(candorv1alpha1.Candidate) T, examples []example) {
	t.Helper()
	checkExamples(t, fromYAML[candorv1alpha1.Candidate], rule, examples)
}

func haveTag(tag string) OmegaMatcher { return HaveField("Tag", tag) }
