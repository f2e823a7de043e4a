// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAFailingWebhookIsARejectionUntilAWriteSucceeds(t *testing.T) {
	g := NewWithT(t)
	f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web"}}

	var rejections Rejections
	rejections.Record(f, apierrors.NewTooManyRequests("busy", 1))
	g.Expect(rejections.List("shop")).To(BeEmpty())

	rejections.Record(f, apierrors.NewInternalError(errors.New("failed calling webhook")))
	g.Expect(rejections.List("shop")).To(ConsistOf(HaveField("Message", ContainSubstring("webhook"))))

	rejections.Record(f, nil)
	g.Expect(rejections.List("shop")).To(BeEmpty())
}

func TestATerminatingNamespaceRejectsNoFinding(t *testing.T) {
	g := NewWithT(t)
	f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web"}}
	refusal := apierrors.NewForbidden(schema.GroupResource{}, f.Name, errors.New("refused"))

	var rejections Rejections
	rejections.Record(f, refusal)
	g.Expect(rejections.List("shop")).To(HaveLen(1))

	refusal.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}
	rejections.Record(f, refusal)
	g.Expect(rejections.List("shop")).To(BeEmpty())
}
