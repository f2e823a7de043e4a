// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origins

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ownedWorkloads returns each Deployment with one owner, and any other resource without content.
type ownedWorkloads struct {
	client.Reader
	owner string
}

func (w *ownedWorkloads) Get(_ context.Context, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if o.GetObjectKind().GroupVersionKind().Kind == "Deployment" {
		o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "example.com/v1", Kind: "Shop", Name: w.owner, Controller: new(true)}})
	}
	return nil
}

func TestTheFirstReadingOfAChangeReportsIt(t *testing.T) {
	g, api := NewWithT(t), &ownedWorkloads{owner: "east"}
	r := &Reader{API: api, Clock: clocktesting.NewFakeClock(time.Now())}
	var changed []client.ObjectKey
	r.OnChange(func(key client.ObjectKey) { changed = append(changed, key) })

	u := &candorv1alpha1.ImageUpdate{Namespace: "shop", Name: "web", UID: "1"}
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Kind: "Deployment", Name: "web"}}
	g.Expect(r.Find(t.Context(), u)).Error().NotTo(HaveOccurred())
	g.Expect(changed).To(BeEmpty())

	api.owner = "west"
	g.Expect(r.Find(t.Context(), u)).Error().NotTo(HaveOccurred())
	g.Expect(r.Status(t.Context(), u)).Error().NotTo(HaveOccurred())
	g.Expect(changed).To(ConsistOf(client.ObjectKeyFromObject(u)))
}
