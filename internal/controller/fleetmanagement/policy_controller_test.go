// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/planner"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fakeclient"
	"github.com/candor-dev/candor/test/support/match"
)

// policyFixture reconciles a RemoteAttributePolicy against a set of Collectors.
type policyFixture struct {
	client client.Client
	// listErr is returned when Collectors are listed.
	listErr error
	// writes is the number of status updates.
	writes     int
	recorder   *events.FakeRecorder
	reconciler *lifecycle.Reconciler[*fleetmanagementv1alpha1.RemoteAttributePolicy]
}

func newPolicyFixture(t *testing.T, p *fleetmanagementv1alpha1.RemoteAttributePolicy, collectors int) *policyFixture {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := fleetmanagementv1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	objects := []client.Object{p}
	for i := range collectors {
		c := &fleetmanagementv1alpha1.Collector{ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: fmt.Sprintf("c-%d", i)}}
		c.Spec.ID, c.Status.Registered = fmt.Sprintf("edge-%04d", i), true
		setArrived(c, planner.PolicyLayer(p))
		objects = append(objects, c)
	}
	f := &policyFixture{recorder: events.NewFakeRecorder(10)}
	f.client = fakeclient.NewBuilder(scheme).WithObjects(objects...).WithStatusSubresource(p).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if f.listErr != nil {
				return f.listErr
			}
			return c.List(ctx, list, opts...)
		},
		SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, o client.Object, opts ...client.SubResourceUpdateOption) error {
			f.writes++
			return c.SubResource(sub).Update(ctx, o, opts...)
		},
	}).Build()
	clock := clocktesting.NewFakePassiveClock(time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC))
	f.reconciler = &lifecycle.Reconciler[*fleetmanagementv1alpha1.RemoteAttributePolicy]{
		Client: f.client, Recorder: f.recorder, Now: clock.Now,
		Condition: fleetmanagementv1alpha1.ConditionSynced, Summary: fleetmanagementv1alpha1.ConditionReady,
		Syncer: &PolicySyncer{Client: f.client, Selectors: &planner.Selectors{}, Clock: clock, Metrics: NewMetrics()},
	}
	return f
}

// setArrived gives c the status that the collector controller writes after it has set the layer's attributes.
func setArrived(c *fleetmanagementv1alpha1.Collector, layer attributes.Layer) {
	c.Status.EffectiveRemoteAttributes = layer.Attributes
	c.Status.AttributeOwners = nil
	for key, value := range layer.Attributes {
		owner := fleetmanagementv1alpha1.AttributeOwner{Key: key, Value: value, OwnerKind: layer.Kind, OwnerName: layer.Name}
		c.Status.AttributeOwners = append(c.Status.AttributeOwners, owner)
	}
}

// reconcile reconciles a policy and returns the updated policy.
func (f *policyFixture) reconcile(p *fleetmanagementv1alpha1.RemoteAttributePolicy) (*fleetmanagementv1alpha1.RemoteAttributePolicy, error) {
	now := &fleetmanagementv1alpha1.RemoteAttributePolicy{}
	if err := f.client.Get(context.Background(), client.ObjectKeyFromObject(p), now); err != nil {
		return nil, err
	}
	_, err := f.reconciler.Reconcile(context.Background(), now)
	return now, err
}

func conditionStates(p *fleetmanagementv1alpha1.RemoteAttributePolicy) map[string]string {
	all := map[string]string{}
	for _, c := range p.Status.Conditions {
		all[c.Type] = string(c.Status) + "/" + c.Reason
	}
	return all
}

func newPolicy() *fleetmanagementv1alpha1.RemoteAttributePolicy {
	return &fleetmanagementv1alpha1.RemoteAttributePolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "p", UID: "1", Generation: 1},
		Spec: fleetmanagementv1alpha1.RemoteAttributePolicySpec{
			Selector: fleetmanagementv1alpha1.PolicySelector{Matchers: []string{"env!=prod"}}, Attributes: map[string]string{"a": "b"},
		},
	}
}

func TestPolicyRecoversWhenCollectorsCanBeRead(t *testing.T) {
	g := NewWithT(t)
	f := newPolicyFixture(t, newPolicy(), 2)
	matched := map[string]string{"Ready": "True/Matched", "Synced": "True/Matched", "Truncated": "False/NotTruncated"}
	p, err := f.reconcile(newPolicy())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(conditionStates(p)).To(Equal(matched))
	g.Expect(p.Status.MatchedCollectorIDs).To(Equal([]string{"edge-0000", "edge-0001"}))
	first := p.Status.DeepCopy()

	f.listErr = errors.New("the cache is closed")
	for range 2 {
		p, err = f.reconcile(newPolicy())
		g.Expect(err).To(MatchError(match.Substrings("namespace team", "the cache is closed")))
		g.Expect(conditionStates(p)).To(Equal(map[string]string{"Ready": "False/ListFailed", "Synced": "False/ListFailed", "Truncated": "False/NotTruncated"}))
	}
	g.Expect(f.writes).To(Equal(2), "the repeated failure causes no write")

	f.listErr = nil
	p, err = f.reconcile(newPolicy())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(conditionStates(p)).To(Equal(matched))
	g.Expect(p.Status.MatchedCollectorIDs).To(Equal(first.MatchedCollectorIDs))
	g.Expect(meta.FindStatusCondition(p.Status.Conditions, "Ready").Message).To(ContainSubstring("2 collectors"))
	_, err = f.reconcile(newPolicy())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(f.writes).To(Equal(3), "the status did not change")
	g.Expect(f.recorder.Events).To(HaveLen(3))
}

func TestStatusContainsUpTo1000CollectorIDs(t *testing.T) {
	g := NewWithT(t)
	p, err := newPolicyFixture(t, newPolicy(), maxMatchedIDs+1).reconcile(newPolicy())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(p.Status.MatchedCount).To(Equal(int32(maxMatchedIDs + 1)))
	g.Expect(p.Status.MatchedCollectorIDs).To(HaveLen(maxMatchedIDs))
	g.Expect(conditionStates(p)).To(HaveKeyWithValue("Truncated", "True/MatchedIDsTruncated"))
	g.Expect(conditionStates(p)).To(HaveKeyWithValue("Ready", "True/Matched"))
}

func TestPolicyIsUnknownUntilCollectorsAreListed(t *testing.T) {
	g := NewWithT(t)
	f := newPolicyFixture(t, newPolicy(), 0)
	known := error(&fault.Fault{Kind: fault.Wait, Reason: fleetmanagementv1alpha1.ReasonNoCredentials, Err: errors.New("no credentials yet")})
	f.reconciler.Syncer.(*PolicySyncer).CheckListed = func() error { return known }
	p, err := f.reconcile(newPolicy())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(conditionStates(p)).To(Equal(map[string]string{"Ready": "Unknown/NoCredentials", "Synced": "Unknown/NoCredentials", "Truncated": "False/NotTruncated"}))
	known = nil
	p, _ = f.reconcile(newPolicy())
	g.Expect(conditionStates(p)).To(HaveKeyWithValue("Ready", "True/NoMatch"))
	known = errors.New("not listed since a restart")
	p, _ = f.reconcile(newPolicy())
	g.Expect(conditionStates(p)).To(HaveKeyWithValue("Ready", "True/NoMatch"), "the previous result is kept")
}
