// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"encoding/binary"
	"iter"
	"slices"
	"time"
	"unique"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Packed exceptions are one item whose Rule is packedPrefix. Its Reason has each distinct text once. Its IDs have these numbers for each
// exception, as varints:
//
//	4 texts  the offset in Reason, and the length
//	3 times  the Unix seconds, or 0 if the time is unset
//	1 flag   1 if it is set, and otherwise 0

func fieldsOfException(e *candorv1alpha1.AppliedException) ([4]*string, [3]*metav1.Time) {
	return [...]*string{&e.Rule, &e.IDs, &e.Reason, &e.ReasonDigest}, [...]*metav1.Time{&e.StartTime, &e.EndTime, &e.ExpirationTime}
}

// PackExceptions is like Pack for a history's exceptions, in which each renewal of a rule repeats its reason. Only Exceptions can read the
// result.
func PackExceptions(list []candorv1alpha1.AppliedException) []candorv1alpha1.AppliedException {
	if len(list) == 0 {
		return nil
	}

	var distinct, numbers []byte
	offsets := map[string]int{}
	for i := range list {
		texts, times := fieldsOfException(&list[i])
		for _, text := range texts {
			if _, isKnown := offsets[*text]; !isKnown {
				offsets[*text] = len(distinct)
				distinct = append(distinct, *text...)
			}
			numbers = binary.AppendVarint(numbers, int64(offsets[*text]))
			numbers = binary.AppendVarint(numbers, int64(len(*text)))
		}
		for _, t := range times {
			var seconds int64
			if !t.IsZero() {
				seconds = t.Unix()
			}
			numbers = binary.AppendVarint(numbers, seconds)
		}

		var flag int64
		if list[i].UntilFixAvailable {
			flag = 1
		}
		numbers = binary.AppendVarint(numbers, flag)
	}

	// The Findings of one image usually have the same texts, but their own times.
	return []candorv1alpha1.AppliedException{{Rule: packedPrefix, Reason: unique.Make(string(distinct)).Value(), IDs: string(numbers)}}
}

// Exceptions yields the exceptions of h, whether or not they are packed. Packed times are in UTC, and are whole seconds.
func Exceptions(h *candorv1alpha1.History) iter.Seq[candorv1alpha1.AppliedException] {
	if len(h.Exceptions) != 1 || h.Exceptions[0].Rule != packedPrefix {
		return slices.Values(h.Exceptions)
	}

	return func(yield func(candorv1alpha1.AppliedException) bool) {
		distinct, numbers := h.Exceptions[0].Reason, []byte(h.Exceptions[0].IDs)
		next := func() int64 {
			value, length := binary.Varint(numbers)
			numbers = numbers[length:]
			return value
		}

		var e candorv1alpha1.AppliedException
		texts, times := fieldsOfException(&e)
		for len(numbers) > 0 {
			for _, text := range texts {
				offset := next()
				*text = distinct[offset : offset+next()]
			}
			for _, t := range times {
				*t = metav1.Time{}
				if seconds := next(); seconds != 0 {
					t.Time = time.Unix(seconds, 0).UTC()
				}
			}
			e.UntilFixAvailable = next() == 1
			if !yield(e) {
				return
			}
		}
	}
}
