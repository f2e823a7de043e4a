// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"bytes"
	"net/http"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

// newSplitTest returns a chat sink for which two lines about one Finding are due. respond returns the status for a request's IDs.
func newSplitTest(t *testing.T, respond func(ids []string) int) (n *notificationTest, accepted *[]string) {
	t.Helper()
	n = newNotificationTest(t, 1)
	p := n.policy()
	p.Spec.Sinks[0].Type, p.Spec.Sinks[0].URL = candorv1alpha1.SinkSlack, n.server.URL(sinkserver.Slack)
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())
	n.reconcileAfter(time.Minute)

	entries := []findings.Entry{{ID: "CVE-1", Package: "curl", Rank: findings.High}, {ID: "CVE-2", Package: "zlib", Rank: findings.High}}
	filter := policy.Filter{MinRank: findings.High}
	scan := history.Scan{Entries: entries, Unsuppressed: entries, Filter: filter, PreviousFilter: &filter}
	var f candorv1alpha1.Finding
	n.Expect(n.Client.Get(n.Context(), client.ObjectKey{Namespace: "team-a", Name: "f0"}, &f)).To(Succeed())
	f.Spec.History = history.Update(nil, scan, n.clock.Now()).History
	f.Spec.Evidence = &candorv1alpha1.Evidence{Top: []candorv1alpha1.Entry{findings.TruncateEntry(entries[0]), findings.TruncateEntry(entries[1])}}
	n.Expect(n.Client.Update(n.Context(), &f)).To(Succeed())
	n.updateFinding("f0", func(s *candorv1alpha1.FindingStatus) { s.Fingerprint = findings.Fingerprint(findings.Of(&f)) })

	accepted = &[]string{}
	n.server.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
		ids := slices.DeleteFunc([]string{"CVE-1", "CVE-2"}, func(id string) bool { return !bytes.Contains(r.Body, []byte(id)) })
		if status := respond(ids); status != http.StatusOK {
			return sinkserver.Status(status)
		}
		*accepted = append(*accepted, ids...)
		return nil
	})
	return n, accepted
}

func TestASinkThatFailsAfterTheFirstPartReceivesEveryID(t *testing.T) {
	for order := range 6 { // the time determines the order of the parts
		statuses := []int{400, 200, 503, 200}
		n, accepted := newSplitTest(t, func([]string) int {
			status := statuses[0]
			statuses = statuses[1:]
			return status
		})
		for range 3 {
			n.reconcileAfter(time.Minute + time.Duration(order)*time.Second)
			n.restart()
		}
		n.Expect(*accepted).To(ContainElements("CVE-1", "CVE-2"))
		n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
	}
}

func TestALineThatIsAlwaysRejectedDoesNotRepeatTheOthers(t *testing.T) {
	n, accepted := newSplitTest(t, func(ids []string) int {
		if slices.Contains(ids, "CVE-2") {
			return http.StatusBadRequest
		}
		return http.StatusOK
	})
	for range 3 {
		n.reconcileAfter(time.Hour)
	}
	n.Expect(*accepted).To(Equal([]string{"CVE-1"}))
	n.Expect(n.notifyingCondition()).To(HavePrefix("DeliveryFailed"))
}
