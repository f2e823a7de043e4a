// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"errors"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/egress"
)

func TestLongDescriptionsHideNoOtherPullRequest(t *testing.T) {
	const megabyte = 1 << 20
	text := strings.Repeat("x", 9*megabyte)

	for name, c := range map[string]struct {
		total int
		// lengths has the long descriptions by their position in the list.
		lengths          map[int]int
		listed, requests int
	}{
		"short descriptions":         {150, nil, 100, 1},
		"long ones far apart":        {150, map[int]int{0: 5 * megabyte, 99: 5 * megabyte}, 100, 6},
		"long ones side by side":     {150, map[int]int{20: 5 * megabyte, 21: 5 * megabyte}, 100, 15},
		"a list that ends in a page": {23, map[int]int{20: 5 * megabyte, 21: 5 * megabyte}, 23, 8},
		"one that cannot be read":    {150, map[int]int{7: 9 * megabyte}, 99, 15},
	} {
		t.Run(name, func(t *testing.T) {
			g, requests := NewWithT(t), 0
			pulls, err := listLatest(func(number, size int) ([]*PullRequest, error) {
				requests++
				var page []*PullRequest
				var length int
				for i := (number - 1) * size; i < min(number*size, c.total); i++ {
					page = append(page, &PullRequest{Number: int64(i), Body: text[:c.lengths[i]]})
					length += c.lengths[i]
				}
				if length > MaxResponse {
					return nil, egress.ErrBodyTooLarge
				}
				return page, nil
			})

			g.Expect(err).NotTo(HaveOccurred())
			numbers := map[int64]bool{}
			for _, pull := range pulls {
				numbers[pull.Number] = true
				g.Expect(len(pull.Body)).To(BeNumerically("<=", maxListedBody))
			}
			g.Expect([]int{len(pulls), len(numbers), requests}).To(Equal([]int{c.listed, c.listed, c.requests}))
		})
	}
}

func TestAFailedPageFailsTheList(t *testing.T) {
	failure := errors.New("the server is down")
	_, err := listLatest(func(_, size int) ([]*PullRequest, error) {
		if size == pageSize {
			return nil, egress.ErrBodyTooLarge
		}
		return nil, failure
	})
	NewWithT(t).Expect(err).To(MatchError(failure))
}
