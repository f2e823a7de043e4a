// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestTheSummariesOfManySinksWriteThePolicyOnceEach(t *testing.T) {
	const sinks = 12
	n := newNotificationTest(t, 1)
	p := n.policy()
	p.Spec.Sinks = slices.Repeat(p.Spec.Sinks, sinks)
	for i := range p.Spec.Sinks {
		p.Spec.Sinks[i].Name = fmt.Sprint("team-", i)
	}
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())
	updates := 0
	n.Client = interceptor.NewClient(n.Client.(client.WithWatch), interceptor.Funcs{
		SubResourceUpdate: func(ctx context.Context, c client.Client, name string, o client.Object, options ...client.SubResourceUpdateOption) error {
			updates++
			return c.SubResource(name).Update(ctx, o, options...)
		},
	})
	for range 3 {
		var workers sync.WaitGroup
		for _, sink := range p.Spec.Sinks {
			workers.Go(func() { _, _ = n.Reconcile(n.Context(), SinkKey{p.Namespace, p.Name, sink.Name}) })
		}
		workers.Wait()
		n.clock.Step(time.Minute)
	}
	n.Expect(n.receivedMessages()).To(HaveLen(sinks))
	n.Expect(updates).To(Equal(1 + sinks))
}
