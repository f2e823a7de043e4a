// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestOnlyANamedStepRequiresSinks(t *testing.T) {
	g := NewWithT(t)
	s := size{data: realistic, steps: "all", closed: 1, reports: 1, namespaces: 1, entries: 1, workers: 1, affected: 1, idleTime: time.Minute}
	g.Expect(s.validate()).To(Succeed())

	s.steps = "updates"
	g.Expect(s.validate()).To(MatchError(ContainSubstring("--sinks")))
}
