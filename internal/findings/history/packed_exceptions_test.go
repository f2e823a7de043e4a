// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestPackedExceptionsKeepEachFieldAndEachReasonOnce(t *testing.T) {
	g, reason := NewWithT(t), strings.Repeat("Not reachable. ", 20)
	g.Expect(reflect.TypeFor[candorv1alpha1.AppliedException]().NumField()).To(Equal(7), "pack the new field")

	month := func(n int) metav1.Time { return metav1.Date(2026, time.Month(n), 1, 0, 0, 7, 0, time.UTC) }
	list := []candorv1alpha1.AppliedException{{TimeSpan: candorv1alpha1.TimeSpan{StartTime: month(1)}}}
	for n := range 12 {
		list = append(list, candorv1alpha1.AppliedException{
			TimeSpan: candorv1alpha1.TimeSpan{StartTime: month(n), EndTime: month(n + 1)}, ExpirationTime: month(n + 2),
			Rule: fmt.Sprint("rule-", n%3), IDs: "CVE-1 CVE-2", Reason: reason, ReasonDigest: "digest", UntilFixAvailable: n%2 == 0,
		})
	}
	list = append(list, list[0])

	packed := PackExceptions(list)
	g.Expect(slices.Collect(Exceptions(&candorv1alpha1.History{Exceptions: packed}))).To(Equal(list))
	g.Expect(strings.Count(packed[0].Reason, reason)).To(Equal(1))
	g.Expect(PackExceptions(nil)).To(BeNil())
}
