// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	testingclock "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/inspect/ui"
	"github.com/candor-dev/candor/test/support/builder"
)

// storedResources serves resources that the current CRDs would reject. It counts list requests.
type storedResources struct {
	items []unstructured.Unstructured
	lists int
	// forbidden lists the kinds that the user cannot read.
	forbidden []string
	// failing is a kind for which the server has an error.
	failing string
}

func (s *storedResources) add(kind, name string, content map[string]any) {
	resource := unstructured.Unstructured{Object: content}
	resource.SetGroupVersionKind(candorv1alpha1.GroupVersion.WithKind(kind))
	resource.SetNamespace("team-a")
	resource.SetName(name)
	s.items = append(s.items, resource)
}

func (s *storedResources) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	if slices.Contains(s.forbidden, into.GetObjectKind().GroupVersionKind().Kind) {
		return apierrors.NewForbidden(schema.GroupResource{}, key.Name, nil)
	}
	for _, item := range s.items {
		if item.GetName() == key.Name && item.GroupVersionKind() == into.GetObjectKind().GroupVersionKind() {
			item.DeepCopyInto(into.(*unstructured.Unstructured))
			return nil
		}
	}
	return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
}

func (s *storedResources) List(_ context.Context, into client.ObjectList, options ...client.ListOption) error {
	s.lists++
	result, isUnstructured := into.(*unstructured.UnstructuredList)
	if !isUnstructured {
		return nil
	}
	kind, selected := strings.TrimSuffix(result.GetKind(), "List"), (&client.ListOptions{}).ApplyOptions(options)
	if slices.Contains(s.forbidden, kind) {
		return apierrors.NewForbidden(schema.GroupResource{}, "", nil)
	}
	if kind == s.failing {
		return apierrors.NewServiceUnavailable("try again")
	}
	for _, item := range s.items {
		isInNamespace := selected.Namespace == "" || selected.Namespace == item.GetNamespace()
		hasLabels := selected.LabelSelector == nil || selected.LabelSelector.Matches(labels.Set(item.GetLabels()))
		if item.GetKind() == kind && isInNamespace && hasLabels {
			result.Items = append(result.Items, item)
		}
	}
	return nil
}

func (s *storedResources) OpenList(
	ctx context.Context, kind schema.GroupVersionKind, namespace string, options metav1.ListOptions,
) (io.ReadCloser, error) {
	selector, err := labels.Parse(options.LabelSelector)
	if err != nil {
		return nil, err
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(listKind(kind))
	if err := s.List(ctx, list, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, err
	}
	data, err := list.MarshalJSON()
	return io.NopCloser(bytes.NewReader(data)), err
}

func (s *storedResources) source(namespace string) *source {
	return &source{context: "test", client: s, clock: testingclock.NewFakePassiveClock(noon), namespace: namespace}
}

// run runs a command at noon. An error is the last of the messages.
func (s *storedResources) run(t *testing.T, args ...string) (output, messages string) {
	connect := func(*rest.Config, *runtime.Scheme) (connection, error) {
		return struct {
			*storedResources
			writer
		}{storedResources: s}, nil
	}
	var stdout, stderr strings.Builder
	cmd := newCommand("test", connect, testingclock.NewFakePassiveClock(noon))
	cmd.SetOut(&stdout)
	cmd.SetErr(&stderr)
	cmd.SetArgs(append(args, "--kubeconfig="+os.DevNull, "--server=https://unused.invalid"))
	if err := cmd.ExecuteContext(t.Context()); err != nil {
		stderr.WriteString("error: " + err.Error())
	}
	return stdout.String(), stderr.String()
}

// writer supplies the methods of a client that no test with storedResources calls.
type writer struct{ client.Client }

// searchOutput has some fields of the JSON output of the cve command.
type searchOutput struct {
	Items    []triage.Occurrence
	Warnings []string
}

func (s *storedResources) search(t *testing.T, text string) (result searchOutput, _ error) {
	output, _ := s.run(t, "cve", text, "-A", "-o=json")
	err := json.Unmarshal([]byte(output), &result)
	return result, err
}

func TestUndecodableResourcesAreSkippedAndNamed(t *testing.T) {
	g, stored := NewWithT(t), &storedResources{}
	stored.add("Suppression", "bad", map[string]any{"spec": map[string]any{"expiresAt": "2027-03-31t00:00:00z"}})
	stored.add("Suppression", "good", map[string]any{"spec": map[string]any{"expiresAt": "2027-03-31T00:00:00Z"}})
	stored.add("OperatingPolicy", candorv1alpha1.OperatingPolicyName, map[string]any{"spec": map[string]any{"mode": true}})
	stored.add("Finding", "bad", map[string]any{"status": map[string]any{"dueTime": "soon"}})

	history, missing, err := readHistory(t.Context(), stored.source(""), new(newFinding("web", "HIGH")))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(slices.Collect(history.Rules.All())).To(ConsistOf(HaveField("Name", "good")))
	g.Expect(history.OperatingPolicy).To(BeNil())
	g.Expect(missing).To(ConsistOf(
		ContainSubstring("spec.expiresAt in Suppression team-a/bad"), ContainSubstring("spec.mode in OperatingPolicy")))

	result, err := stored.search(t, xz)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Warnings).To(ConsistOf(ContainSubstring("status.dueTime in Finding team-a/bad")))

	_, err = getFinding(t.Context(), stored.source("team-a"), "bad")
	g.Expect(err).To(MatchError(ContainSubstring("status.dueTime in Finding team-a/bad")))
}

func TestASearchListsEachKindOnce(t *testing.T) {
	g, stored := NewWithT(t), &storedResources{}
	for i := range 50 {
		entries := []any{builder.Vulnerability(xz, "xz", "HIGH")}
		stored.items = append(stored.items, *builder.VulnerabilityReport("team-a", "StatefulSet", fmt.Sprint("db-", i), "app", entries))
	}
	result, err := stored.search(t, xz)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Items).To(HaveLen(50))
	g.Expect(result.Warnings).To(BeEmpty())
	g.Expect(stored.lists).To(Equal(16), "8 kinds of workloads, 3 of reports, 2 of policies, namespaces, Leases and Findings")
}

func TestASearchCombinesClustersAndDescribesEachVulnerability(t *testing.T) {
	g, entry := NewWithT(t), builder.Vulnerability(xz, "xz", "HIGH")
	entry["title"], entry["score"], entry["primaryLink"] = "xz: backdoor", int64(10), "https://untrusted.example"
	eu := &storedResources{items: []unstructured.Unstructured{*builder.VulnerabilityReport("team-a", "StatefulSet", "db", "app", []any{entry})}}
	sources := []*source{eu.source(""), (&storedResources{}).source("typo")}
	sources[0].context, sources[1].context = "eu", "us"
	parts, grounds, err := newSearchQuestion(triage.ParseQuery("xz"), otherAliases{}, nil).askAll(t.Context(), sources)
	g.Expect(err).NotTo(HaveOccurred())
	result := mergeSearches(parts)
	g.Expect(result.items).To(ConsistOf(HaveField("Cluster", "eu")))
	g.Expect(grounds.warnings).To(ConsistOf(HavePrefix("us: Namespace typo does not exist")))
	g.Expect(result.advisories).To(ConsistOf(triage.Advisory{ID: xz, Title: "xz: backdoor", Score: 10, URL: "https://nvd.nist.gov/vuln/detail/" + xz}))
}

func TestCoverageTellsAMissingNamespaceFromAnEmptyOne(t *testing.T) {
	g, stored := NewWithT(t), &storedResources{items: make([]unstructured.Unstructured, 1)}
	stored.items[0].SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	stored.items[0].SetName("idle")
	check := func(flag string) string {
		_, messages := stored.run(t, "coverage", flag)
		return messages
	}
	g.Expect(check("-n=idle")).To(BeEmpty())
	g.Expect(check("-A")).To(BeEmpty())
	g.Expect(check("-n=idel")).To(HavePrefix("error: namespace idel does not exist"))
	g.Expect(check("-n=,")).To(HavePrefix("error: namespace , does not exist"))
	stored.forbidden = []string{"Namespace"}
	g.Expect(check("-n=idel")).To(HaveSuffix("may not exist. Check its name.\n"))
}

func TestAnExportNamesANamespaceThatDoesNotExist(t *testing.T) {
	for _, format := range []string{"csv", "html"} {
		file, _ := (&storedResources{}).run(t, "export", "-n=typo", "-o="+format)
		NewWithT(t).Expect(file).To(ContainSubstring("Namespace typo does not exist"), format)
	}
}

func TestThePagesAndTheirDownloadsNameANamespaceThatDoesNotExist(t *testing.T) {
	g := NewWithT(t)
	pages, err := ui.ReadPages(t.Context(), (&storedResources{}).source("typo"))
	g.Expect(err).NotTo(HaveOccurred())

	for _, name := range []string{"", "vulnerabilities.csv", "report.html"} {
		w := httptest.NewRecorder()
		pages.Serve(w, httptest.NewRequest("GET", "/"+name, nil), name, ui.Visit{Time: noon})
		g.Expect(w.Body.String()).To(ContainSubstring("Namespace typo does not exist"), name)
	}
}

func TestASuggestedCommandHasTheNamespacesInOneArgument(t *testing.T) {
	stored := &storedResources{}
	stored.put(t, load.Pods, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "unscanned"},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "nginx:1.27"}}},
		Status:     corev1.PodStatus{Phase: corev1.PodRunning},
	})

	_, messages := stored.run(t, "top", "-n=team-a, team-b,")
	NewWithT(t).Expect(messages).To(ContainSubstring("kubectl candor coverage -n team-a,team-b\n"))
}

func TestSeveralNamespacesAreReadOneByOne(t *testing.T) {
	g, stored := NewWithT(t), &storedResources{}
	for _, namespace := range []string{"team-a", "team-b", "team-c"} {
		report := builder.VulnerabilityReport(namespace, "StatefulSet", "db", "app", []any{builder.Vulnerability(xz, "xz", "HIGH")})
		stored.items = append(stored.items, *report)
	}
	for _, namespaces := range []string{"team-c,team-a", " team-c, team-a,"} {
		output, _ := stored.run(t, "cve", xz, "-n="+namespaces)
		g.Expect(output).To(And(MatchRegexp(`\nteam-a .*\nteam-c `), Not(ContainSubstring("team-b"))), namespaces)
	}
	_, messages := stored.run(t, "why", "web", "-n=team-c,team-a")
	g.Expect(messages).To(ContainSubstring("select the one namespace"))
}

func TestCoverageSearchesAndPlansFailIfListingWorkloadsFails(t *testing.T) {
	for _, kind := range []string{"Pod", "ReplicaSet"} {
		for _, args := range [][]string{{"coverage", "-A"}, {"cve", xz, "-A"}} {
			_, messages := (&storedResources{failing: kind}).run(t, args...)
			NewWithT(t).Expect(messages).To(MatchRegexp(`^error: listing .*try again`), "%s, %s", kind, args)
			_, messages = (&storedResources{forbidden: []string{kind}}).run(t, args...)
			if hasNoResult := kind == "Pod" && args[0] == "coverage"; hasNoResult {
				NewWithT(t).Expect(messages).To(HavePrefix("error: the coverage is unknown"))
				continue
			}
			NewWithT(t).Expect(messages).NotTo(ContainSubstring("error: "), "%s, %s", kind, args)
		}
		_, _, err := (&storedResources{failing: kind}).source("").readPlanner(t.Context())
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring("try again")), kind)
	}
}

func TestSeveralNamespacesHaveOnlyTheClusterSuppressionsThatSelectThem(t *testing.T) {
	stored := &storedResources{}
	for _, name := range []string{"team-a", "team-b", "team-c"} {
		selected := map[string]string{"team": name}
		stored.put(t, load.Namespaces, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: selected}})
		rule := &candorv1alpha1.ClusterSuppression{ObjectMeta: metav1.ObjectMeta{Name: "for-" + name}}
		rule.Spec.VulnerabilityIDs, rule.Spec.NamespaceSelector = []string{xz}, &metav1.LabelSelector{MatchLabels: selected}
		stored.put(t, load.ClusterSuppressions, rule)
	}
	output, _ := stored.run(t, "suppressions", "-n=team-a,team-b")
	NewWithT(t).Expect(output).To(And(ContainSubstring("for-team-a"), ContainSubstring("for-team-b"), Not(ContainSubstring("for-team-c"))))
}
