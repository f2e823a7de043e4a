// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	testingclock "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/inspect/ui"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/scans"
)

var noon = time.Date(2026, 11, 2, 12, 0, 0, 0, time.UTC)

// paths has each page and both exports, also with parameters that name another namespace.
var paths = []string{
	"", "findings?state=all", "vulnerabilities?state=all", "images", "coverage", "exceptions", "pipelines", "search?q=xz", "search?q=app",
	"vulnerability?id=CVE-2026-90000", "vulnerability?id=CVE-2026-90005", "finding?name=mine/app-0", "finding?name=other-0/app-0",
	"?namespace=other-0", "?owner=owner-other-0", "coverage?namespace=other-1", "search?q=other", "missing", "?cluster=x",
	"vulnerabilities.csv", "report.html", "vulnerabilities.csv?namespace=other-0", "report.html?namespace=other-0",
	"pipelines?namespace=other-0", "vulnerabilities.csv?since=2026-01-01", "finding?name=app-0", "updates", "updates?namespace=other-0",
}

func kindNamed(name string) *load.Kind {
	for _, k := range load.AllKinds {
		if k.Kind == name {
			return k
		}
	}
	panic(name)
}

func newFinding(namespace, name string, entries ...findings.Entry) *candorv1alpha1.Finding {
	f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: map[string]string{
		candorv1alpha1.LabelState: "open", candorv1alpha1.LabelSeverity: "CRITICAL", candorv1alpha1.LabelOwner: "owner-" + namespace,
	}}}
	f.Spec.Source = candorv1alpha1.Source{
		Provider: "trivy", Kind: "StatefulSet", Name: name, Container: "nginx", RefKind: "VulnerabilityReport", RefName: name,
	}
	f.Spec.Severity, f.Spec.Summary = "CRITICAL", "Vulnerabilities in "+namespace
	f.Spec.Evidence = &candorv1alpha1.Evidence{
		Digest: name, Total: int32(len(entries)), Artifact: candorv1alpha1.Artifact{Repository: "library/nginx", Tag: "1.27"},
	}
	for _, e := range entries {
		f.Spec.Evidence.Top = append(f.Spec.Evidence.Top, candorv1alpha1.Entry{ID: e.ID, Severity: e.Rank.String(), Package: e.Package})
	}
	filter := policy.Filter{MinRank: findings.Low}
	f.Spec.History = history.Update(nil, history.Scan{
		Entries: entries, Unsuppressed: entries, Filter: filter, HasVersions: true, Close: scans.CloseAs(candorv1alpha1.OutcomeResolved),
	}, noon.AddDate(0, 0, -10*len(entries))).History
	return f
}

// testStore fills a store through the decoders that the watches use.
type testStore struct {
	store
	*WithT
}

func newTestStore(t *testing.T) testStore {
	s := testStore{newStore(), NewWithT(t)}
	for _, table := range s.store {
		table.replace(listed, nil)
	}
	return s
}

func (s testStore) add(k *load.Kind, object any) {
	data, err := json.Marshal(object)
	s.Expect(err).NotTo(HaveOccurred())
	i, err := decodeItem(k, sparse.NewDecoder(bytes.NewReader(data)))
	s.Expect(err).NotTo(HaveOccurred())
	s.Expect(s.store[k].Add(i)).To(Succeed())
}

// fill adds resources of each kind to a namespace. All namespaces use the same names, IDs and images.
func (s testStore) fill(namespace string, random *rand.Rand) {
	in := metav1.ObjectMeta{Namespace: namespace, Name: "of-" + namespace}
	s.add(load.Namespaces, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace, Labels: map[string]string{"team": "label-" + namespace}}})
	for i := range 1 + random.IntN(4) {
		name := fmt.Sprint("app-", i)
		var entries []findings.Entry
		var reported []any
		for n := range 1 + random.IntN(6) {
			e := findings.Entry{ID: fmt.Sprint("CVE-2026-", 90000+n), Rank: findings.Low + findings.Rank(random.IntN(4)), Package: "xz", Fixed: "2"}
			v := builder.Vulnerability(e.ID, e.Package, e.Rank.String())
			v["title"], v["score"] = "Title from "+namespace, float64(random.IntN(100))/10
			entries, reported = append(entries, e), append(reported, v)
		}
		workload := builder.StatefulSet(namespace, name)
		s.add(load.Findings, newFinding(namespace, name, entries...))
		s.add(kindNamed("StatefulSet"), workload)
		s.add(load.Pods, builder.Pod(namespace, name+"-0", workload, "StatefulSet"))
		s.add(kindNamed("VulnerabilityReport"), builder.VulnerabilityReport(namespace, "StatefulSet", name, "nginx", reported))
	}
	s.add(load.Pods, builder.Pod(namespace, "unscanned-in-"+namespace, nil, ""))
	s.add(kindNamed("VulnerabilityReport"), builder.VulnerabilityReport(namespace, "", "broken", "nginx", []any{"invalid"}))
	s.add(kindNamed("PolicyReport"), builder.PolicyReport(namespace, in.Name, []any{"invalid"}))
	s.add(load.Findings, map[string]any{"kind": "Finding", "metadata": in, "spec": map[string]any{"summary": 1}})
	s.add(load.Policies, builder.Policy(namespace, in.Name, []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Deadlines = &candorv1alpha1.Deadlines{CriticalDays: 1 + random.Int32N(30)}
		p.Status.Omitted = []candorv1alpha1.Omission{{Reason: "Malformed", Count: 1 + random.Int32N(9)}}
	}))
	s.add(load.Suppressions, builder.Suppression(namespace, in.Name, "", func(s *candorv1alpha1.Suppression) {
		s.Spec.VulnerabilityIDs = []string{"CVE-2026-90001"}
	}))
	update := &candorv1alpha1.ImageUpdate{ObjectMeta: in}
	update.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "app-0"}}
	update.Status.Proposal = &candorv1alpha1.Candidate{Tag: "tag-" + namespace}
	s.add(load.Updates, update)
	s.add(load.Pipelines, &fleetmanagementv1alpha1.Pipeline{ObjectMeta: in})
	s.add(load.Leases, &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: triage.LeaseName}})
}

// render returns the response for each of the paths.
func (s testStore) render(t *testing.T, a access) map[string]string {
	server, responses := newServer(s.store, nil, testingclock.NewFakeClock(noon), logr.Discard()), map[string]string{}
	v, _, err := server.views.get(httptest.NewRequestWithContext(t.Context(), "GET", "/", nil), &session{access: a, accessKey: a.key()})
	s.Expect(err).NotTo(HaveOccurred())
	for _, path := range paths {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/"+path, nil)
		v.pages.Serve(w, r, r.URL.Path[1:], ui.Visit{Time: noon})
		s.Expect(w.Code).To(BeNumerically("<", 500), "%s: %s", path, w.Body)
		responses[path] = fmt.Sprint(w.Code, w.Header(), w.Body)
	}
	return responses
}

// grantAll allows each namespaced kind in some namespaces.
func grantAll(namespaces ...string) access {
	a := access{}
	for _, k := range load.AllKinds {
		if !k.IsClusterWide {
			a[k] = load.Grant{Namespaces: namespaces}
		}
	}
	return a
}

func TestOtherNamespacesDoNotChangeAnyPage(t *testing.T) {
	for seed := range uint64(8) {
		random, a := rand.New(rand.NewPCG(seed, 0)), grantAll("mine", "shared")
		for _, k := range load.AllKinds {
			switch {
			case seed == 0 || k == load.Findings || k == load.Leases:
			case k.IsClusterWide:
				a[k] = load.Grant{IsEverywhere: random.IntN(2) == 0}
			default:
				a[k] = load.Grant{Namespaces: a[k].Namespaces[:random.IntN(3)]}
			}
		}
		render := func(others int) map[string]string {
			s, own := newTestStore(t), rand.New(rand.NewPCG(seed, 1))
			s.fill("mine", own)
			s.fill("shared", own)
			clusterPolicy := builder.ClusterPolicy("all", []string{"trivy"})
			for i := range others {
				s.fill(fmt.Sprint("other-", i), random)
				clusterPolicy.Status.Omitted = []candorv1alpha1.Omission{{Reason: "Malformed", Count: int32(others)}}
			}
			s.add(load.ClusterPolicies, clusterPolicy)
			s.add(load.OperatingPolicies, &candorv1alpha1.OperatingPolicy{Spec: candorv1alpha1.OperatingPolicySpec{OwnerLabel: "team"}})
			return s.render(t, a)
		}
		g, alone, together := NewWithT(t), render(0), render(1+random.IntN(3))
		for _, path := range paths {
			g.Expect(together[path]).To(Equal(alone[path]), "seed %d, /%s", seed, path)
		}
		g.Expect(alone["finding?name=mine/app-0"]).To(HavePrefix("200"))
		g.Expect(alone["vulnerabilities.csv"]).To(ContainSubstring("mine,StatefulSet/app-0"))
	}
}

func TestEachKindNeedsItsOwnPermission(t *testing.T) {
	s := newTestStore(t)
	s.fill("mine", rand.New(rand.NewPCG(1, 1)))
	s.fill("shared", rand.New(rand.NewPCG(1, 2)))
	renderAll := func(a access) string { return fmt.Sprint(s.render(t, a)) }
	complete := renderAll(grantAll("mine", "shared"))
	s.Expect(complete).NotTo(Or(ContainSubstring("do not have permission"), ContainSubstring("Refresh"), ContainSubstring("--context")))
	for name, text := range map[string]string{
		"Finding": "shared,StatefulSet/app-0", "SignalPolicy": "SignalPolicy shared/of-shared", "Suppression": "Suppression in shared",
		"ImageUpdate": "tag-shared", "Pipeline": "<b>of-shared</b><small>shared", "Pod": "unscanned-in-shared",
		"VulnerabilityReport": "Title from shared",
	} {
		a, k := grantAll("shared"), kindNamed(name)
		s.Expect(strings.Contains(renderAll(a), text)).To(BeTrue(), "with %s", name)
		a[k] = load.Grant{Namespaces: []string{"mine"}}
		limited := renderAll(a)
		s.Expect(strings.Contains(limited, text)).To(BeFalse(), "without %s", name)
		if k != load.Findings {
			s.Expect(limited).To(ContainSubstring("You do not have permission to list %s in namespace shared.", k))
		}
	}
}

func TestMissingAccessDoesNotLookClean(t *testing.T) {
	s := newTestStore(t)
	s.fill("mine", rand.New(rand.NewPCG(1, 1)))
	s.fill("other-0", rand.New(rand.NewPCG(1, 2)))
	a := grantAll("mine")
	a[load.Pipelines] = load.Grant{Namespaces: []string{"mine", "other-0"}}
	responses := s.render(t, a)
	for _, path := range []string{"?namespace=other-0", "vulnerabilities.csv?namespace=other-0", "report.html?namespace=other-0"} {
		s.Expect(responses[path]).To(And(HavePrefix("403"), ContainSubstring("You cannot list Findings in namespace other-0.")))
	}
	s.Expect(responses["pipelines?namespace=other-0"]).To(ContainSubstring("of-other-0"))
	s.Expect(responses["finding?name=other-0/app-0"]).To(ContainSubstring("Either you cannot list Findings in its namespace"))
	s.Expect(responses["finding?name=app-0"]).To(ContainSubstring("NAMESPACE/NAME"))
	s.Expect(responses["vulnerabilities.csv?since=2026-01-01"]).To(HavePrefix("200"))
	s.Expect(responses[""]).NotTo(ContainSubstring("Exploit information"), "it is not known to be incomplete")
}

func TestAnEmptyNamespaceIsNotCalledMissing(t *testing.T) {
	s := newTestStore(t)
	s.fill("mine", rand.New(rand.NewPCG(1, 1)))

	page := s.render(t, grantAll("mine", "empty"))[""]
	s.Expect(page).To(And(HavePrefix("200"), Not(ContainSubstring("not exist"))))
}

func TestPodsWithUnreadableReportsAreNotCalledUnscanned(t *testing.T) {
	s, a := newTestStore(t), grantAll("mine", "shared")
	s.fill("mine", rand.New(rand.NewPCG(1, 1)))
	s.fill("shared", rand.New(rand.NewPCG(1, 2)))
	a[kindNamed("VulnerabilityReport")] = load.Grant{Namespaces: []string{"mine"}}
	page := s.render(t, a)["coverage"]
	s.Expect(page).To(And(ContainSubstring("unscanned-in-mine"), ContainSubstring("In some namespaces, the pods or")))
	s.Expect(page).NotTo(ContainSubstring("unscanned-in-shared"))
}

func TestViewsAreRebuiltOnlyForTheirOwnChanges(t *testing.T) {
	s, clock, a := newTestStore(t), testingclock.NewFakeClock(noon), grantAll("mine")
	all, user := newViews(s.store, clock), &session{access: a, accessKey: a.key()}
	path, isBehind := "/", false
	get := func() (v *view) {
		var err error
		v, isBehind, err = all.get(httptest.NewRequest("GET", path, nil), user)
		s.Expect(err).NotTo(HaveOccurred())
		return v
	}
	first := get()
	s.add(load.Findings, newFinding("other", "web"))
	s.Expect(get()).To(BeIdenticalTo(first))
	pod := builder.Pod("mine", "web", nil, "")
	s.add(load.Pods, pod)
	second := get()
	s.Expect(second).NotTo(BeIdenticalTo(first))
	pod.Status.PodIP = "192.0.2.1"
	s.add(load.Pods, pod)
	s.Expect(get()).To(BeIdenticalTo(second))

	for i := range maxSmallSize + 1 {
		s.add(load.Findings, newFinding("mine", fmt.Sprint("app-", i)))
	}
	large := get()
	s.add(load.Findings, newFinding("mine", "new"))
	s.Expect(get()).To(BeIdenticalTo(large))
	s.Expect(isBehind).To(BeTrue())
	clock.Step(maxLag)
	rebuilt := get()
	s.Expect([]bool{rebuilt == large, isBehind}).To(Equal([]bool{false, false}))

	s.add(load.Findings, newFinding("mine", "linked"))
	path = "/?refresh=true"
	s.Expect(get()).To(BeIdenticalTo(rebuilt), "a refresh cannot cause one build after another")
	clock.Step(minLag)
	s.Expect(get()).NotTo(BeIdenticalTo(rebuilt))
}

func TestEveryUserLearnsThatTheViewIsBehindOrTheManagerHasStopped(t *testing.T) {
	s, clock, a := newTestStore(t), testingclock.NewFakeClock(noon), grantAll("mine")
	s.add(load.Leases, &coordinationv1.Lease{
		ObjectMeta: metav1.ObjectMeta{Namespace: "operators", Name: triage.LeaseName},
		Spec:       coordinationv1.LeaseSpec{HolderIdentity: new("pod-1"), LeaseDurationSeconds: new(int32(15)), RenewTime: new(metav1.NewMicroTime(noon))},
	})
	all := newViews(s.store, clock)
	get := func(path string, isBehind bool) string {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/"+path, nil)
		v, _, err := all.get(r, &session{access: a, accessKey: a.key()})
		s.Expect(err).NotTo(HaveOccurred())
		v.pages.Serve(w, r, r.URL.Path[1:], ui.Visit{Time: clock.Now(), IsBehind: isBehind})
		return w.Body.String()
	}
	const stopped, behind = "The manager is not running", "The cluster has changed since"
	s.Expect(get("", false)).NotTo(Or(ContainSubstring(stopped), ContainSubstring(behind)))
	clock.Step(16 * time.Second)
	for _, path := range paths {
		if isRefused := strings.Contains(path, "namespace=other") || strings.Contains(path, "cluster="); !isRefused {
			s.Expect(get(path, true)).To(And(ContainSubstring(stopped), ContainSubstring(behind), Not(MatchRegexp("operators|pod-1"))), path)
		}
	}
}

func TestStoredResourcesOmitWhatNoPageShows(t *testing.T) {
	s, pipeline := newTestStore(t), &fleetmanagementv1alpha1.Pipeline{}
	pipeline.Annotations, pipeline.Spec.Contents = map[string]string{corev1.LastAppliedConfigAnnotation: "password"}, "password"
	s.add(load.Pipelines, pipeline)
	stored := s.filter(access{load.Pipelines: {IsEverywhere: true}}).items[load.Pipelines][0].Value.(client.Object)
	s.Expect(json.Marshal(stored)).NotTo(ContainSubstring("password"))
}
