// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"errors"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/egress"
)

// pullPageSizes lists the sizes to try for a page of pull requests. Descriptions can be very long, and no server's list has an option to
// omit them. Each size divides the previous one.
var pullPageSizes = []int{pageSize, 20, 5, 1}

// maxListedBody is how much of each description a list keeps, in bytes. Outcomes are at the start of a description.
const maxListedBody = 64 << 10

// pageReader returns one page of pull requests, with nil for each one that the caller does not want. The first page has the number 1.
type pageReader func(number, size int) ([]*PullRequest, error)

// listLatest returns the first pageSize pull requests, without any whose description alone exceeds MaxResponse.
func listLatest(read pageReader) ([]*PullRequest, error) {
	pulls, err := readOrSplit(read, 0, pullPageSizes)
	return slices.DeleteFunc(pulls, func(pull *PullRequest) bool { return pull == nil }), err
}

// readOrSplit returns the page of the first size that starts at an offset. If that page is too large, it reads smaller ones instead.
func readOrSplit(read pageReader, offset int, sizes []int) ([]*PullRequest, error) {
	size := sizes[0]
	pulls, err := read(offset/size+1, size)
	switch {
	case err == nil:
		shortenBodies(pulls)
		return pulls, nil
	case !errors.Is(err, egress.ErrBodyTooLarge):
		return nil, err
	case size == 1: // one unreadable pull request must not hide the others
		return []*PullRequest{nil}, nil
	}

	var all []*PullRequest
	for len(all) < size {
		part, err := readOrSplit(read, offset+len(all), sizes[1:])
		if err != nil {
			return nil, err
		}

		all = append(all, part...)
		if len(part) < sizes[1] { // the list has ended
			break
		}
	}
	return all, nil
}

func shortenBodies(pulls []*PullRequest) {
	for _, pull := range pulls {
		if pull != nil && len(pull.Body) > maxListedBody {
			pull.Body = strings.Clone(pull.Body[:maxListedBody]) // a slice would keep the whole text in memory
		}
	}
}
