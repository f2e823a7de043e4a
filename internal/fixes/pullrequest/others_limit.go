// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// admitOthers adds as many of the unlisted pull requests to the listed ones as fit, and sorts the result by number.
//
// A repository for many environments can have more pull requests for an image than a record can list. Those for other environments make
// room, but Candor must not read them again. The list therefore grows outwards from its first and its last number, which stay. An unlisted
// pull request between those two has been read, and gets only a place that is free.
func admitOthers(listed, unlisted []Other) []Other {
	slices.SortFunc(listed, byNumber)
	slices.SortFunc(unlisted, byNumber)
	var older, between, newer []Other
	for _, other := range unlisted {
		switch {
		case len(listed) == 0, other.Number < listed[0].Number:
			older = append(older, other)
		case other.Number > listed[len(listed)-1].Number:
			newer = append(newer, other)
		default:
			between = append(between, other)
		}
	}
	slices.Reverse(older)
	for _, other := range slices.Concat(newer, older) {
		longer := slices.SortedFunc(slices.Values(append(slices.Clip(listed), other)), byNumber)
		if len(longer) > candorv1alpha1.MaxOtherPullRequests {
			i := slices.IndexFunc(longer[1:len(longer)-1], isRefuted)
			if i < 0 {
				break
			}
			longer = slices.Delete(longer, i+1, i+2)
		}
		listed = longer
	}
	free := candorv1alpha1.MaxOtherPullRequests - len(listed)
	listed = append(listed, between[:min(len(between), free)]...)
	slices.SortFunc(listed, byNumber)
	return listed
}

func byNumber(a, b Other) int { return cmp.Compare(a.Number, b.Number) }

// isRefuted reports whether a pull request sets no version for the workloads, and has no comment that Candor may have to correct.
func isRefuted(other Other) bool { return other.Version == "" && other.CommentedVersion == "" }
