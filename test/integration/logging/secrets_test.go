// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package logging_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"time"

	"connectrpc.com/connect"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

const linkPassword = "link-password-c25f"

// repeatRequest fails with a response that has the request's address and headers.
func repeatRequest(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusInternalServerError)
	_ = json.NewEncoder(w).Encode(map[string]string{"message": fmt.Sprint(r.Host, r.URL, r.Header)})
}

// addLoginToLinks plays a Git server whose configured address has a password.
func addLoginToLinks(w http.ResponseWriter, r *http.Request, next http.Handler) {
	response := httptest.NewRecorder()
	next.ServeHTTP(response, r)

	w.Header().Set("Content-Type", response.Header().Get("Content-Type"))
	w.WriteHeader(response.Code)
	_, _ = w.Write([]byte(strings.ReplaceAll(response.Body.String(), `"web_url":"http://`, `"web_url":"http://bot:`+linkPassword+"@")))
}

var _ = It("has no secret, even if the services repeat secrets in their errors and links", func(ctx SpecContext) {
	in := newInstallation(ctx)
	basicAuth := base64.StdEncoding.EncodeToString([]byte("123:" + fleetPassword))

	By("failing each service")
	in.sinks.Respond(repeatRequest)
	in.git.Intercept(func(w http.ResponseWriter, r *http.Request, _ http.Handler) { repeatRequest(w, r) })
	in.llm.Script(func(call *llmserver.Call) llmserver.Behavior {
		return llmserver.Failure(http.StatusInternalServerError, "server_error", "", call.Key+" "+call.System)
	})
	for procedure, quoted := range map[string]string{"CreatePipeline": pipelineSecret, "BulkUpdateCollectors": attributeValue} {
		message := strings.Join([]string{quoted, fleetPassword, basicAuth}, " ")
		in.fleet.Fail(fleetserver.Rule{Procedure: procedure, Respond: fleetserver.ConnectError(connect.CodeInternal, message)})
	}
	in.restart(ctx)
	in.await(ctx, 10*time.Second, "Reconciler error", "CreatePipeline")
	in.await(ctx, 10*time.Second, "Reconciler error", "BulkUpdateCollectors")
	in.await(ctx, 10*time.Second, "The LLM request failed")
	in.await(ctx, time.Minute, "A sink is failing", `"sink"="hook"`)
	Expect(in.git.Requests()).To(BeNumerically(">", 0))

	By("dropping the connections to the sinks, whose errors have the URL")
	in.sinks.Respond(sinkserver.Drop())
	in.await(ctx, time.Minute, "A sink is failing", `"sink"="chat"`, "connection")

	By("repairing each service")
	in.sinks.Respond(nil)
	in.git.Intercept(addLoginToLinks)
	in.llm.Script(func(*llmserver.Call) llmserver.Behavior { return llmserver.Good() })
	in.fleet.ClearFaults()
	for _, action := range []string{"Opened a pull request", "Sent an LLM request", "Created a pipeline", "Changed remote attributes"} {
		in.await(ctx, 5*time.Minute, action)
	}
	for _, sink := range []string{"chat", "hook"} {
		in.await(ctx, 5*time.Minute, "Sent a message", fmt.Sprintf(`"sink"=%q`, sink))
	}
	Expect(in.pullRequestURL(ctx)).To(ContainSubstring(linkPassword), "the server has added the login")

	prompt := in.llm.Journal()[0].System[:30]
	for _, secret := range []string{
		chatPath, hookToken, signingKey, in.sinks.URL(sinkserver.Webhook), in.mail.URL, gitserver.Token, linkPassword, llmKey, prompt,
		fleetPassword, basicAuth, pipelineSecret, attributeValue,
	} {
		Expect(in.lines(secret)).To(BeEmpty(), secret)
	}
})

func (in *installation) pullRequestURL(ctx context.Context) string {
	var updates candorv1alpha1.ImageUpdateList
	Expect(in.cluster.Client.List(ctx, &updates)).To(Succeed())
	return updates.Items[0].Status.PullRequest.URL
}
