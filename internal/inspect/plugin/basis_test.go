// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/inspect/ui"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/slow"
)

// fault is what is wrong with a namespace.
type fault string

const (
	healthy        fault = "healthy"
	reportsMissing fault = "reports are missing"
	findingsStale  fault = "Findings are stale"
	managerStopped fault = "the manager is stopped"
)

// latestID is in every namespace that has a fault, so an answer without it must not look final.
const latestID = "CVE-2026-99999"

// outsideTheViewRole lists the kinds that the view role in a namespace does not include.
var outsideTheViewRole = []string{"ClusterSignalPolicy", "ClusterSuppression", "VEXSource", "OperatingPolicy", "Lease", "Pipeline"}

func (s *storedResources) put(t *testing.T, kind *load.Kind, object any) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	resource := unstructured.Unstructured{Object: content}
	resource.SetGroupVersionKind(kind.GroupVersionKind)
	s.items = append(s.items, resource)
}

// newRandomNamespace returns team-a with up to four workloads, of which the first has the fault. Some have no Finding, and some seeds give
// a user who can only view the namespace.
func newRandomNamespace(t *testing.T, seed uint64, wrong fault) *storedResources {
	s, random := &storedResources{}, rand.New(rand.NewPCG(seed, 0))
	if seed%2 == 0 {
		s.forbidden = outsideTheViewRole
	}
	if seed%4 < 2 {
		s.put(t, load.Policies, builder.Policy("team-a", "default", []string{"trivy"}))
	} else {
		s.put(t, load.ClusterPolicies, builder.ClusterPolicy("default", []string{"trivy"}))
	}
	operating := &candorv1alpha1.OperatingPolicy{}
	NewWithT(t).Expect(yaml.Unmarshal([]byte(`{metadata: {name: default}, spec: {ownerLabel: team, exploitData: {kev: {}}},
  status: {conditions: [{type: ExploitDataAvailable, status: "True"}]}}`), operating)).To(Succeed())
	lease := &coordinationv1.Lease{Spec: coordinationv1.LeaseSpec{HolderIdentity: new("a"), LeaseDurationSeconds: new(int32(60))}}
	if wrong != managerStopped {
		lease.Spec.RenewTime = new(metav1.NewMicroTime(noon))
	}
	s.put(t, load.OperatingPolicies, operating)
	s.put(t, load.Leases, lease)
	s.put(t, load.Namespaces, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "team-a"}})
	for i := range 1 + random.IntN(4) {
		var entries []findings.Entry
		for n := range random.IntN(4) {
			entries = append(entries, findings.Entry{ID: fmt.Sprint("CVE-2026-9000", n), Rank: findings.Low + findings.Rank(random.IntN(4))})
		}
		if i > 0 {
			wrong = healthy
		}
		s.addWorkload(t, fmt.Sprint("app-", i), entries, wrong)
	}
	return s
}

func (s *storedResources) addWorkload(t *testing.T, name string, entries []findings.Entry, wrong fault) {
	workload, filter := builder.StatefulSet("team-a", name), policy.Filter{MinRank: findings.High}
	s.put(t, load.WorkloadKinds[slices.Index(triage.WorkloadKinds, "StatefulSet")], workload)
	pod := builder.Pod("team-a", name+"-0", workload, "StatefulSet")
	pod.Spec.Containers[0].Image = "nginx:1.27"
	s.put(t, load.Pods, pod)
	all := entries
	if wrong != healthy {
		all = append(slices.Clone(entries), findings.Entry{ID: latestID, Rank: findings.Critical})
	}
	if wrong == healthy || wrong == managerStopped {
		reported := []any{}
		for _, e := range all {
			reported = append(reported, builder.Vulnerability(e.ID, "xz", e.Rank.String()))
		}
		s.items = append(s.items, *builder.VulnerabilityReport("team-a", "StatefulSet", name, "nginx", reported, builder.UpdatedAt(noon.Add(-time.Hour))))
	}

	f, recorded := newFinding(name, "HIGH"), filter.Select(entries).Entries
	if wrong == findingsStale {
		recorded = filter.Select(all).Entries
		verify.SetObserved(&f, candorv1alpha1.OutcomeStale)
		f.Status.VerificationOutcome, f.Status.LastChangeTime = candorv1alpha1.OutcomeStale, metav1.NewTime(noon.Add(-time.Hour))
	}
	if len(recorded) == 0 || wrong == reportsMissing {
		return
	}
	f.Spec.Source.Kind, f.Spec.Source.Container, f.Spec.Selection = "StatefulSet", "nginx", "min=HIGH"
	f.Spec.Evidence.Top, f.Spec.Evidence.Total = nil, int32(len(recorded))
	f.Spec.History = history.Update(nil, history.Scan{Entries: recorded, Unsuppressed: recorded, Filter: filter}, noon.AddDate(0, 0, -20)).History
	s.put(t, load.Findings, &f)
}

// listAnswers returns what each list command, export and page shows of a namespace. Most commands that accept -A are list commands.
func listAnswers(t *testing.T, s *storedResources) map[string]string {
	answers := map[string]string{}
	arguments := map[string][]string{"cve": {latestID, "CVE-2020-0001", "nginx@1.2"}, "export": {"-o=csv", "-o=html", "-o=openvex"}}
	for _, cmd := range NewCommand("test").Commands() {
		if cmd.Flags().Lookup("all-namespaces") == nil || slices.Contains([]string{"ui", "check", "fix", "why"}, cmd.Name()) {
			continue
		}
		if cmd.Name() == "preview" { // it depends on no manager or Finding, and would download its default catalog
			continue
		}
		variants := [][]string{{}, {"-o=json"}}
		if own, hasOwn := arguments[cmd.Name()]; hasOwn {
			variants = slices.Collect(slices.Chunk(own, 1))
		}
		for _, variant := range variants {
			args := slices.Concat([]string{cmd.Name(), "-n=team-a"}, variant)
			output, messages := s.run(t, args...)
			if cmd.Name() == "export" { // the files are checked together with the pages
				output = ""
			}
			answers[strings.Join(args, " ")] = output + messages
		}
	}
	pages, err := ui.ReadPages(t.Context(), s.source("team-a"))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for _, path := range []string{
		"", "findings", "findings?q=zlib", "vulnerabilities", "vulnerabilities?state=new", "images", "coverage", "exceptions", "search?q=nginx@1.2",
		"search?q=" + latestID, "vulnerability?id=" + latestID, "finding?name=team-a/app-0", "vulnerabilities.csv", "report.html", "updates",
	} {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/"+path, nil)
		pages.Serve(w, r, r.URL.Path[1:], ui.Visit{Time: noon})
		answers["/"+path] = w.Body.String()
	}
	return answers
}

func TestEveryAnswerStatesWhatIsWrongAndNothingElse(t *testing.T) {
	slow.Scenario(t)
	summary := regexp.MustCompile(`(\d) of (\d) containers? (is|are) scanned`)
	lacksReports := func(answer string) bool {
		counts := summary.FindStringSubmatch(answer)
		return counts != nil && counts[1] != counts[2]
	}
	matches := func(pattern string) func(string) bool { return regexp.MustCompile(pattern).MatchString }
	warns := matches(`Warning|error: |unknown\.|"complete": false|class="notice( failure)?"|Pipelines|not running|Check that`)
	for wrong, isRight := range map[fault]func(answer string) bool{
		healthy: func(answer string) bool {
			return summary.MatchString(answer) && !lacksReports(answer) && !warns(answer)
		},
		reportsMissing: lacksReports,
		findingsStale:  matches(`no longer confirms the vulnerabilities of 1 stale Finding`),
		managerStopped: matches(`manager is not running|Check that the manager is running`),
	} {
		t.Run(string(wrong), func(t *testing.T) {
			for seed := range uint64(8) {
				answers := listAnswers(t, newRandomNamespace(t, seed, wrong))
				for name, answer := range answers {
					NewWithT(t).Expect(isRight(answer)).To(BeTrue(), "seed %d, %s:\n%s", seed, name, answer)
				}
				for _, name := range []string{"cve -n=team-a " + latestID, "/search?q=" + latestID, "/vulnerability?id=" + latestID} {
					isKnown := wrong == findingsStale || wrong == managerStopped
					NewWithT(t).Expect(strings.Contains(answers[name], "StatefulSet/app-0")).To(Equal(isKnown), "seed %d, %s:\n%s", seed, name, answers[name])
				}
			}
		})
	}
}

func TestNoAnswerCountsZeroExploitsWithoutExploitData(t *testing.T) {
	zeros := map[string]string{
		"images -n=team-a": `(?m)^\S+ +1 +1 +0 `, "fix": `CRITICAL +0 `, "/": `Exploited<strong>0<`, "/report.html": `"Exploited"[^>]*>0<`,
	}
	for operating, hasData := range map[string]bool{
		`{spec: {exploitData: {kev: {}}}, status: {conditions: [{type: ExploitDataAvailable, status: "True"}]}}`:                    true,
		`{spec: {exploitData: {kev: {}}}, status: {conditions: [{type: ExploitDataAvailable, status: "False", message: Failed.}]}}`: false,
		`{spec: {}}`: false,
	} {
		g, s := NewWithT(t), &storedResources{}
		p := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
		g.Expect(yaml.Unmarshal([]byte(operating), p)).To(Succeed())
		s.put(t, load.OperatingPolicies, p)
		s.put(t, load.Policies, builder.Policy("team-a", "default", []string{"trivy"}))
		s.addWorkload(t, "app", []findings.Entry{{ID: latestID, Rank: findings.Critical}}, healthy)
		answers := listAnswers(t, s)
		answers["fix"], _ = s.run(t, "fix", "statefulset/app", "-n=team-a")
		for name, zero := range zeros {
			g.Expect(regexp.MustCompile(zero).MatchString(answers[name])).To(Equal(hasData), "%s with %s:\n%s", name, operating, answers[name])
		}
	}
}

func TestTheCVECommandIgnoresTheWordsNextToAnID(t *testing.T) {
	s := newRandomNamespace(t, 1, managerStopped)
	for text, isFound := range map[string]bool{
		latestID + " zlib": true, "CVE-2020-0001 zlib xz": false, "CVE-2020-0001,xz": true, "CVE-2020-0001 zlib": false, "zlib xz": false, "app-0 xz": true,
	} {
		_, messages := s.run(t, "cve", text, "-n=team-a", "--exit-code")
		NewWithT(t).Expect(strings.HasSuffix(messages, exitFound.Error())).To(Equal(isFound), "%s: %s", text, messages)
	}
}

func TestTheJSONOfExceptionsWarnsAboutThoseThatTheUserCannotRead(t *testing.T) {
	s, f := newRandomNamespace(t, 0, healthy), newFinding("web", "HIGH")
	f.Spec.Evidence.SuppressedBy = []string{"ClusterSuppression/platform"}
	s.put(t, load.Findings, &f)
	output, _ := s.run(t, "suppressions", "-n=team-a", "-o=json")
	NewWithT(t).Expect(output).To(MatchRegexp(`"warnings": \[\s*"You cannot read all ClusterSuppressions`))
}

func TestAStaleFindingIsNoAllClearAndBlamesOnlyAScannerWithoutAReport(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.addWorkload(t, "app", nil, findingsStale)
	_, messages := s.run(t, "top", "-n=team-a")
	g.Expect(messages).To(HavePrefix("Vulnerabilities may remain in namespace team-a, because this list omits 1 stale Finding."))
	g.Expect(messages).To(ContainSubstring("Check that the scanner is running"))

	s.items = append(s.items, *builder.VulnerabilityReport("team-a", "StatefulSet", "app", "nginx", []any{}, builder.UpdatedAt(noon.Add(-time.Hour))))
	_, messages = s.run(t, "top", "-n=team-a")
	g.Expect(messages).To(And(ContainSubstring("have current reports"), Not(ContainSubstring("Check that the scanner is running"))))

	s.items[len(s.items)-1].Object["report"].(map[string]any)["os"] = map[string]any{"family": "redhat", "name": "10.0"}
	_, messages = s.run(t, "top", "-n=team-a")
	g.Expect(messages).To(And(ContainSubstring("0 of 1 container"), Not(ContainSubstring("Check that the scanner is running"))))
}

func TestAnEmptyAnswerNamesItsFilter(t *testing.T) {
	g, s := NewWithT(t), newRandomNamespace(t, 1, healthy)
	_, messages := s.run(t, "cve", latestID, "-A", "--owner=payments")
	g.Expect(messages).To(HavePrefix(latestID + " cannot be ruled out in the cluster for the owner payments:"))

	s.put(t, load.Namespaces, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "idle"}})
	f := newFinding("web", "HIGH")
	f.Labels = map[string]string{candorv1alpha1.LabelOwner: "payments"}
	s.put(t, load.Findings, &f)
	pages, err := ui.ReadPages(t.Context(), s.source(""))
	g.Expect(err).NotTo(HaveOccurred())
	for query, isUnknown := range map[string]bool{
		"owner=paymnets": true, "namespace=shpo": true, "owner=payments": false, "owner=_none": false, "namespace=team-a": false, "namespace=idle": false,
	} {
		for _, path := range []string{"", "findings", "vulnerabilities.csv"} {
			w := httptest.NewRecorder()
			pages.Serve(w, httptest.NewRequest("GET", "/"+path+"?"+query, nil), path, ui.Visit{Time: noon})
			g.Expect(strings.Contains(w.Body.String(), "Check its name")).To(Equal(isUnknown), "%s?%s:\n%s", path, query, w.Body)
		}
	}
}
