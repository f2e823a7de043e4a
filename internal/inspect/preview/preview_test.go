// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

const catalogJSON = `{"vulnerabilities": [{"cveID": "CVE-2026-1001", "dateAdded": "2026-11-01"}, {"cveID": "CVE-2026-1005", "dateAdded": "2026-11-01"}]}`

var (
	noon       = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	everywhere = load.Grant{IsEverywhere: true}
)

func vulnerability(number int, severity, name, fixed string) any {
	v := builder.PackageVulnerability(fmt.Sprint("CVE-2026-", number), severity, "golang", name, "0.1.0", fixed)
	v["title"] = "Ünicode\n---\nitems:\n- kind: List\n"
	return v
}

// newReport returns a report that has expired, like most that are in a file.
func newReport(name, tag string, entries ...any) *unstructured.Unstructured {
	return builder.VulnerabilityReport("shop", "ReplicaSet", name, "app", append([]any{}, entries...),
		builder.Tag(tag), builder.UpdatedAt(noon.AddDate(0, -1, 0)), builder.Lifetime(time.Hour))
}

func sampleReports() []*unstructured.Unstructured {
	return []*unstructured.Unstructured{
		newReport("web", "1.2.3", vulnerability(1001, "LOW", "net", "0.17.0"), vulnerability(1002, "HIGH", "stdlib", "0.9.0"),
			vulnerability(1002, "MEDIUM", "net", "0.23.0"), vulnerability(1003, "MEDIUM", "zip", "0.2.0")),
		newReport("api", "latest", vulnerability(1004, "CRITICAL", "yaml", "0.3.0"), vulnerability(1005, "HIGH", "tar", "")),
		newReport("clean", "2.0.0"),
	}
}

func listOf(items ...*unstructured.Unstructured) any {
	return map[string]any{"apiVersion": "v1", "kind": "List", "items": append([]*unstructured.Unstructured{}, items...)}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func asJSON(value any) string { return string(must(json.MarshalIndent(value, "", "    "))) }

func asYAML(value any) string { return string(must(yaml.Marshal(value))) }

func planFile(t *testing.T, content string, catalog Catalog) (Plan, error) {
	p, err := Read(t.Context(), Input{Cluster: &File{Name: "saved", Content: strings.NewReader(content)}, Scope: everywhere, Catalog: catalog, Now: noon})
	if err != nil {
		return Plan{}, err
	}
	return p.Plan(t.Context(), 0)
}

func serveCatalog(t *testing.T, handler http.HandlerFunc) Catalog {
	server := httptest.NewServer(handler)
	defer server.Close()
	return must(ReadCatalog(t.Context(), server.Client(), server.URL+"?token=secret"))
}

func TestThePlanStartsWithExploitsAndNamesTheVersions(t *testing.T) {
	g := NewWithT(t)
	catalog := serveCatalog(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, catalogJSON) })
	plan := must(planFile(t, asJSON(listOf(sampleReports()...)), catalog))

	var steps []string
	for _, step := range plan.Steps {
		text := fmt.Sprint(step.Action, " ", step.Vulnerability.ID)
		for _, u := range step.Images[0].Upgrades {
			text += fmt.Sprint(" ", u.Packages[0], "=", u.TargetVersion)
		}
		steps = append(steps, text)
	}
	g.Expect(steps).To(HaveExactElements("Mitigate CVE-2026-1005", "Update CVE-2026-1001 net=0.17.0 stdlib=0.9.0", "Update CVE-2026-1004 yaml=0.3.0"))
	g.Expect(plan.Total).To(Equal(triage.Tally{Vulnerabilities: 4, Containers: 2, Occurrences: 4}))
	g.Expect(plan.Exploited).To(HaveLen(2))
	g.Expect(plan.Unfixed).To(Equal(1))
	g.Expect(plan.OldestScanTime).To(Equal(noon.AddDate(0, -1, 0)))
	g.Expect(plan.VulnerableImages).To(Equal(2))
	g.Expect(plan.VersionedImages).To(Equal(1))
	g.Expect(plan.Warnings).To(BeEmpty())
	g.Expect(plan.Coverage.String()).To(HavePrefix("Coverage is unknown"))
}

func TestAStepStartsWithItsMostUrgentImage(t *testing.T) {
	g := NewWithT(t)
	catalog := serveCatalog(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, catalogJSON) })
	shared := vulnerability(1005, "CRITICAL", "tar", "0.2.0")
	plan := must(planFile(t, asJSON(listOf(
		newReport("api", "1.0", shared),
		newReport("web", "2.0", shared, vulnerability(1001, "CRITICAL", "net", "0.2.0")),
		newReport("old", "3.0", vulnerability(1005, "CRITICAL", "tar", "")),
	)), catalog))

	g.Expect(plan.Steps[0].Images).To(HaveExactElements(HaveField("Name", HaveSuffix(":2.0")), HaveField("Name", HaveSuffix(":1.0"))))
	g.Expect(plan.Exploited[0]).To(And(HaveField("Containers", 3), HaveField("Fixable", 2)))
}

func TestAFailedDownloadLeavesExploitsUnknown(t *testing.T) {
	g := NewWithT(t)
	handlers := map[string]http.HandlerFunc{
		"404":        http.NotFound,
		"web page":   func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "<html>") },
		"incomplete": func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, catalogJSON[:80]) },
	}
	if !testing.Short() {
		handlers["took more than"] = func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }
	}

	for cause, handler := range handlers {
		plan := must(planFile(t, asJSON(listOf(sampleReports()...)), serveCatalog(t, handler)))
		g.Expect(plan.KnowsExploits).To(BeFalse())
		g.Expect(plan.Exploited).To(BeNil())
		g.Expect(plan.Warnings).To(HaveExactElements(ContainSubstring("KEV catalog")))
		g.Expect(plan.Catalog).To(And(HavePrefix("Exploits are unknown"), ContainSubstring(cause), Not(ContainSubstring("secret"))))
		g.Expect(plan.Total.Vulnerabilities).To(Equal(3))
	}
}

func TestThePolicyAndTheCatalogAreThoseOfTheSetupFile(t *testing.T) {
	g := NewWithT(t)
	first, second, _ := strings.Cut(string(must(os.ReadFile("../../../config/samples/setup.yaml"))), "\n---\n")
	var operating candorv1alpha1.OperatingPolicy
	var signal candorv1alpha1.ClusterSignalPolicy
	g.Expect(errors.Join(yaml.Unmarshal([]byte(first), &operating), yaml.Unmarshal([]byte(second), &signal))).To(Succeed())

	filter, _ := policy.FilterFor([]candorv1alpha1.SignalPolicy{policy.FromCluster(&signal)}, trivyReports.Provider)
	g.Expect(newSettings(Input{}).Filter).To(Equal(filter))
	g.Expect(operating.Spec.ExploitData.KEV.URL).To(Equal(DefaultCatalog))
}

// repeatingCluster has one report several times, and no workloads.
type repeatingCluster struct {
	reports int
	listing load.Listing
}

func (c repeatingCluster) List(_ context.Context, k *load.Kind, visit func(load.Item)) load.Listing {
	if k.GroupVersionKind != trivyReports.Kind {
		return load.Listing{Grant: everywhere}
	}
	part := triage.NewReportPart(trivyReports, newReport("web", "1.0"))
	for range c.reports {
		visit(load.Item{Namespace: "shop", Value: part})
	}
	return c.listing
}

func TestAClusterWithoutUsableReportsIsAnError(t *testing.T) {
	for cause, cluster := range map[string]repeatingCluster{
		"install Trivy Operator": {0, load.Listing{State: load.NotInstalled}},
		"first scans":            {0, load.Listing{Grant: everywhere}},
		"forbidden; select":      {0, load.Listing{Err: errors.New("forbidden")}},
		"second page":            {100, load.Listing{State: load.Failed, Err: errors.New("second page")}},
		"current workload":       {maxReports, load.Listing{Grant: everywhere}},
		"limited to 50,000":      {maxReports + 1, load.Listing{Grant: everywhere}},
	} {
		NewWithT(t).Expect(Read(t.Context(), Input{Cluster: cluster, Scope: everywhere, Now: noon})).Error().To(MatchError(ContainSubstring(cause)))
	}
}

func TestAnExportThatIsIncompleteOrEmptyIsAnError(t *testing.T) {
	report := &unstructured.Unstructured{}
	for cause, export := range map[string]struct {
		reports int
		err     error
	}{
		"no workloads":      {0, nil},
		"broke off":         {1, errors.New("broke off")},
		"limited to 50,000": {maxReports + 1, nil},
	} {
		central := func(ctx context.Context, _ load.Grant, visit func(*unstructured.Unstructured)) error {
			for range export.reports {
				visit(report)
			}
			return errors.Join(export.err, ctx.Err())
		}
		in := Input{Cluster: repeatingCluster{}, Central: central, Scope: everywhere, Now: noon}
		NewWithT(t).Expect(Read(t.Context(), in)).Error().To(MatchError(ContainSubstring(cause)))
	}
}
