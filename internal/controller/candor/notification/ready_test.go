// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/tools/events"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/match"
)

func TestChatSinkIsNotReadyUntilItAcceptsAMessage(t *testing.T) {
	for _, status := range []int{400, 404, 503} {
		for findings := range 2 {
			n := newNotificationTest(t, findings)
			n.updateSink(func(s *candorv1alpha1.Sink) { s.Type, s.URL = candorv1alpha1.SinkSlack, n.server.URL(sinkserver.Slack) })
			n.server.Respond(sinkserver.Status(status))
			for hours := range 4 {
				n.reconcileAfter(time.Duration(hours) * time.Hour)
				n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed", fmt.Sprint(status)))
			}
			n.Expect(n.Recorder.(*events.FakeRecorder).Events).To(HaveLen(1), "the same failure is reported once")
			n.server.Respond(nil)
			n.reconcileAfter(time.Hour)
			n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering"))
		}
	}
}
