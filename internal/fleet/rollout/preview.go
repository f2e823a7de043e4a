// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"iter"

	"k8s.io/utils/ptr"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/lint"
	"github.com/candor-dev/candor/internal/fleet/matcher"
	"github.com/candor-dev/candor/internal/fleet/wording"
)

// maxExampleLength is the maximum length of a collector ID in a message, in characters.
const maxExampleLength = 100

// Preview describes how many active collectors would receive a pipeline after a change, and how many of them it would gain and lose. If
// `before` is nil, there is nothing to compare with, and Preview describes only the first number.
func Preview(before *fleetclient.Pipeline, after fleetclient.Pipeline, collectors iter.Seq[fleetclient.Collector]) string {
	if hasUnknownReach(after) {
		return noMatchers
	}
	if before != nil && hasUnknownReach(*before) {
		before = nil
	}

	receivesBefore, receivesAfter := selectorOf(ptr.Deref(before, fleetclient.Pipeline{})), selectorOf(after)
	var reached, gained, lost group
	for c := range collectors {
		had, gets := receivesBefore(&c), receivesAfter(&c)
		if gets {
			reached.add(c.ID)
		}
		switch {
		case gets && !had:
			gained.add(c.ID)
		case had && !gets:
			lost.add(c.ID)
		}
	}
	if before == nil {
		return fmt.Sprintf("It would reach %s.", wording.Count(reached.size, "collector"))
	}
	return fmt.Sprintf("It would reach %s, gaining %s and losing %s.", wording.Count(reached.size, "collector"), gained, lost)
}

func hasUnknownReach(pipeline fleetclient.Pipeline) bool {
	return pipeline.Enabled && len(pipeline.Matchers) == 0
}

// selectorOf returns a function that reports whether a collector receives the pipeline.
func selectorOf(pipeline fleetclient.Pipeline) func(*fleetclient.Collector) bool {
	matchers, err := matcher.ParseAll(pipeline.Matchers)
	return func(c *fleetclient.Collector) bool {
		return err == nil && pipeline.Enabled && receives(c, pipeline.ConfigType, matchers)
	}
}

// group counts collectors. Its example is the lowest ID, so that the message does not depend on their order.
type group struct {
	size    int
	example string
}

func (g *group) add(id string) {
	if g.size == 0 || id < g.example {
		g.example = id
	}
	g.size++
}

func (g group) String() string {
	example := lint.Shorten(g.example, maxExampleLength)
	switch g.size {
	case 0:
		return "0"
	case 1:
		return fmt.Sprintf("1 (%q)", example)
	default:
		return fmt.Sprintf("%d (such as %q)", g.size, example)
	}
}
