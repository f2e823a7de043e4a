// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/llmserver"
)

func reject(*llmserver.Call) llmserver.Behavior {
	return llmserver.Failure(http.StatusBadRequest, "invalid_request_error", "", "no route for this tenant")
}

// addFindings adds the given number of Findings with different content.
func (e *explanationTest) addFindings(count int, severity candorv1alpha1.Severity) []*candorv1alpha1.Finding {
	e.Helper()
	var findings []*candorv1alpha1.Finding
	for i := range count {
		id := fmt.Sprintf("CVE-%s-%d", severity, i)
		findings = append(findings, e.addFinding("a", strings.ToLower(id), severity, id))
	}
	return findings
}

// runFor reconciles once a minute for the given duration.
func (e *explanationTest) runFor(duration time.Duration) {
	e.Helper()
	for range duration / time.Minute {
		e.clock.Step(time.Minute)
		e.reconcile(0, 2)
	}
}

func (e *explanationTest) expectExplained(findings []*candorv1alpha1.Finding) {
	e.Helper()
	for _, f := range findings {
		e.Expect(e.refreshExplainedReason(f)).To(Equal(candorv1alpha1.ReasonExplained), f.Name)
	}
}

func TestRepeatedRejectionsPauseRequestsUntilTheCauseIsFixed(t *testing.T) {
	for name, fix := range map[string]func(*explanationTest){
		"a new API key": func(e *explanationTest) { e.apiKey = "new" },
		"a new base URL": func(e *explanationTest) {
			e.setOperatingPolicy(func(s *candorv1alpha1.OperatingPolicySpec) { s.Model.BaseURL += "/" })
		},
		"a new setting": func(e *explanationTest) {
			e.setOperatingPolicy(func(s *candorv1alpha1.OperatingPolicySpec) {
				s.Model.StructuredOutput = candorv1alpha1.StructuredOutputNone
			})
		},
		"a restart":          func(e *explanationTest) { e.restart() },
		"a repaired gateway": func(e *explanationTest) { e.runFor(time.Hour) },
	} {
		t.Run(name, func(t *testing.T) {
			e := newExplanationTest(t)
			findings := e.addFindings(10, candorv1alpha1.SeverityHigh)
			e.server.Script(reject)
			e.reconcile(0, 20)
			e.Expect(e.requestedIDs()).To(HaveLen(3))
			e.Expect(e.pauseReason()).To(Equal(candorv1alpha1.ReasonConfigInvalid))

			e.server.Script(nil)
			fix(e)
			for _, f := range findings {
				e.refreshExplainedReason(f)
			}
			e.reconcile(0, 20)
			e.Expect(e.pauseReason()).To(BeEmpty())
			e.Expect(e.requestedIDs()).To(HaveLen(13))
			e.expectExplained(findings)
		})
	}
}

func TestPauseContinuesAfterAllRequestsWereRejected(t *testing.T) {
	e := newExplanationTest(t)
	e.addFindings(3, candorv1alpha1.SeverityHigh)
	e.server.Script(reject)
	e.reconcile(0, 5)
	for range 3 * 60 {
		e.runFor(time.Minute)
		e.Expect(e.pauseReason()).To(Equal(candorv1alpha1.ReasonConfigInvalid))
	}
	e.Expect(e.requestedIDs()).To(HaveLen(12), "3 requests, then one test request after 1, 2, 4, 8 and 16 minutes and every 30 minutes")
}

func rejectCritical(call *llmserver.Call) llmserver.Behavior {
	if strings.Contains(call.User, "CVE-CRITICAL") {
		return llmserver.ContextExceeded()
	}
	return nil
}

func TestRejectedRequestsDoNotBlockOthers(t *testing.T) {
	e := newExplanationTest(t)
	e.addFindings(5, candorv1alpha1.SeverityCritical)
	accepted := e.addFindings(5, candorv1alpha1.SeverityLow)
	e.server.Script(rejectCritical)
	e.runFor(15 * time.Minute)
	e.expectExplained(accepted)

	for range 3 * 60 {
		e.runFor(time.Minute)
		e.Expect(e.pauseReason()).To(BeEmpty(), "the LLM service has accepted other requests")
	}
	later := e.addFindings(1, candorv1alpha1.SeverityMedium)
	e.reconcile(0, 1)
	e.expectExplained(later)

	e.server.Script(reject)
	e.addFindings(3, candorv1alpha1.SeverityHigh)
	e.reconcile(0, 5)
	e.Expect(e.pauseReason()).To(Equal(candorv1alpha1.ReasonConfigInvalid), "the LLM service now rejects new requests too")
}

func TestRejectedRequestIsRetriedLessAndLessOften(t *testing.T) {
	e := newExplanationTest(t)
	e.addFindings(1, candorv1alpha1.SeverityCritical)
	e.server.Script(rejectCritical)
	var hours []int
	for hour := range 80 {
		if e.reconcile(0, 2); len(e.requestedIDs()) > len(hours) {
			hours = append(hours, hour)
		}
		e.clock.Step(time.Hour)
	}
	e.Expect(hours).To(Equal([]int{0, 1, 3, 7, 15, 31, 55, 79}))
}

func TestSingleRejectedRequestIsRetried(t *testing.T) {
	for name, trigger := range map[string]func(*explanationTest){
		"after an hour":      func(e *explanationTest) { e.clock.Step(time.Hour) },
		"with a new API key": func(e *explanationTest) { e.apiKey = "new" },
		"after a retry annotation": func(e *explanationTest) {
			rejected := &e.explanations()[0]
			rejected.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"}
			e.Expect(e.Client.Update(e.Context(), rejected)).To(Succeed())
			_, err := (&RetentionReconciler{Client: e.Client, Clock: e.clock}).Reconcile(e.Context(), rejected)
			e.Expect(err).NotTo(HaveOccurred())
		},
	} {
		t.Run(name, func(t *testing.T) {
			e := newExplanationTest(t)
			findings := e.addFindings(1, candorv1alpha1.SeverityHigh)
			e.server.Queue(reject(nil))
			e.Expect(e.reconcile(0, 5)).To(Equal(30*time.Second), "the key is checked again")
			e.Expect(e.requestedIDs()).To(HaveLen(1))
			e.Expect(e.pauseReason()).To(BeEmpty())
			e.Expect(e.explanations()[0].Status.Conditions).To(ConsistOf(HaveField("Message", ContainSubstring("no route for this tenant"))))

			trigger(e)
			e.Expect(e.reconcile(0, 5)).To(BeZero(), "no rejected request remains")
			e.expectExplained(findings)
		})
	}
}

func TestLowerEffortRetriesOnlyTruncatedRequests(t *testing.T) {
	e := newExplanationTest(t)
	e.setOperatingPolicy(func(s *candorv1alpha1.OperatingPolicySpec) { s.Model.Name = "claude-haiku-5-5" })
	explained := e.addFinding("a", "web", candorv1alpha1.SeverityCritical, "CVE-1")
	truncated := e.addFinding("a", "db", candorv1alpha1.SeverityHigh, "CVE-2")
	e.server.Queue(llmserver.Good(), llmserver.Reasoning(), llmserver.Reasoning())
	e.reconcile(0, 5)
	e.Expect(e.refreshExplainedReason(explained)).To(Equal(candorv1alpha1.ReasonExplained))
	e.Expect(e.refreshExplainedReason(truncated)).To(Equal(candorv1alpha1.ReasonFailed))

	e.setOperatingPolicy(func(s *candorv1alpha1.OperatingPolicySpec) {
		s.Model.Name, s.Model.ReasoningEffort = "claude-haiku-5-5", candorv1alpha1.ReasoningEffortLow
	})
	e.refreshExplainedReason(explained)
	e.refreshExplainedReason(truncated)
	e.reconcile(0, 5)
	e.Expect(e.requestedIDs()).To(Equal([]string{"CVE-1", "CVE-2", "CVE-2"}))
	e.expectExplained([]*candorv1alpha1.Finding{explained, truncated})
}
