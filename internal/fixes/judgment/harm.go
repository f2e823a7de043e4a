// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import "github.com/candor-dev/candor/internal/fixes/imageupdate"

func describeHarm(r *Row) Phrase {
	step := Phrase{Before: "Review", After: " before you merge it, because the update", Detail: r.Fact}
	if imageupdate.IsHarmful(r.Candidate) { // the stored judgment can outlast the candidate
		step.Detail = imageupdate.DescribeHarms(r.Candidate.Chart)
		step.Advice = imageupdate.AdviseOnHarm(r.Candidate)
	}
	return step
}

func describeDowngrade(r *Row) Phrase {
	return Phrase{Before: doNotMerge, After: ", which is a downgrade: the running digest is that of", Detail: imageupdate.RunningImage(r.Update).Tag}
}
