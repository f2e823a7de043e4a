// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"strconv"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/origins"
)

// countingReader answers each request with an empty resource.
type countingReader struct {
	client.Reader
	requests int
}

func (r *countingReader) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	r.requests++
	return nil
}

func TestTheOriginsOfALargeClusterAreReadOnce(t *testing.T) {
	const updates = 10_000
	g := NewWithT(t)
	api := &countingReader{}
	r := &Reconciler{Origins: &origins.Reader{API: api, Clock: clock.RealClock{}}, origins: lru.NewLRUExpireCache(maxCachedOrigins)}

	for range 2 {
		for i := range updates {
			name := "web-" + strconv.Itoa(i)
			u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", UID: types.UID(name)}}
			u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Kind: "Deployment", Name: name}}
			g.Expect(r.findOrigin(t.Context(), &progress{u: u})).To(Succeed())
		}
		g.Expect(api.requests).To(Equal(updates))
	}
}
