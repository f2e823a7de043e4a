// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

func TestOnlyChangedAlertsAreLoggedEvenAfterARestart(t *testing.T) {
	n := newNotificationTest(t, 1)
	p := n.policy()
	p.Spec.Sinks[0].Type, p.Spec.Sinks[0].URL = candorv1alpha1.SinkAlertmanager, n.server.URL(sinkserver.Alertmanager)
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())

	deliver := func() (lines []string) {
		log := funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{})
		n.clock.Step(5 * time.Minute)
		n.Expect(n.Reconcile(logf.IntoContext(n.Context(), log), SinkKey{"team-a", "default", "hook"})).Error().NotTo(HaveOccurred())
		return lines
	}
	restart := func() {
		n.memories.Clear()
		n.electionTime.Store(n.clock.Now().Unix())
	}
	beOneLine := func(texts ...string) OmegaMatcher { return HaveExactElements(MatchRegexp(strings.Join(texts, ".*"))) }

	n.Expect(deliver()).To(beOneLine(`"count"=1`, `"f0"`, "started"))
	n.Expect(deliver()).To(BeEmpty())

	restart()
	n.Expect(deliver()).To(BeEmpty())

	restart()
	n.createFinding("f1")
	n.Expect(deliver()).To(beOneLine(`"count"=1`, `"f1"`, "started"))

	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
	n.Expect(deliver()).To(beOneLine(`"count"=1`, `"f0"`, "stopped"))
}

func TestTheLogTellsTheKindsOfNewsApart(t *testing.T) {
	withdrawal := sinkformat.Withdrawal{Version: "web 1.0.1"}
	resolved, recurred := sinkformat.Event{Type: candorv1alpha1.EventResolved}, sinkformat.Event{Type: candorv1alpha1.EventRecurred}
	conflict := &nextstep.Step{State: nextstep.NeedsPerson, Reason: "Conflict"}

	for want, message := range map[string]sinkformat.Message{
		"":                         {},
		"Recurred Resolved":        {Events: []sinkformat.Event{resolved, recurred, resolved}},
		"UpdateProposed Withdrawn": {Updates: []sinkformat.Update{{Withdrawals: []sinkformat.Withdrawal{withdrawal}}}},
		"Withdrawn":                {Steps: []sinkformat.Todo{{Withdrawal: &withdrawal}}},
		"NeedsPerson/Conflict":     {Steps: []sinkformat.Todo{{Update: conflict}}},
	} {
		NewWithT(t).Expect(strings.Join(listKinds(message), " ")).To(Equal(want))
	}
}
