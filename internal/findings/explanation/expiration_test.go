// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestANewExplanationIsKeptIfTheManagersClockIsAhead(t *testing.T) {
	created := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	e := &candorv1alpha1.Explanation{ObjectMeta: metav1.ObjectMeta{
		CreationTimestamp: metav1.NewTime(created.Add(-time.Hour)),
		Annotations:       map[string]string{candorv1alpha1.AnnotationCreationTime: created.Format(time.RFC3339)},
	}}
	NewWithT(t).Expect(ExpirationTime(e)).To(BeTemporally("==", created.Add(unusedRetention)))
}
