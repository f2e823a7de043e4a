// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet_test

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sort"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/match"
)

// syncInterval is the time between fetches. untilNextFetch is long enough for the next fetch to become due, even with maximum jitter.
const (
	syncInterval   = 10 * time.Minute
	untilNextFetch = syncInterval + syncInterval/10 + time.Second
)

// inventoryServer serves host records and captures the requests it receives.
type inventoryServer struct {
	*httptest.Server

	mu       sync.Mutex
	status   int
	body     string
	etag     string // optional
	received []*http.Request
}

func newInventoryServer() *inventoryServer {
	s := &inventoryServer{status: http.StatusOK, body: "[]"}
	s.Server = httptest.NewTLSServer(s)
	DeferCleanup(s.Close)
	return s
}

// ServeHTTP implements http.Handler.
func (s *inventoryServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.received = append(s.received, r)
	if s.etag != "" {
		w.Header().Set("ETag", s.etag)
		if r.Header.Get("If-None-Match") == s.etag {
			w.WriteHeader(http.StatusNotModified)
			return
		}
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(s.status)
	_, _ = w.Write([]byte(s.body))
}

// respondWith sets the response for subsequent requests.
func (s *inventoryServer) respondWith(status int, body string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status, s.body = status, body
}

func (s *inventoryServer) requestCount() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.received)
}

// lastAuthorization returns the last request's Authorization header.
func (s *inventoryServer) lastAuthorization() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.received) == 0 {
		return ""
	}
	return s.received[len(s.received)-1].Header.Get("Authorization")
}

func (s *inventoryServer) caCertificate() string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}))
}

// hostRecords returns a record for each of the first n collectors.
func hostRecords(n int, owner string) string {
	all := make([]map[string]any, 0, n)
	for i := range n {
		all = append(all, map[string]any{"host": collectorID(i), "owner": owner})
	}
	text, err := json.Marshal(all)
	Expect(err).NotTo(HaveOccurred())
	return string(text)
}

// collectorID returns the ID of a collector created by createCollectors.
func collectorID(i int) string { return fmt.Sprintf("edge-%04d", i) }

// syncEnvironment is an environment that runs the Collector and ExternalAttributeSync controllers against an inventoryServer.
type syncEnvironment struct {
	*environment
	inventory *inventoryServer
}

func newSyncEnvironment(ctx context.Context) *syncEnvironment {
	GinkgoHelper()
	env := &syncEnvironment{newCollectorEnvironment(ctx), newInventoryServer()}
	env.enableControllers("collector", "policy", "external-sync")
	env.options.Fleet.Sources.AllowCIDRs = "127.0.0.0/8"
	return env
}

// newSync returns an ExternalAttributeSync that sets the team attribute to the record's owner field.
func (env *syncEnvironment) newSync(name string, change ...func(*fleetmanagementv1alpha1.ExternalAttributeSync)) *fleetmanagementv1alpha1.ExternalAttributeSync {
	o := &fleetmanagementv1alpha1.ExternalAttributeSync{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: name},
		Spec: fleetmanagementv1alpha1.ExternalAttributeSyncSpec{
			Source: fleetmanagementv1alpha1.ExternalSource{
				Kind: fleetmanagementv1alpha1.SourceHTTP, HTTP: &fleetmanagementv1alpha1.HTTPSource{URL: env.inventory.URL + "/hosts", CACertificates: env.inventory.caCertificate()},
			},
			Schedule: syncInterval.String(), Selector: fleetmanagementv1alpha1.PolicySelector{Matchers: []string{"env!=prod"}},
			Mapping: fleetmanagementv1alpha1.AttributeMapping{CollectorIDField: "host", AttributeFields: map[string]string{"team": "owner"}},
		},
	}
	for _, f := range change {
		f(o)
	}
	return o
}

func withSecret(secret string) func(*fleetmanagementv1alpha1.ExternalAttributeSync) {
	return func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
		o.Spec.Source.SecretRef = &fleetmanagementv1alpha1.SecretReference{Name: secret}
	}
}

// createCollectors registers n collectors and creates a Collector resource for each.
func (env *syncEnvironment) createCollectors(ctx context.Context, n int) {
	GinkgoHelper()
	for i := range n {
		env.addRemoteCollector(collectorID(i), nil, nil)
		env.create(ctx, env.newCollector(fmt.Sprintf("c-%d", i), collectorID(i)))
	}
}

// countFetches returns the number of requests that the inventory server has received.
func (env *syncEnvironment) countFetches() int {
	env.waitUntilIdle()
	return env.inventory.requestCount()
}

// countCollectorsWithTeam returns the number of collectors in Fleet Management that have the team attribute.
func (env *syncEnvironment) countCollectorsWithTeam() (n int) {
	env.waitUntilIdle()
	for _, c := range env.fleet.Collectors() {
		if _, has := c.GetRemoteAttributes()["team"]; has {
			n++
		}
	}
	return n
}

// countSyncedCollectors returns a function that counts the Collectors whose Synced condition is True.
func (env *syncEnvironment) countSyncedCollectors(ctx context.Context) func() int {
	return func() (n int) {
		env.waitUntilIdle()
		var list fleetmanagementv1alpha1.CollectorList
		Expect(cluster.Client.List(ctx, &list, client.InNamespace(env.namespace))).To(Succeed())
		for i := range list.Items {
			if conditionState(list.Items[i].Status.Conditions, fleetmanagementv1alpha1.ConditionSynced) == "True/Synced" {
				n++
			}
		}
		return n
	}
}

func (env *syncEnvironment) getSync(ctx context.Context, name string) *fleetmanagementv1alpha1.ExternalAttributeSync {
	GinkgoHelper()
	env.waitUntilIdle()
	o := &fleetmanagementv1alpha1.ExternalAttributeSync{}
	Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: env.namespace, Name: name}, o)).To(Succeed())
	return o
}

// syncStatus returns a function that reads the Ready condition and status.recordsApplied of an ExternalAttributeSync.
func (env *syncEnvironment) syncStatus(ctx context.Context, name string) func() string {
	return func() string {
		o := env.getSync(ctx, name)
		return fmt.Sprintf("%s %d", conditionState(o.Status.Conditions, fleetmanagementv1alpha1.ConditionReady), o.Status.RecordsApplied)
	}
}

func (env *syncEnvironment) syncMessage(ctx context.Context, name string) string {
	return conditionMessage(env.getSync(ctx, name).Status.Conditions, fleetmanagementv1alpha1.ConditionReady)
}

// approveRemoval copies the approval token from the Ready condition to the approve-removal annotation.
func (env *syncEnvironment) approveRemoval(ctx context.Context, name string) {
	GinkgoHelper()
	patch(ctx, env.newSync(name), fmt.Sprintf(`{"metadata": {"annotations": {%q: %q}}}`, fleetmanagementv1alpha1.AnnotationApproveRemoval, approvalToken(env.syncMessage(ctx, name))))
}

func (env *syncEnvironment) reconcileSync(name string) {
	GinkgoHelper()
	env.reconcile(env.newSync(name))
}

func (env *syncEnvironment) createSecret(ctx context.Context, name, token string) *corev1.Secret {
	GinkgoHelper()
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: env.namespace, Name: name}, StringData: map[string]string{"bearer-token": token}}
	env.create(ctx, s)
	DeferCleanup(func(ctx SpecContext) { Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, s))).To(Succeed()) })
	return s
}

// allowSecret grants the manager permission to read the named Secret.
func (env *syncEnvironment) allowSecret(ctx context.Context, name string) {
	GinkgoHelper()
	meta := metav1.ObjectMeta{Namespace: env.namespace, Name: "read-" + name}
	role := &rbacv1.Role{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"secrets"}, ResourceNames: []string{name}, Verbs: []string{"get"}}}}
	binding := &rbacv1.RoleBinding{
		ObjectMeta: meta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: meta.Name},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: "system:serviceaccounts"}},
	}
	env.create(ctx, role, binding)
	Eventually(func() (bool, error) {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			Groups:             []string{"system:serviceaccounts"},
			ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: env.namespace, Verb: "get", Resource: "secrets", Name: name},
		}}
		err := cluster.Client.Create(ctx, review)
		return review.Status.Allowed, err
	}).Should(BeTrue(), "the permission has not taken effect")
	DeferCleanup(func(ctx SpecContext) {
		Expect(cluster.Client.Delete(ctx, binding)).To(Succeed())
		Expect(cluster.Client.Delete(ctx, role)).To(Succeed())
	})
}

var _ = Describe("An ExternalAttributeSync", func() {
	var env *syncEnvironment
	BeforeEach(func(ctx SpecContext) { env = newSyncEnvironment(ctx) })

	It("sets attributes from the server, and restores the previous values on deletion", func(ctx SpecContext) {
		env.inventory.respondWith(200, `{"data": {"hosts": [
			{"host": "edge-0", "number": 1000000, "long": 9007199254740993, "price": 1.50, "on": true, "off": null, "list": ["x"], "owner": "from the server"}]}}`)
		env.addRemoteCollector("edge-0", nil, map[string]string{"team": "of another client", "rack": "7"})
		env.create(ctx, env.newCollector("edge", "edge-0", withRemoteAttributes(map[string]string{"team": "of the Collector", "number": "0"})))
		o := env.newSync("cmdb", func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
			o.Spec.Source.HTTP.RecordsPath = "data.hosts"
			o.Spec.Mapping.AttributeFields = map[string]string{"number": "number", "long": "long", "price": "price", "on": "on", "off": "off", "list": "list", "team": "owner"}
		})
		env.create(ctx, o)
		env.startManager(ctx)
		want := map[string]string{"rack": "7", "number": "1000000", "long": "9007199254740993", "price": "1.50", "on": "true", "team": "from the server"}
		eventually(env, env.remoteAttributes("edge-0")).Should(Equal(want))
		eventually(env, env.collectorReady(ctx, "edge")).Should(Equal("True/Synced"))
		by := " of ExternalAttributeSync " + env.namespace + "/cmdb"
		Expect(env.attributeOwners(ctx, "edge")()).To(Equal([]string{
			"long=9007199254740993" + by, "number=1000000" + by, "on=true" + by, "price=1.50" + by, "team=from the server" + by + ", before: of another client",
		}))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1"))
		Expect(env.syncMessage(ctx, "cmdb")).To(match.Substrings("5 attributes", "1 collector", "lists or objects: 1."))
		eventually(env, env.eventNotes(ctx, "Synced")).Should(HaveLen(1))
		Expect(cluster.Client.Delete(ctx, o)).To(Succeed())
		eventually(env, env.remoteAttributes("edge-0")).Should(Equal(map[string]string{"rack": "7", "number": "0", "team": "of the Collector"}),
			"the Collector's attributes and the previous values remain")
		Expect(cluster.Client.Delete(ctx, env.newCollector("edge", ""))).To(Succeed())
		eventually(env, env.remoteAttributes("edge-0")).Should(Equal(map[string]string{"rack": "7", "team": "of another client"}))
	})

	It("fetches once per interval, even if Collectors are reconciled or the manager restarts", Label("long"), func(ctx SpecContext) {
		const n = 200
		env.inventory.respondWith(200, hostRecords(n, "x"))
		env.createCollectors(ctx, n)
		env.create(ctx, env.newSync("cmdb"))
		env.startManager(ctx)
		eventually(env, env.countCollectorsWithTeam).Should(Equal(n))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 200"))
		eventually(env, env.countSyncedCollectors(ctx)).Should(Equal(n))
		for round := range 3 {
			Expect(env.countFetches()).To(Equal(round + 1))
			for i := range 20 {
				env.reconcileCollectors("c-" + string('0'+rune(i%10)))
			}
			env.reconcileSync("cmdb")
			env.restartManager(ctx)
			env.reconcileSync("cmdb")
			Expect(env.countFetches()).To(Equal(round + 1))
			writes := env.writes()
			env.advanceClock(untilNextFetch)
			env.reconcileSync("cmdb")
			env.reconcileSync("cmdb")
			Expect(env.writes().Since(writes)).To(Equal(kube.Counts{"update externalattributesyncs/status": 1}), "only the fetch time is updated")
		}
		Expect(env.countFetches()).To(Equal(4))
		Expect(env.countCollectorsWithTeam()).To(Equal(n))
	})

	It("retries a failed fetch with backoff, and keeps the attributes", Label("scenario"), func(ctx SpecContext) {
		env.inventory.respondWith(200, hostRecords(1, "x"))
		env.createCollectors(ctx, 1)
		env.create(ctx, env.newSync("cmdb"))
		env.startManager(ctx)
		eventually(env, env.countCollectorsWithTeam).Should(Equal(1))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1"))
		env.inventory.respondWith(500, "internal error")
		before := env.countFetches()
		env.advanceClock(untilNextFetch)
		for range 29 {
			env.advanceClock(10 * time.Second)
		}
		env.reconcileSync("cmdb")
		Expect(env.countFetches() - before).To(Equal(4))
		Expect(env.syncStatus(ctx, "cmdb")()).To(Equal("False/SourceFailed 1"))
		Expect(env.syncMessage(ctx, "cmdb")).To(And(ContainSubstring("500"), ContainSubstring("internal error")))
		eventually(env, env.eventNotes(ctx, "SourceFailed")).Should(HaveLen(1))
		writes, fetches := env.writes(), env.countFetches()
		env.restartManager(ctx)
		env.reconcileSync("cmdb")
		env.reconcileCollectors("c-0")
		Expect(env.writes().Since(writes)).To(BeEmpty())
		Expect(env.countFetches()).To(Equal(fetches))
		Expect(env.countCollectorsWithTeam()).To(Equal(1))
		env.inventory.respondWith(200, hostRecords(1, "y"))
		env.advanceClock(untilNextFetch)
		env.reconcileSync("cmdb")
		Expect(env.syncStatus(ctx, "cmdb")()).To(Equal("False/Applying 0"))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1"))
		Expect(env.remoteAttributes(collectorID(0))()).To(Equal(map[string]string{"team": "y"}))
	})

	It("requires approval to remove the attributes of 1,500 collectors, even after a restart", Label("long"), func(ctx SpecContext) {
		const n = 1500
		env.inventory.respondWith(200, hostRecords(n, "x"))
		env.createCollectors(ctx, n)
		env.create(ctx, env.newSync("cmdb"))
		env.startManager(ctx)
		eventually(env, env.countCollectorsWithTeam).Should(Equal(n))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1500"))
		eventually(env, env.countSyncedCollectors(ctx)).Should(Equal(n))
		o := env.getSync(ctx, "cmdb")
		Expect(conditionState(o.Status.Conditions, "Truncated")).To(Equal("True/OwnedKeysTruncated"))
		Expect(o.Status.OwnedKeys).To(BeEmpty())

		updates := env.fleet.Count(bulkUpdate)
		env.restartManager(ctx)
		env.reconcileCollectors("c-0", "c-1499")
		env.inventory.respondWith(200, hostRecords(1, "x"))
		env.advanceClock(untilNextFetch)
		env.reconcileSync("cmdb")
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("False/Stalled 1500"))
		env.reconcileCollectors("c-0", "c-1499")
		Expect(env.countCollectorsWithTeam()).To(Equal(n))
		Expect(env.fleet.Count(bulkUpdate)).To(Equal(updates))
		Expect(env.syncMessage(ctx, "cmdb")).To(ContainSubstring("1499 of 1500 collectors"))

		env.approveRemoval(ctx, "cmdb")
		eventually(env, env.countCollectorsWithTeam).Should(Equal(1))
		env.advanceClock(2 * time.Second) // the sync collects the changes to Collectors before it counts them
		Expect(env.syncStatus(ctx, "cmdb")()).To(Equal("True/Synced 1"))
	})

	It("sends a value that a Collector had only recorded before a restart", Label("scenario"), func(ctx SpecContext) {
		env.inventory.respondWith(200, hostRecords(1, "x"))
		env.createCollectors(ctx, 1)
		env.create(ctx, env.newSync("cmdb"))
		env.fleet.Fail(fleetserver.Rule{Procedure: bulkUpdate, Respond: fleetserver.PlainText(http.StatusBadGateway, "bad gateway", nil)})
		env.startManager(ctx)
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("False/CollectorsFailed 0"))
		env.stopManager()
		env.fleet.ClearFaults()
		o := env.getSync(ctx, "cmdb")
		o.Status.OwnedKeys = nil // as with more than 1,000 collectors
		Expect(cluster.Client.Status().Update(ctx, o)).To(Succeed())

		env.inventory.respondWith(500, "the Collector is reconciled before the records arrive")
		env.startManager(ctx)
		eventually(env, env.collectorReady(ctx, "c-0")).Should(Equal("True/Synced"))
		Expect(env.getCollector(ctx, "c-0").Status.EffectiveRemoteAttributes).To(HaveLen(env.countCollectorsWithTeam()))
		env.inventory.respondWith(200, hostRecords(1, "x"))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1"))
		Expect(env.countCollectorsWithTeam()).To(Equal(1))
	})

	It("fetches the records again if a Collector was created after the last fetch", Label("scenario"), func(ctx SpecContext) {
		env.inventory.respondWith(200, hostRecords(3, "x"))
		env.createCollectors(ctx, 1)
		env.addRemoteCollector(collectorID(1), nil, nil)
		env.addRemoteCollector(collectorID(2), map[string]string{"env": "prod"}, nil)
		env.create(ctx, env.newSync("cmdb"))
		env.startManager(ctx)
		eventually(env, env.countCollectorsWithTeam).Should(Equal(1))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1"))
		env.create(ctx, env.newCollector("later", collectorID(1)), env.newCollector("prod", collectorID(2)))
		eventually(env, env.collectorReady(ctx, "later")).Should(Equal("True/Synced"))
		env.advanceClock(time.Minute)
		env.reconcileSync("cmdb")
		eventually(env, env.countCollectorsWithTeam).Should(Equal(2))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 2"))
		Expect(env.countFetches()).To(Equal(2))
		Expect(env.remoteAttributes(collectorID(2))()).To(BeEmpty(), "the selector does not match the collector")
		patch(ctx, env.newSync("cmdb"), `{"spec": {"selector": {"matchers": ["env=prod"]}}}`)
		Expect(env.syncStatus(ctx, "cmdb")()).To(Equal("False/Stalled 2"), "every collector that has the attribute would lose it")
		patch(ctx, env.newSync("cmdb"), `{"spec": {"maxShrinkPercent": 100}}`)
		eventually(env, env.remoteAttributes(collectorID(2))).Should(Equal(map[string]string{"team": "x"}))
		eventually(env, env.countCollectorsWithTeam).Should(Equal(1))
		Expect(env.countFetches()).To(Equal(2))
	})

	It("requires approval if a change to the selector or the collectors would remove many attributes", Label("scenario"), func(ctx SpecContext) {
		const n = 6
		env.inventory.respondWith(200, hostRecords(n, "x"))
		env.createCollectors(ctx, n)
		o := env.newSync("cmdb")
		env.create(ctx, o)
		env.startManager(ctx)
		eventually(env, env.countCollectorsWithTeam).Should(Equal(n))
		eventually(env, env.countSyncedCollectors(ctx)).Should(Equal(n))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 6"))

		patch(ctx, o, `{"spec": {"selector": {"matchers": ["os=linux"]}}}`)
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("False/Stalled 6"))
		Expect(env.syncMessage(ctx, "cmdb")).To(match.Substrings("6 of 6 collectors", "spec.selector", "approve-removal"))
		env.reconcileCollectors("c-0", "c-5")
		Expect(env.countCollectorsWithTeam()).To(Equal(n))
		env.restartManager(ctx)
		env.reconcileCollectors("c-0", "c-5")
		env.reconcileSync("cmdb")
		Expect(env.syncStatus(ctx, "cmdb")()).To(Equal("False/Stalled 6"))
		Expect(env.countCollectorsWithTeam()).To(Equal(n), "a restart removes nothing")

		patch(ctx, o, `{"spec": {"selector": {"matchers": ["env!=prod"]}}}`)
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 6"))
		for i := range n {
			env.addRemoteCollector(collectorID(i), map[string]string{"env": "prod"}, map[string]string{"team": "x"})
		}
		env.pollCollectors()
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("False/Stalled 6"))
		env.reconcileCollectors("c-0", "c-5")
		Expect(env.countCollectorsWithTeam()).To(Equal(n))

		env.approveRemoval(ctx, "cmdb")
		eventually(env, env.countCollectorsWithTeam).Should(BeZero())
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("False/NoMatch 0"))
		Expect(env.syncMessage(ctx, "cmdb")).To(match.Substrings("6 records", "spec.selector"))
	})

	It("reports a removal that needs no approval, also in a dry run", func(ctx SpecContext) {
		env := newSyncEnvironment(ctx)
		env.inventory.respondWith(http.StatusOK, hostRecords(3, "billing"))
		env.createCollectors(ctx, 3)
		env.startManager(ctx)
		env.create(ctx, env.newSync("cmdb"))
		eventually(env, env.countCollectorsWithTeam).Should(Equal(3))
		patch(ctx, env.newSync("cmdb"), `{"metadata": {"annotations": {"fleetmanagement.grafana.com/dry-run": "true"}}}`)
		env.inventory.respondWith(http.StatusOK, hostRecords(2, "billing"))
		env.advanceClock(untilNextFetch)
		loss := match.Substrings("1 attribute from 1 collector", `"team"`, collectorID(2))
		eventually(env, func() string { return conditionMessage(env.getSync(ctx, "cmdb").Status.Conditions, "Ready") }).Should(loss)
		patch(ctx, env.newSync("cmdb"), `{"metadata": {"annotations": null}}`)
		eventually(env, env.eventNotes(ctx, fleetmanagementv1alpha1.EventAttributesRemoved)).Should(ConsistOf(loss))
	})

	It("takes precedence over an ExternalAttributeSync whose name sorts later", func(ctx SpecContext) {
		other := newInventoryServer()
		env.inventory.respondWith(200, hostRecords(1, "x"))
		other.respondWith(200, hostRecords(1, "y"))
		env.createCollectors(ctx, 1)
		first := env.newSync("a")
		env.create(ctx, first, env.newSync("b", func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
			o.Spec.Source.HTTP = &fleetmanagementv1alpha1.HTTPSource{URL: other.URL, CACertificates: other.caCertificate()}
		}))
		env.startManager(ctx)
		eventually(env, env.syncStatus(ctx, "a")).Should(Equal("True/Synced 1"))
		eventually(env, env.syncStatus(ctx, "b")).Should(Equal("True/Synced 0"))
		Expect(env.syncMessage(ctx, "b")).To(ContainSubstring("takes precedence"))
		eventually(env, env.remoteAttributes(collectorID(0))).Should(Equal(map[string]string{"team": "x"}))
		Expect(cluster.Client.Delete(ctx, first)).To(Succeed())
		eventually(env, env.remoteAttributes(collectorID(0))).Should(Equal(map[string]string{"team": "y"}))
	})

	It("does not apply invalid attributes that are stored in its status", func(ctx SpecContext) {
		long := strings.Repeat("k", 101)
		env.createCollectors(ctx, 1)
		env.addRemoteCollector(collectorID(1), map[string]string{"env": "prod"}, nil)
		env.create(ctx, env.newCollector("prod", collectorID(1)))
		env.enableControllers("collector")
		o := env.newSync("cmdb")
		env.create(ctx, o)
		attributes := map[string]string{"collector.os": "plan9", long: "x", "value": strings.Repeat("v", 151), "team": "x"}
		o.Status.OwnedKeys = []fleetmanagementv1alpha1.OwnedKeys{{CollectorID: collectorID(0), Attributes: attributes}, {CollectorID: collectorID(1), Attributes: attributes}}
		Expect(cluster.Client.Status().Update(ctx, o)).To(Succeed())
		env.startManager(ctx)
		eventually(env, env.remoteAttributes(collectorID(0))).Should(Equal(map[string]string{"team": "x"}))
		eventually(env, env.collectorCondition(ctx, "c-0", "AttributesInvalid")).Should(Equal("True/AttributesRefused"))
		Expect(env.collectorMessage(ctx, "c-0", "AttributesInvalid")).To(And(ContainSubstring("collector.os"), ContainSubstring(long[:100]), ContainSubstring("151")))
		env.reconcileCollectors("prod")
		Expect(env.remoteAttributes(collectorID(1))()).To(BeEmpty(), "the selector does not match the collector")
	})
})

var _ = Describe("An ExternalAttributeSync's source", func() {
	var env *syncEnvironment
	BeforeEach(func(ctx SpecContext) { env = newSyncEnvironment(ctx) })

	annotation := func(key, value string) string {
		return `{"metadata": {"annotations": {"` + key + `": "` + value + `"}}}`
	}

	It("is read once for each value of the fetch-now annotation, but not while spec.paused is set", Label("scenario"), func(ctx SpecContext) {
		env.inventory.respondWith(200, hostRecords(1, "x"))
		env.createCollectors(ctx, 1)
		o := env.newSync("cmdb")
		env.create(ctx, o)
		env.startManager(ctx)
		eventually(env, env.countCollectorsWithTeam).Should(Equal(1))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1"))
		env.inventory.respondWith(200, hostRecords(1, "y"))
		env.advanceClock(time.Second)
		patch(ctx, o, annotation(fleetmanagementv1alpha1.AnnotationFetchNow, "1"))
		eventually(env, env.remoteAttributes(collectorID(0))).Should(Equal(map[string]string{"team": "y"}))
		eventually(env, func() string { return env.getSync(ctx, "cmdb").Status.HandledFetchNow }).Should(Equal("1"))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1")) // an unfinished sync fetches again after a restart
		env.restartManager(ctx)
		env.reconcileSync("cmdb")
		Expect(env.countFetches()).To(Equal(2))

		patch(ctx, o, `{"spec": {"paused": true}}`)
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Paused 1"))
		Expect(env.getSync(ctx, "cmdb").Status.NextSyncTime).To(BeNil())
		writes := env.writes()
		env.advanceClock(untilNextFetch)
		env.reconcileSync("cmdb")
		env.restartManager(ctx)
		env.reconcileSync("cmdb")
		env.reconcileCollectors("c-0")
		Expect(env.countFetches()).To(Equal(2))
		Expect(env.countCollectorsWithTeam()).To(Equal(1), "existing attributes are kept")
		Expect(env.writes().Since(writes)).To(BeEmpty())
		patch(ctx, o, `{"spec": {"paused": false}}`)
		eventually(env, env.countFetches).Should(Equal(3), "the fetch is due")
	})

	It("is not read again when a dry run ends", func(ctx SpecContext) {
		env.inventory.respondWith(200, hostRecords(1, "x"))
		env.createCollectors(ctx, 1)
		o := env.newSync("cmdb", func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
			o.Annotations = map[string]string{fleetmanagementv1alpha1.AnnotationDryRun: fleetmanagementv1alpha1.DryRunRedacted}
		})
		env.create(ctx, o)
		env.startManager(ctx)
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/DryRun 0"))
		Expect(env.getSync(ctx, "cmdb").Status.Sample).To(Equal([]fleetmanagementv1alpha1.OwnedKeys{{CollectorID: collectorID(0), Attributes: map[string]string{"team": "(redacted)"}}}))
		eventually(env, env.collectorReady(ctx, "c-0")).Should(Equal("True/Synced"))
		Expect(env.countCollectorsWithTeam()).To(BeZero())
		patch(ctx, o, annotation(fleetmanagementv1alpha1.AnnotationDryRun, "false"))
		eventually(env, env.countCollectorsWithTeam).Should(Equal(1))
		Expect(env.countFetches()).To(Equal(1), "the records are in memory")
		Expect(env.getSync(ctx, "cmdb").Status.Sample).To(BeEmpty())
	})

	It("is read with the current Secret, if a Role grants access to the Secret", Label("scenario"), func(ctx SpecContext) {
		env.missingPermission = "secrets"
		env.inventory.respondWith(200, hostRecords(1, "x"))
		env.createCollectors(ctx, 1)
		env.create(ctx, env.newSync("cmdb", withSecret("token")))
		env.allowSecret(ctx, "other")
		env.startManager(ctx)
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("False/SecretUnreadable 0"))
		Expect(env.syncMessage(ctx, "cmdb")).To(match.Substrings("Role", "resourceName", "token", "system:serviceaccount:"))
		env.allowSecret(ctx, "token")
		fetch := func() string {
			env.advanceClock(syncInterval)
			env.reconcileSync("cmdb")
			return env.syncMessage(ctx, "cmdb")
		}
		eventually(env, fetch).Should(match.Substrings("Secret token", "not exist", "spec.source.secretRef", env.namespace))
		Expect(env.countFetches()).To(BeZero())
		secret := env.createSecret(ctx, "token", "glsa_first")
		eventually(env, func() string { fetch(); return env.syncStatus(ctx, "cmdb")() }).Should(Equal("True/Synced 1"))
		Expect(env.inventory.lastAuthorization()).To(Equal("Bearer glsa_first"))
		patch(ctx, secret, `{"stringData": {"bearer-token": "glsa_second"}}`)
		eventually(env, func() string { fetch(); return env.inventory.lastAuthorization() }).Should(Equal("Bearer glsa_second"))
		Expect(env.requests.Reads()).NotTo(Or(HaveKey("list secrets"), HaveKey("watch secrets")))
	})

	It("is not read unless the manager's options allow its address and Secret", func(ctx SpecContext) {
		env.options.Fleet.Sources.AllowCIDRs, env.options.Fleet.Sources.SecretSelector = "", fleetmanagementv1alpha1.LabelExternalSource+"=true"
		env.createSecret(ctx, "token", "glsa_first")
		env.allowSecret(ctx, "token")
		env.create(ctx, env.newSync("address"), env.newSync("secret-without-label", withSecret("token")),
			env.newSync("secret-in-other-namespace", withSecret("token"), func(o *fleetmanagementv1alpha1.ExternalAttributeSync) {
				o.Spec.Source.SecretRef.Namespace = "kube-system"
			}))
		env.startManager(ctx)
		eventually(env, env.syncStatus(ctx, "address")).Should(Equal("False/SourceFailed 0"))
		Expect(env.syncMessage(ctx, "address")).To(ContainSubstring("CANDOR_EXTERNAL_SOURCE_ALLOW_CIDRS"))
		eventually(env, env.syncStatus(ctx, "secret-without-label")).Should(Equal("False/SecretUnreadable 0"))
		Expect(env.syncMessage(ctx, "secret-without-label")).To(ContainSubstring("--external-source-secret-label-selector"))
		eventually(env, env.syncStatus(ctx, "secret-in-other-namespace")).Should(Equal("False/SecretUnreadable 0"))
		Expect(env.syncMessage(ctx, "secret-in-other-namespace")).To(ContainSubstring("spec.source.secretRef.namespace"))
		Expect(env.countFetches()).To(BeZero())
	})

	It("causes one status update if the records have not changed", func(ctx SpecContext) {
		env.inventory.etag = `"v1"`
		env.inventory.respondWith(200, hostRecords(1, "x"))
		env.createCollectors(ctx, 1)
		env.create(ctx, env.newSync("cmdb"))
		env.startManager(ctx)
		eventually(env, env.countCollectorsWithTeam).Should(Equal(1))
		eventually(env, env.collectorReady(ctx, "c-0")).Should(Equal("True/Synced"))
		eventually(env, env.syncStatus(ctx, "cmdb")).Should(Equal("True/Synced 1"))
		env.advanceClock(time.Minute)
		env.reconcileSync("cmdb")
		writes, requests := env.writes(), len(env.fleetRequests())
		env.advanceClock(untilNextFetch)
		env.reconcileSync("cmdb")
		env.reconcileSync("cmdb")
		env.reconcileCollectors("c-0")
		Expect(env.writes().Since(writes)).To(Equal(kube.Counts{"update externalattributesyncs/status": 1}))
		Expect(env.fleetRequests()).To(HaveLen(requests))
		Expect(env.countFetches()).To(Equal(2))
		Expect(env.metric("fleet_external_sync_fetches_total", "kind", "HTTP", "outcome", "unchanged")()).To(Equal(1.0))
		Expect(env.metric("fleet_external_sync_records")()).To(Equal(1.0))
		Expect(env.metric("fleet_external_sync_owned_keys")()).To(Equal(1.0))
		Expect(env.metric("fleet_external_syncs_stalled")()).To(Equal(0.0))
	})
})

// The API server must accept even the largest status, because the attributes are not set until the status has been stored.
var _ = DescribeTable("The API server accepts the largest status.ownedKeys with", Label("scenario"), func(ctx SpecContext, id, key, value string, keys int) {
	env := newSyncEnvironment(ctx)
	o := env.newSync("cmdb")
	env.create(ctx, o)
	collectorAttributes := map[string]string{}
	for k := range keys {
		collectorAttributes[fmt.Sprintf("%s%02d", key, k)] = value
	}
	ownedKeys := func(collectors int) (owned []fleetmanagementv1alpha1.OwnedKeys, truncated bool) {
		attributes := extsync.Attributes{}
		for n := range collectors {
			attributes[fmt.Sprintf("%s%04d", id, n)] = collectorAttributes
		}
		return extsync.OwnedKeys(attributes)
	}
	largest := sort.Search(1000, func(n int) bool {
		_, truncated := ownedKeys(n + 1)
		return truncated
	})
	o.Status.OwnedKeys, _ = ownedKeys(largest)
	Expect(o.Status.OwnedKeys).NotTo(BeEmpty())
	Expect(cluster.Client.Status().Update(ctx, o)).To(Succeed(), "%d collectors", len(o.Status.OwnedKeys))
},
	Entry("plain text", "edge-", "team-", strings.Repeat("x", 100), 5),
	Entry("characters that JSON escapes", "edge-", "team-", strings.Repeat("<", 1000), 1),
	Entry("control characters", "edge-", "team-", strings.Repeat("\x00", 1000), 1),
	Entry("long IDs", strings.Repeat("x", 500), "team-", "x", 1),
	Entry("long IDs that JSON escapes", strings.Repeat("<", 500), "team-", "x", 1),
	Entry("IDs with quotes", strings.Repeat(`"`, 500), "team-", "x", 1),
	Entry("long non-ASCII IDs", strings.Repeat("界", 500), "team-", "x", 1),
	Entry("many keys", "e", "k", "", 100),
	Entry("many long keys", "e", strings.Repeat("<", 98), "", 100),
)
