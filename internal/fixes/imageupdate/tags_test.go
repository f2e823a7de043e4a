// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestOnlyNewerTagsOfTheSameVariantAreCandidates(t *testing.T) {
	tags := strings.Fields(`latest stable 1 1.27 1.28 1.27.0 1.27.1 1.27.2 1.27.10 1.28.0 1.29.3 2.0.0 2021.11.28 1.27.11-rc1 1.27.3-alpine
		1.27.4-alpine3.20 v1.27.9 1.27.5.1 1234567 1.27.1-debian-12-r9 1.27.1-debian-12-r10 1.27.2-debian-12-r0 1.27.3-debian-13-r0
		1.27.99999999999999999999 sha256-0123.sig`)
	for _, test := range []struct{ current, scope, want string }{
		{"1.27.1", "", "1.27.10 1.27.2"},
		{"1.27.1", "Minor", "1.27.10 1.29.3 1.28.0 1.27.2"},
		{"1.27.1-alpine", "Minor", "1.27.3-alpine"},
		{"v1.27.1", "Patch", "v1.27.9"},
		{"1.27", "Patch", ""},
		{"1.27", "Minor", "1.28"},
		{"1.27.1-debian-12-r9", "Patch", "1.27.2-debian-12-r0 1.27.1-debian-12-r10"},
		{"2.4.15", "Minor", ""},
		{"latest", "Minor", ""},
		{"1234566", "Minor", ""},
		{"", "Minor", ""},
	} {
		newer := NewerTags(test.current, tags, candorv1alpha1.UpdateScope(test.scope))
		NewWithT(t).Expect(strings.Join(newer, " ")).To(Equal(test.want), "%s with the scope %s", test.current, test.scope)
	}
}

func TestTheOrderOfTagsDoesNotMatter(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	tags := make([]string, 2000)
	for i := range tags {
		tags[i] = fmt.Sprintf("%d.%d.%0*d", random.IntN(3), random.IntN(12), random.IntN(3), random.IntN(12))
	}
	want := NewerTags("1.5.5", tags, candorv1alpha1.UpdateScopeMinor)
	NewWithT(t).Expect(want).NotTo(BeEmpty())
	for range 5 {
		random.Shuffle(len(tags), func(i, j int) { tags[i], tags[j] = tags[j], tags[i] })
		NewWithT(t).Expect(NewerTags("1.5.5", tags, candorv1alpha1.UpdateScopeMinor)).To(Equal(want))
	}
}
