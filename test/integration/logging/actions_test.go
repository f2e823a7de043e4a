// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package logging_test

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/suite"
)

// actions maps the message of each action to the service that receives its request.
var actions = map[string]string{
	"Sent a message":              "sinks",
	"Sent an LLM request":         "LLM",
	"Requested a scan":            "create jobs",
	"Created a branch":            "Git",
	"Opened a pull request":       "Git",
	"Labeled a pull request":      "Git",
	"Edited a pull request":       "Git",
	"Commented on a pull request": "Git",
	"Closed a pull request":       "Git",
	"Created a pipeline":          "Fleet Management",
	"Updated a pipeline":          "Fleet Management",
	"Deleted a pipeline":          "Fleet Management",
	"Changed remote attributes":   "Fleet Management",
	"Updated a collector":         "Fleet Management",
	"Deleted a Finding":           "delete findings",
	"Deleted Findings":            "delete findings",
}

// housekeeping lists the creations and deletions in the cluster that need no line.
var housekeeping = []string{
	"create events", "create findings", "create imageupdates", "create explanations", "create leases",
	"delete imageupdates", "delete explanations", "delete jobs",
}

// repeatedAlert matches the alerts that Alertmanager gets again and again. Only their changes are logged.
var repeatedAlert = regexp.MustCompile(`"alertname":"Candor(Finding|BudgetExhausted)`)

// countLogged returns the number of requests to each service that the log accounts for.
func (in *installation) countLogged() map[string]int {
	counts := map[string]int{}
	for message, service := range actions {
		for _, line := range in.lines(fmt.Sprintf(`"msg"=%q`, message)) {
			count := 1
			if message == "Deleted Findings" {
				count, _ = strconv.Atoi(regexp.MustCompile(`"count"=(\d+)`).FindStringSubmatch(line)[1])
			}
			counts[service] += count
		}
	}
	return counts
}

// recorder counts what the stand-ins have accepted. It knows no action, so a new one counts too.
type recorder struct {
	*installation
	writes     *kube.Counter
	messages   atomic.Int64
	isChatAway atomic.Bool
}

func record(in *installation) *recorder {
	r := &recorder{installation: in, writes: kube.NewCounter()}
	in.sinks.RespondTo(func(request *sinkserver.Request) sinkserver.Response {
		if request.Format == sinkserver.Slack && r.isChatAway.Load() {
			return sinkserver.Status(http.StatusServiceUnavailable)
		}

		if !repeatedAlert.Match(request.Body) {
			r.messages.Add(1)
		}
		return nil
	})
	return r
}

// withoutDryRuns passes the manager's other requests through r.writes.
func (r *recorder) withoutDryRuns(next http.RoundTripper) http.RoundTripper {
	counted := r.writes.Wrap(next)
	return suite.RoundTrip(func(request *http.Request) (*http.Response, error) {
		if request.URL.Query().Has("dryRun") {
			return next.RoundTrip(request)
		}
		return counted.RoundTrip(request)
	})
}

func (r *recorder) countReceived() map[string]int {
	counts := map[string]int{"sinks": int(r.messages.Load()) + len(r.mail.Subjects()), "LLM": r.llm.Stats().Calls, "Git": r.git.Writes()}

	for _, call := range r.fleet.Calls() {
		isRead := strings.HasPrefix(call.Procedure, "List") || strings.HasPrefix(call.Procedure, "Get") || strings.Contains(call.Procedure, "/")
		if !isRead && call.Status == http.StatusOK {
			counts["Fleet Management"]++
		}
	}

	for _, request := range r.writes.Requests() {
		isAccepted := request.Status >= http.StatusOK && request.Status < http.StatusMultipleChoices
		changesExistence := request.Verb == "create" || strings.HasPrefix(request.Verb, "delete")
		if isAccepted && changesExistence && !request.Reads() && !slices.Contains(housekeeping, request.Key()) {
			counts[request.Key()]++
		}
	}
	return counts
}

func (in *installation) remove(ctx context.Context, objects ...client.Object) {
	GinkgoHelper()
	for _, object := range objects {
		Expect(in.cluster.Client.Delete(ctx, object)).To(Succeed())
	}
}

var _ = It("has one line for each request that changes something, and none after a restart or an unchanged rescan", func(ctx SpecContext) {
	r := record(newInstallation(ctx))
	r.restart(ctx, r.withoutDryRuns)
	image := fmt.Sprintf(`"image"="%s/web:1.0.0"`, r.running.Registry)
	link := fmt.Sprintf(`"url"="%s/shop/deploy/-/merge_requests/1"`, r.git.URL)

	By("proposing a fix")
	r.await(ctx, 10*time.Second, "Requested a scan", image, "/web:1.0.1")
	r.await(ctx, 10*time.Second, "Opened a pull request", image, link, `"ImageUpdate"=`, "removes 1 vulnerability")
	r.await(ctx, 10*time.Second, "Sent an LLM request", image, `"Finding"=`)
	r.await(ctx, time.Minute, "Sent a message", `"sink"="mail"`)
	r.await(ctx, time.Minute, "Sent changed alerts", `"count"=1`, `"Findings"=[{`, "/web:1.0.0", "started")
	for range 15 {
		r.step(ctx, time.Minute)
	}
	Expect(r.countLogged()).To(Equal(r.countReceived()))

	By("restarting, and scanning again")
	before := len(r.lines(`"` + namespace + `"`))
	r.restart(ctx, r.withoutDryRuns)
	r.scan(ctx, "web", r.running)
	for range 10 {
		r.step(ctx, time.Minute)
	}
	Expect(r.lines(`"` + namespace + `"`)[before:]).To(BeEmpty())

	By("finding another vulnerability while chat is down")
	r.isChatAway.Store(true)
	r.registry.SetVulnerabilities(r.running, []any{
		builder.Vulnerability("CVE-2099-1", "openssl", "CRITICAL"), builder.Vulnerability("CVE-2099-2", "zlib", "CRITICAL"),
	})
	r.scan(ctx, "web", r.running)
	r.await(ctx, time.Minute, "A sink is failing", `"sink"="chat"`)
	Expect(r.lines("A sink has recovered")).To(BeEmpty())
	r.isChatAway.Store(false)
	r.await(ctx, time.Minute, "A sink has recovered", `"sink"="chat"`)
	r.await(ctx, time.Minute, "Sent a message", `"sink"="chat"`, `"Findings"=`, "/web:1.0.0", `"kinds"=["`)
	r.await(ctx, time.Minute, "Edited a pull request", link)

	By("judging the pull request of another tool")
	r.git.Open("renovate/web", "Update web to 1.0.1", r.manifests("1.0.1"))
	r.await(ctx, 5*time.Minute, "Commented on a pull request", "/merge_requests/2")

	By("suppressing the vulnerabilities")
	r.cluster.Create(ctx, builder.Suppression(namespace, "accepted", "", func(s *candorv1alpha1.Suppression) {
		s.Spec.VulnerabilityIDs = []string{"CVE-2099-1", "CVE-2099-2"}
	}))
	r.await(ctx, time.Minute, "Closed a pull request", link, "no open Findings")
	r.await(ctx, time.Minute, "Sent changed alerts", "/web:1.0.0", "stopped")

	By("changing and deleting the resources for Fleet Management")
	pipeline := &fleetmanagementv1alpha1.Pipeline{ObjectMeta: named("logs")}
	disable := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"enabled":false}}`))
	Expect(r.cluster.Client.Patch(ctx, pipeline, disable)).To(Succeed())
	r.await(ctx, time.Second, "Updated a pipeline", `"pipeline"="shop_logs"`, "enabled")
	r.remove(ctx, pipeline, &fleetmanagementv1alpha1.Collector{ObjectMeta: named("edge")})
	r.await(ctx, time.Second, "Deleted a pipeline", `"pipeline"="shop_logs"`, `"Pipeline"=`)
	r.await(ctx, time.Second, "Changed remote attributes", "edge-1", `"removedKeys"=["site"]`)

	By("deleting more workloads than the limit keeps")
	var workloads []client.Object
	for i := range 3 {
		name := fmt.Sprint("batch-", i)
		batch := r.push(name, "latest", fmt.Sprint("CVE-2099-1", i))
		r.cluster.Create(ctx, newWorkload(name))
		r.scan(ctx, name, batch)
		workloads = append(workloads, newWorkload(name), r.registry.Report(namespace, "StatefulSet", name, "app", batch))
	}
	r.step(ctx, time.Minute)
	r.remove(ctx, workloads...)
	r.await(ctx, 20*time.Minute, "Deleted Findings", `"count"=2`, "/batch-", "--max-closed-findings")
	r.await(ctx, time.Hour, "Deleted a Finding", "/batch-", "retention", string(candorv1alpha1.OutcomeWorkloadGone))

	r.manager.Stop()
	r.manager = nil
	Expect(r.countLogged()).To(Equal(r.countReceived()))
	Expect(r.lines("A sink has recovered")).To(HaveLen(1))
	for message := range actions {
		Expect(r.lines(fmt.Sprintf(`"msg"=%q`, message))).To(HaveEach(MatchRegexp(`"(cause|reason)"="[^"]`)), message)
	}
})
