// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/net/html"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/ready"
)

// The vulnerabilities of a site.
const (
	log4Shell  = "CVE-2021-44228"
	backdoor   = "CVE-2024-3094"
	overdue    = "CVE-2026-1001"
	accepted   = "CVE-2026-1002"
	fixed      = "CVE-2026-1003"
	unselected = "CVE-2026-1004"
	minor      = "CVE-2026-1005"
	renamed    = "CVE-2026-1006"
	formerID   = "GHSA-2222-3333-4444"
)

var (
	packageOf = map[string]string{
		log4Shell: "log4j-core", backdoor: "xz-utils", overdue: "curl", accepted: "openssl", unselected: "tar", minor: "zlib",
		renamed: "ws", formerID: "ws",
	}
	teamOf = map[string]string{"shop": "payments", "cards": "payments", "blog": "customer-communications", "lab": ""}
	today  = march(28).Time
)

// site is a Source with Pods, their reports, and the Findings that the manager would write.
type site struct {
	load.Snapshot
	t       *testing.T
	context string
	pods    []*corev1.Pod
	reports []*unstructured.Unstructured

	maxOccurrences int
}

func newEmptySite(t *testing.T) *site {
	s := &site{t: t, context: "production", Snapshot: load.Snapshot{Time: today, KnowsExploits: true}}
	s.Policies.Cluster = []candorv1alpha1.ClusterSignalPolicy{*builder.ClusterPolicy("default", []string{"trivy"})}
	s.Ownership = triage.Ownership{Label: "team", Namespaces: map[string]labels.Set{}}
	for namespace, team := range teamOf {
		s.Ownership.Namespaces[namespace] = labels.Set{"team": team}
	}
	return s
}

func newSite(t *testing.T) *site {
	s := newEmptySite(t)
	for i, namespace := range []string{"shop", "cards", "blog"} {
		var list []*candorv1alpha1.Finding
		for _, name := range []string{"store", "store-admin", "store-api", "store-cache", "store-mail"} {
			list = append(list, s.run(namespace, name, "store:1.2.1", log4Shell, overdue, accepted, minor, unselected))
		}
		s.propose(list, i+1)
	}
	s.run("shop", "store-next", "store:1.2.10", backdoor, log4Shell, overdue, minor, accepted)
	s.run("lab", "notebook", "notebook:7", backdoor)
	s.addPod("shop", "store-copy", "store:1.2.1")

	s.run("shop", "ledger-worker", "worker:2", backdoor)
	for _, namespace := range []string{"shop", "blog"} {
		f := s.run(namespace, "ledger", "ledger:1.0.1", minor)
		f.Spec.History.Closed = []candorv1alpha1.EntryGroup{group(fixed, 5, func(d *candorv1alpha1.EntryDates) {
			d.Outcome, d.ClosedTime, d.FixedBy = candorv1alpha1.OutcomeResolved, march(25), "registry.example.com/ledger:1.0.1"
		})}

		s.leaveUnscanned(namespace, "erp", "erp:9")
	}

	var rules suppression.Resources
	for _, namespace := range []string{"shop", "cards", "blog"} {
		rule := builder.Suppression(namespace, "unreachable", "")
		rule.CreationTimestamp, rule.Spec.VulnerabilityIDs = march(6), []string{accepted}
		rules.Suppressions = append(rules.Suppressions, *rule)
	}
	s.Rules = triage.NewRuleSet(rules)
	return s
}

// withStaggeredRename adds six containers with one advisory. Two have been rescanned and report its CVE ID, and one has no Finding.
func (s *site) withStaggeredRename() *site {
	for _, namespace := range []string{"shop", "cards"} {
		f := s.run(namespace, "socket", "socket:2", renamed)
		f.Spec.Tracking.RenamedIDs = []candorv1alpha1.RenamedID{{ID: renamed, FormerID: formerID}}
	}
	for _, namespace := range []string{"shop", "blog", "lab"} {
		s.run(namespace, "chat", "chat:4", formerID)
	}
	s.addPod("shop", "chat-copy", "chat:4")
	return s
}

func digestOf(image string) string { return fmt.Sprintf("sha256:%064x", image) }

func (s *site) addPod(namespace, name, image string) {
	s.pods = append(s.pods, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "registry.example.com/" + image}}},
		Status:     corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: "app", ImageID: "image@" + digestOf(image)}}},
	})
}

func (s *site) addFinding(namespace, name, provider string) *candorv1alpha1.Finding {
	f := newRecordedFinding(namespace, provider)
	f.Name, f.Spec.Source = name, candorv1alpha1.Source{Provider: provider, Kind: "Pod", Name: name, Container: "app"}
	f.Labels = map[string]string{candorv1alpha1.LabelOwner: teamOf[namespace], candorv1alpha1.LabelSeverity: "HIGH"}

	s.Findings = append(slices.Grow(s.Findings, 100), f) // the results of earlier calls must stay valid
	return &s.Findings[len(s.Findings)-1]
}

// run adds a Pod with its report and its Finding.
func (s *site) run(namespace, name, image string, ids ...string) *candorv1alpha1.Finding {
	s.addPod(namespace, name, image)
	repository, tag, _ := strings.Cut(image, ":")
	f := s.addFinding(namespace, name, "trivy")
	f.Spec.Evidence.Artifact = candorv1alpha1.Artifact{Registry: "registry.example.com", Repository: repository, Tag: tag, Digest: digestOf(image)}

	var entries []any
	for _, id := range ids {
		g := group(id, 24, func(d *candorv1alpha1.EntryDates) { d.Change = candorv1alpha1.ChangeNew })
		switch id {
		case log4Shell:
			g.Severity = "CRITICAL"
			f.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: id}}
		case overdue:
			g = group(id, 2, nil)
		case accepted:
			g = group(id, 5, func(d *candorv1alpha1.EntryDates) { d.Suppressed, d.SuppressionTime = true, march(6) })
			f.Spec.Evidence.SuppressedBy = []string{"unreachable"}
		}

		entries = append(entries, builder.PackageVulnerability(id, string(g.Severity), "deb", packageOf[id], "1.0.0", "1.0.1"))
		if id != unselected {
			f.Spec.History.Open = append(f.Spec.History.Open, g)
		}
	}

	report := builder.VulnerabilityReport(namespace, "Pod", name, "app", entries, builder.UpdatedAt(today))
	body := report.Object["report"].(map[string]any)
	body["artifact"] = map[string]any{"repository": repository, "tag": tag, "digest": digestOf(image)}
	body["registry"] = map[string]any{"server": "registry.example.com"}
	s.reports = append(s.reports, report)
	return f
}

// propose adds an ImageUpdate with a pull request for Findings of one namespace and image.
func (s *site) propose(list []*candorv1alpha1.Finding, number int) {
	u := candorv1alpha1.ImageUpdate{ObjectMeta: list[0].ObjectMeta}
	u.Spec.Image = list[0].Spec.Evidence.Artifact
	for _, f := range list {
		u.Spec.Containers = append(u.Spec.Containers, candorv1alpha1.AffectedContainer{Finding: f.Name})
	}

	status := strings.NewReplacer("pull/7", fmt.Sprint("pull/", number), "CVE-stdlib", log4Shell).Replace(pullRequest)
	NewWithT(s.t).Expect(yaml.UnmarshalStrict([]byte("{"+status+"}"), &u.Status)).To(Succeed())
	ready.Confirm(&u, today)
	s.Updates = append(s.Updates, u)
}

func (s *site) isRead(namespace string) bool {
	return !s.IsLimited || slices.Contains(s.Namespaces, namespace)
}

func (s *site) Context() string { return s.context }

func (s *site) Read(context.Context, func(int)) (*load.Snapshot, error) {
	snapshot := s.Snapshot
	snapshot.Findings = slices.DeleteFunc(slices.Clone(s.Findings), func(f candorv1alpha1.Finding) bool {
		return !s.isRead(f.Namespace) || !triage.OwnerOf(&f).MayBe(s.Ownership.Selected)
	})
	return &snapshot, nil
}

func (s *site) ReadReports(_ context.Context, _ *load.Snapshot, search *triage.Search) []string {
	search.MaxOccurrences = s.maxOccurrences
	for _, pod := range s.pods {
		if s.isRead(pod.Namespace) {
			search.Add(triage.NewPodPart(pod))
		}
	}

	types := triage.SearchedReportTypes()
	for _, report := range s.reports {
		if s.isRead(report.GetNamespace()) {
			i := slices.IndexFunc(types, func(t findings.ReportType) bool { return t.Kind == report.GroupVersionKind() })
			search.Add(triage.NewReportPart(types[i], report))
		}
	}
	return nil
}

func (s *site) shareWith(namespaces ...string) *site {
	s.context, s.IsLimited, s.Namespaces = SharedContext, true, namespaces
	return s
}

func (s *site) withOwnerFlag(owner string) *site {
	s.Selector, s.Ownership.Selected = candorv1alpha1.LabelOwner+"="+owner, owner
	return s
}

// visitor opens the pages of some sites.
type visitor struct {
	*WithT
	pages  *Pages
	opened map[string]element
}

func visit(sites ...*site) *visitor {
	v := &visitor{NewWithT(sites[0].t), &Pages{}, map[string]element{}}
	for _, s := range sites {
		pages, err := ReadPages(s.t.Context(), s)
		v.Expect(err).NotTo(HaveOccurred())
		pages.states[0].index.overviews = nil
		v.pages.states = append(v.pages.states, pages.states...)
	}
	return v
}

func (v *visitor) open(address string) element {
	address, _, _ = strings.Cut(strings.TrimPrefix(address, "./"), "#")
	if _, isKnown := v.opened[address]; !isKnown {
		status, content, _ := strings.Cut(serve(v.pages, address, today), " ")
		v.Expect(status).To(Equal("200"), "%s: %s", address, content)

		root, err := html.Parse(strings.NewReader(content))
		v.Expect(err).NotTo(HaveOccurred())
		v.opened[address] = element{root}
	}
	return v.opened[address]
}

type element struct{ *html.Node }

func (e element) attribute(name string) string {
	for _, a := range e.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

// is accepts a tag, #ID or .CLASS.
func (e element) is(selector string) bool {
	hasClass := selector[0] == '.' && slices.Contains(strings.Fields(e.attribute("class")), selector[1:])
	return e.Type == html.ElementNode && slices.Contains([]string{e.Data, "#" + e.attribute("id")}, selector) || hasClass
}

// find returns the descendants that match selectors with spaces between them.
func (e element) find(selectors string) []element {
	first, rest, hasRest := strings.Cut(selectors, " ")
	var found []element
	for node := range e.Descendants() {
		switch child := (element{node}); {
		case !child.is(first):
		case hasRest:
			found = append(found, child.find(rest)...)
		default:
			found = append(found, child)
		}
	}
	return found
}

func (e element) text() string {
	var words []string
	for node := range e.Descendants() {
		if node.Type == html.TextNode && node.Parent.Data != "option" {
			words = append(words, strings.Fields(node.Data)...)
		}
	}
	return strings.Join(words, " ")
}

func (e element) texts(selectors string) []string {
	var texts []string
	for _, found := range e.find(selectors) {
		texts = append(texts, found.text())
	}
	return texts
}

func (e element) count(selectors string) int { return len(e.find(selectors)) }

// countContainers counts the rows of the containers that have a vulnerability now, or else those of the updates.
func countContainers(page element) int {
	isFixed := func(state string) bool { return strings.HasPrefix(state, "Fixed") }
	recorded := len(slices.DeleteFunc(page.texts(".outcome"), isFixed))
	if page.count("#affected") > 0 {
		return recorded + page.count("#unrecorded .main")
	}
	return page.count("#containers .main") + page.count(".updates .main")
}

// checkVulnerabilities checks that the page of each ID in a list has at least the containers that its row counts. It also has those of
// other states and of the advisory's other IDs.
func (v *visitor) checkVulnerabilities(page element, address string) {
	for _, cell := range page.find(".id") {
		row := element{cell.Parent}
		for _, number := range row.find(".number") {
			if number.attribute("data-label") != "Containers" {
				continue
			}
			want, _ := strconv.Atoi(number.text())
			target := v.open(cell.find("a")[0].attribute("href"))
			v.Expect(target.count("#occurrences .main")+target.count("#unrecorded .main")).To(BeNumerically(">=", want), "%s on %s", row.text(), address)
		}
	}
}

// countedLinks maps the text of a link to a function that counts the same numbers on the page to which it leads.
var countedLinks = map[string]func(page element) []int{
	`^(?:Open vulnerabilities|Exploited|Overdue|Suppressed|New this week|Fixed this week) (\d+) (?:in (\d+) container|among)`: func(page element) []int {
		// The list has no rows for containers, so its heading has their number.
		var vulnerabilities, containers int
		var noun string
		_, _ = fmt.Sscanf(strings.Join(page.texts(".heading .muted"), ""), "%d %s in %d", &vulnerabilities, &noun, &containers)
		return []int{page.count(".id"), containers}
	},
	`^(\d+) vulnerabilit\w+ in (\d+) containers?$`: func(page element) []int { return []int{page.count(".id"), countContainers(page)} },
	`^(\d+) containers?$`:                          func(page element) []int { return []int{countContainers(page)} },
	`^share .* (\d+)$`:                             func(page element) []int { return []int{countContainers(page)} },
	`^Show the (\d+) not scanned$`:                 func(page element) []int { return []int{page.count(".main")} },
	`^(\d+) IDs?$`:                                 func(page element) []int { return []int{page.count("#entries .main")} },
	`^(\d+) containers? without a Finding$`:        func(page element) []int { return []int{page.count("#unrecorded .main")} },
	` (\d+) in containers without a Finding$`:      func(page element) []int { return []int{sets.New(page.texts("#unrecorded .exploit")...).Len()} },
	`^(\d+) of them in no Finding$`:                func(page element) []int { return []int{page.count("#unrecorded .main")} },
}

// checkCount compares the numbers in a link with the rows behind it, and returns the link's patterns.
func (v *visitor) checkCount(text, from, to string) (patterns []string) {
	for pattern, count := range countedLinks {
		match := regexp.MustCompile(pattern).FindStringSubmatch(text)
		if match == nil {
			continue
		}

		var numbers []int
		for _, digits := range match[1:] {
			n, _ := strconv.Atoi(digits)
			numbers = append(numbers, n)
		}
		v.Expect(count(v.open(to))).To(Equal(numbers), "%q on %s leads to %s", text, from, to)
		patterns = append(patterns, pattern)
	}

	v.Expect(patterns).NotTo(BeEmpty(), "countedLinks lacks the link %q on %s", text, from)
	return patterns
}

// checkScope checks that a page's forms keep the scope in its address.
func (v *visitor) checkScope(page element, address string, scope url.Values) {
	for _, form := range page.find("form") {
		fields := url.Values{}
		for _, input := range form.find("input") {
			fields.Set(input.attribute("name"), input.attribute("value"))
		}
		for _, list := range form.find("select") {
			for _, o := range list.find("option") {
				if slices.ContainsFunc(o.Attr, func(a html.Attribute) bool { return a.Key == "selected" }) {
					fields.Set(list.attribute("name"), o.attribute("value"))
				}
			}
		}

		for name := range scope {
			v.Expect(fields.Get(name)).To(Equal(scope.Get(name)), "a form on %s", address)
		}
	}
}

// crawl follows the links that stay in a scope. It returns the patterns of the counted links that it has met.
func (v *visitor) crawl(scope url.Values, named string) sets.Set[string] {
	queue := []string{"./?" + scope.Encode(), "./pipelines?" + scope.Encode()}
	for _, text := range []string{log4Shell, "store", log4Shell + " admin", backdoor + " (XZ) and " + unselected, "nothing"} {
		queue = append(queue, "./search?q="+url.QueryEscape(text)+"&"+scope.Encode())
	}

	// These links lead to a file, or to the same rows.
	repetition := regexp.MustCompile(`[?&](sort|refresh|suppress)=|\.csv`)
	met, queued, hasNumber := sets.New[string](), sets.New(queue...), regexp.MustCompile(`(^| )\d+( |$)`)
	for ; len(queue) > 0; queue = queue[1:] {
		address, page := queue[0], v.open(queue[0])
		v.checkScope(page, address, scope)
		v.checkVulnerabilities(page, address)
		if named != "" {
			v.Expect(page.texts("#scope")).To(ConsistOf(ContainSubstring(named)), address)
		}
		for _, more := range page.find(".more") {
			want := formatCount(more.count("a"), "more container")
			if steps := more.count(".steps li"); steps > 0 {
				want = formatCount(steps, "more upgrade")
			}
			v.Expect(more.texts("summary")).To(ConsistOf(want), address)
		}

		for _, a := range page.find("a") {
			to, text := a.attribute("href"), a.text()
			if strings.HasPrefix(to, "#") {
				to = address
			}
			isWidening := slices.Contains([]string{"Show all namespaces", "Show all owners", "Show all clusters"}, text)
			if !strings.HasPrefix(to, "./") || isWidening {
				continue
			}

			target, err := url.Parse(to)
			v.Expect(err).NotTo(HaveOccurred())
			for name := range scope {
				v.Expect(target.Query().Get(name)).To(Equal(scope.Get(name)), "%q on %s", text, address)
			}

			if (element{a.Parent.Parent}).is(".shares") {
				text = "share " + element{a.Parent}.text()
			}
			if hasNumber.MatchString(text) {
				met.Insert(v.checkCount(text, address, to)...)
			}

			if !repetition.MatchString(to) && !queued.Has(to) {
				queued.Insert(to)
				queue = append(queue, to)
			}
		}
	}
	return met
}

func TestEveryCountedLinkLeadsToItsRows(t *testing.T) {
	newSite := func(t *testing.T) *site { return newSite(t).withStaggeredRename() }
	inTwoClusters := func(t *testing.T) []*site {
		staging := newSite(t)
		staging.context = "staging"
		return []*site{newSite(t), staging}
	}
	withUnknownOwners := func(t *testing.T) []*site {
		s := newSite(t).shareWith("blog", "shop")
		s.Ownership = triage.Ownership{}
		return []*site{s}
	}

	for name, test := range map[string]struct {
		sites func(*testing.T) []*site
		scope url.Values
		named string
	}{
		"everything":  {func(t *testing.T) []*site { return []*site{newSite(t)} }, nil, ""},
		"filters":     {inTwoClusters, url.Values{"cluster": {"staging"}, "namespace": {"shop"}}, "Only namespace shop is shown."},
		"a flag":      {func(t *testing.T) []*site { return []*site{newSite(t).withOwnerFlag("payments")} }, nil, "workloads of owner payments"},
		"permissions": {withUnknownOwners, nil, "You can see only the namespaces blog, shop."},
	} {
		t.Run(name, func(t *testing.T) {
			v := visit(test.sites(t)...)
			v.Expect(v.crawl(test.scope, test.named)).To(Equal(sets.KeySet(countedLinks)))
		})
	}
}

func TestEitherIDOfAnAdvisoryFindsAllItsContainers(t *testing.T) {
	v := visit(newEmptySite(t).withStaggeredRename())
	for _, id := range []string{renamed, formerID} {
		for scope, want := range map[string]int{"": 6, "&namespace=shop": 3, "&namespace=blog": 1, "&namespace=cards": 1} {
			page := v.open("vulnerability?id=" + id + scope)
			v.Expect(countContainers(page)).To(Equal(want), id+scope)
			v.Expect(page.texts("#affected h2")).To(ConsistOf(formatCount(want, "container")+" affected"), id+scope)
			v.Expect(page.texts("#unrecorded .main b")).To(Or(BeEmpty(), ConsistOf("Pod/chat-copy")), id+scope)

			v.Expect(countContainers(v.open("search?q="+id+scope))).To(Equal(want), id+scope)
			v.Expect(strings.Count(serve(v.pages, "vulnerabilities.csv?id="+id+scope, today), ",Pod/")).To(Equal(want), id+scope)
		}
	}

	// Another cluster can have recorded the rename.
	staging := newEmptySite(t)
	staging.context = "staging"
	staging.run("blog", "chat", "chat:4", formerID)
	v = visit(newEmptySite(t).withStaggeredRename(), staging)
	v.Expect(countContainers(v.open("search?cluster=staging&q=" + renamed))).To(Equal(1))
}

func TestAnOwnerWithoutFindingsGetsTheRowsOfItsExploits(t *testing.T) {
	s := newEmptySite(t)
	s.run("shop", "store", "store:1", log4Shell)
	s.addPod("blog", "store-copy", "store:1")
	v, scope := visit(s), url.Values{"owner": {teamOf["blog"]}}

	v.Expect(v.crawl(scope, "")).To(HaveKey(ContainSubstring("in containers without a Finding")))
	for _, address := range []string{"vulnerabilities?state=exploited&", "vulnerabilities?", "images?"} {
		page := v.open(address + scope.Encode())
		v.Expect(page.texts("#unrecorded tbody tr")).To(ConsistOf(MatchRegexp("Pod/store-copy.*store:1 "+log4Shell)), address)
		v.Expect(page.find(".empty")).To(BeEmpty(), address)
	}
}

func TestAVulnerabilityStaysWithItsImageWhileACleanSuccessorCrashes(t *testing.T) {
	for _, remaining := range [][]string{nil, {minor}} {
		s := newEmptySite(t)
		f := *s.run("shop", "store", "store:1.0.0", log4Shell, minor)
		f.Spec.ObservedReason = "No Pod with the new image is ready."
		f.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: log4Shell, Severity: "CRITICAL", Package: "log4j-core", InstalledVersion: "2.14", FixedVersion: "2.17"}}
		s.pods, s.reports = nil, nil
		s.run("shop", "store", "store:1.0.1", remaining...)
		s.Findings = []candorv1alpha1.Finding{f}
		v := visit(s)

		v.Expect(v.open("images").texts(".image header")[0]).To(MatchRegexp(`^registry.example.com/store:1.0.0 .*1 critical`))
		v.Expect(v.open("images").find(".image")).To(HaveLen(1 + len(remaining)))
		v.Expect(v.open("vulnerability?id=" + log4Shell).text()).To(And(MatchRegexp(`log4j-core.*store:1\.0\.0`), Not(ContainSubstring("store:1.0.1"))))
		v.Expect(serve(v.pages, "vulnerabilities.csv?id="+log4Shell, today)).To(And(ContainSubstring("store:1.0.0"), Not(ContainSubstring("store:1.0.1"))))
	}
}

func TestEachStepOfTheOverviewNamesItsWorkloadsOrItsPackage(t *testing.T) {
	v := visit(newSite(t))
	step := v.open("").find(".actions li")[0]
	v.Expect(step.text()).To(ContainSubstring("Merge"))
	v.Expect(step.texts("a")).To(ContainElements("Pod/store", "Pod/store-mail"))

	s := newEmptySite(t)
	s.run("shop", "cart", "cart:1", renamed).Status.Severity = candorv1alpha1.SeverityCritical // from an entry without a fix
	s.run("shop", "chat", "chat:1", formerID)
	v.Expect(visit(s).open("").texts(".actions li")).To(And(HaveLen(2), HaveEach(MatchRegexp(`^High .*Upgrade ws to 1\.0\.1`))))
}

func TestEachListOfASearchHasItsOwnPages(t *testing.T) {
	s := newEmptySite(t)
	for n := range pageSize + 1 {
		id := fmt.Sprint("CVE-2025-", 1000+n)
		s.run("blog", fmt.Sprint("blog-", n), fmt.Sprint("blog:", n), id)
	}
	v := visit(s)

	first := v.open("search?q=CVE-2025")
	for i, want := range [][2]int{{1, pageSize}, {pageSize, 1}} {
		next := v.open(first.find(".pager a")[i].attribute("href"))
		v.Expect([2]int{next.count("#vulnerabilities .id"), next.count("#containers .main")}).To(Equal(want))
	}
}

func TestAnImageNamesEveryPullRequestAndContainer(t *testing.T) {
	v := visit(newSite(t))
	card := v.open("images?q=store-admin").find(".image")[0]

	v.Expect(card.text()).To(MatchRegexp(`3 updates.*#1.* in shop.*#2.* in cards.*#3.* in blog.*11 more containers`))
	v.Expect(card.text()).NotTo(ContainSubstring("store-next"))
}

func TestAContainerLinksToItsOwnFinding(t *testing.T) {
	v := visit(newSite(t))
	linksOn := func(address, selectors string) map[string]string {
		links := map[string]string{}
		for _, a := range v.open(address).find(selectors) {
			links[a.text()] = a.attribute("href")
		}
		return links
	}

	links := linksOn("search?namespace=shop&q="+minor, "#containers a")
	v.Expect(links).To(HaveKeyWithValue("Pod/ledger", "./finding?name=shop%2Fledger&namespace=shop"))
	v.Expect(links).NotTo(HaveKey("Pod/store-copy"), "it has no Finding")

	v.Expect(linksOn("coverage?namespace=blog", ".main a")).To(HaveKeyWithValue("Pod/erp", "./finding?name=blog%2Ferp&namespace=blog"))
	v.Expect(v.open("coverage?namespace=blog").texts(".outcome")).To(ConsistOf(ContainSubstring("Due on Apr 9, 2026")))
}

func TestAContainerWithoutAFindingGetsTheTrueReason(t *testing.T) {
	v := visit(newSite(t))
	v.Expect(v.open("vulnerability?id=" + log4Shell).texts("#unrecorded tbody tr")).To(ConsistOf(MatchRegexp("store-copy.*another container")))
	v.Expect(v.open("vulnerability?namespace=blog&id=" + unselected).texts("#unrecorded tbody tr")).To(HaveEach(ContainSubstring("No policy")))
}

func TestTheFilterOfAFindingUnderstandsItsWords(t *testing.T) {
	v := visit(newSite(t))
	for text, want := range map[string][]string{
		"open": {log4Shell, overdue, minor}, "Overdue": {overdue, log4Shell}, "critical": {log4Shell}, "exploited": {log4Shell}, "suppressed": {accepted},
		"high open": {overdue, minor}, "critical, zlib": {log4Shell, minor}, "openssl": {accepted}, "unreachable": {accepted}, "fixed": nil,
		"open " + overdue: {overdue}, " , ": {log4Shell, overdue, minor, accepted},
	} {
		v.Expect(v.open("finding?name=shop/store&q="+url.QueryEscape(text)).texts("#entries .id b")).To(ConsistOf(want), text)
	}
	v.Expect(v.open("finding?name=shop/ledger&q=fixed").texts("#entries .id b")).To(ConsistOf(fixed))
}

func TestTheOverviewLeadsToWhatWasFixed(t *testing.T) {
	v := visit(newSite(t))
	row := v.open("").find("#fixed tbody tr")[0]
	v.Expect(row.text()).To(HavePrefix("ledger:1.0.1 1 vulnerability in 2 containers Mar 25, 2026"))

	list := v.open(row.find("a")[0].attribute("href")).text()
	v.Expect(list).To(And(MatchRegexp(fixed+".*Fixed by ledger:1.0.1.*Mar 25"), Not(ContainSubstring("Fix available"))))
}

func TestTheNumberOfAWeekAgoOmitsASuppressionThatHasEnded(t *testing.T) {
	f := newRecordedFinding("shop", "trivy")
	applyScan(&f, 1, "")
	applyScan(&f, 2, "suppressed")
	applyScan(&f, 25, "")

	s := &site{t: t, Snapshot: load.Snapshot{Time: today, Findings: []candorv1alpha1.Finding{f, newRecordedFinding("blog", "trivy", group(minor, 1, nil))}}}
	NewWithT(t).Expect(visit(s).open("").text()).To(ContainSubstring("2 now, 1 a week ago"))
}
