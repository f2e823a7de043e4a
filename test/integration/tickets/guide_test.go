// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package tickets_test runs the guide for owners and tickets with a manager, a real Alertmanager and an imitation of Jira.
package tickets_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/docs"
	"github.com/candor-dev/candor/test/fakes/jiraserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/match"
	"github.com/candor-dev/candor/test/support/needs"
	"github.com/candor-dev/candor/test/support/suite"
)

const (
	namespace = "team-a"
	// existingRoute is like one of OpenShift's default routes. It would take the alerts of CRITICAL Findings if it came first.
	existingRoute = "  - receiver: Critical\n    matchers: ['severity = critical']\n"
)

var alertmanagerProgram string

func TestTickets(t *testing.T) {
	cache, _ := os.UserHomeDir()
	cache = filepath.Join(cache, ".cache")
	if dir := os.Getenv("XDG_CACHE_HOME"); dir != "" {
		cache = dir
	}
	built, _ := filepath.Glob(filepath.Join(cache, "candor/tools/alertmanager-*/alertmanager"))
	slices.Reverse(built)
	alertmanagerProgram = needs.Program(t, append(built, "alertmanager")...)
	needs.Program(t, "kubectl")
	suite.Run(t, "Owners and tickets")
}

// installation holds everything that the guides assume.
type installation struct {
	cluster  *suite.Cluster
	manager  *suite.Manager
	options  app.Options
	clock    *clocktesting.FakeClock
	requests *kube.Counter
	slack    *sinkserver.Server
	jira     *jiraserver.Server
	// alertmanager is the address of Alertmanager, and dir holds its files and the kubeconfig file.
	alertmanager, dir string
	// blocks holds the guides' code blocks by heading, with the test's addresses and with intervals of seconds.
	blocks map[string][]docs.Block
}

func install(ctx context.Context) *installation {
	in := &installation{cluster: suite.Start(ctx), options: suite.NewOptions(), requests: kube.NewCounter(), dir: GinkgoT().TempDir()}
	Expect(in.cluster.InstallTrivyCRDs(ctx)).To(Succeed())
	Expect(in.cluster.Kubeconfig(filepath.Join(in.dir, "kubeconfig"))).To(Succeed())
	in.cluster.CreateNamespace(ctx, namespace)
	in.slack = sinkserver.Start(sinkserver.Options{})
	in.jira = jiraserver.Start(jiraserver.Options{User: "candor@example.com", Token: "api-token", Project: "SEC"})
	DeferCleanup(in.slack.Close)
	DeferCleanup(in.jira.Close)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	Expect(err).NotTo(HaveOccurred())
	in.alertmanager = listener.Addr().String()
	Expect(listener.Close()).To(Succeed())

	owners, err := docs.ReadBlocks("../../../docs/guides/findings/owners.md")
	Expect(err).NotTo(HaveOccurred())
	tickets, err := docs.ReadBlocks("../../../docs/guides/findings/jira.md")
	Expect(err).NotTo(HaveOccurred())
	replacer := strings.NewReplacer("https://hooks.slack.com/services/", in.slack.URL(sinkserver.Slack, "channel-"),
		// Alertmanager recognizes Jira Cloud by an address that the imitation does not have.
		"api_url: https://example.atlassian.net", "api_type: cloud\n    api_url: "+in.jira.URL,
		"/etc/alertmanager/jira-token", in.write("token", "api-token"),
		"alertmanager-operated.monitoring.svc:9093", in.alertmanager, "group_wait: 1m", "group_wait: 1s", "group_interval: 5m", "group_interval: 1s")
	in.blocks = map[string][]docs.Block{}
	for _, b := range slices.Concat(owners, tickets) {
		b.Text = replacer.Replace(b.Text)
		in.blocks[b.Heading] = append(in.blocks[b.Heading], b)
	}

	secretsRole, err := filepath.Abs("../../../config/manifests/secrets") // part of every installation
	Expect(err).NotTo(HaveOccurred())
	in.run(ctx, "kubectl apply -n candor-system -k '"+secretsRole+"'")
	// setup.yaml itself would start downloads.
	in.run(ctx, `echo '{"apiVersion": "candor.dev/v1alpha1", "kind": "OperatingPolicy", "metadata": {"name": "default"},
		"spec": {"allowedGitHosts": ["github.com"]}}' | kubectl apply -f -`)

	running, stop := context.WithCancel(context.Background())
	DeferCleanup(stop)
	in.clock = suite.NewRunningClock(running)
	in.clock.SetTime(clock.RealClock{}.Now().Add(-24 * time.Hour)) // the spec skips ahead, but must stay behind Alertmanager's clock
	in.options.ClusterResourceNamespace = "candor-system"
	notify := &in.options.Notify
	notify.GroupingDelay, notify.AllowCIDRs, notify.CABundle = time.Second, "127.0.0.0/8", in.write("ca.pem", string(in.slack.CA()))
	in.startManager(ctx)
	DeferCleanup(func() { in.manager.Stop() })
	return in
}

func (in *installation) write(name, content string) string {
	Expect(os.WriteFile(filepath.Join(in.dir, name), []byte(content), 0o600)).To(Succeed())
	return filepath.Join(in.dir, name)
}

func (in *installation) startManager(ctx context.Context) {
	in.manager = in.cluster.StartManager(ctx, in.options, app.Dependencies{Clock: in.clock}, in.requests.Wrap)
}

func (in *installation) startAlertmanager(config string) {
	command := exec.Command(alertmanagerProgram, "--config.file="+in.write("alertmanager.yml", config), "--storage.path="+in.dir,
		"--web.listen-address="+in.alertmanager, "--cluster.listen-address=")
	command.Stderr = GinkgoWriter
	Expect(command.Start()).To(Succeed())
	DeferCleanup(func() { _, _ = command.Process.Kill(), command.Wait() })
	Eventually(in.alerts).Should(BeEmpty())
}

type alert struct {
	Labels            map[string]string
	EndsAt, UpdatedAt time.Time
}

// alerts returns the firing alerts.
func (in *installation) alerts() (alerts []alert, err error) {
	response, err := http.Get("http://" + in.alertmanager + "/api/v2/alerts")
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	err = json.NewDecoder(response.Body).Decode(&alerts)
	return alerts, err
}

// run runs commands with kubectl, and returns their output.
func (in *installation) run(ctx context.Context, script string) string {
	GinkgoHelper()
	command := exec.CommandContext(ctx, "bash", "-euo", "pipefail", "-c", script)
	command.Env = append(os.Environ(), "KUBECONFIG="+filepath.Join(in.dir, "kubeconfig"), "KUBECACHEDIR="+in.dir)
	output, err := command.CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), "%s\n%s", script, output)
	return string(output)
}

func (in *installation) follow(ctx context.Context, heading string) (output string) {
	GinkgoHelper()
	Expect(in.blocks).To(HaveKey(heading))
	for _, b := range in.blocks[heading] {
		output += in.run(ctx, b.Script())
	}
	return output
}

// scan reports the vulnerabilities of a version of the image that all workloads share.
func (in *installation) scan(ctx context.Context, workload, tag string, entries ...any) {
	GinkgoHelper()
	in.jira.Reindex()
	report := builder.VulnerabilityReport(namespace, "StatefulSet", workload, "nginx", append([]any{}, entries...),
		builder.Tag(tag), builder.UpdatedAt(in.clock.Now()))
	Expect(in.cluster.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(report), client.FieldOwner("trivy"))).To(Succeed())
}

func (in *installation) findings(ctx context.Context) ([]candorv1alpha1.Finding, error) {
	var list candorv1alpha1.FindingList
	err := in.cluster.Client.List(ctx, &list)
	return list.Items, err
}

// channel returns a function that lists the messages in a team's channel.
func (in *installation) channel(team string) func() []string {
	return func() (messages []string) {
		for _, r := range in.slack.Requests(sinkserver.Slack) {
			if strings.HasSuffix(r.Path, "channel-"+team) {
				messages = append(messages, string(r.Body))
			}
		}
		return messages
	}
}

func (in *installation) countFindingWrites() (writes int) {
	for _, r := range in.requests.Requests() {
		if !r.Reads() && strings.HasPrefix(r.Resource, "findings") {
			writes++
		}
	}
	return writes
}

// waitUntilQuiet waits until neither Jira nor the Findings have been written to for three of Alertmanager's group intervals.
func (in *installation) waitUntilQuiet() {
	GinkgoHelper()
	last := -1
	Eventually(func() bool {
		previous := last
		last = in.jira.Writes() + in.countFindingWrites()
		return previous == last
	}).WithPolling(time.Second).MustPassRepeatedly(3).Should(BeTrue())
}

// ticket matches an owner's ticket that has gone through the given transitions.
func ticket(owner string, description types.GomegaMatcher, transitions ...string) types.GomegaMatcher {
	return And(HaveField("Summary", fmt.Sprintf("Fix index.docker.io/library/nginx (%s)", owner)), HaveField("Description", description),
		HaveField("Labels", ContainElement("owner-"+owner)), HaveField("Transitions", Equal(transitions)))
}

var _ = It("keeps one ticket for each image and owner", func(ctx SpecContext) {
	in := install(ctx)
	curl := builder.PackageVulnerability("CVE-2031-0001", "CRITICAL", "deb", "curl", "8.1.0", "8.1.2")
	zlib := builder.PackageVulnerability("CVE-2031-0002", "HIGH", "deb", "zlib{noformat}", "1.2.0", "1.2.4")
	for workload, labels := range map[string]map[string]string{"checkout": nil, "refunds": nil, "indexer": {"team": "search"}} {
		set := builder.StatefulSet(namespace, workload)
		set.Labels = labels
		in.cluster.Create(ctx, set)
		in.scan(ctx, workload, "1.27", curl)
	}

	By("notifying each team")
	in.follow(ctx, "1. Name the label")
	Expect(in.run(ctx, "kubectl get operatingpolicy default -o jsonpath={.spec}")).To(ContainSubstring("allowedGitHosts"))
	in.follow(ctx, "3. Notify each team")
	Eventually(in.findings).WithContext(ctx).Should(And(HaveLen(3), HaveEach(HaveField("Status.DueTime", Not(BeZero())))))
	Expect(in.follow(ctx, "2. List a team's Findings")).To(And(match.Substrings("checkout", "refunds"), Not(ContainSubstring("indexer"))))
	Eventually(func() []string {
		in.clock.Step(30 * time.Second)
		return slices.Concat(in.channel("payments")(), in.channel("search")())
	}).WithPolling(300 * time.Millisecond).Should(HaveExactElements(match.Substrings("in 2 containers", "Limited to", "payments"), ContainSubstring("in 1 container")))

	By("opening two tickets for three workloads")
	route, receivers, _ := strings.Cut(in.blocks["Open Jira tickets"][0].Text, "receivers:\n")
	in.startAlertmanager(route + existingRoute + "receivers:\n- name: Critical\n" + receivers)
	in.jira.Throttle(1)
	// Alertmanager skips group_wait for an old alert, so a ticket can get its second workload one group_interval later.
	in.jira.IndexAtOnce(true)
	in.follow(ctx, "Open Jira tickets")
	list, err := in.findings(ctx)
	Expect(err).NotTo(HaveOccurred())
	task := match.Substrings("Upgrade curl from 8.1.0 to 8.1.2", "Due: "+list[0].Status.DueTime.UTC().Format("2006-01-02T15:04:05Z"))
	Eventually(in.jira.Issues).Should(ContainElement(HaveField("Description", task)))
	Eventually(in.jira.Issues).Should(ConsistOf(
		ticket("payments", And(match.Substrings("StatefulSet/checkout", "StatefulSet/refunds", "Upgrade curl", "Due: 2"), Not(ContainSubstring("indexer")))),
		ticket("search", And(match.Substrings("StatefulSet/indexer", "Upgrade curl", "Due: 2"), Not(ContainSubstring("checkout"))))))
	in.jira.IndexAtOnce(false)
	Expect(in.alerts()).To(HaveEach(HaveField("EndsAt", BeTemporally(">", in.clock.Now().Add(167*time.Hour)))), "an outage closes nothing")

	By("updating them with a further vulnerability that changes no label")
	for _, workload := range []string{"checkout", "refunds", "indexer"} {
		in.scan(ctx, workload, "1.27", curl, zlib)
	}
	both := And(match.Substrings("Upgrade curl", "Upgrade zlibnoformat from 1.2.0 to 1.2.4"), Not(ContainSubstring("zlib{")))
	Eventually(in.jira.Issues).Should(ConsistOf(ticket("payments", And(both, ContainSubstring("Same upgrades"))), ticket("search", both)))
	Eventually(in.channel("search")).Should(HaveExactElements(Not(BeEmpty()), And(ContainSubstring("CVE-2031-0002"), Not(ContainSubstring("checkout")))))

	// Alertmanager remembers only the resolved alerts of its last notification. If it has split the changes between two notifications, the
	// next routine delivery makes it write the same ticket once more. That write is not the restart's.
	By("resending the alerts")
	in.waitUntilQuiet()
	quiet := clock.RealClock{}.Now()
	in.clock.Step(6 * time.Minute)
	Eventually(in.alerts).Should(HaveEach(HaveField("UpdatedAt", BeTemporally(">", quiet))))

	By("changing nothing after a restart")
	in.waitUntilQuiet()
	tickets := in.jira.Issues()
	jiraWrites := in.jira.Writes()
	findingWrites := in.countFindingWrites()
	messages := len(in.slack.Requests())
	in.manager.Stop()
	stopped := clock.RealClock{}.Now()
	in.startManager(ctx)
	Eventually(in.alerts).Should(And(HaveLen(3), HaveEach(HaveField("UpdatedAt", BeTemporally(">", stopped)))))
	Eventually(func() float64 { return suite.Sum(in.manager.Registry, "candor_reports_ingested_total") }).Should(BeNumerically(">=", 3))
	in.waitUntilQuiet()
	Expect(in.countFindingWrites()).To(Equal(findingWrites), "writes to Findings")
	Expect(in.jira.Issues()).To(Equal(tickets))
	Expect(in.jira.Writes()).To(Equal(jiraWrites), "writes to Jira")
	Expect(in.slack.Requests()).To(HaveLen(messages))

	By("closing only the ticket of the team that has fixed all of its workloads")
	closed := ContainSubstring("no open, unsuppressed Finding")
	in.scan(ctx, "checkout", "1.28")
	Eventually(in.jira.Issues).Should(ConsistOf(ticket("payments", And(both, Not(ContainSubstring("checkout")))), ticket("search", both)))
	in.scan(ctx, "refunds", "1.28")
	Eventually(in.jira.Issues).Should(ConsistOf(ticket("payments", closed, "Done"), ticket("search", both)))

	By("reopening it after a rollback, and closing the other when its risk is accepted")
	in.scan(ctx, "refunds", "1.27", curl, zlib)
	in.cluster.Create(ctx, builder.Suppression(namespace, "accepted", "", func(s *candorv1alpha1.Suppression) {
		s.Spec.Workload = &candorv1alpha1.WorkloadReference{Kind: "StatefulSet", Name: "indexer"}
	}))
	Eventually(in.jira.Issues).Should(ConsistOf(ticket("payments", both, "Done", "To Do"), ticket("search", closed, "Done")))

	By("moving the work to an owner that has no channel")
	in.jira.Reindex()
	in.run(ctx, "kubectl label statefulset refunds -n team-a team=billing")
	Eventually(in.jira.Issues).Should(ConsistOf(
		ticket("payments", closed, "Done", "To Do", "Done"), ticket("search", closed, "Done"), ticket("billing", both)))
	Eventually(in.channel("platform")).Should(HaveExactElements(match.Substrings("CVE-2031-0001", "refunds", "reassigned from `payments`")))

	By("keeping the ticket open when a HIGH Finding becomes CRITICAL")
	others := []any{ticket("payments", closed, "Done", "To Do", "Done"), ticket("search", closed, "Done")}
	in.scan(ctx, "refunds", "1.29", zlib)
	Eventually(in.jira.Issues).Should(ConsistOf(append(others, ticket("billing", Not(ContainSubstring("curl"))))...))
	in.scan(ctx, "refunds", "1.29", curl, zlib)
	Eventually(in.jira.Issues).Should(ConsistOf(append(others, ticket("billing", both))...))
	Expect(in.jira.Problems()).To(BeEmpty())
})
