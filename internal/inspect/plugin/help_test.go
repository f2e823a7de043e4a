// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/test/support/golden"
)

func TestTheHelpStartsWithExamplesAndGroupsTheCommands(t *testing.T) {
	help, _ := (&storedResources{}).run(t, "--help")
	NewWithT(t).Expect(help).To(golden.Message(t, "help"))
}

func TestUpdatesExplainsHowToTurnOnFixes(t *testing.T) {
	g, s := NewWithT(t), &storedResources{}
	s.put(t, load.Findings, newRecordedFinding("web", "trivy"))
	_, messages := s.run(t, "updates", "-A")
	g.Expect(messages).To(MatchRegexp("fixes are off.*spec.fixes.mode to Suggest"))

	s.forbidden = []string{"ClusterSignalPolicy"}
	_, messages = s.run(t, "updates", "-A")
	g.Expect(messages).To(And(ContainSubstring("spec.fixes.mode to Suggest"), Not(ContainSubstring("fixes are off"))))
}
