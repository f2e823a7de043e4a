// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// fillFields sets about half of the fields at random. It uses reflection, so that it also sets a field that Pack does not know.
func fillFields(t *testing.T, v reflect.Value, r *rand.Rand) {
	switch {
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf([]time.Time{{}, time.Unix(r.Int64N(1<<34)-1<<33, 0).UTC()}[r.IntN(2)]))
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fillFields(t, v.Field(i), r)
		}
	case v.Kind() == reflect.String:
		v.SetString(strings.Repeat("ä\x00 ", r.IntN(2)*r.IntN(300)))
	case v.Kind() == reflect.Bool:
		v.SetBool(r.IntN(2) == 0)
	default:
		t.Fatalf("Pack does not know the type %s", v.Type())
	}
}

func TestPackingLosesNoField(t *testing.T) {
	g, r := NewWithT(t), rand.New(rand.NewPCG(1, 2))
	for size := range 20 {
		var groups []candorv1alpha1.EntryGroup
		for range size {
			var group candorv1alpha1.EntryGroup
			fillFields(t, reflect.ValueOf(&group).Elem(), r)
			groups = append(groups, group)
		}

		packed := Pack(groups)
		g.Expect(packed).To(HaveLen(min(size, 1)))
		g.Expect(slices.Collect(Groups(packed))).To(Equal(groups))
		g.Expect(slices.Collect(Groups(groups))).To(Equal(groups))
		g.Expect(ungroup(packed)).To(Equal(ungroup(groups)))
	}
}
