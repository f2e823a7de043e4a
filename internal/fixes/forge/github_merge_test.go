// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"net/http"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

func TestGitHubMergesWithAMethodThatTheRepositoryAndItsRulesetAllow(t *testing.T) {
	for want, rules := range map[string]gitserver.Rules{
		"squash": {},
		"merge":  {Methods: []string{"merge", "rebase"}},
		"rebase": {Methods: []string{"merge", "rebase"}, RulesetMethods: []string{"squash", "rebase"}, IsAdministrator: true},
	} {
		g := NewWithT(t)
		s, m := startWithPull(t, forge.GitHub)
		s.SetRules(rules)
		g.Expect(m.prepare(1)()).To(Succeed())
		g.Expect(s.PullRequests()[0].MergeMethod).To(Equal(want))
	}
}

func TestRulesetsHoldAMergeOnGitHub(t *testing.T) {
	s, m := startWithPull(t, forge.GitHub)
	for _, c := range []struct {
		rule  string
		rules gitserver.Rules
		want  forge.Hold
	}{
		{`"update"`, gitserver.Rules{}, forge.HoldPermission},
		{`"merge_queue"`, gitserver.Rules{}, forge.HoldQueue},
		{`"required_linear_history"`, gitserver.Rules{Methods: []string{"merge"}}, forge.HoldPermission},
		{`"pull_request", "parameters": {"require_code_owner_review": true}`, gitserver.Rules{RequiresOther: true}, forge.HoldApproval},
		{`"required_status_checks", "parameters": {"required_status_checks": [{"context": "ci"}]}`, gitserver.Rules{RequiresOther: true}, forge.HoldPending},
	} {
		s.SetRules(c.rules)
		respond(s, "/rules/branches/main", http.StatusOK, `[{"type": `+c.rule+`}]`)
		NewWithT(t).Expect(m.state(1).Hold).To(Equal(c.want), c.rule)
	}
}

func TestOnlyAPlanWithoutRulesetsExcusesUnreadRulesOnGitHub(t *testing.T) {
	g := NewWithT(t)
	s, m := startWithPull(t, forge.GitHub)
	respond(s, "/rules/branches/main", http.StatusForbidden, `{"message": "Resource not accessible by integration"}`)
	g.Expect(m.GetMergeState(t.Context(), m.read(1))).Error().To(HaveOccurred())

	respond(s, "/rules/branches/main", http.StatusForbidden, `{"message": "Upgrade to GitHub Pro or make this repository public to enable this feature."}`)
	g.Expect(m.prepare(1)()).To(Succeed())
}

func TestAnOptionalCheckHoldsAMergeOnGitHub(t *testing.T) {
	s, m := startWithPull(t, forge.GitHub)
	for _, state := range []string{"pending", "failure"} {
		setCheck(s, state)
		NewWithT(t).Expect(m.state(1)).To(And(HaveField("Hold", forge.HoldPending), HaveField("Detail", ContainSubstring(`"unstable"`))))
	}
}

func TestAFailedQueryOnGitHubIsAnError(t *testing.T) {
	g := NewWithT(t)
	s, m := startWithPull(t, forge.GitHub)
	pull := m.read(1)
	query := func(response string) error {
		respond(s, "/graphql", http.StatusOK, response)
		_, err := m.GetMergeState(t.Context(), pull)
		return err
	}

	g.Expect(query(`{}`)).To(MatchError(forge.ErrUnexpectedResponse))
	g.Expect(query(`{"errors": [{"message": "Something went wrong"}]}`)).To(Satisfy(forge.IsTemporary))
	g.Expect(query(`{"errors": [{"type": "NOT_FOUND"}]}`)).To(Satisfy(forge.IsNotFound))
	g.Expect(forge.RemedyOf(query(`{"errors": [{"type": "FORBIDDEN", "message": "Resource not accessible by integration"}]}`))).To(HavePrefix("Give"))

	g.Expect(query(`{"errors": [{"type": "RATE_LIMITED"}]}`)).To(Satisfy(forge.IsTemporary))
	before := s.Requests()
	g.Expect(query(`{}`)).To(Satisfy(forge.IsTemporary))
	g.Expect(s.Requests()).To(Equal(before), "a rate limit pauses the requests")
}

// roundTripper is a server without a socket.
type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func TestTheQueryGoesToTheGraphQLEndpointOfEachGitHub(t *testing.T) {
	for host, want := range map[string]string{
		"":                        "https://api.github.com/graphql",
		"https://git.example.com": "https://git.example.com/api/graphql",
	} {
		g, got := NewWithT(t), ""
		client := &http.Client{Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
			got = r.URL.String()
			return nil, http.ErrServerClosed
		})}
		r, err := forge.New(forge.Options{Host: host, Owner: "shop", Name: "deploy", HTTP: client, Clock: clock.RealClock{}, Pauses: &forge.Pauses{}})
		g.Expect(err).NotTo(HaveOccurred())

		g.Expect(r.GetMergeState(t.Context(), &forge.PullRequest{Number: 1})).Error().To(HaveOccurred())
		g.Expect(got).To(Equal(want))
	}
}
