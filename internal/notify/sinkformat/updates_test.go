// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
)

func TestChatStatesEqualProposalsOnce(t *testing.T) {
	g := NewWithT(t)
	m := sinkformat.Message{Kind: sinkformat.KindUpdates, Sink: bodies.Sinks[sinkserver.Slack], Key: strings.Repeat("0", 32)}
	for namespace := range strings.FieldsSeq("f e d c b a own") {
		m.Updates = append(m.Updates, sinkformat.Update{
			Namespace: namespace, Containers: make([]candorv1alpha1.AffectedContainer, 2), Step: nextstep.Step{Summary: "redis 7.0.1 → 7.0.15"},
		})
	}
	m.Updates[6].Step.PullRequest = "https://git.test/1"

	text := bodies.Slack(m).Text
	g.Expect(strings.Count(text, "7.0.15")).To(Equal(2))
	g.Expect(text).To(ContainSubstring("Runs in 12 containers in `a, b, c, d, e` and 1 more namespace. Details: `kubectl candor updates -n a`"))
	g.Expect(text).To(ContainSubstring("Runs in 2 containers in `own`. Details: `kubectl candor updates -n own`"))
}
