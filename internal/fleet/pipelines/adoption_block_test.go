// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAnEarlierVersionsDefaultOverwritesNoForeignPipeline(t *testing.T) {
	different := fakeLive{livePipeline("7", "metrics", changeContents)}
	abandoned := fakeLive{livePipeline("7", "metrics", changeContents, ownedBy(other))}
	sameName := func(in *Input) { in.Pipeline.Status.SyncedName = "metrics" }
	for name, test := range map[string]struct {
		in   Input
		want Action
	}{
		"no pipeline":                      {newInput(nil), Create},
		"an identical pipeline":            {newInput(fakeLive{livePipeline("7", "metrics")}), Update},
		"a different pipeline":             {newInput(different), Wait},
		"a spec that has changed since":    {newInput(different, func(in *Input) { in.Pipeline.Generation++ }), Update},
		"an import that was never applied": {newInput(different, withPipelineID("7"), withDriftPolicy("Correct")), Wait},
		"its own pipeline":                 {newInput(different, withOutdatedSpec("7")), Update},
		"its ID with another owner":        {newInput(abandoned, withAppliedSpec("7")), Wait},
		"a recreated pipeline":             {newInput(different, withAppliedSpec("1"), sameName), Update},
		"recreated, with policy Warn":      {newInput(different, withAppliedSpec("1"), sameName, withDriftPolicy("Warn")), Wait},
		"recreated by another Pipeline":    {newInput(abandoned, withAppliedSpec("1"), sameName), Wait},
		"a name that was never synced":     {newInput(different, withAppliedSpec("1")), Wait},
		"a synced name without an ID":      {newInput(different, sameName), Wait},
	} {
		test.in.Pipeline.Spec.AdoptionPolicy = "IfUnmanaged"
		test.in.Pipeline.Status.AdoptionBlockedGeneration = 2
		NewWithT(t).Expect(Decide(test.in).Action).To(Equal(test.want), name)
	}
}
