// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/browser"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

// hostile returns a text that is a formula in a spreadsheet and a script in HTML. It ends with the name of its field.
func hostile(field string) string { return `=1+"'><img src=x onerror=alert(1)>` + field }

// createHostileResources creates two Findings. "web" has a report, and "odd" has hostile text even where a report could not put it.
func createHostileResources(t *testing.T, c client.Client) {
	g, ctx, now := NewWithT(t), t.Context(), metav1.Now()
	in := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "team-a", Name: name} }
	condition := func(name string, status metav1.ConditionStatus, field string) []metav1.Condition {
		return []metav1.Condition{{Type: name, Status: status, Reason: "Test", Message: hostile(field), LastTransitionTime: now}}
	}
	entry := func(id string) findings.Entry {
		return findings.Entry{ID: id, Rank: findings.Critical, Package: "xz", Fixed: "2"}
	}
	web, odd := newFinding("web", "CRITICAL"), newFinding("odd", "CRITICAL")
	for _, f := range []*candorv1alpha1.Finding{&web, &odd} {
		f.Spec.Severity, f.Spec.Source.RefKind, f.Spec.Source.RefName = "CRITICAL", hostile("refKind"), hostile("refName")
		f.Spec.Summary = hostile("summary") + "\u202e</script><script>alert(2)</script>" + strings.Repeat("W", 300)
	}
	web.Spec.Source.Kind, web.Spec.Evidence.SuppressedBy = "StatefulSet", []string{"accepted"}
	recordScan(&web, 40, []findings.Entry{entry(xz), entry("CVE-2025-90001")})
	recordScan(&web, 2, []findings.Entry{entry(xz)}, entry("CVE-2025-90002"))
	reported := builder.Vulnerability(xz, hostile("reportedPackage"), "CRITICAL")
	reported["installedVersion"], reported["fixedVersion"] = hostile("reportedVersion"), hostile("reportedFix")
	report := builder.VulnerabilityReport("team-a", "StatefulSet", "web", "app",
		[]any{reported, builder.Vulnerability("CVE-2025-90002", "zlib", "CRITICAL")})
	g.Expect(unstructured.SetNestedField(report.Object, hostile("reportedTag"), "report", "artifact", "tag")).To(Succeed())

	odd.Spec.Source.Kind, odd.Spec.Source.Name, odd.Spec.Source.Container = hostile("kind"), hostile("name"), hostile("container")
	odd.Spec.ObservedReason = hostile("observedReason")
	odd.Spec.Evidence.Artifact = candorv1alpha1.Artifact{
		Registry: hostile("registry"), Repository: hostile("repository"), Tag: hostile("tag"), Digest: hostile("digest"),
	}
	odd.Spec.Evidence.Top = []candorv1alpha1.Entry{{
		ID: hostile("id"), Severity: "CRITICAL", Package: hostile("package"), InstalledVersion: hostile("installed"),
		FixedVersion: hostile("fixed"), Message: hostile("message"),
	}}
	odd.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: hostile("id"), DateAdded: "2026-01-02"}}
	odd.Spec.Evidence.Suppressed, odd.Spec.Evidence.SuppressedBy = 1, []string{hostile("suppressedBy")}
	odd.Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{EndOfLifeOS: hostile("os"), TotalSteps: 1, Steps: []candorv1alpha1.UpgradeStep{{
		Packages: []string{hostile("step")}, InstalledVersion: hostile("from"), TargetVersion: hostile("to"), Severity: "CRITICAL",
		SameMajorVersion: hostile("sameMajor"), Vulnerabilities: 1,
	}}}
	odd.Status.Hypotheses = []candorv1alpha1.Hypothesis{{Cause: hostile("cause"), Rationale: hostile("rationale"), Confidence: 50}}
	odd.Status.Conditions = condition(candorv1alpha1.ConditionExplained, metav1.ConditionTrue, "condition")
	recordScan(&odd, 1, []findings.Entry{entry(hostile("id"))})

	update := &candorv1alpha1.ImageUpdate{ObjectMeta: in("web")}
	update.Spec.Image = candorv1alpha1.Artifact{Repository: "library/nginx", Tag: "1.27"}
	update.Spec.Containers = []candorv1alpha1.AffectedContainer{{Kind: "StatefulSet", Name: "web", Container: "app", Finding: "web"}}
	update.Status.State = candorv1alpha1.UpdatePullRequestOpen
	update.Status.Proposal = &candorv1alpha1.Candidate{
		Tag: hostile("proposal"), Digest: "sha256:" + strings.Repeat("b", 64), Removed: &candorv1alpha1.VulnerabilitySet{Total: 31},
	}
	update.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, URL: "javascript:alert(3)"}
	addJudgments(update)
	pipeline := &fleetmanagementv1alpha1.Pipeline{ObjectMeta: in("logs")}
	pipeline.Spec.Contents, pipeline.Spec.Matchers = "// secret-contents", []string{"team=<img src=x onerror=alert(1)>"}
	pipeline.Status.Conditions = condition(fleetmanagementv1alpha1.ConditionReady, metav1.ConditionFalse, "pipelineCondition")
	pipeline.Status.Collectors = &fleetmanagementv1alpha1.PipelineCollectors{
		Matched: 30, Applied: new(int32(27)), Failed: new(int32(3)),
		Errors: []fleetmanagementv1alpha1.PipelineError{{Message: hostile("error"), Collectors: 3, ExampleCollectorID: hostile("collector")}},
	}
	suppression := builder.Suppression("team-a", "accepted", "", func(s *candorv1alpha1.Suppression) {
		s.Spec.VulnerabilityIDs, s.Spec.Reason = []string{"CVE-2025-90002", hostile("covers")}, hostile("reason")
		s.Spec.ExpiresAt = new(metav1.NewTime(now.AddDate(0, 0, 5)))
	})
	g.Expect(errors.Join(
		c.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "team-a"}}), c.Create(ctx, report), c.Create(ctx, suppression),
		c.Create(ctx, builder.Policy("team-a", "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Deadlines = &candorv1alpha1.Deadlines{CriticalDays: 14}
		})),
		createWithStatus(ctx, c, &web), createWithStatus(ctx, c, &odd), createWithStatus(ctx, c, update), createWithStatus(ctx, c, pipeline),
		c.Create(ctx, &rbacv1.Role{ObjectMeta: in("dev"), Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{"candor.dev"}, Resources: []string{"findings"}, Verbs: []string{"list"}},
		}}),
		c.Create(ctx, &rbacv1.RoleBinding{
			ObjectMeta: in("dev"), Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: "dev"}},
			RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "dev"},
		}),
	)).To(Succeed())
}

// tab adds assertions to a browser.
type tab struct {
	*browser.Browser
	*WithT
}

func (b tab) read(expression string) (text string) {
	b.Expect(b.Evaluate("String("+expression+")", &text)).To(Succeed())
	return text
}

// visit opens a page at a width of 400 pixels, checks what applies to all pages, and returns the visible text.
func (b tab) visit(address string) string {
	b.Expect(b.Open("about:blank")).To(Succeed()) // the previous page may still request its icon
	b.Requests = nil
	b.Expect(errors.Join(b.Open(address), b.WaitFor(`!document.getElementById("progress")`))).To(Succeed())
	b.Expect(b.read(`document.querySelectorAll('img, body script, [onerror], [href^="javascript"]').length`)).To(Equal("0"), address)
	b.Expect(b.read(`document.documentElement.scrollWidth`)).To(Equal("400"), address)
	b.Expect(b.read(`document.querySelectorAll("h1").length`)).To(Equal("1"), address)
	b.Expect(b.Problems).To(BeEmpty(), address)
	b.Expect(b.Requests).To(HaveEach(HavePrefix(address[:strings.LastIndex(address, "/")])))
	b.read(`document.querySelectorAll("details").forEach(e => e.open = true)`)
	text := b.read("document.body.innerText")
	b.Expect(text).NotTo(Or(ContainSubstring("\u202e"), ContainSubstring("secret-contents")), address)
	return text
}

// tabTo presses Tab until the focused element matches a CSS selector.
func (b tab) tabTo(selector string) {
	for i := 0; b.read("document.activeElement.matches(`"+selector+"`)") != "true"; i++ {
		b.Expect(i).To(BeNumerically("<", 50), "%s cannot be reached with the keyboard", selector)
		b.Expect(b.Press(browser.Tab)).To(Succeed())
	}
}

func (b tab) pressEnter() {
	b.Expect(b.Navigate(func() error { return b.Press(browser.Enter) })).To(Succeed())
}

func runExport(ctx context.Context, args ...string) (string, error) {
	var out bytes.Buffer
	cmd := NewCommand("test")
	cmd.SetOut(&out)
	cmd.SetErr(&bytes.Buffer{})
	cmd.SetArgs(append([]string{"export", "-A"}, args...))
	err := cmd.ExecuteContext(ctx)
	return out.String(), err
}

func TestPagesInABrowser(t *testing.T) {
	program, cluster, g := needs.Program(t, browser.Programs...), startCluster(t), NewWithT(t)
	chromium, err := browser.Start(context.WithoutCancel(t.Context()), program, t.TempDir())
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(chromium.Close)
	g.Expect(chromium.Emulate(400, "light")).To(Succeed())
	run := func(name string, test func(*testing.T, tab)) {
		t.Run(name, func(t *testing.T) { test(t, tab{chromium, NewWithT(t)}) })
	}
	address := startUI(t.Context(), t)

	run("an empty cluster says what to do next", func(_ *testing.T, b tab) {
		for path, next := range map[string]string{
			"": "kind: ClusterSignalPolicy", "findings": "No Findings yet", "vulnerabilities": "No Findings yet", "images": "No Findings yet",
			"exceptions": "choose Suppress", "pipelines": "apply a Pipeline", "vulnerability?id=" + xz: "cannot be ruled out",
			"coverage": "No containers are running", "search?q=xz": "only packages that have vulnerabilities",
		} {
			b.Expect(b.visit(address + path)).To(ContainSubstring(next))
		}
		b.Expect(b.read(`document.querySelector("nav").innerText`)).To(ContainSubstring("Images"))
		b.Expect(b.visit(address)).NotTo(ContainSubstring("Pipelines"))
	})

	createHostileResources(t, cluster.Client)
	tab{chromium, g}.visit(address + "images?refresh=true")

	run("hostile text stays text", func(_ *testing.T, b tab) {
		for path, fields := range map[string]string{
			"": "id package tag proposal", "updates": "proposal", "search?q=statefulset": "reportedPackage reportedTag", "findings": "kind name container id", "vulnerabilities": "id",
			"finding?name=team-a%2Fodd": "kind name container summary observedReason registry repository tag id package installed fixed " +
				"message suppressedBy os step from to sameMajor cause rationale condition",
			"finding?name=team-a%2Fweb":                          "reportedPackage reportedVersion reportedFix reason proposal",
			"vulnerability?id=" + url.QueryEscape(hostile("id")): "id package installed fixed name",
			"images":     "reportedTag reportedPackage proposal registry repository tag os step",
			"exceptions": "reason covers", "pipelines": "pipelineCondition error collector",
			"finding?name=" + url.QueryEscape(hostile("query")):      "query",
			"findings?severity=" + url.QueryEscape(hostile("query")): "query",
			"findings?q=" + url.QueryEscape(hostile("query")):        "",
		} {
			text := b.visit(address + path)
			for field := range strings.FieldsSeq(fields) {
				b.Expect(text).To(ContainSubstring(hostile(field)), path)
			}
		}
	})

	run("the pages show the history, the update and the rollout", func(_ *testing.T, b tab) {
		b.visit(address)
		b.Expect(b.read(`[...document.querySelectorAll(".tile strong")].map(e => e.innerText)`)).To(Equal("2,1,1,1,1,1"))
		b.Expect(b.read(`document.querySelector(".fix-time").innerText`)).To(MatchRegexp(`38 days\s+1 fixed, 0% on time\s+Deadline: 14 days`))
		b.Expect(b.visit(address + "vulnerability?id=2025-90001")).To(MatchRegexp(`(?s)StatefulSet/web.*Fixed.*after 38 days`))
		b.Expect(b.visit(address + "images")).To(ContainSubstring("Removes 31 vulnerabilities"))
		b.Expect(b.visit(address + "pipelines")).To(ContainSubstring("27 of 30 applied, 3 failed"))
		b.Expect(strings.Count(b.visit(address+"finding?name=team-a%2Fodd"), hostile("cause"))).To(Equal(1))
		b.Expect(b.read(`document.getElementById("explanation").innerText`)).To(MatchRegexp(`(?s)Written by an LLM.*cause`))
	})

	run("the keyboard leads from a search to the command that suppresses an ID", func(t *testing.T, b tab) {
		b.visit(address + "findings")
		b.tabTo(".filters [name=q]")
		b.Expect(b.Type("statefulset")).To(Succeed())
		b.pressEnter()
		b.Expect(b.read("location.search")).To(ContainSubstring("q=statefulset"))
		b.Expect(b.read(`document.querySelectorAll("tbody tr").length`)).To(Equal("1"))
		b.tabTo("tbody a")
		b.pressEnter()
		b.tabTo(`[aria-label="Suppress ` + xz + `"]`)
		b.pressEnter()
		var out bytes.Buffer
		cmd, text := NewCommand("test"), b.read(`document.querySelector("#suppress pre").textContent`)
		cmd.SetOut(&out)
		cmd.SetErr(&bytes.Buffer{})
		cmd.SetArgs(append(strings.Fields(strings.ReplaceAll(text, "'", ""))[2:], "--dry-run=server", "-o=yaml"))
		b.Expect(cmd.ExecuteContext(t.Context())).To(Succeed())
		var s candorv1alpha1.Suppression
		b.Expect(yaml.UnmarshalStrict(out.Bytes(), &s)).To(Succeed())
		b.Expect(s.Spec.VulnerabilityIDs).To(Equal([]string{xz}))
	})

	run("the colors follow the user's color scheme", func(_ *testing.T, b tab) {
		const background = "getComputedStyle(document.body).backgroundColor"
		light := b.read(background)
		b.Expect(b.Emulate(400, "dark")).To(Succeed())
		b.Expect(b.read(background)).NotTo(Equal(light))
	})

	// The context "dev" can list only the Findings of its namespace. "down" always fails, and "slow" fails when it is released.
	release := make(chan struct{})
	down := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) }))
	t.Cleanup(down.Close)
	slow := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		select {
		case <-release:
		case <-t.Context().Done():
		}
		w.WriteHeader(http.StatusUnauthorized)
	}))
	t.Cleanup(slow.Close)
	config, err := clientcmd.LoadFromFile(os.Getenv("KUBECONFIG"))
	g.Expect(err).NotTo(HaveOccurred())
	admin := config.Contexts[config.CurrentContext]
	config.AuthInfos["dev"] = config.AuthInfos[admin.AuthInfo].DeepCopy()
	config.AuthInfos["dev"].Impersonate = "dev"
	config.Clusters["down"], config.Clusters["slow"] = &clientcmdapi.Cluster{Server: down.URL}, &clientcmdapi.Cluster{Server: slow.URL}
	config.Contexts["one"], config.Contexts[hostile("two")] = admin, admin
	config.Contexts["dev"] = &clientcmdapi.Context{Cluster: admin.Cluster, AuthInfo: "dev", Namespace: "team-a"}
	config.Contexts["down"], config.Contexts["slow"] = &clientcmdapi.Context{Cluster: "down"}, &clientcmdapi.Context{Cluster: "slow"}
	g.Expect(clientcmd.WriteToFile(*config, os.Getenv("KUBECONFIG"))).To(Succeed())

	run("a user who can list only Findings sees them", func(t *testing.T, b tab) {
		dev := startUI(t.Context(), t, "--context=dev")
		b.Expect(b.visit(dev + "findings")).To(ContainSubstring("StatefulSet/web"))
		b.Expect(b.visit(dev)).To(ContainSubstring("Coverage is unknown"))
		b.Expect(b.read(`document.querySelector(".tiles").innerText`)).To(MatchRegexp(`Overdue\s+Unknown`))
		b.Expect(b.visit(dev + "images")).To(ContainSubstring(hostile("step")))
		b.Expect(b.read(`document.querySelector(".notice").textContent`)).To(And(
			ContainSubstring("imageupdates"), ContainSubstring("vulnerabilityreports")))
		b.Expect(b.read(`document.querySelector(".top").innerText`)).To(And(ContainSubstring("namespace team-a"), Not(ContainSubstring("Pipelines"))))
		b.Expect(b.visit(dev + "pipelines")).To(ContainSubstring("permission to list pipelines"))
		b.Expect(b.visit(startUI(t.Context(), t, "--context=dev", "-A"))).To(ContainSubstring("No Findings could be read"))
	})

	run("unreachable clusters are named and do not block the others", func(t *testing.T, b tab) {
		all := startUI(t.Context(), t, "--request-timeout=1h", "--context=slow", "--context=down", "--context=one", "--context="+hostile("two"))
		b.Expect(b.Open(all + "findings")).To(Succeed())
		b.Expect(b.WaitFor(`document.querySelectorAll("tbody tr").length == 4 && document.body.innerText.includes("Connecting to slow")`)).
			To(Succeed())
		close(release)
		b.Expect(b.WaitFor(`!document.getElementById("progress")`)).To(Succeed())
		b.Expect(b.read("document.body.innerText")).To(And(ContainSubstring("slow could not be read"), ContainSubstring(hostile("two"))))
		b.Expect(b.visit(all + "findings?cluster=down")).To(ContainSubstring("Cluster down could not be read"))
		b.visit(all + "findings?cluster=one")
		b.Expect(b.read(`document.querySelectorAll("tbody tr").length`)).To(Equal("2"))
	})

	run("the HTML export needs no other file", func(t *testing.T, b tab) {
		content, err := runExport(t.Context(), "-o=html")
		path := filepath.Join(t.TempDir(), "report.html")
		b.Expect(errors.Join(err, os.WriteFile(path, []byte(content), 0o600))).To(Succeed())
		text := b.visit("file://" + path)
		for _, part := range []string{"Period", "Missing data", "Time to fix", "CVE-2025-90001", hostile("reason"), hostile("id")} {
			b.Expect(text).To(ContainSubstring(part))
		}
		b.Expect(b.Requests).To(HaveLen(1))
		b.Expect(b.read(`getComputedStyle(document.body).margin`)).To(Equal("0px"))
		b.Expect(strings.Fields(b.read(`[...document.links].map(a => a.getAttribute("href")).join(" ")`))).
			To(HaveEach(MatchRegexp(`^(#|https://nvd\.nist\.gov/)`)))
	})

	run("the CSV export has a row for each vulnerability and workload", func(t *testing.T, b tab) {
		readRows := func(args ...string) (rows []map[string]string) {
			content, err := runExport(t.Context(), append(args, "-o=csv")...)
			b.Expect(err).NotTo(HaveOccurred())
			records, err := csv.NewReader(strings.NewReader(content)).ReadAll()
			b.Expect(err).NotTo(HaveOccurred())
			for _, cells := range records[1:] {
				b.Expect(cells).NotTo(ContainElement(HavePrefix("=")))
				rows = append(rows, map[string]string{})
				for i, cell := range cells {
					rows[len(rows)-1][records[0][i]] = cell
				}
			}
			return rows
		}
		has := HaveKeyWithValue
		b.Expect(readRows()).To(HaveExactElements(
			And(has("Vulnerability", "'"+hostile("id")), has("Exploited", "yes"), has("Missing data", ContainSubstring("Exploit information"))),
			And(has("Vulnerability", xz), has("State", "Overdue"), has("Due (UTC)", Not(BeEmpty())), has("Period start (UTC)", Not(BeEmpty()))),
			And(has("State", "Suppressed"), has("Exception", "Suppression/accepted"), has("Exception reason", "'"+hostile("reason"))),
			And(has("Vulnerability", "CVE-2025-90001"), has("State", "Fixed"), has("Fixed (UTC)", Not(BeEmpty()))),
		))
		lastMonth := time.Now().UTC().AddDate(0, 0, -20).Format(time.DateOnly)
		b.Expect(readRows("--since=30d", "--until="+lastMonth)).To(ConsistOf(has("Vulnerability", xz), has("Vulnerability", "CVE-2025-90001")))
		closed := httptest.NewTLSServer(nil)
		closed.Close()
		for flags, problem := range map[string]string{
			"-o=csv --until=soon": "--until=soon", "-o=csv --since=1d --until=2020-01-01": "earlier than --since",
			"-o=html --since=x": "--since=x", "-o=csv --as=dev": "forbidden",
			"-o=csv --until=2020-01-01": "the history starts on", "-o=openvex --since=1d": "only to csv and html",
			"-o=csv --author=me": "only to openvex", "-o=pdf": "must be csv, html or openvex",
			"-o=csv --context=down --context=dev": "no cluster could be read", "-o=csv --context=dev": "forbidden",
			"-o=csv --server=" + closed.URL: "the API server is unreachable: dial tcp",
		} {
			_, err := runExport(t.Context(), strings.Fields(flags)...)
			b.Expect(err).To(MatchError(ContainSubstring(problem)))
		}
	})

	run("a cluster without the optional CRDs has no warning about them", func(t *testing.T, b tab) {
		for name, resource := range map[string]string{"candor.dev": "imageupdates", "fleetmanagement.grafana.com": "pipelines"} {
			crd := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}}
			crd.SetName(resource + "." + name)
			b.Expect(cluster.Client.Delete(t.Context(), crd)).To(Succeed())
			b.Eventually(func() error { return cluster.Client.Get(t.Context(), client.ObjectKeyFromObject(crd), crd) }).
				WithContext(t.Context()).Should(MatchError(ContainSubstring("not found")))
		}
		b.Expect(b.visit(startUI(t.Context(), t) + "images")).To(ContainSubstring(hostile("reportedTag")))
		b.Expect(b.read("document.body.textContent")).NotTo(Or(MatchRegexp("(?i)ImageUpdate"), ContainSubstring("Pipelines")))
	})
}
