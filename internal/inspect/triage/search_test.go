// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
)

// scanTime is the day of the reports that builder returns.
var scanTime = time.Date(2026, 11, 1, 12, 0, 0, 0, time.UTC)

const xz = "CVE-2024-3094"

func newReport(kind, name string, ids ...string) *unstructured.Unstructured {
	entries := []any{}
	for _, id := range ids {
		entries = append(entries, builder.Vulnerability(id, "xz", "CRITICAL"))
	}
	return builder.VulnerabilityReport("team-a", kind, name, "app", entries)
}

// newCopy returns a PolicyReport as trivy-operator-polr-adapter writes it.
func newCopy(kind, name, id string) *unstructured.Unstructured {
	results := []any{builder.Result("Trivy Vulnerability", id, "", "fail", "critical")}
	return builder.PolicyReport("team-a", name, results, builder.Scope(kind, name))
}

func controlledBy(owner string) []metav1.OwnerReference {
	kind, name, _ := strings.Cut(owner, "/")
	return []metav1.OwnerReference{{APIVersion: "serving.knative.dev/v1", Kind: kind, Name: name, Controller: new(true)}}
}

// newRevision returns a resource with the container "app". owner has the form KIND/NAME.
func newRevision(kind, name, owner string, replicas int64) *unstructured.Unstructured {
	o := &unstructured.Unstructured{Object: map[string]any{"kind": kind, "spec": map[string]any{
		"replicas": replicas, "template": map[string]any{"spec": map[string]any{"containers": []any{map[string]any{"name": "app"}}}},
	}}}
	o.SetNamespace("team-a")
	o.SetName(name)
	o.SetOwnerReferences(controlledBy(owner))
	return o
}

// newPod returns a pod whose container "app" runs an image with a digest that repeats digit. Reports use the digit "a".
func newPod(name, owner, digit string) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: name, OwnerReferences: controlledBy(owner)},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "nginx:1.27"}}},
		Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
			{Name: "app", ImageID: "nginx@sha256:" + strings.Repeat(digit, 64)},
		}},
	}
}

// newFindingWithEntry returns a Finding for the "web" Deployment that lists one of its total entries.
func newFindingWithEntry(provider string, total int32, id string, changes ...findingOption) candorv1alpha1.Finding {
	return newFinding("web", "CRITICAL", append(changes, func(f *candorv1alpha1.Finding) {
		f.Spec.Source.Provider, f.Spec.Evidence.Total = provider, total
		f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: id, Severity: "CRITICAL", Package: "xz", InstalledVersion: "5.6.0"}}
	})...)
}

// unlisted is a kind that the user cannot list.
type unlisted string

// fill adds the resources to a Search, and returns the Findings among them.
func fill(s *Search, resources []any) (list []candorv1alpha1.Finding) {
	for _, resource := range resources {
		switch r := resource.(type) {
		case unlisted:
			s.MarkListedIn(string(r), func(string) bool { return false })
		case candorv1alpha1.Finding:
			list = append(list, r)
		case *corev1.Pod:
			s.Add(NewPodPart(r))
		case *unstructured.Unstructured:
			types := SearchedReportTypes()
			if i := slices.IndexFunc(types, func(t findings.ReportType) bool { return t.Kind == r.GroupVersionKind() }); i >= 0 {
				s.Add(NewReportPart(types[i], r))
			} else {
				s.Add(NewObjectPart(r))
			}
		}
	}
	return list
}

func runSearch(t *testing.T, q Query, s *Search, list []candorv1alpha1.Finding) Result {
	NewWithT(t).Expect(s.Prepare(t.Context(), list, scanTime)).To(Succeed())
	return s.Run(q, func(string, string) bool { return true })
}

// search returns the matches, and the warnings of both the search and its basis.
func search(t *testing.T, text string, resources ...any) (found, warnings []string) {
	t.Helper()
	s, q := NewSearch(), ParseQuery(text)
	s.Keep = q.Keep()
	result := runSearch(t, q, s, fill(s, resources))
	occurrences, warnings := result.Occurrences, result.Warnings
	basis := readBasis(t, resources...)
	for _, c := range basis.Unscanned() {
		warnings = append(warnings, fmt.Sprintf("%s in namespace %s, container %s: %s", c.Workload(), c.Namespace, c.Container.Container, c.Remedy))
	}
	if len(basis.Stale) > 0 {
		warnings = append(warnings, basis.DescribeStale())
	}
	for _, o := range occurrences {
		found = append(found, strings.TrimSpace(strings.Join([]string{o.Workload, o.Container, o.Package, o.Installed}, " ")))
	}
	return found, warnings
}

func TestSearch(t *testing.T) {
	const inReport, inFinding, other = "Deployment/web app xz 1.0.0", "Deployment/web app xz 5.6.0", "CVE-2020-0001"
	rs := func(name string, replicas int64) any {
		return newRevision("ReplicaSet", name, "Deployment/web", replicas)
	}
	withReason := func(f *candorv1alpha1.Finding) { f.Spec.ObservedReason = "Pod web-a still runs the old image." }
	markStale := func(f *candorv1alpha1.Finding) { f.Spec.Observed = candorv1alpha1.OutcomeStale }
	invalid, anonymous := newReport("StatefulSet", "db", xz), newReport("StatefulSet", "db", xz)
	invalid.Object["report"] = "invalid"
	anonymous.SetLabels(nil)
	anonymous.SetAnnotations(nil)
	anonymous.SetOwnerReferences(nil)
	clean := newReport("Deployment", "web", other)
	for name, test := range map[string]struct {
		resources []any
		want      []string
		warns     bool
	}{
		"the newest revision": {
			[]any{rs("web-1", 0), rs("web-2", 1), newReport("ReplicaSet", "web-1", other), newReport("ReplicaSet", "web-2", xz)},
			[]string{inReport},
			false,
		},
		"an old revision with replicas": {
			[]any{rs("web-1", 3), rs("web-2", 1), newReport("ReplicaSet", "web-1", xz), newReport("ReplicaSet", "web-2")}, []string{inReport}, false,
		},
		"an old revision without replicas": {
			[]any{rs("web-1", 0), rs("web-2", 1), newReport("ReplicaSet", "web-1", xz), newReport("ReplicaSet", "web-2")}, nil, false,
		},
		"a deleted revision":                    {[]any{newReport("ReplicaSet", "web-1", xz)}, nil, false},
		"a running revision without a report":   {[]any{rs("web-1", 3), rs("web-2", 1), newReport("ReplicaSet", "web-2")}, nil, true},
		"a report about an old revision only":   {[]any{rs("web-1", 0), rs("web-2", 1), newReport("ReplicaSet", "web-1", xz)}, nil, true},
		"a workload that was never scanned":     {[]any{newPod("db-0", "StatefulSet/db", "a")}, nil, true},
		"a pod with an image that is unscanned": {[]any{withImage(newPod("db-0", "StatefulSet/db", "b"), "nginx:1.26"), newReport("StatefulSet", "db")}, nil, true},
		"a pod of a custom resource": {
			[]any{newPod("kafka-0", "StrimziPodSet/kafka", "a"), newReport("Pod", "kafka-0", xz)},
			[]string{"StrimziPodSet/kafka app xz 1.0.0"},
			false,
		},
		"a DeploymentConfig": {
			[]any{newRevision("ReplicationController", "shop-1", "DeploymentConfig/shop", 1), newReport("ReplicationController", "shop-1", xz)},
			[]string{"DeploymentConfig/shop app xz 1.0.0"},
			false,
		},
		"a Knative Service": {
			[]any{
				newRevision("Deployment", "hello-00001-deployment", "Revision/hello-00001", 1),
				newRevision("ReplicaSet", "hello-a", "Deployment/hello-00001-deployment", 1), newReport("ReplicaSet", "hello-a", xz),
			},
			[]string{"Service/hello app xz 1.0.0"},
			false,
		},
		"an adapter's copy": {[]any{newCopy("StatefulSet", "db", xz)}, []string{"StatefulSet/db"}, false},
		"an adapter's copy and its original": {
			[]any{newCopy("Deployment", "web", xz), newReport("Deployment", "web", xz)}, []string{inReport}, false,
		},
		"an invalid copy":                 {[]any{newCopy("StatefulSet", "db", "")}, nil, true},
		"a partial report":                {[]any{newReport("Deployment", "web", "", xz)}, []string{inReport}, true},
		"a partial report without the ID": {[]any{newReport("Deployment", "web", "", other)}, nil, true},
		"an invalid report":               {[]any{invalid}, nil, true},
		"a report without a resource":     {[]any{anonymous}, nil, true},
		"a report about a scan Job":       {[]any{newReport("Job", "scan-vulnerabilityreport-abc", xz)}, nil, false},
		"unlisted owners": {
			[]any{unlisted("ReplicaSet"), unlisted("Pod"), newReport("ReplicaSet", "web-1", xz), newReport("Pod", "kafka-0", xz)},
			[]string{"Pod/kafka-0 app xz 1.0.0", "ReplicaSet/web-1 app xz 1.0.0"},
			false,
		},
		"a Finding without a report": {[]any{newFindingWithEntry("trivy", 1, xz)}, []string{inFinding}, true},
		"a Finding and its report": {
			[]any{newReport("Deployment", "web", xz), newFindingWithEntry("trivy", 1, xz)}, []string{inReport}, false,
		},
		"an outdated Finding":             {[]any{clean, newFindingWithEntry("trivy", 1, xz)}, nil, false},
		"a Finding from another provider": {[]any{clean, newFindingWithEntry("webhook", 1, xz)}, []string{inFinding}, false},
		"a Finding with a reason":         {[]any{clean, newFindingWithEntry("trivy", 1, xz, withReason)}, []string{inFinding}, true},
		"a Finding with a reason only":    {[]any{clean, newFindingWithEntry("trivy", 1, other, withReason)}, nil, true},
		"a Finding during a rollout": {
			[]any{rs("web-1", 3), rs("web-2", 1), newReport("ReplicaSet", "web-2"), newFindingWithEntry("trivy", 1, xz)}, []string{inFinding}, true,
		},
		"a stale Finding":                   {[]any{newFindingWithEntry("trivy", 1, xz, markStale)}, []string{inFinding}, true},
		"a truncated Finding":               {[]any{newFindingWithEntry("policyreport", 30, other)}, nil, true},
		"a truncated Finding with a report": {[]any{clean, newFindingWithEntry("trivy", 30, other)}, nil, false},
		"an exploit in a truncated Finding": {
			[]any{newFindingWithEntry("policyreport", 30, other, withExploits(xz))}, []string{"Deployment/web app"}, false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			found, warnings := search(t, xz, test.resources...)
			g.Expect(found).To(Equal(test.want))
			if test.warns {
				g.Expect(warnings).To(ConsistOf(golden.Message(t)))
			} else {
				g.Expect(warnings).To(BeEmpty())
			}
		})
	}
}

func TestANeighborsReportConfirmsAStaleFindingButIsNoScan(t *testing.T) {
	g := NewWithT(t)
	stale := newFindingWithEntry("trivy", 1, xz, func(f *candorv1alpha1.Finding) { f.Spec.Observed = candorv1alpha1.OutcomeStale })
	workload := []any{stale, newRevision("ReplicaSet", "web-1", "Deployment/web", 1), newPod("web-1-a", "ReplicaSet/web-1", "a")}

	found, warnings := search(t, xz, append(workload, newReport("StatefulSet", "db", xz))...)
	g.Expect(found).To(HaveExactElements("Deployment/web app xz 1.0.0", "StatefulSet/db app xz 1.0.0"))
	g.Expect(warnings).To(ConsistOf(ContainSubstring("has no vulnerability report"), HaveSuffix("Check that the scanner is running.")))

	_, warnings = search(t, xz, append(workload, newReport("ReplicaSet", "web-1", xz))...)
	g.Expect(warnings).To(ConsistOf(HaveSuffix("kubectl candor why FINDING")), "with its own report, the scanner is not suspected")
}

func TestSearchAcceptsIDsAsTheyAreTyped(t *testing.T) {
	for _, id := range []string{"cve-2024-3094", " CVE-2024-3094 ", "2024-3094"} {
		found, _ := search(t, id, newReport("StatefulSet", "db", xz, "CVE-2024-30940"))
		NewWithT(t).Expect(found).To(Equal([]string{"StatefulSet/db app xz 1.0.0"}), id)
	}
}

func TestAnOccurrenceIsExploitedInAnyLetterCase(t *testing.T) {
	for listed, reported := range map[string]string{xz: strings.ToLower(xz), strings.ToLower(xz): xz} {
		f := newFindingWithEntry("trivy", 1, listed, func(f *candorv1alpha1.Finding) {
			f.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: listed}}
		})
		s := NewSearch()

		result := runSearch(t, ParseQuery(xz), s, fill(s, []any{f, newReport("StatefulSet", "db", reported)}))
		NewWithT(t).Expect(result.Occurrences).To(And(HaveLen(2), HaveEach(HaveField("IsExploited", true))), reported)
	}
}

func TestTheNumberOfWarningsIsLimited(t *testing.T) {
	var idle []any
	for i := range maxGaps + 2 {
		idle = append(idle, newRevision("StatefulSet", fmt.Sprint("db-", i), "", 0))
	}
	_, warnings := search(t, xz, idle...)
	NewWithT(t).Expect(warnings[maxGaps:]).To(Equal([]string{"2 more containers could not be fully searched."}))
}

func TestSearchFindsPackagesImagesAndWorkloads(t *testing.T) {
	db := builder.VulnerabilityReport("team-a", "StatefulSet", "db", "app", []any{builder.Vulnerability("CVE-2025-70001", "org.acme:Logger-core", "LOW")})
	const inDB, inWeb = "StatefulSet/db app org.acme:Logger-core 1.0.0", "Deployment/web app xz 1.0.0"
	for query, want := range map[string][]string{
		"logger": {inDB}, "deployment/web": {inWeb}, "nginx:1.27": {inWeb, inDB}, "2025-70001, " + xz: {inWeb, inDB}, "CVE-2025-7000": nil, "zlib": nil,
	} {
		found, _ := search(t, query, db, newReport("Deployment", "web", xz))
		NewWithT(t).Expect(found).To(Equal(want), query)
	}
}

func TestEveryWordMustMatch(t *testing.T) {
	const parser, tls = "CVE-2025-70011", "CVE-2026-70012"
	report := func(namespace, name, version string) any {
		return builder.VulnerabilityReport(namespace, "StatefulSet", name, "app", []any{
			builder.PackageVulnerability(parser, "HIGH", "maven", "org.acme:Parser-core", version, ""),
			builder.PackageVulnerability(tls, "HIGH", "deb", "libtls", "3.0.9-1", ""),
			builder.PackageVulnerability("GHSA-jqwq-x6h5-x525", "HIGH", "npm", "left", "1.0.0", ""),
		})
	}
	resources := []any{report("billing", "ledger", "4.18.1"), report("shop", "cart", "4.21.0")}
	for text, want := range map[string]int{
		"parser 4.18": 1, "4.18 PARSER": 1, "parser 4.19": 0, "cart parser": 1, "billing": 3, "billing cart": 0, "billing, cart": 6,
		"70012": 2, "CVE-2026": 2, "cve-2026-": 2, tls + " shop": 1, tls + " " + parser + " shop": 2, tls + " parser": 0, "nginx:1.27 libtls": 2,
		"jq": 0, "jqwq": 2,
	} {
		found, _ := search(t, text, resources...)
		NewWithT(t).Expect(found).To(HaveLen(want), text)
	}
}

func TestAStaleFindingAnswersWithItsWholeHistory(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH", scanned(-40, high("CVE-2025-70001"), high(xz)), scanned(-35, high(xz), high("CVE-2025-70002")))
	f.Spec.Observed = candorv1alpha1.OutcomeStale
	found := runSearch(t, ParseQuery("team-a"), NewSearch(), []candorv1alpha1.Finding{f}).Occurrences
	g.Expect(found).To(And(HaveExactElements(HaveField("ID", xz), HaveField("ID", "CVE-2025-70002")), HaveEach(HaveField("IsLastKnown", true))))
}

func TestAFormerIDLeadsToTheCurrentOne(t *testing.T) {
	const former = "GHSA-rxwq-x6h5-x525"
	f := newFinding("web", "HIGH")
	f.Spec.Tracking.RenamedIDs = []candorv1alpha1.RenamedID{{ID: xz, FormerID: former}}
	aliases := Aliases{}
	aliases.AddFindings(f)
	NewWithT(t).Expect(ParseQuery(former).WithAliases(aliases).matchesID(xz)).To(BeTrue())
	NewWithT(t).Expect(ParseQuery(xz).WithAliases(aliases).matchesID(former)).To(BeTrue())
}

func TestAVendorsIDIsKnownIfAReportOrARecordedFixHasIt(t *testing.T) {
	const fixed, reported, unknown = "alas2-2024-2612", "elsa-2024-1234", "euvd-2021-34768"
	s := NewSearch()
	fill(s, []any{newRevision("ReplicaSet", "web-1", "Deployment/web", 1), newReport("ReplicaSet", "web-1", "ELSA-2024-1234")})
	f := newFinding("api", "HIGH", scanned(-40, high("ALAS2-2024-2612"), high(xz)), scanned(-35, high(xz)))
	runSearch(t, ParseQuery(fixed), s, []candorv1alpha1.Finding{f})

	everywhere := func(string, string) bool { return true }
	NewWithT(t).Expect(s.SelectUnknown([]string{fixed, reported, unknown}, everywhere)).To(ConsistOf(unknown))
}

func TestAnyIDInAReportOrAHistoryCanBeTheAliasOfACVE(t *testing.T) {
	const former = "GHSA-rxwq-x6h5-x525"
	for ids, want := range map[[2]string]bool{{xz, xz}: true, {former, xz}: false, {xz, former}: false} {
		s := NewSearch()
		fill(s, []any{newRevision("ReplicaSet", "web-1", "Deployment/web", 1), newReport("ReplicaSet", "web-1", ids[0])})
		f := newFinding("api", "HIGH", scanned(-40, high(ids[1])), scanned(-35, high("CVE-2025-70002")))
		runSearch(t, ParseQuery(xz), s, []candorv1alpha1.Finding{f})
		NewWithT(t).Expect(s.HasOnlyCVEs()).To(Equal(want), "%v", ids)
	}
}

func TestAnInjectedContainerIsNotBlamedOnARollout(t *testing.T) {
	_, warnings := search(t, xz, newRevision("ReplicaSet", "web-1", "Deployment/web", 1), newReport("ReplicaSet", "web-1"),
		withSidecar(newPod("web-1-a", "ReplicaSet/web-1", "a")))
	NewWithT(t).Expect(warnings).To(ConsistOf(ContainSubstring("container proxy: The image is injected")))
}

func TestOnlyWellKnownIDsHaveAnAdvisoryURL(t *testing.T) {
	for id, want := range map[string]string{
		"cve-2024-3094": "https://nvd.nist.gov/vuln/detail/" + xz, "GHSA-rxwq-x6h5-x525": "https://github.com/advisories/GHSA-rxwq-x6h5-x525",
		"GO-2025-3420": "https://osv.dev/vulnerability/GO-2025-3420", xz + "/../x": "", xz + "\n": "", "KSV014": "",
	} {
		NewWithT(t).Expect(findings.AdvisoryURL(id)).To(Equal(want), id)
	}
}

func TestSearchAcceptsSeveralIDsAndDigests(t *testing.T) {
	db, digest := newPod("db-0", "StatefulSet/db", "a"), strings.Repeat("a", 64)
	for text, want := range map[string]int{
		"CVE-2020-0001 " + xz: 1, xz + "\nCVE-2020-0001": 1, "CVE-2020-0001, xz": 1, "CVE-2020-0001 xz": 0, "CVE-2020-0001 CVE-2020-0002": 0,
		"sha256:" + digest: 1, "nginx@sha256:" + digest: 1, digest[:12]: 1, "aaa": 0, "sha256:" + strings.Repeat("b", 64): 0,
	} {
		found, _ := search(t, text, db, newReport("StatefulSet", "db", xz))
		NewWithT(t).Expect(found).To(HaveLen(want), text)
	}
	NewWithT(t).Expect(ParseQuery("Exploit of " + xz).matchesID("Exploit of " + xz)).To(BeTrue())
}

func TestSearchAcceptsTheSpellingsOfOtherTools(t *testing.T) {
	report := builder.VulnerabilityReport("team-a", "Deployment", "web", "app", []any{
		builder.PackageVulnerability(xz, "HIGH", "deb", "curl", "1:7.88.1-10+deb12u4", ""),
		builder.PackageVulnerability("GHSA-rxwq-x6h5-x525", "HIGH", "npm", "ws", "8.20.0", ""),
		builder.PackageVulnerability("CVE-2025-70002", "HIGH", "npm", "aws-sdk", "2.0.0", ""),
		builder.PackageVulnerability("CVE-2025-70003", "HIGH", "pypi", "Flask-Cors", "4.0.0", ""),
		builder.PackageVulnerability("CVE-2025-70004", "HIGH", "maven", "org.yaml:snakeyaml", "1.33", ""),
	})
	for want, queries := range map[int][]string{
		5: {
			"docker.io/nginx:1.27", "docker.io/nginx", "index.docker.io/nginx", "registry-1.docker.io/library/nginx",
			"deploy/web", "deployments.apps/web", "team-a/deploy/web", "team-a",
		},
		2: {"pkg:npm/*"},
		1: {
			"curl@7.88.1-10", "curl@1:7.88.1-10+deb12u4", "pkg:deb/debian/curl", "pkg:npm/ws", "pkg:npm/ws@8.20.0", "ws@v8.20", "flask_cors",
			"pkg:maven/org.yaml/snakeyaml", "snakeyaml@1.33", "CVE\u20112024\u20113094", "2024\u20133094", "CVE 2024 3094", "cve,2024,3094",
			"GHSA\u2212rxwq\u2212x6h5\u2212x525",
			xz + ".", "(" + xz + ")", "( " + xz + " )", "“" + xz + "”:", "CVE-2020-0001/" + xz, "`snakeyaml`.",
			findings.AdvisoryURL(xz), findings.AdvisoryURL("GHSA-rxwq-x6h5-x525"), "https://example.com/cve?id=" + xz + "#top",
			"snakeyaml-1.33.jar", "BOOT-INF/lib/snakeyaml-1.33.jar", "aws-sdk-2.0.0.tgz", "Flask_Cors-4.0.0-py3-none-any.whl",
		},
		0: {
			"docker.io/nginx:1.26", "quay.io/nginx", "sts/web", "team-b/deploy/web", "curl@7.88.2", "ws@8.2", "pkg:pypi/ws",
			"pkg:maven/org.other/snakeyaml", "CVE 2024 30940", "snakeyaml-1.3.jar", findings.AdvisoryURL(xz + "0"), "(...)",
		},
	} {
		for _, query := range queries {
			found, _ := search(t, query, report)
			NewWithT(t).Expect(found).To(HaveLen(want), query)
		}
	}
	NewWithT(t).Expect(ParseQuery("Shell \u2013 root").matchesID("Shell \u2013 root")).To(BeTrue())
}

func TestAnEmptyAnswerNamesTheSearchedFieldsUnlessTheQueryIsAnID(t *testing.T) {
	NewWithT(t).Expect(ParseQuery("Log4Shell").DescribeNoMatch()).To(ContainSubstring("but not titles"))
	for _, id := range []string{xz, "RHSA-2024:1234", "SUSE-SU-2024:1234-1", "GO-2025-3420"} {
		q := ParseQuery(findings.AdvisoryURL(id))
		NewWithT(t).Expect(q.matchesID(id)).To(BeTrue(), id)
		NewWithT(t).Expect(q.DescribeNoMatch()).To(BeEmpty(), id)
	}
}
